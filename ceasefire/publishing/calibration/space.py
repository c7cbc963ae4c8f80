"""The inputs of a calibration: its settings, its targets and the summary statistics of a parameter set."""

from __future__ import annotations

import math
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from functools import cache
from pathlib import Path
from typing import Any

import numpy as np
from scipy import stats

from analysis.evidence.pattern_estimators import MEASURES, STRONG_DAYS
from analysis.evidence.pattern_runs import DONBAS_LINE, EARLY_DAYS, LOOSE, STRONG, Floats, Record
from analysis.evidence.patterns import record_run, targets
from environment.frameworks.framework import Framework
from environment.parameters import Value, defaults, patched
from environment.support.toml_files import read_toml
from experiments.compiled import simulate_many
from experiments.settings.scenario import Scenario, resolve
from experiments.uncertainty.priors import priors


@cache
def settings() -> Mapping[str, Any]:
    """Return the settings of the calibration: the calibrated parameters, sample sizes and thresholds."""
    scales = {each.key: each.scale for each in priors()}
    return {"fitted": scales, **read_toml(Path(__file__).with_name("calibration.toml"))}


def hypercube(size: int, seed: int) -> Floats:
    """Return a Latin hypercube of `size` points in the unit cube, with one column per calibrated parameter."""
    rng = np.random.default_rng(seed % 2**32)
    return np.asarray(stats.qmc.LatinHypercube(len(priors()), rng=rng).random(size))


type Setting = Mapping[str, float]


@dataclass(frozen=True)
class FittedTarget:
    """An empirical value that the model is calibrated to, with its standard error and model discrepancy."""

    name: str
    scale: str
    value: float
    error: float
    discrepancy: float

    @property
    def goal(self) -> float:
        """The target value, transformed to the scale on which its error is normal."""
        return float(scaled(self.scale, np.array(self.value)))

    @property
    def spread(self) -> float:
        """The standard deviation that combines observation error and model discrepancy."""
        return math.hypot(self.error, self.discrepancy)


@cache
def fitted_targets() -> tuple[FittedTarget, ...]:
    """Return the calibration targets, in the order of ``patterns.toml``."""
    return tuple(
        FittedTarget(name, row["scale"], row["value"], row["error"], row["discrepancy"])
        for name, row in targets().items()
        if row["use"] == "fitted"
    )


SCALES: Mapping[str, tuple[Callable[[Any], Any], Callable[[Any], Any]]] = {
    "plain": (np.asarray, np.asarray),
    "log": (np.log, np.exp),
    "log-change": (np.log1p, np.expm1),
}
"""The transformation and its inverse for each scale on which a target's error may be normal."""


def scaled(scale: str, value: Floats) -> Floats:
    """Transform a summary statistic to the named scale: ``plain``, ``log`` or ``log-change``."""
    return np.asarray(SCALES[scale][0](value))


def unscaled(scale: str, value: Floats) -> Floats:
    """Transform a summary statistic from the named scale back to its original unit."""
    return np.asarray(SCALES[scale][1](value))


@cache
def _framework(framework: str) -> Framework:
    return resolve(framework).framework


def scenario(framework: str, chosen: Mapping[str, Value]) -> Scenario:
    """Build a scenario quickly from a cached built-in framework and settings that are known to be valid."""
    return Scenario("baseline", _framework(framework), chosen, patched(defaults(), chosen))


def summaries(task: tuple[Setting, int]) -> Floats:
    """Simulate one parameter set and return its summary statistics, transformed like their targets.

    Parameters
    ----------
    task
        Settings of the fitted parameters, and the seed of the runs.

    Returns
    -------
    array
        (k,) in the order of `fitted_targets`; NaN if the runs give no estimate.
    """
    chosen, seed = task
    size = settings()["sizes"]
    days, months = {"scenario.days": float(EARLY_DAYS)}, {"scenario.days": float(STRONG_DAYS)}
    year = recorded(chosen, seed, size["observed"])
    early = recorded({**chosen, **days}, seed, size["early"])
    early_loose = recorded({**chosen, **LOOSE, **days}, seed, size["early"])
    strong = recorded({**chosen, **STRONG, **months}, seed, size["months"])
    loose = recorded({**chosen, **LOOSE, **months}, seed, size["months"])
    unwatched = population(chosen, "none", seed, size["population"])
    runs = {
        "recorded": (year,),
        "relapse": (year,),
        "strong": (strong, loose),
        "attributable": (early, year),
        "deniable": (early, early_loose),
        "alive_91": (unwatched,),
        "alive": (unwatched,),
    }
    estimates = {name: MEASURES[name][0](*sets) for name, sets in runs.items()}
    return np.array([float(scaled(t.scale, np.array(estimates[t.name]))) for t in fitted_targets()])


def recorded(chosen: Setting, seed: int, runs: int) -> list[Record]:
    """Simulate runs with monitoring only and return their records, including daily counts of violations."""
    one = scenario("observe-only", {**DONBAS_LINE, **chosen})
    return [record_run((one, seed, i)) for i in range(runs)]


def population(chosen: Setting, framework: str, seed: int, runs: int) -> list[Record]:
    """Return how and when `runs` cease-fires end, with the parameters not in `chosen` at their defaults."""
    columns = simulate_many(scenario(framework, chosen), seed, range(runs))
    return [{name: columns[name][i] for name in ("ending", "days_survived")} for i in range(runs)]
