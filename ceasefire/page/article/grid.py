"""Precompute survival and 100 example cease-fires for each set of assumptions, and survival by parameter set.

Survival to one year and to five years is what ``ceasefire compare`` prints for these horizons. Both come from the same
replications, and the 100 squares are picked among them so that their counts equal the estimates.
"""

from __future__ import annotations

import itertools
import math
import sys
from collections.abc import Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from typing import Any

import numpy as np
from numpy.typing import NDArray
from scipy import optimize, stats

from analysis.estimation.arms import YEAR, Arm
from analysis.estimation.estimate_table import WAR
from analysis.estimation.estimates import CONFIDENCE, Floats, Paired
from analysis.estimation.quantities import (
    COMMITMENTS_KEPT,
    ONE_YEAR_SURVIVAL,
    QUANTITIES,
    SURVIVAL_TO_HORIZON,
)
from analysis.estimation.quantity_estimates import estimate, estimate_change
from ceasefire.page.article.first_section import CONTROLS, DAYS, SQUARES, USUAL
from ceasefire.page.article.texts import risk
from ceasefire.page.estimates import ARMS, Known, arms_of, as_json, compared, intervals
from ceasefire.page.request import CeasefireRequest, baseline_request
from environment.frameworks.names import UKRAINE_ACTS
from environment.log import ENDINGS
from experiments.compiled import simulate_many
from experiments.designs.design import OBSERVE_ONLY
from experiments.designs.study import DEFAULT_SEED
from experiments.running.workers import processors
from experiments.settings.scenario import Scenario
from experiments.uncertainty.parameter_sets import BLOCK, COLUMN, conditional_draws

VERSIONS = 100
STAGES = (48, 192)
"""Runs behind a parameter set's line. A set whose gain is not significant gets the next number of new runs."""
WEIGHTS = {"year": 10_000, "other times": 100, "kinds": 1}
"""Penalty for each square by which a count misses its target when the 100 example cease-fires are selected."""

type Flags = NDArray[np.bool_]


def positions() -> dict[str, CeasefireRequest]:
    """Return a request for every combination of the web app's three assumptions, keyed by their values."""
    found = {}
    for chosen in itertools.product(*(control.options for control in CONTROLS.values())):
        asked: dict[str, Any] = {"settings": {}}
        for option in chosen:
            asked["settings"] |= option.settings
            asked["framework"] = option.framework or asked.get("framework")
        found[" ".join(option.value for option in chosen)] = CeasefireRequest.parse(asked)
    return found


def arm_requests(request: CeasefireRequest) -> dict[str, CeasefireRequest]:
    """Return the same cease-fire in each arm of its comparison, by the keys of `ARMS`."""
    baselines = (baseline_request(request, arm) for arm in (UKRAINE_ACTS, OBSERVE_ONLY))
    return dict(zip(ARMS, (request, *baselines), strict=True))


def survival_to(day: float, durations: Floats, year: Paired, last: Paired) -> Paired:
    """Estimate survival to a day from the estimates for a year and for the last of `DAYS`.

    Those two estimates have a variance reduction that exists only at a study's horizon. The fall from one of them to
    the next is therefore spread over time as the endings are among the runs' `durations`, of shape (runs,).
    """
    certain = Paired(1.0, np.zeros(len(durations)))
    (start, before), (end, after) = (
        ((0, certain), (YEAR, year)) if day <= YEAR else ((YEAR, year), (DAYS[-1], last))
    )
    ended = (start <= durations) & (durations < end)
    if day == end or not ended.any():
        return after if day == end else before
    part, fall = Paired.ratio((ended & (durations < day)).astype(float), ended.astype(float)), before - after
    return before - Paired(part.value * fall.value, part.value * fall.influence + fall.value * part.influence)


