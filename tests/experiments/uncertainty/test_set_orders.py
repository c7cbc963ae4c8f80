"""The model version and the posterior choose the order of the parameter sets."""

import numpy as np
import pytest

from experiments.settings.scenario import resolve
from experiments.settings.violators import LOSS
from experiments.uncertainty import parameter_sets, set_orders
from experiments.uncertainty.parameter_sets import (
    BLOCK,
    calibrated_digest,
    draws_digest,
    ordered_draws,
    replication_scenario,
    set_index,
    set_order,
)
from experiments.uncertainty.set_orders import StoredOrder, stored_order, stored_orders
from experiments.versioning import identity

FIRST_BALANCED = 13
ORDER = stored_orders()[FIRST_BALANCED].order
ASCENDING = [*range(500)]


@pytest.fixture
def balanced_version(monkeypatch):
    monkeypatch.setattr(identity, "SEMANTICS", max(identity.SEMANTICS, FIRST_BALANCED))


def incentive_ranks(model_version=None):
    return np.argsort(np.argsort([draw[LOSS] for draw in ordered_draws(model_version)], kind="stable"))


def windows(values, length):
    return np.asarray(values)[(np.arange(len(values))[:, None] + np.arange(length)) % len(values)]


@pytest.mark.usefixtures("balanced_version")
def test_runs_take_every_set_in_the_stored_order_and_seed_1_starts_at_the_median():
    used = [set_index(1, replication) for replication in range(0, 2000, BLOCK)]
    assert used == np.roll(ORDER, -ORDER.index(used[0])).tolist()
    assert sorted(used) == ASCENDING != ORDER
    assert incentive_ranks()[used[0]] == 250
    drawn = replication_scenario(resolve(), 1, 10 * BLOCK)
    assert drawn.parameter_set == used[10]
    assert ordered_draws()[used[10]].items() <= drawn.values.items()


@pytest.mark.usefixtures("balanced_version")
def test_versions_up_to_12_use_the_sets_by_ascending_index():
    assert stored_order(12, draws_digest()) is None
    for version in identity.SELECTABLE:
        assert version >= FIRST_BALANCED or [*set_order(version)] == ASCENDING


@pytest.mark.usefixtures("balanced_version")
def test_a_changed_posterior_uses_no_stored_order(monkeypatch):
    first, *others = ordered_draws()
    draws = [first | {"truce.restraint": first["truce.restraint"] + 1e-6}, *others]
    monkeypatch.setattr(parameter_sets, "ordered_draws", lambda version=None: draws)
    monkeypatch.setattr(parameter_sets, "draws_digest", draws_digest.__wrapped__)
    assert [*set_order()] == ASCENDING


def test_a_version_keeps_its_order_when_later_ones_are_stored(monkeypatch):
    orders = {
        13: StoredOrder("a", [1, 0], {}),
        15: StoredOrder("a", [0, 1], {}),
        16: StoredOrder("b", [0], {}),
    }
    monkeypatch.setattr(set_orders, "stored_orders", lambda: orders)
    found = [stored_order.__wrapped__(version, "a") for version in range(12, 17)]
    assert found == [None, [1, 0], [1, 0], [0, 1], [0, 1]]


def test_runs_in_another_order_have_another_digest(monkeypatch):
    digests = set()
    for order in (None, ORDER, ORDER[::-1]):
        monkeypatch.setattr(parameter_sets, "stored_order", lambda *_, order=order: order)
        digests.add(calibrated_digest(resolve()))
    assert len(digests) == 3


@pytest.mark.parametrize("length", [50, 100, 250])
def test_every_window_has_as_many_sets_from_each_stratum_of_the_incentive_as_by_ascending_index(length):
    strata = incentive_ranks() // 10
    ascending, balanced = (np.sort(windows(strata[order], length)) for order in (ASCENDING, ORDER))
    assert np.array_equal(balanced, ascending)
    assert np.abs(balanced - np.linspace(0, 49, length)).max() < 3


@pytest.mark.parametrize("version", identity.SELECTABLE)
def test_an_index_has_nearly_the_same_rank_of_the_incentive_in_every_version(version):
    """`analysis.estimation.even_spread` relies on this, because it finds neighbouring sets by their indices."""
    shifts = incentive_ranks(version) - incentive_ranks()
    assert np.abs(shifts).max() <= (1 if version == 9 else 0)
