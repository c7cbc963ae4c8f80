"""Figures: their common style, the effect figure, heat maps and the distribution of an outcome."""

from __future__ import annotations

import hashlib
import re
from xml.etree import ElementTree

import matplotlib as mpl
import numpy as np
import pandas as pd
import pytest
from matplotlib.figure import Figure

from analysis.closed_forms import map_thresholds, reliability_threshold
from analysis.effects.spread import NotableRun, empirical_distribution, notable_runs
from analysis.figures import sweep
from analysis.figures.frame import house_style, rendered, words_in
from analysis.figures.maps import (
    boundary,
    contour_levels,
    draw_maps,
    held_finding,
    held_table,
    maps,
    undecided,
)
from analysis.figures.spread import draw_spread
from analysis.results import Results
from experiments.designs.study import parse_study
from experiments.settings.scenario import resolve
from experiments.sweep import compare_study, design_of
from tests.support.command_line import ROOT, python

SVG = "{http://www.w3.org/2000/svg}"


def digest() -> str:
    values = np.array([1.0, 2.0, 3.0])
    files = draw_spread([("the plan", values), ("observe-only", 2 * values)], [], "violence", "Seed 1.")
    return hashlib.sha256(b"".join(files.values())).hexdigest()


@pytest.mark.slow
def test_user_rcparams_do_not_affect_a_figure_and_are_restored():
    usual = digest()
    theirs = {"text.usetex": True, "font.family": "serif", "font.size": 20, "savefig.bbox": "tight"}
    with mpl.rc_context(theirs):
        assert digest() == usual
        assert mpl.rcParams["font.size"] == 20


@pytest.mark.slow
def test_a_missing_backend_and_a_matplotlibrc_do_not_affect_a_figure(tmp_path):
    """Jupyter sets MPLBACKEND for every command in a cell; its backend need not be installed where that runs."""
    (tmp_path / "matplotlibrc").write_text("text.usetex: True\nfont.size: 20\n", "utf-8")
    code = "import analysis; from tests.analysis.figures.test_figures import digest; print(digest())"
    users = {"MPLBACKEND": "no-such-backend", "MATPLOTLIBRC": str(tmp_path)}
    there = python("-c", code, cwd=tmp_path, PYTHONPATH=str(ROOT), **users)
    assert there.stdout.split() == [digest()]


@pytest.mark.slow
def test_every_file_has_a_title_and_a_description():
    with house_style():
        figure = Figure()
        figure.subplots()
        files = rendered(figure, "one", "Größe <b> & \x07 more", 'At "0.5"\nit is <1')
    root = ElementTree.fromstring(files["one.svg"])
    assert [child.tag for child in root[:2]] == [f"{SVG}title", f"{SVG}desc"]
    assert [child.text for child in root[:2]] == ["Größe <b> &  more", 'At "0.5" it is <1']
    assert words_in(files["one.svg"]) == ("Größe <b> &  more", 'At "0.5" it is <1')
    assert "Größe".encode("latin-1") in files["one.png"]
    assert b"/Subject" in files["one.pdf"] and b"/Title" in files["one.pdf"]


def effect_rows(keys: str, values: list[str], effects: list[float], reach: float = 0.1) -> pd.DataFrame:
    size = len(values)
    return pd.DataFrame(
        {
            "framework": "multi-tier", "parameter": keys, "value": values, "outcome": "violence", "effect": effects,
            "low": np.array(effects) - reach, "high": np.array(effects) + reach, "runs": 10, "general": 0.1,
            "immediate": 0.1, "denial": 0.0, "direct_war_risk": 0.0, "direct_war_low": -0.1, "direct_war_high": 0.1,
            "point": range(size),
        }
    )  # fmt: skip


GRID = [f"{x};{y}" for x in (0, 1, 2) for y in (5, 7, 9)]
EFFECTS = [0.1 * number for number in range(9)]


def test_a_map_has_each_effect_at_its_place():
    rows = effect_rows("reliability;delay", GRID, [k / 10 for k in range(9)])
    (only,) = maps(rows.sample(frac=1, random_state=3), {number: float(number) for number in range(9)})
    assert only.x.tolist() == [0, 1, 2] and only.y.tolist() == [5, 7, 9]
    for number, name in enumerate(GRID):
        x, y = map(float, name.split(";"))
        place = (only.y.tolist().index(y), only.x.tolist().index(x))
        assert only.effect[place] == number / 10 and only.threshold[place] == number


def test_a_third_parameter_adds_panels_and_a_map_needs_two_numeric_parameters():
    names = [f"{x};{y};{z}" for x in (0, 1) for y in (5, 7) for z in ("a", "b")]
    found = maps(effect_rows("r;delay;rule", names, [0.1] * 8))
    assert [each.title for each in found] == ["rule: a", "rule: b"]
    assert maps(effect_rows("r;rule", ["0;a", "1;b"], [0.1, 0.2])) == []
    assert maps(effect_rows("r", ["0", "1"], [0.1, 0.2])) == []


