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
from dataclasses import dataclass
from functools import cache, partial
from typing import TYPE_CHECKING, Any, cast

from scipy.optimize import brentq
from scipy.special import ndtr

from agents.leadership import Leadership
from agents.reasoning.belief_view import Beliefs
from agents.reasoning.beliefs import OWN
from agents.reasoning.ladder import due_on_clock
from agents.reasoning.reliability import full_probabilities
from analysis.wording.labels import RELIABILITY, varies_reliability
from environment.engine.compiled_scenario import MAX_TIERS, RUSSIA, World
from environment.engine.what_ifs import BELIEVED, NOT_SET
from environment.mesa_support.assignments import Assignments
from environment.parameters import patched
from environment.parties import AT_START, CAME, COMING, WILL_NOT, Situation
from environment.rules.draws import HOUR
from environment.rules.incidents import RUSSIA_MAJORANT, opportunity_rate
from experiments.compiled import delivery_probabilities, live_run
from experiments.settings.scenario import Scenario, refuse_misjudgement
from experiments.settings.what_if_checks import refuse_what_ifs
from experiments.settings.what_ifs import is_what_if

if TYPE_CHECKING:
    from experiments.designs.study import Study


EXPANDED = 5
"""The level of violation of a major attack."""
HALF = 0.5
LOWEST, HIGHEST = math.exp(-6.0), math.exp(6.0)
"""Bounds of the root search for the critical opportunity value."""


class StandaloneRussia:
    """Russia's decision rules with its initial beliefs, usable without building a Mesa model."""

    # The rules are borrowed from `Leadership`, whose constructor needs a model.
    place = RUSSIA
    table = Leadership.table
    record = Leadership.record
    compiled_arguments = Leadership.compiled_arguments
    shown = Leadership.shown
    _promptness = Leadership._promptness
    cost = Leadership.cost
    expects = Leadership.expects
    expected_delay = Leadership.expected_delay
    review_values = Leadership.review_values
    weighs_review = Leadership.weighs_review

    def __init__(self, scenario: Scenario) -> None:
        self.world = scenario.world
        self.model = self  # this object also stands in for the model that the rules read
        self.live = live_run(scenario, seed=1, replication=0, keep_log=False)
        self.assignments = Assignments(self.world, self.live)
        self.beliefs = Beliefs(cast("Leadership", self), OWN, delivery_probabilities(scenario)[RUSSIA])


def _rational_russia(scenario: Scenario, reliability: float | None) -> StandaloneRussia:
    refuse_what_ifs(scenario.values, "the closed form has one reliability for all partners and all days")
    # It describes the first decision, before Russia has learned from any response.
    refuse_misjudgement(scenario.values, "Russia knows the partners' reliability in the closed form")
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
        The value of the opportunity.

    Returns
    -------
    float
        The difference when the force is fully deployed. Russia continues if it is positive.
    """
    tiers = russia.world.tiers
    last_tier = tiers.size - 1
    opening_hour = tiers.opens[last_tier] / HOUR
    _, hours = due_on_clock(False, tiers.trigger[last_tier], opening_hour, float(tiers.expected[last_tier]))

    def advantage_after(last_tier_status: int) -> float:
        """Return the advantage of continuing once the last tier has responded or has failed to."""
        situation = _ongoing_attack(sector, value, hours, _tier_statuses(last_tier, last_tier_status))
        stop, persist, _ = russia.review_values(situation)
        return float(persist - stop)

    response_chance = russia.expects(
        last_tier, hours=0.0, ramp=1.0, in_force=True, stance=AT_START, level=EXPANDED
    )
    advantage_if_present = advantage_after(CAME)
    # This term is not floored at 0. The result has the same sign either way, and the root search can still find where
    # the advantage turns positive if no response is expected.
    without_response = advantage_after(WILL_NOT)

    # The plan that has just been solved holds the effects of a response that is yet to come.
    kind = russia.record["kinds"][0]
    cost = float(kind["plan"]["cost"][last_tier])
    war_risk = float(kind["plan"]["risk"][last_tier, EXPANDED])
    with_response = (1.0 - war_risk) * max(0.0, advantage_if_present) + war_risk * float(kind["war"]) - cost
    return float(response_chance * with_response + (1.0 - response_chance) * without_response)


def _tier_statuses(last_tier: int, last_tier_status: int) -> tuple[int, ...]:
    """Return the status of every tier, given that all tiers before the last have responded."""
    statuses = [COMING] * MAX_TIERS
    for tier in range(last_tier + 1):
        statuses[tier] = last_tier_status if tier == last_tier else CAME
    return tuple(statuses)


def _ongoing_attack(sector: int, value: float, hours: float, tier_statuses: tuple[int, ...]) -> Situation:
    """Return Russia's situation some hours into a confirmed major attack, with the force fully deployed."""
    return Situation(
        hours=hours,
        sector=sector,
        level=EXPANDED,
        value=value,
        clock=hours,
        age=hours,
        confirmed=True,
        tiers=tier_statuses,
        ramp=1.0,
        in_force=True,
        attention=1.0,
        readiness=1.0,
        u=0.0,
        attack=hours,
    )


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
    # After confirmation, sectors differ only in their halting rate, so one sector is solved for each rate.
    halting_rates = russia.record["halting"].tolist()
    value_by_rate = {
        rate: _critical_value(russia, sector=halting_rates.index(rate)) for rate in set(halting_rates)
    }
    return [value_by_rate[rate] for rate in halting_rates]


def _critical_value(russia: Any, sector: int) -> float:
    gain = cache(partial(advantage_of_persisting, russia, sector))  # brentq evaluates both ends again
    if gain(HIGHEST) <= 0.0:
        return math.inf
    if gain(LOWEST) >= 0.0:
        return 0.0
    return float(brentq(gain, LOWEST, HIGHEST, rtol=1e-10))  # piecewise linear, so it converges quickly


