"""The estimates behind the screen Ask and its form "More", tested without a browser."""

import base64
import io
import json
import random
import re
import runpy

import pandas as pd
import pytest

from analysis.formats.table_files import csv_text
from ceasefire.api.sweeps import compare
from ceasefire.page.article.answers import questions
from ceasefire.page.ask import estimates as ask_estimates
from ceasefire.page.ask import more as ask_more
from ceasefire.page.ask.controls import CONTROLS, FURTHER_QUESTIONS, KEYS, PRESETS, combinations, overrides
from ceasefire.page.ask.screen import ESTIMATES, wording
from ceasefire.page.request import CeasefireRequest
from ceasefire.page.tools import analysts
from ceasefire.page.tools.setting_list import settings
from environment.errors import BadInput
from experiments.running import in_memory
from tests.support.outputs import boxed_text, memo_text, read_memo, web_text
from tests.support.tiers import long_except

STORED = json.loads(ESTIMATES.read_text("utf-8"))["estimates"]
SURVIVAL = ("plan", "acts", "monitors", "added")
SMALL_GAIN = "snapback 0.2 144 without hardly 0"
US_STEP = "framework.tier_3.opens_hours"
MONTH = {"scenario.days": 30}


def key_of(**values):
    return " ".join(values.get(name, control.usual) for name, control in CONTROLS.items())


def answered(question):
    while "answer" not in (reply := ask_more.ask(question)):
        pass
    return reply["answer"]


@pytest.fixture
def few_runs(monkeypatch):
    """Answer with 24 runs, simulated in steps that split the blocks of a parameter set."""
    monkeypatch.setattr(ask_more, "RUNS", 24)
    monkeypatch.setattr(ask_more, "SHARDS", in_memory.RecentShards())
    monkeypatch.setattr(in_memory, "STEP_RUNS", 10)
    monkeypatch.setattr(in_memory, "STEP_RUNS_WITH_RANGES", 10)
    yield
    ask_more._question.cache_clear()


@pytest.mark.slow
def test_every_combination_is_stored_and_current(tmp_path):
    assert len(combinations()) == 1080 and STORED.keys() == {*combinations(), *PRESETS}
    assert ESTIMATES.stat().st_size < 1_000_000
    assert not ask_estimates.why_outdated() and ask_estimates.why_outdated(tmp_path / "missing.json")


SAMPLE = random.Random(1).sample([*combinations()], 5)


