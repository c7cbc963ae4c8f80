"""Build the paper's tables as rows of formatted text, for Typst, CSV, LaTeX and Markdown."""

from __future__ import annotations

import math
import tomllib
from collections.abc import Iterator, Mapping
from io import BytesIO
from pathlib import Path
from typing import Any

import pandas as pd

from analysis.estimation.estimate_table import MONITORING_ONLY, UKRAINE_ALONE
from analysis.estimation.point_columns import Row, cell
from analysis.evidence.patterns import NOT_COMPARED
from analysis.formats.tables import Table, text_table
from analysis.results.study_results import Results
from analysis.wording.named_numbers import NamedEstimate, name_of, printed
from ceasefire.publishing.paper.calibration_table import calibration_table
from ceasefire.publishing.paper.claims import ABSENT, HOLDS, INTERVAL, Verdict, texts_of
from ceasefire.publishing.paper.earlier_results import compare_findings
from ceasefire.publishing.paper.finding_tables import finding_tables
from ceasefire.publishing.paper.learning import learning_table
from ceasefire.publishing.paper.paper_numbers import POSTERIOR
from ceasefire.publishing.paper.plan import (
    ALL_ASSUMPTIONS,
    LEARNING,
    SIGNS,
    SOURCES,
    UNITED_STATES,
    VALIDATION,
    PaperResults,
)
from ceasefire.publishing.paper.selections import EFFECT_COLUMNS, INCENTIVES
from ceasefire.publishing.paper.table_numbers import validation_rows
from ceasefire.publishing.paper.wording import WORDING
from environment.frameworks.framework import caveats
from environment.frameworks.names import PLAN
from environment.parameters import VIOLATORS
from environment.support.formatting import short, typeset
from experiments.designs.design import OBSERVE_ONLY
from experiments.settings.scenario import UKRAINE_ACTS, listed_frameworks

BY_POINT: Mapping[str, Any] = tomllib.loads((SOURCES / "tables.toml").read_text("utf-8"))
PLAIN = (*EFFECT_COLUMNS, "attacks")
"""Quantities that are not printed in per cent."""
DIMENSIONLESS_UNITS = ("share", "ratio", "rate ratio", "shape")
"""Dimensionless units, which are not printed."""
MET = {"inside": "met", "touches": "touched", "outside": "missed", NOT_COMPARED: NOT_COMPARED}


def with_interval(number: NamedEstimate, percent: bool = False) -> str:
    """Format a number with its interval in square brackets, optionally as a percentage."""
    texts, prefix = printed(number), "percent_" if percent else ""
    return f"{texts['percent' if percent else 'text']} {texts[f'{prefix}interval']}".rstrip()


def paper_tables(
    results: PaperResults, studies: Mapping[str, Results], numbers: Mapping[str, NamedEstimate]
) -> dict[str, Table]:
    """Return the paper's tables of results, by name."""

    def text(study: str, quantity: str, *place: str) -> str:
        return with_interval(numbers[name_of(study, quantity, *place)], quantity not in PLAIN)

    reported = {
        "holds a year, %": "holds",
        "expanded attacks a year": "attacks",
        "risk of direct war a year, %": "war",
    }
    headline = (
        (
            INCENTIVES[violator] if framework == OBSERVE_ONLY else "",
            framework,
            *(text("frameworks", key, violator, framework) for key in reported.values()),
        )
        for violator in VIOLATORS
        for framework in (OBSERVE_ONLY, UKRAINE_ACTS, PLAN)
    )
    contrasts = ((name, numbers[name].what, with_interval(numbers[name])) for name in results.plan.contrasts)
    findings = ((each.finding, each.then, each.now, each.verdict) for each in compare_findings(numbers))
    strengths = (
        (name.split(".", 2)[2], with_interval(each))
        for name, each in numbers.items()
        if name.startswith("reliability.strength.")
    )
    tables = {
        "who-earns": who_earns_table(numbers),
        "headline": text_table(("violator", "framework", *reported), "lllll", headline),
        "contrasts": text_table(("contrast", "what it is", "value"), "lpl", contrasts),
        "earlier": text_table(("earlier finding", "then", "now", ""), "plll", findings),
        "calibration": calibration_table(),
        "likely": guesses_table(numbers),
        ALL_ASSUMPTIONS: all_assumptions_table(numbers),
        UNITED_STATES: united_states_table(numbers),
        "closed-forms": text_table(("reliability", "R₂ at fixed parameters"), "rl", strengths),
    }
    for name, about in BY_POINT.items():
        if name not in studies:
            continue
        places = [[cell(value) for value in row.values()] for row in studies[name].study.rows()]
        keys = [key.split(".") for key in about["columns"].values()]
        rows = [[*place, *(text(name, *key, *place) for key in keys)] for place in places]
        tables[name] = text_table((*about["places"], *about["columns"]), about["align"], rows)
    if results.is_stored(LEARNING):
        tables[LEARNING] = learning_table(numbers)
    return tables | finding_tables(numbers) | dict(_other_tables(results))


