"""The scenarios and runs from which the empirical patterns are estimated."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any

import numpy as np
from numpy.typing import NDArray

from environment.engine.compiled_scenario import COUNTED_KM
from environment.frameworks.names import PLAN
from experiments.settings.scenario import Scenario, resolve
from experiments.uncertainty.parameter_sets import blocks, replication_scenario

type Floats = NDArray[np.float64]
type Task = tuple[Scenario, int, int]
"""One run to simulate: its scenario, seed and replication."""
type Record = dict[str, Any]
"""The outcomes of a run that the pattern estimators need, as returned by `record_run`."""
type Runs = Sequence[Record]
type Results = Mapping[str, list[Record]]


STRONG = {
    "truce.restraint": 0.95,
    "truce.restraint_half_life_days": 300.0,
    "truce.recommitments_per_year": 0.0,
}
"""Settings of a strict truce without enforcement, like that of 27 July 2020 in Donbas, when violations fell by 95%."""
DONBAS_LINE = {"line.length_km": COUNTED_KM}
"""Setting for the length of the Donbas line of contact, on which the OSCE counted violations."""
LOOSE = {"truce.restraint": 0.0, "truce.recommitments_per_year": 0.0}
"""Settings under which the truce restrains nobody; the baseline for measuring the effect of its terms."""
TRUCES: Mapping[str, Mapping[str, float]] = {"observed": {}, "strong": STRONG, "loose": LOOSE}
"""The terms of the truce in each group of runs whose violations are counted."""
EARLY_DAYS = 3
"""Length in days of the opening period of a truce, in which ordered violations are still rare."""
UNANSWERED_ATTACK = {"halting.protected_hours": 72.0, "endings.collapse_hours": 72.0, "scenario.days": 30.0}
"""Settings under which a major attack continues for 72 hours without a response."""
POPULATIONS = ("none", "observe-only", PLAN)
"""Frameworks whose survival is compared with that of past cease-fires."""
TEN_YEARS = {"scenario.days": 3650.0}
"""Setting for a ten-year horizon, used for the long-run Weibull shape and five-year survival."""
RELIABILITIES = (0.22, 0.41, 0.50, 0.745)
GROUND_RUNS = 20  # multiplier on the runs for territory taken, whose 95th percentile needs a large sample
SURVIVAL_RUNS = 8  # multiplier on the runs for survival and for the first days, whose events are rare


def tasks(runs: int, seed: int) -> dict[str, list[Task]]:
    """Return the runs needed to estimate all patterns, in named groups.

    Except for territory taken, they are the runs that ``compare`` makes: each block of replications has its own
    calibrated parameter set, and all other assumptions have their defaults.
    """

    def ordinary(scenario: Scenario, count: int, terms: Mapping[str, float] | None = None) -> list[Task]:
        found: list[Task] = []
        for block in blocks(range(count)):
            drawn = replication_scenario(scenario, seed, block.start)
            if terms:  # a truce's terms are no evidence about the other calibrated parameters
                drawn = replace(drawn, values={**drawn.values, **terms})
            found += [(drawn, seed, replication) for replication in block]
        return found

    watched = resolve("observe-only", settings=DONBAS_LINE)
    groups = {name: ordinary(watched, runs, terms) for name, terms in TRUCES.items()}
    groups["early"] = ordinary(
        resolve("observe-only", settings=DONBAS_LINE, days=EARLY_DAYS), SURVIVAL_RUNS * runs
    )
    attack = resolve("none", "certain", UNANSWERED_ATTACK)
    groups["ground"] = [(attack, seed, i) for i in range(GROUND_RUNS * runs)]
    for framework in POPULATIONS:
        groups[f"prior {framework}"] = ordinary(resolve(framework), SURVIVAL_RUNS * runs)
    groups["prior none for ten years"] = ordinary(resolve("none", settings=TEN_YEARS), SURVIVAL_RUNS * runs)
    groups["responses"] = groups[f"prior {PLAN}"][:runs]
    for r in RELIABILITIES:
        partners = {"reliability.coalition": r, "reliability.usa": r}
        groups[f"r {r}"] = ordinary(resolve(PLAN, settings=partners | {"reliability.ukraine": r}), runs)
        groups[f"partners {r}"] = ordinary(resolve(PLAN, settings=partners), runs)
    return groups


def at_draw(draw: Mapping[str, float], runs: int, scenarios: int, seed: int) -> dict[str, list[Task]]:
    """Return the runs needed to estimate the patterns at one posterior draw, for groups P1 to P4 over one year."""
    groups = {}
    for name, settings in TRUCES.items():
        scenario = resolve("observe-only", settings={**DONBAS_LINE, **draw, **settings})
        groups[name] = [(scenario, seed, i) for i in range(runs)]
    groups["early"] = groups["observed"]
    for framework in POPULATIONS:
        scenario = resolve(framework, settings=dict(draw))
        groups[f"prior {framework}"] = [(scenario, seed, i) for i in range(scenarios)]
    return groups
