"""Test that damaged files and disk errors are reported, and that resuming recomputes only what was lost."""

from __future__ import annotations

import hashlib
import json
import os
import re
import shutil
import sys
from collections.abc import Callable, Iterator
from functools import partial
from pathlib import Path
from typing import Any

import pyarrow.parquet as pq
import pytest

from analysis.results.study_results import Results
from analysis.storage.results_folder import open_unchecked
from analysis.storage.stopping_rule import PrecisionRule
from ceasefire.commands.verify import DamagedResults, verify_command
from environment.errors import BadInput, CeasefireError
from experiments.designs.study import override
from experiments.storage.checksums import FINISHED, _check, append_entry, ledger_line, read_ledger
from experiments.storage.finishing import replace_answer
from experiments.storage.folder import store_file
from experiments.storage.integrity import inspect_folder
from experiments.storage.layout import PRESENTED
from experiments.storage.lock import LEASE, MARK, FolderLock, describe_holder
from experiments.storage.store import load
from experiments.versioning.identity import SEMANTICS
from tests.support.command_line import printed
from tests.support.processes import finish, mounted, small_sweep
from tests.support.small_sweep import STUDY, run_here, sweep
from tests.support.stored_sweeps import COMMAND_STUDY, digests, stored
from tests.support.toy_engines import constant_share, noisy_share, resolve, simulate_at_once


@pytest.fixture(scope="module")
def whole(tmp_path_factory):
    """The small sweep, never interrupted."""
    return sweep(tmp_path_factory.mktemp("whole") / "out")


@pytest.fixture
def copy(whole, tmp_path):
    return Path(shutil.copytree(whole, tmp_path / "copy"))


def shard(folder: Path, number: int) -> Path:
    return sorted(folder.glob("runs/*"))[number]


def everything(folder: Path) -> dict[Path, Any]:
    """Return the digests of a folder's files and the targets of its links."""
    return digests(folder) | {path: path.is_symlink() and path.readlink() for path in folder.rglob("*")}


def flip(path: Path, at: float = 0.5) -> None:
    data = bytearray(path.read_bytes())
    data[int(len(data) * at)] ^= 1
    path.write_bytes(bytes(data))


def lines(folder: Path) -> list[bytes]:
    return (folder / "ledger").read_bytes().splitlines(keepends=True)


def forget(folder: Path, *names: str) -> None:
    """Remove the entries of these files from the checksum file."""
    kept = [line for line in lines(folder) if not any(name.encode() in line for name in names)]
    (folder / "ledger").write_bytes(b"".join(kept))


def truncate(path: Path, by: int = 100) -> None:
    path.write_bytes(path.read_bytes()[:-by])


def damage_line(folder: Path, name: str) -> None:
    (line,) = (line for line in lines(folder) if f'"{name}"'.encode() in line)
    (folder / "ledger").write_bytes(
        b"".join(lines(folder)).replace(line, line.replace(b'"rows": ', b'"rows": 1'))
    )


def assert_resumed(folder: Path, whole: Path, **options: Any) -> None:
    """Resume in this process, and check that the folder verifies and equals the undamaged one."""
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr("experiments.sweep.run_rounds", run_here)
        assert stored(sweep(folder, resume=True, simulate=simulate_at_once, **options)) == stored(whole)
    verify_command(str(folder))


DAMAGE: dict[str, tuple[Callable[[Path], Any], str, list[int]]] = {
    "a flipped byte": (lambda f: flip(shard(f, 3)), "runs/{3} is damaged", [3]),
    "a truncated shard": (lambda f: truncate(shard(f, 4)), "runs/{4} is damaged", [4]),
    "an empty shard": (lambda f: shard(f, 4).write_bytes(b""), "runs/{4} is damaged", [4]),
    "a missing shard": (lambda f: shard(f, 5).unlink(), "runs/{5} is missing", [5]),
    "a damaged line": (lambda f: damage_line(f, f"runs/{shard(f, 2).name}"), "is damaged and left out", [2]),
    "a foreign shard": (
        lambda f: (f / "runs" / "000099-full-00000000.parquet").write_bytes(b"x"),
        "runs/000099-full-00000000.parquet does not belong",
        [],
    ),
    "a damaged trace": (lambda f: flip(next(f.glob("failures/*"))), "failures/", []),
    "a damaged study": (lambda f: flip(f / "study.toml"), "study.toml is damaged", []),
    "a damaged provenance": (lambda f: flip(f / "provenance.json"), "provenance.json is damaged", []),
    "a damaged answer": (lambda f: flip(f / "answer.csv"), "answer.csv has changed", []),
}


