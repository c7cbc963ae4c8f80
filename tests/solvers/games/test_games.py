"""Game trees and their solvers: input checks, properties of solutions, limiting cases and Gambit export."""

from __future__ import annotations

import itertools
from fractions import Fraction

import numpy as np
import pytest

from ceasefire.solvers.games.backward import subgame_perfect
from ceasefire.solvers.games.bimatrix import equilibria
from ceasefire.solvers.games.commitment import answered, best_announced
from ceasefire.solvers.games.flat import Flat, Floats, flatten
from ceasefire.solvers.games.gambit import efg, exact
from ceasefire.solvers.games.logit import logit_limit
from ceasefire.solvers.games.noisy_commitment import confusion, observed
from ceasefire.solvers.games.profiles import (
    action_values,
    best_response,
    expected,
    incentives,
    nash_conv,
    responding,
)
from ceasefire.solvers.games.tree import Chance, Game, Node, end, move, nature
from environment.errors import BadInput
from tests.solvers.games import game_trees as trees
from tests.solvers.games.game_normal_form import normal_form
from tests.solvers.games.game_references import all_payoffs, observed_tree, stackelberg
from tests.solvers.games.game_zero_sum import zero_sum
from tests.support.logit import logit_equilibrium, residual

LEADER, FOLLOWER = np.array([[5.0, 3.0], [6.0, 4.0]]), np.array([[2.0, 1.0], [3.0, 4.0]])


def bimatrix_tree(a: Floats, b: Floats, seen: bool = False) -> Game:
    """A bimatrix game as a tree; `seen`: the second player sees the first one's choice."""
    rows: dict[str, Node] = {}
    for i in range(a.shape[0]):
        leaves: dict[str, Node] = {f"c{j}": end(float(a[i, j]), float(b[i, j])) for j in range(a.shape[1])}
        rows[f"r{i}"] = move(1, f"second {i}" if seen else "second", leaves)
    return Game("Bimatrix", ("First", "Second"), move(0, "first", rows))


def random_game(seed: int, n: int = 2) -> Flat:
    """A random tree with chance, of perfect recall: each player sees every move but not nature's."""
    rng = np.random.default_rng(seed)

    def grow(depth: int, told: str) -> Node:
        if depth == 4:
            return end(*rng.uniform(-1.0, 1.0, n).tolist())
        if depth == 1:
            return grow(depth + 1, told)
        actions = {f"{i}": grow(depth + 1, f"{told}{i}") for i in range(2 + depth % 2)}
        return move(depth % n, f"{depth} {told}", actions)

    odds = rng.dirichlet(np.ones(3))
    drawn = {f"{k}": (float(p), grow(0, "")) for k, p in enumerate(odds)}
    return flatten(Game("Random", tuple(f"P{i}" for i in range(n)), nature("draw", drawn)))


LEAF = end(0, 0)


@pytest.mark.parametrize(
    ("build", "words"),
    [
        (lambda: nature("rain", {"yes": (0.4, LEAF), "no": (0.5, LEAF)}), "probabilities of rain"),
        (lambda: nature("rain", {"yes": (-0.5, LEAF), "no": (1.5, LEAF)}), "probabilities of rain"),
        (lambda: nature("rain", {}), "probabilities of rain"),
        (lambda: Chance("snow", (("yes", 0.9, LEAF),)), "probabilities of snow"),
        (lambda: end(0), "2 finite numbers"),
        (lambda: end(0, float("nan")), "2 finite numbers"),
        (lambda: move(2, "m", {"a": LEAF}), "0 to 1"),
        (lambda: move(0, "m", {}), "actions of m"),
        (lambda: move(0, "m", {k: move(0, "n", {"x": LEAF, "y": LEAF}) for k in "ab"}), "perfect recall"),
        (lambda: move(0, "m", {k: move(1, "n", {k: LEAF}) for k in "ab"}), "actions of n"),
        (lambda: move(0, "m", {"a": move(1, "m", {"a": LEAF}), "b": LEAF}), "information set m"),
    ],
)
def test_an_invalid_tree_is_refused(build, words):
    with pytest.raises(BadInput, match=words):
        Game("Wrong", ("A", "B"), build())


def test_solvers_refuse_what_they_cannot_solve():
    kuhn = trees.kuhn()
    with pytest.raises(BadInput, match="perfect information"):
        subgame_perfect(kuhn)
    with pytest.raises(BadInput, match="lambda"):
        logit_limit(flatten(kuhn), -1.0)
    with pytest.raises(BadInput, match="9 by 9"):
        equilibria(np.zeros((10, 10)), np.zeros((10, 10)))
    with pytest.raises(BadInput, match="noise"):
        confusion(2, 0.6)
    with pytest.raises(BadInput, match="two players"):
        best_announced(random_game(0, 3), 0)


