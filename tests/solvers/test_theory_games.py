"""Closed forms about other games, found again by the solvers in `analysis/solvers/games/`.

Every case of `tests/solvers/theory_cases.py` is solved at each of its points, and solved again with each tested input
2% too large: then it must no longer agree.
"""

from __future__ import annotations

import itertools
import math

import numpy as np
import pytest

from analysis.solvers.games.bimatrix import equilibria_observed, observed
from analysis.solvers.games.flat import flatten
from analysis.solvers.games.logit import logit_equilibrium
from analysis.solvers.games.profiles import nash_conv
from tests.solvers import game_trees as trees
from tests.solvers.theory_cases import CASES, FOLLOWER, LEADER, ClosedForm, Point, attack_rate, patience

ERROR = 0.02
"""What a test must see: an input that is off by so much."""

POINTS = [
    pytest.param(case, point, id=f"{case.id}-{i}") for case in CASES for i, point in enumerate(case.points)
]
MOVED = [
    pytest.param(case, point, name, id=f"{case.id}-{i}-{name}")
    for case in CASES
    for i, point in enumerate(case.points)
    for name in case.tested
    if point[name] != 0.0  # two in a hundred of nothing is nothing
]


def gap(case: ClosedForm, point: Point, **moved: float) -> float:
    """Largest difference between what the solver finds and the closed form; `moved` goes to the solver alone."""
    solved = np.array(case.solved(**(dict(point) | moved)), float)
    closed = np.array(case.closed(**point), float)
    return float(np.abs(solved - closed).max()) if solved.shape == closed.shape else math.inf


@pytest.mark.slow
@pytest.mark.parametrize(("case", "point"), POINTS)
def test_a_solver_finds_the_closed_form(case, point):
    assert gap(case, point) <= case.tolerance, case.sentence


@pytest.mark.slow
@pytest.mark.parametrize(("case", "point", "name"), MOVED)
def test_an_input_off_by_two_in_a_hundred_is_seen(case, point, name):
    assert gap(case, point, **{name: point[name] * (1.0 + ERROR)}) > case.tolerance, case.sentence


def test_the_registry_has_its_closed_forms_each_with_points_and_tested_inputs():
    assert len({case.id for case in CASES}) == len(CASES) == 26
    single = {"K1", "L1"}  # two poker games that have one published value each
    for case in CASES:
        assert case.sentence and case.tested and set(case.tested) <= set(case.points[0])
        assert len(case.points) > 1 or case.id in single, case.id
        for name in case.tested:
            assert any(point[name] != 0.0 for point in case.points), (case.id, name)


NUMBERS = {
    "T3a": (0, [0.5, 0.1041667]), "T4": (0, [1 / 3]), "T5a": (0, [0.4]), "T5b": (0, [0.1]), "T6b": (0, [0.2]),
    "T7": (0, [0.880797, 0.178993]), "T8c": (0, [0.0722222]), "T12": (0, [3.0]), "T17": (0, [0.8512]),
}  # fmt: skip


@pytest.mark.parametrize("key", NUMBERS)
def test_the_published_numbers_are_those_of_the_closed_forms(key):
    """So that a formula that was written down wrongly does not go unnoticed."""
    case = next(c for c in CASES if c.id == key)
    place, numbers = NUMBERS[key]
    assert case.closed(**case.points[place]) == pytest.approx(numbers, abs=5e-5)


# -- what the closed forms say in words -----------------------------------------------------------------


def test_worse_monitoring_asks_for_more_patience():
    stage = {"temptation": 5.0, "reward": 3.0, "punishment": 1.0}
    needed = [patience(**stage, d=d, a=a)[0] for d, a in ((1.0, 0.0), (0.5, 0.0), (0.6, 0.1))]
    assert needed == pytest.approx([0.5, 2 / 3, 0.7142857], abs=1e-6)


def test_a_commitment_that_is_not_seen_at_all_is_worth_nothing():
    blind = equilibria_observed(LEADER, FOLLOWER, 0.5)
    assert {round(e.payoffs[0], 9) for e in blind} == {4.0}, "the outcome without commitment"


def test_a_commitment_that_is_seen_dimly_keeps_nearly_all_of_its_worth_in_one_equilibrium_and_none_in_another():
    worth = sorted(e.payoffs[0] for e in equilibria_observed(LEADER, FOLLOWER, 0.01))
    assert worth[0] == pytest.approx(4.0) and worth[-1] == pytest.approx(4.98979591836)


def test_without_noise_the_follower_s_best_answers_are_those_to_the_plan_itself():
    seen = observed(LEADER, FOLLOWER, 0.0)
    for column, answer in enumerate(seen.answers):
        assert [seen.leader[i, column] for i in (0, 1)] == [LEADER[i, answer[i]] for i in (0, 1)]


# -- imperfect attribution -------------------------------------------------------------------------------

CHANCES, SHARP = (0.45, 0.45), 12.0
QUIET = {"0": 0.8, "1": 0.1, "2": 0.1}
CLEAR = {"0": 0.2, "1": 0.7, "2": 0.1}
HARD = {"0": 0.7, "1": 0.15, "2": 0.15}
"""Odds of the signals if nobody attacks, if the first does, and if the second does, who is hard to attribute."""


def test_fewer_false_alarms_strengthen_deterrence():
    """Baliga, Bueno de Mesquita and Wolitzky 2020: the fewer, the fewer attacks."""
    rates = []
    for alarm in (0.15, 0.1, 0.05, 0.02):
        quiet = {"0": 1 - 2 * alarm, "1": alarm, "2": alarm}
        rates.append(attack_rate(CHANCES, {"0": quiet, "1": CLEAR, "2": HARD}, SHARP))
    assert all(later < earlier - 1e-3 for earlier, later in itertools.pairwise(rates)), rates


def test_detecting_more_attacks_that_are_hard_to_attribute_can_weaken_deterrence():
    """What is newly detected is taken for the other's: the belief in what points at the first is diluted."""
    before = attack_rate(CHANCES, {"0": QUIET, "1": CLEAR, "2": HARD}, SHARP)
    after = attack_rate(CHANCES, {"0": QUIET, "1": CLEAR, "2": {"0": 0.3, "1": 0.55, "2": 0.15}}, SHARP)
    assert after > before + 1e-3, (before, after)


def test_detecting_more_attacks_and_attributing_them_rightly_strengthens_it():
    before = attack_rate(CHANCES, {"0": QUIET, "1": CLEAR, "2": HARD}, SHARP)
    after = attack_rate(CHANCES, {"0": QUIET, "1": CLEAR, "2": {"0": 0.3, "1": 0.15, "2": 0.55}}, SHARP)
    assert after < before - 1e-3, (before, after)


def test_the_attack_rates_are_those_of_an_equilibrium():
    odds = {"0": QUIET, "1": CLEAR, "2": HARD}
    flat = flatten(trees.attribution((0.1, 0.5, 0.9), (0.1, 0.5, 0.9), CHANCES, odds))
    found = logit_equilibrium(flat, 200.0)
    assert found.residual < 1e-9 and nash_conv(flat, found.behaviour) < 0.02
