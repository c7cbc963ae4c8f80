"""Choose the few comparisons that the result of an exhibit states. ``answer.csv`` lists each of them."""

from __future__ import annotations

from collections.abc import Sequence
from itertools import chain, zip_longest

from analysis.estimation.factorial import Effect, Factorial, extremes

MOST_LINES = 4


def stated_effects(factorial: Factorial) -> list[Effect]:
    """Return the effects to state: each factor's strongest and, while there is room, the one that differs most from it.

    A ranking has its leaders instead.
    """
    if factorial.ranking:
        return [effects[0] for effects in factorial.stated]
    factors = dict.fromkeys(effects[0].factor for effects in factorial.stated)
    by_factor = [_effects_of(factorial, factor) for factor in factors]
    by_need = [effect for effect in chain(*zip_longest(*by_factor)) if effect]
    return [effect for effect in chain(*by_factor) if effect in by_need[:MOST_LINES]]


def _effects_of(factorial: Factorial, factor: int) -> list[Effect]:
    """Return the lowest and the highest change that a factor makes, the stronger first.

    A scale is compared from end to end, and any other factor from its first level to each other. The changes are
    averaged over other factors, unless one is the framework or clearly interacts with this one.
    """
    interacts = any(factor in (each.factor, each.other) for each in factorial.interactions)
    effects = [effect for effect in factorial.effects if effect.factor == factor]
    cases = [case for effect in effects for case in factorial.split(effect, by_case=interacts)]
    declared = factorial.layout.factors[factor]
    if declared.axis and not declared.has_reference:
        chosen = _strongest_first(extremes(cases))
        if any(effect.is_change or effect.turn is not None for effect in chosen):
            return chosen
        return [*_strongest_first(_inner_changes(factorial, cases))[:1], *chosen[:1]]
    start = factorial.reference(factor)
    ends = [level for level in declared.levels if level != start]
    return _strongest_first(
        extremes([effect for end in ends for effect in factorial.between(cases, start, end)])
    )


def _inner_changes(factorial: Factorial, cases: Sequence[Effect]) -> list[Effect]:
    """Return the clear changes from the start of the only scale to its inner values."""
    if len(factorial.layout.factors) > 1:
        return []
    [effect] = cases
    inner_levels = [level for level in effect.means if level not in (effect.start, effect.end)]
    changes = [change for end in inner_levels for change in factorial.between(cases, effect.start, end)]
    return [change for change in changes if change.is_change]


def _strongest_first(effects: Sequence[Effect]) -> list[Effect]:
    return sorted(effects, key=lambda effect: (effect.is_change, abs(effect.change.value)), reverse=True)
