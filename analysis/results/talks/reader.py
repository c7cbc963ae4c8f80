"""How results read the runs of a study of talks."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from types import MappingProxyType
from typing import TYPE_CHECKING, Any

from analysis.answers.comparison import Comparison
from analysis.answers.exhibit import Exhibit
from analysis.answers.study_facts import TableLine
from analysis.estimation.estimate_table import EstimateTable, TalksTable
from analysis.estimation.event_counts import Count, Ratio
from analysis.estimation.own_quantity import OwnQuantity
from analysis.estimation.talks_quantities import (
    AGREED,
    EXPECTED_GAIN,
    LASTING,
    LISTED_QUANTITIES,
    TALKS_WAR_RISK,
    talks_quantity,
    with_options,
)
from analysis.results.reader import Reader
from analysis.results.talks.experiment import TalksThreshold, TalksWording, set_horizons
from analysis.results.talks.missing_runs import missing_runs
from analysis.results.talks.run_table import talks_run_table
from analysis.results.talks.terms_results import TermsResults, is_about_terms
from analysis.storage.stored_tables import stored_talks
from analysis.talks.agreement import format_talks, talks_table
from analysis.wording.notes import WAR_YEAR
from environment.errors import BadInput
from experiments.designs.kinds import NO_REPLAY

if TYPE_CHECKING:
    import pandas as pd

    from analysis.answers.asking.experiment import Experiment
    from analysis.answers.main_table import MainTable
    from analysis.answers.study_facts import StudyFacts
    from analysis.results.quantity_results import QuantityResults
    from analysis.results.question import Answering, Asked, QuantityQuestion
    from analysis.storage.results_folder import ResultsFolder
    from experiments.designs.study import Study

LASTING_IS_NOT_GAIN = (
    "A deal can last and yet leave Ukraine little better off than war. The gain follows from Ukraine's assumed stakes, "
    "and leaves out any cost of pressure."
)


class TalksReader(Reader):
    """The reader of talks."""

    table_class = TalksTable
    facts_class = TalksWording
    threshold_class = TalksThreshold
    usual_quantity = AGREED
    compared_quantities = (AGREED, LASTING, TALKS_WAR_RISK)
    listed_quantities = LISTED_QUANTITIES
    report_questions = MappingProxyType({"agreement": AGREED, "terms": "agreed_line"})
    limits = (
        "The parties' stakes and red lines are assumptions, not evidence of what any government would sign. The "
        "intervals cover only Monte Carlo error."
    )

    def core_runs(self, stored: ResultsFolder) -> pd.DataFrame:
        """Return the runs with all columns; raise `RunFailed` if every negotiation with a guarantee failed."""
        return stored_talks(stored)[0]

    def complete(self, table: EstimateTable, study: Study, first_values: Mapping[str, Any]) -> None:
        """Tell a new table what its runs do not show: the horizon of each design point, and what they lack."""
        assert isinstance(table, TalksTable)
        set_horizons(table, study)
        table.missing = missing_runs(study)

    def run_table(
        self,
        stored: ResultsFolder,
        facts: StudyFacts,
        value_names: Mapping[str, Mapping[Any, str]] | None = None,
        quantities: Sequence[str] = (),
    ) -> pd.DataFrame:
        """Return the table of runs.csv; see `TalksResults.run_table`."""
        return talks_run_table(stored, facts, value_names, quantities)

    def checked_quantity(self, asked: Asked) -> Asked:
        """Return a quantity that stored negotiations allow, or raise `BadInput`."""
        terms = asked.terms if isinstance(asked, OwnQuantity) else [asked]
        if any(isinstance(term, Count | Ratio) for term in terms):
            raise BadInput("quantity", str(asked), f"a quantity of the talks, because {NO_REPLAY}")
        return talks_quantity(asked) if isinstance(asked, str) else asked

    def checked(self, question: QuantityQuestion, experiment: Experiment) -> QuantityQuestion:
        """Return a question about quantities of the talks; raise `BadInput` if it needs a replay or other runs."""
        for name, value in {"by": question.by, "same_days": question.same_days}.items():
            if value:
                raise BadInput(name, value, f"none, because {NO_REPLAY}")
        asked: Any = question.quantity
        checked = (
            [*map(self.checked_quantity, asked)]
            if isinstance(asked, list | tuple)
            else self.checked_quantity(asked)
        )
        if reason := missing_runs(experiment.facts.study).get(question.baseline):
            raise BadInput("baseline", question.baseline, f"a baseline that these runs allow; {reason}")
        return replace(question, quantity=checked)

    def answer_by(
        self, answering: Answering, experiment: Experiment, quantities: Sequence[str], baseline: str
    ) -> QuantityResults:
        """Return the answer about the terms if only issues are asked about, and otherwise that of `answering`."""
        if is_about_terms(quantities, baseline):
            return TermsResults(experiment, quantities)
        return answering(experiment, with_options(quantities), baseline)

    def further_answers(self, experiment: Experiment) -> list[str]:
        """Return a table of Ukraine's expected gain, because a lasting deal can be a capitulation."""
        gain = experiment.factorial(EXPECTED_GAIN)
        if not gain.known:
            return []
        table = replace(Comparison(experiment, gain).table, leading=(), further=())
        exhibit = Exhibit(
            question="Ukraine's expected gain over continued war, counting no deal as zero",
            results=[],
            heads=table.heads,
            rows=table.rows,
            caveats=[LASTING_IS_NOT_GAIN, WAR_YEAR],
        )
        return [exhibit.text()]

    def further_tables(self, facts: MainTable, runs: pd.DataFrame) -> list[str]:
        """Return what ``--all`` adds: what is agreed, and what each side would accept."""
        cases = [facts.title(TableLine("", point)) for point in facts.table.points]
        return [format_talks(talks_table(runs, facts.table.parameters), cases)]
