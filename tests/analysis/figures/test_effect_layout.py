"""The layout of the effect figure for designs of categories or of several parameters."""

from __future__ import annotations

import pytest

from analysis.figures import sweep
from tests.analysis.figures.test_figures import effect_rows


@pytest.fixture
def axes_of(monkeypatch):
    """Return a function that draws the effect figure of a design without rendering it, and returns its axes."""
    monkeypatch.setattr(sweep, "rendered", lambda figure, *_: figure.axes)
    return lambda keys, values: sweep.draw(effect_rows(keys, values, [0.1] * len(values)), "Seed 1.")


def test_two_panels_fill_the_width_of_the_figure(axes_of):
    axes = axes_of("reliability;rule", ["0;a", "1;a", "0;b", "1;b"])
    assert [each.get_visible() for each in axes] == [True] * 4
    assert axes[0].get_subplotspec().get_geometry()[:2] == (2, 2)


def test_categories_are_listed_from_the_top_with_equal_margins(axes_of):
    effects = axes_of("rule", ["first", "second", "third"])[0]
    places, (bottom, top) = effects.get_yticks(), effects.get_ylim()
    assert "third" in effects.get_yticklabels()[places.argmin()].get_text()
    assert top - places.max() == pytest.approx(places.min() - bottom)
