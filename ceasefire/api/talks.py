"""Simulate one negotiation."""

from __future__ import annotations

from collections.abc import Mapping
from pathlib import Path
from typing import Any

import mesa  # noqa: F401 - first, since it searches all modules that are loaded

from analysis.results.exports.call import records_call
from analysis.results.talks.one_negotiation import Negotiation
from ceasefire.api.errors import names_arguments
from ceasefire.api.inputs import FrameworkLike, framework_source, merged_settings, name_or_path
from environment.errors import BadInput, nearest
from environment.frameworks.names import PLAN
from environment.support.plain_values import plain_arguments, whole_number
from experiments.designs.kinds import TALKS
from experiments.running.progress import showing_progress
from experiments.running.warmup import warm
from experiments.settings.combining import refuse_two_names
from experiments.settings.keys import TALKS_DAYS
from experiments.settings.own_classes import load_classes, with_negotiators
from experiments.talks.engine import course, prepare
from experiments.talks.setting import WITHOUT_GUARANTEE, refuse_package_settings, resolve_talks
from experiments.talks.valuations import progress_bar

__all__ = ["Negotiation", "talks"]


@names_arguments
@plain_arguments
@records_call
def talks(
    scenario: str | Path = "baseline",
    settings: Mapping[str, Any] | None = None,
    *,
    framework: FrameworkLike = "plan",
    without_guarantees: bool = False,
    days: float | None = None,
    seed: int = 1,
    replication: int = 0,
    engine: str | None = None,
    progress: bool = True,
    **keywords: Any,
) -> Negotiation:
    """Simulate one negotiation between Russia and Ukraine, and the cease-fires that follow it.

    By default the guarantee is given: Ukraine and its partners have agreed the plan, and the other issues, Western
    troops among them, are negotiated. ``talks.guarantee="negotiated"`` puts the guarantee on the table too.

    The parties value each package of terms by simulated cease-fires. These values are precomputed for the default
    settings and round reliabilities. Otherwise they are simulated once, which can take minutes, and then cached.

    Parameters
    ----------
    scenario : str or Path
        The scenario of the cease-fires: a built-in name or a TOML file.
    settings : mapping, optional
        Parameters of the talks and of the cease-fires by key, such as ``{"talks.protocol": "alternating"}``.
        The value of ``talks.russia`` or ``talks.ukraine`` may be your own subclass of `Negotiator`.
    framework : str, Path or Framework, default "plan"
        The given guarantee: a built-in name, a TOML file or an object. Settings ``framework.*`` change its clauses.
    without_guarantees : bool
        Negotiate with no guarantee, whether given or on the table.
    days : float, optional
        The simulated period in days. The default is three years.
    seed, replication : int
        They choose the random numbers.
    engine : {"compiled", "mesa"}, optional
        The engine that runs the cease-fires. Both give the same result.
    progress : bool
        Whether to show progress on standard error while package values are simulated.
    **keywords
        Further settings, such as ``reliability=0.9``; they take precedence over `settings`.

    Returns
    -------
    Negotiation
        The negotiation. Print it to see whether the parties agreed, and on which terms.

    Raises
    ------
    BadInput
        If a name, key or value cannot be used.

    Examples
    --------
    >>> import ceasefire
    >>> small = {"talks.on_the_table": "deployment", "worth.runs": 8}
    >>> negotiation = ceasefire.talks(settings=small, days=60, progress=False)
    >>> negotiation.summary().columns.tolist(), negotiation.package_values
    (['Russia', 'Ukraine', 'both'], 'simulated')
    """
    engine = _checked_engine(engine)
    seed, replication = whole_number("seed", seed, 64), whole_number("replication", replication)
    source = framework_source(framework)
    if without_guarantees and source != PLAN:
        raise BadInput("framework", getattr(source, "name", source), "none in talks without guarantees")
    given = with_negotiators(merged_settings(settings, keywords, scenario, TALKS_DAYS), {})
    refuse_two_names(given, days, TALKS_DAYS)
    setting = resolve_talks(
        WITHOUT_GUARANTEE if without_guarantees else source, name_or_path("scenario", scenario), given, days
    )
    refuse_package_settings(setting)
    load_classes([setting.values])  # refuses a faulty class before the packages are valued
    warm()
    with showing_progress(progress), progress_bar():
        worth = prepare(setting)
    with showing_progress(progress), progress_bar():
        worth.simulate_missing(batch=0)  # for the answer's Monte Carlo error
        negotiation = course(setting, seed, replication, engine)
    return Negotiation(setting, worth, negotiation, seed, replication, worth.origin)


def _checked_engine(engine: str | None) -> str:
    if engine is not None and engine not in [*TALKS.engines]:
        raise BadInput(
            "engine", engine, " or ".join(TALKS.engines), nearest=nearest(str(engine), TALKS.engines)
        )
    return engine or "compiled"
