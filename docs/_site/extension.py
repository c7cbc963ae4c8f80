"""A Sphinx extension that adds navigation, the API's pages and redirects to plain Markdown pages."""

from __future__ import annotations

import posixpath
import re
from collections.abc import Iterable
from functools import cache

from sphinx.application import Sphinx
from sphinx.util.typing import ExtensionMetadata

from docs._site.api import object_pages
from docs._site.listings import SUBPAGES
from docs._site.quotes import with_quotes
from docs._site.subpages import FOLDER, REFERENCE, SITE_ONLY, Subpage

API = "docs/reference/api"
APP_LINK = 'Or <a href="../app/index.html">explore the web app</a>, which needs no installation.'
NOT_SEARCHED = re.compile(r"CHANGELOG|CONTRIBUTING|DESIGN|\w+/README")
"""Matches the pages on the project's history and upkeep, which would crowd the results of a user's search."""
EARLIER_PREDICTION = re.compile(r"docs/prediction-\d+")
"""Matches the dated pages that the current prediction links to. They are in neither the navigation nor the search."""
MOVED = {
    "docs/gallery/choose.html": "docs/tutorials/first-comparison.html#choose-a-framework",
    "docs/gallery/states.html": "docs/findings-further.html#what-does-the-united-states-change",
    "docs/gallery/table.html": "docs/tutorials/sweep-for-a-paper.html#export-a-table",
    "docs/gallery/two-factors.html": "docs/tutorials/sweep-for-a-paper.html",
    "docs/reference/mechanisms.html": "docs/gallery/why.html#which-effect-is-explained",
    "docs/reference/studies.html": "docs/reference/generated/studies.html",
    "docs/site.html": "CONTRIBUTING.html#the-documentation-site",
}
"""The addresses of earlier releases, with the pages that replace them."""
REDIRECT = """<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta http-equiv="refresh" content="0; url={target}">
<title>Ceasefire</title>
<a href="{target}">Ceasefire documentation</a>
</html>
"""


@cache
def subpages() -> dict[str, list[Subpage]]:
    """Return the generated pages by the name of their parent."""
    committed = {f"docs/reference/{parent}": [*pages()] for parent, pages in SUBPAGES.items()}
    return committed | {API: [*object_pages((REFERENCE / "api.md").read_text("utf-8"))]}


def write_api_pages(_: Sphinx) -> None:
    """Replace the pages of the public functions and classes."""
    for old in (REFERENCE / FOLDER).glob(f"*{SITE_ONLY}"):
        old.unlink()
    for page in subpages()[API]:
        (REFERENCE / page.link).write_text(page.text(), "utf-8")


def write_redirects(app: Sphinx) -> None:
    """Write the pages that lead from the site's root, and from former addresses, to current pages."""
    for old, new in {"index.html": "docs/index.html", **MOVED}.items():
        path, target = app.outdir / old, posixpath.relpath(f"/{new}", posixpath.dirname(f"/{old}"))
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(REDIRECT.format(target=target), "utf-8")


def with_navigation(text: str, links: Iterable[tuple[str, str]]) -> str:
    """Return a page with a hidden table of contents below its title. Each link is a title and a path."""
    title, _, body = text.partition("\n")
    entries = "".join(f"{label} <{path}>\n" for label, path in links)
    return f"{title}\n\n```{{toctree}}\n:hidden:\n\n{entries}```\n{body}"


def expand_page(app: Sphinx, name: str, source: list[str]) -> None:
    """Convert a page from Markdown to MyST, in place."""
    pages = subpages().get(name, [])
    text = with_quotes(source[0]).replace(
        "<!-- link to the web app -->", APP_LINK if "app" in app.tags else ""
    )
    if name.endswith("/index") or name == "docs/project":
        # The navigation lists the pages that are linked in the first column of its tables.
        text = with_navigation(text, re.findall(r"^\| \[([^]]+)\]\(([^)]+)\.md\) \|", text, re.MULTILINE))
    elif pages:
        text = with_navigation(text, [(page.title, page.link) for page in pages])
        for page in pages:
            text = page.linked_in(text)
    if EARLIER_PREDICTION.fullmatch(name):
        text = f"---\nno-search: true\norphan: true\n---\n{text}"
    elif NOT_SEARCHED.fullmatch(name):
        text = f"---\nno-search: true\n---\n{text}"
    source[0] = text


def setup(app: Sphinx) -> ExtensionMetadata:
    """Register the extension."""
    app.connect("builder-inited", write_api_pages)
    app.connect("builder-inited", write_redirects)
    app.connect("source-read", expand_page)
    return {"parallel_read_safe": True}
