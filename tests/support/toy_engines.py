"""Engines with toy runs, for tests of sweeps; light, since every worker process loads this module."""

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
    """Has a name, as frameworks do."""

    name: str


@dataclass(frozen=True)
class Scenario:
    """Stands for a resolved scenario: its settings are all that it has."""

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


# -- runs with an effect that is known ----------------------------------------------------------------


def simulate(scenario: Scenario, seed: int, replication: int) -> dict[str, Any]:
    """Violence falls with reliability; one run in forty fails. Each run takes `PAUSE` seconds."""
    time.sleep(PAUSE)
    return simulate_at_once(scenario, seed, replication)


def simulate_at_once(scenario: Scenario, seed: int, replication: int) -> dict[str, Any]:
    """The same run without its pause."""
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
    """The same runs, many at once; a run that raises takes its chunk along."""
    rows = [simulate(scenario, seed, replication) for replication in replications]
    return {name: [row[name] for row in rows] for name in rows[0]}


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
    """Under observe-only violence is 10 + noise; the framework takes away a share that a parameter and a pair make.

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


# -- runs that end their process ----------------------------------------------------------------------


def poison(scenario: Any, seed: int, replications: range) -> dict[str, Any]:
    """One run ends its process."""
    if _bad(scenario, replications):
        os.kill(os.getpid(), signal.SIGKILL)
    return _survived([seed + replication / 8 for replication in replications])


def poison_for_all(scenario: Any, seed: int, replications: range) -> dict[str, Any]:
    """One run ends the Dask worker that watches over it as well; elsewhere it does nothing."""
    parent = multiprocessing.parent_process()
    watched = parent is not None and "dask_worker" in Path(f"/proc/{parent.pid}/cmdline").read_text()
    if _bad(scenario, replications) and watched:
        assert parent is not None and parent.pid is not None
        time.sleep(0.1)  # it takes a moment to eat a machine's memory
        os.kill(parent.pid, signal.SIGKILL)
        time.sleep(60)
    return _survived([seed + replication / 8 for replication in replications])


def _bad(scenario: Any, replications: range) -> bool:
    return BAD in replications and dict(scenario.settings).get("ladder.arm") == "reviews"
