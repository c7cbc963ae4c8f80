"""An answer names the assumption that decides it, and calls a zero that is assumed by its name."""

import pytest

import ceasefire
from analysis.answers.asking.assumed_zeros import why_zero
from analysis.answers.caveats import scenario_assumptions
from analysis.answers.study_notes import UNCALIBRATED
from analysis.answers.without_effect import scenario_notes, study_notes
from analysis.wording.limits import BUILD_UP_ON_LINE
from ceasefire import Study, count
from experiments.settings.scenario import resolve
from tests.support.assumptions import assumption

SMALL = {"runs": 12, "days": 90, "workers": 1, "progress": False}
GERMAN_FORCE = count("option_chosen", actor="Germany", option="force")


@pytest.fixture(autouse=True)
def in_empty_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def text(answer):
    return " ".join(str(answer).split())


@pytest.mark.slow
def test_the_exhibit_of_a_late_signature_or_a_tripwire_names_russias_review():
    late = ceasefire.compare("plan", changes={"signature_day": 30}, **SMALL)
    assert assumption("first_review").brief in text(late)
    assert BUILD_UP_ON_LINE.brief in text(ceasefire.compare("plan", "forward-tripwire", **SMALL))


@pytest.mark.parametrize(
    "settings",
    [
        {"framework.deployment.half_life_days": 0},
        {"troops": 0},
        {"payoff.later_war": 0},
        {"response.to_war": 0},
    ],
)
def test_no_build_up_is_said_to_be_foreseen_where_none_is(settings):
    assert BUILD_UP_ON_LINE in scenario_assumptions(resolve("forward-tripwire"))
    assert BUILD_UP_ON_LINE not in scenario_assumptions(resolve("forward-tripwire", settings=settings))


@pytest.mark.parametrize(
    "rule", [{"framework.breach.counts": "repeated"}, {"framework.tier_2.trigger": "repeated"}]
)
def test_a_reference_is_not_said_to_assume_a_clause_that_it_does_not_apply(rule):
    three_in_a_week = {"framework.breach.repeated_count": 3, "framework.breach.repeated_days": 7}
    assert study_notes(Study(frameworks=["plan"]), rule | three_in_a_week) == []
    [note] = study_notes(Study(frameworks=["plan"], settings=rule), three_in_a_week | {"troops": 1000})
    assert note.startswith("The comparison already assumes that 3 incidents")


@pytest.mark.parametrize("settings", [{"response.to_war": 0}, {"payoff.peace_ends": 0}])
def test_the_weight_of_a_later_war_is_called_idle_where_no_later_response_is_expected(settings):
    assert scenario_notes(resolve(settings={"payoff.later_war": 1})) == []
    [note] = scenario_notes(resolve(settings=settings | {"payoff.later_war": 1}))
    assert "has no effect" in note


@pytest.mark.slow
def test_only_levels_at_fixed_parameters_are_called_uncalibrated():
    assert UNCALIBRATED.brief in text(ceasefire.compare("plan", fixed_parameters=True, **SMALL))
    assert UNCALIBRATED.brief not in text(ceasefire.compare("plan", **SMALL))


@pytest.mark.slow
def test_a_count_that_is_zero_by_assumption_is_called_so_without_advice():
    results = ceasefire.compare("plan", "multi-tier-europe", **SMALL)
    answer = text(results.about(GERMAN_FORCE))
    assert "zero by assumption, because Germany never sends combat forces" in answer
    assert not any(words in answer for words in ("rare", "unclear", "decide this"))
    in_one_case = text(results.about(count("option_chosen", actor="USA")))
    assert "zero by assumption where the United States is not asked" in in_one_case


@pytest.mark.slow
def test_a_count_that_is_zero_by_chance_is_still_called_rare():
    results = ceasefire.compare("plan", "multi-tier-europe", **SMALL | {"days": 2})
    answer = text(results.about(count("option_chosen", actor="France", option="force")))
    assert "rare" in answer and "by assumption" not in answer


@pytest.mark.parametrize(
    ("events", "settings", "reason"),
    [
        (GERMAN_FORCE, {}, "Germany never sends combat forces"),
        (GERMAN_FORCE, {"response.fights_no_troops": 0.1}, None),
        (count("option_chosen", actor=["Germany", "France"], option="force"), {}, None),
        (count("tier_opened", tier=4), {}, "there is no tier 4"),
        (count("option_chosen", actor="USA", tier=2), {}, "the United States is not asked"),
        (count("response_arrived", actor="France"), {"state.FRA.takes_part": 0}, "France stays out"),
        (count("response_arrived", actor="France"), {"reliability": 0}, "France has a reliability of 0"),
        (count("response_arrived", actor="France"), {"reliability": 0, "doctrine.major": "force"}, None),
        (count("option_chosen", actor="France"), {"reliability": 0}, None),
    ],
)
def test_each_kind_of_assumed_zero_has_its_reason(events, settings, reason):
    assert why_zero(events, [resolve(settings=settings)]) == ([reason] if reason else [])


@pytest.mark.slow
@pytest.mark.parametrize(
    ("framework", "promise"),
    [("plan", "force"), ("snapback", "none"), ("two-sided", "none"), ("delegated-command", "none")],
)
def test_no_event_that_is_called_impossible_occurs(framework, promise):
    settings = {
        "incentive": "high",
        "doctrine.major": promise,
        "reliability": 0.9,
        "state.POL.reliability": 0,
        "state.CAN.takes_part": 0,
    }
    results = ceasefire.compare(framework, settings=settings, **SMALL)
    scenario = resolve(framework, settings=settings)
    arrivals = results.events("response_arrived")
    states = ("Germany", "France", "Poland", "Canada", "Ireland", "United States")
    assert len(arrivals) > 0
    for state in states:
        for conditions in ({}, {"fights": "yes"}, {"tier": 1}, {"tier": 2}):
            if why_zero(count("response_arrived", actor=state, **conditions), [scenario]):
                matches = arrivals[list(conditions)].eq(list(conditions.values())).all(axis=1)
                assert not (matches & (arrivals["actor"] == state)).any(), (state, conditions)
