"""Sobol' and Morris analyses of a named quantity, on functions with known indices and on stored runs."""

import numpy as np
import pytest
from matplotlib.figure import Figure

import ceasefire
from analysis.estimation.arms import Arm
from analysis.estimation.vocabulary import Measure
from analysis.sensitivity.any_quantity import rank_parameters, replicates
from analysis.sensitivity.indices import sobol_indices
from experiments.designs.sampling import Sample
from experiments.storage.integrity import inspect_folder
from tests.support.command_line import printed

KEYS = {"reliability": [0.0, 1.0], "verification.success": [0.5, 1.0], "cohesion.fatigue": [0.0, 0.1]}


def linear(x):
    """A function of variance 1, whose indices are 0.8, 0.2 and 0."""
    return x @ [2, 1, 0] / np.sqrt(5 / 12)


def ishigami(x):
    first, second, third = np.moveaxis(np.pi * (2 * x - 1), -1, 0)
    return np.sin(first) * (1 + 0.1 * third**4) + 7 * np.sin(second) ** 2


def simulated(function, rows, shared, own, runs=16, seed=1, second_order=False):
    """Return the runs of a Sobol' design, with noise that the points of a row share and noise of their own."""
    random = np.random.default_rng(seed)
    a, b = random.random((2, rows, 3))
    pairs = [(b, a), (a, b)] if second_order else [(b, a)]
    mixed = [np.where(np.arange(3) == key, *pair) for pair in pairs for key in range(3)]
    means = function(np.stack([a, *mixed, b], axis=1))
    noise = random.normal(0, shared, (rows, 1, runs)) + random.normal(0, own, (*means.shape, runs))
    return (means[..., None] + noise).reshape(-1, runs)


def test_ishigamis_indices_are_recovered_from_under_shared_noise():
    values = simulated(ishigami, 8192, shared=100, own=3, runs=4, second_order=True)
    found = sobol_indices(values, [*"abc"], True, resamples=2)
    table = found.table.sort_index()
    assert [*table["first"]] == pytest.approx([0.314, 0.442, 0], abs=0.04)
    assert [*table["total"]] == pytest.approx([0.558, 0.442, 0.244], abs=0.04)
    assert [*found.pairs["share"]] == pytest.approx([0, 0.244, 0], abs=0.05)
    assert table["variance"].iloc[0] == pytest.approx(13.84, rel=0.06)


@pytest.mark.slow
def test_indices_are_precise_under_shared_noise_and_their_intervals_cover():
    samples = (simulated(linear, 64, shared=6, own=1, seed=seed) for seed in range(100))
    tables = (sobol_indices(each, [*"abc"], resamples=200).table for each in samples)
    values, lows, highs = np.array(
        [table.loc["a", ["total", "total_low", "total_high"]] for table in tables]
    ).T
    assert values.mean() == pytest.approx(0.8, abs=0.04) and values.std() < 0.15
    assert np.mean((lows <= 0.8) & (highs >= 0.8)) >= 0.88


def ranked(values):
    return rank_parameters(values, Sample(method="sobol", size=len(values) // 5, keys=KEYS), ())


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize(
    ("function", "rows", "own", "runs", "status"),
    [
        (linear, 64, 1, 16, "clear"),
        (lambda x: x @ [3, 3, 0], 64, 1, 16, "tied"),
        (linear, 64, 50, 16, "too few runs"),
        (linear, 8, 0, 16, "too few runs"),
        (linear, 64, 1, 1, "too few runs"),
        (lambda x: 0 * linear(x), 64, 0, 16, "constant"),
    ],
)
def test_a_leader_is_named_only_if_the_runs_show_one(function, rows, own, runs, status):
    assert ranked(simulated(function, rows, 6, own, runs)).status == status


def test_an_undefined_point_costs_only_its_row():
    values = simulated(linear, 64, 6, 1)
    values[7, 0] = np.nan
    assert (ranked(values).status, ranked(values).rows) == ("clear", 63)
    values[:200] = np.inf
    assert ranked(values).status == "undefined"


@pytest.mark.parametrize(("slope", "status"), [(3, "clear"), (0, "too few runs")])
def test_morris_recovers_a_known_slope_and_names_no_leader_in_noise(slope, status):
    sample = Sample(method="morris", size=40, keys=KEYS, levels=4)
    means = np.tile(slope * 2 / 3 * np.array([0, 1, 1, 1]), 40)
    values = np.random.default_rng(2).normal(means[:, None], 1, (160, 16))
    found = rank_parameters(values, sample, ["start", *(f"+{key}" for key in KEYS)] * 40)
    assert found.status == status
    assert found.estimate("reliability", "mu").value == pytest.approx(slope, abs=0.25)


@pytest.mark.parametrize(
    ("name", "baseline", "expected"),
    [("incursions", "", 6), ("incursions", "monitoring only", -2), ("incursions-change", "", -0.25)],
)
def test_replicates_estimate_a_rate_per_year_in_force(name, baseline, expected):
    random, measure = np.random.default_rng(1), Measure.named(name, baseline)
    years = {6: random.uniform(0, 1, 20_000), 8: random.uniform(0, 0.5, 20_000)}
    arms = [
        Arm({"violations_4": random.poisson(rate * time), "days_survived": 365 * time})
        for rate, time in years.items()
    ]
    values = replicates(measure, arms if measure.selection.baseline else arms[:1])
    assert values.mean() == pytest.approx(expected, rel=0.07)


@pytest.mark.slow
@pytest.mark.usefixtures("unrendered")
def test_ukraine_alone_is_run_only_on_request_and_resuming_adds_and_keeps_its_runs(tmp_path):
    def sweep(folder, quantity=None):
        study = {
            "sample": {"method": "morris", "size": 2, "keys": KEYS},
            "runs": 4,
            "days": 40,
            "frameworks": ["plan"],
        }
        return ceasefire.sweep(study, quantity=quantity, out=tmp_path / folder, resume=True, workers=1)

    def files(folder, pattern):
        return {path.name: path.read_bytes() for path in (tmp_path / folder).glob(pattern)}

    usual = sweep("grown")
    tables, cost = files("grown", "*.csv"), usual.tidy("cost")
    assert not files("grown", "baselines/*") and cost["estimate"].any()
    with pytest.raises(ceasefire.BadInput, match="--resume"):
        usual.about("contribution")
    grown, direct = sweep("grown", "contribution"), sweep("direct", "contribution")
    assert type(grown) is type(usual) and grown.tidy().equals(direct.tidy())
    assert grown.about("cost", "ukraine-alone").tidy().equals(grown.about("cost", "Ukraine alone").tidy())
    assert tables.pop("answer.csv") != files("grown", "*.csv")["answer.csv"]  # it follows the new quantity
    assert len(tables.pop("runs.csv")) < len(files("grown", "*.csv")["runs.csv"])  # it gains Ukraine alone
    assert tables.items() < files("grown", "*.csv").items()
    assert sweep("grown", "cost").tidy().equals(cost)
    assert files("grown", "baselines/*") and files("grown", "*/*.parquet") == files("direct", "*/*.parquet")
    assert not inspect_folder(tmp_path / "grown").faults
    assert repr(direct) in printed("effects", str(tmp_path / "grown"), "--quantity", "contribution")
    for results in (usual, direct):
        axes = results.plot(Figure().subplots(), plain=True)
        assert not axes.get_title("left") and len(axes.get_yticklabels()) == len(KEYS)
        assert len(results.to_markdown().splitlines()) == 2 + len(KEYS)
