"""A slow command for tests that press Ctrl-C. Its first argument is the folder for its finished work."""

from __future__ import annotations

import hashlib
import sys
import time
from pathlib import Path

import click

ROOT = Path(__file__).resolve().parents[2]
if __name__ == "__main__":
    sys.path[:0] = [str(ROOT)]

from ceasefire.commands import stopping  # noqa: E402
from ceasefire.commands.resuming import resumable_map  # noqa: E402
from ceasefire.commands.stopping import guarded, resumable, stoppable  # noqa: E402
from experiments.storage import journal  # noqa: E402


def slow(task: int) -> int:
    """Return the square of a number, after a long sleep if it is 5 or more."""
    if task >= 5:
        time.sleep(100)
    return task * task


@guarded
def command(folder: str, kind: str) -> None:
    if kind in ("compiled", "sweep"):
        vars(stopping)["SWEEP_GRACE"] = stopping.GRACE
        sweep = resumable(Path(folder))
        with (
            click.Context(click.Command("long")),
            sweep if kind == "sweep" else stoppable(lambda: "Nothing is kept"),
        ):
            print("ready", flush=True)
            hashlib.pbkdf2_hmac("sha256", b"x", b"y", 2_000_000_000)
    vars(journal)["unfinished"] = lambda: Path(folder)
    with resumable_map("long", 2) as parallel_map:
        for found in parallel_map(slow, range(9)):
            print(found, flush=True)
            if found == 16:
                print("ready", flush=True)


if __name__ == "__main__":
    command(folder=sys.argv[1], kind=sys.argv[2])
