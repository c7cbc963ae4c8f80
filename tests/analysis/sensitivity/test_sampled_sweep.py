"""A sampled sweep from its file to its conclusions, on a toy whose effect is known."""

from __future__ import annotations

import hashlib
import math
import warnings
from dataclasses import replace
from pathlib import Path
from typing import Any

import numpy as np
import pandas as pd
import pytest

from analysis.answers.patterns import Pattern
from analysis.estimation.paired_runs import relative_fall
from analysis.results.exports.answer_files import store_answer
from analysis.results.sample_analysis import Concluded, _regions
from analysis.results.sampled_results import SampledResults
from analysis.sensitivity.outputs import Outputs, outputs, relative
from analysis.sensitivity.over_draws import spread
from analysis.sensitivity.regions import chance_sentence, region, region_sentence, regions
from analysis.sensitivity.reversals import Reversal, reversal_lines, reversals
from analysis.storage.results_folder import open_results, open_unchecked
from analysis.wording.setting_words import setting_name
from ceasefire.commands.sweep_sampled import band_line, print_sampled
from environment.errors import BadInput
from experiments.designs.study import Study, parse_study
from experiments.storage.integrity import inspect_folder
from experiments.storage.store import load
from experiments.sweep import locked_sweep
from tests.support.exhibits import statements
from tests.support.stored_sweeps import rendering_nothing
from tests.support.toy_engines import interacting, resolve

KEYS = {"reliability": [0.0, 0.8], "war.intensity": "evidence", "cohesion.fatigue": "evidence"}


def study_of(sample: dict[str, Any], **more: Any) -> Study:
    raw = {"name": "toy", "title": "Toy", "question": "What drives it?", "runs": 6, "arms": ["full"]}
    return parse_study({**raw, "outcomes": ["violence"], "sample": sample, **more}, "test")


def sweep(study: Study, folder: Path, **options: Any) -> Concluded:
    options = {"workers": 2, "simulate": interacting, "resolve": resolve, "progress": False} | options
    with locked_sweep(study, folder, **options):
        results = SampledResults.from_folder(open_unchecked(folder))
        store_answer(folder, results)
    return results.concluded


def digests(folder: Path) -> dict[str, str]:
    kept = [*folder.glob("runs/*"), *folder.glob("*.csv"), *folder.glob("figures/*"), folder / "study.toml"]
    return {p.relative_to(folder).as_posix(): hashlib.sha256(p.read_bytes()).hexdigest() for p in kept}


@pytest.fixture(scope="module")
@rendering_nothing()
def driven(tmp_path_factory):
    folder = tmp_path_factory.mktemp("sobol") / "results"
    return folder, sweep(
        study_of({"method": "sobol", "size": 32, "keys": KEYS, "second_order": True}), folder
    )


@pytest.mark.slow
def test_sobol_indices_rank_the_known_driver_first(driven, capsys):
    folder, concluded = driven
    table = concluded.tables["sensitivity"]
    effect = table[table["outcome"] == "effect"].set_index("parameter")
    assert effect.loc["reliability", "rank"] == 1
    assert effect.loc["reliability", "first"] == pytest.approx(1, abs=0.15)
    assert abs(effect.loc["cohesion.fatigue", "total"]) < 0.02
    war = table[table["outcome"] == "added_war_risk"].set_index("parameter")
    assert war.loc["war.intensity", "total"] == pytest.approx(1, abs=0.25)  # nothing else moves it
    assert len(concluded.tables["interactions"])
    print_sampled(SampledResults(folder))
    said = capsys.readouterr().out
    assert "What drives the deterrence effect" in said and "1 [1, 1]" in said
    assert concluded.over.loc[0, "draws"] == 32


@pytest.mark.slow
def test_the_folder_is_complete_and_verifies(driven):
    report = inspect_folder(driven[0])
    # Reliability and cohesion do not reach the comparison arm: points that differ in them alone share it.
    assert report.complete and not report.faults and report.rows == 32 * (8 + 2) * 6


@pytest.mark.long
@pytest.mark.usefixtures("svg_only")
def test_results_are_byte_identical_for_any_number_of_workers_and_after_damage(tmp_path):
    words = {"method": "sobol", "size": 4, "keys": KEYS}
    folder, again = tmp_path / "one", tmp_path / "again"
    sweep(study_of(words), folder, workers=1)
    sweep(study_of(words), again, workers=2)
    assert digests(again) == digests(folder)
    for path in [*sorted(again.glob("runs/*"))[::5], again / "points.csv"]:
        path.write_bytes(b"damaged")
    sweep(study_of(words), again, workers=3, resume=True)
    assert digests(again) == digests(folder)
    with pytest.raises(BadInput, match="sample"):
        sweep(study_of({**words, "seed": 2}), again, resume=True)


