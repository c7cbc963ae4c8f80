"""Say which quantity a study is about."""

from __future__ import annotations

from analysis.estimation.quantities import VIOLENCE
from analysis.estimation.quantity_names import released_name
from analysis.estimation.vocabulary import quantity_of_column, vocabulary
from experiments.designs.study import Study


def chosen_quantity(study: Study) -> str:
    """Return a study's ``quantity``, or else that of its only outcome; empty if it gets the usual answer.

    Talks are about agreement by default, unless they search for a threshold.
    """
    usual = "" if study.target else study.declaration.default_quantity
    return study.quantity or usual or _only_outcome(study)


def asked_quantities(study: Study) -> list[str]:
    """Return every quantity that a study names: that of its answer, any further ones, and that of its target."""
    further = study.answer.also if study.answer else ()
    names = [chosen_quantity(study), *further, study.target.measured if study.target else ""]
    return [name for name in names if name]


def undeclared_outcomes(study: Study) -> list[str]:
    """Return a study's only outcome in a list if no quantity measures it, so that it is a mean per run."""
    name = _only_outcome(study)
    return [name] if name and name not in vocabulary() else []


def _only_outcome(study: Study) -> str:
    outcome, *others = study.outcomes
    if others or outcome == VIOLENCE or study.target or study.figure.ranking:
        return ""
    quantity = quantity_of_column(outcome)
    return released_name(quantity.key) if quantity else outcome