def who_earns_table(numbers: Mapping[str, NamedEstimate]) -> Table:
    """Return one-year survival under the plan and its baselines, and their differences, for each incentive."""
    lines = {
        f"{MONITORING_ONLY}, %": "holds-alone",
        f"{UKRAINE_ALONE}, %": "holds-ukraine-acts",
        "the plan, %": "holds",
        "partners’ contribution, points": "added",
        "gain over monitoring only, points": "gained",
    }
    types = {"marginally": (), "hardly": ("hardly",), "strongly": ("strongly",)}
    rows = (
        [
            label,
            *(_posterior(numbers, "frameworks", key, *further, PLAN) for further in types.values()),
        ]
        for label, key in lines.items()
    )
    heads = (f"one-year survival ({INTERVAL})", *(INCENTIVES[each] for each in types))
    return text_table(heads, "l" * len(heads), rows)


def all_assumptions_table(numbers: Mapping[str, NamedEstimate]) -> Table:
    """Return the main results over the calibrated parameter sets, beside those with all assumptions varied."""
    lines = {
        "partners’ contribution, points": ("added", "contribution"),
        "gain over monitoring only, points": ("gained", "gain"),
        "direct war per year, %": ("war", "war"),
    }
    rows = (
        [
            label,
            _posterior(numbers, "frameworks", calibrated, PLAN),
            *(
                _with_range(numbers.get(name_of(ALL_ASSUMPTIONS, kind, whole)))
                for kind in ("range", "median")
            ),
        ]
        for label, (calibrated, whole) in lines.items()
    )
    heads = (
        f"mean ({INTERVAL})",
        "calibrated parameters varied",
        "all assumptions varied",
        "median, all varied",
    )
    return text_table(heads, "llll", rows)


def guesses_table(numbers: Mapping[str, NamedEstimate]) -> Table:
    """Return the posterior means of every framework with their 90% intervals, the baselines and the plan first."""
    columns = {
        "lasts a year, %": "holds",
        "partners’ contribution, points": "added",
        "direct war per year, %": "war",
    }
    unbound = (OBSERVE_ONLY, UKRAINE_ACTS, "none")
    rows = []
    fair = (name for name in listed_frameworks() if not caveats([name]))
    for name in dict.fromkeys((OBSERVE_ONLY, UKRAINE_ACTS, PLAN, *fair)):
        cells = [
            _posterior(numbers, "frameworks", key, name) if key == "holds" or name not in unbound else ""
            for key in columns.values()
        ]
        rows.append([name, *cells])
    return text_table(("framework", *columns), "llll", rows)


def united_states_table(numbers: Mapping[str, NamedEstimate]) -> Table:
    """Return the posterior means for every role of the United States with their 90% intervals."""
    columns = {
        "lasts a year, %": ("holds",),
        "change, points": ("more",),
        "change with a high incentive": ("more", "strongly"),
        "direct war per year, %": ("war",),
    }
    rows = (
        [
            words,
            *(
                "" if (key[0], name) == ("more", "agreed") else _posterior(numbers, UNITED_STATES, *key, name)
                for key in columns.values()
            ),
        ]
        for name, words in WORDING[UNITED_STATES].items()
    )
    return text_table(("the United States", *columns), "pllll", rows)


