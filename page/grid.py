"""The numbers of the page's two pictures: 100 cease-fires for each position of its controls, and 100 versions.

A *version* is the model with one draw of the posterior. The shares that hold a year are the best guesses that
``ceasefire compare`` prints. Further cease-fires of every version are followed for five years. They say how the shares
go on, and the 100 squares are those of them whose counts equal the shares.
"""

from __future__ import annotations

import itertools
import math
import sys
from collections.abc import Mapping, MutableMapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from typing import Any

import numpy as np
from numpy.typing import NDArray
from scipy import optimize, stats

from analysis.documents.shown import WAR, Shown, between_ends
from analysis.estimates import CONFIDENCE, Floats, ratio_of_means
from analysis.likely import ACTS, ADDED, ALONE, GAINED, Gain, Guess, Simulator, conditional_draws, three_arms
from analysis.likely import RUNS as RUNS_A_DRAW
from analysis.quantities import HOLDS, KEPT, QUANTITIES, YEAR, Arm, estimate, estimate_change
from environment.log import ENDINGS
from experiments.compiled import packed, promised, simulate_many
from experiments.scenario import UKRAINE_ACTS, Scenario
from experiments.study import DEFAULT_SEED
from experiments.workers import processors
from page.first_section import CONTROLS, DAYS, SQUARES, USUAL
from page.request import CeasefireRequest, alone

ARMS = {"plan": "", "acts": ACTS, "monitors": ALONE}
"""In the order of `analysis.likely.three_arms`, each with what ends the keys of its best guesses."""
VERSIONS = 100
STAGES = (48, 192)
"""Cease-fires behind a version's line; a version whose gain chance could explain gets the next number, all new."""
WEIGHTS = {"year": 10_000, "other times": 100, "kinds": 1}
"""What a square too many or too few costs when the 100 are picked."""

type Flags = NDArray[np.bool_]
type Known = MutableMapping[str, Any]
"""What is simulated already, by a name that says what it is; filled."""


def positions() -> dict[str, CeasefireRequest]:
    """The plan at every position of the controls, by the values of the three."""
    found = {}
    for chosen in itertools.product(*(control.options for control in CONTROLS.values())):
        asked: dict[str, Any] = {"settings": {}}
        for option in chosen:
            asked["settings"] |= option.settings
            asked["framework"] = option.framework or asked.get("framework")
        found[" ".join(option.value for option in chosen)] = CeasefireRequest.parse(asked)
    return found


def simulate_versions(scenario: Scenario, replications: Mapping[int, range]) -> list[Arm]:
    """Some cease-fires of some versions, by the place of each among the draws."""
    draws, odds = conditional_draws(scenario), promised(scenario)

    def arm(place: int) -> Arm:
        drawn, numbers = replace(scenario, values={**scenario.values, **draws[place]}), replications[place]
        packed(drawn, odds)
        columns = simulate_many(drawn, DEFAULT_SEED, numbers) | {"replication": np.array(numbers)}
        return Arm(columns, float(scenario.values["scenario.days"]))

    with ThreadPoolExecutor(processors()) as crew:
        return list(crew.map(arm, replications))


def follow(scenario: Scenario, size: int, runs: int) -> dict[str, NDArray[Any]]:
    """(versions, runs) by column: the first cease-fires of the best guesses, followed to the last of `DAYS`."""
    long = replace(scenario, values={**scenario.values, "scenario.days": float(DAYS[-1])})
    arms = simulate_versions(long, {k: range(k * RUNS_A_DRAW, k * RUNS_A_DRAW + runs) for k in range(size)})
    names = ("replication", "days_survived", "ending")
    return {name: np.array([arm.runs[name] for arm in arms]) for name in names}


def lasting(year: Guess, days: Floats, day: float) -> tuple[float, Floats]:
    """The share that holds until a day, and what each version adds to its error.

    The best guess for a year rests on more runs, so the followed cease-fires only say which part of those that hold
    a year lasts longer, or which part of the others has ended earlier.

    Parameters
    ----------
    days
        (versions, runs): how long the followed cease-fires lasted.
    """
    later = day >= YEAR
    share, part, whole = min(max(year.best, 0.0), 1.0), days >= day, days >= YEAR
    base, part, whole = (share, part, whole) if later else (1 - share, ~part, ~whole)
    if not whole.any():
        return share, year.influence
    ratio, influence = ratio_of_means(part.mean(1), whole.mean(1))
    if later:
        return base * ratio, ratio * year.influence + base * influence
    return 1 - base * ratio, ratio * year.influence - base * influence


