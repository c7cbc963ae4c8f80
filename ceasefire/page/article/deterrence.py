"""Find Russia's best option at tempting moments: with monitoring only, with Ukraine alone and under the plan.

Each opportunity in a cease-fire under the plan is valued three times: by that run's Russia, with the beliefs that it
has learned so far, and by a Russia with the same parameters that faces each baseline. An opportunity is *tempting* if
a major attack is the best option with monitoring only, so no moment is picked by the plan's result.

The result is the released key ``deterrence`` of ``data/answers.json``. The article does not draw it.
"""

from __future__ import annotations

import json
from dataclasses import replace
from functools import lru_cache
from typing import Any

import numpy as np

from agents.russia import Russia
from analysis.estimation.estimates import Floats, Paired
from ceasefire.page.article.first_section import ARM_LABELS
from ceasefire.page.article.grid import arm_requests
from ceasefire.page.estimates import as_json
from ceasefire.page.request import CeasefireRequest
from environment.model import CeasefireModel
from environment.parties import Situation
from experiments.compose import Composition
from experiments.uncertainty.parameter_sets import BLOCK

SETS = 100
"""Calibrated parameter sets behind the estimates, with one cease-fire each."""
OPTIONS, MAJOR_ATTACK = 6, 5
"""Number of Russia's options at an opportunity, and the index of a major attack among them."""


def _model(request: CeasefireRequest, classes: dict[int | str, type]) -> CeasefireModel:
    setup = Composition(request.resolved, classes)
    return CeasefireModel(setup, "", request.seed, request.replication, keep_log=False)


@lru_cache(maxsize=2 * SETS)
def _russia(request: str) -> Any:
    """Return the Russia of a request, given as JSON. Many assumptions share their baselines."""
    return _model(CeasefireRequest.parse(json.loads(request)), {}).parties.leaderships[0]


def option_values(plan: CeasefireRequest, *baselines: CeasefireRequest) -> Floats:
    """Simulate one cease-fire and return the expected value of each Russian option, relative to complying.

    The result has the shape (opportunities, cases, `OPTIONS`). The cases are the baselines, and then the plan.
    """
    others = [_russia(json.dumps(each.as_json())) for each in baselines]
    recorded: list[list[list[float]]] = []

    class RecordingRussia(Russia):
        def at_opportunity(self, seen: Situation) -> int:
            recorded.append([each.prospects(seen) for each in (*others, self)])
            return int(super().at_opportunity(seen))

    _model(plan, {"russia": RecordingRussia}).run()
    values = np.array(recorded, float).reshape(-1, len(others) + 1, OPTIONS)
    return np.asarray(values - values[:, :, :1], np.float64)


def summarise(runs: list[Floats]) -> dict[str, Any]:
    """Summarise the tempting opportunities in the `option_values` of several runs, whose cases are `ARM_LABELS`.

    Returns
    -------
    dict
        The numbers of ``runs``, of all ``opportunities`` and of the ``tempting`` ones. If there are any, the other keys
        have a pair of estimate and standard error (clustered by run) for each option. ``shares`` has, by case, the
        share of tempting opportunities at which the option is best, and ``added`` the plan's share minus that with
        Ukraine alone. ``monitors`` and ``plan`` have its mean value, ``removed`` their difference, and ``best`` repeats
        the plan's shares.
    """
    tempting = [values[values[:, 0].argmax(axis=1) == MAJOR_ATTACK] for values in runs]
    counts = np.array([len(values) for values in tempting], float)
    sizes = {"runs": len(runs), "opportunities": sum(map(len, runs)), "tempting": int(counts.sum())}
    if not counts.any():
        return sizes

    def means(totals: Floats) -> list[list[float | None]]:
        return [as_json(mean.value, mean.error) for mean in (Paired.ratio(each, counts) for each in totals.T)]

    monitors, _, plan = np.stack([values.sum(axis=0) for values in tempting], axis=1)
    best = np.stack([np.eye(OPTIONS)[values.argmax(axis=2)].sum(axis=0) for values in tempting], axis=1)
    shares = dict(zip(ARM_LABELS, map(means, best), strict=True))
    return {
        **sizes,
        "shares": shares,
        "added": means(best[2] - best[1]),
        "monitors": means(monitors),
        "plan": means(plan),
        "removed": means(monitors - plan),
        "best": shares["plan"],
    }


def deterrence_data(request: CeasefireRequest, sets: int = SETS) -> dict[str, Any]:
    """Simulate one cease-fire for each of the first `sets` calibrated parameter sets, and `summarise` them."""
    arms = arm_requests(request)
    return summarise(
        [
            option_values(*(replace(arms[arm], replication=k) for arm in ("plan", "monitors", "acts")))
            for k in range(0, sets * BLOCK, BLOCK)
        ]
    )
