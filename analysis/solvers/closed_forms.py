"""The closed forms beside a simulation: the reliability from which an attack through the last tier stops paying."""

from __future__ import annotations

import dataclasses
import itertools
import math
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from functools import cache, partial
from pathlib import Path
from typing import TYPE_CHECKING, Any

from scipy.optimize import brentq
from scipy.special import ndtr

from agents.choice import by_gravity, promptness
from agents.ladder import due_on_clock
from agents.leadership import Leadership
from agents.reliability import full_probabilities
from agents.weighing import OWN, Beliefs
from analysis.quantities import RELIABILITY, varies_reliability
from environment.compiled_scenario import MAX_TIERS, RUSSIA, World
from environment.parameters import patched
from environment.parties import Situation
from environment.rules.draws import HOUR
from environment.rules.incidents import RUSSIA_MAJORANT, opportunity_rate
from experiments.compiled import delivery_probabilities, live_run
from experiments.running.progress import if_long
from experiments.scenario import Scenario
from experiments.storage.checksums import describe_damage, scan_ledger
from experiments.what_ifs import is_what_if, refuse_what_ifs

if TYPE_CHECKING:
    from experiments.study import Study


# -- The closed form beside the simulation: at which reliability it stops paying to attack through the last tier --
#
# Just before the last tier is due, with the breach confirmed and the earlier tiers delivered, a rational
# violator carries an expanded attack on iff the exact value of the rest of the perceived ladder (R19; the last
# rung of the escalation ladder) exceeds that of stopping. In each sector that gives the value of an opportunity
# above which it carries on; the log-normal distribution of values then gives, in closed form, the share of the
# opportunities that would be carried through if nobody answered and that are now broken off. The threshold r*
# is the reliability at which that share is one half. (That an attack of a day or two pays below the last tier
# is another matter: it is the loophole of a ladder, and the simulation shows what it costs.) As in the simulation,
# the violator expects measures in proportion to the force that arrives and fights, and discounts for delay. The value
# of the attack is the one at its launch (`opportunities.surprise` is left out).

EXPANDED = 5
HALF = 0.5
LOWEST, HIGHEST = math.exp(-6.0), math.exp(6.0)
"""Range of an opportunity's value in which the critical value is looked for."""
NEAR = 0.01
"""How far from a guess a threshold is looked for first."""


class StandaloneRussia:
    """Russia's leadership before anything has happened, without a Mesa model."""

    table, place = Leadership.table, RUSSIA
    record, shown = Leadership.record, Leadership.shown
    cost, expected_delay, review_values, weighs_review = (
        Leadership.cost,
        Leadership.expected_delay,
        Leadership.review_values,
        Leadership.weighs_review,
    )

    def __init__(self, scenario: Scenario) -> None:
        self.world, self.model = scenario.world, self
        self.live = live_run(scenario, seed=1, replication=0, keep_log=False)
        self.beliefs = Beliefs(self, OWN, delivery_probabilities(scenario)[RUSSIA])


def _rational_russia(scenario: Scenario, reliability: float | None) -> StandaloneRussia:
    refuse_what_ifs(scenario.values, "the closed form has one reliability for all partners and all days")
    changes: dict[str, object] = {"rules.russia": "rational", "ladder.arm": "full"}
    changes |= {"beliefs.stance": 0, "response.to_war": 0}  # tables that this decision does not read
    if reliability is not None:
        changes["reliability"] = reliability
    scenario = dataclasses.replace(scenario, values=patched(scenario.values, changes))
    return StandaloneRussia(scenario)


def advantage_of_persisting(russia: Any, sector: int, value: float) -> float:
    """What carrying an expanded attack into the last tier is worth to a rational Russia over stopping, in utility.

    Parameters
    ----------
    russia
        Russia's leadership in a model, or its rules alone (`StandaloneRussia`).
    sector
        Index of the sector.
    value
        m, the value of the opportunity.

    Returns
    -------
    float
        With the force fully deployed; above 0 it carries on.
    """
    tiers = russia.world.tiers
    last = tiers.size - 1
    _, hours = due_on_clock(False, tiers.trigger[last], tiers.opens[last] / HOUR, float(tiers.expected[last]))

    def rest(came: int) -> float:
        """V: going on over stopping once the last tier came (1) or will not come (2)."""
        seen = tuple(1 if k < last else came if k == last else 0 for k in range(MAX_TIERS))
        situation = Situation(
            *(hours, sector, EXPANDED, value, hours, hours, True, seen, 1.0, True, 1.0, 1.0, 0.0),
            attack=hours,
        )
        stop, persist, _ = russia.review_values(situation)
        return float(persist - stop)

    believed = russia.beliefs.expected(last, 0.0, 1.0, True)
    late = tiers.opens[last] / HOUR + russia.expected_delay(last, 0.0) - hours
    p = by_gravity(believed, float(russia.record["graver"][last, EXPANDED]))
    p *= promptness(late, russia.world.p.beliefs_delay_discount)
    cost = russia.cost(last)
    kind = russia.record["kinds"][0]
    risk, war = float(kind["plan"]["risk"][last, EXPANDED]), float(kind["war"])
    # Not max(0, V) in the second branch: the sign is the same, and at p = 0 it still says where V turns positive.
    came = (1.0 - risk) * max(0.0, rest(1)) + risk * war - cost
    return float(p * came + (1.0 - p) * rest(2))


