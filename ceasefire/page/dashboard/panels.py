"""User-written panels for the Mesa dashboard. A panel that raises shows its error without stopping the dashboard."""

from __future__ import annotations

import copy
import logging
from collections.abc import Callable, Sequence
from typing import Any, cast
from weakref import WeakKeyDictionary

import pandas as pd
import reacton
import solara
from matplotlib.figure import Figure
from mesa.visualization.utils import update_counter

from ceasefire.page.dashboard.model import MODEL_LOCK
from environment.errors import BadInput
from environment.model import CeasefireModel
from experiments.settings.own_party import named_in_file

type Draw = Callable[[CeasefireModel], Any]
_panels: list[tuple[str, Draw]] = []
_failures: WeakKeyDictionary[CeasefireModel, dict[str, tuple[float, str]]] = WeakKeyDictionary()
"""The hour and message of each panel's last error, by model. Solara discards the state of a component that fails."""


def load_panels(references: Sequence[str]) -> None:
    """Import the user's panels, which every visitor of the dashboard will see. Call this before serving it.

    Parameters
    ----------
    references : sequence of str
        Each is ``FILE.py:NAME`` and names a function of the model. The function draws with Solara, or returns a
        string, a pandas data frame or a Matplotlib figure. It may also be one of Mesa's components, such as the
        result of ``make_plot_component``.

    Raises
    ------
    BadInput
        If a file cannot be imported or lacks the function.
    """
    _panels[:] = [(reference.rpartition(":")[2], _load(reference)) for reference in references]


def _load(reference: str) -> Draw:
    match named_in_file("--panel", reference, "NAME"):
        case (draw, int()) | draw if callable(draw):  # Mesa pairs a component with the number of its tab
            return cast("Draw", draw)
    raise BadInput("--panel", reference, "FILE.py:NAME with a function or component of that file")


def panel(name: str, draw: Draw) -> Callable[[CeasefireModel], Any]:
    """Wrap a user's function of the model as a Solara component that displays any error the function raises."""

    @solara.component
    def Panel(model: CeasefireModel) -> None:
        update_counter.get()
        last = _failures.setdefault(model, {}).get(name)
        with solara.Card(name.replace("_", " "), classes=[f"panel-{name}"]):
            # A component never recovers from an error, so a new key replaces it at the next step.
            _Guarded(name, draw, model, model.time).key(f"after {last and last[0]}")

    component: Callable[[CeasefireModel], Any] = Panel
    return component


@solara.component
def _Guarded(name: str, draw: Draw, model: CeasefireModel, time: float) -> None:
    failures = _failures.setdefault(model, {})
    error, _ = solara.use_exception()
    if error is not None:
        logging.getLogger(__name__).error("the panel %s failed", name, exc_info=error)
        failures[name] = time, f"{type(error).__name__}: {error}"
    if name in failures and failures[name][0] == time:
        solara.Error(failures[name][1])
    else:
        with MODEL_LOCK:
            _Drawn(draw, copy.deepcopy(model))  # a copy, so that the panel cannot change the run


@solara.component
def _Drawn(draw: Draw, model: CeasefireModel) -> None:
    chart = draw(model)
    if isinstance(chart, Figure):
        solara.FigureMatplotlib(chart)
    elif isinstance(chart, pd.DataFrame):
        solara.DataFrame(chart)
    elif chart is not None and not isinstance(chart, reacton.core.Element):
        solara.Text(str(chart))


def loaded_panels() -> list[Callable[[CeasefireModel], Any]]:
    """Return the panels imported by `load_panels` as Solara components."""
    return [panel(*each) for each in _panels]
