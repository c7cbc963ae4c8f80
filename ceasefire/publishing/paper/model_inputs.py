"""Format the framework clauses and parameter values that the paper quotes."""

from __future__ import annotations

from collections import Counter
from functools import cache
from typing import Any

from analysis.wording.setting_words import setting_label
from environment.data import tables
from environment.frameworks.framework import Framework, leaves, load
from environment.frameworks.text import clauses
from environment.parameters import defaults, schema
from environment.support.formatting import typeset
from experiments.settings.scenario import listed_frameworks
from experiments.versioning.earlier_versions import without_later

STATUSES = ("stated", "inferred", "assumed")
HEADINGS = {"entry": "Entry into force", "us": "United States", "binds": "Whom it binds"}
"""Headings for the framework clauses whose id would not make a readable heading."""
PLACES = 6
"""The maximum number of decimals printed for a parameter. Trailing zeros are dropped."""
SOURCED = {"later-alliances": "22%", "most-reliable": "74.5%", "precedent": "36 hours"}
"""Quoted values that are not defaults. The sources of ``reliability.coalition`` and ``response.preagreed_mean_hours``
give them."""


@cache
def frameworks() -> dict[str, Any]:
    """Return the title, summary, clauses and tier timings of every built-in framework, for quoting in the paper."""
    quoted = {}
    for framework in map(load, listed_frameworks()):
        count = Counter((key.split(".")[0], str(leaf.status)) for key, leaf in leaves(framework).items())
        texts = {
            clause.id: {
                "heading": HEADINGS.get(clause.id, clause.id.replace("_", " ").capitalize()),
                "sentence": clause.sentence,
                "status": ", ".join(f"{n} {each}" for each in STATUSES if (n := count[clause.id, each])),
                "assumed": _assumed_labels(framework, clause.id),
            }
            for clause in clauses(framework)
        }
        hours = {
            f"tier_{k}": {
                "opens": _shown(tier.opens_hours.value),
                "deadline": _shown(tier.deadline_hours.value),
            }
            for k, tier in enumerate(framework.tiers, start=1)
        }
        about = {"title": framework.title, "summary": framework.summary, "clauses": texts}
        quoted[framework.name] = about | hours
    return quoted


def _assumed_labels(framework: Framework, clause: str) -> list[str]:
    """Return the labels of the values in a clause that no source states or implies."""
    return [
        setting_label(f"framework.{key}")
        for key, leaf in leaves(framework).items()
        if key.partition(".")[0] == clause and leaf.status == "assumed"
    ]


@cache
def parameters() -> dict[str, dict[str, str]]:
    """Return the value, unit, range, status, source and meaning of every model parameter as text, by key."""
    return {
        key: {
            "value": _shown(spec.value),
            "percent": _shown(100 * spec.value) if isinstance(spec.value, float) else "",
            "unit": "" if spec.unit in ("choice", "ratio") else spec.unit,
            "range": "" if None in (spec.low, spec.high) else f"{_shown(spec.low)} to {_shown(spec.high)}",
            **{name: getattr(spec, name) for name in ("status", "source", "meaning")},
        }
        for key, spec in schema().items()
    }


def _shown(value: object) -> str:
    if isinstance(value, bool) or not isinstance(value, int | float):
        return str(value)
    text = typeset(float(value), PLACES)
    return text.rstrip("0").rstrip(".") if "." in text else text


def coalition() -> dict[str, int]:
    """Return the model's size: coalition states, sectors, km of front line, and calibrated and total parameters."""
    sectors = tables.sectors()
    return {
        "states": sum(state.group == "coalition" for state in tables.states()),
        "sectors": len(sectors),
        "line": round(sum(sector.length_km for sector in sectors)),
        "fitted": sum(spec.status == "fitted" for spec in schema().values()),
        "parameters": len(without_later(None, defaults())),
    }
