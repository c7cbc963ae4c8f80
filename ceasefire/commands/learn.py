"""``ceasefire learn``: print and write how a framework fares against a Russia that learns."""

from __future__ import annotations

from collections.abc import Mapping

from ceasefire.api.learn import NEEDS, learn
from ceasefire.commands.options import check_installed
from ceasefire.commands.output import Output
from ceasefire.commands.resuming import resumable_map


def learn_command(
    framework: str,
    generations: int,
    runs: int,
    out: str | None,
    scenario: str,
    settings: Mapping[str, str],
    workers: int | None,
    seed: int,
    form: str,
) -> None:
    """Search and print the result. The parameters are the options of ``ceasefire learn``."""
    check_installed(*NEEDS)
    output = Output(form, out, ("learning.csv", "policies.csv"), escaped=False)
    with resumable_map("learn", workers) as parallel_map:
        result = learn(
            framework,
            generations=generations,
            runs=runs,
            scenario=scenario,
            seed=seed,
            workers=parallel_map,
            settings=settings,
        )
        output.save(result.save)
    output.show(result.to_dict, lambda: f"{result}\n\nEstimates and policies in {out}." if out else result)
