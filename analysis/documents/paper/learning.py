"""The numbers and the table that the paper takes from ``ceasefire learn``."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from pathlib import Path

from analysis.documents.paper.plan import LEARNING
from analysis.estimate_table import MONITORING_ONLY, UKRAINE_ALONE
from analysis.named_numbers import NamedEstimate, name_of, number, printed
from analysis.quantities import HOLDS, QUIET
from analysis.solvers.learning.pipeline import (
    BOTH,
    BUILT_IN,
    FRAMEWORK,
    LEARNED,
    OBJECTIVES,
    UTILITY,
    WITH_WAR,
)
from analysis.solvers.learning.result import ESTIMATES, POLICIES, RUSSIAS, LearningResult
from analysis.tables import Table, text_table

ARMS = {MONITORING_ONLY: MONITORING_ONLY, UKRAINE_ALONE: UKRAINE_ALONE, FRAMEWORK: "the plan"}
GAIN, EDGE = "gain", "edge"
"""Keys for a learned policy's gain in utility: over the built-in agent, and over the other learned policy."""
COLUMNS = {
    HOLDS: "lasts a year, %",
    QUIET: "lasts and is quiet, %",
    "attacks": "major attacks per year",
    "war": "direct war per year, %",
    UTILITY: "Russia’s utility",
    GAIN: "gain from learning",
}
DIGITS = {"war": 3, UTILITY: 0, WITH_WAR: 0, GAIN: 0, EDGE: 0, "incursions": 1, "strikes": 1, "intensity": 3}
CONTRASTS = {"added": UKRAINE_ALONE, "gained": MONITORING_ONLY, "learning": BUILT_IN, "added-change": BOTH}
"""The baseline that is subtracted in each difference, keyed by the last part of the number's name."""


def learning_numbers(folder: Path) -> Iterator[NamedEstimate]:
    """Yield the stored estimates of ``ceasefire learn`` as numbers named ``learning.QUANTITY.RUSSIA.ARM``."""
    result = LearningResult.load(folder)
    places = {(arm, ""): arm for arm in ARMS} | {(FRAMEWORK, of): name for name, of in CONTRASTS.items()}
    for row in result.estimates.to_dict("records"):
        quantity, russia, arm, baseline = (row[key] for key in ("quantity", "russia", "arm", "baseline"))
        names = [(quantity, places[arm, baseline])] if (arm, baseline) in places else []
        if (quantity, baseline) == (OBJECTIVES.get(russia), BUILT_IN):
            names.append((GAIN, arm))
        if (quantity, baseline) == (WITH_WAR, LEARNED):
            names.append((EDGE, arm))
        what = f"{quantity} with {ARMS[arm]} and the {RUSSIAS[russia]} Russia"
        for key, place in names:
            yield number(
                name_of(LEARNING, key, russia, place), row["estimate"], low=row["low"], high=row["high"],
                digits=DIGITS.get(key, 2), runs=row["runs"], what=f"{what}, against {baseline}" if baseline else what,
                source=f"{ESTIMATES}: quantity={quantity}, russia={russia}, arm={arm}, baseline={baseline}",
            )  # fmt: skip
    runs = {"runs": result.row(HOLDS, BUILT_IN).runs, "search-runs": result.policies["search_runs"].max()}
    for key, count in runs.items():
        source = ESTIMATES if key == "runs" else POLICIES
        yield number(name_of(LEARNING, key), count, digits=0, what=f"{key} for each policy", source=source)


def learning_table(numbers: Mapping[str, NamedEstimate]) -> Table:
    """Return a table of outcomes against the built-in and the learned Russian policies, marking failed searches."""

    def text(key: str, russia: str, arm: str) -> str:
        if (key, russia) == (GAIN, BUILT_IN):
            return ""
        found = numbers[name_of(LEARNING, key, russia, arm)]
        form = "{percent} {percent_interval}" if COLUMNS[key].endswith("%") else "{text} {interval}"
        return form.format_map(printed(found)).rstrip() + ", search failed" * (
            key == GAIN and not found.low > 0
        )

    rows = (
        [words * (arm == MONITORING_ONLY), label, *(text(key, russia, arm) for key in COLUMNS)]
        for russia, words in RUSSIAS.items()
        for arm, label in ARMS.items()
    )
    return text_table(("Russia", "against", *COLUMNS.values()), "l" * (2 + len(COLUMNS)), rows)
