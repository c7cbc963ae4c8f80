"""The numbers of a study with their names: its report and the working paper both take them from here.

A name is STUDY.QUANTITY.PLACE, with the type of violator before the place in what is reported first. Names that earlier
releases gave a number stay with it as `analysis.named_numbers.Number.former`.
"""

from __future__ import annotations

import math
import tomllib
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import cached_property
from pathlib import Path
from typing import TYPE_CHECKING, Any, NamedTuple

import pandas as pd

from analysis.figures.sweep import MONITORS_ALONE, point_titles
from analysis.named_numbers import Number, Selector, name_of, number, part_of
from analysis.quantities import ENDS, HEADLINE, Quantity, describe_incentive, describe_key, describe_period
from analysis.tables import cell, place_columns, places
from environment.parameters import VIOLATORS
from experiments.design import OBSERVE_ONLY
from experiments.violators import LOSS

if TYPE_CHECKING:
    from analysis.results import Results
    from experiments.study import Study

OWN = "report/tables/"
"""Where the tables of a report stand in a results folder."""
DECLARED = tomllib.loads(Path(__file__).with_name("report_tables.toml").read_text("utf-8"))
BEFORE = "_before"
"""Ends the names of columns about observe-only."""
SIDES = {"": "framework", BEFORE: MONITORS_ALONE}
"""What stands above the columns of each arm."""
UNITS = {"attacks": "1/year", "intensity": "share of open war"}

type Row = Mapping[Any, Any]


# -- What is measured ------------------------------------------------------------------------------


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
        Whether its interval is the 90% interval over parameter sets.
    group
        Neighbours of one group stay together on a page.
    bare
        Whether a table shows the value without its interval.
    typed
        Whether names of its numbers have the type of violator.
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
    bare: bool = False
    typed: bool = False


def columns_of(table: str, **usual: Any) -> list[Column]:
    """The columns of a table in report_tables.toml."""
    return [Column(key, **usual | fields) for key, fields in DECLARED["columns"][table].items()]


def talks_columns(table: str) -> list[Column]:
    """The columns of one of the tables of talks, all of them columns of talks.csv."""
    return [
        replace(column, interval=(f"{column.key}_low", f"{column.key}_high"))
        for column in columns_of(table, stored=True)
    ]


def filled(frame: pd.DataFrame, columns: Sequence[Column]) -> list[Column]:
    """The columns without the optional ones that hold nothing."""
    return [each for each in columns if not each.optional or frame[each.key].notna().any()]


class Headline(NamedTuple):
    """What is reported first of one type of violator; `further` is that type, or empty for the study's own."""

    violator: str
    further: str
    frame: pd.DataFrame
    columns: list[Column]

    @property
    def table(self) -> str:
        """The name of its table."""
        return f"headline-{self.further}" if self.further else "headline"


def headlines(data: Results) -> Iterator[Headline]:
    """Yield survival, attacks, war and violence for every type of violator that was run."""
    headline = data.levels
    year = describe_period(float(headline["days"].max())) if len(headline) else ""
    for violator in VIOLATORS if len(headline) else ():
        rows = headline[headline["violator"] == violator]
        if not rows.empty:
            further = violator if violator in data.study.further_violators() else ""
            measures = (each for each in HEADLINE if each.key in rows)
            columns = [_headline_column(each, side, year) for each in measures for side in (BEFORE, "")]
            yield Headline(violator, further, beside_observe_only(rows), columns)


def beside_observe_only(rows: pd.DataFrame, more: Sequence[str] = ()) -> pd.DataFrame:
    """One row a design point, the measures of its observe-only beside its own; `more` are further ones of its own."""
    full = rows[rows["arm"] != OBSERVE_ONLY]
    names = {each.key + end: each.key + BEFORE + end for each in HEADLINE if each.key in rows for end in ENDS}
    alone = rows[rows["arm"] == OBSERVE_ONLY].set_index("baseline")[[*names]].rename(columns=names)
    beside = alone.reindex(full["baseline"]).set_axis(full.index)
    further = [key + end for key in more for end in ENDS]
    place = ["violator", "framework", *place_columns(full), "point", "runs"]
    return pd.concat([full[[*place, *names, *further]], beside], axis=1).reset_index(drop=True)


