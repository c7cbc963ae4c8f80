"""The dashboard's page for one negotiation, which advances by a round at each step."""

from __future__ import annotations

from base64 import b64encode
from functools import cached_property, partial
from html import escape
from typing import Any

import mesa
import reacton
import solara
from mesa.visualization import Slider
from mesa.visualization.utils import update_counter

from analysis.charts.frame import house_style, rendered
from analysis.talks.answer import answer_sentences, terms_rows, without_given_guarantee
from analysis.talks.demands import Demands
from analysis.talks.demands_chart import demands_figure
from ceasefire.page.dashboard.model import MODEL_LOCK
from ceasefire.page.dashboard.pace import pace
from ceasefire.page.dashboard.side_menu import Menu, dashboard, initial_values, press
from environment.support.plain_values import whole_number
from environment.talks.packages import PRINCIPALS
from environment.talks.parameters import schema
from experiments.talks.course import first_talks
from experiments.talks.engine import TRUCES, course, prepare
from experiments.talks.setting import resolve_talks

SEED = 1
RELIABILITIES = [0.0, 0.1, 0.2, 0.3, 0.41, 0.5, 0.6, 0.7, 0.8, 0.9, 1.0]
"""Reliabilities whose package values are precomputed. Any other would take minutes."""
RED_LINES: dict[str, dict[str, Any]] = {
    "firm": {},
    "flexible": {"talks.red_lines": "cost", "weight.russia.aims": 0.0},
}
PRESSURE_FROM = {"the final proposal": "final", "the first round": "start"}
PRESSURE, ON_RUSSIA = (schema()[key].value for key in ("talks.pressure", "talks.pressure_on_russia"))


def _select(label: str, value: object, values: list[Any]) -> dict[str, Any]:
    return {"type": "Select", "label": label, "value": value, "values": values}


CONTROLS: dict[str, Any] = {
    "reliability": _select("Partners' reliability", 0.41, RELIABILITIES),
    "pressure": Slider("Pressure on Ukraine", PRESSURE, 0.0, 1.0, 0.05),
    "pressure_on_russia": Slider("Share on Russia", ON_RUSSIA, 0.0, 2.0, 0.25),
    "pressure_from": _select("Pressure acts from", "the final proposal", [*PRESSURE_FROM]),
    "red_lines": _select("Russia's red lines", "firm", [*RED_LINES]),
    "replication": Slider("Replication", 0, 0, 99, 1),
}
"""The page's inputs, as Mesa's ``model_params``. Reset applies them."""


class WatchedTalks(mesa.Model):  # type: ignore[misc]  # Mesa ships no types
    """The first attempt of ``ceasefire talks``, after its first proposal.

    It is built from the plain values of the `CONTROLS`.
    """

    is_preview = False  # whether these are the finished talks with which the page opens

    def __init__(
        self,
        reliability: float = 0.41,
        pressure: Any = PRESSURE,
        pressure_on_russia: Any = ON_RUSSIA,
        pressure_from: str = "the final proposal",
        red_lines: str = "firm",
        replication: int = 0,
    ) -> None:
        super().__init__(rng=SEED)
        settings = {
            "reliability": reliability,
            "talks.pressure": pressure,
            "talks.pressure_on_russia": pressure_on_russia,
            "talks.pressure_from": PRESSURE_FROM[pressure_from],
            **RED_LINES[red_lines],
        }
        self._setting = resolve_talks(settings=settings)
        self._replication = whole_number("replication", replication)
        with MODEL_LOCK:  # visitors share the cached package values
            self._worth = prepare(self._setting)
            self.talks = first_talks(self._setting, self._worth, TRUCES["compiled"], SEED, self._replication)
            self.step()

    def step(self) -> None:
        """Play one round, unless the talks are over."""
        if not self.talks.model.over:
            self.talks.model.play_round()
        self.running = not self.talks.model.over

    def run_to_ending(self) -> None:
        """Play all remaining rounds without drawing them."""
        while self.running:
            with MODEL_LOCK:
                self.run_for(1)

    @cached_property
    def agreement(self) -> str:
        """HTML with the sentences and the table of terms that the web app has for these talks, once they agree."""
        space = self._setting.space
        whole = course(self._setting, SEED, self._replication, "compiled")
        control = without_given_guarantee(self._setting, self._worth, whole)
        sentences = answer_sentences(self._setting, whole, control)
        outcome, concessions, _, *assumptions = map(escape, sentences)
        paragraphs = "".join(f"<p>{sentence}</p>" for sentence in (outcome, concessions, *assumptions))
        rows = "".join(_table_row("td", row) for row in terms_rows(space, whole))
        table = f"<table>{_table_row('th', ('Issue', 'Who conceded', 'Agreed'))}{rows}</table>"
        return f"{paragraphs}<details><summary>The agreed terms</summary>{table}</details>"


def _table_row(tag: str, cells: tuple[str, ...]) -> str:
    return f"<tr>{''.join(f'<{tag}>{escape(cell)}</{tag}>' for cell in cells)}</tr>"


@solara.component
def negotiation(model: WatchedTalks) -> None:
    """Show the present proposal or the agreement in words, and each side's demand with all proposals so far."""
    update_counter.get()
    talks, page = model.talks.model, reacton.core.get_render_context()
    with MODEL_LOCK, house_style():
        demands = Demands(talks.space, model.talks.meeting(), talks.values)
        finding = demands.finding()
        status = model.agreement if demands.is_agreed else f"<p>{escape(_proposal_words(demands))}</p>"
        replies = " ".join([f"{finding}.", *map(demands.summary, PRINCIPALS)])
        figure = demands_figure(demands)
        [chart] = rendered(figure, "demands", finding, finding, ["svg"]).values()

    def skip() -> None:
        model.run_to_ending()
        press(page, "Step")  # draws the ending, and disables Play

    with solara.Div(classes=["ceasefire", "negotiation"]):
        with solara.Div(classes=["toolbar"]):
            solara.HTML("h1", "A simulated negotiation")
            if model.running:
                solara.Button("Skip to the end", on_click=skip, small=True)
            else:
                solara.Button("Start from round 1", on_click=partial(press, page, "Reset"), small=True)
        solara.HTML(unsafe_innerHTML=status, classes=["status"], attributes={"role": "status"})
        solara.HTML(unsafe_innerHTML=escape(replies), classes=["replies"], attributes={"role": "status"})
        source = f"data:image/svg+xml;base64,{b64encode(chart).decode()}"
        solara.HTML("img", style={"width": "100%"}, attributes={"src": source, "alt": finding})
    if not model.is_preview:
        pace(model)


def _proposal_words(demands: Demands) -> str:
    if demands.meeting.outcome >= 0:
        return "The talks end without an agreement."
    return f"In round {demands.meeting.rounds}, the United States proposes: {demands.latest_proposal()}."


def _opening() -> Menu:
    """Return a menu with finished talks, whose next step starts them again."""
    menu = Menu(WatchedTalks, CONTROLS, initial_values(CONTROLS, {}))
    model = menu.model.peek()
    model.run_to_ending()
    model.step, model.is_preview = menu.restart, True
    return menu


@solara.component
def talks_page() -> None:
    """Show a finished negotiation with Mesa's controls, with a separate model for each visitor."""
    dashboard(solara.use_memo(_opening, []), [negotiation], "Talks")
