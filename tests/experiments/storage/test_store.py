"""Test the contents of a results folder, the checks before writing, and the checks when reading."""

from __future__ import annotations

import hashlib
import json
import math
import os
import shutil
import socket
import tomllib
from pathlib import Path
from typing import Any

import pyarrow.parquet as pq
import pytest

from analysis.estimation.point_columns import varied, with_cells
from analysis.results.exports.answer_files import store_answer
from analysis.results.sections.effect_sections import parts_section
from analysis.results.study_results import Results
from analysis.storage.results_folder import open_unchecked
from analysis.storage.stopping_rule import PrecisionRule
from analysis.storage.stored_tables import stored_runs
from analysis.wording.named_numbers import Selector
from environment.errors import BadInput, CeasefireError, FolderInUse, RunFailed
from experiments.designs.study import NESTED, Study, parse_study
from experiments.storage.checksums import read_ledger
from experiments.storage.folder import check_folder, free_folder, last_folder, make_subfolders, store_file
from experiments.storage.lock import FolderLock
from experiments.storage.store import load
from experiments.sweep import compare_study, run_sweep
from experiments.versioning.identity import SEMANTICS
from tests.support.command_line import printed
from tests.support.stored_sweeps import digests, stored
from tests.support.toy_engines import broken, clash, mixed_types, resolve

PARAMETERS = {"reliability": [0, 0.5], "stance": ["firm", "loose"]}
STUDY = parse_study({"name": "small", "runs": 70, "arms": NESTED, "parameters": PARAMETERS}, "test")


def sweep(out: Path, study: Study = STUDY, **options: Any) -> Path:
    return run_sweep(
        study, out, progress=False, **{"simulate": mixed_types, "resolve": resolve, "seed": 3, **options}
    )


@pytest.fixture(scope="module")
def folder(tmp_path_factory):
    return sweep(tmp_path_factory.mktemp("sweep") / "out", workers=2)


@pytest.mark.slow
def test_a_results_folder_has_the_documented_files(folder):
    assert {path.name for path in folder.iterdir()} == {
        *("study.toml", "provenance.json", "ledger", "runs", "baselines", ".tmp", "failures")
    }
    assert list((folder / ".tmp").iterdir()) == []
    assert {path.suffix for path in folder.glob("runs/*")} == {".parquet"}
    study = parse_study(tomllib.loads((folder / "study.toml").read_text("utf-8")), "again")
    assert (study.seed, study.runs, study.parameters) == (3, 70, STUDY.parameters)
    provenance = json.loads((folder / "provenance.json").read_text("utf-8"))
    assert {"versions", "git", "rules", "seed", "machine", "scenarios"} <= set(provenance)


@pytest.mark.slow
@pytest.mark.usefixtures("unrendered")
def test_runs_and_effects_are_the_same_bytes_for_any_number_of_workers(folder, tmp_path):
    one, three = (sweep(tmp_path / str(workers), workers=workers) for workers in (1, 3))
    for each in (one, three):
        store_answer(each, Results.from_folder(open_unchecked(each)), figures=False)
    assert stored(one) == stored(three) and digests(one / "runs") == digests(folder / "runs")


@pytest.mark.slow
def test_another_seed_gives_other_bytes(folder, tmp_path):
    assert digests(sweep(tmp_path / "other", seed=4) / "runs") != digests(folder / "runs")


def test_there_is_one_row_per_run_in_design_order(folder):
    frame = load(folder)
    # stance reaches observe-only, reliability does not: two of those, three arms at four points
    assert len(frame) == (2 + 3 * 4) * 70
    assert list(frame["replication"][:70]) == list(range(70))
    assert set(frame["seed"]) == {3}
    controls = frame[frame["arm"] == "observe-only"]
    assert controls["point"].isna().all() and controls["reliability"].isna().all()
    assert set(controls["stance"]) == {"firm", "loose"}
    full = frame[(frame["arm"] == "full") & (frame["point"] == 3)]
    assert set(full["reliability"]) == {0.5} and set(full["stance"]) == {"loose"}
    assert full["violence"].to_numpy() == pytest.approx(controls["violence"].to_numpy()[:70] * 0.75)


def test_an_outcome_has_one_type_in_all_shards(folder):
    files = list(folder.glob("runs/*"))
    assert len({str(pq.read_schema(path).remove_metadata()) for path in files}) == 1
    said = [pq.read_schema(path).metadata for path in files]
    assert all(data[b"semantics"] == str(SEMANTICS).encode() and data[b"seed"] == b"3" for data in said)
    rows = load(folder)
    assert {data[b"scenario"].decode()[:16] for data in said} == set(rows["scenario"])
    assert rows.groupby(["arm", "baseline", "point"], dropna=False)["scenario"].nunique().max() == 1


