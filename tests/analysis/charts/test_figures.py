"""Figures: their common style, and the distribution of an outcome."""

from __future__ import annotations

import hashlib
import re
from xml.etree import ElementTree

import matplotlib as mpl
import numpy as np
import pandas as pd
import pytest
from matplotlib.figure import Figure

from analysis.charts.frame import house_style, rendered, words_in
from analysis.charts.spread import draw_spread
from analysis.estimation.spread import NotableRun, empirical_distribution, notable_runs
from analysis.wording.labels import point_titles
from experiments.sweep import compare_study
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
    code = "import analysis; from tests.analysis.charts.test_figures import digest; print(digest())"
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


def test_a_copy_that_keeps_its_title_is_distinguished_by_its_name():
    title = "Collective defence, as in Article 5"
    files = {"copy.toml": {"name": "mine", "title": title}}
    study = compare_study(["copy.toml", "collective-defence"]).model_copy(update={"files": files})
    assert point_titles(study) == [f"{title} (mine)", f"{title} (collective-defence)"]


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
