"""Give each estimate of a study the name under which the working paper cites it.

Names have the form ``STUDY.QUANTITY.POINT``, such as ``reliability.effect.0.41``. The main outcomes insert Russia's
incentive before the design point.
"""

from __future__ import annotations

import math
import tomllib
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import cached_property
from pathlib import Path
from typing import TYPE_CHECKING, Any, NamedTuple

import pandas as pd

from analysis.estimation.estimate_table import MONITORING_ONLY
from analysis.estimation.point_columns import cell, place_columns, places
from analysis.estimation.quantities import HEADLINE
from analysis.estimation.quantity_text import describe_period
from analysis.estimation.quantity_types import Quantity
from analysis.estimation.reported import ENDS
from analysis.estimation.study_tables import headline_view
from analysis.wording.labels import describe_incentive, labelled_value, outcome_name, point_titles
from analysis.wording.named_numbers import NamedEstimate, Selector, name_of, number, part_of
from analysis.wording.phrases import capital
from environment.parameters import VIOLATORS
from experiments.designs.design import OBSERVE_ONLY
from experiments.settings.violators import LOSS

if TYPE_CHECKING:
    from analysis.results.study_results import Results
    from experiments.designs.study import Study

FROM_RUNS = "the runs"
"""The source of a number that no file holds."""
DECLARED = tomllib.loads(Path(__file__).with_suffix(".toml").read_text("utf-8"))
BEFORE = "_before"
"""The suffix of columns that describe the monitoring-only baseline."""
UNITS = {"attacks": "1/year", "intensity": "share of open war"}

type Row = Mapping[Any, Any]


@dataclass(frozen=True)
class Column:
    """The specification of a column of estimates.

    Attributes
    ----------
    key
        The data frame's column. It also becomes part of each number's name.
    what
        A description, with the placeholders ``{outcome}``, ``{framework}`` and ``{at}``.
    digits, unit
        The decimals and the unit to print.
    interval
        The columns with the interval's lower and upper ends, if there are any.
    optional
        Whether to omit the column if all its values are missing.
    runs
        The column with the sample size.
    percent
        Whether to show the values as percentages, with two fewer decimals.
    typed
        Whether the numbers' names include Russia's incentive to attack.
    """

    key: str
    what: str
    digits: int = 2
    unit: str = ""
    interval: Sequence[str] = ()
    optional: bool = False
    runs: str = "runs"
    percent: bool = False
    typed: bool = False


def columns_of(table: str) -> list[Column]:
    """Return the columns that measured_numbers.toml declares for a table."""
    return [Column(key, **fields) for key, fields in DECLARED["columns"][table].items()]


def filled(frame: pd.DataFrame, columns: Sequence[Column]) -> list[Column]:
    """Return the columns to display, dropping optional ones whose values are all missing."""
    return [each for each in columns if not each.optional or frame[each.key].notna().any()]


class Headline(NamedTuple):
    """The main outcomes at one level of Russia's incentive."""

    frame: pd.DataFrame
    columns: list[Column]


def headlines(data: Results) -> Iterator[Headline]:
    """Yield survival, attacks, risk of war and violence for each simulated level of Russia's incentive."""
    headline = headline_view(data.tables)
    year = describe_period(float(headline["days"].max())) if len(headline) else ""
    for violator in VIOLATORS if len(headline) else ():
        rows = headline[headline["violator"] == violator]
        if not rows.empty:
            measures = (each for each in HEADLINE if each.key in rows)
            columns = [_headline_column(each, side, year) for each in measures for side in (BEFORE, "")]
            yield Headline(beside_observe_only(rows), columns)


def beside_observe_only(rows: pd.DataFrame) -> pd.DataFrame:
    """Return one row per design point, with its monitoring-only outcomes added as ``*_before`` columns."""
    full = rows[rows["arm"] != OBSERVE_ONLY]
    names = {each.key + end: each.key + BEFORE + end for each in HEADLINE if each.key in rows for end in ENDS}
    monitoring_only = rows[rows["arm"] == OBSERVE_ONLY].set_index("baseline")[[*names]].rename(columns=names)
    beside = monitoring_only.reindex(full["baseline"]).set_axis(full.index)
    place = ["violator", "framework", *place_columns(full), "point", "runs"]
    return pd.concat([full[[*place, *names]], beside], axis=1).reset_index(drop=True)


def _headline_column(measure: Quantity, side: str, year: str) -> Column:
    text, key = measure.words.format(year=year).removeprefix("the "), measure.key + side
    arm = MONITORING_ONLY if side else "{framework}"
    what = f"{capital(text)}, under {arm} ({{at}})"
    digits = max(measure.digits, 1 if measure.key == "war" else 0) + (2 if measure.percent else 0)
    return Column(
        key,
        what,
        digits,
        UNITS.get(measure.key, ""),
        (f"{key}_low", f"{key}_high"),
        percent=measure.percent,
        typed=True,
    )


def stored_text(value: Any) -> str:
    """Format a parameter value as it appears in stored tables, which treat all numbers as floats."""
    return cell(float(value) if isinstance(value, int | float) and not isinstance(value, bool) else value)


