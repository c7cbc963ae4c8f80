"""Read the posterior draws that calibration has stored, one parameter set per line."""

from __future__ import annotations

import csv
import math
from pathlib import Path

from environment.errors import BadInput
from environment.parameters import DATA, check
from experiments.versioning.earlier_versions import earlier_version

POSTERIOR = DATA / "posterior.csv"


def draws(size: int | None = None, path: Path | None = None) -> list[dict[str, float]]:
    """Read parameter sets from a file of posterior draws.

    Parameters
    ----------
    size
        Number of draws to read from the start of the file; all by default.
    path
        A CSV file with dotted keys as its header and one draw per line. The default is the built-in posterior.

    Returns
    -------
    list
        One dictionary of parameter values per draw.

    Raises
    ------
    BadInput
        If the file is missing or malformed, or has fewer than `size` draws.
    """
    path = POSTERIOR if path is None else path
    try:
        lines = [line for line in csv.reader(path.read_text("utf-8").splitlines()) if line]
    except (OSError, UnicodeDecodeError, csv.Error):
        raise BadInput(
            "posterior", path.name, "a readable file of posterior draws, as written by `ceasefire calibrate`"
        ) from None
    if len(lines) < 2:
        raise BadInput("posterior", path.name, "a line of keys and at least one draw", where=path.name)
    parsed = [
        _draw(lines[0], line, f"{path.name}, line {number}") for number, line in enumerate(lines[1:], 2)
    ]
    if size is not None and not 1 <= size <= len(parsed):
        raise BadInput("posterior", size, f"1 to {len(parsed)} draws, as many as {path.name} has")
    return parsed[:size]


def posterior_file(model_version: int | None) -> Path:
    """Return the built-in posterior of an earlier model version, or of the current one for None."""
    return earlier_version(model_version).posterior if model_version else POSTERIOR


def spaced_draws(count: int, model_version: int | None = None) -> list[dict[str, float]]:
    """Return up to `count` evenly spaced draws from the built-in posterior."""
    every = draws(path=posterior_file(model_version))
    count = min(count, len(every))
    return [every[i * len(every) // count] for i in range(count)]


def _draw(keys: list[str], line: list[str], where: str) -> dict[str, float]:
    if len(line) != len(keys) or len(set(keys)) < len(keys):
        raise BadInput("draw", f"{len(line)} values", f"one for each of {len(set(keys))} keys", where=where)
    draw = {}
    for key, text in zip(keys, line, strict=True):
        value = check(key, text, where)
        if isinstance(value, str) or not math.isfinite(value):
            raise BadInput(key, text, "a number", where=where)
        draw[key] = float(value)
    return draw
