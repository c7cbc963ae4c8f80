"""Read how Russia weighs the peace against a new war (R29). Only copies of its record are used, so no run changes."""

from __future__ import annotations

import math
from typing import Any, NamedTuple

import numpy as np

from agents.reasoning.choice import quantal_share
from environment.engine.compiled_scenario import RUSSIA, SIDES
from environment.engine.registry import CAST
from environment.model import CeasefireModel
from environment.parties import Outlook
from environment.rules.draws import DAY, HOUR
from environment.rules.slow import lapsed
from environment.rules.tiers import deployed_share


class Weighing(NamedTuple):
    """The utilities that Russia compares at a strategic review, and its probability of renouncing the cease-fire."""

    peace: float
    gain: float  # from a war to which nobody responds
    response: float  # the expected cost of the response
    timing: float  # up to model version 14, the gain from acting before the partners have deployed
    later_war: float  # from version 15, what the response to a later war has taken from the peace
    probability: float

    @property
    def war(self) -> float:
        """The expected utility of renouncing the cease-fire."""
        return self.gain - self.response + self.timing


def weigh(leader: Any, outlook: Any) -> Weighing:
    """Split the result of ``Russia.weighs_war`` into its terms, by switching them off in turn in a copied record."""
    russia: Any = CAST["russia"]
    copied = leader.copy()

    def advantage(*switched_off: str) -> float:
        for field in switched_off:
            copied[field] = 0.0
        russia.weighs_war.compiled(copied, outlook)
        return float(copied["options"][1])

    whole = advantage()
    later_war = whole - advantage("later_war")
    war = advantage("peace")
    without_timing = advantage("peace_ends")  # before the value of war, which limits the gain from timing
    response = -advantage("war_value")
    probability = quantal_share(whole, float(leader["resolve"]))
    return Weighing(
        war - whole, without_timing + response, response, war - without_timing, later_war, probability
    )


def reviews_by_built_in_rule(model: CeasefireModel, side: int) -> bool:
    """Return whether a side decides on renouncing by the built-in rule, rather than a script or its own method."""
    party, built_in = model.parties.leaderships[side], CAST[SIDES[side].lower()]
    method = getattr(party, "party", party).gives_up  # a user's agent is wrapped
    is_inherited = getattr(method, "__func__", None) is vars(built_in)["gives_up"]
    return (
        is_inherited and "gives_up" not in vars(party) and not model.live.state["leaders"][side]["scripted"]
    )


def weighing_at(model: CeasefireModel, time: int) -> Weighing:
    """Return what the built-in Russia would weigh at a review at `time`, in milliseconds.

    The peace consolidates, and the partners deploy, on a known timetable. Russia's readiness and what it has seen are
    those of today, because they depend on fighting that is still to come.
    """
    state, world = model.live.state, model.live.world[0]
    entry_day = state["entered"] / DAY if state["entered"] >= 0 else world["entry_day"]
    elapsed, term = float(time / DAY - entry_day), float(world["entry_term_days"])
    has_lapsed = elapsed >= 0 and lapsed(elapsed, term)
    outlook = Outlook(
        hours=time / HOUR,
        readiness=state["readiness"][RUSSIA],
        unanswered=0.0,
        ramp=0.0 if has_lapsed else deployed_share(elapsed, float(world["half_life"])),
        in_force=elapsed >= 0 and not has_lapsed,
        u=0.0,
        stance=model.patron,
        left=math.inf if has_lapsed else term - elapsed,
    )
    return weigh(state["leaders"][RUSSIA], np.array([tuple(outlook)], state["outlook"].dtype)[0])
