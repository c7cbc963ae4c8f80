"""`ceasefire.design` and its command: the answer on runs with a known truth, and the folder on real ones."""

import json
import shlex
import shutil
from pathlib import Path

import numpy as np
import pandas as pd
import pytest
from matplotlib.figure import Figure

import ceasefire
from analysis.answers.choice_options import ReportedOptions, Standing
from analysis.answers.patterns import Pattern
from analysis.estimation.goal import Goal
from ceasefire import BadInput, CeasefireError
from ceasefire.api.design_searches import Search, SearchOverSets
from environment.errors import RunFailed
from environment.parameters import defaults
from experiments.designs.option_studies import ENGAGEMENT, USUAL_DRAWS, Options, study_of_options
from experiments.designs.study import load_study
from experiments.running import shards
from tests.shown_numbers import invented_runs
from tests.shown_numbers.invented_runs import invented_model, level, strength
from tests.support.assumed_runs import depend_on_assumptions
from tests.support.command_line import ceasefire as command
from tests.support.command_line import printed
from tests.support.exhibits import number_in, statements
from tests.support.outputs import box_texts, boxed_text, read_memo
from tests.support.small_sweep import run_here
from tests.support.tiers import long_except

pytestmark = pytest.mark.slow
QUIET = {"workers": 1, "progress": False, "figures": False}
TERMS = {
    "named": {
        "resolve": {"as agreed": {}, "firm": {"reliability": 0.6}, "very firm": {"reliability": 0.9}},
        "speed": {"usual": {}, "fast": {"arrival_hours": 9}},
    }
}
BINDING = {"war_risk": 0.05}
"""Invented risk grows with strength. This admits "firm" and "fast" (4.4%), but not "very firm" (5.4%)."""
REAL = {"troops": [10_000, 40_000], "framework.tier_2": ["kept", "none"]}
SMALL = {"runs": 40, "days": 60, "draws": 0, "limit": {"war_risk": 0.5}, **QUIET}


