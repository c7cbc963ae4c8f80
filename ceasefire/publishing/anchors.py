"""Name and write the anchors of Markdown headings."""

from __future__ import annotations

import re


def anchor(heading: str) -> str:
    """Return the anchor that GitHub and the documentation site give to a heading."""
    return re.sub(r"[^\w\- ]", "", heading.lower()).replace(" ", "-")


def with_links_to(other: str, address: str, page: str) -> str:
    """Return a page whose local links to the headings of the `other` page lead to its `address`."""
    prose = re.sub(r"(?s)```.*?```", "", other)
    for heading in re.findall(r"(?m)^#+ (.+)", prose):
        page = page.replace(f"](#{anchor(heading)})", f"]({address}#{anchor(heading)})")
    return page
