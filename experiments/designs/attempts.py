"""Decide how many attempts at talks a study simulates. Later attempts are slow, because they value packages again.

Unless ``talks.meetings`` is set, varied or changed, there is one attempt if no quantity of the study needs more.
"""

from __future__ import annotations

from collections.abc import Iterable
from pathlib import Path

from environment.errors import BadInput
from environment.support.formatting import listed
from experiments.designs.study import ATTEMPTS, Study
from experiments.running.progress import announce


def needing_later_attempts(study: Study, names: Iterable[str]) -> list[str]:
    """Return those of some quantities that depend on more than the first attempt."""
    declared = study.declaration.quantities()
    return [name for name in names if name in declared and declared[name].needs_later_attempts]


def with_needed_attempts(study: Study) -> Study:
    """Return a study with a single attempt, unless it chooses their number or asks about later ones."""
    if not study.declaration.has_attempts:
        return study
    study = without_implied_attempts(study)
    if _chooses_attempts(study) or needing_later_attempts(study, [*study.named_quantities, *study.outcomes]):
        return study
    return study.model_copy(update={"settings": {**study.settings, ATTEMPTS: 1}, "first_attempt_only": True})


def without_implied_attempts(study: Study) -> Study:
    """Return a study without a number of attempts that only its quantities implied."""
    if not study.first_attempt_only:
        return study
    settings = {key: value for key, value in study.settings.items() if (key, value) != (ATTEMPTS, 1)}
    return study.model_copy(update={"settings": settings, "first_attempt_only": None})


def _chooses_attempts(study: Study) -> bool:
    return any(ATTEMPTS in table for table in (study.settings, study.changes or {}, *study.grid_tables()))


def unanswerable(study: Study, names: Iterable[str]) -> list[str]:
    """Return those of some quantities that need more than a study's one attempt, unless it chose to ask so."""
    is_deliberate = bool(needing_later_attempts(study, study.named_quantities))
    return (
        needing_later_attempts(study, names)
        if study.settings.get(ATTEMPTS) == 1 and not is_deliberate
        else []
    )


def with_attempts_of(stored: Study, study: Study, folder: Path) -> Study:
    """Return a study with the attempts of the `stored` one that it resumes, unless it chooses their number.

    Raises
    ------
    BadInput
        If it asks about later attempts, which the folder lacks.
    """
    asked = without_implied_attempts(study)
    if not study.declaration.has_attempts or _chooses_attempts(asked):
        return study
    if lacking := unanswerable(stored, study.named_quantities):
        allowed = f"a new folder (--out), because {folder} has only the first attempt at talks"
        raise BadInput("--quantity", listed(lacking), allowed)
    attempts = {key: value for key, value in stored.settings.items() if key == ATTEMPTS}
    if attempts.get(ATTEMPTS) != study.settings.get(ATTEMPTS):
        announce(f"{folder}: resuming with the number of attempts at talks that this folder has")
    settings = {**asked.settings, **attempts}
    return asked.model_copy(update={"settings": settings, "first_attempt_only": stored.first_attempt_only})
