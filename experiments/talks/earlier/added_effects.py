"""Value packages by adding up the effects of single terms, as model versions 9 to 15 do.

The additive approximation in `experiments.talks.earlier.additive_outcomes` needs 39 simulated variants of the
cease-fire for the 2,916 packages under a given guarantee, and about 130 for the 58,968 packages if the guarantee is
negotiated. With ``talks.consistent_expectations``, those without troops are also simulated without the partners.
"""

from __future__ import annotations

import hashlib
import json
from collections.abc import Callable, Sequence
from dataclasses import astuple
from functools import cache, partial
from typing import NamedTuple

import numpy as np
from numpy.typing import NDArray

from environment.talks.packages import CONSISTENT
from experiments.settings.scenario import listed_frameworks
from experiments.talks.earlier.additive_outcomes import MONITORS, Plan, Summary, summarise
from experiments.talks.guarantee import TROOP_MEASURES, built_in
from experiments.talks.run_cache import Floats, Simulated, cache_name, in_shared_form, load_cached, simulated
from experiments.talks.setting import Setting
from experiments.talks.terms import ceasefire
from experiments.talks.worth import Job, PackageValues, Times
from experiments.uncertainty.parameter_sets import fixed_keys
from experiments.versioning.model_record import departures, digest_of

type Stored = Callable[[int], Summary | None]
"""A function that returns the precomputed summary for an `AddedEffects.key`, or None."""

CEASEFIRE_SECONDS = 0.009
"""The processor time of one cease-fire that values a package, on a 2 GHz core."""


class Variant(NamedTuple):
    """A simulated cease-fire: a package's code, and the multiplier of the partners' reliability."""

    code: int
    trust: float


def _plan_of(setting: Setting) -> Plan:
    """Return the plan that values a setting's packages."""
    if not setting.values[CONSISTENT]:
        return Plan.of(setting.space)
    ukraine_continues = bool(ceasefire(setting, MONITORS).values["entry.partners_only"])
    return Plan.of(setting.space, is_frail=True, ukraine_continues=ukraine_continues)


@cache
def _built_in_lists() -> list[tuple[str, ...]]:
    """Return the lists of states and of measures that the built-in tiers have, with and without their troops."""
    lists = []
    for name in listed_frameworks():
        for tier in built_in(name).tiers:
            measures = tier.measures.Russia.value
            without_troops = tuple(each for each in measures if each not in TROOP_MEASURES)
            lists += [tier.called.value, measures, without_troops, tier.measures.Ukraine.value]
    return lists


def _in_built_in_order(items: Sequence[str]) -> Sequence[str]:
    """Return a tier's list in the order under which the precomputed summaries have it."""
    equal = [each for each in _built_in_lists() if sorted(each) == sorted(items)]
    return items if not equal or items in equal else equal[0]


