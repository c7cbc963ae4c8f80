"""Turn a tutorial into a Jupyter notebook, whose code cells are the blocks that the site's build runs."""

from __future__ import annotations

import re

import nbformat
from nbformat.v4 import new_code_cell, new_markdown_cell, new_notebook

from docs._site.examples import cell_source, runnable

RELATIVE_LINK = re.compile(r"\[([^]]+)\]\((?![a-z]+:)[^)\s]+\)")
"""Matches a link within the manual, which would lead nowhere from a downloaded file."""
KERNEL = {"name": "python3", "display_name": "Python 3", "language": "python"}


def notebook_of(page: str) -> str:
    """Return the text of a notebook with a page's prose and code, but without its stored output."""
    sources, position = [], 0
    for block in runnable(page):
        sources += [
            (new_markdown_cell, _prose(page[position : block.start()])),
            (new_code_cell, cell_source(block)),
        ]
        position = block.end()
    sources.append((new_markdown_cell, _prose(page[position:])))
    cells = [
        new_cell(source.strip(), id=f"cell-{number}")
        for number, (new_cell, source) in enumerate(sources)
        if source.strip()
    ]
    return str(nbformat.writes(new_notebook(cells=cells, metadata={"kernelspec": KERNEL})))


def _prose(markdown: str) -> str:
    return RELATIVE_LINK.sub(r"\1", markdown)
