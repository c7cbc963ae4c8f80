"""Give a chart or a caption the notes of the exhibit that it illustrates.

A chart itself says only how to read it. `Result` draws it within `illustrating`, so that it cannot lose a warning, an
assumption, a setting or a caveat.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import contextmanager
from contextvars import ContextVar
from functools import cache

from analysis.wording.notes import Note

LABELS = re.compile(r"^(Rests on|Given): ")
SENTENCE_END = re.compile(r"(?<=\.) (?=[A-Z“])")

_EXHIBIT_NOTES: ContextVar[Callable[[], Sequence[str]] | None] = ContextVar("exhibit_notes", default=None)
_SAID_ABOVE: ContextVar[Sequence[str]] = ContextVar("said_above", default=())


@contextmanager
def illustrating(notes: Callable[[], Sequence[str]]) -> Iterator[None]:
    """Give any chart or caption within the block the `notes` of an exhibit, which are worded on demand.

    Of nested blocks, the outermost counts, because a result may leave its chart to a part of itself.
    """
    token = _EXHIBIT_NOTES.set(_EXHIBIT_NOTES.get() or cache(notes))
    try:
        yield
    finally:
        _EXHIBIT_NOTES.reset(token)


@contextmanager
def below_exhibit(lines: Sequence[str]) -> Iterator[None]:
    """Leave out of the notes of any chart that is drawn within the block what the `lines` of an exhibit say."""
    token = _SAID_ABOVE.set(lines)
    try:
        yield
    finally:
        _SAID_ABOVE.reset(token)


def exhibit_notes() -> list[str]:
    """Return the notes of the exhibit that is being illustrated, unless it stands above the chart."""
    notes = _EXHIBIT_NOTES.get()
    return _unsaid(notes(), _SAID_ABOVE.get()) if notes else []


def own_notes(notes: Iterable[str]) -> list[str]:
    """Return those of a chart's own notes that its exhibit does not have."""
    return _unsaid(notes, [*exhibit_notes(), *_SAID_ABOVE.get()])


def _unsaid(notes: Iterable[str], lines: Sequence[str]) -> list[str]:
    """Return the notes with a sentence that some lines lack."""
    text = f"{' '.join(lines)} {'; '.join(lines)}"

    def is_said(note: str) -> bool:
        sentences = SENTENCE_END.split(LABELS.sub("", Note.of(note).brief))
        return all(sentence.removesuffix(".") in text for sentence in sentences)

    return [note for note in notes if not is_said(note)]
