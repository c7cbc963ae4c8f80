"""Test the Philox generator, the addressing of random numbers, and the distributions built on them.

Uniform numbers are tested statistically at a fixed seed. Every other draw is an exact inversion of a uniform number.
"""

from __future__ import annotations

import math
import random

import numba
import numpy as np
import pytest
from hypothesis import given, settings
from hypothesis import strategies as st
from scipy import special, stats

from environment.data import tables
from environment.engine.monitored import MANY, seen_sums
from environment.parameters import schema
from environment.rules import draws
from environment.rules.incidents import seen_of, word_uniform

TINY = 1e-4
"""The significance level. Seeds are fixed, so the tests are deterministic."""

PUBLISHED = {
    "zero": ((0, 0), (0, 0, 0, 0), (0x6627E8D5, 0xE169C58D, 0xBC57AC4C, 0x9B00DBD8)),
    "ones": ((0xFFFFFFFF, 0xFFFFFFFF), (0xFFFFFFFF,) * 4, (0x408F276D, 0x41C83B0E, 0xA20BC7C6, 0x6D5451FD)),
    "pi": (
        (0xA4093822, 0x299F31D0),
        (0x243F6A88, 0x85A308D3, 0x13198A2E, 0x03707344),
        (0xD16CFE09, 0x94FDCCEB, 0x5001E420, 0x24126EA1),
    ),
}


@pytest.mark.parametrize("name", PUBLISHED)
def test_r01_philox_matches_the_published_test_vectors(name):
    key, counter, answer = PUBLISHED[name]
    assert tuple(int(w) for w in draws.philox(*key, *counter)) == answer


word16, word32 = st.integers(0, 2**16 - 1), st.integers(0, 2**32 - 1)


@pytest.mark.slow
@settings(deadline=None)
@given(st.tuples(word32, word32), word32, word16, word16, st.integers(0, 2**63 - 1))
def test_each_address_maps_to_its_own_philox_counter(key, replication, stream, actor, index):
    counter = (index & 0xFFFFFFFF, index >> 32, stream * 65536 + actor, replication)
    words = tuple(map(int, draws.words(*key, replication, stream, actor, index)))
    assert words == tuple(map(int, draws.philox(*key, *counter)))
    u, v = draws.uniforms(*key, replication, stream, actor, index)
    assert u == ((words[0] >> 5) * 2**26 + (words[1] >> 6)) / 2**53
    assert v == ((words[2] >> 5) * 2**26 + (words[3] >> 6)) / 2**53


def test_streams_have_unique_names_and_numbers_within_their_bits():
    numbers = list(draws.STREAMS.values())
    assert len(numbers) == len(set(numbers)) >= 26
    assert all(0 < n < 2**16 for n in numbers)


def test_actors_and_sub_indices_stay_within_their_bits():
    sectors, states = len(tables.sectors()), len(tables.states())
    assert sectors <= 64, "an actor is kind * 64 + sector"
    assert 3 * 64 + sectors < 2**16
    assert states < 1000 < 2**16, "the common shock to will is actor 1000"
    where = 1 * 512 + 3 * 64 + sectors - 1  # side, kind, sector of a case; times 8 plus the tier
    assert where * 8 + 3 < 2**draws.SUB_BITS
    assert 2**draws.SUB_BITS > 0x1FFFFF * 8 + 7


def test_addresses_do_not_overflow_at_the_longest_horizon():
    hours = schema()["scenario.days"].max * 24
    assert (hours * 4 + 3) * 2**draws.SUB_BITS < 2**63
    assert hours * 60 < 2**draws.SUB_BITS, "and the minutes of its clock fit below the origin"


cause = st.tuples(st.integers(0, 2 ** (63 - draws.SUB_BITS) - 1), st.integers(0, 2**draws.SUB_BITS - 1))


@pytest.mark.slow
@settings(deadline=None)
@given(cause, cause)
def test_two_causes_never_share_an_address(one, other):
    assert (draws.address(*one) == draws.address(*other)) == (one == other)


