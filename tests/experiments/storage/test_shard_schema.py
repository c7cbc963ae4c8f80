"""All shards of a new results folder share one schema, and folders in the first shard format still resume."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any

import pandas as pd
import pyarrow as pa
import pyarrow.parquet as pq
import pytest

from experiments import sweep as sweeping
from experiments.designs.study import parse_study
from experiments.engines import declared_outcomes
from experiments.running.plan import SweepPlan
from experiments.storage.folder import store_file
from experiments.storage.integrity import inspect_folder
from experiments.storage.store import load
from tests.support.small_sweep import run_here
from tests.support.stored_sweeps import digests

STUDY = parse_study({"name": "s", "days": 5, "runs": 2, "parameters": {"reliability": [0.5]}}, "test")


@pytest.fixture(autouse=True)
def _in_this_process(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(sweeping, "run_rounds", run_here)


def sweep(folder: Path, **options: Any) -> Path:
    return sweeping.run_sweep(STUDY, folder, progress=False, workers=1, **options)


def sweep_in_format_1(folder: Path, **options: Any) -> Path:
    """Write a folder as release 0.3 did, whose provenance names no format."""
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(
            sweeping, "SweepPlan", lambda *args, **kwargs: SweepPlan(*args, **kwargs, shard_format=1)
        )
        folder = sweep(folder, **options)
    provenance = json.loads((folder / "provenance.json").read_bytes())
    del provenance["shard_format"]
    store_file(folder, "provenance.json", json.dumps(provenance).encode())
    return folder


def schemas(folder: Path) -> set[pa.Schema]:
    return {pq.read_schema(path).remove_metadata() for path in folder.glob("runs/*")}


@pytest.mark.slow
def test_pandas_reads_every_column_of_the_runs_folder(tmp_path):
    folder = sweep(tmp_path / "new")
    assert len(schemas(folder)) == 1
    direct, loaded = pd.read_parquet(folder / "runs"), load(folder)
    assert direct["tier_3_called"].notna().tolist() == (direct["arm"] == "full").tolist()
    pd.testing.assert_frame_equal(direct[loaded.columns], loaded, check_dtype=False)


@pytest.mark.slow
def test_both_formats_load_as_the_same_table(tmp_path):
    old, new = sweep_in_format_1(tmp_path / "old"), sweep(tmp_path / "new")
    assert len(schemas(old)) == 2
    pd.testing.assert_frame_equal(load(old), load(new))


@pytest.mark.slow
def test_a_shard_whose_runs_all_failed_has_the_same_schema(tmp_path, monkeypatch):
    sound = sweep(tmp_path / "sound")
    monkeypatch.setattr("experiments.compiled.results", lambda *_: 1 / 0)
    failed = sweep(tmp_path / "failed")
    assert set(load(failed)["status"]) == {"failed"}
    assert schemas(failed) == schemas(sound)


def test_the_declared_outcomes_cover_four_tiers_against_both_sides():
    declared = declared_outcomes("experiments.compiled:simulate_many")
    assert (declared["remembered_kept_4_ukraine"], declared["ending"]) == (float, str)


@pytest.mark.slow
@pytest.mark.parametrize(("seed", "stored"), [(2**63 - 1, pa.int64()), (2**63, pa.uint64())])
def test_the_seed_is_stored_signed_where_it_fits(tmp_path, seed, stored):
    folder = sweep(tmp_path / "new", seed=seed)
    assert [schema.field("seed").type for schema in schemas(folder)] == [stored]
    assert set(load(folder)["seed"]) == {seed}


@pytest.mark.slow
@pytest.mark.parametrize("lost", ["runs/000001-*", "runs/*", "provenance.json"])
def test_a_folder_in_format_1_resumes_in_format_1(tmp_path, lost):
    folder = sweep_in_format_1(tmp_path / "old")
    before = digests(folder / "runs")
    for path in list(folder.glob(lost)):
        path.unlink()
    sweep(folder, resume=True, recheck=True)
    assert digests(folder / "runs") == before
    assert not inspect_folder(folder).faults


@pytest.mark.slow
def test_parts_in_format_1_are_joined_into_the_current_format(tmp_path):
    sweep_in_format_1(tmp_path / "whole", part=(1, 2))
    sweep(tmp_path / "whole", resume=True)
    assert digests(tmp_path / "whole" / "runs") == digests(sweep(tmp_path / "new") / "runs")
