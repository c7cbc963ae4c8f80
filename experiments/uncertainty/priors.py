"""The priors of the calibrated parameters, and the map between their values and the unit cube."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from functools import cache

import numpy as np
from numpy.typing import NDArray

from environment.parameters import DATA, schema
from environment.support.toml_files import read_toml
from experiments.versioning.earlier_versions import earlier_version

type Floats = NDArray[np.float64]


@dataclass(frozen=True)
class ParameterPrior:
    """The prior of a calibrated parameter: uniform over its range, on a plain or a logarithmic scale."""

    key: str
    low: float
    high: float
    scale: str

    def value(self, u: Floats) -> Floats:
        """Return the parameter values at the quantiles `u` of the prior."""
        if self.scale == "log":
            return np.clip(self.low * (self.high / self.low) ** u, self.low, self.high)
        return np.clip(self.low + u * (self.high - self.low), self.low, self.high)

    def place(self, value: Floats) -> Floats:
        """Return the prior's distribution function at the given parameter values."""
        if self.scale == "log":
            return np.asarray(np.log(value / self.low) / np.log(self.high / self.low))
        return np.asarray((value - self.low) / (self.high - self.low))


@cache
def priors(model_version: int | None = None) -> tuple[ParameterPrior, ...]:
    """Return the priors of the calibrated parameters, in the order of ``calibrated.toml`` or of an earlier version."""
    if model_version:
        then = earlier_version(model_version)
        return tuple(
            ParameterPrior(key, then.ranges[key][0], then.ranges[key][1], scale)
            for key, scale in then.calibrated.items()
        )
    fitted = []
    for key, scale in read_toml(DATA / "calibrated.toml").items():
        spec = schema()[key]
        if spec.low is None or spec.high is None or not spec.low < spec.high:
            raise ValueError(f"{key} has no range to be fitted in")
        fitted.append(ParameterPrior(key, spec.low, spec.high, scale))
    return tuple(fitted)


def keys(model_version: int | None = None) -> tuple[str, ...]:
    """Return the dotted keys of the calibrated parameters."""
    return tuple(p.key for p in priors(model_version))


def values(cube: Floats, model_version: int | None = None) -> list[dict[str, float]]:
    """Convert points of the unit cube, of shape (n, d), to n dictionaries of parameter values."""
    columns = [p.value(cube[:, j]) for j, p in enumerate(priors(model_version))]
    return [
        {p.key: float(column[i]) for p, column in zip(priors(model_version), columns, strict=True)}
        for i in range(len(cube))
    ]


def places(draws: Sequence[Mapping[str, float]], model_version: int | None = None) -> Floats:
    """Convert dictionaries of parameter values to points of the unit cube; the inverse of `values`."""
    table = np.array([[draw[key] for key in keys(model_version)] for draw in draws], dtype=np.float64)
    return np.column_stack([p.place(table[:, j]) for j, p in enumerate(priors(model_version))])