def critical_values(scenario: Scenario, reliability: float | None = None) -> list[float]:
    """Value of an opportunity above which an attack is carried on, by sector; infinite where it never is.

    Parameters
    ----------
    scenario
        The scenario.
    reliability
        r at every tier; None keeps the scenario's own.
    """
    russia: Any = _rational_russia(scenario, reliability)
    halting = russia.record["halting"].tolist()  # all that sectors differ in, once a breach is confirmed
    known = {rate: _critical_value(russia, halting.index(rate)) for rate in set(halting)}
    return [known[rate] for rate in halting]


def _critical_value(russia: Any, sector: int) -> float:
    gain = cache(partial(advantage_of_persisting, russia, sector))  # the search asks for both ends again
    if gain(HIGHEST) <= 0.0:
        return math.inf
    if gain(LOWEST) >= 0.0:
        return 0.0
    return float(brentq(gain, LOWEST, HIGHEST, rtol=1e-10))  # straight lines joined: few steps


def tempting_rate(world: World, critical: list[float]) -> float:
    """Opportunities a day, at full readiness, whose value exceeds the critical one of its sector."""
    p = world.p
    total = 0.0
    for sector, least in enumerate(critical):
        force = world.force[RUSSIA][sector]
        rate = opportunity_rate(
            p.opportunities_russia_per_day,
            world.salience[sector],
            force,
            1.0,
            p.opportunities_floor,
            RUSSIA_MAJORANT,
        )
        scale, sigma = world.salience[sector] * force, p.opportunities_value_sigma
        if least <= 0.0:
            total += rate
        elif least < math.inf:
            total += rate * _tail(math.log(least / scale), sigma)
    return total


def _tail(log_ratio: float, sigma: float) -> float:
    """P(m > critical) for log m normal with mean -sigma^2/2 about the sector's scale."""
    if sigma <= 0.0:
        return 1.0 if log_ratio < 0.0 else 0.0
    return float(ndtr(-(log_ratio + 0.5 * sigma * sigma) / sigma))


def share_deterred(scenario: Scenario, reliability: float | None = None) -> float:
    """Share of the attacks otherwise carried through that a rational violator breaks off before the last tier.

    Parameters
    ----------
    reliability
        r at every tier; None keeps the scenario's own.

    Returns
    -------
    float
        0 to 1; 0 at r = 0 by construction; nan where none would be carried through.
    """
    alone = _carried_through(scenario, 0.0)
    return 1.0 - _carried_through(scenario, reliability) / alone if alone > 0.0 else math.nan


def _carried_through(scenario: Scenario, reliability: float | None) -> float:
    """Attacks a day that are carried into the last tier; solved once for each reliability."""
    known: dict[float | None, float] = scenario.cached_results.setdefault("carried through", {})
    if reliability not in known:
        known[reliability] = tempting_rate(scenario.world, critical_values(scenario, reliability))
    return known[reliability]


def reliability_threshold(scenario: Scenario, guess: float | None = None) -> float | None:
    """r*, the reliability at which half of those attacks are broken off; None if there is none.

    Parameters
    ----------
    scenario
        The scenario; its own reliability is left out of account.
    guess
        Where to look first: the threshold of a similar scenario.
    """
    if not scenario.framework.tiers:
        return None

    def beyond_half(r: float) -> float:
        return share_deterred(scenario, r) - HALF

    low, high = (0.0, 1.0) if guess is None else (max(0.0, guess - NEAR), min(1.0, guess + NEAR))
    if not beyond_half(high) > 0.0:
        low, high = high, 1.0
    elif beyond_half(low) > 0.0:
        low, high = 0.0, low
    return float(brentq(beyond_half, low, high, xtol=1e-7)) if beyond_half(high) > 0.0 else None


def threshold_sentence(scenario: Scenario, threshold: float | None) -> str:
    """The threshold in words."""
    if not scenario.framework.tiers:
        return "Closed form: there is no tier to stop for."
    top = share_deterred(scenario, 1.0)
    if math.isnan(top):
        return "Closed form: no attack would be carried through even if nobody answered."
    who = "rational violator, breach confirmed, earlier tiers delivered, force deployed"
    if threshold is None:
        return f"Closed form: even at r = 1 only {top:.0%} of attacks are broken off before the last tier ({who})."
    return (
        f"Closed form: from r* = {threshold:.3f} on, half of the attacks that would be carried through are "
        f"broken off before the last tier; {top:.0%} at r = 1 ({who})."
    )


