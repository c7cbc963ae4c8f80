"""Answers state the declared assumptions where they apply, and only there."""

import re
from fnmatch import filter as matching

import pytest

from analysis.answers.caveats import study_assumptions
from analysis.estimation.quantities import QUANTITIES
from analysis.estimation.talks_quantities import TALKS_QUANTITIES
from analysis.estimation.vocabulary import vocabulary
from analysis.results.outlook_results import SURVIVED_ATTACK
from analysis.wording.lead_states import US_CONDUCT
from analysis.wording.notes import Rank, in_brief
from analysis.wording.rests_on import DECLARATIONS, WITHOUT_ENTRY, declared
from ceasefire import Study, compare, load, outlook, sweep
from ceasefire.api.in_memory import results_in_memory
from ceasefire.api.sweeps import comparison
from environment.engine.what_ifs import STANCE
from environment.parameters import DATA, defaults
from environment.support.toml_files import read_toml
from environment.talks import parameters as of_talks
from experiments.designs.study import load_study
from experiments.settings.table import all_settings
from experiments.versioning.earlier_versions import version_defaults
from experiments.versioning.identity import SELECTABLE
from tests.support.assumptions import assumed, assumption, names_in
from tests.support.everyday_settings import everyday_settings

PLAN = {"frameworks": ["plan"]}
OF_14 = {"settings": {"model_version": 14}}
HIDDEN = {"schedule.secret.day": 0, "schedule.secret.public": 0}
US_LEADS = "The partners' strongest response requires the United States."
BRITAIN_LEADS = US_LEADS.replace("United States", "United Kingdom")
KEYS = [*(row.key for row in all_settings()), *of_talks.schema(), "framework", "scale.halting.by_ukraine"]


def test_every_key_in_the_file_exists():
    quantities = {selection.key for selection in vocabulary().values()}
    for name, entry in declared().items():
        patterns = [*entry.settings, *entry.unless, *filter(None, [entry.test])]
        assert [pattern for pattern in patterns if not matching(KEYS, pattern)] == [], name
        assert {*entry.on, *entry.off} <= defaults().keys() and {*entry.quantities} <= quantities, name
        assert entry.settings or entry.quantities, name
    assert {*read_toml(DECLARATIONS)[WITHOUT_ENTRY], *US_CONDUCT} <= {*KEYS, STANCE}


def test_every_everyday_setting_has_an_entry_or_is_marked_as_having_none():
    keys = everyday_settings()
    assert {"troops", "talks.pressure", "violator", "rules.ukraine"} <= keys  # each source is read
    uncovered = {key for key in keys if not any(entry.concerns([key]) for entry in declared().values())}
    assert uncovered == {*read_toml(DECLARATIONS)[WITHOUT_ENTRY]}


def test_a_text_names_no_key_and_its_full_form_names_the_test():
    for entry in declared().values():
        assert not re.search(r"\w[._=]\w", entry.text) and entry.test in entry.note


@pytest.mark.parametrize("version", [None, *SELECTABLE])
@pytest.mark.parametrize("key", ["army", "us_signature_day"])
def test_a_setting_whose_rule_has_changed_has_one_entry_in_each_model_version(key, version):
    cases = [version_defaults(version, defaults())]
    own_entries = [entry for entry in declared().values() if entry.settings == [key]]
    assert sum(entry.is_true_of(cases) for entry in own_entries) == 1


