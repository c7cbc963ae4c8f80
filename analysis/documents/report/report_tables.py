"""The tables of a report: what happens, effects, price, endings, talks, the design, and any other of the folder."""

from __future__ import annotations

import csv
import io
import math
import tomllib
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Any

import pandas as pd

from analysis.documents.numbers import NUMERAL, Number, Selector, part_of
from analysis.documents.report.report_data import ReportData, groups_of, typical_points
from analysis.documents.tables import MOST_ROWS, Cell, Table, joined, place_columns, places, text_table
from analysis.effects.deterrence import arms_by_point, as_improvements, has_parts, missing_interval_note
from analysis.effects.spread import notable_runs
from analysis.estimates import proportion
from analysis.figures.sweep import MONITORS_ALONE
from analysis.quantities import ENDS, HEADLINE, Quantity, describe_key, describe_period, improvement_sign
from analysis.survival.curves import CAUSES, TITLES
from environment.errors import CeasefireError
from environment.formatting import fixed
from experiments.design import FULL, OBSERVE_ONLY
from experiments.folder import RUNS, describe_damage
from experiments.keys import VIOLATORS
from experiments.progress import if_long

OWN = "report/tables/"
"""Where the tables of a report stand in a results folder."""
DECLARED = tomllib.loads(Path(__file__).with_suffix(".toml").read_text("utf-8"))
ENDINGS = {**{cause: TITLES[cause] for cause in CAUSES}, "survived": "held"}
BEFORE = "_before"
"""Ends the names of columns about observe-only."""
SIDES = {"": "framework", BEFORE: MONITORS_ALONE}
"""What stands above the columns of each arm."""
NOTE = (
    "Attacks, violence and the risk of war are counted until the cease-fire ends. The risk of war is the sum of the "
    "chances run; with monitors alone (observe-only) nobody is bound to answer, so it is 0. Attacks are expanded "
    "attacks. Violence is that while the cease-fire holds; 100% is open war on the whole line."
)
OTHER_TABLES = ("effect.csv", "headline.csv", "talks.csv", "points.csv")
"""Files of a folder that have tables of their own, and the points of a sample, which are settings."""
LABELS = ("parameter", "value")
"""Columns that say where a row stands, whatever is in them."""
DIGITS = 3
"""Decimals of a number of which nothing else is known."""
MOST_FAILURES = 20


@dataclass(frozen=True)
class Column:
    """A measured column of a table.

    Parameters
    ----------
    key
        Column of the frame; the number's value, and its part of the number's name.
    head
        What stands above it.
    what
        A sentence, with ``{outcome}``, ``{framework}`` and ``{at}`` filled in.
    digits, unit
        As of `Number`.
    interval
        Columns of the interval, if it has one.
    stored
        Whether the column is one of the stored file, rather than of the report's own table.
    optional
        Whether it is left out of the page where nothing is in it.
    runs
        Column of the replications that it rests on.
    percent
        Whether it is a share that is shown in per cent, with two decimals fewer.
    likely
        Whether its interval is a likely range.
    group
        Neighbours of one group stay together on a page.
    """

    key: str
    head: str
    what: str
    digits: int = 2
    unit: str = ""
    interval: Sequence[str] = ()
    stored: bool = False
    optional: bool = False
    runs: str = "runs"
    percent: bool = False
    likely: bool = False
    group: str = ""


def columns_of(table: str, **usual: Any) -> list[Column]:
    """The columns of a table in report_tables.toml."""
    return [Column(key, **usual | fields) for key, fields in DECLARED["columns"][table].items()]


def report_tables(data: ReportData) -> list[Table]:
    """The tables of what was measured, of single runs and of the design."""
    others = filter(None, (single_runs_table(data), failures_table(data)))
    return [*measured_tables(data), *others, design_table(data)]


def measured_tables(data: ReportData) -> list[Table]:
    """The tables whose numbers are calculated from runs or read from the folder's own files."""
    if data.stored.sampled:
        return csv_tables(data)
    if data.talks is not None:
        return [*talks_tables(data, data.talks), *effect_tables(data), *csv_tables(data)]
    return [*headline_tables(data), *effect_tables(data), *csv_tables(data)]


# -- numbers in tables -----------------------------------------------------------------------------


