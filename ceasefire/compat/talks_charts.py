"""Adapters for the chart of a study of talks that was drawn from its table; use `TalksResults.plot` instead."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

import pandas as pd
from matplotlib.figure import Figure

from analysis.figures.frame import captioned, house_style, in_percent, plain
from analysis.figures.sweep import Line, at_words
from analysis.formats.point_columns import place_text
from environment.support.formatting import estimated

SHARES = {
    "accepts_ukraine_with_response": "packages Ukraine accepts",
    "accepts_russia_with_response": "packages Russia accepts",
    "agreed": "talks that agree",
}


def draw_talks(
    table: pd.DataFrame, caption: str, x_label: str = "", marks: Sequence[Line] = ()
) -> dict[str, bytes]:
    """Plot the rows of ``talks.csv``, and return ``zone.svg``, ``zone.png`` and ``zone.pdf``. `marks` is not used."""
    cases = [plain(place_text(row)) for row in table.to_dict("records")]
    with house_style():
        figure = Figure(figsize=(10.0, 5.2), layout="constrained")
        axes = figure.subplots()
        for name, label in SHARES.items():
            reach = [(table[f"{name}{end}"] - table[name]).abs().fillna(0) for end in ("_low", "_high")]
            axes.errorbar(cases, table[name], reach, fmt="o", capsize=2, label=label)
        in_percent(axes.yaxis)
        axes.set_xlabel(plain(x_label))
        axes.legend()
        return captioned(figure, "zone", "Acceptance and agreement", talks_words(table), plain(caption))


def talks_words(table: pd.DataFrame) -> str:
    """Return alternative text on the first and last design point of a study of talks."""
    rows = table.to_dict("records")
    return " ".join(map(_talks_at, rows[:1] + rows[1:][-1:]))


def _talks_at(row: Mapping[Any, Any]) -> str:
    ukraine, russia, agreed = (
        estimated(row[name], row[f"{name}_low"], row[f"{name}_high"], 2)
        for name in ("accepts_ukraine_with_response", "accepts_russia_with_response", "agreed")
    )
    return (
        f"If {at_words(row)}, the share of packages with a response that is preferred to the war is {ukraine} for "
        f"Ukraine and {russia} for Russia, and the share of talks that agree is {agreed}."
    )
