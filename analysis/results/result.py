"""The base class of all results, which derives every export from a result's rows, its answer and its plot.

Libraries are imported where they are used, so that printing an answer stays quick.
"""

from __future__ import annotations

from abc import ABC, abstractmethod
from collections.abc import Callable, Iterable, Mapping, Sequence
from copy import copy
from functools import wraps
from typing import TYPE_CHECKING, Any, ClassVar, NamedTuple, Self

from analysis.answers.exhibit import Exhibit
from analysis.charts.axes import RESIZABLE, ChartAxes, title_of
from analysis.formats.notebook import notebook_html
from analysis.wording.figure_notes import illustrating
from analysis.wording.notes import USUAL_LIMITS
from environment.support.formatting import significant
from environment.support.plain_values import plain

if TYPE_CHECKING:
    from pathlib import Path

    import pandas as pd
    from matplotlib.axes import Axes

    from analysis.answers.reproduction import Reproduction
    from analysis.estimation.estimates import Estimate
    from analysis.formats.memo import MemoEntry
    from analysis.formats.tables import Table
    from analysis.results.exports.call import RecordedCall


class EstimateRow(NamedTuple):
    """One row of a result's tidy table: the values that identify a case, the name of a quantity, and its estimate."""

    factors: Mapping[str, Any]
    quantity: str
    estimate: Estimate


