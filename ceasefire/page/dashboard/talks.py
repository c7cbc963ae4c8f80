"""The dashboard's page for one negotiation, which advances by a round at each step."""

from __future__ import annotations

from base64 import b64encode
from collections.abc import Iterable, Sequence
from dataclasses import asdict
from functools import cached_property, partial
from html import escape
from typing import Any

import mesa
import reacton
import solara
from mesa.visualization.utils import update_counter

from analysis.charts.frame import house_style, rendered
from analysis.talks.demands import Demands
from analysis.talks.demands_chart import demands_figure
from ceasefire.page.dashboard.model import MODEL_LOCK
from ceasefire.page.dashboard.pace import pace
from ceasefire.page.dashboard.side_menu import Menu, press, with_titles
from ceasefire.page.dashboard.talks_choice import CONTROLS, TalksChoice
from ceasefire.page.tools.negotiation import DEAL_VIEW, OPEN_DEAL
from ceasefire.page.tools.shown_talks import TERMS_HEADS
from environment.model import CeasefireModel
from environment.talks.packages import PRINCIPALS
from experiments.talks.course import first_talks
from experiments.talks.engine import TRUCES


class WatchedTalks(mesa.Model):  # type: ignore[misc]  # Mesa ships no types
    """The attempt at talks that the web app shows, after its first proposal. It takes the fields of `TalksChoice`."""

    is_preview = False  # whether these are the finished talks with which the page opens
    scenario = (
        CeasefireModel.scenario
    )  # none, or Mesa's Reset would pass its own in place of the menu's values

    def __init__(self, **values: Any) -> None:
        self.choice = choice = TalksChoice(**values)
        self.shown = shown = choice.simulated()
        super().__init__(rng=choice.seed)
        run = shown.request.seed, shown.request.replication
        with MODEL_LOCK:
            self.talks = first_talks(
                shown.setting, shown.worth, TRUCES["compiled"], *run, after_failures=shown.attempt - 1
            )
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
    def ending(self) -> tuple[str, str]:
        """HTML with the web app's answer and table of terms for the finished talks, and HTML with its notes."""
        answer, notes = self.shown.answer()
        html = _paragraphs(answer)
        if terms := self.shown.terms():
            rows = "".join(_table_row("td", row) for row in terms)
            table = f"<table>{_table_row('th', TERMS_HEADS)}{rows}</table>"
            html += f"<details><summary>The agreed terms</summary>{table}</details>"
        return html, _paragraphs(notes)


def _paragraphs(texts: Iterable[str]) -> str:
    return "".join(f"<p>{escape(text)}</p>" for text in texts)


def _table_row(tag: str, cells: Sequence[str]) -> str:
    return f"<tr>{''.join(f'<{tag}>{escape(cell)}</{tag}>' for cell in cells)}</tr>"


def _chart_address(demands: Demands) -> str:
    """Return the chart of the demands as a data address. It has no titles, since the page has them as text."""
    with house_style():
        figure = demands_figure(demands)
        figure.suptitle("")
        for axes in figure.axes:
            axes.set_title("", loc="left")
        [chart] = rendered(figure, "demands", demands.finding(), demands.finding(), ["svg"]).values()
    return f"data:image/svg+xml;base64,{b64encode(chart).decode()}"


@solara.component
def negotiation(model: WatchedTalks) -> None:
    """Show the present proposal or the ending in words, and each side's demand with all proposals so far."""
    update_counter.get()
    talks, page = model.talks.model, reacton.core.get_render_context()
    with MODEL_LOCK:
        demands, is_over = Demands(talks.space, model.talks.meeting(), talks.values), talks.over
        status, notes = model.ending if is_over else (_paragraphs([_proposal_words(demands)]), "")
        finding = demands.finding()
        replies = " ".join([f"{finding}.", *map(demands.summary, PRINCIPALS)])
        chart = _chart_address(demands)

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
        solara.HTML(unsafe_innerHTML=escape(model.shown.subject()), classes=["subject"])
        solara.HTML(unsafe_innerHTML=status, classes=["status"], attributes={"role": "status"})
        with solara.Div(classes=["toolbar", "sequel"]):
            if is_over and model.shown.course.truces:
                solara.Button(OPEN_DEAL, href=model.choice.address(DEAL_VIEW), target="_blank", small=True)
        solara.HTML(unsafe_innerHTML=escape(replies), classes=["replies"], attributes={"role": "status"})
        solara.HTML("img", style={"width": "100%"}, attributes={"src": chart, "alt": finding})
        solara.HTML(unsafe_innerHTML=notes, classes=["quiet", "basis"])
    if not model.is_preview:
        pace(model)


def _proposal_words(demands: Demands) -> str:
    return f"In round {demands.meeting.rounds}, the United States proposes: {demands.latest_proposal()}."


def talks_menu(choice: TalksChoice) -> Menu:
    """Return a new visitor's menu with finished talks, whose next step starts them again."""
    menu = Menu(WatchedTalks, with_titles(CONTROLS, "guarantee"), asdict(choice))
    model = menu.model.peek()
    model.run_to_ending()
    model.step, model.is_preview = menu.restart, True
    return menu
