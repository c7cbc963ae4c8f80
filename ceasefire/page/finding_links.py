"""Link the web app's sections and the findings on the same questions to each other."""

from __future__ import annotations

import tomllib
from functools import cache
from html import escape
from pathlib import Path
from typing import NamedTuple

from ceasefire.publishing import anchors

TEXTS = Path(anchors.__file__).with_name("findings.toml")
IN_ARTICLE = "See this in the article"
SECTIONS = {
    "earns": ("answer", IN_ARTICLE),
    "reliability": ("options", IN_ARTICLE),
    "deterrence": ("deterred", IN_ARTICLE),
    "parts": ("parts", IN_ARTICLE),
    "monitoring": ("means", IN_ARTICLE),
    "arming": ("means", IN_ARTICLE),
    "rivals": ("frameworks", IN_ARTICLE),
    "whole": ("ask", "Try your own assumptions"),
    "choice": ("design", "Design your own plan"),
    "guarantees": ("signed", IN_ARTICLE),
}
"""By a finding's name in findings.toml: the section of the web app on its question, and the words of the link to it."""
MENU = {"answer": "Article", "ask": "Ask", "stage": "Watch", "exercise": "Other tools"}
"""The sections to which the top of the findings links."""


class Finding(NamedTuple):
    """The question that heads a finding, and its address beside the web app."""

    question: str
    address: str


@cache
def linked_findings() -> dict[str, Finding]:
    """Return the findings of the `SECTIONS` by name."""
    questions = {each["name"]: each["asks"] for each in tomllib.loads(TEXTS.read_text("utf-8"))["findings"]}
    return {
        name: Finding(questions[name], f"findings.html#{anchors.anchor(questions[name])}")
        for name in SECTIONS
    }


def with_links_to_sections(html: str) -> str:
    """Return the findings below a menu, with a link to the web app under each heading that has a section there."""
    for name, (question, _) in linked_findings().items():
        heading = f">{escape(question, quote=False)}</h2>"
        html = html.replace(heading, f"{heading}\n<p>{_link(*SECTIONS[name])}</p>")
    items = "".join(f"<li>{_link(section, words)}</li>" for section, words in MENU.items())
    return f'<nav aria-label="Web app"><ul>{items}</ul></nav>{html}'


def _link(section: str, words: str) -> str:
    address = "index.html" if section == "answer" else f"index.html#{section}"  # the article has an opening
    return f'<a href="{address}">{words}</a>'
