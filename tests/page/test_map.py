"""The map shows Ukraine's recognised borders and puts towns on the correct side of the line."""

from __future__ import annotations

import math
import re
import tomllib

import pytest
from matplotlib.path import Path

from ceasefire.page.replay.map import LABEL_POSITIONS, YEAR, map_figure, outline, positions, project
from environment.data import tables
from environment.parameters import DATA

TOWNS = {
    "government-held": {
        "Kherson": (46.66, 32.61), "Sloviansk": (48.85, 37.61), "Orikhiv": (47.57, 35.79), "Sumy": (50.91, 34.80),
        "Kramatorsk": (48.74, 37.58), "Kharkiv": (49.99, 36.23), "Zaporizhzhia": (47.84, 35.14),
        "Nikopol": (47.58, 34.38), "Mykolaiv": (46.97, 32.03), "Izium": (49.21, 37.26), "Kyiv": (50.45, 30.52),
    },
    "occupied": {
        "Simferopol": (44.95, 34.10), "Sevastopol": (44.57, 33.56), "Kerch": (45.36, 36.45), "Dzhankoi": (45.71, 34.39),
        "Donetsk": (48.00, 37.80), "Luhansk": (48.57, 39.31), "Mariupol": (47.13, 37.55), "Melitopol": (46.85, 35.37),
        "Enerhodar": (47.49, 34.66), "Oleshky": (46.61, 32.73), "Bakhmut": (48.59, 38.00), "Svatove": (49.41, 38.15),
    },
    "Russia": {"Belgorod": (50.60, 36.59), "Kursk": (51.73, 36.19), "Rostov-on-Don": (47.24, 39.71)},
}  # fmt: skip


def contains(shape: str, point: tuple[int, int]) -> bool:
    rings = (re.findall(r"(-?\d+),(-?\d+)", ring) for ring in outline()[shape].split("M")[1:])
    return any(Path([(int(x), int(y)) for x, y in ring]).contains_point(point) for ring in rings)


def territories(point: tuple[int, int]) -> list[str]:
    part = "occupied" if contains("occupied", point) else "government-held"
    return [part] * contains("ukraine", point) + ["Russia"] * contains("russia", point)


@pytest.mark.parametrize("territory", TOWNS)
def test_towns_lie_on_the_correct_side_and_crimea_is_within_ukraine(territory: str) -> None:
    found = {town: territories(project(*place)) for town, place in TOWNS[territory].items()}
    assert found == {town: [territory] for town in found}


def test_sector_names_are_printed_on_government_held_ground() -> None:
    assert all(territories(point) == ["government-held"] for point in LABEL_POSITIONS)


def test_the_outline_follows_the_models_sectors() -> None:
    for sector in tables.sectors():
        distance = math.dist(positions()[sector.name], project(sector.lat, sector.lon))
        assert distance <= (20 if "border" in sector.name else 1)


def test_the_map_credits_natural_earth_and_calls_the_line_schematic() -> None:
    picture, caption = map_figure().split("</svg>")
    assert "Schematic line" in picture and "Natural Earth" in caption


def test_the_occupied_area_is_called_approximate_with_the_date_of_its_source() -> None:
    source = tomllib.loads((DATA / "tables.toml").read_text("utf-8"))["sectors"]["name"]["source"]
    assert source.endswith(f"public maps, {YEAR}")
    description, picture, caption = re.split("<defs>|</svg>", map_figure())
    assert all(re.search(f"approximate[^<]*{YEAR}", part) for part in (description, picture, caption))
