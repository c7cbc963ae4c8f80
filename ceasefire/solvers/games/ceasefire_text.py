"""Describe the solution of the cease-fire game in sentences."""

from __future__ import annotations

from typing import Any

from environment.support.formatting import fixed, told_apart

CREDIBLE = {
    "always": "is credible: the coalition always prefers to respond when asked",
    "sometimes": "is partly credible: the coalition prefers to respond in {honoured} of {calls} situations",
    "never": "is not credible: the coalition always prefers to break its promise",
}

UNITS = (
    "The coalition's payoff is in units of effort (one delivery of military support), and Russia's in units of utility "
    "(one hour of a major attack at an opportunity of value 1). Both are 0 if Russia complies."
)


def as_sentences(solution: dict[str, Any]) -> list[str]:
    """Return sentences that describe a result of `solve_ceasefire`."""
    levels = " or ".join(str(level) for level in solution["levels"])
    lines = [
        f"The game of one breach under {solution['framework']}: Russia has an opportunity {solution['opportunity']:g} "
        f"standard deviations above the median and may violate at level {levels}.",
        UNITS,
    ]
    if not solution["tiers"]:
        return [*lines, f"There is no tier to honour: {_describe_outcome(solution['unanswered'])}."]
    lines += [_tier_text(tier, solution["audience_cost"]) for tier in solution["tiers"]]
    without, promised, best = (solution[k] for k in ("without_commitment", "as_promised", "best_announced"))
    worth = promised["coalition"] - without["coalition"]
    return [
        *lines,
        f"If no promise were kept: {_describe_outcome(solution['unanswered'])}.",
        f"Without commitment: {_describe_outcome(without)}.",
        f"If Russia knows that every promise will be kept: {_describe_outcome(promised)}. "
        f"This commitment changes the coalition's payoff by {worth:+.2f}.",
        f"With the coalition's best commitment ({_method(best)}): {_describe_outcome(best)}.",
        _doubt(solution),
        _observed_text(solution["seen"]),
    ]


def _tier_text(tier: dict[str, Any], now: float) -> str:
    credibility = (
        CREDIBLE[tier["credible"]].format(**tier) if tier["calls"] else "is never triggered in this game"
    )
    text = f"Tier {tier['tier']} ({tier['name']}, hour {tier['hours']:g}) {credibility}."
    if tier["credible"] == "always" or not tier["calls"]:
        return text
    if tier["credible_from"] is None:
        return f"{text} No audience cost in the range searched makes it fully credible."
    needed, _ = told_apart(tier["credible_from"], now, 2, fixed)
    return f"{text} An audience cost of {needed} instead of {now:g} would make it fully credible."


def _describe_outcome(outcome: dict[str, Any]) -> str:
    if outcome["opening"] == "comply":
        return "Russia complies"
    return (
        f"Russia begins with {outcome['opening']} (the coalition's payoff {fixed(outcome['coalition'], 2)}, "
        f"Russia's {fixed(outcome['russia'], 2)})"
    )


def _method(best: dict[str, Any]) -> str:
    if best["found"] == "exactly":
        return "solved exactly"
    if best["odds"] is None:
        return "a grid search found nothing better than acting without commitment"
    return "by grid search; the tiers are honoured with probability " + ", ".join(
        f"{p:g}" for p in best["odds"]
    )


def _doubt(solution: dict[str, Any]) -> str:
    doubt = solution["in_doubt"]
    return (
        f"If Russia believes the coalition to be resolute with probability {solution['belief']:.2f}, it violates with "
        f"probability {doubt['violates']:.2f} (the coalition's payoff {fixed(doubt['coalition'], 2)})."
    )


def _observed_text(seen: dict[str, Any]) -> str:
    """Return a sentence on how the value of commitment depends on how accurately Russia observes it."""
    parts = [f"{fixed(seen['perfectly']['coalition'], 2)} if Russia sees the commitment perfectly"]
    for row in seen["through_noise"]:
        parts.append(f"{_span(row)} if Russia misreads it with probability {row['noise']:g}")
    parts.append(f"{_span(seen['not_at_all'])} if it is not seen at all")
    return (
        "Suppose that the coalition can commit, and that Russia's choice miscarries with probability "
        f"{seen['tremble']:g}. The coalition's payoff is then {'; '.join(parts)}."
    )


def _span(row: dict[str, Any]) -> str:
    if abs(row["best"] - row["worst"]) < 5e-3:
        return fixed(row["best"], 2)
    return f"{fixed(row['worst'], 2)} to {fixed(row['best'], 2)} (depending on the equilibrium)"
