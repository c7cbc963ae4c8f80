"""A note on a rule appears only for runs that were made with that rule."""

from __future__ import annotations

import re

import pytest

import ceasefire
from analysis.answers.caveats import scenario_assumptions
from analysis.wording import limits
from analysis.wording.limits import SHARED_STRENGTH, scenario_warnings
from ceasefire import Study
from experiments.settings.scenario import resolve, resolve_with_ranges
from tests.support.assumptions import assumed, assumption
from tests.support.corrections import EARLIER_STRENGTH, UNCORRECTED

ESTONIA = {"framework.tier_2.called": "EST"}
SHORT_TERM = {"entry.term_days": 20}
BLUFF = {"doctrine.major": "support", "conduct.major": "decline"}
OLD_RULES = [limits.FEW_STATES, limits.EARLY_EXPIRY, assumption("broken_promise")]


@pytest.mark.parametrize(
    ("framework", "settings", "of_11", "of_12"),
    [
        ("multi-tier", {}, [], []),
        ("multi-tier", ESTONIA, [limits.FEW_STATES], [SHARED_STRENGTH, limits.SMALL_COALITION]),
        ("multi-tier", {"state.FRA.takes_part": 0}, [SHARED_STRENGTH], [SHARED_STRENGTH]),
        ("multi-tier", SHORT_TERM, [limits.EARLY_EXPIRY], []),
        ("multi-tier-europe", {}, [SHARED_STRENGTH], [SHARED_STRENGTH, limits.COALITION_AS_MEASURE]),
        ("forward-tripwire", {"tripwire.in_war": 0}, [limits.FORCE_ON_LINE], [limits.FORCE_ON_LINE]),
        ("forward-tripwire", {}, [], []),
        ("ukraine-acts", {}, [], []),
    ],
)
def test_a_scenario_has_the_notes_of_its_rules(framework, settings, of_11, of_12):
    assert scenario_warnings(resolve(framework, settings=settings | UNCORRECTED)) == of_11
    assert scenario_warnings(resolve(framework, settings=settings | EARLIER_STRENGTH)) == of_12
    current = [note for note in of_12 if note == limits.FORCE_ON_LINE]
    assert scenario_warnings(resolve(framework, settings=settings)) == current


@pytest.mark.parametrize(
    ("settings", "warns"),
    [
        ({"reliability": 0.41, "reliability.ukraine": 0.5, "troops": 60_000, "arrival_hours": 72}, False),
        ({"schedule.a.day": 9, "schedule.a.us.stance": "committed"}, False),
        ({"reliability.coalition": 0}, True),
        ({"reliability.tier_3": 1}, True),
        ({"reliability": "0.2..0.62"}, True),
        ({"state.USA.withdrawal_day": 90}, True),
        ({"state.DEU.strength": 60}, True),
        ({"framework.tier_3.measures.Russia": ["coordinated_strikes", "reassurance_force_land"]}, True),
    ],
)
def test_version_12_warns_if_states_reliabilities_or_measures_are_not_those_of_the_plan(settings, warns):
    scenario = resolve_with_ranges(settings=settings | {"model_version": 12})
    assert (SHARED_STRENGTH in scenario_warnings(scenario)) == warns


@pytest.mark.parametrize("version", [9, 10, 11])
def test_an_earlier_model_version_has_the_old_rules_until_their_advice_is_followed(version):
    def old_rules(settings):
        scenario = resolve(settings=ESTONIA | SHORT_TERM | BLUFF | {"model_version": version} | settings)
        notes = [*scenario_warnings(scenario), *scenario_assumptions(scenario)]
        return [note for note in OLD_RULES if note in notes]

    assert old_rules({}) == OLD_RULES
    for note in OLD_RULES:
        advice = dict.fromkeys(re.findall(r"set (\w+\.\w+)", note), 1)
        assert old_rules(advice) == [other for other in OLD_RULES if other != note]


@pytest.mark.parametrize("points", [2, 201], ids=["small", "large"])
@pytest.mark.parametrize(("switches", "has_note"), [(UNCORRECTED, True), ({}, False)])
def test_the_note_on_a_broken_promise_follows_the_studys_rule(points, switches, has_note):
    penalties = [number / points for number in range(points)]
    study = Study(parameters={"doctrine.broken_penalty": penalties}, settings=BLUFF | switches)
    assert ("broken_promise" in assumed(study)) == has_note


@pytest.mark.usefixtures("unrendered")
@pytest.mark.slow_cases(1)
@pytest.mark.slow
@pytest.mark.parametrize(
    ("switches", "expected"), [({"model_version": 11}, OLD_RULES), (UNCORRECTED, OLD_RULES), ({}, [])]
)
def test_a_reopened_folder_warns_of_the_rules_that_its_runs_had(switches, expected, tmp_path):
    settings = ESTONIA | SHORT_TERM | BLUFF | switches
    ceasefire.compare(settings=settings, runs=4, days=40, workers=1, out=tmp_path / "runs")
    notes = ceasefire.load(tmp_path / "runs").answer().paragraph
    assert [note for note in OLD_RULES if note.brief in notes] == expected
