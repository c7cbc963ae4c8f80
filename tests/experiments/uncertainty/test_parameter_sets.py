"""Which calibrated parameter set a replication uses, and what settings do to it."""

from __future__ import annotations

from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import numpy as np
import pytest

from environment.frameworks.names import UKRAINE_ACTS
from environment.parameters import defaults
from experiments.designs.design import FULL, OBSERVE_ONLY, replay
from experiments.designs.study import load_study, parse_study, stored_study
from experiments.designs.toml_text import study_toml
from experiments.settings.scenario import resolve, without_partners
from experiments.settings.violators import LOSS
from experiments.sweep import compare_study, design_of
from experiments.uncertainty.parameter_sets import (
    blocks,
    calibrated_digest,
    fixed_keys,
    ordered_draws,
    replication_scenario,
    set_index,
)

RESTRAINT = "truce.restraint"


def test_four_replications_share_a_set_and_more_runs_add_more_sets() -> None:
    sets = np.array([set_index(7, replication) for replication in range(2000)]).reshape(500, 4)
    assert (sets == sets[:, :1]).all()
    assert sorted(sets[:, 0]) == list(range(500))
    assert [*blocks(range(2, 11))] == [range(2, 4), range(4, 8), range(8, 11)]


def test_a_loop_over_seeds_visits_every_set_and_seed_1_starts_at_the_median() -> None:
    assert sorted(set_index(seed, 0) for seed in range(500)) == list(range(500))
    losses = [draw[LOSS] for draw in ordered_draws()]
    assert np.mean(np.array(losses) < losses[set_index(1, 0)]) == pytest.approx(0.5, abs=0.005)
    assert 0 <= set_index(2**64 - 1, 2**32 - 1) < 500


def test_default_studies_with_consecutive_seeds_share_no_set() -> None:
    first, second = ({set_index(seed, replication) for replication in range(400)} for seed in (1, 2))
    assert len(first) == 100 and not first & second


def test_a_setting_keeps_its_value_and_so_do_the_other_parameters() -> None:
    usual = defaults()[LOSS]
    free, pinned = (replication_scenario(resolve(settings=own), 1, 40) for own in ({}, {LOSS: usual}))
    assert free.values[LOSS] == ordered_draws()[free.parameter_set][LOSS] != usual
    assert pinned.values[LOSS] == usual
    assert pinned.values[RESTRAINT] == free.values[RESTRAINT] != defaults()[RESTRAINT]
    assert calibrated_digest(resolve()) != calibrated_digest(resolve(settings={LOSS: usual}))


def test_a_scenario_file_that_states_a_default_value_keeps_it() -> None:
    scenario = resolve(scenario={"name": "mine", "set": {RESTRAINT: defaults()[RESTRAINT]}})
    assert fixed_keys(scenario) == fixed_keys(without_partners(scenario)) == [RESTRAINT]


@pytest.mark.slow
def test_compare_and_the_main_study_have_the_same_baselines() -> None:
    def baselines(study: object) -> dict[str, list[str]]:
        groups = design_of(study).groups
        return {
            arm: [g.recipe.digest for g in groups if g.arm == arm] for arm in (OBSERVE_ONLY, UKRAINE_ACTS)
        }

    expected = baselines(load_study("reliability"))
    assert [*map(len, expected.values())] == [1, 1]
    assert baselines(compare_study(["multi-tier"])) == expected
    assert baselines(compare_study(["none", "article-5", "multi-tier"])) == expected


def test_a_parameter_that_reaches_the_baselines_gives_each_point_its_own() -> None:
    study = parse_study(
        {"parameters": {"verification.delay_hours": [6, 24], "reliability": [0.2, 0.8]}}, "test"
    )
    alone = [group for group in design_of(study).groups if group.arm == UKRAINE_ACTS]
    assert [(group.points, group.settings) for group in alone] == [
        ((0, 1), {"verification.delay_hours": 6}),
        ((2, 3), {"verification.delay_hours": 24}),
    ]


@pytest.mark.parametrize("fixed", [False, True])
def test_the_replay_command_says_which_kind_of_run_it_is(fixed: bool) -> None:
    study = parse_study({"parameters": {"reliability": [0.5]}, "fixed_parameters": fixed}, "test")
    group = next(group for group in design_of(study).groups if group.arm == FULL)
    assert group.recipe.calibrated is not fixed
    assert ("--fixed-parameters" in replay(study, group, 1)) is fixed


def test_a_study_stored_by_an_earlier_model_version_means_fixed_parameters(tmp_path: Path) -> None:
    text = study_toml(parse_study({"parameters": {"reliability": [0.5]}, "seed": 1}, "test"))
    file = tmp_path / "study.toml"
    for stored, fixed in ((text, False), (text.replace("fixed_parameters = false\n", ""), True)):
        file.write_text(stored, "utf-8")
        assert stored_study(tmp_path).fixed_parameters is load_study(file).fixed_parameters is fixed
    file.write_text("parameters.reliability = [0.5]\n", "utf-8")
    assert (load_study(file).fixed_parameters, load_study(file).runs) == (False, 400)


def test_another_thread_does_not_discard_the_set_up_of_a_scenario():
    scenario = resolve()
    first = replication_scenario(scenario, 1, 0)
    with ThreadPoolExecutor(1) as pool:
        pool.submit(replication_scenario, resolve("snapback"), 1, 0).result()
    assert replication_scenario(scenario, 1, 1) is first
