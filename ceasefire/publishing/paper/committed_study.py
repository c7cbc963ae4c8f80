"""The estimates that the documents take from one sweep, as a small table that replaces its runs.

`CommittedStudy.from_results` notes every estimate that is read from it. Its `table_csv` and `description` then suffice
for `CommittedStudy.from_table` to give the same numbers and figures.
"""

from __future__ import annotations

import io
from collections.abc import Callable, Iterator, Mapping
from functools import cached_property
from typing import Any, NamedTuple, Self

import numpy as np
import pandas as pd

from analysis.answers.reproduction import Reproduction
from analysis.answers.tidy import MAIN
from analysis.estimation.arms import YEAR, Arm
from analysis.estimation.estimate_table import (
    ATTACKS,
    CALIBRATED,
    CHANGES,
    FIRST_CASE,
    MONITORING_ONLY,
    OWN,
    UKRAINE_ALONE,
    WAR,
    EstimateTable,
    PointArms,
)
from analysis.estimation.estimates import Estimate
from analysis.estimation.point_columns import place_cells
from analysis.estimation.quantities import HEADLINE, QUANTITIES, RELATIVE_QUANTITIES
from analysis.estimation.quantity_text import describe_period
from analysis.evidence.closed_forms import ClosedForms
from analysis.formats.table_files import csv_text
from analysis.results.result import EstimateRow
from analysis.results.study_results import Results
from ceasefire.publishing.paper.selections import EFFECT_COLUMNS, INCENTIVES, runs_of
from environment.errors import BadInput, CeasefireError
from environment.support.plain_values import plain
from experiments.designs.study import Study, parse_study
from experiments.uncertainty.parameter_sets import BLOCK, COLUMN

PLACES: Mapping[str, Any] = {
    "quantity_key": str,
    "under": str,
    "baseline": str,
    "point": "Int64",
    "minus_point": "Int64",
}
"""The columns that identify a row within one level of Russia's incentive, with their types."""
LABELS = {
    **{key: each.head for key, each in QUANTITIES.items()},
    **{key: each.head for key, each in RELATIVE_QUANTITIES.items()},
    "effect": "deterrence effect",
    "general": "general deterrence",
    "immediate": "immediate deterrence",
}


class Place(NamedTuple):
    """Identifies an estimate by the arguments of `EstimateTable.row`, and by a design point that is subtracted.

    `under` is one of the baselines, or empty for the design point's own framework.
    """

    quantity_key: str
    under: str
    baseline: str
    point: int
    minus_point: int | None = None


class NotCommitted(CeasefireError):
    """A document asks for an estimate that the committed table does not have."""


class CommittedTable(EstimateTable):
    """A table of estimates that looks its rows up. With a `source`, it adds the rows that are missing."""

    def __init__(
        self,
        study: Study,
        points: dict[int, PointArms],
        known: dict[Place, Estimate],
        source: EstimateTable | None = None,
    ) -> None:
        self.parameters, self.basis, self.points = study.varied(), CALIBRATED, points
        self.own_outcomes, self._reread = (), None
        self.known, self._source, self._study = known, source, study.name

    def row(self, quantity: str, point: int, baseline: str = "", arm: str = OWN) -> Estimate:
        """Select one estimate; see `EstimateTable.row`. Raise `NotCommitted` if the table lacks it."""
        if point not in self.points or not {arm, baseline} <= {*self.points[point].arms, FIRST_CASE}:
            return Estimate()
        place = Place(quantity, arm, baseline, point)
        return self._look_up(place, lambda source: source.row(quantity, point, baseline, arm))

    def between(self, quantity: str, point: int, other: int, baseline: str = "", arm: str = OWN) -> Estimate:
        """Select a difference between two design points; see `EstimateTable.between`."""
        place = Place(quantity, arm, baseline, point, other)
        return self._look_up(place, lambda source: source.between(quantity, point, other, baseline, arm))

    def _look_up(self, place: Place, estimate: Callable[[EstimateTable], Estimate]) -> Estimate:
        if place not in self.known:
            if self._source is None:
                raise NotCommitted(
                    f"the committed estimates of {self._study} lack {self.label(place)!r} at design point "
                    f"{place.point}; request it in paper/paper.toml, or delete "
                    f"docs/findings/estimates/{self._study}.csv. `ceasefire findings --all` then repeats only this step"
                )
            self.known[place] = estimate(self._source)
        return self.known[place]

    @cached_property
    def main_rows(self) -> dict[tuple[str, str, str], str]:
        """The labels of the rows that are published for every design point, by quantity, case and baseline."""
        return {
            (self.survival, OWN, ""): "survival",
            (self.survival, MONITORING_ONLY, ""): "survival with monitoring only",
            (self.survival, OWN, UKRAINE_ALONE): "partners' contribution",
            (ATTACKS, OWN, ""): "major attacks per year",
            (WAR, OWN, ""): "direct war per year",
            ("intensity", OWN, ""): "violence while in force",
        }

    def label(self, place: Place) -> str:
        """Return what an estimate is, in words that distinguish it from the other rows of its design point."""
        key, case, baseline = place[:3]
        period = describe_period(min(self.points[place.point].days, YEAR))
        quantity = self.main_rows.get((key, OWN, "")) or LABELS.get(key, key).format(year=period)
        description = f"{quantity} with {case}" if case else quantity
        if baseline and key in QUANTITIES:
            description += f", minus that with {baseline}"
        elif baseline:
            description += f", compared with {baseline}"
        label = self.main_rows.get(place[:3]) or description
        if place.minus_point is None:
            return label
        relation = "compared with" if key in CHANGES else "minus that at"
        return f"{label}, {relation} point {place.minus_point}"


