"""Add up the effects of the tiers' measures, as arrays by accused side and tier (R15, R18)."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence

import numpy as np
from numpy.typing import ArrayLike, NDArray

from environment.engine.tier_strength import LOCAL_ACTION, SizedMeasure, Sizing
from environment.forces import LAND_FORCE, TROOPS, share_of_default
from environment.frameworks.framework import load_measures
from environment.frameworks.triggers import MAJOR_ATTACK
from environment.parameters import Value

type Floats = NDArray[np.float64]
type Measures = Sequence[SizedMeasure]
type Selection = Callable[[SizedMeasure], bool]


def is_any(measure: SizedMeasure) -> bool:
    """Select every measure."""
    return True


def is_combat(measure: SizedMeasure) -> bool:
    """Return whether only states that send combat forces deliver a measure."""
    return load_measures()[measure.name].kinetic.value


def is_local(measure: SizedMeasure) -> bool:
    """Return whether a measure is Ukraine's local action."""
    return measure.name == LOCAL_ACTION


class MeasureTables:
    """The measures of a framework's tiers, from which their total effects are read.

    Parameters
    ----------
    sizings
        One for each tier.
    values
        Every parameter by dotted key.
    length
        The length of an array by tier. Entries beyond the last tier are 0.
    """

    def __init__(self, sizings: Sequence[Sizing], values: Mapping[str, Value], length: int) -> None:
        self._sizings = sizings
        self._values = values
        self._length = length

    def total(self, effect: str, selection: Selection = is_any) -> Floats:
        """Return the denial, punishment or cost of some measures, at full strength and deployment."""
        return self._table(lambda _, measures: self._sum(effect, list(filter(selection, measures))))

    def sizes(self, effect: str) -> Floats:
        """Return an effect in the four parts that `environment.rules.tiers.measures_effect` takes, on a third axis."""

        def parts(sizing: Sizing, measures: Measures) -> list[float]:
            shared = [each for each in measures if not (sizing.is_ukraine_apart and is_local(each))]
            ready = [each for each in shared if not each.needs_deployment]
            awaited = [each for each in shared if each.needs_deployment]
            groups = ready, awaited, list(filter(is_combat, ready)), list(filter(is_combat, awaited))
            return [self._sum(effect, group) for group in groups]

        return self._table(parts, shape=(4,))

    def apart(self, effect: str) -> Floats:
        """Return the effect of local action in the tiers whose `sizes` leave it out."""

        def local_effect(sizing: Sizing, measures: Measures) -> float:
            return self._sum(effect, list(filter(is_local, measures))) if sizing.is_ukraine_apart else 0.0

        return self._table(local_effect)

    def listed_war_weights(self) -> Floats:
        """Return the highest listed war weight of the measures that exchange fire, with the level on a third axis."""

        def by_level(_: Sizing, measures: Measures) -> list[float]:
            unscaled = [SizedMeasure(measure.name) for measure in measures]
            return [self._highest_war_weight(unscaled, level) for level in range(MAJOR_ATTACK + 1)]

        return self._table(by_level, shape=(MAJOR_ATTACK + 1,))

    def war_weights(self) -> Floats:
        """Return by level the two weights that `environment.rules.tiers.deployed_war_weight` takes."""

        def by_level(_: Sizing, measures: Measures) -> list[list[float]]:
            ready = [each for each in measures if not each.needs_deployment]
            awaited = [each for each in measures if each.needs_deployment]
            return [
                [self._highest_war_weight(ready, level), self._highest_war_weight(awaited, level)]
                for level in range(MAJOR_ATTACK + 1)
            ]

        return self._table(by_level, shape=(MAJOR_ATTACK + 1, 2))

    def allows_force(self) -> Floats:
        """Return 1 where force is an option, because a measure is combat or is set to risk direct war."""

        def has_force(_: Sizing, measures: Measures) -> bool:
            return any(map(is_combat, measures)) or self._highest_listed(measures, MAJOR_ATTACK) > 0.0

        return self._table(has_force)

    def _table(self, entry: Callable[[Sizing, Measures], ArrayLike], shape: tuple[int, ...] = ()) -> Floats:
        """Return an array by accused side and tier, whose entries have the given shape."""
        table = np.zeros((2, self._length, *shape))
        for tier, sizing in enumerate(self._sizings):
            for side, measures in enumerate(sizing.measures):
                table[side, tier] = entry(sizing, measures)
        return table

    def _sum(self, effect: str, measures: Measures) -> float:
        factor = 1.0 if effect == "cost" else float(self._values[f"measures.{effect}"])
        return factor * sum(self._size(measure, effect) for measure in measures)

    def _highest_war_weight(self, measures: Measures, level: int) -> float:
        return float(self._values["measures.war_weight"]) * self._highest_listed(measures, level)

    def _highest_listed(self, measures: Measures, level: int) -> float:
        """Return the highest war weight of the measures that engage a level, before ``measures.war_weight``."""
        engaged = [each for each in measures if int(self._values[f"measures.{each.name}.engages"]) <= level]
        return max((self._size(measure, "war_weight") for measure in engaged), default=0.0)

    def _size(self, measure: SizedMeasure, effect: str) -> float:
        troop_share = share_of_default(TROOPS, self._values) if measure.name == LAND_FORCE else 1.0
        return measure.scale * troop_share * float(self._values[f"measures.{measure.name}.{effect}"])
