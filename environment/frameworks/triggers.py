"""Declare each trigger of a response tier, with its condition and its words.

The engines, the violator's plan, the schema of frameworks and all texts read these declarations.
"""

from collections.abc import Mapping
from types import MappingProxyType
from typing import NamedTuple

MILDEST, MAJOR_ATTACK = 1, 5
"""The lowest and the highest level of violation."""


class TriggerType(NamedTuple):
    """A condition on the evidence record that opens a tier once its hour has come.

    Attributes
    ----------
    ongoing
        Whether hostilities must still be going on. Otherwise a breach that has ended opens the tier too.
    lowest_level
        The lowest level of violation that meets the condition. A tier's own ``lowest_level`` can raise it.
    noun
        Its name in a list of triggers.
    clause
        The beginning of a framework's sentence about the tier.
    choice
        The words that follow "If" in a form.
    setting
        The clause that states it as a setting. ``{tier}`` names the tier.
    waiting
        The sentence for a tier that has not been called. ``{opens}`` is its opening time.
    needs_repetition
        Whether anything less than a major attack opens the tier only if the breaches are repeated.
    """

    ongoing: bool
    lowest_level: int
    noun: str
    clause: str
    choice: str
    setting: str
    waiting: str
    needs_repetition: bool = False


TRIGGER_TYPES: Mapping[str, TriggerType] = MappingProxyType(
    {
        "breach": TriggerType(
            ongoing=False,
            lowest_level=MILDEST,
            noun="a confirmed breach",
            clause="Once a breach is confirmed",
            choice="a violation is confirmed",
            setting="any confirmed breach activates {tier}",
            waiting="Called as soon as a breach is verified.",
        ),
        "persist": TriggerType(
            ongoing=True,
            lowest_level=MILDEST,
            noun="persisting hostilities",
            clause="If hostilities persist",
            choice="fighting continues",
            setting="persisting hostilities activate {tier}",
            waiting="Called if the fighting goes on after {opens}.",
        ),
        "expanded": TriggerType(
            ongoing=True,
            lowest_level=MAJOR_ATTACK,
            noun="a major (expanded) attack",
            clause="If the violation has become a major attack",
            choice="it is a major attack",
            setting="only a major attack activates {tier}",
            waiting="Called if there is a major attack after {opens}.",
        ),
        "repeated": TriggerType(
            ongoing=False,
            lowest_level=MILDEST,
            noun="repeated breaches",
            clause="Once repeated breaches or a major attack are confirmed",
            choice="violations are repeated, or it is a major attack",
            setting="only repeated breaches or a major attack activate {tier}",
            waiting="Called once repeated breaches or a major attack are verified.",
            needs_repetition=True,
        ),
    }
)
"""The triggers by their names in framework files."""

AT_LEAST: Mapping[int, str] = MappingProxyType(
    {
        2: "sustained shelling or worse",
        3: "a deep strike or worse",
        4: "a local incursion or worse",
        MAJOR_ATTACK: "a major attack",
    }
)
"""The violations to which a tier responds, by its lowest level."""