@pytest.fixture(autouse=True)
def in_this_process(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr("experiments.sweep.run_rounds", run_here)
    monkeypatch.setattr("experiments.running.workers.load_ahead", lambda path: None)


def invented(study=TERMS, **options):
    with invented_model():
        return ceasefire.design(study, **{"runs": 400, "draws": 0, "limit": BINDING, **QUIET, **options})


def patterns(result):
    return [each.pattern for line in result.answer().results for each in statements(line)]


def says(result, words):
    return words in " ".join(str(result).split())


def files_of(folder):
    paths = filter(Path.is_file, Path(folder).rglob("*"))
    return {path.relative_to(folder).as_posix(): path.read_bytes() for path in paths}


def test_the_choice_its_frontier_and_its_terms_have_the_true_numbers():
    result = invented(out="out")
    exhibit, chosen, plan = result.answer(), strength(0.6, 9), strength()
    assert result.settings == {"reliability": 0.6, "arrival_hours": 9}
    assert patterns(result) == [Pattern.RAISES, Pattern.CHOICE]
    [gaps] = [each.gaps for each in statements(result.finding())]
    assert [number_in(gaps[key]) for key in ("before", "after")] == [58, 67]

    rows = {row[0].partition(": ")[2]: row for row in exhibit.rows}
    assert [number_in(row[3]) for row in exhibit.rows] == sorted(number_in(row[3]) for row in exhibit.rows)
    assert number_in(rows["firm; fast (chosen)"][3]) == pytest.approx(
        100 * level("war_risk", chosen), abs=0.05
    )
    assert exhibit.rows[-1][0].endswith("very firm; fast (over the limit)")

    numbers = pd.read_csv("out/answer.csv")
    adds = numbers[numbers["term"].notna()].set_index("term")["estimate"]
    without = {"firm": strength(0.41, 9), "fast": strength(0.6)}
    for term, row in zip(without, exhibit.terms[1:], strict=True):
        true_gain = 100 * (level("survival", chosen) - level("survival", without[term]))
        assert adds[term] == pytest.approx(true_gain)
        assert row[0] == term and number_in(row[1]) == pytest.approx(true_gain, abs=0.05)
    tidy = result.tidy().query("quantity == 'survival'")
    assert tidy["estimate"].iloc[0] == pytest.approx(level("survival", plan))
    assert tidy.query("chosen")[["resolve", "speed"]].to_numpy().tolist() == [["firm", "fast"]]
    assert not says(result, "looser limit") and not says(result, "consent")


@pytest.mark.parametrize("seed", range(3))
def test_a_few_options_are_all_shown_under_their_names_and_the_result_names_the_choice(seed):
    rng = np.random.default_rng(seed)
    values = rng.permutation([0.05, 0.2, 0.41, 0.6, 0.9])
    options = {f"offer {value}": {"reliability": float(value)} for value in values}
    result = invented({"named": {"offer": options | {"a copy": {"reliability": 0.2}}}}, runs=80)
    labels = [row[0] for row in result.answer().rows]
    assert labels[0].startswith(f"A: offer {values[0]}")
    assert sorted(label[3:].partition(" (")[0] for label in labels) == sorted(options)
    assert "offer 0.6" in result.finding() and "The table shows" not in str(result)
    assert says(result, "the same as an earlier one are left out (1 of 6)")


def test_the_choice_is_marked_like_any_option_that_may_be_over_the_limit(monkeypatch):
    monkeypatch.setattr(ReportedOptions, "standing", lambda *_: Standing.UNCLEAR)
    result = invented({"reliability": [0.41, 0.2, 0.6]}, runs=80)
    assert result.finding().startswith("Changing the partners' reliability from 41% to 60% (")
    assert result.answer().rows[-1][0].endswith("(chosen; may be over the limit)")


def test_another_answer_about_the_options_says_that_it_ignores_the_limit():
    result = invented(runs=80)
    assert "at most 5%" in " ".join(result.about("cost").answer().warnings)
    assert "at most 5%" not in " ".join(result.answer().warnings)


@pytest.mark.parametrize(
    ("study", "is_warned"),
    [
        ({"named": {"expert": {"Hawk": {"bad_faith": 0.6}, "Optimist": {"bad_faith": 0}}}}, True),
        ({"arrival_hours": [9, 36]}, True),
        ({"named": {"x": {"a": {"troops": 9000, "bad_faith": 0.1}, "b": {"bad_faith": 0.1}}}}, False),
        ({"framework": ["plan", "snapback"]}, False),
    ],
)
def test_options_that_differ_in_beliefs_are_pointed_to_views(study, is_warned):
    assert ("--views" in " ".join(invented(study, runs=40).answer().warnings)) == is_warned


def test_no_file_that_is_made_to_be_sent_names_its_authors_folder(tmp_path):
    result = invented(out=tmp_path / "private-project", runs=40)
    assert "private-project" in str(result)
    assert [name for name, data in files_of(result.folder).items() if b"private-project" in data] == []


@pytest.mark.parametrize("limit", [0.05, 0.001], ids=["a choice", "no choice"])
def test_a_lost_search_is_named_and_resuming_repeats_it(limit):
    before = str(invented(out="out", runs=80, limit={"war_risk": limit}))
    shutil.rmtree("out/search")
    done = command("verify", "out")
    assert done.exit_code == 1 and "search/: is missing" in done.stdout
    with pytest.raises(CeasefireError, match=r"search.* is missing.*--resume"):
        ceasefire.load("out")
    assert command("report", "out").exit_code == 1
    assert str(invented(out="out", runs=80, limit={"war_risk": limit}, resume=True)) == before
    assert command("verify", "out").exit_code == 0


def test_a_chart_that_fails_loses_no_answer(monkeypatch, capsys):
    monkeypatch.setattr("analysis.results.plots.choice_chart.place_labels", lambda *_: 1 / 0)
    result = invented(out="out", runs=80, figures=True)
    assert "could not be drawn" in capsys.readouterr().err
    assert str(ceasefire.load("out")) == str(result) and Path("out/answer.md").is_file()


def test_the_chart_has_the_numbers_of_the_table_and_the_limit():
    result = invented()
    axes = result.plot(Figure().subplots())
    marked = {text.get_text()[0]: text.xy for text in axes.texts if text.get_text()[:1].isupper()}
    for label, survival, _, risk in result.answer().rows:
        assert marked[label[0]] == pytest.approx((number_in(risk), number_in(survival)), abs=0.51)
        assert label.partition(" (")[0] in result.caption()
    assert [5.0, 5.0] in [list(line.get_xdata()) for line in axes.lines]


@pytest.mark.parametrize(
    ("options", "reliability", "hours"),
    [
        ({"quantity": "cost", "limit": {"survival": "63%"}}, 0.6, None),
        ({"quantity": "major_attacks", "limit": {"war_risk": 0.5, "cost": 1000}}, None, 9),
        ({"quantity": "contribution"}, 0.6, 9),
        ({"quantity": "max:cost", "limit": {"min:major_attacks": 4.4}}, 0.6, 9),
        ({"quantity": "min:survival", "limit": {"gain": 0.28}}, None, 9),
    ],
)
def test_any_quantity_can_be_improved_within_any_limits(options, reliability, hours):
    settings = invented(**options).settings
    assert (settings.get("reliability"), settings.get("arrival_hours")) == (reliability, hours)


def test_a_search_of_many_options_finds_the_best():
    result = invented({"reliability": np.arange(1, 21) / 20}, limit={"war_risk": 0.0433}, runs=200, out="out")
    assert result.settings == {"reliability": 0.6}  # 4.15%, and the next has 4.36%
    assert pd.read_parquet("out/search/search-1.parquet")["option"].nunique() == 20
    assert says(
        result, f"The table shows {len(result.answer().rows)} of the 20 options: the first, the choice,"
    )
    assert [path.name for path in Path("out/search").iterdir() if path.is_dir()] == [".tmp"]


def test_an_impossible_limit_gives_no_choice():
    result = invented(limit={"war_risk": 0.01}, draws=10, out="out")
    assert patterns(result) == [Pattern.NO_CHOICE, Pattern.LEVEL]
    assert result.settings is None and result.proposed is None and not result.tidy()["chosen"].any()
    assert all(row[0].endswith("(over the limit)") for row in result.answer().rows)
    assert not says(result, "More runs") and not Path("out/best.toml").exists()
    assert result.plot(Figure().subplots()).texts


def test_a_limit_that_the_runs_cannot_confirm_asks_for_more():
    result = invented({"reliability": [0.41]}, limit={"war_risk": level("war_risk", strength()) + 1e-7})
    assert result.settings is None and says(result, "More runs may show that A is within the limit.")


def test_a_single_option_is_only_checked_against_the_limit():
    result = invented({"reliability": [0.5]})
    assert result.settings == {"reliability": 0.5} and patterns(result) == [Pattern.CHOICE, Pattern.LEVEL]
    assert says(result, "the best of 1 option is") and len(result.answer().tables) == 1


def test_options_that_all_tie_leave_the_first_and_are_called_about_as_good():
    result = invented({"troops": [10_000, 20_000, 30_000]})  # the formula ignores troops
    assert result.settings == {"troops": 10_000}
    assert result.to_dict()["about_as_good"] == [{"troops": 20_000}, {"troops": 30_000}]
    assert says(result, "A looser limit would add nothing clear.") and says(result, "consent")


def test_the_reference_has_the_numbers_of_compare_and_the_saved_study_those_of_the_choice():
    terms = {"named": {"force": {"as agreed": {}, "large": {"troops": 60_000, "framework.tier_2": "none"}}}}
    result = ceasefire.design(terms, quantity="min:cost", seed=7, out="out", **SMALL)
    names = ("survival", "war_risk")
    numbers = ["estimate", "p05", "p95", "mc_error"]
    assert result.settings == {"troops": 60_000, "framework.tier_2": "none"}
    tidy = result.tidy(*names).set_index("chosen")[numbers]
    compared = ceasefire.compare(runs=40, days=60, seed=7, **QUIET).tidy(*names)[numbers]
    again = ceasefire.sweep("out/choice.toml", **QUIET).tidy(*names)[numbers]
    np.testing.assert_array_equal(tidy.loc[False], compared)
    np.testing.assert_array_equal(tidy.loc[True], again)
    assert ceasefire.Framework.load("out/best.toml") == result.proposed and len(result.proposed.tiers) == 2


def test_the_command_python_load_and_the_memo_agree(unrendered):
    result = ceasefire.design(REAL, out="python", question="Which force?", **SMALL)
    words = "design --vary troops=10000,40000 --vary framework.tier_2=kept,none --limit war_risk=50%"
    words += " --runs 40 --days 60 --draws 0 --workers 1 --out typed --question"
    text = printed(*words.split(), "Which force?")
    assert text.startswith(str(result).replace("python/", "typed/")) and text.startswith("Which force?\n")
    assert str(ceasefire.load("python")) == str(result)
    assert printed("effects", "typed").startswith(str(ceasefire.load("typed")))
    assert "major attacks" in printed("effects", "typed", "--quantity", "major_attacks")
    printed("effects", "typed", "--all", "--out", "tables")
    assert {"design.csv", "contrasts.csv"} <= files_of("tables").keys()
    assert json.loads(printed("verify", "typed", "--format", "json"))["unchecked"] == []

    memo = read_memo(result.memo("memo.docx"))
    assert box_texts(memo) == [boxed_text(result.displayed())]
    [study] = [each.text for each in memo.paragraphs if each.style.name == "macro"]
    Path("study.toml").write_text(study, "utf-8")
    instructions = next(each.text for each in memo.paragraphs if "ceasefire design" in each.text)
    repeat = shlex.split(instructions.partition("run: ceasefire ")[2])
    repeated = json.loads(printed(*repeat, "--workers", "1", "--format", "json"))
    assert repeated["tidy"] == result.to_dict()["tidy"]


@pytest.mark.parametrize("stage", long_except(["finalists", "varied", "ends", "design-seed1"], "varied"))
def test_an_interrupted_choice_resumes_to_the_same_folder(stage, monkeypatch):
    def interrupted(task):
        if Path(task.folder).name == stage and not task.name.startswith("000000"):
            raise KeyboardInterrupt
        return shards.run_shard(task)

    depend_on_assumptions(monkeypatch)
    asked = {"draws": 10, "limit": {"war_risk": 0.5}}
    invented(out="whole", **asked)
    with monkeypatch.context() as patch, pytest.raises(KeyboardInterrupt) as stopped:
        patch.setattr(invented_runs, "run_shard", interrupted)
        invented(**asked)
    assert "runs are kept" in stopped.value.__notes__[-1]
    with pytest.raises(CeasefireError, match=r"incomplete.*--resume"):
        ceasefire.load("results/design-seed1")
    assert "--resume" in command("verify", "results/design-seed1").stdout

    invented(resume=True, **asked)
    whole, resumed = files_of("whole"), files_of("results/design-seed1")
    assert whole.keys() == resumed.keys()
    assert {name for name in whole if whole[name] != resumed[name]} <= {
        "answer.md",
        "ledger",
        "provenance.json",
    }


def test_a_failed_run_stops_the_choice_and_resuming_repeats_it(monkeypatch):
    from experiments import compiled

    def failing(scenario, *arguments):
        if len(scenario.framework.tiers) == 2:
            raise ValueError("a broken rule")
        return compiled.simulate_many(scenario, *arguments)

    with (
        monkeypatch.context() as patch,
        pytest.raises(RunFailed, match=r"no option is chosen.*a broken rule"),
    ):
        patch.setattr(shards, "load_engine", lambda path: invented_runs.Engine(failing, many=True))
        ceasefire.design(REAL, out="out", **SMALL)
    assert not Path("out/answer.md").exists()
    resumed = ceasefire.design(REAL, out="out", resume=True, **SMALL)
    assert resumed.tidy().equals(ceasefire.design(REAL, **SMALL).tidy())


@pytest.mark.parametrize(
    "name", long_except(["choice.json", "goal.json", "options.toml", "varied.parquet"], "goal.json")
)
def test_a_damaged_search_is_named_and_resuming_repairs_it(name):
    before = str(invented(draws=10, out="out"))
    Path("out/search", name).write_bytes(b"damaged")
    assert f"search/{name}" in command("verify", "out").stdout
    with pytest.raises(CeasefireError, match=f"{name} is damaged.*--resume"):
        ceasefire.load("out")
    assert str(invented(draws=10, out="out", resume=True)) == before
    assert command("verify", "out").exit_code == 0
    assert b"damaged" in files_of("out/search/quarantine").values()


def test_no_other_question_and_no_sweep_changes_a_folder():
    invented(out="out")
    with invented_model():
        ceasefire.compare(runs=8, out="sweep", **QUIET)
    shutil.copytree("out", "copy")
    for options in (
        {"limit": {"war_risk": 0.04}},
        {"quantity": "cost"},
        {"runs": 80},
        {"seed": 2},
        {"army": 7e5},
    ):
        with pytest.raises(BadInput, match="as in out; or a new folder"):
            invented(out="out", resume=True, **options)
    with pytest.raises(BadInput, match="a new or an empty folder"):
        invented(out="out")
    with pytest.raises(BadInput, match="holds a design"):
        ceasefire.sweep("out/study.toml", out="out", resume=True, runs=800)
    with pytest.raises(BadInput, match="holds a sweep"):
        invented(out="sweep", resume=True)
    assert files_of("out") == files_of("copy") and not Path("sweep/search").exists()


@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        ({"limit": {"war_rsk": 0.01}}, "^limit: .*did you mean 'war_risk'"),
        ({"limit": {"war_risk": 5}}, "^limit: .*did you mean '0.05'"),
        ({"limit": {"war_risk": "0,5%"}}, "^limit: .*such as 1.5% or 0.015"),
        ({"limit": {"cost": "5%"}}, "^limit: .*such as 2.5"),
        ({"limit": {"war_risk": float("nan")}}, "^limit: "),
        ({"limit": 0.01}, "^limit: .*by quantity"),
        ({"quantity": "war_risk"}, "^limit: .*other than war_risk"),
        ({"quantity": "most:cost"}, "^quantity: .*max:cost or min:cost"),
        ({"quantity": "agreed"}, "^quantity: .*max:agreed or min:agreed"),
        (
            {"quantity": "lasting_agreement", "limit": {"war_risk": 0.01}},
            "^limit: .*did you mean 'talks_war_risk'",
        ),
        ({"runs": 8}, "^runs: .*at least 40"),
        ({"draws": 3}, "^draws: "),
        ({"draws": 10, "views": {"a": {}, "b": {}}}, "^draws: .*0 with views"),
        ({"study": {"talks.pressure": [0, 0.2]}, "draws": 10}, "^draws: .*0 for talks"),
        ({"study": {"sample": {"method": "posterior", "size": 4}}}, "^study: .*a sample"),
        ({"study": {"troops": [10_000, -1]}}, "troops"),
        ({"study": {"named": {"x": {"long": {}, "short": {"days": 30}}}}}, "days: .*one period"),
        ({"reliabilty": 0.5}, "^reliabilty: .*did you mean 'reliability'"),
    ],
)
def test_bad_input_is_refused_before_anything_is_written(arguments, message):
    with pytest.raises(BadInput, match=message):
        ceasefire.design(**{"study": REAL, **QUIET, **arguments})
    assert not list(Path().iterdir())


def test_the_default_options_are_terms_and_fit_their_budget():
    study = study_of_options(load_study("choices"))
    options, bundles = Options(study), [each for names in study.named.values() for each in names.values()]
    assert len(options.numbers) == 416 and study.settings_at(study.rows()[0]) == ("multi-tier", ENGAGEMENT)
    assert ENGAGEMENT.items() <= defaults().items() and ENGAGEMENT.keys().isdisjoint(options.open_ranges)
    assert all(key == "troops" or key.startswith("framework.") for bundle in bundles for key in bundle)
    assert not any("automatic" in bundle.values() for bundle in bundles)
    goal = Goal.read("survival", BINDING, 365)
    assert Search(options, goal, runner=None).most_runs() <= 160_000
    assert SearchOverSets(options, goal, runner=None, sets=USUAL_DRAWS).most_sets() <= 18_000