@pytest.mark.quick_cases(12)
@pytest.mark.parametrize(
    ("fields", "changes", "expected"),
    [
        (PLAN, None, []),
        ({"parameters": {"verification.delay_hours": [6, 24]}}, None, ["monitors"]),
        (
            {"named": {"chair": {"usual": {}, "own": {"framework.attribution.by": "parties"}}}},
            None,
            ["monitors"],
        ),
        (PLAN | {"settings": {"verification.success": "0.4..0.9"}}, None, ["monitors"]),
        (PLAN, {"scale.halting.by_ukraine": 2}, ["strength_only_halts"]),
        (PLAN, {"scale.halting.by_ukraine": 2, "war_denial": 0.2}, ["war_denial"]),
        (PLAN, {"conduct.major": "decline"}, []),
        (PLAN, {"conduct.major": "decline", "doctrine.caps_force": 0}, ["broken_promise"]),
        (PLAN, {"state.Germany.reliability": 0.1}, ["known_reliability"]),
        (PLAN, {"schedule.vote.day": 30, "schedule.vote.reliability": 0.1}, ["known_reliability"]),
        (PLAN, HIDDEN | {"schedule.secret.reliability": 0}, ["hidden_change"]),
        (PLAN, {"reliability": 0.1, "believed_reliability": 0.41}, ["first_belief"]),
        (PLAN, {"opportunities.ukraine_per_day": 0.05}, ["provocation"]),
        (PLAN, {"response.posterior_to_act": 0.8}, ["standard_of_proof"]),
        (PLAN, {"framework.tier_2.decision": "unanimity"}, ["decision"]),
        (PLAN, {"framework.tier_2.decision": "unanimity", "cohesion.in_step": 0}, []),
        (PLAN, {"measures.reassurance_force_sea.denial": 0.02}, ["measures"]),
        (PLAN, {"framework.tier_2.measures.Russia": ["reassurance_force_air"]}, ["measures"]),
        (PLAN, {"measures.sanctions.punishment": 12}, []),
        (PLAN, {"arrival_hours": 72}, ["late_help"]),
        (PLAN | {"settings": {"model_version": 10}}, {"arrival_hours": 72, "incentive": "high"}, []),
        (PLAN, {"incentive": "high"}, ["incentive"]),
        (PLAN, {"troops": "10k..60k"}, ["troops"]),
        (PLAN | OF_14, {"guarantee_years": 15}, ["term"]),
        (PLAN | OF_14, {"signature_day": 30}, ["late_signature", "first_review"]),
        (PLAN, {"signature_day": 30, "endings.review_days": 14, "payoff.peace_ends": 0}, []),
        (
            PLAN | {"settings": {"bad_faith": 1, "model_version": 14}},
            {"signature_day": 30},
            ["bad_faith", "late_signature"],
        ),
        (PLAN, {"army": 600_000}, ["army_deters"]),
        (PLAN, {"army": 600_000, "army_exponent": 0}, ["army_only_halts"]),
        (PLAN | {"settings": {"model_version": 13}}, {"army": 600_000}, ["army_only_halts"]),
        ({"parameters": {"army_exponent": [0, 1]}, "settings": {"army": 600_000}}, None, ["army_deters"]),
        ({"frameworks": ["snapback"]}, {"troops": 60_000}, []),
        ({"frameworks": ["ukraine-acts"]}, {"signature_day": 90, "reliability": 0.9}, []),
        (
            {"sample": {"method": "latin-hypercube", "size": 4, "keys": {"reliability": [0, 1]}}},
            None,
            ["known_reliability"],
        ),
        ({"parameters": {"talks.pressure": [0, 0.4]}}, None, ["threats"]),
    ],
)
def test_a_setting_gets_exactly_its_own_assumptions(fields, changes, expected):
    assert assumed(Study(**fields), changes) == expected


@pytest.mark.parametrize(
    ("changes", "expected"),
    [
        ({"signature_day": 180}, ["late_signature", "first_review", "later_war"]),
        ({"signature_day": 180, "payoff.later_war": 0}, ["first_review"]),
        ({"guarantee_years": 15}, ["term", "later_war"]),
    ],
)
def test_from_version_15_an_answer_on_timing_names_the_weight_of_a_later_war(changes, expected):
    assert assumed(Study(**PLAN), changes) == expected


