"""Rewrite the reference's generated lists, and the quotes of the code. Run it as ``python -m docs.lists``."""

from __future__ import annotations

import os
import re
from pathlib import Path

import click

from docs._site.listings import LISTINGS, SUBPAGES
from docs._site.quotes import QUOTING_PAGE, with_quotes
from docs._site.subpages import FOLDER, REFERENCE

END = "<!-- end of generated list -->"
LIST = re.compile(rf"(?P<start><!-- generated: (?P<name>[\w ]+) -->).*?{END}", re.DOTALL)
NOTICE = "<!-- Written by `python -m docs.lists`. -->"


def with_lists(text: str) -> str:
    """Return a page with the current list between each pair of markers."""
    return LIST.sub(lambda found: "\n\n".join([found["start"], *LISTINGS[found["name"]](), END]), text)


def outdated_pages(reference: Path = REFERENCE) -> dict[Path, str | None]:
    """Return the new text of each page that differs from the code, or None for a page that should be removed."""
    stored = {path: path.read_text("utf-8") for path in reference.rglob("*.md")}
    current = {path: with_lists(text) for path, text in stored.items() if path.parent != reference / FOLDER}
    stored[QUOTING_PAGE] = QUOTING_PAGE.read_text("utf-8")
    current[QUOTING_PAGE] = with_quotes(stored[QUOTING_PAGE])
    for pages in SUBPAGES.values():
        current |= {reference / page.link: f"{page.text()}\n{NOTICE}\n" for page in pages()}
    return {
        path: current.get(path) for path in sorted(stored | current) if stored.get(path) != current.get(path)
    }


@click.command()
def main() -> None:
    """Rewrite the lists of commands, settings, frameworks, file keys, studies and quantities in docs/reference."""
    (REFERENCE / FOLDER).mkdir(exist_ok=True)
    for path, text in outdated_pages().items():
        if text is None:
            path.unlink()
            print(f"Removed {os.path.relpath(path)}")
        else:
            path.write_text(text, "utf-8", newline="\n")
            print(f"Wrote {os.path.relpath(path)}")


if __name__ == "__main__":
    main()
