"""Choose the sections of a report. Each is a result, shown as its exhibit and its chart."""

from __future__ import annotations

import math
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from functools import cached_property
from pathlib import PurePosixPath

import pandas as pd

from analysis.answers.exhibit import Exhibit
from analysis.answers.number_rows import NumberRow
from analysis.formats.answer_table import rows_and_table
from analysis.formats.rendering import Drawing
from analysis.results.changes import stored_changes
from analysis.results.design_results import DesignResult
from analysis.results.experiment_results import ExperimentResults
from analysis.results.plots.incidence_chart import incidence_files
from analysis.results.range_results import ranged_points
from analysis.results.result import Result
from analysis.results.sampled_results import SampledResults
from analysis.results.stored_explanation import stored_explanation
from analysis.results.study_results import Results
from analysis.storage.results_folder import ResultsFolder
from analysis.wording.figure_notes import below_exhibit
from analysis.wording.named_numbers import NamedEstimate
from ceasefire.documents.report.number_names import named_numbers
from environment.errors import BadInput, CeasefireError
from experiments.designs.study import Study
from experiments.storage.folder import is_design

ESTIMATES, RANGES, EFFECT, ENDINGS = "estimates", "ranges", "effect", "endings"


@dataclass(frozen=True)
class Section:
    """A result in a report. `name` is the stem of its files."""

    name: str
    result: Result

    @cached_property
    def exhibit(self) -> Exhibit:
        """The exhibit, as the result prints it."""
        return self.result.displayed()

    @cached_property
    def _table(self) -> tuple[Sequence[NumberRow], pd.DataFrame]:
        return rows_and_table(self.exhibit)

    @property
    def frame(self) -> pd.DataFrame:
        """The numbers behind the exhibit, in the form of ``answer.csv``."""
        return self._table[1]

    def numbers(self, study: Study, replay: Sequence[str] = ()) -> Iterator[NamedEstimate]:
        """Yield the numbers of the `frame` with their names."""
        return named_numbers(self._table[0], self.name, study, replay)

    @cached_property
    def chart(self) -> Drawing | None:
        """The result's chart; None if nothing can be drawn."""
        return self._drawn(("svg", "png", "pdf"))

    @cached_property
    def boxed_chart(self) -> Drawing | None:
        """The `chart` for a page that has the exhibit above it, which its notes then do not repeat."""
        with below_exhibit(self.exhibit.boxed_lines):
            return self._drawn(("svg",))

    def _drawn(self, kinds: Sequence[str]) -> Drawing | None:
        try:
            files = self._chart_files(kinds)
        except CeasefireError:  # too few runs, or too many cases
            return None
        return Drawing(PurePosixPath(next(iter(files))).stem, "", files)

    def _chart_files(self, kinds: Sequence[str]) -> dict[str, bytes]:
        files = self.result.figure_files(kinds)
        return {self.name + PurePosixPath(name).suffix: content for name, content in files.items()}


@dataclass(frozen=True)
class Endings(Section):
    """The section on how cease-fires end. Its chart shows the endings over time, for some cases of the `results`."""

    results: ExperimentResults

    def _chart_files(self, kinds: Sequence[str]) -> dict[str, bytes]:
        return incidence_files(self.results._experiment(), self.exhibit)


def folder_result(stored: ResultsFolder) -> Result | None:
    """Return the result that a folder was made for; None for an unfinished sample, which allows no answer."""
    if stored.sampled:
        return None if stored.missing else SampledResults.from_folder(stored)
    if is_design(stored.folder) and not stored.missing:
        return DesignResult.from_folder(stored)
    results: Results = stored.study.declaration.results_class().from_folder(stored)
    return stored_explanation(results) or stored_changes(results, partial=True) or results


def sections_of(result: Result | None) -> Iterator[Section]:
    """Yield a folder's own answer, and then the answers to the standard questions that its runs allow."""
    if result is None:
        return
    first = Section(ESTIMATES, result)
    yield first
    if not isinstance(result, ExperimentResults) or result.study.sample:
        return
    if isinstance(result, Results) and ranged_points(result.facts):
        ranges = Section(RANGES, result.what_matters())
        if ranges.exhibit.rows != first.exhibit.rows:
            yield ranges
    for name, quantities in result.study.declaration.reader().report_questions.items():
        try:
            answer = result.about(quantities)
        except BadInput:  # for example, the folder has no runs of Ukraine alone
            continue
        section = Section(name, answer)
        if name == ENDINGS:
            section = Endings(name, answer.titled("How do cease-fires end?"), result)
        if name == EFFECT or section.exhibit.rows != first.exhibit.rows:
            yield section


def by_name(numbers: Iterable[NamedEstimate]) -> dict[str, NamedEstimate]:
    """Return each number once, as its first table has it; raise `CeasefireError` if a name has two values."""
    named: dict[str, NamedEstimate] = {}
    for number in numbers:
        first = named.setdefault(number.name, number)
        if not math.isclose(first.value, number.value, rel_tol=1e-6, abs_tol=1e-9):
            raise CeasefireError(f"{number.name} would name two numbers: {first.what}; and {number.what}")
    return named
