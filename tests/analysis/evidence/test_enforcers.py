"""The partners' fire is counted as the record of past enforcers counts it, and that record's figures are right."""

import math

import numpy as np
import pandas as pd
import pytest
from scipy import stats

from analysis.evidence import enforcers
from analysis.evidence.partner_record import hours_to_fire
from analysis.evidence.pattern_estimators import estimate_patterns
from analysis.evidence.pattern_result import PatternValidation
from analysis.evidence.patterns import patterns_table, record_run, targets
from environment.log import RUSSIA, Event
from environment.rules.draws import HOUR
from environment.state import ATTACK
from experiments.compiled import run_to_array
from experiments.settings.scenario import resolve

NEVER_FIRE = {"response.fights": 0.0, "response.fights_usa": 0.0}
UKRAINE = RUSSIA + 1


def plan_tasks(runs, **settings):
    scenario = resolve(settings=settings)
    return [(scenario, 1, replication) for replication in range(runs)]


def by_cluster(*clusters):
    index = [place for place, cluster in enumerate(clusters) for _ in cluster]
    return pd.Series([value for cluster in clusters for value in cluster], index)


def test_the_delay_runs_from_the_start_of_an_attack_to_the_first_fire_in_its_sector():
    rows = [
        (0, Event.VIOLATION_BEGINS, RUSSIA, 1, ATTACK - 1),
        (10, Event.EXCHANGE, RUSSIA, 1, ATTACK - 1),
        (24, Event.VIOLATION_ESCALATES, RUSSIA, 1, ATTACK),
        (30, Event.VIOLATION_BEGINS, RUSSIA, 2, ATTACK),
        (35, Event.VIOLATION_BEGINS, UKRAINE, 1, ATTACK),
        (40, Event.CASE_OPENED, RUSSIA, 3, ATTACK),  # an overestimate of a lesser breach
        (64, Event.EXCHANGE, RUSSIA, 1, ATTACK),
        (88, Event.EXCHANGE, RUSSIA, 1, ATTACK),
        (500, Event.VIOLATION_BEGINS, RUSSIA, 2, ATTACK),
        (580, Event.EXCHANGE, RUSSIA, 2, ATTACK),
    ]
    log = np.array(rows, [(name, np.int64) for name in ("time", "event", "actor", "sector", "level")])
    log["time"] *= HOUR
    assert hours_to_fire(log) == [40, math.inf, 80]


@pytest.mark.slow
def test_the_tests_of_force_count_fire_and_not_forces_that_never_fire():
    """Detect a measure that is five points from a count by case. Forces sent are over thirty points from it."""
    tasks = plan_tasks(80)
    fired = {"fire_lesser": [], "fire_major": []}
    for task in tasks:
        log, _ = run_to_array(*task)
        log = log[(log["actor"] == RUSSIA) & (log["case"] > 0)]
        for case in log["case"][log["event"] == Event.CASE_OPENED]:
            own = log[log["case"] == case]
            pattern = "fire_major" if (own["level"] >= ATTACK).any() else "fire_lesser"
            fired[pattern].append((own["event"] == Event.EXCHANGE).any())
    reported = estimate_patterns({"responses": [*map(record_run, tasks)]})
    tested = {name for name, target in targets().items() if target["use"] == "held out"} & reported.keys()
    assert tested == {"prompt_response", *fired}
    for pattern, cases in fired.items():
        assert reported[pattern] == pytest.approx(np.mean(cases), abs=0.05)
        assert reported[pattern.replace("fire", "force")] > reported[pattern] + 0.15


@pytest.mark.slow
@pytest.mark.parametrize("settings", [{}, {"reliability": 1.0}, {"arrival_hours": 72.0}, NEVER_FIRE])
def test_every_major_attack_is_counted_once_and_draws_fire_only_in_runs_with_an_exchange(settings):
    runs = [*map(record_run, plan_tasks(30, **settings))]
    for run in runs:
        delays = np.array(run["hours_to_fire"])
        assert len(delays) == run["violations_5"] and (delays >= 0).all()
        assert np.isfinite(delays).any() == (run["exchanges"] > 0)
    assert any(run["hours_to_fire"] for run in runs)
    assert any(run["exchanges"] for run in runs) == (settings != NEVER_FIRE)


