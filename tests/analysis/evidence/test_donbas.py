"""The validation page's section on Donbas: its figures, and the conditions on which its sentences rest."""

import json
import re
from datetime import timedelta

import pandas as pd
import pytest

from analysis.evidence.comparison import compare_events
from analysis.evidence.prediction import AFTER_WIND_DOWN, FIRST_WEEKS, REGISTERED, baseline_of, stored
from benchmarks import donbas
from benchmarks.events import HEADING, PAGE, published
from experiments.versioning.identity import CEASEFIRE_SEMANTICS
from tests.support.command_line import ceasefire

RECORD = json.loads(donbas.FILE.read_text("utf-8"))
MODEL, DAILY = RECORD["model"], RECORD["daily"]


def test_the_page_is_written_from_figures_of_the_current_model():
    page = PAGE.read_text("utf-8")
    assert published(page, HEADING, donbas.section(RECORD)) == page
    assert RECORD["semantics"] == CEASEFIRE_SEMANTICS, (
        "run `python -m benchmarks.events --export FILE --write`"
    )


def test_the_page_gives_one_verdict_for_each_truce():
    verdicts = re.findall(
        r"^\| (.+?) +\| [\d.]+ +\| (?:within|outside) ", donbas.section(RECORD), re.MULTILINE
    )
    assert verdicts == [*donbas.TRUCES]


def test_violence_fell_further_after_minsk_and_in_2020_but_only_minsk_followed_open_war():
    truces = RECORD["truces"]
    fell = [name for name, each in truces.items() if "less violence after 14 days" in each["finding"]]
    assert fell == [*donbas.MINSK, "additional measures 2020"]
    later = max(each["events_before"] for name, each in truces.items() if name not in donbas.MINSK)
    assert all(truces[name]["events_before"] > 10 * later for name in donbas.MINSK)


@pytest.mark.slow
@pytest.mark.parametrize("name", donbas.MINSK)
def test_the_command_reports_the_miss_that_the_page_states(name, tmp_path):
    start, _ = donbas.TRUCES[name]
    rows = [f"{start + timedelta(day)},{count}" for day, count in enumerate(DAILY[name])]
    (tmp_path / "events.csv").write_text("\n".join(["date,count", *rows]), "utf-8")
    words = ("predict", "--events", str(tmp_path / "events.csv"), "--from", str(start), "--prediction")
    versions = [version for version, path in REGISTERED.items() if baseline_of(stored(path)) == FIRST_WEEKS]
    misses = {}
    for version in versions:
        printed = ceasefire(*words, str(version)).stdout
        assert "matches none" in printed
        misses[version] = re.search(r"^level +(\S+) +(\S+ to \S+) MISS", printed, re.MULTILINE)
    assert all(misses.values()) and max(versions) == donbas.EARLY_PREDICTION
    observed, span = misses[donbas.EARLY_PREDICTION].groups()
    assert f"{observed} ({span}), **a miss**" in donbas.section(RECORD)


def test_events_wound_down_after_minsk_whereas_simulated_violations_rise():
    assert all(donbas.early_change(daily) < 0 for daily in DAILY.values()) and MODEL["rise"] > 0


@pytest.mark.parametrize("days", [1, 4, 9])
def test_the_start_that_removes_a_miss_follows_the_last_day_of_war(days):
    assert donbas.first_fitting_start([500] * days + [5] * (90 - days)) == days + 1


def test_both_agreements_pass_the_fairer_tests():
    for name, (low, high) in zip(donbas.MINSK, MODEL["levels"], strict=True):
        assert low <= donbas.level(DAILY[name], AFTER_WIND_DOWN) <= high
    assert min(MODEL["ended_early"], MODEL["lasted_long"]) > 0.025


@pytest.mark.slow
def test_an_export_gives_back_its_daily_events():
    comparisons = {}
    for name in donbas.MINSK:
        start, _ = donbas.TRUCES[name]
        counts = [20] * 14 + DAILY[name]
        events = pd.Series(counts, pd.date_range(start - timedelta(14), periods=len(counts)))
        comparisons[name] = compare_events(events, start, start + timedelta(20), runs=2, draws=0)
    record = donbas.measure(comparisons, runs=6)
    assert record["daily"] == DAILY and record["model"].keys() == MODEL.keys()
    assert [each["events_before"] for each in record["truces"].values()] == [20, 20]


@pytest.mark.long
def test_new_runs_agree_with_the_stored_figures():
    """With 1,000 runs, an error of 6 points in a share, or of a fifth in the end of a range, would be detected."""
    sizes = [donbas.baseline_events(DAILY[name], AFTER_WIND_DOWN) for name in donbas.MINSK]
    found = donbas.model_figures(sizes, runs=1000, seed=2)
    print(found)
    for key in ("rise", "ended_early", "lasted_long"):
        assert found[key] == pytest.approx(MODEL[key], abs=0.05), key
    for new, old in zip(found["levels"], MODEL["levels"], strict=True):
        assert new == pytest.approx(old, rel=0.15)
