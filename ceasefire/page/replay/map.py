"""The map of Ukraine that the web app and the Mesa dashboard share.

Ukraine is drawn within its internationally recognised borders. The line is schematic: it joins the model's sectors,
following the Dnipro in the south and the state border in the north. ``map_outline.mjs`` derives the outlines from
Natural Earth. Colours are the CSS variables of the surrounding page.
"""

from __future__ import annotations

import json
from functools import cache
from html import escape
from pathlib import Path
from typing import Any

from analysis.wording.places import at
from environment.data import tables

LABEL_POSITIONS = (
    (745, 590), (868, 528), (920, 492), (960, 456), (1000, 420), (1030, 386), (1035, 352), (1005, 318), (880, 278),
    (820, 200),
)  # fmt: skip
"""Right end of each sector's label, from south to north. All lie on government-held ground."""
YEAR = 2026
"""The date of the public maps from which the sectors were taken, as environment/data/tables.toml records it."""
CREDIT = (
    "Ukraine within its internationally recognised borders. The hatched area is Russian-occupied territory. It is "
    f"approximate, simplified from public maps of {YEAR}, and is not updated. The line is schematic: it follows the "
    "model’s ten sectors, not the actual front. Outlines adapted from Natural Earth."
)
DESCRIPTION = (
    f"Map of Ukraine, including Crimea, with a schematic cease-fire line. Occupied area approximate, {YEAR}."
)


def label(sector: str) -> str:
    """Return the short name under which a sector appears on the map."""
    return at(sector).removeprefix("at ").removeprefix("on the ")


def project(lat: float, lon: float) -> tuple[int, int]:
    """Convert latitude and longitude to the map's x and y, by an equirectangular projection."""
    return round((lon - 21.6) * 66), round((53 - lat) * 99.6)


@cache
def outline() -> dict[str, Any]:
    """Load the SVG paths of the countries, the Dnipro, the line and the occupied area, and the sectors' positions."""
    return dict(json.loads(Path(__file__).with_name("map_outline.json").read_text("utf-8")))


def positions() -> dict[str, tuple[int, int]]:
    """Return the map's x and y for each sector and each target of deep strikes, by name."""
    sectors = {each.name: (x, y) for each, (x, y) in zip(tables.sectors(), outline()["sectors"], strict=True)}
    return sectors | {each.name: project(each.lat, each.lon) for each in tables.targets()}


def map_figure() -> str:
    """Return the map as SVG with its caption, to be placed in a ``<figure>``."""
    return f'{map_svg()}<figcaption class="note">{CREDIT}</figcaption>'


def map_svg(marks: str = "", events: str = "") -> str:
    """Return the map as SVG. Whoever shows it must also show its `CREDIT`.

    Parameters
    ----------
    marks : str
        SVG elements to draw on top of the map.
    events : str
        A description of the marks for screen readers.
    """
    paths, (x, y) = outline(), project(50.45, 30.52)
    return f"""<svg class="map" viewBox="0 0 1280 910" role="img" aria-label="{DESCRIPTION} {escape(events)}"
 font-size="36" stroke-linejoin="round" stroke-linecap="round">
<defs><path id="map-ukraine" d="{paths["ukraine"]}"/><clipPath id="map-clip"><use href="#map-ukraine"/></clipPath>
<pattern id="map-hatch" width="13" height="13" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
<rect width="3" height="13" fill="var(--ru)" opacity=".7"/></pattern></defs>
<rect width="1280" height="910" fill="var(--sea)"/>
<g stroke="var(--rule2)" stroke-width="1.2"><path d="{paths["others"]}" fill="var(--land)"/>
<path d="{paths["russia"]}" fill="var(--ruland)"/></g>
<use href="#map-ukraine" fill="var(--ualand)"/>
<path d="{paths["occupied"]}" fill="url(#map-hatch)" clip-path="url(#map-clip)"/>
<g fill="none"><path d="{paths["dnipro"]}" stroke="var(--river)" stroke-width="3.5"/>
<use href="#map-ukraine" stroke="var(--ua)" stroke-width="3"/>
<path d="{paths["line"]}" stroke="var(--ink)" stroke-width="5"/></g>
<g text-anchor="middle" fill="currentColor"><g color="var(--q)" font-size=".85em">
<text x="396" y="70">BELARUS</text><text x="238" y="707">ROMANIA</text><text x="72" y="95">POLAND</text>
<text x="620" y="820" font-style="italic">Black Sea</text></g>
<g font-size="1.3em" font-weight="700" letter-spacing="5"><text x="396" y="364" color="var(--ua)">UKRAINE</text>
<text x="1109" y="129" color="var(--ru)">RUSSIA</text></g>
<g text-anchor="start" font-size=".9em"><text x="24" y="856" font-weight="700">Schematic line, simulated events</text>
<text x="24" y="894">Occupied area approximate, {YEAR}</text></g>
<g paint-order="stroke" stroke="var(--ualand)" stroke-width="9"><text x="832" y="787" font-size=".9em">Crimea</text>
<text transform="translate(1055,545) rotate(-42)" font-size=".9em">Occupied</text>
<g text-anchor="end"><rect x="{x - 6}" y="{y - 6}" width="12" height="12"/><text x="{x - 14}" y="{y + 9}">Kyiv</text>
{_sector_labels()}</g></g></g><g class="map-marks">{marks}</g></svg>"""


def _sector_labels() -> str:
    return "".join(
        f'<path d="M{right + 6},{base - 9} {x},{y}" stroke="var(--q)" stroke-width="1.5"/>'
        f'<text x="{right}" y="{base}" data-sector="{sector.name}">{label(sector.name)}</text>'
        f'<circle cx="{x}" cy="{y}" r="5" fill="var(--page)" stroke="var(--ink)" stroke-width="6"/>'
        for sector, (x, y), (right, base) in zip(
            tables.sectors(), outline()["sectors"], LABEL_POSITIONS, strict=True
        )
    )


def front_line() -> dict[str, Any]:
    """Return the map for the browser: its markup, its sectors and strike targets, and their positions."""
    places: dict[str, Any] = {"sectors": tables.sectors(), "targets": tables.targets()}
    listed = {
        kind: [
            {"name": each.name, "label": label(each.name), "lat": each.lat, "lon": each.lon} for each in rows
        ]
        for kind, rows in places.items()
    }
    return {**listed, "positions": positions(), "figure": map_figure()}
