"""Toy engines for testing sweeps.

Every worker process loads its engine's module, so this one imports little. A test module would take seconds to load.
"""

from __future__ import annotations

import hashlib
import json
import multiprocessing
import os
import random
import signal
import time
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import numpy as np

from environment.errors import BadInput

PAUSE = 0.002  # seconds a run: kills fall into runs, into the storing and between
BAD = 7
"""The replication that ends its process in `poison` and `poison_for_all`, in the arm `reviews`."""


@dataclass(frozen=True)
class Framework:
    """A stand-in for a framework that has only a name."""

    name: str


@dataclass(frozen=True)
class Scenario:
    """A stand-in for a resolved scenario that has only a framework and settings."""

    framework: Framework
    settings: tuple[tuple[str, Any], ...]

    def canonical(self) -> dict[str, Any]:
        return {"framework": {"name": self.framework.name}, "parameters": dict(self.settings)}

    def digest(self) -> str:
        return hashlib.sha256(json.dumps(self.canonical(), sort_keys=True).encode()).hexdigest()


def resolve(framework: str, scenario: str, settings: dict[str, Any], days: float | None) -> Any:
    """Resolve a toy scenario.

    Raises
    ------
    BadInput
        The reliability is no probability.
    """
    if not 0 <= settings.get("reliability", 0) <= 1:
        raise BadInput("reliability", settings["reliability"], "0 to 1")
    return Scenario(Framework(framework), tuple(settings.items()))


def simulate(scenario: Scenario, seed: int, replication: int) -> dict[str, Any]:
    """Violence falls with reliability; one run in forty fails. Each run takes `PAUSE` seconds."""
    time.sleep(PAUSE)
    return simulate_at_once(scenario, seed, replication)


def simulate_at_once(scenario: Scenario, seed: int, replication: int) -> dict[str, Any]:
    """Return the result of `simulate` without sleeping."""
    draw = random.Random(f"{seed}/{replication}")
    level, luck = draw.gammavariate(2, 1), draw.random()
    settings = dict(scenario.settings)
    if luck < 0.025 and settings.get("ladder.arm") == "reviews":
        raise ArithmeticError(f"luck ran out in {__file__}")
    war = luck > 0.9 and scenario.framework.name != "observe-only"
    return {
        "violence": level * (1 - settings.get("reliability", 0) / 2),
        "days_survived": 100 if war else 365.0,
        "ending": "direct_war" if war else "survived",
    }


def simulate_many(scenario: Scenario, seed: int, replications: range) -> dict[str, Any]:
    """Call `simulate` for several replications. An error in one fails the whole batch."""
    rows = [simulate(scenario, seed, replication) for replication in replications]
    return {name: [row[name] for row in rows] for name in rows[0]}


def mixed_types(scenario: Scenario, seed: int, replication: int) -> dict[str, Any]:
    """Simulate a toy run with one integer outcome and one that is an integer only in early replications."""
    row = simulate_at_once(scenario, seed, replication)
    return row | {"cases": int(row["violence"]), "odd": 0 if replication < 60 else 0.5}


def clash(scenario: Scenario, seed: int, replication: int) -> dict[str, Any]:
    """An outcome with the name of a parameter."""
    return {"reliability": 1.0}


def broken(scenario: Scenario, seed: int, replication: int) -> dict[str, Any]:
    """Every run fails."""
    raise ArithmeticError("luck never came")


def constant_share(scenario: Any, seed: int, replications: range) -> dict[str, Any]:
    """Violence falls by the same share in every run."""
    left = 1 - dict(scenario.settings).get("reliability", 0) / 2
    return _survived([left] * len(replications))


def noisy_share(scenario: Any, seed: int, replications: range) -> dict[str, Any]:
    """Violence falls by about the same share in every run."""
    left = 1 - dict(scenario.settings).get("reliability", 0) / 2
    luck = [random.Random(f"{scenario}/{replication}").random() for replication in replications]
    return _survived([left * (1 + x) for x in luck])


def interacting(scenario: Scenario, seed: int, replications: range) -> dict[str, Any]:
    """Simulate violence of about 10 with monitoring only, reduced by reliability and by an interaction.

    More of `verification.success` brings violence where `war.intensity` is above 2, and takes some away elsewhere.
    """
    settings = dict(scenario.settings)
    reliability = settings.get("reliability", 0.0)
    war, success = settings.get("war.intensity", 1.0), settings.get("verification.success", 0.5)
    noise = np.array([np.random.default_rng([seed, k]).normal(0, 1, 2) for k in replications])
    base = 10 + noise[:, 0]
    level = base * (1 - reliability) + 0.5 * noise[:, 1] + 2
    level = level + np.where(war > 2, 2.0, -0.5) * (success - 0.5)
    control = scenario.framework.name == "observe-only"
    return _survived(base if control else level) | {
        "war_risk": np.zeros(len(noise)) if control else np.full(len(noise), 0.02 * war)
    }


def _survived(violence: Any) -> dict[str, Any]:
    size = len(violence)
    return {"violence": violence, "days_survived": [365.0] * size, "ending": ["survived"] * size}


def poison(scenario: Any, seed: int, replications: range) -> dict[str, Any]:
    """Kill the worker process at replication `BAD`."""
    if _bad(scenario, replications):
        os.kill(os.getpid(), signal.SIGKILL)
    return _survived([seed + replication / 8 for replication in replications])


def poison_for_all(scenario: Any, seed: int, replications: range) -> dict[str, Any]:
    """Kill the supervising Dask worker at replication `BAD`. Outside Dask, the run succeeds."""
    parent = multiprocessing.parent_process()
    watched = parent is not None and "dask_worker" in Path(f"/proc/{parent.pid}/cmdline").read_text("utf-8")
    if _bad(scenario, replications) and watched:
        assert parent is not None and parent.pid is not None
        time.sleep(0.1)  # it takes a moment to eat a machine's memory
        os.kill(parent.pid, signal.SIGKILL)
        time.sleep(60)
    return _survived([seed + replication / 8 for replication in replications])


def _bad(scenario: Any, replications: range) -> bool:
    return BAD in replications and dict(scenario.settings).get("ladder.arm") == "reviews"
