"""Answers state the model's limits where they apply, and only there."""

import pytest

from analysis.answers.without_effect import study_notes
from analysis.wording import limits
from analysis.wording.deciding_rules import KNOWN_RELIABILITY
from analysis.wording.limits import MONITORING_LIMIT, SURVIVED_ATTACK
from analysis.wording.notes import WHY_WITHHELD
from ceasefire import Study, compare, outlook
from ceasefire.api.in_memory import results_in_memory
from ceasefire.api.sweeps import comparison
from environment.frameworks import framework as frameworks
from environment.parameters import DATA, schema
from environment.talks import parameters as of_talks
from experiments.settings.table import SETS
from experiments.settings.what_ifs import PARTNER_RULES, PATTERNS


@pytest.mark.parametrize(
    ("fields", "changes", "applies"),
    [
        ({"parameters": {"verification.delay_hours": [6, 24]}}, None, True),
        ({"named": {"chair": {"usual": {}, "parties": {"framework.attribution.by": "parties"}}}}, None, True),
        ({"frameworks": ["plan"], "settings": {"verification.success": "0.4..0.9"}}, None, True),
        ({"frameworks": ["plan"]}, {"attribution.commission.dispute": 0.5}, True),
        ({"frameworks": ["plan", "none", "collective-defence"]}, {"reliability": 0.9}, False),
    ],
)
def test_only_a_question_about_monitoring_gets_its_limit(fields, changes, applies):
    assert (MONITORING_LIMIT in study_notes(Study(**fields), changes)) == applies


@pytest.mark.parametrize(
    ("changes", "expected"),
    [
        ({"scale.halting.by_ukraine": 2}, [limits.STRENGTH_LIMIT]),
        ({"scale.halting.by_ukraine": 2, "war_denial": 0.2}, [limits.WAR_DENIAL_LIMIT]),
        ({"opportunities.ukraine_per_day": 0.05}, [limits.PROVOCATION_LIMIT]),
        ({"doctrine.major": "support", "conduct.major": "decline"}, []),
        ({"conduct.major": "decline", "doctrine.caps_force": 0}, [limits.UNCAPPED_FORCE]),
        ({"response.posterior_to_act": 0.8}, [limits.STANDARD_OF_PROOF]),
        ({"doctrine.major": "support", "reliability": 0.9}, [KNOWN_RELIABILITY]),
    ],
)
def test_a_setting_gets_exactly_its_own_limits(changes, expected):
    assert study_notes(Study(frameworks=["plan"]), changes) == expected


def test_every_prefix_in_the_table_names_a_setting():
    keys = [*SETS, *schema(), *frameworks.schema(), *(f"rules.{group}" for group in PARTNER_RULES)]
    keys += [*of_talks.schema(), *PATTERNS]
    prefixes = [prefix for limit in limits.LIMITS for prefix in limit.settings]
    assert [prefix for prefix in prefixes if not any(key.startswith(prefix) for key in keys)] == []


@pytest.mark.slow
@pytest.mark.parametrize(("chance", "applies"), [(0, False), (0.3, True), (1, False)])
def test_limits_on_what_is_shown_appear_only_with_it(chance, applies):
    study = Study(frameworks=["plan"], settings={"bad_faith": chance}, runs=80, days=60)
    results = results_in_memory(study)
    survival, retaliations = results.answer().notes, results.about("retaliations").answer().notes
    assert results.estimate("survival").is_withheld == applies
    assert WHY_WITHHELD in survival or not applies
    assert not results.estimate("major_attacks").is_withheld
    assert limits.RESTRAINT_LIMIT in retaliations and limits.RESTRAINT_LIMIT not in survival


def test_frameworks_that_differ_in_their_monitoring_get_the_limit(tmp_path):
    plan = (DATA / "frameworks" / "multi-tier.toml").read_text("utf-8")
    mine = plan.replace('"multi-tier"', '"mine"').replace('value = "commission"', 'value = "parties"')
    (tmp_path / "mine.toml").write_text(mine, "utf-8")
    assert MONITORING_LIMIT in study_notes(comparison(("plan", str(tmp_path / "mine.toml")), {}))


@pytest.mark.slow
@pytest.mark.usefixtures("unrendered")
def test_a_what_if_prints_the_limits_of_its_changes(tmp_path):
    what_if = compare(
        changes={"verification.success": 0.9, "bad_faith": 0.3}, runs=80, days=60, workers=1, out=tmp_path
    )
    assert MONITORING_LIMIT in what_if.answer().notes
    assert what_if.tidy("survival").set_index("case")["p05"].isna().to_dict() == {
        "before": False,
        "after": True,
        "difference": True,
    }


@pytest.mark.slow
@pytest.mark.parametrize("attacks", [0, 1])
def test_an_outlook_that_an_attack_improves_says_why(attacks):
    odds = outlook(
        day=30, major_attacks=attacks, days=90, runs=4000 if attacks else 200, workers=1, progress=False
    )
    assert (SURVIVED_ATTACK in odds.answer().notes) == bool(attacks)
