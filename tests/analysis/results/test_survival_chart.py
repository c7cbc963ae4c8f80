"""Survival curves fit a journal's column, mark scheduled days, and name the cases of a what-if."""

import pytest
from matplotlib import pyplot
from matplotlib.figure import Figure

from analysis.answers.scheduled_days import scheduled_days
from analysis.charts.axes import title_of
from analysis.results.plots.day_marks import MARK
from ceasefire import Study, compare
from tests.support.toy_designs import toy_results

LATE = {"framework.entry.condition": "signature", "entry.signature_day": 100}


@pytest.mark.parametrize(
    ("settings", "expected"),
    [
        ({}, []),
        ({"state.Poland.withdrawal_day": 50}, [(50, "Poland withdraws")]),
        ({"schedule.snap_vote.day": 30, "schedule.snap_vote.reliability": 0.1}, [(30, "snap vote")]),
        ({"entry.term_days": 200}, [(200, "guarantee ends")]),
        (LATE | {"entry.term_days": 200}, [(100, "guarantee signed"), (300, "guarantee ends")]),
        (LATE | {"framework.entry.days": 20}, [(100, "guarantee signed"), (120, "guarantee in force")]),
        (
            {"signature_day": 100, "guarantee_years": 0.5},
            [(100, "guarantee signed"), (283, "guarantee ends")],
        ),
        ({"entry.signature_day": 100}, []),  # the plan does not wait for a signature
        ({"state.USA.withdrawal_day": 365}, []),
        ({"state.USA.withdrawal_day": "50..150", "entry.term_days": 200}, [(200, "guarantee ends")]),
    ],
)
def test_only_days_on_which_all_runs_change_are_scheduled(settings, expected):
    assert scheduled_days(Study(frameworks=["plan"], settings=settings), 0) == expected


def marks(axes):
    """Return the positions of the vertical lines, and their labels on one line each."""
    positions = [lines.get_segments()[0][0, 0] for lines in axes.collections if lines.get_gid() == MARK]
    labels = [" ".join(text.get_text().split()) for text in axes.texts if text.get_gid() == MARK]
    return positions, labels


def swept(key, values, **design):
    return toy_results({"parameters": {key: values}, **design}, lambda _: 20, survival=0.7)


@pytest.mark.slow
def test_a_term_is_marked_in_years_on_an_axis_of_years():
    axes = swept("entry.term_days", [1825, 18250], days=3650).plot_survival(Figure().subplots(), plain=True)
    assert marks(axes) == ([5], ["After 5 years: guarantee ends"])


@pytest.mark.slow
def test_near_days_share_a_label():
    axes = swept("state.FRA.withdrawal_day", [30, 40, 200]).plot_survival(Figure().subplots(), plain=True)
    assert marks(axes) == ([30, 40, 200], ["Days 30 to 40: France withdraws", "Day 200: France withdraws"])


@pytest.mark.slow
def test_a_plain_figure_of_many_cases_fits_a_column_and_tells_them_apart():
    axes = swept("reliability", [step / 11 for step in range(12)]).plot_survival(plain=True)
    figure = axes.figure
    figure.draw_without_rendering()
    legend = axes.get_legend().get_window_extent()
    pyplot.close(figure)
    assert figure.get_figwidth() == 3.4 and title_of(axes) == "" and not figure.texts
    assert figure.bbox.contains(*legend.min) and figure.bbox.contains(*legend.max)
    assert legend.y1 < axes.xaxis.label.get_window_extent().y0 and axes.bbox.height / figure.dpi > 1.5
    assert len({(line.get_color(), line._unscaled_dash_pattern.__repr__()) for line in axes.lines}) == 14
    assert "95% Monte Carlo" in " ".join(axes.get_legend().get_title().get_text().split())


@pytest.mark.slow
@pytest.mark.usefixtures("unrendered")
def test_a_what_if_has_curves_with_and_without_its_change(tmp_path):
    changes = {"schedule.election.day": 30, "schedule.election.reliability.usa": 0.1}
    what_if = compare(changes=changes, days=60, runs=8, workers=1, out=tmp_path)
    for plain in (True, False):
        axes = what_if.plot_survival(Figure().subplots(), plain=plain)
        assert axes.get_legend_handles_labels()[1] == ["without the change", "with the change"]
        assert marks(axes) == ([30], ["Day 30: election"])
        assert bool(title_of(axes)) != plain
