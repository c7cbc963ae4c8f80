"""The Mesa dashboard runs what its controls show, names every change, and loses nothing to a bad value."""

from __future__ import annotations

import random
import re

import ipyvuetify
import pytest

from agents.russia import Russia
from ceasefire.page.dashboard.comparison import timelines
from ceasefire.page.dashboard.odds import ask_address, odds
from ceasefire.page.dashboard.timeline import run_to_timeline
from ceasefire.page.dashboard.visitor import KEPT_STANCE, RELIABILITY
from ceasefire.page.mesa import CONTROLS, OPENING
from environment.log import STANCES, Event
from environment.model import CeasefireModel
from tests.support.dashboard import visited, visitor_model

SLIDER = "Partners’ reliability"
CHANGED = "side-menu changed"


@pytest.fixture(autouse=True)
def short_runs(monkeypatch):
    monkeypatch.setitem(OPENING, "days", 50)


def own_label(model):
    return re.findall('"outcome"><b>(.*?)</b>', timelines(model))[-1]


def stance_buttons(visit):
    return [each for each in visit.page.find(ipyvuetify.Btn).widgets if "aria-pressed" in each.attributes]


def shown_stance(visit):
    [pressed] = [each for each in stance_buttons(visit) if each.attributes["aria-pressed"] == "true"]
    return pressed.children[0]


def model_of_the_controls(visit):
    """Return a plain model with what the page's widgets show."""
    labels = {"framework": "Framework", "seed": "Seed", "replication": "Replication"}
    settings = {key: visit.control(label).v_model for key, label in labels.items()}
    _, verb, stance = shown_stance(visit).split()
    if verb == "stays":
        settings |= {"schedule.stance.day": 0, "schedule.stance.us.stance": stance}
    return CeasefireModel(**OPENING | settings | {"reliability": visit.control(SLIDER).v_model / 100})


def press_at_random(visit, rng):
    match rng.choice(["slider", "slider", "stance", "stance", "button", "button", "button", "menu"]):
        case "slider":
            visit.enter(SLIDER, rng.choice([0, 41, 95]))
        case "stance":
            rng.choice(stance_buttons(visit)).click()
        case "button":
            visit.press(rng.choice(["Step", "Next event", "Skip to the end", "Reset", "Another cease-fire"]))
        case "menu":
            visit.enter(*rng.choice([("Framework", "plan"), ("Framework", "snapback"), ("Seed", "7")]))


@pytest.mark.slow_cases(1)
@pytest.mark.slow
@pytest.mark.parametrize("seed", range(4))
def test_a_run_that_has_not_begun_is_that_of_the_controls_whatever_was_pressed_before(seed):
    rng, checked = random.Random(seed), 0
    with visited() as visit:
        for _ in range(30):
            press_at_random(visit, rng)
            if not visit.model.time and not visit.with_class(CHANGED):
                assert visit.model.own_timeline() == run_to_timeline(model_of_the_controls(visit))
                checked += 1
    assert checked > 5


@pytest.mark.slow
def test_going_back_to_the_opening_controls_gives_the_opening_run():
    with visited() as visit:
        for label in ("US stays committed", "Reset", "US starts conditional"):
            visit.press(label)
        assert timelines(visit.model) == timelines(visitor_model(OPENING))


@pytest.mark.slow
def test_reset_keeps_an_initial_stance_that_was_fixed_and_its_odds_are_not_those_of_the_curves(monkeypatch):
    monkeypatch.delitem(OPENING, "days")  # the curves are for a year
    with visited() as visit:
        for label in ("US stays committed", "Step", "US stays conditional", "Reset"):
            visit.press(label)
        assert shown_stance(visit) == "US stays conditional"
        assert visit.model.own_timeline() == run_to_timeline(model_of_the_controls(visit))
        assert "of 100" not in odds(visit.model) and "conditional" in ask_address(visit.model)
        visit.press("US starts conditional")
        assert "of 100" in odds(visit.model)


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(6))
def test_the_label_names_every_setting_under_which_the_run_has_advanced(seed):
    rng, model = random.Random(seed), visitor_model(OPENING | {"replication": seed})
    percent, stance, reliabilities, stances = 41, None, {}, {}
    for day in range(0, 20, 4):
        for _ in range(rng.randrange(4)):
            if rng.random() < 0.5:
                percent = rng.choice([0, 41, 95])
                model = model.after_choice(RELIABILITY, percent / 100)
            else:
                stance = rng.choice([None, "committed", "disengaged"])
                model = model.after_choice(KEPT_STANCE, stance)
        if [percent] != [*reliabilities.values()][-1:]:
            reliabilities[day] = percent
        kept = stance or ("conditional" if stances else None)
        if kept and [kept] != [*stances.values()][-1:]:
            stances[day] = kept
        assert model.can_change_stance() == (min(stances, default=day) == day)
        model.run_for(4 * 24)
    phrases = [
        f"then {each}% from day {day}" if day else f"At {each}%" for day, each in reliabilities.items()
    ]
    phrases += [
        f"US stays {each} from day {day}".removesuffix(" from day 0") for day, each in stances.items()
    ]
    assert own_label(model) == ", ".join(phrases)