@pytest.mark.parametrize(
    ("shares", "first", "second"),
    [
        ([0.5, 0.2, 0.9, 0.8], "40 to 60 more", "10 to 30 fewer"),
        ([0.5, 0.5, 0.4, 0.7], "between 10 fewer and 20 more", "0 to 30 more"),
        ([0.5, 0.5, 0.6, 0.6], "10 more", "no more"),
    ],
)
def test_the_title_says_what_each_parameter_does(shares, first, second):
    charts = maps(effect_rows("reliability;delay", ["0;5", "0;9", "1;5", "1;9"], shares))
    assert held_finding(charts, "a year") == (
        f"Of 100 cease-fires, raising partners' reliability from 0% to 100% makes {first} last a year; "
        f"raising delay from 5 to 9 makes {second} last"
    )


@pytest.mark.slow
@pytest.mark.usefixtures("svg_only")
def test_the_map_of_a_sweep_plots_survival(stored_grid):
    results = Results(stored_grid)
    results.without_partners = None  # as in an old folder; the next test has these runs
    headline = results.headline()
    held = held_table(headline, results.study)
    assert maps(held)[0].effect.T.ravel().tolist() == headline.query("arm == 'full'")["holds"].tolist()
    title, seen = words_in(draw_maps(results.effects(), "c", held=held)["map.svg"])
    assert title.startswith("Of 100 cease-fires, raising partners' reliability from 0% to 50%")
    assert "last 60 days" in title and "with monitoring only" in seen and "Ukraine" not in seen


@pytest.mark.slow
@pytest.mark.usefixtures("svg_only")
def test_a_gap_in_a_map_stays_a_gap():
    rows = effect_rows("r;delay", GRID[:-1], [0.5] * 8)
    (only,) = maps(rows)
    assert np.isnan(only.effect[2, 2]) and np.isnan(only.threshold[2, 2])
    assert draw_maps(rows, r"a caption that looks like mathematics: $\x$")["map.svg"]


@pytest.mark.slow
@pytest.mark.usefixtures("svg_only")
def test_cells_are_hatched_where_the_interval_includes_zero():
    low, high = np.array([-0.1, 0.1, -0.3, 0.0]), np.array([0.1, 0.3, -0.1, 0.2])
    assert undecided(low, high).tolist() == [True, False, False, True]
    sure = draw_maps(effect_rows("r;delay", GRID, [0.5] * 9), "c")["map.svg"]
    unsure = draw_maps(effect_rows("r;delay", GRID, [0.05, *[0.5] * 8]), "c")["map.svg"]
    assert b"<pattern" not in sure and unsure.count(b"<pattern") == 1


@pytest.mark.usefixtures("svg_only")
def test_every_contour_line_has_its_value():
    effects = [0.1 * x + 0.04 * y for x in range(3) for y in range(3)]
    svg = draw_maps(effect_rows("r;delay", GRID, effects), "c")["map.svg"].decode()
    for level in (0.1, 0.2):
        assert f"<!-- {level:.0%} -->" in svg


@pytest.mark.quick_cases(4)
@pytest.mark.parametrize(
    ("low", "high", "levels"),
    [
        (0.0, 0.35, [0.1, 0.2, 0.3]),
        (-0.05, 0.05, [0.0]),
        (-0.9, 0.9, [-0.5, 0.0, 0.5]),
        (0.31, 0.39, []),
        (-1e6, 1.0, []),
    ],
)
def test_contour_lines_are_few_enough_to_be_read(low, high, levels):
    assert contour_levels(low, high).tolist() == pytest.approx(levels)


@pytest.mark.slow
@pytest.mark.usefixtures("svg_only")
def test_the_boundary_runs_where_each_setting_has_its_threshold():
    rows, thresholds = effect_rows("reliability;gain", GRID, EFFECTS), dict(enumerate([0.25, 0.75, None] * 3))
    across, up = boundary(*maps(rows, thresholds))
    np.testing.assert_allclose(across, [0.25, 0.75, np.nan])
    assert up.tolist() == [5, 7, 9]
    assert not len(boundary(*maps(rows.assign(parameter="delay;gain"), thresholds))[0])
    assert draw_maps(rows, "c", thresholds=thresholds)["map.svg"] != draw_maps(rows, "c")["map.svg"]


@pytest.mark.slow
def test_thresholds_are_those_of_each_settings_own_closed_form():
    gain = "ladder.expanded_attack.gain"
    study = parse_study({"parameters": {"reliability": [0.2, 0.8], gain: [1.0, 1.5]}}, "test")
    found = map_thresholds(study, [point.scenario for point in design_of(study).points])
    assert found[0] == found[2] < found[1] == found[3]
    assert found[1] == pytest.approx(reliability_threshold(resolve(settings={gain: 1.5})))


