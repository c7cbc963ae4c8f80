"""Read from Python what a leadership expects, without changing its record (R16, R21).

Users' agents, the games and the dashboard read a forecast through the functions with which the built-in agents plan.
"""

from __future__ import annotations

from typing import Any, NamedTuple

from agents.party import Party
from agents.reasoning.beliefs import OWN, Counts, prior
from agents.reasoning.choice import belief_mean, by_gravity, deliverable, forget
from agents.reasoning.delivery import REFERENCE, TierProbabilities
from agents.reasoning.expected_effects import expected_size, forecast_chance, partners_chance, perceived_cost
from agents.reasoning.ladder import ATTACK
from agents.reasoning.versions_9_to_12 import expectations as earlier
from environment.engine.compiled_scenario import RUSSIA
from environment.engine.compiler.kernel import as_argument, entry_point
from environment.engine.record_types import LeaderRecord
from environment.mesa_support.indices import check_indices
from environment.parties import AT_START
from environment.rules.draws import HOUR


class Expectation(NamedTuple):
    """A tier's forecast as a leadership sees it now."""

    chance: float
    cost: float
    """The utility that the leadership would lose by the response."""
    fighting_share: float


@entry_point
def _read_forecast(
    leader: LeaderRecord, about: int, k: int, level: int, hours: float, ramp: float, stance: int
) -> tuple[float, float, float]:
    """Return the fields of an `Expectation`. A response against the other side has only a chance."""
    if about != OWN:
        return partners_chance(leader, about, k, level, hours, stance), 0.0, 0.0
    size = expected_size(leader, k, level, hours, stance)
    strength, force, _ = size
    fighting_share = force / strength if strength > 0.0 else 0.0
    return (
        forecast_chance(leader, k, level, hours, stance),
        perceived_cost(leader, k, size, ramp),
        fighting_share,
    )


def _expectation(
    record: Any, about: int, tier: int, level: int, hours: float, ramp: float, stance: int
) -> Expectation:
    arguments = about, int(tier), int(level), float(hours), float(ramp), int(stance)
    return Expectation(*_read_forecast(as_argument(record), *arguments))


def expected_answer(
    russia: Any, tier: int, major: bool, hours: float, stance: int = AT_START
) -> tuple[float, float]:
    """Return Russia's probability that a tier responds at full deployment, and the share that it expects to fight.

    Parameters
    ----------
    russia
        Russia's record: ``model.parties.leaderships[0].record``.
    tier
        0 for the first.
    major
        Whether the response is to a major attack, instead of a lesser violation.
    hours
        The current time.
    stance
        The US stance that Russia perceives.
    """
    check_indices(tier=tier, stance=stance)
    if not russia["forecast_tiers"] & (1 << tier):
        return earlier.expected_answer(russia, tier, major, hours)
    expectation = _expectation(russia, OWN, tier, ATTACK if major else REFERENCE, hours, 1.0, stance)
    return expectation.chance, expectation.fighting_share


class Beliefs:
    """A read-only view of a leadership's beliefs about whether the response tiers against one side will deliver.

    Parameters
    ----------
    leadership
        The agent that holds the beliefs.
    about
        `OWN` or `PARTNERS`.
    promised
        The tiers' delivery probabilities, as computed at the start.
    """

    def __init__(self, leadership: Party, about: int, promised: TierProbabilities) -> None:
        self._leadership = leadership
        self._about = about
        self._periods = [(each, prior(leadership.world, each)) for each in (promised, *promised.later)]

    def _period(self) -> tuple[TierProbabilities, list[Counts]]:
        model = self._leadership.model
        number = int(model.live.state["period"])
        if assigned := model.assignments.promised.get(number):
            promised = assigned[self._leadership.place if self._about == OWN else RUSSIA]
            return promised, prior(model.world, promised)
        return self._periods[number if len(self._periods) > 1 else 0]

    @property
    def promised(self) -> TierProbabilities:
        """The tiers' computed delivery probabilities, after the public scheduled changes so far."""
        return self._period()[0]

    @property
    def prior(self) -> list[Counts]:
        """The prior pseudo-counts of delivered and failed responses for each tier."""
        return self._period()[1]

    def _lacks(self, tier: int) -> bool:
        """Return whether the framework has no such tier, as when a user's class runs in a baseline."""
        return bool(tier >= self._leadership.world.tiers.size)

    def _has_forecast(self, tier: int) -> bool:
        forecasts = self.promised.forecasts
        return tier < len(forecasts) and bool(forecasts[tier])

    def _forecast(self, tier: int, level: int, hours: float, ramp: float, stance: int) -> Expectation:
        return _expectation(self._leadership.record, self._about, tier, level, hours, ramp, stance)

    def present_stance(self) -> int:
        """Return the US stance that is assumed if none is given: the present one, or in versions 9 to 12 the first."""
        if not self.promised.forecasts:
            return AT_START
        *_, stance = self._leadership.model.live.look()
        return int(stance)

    def mean(self, tier: int, hours: float) -> float:
        """Return the believed probability that a tier (0 for the first) responds at full deployment (R21)."""
        check_indices(tier=tier)
        if self._lacks(tier):
            return 0.0
        if self._has_forecast(tier):
            return self._forecast(tier, REFERENCE, hours, 1.0, self.present_stance()).chance
        return belief_mean(*self.at(tier, hours))

    def at(self, tier: int, hours: float) -> Counts:
        """Return a tier's pseudo-counts of substantial and failed responses, decayed to the given hour (R21)."""
        check_indices(tier=tier)
        record = self._leadership.record
        kept, failed, since = (float(record[name][self._about, tier]) for name in ("kept", "failed", "since"))
        days = (hours - since) / 24.0
        if days <= 0.0:
            return kept, failed
        half_life = self._leadership.world.p.beliefs_half_life_days
        prior_kept, prior_failed = self.prior[tier]
        return forget(kept, prior_kept, half_life, days), forget(failed, prior_failed, half_life, days)

    def expected(
        self,
        tier: int,
        hours: float,
        ramp: float,
        in_force: bool,
        stance: int | None = None,
        level: int = REFERENCE,
    ) -> float:
        """Return the believed probability that a tier responds to a level of violation; 0 if not in force (R16)."""
        if stance is None:
            stance = self.present_stance()
        check_indices(tier=tier, ramp=ramp, stance=stance, level=level)
        if self._lacks(tier) or (self._needs_guarantee(tier) and not in_force):
            return 0.0
        if self._has_forecast(tier):
            return self._forecast(tier, level, hours, ramp, stance).chance
        promised = self.promised
        chance = deliverable(self.mean(tier, hours), promised.at(tier, ramp, stance), promised.anchor[tier])
        return chance if level == REFERENCE else by_gravity(chance, promised.odds(tier)[level])

    def cost(self, tier: int, level: int = REFERENCE) -> float:
        """Return the utility that the leadership expects to lose if a tier responds to a level of violation now."""
        check_indices(tier=tier, level=level)
        if not self._has_forecast(tier):
            return float(self._leadership.record["punishment"][tier])
        live = self._leadership.model.live
        ramp, _, _, stance = live.look()
        return self._forecast(tier, level, int(live.state["now"]) / HOUR, ramp, stance).cost

    def _needs_guarantee(self, tier: int) -> bool:
        """Return whether a tier acts only while the partners' guarantee is in force (R36)."""
        world = self._leadership.world
        side = self._leadership.place
        accused = side if self._about == OWN else 1 - side
        return bool(accused != RUSSIA or world.tiers.partners[tier] or not world.p.entry_partners_only)
