"""Read the package values that were precomputed for earlier model versions, so that their talks start immediately.

The summaries in ``model_versions/N-worth.npz`` are indexed by `AddedEffects.key`, so other settings reuse them.
"""

from __future__ import annotations

from functools import cache, partial

import numpy as np

from experiments.talks.earlier.added_effects import Stored
from experiments.talks.earlier.additive_outcomes import Rates, Summary
from experiments.talks.run_cache import Floats
from experiments.versioning.earlier_versions import FOLDER
from experiments.versioning.probe import are_ceasefires_unchanged


def lookup(model_version: int | None) -> Stored:
    """Return the function that finds the precomputed summaries of a model version."""
    return partial(_find, model_version)


def _find(model_version: int | None, key: int) -> Summary | None:
    """Return a precomputed summary, unless it is missing or the user has changed the model."""
    row = _rows(model_version).get(key)
    if row is None or not are_ceasefires_unchanged():
        return None
    return float(row[0]), Rates(*row[1:6].tolist()), row[6:]


@cache
def _rows(model_version: int | None) -> dict[int, Floats]:
    """Return a version's summaries by key; none if it has no file."""
    path = FOLDER / f"{model_version}-worth.npz"
    if not path.is_file():
        return {}
    with np.load(path, allow_pickle=False) as file:
        return dict(zip(file["keys"].tolist(), file["rows"], strict=True))
