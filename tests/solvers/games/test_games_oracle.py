"""Compare the game solvers with Gambit (GPL), which reads the exported ``.efg`` files.

Gambit is imported only inside the tests, so it is needed only for the group "oracle". Without it they fail.
"""

from __future__ import annotations

from functools import cache
from pathlib import Path
from typing import Any

import numpy as np
import pytest

from ceasefire.solvers.games.backward import subgame_perfect
from ceasefire.solvers.games.bimatrix import equilibria
from ceasefire.solvers.games.ceasefire_game import ceasefire_game
from ceasefire.solvers.games.ceasefire_parameters import case_parameters
from ceasefire.solvers.games.flat import Flat, Floats, flatten
from ceasefire.solvers.games.gambit import efg
from ceasefire.solvers.games.profiles import action_values, expected, incentives, responding
from ceasefire.solvers.games.tree import Game
from experiments.settings.scenario import resolve
from tests.solvers.games import game_trees as trees
from tests.solvers.games.game_normal_form import normal_form
from tests.solvers.games.game_references import observed_tree
from tests.solvers.games.game_zero_sum import zero_sum
from tests.support.logit import logit_equilibrium

pytestmark = pytest.mark.oracle

LEADER, FOLLOWER = np.array([[5.0, 3.0], [6.0, 4.0]]), np.array([[2.0, 1.0], [3.0, 4.0]])


@cache
def ceasefire(belief: float, levels: tuple[int, ...] = (5,)) -> Game:
    """Return the cease-fire game under the plan."""
    return ceasefire_game(case_parameters(resolve("multi-tier"), levels=levels), belief)


GAMES = {
    "inspection": lambda: trees.inspection(**trees.INSPECTION),
    "crisis": lambda: trees.signorino(0.0, 1.0, -1.0, -1.0, 0.0),
    "kuhn": trees.kuhn,
    "bagwell": lambda: observed_tree(LEADER, FOLLOWER, 0.01),
    "reputation": lambda: trees.chain_store(3, 0.1, 0.5),
    "attribution": lambda: trees.attribution(
        (0.2, 0.8), (0.3, 0.7), (0.5, 0.3),
        {"0": {"0": 0.8, "1": 0.1, "2": 0.1}, "1": {"0": 0.2, "1": 0.7, "2": 0.1}, "2": {"0": 0.7, "1": 0.1, "2": 0.2}},
    ),
    "cease-fire": lambda: ceasefire(0.0),
    "cease-fire, in doubt": lambda: ceasefire(0.45),
    "cease-fire, two levels": lambda: ceasefire(0.45, (4, 5)),
}  # fmt: skip


def theirs(game: Game, folder: Path) -> Any:
    """Export a game and return it as Gambit reads it."""
    import pygambit

    path = folder / "game.efg"
    path.write_text(efg(game), encoding="utf-8")
    return pygambit.read_efg(path)


def vector(flat: Flat, profile: Any) -> Floats:
    """Convert a Gambit strategy profile to a vector over sequences."""
    found = flat.uniform()
    for number, player in enumerate(flat.game.players):
        mine = [s for s in flat.sets if s.player == number]
        for each, (_, odds) in zip(mine, profile[player], strict=True):
            found[each.span] = [float(odds[action]) for action in each.actions]
    return found


def paid(flat: Flat, profile: Any) -> list[float]:
    """Return each player's payoff under a Gambit strategy profile."""
    return [float(profile.payoffs[player]) for player in flat.game.players]


def nested(flat: Flat, behaviour: Floats) -> list[list[list[float]]]:
    """Convert a strategy vector to the nested lists that Gambit expects."""
    return [
        [behaviour[s.span].tolist() for s in flat.sets if s.player == number]
        for number in range(flat.players)
    ]


@pytest.mark.parametrize("name", GAMES)
def test_payoffs_and_regrets_of_random_profiles_match_gambit(name, tmp_path):
    flat = flatten(GAMES[name]())
    game = theirs(flat.game, tmp_path)
    rng = np.random.default_rng(1)
    for _ in range(3):
        behaviour = flat.uniform()
        for each in flat.sets:
            behaviour[each.span] = rng.dirichlet(np.ones(len(each.actions)))
        profile = game.mixed_behavior_profile(nested(flat, behaviour), rational=False)
        assert paid(flat, profile) == pytest.approx(expected(flat, behaviour).tolist(), rel=1e-10, abs=1e-10)
        assert profile.max_regret() == pytest.approx(
            float(incentives(flat, behaviour).max()), rel=1e-8, abs=1e-10
        )


