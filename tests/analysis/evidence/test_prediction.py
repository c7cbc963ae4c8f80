"""The test before the fact: what is measured, that the record stays as it was made, and the comparison with events."""

import json
import math
import re
from datetime import date, timedelta

import numpy as np
import pytest

from analysis.evidence.measures import Tally
from analysis.evidence.prediction import (
    FILE,
    NEVER,
    Observed,
    Task,
    case_of,
    changes,
    measured,
    predict,
    stored,
)
from environment.sources import ROOT
from experiments.posterior import spaced_draws
from tests.support.command_line import ceasefire

START = date(2027, 3, 1)


def tally(daily, places=None):
    days = np.arange(len(daily))
    place = np.array(places or [-1] * len(daily))
    return Tally(days, np.full(len(daily), -1), place, np.array(daily), 0, len(daily))


def test_the_measures_of_a_course_that_is_counted_by_hand():
    daily = [10] * 14 + [5, 4, 0, 6] + [20] * 10  # days 19 to 25 are the first week at twice the level
    places = [0] * 14 + [0] * 4 + [1, 2] * 5
    found = changes(tally(daily, places), [True, True, True, False, True])
    assert found["level"] == pytest.approx(215 / 14 / 10)
    assert (found["return"], found["quiet"], found["accused"]) == (25, 3, 0.8)
    assert found["places"] == pytest.approx(215 * 214 / (15 * 14 + 2 * 100 * 99))


def test_what_has_not_come_or_is_not_known_is_not_made_up():
    found = changes(tally([10] * 21), [True] * 4)
    assert found["return"] == NEVER and math.isnan(found["places"]) and math.isnan(found["accused"])


def test_the_published_page_is_the_stored_prediction():
    assert ceasefire("predict").stdout == (ROOT / "docs" / "prediction.md").read_text("utf-8")


def test_a_prediction_that_was_edited_is_refused(tmp_path):
    edited = json.loads(FILE.read_text("utf-8"))
    edited["cases"][0]["ranges"]["level"][2] = 9.0
    (tmp_path / "p.json").write_text(json.dumps(edited))
    done = ceasefire("predict", "--prediction", str(tmp_path / "p.json"))
    assert done.exit_code == 2 and "digest" in done.stderr


def compared(tmp_path, daily, *words, start=START, accused=""):
    rows = [f"{start + timedelta(day)},{count},{accused}" for day, count in enumerate(daily)]
    (tmp_path / "events.csv").write_text("\n".join(["date,count,accused", *rows]))
    return ceasefire("predict", "--events", str(tmp_path / "events.csv"), "--from", str(start), *words)


def row(printed, measure):
    """The cells of a measure: observed, then a range for each arrangement."""
    line = next(line for line in printed.splitlines() if line.startswith(measure))
    return re.split(r"\s{2,}", line)[1:]


def test_a_usual_course_fits_and_a_tenfold_rise_fits_nothing(tmp_path):
    usual = compared(tmp_path, [30] * 14 + [39] * 100, accused="russia").stdout
    assert usual.startswith('Up to day 90 this cease-fire lies within the ranges predicted for "taken hold')
    assert "not meant" not in usual.splitlines()[0] and "no test" not in usual
    assert (row(usual, "level")[0], row(usual, "who is accused")[0]) == ("1.30", "100%")
    risen = compared(tmp_path, [30] * 14 + [300] * 100).stdout
    assert "of no arrangement" in risen and all("MISS" in cell for cell in row(risen, "level")[1:3])


def test_a_short_or_sparse_record_gets_the_ranges_that_are_its_own(tmp_path):
    printed = compared(tmp_path, [3] * 100, "--to", str(START + timedelta(40))).stdout
    low, _, high = case_of(stored(), "observe-only", "taken hold", 21, 30)["ranges"]["level"]
    assert printed.startswith("Up to day 21") and row(printed, "level")[1] == f"{low:.2f} to {high:.2f}"


def test_days_between_the_looks_are_said_to_be_left_out(tmp_path):
    assert "Days 22 to 85 were not compared" in compared(tmp_path, [30] * 22 + [900] * 63).stdout


def test_who_is_accused_counts_incidents_not_rows(tmp_path):
    rows = (f"{START + timedelta(day)},{each}" for day in range(90) for each in ("27,Russia", "3,Ukraine"))
    (tmp_path / "events.csv").write_text("\n".join(["date,count,accused", *rows]))
    printed = ceasefire("predict", "--events", str(tmp_path / "events.csv"), "--from", str(START)).stdout
    assert row(printed, "who is accused")[0] == "90%"


def test_a_cease_fire_of_the_past_is_said_to_be_no_test(tmp_path):
    assert "no test of it" in compared(tmp_path, [30] * 30, start=date(2020, 7, 27)).stdout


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
    assert ceasefire(*words).exit_code == 2


@pytest.mark.slow
def test_new_cease_fires_of_the_model_that_made_it_miss_as_often_as_it_says():
    """Of 200, so that twice the stated share would be seen. The stored prediction belongs to an earlier model."""

    def simulated(seed, each):
        tasks = (
            Task("observe-only", "taken hold", draw, seed, range(each * n, each * (n + 1)))
            for n, draw in enumerate(spaced_draws(100))
        )
        return [row for task in tasks for row in measured(task) if (row["look"], row["size"]) == (90, 300)]

    prediction, rows = predict(simulated(76, 4), 400, 100, 76, START), simulated(77, 2)
    case = case_of(prediction, "observe-only", "taken hold", 90, 300)
    missed = np.mean([bool(Observed(START, 90, 300, each).misses(case)) for each in rows])
    assert missed == pytest.approx(case["own_outside"], abs=0.08)
