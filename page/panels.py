"""Panels that a user wrote, beside the components of `page.mesa`: an error in one stays in its place."""

from __future__ import annotations

import copy
import logging
from collections.abc import Callable, Sequence
from typing import Any
from weakref import WeakKeyDictionary

import pandas as pd
import reacton
import solara
from matplotlib.figure import Figure
from mesa.visualization.utils import update_counter

from environment.errors import BadInput
from environment.model import CeasefireModel
from experiments.own_party import named_in_file

type Draw = Callable[[CeasefireModel], Any]
_panels: list[tuple[str, Draw]] = []
_failures: WeakKeyDictionary[CeasefireModel, dict[str, tuple[float, str]]] = WeakKeyDictionary()
"""By model the last failure of each panel, with its hour: Solara forgets the state of components that fail."""


def load_panels(references: Sequence[str]) -> None:
    """Load the panels that every visitor sees, before the page is served.

    Parameters
    ----------
    references
        FILE.py:NAME each: a function that is given the model. It draws with Solara, or returns a text, a table of
        pandas or a figure of matplotlib.

    Raises
    ------
    BadInput
        A file that cannot be loaded, or that has no such function.
    """
    panels = [
        (reference.rpartition(":")[2], named_in_file("--panel", reference, "NAME"))
        for reference in references
    ]
    for reference, (_, draw) in zip(references, panels, strict=True):
        if not callable(draw):
            raise BadInput("--panel", reference, "FILE.py:NAME with a function or component of that file")
    _panels[:] = panels


def panel(name: str, draw: Draw) -> Callable[[CeasefireModel], Any]:
    """A function of the user's as a component; if it fails its error stands in its place, and the page goes on."""

    @solara.component
    def Panel(model: CeasefireModel) -> None:
        update_counter.get()
        last = _failures.setdefault(model, {}).get(name)
        with solara.Card(name.replace("_", " "), classes=[f"panel-{name}"]):
            # An error stays with a component for good, so the step after a failure begins with a new one.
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
        _Drawn(draw, copy.deepcopy(model))  # whatever it does to the model, the run goes on as it would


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
    """The panels that were loaded, as components."""
    return [panel(*each) for each in _panels]
