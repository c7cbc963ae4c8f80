"""What a briefing says besides its stored runs: best guesses with likely ranges, and the loopholes that are left."""

from __future__ import annotations

import json
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any

from analysis.documents.printed_answer import Shown, shown_draws
from analysis.likely import ADDED, DRAWS, PosteriorDraws, Simulator, stored_gain
from environment.errors import BadInput
from environment.package_names import former_names
from experiments.engines import custom_parties

if TYPE_CHECKING:
    from experiments.scenario import Scenario

MARK = "Loophole: "


@dataclass(frozen=True)
class Assessment:
    """How sure a briefing is, and what an optimal violator would make of the framework.

    Parameters
    ----------
    draws
        Of the posterior; None where they were not simulated.
    loopholes
        In sentences; None where the framework was not solved.
    """

    draws: PosteriorDraws | None = None
    loopholes: Sequence[str] | None = None

    @property
    def guesses(self) -> dict[str, Shown]:
        """By the keys of `analysis.guesses.Gain.guesses`; none from earlier versions, which stored ranges alone."""
        draws = self.draws
        if draws is None or ADDED not in draws.values:
            return {}
        return shown_draws(draws)

    def as_json(self) -> dict[str, Any]:
        """As plain values, from which `read` makes the same again."""
        return {"draws": self.draws and self.draws.as_json(), "loopholes": self.loopholes}

    @classmethod
    def read(cls, text: str) -> Assessment:
        """From the text of its file."""
        values: Mapping[str, Any] = json.loads(text)
        return cls(values["draws"] and PosteriorDraws.read(values["draws"]), values["loopholes"])


def _own_clauses(scenario: Scenario) -> bool:
    """As in ``ceasefire compare``, a framework without tiers stands beside the plan's monitors, if unchanged."""
    return bool(scenario.framework.tiers) or any(key.startswith("framework.") for key in scenario.settings)


def known_draws(scenario: Scenario) -> PosteriorDraws | None:
    """The draws of a scenario that are part of the package."""
    gain = stored_gain(scenario, _own_clauses(scenario))
    return gain.draws() if gain else None


def posterior_draws(scenario: Scenario, size: int = DRAWS) -> PosteriorDraws | None:
    """All stored draws of a scenario, or `size` simulated ones; None for a party in plain Python."""
    if custom_parties(scenario.values):
        return None
    return known_draws(scenario) or Simulator(size).gain(scenario, _own_clauses(scenario)).draws()


def loopholes(scenario: Scenario) -> list[str] | None:
    """How an optimal violator gets round a framework, in sentences; None where it cannot be solved exactly."""
    from analysis.solvers.exact.iteration import NotSolved
    from analysis.solvers.exact.solution import solve
    from analysis.solvers.exact.solution_text import policy_sentences
    from experiments.compose import compose
    from experiments.reduced import reduced

    try:
        small = reduced(scenario.framework, _own(scenario))
        solution = solve(small.world, compose(small, keep_log=False).parties.responders, coarse=True)
        texts = policy_sentences(solution)
    except (BadInput, NotSolved):
        return None
    ways = [text.removeprefix(MARK) for text in texts if text.startswith(MARK)]
    return [way[0].upper() + way[1:] for way in ways]


def _own(scenario: Scenario) -> dict[str, Any]:
    """What a scenario sets besides its framework."""
    return {key: value for key, value in scenario.settings.items() if not key.startswith("framework.")}


__getattr__ = former_names(__name__)
