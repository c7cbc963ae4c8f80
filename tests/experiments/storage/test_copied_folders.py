"""Results folders stay usable after Git, file managers and spreadsheets have touched them."""

from __future__ import annotations

import json
import re
import shutil
import subprocess
import tarfile
from pathlib import Path
from typing import Any

import pytest

from analysis.results.study_results import Results
from analysis.storage.atomic_folder import refuse_others
from analysis.storage.results_folder import open_results
from environment.errors import BadInput, CeasefireError
from environment.support.platforms import shell_split
from experiments.designs.study import parse_study
from experiments.running.shards import run_shard, successful_runs
from experiments.storage.copied_files import is_system_file
from experiments.storage.finishing import mark_finished
from experiments.storage.folder import check_folder, store_file
from experiments.storage.integrity import inspect_folder
from experiments.sweep import run_sweep
from experiments.versioning.identity import SEMANTICS
from tests.released.folders import checksums
from tests.support.command_line import ceasefire, printed
from tests.support.small_sweep import run_here, sweep
from tests.support.stored_sweeps import digests
from tests.support.toy_engines import interacting, resolve, simulate_at_once

pytestmark = pytest.mark.usefixtures("unrendered")
ARCHIVES = Path(__file__).parents[2] / "released" / "results"
RELEASED = sorted(path.name.removesuffix(".tar.xz") for path in ARCHIVES.glob("*.tar.xz"))
OLD = "semantics-5"
SYSTEM_FILES = (".DS_Store", "._effect.csv", "._0-40-a.parquet", "Thumbs.db", "desktop.ini", "~$effect.csv")
needs_git = pytest.mark.skipif(shutil.which("git") is None, reason="Git is not installed")


@pytest.fixture(autouse=True)
def _quickly(monkeypatch: pytest.MonkeyPatch) -> None:
    """Simulate in this process, and write reports without the PDF and the RO-Crate."""
    monkeypatch.setattr("experiments.sweep.run_rounds", run_here)
    monkeypatch.setattr("ceasefire.documents.report.report_files.has_typst", lambda: False)
    monkeypatch.setattr("ceasefire.documents.report.report_files.crate_json", lambda *_: b"{}")


def released(name: str, place: Path) -> Path:
    with tarfile.open(ARCHIVES / f"{name}.tar.xz") as archive:
        archive.extractall(place, filter="data")
    return place / name


def toy_sweep(folder: Path, **options: Any) -> Path:
    return sweep(folder, simulate=simulate_at_once, **options)


def real_sweep(place: Path) -> Path:
    (place / "s.toml").write_text(
        "days = 5\nruns = 2\nviolators = []\nparameters.reliability = [0.5]\n", "utf-8"
    )
    folder = place / "my results"
    printed("sweep", str(place / "s.toml"), "--out", str(folder))
    return folder


def through_git(folder: Path) -> Path:
    """Commit a folder and return it from a clone with the line ends of Git for Windows."""
    settings = ("user.name=Test", "user.email=test@example.org", "commit.gpgsign=false", "core.autocrlf=true")
    git = ["git", *(word for setting in settings for word in ("-c", setting))]
    origin, clone = folder.parent / "origin", folder.parent / "clone"
    shutil.copytree(folder, origin / folder.name)
    for words in (["init"], ["add", "-f", "."], ["commit", "-m", "Add results"], ["clone", ".", str(clone)]):
        subprocess.run([*git, *words], cwd=origin, check=True, capture_output=True)
    assert all(b"\r\n" in path.read_bytes() for path in clone.rglob("ledger"))
    return clone / folder.name


def add_system_files(folder: Path) -> None:
    for place in (folder, *filter(Path.is_dir, list(folder.rglob("*")))):
        for name in SYSTEM_FILES:
            (place / name).write_bytes(b"\0\1")


def save_in_a_spreadsheet(table: Path) -> None:
    table.write_text(table.read_text("utf-8").replace(",", ";"), "utf-8-sig", newline="\r\n")


def last_shard(folder: Path) -> Path:
    return max(folder.glob("runs/0*.parquet"))


def lose_last_shard(folder: Path) -> None:
    """Leave a folder like that of a sweep that was stopped."""
    shard, lines = last_shard(folder), (folder / "ledger").read_bytes().splitlines(keepends=True)
    (folder / "ledger").write_bytes(b"".join(line for line in lines if shard.name.encode() not in line))
    shard.unlink()


def follow(advice: str, folder: Path, backup: Path | None = None) -> None:
    """Carry out the first command in some advice or, if there is none, restore the file that it names."""
    if moved := re.search(r"move (.+) elsewhere, then", advice):
        shutil.move(moved[1], folder.parent / "elsewhere")
    if command := re.search(r"run `ceasefire (.+?)`", advice):
        printed(*shell_split(command[1]))
        return
    restore = re.search(r"restore (\S+) from a backup", advice)
    assert restore and backup and "--resume" not in advice, advice
    shutil.copy(backup / restore[1], folder / restore[1])


