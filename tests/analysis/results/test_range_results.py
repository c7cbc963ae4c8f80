"""Which range matters most: on runs with known effects, and through a results folder."""

import pandas as pd
import pytest

import ceasefire
from analysis.estimation.estimate_table import UKRAINE_ALONE
from analysis.wording.setting_words import setting_label, setting_name
from ceasefire.api.in_memory import results_in_memory
from ceasefire.api.running import configured
from ceasefire.api.sweeps import comparison
from tests.shown_numbers.reading import memo_parts
from tests.support.command_line import printed
from tests.support.invented_results import RANGED_KEYS, planted
from tests.support.stated_numbers import percentages


def test_known_effects_are_recovered_and_the_baseline_removes_noise():
    """Tolerances are four standard errors."""
    shared, own = planted(0.1, -0.3)
    assert (shared.at_low, shared.at_high) == pytest.approx((0.75, 0.45), abs=0.045)
    assert own.change.value == pytest.approx(0.1, abs=0.016)
    assert own.change.error < shared.change.error / 2
    contribution = planted(0.1, -0.3, baseline=UKRAINE_ALONE)
    assert [each.change.value for each in contribution] == pytest.approx([0.1, 0], abs=0.016)


@pytest.mark.slow
def test_ranges_without_an_effect_are_rarely_called_clear():
    """Ten of 200 are expected. Standard errors that are a quarter too small would give 35."""
    alarms = sum(any(each.is_clear for each in planted(0, 0, seed, runs=400)) for seed in range(200))
    assert 1 <= alarms <= 22


@pytest.fixture(scope="module")
def small():
    settings = dict(zip(RANGED_KEYS, ("0.15..0.6", "6..48"), strict=True))
    return results_in_memory(configured(comparison((), settings), runs=4, days=5))


@pytest.mark.slow
@pytest.mark.parametrize(
    ("own", "shared", "clear", "leader"),
    [(0.3, 0.1, True, "reliability"), (0.2, -0.2, True, None), (0, 0, False, None)],
)
def test_a_range_leads_only_if_the_runs_show_it(small, own, shared, clear, leader):
    found = []
    for seed in (1, 2, 3):
        ranking = small.what_matters()
        ranking.effects = planted(own, shared, seed)
        first = ranking.effects[0]
        found.append((first.is_clear, first.key if setting_name(first.key) in ranking.finding() else None))
    assert found.count((clear, leader)) >= 2


def test_results_name_the_ranges_and_refuse_what_they_cannot_answer(small):
    given = " ".join(small.answer().given)
    assert percentages(given) == [15, 60] and all(setting_label(key) in given for key in RANGED_KEYS)
    assert "At least 400 runs" in small.what_matters().answer().warnings[-1]
    assert small.what_matters().summary().empty
    with pytest.raises(ceasefire.BadInput, match="did you mean 'war_risk'"):
        small.what_matters("war risk")
    with pytest.raises(ceasefire.BadInput, match="a design point with a range"):
        small.what_matters(point=1)


@pytest.mark.long
@pytest.mark.usefixtures("svg_only")
def test_a_folder_with_ranges_is_extended_replayed_and_reported(tmp_path, monkeypatch):
    folder, settings = tmp_path / "out", {"truce.unmeant": "0.05..0.9", "reliability": "0.3..0.5"}
    words = ["compare", "plan", "--days", "25", "--workers", "1", "--out", str(folder)]
    words += [word for key, text in settings.items() for word in ("--set", f"{key}={text}")]
    text = " ".join(printed(*words, "--runs", "6").split())
    unranked = ceasefire.Results(folder).what_matters()
    assert not unranked.effects and unranked.answer().warnings[-1] in text
    printed(*words, "--runs", "400", "--resume")
    said = ceasefire.Results(folder).what_matters().summary().iloc[0]
    assert said.name == "truce.unmeant" and said["clear"] and said["change"] < -0.3
    assert (pd.read_csv(folder / "answer.csv")["estimate"] - 100 * said["change"]).abs().min() < 1e-4
    results = ceasefire.Results(folder)
    stored = results.runs.query("arm == 'full'").set_index("replication")["violence"]
    for k in (5, 6, 399):
        assert ceasefire.run(settings=settings, days=25, replication=k).outcomes["violence"] == stored[k]
    printed("report", str(folder))
    printed("verify", str(folder))
    finding = results.what_matters().finding()
    assert finding.endswith(f"depends most on {setting_name('truce.unmeant')}.")
    assert finding in (folder / "report/figures/ranges.svg").read_text("utf-8")
    monkeypatch.undo()  # a memo needs a real PNG
    assert finding in memo_parts(results.what_matters().memo_content())[1]


@pytest.mark.slow
def test_a_ranking_of_ranges_keeps_the_effect_of_the_response_and_its_trade_offs():
    study = configured(comparison((), {"reliability": "0.2..0.8"}), runs=400, days=10)
    about = results_in_memory(study).about("cost")
    assert about.answer().heads[0] != "case"  # the table ranks the ranges
    [note] = [note for note in about.answer().caveats if about.comparison.finding in note]
    assert all(line in note for line in about.comparison.others.lines())
