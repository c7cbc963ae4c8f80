"""Value packages by a regression on cease-fires that each simulate a whole deal.

A guarantee's *main* runs have no troops, the usual term and a trust of 1. Any other troops, term or trust repeat the
first of them with the same random numbers, and add the estimated difference. No package's value therefore depends on
which other packages are on the table.

A few built-in guarantees have much longer precomputed lists, the *controls*. The one that is most like a guarantee
reveals the noise that their first runs share.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Iterator
from dataclasses import replace
from functools import cache, cached_property, lru_cache
from typing import NamedTuple

import numpy as np

from agents.talks.preferences import FEATURES
from environment.frameworks.names import PLAN
from environment.talks.packages import PARTIES, RUSSIA, code_of, issue_of, number_of, package_words
from environment.talks.parameters import FINAL_SHARE, GOOD_FAITH, schema
from experiments.settings.combining import merged
from experiments.settings.scenario import Scenario, resolve, with_unused_defaults, without_partners
from experiments.talks.guarantee import RESPONDING, without_clauses
from experiments.talks.run_cache import Floats
from experiments.talks.setting import WITHOUT_GUARANTEE, Setting
from experiments.talks.shared_tables import with_shared_tables
from experiments.talks.whole_deals import deals
from experiments.talks.whole_deals.outcomes import discounted, possible
from experiments.talks.whole_deals.regression import RUNS_A_TERM, Sample, fitted, predicted, shared_noise
from experiments.talks.whole_deals.run_lists import RunList, StoredRuns
from experiments.talks.worth import Job, PackageValues, Times

MAIN, UNSIGNED, OTHER_TRUST = 4, 4, 2
"""The numbers of runs, as multiples of ``worth.runs``. Other troops or another term have ``worth.runs`` itself."""
USUAL_TERM = "15"
BAD_FAITH = "truce.unmeant"
SCENARIOS_KEPT = 1000
"""Enough for all different deals of one list. At fixed parameters none is kept, as each would take a megabyte."""


class Variant(NamedTuple):
    """The options that all runs of a list have, and the multiplier of the partners' reliability."""

    guarantee: str
    term: str = USUAL_TERM
    deployment: str = "none"
    trust: float = 1.0

    @property
    def options(self) -> dict[str, str]:
        """The options by issue."""
        return {"guarantee": self.guarantee, "term": self.term, "deployment": self.deployment}

    @property
    def years(self) -> float:
        """The years until the guarantee expires."""
        return issue_of("term").option(self.term).years or math.inf

    @property
    def simpler(self) -> Variant | None:
        """The variant whose first runs this one repeats; None for the main runs."""
        if self.guarantee not in RESPONDING:
            return None
        steps = (Variant(self.guarantee, trust=self.trust), Variant(self.guarantee))
        return next((step for step in steps if step != self), None)

    @property
    def multiple(self) -> int:
        """The number of runs, as a multiple of ``worth.runs``."""
        if self.simpler is None:
            return MAIN
        return 1 if self.simpler.trust == self.trust else OTHER_TRUST

    @property
    def changes_effects(self) -> bool:
        """Whether the terms have effects of their own here. Otherwise they have those of the `simpler` variant."""
        return self.multiple > 1 or self.deployment == "forward"


