"""A sweep does only the work that was asked for, and announces or refuses large work before it starts."""

import numpy as np
import pytest

import ceasefire
from environment.errors import BadInput
from experiments.designs.study import parse_study
from experiments.storage import disk_space
from experiments.sweep import design_of, run_sweep
from tests.support.stored_sweeps import stored
from tests.support.tiers import long_except

SMALL = {"runs": 4, "days": 10, "workers": 1, "progress": False}
STUDIES = {
    "grid": {"reliability": [0.2, 0.8]},
    "morris": {
        "sample": {
            "method": "morris",
            "size": 2,
            "keys": {"reliability": [0, 1], "verification.delay_hours": [6, 24]},
        }
    },
    "assumptions": {"sample": {"method": "assumptions", "size": 4}},
    "talks": {"kind": "talks", "parameters": {"talks.protocol": ["alternating"]}},
}


def run(kind, **options):
    if kind == "what-if":
        return ceasefire.compare(changes={"reliability": 0.9}, **SMALL, **options)
    size = SMALL | {"days": None} if kind == "talks" else SMALL  # talks keep their own horizon
    return ceasefire.sweep(STUDIES[kind], **size, **options)


@pytest.mark.slow_cases(1)
@pytest.mark.slow
@pytest.mark.parametrize("kind", long_except([*STUDIES, "what-if"], "grid", "morris"))
def test_figures_can_be_skipped_and_added_later(kind, tmp_path, unrendered):
    answer, files = str(run(kind, out=tmp_path, figures=False)), stored(tmp_path)
    assert not list(tmp_path.rglob("*.png"))
    assert str(run(kind, out=tmp_path, resume=True)) == answer
    assert list(tmp_path.rglob("*.png")) and stored(tmp_path) == files


@pytest.mark.slow
def test_talks_announce_their_package_runs_and_use_the_given_workers(tmp_path, monkeypatch, capsys):
    class Simulating(Exception):
        pass

    def stop(scenario_of, seed, replications, threads):
        raise Simulating(threads)

    monkeypatch.setattr("experiments.talks.run_cache.folder", lambda: tmp_path / "cache")
    monkeypatch.setattr("experiments.talks.run_cache.simulate_each", stop)
    settings = {"worth.runs": 1000, "worth.seed": 987}
    for workers in (3, 1):  # the second call finds the first one's package values in memory
        with pytest.raises(Simulating, match=str(workers)):
            ceasefire.sweep(STUDIES["talks"], settings=settings, workers=workers, out=tmp_path / "talks")
        assert ",000 simulated cease-fires at this worth.runs" in capsys.readouterr().err


@pytest.mark.slow_cases(1)
@pytest.mark.slow
@pytest.mark.parametrize(
    "fields",
    [{"parameters": {"reliability": [0.5]}, "runs": 400}, STUDIES["assumptions"] | {"runs": 2}],
    ids=["many runs", "many columns"],
)
def test_the_announced_size_is_close_to_that_of_the_stored_runs(fields, tmp_path, monkeypatch, capsys):
    monkeypatch.setattr(disk_space, "LARGE_BYTES", 0)
    study = parse_study(fields, "test")
    run_sweep(study, tmp_path, workers=1)
    assert "MB of disk space" in capsys.readouterr().err
    written = sum(file.stat().st_size for file in tmp_path.rglob("*.parquet"))
    assert disk_space.expected_bytes(design_of(study)) == pytest.approx(written, rel=0.3)


@pytest.mark.parametrize(("runs", "is_large"), [(2000, False), (1_000_000, True)])
def test_only_a_large_study_announces_its_size(runs, is_large, capsys):
    disk_space.announce_disk_space(design_of(ceasefire.Study(parameters={"reliability": [0.5]}, runs=runs)))
    assert ("disk space" in capsys.readouterr().err) == is_large


@pytest.mark.parametrize("values", [range(200_000), np.linspace(0, 1, 200_000), [None] * 200_000])
def test_a_factor_is_counted_before_its_values_are_checked(values):
    with pytest.raises(BadInput, match=r"parameters\.reliability.*200,000 values.*at most 100,000"):
        ceasefire.sweep({"reliability": values})
