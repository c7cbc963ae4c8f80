"""The PettingZoo and Gymnasium environments pass those libraries' checks, and are the game itself."""

from __future__ import annotations

import re

import gymnasium
import numpy as np
import pytest
from gymnasium.utils.env_checker import check_env
from gymnasium.wrappers import FilterObservation, FlattenObservation, RescaleObservation
from pettingzoo.test import api_test, render_test, seed_test

import ceasefire
from ceasefire import BadInput, CeasefireError
from ceasefire.game import seat_env
from ceasefire.game.seated_run import RATE_RUNS
from ceasefire.game.seats import OPTIONS
from ceasefire.game.spaces import CAPS, FEATURES
from experiments.compiled import results
from experiments.direct_runs.payoffs import built_in_rates, payoffs
from tests.game.test_game import ATTACK, BUSY
from tests.support.command_line import ROOT, python

ID = "ceasefire.game.seat_env:Ceasefire-v0"
SEATS = ["russia", "ukraine", "coalition", "usa"]


def built_in_action(game: ceasefire.Game) -> int:
    return OPTIONS[game.decision.kind].index(game.copy().delegate())


@pytest.mark.filterwarnings("ignore::UserWarning")  # PettingZoo's advice on names and on dict observations
@pytest.mark.parametrize("seats", [SEATS, ["Germany"]])
def test_pettingzoo_accepts_the_environment(seats: list[str]) -> None:
    api_test(ceasefire.game.env(seats, **BUSY), num_cycles=60)
    seed_test(lambda: ceasefire.game.env(seats, **BUSY), num_cycles=40)


@pytest.mark.filterwarnings("error")
@pytest.mark.parametrize("seat", SEATS)
def test_gymnasium_accepts_the_environment(seat: str) -> None:
    check_env(gymnasium.make(ID, seat=seat, render_mode="ansi", **BUSY).unwrapped)


def test_pettingzoo_accepts_the_render_modes() -> None:
    render_test(lambda render_mode: ceasefire.game.env(SEATS, render_mode, seed=1, **BUSY))


@pytest.mark.parametrize("name", ["SeatEnv", "env"])
def test_the_human_render_mode_prints_every_decision(name: str, capsys: pytest.CaptureFixture[str]) -> None:
    env = getattr(ceasefire.game, name)("russia", "human", seed=1, **BUSY)
    env.reset()
    env.step(0)
    assert re.findall(r"^Decision (\d)", capsys.readouterr().out, re.MULTILINE) == ["1", "2"]


def test_environments_without_a_seed_draw_one_that_repeats_their_episodes() -> None:
    seen, info = gymnasium.make_vec(ID, 3, days=20).reset()
    assert len({*info["seed"]}) == len({row.tobytes() for row in seen["observation"]}) == 3
    again = ceasefire.game.SeatEnv("russia", seed=info["seed"][2], days=20)
    assert np.array_equal(again.reset()[0]["observation"], seen["observation"][2])
    assert again.reset()[1]["seed"] == again.np_random_seed == info["seed"][2]
    tables = [ceasefire.game.env(days=20) for _ in range(2)]
    for table in tables:
        table.reset()
    assert len({table.last()[4]["seed"] for table in tables}) == 2


def test_a_vector_environment_reports_the_largest_seed() -> None:
    assert gymnasium.make_vec(ID, 1, days=20).reset(seed=2**64 - 1)[1]["seed"].tolist() == [2**64 - 1]


@pytest.mark.slow_cases(2)
@pytest.mark.parametrize("settings", [BUSY, ATTACK, {"days": 400, "standing_orders": True}])
def test_no_observation_is_changed_by_its_bounds(settings: dict) -> None:
    table, choices = ceasefire.game.env(SEATS, **settings), np.random.default_rng(1)
    for seed in range(2):
        table.reset(seed=seed)
        while decision := table.unwrapped.game.decision:
            seen = table.observe(decision.seat)
            assert table.observation_space(decision.seat).contains(seen)
            for name in {*decision.situation} & {*FEATURES} - {*CAPS}:
                exact = -1 if decision.situation[name] is None else float(decision.situation[name])
                assert seen["observation"][FEATURES.index(name)] == pytest.approx(exact, abs=1e-6), name
            legal = seen["action_mask"].nonzero()[0]
            table.step(choices.choice(legal) if seed % 2 else built_in_action(table.unwrapped.game))


def test_rescaling_maps_each_entry_by_its_own_range() -> None:
    vector = FlattenObservation(FilterObservation(gymnasium.make(ID, days=20), ["observation"]))
    rescaled = RescaleObservation(vector, np.float32(0), np.float32(1))
    seen = dict(zip(FEATURES, rescaled.reset(seed=1)[0], strict=True))
    assert (seen["is_opportunity"], seen["is_call"]) == (1, 0)
    assert seen["hours"] == pytest.approx(rescaled.unwrapped.game.decision.situation["hours"] / 8760)


