"""Derive the shell commands that reproduce a results folder and its single runs."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass
from typing import Any

from analysis.results_folder import ResultsFolder
from environment.errors import CeasefireError
from environment.framework_names import UKRAINE_ACTS
from environment.platforms import shell_join
from experiments.design import OBSERVE_ONLY, Design, build_design, replay, run_again
from experiments.identity import is_reproducible
from experiments.study import Study, load_study, override, shipped_studies
from experiments.sweep import design_of
from experiments.talks.setting import resolve_talks

MOST_RESOLVED = 1000
"""The maximum number of scenarios that are rebuilt to derive replay commands. Each takes about 10 ms."""
FROM_FILE = "ceasefire sweep study.toml --out DIR"
"""The command that repeats a user's own study from its stored file."""
K = "K"
"""The placeholder for the replication number in a printed command."""


@dataclass(frozen=True)
class ReplayCommands:
    """The shell commands that reproduce a results folder.

    Attributes
    ----------
    sweep, report
        The commands for the runs and for the report. `sweep` is empty for results of another model version.
    runs
        The command for one run of each scenario, without ``--replication``, by scenario number.
    design
        The study's design, or None if it was not rebuilt or no longer gives the stored scenarios.
    changed
        Whether the study now gives different scenarios from the stored ones.
    """

    sweep: str
    report: str
    runs: Mapping[int, str]
    design: Design | None
    changed: bool = False

    def single_runs(self, groups: Iterable[int]) -> tuple[str, ...]:
        """Return the command that replays one run of each given scenario, with ``K`` as the replication number."""
        return tuple(f"{self.runs[group]} --replication {K}" for group in groups if group in self.runs)


def replay_commands(stored: ResultsFolder) -> ReplayCommands:
    """Return the commands that reproduce a results folder's sweep, report and single runs."""
    if not is_reproducible(stored.provenance):
        return ReplayCommands("", shell_join(["ceasefire", "report", "DIR"]), {}, None)
    few = len(stored.groups) <= MOST_RESOLVED and not stored.sampled
    design = _same_design(stored) if few else None
    if design is not None:
        runs = {group.index: replay(stored.study, group, stored.seed) for group in design.groups}
    else:
        runs = {} if stored.sampled else dict(_from_study(stored))
    sweep = sweep_again(stored.study)
    folder = "DIR" if sweep == FROM_FILE else f"results/{stored.study.name}-seed{stored.seed}"
    report = shell_join(["ceasefire", "report", folder])
    return ReplayCommands(sweep, report, runs, design, few and design is None)


def sweep_again(study: Study) -> str:
    """Return the command that repeats a study: by name if it is built in, otherwise from its ``study.toml``."""
    if study.name not in shipped_studies():
        return FROM_FILE
    shipped = load_study(study.name)
    changes: dict[str, Any] = {"seed": study.seed, "precision": study.precision, "runs": study.runs}
    changes["violators"] = study.violators  # additional incentives do not affect the other runs
    changes |= {"days": study.days, "fixed_parameters": study.fixed_parameters or None}
    more = {key: value for key, value in study.settings.items() if shipped.settings.get(key) != value}
    if override(shipped, "shipped study", **changes, settings=more) != study:
        return FROM_FILE
    words = ["ceasefire", "sweep", study.name, "--runs", str(study.runs), "--seed", str(study.seed)]
    words += ["--precision", f"{study.precision:g}"] if study.precision else []
    words += ["--days", repr(study.days).removesuffix(".0")] if study.days != shipped.days else []
    words += ["--fixed-parameters"] if study.fixed_parameters != shipped.fixed_parameters else []
    for key, value in more.items():
        words += ["--set", f"{key}={value}"]
    return shell_join(words)


def _same_design(stored: ResultsFolder) -> Design | None:
    """Rebuild a stored study's design, and return it only if its scenarios match the stored ones."""
    study = stored.study
    try:
        design = build_design(study, resolve_talks) if study.kind == "talks" else design_of(study)  # type: ignore[arg-type]
        digests = [group.recipe.digest for group in design.groups]
    except (CeasefireError, OSError):  # a file of a framework may be gone, a key may have been renamed
        return None
    return design if digests == [group["digest"] for group in stored.groups] else None


def _from_study(stored: ResultsFolder) -> Iterator[tuple[int, str]]:
    """Yield each scenario's number and replay command without rebuilding the design. Baselines are skipped."""
    study, rows = stored.study, stored.study.rows()
    for group in stored.groups:
        if group["arm"].startswith((OBSERVE_ONLY, UKRAINE_ACTS)) or group["point"] >= len(rows):
            continue
        framework, settings = study.settings_at(rows[group["point"]])
        arm, _, violator = group["arm"].partition("-")
        settings |= {"ladder.arm": arm} if arm != "full" else {}
        settings |= {"violator": violator} if violator else {}
        yield group["group"], run_again(study, framework, settings, stored.seed)