class CommittedStudy(Results):
    """The results of a sweep as far as the documents read them. They have estimates, but no runs."""

    _counts: Mapping[str, int]
    closed_forms: ClosedForms | None

    @classmethod
    def from_results(cls, results: Results, closed_forms: ClosedForms | None = None) -> Self:
        """Wrap the results of a sweep, in order to collect the estimates that are read from them."""
        tables = {
            violator: CommittedTable(results.study, _read_points([*_describe_points(table)]), {}, table)
            for violator, table in results.tables.items()
        }
        main = next(iter(tables.values()))
        for row in results.primary.to_dict("records"):
            for key in (key for key in EFFECT_COLUMNS if pd.notna(row.get(key))):
                ends = (row[f"{key}_{end}".removeprefix("effect_")] for end in ("low", "high"))
                place = Place(key, OWN, MONITORING_ONLY, row["point"])
                main.known[place] = Estimate(row[key], *ends, runs=row["runs"])
        counts = {"runs": runs_of(results), "failed": results.failed}
        return cls._assemble(results.study, tables, counts, closed_forms)

    @classmethod
    def from_table(cls, table_csv: bytes, description: Mapping[str, Any]) -> Self:
        """Return the results that a committed table and its description hold."""
        study = parse_study(description["study"], "committed estimates")
        rows = pd.read_csv(io.BytesIO(table_csv), dtype=PLACES)
        rows = rows.fillna({"under": "", "baseline": ""})
        tables = {}
        for violator, points in description["points"].items():
            known = {
                Place(*(row[column] for column in PLACES)): Estimate.from_row(row)
                for row in rows[rows["incentive"] == _incentive(violator)].to_dict("records")
            }
            tables[violator] = CommittedTable(study, _read_points(points), known)
        theory = description.get("closed_forms")
        if theory is not None:
            strengths = {point: tuple(tiers) for point, tiers in enumerate(theory["strengths"])}
            theory = ClosedForms(theory["threshold"], strengths, theory["sentence"])
        return cls._assemble(study, tables, description["counts"], theory)

    @classmethod
    def _assemble(
        cls,
        study: Study,
        tables: Mapping[str, CommittedTable],
        counts: Mapping[str, int],
        closed_forms: ClosedForms | None,
    ) -> Self:
        results = cls.__new__(cls)
        results._begin(study, None)
        results.tables, results.estimate_table = dict(tables), next(iter(tables.values()))
        results._counts, results.closed_forms = counts, closed_forms
        return results

    @property
    def basis(self) -> str:
        """Always "calibrated", because the documents refuse other runs."""
        return CALIBRATED

    @property
    def failed(self) -> int:
        """The number of runs that failed."""
        return self._counts["failed"]

    @cached_property
    def primary(self) -> pd.DataFrame:
        """The deterrence effect and its parts, one row per design point."""
        known, rows = self._committed_tables()[0][1].known, []
        for point, at in self.table.points.items():
            parts = {
                key: known.get(Place(key, OWN, MONITORING_ONLY, point), Estimate()) for key in EFFECT_COLUMNS
            }
            row = {"point": point, "framework": at.framework, **place_cells(at.values)}
            row |= {"outcome": self.outcomes[0], "runs": parts["effect"].runs or len(at.arms[OWN])}
            for key, estimate in parts.items():
                row |= {name.removeprefix("effect_"): value for name, value in estimate.columns(key).items()}
            rows.append(row)
        return pd.DataFrame(rows)

    def selected(self, *quantities: str) -> Iterator[EstimateRow]:
        """Yield the rows of `tidy`. The default is those of the printed table, since others may not be committed."""
        return super().selected(*(quantities or MAIN))

    def _reproduction(self) -> Reproduction:
        return Reproduction.of_study(self.study, Reproduction.of_new_runs().provenance)

    def _committed_tables(self) -> list[tuple[str, CommittedTable]]:
        return [(name, table) for name, table in self.tables.items() if isinstance(table, CommittedTable)]

    def table_csv(self) -> bytes:
        """Return the main estimates of every design point, followed by all others that have been read, as CSV."""
        if clashing := PLACES.keys() & self.study.varied():
            raise BadInput(
                "parameter", min(clashing), "a name that is no column of the estimates", where=self.study.name
            )
        main: list[dict[str, Any]] = []
        others: list[dict[str, Any]] = []
        for violator, table in self._committed_tables():
            places = [Place(*row, point) for point in table.points for row in table.main_rows]
            for place in places:
                table.row(place.quantity_key, place.point, place.baseline, place.under)
            further = sorted(table.known.keys() - {*places}, key=lambda place: (place.point, str(place)))
            main += _rows(violator, table, [place for place in places if place in table.known])
            others += _rows(violator, table, further)
        return csv_text(pd.DataFrame([*main, *others], dtype=object)).encode()

    def description(self) -> dict[str, Any]:
        """Return what the documents need besides the estimates, as JSON-compatible data."""
        description = {
            "study": self.study.model_dump(mode="json", exclude_none=True),
            "counts": dict(self._counts),
            "points": {violator: [*_describe_points(table)] for violator, table in self.tables.items()},
        }
        if theory := self.closed_forms:
            strengths = [[*map(float, theory.strengths[point])] for point in sorted(theory.strengths)]
            found = {"threshold": theory.threshold, "strengths": strengths, "sentence": theory.sentence}
            description["closed_forms"] = found
        return description


