"""Name the sectors of the front as places in a sentence."""

from __future__ import annotations

PLACES = {
    "Kherson and lower Dnipro": "at Kherson",
    "Sloviansk and Siversk": "at Sloviansk",
    "Vovchansk and Kharkiv border": "on the Kharkiv border",
    "Sumy border": "on the Sumy border",
}
"""Short phrases for the sectors whose names do not fit after "at"."""


def at(sector: str) -> str:
    """Return a sector's name as a phrase of place, such as "at Kherson"."""
    return PLACES.get(sector, f"at {sector}")
