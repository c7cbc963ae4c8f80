"""Give `SolaraViz` a side menu that says when Reset is needed, and refuses a bad value without losing the page.

Mesa's own menu keeps its values to itself, and Solara discards a page in which Reset raises an error.
"""

from __future__ import annotations

import copy
from collections.abc import Callable, Mapping, Sequence
from typing import Any, cast

import solara
from ipyvuetify import Btn  # type: ignore[attr-defined]  # its widgets are generated
from mesa.visualization import Slider, SolaraViz
from mesa.visualization.solara_viz import UserInputs, split_model_params

from ceasefire.page.dashboard.controls import PressGuard
from environment.errors import BadInput
from environment.frameworks import framework as frameworks
from experiments.settings.plain_names import plain_framework
from experiments.settings.scenario import listed_frameworks

UNCHANGED, CHANGED = "Settings", "Press Reset to apply your changes."


class Menu:
    """One visitor's settings, and the model that is shown.

    Parameters
    ----------
    kind : type
        The class of the model.
    controls : dict
        Mesa's ``model_params``. Those that are not inputs are left out of the menu.
    opening : dict
        All arguments of the first model.

    Attributes
    ----------
    values, applied : solara.Reactive
        The arguments of the model that Reset will build, and of the last one that it built.
    refusal : solara.Reactive
        The `BadInput` of the latest press, or None.
    """

    def __init__(self, kind: type, controls: dict[str, Any], opening: Mapping[str, Any]) -> None:
        next_model = self._next_model

        class FromMenu(type):
            def __call__(cls, **arguments: Any) -> Any:
                """Build a model. Mesa's Reset calls the model's class, and has no arguments to pass."""
                return super().__call__(**arguments) if arguments else next_model()

        self._kind = FromMenu(kind.__name__, (kind,), {})
        self.controls, _ = split_model_params(controls)
        self.values, self.applied = solara.reactive(dict(opening)), solara.reactive(dict(opening))
        self.model, self.refusal = solara.reactive(self._kind(**opening)), solara.reactive(None)

    def set(self, key: str, value: object) -> None:
        """Change an argument of the next model."""
        self.values.value = self.values.peek() | {key: value}
        self.refusal.value = None

    def is_changed(self) -> bool:
        """Return whether a control differs from the model. A text field turns its digits into a number."""
        pairs = ((self.values.value[key], self.applied.value[key]) for key in self.controls)
        return any(new != old and str(new) != str(old) for new, old in pairs)

    def show(self, build: Callable[[], Any]) -> bool:
        """Show the model that a function returns, and return True. After a `BadInput`, keep the present one."""
        try:
            model = build()
        except BadInput as error:
            self.refusal.value = error
            return False
        self.model.value, self.refusal.value = model, None
        return True

    def restart(self) -> None:
        """Show a new model with the menu's values, if they are valid."""
        values = self.values.peek()
        if self.show(lambda: self._kind(**values)):
            self.applied.value = values

    def _next_model(self) -> Any:
        self.restart()
        return self.model.peek()


MENU = solara.create_context(cast(Menu, None))
"""The menu of the `dashboard` in which a component is shown."""


def initial_values(controls: dict[str, Any], given: Mapping[str, Any]) -> dict[str, Any]:
    """Return the values with which some controls start: a fixed one, or else a `given` one, or else their own."""
    inputs, fixed = split_model_params(controls)
    return {key: control.get("value") for key, control in inputs.items()} | {**given, **fixed}


def with_titles(controls: dict[str, Any], key: str) -> dict[str, Any]:
    """Return controls in which one lists the built-in frameworks by their titles. The model still gets their names."""
    control = controls.get(key)
    if not isinstance(control, dict) or "values" not in control:
        return controls
    items = {
        plain_framework(name): {
            "text": frameworks.short_title(frameworks.load(name)),
            "value": plain_framework(name),
        }
        for name in listed_frameworks()
    }
    values = [items.get(str(value), value) for value in control["values"]]
    return controls | {key: control | {"values": values}}


def press(page: Any, label: str) -> None:
    """Press one of Mesa's buttons, which alone can enable and disable Play. `page` is Solara's render context."""
    page.find(Btn, children=[label]).widgets[0].click()


@solara.component
def dashboard(menu: Menu, components: Sequence[Any], name: str) -> None:
    """Show a menu's model in `SolaraViz`, with the menu below Mesa's buttons."""
    MENU.provide(menu)
    SolaraViz(menu.model, components=components, name=name)
    _side_menu(menu)
    PressGuard.element()


@solara.component
def _side_menu(menu: Menu) -> None:
    _inputs(menu)  # Solara puts the contents of deeper components lower in the sidebar


@solara.component
def _inputs(menu: Menu) -> None:
    refusal, is_changed = menu.refusal.value, menu.is_changed()
    with solara.Sidebar(), solara.Div(classes=["side-menu", "changed" if is_changed else "unchanged"]):
        solara.HTML("p", CHANGED if is_changed else UNCHANGED, attributes={"role": "status"})
        for key, control in menu.controls.items():
            with solara.Div():
                UserInputs({key: _with_value(control, menu.values.value[key])}, on_change=menu.set)
                if refusal and refusal.field == key:
                    show_refusal(refusal)
        if refusal and refusal.field not in menu.controls:
            show_refusal(refusal)


def show_refusal(refusal: BadInput) -> None:
    """Display why a press has changed nothing."""
    solara.Div(children=[str(refusal)], classes=["refusal"], attributes={"role": "alert"})


def _with_value(control: Any, value: object) -> Any:
    if not isinstance(control, Slider):
        return control | {"value": value}
    slider = copy.copy(control)
    slider.value = value
    return slider
