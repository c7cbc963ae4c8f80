"""Build a report's tables of survival, outcomes, effects, endings, talks and study design."""

from __future__ import annotations

import csv
import io
import math
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from itertools import groupby, starmap
from typing import Any, NamedTuple

import pandas as pd

from analysis.documents.report.measured_numbers import (
    BEFORE,
    DECLARED,
    OWN,
    SIDES,
    Column,
    columns_of,
    filled,
    headlines,
    stored_text,
    talks_columns,
)
from analysis.documents.report.report_data import ReportContext, groups_of, typical_points
from analysis.estimation.deterrence import (
    as_improvements,
    effects_in,
    has_parts,
    missing_interval_note,
)
from analysis.estimation.estimate_table import MONITORING_ONLY, UKRAINE_ALONE
from analysis.estimation.estimates import Estimate
from analysis.estimation.outcome_estimates import improvement_sign
from analysis.estimation.point_columns import joined, place_cells, place_columns
from analysis.estimation.quantities import HOLDS
from analysis.estimation.quantity_text import describe_period
from analysis.estimation.reported import ENDS
from analysis.estimation.spread import notable_runs
from analysis.estimation.study_tables import ending_estimates
from analysis.estimation.survival.curves import CAUSES, TITLES
from analysis.formats.table_files import csv_text
from analysis.formats.tables import MOST_ROWS, Cell, Table, text_table
from analysis.results.range_results import ranges_table
from analysis.sensitivity.robustness import alternatives_table
from analysis.wording.effect_words import outcome_note
from analysis.wording.labels import describe_value, outcome_name
from analysis.wording.named_numbers import NUMERAL, NamedEstimate, Selector, part_of
from analysis.wording.phrases import capital
from analysis.wording.setting_words import setting_label
from environment.support.formatting import BRACKETS, PARENTHESES, between, fixed
from experiments.designs.design import OBSERVE_ONLY
from experiments.running.progress import if_long
from experiments.settings.scenario import UKRAINE_ACTS
from experiments.storage.layout import is_shard

ENDINGS = {**{cause: TITLES[cause] for cause in CAUSES}, "survived": "survived"}
NOTE = (
    "Major attacks, violence and the risk of direct war are counted until the cease-fire ends. With monitoring only "
    "nobody responds, so the risk of direct war is 0. Violence of 100% is open war along the whole line."
)
LABELS = ("parameter", "value")
"""Columns that are always treated as row labels, even if their values are numeric."""
DIGITS = 3
"""The default number of decimals in the tables of further analyses."""
MOST_FAILURES = 20


def report_tables(data: ReportContext) -> list[Table]:
    """Return a report's tables of estimates, notable runs, failed runs and study design."""
    others = filter(None, (single_runs_table(data), failures_table(data)))
    return [*measured_tables(data), *others, design_table(data)]


def measured_tables(data: ReportContext) -> list[Table]:
    """Return the tables of estimates that suit the kind of study: a grid, a random sample or talks."""
    if data.stored.sampled:
        return csv_tables(data)
    if data.talks is not None:
        return [*talks_tables(data, data.talks), *effect_tables(data)]
    return [*headline_tables(data), *effect_tables(data), *csv_tables(data)]


def number_table(
    heads: Sequence[str],
    labels: Iterable[Iterable[str]],
    numbers: Sequence[Sequence[NamedEstimate | None]],
    frame: pd.DataFrame,
    *,
    measured: int,
    intervals: bool | Sequence[bool] = True,
    likely: bool = False,
    groups: Sequence[str] = (),
    **about: str,
) -> Table:
    """Return a table with text labels on the left and named numbers on the right. Missing numbers become dashes.

    Parameters
    ----------
    labels, numbers
        The cells of each displayed row.
    frame
        The complete data, for export.
    measured
        The number of numeric columns.
    intervals
        Whether to show intervals, for all columns or for each.
    likely
        Whether they are 90% intervals over parameter sets, which get round brackets.
    groups
        A group name per numeric column. A group stays together when the table is split.
    about
        The table's ``name``, ``title`` and ``caption``.
    """

    def cell(number: NamedEstimate | None, interval: bool) -> Cell:
        if number is None:
            return Cell("-")
        shown = number.shown
        brackets = between(shown.low, shown.high, shown.digits, PARENTHESES if likely else BRACKETS)
        return Cell(f"{shown.text} {brackets if interval else ''}".strip(), number.name)

    each = [intervals] * measured if isinstance(intervals, bool) else intervals
    rows = tuple(
        (*map(Cell, texts), *map(cell, own, each)) for texts, own in zip(labels, numbers, strict=True)
    )
    align = "l" * (len(heads) - measured) + "r" * measured
    known = tuple(number for row in numbers for number in row if number is not None)
    return Table(tuple(heads), rows, align, frame=frame, numbers=known, groups=tuple(groups), **about)


