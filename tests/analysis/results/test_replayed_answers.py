"""Own quantities, breakdowns, the same days and frames of events, from replays of stored runs."""

from __future__ import annotations

import cProfile
import pickle
import runpy
import tarfile
from functools import partial
from pathlib import Path

import numpy as np
import pandas as pd
import pytest

import ceasefire
from agents.russia import Russia
from analysis.answers.asking import event_frame
from analysis.answers.breakdown_exhibit import STATES
from analysis.estimation.event_counts import COUNTED_COLUMNS
from analysis.formats.answer_table import answer_table
from analysis.storage import replays
from analysis.wording.setting_words import setting_label
from ceasefire import BadInput, CeasefireError, Results, count, quantity
from environment.log import HOUR_MS, Event
from experiments.compiled import run_to_array
from experiments.direct_runs import replay
from experiments.settings.scenario import without_partners, without_response
from experiments.sweep import scenario_at
from experiments.uncertainty.parameter_sets import replication_scenario
from tests.support.command_line import printed

pytestmark = pytest.mark.slow
QUIET = {"workers": 1, "progress": False, "figures": False}
RUNS, YEAR_MS = 24, 8760 * HOUR_MS
FORCE = count("option_chosen", option="force")


@pytest.fixture(scope="module")
def swept(tmp_path_factory):
    return ceasefire.sweep(
        {"reliability": [0.2, 0.8]}, runs=RUNS, out=tmp_path_factory.mktemp("events") / "out", **QUIET
    )


@pytest.fixture
def small(tmp_path):
    return {"runs": 8, "days": 100, "out": tmp_path / "out", **QUIET}


@pytest.fixture
def replayed(monkeypatch):
    """The number of runs in each batch that is replayed."""
    sizes = []

    def counting(kinds, batch):
        sizes.append(len(batch.stored))
        return replay.replay(kinds, batch)

    monkeypatch.setattr(replays, "replay", counting)
    return sizes


def values(answer):
    return answer.tidy()["estimate"].to_numpy()


def check_parts_add_up(results):
    answer, whole = results.about("violations", by="level"), values(results.about("violations"))
    assert values(answer).reshape(len(whole), -1).sum(axis=1) == pytest.approx(whole)
    assert "harassing fire" in repr(answer)


def rates_on_same_days(logs, level, start=0, stop=np.inf):
    """Count Russia's violations of one level row by row, in logs by case and run, between two times in years."""
    counts, years = np.zeros(len(logs)), 0
    for runs in zip(*logs, strict=True):
        end = min(log["time"].max() for log in runs)
        years += np.clip(end / YEAR_MS, start, stop) - start
        for case, log in enumerate(runs):
            current, violations = {}, []
            is_violation = np.isin(log["event"], [Event.VIOLATION_BEGINS, Event.VIOLATION_ESCALATES])
            for row in log[is_violation & (log["actor"] == 0) & (log["time"] <= end)]:
                if row["event"] == Event.VIOLATION_BEGINS:
                    violations.append({"year": row["time"] / YEAR_MS})
                    current[row["sector"]] = violations[-1]
                current[row["sector"]]["level"] = row["level"]
            counts[case] += sum(
                each["level"] == level and start <= each["year"] < stop for each in violations
            )
    return counts / years


@pytest.mark.parametrize(
    "column", ["tier_1_called", "tier_2_delivered", "commitments_called", "violations_3"]
)
def test_a_stored_count_is_a_yearly_rate_without_a_replay(swept, replayed, column):
    sums = swept.runs.query("arm == 'full'").groupby("reliability")[[column, "days_survived"]].sum()
    assert values(swept.about(column)) == pytest.approx(365 * sums[column] / sums["days_survived"])
    assert not replayed


@pytest.mark.slow_cases(2)
@pytest.mark.parametrize(
    ("name", "own"),
    [
        ("violations", count("violation", actor="Russia")),
        ("partners_force_share", FORCE / count("option_chosen")),
        ("tiers_on_time_share", count("tier_delivered", on_time=True) / count("tier_opened")),
        ("deep_strikes", quantity("the number of strikes", lambda runs: runs["violations_3"])),
    ],
)
def test_an_own_quantity_equals_the_built_in_one_with_its_error(swept, name, own):
    built_in, defined = (swept.about(each).tidy()[["estimate", "mc_error"]] for each in (name, own))
    pd.testing.assert_frame_equal(built_in, defined)


def test_a_denominator_without_the_field_is_shared_by_all_parts(swept):
    ratio = quantity("the number of openings per case", count("tier_opened") / count("case_opened"))
    answer = swept.about(ratio, by="tier", where={"reliability": 0.8}, runs=4)
    runs = swept.runs.query("arm == 'full' and reliability == 0.8 and replication < 4")
    assert values(answer) == pytest.approx(
        [runs[f"tier_{k}_called"].sum() / runs["cases"].sum() for k in (1, 2, 3)]
    )
    assert "for Ukraine's own response" in answer.finding() and "tier" not in answer.finding()


