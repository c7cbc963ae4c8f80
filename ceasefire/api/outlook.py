"""Estimate the odds of a cease-fire, given how long it has lasted and how often Russia has attacked."""

from __future__ import annotations

import math
from collections.abc import Mapping
from pathlib import Path
from typing import TYPE_CHECKING, Any

from ceasefire.api.errors import names_arguments
from ceasefire.api.inputs import FrameworkLike, framework_source, merged_settings, name_or_path
from environment.errors import BadInput
from environment.frameworks.names import PLAN
from environment.support.plain_values import plain_arguments, whole_number
from environment.support.spellings import as_kind
from experiments.running.pool import Map, Workers, worker_map
from experiments.settings.keys import DAYS

if TYPE_CHECKING:
    import pandas as pd

    from analysis.results.outlook_results import OutlookResults
    from experiments.direct_runs.histories import Batch

ROUND = 2000
"""Histories that use every calibrated parameter set equally often."""
WANTED_MATCHES, MOST_ROUNDS = 1000, 20
LAST_DAY, MOST_RUNS = 3650, 1_000_000


@names_arguments
@plain_arguments
def outlook(
    framework: FrameworkLike = PLAN,
    *,
    day: int,
    major_attacks: int | None = None,
    days: int = 365,
    scenario: str | Path = "baseline",
    runs: int | None = None,
    seed: int = 1,
    workers: Workers = None,
    progress: bool = True,
    settings: Mapping[str, Any] | None = None,
    **keywords: Any,
) -> OutlookResults:
    """Estimate survival and the risk of direct war for a cease-fire that has already lasted for some time.

    Cease-fires are simulated up to `day`, and those that match the news continue (rejection sampling). The news thus
    updates the calibrated parameters, your ranges and Russia's hidden motives together.

    Parameters
    ----------
    framework : str, Path or Framework, default "plan"
        A built-in name, a TOML file or an object.
    day : int
        The number of days for which the cease-fire has lasted. No major attack is under way.
    major_attacks : int, optional
        The exact number of major attacks that Russia has made so far. By default it is unknown.
    days : int, default 365
        How many days to look ahead.
    scenario : str or Path, default "baseline"
        A built-in name or a TOML file.
    runs : int, optional
        The number of histories. The default is 2,000, or up to 40,000 so that about 1,000 match.
    seed, workers, progress, settings, **keywords
        As for `sweep`. Settings apply from day 0, and may be ranges.

    Returns
    -------
    OutlookResults
        The odds given the news, beside those of all cease-fires that reach the day and those of a new one.

    Raises
    ------
    BadInput
        If a name, key or value cannot be used.
    CeasefireError
        If fewer than 100 histories match, or they come from effectively fewer than 20 parameter sets.

    Examples
    --------
    >>> import ceasefire
    >>> ceasefire.outlook(day=10, days=30, runs=160, workers=1).summary().index.tolist()
    ['at the start', 'in force']
    """
    import pandas as pd

    from analysis.answers.reproduction import Reproduction
    from analysis.results.outlook_results import (
        FEWEST_MATCHES,
        IN_FORCE,
        MATCHING,
        START,
        News,
        OutlookResults,
        check_matches,
    )
    from experiments.direct_runs.histories import batches
    from experiments.engines import custom_parties
    from experiments.running.progress import showing_progress
    from experiments.running.warmup import warm
    from experiments.settings.scenario import resolve_with_ranges

    day, days = _count("--day", day, 1, LAST_DAY), _count("--days", days, 1, LAST_DAY)
    attacks = None if major_attacks is None else _count("--major-attacks", major_attacks, 0, 1000)
    first = range(ROUND if runs is None else _count("--runs", runs, FEWEST_MATCHES, MOST_RUNS))
    seed, given, news = (
        whole_number("seed", seed, 64),
        merged_settings(settings, keywords, scenario),
        News(day, attacks),
    )
    if DAYS in given:
        raise BadInput(DAYS, given[DAYS], "no such setting here; --days says how far to look ahead")
    sources = framework_source(framework), name_or_path("scenario", scenario)
    new, continued = (resolve_with_ranges(*sources, given, horizon) for horizon in (days, day + days))
    for key, rule in custom_parties(new.values).items():
        raise BadInput(key, rule, "a built-in decision rule, because the outlook uses the compiled engine")
    warm()
    with worker_map(workers) as mapped, showing_progress(progress):
        in_force = matches = _simulated(mapped, batches(continued, seed, first, day))
        if attacks is not None and len(in_force):
            matches = in_force[in_force["major_attacks"] == attacks]
        histories = len(first)
        is_hopeless = 2 * (len(matches) + 2) * MOST_ROUNDS < FEWEST_MATCHES
        if runs is None and len(matches) < WANTED_MATCHES and not is_hopeless:
            histories = ROUND * min(math.ceil(WANTED_MATCHES / len(matches)), MOST_ROUNDS)
            is_rare = len(in_force) < WANTED_MATCHES / 2  # then the comparison needs more histories too
            more = batches(continued, seed, range(ROUND, histories), day, None if is_rare else attacks)
            every = pd.concat([in_force, _simulated(mapped, more)], ignore_index=True)
            in_force = every if is_rare or attacks is None else in_force
            matches = every if attacks is None else every[every["major_attacks"] == attacks]
        check_matches(news, matches, histories)
        cases = {START: _simulated(mapped, batches(new, seed, first, 0)), IN_FORCE: in_force}
    cases |= {} if attacks is None else {MATCHING: matches}
    reproduction = Reproduction.of_new_runs(new.model_version)
    options = {
        "day": day,
        "major-attacks": attacks,
        "days": days,
        "runs": runs and len(first),
        "seed": seed,
        "framework": reproduction.framework(sources[0]),
        "scenario": reproduction.scenario(sources[1]),
    }
    reproduction.set_command("outlook", options, given)
    return OutlookResults(news, days, continued, given, seed, histories, cases, reproduction=reproduction)


def _simulated(mapped: Map, tasks: list[Batch]) -> pd.DataFrame:
    """Return the futures of some batches, in the order of their replications."""
    import pandas as pd

    from experiments.direct_runs.histories import futures
    from experiments.running.progress import SOON, bar

    rows = []
    with bar(len(tasks), "simulating histories", "batch", quiet=SOON) as progress:
        for batch in mapped(futures, tasks):
            rows += batch
            progress.update(1)
    rows.sort(key=lambda row: row["replication"])
    return pd.DataFrame(rows)


def _count(name: str, value: object, least: int, most: int) -> int:
    number = as_kind(int, value)
    if type(number) is not int or not least <= number <= most:
        raise BadInput(name, value, f"a whole number from {least} to {most:,}")
    return number
