"""Approximate the outcomes of all packages by adding up effects from a few simulated cease-fires.

Every combination of the `CORE` issues is simulated, with the other issues at their first options. Each other issue is
then varied alone under each guarantee (without deployed forces, binding only Russia), and its effect is added.

Later years have the rates of the guarantee until it expires, and then those of the cease-fire that remains. The rate of
renewed war comes from the last simulated year, and all other rates are means over the years.

With ``talks.consistent_expectations``, cease-fires differ in `FRAGILITY`, and Ukraine goes on acting after the expiry.
Without it, all have the same rates, and only monitoring remains.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Mapping
from dataclasses import dataclass, replace
from functools import cache, cached_property, partial

import numpy as np
from numpy.typing import NDArray

from agents.talks.preferences import FEATURES, PEACE
from environment.rules.talks import later_share, later_weight, rate_per_year, regrouped
from environment.talks.packages import Space, code_of, issue_of, issues, number_of, package_words
from experiments.talks.guarantee import RESPONDING
from experiments.talks.run_cache import ABROGATION, COLLAPSE
from experiments.talks.setting import WITHOUT_GUARANTEE
from experiments.talks.worth import Times

type Floats = NDArray[np.float64]

CORE = ("guarantee", "deployment", "monitoring", "binding")
"""Issues whose options are simulated in every combination."""
APART = ("term",)
"""Issues that change nothing within the simulated years."""
FOR_EVER = 1e6
"""A number of years that is effectively infinite at every allowed discount rate."""


@dataclass(frozen=True)
class Rates:
    """Annual rates during a cease-fire: renewed war (`back`), direct war, violence, territory lost and effort."""

    back: float
    war: float
    violence: float
    ground: float
    effort: float

    def with_fragility(self, factor: float) -> Rates:
        """Return the rates of a cease-fire that ends `factor` times as fast, in renewed or in direct war."""
        return replace(self, back=self.back * factor, war=self.war * factor)


def _exponential_fragility() -> list[tuple[float, float]]:
    """Return a quadrature of the unit exponential. Even steps in the logarithm keep it accurate at any discount."""
    factors = np.exp(np.linspace(-9.0, 3.0, 17))
    densities = factors * np.exp(-factors)
    probabilities = densities / densities.sum()
    return list(zip(factors.tolist(), probabilities.tolist(), strict=True))


FRAGILITY = _exponential_fragility()
"""Factors on the rates at which the surviving cease-fires end, each with its probability (exponential frailty, R43).

The fragile ones end first, so a share 1 / (1 + rate x t) lasts t further years.
"""
MOST_FRAGILITY = 100.0
"""Upper limit of `_relative_fragility`, which is infinite if no cease-fire lasts without the guarantee."""


type Summary = tuple[float, Rates, Floats]
"""A cease-fire's discounted survival probability, annual rates, and discounted outcomes in the simulated years."""


