"""The descriptions and decimals of the paper's numbers."""

from __future__ import annotations

import tomllib
from collections.abc import Mapping
from pathlib import Path

WORDING: Mapping[str, Mapping[str, str]] = tomllib.loads(
    Path(__file__).with_name("wording.toml").read_text("utf-8")
)
DIGITS = {"war": 3, "war-by": 3, "intensity": 3, "lesser": 1, "shelling": 1, "strikes": 1, "retaliations": 1}
"""Decimals by quantity, where they differ from a report's. A share printed as a percentage has two fewer."""
