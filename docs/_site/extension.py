"""A Sphinx extension that adds navigation, listings and generated pages to plain Markdown pages."""

from __future__ import annotations

import re
import shutil
from collections.abc import Iterable
from functools import cache
from pathlib import Path

from sphinx.application import Sphinx
from sphinx.util.typing import ExtensionMetadata

from docs._site.api import object_pages
from docs._site.listings import LISTINGS, command_pages, framework_pages, links, parameter_pages
from docs._site.subpages import FOLDER, Subpage

REFERENCE = Path(__file__).parents[1] / "reference"
APP_LINK = 'Or <a href="../app/index.html">explore the web app</a>, which needs no installation.'
NOT_SEARCHED = re.compile(r"CHANGELOG|CONTRIBUTING|DESIGN|\w+/README|docs/site|docs/prediction-\d+")
"""Matches the pages on the project's history and upkeep, which would crowd the results of a user's search."""


@cache
def subpages() -> dict[str, list[Subpage]]:
    """Return the generated pages by the name of their parent."""
    return {
        "docs/reference/api": [*object_pages((REFERENCE / "api.md").read_text("utf-8"))],
        "docs/reference/commands": [*command_pages()],
        "docs/reference/parameters": [*parameter_pages()],
        "docs/reference/frameworks": [*framework_pages()],
    }


def write_subpages(_: Sphinx) -> None:
    """Replace the generated pages."""
    shutil.rmtree(REFERENCE / FOLDER, ignore_errors=True)
    for pages in subpages().values():
        for page in pages:
            page.write(REFERENCE)


def with_navigation(text: str, links: Iterable[tuple[str, str]]) -> str:
    """Return a page with a hidden table of contents below its title. Each link is a title and a path."""
    title, _, body = text.partition("\n")
    entries = "".join(f"{label} <{path}>\n" for label, path in links)
    return f"{title}\n\n```{{toctree}}\n:hidden:\n\n{entries}```\n{body}"


def expand_page(app: Sphinx, name: str, source: list[str]) -> None:
    """Convert a page from Markdown to MyST, in place."""
    pages = subpages().get(name, [])
    listings = LISTINGS | {
        "web app": lambda: [APP_LINK] if "app" in app.tags else [],
        "commands": lambda: links(["Command", "Purpose"], pages),
        "parameters": lambda: ["## All parameters", *links(["Topic", "Keys"], pages)],
    }
    text = re.sub(r"(?m)^<!-- generated: (.+) -->$", lambda mark: "\n\n".join(listings[mark[1]]()), source[0])
    if name.endswith("/index") or name == "docs/project":
        # The navigation lists the pages that are linked in the first column of its tables.
        text = with_navigation(text, re.findall(r"^\| \[(.+?)\]\((\S+?)\.md\) \|", text, re.MULTILINE))
    elif pages:
        text = with_navigation(text, [(page.title, page.link) for page in pages])
        for page in pages:
            text = page.linked_in(text)
    source[0] = f"---\nno-search: true\n---\n{text}" if NOT_SEARCHED.fullmatch(name) else text


def setup(app: Sphinx) -> ExtensionMetadata:
    """Register the extension."""
    app.connect("builder-inited", write_subpages)
    app.connect("source-read", expand_page)
    return {"parallel_read_safe": True}
