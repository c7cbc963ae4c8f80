"""Released functions that format stored results as folded Markdown tables. The findings page now links CSV files."""

from __future__ import annotations

import math
import tomllib
from collections.abc import Mapping, Sequence
from functools import partial
from operator import itemgetter
from pathlib import Path

import pandas as pd

from analysis.estimation.arms import YEAR
from analysis.estimation.quantity_text import describe_period
from analysis.estimation.reported import ENDS
from analysis.formats.point_columns import Row, places
from analysis.formats.tables import Columns, Table, text_table
from analysis.wording.labels import describe_incentive
from ceasefire.publishing.paper.plan import (
    DRIVERS,
    OTHERS,
    SIGNS,
    TALKS,
    VALIDATION,
    PaperResults,
)
from ceasefire.publishing.paper.selections import INCENTIVES
from ceasefire.publishing.paper.table_numbers import main_drivers
from environment.support.formatting import between, estimated, fixed, short

MOST_DRIVERS = 10
"""The number of parameters listed in the table of sensitivity indices."""
FIXED = "## Results at fixed parameters\n\nThese runs do not draw calibrated parameter sets."


def folded(summary: str, text: str) -> str:
    """Wrap Markdown in a collapsible HTML ``details`` element."""
    return f"<details><summary>{summary}</summary>\n\n{text}\n\n</details>"


def folded_table(summary: str, rows: Sequence[Row], columns: Columns) -> str:
    """Return a Markdown table inside a collapsible element."""
    body = Table.by_row(rows, columns).body
    escaped = [[str(text).replace("|", "\\|") for text in row] for row in body]  # a bar begins a column
    return folded(summary, text_table([*columns], "l", escaped).text("github"))


def sections(results: PaperResults, sentences: Mapping[str, str] | None = None) -> list[str]:
    """Return a Markdown section for each stored result, ending with the command that produces it.

    Parameters
    ----------
    sentences
        By the name of a result, a finding that stands below the heading of its section.
    """
    calibrated: list[str] = []
    at_fixed: list[str] = []
    for name in filter(results.is_stored, SECTIONS):
        heading, body = SECTIONS[name](results.folder(name)).split("\n\n", 1)
        parts = (heading, (sentences or {}).get(name), body, f"From `{results.at_default().command(name)}`.")
        (at_fixed if name in OTHERS else calibrated).append("\n\n".join(filter(None, parts)))
    return [*calibrated, FIXED, *at_fixed] if at_fixed else calibrated


def _study_section(folder: Path, rows: Sequence[Row], columns: Columns, note: str) -> str:
    """Return a Markdown section with a study's title and question, a table of its design points, and a note."""
    study = tomllib.loads((folder / "study.toml").read_text("utf-8"))
    where: Columns = {
        key.replace("framework.", "").replace("_", " ").replace(".", ", "): partial(_place, key)
        for key in places(rows[0])
    }
    shown = folded_table(f"{len(rows)} design points", rows, {**where, **columns})
    return f"### {study['title']}\n\n{study['question']}\n\n{shown}\n\n{note.format(runs=int(study['runs']))}"


def _place(key: str, row: Row) -> str:
    """Format a swept parameter's value, writing "a|b" as "a or b"."""
    return places(row)[key].replace("|", " or ")


def points_section(folder: Path) -> str:
    """Return a Markdown section with survival and major attacks at each design point of a stored study."""
    headline = pd.read_csv(folder / "headline.csv", dtype={"value": str})
    violators = ", ".join(INCENTIVES[name] for name in dict.fromkeys(headline["violator"]))
    days = float(headline["days"].max()) if "days" in headline else YEAR
    columns = {
        f"lasts {describe_period(days)}": partial(_percent, "holds"),
        "major attacks per year": partial(_with_interval, "attacks"),
    }
    rows = headline[headline["value"].notna()].to_dict("records")
    return _study_section(folder, rows, columns, f"{violators.capitalize()}; {{runs:,}} runs per row.")


def talks_section(folder: Path) -> str:
    """Return a Markdown section on how often talks agree and which packages each side accepts."""
    rows = pd.read_csv(folder / "talks.csv", dtype={"value": str}).to_dict("records")
    columns = {
        "first talks agree": partial(_percent, "agreed"),
        "agree on troops": partial(_percent, "agreed_with_troops"),
        "Ukraine accepts": partial(_percent, "accepts_ukraine_with_response"),
        "Russia accepts": partial(_percent, "accepts_russia_with_response"),
        "both accept": partial(_percent, "zone_with_response"),
    }
    note = (
        "*Accepts*: share of the packages that a party prefers to continued war. "
        "*Flexible*: `talks.red_lines=cost` and `weight.russia.aims=0`. "
        "{runs:,} negotiations a row."
    )
    return _study_section(folder, rows, columns, note)


