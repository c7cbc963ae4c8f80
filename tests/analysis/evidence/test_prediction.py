"""Recorded predictions: their measures, the integrity of their records, and the comparison with event data."""

import hashlib
import json
import math
import re
from datetime import date, timedelta

import numpy as np
import pytest

from analysis.evidence.measures import Tally
from analysis.evidence.prediction import (
    AFTER_WIND_DOWN,
    FILE,
    FIRST_WEEKS,
    NEVER,
    REGISTERED,
    Observed,
    Task,
    baseline_of,
    case_of,
    changes,
    measured,
    predict,
    stored,
)
from environment.engine.sources import ROOT
from experiments.uncertainty.posterior import spaced_draws
from tests.support.command_line import ceasefire

START = date(2027, 3, 1)
PAGES = ROOT / "docs" / "explanation" / "predictions"


def tally(daily, places=None):
    days = np.arange(len(daily))
    place = np.array(places or [-1] * len(daily))
    return Tally(days, np.full(len(daily), -1), place, np.array(daily), 0, len(daily))


def test_measures_match_a_worked_example():
    daily = [10] * 14 + [5, 4, 0, 6] + [20] * 10  # days 19 to 25 are the first week at twice the level
    places = [0] * 14 + [0] * 4 + [1, 2] * 5
    found = changes(tally(daily, places), [True, True, True, False, True])
    assert found["level"] == pytest.approx(215 / 14 / 10)
    assert (found["return"], found["quiet"], found["accused"]) == (25, 3, 0.8)
    assert found["places"] == pytest.approx(215 * 214 / (15 * 14 + 2 * 100 * 99))


def test_missing_data_and_a_return_that_has_not_occurred_are_marked():
    found = changes(tally([10] * 21), [True] * 4)
    assert found["return"] == NEVER and math.isnan(found["places"]) and math.isnan(found["accused"])


def test_the_published_page_is_the_stored_prediction():
    assert ceasefire("predict").stdout == (PAGES / "prediction.md").read_text("utf-8")


@pytest.mark.parametrize(
    ("path", "checksum"),
    [
        (REGISTERED[7], "4801e67eec319ce5"),
        (PAGES / "prediction-7.md", "3481e8465c1d2701"),
        (REGISTERED[9], "239590d42dd8d05a"),
        (PAGES / "prediction-9.md", "ff1e5b64b0645680"),
        (REGISTERED[10], "285d6b3b7735d9f8"),
        (PAGES / "prediction-10.md", "7b66825c9f7afcbb"),
        (REGISTERED[13], "b14737b62a8d5f94"),
    ],
)
def test_recorded_predictions_are_unchanged(path, checksum):
    assert hashlib.sha256(path.read_text("utf-8").encode()).hexdigest().startswith(checksum)


@pytest.mark.slow
def test_each_recorded_prediction_judges_events_by_its_own_ranges(tmp_path):
    highs = {
        version: case_of(stored(path), "observe-only", "taken hold", 90, 300)["ranges"]["level"][2]
        for version, path in REGISTERED.items()
        if baseline_of(stored(path)) == FIRST_WEEKS
    }
    between = (highs[7] + highs[9]) / 2
    daily, verdicts = [1000] * 14 + [round(1000 * between)] * 76, {}
    daily[14:44], daily[44:74] = (
        [1000] * 30,
        [2 * daily[-1] - 1000] * 30,
    )  # the same mean, with a later return
    for version, high in highs.items():
        printed = compared(tmp_path, daily, "--prediction", str(version)).stdout
        assert ("MISS" in row(printed, "level")[1]) == (between > high)
        assert f"model version {version}," in printed and printed.count("Prediction of") == 1
        verdicts[version] = printed.splitlines()[0]
    every = compared(tmp_path, daily).stdout
    assert every.startswith("Up to day 35") and verdicts[9] != verdicts[7]
    for version, verdict in verdicts.items():
        assert re.search(rf"version {version}, .*, relative to days 1 to 14:\n{re.escape(verdict)}", every)


