"""``ceasefire solve``: the optimal violator of a framework, in text, JSON and files."""

from __future__ import annotations

import json
import os
import sys
import tempfile
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from pathlib import Path
from typing import Any

from agents.policy import save
from analysis.documents.tables import write_copies
from analysis.solvers.exact.simulation import simulate_policy
from analysis.solvers.exact.solution import as_arrays, moves_csv, solve, states_csv
from analysis.solvers.exact.solution_text import SolvedFramework, as_json, as_text
from analysis.solvers.games.ceasefire_game import case_parameters, ceasefire_game, shipped_stakes
from analysis.solvers.games.ceasefire_solution import as_sentences, solve_ceasefire
from analysis.solvers.games.tree import efg
from commands.options import check_out
from commands.stopping import stoppable
from environment import frameworks
from environment.errors import BadInput
from experiments.compiled import promised
from experiments.compose import compose
from experiments.reduced import reduced, unreduced
from experiments.scenario import Scenario, without_response
from experiments.warmup import warm
from experiments.workers import processors

LEVELS = (5,)
"""Levels of the one case in which the responders think too."""


def solve_command(
    names: Sequence[str],
    everything: bool,
    settings: Mapping[str, str],
    runs: int,
    seed: int,
    tolerance: float | None,
    elsewhere: bool,
    game: bool,
    out: str | None,
    form: str,
) -> None:
    """Solve frameworks and print what was found; parameters as the options of ``ceasefire solve``."""
    if runs == 1:
        raise BadInput("--runs", runs, "0 for no simulation, or at least 2: one run has no interval")
    chosen = list(frameworks.shipped()) if everything else list(names) or ["multi-tier"]
    folder = check_out(out)
    scenarios = _scenarios(chosen, settings)
    results: list[SolvedFramework] = []

    def describe_kept() -> str:
        left = " ".join(f"--framework {name}" for name in chosen[len(results) :])
        done = ", ".join(chosen[: len(results)]) or "nothing yet"
        return f"Solved: {done}. For the rest, run the same command with {left}"

    with stoppable(describe_kept), tempfile.TemporaryDirectory() as own:
        where = folder or Path(own)
        where.mkdir(parents=True, exist_ok=True)
        if runs:
            warm()
        for full, small in scenarios:
            results.append(_solved(full, small, settings, runs, seed, tolerance, elsewhere, game, where))
            if folder is not None:
                _write(folder, results[-1])
            if form == "text":
                print(as_text(results[-1]), end="\n\n", flush=True)
    if folder is not None:
        _compare(folder, results)
    if form == "json":
        body: Any = [as_json(solved) for solved in results]
        print(json.dumps(body[0] if len(body) == 1 else body, indent=2, ensure_ascii=False))
    elif out:
        print(f"Policies, reduced scenarios and figures in {out}.")


def _scenarios(names: Sequence[str], settings: Mapping[str, str]) -> list[tuple[Scenario, Scenario]]:
    """The full and the reduced scenario of each framework; what cannot be solved is refused before the work."""
    scenarios = [(unreduced(name, settings), reduced(name, settings)) for name in names]
    laws = [full.framework.name for full, _ in scenarios]
    for law in laws:
        if laws.count(law) > 1:
            raise BadInput(
                "--framework", law, "each name once: files are called after the `name` in the framework"
            )
    return scenarios


def _solved(
    full: Scenario, small: Scenario, settings: Mapping[str, str], runs: int, seed: int, tolerance: float | None,
    elsewhere: bool, game: bool, folder: Path,
) -> SolvedFramework:  # fmt: skip

    law = full.framework.name
    bare = reduced(without_response(full).framework, {k: v for k, v in settings.items() if not _law(k)})
    observed = solve(bare.world, compose(bare, keep_log=False).parties.responders, tolerance)
    if observed.exploitability <= 0.0:
        given = ", ".join(f"{key}={value}" for key, value in settings.items())
        raise BadInput(
            "--set", given, "what leaves a violation that pays: here none does, even under observe-only"
        )
    solution = solve(
        small.world, compose(small, keep_log=False).parties.responders, tolerance, _progress(law)
    )
    path = folder / f"{law}.npz"
    save(as_arrays(solution.joint, solution.result.policy), path)
    simulated = None
    if runs:
        simulated = simulate_policy(solution, small, runs, seed, path, processors(), elsewhere)
    played, words = _game(full, folder) if game else (None, [])
    odds = promised(full)[0].full
    return SolvedFramework(law, solution, observed, odds, simulated, played, words, small.digest())


def _law(key: str) -> bool:
    return key.startswith("framework.")


def _game(full: Scenario, folder: Path) -> tuple[dict[str, Any] | None, list[str]]:
    """The game of one case, where a responder can decide; its tree becomes a file for Gambit."""
    if not full.framework.tiers:
        return None, []
    with _aside():
        solution = solve_ceasefire(full, levels=LEVELS)
    stakes = shipped_stakes()
    game = ceasefire_game(case_parameters(full, stakes=stakes, levels=LEVELS), solution["belief"], stakes)
    (folder / f"{full.framework.name}-game.efg").write_text(efg(game), encoding="utf-8", newline="\n")
    return solution, as_sentences(solution)


@contextmanager
def _aside() -> Iterator[None]:
    """What a compiled library prints of its own accord goes to standard error, not among the results."""
    sys.stdout.flush()
    results = os.dup(1)
    os.dup2(2, 1)
    try:
        yield
    finally:
        os.dup2(results, 1)
        os.close(results)


def _progress(name: str) -> Any:
    """A line on stderr that says how far the bound is."""
    if not sys.stderr.isatty():
        return None

    def show(tick: int, width: float) -> None:
        print(f"\r{name}: {tick} ticks, bound +/- {width:,.2f}   ", end="", file=sys.stderr, flush=True)

    return show


def _write(folder: Path, solved: SolvedFramework) -> None:
    """The files of one framework, its policy left out."""
    from analysis.solvers.exact.figures import policy_map

    figures, name = folder / "figures", solved.framework
    figures.mkdir(exist_ok=True)
    (folder / f"{name}.json").write_text(
        json.dumps(as_json(solved), indent=2) + "\n", encoding="utf-8", newline="\n"
    )
    (folder / f"{name}.txt").write_text(as_text(solved) + "\n", encoding="utf-8", newline="\n")
    side = solved.solution.joint.sides[0]
    (folder / f"{name}-states.csv").write_text(states_csv(side), encoding="utf-8", newline="\n")
    (folder / f"{name}-moves.csv").write_text(moves_csv(side), encoding="utf-8", newline="\n")
    write_copies(
        [folder / f"{name}-states.csv"]
    )  # not of the moves: for programs, and five seconds a framework
    title = solved.solution.joint.world.framework.title
    for file, content in policy_map(solved.solution, title).items():
        (figures / f"{name}-{file}").write_bytes(content)


def _compare(folder: Path, solved: Sequence[SolvedFramework]) -> None:
    """The figure that compares the frameworks with each other and with observe-only."""
    from analysis.solvers.exact.figures import by_framework

    rows = {s.framework: (s.solution.exploitability, *s.solution.bound) for s in solved}
    watched = [
        s for s in solved if s.solution.joint.world.framework.monitoring.coverage_multiplier.value == 1.0
    ]
    if "observe-only" not in rows and watched:
        observed = watched[0].observed
        rows["observe-only"] = (observed.exploitability, *observed.bound)
    regrets = {s.framework: s.simulated.regret["quantal"].value for s in solved if s.simulated}
    for file, content in by_framework(rows, regrets).items():
        (folder / "figures" / file).write_bytes(content)
