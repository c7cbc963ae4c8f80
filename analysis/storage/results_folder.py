"""Open a results folder, check that it is complete and undamaged, and read its runs."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from functools import cached_property
from io import BytesIO
from pathlib import Path
from typing import TYPE_CHECKING, Any

from analysis.estimation.quantities import (
    CHOICES,
    COMMITMENTS_KEPT,
    COURSES,
    HEADLINE_COLUMNS,
    columns_needed,
)
from analysis.estimation.residuals import RESIDUAL_COLUMNS as RESIDUALS
from analysis.estimation.residuals import YEAR_RESIDUAL
from analysis.wording.limits import failure_notes
from environment.errors import BadInput, CeasefireError, FolderInUse, notice
from environment.frameworks.framework import TIER_KEYS
from experiments.designs.design import OBSERVE_ONLY, Design
from experiments.designs.study import Study, stored_study
from experiments.designs.study_model import NO_BASELINE
from experiments.running.plan import POINTS_FILE, PROVENANCE, STUDY_FILE, group_columns, kinds
from experiments.running.progress import say
from experiments.running.shards import Fixed, read_shard
from experiments.storage.checksums import LedgerEntry, describe_damage, read_ledger, scan_ledger
from experiments.storage.extended import as_written_by, find_runs, relabelled, replications_of
from experiments.storage.folder import read_provenance
from experiments.storage.integrity import (
    MOVE,
    TORN,
    UNRECORDED,
    Fault,
    Report,
    folder_advice,
    folder_error,
    inspect_folder,
)
from experiments.storage.layout import (
    BASELINES,
    FAILURES,
    LEDGER,
    RUNS,
    is_derived,
    is_shard,
    run_file,
)
from experiments.storage.lock import describe_holder
from experiments.storage.old_formats import (
    StoredMean,
    file_of_means,
    is_copy_of_runs,
    migrate_runs,
    origin_of,
    stored_means,
)
from experiments.storage.points import drawn_again
from experiments.storage.store import OpenedFiles
from experiments.uncertainty.parameter_sets import COLUMN as PARAMETER_SET

if TYPE_CHECKING:
    import pandas as pd

FIXED = ("framework", "arm", "point", "baseline", "replication", "status", "ending", "days_survived")
"""The columns that identify a run and record how it ended."""
CALLED = re.compile(r"tier_(\d+)\.called")
"""The key of the clause that lists the states that a tier asks."""


class ResultsFolder(OpenedFiles):
    """An open results folder, with its study, provenance and checksums. Results read it only through `read`.

    Parameters
    ----------
    study
        The study as it was run.
    provenance
        The contents of provenance.json.
    entries
        The checksum entry of each file, by file name.
    missing
        Describes what is missing; empty for a complete folder.
    changed
        Derived files, such as tables, that have changed or are missing and are therefore not used.
    """

    def __init__(
        self,
        folder: Path,
        study: Study,
        provenance: Mapping[str, Any],
        entries: Mapping[str, LedgerEntry],
        missing: str = "",
        changed: tuple[str, ...] = (),
    ) -> None:
        super().__init__(folder, entries)
        self.provenance, self.entries, self._in_memory = migrate_runs(provenance, entries, super().read)
        self.study, self.missing, self.changed = study, missing, changed

    def read(self, name: str) -> bytes:
        """Return a file as it was when the folder was opened, or a shard that was migrated from an earlier format."""
        return self._in_memory.get(name) or super().read(name)

    def _candidates(self, name: str) -> Iterator[bytes]:
        """Yield the stored file, and then its reconstruction: points are drawn again, and shards are cut to size."""
        import pyarrow as pa

        yield from super()._candidates(name)
        if name == POINTS_FILE:
            yield drawn_again(self.folder, self.study).encode()
        elif is_shard(name):
            with suppress(OSError, LookupError, ValueError, pa.ArrowException):  # the folder lacks these runs
                group, wanted = self.groups[group_of(name)], replications_of(name, self.entries[name]["rows"])
                if runs := find_runs(self.folder, group, wanted, self.provenance.get("own_outcomes", ())):
                    yield (shard := relabelled(runs, self._places[group["group"]]))
                    yield as_written_by(shard, self.provenance["versions"]["pyarrow"])

    @cached_property
    def _places(self) -> list[Fixed]:
        design = same_design(self)
        types = kinds(self.study)
        return [group_columns(types, group, group.scenario) for group in design.groups] if design else []

    @property
    def seed(self) -> int:
        """The random seed of the sweep."""
        return int(self.provenance["seed"])

    @property
    def sampled(self) -> bool:
        """Whether the study's design points are a random sample rather than a grid."""
        return getattr(self.study, "sample", None) is not None

    @cached_property
    def groups(self) -> list[dict[str, Any]]:
        """One record per scenario: ``group``, ``arm``, ``point`` (None for monitoring only) and ``digest``."""
        return [dict(group) for group in self.provenance["scenarios"]]

    @property
    def means_file(self) -> str | None:
        """The unchanged file with posterior means from runs that the folder lacks; None if it has none."""
        name = file_of_means(self.study, self.entries)
        return None if name in self.changed else name

    def means_of_other_runs(self) -> list[StoredMean]:
        """Return the posterior means in the `means_file`, if there is one."""
        return stored_means(self.read(self.means_file)) if self.means_file else []

    def points(self) -> pd.DataFrame:
        """Return the table of points.csv, with one row per sampled point."""
        import pandas as pd

        return pd.read_csv(BytesIO(self.read(POINTS_FILE)), converters={"moved": str})

    def describe_changed(self) -> str:
        """Return a note on the derived files that are not used; empty if there are none."""
        if not self.changed:
            return ""
        names = ", ".join(self.changed)
        return f"The runs are intact. These files have changed or are missing, and are not used: {names}."

    def baseline_of(self, point: int) -> int:
        """Return the number of the monitoring-only scenario that a design point is compared with."""
        group = next(group["group"] for group in self.groups if group["point"] == point)
        shard = next(name for name in self.shards_of(None) if group_of(name) == group)
        return int(self.load(("baseline",), {Path(shard).stem})["baseline"].iloc[0])

    def shards_of(self, point: int | None) -> list[str]:
        """Return the files with the runs of a design point and its baseline; all run files if `point` is None."""
        names = [name for name in sorted(self.entries) if name.startswith(RUNS + "/")]
        if point is None:
            return names
        controls = [group["group"] for group in self.groups if group["arm"] == OBSERVE_ONLY]
        numbers = {group["group"] for group in self.groups if group["point"] == point}
        numbers.add(controls[self.baseline_of(point)])
        shared = [g for g in self.groups if g["arm"].startswith(f"{OBSERVE_ONLY}-") and g["point"] != point]
        if shared:  # a baseline at another incentive is filed under the first design point that uses it
            own = self.baseline_of(point)
            numbers |= {group["group"] for group in shared if self.baseline_of(group["point"]) == own}
        return [name for name in names if group_of(name) in numbers]

    def runs(self, point: int | None = None) -> pd.DataFrame:
        """Load the runs of a design point and its baseline, or all runs, with one row per run.

        Raises
        ------
        CeasefireError
            If a file of runs does not match its checksum.
        """
        columns = (
            None
            if self.study.declaration.reads_all_columns
            else run_columns(self.study, "scenario", "error", "command")
        )
        shards = {Path(name).stem for name in self.shards_of(point)}
        return self.load(columns, shards, categories=True)

    def without_partners(self, *more: str) -> pd.DataFrame | None:
        """Return the completed runs of Ukraine alone; None if the folder has none.

        They have the columns of `run_columns` and `more`, and ``points``, which lists the design points that each run
        is paired with.
        """
        if self._baselines is None:
            return None
        return ukraine_alone_frame(
            self._read_baselines(*more) if more else self._baselines, self.study, self.groups
        )

    @property
    def run_count(self) -> int:
        """The number of stored runs, apart from those of Ukraine alone."""
        return sum(self.entries[name]["rows"] for name in self.shards_of(None))

    @cached_property
    def failed(self) -> int:
        """The number of failed runs."""
        return self._count_failed(RUNS) + self.failed_baselines

    def _count_failed(self, subfolder: str) -> int:
        """Count the failed runs in a subfolder. Only the shards that have a failure log are read."""
        shards = (run_file(Path(name).stem) for name in self.entries if name.startswith(f"{FAILURES}/"))
        own = (name for name in shards if name in self.entries and name.startswith(f"{subfolder}/"))
        tables = (read_shard(self.read(name), ["status"]) for name in own)
        return sum(table["status"].to_pylist().count("failed") for table in tables)

    @cached_property
    def failed_baselines(self) -> int:
        """The number of failed runs of Ukraine alone."""
        return self._count_failed(BASELINES)

    @cached_property
    def _baselines(self) -> pd.DataFrame | None:
        if not any(name.startswith(BASELINES + "/") for name in self.entries):
            return None
        return self._read_baselines()

    def _read_baselines(self, *more: str) -> pd.DataFrame:
        if self.study.declaration.reads_all_columns:
            return self.load(within=BASELINES)
        varied = {*self.study.varied()}  # hundreds in a sampled study, and not needed here
        return self.load(
            [name for name in run_columns(self.study, *more) if name not in varied], within=BASELINES
        )


