"""Each measure's share of what a framework does: Shapley values over sampled orders of adding the measures.

A coalition of measures is a case of a study, in which the other measures have no effect. The Shapley value of a
measure is the mean change when it is added to those before it, over all orders. Orders are drawn in pairs, each with
its reverse, which lowers the error, and every coalition meets the same random events. Intervals contain the error of
the orders drawn and that of the runs.
"""

from __future__ import annotations

import math
import re
from collections.abc import Iterator, Mapping, Sequence

import numpy as np

from analysis.documents.briefing.cases import AGREED, Cases
from analysis.estimates import NOTHING, Estimate, Floats, Paired, t_estimate

PAIRS = 6
"""Pairs of orders that are drawn."""
SEED = 1
COALITION = re.compile("measures ([01]+)")
"""Name of a coalition: 1 for each measure that works."""


def orders(measures: int) -> list[list[int]]:
    """Orders of adding measures, each followed by its reverse."""
    random = np.random.default_rng(SEED)
    drawn = [random.permutation(measures).tolist() for _ in range(PAIRS)]
    return [order for one in drawn for order in (one, one[::-1])]


def coalition(members: Sequence[int], measures: int) -> str:
    """Name of the case in which some measures work; `AGREED` for all."""
    if len(members) == measures:
        return AGREED
    return "measures " + "".join("1" if place in members else "0" for place in range(measures))


def coalitions(names: Sequence[str], fields: Sequence[str]) -> Cases:
    """The cases that the orders pass through, each with its settings.

    Parameters
    ----------
    names
        The framework's measures.
    fields
        What is set to 0 in a measure that does not work.
    """
    cases: Cases = {AGREED: {}}
    for order in orders(len(names)):
        for size in range(len(names)):
            members = order[:size]
            off = [name for place, name in enumerate(names) if place not in members]
            cases[coalition(members, len(names))] = {
                f"measures.{name}.{field}": 0.0 for name in off for field in fields
            }
    return cases


def shapley(outcomes: Mapping[str, Floats], measures: int, relative: bool) -> Iterator[Estimate]:
    """The Shapley value of every measure, in order.

    Parameters
    ----------
    outcomes
        By case: (n,) of the same replications.
    relative
        Whether values are falls relative to the mean without any measure, or plain rises.
    """
    none = Paired.mean(outcomes[coalition((), measures)])
    steps: dict[int, list[Floats]] = {place: [] for place in range(measures)}
    for order in orders(measures):
        for size, place in enumerate(order):
            after, before = (outcomes[coalition(order[:k], measures)] for k in (size + 1, size))
            steps[place].append(after - before)
    for place in range(measures):
        added = np.array(steps[place])
        share, pairs = Paired.mean(added.mean(axis=0)), added.mean(axis=1).reshape(PAIRS, 2).mean(axis=1)
        if not relative:
            yield _with_interval(share, pairs)
        else:
            yield _with_interval(-1 * share / none, pairs / none.value) if none.value > 0 else NOTHING


def _with_interval(share: Paired, pairs: Floats) -> Estimate:
    """Both errors added up, with the degrees of freedom of Welch and Satterthwaite."""
    value = float(share.value)
    parts = [(float(np.var(each, ddof=1)) / len(each), len(each) - 1) for each in (share.influence, pairs)]
    variance = sum(part for part, _ in parts)
    if not variance > 0:
        return Estimate(value, value, value, 0.0)
    freedom = variance**2 / sum(part**2 / number for part, number in parts)
    return t_estimate(value, math.sqrt(variance), freedom)
