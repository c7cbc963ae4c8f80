"""One table gives every colour with a meaning, and readers can see these colours and tell them apart."""

from __future__ import annotations

import re
from itertools import combinations

import numpy as np
import pytest
from matplotlib.colors import to_rgb

from analysis.charts.colours import SPARE, Colour
from analysis.charts.frame import arm_lines
from ceasefire.page.theme import MEANINGS, NEUTRAL, variables
from environment.engine.sources import ROOT
from packaging_support.names import folder_path

VISIONS = {
    "typical": np.eye(3),
    "protanopia": [[0.152, 1.053, -0.205], [0.115, 0.786, 0.099], [-0.004, -0.048, 1.052]],
    "deuteranopia": [[0.367, 0.861, -0.228], [0.280, 0.673, 0.047], [-0.012, 0.043, 0.969]],
    "tritanopia": [[1.256, -0.077, -0.179], [-0.078, 0.931, 0.148], [0.005, 0.691, 0.304]],
}
"""Simulations of colour blindness in linear RGB (Machado, Oliveira and Fernandes 2009)."""
XYZ = np.array([[0.4124, 0.3576, 0.1805], [0.2126, 0.7152, 0.0722], [0.0193, 0.1192, 0.9505]])
THEMES = pytest.mark.parametrize("dark", [False, True], ids=["light", "dark"])


def linear(colour):
    rgb = np.array(to_rgb(colour))
    return np.where(rgb <= 0.04045, rgb / 12.92, ((rgb + 0.055) / 1.055) ** 2.4)


def contrast(*colours):
    darker, lighter = sorted(XYZ[1] @ linear(colour) + 0.05 for colour in colours)
    return lighter / darker


def least_distance(*colours):
    """Return the CIELAB distance of two colours for the kind of vision to which they are most alike."""

    def lab(rgb):
        x, y, z = np.cbrt(XYZ @ rgb.clip(0, 1) / XYZ.sum(axis=1))
        return np.array([116 * y, 500 * (x - y), 200 * (y - z)])

    pairs = ([lab(vision @ linear(colour)) for colour in colours] for vision in VISIONS.values())
    return min(np.linalg.norm(first - second) for first, second in pairs)


def theme(dark):
    return dict(re.findall(r"--(\w+): ([^;]+);", variables(dark)))


@THEMES
def test_text_in_every_colour_of_the_web_app_meets_wcag_aa(dark):
    colours = theme(dark)
    for name in (*MEANINGS, "ink", "q"):
        assert contrast(colours[name], colours["page"]) >= 4.5, name
        assert contrast(colours[name], colours["soft"]) >= 4.5, name


def test_marks_in_every_colour_with_a_meaning_stand_out_on_paper():
    assert all(contrast(colour, "white") >= 3 for colour in Colour)


@THEMES
def test_colour_blind_readers_can_tell_the_parties_and_baselines_apart(dark):
    assert least_distance("#AD4126", "#A36200") < 20, "brick red and amber look alike without green cones"
    for first, second in combinations(MEANINGS, 2):
        assert least_distance(theme(dark)[first], theme(dark)[second]) >= 20, (first, second)


def test_no_colour_is_in_the_table_twice():
    assert len({*Colour, *SPARE}) == len(Colour.__members__) + len(SPARE)


def test_no_style_sheet_script_or_figure_has_a_hue_of_its_own():
    sources = [
        path
        for folder in ("analysis", "solvers", "documents", "publishing", "page", "game")
        for path in folder_path(folder).rglob("*")
        if path.suffix in (".py", ".js", ".j2") or (folder, path.suffix) == ("page", ".css")
    ]
    found = {
        (path.relative_to(ROOT).as_posix(), colour)
        for path in sources
        for colour in re.findall(r"#[0-9a-fA-F]{6}\b", path.read_text("utf-8"))
        if np.ptp(to_rgb(colour)) > 0.1
    }
    assert {name for name, _ in found} == {"analysis/charts/colours.py", "ceasefire/page/theme.py"}
    assert {colour for name, colour in found if name == "ceasefire/page/theme.py"} == {*NEUTRAL["river"]}


def test_baselines_keep_their_colours_in_any_order():
    labels = ["Ukraine alone", "The plan", "monitoring only 1", "Another framework"]
    colours = [colour for colour, _ in arm_lines(labels)]
    assert colours[:3] == [Colour.UKRAINE, Colour.PLAN, Colour.MONITORING] and colours[3] in SPARE
