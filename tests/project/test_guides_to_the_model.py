"""Check the story of the page on one breach against its run, and the guide's advice on own agents."""

from __future__ import annotations

import re

import pytest

import ceasefire
from docs._site.quotes import QUOTE
from environment.narration.sentences import main_events
from tests.support.markdown import fences, text

PAGE = text("docs/explanation/one-breach.md")
SEED = int(re.search(r"--seed (\d+)", PAGE)[1])
DAY = int(re.search(r"on day (\d+)", PAGE)[1])


def story() -> list[tuple[float, str]]:
    """Return the hour and the log line of each event in the breach's sector, from its start."""
    run = ceasefire.run(seed=SEED)
    events = main_events(run.rows, run.scenario.world)
    return [
        (each["t"], line) for each, line in events if each["sector"] == "Pokrovsk" and each["t"] > 24 * DAY
    ]


def test_the_page_quotes_at_most_ten_functions():
    assert 7 <= len(QUOTE.findall(PAGE)) <= 10


@pytest.mark.slow
def test_the_story_is_in_the_log_of_its_run():
    lines = story()
    start = lines[0][0]
    quotes = re.findall(r"^> \*\*Hour (\d+):\*\* (.*)$", PAGE, re.MULTILINE)
    assert len(quotes) >= 7
    for hour, words in quotes:
        candidates = [line for time, line in lines if round(time - start) == int(hour)]
        assert any(all(part in line for part in words.split(" … ")) for line in candidates), words


@pytest.mark.slow
def test_russia_learns_what_the_page_says():
    start, model = story()[0][0], ceasefire.CeasefireModel(seed=SEED)
    for hours in (start, start + 79):
        model.run_until(hours)
    for tier in (2, 3):
        beliefs = model.datacollector.model_vars[f"belief_{tier}"][-2:]
        assert "from {:.0%} to {:.0%}".format(*beliefs) in PAGE


def class_of_guide(name: str) -> type:
    names = {"CeasefireModel": ceasefire.CeasefireModel}
    for block in fences("docs/how-to/mesa.md"):
        if "Optimist" in block.body:
            exec(block.body, names)
    return names[name]


@pytest.mark.slow
def test_a_russia_that_sees_more_value_attacks_more_although_the_real_value_stays():
    usual, eager = (ceasefire.run(**agents) for agents in ({}, {"russia": class_of_guide("Optimist")}))
    values = [
        run.log.query("event == 'opportunity' and actor == 'Russia'")["value"].iloc[0]
        for run in (usual, eager)
    ]
    assert values[0] == values[1]
    assert eager.outcomes["major_attacks"] > usual.outcomes["major_attacks"]


@pytest.mark.slow
@pytest.mark.parametrize("is_subclass", [True, False])
def test_reset_keeps_an_own_class_only_in_a_subclass_of_the_model(is_subclass):
    solara = pytest.importorskip("solara")
    from ipyvuetify import Btn
    from mesa.visualization import Slider, SolaraViz
    from solara.components.applayout import AppLayout

    if is_subclass:
        first = class_of_guide("WithOptimist")()
    else:
        first = ceasefire.CeasefireModel(russia=class_of_guide("Optimist"))
    model = solara.reactive(first)
    page = SolaraViz(
        model, components=[], model_params={"reliability": Slider("reliability", 0.3, 0, 1, 0.1)}
    )
    _, context = solara.render(AppLayout(children=[page]), handle_error=False)
    context.find(Btn, children=["Reset"]).widget.click()
    context.close()
    assert model.value is not first and model.value.reliability == pytest.approx(0.3)
    assert any(type(agent).__name__ == "Optimist" for agent in model.value.agents) == is_subclass
