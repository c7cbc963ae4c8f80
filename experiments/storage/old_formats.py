"""Present a results folder of any release in the current format, in memory. The folder itself is never changed.

Besides the modules that resume and verify a folder, only this one knows formats and compares model versions.
Missing columns need no migration: the table of estimates offers only the quantities that the runs recorded.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Mapping
from pathlib import Path
from typing import Any, NamedTuple

import numpy as np
from numpy.typing import NDArray

from environment.errors import BadInput, notice
from environment.frameworks.names import OBSERVE_ONLY, PLAN, UKRAINE_ACTS
from environment.support.file_limits import parse_json
from experiments.designs.study_model import CHANGE, Study
from experiments.designs.what_if_changes import changes_of
from experiments.settings.plain_names import with_plain_incentive
from experiments.storage.checksums import LedgerEntry
from experiments.storage.layout import (
    BASELINES,
    CHANGED,
    LIKELY,
    UKRAINE_ACTS_RUNS,
    VARIED_FOLDERS,
    run_file,
    shard_name,
)
from experiments.versioning import identity

SPELLED_OUT = {
    "kind", "scenario", "runs", "seed", "arms", "outcomes", "comparison", "framework_settings", "settings",
}  # fmt: skip
"""Keys by which a copy of a folder's study.toml is recognised: it spells out every default."""
UKRAINE_APART = 6
"""The model version from which ``reliability`` leaves out Ukraine's own."""
STORED_ARMS = ("", "Ukraine alone", "monitoring only")
"""The arms of ``likely.json`` in their order, as the table of estimates names them. The first is the framework."""


class Origin(NamedTuple):
    """What made a results folder.

    Attributes
    ----------
    model_version
        None for runs that come from no folder.
    is_repeatable
        Whether this release includes that model version.
    reliability_includes_ukraine
        Whether the setting ``reliability`` applied to Ukraine as well as to the partners.
    made_by
        Sentences on the model version, and on whether this release repeats its runs.
    note
        The same sentences for an answer, which needs none for the current version.
    """

    model_version: int | None
    is_repeatable: bool
    reliability_includes_ukraine: bool
    made_by: str
    note: str


def origin_of(provenance: Mapping[str, Any]) -> Origin:
    """Return the `Origin` of a results folder, given the content of its provenance.json."""
    version = provenance.get("semantics")
    is_repeatable = version in (*identity.SELECTABLE, identity.SEMANTICS)
    made_by = _made_by(provenance, is_repeatable)
    return Origin(
        model_version=version,
        is_repeatable=is_repeatable,
        reliability_includes_ukraine=version in range(UKRAINE_APART),
        made_by=made_by,
        note="" if version == identity.SEMANTICS else made_by,
    )


def _made_by(provenance: Mapping[str, Any], is_repeatable: bool) -> str:
    version = provenance.get("semantics", "unknown")
    current = identity.SEMANTICS
    package = (provenance.get("versions") or {}).get("ceasefire")
    commit = (provenance.get("git") or {}).get("commit")
    details = [f"ceasefire {package}"] if package else []
    details += [f"commit {str(commit)[:12]}"] if commit else []
    text = f"Made by model version {version}" + (f" ({', '.join(details)})" if details else "")
    if version == current:
        return f"{text}, the current one."
    if not is_repeatable:
        return f"{text}. Only that version reproduces these runs; this is model version {current}."
    if provenance.get(identity.SELECTED):
        return f"{text}, which the study selects. The current model version is {current}."
    return f"{text}, whose rules the folder keeps. The current model version is {current}."


def migrate_study(stored: Mapping[str, Any]) -> dict[str, Any]:
    """Return the content of a folder's study.toml. Up to model version 7, all runs had fixed parameters."""
    return {"fixed_parameters": True, **_with_simulated_guarantee(stored)}


def _with_simulated_guarantee(stored: Mapping[str, Any]) -> dict[str, Any]:
    """Return a stored study without a framework that its talks ignored, as they did before they had Ukraine alone."""
    is_ignored = stored.get("kind") == "talks" and "ukraine_alone" not in stored
    if is_ignored and stored.get("framework") != OBSERVE_ONLY:
        return {**stored, "framework": PLAN}
    return dict(stored)


def migrate_copied_study(content: Mapping[str, Any], source: str) -> dict[str, Any]:
    """Return the content of any study file. If a folder stored it, it is migrated with a notice."""
    if not content.keys() >= SPELLED_OUT:
        return dict(content)
    if "fixed_parameters" in content:
        return _with_simulated_guarantee(content) if Path(source).name == "study.toml" else dict(content)
    notice(f"{source} was stored by model version 7 or earlier, so it is run with fixed_parameters = true")
    return migrate_study(content)


def with_stored_what_if(study: Study, folder: Path, read_study: Callable[[Path], Study]) -> Study:
    """Return the study of a results folder with its what-if, which release 1 stored only in ``changed/``."""
    inner = folder / CHANGED
    if study.is_what_if or not study.compares_frameworks() or not (inner / "study.toml").is_file():
        return study
    try:
        before, after = read_study(folder), read_study(inner)
    except BadInput:  # resuming with --change repairs it
        return study
    if CHANGE in after.named:
        return study.model_copy(update={"assumptions": True})
    varies_assumptions = any((inner / name).is_dir() for name in VARIED_FOLDERS)
    changes = with_plain_incentive(changes_of(before, after)[0])
    return study.model_copy(update={"changes": changes or None, "assumptions": varies_assumptions or None})


