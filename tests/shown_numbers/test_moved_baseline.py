"""If several settings move Ukraine alone, an answer names the one that moves it most."""

import pytest

import ceasefire
from analysis.wording.setting_words import setting_label
from tests.shown_numbers import invented_runs
from tests.shown_numbers.invented_runs import LINES, invented_model
from tests.support.stated_numbers import percentages

FACTORS = ("readiness.wear", "truce.attention")
LOW, HIGH = 0.1, 0.3


@pytest.mark.slow
@pytest.mark.parametrize("slopes", [(10.0, 4.0), (4.0, -10.0)])
def test_the_larger_of_two_moves_of_ukraine_alone_is_reported(slopes, monkeypatch, tmp_path):
    usual_strength = invented_runs._strength_of

    def strength_of(scenario):
        moves = [slope * scenario.values[key] for key, slope in zip(FACTORS, slopes, strict=True)]
        return usual_strength(scenario) + sum(moves)

    monkeypatch.setattr(invented_runs, "_strength_of", strength_of)
    grid = {key: [LOW, HIGH] for key in FACTORS}
    with invented_model():
        results = ceasefire.sweep(grid, out=tmp_path / "grid", runs=80, workers=1, figures=False)
    note, *_ = [note for note in results.answer().also if note.startswith("With Ukraine alone")]
    before, after = percentages(note)[:2]
    largest_slope = max(slopes, key=abs)
    _, survival_per_strength = LINES["survival"]
    assert f"({setting_label(FACTORS[slopes.index(largest_slope)])}: " in note
    assert after - before == pytest.approx(100 * largest_slope * (HIGH - LOW) * survival_per_strength, abs=1)
