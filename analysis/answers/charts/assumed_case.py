"""The title of the chart of survival by reliability, which gives the assumed case rather than the curve's ends."""

from __future__ import annotations

from analysis.answers.words.level_words import LevelWords
from analysis.effects.factorial import Factorial
from analysis.estimation.estimate_table import UKRAINE_ALONE
from analysis.estimation.reported import NOTHING
from analysis.wording.labels import RELIABILITY
from environment.support.formatting import format_percent


def assumed_reliability_finding(survival: Factorial, scope: str) -> str:
    """Return survival at the assumed reliability and with Ukraine alone as a clause; empty if either is unknown.

    `scope` names any framework other than the plan.
    """
    [factor] = survival.layout.factors
    if factor.key != RELIABILITY or factor.reported is None:
        return ""
    place = (factor.reported,)
    own = survival.estimates.get(place, NOTHING)
    alone = survival.baselines[UKRAINE_ALONE].get(place, NOTHING)
    if not (own.is_known and alone.is_known):
        return ""
    level = LevelWords(survival, scope).stating(format_percent(own.value))
    return (
        f"{level} at the partners' assumed reliability ({factor.labels[factor.reported]}), "
        f"compared with {format_percent(alone.value)} with {UKRAINE_ALONE}"
    )
