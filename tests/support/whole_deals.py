"""Talks under the valuation of whole deals, and their preferences under drawn stakes."""

from functools import cache

import numpy as np

from agents.talks.preferences import Preferences, drawn
from experiments.talks.course import first_talks
from experiments.talks.engine import TRUCES, worth_of
from experiments.talks.one_package import draws_of
from experiments.talks.setting import resolve_talks

ALONE, PLAN = "ukraine-acts", "multi-tier"
GUARANTEES = (ALONE, "snapback", PLAN, "collective-defence")
PLAIN = {
    "line": "current",
    "deployment": "none",
    "monitoring": "observers",
    "army": "800",
    "reconstruction": "none",
    "sanctions": "kept",
    "sequence": "cease-fire",
    "binding": "one-sided",
}
USUAL = PLAIN | {
    "line": "zone",
    "monitoring": "joint",
    "reconstruction": "fund",
    "sanctions": "phased",
    "sequence": "comprehensive",
}
FLEXIBLE = {"russia_position": "flexible"}
NO_TROOPS = {"table.deployment": "none"}


def talks(framework=PLAN, settings=None):
    """Return the setting of one attempt at talks."""
    return resolve_talks(framework, settings={"talks.meetings": 1, **(settings or {})})


def table_of(framework=PLAN, settings=None):
    return _table(framework, tuple((settings or {}).items()))


@cache
def _table(framework, settings):
    return worth_of(talks(framework, dict(settings))).table()


def place(setting, words):
    """Return the index of the first package with some options."""
    return int(np.flatnonzero(setting.space.has({issue: (option,) for issue, option in words.items()}))[0])


def likeliest(framework=PLAN, settings=None, table=None, shift=0.0):
    """Return the preferences at the most likely stakes."""
    setting = talks(framework, settings)
    table = table_of(framework, settings) if table is None else table
    return Preferences(setting.space, setting.values, table, shift)


def each_draw(framework=PLAN, settings=None, changes=None, count=20, **more):
    """Yield the preferences under drawn stakes, with some values changed afterwards."""
    setting, usual = talks(framework, settings), likeliest(framework, settings, **more)
    for number in range(count):
        yield usual.supposing(drawn(setting.values, setting.fixed, draws_of(1, number)) | (changes or {}))


def first_meeting(setting, replication):
    """Return the drawn parameters and the record of one negotiation, without the cease-fire that follows."""
    opened = first_talks(setting, worth_of(setting), TRUCES["compiled"], 1, replication)
    opened.model.run()
    return opened.model.values, opened.meeting()
