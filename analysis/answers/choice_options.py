"""The options that a choice reports, with their names and their estimates from fresh runs."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from enum import Enum
from functools import cached_property
from string import ascii_uppercase

from analysis.answers.asking.experiment import Experiment
from analysis.answers.talks_outcomes import NO_RISK
from analysis.estimation.estimates import Estimate
from analysis.estimation.factorial import Factorial, Place
from analysis.estimation.goal import Goal, Limit
from analysis.estimation.quantities import RISKS
from analysis.estimation.talks_quantities import AGREED, TALKS_WAR_RISK
from analysis.estimation.verdicts import Difference
from analysis.estimation.vocabulary import Measure
from analysis.wording.number_format import NumberFormat
from analysis.wording.setting_words import setting_label, setting_name, value_name
from environment.errors import BadInput
from environment.frameworks.framework import load_measures
from environment.frameworks.names import PLAN
from environment.support.formatting import exact, listed
from experiments.designs.attempts import without_implied_attempts
from experiments.designs.option_studies import ENGAGEMENT, REFERENCE, framework_of, is_belief, single_option
from experiments.designs.views import VIEW, without_views
from experiments.storage.search_folder import Outcome

THE_PLAN, FIRST_OPTION = "the plan", "option A"
FEW_TERMS = 3
"""An option with at most this many terms is named by all of them."""


class Standing(Enum):
    """Where the 95% intervals of an option lie."""

    WITHIN = ""
    UNCLEAR = "may be over the limit"
    OVER = "over the limit"


class ReportedOptions:
    """The design points of an `experiment` as options. `gains` is the quantity that the `goal` improves.

    If the experiment has views, these are its design points under one `view`.
    """

    def __init__(self, experiment: Experiment, goal: Goal, outcome: Outcome, view: str = "") -> None:
        self.experiment, self.goal, self.outcome = experiment, goal, outcome
        self.choice = outcome.choice
        whole = experiment.facts.study
        self._study = without_views(whole) if view else whole
        self._rows = self._study.rows()
        self._has_many_terms = len(self._study.varied()) > FEW_TERMS
        self._design_points = [
            point for point, row in enumerate(whole.rows()) if not view or row[VIEW] == view
        ]
        places = {cell.point: place for place, cell in experiment.layout.cells.items()}
        self.places: dict[int, Place] = dict(enumerate(places[point] for point in self._design_points))
        self.gains = experiment.factorial(goal.measure.name)
        self._risks = {limit.measure.name: experiment.factorial(limit.measure.name) for limit in goal.limits}

    @property
    def points(self) -> range:
        """All options."""
        return range(len(self._rows))

    @property
    def are_negotiated(self) -> bool:
        """Whether the runs say if the sides sign."""
        return AGREED in self._study.declaration.quantities()

    def columns(self, point: int) -> Mapping[str, object]:
        """Return the values that identify an option in exported tables."""
        return self.experiment.layout.cells[self.places[point]].columns

    def risks(self, limit: Limit) -> Factorial:
        """Return the quantity of a limit."""
        return self._risks[limit.measure.name]

    def gain(self, point: int) -> Estimate:
        """Return the quantity to improve."""
        return self.gains.estimate(self.places[point])

    def risk(self, limit: Limit, point: int) -> Estimate:
        """Return the quantity of a limit."""
        return self.risks(limit).estimate(self.places[point])

    def difference(self, point: int, other: int, comparisons: int) -> Difference:
        """Return the quantity to improve under one option minus that under another, as one of several comparisons."""
        end, start = [self.places[point]], [self.places[other]]
        return Difference(self.gains.simultaneous(end, start, comparisons), self.gains.small_amount(start))

    def seems_within(self, point: int) -> bool:
        """Return whether the estimates of an option are within all limits."""
        return all(limit.excess(self.risk(limit, point).value) <= 0 for limit in self.goal.limits)

    def standing(self, point: int, limits: Sequence[Limit] = ()) -> Standing:
        """Return whether an option is clearly within some `limits`, by default all, or clearly over one."""
        ends = [
            [limit.excess(end) for end in self.risk(limit, point).bounds(over_sets=False)]
            for limit in limits or self.goal.limits
        ]
        if any(first > 0 and second > 0 for first, second in ends):
            return Standing.OVER
        return (
            Standing.WITHIN if all(first <= 0 and second <= 0 for first, second in ends) else Standing.UNCLEAR
        )

    def risk_numbers(self, limit: Limit) -> NumberFormat:
        """Return the format of a limited quantity, in which no `shown` option reads like the limit."""
        levels = [self.risk(limit, point).value for point in self.shown]
        return NumberFormat.of(limit.measure.unit, levels, [(level, limit.value) for level in levels])

    def risk_cells(self, limit: Limit, points: Sequence[int], numbers: NumberFormat) -> list[str]:
        """Return a limited quantity for a table. A risk of direct war that the model rules out is marked."""
        levels = {point: self.risk(limit, point).value for point in points}
        return [
            NO_RISK
            if levels[point] == 0 and is_risk_of_war(limit.measure) and self._excludes_combat(point)
            else numbers.level(levels[point])
            for point in points
        ]

    def _excludes_combat(self, point: int) -> bool:
        """Return whether an option has no measure that can lead to direct war, and no troops on the line."""
        try:
            framework = framework_of(single_option(self._study, point))
        except BadInput:  # a file that the study names is gone
            return False
        if framework is None:
            return False
        names = {name for tier in framework.tiers for name in tier.measures.Russia.value}
        can_fight = any(load_measures()[name].war_weight.value for name in names)
        return not (can_fight or framework.deployment.on_line.value)

    @cached_property
    def varied_beliefs(self) -> list[str]:
        """The settings in which the options differ, although they are assumptions that nobody can choose."""
        settings = [self.settings(point) for point in self.points]
        keys = dict.fromkeys(key for each in settings for key in each)
        return [
            key
            for key in keys
            if is_belief(key) and any(each.get(key) != settings[0].get(key) for each in settings)
        ]

    @cached_property
    def shown(self) -> list[int]:
        """The options of the table: the reference, and then the others from the best value of the first limit.

        Unless all options were run afresh, these are only the choice and the steps of the frontier.
        """
        others = {*self.points} if self.are_all_shown else {self.choice or REFERENCE, *self.outcome.steps}
        limit = self.goal.limits[0]
        others_in_order = sorted(others - {REFERENCE})
        others_in_order.sort(key=lambda point: limit.excess(self.risk(limit, point).value))
        return [REFERENCE, *others_in_order]

    @property
    def are_all_shown(self) -> bool:
        """Whether the table has every option of the search."""
        return len(self.points) == self.outcome.options

    def differing(self, point: int, other: int) -> list[str]:
        """Return the factors in which two options differ."""
        return [key for key, value in self._rows[point].items() if value != self._rows[other][key]]

    def terms(self, point: int, other: int | None = None) -> list[str]:
        """Return an option's values in words: all of them, or those in which it differs from an `other` option."""
        factors = self._rows[point] if other is None else self.differing(point, other)
        return [self.term(point, factor) for factor in factors]

    def term(self, point: int, factor: str) -> str:
        """Return an option's value of one factor in words."""
        value = self._rows[point][factor]
        if factor in self._study.named:
            return str(value)
        if factor == "framework":
            return self.experiment.facts.subject(self._design_points[point])
        key = self._setting_of(factor)
        return f"{setting_label(key)}: {value_name(key, value)}"

    def _setting_of(self, factor: str) -> str:
        return next(iter(self._study.together.get(factor, [factor])))

    def change_to(self, point: int) -> tuple[str, tuple[str, str]]:
        """Return what differs between the reference and an option, and its value in each."""
        factor, *others = self.differing(point, REFERENCE)
        if not (others or factor in self._study.named or factor == "framework"):
            key = self._setting_of(factor)
            start, end = (value_name(key, self._rows[each][factor]) for each in (REFERENCE, point))
            return setting_name(key), (start, end)
        start, end = (
            f"“{'; '.join(self.terms(*pair))}”" for pair in ((REFERENCE, point), (point, REFERENCE))
        )
        return "the terms", (THE_PLAN if self.reference_name == THE_PLAN else start, end)

    def settings(self, point: int) -> dict[str, object]:
        """Return the settings that an option stands for."""
        meanings = (self._study.meant(factor, value) for factor, value in self._rows[point].items())
        return {key: value for meaning in meanings for key, value in meaning.items()}

    @cached_property
    def reference_name(self) -> str:
        """The reference in a sentence. It is called the plan only if it is that, and has too many terms to list."""
        study = self._study
        has_settings = any(
            pair not in ENGAGEMENT.items() for pair in without_implied_attempts(study).settings.items()
        )
        is_plan = study.framework == PLAN and not has_settings and not self.settings(REFERENCE)
        return THE_PLAN if is_plan and self._has_many_terms else FIRST_OPTION

    def description(self, point: int) -> str:
        """Return an option in full: by its changes to the plan if that is the reference, or else by all its values."""
        if self.reference_name != THE_PLAN:
            return "; ".join(self.terms(point))
        return "; ".join(self.terms(point, REFERENCE)) or THE_PLAN

    @cached_property
    def letters(self) -> dict[int, str]:
        """The letter of each `shown` option."""
        return dict(zip(self.shown, ascii_uppercase, strict=False))

    def label(self, point: int) -> str:
        """Return a `shown` option with its letter, and many terms as a change to an earlier one."""
        words = self.description(point)
        earlier_options = self.shown[: self.shown.index(point)] if self._has_many_terms else []
        for earlier in earlier_options:
            shorter = "; ".join([f"as {self.letters[earlier]}", *self.terms(point, earlier)])
            words = min(words, shorter, key=len)
        return f"{self.letters[point]}: {words}"

    def remark(self, point: int) -> str:
        """Return whether an option is chosen, and whether it is or may be over a limit; empty if neither."""
        return "; ".join(filter(None, ["chosen" if point == self.choice else "", self.standing(point).value]))

    def bound(self, limit: Limit) -> str:
        """Return a limit without its quantity."""
        return bound_words(limit)

    @property
    def limits_in_words(self) -> str:
        """All limits as a phrase: "the yearly risk of direct war at most 1%"."""
        return listed([f"{self.risks(limit).measure.noun} {self.bound(limit)}" for limit in self.goal.limits])


def is_risk_of_war(measure: Measure) -> bool:
    """Return whether a quantity is a level of the risk of direct war."""
    return measure.quantity.key in (*RISKS, TALKS_WAR_RISK) and not measure.selection.baseline


def bound_words(limit: Limit) -> str:
    """Return a limit without its quantity: "at most 1%"."""
    number = exact(round(limit.measure.scale * limit.value, 10))
    return f"at {'most' if limit.sign > 0 else 'least'} {number}{limit.measure.unit}"
