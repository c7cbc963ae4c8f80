"""Turn any result of the library into what the browser shows and downloads. *Ask* and results folders share this."""

from __future__ import annotations

import base64
import io
from typing import Any

from matplotlib import rc_context
from matplotlib.figure import Figure
from matplotlib.text import Text

from analysis.charts.axes import RESIZABLE, title_of
from analysis.charts.frame import FORMS, house_style, printable, rendered
from analysis.formats.answer_table import answer_table
from analysis.formats.table_files import signed_csv
from analysis.results.result import Result
from analysis.wording.notes import words_and_command

CODE_ENDING = (")", "print(results)", "table = results.tidy()", "results.memo()", "")
"""The last lines of the program that repeats an answer. They close the call that gives its ``results``."""


def answer_words(result: Result, with_advice: bool = True) -> dict[str, Any]:
    """Return the question, the parts and the tables of a result's answer, as Python prints them.

    Of the advice, only commands are kept. The rest names options and keywords, which a visitor cannot type.
    """
    answer = result.displayed()
    advice = map(words_and_command, answer.advice if with_advice else ())
    return {
        "question": answer.question,
        "above": [part._asdict() for part in answer.above()],
        "tables": answer.tables,
        "below": [part._asdict() for part in answer.below()],
        "advice": [{"words": words, "command": command} for words, command in advice if command],
    }


def answer_chart(result: Result, is_compact: bool = False) -> dict[str, str]:
    """Return the ``chart`` of a result as SVG, its ``title``, and an ``untitled`` copy to show below the answer.

    A compact chart leaves its letters to the reader's fonts, since their outlines take most of the space.
    """
    with house_style(), rc_context({"svg.fonttype": "none" if is_compact else "path"}):
        figure = Figure(layout="constrained", label=RESIZABLE)
        axes = result.plot(figure.subplots())
        title = title_of(axes)
        [chart] = rendered(figure, result.file_stem, title, result.answer().paragraph, ["svg"]).values()
        axes.set_title("", loc="left")
        return {"chart": chart.decode(), "title": printable(title), "untitled": _cropped(figure)}


def _cropped(figure: Figure) -> str:
    """Return a figure as SVG without its empty margins."""
    for text in figure.findobj(Text):
        text.set_in_layout(True)  # notes that the layout ignores must not be cut off
    sink = io.StringIO()
    figure.savefig(sink, format="svg", metadata=FORMS["svg"], bbox_inches="tight")
    return sink.getvalue()


def answer_tables(result: Result) -> dict[str, str]:
    """Return two CSV files: the ``numbers`` on the screen, as ``answer.csv`` has them, and the tidy table (``csv``)."""
    return {
        "numbers": signed_csv(answer_table(result.displayed())).decode(),
        "csv": signed_csv(result.tidy()).decode(),
    }


def answer_memo(result: Result) -> str:
    """Return the Word memo of a result in Base64."""
    return base64.b64encode(result.memo_content()).decode()


def framework_file_code(name: str, text: str) -> list[str]:
    """Return the lines of a program that write a visitor's framework to a file."""
    return [f"with open({name!r}, 'w', encoding='utf-8') as file:", f"    file.write({text!r})", ""]
