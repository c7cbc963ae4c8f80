"""Adapters for the simulator of posterior means that ran outside the runner; use `ceasefire.compare` instead.

No draws are precomputed. With the default sizes these functions simulate the runs of ``ceasefire compare``.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, MutableMapping
from dataclasses import dataclass, field, replace
from functools import partial
from typing import Any

from analysis.estimation.arms import Arm
from analysis.storage.likely import ArmDraws, Gain
from ceasefire.compat import posterior
from ceasefire.compat.posterior import PosteriorDraws
from environment.frameworks import framework as frameworks
from environment.frameworks.names import PLAN
from environment.parameters import defaults
from experiments.compiled import simulate_many
from experiments.designs.study import DEFAULT_SEED, FRAMEWORK_SETTINGS, load_study
from experiments.designs.study_model import DEFAULT_RUNS
from experiments.settings.scenario import (
    Scenario,
    is_left_to_ukraine,
    resolve,
    without_partners,
    without_response,
)
from experiments.uncertainty.parameter_sets import BLOCK, fixed_keys, ordered_draws, replication_scenario

DRAWS, RUNS = DEFAULT_RUNS // BLOCK, BLOCK
EUROPE = "multi-tier-europe"
STRONGLY = {"violator": "strongly"}
SHARING = "halting.local_in_attack"
"""The assumption that decides how the gain is shared between Ukraine and its partners."""
DOUBTS: Mapping[str, tuple[str, float]] = {
    "sharing-0": (SHARING, 0),
    "sharing-1": (SHARING, 1),
    "denial-low": ("measures.denial", 0.3),
    "denial-high": ("measures.denial", 3.0),
    "collapse-late": ("endings.collapse_hours", 240.0),
}
"""The uncalibrated assumptions that most affect the partners' contribution, each at one end of its range."""
UNITED_STATES: Mapping[str, tuple[str, Mapping[str, Any]]] = {
    "agreed": (PLAN, {}),
    "without": (EUROPE, {}),
    "never": (PLAN, {"us.initial_stance": "disengaged", "us.returns_per_year": 0}),
    "disengaged": (PLAN, {"us.initial_stance": "disengaged"}),
    "unreliable": (PLAN, {"reliability.usa": 0}),
    "committed": (PLAN, {"us.initial_stance": "committed"}),
}
"""The framework and settings for each role that the United States can take."""

type Progress = Callable[[int, int], object]


def three_arms(scenario: Scenario, own_clauses: bool = True) -> tuple[Scenario, Scenario, Scenario]:
    """Return a scenario and its two baselines: Ukraine alone and monitoring only.

    Parameters
    ----------
    own_clauses
        As for `experiments.settings.scenario.without_partners`.
    """
    acts = without_partners(scenario, own_clauses)
    alone = without_response(acts)
    usual = {key: value for key, value in defaults().items() if key.partition(".")[0] in FRAMEWORK_SETTINGS}
    alone = replace(alone, values={**alone.values, **usual})
    if is_left_to_ukraine(scenario):
        return without_partners(scenario), acts, alone
    watched = not scenario.framework.tiers and scenario.framework.name == alone.framework.name
    return alone if watched else scenario, acts, alone


def arm_name(scenario: Scenario) -> str:
    """Return the key under which the simulated results of a scenario are cached."""
    return " ".join([scenario.digest()[:32], *fixed_keys(scenario)])


@dataclass
class Simulator:
    """Simulate scenarios over parameter sets, each scenario once.

    Parameters
    ----------
    size, runs
        The number of parameter sets, and of runs with each.
    arms
        The scenarios simulated so far, by `arm_name`.
    progress
        Called with the number of sets done and their total.
    """

    size: int = DRAWS
    runs: int = RUNS
    arms: MutableMapping[str, ArmDraws] = field(default_factory=dict)
    progress: Progress | None = None

    def __post_init__(self) -> None:
        self.size = min(self.size, len(ordered_draws()))

    def knows(self, scenario: Scenario, own_clauses: bool = True) -> bool:
        """Return whether `gain` needs no simulation."""
        return all(self._known(arm_name(each)) for each in three_arms(scenario, own_clauses))

    def gain(self, scenario: Scenario, own_clauses: bool = True) -> Gain:
        """Return the means of each set in the three arms of a scenario."""
        return Gain(*self.simulate(three_arms(scenario, own_clauses)))

    def simulate(self, scenarios: Iterable[Scenario]) -> list[ArmDraws]:
        """Return the means of each set in each scenario."""
        named = [(arm_name(each), each) for each in scenarios]
        todo = {name: each for name, each in named if not self._known(name)}
        for number, (name, scenario) in enumerate(todo.items()):
            arms, days = [], float(scenario.values["scenario.days"])
            for place in range(self.size):
                drawn = replication_scenario(scenario, DEFAULT_SEED, BLOCK * place)
                replications = range(place * self.runs, (place + 1) * self.runs)
                arms.append(Arm(simulate_many(drawn, DEFAULT_SEED, replications), days))
                if self.progress:
                    self.progress(number * self.size + place + 1, len(todo) * self.size)
            self.arms[name] = ArmDraws.of(arms)
        return [self.arms[name].first(self.size) for name, _ in named]

    def _known(self, name: str) -> bool:
        return name in self.arms and len(self.arms[name]) >= self.size


def simulate_draws(
    scenario: Scenario,
    size: int = DRAWS,
    runs: int = RUNS,
    progress: Progress | None = lambda done, of: None,
    controls: dict[str, ArmDraws] | None = None,
) -> PosteriorDraws:
    """Return the posterior means of a scenario. The parameters are those of `Simulator`; `controls` is `arms`."""
    return posterior.draws(
        Simulator(size, runs, {} if controls is None else controls, progress).gain(scenario)
    )


_SIMULATED: dict[str, ArmDraws] = {}


def stored_gain(scenario: Scenario, own_clauses: bool = True) -> Gain | None:
    """Return the three arms of a scenario, simulating them at the first call."""
    return Simulator(arms=_SIMULATED).gain(scenario, own_clauses)


def stored_draws(scenario: Scenario) -> PosteriorDraws | None:
    """Return the posterior means of a scenario, simulating them at the first call."""
    return posterior.draws(Simulator(arms=_SIMULATED).gain(scenario))


def cases() -> dict[str, Scenario]:
    """Return the scenarios that release 0.3.0 precomputed, by name."""
    study, plan = load_study("reliability"), partial(resolve, PLAN, "baseline")
    scenarios = {name: resolve(name) for name in frameworks.shipped()}
    for row in study.rows():
        framework, settings = study.settings_at(row)
        scenarios[f"reliability {row['reliability']:g}"] = resolve(framework, study.scenario, settings)
    for name, (framework, own) in UNITED_STATES.items():
        scenarios[f"United States {name}"] = resolve(framework, settings=own)
        scenarios[f"United States {name}, strongly"] = resolve(framework, settings={**own, **STRONGLY})
    return scenarios | {f"{key} {end:g}": plan({key: end}) for key, end in DOUBTS.values()}


def stale() -> list[str]:
    """Return the cases whose precomputed draws are out of date: none, because none are precomputed."""
    return []


def renew(size: int = DRAWS, runs: int = RUNS) -> None:
    """Do nothing: there are no precomputed draws to regenerate."""


def renew_stale() -> None:
    """Do nothing: there are no precomputed draws to regenerate."""
