"""Run the examples of a Markdown page in a Jupyter kernel, and store their output in the page.

A page is run if it has output. Its Python blocks all run, and a TOML block whose first line names a file writes that
file. A shell block runs only if it has output, so a page can also mention commands that would take too long.
To give a block its first output, put a blank line and the comments `START` and `END` below it, and refresh the page.
"""

from __future__ import annotations

import base64
import inspect
import re
import tempfile
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import TYPE_CHECKING, NamedTuple

if TYPE_CHECKING:
    from matplotlib.figure import Figure

START, END = "<!-- output -->", "<!-- end of output -->"
BLOCK = re.compile(
    rf"(?P<fence>^```(?P<language>\w*)\n(?P<code>.*?)^```\n)(?P<output>\n{START}\n.*?{END}\n)?",
    re.MULTILINE | re.DOTALL,
)
TIMEOUT = 1800
"""The seconds that one block may take. The first simulation may have to compile the model."""


def title_of(figure: Figure) -> str:
    """Return a figure's title on one line. A figure for a journal has none, and is named after its axes."""
    host = figure.axes[0]
    title = figure.get_suptitle() or host.get_title("left") or host.get_title()
    if not title:
        panels = [host, *host.child_axes]
        vertical = next(filter(None, (panel.get_ylabel() for panel in panels)), "")
        horizontal = next(filter(None, (panel.get_xlabel() for panel in panels)), "")
        title = " against ".join(f"“{label}”" for label in (vertical, horizontal) if label)
    return " ".join(title.split())


SET_UP = f"""
%config InlineBackend.print_figure_kwargs = {{"dpi": 120}}
from matplotlib.figure import Figure
{inspect.getsource(title_of)}
Figure._repr_markdown_ = title_of
del Figure, title_of
"""
"""The first cell of every page, which makes the kernel send each figure's title with its picture."""


class Chart(NamedTuple):
    """A figure's title, which is its alternative text, and its PNG file."""

    title: str
    png: bytes


class Output(NamedTuple):
    """The text that a block prints to standard output, and its figures."""

    text: str
    figures: Sequence[Chart] = ()


def pages_with_output(docs: Path) -> list[Path]:
    """Return the pages in a folder and its subfolders that have output."""
    return [page for page in sorted(docs.rglob("*.md")) if f"\n{START}\n" in page.read_text("utf-8")]


def cell_source(block: re.Match[str]) -> str:
    """Return the notebook cell that runs a block, or an empty string if the block is not run."""
    language, code = block["language"], block["code"]
    if language == "toml" and (named := re.match(r"# (\S+\.toml)\n", code)):
        return f"_ = __import__('pathlib').Path({named[1]!r}).write_text({code!r}, 'utf-8')"
    if language == "sh" and block["output"]:
        return f"%%bash\nset -e\n{code}"
    return code if language == "python" else ""


def runnable(text: str) -> Iterator[re.Match[str]]:
    """Yield the blocks of a page that are run."""
    return filter(cell_source, BLOCK.finditer(text))


def stored_text(block: re.Match[str]) -> str:
    """Return the printed text that is stored under a block."""
    found = re.search(r"^```text\n(.*)\n```$", block["output"] or "", re.MULTILINE | re.DOTALL)
    return found[1] if found else ""


def stored_titles(block: re.Match[str]) -> list[str]:
    """Return the titles of the figures that are stored under a block."""
    return re.findall(r"^!\[(.*)\]\(\S+\)$", block["output"] or "", re.MULTILINE)


def trimmed(text: str) -> str:
    """Return text without spaces at the ends of its lines, as it is stored."""
    return "\n".join(line.rstrip() for line in text.rstrip().splitlines())


def run_page(text: str) -> list[Output]:
    """Run a page's blocks in order in an empty folder, and return the output of each. A failing block raises."""
    from nbclient import NotebookClient
    from nbformat.v4 import new_code_cell, new_notebook

    cells = [new_code_cell(source) for source in (SET_UP, *map(cell_source, runnable(text)))]
    with tempfile.TemporaryDirectory() as folder:
        client = NotebookClient(
            new_notebook(cells=cells), timeout=TIMEOUT, extra_arguments=["--log-level=ERROR"]
        )
        client.execute(cwd=folder)
    return [
        Output(
            trimmed("".join(each.text for each in cell.outputs if each.get("name") == "stdout")),
            [
                Chart(each.data["text/markdown"], base64.b64decode(png))
                for each in cell.outputs
                if (png := each.get("data", {}).get("image/png"))
            ],
        )
        for cell in cells[1:]
    ]


def is_current(text: str, outputs: Sequence[Output]) -> bool:
    """Return whether a page shows the given text and the figures' titles. Pixels differ between machines."""
    stored = [(stored_text(block), stored_titles(block)) for block in runnable(text)]
    return stored == [(output.text, [figure.title for figure in output.figures]) for output in outputs]


def store_output(page: Path, outputs: Sequence[Output]) -> None:
    """Replace the output under each block of a page, and save the figures beside the page."""
    remaining, figures = iter(outputs), dict[str, bytes]()

    def with_output(block: re.Match[str]) -> str:
        if not cell_source(block):
            return block[0]
        output = next(remaining)
        parts = [f"```text\n{output.text}\n```"] if output.text else []
        for figure in output.figures:
            figures[name := f"{page.stem}-{len(figures) + 1}.png"] = figure.png
            parts.append(f"![{figure.title}]({name})")
        return block["fence"] + ("\n" + "\n\n".join([START, *parts, END]) + "\n" if parts else "")

    text = BLOCK.sub(with_output, page.read_text("utf-8"))
    for old in page.parent.glob(f"{page.stem}-[0-9]*.png"):
        old.unlink()
    for name, image in figures.items():
        page.with_name(name).write_bytes(image)
    page.write_text(text, "utf-8", newline="\n")
