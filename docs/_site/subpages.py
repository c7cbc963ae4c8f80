"""Pages that the build generates below a page of the reference. They are written to a folder that Git ignores."""

from __future__ import annotations

from collections.abc import Iterable
from pathlib import Path
from typing import NamedTuple

FOLDER, SUFFIX = "generated", ".myst"


class Subpage(NamedTuple):
    """A generated page: its file name, its title, its blocks of Markdown, and a summary for its parent's table."""

    name: str
    title: str
    blocks: Iterable[str]
    summary: str = ""

    @property
    def link(self) -> str:
        """The page's path from its parent."""
        return f"{FOLDER}/{self.name}{SUFFIX}"

    def write(self, reference: Path) -> None:
        """Write the page below the folder of the reference."""
        path = reference / self.link
        path.parent.mkdir(exist_ok=True)
        path.write_text("\n\n".join([f"# {self.title}", *self.blocks]) + "\n", "utf-8")