def test_the_coded_hours_follow_from_the_dates_and_every_attack_has_a_source():
    attacks = enforcers.major_attacks()
    days = (pd.to_datetime(attacks["first_fire"]) - pd.to_datetime(attacks["start"])).dt.days
    np.testing.assert_array_equal(attacks["hours"], (24 * days).replace(0, 6))
    assert days.max() <= 30 and days[attacks["fired"] == "no"].isna().all()
    assert attacks["source"].str.startswith("http").all()
    assert enforcers.lesser_breaches()["source"].str.startswith("http").all()
    regimes = pd.read_csv(enforcers.FOLDER / "regimes.csv").query("included == 'yes'")
    assert {*attacks.query("coders_agreed != 'one coder'")["regime"]} <= {*regimes["regime"]}


def test_the_only_fire_where_a_nuclear_power_took_part_was_on_its_ally():
    (note,) = enforcers.major_attacks().query("nuclear == 'yes' and fired == 'yes'")["note"]
    assert "on Syrian forces, not Russian ones" in note


@pytest.mark.slow
def test_the_record_gives_the_figures_that_the_documents_quote():
    record = enforcers.record()
    assert record["fired"] == pytest.approx((0.5, 0.25, 0.75, 32, 17), abs=0.01)
    assert record["prompt"] == pytest.approx((0.3, 0.1, 0.57, 30, 16), abs=0.01)
    assert record["hours"] == (60, 6, 120, 14, 11)
    assert record["hours_political"] == (84, 39, 144, 10, 9)
    assert record["lesser"][1:3] == (0, 38 / 500)


@pytest.mark.slow
def test_copies_within_a_cluster_do_not_narrow_an_interval():
    flags = [[True], [False], [True], [False], [False], [False], [True], [False]]
    single = enforcers.clustered_share(by_cluster(*flags))
    copied = enforcers.clustered_share(by_cluster(*(5 * cluster for cluster in flags)))
    assert copied[:3] == pytest.approx(single[:3])
    assert single[1:3] == pytest.approx(tuple(stats.binomtest(3, 8).proportion_ci()))


@pytest.mark.slow
def test_validation_reports_the_record_without_counting_it_or_the_forces_sent_as_tests(tmp_path, monkeypatch):
    on_partners = {name: target for name, target in targets().items() if target["pattern"] == "P7"}
    monkeypatch.setattr("analysis.evidence.patterns.targets", lambda: on_partners)
    results = {"responses": [*map(record_run, plan_tasks(24))]}
    patterns = patterns_table(results, [], seed=1)
    table = enforcers.enforcers_table(results, patterns, seed=1)
    others = pd.DataFrame({"verdict": ["inside"]})
    validation = PatternValidation(patterns, others, pd.DataFrame(), pd.DataFrame(), 24, 0, 1, table)

    answer = validation.answer()
    assert answer.results[0].startswith("Of 3 patterns, ")
    assert "too uncertain to fit or to confirm" in answer.results[-1]
    verdicts = {(row[0], row[3]): row[4] for row in answer.rows}
    assert verdicts["Forces sent to a lesser breach", "not a test"] == "not compared"
    assert verdicts["Fire on a lesser breach", "held out"] == "outside"
    assert verdicts["Fire within 72 hours", "past enforcers"] == "not a test"

    validation.save(tmp_path)
    saved = pd.read_csv(tmp_path / "enforcers.csv", index_col="name")
    columns = ["ours", "low", "high"]
    assert [*saved.loc["fired", columns]] == pytest.approx(
        [*patterns.set_index("name").loc["fire_major", columns]]
    )
    assert 0 < saved["ours"]["prompt"] <= saved["ours"]["fired"] < 1
    assert saved["low"]["hours"] <= saved["ours"]["hours"] <= saved["high"]["hours"]