def pick(features: Flags, counts: Floats, weights: Floats) -> NDArray[np.int64]:
    """Select 100 runs whose feature counts best match some targets, by integer programming; return their indices.

    Among runs with the same features, the earliest are taken. With fewer than 200 runs, a run may be repeated.

    Parameters
    ----------
    features
        Shape (features, runs): whether each run has each feature.
    counts, weights
        Shape (features,): the target counts, and the penalty for missing each by one.
    """
    kinds, kind_of, sizes = np.unique(features, axis=1, return_inverse=True, return_counts=True)
    (m, n), times = kinds.shape, math.ceil(2 * SQUARES / features.shape[1])
    off = np.eye(m)
    rows = np.block([[kinds, -off, off], [np.ones(n), np.zeros(2 * m)]])
    wanted = np.append(counts, SQUARES)
    solved = optimize.milp(
        np.concatenate([np.zeros(n), weights, weights]),
        constraints=optimize.LinearConstraint(rows, wanted, wanted),
        integrality=np.ones(n + 2 * m),
        bounds=optimize.Bounds(0, np.append(times * sizes, np.full(2 * m, SQUARES))),
        options={"mip_rel_gap": 0},
    )
    taken = np.rint(solved.x[:n]).astype(int)
    picked = [np.resize(np.flatnonzero(kind_of.ravel() == k), count) for k, count in enumerate(taken)]
    return np.sort(np.concatenate(picked))


def _squares(followed: Sequence[Arm], shares: Floats) -> list[list[int]]:
    """Return each square's parameter set and replication, then its whole days and the index of its ending in each arm.

    Parameters
    ----------
    shares
        (arms, days): survival.
    """
    days = np.array([each.column("days_survived") for each in followed])
    endings = np.array([[*map(ENDINGS.index, each.runs["ending"])] for each in followed])
    has_lasted = days[:, None] >= np.array(DAYS)[:, None]
    plan, ukraine_alone, monitoring_only = has_lasted
    # Rare outcomes keep their frequencies: ending sooner despite a stronger response, and direct war.
    war = ~plan & (endings[0] == ENDINGS.index("direct_war"))
    rare = np.concatenate(
        [ukraine_alone & ~plan, monitoring_only & ~plan, monitoring_only & ~ukraine_alone, war]
    )
    times = [WEIGHTS["year" if day == YEAR else "other times"] for day in DAYS]
    picked = pick(
        np.concatenate([*has_lasted, rare]),
        np.rint(SQUARES * np.append(shares, rare.mean(1))),
        np.array(times * len(ARMS) + [WEIGHTS["kinds"]] * len(rare), float),
    )
    labels = (np.asarray(followed[0].runs[name]) for name in (COLUMN, "replication"))
    columns = [*labels, *itertools.chain(*zip(days, endings, strict=True))]
    return list(np.array(columns).astype(int).T[picked].tolist())


def _margin(share: Paired, arm: Arm) -> int:
    """Return the half-width of the 95% Monte Carlo interval, rounded up to whole percentage points."""
    half = stats.norm.ppf((1 + CONFIDENCE) / 2) * arm.to_estimate(share).error
    return math.ceil(SQUARES * float(np.fmin(half, 1.0)))  # a single block has no error estimate


def position_data(request: CeasefireRequest, runs: int, known: Known) -> dict[str, Any]:
    """Return the survival curves, intervals, risk of direct war and example cease-fires for one set of assumptions."""
    year, long = compared(request, runs, known), compared(request, runs, known, DAYS[-1])
    followed, curves = arms_of(long), {}
    for name, arm in ARMS.items():
        ends = [
            replace(
                Paired.ratio(*QUANTITIES[key].sums(arms_of(table)[name])),
                value=table.row(key, 0, arm=arm).value,
            )
            for key, table in ((ONE_YEAR_SURVIVAL, year), (SURVIVAL_TO_HORIZON, long))
        ]
        curves[name] = [survival_to(day, followed[name].column("days_survived"), *ends) for day in DAYS]
    shares = np.array([[each.value for each in curve] for curve in curves.values()])
    plan, _, monitors = (each.column("days_survived") for each in followed.values())
    own, war = followed["plan"], year.row(WAR, 0)
    return {
        "asked": {
            name: {"framework": arm.framework, "settings": arm.settings}
            for name, arm in arm_requests(request).items()
        },
        "runs": runs,
        "followed": runs,
        "reversed": [int(np.sum((plan < day) & (monitors >= day))) for day in DAYS],
        "shares": dict(zip(ARMS, shares.round(6).tolist(), strict=True)),
        "chance": [max(_margin(each, own) for each in arms) for arms in zip(*curves.values(), strict=True)],
        "chance_added": [_margin(a - b, own) for a, b in zip(curves["plan"], curves["acts"], strict=True)],
        "likely": intervals(year),
        "war": risk(as_json(war.value, war.p05, war.p95)),
        "kept": round(year.row(COMMITMENTS_KEPT, 0).value, 3),
        "squares": _squares([*followed.values()], shares),
    }


