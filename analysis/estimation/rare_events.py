"""Recognise a rate that rests on few runs.

Events cluster: most runs have none, and a few have dozens. A sample with only a few runs that had any may lack the
largest clusters, and no interval that is computed from it can show that. ``python -m benchmarks.verdicts`` measures how
often claims are wrong with and without this flag.
"""

from __future__ import annotations

from collections.abc import Iterable

import numpy as np

from analysis.estimation.arms import Arm
from analysis.estimation.quantity_types import Quantity
from analysis.estimation.reported import FEWEST_RUNS_WITH_EVENTS, FewRuns


def few_runs(quantity: Quantity, arms: Iterable[Arm]) -> FewRuns | None:
    """Return the count of runs with an event in the arm that has the fewest; None if every arm has enough.

    Only rates and other amounts are concerned. The interval of a percentage allows for the events that were not seen.
    """
    if quantity.percent:
        return None
    events = quantity.events or quantity.drawn or quantity.amount
    counts = [
        FewRuns(with_events=int(np.count_nonzero(events(arm))), total=len(arm))
        for arm in arms
        if not (quantity.is_ruled_out(arm) or quantity.is_over_some_runs(arm))
    ]
    few = [count for count in counts if count.with_events < min(FEWEST_RUNS_WITH_EVENTS, count.total)]
    return min(few, default=None)