def drivers_section(folder: Path) -> str:
    """Return a Markdown section on the parameters that explain most of an outcome's variance."""
    drivers = main_drivers(folder)
    rows = drivers.rows.head(MOST_DRIVERS).to_dict("records")
    columns: Columns = {
        "parameter": lambda row: f"`{row['parameter']}`",
        "with all interactions": partial(_with_interval, "total"),
        "alone": partial(_with_interval, "first"),
    }
    return (
        f"### What drives deterrence\n\nShares of the variance of {drivers.what} when all parameters vary over their "
        f"ranges.\n\n{folded_table(f'{len(rows)} parameters', rows, columns)}"
    )


def patterns_section(folder: Path) -> str:
    """Return a Markdown section that compares the model with each historical pattern."""
    patterns, others = (
        pd.read_csv(folder / f"{name}.csv").to_dict("records") for name in ("patterns", "other-ceasefires")
    )
    columns: Columns = {
        "pattern": itemgetter("what"),
        "target": lambda row: f"{row['target_low']:g} to {row['target_high']:g} {row['unit']}",
        "default [95%]": partial(_estimate, ("ours", "low", "high")),
        "posterior [90%]": partial(_estimate, ("median", "post_low", "post_high")),
        "use": itemgetter("use"),
        "verdict": itemgetter("verdict"),
    }
    cases: Columns = {
        "case": itemgetter("what"),
        "observed": lambda row: (
            " to ".join(dict.fromkeys(f"{row[end]:g}" for end in ("observed_low", "observed_high")))
            + f" {row['unit']}"
        ),
        "posterior": partial(_estimate, ("ours", "low", "high")),
        "verdict": itemgetter("verdict"),
    }
    fitted = f"{len(others)} comparisons with other cease-fires, to which nothing was fitted"
    return "\n\n".join(
        [
            "### The model against the evidence",
            "[Validation](validation.md) explains how each pattern was used and which ones the model misses.",
            folded_table(f"{len(patterns)} patterns", patterns, columns),
            folded_table(fitted, others, cases),
        ]
    )


def signs_section(folder: Path) -> str:
    """Return a Markdown section that counts the directional tests by verdict and lists the failed ones."""
    from analysis.evidence.signs import OUTCOMES

    tests = pd.read_csv(folder / "signs.csv")
    verdicts = tests["verdict"].str.lower()
    counts = ", ".join(f"{number} {verdict}" for verdict, number in verdicts.value_counts().items())
    parts = [f"### Predictions of theory\n\nOf {len(tests)} directional tests: {counts}."]
    wrong = tests[verdicts == "wrong"].to_dict("records")
    if wrong:
        columns: Columns = {
            "prediction": itemgetter("name"),
            "violator": lambda row: describe_incentive(row["violator"], drawn=False),
            "outcome": lambda row: OUTCOMES[row["outcome"]][0],
            "expected": itemgetter("expected"),
            "difference": partial(_estimate, ("difference", "low", "high")),
        }
        parts.append("[Validation](validation.md) explains those in the wrong direction.")
        parts.append(folded_table(f"{len(wrong)} in the wrong direction", wrong, columns))
    return "\n\n".join(parts)


def _estimate(names: Sequence[str], row: Row) -> str:
    """Format a value with its interval, writing "later" for a time beyond the simulated period."""
    value, low, high = ("later" if row[name] == math.inf else short(row[name]) for name in names)
    return "-" if pd.isna(row[names[0]]) else f"{value} [{low}, {high}]"


def _with_interval(name: str, row: Row) -> str:
    return estimated(row[name], row[f"{name}_low"], row[f"{name}_high"], 2)


def _percent(name: str, row: Row) -> str:
    value, low, high = (100 * row.get(name + end, math.nan) for end in ENDS)
    return f"{fixed(value, 1)}% {between(low, high, 1)}".rstrip()


SECTIONS = {
    "first-month": points_section,
    "margins": points_section,
    "modules": points_section,
    DRIVERS: drivers_section,
    TALKS: talks_section,
    VALIDATION: patterns_section,
    SIGNS: signs_section,
}
"""The function that formats each kind of stored result, by the result's name in ``paper.toml``."""
