"""``ceasefire design``: print and write the result of a search for better frameworks."""

from __future__ import annotations

import json
from collections.abc import Mapping

from api.design import SearchInterrupted, design
from commands.options import check_installed, check_out, figure_names, table_names
from commands.workers import shared
from environment.formatting import for_terminal
from environment.platforms import prints_unicode


def design_command(
    budget: int,
    draws: int,
    runs: int,
    tiers: str | None,
    objectives: str | None,
    without: str | None,
    settings: Mapping[str, str],
    simulated: bool,
    scenario: str,
    out: str | None,
    workers: int | None,
    seed: int,
    form: str,
    everything: bool = False,
) -> None:
    """Search and print the result. The parameters are the options of ``ceasefire design``."""
    check_installed("the search for frameworks needs pymoo", "design", "pymoo")
    written = [*table_names("front", "changes"), *figure_names("figures/front"), "design.json", "best.toml"]
    folder = check_out(out, names=written)
    with shared("design", workers) as pool:
        try:
            result = design(
                budget=budget,
                tiers=tiers,
                objectives=objectives,
                without=without,
                draws=draws,
                simulated=simulated,
                runs=runs,
                scenario=scenario,
                seed=seed,
                workers=pool.map,
                settings=settings,
            )
        except SearchInterrupted as stopped:
            if folder is not None:
                stopped.result.save(folder)
            there = f", with the partial results in {out}" if out else ""
            raise KeyboardInterrupt(f"{stopped} and are kept{there}; the same command resumes") from None
        if folder is not None:
            result.save(folder)
    files = f" Files in {out}." if out else ""
    if form == "json":
        print(json.dumps(result.as_json(), indent=2, ensure_ascii=not prints_unicode()))
    elif everything:
        print(
            f"{result.details()}\n\n{len(result.search.everyone)} frameworks evaluated, seed {seed}.{files}"
        )
    else:
        print(for_terminal(f"{result}\n\nAdd --all for the Pareto front and the proposed clauses.{files}"))
