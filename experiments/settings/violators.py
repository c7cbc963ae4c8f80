"""Classify Russia's incentive to attack by the hourly cost of a major attack.

Theory says that a violator attacks above a threshold, but not where the threshold lies. Results are therefore also
reported for a low and a high incentive.
"""

from __future__ import annotations

import math

from environment.parameters import ATTACK_LOSS, attack_losses

LOSS = ATTACK_LOSS
"""Key of the parameter that sets Russia's incentive to attack: the hourly cost of a major attack."""


def violator_at(loss: float, beside: float = 1.0) -> str:
    """Return the value of the ``violator`` setting whose attack cost is nearest to `loss` on a log scale.

    Parameters
    ----------
    loss
        Value of `LOSS`.
    beside
        Value of ``payoff.beside_attack``.
    """
    types = attack_losses(beside)
    distance = {name: abs(math.log(max(loss, 1e-9) / typical)) for name, typical in types.items()}
    return min(distance, key=distance.__getitem__)
