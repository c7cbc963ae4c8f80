"""The example of a user's class in a sweep, at a small size."""

from __future__ import annotations

import runpy
from pathlib import Path
from typing import Any

import ceasefire
from environment.engine.sources import ROOT

EXAMPLE = ROOT / "examples" / "own_theory.py"
SOURCE = EXAMPLE.read_text("utf-8")
Sceptic = runpy.run_path(str(EXAMPLE))["Sceptic"]
GRID = {"russia.patience": [1, 3, 9], "reliability": [0.2, 0.8]}
SMALL = {"runs": 8, "days": 90, "progress": False}


def sweep_example(out: str | Path, **options: Any) -> Path:
    """Run the example's study, and return its folder."""
    return ceasefire.sweep(GRID, out, **SMALL | {"russia": Sceptic} | options).folder
