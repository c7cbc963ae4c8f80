"""Write one memo from several results."""

from __future__ import annotations

from collections.abc import Iterable
from pathlib import Path

from analysis.formats.memo import memo_content, write_memo
from analysis.results.opening import open_result
from analysis.results.result import Result
from ceasefire.api.errors import names_arguments
from environment.errors import BadInput
from experiments.designs.asked_question import checked_question

type ResultOrFolder = Result | str | Path


@names_arguments
def memo(
    results: Iterable[ResultOrFolder] | ResultOrFolder,
    path: str | Path | None = None,
    *,
    question: str | None = None,
) -> Path:
    """Write a Word memo with a page for each result. The limits, the citation and the commands stand once, at its end.

    Parameters
    ----------
    results : list of Result, str or Path
        Results of any kind, or results folders, in the order of their pages.
    path : str or Path, optional
        The file to write or replace. The default is ``memo.docx`` or, if that exists, ``memo-2.docx`` and so on.
    question : str, optional
        The title of the memo. With a single result, it replaces that of the answer.

    Returns
    -------
    pathlib.Path
        The path of the file.

    Raises
    ------
    BadInput
        If there is no result, a folder has none, or the name does not end in ``.docx``.

    Examples
    --------
    >>> import ceasefire
    >>> plan = ceasefire.compare(runs=8, days=30, workers=1)
    >>> ceasefire.memo([plan, plan.about("cost")], "results/plan.docx").name
    'plan.docx'
    """
    title = checked_question(question)
    given = list(results) if isinstance(results, Iterable) and not isinstance(results, str) else [results]
    if not given or not all(isinstance(each, Result | str | Path) for each in given):
        raise BadInput("results", results, "a list of results or of results folders")

    def content() -> bytes:
        opened = [each if isinstance(each, Result) else open_result(each) for each in given]
        if len(opened) == 1:
            return opened[0].titled(question).memo_content()
        return memo_content([result.memo_entry() for result in opened], title)

    return write_memo(content, path)
