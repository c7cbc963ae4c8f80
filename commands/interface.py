"""``ceasefire.sweep``: the sweep command as a function."""

from __future__ import annotations

from collections.abc import Mapping
from pathlib import Path
from typing import TYPE_CHECKING, Any

from analysis.results import Results
from commands.sweep import sweep_command
from environment.errors import BadInput
from environment.package_names import former_names
from environment.plain_values import plain_arguments, plain_settings, whole_number
from experiments.study import load_study

if TYPE_CHECKING:
    import pandas as pd
else:
    __getattr__ = former_names(__name__)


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
