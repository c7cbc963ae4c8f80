"""Name the declared assumptions in tests, so that their wording can change."""

from analysis.answers.caveats import study_assumptions
from analysis.wording.rests_on import declared


def assumption(name):
    """Return the note of an entry of ``rests_on.toml``."""
    return declared()[name].note


def names_in(notes):
    """Return the names of the entries among some notes."""
    return [name for name, entry in declared().items() if entry.note in notes]


def assumed(study, changes=None):
    """Return the names of the entries on which a study, or a what-if, rests."""
    return names_in(study_assumptions(study, changes or {}))