@pytest.mark.long
@pytest.mark.parametrize("key", long_except(SAMPLE, SAMPLE[0]))
def test_a_stored_combination_equals_a_fresh_comparison(key, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    asked = combinations()[key]
    results = compare(**asked, workers=1, progress=False)
    for name, quantity in {
        "plan": "survival",
        "acts": "survival_ukraine_alone",
        "monitors": "survival_monitoring_only",
        "added": "contribution",
        "war": "war_risk",
        "attacks_plan": "major_attacks",
        "lesser_acts": "lesser_ukraine_alone",
    }.items():
        fresh = results.estimate(quantity)
        is_withheld = name in SURVIVAL and "bad_faith" in asked["settings"]
        interval = (None, None) if is_withheld else (fresh.p05, fresh.p95)
        assert STORED[key][name] == pytest.approx([fresh.value, *interval], abs=1e-6)


def test_survival_has_no_interval_only_where_bad_faith_is_uncertain_or_a_gain_is_mostly_noise():
    for key, asked in combinations().items():
        is_uncertain = "bad_faith" in asked["settings"]
        *levels, gain = (STORED[key][name][1:] == [None, None] for name in SURVIVAL)
        _, low, high = STORED[key]["survival_effect"]
        assert levels == [is_uncertain] * 3, key
        assert gain == is_uncertain or (gain and low <= 0 <= high), key


@pytest.mark.long
def test_a_fresh_comparison_gives_the_same_small_gain():
    fresh = ask_estimates.compared(CeasefireRequest.parse(combinations()[SMALL_GAIN]))
    assert ask_estimates.estimates_of(fresh, fresh)["added"] == STORED[SMALL_GAIN]["added"]


@pytest.mark.slow
def test_a_further_column_outdates_the_table(monkeypatch):
    monkeypatch.setitem(ask_estimates.CHANGES, "cost_change", "cost")
    assert ask_estimates.why_outdated()


def test_each_control_lists_the_settings_of_its_options():
    for name, control in CONTROLS.items():
        assert all(option.settings.keys() <= {*KEYS[name]} for option in control.options)


@pytest.mark.slow
def test_regenerating_stores_paired_changes_and_its_key(tmp_path, monkeypatch):
    monkeypatch.setattr(ask_estimates, "all_questions", lambda: {"plan": {}, "kept": questions()["kept"]})
    ask_estimates.renew(tmp_path / "own.json", runs=8)
    plan, kept = json.loads((tmp_path / "own.json").read_text("utf-8"))["estimates"].values()
    assert kept["survival_change"][0] == pytest.approx(kept["plan"][0] - plan["plan"][0], abs=1e-5)
    attacks = kept["attacks_plan"][0]
    assert kept["attacks_change"][0] == pytest.approx(attacks - plan["attacks_plan"][0], abs=1e-5)
    assert kept["attacks_effect"][0] == pytest.approx(attacks - kept["attacks_acts"][0], abs=1e-5)
    assert kept["acts"] == plan["acts"]
    assert "number of runs" in ask_estimates.why_outdated(tmp_path / "own.json")


@pytest.mark.parametrize("response", [option.value for option in CONTROLS["response"].options])
def test_without_the_united_states_it_is_neither_called_nor_gives_backing(response):
    for role, takes_part in (("agreed", True), ("without", False)):
        framework = CeasefireRequest.parse(
            combinations()[key_of(response=response, us=role)]
        ).undrawn.framework
        assert any("usa" in tier.called.value for tier in framework.tiers) == takes_part
        assert framework.us.participates.value == takes_part


def test_a_preset_that_moves_controls_has_their_estimates():
    assert PRESETS.keys() == {*questions(), *FURTHER_QUESTIONS}
    for key, preset in PRESETS.items():
        if preset.controls is not None:
            assert STORED[key] == STORED[key_of(**preset.controls)]


def test_only_a_clear_change_is_called_a_rise():
    default = STORED["plan"] | {"plan": [0.74, 0.5, 0.9], "war": [0.004, 0.001, 0.01]}
    changed = default | {"plan": [0.76, 0.5, 0.9], "war": [0.005, 0.001, 0.01]}
    clear = changed | {"survival_change": [0.02, 0.01, 0.03], "war_change": [0.001, 0.0005, 0.002]}
    unclear = changed | {"survival_change": [0.02, -0.01, 0.05], "war_change": [0.001, None, None]}
    assert wording(clear, default)["change"].count("rises from") == 2
    assert wording(unclear, default)["change"].count("These runs cannot tell") == 2
    small = changed | {"plan": [0.745, 0.5, 0.9], "survival_change": [0.005, 0.003, 0.008]}
    assert wording(small, default)["change"].startswith(
        "Survival changes by less than one percentage point (74% in both cases)."
    )
    assert not wording(default, default)["change"]


def test_every_level_in_the_sentence_on_a_change_is_rounded_like_its_picture():
    default = wording(STORED["plan"], STORED["plan"])
    for numbers in STORED.values():
        shown = wording(numbers, STORED["plan"])
        survival, *_, war = shown["change"].splitlines() or ["", ""]
        for sentence, name in ((survival, "plan"), (war, "war")):
            if sentence and " from " not in sentence:  # a clear change may need more decimals
                levels = {each[name].split()[0] for each in (default, shown)}
                assert set(re.findall(r"<?[\d.]+%", sentence)) == levels, sentence


@pytest.mark.parametrize(
    ("difference", "words"),
    [
        ([-0.5, -0.6, -0.4], "attacks fall by 25%: -0.50 a year [-0.60, -0.40]."),
        ([0.2, 0.002, 0.3], "attacks rise by 10%: +0.200 a year [0.002, 0.300]."),
        ([0.08, 0.07, 0.09], "attacks change by less than 5%"),
        ([0.08, 0.05, 0.11], "attacks rise by 4%"),
        ([0.02, -0.3, 0.3], "These runs cannot tell whether major attacks change"),
        ([0.02, None, None], "These runs cannot tell whether major attacks change"),
    ],
)
def test_the_effect_on_violations_is_relative_to_ukraine_alone(difference, words):
    numbers = STORED["plan"] | {"attacks_acts": [2, 1, 3], "attacks_effect": difference}
    assert words in wording(numbers, STORED["plan"])["effect"]


@pytest.mark.slow_cases(1)
@pytest.mark.slow
@pytest.mark.parametrize(
    "question",
    [
        {"scenario": "minsk", "settings": MONTH},
        {"settings": MONTH | {"state.DEU.takes_part": 0, "reliability": "0.2..0.7", "violator": "strongly"}},
        {"settings": MONTH | {"bad_faith": 1}, **analysts.framework_text({"framework": "snapback"})},
        {
            "framework": "snapback",
            "settings": MONTH | {"reliability": 0.9, "violator": "strongly"},
            "target": {"setting": "reliability", "matches": "multi-tier", "within": "0.2..0.8"},
        },
        {"settings": MONTH | {"reliability": 0.9}, "quantity": "outages"},
        {"settings": MONTH, "quantity": "violations", "target": {"setting": "reliability", "at_most": 100}},
        {"settings": MONTH, "quantity": "major_attacks", "vary": {"setting": US_STEP, "values": [168, 72]}},
        {"settings": MONTH | {"arrival_hours": 36}, "vary": {"setting": "reliability", "within": "0..1"}},
        {"settings": MONTH, "vary": {"setting": "reliability", "values": [0, 1], "matches": "snapback"}},
    ],
    ids=[
        "comparison",
        "what-if",
        "own framework",
        "threshold",
        "quantity",
        "threshold of a quantity",
        "list",
        "two ends",
        "list with a target",
    ],
)
def test_the_downloaded_code_gives_the_same_answer_table_chart_and_memo(
    question, few_runs, tmp_path, monkeypatch
):
    monkeypatch.chdir(tmp_path)
    shown = answered(question)
    (tmp_path / "question.py").write_text(shown["code"], "utf-8")
    results = runpy.run_path("question.py")["results"]
    assert web_text(shown) == boxed_text(results.displayed())
    assert question.get("quantity", "survival") in {*results.tidy()["quantity"]}
    assert shown["csv"] == csv_text(results.tidy())
    assert [shown["chart"].encode()] == [*results.figure_files(["svg"]).values()]
    served = base64.b64decode(answered(question | {"memo": True}))
    assert memo_text(read_memo(served)) == memo_text(read_memo("memo.docx"))


@pytest.mark.long
@pytest.mark.parametrize(
    ("chance", "quantity", "is_withheld"),
    [
        (0.5, "survival", True),
        ("0.3..0.6", "contribution", True),
        (1, "survival", False),
        (0.5, "violations", False),
    ],
)
def test_a_chance_of_bad_faith_withholds_the_same_intervals_as_in_the_library(
    chance, quantity, is_withheld, few_runs, tmp_path, monkeypatch
):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(ask_more, "RUNS", 80)  # the fewest that give a 90% interval
    period = MONTH if chance == 1 else {}  # in certain bad faith, no cease-fire lasts a year
    shown = answered({"settings": period | {"bad_faith": chance}, "quantity": quantity})
    (tmp_path / "question.py").write_text(shown["code"], "utf-8")
    results = runpy.run_path("question.py")["results"]
    served, full = (pd.read_csv(io.StringIO(text)) for text in (shown["csv"], csv_text(results.tidy())))
    pd.testing.assert_frame_equal(served, full)
    [low_end] = served.query("quantity == @quantity and case == 'after'")["p05"]
    assert pd.isna(low_end) == is_withheld


@pytest.mark.slow
def test_a_suggested_command_needs_no_results_folder(few_runs):
    vary = {"setting": "reliability", "values": [0.4, 0.41]}
    question = {"settings": MONTH, "vary": vary, "quantity": "major_attacks"}
    [advice] = answered(question)["advice"]
    assert advice["command"].startswith("ceasefire sweep --vary") and "--" not in advice["words"]
    own = question | analysts.framework_text({"framework": "multi-tier"})
    assert "In the results folder" in ask_more.Question.parse(own).result().displayed().advice[0]
    assert answered(own)["advice"] == []


@pytest.mark.slow
def test_two_questions_advance_in_turns_and_share_their_baselines(few_runs, monkeypatch):
    monkeypatch.setattr(in_memory, "PIECE_SECONDS", 0)
    first, second = ({"settings": MONTH | {"reliability": value}} for value in (0.1, 0.9))
    replies = [ask_more.ask(each) for each in (first, second, first)]
    assert replies == [{"done": done, "of": 4 * 24} for done in (10, 20, 24)]


def test_the_cache_drops_the_shard_that_was_used_longest_ago():
    shards = in_memory.RecentShards(2)
    shards.update(first=b"1", second=b"2")
    shards.get("first")
    shards["third"] = b"3"
    assert sorted(shards) == ["first", "third"]


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize(
    ("question", "words"),
    [
        ({"settings": {"reliability": "0.7..0.2"}}, "smaller one first"),
        ({"settings": {"scenario.days": 9999}}, "at most 3653"),
        ({"settings": {"rules.usa": "own.py:Partner"}}, "built-in"),
        ({"settings": {"framework": "own.toml"}}, "framework"),
        ({"target": {"setting": "reliability", "matches": "own.toml"}}, "snapback"),
        ({"target": {"setting": "reliability", "survival": 0.8, "out": "folder"}}, "war_risk"),
        ({"target": {"setting": "speed", "survival": 0.8}}, "numeric setting"),
        ({"vary": {"setting": "arrival_hours", "values": [*range(8)]}}, "from 2 to 7"),
        ({"vary": {"setting": "arrival_hours", "values": [5, 5]}}, "different numbers"),
        ({"vary": {"setting": "days", "values": [1, 9999]}}, "horizon"),
        ({"vary": {"setting": "scenario.days", "values": [1, 9999]}}, "horizon"),
        ({"vary": {"setting": "framework", "values": ["own.toml", "plan"]}}, "numbers"),
        ({"quantity": "outage"}, "power_outage_hours"),
        ({"quantity": "war_risk", "target": {"setting": "reliability", "at_most": 5}}, "at most 1"),
    ],
)
def test_a_bad_question_or_one_that_names_a_file_is_refused(question, words):
    with pytest.raises(BadInput, match=words):
        ask_more.ask(question)


@pytest.mark.parametrize(
    "question",
    [
        {"settings": {US_STEP: "24..336"}},
        {"settings": {US_STEP: 200, "framework.tier_3.deadline_hours": 100}},
        {"vary": {"setting": US_STEP, "values": [72, 1000]}},
        {"vary": {"setting": US_STEP}},
        {"vary": {"setting": US_STEP, "values": [72, 96]}, "framework": "snapback"},
    ],
)
def test_a_refusal_names_labels_and_no_keys_or_options(question):
    with pytest.raises(BadInput, match="“earliest start of the third-tier response”") as refused:
        ask_more.ask(question)
    assert not re.search("--|[_=`]", str(refused.value))


@pytest.mark.slow
def test_no_description_of_a_setting_has_a_key():
    known = settings()
    for spec in known["parameters"] + known["optional"]:
        assert not re.search(r"[a-z][._][a-z]", f"{spec['label']} {spec['description']}"), spec["key"]


def test_a_control_that_a_scenario_sets_has_the_values_of_its_first_key():
    for name in (name for name, each in overrides().items() if each["scenarios"]):
        for option in CONTROLS[name].options:
            assert option.settings in ({}, {KEYS[name][0]: float(option.value)})


@pytest.mark.slow
def test_the_optional_settings_of_the_forms_are_valid_keys():
    keys = {spec["key"] for spec in settings()["optional"]}
    chosen = {"state.FRA.strength": 50, "schedule.later.day": 9, "schedule.later.state.DEU.reliability": 0}
    chosen["framework.deployment.on_line"] = True
    assert chosen.keys() <= keys
    assert CeasefireRequest.parse({"settings": chosen}).undrawn.framework.deployment.on_line.value
