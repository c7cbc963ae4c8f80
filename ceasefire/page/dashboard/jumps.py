"""The Mesa dashboard's buttons that jump ahead in a cease-fire, and the notice beside them."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial
from typing import cast

import reacton
import solara
from mesa.visualization.utils import force_update, update_counter

from ceasefire.page.dashboard.model import MODEL_LOCK
from ceasefire.page.dashboard.side_menu import MENU, press
from ceasefire.page.dashboard.visitor import VisitorModel

# The page scrolls under the pointer, which then rests on a tile that nobody has pointed at.
_WATCH_ATTACK = """
    const [jumps, { classList }] = [document.querySelector('.jumps'), document.body];
    const moved = ({ x, y }) => {
      if (Math.hypot(x - event.x, y - event.y) < 20) return;
      classList.remove('pointer-rests');
      window.removeEventListener('pointermove', moved);
    };
    classList.add('pointer-rests');
    window.addEventListener('pointermove', moved);
    jumps.querySelector('button').click();
    jumps.scrollIntoView();"""
_NO_ATTACK = "No major attack lies ahead in this run."


def watch_attack_button() -> None:
    """Show the button that presses the first of the `jumps`, and scrolls to them."""
    solara.HTML("button", "Watch a major attack", classes=["down"], attributes={"onclick": _WATCH_ATTACK})


@solara.component
def jumps(model: VisitorModel) -> None:
    """Show the heading of the agents' panels, with the buttons that advance their run."""
    update_counter.get()
    menu, page = solara.use_context(MENU), reacton.core.get_render_context()
    refused_at, set_refused_at = solara.use_state(cast(object, None))  # when no major attack lay ahead
    with MODEL_LOCK:
        moment = id(model), model.time, menu.values.value  # a choice redraws this component
        notice = _NO_ATTACK if refused_at == moment else _notice(model)

    def watch_attack() -> None:
        if not model.run_to_next_attack():
            set_refused_at(moment)

    def advance(jump: Callable[[], None]) -> None:
        model.attempt(jump)
        if not model.running:
            press(page, "Step")  # disables Play
        force_update()

    with solara.Div(classes=["toolbar", "jumps"]):
        solara.HTML("h2", "The agents in your run")
        for label, jump in (
            ("Next major attack", watch_attack),
            ("Next event", model.run_to_next_event),
            ("Skip to the end", model.run_to_ending),
        ):
            solara.Button(label, on_click=partial(advance, jump), disabled=not model.running, small=True)
        solara.Div(children=[notice], attributes={"role": "status"})


def _notice(model: VisitorModel) -> str:
    if model.failure:
        return f"This run has failed ({model.failure}). Reset, in the side menu, starts it again."
    if model.over:
        return "This run is over. Reset, in the side menu, plays it again with your settings."
    if not model.time:
        return "To play it, press ▶ in the side menu."
    if model.assignments.queued:
        return "Your change applies below at the next step."
    if model.is_slowed:
        return "During this attack, Step and ▶ advance one hour."
    return ""
