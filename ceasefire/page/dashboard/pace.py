"""Make each step of Mesa's Play button wait until the browser has drawn the previous one.

SolaraViz steps in a thread of its own. If steps come faster than drawings, Solara never finishes rendering and fails
with "Too many renders". That thread would also outlive its session, and keep a stopped server's process alive.
"""

from __future__ import annotations

import threading
from collections.abc import Callable
from typing import Any

import ipyvue
import solara
import traitlets
from mesa.visualization.utils import force_update, update_counter
from solara.server import kernel_context
from solara.util import CancelledError

from ceasefire.page.dashboard.model import MODEL_LOCK
from environment.model import CeasefireModel

LONGEST_WAIT = 30.0
"""Seconds after which a step goes ahead although the browser has not answered, as after a lost connection."""


class Echo(ipyvue.VueTemplate):  # type: ignore[misc]  # ipyvue ships no types
    """An invisible widget through which the browser reports the number of the last update that it has drawn."""

    sent = traitlets.Int(0).tag(sync=True)
    drawn = traitlets.Int(-1).tag(sync=True)
    template = traitlets.Unicode("""
        <template><span hidden></span></template>
        <script>
        module.exports = {
          watch: { sent: { immediate: true, handler() { this.$nextTick(() => { this.drawn = this.sent; }); } } },
        };
        </script>""").tag(sync=True)


class PacedStep:
    """A replacement for a model's ``step`` that first waits for the browser."""

    def __init__(self, model: CeasefireModel) -> None:
        self.model, self.step = model, model.step
        self.is_stopped = False
        self._drawn = update_counter.peek()
        self._answered = threading.Condition()
        self._receiver = threading.current_thread()

    def on_drawn(self, update: int) -> None:
        """Note that the browser has drawn an update."""
        with self._answered:
            self._drawn, self._receiver = update, threading.current_thread()
            self._answered.notify_all()

    def stop(self) -> None:
        """End Play at its waiting or next step, because the session has closed."""
        with self._answered:
            self.is_stopped = True
            self._answered.notify_all()

    def __call__(self) -> None:
        """Take a step. The Step button does not wait, because its thread is the one that receives the answer."""
        if threading.current_thread() is not self._receiver:
            update = update_counter.peek()
            with self._answered:
                self._answered.wait_for(lambda: self.is_stopped or self._drawn >= update, LONGEST_WAIT)
        if self.is_stopped:
            raise CancelledError  # ends a task of Solara without an error
        with MODEL_LOCK:
            self.step()
        if not self.model.running:
            force_update()  # with "Use Threads", Mesa does not draw the last step

    def __reduce__(self) -> Any:
        """Give a copy of the model, which nobody draws, its ordinary step."""
        return self.step.__reduce__()


@solara.component
def pace(model: CeasefireModel) -> None:
    """Make a model's steps wait for the browser while this component is shown."""
    paced = solara.use_memo(lambda: PacedStep(model), [model])
    latest = solara.use_ref(paced)
    latest.current = paced

    def stop_with_session() -> None:
        if kernel_context.has_current_context():  # a notebook has none
            kernel_context.get_current_context().on_close(lambda: latest.current.stop())

    def uninstall() -> None:
        if not paced.is_stopped:
            model.__dict__.update(step=paced.step)

    def install() -> Callable[[], None]:
        model.__dict__.update(step=paced)
        return uninstall

    solara.use_effect(stop_with_session, [])
    solara.use_effect(install, [paced])
    Echo.element(sent=update_counter.value, on_drawn=paced.on_drawn)