def number_table(
    heads: Sequence[str],
    labels: Iterable[Iterable[str]],
    numbers: Sequence[Sequence[Number | None]],
    frame: pd.DataFrame,
    *,
    measured: int,
    intervals: bool = True,
    likely: bool = False,
    groups: Sequence[str] = (),
    **about: str,
) -> Table:
    """A table with words at the left and named numbers at the right; a dash stands for a number that is undefined.

    Parameters
    ----------
    labels, numbers
        Of each row that is shown.
    frame
        All rows.
    measured
        How many columns hold numbers.
    intervals, likely
        Whether cells show the intervals, and whether these are likely ranges.
    groups
        As of `Table`.
    about
        ``name``, ``title`` and ``caption``.
    """

    def cell(number: Number | None) -> Cell:
        if number is None:
            return Cell("-")
        shown = number.shown
        doubt = (
            f"({shown.interval[1:-1].replace(',', ' to')})" if likely and shown.interval else shown.interval
        )
        return Cell(f"{shown.text} {doubt if intervals else ''}".strip(), number.name)

    rows = tuple((*map(Cell, texts), *map(cell, own)) for texts, own in zip(labels, numbers, strict=True))
    align = "l" * (len(heads) - measured) + "r" * measured
    known = tuple(number for row in numbers for number in row if number is not None)
    return Table(tuple(heads), rows, align, frame=frame, numbers=known, groups=tuple(groups), **about)


def measured_table(
    data: ReportData,
    frame: pd.DataFrame,
    columns: Sequence[Column],
    *,
    file: str = "effect.csv",
    prefix: str = "",
    violator: str = "",
    single_runs: bool = True,
    intervals: bool = True,
    **about: str,
) -> Table:
    """A table of measured columns, one row a design point, each number registered.

    Parameters
    ----------
    frame
        Rows with `point`, `framework`, each parameter and the columns; `outcome` and `runs` where it has them.
    file
        File of the results folder that has the columns marked as stored.
    prefix
        Begins the names of the columns in the names of the numbers.
    violator
        Type of violator that the runs are of; empty for the study's own.
    single_runs
        Whether the runs of a design point and of its observe-only replay its numbers; else the sweep does.
    intervals, about
        As of `number_table`.
    """
    shown = [each for each in columns if not each.optional or frame[each.key].notna().any()]
    rows = frame.head(MOST_ROWS).to_dict("records")

    def number(row: Mapping[Any, Any], column: Column) -> Number | None:
        if pd.isna(row[column.key]):
            return None
        low, high = (row[key] for key in column.interval) if column.interval else (math.nan, math.nan)
        where, framework = places(row), str(row["framework"])
        outcome = describe_key(str(row.get("outcome")))
        source = {"framework": framework} if file == "effect.csv" else {}
        source |= where
        source |= {"outcome": str(row["outcome"])} if "outcome" in row else {}
        names = (data.distinct_names.get(each, each[1]) for each in where.items())
        point, replay = int(row["point"]), dict[str, Any]()
        if single_runs:
            replay["replay"] = data.commands.single_runs(groups_of(data, point, violator))
        return data.number(
            (prefix + column.key, *names), row[column.key],
            Selector(file if column.stored else f"{OWN}{about['name']}.csv", tuple(source.items()), column.key),
            low=low, high=high, digits=column.digits, unit=column.unit, runs=int(row[column.runs]),
            what=column.what.format(outcome=outcome, framework=f"“{data.title_at(point)}”", at=place_words(data, row)),
            in_percent=column.percent, **replay,
        )  # fmt: skip

    varied, frame = data.study.varied(), joined(frame)
    keys = [key for key in ("framework", "parameter", "value", "outcome", "runs") if key in frame]
    keys += [key for column in columns for key in (column.key, *column.interval)]
    return number_table(
        [*map(describe_key, varied), *(column.head for column in shown)],
        [_titled(data, row).values() for row in rows],
        [[number(row, column) for column in shown] for row in rows], frame[[*dict.fromkeys(keys)]],
        measured=len(shown), intervals=intervals, likely=any(column.likely for column in shown),
        groups=[column.group or column.key for column in shown], **about,
    )  # fmt: skip


def _titled(data: ReportData, row: Mapping[Any, Any]) -> dict[str, str]:
    where = places(row)
    return where | ({"framework": data.title_at(int(row["point"]))} if "framework" in where else {})


def place_words(data: ReportData, row: Mapping[Any, Any]) -> str:
    """What is varied and its value in words, a framework by its title."""
    return ", ".join(
        f"“{value}”" if key == "framework" else f"{describe_key(key)} {value}"
        for key, value in _titled(data, row).items()
    )


