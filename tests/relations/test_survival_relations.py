"""Relations of one-year survival that hold on average, under the rules of model version 15.

Each compares 600 paired runs over the calibrated parameter sets, which detects an error of one to three points.
"""

from typing import NamedTuple

import numpy as np
import pytest

from experiments.compiled import simulate_many
from experiments.settings.scenario import resolve
from experiments.uncertainty.parameter_sets import BLOCK, over_sets

pytestmark = pytest.mark.long
RUNS = 600


class Change(NamedTuple):
    """A change in survival and its 95% margin, in points."""

    mean: float
    margin: float


def change(framework, before, after):
    def survival(settings):
        runs = over_sets(simulate_many, resolve(framework, settings=settings), 1, range(RUNS))
        return (np.asarray(runs["ending"]) == "survived") - np.asarray(runs["held_residual"])

    blocks = 100 * (survival(after) - survival(before)).reshape(-1, BLOCK).mean(axis=1)
    return Change(blocks.mean(), 1.96 * blocks.std(ddof=1) / np.sqrt(len(blocks)))


EMPTY_PROMISE = {"reliability": 0, "believed_reliability": 0.74}
BELIEVED = {"believed_reliability": 0.6}
NO_WORSE = {
    "slower learning for an empty promise": (
        "plan",
        EMPTY_PROMISE | {"beliefs.spillover": 1.5},
        EMPTY_PROMISE | {"beliefs.spillover": 0.3},
    ),
    "keeping a believed promise": (
        "snapback",
        BELIEVED | {"reliability": 0.1},
        BELIEVED | {"reliability": 0.6},
    ),
    "an automatic tier": (
        "plan",
        {"framework.tier_3.decision": "each"},
        {"framework.tier_3.decision": "automatic"},
    ),
}
HARDLY_MATTERS = {
    **{
        f"learning about honest partners under {name}": (name, {"beliefs.spillover": 0}, {})
        for name in ("ad-hoc", "snapback", "multi-tier-europe", "collective-defence")
    },
    "a second tier that never responds": ("plan", {"framework.tier_2": "none"}, {"reliability.tier_2": 0}),
    "a tier that opens too late": (
        "plan",
        {"framework.tier_3": "none"},
        {"framework.tier_3.opens_hours": 720},
    ),
}


@pytest.mark.parametrize("relation", NO_WORSE)
def test_survival_does_not_fall(relation):
    found = change(*NO_WORSE[relation])
    assert found.mean > -found.margin, found


@pytest.mark.parametrize("relation", HARDLY_MATTERS)
def test_survival_moves_by_under_a_point(relation):
    found = change(*HARDLY_MATTERS[relation])
    assert abs(found.mean) < 1 + found.margin, found
