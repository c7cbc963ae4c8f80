"""Convert Markdown tutorials to notebooks, and store the notebooks' output in the Markdown."""

from __future__ import annotations

import base64
import re
from pathlib import Path
from typing import Any

CODE = re.compile(r"^```python\n(.*?)^```\n", re.MULTILINE | re.DOTALL)
START, END = "<!-- output -->", "<!-- end of output -->"
OUTPUT = re.compile(f"\n{START}\n.*?{END}\n", re.DOTALL)
HEADER = "---\nfile_format: mystnb\nkernelspec: {name: python3}\n---\n"
ALT_TEXT = "The figure that the code above plots"
CELL = f"```{{code-cell}} python\n---\nmystnb: {{image: {{alt: {ALT_TEXT}}}}}\n---\n"


def as_notebook(text: str) -> str:
    """Return a tutorial as a MyST notebook, without its stored output."""
    return HEADER + CODE.sub(lambda block: f"{CELL}{block[1]}```\n", OUTPUT.sub("", text))


def store_output(page: Path, notebook: dict[str, Any]) -> None:
    """Replace the output under each Python block of a page, and save the figures beside the page."""
    cells = (cell for cell in notebook["cells"] if cell["cell_type"] == "code")
    figures: dict[str, bytes] = {}

    def with_output(block: re.Match[str]) -> str:
        printed, images = "", []
        for output in next(cells)["outputs"]:
            data = output.get("data", {})
            if "image/png" in data:
                name = f"{page.stem}-{len(figures) + 1}.png"
                figures[name] = base64.b64decode("".join(data["image/png"]))
                images.append(f"![{ALT_TEXT}]({name})")
            elif output.get("name") != "stderr":
                printed += "".join(output.get("text") or data.get("text/plain", ""))
        printed = "\n".join(line.rstrip() for line in printed.rstrip().splitlines())
        parts = [f"```text\n{printed}\n```", *images] if printed else images
        return block[0] + ("\n" + "\n\n".join([START, *parts, END]) + "\n" if parts else "")

    text = CODE.sub(with_output, OUTPUT.sub("", page.read_text("utf-8")))
    for old in page.parent.glob(f"{page.stem}-[0-9]*.png"):
        old.unlink()
    for name, image in figures.items():
        page.with_name(name).write_bytes(image)
    page.write_text(text, "utf-8", newline="\n")
