"""The short answer of ``ceasefire effects``: survival, the effect on one outcome, and how precise they are."""

from __future__ import annotations

import textwrap
from typing import TYPE_CHECKING, cast

import numpy as np
import pandas as pd

from analysis.answers.answer import Answer
from analysis.answers.caveats import study_caveats
from analysis.answers.study_facts import TableLine
from analysis.answers.words.totals import explain_total, format_rate, yearly_rate
from analysis.documents.printed_sweep import change_word, percent, strongest_and_weakest
from analysis.effects.deterrence import as_improvements
from analysis.estimation.estimates import CONFIDENCE, Estimate
from analysis.estimation.quantities import VIOLENCE
from analysis.estimation.residuals import NO_RESIDUALS
from analysis.estimation.verdicts import SMALL_RATE, is_change
from analysis.wording import phrases
from analysis.wording.labels import (
    RELIABILITY,
    ZERO_BASELINE,
    improvement_sign,
    outcome_name,
    outcome_subject,
)
from environment.support.formatting import between, format_percent, format_points

if TYPE_CHECKING:
    from analysis.results import Results

MOST_POINTS_SHOWN = 10
"""The maximum number of rows printed. Larger studies show the design points with the largest and smallest effects."""
HEAD_LETTERS = 20
WHO_EARLIER = (
    "In that model version, reliability applies to everyone who is asked to respond, Ukraine included."
)


def summary_lines(results: Results, outcome: str | None = None, width: float = 0.05) -> list[str]:
    """Return the lines that ``ceasefire effects`` prints by default.

    Parameters
    ----------
    outcome
        A column of the runs; the study's first outcome by default.
    width
        The width of interval for which the number of runs needed is reported.
    """
    name, wording = outcome or results.outcomes[0], results.wording
    results.panel(outcome)  # raises the error that says why, if failed runs leave nothing to compare
    table = as_improvements(results.effects(name)).set_index("point")
    best = cast(int, table["effect"].idxmax()) if table["effect"].notna().any() else None
    sentences = [
        results.usual_answer().sentences[0],
        _effect_sentence(results, table, name, best),
        explain_total(wording, name, best),
    ]
    shown, left_out = strongest_and_weakest(table, MOST_POINTS_SHOWN, "design points")
    heads = [
        wording.first_heading,
        f"{textwrap.fill(outcome_name(name), HEAD_LETTERS)}\n{change_word(name)}",
        textwrap.fill(wording.survival_name, HEAD_LETTERS),
        wording.war_head,
    ]
    rows = [
        [
            wording.title(TableLine("", point)),
            percent(row["effect"], row["low"], row["high"]),
            _cell(results.table.row(results.table.survival, point), 0),
            _cell(results.table.get(wording.risk_key, point), 1),
        ]
        for point, row in zip(map(int, shown.index), shown.to_dict("records"), strict=True)
    ]
    if rate := yearly_rate(name):
        heads.insert(2, "per year\nin force")
        for point, cells in zip(shown.index, rows, strict=True):
            cells.insert(2, format_rate(rate, rate.estimate(results.table, point)))
    answer = Answer(
        wording.question,
        [*filter(None, sentences)],
        heads,
        rows,
        _notes(results, table, outcome, width),
        wording.settings,
    )
    return [*answer.text().splitlines(), *left_out.split("\n")[1:]]


def _cell(row: Estimate, digits: int) -> str:
    if not row.is_known:
        return "-"
    interval = between(float(row.low), float(row.high), digits, style=format_points)
    return f"{format_percent(row.value, digits)} {interval}".rstrip()


def _notes(results: Results, table: pd.DataFrame, outcome: str | None, width: float) -> list[str]:
    least, most = int(table["runs"].min()), int(table["runs"].max())
    runs = f"{least:,}" if least == most else f"{least:,} to {most:,}"
    cautions = [WHO_EARLIER] if RELIABILITY in results.parameters and not results.ukraine_apart else []
    if not results.compensated:
        cautions.append(NO_RESIDUALS)
    if results.failed:
        cautions.append(f"{results.failed} runs failed; comparisons leave their replications out.")
    return [
        f"Brackets: {CONFIDENCE:.0%} Monte Carlo intervals from {runs} runs per row {results.wording.basis_words}.",
        *([_precision_note(results, table, outcome, width)] if table["effect"].notna().any() else []),
        " ".join([results.made_by, *cautions]),
        *study_caveats(results.study),
    ]


def _effect_sentence(results: Results, table: pd.DataFrame, outcome: str, point: int | None) -> str:
    name = outcome_subject(outcome)
    if point is None:
        return f"There is no relative effect on {name}, because {ZERO_BASELINE}."
    effect = Estimate(*table.loc[point, ["effect", "low", "high"]])
    place = results.wording.at(point) if len(table) > 1 else f"under {results.wording.subject(point)}"
    counted = " (a cease-fire that has ended counts as open war)" if outcome == VIOLENCE else ""
    return f"Compared with monitoring only, {_change(name + counted, effect, outcome)} {place}."


def _change(subject: str, improvement: Estimate, outcome: str) -> str:
    """Return a clause on an outcome, given its relative improvement: "violence falls by 20% [15, 25]"."""
    change = improvement.times(-improvement_sign(outcome))
    small = SMALL_RATE.of(1.0)
    clause = phrases.trend(subject, change, small)
    if not is_change(change, small):
        return clause
    size = change if change.value > 0 else change.times(-1)
    return f"{clause} by {percent(size.value, size.low, size.high)}"


def _precision_note(results: Results, effects: pd.DataFrame, outcome: str | None, width: float) -> str:
    known = effects.index[effects["low"].notna() & (effects["effect"] != 0)]
    table = results.precision(width, outcome)
    table = table[table["point"].isin(known) & np.isfinite(table["needed"])]
    if table.empty:
        return f"{int(effects['runs'].min()):,} runs per row are too few for intervals of the effect."
    return (
        f"Intervals of the effect are up to {100 * table['width'].max():.0f} points wide; "
        f"a width of {100 * width:g} needs {int(table['needed'].max()):,} runs per row."
    )
