"""A Sphinx extension that adds navigation, listings and executable cells to plain Markdown pages."""

from __future__ import annotations

import re

from sphinx.application import Sphinx
from sphinx.util.typing import ExtensionMetadata

from docs._site.api import with_docstrings
from docs._site.listings import LISTINGS
from docs._site.tutorials import as_notebook

APP_LINK = 'Or <a href="../app/index.html">explore the web app</a>, which needs no installation.'


def navigation(text: str) -> str:
    """Return a hidden table of contents with the pages linked in the first column of a page's tables."""
    links = re.findall(r"^\| \[(.+?)\]\((\S+?)\.md\) \|", text, re.MULTILINE)
    entries = "".join(f"{title} <{page}>\n" for title, page in links)
    return f"\n```{{toctree}}\n:hidden:\n\n{entries}```\n"


def expand_page(app: Sphinx, name: str, source: list[str]) -> None:
    """Convert a page from Markdown to MyST, in place."""
    listings = LISTINGS | {"web app": lambda: [APP_LINK] if "app" in app.tags else []}
    text = re.sub(r"(?m)^<!-- generated: (.+) -->$", lambda mark: "\n\n".join(listings[mark[1]]()), source[0])
    if name.endswith("/index") or name == "docs/project":
        title, _, body = text.partition("\n")
        text = f"{title}\n{navigation(text)}{body}"
    elif name == "docs/reference/api":
        text = with_docstrings(text)
    elif name.startswith("docs/tutorials/") and "stored" not in app.tags:
        text = as_notebook(text)
    source[0] = text


def setup(app: Sphinx) -> ExtensionMetadata:
    """Register the extension."""
    app.connect("source-read", expand_page)
    return {"parallel_read_safe": True}