def test_a_failed_run_is_a_row_with_its_error_and_the_command_that_replays_it(folder):
    frame = load(folder)
    failed = frame[frame["status"] == "failed"]
    assert len(failed) and set(failed["arm"]) == {"reviews"}
    row = failed.iloc[0]
    assert row["error"].startswith("ArithmeticError: luck ran out in ")
    assert "/" not in row["error"] and math.isnan(row["violence"])
    assert f"--replication {row['replication']}" in row["command"]
    assert "--set ladder.arm=reviews" in row["command"] and "--seed 3" in row["command"]
    traces = "".join(path.read_text("utf-8") for path in (folder / "failures").iterdir())
    assert all(command in traces for command in failed["command"])
    assert traces.count("ArithmeticError: luck ran out in /") == traces.count("Traceback") == len(failed)
    done = frame[frame["status"] == "done"]
    assert done["error"].isna().all() and done["command"].isna().all()


def test_rows_hold_no_time_host_or_path(folder, tmp_path):
    frame = load(folder)
    text = frame.to_csv()
    for word in (str(folder), str(Path(__file__).parent), socket.gethostname() + ".", str(os.getpid()) + ":"):
        assert word not in text


def test_every_file_is_in_the_ledger_with_its_digest(folder):
    entries, files = read_ledger(folder), digests(folder)
    del files["ledger"]
    assert {name: entry["sha256"] for name, entry in entries.items()} == files
    assert sum(entry["rows"] for entry in entries.values()) == len(load(folder))


@pytest.fixture
def copy(folder, tmp_path):
    return Path(shutil.copytree(folder, tmp_path / "copy"))


def test_load_ignores_shards_without_a_recorded_checksum(copy):
    shards = sorted((copy / "runs").iterdir())
    (copy / "runs" / "999999-full-00000000.parquet").write_bytes(shards[0].read_bytes())
    before = len(load(copy))
    lines = (copy / "ledger").read_bytes().splitlines(keepends=True)
    (copy / "ledger").write_bytes(b"".join(lines[:-1]) + lines[-1][:40])  # the last line is cut short
    assert len(load(copy)) == before - json.loads(lines[-1])["rows"]