@pytest.mark.parametrize("seed", range(5))
def test_the_later_baseline_measures_the_cease_fire_without_its_first_two_weeks(seed):
    rng = np.random.default_rng(seed)
    daily = rng.poisson(np.r_[[rng.uniform(0, 500)] * 14, np.linspace(4, rng.uniform(2, 30), 90)]).tolist()
    places = rng.integers(0, 4, len(daily)).tolist()
    found, expected = (
        changes(tally(daily, places), [], AFTER_WIND_DOWN),
        changes(tally(daily[14:], places[14:]), []),
    )
    if expected["return"] != NEVER:
        expected["return"] += 14
    assert found == pytest.approx(expected, nan_ok=True)


def test_a_war_that_winds_down_misses_only_the_earlier_predictions(tmp_path):
    latest, *earlier = compared(tmp_path, [300] * 5 + [30] * 23 + [39] * 76).stdout.split(
        "relative to days 1 to 14:"
    )
    assert (
        latest.startswith("Up to day 104 this cease-fire lies within") and row(latest, "level")[0] == "1.30"
    )
    assert len(earlier) == 3 and all("matches none" in each for each in earlier)


@pytest.mark.slow
@pytest.mark.parametrize("daily", [[30] * 34, [30] * 14 + [2] * 100])
def test_data_that_cannot_test_the_latest_prediction_are_compared_with_an_earlier_one(tmp_path, daily):
    printed = compared(tmp_path, daily).stdout
    assert printed.startswith(compared(tmp_path, daily, "--prediction", "10").stdout)
    assert printed.endswith("It needs at least 35 days, and at least 30 violations in days 15 to 28.\n")
    assert compared(tmp_path, daily, "--prediction", "13").exit_code == 2


def test_quiet_first_weeks_do_not_prevent_a_test_of_the_latest_prediction(tmp_path):
    printed = compared(tmp_path, [1] * 14 + [30] * 90).stdout
    assert printed.startswith("Up to day 104") and printed.count("The data cannot test it") == 3


def test_attribution_is_counted_from_the_end_of_each_baseline(tmp_path):
    rows = (f"{START + timedelta(day)},10,{'Ukraine' if day < 28 else 'Russia'}" for day in range(104))
    (tmp_path / "events.csv").write_text("\n".join(["date,count,accused", *rows]), "utf-8")
    words = ("predict", "--events", str(tmp_path / "events.csv"), "--from", str(START), "--prediction")
    shares = [row(ceasefire(*words, version).stdout, "attributed to Russia")[0] for version in ("10", "13")]
    assert shares == [f"{62 / 76:.0%}", "100%"]


def test_a_model_version_without_a_prediction_is_refused():
    done = ceasefire("predict", "--prediction", "8")
    assert done.exit_code == 2 and "7, 9, 10 or 13" in done.stderr


def test_a_prediction_that_was_edited_is_refused(tmp_path):
    edited = json.loads(FILE.read_text("utf-8"))
    edited["cases"][0]["ranges"]["level"][2] = 9.0
    (tmp_path / "p.json").write_text(json.dumps(edited), "utf-8")
    done = ceasefire("predict", "--prediction", str(tmp_path / "p.json"))
    assert done.exit_code == 2 and "digest" in done.stderr


def compared(tmp_path, daily, *words, start=START, accused=""):
    rows = [f"{start + timedelta(day)},{count},{accused}" for day, count in enumerate(daily)]
    (tmp_path / "events.csv").write_text("\n".join(["date,count,accused", *rows]), "utf-8")
    return ceasefire("predict", "--events", str(tmp_path / "events.csv"), "--from", str(start), *words)


