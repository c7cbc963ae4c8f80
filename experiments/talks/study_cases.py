"""List the talks and the guarantees of a study's design points."""

from __future__ import annotations

from typing import TYPE_CHECKING

from environment.talks.packages import ALL, GIVEN_FRAMEWORK, READING
from experiments.talks.setting import Setting, resolve_talks

if TYPE_CHECKING:
    from experiments.designs.study import Study


def settings_of(study: Study) -> list[Setting]:
    """Return the setting of each design point of a study of talks."""
    scenario, points = study.files.get(study.scenario, study.scenario), map(study.settings_at, study.rows())
    return [resolve_talks(study.files.get(name, name), scenario, own, study.days) for name, own in points]


def guarantees_of(study: Study) -> list[str]:
    """Return the guarantees that a study of talks names as given or as options, each once.

    A design point that names none has the study's framework, unless it negotiates all options.
    """
    names: list[str] = []
    for row in study.rows():
        framework, settings = study.settings_at(row)
        usual = ALL if settings.get(READING) == "negotiated" else framework
        names += str(settings.get("table.guarantee", settings.get(GIVEN_FRAMEWORK, usual))).split("|")
    return [name for name in dict.fromkeys(names) if name != ALL]
