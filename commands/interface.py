"""What ``import ceasefire`` offers a notebook or a script: the commands run and sweep as functions.

Names, settings and defaults are those of the command line, and so are the results. NumPy, pandas and pathlib values
are accepted wherever the built-in value is (`environment.plain_values`).
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import TYPE_CHECKING, Any

import pandas as pd

from analysis.results import Results
from commands.run import outcome_lines, run_engine
from commands.sweep import sweep_command
from environment.errors import BadInput, nearest
from environment.log import Row, record
from environment.outcomes import Outcome
from environment.plain_values import plain_arguments, plain_settings, whole_number
from environment.sentences import story
from experiments.scenario import Scenario, resolve
from experiments.study import load_study

if TYPE_CHECKING:
    from environment.model import CeasefireModel

ENGINES = ("compiled", "mesa")


@dataclass(frozen=True)
class Run:
    """One cease-fire that was run.

    Parameters
    ----------
    scenario
        What was run, fully resolved.
    outcomes
        Every outcome by name, such as ``days_survived`` and ``ending``.
    rows
        The event log as the model keeps it.
    """

    scenario: Scenario
    outcomes: Mapping[str, Outcome]
    rows: Sequence[Row] = field(repr=False)

    @property
    def log(self) -> pd.DataFrame:
        """The event log, one row an event; the columns are the keys of ``ceasefire run --log``."""
        return pd.DataFrame([record(row) for row in self.rows])

    @property
    def text(self) -> str:
        """The events in plain English, then the outcome, as ``ceasefire run --events`` prints them."""
        return "\n".join([*story(self.rows, False), "", outcome_lines(self.outcomes)])

    def __repr__(self) -> str:
        return (
            f"{self.scenario.framework.title}, scenario {self.scenario.name}\n{outcome_lines(self.outcomes)}"
        )


@plain_arguments
def run(
    framework: str | Path = "multi-tier",
    scenario: str | Path = "baseline",
    settings: Mapping[str, Any] | pd.Series[Any] | None = None,
    *,
    days: float | None = None,
    seed: int = 1,
    replication: int = 0,
    engine: str | None = None,
) -> Run:
    """Run one cease-fire.

    Parameters
    ----------
    framework, scenario
        A shipped name, or the path of a TOML file.
    settings
        Values by key, as after ``--set``: ``{"reliability": 0.9}``, or a row of a DataFrame.
    days
        Horizon in days; the scenario's by default.
    seed, replication
        Equal ones share all random numbers, whatever the framework and the settings.
    engine
        ``compiled`` or ``mesa``; both give the same result. By default ``mesa`` for a party in Python alone.

    Raises
    ------
    BadInput
        A name, key or value that cannot be used; names the nearest valid one.

    Examples
    --------
    >>> import ceasefire
    >>> one = ceasefire.run(scenario="certain", days=30)
    >>> one.outcomes["ending"], one.outcomes["deadlines_met"]
    ('survived', 3)
    >>> one.log["event"].iloc[0]
    'ceasefire_begins'
    """
    if engine is not None and engine not in ENGINES:
        raise BadInput("engine", engine, " or ".join(ENGINES), nearest=nearest(engine, ENGINES))
    resolved = resolve(framework, scenario, settings, days)
    seed, replication = whole_number("seed", seed, 64), whole_number("replication", replication)
    rows, outcomes = run_engine(resolved, seed, replication, engine)
    return Run(resolved, outcomes, rows)


def build(
    framework: str | Path = "multi-tier",
    scenario: str | Path = "baseline",
    settings: Mapping[str, Any] | pd.Series[Any] | None = None,
    *,
    days: float | None = None,
    seed: int = 1,
    replication: int = 0,
) -> CeasefireModel:
    """Build one cease-fire as a Mesa model that has not started; parameters as for `run`.

    Examples
    --------
    >>> import ceasefire
    >>> model = ceasefire.build(scenario="certain", days=30)
    >>> model.run()["ending"]
    'survived'
    """
    from experiments.compose import compose

    resolved = resolve(framework, scenario, settings, days)
    return compose(resolved, whole_number("seed", seed, 64), replication)


@plain_arguments
def sweep(
    study: str | Path,
    out: str | Path | None = None,
    settings: Mapping[str, Any] | pd.Series[Any] | None = None,
    *,
    runs: int | None = None,
    seed: int | None = None,
    workers: int | None = None,
    resume: bool = False,
    split: bool = False,
) -> Results:
    """Run a study into a results folder and open it.

    Parameters
    ----------
    study
        A shipped study's name, or the path of a TOML file.
    out
        The results folder; by default a new one under ``results/``.
    settings
        Values by key that hold at every point, as after ``--set``.
    runs
        Paired replications for each point; the study's by default.
    seed, workers
        The study's seed and one process for each core by default.
    resume
        Whether to resume a folder.
    split
        Whether to split the effect into general deterrence, immediate deterrence and denial.

    Raises
    ------
    BadInput
        A name, key or value that cannot be used, and a study that `Results` cannot open.

    Examples
    --------
    >>> import ceasefire
    >>> results = ceasefire.sweep("reliability", runs=20)  # doctest: +SKIP
    >>> results.effects()[["value", "effect", "low", "high"]]  # doctest: +SKIP
    """
    loaded = load_study(study)
    if loaded.kind != "ceasefire" or loaded.sample:
        allowed = (
            f"a study of cease-fires over a grid of values (this one runs with `ceasefire sweep {study}`)"
        )
        raise BadInput("study", str(study), allowed)
    folder = sweep_command(
        str(study),
        out=out,
        settings=plain_settings(settings),
        runs=None if runs is None else whole_number("runs", runs, least=1),
        seed=None if seed is None else whole_number("seed", seed, 64),
        workers=None if workers is None else whole_number("workers", workers, least=1),
        resume=resume,
        split=split,
        form="silent",
    )
    return Results(folder)
