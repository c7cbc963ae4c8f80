"""The web app's seats play the same game as `Game`, served and exported, and a link restores every choice."""

from __future__ import annotations

import json
from typing import TYPE_CHECKING, Any

import pytest

from ceasefire.game.core import Game
from ceasefire.game.records import MODELS, VERSION
from ceasefire.page.document import DATA
from ceasefire.page.tools import seat, seat_screens
from environment.errors import BadInput
from tests.game.test_game import delegated
from tests.support.browsers import open_page
from tests.support.page_server import Served

if TYPE_CHECKING:
    from playwright.sync_api import BrowserContext, Page

STORED = json.loads((DATA / "seat.json").read_text("utf-8"))
REPLICATION = int(STORED["screens"][""]["game"].split("-")[1])


@pytest.mark.slow
@pytest.mark.parametrize("party", ["russia", "ukraine", "coalition", "DEU"])
def test_a_seat_shows_the_decisions_of_the_game_with_the_same_settings(party: str) -> None:
    settings = {"reliability": 0.9, "scenario.days": 90}
    game = Game(party, standing_orders=True, crisis=party in ("coalition", "DEU"), settings=settings)
    request = {"seat": party, "settings": settings, "game_version": VERSION}
    while game.decision:
        shown = seat.play({**request, "choices": list(game.choices)})["decision"]
        assert " ".join(text for _, text in shown["facts"]) == game.decision.text
        assert tuple(option["key"] for option in shown["options"]) == game.decision.options
        game.delegate()
    finished = seat.play({**request, "finish": True})
    assert finished["choices"] == ["delegate"] * len(game.choices) != []
    assert [(each["by"], each["option"]) for each in finished["ending"]["decisions"]] == [
        ("The model", option) for option in game.choices
    ]
    assert "made every choice" in finished["ending"]["comparison"]
    assert "same choices" in seat.play({**request, "choices": list(game.choices)})["ending"]["comparison"]


@pytest.mark.slow
def test_the_estimates_are_those_of_the_games_debrief_whatever_was_chosen() -> None:
    exercise = seat.Exercise("usa", replication=REPLICATION)
    game = exercise.start()
    while game.decision:
        game.choose(game.decision.options[-1])
    [expected], shown = game.debrief(8, [1]).decisions, seat.estimates(exercise, (), 8)
    assert shown["built_in"] == expected["built_in"]
    for key in ("survival", "survival_error", "war"):
        assert [row[key] for row in shown["options"]] == [row[key] for row in expected["options"]]


def test_a_preview_simulates_the_first_continuations_and_the_rest_follow(monkeypatch) -> None:
    exercise, simulated, sample = seat.Exercise("russia", settings='{"scenario.days": 20}'), [], seat.sample
    monkeypatch.setattr(seat, "PREVIEW_RUNS", 3)
    monkeypatch.setattr(seat, "sample", lambda *given: simulated.append(given[-1]) or sample(*given))
    preview, full = (seat.estimates(exercise, (), 8, (), first) for first in (True, False))
    assert (preview["runs"], full["runs"], simulated) == (3, 8, [range(3), range(3, 8)])
    [expected] = delegated(exercise.start()).debrief(8, [1]).decisions
    assert [row["war"] for row in full["options"]] == [row["war"] for row in expected["options"]]
    assert "next 30 days" not in str(full)  # the cease-fire has only 20


def test_equal_probabilities_are_shown_as_equal() -> None:
    row = {"option": "decline", "war": 0.0, "survival_error": 0.0, "month_error": 0.0, "war_error": 0.0}
    for lasting in range(201):
        options = [row | {"survival": lasting / 200, "month": lasting / 200, "cost": 3.0, "cost_error": 0.1}]
        decision = {"kind": "call", "hours": 0.0, "built_in": "decline", "later": [], "options": options}
        [shown] = seat_screens.option_estimates(decision, 200, 365)["options"]
        assert shown["lines"][0].startswith(f"Lasts the next 30 days: {shown['lasting']}% ")
    assert shown["lines"][-1].startswith("Cost: 3.0 ±0.2 ")


@pytest.mark.parametrize(
    ("value", "error", "runs", "words"),
    [
        (-0.05, 0.01, 400, "Fewer last than with “Decline”: -5.0 ±2.0 points."),
        (0.005, 0.001, 4000, "changes by less than one percentage point: +0.5 ±0.2 points."),
        (0.03, 0.01, 100, "cannot tell whether survival changes: +3.0 ±3.0 points."),  # three runs
        (0.0, 0.0, 8, "cannot tell"),
        (0.0, 0.0, 400, "less than one percentage point"),
    ],
)
def test_an_option_is_compared_by_the_shared_rule(value: float, error: float, runs: int, words: str) -> None:
    row = {"option": "decline", "survival": 0.5, "war": 0.0, "survival_error": 0.0, "war_error": 0.0}
    other = row | {"option": "force", "survival_difference": value, "survival_difference_error": error}
    decision = {"kind": "review", "hours": 0.0, "built_in": "decline", "later": [], "options": [row, other]}
    assert words in seat_screens.option_estimates(decision, runs, 20)["options"][1]["lines"][-1]


@pytest.mark.slow
def test_the_precomputed_crisis_is_complete_and_is_that_of_the_model() -> None:
    for key, screen in STORED["screens"].items():
        live = seat.play(
            {"seat": "usa", "game_version": VERSION, "replication": REPLICATION, "choices": screen["choices"]}
        )
        assert len(screen["choices"]) <= 3
        if "ending" in screen:
            assert live["ending"]["hours"] == pytest.approx(screen["ending"]["hours"])
            assert live["ending"]["title"] == screen["ending"]["title"]
            continue
        assert key in STORED["estimates"] and live["decision"]["when"] == screen["decision"]["when"]
        for option in live["decision"]["options"]:
            assert ".".join([*screen["choices"], option["key"]]) in STORED["screens"]


