"""A report stays current while its runs do, and one that cannot be made again is never deleted."""

import io
import json
import tarfile
from pathlib import Path

import pyarrow.parquet as pq
import pytest

from analysis.storage.results_folder import open_unchecked
from ceasefire.documents.report.report_files import place_report
from experiments.designs.study import override
from experiments.running.shards import read_shard
from experiments.storage.checksums import append_entry
from experiments.storage.extended import as_written_by
from experiments.storage.finishing import mark_finished
from experiments.storage.folder import store_file, write_atomically
from experiments.storage.integrity import inspect_folder
from experiments.storage.manifest import MANIFEST, MARK
from tests.support.command_line import printed
from tests.support.small_sweep import ROOT, STUDY, run_here, sweep

pytestmark = pytest.mark.slow


@pytest.fixture
def folder(tmp_path, monkeypatch):
    monkeypatch.setattr("experiments.sweep.run_rounds", run_here)
    return sweep(tmp_path / "out")


def report(folder, text, out=None):
    place_report(open_unchecked(folder), {"numbers.tex": text}, out)


def forget(manifest, key):
    """Make a manifest like that of an earlier release."""
    content = json.loads(manifest.read_text("utf-8"))
    del content[key]
    manifest.write_text(json.dumps(content), "utf-8")


def rewrite(folder, change):
    """Replace the bytes of a shard, and record it as a resumed sweep does."""
    shard = min((folder / "runs").iterdir())
    name, rows = f"runs/{shard.name}", read_shard(shard).num_rows
    append_entry(folder, name, rows, write_atomically(folder, name, change(shard.read_bytes())))
    mark_finished(folder)


def encoded(table):
    file = io.BytesIO()
    pq.write_table(table, file, compression="gzip", use_dictionary=False)
    return file.getvalue()


@pytest.mark.parametrize("is_elsewhere", [False, True])
def test_only_a_report_that_can_be_made_again_is_replaced(folder, is_elsewhere):
    out = folder.parent / "elsewhere" if is_elsewhere else None
    report(folder, b"replaced", out)
    report(folder, b"of another release", out)
    forget((out or folder / "report") / "manifest.json", "release")
    report(folder, b"of fewer runs", out)
    sweep(folder, study=override(STUDY, "test", runs=44), resume=True)
    report(folder, b"current", out)
    kept = sorted(((out or folder) / "quarantine").glob("*/numbers.tex"), key=str)
    assert {path.read_bytes() for path in kept} == {b"of another release", b"of fewer runs"}
    assert ((out or folder / "report") / "numbers.tex").read_bytes() == b"current"


def test_the_kept_report_of_release_2_still_gives_the_new_names(tmp_path):
    with tarfile.open(ROOT / "tests" / "released" / "stored-2.0.0" / "sweep-with-report.tar.xz") as archive:
        archive.extractall(tmp_path, filter="data")
    [old] = tmp_path.rglob("report")
    manifest = {"what": MARK, "results": "", "files": {}}  # the archive has only a part of the report
    (old / MANIFEST).write_text(json.dumps(manifest), "utf-8")
    report(old.parent, b"new")
    kept = str(Path(old.parent, "quarantine", "report"))
    assert "study.survival.0.8\n" in printed("trace", "study.survived.0.8", "--report", kept)


def test_a_report_is_outdated_by_other_values_but_not_by_another_encoding(folder):
    report(folder, b"numbers")
    rewrite(folder, lambda shard: encoded(read_shard(shard)))
    assert not inspect_folder(folder).faults
    rewrite(folder, lambda shard: encoded(read_shard(shard)[::-1]))
    assert [fault.file for fault in inspect_folder(folder).faults] == ["report/manifest.json"]


def test_a_report_without_a_digest_of_values_survives_a_newer_pyarrow(folder):
    provenance = json.loads((folder / "provenance.json").read_text("utf-8"))
    earlier = provenance["versions"]["pyarrow"] = "1" + provenance["versions"]["pyarrow"][1:]
    store_file(folder, "provenance.json", json.dumps(provenance).encode())
    for shard in [*folder.glob("*/*.parquet")]:
        name, data = shard.relative_to(folder).as_posix(), as_written_by(shard.read_bytes(), earlier)
        append_entry(folder, name, read_shard(data).num_rows, write_atomically(folder, name, data))
    report(folder, b"numbers")
    forget(folder / "report" / "manifest.json", "values")
    min((folder / "runs").iterdir()).unlink()
    sweep(folder, resume=True)
    assert not inspect_folder(folder).faults
