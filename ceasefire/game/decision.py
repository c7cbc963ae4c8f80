"""A decision as a player sees it."""

from __future__ import annotations

import copy
from collections.abc import Iterable
from functools import cached_property
from typing import Any

from numpy.typing import NDArray

from ceasefire.game import wording
from ceasefire.game.news import RECENT_HOURS, delegated, known_events, news_lines, tiers_against, when
from ceasefire.game.seats import Question
from environment.engine.compiled_scenario import World
from environment.support.formatting import filled


def wrapped(lines: Iterable[str]) -> str:
    """Join lines, wrapping long ones and indenting the rest of those that are indented."""
    return "\n".join(filled(line, rest="     " if line.startswith(" ") else "") for line in lines)


class Decision:
    """A pending decision of a `Game`. It holds only what the seat knows; printing it shows all of it in words.

    Attributes
    ----------
    number : int
        Position among the game's decisions, from 1.
    seat : str
        The seat that decides.
    kind : {"opportunity", "review", "reply", "strategic_review", "call"}
        What is decided.
    situation : dict
        What the party sees, as numbers. game/spaces.py explains the keys.
    options : tuple of str
        The legal arguments of `Game.choose`.
    """

    def __init__(
        self, number: int, question: Question, last: Question | None, rows: NDArray[Any], world: World
    ) -> None:
        self.number, self.seat, self.kind = number, question.seat, question.kind
        self.situation, self.options = dict(question.seen), question.options
        self._question, self._last, self._rows, self._world = question, last, rows, world

    @cached_property
    def events(self) -> list[dict[str, Any]]:
        """What the seat has learned since its last decision: ``hours``, ``sector``, ``topic`` and ``text`` of each."""
        return known_events(self._rows, self._world, self.seat, self._last, self._question)

    @property
    def news(self) -> list[str]:
        """A summary of `events` in a few lines, with `delegated`."""
        return list(news_lines(self.events, self._last, self._question, self.delegated))

    @property
    def delegated(self) -> str:
        """What was done in the seat's name since its last decision, without the player being asked; may be empty."""
        now, last = self._question, self._last
        since = last.seen["hours"] if last else 0.0
        opening = (
            f"Under your standing order since day {int(since // 24)}" if now.order else "Before this decision"
        )
        text = delegated(
            self._rows, last.place if last else 0, self._world, self.seat, [last] if last else [], opening
        )
        is_uneventful = text.endswith("no violation.") and (
            not now.order or now.seen["hours"] - since < RECENT_HOURS
        )
        return "" if is_uneventful or (last and not now.order) else text

    @property
    def text(self) -> str:
        """The situation in words."""
        return " ".join(self.facts.values())

    @property
    def facts(self) -> dict[str, str]:
        """The sentences of `text`, grouped under headings such as "The breach" and "The danger"."""
        tiers = (
            tiers_against(self._question, self._rows, self._world) if self.situation.get("confirmed") else {}
        )
        return wording.facts(self._question, self._world, tiers)

    @property
    def labels(self) -> dict[str, str]:
        """A sentence for each of the `options`."""
        return wording.option_labels(self._question, self._world)

    def to_dict(self) -> dict[str, Any]:
        """Return every public attribute as plain data for JSON."""
        names = (
            "number",
            "seat",
            "kind",
            "situation",
            "text",
            "facts",
            "news",
            "delegated",
            "events",
            "labels",
        )
        return {name: copy.deepcopy(getattr(self, name)) for name in names} | {"options": list(self.options)}

    def __repr__(self) -> str:
        title = f"Decision {self.number} for {wording.seat_name(self.seat)}, {when(self.situation['hours'])}"
        options = [f"  {n}. {key}: {label}" for n, (key, label) in enumerate(self.labels.items(), 1)]
        return "\n\n".join(wrapped(part) for part in (self.news, [title, self.text], options) if part)
