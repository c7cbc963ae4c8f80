"""Find the runs of a list of cease-fires: precomputed, cached or newly simulated."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from functools import cached_property, partial
from typing import NamedTuple

import numpy as np

from experiments.settings.scenario import Scenario
from experiments.talks import run_cache
from experiments.talks.run_cache import Floats, in_shared_form, with_own_set
from experiments.talks.setting import Setting
from experiments.talks.whole_deals import deals
from experiments.talks.worth import Job
from experiments.uncertainty.parameter_sets import fixed_keys
from experiments.versioning.model_record import departures, digest_of

PART = 250
"""The number of runs that are cached together. An interrupted valuation loses at most one such part."""
CEASEFIRE_SECONDS = 0.025
"""The processor time of one whole cease-fire under the plan, on a 2 GHz core."""


class StoredRuns(NamedTuple):
    """Precomputed runs `by_key` (`RunList.key`), and the long lists among them, which have the default seed."""

    by_key: Mapping[str, Floats] = {}
    controls: Sequence[Floats] = ()


class RunList:
    """The first runs of an endless list of cease-fires, in which each run has its own parameter set.

    Parameters
    ----------
    setting
        The talks, which give the seed and say whether parameter sets are used.
    count
        The number of runs.
    scenario_of
        Function that returns the scenario of a run, given its number.
    examples
        Scenarios that determine those of all runs.
    stored
        The precomputed runs.
    """

    def __init__(
        self,
        setting: Setting,
        count: int,
        scenario_of: Callable[[int], Scenario],
        examples: Sequence[Scenario],
        stored: StoredRuns,
    ) -> None:
        self.count = count
        self._seed, self._is_calibrated = int(setting.values["worth.seed"]), setting.is_calibrated
        self._scenario_of, self._example = scenario_of, examples[0]
        self.key = digest_of([self._seed, deals.described(), [self._described(each) for each in examples]])
        """A digest of the endless list, which is the same on every machine and unique within a model version."""
        self._stored = stored.by_key.get(self.key, np.empty((len(run_cache.COLUMNS), 0)))[:, :count]

    def _described(self, scenario: Scenario) -> list[object]:
        scenario = in_shared_form(scenario)
        return [
            departures(scenario, scenario.model_version),
            fixed_keys(scenario) if self._is_calibrated else "all",
        ]

    @property
    def is_precomputed(self) -> bool:
        """Whether all runs are precomputed."""
        return not self._parts

    @cached_property
    def _parts(self) -> dict[str, range]:
        """The runs that are not precomputed, by their name in the cache."""
        starts = range(self._stored.shape[1], self.count, PART)
        parts = (range(start, min(start + PART, self.count)) for start in starts)
        name = partial(
            run_cache.cache_name, self._seed, calibrated=self._is_calibrated, scenario=self._example
        )
        return {name(f"{self.key} {part}"): part for part in parts}

    def jobs(self, threads: int) -> dict[str, Job]:
        """Return the parts that are neither precomputed nor cached, by their name in the cache."""
        return {
            name: Job(len(part), len(part) * CEASEFIRE_SECONDS, partial(self._part, name, threads))
            for name, part in self._parts.items()
            if run_cache.load_cached(name) is None
        }

    def runs(self, threads: int) -> Floats:
        """Return the `experiments.talks.run_cache.COLUMNS` of all runs, with shape (6, runs)."""
        return np.hstack(
            [self._stored, *(self._part(name, threads) for name in self._parts)], dtype=np.float64
        )

    def _part(self, name: str, threads: int) -> Floats:
        def simulate() -> Floats:
            runs = run_cache.simulate_each(self._drawn, self._seed, self._parts[name], threads)
            return runs.astype(np.float32)  # as precomputed runs are stored

        return run_cache.cached(name, simulate)

    def _drawn(self, run: int) -> Scenario:
        scenario = self._scenario_of(run)
        return with_own_set(scenario, self._seed, run) if self._is_calibrated else scenario