@dataclass(frozen=True)
class Naming:
    """A factory that turns one study's estimates into named, traceable numbers.

    Attributes
    ----------
    name
        The study's name, which begins every number's name.
    study
        The study, or None if only a table of its results is available.
    seed, runs, replay
        The default seed, sample size and reproduction commands of each number.
    one_baseline
        Whether all design points share one monitoring-only baseline.
    """

    name: str
    study: Study | None = None
    seed: int = 0
    runs: int = 0
    replay: tuple[str, ...] = ()
    one_baseline: bool = False

    def number(self, parts: Sequence[str], value: float, source: Selector, **fields: Any) -> NamedEstimate:
        """Return a `NamedEstimate` whose name joins the study's name and `parts`."""
        usual = {"study": self.name, "seed": self.seed, "runs": self.runs, "replay": self.replay}
        return number(name_of(self.name, *parts), value, source=str(source), **usual | fields)

    def design(
        self, values: Mapping[str, float], unit: str = "paired replications"
    ) -> dict[str, NamedEstimate]:
        """Return named numbers that describe the study's size, such as its counts of runs and design points."""
        numbers = {}
        for key, value in values.items():
            source, exact = Selector(FROM_RUNS, (("name", key),), "value"), key != "threshold"
            own = self.number(
                ("simulated" if key == "runs" else key,),
                value,
                source,
                digits=0 if exact else 3,
                what=DECLARED["design"][key].format(unit=unit),
            )
            numbers[key] = replace(own, value=value) if exact else own
        return numbers

    def measured(
        self,
        frame: pd.DataFrame,
        columns: Sequence[Column],
        file: str = FROM_RUNS,
    ) -> list[list[NamedEstimate]]:
        """Convert a table of estimates to named numbers, and return them by row and column.

        Parameters
        ----------
        frame
            One row per design point, with ``point``, ``runs``, the swept parameters and the given columns.
        file
            The CSV file that contains the numbers, if any.
        """
        rows: list[Row] = [*frame.to_dict("records")]
        # If observe-only is also a design point, the baseline needs a different name.
        taken = any(OBSERVE_ONLY in map(part_of, values) for values in self._values.values())

        def numbers_of(row: Row) -> Iterator[NamedEstimate]:
            point, where = int(row["point"]), places(row)
            source = {"framework": str(row["framework"])} if file == FROM_RUNS else {}
            source |= where | ({"outcome": str(row["outcome"])} if "outcome" in row else {})
            words = {
                "outcome": outcome_name(str(row.get("outcome"))),
                "framework": f"“{self.title_at(point)}”",
            }
            for column in columns:
                low, high = (row[key] for key in column.interval) if column.interval else (math.nan, math.nan)
                parts, at = [column.key, *self.place(row)], [self.place_words(row)]
                if column.typed:
                    parts.insert(1, row["violator"])
                    if self._is_shared(column):
                        monitoring_only = [column.key.removesuffix(BEFORE), row["violator"], OBSERVE_ONLY]
                        parts = parts[:2] if taken else monitoring_only
                        at = []
                    at.append(self.incentive(row["violator"]))
                yield self.number(
                    parts,
                    row[column.key],
                    Selector(file, tuple(source.items()), column.key),
                    low=low,
                    high=high,
                    digits=column.digits,
                    unit=column.unit,
                    runs=int(row[column.runs]),
                    what=column.what.format(at="; ".join(at), **words),
                    in_percent=column.percent,
                )

        numbers = [[*numbers_of(row)] for row in rows]
        return [
            [numbers[0][k] if self._is_shared(columns[k]) else x for k, x in enumerate(own)]
            for own in numbers
        ]

    def _is_shared(self, column: Column) -> bool:
        """Return whether a column describes a baseline that all design points share."""
        return self.one_baseline and column.typed and column.key.endswith(BEFORE)

    def incentive(self, violator: str) -> str:
        """Return a label such as "calibrated incentive" for a value of the setting ``violator``."""
        study = self.study
        if study is None or study.fixed_parameters or study.loss() is not None:
            return describe_incentive(violator, drawn=False)
        return describe_incentive(violator, drawn=not {"violator", LOSS} & {*study.varied()})

    def place(self, row: Row) -> list[str]:
        """Return the parts of a name that say which design point a row is about."""
        return [self.distinct.get(each, each[1]) for each in places(row).items()]

    def title_at(self, point: int) -> str:
        """Return the title of a design point's framework."""
        return self._titles[point] if self._titles else ""

    def titled(self, row: Row) -> dict[str, str]:
        """Return a row's swept parameter values, with a framework's title in place of its name."""
        where = places(row)
        return where | ({"framework": self.title_at(int(row["point"]))} if "framework" in where else {})

    def place_words(self, row: Row) -> str:
        """Describe a row's design point in words, such as "partners' reliability = 50%"."""
        return ", ".join(
            f"“{value}”" if key == "framework" else labelled_value(key, value)
            for key, value in self.titled(row).items()
        )

    @cached_property
    def _titles(self) -> list[str]:
        return point_titles(self.study) if self.study else []

    @cached_property
    def _values(self) -> dict[str, list[str]]:
        """The distinct values of each swept parameter, as text."""
        rows, keys = (self.study.rows(), self.study.varied()) if self.study else ([], ())
        return {key: [*dict.fromkeys(stored_text(row[key]) for row in rows)] for key in keys}

    @cached_property
    def distinct(self) -> Mapping[tuple[str, str], str]:
        """Numbered labels for parameter values, such as "< 24 h" and "> 24 h", that would give the same name."""
        names: dict[tuple[str, str], str] = {}
        for key, values in self._values.items():
            groups: dict[str, list[str]] = {}
            for text in values:
                groups.setdefault(part_of(text), []).append(text)
            for texts in groups.values():
                if len(texts) > 1:
                    names |= {(key, text): f"{text}-{place}" for place, text in enumerate(texts, 1)}
        return names