def test_a_changed_shard_is_named(copy):
    shard = sorted((copy / "runs").iterdir())[2]
    data = bytearray(shard.read_bytes())
    data[len(data) // 2] ^= 1
    shard.write_bytes(bytes(data))
    with pytest.raises(CeasefireError, match=shard.name):
        load(copy)
    shard.unlink()
    with pytest.raises(CeasefireError, match=shard.name):
        load(copy)


def test_a_changed_ledger_line_is_named(copy):
    lines = (copy / "ledger").read_text("utf-8").splitlines()
    lines[3] = lines[3].replace('"rows": ', '"rows": 1')
    (copy / "ledger").write_text("\n".join(lines) + "\n", "utf-8")
    with pytest.raises(CeasefireError, match="line 4"):
        load(copy)


def test_load_rejects_an_unrelated_folder(tmp_path):
    with pytest.raises(BadInput):
        load(tmp_path)


def test_a_foreign_or_finished_folder_is_refused_and_nothing_is_written(copy, tmp_path):
    (tmp_path / "thesis").mkdir()
    (tmp_path / "thesis" / "chapter.tex").write_text("text", "utf-8")
    (tmp_path / "file").write_text("text", "utf-8")
    (tmp_path / "link").symlink_to(tmp_path / "nowhere")
    before = digests(tmp_path), set(tmp_path.rglob("*"))
    for bad in (copy, "thesis", "file", "link", "file/below"):
        with pytest.raises(BadInput) as caught:
            sweep(tmp_path / bad)
        assert caught.value.field == "--out"
    assert (digests(tmp_path), set(tmp_path.rglob("*"))) == before


@pytest.mark.parametrize(
    "bad",
    [
        {"runs": -1},
        {"seed": -1},
        {"seed": 2**64},
        {"workers": 0},
        {"study": STUDY.model_copy(update={"parameters": {"reliability": (0.5, 1.5)}})},
    ],
)
def test_bad_input_leaves_nothing_behind(tmp_path, bad):
    with pytest.raises(BadInput):
        sweep(tmp_path / "deep" / "out", **bad)
    assert list(tmp_path.iterdir()) == []


def test_a_started_folder_is_accepted_only_with_resume(tmp_path):
    check_folder(tmp_path)
    make_subfolders(tmp_path)
    check_folder(tmp_path, resume=True)
    with pytest.raises(BadInput, match="--resume continues it"):
        check_folder(tmp_path)


def test_a_second_writer_is_told_which_process_holds_the_lock(tmp_path):
    with FolderLock(tmp_path / "out"):
        for resume in (False, True):
            with pytest.raises(FolderInUse, match=f"process {os.getpid()} on "):
                sweep(tmp_path / "out", resume=resume)
    assert list((tmp_path / "out").iterdir()) == []


def test_the_default_folder_is_the_first_unused_one_or_the_latest_when_resuming(tmp_path):
    assert last_folder(STUDY, 3, tmp_path) == tmp_path / "small-seed3"
    for name in ("small-seed3", "small-seed3-2", "small-seed3-3"):
        found = free_folder(STUDY, 3, tmp_path)
        assert found == tmp_path / name
        found.mkdir()
        assert last_folder(STUDY, 3, tmp_path) == found


def test_rewriting_a_file_updates_its_checksum_only_if_it_changed(tmp_path):
    make_subfolders(tmp_path)
    store_file(tmp_path, "figures/effect.svg", b"one")
    store_file(tmp_path, "figures/effect.svg", b"two")
    before = (tmp_path / "ledger").read_bytes()
    store_file(tmp_path, "figures/effect.svg", b"two")
    assert (tmp_path / "ledger").read_bytes() == before  # nothing new to say
    assert read_ledger(tmp_path)["figures/effect.svg"]["sha256"] == hashlib.sha256(b"two").hexdigest()
    assert (tmp_path / "figures" / "effect.svg").read_bytes() == b"two"


def test_an_outcome_named_like_a_column_is_refused(tmp_path):
    with pytest.raises(CeasefireError, match="reliability"):
        sweep(tmp_path / "out", simulate=clash, workers=1)


@pytest.mark.slow
def test_the_effects_have_a_row_for_each_point_and_outcome(copy):
    results = Results.from_folder(open_unchecked(copy))
    rows = results.effects()
    assert results.failed == (load(copy)["status"] == "failed").sum() > 0
    assert len(rows) == 4 * len(results.study.outcomes)
    assert set(rows["parameter"]) == {"reliability;stance"}
    assert list(rows["value"][:4]) == ["0;firm", "0;loose", "0.5;firm", "0.5;loose"]
    assert rows["low"][0] < rows["effect"][0] == 0 < rows["high"][0]  # equal runs leave some doubt
    assert rows["effect"][2] == pytest.approx(0.25)


@pytest.mark.slow
@pytest.mark.usefixtures("svg_only")
def test_a_value_with_a_semicolon_stays_whole_in_tables_figures_and_files(tmp_path):
    stances = ["firm;late", "loose"]
    study = parse_study({"parameters": {"reliability": [0.5], "stance": stances}}, "test")
    folder = sweep(tmp_path / "out", study, runs=20)
    results = Results.from_folder(open_unchecked(folder))
    table, stored = with_cells(results.primary), results.effects().astype(str).head(2)
    assert list(stored["value"]) == ["0.5;firm;late", "0.5;loose"]
    for rows in (table.head(2), stored):
        assert varied(rows).to_dict("list") == {"reliability": ["0.5", "0.5"], "stance": stances}
    assert "firm;late" in parts_section(results.primary, "violence").text()
    assert "firm;late" in results.figure_files(["svg"]).popitem()[1].decode()
    source = Selector("effect.csv", (("reliability", "0.5"), ("stance", stances[0])), "value")
    assert source.find(stored[["parameter", "value"]].to_dict("records")) == "0.5;firm;late"


@pytest.mark.slow
@pytest.mark.usefixtures("unrendered")
def test_frameworks_are_compared_side_by_side(tmp_path):
    study = compare_study(["multi-tier", "article-5"], {"reliability": 0.5})
    folder = sweep(tmp_path / "out", study, runs=20)
    table = Results.from_folder(open_unchecked(folder)).effects()
    assert list(table["framework"][:2]) == list(table["value"][:2]) == ["multi-tier", "article-5"]
    assert set(table["parameter"]) == {"framework"}


@pytest.mark.slow
def test_a_sweep_of_which_every_run_failed_names_the_first(tmp_path):
    folder = sweep(tmp_path / "out", simulate=broken, runs=4, workers=1)
    with pytest.raises(
        RunFailed, match=r"all 56 runs failed.*\n?.*ArithmeticError: luck never came\n  ceasefire"
    ):
        stored_runs(open_unchecked(folder), None)
    study = STUDY.model_copy(update={"precision": 0.1})
    assert PrecisionRule(study)(load(folder)) == set(), "more runs would not help"


def test_the_seed_of_a_study_file_counts_unless_another_is_given(tmp_path, monkeypatch):
    seeds = []
    monkeypatch.setattr("ceasefire.commands.sweep._run_part", lambda study, *_: seeds.append(study.seed))
    (tmp_path / "study.toml").write_text("seed = 7\nparameters.reliability = [0.5]\n", "utf-8")
    for words in ([], ["--seed", "9"]):
        printed("sweep", str(tmp_path / "study.toml"), "--part", "1/2", *words)
    assert seeds == [7, 9]