def measured_table(
    data: ReportContext,
    frame: pd.DataFrame,
    columns: Sequence[Column],
    *,
    prefix: str = "",
    violator: str = "",
    single_runs: bool = True,
    intervals: bool = True,
    **about: str,
) -> Table:
    """Return a table of estimates with one row per design point and a name for every number.

    Parameters
    ----------
    frame
        Rows with `point`, `framework`, each parameter and the columns; `outcome` and `runs` where it has them.
    prefix, violator, single_runs
        Passed to `analysis.documents.report.measured_numbers.Naming.measured`.
    intervals, about
        Passed to `number_table`.
    """
    shown, first = filled(frame, columns), frame.head(MOST_ROWS)
    numbers = data.naming.measured(
        first, shown, about["name"], prefix=prefix, violator=violator, single_runs=single_runs
    )
    frame = joined(frame)
    keys = [key for key in ("framework", "parameter", "value", "outcome", "runs") if key in frame]
    keys += [key for column in columns for key in (column.key, *(() if column.bare else column.interval))]
    keys += [key for column in columns for key in column.interval]
    return number_table(
        [*map(setting_label, data.study.varied()), *(column.head for column in shown)],
        [[*starmap(describe_value, data.naming.titled(row).items())] for row in first.to_dict("records")],
        [[None if math.isnan(each.value) else each for each in row] for row in numbers],
        frame[[*dict.fromkeys(keys)]],
        measured=len(shown),
        intervals=[intervals and not column.bare for column in shown],
        likely=any(column.likely for column in shown),
        groups=[column.group or column.key for column in shown],
        **about,
    )


def place_words(data: ReportContext, row: Mapping[Any, Any]) -> str:
    """Describe a row's design point in words, such as "reliability 0.5"."""
    return data.naming.place_words(row)


POSTERIOR_TABLE, GAIN = "likely", "gain"
"""Names of the tables with 90% intervals over parameter sets and with Monte Carlo intervals."""
REFERENCES = {HOLDS + BEFORE: MONITORING_ONLY, f"{HOLDS}_ukraine_acts": UKRAINE_ALONE}
"""The baselines' survival columns, which are shown as rows if all design points share their values."""


def likely_tables(data: ReportContext) -> list[Table]:
    """Return the table of posterior means with their 90% intervals in a list; at fixed parameters it is empty.

    A folder that stores posterior means of other runs has the table too.
    """
    means = _table_means(data) if data.calibrated else _stored_means(data)
    frame = _survival_frame(data, means, over_sets=True)
    if frame.empty:
        return []
    about = DECLARED["tables"][POSTERIOR_TABLE if data.calibrated else "likely-other-runs"]
    caption = about["caption"].format(sets=frame["runs"][0], study=data.study.name)
    caption = data.caption(caption, "90% intervals") if data.calibrated else caption
    return [_gain_table(data, POSTERIOR_TABLE, frame, about | {"caption": caption})]


class _PointMeans(NamedTuple):
    """The estimates at one design point, by the key of their column in the tables of survival."""

    point: int
    runs: int
    estimates: Mapping[str, Estimate]


def _table_means(data: ReportContext) -> Iterator[_PointMeans]:
    """Yield the estimates of every design point that is paired with Ukraine alone."""
    table = data.results.table
    for point, at in table.points.items():
        if UKRAINE_ALONE in at.arms:
            estimates = {}
            for column in columns_of(GAIN):
                quantity, baseline, arm = column.estimate
                estimates[column.key] = table.get(quantity, point, baseline, arm)
            yield _PointMeans(point, estimates[HOLDS].runs, estimates)


def _stored_means(data: ReportContext) -> Iterator[_PointMeans]:
    """Yield the estimates that the folder stores without their runs."""
    for point, rows in groupby(data.stored.means_of_other_runs(), key=lambda mean: mean.point):
        means = {(mean.quantity, mean.baseline, mean.arm): mean for mean in rows}
        estimates = {}
        for column in columns_of(GAIN):
            quantity, baseline, arm = column.estimate
            mean = means[quantity, baseline, arm]
            estimates[column.key] = Estimate(mean.value, p05=mean.p05, p95=mean.p95, runs=mean.sets)
        yield _PointMeans(point, estimates[HOLDS].runs, estimates)


