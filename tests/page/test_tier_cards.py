"""A tier's card in the Mesa dashboard says what the tier waits for, who responds, and what has arrived."""

from __future__ import annotations

import math

import pytest

from analysis.one_run.history import History
from ceasefire.page.dashboard.breach import Breach, called_card, uncalled_card
from experiments.settings.scenario import resolve
from tests.support.event_logs import event

PLAN = resolve()
ATTACK = event(100, "violation_begins", "Russia", level=5)
OPENED = event(130, "case_opened", "Russia", case=1, clock=30)


@pytest.mark.parametrize(
    ("level", "number", "hour", "card"),
    [
        (5, 1, 110, ("waits", "Waits for verification, with 14 hours left.")),
        (5, 1, 125, ("failed", "The breach is not verified yet, and the deadline has passed.")),
        (5, 2, 110, ("", "Can be called in 14 hours if the fighting goes on and the breach is verified.")),
        (5, 2, 130, ("waits", "Waits for verification, with 42 hours left.")),
        (2, 3, 200, ("", "Only for a major attack.")),
    ],
)
def test_tiers_wait_for_verification_until_their_deadline(level, number, hour, card):
    [violation] = History([ATTACK | {"level": level}], PLAN.world).violations
    assert uncalled_card(Breach(violation, None), PLAN.framework.tiers[number - 1], hour) == card


def card_of(*later, tier=2, scenario=PLAN, end=math.inf, **options):
    call = {"case": 1, "tier": tier}
    choices = [
        event(130, "option_chosen", name.replace("_", " "), option=option, reasons=[], **call)
        for name, option in options.items()
    ]
    events = ATTACK, OPENED, event(130, "tier_opened", **call), *choices, *(each | call for each in later)
    return called_card(History(events, scenario.world).cases[0].tiers[tier], end)


def test_a_card_says_who_responds_and_what_share_has_arrived():
    options = {"France": "force", "Spain": "decline"}
    requested = sum(PLAN.world.weight[state] for state in PLAN.world.tiers.called[0][1])
    arrival = event(150, "response_arrived", "France", arrived=0.47 * requested), event(150, "tier_delivered")
    tally = "Of 2 states, 1 sends combat forces and 1 declines."
    waiting = f"{tally} So far, none of the requested strength has arrived, and 30% is required."
    assert card_of(**options) == ("waits", waiting)
    assert card_of(event(172, "deadline_missed"), **options) == (
        "failed",
        f"{waiting} The deadline was missed.",
    )
    assert card_of(*arrival, **options) == ("done", waiting.replace("none", "47%"))
    assert "By the end, none of" in card_of(*arrival, end=140, **options).text


def test_a_card_says_who_is_blocked_by_the_lead_state_or_the_quorum():
    assert card_of(tier=3, United_States="decline") == (
        "blocked",
        "The United States declines. Of 35 other states, 35 are blocked. Nobody acts without the United States.",
    )
    css_class, text = card_of(scenario=resolve("collective-defence"), United_States="decline", France="force")
    assert css_class == "blocked" and "1 is blocked. The willing have" in text and "sends" not in text
