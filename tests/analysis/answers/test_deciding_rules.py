"""Answers name the lead state where its conduct is varied, and say that measures have no domains."""

import pytest

from analysis.answers.without_effect import study_notes
from analysis.wording.deciding_rules import NO_DOMAINS, US_CONDUCT
from ceasefire import Study, compare
from ceasefire.api.sweeps import comparison
from environment.engine.what_ifs import STANCE
from environment.frameworks import framework as frameworks
from environment.parameters import DATA, schema
from experiments.designs.study import load_study
from experiments.settings.what_ifs import PARTNER_RULES, PATTERNS

US_LEADS = "The model assumes that the partners' strongest response requires the United States."
BRITAIN_LEADS = US_LEADS.replace("United States", "United Kingdom")
PLAN = {"frameworks": ["plan"]}


def lead_rules(study, changes=None):
    return [note.brief for note in study_notes(study, changes) if "framework.tier_3.lead" in note]


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize(
    ("fields", "changes", "expected"),
    [
        (PLAN, {"response.fights_usa": 0}, [US_LEADS]),
        (PLAN, {"state.United States.withdrawal_day": 100}, [US_LEADS]),
        (PLAN, {"schedule.vote.day": 30, "schedule.vote.reliability.usa": 0.1}, [US_LEADS]),
        (PLAN, {"schedule.vote.day": 30, "schedule.vote.us.stance": "disengaged"}, [US_LEADS]),
        ({"parameters": {"reliability.usa": [0.1, 0.9]}}, None, [US_LEADS]),
        ({"named": {"case": {"as agreed": {}, "out": {"state.USA.takes_part": 0}}}}, None, [US_LEADS]),
        (PLAN | {"settings": {"response.fights_usa": "0.1..0.9"}}, None, [US_LEADS]),
        (PLAN | {"settings": {"framework.tier_3.lead": "GBR"}}, {"response.fights_usa": 0}, [BRITAIN_LEADS]),
        (PLAN | {"settings": {"framework.tier_3.decision": "each"}}, {"response.fights_usa": 0}, []),
        ({"frameworks": ["snapback"]}, {"reliability.usa": 0.1}, []),
        (PLAN, {"state.DEU.takes_part": 0}, []),
        (PLAN, {"reliability": 0.9}, []),
        (PLAN, {"state.USA.withdrawal_day": 400}, []),
    ],
)
def test_the_lead_state_is_named_only_if_its_conduct_is_varied(fields, changes, expected):
    assert lead_rules(Study(**fields), changes) == expected


def test_a_grid_that_is_too_large_to_check_at_every_point_names_the_lead_state():
    shares = [step / 20 for step in range(21)]
    assert lead_rules(Study(parameters={"response.fights_usa": shares, "reliability": shares})) == [US_LEADS]


@pytest.mark.slow
def test_a_study_of_all_assumptions_singles_out_no_rule():
    study = load_study("all-assumptions").model_copy(update={"seed": 1})
    assert not lead_rules(study) and NO_DOMAINS not in study_notes(study)


def test_the_listed_conduct_of_the_united_states_consists_of_settings():
    clauses = [f"framework.{key}" for key in frameworks.schema()]
    assert set(US_CONDUCT) <= {*schema(), *clauses, *PARTNER_RULES.values(), *PATTERNS, STANCE}


@pytest.mark.slow
@pytest.mark.usefixtures("unrendered")
def test_the_lead_state_is_in_the_paragraph_that_users_quote(tmp_path):
    what_if = compare(changes={"response.fights_usa": 0}, runs=8, days=20, workers=1, out=tmp_path)
    assert US_LEADS in what_if.answer().paragraph
    assert US_LEADS in what_if.about("major_attacks").answer().paragraph
    assert "set framework.tier_3.lead" in " ".join(what_if.answer().footnotes(everything=True))


@pytest.mark.parametrize(
    ("changes", "applies"),
    [
        ({"measures.reassurance_force_sea.denial": 0.02}, True),
        ({"framework.tier_2.measures.Russia": ["reassurance_force_air"]}, True),
        ({"framework.tier_1.measures.Russia": ["local_action"]}, False),
        ({"measures.sanctions.punishment": 12}, False),
    ],
)
def test_a_change_of_air_sea_or_land_measures_says_that_each_halts_everything(changes, applies):
    assert (NO_DOMAINS in study_notes(Study(**PLAN), changes)) == applies


def test_a_framework_without_ground_troops_is_such_a_comparison_but_the_built_in_ones_are_not(tmp_path):
    plan = (DATA / "frameworks" / "multi-tier.toml").read_text("utf-8")
    air_only = plan.replace('"multi-tier"', '"air"').replace(', "reassurance_force_land"', "")
    (tmp_path / "air.toml").write_text(air_only, "utf-8")
    assert NO_DOMAINS in study_notes(comparison(("plan", str(tmp_path / "air.toml")), {}))
    assert NO_DOMAINS not in study_notes(comparison(tuple(frameworks.shipped()), {}))