def random_behaviour(flat, rng):
    behaviour = flat.uniform()
    for each in flat.sets:
        behaviour[each.span] = rng.dirichlet(np.ones(len(each.actions)))
    return behaviour


@pytest.mark.parametrize("seed", range(4))
@pytest.mark.parametrize("n", [2, 3])
def test_best_responses_and_action_values_match_enumeration(seed, n):
    flat = random_game(seed, n)
    behaviour, first = random_behaviour(flat, np.random.default_rng(seed)), flat.sets[0]

    def worth(player, choices):
        return expected(flat, responding(flat, behaviour, choices))[player]

    for player in range(n):
        plans = itertools.product(
            *([(s.name, a) for a in s.actions] for s in flat.sets if s.player == player)
        )
        best = max(worth(player, dict(plan)) for plan in plans)
        assert best_response(flat, behaviour, player).value == pytest.approx(best, abs=1e-12)
    sure = [worth(first.player, {first.name: action}) for action in first.actions]
    assert action_values(flat, behaviour)[first.span] == pytest.approx(sure, abs=1e-12)


def test_exploitability_is_zero_at_equilibrium_and_known_for_uniform_play():
    flat = flatten(trees.kuhn())
    solved = zero_sum(flat).behaviour
    assert abs(nash_conv(flat, solved)) < 1e-12
    uniform = flat.uniform()
    assert nash_conv(flat, uniform) / 2 == pytest.approx(11 / 24), "known for uniform play in Kuhn's poker"
    assert (incentives(flat, uniform) > 0.0).all()


def test_ties_are_reported_and_broken_as_requested():
    tree = move(0, "root", {"x": end(1, 0), "y": end(1, 5), "z": end(0, 9)})
    assert subgame_perfect(tree) == ((1.0, 0.0), {"root": "x"}, ("root",))
    assert subgame_perfect(tree, favour=1).choices == {"root": "y"}
    assert all_payoffs(tree) == ((1.0, 0.0), (1.0, 5.0))
    assert subgame_perfect(move(0, "root", {"x": end(1, 0), "y": end(0, 5)})).tied == ()


def test_ties_in_subgames_give_additional_equilibria():
    """The ultimatum with whole shares: the responder may or may not take nothing."""
    offers = {f"{k}": move(1, f"offer {k}", {"accept": end(2 - k, k), "refuse": end(0, 0)}) for k in range(3)}
    assert all_payoffs(move(0, "offer", offers)) == ((1.0, 1.0), (2.0, 0.0))
    with pytest.raises(BadInput, match="combinations"):
        all_payoffs(move(0, "offer", offers), limit=1)


def test_nature_is_averaged_and_certain_draws_leave_no_node():
    tree = nature("coin", {"heads": (Fraction(1, 4), end(4)), "tails": (Fraction(3, 4), end(0))})
    assert subgame_perfect(tree).payoffs == (1.0,)
    assert nature("sure", {"yes": (1.0, LEAF), "no": (0.0, end(9, 9))}) is LEAF


@pytest.mark.slow
def test_shared_subtrees_are_solved_only_once():
    node: Node = end(0.0)
    for t in range(5000):
        node = move(0, f"{t}", {"on": node, "on as well": node, "stop": end(-1.0)})
    assert subgame_perfect(node).payoffs == (0.0,)


@pytest.mark.parametrize("seed", range(8))
def test_enumerated_equilibria_are_mutual_best_responses_and_odd_in_number(seed):
    rng = np.random.default_rng(seed)
    a, b = rng.normal(size=(2, 4, 3 + seed % 3))
    found = equilibria(a, b)
    assert len(found) % 2 == 1
    for e in found:
        assert e.row.sum() == pytest.approx(1.0) and e.column.sum() == pytest.approx(1.0)
        assert (a @ e.column).max() == pytest.approx(e.payoffs[0], abs=1e-9)
        assert (e.row @ b).max() == pytest.approx(e.payoffs[1], abs=1e-9)


def test_known_numbers_of_equilibria():
    assert [len(equilibria(np.eye(n), np.eye(n))) for n in (3, 4)] == [7, 15]  # one a support
    pennies = equilibria(np.array([[1.0, -1], [-1, 1]]), np.array([[-1.0, 1], [1, -1]]))
    assert len(pennies) == 1 and pennies[0].row == pytest.approx([0.5, 0.5])
    flat = np.zeros((2, 2))
    assert len(equilibria(flat, flat)) == 4


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize("seed", range(6))
def test_both_stackelberg_solvers_agree_and_beat_every_nash_equilibrium(seed):
    rng = np.random.default_rng(seed)
    a, b = rng.normal(size=(2, 3, 4))
    lines = stackelberg(a, b)
    flat = flatten(bimatrix_tree(a, b))
    tree = best_announced(flat, 0)
    assert tree.payoffs == pytest.approx(lines.payoffs, abs=1e-7)
    assert lines.payoffs[0] >= max(e.payoffs[0] for e in equilibria(a, b)) - 1e-9
    assert answered(flat, tree.behaviour, 0).payoffs[0] == pytest.approx(lines.payoffs[0], abs=1e-7)


