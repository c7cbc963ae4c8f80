"""Endpoints of the web app's tools for analysts: comparisons, framework files, logs and briefings."""

from __future__ import annotations

from collections.abc import Mapping
from functools import lru_cache
from typing import Any

from ceasefire.documents.briefing.briefing_files import page
from ceasefire.documents.briefing.shipped import load as stored_briefing
from ceasefire.page.request import CeasefireRequest, own_framework
from ceasefire.page.tools.setting_list import settings as settings
from environment.errors import BadInput
from environment.frameworks import framework as frameworks
from environment.frameworks.names import PLAN
from environment.frameworks.text import clauses
from environment.log import lines
from environment.support.toml_files import read_text
from experiments.compiled import run
from experiments.settings.scenario import meant_framework


def framework_text(data: Mapping[str, Any]) -> dict[str, Any]:
    """Return a built-in framework's TOML text for editing, renamed to ``my-NAME``."""
    name = meant_framework(CeasefireRequest.parse(data).framework, None)
    text = read_text(frameworks.DATA / "frameworks" / f"{name}.toml")
    return {"text": text.replace(f'name = "{name}"', f'name = "my-{name}"', 1)}


def check_framework(data: Mapping[str, Any]) -> dict[str, Any]:
    """Validate a framework's TOML text; return its errors, or its title and its clauses in English."""
    try:
        framework = own_framework(str(data.get("text", "")))
    except BadInput as fault:
        return {"faults": fault.lines()}
    return {
        "faults": [],
        "title": framework.title,
        "clauses": [clause.sentence for clause in clauses(framework)],
    }


def log(data: Mapping[str, Any]) -> str:
    """Return the event log of the requested cease-fire, exactly as ``ceasefire run --log`` writes it."""
    request = CeasefireRequest.parse(data)
    rows, _ = run(request.resolved, request.seed, request.replication)
    return "".join(f"{line}\n" for line in lines(rows))


@lru_cache(maxsize=16)
def briefing(name: str) -> str:
    """Return the precomputed briefing on a built-in framework as HTML.

    Raises
    ------
    BadInput
        If there is no precomputed briefing for this framework and model version.
    """
    made = stored_briefing(name)
    if made is None:
        raise BadInput("briefing", name, f"a built-in framework; `ceasefire brief {PLAN}` simulates one")
    return page(made, command=f"ceasefire brief {name}")
