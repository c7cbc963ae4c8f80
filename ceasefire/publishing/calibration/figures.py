"""Plot each parameter's posterior, and the ranks from simulation-based calibration."""

from __future__ import annotations

from typing import Any

import numpy as np
from matplotlib.axes import Axes
from matplotlib.figure import Figure
from scipy import stats

from analysis.charts.colours import GREY, PURPLE, Colour
from analysis.charts.frame import house_style, rendered
from ceasefire.publishing.calibration.fit import Fit
from environment.support.formatting import exact
from experiments.uncertainty.priors import ParameterPrior, priors

ACROSS = 4
BINS = 16
PLACES = np.linspace(0.0, 1.0, 101)


def report_figures(fit: Fit) -> dict[str, bytes]:
    """Return the image files of the posterior and rank plots, keyed by file name."""
    return _posterior_figure(fit) | _ranks_figure(fit)


def _panels(height: float) -> tuple[Figure, Any]:
    count = len(priors())
    figure = Figure(figsize=(9.0, height * -(-count // ACROSS) + 0.6), layout="constrained")
    axes = figure.subplots(-(-count // ACROSS), ACROSS, squeeze=False).ravel()
    for axis in axes[count:]:
        axis.set_axis_off()
    return figure, axes


def _title(key: str) -> str:
    """Wrap a parameter's key onto at most two lines."""
    first, _, last = key.rpartition(".")
    return key if len(key) <= 22 else f"{first}.\n{last}"


def _label_prior_scale(axes: Axes, prior: ParameterPrior) -> None:
    """Label both ends of a prior's scale, and a round value near its middle at that value's own position."""
    values = np.array([prior.low, float(f"{prior.value(np.array(0.5)):.2g}"), prior.high])
    axes.set_xticks(prior.place(values), [*map(exact, values)])


def _posterior_figure(fit: Fit) -> dict[str, bytes]:
    with house_style():
        figure, axes = _panels(1.6)
        for j, p in enumerate(priors()):
            axis = axes[j]
            axis.hist(
                fit.sampled.draws[:, j], BINS, range=(0.0, 1.0), density=True, color=Colour.PLAN, alpha=0.7
            )
            axis.axhline(1.0, color=GREY, linestyle="--")
            _label_prior_scale(axis, p)
            axis.set(yticks=[], title=_title(p.key))
            axis.title.set_fontsize(7.5)
        figure.supxlabel(
            "Posterior (bars) and prior (dashed) over each parameter's range",
            fontsize=9,
        )
        middle = np.median(fit.sampled.draws, axis=0)
        seen = ", ".join(f"{p.key} {p.value(middle[j]):.3g}" for j, p in enumerate(priors()))
        return rendered(figure, "posterior", "Posterior distribution of each parameter", f"Medians: {seen}.")


def _ranks_figure(fit: Fit) -> dict[str, bytes]:
    with house_style():
        figure, axes = _panels(1.6)
        furthest = dict.fromkeys((each.source for each in fit.ranks), 0.0)
        for j, p in enumerate(priors()):
            axis = axes[j]
            for each, colour, style in zip(fit.ranks, (Colour.PLAN, PURPLE), ("-", "--"), strict=True):
                ranks = np.sort(each.ranks[:, j])
                share = np.searchsorted(ranks, PLACES, side="right") / len(ranks)
                furthest[each.source] = max(furthest[each.source], float(np.abs(share - PLACES).max()))
                label = f"by the {each.source} ({len(ranks)})"
                axis.plot(PLACES, share - PLACES, color=colour, linestyle=style, label=label)
                band = stats.kstwo.ppf(0.95, len(ranks))
                axis.axhspan(-band, band, color=colour, alpha=0.08, linewidth=0)
            axis.set(xticks=[0.0, 0.5, 1.0], ylim=(-0.25, 0.25), title=_title(p.key))
            axis.title.set_fontsize(7.5)
        handles, labels = axes[0].get_legend_handles_labels()
        figure.legend(handles, labels, loc="outside upper right", ncols=2)
        figure.supxlabel(
            "Rank of the true value in its posterior (bands: 95%, one parameter at a time)", fontsize=9
        )
        figure.supylabel("Cumulative share minus uniform", fontsize=9)
        distances = ", ".join(f"{distance:.2f} by the {source}" for source, distance in furthest.items())
        seen = f"Greatest distance from uniform over all parameters: {distances}."
        return rendered(figure, "sbc", "Ranks of true values in their posteriors", seen)
