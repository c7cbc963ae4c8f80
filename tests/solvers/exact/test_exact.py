"""The exact solver, compared with brute force, closed forms and simulation in both engines."""

from __future__ import annotations

import io
import json
import math
from functools import cache
from pathlib import Path
from typing import Any

import numpy as np
import pandas as pd
import pytest

from agents.reasoning.decision_rules import decision_rules
from agents.reasoning.policy import load, save
from agents.reasoning.reliability import tier_probabilities
from ceasefire.solvers.exact.chain import HIGHEST, SectorState, Unit, UnitState
from ceasefire.solvers.exact.iteration import Policy, iterate
from ceasefire.solvers.exact.joint import Joint, build
from ceasefire.solvers.exact.policy_text import policy_sentences
from ceasefire.solvers.exact.responses import outcomes, shared_reliability
from ceasefire.solvers.exact.slow import slow_states
from ceasefire.solvers.exact.solution import Solution, as_arrays, solve
from ceasefire.solvers.exact.state_tables import moves_csv, states_csv
from environment.errors import BadInput
from environment.frameworks.framework import shipped
from environment.parties import STOP
from experiments.compiled import results, run
from experiments.compose import compose
from experiments.settings.reduced import ALL_FIGHT, EARLIER_RULE, reduced
from experiments.settings.scenario import Scenario, resolve
from tests.support.command_line import printed
from tests.support.tiers import long_except

SMALL: dict[str, Any] = {
    "opportunities.value_points": 1,
    "readiness.initial": 1.0,
    "readiness.grain": 1.0,
    "readiness.wear": 0.0,
    "cohesion.fatigue_highest": 0.0,
    "us.changes_per_year": 0.0,
}
"""Settings that shrink the decision problem so that it is solved in about a second."""
NORMAL_999 = 3.29


def solved(
    framework: str, settings: dict[str, Any] | None = None, alone: bool = False
) -> tuple[Scenario, Solution]:
    scenario = reduced(framework, settings or {})
    responders = compose(scenario, keep_log=False).parties.responders
    return scenario, solve(scenario.world, responders, alone=alone)


def in_engines(scenario: Scenario, policy: Path, **changes: Any) -> Scenario:
    own = {k: v for k, v in scenario.settings.items() if not k.startswith("framework.")}
    return resolve(scenario.framework, "reduced", {**own, "rules.russia": str(policy), **changes})


@pytest.fixture(scope="module")
def observed():
    return solved("observe-only")


@pytest.fixture(scope="module")
def plan():
    return solved("multi-tier", {**SMALL, "opportunities.value_points": 2})


@pytest.fixture(scope="module")
def policies(tmp_path_factory, observed, plan):
    folder = tmp_path_factory.mktemp("policies")
    found = {}
    for name, (_, solution) in (("observe-only", observed), ("multi-tier", plan)):
        found[name] = folder / f"{name}.npz"
        save(as_arrays(solution.joint, solution.result.policy), found[name])
    load.cache_clear()
    return found


@pytest.mark.slow
@pytest.mark.parametrize("framework", long_except(shipped(), "observe-only", "multi-tier"))
def test_transition_probabilities_sum_to_one(framework):
    scenario = reduced(framework, SMALL)
    joint = build(scenario.world, compose(scenario, keep_log=False).parties.responders, alone=True)
    for side in joint.sides:
        for pair in side.space.ticks:
            total = np.zeros(joint.slow.size)
            for b in (*pair[0], *pair[1]):
                before, after = (joint.combos[joint.calls[tuple(sorted(c))]] for c in (b.before, b.after))
                total += b.chance * before * after
            assert total == pytest.approx(1.0, abs=1e-12)
        for answers in side.space.answers:
            for way in answers:
                if way:
                    odds = sum(b.chance * joint.combos[joint.calls[tuple(sorted(b.after))]] for b in way)
                    assert odds == pytest.approx(1.0, abs=1e-12)


