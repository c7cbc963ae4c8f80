"""The numbers and the table that the paper takes from ``ceasefire learn``."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import replace
from pathlib import Path

from analysis.estimation.estimate_table import MONITORING_ONLY, UKRAINE_ALONE
from analysis.estimation.quantities import ONE_YEAR_SURVIVAL
from analysis.formats.tables import Table, text_table
from analysis.wording.named_numbers import NamedEstimate, name_of, number, printed
from ceasefire.publishing.paper.plan import LEARNING
from ceasefire.solvers.learning.pipeline import (
    BEST,
    BOTH,
    BUILT_IN,
    FRAMEWORK,
    PAYOFF,
    PAYOFF_WITH_WAR,
    PROFILE,
    SHORTFALL,
    UTILITY,
    WITH_WAR,
)
from ceasefire.solvers.learning.result import ESTIMATES, RUSSIAS, LearningResult

ARMS = {MONITORING_ONLY: MONITORING_ONLY, UKRAINE_ALONE: UKRAINE_ALONE, FRAMEWORK: "the plan"}
GAIN = "gain"
"""The key for a learned policy's gain in its objective over the built-in agent."""
COLUMNS = {
    ONE_YEAR_SURVIVAL: "lasts a year, %",
    "attacks": "major attacks per year",
    "war": "direct war per year, %",
    UTILITY: "Russia’s utility",
    GAIN: "gain from learning",
}
DIGITS = {"war": 3, UTILITY: 0, WITH_WAR: 0, GAIN: 0, "incursions": 1, "strikes": 1, "intensity": 3}
DIGITS |= {PAYOFF: 0, PAYOFF_WITH_WAR: 0, SHORTFALL: 3}
POLICY_WORDS = (
    {name: f"the {words} Russia" for name, words in RUSSIAS.items()}
    | {
        name: f"the learned Russia with a weight of {weight:g} on a collapse"
        for name, weight in PROFILE.items()
    }
    | {BEST: "the learned Russia with its best weight on a collapse"}
)
CONTRASTS = {"added": UKRAINE_ALONE, "gained": MONITORING_ONLY, "learning": BUILT_IN, "added-change": BOTH}
"""The baseline that is subtracted in each difference, keyed by the last part of the number's name."""


def learning_numbers(folder: Path) -> Iterator[NamedEstimate]:
    """Yield the stored estimates of ``ceasefire learn`` as numbers named ``learning.QUANTITY.RUSSIA.ARM``.

    ``learning.least.WHAT`` and ``learning.most.WHAT`` are the extremes over the weights on a collapse: of survival in
    an arm, of the partners' contribution (``added``), and of the ``shortfall`` in any arm.
    """
    result = LearningResult.load(folder)
    numbers = {each.name: each for each in _stored_numbers(result)}
    yield from numbers.values()
    if not result.has_profile:
        return
    groups = {
        place: [name_of(LEARNING, ONE_YEAR_SURVIVAL, name, place) for name in PROFILE]
        for place in (*ARMS, "added")
    }
    groups[SHORTFALL] = [name_of(LEARNING, SHORTFALL, name, arm) for name in PROFILE for arm in ARMS]
    for what, names in groups.items():
        ranked = sorted((numbers[name] for name in names), key=lambda each: (not each.is_known, each.value))
        yield replace(ranked[0], name=name_of(LEARNING, "least", what))
        yield replace(ranked[-1], name=name_of(LEARNING, "most", what))


def _stored_numbers(result: LearningResult) -> Iterator[NamedEstimate]:
    objectives = result.objectives | {BEST: PAYOFF}
    places = {(arm, ""): arm for arm in ARMS} | {(FRAMEWORK, of): name for name, of in CONTRASTS.items()}
    for row in result.estimates.to_dict("records"):
        quantity, russia, arm, baseline = (row[key] for key in ("quantity", "russia", "arm", "baseline"))
        names = [(quantity, places[arm, baseline])] if (arm, baseline) in places else []
        if (quantity, baseline) == (objectives.get(russia), BUILT_IN):
            names.append((GAIN, arm))
        what = f"{quantity} with {ARMS[arm]} and {POLICY_WORDS[russia]}"
        for key, place in names:
            yield number(
                name_of(LEARNING, key, russia, place),
                row["estimate"],
                low=row["low"],
                high=row["high"],
                digits=DIGITS.get(key, 2),
                runs=row["runs"],
                what=f"{what}, against {baseline}" if baseline else what,
                source=f"{ESTIMATES}: quantity={quantity}, russia={russia}, arm={arm}, baseline={baseline}",
            )


def learning_table(numbers: Mapping[str, NamedEstimate]) -> Table:
    """Return a table of outcomes against the built-in and the learned Russian policies, marking failed searches."""

    def text(key: str, russia: str, arm: str) -> str:
        if (key, russia) == (GAIN, BUILT_IN):
            return ""
        found = numbers[name_of(LEARNING, key, russia, arm)]
        form = "{percent} {percent_interval}" if COLUMNS[key].endswith("%") else "{text} {interval}"
        estimate = form.format_map(printed(found)).rstrip()
        if key == GAIN and not found.low > 0:
            return f"{estimate}, search failed"
        return estimate

    rows = (
        [words if arm == MONITORING_ONLY else "", label, *(text(key, russia, arm) for key in COLUMNS)]
        for russia, words in RUSSIAS.items()
        for arm, label in ARMS.items()
    )
    return text_table(("Russia", "against", *COLUMNS.values()), "l" * (2 + len(COLUMNS)), rows)