@pytest.mark.usefixtures("unrendered")
def test_screening_distinguishes_influential_parameters_from_noise(tmp_path):
    concluded = sweep(study_of({"method": "morris", "size": 8, "keys": KEYS}), tmp_path / "m")
    table = concluded.tables["sensitivity"]
    fall = table[table["outcome"] == "fall"].set_index("parameter")
    assert fall.loc["reliability", "strength"] == pytest.approx(8, rel=0.1)  # 10 x 0.8
    assert fall.loc["cohesion.fatigue", "strength"] == 0
    assert np.isnan(fall.loc["cohesion.fatigue", "strength_low"])
    points = open_results(tmp_path / "m").points()
    (found,) = outputs(load(tmp_path / "m"), points, concluded.study.grid(), list(KEYS), "violence")
    assert not found.war.any(), "no run of this toy ends in a direct war"
    assert any("Screening" in line and "unadjusted for the number of" in line for line in concluded.lines)
    assert (tmp_path / "m" / "figures" / "estimates.png").is_file()
    with warnings.catch_warnings(action="error"):
        assert {*SampledResults(tmp_path / "m").sensitivity["at"]} == {""}
    for change, words in (
        ({}, "depends most on"),
        ({"rank_high": 2}, "reliability is clear, but not clearly larger"),
        ({"strength_low": 0}, "too few runs to rank"),
        ({"rows": 3}, "too few runs to rank"),
        ({"rank": None}, "does not vary"),
    ):
        results = SampledResults(tmp_path / "m")
        results.sensitivity = results.sensitivity.assign(**change)
        exhibit = results.answer()
        [(pattern, gaps)] = statements(*exhibit.results)
        assert words in " ".join(exhibit.text().split())
        assert pattern is (Pattern.NO_LEADER if change else Pattern.LEADER)
        assert change or gaps["setting"].endswith(exhibit.rows[0][0])


@pytest.mark.usefixtures("unrendered")
@pytest.mark.slow
def test_held_out_points_confirm_the_box_in_which_deterrence_fails(tmp_path):
    keys = {**KEYS, "reliability": [0.3, 1.0]}  # the effect is about r - 0.2
    concluded = sweep(study_of({"method": "latin-hypercube", "size": 120, "keys": keys}), tmp_path / "l")
    said = "\n".join(concluded.lines)
    assert (
        "Effect below 0.50: where the partners' reliability is below" in said
        and "Monte Carlo noise accounts for" in said
    )
    assert "and is confirmed by" in said and "not confirmed" not in said
    rows = concluded.tables["regions"]
    found = rows[rows["question"] == "effect below 0.50"].set_index("parameter").loc["reliability"]
    assert found["high"] == pytest.approx(0.7, abs=0.06) and found["confirmed"] and found["density"] > 0.9


@pytest.fixture(scope="module")
@rendering_nothing()
def attributed(tmp_path_factory):
    folder = tmp_path_factory.mktemp("attributed") / "a"
    grid = {"verification.success": [0.4, 0.9]}
    study = study_of({"method": "latin-hypercube", "size": 120, "keys": KEYS}, parameters=grid)
    return folder, sweep(study, folder)


@pytest.mark.slow
def test_reversals_find_where_better_attribution_raises_violence(attributed):
    _, concluded = attributed
    row = concluded.tables["reversals"].iloc[0]
    assert row["weakens"] and f"{setting_name('war.intensity')} is above 2" in row["where"].replace(
        " 19", " 2"
    )
    assert row["there"] == pytest.approx(1.0, abs=0.1)  # 2.0 x 0.5, paired
    assert row["there_low"] > 0 and row["held_out"] > 12
    reach = (row["change_high"] - row["change_low"]) / 2  # 1.98 standard errors, for 120 points
    assert row["visible"] == pytest.approx((1.96 + 0.842) / 1.980 * reach, rel=0.002)
    assert row["typical_low"] <= row["typical"] <= row["typical_high"]
    assert row["level"] == pytest.approx(10 * (1 - 0.4) + 2, rel=0.03)
    table = concluded.tables["effect"]
    assert set(table["parameter"]) == {"verification.success"} and table["value"].astype(float).tolist() == [
        0.4,
        0.9,
    ]
    assert concluded.over["draws"].tolist() == [120, 120]