@pytest.mark.slow_cases(4)
@pytest.mark.slow
@needs_git
@pytest.mark.parametrize("name", RELEASED)
def test_released_folders_open_after_git_and_a_file_manager(name, tmp_path):
    folder = released(name, tmp_path)
    clone = through_git(folder)
    add_system_files(clone)
    printed("verify", str(clone))
    cloned, original = Results(clone), Results(folder)
    assert cloned.runs.equals(original.runs) and cloned.study == original.study
    assert cloned.source.means_file == original.source.means_file


@needs_git
@pytest.mark.slow
def test_a_cloned_report_is_verified_traced_and_rebuilt_to_the_same_bytes(tmp_path):
    folder = released(OLD, tmp_path)
    printed("report", str(folder))
    clone = through_git(folder)
    add_system_files(clone)
    printed("verify", str(clone))
    printed("effects", str(clone))
    traced = printed("trace", "tiny.violence_prevented_share.0.5", "--report", str(clone))
    assert traced.endswith(": equal\n") and "the file agrees" in traced
    printed("report", str(clone))
    assert digests(clone / "report") == digests(folder / "report")


@pytest.mark.slow
@needs_git
def test_a_cloned_folder_resumes_without_repeating_successful_runs_or_quarantining(tmp_path, monkeypatch):
    def only_failed_runs(task):
        assert task.earlier, "a shard was simulated again"
        assert sum(len(successful_runs(data)) for data in task.earlier) < task.count
        return run_shard(task)

    clone = through_git(toy_sweep(tmp_path / "out"))
    add_system_files(clone)
    monkeypatch.setattr("tests.support.small_sweep.run_shard", only_failed_runs)
    assert not inspect_folder(clone).faults
    toy_sweep(clone, resume=True)
    report = inspect_folder(clone)
    assert report.complete and not report.faults and not (clone / "quarantine").exists()


@pytest.mark.slow
@needs_git
def test_cloned_parts_with_system_files_are_joined(tmp_path, capsys):
    for part in (1, 2):
        toy_sweep(tmp_path / "out", part=(part, 3))
    clone = through_git(tmp_path / "out")
    (clone / "parts" / "3-of-3").mkdir()
    add_system_files(clone)
    toy_sweep(clone, resume=True, bare=True)
    assert "joined 3 of its parts" in capsys.readouterr().err and not (clone / "parts").exists()
    assert digests(clone / "runs") == digests(toy_sweep(tmp_path / "whole", bare=True) / "runs")


@pytest.mark.slow
def test_a_folder_grows_although_system_files_lie_among_the_runs_set_aside(tmp_path):
    folder = toy_sweep(tmp_path / "out", bare=True)
    for group in json.loads((folder / "provenance.json").read_bytes())["scenarios"]:
        (folder / "earlier" / group["digest"]).mkdir(parents=True, exist_ok=True)
    add_system_files(folder)
    assert inspect_folder(toy_sweep(folder, resume=True, runs=41, bare=True)).rows == 410


def test_an_output_folder_with_only_system_files_counts_as_empty(tmp_path):
    add_system_files(tmp_path)
    check_folder(tmp_path)
    refuse_others(tmp_path, None, "an empty folder")


@pytest.mark.parametrize("name", [".git/HEAD", ".gitignore", "._notes/draft.txt", "thumbs.db.txt"])
def test_a_folder_with_files_of_the_user_is_never_replaced(tmp_path, name):
    (tmp_path / name).parent.mkdir(exist_ok=True)
    (tmp_path / name).write_text("keep", "utf-8")
    assert not is_system_file(tmp_path / Path(name).parts[0])
    with pytest.raises(BadInput):
        refuse_others(tmp_path, {"report.html"}, "a report")


def test_a_results_folder_may_be_a_repository(tmp_path):
    folder = released(OLD, tmp_path)
    (folder / ".git").mkdir()
    (folder / ".gitattributes").write_text("* text=auto\n", "utf-8")
    printed("verify", str(folder))


def test_files_can_be_stored_after_the_empty_temporary_folder_was_dropped(tmp_path):
    folder = released(OLD, tmp_path)
    store_file(folder, "assessment.json", b"{}")
    printed("verify", str(folder))


@pytest.mark.slow
@pytest.mark.parametrize("name", ["effect.csv", "headline.csv", "likely.json"])
@pytest.mark.parametrize("change", [save_in_a_spreadsheet, Path.unlink])
def test_a_changed_derived_file_is_reported_but_does_not_block_the_runs(tmp_path, name, change, capsys):
    folder = released("semantics-7", tmp_path)
    change(folder / name)
    results = Results(folder)
    assert len(results.runs) == 200 and (results.source.means_file is not None) == (name != "likely.json")
    assert f"are not used: {name}" in capsys.readouterr().err
    verified = ceasefire("verify", str(folder))
    assert (
        verified.exit_code == 1 and verified.stdout.startswith(name) and "incomplete" not in verified.stdout
    )
    with pytest.raises(CeasefireError, match=name):
        open_results(folder, strict=True)