@numba.njit
def many_uniforms(seed: int, size: int) -> np.ndarray:
    """Return pairs of uniform numbers whose addresses differ by actor and index, as in a run."""
    out = np.empty((size, 2))
    for i in range(size):
        out[i] = draws.uniforms(seed, 0, 0, 3, i % 74, i // 74)
    return out


@pytest.mark.slow
def test_pairs_of_uniforms_are_uniform_and_independent():
    pairs = many_uniforms(20261122, 400_000)
    assert pairs.min() >= 0.0
    assert pairs.max() < 1.0
    for column in (0, 1):
        assert stats.kstest(pairs[:, column], "uniform").pvalue > TINY
    grid, _, _ = np.histogram2d(pairs[:, 0], pairs[:, 1], bins=20, range=((0, 1), (0, 1)))
    assert stats.chisquare(grid.ravel()).pvalue > TINY
    serial = np.corrcoef(pairs[:-1, 0], pairs[1:, 0])[0, 1]
    assert abs(serial) < 4 / math.sqrt(len(pairs))


def test_exponential_draws_are_the_inverse_of_the_exponential_distribution():
    u = np.linspace(0.0, 1.0 - 2.0**-53, 1000)
    np.testing.assert_allclose([draws.exponential(x) for x in u], stats.expon.ppf(u), rtol=1e-12)


def test_normal_draws_are_the_inverse_of_the_normal_distribution_to_fifteen_digits():
    u = np.concatenate(
        [np.linspace(0.0, 1.0, 4002)[1:-1], 10.0 ** -np.arange(3, 16), 1 - 10.0 ** -np.arange(3, 15)]
    )
    np.testing.assert_allclose([draws.normal(x) for x in u], special.ndtri(u), rtol=2e-15, atol=1e-16)
    assert math.isfinite(draws.normal(1.0 - 2.0**-53)) and math.isfinite(draws.normal(0.0))
    assert draws.normal(0.5) == 0.0


@pytest.mark.slow
def test_poisson_is_exact_inversion_of_its_cumulative_distribution():
    rng = random.Random(5)
    for mean in (0.0, 0.3, 2.5, 40.0, 400.0):
        for u in (0.0, 1.0 - 2.0**-53, *(rng.random() for _ in range(200))):
            expected = int(stats.poisson.ppf(u, mean)) if u > 0.0 else 0
            if u > 1.0 - 1e-12 or abs(stats.poisson.cdf(expected, mean) - u) < 1e-10:
                continue  # rounding of the cumulative sum decides
            assert draws.poisson(mean, u) == expected
    assert draws.poisson(0.0, 1.0 - 2.0**-53) == 0
    assert draws.poisson(400.0, 1.0 - 2.0**-53) < 2000


@pytest.mark.slow
def test_tabulated_binomial_counts_match_the_monitoring_rule():
    rng = random.Random(11)
    for seen in (0.0, 1.0, 0.5, *(rng.random() for _ in range(40))):
        by_missed, sums = seen_sums(seen)
        for events in range(MANY + 1):
            edges = sums[events][(sums[events] > 0.0) & (sums[events] < 1.0)]  # where one event more is seen
            for u in (*(1.0 - edges if by_missed else edges), *(rng.random() for _ in range(20))):
                count = int(np.sum((1.0 - u if by_missed else u) >= sums[events]))
                assert (events - count if by_missed else count) == seen_of(events, seen, float(u))


def test_observed_counts_are_binomial_and_rise_with_events_and_coverage():
    rng = random.Random(8)
    for _ in range(300):
        events, seen, u = rng.randint(0, 40), rng.random(), rng.random()
        count = seen_of(events, seen, u)
        assert abs(stats.binom.cdf(count, events, seen) - u) < 1e-9 or count == stats.binom.ppf(
            u, events, seen
        )
        assert count <= seen_of(events, min(1.0, seen + 0.03), u) <= events
        assert count <= seen_of(events + 1, seen, u)
    assert seen_of(500, 0.99, 0.5) == pytest.approx(495, abs=3)
    assert (seen_of(9, 0.0, 0.99), seen_of(9, 1.0, 0.01), seen_of(0, 0.5, 0.5)) == (0, 9, 0)


def test_a_uniform_from_one_word_lies_strictly_between_zero_and_one():
    assert 0.0 < word_uniform(0) < word_uniform(2**32 - 1) < 1.0


@settings(deadline=None)
@given(st.floats(0.0, 1e6))
def test_a_duration_is_rounded_up_to_whole_milliseconds_once(hours):
    ms = int(draws.milliseconds(hours))
    assert ms == max(1, math.ceil(hours * 3_600_000.0))


def test_durations_are_positive_and_finite_and_whole_hours_are_exact():
    assert [int(draws.milliseconds(h)) for h in (24.0, 72.0, 0.0, 1e-12)] == [86_400_000, 259_200_000, 1, 1]
    beyond = schema()["scenario.days"].max * 24 * 3_600_000
    assert beyond < int(draws.milliseconds(math.inf)) < 2**62, "an infinite wait lies beyond every horizon"
