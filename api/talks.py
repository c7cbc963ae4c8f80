"""Simulate one negotiation, or run a study of many."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from contextlib import ExitStack, contextmanager, nullcontext
from functools import cache, partial
from pathlib import Path
from typing import TYPE_CHECKING, Any, cast

import mesa  # noqa: F401 - first, since it searches all modules that are loaded

from analysis.answers.call import records_call
from analysis.talks.results import Negotiation, TalksResults
from api.errors import names_arguments
from api.inputs import merged_settings, name_or_path
from api.running import check_outcomes, results_folder
from environment.errors import BadInput, nearest
from environment.frameworks.names import PLAN
from environment.support.plain_values import plain_arguments, whole_number
from experiments.running.progress import bar, say
from experiments.running.warmup import warm
from experiments.settings.combining import refuse_two_names
from experiments.settings.keys import TALKS_DAYS
from experiments.settings.own_classes import load_classes, with_negotiators
from experiments.talks import shipped
from experiments.talks.engine import ENGINES, course, prepare, worth_of
from experiments.talks.outcomes import OUTCOMES
from experiments.talks.setting import WITHOUT_GUARANTEE, Setting, refuse_package_settings, resolve_talks
from experiments.talks.worth import PackageValues, ProgressCallback

if TYPE_CHECKING:
    from experiments.designs.study import Study

__all__ = ["Negotiation", "TalksResults", "sweep_talks", "talks"]


@names_arguments
@plain_arguments
@records_call
def talks(
    scenario: str | Path = "baseline",
    settings: Mapping[str, Any] | None = None,
    *,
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

    The parties value each package of terms by simulated cease-fires at fixed parameters. These values are precomputed
    for the default settings. For other settings they are simulated once, which can take minutes, and then cached.

    Parameters
    ----------
    scenario : str or Path
        The scenario of the cease-fires: a built-in name or a TOML file.
    settings : mapping, optional
        Parameters of the talks and of the cease-fires by key, such as ``{"talks.protocol": "alternating"}``.
        The value of ``talks.russia`` or ``talks.ukraine`` may be your own subclass of `Negotiator`.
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
    framework = WITHOUT_GUARANTEE if without_guarantees else PLAN
    given = with_negotiators(merged_settings(settings, keywords, scenario, TALKS_DAYS), {})
    refuse_two_names(given, days, TALKS_DAYS)
    setting = resolve_talks(framework, name_or_path("scenario", scenario), given, days)
    refuse_package_settings(setting)
    load_classes([setting.values])  # refuses a faulty class before the packages are valued
    warm()
    with progress_bar() if progress else nullcontext() as report_progress:
        worth = prepare(setting, report_progress)
    negotiation = course(setting, seed, replication, engine)
    return Negotiation(setting, worth, negotiation, seed, replication, _origin(worth))


def _origin(worth: PackageValues) -> str:
    """Return whether the package values at the start of the talks are precomputed."""
    found = [
        shipped.find(worth.key(code, times)) is not None for code in worth.codes for times in set(worth.times)
    ]
    return "precomputed" if all(found) else "partly precomputed" if any(found) else "simulated"


def sweep_talks(
    study: Study,
    *,
    out: str | Path | None = None,
    workers: int | None = None,
    resume: bool = False,
    cluster: str | None = None,
    engine: str | None = None,
    progress: bool = True,
    figures: bool = True,
) -> TalksResults:
    """Run a study of talks into a results folder and return its results. `ceasefire.sweep` calls this.

    Parameters
    ----------
    study : Study
        A study of kind ``"talks"``.
    out, workers, resume, cluster, engine, progress, figures
        As for `ceasefire.sweep`.

    Returns
    -------
    TalksResults
        Its ``failed`` counts the negotiations that failed; all others are stored.

    Raises
    ------
    BadInput
        If the study, the engine or the folder cannot be used. Nothing is written then.
    """
    from analysis.documents.stored_answer.answer_files import store_answer
    from analysis.talks.conclusion import conclude_talks
    from experiments.designs.design import build_design
    from experiments.sweep import checked_workers, claimed_folder, run_sweep

    simulate = ENGINES[_checked_engine(engine)]
    _check_study(study)
    threads = checked_workers(workers, cluster)
    design = build_design(study, resolve_talks)  # type: ignore[arg-type]
    settings = cast("list[Setting]", [point.scenario for point in design.points])
    for setting in settings:
        refuse_package_settings(setting)
    finished: list[TalksResults] = []

    def finish(folder: Path) -> None:
        finished.append(TalksResults(folder, conclude_talks(folder, figures)))
        store_answer(folder, finished[0])

    with claimed_folder(out, study, resume) as folder:
        results_folder(folder, study, resume)  # refuse it before simulating package values for minutes
        warm()
        _simulate_package_values(settings, threads, progress)
        run_sweep(
            study,
            folder,
            workers=workers,
            progress=progress,
            resume=resume,
            finish=finish,
            simulate=simulate,
            resolve=resolve_talks,  # type: ignore[arg-type]
            cluster=cluster,
        )
    return finished[0]


def _checked_engine(engine: str | None) -> str:
    if engine is not None and engine not in [*ENGINES]:
        raise BadInput("engine", engine, " or ".join(ENGINES), nearest=nearest(str(engine), ENGINES))
    return engine or "compiled"


def _check_study(study: Study) -> None:
    if study.precision:
        raise BadInput(
            "--precision", study.precision, "no value, because a study of talks has a fixed number of runs"
        )
    check_outcomes(study, OUTCOMES)
    if study.arms != ("full",):
        raise BadInput(
            "arms", list(study.arms), 'arms = ["full"]: talks have no other arms', where=study.name
        )


def _simulate_package_values(settings: Sequence[Setting], threads: int, progress: bool) -> None:
    """Simulate the package values of each design point. Workers then read them from the cache."""
    if progress:
        _announce_package_runs(settings)
    with progress_bar() if progress else nullcontext(lambda done, of: None) as report_progress:

        def report_point(number: int, done: int, of: int) -> None:
            report_progress(number * of + done, len(settings) * of)

        for number, setting in enumerate(settings):
            prepare(setting, partial(report_point, number), threads)


def _announce_package_runs(settings: Sequence[Setting]) -> None:
    """Say how many cease-fires value the packages. It is an upper bound, since equal or cached runs are reused."""
    runs = sum(len(worth_of(each).missing_codes()) * int(each.values["worth.runs"]) for each in settings)
    if runs:
        say(
            f"valuing the packages first takes up to {runs:,} simulated cease-fires; "
            "the setting worth.runs gives the number for each package"
        )


@contextmanager
def progress_bar() -> Iterator[ProgressCallback]:
    """Yield a callback that shows progress on standard error if simulating package values takes time."""
    with ExitStack() as stack:

        @cache
        def opened() -> Any:
            return stack.enter_context(bar(0, "simulating package values", "cease-fire", quiet=1.0))

        def update(done: int, of: int) -> None:
            shown = opened()  # where everything is stored, nothing is reported and no bar appears
            shown.total = of
            shown.update(done - shown.n)

        yield update
