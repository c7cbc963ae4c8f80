"""Compare the bargaining solutions with brute force, including edge cases and extreme units."""

from __future__ import annotations

import math
from fractions import Fraction

import numpy as np
import pytest
from hypothesis import given
from hypothesis import strategies as st
from hypothesis.extra import numpy as hnp

from agents.talks import bargaining as s
from agents.talks.bargaining import Floats

SOLUTIONS = ("nash", "kalai_smorodinsky", "egalitarian", "welfare")


SHAPES = st.tuples(st.integers(2, 14), st.integers(2, 4))
PROBLEMS = hnp.arrays(np.float64, SHAPES, elements=st.integers(-4, 9).map(float))
"""Small whole numbers: many ties, duplicates, zeros, and every sum, product and share exact or well apart."""


def exact(gains: Floats) -> list[list[Fraction]]:
    return [[Fraction(g) for g in row] for row in gains.tolist()]


def dominated(row: list[Fraction], rows: list[list[Fraction]]) -> bool:
    return any(other != row and all(b >= a for a, b in zip(row, other, strict=True)) for other in rows)


def by_hand(gains: Floats, name: str) -> int:
    """Find a solution by brute force, in exact fractions."""
    rows = exact(gains)
    agreed = [i for i, row in enumerate(rows) if min(row) >= 0]
    if not agreed:
        return -1
    ideal = [max(rows[i][j] for i in agreed) for j in range(len(rows[0]))]

    def key(row: list[Fraction]) -> list[Fraction]:
        if name == "nash":
            positive = [g / best for g, best in zip(row, ideal, strict=True) if g > 0]
            return [Fraction(len(positive)), math.prod(positive, start=Fraction(1))]
        if name == "kalai_smorodinsky":
            return sorted(g / best for g, best in zip(row, ideal, strict=True) if best > 0)
        return sorted(row) if name == "egalitarian" else [sum(row, Fraction(0))]

    return max(agreed, key=lambda i: key(rows[i]))


@pytest.mark.parametrize("name", SOLUTIONS)
@given(gains=PROBLEMS)
def test_solutions_match_brute_force(name, gains):
    expected = by_hand(gains, name)
    assert getattr(s, name)(gains) == expected
    assert getattr(s.solve(gains), name) == expected
    assert expected < 0 or s.distances(gains, expected)[name] == s.distances(gains, expected)["pareto"] == 0.0


@pytest.mark.slow
@given(PROBLEMS)
def test_pareto_front_matches_brute_force(gains):
    rows = exact(gains)
    expected = [i for i, row in enumerate(rows) if not dominated(row, rows)]
    assert s.pareto_front(gains).tolist() == expected
    assert s.solve(gains).front.tolist() == expected


@pytest.mark.slow
def test_two_party_front_matches_the_general_algorithm_and_duplicates_are_kept():
    rng = np.random.default_rng(3)
    gains = np.round(rng.normal(size=(5000, 2)), 2)
    idle = np.column_stack([gains, np.zeros(len(gains))])
    assert s.pareto_front(gains).tolist() == s.pareto_front(idle).tolist()
    equal = np.ones((100_000, 3))
    assert s.pareto_front(equal).size == 100_000  # duplicates must not cost a pass each


def test_an_advantage_that_a_sum_rounds_away_still_dominates():
    gains = np.array([[0.0, 1e16, 0.0], [1.0, 1e16, 0.0]])
    assert s.pareto_front(gains).tolist() == [1]


@pytest.mark.slow
@given(PROBLEMS)
def test_the_zone_is_where_nobody_loses(gains):
    expected = [all(g >= 0 for g in row) for row in gains.tolist()]
    assert s.zone(gains).tolist() == expected
    assert s.acceptable(gains).tolist() == [[g >= 0 for g in row] for row in gains.tolist()]


@pytest.mark.parametrize(
    ("gains", "chosen"),
    [([[0, 0], [0, 0]], 0), ([[1, -1], [-1, 1]], -1), ([[0, 1, 1], [0, 2, 2], [-1, 9, 9]], 1)],
    ids=["nothing for all is an agreement", "no zone", "who cannot gain does not level the others"],
)
def test_all_solutions_agree_at_the_edges(gains, chosen):
    gains = np.array(gains, float)
    assert [getattr(s.solve(gains), name) for name in SOLUTIONS] == [chosen] * 4
    np.testing.assert_array_equal(list(s.distances(gains, 1).values()), math.nan if chosen < 0 else 0.0)


def test_solutions_and_distances_in_a_worked_example():
    gains = np.array([[10.0, 0.0], [6.0, 3.0], [4.0, 4.0], [0.0, 5.0], [3.0, 3.0]])
    found = s.solve(gains)
    assert found.front.tolist() == [0, 1, 2, 3]
    assert (found.nash, found.kalai_smorodinsky, found.egalitarian, found.welfare) == (1, 1, 2, 0)
    away = s.distances(gains, 4)  # ideals 10 and 5: shares (.3, .6) against (.4, .8), (.6, .6), (1, 0)
    assert away["pareto"] == pytest.approx(math.hypot(0.1, 0.2))
    assert away["egalitarian"] == pytest.approx(math.hypot(0.1, 0.2))
    assert away["nash"] == away["kalai_smorodinsky"] == pytest.approx(0.3)
    assert away["welfare"] == pytest.approx(math.hypot(0.7, 0.6))
    assert all(math.isnan(d) for d in s.distances(gains, -1).values())
    wider = np.vstack([gains, [99.0, -1.0]])  # what one side alone would have is no measure
    assert s.distances(wider, 4) == away


def test_nash_is_scale_invariant_when_not_all_parties_can_gain():
    gains = np.array([[0.0, 1.0, 0.0], [0.0, 0.0, 2.0], [3.0, 2.0, 0.0], [2.0, 0.0, 2.0]])
    for third in (0.3, 1.0, 1.7, 50.0):
        assert s.nash(gains * [1.0, 1.0, third]) == 2  # shares (1, 1) against (2/3, 1)


def test_solutions_on_a_fine_grid_match_the_continuous_ones():
    """u + v/2 <= 1: Nash and Kalai-Smorodinsky halve it (1/2, 1), equal gains are 2/3, the greatest sum is (0, 2)."""
    u = np.linspace(0.0, 1.0, 6001)
    gains = np.column_stack([u, 2.0 * (1.0 - u)])
    found = s.solve(gains)
    assert gains[found.nash] == pytest.approx([0.5, 1.0])
    assert gains[found.kalai_smorodinsky] == pytest.approx([0.5, 1.0])
    assert gains[found.egalitarian] == pytest.approx([2 / 3, 2 / 3])
    assert gains[found.welfare] == pytest.approx([0.0, 2.0])


@pytest.mark.parametrize("scale", [1e-300, 1e300])
def test_extreme_units_of_utility_neither_vanish_nor_overflow(scale):
    gains = np.array([[3.0, 1.0], [2.0, 2.0], [1.0, 2.5]]) * scale
    assert s.nash(gains) == 1
    assert all(0 <= d < 2 for d in s.distances(gains, 0).values())


def test_pareto_distance_uses_the_nearest_acceptable_efficient_package():
    gains = np.array([[8.0, 2.0], [2.0, 8.0], [6.0, 1.0], [7.0, -1.0], [6.1, 1.2]])
    away = [s.distances(gains, i)["pareto"] for i in range(3)]
    assert away[:2] == [0.0, 0.0]
    assert away[2] == pytest.approx(math.hypot(2 / 8, 1 / 8))