@pytest.mark.slow
def test_report_and_trace_use_the_runs_when_a_table_was_saved_again(tmp_path):
    folder = released("semantics-7", tmp_path)
    for name in ("effect.csv", "likely.json"):
        save_in_a_spreadsheet(folder / name)
    assert "are not used: effect.csv, likely.json" in " ".join(printed("report", str(folder)).split())
    traced = printed("trace", "tiny.violence_prevented_share.0.5", "--report", str(folder))
    assert traced.endswith(": equal\n") and "report/tables/effect.csv" in traced


@pytest.mark.slow
def test_a_sampled_sweep_is_reported_and_traced_from_its_runs(tmp_path):
    sample = {"method": "latin-hypercube", "size": 4, "keys": {"reliability": [0.0, 0.8]}}
    study = parse_study({"name": "toy", "runs": 3, "outcomes": ["violence"], "sample": sample}, "test")
    folder = run_sweep(study, tmp_path / "out", simulate=interacting, resolve=resolve)
    mark_finished(folder)
    printed("report", str(folder))
    numbers = json.loads((folder / "report" / "numbers.json").read_bytes())
    number = next(name for name in numbers if ".effect." in name)
    traced = json.loads(printed("trace", number, "--report", str(folder), "--format", "json"))
    assert traced["equal"] and traced["cell_equal"] and len(traced["shards"]) > 4
    assert (folder / "report" / "figures" / "estimates.svg").is_file()
    assert (folder / "report" / "tables" / "over-sample.csv").is_file()
    printed("verify", str(folder))


@pytest.mark.slow
def test_a_stray_file_among_the_runs_is_reported_but_not_read(tmp_path):
    folder = released(OLD, tmp_path)
    shutil.copy(last_shard(folder), folder / "runs" / "conflicted copy.parquet")
    assert len(Results(folder).runs) == 200
    assert inspect_folder(folder).unchecked == ["runs/conflicted copy.parquet"]


@pytest.mark.parametrize("name", ["runs/000003-full-00000000.parquet", "ukraine-acts.parquet"])
def test_converted_line_ends_in_a_run_file_are_damage(tmp_path, name):
    path = released("semantics-7", tmp_path) / name
    path.write_bytes(path.read_bytes().replace(b"\n", b"\r\n"))
    with pytest.raises(CeasefireError, match=f"{name} is damaged"):
        Results(tmp_path / "semantics-7")


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize(
    "pattern", ["runs/000003-*", "effect.csv", "study.toml", "provenance.json", "ledger"]
)
def test_the_advice_repairs_a_folder_of_an_older_model_version(tmp_path, pattern):
    folder, backup = released(OLD, tmp_path), released(OLD, tmp_path / "backup")
    (path,) = folder.glob(pattern)
    path.write_bytes(b"?" + path.read_bytes())
    faults = inspect_folder(folder).faults
    assert faults and not any("--resume" in fault.do for fault in faults)
    follow(faults[0].do, folder, backup)
    printed("verify", str(folder))


@pytest.mark.slow
def test_the_advice_repairs_a_folder_of_this_version(tmp_path):
    folder = real_sweep(tmp_path)
    before = digests(folder / "runs")
    last_shard(folder).write_bytes(b"damaged")
    save_in_a_spreadsheet(folder / "answer.csv")
    follow(ceasefire("effects", str(folder)).output, folder)
    printed("verify", str(folder))
    assert digests(folder / "runs") == before


@pytest.mark.slow
def test_the_advice_repairs_the_latest_released_folder(tmp_path):
    """It is resumed if the installed model and libraries are those that wrote it, and restored otherwise."""
    folder, backup = released(RELEASED[-1], tmp_path), released(RELEASED[-1], tmp_path / "backup")
    last_shard(folder).write_bytes(b"damaged")
    follow(inspect_folder(folder).faults[0].do, folder, backup)
    printed("verify", str(folder))
    assert checksums(folder) == checksums(backup)


@pytest.mark.slow
def test_the_advice_reports_an_unfinished_folder_of_an_older_version(tmp_path):
    folder = released(OLD, tmp_path)
    lose_last_shard(folder)
    refused = ceasefire("report", str(folder)).output
    assert f"only model version 5 can resume this folder, and this is version {SEMANTICS}" in refused
    follow(refused, folder)
    (folder / "report" / "manifest.json").unlink()
    follow(inspect_folder(folder).faults[0].do, folder)
    assert not inspect_folder(folder).faults


@pytest.mark.slow
def test_resuming_is_not_advised_where_it_would_be_refused(tmp_path, monkeypatch):
    with pytest.raises(BadInput) as refused:
        check_folder(released(OLD, tmp_path))
    assert "--resume" not in str(refused.value)

    folder = toy_sweep(tmp_path / "out", bare=True)
    last_shard(folder).unlink()
    assert "--resume" in inspect_folder(folder).faults[0].do
    with monkeypatch.context() as patch:
        patch.setattr("experiments.storage.advice.library_versions", lambda: {"numpy": "99"})
        assert "can only be resumed with numpy 2." in inspect_folder(folder).faults[0].do
    for name in ("study.toml", "provenance.json"):
        (folder / name).write_text("?", "utf-8")
    assert not any("--resume" in fault.do for fault in inspect_folder(folder).faults)
