"""Derive the shell commands that reproduce a results folder and its single runs."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass

from analysis.storage.results_folder import ResultsFolder, same_design
from environment.frameworks.names import UKRAINE_ACTS
from environment.support.platforms import shell_join
from experiments.designs.design import OBSERVE_ONLY, Design, replay, run_again
from experiments.designs.study_commands import FROM_FILE, sweep_again, without_folders
from experiments.storage.old_formats import origin_of

MOST_RESOLVED = 1000
"""The maximum number of scenarios that are rebuilt to derive replay commands. Each takes about 10 ms."""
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
    folder
        The results folder as the commands name it.
    """

    sweep: str
    report: str
    runs: Mapping[int, str]
    design: Design | None
    changed: bool = False
    folder: str = "DIR"

    def single_runs(self, groups: Iterable[int]) -> tuple[str, ...]:
        """Return the command that replays one run of each given scenario, with ``K`` as the replication number."""
        return tuple(f"{self.runs[group]} --replication {K}" for group in groups if group in self.runs)


def replay_commands(stored: ResultsFolder) -> ReplayCommands:
    """Return the commands that reproduce a results folder's sweep, report and single runs."""
    if not origin_of(stored.provenance).is_repeatable:
        return ReplayCommands("", shell_join(["ceasefire", "report", "DIR"]), {}, None)
    few = len(stored.groups) <= MOST_RESOLVED and not stored.sampled
    design = same_design(stored) if few else None
    if design is not None:
        runs = {group.index: replay(stored.study, group, stored.seed) for group in design.groups}
    else:
        runs = {} if stored.sampled else dict(_from_study(stored))
    runs = {group: without_folders(command, stored.study) for group, command in runs.items()}
    sweep = without_folders(sweep_again(stored.study), stored.study)
    folder = "DIR" if sweep == FROM_FILE else f"results/{stored.study.name}-seed{stored.seed}"
    report = shell_join(["ceasefire", "report", folder])
    return ReplayCommands(sweep, report, runs, design, few and design is None, folder)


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
