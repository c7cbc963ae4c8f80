"""The map of Ukraine that the web app and the Mesa dashboard share."""

from __future__ import annotations

from typing import Any

from environment import tables

PLACES = {
    "Kherson and lower Dnipro": "at Kherson",
    "Sloviansk and Siversk": "at Sloviansk",
    "Vovchansk and Kharkiv border": "on the Kharkiv border",
    "Sumy border": "on the Sumy border",
}


def at(sector: str) -> str:
    """A sector as a sentence has it."""
    return PLACES.get(sector, f"at {sector}")


def label(sector: str) -> str:
    """A sector as the map has it."""
    return at(sector).removeprefix("at ").removeprefix("on the ")


def front_line() -> dict[str, Any]:
    """Where the map has its sectors, from the south to the north, and the places that are struck from afar."""
    places: dict[str, Any] = {"sectors": tables.sectors(), "targets": tables.targets()}
    return {
        kind: [
            {"name": each.name, "label": label(each.name), "lat": each.lat, "lon": each.lon}
            for each in sectors
        ]
        for kind, sectors in places.items()
    }
