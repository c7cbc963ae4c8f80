"""A chart has a short title, its data and then its notes, and it marks what a reader should take from it."""

import pytest
from matplotlib.figure import Figure
from matplotlib.text import Text

from analysis.charts.case_chart import plot_cases
from analysis.charts.case_rows import Case, End
from analysis.charts.heading import NOTES, WIDTH, Heading, add_heading
from analysis.estimation.reported import Estimate
from tests.support.chart_words import words_in
from tests.support.toy_designs import toy_results, with_outcomes


def new_axes():
    return Figure((WIDTH, 4.6), layout="constrained").subplots()


@pytest.mark.slow
@pytest.mark.parametrize(("columns", "layout"), [(1, "constrained"), (2, "constrained"), (1, None)])
def test_the_notes_follow_the_data_and_stay_in_the_figure(columns, layout):
    figure = Figure((WIDTH, 4.8), layout=layout)
    axes = figure.subplots(1, columns, squeeze=False)[0, 0]
    axes.set_xlabel("Days")
    add_heading(axes, "survival rises " * 11, ["A warning. " * 20])
    figure.draw_without_rendering()
    [notes] = figure.findobj(lambda artist: artist.get_gid() == NOTES)
    [title] = [text for text in axes.findobj(Text) if text.get_text().startswith("Survival")]
    assert notes.get_window_extent().y1 <= axes.xaxis.label.get_window_extent().y0
    assert title.get_window_extent().y0 > axes.bbox.y1
    for box in (notes.get_window_extent(), title.get_window_extent()):
        assert figure.bbox.contains(*box.min) and figure.bbox.contains(*box.max)


@pytest.mark.parametrize(("repeats", "lines"), [(6, 2), (12, 2), (30, 5)])
def test_a_title_has_two_lines_unless_its_finding_needs_more(repeats, lines):
    finding = " ".join(["Survival rises"] * repeats)
    heading = Heading.of(finding, [], WIDTH)
    assert len(heading.title) == lines
    assert " ".join(heading.title) == finding


@pytest.mark.slow
@pytest.mark.parametrize("middle", [0.41, 0.4])
def test_a_curve_marks_the_assumed_case_only_if_it_was_run(middle):
    design = {"parameters": {"reliability": [0, 0.2, middle, 0.6, 1]}}
    results = with_outcomes(design, lambda values: (0.55 + values["reliability"] / 3, 1, 0.05), runs=100)
    survival, differences = results.plot(new_axes()).figure.axes
    runs = results.runs
    lasted = (runs["ending"] == "survived").groupby(runs["point"]).sum()
    assert f"Fully reliable: {lasted[4]}%" in words_in(survival)
    if middle == 0.41:
        assert f"Assumed case: {lasted[2]}% at 41% reliability" in words_in(survival)
        assert f"+{lasted[2] - lasted[0]} (" in words_in(differences)
    else:
        assert "Assumed case" not in words_in(survival.figure)


def test_the_end_of_a_curve_names_the_last_case_that_has_a_value():
    design = {"parameters": {"reliability": [0.2, 0.8, 1]}}
    results = toy_results(design, lambda values: None if values["reliability"] == 1 else 20)
    assert "The plan at 80%" in words_in(results.about("cost").plot(Figure().subplots()))


@pytest.mark.parametrize(("is_undecided", "markers"), [(False, ["None", ">"]), (True, ["o"])])
def test_an_undecided_change_has_no_arrow(is_undecided, markers):
    ends = (End(0.71, "71%", "at 18 hours"), End(0.72, "72%", "at 54 hours"))
    case = Case("arrival", Estimate(0.01), arrow=ends, hollow=is_undecided)
    axes = plot_cases(new_axes(), [case], "title", "survival")
    assert [line.get_marker() for line in axes.lines] == markers
    assert ("cannot tell" in words_in(axes)) == is_undecided
