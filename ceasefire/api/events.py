"""Compare a real cease-fire with simulated ones."""

from __future__ import annotations

import os
from collections.abc import Mapping, Sequence
from datetime import date
from pathlib import Path
from typing import TYPE_CHECKING, Any

from analysis.evidence import comparison
from analysis.evidence.comparison import DRAWS, FRAMEWORK, RUNS, Comparison
from analysis.results.exports.call import records_call
from ceasefire.api.errors import names_arguments
from ceasefire.api.inputs import FrameworkLike, framework_source, merged_settings, name_or_path
from environment.errors import BadInput
from experiments.running.pool import Map, Workers, worker_map
from experiments.running.progress import showing_progress

if TYPE_CHECKING:
    import pandas as pd

DATE_ARGUMENTS = {"first day": "start", "last day": "end"}


@names_arguments
@records_call
def compare_events(
    frame: pd.DataFrame | pd.Series[Any] | str | Path,
    start: str | date,
    end: str | date | None = None,
    framework: FrameworkLike = FRAMEWORK,
    scenario: str | os.PathLike[str] = "baseline",
    settings: Mapping[str, Any] | None = None,
    *,
    country: str | Sequence[str] = (),
    runs: int = RUNS,
    draws: int = DRAWS,
    seed: int = 1,
    workers: Workers = 1,
    mapped: Map = map,
    progress: bool = True,
    **keywords: Any,
) -> Comparison:
    """Compare a real cease-fire with simulated ones that were still in force on its last day.

    Parameters
    ----------
    frame : DataFrame, Series, str or path
        Events or daily counts with the columns of ACLED or UCDP, or ``date`` and ``count``; or a file of them.
    start, end : str or date
        The first day of the cease-fire and the last day to compare. By default `end` is the last day of the data.
        At most a year is compared.
    framework : str, path or Framework
        The framework that is simulated, by default monitoring only.
    scenario : str or path
        A built-in scenario or a TOML file.
    settings : mapping, optional
        Parameter values by dotted key.
    country : str or sequence of str
        The countries to count, if the data have several.
    runs, draws : int
        Simulated cease-fires, and the posterior draws that they are spread over. With ``draws=0`` all runs use the
        default parameters.
    seed : int
        Seed of the simulations.
    workers : int or map-like callable
        Number of processes; None for one per core. A callable is used as ``workers(function, tasks)``.
    mapped : callable
        Another name for a callable `workers`.
    progress : bool, default True
        Whether to show progress on standard error.
    **keywords
        Parameter values as keywords, such as ``reliability=0.9``.

    Returns
    -------
    Comparison
        Prints its answer, and has ``summary()``, ``plot()``, ``details()``, ``save(folder)`` and ``table``.

    Raises
    ------
    BadInput
        If the data cannot be read or do not cover the period, or if an argument or a setting is invalid.

    Examples
    --------
    >>> import ceasefire, pandas as pd
    >>> counts = pd.Series([40] * 14 + [10] * 14, pd.date_range("2025-06-01", periods=28))
    >>> result = ceasefire.compare_events(counts, "2025-06-15", runs=60, draws=0)
    >>> result.summary().set_index("measure")["observed"]["start"].item()
    0.25
    """
    if mapped is not map and workers != 1:
        raise BadInput("mapped", mapped, "either workers or mapped, which is another name for it")
    model = (
        framework_source(framework),
        name_or_path("scenario", scenario),
        merged_settings(settings, keywords, scenario),
    )
    try:
        with worker_map(workers if mapped is map else mapped) as apply, showing_progress(progress):
            return comparison.compare_events(
                frame,
                start,
                end,
                *model,
                country=country,
                runs=runs,
                draws=draws,
                seed=seed,
                mapped=apply,
            )
    except BadInput as fault:
        if fault.field not in DATE_ARGUMENTS:
            raise
        renamed = BadInput(DATE_ARGUMENTS[fault.field], fault.received, fault.allowed, where=fault.where)
        renamed.for_command = fault
        raise renamed from None
