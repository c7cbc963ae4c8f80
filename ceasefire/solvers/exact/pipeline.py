"""The steps of `ceasefire.solve` for one framework: the solution, its simulated check and the responders' game."""

from __future__ import annotations

import os
import sys
import tempfile
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from dataclasses import replace
from pathlib import Path
from typing import Any

from agents.reasoning.policy import save
from ceasefire.solvers.exact import solution as exact
from ceasefire.solvers.exact.simulation import simulate_policy
from ceasefire.solvers.exact.solution_text import SimulationCheck, SolvedFramework
from ceasefire.solvers.games.ceasefire_game import ceasefire_game
from ceasefire.solvers.games.ceasefire_parameters import case_parameters, shipped_stakes
from ceasefire.solvers.games.ceasefire_solution import solve_ceasefire
from ceasefire.solvers.games.ceasefire_text import as_sentences
from ceasefire.solvers.games.gambit import efg
from environment.errors import BadInput
from environment.support.platforms import processors
from experiments.compiled import delivery_probabilities
from experiments.compose import compose
from experiments.settings.reduced import reduced
from experiments.settings.scenario import Scenario, without_response

LEVELS = (5,)
"""Violation levels of the game in which the responders also choose."""


def solve_framework(
    full: Scenario, small: Scenario, settings: Mapping[str, Any], tolerance: float | None
) -> SolvedFramework:
    """Return the optimal violator's solution under a framework and, for comparison, with monitoring only."""
    name = full.framework.name
    parameters = {key: value for key, value in settings.items() if not key.startswith("framework.")}
    bare = reduced(without_response(full).framework, parameters)
    observed = exact.solve(bare.world, compose(bare, keep_log=False).parties.responders, tolerance)
    if observed.exploitability <= 0.0:
        given = ", ".join(f"{key}={value}" for key, value in settings.items())
        allowed = "values under which some violation pays: here none does, even under observe-only"
        raise BadInput("--set", given, allowed)
    responders = compose(small, keep_log=False).parties.responders
    solution = exact.solve(small.world, responders, tolerance, _progress(name))
    return SolvedFramework(
        name, solution, observed, delivery_probabilities(full)[0].full, None, None, [], small.digest()
    )


def simulated_check(
    solution: exact.Solution, small: Scenario, runs: int, seed: int, elsewhere: bool
) -> SimulationCheck:
    """Simulate the optimal policy and return the estimates that check its computed value."""
    with tempfile.TemporaryDirectory() as folder:
        path = Path(folder) / "policy.npz"
        save(exact.as_arrays(solution.joint, solution.result.policy), path)
        return simulate_policy(solution, small, runs, seed, path, processors(), elsewhere)


def with_game(solved: SolvedFramework, full: Scenario) -> SolvedFramework:
    """Add the solution of the responders' game, and its tree in Gambit's format."""
    with _output_to_stderr():
        game = solve_ceasefire(full, levels=LEVELS)
    stakes = shipped_stakes()
    tree = ceasefire_game(case_parameters(full, stakes=stakes, levels=LEVELS), game["belief"], stakes)
    return replace(solved, game=game, game_sentences=as_sentences(game), game_tree=efg(tree))


@contextmanager
def _output_to_stderr() -> Iterator[None]:
    """Redirect what compiled libraries print to standard error."""
    sys.stdout.flush()
    stdout = os.dup(1)
    os.dup2(2, 1)
    try:
        yield
    finally:
        os.dup2(stdout, 1)
        os.close(stdout)


def _progress(name: str) -> Callable[[int, float], None] | None:
    """Return a function that shows the current bound, if standard error is a terminal."""
    if not sys.stderr.isatty():
        return None

    def show(tick: int, width: float) -> None:
        print(f"\r{name}: {tick} iterations, bound +/- {width:,.2f}   ", end="", file=sys.stderr, flush=True)

    return show