# -- what happens ----------------------------------------------------------------------------------


def headline_tables(data: ReportData) -> Iterator[Table]:
    """A table for the study's own violator, then one for every other type that was run."""
    headline = data.headline
    year = describe_period(float(headline["days"].max())) if len(headline) else ""
    for violator in VIOLATORS if len(headline) else ():
        rows = headline[headline["violator"] == violator]
        if rows.empty:
            continue
        further = violator if violator in data.study.further_violators() else ""
        yield measured_table(
            data, beside_observe_only(rows), [*_headline_columns(rows, year)],
            name=f"headline-{further}" if further else "headline",
            title=f"What happens: a {violator} motivated violator",
            caption=data.caption(NOTE), prefix=f"{further}-" if further else "", violator=further,
        )  # fmt: skip


def beside_observe_only(rows: pd.DataFrame, more: Sequence[str] = ()) -> pd.DataFrame:
    """One row a design point, the measures of its observe-only beside its own; `more` are further ones of its own."""
    full = rows[rows["arm"] != OBSERVE_ONLY]
    names = {each.key + end: each.key + BEFORE + end for each in HEADLINE if each.key in rows for end in ENDS}
    alone = rows[rows["arm"] == OBSERVE_ONLY].set_index("baseline")[[*names]].rename(columns=names)
    beside = alone.reindex(full["baseline"]).set_axis(full.index)
    further = [key + end for key in more for end in ENDS]
    return pd.concat(
        [full[["framework", *place_columns(full), "point", "runs", *names, *further]], beside], axis=1
    ).reset_index(drop=True)


def _headline_columns(rows: pd.DataFrame, year: str) -> Iterator[Column]:
    def column(measure: Quantity, side: str, arm: str) -> Column:
        text, key = measure.words.format(year=year).removeprefix("the "), measure.key + side
        what = f"{text[0].upper()}{text[1:]}, under {arm} ({{at}})"
        head = DECLARED["headline"][measure.key].format(year=year, arm=SIDES[side])
        digits = max(measure.digits, 1 if measure.key == "war" else 0) + (2 if measure.percent else 0)
        return Column(
            key, head, what, digits, interval=(f"{key}_low", f"{key}_high"), percent=measure.percent, group=measure.key
        )  # fmt: skip

    for measure in HEADLINE:
        if measure.key in rows:
            if measure.key != "war":
                yield column(measure, BEFORE, "observe-only")
            yield column(measure, "", "{framework}")


# -- effects ---------------------------------------------------------------------------------------


def effect_tables(data: ReportData) -> list[Table]:
    """All tables of measured effects, the main one first."""
    outcomes = data.study.outcomes
    if data.talks is not None:
        return [*_other_effects(data, outcomes)]
    split = "general + immediate + denial = effect." if has_parts(data.primary) else ""
    effect = (
        f"Outcome: {describe_key(outcomes[0])}. Effect = 1 - mean under the framework / mean under observe-only, on "
        f"the same draws; {split}"
    )
    days = "Days held: mean days to the ending, within the horizon. Added risk: difference of the risks of direct war."
    return [
        measured_table(
            data, data.primary, columns_of("effect"), name="effect", title="Deterrence effect and its parts",
            caption=data.caption(f"{effect.strip()} {missing_interval_note(data.primary)}".strip()),
        ),
        measured_table(
            data, data.primary, columns_of("cost"), name="cost", title="Time gained and the added risk of direct war",
            caption=data.caption(days),
        ),
        endings_table(data),
        *_other_effects(data, outcomes[1:]),
    ]  # fmt: skip


def _other_effects(data: ReportData, outcomes: Sequence[str]) -> Iterator[Table]:
    """The effects on the other outcomes, each a table of its own."""
    control = "observe-only" if data.talks is None else "the same talks without guarantees on the table"
    for outcome in outcomes:
        rows, change = data.effects[data.effects["outcome"] == outcome].reset_index(drop=True), "fall"
        if rows["effect"].isna().all():
            continue
        columns = columns_of("effect" if data.talks is None else "talks-effect")
        if data.talks is None and improvement_sign(outcome) < 0:
            rows, change = as_improvements(rows), "rise"
            turned = "With the sign turned, so that a rise is above 0: "
            columns = [replace(each, stored=False, what=turned + each.what) for each in columns]
        yield measured_table(
            data, rows, columns, name=f"effect-{outcome.replace('_', '-')}", title=f"Effect on {describe_key(outcome)}",
            caption=data.caption(f"An effect above 0 is a {change} against {control}, on the same draws."),
            prefix=f"{outcome}-",
        )  # fmt: skip