@pytest.mark.slow
def test_simulated_runs_reach_only_states_known_to_the_solver(plan, policies):
    scenario, _ = plan
    for replication in range(6):
        model = compose(in_engines(scenario, policies["multi-tier"]), 3, replication, keep_log=False)
        model.run()
        assert model.parties.leaderships[0].unknown == 0  # type: ignore[attr-defined]
        assert model.totals.opportunities > 0


@pytest.mark.slow
def test_states_and_transitions_can_be_read():
    scenario = reduced("multi-tier", SMALL)
    side = build(scenario.world, compose(scenario, keep_log=False).parties.responders, alone=True).sides[0]
    states = pd.read_csv(io.StringIO(states_csv(side)))
    moves = pd.read_csv(io.StringIO(moves_csv(side)))
    assert states["kind"].value_counts().to_dict() == {
        "state": len(side.space.states),
        "review": len(side.space.nodes),
    }
    certain = moves[(moves["kind"] == "tick") & moves["calls_before"].isna() & moves["calls_after"].isna()]
    whole = set(certain["from"]) - set(
        moves[moves["calls_before"].notna() | moves["calls_after"].notna()]["from"]
    )
    sums = certain[certain["from"].isin(whole)].groupby("from")["chance"].sum()
    assert len(sums) > 20 and sums.to_numpy() == pytest.approx(1.0)
    assert {"stop", "go on", "climb"} <= set(moves["answer"].dropna())


@pytest.mark.slow
def test_slow_transitions_are_stochastic_matrices_that_preserve_means():
    world = reduced("multi-tier", {"readiness.grain": 0.25, "cohesion.fatigue_grain": 0.25}).world
    slow = slow_states(world, 4)
    assert slow.day_chance.sum(axis=2) == pytest.approx(1.0)
    assert slow.wear.sum(axis=2) == pytest.approx(1.0)
    ready = np.array([r for _, _, r in slow.states()])
    after = (slow.day_chance[0] * ready[slow.day_to[0]]).sum(axis=1)
    rest = math.exp(-math.log(2.0) / world.p.readiness_recovery_days)
    assert after == pytest.approx(1.0 - (1.0 - ready) * rest)


def brute_force(joint: Joint, ticks: int) -> float:
    """Return the initial state's value by plain Python value iteration, independently of the compiled kernels."""
    first, second = joint.sides
    odds, gamma = joint.odds[:, 0].tolist(), joint.gamma
    places: dict[tuple[int, int], float] = {}
    pairs = [(a, 0) for a in range(len(first.violates))] + [(0, b) for b in range(len(second.violates))]

    def chance_of(*calls: Any) -> float:
        return math.prod(float(joint.combos[joint.calls[tuple(sorted(each))], 0]) for each in calls)

    def worth(a: int, b: int) -> float:
        found = places.get((a, b))
        return places.get((a, 0) if a else (0, b), 0.0) if found is None else found

    @cache  # until the next tick
    def before(a: int, b: int) -> float:
        best = worth(a, b)
        for k in reversed(range(len(odds))):
            side = joint.sides[joint.opportunity_sides[k]]
            state = b if joint.opportunity_sides[k] else a
            options = [best]
            for level in range(1, HIGHEST + 1):
                utility, survives, to = side.space.begins[state][
                    joint.opportunity_sectors[k] * HIGHEST + level - 1
                ]
                pair = (0, to) if joint.opportunity_sides[k] else (to, 0)
                options.append(utility + survives * worth(*pair))
            best = (1.0 - odds[k]) * best + odds[k] * max(options)
        return best

    @cache  # until the next tick
    def reviewed(i: int, node: int) -> float:
        side, found = joint.sides[i], []
        for number, way in enumerate(side.space.answers[node]):
            total = 0.0
            for b, chance in zip(way, answer_chances[i][node][number], strict=True):
                if b.to < 0:
                    after = side.collapse[0, -1 - b.to, 0]
                else:
                    pair = (0, b.to) if i else (b.to, 0)
                    after = worth(*pair) if side.violates[b.to] else before(*pair)
                total += chance * (b.utility + b.survives * after)
            if way:
                found.append(total)
        return max(found)

    answer_chances = [
        [[[chance_of(b.after) for b in way] for way in answers] for answers in side.space.answers]
        for side in joint.sides
    ]
    branches = [
        [
            [(b, b.chance * chance_of(b.before, b.after)) for way in ways for b in way]
            for ways in side.space.ticks
        ]
        for side in joint.sides
    ]
    for _ in range(ticks):
        new = {}
        for a, b in pairs:
            i = 1 if b else 0
            side, state = joint.sides[i], b if i else a
            total = float(side.flows[0, state, 0])
            for branch, chance in branches[i][state]:
                if branch.to >= 0:
                    after = reviewed(i, branch.to)
                else:
                    rest = -1 - branch.to
                    after = before(*((0, rest) if i else (rest, 0)))
                total += gamma * chance * (branch.utility + branch.survives * after)
            new[a, b] = total
        places = new
        before.cache_clear()
        reviewed.cache_clear()
    return places[0, 0]


