"""How the exercise labels and prints its estimates."""

from __future__ import annotations

from collections.abc import Sequence

from analysis.estimation.quantities import QUANTITIES
from analysis.estimation.verdicts import SmallAmount
from ceasefire.game.exercise import content
from ceasefire.game.exercise.facts import CeasefireFacts, Figure
from ceasefire.game.talks_game import ROUNDS
from ceasefire.game.treaties import MEASURES, Regime
from environment.support.formatting import fixed, format_percent, format_points, listed, typeset

LABELS = {
    "survival": "Lasts three years",
    "war_risk": "Risk of direct war in three years",
    "cost": "Cost per year",
    "attacks": "Major attacks per year",
    "lesser_violations": "Lesser violations per year",
}
COST = (
    "Cost is counted in deliveries of military support, and includes Ukraine's own effort. Direct war between Russia "
    "and the West is assumed to be impossible unless Western forces come under fire or fight."
)


def figure_words(measure: str, value: float) -> str:
    """Format the value of one of the `game.treaties.MEASURES`."""
    if measure in ("survival", "war_risk"):
        return format_percent(value, int(measure == "war_risk"))
    return typeset(value, int(measure == "attacks"))


def cell(measure: str, figure: Figure) -> content.Cell:
    """Return an estimate with its margin, as numbers and as text."""
    digits = int(measure in ("war_risk", "attacks"))
    margin = (format_points if measure in ("survival", "war_risk") else fixed)(figure.margin, digits)
    text = figure_words(measure, figure.value)
    if figure.value or figure.margin:
        text = f"{text} ±{margin}"
    return {"value": figure.value, "margin": figure.margin, "text": text}


def with_rounds(words: str, rounds: Sequence[int]) -> str:
    """Return words on a signable draft, followed by the rounds in which it is accepted, unless those are all."""
    if len(rounds) == ROUNDS:
        return words
    return f"{words} (only in {'rounds' if len(rounds) > 1 else 'round'} {listed([*map(str, rounds)])})"


def runs_note(facts: CeasefireFacts) -> str:
    """Return the sentence on where estimates come from."""
    return (
        f"Each estimate is the mean of {facts.runs} simulated cease-fires, and ± is "
        "the 95% margin of error of that simulation."
    )


def estimate_cells(facts: CeasefireFacts, regime: Regime) -> content.Estimates:
    """Return a regime's survival, risk and cost."""
    found = facts.measures(regime)
    return {
        "survival": cell("survival", found["survival"]),
        "war_risk": cell("war_risk", found["war_risk"]),
        "cost": cell("cost", found["cost"]),
    }


def small_amount(measure: str, level: float) -> SmallAmount:
    """Return what is small for a change in a measure from some level."""
    return QUANTITIES[MEASURES[measure]].small_amount(level)