def endings_table(data: ReportData) -> Table:
    """How cease-fires end: shares under the framework and under observe-only, each with Wilson's interval."""
    columns = []
    for side, arm in (("", "{framework}"), (BEFORE, "observe-only")):
        for ending, title in ENDINGS.items():
            verb = "lasted to the horizon" if ending == "survived" else f"ended in {title}"
            what = f"Share of cease-fires that {verb} under {arm} ({{at}})"
            key = ending + side
            interval = (f"{key}_low", f"{key}_high")
            column = Column(
                key, f"{title} (%), {SIDES[side]}", what, 3, interval=interval, runs=f"runs{side}"
            )
            columns.append(replace(column, percent=True, group=SIDES[side]))
    caption = "Shares of all complete runs within the horizon; "
    caption += "intervals (Wilson's) are in endings.csv and numbers.json."
    return measured_table(
        data, _shares_of_endings(data), columns, name="endings", title="How cease-fires end",
        caption=data.caption(caption), intervals=False,
    )  # fmt: skip


def _shares_of_endings(data: ReportData) -> pd.DataFrame:
    """One row a design point: the share of each ending in both arms, with its interval."""
    arms, rows = arms_by_point(data.runs[["status", "arm", "point", "baseline", "ending"]]), []
    points = data.primary[["framework", *place_columns(data.primary), "point"]].to_dict("records")
    for row in if_long(points, "counting endings", "point"):
        for side, arm in (("", FULL), (BEFORE, OBSERVE_ONLY)):
            endings = arms[row["point"]][arm]["ending"]
            row[f"runs{side}"] = len(endings)
            for ending in ENDINGS:
                share = proportion(int((endings == ending).sum()), len(endings))
                ends = zip(ENDS, (share.value, share.low, share.high), strict=True)
                row |= {ending + side + end: value for end, value in ends}
        rows.append(row)
    return pd.DataFrame(rows)


def talks_tables(data: ReportData, talks: pd.DataFrame) -> Iterator[Table]:
    """The tables of a study of talks."""
    for name, about in DECLARED["talks"].items():
        columns = [
            replace(column, interval=(f"{column.key}_low", f"{column.key}_high"))
            for column in columns_of(name, stored=True)
        ]
        caption = data.caption(about["caption"])
        yield measured_table(
            data, talks, columns, file="talks.csv", name=name, title=about["title"], caption=caption
        )


# -- the design, single runs and failures ----------------------------------------------------------


def design_table(data: ReportData) -> Table:
    """How much was run: design points, pairs, runs, failures, and the threshold in closed form."""
    unit = "courses" if data.talks is not None else "paired replications"
    values = {
        "points": len(data.study.rows()),
        "pairs": data.pairs[0],
        "runs": len(data.runs),
        "failed": data.failed,
        "shards": sum(name.startswith(RUNS + "/") for name in data.stored.entries),
        "seed": float(data.stored.seed),
        "threshold": data.theory.threshold if data.theory else None,
    }
    rows = []
    for key, value in values.items():
        if value is not None:
            head, what = (text.format(unit=unit) for text in DECLARED["design"][key])
            exact = key != "threshold"  # counts and the seed, whatever their size
            source = Selector(f"{OWN}design.csv", (("name", key),), "value")
            number = data.number((key,), value, source, what=what, digits=0 if exact else 3)
            rows.append((key, head, replace(number, value=value) if exact else number))
    names, heads, numbers = zip(*rows, strict=True)
    frame = pd.DataFrame({"name": names, "what": heads, "value": [number.value for number in numbers]})
    return number_table(
        ("what", "value"), [(head,) for head in heads], [[number] for number in numbers], frame, measured=1,
        name="design", title="The design in numbers", caption=data.caption(),
    )  # fmt: skip