@pytest.mark.slow_cases(3)
@pytest.mark.slow
@pytest.mark.parametrize("what", DAMAGE)
def test_resume_reports_damage_and_restores_only_lost_files(copy, whole, what, capfd):
    damage, said, again = DAMAGE[what]
    names = [path.name for path in sorted(copy.glob("runs/*"))]
    before = {path.name: path.stat().st_mtime_ns for path in copy.glob("runs/*")}
    damage(copy)
    with pytest.raises(DamagedResults):
        verify_command(str(copy))
    assert "What to do" in capfd.readouterr().out
    assert_resumed(copy, whole)
    assert said.format(*names) in capfd.readouterr().err
    after = {path.name: path.stat().st_mtime_ns for path in copy.glob("runs/*")}
    rewritten = {name for name, changed in after.items() if before.get(name) != changed}
    assert rewritten == {names[number] for number in again} | {
        f"{log.stem}.parquet" for log in whole.glob("failures/*")
    }
    assert (copy / "quarantine").is_dir() == (what not in ("a missing shard", "a damaged line"))


@pytest.mark.slow
def test_resume_removes_a_truncated_last_line_of_the_ledger(copy, whole):
    last = json.loads(lines(copy)[-1])["name"]
    truncate(copy / "ledger", 30)
    report = inspect_folder(copy)
    assert [(fault.file, fault.what) for fault in report.faults] == [("ledger", "its last line is cut short")]
    assert last == FINISHED and not report.finished
    assert_resumed(copy, whole)


def test_a_damaged_column_with_a_matching_checksum_gets_one_message(copy):
    path = shard(copy, 0)
    name = path.relative_to(copy).as_posix()
    column = pq.read_metadata(path).row_group(0).column(0)
    last_byte = column.dictionary_page_offset + column.total_compressed_size - 1
    flip(path, (last_byte + 0.5) / path.stat().st_size)
    append_entry(copy, name, read_ledger(copy)[name]["rows"], hashlib.sha256(path.read_bytes()).hexdigest())
    [fault] = inspect_folder(copy).faults
    assert fault.file == name and fault.what.startswith("cannot be read as Parquet")
    with pytest.raises(CeasefireError, match="cannot be read as Parquet"):
        load(copy)


def test_resume_restores_a_damaged_trace_of_failed_runs(copy, whole, monkeypatch):
    monkeypatch.setattr("experiments.sweep.run_rounds", run_here)
    flip(next(copy.glob("failures/*")))
    sweep(copy, resume=True, bare=True)
    assert digests(copy / "failures").keys() == digests(whole / "failures").keys()


def test_resume_rejects_results_of_unknown_origin(copy):
    flip(copy / "study.toml")
    flip(copy / "provenance.json")
    with pytest.raises(CeasefireError, match="its sweep is unknown"):
        sweep(copy, resume=True)


def test_verify_accepts_an_intact_folder(whole, capsys):
    verify_command(str(whole), "json")
    said = json.loads(capsys.readouterr().out)
    assert (said["verdict"], said["rows"], said["shards"], said["expected"]) == ("whole", 400, 10, 10)
    assert said["faults"] == []


@pytest.mark.slow
def test_verify_detects_a_changed_byte_in_any_file(copy):
    names = list(digests(copy))
    assert len(names) > 15
    for name in names:
        for at in (0.0, 0.4, 0.999):
            flip(copy / name, at)
            report = inspect_folder(copy)
            assert report.faults or not report.complete, (name, at)
            flip(copy / name, at)
    assert inspect_folder(copy).complete


def test_verify_reports_missing_shards(copy, capsys):
    for path in sorted(copy.glob("runs/*"))[:4]:
        forget(copy, path.name)
        path.unlink()
    with pytest.raises(DamagedResults, match="incomplete"):
        verify_command(str(copy))
    assert "incomplete: 6 of 10 shards" in capsys.readouterr().out


