"""The current findings as a page of Markdown: a few sentences first, the tables that they rest on folded below.

Every number comes from stored runs, and every sentence is a claim of the paper that its numbers have chosen
(`paper/claims.toml`): page, README and paper say the same. The four `STUDIES` are enough for a page.
Further tables come from the files that other commands have stored.
"""

from __future__ import annotations

import math
import tomllib
from collections.abc import Mapping, Sequence
from functools import partial
from operator import itemgetter
from pathlib import Path
from typing import TYPE_CHECKING, Any

import pandas as pd

from analysis.documents.paper.exhibits import (
    all_assumptions_table,
    guesses_table,
    united_states_table,
    who_earns_table,
)
from analysis.documents.paper.learning import learning_table
from analysis.documents.paper.paper_numbers import UNITED_STATES, main_drivers
from analysis.documents.paper.plan import (
    AGREED_PLAN,
    ALL_ASSUMPTIONS,
    DRIVERS,
    INCENTIVES,
    LEARNING,
    OTHERS,
    SIGNS,
    TALKS,
    VALIDATION,
    PaperResults,
    point_at,
    table_of,
)
from analysis.documents.paper.working_paper import Paper
from analysis.effects.deterrence import PARTS
from analysis.estimates import CONFIDENCE
from analysis.figures.estimates import NAME, draw_estimates
from analysis.quantities import (
    ENDS,
    HEADLINE,
    KEPT,
    QUANTITIES,
    YEAR,
    Quantity,
    describe_incentive,
    describe_period,
    format_measure,
)
from analysis.results import Results
from analysis.tables import Columns, Row, Table, place_text, places, text_table
from environment.formatting import between, estimated, fixed, short
from environment.parameters import VIOLATORS
from experiments.design import FULL, OBSERVE_ONLY
from experiments.identity import SEMANTICS
from experiments.scenario import UKRAINE_ACTS
from packaging_support.names import former_names

HEADLINE_BEGINS, HEADLINE_ENDS = "<!-- headline figures -->", "<!-- end of headline figures -->"
"""Marks in a README before and after the answer."""
STUDIES = ("frameworks", "reliability", "doubts", UNITED_STATES)
"""The studies of the paper that the page needs."""
TEXTS: Mapping[str, Any] = tomllib.loads(Path(__file__).with_suffix(".toml").read_text("utf-8"))
MOST_DRIVERS = 10
"""Parameters of the table of drivers."""
TABLES = {
    "who-earns": who_earns_table,
    ALL_ASSUMPTIONS: all_assumptions_table,
    LEARNING: learning_table,
    UNITED_STATES: united_states_table,
}
PICTURE = "headline"
"""Name of the figure that stands below the answer."""


def findings_page(
    paper: Paper,
    command: str,
    figures: Mapping[str, str] | None = None,
    more: Sequence[str] = (),
    verdict: str = "",
) -> str:
    """The complete page.

    Parameters
    ----------
    paper
        The paper, or its parts from `STUDIES` alone.
    command
        The command that makes the page.
    figures
        Paths of figures relative to the page, by name; missing ones are left out.
    more
        Further sections (`sections`).
    verdict
        A further sentence for the answer.
    """
    figures = figures or {}
    frameworks, reliability = paper.studies["frameworks"], paper.studies["reliability"]
    days = float(frameworks.levels["days"].max())
    made = TEXTS["made"].format(
        command=command, version=SEMANTICS, runs=frameworks.study.runs, days=days, seed=frameworks.study.seed,
        confidence=CONFIDENCE,
    )  # fmt: skip
    parts = [
        "# Findings",
        answer(paper, verdict),
        *([f"![{TEXTS[PICTURE]}]({figures[PICTURE]})"] if PICTURE in figures else []),
        made,
        *(part for finding in TEXTS["findings"] for part in _finding(paper, finding, figures)),
        "## Limits",
        _limits(paper),
        "## Tables",
        TEXTS["reading"].format(**VIOLATORS),
        "### Every framework",
        folded("Calibrated incentive, with 90% intervals", guesses_table(paper.numbers).markdown().rstrip()),
        *_by_framework(frameworks.levels, days),
        "### The effect against reliability",
        TEXTS["effect"].format(days=days),
        folded_table("Calibrated incentive", _with_kept(reliability), EFFECT_COLUMNS),
        "### Reliability and Russia’s incentive",
        "The first row is monitoring only. At reliability 0, Ukraine is alone.",
        *_by_reliability(reliability.levels, days),
        *more,
    ]
    return "\n\n".join(parts) + "\n"