def tier_probabilities(scenario: Scenario) -> tuple[float, ...]:
    """R_k of every tier: probability that a substantial force arrives in time, at full deployment."""
    return delivery_probabilities(scenario)[RUSSIA].full


# -- What stands beside the simulation of a study: its closed forms --

THRESHOLDS = "thresholds.csv"
MOST_MAPPED = 400  # design points of a map for which thresholds are solved


@dataclass(frozen=True)
class ClosedForms:
    """The closed forms beside the simulation: threshold of r, and R_k per design point.

    Parameters
    ----------
    thresholds
        By design point its own threshold, where reliability is varied together with one other number.
    """

    threshold: float | None
    strengths: Mapping[int, tuple[float, ...]]
    sentence: str = ""
    thresholds: Mapping[int, float | None] = field(default_factory=dict)

    def files(self) -> dict[str, bytes]:
        """What a results folder keeps, by name: the thresholds of a map, which take long to solve."""
        rows = "".join(f"{point},{'' if r is None else repr(r)}\n" for point, r in self.thresholds.items())
        return {THRESHOLDS: f"point,threshold\n{rows}".encode()} if rows else {}

    def second_tier(self, study: Study) -> list[tuple[float, float]]:
        """Reliability against R_2, where reliability is what is varied and there is a second tier."""
        if not varies_reliability(study):
            return []
        rows = [(row[RELIABILITY], self.strengths.get(index, ())) for index, row in enumerate(study.rows())]
        return [(float(value), ranks[1]) for value, ranks in rows if len(ranks) > 1]


def _stored_thresholds(folder: Path) -> dict[int, float | None]:
    entry = scan_ledger(folder).entries.get(THRESHOLDS)
    if entry is None or describe_damage(folder, entry):
        return {}
    rows = (line.split(",") for line in (folder / THRESHOLDS).read_text("utf-8").splitlines()[1:])
    return {int(point): float(r) if r else None for point, r in rows}


class _Strengths(Mapping[int, tuple[float, ...]]):
    """R_k by design point, each computed when it is asked for: most outputs show none."""

    def __init__(self, scenarios: Sequence[Scenario]) -> None:
        self._points = range(len(scenarios))
        self._at = cache(lambda index: full_probabilities(dataclasses.replace(scenarios[index]).world))

    def __getitem__(self, index: int) -> tuple[float, ...]:
        if index not in self._points:
            raise KeyError(index)
        return self._at(index)

    def __iter__(self) -> Iterator[int]:
        return iter(self._points)

    def __len__(self) -> int:
        return len(self._points)


def closed_forms(study: Study, scenarios: Sequence[Scenario], folder: Path | None = None) -> ClosedForms:
    """The closed forms for the scenarios of a study's design points; thresholds that its folder has are read."""
    strengths = _Strengths(scenarios)
    if RELIABILITY in study.varied() and len(study.varied()) <= 2 and _has_what_ifs(scenarios):
        sentence = "Closed form: there is none with settings for single states or scheduled changes."
        return ClosedForms(None, strengths, sentence)
    # One threshold can be stated only where nothing but reliability changes it from row to row.
    if study.varied() != (RELIABILITY,):
        stored = _stored_thresholds(folder) if folder else {}
        return ClosedForms(None, strengths, thresholds=stored or map_thresholds(study, scenarios))
    threshold = reliability_threshold(scenarios[0])
    return ClosedForms(threshold, strengths, threshold_sentence(scenarios[0], threshold))


def _has_what_ifs(scenarios: Sequence[Scenario]) -> bool:
    first = itertools.islice(scenarios, MOST_MAPPED)
    return any(is_what_if(key) for scenario in first for key in scenario.values)


def map_thresholds(study: Study, scenarios: Sequence[Scenario]) -> dict[int, float | None]:
    """The closed-form threshold at every design point of a map over reliability and another number.

    It does not depend on the point's own reliability, so it is solved once for each value of the other.
    """
    varied = study.varied()
    if RELIABILITY not in varied or len(varied) != 2 or study.size() > MOST_MAPPED:
        return {}
    other = varied[1 - varied.index(RELIABILITY)]
    points = {repr(row[other]): index for index, row in enumerate(study.rows())}
    todo = if_long(points.items(), "solving thresholds", "threshold", many=4)
    known, last = {}, None
    for value, index in todo:
        last = known[value] = reliability_threshold(scenarios[index], last)
    return {index: known[repr(row[other])] for index, row in enumerate(study.rows())}
