"""Estimate the disk space that a study's runs will take, so that a large study can say so before it starts."""

from __future__ import annotations

import math

from experiments.designs.design import SHARD_RUNS, Design, runs_of_arm
from experiments.running.progress import say

# Measured on the files of one-year cease-fires. Each varied setting adds a column to every file.
FILE_BYTES, COLUMN_BYTES, RUN_BYTES = 35_000, 330, 200
LARGE_BYTES = 100_000_000
"""The size from which a study announces it."""


def expected_bytes(design: Design) -> int:
    """Return the approximate size of the files that hold all runs of a design."""
    files = sum(math.ceil(runs_of_arm(design.study, group.arm) / SHARD_RUNS) for group in design.groups)
    return files * (FILE_BYTES + COLUMN_BYTES * len(design.study.varied())) + design.size() * RUN_BYTES


def announce_disk_space(design: Design) -> None:
    """Print the size of a large study. With a target precision, the size is not known in advance."""
    if design.study.precision is None and (size := expected_bytes(design)) >= LARGE_BYTES:
        say(f"{design.study.name}: the runs will take roughly {round(size / 1e6, -1):,.0f} MB of disk space")
