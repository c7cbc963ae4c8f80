"""The intervals that a study shows, and the notes on its runs, its settings and its assumptions."""

from __future__ import annotations

import math
from collections.abc import Mapping
from functools import cached_property
from typing import Any

from analysis.answers.caveats import study_assumptions, study_warnings
from analysis.answers.study_facts import StudyFacts
from analysis.answers.without_effect import study_notes
from analysis.estimation.arms import BLOCK_COLUMN, YEAR
from analysis.estimation.estimate_table import (
    OWN,
)
from analysis.estimation.estimates import Estimate
from analysis.estimation.estimators import FEWEST_RUNS, FEWEST_SETS
from analysis.estimation.factorial import Layout
from analysis.estimation.quantity_text import UNMEANT
from analysis.estimation.residuals import has_residuals
from analysis.wording.labels import (
    RELIABILITY,
    define_framework,
)
from analysis.wording.limits import failure_notes
from analysis.wording.notes import (
    ADJUSTED,
    ADVICE,
    GOOD_FAITH,
    NO_FORECAST,
    PER_YEAR_IN_FORCE,
    RELIABILITY_NOTE,
    SCALED_RISKS,
    Note,
    Rank,
    definitions,
    ranked,
    unit_notes,
)
from analysis.wording.phrases import MONTE_CARLO, OVER_SETS, monte_carlo
from analysis.wording.rests_on import rests_on
from analysis.wording.setting_words import exact_value_note
from environment.support.formatting import (
    BARE,
    between,
    format_points,
)
from experiments.designs.study_model import HEADLINE_RUNS
from experiments.settings.labels import label_of
from experiments.settings.plain_names import expanded, without_calibrated
from experiments.settings.ranges import ends_of
from experiments.storage.explanation import is_explanation
from experiments.uncertainty.parameter_sets import COLUMN, KEEP_OTHERS

UNCALIBRATED = Note(
    "At fixed parameters, the levels are not the calibrated ones, which average over the parameter sets. "
    "Leave out fixed_parameters before quoting a level.",
    brief="At fixed parameters, the levels are not the calibrated ones.",
)