def simulate_versions(scenario: Scenario, replications: Mapping[int, range]) -> list[Arm]:
    """Simulate some replications at each of some parameter sets, given by index."""
    draws = conditional_draws(scenario)

    def arm(index: int) -> Arm:
        drawn, numbers = replace(scenario, values={**scenario.values, **draws[index]}), replications[index]
        columns = simulate_many(drawn, DEFAULT_SEED, numbers) | {"replication": np.array(numbers)}
        return Arm(columns, float(scenario.values["scenario.days"]))

    with ThreadPoolExecutor(processors()) as pool:
        return list(pool.map(arm, replications))


def clear_sign(plan: Arm, monitors: Arm, looks: int) -> int:
    """Return the sign of the plan's effect on survival if it is significant at 5% over all `looks`, otherwise 0.

    The paired interval is missing where a few runs carry most of the variance, so the exact sign test of the pairs
    that end differently (McNemar) stands beside it, and each gets half of the error.
    """
    gain = estimate_change(QUANTITIES[ONE_YEAR_SURVIVAL], plan, monitors, 2 * looks)
    saved, lost = (
        int(np.sum(plan.lasted_a_year > monitors.lasted_a_year)),
        int(np.sum(plan.lasted_a_year < monitors.lasted_a_year)),
    )
    if saved + lost and stats.binomtest(saved, saved + lost).pvalue < (1 - CONFIDENCE) / (2 * looks):
        return 1 if saved > lost else -1
    return int(gain.low > 0) - int(gain.high < 0)


def versions(size: int, stages: Sequence[int] = STAGES, known: Known | None = None) -> list[dict[str, Any]]:
    """Return one-year survival at each of the first parameter sets, and the `clear_sign` of the plan's gain."""
    found: dict[int, dict[str, Any]] = {}
    scenarios, first = [each.undrawn for each in arm_requests(positions()[USUAL]).values()], 0
    kept = {} if known is None else known

    def simulated(scenario: Scenario, numbers: Mapping[int, range]) -> list[Arm]:
        name = f"versions {scenario.digest()} {numbers}"
        if name not in kept:
            kept[name] = simulate_versions(scenario, numbers)
        return list(kept[name])

    for runs in stages:
        todo = [k for k in range(size) if not found.get(k, {}).get("clear")]
        numbers = {k: range(first + k * runs, first + (k + 1) * runs) for k in todo}
        for k, *arms in zip(todo, *(simulated(each, numbers) for each in scenarios), strict=True):
            shares = (round(estimate(QUANTITIES[ONE_YEAR_SURVIVAL], arm).value, 4) for arm in arms)
            clear = clear_sign(arms[0], arms[-1], len(stages))
            found[k] = {**dict(zip(ARMS, shares, strict=True)), "runs": runs, "clear": clear}
        first += size * runs
    return [*found.values()]


def picture_data(runs: int, known: Known | None = None) -> dict[str, Any]:
    """Return `position_data` for all assumptions, and survival by parameter set. Fewer `runs` also use fewer sets."""
    known = {} if known is None else known
    stored = {}
    for name, request in positions().items():
        print(f"ceasefire: squares of the web app: {name}", file=sys.stderr, flush=True)
        stored[name] = position_data(request, runs, known)
    if "versions" not in known:
        known["versions"] = versions(
            min(VERSIONS, math.ceil(runs / BLOCK)), [min(runs, each) for each in STAGES], known
        )
    return {"days": DAYS, "endings": ENDINGS, "positions": stored, "versions": known["versions"]}
