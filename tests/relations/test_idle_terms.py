"""A term that can never come into play changes no run, under the rules of model version 15."""

import pytest

from tests.relations.designs import NO_BREACH, TIRELESS, alone
from tests.relations.pairs import MEAN_OVER_TIERS, SOLIDARITY, STEPWISE_DEPLOYMENT, both, excused
from tests.relations.test_same_runs import (
    OFF_LINE,
    differing_runs,
    like_ukraine_alone,
    ukraine_among_partners,
)

AT_ONCE = {"framework.deployment.half_life_days": 0}
TEMPTED = {"abrogation.peace_russia": 20}
"""A Russia that often renounces, so that a quiet cease-fire still tests its reviews."""


def without_tiers(design, first):
    """Return a design's settings without the tiers from a number on."""
    removed = [f"framework.tier_{k}" for k in range(first, int(design.last[-2]) + 1)]
    kept = {key: value for key, value in design.settings.items() if not key.startswith(tuple(removed))}
    return kept | dict.fromkeys(removed, "none") | OFF_LINE


def without_last_tier(design):
    return without_tiers(design, int(design.last[-2]))


def us_signature_without_its_tier(design):
    return without_last_tier(design), without_last_tier(design) | {"us_signature_day": 180}


def automatic_without_a_breach(design):
    settings = design.asking(design.states) | NO_BREACH | TEMPTED
    return settings, settings | {design.last + "decision": "automatic"}


def last_tier_with(changes):
    """Return the pair of a design without its last tier, and with that tier changed. Its calls tire nobody."""

    def pair(design):
        changed = {key.format(tier=design.last, number=design.last[-2]): x for key, x in changes.items()}
        return without_last_tier(design) | TIRELESS, design.settings | OFF_LINE | TIRELESS | changed

    return excused(pair, MEAN_OVER_TIERS)


IDLE = {
    "the rate of later wars is idle if the response will not change": both(
        {"payoff.peace_ends": 0.45}, {"payoff.peace_ends": 1.17}, AT_ONCE
    ),
    "the weight of a later war is idle if nobody responds to a war": both(
        {"payoff.later_war": 0}, {"payoff.later_war": 1}, {"response.to_war": 0}
    ),
    "a signature in fifty years leaves Ukraine alone": like_ukraine_alone({"signature_day": 18_250}),
    "the US signature is idle without its tier": us_signature_without_its_tier,
    "a guarantee that lapses before the first review deters no renunciation": like_ukraine_alone(
        NO_BREACH | TEMPTED | {"entry.term_days": 20}
    ),
    "the speed of learning is idle without a breach": both(
        {"beliefs.spillover": 0.3}, {"beliefs.spillover": 1.5}, NO_BREACH | TEMPTED
    ),
    "an automatic tier is idle without a breach": automatic_without_a_breach,
    "removing the partners' tiers leaves Ukraine alone": lambda design: (
        without_tiers(design, 2),
        alone(design.settings),
    ),
    "a tier that opens after help stops counting equals none": last_tier_with(
        {"{tier}opens_hours": 720, "{tier}expected_hours": 720, "{tier}deadline_hours": 720}
    ),
    "a tier that never responds equals none": last_tier_with({"reliability.tier_{number}": 0}),
    "asking Ukraine beside its partners does not change what is due": excused(
        ukraine_among_partners, SOLIDARITY, STEPWISE_DEPLOYMENT
    ),
}


@pytest.mark.parametrize("relation", IDLE)
def test_the_runs_are_the_same(relation, designs):
    differences = {each.number: differing_runs(*IDLE[relation](each)) for each in designs}
    assert {number: count for number, count in differences.items() if count} == {}
