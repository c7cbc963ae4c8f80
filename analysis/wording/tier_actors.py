"""Say who acts in a tier, which its number does not tell and which depends on the framework."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from typing import TYPE_CHECKING

from experiments.settings.labels import part_words

if TYPE_CHECKING:
    from environment.frameworks.framework import Framework

TIER = re.compile(r"the \w+-tier response")
"""Matches the words of a label for a tier."""
NAMES = {
    "Ukraine": "Ukraine's own response",
    "the coalition": "the coalition's response",
    "the European partners": "the European response",
    "the United States": "the US response",
    "led by the United States": "the US-led response",
}
"""The names of a tier by who acts in it. Any other tier is known by its place."""


def tier_actors(frameworks: Iterable[Framework]) -> dict[str, str]:
    """Return who acts in each tier, by a name such as "tier 3". A tier on which the frameworks differ is left out."""
    from analysis.wording.setting_words import value_words  # it loads NumPy, which the web app starts without

    candidates: dict[str, set[tuple[str, str]]] = {}
    for framework in frameworks:
        for number, tier in enumerate(framework.tiers, 1):
            actor = called = value_words(f"framework.tier_{number}.called", tier.called.value)
            if tier.decision.value == "lead" and tier.lead:
                actor = f"led by {value_words(f'framework.tier_{number}.lead', tier.lead.value)}"
            candidates.setdefault(f"tier {number}", set()).add((actor, called))
    shared = {
        name: [x[0] for x in zip(*pairs, strict=True) if len({*x}) == 1] for name, pairs in candidates.items()
    }
    return {name: names[0] for name, names in shared.items() if names}


def with_actors(words: str, actors: Mapping[str, str]) -> str:
    """Return the words for some settings, with each tier named by who acts in it if no other tier shares them.

    >>> with_actors("the deadline of the second-tier response", {"tier 2": "the coalition"})
    "the deadline of the coalition's response"
    """
    for name, actor in actors.items():
        if actor in NAMES and [*actors.values()].count(actor) == 1:
            words = words.replace(str(part_words("tier", name.replace(" ", "_"))), NAMES[actor])
    return words