def test_a_change_on_the_first_day_is_not_passed_off_as_the_start():
    model = visitor_model(OPENING)
    model.step()
    assert own_label(model.after_choice(RELIABILITY, 0.95)) == "At 41%, then 95% from hour 3"


def test_a_stance_that_the_united_states_has_taken_by_chance_can_be_kept():
    model = visitor_model(OPENING | {"us.changes_per_year": 10})
    while not (changes := [row for row in model.log if row.event == Event.STANCE_CHANGES]):
        assert model.running
        model.run_for(24)
    stance = STANCES[int(changes[-1].x)]
    assert f"US stays {stance} from day" in own_label(model.after_choice(KEPT_STANCE, stance))


@pytest.mark.slow
def test_the_menu_starts_with_the_first_models_values_and_signals_a_change_until_reset(monkeypatch):
    monkeypatch.setitem(OPENING, "framework", "snapback")
    with visited() as visit:
        assert visit.control("Framework").v_model == "snapback" and not visit.with_class(CHANGED)
        visit.enter("Seed", "2")
        assert visit.with_class(CHANGED) and visit.model.live.seed == 1
        visit.enter("Seed", "1")
        assert not visit.with_class(CHANGED)
        visit.enter("Seed", "2")
        visit.press("Reset")
        assert not visit.with_class(CHANGED) and visit.model.live.seed == 2
        assert visit.model.world.horizon == CeasefireModel(days=50).world.horizon  # which no control shows


@pytest.mark.slow
def test_a_bad_value_gets_a_message_and_keeps_the_run_and_the_settings():
    with visited() as visit:
        visit.enter(SLIDER, 95)
        visit.press("Step")
        visit.enter("Framework", "snapback")
        model = visit.model
        for text, button in (("abc", "Reset"), ("", "Another cease-fire"), ("-1", "Reset")):
            visit.enter("Seed", text)
            visit.press(button)
            assert visit.model is model and visit.with_class("refusal")[0].children[0].startswith("seed: got")
        visit.enter("Seed", "2")
        visit.press("Reset")
        assert not visit.with_class("refusal") and own_label(visit.model).startswith("At 95%, ")
        assert (visit.model.world.framework.name, visit.model.live.seed) == ("snapback", 2)


@pytest.mark.slow
def test_a_choice_that_the_model_refuses_gets_a_message_and_is_not_kept(monkeypatch):
    monkeypatch.setitem(OPENING, "state.USA.takes_part", 0)
    with visited() as visit:
        visit.press("Step")
        before = shown_stance(visit)
        visit.press("US stays committed")
        assert visit.with_class("refusal") and shown_stance(visit) == before
        visit.press("Reset")
        assert not visit.with_class("refusal") and not visit.model.time


class Faulty(Russia):
    def at_opportunity(self, situation):
        raise ValueError("no answer")


@pytest.mark.slow
@pytest.mark.parametrize("button", ["Step", "Next event", "Skip to the end"])
def test_an_agent_that_raises_stops_the_run_and_keeps_the_page(monkeypatch, button):
    monkeypatch.setitem(CONTROLS, "russia", Faulty)
    monkeypatch.setitem(OPENING, "hours_per_step", 500)
    with visited() as visit:
        visit.press(button)
        assert "no answer" in visit.with_class("toolbar jumps")[0].children[-1].children[0]
        assert visit.button("▶").disabled
        visit.enter(SLIDER, 95)
        visit.press("Reset")
        assert visit.model.running and visit.model.reliability == 0.95