class WholeDeals(PackageValues):
    """The package values that a regression on whole deals gives.

    Parameters
    ----------
    setting
        Parameters of the talks and of the cease-fires.
    stored
        The precomputed runs. Without controls, no noise is removed.
    """

    def __init__(self, setting: Setting, stored: StoredRuns, threads: int = 1) -> None:
        super().__init__(setting)
        self._stored, self._threads = stored, threads
        self._count = int(setting.values["worth.runs"])
        self._lists: dict[Variant, RunList] = {}
        self._deal_scenario = lru_cache(SCENARIOS_KEPT if setting.is_calibrated else 0)(
            self._with_shared_tables
        )

    def of_setting(self, setting: Setting) -> WholeDeals:
        """Return the package values of other talks, found in the same way."""
        return WholeDeals(setting, self._stored, self._threads)

    def use_threads(self, threads: int) -> None:
        """Simulate on this many threads from now on."""
        self._threads = threads

    def unvalued(self) -> dict[str, Job]:
        """Return what the first talks need and is neither precomputed nor cached, by its name in the cache."""
        return self._jobs(1.0)

    def _are_precomputed(self) -> list[bool]:
        return [each.is_precomputed for each in self.run_lists()]

    def _missing(self, trust: float, batch: int | None) -> list[Callable[[], object]]:
        return [job.simulate for job in self._jobs(trust).values()]

    def _jobs(self, trust: float) -> dict[str, Job]:
        return {name: job for each in self.run_lists(trust) for name, job in each.jobs(self._threads).items()}

    def variants(self) -> list[Variant]:
        """Return the variants that the packages have at a trust of 1, in the order of their options."""
        return list(self._at_full_trust)

    def run_lists(self, trust: float = 1.0) -> Iterator[RunList]:
        """Yield the lists of cease-fires on which the values at a level of trust rest. Some may occur twice."""
        variant: Variant | None
        for variant in self._packages(trust):
            while variant:
                yield self.run_list(variant)
                variant = variant.simpler
        if self._has_unsigned:
            yield self._unsigned
        if self._of_russia is not self:
            yield from self._of_russia.run_lists(trust)

    def run_list(self, variant: Variant, count: int | None = None) -> RunList:
        """Return the runs of a variant: as many as the values need, or else `count`."""
        if count is None:
            if variant not in self._lists:
                self._lists[variant] = self.run_list(variant, variant.multiple * self._count)
            return self._lists[variant]

        def code_with(options: dict[str, str]) -> int:
            return code_of(deals.under(variant.options, options))

        def scenario_of(run: int) -> Scenario:
            return self._deal_scenario(code_with(deals.deal(run)), variant.trust)

        single_terms = [{}, *({issue: option} for issue, option in deals.terms())]
        examples = [self.scenario(code_with(options), variant.trust) for options in single_terms]
        return RunList(self.setting, count, scenario_of, examples, self._stored)

    def _with_shared_tables(self, code: int, trust: float) -> Scenario:
        return with_shared_tables(self.setting, code, self.scenario(code, trust), trust)

    def _packages(self, trust: float) -> dict[Variant, deals.Bools]:
        """Return the mask of the packages that each variant values. Without partners, trust changes nothing."""
        return {
            variant._replace(trust=trust) if variant.guarantee in RESPONDING else variant: packages
            for variant, packages in self._at_full_trust.items()
        }

    @cached_property
    def _at_full_trust(self) -> dict[Variant, deals.Bools]:
        space = self.setting.space
        columns = [number_of(issue) for issue in Variant(PLAN).options]
        _, firsts = np.unique(space.choices[:, columns], axis=0, return_index=True)
        packages = (package_words(int(space.codes[first])) for first in firsts)
        variants = [Variant(each["guarantee"], each["term"], each["deployment"]) for each in packages]
        return {
            each: space.has({issue: (name,) for issue, name in each.options.items()}) for each in variants
        }

    @property
    def _has_unsigned(self) -> bool:
        return self.setting.values[FINAL_SHARE] != 1.0

    @cached_property
    def _unsigned(self) -> RunList:
        """The cease-fires that an unsigned end of the war leaves. They have no terms, partners or false signature."""
        setting = self.setting
        settings = merged(
            without_clauses(setting.settings), {BAD_FAITH: 0.0, "scenario.days": self.years * 365.0}
        )
        plain = resolve(WITHOUT_GUARANTEE, setting.scenario_without_clauses, settings)
        alone = with_unused_defaults(without_partners(plain, own_clauses=False))
        return RunList(setting, UNSIGNED * self._count, lambda run: alone, [alone], self._stored)

    @cached_property
    def _of_russia(self) -> WholeDeals:
        """The values by which Russia bargains. One that does not mean its signature bargains as if it did."""
        setting = self.setting
        if not (setting.values[GOOD_FAITH] and setting.parameters[BAD_FAITH]):
            return self
        return self.of_setting(replace(setting, settings=merged(setting.settings, {BAD_FAITH: 0.0})))

    def _estimate(self, trust: float, batch: int | None) -> Floats:
        @cache
        def table(values: WholeDeals, times: Times) -> Floats:
            return values._table(trust, times, batch)

        by_party = [self._of_russia if party == RUSSIA else self for party in range(len(PARTIES))]
        return np.stack(list(map(table, by_party, self.times)))

    def _table(self, trust: float, times: Times, batch: int | None) -> Floats:
        """Return the outcomes of the packages at one discount rate, followed by those of any unsigned cease-fire."""
        terms = deals.terms_of_packages(self.setting.space)
        table = np.empty((len(terms), len(FEATURES)))
        effects_of = cache(lambda variant: self._effects(variant, times, batch, effects_of))
        for variant, packages in self._packages(trust).items():
            table[packages] = possible(predicted(terms[packages], effects_of(variant)), times, variant.years)
        if not self._has_unsigned:
            return table
        unsigned = self._sample(self._unsigned.runs(self._threads), times, math.inf, batch)
        return np.vstack([table, possible(unsigned.outcomes.mean(axis=0, keepdims=True), times, math.inf)])

    def _effects(
        self, variant: Variant, times: Times, batch: int | None, effects_of: Callable[[Variant], Floats]
    ) -> Floats:
        """Return the effects of the terms under a variant. An outcome that none of its runs has stays at 0."""
        runs = self.run_list(variant).runs(self._threads)
        own, count = self._sample(runs, times, variant.years, batch), runs.shape[1]
        by_term = variant.changes_effects and count >= RUNS_A_TERM * len(deals.terms())
        effects = fitted(own, by_term)
        if simpler := variant.simpler:
            first_runs = self.run_list(simpler).runs(self._threads)[:, :count]
            paired = self._sample(first_runs, times, simpler.years, batch)
            effects += effects_of(simpler) - fitted(paired, by_term)
        elif (control := self._control(runs)) is not None:
            whole = replace(times, years=float(schema()["worth.years"].value))
            every, paired = (
                self._sample(x, whole, variant.years, batch) for x in (control, control[:, :count])
            )
            effects += shared_noise(own, paired, by_term) * (fitted(every) - fitted(paired, by_term))
        return np.asarray(effects * own.outcomes.any(axis=0))

    def _control(self, runs: Floats) -> Floats | None:
        """Return the longer precomputed list whose first runs are most like some main runs, if any has their seed."""
        count = runs.shape[1]
        if self.setting.values["worth.seed"] != schema()["worth.seed"].value:
            return None

        def distance(control: Floats) -> tuple[float, float]:
            """Return how much the durations differ and then, to decide a tie, all columns."""
            first = control[:, :count]
            return np.abs(np.minimum(first[0], self.years) - runs[0]).sum(), np.abs(first - runs).sum()

        longer = (control for control in self._stored.controls if control.shape[1] > count)
        return min(longer, key=distance, default=None)

    def _sample(self, runs: Floats, times: Times, term: float, batch: int | None) -> Sample:
        """Return the terms and outcomes of the first runs of a list, without those of a batch."""
        count = runs.shape[1]
        kept = deals.batch_numbers(count, self.batches) != batch
        return Sample(
            deals.terms_of_runs(count)[kept], discounted(runs[:, kept].astype(np.float64), times, term)
        )
