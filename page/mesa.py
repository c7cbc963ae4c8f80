"""The Mesa dashboard: components and controls for `SolaraViz` (extra ``app``).

>>> from ceasefire.page.mesa import OPENING, chart, clocks, front  # doctest: +SKIP
>>> page = SolaraViz(CeasefireModel(**OPENING), components=[front, clocks, chart])  # doctest: +SKIP
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from pathlib import Path
from typing import Any

import solara
from mesa.visualization import Slider, SolaraViz
from mesa.visualization.utils import force_update, update_counter

from environment import frameworks
from environment.errors import BadInput
from environment.framework_names import PLAN
from environment.log import STANCES
from environment.model import CeasefireModel
from environment.parameters import VIOLATORS
from experiments.settings.plain_names import CALIBRATED
from page import mesa_pictures as pictures
from page.mesa_model import DashboardModel
from page.mesa_pictures import PICKED
from page.panels import load_panels, loaded_panels, panel
from page.theme import variables

__all__ = ["CONTROLS", "OPENING", "Layout", "Page", "chart", "clocks", "front", "load_panels", "panel"]

STYLE = (
    f".ceasefire {{ {variables(dark=False)} }}\n.theme--dark .ceasefire {{ {variables(dark=True)} }}\n"
    + Path(__file__).with_suffix(".css").read_text(encoding="utf-8")
)

OPENING: dict[str, Any] = {
    "framework": PLAN,
    "violator": CALIBRATED,
    "reliability": 0.41,
    "us.initial_stance": "conditional",
    "hours_per_step": 3,
    "fixed_parameters": False,
    **PICKED,
}
"""Arguments of the dashboard's first model, in which an early major attack calls all three tiers."""


def _select(key: str, label: str, values: Iterable[str]) -> dict[str, Any]:
    return {"type": "Select", "label": label, "value": OPENING[key], "values": list(values)}


CONTROLS: dict[str, Any] = {
    "framework": _select("framework", "Framework", frameworks.shipped()),
    "violator": _select("violator", "Russia’s incentive to attack", [CALIBRATED, *VIOLATORS]),
    "us.initial_stance": _select("us.initial_stance", "Initial US stance", STANCES),
    "reliability": Slider("Reliability", OPENING["reliability"], 0.0, 1.0, 0.01),
    "hours_per_step": Slider("Hours per step", OPENING["hours_per_step"], 1, 24, 1),
    "seed": {"type": "InputText", "label": "Seed", "value": str(OPENING["seed"])},
    "replication": {"type": "InputText", "label": "Replication", "value": str(OPENING["replication"])},
    "fixed_parameters": {
        "type": "Checkbox",
        "label": "Fixed parameters",
        "value": OPENING["fixed_parameters"],
    },
}
"""The dashboard's inputs, as Mesa's ``model_params``. Reset applies them. Any key of ``--set`` can be added."""


def _show(html: str) -> None:
    """Display HTML with the dashboard's styles. It renders much faster than Matplotlib and follows the dark theme."""
    solara.Style(STYLE)
    solara.HTML(unsafe_innerHTML=html, classes=["ceasefire"])


@solara.component
def front(model: CeasefireModel) -> None:
    """Show the map, the value of Russia's options, and each partner's probability and choice."""
    update_counter.get()
    _show(pictures.everybody(model))


@solara.component
def clocks(model: CeasefireModel) -> None:
    """Show each tier's deadline and status for the most severe open breach."""
    update_counter.get()
    _show(pictures.tiers(model))


@solara.component
def chart(model: CeasefireModel) -> None:
    """Plot the violations, the partners' choices and Russia's belief in each tier over time."""
    update_counter.get()
    _show(pictures.course(model))


@solara.component
def next_event(model: DashboardModel) -> None:
    """Show a button that advances the model to its next notable event."""
    update_counter.get()

    def advance() -> None:
        model.run_to_next_event()
        force_update()

    solara.Button(
        "Next event", on_click=advance, color="primary", disabled=model.over, classes=["next-event"]
    )


@solara.component
def Page() -> None:
    """Show the Mesa dashboard, with a separate model for each visitor."""
    model = solara.use_memo(lambda: DashboardModel(**OPENING), [])
    components = solara.use_memo(lambda: [next_event, front, clocks, chart, *loaded_panels()], [])
    with solara.Sidebar():
        solara.Button(
            "Open the web app: results and seats", href="page/", text=True, style="text-transform: none"
        )
    SolaraViz(model, components=components, model_params=CONTROLS, name="Cease-fire")


@solara.component
def Layout(children: Sequence[Any] = ()) -> None:
    """Lay out the dashboard, and show invalid input as a message. Solara looks this component up by its name."""
    error, clear = solara.use_exception()
    if error is None:
        solara.AppLayout(children=list(children), sidebar_open=None)  # closed where it would cover the page
    elif isinstance(error, BadInput):
        with solara.Column(align="center", margin=8):
            solara.Error(str(error))
            solara.Button("Start again", on_click=clear, color="primary")
    else:
        raise error
