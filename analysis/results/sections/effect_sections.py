"""The sections that ``ceasefire effects`` and ``--all`` print on request, each a table for one question.

Titles, notes and columns are in effect_sections.toml; `analysis.results.study_results.Results` has the numbers.
"""

from __future__ import annotations

import math
import re
import tomllib
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Any

import pandas as pd

from analysis.estimation.contrasts import CONTROL, MOST_POINTS, PAIRS
from analysis.estimation.deterrence import PARTS, as_improvements, has_parts
from analysis.estimation.estimate_table import ATTACKS, CALIBRATED
from analysis.estimation.estimates import CONFIDENCE, FEW, FEW_DECIDING_BLOCKS
from analysis.estimation.heterogeneity import MOST_PERMUTED
from analysis.estimation.outcome_estimates import improvement_sign
from analysis.estimation.panel import DifferentPeriods
from analysis.estimation.point_columns import Row, cell, joined, with_parameters
from analysis.estimation.quantities import HEADLINE, QUANTITIES
from analysis.estimation.quantity_text import describe_periods, format_measure
from analysis.estimation.reported import ENDS
from analysis.estimation.study_tables import DIFFERENCES, headline_view
from analysis.estimation.survival.hazards import MOST_ROWS as MOST_FITTED
from analysis.estimation.vocabulary import Measure
from analysis.formats.tables import Columns, Table, json_rows, narrow_head
from analysis.results.sections.reach_text import HALF, describe_target, reach_sentence
from analysis.wording.effect_words import outcome_note, subject_of
from analysis.wording.labels import SHORT_NAMES, incentive_level, outcome_subject
from environment.errors import notice
from environment.support.formatting import MISSING, filled, fixed, typeset
from experiments.designs.design import OBSERVE_ONLY
from experiments.settings.plain_names import INCENTIVE, PLAIN_LEVELS, VIOLATOR

if TYPE_CHECKING:
    from analysis.results.study_results import Results


WORDS: Mapping[str, Any] = tomllib.loads(Path(__file__).with_suffix(".toml").read_text("utf-8"))
WITHOUT_OUTCOME = ("headline", "differences", "survival", "hazards")
"""The sections that do not depend on the chosen outcome."""
WIDTH = 0.05
"""The default width of interval for which the required number of runs is reported."""
SMALL = 0.001
"""Smaller p-values are printed as ``< 0.001``."""
MOST_ROWS = 40
"""The maximum number of rows printed per table. Files and JSON output contain all rows."""


@dataclass(frozen=True)
class Section:
    """One table of ``ceasefire effects``, with its heading and explanation.

    Attributes
    ----------
    name
        The key in JSON output, and the name of the exported file.
    title, note
        The heading, and a note on how to read the table.
    frame
        The complete data.
    columns
        For each printed heading, a function that formats a row's cell.
    """

    name: str
    title: str
    note: str
    frame: pd.DataFrame
    columns: Columns

    def text(self) -> str:
        """Return the heading, the note and the table's first rows as plain text."""
        table = Table.by_row(self.frame.head(MOST_ROWS), self.columns).text()
        more = max(0, len(self.frame) - MOST_ROWS)
        left_out = (
            f"\n... and {more} more rows; `ceasefire effects DIR --out` writes them all." if more else ""
        )
        note = "\n".join(map(filled, self.note.splitlines()))
        return f"{self.title.upper()}\n{note}\n\n{table}{left_out}"

    def records(self) -> list[dict[str, Any]]:
        """Return all rows as dictionaries for JSON, with None for missing values."""
        return json_rows(self.frame)


