"""Measure how processor time and memory grow with the number of design points.

    python -m benchmarks.points [POINTS ...]

The study is a square grid with few, short runs under a framework that is quick to prepare, so that the cost of a design
point is not hidden by its runs. ``sweep`` includes printing and storing the answer, ``print`` opens the folder and
prints it again, and ``export`` is ``effects --out``. With 10,000 points, this takes about 20 processor-minutes.
"""

from __future__ import annotations

import argparse
import math
import tempfile
from collections.abc import Sequence
from pathlib import Path

from benchmarks.common import Figures, finish, say_machine
from benchmarks.processes import measured

OPTIONS = "--framework ukraine-acts --set bad_faith=0.5 --fixed-parameters --runs 12 --days 10 --workers 1"


def commands(points: int) -> dict[str, str]:
    """Return the command of each step, for the squarest grid that has exactly this many points."""
    rows = max(divisor for divisor in range(1, math.isqrt(points) + 1) if points % divisor == 0)
    shares = ",".join(f"{(row + 1) / rows:.4g}" for row in range(rows))
    hours = ",".join(str(column + 1) for column in range(points // rows))
    grid = f"--vary reliability.ukraine={shares} --vary response.local_mean_hours={hours}"
    return {
        "sweep": f"sweep {grid} {OPTIONS} --out grid",
        "print": "effects grid",
        "export": "effects grid --out exported",
    }


def benchmark(sizes: Sequence[int] = (100, 1000)) -> Figures:
    """Print and return the time and memory of each step at each size."""
    say_machine()
    figures = {}
    for points in sizes:
        with tempfile.TemporaryDirectory() as folder:
            for step, command in commands(points).items():
                used = measured(["-m", "ceasefire", *command.split()], Path(folder))
                print(
                    f"{points:6} points, {step:6} {used.seconds:7.1f} s {used.megabytes:6.0f} MB", flush=True
                )
                figures[f"{step}_{points}"] = {"seconds_cpu": used.seconds, "mb": used.megabytes}
    return finish(figures)


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("points", nargs="*", type=int, default=[100, 1000])
    benchmark(parser.parse_args().points)