@pytest.mark.slow
def test_the_compiled_kernels_match_plain_value_iteration():
    scenario = reduced("article-5", SMALL | {"payoff.discount_per_year": 10.0})
    joint = build(scenario.world, compose(scenario, keep_log=False).parties.responders, alone=True)
    found = iterate(joint, 0.01)
    ticks = 400
    left = joint.gamma**ticks * 5.0 * found.value
    assert brute_force(joint, ticks) == pytest.approx(found.value, abs=0.02 + left)


@pytest.mark.slow
def test_error_bounds_contain_the_value_and_shrink_with_the_tolerance(observed):
    _, solution = observed
    tight = iterate(solution.joint, 0.01)
    for tolerance in (20.0, 2.0):
        loose = iterate(solution.joint, tolerance)
        assert loose.low - 0.01 <= tight.value <= loose.high + 0.01
        assert loose.high - loose.low <= 2.0 * tolerance + 1e-9
    assert loose.ticks < tight.ticks


@pytest.mark.slow
def test_evaluating_the_optimal_policy_gives_the_optimal_value(plan):
    _, solution = plan
    again = iterate(solution.joint, 0.5, solution.result.policy)
    assert again.low <= solution.result.high and again.high >= solution.result.low


@pytest.mark.long
def test_any_other_policy_is_worth_no_more(plan):
    _, solution = plan
    joint = solution.joint
    random = np.random.default_rng(7)
    for share in (0.02, 0.3):
        other = Policy.blank(joint)
        for i in (0, 1):
            change = random.random(other.answers[i].shape) < share
            other.answers[i][:] = np.where(change, STOP, solution.result.policy.answers[i])
        other.orders[:] = np.where(
            random.random(other.orders.shape) < share, 0, solution.result.policy.orders
        )
        assert iterate(joint, 1.0, other).low <= solution.result.high
    assert iterate(joint, 1.0, Policy.blank(joint)).value == pytest.approx(0.0, abs=1.0)


@pytest.mark.slow
def test_with_nothing_to_gain_the_best_is_to_comply():
    settings = SMALL | {f"ladder.{level}.gain": 0.0 for level in (
        "harassing_fire", "sustained_shelling", "deep_strike", "local_incursion", "expanded_attack"
    )} | {"payoff.collapse": 0.0}  # fmt: skip
    _, solution = solved("multi-tier", settings, alone=True)
    assert solution.exploitability == pytest.approx(0.0, abs=1e-9)
    assert policy_sentences(solution) == ["Comply: no opportunity is worth a violation while all is quiet."]


@pytest.mark.slow
def test_an_unopposed_violation_has_the_value_of_a_perpetuity():
    """A level without exposure is held for ever, or for a day at a time until a better opportunity comes."""
    levels = ("sustained_shelling", "deep_strike", "local_incursion", "expanded_attack")
    settings = SMALL | {"halting.by_ukraine": 0.0, "ladder.harassing_fire.exposure": 0.0}
    settings |= {f"ladder.{level}.gain": 0.0 for level in levels}
    scenario, solution = solved("none", settings)
    joint, g = solution.joint, solution.joint.gamma
    flows = [side.flows[0, side.space.begins[0][0][2], 0] for side in joint.sides]
    a, b = joint.odds[:, 0]
    value = 0.0
    for _ in range(4000):
        first, second = (max(flow / (1.0 - g), flow + value) for flow in flows)
        after_second = (1.0 - b) * value + b * max(value, second)
        value = g * ((1.0 - a) * after_second + a * max(after_second, first))
    assert solution.result.low - 1e-6 <= value <= solution.result.high + 1e-6
    assert scenario.world.tiers.size == 0