def test_a_peak_between_the_ends_is_stated_and_a_chosen_case_is_an_assumption(small):
    settings = {"state.FRA.withdrawal_day": 10}
    results = ceasefire.sweep({"war_denial": [0, 0.4]}, settings=settings, **small | {"days": 21, "runs": 24})
    answer = results.about("state_withdraws", by="week", where={"war_denial": 0})
    exhibit = answer.answer()
    assert exhibit.results[1].startswith("It peaks at week 2")
    assert exhibit.given[-1] == f"{setting_label('war_denial')}: 0%"


def test_a_period_divides_its_events_by_its_time_in_force(swept):
    case, edges = {"reliability": 0.2}, np.linspace(0, 365, 13)
    events = swept.events("violation", actor="Russia", where=case, baselines=False)
    days = swept.runs.query("arm == 'full' and reliability == 0.2")["days_survived"].to_numpy()
    years = np.diff(np.minimum(days[:, None], edges)).sum(axis=0) / 365
    assert days.min() < 300
    answer = swept.about("violations", by="month", where=case)
    assert values(answer) == pytest.approx(np.histogram(events["day"], edges)[0] / years)
    assert answer.answer().given[-1].endswith("reliability: 20%")
    assert "Fragile ones end first" in answer.answer().warnings[-1]


def test_an_answer_by_state_lists_every_partner_with_the_caveat_and_has_all_exports(swept, tmp_path):
    answer = swept.about(FORCE, by="actor", runs=8)
    assert len(answer.answer().rows) == 36
    assert (values(answer) == 0).any()
    assert STATES in answer.answer().rests_on
    assert STATES in answer.caption()
    assert "Poland" in answer.to_latex()
    assert len(answer.to_dict()["tidy"]) == len(answer.summary()) == 72
    assert answer.memo(tmp_path / "memo.docx").exists()
    assert f"about({FORCE!r}, by='actor', runs=8)" in answer._reproduction().remark
    assert repr(pickle.loads(pickle.dumps(answer))) == repr(answer)
    assert repr(pickle.loads(pickle.dumps(swept)).about(FORCE, by="actor", runs=8)) == repr(answer)


def test_a_breakdown_says_how_to_see_the_cases_that_it_leaves_out(small):
    results = ceasefire.sweep({"reliability": [0.2, 0.4, 0.8], "days": [30, 70]}, **small | {"days": None})
    answer = results.about("violations", by="month")
    where = {"reliability": 0.2, "days": 70}
    assert "3 of 6 cases" in answer.caption() and "where=" not in answer.caption()
    assert "where={'reliability': 0.2, 'scenario.days': 70" in answer.answer().advice[-1]
    assert len(answer.paper_table().body) == 18
    assert values(results.about("violations", by="month", where=where)) == pytest.approx(values(answer)[3:6])


def test_a_quick_look_replays_only_the_chosen_runs(swept, replayed):
    answer = swept.about(FORCE, "Ukraine alone", where={"reliability": 0.8}, runs=4)
    first = swept.runs.query("arm == 'full' and reliability == 0.8 and replication < 4")
    assert values(answer) == pytest.approx(
        [365 * first["choices_force"].sum() / first["days_survived"].sum()]
    )
    assert replayed == [4, 4]
    assert set(answer_table(answer.answer())["framework"]) == {"plan", "Ukraine alone"}
    assert "4 runs, seed 1" in answer.caption()


def test_the_same_days_agree_with_a_count_row_by_row(swept):
    plans = [scenario_at(swept.study, point) for point in (0, 1)]
    logs = [
        [run_to_array(replication_scenario(scenario, 1, k), 1, k)[0] for k in range(RUNS)]
        for scenario in (*plans, without_partners(plans[0]), without_response(plans[0]))
    ]
    about, pairs = partial(swept.about, same_days=True), [[own, logs[2]] for own in logs[:2]]
    assert values(about("incursions")) == pytest.approx(rates_on_same_days(logs, 4)[:2])
    assert values(about("incursions")) != pytest.approx(values(swept.about("incursions")))
    changes = [np.divide(*rates_on_same_days(pair, 5)) - 1 for pair in pairs]
    assert values(about("major_attacks_change", "Ukraine alone")) == pytest.approx(changes)
    gaps = [np.subtract(*rates_on_same_days(pair, 3, k / 4, (k + 1) / 4)) for pair in pairs for k in range(4)]
    assert values(about("deep_strikes", "Ukraine alone", by="quarter")) == pytest.approx(gaps)


