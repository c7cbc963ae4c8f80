"""A chart that is read without its text says what survives, starts counts at zero, and keeps to its place."""

from __future__ import annotations

import pytest
from matplotlib.colors import to_hex
from matplotlib.figure import Figure

import ceasefire
from analysis.charts.axes import fills_figure, title_of
from analysis.charts.colours import GREY, Colour
from tests.support.toy_designs import with_outcomes

pytestmark = pytest.mark.slow

CURVE = {"parameters": {"reliability": [0.0, 0.2, 0.41, 0.6, 0.8, 1.0]}}
OPTIONS = {"as agreed": {}, "firmer": {"reliability": 0.9}, "weaker": {"reliability": 0.1}}


def new_axes():
    return Figure((7.4, 4.6), layout="constrained").subplots()


def swept(design):
    """Return results in which full reliability prevents 40% of five major attacks a year."""
    return with_outcomes(design, lambda x: (0.55 + x["reliability"] / 3, 5 - 2 * x["reliability"], 0.05))


def test_the_title_of_the_main_chart_is_the_first_result_line():
    results = swept(CURVE)
    assert title_of(results.plot(new_axes())) == results.answer().results[0]


@pytest.mark.parametrize("quantity", ["survival", "contribution"])
@pytest.mark.parametrize("options", [{"plain": True}, {"paired": True}])
def test_the_axis_says_what_survives(quantity, options):
    axes = swept(CURVE).about(quantity).plot(new_axes(), **options)
    assert "survival of the cease-fire" in " ".join(axes.get_ylabel().split())


@pytest.mark.parametrize("others", [{}, {"incentive": ["low", "high"], "arrival_hours": [6, 48]}])
def test_a_count_starts_at_zero_and_its_change_does_not(others):
    attacks = swept({"parameters": {"reliability": [0.2, 0.5, 0.8], **others}}).about("major_attacks")
    axes = attacks.plot(new_axes())
    for panel in axes.child_axes or [axes]:
        low, high = panel.get_ylim()
        assert low == 0 and high > 4.6
    changes = attacks.plot(new_axes(), paired=True)
    assert (changes.child_axes or [changes])[0].get_ylim()[0] < -1


@pytest.mark.slow_cases(1)
@pytest.mark.parametrize("level", [20, -20])
def test_the_axis_of_a_users_own_outcome_includes_zero_and_every_value(level):
    class Counting(ceasefire.Russia):
        probes = level
        reported_outcomes = ("probes",)

    design = {"reliability": [0.2, 0.5, 0.8]}
    results = ceasefire.sweep(design, russia=Counting, runs=4, days=2, workers=1, progress=False)
    axes = results.about("russia_probes").plot(new_axes())
    low, high = (axes.child_axes or [axes])[0].get_ylim()
    assert low <= level <= high and 0 in (low, high)


def test_a_ranking_has_one_colour_for_gains_and_another_for_losses():
    survival = {"as agreed": 0.7, "firmer": 0.9, "weaker": 0.5}
    design = {"named": {"option": OPTIONS}, "figure": {"ranking": "gains"}}
    axes = with_outcomes(design, lambda x: (survival[x["option"]], 1, 0.05)).plot(new_axes())
    colours = {line.get_label(): to_hex(line.get_color()).upper() for line in axes.lines}
    assert (colours["firmer"], colours["weaker"]) == (Colour.PLAN, Colour.HARM) and GREY in colours.values()


def test_only_axes_that_span_their_grid_fill_a_figure():
    assert fills_figure(Figure().subplots()) and fills_figure(Figure().add_subplot(2, 2, (1, 4)))
    assert not fills_figure(Figure().add_subplot(2, 2, 3))
    figure = Figure()
    assert not fills_figure(figure.add_subplot(figure.add_gridspec(1, 2)[0].subgridspec(1, 1)[0]))


@pytest.fixture(scope="module")
def what_if(tmp_path_factory):
    out = tmp_path_factory.mktemp("what-if") / "results"
    return ceasefire.compare(changes={"reliability": 0.9}, runs=8, days=20, workers=1, figures=False, out=out)


@pytest.mark.parametrize("name", ["what-if", "curve", "attacks"])
def test_a_chart_stays_in_the_first_cell_that_a_user_adds_to_a_grid(name, what_if):
    results = {"what-if": what_if, "curve": swept(CURVE), "attacks": swept(CURVE).about("major_attacks")}[
        name
    ]
    figure = Figure((12, 9), layout="constrained")
    axes = results.plot(figure.add_subplot(2, 2, 3))
    assert figure.axes == [axes] and axes.get_subplotspec().get_geometry() == (2, 2, 2, 2)
    assert not figure.get_supxlabel() and tuple(figure.get_size_inches()) == (12, 9)


def test_a_chart_by_tier_says_who_acts(what_if):
    axes = what_if.about("tiers_called", by="tier").plot(new_axes())
    labels = [" ".join(label.get_text().split()) for label in axes.get_yticklabels()]
    assert labels[0] == "Tier 1 (Ukraine)" and "coalition" in labels[1] and "United States" in labels[2]
    assert axes.get_xlim()[0] == 0
