"""Say what a choice should improve and what it must keep within limits, and measure both in runs."""

from __future__ import annotations

import math
from collections.abc import Mapping, Sequence
from dataclasses import dataclass

import numpy as np
import pandas as pd

from analysis.estimation.choice import Risk, Stage
from analysis.estimation.contributions import check_has_contributions, contributions
from analysis.estimation.estimate_table import EstimateTable
from analysis.estimation.estimates import Floats, Paired
from analysis.estimation.vocabulary import Measure
from environment.errors import BadInput
from experiments.designs.kinds import CEASEFIRES, StudyKind

QUANTITY, LIMIT = "--quantity", "--limit"
USUAL_LIMITS = CEASEFIRES.usual_choice.limits
PREFIXES = {"max": 1, "min": -1}
"""What may precede a name and a colon. A limit is then a maximum or a minimum, and a quantity is made so."""
OPTION, BLOCK = "option", "block"
"""The columns of `Goal.contributions` that name a run's option, and the block in which it shares its parameters."""


@dataclass(frozen=True)
class Limit:
    """The worst acceptable `value` of a quantity. The `sign` is 1 for a maximum, and -1 for a minimum."""

    measure: Measure
    sign: int
    value: float

    def excess(self, level: float | Floats) -> float | Floats:
        """Return by how much a level breaks the limit. It is negative within the limit."""
        return self.sign * (level - self.value)


@dataclass(frozen=True)
class Goal:
    """The quantity to improve, with the `sign` 1 if more is better and otherwise -1, and at least one limit."""

    measure: Measure
    sign: int
    limits: Sequence[Limit]

    @classmethod
    def read(
        cls,
        quantity: str,
        limits: Mapping[str, object],
        days: float,
        own_outcomes: Sequence[str] = (),
        kind: StudyKind = CEASEFIRES,
    ) -> Goal:
        """Return the goal that a user states for a `kind` of study, or raise `BadInput`.

        >>> goal = Goal.read("survival", {"war_risk": "1%", "min:incursions": 2}, days=365)
        >>> [(limit.sign, limit.value) for limit in goal.limits]
        [(1, 0.01), (-1, 2.0)]
        """
        improved, sign = _directed(QUANTITY, quantity, days, own_outcomes, kind)
        taken = {improved.selection}
        read_limits = []
        for name, given in limits.items():
            measure, direction = _directed(LIMIT, name, days, own_outcomes, kind)
            if measure.selection in taken:
                allowed = f"one limit for each quantity other than {improved.name}, which is to be improved"
                raise BadInput(LIMIT, f"{name}={given}", allowed)
            taken.add(measure.selection)
            read_limits.append(Limit(measure, direction, _limit_value(measure, given)))
        return cls(improved, sign, read_limits)

    @property
    def measures(self) -> list[Measure]:
        """The quantity to improve, and then the limited ones."""
        return [self.measure, *(limit.measure for limit in self.limits)]

    @property
    def needs_baselines(self) -> bool:
        """Whether a quantity needs the runs of Ukraine alone or of monitoring only."""
        return any(measure.needs_baselines for measure in self.measures)

    def contributions(self, table: EstimateTable, point: int) -> dict[str, Floats]:
        """Return, by quantity, the amount of each run of a design point."""
        return {measure.name: contributions(measure, table, point) for measure in self.measures}

    def stage(self, runs: pd.DataFrame) -> Stage:
        """Return the estimates of options from their `contributions`, in a table that is sorted by option."""
        options = runs[OPTION].unique()
        blocks = runs[BLOCK].to_numpy()[: len(runs) // len(options)]

        def estimates(measure: Measure, sign: int) -> Paired:
            amounts = runs[measure.name].to_numpy().reshape(len(options), -1).T
            return Paired.mean(sign * amounts).by_block(blocks)

        risks = [Risk(estimates(each.measure, each.sign), each.sign * each.value) for each in self.limits]
        return Stage(np.asarray(options), estimates(self.measure, self.sign), risks)


def without_direction(text: object) -> str:
    """Return the name of a quantity without any of the `PREFIXES`."""
    return str(text).strip().rpartition(":")[2]


def _directed(
    field: str, text: object, days: float, own_outcomes: Sequence[str], kind: StudyKind
) -> tuple[Measure, int]:
    """Return the quantity that a text names, and the sign that makes it a gain or, for a limit, a risk."""
    prefix, _, name = str(text).strip().rpartition(":")
    try:
        measure = Measure.named(
            kind.quantity_named(name, None), days=days, own_outcomes=[*own_outcomes, *kind.quantities()]
        )
    except BadInput as fault:
        raise BadInput(field, name, fault.allowed, nearest=fault.nearest) from None
    check_has_contributions(field, measure)
    if prefix in PREFIXES:
        return measure, PREFIXES[prefix]
    if prefix or not measure.better:
        raise BadInput(field, text, f"max:{name} or min:{name}, to say in which direction")
    gain_sign = 1 if measure.better == "higher" else -1
    return measure, gain_sign if field == QUANTITY else -gain_sign


def _limit_value(measure: Measure, given: object) -> float:
    """Return a limit that is given as a number, or as a text that may be a percentage."""
    text = str(given).strip()
    is_percentage = text.endswith("%") and measure.kind != "amount"
    try:
        value = float(f"{text[:-1].strip()}e-2" if is_percentage else text)
    except ValueError:
        value = math.nan
    if not math.isfinite(value):
        example = "2.5" if measure.kind == "amount" else "1.5% or 0.015"
        raise BadInput(LIMIT, f"{measure.name}={given}", f"a number for {measure.name}, such as {example}")
    measure.check_value(LIMIT, value)
    return value