@pytest.mark.long
def test_a_rise_in_attacks_that_comes_only_from_survival_vanishes_on_the_same_days(tmp_path):
    """The apparent rise is about 10%, and the test detects a remaining bias of 2%."""
    settings = {"opportunities.motive_spread": 1, "beliefs.credibility": 0}
    results = ceasefire.compare(settings=settings, runs=1600, out=tmp_path / "out", **QUIET)
    about = partial(results.about, "major_attacks_change", "Ukraine alone", workers=1)
    assert about().tidy()["low"].item() > 0
    fair = about(same_days=True).tidy()
    assert fair["low"].item() <= 0
    assert abs(fair["estimate"].item()) < 0.02


@pytest.mark.long
def test_the_same_days_work_with_all_assumptions_varied(small):
    results = ceasefire.sweep(
        {"sample": {"method": "assumptions", "size": 4}}, **small | {"runs": 3, "days": 365}
    )
    plans = [scenario_at(results.study, draw) for draw in range(4)]
    arms = plans, [without_partners(plan) for plan in plans]
    logs = [[run_to_array(arm[k // 3], 1, k)[0] for k in range(12)] for arm in arms]
    answer = results.about("deep_strikes", "Ukraine alone", same_days=True)
    assert values(answer) == pytest.approx([np.subtract(*rates_on_same_days(logs, 3))])
    errors = [results.about("deep_strikes", by=by).tidy()["mc_error"].item() for by in ("", "year")]
    assert errors[0] == pytest.approx(errors[1])


@pytest.mark.parametrize(
    "arguments",
    [
        {"changes": {"reliability": 0.9}},
        pytest.param({"reliability": ceasefire.between(0.2, 0.6)}, marks=pytest.mark.long),
    ],
    ids=["what-if", "range"],
)
def test_what_ifs_and_ranges_replay(small, arguments):
    check_parts_add_up(ceasefire.compare(**arguments, **small))


class Brittle(Russia):
    def at_opportunity(self, situation):
        if situation.u < 0.005:
            raise ValueError("planted")
        return 2


class Stepping(Russia):
    level = 2

    def step(self):
        self.level = 3

    def at_opportunity(self, situation):
        return self.level


def test_a_replay_calls_the_step_of_an_own_class(small):
    results = ceasefire.compare(russia=Stepping, **small | {"runs": 2, "days": 10})
    assert 3 in set(results.events("opportunity", actor="Russia")["level"])


@pytest.mark.long
def test_an_own_class_replays_without_its_failed_runs(small):
    with pytest.raises(CeasefireError):
        ceasefire.compare(russia=Brittle, **small)
    check_parts_add_up(Results(small["out"]))


def test_a_replay_never_runs_a_file_that_the_folder_names(small, tmp_path):
    file, trace = tmp_path / "mine.py", tmp_path / "ran"
    code = f"from ceasefire.agents.russia import Russia\nopen({str(trace)!r}, 'wb').close()\nclass Mine(Russia): pass\n"
    file.write_text(code, encoding="utf-8")
    ceasefire.compare(russia=f"{file}:Mine", **small | {"runs": 2, "days": 10})
    trace.unlink()
    with pytest.raises(
        CeasefireError, match=r"the class Mine.*still work.*in Python and pass each class itself"
    ):
        Results(small["out"]).events("ending")
    assert not trace.exists()
    itself = runpy.run_path(str(file))["Mine"]
    assert len(ceasefire.compare(russia=itself, runs=2, days=10, **QUIET).events("ending"))


@pytest.mark.parametrize("version", [8, 9, pytest.param(10, marks=pytest.mark.long)])
def test_an_older_folder_replays_or_says_what_still_works(tmp_path, version):
    with tarfile.open(Path(__file__).parents[2] / f"released/results/semantics-{version}.tar.xz") as archive:
        archive.extractall(tmp_path, filter="data")
    results = Results(next(tmp_path.rglob("study.toml")).parent)
    assert values(results.about("tier_1_called")).any()
    if version > 8:
        check_parts_add_up(results)
    else:
        with pytest.raises(CeasefireError, match=r"cannot be replayed.*still work"):
            results.events("ending")


def test_a_replay_that_differs_from_its_stored_run_is_refused(swept, monkeypatch):
    monkeypatch.setitem(COUNTED_COLUMNS, "violations_3", count("violation", actor="Russia", level=2))
    with pytest.raises(CeasefireError, match="do not add up to the stored violations_3"):
        swept.about("deep_strikes", by="year")
    monkeypatch.setattr(replay, "replication_scenario", lambda scenario, *_: scenario)
    with pytest.raises(CeasefireError, match="no longer gives its stored"):
        swept.events("ending")


@pytest.mark.parametrize("workers", [1, pytest.param(2, marks=pytest.mark.long)])
def test_workers_and_the_size_of_the_summarised_logs_change_nothing(swept, monkeypatch, workers):
    usual = swept.events("violation", runs=4)
    monkeypatch.setattr(replay, "MOST_ROWS", 100)
    pd.testing.assert_frame_equal(swept.events("violation", runs=4, workers=workers), usual)


def test_too_large_a_frame_is_refused_after_a_few_runs(swept, replayed, monkeypatch):
    monkeypatch.setattr(event_frame, "PILOT_RUNS", 8)
    monkeypatch.setattr(event_frame, "MOST_EVENTS", 4 * RUNS - 1)
    with pytest.raises(CeasefireError, match="more than 95 events"):
        swept.events("ending")
    assert sum(replayed) == 8


@pytest.mark.parametrize(
    ("asked", "options", "words"),
    [
        ("tier_2_caled", {}, "did you mean 'tier_2_called'"),
        ("violations", {"by": "months"}, "did you mean 'month'"),
        ("violations", {"by": "tier"}, "by: got 'tier'"),
        ("survival", {"by": "month"}, "counts events"),
        ("cost", {"same_days": True}, "counts events"),
        (["incursions", "incursions_change"], {"same_days": True}, "the same baseline"),
        (FORCE, {"baseline": "Ukraine alon"}, "did you mean 'Ukraine alone'"),
        (FORCE, {"where": {"reliability": 0.5}}, "0.2 or 0.8"),
        (FORCE, {"where": {"reliabilty": 0.2}}, "did you mean 'reliability'"),
        (FORCE, {"runs": 0}, "runs: got 0"),
        (quantity("x", FORCE, per="casess"), {}, "did you mean 'cases'"),
        (quantity("x", lambda runs: 1), {}, "a number for each run"),
        (quantity("x", "opportunities", per="cases", percent=True), {}, "not always from 0%"),
    ],
)
def test_a_wrong_question_is_refused_before_any_replay(swept, replayed, asked, options, words):
    with pytest.raises(BadInput, match=words):
        swept.about(asked, **options)
    assert not replayed


def test_the_warning_about_rates_names_the_same_days_only_where_they_work(swept, monkeypatch):
    monkeypatch.setattr("analysis.answers.exhibit_notes.is_change", lambda change: True)
    names = "major_attacks", "tier_2_called", "cost"
    texts = [swept.about(name).answer().text(everything=True) for name in names]
    assert ["same_days=True" in text for text in texts] == [True, True, False]


def test_the_command_gives_the_answer_of_python(swept):
    options = "--quantity tier_opened --by tier --same-days --where reliability=0.8 --runs 8"
    answer = swept.about("tier_opened", by="tier", same_days=True, where={"reliability": 0.8}, runs=8)
    assert printed("effects", str(swept.folder), *options.split()).strip() == repr(answer)


def test_survivors_count_as_endings_only_on_request_but_keep_their_rows(swept):
    runs = swept.runs.query("framework == 'multi-tier'")
    ended = runs["ending"].ne("survived").groupby(runs["reliability"]).mean().to_numpy()
    assert 0 < ended.sum() < 2
    for events, expected in ((count("ending"), ended), (count("ending", ending="survived"), 1 - ended)):
        own = quantity("the number", events, per="run")
        assert values(swept.about(own)) == pytest.approx(expected)
        assert values(swept.about(own, by="quarter")).reshape(2, 4).sum(axis=1) == pytest.approx(expected)
    assert "survived" not in {*swept.about("ending", by="ending").tidy()["ending"]}
    listed = swept.events("ending", baselines=False)["ending"]
    assert sorted(listed) == sorted(runs["ending"])


@pytest.mark.parametrize(
    ("typed", "name"),
    [("ukraine-alone", "Ukraine alone"), ("monitoring_only", "monitoring only"), ("none", "")],
)
def test_python_takes_the_commands_names_of_baselines(swept, typed, name):
    assert repr(swept.about("strikes", typed)) == repr(swept.about("strikes", name))
    assert swept.estimate("strikes", baseline=typed).value == swept.estimate("strikes", baseline=name).value


def test_the_calls_of_a_breakdown_grow_only_with_its_cells(tmp_path):
    """A scan of all weeks for each cell would make four times as many weeks take over five times as many calls."""
    calls = []
    for weeks in (30, 120):
        results = ceasefire.compare(runs=4, days=7 * weeks, out=tmp_path / str(weeks), **QUIET)
        with cProfile.Profile() as profile:
            answer = results.about("violations", by="week", workers=1)
            assert repr(answer) and len(answer.tidy()) == weeks
        own = (each for each in profile.getstats() if "analysis" in getattr(each.code, "co_filename", ""))
        calls.append(sum(each.callcount for each in own))
    assert calls[1] < 4.2 * calls[0]
