"""Users' text stays text in every chart and document."""

import io
from contextlib import suppress
from functools import partial
from unittest.mock import patch

import pytest
from matplotlib.cbook import is_math_text
from matplotlib.figure import Figure
from matplotlib.text import Text

import ceasefire
from analysis.results.study_figures import FIGURES
from ceasefire.documents.report.report_files import write_report
from tests.shown_numbers.invented_runs import invented_model
from tests.support.tiers import long_except

TEXT = "$50bn (5% of $1tn)"
OPTIONS = {TEXT: {"reliability": 0.2}, "$2 or $3 <b>#x_*": {"reliability": 0.6}}
NAMED = {"named": {"budget": OPTIONS}}
MAKERS = {
    "sweep": partial(ceasefire.sweep, NAMED),
    "grid": partial(ceasefire.sweep, NAMED | {"parameters": {"arrival_hours": [12, 36, 72]}}),
    "ranking": partial(ceasefire.sweep, NAMED | {"figure": {"ranking": "gains"}}),
    "design": partial(ceasefire.design, NAMED, limit={"war_risk": 0.5}, draws=0),
}


@pytest.mark.slow
@pytest.mark.parametrize("kind", long_except(MAKERS, "design"))
def test_no_chart_reads_a_name_as_a_formula(kind, tmp_path):
    with invented_model():
        result = MAKERS[kind](
            runs=40, question=f"{TEXT}?", out=tmp_path, workers=1, figures=False, progress=False
        )
    texts = []

    def note_texts(figure, *_, **__):
        texts.extend(each.get_text() for each in figure.findobj(Text))

    drawings = [result.plot, result.plot_survival, result.about(["cost", "survival"]).plot]
    drawings += [partial(result.plot, **{option: True}) for option in ("plain", "paired")]
    drawings += [partial(result.plot, kind="heatmap")]
    for draw in drawings:
        with suppress(ceasefire.BadInput):  # only a grid has a heat map
            note_texts(draw(Figure(layout="constrained").subplots()).figure)
    with patch.object(Figure, "savefig", note_texts):
        for name in FIGURES:
            result.figure(name)
    assert any(r"\$50bn" in text for text in texts)
    assert [text for text in texts if is_math_text(text) or r"\\$" in text] == []


@pytest.mark.long
def test_a_report_and_a_memo_show_a_name_as_it_was_typed(tmp_path):
    from docx import Document

    with invented_model():
        result = MAKERS["design"](runs=40, out=tmp_path, workers=1, progress=False)
    files = write_report(tmp_path).files
    assert TEXT in files["report.html"].decode() and b"<b>#x" not in files["report.html"]
    assert r"\$50bn (5\% of \$1tn)" in files["tables/estimates.tex"].decode()
    assert TEXT in Document(io.BytesIO(result.memo_content())).element.xml
