"""Store the search of ``ceasefire design`` in a subfolder of the sweep that reports its result.

The subfolder has its own checksum file, and contains::

    goal.json       what was asked: the quantity, the limits, the sets or the views, and the model version
    options.toml    the study of all options
    views.csv       any views, as a file for the command that repeats the search
    STAGE.parquet   a row for each run of a finished stage, with its contribution to each quantity of the goal
    STAGE/          the sweep of the stage that is being run
    choice.json     what was chosen, by the design points of the reporting sweep
"""

from __future__ import annotations

import json
import shutil
from collections.abc import Mapping, Sequence
from dataclasses import asdict, dataclass, field, fields, replace
from io import BytesIO
from pathlib import Path
from typing import TYPE_CHECKING, Any

from environment.errors import BadInput, CeasefireError
from environment.support.file_limits import parse_json
from environment.support.toml_files import parse_toml
from experiments.designs.study import Study, override, parse_study, with_stored_question
from experiments.designs.toml_text import study_toml
from experiments.designs.views import VIEWS_FILE, Views, views_csv
from experiments.storage.advice import REPEAT
from experiments.storage.checksums import LedgerEntry, append_entry, describe_damage, scan_ledger
from experiments.storage.folder import store_files, write_atomically
from experiments.storage.layout import GOAL, LEDGER, SEARCH
from experiments.storage.quarantine import rescue, rescue_others, unchanged_files
from experiments.storage.resume import Difference, study_differences
from experiments.versioning.earlier_versions import KEY
from experiments.versioning.identity import SELECTABLE

if TYPE_CHECKING:
    import pandas as pd

OPTIONS, CHOICE = "options.toml", "choice.json"
VARIED, ENDS = "varied", "ends"
"""The stages that run the reported options on fresh sets, and the choice at both ends of some assumptions."""


@dataclass(frozen=True)
class Request:
    """What a search was asked, besides its study. `classes` has the digest of each of the user's agent classes.

    `is_averaged` says whether it averages over the `draws`. It is None for a search of release 3.0 or earlier, which
    chose at the default assumptions, and only then tried its choice under the `draws`.
    """

    quantity: str
    limits: Mapping[str, float]
    draws: int
    model_version: int
    classes: Sequence[str] = field(default_factory=list)
    is_averaged: bool | None = None
    views: Views = field(default_factory=dict)


@dataclass(frozen=True)
class Outcome:
    """What a search has found. Options are given as design points of the reporting sweep, where 0 is the reference.

    Attributes
    ----------
    options, runs
        The number of distinct options, and that of the runs which took part in the choice.
    choice
        None if no option is shown to be within the limits.
    steps
        The options on the frontier.
    undone
        The choice without each of its terms, by factor.
    tested
        The options that release 3.0 or earlier tried under other assumptions, the choice first.
    assumptions
        The number of assumptions in a set.
    ends
        The low and the high end of each assumption that the stage `ENDS` tries.
    """

    options: int
    runs: int
    choice: int | None
    steps: Sequence[int]
    undone: Mapping[str, int]
    tested: Sequence[int] = ()
    assumptions: int = 0
    ends: Mapping[str, Sequence[float]] = field(default_factory=dict)


def assumptions_stage(point: int) -> str:
    """Return the name of the stage in which an earlier release tried one of the `Outcome.tested` options."""
    return f"assumptions-{point}"


