"""The results of a study of talks."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from functools import cached_property, partial
from pathlib import Path

import pandas as pd

from analysis.answers.exhibit import Exhibit
from analysis.answers.number_rows import PERCENT, POINTS, NumberRow
from analysis.answers.tidy import framework_columns, unpacked
from analysis.estimation.estimates import Estimate
from analysis.estimation.point_columns import varied, with_cells, with_parameters
from analysis.estimation.talks_quantities import AGREED, with_options
from analysis.results.result import EstimateRow
from analysis.results.study_results import Results
from analysis.talks.agreement import PAIRED_GAIN_COLUMN, talks_table
from environment.errors import BadInput
from experiments.designs.kinds import TALKS

COLUMNS = {
    "agreed": "Talks that agree, %",
    PAIRED_GAIN_COLUMN: "Change due to guarantees, points",
    "accepts_russia_with_response": "Packages Russia accepts, %",
    "accepts_ukraine_with_response": "Packages Ukraine accepts, %",
}
"""The estimates of `TalksResults.summary`, with their names and units in ``answer.csv``."""


class TalksResults(Results):
    """The results of a study of talks. They print how its ``quantity``, or else agreement, depends on each factor.

    `about` answers about any quantity that ``ceasefire list quantities`` shows under "Negotiations". For an issue, such
    as ``agreed_line``, it gives each option's share of all talks. `estimate`, `estimates` and `differences` work as in
    `Results`. Its analyses of survival over time and of relative reductions refuse talks.

    Parameters
    ----------
    folder : str or Path
        A results folder of a study of talks.

    Attributes
    ----------
    folder : Path
        The results folder.
    study : Study
        The study as it was run.
    table : DataFrame
        One row per design point with every estimate and its 95% Monte Carlo interval.
    failed : int
        The number of negotiations that failed.

    Raises
    ------
    BadInput
        If the folder does not hold a study of talks.

    Examples
    --------
    >>> import ceasefire
    >>> small = {"talks.on_the_table": "deployment", "worth.runs": 8}
    >>> protocols = {"talks.protocol": ["mediated", "alternating"]}
    >>> study = ceasefire.Study(parameters=protocols, settings=small, runs=4, days=60)
    >>> _ = ceasefire.sweep(study, out="results/talks", workers=1)
    >>> results = ceasefire.TalksResults("results/talks")
    >>> results.table["runs"].tolist()
    [4, 4]
    """

    file_stem = "agreement"
    has_bounds = True

    def __init__(self, folder: str | Path) -> None:
        super().__init__(folder)
        if self.study.declaration is not TALKS:
            raise BadInput(
                "folder", str(self.folder), "the results of a study of talks; use Results for this one"
            )

    @cached_property
    def table(self) -> pd.DataFrame:  # type: ignore[override]
        """One row per design point with every estimate and its 95% Monte Carlo interval."""
        return with_cells(talks_table(self.core_runs, self.parameters))

    def run_table(self, *quantities: str) -> pd.DataFrame:
        """Return the table of runs.csv: one row for each run, including those of the baselines.

        Parameters
        ----------
        *quantities : str
            Further quantities whose amounts are added. Those that the study names are always included.

        Returns
        -------
        pandas.DataFrame
            The ``case`` as the answer names it, the factors, the ``replication``, the ``ending`` of the first talks,
            each run's amount of the main quantities and of the study's own, and the agreed option of each issue.
            An amount is missing where the run does not count towards that quantity.

        Examples
        --------
        >>> results.run_table()["case"].nunique()
        4
        """
        return super().run_table(*quantities)

    def summary(self) -> pd.DataFrame:
        """Return how often talks agree and which packages each side accepts, with 95% Monte Carlo intervals.

        Returns
        -------
        pandas.DataFrame
            One row per design point and quantity: the swept parameters, ``quantity``, ``estimate``, ``low``
            and ``high``. A threshold has the one row of `Results.summary` instead.

        Examples
        --------
        >>> results.summary().query("quantity == 'agreed'")["talks.protocol"].tolist()
        ['mediated', 'alternating']
        """
        if self.study.target:
            return super().summary()
        table = self.table
        parts = [
            varied(table).assign(
                quantity=name, estimate=table[name], low=table[f"{name}_low"], high=table[f"{name}_high"]
            )
            for name in COLUMNS
        ]
        return pd.concat(parts, ignore_index=True)

    def _summary_rows(self) -> Iterator[EstimateRow]:
        """Yield the quantities of `summary` for every design point."""
        rows = with_parameters(self.table, self.study).to_dict("records")
        frameworks = framework_columns(self.study, self.estimate_table).values()
        for row, framework in zip(rows, frameworks, strict=True):
            factors = {key: row[key] for key in self.parameters}
            if "framework" in factors:
                factors |= framework
            for name in COLUMNS:
                yield EstimateRow(factors, name, Estimate(row[name], row[f"{name}_low"], row[f"{name}_high"]))

    def selected(self, *quantities: str) -> Iterator[EstimateRow]:
        """Yield the rows of `tidy`: those of `summary` and of the study's quantity, or those of any others."""
        if self.study.target:
            yield from super().selected(*quantities)
            return
        rows = [*self._summary_rows()]
        places = [row.factors for row in rows if row.quantity == AGREED]
        chosen = self.quantity_answer.selection if self.quantity_answer else {}
        names = with_options([*map(str, unpacked(quantities))]) or [*COLUMNS, *chosen]
        for name in dict.fromkeys(name for name in names if name not in COLUMNS):
            selection = chosen.get(name) or self.facts.selection(name)
            estimates = (
                selection.estimate(self.estimate_table, point) for point in self.estimate_table.points
            )
            rows += [EstimateRow(place, name, each) for place, each in zip(places, estimates, strict=True)]
        yield from (row for row in rows if row.quantity in names)

    def answer(self) -> Exhibit:
        """Return the short answer that the results print. Its numbers begin with those of `summary`."""
        answer = super().answer()
        return answer if self.study.target else replace(answer, numbers=partial(self._numbers, answer))

    def _numbers(self, answer: Exhibit) -> Iterator[NumberRow]:
        for case, name, estimate in self._summary_rows():
            quantity, _, unit = COLUMNS[name].rpartition(", ")
            if unit == PERCENT:
                yield NumberRow(case, quantity, PERCENT, estimate, key=name)
            elif estimate.is_known:  # it needs the runs with monitoring only
                yield NumberRow(case, quantity, POINTS, estimate, "talks without any guarantee", key=name)
        yield from answer.numbers()