class StudyNotes(StudyFacts):
    """A study with the notes that its answers, charts and files share."""

    @property
    def shows_sets(self) -> bool:
        """Whether the intervals that are shown are those over parameter sets."""
        return self.calibrated

    def is_over_sets(self, row: Estimate, is_change: bool = False) -> bool:
        """Return whether an estimate is shown with its 90% interval. A change between chosen cases never is."""
        return self.shows_sets and not (is_change or row.is_withheld)

    def interval(self, row: Estimate, is_change: bool = False) -> tuple[float, float]:
        """Return the one interval that is shown: that over parameter sets, or else the Monte Carlo one."""
        return row.bounds(self.is_over_sets(row, is_change))

    def name_of_interval(self, row: Estimate, is_change: bool = False) -> str:
        """Return the name of an estimate's `interval`."""
        return self.interval_name if self.is_over_sets(row, is_change) else monte_carlo(row)

    @property
    def interval_name(self) -> str:
        """The name of the interval that levels have."""
        return OVER_SETS if self.shows_sets else MONTE_CARLO

    def brackets(self, row: Estimate, digits: int = 0, named: bool = False) -> str:
        """Return any `interval` in brackets, in percentage points.

        Among 90% intervals, a Monte Carlo interval has square brackets unless it is `named`.
        """
        low, high = self.interval(row)
        if math.isnan(low) or low == high:
            return ""
        ends = between(low, high, digits, BARE, format_points)
        if named:
            return f" ({self.name_of_interval(row)} {ends})"
        if self.shows_sets and not self.is_over_sets(row):
            return f" {between(low, high, digits, style=format_points)}"
        return f" ({ends})"

    def basis_note(self, marks: str = "Brackets") -> Note:
        """Return a note on the kind and the number of runs, and on what the `marks` of the intervals mean."""
        arms = [point.arms[OWN] for point in self.table.points.values()]
        size = self.size
        if not self.calibrated:
            return Note(f"{marks}: {MONTE_CARLO}s {self.basis_words} ({size}).", Rank.STANDING)
        set_count = min(len(set(arm.runs[COLUMN])) for arm in arms)
        if set_count < FEWEST_SETS:
            minimum = f"{FEWEST_SETS} sets" if BLOCK_COLUMN in arms[0].runs else FEWEST_RUNS
            return Note(
                f"Too few runs for an interval over {self.sets} ({size}); it takes {minimum}.", Rank.STANDING
            )
        sources = f"{set_count} {self.sets}"
        if self.has_ranges:
            sources += " and the given 90% ranges"
        text = f"{marks}: {OVER_SETS}s over {sources} ({size})."
        coverage = " with the given ranges" if self.has_ranges else ""
        brief = f"{OVER_SETS}s{coverage} ({size})."
        if min(len(arm) for arm in arms) >= HEADLINE_RUNS:
            return Note(text, Rank.STANDING, brief=f"{marks}: {brief}")
        rough = f"{text} Their ends are rough below {HEADLINE_RUNS:,} runs."
        return Note(rough, Rank.STANDING, brief=f"{marks}: rough {brief}")

    @property
    def _change(self) -> Mapping[str, Any]:
        """The settings of a what-if with a single change; otherwise none."""
        return self.changes[0] if len(self.changes) == 1 else {}

    @cached_property
    def _point_settings(self) -> list[dict[str, Any]]:
        return [self.study.settings_at(row)[1] for row in self._grid]

    @property
    def has_fixed_parameters(self) -> bool:
        """Whether the cease-fires are simulated without the calibrated parameter sets."""
        return self.study.fixed_parameters

    def notes_about(self, *quantities: str) -> list[Note]:
        """Return every note on the runs, settings and assumptions, for an answer about the keys of `quantities`.

        The rank of a note says under which label an exhibit has its brief form.
        """
        own_note = (self.study.answer.note if self.study.answer else None) or ""
        if is_explanation(self.study):  # its note has the command that repeats it
            own_note = Note(own_note, topic=ADVICE)
        on_quantities = [note for key in quantities for note in self.notes_on_quantity(key)]
        on_levels = [UNCALIBRATED] if self.has_fixed_parameters else []
        return ranked([own_note, *self.caveats, *self.limit_notes, *on_quantities, *on_levels, *self.assumed])

    @cached_property
    def caveats(self) -> list[str]:
        """The notes on failed runs, on the scenarios and on the frameworks, which every answer and chart repeats."""
        return [
            *failure_notes(self.failed),
            *study_warnings(self.sampled or self.study, *self.changes),
            *self.study.caveats(),
        ]

    @cached_property
    def limit_notes(self) -> list[str]:
        """The notes on settings that have no effect or rest on an assumption, and on a period without renunciations."""
        assumed = study_assumptions(self.sampled or self.study, self._change)
        return [*study_notes(self.study, self._change), *assumed, *self._early_period_notes()]

    def _early_period_notes(self) -> list[str]:
        """Return a note on the first design point that ends before a side can renounce the cease-fire, if any does."""
        defaults = self.defaults or {}
        for number, point in self.table.points.items():
            values = {**defaults, **expanded(self._point_settings[number])}
            if notes := early_period_notes(point.days, values):
                return notes
        return []

    @property
    def framework_definitions(self) -> list[Note]:
        """The notes that explain the names of the study's frameworks."""
        shown_subjects = {self.subject(point) for point in self.table.points}
        names = sorted(name for name, subject in self._subjects.items() if subject in shown_subjects)
        return [Note(text, Rank.METHOD) for name in names if (text := define_framework(name, self.study))]

    @property
    def factor_definitions(self) -> list[Note]:
        """The notes that explain the names of the swept parameters."""
        return [RELIABILITY_NOTE] if RELIABILITY in self.table.parameters else []

    @property
    def unit_definitions(self) -> list[Note]:
        """The notes that explain the scales of the varied and the given settings."""
        keys = {key for settings in self._point_settings for key in settings}
        settings = self.study.settings
        values = {key: [settings[key]] for key in self.compared(settings)} | self.placed_values
        exact_values = definitions(exact_value_note(key, each) for key, each in values.items())
        return [*exact_values, *unit_notes(label_of(key).unit for key in keys)]

    def notes_on_runs(self, layout: Layout) -> list[Note]:
        """Return the notes that follow from what happens in the runs of some cases."""
        return []

    def closing_sentence(self, layout: Layout) -> str:
        """Return a sentence with which every result about some cases ends; empty if there is none."""
        return ""

    def notes_on_quantity(self, key: str) -> list[Note]:
        """Return the assumptions behind a quantity."""
        return rests_on(quantities=[key])

    @property
    def survival_notes(self) -> list[Note]:
        """The notes for an answer that states survival."""
        is_adjusted = any(has_residuals(point.arms[OWN].runs) for point in self.table.points.values())
        return [ADJUSTED] if is_adjusted else []

    @property
    def risk_notes(self) -> list[Note]:
        """The notes for an answer that states the risk of direct war."""
        is_short = any(point.days < YEAR for point in self.table.points.values())
        return [SCALED_RISKS] if is_short and not self.risk_period else []

    @property
    def yearly_risk_notes(self) -> list[Note]:
        """The notes for an answer that states this risk per year, whatever its period."""
        return [PER_YEAR_IN_FORCE] if self.risk_period else self.risk_notes

    @property
    def assumptions(self) -> list[Note]:
        """The standing notes on what is assumed."""
        chances = self._chances_of_bad_faith
        if chances == {1}:
            faith = Note("Russia signs in bad faith.", Rank.STANDING)
        elif chances != {0}:
            faith = Note("Russia may sign in bad faith.", Rank.STANDING)
        elif self._incentive_moves_renunciations:
            faith = Note("As calibrated, a Russia that attacks less renounces more.")
        else:
            faith = GOOD_FAITH
        return [faith, NO_FORECAST]

    @property
    def assumed(self) -> list[Note]:
        """The `assumptions` that stand under "Rests on"."""
        return [as_basis(note) for note in self.assumptions if note != NO_FORECAST]

    @property
    def _incentive_moves_renunciations(self) -> bool:
        """Whether setting Russia's incentive also shifts other calibrated parameters, as in model version 10.

        The incentive can then have a reversed effect on renunciations.
        """
        defaults = self.defaults or {}
        sets_incentive = any("violator" in without_calibrated(settings) for settings in self._point_settings)
        is_war_value_unset = defaults.get("abrogation.war_value") == -1
        return sets_incentive and self.calibrated and is_war_value_unset and not defaults.get(KEEP_OTHERS)

    @property
    def given_bad_faith(self) -> list[Any]:
        """The chance of bad faith, or its range, at each design point and after a change."""
        defaults = self.defaults or {}
        default_chance = defaults.get(UNMEANT, 0)
        chances = [expanded(settings).get(UNMEANT, default_chance) for settings in self._point_settings]
        chance_after_change = expanded(self._change).get(UNMEANT, chances[0])
        return [*chances, chance_after_change]

    @property
    def _chances_of_bad_faith(self) -> set[float]:
        """The distinct chances of bad faith in the study. A range contributes both of its ends."""
        chances: set[float] = set()
        for chance in self.given_bad_faith:
            chances.update(ends_of(chance) or [float(chance)])
        return chances


def as_basis(note: Note) -> Note:
    """Return a standing assumption in the form that follows the label "Rests on"."""
    if note == GOOD_FAITH:
        return Note(note, Rank.BASIS, brief="Russia signs in good faith.")
    return note.with_rank(Rank.BASIS) if note.rank == Rank.STANDING else note


def early_period_notes(last_day: float, values: Mapping[str, Any]) -> list[str]:
    """Return a note that the model allows no renunciation in a period, in a list that is empty if it allows one.

    `values` are the parameters of the runs, which last until `last_day`.
    """
    first_review = values.get("endings.review_days")
    if not isinstance(first_review, int | float) or last_day > first_review:
        return []
    if values.get(UNMEANT) not in (None, 0):  # a Russia that signed in bad faith may renounce earlier
        return []
    return [f"The model rules out a renunciation until day {first_review:g}, so later periods look riskier."]
