"""Test a framework against a Russia that learns."""

from __future__ import annotations

import os
from collections.abc import Mapping
from typing import TYPE_CHECKING, Any

from analysis.results.exports.call import records_call
from ceasefire.api.errors import names_arguments
from ceasefire.api.extras import check_installed
from ceasefire.api.inputs import FrameworkLike, framework_source, merged_settings, name_or_path
from environment.errors import BadInput
from environment.frameworks.names import PLAN
from environment.support.plain_values import plain_arguments, whole_number
from experiments.engines import custom_parties
from experiments.running.pool import Workers, worker_map
from experiments.running.progress import showing_progress
from experiments.running.warmup import warm
from experiments.settings.scenario import Scenario, partner_tiers, resolve

if TYPE_CHECKING:
    from ceasefire.solvers.learning.result import LearningResult

NEEDS = "the search for a policy needs cma", "design", "cma"


@names_arguments
@plain_arguments
@records_call
def learn(
    framework: FrameworkLike = PLAN,
    *,
    generations: int = 36,
    runs: int = 2000,
    scenario: str | os.PathLike[str] = "baseline",
    seed: int = 1,
    workers: Workers = None,
    progress: bool = True,
    settings: Mapping[str, Any] | None = None,
    **keywords: Any,
) -> LearningResult:
    """Optimise Russia's policy against a framework and its two baselines, and return how each then fares.

    CMA-ES tunes ten adjustments to the built-in agent in the full model, separately against monitoring only, Ukraine
    alone and the framework. It maximises Russia's payoff: what the agent weighs, plus a credit for the time after an
    ending, at the built-in Russia's mean rate in that arm or, in a second search, with monitoring only. The policies
    are then simulated on fresh random numbers over the calibrated parameter sets. A search that does not significantly
    beat the built-in agent is reported as failed.

    Almost equally good policies can differ widely in survival, so the first policy is also simulated with five weights
    on a collapse.

    The defaults take about five processor-minutes. The search needs the extra ``design``.

    Parameters
    ----------
    framework : str, path or Framework
        A built-in name, the path of a TOML file, or a framework object. It must call on partners.
    generations : int
        Generations of each of the six searches. A generation simulates 768 cease-fires.
    runs : int
        Fresh cease-fires on which each policy is evaluated.
    scenario : str or path
        A built-in scenario or a TOML file.
    seed : int
        Seed of the evaluation, as in `compare`. The search uses another seed that is derived from it.
    workers : int or map-like callable, optional
        Number of processes, by default one per core. A callable is used as ``workers(function, tasks)``.
    progress : bool, default True
        Whether to show progress on standard error.
    settings : mapping, optional
        Parameter values by dotted key.
    **keywords
        Parameter values as keywords, such as ``reliability=0.9``.

    Returns
    -------
    LearningResult
        Prints its answer, and has ``summary()``, ``profile()``, ``plot()``, ``save(folder)``, ``estimates`` and
        ``policies``.

    Raises
    ------
    BadInput
        If an argument or a setting is invalid, the framework calls no partner, or a party has no built-in rule.

    Examples
    --------
    Without any search, the policy is the built-in agent's, and the result says so:

    >>> import ceasefire
    >>> result = ceasefire.learn(generations=0, runs=8, days=30, workers=1)
    >>> result.failed("learned")
    ['monitoring only', 'Ukraine alone', 'framework']
    """
    # The search needs Numba, so it is not imported with the other public names.
    from analysis.answers.without_effect import announce_unused_settings, simulated_settings
    from analysis.wording.limits import announce_warnings
    from analysis.wording.setting_words import describe_setup
    from ceasefire.solvers.learning.pipeline import train_and_evaluate
    from ceasefire.solvers.learning.result import LearningResult

    check_installed(*NEEDS)
    generations, runs = whole_number("generations", generations), whole_number("runs", runs, least=2)
    seed = whole_number("seed", seed, 64)
    values = merged_settings(settings, keywords, scenario)
    resolved = resolve(framework_source(framework), name_or_path("scenario", scenario), values)
    _check(resolved)
    announce_unused_settings(resolved)
    announce_warnings(resolved)
    warm()
    with worker_map(workers) as mapped, showing_progress(progress):
        estimates, policies = train_and_evaluate(resolved, generations, runs, seed, mapped)
    if words := describe_setup(simulated_settings(resolved, values), resolved.name):
        policies = policies.assign(settings=words)  # saved with the result
    return LearningResult(
        resolved.framework.name, float(resolved.values["scenario.days"]), estimates, policies
    )


def _check(scenario: Scenario) -> None:
    from agents.reasoning.decision_rules import known_rule

    if not partner_tiers(scenario.framework):
        allowed = "a framework that calls on partners; monitoring only and Ukraine alone are always included"
        raise BadInput("--framework", scenario.framework.name, allowed)
    for key, rule in custom_parties(scenario.values).items():
        raise BadInput(key, rule, "a built-in decision rule, because the search runs in the compiled engine")
    rule = str(scenario.values["rules.russia"])
    if known_rule(rule) != rule:
        raise BadInput("rules.russia", rule, "a rule that weighs its options, such as quantal")
