"""Adapters for the released types of uncertain number, which `analysis.estimation.estimates.Estimate` replaces."""

from __future__ import annotations

import math
from typing import Any

from analysis.estimation.estimates import Estimate
from analysis.formats.named_numbers import NamedEstimate


class Number(NamedEstimate):
    """A `NamedEstimate` whose constructor takes its fields by position, the name first."""

    def __init__(
        self,
        name: str,
        value: float,
        low: float = math.nan,
        high: float = math.nan,
        digits: int = 2,
        unit: str = "",
        what: str = "",
        study: str = "",
        seed: int = 0,
        runs: int = 0,
        source: str = "",
        replay: tuple[str, ...] = (),
        in_percent: bool = False,
        former: tuple[str, ...] = (),
        same_as: str = "",
        **others: Any,
    ) -> None:
        super().__init__(
            value,
            low,
            high,
            name=name,
            digits=digits,
            unit=unit,
            what=what,
            study=study,
            seed=seed,
            runs=runs,
            source=source,
            replay=replay,
            in_percent=in_percent,
            former=former,
            same_as=same_as,
            **others,
        )


def row(
    estimate: float = math.nan,
    p05: float = math.nan,
    p95: float = math.nan,
    mc_error: float = math.nan,
    low: float = math.nan,
    high: float = math.nan,
    runs: int = 0,
) -> Estimate:
    """Return an `Estimate` from the arguments of the former class ``Row``."""
    return Estimate(estimate, low, high, mc_error, p05=p05, p95=p95, runs=runs)
