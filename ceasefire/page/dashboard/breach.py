"""Select the one breach that the Mesa dashboard's tier cards and the partners' tiles describe."""

from __future__ import annotations

import math
from typing import Any

from agents.doing import Snapshot
from ceasefire.page.dashboard.model import fatal_violation, recent_rows, renunciation
from ceasefire.page.replay.playback import Playback, breaches_of
from environment.data import tables
from environment.log import record
from environment.model import CeasefireModel

type Breach = dict[str, Any]
"""A breach as `page.replay.playback.breaches_of` yields it."""


def open_breaches(model: CeasefireModel) -> list[Breach]:
    """Return the open breaches, the most severe first. After a failure, return only the one that caused it, if any."""
    tiers = model.world.framework.tiers
    if not tiers or renunciation(model):
        return []
    breaches = list(breaches_of(Playback(map(record, recent_rows(model))), tiers, since=math.inf))
    if fatal := fatal_violation(model):
        breaches = [each for each in breaches if each["sector"] == tables.sectors()[fatal[1]].name]
    return sorted(breaches, key=lambda each: (each["weight"], each["from"]), reverse=True)


class BreachSnapshot(Snapshot):
    """A `Snapshot` in which the states respond only to the first of the `open_breaches`, and to an open war."""

    def __init__(self, model: CeasefireModel) -> None:
        super().__init__(model)
        self.breach = next(iter(open_breaches(model)), None)
        case = self.breach["case"] if self.breach else None
        self._calls = {key: call for key, call in self._calls.items() if call.case == case}