def same_design(stored: ResultsFolder) -> Design | None:
    """Rebuild a stored study's design, and return it only if its scenarios match the stored ones."""
    from experiments.sweep import design_of

    try:
        design = design_of(stored.study)
        digests = [group.recipe.digest for group in design.groups]
    except (CeasefireError, OSError):  # a file of a framework may be gone, a key may have been renamed
        return None
    return design if digests == [group["digest"] for group in stored.groups] else None


def ukraine_alone_frame(
    runs: pd.DataFrame, study: Study, groups: Sequence[Mapping[str, Any]]
) -> pd.DataFrame:
    """Return the completed runs of Ukraine alone in the form of ``ukraine-acts.parquet``.

    Parameters
    ----------
    groups
        The scenarios of the study, as its provenance lists them.
    """
    own = {group["point"]: group for group in groups if "points" in group}
    done = runs[runs["status"] == "done"]
    labels = {
        "scenario": done["point"].map({point: group["digest"] for point, group in own.items()}),
        "points": done["point"].map(
            {point: " ".join(map(str, group["points"])) for point, group in own.items()}
        ),
    }
    unused = ("framework", "arm", "point", "baseline", "status", *study.varied())
    return done.drop(columns=[*unused], errors="ignore").assign(**labels).reset_index(drop=True)