@pytest.mark.slow
def test_no_reversal_is_reported_where_attribution_always_helps(attributed):
    folder, concluded = attributed
    points, grid = open_results(folder).points(), concluded.study.grid()
    found = outputs(load(folder), points, grid, list(KEYS), "violence")
    lines, tables = _regions([each.select((each.values["war.intensity"] < 1.9).to_numpy()) for each in found])
    assert not tables["reversals"]["weakens"].any()
    assert any("No significant increase" in line for line in lines)
    assert not any("No significant increase" in line for line in _regions(found).lines)
    assert "Holm" in "".join(lines)


@pytest.mark.slow
def test_clustered_intervals_have_nominal_coverage():
    """300 samples of 25 draws with 8 runs each: coverage is 91 to 98% with clustering and far lower without."""
    held = plain = 0
    for number in range(300):
        rng = np.random.default_rng([3, number])
        share = np.repeat(rng.uniform(0.2, 0.8, 25), 8)
        control = rng.gamma(20, 0.5, 200)
        treated = control * (1 - share) + rng.normal(0, 0.1, 200)
        found = relative_fall(treated, control, blocks=np.repeat(np.arange(25), 8))
        alone = relative_fall(treated, control)
        held += found.low <= 0.5 <= found.high
        plain += alone.low <= 0.5 <= alone.high
    assert 0.91 <= held / 300 <= 0.98
    assert plain / 300 < 0.7


@pytest.mark.slow
def test_the_spread_over_draws_excludes_monte_carlo_error():
    rng = np.random.default_rng(4)
    truth = rng.normal(0.5, 0.1, 4000)
    found = spread(truth[:, None] + rng.normal(0, 0.4, (4000, 10)))
    assert found.deviation == pytest.approx(0.1, rel=0.05)
    assert found.high - found.low == pytest.approx(2 * 1.96 * 0.1, rel=0.05)
    assert found.raw_high - found.raw_low > 1.4 * (found.high - found.low)
    assert found.noise == pytest.approx(0.016 / 0.026, rel=0.1)
    none = spread(0.5 + rng.normal(0, 0.4, (4000, 10)))
    assert none.deviation < 0.02


@pytest.mark.slow_cases(1)
@pytest.mark.slow
@pytest.mark.parametrize("noise", [0.5, 0.75, 0.95])
def test_a_band_that_includes_zero_is_rarely_reported_above_it(noise):
    """True effects N(.5, .35) fall below 0 in 8% of draws: a band of 95% that lies above 0 is an error."""
    rng, above, tries = np.random.default_rng(round(100 * noise)), 0, 100
    error = 0.35 * math.sqrt(noise / (1 - noise)) * math.sqrt(40)
    for _ in range(tries):
        found = spread(rng.normal(0.5, 0.35, (50, 1)) + rng.normal(0, error, (50, 40)))
        above += found.outer_low > 0
        assert found.outer_low <= found.low <= found.high <= found.outer_high
    assert above / tries <= 0.05


def test_a_band_far_from_zero_is_found_and_reproducible():
    rng = np.random.default_rng(11)
    pseudo = rng.normal(0.5, 0.1, (50, 1)) + rng.normal(0, 0.3, (50, 40))
    found = spread(pseudo)
    assert 0 < found.outer_low < found.low - 0.01 and found.high + 0.01 < found.outer_high < 1
    assert found == spread(pseudo), "the resamples are seeded"
    means = pseudo.mean(1)
    assert found.mean.value == pytest.approx(means.mean())
    assert found.mean.error == pytest.approx(means.std(ddof=1) / math.sqrt(50))


def test_one_run_per_draw_gives_no_band():
    found = spread(np.random.default_rng(1).normal(0.5, 0.1, (50, 1)))
    assert found.draws == 50 and math.isnan(found.outer_low) and math.isnan(found.noise)