def test_verify_rejects_other_folders(tmp_path):
    (tmp_path / "thesis.tex").write_text("text", "utf-8")
    for folder in (tmp_path, tmp_path / "thesis.tex", tmp_path / "nowhere"):
        with pytest.raises(BadInput):
            verify_command(str(folder))


def with_another_clause(framework: str, scenario: str, settings: dict[str, Any], days: float | None) -> Any:
    return resolve(framework, scenario, {**settings, "clause": 7}, days)


@pytest.mark.parametrize(
    ("change", "said"),
    [
        ({"seed": 4}, "seed: got 4; allowed: 3"),
        ({"runs": 39}, "runs: got 39; allowed: 40"),
        ({"study": override(STUDY, "x", settings={"stance": "firm"})}, "settings.stance: got 'firm'"),
        ({"resolve": with_another_clause}, "scenario of group 0 (observe-only)"),
        ({"study": override(STUDY, "x", parameters={"reliability": [0, 1]})}, "parameters.reliability: got"),
        ({"study": override(STUDY, "x", precision=0.5)}, "precision: got 0.5; allowed: None"),
        ({"simulate": "other_rules:simulate"}, "rules: got 'of another day'; allowed: None"),
    ],
)
def test_resume_rejects_another_sweep(copy, tmp_path, monkeypatch, change, said):
    other = (
        "from tests.support.toy_engines import constant_share as simulate\n"
        "def engine_digest(): return 'of another day'\n"
    )
    (tmp_path / "other_rules.py").write_text(other, "utf-8")
    monkeypatch.syspath_prepend(tmp_path)
    before = stored(copy)
    with pytest.raises(BadInput) as caught:
        sweep(copy, resume=True, **change)
    assert said in str(caught.value)
    assert stored(copy) == before and not (copy / "lease").exists()


@pytest.mark.slow
def test_a_folder_resumes_with_its_own_columns_after_the_engine_gains_an_outcome(copy, tmp_path, monkeypatch):
    later = (
        "from tests.support.toy_engines import simulate_at_once\n"
        "def simulate(scenario, seed, replication): return simulate_at_once(scenario, seed, replication) | {'new': 1}\n"
        "def outcome_types(): return {'new': float}\n"
        "def engine_digest(): return 'of a later day'\n"
    )
    (tmp_path / "later_rules.py").write_text(later, "utf-8")
    monkeypatch.syspath_prepend(tmp_path)
    lost, columns = shard(copy, 1), load(copy).columns
    content = lost.read_bytes()
    lost.unlink()
    sweep(copy, resume=True, simulate="later_rules:simulate")
    assert lost.read_bytes() == content and load(copy).columns.equals(columns)


def test_resume_rejects_another_semantics_version(copy, monkeypatch):
    monkeypatch.setattr("experiments.versioning.identity.SEMANTICS", SEMANTICS + 1)
    with pytest.raises(
        BadInput, match=f"semantics: got {SEMANTICS + 1}; allowed: {SEMANTICS}.*another version"
    ):
        sweep(copy, resume=True)


def test_resume_rejects_other_rules_despite_damaged_provenance(copy, tmp_path, monkeypatch):
    other = "from tests.support.toy_engines import simulate\ndef engine_digest(): return 'of a third day'\n"
    (tmp_path / "third_rules.py").write_text(other, "utf-8")
    monkeypatch.syspath_prepend(tmp_path)
    flip(copy / "provenance.json")
    before = everything(copy)
    with pytest.raises(BadInput, match=r"rules of runs/000000-.*: got 'of a third day'; allowed: ''"):
        sweep(copy, resume=True, simulate="third_rules:simulate")
    assert everything(copy) == before
    monkeypatch.setattr("experiments.versioning.identity.SEMANTICS", SEMANTICS + 1)
    said = rf"semantics of runs/000000-.*: got '{SEMANTICS + 1}'; allowed: '{SEMANTICS}'"
    with pytest.raises(BadInput, match=said):
        sweep(copy, resume=True)


@pytest.mark.parametrize("name", ["numpy", "numba"])
def test_resume_rejects_another_library_version(copy, name):
    said = json.loads((copy / "provenance.json").read_text("utf-8"))
    store_file(
        copy, "provenance.json", json.dumps(said | {"versions": said["versions"] | {name: "0.1"}}).encode()
    )
    with pytest.raises(BadInput, match=f"version of {name}: got .*; allowed: '0.1'"):
        sweep(copy, resume=True)