LESSER_COLUMNS = tuple(name for name in columns_needed(["lesser"]) if name not in HEADLINE_COLUMNS)


def run_columns(study: Study, *more: str) -> tuple[str, ...]:
    """Return the columns that a study's printed tables need, followed by `more`.

    The columns of other quantities are read when they are first needed
    (`analysis.estimation.estimate_table.EstimateTable`).
    """
    needed = (
        *FIXED,
        *HEADLINE_COLUMNS,
        *columns_needed((COMMITMENTS_KEPT, *CHOICES, *COURSES)),
        *columns_needed(["cost"] if study.figure.ranking else []),
        "abrogated_by",
        *RESIDUALS,
        YEAR_RESIDUAL,
        PARAMETER_SET,
        "violence",
        *study.varied(),
        *study.outcomes,
        *LESSER_COLUMNS,
        *more,
    )
    return tuple(dict.fromkeys(needed))


def tiers_of_partners(study: Study, provenance: Mapping[str, Any], point: int) -> list[int] | None:
    """Return the numbers of the tiers that ask the partners at a design point; None if they are unknown.

    The provenance records the framework of the first design point. Other frameworks are read again, unless another
    model version made the runs, whose built-in frameworks may have had other tiers.
    """
    from environment.frameworks.guarantee import asks_partners
    from experiments.settings.scenario import partner_tiers
    from experiments.sweep import scenario_at

    first, own = (_choice_of_tiers(study, each) for each in (0, point))
    clauses = (provenance.get("first_scenario") or {}).get("framework") or {}
    if clauses and own == first:
        asked = {int(found[1]): states for key, states in clauses.items() if (found := CALLED.fullmatch(key))}
        return sorted(number for number, states in asked.items() if asks_partners(states))
    if not origin_of(provenance).is_repeatable:
        return None
    try:
        return partner_tiers(scenario_at(study, point).framework)
    except BadInput:  # for example, a custom agent's file is no longer there
        return None


def _choice_of_tiers(study: Study, point: int) -> tuple[str, dict[str, Any]]:
    """Return the framework of a design point, with the settings that remove tiers or change whom they ask."""
    framework, settings = study.settings_at(study.row(point))
    return framework, {key: value for key, value in settings.items() if key.endswith((".called", *TIER_KEYS))}


def group_of(name: str) -> int:
    """Return the number of the scenario whose runs a shard file contains, given the file's name."""
    return int(Path(name).stem.partition("-")[0])


