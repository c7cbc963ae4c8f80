"""Render the web app's HTML with its precomputed results, for the server or as one self-contained file."""

from __future__ import annotations

import base64
import gzip
import json
import re
from collections.abc import Iterable, Mapping, Sequence
from functools import cache
from pathlib import Path
from typing import Any

import jinja2

from analysis.estimation.reported import NORMAL_95
from analysis.wording.rests_on import declared
from ceasefire.page.article import explainer
from ceasefire.page.article.findings import findings
from ceasefire.page.article.first_section import ARM_LABELS, DAYS, USUAL, headline, verdict
from ceasefire.page.article.sweeps import assumptions, deterrence_curves, reliability_curve
from ceasefire.page.ask.controls import CONTROLS, HINTS
from ceasefire.page.ask.screen import screen_data
from ceasefire.page.ask.talks_controls import TALKS_CONTROLS, TALKS_HINTS
from ceasefire.page.finding_links import linked_findings, with_links_to_sections
from ceasefire.page.replay.map import front_line as front_line
from ceasefire.page.theme import style_sheet
from ceasefire.page.tools.design_form import design_form
from ceasefire.publishing.anchors import anchor
from environment.data import tables
from environment.engine.sources import ROOT
from environment.frameworks import framework as frameworks
from environment.frameworks.names import PLAN
from environment.support.formatting import typeset
from experiments.settings.plain_names import plain_framework
from experiments.versioning.identity import SELECTABLE, SEMANTICS
from packaging_support.names import VERSION

SITE = Path(__file__).with_name("site")
DATA = SITE / "data"
"""Root folder of the repository or of the installed package."""
TALKS_ANSWERS = SITE.with_name("ask") / "talks_answers.json"
"""What `page.ask.talks_answers` precomputes. A served page fetches it only when it is needed."""
FINDINGS = ROOT / "docs" / "findings"
PAPER, ESTIMATES = FINDINGS / "paper.pdf", FINDINGS / "estimates"
REPORTS = ("unn2026", "paris2026")
"""The entries of references.bib that describe the plan."""
READINGS = ("fearon1995", "fortna2003", "powell2006", "raiffa1982", "schelling1966", "werner2005")
"""The entries that the teacher's guide recommends."""
RELEASE = f"Ceasefire {VERSION}, model version {SEMANTICS}"
TEMPLATES = jinja2.Environment(
    loader=jinja2.FileSystemLoader(SITE.with_name("templates")),
    autoescape=True,
    undefined=jinja2.StrictUndefined,
    trim_blocks=True,
    lstrip_blocks=True,
)
TEMPLATES.policies["json.dumps_kwargs"] = {"separators": (",", ":")}


def stored(folder: Path = DATA, pattern: str = "*") -> dict[str, Any]:
    """Load the JSON files of a data folder; return their contents by file name without the extension."""
    return {path.stem: json.loads(path.read_text("utf-8")) for path in sorted(folder.glob(f"{pattern}.json"))}


@cache
def served_page(dashboard: bool = False, has_folders: bool = False) -> str:
    """Return the HTML that the server sends. Its menu may link to a dashboard one level up, and to results folders."""
    data = stored(pattern="answers") | stored(pattern="runs")
    return _render(data, dashboard, has_folders, files=False, documents=True)


def single_file(data: Mapping[str, Any], documents: bool = False, url: str = "") -> str:
    """Return the web app as HTML with its scripts, styles and data embedded.

    The file makes no requests, so it also works from a disk and in a sandboxed frame.

    Parameters
    ----------
    data
        The result of `stored`.
    documents
        Whether the exercise, findings, paper, briefings and preview image are in the same folder.
    url
        Public address of that folder, if known.
    """
    assets = _assets("main.js", "style", "ask", "replay", "seat")
    embedded = {**data, "ask-talks": json.loads(TALKS_ANSWERS.read_text("utf-8"))}
    return _render(embedded, files=True, documents=documents, url=url, **assets)


@cache
def exercise_page(files: bool = False) -> str:
    """Return the exercise's HTML. With `files` it embeds every stored play."""
    from ceasefire.game.exercise import (  # the main page is shown before the model is loaded
        precomputed,
        screens,
    )

    return TEMPLATES.get_template("exercise.html.j2").render(
        files=files,
        opening=screens.opening(),
        stakes=precomputed.stakes(),
        stored_seeds=precomputed.stored_seeds(),
        lone=precomputed.lone_ceasefires(),
        packed=_packed(precomputed.exported()) if files else None,
        readings=_references(READINGS),
        model=SEMANTICS,
        version=RELEASE,
        **_assets("exercise.js", "style", "exercise"),
    )


def _packed(content: Any) -> str:
    """Return content as JSON, compressed with gzip and encoded in Base64."""
    return base64.b64encode(
        gzip.compress(json.dumps(content, separators=(",", ":")).encode(), 6, mtime=0)
    ).decode()


def _assets(script: str, *sheets: str) -> dict[str, Any]:
    """Return what a self-contained page embeds: a script and its imports as ``modules``, and the ``style``."""
    modules, pending = dict[str, str](), [script]
    while pending:
        if (name := pending.pop()) not in modules:
            source = (SITE / name).read_text("utf-8")
            modules[name] = _data_address("text/javascript", source.replace('from "./', 'from "').encode())
            pending += re.findall(r'from "\./(.+?)"', source)
    style = style_sheet() + "".join((SITE / f"{name}.css").read_text("utf-8") for name in sheets)
    return {"modules": modules, "style": style}


