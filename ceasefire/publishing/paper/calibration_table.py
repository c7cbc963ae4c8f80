"""Tabulate the priors and posteriors of the calibrated parameters."""

from __future__ import annotations

import numpy as np
import pandas as pd

from analysis.formats.tables import Table, text_table
from ceasefire.publishing.paper.wording import WORDING
from experiments.uncertainty.posterior import draws
from experiments.uncertainty.priors import priors

UNIFORM_VARIANCE = 1 / 12


def calibration_table() -> Table:
    """Return each calibrated parameter's prior, posterior and contraction, which is the share of variance removed."""
    posterior = pd.DataFrame(draws())
    rows = []
    for prior in priors():
        values = posterior[prior.key].to_numpy()
        median, low, high = map(_rounded, np.quantile(values, [0.5, 0.05, 0.95]))
        contraction = max(0.0, 1 - prior.place(values).var() / UNIFORM_VARIANCE)
        scale = " (log)" if prior.scale == "log" else ""
        prior_range = f"{prior.low:g} to {prior.high:g}{scale}"
        label = WORDING["calibrated"][prior.key]
        rows.append((label, prior_range, f"{median} ({low} to {high})", f"{contraction:.0%}"))
    heads = ("parameter", "uniform prior", "posterior median (90% interval)", "variance removed")
    return text_table(heads, "pllr", rows)


def _rounded(value: float) -> str:
    """Return a value with three significant digits."""
    return np.format_float_positional(value, precision=3, fractional=False, trim="-")
