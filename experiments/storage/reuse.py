"""Reuse the runs of one results folder in another, as a what-if does with the baselines that it does not change."""

from __future__ import annotations

import hashlib
from collections import defaultdict
from contextlib import suppress
from dataclasses import replace
from pathlib import Path

from environment.framework_names import UKRAINE_ACTS
from experiments.designs.design import Design, Group, Shard
from experiments.running.plan import SweepPlan
from experiments.running.shards import Task
from experiments.storage.changed_source import sources_of
from experiments.storage.checksums import read_ledger
from experiments.storage.folder import read_provenance
from experiments.storage.layout import run_file
from experiments.uncertainty.parameter_sets import calibrated_digest


class ReusableRuns:
    """The shards of a results folder that hold runs which another sweep would repeat.

    Only outcomes are copied, so the new shards are byte-identical to simulated ones. A folder that was made with
    another seed or other source code offers none.

    Parameters
    ----------
    folder, design
        The results folder, which may be unfinished, and the design of its study.
    plan
        The sweep that needs the runs.
    """

    def __init__(self, folder: Path, design: Design, plan: SweepPlan) -> None:
        self._folder, self._entries = folder, read_ledger(folder)
        self._shards: dict[str, list[Shard]] = defaultdict(list)
        provenance = read_provenance(folder) or {}
        sources = [(source.get("rules"), source.get("loop")) for source in sources_of(provenance)]
        if provenance.get("seed") != plan.seed or sources != [(plan.rules, plan.loop())]:
            return
        stored = {(group["group"], group["digest"]) for group in provenance["scenarios"]}
        digests = {g: runs_digest(g) for g in design.groups if (g.index, g.recipe.digest) in stored}
        for shard in design.shards():
            if shard.group in digests and run_file(shard.name) in self._entries:
                self._shards[digests[shard.group]].append(shard)

    def attach(self, task: Task, group: Group) -> Task:
        """Return the task of a group, with the intact shards attached that hold some of its runs."""
        found = []
        for shard in self._shards.get(runs_digest(group), ()):
            if shard.first < task.first + task.count and task.first < shard.first + shard.count:
                name = run_file(shard.name)
                with suppress(OSError):
                    data = (self._folder / name).read_bytes()
                    if hashlib.sha256(data).hexdigest() == self._entries[name]["sha256"]:
                        found.append(data)
        return replace(task, earlier=(*task.earlier, *found))


def runs_digest(group: Group) -> str:
    """Return a digest that two groups share only if their runs have the same outcomes.

    It is the digest of the group's scenario, except that Ukraine alone leaves out how partners would respond.
    """
    if group.arm != UKRAINE_ACTS:
        return group.recipe.digest
    from experiments.settings.scenario import with_usual_responses

    scenario = with_usual_responses(group.scenario)
    return calibrated_digest(scenario) if group.recipe.calibrated else scenario.digest()
