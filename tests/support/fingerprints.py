"""Stored fingerprints of the event logs of random configurations. They omit floating-point fields.

After an intended change of the model, regenerate them with ``python -m tests.support.regolden``.
"""

from __future__ import annotations

import hashlib
import json
from collections.abc import Iterable, Sequence
from pathlib import Path
from typing import Any

import numpy as np

from environment.errors import BadInput
from tests.support.configurations import WITH_DEFAULT_RULES, configuration, scenario_of

FILE = Path(__file__).parents[1] / "golden" / "fingerprints.json"
COUNT = 600
NUMBERS = [*range(COUNT), *WITH_DEFAULT_RULES]
"""The first `COUNT` configurations have the rules of model version 12, and the others those of version 13."""
WHOLE = 10
"""Fields of a row that are whole numbers; the rest may differ in its last digit between machines."""


def fingerprint(rows: Sequence[Any]) -> str:
    """Return a digest of the integer fields of an event log."""
    table = np.array([tuple(row)[:WHOLE] for row in rows], dtype=np.int64)
    return hashlib.sha256(table.tobytes()).hexdigest()[:12]


def written() -> dict[int, str]:
    """Load the stored fingerprints by configuration number."""
    return {int(number): text for number, text in json.loads(FILE.read_text(encoding="utf-8")).items()}


def found(numbers: Iterable[int]) -> dict[int, str]:
    """Simulate configurations and return their fingerprints, skipping invalid ones."""
    from experiments import compiled

    prints = {}
    for number in numbers:
        given = configuration(number)
        try:
            scenario = scenario_of(given)
        except BadInput:
            continue
        prints[number] = fingerprint(compiled.run(scenario, given.seed, given.replication)[0])
    return prints


def write(prints: dict[int, str]) -> None:
    """Store fingerprints, one per line."""
    text = ",\n".join(f'"{number}": "{text}"' for number, text in prints.items())
    FILE.write_text(f"{{\n{text}\n}}\n", encoding="utf-8")
