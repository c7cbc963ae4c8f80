"""Plot the pooled effect of a sampled study and its spread over parameter draws."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING, Any

import numpy as np
import pandas as pd
from matplotlib.figure import Figure

from analysis.figures.colours import GREY, PURPLE, Colour
from analysis.figures.frame import captioned, house_style, in_percent, plain
from analysis.figures.sweep import Line, at_words, numeric_names
from analysis.formats.point_columns import place_text, varied
from analysis.sensitivity.outputs import EFFECT, WAR, Outputs
from analysis.sensitivity.over_draws import MOSTLY_NOISE
from analysis.wording.setting_words import axis_label, is_share, setting_label
from environment.support.formatting import estimated

if TYPE_CHECKING:
    from matplotlib.axes import Axes

    from experiments.designs.study import Study


MOST_ROWS = 40


def draw_over_sample(
    table: pd.DataFrame,
    outputs: Sequence[Outputs],
    caption: str,
    x_label: str = "",
    marks: Sequence[Line] = (),
    study: Study | None = None,
) -> dict[str, bytes]:
    """Plot the pooled effect and its spread over parameter draws, and return the figure's files by name.

    Parameters
    ----------
    table
        The output of `analysis.sensitivity.over_draws.band_rows`.
    outputs
        The runs, in the same order.
    study
        The study, which says whose values are names.
    """
    values = varied(table)
    curve = values.shape[1] == 1 and bool(numeric_names(values, study))
    if len(table) > MOST_ROWS:
        return {}
    with house_style():
        if len(table) == 1:
            figure = Figure(figsize=(7.2, 3.4), layout="constrained")
            _distribution(figure, table.iloc[0], outputs[0])
        elif curve:
            figure = Figure(figsize=(7.0, 4.2), layout="constrained")
            axes = figure.subplots()
            _curve(axes, table, values.iloc[:, 0].to_numpy(float), marks)
            axes.set_xlabel(x_label or axis_label(values.columns[0]))
            if is_share(values.columns[0]):
                in_percent(axes.xaxis)
        else:
            figure = Figure(figsize=(7.2, 1.3 + 0.42 * len(table)), layout="constrained")
            _rows(figure.subplots(), table)
        note = (
            f"{plain(caption)} The interval is for the pooled effect, with draws as clusters. The band covers 95% of "
            "the draws' effects, with Monte Carlo error removed; it is omitted if noise explains their spread."
        )
        seen = "; ".join(
            estimated(row["effect"], row["low"], row["high"], 2)
            + (f" if {at_words(row)}" if place_text(row) else "")
            for row in table.to_dict("records")
        )
        for axes in figure.axes[:1]:
            in_percent(axes.yaxis if curve else axes.xaxis)
        rows = table.sort_values("effect", kind="stable").to_dict("records")
        title = f"The effect over all draws: {rows[-1]['effect']:.0%}"
        if len(rows) > 1:
            title += f" if {at_words(rows[-1])}, {rows[0]['effect']:.0%} if {at_words(rows[0])}"
        elif not np.isnan(rows[0]["band_low"]):
            title += f"; 95% of draws: {rows[0]['band_low']:.0%} to {min(1.0, rows[0]['band_high']):.0%}"
        return captioned(figure, "over-sample", title, f"Effect: {seen}.", note)


def _curve(axes: Axes, table: pd.DataFrame, x: Any, marks: Sequence[Line]) -> None:
    order = np.argsort(x)
    rows, x = table.iloc[order], x[order]
    axes.fill_between(
        x, rows["band_low"], rows["band_high"], color=PURPLE, alpha=0.25, lw=0, label="95% of draws"
    )
    axes.plot(x, rows["band_median"], ls="--", color=PURPLE, lw=1, label="median draw")
    axes.fill_between(x, rows["low"], rows["high"], color=Colour.PLAN, alpha=0.3, lw=0, label="95% interval")
    axes.plot(x, rows["effect"], "o-", color=Colour.PLAN, ms=3.5, lw=1.4, label="effect over all draws")
    for mark in marks:
        axes.axvline(mark.value, color=GREY, lw=0.7, ls=":", zorder=0)
    axes.axhline(0, color=GREY, lw=0.8)
    axes.set_ylabel("deterrence effect")
    axes.legend(loc="best")


def _rows(axes: Axes, table: pd.DataFrame) -> None:
    place = np.arange(len(table))[::-1]
    known = (table["noise_share"] < MOSTLY_NOISE).to_numpy()  # the band of the others is unknown
    if known.any():
        ends = table.loc[known, "band_low"], table.loc[known, "band_high"]
        axes.hlines(place[known], *ends, color=PURPLE, lw=5, alpha=0.45, label="95% of draws")
    axes.hlines(place, table["low"], table["high"], color=Colour.PLAN, lw=2, label="95% interval")
    axes.plot(table["effect"], place, "o", color=Colour.PLAN, ms=5, label="effect over all draws")
    axes.set_yticks(place, [*map(place_text, table.to_dict("records"))])
    axes.axvline(0, color=GREY, lw=0.8)
    axes.set_ylim(-0.6, len(table) - 0.4)
    axes.set_xlabel(f"deterrence effect ({', '.join(setting_label(str(key)) for key in varied(table))})")
    axes.legend(loc="lower left", bbox_to_anchor=(0, 1.0), ncols=3)


def _distribution(figure: Figure, row: Any, outputs: Outputs) -> None:
    """Plot histograms over parameter draws of the effect (left) and the added risk of war (right)."""
    left, right = figure.subplots(1, 2)
    for axes, quantity, colour in ((left, EFFECT, Colour.PLAN), (right, WAR, Colour.HARM)):
        y = outputs.quantity(quantity)[outputs.draws].mean(1)
        y = y[np.isfinite(y)]
        if not len(y):
            axes.set_visible(False)
            continue
        low, high = np.quantile(y, [0.005, 0.995])
        axes.hist(np.clip(y, low, high), 30, color=colour, alpha=0.35)
        axes.set_ylabel("draws")
    left.axvspan(row["band_low"], row["band_high"], color=PURPLE, alpha=0.2, label="95% of draws")
    left.axvline(row["effect"], color=Colour.PLAN, label="effect over all draws")
    left.axvspan(row["low"], row["high"], color=Colour.PLAN, alpha=0.3)
    left.axvline(0, color=GREY, lw=0.8)
    left.set_xlabel("deterrence effect of a draw (estimate)")
    left.legend(loc="lower left", bbox_to_anchor=(0, 1.0), ncols=2, frameon=False)
    right.set_xlabel("added risk of direct war of a draw (estimate)")
    in_percent(right.xaxis)
    right.locator_params(axis="x", nbins=5)
