"""Present a study of talks in the form that the general answer takes."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from functools import cached_property
from typing import TYPE_CHECKING, Any

import pandas as pd

from analysis.answers.asking.experiment import Experiment
from analysis.answers.caveats import study_warnings
from analysis.answers.main_table import MainTable
from analysis.answers.study_notes import StudyNotes
from analysis.answers.talks_outcomes import HEADS
from analysis.answers.threshold_search import ThresholdSearch
from analysis.answers.tidy import unpacked
from analysis.answers.without_effect import with_changes
from analysis.estimation.estimate_table import MONITORING_ONLY, OWN, UKRAINE_ALONE, EstimateTable, TalksTable
from analysis.estimation.factorial import DesignCell, Layout
from analysis.estimation.talks_quantities import (
    LASTING,
    SURVIVAL,
    talks_quantity,
    with_options,
)
from analysis.estimation.vocabulary import Measure, Selection
from analysis.talks.answer import PRESSURE_FROM, WAIVER, pressure_notes, setting_warnings
from analysis.talks.concessions import Concessions, land_assumptions
from analysis.talks.guarantee_notes import NamedTalks, assumed_effect_notes, guarantee_notes
from analysis.wording.assumptions import Clauses
from analysis.wording.labels import framework_subject
from analysis.wording.limits import failure_notes
from analysis.wording.notes import Note, Rank, basis, ranked
from environment.errors import BadInput
from environment.frameworks.names import PLAN
from environment.support.spellings import as_kind
from environment.talks.packages import ASSUMED_EFFECTS, GIVEN_FRAMEWORK
from environment.talks.parameters import POSITION, schema, values, with_implied
from environment.talks.sentences import assumed_effects
from experiments.designs.asked_question import CHOICE
from experiments.settings.keys import TALKS_DAYS
from experiments.settings.scenario import framework_caveats
from experiments.settings.table import CLAUSE
from experiments.talks.guarantee import MODIFIED
from experiments.talks.revaluation import BATCH
from experiments.talks.setting import WITHOUT_GUARANTEE, waives_red_line
from experiments.talks.study_cases import guarantees_of, settings_of
from experiments.versioning.earlier_versions import version_defaults
from experiments.versioning.identity import SEMANTICS

if TYPE_CHECKING:
    from experiments.designs.study import Study

ASSUMED_STAKES = "Stakes and red lines are assumed."
FIRM_RUSSIA = basis("Russia is assumed to hold its red lines.")
VALUATION_ERROR = Note(
    "These talks were stored by a release before 2.0, so their intervals omit the error of package values. "
    "A new sweep includes it.",
    Rank.METHOD,
    brief="Intervals omit the error of package values.",
)
UNUSED_FRAMEWORK = Note(
    "These talks were stored by a release before 3.0, which ignored the framework that each case names.",
    Rank.WARNING,
)


class TalksWording(MainTable):
    """The facts of a study of talks, in words."""

    response_noun = "the guarantee"
    guarantee_keys = frozenset({"framework", GIVEN_FRAMEWORK})
    shows_all_baselines = False
    most_runs = 2000

    @property
    def nearest_baseline(self) -> str:
        """Ukraine alone, unless these talks were run without it."""
        has_it = any(UKRAINE_ALONE in point.arms for point in self.table.points.values())
        return UKRAINE_ALONE if has_it else MONITORING_ONLY

    def is_comparable(self, measure: Measure) -> bool:
        """Return True, because every quantity of talks means the same in a baseline."""
        return True

    def selection(self, name: object) -> Selection:
        """Return what the name of a quantity of the talks selects; raise `BadInput` for any other."""
        key = talks_quantity(str(name))
        assert isinstance(self.table, TalksTable)
        self.table.check_simulated(key)
        return Selection(key)

    def selections(
        self, names: Sequence[Any] = (), after: EstimateTable | None = None
    ) -> dict[str, Selection]:
        """Return the `selection` of some names, or else of the main table's columns. An issue gives its options."""
        return {name: self.selection(name) for name in with_options([*map(str, unpacked(names))]) or HEADS}

    @property
    def listed_quantities(self) -> list[Selection]:
        """The columns of the main table."""
        return [*self.selections().values()]

    def summary(self) -> pd.DataFrame:
        """Return the columns of the main table, with a row for each of the `summary_lines`."""
        lines = self.summary_lines
        index = pd.Index([line.arm or self._key(line.point) for line in lines], dtype=object)
        rows = [{name: self.row(line, name).value for name in HEADS} for line in lines]
        return pd.DataFrame(rows, index.rename(", ".join(self.table.parameters)))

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

    @property
    def has_fixed_parameters(self) -> bool:
        """Whether the cease-fires lack the calibrated parameter sets, which talks draw by a setting of their own."""
        return not all(own["talks.parameter_sets"] for own in self._values)

    def subject(self, point: int) -> str:
        """Return the guarantee of a design point as a sentence names it."""
        own, (framework, settings) = self._values[point], self.study.settings_at(self._grid[point])
        if framework == WITHOUT_GUARANTEE:
            return framework_subject(WITHOUT_GUARANTEE, self.study)
        if own["talks.guarantee"] == "negotiated":
            return "a negotiable guarantee"
        if self.study.name == CHOICE:
            return "the design's choice"
        name = framework_subject(str(own[GIVEN_FRAMEWORK]) if framework == PLAN else framework, self.study)
        from_file = self.study.files.get(self.study.scenario, {}).get("set", {})
        has_clauses = any(key.startswith(CLAUSE) for key in (*from_file, *settings))
        return f"{name} {MODIFIED}" if has_clauses else name

    def factor_noun(self, key: str) -> str:
        """Return a swept parameter as a sentence names it. The framework of talks is their guarantee."""
        return "the guarantee" if key == "framework" else super().factor_noun(key)

    def case_name(self, key: str, name: str) -> str:
        """Return the short label of a case, given the `name` of its value of a swept parameter."""
        return f"{name} Russia" if key == POSITION and not self.is_label(key) else name

    def excludes_combat(self, point: int) -> bool:
        """Return whether a design point has the built-in guarantee in which no partner's measure involves combat."""
        is_given = self._values[point]["talks.guarantee"] != "negotiated"
        return is_given and super().excludes_combat(point)

    @cached_property
    def _stages(self) -> list[TalksWording]:
        """These facts, and those of the study after each change of a what-if."""
        changed = (with_changes(self.study, change) for change in self.changes)
        return [self, *(TalksWording(study, self.table) for study in changed)]

    @cached_property
    def _own_cases(self) -> list[NamedTalks]:
        """The talks of each design point; none if a stored study's files or settings can no longer be read."""
        try:
            settings = settings_of(self.study)
        except (BadInput, OSError):
            return []
        return [NamedTalks(setting, self.subject(point)) for point, setting in enumerate(settings)]

    @property
    def _cases(self) -> list[NamedTalks]:
        """The talks of each design point, before and after any change."""
        return [case for stage in self._stages for case in stage._own_cases]

    @property
    def own_guarantees(self) -> dict[int, str]:
        """The name of each design point's guarantee that takes the place of a built-in option."""
        guarantees = enumerate(case.setting.guarantee for case in self._own_cases)
        return {point: each.framework.name for point, each in guarantees if each and each.is_own}

    def talks_at(self, cell: DesignCell) -> NamedTalks | None:
        """Return the talks of a case, which may be one after a change; None if they can no longer be read."""
        stage, point = self, cell.point
        if self.changes and cell.table is not self.table:
            point, change = divmod(cell.point, len(self.changes))
            stage = self._stages[1 + change]
        return stage._own_cases[point] if stage._own_cases else None

    @cached_property
    def _values(self) -> list[Mapping[str, Any]]:
        return [talks_values(self.study, row) for row in self._grid]

    @property
    def _all_values(self) -> list[Mapping[str, Any]]:
        """The parameters of the talks at each design point, before and after any change."""
        return [own for stage in self._stages for own in stage._values]

    @cached_property
    def caveats(self) -> list[str]:
        """The notes on failed runs, on the settings and on the guarantees, which every answer and chart repeats."""
        waiver = [WAIVER] if any(waives_red_line(case.setting) for case in self._cases) else []
        given = {key for stage in self._stages for settings in stage._point_settings for key in settings}
        guarantees = [name for stage in self._stages for name in guarantees_of(stage.study)]
        return [
            *failure_notes(self.failed),
            *_framework_warnings(self.study),
            *setting_warnings(*self._all_values),
            *waiver,
            *study_warnings(self.study, *self.changes),
            *pressure_notes(given, *self._all_values),
            *framework_caveats(guarantees, self.study.model_version()),
            *guarantee_notes(self._cases),
        ]

    @property
    def risk_period(self) -> str:
        """Empty, because the risk of direct war after talks is always that of the whole period."""
        return ""

    @property
    def risk_notes(self) -> list[Note]:
        """None, because no risk of talks is scaled up to a year."""
        return []

    def _early_period_notes(self) -> list[str]:
        """Return none, because the horizon of talks is not that of a cease-fire."""
        return []

    def notes_on_quantity(self, key: str) -> list[Note]:
        """Return what terms are assumed to do in the study's model version, if the quantity is survival."""
        if key != SURVIVAL or not any(own[ASSUMED_EFFECTS] for own in self._all_values):
            return super().notes_on_quantity(key)
        return [*map(basis, assumed_effects(self.study.model_version() or SEMANTICS))]

    def notes_about(self, *quantities: str) -> list[Note]:
        """Return every note for an answer about some quantities, with those that the columns of its table need."""
        shows_lasting = (
            SURVIVAL not in quantities and self.table.get(LASTING, next(iter(self.table.points))).is_known
        )
        on_terms = assumed_effect_notes(self._all_values) if shows_lasting else []
        return ranked([*super().notes_about(*quantities), *on_terms])

    def notes_on_runs(self, layout: Layout) -> list[Note]:
        """Return the notes on what the deals of some cases concede, and on what is assumed about the sides."""
        is_firm = WAIVER not in self.caveats and all(
            own["talks.red_lines"] != "cost" for own in self._all_values
        )
        concessions = self._concessions(layout)
        on_russia = concessions.shared_terms_note(is_firm) or (
            FIRM_RUSSIA if is_firm else basis(ASSUMED_STAKES)
        )
        return [on_russia, *map(basis, land_assumptions(concessions.lines)), *concessions.zone_notes]

    def closing_sentence(self, layout: Layout) -> str:
        """Return a sentence if nearly every deal of some cases gives up the land; otherwise nothing."""
        return self._concessions(layout).land_sentence

    def _concessions(self, layout: Layout) -> Concessions:
        """Return the terms of the deals in some cases, and in the baseline that their table shows."""
        points = [cell.table.points[cell.point] for cell in layout.cells.values()]
        arms = (point.arms.get(name) for point in points for name in (OWN, self.nearest_baseline))
        return Concessions([*{id(arm.runs): arm for arm in arms if arm}.values()])

    @property
    def assumptions(self) -> list[Note]:
        """The notes on the sides' stakes, on Russia's good faith, and on what the intervals omit."""
        is_included = all(BATCH in point.arms[OWN].runs for point in self.table.points.values())
        on_intervals = [] if is_included else [VALUATION_ERROR]
        return [Note(ASSUMED_STAKES, Rank.STANDING), *super().assumptions, *on_intervals]


