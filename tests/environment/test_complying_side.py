"""Test the flag with which a game makes a side comply without asking it."""

from __future__ import annotations

from environment.engine.compiled_scenario import RUSSIA
from environment.engine.questions import COMPLIES
from environment.log import Event
from experiments.compiled import live_run
from experiments.settings.scenario import resolve


def test_a_complying_side_stops_a_scripted_attack_at_its_first_review():
    scenario = resolve("none", "certain", days=8)

    def reviews_and_stops(flag):
        run = live_run(scenario, 1, 0)
        run.state["own"][RUSSIA] = flag
        run.go(scenario.world.horizon + 1)
        events = [row.event for row in run.log]
        return events.count(Event.REVIEW), events.count(Event.VIOLATION_ENDS)

    assert reviews_and_stops(COMPLIES) == (1, 1)
    reviews, stops = reviews_and_stops(0)
    assert reviews > 1 and stops == 0
