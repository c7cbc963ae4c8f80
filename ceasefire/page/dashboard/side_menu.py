"""Operate Mesa's side menu as a visitor would.

`SolaraViz` keeps the menu's values and the state of Play to itself. A model that was replaced in any other way would
disagree with the menu, and Play would stay disabled after an ending.
"""

from __future__ import annotations

from typing import Any

from ipyvuetify import Btn, TextField  # type: ignore[attr-defined]  # its widgets are generated


def reset(page: Any) -> None:
    """Press Reset. `page` is Solara's render context."""
    page.find(Btn, children=["Reset"]).widgets[0].click()


def reset_with(page: Any, label: str, text: str) -> None:
    """Type a text into the field with a label, and `reset` the page."""
    field = page.find(TextField, label=label).widgets[0]
    field.v_model = text
    field.fire_event("keyup.enter", None)
    reset(page)
