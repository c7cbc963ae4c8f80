"""Carry observed responses and the US stance from one cease-fire to the next."""

from __future__ import annotations

from dataclasses import dataclass, field

from agents.reasoning.choice import trust_after
from agents.reasoning.reliability import expected_deliveries
from environment.log import STANCES
from environment.outcomes import Outcome
from environment.rules.draws import DAY
from environment.rules.slow import decayed
from environment.rules.talks import believed_delivery
from experiments.compiled import delivery_probabilities
from experiments.settings.scenario import SPILLOVER, Scenario

AGAINST_RUSSIA, AGAINST_UKRAINE = "carried.", "carried.against_ukraine."


@dataclass
class Memory:
    """The responses, failures and delays of each tier that the sides remember from earlier cease-fires (R25).

    Responses and failures are counted in observations. Delays are in hours beyond the promised time and may be
    negative. All decay with the half-life of beliefs. The memory of tier k applies to tier k of the next framework.
    """

    counts: dict[str, float] = field(default_factory=dict)  # by carried.* parameter key
    stance: str = ""
    at: int = 0  # time to which the counts have been decayed, in ms since the run began
    half_life: float = 1.0  # days
    strength: float = 1.0  # weight of the prior, in observations
    promised: tuple[float, ...] = ()  # delivery probabilities of the partners' tiers in the last guarantee
    tiers: tuple[int, ...] = ()  # numbers of those tiers
    code: int = -1  # package code of that guarantee
    began: str = ""  # initial US stance under that guarantee, which affects the delivery probabilities
    forecasts: tuple[float, ...] = ()  # mean shares of their full strength; none in model versions 9 to 12
    spillover: float = 0.0  # above 0, the partners have a reputation, which does not decay
    came: float = 0.0  # their responses to Russia in all cease-fires so far
    due: float = 0.0  # and those that were due

    def fade(self, now: int) -> None:
        """Decay the remembered counts up to time `now`, in milliseconds."""
        days = (now - self.at) / DAY
        self.at = now
        for key, count in self.counts.items():
            self.counts[key] = decayed(count, self.half_life, days)

    def settings(self) -> dict[str, float | str]:
        """Return the settings that carry this memory and the US stance into the next cease-fire."""
        stance = {"us.initial_stance": self.stance} if self.stance else {}
        counts = self.counts | {"carried.came": self.came, "carried.due": self.due}
        return {key: count for key, count in counts.items() if count != 0.0} | stance

    def learn(self, scenario: Scenario, outcomes: dict[str, Outcome], code: int, ended: int) -> None:
        """Update the memory from a finished cease-fire. Counts for tiers that it lacked only decay.

        Parameters
        ----------
        scenario, outcomes
            The scenario and outcomes of the cease-fire.
        code
            Code of the agreed package.
        ended
            End of the cease-fire, in milliseconds since the run began.
        """
        self.half_life = float(scenario.values["beliefs.half_life_days"])
        self.strength = float(scenario.values["beliefs.strength"])
        self.fade(ended)
        tiers = scenario.world.tiers
        for tier in range(1, tiers.size + 1):
            for side, prefix in (("", AGAINST_RUSSIA), ("_ukraine", AGAINST_UKRAINE)):
                for what in ("kept", "failed", "delay"):
                    name = f"remembered_{what}_{tier}{side}"
                    if name in outcomes:  # a side that is not bound has none
                        self.counts[f"{prefix}{what}.tier_{tier}"] = float(outcomes[name])
        self.spillover = float(scenario.values[SPILLOVER])
        if self.spillover > 0.0:
            self._learn_reputation(scenario, outcomes)
        self.stance = STANCES[int(outcomes["stance_at_end"])]
        partners = tuple(k for k in range(tiers.size) if tiers.partners[k])
        if partners:
            odds = delivery_probabilities(scenario)[0]
            self.promised = tuple(float(odds.full[k]) for k in partners)
            deliveries = expected_deliveries(scenario.world) if any(odds.forecasts) else ()
            self.forecasts = tuple(deliveries[k] for k in partners if deliveries)
            self.tiers, self.code = tuple(k + 1 for k in partners), code
            self.began = str(scenario.values["us.initial_stance"])

    def _learn_reputation(self, scenario: Scenario, outcomes: dict[str, Outcome]) -> None:
        """Add a cease-fire's responses to the partners' reputation, in place of the counts for each of their tiers."""
        self.came += float(outcomes["partners_came"])
        self.due += float(outcomes["partners_due"])
        tiers = scenario.world.tiers
        for k in range(tiers.size):
            if tiers.partners[k]:
                for what in ("kept", "failed"):
                    self.counts.pop(f"{AGAINST_RUSSIA}{what}.tier_{k + 1}", None)

    def believed(self) -> float:
        """Return how much the sides now expect of the partners' tiers, on average from 0 to 1 (R21, R45)."""
        total = 0.0
        for place in range(len(self.tiers)):
            total += self._believed(place)
        return total / len(self.tiers) if self.tiers else 0.0

    def _believed(self, place: int) -> float:
        """Return a tier's forecast times its trust, as in a cease-fire, or else its believed delivery probability."""
        if self.spillover > 0.0:
            reputation = trust_after(1.0, 1.0, self.spillover * self.came, self.spillover * self.due)
            return self.forecasts[place] * reputation
        tier, chance = self.tiers[place], self.promised[place]
        kept = self.counts.get(f"{AGAINST_RUSSIA}kept.tier_{tier}", 0.0)
        failed = self.counts.get(f"{AGAINST_RUSSIA}failed.tier_{tier}", 0.0)
        if not self.forecasts:
            return believed_delivery(self.strength, chance, kept, failed)
        return self.forecasts[place] * trust_after(1.0, self.strength, kept, chance * (kept + failed))
