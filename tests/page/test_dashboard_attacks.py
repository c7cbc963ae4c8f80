"""The Mesa dashboard jumps to a major attack, and its tier cards, tiles and bars describe it consistently."""

from __future__ import annotations

import copy
import math
import random
import re

import pytest

from agents.russia import Russia
from analysis.one_run.history import History
from analysis.wording.places import at
from ceasefire.page.dashboard import pictures
from ceasefire.page.dashboard.breach import open_breaches
from ceasefire.page.dashboard.decisions import HELD_BACK, NOT_BEST, russias_options
from ceasefire.page.dashboard.model import DashboardModel, history_of
from ceasefire.page.mesa import OPENING
from environment.log import Event, record
from environment.model import CeasefireModel
from environment.rules.draws import HOUR

OPTIONS = {"declines": "decline", "supports": "support", "sends forces": "force"}
TWO_BREACHES = {"replication": 735}
"""A run in which, on day 92, every state declines in a major attack while some respond to a lesser breach."""


def choices_on_tiles(model):
    tiles = re.findall(r"<span>([^<*]+)\*?</span> <b>(.*?)(?: ✓)?</b>", pictures.everybody(model))
    return {state: OPTIONS[words] for state, words in tiles if words in OPTIONS}


def strongest_logged_choices(model, case):
    """Return each state's strongest choice in a case, where its latest choice at a tier replaces earlier ones."""
    events = (record(row) for row in model.log if row.event == Event.OPTION_CHOSEN and row.case == case)
    latest = {(event["actor"], event["tier"]): event["option"] for event in events}
    ranked = sorted(latest.items(), key=lambda item: [*OPTIONS.values()].index(item[1]))
    return {state: option for (state, _), option in ranked}


@pytest.mark.slow
def test_one_jump_shows_all_three_tiers_acting_and_steps_then_take_an_hour():
    model = DashboardModel(**OPENING)
    assert model.run_to_next_attack()
    cards, start = pictures.tiers(model), model.time
    assert (
        "to a major attack" in cards and "Ukraine takes" in cards and cards.count("send combat forces") == 2
    )
    assert set(choices_on_tiles(model).values()) == set(OPTIONS.values())
    steps = 0
    while "<p>A major attack" in pictures.everybody(model):
        model.step()
        steps += 1
    assert steps > 12 and model.time == pytest.approx(start + steps)
    model.step()
    assert model.time == pytest.approx(start + steps + OPENING["hours_per_step"])


@pytest.mark.slow_cases(1)
@pytest.mark.slow
@pytest.mark.parametrize("framework", ["plan", "snapback", "collective-defence", "two-sided", "none"])
def test_the_jumps_stop_once_within_each_major_attack_and_change_no_event(framework):
    stops = 0
    for replication in (4, 8, 16):
        model, whole = (kind(framework, replication=replication) for kind in (DashboardModel, CeasefireModel))
        whole.run()
        violations = History(map(record, whole.log), whole.world).violations
        attacks = [each for each in violations if (each.side, each.level) == ("Russia", 5)]
        hours = []
        while model.run_to_next_attack():
            hours.append(model.time)
        assert model.time == max(hours, default=0) and len(hours) == len(attacks)
        assert all(any(each.steps[-1][0] - 1e-3 <= hour <= each.end for hour in hours) for each in attacks)
        model.run_to_ending()
        assert model.log == whole.log
        stops += len(hours)
    assert stops


@pytest.mark.parametrize("seed", range(4))
def test_a_jump_collects_the_rows_that_steps_would(seed):
    dice = random.Random(seed)
    model = DashboardModel(**OPENING | {"hours_per_step": dice.choice([1, 3, 24]), "days": 60})
    for jump in ("run_to_next_event", "run_to_next_attack", "step", "run_to_next_event", "run_to_ending"):
        stepped = copy.deepcopy(model)
        getattr(model, jump)()
        while stepped.time < model.time:
            stepped.step()
        rows, expected = (each.datacollector.get_model_vars_dataframe() for each in (model, stepped))
        assert rows.iloc[:-1].equals(expected.iloc[:-1]) and rows.index[-1] == model.time
    assert rows.equals(expected)


def test_an_agent_that_fails_later_does_not_prevent_the_jump():
    class Faulty(Russia):
        def at_opportunity(self, situation):
            if situation.hours > 60 * 24:
                raise ValueError("too late")
            return super().at_opportunity(situation)

    assert DashboardModel(**OPENING, russia=Faulty).run_to_next_attack()


@pytest.mark.slow
@pytest.mark.parametrize("settings", [TWO_BREACHES, {}, {"framework": "two-sided", "violator": "strongly"}])
def test_a_tile_shows_a_states_strongest_choice_in_the_breach_of_the_cards(settings):
    model, whole = (CeasefireModel(**OPENING | settings, days=140) for _ in range(2))
    whole.run()
    calls = {row.time for row in whole.log if row.event == Event.OPTION_CHOSEN and row.time < whole.now}
    assert len(calls) > 3
    for time in sorted(calls):
        model.run_until(time / HOUR + 0.01)
        breach = open_breaches(model)[0]
        number = next((k for k, case in history_of(model).numbered_cases.items() if case is breach.case), 0)
        assert at(breach.sector) in pictures.tiers(model)
        assert choices_on_tiles(model) == strongest_logged_choices(model, number)


@pytest.mark.slow
def test_the_cards_and_their_clock_stand_still_once_the_attack_has_ended():
    model = DashboardModel(**OPENING)
    model.run_to_next_attack()
    attack, cards = open_breaches(model)[0].violation, set()
    while attack.case.closed == math.inf:
        if open_breaches(model)[0].violation is attack and attack.end < math.inf:
            cards.add(re.sub(r" It is one of \d open breaches.", "", pictures.tiers(model)))
        model.run_for(3)
        history_of(model)
    [shown] = cards
    assert "a major attack that has ended" in shown and f"at hour {attack.end - attack.start:.0f} " in shown


@pytest.mark.slow
def test_a_reason_follows_exactly_those_bars_in_which_russia_does_not_take_the_longest():
    model, reasons = CeasefireModel(**OPENING, days=40, **{"truce.restraint": 0.9}), set()
    while model.running:
        model.run_for(6)
        for chart in russias_options(model).split("<h4>")[2:]:
            bars = re.findall(r'class="bar( taken)?".*?<span>([−\d.]+)</span></div>', chart, re.DOTALL)
            values = [(float(value.replace("−", "-")), bool(is_taken)) for is_taken, value in bars]
            given = {reason for reason in (NOT_BEST, HELD_BACK) if reason in chart}
            if values and HELD_BACK not in given:
                assert bool(given) != max(values)[1]
            assert HELD_BACK not in given or "Comply ✓" in chart
            reasons |= given
    assert reasons == {NOT_BEST, HELD_BACK}