def _survival_frame(data: ReportContext, means: Iterable[_PointMeans], over_sets: bool) -> pd.DataFrame:
    """Return one row per design point, with 90% intervals `over_sets` or else Monte Carlo intervals."""
    study, rows = data.study, []
    values = study.rows()
    for point, runs, estimates in means:
        framework = study.own_name(study.settings_at(values[point])[0])
        place = values[point] | {"framework": framework}
        row: dict[str, Any] = {
            "framework": framework,
            **place_cells({key: stored_text(place[key]) for key in study.varied()}),
            "point": point,
            "runs": runs,
        }
        for key, estimate in estimates.items():
            ends = (estimate.value, *estimate.bounds(over_sets))
            row |= {key + end: value for end, value in zip(ENDS, ends, strict=True)}
        rows.append(row)
    return pd.DataFrame(rows)


def gain_tables(data: ReportContext) -> list[Table]:
    """Return the table of survival with Monte Carlo intervals in a list; it is empty without runs of Ukraine alone."""
    results = data.results
    rows = _survival_frame(data, _table_means(data), over_sets=False)
    if rows.empty:
        return []
    about = DECLARED["tables"][GAIN]
    texts = {
        "caption": data.caption(about["caption"]),
        "basis": about["basis"].format(runs=results.wording.basis_words),
    }
    return [_gain_table(data, GAIN, rows, about | texts)]


def _gain_table(data: ReportContext, name: str, frame: pd.DataFrame, about: Mapping[str, str]) -> Table:
    periods = {describe_period(data.horizons[point]) for point in frame["point"]}
    period = periods.pop() if len(periods) == 1 else "to the horizon"
    columns = [
        replace(each, what=f"{each.what}; {about['basis']}", interval=[each.key + end for end in ENDS[1:]])
        for each in columns_of(
            GAIN, percent=True, likely=name == POSTERIOR_TABLE, digits=2 if name == POSTERIOR_TABLE else 3
        )
        if name == POSTERIOR_TABLE or each.key != "war"
    ]
    table = measured_table(
        data,
        frame,
        columns,
        prefix=f"{name}-",
        single_runs=False,
        name=name,
        title=about["title"].format(period=period),
        caption=about["caption"],
    )
    shared = all(frame[key].notna().all() and frame[key].nunique() == 1 for key in REFERENCES)
    if not shared or len(frame) > MOST_ROWS:
        return table
    references = (OBSERVE_ONLY, UKRAINE_ACTS) if data.study.varied() == ("framework",) else ()
    return _with_reference_rows(table, [value in references for value in frame["framework"]])


def _with_reference_rows(table: Table, repeated: list[bool]) -> Table:
    """Turn the two baseline columns into the first two rows, and drop design points that duplicate a baseline."""
    labels, own = table.texts, table.texts + len(REFERENCES)
    first = [
        (Cell(label), *[Cell("")] * (labels - 1), cell, *[Cell("")] * (len(table.heads) - own - 1))
        for label, cell in zip(REFERENCES.values(), table.rows[0][labels:own], strict=True)
    ]
    kept = [row for row, same in zip(table.rows, repeated, strict=False) if not same] or table.rows
    rows = (*first, *((*row[:labels], *row[own:]) for row in kept))
    shown = {cell.number for row in rows for cell in row}
    return replace(
        table,
        heads=(*table.heads[:labels], table.heads[own].partition(",")[0], *table.heads[own + 1 :]),
        rows=rows,
        align=table.align[: -len(REFERENCES)],
        groups=(),
        numbers=tuple(number for number in table.numbers if number.name in shown),
    )


def headline_tables(data: ReportContext) -> Iterator[Table]:
    """Yield a table of the main outcomes for each simulated level of Russia's incentive to attack."""
    for each in headlines(data.results):
        columns = [column for column in each.columns if column.key != f"war{BEFORE}"]  # 0 by construction
        incentive = data.naming.incentive(each.violator)
        yield measured_table(
            data,
            each.frame,
            columns,
            name=each.table,
            title=f"Outcomes: {incentive}",
            caption=data.caption(NOTE),
            violator=each.further,
        )


