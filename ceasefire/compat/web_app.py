"""Released functions of `page.article` that the web app no longer uses."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any, NamedTuple

import numpy as np
from numpy.typing import NDArray

from analysis.estimation.arms import YEAR, Arm
from analysis.estimation.estimates import Floats, Paired
from analysis.estimation.quantities import COMMITMENTS_KEPT, HOLDS, QUANTITIES
from analysis.estimation.quantity_estimates import estimate, estimate_change
from analysis.storage.likely import Gain
from ceasefire.compat.likely import RUNS, Simulator, three_arms
from ceasefire.compat.posterior import ACTS, ADDED, ALONE, GAINED, PosteriorEstimate
from ceasefire.page.article.first_section import DAYS, Stored, headline
from ceasefire.page.article.grid import picture_data, position_data, simulate_versions
from ceasefire.page.estimates import Known, as_json, yearly_violations
from ceasefire.page.request import CeasefireRequest
from environment.support.formatting import format_points
from experiments.compiled import simulate_many
from experiments.designs.study import DEFAULT_SEED
from experiments.settings.scenario import Scenario, partner_tiers
from experiments.uncertainty.parameter_sets import BLOCK

ARMS = {"plan": "", "acts": ACTS, "monitors": ALONE}
KINDS = ("anyway", "ukraine", "partners", "worse", "ends")


def simulate_arms(scenarios: Sequence[Scenario], runs: int, seed: int = DEFAULT_SEED) -> list[Arm]:
    """Simulate scenarios with their parameters as given, on the same random numbers."""
    return [
        Arm(
            simulate_many(each, seed, range(runs)) | {"replication": np.arange(runs)},
            float(each.values["scenario.days"]),
            partner_tiers(each.framework),
        )
        for each in scenarios
    ]


def arms(scenario: Scenario, runs: int, known: Known | None = None) -> dict[str, Arm]:
    """Simulate a scenario and its two baselines at fixed parameters, except those that are `known` by digest."""
    known, scenarios = {} if known is None else known, three_arms(scenario)
    for each in scenarios:
        if each.digest() not in known:
            known[each.digest()] = simulate_arms([each], runs)[0]
    return {name: known[each.digest()] for name, each in zip(ARMS, scenarios, strict=True)}


def measure(both: Mapping[str, Arm], usual: Mapping[str, Arm]) -> dict[str, dict[str, Any]]:
    """Return the estimates of each arm, and its difference in survival from the same arm of `usual`."""
    found = {}
    for name, arm in both.items():
        holds, more = estimate(QUANTITIES[HOLDS], arm), estimate_change(QUANTITIES[HOLDS], arm, usual[name])
        endings = np.asarray(arm.runs["ending"])
        found[name] = {
            "holds": as_json(holds.value, holds.low, holds.high),
            "more": as_json(more.value, more.low, more.high),
            "attacks": round(estimate(QUANTITIES["attacks"], arm).value, 3),
            "kept": as_json(estimate(QUANTITIES[COMMITMENTS_KEPT], arm).value)[0],
            "endings": {str(ending): int(np.sum(endings == ending)) for ending in np.unique(endings)},
            **yearly_violations(arm),
        }
    return found


def best_guesses(gain: Gain, usual: Gain) -> dict[str, Any]:
    """Return the posterior means of a `Gain` in the form of `page.estimates.main_estimates`."""
    guesses, before, draws = gain.guesses(), usual.guesses(), gain.draws()
    best: dict[str, Any] = {"draws": len(gain), "runs": len(gain) * RUNS}
    for name, end in ARMS.items():
        holds, more = guesses[HOLDS + end].interval, (guesses[HOLDS + end] - before[HOLDS + end]).interval
        best[name] = {
            "holds": as_json(draws.best(HOLDS + end), max(holds.low, 0.0), min(holds.high, 1.0)),
            "more": as_json(more.value, more.low, more.high),
            "attacks": round(draws.best("attacks" + end), 3),
        }
    best["plan"]["kept"] = as_json(draws.best(COMMITMENTS_KEPT))[0]
    return best | {key: as_json(draws.best(key), *draws.range(key)) for key in (ADDED, GAINED, "war")}


def likely_ranges(gain: Gain) -> dict[str, str]:
    """Return the 90% intervals of a `Gain` in the form of `page.estimates.intervals`."""
    keys, draws = (
        {name: HOLDS + end for name, end in ARMS.items()} | {GAINED: GAINED, ADDED: ADDED},
        gain.draws(),
    )
    ends = {name: draws.range(key) for name, key in keys.items()}
    return {
        name: "" if np.isnan(own[0]) else " to ".join(map(format_points, own)) for name, own in ends.items()
    }


def follow(scenario: Scenario, size: int, runs: int) -> dict[str, NDArray[Any]]:
    """Follow `runs` cease-fires of the first `size` parameter sets for five years; return (size, runs) by column."""
    long = replace(scenario, values={**scenario.values, "scenario.days": float(DAYS[-1])})
    found = simulate_versions(long, {k: range(k * RUNS, k * RUNS + runs) for k in range(size)})
    return {
        name: np.array([arm.runs[name] for arm in found])
        for name in ("replication", "days_survived", "ending")
    }


def lasting(year: PosteriorEstimate, days: Floats, day: float) -> tuple[float, Floats]:
    """Extend one-year survival to another day by durations of shape (sets, runs); return it with its influences."""
    later = day >= YEAR
    share, part, whole = min(max(year.best, 0.0), 1.0), days >= day, days >= YEAR
    base, part, whole = (share, part, whole) if later else (1 - share, ~part, ~whole)
    if not whole.any():
        return share, year.influence
    ratio = Paired.ratio(part.mean(1), whole.mean(1))
    if later:
        return base * ratio.value, ratio.value * year.influence + base * ratio.influence
    return 1 - base * ratio.value, ratio.value * year.influence - base * ratio.influence


def position(request: CeasefireRequest, simulator: Simulator, known: Known) -> dict[str, Any]:
    """Return `page.article.grid.position_data` over as many parameter sets as `simulator` has."""
    return position_data(request, simulator.size * BLOCK, known)


def grid(simulator: Simulator, runs: int, known: Known | None = None) -> dict[str, Any]:
    """Return `page.article.grid.picture_data`, which needs no simulator."""
    return picture_data(runs, known)


class Square(NamedTuple):
    """Whether one cease-fire is still in force under the plan, with Ukraine alone and with monitoring only."""

    plan: bool
    acts: bool
    monitors: bool

    @property
    def kind(self) -> str:
        """The category in `KINDS` that says whose response keeps the cease-fire in force, or that it has ended."""
        if not self.plan:
            return "worse" if self.acts else "ends"
        return "partners" if not self.acts else "anyway" if self.monitors else "ukraine"

    @property
    def dotted(self) -> bool:
        """Whether the cease-fire lasts with monitoring only but ends in one of the other two arms."""
        return self.monitors and self.kind != "anyway"


def squares(position: Stored, day: int = 365) -> list[Square]:
    """Return the state of 100 precomputed cease-fires on a day, sorted by `Square.kind`."""
    found = (Square(*(days >= day for days in square[2::2])) for square in position["squares"])
    return sorted(found, key=lambda square: (KINDS.index(square.kind), not square.dotted))


def scene(position: Stored, day: int = 365) -> dict[str, Any]:
    """Return `page.article.first_section.headline` together with the number of squares of each kind."""
    shown = squares(position, day)
    counts = {kind: sum(square.kind == kind for square in shown) for kind in KINDS}
    return headline(position, day) | counts | {"dotted": sum(square.dotted for square in shown)}
