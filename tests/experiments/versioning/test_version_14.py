"""The setting ``model_version=14``: its defaults and ranges, what it stores, and the tools that use it."""

import json

import pyarrow.parquet as pq
import pytest

import ceasefire
from analysis.answers.caveats import scenario_assumptions
from analysis.wording import limits
from ceasefire.game import crises
from ceasefire.game.treaties import Doctrine, Regime, checked_treaty
from ceasefire.solvers.games.ceasefire_parameters import case_parameters
from environment.errors import BadInput
from environment.frameworks.framework import caveats
from environment.parameters import RULES_OF_14, SWITCHES, defaults, schema
from experiments import compiled
from experiments.designs.sampling import Sample, _ranges, draw, read_sample
from experiments.settings.reduced import reduced, unreduced
from experiments.settings.scenario import resolve, without_partners
from experiments.settings.table import all_settings
from experiments.talks.memory import Memory
from experiments.uncertainty.parameter_sets import ordered_draws, set_index
from experiments.versioning import probe
from experiments.versioning.earlier_versions import selected_version, version_defaults
from tests.support.assumptions import assumption

OF_13, OF_14 = {"model_version": 13}, {"model_version": 14}
VERSION = selected_version(OF_14)
"""The version as scenarios state it."""


def test_version_14_changes_one_switch_and_four_defaults():
    then, now = (resolve(settings=version).values for version in (OF_13, OF_14))
    assert {key: value for key, value in now.items() if then[key] != value} == {
        RULES_OF_14: 1,
        "army_exponent": 0.5,
        "beliefs.spillover": 1.0,
        "response.preagreed_mean_hours": 30.0,
        "tripwire.in_war": 1,
    }
    assert ordered_draws(VERSION) == ordered_draws(13) == ordered_draws()
    assert set_index(3, 9, VERSION) == set_index(3, 9, 13) == set_index(3, 9)


@pytest.mark.slow
def test_version_13_keeps_its_probe_digest():
    assert probe.outcomes_digest(probe.probe_outcomes(13), 13) == "d33660b6b2711066"


@pytest.mark.parametrize("version", [{}, OF_13, OF_14])
def test_users_neither_see_nor_set_the_switch(version):
    assert RULES_OF_14 not in {*schema(), *(setting.key for setting in all_settings())}
    assert RULES_OF_14 not in resolve(settings=version).canonical()["parameters"]
    with pytest.raises(BadInput, match="a parameter of a scenario"):
        resolve(settings=version | {RULES_OF_14: 1})


def test_the_same_values_have_another_digest_under_the_rules_of_14():
    new = resolve(settings=OF_14)
    same_values = {key: value for key, value in new.values.items() if key not in SWITCHES}
    assert resolve(settings=OF_13 | same_values).digest() != new.digest()


def test_a_force_on_the_line_can_still_be_kept_out_of_a_war():
    assert resolve(settings=OF_14 | {"tripwire.in_war": 0}).world.p.tripwire_in_war == 0


def test_the_rules_of_version_12_imply_no_reputation_in_any_case():
    earlier = resolve(settings=OF_14 | {"response.by_measure": 0})
    for scenario in (earlier, without_partners(earlier)):
        assert scenario.values["beliefs.spillover"] == 0 and not scenario.world.judges_each_call
    with pytest.raises(BadInput, match="which have no reputation"):
        resolve(settings=OF_14 | {"response.by_measure": 0, "beliefs.spillover": 1})


# Ranges


@pytest.mark.parametrize("version", [13, None], ids=["13", "current"])
def test_every_default_lies_in_its_range(version):
    usual = version_defaults(version, defaults())
    current = {key: (spec.low, spec.high) for key, spec in schema().items() if spec.plausible_range}
    ranges = _ranges(version) if version else current
    is_set = [key for key in ranges if usual[key] != schema()[key].unset]
    assert [key for key in is_set if not ranges[key][0] <= usual[key] <= ranges[key][1]] == []


def test_only_measures_that_exchange_fire_have_a_war_weight_anywhere_in_their_range():
    usual, ranges = version_defaults(VERSION, defaults()), _ranges(VERSION)
    for key in usual:
        if key.startswith("measures.") and key.endswith(".kinetic"):
            weight = key.replace("kinetic", "war_weight")
            assert usual[key] or (usual[weight] == 0 and weight not in ranges), key
    assert not any(key.endswith(".kinetic") for key in ranges)


def test_an_attack_cannot_succeed_before_the_last_tier_is_expected():
    plan = resolve(settings=OF_14).world
    arrival = plan.framework.tiers[-1].opens_hours.value + sum(plan.delay(2, plan.usa))
    assert _ranges(VERSION)["endings.collapse_hours"][0] > arrival == 108


def arrival_hours(point, preparation):
    return sum(point[f"response.{preparation}_{part}_hours"] for part in ("minimum", "mean"))


@pytest.mark.slow
def test_no_sampled_ad_hoc_response_is_faster_than_a_pre_agreed_one():
    keys = [key for key in schema() if key.startswith(("response.preagreed_", "response.adhoc_"))]
    sample = Sample(
        **read_sample({"method": "latin-hypercube", "size": 200, "keys": keys}, "a test", VERSION)
    )
    then, now = draw(sample, 13).points, draw(sample, VERSION).points
    assert any(arrival_hours(point, "adhoc") < arrival_hours(point, "preagreed") for point in then)
    for before, point in zip(then, now, strict=True):
        assert arrival_hours(point, "adhoc") >= arrival_hours(point, "preagreed") - 1e-9
        assert arrival_hours(point, "preagreed") == arrival_hours(before, "preagreed")
        assert all(low <= point[key] <= high for key, (low, high) in sample.keys.items())


