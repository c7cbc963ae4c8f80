"""What `ceasefire effects` prints: a summary, and on request a table for each question.

Titles, notes and columns are in effect_sections.toml; `analysis.results.Results` has the numbers.
"""

from __future__ import annotations

import math
import tomllib
from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Any

import numpy as np
import pandas as pd

from analysis.documents.printed_answer import SUMMED, WHO, WHO_EARLIER, Summary
from analysis.documents.printed_sweep import (
    change_word,
    headline_note,
    percent,
    strongest_and_weakest,
    wrapped,
)
from analysis.documents.shown import between_ends, signed
from analysis.documents.tables import Columns, Row, Table, cell, json_rows, narrow_head, text_table
from analysis.effects.contrasts import CONTROL, MOST_PERMUTED, MOST_POINTS, PAIRS
from analysis.effects.deterrence import as_improvements, has_parts
from analysis.effects.reach import describe_target, reach_sentence
from analysis.effects.study_tables import ceasefires_of
from analysis.estimates import CONFIDENCE, FEW
from analysis.likely import VIOLENCE
from analysis.quantities import (
    ENDS,
    HEADLINE,
    HOLDS,
    NO_RESIDUALS,
    QUANTITIES,
    RELIABILITY,
    describe_key,
    describe_period,
    format_measure,
    format_parameter,
    improvement_sign,
    is_reliability,
    varies_reliability,
)
from analysis.survival.hazards import MOST_ROWS as MOST_FITTED
from environment.formatting import fixed
from experiments.sweep import scenario_at

if TYPE_CHECKING:
    from analysis.results import Results


# -- The summary -------------------------------------------------------------------------------------

MOST_POINTS_SHOWN = 10
"""Rows of the table at most; of more design points the strongest and the weakest are shown."""
MOST_ALONG = 1800
"""Pairs of points from which the summary leaves out the slope, whose tests grow with the cube of their number."""
SURE = 0.05


def summary_lines(results: Results, outcome: str | None = None, width: float = 0.05) -> list[str]:
    """The summary of a results folder: the answer as the sweep gave it, then its effects.

    Parameters
    ----------
    outcome
        A column of the runs; the study's first by default.
    width
        Of the intervals that runs needed are counted for.
    """
    name = outcome or results.outcomes[0]
    panel = results.panel(outcome)
    table = as_improvements(results.effects(name)).set_index("point")
    table["label"] = pd.Series(panel.labels, index=panel.points)
    summary = Summary(
        results.study,
        results.headline(),
        table.reset_index(),
        gains=results.gains,
        differences=results.differences,
    )
    first = outcome is None and (summary.is_guessed or results.without_partners is not None)
    rows, parts = summary.rows, [" ".join(summary.answer()), ""] if first else []
    parts += [
        f"Effect: {_effect_sentence(results, table, name)}",
        f"Differences: {_differences_sentence(results, name)}",
        f"Price: {_price_sentence(results, table)}",
        f"Precision: {_precision_sentence(results, table, outcome, width)}",
    ]
    lines = [piece for part in parts for piece in wrapped(part)]
    lines += ["", *_table(results, table, rows, name).splitlines(), ""]
    least, most = int(table["runs"].min()), int(table["runs"].max())
    runs = f"{least:,}" if least == most else f"{least:,} to {most:,}"
    ceasefires = ceasefires_of(results.study, scenario_at(results.study, 0).values)
    lines.append(f"These are {ceasefires}; from “Effect” on, at the default parameters.")
    lines.append(
        f"{runs} paired cease-fires a point; [{CONFIDENCE:.0%} interval] where at least {FEW} pairs decide."
    )
    if RELIABILITY in results.parameters:
        lines.append(
            WHO.replace("Partners are", "Reliability is that of") if results.ukraine_apart else WHO_EARLIER
        )
    lines += [SUMMED] if name == VIOLENCE else []
    if results.failed:
        lines.append(
            f"{results.failed} runs failed; comparisons leave their replications out at every point."
        )
    more = [] if results.compensated else [NO_RESIDUALS]
    return [*lines, *(piece for line in (results.made_by, *more) for piece in wrapped(line))]


