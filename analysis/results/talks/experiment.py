"""Present a study of talks in the form that the general answer takes."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from functools import cached_property
from typing import TYPE_CHECKING, Any

from analysis.answers.asking.experiment import Experiment
from analysis.answers.caveats import study_assumptions
from analysis.answers.study_notes import StudyNotes
from analysis.answers.without_effect import study_notes
from analysis.estimation.estimate_table import OWN, EstimateTable
from analysis.estimation.talks_quantities import AGREED, SURVIVAL, TALKS_QUANTITIES, option_key
from analysis.results.several_quantities import answer_about
from analysis.talks.answer import PRESSURE_FROM, WAIVER, pressure_notes, setting_warnings
from analysis.wording.assumptions import Clauses
from analysis.wording.labels import framework_subject
from analysis.wording.limits import failure_notes
from analysis.wording.notes import CONCESSIONS, Note, Rank, basis
from environment.frameworks.names import PLAN
from environment.support.formatting import listed
from environment.talks.packages import GIVEN_FRAMEWORK, issue_of
from environment.talks.parameters import implied_reading, schema, values
from environment.talks.sentences import assumed_effects
from experiments.settings.keys import TALKS_DAYS
from experiments.settings.scenario import framework_caveats
from experiments.talks.revaluation import BATCH
from experiments.talks.setting import WITHOUT_GUARANTEE, guarantees_of, waives_red_line
from experiments.versioning.earlier_versions import version_defaults
from experiments.versioning.identity import SEMANTICS

if TYPE_CHECKING:
    import pandas as pd

    from experiments.designs.study import Study

ASSUMED_STAKES = "Stakes and red lines are assumed."
FIRM_RUSSIA = basis("Russia is assumed to hold its red lines.")
LEAVES_DONETSK, NO_TROOPS = "leaves all of Donetsk oblast", "hosts no Western troops"
"""The terms that Russia's red lines demand."""
KEY_TERMS = {
    LEAVES_DONETSK: ("line", ("zone", "withdrawal")),
    "keeps the part of Donetsk oblast that it holds": ("line", ("current",)),
    NO_TROOPS: ("deployment", ("none",)),
    "hosts Western troops": ("deployment", ("rear", "forward")),
}
"""What Ukraine does in a deal, with the issue and the options that mean so."""
NEARLY_ALL = 0.9
"""The share of all deals from which an answer states that they share a term."""
VALUATION_ERROR = Note(
    "These talks were stored by a release before 2.0, so their intervals omit the error of package values. "
    "A new sweep includes it.",
    Rank.METHOD,
    brief="Intervals omit the error of package values.",
)
UNUSED_FRAMEWORK = Note(
    "Talks ignore the study's framework. Set talks.given_framework instead.",
    Rank.WARNING,
    brief="Talks ignore the study's framework.",
)
ZONE = ("zone_exists", AGREED)
"""The quantities of the figure ``zone``."""


