"""Compare a plan from the designer with the reported plan, under the visitor's assumptions."""

from __future__ import annotations

import json
from collections.abc import Mapping
from functools import lru_cache
from typing import Any

from analysis.estimation.estimate_table import WAR, EstimateTable
from analysis.estimation.quantities import ONE_YEAR_SURVIVAL
from analysis.wording.setting_words import describe_settings, describe_study
from ceasefire.api.in_memory import results_in_memory
from ceasefire.api.sweeps import comparison
from ceasefire.page.answer import answer_words
from ceasefire.page.article.explainer import SHORT_TITLES, survival_text
from ceasefire.page.article.texts import risk
from ceasefire.page.estimates import RUNS, SHARDS, row_as_json
from ceasefire.page.request import CeasefireRequest, own_framework
from environment.frameworks.framework import TIER_KEYS, Framework, leaves, load
from environment.frameworks.names import PLAN
from experiments.designs.design import Design
from experiments.designs.study import override
from experiments.running.in_memory import simulate_piece
from experiments.settings.table import CLAUSE
from experiments.sweep import design_of

QUESTION = "How does your plan compare?"
REPORTED, OWN = 0, 1
"""The design points of the two plans."""


def next_piece(data: Mapping[str, Any]) -> dict[str, Any]:
    """Simulate about a second of a comparison; return the runs ``done``, ``of`` how many, or else its ``answer``."""
    done, total = simulate_piece([_design(_asked(data), RUNS)], SHARDS)
    return {"done": done, "of": total} if done < total else {"answer": compare_design(data)}


def compare_design(data: Mapping[str, Any]) -> dict[str, Any]:
    """Compare the framework in a request's ``text`` with its built-in ``framework``, as ``ceasefire compare`` does.

    Returns
    -------
    dict
        The answer as `answer_words` gives it, and the estimates of both ``plans`` for a chart. Each plan has its
        ``changes`` from the reported plan in words, and ``assumed`` states the settings of both.
    """
    return _comparison(_asked(data), RUNS)


def _asked(data: Mapping[str, Any]) -> str:
    return json.dumps({key: data[key] for key in ("framework", "text", "settings") if key in data})


@lru_cache(maxsize=32)
def _design(asked: str, runs: int) -> Design:
    request = CeasefireRequest.parse(json.loads(asked))
    _ = request.undrawn  # rejects an invalid framework or horizon before anything is simulated
    own = own_framework(request.text)
    study = comparison((request.framework, own), {**request.fitted, **request.settings}, request.scenario)
    return design_of(override(study, "the web app", runs=runs))


@lru_cache(maxsize=64)
def _comparison(asked: str, runs: int) -> dict[str, Any]:
    request, study = CeasefireRequest.parse(json.loads(asked)), _design(asked, runs).study
    results = results_in_memory(study, SHARDS)
    label = SHORT_TITLES.get(request.framework, request.framework)
    plans = [
        _plan("Your plan", own_framework(request.text), results.table, OWN),
        _plan(label, load(request.framework), results.table, REPORTED),
    ]
    given = describe_study(study)
    assumed = f"Both assume that {given}." if given else "Both have the default assumptions."
    return answer_words(results.titled(QUESTION), with_advice=False) | {"plans": plans, "assumed": assumed}


def changes_from_plan(framework: Framework) -> dict[str, Any]:
    """Return the settings that turn the reported plan into a framework."""
    plan = load(PLAN)
    reported = {key: leaf.value for key, leaf in leaves(plan).items()}
    changes = {key: leaf.value for key, leaf in leaves(framework).items() if leaf.value != reported.get(key)}
    changes |= dict.fromkeys(TIER_KEYS[len(framework.tiers) : len(plan.tiers)], "none")
    return {CLAUSE + key: value for key, value in changes.items()}


def _plan(label: str, framework: Framework, table: EstimateTable, point: int) -> dict[str, Any]:
    changes = describe_settings(changes_from_plan(framework))
    holds, war = (row_as_json(table.row(key, point))[:3] for key in (ONE_YEAR_SURVIVAL, WAR))
    return {
        "label": label,
        "changes": f"the reported plan, except that {changes}" if changes else "the reported plan, unchanged",
        "survival": {"numbers": holds, "text": survival_text(holds)},
        "war": {"numbers": war, "text": risk(war)},
    }
