"""Adapters for the classes and functions that held a briefing's estimates before it selected them from `Results`."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

import pandas as pd

from analysis.documents.briefing import assessment_file
from analysis.documents.briefing.answers import PosteriorMean
from analysis.documents.briefing.measurements import Key, Selection
from analysis.estimation.estimates import Estimate
from analysis.results import Results
from ceasefire.api.briefings import known_loopholes, loopholes
from ceasefire.compat.posterior import ADDED, PosteriorDraws
from experiments.designs.study import Study
from experiments.engines import custom_parties
from experiments.settings.scenario import Scenario

type Estimates = dict[Key, Estimate]
DRAWS = 250


class Measurements(Selection):
    """The estimates of a briefing by quantity, type of violator and case; use `Selection.from_results` instead."""

    def __init__(
        self, study: Study, estimates: Estimates, replays: Mapping[tuple[str, str], str] | None = None
    ) -> None:
        super().__init__(study, dict(estimates), replays or {})


def estimates_of(study: Study, runs: pd.DataFrame) -> Estimates:
    """Return the estimates that the completed runs of a briefing's study give."""
    points = {row["case"]: point for point, row in enumerate(study.rows())}
    implied: dict[str, Any] = {
        "status": "done",
        "framework": study.framework,
        "point": runs["case"].map(points),
    }
    whole = runs.assign(**{name: column for name, column in implied.items() if name not in runs})
    whole = whole.sort_values("replication", kind="stable")
    return Selection.from_results(Results.from_runs(study, whole)).estimates


class Assessment(assessment_file.Assessment):
    """The posterior draws and the loopholes of a scenario. A briefing now takes its estimates from its own runs."""

    def __init__(
        self, draws: PosteriorDraws | Mapping[str, Any] | None = None, loopholes: Sequence[str] | None = None
    ) -> None:
        super().__init__(draws.as_json() if isinstance(draws, PosteriorDraws) else draws, loopholes)

    @property
    def guesses(self) -> dict[str, PosteriorMean]:
        """The posterior means with their 90% intervals; empty for files that stored only the intervals."""
        draws = self.draws
        if draws is None or ADDED not in draws.values:
            return {}
        return {key: PosteriorMean(draws.best(key), draws.range(key)) for key in draws.values}


def _own_clauses(scenario: Scenario) -> bool:
    return bool(scenario.framework.tiers) or any(key.startswith("framework.") for key in scenario.settings)


def known_draws(scenario: Scenario) -> PosteriorDraws | None:
    """Return the precomputed posterior draws of a scenario, if the package has them."""
    from ceasefire.compat.likely import stored_gain

    gain = stored_gain(scenario, _own_clauses(scenario))
    return gain.draws() if gain else None


def posterior_draws(scenario: Scenario, size: int = DRAWS) -> PosteriorDraws | None:
    """Return the precomputed draws of a scenario, or simulate `size` draws; None for a party written in Python."""
    from ceasefire.compat.likely import Simulator

    if custom_parties(scenario.values):
        return None
    return known_draws(scenario) or Simulator(size).gain(scenario, _own_clauses(scenario)).draws()


def assessed(scenario: Scenario, draws: int = DRAWS) -> Assessment:
    """Return the posterior draws and the loopholes of a scenario."""
    known = known_loopholes(scenario)
    return Assessment(posterior_draws(scenario, draws), loopholes(scenario) if known is None else known)