def build_sections(
    results: Results,
    names: Sequence[str],
    outcome: str | None = None,
    width: float = WIDTH,
    target: float = HALF,
) -> list[Section]:
    """Compute and return the named tables of ``ceasefire effects``, omitting empty ones.

    Parameters
    ----------
    outcome
        The outcome to analyse, by default the study's first.
    width
        The interval width for which the required number of runs is estimated.
    target
        The relative improvement that the table ``reach`` looks for.
    """
    estimates = results.outcome_estimates(outcome)
    measured = estimates.outcome
    effects = results.effects(measured)
    sign = 1 if estimates.is_comparison else improvement_sign(measured)
    subject = subject_of(estimates)
    frames: Mapping[str, Callable[[], pd.DataFrame]] = {
        "reach": lambda: (
            pd.DataFrame() if estimates.is_comparison and len(names) > 1 else results.reach(target, outcome)
        ),
        "headline": lambda: with_parameters(headline_view(results.tables), results.study),
        "differences": lambda: results.differences(outcome),
        "contrasts": lambda: results.contrasts(CONTROL, measured),
        "pairs": lambda: results.contrasts(PAIRS, measured),
        "parts": lambda: as_improvements(effects) if sign < 0 else effects,
        "same": lambda: _homogeneity(results, measured),
        "along": lambda: results.slopes(measured),
        "interactions": lambda: results.interactions(measured),
        "precision": lambda: results.precision(width, measured),
        "front": lambda: results.front(measured),
        "survival": results.survival,
        "hazards": lambda: results.hazards().dropna(subset="ratio").reset_index(drop=True),
    }
    blanks: dict[str, Any] = {
        "effect": subject if estimates.is_comparison else _relative_change(subject, sign),
        "baseline": estimates.baseline,
        "subjects": {ATTACKS: QUANTITIES[ATTACKS].words, measured: subject},
        "measures": {key: Measure.named(key) for key in DIFFERENCES} | {measured: estimates.measure},
        "width": width,
        "by": describe_target(target),
        "until": "the last day of each arm"
        if "scenario.days" in results.parameters
        else f"day {results.horizon:g}",
        "calibrated": results.basis == CALIBRATED,
        "is_incentive_drawn": not (results.study.fixed_parameters or results.study.sets_violator()),
        "can_add_incentives": not (
            results.study.violators or results.study.sets_violator() or results.study.ranges()
        ),
        "confidence": CONFIDENCE,
        "few": FEW_DECIDING_BLOCKS if results.basis == CALIBRATED else FEW,
        "units": "parameter sets" if results.basis == CALIBRATED else "run pairs",
        "permuted": MOST_PERMUTED,
        "points": MOST_POINTS,
        "fitted": MOST_FITTED // 2,
    }
    blanks["comparisons"] = WORDS["comparisons"].format(**blanks)
    sections = []
    for name in names:
        try:  # a section has its own note on what the effect means, and may reverse its sign
            frame = frames[name]().drop(columns="effect_label", errors="ignore")
        except DifferentPeriods:
            if len(names) == 1:
                raise
            notice(f"the section {name} is left out, because levels over different periods are not compared")
            continue
        if len(frame):
            sections.append(_section(name, frame, sign, blanks))
    caution = outcome_note(effects, estimates.column)
    return [
        replace(each, note=f"{each.note}\n{caution}")
        if caution and each.name not in WITHOUT_OUTCOME
        else each
        for each in sections
    ]


def parts_section(effects: pd.DataFrame, outcome: str) -> Section:
    """Return the section ``parts`` for the rows of a table of effects that are about one outcome."""
    rows = as_improvements(joined(effects[effects["outcome"] == outcome]))
    sign = improvement_sign(outcome)
    return _section("parts", rows, sign, {"effect": _relative_change(outcome_subject(outcome), sign)})


def _relative_change(subject: str, sign: int) -> str:
    return f"the relative {'fall' if sign > 0 else 'rise'} in {subject}"


def _homogeneity(results: Results, outcome: str) -> pd.DataFrame:
    tested = results.homogeneity_test(outcome)
    return pd.DataFrame([vars(tested)]) if len(results.table.points) > 1 else pd.DataFrame()


