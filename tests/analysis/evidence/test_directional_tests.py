"""Directional tests: every prediction can be run, wrong directions are detected, and false alarms are rare."""

from __future__ import annotations

import json
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Any

import numpy as np
import pandas as pd
import pytest

from analysis.evidence.direction_text import signs_text
from analysis.evidence.signs import (
    DIVIDED,
    FILE,
    NOTHING,
    OUTCOMES,
    RETEST_MULTIPLE,
    RIGHT,
    TESTED_INCENTIVES,
    UNCLEAR,
    WRONG,
    Sign,
    Task,
    corrected_p,
    judge_signs,
    load_signs,
    looks,
    read_signs,
    signs,
    simulate_outcomes,
)
from ceasefire.api.validate import validate
from environment.errors import BadInput
from experiments.settings.violators import LOSS
from tests.support.command_line import ROOT, ceasefire

ROW = {
    "framework": "multi-tier", "from": {"reliability": 0.2}, "to": {"reliability": 0.8}, "outcome": "violence",
    "expected": "falls", "reason": "a likelier answer deters", "source": "Zagare and Kilgour 2000",
}  # fmt: skip


def fake_engine(effect: float, often: float = 1.0, noise: float = 1.0) -> Any:
    """Return a fake engine that adds `effect` to the second arm's outcome in a share `often` of the runs."""

    def run(tasks: Sequence[Task]) -> Iterator[Mapping[str, Any]]:
        for scenario, _, first, count in tasks:
            random = np.random.default_rng(first + 1)  # the same draws on both sides
            common, luck = random.gamma(2.0, 1.0, count), random.random(count)
            second = float(scenario.values["reliability.coalition"]) > 0.5
            own = np.random.default_rng(first + 100 + second).standard_normal(count) * noise
            yield dict.fromkeys(OUTCOMES, common + own + effect * second * (luck < often))

    return run


@pytest.mark.slow
def test_every_prediction_is_runnable_and_has_a_reason_and_source():
    assert len(signs()) >= 66
    for sign in signs():
        assert sign.reason and sign.source, sign.name
        if sign.unknown():
            continue
        for violator in sign.violators():
            before, after = sign.scenarios(violator)
            assert before.digest() != after.digest() or sign.name.startswith("longer-line"), sign.name


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize(
    ("engine", "expected", "verdict"),
    [
        (fake_engine(-1.0), "falls", RIGHT),
        (fake_engine(0.0), "falls", UNCLEAR),
        (fake_engine(1.0), "falls", WRONG),
        (fake_engine(-1.0), "rises", WRONG),
        (fake_engine(5.0), "none", DIVIDED),
        (fake_engine(50.0, often=0.004, noise=0.0), "falls", NOTHING),  # too few pairs decide
        (fake_engine(0.0, noise=0.0), "falls", NOTHING),
    ],
)
def test_the_verdict_matches_the_planted_effect(engine, expected, verdict):
    table = judge_signs(read_signs({"one": ROW | {"expected": expected}}, "test"), 250, 1, engine)
    assert table["verdict"].tolist() == [verdict] * 3


@pytest.mark.long
def test_false_alarms_are_rare_without_any_effect(monkeypatch):
    many = read_signs({f"row-{k}": ROW for k in range(30)}, "test")
    arms = {
        violator: many[0].scenarios(violator) for violator in many[0].violators()
    }  # the same for every prediction
    monkeypatch.setattr(Sign, "scenarios", lambda _, violator: arms[violator])
    wrong = 0
    for trial in range(20):
        random = np.random.default_rng(trial)

        def run(tasks: Sequence[Task], random: Any = random) -> Iterator[Mapping[str, Any]]:
            for *_, count in tasks:
                yield dict.fromkeys(OUTCOMES, random.standard_normal(count))

        wrong += bool((judge_signs(many, 40, 1, run)["verdict"] == WRONG).any())
    assert wrong <= 4  # at most one suite in twenty by its design


def test_a_prediction_that_sets_the_incentive_is_run_once_at_fixed_parameters():
    (sign,) = read_signs({"one": ROW | {"from": {LOSS: 2.0}, "to": {LOSS: 4.0}}}, "test")
    assert sign.violators() == ("", "calibrated")
    assert read_signs({"one": ROW}, "test")[0].violators() == (*TESTED_INCENTIVES, "calibrated")


@pytest.mark.parametrize(
    ("changes", "words"),
    [({"outcome": "violense"}, "violence"), ({"expected": "up"}, "rises"), ({"becuase": "x"}, "reason"),
     ({"framework": None}, "framework")],
)  # fmt: skip
def test_a_faulty_prediction_names_what_is_allowed(changes, words):
    with pytest.raises(BadInput, match=words):
        read_signs({"one": ROW | changes}, "mine.toml")


def test_a_wrong_direction_is_run_again_on_fresh_pairs_and_a_dispute_changes_no_verdict():
    engine, asked = fake_engine(1.0), []
    disputed = read_signs({"one": ROW | {"disputed": "Doe 2001"}}, "test")
    table = judge_signs(disputed, 100, 1, lambda tasks: asked.append(tasks[0][2:]) or engine(tasks))
    assert asked == [(0, 100), (100, 100)]
    rows = table[["expected", "verdict", "disputed", "pairs"]].to_numpy().tolist()
    assert rows == [["falls", WRONG, "Doe 2001", 100]] * 3
    assert "one is disputed: Doe 2001" in signs_text(table, 100, 1).splitlines()


