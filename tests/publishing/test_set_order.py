"""The search for a balanced order of parameter sets, and the script that stores it."""

import tomllib
from itertools import combinations

import numpy as np
import pytest

from ceasefire.publishing.calibration import set_order
from ceasefire.publishing.calibration.set_order import balanced_order, incentive_strata, main
from experiments.uncertainty.parameter_sets import draws_digest
from experiments.uncertainty.set_orders import StoredOrder, stored_orders


def imbalance(features, length):
    """Return the sum of the squared totals of all windows, computed directly."""
    rows = (np.arange(len(features))[:, None] + np.arange(length)) % len(features)
    return np.sum((features - features.mean(axis=0))[rows].sum(axis=1) ** 2)


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize("seed", range(3))
def test_rows_stay_in_their_strata_and_no_further_swap_improves_the_balance(seed):
    random = np.random.default_rng(seed)
    features, strata = random.exponential(size=(24, 3)), random.integers(4, size=24)

    def objective(order):
        by_length = [imbalance(features[order], length) for length in range(1, 25)]
        return by_length[6 - 1] + np.mean(by_length)

    order = balanced_order(features, strata, window=6)
    least = objective(order)
    assert sorted(order) == [*range(24)]
    assert np.array_equal(strata[order], strata)
    assert least < objective(np.arange(24)) / 2
    for first, second in combinations(range(24), 2):
        if strata[first] == strata[second]:
            swapped = order.copy()
            swapped[[first, second]] = order[[second, first]]
            assert objective(swapped) > least - 1e-6


def test_the_latest_order_has_the_script_s_design():
    stored, strata = stored_orders()[max(stored_orders())], incentive_strata()
    assert stored.draws_digest == draws_digest(), "a new posterior needs a new order"
    assert (stored.pilot["seed"], stored.pilot["runs_per_set"]) == (
        set_order.PILOT_SEED,
        set_order.PILOT_RUNS,
    )
    assert np.array_equal(strata[stored.order], strata)


@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        (["--model-version", "13"], "exists"),
        (["--model-version", "99", "--set", "relability=1"], "reliability"),
    ],
)
def test_the_script_refuses_an_existing_order_and_an_unknown_setting(arguments, message, capsys):
    with pytest.raises(SystemExit):
        main(arguments)
    assert message in capsys.readouterr().err


@pytest.mark.long
def test_the_script_writes_an_order_that_can_be_read(tmp_path, monkeypatch):
    pilot_arm = set_order.pilot_arm
    monkeypatch.setattr(set_order, "pilot_arm", lambda scenario: pilot_arm(scenario, runs=1))
    monkeypatch.setattr(set_order, "FOLDER", tmp_path)
    main(["--model-version", "99", "--set", "reliability=0.7"])
    stored = StoredOrder(**tomllib.loads((tmp_path / "99.toml").read_text("utf-8")))
    assert sorted(stored.order) == [*range(500)] != stored.order
    assert stored.draws_digest == draws_digest()
    assert stored.pilot["settings"] == {"reliability": "0.7"}