@pytest.mark.slow
def test_zero_reliability_equals_monitoring_only_and_full_reliability_deters():
    _, bare = solved("observe-only", SMALL, alone=True)
    broken, kept = (
        solved("multi-tier", SMALL | {"reliability": each, "reliability.ukraine": each}, alone=True)[1]
        for each in (0.0, 1.0)
    )
    assert broken.exploitability == pytest.approx(bare.exploitability, rel=0.004)
    assert kept.bound[1] < bare.bound[0]


@pytest.mark.long
def test_a_planted_loophole_is_reported_and_closing_it_lowers_the_gain():
    """If the quiet period is shorter than the gap between violations, the response clock restarts each time."""
    base = SMALL | {
        "opportunities.russia_per_day": 0.12,
        "reliability.tier_2": 1.0,
        "reliability.tier_3": 1.0,
    }
    values, words = [], []
    for hours in (24.0, 144.0):
        _, solution = solved("multi-tier", base | {"framework.case.quiet_hours": hours}, alone=True)
        values.append(solution)
        words.append([s for s in policy_sentences(solution) if "a new clock starts" in s])
    assert len(words[0]) == 1 and "after 24 quiet hours" in words[0][0]
    assert words[1] == []
    assert values[1].bound[1] < values[0].bound[0]


@pytest.mark.slow
def test_both_engines_run_the_policy_alike(plan, policies):
    scenario, _ = plan
    for replication in range(3):
        own = in_engines(scenario, policies["multi-tier"], **{"scenario.days": 200.0})
        model = compose(own, 5, replication)
        outcomes = model.run()
        rows, compiled = run(own, 5, replication)
        assert outcomes == compiled
        assert list(model.log) == rows


@pytest.mark.long
@pytest.mark.parametrize(("runs", "compared"), [(300, 100), pytest.param(700, 350, marks=pytest.mark.long)])
@pytest.mark.parametrize("framework", long_except(["observe-only", "multi-tier"], "multi-tier"))
def test_the_simulated_policy_earns_its_value_and_beats_every_built_in_rule(
    framework, runs, compared, observed, plan, policies
):
    scenario, solution = observed if framework == "observe-only" else plan
    cut = solution.result.high * math.exp(-solution.rate * float(scenario.values["scenario.days"]) / 365.0)
    earned = results(in_engines(scenario, policies[framework]), 11, range(runs))["t_utility"][:, 0]
    error = earned.std(ddof=1) / math.sqrt(runs)
    assert (
        solution.result.low - cut - NORMAL_999 * error
        <= earned.mean()
        <= solution.result.high + NORMAL_999 * error
    )
    assert error < 0.02 * solution.result.value
    for name in decision_rules():
        other = results(in_engines(scenario, Path(name)), 11, range(compared))
        short = earned[:compared] - other["t_utility"][:, 0]
        assert short.mean() > -NORMAL_999 * short.std(ddof=1) / math.sqrt(len(short))


@pytest.mark.long
def test_the_policy_against_a_small_coalition_earns_its_value(tmp_path):
    few = {"framework.tier_2.called": ["GBR", "FRA"], "framework.tier_3.called": ["usa", "GBR", "FRA"]}
    scenario, solution = solved("multi-tier", SMALL | few)
    save(as_arrays(solution.joint, solution.result.policy), tmp_path / "policy.npz")
    load.cache_clear()
    earned = results(in_engines(scenario, tmp_path / "policy.npz"), 11, range(700))["t_utility"][:, 0]
    margin = NORMAL_999 * earned.std(ddof=1) / math.sqrt(len(earned))
    cut = solution.result.high * math.exp(-solution.rate * float(scenario.values["scenario.days"]) / 365.0)
    assert solution.result.low - cut - margin <= earned.mean() <= solution.result.high + margin
    assert solution.result.value > solved("multi-tier", SMALL)[1].result.value + margin