def _with_kept(stored: Results) -> list[Row]:
    """Return the effects of a study, each with the share of commitments that partners keep at its design point."""
    return [
        {**row, **table_of(stored).row(KEPT, int(row["point"])).monte_carlo.columns(KEPT)}
        for row in stored.primary.to_dict("records")
    ]


def answer(paper: Paper, verdict: str = "") -> str:
    """Return the headline: survival, the partners' contribution, the risk of direct war, and what they assume."""
    caveats = f"{paper.text('answer-likely', 'answer-whole')} {verdict}".strip()
    return f"**{paper.text('answer')}** {paper.text('answer-holds', 'answer-price')}\n\n{caveats}".rstrip()


def headline_figure(frameworks: Results) -> bytes:
    """Return the main figure of ``compare multi-tier`` as a PNG, from the same runs in the study of all frameworks."""
    runs, plan = frameworks.core_runs, point_at(frameworks, {"framework": AGREED_PLAN}, PICTURE)
    own = runs[(runs["arm"] == OBSERVE_ONLY) | ((runs["arm"] == FULL) & (runs["point"] == plan))]
    return draw_estimates(Results.from_runs(frameworks.study, own, frameworks.without_partners).wording)[
        f"{NAME}.png"
    ]


def _finding(paper: Paper, finding: Mapping[str, Any], figures: Mapping[str, str]) -> list[str]:
    """The question, its answer in one sentence, the numbers, a table or a figure, and what would change it."""
    lead, change = (paper.text(f"{finding['name']}-{part}") for part in ("lead", "change"))
    if not lead:
        return []
    parts = [f"## {finding['asks']}", f"**{lead}** {paper.text(*finding['claims'])}"]
    if "table" in finding:
        table = TABLES[finding["table"]](paper.numbers).markdown().rstrip()
        parts.append(folded(finding["folded"], table) if "folded" in finding else table)
    if finding.get("figure") in figures:
        parts.append(f"![{finding['shows']}]({figures[finding['figure']]})")
    return [*parts, f"*What would change it.* {change}"] if change else parts


def _limits(paper: Paper) -> str:
    """Return the limits as a list: those that have been measured, then those of the model's scope."""
    limits = [*map(paper.text, TEXTS["limits"]["claims"]), *TEXTS["limits"]["scope"]]
    return "\n".join(f"- {limit}" for limit in limits if limit)


def with_headline(readme: str, paper: Paper, command: str, verdict: str = "") -> str:
    """A README with the current answer between its two marks."""
    before, opening, rest = readme.partition(HEADLINE_BEGINS)
    _, closing, after = rest.partition(HEADLINE_ENDS)
    note = f"<!-- Written by `{command}` with model version {SEMANTICS}. -->"
    return f"{before}{opening}\n{answer(paper, verdict)}\n\n{note}\n{closing}{after}"


def folded(summary: str, text: str) -> str:
    """A part of the page that opens on a click."""
    return f"<details><summary>{summary}</summary>\n\n{text}\n\n</details>"


def folded_table(summary: str, rows: Sequence[Row], columns: Columns) -> str:
    """A table of Markdown that opens on a click."""
    body = Table.by_row(rows, columns).body
    escaped = [[str(text).replace("|", "\\|") for text in row] for row in body]  # a bar begins a column
    return folded(summary, text_table([*columns], "l", escaped).text("github"))


def _by_framework(headline: pd.DataFrame, days: float) -> list[str]:
    """For each type of violator a table: frameworks down, the plan and its references first; measures across."""
    columns: Columns = {
        "framework": lambda row: f"`{row['framework']}`",
        **{_head(measure, days): partial(format_measure, measure) for measure in HEADLINE},
    }
    rows = headline.drop_duplicates(["violator", "framework"])
    rows = rows.sort_values(
        "framework",
        key=lambda names: names.map({OBSERVE_ONLY: 0, UKRAINE_ACTS: 1, AGREED_PLAN: 2}).fillna(3),
        kind="stable",
    )
    return [
        folded_table(
            f"{INCENTIVES[str(violator)].capitalize()}, with Monte Carlo intervals",
            part.to_dict("records"),
            columns,
        )
        for violator, part in rows.groupby("violator", sort=False)
    ]


