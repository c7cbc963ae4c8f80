"""Tables, text and JSON that report the result of a calibration."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

import numpy as np
import pandas as pd
from tabulate import tabulate

from ceasefire.publishing.calibration.fit import Fit
from ceasefire.publishing.calibration.space import fitted_targets, settings, unscaled
from experiments.uncertainty.priors import keys, priors

DIGITS = "%.6g"


def posterior(fit: Fit) -> pd.DataFrame:
    """Return the posterior draws as a table with one column per parameter."""
    columns = {p.key: p.value(fit.sampled.draws[:, j]) for j, p in enumerate(priors())}
    return pd.DataFrame(columns)


def parameters(fit: Fit) -> pd.DataFrame:
    """Return each parameter's prior range, posterior mean, 90% interval, identifiability and median."""
    rows = []
    for j, p in enumerate(priors()):
        u = fit.sampled.draws[:, j]
        places = np.array([u.mean(), *np.quantile(u, [0.05, 0.95]), fit.point[j]])
        mean, low, high, point = p.value(places).tolist()
        rows.append(
            {"key": p.key, "prior_low": p.low, "prior_high": p.high, "mean": mean, "low": low, "high": high}
            | {"contraction": fit.contraction[j], "identified": fit.identified[j], "point": point}
        )
    return pd.DataFrame(rows)


def sbc(fit: Fit) -> pd.DataFrame:
    """Return the simulation-based calibration ranks (0 to 1), one row per replicate and parameter."""
    tables = []
    for each in fit.ranks:
        replicate, key = np.indices(each.ranks.shape).reshape(2, -1)
        columns = {"source": each.source, "replicate": replicate, "key": np.array(keys())[key]}
        tables.append(pd.DataFrame(columns | {"rank": each.ranks.ravel()}))
    return pd.concat(tables, ignore_index=True)


def simulations(fit: Fit) -> pd.DataFrame:
    """Return the surrogate's training data: each parameter set with its transformed summary statistics."""
    table = pd.DataFrame({p.key: p.value(fit.cube[:, j]) for j, p in enumerate(priors())})
    return table.assign(**{t.name: fit.summaries[:, k] for k, t in enumerate(fitted_targets())})


def predictive(fit: Fit) -> pd.DataFrame:
    """Return each fitted pattern's target, its posterior predictive interval and the surrogate's accuracy."""
    rows = []
    for k, t in enumerate(fitted_targets()):
        low, middle, high = unscaled(t.scale, np.nanquantile(fit.predictive[:, k], [0.05, 0.5, 0.95]))
        target = unscaled(t.scale, t.goal + t.spread * np.array([-1.645, 0.0, 1.645]))
        rows.append(
            {"name": t.name, "target_low": target[0], "target": target[1], "target_high": target[2]}
            | {"predictive": middle, "low": low, "high": high}
            | {"explained": fit.check.explained[k], "coverage": fit.check.coverage[k]}
        )
    return pd.DataFrame(rows)


def correlations(fit: Fit) -> list[tuple[str, str, float]]:
    """Return the pairs of parameters that are strongly correlated in the posterior, strongest first."""
    table = fit.sampled.correlation
    names, bound = keys(), settings()["identified"]["correlated"]
    places = zip(*np.triu_indices(len(names), 1), strict=True)
    pairs = [(names[i], names[j], float(table[i, j])) for i, j in places if abs(table[i, j]) >= bound]
    return sorted(pairs, key=lambda pair: -abs(pair[2]))


def report_text(fit: Fit) -> str:
    """Return the full text report of a calibration, with its tables and diagnostics."""
    table, patterns, bounds = parameters(fit), predictive(fit), settings()["identified"]
    lines = [
        _text(table),
        "",
        "Fitted patterns: each target and the model's posterior prediction, both with 90% intervals, and the",
        "surrogate's accuracy on test sets (share of variance explained, coverage of its 90% intervals):",
        _text(patterns),
        "",
        *_sampler_lines(fit),
        *_ranks_lines(fit),
    ]
    by_word = {
        word: ", ".join(key for key, how in zip(keys(), fit.identified, strict=True) if how == word)
        for word in ("no", "weakly")
    }
    lines += [
        f"Parameters that the evidence does not identify (contraction below {bounds['weakly']:g}, mean moved by "
        f"less than {bounds['moved']:g} standard deviations): {by_word['no'] or 'none'}.",
        f"Weakly identified: {by_word['weakly'] or 'none'}.",
    ]
    lines += [
        f"Correlated in the posterior: {a} and {b} (correlation {r:+.2f})." for a, b, r in correlations(fit)
    ]
    return "\n".join(lines)


def _text(table: pd.DataFrame) -> str:
    return tabulate(table.to_numpy().tolist(), list(table.columns), floatfmt=".3g")


def _sampler_lines(fit: Fit) -> list[str]:
    s = fit.sampled
    apart = np.abs(s.mean - fit.weighted).max()
    return [
        f"Sampler: autocorrelation time {s.time:.0f} steps, about {s.independent:.0f} independent draws, "
        f"R-hat over groups of walkers {s.between:.3f}, {s.accepted:.0%} accepted.",
        f"Posterior means by MCMC and by importance sampling differ by at most {apart:.3f} of a parameter's range.",
    ]


def _ranks_lines(fit: Fit) -> list[str]:
    lines = []
    for each in fit.ranks:
        p, level = each.uniform(), settings()["ranks"]["level"]
        least, middle = np.quantile(each.effective, [0.05, 0.5])
        uniform = "uniform" if each.verdict(level) else f"NOT uniform for {keys()[int(p.argmin())]}"
        lines.append(
            f"Ranks of {len(each.ranks)} true values in data simulated by the {each.source}: {uniform} "
            f"(smallest of {len(p)} p-values: {p.min():.3f}; effective sample size: median {middle:.0f}, "
            f"5th percentile {least:.0f})."
        )
    return lines


def report_json(fit: Fit) -> dict[str, Any]:
    """Return the result of a calibration as JSON-compatible values."""
    s = fit.sampled
    return {
        "seed": fit.seed,
        "sets": fit.sizes.sets,
        "parameters": parameters(fit).to_dict("records"),
        "patterns": predictive(fit).to_dict("records"),
        "sampler": {
            "autocorrelation_time": s.time,
            "independent_draws": s.independent,
            "r_hat": s.between,
            "accepted": s.accepted,
        },
        "ranks": {each.source: dict(zip(keys(), each.uniform().tolist(), strict=True)) for each in fit.ranks},
        "correlations": correlations(fit),
    }


def report_tables(fit: Fit) -> Mapping[str, bytes]:
    """Return the contents of a calibration's CSV files, keyed by file name."""
    tables = {
        "posterior.csv": posterior(fit),
        "parameters.csv": parameters(fit),
        "sbc.csv": sbc(fit),
        "predictive.csv": predictive(fit),
        "simulations.csv": simulations(fit),
    }
    return {
        name: table.to_csv(index=False, float_format=DIGITS, lineterminator="\n").encode()
        for name, table in tables.items()
    }
