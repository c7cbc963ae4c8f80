"""The odds of a cease-fire that has lasted so far."""

import json
import shlex

import numpy as np
import pandas as pd
import pytest
from docx import Document

import ceasefire
from analysis.estimation.arms import Arm
from analysis.estimation.estimators import conditional_level
from analysis.estimation.quantities import SURVIVAL_TO_HORIZON
from analysis.results.outlook_results import News, check_matches
from benchmarks.beliefs import logged_futures
from experiments.compiled import simulate_many
from experiments.settings.scenario import resolve
from experiments.uncertainty.parameter_sets import over_sets
from tests.support import command_line

RUNS = 240


@pytest.fixture(scope="module")
def odds():
    return ceasefire.outlook(day=45, major_attacks=0, days=40, runs=RUNS, workers=1)


@pytest.mark.slow
def test_histories_agree_with_the_event_logs_of_uninterrupted_runs(odds):
    logged, own = logged_futures("multi-tier", 45, 40, 1, RUNS), odds.futures["in force"]
    assert logged["major_attacks"].any() and len(logged) < RUNS
    columns = ["replication", "major_attacks", "survival"]
    assert own.assign(survival=own["ending"] == "survived")[columns].equals(logged[columns])
    assert odds.summary()["runs"].tolist() == [RUNS, len(logged), (logged["major_attacks"] == 0).sum()]


@pytest.mark.slow
def test_risks_that_have_passed_are_not_counted(odds):
    past, whole = (
        over_sets(simulate_many, resolve(days=days), 1, range(RUNS))["war_risk"] for days in (45, 85)
    )
    own = odds.futures["in force"]
    assert past[own["replication"]].any()
    assert own["war_risk"].to_numpy() == pytest.approx((whole - past)[own["replication"]])


def test_the_interval_weights_parameter_sets_by_their_matches():
    """A third of the sets always fail, but they have only 2% of the matches."""
    sets = np.repeat(np.arange(60), [2] * 20 + [50] * 40)
    runs = pd.DataFrame({"parameter_set": sets, "block": sets, "days_survived": 1.0})
    assert (
        conditional_level(
            SURVIVAL_TO_HORIZON, Arm(runs.assign(ending=np.where(sets < 20, "collapse", "survived")))
        ).p05
        > 0.9
    )


@pytest.mark.long
def test_the_memo_gives_a_command_with_the_same_numbers_on_two_workers(odds, tmp_path):
    command = Document(odds.memo(tmp_path / "memo.docx")).paragraphs[-1].text.partition("ceasefire ")[2]
    more = ("--workers", "2", "--format", "json", "--out", str(tmp_path))
    assert json.loads(command_line.printed(*shlex.split(command), *more)) == odds.to_dict()
    pd.testing.assert_frame_equal(pd.read_csv(tmp_path / "outlook.csv"), odds.tidy())
    assert "After 45 days with no major attack" in (tmp_path / "outlook.svg").read_text("utf-8")


@pytest.mark.slow
def test_more_histories_are_searched_until_enough_match(monkeypatch):
    monkeypatch.setattr("ceasefire.api.outlook.ROUND", 120)
    monkeypatch.setattr("ceasefire.api.outlook.WANTED_MATCHES", 160)
    news = {"day": 10, "major_attacks": 0, "days": 5, "workers": 1}
    searched = ceasefire.outlook(**news)
    assert searched.histories == 240
    assert (
        searched.summary()
        .loc["matching"]
        .equals(ceasefire.outlook(**news, runs=240).summary().loc["matching"])
    )


@pytest.mark.slow
def test_news_that_too_few_histories_match_is_refused(tmp_path):
    words = "outlook --day 2 --days 1 --major-attacks 9 --runs 100 --workers 1 --out odds"
    done = command_line.ceasefire(*words.split(), cwd=tmp_path)
    assert done.exit_code == 1 and "0 of 100" in done.output and not [*tmp_path.iterdir()]
    with pytest.raises(ceasefire.CeasefireError, match="fewer than 20 parameter sets"):
        check_matches(News(9, 1), pd.DataFrame({"parameter_set": [0] * 100 + [*range(50)]}), 2000)


@pytest.mark.parametrize(
    ("name", "value"),
    [("day", 0), ("day", 1.5), ("day", True), ("day", 10**6), ("days", None), ("major_attacks", -1), ("runs", 5),
     ("scenario.days", 9), ("attacks", 1), ("framework", "pln")],
)  # fmt: skip
def test_bad_arguments_are_named(name, value):
    with pytest.raises(ceasefire.BadInput, match=f"^{name}: "):
        ceasefire.outlook(**{"day": 90, name: value})
