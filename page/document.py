"""The page as HTML, with its numbers in it: for the server, and as one file that needs nothing else."""

from __future__ import annotations

import base64
import json
import re
from collections.abc import Mapping
from functools import cache
from pathlib import Path
from typing import Any

import jinja2

from environment import frameworks
from experiments.identity import SEMANTICS
from packaging_support.names import VERSION
from page import first_section
from page.first_section import CONTROLS, DAYS, USUAL, scene
from page.map import front_line as front_line

SITE = Path(__file__).with_name("site")
DATA = SITE / "data"
ROOT = SITE.parent.parent
"""The checkout, or the installed package."""
PAPER, FINDINGS = ROOT / "docs" / "paper.pdf", ROOT / "docs" / "findings.md"
REPORTS = ("unn2026", "paris2026")
"""The entries of references.bib that describe the plan."""
TEMPLATES = jinja2.Environment(
    loader=jinja2.FileSystemLoader(SITE.parent),
    autoescape=True,
    undefined=jinja2.StrictUndefined,
    trim_blocks=True,
    lstrip_blocks=True,
)
TEMPLATES.policies["json.dumps_kwargs"] = {"separators": (",", ":")}


def stored(folder: Path = DATA, pattern: str = "*") -> dict[str, Any]:
    """The files of a page's ``data``, by their names without the ending."""
    return {path.stem: json.loads(path.read_text("utf-8")) for path in sorted(folder.glob(f"{pattern}.json"))}


@cache
def served_page() -> str:
    """The page whose scripts, style and cease-fires come from the server."""
    return _render(stored(pattern="answers") | stored(pattern="runs"), files=False, documents=True)


def single_file(data: Mapping[str, Any], documents: bool = False, url: str = "") -> str:
    """The page with its scripts, style and data inside.

    It requests nothing, so it also works where a browser gives it no origin: from a disk, and in a sandboxed frame.

    Parameters
    ----------
    data
        As `stored` gives them.
    documents
        Whether findings, paper, briefings and the picture for link previews lie beside it.
    url
        Address of its folder on the web, if that is known.
    """
    modules = {
        path.name: _data_address("text/javascript", path.read_bytes().replace(b'from "./', b'from "'))
        for path in sorted(SITE.glob("*.js"))
    }
    style = "".join((SITE / f"{name}.css").read_text("utf-8") for name in ("style", "replay", "seat"))
    return _render(data, files=True, documents=documents, url=url, modules=modules, style=style)


def _render(data: Mapping[str, Any], **values: Any) -> str:
    answers = data["answers"]
    positions, versions = answers["grid"]["positions"], answers["grid"]["versions"]
    scenes = {name: [scene(position, day) for day in DAYS] for name, position in positions.items()}
    return TEMPLATES.get_template("index.html.j2").render(
        data={**data, "front": front_line(), "scenes": scenes},
        answers=answers,
        controls=CONTROLS,
        days=DAYS,
        scene=scene(positions[USUAL]),
        squares=first_section.squares(positions[USUAL]),
        versions=sorted(versions, key=lambda each: (each["monitors"], each["plan"])),
        verdict=first_section.verdict(versions),
        tiers=frameworks.load("multi-tier").tiers,
        sources=_sources(),
        reports=_reports(),
        version=f"Ceasefire {VERSION}, model version {SEMANTICS}",
        **values,
    )


def _sources() -> list[str]:
    """What the clauses of the plan cite, where they are not assumed."""
    clauses = frameworks.leaves(frameworks.load("multi-tier")).values()
    return [*dict.fromkeys(clause.source for clause in clauses if clause.status != "assumed")]


def _reports() -> list[dict[str, str]]:
    """Fields of the `REPORTS`, by name."""
    text = (ROOT / "references.bib").read_text("utf-8")
    entries = (text.partition(f"{{{key},\n")[2].partition("\n}")[0] for key in REPORTS)
    return [
        {name: re.sub("[{}]", "", value) for name, value in re.findall(r"(\w+) = \{(.*)\}", entry)}
        for entry in entries
    ]


def _data_address(kind: str, content: bytes) -> str:
    return f"data:{kind};base64,{base64.b64encode(content).decode()}"


@cache
def findings_page() -> str:
    """docs/findings.md as a page with its figures inside; links to other files of the repository become text."""
    from markdown_it import MarkdownIt

    text = re.sub(r"(?<!!)\[([^]]+)\]\([^):]+\.md[^)]*\)", r"\1", FINDINGS.read_text("utf-8"))
    body = MarkdownIt("commonmark").enable("table").render(text)
    body = re.sub(
        r'<img src="([^"]+\.png)"',
        lambda found: f'<img src="{_data_address("image/png", (FINDINGS.parent / found[1]).read_bytes())}"',
        body,
    )
    style = (ROOT / "analysis" / "documents" / "page.css").read_text("utf-8")
    return (
        '<!doctype html>\n<html lang="en"><meta charset="utf-8"><title>Findings of Ceasefire</title>'
        '<meta name="viewport" content="width=device-width, initial-scale=1"><link rel="icon" href="data:,">'
        f"<style>{style}img {{ max-width: 100%; }} details {{ overflow-x: auto; }}</style><main>{body}</main></html>\n"
    )
