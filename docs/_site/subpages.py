"""Pages that the build generates below a page of the reference. They are written to a folder that Git ignores."""

from __future__ import annotations

from collections.abc import Iterable
from pathlib import Path
from typing import NamedTuple

FOLDER, SUFFIX = "generated", ".myst"


class Subpage(NamedTuple):
    """A generated page: its file name, its title and its blocks of Markdown.

    Its parent either generates a table row with its `summary`, or already has a row that begins with its `key`.
    """

    name: str
    title: str
    blocks: Iterable[str]
    summary: str = ""
    key: str = ""

    @property
    def link(self) -> str:
        """The page's path from its parent."""
        return f"{FOLDER}/{self.name}{SUFFIX}"

    def linked_in(self, parent: str) -> str:
        """Return the text of the parent page, with this page's key turned into a link."""
        return parent.replace(f"| `{self.key}` |", f"| [`{self.title}`]({self.link}) |")

    def write(self, reference: Path) -> None:
        """Write the page below the folder of the reference."""
        path = reference / self.link
        path.parent.mkdir(exist_ok=True)
        path.write_text("\n\n".join([f"# {self.title}", *self.blocks]) + "\n", "utf-8")
