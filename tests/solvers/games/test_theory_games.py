"""Check that the game solvers reproduce the textbook results in ``theory_cases.py``.

Each case is also solved with one input 2% too large, and must then disagree with its formula.
"""

from __future__ import annotations

import itertools
import math

import numpy as np
import pytest

from ceasefire.solvers.games.flat import flatten
from ceasefire.solvers.games.noisy_commitment import equilibria_observed
from ceasefire.solvers.games.profiles import nash_conv
from tests.solvers.games import game_trees as trees
from tests.solvers.games.theory_cases import CASES, FOLLOWER, LEADER, ClosedForm, Point, attack_rate
from tests.support.logit import logit_equilibrium, residual

ERROR = 0.02
"""The relative error in an input that each check must detect."""

POINTS = [pytest.param(case, at, id=f"{case.id}-{i}") for case in CASES for i, at in enumerate(case.points)]
MOVED = [pytest.param(case, name, id=f"{case.id}-{name}") for case in CASES for name in case.tested]


def gap(case: ClosedForm, point: Point, **moved: float) -> float:
    """Largest difference between what the solver finds and the closed form; `moved` goes to the solver alone."""
    solved = np.array(case.solved(**(dict(point) | moved)), float)
    closed = np.array(case.closed(**point), float)
    return float(np.abs(solved - closed).max()) if solved.shape == closed.shape else math.inf


@pytest.mark.slow_cases(23)
@pytest.mark.slow
@pytest.mark.parametrize(("case", "point"), POINTS)
def test_a_solver_finds_the_closed_form(case, point):
    assert gap(case, point) <= case.tolerance, case.sentence


@pytest.mark.long
@pytest.mark.parametrize(("case", "name"), MOVED)
def test_a_two_percent_error_in_an_input_is_detected(case, name):
    point = next(at for at in case.points if at[name] != 0.0)  # a relative error needs a non-zero input
    assert gap(case, point, **{name: point[name] * (1.0 + ERROR)}) > case.tolerance, case.sentence


def test_commitment_can_keep_its_value_with_little_noise_but_not_if_unobserved():
    dim, blind = (
        [e.payoffs[0] for e in equilibria_observed(LEADER, FOLLOWER, noise)] for noise in (0.01, 0.5)
    )
    assert (min(dim), max(dim)) == pytest.approx((4.0, 4.98979591836))
    assert {round(worth, 9) for worth in blind} == {4.0}, "the outcome without commitment"


CHANCES, SHARP = (0.45, 0.45), 12.0
QUIET = {"0": 0.8, "1": 0.1, "2": 0.1}
CLEAR = {"0": 0.2, "1": 0.7, "2": 0.1}
HARD = {"0": 0.7, "1": 0.15, "2": 0.15}
"""Odds of the signals if nobody attacks, if the first does, and if the second does, who is hard to attribute."""


@pytest.mark.slow
def test_fewer_false_alarms_strengthen_deterrence():
    """Baliga, Bueno de Mesquita and Wolitzky 2020: the fewer, the fewer attacks."""
    rates = []
    for alarm in (0.15, 0.1, 0.05, 0.02):
        quiet = {"0": 1 - 2 * alarm, "1": alarm, "2": alarm}
        rates.append(attack_rate(CHANCES, {"0": quiet, "1": CLEAR, "2": HARD}, SHARP))
    assert all(later < earlier - 1e-3 for earlier, later in itertools.pairwise(rates)), rates


@pytest.mark.slow
def test_detecting_more_attacks_strengthens_deterrence_only_if_they_are_attributed_rightly():
    """Misattributed attacks make the signal that points to the first attacker less informative."""
    seen = (HARD, {"0": 0.3, "1": 0.55, "2": 0.15}, {"0": 0.3, "1": 0.15, "2": 0.55})
    before, wrongly, rightly = (
        attack_rate(CHANCES, {"0": QUIET, "1": CLEAR, "2": odds}, SHARP) for odds in seen
    )
    assert rightly + 1e-3 < before < wrongly - 1e-3


def test_the_attack_rates_are_those_of_an_equilibrium():
    odds = {"0": QUIET, "1": CLEAR, "2": HARD}
    flat = flatten(trees.attribution((0.1, 0.5, 0.9), (0.1, 0.5, 0.9), CHANCES, odds))
    found = logit_equilibrium(flat, 200.0)
    assert residual(flat, found) < 1e-9 and nash_conv(flat, found.behaviour) < 0.02