@dataclass(frozen=True, eq=False)
class Plan:
    """Selects the cease-fires to simulate for a set of packages, and combines their results for each package.

    Parameters
    ----------
    space
        The packages.
    cores
        The code of each combination of `CORE` options, with all other issues at their first options.
    core
        For each package, the index of its entry in `cores`.
    is_frail
        Whether cease-fires differ in `FRAGILITY`. If not, their rates stay constant.
    ukraine_continues
        Whether Ukraine's own action outlasts the guarantee. If not, only monitoring does.
    """

    space: Space
    cores: list[int]
    core: NDArray[np.int64]
    is_frail: bool = False
    ukraine_continues: bool = False

    @classmethod
    def of(cls, space: Space, is_frail: bool = False, ukraine_continues: bool = False) -> Plan:
        """Build the simulation plan for a set of packages."""
        places = [k for k, issue in enumerate(issues()) if issue.name in CORE]
        chosen, sizes = space.choices[:, places], [len(issues()[k].options) for k in places]
        numbers = np.ravel_multi_index(tuple(chosen.T), sizes)  # sorted much faster than rows
        _, first, core = np.unique(numbers, return_index=True, return_inverse=True)
        cores = [
            code_of({issues()[k].name: issues()[k].options[row[j]].name for j, k in enumerate(places)})
            for row in chosen[first]
        ]
        return cls(space, cores, core.reshape(-1), is_frail, ukraine_continues)

    @cached_property
    def others(self) -> list[tuple[int, str, list[str]]]:
        """The issues with additive effects, each as its index, its name and its available non-default options."""
        found = []
        for number, issue in enumerate(issues()):
            if issue.name not in CORE and issue.name not in APART:
                used = np.unique(self.space.choices[:, number]).tolist()
                found.append((number, issue.name, [issue.options[k].name for k in used if k > 0]))
        return found

    @cached_property
    def codes(self) -> list[int]:
        """The distinct codes of the packages to simulate, including those with monitoring only."""
        plain = [*map(_plain, self.cores), MONITORS]
        found = dict.fromkeys([*self.cores, *plain, *map(_lapsed, self.cores)])
        for core in plain:
            for _, issue, options in self.others:
                found |= dict.fromkeys(_changed(core, issue, option) for option in options)
        return list(found)

    @cached_property
    def codes_without_partners(self) -> list[int]:
        """The codes of the packages to simulate at a trust of 0 too, which is what remains of an expired guarantee."""
        if not self.ukraine_continues:
            return []
        return list(dict.fromkeys(_without_partners(code) for code in self.codes if _responds(code)))

    def features(
        self,
        summaries: Mapping[int, Summary],
        times: Times,
        without_partners: Mapping[int, Summary] | None = None,
    ) -> Floats:
        """Return the discounted outcomes (`FEATURES`) of every package, with shape (packages, 8).

        Parameters
        ----------
        summaries, without_partners
            The summary of each package in `codes` and in `codes_without_partners`, computed with the same `times`.
        """
        terms = [option.years for option in issues()[TERM].options]

        def outcomes(code: int, term: int) -> Floats:
            extrapolation = Extrapolation(summaries, _responds(code), terms[term], times, self.is_frail)
            if without_partners and _responds(code):
                return extrapolation.followed_by(code, without_partners[_without_partners(code)])
            return extrapolation.of(code, _lapsed(code))

        pairs, pair = self._cores_and_terms
        changes: dict[tuple[int, int], dict[int, Floats]] = {}
        bases, changed = [], []
        for core, term in pairs:
            plain = _plain(core)
            if (plain, term) not in changes:
                changes[plain, term] = self._changes(partial(outcomes, term=term), plain)
            bases.append(outcomes(core, term))
            changed.append(changes[plain, term])
        table = np.array(bases).take(pair, axis=0)
        for number, _, _ in self.others:
            by_option = np.concatenate([each[number] for each in changed])
            table += by_option.take(
                pair * len(issues()[number].options) + self.space.choices[:, number], axis=0
            )
        return table

    @cached_property
    def _cores_and_terms(self) -> tuple[list[tuple[int, int]], NDArray[np.intp]]:
        """The distinct pairs of core code and guarantee duration, and the index of each package's pair."""
        terms = len(issues()[TERM].options)
        different, pair = np.unique(self.core * terms + self.space.choices[:, TERM], return_inverse=True)
        return [(self.cores[each // terms], each % terms) for each in different.tolist()], pair

    def _changes(self, outcomes: Callable[[int], Floats], core: int) -> dict[int, Floats]:
        """Return the effect of each option on the outcomes, as an (options, 8) array per non-core issue."""
        before = outcomes(core)
        found = {}
        for number, issue, options in self.others:
            by_option = np.zeros((len(issues()[number].options), len(FEATURES)))
            for option in options:
                after = outcomes(_changed(core, issue, option))
                by_option[issues()[number].place(option)] = after - before
            found[number] = by_option
        return found


@dataclass(frozen=True, eq=False)
class Extrapolation:
    """Extrapolates simulated cease-fires to an infinite horizon, for one guarantee and duration.

    Parameters
    ----------
    summaries
        Summaries of the simulated cease-fires, by package code.
    responds
        Whether anybody is bound to respond.
    term
        Years that the guarantee lasts.
    times
        Discount, simulated years, and the half-life of regrouping.
    is_frail
        Whether cease-fires differ in `FRAGILITY`. If not, their rates stay constant.
    """

    summaries: Mapping[int, Summary]
    responds: bool
    term: float
    times: Times
    is_frail: bool = False

    def of(self, code: int, lapsed: int) -> Floats:
        """Return a package's eight discounted outcomes, using the rates of `lapsed` after expiry (R43)."""
        return self.followed_by(code, self.summaries[lapsed])

    def followed_by(self, code: int, remainder: Summary) -> Floats:
        """Return a package's eight discounted outcomes, given the cease-fire that remains after expiry (R43)."""
        lasting, guaranteed, simulated = self.summaries[code]
        lasting_alone, expired, _ = remainder
        if not self.is_frail:
            return np.asarray(simulated + lasting * self._later(guaranteed, expired))
        expired = expired.with_fragility(_relative_fragility(lasting, lasting_alone))
        later = np.zeros(len(FEATURES))
        for factor, probability in FRAGILITY:
            later += probability * self._later(
                guaranteed.with_fragility(factor), expired.with_fragility(factor)
            )
        return np.asarray(simulated + lasting * later)

    def _later(self, guaranteed: Rates, expired: Rates) -> Floats:
        """Return the eight outcomes after the simulated years, discounted to the end of those years."""
        discount, years = self.times.discount, self.times.years
        if not self.responds:
            flow = self._flow(guaranteed, FOR_EVER, years)
            return np.append(flow, flow[PEACE])
        span = self.term - years
        share = later_share(discount, guaranteed.back, guaranteed.war, span)
        before_expiry = self._flow(guaranteed, span, years)
        after_expiry = self._flow(expired, FOR_EVER, self.term)
        return np.append(before_expiry + share * after_expiry, before_expiry[PEACE])

    def _flow(self, rates: Rates, span: float, since: float) -> Floats:
        """Return seven discounted outcomes at constant rates, for `span` years starting at year `since`.

        The part of the power shift that has not yet occurred keeps decaying with its half-life (R47).
        """
        discount, fading = self.times.discount, math.log(2.0) / self.times.half_life
        weight = later_weight(discount, rates.back, rates.war, span)
        unshifted = math.exp(-fading * since) * later_weight(discount + fading, rates.back, rates.war, span)
        flows = weight * np.array([rates.violence, rates.ground, rates.back, rates.war, rates.effort])
        return np.array([*flows, rates.back * (weight - unshifted), discount * weight])


def _relative_fragility(lasting: float, lasting_alone: float) -> float:
    """Return how much more fragile a guarantee's survivors are than the cease-fires that last without it.

    A guarantee also keeps fragile cease-fires alive. Under exponential frailty, the survivors' mean fragility is
    proportional to the share that survives.
    """
    if lasting >= MOST_FRAGILITY * lasting_alone:
        return MOST_FRAGILITY
    return lasting / lasting_alone


def summarise(runs: Floats, times: Times) -> Summary:
    """Reduce the (6, runs) array of a simulated cease-fire to the summary that is needed to value packages."""
    lasting = float((runs[1] == 0).mean()) * math.exp(-times.discount * times.years)
    return lasting, _rates(runs, times.years), _simulated(runs, times)


def _simulated(runs: Floats, times: Times) -> Floats:
    """Return the eight mean discounted outcomes of the simulated years. Flows are discounted from their midpoint."""
    lived, ending, violence, ground, effort, risk = runs
    middle, end = np.exp(-times.discount * lived / 2.0), np.exp(-times.discount * lived)
    back = ((ending == COLLAPSE) | (ending == ABROGATION)) * end
    shifted = np.zeros(len(back))
    for run in np.flatnonzero(back).tolist():
        shifted[run] = back[run] * regrouped(float(lived[run]), times.half_life)
    peace = 1.0 - end
    brought = (
        violence * middle,
        ground * middle,
        back,
        risk * middle,
        effort * middle,
        shifted,
        peace,
        peace,
    )
    return np.array([each.mean() for each in brought])


MONITORS = code_of({})
"""Code of the package with the first option of every issue, which means monitoring only."""
TERM = number_of("term")


@cache
def _changed(code: int, issue: str, option: str) -> int:
    """Return the code of a package with one option changed, or the same code if that option is incompatible."""
    words = package_words(code) | {issue: option}
    found = issue_of(issue)
    chosen = found.options[found.place(option)]
    if any(words[other] not in allowed for other, allowed in chosen.needs.items()):
        return code
    return code_of(words)


@cache
def _plain(core: int) -> int:
    """Return the code of the package with the same guarantee and the first option of every other issue."""
    return code_of({"guarantee": package_words(core)["guarantee"]})


@cache
def _without_partners(code: int) -> int:
    """Return the code of a package without the terms that only partners carry out: troops, and binding Ukraine."""
    return code_of(package_words(code) | {"deployment": "none", "binding": "one-sided"})


@cache
def _lapsed(code: int) -> int:
    """Return the code of a package with monitoring only in place of its guarantee, and the same other terms."""
    return code_of(package_words(_without_partners(code)) | {"guarantee": WITHOUT_GUARANTEE})


@cache
def _responds(core: int) -> bool:
    return package_words(core)["guarantee"] in RESPONDING


def _rates(runs: Floats, years: float) -> Rates:
    """Estimate annual rates: renewed war from the last simulated year, and the others from all years at risk."""
    lived, ending, violence, ground, effort, risk = runs
    last = lived > years - 1.0
    at_risk = float(np.clip(lived - (years - 1.0), 0.0, 1.0).sum())
    ends = ending[last]
    all_years = float(lived.sum())
    return Rates(
        rate_per_year(float(((ends == COLLAPSE) | (ends == ABROGATION)).sum()), at_risk),
        float(risk.sum()) / all_years,
        float(violence.sum()) / all_years,
        float(ground.sum()) / all_years,
        float(effort.sum()) / all_years,
    )
