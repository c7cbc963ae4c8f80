"""What an answer about any quantity needs to know about the runs."""

from __future__ import annotations

from collections.abc import Callable, Collection, Sequence
from dataclasses import replace
from typing import NamedTuple

from analysis.answers.asking.layouts import study_layout
from analysis.answers.reproduction import Reproduction
from analysis.answers.study_notes import StudyNotes
from analysis.estimation.factorial import Factorial, Layout
from analysis.estimation.vocabulary import Measure


def _no_reproduction(quantity: str) -> Reproduction:
    return Reproduction({})


class Experiment(NamedTuple):
    """A study with its layout, and with what the question has changed about it.

    Attributes
    ----------
    settings, notes
        The user's settings in words, and any notes besides those of the study.
    reproduction
        A function that takes the name of a quantity, and returns how to repeat the runs for it.
    origin
        A note on an earlier model version.
    condition
        The single change of a what-if, which is its last factor, as a clause.
    asked
        The arguments of ``about``, apart from the baseline, if no command can ask for the answer.
    functions
        The names of the user's functions among them.
    same_days
        Whether the runs count only while all that are compared are in force.
    same_days_for
        The names of the quantities that these runs could also compare on the same days.
    scope
        The cases to which the layout is restricted, as a phrase: "at 50% reliability".
    quantities
        The names of all quantities of an answer that has several.
    given
        What the question fixes or changes besides the study's settings, each as "label: value".
    """

    facts: StudyNotes
    layout: Layout
    settings: str
    notes: Sequence[str] = ()
    reproduction: Callable[[str], Reproduction] = _no_reproduction
    origin: str = ""
    condition: str = ""
    asked: str = ""
    functions: Sequence[str] = ()
    same_days: bool = False
    same_days_for: Collection[str] = ()
    scope: str = ""
    quantities: Sequence[str] = ()
    given: Sequence[str] = ()

    @classmethod
    def of(cls, facts: StudyNotes) -> Experiment:
        """Return the whole of a study."""
        return cls(facts, study_layout(facts), facts.settings)

    @property
    def is_repeatable(self) -> bool:
        """Whether this release has the model version of the runs. A stored study selects it if it is an earlier one."""
        return not self.origin or self.facts.study.names_version()

    def factorial(self, quantity: str, baseline: str = "") -> Factorial:
        """Return a quantity over the design; raise `BadInput` if its name or its baseline is unknown."""
        cells = self.layout.cells.values()
        horizons = frozenset(cell.table.points[cell.point].days for cell in cells)
        outcome_names = (name for cell in cells for name in cell.table.own_outcomes)
        own_outcomes = list(dict.fromkeys(outcome_names))
        measure = Measure.named(quantity, baseline, days=max(horizons, default=0), own_outcomes=own_outcomes)
        definition = measure.quantity
        for cell in cells:
            if quantity in cell.table.defined:  # a user's definition takes precedence
                definition = cell.table.defined[quantity]
                break
        measure = replace(
            measure,
            quantity=definition,
            horizons=horizons,
            same_days=self.same_days,
            has_ranges=self.facts.has_ranges,
        )
        return Factorial(self.layout, measure)

    def ranked_by(self, quantity: str, baseline: str = "") -> Experiment:
        """Return a ranking with its cases in the order of a quantity; return any other experiment unchanged."""
        ranked_levels = [effect.end for effect in self.factorial(quantity, baseline).ranking]
        if not ranked_levels:
            return self
        (factor,) = self.layout.factors
        reference, *other_levels = factor.levels
        undefined_levels = [level for level in other_levels if level not in ranked_levels]
        ranked_factor = factor.with_levels([reference, *ranked_levels, *undefined_levels])
        return self._replace(layout=self.layout.with_factors([ranked_factor]))