def _render(
    data: Mapping[str, Any], dashboard: bool = False, has_folders: bool = False, **values: Any
) -> str:
    answers = data["answers"]
    position, versions = answers["grid"]["positions"][USUAL], answers["grid"]["versions"]
    scenes = {"position": USUAL, "headlines": [headline(position, day) for day in DAYS]}
    ask = screen_data(answers["questions"])
    return TEMPLATES.get_template("index.html.j2").render(
        data={**data, "front": front_line(), "scenes": scenes, "design": design_form(), "ask": ask},
        answers=answers,
        controls=CONTROLS,
        hints=HINTS,
        talks_controls=TALKS_CONTROLS,
        talks_hints=TALKS_HINTS,
        rests_on=declared(),
        days=DAYS,
        scene=headline(position),
        assumed=assumptions(),
        reliability=reliability_curve(ESTIMATES),
        survival=explainer.survival_chart(position),
        found=findings(ESTIMATES),
        linked=linked_findings(),
        typeset=typeset,
        normal_95=NORMAL_95,
        deterrence=deterrence_curves(ESTIMATES),
        compared=explainer.frameworks_chart(answers["frameworks"]),
        guarantees=_guarantees(answers["frameworks"]),
        arms=ARM_LABELS,
        colours=explainer.COLOURS,
        top=explainer.TOP,
        bottom=explainer.BOTTOM,
        left=explainer.LEFT,
        coalition=sum(state.group == "coalition" for state in tables.states()),
        dashboard=dashboard,
        has_folders=has_folders,
        # An exported exercise may be sent alone, so it links back only if its address says that there is a main page.
        exercise="exercise.html?from=index" if values["files"] else "exercise.html",
        versions=sorted(versions, key=lambda each: (each["monitors"], each["plan"])),
        verdict=verdict(versions),
        tiers=frameworks.load(PLAN).tiers,
        sources=_sources(),
        reports=_references(REPORTS),
        version=RELEASE,
        model=SEMANTICS,
        models=SELECTABLE,
        **values,
    )


def _guarantees(names: Iterable[str]) -> dict[str, str]:
    """Return the titles of built-in frameworks by their plain names, with the plan first."""
    ordered = sorted(names, key=lambda name: name != PLAN)
    return {plain_framework(name): frameworks.short_title(frameworks.load(name)) for name in ordered}


def _sources() -> list[str]:
    """Return the sources cited by the plan's clauses, leaving out clauses that are assumptions."""
    clauses = frameworks.leaves(frameworks.load(PLAN)).values()
    return [*dict.fromkeys(clause.source for clause in clauses if clause.status != "assumed")]


def _references(keys: Sequence[str]) -> list[dict[str, str]]:
    """Return the BibTeX fields of some entries of references.bib."""
    text = (ROOT / "docs" / "references.bib").read_text("utf-8")
    entries = (text.partition(f"{{{key},\n")[2].partition("\n}")[0] for key in keys)
    return [
        {name: re.sub("[{}]", "", value) for name, value in re.findall(r"(\w+) = \{(.*)\}", entry)}
        for entry in entries
    ]


def _data_address(kind: str, content: bytes) -> str:
    return f"data:{kind};base64,{base64.b64encode(content).decode()}"


def _findings_html() -> str:
    """Render both pages of findings, whose links to each other become local and to other pages plain text."""
    from markdown_it import MarkdownIt

    pages = FINDINGS / "index.md", FINDINGS / "further.md"
    text = "\n".join(page.read_text("utf-8") for page in pages)
    for page in pages:
        text = text.replace(f"]({page.name}#", "](#")
    text = re.sub(r"(?<!!)\[([^]]+)\]\([^):]+\.md[^)]*\)", r"\1", text)
    body = MarkdownIt("commonmark").enable("table").render(text)
    return re.sub(
        r"<(h[12])>(.+)</\1>", lambda head: f'<{head[1]} id="{anchor(head[2])}">{head[2]}</{head[1]}>', body
    )


@cache
def findings_page() -> str:
    """Return both pages of findings as one HTML page with embedded figures and tables."""
    body = with_links_to_sections(_findings_html())
    body = re.sub(
        r'<img src="([^"]+\.png)"',
        lambda found: f'<img src="{_data_address("image/png", (FINDINGS / found[1]).read_bytes())}"',
        body,
    )
    body = re.sub(
        r'<a href="([^":]+/([^"/]+\.csv))"',
        lambda found: (
            f'<a download="{found[2]}" href="{_data_address("text/csv", (FINDINGS / found[1]).read_bytes())}"'
        ),
        body,
    )
    style = (ROOT / "analysis" / "formats" / "page.css").read_text("utf-8")
    return (
        '<!doctype html>\n<html lang="en"><meta charset="utf-8"><title>Findings of Ceasefire</title>'
        '<meta name="viewport" content="width=device-width, initial-scale=1"><link rel="icon" href="data:,">'
        f"<style>{style}img {{ max-width: 100%; }} table {{ display: block; overflow-x: auto; }}</style>"
        f"<main>{body}</main></html>\n"
    )
