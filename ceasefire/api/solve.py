"""Compute the optimal violator of a framework."""

from __future__ import annotations

import math
from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from numbers import Real
from typing import TYPE_CHECKING, Any

from analysis.results.exports.call import records_call
from ceasefire.api.errors import names_arguments
from ceasefire.api.inputs import FrameworkLike, framework_source, merged_settings
from environment.errors import BadInput
from environment.frameworks.names import PLAN
from environment.support.plain_values import plain_arguments, whole_number
from experiments.running.warmup import warm
from experiments.settings.reduced import reduced, unreduced
from experiments.settings.scenario import Scenario

if TYPE_CHECKING:
    from ceasefire.solvers.exact.result import SolveResult
    from ceasefire.solvers.exact.solution_text import SolvedFramework


@names_arguments
@plain_arguments
@records_call
def solve(
    framework: FrameworkLike | Sequence[FrameworkLike] = PLAN,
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

    The solution is exact for a reduced scenario of two sectors, at fixed parameters. In that scenario every state
    that responds sends combat forces, inquiries can fail, and the value of a violation does not change while it
    lasts. Settings that contradict this are refused.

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
    >>> gains = ceasefire.solve("collective-defence", runs=0, reliability=0.9, settings=coarse).summary()
    >>> bool(gains["gain"][0] < gains["monitoring_only"][0])
    True
    """
    # The solver needs Numba, so it is not imported with the other public names.
    from analysis.answers.without_effect import announce_unused_settings
    from analysis.wording.limits import SHARED_STRENGTH, announce_warnings
    from analysis.wording.setting_words import setup_lines
    from ceasefire.solvers.exact.pipeline import simulated_check, solve_framework, with_game
    from ceasefire.solvers.exact.result import SolveResult

    runs, seed = whole_number("runs", runs), whole_number("seed", seed, 64)
    if runs == 1:
        raise BadInput("--runs", runs, "0 for no simulation, or at least 2: one run has no interval")
    if tolerance is not None and not (isinstance(tolerance, Real) and 1e-6 <= tolerance < math.inf):
        raise BadInput("--tolerance", tolerance, "a finite number of at least 1e-06")
    values = merged_settings(settings, keywords)
    scenarios = _scenarios(framework if isinstance(framework, list | tuple) else [framework], values)
    announce_unused_settings(*(full for full, _ in scenarios))
    # The solution itself names the earlier rule, which the solver cannot switch off.
    announce_warnings(*(full for full, _ in scenarios), omitted=[SHARED_STRENGTH])
    if runs:
        warm()
    results = []
    for full, small in scenarios:
        solved = solve_framework(full, small, values, tolerance)
        if runs:
            solved = replace(solved, simulated=simulated_check(solved.solution, small, runs, seed, elsewhere))
        if game and full.framework.tiers:
            solved = with_game(solved, full)
        results.append(solved)
        if callback:
            callback(solved)
    return SolveResult(results, setup_lines(values))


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