class TalksThreshold(ThresholdSearch, TalksWording):
    """The facts of a study of talks with a ``[target]``."""


def _framework_warnings(study: Study) -> list[str]:
    """Return a warning if a stored study varies the framework, but is from before talks read it."""
    frameworks = {study.settings_at(row)[0] for row in study.rows()}
    is_ignored = study.ukraine_alone is None and not frameworks <= {PLAN, WITHOUT_GUARANTEE}
    return [UNUSED_FRAMEWORK] if is_ignored else []


def talks_values(study: Study, row: Mapping[str, Any]) -> dict[str, Any]:
    """Return the parameters of the talks at a design point, without opening any file that the study names."""
    specs, settings = schema(), study.settings_at(row)[1]
    given = {key: as_kind(type(specs[key].value), value) for key, value in settings.items() if key in specs}
    horizon = {} if study.days is None else {TALKS_DAYS: study.days}
    usual = version_defaults(study.model_version(), values({}))
    return usual | with_implied(given) | horizon


def talks_experiment(
    study: Study, runs: pd.DataFrame, failed: int = 0, ukraine_alone: pd.DataFrame | None = None
) -> Experiment:
    """Return a study of talks with the table of its `runs` and of any baseline, its layout and its notes."""
    table = TalksTable(runs, study.varied(), ukraine_alone)
    set_horizons(table, study)
    return Experiment.of(TalksWording(study, table, failed=failed))


def set_horizons(table: EstimateTable, study: Study) -> None:
    """Give each arm of a new table its horizon, which the time in force does not show as it does without talks."""
    grid = study.grid()
    for number, point in table.points.items():
        days = float(talks_values(study, grid[number])[TALKS_DAYS])
        point.arms.update({name: replace(arm, days=days) for name, arm in point.arms.items()})