def _place(results: Results, row: pd.Series[Any]) -> str:
    """A design point, as a sentence begins."""
    names, values = results.parameters, str(row["label"]).split(", ")
    if names == ("framework",) or len(values) != len(names):
        return str(row["label"])
    if varies_reliability(results.study):
        return f"with a reliability of {format_parameter(RELIABILITY, float(values[0]))}"
    return "with " + " and ".join(
        f"{describe_key(name)} {value}" for name, value in zip(names, values, strict=True)
    )


def _effect_sentence(results: Results, table: pd.DataFrame, outcome: str) -> str:
    known = table[table["effect"].notna()]
    if known.empty:
        return f"unknown: no {describe_key(outcome)} was seen with monitors alone."
    order = known.iloc[np.argsort(-known["effect"].to_numpy(float), kind="stable")]
    best, least = order.iloc[0], order.iloc[-1]
    value = percent(abs(best["effect"]), *sorted((abs(best["low"]), abs(best["high"]))))
    more = improvement_sign(outcome) < 0
    if best["effect"] <= 0:
        change = "lowers" if more else "adds to"
        place = _place(results, best)
        return f"no setting improves {describe_key(outcome)}; the best, {place}, {change} it by {value}."
    change = "adds to" if more else "prevents"
    what = f"{describe_key(outcome)} by {value}" if more else f"{value} of the {describe_key(outcome)}"
    what += " seen with monitors alone"
    if len(order) > 1:
        lowest = percent(least["effect"], least["low"], least["high"])
        weakest = _place(results, least).replace("a reliability of ", "")
        what += f", the most of {len(table)} settings; {weakest}, {lowest}"
    unclear = " The most cannot be distinguished from zero." if best["low"] <= 0 else ""
    response = "" if results.parameters == ("framework",) else ", the response"
    return f"{_place(results, best)}{response} {change} {what}.{unclear}"


def _differences_sentence(results: Results, outcome: str) -> str:
    """Whether the points differ, and by how much a step changes the effect."""
    pairs = results.contrasts("pairs", outcome)
    if pairs.empty:
        return "there is one point."
    tested = pairs[pairs["p_holm"].notna()]
    if tested.empty:
        return "too few runs to compare the points with each other."
    sure, few = int((tested["p_holm"] < SURE).sum()), len(pairs) - len(tested)
    sentence = f"{sure} of {len(pairs):,} pairs of points differ (p < {SURE:g}, corrected for their number)"
    sentence += f"; {few:,} have too few runs." if few else "."
    along = results.along(outcome) if len(pairs) < MOST_ALONG else pd.DataFrame()
    if len(along) == 1:
        row, sign = along.iloc[0], improvement_sign(outcome)
        step = 0.1 if is_reliability(row["parameter"]) else 1
        slope, *ends = (100 * step * sign * row[name] for name in ("slope", "low", "high"))
        low, high = sorted(ends)
        change = "adds" if slope >= 0 else "takes"
        if slope < 0:
            slope, low, high = -slope, -high, -low
        between = "" if math.isnan(low) else f" [{low:.1f}, {high:.1f}]"
        sentence += (
            f" Each {step:g} of {describe_key(row['parameter'])} {change} {slope:.1f}{between} "
            "percentage points on average."
        )
    return sentence


def _price_sentence(results: Results, table: pd.DataFrame) -> str:
    risk = table["direct_war_risk"]
    if not (risk > 0).any():
        most = table["direct_war_high"].max()
        bound = "" if math.isnan(most) else f"; up to {1000 * most:.0f} in 1,000 would fit them"
        return f"no point adds a risk of direct war in these runs{bound}."
    worst = table.iloc[int(risk.fillna(-1.0).to_numpy(float).argmax())]
    where = _place(results, worst)
    where = where if where.startswith("with ") else f"under {where}"
    return f"direct war is most likely {where}: {_thousand(worst)} more in 1,000 cease-fires."


