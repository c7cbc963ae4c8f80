"""Places where people work: fewer processors than the machine has, file systems that refuse, homes that are shared."""

from __future__ import annotations

import errno
import os
from pathlib import Path
from typing import Any

import pytest

from environment.errors import CeasefireError
from environment.sources import VARIABLE, CodeStore
from experiments import workers
from experiments.folder import Lease, make_subfolders, write_atomically
from experiments.study import _party
from experiments.workers import processors
from tests.command_line import python


@pytest.mark.skipif(not hasattr(os, "sched_setaffinity"), reason="processes are bound to processors on Linux")
def test_a_process_bound_to_one_processor_has_one_worker() -> None:
    one = str(min(os.sched_getaffinity(0)))
    asked = "import os; os.sched_setaffinity(0, {int(os.environ['ONE'])}); from experiments.sweep import _workers; "
    assert python("-c", asked + "print(_workers(None, None))", ONE=one).stdout == "1\n"


@pytest.mark.parametrize(
    ("own", "files", "allowed"),
    [
        ("0::/\n", {"cpu.max": "150000 100000"}, 2),
        ("0::/job/step\n", {"job/cpu.max": "300000 100000", "job/step/cpu.max": "max 100000"}, 3),
        ("0::/\n", {"cpu.max": "max 100000"}, 64),
        ("3:cpuset:/\n1:cpu,cpuacct:/docker/1\n0::/\n",
         {"cpu/cpu.cfs_quota_us": "50000", "cpu/cpu.cfs_period_us": "100000"}, 1),
        ("1:cpu:/\n", {"cpu/cpu.cfs_quota_us": "-1", "cpu/cpu.cfs_period_us": "100000"}, 64),
        ("1:memory:/\n", {}, 64),
    ],
)  # fmt: skip
def test_a_container_s_limit_counts(
    own: str, files: dict[str, str], allowed: int, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    for name, text in files.items():
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).write_text(text)
    (tmp_path / "own").write_text(own)
    monkeypatch.setattr(workers, "OWN_GROUPS", tmp_path / "own")
    monkeypatch.setattr(workers, "GROUPS", tmp_path)
    for name in ("sched_getaffinity", "process_cpu_count"):
        monkeypatch.setattr(os, name, lambda *_: range(64) if _ else 64, raising=False)
    assert processors() == allowed


def refusing(times: int, monkeypatch: pytest.MonkeyPatch) -> None:
    """Refuse some renames, as Windows does while a virus scanner reads a new file."""
    left, replace = [times], os.replace

    def refuse(source: Any, target: Any) -> None:
        left[0] -= 1
        if left[0] >= 0:
            raise PermissionError(errno.EACCES, "Access is denied", str(source))
        replace(source, target)

    monkeypatch.setattr(os, "replace", refuse)


def test_a_refused_rename_is_tried_again_and_given_up_after_some_seconds(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    make_subfolders(tmp_path)
    refusing(2, monkeypatch)
    write_atomically(tmp_path, "runs/a", b"text")
    assert (tmp_path / "runs" / "a").read_bytes() == b"text"
    monkeypatch.setattr("experiments.folder.RETRY_SECONDS", 0.1)
    refusing(10**6, monkeypatch)
    with pytest.raises(PermissionError):
        write_atomically(tmp_path, "runs/b", b"text")
    assert [path.name for path in tmp_path.rglob("*") if path.is_file()] == ["a"]


@pytest.mark.skipif(os.name != "posix", reason="locks of Linux and macOS")
@pytest.mark.parametrize("code", [errno.ENOSYS, errno.ENOLCK, errno.EOPNOTSUPP])
def test_a_file_system_without_locks_is_named_and_nothing_is_left(
    code: int, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    def refuse(file: int, operation: int) -> None:
        raise OSError(code, os.strerror(code))

    monkeypatch.setattr("fcntl.flock", refuse)
    with pytest.raises(CeasefireError) as caught, Lease(tmp_path / "out"):
        pass
    said = str(caught.value)
    assert str(tmp_path / "out") in said and os.strerror(code) in said and "--out" in said
    assert list((tmp_path / "out").iterdir()) == []


def test_code_compiled_for_another_processor_is_not_taken_for_ours(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv(VARIABLE, str(tmp_path))
    ours = CodeStore("rules", []).place
    assert CodeStore("rules", []).place == ours
    monkeypatch.setattr("llvmlite.binding.get_host_cpu_name", lambda: "another")
    assert CodeStore("rules", []).place != ours
    monkeypatch.setenv("NUMBA_CPU_NAME", "generic")  # as clusters of several kinds of processors set it
    shared = CodeStore("rules", []).place
    monkeypatch.setattr("llvmlite.binding.get_host_cpu_name", lambda: "a third")
    assert CodeStore("rules", []).place == shared


def test_a_party_on_another_drive_of_windows_is_found(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    def refuse(path: Path) -> str:
        raise ValueError("path is on mount 'D:', start on mount 'C:'")

    (tmp_path / "own.py").touch()
    monkeypatch.setattr("os.path.relpath", refuse)
    assert _party("own.py:Mine", tmp_path) == f"{tmp_path / 'own.py'}:Mine"