@pytest.mark.parametrize(
    ("change", "message"),
    [
        ({"seat": "nobody"}, "coalition state"),
        ({"choices": "comply"}, "a list"),
        ({"game_version": max(MODELS) + 1}, "needs a later release"),
        ({"orders": {"0": "force"}}, "model or comply"),
        ({"orders": {"2": "comply"}}, "decisions from 0 to 1"),
        ({"choices": ["force"]}, "comply"),
        ({"framework": "own.toml"}, "multi-tier"),
        ({"settings": {"scenario.days": 4000}}, "at most 3653"),
    ],
)
def test_a_bad_request_gets_one_message(change: dict[str, Any], message: str) -> None:
    for handler in seat.ENDPOINTS.values():
        with pytest.raises(BadInput, match=message):
            handler({"seat": "russia", **change})


def check_accessibility(page: Page) -> None:
    from axe_playwright_python.sync_playwright import Axe

    faults = Axe().run(page, context={"include": [["#seat"]]}).response["violations"]
    assert not faults, [(fault["id"], fault["nodes"][0]["html"][:200]) for fault in faults]
    assert page.evaluate("() => document.documentElement.scrollWidth <= innerWidth")


def play_to_the_debrief(page: Page) -> None:
    """Take the United States' seat and decline every request by keyboard, checking accessibility on the way."""
    page.click("[data-seat=usa]")
    page.wait_for_selector("#seat-step:has-text('Decision 1')")
    check_accessibility(page)
    while "Debrief" not in (step := page.inner_text("#seat-step")):
        page.locator("#seat button[value=decline]").press("Enter")
        page.locator("#seat-step", has_not_text=step).wait_for()
    chosen = page.locator(".seat-chosen").first
    assert chosen.locator("h4").inner_text() == "Decline"
    assert chosen.locator(".seat-lasts").count() == int(chosen.locator("strong").inner_text())
    check_accessibility(page)


def test_a_served_seat_uses_the_assumptions_and_its_link_restores_the_debrief(
    context: BrowserContext, served: Served
) -> None:
    page = open_page(context.new_page(), f"{served.address}#tempted=strongly&at=seat")
    with page.expect_request("**/api/debrief") as asked:
        play_to_the_debrief(page)
    assert asked.value.post_data_json["settings"] == {"violator": "strongly"}
    classmate = open_page(context.new_page(), page.url)
    for each in (page, classmate):
        each.wait_for_selector(f"#seat :text('Based on {seat.RUNS} runs')")
    assert asked.value.post_data_json["preview"] and f"v={VERSION}" in page.url
    assert classmate.inner_text("#seat") == page.inner_text("#seat")
    page.go_back()
    page.wait_for_selector("#seat-step:has-text('Decision')")


def test_an_exported_seat_plays_on_a_phone_without_a_server(context: BrowserContext, exported: str) -> None:
    page = context.new_page()
    page.set_viewport_size({"width": 390, "height": 844})
    page.emulate_media(color_scheme="dark")
    open_page(page, f"{exported}#seat=usa&v={VERSION}&choices=surrender")
    assert "not possible" in page.inner_text("#seat-status") and "choices=surrender" in page.url
    context.set_offline(True)
    play_to_the_debrief(page)
    assert "Precomputed from" in page.inner_text("#seat") and "choices=decline" in page.url
    page.get_by_role("button", name="Take this decision again").first.click()
    page.wait_for_selector("#seat-step:has-text('Decision 1')")


def test_a_standing_order_is_kept_in_the_link_and_an_old_link_keeps_its_version(
    context: BrowserContext, served: Served
) -> None:
    page = open_page(context.new_page(), f"{served.address}#seat=russia")
    with page.expect_response("**/api/seat"):
        page.select_option("#seat-order", "comply")
    page.wait_for_url("**orders=0-comply*")
    page.click("#seat button[value=comply]")
    page.wait_for_selector("#seat dd:has-text('your forces began no violation')")
    assert f"v={VERSION}" in page.url and page.input_value("#seat-order") == "comply"
    check_accessibility(page)
    with page.expect_request("**/api/seat") as asked:
        page.goto(f"{served.address}#seat=russia&game=3-0&choices=expanded_attack")
    page.wait_for_url("**v=1*")
    assert asked.value.post_data_json["game_version"] == 1 and asked.value.post_data_json["orders"] == {}


def test_a_debrief_and_its_link_tell_the_players_choices_from_the_models(
    context: BrowserContext, served: Served
) -> None:
    page = open_page(context.new_page(), f"{served.address}#seat=russia&v={VERSION}&choices=comply")
    page.click("#seat-finish")
    page.wait_for_url("**choices=comply.delegate*")
    page.reload()
    page.wait_for_selector(".seat-decision")
    first, *others = page.locator(".seat-decision summary").all_inner_texts()
    assert first.endswith("You chose: Comply") and others
    assert all("The model chose: " in each for each in others)


def test_a_link_that_is_pasted_into_an_open_tab_shows_its_section(
    context: BrowserContext, exported: str
) -> None:
    page = open_page(context.new_page(), exported)
    for link, section in (("seat=usa&choices=force", "seat"), ("talks=1", "talks"), ("seat=usa", "seat")):
        page.goto(f"{exported}#{link}")
        page.wait_for_selector(f"#{section}")
        page.wait_for_function(
            "id => Math.abs(document.getElementById(id).getBoundingClientRect().top) < 200", arg=section
        )
    assert "Decision 1" in page.inner_text("#seat-step")
