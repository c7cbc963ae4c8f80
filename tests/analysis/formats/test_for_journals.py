"""Tables and figures go into a paper unchanged."""

import io
import shutil
import subprocess

import pytest
from matplotlib import pyplot, rcParams

from analysis.charts.axes import axes_or_new
from analysis.formats.latex_signs import SIGNS
from analysis.formats.tables import text_table
from environment.errors import BadInput
from tests.conftest import IN_CI

NARROW = text_table(["case", "survival"], "lr", [["p ≥ 0.5", "74% (46 to 93)"]])
WIDE = text_table(
    ["partners' reliability", "arrival time", "initial stance", "major attacks a year"],
    "lllr",
    [["22% (monitoring only)", "144 hours", "conditional", "2.1 (0.1 to 7.9)"]],
)


def test_only_a_wide_table_spans_both_columns():
    assert NARROW.latex_float("50%").startswith("\\begin{table}\n\\centering\n\\caption{50\\%}")
    assert WIDE.latex_float("Attacks", "tab:attacks").startswith(r"\begin{table*}")
    with pytest.raises(BadInput, match="label"):
        WIDE.latex_float("Attacks", "a}b")


@pytest.mark.slow
@pytest.mark.skipif(not (IN_CI or shutil.which("pdflatex")), reason="needs pdfLaTeX")
def test_tables_with_signs_compile_and_fit_two_columns(tmp_path):
    start = r"\documentclass[twocolumn]{article}\usepackage{booktabs}\begin{document}"
    tables = NARROW.latex_float("Survival") + WIDE.latex_float(" ".join([*SIGNS, *"±°µ→½"]))
    (tmp_path / "paper.tex").write_text(start + tables + r"Text.\end{document}", "utf-8")
    command = ["pdflatex", "-interaction=nonstopmode", "paper.tex"]
    done = subprocess.run(command, cwd=tmp_path, capture_output=True, check=False)
    assert done.returncode == 0 and b"Overfull" not in done.stdout, done.stdout


@pytest.mark.slow
def test_a_saved_figure_embeds_truetype_and_leaves_the_users_settings_alone():
    figure, pdf = axes_or_new(None).figure, io.BytesIO()
    figure.savefig(pdf, format="pdf")
    pyplot.close(figure)
    assert b"/FontFile2" in pdf.getvalue() and b"/Type3" not in pdf.getvalue()
    assert rcParams["pdf.fonttype"] == 3