def effect_tables(data: ReportContext) -> list[Table]:
    """Return the tables that compare the framework with its baseline, starting with the primary outcome."""
    outcomes, primary = data.study.outcomes, data.results.primary
    if data.talks is not None:
        return [*_other_effects(data, outcomes)]
    split = "General + immediate + denial = effect." if has_parts(primary) else ""
    effect = (
        f"Outcome: {outcome_name(outcomes[0])}. Effect = 1 - mean under the framework / mean with monitoring only, on "
        f"the same random numbers. {split}"
    )
    effect = f"{effect.strip()} {outcome_note(primary, outcomes[0])}"
    days = (
        "Days in force are counted up to the horizon. The added risk is the difference from monitoring only."
    )
    return [
        measured_table(
            data,
            primary,
            columns_of("effect"),
            name="effect",
            title="Deterrence effect and its parts",
            caption=data.caption(
                f"{effect.strip()} {missing_interval_note(primary, data.calibrated)}".strip()
            ),
        ),
        measured_table(
            data,
            primary,
            columns_of("cost"),
            name="cost",
            title="Time gained and the added risk of direct war",
            caption=data.caption(days),
        ),
        endings_table(data),
        *_other_effects(data, outcomes[1:]),
    ]


def _other_effects(data: ReportContext, outcomes: Sequence[str]) -> Iterator[Table]:
    """Yield one table of relative effects for each of the given outcomes."""
    control = MONITORING_ONLY if data.talks is None else "the same talks without any guarantee"
    for outcome in outcomes:
        rows, change = effects_in(data.results.table, data.runs, [outcome]), "fall"
        if rows["effect"].isna().all():
            continue
        note = outcome_note(rows, outcome) if data.talks is None else ""
        columns = columns_of("effect" if data.talks is None else "talks-effect")
        if data.talks is None and improvement_sign(outcome) < 0:
            rows, change = as_improvements(rows), "rise"
            turned = "Sign reversed, so that an increase is positive: "
            columns = [replace(each, what=turned + each.what) for each in columns]
        yield measured_table(
            data,
            rows,
            columns,
            name=f"effect-{outcome.replace('_', '-')}",
            title=f"Effect on {outcome_name(outcome)}",
            caption=data.caption(f"A positive effect is a {change} compared with {control}. {note}".strip()),
            prefix=f"{outcome}-",
        )


def endings_table(data: ReportContext) -> Table:
    """Return the table of how cease-fires end, under the framework and with monitoring only."""
    columns = []
    for side, arm in (("", "{framework}"), (BEFORE, MONITORING_ONLY)):
        for ending, title in ENDINGS.items():
            verb = "lasted to the horizon" if ending == "survived" else f"ended in {title}"
            what = f"Share of cease-fires that {verb} under {arm} ({{at}})"
            key = ending + side
            interval = (f"{key}_low", f"{key}_high")
            column = Column(
                key, f"{title} (%), {SIDES[side]}", what, 3, interval=interval, runs=f"runs{side}"
            )
            columns.append(replace(column, percent=True, group=SIDES[side]))
    caption = (
        "Shares at the horizon, which add up to 100% only within Monte Carlo error. Their intervals are in "
        "endings.csv and numbers.json."
    )
    return measured_table(
        data,
        _shares_of_endings(data),
        columns,
        name="endings",
        title="How cease-fires end",
        caption=data.caption(caption),
        intervals=False,
    )


def _shares_of_endings(data: ReportContext) -> pd.DataFrame:
    """Return the share of each ending with its interval, for the framework and monitoring only, by design point."""
    rows = []
    primary = data.results.primary
    points = primary[["framework", *place_columns(primary), "point"]].to_dict("records")
    for row in if_long(points, "counting endings", "point"):
        for side, arm in (("", ""), (BEFORE, MONITORING_ONLY)):
            shares = ending_estimates(data.results.table, row["point"], arm)
            row[f"runs{side}"] = shares["survived"].runs
            for ending in ENDINGS:
                row.update(shares[ending].columns(ending + side).items())
        rows.append(row)
    return pd.DataFrame(rows)


def talks_tables(data: ReportContext, talks: pd.DataFrame) -> Iterator[Table]:
    """Yield the tables of how often talks agree and which terms each party accepts."""
    for name, about in DECLARED["talks"].items():
        caption = data.caption(about["caption"])
        yield measured_table(
            data,
            talks,
            talks_columns(name),
            name=name,
            title=about["title"],
            caption=caption,
        )


