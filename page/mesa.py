"""The model in Mesa's own page: components and controls for `SolaraViz` (extra ``app``).

>>> from ceasefire.page.mesa import OPENING, chart, clocks, front  # doctest: +SKIP
>>> page = SolaraViz(CeasefireModel(**OPENING), components=[front, clocks, chart])  # doctest: +SKIP
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from pathlib import Path
from typing import Any

import solara
from mesa.visualization import Slider, SolaraViz
from mesa.visualization.utils import update_counter

from environment import frameworks
from environment.errors import BadInput
from environment.log import STANCES
from environment.model import CeasefireModel
from environment.parameters import VIOLATORS
from experiments.keywords import CALIBRATED
from page import mesa_pictures as pictures
from page.mesa_pictures import PICKED
from page.panels import load_panels, loaded_panels, panel

__all__ = ["CONTROLS", "OPENING", "Layout", "Page", "chart", "clocks", "front", "load_panels", "panel"]

STYLE = Path(__file__).with_suffix(".css").read_text(encoding="utf-8")

OPENING: dict[str, Any] = {
    "framework": "multi-tier",
    "violator": CALIBRATED,
    "reliability": 0.41,
    "us.initial_stance": "conditional",
    "hours_per_step": 3,
    "fixed_parameters": False,
    **PICKED,
}
"""Arguments of the model that the page opens with: a major attack on day 3, for which all tiers are called."""


def _select(key: str, label: str, values: Iterable[str]) -> dict[str, Any]:
    return {"type": "Select", "label": label, "value": OPENING[key], "values": list(values)}


CONTROLS: dict[str, Any] = {
    "framework": _select("framework", "Agreed response", frameworks.shipped()),
    "violator": _select("violator", "An attack tempts Russia", [CALIBRATED, *VIOLATORS]),
    "us.initial_stance": _select("us.initial_stance", "The United States begins", STANCES),
    "reliability": Slider("Reliability", OPENING["reliability"], 0.0, 1.0, 0.01),
    "hours_per_step": Slider("Hours a step", OPENING["hours_per_step"], 1, 24, 1),
    "seed": {"type": "InputText", "label": "Seed", "value": str(OPENING["seed"])},
    "replication": {"type": "InputText", "label": "Cease-fire number", "value": str(OPENING["replication"])},
    "fixed_parameters": {
        "type": "Checkbox",
        "label": "Fixed parameters",
        "value": OPENING["fixed_parameters"],
    },
}
"""What a visitor can set, as `model_params`; Reset applies it. Any key of ``ceasefire run --set`` can be added."""


def _show(html: str) -> None:
    """HTML and SVG cost a tenth of a matplotlib figure at each step, and follow the dark theme."""
    solara.Style(STYLE)
    solara.HTML(unsafe_innerHTML=html, classes=["ceasefire"])


@solara.component
def front(model: CeasefireModel) -> None:
    """The front line, and every agent with what it is doing now."""
    update_counter.get()
    _show(pictures.everybody(model))


@solara.component
def clocks(model: CeasefireModel) -> None:
    """The gravest open breach, with the clock of each tier of the response."""
    update_counter.get()
    _show(pictures.tiers(model))


@solara.component
def chart(model: CeasefireModel) -> None:
    """The course so far: violations, calls that partners honoured, and Russia's belief in each tier."""
    update_counter.get()
    _show(pictures.course(model))


@solara.component
def Page() -> None:
    """Mesa's page around a model of the visitor's own."""
    model = solara.use_memo(lambda: CeasefireModel(**OPENING), [])
    components = solara.use_memo(lambda: [front, clocks, chart, *loaded_panels()], [])
    with solara.Sidebar():
        solara.Button("How often cease-fires hold", href="page/", text=True, style="text-transform: none")
    SolaraViz(model, components=components, model_params=CONTROLS, name="Cease-fire")


@solara.component
def Layout(children: Sequence[Any] = ()) -> None:
    """Solara's frame, which it finds by this name. Bad input on Reset gets one message instead of a traceback."""
    error, clear = solara.use_exception()
    if error is None:
        solara.AppLayout(children=list(children), sidebar_open=None)  # closed where it would cover the page
    elif isinstance(error, BadInput):
        with solara.Column(align="center", margin=8):
            solara.Error(str(error))
            solara.Button("Start again", on_click=clear, color="primary")
    else:
        raise error
