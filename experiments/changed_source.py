"""Resumes a folder after the model's source has changed, if the model still computes the runs that are stored.

Stored shards are simulated again and must have the checksums in the ledger. New shards then carry the folder's digest
of the rules, so that they are those of an uninterrupted sweep; the provenance lists every source that made runs.
"""

from __future__ import annotations

import hashlib
import json
from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

from environment.errors import BadInput
from experiments.design import Design, Shard
from experiments.folder import make_subfolders, read_provenance, store_file
from experiments.ledger import LEDGER, LedgerEntry, scan_ledger
from experiments.many import Receipt
from experiments.plan import PROVENANCE, SweepPlan
from experiments.progress import say
from experiments.resume import check_same_sweep
from experiments.store import run_file
from experiments.study import Study, stored_study

RUNS_COMPARED, FEWEST_SHARDS, MOST_SHARDS = 4000, 6, 100
"""How much is simulated again, unless all runs are asked for: some seconds."""
SOURCE = ("created", "engine", "rules", "loop", "git")
"""Keys of a provenance that describe a source."""

type Source = dict[str, Any]


@dataclass(frozen=True, eq=False)
class ContinuedPlan(SweepPlan):
    """A plan under the digests with which its folder began, and the sources that have made runs there."""

    first_loop: str | None = None
    sources: tuple[Source, ...] = ()

    def loop(self) -> str | None:
        """Digest of the compiled loop with which the folder began."""
        return self.first_loop

    def describe(self) -> dict[str, Any]:
        """The provenance, for a folder that grows or has lost its own."""
        return super().describe() | {"sources": list(self.sources)}


class _Differs(Exception):
    """A shard has come out with other bytes."""


def sources_of(provenance: Mapping[str, Any]) -> list[Source]:
    """The sources that made the runs of a folder, the first one first."""
    listed = provenance.get("sources")
    if isinstance(listed, list) and listed and all(isinstance(each, dict) for each in listed):
        return listed
    return [{key: provenance.get(key) for key in SOURCE}]


def record_sources(folder: Path, sources: Iterable[Source]) -> None:
    """Add to the provenance of a folder those sources that it does not list yet."""
    provenance = read_provenance(folder) or {}
    known = sources_of(provenance)
    if new := [each for each in sources if not _is_among(each, known)]:
        text = json.dumps(provenance | {"sources": known + new}, indent=2) + "\n"
        store_file(folder, PROVENANCE, text.encode())


def _is_among(source: Source, known: Iterable[Source]) -> bool:
    """The loop counts where both name it: a user's engine has none, nor do earlier folders of the Mesa engine."""
    return any(
        each.get("rules") == source.get("rules") and len({each.get("loop"), source.get("loop")} - {None}) < 2
        for each in known
    )


def continued(
    folder: Path,
    plan: SweepPlan,
    design_of: Callable[[Study], Design],
    run: Callable[..., int],
    every: bool = False,
) -> tuple[SweepPlan, bool]:
    """The plan by which a folder is resumed, and whether the folder has to grow; changes nothing in it.

    Parameters
    ----------
    design_of
        Gives the design of the stored study, where that is smaller.
    run
        `experiments.runner.run_rounds` with the engine and the workers of the sweep.
    every
        Whether to compare all stored runs, even if the source is the same.

    Errors
    ------
    BadInput
        If the folder belongs to another sweep, or the model computes other runs.
    """
    provenance = read_provenance(folder) or {}
    entries = scan_ledger(folder).entries if (folder / LEDGER).is_file() else {}
    sources = sources_of(provenance)
    known = not provenance or _is_among({"rules": plan.rules, "loop": plan.loop()}, sources)
    same = plan
    if not known or len(sources) > 1:
        rules, loop = provenance["rules"], provenance.get("loop")
        same = ContinuedPlan(plan.design, plan.seed, plan.engine, rules, plan.memory, loop, tuple(sources))
    grown = check_same_sweep(folder, same)
    if known and not every:
        return same, grown
    design = design_of(stored_study(folder)) if grown else plan.design
    shards = [shard for shard in design.shards() if run_file(shard.name) in entries]
    if not shards:
        return (same, grown) if known else (plan, check_same_sweep(folder, plan))
    chosen = shards if every else _sample(shards)
    try:
        _compare(SweepPlan(design, plan.seed, plan.engine, same.rules, plan.memory), chosen, entries, run)
    except _Differs as shard:
        check_same_sweep(folder, plan)  # names the source, if that is what differs
        allowed = f"the runs in {folder}; or a new folder (--out)"
        raise BadInput(str(shard), "other runs", allowed, where="--resume") from None
    compared, stored = (sum(shard.count for shard in each) for each in (chosen, shards))
    why = "" if known else "the model's source has changed; "
    more = " (--recheck compares all)" if compared < stored else ""
    say(f"{folder}: {why}{compared:,} of {stored:,} stored runs were simulated again and are identical{more}")
    return same, grown


def _sample(shards: list[Shard]) -> list[Shard]:
    """Shards from all over the design: one of each arm, then one of each scenario, until there are enough."""
    mixed = sorted(shards, key=lambda shard: hashlib.sha256(shard.name.encode()).digest())
    of_arms = {shard.group.arm: shard for shard in mixed}
    of_groups = {shard.group.index: shard for shard in mixed}
    chosen = dict.fromkeys(of_arms.values())
    for shard in (*of_groups.values(), *mixed):
        enough = len(chosen) >= FEWEST_SHARDS and sum(each.count for each in chosen) >= RUNS_COMPARED
        if enough or len(chosen) >= MOST_SHARDS:
            break
        chosen[shard] = None
    return list(chosen)


def _compare(
    plan: SweepPlan, shards: list[Shard], entries: Mapping[str, LedgerEntry], run: Callable[..., int]
) -> None:
    with TemporaryDirectory(prefix="ceasefire-") as name:
        aside = Path(name)
        make_subfolders(aside)

        def compare(receipt: Receipt) -> None:
            file = run_file(receipt.name)
            (aside / file).unlink()
            if receipt.sha256 != entries[file]["sha256"]:
                raise _Differs(file)

        tasks = (plan.task(aside, shard) for shard in shards)
        total = sum(shard.count for shard in shards)
        run([tasks], compare, total=total, reached=lambda: "comparing with stored runs")