def pick(features: Flags, counts: Floats, weights: Floats) -> NDArray[np.int64]:
    """The `SQUARES` cease-fires whose counts are nearest to those wanted; the first ones of any that are alike.

    Parameters
    ----------
    features
        (m, cease-fires): what is counted. Of fewer than twice `SQUARES` cease-fires some may be picked twice.
    counts, weights
        (m,): how many should have each feature, and the cost of one too many or too few.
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


def _squares(followed: Sequence[Mapping[str, NDArray[Any]]], shares: Floats) -> list[list[int]]:
    """Of each square its version and replication, then for each arm its whole days and the number of its ending.

    Parameters
    ----------
    shares
        (arms, days) that hold.
    """
    days = np.array([each["days_survived"].ravel() for each in followed])
    endings = np.array([[*map(ENDINGS.index, each["ending"].ravel())] for each in followed])
    holds = days[:, None] >= np.array(DAYS)[:, None]
    plan, acts, monitors = holds
    # The exceptions keep the shares that they have among all: luck that turns the other way, and direct war.
    war = ~plan & (endings[0] == ENDINGS.index("direct_war"))
    rare = np.concatenate([acts & ~plan, monitors & ~plan, monitors & ~acts, war])
    times = [WEIGHTS["year" if day == YEAR else "other times"] for day in DAYS]
    picked = pick(
        np.concatenate([*holds, rare]),
        np.rint(SQUARES * np.append(shares, rare.mean(1))),
        np.array(times * len(ARMS) + [WEIGHTS["kinds"]] * len(rare), float),
    )
    numbers = followed[0]["replication"].ravel()
    columns = [numbers // RUNS_A_DRAW, numbers, *itertools.chain(*zip(days, endings, strict=True))]
    return list(np.array(columns).astype(int).T[picked].tolist())


def likely_ranges(gain: Gain) -> dict[str, str]:
    """Of each arm, and of what the plan keeps more, so many of 100; empty where it is not known."""
    keys = {name: HOLDS + end for name, end in ARMS.items()} | {GAINED: GAINED, ADDED: ADDED}
    draws = gain.draws()
    return {name: between_ends(HOLDS, *draws.range(key)) for name, key in keys.items()}


def _margin(influence: Floats) -> int:
    """Half the width of the interval of sampling, so many of 100."""
    error = influence.std(ddof=1) / math.sqrt(len(influence))
    return math.ceil(SQUARES * float(stats.norm.ppf((1 + CONFIDENCE) / 2)) * error)


def position(request: CeasefireRequest, simulator: Simulator, known: Known) -> dict[str, Any]:
    """What the page stores of one position; `known` keeps the followed cease-fires of arms that positions share."""
    gain = simulator.gain(request.resolved)
    guesses, draws = gain.guesses(), gain.draws()
    runs = (
        1 if "violator" in request.settings else 2
    )  # versions differ more where the temptation is left open
    followed = []
    for scenario in three_arms(request.resolved):
        name = f"followed {scenario.digest()}"
        if name not in known:
            known[name] = follow(scenario, len(gain), runs)
        followed.append(known[name])
    lasts = [
        [lasting(guesses[HOLDS + end], each["days_survived"], day) for day in DAYS]
        for end, each in zip(ARMS.values(), followed, strict=True)
    ]
    shares, errors = (np.array([[both[k] for both in arm] for arm in lasts]) for k in (0, 1))
    plan, _, monitors = (each["days_survived"] for each in followed)
    watched = replace(request, settings={k: v for k, v in request.settings.items() if k != "reliability"})
    arms = (request, replace(watched, framework=UKRAINE_ACTS), alone(watched))
    return {
        "asked": {
            name: {"framework": arm.framework, "settings": arm.settings}
            for name, arm in zip(ARMS, arms, strict=True)
        },
        "runs": len(gain) * RUNS_A_DRAW,
        "followed": len(gain) * runs,
        "reversed": [int(np.sum((plan < day) & (monitors >= day))) for day in DAYS],
        "shares": dict(zip(ARMS, shares.round(5).tolist(), strict=True)),
        "chance": [max(map(_margin, errors[:, k])) for k in range(len(DAYS))],
        "chance_added": [*map(_margin, errors[0] - errors[1])],
        "likely": likely_ranges(gain),
        "war": Shown(draws.best(WAR), likely=draws.range(WAR)).cell(WAR),
        "kept": round(draws.best(KEPT), 3),
        "squares": _squares(followed, shares),
    }


def clear_sign(plan: Arm, monitors: Arm, looks: int) -> int:
    """1 or -1 where chance does not explain the plan's gain or loss, else 0; all `looks` share one error of 5%.

    The paired interval is missing where a few runs carry most of the variance, so the exact sign test of the pairs
    that end differently (McNemar) stands beside it, and each gets half of the error.
    """
    gain = estimate_change(QUANTITIES[HOLDS], plan, monitors, 2 * looks)
    saved, lost = int(np.sum(plan.held > monitors.held)), int(np.sum(plan.held < monitors.held))
    if saved + lost and stats.binomtest(saved, saved + lost).pvalue < (1 - CONFIDENCE) / (2 * looks):
        return 1 if saved > lost else -1
    return int(gain.low > 0) - int(gain.high < 0)


def versions(size: int, stages: Sequence[int] = STAGES, known: Known | None = None) -> list[dict[str, Any]]:
    """For the first versions, the shares that hold a year, and the `clear_sign` of the gain over monitors alone."""
    found: dict[int, dict[str, Any]] = {}
    scenarios, first = three_arms(positions()[USUAL].resolved), 0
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
            shares = (round(estimate(QUANTITIES[HOLDS], arm).value, 4) for arm in arms)
            clear = clear_sign(arms[0], arms[-1], len(stages))
            found[k] = {**dict(zip(ARMS, shares, strict=True)), "runs": runs, "clear": clear}
        first += size * runs
    return [*found.values()]


def grid(simulator: Simulator, runs: int, known: Known | None = None) -> dict[str, Any]:
    """Everything that the two pictures show; a version has no more cease-fires than `runs`."""
    known = {} if known is None else known
    stored = {}
    for name, request in positions().items():
        print(f"ceasefire: squares of the page: {name}", file=sys.stderr, flush=True)
        stored[name] = position(request, simulator, known)
    lines = versions(min(VERSIONS, simulator.size), [min(runs, each) for each in STAGES], known)
    return {"days": DAYS, "endings": ENDINGS, "positions": stored, "versions": lines}
