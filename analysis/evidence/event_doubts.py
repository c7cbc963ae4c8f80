"""Decide whether doubtful rows of an event file get a note, or whether they are so many that it is refused."""

from __future__ import annotations

from environment.errors import BadInput


def tolerated(rows: int) -> int:
    """Return how many of a table's rows may be dropped or assumed as typing errors: 2%, but at least two."""
    return max(2, rows // 50)


def refuse_many(doubtful: int, rows: int, field: str, received: str, allowed: str) -> None:
    """Raise `BadInput` if more of a table's `rows` are `doubtful` than is `tolerated`."""
    if doubtful > tolerated(rows):
        raise BadInput(field, received, f"{allowed} (this concerns {doubtful:,} of {rows:,} rows)")
