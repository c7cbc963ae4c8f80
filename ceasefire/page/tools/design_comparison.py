"""Compare a plan from the designer with the reported plan, under the visitor's assumptions."""

from __future__ import annotations

import json
from collections.abc import Mapping
from dataclasses import replace
from functools import lru_cache
from typing import Any

from analysis.answers.caveats import scenario_assumptions
from analysis.estimation.estimate_table import WAR, EstimateTable
from analysis.estimation.estimates import Estimate
from analysis.estimation.estimators import difference
from analysis.estimation.quantities import HOLDS
from analysis.estimation.verdicts import SMALL_RISK, SMALL_SHARE
from analysis.wording.limits import scenario_warnings
from analysis.wording.notes import in_brief
from analysis.wording.phrases import trend
from ceasefire.page.article.explainer import SHORT_TITLES, survival_text
from ceasefire.page.article.texts import paired_change, risk
from ceasefire.page.estimates import RUNS, arms_of, compared, row_as_json
from ceasefire.page.request import CeasefireRequest


def compare_design(data: Mapping[str, Any]) -> dict[str, Any]:
    """Compare the framework in a request's ``text`` with its built-in ``framework``, as ``ceasefire compare`` does.

    Returns
    -------
    dict
        A ``title``, a ``note`` on the paired differences, and the estimates of both ``plans``.
    """
    asked = {key: data[key] for key in ("framework", "text", "settings") if key in data}
    return _comparison(json.dumps(asked), RUNS)


@lru_cache(maxsize=4)
def _reference(request: str, runs: int) -> tuple[EstimateTable, dict[str, bytes]]:
    """Return a built-in framework's estimates and its runs, whose baselines most designs share."""
    known: dict[str, bytes] = {}
    return compared(CeasefireRequest.parse(json.loads(request)), runs, known), known


@lru_cache(maxsize=64)
def _comparison(asked: str, runs: int) -> dict[str, Any]:
    request = CeasefireRequest.parse(json.loads(asked))
    request.study()  # rejects an invalid framework before anything is simulated
    plan, known = _reference(json.dumps(replace(request, text="").as_json()), runs)
    own = compared(request, runs, dict(known))
    arms = arms_of(own)["plan"], arms_of(plan)["plan"]
    survival, war = difference(HOLDS, *arms), difference(WAR, *arms).monte_carlo
    note = (
        f"Your plan changes one-year survival by {paired_change(survival, 1)} and the risk of direct war by "
        f"{paired_change(war, 2)}. Each plan was simulated {runs:,} times on the same random numbers."
    )
    assumed = scenario_assumptions(request.undrawn, replace(request, text="").undrawn)
    limits = in_brief([*scenario_warnings(request.undrawn), *assumed])
    return {
        "title": verdict(survival, war),
        "note": " ".join([note, *limits]),
        "plans": [
            _plan("Your plan", own),
            _plan(SHORT_TITLES.get(request.framework, request.framework), plan),
        ],
    }


def verdict(survival: Estimate, war: Estimate) -> str:
    """Return a title on the paired differences in survival and in the risk of direct war."""
    survival_clause = trend("survival", survival, SMALL_SHARE)
    war_clause = trend("the risk of direct war", war, SMALL_RISK)
    return f"With your plan, {survival_clause}, and {war_clause}"


def _plan(label: str, table: EstimateTable) -> dict[str, Any]:
    holds, war = (row_as_json(table.row(key, 0))[:3] for key in (HOLDS, WAR))
    return {
        "label": label,
        "survival": {"numbers": holds, "text": survival_text(holds)},
        "war": {"numbers": war, "text": risk(war)},
    }
