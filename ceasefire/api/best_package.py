"""Find the most durable package with a fair chance of being signed, and what each blocked term would add to it."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from functools import cached_property
from typing import NamedTuple

import numpy as np
from numpy.typing import NDArray

from agents.talks.preferences import PEACE, REFUSED, Floats, admitted_by_europe, admitted_by_us
from analysis.estimation.arms import YEAR, Arm
from analysis.estimation.estimates import Estimate
from analysis.estimation.estimators import difference, level
from analysis.estimation.goal import LIMIT, Goal, Limit
from analysis.estimation.quantities import ONE_YEAR_SURVIVAL
from analysis.talks.package_exhibit import FAIR_SHARE, HARDLY_ANY, BlockedTerm
from environment.errors import BadInput
from environment.talks.packages import EUROPE, PARTIES, PRINCIPALS, RUSSIA, UKRAINE, US, is_given, issues
from experiments.settings.scenario import partner_tiers
from experiments.talks import terms
from experiments.talks.one_package import calibrated_runs, drawn_preferences
from experiments.talks.outcomes import in_zone
from experiments.talks.setting import Setting

type Bools = NDArray[np.bool_]

MOST_TRIED = 10
"""The number of promising packages that are simulated to find one within the limits."""
LEAST_GAIN = 1e-3
"""The share of the future at peace that a term must add to be listed."""
CHOOSING_DRAWS = range(2**30, 2**30 + 200)
"""The draws of the stakes that choose a package. The stated chances come from other draws, which count from 0."""
NAMES = (*PARTIES[:US], "the United States", "Europe")
"""The parties, as a sentence names them."""


class Replies(NamedTuple):
    """The replies to every package, under each of the `CHOOSING_DRAWS`.

    Attributes
    ----------
    signed
        Whether a package would be signed, with shape (draws, packages).
    consents
        Whether each party would consent to it, with shape (draws, packages, parties).
    """

    signed: Bools
    consents: Bools


def read_limits(limits: Mapping[str, object] | None) -> Sequence[Limit]:
    """Return the limits that a user states as for a design, or raise `BadInput`."""
    if limits is None:
        return ()
    if not isinstance(limits, Mapping):
        raise BadInput("limit", limits, "values by quantity, such as {'war_risk': 0.01}")
    read = Goal.read("survival", limits, YEAR).limits
    for limit in read:
        if limit.measure.needs_baselines:
            raise BadInput(LIMIT, limit.measure.name, "a quantity of one cease-fire, which needs no baseline")
    return read


class Packages:
    """The packages of some talks: who would sign them, and how their cease-fires would fare.

    `table` has the package values. Each package's cease-fire is simulated with the same `seed` and `runs`.
    """

    def __init__(self, setting: Setting, table: Floats, seed: int, runs: int) -> None:
        self.setting, self._seed, self._runs = setting, seed, runs
        self._table = table
        self._peace = table[UKRAINE][: setting.space.size, PEACE]
        self.likely_gains = setting.preferences(table).gains()
        self._arms: dict[int, Arm] = {}
        self._levels: dict[tuple[int, str], Estimate] = {}

    @cached_property
    def _replies(self) -> Replies:
        signed, consents = [], []
        for draw in CHOOSING_DRAWS:
            gains = drawn_preferences(self.setting, self._seed, draw, self._table).gains()
            signed.append(in_zone(self.setting, gains))
            consents.append(self._consents(gains))
        return Replies(np.array(signed), np.array(consents))

    def _consents(self, gains: Floats) -> Bools:
        """Return whether each side prefers a package to war and each partner allows it, by package and party."""
        space, values = self.setting.space, self.setting.values
        by_us = admitted_by_us(space, gains[:, US], values["talks.conditionality"], is_given(values))
        by_europe = admitted_by_europe(space, gains[:, EUROPE], is_given(values))
        return np.column_stack([gains[:, RUSSIA] >= 0.0, gains[:, UKRAINE] >= 0.0, by_us, by_europe])

    def signable(self, among: Bools) -> Bools:
        """Return the mask of those of some packages that have a fair chance of being signed."""
        return with_fair_chance(self._replies.signed & among)

    def arm(self, place: int) -> Arm:
        """Return the first year of a package's cease-fires."""
        if place not in self._arms:
            code = int(self.setting.space.codes[place])
            scenario = terms.ceasefire(self.setting, code, {"scenario.days": YEAR})
            runs = calibrated_runs(scenario, self._seed, self._runs)
            self._arms[place] = Arm(runs, YEAR, partner_tiers(scenario.framework))
        return self._arms[place]

    def by_durability(self, among: Bools) -> list[int]:
        """Return the places of some packages, the one with the longest expected peace first."""
        places = np.flatnonzero(among)
        return list(places[np.argsort(-self._peace[places], kind="stable")].tolist())

    def first_within(self, places: Sequence[int], limits: Sequence[Limit]) -> int | None:
        """Return the first of some packages whose intervals lie within all limits; None if none is found.

        If the first package fails, only promising ones are simulated. Each widens the intervals of the next.
        """
        if not places or self._is_within(places[0], limits):
            return next(iter(places), None)
        promising = [place for place in places[1:] if self._is_promising(place, places[0], limits)]
        for tried, place in enumerate(promising[:MOST_TRIED], 2):
            if self._is_within(place, limits, tried):
                return place
        return None

    def _is_within(self, place: int, limits: Sequence[Limit], tried: int = 1) -> bool:
        return all(self._excess(place, limit, tried) <= 0 for limit in limits)

    def _excess(self, place: int, limit: Limit, tried: int = 1) -> float:
        """Return by how much the worse end of a package's interval breaks a limit, or its value if all runs agree."""
        if (place, limit.measure.name) not in self._levels:
            self._levels[place, limit.measure.name] = level(limit.measure.quantity, self.arm(place))
        estimate = self._levels[place, limit.measure.name].corrected(tried)
        ends = (estimate.value,) if estimate.error == 0 else (estimate.low, estimate.high)
        return float(np.max([limit.excess(end) for end in ends]))

    def _is_promising(self, place: int, centre: int, limits: Sequence[Limit]) -> bool:
        """Return whether a package would be within the limits if its changes from the `centre` added up."""
        steps = [other for other in self._neighbours(centre) if self._shares_change(other, place, centre)]
        for limit in limits:
            start = self._excess(centre, limit)
            if not start + sum(self._excess(step, limit) - start for step in steps) <= 0:
                return False
        return True

    def _shares_change(self, neighbour: int, place: int, centre: int) -> bool:
        choices = self.setting.space.choices
        return bool(((choices[neighbour] != choices[centre]) & (choices[neighbour] == choices[place])).any())

    def _neighbours(self, place: int) -> list[int]:
        """Return the places of the packages that differ from one in a single issue."""
        choices = self.setting.space.choices
        return list(np.flatnonzero((choices != choices[place]).sum(axis=1) == 1).tolist())

    def vetoes(self, place: int) -> list[str]:
        """Return those of the United States and Europe that would veto a package, at their most likely stakes."""
        consents = self._consents(self.likely_gains)[place]
        return [NAMES[partner] for partner in (US, EUROPE) if not consents[partner]]

    def blocked_terms(self, place: int, among: Bools) -> list[BlockedTerm]:
        """Return the single changes to a package that would lengthen the peace, the largest first."""
        choices = self.setting.space.choices
        is_more_durable = self._peace > self._peace[place] + LEAST_GAIN
        signable = self.signable(among)
        blocked = []
        for other in (other for other in self._neighbours(place) if among[other] and is_more_durable[other]):
            number = int((choices[other] != choices[place]).argmax())
            issue = issues()[number]
            added = difference(ONE_YEAR_SURVIVAL, self.arm(other), self.arm(place))
            blockers = ["the limit"] if signable[other] else self._blockers(other, place)
            blocked.append(
                BlockedTerm(issue.name, issue.options[choices[other, number]].name, added, blockers)
            )
        return sorted(blocked, key=lambda term: -term.added.value)

    def _blockers(self, other: int, place: int) -> list[str]:
        """Return who refuses the `other` package in most of the draws that allow only the one at `place`.

        If nobody does, it is the party that refuses most often.
        """
        signed, consents = self._replies
        lost = signed[:, place] & ~signed[:, other]
        refusals = (~consents[lost, other]).sum(axis=0)
        is_blocker = (refusals > lost.sum() / 2) | (refusals == refusals.max())
        blockers = []
        for party in np.flatnonzero(is_blocker):
            has_red_line = party in PRINCIPALS and self.likely_gains[other, party] <= REFUSED
            blockers.append(f"{NAMES[party]}'s red line" if has_red_line else NAMES[party])
        return blockers


def with_fair_chance(signed: Bools) -> Bools:
    """Return the mask of the packages that are signed at least `FAIR_SHARE` times as often as the likeliest one.

    `signed` has the shape (draws, packages). No package has a fair chance if `HARDLY_ANY` draws allow one.
    """
    counts = signed.sum(axis=0)
    if signed.any(axis=1).mean() < HARDLY_ANY:
        return np.zeros(len(counts), np.bool_)
    return np.asarray(counts >= FAIR_SHARE * counts.max())
