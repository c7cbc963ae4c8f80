"""The figure of a sweep shows who earns the gain, and calls frameworks by their titles."""

from __future__ import annotations

import pytest

from analysis.figures import sweep
from experiments.sweep import compare_study
from tests.test_maps import effect_rows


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
    return [line for axes in figure.axes for line in axes.get_lines() if line.get_label() == "Ukraine acts"]


def test_ukraine_acting_is_the_second_row_once(drawn):
    figure, title = drawn(with_acts("framework", ["multi-tier", "ukraine-acts", "article-5"], 0.3))
    assert labels(figure) == ["monitors alone", "Ukraine acts", "The 24 h / 72 h plan", "One collective tier"]
    assert title.endswith("30% where Ukraine acts alone")


def test_each_row_has_its_own_mark_where_points_differ_in_what_ukraine_achieves(drawn):
    figure, title = drawn(with_acts("violator", ["hardly", "strongly"], [0.2, 0.4]))
    assert labels(figure) == ["hardly", "strongly"] and "Ukraine" not in title
    assert [*reference(figure)[0].get_xdata()] == pytest.approx([20, 40])


def test_against_a_number_it_is_a_line_and_an_old_folder_has_none(drawn):
    figure, _ = drawn(with_acts("delay", ["9", "5"], [0.2, 0.4]))
    assert [*reference(figure)[0].get_ydata()] == pytest.approx([40, 20])
    figure, title = drawn(with_acts("delay", ["9", "5"], float("nan")))
    assert not reference(figure) and "Ukraine" not in title


def test_a_copy_that_keeps_its_title_is_distinguished_by_its_name(drawn):
    files = {"copy.toml": {"name": "mine", "title": "One collective tier"}}
    study = compare_study(["copy.toml", "article-5"]).model_copy(update={"files": files})
    figure, _ = drawn(effect_rows("framework", ["mine", "article-5"], [0.1, 0.2]), study=study)
    assert labels(figure) == ["One collective tier (mine)", "One collective tier (article-5)"]
