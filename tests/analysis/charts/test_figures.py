"""The common style of all figures."""

from __future__ import annotations

import hashlib
from xml.etree import ElementTree

import matplotlib as mpl
import pytest
from matplotlib.figure import Figure

from analysis.charts.frame import house_style, rendered, words_in
from analysis.wording.labels import point_titles
from experiments.sweep import compare_study
from tests.support.command_line import ROOT, python

SVG = "{http://www.w3.org/2000/svg}"


def digest() -> str:
    with house_style():
        figure = Figure()
        figure.subplots().plot([1.0, 2.0, 3.0])
        files = rendered(figure, "line", "A line", "It rises.")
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
