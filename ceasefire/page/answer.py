"""Turn any result of the library into what the browser shows and downloads. *Ask* and results folders share this."""

from __future__ import annotations

import base64
from typing import Any

from analysis.answers.result import Result
from analysis.documents.stored_answer.answer_table import answer_table
from analysis.figures.frame import words_in
from analysis.formats.table_files import signed_csv
from analysis.wording.assumptions import long_list
from analysis.wording.notes import SAME_DAYS


def answer_words(result: Result) -> dict[str, Any]:
    """Return the question, the sentences, the tables and the notes of a result, as Python prints them."""
    answer = result.displayed()
    return {
        "question": answer.question,
        "lead": answer.lead,
        "settings": long_list(answer.settings),
        "heads": answer.heads,
        "rows": answer.rows,
        "effects": answer.effects,
        "notes": [note for note in answer.footnotes() if note != SAME_DAYS],  # a visitor has no such option
    }


def answer_chart(result: Result) -> dict[str, str]:
    """Return the ``chart`` of a result as SVG, and its ``title``."""
    [chart] = result.figure_files(kinds=["svg"]).values()
    return {"chart": chart.decode(), "title": words_in(chart)[0]}


def answer_tables(result: Result) -> dict[str, str]:
    """Return two CSV files: the ``numbers`` on the screen, as ``answer.csv`` has them, and the tidy table (``csv``)."""
    return {
        "numbers": signed_csv(answer_table(result.displayed())).decode(),
        "csv": signed_csv(result.tidy()).decode(),
    }


def answer_memo(result: Result) -> str:
    """Return the Word memo of a result in Base64."""
    return base64.b64encode(result.memo_content()).decode()