def single_runs_table(data: ReportData) -> Table | None:
    """The single runs that the figure of the spread marks, each with the command that replays it."""
    points = typical_points(data) if data.talks is None and not data.stored.sampled else []
    if not points:
        return None
    arms, outcome = points[-1], data.study.outcomes[0]
    groups = groups_of(data, int(arms.row["point"]))
    commands = dict(zip(("control", "treated"), map(data.commands.runs.get, groups), strict=False))
    rows = []
    for number, run in enumerate(notable_runs(arms.full, arms.control, outcome), 1):
        command = commands.get(run.arm)  # none where only the study is left to derive it from
        replay = f"{command} --replication {run.replication}" if command else "-"
        rows.append((str(number), run.words, str(run.replication), fixed(run.value, 2), replay))
    return text_table(
        ("run", "why", "replication", describe_key(outcome), "replay"), "lllll", rows, name="single-runs",
        title="Single runs worth a look", caption=data.caption(f"At {place_words(data, arms.row)}."),
    )  # fmt: skip


def failures_table(data: ReportData) -> Table | None:
    """The failed runs, the first ones with the command that replays each; None if none failed."""
    failed = data.runs[data.runs["status"] == "failed"].sort_values(["arm", "point", "replication"])
    if failed.empty:
        return None
    frame = failed[["arm", "point", "replication", "error", "command"]].astype(object)
    frame = frame.where(frame.notna(), "")
    shown = frame.head(MOST_FAILURES).map(
        lambda value: str(int(value) if isinstance(value, float) else value)
    )
    caption = f"{len(failed)} of {len(data.runs)} runs failed and are left out with their pairs."
    rows = shown.to_numpy().tolist()
    table = text_table([*frame], "lllll", rows, "failures", "Failed runs", caption)
    return replace(table, frame=frame)


# -- any other table of the folder -----------------------------------------------------------------


def csv_tables(data: ReportData) -> list[Table]:
    """A table for every further file of comma-separated values that the ledger names.

    Errors
    ------
    CeasefireError
        If one is not what the ledger says.
    """
    tables = []
    for name, entry in sorted(data.stored.entries.items()):
        elsewhere = name in OTHER_TABLES and not (name == "effect.csv" and data.stored.sampled)
        if "/" in name or not name.endswith(".csv") or elsewhere:
            continue
        fault = describe_damage(data.stored.folder, entry)
        if fault:
            raise CeasefireError(f"{data.stored.folder / name} {fault}")
        tables.append(csv_table(data, name, (data.stored.folder / name).read_text("utf-8")))
    return tables


def csv_table(data: ReportData, name: str, text: str) -> Table:
    """A table of any file: columns of words at the left, every other cell a number with a name."""
    rows = list(csv.DictReader(io.StringIO(text)))
    every = list(rows[0]) if rows else next(csv.reader(io.StringIO(text)), ["(empty)"])
    repeated = set()  # columns that repeat what `value` says
    if {*LABELS} <= {*every}:
        repeated = {key for _, full in data.study.columns() for key in full}
    heads = [
        head
        for head in every
        if head not in repeated and (head not in LABELS or any(row[head] for row in rows))
    ]
    known = (*LABELS, *data.study.varied())
    labels = [
        head
        for head in heads
        if head in known or not all(not row[head] or NUMERAL.fullmatch(row[head]) for row in rows)
    ]
    bounds = {f"{head}_{end}" for head in heads for end in ("low", "high")}
    values = [head for head in heads if head not in labels and head not in bounds]
    names = {tuple(part_of(row[label]) for label in labels if row[label]) for row in rows}
    if len(names) < len(rows) or not labels:  # then the number of a row names it
        labels = []
    stem = name.removesuffix(".csv")

    def number(row: Mapping[str, str], column: str, place: Sequence[str]) -> Number | None:
        cell = row[column]
        if not cell:
            return None
        low, high = (float(row.get(column + end) or "nan") for end in ENDS[1:])
        return data.number(
            (f"{stem}-{column}", *filter(None, place)), float(cell),
            Selector(name, tuple((label, row[label]) for label in labels), column),
            low=low, high=high, digits=0 if float(cell).is_integer() and "." not in cell else DIGITS,
            what=f"{column} of {', '.join(place)} in {name}", runs=data.pairs[0],
        )  # fmt: skip

    shown = rows[:MOST_ROWS]
    where = [[row[label] for label in labels] or [str(place)] for place, row in enumerate(shown, 1)]
    numbers = [
        [number(row, column, place) for column in values] for row, place in zip(shown, where, strict=True)
    ]
    return number_table(
        [*(labels or ["row"]), *values], where, numbers, pd.DataFrame(rows, columns=every), measured=len(values),
        name=stem, title=f"From {name}", caption=data.caption(f"As {name} of the results folder has it."),
    )  # fmt: skip