def _headline_column(measure: Quantity, side: str, year: str) -> Column:
    text, key = measure.words.format(year=year).removeprefix("the "), measure.key + side
    arm = MONITORS_ALONE if side else "{framework}"
    what = f"{text[0].upper()}{text[1:]}, under {arm} ({{at}})"
    head = DECLARED["headline"][measure.key].format(year=year, arm=SIDES[side])
    digits = max(measure.digits, 1 if measure.key == "war" else 0) + (2 if measure.percent else 0)
    return Column(
        key, head, what, digits, UNITS.get(measure.key, ""), (f"{key}_low", f"{key}_high"),
        percent=measure.percent, group=measure.key, typed=True,
    )  # fmt: skip


def stored_text(value: Any) -> str:
    """A value of a parameter as tables have it, in which every number is a float."""
    return cell(float(value) if isinstance(value, int | float) and not isinstance(value, bool) else value)


# -- Its names -------------------------------------------------------------------------------------


@dataclass(frozen=True)
class Naming:
    """Makes the numbers of one study.

    Parameters
    ----------
    name
        Begins every name.
    study
        As it was swept; None where a table of it is all that is known.
    seed, runs, replay
        As of `Number`, for a number that rests on all runs.
    one_baseline
        Whether all design points are compared with the same observe-only.
    single_runs
        Gives the commands that replay the runs of a design point and a further type of violator.
    """

    name: str
    study: Study | None = None
    seed: int = 0
    runs: int = 0
    replay: tuple[str, ...] = ()
    one_baseline: bool = False
    single_runs: Callable[[int, str], tuple[str, ...]] | None = None

    def number(self, parts: Sequence[str], value: float, source: Selector, **fields: Any) -> Number:
        """One number; `parts` are those of its name after the study, `fields` the others of `Number`."""
        usual = {"study": self.name, "seed": self.seed, "runs": self.runs, "replay": self.replay}
        return number(name_of(self.name, *parts), value, source=str(source), **usual | fields)

    def design(self, values: Mapping[str, float], unit: str = "paired replications") -> dict[str, Number]:
        """Numbers of the design, by their row of ``[design]`` in report_tables.toml; counts keep all digits."""
        numbers = {}
        for key, value in values.items():
            source, exact = Selector(f"{OWN}design.csv", (("name", key),), "value"), key != "threshold"
            own = self.number(
                ("simulated" if key == "runs" else key,), value, source, digits=0 if exact else 3,
                what=DECLARED["design"][key][1].format(unit=unit),
                former=(name_of(self.name, key),) if key == "runs" else (),
            )  # fmt: skip
            numbers[key] = replace(own, value=value) if exact else own
        return numbers

    def measured(
        self,
        frame: pd.DataFrame,
        columns: Sequence[Column],
        table: str,
        *,
        file: str = "effect.csv",
        prefix: str = "",
        violator: str = "",
        single_runs: bool = True,
    ) -> list[list[Number]]:
        """By row and column, the numbers of a table with a row a design point; nan where one is undefined.

        Parameters
        ----------
        frame
            Rows with `point`, `runs`, each parameter and the columns; `framework`, `outcome` and `violator` where it
            has them.
        table
            Name of the report's table that has them.
        file
            File of the results folder that has the columns marked as stored.
        prefix
            Begins the names of the columns in the names of the numbers.
        violator
            Type of violator that the runs are of; empty for the study's own.
        single_runs
            Whether the runs of a design point and of its observe-only replay its numbers; else the sweep does.
        """
        rows: list[Row] = [*frame.to_dict("records")]
        replays = self.single_runs if single_runs else None
        # Where observe-only is a design point too, that point has the name.
        taken = any(OBSERVE_ONLY in map(part_of, values) for values in self._values.values())

        def numbers_of(row: Row) -> Iterator[Number]:
            point, where = int(row["point"]), places(row)
            source = {"framework": str(row["framework"])} if file == "effect.csv" else {}
            source |= where | ({"outcome": str(row["outcome"])} if "outcome" in row else {})
            replay = replays(point, violator) if replays else self.replay
            words = {
                "outcome": describe_key(str(row.get("outcome"))),
                "framework": f"“{self.title_at(point)}”",
            }
            for column in columns:
                low, high = (row[key] for key in column.interval) if column.interval else (math.nan, math.nan)
                parts, at = [prefix + column.key, *self.place(row)], [self.place_words(row)]
                former: tuple[str, ...] = ()
                if column.typed:
                    further, own = f"{violator}-" * bool(violator) + column.key, [row]
                    parts.insert(1, row["violator"])
                    if self._is_shared(column):
                        alone = [column.key.removesuffix(BEFORE), row["violator"], OBSERVE_ONLY]
                        parts, at, own = parts[:2] if taken else alone, [], rows
                    at.append(self.incentive(row["violator"]))
                    former = tuple(name_of(self.name, further, *self.place(each)) for each in own)
                yield self.number(
                    parts, row[column.key],
                    Selector(file if column.stored else f"{OWN}{table}.csv", tuple(source.items()), column.key),
                    low=low, high=high, digits=column.digits, unit=column.unit, runs=int(row[column.runs]),
                    what=column.what.format(at="; ".join(at), **words), in_percent=column.percent, replay=replay,
                    former=former,
                )  # fmt: skip

        numbers = [[*numbers_of(row)] for row in rows]
        return [
            [numbers[0][k] if self._is_shared(columns[k]) else x for k, x in enumerate(own)]
            for own in numbers
        ]

    def _is_shared(self, column: Column) -> bool:
        """Whether all rows have the same number in it."""
        return self.one_baseline and column.typed and column.key.endswith(BEFORE)

    def incentive(self, violator: str) -> str:
        """Return Russia's incentive to attack for a type of violator, such as "calibrated incentive"."""
        study = self.study
        if study is None or study.fixed_parameters or study.loss() is not None:
            return describe_incentive(violator, drawn=False)
        return describe_incentive(violator, drawn=not {"violator", LOSS} & {*study.varied()})

    def place(self, row: Row) -> list[str]:
        """Return the parts of a name that say which design point a row is about."""
        return [self.distinct.get(each, each[1]) for each in places(row).items()]

    def title_at(self, point: int) -> str:
        """The title of the framework of a design point."""
        return self._titles[point] if self._titles else ""

    def titled(self, row: Row) -> dict[str, str]:
        """The values of a row by parameter, a framework by its title."""
        where = places(row)
        return where | ({"framework": self.title_at(int(row["point"]))} if "framework" in where else {})

    def place_words(self, row: Row) -> str:
        """What is varied and its value in words."""
        return ", ".join(
            f"“{value}”" if key == "framework" else f"{describe_key(key)} {value}"
            for key, value in self.titled(row).items()
        )

    @cached_property
    def _titles(self) -> list[str]:
        return point_titles(self.study) if self.study else []

    @cached_property
    def _values(self) -> dict[str, list[str]]:
        """By parameter that is varied, its values as tables have them."""
        rows, keys = (self.study.rows(), self.study.varied()) if self.study else ([], ())
        return {key: [*dict.fromkeys(stored_text(row[key]) for row in rows)] for key in keys}

    @cached_property
    def distinct(self) -> Mapping[tuple[str, str], str]:
        """By parameter and value: values that would be equal in names, each with a number at its end."""
        names: dict[tuple[str, str], str] = {}
        for key, values in self._values.items():
            groups: dict[str, list[str]] = {}
            for text in values:
                groups.setdefault(part_of(text), []).append(text)
            for texts in groups.values():
                if len(texts) > 1:
                    names |= {(key, text): f"{text}-{place}" for place, text in enumerate(texts, 1)}
        return names