@pytest.mark.parametrize(
    ("name", "precision"),
    [
        *(("crisis", x) for x in (0.5, 2.0, 20.0)),
        *(("inspection", x) for x in (0.5, 4.0)),
        *(("kuhn", x) for x in (1.0, 10.0, 50.0)),
        *(("bagwell", x) for x in (1.0, 10.0)),
        *(("reputation", x) for x in (1.0, 10.0)),
        ("attribution", 5.0),
        *(("cease-fire, in doubt", x) for x in (0.05, 0.5)),
        *(("cease-fire", x) for x in (0.05, 0.5)),
    ],
)
def test_logit_equilibria_are_the_same_action_by_action(name, precision, tmp_path):
    import pygambit

    flat = flatten(GAMES[name]())
    (found,) = pygambit.qre.logit_solve_lambda(theirs(flat.game, tmp_path), [precision])
    ours = logit_equilibrium(flat, precision).behaviour
    assert ours == pytest.approx(vector(flat, found.profile), abs=2e-6)


@pytest.mark.parametrize("n", [(2, 1), (4, 1), (4, 2), (5, 2)])
def test_values_of_recursive_inspection_are_the_same_exactly(n, tmp_path):
    import pygambit

    game = trees.dresher(*n, 1.0, 1.0)
    exact = pygambit.nash.lp_solve(theirs(game, tmp_path), rational=True).equilibrium.payoffs["Violator"]
    assert zero_sum(flatten(game)).value == pytest.approx(float(exact), abs=1e-12)


def test_kuhn_s_poker_is_worth_minus_one_eighteenth_to_both_solvers(tmp_path):
    import pygambit

    solved = pygambit.nash.lp_solve(theirs(trees.kuhn(), tmp_path), rational=True).equilibrium
    assert str(solved.payoffs["First"]) == "-1/18"
    assert zero_sum(flatten(trees.kuhn())).value == pytest.approx(-1 / 18, abs=1e-12)


def test_gambit_confirms_the_solution_of_leduc_poker(tmp_path):
    """No regret and the published value. (Gambit's own linear programme in floating point does not solve this one.)"""
    flat = flatten(trees.leduc())
    ours = zero_sum(flat)
    profile = theirs(flat.game, tmp_path).mixed_behavior_profile(nested(flat, ours.behaviour), rational=False)
    assert profile.max_regret() == pytest.approx(0.0, abs=1e-9)
    assert paid(flat, profile) == pytest.approx([ours.value, -ours.value], abs=1e-9)
    assert ours.value == pytest.approx(-0.0856064, abs=1e-7)


@pytest.mark.parametrize("name", ["inspection", "bagwell", "crisis"])
def test_all_equilibria_give_the_same_payoffs(name, tmp_path):
    """Gambit enumerates exactly, on the reduced normal form of the file."""
    import pygambit

    flat = flatten(GAMES[name]())
    found = pygambit.nash.enummixed_solve(theirs(flat.game, tmp_path), rational=True).equilibria
    form = normal_form(flat)
    mine = sorted(e.payoffs for e in equilibria(form.a, form.b))
    others = sorted(tuple(paid(flat, e)) for e in found)
    assert len(mine) == len(others)
    assert np.array(mine) == pytest.approx(np.array(others), abs=1e-9)


@pytest.mark.parametrize("levels", [(5,), (4, 5)])
def test_gambit_finds_no_regret_in_the_solved_cease_fire_game(levels, tmp_path):
    """Gambit's agent regret looks at every information set, so 0 at all of them is subgame perfection."""
    flat = flatten(ceasefire(0.0, levels))
    solved = subgame_perfect(flat.game)
    behaviour = responding(flat, flat.uniform(), dict(solved.choices))
    game = theirs(flat.game, tmp_path)
    profile = game.mixed_behavior_profile(nested(flat, behaviour), rational=False)
    assert profile.agent_max_regret() == pytest.approx(0.0, abs=1e-9)
    assert profile.max_regret() == pytest.approx(0.0, abs=1e-9)
    assert paid(flat, profile) == pytest.approx(list(solved.payoffs), rel=1e-10)

    def regret(wrong: Any) -> float:
        """Return the regret after one suboptimal choice, which is zero off the path of play."""
        worse = next(a for a in wrong.actions if a != solved.choices[wrong.name])
        other = responding(flat, behaviour, {**solved.choices, wrong.name: worse})
        return float(game.mixed_behavior_profile(nested(flat, other), rational=False).agent_max_regret())

    untied = [s for s in flat.sets if s.name not in solved.tied and s.player >= 0 and len(s.actions) > 1]
    assert any(regret(one) > 1e-3 for one in untied), "a choice that is not the best is seen"


def test_the_sequential_equilibrium_in_doubt_leaves_next_to_no_regret(tmp_path):
    flat = flatten(ceasefire(0.45))
    found = logit_equilibrium(flat, 5.0).behaviour
    profile = theirs(flat.game, tmp_path).mixed_behavior_profile(nested(flat, found), rational=False)
    assert profile.max_regret() == pytest.approx(0.0, abs=1e-4)
    assert np.isfinite(action_values(flat, found)).all()
