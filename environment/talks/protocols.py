"""The two negotiation protocols: alternating offers and single-text mediation."""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING

from environment.log import Event, usa
from environment.talks.packages import RUSSIA, UKRAINE
from environment.talks.parties import Turn

if TYPE_CHECKING:
    from environment.talks.model import TalksModel

AGREED, DEADLINE, WALKOUT, BREAKDOWN, HORIZON, EXHAUSTION = range(6)
"""The ways in which talks end, as indices into `log.TALKS_ENDINGS`."""


def alternating(talks: TalksModel) -> None:
    """Play one turn of alternating offers: one side offers, and the other accepts or offers next (Rubinstein 1982).

    Third parties state their vetoes beforehand, so the consent of the two sides is final (stacked alternating offers:
    Aydoğan et al. 2017).
    """
    p = talks.progress
    p.rounds += 1
    side, other = p.speaker, 1 - p.speaker
    turn = talks.turn()
    package = talks.table.principals[side].proposes(turn)
    p.speaker = other
    if package < 0:
        return
    code = float(talks.space.codes[package])
    talks.note(Event.OFFER, side, x=code, y=float(p.rounds))
    answering = talks.table.principals[other]
    answering.hears(turn, package)
    accepts = answering.answers(turn, package)
    talks.note(Event.ANSWER, other, x=code, y=float(accepts), z=-1.0)
    if accepts:
        talks.agreed = package
        talks.end(AGREED)


def mediated(talks: TalksModel) -> None:
    """Play one round of single-text mediation: the mediator proposes, and each side replies (Raiffa 1982)."""
    p = talks.progress
    p.rounds += 1
    turn = talks.turn()
    if turn.opening:
        p.refused.clear()  # the sides concede between sessions, so rejected packages may be proposed again
    text = talks.table.mediator.tables(turn, p.text, p.objections, frozenset(p.refused))
    p.text, p.objections = text, {}
    if text < 0:
        return
    code = float(talks.space.codes[text])
    talks.note(Event.TEXT_TABLED, usa(), x=code, y=float(p.rounds))
    for side in (RUSSIA, UKRAINE):
        _answer(talks, turn, side, text)
    if not p.objections:
        talks.agreed = text
        talks.end(AGREED)
    p.refused.add(text)


def _answer(talks: TalksModel, turn: Turn, side: int, text: int) -> None:
    """Record one side's reply to the mediator's proposal, with its main objection if it declines."""
    delegation = talks.table.principals[side]
    accepts = delegation.answers(turn, text)
    if not accepts:
        talks.progress.objections[side] = delegation.objects(text)
    objection = float(talks.progress.objections.get(side, -1))
    talks.note(Event.ANSWER, side, x=float(talks.space.codes[text]), y=float(accepts), z=objection)
    talks.table.mediator.hears(turn, side, text, accepts)


PROTOCOLS: dict[str, Callable[[TalksModel], None]] = {"alternating": alternating, "mediated": mediated}
