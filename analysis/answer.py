"""The short answer that every result object prints, in a terminal or in a notebook."""

from __future__ import annotations

from abc import ABC, abstractmethod
from collections.abc import Sequence
from dataclasses import dataclass, replace
from html import escape
from typing import TYPE_CHECKING

from environment.formatting import aligned, filled

if TYPE_CHECKING:
    import pandas as pd
    from matplotlib.axes import Axes


@dataclass(frozen=True)
class Answer:
    """A question with its answer, one table and a few notes.

    Parameters
    ----------
    question : str
        The question that was asked.
    sentences : sequence of str
        The answer, in at most three sentences.
    heads, rows : sequence
        The headings and the cells of a table with at most five columns. A heading may contain a line break.
    notes : sequence of str
        At most three lines that help to read the table.
    settings : str
        The settings that the user changed, as clauses (`analysis.setting_words.describe_settings`).
    """

    question: str
    sentences: Sequence[str]
    heads: Sequence[str] = ()
    rows: Sequence[Sequence[str]] = ()
    notes: Sequence[str] = ()
    settings: str = ""

    @property
    def paragraph(self) -> str:
        """The sentences of the answer, followed by the user's settings."""
        return " ".join([*self.sentences, *assuming(self.settings)])

    def text(self) -> str:
        """Return the answer as plain text."""
        table = aligned(self.heads, self.rows) if self.rows else ""
        parts = [
            filled(self.question),
            filled(self.paragraph),
            table,
            "\n".join(map(filled, self.notes)),
        ]
        return "\n\n".join(filter(None, parts))

    def html(self) -> str:
        """Return the answer as an HTML fragment."""
        left = 'style="text-align:left"'
        heads = "".join(f"<th {left}>{escape(' '.join(head.split()))}</th>" for head in self.heads)
        body = "".join(
            "<tr>" + "".join(f"<td {left}>{escape(cell)}</td>" for cell in row) + "</tr>" for row in self.rows
        )
        table = f"<table><thead><tr>{heads}</tr></thead><tbody>{body}</tbody></table>" if self.rows else ""
        notes = f"<p><small>{'<br>'.join(map(escape, self.notes))}</small></p>" if self.notes else ""
        return f"<p><strong>{escape(self.question)}</strong></p><p>{escape(self.paragraph)}</p>{table}{notes}"


def assuming(settings: str) -> list[str]:
    """Return the sentence that states a user's settings, in a list that is empty if there are none."""
    return [f"This assumes that {settings}."] if settings else []


class Result(ABC):
    """Base class of the objects that the public functions return.

    A result prints its answer, displays it in a notebook, and has a `summary` table and a `plot`.
    """

    @abstractmethod
    def answer(self) -> Answer:
        """Return the short answer that the result prints.

        Returns
        -------
        Answer
            The question, up to three sentences, one table and its notes.
        """

    @abstractmethod
    def summary(self) -> pd.DataFrame:
        """Return the numbers of the printed table as a narrow data frame."""

    @abstractmethod
    def plot(self, ax: Axes | None = None) -> Axes:
        """Plot the result on `ax`, or on a new figure, and return the Matplotlib axes."""

    @property
    def _origin_note(self) -> str:
        """A note on the model version of a stored result that this version cannot reproduce; otherwise empty."""
        return ""

    def _displayed(self) -> Answer:
        answer = self.answer()
        return replace(answer, notes=[*answer.notes, *filter(None, [self._origin_note])])

    def __repr__(self) -> str:
        return self._displayed().text()

    def _repr_html_(self) -> str:
        return self._displayed().html()


def axes_or_new(ax: Axes | None, size: tuple[float, float] = (7.4, 4.4)) -> Axes:
    """Return `ax`, or the axes of a new pyplot figure of the given size in inches."""
    if ax is not None:
        return ax
    from matplotlib import pyplot

    return pyplot.subplots(figsize=size, layout="constrained")[1]