@pytest.fixture
def drawn(monkeypatch):
    monkeypatch.setattr(sweep, "rendered", lambda figure, _, title, seen: (figure, title))
    return lambda rows, **options: sweep.draw(rows, "caption", **options)


def with_acts(keys, values, acts):
    rows = effect_rows(keys, values, [0.8, 0.6, 0.7][: len(values)])
    return rows.assign(ukraine_acts=acts, ukraine_acts_low=0.1, ukraine_acts_high=0.5)


def labels(figure):
    return [label.get_text() for label in figure.axes[0].get_yticklabels()]


def reference(figure):
    return [line for axes in figure.axes for line in axes.get_lines() if line.get_label() == "Ukraine alone"]


def test_ukraine_alone_appears_once_as_the_second_row(drawn):
    figure, title = drawn(with_acts("framework", ["multi-tier", "ukraine-acts", "article-5"], 0.3))
    assert labels(figure) == [
        "monitoring only",
        "Ukraine alone",
        "The plan",
        "One collective tier",
    ]
    assert title.endswith("30% with Ukraine alone")


def test_each_row_has_its_own_mark_where_points_differ_in_what_ukraine_achieves(drawn):
    figure, title = drawn(with_acts("violator", ["hardly", "strongly"], [0.2, 0.4]))
    assert labels(figure) == ["low", "high"] and "Ukraine" not in title
    assert [*reference(figure)[0].get_xdata()] == pytest.approx([20, 40])


@pytest.mark.slow
def test_ukraine_alone_is_a_line_on_a_numeric_axis_if_it_was_run(drawn):
    figure, _ = drawn(with_acts("delay", ["9", "5"], [0.2, 0.4]))
    assert [*reference(figure)[0].get_ydata()] == pytest.approx([40, 20])
    figure, title = drawn(with_acts("delay", ["9", "5"], float("nan")))
    assert not reference(figure) and "Ukraine" not in title


def test_a_copy_that_keeps_its_title_is_distinguished_by_its_name(drawn):
    files = {"copy.toml": {"name": "mine", "title": "One collective tier"}}
    study = compare_study(["copy.toml", "article-5"]).model_copy(update={"files": files})
    figure, _ = drawn(effect_rows("framework", ["mine", "article-5"], [0.1, 0.2]), study=study)
    assert labels(figure) == ["One collective tier (mine)", "One collective tier (article-5)"]


def test_the_empirical_distribution_counts_ties():
    values = np.array([3.0, 1.0, 3.0, 2.0])
    at, share = empirical_distribution(values)
    assert at.tolist() == [1, 2, 3] and share.tolist() == [0.25, 0.5, 1.0]


def frames() -> tuple[pd.DataFrame, pd.DataFrame]:
    treated = {
        "replication": [10, 11, 12, 13, 14],
        "violence": [5.0, 1.0, 9.0, 2.0, 2.0],
        "ending": ["collapse", "survived", "direct_war", "collapse", "survived"],
        "days_survived": [50.0, 100.0, 20.0, 30.0, 100.0],
    }
    control = {**treated, "violence": [6.0, 8.0, 1.0, 2.0, 2.0]}
    return pd.DataFrame(treated), pd.DataFrame(control)


def test_notable_runs_match_their_labels():
    found = {each.name: each for each in notable_runs(*frames())}
    assert found["median"].replication == 13  # the first of two with 2
    assert found["most"].replication == 12 and found["most"].below == 1
    assert found["spared"].replication == 11  # 8 less 1
    assert "worsened" not in found and "war" not in found  # run 12 is there already
    assert "collapse" not in found  # run 13 is there already
    assert (found["control"].replication, found["control"].arm, found["control"].value) == (11, "control", 8)


def test_identical_arms_have_no_largest_difference_and_empty_arms_no_notable_runs():
    first, _ = frames()
    assert not {"spared", "worsened"} & {each.name for each in notable_runs(first, first)}
    assert notable_runs(first.head(0), first.head(0)) == []


@pytest.mark.slow
@pytest.mark.usefixtures("svg_only")
def test_a_spread_of_nothing_but_zeros_can_be_drawn():
    run = NotableRun("median", "median violence", 0, "treated", 0.0, 1.0)
    assert draw_spread([("a", np.zeros(4)), ("b", np.zeros(4))], [run], "violence", "c")["spread.svg"]


@pytest.mark.slow
@pytest.mark.usefixtures("svg_only")
def test_the_figure_marks_notable_runs_and_escapes_labels():
    first, second = frames()
    runs = notable_runs(first, second)
    arms = [(r"$\nonsense{$", first["violence"].to_numpy()), ("b", second["violence"].to_numpy())]
    drawn = draw_spread(arms, runs, "violence", r"$\x$")
    assert set(drawn) == {"spread.svg", "spread.png", "spread.pdf"}
    assert len(re.findall(rb'id="point-', drawn["spread.svg"])) == len(runs)
