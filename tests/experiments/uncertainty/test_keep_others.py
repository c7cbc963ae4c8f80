"""A setting changes only the calibrated parameter that it names."""

from __future__ import annotations

import numpy as np
import pytest

from analysis.evidence.signs import RIGHT, WRONG, judge_signs, read_signs, simulate_outcomes
from ceasefire.api.changes import changed_study
from ceasefire.api.sweeps import comparison, sweep
from ceasefire.game.setup import make_setup
from ceasefire.page.request import CeasefireRequest
from environment.parameters import APART, BESIDE, VIOLATORS
from experiments.compose import setup
from experiments.designs.study import override, parse_study, with_other_incentives
from experiments.settings.scenario import resolve, resolve_with_ranges
from experiments.settings.violators import LOSS
from experiments.sweep import design_of
from experiments.uncertainty.parameter_sets import (
    KEEP_OTHERS,
    fixed_keys,
    ordered_draws,
    replication_scenario,
    set_index,
)

ON, SEED, REPLICATION = {KEEP_OTHERS: 1}, 3, 41
DRAWN = ordered_draws()[set_index(SEED, REPLICATION)]


def drawn(scenario):
    return replication_scenario(scenario, SEED, REPLICATION)


def every_arm(study):
    return [drawn(group.scenario) for group in design_of(override(study, "test", violators=())).groups]


def in_web_app(settings, **more):
    request = {"settings": settings, "seed": SEED, "replication": REPLICATION, **more}
    return CeasefireRequest.parse(request).resolved


ROUTES = {
    "setting": lambda given: [drawn(resolve(settings=given))],
    "scenario file": lambda given: [drawn(resolve(scenario={"name": "mine", "set": given}))],
    "comparison": lambda given: every_arm(comparison((), given)),
    "change": lambda given: every_arm(changed_study(comparison((), {}), given, False)[0]),
    "sweep": lambda given: every_arm(parse_study({"points": [given]}, "test")),
    "mesa": lambda given: [setup("plan", "baseline", given).for_run(SEED, REPLICATION).scenario],
    "game": lambda given: [make_setup("russia", settings=given).scenario_of(SEED, REPLICATION)],
    "web app": lambda given: [in_web_app(given), in_web_app(given, version=set_index(SEED, REPLICATION))],
}


def calibrated(scenario):
    return {key: scenario.values[key] for key in DRAWN}


def percentiles(key):
    return np.quantile([draw[key] for draw in ordered_draws()], [0.05, 0.95]).tolist()


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize("route", ROUTES)
def test_each_calibrated_parameter_leaves_the_others_as_they_were_drawn(route):
    for key in DRAWN:
        for value in percentiles(key):
            for scenario in ROUTES[route]({key: value}):
                assert calibrated(scenario) == DRAWN | {key: value}, key


def test_a_range_leaves_the_others_as_they_were_drawn():
    for key in DRAWN:
        low, high = percentiles(key)
        found = calibrated(drawn(resolve_with_ranges(settings={key: f"{low:.6f}..{high:.6f}"})))
        assert [name for name in DRAWN if found[name] != DRAWN[name]] == [key]


def test_the_other_incentives_of_a_comparison_change_only_the_cost_of_an_attack():
    groups = design_of(with_other_incentives(comparison((), {}))).groups
    assert {group.arm for group in groups} >= {"full-hardly", "observe-only-strongly"}
    for group in groups:
        loss = VIOLATORS.get(group.arm.rpartition("-")[2], DRAWN[LOSS])
        assert calibrated(drawn(group.scenario)) == DRAWN | {LOSS: loss}


@pytest.mark.quick_cases(3)
@pytest.mark.parametrize("route", ROUTES)
def test_fire_beside_an_attack_scales_the_cost_of_each_set_unless_the_cost_is_set(route):
    scaled = DRAWN[LOSS] * APART["marginally"] / VIOLATORS["marginally"]
    for given, loss in (({}, scaled), ({"violator": "marginally"}, APART["marginally"]), ({LOSS: 3.0}, 3.0)):
        for scenario in ROUTES[route]({BESIDE: 0.0, **given}):
            assert calibrated(scenario) == DRAWN | {LOSS: pytest.approx(loss)}


def test_a_scenario_that_has_been_drawn_keeps_its_values():
    once = drawn(resolve(settings={BESIDE: 0.0}))
    assert calibrated(replication_scenario(once, SEED, 0)) == calibrated(once)


@pytest.mark.parametrize("version", [9, 10])
def test_versions_9_and_10_shift_the_others_unless_it_is_switched_on(version):
    usual = {"model_version": version}
    free = calibrated(drawn(resolve(settings=usual)))
    off, on = (calibrated(drawn(resolve(settings=usual | own | {LOSS: 6.0}))) for own in ({}, ON))
    assert off != on == free | {LOSS: 6.0}
    assert [fixed_keys(resolve(settings=usual | own | {BESIDE: 0.5})) for own in ({}, ON)] == [[LOSS], []]


@pytest.mark.long
@pytest.mark.usefixtures("unrendered")
def test_a_low_incentive_raises_survival(tmp_path):
    """The gain is about 15 points, and the standard error about 3. In version 10, the sign is reversed."""
    results = sweep({"incentive": ["low", "high"]}, tmp_path, runs=160, workers=1, progress=False)
    low, high = (results.estimate("holds", point).value for point in (0, 1))
    assert low > high + 0.05


@pytest.mark.slow_cases(1)
@pytest.mark.slow
@pytest.mark.parametrize(("keep_others", "verdict"), [(1, RIGHT), (0, WRONG)])
def test_a_directional_test_over_the_parameter_sets_notices_if_the_others_shift(keep_others, verdict):
    sides = {
        side: {"violator": level, KEEP_OTHERS: keep_others}
        for side, level in (("from", "strongly"), ("to", "hardly"))
    }
    prediction = {"framework": "multi-tier", **sides, "outcome": "ended", "expected": "falls"}
    table = judge_signs(
        read_signs({"incentive": prediction}, "test"), 200, 1, lambda tasks: map(simulate_outcomes, tasks)
    )
    assert table.set_index("violator")["verdict"].to_dict() == {"": RIGHT, "calibrated": verdict}
