"""Check a logit equilibrium against its definition."""

import numpy as np
from scipy.special import softmax

from ceasefire.solvers.games.flat import Flat
from ceasefire.solvers.games.logit import Logit, logit_limit
from ceasefire.solvers.games.profiles import action_values


def logit_equilibrium(flat: Flat, precision: float) -> Logit:
    """Return the logit equilibrium at a precision, which the solver must reach."""
    equilibrium = logit_limit(flat, precision)
    assert equilibrium.precision == precision
    return equilibrium


def residual(flat: Flat, found: Logit) -> float:
    """Return the largest difference between an action's probability and its logit response."""
    worth = found.precision * action_values(flat, found.behaviour)
    gaps = [softmax(worth[each.span]) - found.behaviour[each.span] for each in flat.sets]
    return float(np.abs(np.concatenate(gaps)).max())
