"""The PettingZoo and Gymnasium environments pass those libraries' checks, and are the game itself."""

from __future__ import annotations

import re

import numpy as np
import pytest
from gymnasium.utils.env_checker import check_env
from pettingzoo.test import api_test, seed_test

import ceasefire
from ceasefire import BadInput, CeasefireError
from game import seat_env
from game.seats import OPTIONS
from game.spaces import FEATURES
from tests.game.test_game import ATTACK, BUSY
from tests.support.command_line import ROOT, python

SEATS = ["russia", "ukraine", "coalition", "usa"]


def built_in_action(game: ceasefire.Game) -> int:
    return OPTIONS[game.decision.kind].index(game.copy().delegate())


@pytest.mark.filterwarnings("ignore::UserWarning")  # PettingZoo's advice on names and on dict observations
@pytest.mark.parametrize("seats", [SEATS, ["Germany"]])
def test_pettingzoo_accepts_the_environment(seats: list[str]) -> None:
    api_test(ceasefire.game.env(seats, **BUSY), num_cycles=60)
    seed_test(lambda: ceasefire.game.env(seats, **BUSY), num_cycles=40)


@pytest.mark.filterwarnings("error", "ignore:.*alternative render modes")
@pytest.mark.parametrize("seat", SEATS)
def test_gymnasium_accepts_the_environment(seat: str) -> None:
    check_env(ceasefire.game.SeatEnv(seat, render_mode="ansi", **BUSY))


def test_an_episode_is_the_ordinary_run_and_its_rewards_add_up_to_the_utility() -> None:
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
    assert total == pytest.approx(info["outcomes"]["utility_russia"]) and total != 0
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
    assert [*totals.values()] == pytest.approx(
        [outcomes["utility_russia"], outcomes["utility_ukraine"], partners, partners]
    )


def test_a_masked_action_changes_nothing() -> None:
    env, table = ceasefire.game.SeatEnv("Germany", **ATTACK), ceasefire.game.env("Germany", **ATTACK)
    first, _ = env.reset()
    table.reset()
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
    named = set(re.findall(r"`(\w+)`", (ROOT / "docs" / "game.md").read_text("utf-8")))
    assert {*FEATURES, *OPTIONS, *(option for options in OPTIONS.values() for option in options)} <= named


def test_the_environments_can_be_imported_in_every_way() -> None:
    python(
        "-c",
        "import ceasefire.game; from ceasefire.game import SeatEnv, env; assert ceasefire.game.env is env",
    )
    missing = "import sys, ceasefire; sys.modules['gymnasium'] = None; ceasefire.Game; ceasefire.game.SeatEnv"
    assert "needs the extra 'game'" in python("-c", missing, check=False).stderr