class SearchFolder:
    """The subfolder of a results folder that holds a search. Only the holder of its lock may write."""

    def __init__(self, results_folder: Path) -> None:
        self.path = results_folder / SEARCH

    def _entries(self) -> dict[str, LedgerEntry]:
        return scan_ledger(self.path).further if (self.path / LEDGER).is_file() else {}

    def _fault(self, name: str) -> str | None:
        if not (self.path / name).exists():
            return "is missing"
        entry = self._entries().get(name)
        return describe_damage(self.path, entry) if entry else "has no recorded checksum"

    def _read(self, name: str) -> bytes:
        if fault := self._fault(name):
            raise CeasefireError(f"{self.path / name} {fault}. What to do: {REPEAT}")
        return (self.path / name).read_bytes()

    def _record[T](self, name: str, kind: type[T]) -> T:
        """Read a JSON file, without any keys that a later release has added."""
        known = {each.name for each in fields(kind)}  # type: ignore[arg-type]
        stored = parse_json(self._read(name), str(self.path / name))
        return kind(**{key: value for key, value in stored.items() if key in known})

    def request(self) -> Request:
        """Return what the search was asked."""
        return self._record(GOAL, Request)

    def outcome(self) -> Outcome:
        """Return what the finished search has found."""
        if CHOICE not in self._entries():
            raise CeasefireError(
                f"{self.path.parent} is incomplete: nothing is chosen yet. What to do: {REPEAT}"
            )
        return self._record(CHOICE, Outcome)

    def study(self) -> Study:
        """Return the study of all options."""
        return parse_study(parse_toml(self._read(OPTIONS).decode(), OPTIONS), OPTIONS)

    def resumed(self, study: Study) -> Study:
        """Return a study with the model version and the user's title of the stored search, unless it has its own."""
        if not (self._fault(GOAL) or study.names_version()) and self.request().model_version in SELECTABLE:
            study = override(study, "--resume", settings={KEY: self.request().model_version})
        return study if self._fault(OPTIONS) else with_stored_question(study, self.study())

    def resumed_request(self, request: Request) -> Request:
        """Return a request with the method of the stored search, if an earlier release began that."""
        if self._fault(GOAL) or (stored := self.request()).is_averaged is not None:
            return request
        return replace(request, draws=stored.draws, is_averaged=None)

    def differences(self, study: Study, request: Request | None = None) -> list[Difference]:
        """Return where the stored search differs from a requested one, as far as its files are intact."""
        differences = [] if self._fault(OPTIONS) else [*study_differences(self.study(), study)]
        if request and not self._fault(GOAL):
            stored = asdict(self.request())
            pairs = (Difference(key, stored[key], value) for key, value in asdict(request).items())
            differences += [pair for pair in pairs if repr(pair.stored) != repr(pair.requested)]
        return [each for each in differences if each.field not in ("title", "question", "own_question")]

    def begin(self, study: Study, request: Request) -> None:
        """Record a request; raise `BadInput` if the folder holds another one."""
        for name, stored, requested in self.differences(study, request):
            allowed = f"{stored!r}, as in {self.path.parent}; or a new folder (--out)"
            raise BadInput(name, requested, allowed, where="--resume")
        if self._fault(GOAL) or self._fault(OPTIONS):  # any stages may belong to another request
            for path in [*self.path.glob("*.parquet"), *self.path.glob(f"*/{LEDGER}")]:
                rescue(self.path, path if path.suffix else path.parent)
        files = {GOAL: _json(request), OPTIONS: study_toml(study).encode()}
        if request.views:
            files[VIEWS_FILE] = views_csv(request.views).encode("utf-8-sig")
        store_files(self.path, files)

    def finish(self, outcome: Outcome) -> None:
        """Record what the search has found. What an earlier release has finished trying stays, and the rest goes."""
        tested = self.outcome().tested if self.has_outcome() else ()
        if not (tested and all(self.has_stage(assumptions_stage(point)) for point in tested)):
            store_files(self.path, {CHOICE: _json(outcome)})
        for sweep in self.path.glob("assumptions-*/"):
            self.remove_sweep(sweep.name)

    def has_outcome(self) -> bool:
        """Return whether the search is finished."""
        return not self._fault(CHOICE)

    def has_stage(self, name: str) -> bool:
        """Return whether a stage is finished and intact."""
        return not self._fault(f"{name}.parquet")

    def stage(self, name: str) -> pd.DataFrame:
        """Return the rows of a finished stage."""
        import pandas as pd

        return pd.read_parquet(BytesIO(self._read(f"{name}.parquet")))

    def store_stage(self, name: str, runs: pd.DataFrame) -> None:
        """Store the rows of a stage. A damaged file of that name goes to quarantine."""
        file = f"{name}.parquet"
        rescue(self.path, self.path / file)
        append_entry(
            self.path, file, len(runs), write_atomically(self.path, file, runs.to_parquet(index=False))
        )

    def remove_sweep(self, name: str) -> None:
        """Delete the sweep of a finished stage, if it is still there. A user's files go to quarantine."""
        sweep = self.path / name
        if not sweep.is_dir():
            return
        entries = scan_ledger(sweep).entries if (sweep / LEDGER).is_file() else {}
        written = unchanged_files(sweep, {file: entry["sha256"] for file, entry in entries.items()})
        rescue_others(self.path, sweep, {*written, sweep / LEDGER})
        if sweep.exists():
            shutil.rmtree(sweep)


def _json(record: Any) -> bytes:
    return (json.dumps(asdict(record), indent=2) + "\n").encode()
