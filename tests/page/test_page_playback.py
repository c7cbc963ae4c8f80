"""The replay of an event log has correct captions, rows and timeline marks."""

from __future__ import annotations

import random
from typing import Any

import pytest

from ceasefire.game.news import when
from ceasefire.page.replay.playback import GRAVE, MOST, Playback
from ceasefire.page.replay.rows import rounded_hour
from environment.frameworks import framework as frameworks
from environment.log import record
from experiments.compiled import run, simulate_many
from experiments.settings.scenario import resolve
from tests.support.event_logs import event

WORLD = resolve().world
ATTACK = event(100, "violation_begins", "Russia", level=5)
OPENED = event(130, "case_opened", "Russia", case=1, clock=30)
COLLAPSE = event(220, "ending", sector=None, ending="collapse")


def played(*events: dict[str, Any]) -> dict[str, Any]:
    return Playback(events, WORLD).as_json()


def captions(story: dict[str, Any]) -> str:
    return " ".join(moment["text"] for moment in story["moments"])


def rows(story: dict[str, Any]) -> dict[str, Any]:
    return {row["name"]: row for row in story["breaches"][0]["rows"]}


def test_a_renunciation_names_its_side() -> None:
    review = event(720, "strategic_review", "Ukraine", sector=None, abrogates="yes")
    assert "Ukraine renounces" in captions(
        played(review, event(720, "ending", sector=None, ending="abrogation"))
    )


def test_rows_show_the_inquiry_and_ukraines_action_at_their_hours() -> None:
    tier = {"case": 1, "tier": 1}
    story = played(
        ATTACK,
        event(104, "verification_begins", level=5, evidence=1),
        event(105, "verification_begins", sector="Orikhiv", level=2, evidence=2),
        event(130, "verified", "Russia", level=5, evidence=1),
        OPENED,
        event(130, "response_decided", "Ukraine", honoured="yes", **tier),
        event(136, "response_arrived", "Ukraine", **tier),
        event(150, "halted", "Russia"),
        event(198, "case_closed", case=1),
    )
    assert {name: row["bars"] for name, row in rows(story).items()} == {
        "Russia": [(100, 150, True)],
        "Verification": [(104, 130, False)],
        "Ukraine": [(130, 136, False), (136, 198, True)],
        "Coalition": [],
        "United States": [],
    }


def test_events_minutes_apart_keep_their_own_times() -> None:
    story = played(ATTACK, event(100.2, "halted", "Russia"), COLLAPSE)
    assert [moment["t"] for moment in story["moments"] if "is halted" in moment["text"]] == [100.2]


def test_a_caption_counts_the_hours_of_a_major_attack_apart_from_its_incursion() -> None:
    incursion, escalation = {**ATTACK, "level": 4}, event(124, "violation_escalates", "Russia", level=5)
    assert (
        "The major attack at Lyman is halted after 107 hours. Before that, it was a local incursion for 24 hours."
        in captions(played(incursion, escalation, event(231, "halted", "Russia")))
    )
    assert captions(played(incursion, event(101, "halted", "Russia"))).endswith(
        "The local incursion at Lyman is halted after 1 hour."
    )


def test_a_rounded_hour_keeps_its_order_and_the_time_that_a_seat_shows() -> None:
    draw = random.Random(1).uniform
    hours = sorted(draw(0, longest) for longest in (1, 87_600) for _ in range(2000))
    rounded = [rounded_hour(hour) for hour in hours]
    assert rounded == sorted(rounded) and rounded == pytest.approx(hours, abs=0.01)
    # As in lanes.js, a margin absorbs the error of a decimal fraction.
    assert [when(hour + 1e-8) for hour in rounded] == [when(hour) for hour in hours]


def test_a_major_attack_is_marked_and_its_caption_names_the_place() -> None:
    story = played(ATTACK, COLLAPSE)
    moment = next(each for each in story["moments"] if each["t"] == 100)
    assert moment["text"] == "Russia begins a major attack at Lyman."
    assert moment["weight"] >= GRAVE and moment["key"] and moment["label"] == "major attack"
    assert story["spells"] == [{"side": "Russia", "sector": "Lyman", "steps": [[100, 5]], "to": None}]


