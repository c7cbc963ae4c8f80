"""Endpoints of the web app's tools for analysts: comparisons, framework files, logs and briefings."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from functools import lru_cache
from itertools import zip_longest
from typing import Any

import numpy as np

from analysis.documents.briefing.briefing_files import page
from analysis.documents.briefing.shipped import load as stored_briefing
from analysis.estimation.arms import YEAR
from analysis.estimation.estimate_table import MONITORING_ONLY, OWN
from analysis.estimation.estimates import Estimate
from analysis.estimation.estimators import difference
from analysis.estimation.quantities import HEADLINE
from analysis.estimation.quantity_text import describe_period, format_quantity
from analysis.estimation.quantity_types import Quantity
from ceasefire.page.estimates import RUNS, compared
from ceasefire.page.request import CeasefireRequest, baseline_request, own_framework
from ceasefire.page.tools.setting_list import settings as settings
from environment.errors import BadInput
from environment.frameworks import framework as frameworks
from environment.frameworks.names import PLAN
from environment.frameworks.text import clauses
from environment.log import lines
from environment.narration.sentences import story
from environment.support.toml_files import read_text
from experiments.compiled import run
from experiments.designs.design import OBSERVE_ONLY

MOST_PAIRS = 2000
"""Limit on the simulated years per arm of a comparison."""


def framework_text(data: Mapping[str, Any]) -> dict[str, Any]:
    """Return a built-in framework's TOML text for editing, renamed to ``my-NAME``."""
    name = CeasefireRequest.parse(data).framework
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


def compare(data: Mapping[str, Any]) -> dict[str, Any]:
    """Compare two settings on the same replications: each quantity, its change, and a run that ends differently.

    The estimates are those of ``ceasefire compare`` with B's seed. Without an A, B is compared with monitoring only.
    """
    b = replace(CeasefireRequest.parse(data["b"]), fixed_parameters=False)
    a = (
        replace(CeasefireRequest.parse(data["a"]), seed=b.seed, fixed_parameters=False)
        if data.get("a")
        else None
    )
    days = [float(each.undrawn.values["scenario.days"]) for each in (a or b, b)]
    count = max(2, int(min(int(data.get("runs", RUNS)), MOST_PAIRS * min(1.0, YEAR / max(days)))))

    known: dict[str, bytes] = {}
    second = compared(b, count, known, seed=b.seed)
    first, arm = (compared(a, count, known, seed=b.seed), OWN) if a else (second, MONITORING_ONLY)
    before, after = first.points[0].arms[arm], second.points[0].arms[OWN]
    rows = [
        {
            "name": quantity.words.format(year=describe_period(min(*days, YEAR))),
            "a": _written(quantity, first.row(quantity.key, 0, arm=arm)),
            "b": _written(quantity, second.row(quantity.key, 0)),
            "change": _written(quantity, difference(quantity.key, after, before)),
        }
        for quantity in HEADLINE
    ]
    different = np.flatnonzero(np.asarray(before.runs["ending"]) != np.asarray(after.runs["ending"]))
    both = (a or baseline_request(b, OBSERVE_ONLY), b)
    return {
        "runs": count,
        "basis": second.basis,
        "rows": rows,
        "apart": len(different),
        "example": str(different[0]) if len(different) else None,
        "parting": _first_difference(both, int(different[0])) if len(different) else None,
    }


def _first_difference(requests: Sequence[CeasefireRequest], replication: int) -> Sequence[str]:
    """Return the first events in which a replication differs between two settings, one event of each."""
    both = (
        story(run(replace(each, replication=replication).resolved, each.seed, replication)[0])
        for each in requests
    )
    return next(pair for pair in zip_longest(*both, fillvalue="nothing more") if pair[0] != pair[1])


def _written(quantity: Quantity, row: Estimate) -> str:
    return format_quantity(quantity, row.value, row.low, row.high)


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
