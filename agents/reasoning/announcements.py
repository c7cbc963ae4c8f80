"""How a public change revises the partners' reputation (R21).

Trust multiplies a forecast, so partners who had proved better than expected, and then announced it, would be credited
twice. A leadership therefore keeps only as much of its experience as leaves each belief between the earlier belief and
the announced one. The tiers whose forecasts did not change keep all of it. From model version 14, only an announced
reliability has this effect, and no withdrawal or signature.
"""

from __future__ import annotations

from agents.reasoning.beliefs import ROWS, forecast_row, trust
from agents.reasoning.delivery import OPEN_WAR
from environment.engine.compiler.kernel import compiled
from environment.engine.record_types import LeaderRecord
from environment.parties import AT_START


@compiled
def note_forecasts(leader: LeaderRecord) -> None:
    """Keep a copy of the present forecasts, to compare with those after the next change."""
    for about in range(ROWS):
        for stance in range(AT_START):
            for k in range(leader.tiers):
                for level in range(OPEN_WAR + 1):
                    place = about, stance, k, level
                    leader.earlier_chance[place] = leader.forecast_chance[place]
                    leader.earlier_strength[place] = leader.forecast_strength[place]


@compiled
def _share_within(surprise: float, credibility: float, steady_trust: float) -> float:
    """Return the largest share of a surprise that leaves trust between the `credibility` and the `steady_trust`.

    The `surprise` is the trust less the credibility. The steady trust is the one that would leave a belief unchanged.
    """
    return min(1.0, max(0.0, (steady_trust - credibility) / surprise))


@compiled
def _kept_share(leader: LeaderRecord, about: int, k: int, hours: float) -> float:
    """Return the share of its experience that a leadership can keep, given the new forecasts of tier `k`."""
    earlier_trust = trust(leader, about, k, hours)
    surprise = earlier_trust - leader.credibility
    if surprise == 0.0:
        return 1.0

    share = 1.0
    for stance in range(AT_START):
        for level in range(OPEN_WAR + 1):
            place = forecast_row(about), stance, k, level
            chance = leader.forecast_chance[place]
            strength = leader.forecast_strength[place]
            is_changed = chance != leader.earlier_chance[place] or strength != leader.earlier_strength[place]
            if not is_changed or chance == 0.0:
                continue
            earlier_belief = min(1.0, leader.earlier_chance[place] * earlier_trust)
            share = min(share, _share_within(surprise, leader.credibility, earlier_belief / chance))
            if strength > 0.0:  # the same for the mean strength that is expected
                earlier_mean = earlier_belief * leader.earlier_strength[place]
                steady_trust = earlier_mean / (chance * strength)
                share = min(share, _share_within(surprise, leader.credibility, steady_trust))
    return share


@compiled
def _scaled_count(came: float, due: float, credibility: float, share: float) -> float:
    """Return the count of responses that differs from the expected count by only a `share` as much as `came` does."""
    expected = credibility * due
    return expected + share * (came - expected)


@compiled
def revise_reputation(leader: LeaderRecord, hours: float) -> None:
    """Drop the part of a leadership's experience that a change in the forecasts explains."""
    for about in range(ROWS):
        for k in range(leader.tiers):
            share = _kept_share(leader, about, k, hours)
            if share == 1.0:
                continue
            came = leader.came[about, k]
            due = leader.due[about, k]
            leader.came[about, k] = _scaled_count(came, due, leader.credibility, share)
            came = leader.reputation_came[about, k]
            due = leader.reputation_due[about, k]
            leader.reputation_came[about, k] = _scaled_count(came, due, leader.credibility, share)
    note_forecasts(leader)
