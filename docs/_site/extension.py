"""A Sphinx extension that adds navigation, notebooks and the API's pages to plain Markdown pages."""

from __future__ import annotations

import re
from collections.abc import Iterable
from functools import cache

from sphinx.application import Sphinx
from sphinx.util.typing import ExtensionMetadata

from docs._site.api import object_pages
from docs._site.listings import SUBPAGES
from docs._site.notebooks import notebook_of
from docs._site.quotes import with_quotes
from docs._site.subpages import FOLDER, REFERENCE, SITE_ONLY, Subpage

API = "docs/reference/api"
APP_LINK = 'Or <a href="../app/index.html">explore the web app</a>, which needs no installation.'
NOT_SEARCHED = re.compile(r"CHANGELOG|CONTRIBUTING|docs/explanation/DESIGN|\w+/README")
"""Matches the pages on the project's history and upkeep, which would crowd the results of a user's search."""
EARLIER_PREDICTION = re.compile(r"docs/explanation/predictions/prediction-\d+")
"""Matches the dated pages that the current prediction links to. They are in neither the navigation nor the search."""
TUTORIAL = re.compile(r"docs/tutorials/(?!index)[\w-]+")
NOTEBOOK_LINK = '<p><a href="{0}.ipynb" download>Download this tutorial as a Jupyter notebook</a></p>'
ROOT_PAGE = """<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta http-equiv="refresh" content="0; url=docs/index.html">
<title>Ceasefire</title>
<a href="docs/index.html">Ceasefire documentation</a>
</html>
"""


@cache
def subpages() -> dict[str, list[Subpage]]:
    """Return the generated pages by the name of their parent."""
    committed = {f"docs/reference/{parent}": [*pages()] for parent, pages in SUBPAGES.items()}
    return committed | {API: [*object_pages((REFERENCE / "api.md").read_text("utf-8"))]}


def write_api_pages(_: Sphinx) -> None:
    """Write the pages of the public functions and classes among the sources, where Sphinx looks for them."""
    remove_api_pages()  # those of an interrupted build
    for page in subpages()[API]:
        (REFERENCE / page.link).write_text(page.text(), "utf-8")


def remove_api_pages(*_: object) -> None:
    """Remove the pages that `write_api_pages` wrote."""
    for page in (REFERENCE / FOLDER).glob(f"*{SITE_ONLY}"):
        page.unlink()


def write_root_page(app: Sphinx) -> None:
    """Write the page that leads from the site's root to its home page."""
    app.outdir.mkdir(parents=True, exist_ok=True)
    (app.outdir / "index.html").write_text(ROOT_PAGE, "utf-8")


def with_notebook(app: Sphinx, name: str, text: str) -> str:
    """Write a tutorial as a notebook beside its page, and return the page with a link to it below its title."""
    file = app.outdir / f"{name}.ipynb"
    file.parent.mkdir(parents=True, exist_ok=True)
    file.write_text(notebook_of(text), "utf-8")
    title, _, body = text.partition("\n")
    return f"{title}\n\n{NOTEBOOK_LINK.format(file.stem)}\n{body}"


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
    if TUTORIAL.fullmatch(name):
        text = with_notebook(app, name, text)
    if EARLIER_PREDICTION.fullmatch(name):
        text = f"---\nno-search: true\norphan: true\n---\n{text}"
    elif NOT_SEARCHED.fullmatch(name):
        text = f"---\nno-search: true\n---\n{text}"
    source[0] = text


def setup(app: Sphinx) -> ExtensionMetadata:
    """Register the extension."""
    app.connect("builder-inited", write_api_pages)
    app.connect("builder-inited", write_root_page)
    app.connect("build-finished", remove_api_pages)
    app.connect("source-read", expand_page)
    return {"parallel_read_safe": True}