def _posterior(numbers: Mapping[str, NamedEstimate], study: str, *parts: str) -> str:
    """Return a posterior mean as ``86 (62 to 96)``; a dash if its study is not stored."""
    return _with_range(numbers.get(name_of(study, POSTERIOR, *parts)))


def _with_range(found: NamedEstimate | None) -> str:
    return "{percent} {percent_range}".format_map(texts_of(found)).rstrip() if found else "–"


def _rows(file: Path | BytesIO) -> list[dict[Any, Any]]:
    return pd.read_csv(file, dtype={"value": str}).fillna({"violator": ""}).to_dict("records")


def _between(row: Row, value: str, low: str = "", high: str = "") -> str:
    """Format a CSV row's value with its interval, or return an empty string if the value is missing."""
    names, digits = (value, low or f"{value}_low", high or f"{value}_high"), _digits(row)
    value, low, high = (typeset(float(row[name]), digits) for name in names)
    return "" if pd.isna(row[names[0]]) else f"{value} [{low}, {high}]"


def _digits(row: Row) -> int:
    return 0 if abs(row.get("target_high", 0)) >= 100 else 2


def _other_tables(results: PaperResults) -> Iterator[tuple[str, Table]]:
    """Yield the name and table of each stored validation, directional-test and sensitivity result."""
    rows: list[tuple[str, ...]] = []
    if results.is_stored(VALIDATION):
        folder = results.folder(VALIDATION)
        for row in validation_rows(folder, "patterns").to_dict("records"):
            low, high = (typeset(row[end], _digits(row)) for end in ("target_low", "target_high"))
            target = f"{low} to {high}" + ("" if row["unit"] in DIMENSIONLESS_UNITS else f" {row['unit']}")
            ours = _between(row, "ours", "low", "high")
            drawn = _between(row, "median", "post_low", "post_high")
            rows.append((row["pattern"], row["what"], target, ours, drawn, row["use"], MET[row["verdict"]]))
        heads = ("", "pattern", "target", "default", "posterior", "use", "")
        yield VALIDATION, text_table(heads, "lplllll", rows)
        rows = []
        for row in validation_rows(folder, "other-ceasefires").to_dict("records"):
            observed = " to ".join(dict.fromkeys(short(row[f"observed_{end}"]) for end in ("low", "high")))
            value, low, high = (
                "later" if row[key] == math.inf else short(row[key]) for key in ("ours", "low", "high")
            )
            ours = f"{value} [{low}, {high}]"
            met = "met" if row["verdict"] == "inside" else "missed"
            rows.append(
                (
                    row["what"],
                    observed + ("" if row["unit"] in DIMENSIONLESS_UNITS else f" {row['unit']}"),
                    ours,
                    met,
                )
            )
        yield f"{VALIDATION}.others", text_table(("cease-fire", "observed", "model", ""), "plll", rows)
    if results.is_stored(SIGNS):
        rows = [
            (
                row["name"],
                row["expected"],
                row["violator"],
                _between(row, "difference", "low", "high"),
                row["verdict"].lower(),
            )
            for row in _rows(results.folder(SIGNS) / "signs.csv")
        ]
        yield (
            SIGNS,
            text_table(("prediction", "expected", "violator", "difference", "verdict"), "lllll", rows),
        )


def claims_table(verdicts: Mapping[str, Verdict], numbers: Mapping[str, NamedEstimate]) -> Table:
    """Return a table of every claim with its topic, condition, numbers and verdict."""
    rows = []
    for number, each in enumerate(verdicts.values(), start=1):
        names = each.looked_at if each.verdict != ABSENT else ()
        values = "; ".join(f"{name} = {with_interval(numbers[name])}" for name in names)
        case = f", case {each.case} of {each.cases}" if each.verdict == HOLDS and each.cases > 1 else ""
        rows.append((f"C{number}", each.about, each.when, values, each.verdict + case))
    return text_table(("", "claim", "condition", "numbers", "verdict"), "lpppl", rows)
