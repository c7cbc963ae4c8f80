"""Random guarantees on which relations are tested. Design N is the same on every machine.

A relation says how two scenarios must compare, so it needs no known answer. Each test here takes the fixture `designs`
(``conftest.py``), which has one design in ``.ci/run`` and `MANY` in ``.ci/run long``.
"""

from __future__ import annotations

from typing import Any, NamedTuple

from environment.data import tables
from environment.frameworks import framework as frameworks
from environment.log import STANCES
from experiments.settings.scenario import Scenario, resolve
from tests.support.dice import Dice

type Settings = dict[str, Any]

MANY = 50
DESIGNS, OUTSIDERS = 60, 61
"""What an address of the dice is for."""
SWITCHES = {"response.by_measure": 1, "verification.updates_cases": 1}
COALITION = [state.iso3 for state in tables.states() if state.group == "coalition"]
BASES = ("multi-tier", "multi-tier", "delegated-command", "forward-tripwire", "ad-hoc", "collective-defence")
NO_FORESIGHT = {"payoff.peace_ends": 0}
NO_BREACH = {
    "opportunities.russia_per_day": 0,
    "opportunities.ukraine_per_day": 0,
    "background.russia_per_day": 0,
    "background.ukraine_per_day": 0,
    "false_alarm.per_year": 0,
}
TIRELESS = {"cohesion.fatigue": 0, "response.effort_fatigue": 0}
FIXED_STANCE = {"us.changes_per_year": 0, "us.returns_per_year": 0}


class Design(NamedTuple):
    """A framework with a random coalition, decision rule, reliability, US stance and speed of deployment."""

    number: int
    settings: Settings
    states: list[str]
    last: str
    """The prefix of the last tier's keys."""

    def asking(self, states: list[str], us: bool = True) -> Settings:
        """Return the settings with other states, each of which decides for itself."""
        settings = {
            key: value for key, value in self.settings.items() if not key.endswith((".lead", ".quorum"))
        }
        settings |= {key: states for key in settings if key.endswith(".called")}
        last_states = ["USA", *states] if us else states
        return settings | {self.last + "called": last_states, self.last + "decision": "each"}

    def measures(self, tier: str = "") -> list[str]:
        """Return the measures of the tier with a prefix, by default the last."""
        number = int((tier or self.last)[-2])
        return list(frameworks.load(self.settings["framework"]).tiers[number - 1].measures.Russia.value)

    def outsider(self) -> str:
        """Return a state that is not asked, which is more likely a strong one."""
        others = [state for state in tables.states() if state.iso3 in set(COALITION) - set(self.states)]
        return Dice(OUTSIDERS, self.number).pick(
            [state.iso3 for state in others for _ in range(state.weight)]
        )


def design(number: int) -> Design:
    dice = Dice(DESIGNS, number)
    base = BASES[number % len(BASES)]
    tiers = len(frameworks.load(base).tiers)
    states = ["GBR", *dice.some(COALITION[1:], dice.pick([2, 5, 12, 25, 31]))]
    last = f"framework.tier_{tiers}."
    rule = dice.pick([{"lead": "USA"}, {"lead": "GBR"}, {"quorum": 0.4}, {}, {}])
    settings = {
        "framework": base,
        "framework.tier_1.decision": "automatic",  # as for Ukraine alone
        "framework.tier_1.preparation": "pre-agreed",
        **{f"framework.tier_{k}.called": states for k in range(2, tiers)},
        last + "called": ["USA", *states],
        last + "decision": next(iter(rule), "each"),
        **{last + key: value for key, value in rule.items()},
        "reliability": dice.whole(25, 95) / 100,
        "us.initial_stance": dice.pick(STANCES),
        "framework.deployment.half_life_days": dice.pick([30, 90, 180]),
        "ladder.expanded_attack.loss": 2.8,  # a tempted Russia, so that few runs reach every tier
    }
    return Design(number, settings, states, last)


def scenario(settings: Settings, base: str = "baseline") -> Scenario:
    """Return the scenario of some settings, which name their framework."""
    settings = SWITCHES | settings
    return resolve(settings.pop("framework"), base, settings)


def alone(settings: Settings) -> Settings:
    """Return the settings of Ukraine alone in the same world."""
    kept = {key: value for key, value in settings.items() if not key.startswith("framework")}
    return kept | {"framework": "ukraine-acts"}


def absent(states: list[str]) -> Settings:
    return {f"state.{state}.takes_part": 0 for state in states}
