"""Simplified scenarios in which the model has analytical results, and the `Oracle` class that checks one.

A result is either a deterministic threshold, found by bisection, or a frequency with a known standard error.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from typing import Any, NamedTuple

import numpy as np
import pytest
from numpy.typing import NDArray

from environment.data import tables
from environment.parameters import level_names
from environment.parties import Situation
from experiments.settings.scenario import Scenario, resolve

type Settings = Mapping[str, Any]
type Columns = Mapping[str, Any]
type Floats = NDArray[np.float64]

SEED = 71
ERROR = 0.02
"""The relative error that every check must be able to detect."""
BAND, POWER = 4.0, 8.0
"""Standard errors allowed between simulation and theory (p < 7e-5), and those in an error that must be detected."""
BUSY = 3
"""The sector (from 0) in which opportunities come most often."""
NEVER = 1e6


class Found(NamedTuple):
    """A value measured by simulation, with its relative error."""

    value: float
    error: float  # standard error as a share of the value, or half the bracket where chance has no part


@dataclass(frozen=True)
class World:
    """A framework with settings."""

    framework: str
    settings: Settings

    def scenario(self, **others: Any) -> Scenario:
        """Return the resolved scenario with extra settings, in whose names two underscores replace a dot."""
        more = {k.replace("__", "."): v for k, v in others.items()}
        return resolve(self.framework, settings={**self.settings, **more})

    def but(self, settings: Settings) -> World:
        """Return a copy with some settings changed."""
        return World(self.framework, {**self.settings, **settings})


@dataclass(frozen=True)
class Oracle:
    """An analytical result about the model, with the procedure that measures it by simulation.

    Parameters
    ----------
    name, says
        Its id in the literature or the specification, and what it says in one sentence.
    theory
        The quantity by the closed form.
    measure
        Measures the quantity, given a number of runs (0 if deterministic) and a relative error to plant.
    worlds
        Scenarios in which both engines must give identical logs.
    quick, full
        Sizes of the short form and of the one marked `verification`.
    sees
        The relative error that the short form detects; the full form detects `ERROR`.
    planted
        Whether `measure` can put the error into the engines' settings; where not, it is put into the theory alone.
    """

    name: str
    says: str
    theory: float
    measure: Callable[[int, float], Found]
    worlds: tuple[World, ...]
    quick: int = 0
    full: int = 0
    sees: float = ERROR
    planted: bool = True


def sizes(short: Any, full: Any) -> Any:
    """A statistical test at two values of its argument `size`: one marked slow, one marked verification."""
    both = [pytest.param(short, marks=pytest.mark.slow), pytest.param(full, marks=pytest.mark.verification)]
    return pytest.mark.parametrize("size", both)


def ladder(field: str, *values: float) -> dict[str, float]:
    """Return settings that give one parameter a value for each of the five violation levels."""
    return {f"ladder.{level}.{field}": v for level, v in zip(level_names(), values, strict=True)}


STILL: dict[str, Any] = {
    "rules.russia": "persist",
    "rules.ukraine": "persist",
    "background.russia_per_day": 0,
    "background.ukraine_per_day": 0,
    "background.flare_up_events": 400,
    "opportunities.russia_per_day": 0,
    "opportunities.ukraine_per_day": 0,
    "opportunities.value_sigma": 0,
    "opportunities.opening": 0,
    "opportunities.surprise": 0,
    "false_alarm.per_year": 0,
    "truce.recommitments_per_year": 0,
    "truce.restraint": 0,
    "truce.attention": 0,
    "us.changes_per_year": 0,
    "us.returns_per_year": 0,
    "readiness.initial": 1,
    "readiness.wear": 0,
    "tension.gain": 0,
    "endings.review_days": 3650,
    "endings.collapse_hours": 8760,
    "halting.by_ukraine": 0,
    "halting.by_russia": 0,
    "halting.self_defence": 0,
    "war.per_exchange": 0,
    "monitoring.night": 1,
    "monitoring.jamming_effect": 0,
    "monitoring.national_means": 1,
    "monitoring.watch_delay_hours": 0,
    "monitoring.level_error": 0,
    "verification.delay_hours": 0,
    "verification.success": 1,
    "verification.quality": 1,
    "verification.attempts": 1,
    "verification.continues": 0,
    "attribution.commission.dispute": 0,
    "attribution.commission.success": 1,
    "cohesion.in_step": 0,
    "cohesion.will": 0,
    "cohesion.will_spread": 0,
    "cohesion.exposure": 0,
    "cohesion.solidarity": 0,
    "cohesion.fatigue": 0,
    "cohesion.fatigue_per_month": 0,
    # Under these earlier rules, the one state of `tier` stands for all partners, with the measures' full effect.
    "response.by_measure": 0,
    "response.by_strength": 0,
    "response.asks_again": 0,
    "response.fights": 1,
    "response.fights_no_troops": 1,
    "response.fights_usa": 1,
    "response.severity": 0,
    "response.record": 0,
    "response.doubt": 0,
    "response.backing": 0,
    "response.effort_fatigue": 0,
    "response.without_us": 1,
    "response.preagreed_minimum_hours": 0,
    "response.preagreed_mean_hours": 0,
    "beliefs.delay_discount": 0,
    "beliefs.strength": NEVER,
    "beliefs.half_life_days": NEVER,
    "planning.last_review_hours": 24,
    "planning.tail_hours": 0,
    "payoff.collapse": 0,
    "payoff.peace_russia": 0,
    "payoff.peace_at_start": 1,
    "payoff.beside_attack": 0,
    "payoff.beside_incursion": 0,
    "framework.breach.materiality": 0.01,
    "framework.case.quiet_hours": 1,
    **ladder("attributability", 1, 1, 1, 1, 1),
    **ladder("detectability", 1, 1, 1, 1, 1),
    **ladder("exposure", 0, 0, 0, 0, 0),
    **ladder("forgone", 0, 0, 0, 0, 0),
    **ladder("loss", 0, 0, 0, 0, 0),
    **ladder("gain", 0, 0, 0, 0, 0),
}
"""Settings that switch off all spontaneous events and make detection and attribution immediate and certain."""

IN_PLACE: dict[str, Any] = {"framework.deployment.half_life_days": 0}


def tier(number: int, trigger: str, hour: float, measures: tuple[str, ...], **others: Any) -> dict[str, Any]:
    """Return the settings of a tier in which, by default, one state responds at the given hour."""
    plain = {
        "trigger": trigger,
        "opens_hours": hour,
        "expected_hours": hour,
        "deadline_hours": max(hour, 24.0),
        "called": ["GBR"],
        "decision": "each",
        "preparation": "pre-agreed",
        "required_strength": 1,
        "measures.Russia": list(measures),
    }
    return {f"framework.tier_{number}.{k}": v for k, v in (plain | others).items()}


ONE_CHOICE: dict[str, Any] = {
    **STILL | IN_PLACE | tier(1, "breach", 24, ("sanctions",), deadline_hours=48),
    **ladder("gain", 1, 0, 0, 0, 0) | ladder("loss", 0, 1000, 1000, 1000, 1000),
    "framework.breach.materiality": 0.0,
    "reply.harm": 0,
}
"""Settings for `ONE_TIER` under which only one level pays and the only response is sanctions after a day."""


def situation(value: float, u: float = 0.5, **changes: Any) -> Situation:
    """Return a leadership's view of an opportunity, by default in a quiet sector."""
    plain = Situation(0.0, BUSY, 0, value, 0.0, 0.0, False, (0, 0, 0, 0), 1.0, True, 1.0, 1.0, u)
    return plain._replace(**changes)


def scripted(level: int, days: float) -> dict[str, Any]:
    """Return settings that script one violation at the start, in a random sector."""
    return {"script.level": level, "script.window_hours": 1, "scenario.days": days}


def worth_of(sector: int) -> float:
    """Value of an opportunity in a sector where values do not vary."""
    row = tables.sectors()[sector]
    return row.salience * math.sqrt(row.force_ratio)


def opportunity_rates(base: float) -> NDArray[np.float64]:
    """Russia's opportunities a day by sector, at full readiness."""
    return base * np.array([worth_of(k) for k in range(len(tables.sectors()))])
