"""Find the most durable package that both sides would sign, and what each blocked term would add to it."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from functools import cached_property

import numpy as np
from numpy.typing import NDArray

from agents.talks.preferences import PEACE, REFUSED, Floats, Preferences, admitted_by_europe, admitted_by_us
from analysis.estimation.arms import YEAR, Arm
from analysis.estimation.estimates import Estimate
from analysis.estimation.estimators import difference, level
from analysis.estimation.goal import LIMIT, Goal, Limit
from analysis.estimation.quantities import ONE_YEAR_SURVIVAL
from analysis.talks.package_exhibit import BlockedTerm
from environment.errors import BadInput
from environment.talks.packages import EUROPE, PARTIES, PRINCIPALS, UKRAINE, US, is_given, issues
from experiments.settings.scenario import partner_tiers
from experiments.talks import terms
from experiments.talks.one_package import calibrated_runs
from experiments.talks.outcomes import in_zone
from experiments.talks.setting import Setting

type Bools = NDArray[np.bool_]

MOST_TRIED = 10
"""The number of promising packages that are simulated to find one within the limits."""
LEAST_GAIN = 1e-3
"""The share of the future at peace that a term must add to be listed."""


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
    """The packages of some talks, as the parties see them at their most likely stakes.

    `table` has the package values. Each package's cease-fire is simulated with the same `seed` and `runs`.
    """

    def __init__(self, setting: Setting, table: Floats, seed: int, runs: int) -> None:
        self.setting, self._seed, self._runs = setting, seed, runs
        self._peace = table[UKRAINE][:, PEACE]
        preferences = Preferences(setting.space, setting.values, table)
        self.gains = preferences.gains(float(setting.values["forecast.donetsk_km2"]))
        self._arms: dict[int, Arm] = {}
        self._levels: dict[tuple[int, str], Estimate] = {}

    @cached_property
    def signable(self) -> Bools:
        """The mask of the packages that both sides prefer to war, and that nobody vetoes."""
        return in_zone(self.setting, self.gains)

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
        """Return those of the United States and Europe that would withhold what a package needs of them."""
        space, values = self.setting.space, self.setting.values
        admitted = {
            "the United States": admitted_by_us(
                space, self.gains[:, US], values["talks.conditionality"], is_given(values)
            ),
            "Europe": admitted_by_europe(space, self.gains[:, EUROPE], is_given(values)),
        }
        return [name for name, packages in admitted.items() if not packages[place]]

    def blocked_terms(self, place: int, among: Bools) -> list[BlockedTerm]:
        """Return the single changes to a package that would lengthen the peace, the largest first."""
        choices = self.setting.space.choices
        is_more_durable = self._peace > self._peace[place] + LEAST_GAIN
        blocked = []
        for other in (other for other in self._neighbours(place) if among[other] and is_more_durable[other]):
            number = int((choices[other] != choices[place]).argmax())
            issue = issues()[number]
            added = difference(ONE_YEAR_SURVIVAL, self.arm(other), self.arm(place))
            blocked.append(
                BlockedTerm(
                    issue.name, issue.options[choices[other, number]].name, added, self._blockers(other)
                )
            )
        return sorted(blocked, key=lambda term: -term.added.value)

    def _blockers(self, place: int) -> list[str]:
        """Return who would not sign a more durable package. If all would, only a limit can have ruled it out."""
        sides = []
        for side in PRINCIPALS:
            if self.gains[place, side] <= REFUSED:
                sides.append(f"{PARTIES[side]}'s red line")
            elif self.gains[place, side] < 0.0:
                sides.append(PARTIES[side])
        return [*sides, *self.vetoes(place)] or ["the limit"]
