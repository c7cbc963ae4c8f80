"""Compute the reliability at which the last tier deters a rational violator from continuing a major attack.

The decision is taken just before the last tier is due, with the breach confirmed and the earlier tiers delivered. The
violator continues if that has a higher expected utility than stopping (R19), which defines a critical opportunity value
in each sector. Opportunity values are log-normal, so the share of attacks that are abandoned has a closed form. The
threshold r* is the reliability at which half of the attacks that would otherwise continue are abandoned.

As in the simulation, the violator expects measures in proportion to the force that arrives and fights, and discounts
them for delay. The attack keeps its value at launch (``opportunities.surprise`` is ignored). Short attacks that end
before the last tier may still pay; only the simulation measures those.
"""

from __future__ import annotations

import dataclasses
import itertools
import math
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from functools import cache, partial
from pathlib import Path
from typing import TYPE_CHECKING, Any, cast

from scipy.optimize import brentq
from scipy.special import ndtr

from agents.leadership import Leadership
from agents.reasoning.beliefs import OWN, Beliefs
from agents.reasoning.choice import by_gravity, promptness
from agents.reasoning.ladder import due_on_clock
from agents.reasoning.reliability import full_probabilities
from analysis.wording.labels import RELIABILITY, varies_reliability
from environment.engine.compiled_scenario import MAX_TIERS, RUSSIA, World
from environment.mesa_support.assignments import Assignments
from environment.parameters import patched
from environment.parties import Situation
from environment.rules.draws import HOUR
from environment.rules.incidents import RUSSIA_MAJORANT, opportunity_rate
from experiments.compiled import delivery_probabilities, live_run
from experiments.running.progress import if_long
from experiments.settings.scenario import Scenario
from experiments.settings.what_ifs import is_what_if, refuse_what_ifs
from experiments.storage.checksums import describe_damage, scan_ledger

if TYPE_CHECKING:
    from experiments.designs.study import Study


EXPANDED = 5
HALF = 0.5
LOWEST, HIGHEST = math.exp(-6.0), math.exp(6.0)
"""Bounds of the root search for the critical opportunity value."""
NEAR = 0.01
"""Half-width of the initial bracket around a guessed reliability threshold."""


class StandaloneRussia:
    """Russia's decision rules with its initial beliefs, usable without building a Mesa model."""

    table, place = Leadership.table, RUSSIA
    record, shown, _promptness = Leadership.record, Leadership.shown, Leadership._promptness
    cost, expects, expected_delay, review_values, weighs_review = (
        Leadership.cost,
        Leadership.expects,
        Leadership.expected_delay,
        Leadership.review_values,
        Leadership.weighs_review,
    )

    def __init__(self, scenario: Scenario) -> None:
        self.world, self.model = scenario.world, self
        self.live = live_run(scenario, seed=1, replication=0, keep_log=False)
        self.assignments = Assignments(self.world, self.live)
        self.beliefs = Beliefs(cast("Leadership", self), OWN, delivery_probabilities(scenario)[RUSSIA])


def _rational_russia(scenario: Scenario, reliability: float | None) -> StandaloneRussia:
    refuse_what_ifs(scenario.values, "the closed form has one reliability for all partners and all days")
    changes: dict[str, object] = {"rules.russia": "rational", "ladder.arm": "full"}
    changes |= {"beliefs.stance": 0, "response.to_war": 0}  # tables that this decision does not read
    if reliability is not None:
        changes["reliability"] = reliability
    scenario = dataclasses.replace(scenario, values=patched(scenario.values, changes))
    return StandaloneRussia(scenario)


def advantage_of_persisting(russia: Any, sector: int, value: float) -> float:
    """Return Russia's expected utility from continuing a major attack into the last tier, minus that of stopping.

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
        The difference when the force is fully deployed. Russia continues if it is positive.
    """
    tiers = russia.world.tiers
    last = tiers.size - 1
    _, hours = due_on_clock(False, tiers.trigger[last], tiers.opens[last] / HOUR, float(tiers.expected[last]))

    def rest(came: int) -> float:
        """Return the advantage of continuing once the last tier has responded (1) or has failed to (2)."""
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
    """Return each sector's opportunity value above which Russia continues an attack; infinite if it never does.

    Parameters
    ----------
    scenario
        The scenario.
    reliability
        The partners' reliability; None keeps the scenario's own.
    """
    russia: Any = _rational_russia(scenario, reliability)
    halting = russia.record["halting"].tolist()  # after confirmation, sectors differ only in this
    known = {rate: _critical_value(russia, halting.index(rate)) for rate in set(halting)}
    return [known[rate] for rate in halting]