@pytest.mark.verification
@pytest.mark.parametrize("framework", shipped())
def test_simulated_the_policy_of_every_framework_earns_its_value(framework, tmp_path):
    scenario, solution = solved(framework)
    path = tmp_path / "policy.npz"
    save(as_arrays(solution.joint, solution.result.policy), path)
    load.cache_clear()
    earned = results(in_engines(scenario, path), 13, range(12_000), 2)["t_utility"][:, 0]
    error = earned.std(ddof=1) / math.sqrt(len(earned))
    cut = solution.result.high * math.exp(-6.0 * solution.rate)
    assert (
        solution.result.low - cut - NORMAL_999 * error
        <= earned.mean()
        <= solution.result.high + NORMAL_999 * error
    )
    assert NORMAL_999 * error < 0.02 * max(solution.result.value, 1.0)


def test_a_missing_or_invalid_policy_file_is_refused(tmp_path):
    nothing = tmp_path / "nothing.npz"
    nothing.write_bytes(b"not a policy")
    for path in (nothing, tmp_path / "missing.npz"):
        with pytest.raises(BadInput, match="a policy written by ceasefire solve"):
            compose(resolve("multi-tier", "reduced", {"rules.russia": str(path)}), keep_log=False)


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize("stance", ["disengaged", "conditional", "committed"])
def test_the_reduced_scenario_keeps_the_response_probabilities_under_every_us_stance(stance):
    """States that decide together need a reliability that is adjusted to the US stance."""
    settings = {"us.initial_stance": stance, "reliability.tier_2": 0.22, "us.leads_disengaged": 1}
    full, small = (
        f("multi-tier", settings=settings | ALL_FIGHT | EARLIER_RULE).world for f in (resolve, reduced)
    )
    assert tier_probabilities(small).full[1:] == pytest.approx(tier_probabilities(full).full[1:])
    if stance == "conditional":
        assert shared_reliability(small, 1) == pytest.approx(tier_probabilities(full).full[1])
        assert shared_reliability(small, 0) == 1.0


@pytest.mark.parametrize(
    ("settings", "words"),
    [
        ({"background.russia_per_day": 3.0}, "only 0.0 with the exact solver"),
        ({"response.fights": 0.8}, "only 1.0 with the exact solver"),
        ({"response.fights_no_troops": 0.0}, "only 1.0 with the exact solver"),
        ({"response.fights_usa": 0.6}, "only 1.0 with the exact solver"),
        ({"response.asks_again": 1}, "only 0 with the exact solver"),
        ({"state.DEU.reliability": 0.9}, "treats partners alike"),
        ({"verification.continues": 1}, "only 0 with the exact solver"),
        ({"opportunities.opening": 0.5}, "only 0.0 with the exact solver"),
        ({"opportunities.surprise": 0.45}, "only 0.0 with the exact solver"),
        ({"reliability.ukraine": 0.5, "halting.self_defence": 1}, "takes self-defence as certain"),
        ({"framework.case.quiet_hours": 30.0}, "a whole multiple of 24 h"),
        ({"framework.breach.counts": "repeated"}, "keeps no count"),
        ({"cohesion.fatigue_grain": 0.0}, "a positive step size"),
        ({"readiness.grain": 0.3}, "a positive step size"),
        ({"readiness.grain": 1.0}, "readiness.initial"),
        ({"verification.delay_hours": 48.0}, "at most 24 h"),
        ({"entry.term_days": 365.0}, "longer than the horizon"),
        ({"halting.protected_hours": 48.0}, "0 in a reduced"),
        ({"script.level": 3}, "nothing is scripted"),
        ({"endings.collapse_hours": 84.0}, "a positive multiple of 24 h"),
        ({"scenario.days": 7300.0}, "less than 3650"),
        ({"opportunities.first_sector": 10}, "two sectors"),
        ({"framework.tier_2.called": ["ukraine", "coalition"]}, "Ukraine alone"),
        ({"opportunities.value_points": 0}, "at least 1"),
        ({"framework.entry.condition": "peace-deal", "framework.entry.days": 5.0}, "in force"),
    ],
)
def test_settings_that_the_reduced_scenario_cannot_represent_are_refused(settings, words):
    with pytest.raises(BadInput, match=words):
        reduced("multi-tier", settings)


