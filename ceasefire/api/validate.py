"""Compare the model with the patterns in the evidence, or with the directions that theory expects."""

from __future__ import annotations

import os
from collections.abc import Iterator, Mapping, Sequence
from itertools import batched
from typing import Any, Literal, overload

from analysis.evidence import enforcers, other_ceasefires, pattern_runs, patterns
from analysis.evidence.direction_result import DirectionValidation
from analysis.evidence.pattern_result import PatternValidation, sizes_per_draw
from analysis.evidence.signs import PAIRS, Task, judge_signs, load_signs, signs, simulate_outcomes
from analysis.results.exports.call import records_call
from ceasefire.api.errors import names_arguments
from environment.errors import BadInput, nearest
from environment.support.plain_values import plain_arguments, whole_number
from experiments.running.pool import Map, Workers, worker_map
from experiments.running.progress import bar, counted, showing_progress
from experiments.running.warmup import warm
from experiments.uncertainty.posterior import draws as posterior_draws
from experiments.uncertainty.posterior import spaced_draws

CHECKS = ("patterns", "directions")
PATTERN_RUNS, PATTERN_DRAWS = 200, 40
BATCH = 100
"""Runs that a worker is given at once."""
ARMS_AT_ONCE = 4
"""Arms of directional tests that a worker is given at once."""


@overload
def validate(
    check: Literal["patterns"] = ...,
    *,
    runs: int | None = ...,
    draws: int | None = ...,
    seed: int = ...,
    workers: Workers = ...,
) -> PatternValidation: ...
@overload
def validate(
    check: Literal["directions"],
    file: str | os.PathLike[str] | None = ...,
    *,
    runs: int | None = ...,
    seed: int = ...,
    workers: Workers = ...,
) -> DirectionValidation: ...
@names_arguments
@plain_arguments
@records_call
def validate(
    check: str = "patterns",
    file: str | os.PathLike[str] | None = None,
    *,
    runs: int | None = None,
    draws: int | None = None,
    seed: int = 1,
    workers: Workers = None,
    progress: bool = True,
) -> PatternValidation | DirectionValidation:
    """Compare the model with evidence or with theory, and return a verdict for each comparison.

    Parameters
    ----------
    check : {"patterns", "directions"}
        ``"patterns"`` compares the model with the target ranges from the evidence, with other cease-fires and with
        past enforcers.
        ``"directions"`` tests whether each setting moves the model in the direction that theory expects.
    file : str or path, optional
        A TOML file of your own predictions, for ``"directions"``. By default the built-in predictions.
    runs : int, optional
        Runs for each pattern (200 by default), or the most paired runs for each directional test (800 by default).
    draws : int, optional
        Posterior draws at which the patterns are also simulated (40 by default); 0 for none.
    seed : int
        Seed of the simulations.
    workers : int or map-like callable, optional
        Number of processes, by default one per core. A callable is used as ``workers(function, tasks)``.
    progress : bool, default True
        Whether to show progress on standard error.

    Returns
    -------
    PatternValidation or DirectionValidation
        Prints its answer, and has ``summary()``, ``plot()``, ``details()`` and ``save(folder)``. A failed directional
        test raises no error: it is listed in ``failures``.

    Raises
    ------
    BadInput
        If an argument or the file of predictions is invalid.

    Examples
    --------
    Test a prediction of your own, here that a stricter truce reduces recorded violations:

    >>> import ceasefire, pathlib, tempfile
    >>> prediction = '''[stricter-truce]
    ... framework = "observe-only"
    ... from = { truce.restraint = 0.2, scenario.days = 14 }
    ... to = { truce.restraint = 0.9, scenario.days = 14 }
    ... outcome = "recorded_per_day"
    ... expected = "falls"
    ... '''
    >>> with tempfile.TemporaryDirectory() as folder:
    ...     file = pathlib.Path(folder, "predictions.toml")
    ...     _ = file.write_text(prediction, encoding="utf-8")
    ...     result = ceasefire.validate("directions", file, runs=60, workers=1)
    >>> list(result.summary()["verdict"])
    ['as expected', 'as expected', 'as expected']
    """
    if check not in CHECKS:
        raise BadInput("check", check, " or ".join(CHECKS), nearest=nearest(check, CHECKS))
    seed = whole_number("seed", seed, 64)
    runs = None if runs is None else whole_number("runs", runs, least=2)
    if check == "patterns":
        if file is not None:
            raise BadInput("file", file, 'a file of predictions only with check="directions"')
        draws = PATTERN_DRAWS if draws is None else whole_number("draws", draws)
        with worker_map(workers) as mapped, showing_progress(progress):
            return _patterns(runs or PATTERN_RUNS, draws, seed, mapped)
    if draws is not None:
        raise BadInput("draws", draws, 'posterior draws only with check="patterns"')
    if file is not None and not isinstance(file, str | os.PathLike):
        raise BadInput("file", file, "the path of a TOML file")
    with worker_map(workers, ARMS_AT_ONCE) as mapped, showing_progress(progress):
        return _directions(os.fspath(file) if file else None, runs or PAIRS, seed, mapped)


def _patterns(runs: int, draws: int, seed: int, mapped: Map) -> PatternValidation:
    chosen = spaced_draws(draws)
    needed = pattern_runs.tasks(runs, seed) | other_ceasefires.case_tasks(posterior_draws(), runs, seed)
    parts = [(name, part) for name, group in needed.items() for part in batched(group, BATCH)]
    results: dict[str, list[pattern_runs.Record]] = {name: [] for name in needed}
    warm()
    with bar(sum(map(len, needed.values())), "runs") as progress:
        for (name, _), records in zip(parts, mapped(patterns.record_set, parts), strict=True):
            results[name] += records
            progress.update(len(records))
    each = mapped(patterns.estimate_at_draw, [(draw, *sizes_per_draw(runs), seed) for draw in chosen])
    drawn = list(counted(each, len(chosen), "posterior", "draw"))
    table = patterns.patterns_table(results, drawn, seed)
    return PatternValidation(
        table,
        other_ceasefires.cases_table(results),
        patterns.effects_at(results),
        patterns.effects_at(results, "partners"),
        runs,
        len(chosen),
        seed,
        enforcers.enforcers_table(results, table, seed),
    )


def _directions(file: str | None, pairs: int, seed: int, mapped: Map) -> DirectionValidation:
    chosen = load_signs(file) if file else signs()
    warm()

    def run(tasks: Sequence[Task]) -> Iterator[Mapping[str, Any]]:
        yield from counted(mapped(simulate_outcomes, tasks), len(tasks), "directional tests", "arm")

    return DirectionValidation(judge_signs(chosen, pairs, seed, run), pairs, seed, file)
