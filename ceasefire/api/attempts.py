"""Decide how many attempts at talks a study needs. Later attempts are slow, because they value the packages again."""

from __future__ import annotations

from analysis.estimation.talks_quantities import LASTING, talks_quantity
from experiments.designs.study import ATTEMPTS, Study, override

OF_ALL_ATTEMPTS = {"ever_agreed", "agreement_survival", "talks_ground_lost", "days_at_war"}
"""The quantities that depend on more than the first attempt at talks."""


def needs_later_attempts(study: Study) -> bool:
    """Return whether a study varies the number of attempts, or has a quantity that reads later ones."""
    names = filter(None, (study.quantity, *(study.answer.also if study.answer else ())))
    return ATTEMPTS in study.varied() or not OF_ALL_ATTEMPTS.isdisjoint(map(talks_quantity, names))


def with_needed_attempts(study: Study) -> Study:
    """Return a study with one attempt, if it asks whether the peace is signed and lasts and needs no more."""
    if study.quantity != LASTING or ATTEMPTS in study.settings or needs_later_attempts(study):
        return study
    return override(study, study.name, settings={ATTEMPTS: 1})


def with_attempts_of(stored: Study, study: Study) -> Study:
    """Return a study with the attempts of the `stored` one that it resumes, if its answer is the same with both."""
    if stored.settings.get(ATTEMPTS) == 1 and ATTEMPTS not in study.settings:
        is_enough = study.quantity and not needs_later_attempts(study)
        return override(study, study.name, settings={ATTEMPTS: 1}) if is_enough else study
    settings = {key: value for key, value in study.settings.items() if key != ATTEMPTS}
    unlimited = study.model_copy(update={"settings": settings})
    is_limited = with_needed_attempts(unlimited).settings == study.settings
    return unlimited if is_limited and ATTEMPTS not in stored.settings else study