class TalksWording(StudyNotes):
    """The facts of a study of talks, in words."""

    @property
    def settings(self) -> Clauses:
        """The settings that apply at every design point, except the rule of pressure, which has its own note."""
        others = {key: value for key, value in self.study.settings.items() if key != PRESSURE_FROM}
        return StudyNotes(self.study.model_copy(update={"settings": others}), self.table).settings

    @property
    def basis_words(self) -> str:
        """A phrase that says whether each negotiation draws the parties' stakes."""
        is_fixed = all(own["talks.uncertainty"] == "none" for own in self._values)
        return "with fixed stakes" if is_fixed else "with sampled stakes"

    def subject(self, point: int) -> str:
        """Return the guarantee of a design point as a sentence names it."""
        own = self._values[point]
        if self.study.settings_at(self._grid[point])[0] == WITHOUT_GUARANTEE:
            return framework_subject(WITHOUT_GUARANTEE, self.study)
        if own["talks.guarantee"] == "negotiated":
            return "a negotiable guarantee"
        return framework_subject(str(own[GIVEN_FRAMEWORK]), self.study)

    @cached_property
    def _values(self) -> list[Mapping[str, Any]]:
        return [talks_values(self.study, row) for row in self._grid]

    @cached_property
    def caveats(self) -> list[str]:
        """The notes on failed runs, on the settings and on the guarantees, which every answer and chart repeats."""
        waiver = [WAIVER] if any(map(waives_red_line, self._values)) else []
        warnings = [*framework_warnings(self.study), *setting_warnings(*self._values), *waiver]
        given = {key for settings in self._point_settings for key in settings}
        on_pressure = pressure_notes(given, *self._values)
        on_guarantees = framework_caveats(guarantees_of(self.study), self.study.model_version())
        return [*failure_notes(self.failed), *warnings, *on_pressure, *on_guarantees]

    @cached_property
    def limit_notes(self) -> list[str]:
        """The notes on settings that have no effect or rest on an assumption."""
        return [*study_notes(self.study), *study_assumptions(self.study)]

    def notes_on_quantity(self, key: str) -> list[Note]:
        """Return what terms are assumed to do in the study's model version, if the quantity is survival."""
        if key != SURVIVAL:
            return super().notes_on_quantity(key)
        return [*map(basis, assumed_effects(self.study.model_version() or SEMANTICS))]

    @property
    def assumptions(self) -> list[Note]:
        """The notes on what is assumed about the sides, and on what the intervals omit."""
        is_firm = WAIVER not in self.caveats and all(own["talks.red_lines"] != "cost" for own in self._values)
        stakes = Note(ASSUMED_STAKES, Rank.STANDING)
        shares = self._shares_of_terms
        terms = [words for words, share in shares.items() if share >= NEARLY_ALL]
        if not terms:
            return [FIRM_RUSSIA if is_firm else basis(stakes), stakes, *self._omitted_error]
        deals = "every deal" if all(shares[words] == 1 for words in terms) else "nearly every deal"
        text = f"In {deals}, Ukraine {listed(terms)}."
        if is_firm and {*terms} <= {LEAVES_DONETSK, NO_TROOPS} and all(shares[words] == 1 for words in terms):
            text = f"Russia is assumed to sign only if Ukraine {listed(terms)}."
        return [Note(text, Rank.WARNING, topic=CONCESSIONS), stakes, *self._omitted_error]

    @property
    def _omitted_error(self) -> list[Note]:
        is_included = all(BATCH in point.arms[OWN].runs for point in self.table.points.values())
        return [] if is_included else [VALUATION_ERROR]

    @cached_property
    def _shares_of_terms(self) -> dict[str, float]:
        """The share of all deals that have each of the `KEY_TERMS`; empty if no talks agree."""
        arms = [point.arms[OWN] for point in self.table.points.values()]

        def count(key: str) -> float:
            return sum(float(TALKS_QUANTITIES[key].sums(arm)[0].sum()) for arm in arms)

        shares = {}
        for words, (name, options) in KEY_TERMS.items():
            if any(f"agreed_{name}" not in arm.runs for arm in arms):
                continue
            issue = issue_of(name)
            counts = {option.name: count(option_key(issue, option)) for option in issue.options}
            if deals := sum(counts.values()):
                shares[words] = sum(counts[option] for option in options) / deals
        return shares


def framework_warnings(study: Study) -> list[str]:
    """Return a warning if a study names a framework, which talks do not read."""
    if {study.settings_at(row)[0] for row in study.rows()} <= {PLAN, WITHOUT_GUARANTEE}:
        return []
    return [UNUSED_FRAMEWORK]


def talks_values(study: Study, row: Mapping[str, Any]) -> dict[str, Any]:
    """Return the parameters of the talks at a design point, without opening any file that the study names."""
    given = {key: value for key, value in study.settings_at(row)[1].items() if key in schema()}
    horizon = {} if study.days is None else {TALKS_DAYS: study.days}
    usual = version_defaults(study.model_version(), values({}))
    return usual | given | horizon | implied_reading(given)


def talks_experiment(study: Study, runs: pd.DataFrame, failed: int = 0) -> Experiment:
    """Return a study of talks with the table of its `runs`, its layout and its notes."""
    table = EstimateTable(runs, study.varied(), own_outcomes=[*TALKS_QUANTITIES])
    grid = study.grid()
    # The time in force does not show the horizon, as it does without talks.
    for number, point in table.points.items():
        days = float(talks_values(study, grid[number])[TALKS_DAYS])
        point.arms.update({name: replace(arm, days=days) for name, arm in point.arms.items()})
    return Experiment.of(TalksWording(study, table, failed=failed))


def zone_figure(experiment: Experiment) -> dict[str, bytes]:
    """Plot how often an agreement is possible and how often it is reached, and return the figure's files by name."""
    answer = answer_about(experiment, ZONE, "")
    files = answer.figure_files()
    return {f"zone{name.removeprefix(answer.file_stem)}": data for name, data in files.items()}
