"""Summarise what the partners chose when a tier called them, for the replay and the Mesa dashboard."""

from __future__ import annotations

from collections import Counter
from dataclasses import dataclass
from itertools import groupby

from analysis.one_run.history import Event, TierResponse
from environment.narration.choice_words import CHOICES, reason_phrases
from environment.support.formatting import listed

UNITED_STATES = "United States"
PLURALS = {"force": "send combat forces", "support": "support without combat", "decline": "decline"}
"""Verb phrase for each option of several states, from the strongest option to the weakest."""


@dataclass(frozen=True)
class Call:
    """The partners' choices after one call of a tier.

    Attributes
    ----------
    t : float
        Hour of the call.
    choices : dict
        The latest ``option_chosen`` event of each state.
    repeated : bool
        Whether the tier had been called before in the same case.
    """

    t: float
    choices: dict[str, Event]
    repeated: bool

    @property
    def options(self) -> dict[str, str]:
        """Each state's option."""
        return {state: event["option"] for state, event in self.choices.items()}

    @property
    def responding(self) -> int:
        """The number of states that support or send combat forces."""
        return sum(option != "decline" for option in self.options.values())

    def summary(self) -> str:
        """Return sentences on the choice of the United States, and on how many other states chose each option."""
        others = self.options
        sentences = ["The tier is called again."] if self.repeated else []
        if option := others.pop(UNITED_STATES, None):
            sentences.append(f"The {UNITED_STATES} {CHOICES[option]}{_because(self.choices[UNITED_STATES])}.")
        if counts := Counter(others.values()):
            parts = [f"{counts[key]} {_verb(key, counts[key])}" for key in PLURALS if counts[key]]
            if option:
                sentences.append(f"Of the other states asked, {listed(parts)}.")
            else:
                sentences.append(f"Of the states asked, {listed(parts)}.")
        return " ".join(sentences)

    def headline(self, tier: int) -> str:
        """Return one short sentence on the call, for a caption of the replay."""
        count = f"{self.responding} of {len(self.choices)} states respond"
        if option := self.options.get(UNITED_STATES):
            total = f"; in all, {count}" if len(self.choices) > 1 else ""
            return f"At tier {tier}, the {UNITED_STATES} {CHOICES[option]}{total}."
        return self.asked(tier, count)

    def asked(self, tier: int, response: str) -> str:
        """Return a sentence that names this call and then gives the states' `response`, which is a clause."""
        if self.repeated:
            return f"Asked again at tier {tier}, {response}."
        return f"Asked at tier {tier}, {response}."

    def groups(self) -> list[str]:
        """Return a sentence for each group of states with the same option and reasons, the strongest option first."""
        states_by_choice: dict[str, list[str]] = {}
        for state, event in sorted(
            self.choices.items(), key=lambda item: [*PLURALS].index(item[1]["option"])
        ):
            choice = CHOICES[event["option"]]
            if reasons := "; ".join(reason_phrases(event)):
                choice = f"{choice} ({reasons})"
            states_by_choice.setdefault(choice, []).append(state)
        return [f"{', '.join(states)}: {choice}." for choice, states in states_by_choice.items()]


def calls_of(tier: TierResponse) -> list[Call]:
    """Return the calls of a tier in order. A state that is not asked again keeps its earlier choice."""
    calls: list[Call] = []
    for hour, events in groupby(tier.choices, key=lambda event: event["t"]):
        earlier = calls[-1].choices if calls else {}
        calls.append(Call(hour, earlier | {event["actor"]: event for event in events}, bool(calls)))
    return calls


def _verb(option: str, states: int) -> str:
    return CHOICES[option] if states == 1 else PLURALS[option]


def _because(event: Event) -> str:
    return f" ({'; '.join(reason_phrases(event))})" if event["reasons"] else ""