def row(printed, measure):
    """Return the printed cells of a measure: the observed value, then the range of each case."""
    line = next(line for line in printed.splitlines() if line.startswith(measure))
    return re.split(r"\s{2,}", line)[1:]


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize(("version", "last"), [(10, 14), (13, 28)])
def test_a_typical_rise_matches_and_a_tenfold_rise_does_not(tmp_path, version, last):
    words = ("--prediction", str(version))
    usual = compared(tmp_path, [30] * last + [39] * 100, *words, accused="russia").stdout
    assert usual.startswith(
        f'Up to day {last + 76} this cease-fire lies within the ranges predicted for "good faith'
    )
    assert "bad faith" not in usual.splitlines()[0] and "not a blind" not in usual
    assert (row(usual, "level")[0], row(usual, "attributed to Russia")[0]) == ("1.30", "100%")
    risen = compared(tmp_path, [30] * last + [300] * 100, *words).stdout
    assert "matches none" in risen and all("MISS" in cell for cell in row(risen, "level")[1:3])


def test_short_and_sparse_data_use_the_matching_ranges(tmp_path):
    printed = compared(tmp_path, [3] * 100, "--to", str(START + timedelta(40))).stdout
    low, _, high = case_of(stored(), "observe-only", "taken hold", 35, 30)["ranges"]["level"]
    assert printed.startswith("Up to day 35") and row(printed, "level")[1] == f"{low:.2f} to {high:.2f}"


def test_days_after_the_last_evaluation_day_are_reported_as_unused(tmp_path):
    assert "Days 36 to 85 were not compared" in compared(tmp_path, [30] * 22 + [900] * 63).stdout


def test_the_share_attributed_to_russia_counts_incidents_not_rows(tmp_path):
    rows = (f"{START + timedelta(day)},{each}" for day in range(90) for each in ("27,Russia", "3,Ukraine"))
    (tmp_path / "events.csv").write_text("\n".join(["date,count,accused", *rows]), "utf-8")
    printed = ceasefire("predict", "--events", str(tmp_path / "events.csv"), "--from", str(START)).stdout
    assert row(printed, "attributed to Russia")[0] == "90%"


def test_a_past_cease_fire_is_flagged_as_not_blind(tmp_path):
    assert "not a blind test" in compared(tmp_path, [30] * 30, start=date(2020, 7, 27)).stdout


@pytest.mark.parametrize(("daily", "said"), [([30] * 20, "at least 21 days"), ([2] * 30, "at least 30")])
def test_too_few_days_or_violations_get_one_message(tmp_path, daily, said):
    done = compared(tmp_path, daily)
    assert done.exit_code == 2 and said in done.stderr


@pytest.mark.slow
def test_a_new_prediction_can_be_used_and_is_never_written_over(tmp_path):
    words = ("predict", "--out", str(tmp_path / "new"), "--runs", "2", "--workers", "1")
    assert ceasefire(*words).exit_code == 0
    shown = ceasefire("predict", "--prediction", str(tmp_path / "new" / "prediction.json")).stdout
    assert shown == (tmp_path / "new" / "prediction.md").read_text("utf-8") and "Too few" in shown
    assert baseline_of(stored(tmp_path / "new" / "prediction.json")) == AFTER_WIND_DOWN
    assert ceasefire(*words).exit_code == 2


@pytest.mark.long
def test_new_runs_miss_the_ranges_at_the_stated_rate():
    """With 200 runs, twice the stated rate would be detected."""

    def simulated(seed, each):
        tasks = (
            Task("observe-only", "taken hold", draw, seed, range(each * n, each * (n + 1)), AFTER_WIND_DOWN)
            for n, draw in enumerate(spaced_draws(100))
        )
        return [row for task in tasks for row in measured(task) if (row["look"], row["size"]) == (104, 300)]

    prediction, rows = predict(simulated(76, 4), 400, 100, 76, START, AFTER_WIND_DOWN), simulated(77, 2)
    case = case_of(prediction, "observe-only", "taken hold", 104, 300)
    missed = np.mean([bool(Observed(START, 104, 300, each).misses(case)) for each in rows])
    assert missed == pytest.approx(case["own_outside"], abs=0.08)
