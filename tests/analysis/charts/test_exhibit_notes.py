"""Every chart and caption has the warnings, assumptions, settings and caveats of its exhibit, each once."""

from dataclasses import replace

import pytest
from matplotlib.figure import Figure

import ceasefire
from tests.support.chart_words import lost_notes, words_in
from tests.support.toy_designs import with_outcomes

pytestmark = pytest.mark.slow
ADDED = {
    "warnings": ["A new warning."],
    "rests_on": ["A new assumption."],
    "given": ["a new setting: 3"],
    "caveats": ["A new caveat."],
}
GRID = {"parameters": {"reliability": [0.2, 0.8], "arrival_hours": [6, 48]}, "settings": {"troops": 50_000}}


def grid():
    return with_outcomes(GRID, lambda x: (0.55 + x["reliability"] / 3, 5 - 2 * x["reliability"], 0.05))


def drawn(plot, **options):
    return words_in(plot(Figure(layout="constrained").subplots(), **options).figure)


@pytest.mark.parametrize(
    ("make", "words"),
    [
        (grid, lambda result: drawn(result.plot)),
        (grid, lambda result: drawn(result.plot, kind="heatmap")),
        (grid, lambda result: result.caption()),
        (lambda: grid().about(["survival", "major_attacks"]), lambda result: drawn(result.plot, paired=True)),
        (lambda: grid().about(["survival", "major_attacks"]), lambda result: result.caption()),
        (lambda: ceasefire.run(days=10), lambda result: drawn(result.plot)),
    ],
    ids=["chart", "heat map", "caption", "panels", "caption of panels", "one run"],
)
def test_a_note_that_is_added_to_an_exhibit_reaches_its_chart(make, words, monkeypatch):
    result = make()
    usual = result.displayed()
    exhibit = replace(usual, **{part: [*getattr(usual, part), *lines] for part, lines in ADDED.items()})
    monkeypatch.setattr(type(result), "displayed", lambda _: exhibit)
    text = words(result)
    assert not lost_notes(exhibit, text)
    assert all(text.count(line) == 1 for line in (*exhibit.rests_on, *exhibit.caveats))


def test_survival_over_time_has_the_notes_on_survival_and_a_plain_chart_has_none():
    results = grid()
    exhibit = results.displayed()
    assert exhibit.rests_on and exhibit.given
    assert not lost_notes(exhibit, drawn(results.plot_survival))
    assert "Rests on" not in drawn(results.plot_survival, plain=True) + drawn(results.plot, plain=True)