def open_results(
    folder: Path, partial: bool | None = None, *, runs_alone: bool = False, strict: bool = False
) -> ResultsFolder:
    """Verify a results folder and return it as a `ResultsFolder`.

    Any failed runs are counted on standard error, because a data frame or a bare table has no room for a note.

    Parameters
    ----------
    partial
        Whether to accept an unfinished sweep. None also refuses it, but without suggesting ``--partial``.
    runs_alone
        Whether to accept a folder with all its runs but no tables, as `experiments.sweep.run_sweep` writes it.
    strict
        Whether to refuse a folder whose derived files have changed. By default they are named on standard error and
        not used.

    Raises
    ------
    BadInput
        If it is not a results folder, or no run is stored.
    FolderInUse
        If a sweep is writing into it.
    CeasefireError
        If a required file is damaged, or the sweep is unfinished.
    """
    report = inspect_folder(folder, further=False)
    if report.being_written:
        raise FolderInUse(describe_holder(folder))
    faults = [fault for fault in report.faults if _matters(fault)]
    if partial and not report.finished:  # a killed sweep may leave a shard unlisted, which is then not read
        faults = [fault for fault in faults if not (fault.what == UNRECORDED and is_shard(fault.file))]
    needed = [
        fault for fault in faults if not (is_derived(fault.file) or is_copy_of_runs(folder, fault.file))
    ]
    _refuse_damage(folder, faults if strict else needed)
    stored = open_unchecked(folder, _describe_missing(folder, report, partial, runs_alone))
    if stored.study.comparison == NO_BASELINE:
        raise folder_error(folder, "the folder of the whole what-if, of which these runs are only a step")
    stored.changed = tuple(fault.file for fault in faults)
    if stored.changed:
        say(f"{folder}: {stored.describe_changed()}")
    for note in failure_notes(stored.failed):
        notice(f"{folder}: {note}")
    return stored


def open_unchecked(folder: Path, missing: str = "") -> ResultsFolder:
    """Open a results folder without verifying all its files. Runs are still verified when they are read.

    Raises
    ------
    BadInput
        If it is not a results folder, or no run is stored.
    CeasefireError
        If its study or its provenance cannot be read.
    """
    entries = scan_ledger(folder).entries
    if not any(name.startswith(RUNS + "/") for name in entries):
        raise folder_error(folder, "a results folder with at least one complete file of runs")
    for name in (STUDY_FILE, PROVENANCE):
        fault = describe_damage(folder, entries[name]) if name in entries else "has no recorded checksum"
        if fault:
            repair = folder_advice(folder).repair(name if name in entries else LEDGER)
            raise CeasefireError(f"{folder / name} {fault}. What to do: {repair}")
    provenance = read_provenance(folder)
    if provenance is None:
        raise CeasefireError(f"{folder / PROVENANCE} does not identify the sweep that wrote this folder")
    return ResultsFolder(folder, stored_study(folder), provenance, read_ledger(folder), missing)


def _refuse_damage(folder: Path, faults: list[Fault]) -> None:
    """Raise an error that names the first fault, if there is one."""
    if faults:
        first = faults[0]
        more = f" (and {len(faults) - 1} more faults)" if len(faults) > 1 else ""
        raise CeasefireError(
            f"{folder} is damaged: {first.file} {first.what}{more}. What to do: {first.do}; "
            "`ceasefire verify` lists every fault"
        )


def _describe_missing(folder: Path, report: Report, partial: bool | None, runs_alone: bool) -> str:
    """Return how far an unfinished sweep got, or raise an error if it may not be read; empty for a finished one."""
    if report.finished or (runs_alone and report.shards == report.expected):
        return ""
    of = "an unknown number" if report.expected is None else str(report.expected)
    progress = f"{report.shards} of {of} shards are stored"
    if not partial:
        advice = folder_advice(folder)
        or_else = "" if partial is None else f", or {advice.report(partial=True)} to report the stored runs"
        raise CeasefireError(f"{folder} is incomplete: {progress}. What to do: {advice.finish()}{or_else}")
    return progress


def _matters(fault: Fault) -> bool:
    """Return whether a fault concerns a file of the sweep, rather than a file that was added.

    A truncated last line of the checksum file does not count, because the file that it named has a fault of its own.
    """
    return fault.do != MOVE and fault.what != TORN
