"""Run the examples of a Markdown page in a Jupyter kernel, and store their output in the page.

A page is run if it has output. Its Python blocks all run, and a TOML block whose first line names a file writes that
file. A shell block runs only if it has output, so a page can also mention commands that would take too long.
"""

from __future__ import annotations

import base64
import re
import tempfile
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import NamedTuple

START, END = "<!-- output -->", "<!-- end of output -->"
BLOCK = re.compile(
    rf"(?P<fence>^```(?P<language>\w*)\n(?P<code>.*?)^```\n)(?P<output>\n{START}\n.*?{END}\n)?",
    re.MULTILINE | re.DOTALL,
)
ALT_TEXT = "The chart that the code above plots"
SET_UP = '%config InlineBackend.print_figure_kwargs = {"dpi": 120}'
TIMEOUT = 1800
"""The seconds that one block may take. The first simulation may have to compile the model."""


class Output(NamedTuple):
    """The text that a block prints to standard output, and its figures as PNG files."""

    text: str
    figures: Sequence[bytes] = ()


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
                base64.b64decode(png)
                for each in cell.outputs
                if (png := each.get("data", {}).get("image/png"))
            ],
        )
        for cell in cells[1:]
    ]


def is_current(text: str, outputs: Sequence[Output]) -> bool:
    """Return whether a page shows the given text and as many figures. Pixels differ between machines."""
    stored = [(stored_text(block), (block["output"] or "").count(ALT_TEXT)) for block in runnable(text)]
    return stored == [(output.text, len(output.figures)) for output in outputs]


def store_output(page: Path, outputs: Sequence[Output]) -> None:
    """Replace the output under each block of a page, and save the figures beside the page."""
    remaining, figures = iter(outputs), dict[str, bytes]()

    def with_output(block: re.Match[str]) -> str:
        if not cell_source(block):
            return block[0]
        output = next(remaining)
        parts = [f"```text\n{output.text}\n```"] if output.text else []
        for figure in output.figures:
            figures[name := f"{page.stem}-{len(figures) + 1}.png"] = figure
            parts.append(f"![{ALT_TEXT}]({name})")
        return block["fence"] + ("\n" + "\n\n".join([START, *parts, END]) + "\n" if parts else "")

    text = BLOCK.sub(with_output, page.read_text("utf-8"))
    for old in page.parent.glob(f"{page.stem}-[0-9]*.png"):
        old.unlink()
    for name, image in figures.items():
        page.with_name(name).write_bytes(image)
    page.write_text(text, "utf-8", newline="\n")