def _precision_sentence(results: Results, effects: pd.DataFrame, outcome: str | None, width: float) -> str:
    """How wide the intervals are, and how many runs make them narrow."""
    known = effects.index[effects["low"].notna() & (effects["effect"] != 0)]
    table = results.precision(width, outcome)
    table = table[table["point"].isin(known) & np.isfinite(table["needed"])]
    if table.empty:
        return f"{int(effects['runs'].min()):,} cease-fires a point are too few for intervals."
    return (
        f"intervals span up to {100 * table['width'].max():.0f} percentage points; "
        f"a span of {100 * width:g} takes {int(table['needed'].max()):,} cease-fires a point."
    )


def _table(results: Results, table: pd.DataFrame, rows: pd.DataFrame, outcome: str) -> str:
    shown, left_out = strongest_and_weakest(table, MOST_POINTS_SHOWN, "points")
    days = f"{float(rows['days'].max()):g} days" if len(rows) else "the horizon"
    heads = [
        "point" if len(results.parameters) != 1 else describe_key(results.parameters[0]),
        f"{describe_key(outcome)}\n{change_word(outcome)}",
        f"holds\n{days}",
        "with monitors\nalone",
        "added wars\nin 1,000",
    ]
    body = []
    for point, row in shown.iterrows():
        held = rows[rows.index == point].iloc[0] if point in rows.index and HOLDS in rows else None
        levels = [
            "-" if held is None else format_measure(QUANTITIES[HOLDS], held, key) for key in (HOLDS, "alone")
        ]
        body.append([row["label"], percent(row["effect"], row["low"], row["high"]), *levels, _thousand(row)])
    return text_table(heads, "l", body).text("plain", [36, *[None] * 4]) + left_out


def _thousand(row: pd.Series[Any]) -> str:
    value, low, high = (1000 * row[f"direct_war_{end}"] for end in ("risk", "low", "high"))
    return f"{value:.1f}" if math.isnan(low) else f"{value:.1f} [{low:.1f}, {high:.1f}]"


# -- The sections ------------------------------------------------------------------------------------

WORDS: Mapping[str, Any] = tomllib.loads(Path(__file__).with_suffix(".toml").read_text("utf-8"))
SMALL = 0.001
"""p-values below this are printed as such."""
MOST_ROWS = 40
"""Rows of a section that are printed; all of them go into files and JSON."""


@dataclass(frozen=True)
class Section:
    """One table with what the reader must know.

    Parameters
    ----------
    name
        Short and stable: the key in JSON and the name of the file.
    title, note
        Heading, and what is asked and how to read it.
    frame
        All rows.
    columns
        What is printed: the text of a row, by heading.
    """

    name: str
    title: str
    note: str
    frame: pd.DataFrame
    columns: Columns

    def text(self) -> str:
        """Heading, note and the first rows as plain text."""
        table = Table.by_row(self.frame.head(MOST_ROWS), self.columns).text()
        more = max(0, len(self.frame) - MOST_ROWS)
        left_out = f"\n... and {more} more rows; --format json and --out have them all." if more else ""
        return f"{self.title.upper()}\n{self.note}\n\n{table}{left_out}"

    def records(self) -> list[dict[str, Any]]:
        """All rows as JSON has them, null where there is no number."""
        return json_rows(self.frame)


