"""The scenarios and runs from which the empirical patterns are estimated."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from functools import cache
from typing import Any

import numpy as np
from numpy.typing import NDArray
from scipy import stats

from environment.compiled_scenario import COUNTED_KM
from environment.framework_names import PLAN
from environment.parameters import schema
from experiments.posterior import draws as posterior
from experiments.sampling import scaled
from experiments.scenario import Scenario, resolve

type Floats = NDArray[np.float64]
type Task = tuple[Scenario, int, int]
"""One run to simulate: its scenario, seed and replication."""
type Record = dict[str, Any]
"""The outcomes of a run that the pattern estimators need, as returned by `record_run`."""
type Runs = Sequence[Record]
type Results = Mapping[str, list[Record]]


SETTING = {
    "scenario.days", "entry.term_days", "entry.signature_day", "payoff.beside_attack", "payoff.beside_incursion",
    "truce.unmeant", "opportunities.motive_spread",
}  # fmt: skip
"""Parameters that are not sampled from the prior.

They are users' choices, assumptions on which the calibrated cost of an attack depends, or mechanisms that are off by
default. The evidence covers cease-fires that survived their start, and incentives already vary between the scenarios.
"""


@cache
def uncertain() -> tuple[str, ...]:
    """Return the keys of the parameters that are sampled from the prior: those with a range, except `SETTING`."""
    return tuple(
        key
        for key, s in schema().items()
        if isinstance(s.value, float) and s.low is not None and s.high is not None and s.low < s.high
        if key not in SETTING
    )


@cache
def prior(runs: int, seed: int) -> tuple[dict[str, float], ...]:
    """Return `runs` parameter sets from a Latin hypercube over the parameters' ranges.

    The calibration depends on these exact samples. Studies use a separate design, `experiments.sampling.prior_draws`.
    """
    specs, keys = schema(), uncertain()
    cube = stats.qmc.LatinHypercube(len(keys), rng=np.random.default_rng(seed % 2**32)).random(runs)
    return tuple(scaled(cube, {key: (specs[key].low, specs[key].high) for key in keys}))


STRONG = {
    "truce.restraint": 0.95,
    "truce.restraint_half_life_days": 300.0,
    "truce.recommitments_per_year": 0.0,
}
"""Settings of a strict truce without enforcement, like that of 27 July 2020 in Donbas, when violations fell by 95%."""
COUNTED = {"line.length_km": COUNTED_KM}
"""Setting for the length of the Donbas line of contact, on which the OSCE counted violations."""
LOOSE = {"truce.restraint": 0.0, "truce.recommitments_per_year": 0.0}
"""Settings under which the truce restrains nobody; the baseline for measuring the effect of its terms."""
UNANSWERED = {"halting.protected_hours": 72.0, "endings.collapse_hours": 72.0, "scenario.days": 30.0}
"""Settings under which a major attack continues for 72 hours without a response."""
POPULATIONS = ("none", "observe-only", PLAN)
"""Frameworks that are run over scenarios drawn from the prior."""
TEN_YEARS = {"scenario.days": 3650.0}
"""Setting for a ten-year horizon, used for the long-run Weibull shape and five-year survival."""
RELIABILITIES = (0.22, 0.41, 0.50, 0.745)
GROUND_RUNS = 20  # multiplier on the runs for territory taken, whose 95th percentile needs a large sample


def tasks(runs: int, seed: int) -> dict[str, list[Task]]:
    """Return the runs needed to estimate all patterns at the default parameters, in named groups.

    The survival patterns (P4) describe many different conflicts, so each of their runs has its own posterior draw.
    """
    sets = {
        "observed": resolve("observe-only", settings=COUNTED),
        "strong": resolve("observe-only", settings=COUNTED | STRONG),
        "loose": resolve("observe-only", settings=COUNTED | LOOSE),
    }
    groups = {name: [(scenario, seed, i) for i in range(runs)] for name, scenario in sets.items()}
    attack = resolve("none", "certain", UNANSWERED)
    groups["ground"] = [(attack, seed, i) for i in range(GROUND_RUNS * runs)]
    groups |= population(posterior(), runs, seed)
    groups |= population(posterior(), runs, seed, ("none",), TEN_YEARS)
    for r in RELIABILITIES:
        partners = {"reliability.coalition": r, "reliability.usa": r}
        for name, settings in (
            (f"r {r}", partners | {"reliability.ukraine": r}),
            (f"partners {r}", partners),
        ):
            scenario = resolve(PLAN, settings=settings)
            groups[name] = [(scenario, seed, i) for i in range(runs)]
    return groups


def population(
    draws: Sequence[Mapping[str, float]],
    runs: int,
    seed: int,
    names: Sequence[str] = POPULATIONS,
    settings: Mapping[str, float] | None = None,
) -> dict[str, list[Task]]:
    """Return runs that represent many different conflicts, each with its own scenario sampled from the prior.

    Parameters
    ----------
    draws
        Values of the calibrated parameters, used in rotation.
    runs
        Scenarios for each framework.
    names, settings
        The frameworks to run, and settings that apply to all scenarios.
    """
    groups: dict[str, list[Task]] = {}
    for framework in names:
        groups[f"prior {framework}{' for ten years' if settings else ''}"] = [
            (resolve(framework, settings={**drawn, **draws[i % len(draws)], **(settings or {})}), seed, i)
            for i, drawn in enumerate(prior(runs, seed))
        ]
    return groups


def at_draw(draw: Mapping[str, float], runs: int, scenarios: int, seed: int) -> dict[str, list[Task]]:
    """Return the runs needed to estimate the patterns at one posterior draw, except territory and ten-year runs."""
    groups = {}
    for name, settings in (("observed", {}), ("strong", STRONG), ("loose", LOOSE)):
        scenario = resolve("observe-only", settings={**COUNTED, **draw, **settings})
        groups[name] = [(scenario, seed, i) for i in range(runs)]
    return groups | population([draw], scenarios, seed)