def test_only_a_clear_effect_stops_a_test_early():
    rows = {"plain": ROW, "divided": ROW | {"expected": "none"}, "same": ROW | {"to": {"reliability": 0.3}}}
    table = judge_signs(read_signs(rows, "test"), 800, 1, fake_engine(-1.0))
    found = table.groupby("name", sort=False)[["pairs", "verdict"]].first().to_numpy().tolist()
    assert found == [[100, RIGHT], [800, DIVIDED], [800, NOTHING]]
    assert "3 of 9 tests stopped early, at p < 0.001" in signs_text(table, 800, 1)
    assert (looks(800), looks(RETEST_MULTIPLE * 800, 800), looks(60)) == (
        [100, 200, 400, 800],
        [800, 1600, 3200],
        [60],
    )


@pytest.mark.slow
def test_interim_analyses_keep_the_overall_significance_level():
    sizes, random = looks(800), np.random.default_rng(1)
    ends = [[gap[:size] for size in sizes] for gap in random.standard_normal((1000, 800))]
    # A 20% level needs few trials: 200 rejections are expected (standard error 13), or 400 without correction.
    assert 150 < sum(any(corrected_p(gap, 1, sizes) < 0.2 for gap in each) for each in ends) < 230


@pytest.mark.slow
def test_sequential_batches_give_the_same_differences_as_one_batch(monkeypatch):
    rows = {name: ROW | {"outcome": name, "expected": "none"} for name in OUTCOMES}
    chosen = [
        replace(sign, before=(sign.before[0], {"violator": "strongly"})) for sign in read_signs(rows, "test")
    ]
    whole = judge_signs(chosen, 16, 1, run_here)
    monkeypatch.setattr("analysis.evidence.signs.looks", lambda *_: [4, 8, 16])
    assert whole["difference"].ne(0).sum() > 6 and judge_signs(chosen, 16, 1, run_here).equals(whole)


OWN = """[mine]
framework = "multi-tier"
from = { verification.delay_hours = 24, violator = "strongly" }
to = { "verification.delay_hours" = 6, violator = "strongly" }
outcome = "violence"
expected = "none"
"""


@pytest.mark.slow
def test_a_file_saved_on_windows_is_judged_with_the_framework_beside_it(tmp_path):
    plan = (FILE.parents[2] / "environment/data/frameworks/multi-tier.toml").read_text("utf-8")
    (tmp_path / "own.toml").write_text(plan.replace('name = "multi-tier"', 'name = "own"'), "utf-8")
    file = tmp_path / "my signs.toml"
    file.write_text(OWN.replace("multi-tier", "own.toml"), "utf-16", newline="\r\n")
    done = ceasefire("validate", "--signs", str(file), "--runs", "4", "--workers", "1", "--format", "json")
    row, over_sets = json.loads(done.stdout)["tidy"]
    assert "calibrated" in over_sets["incentive"] and row["quantity"] == "difference"
    row = validate("directions", file, runs=4).table.iloc[0]
    assert (row["name"], row["change"], row["pairs"]) == ("mine", "verification.delay_hours 24 to 6", 4)


@pytest.mark.slow
def test_the_built_in_predictions_are_the_default(monkeypatch):
    assert load_signs(str(FILE)) == signs()
    monkeypatch.setattr("ceasefire.api.validate.signs", lambda: signs()[:1])
    done = ceasefire("validate", "--signs", "--runs", "2", "--workers", "1", "--format", "json")
    assert len({row["prediction"] for row in json.loads(done.stdout)["tidy"]}) == 1


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize(
    ("old", "new", "words"),
    [(OWN, "", "no prediction"), ("[mine]", "", "a table [NAME]"), ("[mine]", "[[mine]]", "a table [NAME]"),
     ("delay_hours =", "delay_hour =", "mean 'verification.delay_hours'"), ("= 6", "= -6", "mine.to: verification"),
     ("= 6", "= 24", "the same as from"), ("multi-tier", "multi-teir", "mean 'multi-tier'"),
     ('"violence"', '["violence"]', "mine.outcome"), ('"none"', '"none"\ndisputed = true', "a source in quotes"),
     ("to = {", "to = 6 # {", "settings like")],
)  # fmt: skip
def test_a_bad_file_gets_one_message(old, new, words, tmp_path):
    (tmp_path / "mine.toml").write_text(OWN.replace(old, new), "utf-8")
    done = ceasefire("validate", "--signs", str(tmp_path / "mine.toml"))
    (line,) = done.stderr.splitlines()
    assert done.exit_code == 2 and "mine.toml" in line and words in line


def run_here(tasks: Sequence[Task]) -> Iterator[Mapping[str, Any]]:
    return map(simulate_outcomes, tasks)


@pytest.mark.slow
def test_the_strongest_predictions_hold_in_a_few_runs():
    names = ("offence-favoured", "ukraine-more-capable-alone", "attack-costlier", "stronger-terms")
    table = judge_signs([sign for sign in signs() if sign.name in names], 140, 1, run_here)
    assert len(table) == 11
    assert set(table["verdict"][table["violator"] != "marginally"]) == {RIGHT}
    assert WRONG not in set(table["verdict"])


@pytest.mark.verification
def test_exactly_the_published_predictions_fail_at_full_size():
    """Use the 800 pairs of the published table, since most of its failures are too small to find with fewer."""
    published, found = (
        table.loc[table["verdict"] == WRONG, ["name", "violator"]].fillna("").to_numpy().tolist()
        for table in (
            pd.read_csv(ROOT / "docs/findings/estimates/signs.csv"),
            judge_signs(signs(), 800, 1, run_here),
        )
    )
    assert found == published


def test_a_prediction_may_set_the_incentive_by_its_plain_name():
    plain, stored = (
        read_signs({"one": ROW | {"to": settings}}, "test")[0]
        for settings in ({"incentive": "high"}, {"violator": "strongly"})
    )
    assert plain == stored and not plain.unknown()
