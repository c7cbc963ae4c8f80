"""How results read the runs of one kind of study. `StudyKind.reader` returns the reader of each kind."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from types import MappingProxyType
from typing import TYPE_CHECKING, Any

from analysis.answers.main_table import MainTable
from analysis.answers.threshold_search import ThresholdSearch
from analysis.estimation.estimate_table import EstimateTable
from analysis.estimation.quantity_text import UNMEANT
from analysis.estimation.study_tables import DIFFERENCES
from analysis.results.exports.run_table import run_table
from analysis.storage.results_folder import ResultsFolder, run_columns
from analysis.wording.limits import is_faith_uncertain
from experiments.settings.plain_names import expanded

if TYPE_CHECKING:
    import pandas as pd

    from analysis.answers.asking.experiment import Experiment
    from analysis.answers.study_facts import StudyFacts
    from analysis.estimation.quantity_types import Quantity
    from analysis.results.quantity_results import QuantityResults
    from analysis.results.question import Answering, Asked, QuantityQuestion
    from experiments.designs.study import Study


class Reader:
    """The reader of cease-fires. That of talks overrides what differs."""

    table_class: type[EstimateTable] = EstimateTable
    facts_class: type[MainTable] = MainTable
    threshold_class: type[ThresholdSearch] = ThresholdSearch
    usual_quantity = "survival"
    """The quantity of the answer if a study names none."""
    compared_quantities: Sequence[str] = DIFFERENCES
    """The quantities whose differences between design points are listed by default."""
    listed_quantities: Mapping[str, Quantity] = MappingProxyType({})
    """The quantities that a menu offers, if they are not those of `analysis.estimation.quantity_names`."""
    report_questions: Mapping[str, str | Sequence[str]] = MappingProxyType(
        {
            "contribution": "contribution",
            "effect": "violence_prevented_share",
            "endings": ["collapse_risk", "renunciation_risk", "war_risk_to_horizon"],
        }
    )
    """The sections of a report that follow a folder's own answer, each with the quantities that it is about."""
    limits = ""
    """What a memo says about the limits of these results, if the usual text does not fit."""

    def core_runs(self, stored: ResultsFolder) -> pd.DataFrame:
        """Return the runs with the columns that the study's printed tables need."""
        return stored.load(run_columns(stored.study, "scenario"), categories=True)

    def complete(self, table: EstimateTable, study: Study, first_values: Mapping[str, Any]) -> None:
        """Tell a new table what its runs do not show: at which design points each run draws Russia's good faith."""
        point_settings = [expanded(study.settings_at(row)[1]) for row in study.grid()]
        default = 0 if UNMEANT in point_settings[0] else first_values.get(UNMEANT, 0)  # of a scenario file
        chances = (settings.get(UNMEANT, default) for settings in point_settings)
        table.mark_uncertain_faith(
            point for point, chance in enumerate(chances) if is_faith_uncertain(chance)
        )

    def run_table(
        self,
        stored: ResultsFolder,
        facts: StudyFacts,
        value_names: Mapping[str, Mapping[Any, str]] | None = None,
        quantities: Sequence[str] = (),
    ) -> pd.DataFrame:
        """Return the table of runs.csv; see `analysis.results.exports.run_table.run_table`."""
        return run_table(stored, facts, value_names, quantities)

    def checked_quantity(self, asked: Asked) -> Asked:
        """Return a quantity in the terms of these runs; raise `BadInput` if their kind does not have it."""
        return asked

    def checked(self, question: QuantityQuestion, experiment: Experiment) -> QuantityQuestion:
        """Return a question in the terms of these runs; raise `BadInput` if their kind cannot answer it."""
        return question

    def answer_by(
        self, answering: Answering, experiment: Experiment, quantities: Sequence[str], baseline: str
    ) -> QuantityResults:
        """Return the answer of `answering`, unless this kind of runs has its own for the quantities."""
        return answering(experiment, quantities, baseline)

    def further_answers(self, experiment: Experiment) -> list[str]:
        """Return the texts on further quantities that ``--all`` adds, for the same cases as the answer."""
        return []

    def further_tables(self, facts: MainTable, runs: pd.DataFrame) -> list[str]:
        """Return the text tables with which ``--all`` begins."""
        from analysis.results.sections.printed_details import detail_tables  # loads Matplotlib

        return [*detail_tables(facts)]