def test_the_replay_has_each_states_choice_and_reasons_at_each_call() -> None:
    tier = {"case": 1, "tier": 2}
    choices = [
        event(t, "option_chosen", name, option=option, reasons=reasons, **tier)
        for t, name, option, reasons in (
            (130, "Spain", "decline", ["fatigue"]),
            (130, "France", "decline", ["fatigue"]),
            (130, "United States", "decline", []),
            (150, "Germany", "support", ["pledge"]),
            (150, "France", "force", ["severity"]),
            (150, "United States", "support", ["war_risk"]),
        )
    ]
    calls = (
        event(130, "tier_opened", **tier),
        *choices[:3],
        event(150, "tier_called_again", **tier),
        *choices[3:],
    )
    story = played(ATTACK, OPENED, *calls, COLLAPSE)
    first, second = rows(story)["Coalition"]["notes"]
    assert first[:2] == (130, "Tier 2 is called: none of 3 states responds.")
    assert first[2] == ["Spain, France: declines (it is fatigued)."]
    assert second[:2] == (150, "Tier 2 is called again: 2 of 3 states respond, 1 with combat forces.")
    assert second[2][0] == "France: sends combat forces (the breach is severe)."
    assert "Germany: supports without combat (its pledge rules out troops)." in second[2]
    usa = rows(story)["United States"]
    assert [note[:2] for note in usa["notes"]] == [
        (130, "Tier 2 is called: it declines."),
        (150, "Tier 2 is called again: it supports without combat (it fears direct war)."),
    ]
    assert usa["bars"] == [(150, None, False)]


@pytest.mark.parametrize(("acts", "words"), [("yes", "in self-defence"), ("no", "are not ready")])
def test_the_caption_of_an_attack_says_whether_ukraine_counters_it(acts: str, words: str) -> None:
    text = captions(played(ATTACK, event(100, "self_defence", "Ukraine", acts=acts), COLLAPSE))
    assert "Russia begins a major attack at Lyman. Ukraine's forces at Lyman" in text and words in text


@pytest.mark.parametrize(
    ("events", "words"),
    [
        (
            [event(99, "false_alarm", evidence=4), {**OPENED, "evidence": 4}],
            "that did not take place",
        ),
        ([{**ATTACK, "actor": "Ukraine"}, OPENED], "blames Russia for fire by Ukraine"),
        ([ATTACK, OPENED], "finds that Russia broke the cease-fire at Lyman"),
        (
            [ATTACK, event(130, "verified", "Ukraine", level=5)],
            "blames Ukraine",
        ),
    ],
)
def test_a_caption_says_what_an_inquiry_got_wrong(events: list[dict[str, Any]], words: str) -> None:
    assert words in captions(played(*events, COLLAPSE))


def test_a_retaliation_is_described_as_one() -> None:
    reply = event(110, "violation_begins", "Ukraine", level=3, source="retaliation")
    assert "Ukraine strikes back with deep strikes." in captions(played(ATTACK, reply, COLLAPSE))


@pytest.mark.slow_cases(4)
@pytest.mark.slow
@pytest.mark.parametrize("framework", frameworks.shipped())
def test_every_log_can_be_played(framework: str) -> None:
    scenario = resolve(framework)
    endings = list(simulate_many(scenario, 1, range(20))["ending"])
    for k in {endings.index(ending) for ending in endings}:
        rows, outcomes = run(scenario, 1, k)
        story = Playback(map(record, rows), scenario.world).as_json()
        times = [moment["t"] for moment in story["moments"]]
        assert times == sorted(times) and times[-1] == pytest.approx(24 * outcomes["days_survived"], abs=0.01)
        assert 2 <= sum(moment["key"] for moment in story["moments"]) <= MOST
        assert all(moment["text"] for moment in story["moments"])
