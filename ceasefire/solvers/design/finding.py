"""Say how the framework that a search proposes differs from the plan."""

from __future__ import annotations

from collections.abc import Sequence

from analysis.estimation.reported import Estimate
from analysis.estimation.verdicts import SMALL_RATE, SMALL_RISK, SmallAmount, Verdict, verdict_of
from ceasefire.solvers.design.design_text import SHORT
from ceasefire.solvers.design.objectives import Objectives
from environment.support.formatting import listed


def describe_proposal(plan: Objectives, proposal: Objectives, names: Sequence[str], is_exact: bool) -> str:
    """Return a clause with the verdicts on some objectives. Simulated values have no intervals, and decide nothing."""
    lower: list[str] = []
    higher: list[str] = []
    small_by_amount: dict[str, list[str]] = {}
    for name in names:
        level = getattr(plan, name)
        change = getattr(proposal, name) - level
        difference = Estimate(change, change, change, 0.0) if is_exact else Estimate(change)
        small = _small_amount(name, level)
        verdict = verdict_of(difference, small)
        if verdict is Verdict.UNDECIDED:
            return "these runs cannot tell whether the proposed one is better than the plan"
        if verdict is Verdict.SMALL:
            small_by_amount.setdefault(small.words, []).append(SHORT[name])
        elif change < 0:
            lower.append(SHORT[name])
        else:
            higher.append(SHORT[name])
    if lower and higher:
        return f"the proposed one has lower {listed(lower)} than the plan, but higher {listed(higher)}"
    if lower:
        return f"the proposed one has lower {listed(lower)} than the plan"
    if higher:
        return f"the proposed one has higher {listed(higher)} than the plan"
    bounds = [f"by less than {amount} in {listed(nouns)}" for amount, nouns in small_by_amount.items()]
    return f"the proposed one differs from the plan {', and '.join(bounds)}"


def _small_amount(objective: str, level: float) -> SmallAmount:
    return SMALL_RISK if objective == "war" else SMALL_RATE.of(level)
