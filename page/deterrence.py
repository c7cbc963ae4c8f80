"""Measure how the plan changes the value of Russia's options, for the explainer's bar chart.

Each opportunity in a cease-fire under the plan is valued twice: by that run's Russia, with the beliefs that it has
learned so far, and by a Russia with the same parameters that faces monitoring only. The chart averages all
opportunities at which a major attack pays best with monitoring only, so no example is picked by its result.
"""

from __future__ import annotations

import json
from dataclasses import replace
from functools import lru_cache
from typing import Any

import numpy as np

from agents.russia import Russia
from analysis.estimates import Floats, Paired
from environment.model import CeasefireModel
from environment.parties import Situation
from experiments.compose import Composition
from experiments.parameter_sets import BLOCK
from page.estimates import as_json
from page.request import CeasefireRequest, alone

SETS = 40
"""Calibrated parameter sets behind the chart, with one cease-fire each."""
OPTIONS, MAJOR_ATTACK = 6, 5
"""Number of Russia's options at an opportunity, and the index of a major attack among them."""


def _model(request: CeasefireRequest, classes: dict[int | str, type]) -> CeasefireModel:
    setup = Composition(request.resolved, classes)
    return CeasefireModel(setup, "", request.seed, request.replication, keep_log=False)


@lru_cache(maxsize=SETS)
def _russia(request: str) -> Any:
    """Return the Russia of a request, given as JSON. Many assumptions share their monitoring-only baseline."""
    return _model(CeasefireRequest.parse(json.loads(request)), {}).parties.leaderships[0]


def option_values(plan: CeasefireRequest, monitoring: CeasefireRequest) -> Floats:
    """Simulate one cease-fire and return the expected value of each Russian option, relative to complying.

    The result has the shape (opportunities, 2, `OPTIONS`): first with monitoring only, then under the plan.
    """
    undeterred = _russia(json.dumps(monitoring.as_json()))
    recorded: list[list[list[float]]] = []

    class RecordingRussia(Russia):
        def at_opportunity(self, seen: Situation) -> int:
            recorded.append([undeterred.prospects(seen), self.prospects(seen)])
            return int(super().at_opportunity(seen))

    _model(plan, {"russia": RecordingRussia}).run()
    values = np.array(recorded, float).reshape(-1, 2, OPTIONS)
    return np.asarray(values - values[:, :, :1], np.float64)


def summarise(runs: list[Floats]) -> dict[str, Any]:
    """Average the `option_values` of several runs over the opportunities at which a major attack would pay best.

    Returns
    -------
    dict
        The numbers of ``runs``, of all ``opportunities`` and of the ``tempting`` ones. Each option's mean value with
        ``monitors`` and under the ``plan``, the value ``removed`` by the plan, and the share of tempting opportunities
        at which the option is ``best`` under the plan. These four are pairs of estimate and standard error (clustered
        by run), and are missing if no opportunity is tempting.
    """
    tempting = [values[values[:, 0].argmax(axis=1) == MAJOR_ATTACK] for values in runs]
    counts = np.array([len(values) for values in tempting], float)
    sizes = {"runs": len(runs), "opportunities": sum(map(len, runs)), "tempting": int(counts.sum())}
    if not counts.any():
        return sizes

    def means(by_run: list[Floats]) -> list[list[float | None]]:
        totals = np.array([values.sum(axis=0) for values in by_run])
        return [as_json(mean.value, mean.error) for mean in (Paired.ratio(each, counts) for each in totals.T)]

    return {
        **sizes,
        "monitors": means([values[:, 0] for values in tempting]),
        "plan": means([values[:, 1] for values in tempting]),
        "removed": means([values[:, 0] - values[:, 1] for values in tempting]),
        "best": means([np.eye(OPTIONS)[values[:, 1].argmax(axis=1)] for values in tempting]),
    }


def deterrence_data(request: CeasefireRequest, sets: int = SETS) -> dict[str, Any]:
    """Simulate one cease-fire for each of the first `sets` calibrated parameter sets, and `summarise` them."""
    monitoring = alone(request)
    return summarise(
        [
            option_values(replace(request, replication=k), replace(monitoring, replication=k))
            for k in range(0, sets * BLOCK, BLOCK)
        ]
    )
