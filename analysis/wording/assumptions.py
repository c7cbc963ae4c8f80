"""State a user's settings as the assumptions of an answer or a chart."""

from __future__ import annotations

from collections.abc import Sequence

from environment.support.formatting import listed

MOST_CLAUSES = 5
"""The number of settings that one sentence can state. More are shown as a list."""


class Clauses(str):
    """Settings in words: a text that fits after "if", with its separate clauses as `items`."""

    items: Sequence[str] = ()

    @classmethod
    def of(cls, items: Sequence[str]) -> Clauses:
        """Join clauses with commas or, if one of several has a comma of its own, with semicolons."""
        if len(items) > 1 and any(", " in item or " and " in item for item in items):
            mark = ";" if len(items) > 2 and any(", " in item for item in items) else ","
            clauses = cls(f"{mark} ".join([*items[:-1], f"and {items[-1]}"]))
        else:
            clauses = cls(listed(items) if items else "")
        clauses.items = tuple(items)
        return clauses


def with_clauses(settings: str, further: Sequence[str]) -> Clauses:
    """Return some settings in words, followed by further clauses."""
    own = settings.items if isinstance(settings, Clauses) else filter(None, [settings])
    return Clauses.of([*own, *further])


def long_list(settings: str) -> Sequence[str]:
    """Return the clauses of settings that are too many for one sentence; otherwise nothing."""
    return settings.items if isinstance(settings, Clauses) and len(settings.items) > MOST_CLAUSES else ()


def assuming(settings: str) -> list[str]:
    """Return the sentence that states a user's settings, in a list that is empty if there are none."""
    return [f"These results assume that {settings}."] if settings else []


def assuming_briefly(settings: str) -> list[str]:
    """Return the sentence of `assuming` for a chart, which has no room for a long list."""
    if items := long_list(settings):
        return [f"These results assume {len(items)} settings, which are listed with the answer."]
    return assuming(settings)
