"""Read the best terms within the limit on the risk of war, from the answer of ``ceasefire design``."""

from __future__ import annotations

from collections.abc import Iterator

import pandas as pd

from analysis.estimation.estimates import Estimate
from analysis.estimation.goal import USUAL_LIMITS
from analysis.estimation.verdicts import is_change
from analysis.wording.named_numbers import NamedEstimate, name_of, number
from ceasefire.publishing.paper.plan import PaperResults
from ceasefire.publishing.paper.varied_terms import MONTE_CARLO, RANGE
from environment.support.formatting import listed
from experiments.designs.option_studies import CHOICES

SURVIVAL, RISK = "one-year survival", "yearly risk of direct war"
COLUMNS = ["option", "chosen", "term", "assumptions", "quantity", "estimate", *RANGE, *MONTE_CARLO]
GAIN, OVER = f"change in {SURVIVAL}", f"share of sets over the limit on the {RISK}"


def choice_numbers(results: PaperResults) -> Iterator[NamedEstimate]:
    """Yield the numbers of the choice. Those that need a chosen option are unknown if none is within the limit.

    ``posterior.holds.CASE`` and ``posterior.war.CASE`` have the option's terms as their description. CASE is "plan",
    "chosen", "safest" or "longest". ``clear`` and ``idle`` count and name the terms of the choice that add something
    clear under other assumptions, and those that do not.
    """
    rows = pd.read_csv(results.file(CHOICES)).reindex(columns=COLUMNS)
    is_varied, is_term, is_chosen = rows["assumptions"].notna(), rows["term"].notna(), rows["chosen"]

    def cited(name: str, matching: pd.DataFrame, interval: tuple[str, str], digits: int = 2) -> NamedEstimate:
        [row] = matching.reset_index().reindex([0]).fillna({"option": "none"}).to_dict("records")
        value, low, high = (row[column] / 100 for column in ("estimate", *interval))
        about = {"what": row["option"], "source": f"answer.csv: {row['quantity']} with {row['option']}"}
        replay = (results.at_default().command(CHOICES),)
        return number(
            name_of(CHOICES, name), value, low=low, high=high, digits=digits, replay=replay, **about
        )

    survival, risk, gain, over = (rows[rows["quantity"] == each] for each in (SURVIVAL, RISK, GAIN, OVER))
    cases = {
        "plan": survival.head(1),
        "chosen": survival.loc[is_chosen],
        "safest": risk.nsmallest(1, "estimate"),
        "longest": survival.nlargest(1, "estimate"),
    }
    for case, found in cases.items():
        is_case = rows["option"].isin(found["option"])
        yield cited(f"posterior.holds.{case}", survival.loc[is_case], RANGE)
        yield cited(f"posterior.war.{case}", risk.loc[is_case], RANGE, digits=3)
        yield cited(f"over.{case}", over.loc[is_case], MONTE_CARLO)
    yield cited("gain", gain.loc[is_chosen & ~is_term & ~is_varied], MONTE_CARLO)
    yield cited("range", gain.loc[is_chosen & ~is_term & is_varied], RANGE)
    yield from _terms(gain.loc[is_term & is_varied])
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