def test_a_folder_that_another_pyarrow_wrote_is_resumed(copy):
    before = load(copy)
    said = json.loads((copy / "provenance.json").read_text("utf-8"))
    store_file(
        copy,
        "provenance.json",
        json.dumps(said | {"versions": said["versions"] | {"pyarrow": "0.1"}}).encode(),
    )
    min((copy / "runs").glob("*.parquet")).unlink()
    assert load(sweep(copy, resume=True)).equals(before)


@pytest.mark.slow
def test_resume_rejects_another_compiled_loop(copy, monkeypatch):
    said = json.loads((copy / "provenance.json").read_text("utf-8"))
    assert said["loop"] is None
    store_file(copy, "provenance.json", json.dumps(said | {"loop": "of another day"}).encode())
    monkeypatch.setattr("experiments.running.plan.SweepPlan.loop", lambda plan: "of this day")
    with pytest.raises(
        BadInput, match="digest of the compiled loop: got 'of this day'; allowed: 'of another"
    ):
        sweep(copy, resume=True, simulate="tests.support.toy_engines:constant_share")


@pytest.mark.slow
@pytest.mark.parametrize("files", [[], ["lease"], ["lease", "ledger"]])
def test_a_folder_with_only_a_lease_starts_a_sweep(tmp_path, whole, files):
    for name in files:
        (tmp_path / name).touch()
    sweep(tmp_path, resume=True)
    assert stored(tmp_path) == stored(whole)


@pytest.mark.parametrize("what", ["a file", "a link to a file", "a link to nothing", "a folder"])
@pytest.mark.parametrize("resume", [False, True])
def test_files_that_only_have_the_name_of_a_lease_are_not_changed(tmp_path, what, resume):
    folder, victim = tmp_path / "flat", tmp_path / "victim.txt"
    folder.mkdir()
    victim.write_text("Rent is due on the first.", "utf-8")
    if what == "a file":
        shutil.copy(victim, folder / "lease")
    elif what == "a folder":
        (folder / "lease").mkdir()
    else:
        (folder / "lease").symlink_to(victim if what.endswith("file") else tmp_path / "nothing")
    before = everything(tmp_path)
    with pytest.raises(BadInput, match="a folder without an unrelated file named 'lease'"):
        sweep(folder, resume=resume)
    with pytest.raises(BadInput), FolderLock(folder):
        pass
    assert everything(tmp_path) == before


FORGED: list[dict[str, Any]] = [
    {"name": 5, "rows": 1, "sha256": "0" * 64},
    {"name": "runs/x.parquet", "rows": -1, "sha256": "0" * 64},
    {"name": "runs/x.parquet", "rows": "one", "sha256": "0" * 64},
    {"name": "runs/x.parquet", "rows": 1, "sha256": 7},
    {"name": "runs/x.parquet", "rows": 1},
    {"name": "runs/x.parquet"},
]


@pytest.mark.slow
def test_malformed_ledger_lines_are_damage(copy, whole):
    first = len(lines(copy)) + 1
    with (copy / "ledger").open("a", encoding="utf-8") as file:
        for entry in FORGED:
            file.write(json.dumps({**entry, "check": _check(entry)}) + "\n")
    damaged = [f"line {first + number} is damaged" for number in range(len(FORGED))]
    assert [fault.what for fault in inspect_folder(copy).faults] == damaged
    with pytest.raises(CeasefireError, match="is damaged"):
        load(copy)
    assert_resumed(copy, whole, workers=1)
    assert not (copy / "quarantine").exists()


@pytest.mark.slow
@pytest.mark.parametrize("text", ["[]", "{}", '{"scenarios": [{}]}', "[" * 100_000])
def test_resume_restores_an_empty_provenance(copy, whole, text):
    store_file(copy, "provenance.json", text.encode())
    with pytest.raises(DamagedResults):
        verify_command(str(copy))
    assert_resumed(copy, whole, workers=1)


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize("room", [".tmp", "runs", "baselines", "failures", "quarantine", "figures"])
@pytest.mark.parametrize("what", ["a link", "a file"])
def test_a_subfolder_that_is_a_link_or_a_file_is_rejected(copy, room, what):
    outside = copy.parent / "outside"
    outside.mkdir()
    (outside / "victim.txt").write_text("keep", "utf-8")
    shutil.rmtree(copy / room, ignore_errors=True)
    if what == "a link":
        (copy / room).symlink_to(outside)
    else:
        (copy / room).write_text("not a folder", "utf-8")
    before = everything(copy.parent)
    with pytest.raises(
        BadInput, match=f"{room} is a link" if what == "a link" else f"{room} is not a folder"
    ):
        sweep(copy, resume=True)
    assert everything(copy.parent) == before


