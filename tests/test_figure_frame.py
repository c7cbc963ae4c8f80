"""The frame of figures: a user's matplotlib neither breaks nor changes one, and each says in words what it shows."""

import hashlib
from pathlib import Path
from xml.etree import ElementTree

import matplotlib as mpl
import numpy as np
import pytest
from matplotlib.figure import Figure

from analysis.effects.spread import draw_spread
from analysis.figures.frame import house_style, rendered, words_in
from tests.command_line import ROOT, python

SVG = "{http://www.w3.org/2000/svg}"


def digest() -> str:
    values = np.array([1.0, 2.0, 3.0])
    files = draw_spread([("the plan", values), ("observe-only", 2 * values)], [], "violence", "Seed 1.")
    return hashlib.sha256(b"".join(files.values())).hexdigest()


def test_the_users_settings_do_not_change_a_figure_and_stand_again_after_it() -> None:
    usual = digest()
    with mpl.rc_context(
        {"text.usetex": True, "font.family": "serif", "font.size": 20, "savefig.bbox": "tight"}
    ):
        assert digest() == usual
        assert mpl.rcParams["font.size"] == 20


@pytest.mark.slow
def test_a_backend_that_is_not_installed_and_a_matplotlibrc_do_not_count(tmp_path: Path) -> None:
    """Jupyter sets MPLBACKEND for every command in a cell; its backend need not be installed where that runs."""
    (tmp_path / "matplotlibrc").write_text("text.usetex: True\nfont.size: 20\n")
    code = "import analysis; from tests.test_figure_frame import digest; print(digest())"
    users = {"MPLBACKEND": "no-such-backend", "MATPLOTLIBRC": str(tmp_path)}
    there = python("-c", code, cwd=tmp_path, PYTHONPATH=str(ROOT), **users)
    assert there.stdout.split() == [digest()]


def test_every_file_has_a_title_and_a_description() -> None:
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
