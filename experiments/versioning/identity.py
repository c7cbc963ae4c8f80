"""The model version, which identifies a run together with its scenario digest, seed and replication.

Increment `SEMANTICS` whenever the same scenario, seed and replication can give different outcomes, for example after a
change to a rule, the order of events, a random stream or the meaning of an outcome. Changes to speed, wording or
storage do not count. Every shard records the version, and a folder is resumed only under the version that made it.

To keep version N playable, copy its posterior and presets to ``experiments/model_versions/``, and gzip the exercise's
``precomputed.json`` to ``N-exercise.json.gz`` there. Then add N to `SELECTABLE`, and its digests to
``tests/released/test_model_digests.py``.
"""

from __future__ import annotations

from typing import Any

SEMANTICS = 16
CEASEFIRE_SEMANTICS = 15
"""The model version that last changed a cease-fire. Later versions differ from it only in the talks."""
SELECTABLE = (9, 10, 11, 12, 13, 14, 15)
"""The versions that the setting ``model_version`` can select (`experiments.versioning.earlier_versions`)."""
SELECTED = "model_version_selected"
"""The key of provenance.json that says that the study selected an earlier version."""
CEASEFIRE_ESTIMATOR = 5
TALKS_ESTIMATOR = 6
"""The estimators' version for each kind of study. Increment it if the same runs can give other published estimates."""
NUMERICAL = ("numba", "numpy")  # their versions can affect the outcomes of a run
LIBRARIES = (*NUMERICAL, "pyarrow")  # their versions affect the bytes of a shard
SHORT = 16  # hexadecimal digits of a scenario's digest in a row
SHARD_FORMAT = 2
"""Layout of the shards. Format 1 was that of model versions up to 7, whose folders open but cannot be resumed."""


def shard_metadata(
    scenario: str,
    rules: str | None,
    seed: int,
    model_version: int | None = None,
) -> dict[str, str]:
    """Return the Parquet metadata that identifies a shard's scenario, rules, model version and seed.

    Parameters
    ----------
    scenario, rules
        SHA-256 of the scenario, and of the rule sources (None where the simulation states none).
    model_version
        The earlier version that the scenario selects, if any.
    """
    version = str(model_version or SEMANTICS)
    metadata = {"scenario": scenario, "rules": rules or "", "semantics": version, "seed": str(seed)}
    return metadata | {"shard_format": str(SHARD_FORMAT)}


def version_of(scenario: object) -> int | None:
    """Return the earlier model version that a scenario selects, or None. A custom engine's scenarios select none."""
    return getattr(scenario, "model_version", None)


def version_provenance(model_version: int | None) -> dict[str, Any]:
    """Return the entries of provenance.json that state the model version; None stands for the current one."""
    return {"semantics": model_version, SELECTED: True} if model_version else {"semantics": SEMANTICS}
