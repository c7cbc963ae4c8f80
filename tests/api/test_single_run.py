"""Seed, replication and settings identify one cease-fire wherever a single run is made."""

import copy
import json
import pickle

import pytest
from matplotlib.figure import Figure

import ceasefire
from agents.russia import Russia
from analysis.one_run.explanation import chance_of_holding, with_settings
from experiments import compiled
from experiments.compose import compose
from experiments.settings.scenario import resolve
from experiments.settings.violators import LOSS
from experiments.uncertainty.parameter_sets import ordered_draws, replication_scenario, set_index
from tests.support.command_line import printed

WHICH = {"seed": 3, "replication": 9, "days": 30}
WORDS = ("run", "--seed", "3", "--replication", "9", "--days", "30", "--set", "reliability=0.9")


@pytest.fixture(scope="module")
def collapsed():
    runs = (ceasefire.run("observe-only", days=60, replication=k, violator="strongly") for k in range(80))
    return next(run for run in runs if run.outcomes["ending"] == "collapse")


@pytest.mark.slow
@pytest.mark.parametrize("fixed", [False, True])
def test_every_entry_point_runs_and_names_the_same_parameter_set(fixed):
    scenario = resolve(settings={"reliability": 0.9}, days=30)
    drawn = replication_scenario(scenario, 3, 9)
    assert compiled.run(scenario, 3, 9)[0] != compiled.run(drawn, 3, 9)[0]
    rows, outcomes = compiled.run(scenario if fixed else drawn, 3, 9)
    index = None if fixed else set_index(3, 9)
    given = {**WHICH, "reliability": 0.9, "fixed_parameters": fixed}

    for engine in ("compiled", "mesa"):
        run = ceasefire.run(engine=engine, **given)
        assert (run.rows, run.outcomes, run.parameter_set) == (rows, outcomes, index)
    for model in (ceasefire.build(**given), ceasefire.CeasefireModel(**given)):
        assert (model.run(), model.log, model.parameter_set) == (outcomes, rows, index)
        assert model.datacollector.model_vars.get("parameter_set", [None])[-1] == index
    words = (*WORDS, *(["--fixed-parameters"] if fixed else []))
    said = json.loads(printed(*words, "--format", "json"))
    assert (said["outcomes"], said["parameter_set"]) == (outcomes, index)
    name = "fixed parameters" if fixed else f"parameter set {index}"
    for text in (printed(*words), printed(*words, "--events"), repr(run)):
        assert f"{name} (Russia's incentive" in " ".join(text.split())


def test_a_scenario_object_runs_the_parameters_that_it_has():
    scenario = resolve(days=1)
    for model in (compose(scenario, 3), ceasefire.CeasefireModel(scenario, seed=3)):
        model.reset_rng(4)
        assert model.parameter_set is None and model.world.p == scenario.world.p
    assert compose(replication_scenario(scenario, 2, 0), 3).parameter_set == set_index(2, 0)


def test_a_setting_wins_over_the_parameter_set():
    values = ceasefire.run(settings={LOSS: 2.5}, days=1).scenario.values
    assert values[LOSS] == 2.5 and values["truce.restraint"] != resolve().values["truce.restraint"]
    assert ceasefire.run(violator="calibrated", days=1).scenario == ceasefire.run(days=1).scenario


@pytest.mark.slow
def test_a_new_seed_before_the_first_step_draws_its_set_also_in_a_copy():
    expected = ceasefire.build(seed=2, days=10)
    outcomes, first = expected.run(), ceasefire.build(seed=1, days=10)
    for model in (copy.deepcopy(first), pickle.loads(pickle.dumps(first)), first):
        model.reset_rng(2)
        assert (model.parameter_set, len(model.agents)) == (set_index(2, 0), len(expected.agents))
        assert model.run() == outcomes and model.log == expected.log


@pytest.mark.slow
def test_the_comparison_and_the_reruns_keep_the_parameter_set(collapsed):
    drawn = {key: collapsed.scenario.values[key] for key in ordered_draws()[0]}
    changed = [rerun.change.applied(collapsed.scenario) for rerun in collapsed.explanation.reruns]
    assert changed
    for scenario in (collapsed.comparison.scenario, *changed):
        assert drawn.items() <= scenario.values.items() and scenario.parameter_set == collapsed.parameter_set
    chance = chance_of_holding(collapsed.history, collapsed.explanation)
    assert chance.startswith(f"Given parameter set {collapsed.parameter_set} alone")


def test_a_change_and_a_draw_can_be_applied_in_either_order():
    change = {"verification.delay_hours": 6}
    first = with_settings(replication_scenario(resolve(), 1, 7), change)
    assert first == replication_scenario(with_settings(resolve(), change), 1, 7)


@pytest.mark.slow
def test_a_run_prints_tabulates_and_plots_its_ending(collapsed):
    day, table = int(collapsed.outcomes["days_survived"]), collapsed.summary()
    assert f"collapsed on day {day}" in repr(collapsed) and "Nobody was bound" in collapsed._repr_html_()
    plan = ceasefire.run(days=60, replication=collapsed.replication, violator="strongly")
    assert table["days_survived"][:2].tolist() == [run.outcomes["days_survived"] for run in (collapsed, plan)]
    ax = Figure().subplots()
    assert collapsed.plot(ax) is ax and f"day {day}" in ax.get_title("left")
    assert sum(len(line.get_xdata()) for line in ax.lines) == len(collapsed.history.violations) > 0


def test_an_agent_class_is_a_keyword_as_in_the_mesa_model():
    class Dove(Russia):
        def at_opportunity(self, situation):
            return 0

    given = {"days": 60, "violator": "strongly"}
    dove = ceasefire.run(russia=Dove, **given).outcomes
    assert dove == ceasefire.CeasefireModel(russia=Dove, **given).run() != ceasefire.run(**given).outcomes


def test_errors_name_the_argument_and_not_a_flag():
    for given, start in (({"reliabilty": 0.5}, "reliabilty: "), ({"days": -1}, "scenario.days: ")):
        with pytest.raises(ceasefire.BadInput, match=f"^{start}") as caught:
            ceasefire.run(**given)
        assert "--" not in str(caught.value)
