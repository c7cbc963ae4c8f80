"""The one form of a paragraph, and what it gives up to fit a memo."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from typing import NamedTuple

from analysis.answers.answer import Answer
from analysis.answers.words.level_words import TOO_FEW
from analysis.wording.notes import RESTS_ON_GOOD_FAITH, without_basis

USUAL_WORDS = 70
BASIS = "what the result rests on"
"""Stands for the assumption with which a paragraph ends, among its sentences."""


class Form(NamedTuple):
    """The sentences of a paragraph, in their order. All but the `answer` may be empty.

    `rows` are on further cases, and `additions` on further quantities.
    """

    answer: list[str]
    comparator: str = ""
    certainty: str = ""
    additions: Sequence[str] = ()
    trade_off: str = ""
    rows: Sequence[str] = ()

    @property
    def sentences(self) -> list[str]:
        """The sentences that are not empty."""
        texts = [*self.answer, *self.rows, self.comparator, self.certainty, *self.additions, self.trade_off]
        return [text for text in texts if text]


def shortened(answer: Answer, form: Form) -> Answer:
    """Return an answer whose paragraph fits a memo. What it gives up becomes its first notes.

    Beyond the usual length, a paragraph gives up the assumption of good faith, which every answer has among its notes.
    It keeps each other optional part that still fits, the most important first, unless an asked one is missing.
    """
    if RESTS_ON_GOOD_FAITH in answer.lead and len(answer.lead.split()) > USUAL_WORDS:
        answer = _without(answer, [BASIS])
    caution = form.certainty if form.certainty == TOO_FEW else ""
    asked_parts = [*form.additions, *reversed(form.rows)]
    parts = [*asked_parts, caution, form.comparator, form.trade_off, BASIS, form.certainty]
    omitted = [part for part in parts if part in (BASIS, *answer.sentences)]
    for part in parts:
        others = [other for other in omitted if other != part]
        if not _without(answer, others).is_long:
            omitted = others
        elif part in asked_parts:
            break
    return _without(answer, omitted)


def _without(answer: Answer, parts: Sequence[str]) -> Answer:
    """Return an answer that has some parts of its paragraph among its notes."""
    moved = [text for text in answer.sentences if text in parts]
    kept = [text for text in answer.sentences if text not in parts]
    notes = without_basis(answer.notes) if BASIS in parts else answer.notes
    return replace(answer, sentences=kept, notes=[*moved, *notes])
