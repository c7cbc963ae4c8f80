"""A folder with further files, as a later release may write them, opens, verifies and resumes."""

from __future__ import annotations

import hashlib
import json
import shutil
from pathlib import Path

import pytest

import ceasefire
from ceasefire.commands.verify import DamagedResults, verify_command
from ceasefire.page.tools import folders
from experiments.designs.study import override
from experiments.storage.checksums import ledger_text, scan_ledger
from experiments.storage.integrity import inspect_folder
from experiments.storage.store import load
from tests.support.command_line import printed
from tests.support.small_sweep import STUDY, run_here, sweep

LISTED = [
    "mechanisms.csv",
    "events/part=1/0.parquet",
    "runs/index.parquet",
    "baselines/_metadata",
    "failures/summary.txt",
    "figures/web/chart.svg",
]
UNLISTED = ["notes.md", "figures/mine.svg", "runs/conflicted copy.parquet", "failures/notes.txt"]
UNSAFE = [
    "../victim",
    "runs/../../victim",
    "{outside}/victim",
    "..\\victim",
    "C:victim",
    "",
    ".",
    "a\0",
    "\ud800",
]
CONTENT = b"further"
DIGEST = hashlib.sha256(CONTENT).hexdigest()


def record(folder: Path, names: list[str]) -> None:
    entries = [{"name": name, "rows": 3, "sha256": DIGEST, "since": "2.0"} for name in names]
    with (folder / "ledger").open("ab") as file:
        file.write(ledger_text(entries))


def add_further_files(folder: Path) -> Path:
    for name in (*LISTED, *UNLISTED):
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_bytes(CONTENT)
    record(folder, LISTED)
    return folder


@pytest.fixture(scope="module")
def whole(tmp_path_factory):
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr("experiments.sweep.run_rounds", run_here)
        return sweep(tmp_path_factory.mktemp("whole") / "out")


@pytest.fixture
def later(whole, tmp_path, monkeypatch):
    monkeypatch.setattr("experiments.sweep.run_rounds", run_here)
    return add_further_files(Path(shutil.copytree(whole, tmp_path / "later")))


@pytest.mark.slow
def test_verify_checks_the_listed_files_and_names_the_others(later, whole, capsys):
    report, plain = inspect_folder(later), inspect_folder(whole)
    assert (report.files, report.rows) == (plain.files + len(LISTED), plain.rows)
    assert sorted(report.unchecked) == sorted(UNLISTED)
    verify_command(str(later))
    assert "not checked: notes.md" in capsys.readouterr().out
    assert load(later).equals(load(whole))


@pytest.mark.slow
def test_a_damaged_further_file_fails_only_verify(later):
    (later / LISTED[0]).write_bytes(b"edited")
    (later / LISTED[2]).unlink()
    assert [fault.file for fault in inspect_folder(later).faults] == [LISTED[0], LISTED[2]]
    with pytest.raises(DamagedResults):
        verify_command(str(later))
    assert ceasefire.load(later).source.changed == ()
    sweep(later, resume=True, bare=True)
    assert (later / LISTED[0]).read_bytes() == b"edited"


@pytest.mark.slow
def test_files_with_unsafe_names_are_never_opened(later, tmp_path, monkeypatch):
    victim, read_bytes = tmp_path / "victim", Path.read_bytes
    victim.write_bytes(b"keep")
    (later / "link").symlink_to(tmp_path)
    names = [*(name.format(outside=tmp_path.as_posix()) for name in UNSAFE), "link/victim"]
    record(later, names)
    opened = []
    monkeypatch.setattr(Path, "read_bytes", lambda path: opened.append(path.name) or read_bytes(path))
    assert {*names} <= {*inspect_folder(later).unchecked}
    verify_command(str(later))
    verify_command(str(later), "json")
    ceasefire.load(later)
    sweep(later, resume=True, bare=True, study=override(STUDY, "test", runs=44))
    assert not any("victim" in name for name in opened) and read_bytes(victim) == b"keep"


@pytest.mark.slow
@pytest.mark.parametrize("runs", [40, 44])
def test_resuming_keeps_further_files_and_their_checksums(later, runs):
    before = scan_ledger(later).further
    min((later / "runs").glob("0*")).unlink()
    sweep(later, resume=True, study=override(STUDY, "test", runs=runs))
    assert scan_ledger(later).further == before and not (later / "quarantine").exists()
    assert all((later / name).read_bytes() == CONTENT for name in (*LISTED, *UNLISTED))
    verify_command(str(later))


@pytest.mark.long
@pytest.mark.usefixtures("unrendered")
def test_every_route_opens_a_what_if_with_further_files(tmp_path, monkeypatch):
    monkeypatch.setattr("ceasefire.documents.report.report_files.has_typst", lambda: False)
    folder = tmp_path / "out"
    made = ceasefire.compare(changes={"reliability": 0.9}, runs=8, days=30, workers=1, out=folder)
    printed("report", str(folder))
    effects, page = printed("effects", str(folder)), folders.stored_answer(tmp_path, {"folder": "out"})
    for place in (folder, folder / "changed"):
        record(add_further_files(place), ["../victim"])
    manifest = json.loads((folder / "report" / "manifest.json").read_bytes())
    manifest["files"] |= {"data/further.csv": DIGEST, "../../victim": DIGEST}
    (folder / "report" / "manifest.json").write_text(json.dumps(manifest), "utf-8")
    (folder / "report" / "data").mkdir()
    (folder / "report" / "data" / "further.csv").write_bytes(CONTENT)

    assert str(ceasefire.load(folder)) == str(made)
    assert printed("effects", str(folder)) == effects
    reopened = folders.stored_answer(tmp_path, {"folder": "out"})
    assert reopened.pop("state") != page.pop("state")  # the time of the folder's last change
    assert reopened == page
    assert "changed/notes.md" in printed("verify", str(folder))
    number = next(iter(json.loads((folder / "report" / "numbers.json").read_bytes())))
    printed("trace", number, "--report", str(folder))
    printed("report", str(folder))
