"""The dashboard's page for the cease-fire that followed a deal, with the terms and random numbers of the talks."""

from __future__ import annotations

from dataclasses import replace
from html import escape
from typing import Any, ClassVar

import solara
from mesa.visualization.utils import update_counter

from ceasefire.page.dashboard.introduction import introduction
from ceasefire.page.dashboard.jumps import jumps, watch_attack_button
from ceasefire.page.dashboard.model import MODEL_LOCK, current_hour
from ceasefire.page.dashboard.side_menu import Menu, initial_values
from ceasefire.page.dashboard.talks_choice import TalksChoice
from ceasefire.page.dashboard.timeline import draw_axis, draw_timeline
from ceasefire.page.dashboard.visitor import VisitorModel
from ceasefire.page.tools.shown_talks import ShownTalks
from environment.errors import BadInput

TITLE = "The cease-fire that followed the deal"
WITH_WAR = 1.25
"""The length of the timeline, relative to a cease-fire that fails. Later talks may end the war that follows."""


class DealModel(VisitorModel):
    """The first cease-fire of some `talks`, which `deal_menu` sets. Only its pace can be chosen."""

    talks: ClassVar[ShownTalks]

    def __init__(self, **pace: Any) -> None:
        truce = self.talks.course.truces[0]
        super().__init__(
            framework=replace(truce.scenario),  # without the tables that the talks' cease-fires share
            seed=truce.seed,
            replication=self.talks.request.replication,
            **pace,
        )


def deal_menu(choice: TalksChoice, controls: dict[str, Any]) -> Menu:
    """Return a new visitor's menu for the cease-fire of some talks, or raise `BadInput` if none followed them."""
    talks = choice.simulated()
    if not talks.course.truces:
        raise BadInput("replication", choice.replication, "one whose talks lead to a cease-fire")
    return Menu(type("DealModel", (DealModel,), {"talks": talks}), controls, initial_values(controls, {}))


def _terms(talks: ShownTalks) -> str:
    """Return HTML with the guarantee, the deal, and the run of talks from which it comes."""
    request = talks.request
    source = (
        f"The deal was agreed in attempt {talks.attempt} of the simulated talks with seed {request.seed} and "
        f"replication {request.replication}. Days count from the start of the cease-fire."
    )
    terms = "".join(
        f"<li>{escape(issue)}: <b>{escape(agreed)}</b></li>" for issue, _, agreed in talks.terms()
    )
    return f'<p class="subject">{escape(talks.guarantee())}</p><ul>{terms}</ul><p class="quiet">{source}</p>'


@solara.component
def deal(model: DealModel) -> None:
    """Show what was signed, the timeline of the cease-fire, and the buttons that jump ahead in it."""
    update_counter.get()
    with MODEL_LOCK:
        timeline, today = model.own_timeline(), current_hour(model) / 24
    days = min(timeline.horizon, WITH_WAR * max(1.0, timeline.last_day))
    line = draw_timeline(timeline, "Under the deal", days, (), today)
    axis = draw_axis(days, today, has_avoided=False)
    with solara.Div(classes=["ceasefire", "comparison", "deal"]):
        with solara.Div(classes=["first-screen"]):
            solara.HTML(unsafe_innerHTML=introduction(model, TITLE))
            solara.HTML(unsafe_innerHTML=_terms(model.talks), classes=["terms"])
            with solara.Div(classes=["toolbar", "example"]):
                watch_attack_button()
            solara.HTML(unsafe_innerHTML=f'<div class="timelines">{line}{axis}</div>')
        jumps(model)
