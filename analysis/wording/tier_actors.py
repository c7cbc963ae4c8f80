"""Say who acts in a tier, which its number does not tell and which depends on the framework."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from typing import TYPE_CHECKING

from analysis.wording.setting_words import value_words

if TYPE_CHECKING:
    from environment.frameworks.framework import Framework

TIER = re.compile(r"\btier \d\b")


def tier_actors(frameworks: Iterable[Framework]) -> dict[str, str]:
    """Return who acts in each tier, by a name such as "tier 3". A tier on which the frameworks differ is left out."""
    candidates: dict[str, set[str]] = {}
    for framework in frameworks:
        for number, tier in enumerate(framework.tiers, 1):
            if tier.decision.value == "lead" and tier.lead:
                actor = f"led by {value_words(f'framework.tier_{number}.lead', tier.lead.value)}"
            else:
                actor = value_words(f"framework.tier_{number}.called", tier.called.value)
            candidates.setdefault(f"tier {number}", set()).add(actor)
    return {name: actors.pop() for name, actors in candidates.items() if len(actors) == 1}


def with_actors(words: str, actors: Mapping[str, str]) -> str:
    """Return the words for some settings, with who acts after the first mention of each tier.

    >>> with_actors("the deadline of tier 2", {"tier 2": "the coalition"})
    'the deadline of tier 2 (the coalition)'
    """
    for name, actor in actors.items():
        words = words.replace(name, f"{name} ({actor})", 1)
    return words
