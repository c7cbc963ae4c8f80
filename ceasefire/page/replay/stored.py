"""Select and precompute the cease-fires that the web app can replay without a server."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from itertools import islice
from typing import Any

from ceasefire.page.replay.opening import opening_replication
from ceasefire.page.request import CeasefireRequest, explanation, playback
from experiments.compiled import simulate_over_sets
from experiments.uncertainty.parameter_sets import blocks


def stored_replays(count: int, with_reruns: bool, runs: int) -> Iterator[tuple[str, Any]]:
    """Yield the file name and content of each precomputed replay, and then their index, ``runs``.

    Parameters
    ----------
    count : int
        Number of cease-fires. The first is the `opening_replication`; about half of the others last a year.
    with_reruns : bool
        Whether to include the counterfactual reruns of the first cease-fire.
    runs : int
        Number of replications to choose from.
    """
    usual = CeasefireRequest.parse({})
    held = islice(_replications(usual, runs, held=True), count // 2)
    lost = islice(_replications(usual, runs, held=False), count)
    chosen = [*dict.fromkeys([opening_replication(runs), *held, *lost])][:count]
    listed: list[dict[str, Any]] = []
    for request in (replace(usual, replication=k) for k in chosen):
        story = {**playback(request), "why": explanation(request)}
        name = f"{request.seed}-{request.replication}"
        tried = [*story["why"].get("reruns", ()), story["why"].get("pair")]
        reruns = [each for each in tried if each] if with_reruns and not listed else []
        for rerun in reruns:
            other = replace(request, settings=rerun["settings"])
            yield f"run-{name}-{rerun['key']}", {**playback(other), "why": explanation(other)}
        yield f"run-{name}", story
        changes = {rerun["key"]: rerun["settings"] for rerun in reruns}
        listed.append({"run": name, "ending": story["ending"], "reruns": changes})
    yield "runs", listed


def _replications(request: CeasefireRequest, runs: int, held: bool) -> Iterator[int]:
    """Yield the replications that last, or those that do not, simulating only as many as are asked for."""
    for block in blocks(range(runs)):
        endings = simulate_over_sets(request.undrawn, request.seed, block)["ending"]
        yield from (k for k, ending in zip(block, endings, strict=True) if (ending == "survived") == held)
