"""Make one gesture one decision in the Mesa dashboard: a double click, a held key or the drag of a slider."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

import ipyvue
import solara
import traitlets


class PressGuard(ipyvue.VueTemplate):  # type: ignore[misc]  # ipyvue ships no types
    """An invisible widget that gives the page the web app's guard against double clicks and held keys.

    It exempts the last of Mesa's buttons, Step, which visitors press in quick succession on purpose.
    """

    template = traitlets.Unicode("""
        <template><span hidden></span></template>
        <script>
        function exemptStep(event) {
          event.target.closest(".v-navigation-drawer .v-card .v-btn:last-child")?.setAttribute("data-repeats", "");
        }
        async function guard() {
          for (const type of ["mousedown", "keydown"]) addEventListener(type, exemptStep, true);
          (await import("/page/presses.js")).guardPresses();
        }
        module.exports = { created() { window.pressGuard ??= guard(); } };
        </script>""").tag(sync=True)


@solara.component
def percent_slider(label: str, percent: int, choose: Callable[[int], None], is_recorded: bool) -> None:
    """Show a slider and its value.

    Parameters
    ----------
    choose
        Called with a new value.
    is_recorded
        Whether a choice leaves a trace. If so, only the value at which a drag or a held key ends is chosen.
    """
    passing, set_passing = solara.use_state((percent, percent))  # the chosen value, and the one that is shown
    is_key_down, released = solara.use_ref(False), solara.use_ref(percent)
    shown = passing[1] if passing[0] == percent else percent

    def on_move(value: int) -> None:
        if is_recorded:
            set_passing((percent, value))
        else:
            choose(value)

    def settle() -> None:
        if released.current != percent:
            choose(released.current)
        set_passing((percent, percent))

    def on_release(_widget: Any, _event: str, value: int) -> None:
        released.current = value  # the widget's own value may arrive after this event
        if not is_key_down.current:
            settle()

    def on_key_down(*_: Any) -> None:
        if not is_key_down.current:
            is_key_down.current, released.current = True, percent

    def on_key_up(*_: Any) -> None:
        if is_key_down.current:
            is_key_down.current = False
            settle()

    with solara.Div(classes=["slider"]) as frame:
        slider = solara.v.Slider(
            label=label,
            v_model=shown,
            on_v_model=on_move,
            min=0,
            max=100,
            thumb_label=False,
            hide_details=True,
        )
        solara.Text(f"{shown}%", classes=["percent"])
    solara.v.use_event(slider, "change", on_release)
    solara.v.use_event(frame, "!keydown", on_key_down)  # Vue's "!" hears the key before the slider does
    solara.v.use_event(frame, "keyup", on_key_up)
    solara.v.use_event(frame, "focusout", on_key_up)  # after Tab, the key comes up elsewhere