def _section(name: str, frame: pd.DataFrame, sign: int, blanks: Mapping[str, Any]) -> Section:
    words = WORDS[name]
    columns: dict[str, Callable[[Row], str]]
    columns = {head: partial(_cell, column=column, sign=sign) for head, column in words["columns"].items()}
    if INCENTIVE in columns:
        columns[INCENTIVE] = lambda row: incentive_level(row[VIOLATOR], blanks["is_incentive_drawn"])
    note = words["note"]
    if name == "headline":
        if (frame["arm"] == OBSERVE_ONLY).sum() > frame["violator"].nunique():
            note += words["baselines"]
        if blanks["can_add_incentives"]:
            note += words["others"]
        year = describe_periods(frame["days"])
        columns |= {
            narrow_head(each.head.format(year=year)): partial(format_measure, each)
            for each in HEADLINE
            if each.key in frame
        }
    elif name == "differences":
        measures = blanks["measures"]
        columns |= {
            "quantity": lambda row: _difference_label(measures[row["quantity"]]),
            "difference": lambda row: _difference(row, measures[row["quantity"]]),
        }
        if blanks["calibrated"]:
            columns["90% interval over\nparameter sets"] = lambda row: _interval_over_sets(
                row, measures[row["quantity"]]
            )
    elif name == "reach":
        columns["answer"] = partial(reach_sentence, blanks["subjects"])
    elif (name == "pairs" and len({*frame["point"], *frame["other"]}) > MOST_POINTS) or (
        name == "hazards" and frame["runs"].max() == MOST_FITTED // 2
    ):
        note += words["limited"]
    elif name == "parts" and not has_parts(frame):
        note = words["not_split"]
        columns = {head: column for head, column in columns.items() if head not in PARTS}
    return Section(name, words["title"].format(**blanks), note.format(**blanks), frame, columns)


def _difference_label(measure: Measure) -> str:
    return measure.quantity.head.format(year="").strip() if measure.name in DIFFERENCES else measure.label


def _in_unit(measure: Measure, value: float) -> str:
    """Format a difference, in percentage points if the quantity is a percentage."""
    return measure.number(value, 1 if measure.is_survival else 2)


def _difference(row: Row, measure: Measure) -> str:
    value, low, high = (row["difference" + end] for end in ENDS)
    if math.isnan(value):
        return "-"
    interval = "" if math.isnan(low) else f" [{_in_unit(measure, low)}, {_in_unit(measure, high)}]"
    text = _in_unit(measure, value)
    sign = "+" if float(text) > 0 else ""
    return f"{sign}{text}{interval}"


def _interval_over_sets(row: Row, measure: Measure) -> str:
    low, high = row["likely_low"], row["likely_high"]
    return "-" if math.isnan(low) else f"{_in_unit(measure, low)} to {_in_unit(measure, high)}"


def _cell(row: Row, column: str | Mapping[str, Any], sign: int) -> str:
    """Format one cell of a row according to its column's specification in effect_sections.toml."""
    if isinstance(column, str):
        column = {"value": column}
    if "text" in column:
        return str(column["text"]).format(
            **{str(key): _plain_names(cell(value)) for key, value in row.items()}
        )
    name = column.get("value", "")
    value = row[name] if name else math.nan
    if isinstance(value, bool):
        return "yes" if value else "no"
    if not isinstance(value, float):
        return _plain_names(str(value))
    if math.isnan(value) and "missing" in column:
        return str(row[column["missing"]])
    if column.get("form") == "p":
        return f"< {SMALL:g}" if value < SMALL else fixed(value, 3)
    write = _count if column.get("form") == "count" else partial(rounded, digits=column.get("digits", 3))
    turned = sign if column.get("signed") else 1
    ends = column.get("interval", (f"{name}_low", f"{name}_high"))
    low, high = (turned * row.get(end, math.nan) for end in ends[::turned])
    interval = "" if math.isnan(low) else f"[{write(low)}, {write(high)}]"
    return f"{write(turned * value)} {interval}".rstrip() if name else interval


def _plain_names(label: str) -> str:
    """Return the label of a design point with the names that readers know its framework and incentive by."""
    names = SHORT_NAMES | PLAIN_LEVELS | {VIOLATOR: INCENTIVE}
    return "".join(names.get(part, part) for part in re.split(r"([,;] ?)", label))


def rounded(value: float, digits: int) -> str:
    """Format a number with fixed decimals, or as "beyond" if it is infinite, meaning outside the simulated range."""
    return "beyond" if math.isinf(value) else fixed(value, digits)


def _count(value: float) -> str:
    return typeset(value, 0) if math.isfinite(value) else MISSING if math.isnan(value) else "unknown"
