"""The commands that simulate the runs of a results folder again, all of them or a single one."""

from __future__ import annotations

import shlex
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any

from environment.errors import CeasefireError
from experiments.design import OBSERVE_ONLY, Design, build_design, replay, run_again
from experiments.identity import is_reproducible
from experiments.study import Study, load_study, override, shipped_studies
from experiments.sweep import design_of
from experiments.talks.setting import resolve_talks

if TYPE_CHECKING:
    from analysis.results_folder import ResultsFolder

MOST_RESOLVED = 1000
"""Scenarios up to which a design is resolved: each takes about ten milliseconds."""
FROM_FILE = "ceasefire sweep study.toml --out DIR"
"""The command for a study that does not come with the project; what follows it names the same folder."""
K = "K"
"""Stands for the number of a replication in a command."""


@dataclass(frozen=True)
class ReplayCommands:
    """The commands that reproduce results.

    Parameters
    ----------
    sweep, report
        Commands for all runs and for the report; `sweep` is empty where only another version of the model reproduces
        the runs.
    runs
        By group: the command of one run of it, up to the number of the replication.
    design
        The design, where its scenarios are still those that were swept; else None.
    changed
        Whether the scenarios are others today.
    """

    sweep: str
    report: str
    runs: Mapping[int, str]
    design: Design | None
    changed: bool = False

    def single_runs(self, groups: Iterable[int]) -> tuple[str, ...]:
        """The commands of some groups, ``K`` for the replication."""
        return tuple(f"{self.runs[group]} --replication {K}" for group in groups if group in self.runs)


def replay_commands(stored: ResultsFolder) -> ReplayCommands:
    """The commands of a results folder."""
    if not is_reproducible(stored.provenance):
        return ReplayCommands("", shlex.join(["ceasefire", "report", "DIR"]), {}, None)
    few = len(stored.groups) <= MOST_RESOLVED and not stored.sampled
    design = _same_design(stored) if few else None
    if design is not None:
        runs = {group.index: replay(stored.study, group, stored.seed) for group in design.groups}
    else:
        runs = {} if stored.sampled else dict(_from_study(stored))
    sweep = sweep_again(stored.study)
    folder = "DIR" if sweep == FROM_FILE else f"results/{stored.study.name}-seed{stored.seed}"
    report = shlex.join(["ceasefire", "report", folder])
    return ReplayCommands(sweep, report, runs, design, few and design is None)


def sweep_again(study: Study) -> str:
    """The command that sweeps a study again, by its shipped name where it is one, else from its study.toml."""
    if study.name not in shipped_studies():
        return FROM_FILE
    shipped = load_study(study.name)
    changes: dict[str, Any] = {"seed": study.seed, "precision": study.precision, "runs": study.runs}
    changes["violators"] = study.violators  # further types of violator change no other run
    more = {key: value for key, value in study.settings.items() if shipped.settings.get(key) != value}
    if override(shipped, "shipped study", **changes, settings=more) != study:
        return FROM_FILE
    words = ["ceasefire", "sweep", study.name, "--runs", str(study.runs), "--seed", str(study.seed)]
    words += ["--precision", f"{study.precision:g}"] if study.precision else []
    for key, value in more.items():
        words += ["--set", f"{key}={value}"]
    return shlex.join(words)


def _same_design(stored: ResultsFolder) -> Design | None:
    """The design of the study today, if that gives the very scenarios that were swept."""
    study = stored.study
    try:
        design = build_design(study, resolve_talks) if study.kind == "talks" else design_of(study)  # type: ignore[arg-type]
        digests = [group.recipe.digest for group in design.groups]
    except (CeasefireError, OSError):  # a file of a framework may be gone, a key may have been renamed
        return None
    return design if digests == [group["digest"] for group in stored.groups] else None


def _from_study(stored: ResultsFolder) -> Iterator[tuple[int, str]]:
    """Commands of the framework's arms, from the study alone."""
    study, rows = stored.study, stored.study.rows()
    for group in stored.groups:
        if group["arm"].startswith(OBSERVE_ONLY) or group["point"] >= len(rows):
            continue
        framework, settings = study.settings_at(rows[group["point"]])
        arm, _, violator = group["arm"].partition("-")
        settings |= {"ladder.arm": arm} if arm != "full" else {}
        settings |= {"violator": violator} if violator else {}
        yield group["group"], run_again(study, framework, settings, stored.seed)