def tempting_rate(world: World, critical: list[float]) -> float:
    """Return the daily rate of opportunities above their sector's critical value, at full readiness."""
    parameters = world.p
    full_readiness = 1.0
    total = 0.0
    for sector, critical_value in enumerate(critical):
        force = world.force[RUSSIA][sector]
        rate = opportunity_rate(
            parameters.opportunities_russia_per_day,
            world.salience[sector],
            force,
            full_readiness,
            parameters.opportunities_floor,
            RUSSIA_MAJORANT,
        )
        mean_value = world.salience[sector] * force
        sigma = parameters.opportunities_value_sigma
        if critical_value <= 0.0:
            total += rate
        elif critical_value < math.inf:
            total += rate * _tail(math.log(critical_value / mean_value), sigma)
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
    undeterred_rate = _carried_through(scenario, reliability=0.0)
    if undeterred_rate > 0.0:
        return 1.0 - _carried_through(scenario, reliability) / undeterred_rate
    return math.nan


def _carried_through(scenario: Scenario, reliability: float | None) -> float:
    """Return the daily rate of attacks that continue into the last tier, cached by reliability."""
    rates: dict[float | None, float] = scenario.cached_results.setdefault("carried through", {})
    if reliability not in rates:
        rates[reliability] = tempting_rate(scenario.world, critical_values(scenario, reliability))
    return rates[reliability]


def reliability_threshold(scenario: Scenario) -> float | None:
    """Return the reliability r* at which half of all continuing major attacks are deterred, or None if none is.

    Parameters
    ----------
    scenario
        The scenario; its own reliability is ignored.
    """
    if not scenario.framework.tiers:
        return None

    def beyond_half(reliability: float) -> float:
        return share_deterred(scenario, reliability) - HALF

    if beyond_half(1.0) > 0.0:  # the share may be NaN
        return float(brentq(beyond_half, 0.0, 1.0, xtol=1e-7))
    return None


def threshold_sentence(scenario: Scenario, threshold: float | None) -> str:
    """Return a sentence that reports the reliability threshold, or explains why there is none."""
    if not scenario.framework.tiers:
        return "Closed form: the framework has no tiers, so there is no reliability threshold."
    largest_share = share_deterred(scenario, 1.0)
    if math.isnan(largest_share):
        return "Closed form: no major attack would continue even without a response."
    assumptions = "rational violator, breach confirmed, earlier tiers delivered, force deployed"
    if threshold is None:
        return (
            f"Closed form: even at full reliability, only {largest_share:.0%} of major attacks are abandoned "
            f"before the last tier ({assumptions})."
        )
    return (
        f"Closed form: at reliability r* = {threshold:.3f}, half of the major attacks that would otherwise continue "
        f"are abandoned before the last tier; at full reliability, {largest_share:.0%} are ({assumptions})."
    )


MOST_CHECKED = 400  # design points that are checked for settings without a closed form


@dataclass(frozen=True)
class ClosedForms:
    """Analytical results for a study: its reliability threshold and each tier's response probability.

    Parameters
    ----------
    threshold, sentence
        The reliability threshold, if the study varies only reliability, and a sentence that reports it.
    strengths
        Each tier's response probability, by design point.
    """

    threshold: float | None
    strengths: Mapping[int, tuple[float, ...]]
    sentence: str = ""

    def second_tier(self, study: Study) -> list[tuple[float, float]]:
        """Return pairs of reliability and the second tier's response probability, for a sweep over reliability."""
        if not varies_reliability(study):
            return []
        pairs = []
        for point, row in enumerate(study.rows()):
            reliability = row[RELIABILITY]
            probabilities = self.strengths.get(point, ())
            if len(probabilities) > 1:
                pairs.append((float(reliability), probabilities[1]))
        return pairs


class _Strengths(Mapping[int, tuple[float, ...]]):
    """A lazy mapping from each design point to the response probabilities of its tiers."""

    def __init__(self, scenarios: Sequence[Scenario]) -> None:
        def probabilities(index: int) -> tuple[float, ...]:
            # Use a copy, so that the original scenario does not keep its world in memory.
            scenario_copy = dataclasses.replace(scenarios[index])
            return full_probabilities(scenario_copy.world)

        self._points = range(len(scenarios))
        self._probabilities = cache(probabilities)

    def __getitem__(self, index: int) -> tuple[float, ...]:
        if index not in self._points:
            raise KeyError(index)
        return self._probabilities(index)

    def __iter__(self) -> Iterator[int]:
        return iter(self._points)

    def __len__(self) -> int:
        return len(self._points)


def closed_forms(study: Study, scenarios: Sequence[Scenario]) -> ClosedForms:
    """Return the analytical results for a study's design points."""
    strengths = _Strengths(scenarios)
    if RELIABILITY in study.varied() and len(study.varied()) <= 2 and not _has_closed_form(scenarios):
        sentence = (
            "Closed form: there is none with settings for single states, dates or a believed reliability."
        )
        return ClosedForms(None, strengths, sentence)
    # One threshold can be stated only where nothing but reliability changes it from row to row.
    if study.varied() != (RELIABILITY,):
        return ClosedForms(None, strengths)
    threshold = reliability_threshold(scenarios[0])
    return ClosedForms(threshold, strengths, threshold_sentence(scenarios[0], threshold))


def _has_closed_form(scenarios: Sequence[Scenario]) -> bool:
    for scenario in itertools.islice(scenarios, MOST_CHECKED):
        if scenario.values[BELIEVED] != NOT_SET or any(map(is_what_if, scenario.values)):
            return False
    return True
