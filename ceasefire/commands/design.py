"""``ceasefire design``: print and write the result of a search for better frameworks."""

from __future__ import annotations

from collections.abc import Mapping

from ceasefire.api.design import SearchInterrupted, design
from ceasefire.commands.options import check_installed, figure_names, table_names
from ceasefire.commands.output import Output
from ceasefire.commands.resuming import resumable_map
from environment.support.formatting import for_terminal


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
    output = Output(form, out, written, escaped=False)
    with resumable_map("design", workers) as parallel_map:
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
                workers=parallel_map,
                settings=settings,
            )
        except SearchInterrupted as stopped:
            output.save(stopped.result.save)
            there = f", with the partial results in {out}" if out else ""
            raise KeyboardInterrupt(f"{stopped} and are kept{there}; the same command resumes") from None
        output.save(result.save)
    files = f" Files in {out}." if out else ""

    def text() -> str:
        if everything:
            return f"{result.details()}\n\n{len(result.search.everyone)} frameworks evaluated, seed {seed}.{files}"
        return for_terminal(f"{result}\n\nAdd --all for the Pareto front and the proposed clauses.{files}")

    output.show(result.to_dict, text)
