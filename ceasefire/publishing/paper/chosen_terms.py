"""Read the best terms within the limit on the risk of war, from the answer of ``ceasefire design``."""

from __future__ import annotations

from collections.abc import Iterator

import pandas as pd

from analysis.estimation.estimates import Estimate
from analysis.estimation.goal import USUAL_LIMITS
from analysis.estimation.verdicts import is_change
from analysis.wording.named_numbers import NamedEstimate, name_of, number
from ceasefire.publishing.paper.plan import PaperResults
from ceasefire.publishing.paper.varied_terms import MONTE_CARLO
from environment.support.formatting import listed
from experiments.designs.option_studies import CHOICES

SURVIVAL, RISK = "one-year survival", "yearly risk of direct war"
COLUMNS = [
    "option",
    "chosen",
    "term",
    "assumptions",
    "assumption",
    "deciding",
    "quantity",
    "estimate",
    *MONTE_CARLO,
]
GAIN, OVER = f"change in {SURVIVAL}", f"share of sets over the limit on the {RISK}"


def choice_numbers(results: PaperResults) -> Iterator[NamedEstimate]:
    """Yield the numbers of the choice. Those that need a chosen option are unknown if none is within the limit.

    ``holds.CASE`` and ``war.CASE`` are averages over the sets of assumptions, and have the option's terms as their
    description. CASE is "plan", "chosen", "safest" or "longest". With ``default.``, they are the default case.
    ``clear`` and ``idle`` count and name the terms of the choice that add something clear, and those that do not.
    ``deciding`` does so for the assumptions that decide its risk.
    """
    every = pd.read_csv(results.file(CHOICES)).reindex(columns=COLUMNS)
    rows, at_defaults = (every[every["assumptions"] == each] for each in ("varied", "default"))

    def cited(name: str, matching: pd.DataFrame, digits: int = 2) -> NamedEstimate:
        [row] = matching.reset_index().reindex([0]).fillna({"option": "none"}).to_dict("records")
        value, low, high = (row[column] / 100 for column in ("estimate", *MONTE_CARLO))
        about = {"what": row["option"], "source": f"answer.csv: {row['quantity']} with {row['option']}"}
        replay = (results.at_default().command(CHOICES),)
        return number(
            name_of(CHOICES, name), value, low=low, high=high, digits=digits, replay=replay, **about
        )

    survival, risk, gain, over = (rows[rows["quantity"] == each] for each in (SURVIVAL, RISK, GAIN, OVER))
    cases = {
        "plan": survival.head(1),
        "chosen": survival[survival["chosen"]],
        "safest": risk.nsmallest(1, "estimate"),
        "longest": survival.nlargest(1, "estimate"),
    }
    for case, found in cases.items():
        for prefix, source in (("", rows), ("default.", at_defaults)):
            own = source[source["option"].isin(found["option"])]
            yield cited(f"{prefix}holds.{case}", own[own["quantity"] == SURVIVAL])
            yield cited(f"{prefix}war.{case}", own[own["quantity"] == RISK], digits=3)
        yield cited(f"over.{case}", over[over["option"].isin(found["option"])])
    yield cited("gain", gain[gain["chosen"] & gain["term"].isna()])
    yield from _terms(gain[gain["term"].notna()])
    deciding = [*rows.loc[rows["deciding"].eq(True), "assumption"].unique()]
    yield number(name_of(CHOICES, "deciding"), len(deciding), digits=0, what=listed(deciding))
    yield number(name_of(CHOICES, "limit"), USUAL_LIMITS["war_risk"], what=f"limit on the {RISK}")


def _terms(rows: pd.DataFrame) -> Iterator[NamedEstimate]:
    terms: dict[str, list[str]] = {"clear": [], "idle": []}
    for row in rows.to_dict("records"):
        gain = Estimate(*(row[column] / 100 for column in ("estimate", *MONTE_CARLO)))
        terms["clear" if is_change(gain) and gain.value > 0 else "idle"].append(f"“{row['term']}”")
    for kind, conjunction in (("clear", "and"), ("idle", "or")):
        yield number(
            name_of(CHOICES, kind), len(terms[kind]), digits=0, what=listed(terms[kind], conjunction)
        )
