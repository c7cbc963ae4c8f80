"""Small sweeps of the real model for tests that read a results folder, each simulated once.

The fixtures `stored_sweep`, `reported` and `stored_grid` of `tests/conftest.py` give their folders. A test that changes
one copies it first.
"""

from __future__ import annotations

import hashlib
import os
from collections.abc import Callable, Iterable, Iterator
from contextlib import chdir, contextmanager
from pathlib import Path
from typing import Any

import pytest
from filelock import FileLock

from tests.support.command_line import printed

LITTLE = """
name = "little"
title = "A little study"
question = "Does 50% of it & more_of_it help, at $0?"
runs = 40
days = 60.0
outcomes = ["violence", "days_survived"]
arms = ["opportunities", "reviews", "full"]

[parameters]
reliability = [0.0, 0.41, 1.0]

[figure]
x_label = "reliability"
marks = [{value = 0.41, label = "defence pacts (Berkemeier & Fuhrmann)"}]
"""
COMMAND_STUDY = """
name = "two-days"
title = "Two days"
question = "Does it last?"
days = 2
runs = 12
arms = ["opportunities", "reviews", "full"]
outcomes = ["violence"]
[parameters]
reliability = [0.2, 0.9]
"""
CALIBRATED_STUDY = COMMAND_STUDY.replace("days = 2", "days = 120").replace("runs = 12", "runs = 80")
"""Long enough for cease-fires to end, and with enough parameter sets for 90% intervals."""
GRID: dict[str, Any] = {
    "name": "little",
    "title": "A little study",
    "question": "Does it read back?",
    "framework": "multi-tier",
    "runs": 40,
    "days": 60.0,
    "settings": {"reliability.ukraine": 0.0},  # nobody responds where partners do not
    "outcomes": ["violence", "outage_hours"],
    "parameters": {"reliability": [0, 0.5], "verification.delay_hours": [6, 24]},
}


def build_once(factory: pytest.TempPathFactory, name: str, build: Callable[[Path], None]) -> Path:
    """Return a folder that is built by the first pytest worker to need it and shared by all others."""
    place = factory.getbasetemp()
    place = place.parent if "PYTEST_XDIST_WORKER" in os.environ else place
    folder = place / name
    with FileLock(place / f"{name}.lock"):
        if not (built := place / f"{name}.built").exists():
            build(folder)
            built.touch()
    return folder


@contextmanager
def rendering_nothing() -> Iterator[None]:
    """Disable the rendering of figures, like `unrendered`, for fixtures with a wider scope."""
    with pytest.MonkeyPatch.context() as patch:
        for method in ("savefig", "draw_without_rendering"):
            patch.setattr(f"matplotlib.figure.Figure.{method}", lambda *_, **__: None)
        yield


def sweep_little(folder: Path) -> None:
    """Sweep one parameter over 400 cease-fires of two months, and keep what the command prints."""
    folder.mkdir()
    study = folder / "little.toml"
    study.write_text(LITTLE, "utf-8")
    text = printed("sweep", str(study), "--out", str(folder / "results"), "--workers", "2")
    (folder / "printed.txt").write_text(text, "utf-8")


def sweep_grid(folder: Path) -> None:
    """Sweep two parameters; the folder is finished, but has only the runs."""
    from experiments.designs.study import parse_study
    from experiments.storage.finishing import mark_finished
    from experiments.sweep import run_sweep

    run_sweep(parse_study(GRID, "test"), folder, workers=1, seed=3, simulate="compiled", progress=False)
    mark_finished(folder)


def compare_plan(folder: Path) -> None:
    """Run the default comparison in a working folder. Without `out`, it skips the other incentives and the figures."""
    from ceasefire.api.sweeps import compare

    folder.mkdir()
    with chdir(folder):
        compare("multi-tier", workers=1, progress=False)


def digests(folder: Path) -> dict[str, str]:
    """SHA-256 of every file under a folder, by name."""
    return {
        path.relative_to(folder).as_posix(): hashlib.sha256(path.read_bytes()).hexdigest()
        for path in sorted(folder.rglob("*"))
        if path.is_file()
    }


def stored(folder: Path) -> dict[str, str]:
    """Return the digests of the files that are reproduced byte for byte: all shards and the tables of estimates."""
    paths = [*folder.glob("runs/*"), *folder.glob("baselines/*"), folder / "answer.csv"]
    return {
        path.relative_to(folder).as_posix(): hashlib.sha256(path.read_bytes()).hexdigest()
        for path in sorted(paths)
    }


def count_shards(names: Iterable[str]) -> int:
    """Return the number of shards among the files that `stored` lists."""
    return sum(name.startswith(("runs/", "baselines/")) for name in names)


def assert_same_calibrated_results(folder: Path, other: Path) -> None:
    """Assert that two folders of `CALIBRATED_STUDY` have the same bytes and the same estimates, intervals included."""
    from analysis.results.study_results import Results

    assert stored(folder) == stored(other)
    assert "baselines/000007-ukraine-acts-00000000.parquet" in stored(folder)
    estimates = Results(folder).estimates
    assert estimates.equals(Results(other).estimates)
    survival = estimates.query("quantity == 'holds'")
    assert (survival["p05"] < survival["p95"]).any() and (survival["low"] < survival["high"]).any()


def shards_in(folder: Path) -> set[str]:
    """Return the names of the shards that a running sweep has stored so far."""
    from experiments.storage.checksums import scan_ledger
    from experiments.storage.layout import is_shard

    entries = scan_ledger(folder).entries if (folder / "ledger").is_file() else ()
    return {name for name in entries if is_shard(name)}
