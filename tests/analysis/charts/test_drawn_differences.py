"""A chart draws the differences of its exhibit's table, under the first result line and without any advice."""

import random
import re

import pytest
from matplotlib.figure import Figure
from matplotlib.text import Text

import ceasefire
from analysis.charts.axes import RESIZABLE, title_of
from analysis.results.changes import ChangeResults
from tests.shown_numbers.invented_runs import invented_model
from tests.shown_numbers.kinds import KINDS
from tests.support.chart_faults import chart_faults
from tests.support.drawn_differences import assert_draws_table, flat
from tests.support.tiers import long_except
from tests.support.toy_designs import toy_results, with_outcomes

pytestmark = pytest.mark.slow

THIRTEEN = {"as agreed": {}} | {f"change {n}": {"reliability": 0.45 + 0.04 * n} for n in range(13)}
RANKING = {"named": {"option": THIRTEEN}, "figure": {"ranking": "gains"}}
GRID = {"parameters": {"reliability": [0.2, 0.5, 0.9], "arrival_hours": [6, 168]}}
DESIGNS = {
    "plan": {"frameworks": ["multi-tier"]},
    "frameworks": {"frameworks": ["multi-tier", "snapback", "collective-defence"]},
    "curve": {"parameters": {"reliability": [0, 0.2, 0.41, 0.6, 1]}},
    "ends as assumed": {"parameters": {"reliability": [0.1, 0.2, 0.41]}},
    "grid": GRID,
    "crowded": {"parameters": GRID["parameters"] | {"bad_faith": [0, 0.1, 0.2]}},
}


def plotted(result, **options):
    figure = Figure(layout="constrained", dpi=160)
    figure.set_label(RESIZABLE)
    return result.plot(figure.subplots(), **options)


def words_in(axes):
    return flat(" ".join(text.get_text() for text in axes.figure.findobj(Text)))


def random_results(design, seed=0, calibrated=False):
    draw = random.Random(seed)
    return toy_results(
        design, lambda _: draw.choice([10, 10.1, 14]), runs=80, seed=seed, calibrated=calibrated, survival=0.7
    )


@pytest.mark.parametrize("seed", long_except(range(6), 0, 1))
@pytest.mark.parametrize("name", DESIGNS)
def test_the_drawn_differences_are_those_of_the_table(name, seed):
    results = random_results(DESIGNS[name], seed, calibrated=seed % 2 == 1)
    for result in (results, results.about("cost")):
        axes, exhibit = plotted(result), result.answer()
        assert title_of(axes) == exhibit.results[0]
        assert_draws_table(axes.figure.axes[1], exhibit)
        labels = [flat(label.get_text()) for each in axes.figure.axes for label in each.get_yticklabels()]
        assert {flat(row[0]) for row in exhibit.rows} <= {*labels}
        assert axes.figure.get_figheight() <= 6.5


def test_a_what_if_of_two_frameworks_has_the_reference_of_its_table():
    design = {"frameworks": ["multi-tier", "snapback"]}
    before, after = (with_outcomes(design, lambda _, level=level: (level, 1, 0.05)) for level in (0.6, 0.8))
    what_if = ChangeResults(before, after.table, [{"reliability": 0.9}])
    assert_draws_table(plotted(what_if).figure.axes[1], what_if.answer())


def test_a_ranking_draws_all_of_thirteen_changes_also_in_a_plain_chart():
    results = random_results(RANKING)
    exhibit = results.answer()
    assert_draws_table(plotted(results), exhibit, exhibit.rows[: len(THIRTEEN)])
    assert_draws_table(plotted(results, plain=True).figure.axes[1], exhibit)


def test_a_chart_says_how_many_differences_it_has_no_room_for():
    results = random_results({"parameters": {"reliability": [n / 30 for n in range(30)]}})
    axes, exhibit = plotted(results), results.answer()
    assert_draws_table(axes.figure.axes[1], exhibit, exhibit.rows[:24])
    assert "24 of the table's 32 rows" in words_in(axes) and "24 of the table's 32 rows" in results.caption()


@pytest.mark.parametrize("name", ["ranges", "why", "terms of talks"])
def test_other_kinds_draw_the_differences_of_their_tables(name, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    with invented_model():
        result = KINDS[name].make(runs=KINDS[name].runs, out="runs", workers=1, figures=False, progress=False)
    result = result.what_matters() if name == "ranges" else result
    axes, exhibit = plotted(result), result.answer()
    assert title_of(axes) == exhibit.results[0]
    rows = exhibit.rows if name == "why" else [row for row in exhibit.rows if row[-1] != "reference"]
    assert_draws_table(axes.figure.axes[-1], exhibit, rows)


def test_a_breakdown_draws_the_differences_between_its_parts(tmp_path):
    results = ceasefire.compare(runs=16, days=90, workers=1, figures=False, progress=False, out=tmp_path)
    breakdown = results.about("violations", by="month")
    assert_draws_table(plotted(breakdown).figure.axes[1], breakdown.answer())


def test_all_heat_maps_of_a_sweep_have_the_same_axes():
    results = with_outcomes(GRID, lambda x: (0.5 + x["reliability"] / 3, 1 + x["arrival_hours"] / 50, 0.05))
    maps = [plotted(results.about(name), kind="heatmap") for name in ("survival", "major_attacks")]
    assert len({(axes.get_xlabel(), axes.get_ylabel()) for axes in maps}) == 1


def test_no_chart_or_caption_tells_its_reader_to_set_a_key():
    cases = {"the plan": {}, "two join": {"coalition_members": ["UK", "France"]}}
    results = random_results({"named": {"option": cases}})
    hint = re.compile(r"[\w.]=\w")
    assert hint.search(" ".join(results.answer().notes))
    for result in (results, results.about(["cost", "survival"])):
        assert not hint.search(f"{words_in(plotted(result))} {result.caption()}")
    assert "Rests on: " in results.caption()


def test_a_long_axis_label_fits_the_chart_of_terms(tmp_path):
    options = {"settings": {"talks.meetings": 1}, "runs": 6, "days": 200, "workers": 1, "figures": False}
    results = ceasefire.sweep({"forecast.tempo": [3.3, 20]}, out=tmp_path, progress=False, **options)
    axes = plotted(results.about("agreed_line"))
    assert not chart_faults(axes.figure)
    assert axes.yaxis.label.get_window_extent().height <= 1.1 * axes.bbox.height