def build_sections(
    results: Results, names: Iterable[str], outcome: str | None, width: float, target: float
) -> list[Section]:
    """Sections by name; those without a row are left out.

    Parameters
    ----------
    outcome
        A column of the runs; the study's first by default.
    width
        Of the intervals that runs needed are counted for.
    target
        Share by which outcomes improve in the section ``reach``.
    """
    measured = outcome or results.outcomes[0]
    frames: Mapping[str, Callable[[], pd.DataFrame]] = {
        "reach": lambda: results.reach(target, outcome),
        "headline": lambda: results.headline() if outcome is None else pd.DataFrame(),
        "differences": lambda: results.differences() if outcome is None else pd.DataFrame(),
        "contrasts": lambda: results.contrasts(CONTROL, measured),
        "pairs": lambda: results.contrasts(PAIRS, measured),
        "parts": lambda: _parts(results) if measured == results.outcomes[0] else pd.DataFrame(),
        "same": lambda: _homogeneity(results, measured),
        "along": lambda: results.along(measured),
        "interactions": lambda: results.interactions(measured),
        "precision": lambda: results.precision(width, measured),
        "front": lambda: results.front(measured),
        "survival": results.survival,
        "hazards": lambda: results.hazards().dropna(subset="ratio").reset_index(drop=True),
    }
    sign = improvement_sign(measured)
    blanks: dict[str, Any] = {
        "outcome": measured,
        "change": "fall" if sign > 0 else "rise",
        "width": width,
        "by": describe_target(target),
        "until": "the last day of each arm"
        if "scenario.days" in results.parameters
        else f"day {results.horizon:g}",
        "confidence": CONFIDENCE,
        "few": FEW,
        "permuted": MOST_PERMUTED,
        "points": MOST_POINTS,
        "fitted": MOST_FITTED // 2,
    }
    blanks["comparisons"] = WORDS["comparisons"].format(**blanks)
    made = ((name, frames[name]()) for name in names)
    return [_section(name, frame, sign, blanks) for name, frame in made if len(frame)]


def _homogeneity(results: Results, outcome: str) -> pd.DataFrame:
    tested = results.same(outcome)
    return pd.DataFrame([vars(tested)]) if tested.restrictions else pd.DataFrame()


def _parts(results: Results) -> pd.DataFrame:
    table = results.effects()
    return as_improvements(table[table["outcome"] == results.outcomes[0]]).reset_index(drop=True)


def _section(name: str, frame: pd.DataFrame, sign: int, blanks: Mapping[str, Any]) -> Section:
    words = WORDS[name]
    columns: dict[str, Callable[[Row], str]]
    columns = {head: partial(_cell, column=column, sign=sign) for head, column in words["columns"].items()}
    note = words.get("note") or headline_note(frame)
    if name == "headline":
        year = describe_period(float(frame["days"].max()))
        columns |= {
            narrow_head(each.head.format(year=year)): partial(format_measure, each)
            for each in HEADLINE
            if each.key in frame
        }
    elif name == "differences":
        columns |= {
            "quantity": lambda row: QUANTITIES[row["quantity"]].head.format(year="").strip(),
            "at the default\nparameters": partial(_difference, "difference"),
        }
        if frame["best"].notna().any():
            columns |= {"best guess": partial(_difference, "best"), "likely range": _likely_range}
    elif name == "reach":
        columns["answer"] = reach_sentence
    elif (name == "pairs" and len({*frame["point"], *frame["other"]}) > MOST_POINTS) or (
        name == "hazards" and frame["runs"].max() == MOST_FITTED // 2
    ):
        note += words["limited"]
    elif name == "parts" and not has_parts(frame):
        note = words["not_split"]
    return Section(name, words["title"].format(**blanks), note.format(**blanks), frame, columns)


def _difference(name: str, row: Row) -> str:
    return signed(row["quantity"], *(row[name + end] for end in ENDS))


def _likely_range(row: Row) -> str:
    return between_ends(row["quantity"], row["likely_low"], row["likely_high"]) or "-"


def _cell(row: Row, column: str | Mapping[str, Any], sign: int) -> str:
    """The text of a cell; `column` is as in effect_sections.toml."""
    if isinstance(column, str):
        column = {"value": column}
    if "text" in column:
        return str(column["text"]).format(**{str(key): cell(value) for key, value in row.items()})
    name = column.get("value", "")
    value = row[name] if name else math.nan
    if isinstance(value, bool):
        return "yes" if value else "no"
    if not isinstance(value, float):
        return str(value)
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


def rounded(value: float, digits: int) -> str:
    """A number with fixed decimals; an infinite one lies beyond what was observed."""
    return "beyond" if math.isinf(value) else fixed(value, digits)


def _count(value: float) -> str:
    return f"{value:,.0f}" if math.isfinite(value) else "-" if math.isnan(value) else "unknown"
