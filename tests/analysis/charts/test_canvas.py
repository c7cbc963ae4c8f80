"""Everything that a chart draws lies within its figure, with and without its title and notes."""

from inspect import signature

import pytest
from matplotlib import pyplot
from matplotlib.legend import Legend
from matplotlib.text import Text

from tests.shown_numbers import invented_runs
from tests.shown_numbers.kinds import KINDS

SLACK = 0.02  # inches
QUICK = ("comparison", "talks")
CASES = [pytest.param(name, marks=pytest.mark.slow if name in QUICK else pytest.mark.long) for name in KINDS]


def cut_off(figure):
    """Return the labels, notes and legends that reach beyond a figure."""
    figure.draw_without_rendering()
    canvas = figure.bbox.padded(SLACK * figure.dpi)
    ticks = {
        id(label)
        for axes in figure.findobj(lambda each: hasattr(each, "get_ticklabels"))
        for label in axes.findobj(Text)
        if label is not axes.label
    }
    texts = [text for text in figure.findobj(Text) if text.get_visible() and text.get_text().strip()]
    parts = [*(text for text in texts if id(text) not in ticks), *figure.findobj(Legend)]
    boxes = ((part, part.get_window_extent()) for part in parts)
    return [str(part) for part, box in boxes if not all(canvas.contains(*corner) for corner in box.corners())]


@pytest.mark.parametrize("name", CASES)
def test_no_text_of_a_chart_is_cut_off(name, tmp_path):
    kind = KINDS[name]
    with invented_runs.invented_model():
        result = kind.make(runs=min(kind.runs, 80), out=tmp_path, workers=1, figures=False, progress=False)
    answers = [result, *([result.about(kind.about)] if kind.about else [])]
    if type(result).__name__ == "TalksResults":
        answers += [result.about(issue) for issue in ("agreed_line", "agreed_army")]
    for answer in answers:
        assert cut_off(answer.plot().figure) == []
        if "plain" in signature(answer.plot).parameters:
            assert cut_off(answer.plot(plain=True).figure) == []
        pyplot.close("all")