def test_bagwell_s_leader_commits_to_s_and_gains_more_by_mixing():
    seen = subgame_perfect(bimatrix_tree(LEADER, FOLLOWER, seen=True))
    assert seen.payoffs == (5.0, 2.0)
    mixed = stackelberg(LEADER, FOLLOWER)
    assert mixed.row == pytest.approx([0.5, 0.5]) and mixed.payoffs == pytest.approx((5.5, 2.5))


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(4))
def test_no_other_commitment_beats_the_optimal_one(seed):
    """In trees with chance and several information sets, against random announced strategies and its equilibria."""
    flat = random_game(seed)
    best = best_announced(flat, 0).payoffs[0]
    form = normal_form(flat)
    assert best == pytest.approx(stackelberg(form.a, form.b).payoffs[0], abs=1e-7)  # Kuhn's theorem
    rng = np.random.default_rng(seed)
    assert all(answered(flat, random_behaviour(flat, rng), 0).payoffs[0] <= best + 1e-7 for _ in range(30))


def test_noisy_commitment_has_the_same_payoffs_in_extensive_and_normal_form():
    seen = observed(LEADER, FOLLOWER, 0.07)
    form = normal_form(flatten(observed_tree(LEADER, FOLLOWER, 0.07)))
    assert form.a == pytest.approx(seen.leader) and form.b == pytest.approx(seen.follower)


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize("seed", range(3))
def test_logit_play_starts_uniform_and_approaches_a_nash_equilibrium(seed):
    flat = random_game(seed)
    assert logit_equilibrium(flat, 0.0).behaviour == pytest.approx(flat.uniform())
    assert logit_equilibrium(flat, 1e-6).behaviour == pytest.approx(flat.uniform(), abs=1e-5)
    gaps = []
    for precision in (1.0, 10.0, 100.0):
        found = logit_equilibrium(flat, precision)
        assert residual(flat, found) < 1e-8
        gaps.append(nash_conv(flat, found.behaviour))
    assert gaps[2] < gaps[1] < gaps[0] and gaps[2] < 0.02


def test_logit_equations_hold_action_by_action():
    """Written out once more: odds of two actions are exp(lambda x difference of their values)."""
    flat = flatten(trees.kuhn())
    found = logit_equilibrium(flat, 3.0).behaviour
    worth = action_values(flat, found)
    for each in flat.sets:
        odds = np.log(found[each.span][1:] / found[each.first])
        assert odds == pytest.approx(3.0 * (worth[each.span][1:] - worth[each.first]), abs=1e-8)


def test_logit_leads_to_the_risk_dominant_equilibrium():
    """Coordination with two strict equilibria: the branch from uniform play selects one (McKelvey and Palfrey)."""
    a = np.array([[3.0, 0.0], [0.0, 1.0]])
    flat = flatten(bimatrix_tree(a, a))
    found = logit_equilibrium(flat, 60.0)
    assert found.behaviour[flat.sets[0].span] == pytest.approx([1.0, 0.0], abs=1e-6)


@pytest.mark.slow
def test_an_unreachable_precision_gives_the_highest_that_is_reached():
    flat = flatten(trees.chain_store(3, 0.1, 0.5))
    nearest = logit_limit(flat, 1e5)
    assert 100.0 < nearest.precision < 1e5 and residual(flat, nearest) < 1e-8


def test_numbers_are_written_as_exact_ratios_and_probabilities_sum_to_one():
    assert [str(exact(x)) for x in (0.1, 1e-7, 3, Fraction(1, 3))] == ["1/10", "1/10000000", "3", "1/3"]
    third = 1 / 3
    game = Game('A "b"', ("X",), nature("three", {k: (third, end(0.5)) for k in "abc"}))
    text = efg(game)
    assert text.startswith('EFG 2 R "A \\"b\\"" { "X" }')
    line = next(row for row in text.splitlines() if row.startswith("c "))
    odds = [Fraction(word) for word in line[line.index("{") + 1 : line.index("}")].split()[1::2]]
    assert len(odds) == 3 and sum(odds) == 1


def test_the_text_has_every_node_once_in_prefix_order_and_numbers_sets_by_player():
    flat = flatten(trees.kuhn())
    rows = efg(flat.game).splitlines()[3:]
    assert [rows[0][0], rows[1][0]] == ["c", "p"]
    assert sum(row.startswith("t ") for row in rows) == len(flat.chance) == 30
    moves = [row for row in rows if row.startswith("p ")]
    assert len(moves) == len(flat.move_chance)
    numbered = {(row.split()[2], row.split()[3]) for row in moves}
    assert len(numbered) == len(flat.sets) == 12
