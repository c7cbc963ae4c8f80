"""All shards of a new results folder share one schema."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pandas as pd
import pyarrow as pa
import pyarrow.parquet as pq
import pytest

from experiments import sweep as sweeping
from experiments.designs.study import parse_study
from experiments.engines import declared_outcomes
from experiments.storage.store import load
from tests.support.small_sweep import run_here

STUDY = parse_study({"name": "s", "days": 5, "runs": 2, "parameters": {"reliability": [0.5]}}, "test")


@pytest.fixture(autouse=True)
def _in_this_process(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(sweeping, "run_rounds", run_here)


def sweep(folder: Path, **options: Any) -> Path:
    return sweeping.run_sweep(STUDY, folder, progress=False, workers=1, **options)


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
