"""How the time and memory of a study grow with its design points, and what the thresholds of a map cost."""

from __future__ import annotations

import argparse
import tempfile
from collections.abc import Sequence
from pathlib import Path

from benchmarks.against import Watched, usual_cache, watch
from benchmarks.common import Figures, finish, say_machine
from environment.engine.sources import ROOT

DELAYS, RELIABILITIES = (10, 100), 100
"""The number of verification delays in the small and the large study, and of reliabilities in both."""
MAPPED = 20
"""The number of delays in the two-parameter study, which computes a reliability threshold for each."""


def study(folder: Path, key: str, values: int, delays: int, runs: int) -> Path:
    """Write a 20-day study that crosses values of `key` with verification delays, and return its path."""
    file = folder / f"{key}-{values * delays}.toml"
    file.write_text(
        f'name = "points"\ntitle = "Many points"\nquestion = "How long?"\ndays = 20\nruns = {runs}\n[parameters]\n'
        f'"{key}" = {[round(step / (values - 1), 4) for step in range(values)]}\n'
        f'"verification.delay_hours" = {[1 + step / 2 for step in range(delays)]}\n'
    )
    return file


def command(*words: object) -> Watched:
    """Run a command of this checkout."""
    return watch(["ceasefire.py", *map(str, words)], ROOT, usual_cache())


def swept(file: Path) -> Watched:
    """Run a study into a folder beside its file."""
    return command("sweep", file, "--out", file.with_suffix(""))


def benchmark(
    delays: Sequence[int] = DELAYS, reliabilities: int = RELIABILITIES, mapped: int = MAPPED
) -> Figures:
    """Time a small and a large study, then print and return the figures."""
    say_machine()
    rows: list[Figures] = []
    with tempfile.TemporaryDirectory() as scratch:
        command("compile")
        plain, with_thresholds = (
            swept(study(Path(scratch), key, 2, mapped, 2)).whole for key in ("us.lean", "reliability")
        )
        print(f"a map of {2 * mapped} points: {with_thresholds:.0f} s; without thresholds {plain:.0f} s")
        for count in delays:
            file, size = study(Path(scratch), "reliability", reliabilities, count, 3), reliabilities * count
            took = {"sweep": swept(file)}
            took |= {name: command(name, file.with_suffix("")) for name in ("effects", "report")}
            rows.append({"points": size})
            for name, each in took.items():
                rows[-1] |= {f"{name}_seconds": each.whole, f"{name}_mb": each.peak_mb}
                print(f"{size:6} points, {name:8}{each.whole:5.0f} s{each.peak_mb:6.0f} MB", flush=True)
    growth = {name: rows[-1][f"{name}_seconds"] / rows[0][f"{name}_seconds"] for name in took}
    return finish({"map_over_plain": with_thresholds / plain, "sizes": rows, "time_last_over_first": growth})


def main(arguments: Sequence[str] | None = None) -> None:
    argparse.ArgumentParser(prog="python -m benchmarks.points", description=__doc__).parse_args(arguments)
    benchmark()


if __name__ == "__main__":
    main()