def test_the_state_has_each_seats_latest_observation_and_whose_turn_it_is() -> None:
    table = ceasefire.game.env(SEATS, **BUSY)
    table.reset(seed=3)
    latest = np.zeros((len(SEATS), len(FEATURES)), np.float32)
    while decision := table.unwrapped.game.decision:
        latest[SEATS.index(decision.seat)] = table.observe(decision.seat)["observation"]
        turns = [seat == decision.seat for seat in SEATS]
        assert np.array_equal(table.state(), np.column_stack([latest, turns]).ravel())
        assert table.state_space.contains(table.state())
        table.step(built_in_action(table.unwrapped.game))
    assert latest.any(axis=1).sum() > 1 and not table.state().reshape(len(SEATS), -1)[:, -1].any()


def test_using_an_environment_before_its_reset_or_with_a_misspelt_option_is_refused() -> None:
    env, table = ceasefire.game.SeatEnv("russia", "ansi", days=5), ceasefire.game.env(days=5).unwrapped
    for use in (env.render, env.action_masks, lambda: env.step(0), table.render, table.state):
        with pytest.raises(CeasefireError, match="call reset"):
            use()
    for options in ({"replicaton": 7}, 7):
        with pytest.raises(BadInput, match="replication"):
            env.reset(options=options)


def ordinary_payoffs(game: ceasefire.Game) -> list[float]:
    """Return both sides' payoffs in a game's cease-fire, simulated without seats."""
    scenario = game.course.run.scenario
    [run] = results(scenario, game.seed, range(game.replication, game.replication + 1))
    return payoffs(scenario, run, built_in_rates(scenario, RATE_RUNS)).tolist()


def test_an_episode_is_the_ordinary_run_and_its_rewards_add_up_to_the_payoff() -> None:
    env, total, over = ceasefire.game.SeatEnv("russia", **BUSY), 0.0, False
    observation, _ = env.reset(seed=4, options={"replication": 9})
    while not over:
        situation, seen = (
            env.game.decision.situation,
            dict(zip(FEATURES, observation["observation"], strict=True)),
        )
        assert {*situation} - {"tiers"} <= {*FEATURES} and seen["hours"] == pytest.approx(situation["hours"])
        assert observation["action_mask"].sum() == env.action_masks().sum() == len(env.game.decision.options)
        observation, reward, over, _, info = env.step(built_in_action(env.game))
        total += reward
    assert info["outcomes"] == ceasefire.run(seed=4, replication=9, **BUSY).outcomes
    assert total == pytest.approx(ordinary_payoffs(env.game)[0]) and total != 0
    with pytest.raises(CeasefireError, match="call reset"):
        env.step(0)
    assert env.reset()[1] == {"seed": 4, "replication": 10}


def test_seats_observe_only_on_their_turn_and_each_gets_its_own_payoff() -> None:
    table, totals = ceasefire.game.env(SEATS, **BUSY | {"days": 20}), dict.fromkeys(SEATS, 0.0)
    table.reset(seed=3)
    game = table.unwrapped.game
    for seat in table.agent_iter():
        _, reward, over, _, info = table.last()
        totals[seat] += reward
        assert not any(table.observe(other)["observation"].any() for other in table.agents if other != seat)
        assert over or {*game.decision.situation} - {"tiers"} <= {*FEATURES}
        table.step(None if over else built_in_action(game))
    outcomes = info["outcomes"]
    partners = {"survived": 1, "direct_war": -1}.get(outcomes["ending"], -outcomes["war_after"])
    assert [*totals.values()] == pytest.approx([*ordinary_payoffs(game), partners, partners])


def test_a_masked_action_changes_nothing() -> None:
    env, table = ceasefire.game.SeatEnv("Germany", **ATTACK), ceasefire.game.env("Germany", **ATTACK)
    first, _ = env.reset(seed=1)
    table.reset(seed=1)
    assert first["action_mask"].tolist() == [1, 1, 0, 0, 0, 0]
    steps = [env.step(2) for _ in range(seat_env.MOST_MASKED)]
    assert np.array_equal(steps[0][0]["observation"], first["observation"])
    assert steps[0][1:] == (0.0, False, False, {"illegal_action": True}) and steps[-1][3]
    with pytest.raises(BadInput, match=r"the action mask allows: \[0, 1\]"):
        table.step(2)
    for action in (6, -1, 0.5, "support", None):
        with pytest.raises(BadInput, match="from 0 to 5"):
            env.step(action)
    assert env.game.choices == table.unwrapped.game.choices == ()


def test_the_manual_lists_every_observation_and_action() -> None:
    named = set(re.findall(r"`(\w+)`", (ROOT / "docs/how-to/take-a-seat.md").read_text("utf-8")))
    assert set(FEATURES) <= set(
        re.findall(r"``(\w+)``", (ROOT / "ceasefire/game/spaces.py").read_text("utf-8"))
    )
    assert {*OPTIONS, *(option for options in OPTIONS.values() for option in options)} <= named


@pytest.mark.long
def test_the_environments_can_be_imported_in_every_way() -> None:
    python(
        "-c",
        "import ceasefire.game; from ceasefire.game import SeatEnv, env; assert ceasefire.game.env is env",
    )
    missing = "import sys, ceasefire; sys.modules['gymnasium'] = None; ceasefire.Game; ceasefire.game.SeatEnv"
    assert "needs the extra 'game'" in python("-c", missing, check=False).stderr