# Notes


def notes_on(settings, framework="multi-tier"):
    scenario = resolve(framework, settings=settings)
    return [
        *limits.scenario_warnings(scenario),
        *caveats([scenario.framework.name]),
        *scenario_assumptions(scenario),
    ]


@pytest.mark.parametrize(
    ("note", "framework", "settings"),
    [
        (assumption("expected_war_response"), "multi-tier", {"response.to_war": 0}),
        (assumption("unforeseen_us_signature"), "multi-tier", {"us_signature_day": 90}),
        (limits.FORCE_ON_LINE, "forward-tripwire", {}),
        (assumption("army_only_halts"), "multi-tier", {"army": 600_000}),
        (*caveats(["article-5"]), "article-5", {}),
    ],
    ids=["war", "signature", "line", "army", "article-5"],
)
def test_a_note_on_a_mended_rule_is_given_only_for_earlier_versions(note, framework, settings):
    assert note in notes_on(OF_13 | settings, framework)
    assert note not in notes_on(OF_14 | settings, framework)


def test_a_late_us_signature_says_that_russia_foresees_it():
    late = {"us_signature_day": 90}
    assert assumption("foreseen_us_signature") in notes_on(OF_14 | late)
    assert assumption("foreseen_us_signature") not in notes_on(OF_13 | late)


# What is stored


@pytest.mark.slow
def test_a_folder_states_version_14_and_has_no_caveat_on_article_5(tmp_path):
    results = ceasefire.compare(
        "plan", "article-5", settings=OF_14, runs=8, days=30, workers=1, out=tmp_path / "runs", figures=False
    )
    folder = results.folder
    assert json.loads((folder / "provenance.json").read_text("utf-8"))["semantics"] == 14
    stamps = {pq.read_schema(shard).metadata[b"semantics"] for shard in folder.rglob("*.parquet")}
    assert stamps == {b"14"}
    reopened = ceasefire.Results(folder)
    assert "model version 14" in reopened.made_by and "lacks Ukraine's" not in str(reopened)


@pytest.mark.slow
@pytest.mark.parametrize("seat", ["russia", "usa", "coalition"])
def test_a_seat_learns_as_a_run_does_and_its_record_states_version_14(seat):
    settings = OF_14 | {"believed_reliability": 0.9, "reliability": 0.1, "incentive": "high"}
    game = ceasefire.Game(seat, settings=settings, days=120, seed=3, replication=0)
    while game.decision:
        game.delegate()
    run = ceasefire.run(settings=settings, days=120, seed=3, replication=0)
    without_learning = ceasefire.run(
        settings=settings | {"beliefs.spillover": 0}, days=120, seed=3, replication=0
    )
    assert game.outcomes["violence"] == run.outcomes["violence"] != without_learning.outcomes["violence"]
    assert game.record()["model_version"] == 14
    assert ceasefire.Game.load(game.record()).outcomes == game.outcomes


# Talks, the exercise and the solvers


def test_talks_carry_the_reputation_unfaded_in_place_of_the_partners_counts():
    scenario = resolve(settings=OF_14 | {"reliability": 0.1, "believed_reliability": 0.9}, days=120)
    _, outcomes = compiled.run(scenario, 3, 0)
    memory = Memory()
    for _ in range(2):
        memory.learn(scenario, outcomes, code=0, ended=0)
    believed = memory.believed()
    memory.fade(10**12)
    carried = memory.settings()
    assert carried["carried.due"] == 2 * outcomes["partners_due"] > 2 * outcomes["partners_came"]
    assert not any(key in carried for key in ("carried.failed.tier_2", "carried.kept.tier_2"))
    assert memory.believed() == believed < sum(memory.forecasts) / len(memory.forecasts)


@pytest.mark.slow
def test_in_the_exercise_a_broken_promise_costs_the_partners_their_reputation():
    regime = Regime(checked_treaty("zone", "rear", "uncapped", "phased"), Doctrine("force", "force"))
    game = crises.start(regime, 26, crises.picked_replication(26, 1, 14), 14)
    while game.decision:
        game.choose("decline")
    assert regime.scenario(14).values["beliefs.spillover"] == 1
    assert game.outcomes["partners_due"] > game.outcomes["partners_came"]
    assert game.record()["model_version"] == 14
    assert ceasefire.Game.load(game.record()).outcomes == game.outcomes


@pytest.mark.long
def test_the_talks_of_the_exercise_state_version_14():
    talks = ceasefire.TalksGame(26, model_version=14)
    talks.propose("zone", "rear", "uncapped", "phased")
    assert talks.record()["model_version"] == 14
    assert ceasefire.TalksGame.load(talks.record()).record() == talks.record()


def test_the_solvers_switch_learning_off_and_refuse_to_switch_it_on():
    assert reduced(settings=OF_14).values["beliefs.spillover"] == 0
    assert unreduced(settings=OF_14).values["beliefs.spillover"] == 0
    learning = OF_14 | {"beliefs.spillover": 1}
    for solver in (lambda: reduced(settings=learning), lambda: case_parameters(resolve(settings=learning))):
        with pytest.raises(BadInput, match="spillover: got 1; allowed: only 0, because"):
            solver()


@pytest.mark.long
def test_solve_says_that_it_switches_learning_off():
    coarse = {"opportunities.value_points": 1, "readiness.initial": 1, "readiness.wear": 0}
    coarse["cohesion.fatigue_highest"] = 0
    assert case_parameters(resolve(settings=OF_14))
    result = ceasefire.solve("article-5", runs=0, settings=OF_14 | coarse)
    assert "Learning is switched off" in " ".join(str(result).split())
    assert "lacks Ukraine's" not in str(result)
