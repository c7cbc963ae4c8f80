"""Operate the Mesa dashboard's widgets without a browser."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass
from typing import Any
from unittest.mock import patch

import ipyvuetify
import solara

from ceasefire.page.dashboard import side_menu
from ceasefire.page.dashboard.visitor import VisitorModel, visitor_class
from ceasefire.page.mesa import Page


def visitor_model(opening: Mapping[str, Any]) -> VisitorModel:
    """Return a new visitor's first model."""
    return visitor_class(opening)(**opening)


@dataclass
class Visit:
    """A rendered dashboard. `page` is Solara's render context."""

    page: Any
    _shown: solara.Reactive[Any]

    @property
    def model(self) -> Any:
        """The model that is shown."""
        return self._shown.value

    def button(self, label: str) -> Any:
        """Return the button with a label."""
        return self.page.find(ipyvuetify.Btn, children=[label]).widget

    def press(self, label: str) -> None:
        """Click a button, unless it is disabled."""
        if not self.button(label).disabled:
            self.button(label).click()

    def control(self, label: str) -> Any:
        """Return the slider, list, box or field with a label."""
        return self.page.find(ipyvuetify.VuetifyWidget, label=label).widget

    def enter(self, label: str, value: object) -> None:
        """Give a control a value."""
        control = self.control(label)
        control.v_model = value
        if type(control) is ipyvuetify.TextField:
            control.fire_event("keyup.enter", None)
        elif "change" in control._events:
            control.fire_event("change", value)  # as when a slider is released

    def with_class(self, names: str) -> list[Any]:
        """Return the widgets that have exactly some CSS classes."""
        return list(self.page.find(ipyvuetify.Html, class_=names).widgets)


@contextmanager
def visited(address: str = "/") -> Iterator[Visit]:
    """Render the dashboard at an address. An error in it is raised."""

    @solara.component
    def app() -> None:
        solara.routing.router_context.provide(solara.routing.Router(address, [solara.Route("/")]))
        solara.AppLayout(children=[Page()])

    with patch.object(side_menu, "SolaraViz", wraps=side_menu.SolaraViz) as viz:
        _, page = solara.render(app(), handle_error=False)
    try:
        yield Visit(page, viz.call_args.args[0])
    finally:
        page.close()
