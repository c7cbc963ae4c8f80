"""If several settings move Ukraine alone, an answer names the one that moves it most."""

import pytest

import ceasefire
from tests.shown_numbers import invented_runs
from tests.shown_numbers.invented_runs import LINES, invented_model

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
    moved = results.about("survival").moved_baseline
    largest_slope = max(slopes, key=abs)
    _, survival_per_strength = LINES["survival"]
    assert moved.effect.factor == slopes.index(largest_slope)
    assert abs(moved.effect.change.value) == pytest.approx(
        abs(largest_slope) * (HIGH - LOW) * survival_per_strength
    )
