"""Answers state the model's limits where they apply, and only there."""

import pytest

from analysis.answers.without_effect import study_notes
from analysis.wording.limits import MONITORING_LIMIT, SURVIVED_ATTACK
from api.sweeps import comparison
from ceasefire import Study, compare, outlook
from environment.parameters import DATA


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


def test_frameworks_that_differ_in_their_monitoring_get_the_limit(tmp_path):
    plan = (DATA / "frameworks" / "multi-tier.toml").read_text("utf-8")
    mine = plan.replace('"multi-tier"', '"mine"').replace('value = "commission"', 'value = "parties"')
    (tmp_path / "mine.toml").write_text(mine, "utf-8")
    assert MONITORING_LIMIT in study_notes(comparison(("plan", str(tmp_path / "mine.toml")), {}))


@pytest.mark.slow
@pytest.mark.usefixtures("unrendered")
def test_a_what_if_on_verification_prints_the_limit(tmp_path):
    what_if = compare(changes={"verification.success": 0.9}, runs=4, days=40, workers=1, out=tmp_path)
    assert MONITORING_LIMIT in what_if.answer().notes


@pytest.mark.slow
@pytest.mark.parametrize("attacks", [0, 1])
def test_an_outlook_that_an_attack_improves_says_why(attacks):
    odds = outlook(
        day=30, major_attacks=attacks, days=90, runs=4000 if attacks else 200, workers=1, progress=False
    )
    assert (SURVIVED_ATTACK in odds.answer().notes) == bool(attacks)