def test_pseudo_values_remove_the_bias_of_a_ratio_and_estimate_its_error():
    """Of 1 - T / C with E T = 5, E C = 10 and 12 pairs; the plain ratio is off by about 1/12 of 0.25."""
    rng = np.random.default_rng(5)
    control = rng.gamma(4, 2.5, (40_000, 12))
    treated = np.full_like(control, 5.0)
    pseudo = relative(treated, control)
    plain = 1 - treated.mean(1) / control.mean(1)
    assert abs(plain.mean() - 0.5) > 0.009
    assert abs(pseudo.mean() - 0.5) < 0.002
    assert (pseudo.var(axis=1, ddof=1) / 12).mean() == pytest.approx(pseudo.mean(1).var(), rel=0.15)
    assert np.isnan(relative(np.ones((1, 3)), np.zeros((1, 3)))).all()


def made_up(at: dict[str, float], values: pd.DataFrame, treated: Any, control: Any) -> Outputs:
    """Runs without any risk of war, each point a draw of its own."""
    none = np.zeros_like(treated)
    points = pd.DataFrame({"row": range(len(values)), "moved": "draw"})
    return Outputs(at, points, values, treated, control, none, none > 0)


def test_a_known_region_is_found_and_confirmed():
    rng = np.random.default_rng(6)
    table = pd.DataFrame(rng.random((2000, 3)), columns=["a", "b", "c"])
    cases = ((table["a"] > 0.7) & (table["b"] < 0.4)).to_numpy() & (rng.random(2000) < 0.9)
    none = np.zeros((2000, 1))
    found = region("case", made_up({}, table, none, none), cases.astype(float), cases)
    assert set(found.limits) == {"a", "b"}
    assert found.limits["a"][0] == pytest.approx(0.7, abs=0.03) and found.limits["a"][1] == float("inf")
    assert found.limits["b"][1] == pytest.approx(0.4, abs=0.03) and found.limits["b"][0] == -float("inf")
    assert found.confirmed and found.elsewhere < 0.03
    assert 0.8 < found.density <= 1 and 0.85 < found.coverage <= 1


def steps_of(seed: int, rise: float = 0.0, size: int = 20) -> list[Reversal]:
    """The steps between `size` values of a parameter that does nothing, but for a rise at the last one."""
    rng = np.random.default_rng([9, seed])
    values, control = pd.DataFrame({"war.intensity": rng.random(30)}), np.full((30, 2), 10.0)
    found = [
        made_up(
            {"reliability": k / size}, values, rng.normal(10 + rise * (k == size - 1), 1, (30, 2)), control
        )
        for k in range(size)
    ]
    return reversals(found)


@pytest.mark.slow
def test_steps_without_effect_are_rarely_reported_as_reversals():
    """19 steps without a rise: uncorrected tests often give a false positive, and corrected ones rarely do."""
    families = [steps_of(seed) for seed in range(30)]
    assert all(len(steps) == 19 for steps in families)
    alone = np.mean([any(each.change.low > 0 for each in steps) for steps in families])
    assert alone > 0.2 and np.mean([any(each.weakens for each in steps) for steps in families]) <= 0.1
    (rising,) = (each for each in steps_of(1, rise=1.5) if each.weakens)
    assert rising.high == 0.95 and "raises violence" in reversal_lines(rising)[0]


def test_too_few_points_are_reported_as_not_searched():
    """Eight points are too few for a box, and without any risk of war no share of it is chance."""
    rng = np.random.default_rng(10)
    values = pd.DataFrame({"war.intensity": rng.random(8)})
    found = made_up({}, values, rng.gamma(2, 1, (8, 3)), rng.gamma(4, 1, (8, 3)))
    (sentence,) = map(region_sentence, regions(found))
    assert "too few points to look for a box" in sentence
    assert "nan" not in chance_sentence(found) and "war risks" not in chance_sentence(found)
    assert "is unknown" in chance_sentence(replace(found, treated=np.zeros((8, 3)), control=np.zeros((8, 3))))


def test_equal_effects_of_all_draws_are_reported():
    """Without a response every draw has an effect of 0: no noise share is reported."""

    def line(effects: np.ndarray) -> str:
        found = spread(effects)
        band = {"band_low": found.low, "band_median": found.median, "band_high": found.high}
        return band_line(
            {
                "parameter": "reliability",
                "value": 0.0,
                "noise_share": found.noise,
                "spread": found.deviation,
                **band,
            }
        )

    assert "nothing varies between the draws: the effect is 0.00" in line(np.zeros((5, 4)))
    assert "nan" not in line(np.full((5, 4), np.nan))
    assert "95% of the draws" in line(np.arange(5.0)[:, None] + [[0.0, 0.1, 0.0, 0.1]])
