"""Start and kill real processes, and mount small file systems, for tests of fault tolerance."""

from __future__ import annotations

import os
import signal
import subprocess
import sys
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

TESTS = Path(__file__).resolve().parents[1]
ROOT = TESTS.parent
PATIENCE = 120.0  # seconds that anything may take


def environment(cache: Path) -> dict[str, str]:
    """Return environment variables with which a child process caches bytecode, so that it restarts quickly.

    If PYTHONDONTWRITEBYTECODE is set, the bytecode goes into `cache` instead of the usual folders.
    """
    if "PYTHONDONTWRITEBYTECODE" not in os.environ:
        return dict(os.environ)
    kept = {key: value for key, value in os.environ.items() if key != "PYTHONDONTWRITEBYTECODE"}
    return kept | {"PYTHONPYCACHEPREFIX": str(cache)}


def small_sweep(folder: Path, *words: str, workers: int = 2) -> list[str]:
    """Return the command line that runs the small toy sweep."""
    return [sys.executable, str(TESTS / "support" / "small_sweep.py"), str(folder), str(workers), *words]


def start(words: list[str], env: dict[str, str], **options: Any) -> subprocess.Popen[str]:
    """Start a program in a session of its own, so that it can be killed with all its workers."""
    return subprocess.Popen(
        words, env=env, encoding="utf-8", stdout=subprocess.PIPE, stderr=subprocess.PIPE, start_new_session=True,
        **options,
    )  # fmt: skip


def finish(words: list[str], env: dict[str, str], **options: Any) -> subprocess.CompletedProcess[str]:
    """Run a program to its end."""
    process = start(words, env, **options)
    out, errors = process.communicate(timeout=PATIENCE)
    return subprocess.CompletedProcess(words, process.returncode, out, errors)


def kill_group(process: subprocess.Popen[str]) -> None:
    """Kill -9 a program and everything it has started."""
    os.killpg(process.pid, signal.SIGKILL)
    process.communicate(timeout=PATIENCE)


def await_that(condition: Callable[[], object], what: str) -> None:
    """Wait until a condition is true; fail with the message `what` after `PATIENCE` seconds."""
    limit = time.monotonic() + PATIENCE
    while not condition():
        assert time.monotonic() < limit, what
        time.sleep(0.005)


def group_members(group: int) -> list[int]:
    """Processes of a group (zombies that nobody reaps do not count)."""
    found = []
    for stat in Path("/proc").glob("[0-9]*/stat"):
        try:
            state, _, its = stat.read_text("utf-8").rpartition(")")[2].split()[:3]
        except OSError:
            continue
        if int(its) == group and state != "Z":
            found.append(int(stat.parent.name))
    return found


@contextmanager
def mounted(folder: Path, size: str) -> Iterator[Callable[[str], None] | None]:
    """Mount a small tmpfs and yield a function that remounts it, or None if mounting is not permitted."""
    folder.mkdir(exist_ok=True)

    def mount(options: str) -> bool:
        words = ["mount", "-t", "tmpfs", "-o", options, "tmpfs", str(folder)]
        try:
            return subprocess.run(words, capture_output=True, check=False).returncode == 0
        except OSError:
            return False

    def again(options: str) -> None:
        assert mount(f"remount,{options}")

    if not mount(f"size={size}"):
        yield None
        return
    try:
        yield again
    finally:
        subprocess.run(["umount", "-l", str(folder)], check=True)