@runs_of.register
def _committed_runs(stored: CommittedStudy) -> int:
    return stored._counts["runs"]


def _incentive(violator: str) -> str:
    return INCENTIVES[violator].removesuffix(" incentive")


def _rows(violator: str, table: CommittedTable, places: list[Place]) -> Iterator[dict[str, Any]]:
    for place in places:
        at = table.points[place.point]
        where = {"incentive": _incentive(violator), **at.values, "days": at.days}
        identity = {column: "" if value is None else value for column, value in place._asdict().items()}
        yield where | {"quantity": table.label(place)} | table.known[place].as_row() | identity


def _describe_points(table: EstimateTable) -> Iterator[dict[str, Any]]:
    """Describe each design point. Cases with the same `scenario` number share their runs."""
    scenarios: dict[int, int] = {}
    for point, at in table.points.items():
        cases = {
            name: {"scenario": scenarios.setdefault(id(arm.runs), len(scenarios)), "runs": len(arm)}
            for name, arm in at.arms.items()
        }
        about = {"point": point, "framework": at.framework, "values": plain(at.values)}
        yield about | {"baseline": at.baseline, "days": at.days, "cases": cases}


def _read_points(described: list[dict[str, Any]]) -> dict[int, PointArms]:
    """Return design points whose runs have their number and their blocks, but NaN for the main outcomes."""
    outcomes = {"days_survived", *(column for quantity in HEADLINE for column in quantity.columns)}
    sizes = {case["scenario"]: case["runs"] for at in described for case in at["cases"].values()}
    runs = {
        scenario: dict.fromkeys(outcomes, np.full(size, np.nan)) | {COLUMN: np.arange(size) // BLOCK}
        for scenario, size in sizes.items()
    }
    return {
        at["point"]: PointArms(
            at["framework"],
            at["values"],
            at["baseline"],
            {name: Arm(runs[case["scenario"]], at["days"]) for name, case in at["cases"].items()},
        )
        for at in described
    }