def test_a_frozen_parameter_may_be_set_to_its_frozen_value():
    given = {"response.fights": "1", "verification.continues": 0, "rules.ukraine": "persist"}
    assert reduced("multi-tier", given).values == reduced("multi-tier").values


@pytest.mark.slow
@pytest.mark.parametrize(("reliability", "defends"), [(0.95, True), (0.5, False), (0.0, False)])
def test_self_defence_meets_a_major_attack_before_any_case_only_if_it_is_certain(reliability, defends):
    world = reduced("multi-tier", {"reliability.ukraine": reliability}).world
    unit, quiet = Unit(world, (3,)), UnitState((SectorState(),))
    local = world.values["measures.local_action.denial"] * world.p.halting_local_in_attack
    assert unit.denial(quiet, HIGHEST) == pytest.approx(local if defends else 0.0)
    assert unit.denial(quiet, HIGHEST - 1) == 0.0
    assert world.p.halting_self_defence == (reliability != 0.5)


def test_followers_exchange_fire_only_once_the_lead_has_arrived():
    world = reduced("multi-tier").world
    each, led = (max(outcomes(world, k), key=lambda outcome: outcome.share) for k in (1, 2))
    assert world.p.beliefs_force_that_counts <= each.first < 0.5
    assert (led.by, led.first) == (world.usa, 1.0)  # it is the last to arrive within a tick


@pytest.mark.long
def test_the_core_approximation_is_within_one_percent_of_the_full_problem():
    _, whole = solved("multi-tier", SMALL)
    _, core = solved("multi-tier", SMALL, alone=True)
    assert core.exploitability == pytest.approx(whole.exploitability, rel=0.01)
    assert core.joint.size * 10 < whole.joint.size


@pytest.mark.slow
def test_many_tiers_delivered_at_once_are_all_counted():
    tiers = {f"framework.tier_{k}.{key}": value for k in (2, 3) for key, value in (
        ("trigger", "breach"), ("opens_hours", 0.0)
    )}  # fmt: skip
    scenario = reduced("multi-tier", SMALL | tiers | {"cohesion.fatigue_highest": 0.5})
    joint = build(scenario.world, compose(scenario, keep_log=False).parties.responders)
    most = sum(int(side.ticks.wears.max()) for side in joint.sides)
    assert most >= 4 and len(joint.slow.wear) == most + 1


@pytest.mark.long
@pytest.mark.usefixtures("unrendered")
def test_the_command_reports_value_policy_regret_and_assumptions(tmp_path):
    words = (
        "solve --framework collective-defence --runs 40 --seed 2 --tolerance 20 --set opportunities.value_points=1 "
        "--set readiness.wear=0.0 --set readiness.initial=1.0 --set cohesion.fatigue_highest=0.0"
    )
    text = printed(*words.split(), "--details")
    for part in (
        "units of utility a year",
        "Policy of the optimal violator",
        "Regret",
        "quantal",
        "reduced scenario",
    ):
        assert part in text
    said = json.loads(printed(*words.split(), "--format", "json", "--out", str(tmp_path)))
    found = json.loads((tmp_path / "collective-defence.json").read_text("utf-8"))
    assert said["tidy"][0]["estimate"] == pytest.approx(found["exploitability"], abs=1e-10)
    assert {"framework", "policy"} <= set(found) and set(found["regret"]) == set(decision_rules())
    assert found["low"] <= found["exploitability"] <= found["high"]
    for name in (
        "collective-defence.npz",
        "collective-defence.json",
        "figures/collective-defence-policy.svg",
        "figures/exploitability.png",
    ):
        assert (tmp_path / name).is_file()