def test_frameworks_get_the_assumptions_of_the_clauses_in_which_they_differ(tmp_path):
    plan = (DATA / "frameworks" / "multi-tier.toml").read_text("utf-8").replace('"multi-tier"', '"mine"')
    for old, new, expected in [
        ('value = "commission"', 'value = "parties"', ["monitors"]),
        (', "reassurance_force_land"', "", ["measures"]),
    ]:
        path = tmp_path / f"{expected[0]}.toml"
        path.write_text(plan.replace(old, new), "utf-8")
        assert assumed(comparison(("plan", "observe-only", str(path)), {})) == expected


def lead_rules(study, changes=None):
    return [note.brief for note in study_assumptions(study, changes or {}) if "framework.tier_3.lead" in note]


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


@pytest.mark.slow
def test_a_grid_that_is_too_large_to_check_at_every_point_names_the_lead_state():
    shares = [step / 20 for step in range(21)]
    assert lead_rules(Study(parameters={"response.fights_usa": shares, "reliability": shares})) == [US_LEADS]


@pytest.mark.slow
def test_a_study_of_all_assumptions_singles_out_none():
    assert study_assumptions(load_study("all-assumptions").model_copy(update={"seed": 1})) == []


@pytest.mark.slow
@pytest.mark.parametrize(("chance", "is_withheld"), [(0, False), (0.3, True), (1, False)])
def test_uncertain_faith_withholds_the_range_of_survival_only(chance, is_withheld):
    results = results_in_memory(Study(frameworks=["plan"], settings={"bad_faith": chance}, runs=80, days=60))
    assert results.estimate("survival").is_withheld == is_withheld
    assert not results.estimate("major_attacks").is_withheld


@pytest.mark.slow
@pytest.mark.usefixtures("unrendered")
def test_a_what_if_rests_on_its_changes_and_its_quantity(tmp_path):
    changes = {"verification.success": 0.9, "bad_faith": 0.3}
    what_if = compare(changes=changes, runs=80, days=60, workers=1, out=tmp_path)
    for result in (what_if, load(tmp_path)):
        assert names_in(result.answer().notes) == ["bad_faith", "monitors"]
    assert names_in(what_if.about("retaliations").answer().notes) == ["bad_faith", "monitors", "restraint"]
    assert what_if.tidy("survival").set_index("case")["p05"].isna().to_dict() == {
        "before": False,
        "after": True,
        "difference": True,
    }


@pytest.mark.slow
@pytest.mark.usefixtures("unrendered")
def test_an_answer_over_a_hypercube_names_what_is_sampled_and_its_assumptions(tmp_path):
    keys = {"reliability": [0.2, 0.9], "us.initial_stance": ["disengaged", "committed"]}
    sample = {"method": "latin-hypercube", "size": 2, "keys": keys}
    exhibit = sweep({"sample": sample}, runs=2, days=5, workers=1, out=tmp_path).about("cost").answer()
    assert [line.partition(": ")[2] for line in exhibit.given if "sampled" in line] == [
        "sampled from 20% to 90%",
        "sampled among disengaged and committed",
    ]
    assert {US_LEADS, assumption("known_reliability").brief} <= {*exhibit.rests_on}


def test_no_quantity_names_a_key_in_its_exhibit():
    for quantity in (*QUANTITIES.values(), *TALKS_QUANTITIES.values()):
        assert not re.search(r"\w[_=]\w", quantity.note), quantity.key


def test_a_chart_does_not_state_an_assumption_as_a_fact():
    notes = [assumption("term"), "Two runs failed.", assumption("troops")]
    assert in_brief(notes) == [notes[1], f"Rests on: {notes[0].brief} {notes[2].brief}"]
    assert notes[0].rank == Rank.BASIS


@pytest.mark.slow
@pytest.mark.parametrize("attacks", [0, 1])
def test_an_outlook_that_an_attack_improves_says_why(attacks):
    odds = outlook(
        day=30, major_attacks=attacks, days=90, runs=4000 if attacks else 200, workers=1, progress=False
    )
    assert (SURVIVED_ATTACK in odds.answer().notes) == bool(attacks)