class Result(ABC):
    """Base class of the objects that the public functions return.

    A subclass supplies its `estimate_rows`, its `answer` and its `plot`. From these it gets its printed form, its
    display in a notebook, and every export: `summary`, `tidy`, `memo`, `to_dict` and `export_files`.
    A memo says how to repeat the result if the function that returns it has the decorator `records_call`.

    Examples
    --------
    >>> import ceasefire
    >>> isinstance(ceasefire.run(days=30), ceasefire.Result)
    True
    """

    file_stem: ClassVar[str] = "result"
    """The name, without a suffix, of the files that hold the tidy table and the chart."""
    has_bounds: ClassVar[bool] = False
    """Whether the tidy table has the columns ``low`` and ``high``, for intervals that ``mc_error`` does not give."""
    limits: ClassVar[str] = USUAL_LIMITS
    """What a memo says about the limits of this kind of result, besides those of the whole model."""
    _call: RecordedCall | None = None
    _own_title = ""

    def __init_subclass__(cls, **options: Any) -> None:
        """Give the chart and the caption of every kind of result the notes of its exhibit."""
        super().__init_subclass__(**options)
        for name in vars(cls).keys() & {"plot", "caption"}:
            setattr(cls, name, _with_exhibit_notes(vars(cls)[name]))

    @abstractmethod
    def estimate_rows(self) -> Iterable[EstimateRow]:
        """Return the numbers behind the answer, one for each case and quantity."""

    @abstractmethod
    def answer(self) -> Exhibit:
        """Return the short answer that the result prints.

        Returns
        -------
        Exhibit
            The question, the result, one table and its notes.
        """

    @abstractmethod
    def plot(self, ax: Axes | None = None) -> ChartAxes:
        """Plot the result on `ax`, or on a new figure, and return the Matplotlib axes."""

    def summary(self) -> pd.DataFrame:
        """Return the estimates with one row per case and one column per quantity.

        Returns
        -------
        pandas.DataFrame
            The values of `tidy`, without their uncertainty.
        """
        from analysis.answers.tidy import wide_frame

        return wide_frame(self.estimate_rows())

    def tidy(self, *quantities: str) -> pd.DataFrame:
        """Return the estimates as a tidy table, with one row per case and quantity.

        Parameters
        ----------
        *quantities : str
            The quantities to list. The default is those of the answer.

            Comparisons, sweeps and what-ifs list ``survival`` (to the horizon), ``contribution`` (survival minus
            survival with Ukraine alone), ``war_risk``, ``cost`` and ``major_attacks`` (each per year),
            ``survival_ukraine_alone``, ``survival_monitoring_only`` and, for longer runs, ``one_year_survival``.
            A ranking adds ``survival_change``, the difference from its first case.
            They also offer ``gain`` (over monitoring only) and any key in the reference on files. The suffixes
            ``_ukraine_alone`` and ``_monitoring_only`` select any level in a baseline.

        Returns
        -------
        pandas.DataFrame
            The columns that identify a case, such as ``framework`` and each swept parameter, then ``quantity``,
            ``estimate``, its 90% interval over parameter sets (``p05``, ``p95``) and its Monte Carlo standard error
            (``mc_error``). Percentages are shares from 0 to 1, and what the runs do not allow is NaN.
            In a what-if, ``case`` is "before", "after" or their paired "difference". A result whose ``summary``
            has the bounds ``low`` and ``high`` instead of a standard error has them here too.

        Raises
        ------
        BadInput
            If a quantity is unknown.

        Examples
        --------
        >>> import ceasefire
        >>> table = ceasefire.compare(runs=8, days=30, workers=1).tidy("survival", "war_risk")
        >>> len(table), table.columns.tolist()
        (2, ['framework', 'quantity', 'estimate', 'p05', 'p95', 'mc_error'])
        """
        from analysis.answers.tidy import tidy_frame

        return tidy_frame(self.selected(*quantities), self.has_bounds)

    def selected(self, *quantities: str) -> Iterable[EstimateRow]:
        """Return the rows of `tidy`. A result that offers more quantities than its `estimate_rows` overrides this."""
        from analysis.answers.tidy import chosen_quantities

        rows = [*self.estimate_rows()]
        available_names = dict.fromkeys(row.quantity for row in rows)
        chosen_names = chosen_quantities(quantities, available_names)
        if not chosen_names:
            return rows
        return [row for row in rows if row.quantity in chosen_names]

    def memo(self, path: str | Path | None = None) -> Path:
        """Write a Word memo: the answer in a box, its chart, the limits and how to reproduce it.

        Parameters
        ----------
        path : str or Path, optional
            The file to write or replace. The default is ``memo.docx`` or, if that exists, ``memo-2.docx`` and so on.

        Returns
        -------
        pathlib.Path
            The path of the file.

        Raises
        ------
        BadInput
            If the name does not end in ``.docx``, or the file cannot be written.

        Examples
        --------
        >>> import ceasefire, pathlib, tempfile
        >>> folder = pathlib.Path(tempfile.mkdtemp())
        >>> ceasefire.compare(runs=8, days=30, workers=1).memo(folder / "plan.docx").name
        'plan.docx'
        """
        from analysis.formats.memo import write_memo

        return write_memo(self.memo_content, path)

    def memo_content(self) -> bytes:
        """Return the Word file that `memo` writes."""
        from analysis.formats.memo import memo_content

        return memo_content([self.memo_entry()])

    def memo_entry(self) -> MemoEntry:
        """Return what a memo takes from this result."""
        from analysis.formats.memo import MemoEntry

        answer = self._with_title_and_origin(self._memo_answer())
        return MemoEntry(answer, self.plot, self._reproduction(), self.limits)

    def to_latex(self, caption: str = "", label: str = "") -> str:
        r"""Return the table of the answer for a LaTeX document that loads the package ``booktabs``.

        Parameters
        ----------
        caption, label : str, optional
            Plain text, and a key for ``\ref``. With either, the table comes in a float, which spans both columns
            of a page (``table*``) if it needs them.

        Returns
        -------
        str
            A ``tabular`` for your own float. For a comparison, a what-if or a sweep it has a row for every design point
            and a labelled column for each factor.

        Examples
        --------
        >>> import ceasefire
        >>> print(ceasefire.compare(runs=8, days=30, workers=1).to_latex().splitlines()[0])
        \begin{tabular}{lr}
        """
        table = self.paper_table()
        if caption or label:
            return table.latex_float(str(caption or self.displayed().question), str(label or ""))
        return table.narrow_tabular()

    def to_markdown(self) -> str:
        """Return the table of `to_latex` as Markdown.

        Returns
        -------
        str
            A pipe table, as Quarto, Pandoc and GitHub read it.

        Examples
        --------
        >>> import ceasefire
        >>> len(ceasefire.compare(runs=8, days=30, workers=1).to_markdown().splitlines())
        5
        """
        return self.paper_table().markdown()

    def paper_table(self) -> Table:
        """Return the table that `to_latex` and `to_markdown` render: that of the answer, or else the tidy one."""
        from analysis.formats.tables import text_table

        answer = self._memo_answer()
        if not answer.rows:
            tidy = self.tidy().map(_cell_text, na_action="ignore")
            rows = tidy.to_numpy(object, na_value="-").tolist()
            return text_table(list(tidy.columns), "l", rows)
        alignment = "lr"[: len(answer.heads)]  # labels to the left, and any numbers to the right
        return text_table(answer.heads, alignment, answer.rows)

    def to_dict(self) -> dict[str, Any]:
        """Return the answer and its estimates as plain values, which is what commands print with ``--format json``.

        Returns
        -------
        dict
            The ``question``, the ``answer``, its ``notes``, and the rows of the ``tidy`` table with None for NaN.
            A few kinds of result add facts that are no estimates, such as the ``outcomes`` of a single run.

        Examples
        --------
        >>> import ceasefire
        >>> ceasefire.compare(runs=8, days=30, workers=1).to_dict()["tidy"][0]["quantity"]
        'survival'
        """
        from analysis.formats.tables import json_rows

        answer = self.displayed()
        words = {"question": answer.question, "answer": answer.paragraph, "notes": answer.notes}
        if answer.story:
            words["story"] = "\n".join(answer.story)
        values: dict[str, Any] = _json_values(
            {**words, "tidy": json_rows(self.tidy()), **self._further_facts()}
        )
        return values

    def figure_files(self, kinds: Sequence[str] = ("svg", "png", "pdf")) -> dict[str, bytes]:
        """Render `plot`, and return its files in these formats by name."""
        from matplotlib.figure import Figure

        from analysis.charts.frame import house_style, rendered

        with house_style():
            figure = Figure(layout="constrained")
            figure.set_label(RESIZABLE)
            axes = self.plot(figure.subplots())
            return rendered(figure, self.file_stem, title_of(axes), self.answer().paragraph, kinds)

    def export_files(self) -> dict[str, bytes]:
        """Return the tidy table as CSV and the files of the chart, by name."""
        from analysis.formats.table_files import csv_text

        return {f"{self.file_stem}.csv": csv_text(self.tidy()).encode(), **self.figure_files()}

    def _further_facts(self) -> dict[str, Any]:
        """Return what `to_dict` adds, by key, because neither the answer nor the tidy table can hold it."""
        return {}

    def _memo_answer(self) -> Exhibit:
        """Return the answer as a memo shows it, for readers who do not know the names of files and frameworks."""
        return self.answer()

    def _reproduction(self) -> Reproduction:
        """Return how the reader of a memo can repeat the runs."""
        from analysis.answers.reproduction import Reproduction

        return self._call.reproduction() if self._call else Reproduction({})

    @property
    def _origin_note(self) -> str:
        """A note on the model version of a stored result, if it is an earlier one; otherwise empty."""
        return ""

    @property
    def _study_title(self) -> str:
        """The question of the study that the result answers; empty if the answer words its own title."""
        return ""

    def titled(self, question: str | None) -> Self:
        """Return a copy of the result whose answer has the user's own title; for None, the result itself."""
        if question is None:
            return self
        from experiments.designs.asked_question import checked_question

        result = copy(self)
        object.__setattr__(result, "_own_title", checked_question(question))  # results may be frozen
        return result

    def displayed(self) -> Exhibit:
        """Return what every output shows: the `answer` with the user's title, and any note on its model version."""
        return self._with_title_and_origin(self.answer())

    def _with_title_and_origin(self, answer: Exhibit) -> Exhibit:
        title = self._own_title or self._study_title or answer.question
        return answer.with_notes([self._origin_note]).with_question(title)

    def __repr__(self) -> str:
        return self.displayed().text()

    def _repr_html_(self) -> str:
        return notebook_html(self.displayed())


def _with_exhibit_notes(method: Callable[..., Any]) -> Callable[..., Any]:
    """Decorate a method of a result, so that what it draws or words has the notes of the displayed exhibit."""

    @wraps(method)
    def illustrate(result: Result, /, *arguments: Any, **options: Any) -> Any:
        with illustrating(lambda: result.displayed().figure_notes):
            return method(result, *arguments, **options)

    return illustrate


def _cell_text(value: object) -> str:
    return significant(value, 3) if isinstance(value, float) else str(value)


def _json_values(value: Any) -> Any:
    """Return nested values as dicts, lists and built-in scalars, with None for NaN and infinity."""
    from analysis.wording.named_numbers import finite

    if isinstance(value, Mapping):
        return {key: _json_values(item) for key, item in value.items()}
    if isinstance(value, list | tuple):
        return [_json_values(item) for item in value]
    return finite(plain(value))