class Migrated(NamedTuple):
    """A folder's provenance and checksum entries, and the contents of the shards that exist only in memory.

    The entry of such a shard has the name and checksum of the file that it was made from.
    """

    provenance: Mapping[str, Any]
    entries: Mapping[str, LedgerEntry]
    shards: Mapping[str, bytes]


def migrate_runs(
    provenance: Mapping[str, Any], listed: Mapping[str, LedgerEntry], read: Callable[[str], bytes]
) -> Migrated:
    """Return a folder's runs in the current layout. Model version 7 kept those of Ukraine alone in one file."""
    from experiments.running.shards import read_shard  # reading a study needs no engine

    entries, shards = dict(listed), dict[str, bytes]()
    if UKRAINE_ACTS_RUNS not in entries or any(name.startswith(f"{BASELINES}/") for name in entries):
        return Migrated(provenance, entries, shards)
    groups = [*provenance["scenarios"]]
    table = read_shard(read(UKRAINE_ACTS_RUNS)).to_pandas(use_threads=False)
    for (digest, served), runs in table.groupby(["scenario", "points"], sort=False):
        number, points = len(groups), [*map(int, served.split())]
        groups.append(
            {"group": number, "arm": UKRAINE_ACTS, "point": points[0], "digest": digest, "points": points}
        )
        name = run_file(shard_name(number, UKRAINE_ACTS, 0))
        labels = {"framework": UKRAINE_ACTS, "arm": UKRAINE_ACTS, "point": points[0], "status": "done"}
        shards[name] = runs.drop(columns="points").assign(**labels).to_parquet(index=False)
        entries[name] = entries[UKRAINE_ACTS_RUNS] | {"rows": len(runs)}
    return Migrated({**provenance, "scenarios": groups}, entries, shards)


def is_copy_of_runs(folder: Path, name: str) -> bool:
    """Return whether a listed file only repeats runs that the folder's shards have, so that nothing needs it."""
    return name == UKRAINE_ACTS_RUNS and (folder / BASELINES).is_dir()


class StoredMean(NamedTuple):
    """A posterior mean with its 90% interval, from runs that a folder lacks.

    `quantity`, `baseline` and `arm` are named as in the table of estimates. `sets` counts the parameter sets.
    """

    point: int
    quantity: str
    baseline: str
    arm: str
    value: float
    p05: float
    p95: float
    sets: int


def file_of_means(study: Study, entries: Mapping[str, LedgerEntry]) -> str | None:
    """Return the file with `stored_means`, which only model version 7 wrote beside runs at fixed parameters."""
    return LIKELY if study.fixed_parameters and LIKELY in entries else None


def stored_means(content: bytes) -> list[StoredMean]:
    """Return survival, its gains over both baselines and the risk of direct war from the `file_of_means`."""
    stored = parse_json(content, LIKELY)
    means = []
    for point in sorted(map(int, stored["points"])):
        arms = dict(
            zip(STORED_ARMS, (stored["arms"][index] for index in stored["points"][str(point)]), strict=True)
        )
        survival = {arm: np.array(outcomes["holds"], float) for arm, outcomes in arms.items()}
        rows = {("holds", "", arm): halves for arm, halves in survival.items()}
        rows |= {("holds", baseline, ""): survival[""] - survival[baseline] for baseline in STORED_ARMS[1:]}
        rows["war", "", ""] = np.array(arms[""]["war"], float)
        for (quantity, baseline, arm), halves in rows.items():
            estimate = _over_sets(halves, lowest=-1.0 if baseline else 0.0)
            means.append(StoredMean(point, quantity, baseline, arm, *estimate, sets=halves.shape[1]))
    return means


def _over_sets(halves: NDArray[np.float64], lowest: float) -> tuple[float, float, float]:
    """Return the mean of a share and its 90% interval, given its (2, sets) means in the halves of each set's runs.

    The halves measure the noise of a set's few runs, which is removed by shrinking the sets towards their mean
    (Louis 1984, JASA 79: 393-398). There is no interval if that noise explains all their variation.
    """
    by_set = halves.mean(axis=0)
    mean = float(np.clip(by_set.mean(), lowest, 1.0))
    noise = np.mean(((halves[0] - halves[1]) / 2) ** 2)
    variance = by_set.var(ddof=1) if len(by_set) > 1 else math.nan
    if variance == 0:
        return mean, mean, mean
    if not variance > noise or math.isclose(variance, noise, rel_tol=1e-4):
        return mean, math.nan, math.nan
    shrunk = by_set.mean() + math.sqrt(1 - noise / variance) * (by_set - by_set.mean())
    low, high = np.clip(np.quantile(shrunk, [0.05, 0.95]), lowest, 1.0)
    return mean, min(float(low), mean), max(float(high), mean)
