"""Compute the optimal violator of a framework."""

from __future__ import annotations

import math
import os
import sys
import tempfile
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import replace
from numbers import Real
from pathlib import Path
from typing import Any

from agents.policy import save
from analysis.solvers.exact import solution as exact
from analysis.solvers.exact.result import SolveResult
from analysis.solvers.exact.simulation import simulate_policy
from analysis.solvers.exact.solution_text import SimulationCheck, SolvedFramework
from analysis.solvers.games.ceasefire_game import case_parameters, ceasefire_game, shipped_stakes
from analysis.solvers.games.ceasefire_solution import as_sentences, solve_ceasefire
from analysis.solvers.games.tree import efg
from api.errors import names_arguments
from api.inputs import FrameworkLike, framework_source, merged_settings
from environment.errors import BadInput
from environment.plain_values import plain_arguments, whole_number
from environment.platforms import processors
from experiments.compiled import promised
from experiments.compose import compose
from experiments.reduced import reduced, unreduced
from experiments.scenario import Scenario, without_response
from experiments.warmup import warm

LEVELS = (5,)
"""Violation levels of the game in which the responders also choose."""


@names_arguments
@plain_arguments
def solve(
    framework: FrameworkLike | Sequence[FrameworkLike] = "multi-tier",
    *,
    runs: int = 500,
    seed: int = 1,
    tolerance: float | None = None,
    elsewhere: bool = False,
    game: bool = False,
    callback: Callable[[SolvedFramework], object] | None = None,
    settings: Mapping[str, Any] | None = None,
    **keywords: Any,
) -> SolveResult:
    """Compute the optimal violator of a framework by value iteration, and return what it gains.

    The solution is exact for a reduced scenario of two sectors, at fixed parameters.

    Parameters
    ----------
    framework : str, path or Framework, or a list of them
        A built-in name, the path of a TOML file, or a framework object.
    runs : int
        Cease-fires simulated for each decision rule to check the solution: at least 2, or 0 for no check.
    seed : int
        Seed of the simulated checks.
    tolerance : float, optional
        Half the width of the bounds on the value, in utility. By default a small share of the value.
    elsewhere : bool
        Also simulate the policy with each simplification of the reduced scenario removed.
    game : bool
        Also solve the game of one breach in which the responders choose strategically.
    callback : callable, optional
        Called with each framework's `SolvedFramework` as soon as it is solved.
    settings : mapping, optional
        Parameter values by dotted key.
    **keywords
        Parameter values as keywords, such as ``reliability=0.9``.

    Returns
    -------
    SolveResult
        Prints its answer, and has ``summary()``, ``plot()``, ``details()`` and ``save(folder)``.

    Raises
    ------
    BadInput
        If an argument is invalid, or the reduced scenario cannot represent a framework or a setting.

    Examples
    --------
    >>> import ceasefire
    >>> coarse = {"opportunities.value_points": 1, "readiness.initial": 1, "readiness.wear": 0}
    >>> coarse["cohesion.fatigue_highest"] = 0
    >>> gains = ceasefire.solve("article-5", runs=0, reliability=0.9, settings=coarse).summary()
    >>> bool(gains["gain"][0] < gains["monitoring_only"][0])
    True
    """
    runs, seed = whole_number("runs", runs), whole_number("seed", seed, 64)
    if runs == 1:
        raise BadInput("--runs", runs, "0 for no simulation, or at least 2: one run has no interval")
    if tolerance is not None and not (isinstance(tolerance, Real) and 1e-6 <= tolerance < math.inf):
        raise BadInput("--tolerance", tolerance, "a finite number of at least 1e-06")
    values = merged_settings(settings, keywords)
    scenarios = _scenarios(framework if isinstance(framework, list | tuple) else [framework], values)
    if runs:
        warm()
    results = []
    for full, small in scenarios:
        solved = _solved(full, small, values, tolerance)
        if runs:
            solved = replace(solved, simulated=_simulated(solved.solution, small, runs, seed, elsewhere))
        if game and full.framework.tiers:
            solved = _with_game(solved, full)
        results.append(solved)
        if callback:
            callback(solved)
    return SolveResult(results)


def _scenarios(frameworks: Sequence[object], settings: Mapping[str, Any]) -> list[tuple[Scenario, Scenario]]:
    """Return the full and the reduced scenario of each framework, so that bad input is rejected before any work."""
    if not frameworks:
        raise BadInput("--framework", frameworks, "at least one framework")
    sources = [framework_source(each) for each in frameworks]
    scenarios = [(unreduced(source, settings), reduced(source, settings)) for source in sources]
    names = [full.framework.name for full, _ in scenarios]
    for name in names:
        if names.count(name) > 1:
            raise BadInput(
                "--framework", name, "each name once: results are named after the framework's `name`"
            )
    return scenarios


def _solved(
    full: Scenario, small: Scenario, settings: Mapping[str, Any], tolerance: float | None
) -> SolvedFramework:
    """Solve a framework, and the same scenario under monitoring only."""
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
    return SolvedFramework(name, solution, observed, promised(full)[0].full, None, None, [], small.digest())


def _simulated(
    solution: exact.Solution, small: Scenario, runs: int, seed: int, elsewhere: bool
) -> SimulationCheck:
    """Simulate the optimal policy, which the engines read from a file."""
    with tempfile.TemporaryDirectory() as folder:
        path = Path(folder) / "policy.npz"
        save(exact.as_arrays(solution.joint, solution.result.policy), path)
        return simulate_policy(solution, small, runs, seed, path, processors(), elsewhere)


def _with_game(solved: SolvedFramework, full: Scenario) -> SolvedFramework:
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
        print(f"\r{name}: {tick} ticks, bound +/- {width:,.2f}   ", end="", file=sys.stderr, flush=True)

    return show
