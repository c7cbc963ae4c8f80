"""Test the settings ``bad_faith`` and ``arrival_hours``, and the search for everyday words."""

from __future__ import annotations

import pytest

import ceasefire
from analysis.answers.without_effect import study_notes
from ceasefire.api.changes import changed_study
from ceasefire.api.in_memory import results_in_memory
from ceasefire.api.sweeps import comparison
from ceasefire.documents.briefing.cases import brief_study
from environment.errors import BadInput
from experiments.settings.plain_names import EXTRA_DELAY, MINIMUM_DELAY
from experiments.settings.reduced import reduced
from experiments.settings.scenario import resolve
from experiments.sweep import design_of, scenario_at
from tests.support.command_line import printed


@pytest.mark.parametrize(
    ("plain", "underlying"),
    [
        ({"arrival_hours": 36, "bad_faith": 0}, {}),
        ({"arrival_hours": "42"}, {EXTRA_DELAY: 36}),
        ({"arrival_hours": 4}, {EXTRA_DELAY: 0, MINIMUM_DELAY: 4}),
        ({"bad_faith": 0.3}, {"truce.unmeant": 0.3}),
    ],
)
def test_a_plain_setting_gives_the_scenario_of_its_parameters(plain, underlying):
    from_file = resolve(scenario={"name": "mine", "set": plain})
    assert resolve(settings=plain).digest() == from_file.digest() == resolve(settings=underlying).digest()


@pytest.mark.parametrize(
    "settings",
    [
        {"bad_faith": 0.3, "truce.unmeant": 0.3},
        {"arrival_hours": 18, EXTRA_DELAY: 12},
        {"arrival_hours": 18, MINIMUM_DELAY: 2},
        {"arrival_hours": -1},
        {"bad_faith": 30},
    ],
)
def test_a_conflict_or_a_bad_value_is_reported_under_the_plain_name(settings):
    with pytest.raises(BadInput) as refusal:
        resolve(settings=settings)
    assert refusal.value.field == next(iter(settings))


def test_a_change_and_a_case_of_a_briefing_replace_the_setting_under_its_other_name():
    for before, change in (
        ({"arrival_hours": 99}, {EXTRA_DELAY: 36}),
        ({EXTRA_DELAY: 99}, {"arrival_hours": 42}),
    ):
        changed, _ = changed_study(comparison((), before), change, False)
        assert scenario_at(changed, 0).values[EXTRA_DELAY] == 36
    briefing = brief_study("multi-tier", {"arrival_hours": 30}, 8, 1)
    assert {scenario_at(briefing, k).values[EXTRA_DELAY] for k in range(briefing.size())} == {24, 66}


def test_the_exact_solver_refuses_another_arrival_time():
    with pytest.raises(BadInput, match="exact solver"):
        reduced(settings={"arrival_hours": 30})


@pytest.mark.parametrize(("framework", "baselines"), [("plan", 2), ("two-sided", 3)])
def test_arrival_times_share_their_baselines_unless_partners_respond_to_ukraine(framework, baselines):
    design = design_of(ceasefire.Study(framework=framework, parameters={"arrival_hours": [6, 60]}))
    assert sum(group.arm != "full" for group in design.groups) == baselines


def test_an_answer_names_the_framework_to_which_arrival_does_not_apply():
    [note] = study_notes(comparison(("plan", "ad-hoc"), {"arrival_hours": "12..72"}))
    assert "arrival time does not apply to ad hoc responses" in note
    assert study_notes(comparison(("plan", "snapback"), {"arrival_hours": 72})) == []


@pytest.mark.slow
def test_an_answer_with_bad_faith_does_not_claim_good_faith():
    notes = (
        results_in_memory(ceasefire.Study(parameters={"bad_faith": [0.3]}, runs=4, days=10)).answer().notes
    )
    assert notes and "signs in good faith" not in " ".join(notes)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("word", "key"),
    [
        ("speed", "arrival_hours"),
        ("pause", "bad_faith"),
        ("withdraw", "state.STATE.withdrawal_day"),
        ("drone", "ladder.deep_strike.gain"),
        ("energy", "ladder.deep_strike.gain"),
        ("France", "state.FRA.strength"),
        ("arrival_hours", "arrival_hours = 36"),
    ],
)
def test_the_search_finds_everyday_words(word, key):
    assert key in printed("run", "--explain", word)


def test_changes_are_listed_under_names_that_have_labels():
    _, [listed] = changed_study(
        comparison((), {}), {"days": 60, "russia": "quantal", "incentive": "high"}, False
    )
    assert listed == {"scenario.days": 60, "rules.russia": "quantal", "incentive": "high"}
