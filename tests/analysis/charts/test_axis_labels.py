"""Every label on an axis is the exact value at its tick."""

from __future__ import annotations

import numpy as np
import pytest
from matplotlib.figure import Figure

from analysis.charts.frame import in_percent
from ceasefire.page.article import explainer
from ceasefire.page.document import stored
from experiments.uncertainty.priors import priors
from packaging_support.names import folder_path


def numbers(labels):
    return [float(label.replace("\N{MINUS SIGN}", "-").removesuffix("%")) for label in labels]


@pytest.mark.parametrize(
    ("limits", "example"),
    [((0.8, 1), "82.5%"), ((0, 1), "40%"), ((0, 0.002), "0.025%"), ((-0.1, 0.1), "\N{MINUS SIGN}7.5%")],
)
def test_percentages_get_the_decimals_that_their_ticks_need(limits, example):
    axes = Figure().subplots()
    in_percent(axes.yaxis)
    axes.set_ylim(limits)
    labels = [label.get_text() for label in axes.get_yticklabels()]
    assert example in labels and numbers(labels) == pytest.approx(100 * axes.get_yticks())


def test_no_figure_sets_the_decimals_of_an_axis_itself():
    sources = (
        path
        for folder in ("analysis", "solvers", "documents", "publishing", "page", "game")
        for path in folder_path(folder).rglob("*.py")
    )
    marks = ("PercentFormatter(", "FormatStrFormatter(", "ScalarFormatter(")
    assert not [path.name for path in sources if any(mark in path.read_text("utf-8") for mark in marks)]


@pytest.mark.slow  # the quick tests run without extras
def test_the_scale_of_a_prior_is_labelled_at_the_labelled_values():
    pytest.importorskip("emcee")
    from ceasefire.publishing.calibration.figures import _label_prior_scale

    axes = Figure().subplots()
    for prior in priors():
        _label_prior_scale(axes, prior)
        labels = numbers(label.get_text() for label in axes.get_xticklabels())
        assert labels == pytest.approx(prior.value(axes.get_xticks())) and 0.25 < axes.get_xticks()[1] < 0.75


@pytest.mark.slow
def test_the_web_apps_scatter_plot_places_its_dots_on_its_labelled_scales():
    chart = explainer.frameworks_chart(stored(pattern="answers")["answers"]["frameworks"])
    for layout in chart["layouts"].values():
        scales = [np.polyfit([*layout[name]], [*layout[name].values()], 1) for name in ("x_ticks", "y_ticks")]
        for dot, place, _ in layout["points"]:
            read = [
                np.polyval(scale, 100 * dot[key][0])
                for scale, key in zip(scales, ("war", "holds"), strict=True)
            ]
            assert place == pytest.approx(read, abs=0.2)