@pytest.mark.slow
def test_the_temporary_folder_is_cleared_without_following_links(copy, whole):
    outside = copy.parent / "outside"
    outside.mkdir()
    (outside / "victim.txt").write_text("keep", "utf-8")
    (copy / ".tmp" / "deep" / "deeper").mkdir(parents=True)
    (copy / ".tmp" / "deep" / "link").symlink_to(outside)
    (copy / ".tmp" / "link").symlink_to(outside)
    sweep(copy, resume=True, workers=1)
    assert (outside / "victim.txt").read_text("utf-8") == "keep" and list((copy / ".tmp").iterdir()) == []
    assert stored(copy) == stored(whole)


def harms(whole: Path, kind: str) -> Iterator[tuple[str, bytes | None]]:
    """Yield a file name and damaged content for every file or checksum line; None means a deleted file."""
    for name in digests(whole) if kind.endswith("file") else ["ledger"]:
        parts = lines(whole) if kind.endswith("line") else [(whole / name).read_bytes()]
        for number, part in enumerate(map(bytearray, parts)):
            part[-1 if kind == "end line" else len(part) // 2] ^= 1
            harmed = [*parts[:number], b"" if kind == "delete line" else part, *parts[number + 1 :]]
            yield name, None if kind == "delete file" else b"".join(harmed)


@pytest.mark.long
@pytest.mark.parametrize("kind", ["flip line", "end line", "delete line", "flip file", "delete file"])
def test_any_damage_is_detected_and_repaired(whole, tmp_path, kind, monkeypatch):
    """The tables follow from the runs, which are compared, so they are copied; the tests above compute them."""
    tables = [name for name in digests(whole) if name in PRESENTED]
    monkeypatch.setattr("experiments.sweep.run_rounds", run_here)
    monkeypatch.setattr(
        "tests.support.small_sweep._conclude",
        lambda folder: replace_answer(folder, {name: (whole / name).read_bytes() for name in tables}),
    )
    for number, (name, data) in enumerate(harms(whole, kind)):
        folder = shutil.copytree(whole, tmp_path / str(number))
        (folder / name).unlink()
        if data is not None:
            (folder / name).write_bytes(data)
        if kind == "delete line" and re.search(rb'"(figures/|runs\.csv)', lines(whole)[number]):
            assert inspect_folder(folder).unchecked == [
                json.loads(lines(whole)[number])["name"]
            ]  # a user's file
        else:
            with pytest.raises(DamagedResults):
                verify_command(str(folder))
        assert_resumed(folder, whole, workers=1)
        assert digests(folder / "failures").keys() == digests(whole / "failures").keys()


@pytest.mark.parametrize("data", [b"", b"\0" * 4096])
def test_resume_rejects_another_sweep_despite_a_lost_ledger(copy, whole, data):
    (copy / "ledger").write_bytes(data)
    with pytest.raises(DamagedResults):
        verify_command(str(copy))
    before = everything(copy)
    with pytest.raises(BadInput, match="seed"):
        sweep(copy, resume=True, seed=4)
    assert everything(copy) == before


@pytest.mark.parametrize("name", ["failures/000099-full-00000000.txt", "runs/000099-full-00000000.parquet"])
def test_verify_names_the_files_of_another_sweep(copy, name):
    (copy / name).write_text("other", "utf-8")
    faults = [(fault.file, fault.what) for fault in inspect_folder(copy).faults]
    assert faults == [(name, "has no recorded checksum")]


@pytest.mark.slow
def test_shards_outside_the_design_are_reported_and_quarantined(copy, whole):
    lost, stranger = f"runs/{shard(copy, 5).name}", "runs/000099-full-00000000.parquet"
    data = shard(copy, 5).read_bytes()
    forget(copy, lost)
    shard(copy, 5).unlink()
    store_file(copy, stranger, data)
    with (copy / "ledger").open("ab") as file:
        file.write(ledger_line(stranger, 40, hashlib.sha256(data).hexdigest()))
    report = inspect_folder(copy)
    assert [(fault.file, fault.what) for fault in report.faults] == [
        (stranger, "does not belong to this study's design")
    ]
    assert (report.shards, report.expected, report.complete) == (9, 10, False)
    assert_resumed(copy, whole, workers=1)


def test_a_sweep_without_its_mark_is_not_complete(copy):
    forget(copy, FINISHED)
    report = inspect_folder(copy)
    assert (report.faults, report.shards, report.complete) == ([], 10, False)


def test_failure_logs_of_a_running_sweep_are_not_reported_as_damage(copy):
    forget(copy, "failures/")
    assert {fault.what for fault in inspect_folder(copy).faults} == {"has no recorded checksum"}
    with FolderLock(copy):
        assert inspect_folder(copy).faults == []


@pytest.mark.skipif(os.name != "posix", reason="Windows flushes no folder")
def test_a_file_is_flushed_then_renamed_then_recorded(copy, monkeypatch):
    new, flushed = copy / "new.csv", []

    def note(handle):
        flushed.append((os.fstat(handle).st_ino, new.exists(), b"new.csv" in lines(copy)[-1]))

    monkeypatch.setattr(os, "fsync", note)
    store_file(copy, new.name, b"text")
    file, folder, ledger = (path.stat().st_ino for path in (new, copy, copy / "ledger"))
    assert flushed == [(file, False, False), (folder, True, False), (ledger, True, True)]


@pytest.mark.long
def test_a_file_size_limit_ends_the_sweep_without_a_traceback(tmp_path, env, whole):
    resource = pytest.importorskip("resource")
    folder, sizes = tmp_path / "out", (100, 1000, 2500, 4000)
    env = env | {"PYTHONDONTWRITEBYTECODE": "1"}  # the limit would cut that short too
    for size in sizes:
        limit = partial(resource.setrlimit, resource.RLIMIT_FSIZE, (size, size))
        done = finish(small_sweep(folder, "resume", "bare"), env, preexec_fn=limit)
        assert done.returncode == 1, (size, done.stderr)
        assert "File too large" in done.stderr and "Traceback" not in done.stderr
        assert {fault.what for fault in inspect_folder(folder).faults} <= {
            "has no recorded checksum", "its last line is cut short", "is missing, so the design is unknown",
        }  # fmt: skip
    assert stored(sweep(folder, resume=True)) == stored(whole)


@pytest.mark.long
@pytest.mark.parametrize("size", ["24k", "60k", "80k"])
def test_a_full_disk_ends_the_sweep_with_one_sentence_and_it_can_be_resumed(tmp_path, env, whole, size):
    with mounted(tmp_path / "disk", size) as remount:
        if remount is None:
            pytest.skip("may not mount: the same is tested with files that may not grow")
        folder = tmp_path / "disk" / "out"
        done = finish(small_sweep(folder, "bare"), env)
        assert done.returncode == 1, done.stderr
        assert "No space left on device" in done.stderr and "Traceback" not in done.stderr
        remount("size=50m")
        assert stored(sweep(folder, resume=True)) == stored(whole)


def command(study: Path, folder: Path, *words: str) -> list[str]:
    """Return the command line for a two-day sweep of the real model."""
    study.write_text(COMMAND_STUDY, "utf-8")
    options = ["--workers", "2", "--out", str(folder), *words]
    return [sys.executable, "-m", "ceasefire", "sweep", str(study), *options]


@pytest.mark.usefixtures("unrendered")
@pytest.mark.long
def test_the_command_on_a_full_disk_explains_how_to_resume(tmp_path, env):
    with mounted(tmp_path / "disk", "60k") as remount:
        if remount is None:
            pytest.skip("may not mount: the same is tested with files that may not grow")
        words = command(tmp_path / "study.toml", tmp_path / "disk" / "out")
        done = finish(words, env)
        assert done.returncode == 1 and done.stdout == ""
        assert "Traceback" not in done.stderr
        last = done.stderr.splitlines()[-1]
        assert last.startswith("ceasefire: No space left on device: ")
        assert last.endswith(f"--out {tmp_path}/disk/out --resume")
        remount("size=50m")
        printed(*words[3:], "--resume")
        printed("verify", words[-1])


@pytest.mark.slow
@pytest.mark.skipif(os.name != "posix", reason="permissions of Linux and macOS")
def test_an_unwritable_folder_gives_a_one_line_error(tmp_path, env):
    with mounted(tmp_path / "disk", "1m") as remount:
        if remount:
            remount("ro")
        elif os.getuid():
            (tmp_path / "disk").chmod(0o555)
        else:
            pytest.skip("root may write anywhere, and may not mount here")
        done = finish(small_sweep(tmp_path / "disk" / "out"), env)
        assert done.returncode == 1
        assert len(done.stderr.splitlines()) == 1 and "Traceback" not in done.stderr


def precise(width: float, runs: int = 3000) -> Any:
    return override(STUDY, "x", runs=runs, precision=width, outcomes=["violence"])


@pytest.mark.slow
def test_a_sweep_by_precision_stops_when_the_intervals_are_narrow(tmp_path):
    study = precise(0.02)  # every pair has the same effect, whose interval narrows as 1 / runs
    folder = sweep(tmp_path / "out", study=study, stop=PrecisionRule(study), simulate=constant_share)
    rows = load(folder, ["arm", "point", "baseline", "replication"])
    counts = rows.groupby(["arm", "baseline", "point"], dropna=False).size()
    effects = Results.from_folder(open_unchecked(folder)).effects()
    assert counts.max() <= 400 and (effects["high"] - effects["low"]).max() <= 0.02
    assert inspect_folder(folder).complete


@pytest.mark.slow
def test_a_sweep_by_precision_ends_at_its_limit(tmp_path):
    study = precise(1e-9, runs=700)
    folder = sweep(tmp_path / "out", study=study, stop=PrecisionRule(study), simulate=noisy_share)
    rows = load(folder, ["replication"])
    assert rows["replication"].max() == 699 and len(rows) == 700 * 10


@pytest.mark.long
def test_a_resumed_sweep_by_precision_stops_at_the_same_run(tmp_path):
    study = precise(0.04)
    whole = sweep(tmp_path / "whole", study=study, stop=PrecisionRule(study), simulate=noisy_share)
    most = load(whole, ["replication"])["replication"].max() + 1
    assert 200 < most < 3000, "the test wants a sweep of several rounds that stops before its limit"
    for keep in (0, 3, 14, 32):
        copy = Path(shutil.copytree(whole, tmp_path / f"copy{keep}"))
        lines = (copy / "ledger").read_text("utf-8").splitlines(keepends=True)
        (copy / "ledger").write_text("".join(lines[: 2 + keep]), "utf-8")
        (copy / "answer.csv").unlink()
        assert not inspect_folder(copy).complete
        sweep(copy, study=study, stop=PrecisionRule(study), simulate=noisy_share, resume=True)
        assert stored(copy) == stored(whole)


@pytest.mark.usefixtures("unrendered")
@pytest.mark.long
def test_the_command_stops_by_precision_and_says_so(tmp_path):
    # In these runs, the intervals are about 0.021 and 0.022 wide at 800 pairs.
    chances = ("--seed", "14", "--set", "model_version=12", "--set", "opportunities.russia_per_day=0.06")
    limits = ("--precision", "0.0216", "--runs", "804", "--fixed-parameters")
    text = printed(*command(tmp_path / "study.toml", tmp_path / "out", *limits, *chances)[3:])
    assert "Each row stopped once its interval was at most 0.0216 wide, checked after 200 pairs" in text
    assert "At the limit of 804 pairs 1 row is still wider or without an interval" in text
    sizes = load(tmp_path / "out", ["arm", "point"]).groupby(["arm", "point"], observed=True).size()
    assert sizes.min() == 800 and sizes.max() == 804, "the wider row goes on, and the other stops"
    assert "(800 to 804 runs at fixed parameters, seed 14)" in " ".join(text.split())


def test_the_lock_names_only_the_present_writer(tmp_path):
    (tmp_path / LEASE).write_text(f" {MARK} of process 1 on {'a long name ' * 30}that was killed", "utf-8")
    with FolderLock(tmp_path):
        message = describe_holder(tmp_path)
    assert f"process {os.getpid()} on" in message and "killed" not in message
