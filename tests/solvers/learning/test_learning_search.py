"""`ceasefire.learn` and ``ceasefire learn``: the search, its verdict, and what is printed and stored."""

from __future__ import annotations

import json
from dataclasses import replace

import pandas as pd
import pytest
from matplotlib.figure import Figure

import ceasefire
from ceasefire.solvers.learning import search
from ceasefire.solvers.learning.pipeline import ARMS, BOTH
from ceasefire.solvers.learning.result import LearningResult
from experiments.settings.scenario import resolve
from tests.support.command_line import printed

CARELESS = {"scenario.days": 20, "choice.precision_russia": 0.02}
"""A Russia that chooses almost at random, so that even a short search improves on it."""


@pytest.fixture(scope="module")
def learned():
    with pytest.MonkeyPatch.context() as patched:
        patched.setattr(search, "SETS", 1)
        return ceasefire.learn(generations=3, runs=80, workers=1, settings=CARELESS)


def test_a_search_beats_a_careless_russia_on_fresh_runs(learned):
    assert learned.policies["succeeded"].all()
    assert "Every learned policy gains significantly more" in " ".join(str(learned).split())
    assert "failed" not in str(learned)


def test_differences_are_those_of_the_levels(learned):
    def value(russia, arm="framework", baseline=""):
        return learned.row("payoff", russia, arm, baseline).value

    gain = value("learned") - value("built-in")
    assert value("learned", baseline="built-in") == pytest.approx(gain)
    assert learned.policies.set_index(["russia", "arm"])["gain"]["learned", "framework"] == pytest.approx(
        gain
    )
    added = [value(russia) - value(russia, "Ukraine alone") for russia in ("learned", "built-in")]
    assert value("learned", baseline="Ukraine alone") == pytest.approx(added[0])
    assert value("learned", baseline=BOTH) == pytest.approx(added[0] - added[1])


def test_a_tie_between_the_two_learned_policies_is_reported(learned):
    def with_edge(low):
        edge = learned.estimates["baseline"] == "learned"
        return replace(
            learned, estimates=learned.estimates.assign(low=learned.estimates["low"].mask(edge, low))
        )

    edge = learned.row("payoff-with-war", "war-pays", baseline="learned").value
    first, second = (learned.row("payoff-with-war", russia).value for russia in ("learned", "war-pays"))
    assert edge == pytest.approx(second - first)
    assert with_edge(-1.0).tied() == [*ARMS]
    assert with_edge(1.0).tied() == []


def test_the_profile_compares_each_weight_on_a_collapse_with_the_best(learned):
    profile = learned.profile().set_index(["quantity", "arm", "collapse"])["estimate"]
    for arm in ARMS:
        paid = profile["payoff", arm]
        assert learned.row("payoff", "best-weight", arm).value == paid.max()
        expected = 1 - paid / paid.max() if paid.max() > 0 else paid * float("nan")
        assert [*profile["shortfall", arm]] == pytest.approx([*expected], nan_ok=True)
    assert profile["attacks", "monitoring only", -400] < profile["attacks", "monitoring only", 400]
    assert profile["shortfall"].max() > 0


def test_the_credit_is_the_same_whatever_russia_learns(learned):
    untrained = ceasefire.learn(generations=0, runs=80, workers=1, settings=CARELESS)
    assert untrained.row("payoff", "collapse-0") == learned.row("payoff", "built-in")
    rates = learned.policies.set_index(["russia", "arm"])["war_value"]
    assert {*rates["war-pays"]} == {rates["learned", "monitoring only"]} != {rates["learned", "framework"]}


def test_model_version_9_maximises_the_utility(monkeypatch):
    monkeypatch.setattr(search, "policy_at", lambda _: search.Policy(precision=100.0))
    result = ceasefire.learn(generations=0, runs=80, workers=1, settings=CARELESS, model_version=9)
    assert result.policies["gain"][2] == result.row("utility", "learned", baseline="built-in").value > 0
    assert result.profile().empty and "poorly" in str(result)


def test_a_stored_result_prints_and_plots_the_same(learned, tmp_path):
    learned.save(tmp_path)
    stored = LearningResult.load(tmp_path)
    assert str(stored) == str(learned)
    pd.testing.assert_frame_equal(stored.summary(), learned.summary())
    last = stored.plot(Figure().subplots()).lines[-1].get_xdata()[0]
    assert last == pytest.approx(100 * learned.row("holds", "war-pays").value)


def test_a_weak_search_is_reported_as_failed(tmp_path):
    words = ["learn", "--generations", "0", "--runs", "40", "--workers", "1", "--set", "scenario.days=20"]
    text = " ".join(printed(*words, "--out", str(tmp_path)).split())
    assert "The search failed against monitoring only, Ukraine alone and the plan (learned)" in text
    assert "learned one" not in text
    assert LearningResult.load(tmp_path).failed("war-pays") == [*ARMS]
    assert not LearningResult.load(tmp_path).policies["succeeded"].any()
    assert "learned one" not in json.loads(printed(*words, "--format", "json"))["answer"]


@pytest.mark.long
def test_a_search_that_makes_russia_worse_off_is_reported_as_failed(monkeypatch):
    monkeypatch.setattr(search, "policy_at", lambda _: search.Policy(precision=0.001))
    result = ceasefire.learn(generations=0, runs=80, days=20, workers=1)
    assert (result.policies["gain_high"] < 0).all() and result.failed("learned") == [*ARMS]


def test_a_generation_shares_its_random_numbers_and_none_with_the_evaluation(monkeypatch):
    simulate, asked = search.results_of, []

    def watched(records, seed, replications):
        asked.append((seed, replications))
        return simulate(records, seed, replications)

    monkeypatch.setattr(search, "results_of", watched)
    monkeypatch.setattr(search, "SETS", 1)
    task = search.Search(resolve(days=5), search.Objective(), 2, 1)
    policy = search.optimise(task)
    (first,), (second,) = {*asked[: search.POPULATION]}, {*asked[search.POPULATION :]}
    assert task.seed not in (first[0], second[0]) and {*first[1]}.isdisjoint(second[1])
    assert search.optimise(task) == policy


@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        ({"runs": 1}, "^runs: "),
        ({"generations": -1}, "^generations: "),
        ({"framework": "ukraine-acts"}, "^framework: .*calls on partners"),
        ({"russia": "persist"}, "^rules.russia: .*weighs its options"),
        ({"reliabilty": 0.5}, "did you mean 'reliability'"),
    ],
)
def test_bad_input_is_refused_before_the_search(arguments, message):
    with pytest.raises(ceasefire.BadInput, match=message):
        ceasefire.learn(**arguments)
