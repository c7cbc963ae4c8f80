"""The results of a study of talks."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from functools import cached_property, partial
from pathlib import Path
from typing import TYPE_CHECKING, Any, NoReturn

import pandas as pd

from analysis.answers.asking.experiment import Experiment
from analysis.answers.asking.replayed import Sources
from analysis.answers.exhibit import Exhibit
from analysis.answers.number_rows import PERCENT, POINTS, NumberRow
from analysis.answers.reproduction import Reproduction
from analysis.answers.study_facts import TableLine
from analysis.answers.tidy import unpacked
from analysis.estimation.estimate_table import MONITORING_ONLY, UKRAINE_ALONE
from analysis.estimation.estimates import Estimate
from analysis.estimation.event_counts import Count, Ratio
from analysis.estimation.own_quantity import OwnQuantity
from analysis.estimation.point_columns import varied, with_cells, with_parameters
from analysis.estimation.talks_quantities import AGREED, talks_quantity
from analysis.estimation.vocabulary import Selection
from analysis.results.experiment_results import ExperimentResults
from analysis.results.quantity_results import QuantityResults
from analysis.results.question import Answering, Asked, QuantityQuestion
from analysis.results.result import EstimateRow
from analysis.results.talks.experiment import talks_experiment
from analysis.results.talks.run_table import talks_run_table
from analysis.results.talks.terms_results import TermsResults, is_about_terms, with_options
from analysis.storage.replays import Replays
from analysis.storage.results_folder import ResultsFolder, open_results
from analysis.storage.stored_tables import stored_talks
from analysis.talks.agreement import PAIRED_GAIN_COLUMN, format_talks, talks_table
from environment.errors import BadInput, CeasefireError
from environment.support.user_files import user_path
from experiments.designs.study import Study, baseline_named
from experiments.storage.old_formats import origin_of

if TYPE_CHECKING:
    from matplotlib.axes import Axes

NO_REPLAY = "the events of talks cannot be counted; `ceasefire talks --all` prints those of one negotiation"
COLUMNS = {
    "agreed": "Talks that agree, %",
    PAIRED_GAIN_COLUMN: "Change due to guarantees, points",
    "accepts_russia_with_response": "Packages Russia accepts, %",
    "accepts_ukraine_with_response": "Packages Ukraine accepts, %",
}
"""The estimates of `TalksResults.summary`, with their names and units in ``answer.csv``."""


class TalksResults(ExperimentResults):
    """The results of a study of talks. They print how its ``quantity``, or else agreement, depends on each factor.

    `about` answers about any quantity that ``ceasefire list quantities`` shows under "Negotiations". For an issue, such
    as ``agreed_line``, it gives each option's share of all talks.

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
    _usual_quantity = AGREED
    limits = (
        "The parties' stakes and red lines are assumptions, not evidence of what any government would sign. The "
        "intervals cover only Monte Carlo error."
    )

    def __init__(self, folder: str | Path) -> None:
        self._read(open_results(user_path(folder, "folder")))

    @classmethod
    def from_folder(cls, stored: ResultsFolder) -> TalksResults:
        """Return the results of a folder that is already open."""
        results = cls.__new__(cls)
        results._read(stored)
        return results

    def why(self, *arguments: object, **options: object) -> NoReturn:
        """Raise `CeasefireError`, because only the mechanisms of a cease-fire can be switched off."""
        raise CeasefireError("why cannot explain talks, because its switches concern cease-fires")

    def events(self, *arguments: object, **options: object) -> NoReturn:
        """Raise `CeasefireError`, because talks are not replayed."""
        raise CeasefireError(NO_REPLAY)

    @property
    def study(self) -> Study:
        """The study as it was run."""
        return self._stored.study

    @property
    def folder(self) -> Path:
        """The path of the results folder. It is absolute if the path that was typed now leads elsewhere."""
        return self._stored.folder

    @property
    def source(self) -> ResultsFolder:
        """The opened results folder."""
        return self._stored

    def _read(self, stored: ResultsFolder) -> None:
        self._stored = stored
        study = stored.study
        if study.kind != "talks":
            raise BadInput(
                "folder", str(self.folder), "the results of a study of talks; use Results for this one"
            )
        runs, failed = stored_talks(stored)
        self.failed = failed + stored.failed_baselines
        self.table = with_cells(talks_table(runs, study.varied()))

    @property
    def _origin_note(self) -> str:
        return origin_of(self._stored.provenance).note

    @cached_property
    def runs(self) -> pd.DataFrame:
        """The stored negotiations, one per row."""
        return self._stored.load()

    def further_tables(self) -> str:
        """Return what ``--all`` adds: what is agreed, and what each side would accept."""
        facts = self._general.facts
        cases = [facts.title(TableLine("", point)) for point in facts.table.points]
        return format_talks(self.table, cases)

    def run_table(self) -> pd.DataFrame:
        """Return the table of runs.csv: one row for each run, including Ukraine alone and monitoring only.

        Returns
        -------
        pandas.DataFrame
            The ``case`` as the answer names it, the factors, the ``replication``, the ``ending`` of the first talks,
            each run's amount of the main quantities and of the study's own, and the agreed option of each issue.
            An amount is missing where the run does not count towards that quantity.

        Examples
        --------
        >>> results.run_table()["case"].nunique()
        6
        """
        return talks_run_table(self._stored, self._general.facts)

    def summary(self) -> pd.DataFrame:
        """Return how often talks agree and which packages each side accepts, with 95% Monte Carlo intervals.

        Returns
        -------
        pandas.DataFrame
            One row per design point and quantity: the swept parameters, ``quantity``, ``estimate``, ``low``
            and ``high``.

        Examples
        --------
        >>> results.summary().query("quantity == 'agreed'")["talks.protocol"].tolist()
        ['mediated', 'alternating']
        """
        table = self.table
        parts = [
            varied(table).assign(
                quantity=name, estimate=table[name], low=table[f"{name}_low"], high=table[f"{name}_high"]
            )
            for name in COLUMNS
        ]
        return pd.concat(parts, ignore_index=True)

    def estimate_rows(self) -> Iterator[EstimateRow]:
        """Yield the quantities of `summary` for every design point."""
        for row in with_parameters(self.table, self.study).to_dict("records"):
            factors = {key: row[key] for key in self.study.varied()}
            for name in COLUMNS:
                yield EstimateRow(factors, name, Estimate(row[name], row[f"{name}_low"], row[f"{name}_high"]))

    def selected(self, *quantities: str) -> Iterable[EstimateRow]:
        """Return the rows of `tidy`: those of `summary` and of the study's quantity, or those of any others."""
        rows, table = [*self.estimate_rows()], self._general.facts.table
        places = [row.factors for row in rows if row.quantity == AGREED]
        chosen = self.quantity_answer.selection if self.quantity_answer else {}
        names = with_options([*map(str, unpacked(quantities))]) or [*COLUMNS, *chosen]
        for name in dict.fromkeys(name for name in names if name not in COLUMNS):
            selection = chosen.get(name) or Selection(talks_quantity(name))
            estimates = (selection.estimate(table, point) for point in table.points)
            rows += [EstimateRow(place, name, each) for place, each in zip(places, estimates, strict=True)]
        return [row for row in rows if row.quantity in names]

    @cached_property
    def _general(self) -> Experiment:
        experiment = talks_experiment(self.study, self.runs, self.failed, self._stored.without_partners())
        return experiment._replace(reproduction=self._reproduction, origin=self._origin_note)

    def _experiment(self) -> Experiment:
        return self._general

    def _sources(self) -> Sources:
        table = self._general.facts.table
        return {table: Replays(lambda: table, None)}

    def _checked(self, question: QuantityQuestion) -> QuantityQuestion:
        for name, value in {"by": question.by, "same_days": question.same_days}.items():
            if value:
                raise BadInput(name, value, f"none, because {NO_REPLAY}")
        asked = question.quantity
        checked = [*map(_as_quantity, asked)] if isinstance(asked, list | tuple) else _as_quantity(asked)
        baseline = baseline_named(question.baseline)
        if baseline == UKRAINE_ALONE and not self.study.ukraine_alone:
            allowed = f'"{MONITORING_ONLY}", because these talks were run without {UKRAINE_ALONE}'
            raise BadInput("baseline", question.baseline, allowed)
        return replace(question, quantity=checked, baseline=baseline)

    def _answer_by(
        self, answering: Answering, experiment: Experiment, quantities: Sequence[str], baseline: str
    ) -> QuantityResults:
        if is_about_terms(quantities, baseline):
            return TermsResults(experiment, quantities)
        return answering(experiment, with_options(quantities), baseline)

    def usual_answer(self) -> Exhibit:
        """Return the answer about agreement."""
        return self.about(AGREED).answer()

    def answer(self) -> Exhibit:
        """Return the short answer that the results print. Its numbers begin with those of `summary`."""
        answer = super().answer()
        return replace(answer, numbers=partial(self._numbers, answer))

    def _numbers(self, answer: Exhibit) -> Iterator[NumberRow]:
        for case, name, estimate in self.estimate_rows():
            quantity, _, unit = COLUMNS[name].rpartition(", ")
            if unit == PERCENT:
                yield NumberRow(case, quantity, PERCENT, estimate, key=name)
            else:
                yield NumberRow(case, quantity, POINTS, estimate, "talks without any guarantee", key=name)
        yield from answer.numbers()

    def _usual_plot(self, ax: Axes | None) -> Axes:
        return self.about(AGREED).plot(ax)

    def _reproduction(self, quantity: str = "") -> Reproduction:
        study = self.study.model_copy(update={"quantity": quantity or self.study.quantity})
        return Reproduction.of_study(study, self._stored.provenance)


def _as_quantity(asked: Any) -> Asked:
    """Return a quantity that stored negotiations allow, or raise `BadInput`."""
    terms = asked.terms if isinstance(asked, OwnQuantity) else [asked]
    if any(isinstance(term, Count | Ratio) for term in terms):
        raise BadInput("quantity", str(asked), f"a quantity of the talks, because {NO_REPLAY}")
    return talks_quantity(asked) if isinstance(asked, str) else asked