def design_table(data: ReportContext) -> Table:
    """Return a table of the study's size, seed and failed runs, with the closed-form reliability threshold if any."""
    unit = "negotiations" if data.talks is not None else "paired replications"
    values: dict[str, float | None] = {
        "points": len(data.study.rows()),
        "pairs": data.pairs[0],
        "runs": data.simulated,
        "failed": len(data.failures),
        "shards": sum(is_shard(name) for name in data.stored.entries),
        "seed": data.stored.seed,
        "threshold": data.theory.threshold if data.theory else None,
    }
    numbers = data.naming.design({key: value for key, value in values.items() if value is not None}, unit)
    heads = [DECLARED["design"][key][0].format(unit=unit) for key in numbers]
    # A seed is text, because Excel and Stata would round a long one.
    cells = [each.text if key == "seed" else each.value for key, each in numbers.items()]
    frame = pd.DataFrame({"name": [*numbers], "what": heads, "value": pd.Series(cells, dtype=object)})
    return number_table(
        ("what", "value"),
        [(head,) for head in heads],
        [[number] for number in numbers.values()],
        frame,
        measured=1,
        name="design",
        title="Size of the study",
        caption=data.caption(),
    )


def single_runs_table(data: ReportContext) -> Table | None:
    """Return a table of typical and extreme runs with their replay commands, or None if the study has none."""
    points = typical_points(data) if data.talks is None and not data.stored.sampled else []
    if not points:
        return None
    arms, outcome = points[-1], data.study.outcomes[0]
    groups = groups_of(data, int(arms.row["point"]))
    commands = dict(zip(("control", "treated"), map(data.commands.runs.get, groups), strict=False))
    rows = []
    for number, run in enumerate(notable_runs(arms.full, arms.control, outcome), 1):
        command = commands.get(run.arm)  # a baseline has none if the design could not be rebuilt
        replay = f"{command} --replication {run.replication}" if command else "-"
        rows.append((str(number), run.words, str(run.replication), fixed(run.value, 2), replay))
    return text_table(
        ("run", "why", "replication", outcome_name(outcome), "replay"),
        "lllll",
        rows,
        name="single-runs",
        title="Typical and extreme runs",
        caption=data.caption(f"At {place_words(data, arms.row)}."),
    )


def failures_table(data: ReportContext) -> Table | None:
    """Return a table of the failed runs with their errors and replay commands, or None if no run failed."""
    failed = data.failures.sort_values(["arm", "point", "replication"])
    if failed.empty:
        return None
    frame = failed[["arm", "point", "replication", "error", "command"]].astype(object)
    frame = frame.where(frame.notna(), "")
    shown = frame.head(MOST_FAILURES).map(
        lambda value: str(int(value) if isinstance(value, float) else value)
    )
    caption = (
        f"{len(failed)} of {data.simulated} runs failed. They and the runs paired with them are excluded."
    )
    rows = shown.to_numpy().tolist()
    table = text_table([*frame], "lllll", rows, "failures", "Failed runs", caption)
    return replace(table, frame=frame)


def csv_tables(data: ReportContext) -> list[Table]:
    """Return the tables of the further analyses that suit a study: of its sample, its ranges or its alternatives."""
    frames: dict[str, pd.DataFrame] = {}
    if data.stored.sampled:
        frames = data.sample.tables() if data.sample else {}
    elif data.has_estimates:
        if len(ranges := ranges_table(data.results.wording)):
            frames["ranges"] = ranges.drop(columns=["point", "clear"])
        if (
            alternatives := alternatives_table(data.study, data.results.core_runs, data.results.table)
        ) is not None:
            frames["alternatives"] = alternatives
    return [csv_table(data, f"{name}.csv", csv_text(frames[name])) for name in sorted(frames)]


def csv_table(data: ReportContext, name: str, text: str) -> Table:
    """Convert CSV text to a report table, with text columns as row labels and a name for every number."""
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
    if len(names) < len(rows) or not labels:  # without unique labels, rows are numbered
        labels = []
    stem = name.removesuffix(".csv")

    def number(row: Mapping[str, str], column: str, place: Sequence[str]) -> NamedEstimate | None:
        cell = row[column]
        if not cell:
            return None
        low, high = (float(row.get(column + end) or "nan") for end in ENDS[1:])
        return data.number(
            (f"{stem}-{column}", *filter(None, place)),
            float(cell),
            Selector(OWN + name, tuple((label, row[label]) for label in labels), column),
            low=low,
            high=high,
            digits=0 if float(cell).is_integer() and "." not in cell else DIGITS,
            what=f"{column} of {', '.join(place)} in {name}",
            runs=data.pairs[0],
        )

    shown = rows[:MOST_ROWS]
    where = [[row[label] for label in labels] or [str(place)] for place, row in enumerate(shown, 1)]
    numbers = [
        [number(row, column, place) for column in values] for row, place in zip(shown, where, strict=True)
    ]
    return number_table(
        [*(labels or ["row"]), *values],
        where,
        numbers,
        pd.DataFrame(rows, columns=every),
        measured=len(values),
        name=stem,
        title=capital(stem.replace("-", " ")),
        caption=data.caption(),
    )