def _by_reliability(headline: pd.DataFrame, days: float) -> list[str]:
    """For each measure a table: reliability down, types of violator across."""
    by_place: dict[str, dict[str, Row]] = {}
    for row in headline.to_dict("records"):
        by_place.setdefault(place_text(row) or OBSERVE_ONLY, {})[row["violator"]] = row
    rows = [{"place": place, **by_violator} for place, by_violator in by_place.items()]
    types = [name for name in VIOLATORS if name in rows[0]]
    return [
        folded_table(
            _head(measure, days).capitalize(),
            rows,
            {
                "reliability": itemgetter("place"),
                **{INCENTIVES[name]: partial(_measure_of, measure, name) for name in types},
            },
        )
        for measure in HEADLINE
    ]


def _measure_of(measure: Quantity, violator: str, row: Row) -> str:
    return format_measure(measure, row[violator])


def _head(measure: Quantity, days: float) -> str:
    return str(TEXTS["heads"][measure.key]).format(year=describe_period(days))


# -- sections on the results of other commands -----------------------------------------------------


def sections(results: PaperResults, sentences: Mapping[str, str] | None = None) -> list[str]:
    """Return a section for each stored result, with its command. Those at fixed parameters follow their own heading.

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
    return [*calibrated, *[TEXTS["fixed"]] * bool(at_fixed), *at_fixed]


def _study_section(folder: Path, rows: Sequence[Row], columns: Columns, note: str) -> str:
    """What a study asks, a row a design point, and a note that ends before the number of runs."""
    study = tomllib.loads((folder / "study.toml").read_text("utf-8"))
    where: Columns = {
        key.replace("framework.", "").replace("_", " ").replace(".", ", "): partial(_place, key)
        for key in places(rows[0])
    }
    shown = folded_table(f"{len(rows)} design points", rows, {**where, **columns})
    return f"### {study['title']}\n\n{study['question']}\n\n{shown}\n\n{note.format(runs=int(study['runs']))}"


def _place(key: str, row: Row) -> str:
    """A value of a design point; two that may both apply are joined by a word."""
    return places(row)[key].replace("|", " or ")


def points_section(folder: Path) -> str:
    """How often the cease-fire holds, and expanded attacks a year, at every design point of a study."""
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
    """Who would accept what, and how many talks agree, at every design point."""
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
    """The parameters that explain most of the variance of an outcome."""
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
    """Every pattern of the evidence with its target, result and verdict."""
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
    """How many predictions of theory the model agrees with, and those that it contradicts."""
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
        parts.append("[Validation](validation.md#signs) explains those in the wrong direction.")
        parts.append(folded_table(f"{len(wrong)} in the wrong direction", wrong, columns))
    return "\n\n".join(parts)


def _estimate(names: Sequence[str], row: Row) -> str:
    """A value with its interval in few digits; a day that never comes is later."""
    value, low, high = ("later" if row[name] == math.inf else short(row[name]) for name in names)
    return "-" if pd.isna(row[names[0]]) else f"{value} [{low}, {high}]"


def _with_interval(name: str, row: Row) -> str:
    return estimated(row[name], row[f"{name}_low"], row[f"{name}_high"], 2)


def _percent(name: str, row: Row) -> str:
    value, low, high = (100 * row.get(name + end, math.nan) for end in ENDS)
    return f"{fixed(value, 1)}% {between(low, high, 1)}".rstrip()


EFFECT_COLUMNS: Columns = {
    "reliability": place_text,
    "calls responded to": lambda row: format_measure(QUANTITIES[KEPT], row),
    "effect": lambda row: estimated(row["effect"], row["low"], row["high"], 2),
    **{part if part == "denial" else f"{part} deterrence": partial(_with_interval, part) for part in PARTS},
    "pairs": lambda row: str(int(row["runs"])),
}
SECTIONS = {
    "first-month": points_section,
    "margins": points_section,
    "modules": points_section,
    DRIVERS: drivers_section,
    TALKS: talks_section,
    VALIDATION: patterns_section,
    SIGNS: signs_section,
}
"""In the order of the page, by the name that the paper has for the results."""


if not TYPE_CHECKING:
    __getattr__ = former_names(__name__)
