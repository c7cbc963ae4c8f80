"""Choose the few comparisons that the result of an exhibit states. ``answer.csv`` lists each of them."""

from __future__ import annotations

from collections.abc import Sequence
from itertools import chain, permutations, zip_longest
from statistics import fmean

from analysis.estimation.factorial import Effect, Factorial, extremes

MOST_LINES = 4
MOST_RIVALS = 12
"""The most frameworks of which ``answer.csv`` compares all pairs."""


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
    if _has_many_frameworks(factorial, factor):
        return effects_of_best(factorial, factor, cases)
    ends = [level for level in declared.levels if level != start]
    return _strongest_first(
        extremes([effect for end in ends for effect in factorial.between(cases, start, end)])
    )


def _has_many_frameworks(factorial: Factorial, factor: int) -> bool:
    """Return whether a factor has more than two frameworks with a value, of which one is the best."""
    levels = {place[factor] for place in factorial.known}
    return (
        factorial.layout.factors[factor].key == "framework"
        and len(levels) > 2
        and bool(factorial.measure.better)
    )


def effects_of_best(factorial: Factorial, factor: int, cases: Sequence[Effect]) -> list[Effect]:
    """Return the change to the best other framework from the first, which is the plan, and then from the runner-up."""
    start = factorial.reference(factor)
    ranked = _ranked_levels(factorial, factor)
    best, runner_up, *_ = (level for level in ranked if level != start)
    effects = _strongest_first(extremes(factorial.between(cases, start, best)))
    if ranked[0] == start or (runner_up, best) not in rival_pairs(factorial):
        return effects
    return [*effects, *factorial.between(cases, runner_up, best)]


def rival_pairs(factorial: Factorial) -> list[tuple[int, int]]:
    """Return the ordered pairs of frameworks, besides the first, that an answer about frameworks alone may state."""
    factors = factorial.layout.factors
    if len(factors) != 1 or len(factors[0].levels) > MOST_RIVALS or not _has_many_frameworks(factorial, 0):
        return []
    return [*permutations((level for level in factors[0].levels if level != factorial.reference(0)), 2)]


def _ranked_levels(factorial: Factorial, factor: int) -> list[int]:
    """Return the levels of a factor at which the quantity has a value, the best on average first."""
    values: dict[int, list[float]] = {}
    for place, value in factorial.known.items():
        values.setdefault(place[factor], []).append(value)
    return sorted(values, key=lambda level: fmean(values[level]), reverse=factorial.measure.better != "lower")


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
