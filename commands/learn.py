"""``ceasefire learn``: print and write how a framework fares against a Russia that learns."""

from __future__ import annotations

import json
from collections.abc import Mapping

from api.learn import NEEDS, learn
from commands.options import check_installed, check_out
from commands.workers import shared
from environment.platforms import prints_unicode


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
    folder = check_out(out, names=("learning.csv", "policies.csv"))
    with shared("learn", workers) as pool:
        result = learn(
            framework,
            generations=generations,
            runs=runs,
            scenario=scenario,
            seed=seed,
            workers=pool.map,
            settings=settings,
        )
        if folder is not None:
            result.save(folder)
    if form == "json":
        print(json.dumps(result.as_json(), indent=2, ensure_ascii=not prints_unicode()))
    else:
        print(f"{result}\n\nEstimates and policies in {out}." if out else result)