class AddedEffects(PackageValues):
    """The package values that follow from adding up the effects of single terms.

    Parameters
    ----------
    setting
        Parameters of the talks and of the cease-fires.
    simulate
        Function that simulates a scenario. Tests can substitute a closed form.
    stored
        Function that looks up precomputed summaries (see `experiments.talks.earlier.shipped`).
    """

    def __init__(self, setting: Setting, simulate: Simulated, stored: Stored | None = None) -> None:
        super().__init__(setting)
        self.simulate, self._stored = simulate, stored
        self._seed, self._count = (int(setting.values[key]) for key in ("worth.seed", "worth.runs"))
        self._runs: dict[Variant, Floats] = {}
        self._digests: dict[tuple[int, float], str] = {}
        self._plan = _plan_of(setting)
        self.codes = self._plan.codes
        """Codes of the packages that are simulated. The outcomes of all others are derived from these."""
        self.codes_without_partners = self._plan.codes_without_partners
        """Codes of the packages that are also simulated at a trust of 0, for the years after a guarantee expires."""

    def of_setting(self, setting: Setting) -> AddedEffects:
        """Return the package values of other talks, found in the same way."""
        return AddedEffects(setting, self.simulate, self._stored)

    def use_threads(self, threads: int) -> None:
        """Simulate on this many threads from now on."""
        self.simulate = simulator(self.setting, threads)

    def unvalued(self) -> dict[str, Job]:
        """Return what the first talks need and is neither precomputed nor cached, by its name in the cache."""
        jobs = {}
        for variant in self.missing_variants():
            scenario = self.scenario(*variant)
            name = cache_name(self._seed, self._count, self.setting.is_calibrated, scenario)
            if load_cached(name) is None:
                jobs[name] = Job(
                    self._count, self._count * CEASEFIRE_SECONDS, partial(self.simulate, scenario)
                )
        return jobs

    def _are_precomputed(self) -> list[bool]:
        return [each for variant in self._variants(1.0) for each in self._are_stored(variant)]

    def _missing(self, trust: float, batch: int | None) -> list[Callable[[], object]]:
        return [partial(self._runs_of, *variant) for variant in self.missing_variants(trust, batch)]

    def _estimate(self, trust: float, batch: int | None) -> Floats:
        return self._made(partial(self.summary, batch=batch), trust)

    def without(self, runs: NDArray[np.int64]) -> Floats:
        """Return the outcome table at trust 1 using only the given runs, to estimate Monte Carlo error."""

        def summary(code: int, times: Times, trust: float) -> Summary:
            return summarise(self._runs_of(code, trust)[:, runs], times)

        return self._made(summary)

    def summary(self, code: int, times: Times, trust: float = 1.0, batch: int | None = None) -> Summary:
        """Return the summary of a package's cease-fire, precomputed if available and otherwise simulated.

        Parameters
        ----------
        batch
            The batch of runs to leave out, for the jackknife.
        """
        stored = self._stored_summary(code, times, trust, batch)
        if stored is not None:
            return stored
        runs = self._runs_of(code, trust)
        if batch is not None:
            runs = runs[:, np.flatnonzero(self._batch_numbers(runs.shape[1]) != batch)]
        return summarise(runs, times)

    def _batch_numbers(self, runs: int) -> NDArray[np.int64]:
        """Return the jackknife batch of each run."""
        if self.setting.is_calibrated:  # every eighth parameter set has a similar incentive to attack
            return np.arange(runs) * self.batches // runs
        return np.arange(runs) % self.batches

    def key(self, code: int, times: Times, trust: float = 1.0, batch: int | None = None) -> int:
        """Return a machine-independent 64-bit hash of the inputs of `summary`, for looking up precomputed values.

        It is unique only within one model version.
        """
        if (code, trust) not in self._digests:
            scenario = in_shared_form(self.scenario(code, trust), _in_built_in_order)
            not_drawn = fixed_keys(scenario) if self.setting.is_calibrated else "all"
            self._digests[code, trust] = digest_of([departures(scenario, scenario.model_version), not_drawn])
        left_out = None if batch is None else (batch, self.batches)
        text = json.dumps([self._digests[code, trust], self._seed, self._count, astuple(times), left_out])
        return int.from_bytes(hashlib.sha256(text.encode()).digest()[:8])

    def _stored_summary(self, code: int, times: Times, trust: float, batch: int | None) -> Summary | None:
        return self._stored(self.key(code, times, trust, batch)) if self._stored else None

    def _made(self, summary: Callable[[int, Times, float], Summary], trust: float = 1.0) -> Floats:
        tables = {}
        for times in set(self.times):
            summaries = {code: summary(code, times, trust) for code in self.codes}
            without_partners = {code: summary(code, times, 0.0) for code in self.codes_without_partners}
            tables[times] = self._plan.features(summaries, times, without_partners)
        return np.stack([tables[times] for times in self.times])

    def _variants(self, trust: float) -> list[Variant]:
        """Return the distinct cease-fires that value all packages at a level of trust."""
        guaranteed = [Variant(code, trust) for code in self.codes]
        expired = [Variant(code, 0.0) for code in self.codes_without_partners]
        return list(dict.fromkeys(guaranteed + expired))

    def missing_variants(self, trust: float = 1.0, batch: int | None = None) -> list[Variant]:
        """Return the cease-fires that the values at a level of trust need, and that have no precomputed summary."""
        return [variant for variant in self._variants(trust) if not all(self._are_stored(variant, batch))]

    def _are_stored(self, variant: Variant, batch: int | None = None) -> list[bool]:
        """Return whether a cease-fire has a precomputed summary, for each distinct discount rate."""
        code, trust = variant
        return [self._stored_summary(code, times, trust, batch) is not None for times in set(self.times)]

    def _runs_of(self, code: int, trust: float) -> Floats:
        """Return a cease-fire's runs. They are kept for one level of trust, and for 0, which every level may need."""
        variant = Variant(code, trust)
        if variant not in self._runs:
            if trust > 0.0:
                self._runs = {kept: runs for kept, runs in self._runs.items() if kept.trust in (0.0, trust)}
            self._runs[variant] = self.simulate(self.scenario(code, trust))
        return self._runs[variant]


def simulator(setting: Setting, threads: int = 1) -> Simulated:
    """Return the function that simulates and caches the cease-fires that value the packages of some talks."""
    seed, runs = int(setting.values["worth.seed"]), int(setting.values["worth.runs"])
    return simulated(seed, runs, threads, setting.is_calibrated)
