"""`ceasefire.design` over sets of assumptions, and the folders of the releases that searched at the defaults."""

import json
import tarfile
from pathlib import Path

import numpy as np
import pandas as pd
import pytest

import ceasefire
from environment.parameters import defaults
from experiments.designs.option_studies import ENGAGEMENT, Options, study_of_options
from experiments.designs.study import parse_study
from experiments.engines import load_engine
from experiments.running.shards import engine_function
from experiments.settings.scenario import resolve
from experiments.storage.folder import store_files
from experiments.storage.search_folder import SearchFolder
from experiments.uncertainty.parameter_sets import conditional_draws, set_index
from tests.api.test_design import QUIET, in_this_process, invented, says  # noqa: F401
from tests.shown_numbers.invented_runs import level, strength
from tests.support.assumed_runs import HIGH, KEY, LOW, depend_on_assumptions, risk_factor
from tests.support.command_line import ROOT, printed
from tests.support.outputs import box_texts, boxed_text, read_memo

pytestmark = pytest.mark.slow
TROOPS = {"troops": [10_000, 50_000, 90_000]}
SMALL_CHOICES = {"name": "choices", "parameters": TROOPS, "settings": ENGAGEMENT}


def interrupt(*_):
    raise KeyboardInterrupt


def true_risk(troops, per_exchange=(LOW + HIGH) / 2):
    return level("war_risk", strength(troops / 100_000)) * risk_factor(per_exchange)


def test_the_limit_applies_to_the_average_and_the_default_case_is_a_column(monkeypatch):
    depend_on_assumptions(monkeypatch)
    monkeypatch.setattr("tests.support.assumed_runs.USUAL", LOW)  # so that the default is favourable
    limit = {"war_risk": (true_risk(50_000) + true_risk(90_000)) / 2 + 0.01}
    assert invented(TROOPS, limit=limit, runs=80).settings == {"troops": 90_000}
    result = invented(TROOPS, limit=limit, runs=80, draws=80, out="out")
    assert result.settings == {"troops": 50_000}

    chosen = result.tidy().query("chosen").set_index(["assumptions", "quantity"])["estimate"]
    assert chosen["varied", "war_risk"] == pytest.approx(true_risk(50_000), rel=0.03)
    assert chosen["default", "war_risk"] == pytest.approx(true_risk(50_000, defaults()[KEY]))
    [row] = [row for row in result.answer().rows if "chosen" in row[0]]
    shown = [float(cell.rstrip("%")) for cell in (row[3], *row[4].split("; "))]
    expected = [
        chosen[key] for key in (("varied", "war_risk"), ("default", "survival"), ("default", "war_risk"))
    ]
    assert shown == pytest.approx([100 * each for each in expected], abs=0.51)

    numbers = pd.read_csv("out/answer.csv").query("chosen")
    [share] = numbers.loc[numbers["quantity"].str.startswith("share of sets"), "estimate"]
    breaking = (HIGH - limit["war_risk"] / true_risk(50_000, 1.0)) / (HIGH - LOW)
    assert 0.1 < breaking < 0.5 and share / 100 == pytest.approx(breaking, abs=0.08)
    assert says(result, f"breaks the limit in about {share:.0f}% of the sets")

    assert result.to_dict()["deciding"] == [KEY]
    ends = numbers[numbers["deciding"].eq(True)].set_index("assumed_value")["estimate"] / 100
    assert ends.to_dict() == pytest.approx({end: true_risk(50_000, end) for end in (LOW, HIGH)})
    assert says(result, "Measured to matter") and not says(result, "No single assumption")
    assert str(ceasefire.load("out")) == str(result)


def test_no_assumption_is_named_if_further_runs_confirm_none(monkeypatch):
    depend_on_assumptions(monkeypatch)
    monkeypatch.setattr("tests.support.assumed_runs.risk_factor", lambda _: 1.0)
    result = invented(TROOPS, runs=40, draws=10)
    assert len(SearchFolder(result.folder).outcome().ends) == 4
    assert says(result, "No single assumption clearly decides") and not says(result, "Measured to matter")
    assert says(result, "With only 10 sets")


