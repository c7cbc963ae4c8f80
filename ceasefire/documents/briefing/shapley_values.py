"""Estimate each response measure's Shapley value: its mean effect over all orders of adding the measures.

Each subset of measures is a case of a study in which the other measures have no effect. Orders are sampled in
antithetic pairs, and all subsets use the same random numbers. Intervals include the errors of both orders and runs.
"""

from __future__ import annotations

import math
import re
from collections.abc import Iterator, Mapping, Sequence

import numpy as np

from analysis.estimation.estimates import NOTHING, Blocks, Estimate, Floats, Paired, t_estimate
from ceasefire.documents.briefing.cases import AGREED, Cases

PAIRS = 6
"""The number of random orders of the measures that are sampled. Each is also used in reverse."""
SEED = 1
COALITION = re.compile("measures ([01]+)")
"""Matches the name of a subset of measures, such as "measures 101", where 1 marks an active measure."""


def orders(measures: int) -> list[list[int]]:
    """Return random permutations of the measures' indices, each followed by its reverse."""
    random = np.random.default_rng(SEED)
    drawn = [random.permutation(measures).tolist() for _ in range(PAIRS)]
    return [order for one in drawn for order in (one, one[::-1])]


def coalition(members: Sequence[int], measures: int) -> str:
    """Return the name of the case in which only the measures with the given indices are active."""
    if len(members) == measures:
        return AGREED
    return "measures " + "".join("1" if place in members else "0" for place in range(measures))


def coalitions(names: Sequence[str], fields: Sequence[str]) -> Cases:
    """Return the settings for every subset of measures that the sampled Shapley values need, by case name.

    Parameters
    ----------
    names
        The framework's measures.
    fields
        The parameters that are set to 0 to switch a measure off.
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


def shapley(
    outcomes: Mapping[str, Floats], measures: int, relative: bool, blocks: Blocks = None
) -> Iterator[Estimate]:
    """Yield the Shapley value of every measure, in order.

    Parameters
    ----------
    outcomes
        The outcome of each replication, by case. All cases use the same replications.
    relative
        Whether to report reductions relative to the mean without any measure, instead of absolute increases.
    blocks
        The block of each replication, for clustered errors, or None at fixed parameters.
    """
    none = Paired.mean(outcomes[coalition((), measures)]).by_block(blocks)
    steps: dict[int, list[Floats]] = {place: [] for place in range(measures)}
    for order in orders(measures):
        for size, place in enumerate(order):
            after, before = (outcomes[coalition(order[:k], measures)] for k in (size + 1, size))
            steps[place].append(after - before)
    for place in range(measures):
        added = np.array(steps[place])
        share = Paired.mean(added.mean(axis=0)).as_difference().by_block(blocks)
        pairs = added.mean(axis=1).reshape(PAIRS, 2).mean(axis=1)
        if not relative:
            yield _with_interval(share, pairs)
        else:
            yield _with_interval(-1 * share / none, pairs / none.value) if none.value > 0 else NOTHING


def _with_interval(share: Paired, pairs: Floats) -> Estimate:
    """Return a Shapley value whose interval combines the errors of runs and of sampled orders (Welch-Satterthwaite)."""
    value = float(share.value)
    if share.too_few_blocks:
        return Estimate(value, math.nan, math.nan, math.nan)
    parts = [(float(np.var(each, ddof=1)) / len(each), len(each) - 1) for each in (share.influence, pairs)]
    variance = sum(part for part, _ in parts)
    if not variance > 0:
        return Estimate(value, value, value, 0.0)
    freedom = variance**2 / sum(part**2 / number for part, number in parts)
    return t_estimate(value, math.sqrt(variance), freedom)