def _critical_value(russia: Any, sector: int) -> float:
    gain = cache(partial(advantage_of_persisting, russia, sector))  # brentq evaluates both ends again
    if gain(HIGHEST) <= 0.0:
        return math.inf
    if gain(LOWEST) >= 0.0:
        return 0.0
    return float(brentq(gain, LOWEST, HIGHEST, rtol=1e-10))  # piecewise linear, so it converges quickly


def tempting_rate(world: World, critical: list[float]) -> float:
    """Return the daily rate of opportunities above their sector's critical value, at full readiness."""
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
    """Return the probability that a log-normal variable with mean 1 exceeds ``exp(log_ratio)``."""
    if sigma <= 0.0:
        return 1.0 if log_ratio < 0.0 else 0.0
    return float(ndtr(-(log_ratio + 0.5 * sigma * sigma) / sigma))


def share_deterred(scenario: Scenario, reliability: float | None = None) -> float:
    """Return the share of major attacks that a rational violator abandons because it expects the last tier.

    Parameters
    ----------
    reliability
        The partners' reliability; None keeps the scenario's own.

    Returns
    -------
    float
        The share among the attacks that would continue at zero reliability; NaN if there are none.
    """
    alone = _carried_through(scenario, 0.0)
    return 1.0 - _carried_through(scenario, reliability) / alone if alone > 0.0 else math.nan


def _carried_through(scenario: Scenario, reliability: float | None) -> float:
    """Return the daily rate of attacks that continue into the last tier, cached by reliability."""
    known: dict[float | None, float] = scenario.cached_results.setdefault("carried through", {})
    if reliability not in known:
        known[reliability] = tempting_rate(scenario.world, critical_values(scenario, reliability))
    return known[reliability]


def reliability_threshold(scenario: Scenario, guess: float | None = None) -> float | None:
    """Return the reliability r* at which half of all continuing major attacks are deterred, or None if none is.

    Parameters
    ----------
    scenario
        The scenario; its own reliability is ignored.
    guess
        A starting value for the search, such as the threshold of a similar scenario.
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
    """Return a sentence that reports the reliability threshold, or explains why there is none."""
    if not scenario.framework.tiers:
        return "Closed form: the framework has no tiers, so there is no reliability threshold."
    top = share_deterred(scenario, 1.0)
    if math.isnan(top):
        return "Closed form: no major attack would continue even without a response."
    who = "rational violator, breach confirmed, earlier tiers delivered, force deployed"
    if threshold is None:
        return (
            f"Closed form: even at full reliability, only {top:.0%} of major attacks are abandoned before the last "
            f"tier ({who})."
        )
    return (
        f"Closed form: at reliability r* = {threshold:.3f}, half of the major attacks that would otherwise continue "
        f"are abandoned before the last tier; at full reliability, {top:.0%} are ({who})."
    )


def tier_probabilities(scenario: Scenario) -> tuple[float, ...]:
    """Return each tier's probability (R_k) that a substantial force arrives in time, at full deployment."""
    return delivery_probabilities(scenario)[RUSSIA].full


THRESHOLDS = "thresholds.csv"
MOST_MAPPED = 400  # largest two-parameter grid for which thresholds are computed


@dataclass(frozen=True)
class ClosedForms:
    """Analytical results for a study: its reliability threshold and each tier's response probability.

    Parameters
    ----------
    thresholds
        The threshold at each design point, if the study varies reliability and one other parameter.
    """

    threshold: float | None
    strengths: Mapping[int, tuple[float, ...]]
    sentence: str = ""
    thresholds: Mapping[int, float | None] = field(default_factory=dict)

    def files(self) -> dict[str, bytes]:
        """Return the CSV file of thresholds by design point, which is saved because it is slow to compute."""
        rows = "".join(f"{point},{'' if r is None else repr(r)}\n" for point, r in self.thresholds.items())
        return {THRESHOLDS: f"point,threshold\n{rows}".encode()} if rows else {}

    def second_tier(self, study: Study) -> list[tuple[float, float]]:
        """Return pairs of reliability and the second tier's response probability, for a sweep over reliability."""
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
    """A lazy mapping from each design point to the response probabilities of its tiers."""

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
    """Return the analytical results for a study's design points, reusing thresholds saved in `folder`."""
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
    """Return the reliability threshold at each point of a grid over reliability and one other parameter.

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
