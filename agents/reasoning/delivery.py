"""What the sides know about each tier before they have seen any response (R16)."""

from __future__ import annotations

from typing import NamedTuple

from environment.parties import AT_START
from environment.state import OPEN_WAR as OPEN_WAR

RAMP_STEPS = 20
"""Number of steps from no deployment to full deployment at which delivery probabilities are tabulated."""
REFERENCE, WAR_ONCE_SIGNED = 0, OPEN_WAR + 1
"""Indices in a table by level of violation: a breach of the reference severity, and a war after a late US signature."""
DOUBTS = (0.0, 0.5, 1.0)
"""The doubts for which a response is forecast, as shares of the greatest doubt with which states still act."""

type Steps = tuple[float, ...]
type Table = tuple[Steps, ...]


class Forecast(NamedTuple):
    """A response that either comes with one strength or does not come, and has the mean of the simulated response."""

    chance: float = 0.0
    """The probability that it comes."""
    strength: float = 0.0
    """Its share of the tier's full strength."""
    fighting: float = 0.0
    """The share of that strength which comes as combat forces."""
    local: float = 0.0
    """The share of Ukraine's local action that comes with it."""


type Forecasts = tuple[Forecast, ...]
"""A tier's forecasts by level of violation, from `REFERENCE` to `OPEN_WAR`."""


class TierProbabilities(NamedTuple):
    """Each tier's forecasts, and the probability R_k that it delivers a substantial force in time.

    `full` has one probability per tier at full deployment, and `by_ramp` one for each tier and step of deployment.
    Only model versions 9 to 12 fill `at_war`, `if_led`, `by_doctrine` and `with_late`.
    """

    full: tuple[float, ...]
    by_ramp: Table
    strength: tuple[float, ...]
    """Expected share of each tier's full strength that arrives against a major attack, given that the tier responds."""
    by_stance: tuple[Table, ...] = ()
    """Delivery probabilities by US stance, tier and step of deployment. The last entry is for the initial stance."""
    at_war: tuple[Table, ...] = ()
    """Delivery probabilities after war has ended the cease-fire, by US stance, tier and step of deployment."""
    by_level: Table = ()
    """Delivery probabilities at full deployment by tier and violation level. Level 0 is the reference case.

    A tier with `forecasts` has its probability in that case at every level.
    """
    later: tuple[TierProbabilities, ...] = ()
    """The delivery probabilities after each day with scheduled changes, counting only the public changes."""
    if_led: tuple[float, ...] = ()
    """`full` if an initially disengaged United States were willing to lead."""
    attacks: TierProbabilities | None = None
    """Under a doctrine, the probabilities against a major attack, which Russia keeps apart from the others (R38)."""
    by_doctrine: tuple[float, ...] = ()
    """The share of each probability in `anchor` that rests on a doctrine's promise being kept."""
    with_late: TierProbabilities | None = None
    """The same at the initial stance with all forces that arrive within the wait of an open war, if that is longer."""
    discredited: TierProbabilities | None = None
    """The probabilities if a doctrine has no credibility, in scenarios where it can lose it (R38)."""
    fighting: tuple[float, ...] = ()
    """The share of each tier's `strength` that comes as combat forces."""
    forecasts: tuple[tuple[Forecasts, ...], ...] = ()
    """The forecasts by tier and US stance, the initial stance last. A tier of Ukraine's own action has none."""
    due: tuple[tuple[Table, ...], ...] = ()
    """The probabilities of a substantial force by tier, US stance, level up to `OPEN_WAR` and each of `DOUBTS` (R21).

    A tier has none if all its responses are judged against `by_stance`, as they were until model version 13.
    """
    us_signs_day: float = -1.0
    """The day of a late signature of the United States that is still to come, or -1."""
    once_signed: TierProbabilities | None = None
    """The probabilities after that signature, if nothing else changes (R37)."""
    is_announced: bool = True
    """Whether the change that led to these probabilities announced a reliability, which revises a reputation (R21)."""

    @property
    def anchor(self) -> tuple[float, ...]:
        """The probabilities to which beliefs refer. A tier that lacks its lead at the start can be delivered later."""
        return self.if_led or self.full

    def odds(self, tier: int) -> Steps:
        """Return a tier's odds ratio of delivery at each violation level to the reference case; 1 if undefined."""
        reference = self.anchor[tier]

        def odds_ratio(chance: float) -> float:
            if not (0.0 < reference < 1.0 and 0.0 < chance < 1.0):
                return 1.0
            return chance * (1.0 - reference) / (reference * (1.0 - chance))

        return tuple(map(odds_ratio, self.by_level[tier]))

    def steps(self, tier: int, stance: int = AT_START) -> Steps:
        """Return a tier's delivery probability at each step of deployment, under a US stance."""
        return self.by_stance[stance][tier]

    def at(self, tier: int, ramp: float, stance: int = AT_START) -> float:
        """Return a tier's delivery probability when the share `ramp` of the force is deployed, by interpolation."""
        step = min(int(ramp * RAMP_STEPS), RAMP_STEPS - 1)
        below, above = self.steps(tier, stance)[step : step + 2]
        return below + (above - below) * (ramp * RAMP_STEPS - step)


type Promised = tuple[TierProbabilities, TierProbabilities]
"""The tiers' delivery probabilities against Russia and against Ukraine.

Local names in this package use ``promised`` only for such probabilities. What a doctrine says is ``credited`` or
``discredited``, and a tier's delay is ``stated``.
"""
