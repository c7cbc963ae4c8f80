"""Read how the worth of a treaty's term depends on the assumptions, from the answer of ``--change --assumptions``."""

from __future__ import annotations

from collections.abc import Iterator
from functools import partial

import pandas as pd

from analysis.wording.named_numbers import NamedEstimate, name_of, number
from ceasefire.publishing.paper.plan import PaperResults

MONTE_CARLO = ("monte_carlo_low_95", "monte_carlo_high_95")
RANGE = ("low_90", "high_90")
OVER_SETS = "change in one-year survival, over sets of assumptions"
SHARE = "share of sets of assumptions with a {} in one-year survival"
ROWS = {
    "mean": (OVER_SETS, MONTE_CARLO),
    "range": (OVER_SETS, RANGE),
    "gains": (SHARE.format("gain"), MONTE_CARLO),
    "losses": (SHARE.format("loss"), MONTE_CARLO),
}
"""For each number, its quantity in ``answer.csv`` and the columns of its interval."""
ENDS = ("low", "high")


def varied_term_numbers(results: PaperResults, step: str) -> Iterator[NamedEstimate]:
    """Yield the `ROWS` of a step as ``STEP.ROW``, and the change at both ends of the assumption that decides it most.

    ``STEP.deciding.low`` and ``.high`` have that assumption's key as their description. If no assumption stands out,
    they are unknown and have no description.
    """
    rows = pd.read_csv(results.file(step), dtype={"deciding": str})
    record = partial(number, replay=(results.at_default().command(step),))
    for name, (quantity, interval) in ROWS.items():
        (row,) = rows[rows["quantity"] == quantity].to_dict("records")
        value, low, high = (row[column] / 100 for column in ("estimate", *interval))
        about = {"what": quantity, "source": f"answer.csv: quantity={quantity}"}
        yield record(name_of(step, name), value, low=low, high=high, **about)
    deciding = rows[(rows["deciding"] == "true") & rows["assumed_value"].notna()]
    leading = deciding.reset_index().reindex(range(len(ENDS))).fillna({"assumption": ""})
    for end, row in zip(ENDS, leading.to_dict("records"), strict=True):
        value, low, high = (row[column] / 100 for column in ("estimate", *MONTE_CARLO))
        about = {"what": row["assumption"], "source": f"answer.csv: assumption={row['assumption']}"}
        yield record(name_of(step, "deciding", end), value, low=low, high=high, **about)