@pytest.mark.parametrize("settings", [{}, {"troops": 60_000, "reliability": 0.7, "model_version": 14}])
def test_a_block_of_a_stage_is_the_run_with_its_assumptions_as_settings(settings):
    options = Options(
        study_of_options(parse_study({"parameters": {"army": [7e5]}, "settings": settings}, "test"))
    )
    scenario, sets = options.design.scenarios[0], options.assumption_sets(3, seed=5)
    assert "reliability.usa" in sets[0] or "reliability" in settings
    engine = load_engine("experiments.compiled:simulate_many")
    staged = engine_function(engine, calibrated=True, assumptions=sets)(scenario, 9, range(2, 12))
    for block, part in enumerate([range(2, 4), range(4, 8), range(8, 12)]):
        calibrated = conditional_draws(scenario)[set_index(9, part.start, scenario.model_version)]
        typed = resolve(settings={**scenario.settings, **calibrated, **sets[block]})
        for name, column in engine.run(typed, 9, part).items():
            np.testing.assert_array_equal(staged[name][part.start - 2 : part.stop - 2], column, name)


def test_a_risk_that_the_model_rules_out_is_marked_and_the_folder_gives_a_memo(unrendered):
    study = {"framework": ["plan", "snapback"]}
    result = ceasefire.design(study, limit={"war_risk": 1e-6}, runs=40, draws=10, days=60, out="out", **QUIET)
    assert result.settings == {"framework": "snapback"}
    assert [row[3] == "none, assumed" for row in result.answer().rows] == [False, True]
    assert box_texts(read_memo(result.memo("memo.docx"))) == [boxed_text(result.displayed())]
    assert json.loads(printed("verify", "out", "--format", "json"))["unchecked"] == []


@pytest.mark.long
def test_the_partners_contribution_is_averaged_over_the_same_sets_as_survival():
    study = {"framework": ["plan", "ukraine-acts"]}
    asked = {"limit": {"war_risk": 0.9}, "runs": 40, "draws": 12, **QUIET}
    ceasefire.design(study, **asked)
    gains = ceasefire.design({"framework": ["plan", "snapback"]}, quantity="contribution", out="out", **asked)
    assert SearchFolder(Path("out")).stage("finalists")["contribution"].any()
    alone = SearchFolder(Path("results/design-seed1")).stage("finalists").groupby("option")["survival"].mean()
    own = SearchFolder(gains.folder).stage("finalists").groupby("option")["contribution"].mean()
    assert own[0] == pytest.approx(alone[0] - alone[1])
    printed("report", "out")


def of_release_3(place):
    with tarfile.open(ROOT / "tests/released/stored-3.0.0/tried-design.tar.xz") as archive:
        archive.extractall(place, filter="data")
    return place / "design"


def test_a_finished_search_of_release_3_keeps_all_that_it_showed(tmp_path):
    folder = of_release_3(tmp_path)
    result = ceasefire.load(folder)
    for words in (
        "With all 223 assumptions varied",
        "under other",
        "Switching in each set",
        "Judged from 10 sets",
    ):
        assert says(result, words)
    assert "--draws 0" in result.command


@pytest.mark.long
def test_resuming_a_finished_search_of_release_3_changes_nothing(tmp_path):
    folder = of_release_3(tmp_path)
    before = str(ceasefire.load(folder))
    study = SearchFolder(folder).study()
    asked = {"limit": {"war_risk": 0.05}, "runs": study.runs, "out": folder, "resume": True, **QUIET}
    assert str(ceasefire.design(folder / "search/options.toml", **asked)) == before


@pytest.mark.parametrize("draws", [0, 100])
def test_an_unfinished_search_of_release_3_resumes_at_the_defaults(draws, monkeypatch):
    """The built-in study had no settings then, and its goal no method."""
    whole = invented(SMALL_CHOICES, runs=40, out="whole")
    with monkeypatch.context() as patch, pytest.raises(KeyboardInterrupt):
        patch.setattr("ceasefire.api.design_searches.Search.report_study", interrupt)
        invented(SMALL_CHOICES, runs=40)
    search = Path("results/design-seed1/search")
    goal = json.loads((search / "goal.json").read_text("utf-8"))
    del goal["is_averaged"], goal["views"]
    store_files(search, {"goal.json": json.dumps(goal | {"draws": draws}).encode()})

    notices = []
    monkeypatch.setattr("ceasefire.api.design_stages.notice", notices.append)
    resumed = invented(SMALL_CHOICES, runs=40, draws=None, resume=True)
    assert resumed.folder == search.parent and resumed.answer().rows == whole.answer().rows
    assert "searches at the default assumptions" in notices[0]
