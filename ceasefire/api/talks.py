"""Simulate one negotiation, or run a study of many."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from contextlib import ExitStack, contextmanager
from functools import cache
from pathlib import Path
from typing import TYPE_CHECKING, Any, cast

import mesa  # noqa: F401 - first, since it searches all modules that are loaded

from analysis.results.exports.call import records_call
from analysis.results.talks.one_negotiation import Negotiation
from ceasefire.api.attempts import needs_later_attempts, with_attempts_of
from ceasefire.api.errors import names_arguments
from ceasefire.api.inputs import FrameworkLike, framework_source, merged_settings, name_or_path
from ceasefire.api.running import Execution, check_outcomes, results_folder
from environment.errors import BadInput, CeasefireError, nearest
from environment.frameworks.names import PLAN
from environment.support.formatting import counted
from environment.support.plain_values import plain_arguments, whole_number
from environment.talks.packages import refuse_added
from experiments.designs.kinds import TALKS
from experiments.running.activity import Activity, listening, working_on
from experiments.running.progress import announce, bar, showing_progress
from experiments.running.warmup import warm
from experiments.settings.combining import refuse_two_names
from experiments.settings.keys import TALKS_DAYS
from experiments.settings.own_classes import load_classes, with_negotiators
from experiments.talks.engine import course, prepare, worth_of
from experiments.talks.outcomes import OUTCOMES
from experiments.talks.setting import WITHOUT_GUARANTEE, Setting, refuse_package_settings, resolve_talks
from experiments.talks.worth import VALUING, Job, ProgressCallback
from experiments.versioning.earlier_versions import version_number

if TYPE_CHECKING:
    from analysis.results.talks.study_results import TalksResults
    from experiments.designs.study import Study

NEGOTIATION_SECONDS = 0.35
"""The processor time of a default run of talks on a 2 GHz core."""
ATTEMPT_SECONDS = 0.17
"""The same for a run with only one attempt."""
LONG_SWEEP = 1000
"""The number of negotiations from which a sweep suggests how to save time."""

__all__ = ["Negotiation", "TalksSweep", "talks"]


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


class TalksSweep:
    """A study of talks that has been checked and is ready to run. Nothing has been written yet.

    Raises
    ------
    BadInput
        If the study, the engine or the folder cannot be used.
    """

    def __init__(self, study: Study, execution: Execution) -> None:
        from experiments.storage.resume import resumed_study
        from experiments.sweep import checked_workers, design_of

        if execution.recheck:
            raise BadInput("--recheck", "given", "a study of cease-fires")
        self._execution = execution
        self._engine = TALKS.engines[_checked_engine(execution.engine)]
        study = _checked_study(study)
        self._threads = checked_workers(execution.workers, execution.cluster)
        self._folder = results_folder(execution.out, study, execution.resume)
        self._study = (
            _as_stored(resumed_study(study, self._folder), self._folder) if execution.resume else study
        )
        self._design = design_of(self._study)
        self._settings = cast("list[Setting]", [group.scenario for group in self._design.groups])
        for setting in self._settings:
            refuse_package_settings(setting)
        _ = self._design.own_classes  # refuses a faulty class before the packages are valued

    @contextmanager
    def simulating(self) -> Iterator[TalksResults]:
        """Lock and check the folder, value the packages, store the missing negotiations and yield their results."""
        from analysis.results.talks.study_results import TalksResults
        from analysis.storage.results_folder import open_unchecked
        from experiments.sweep import locked_sweep

        execution = self._execution
        with locked_sweep(
            self._study,
            self._folder,
            workers=execution.workers,
            progress=execution.progress,
            resume=execution.resume,
            simulate=self._engine,
            resolve=resolve_talks,  # type: ignore[arg-type]
            cluster=execution.cluster,
            design=self._design,
            before_runs=self._value_packages,
        ) as folder:
            yield TalksResults.from_folder(open_unchecked(folder))

    def _value_packages(self) -> None:
        """Compile the model if necessary, announce the job, and simulate the package values that are missing."""
        negotiations = self._design.size()
        warm()
        if negotiations >= LONG_SWEEP and _has_needless_attempts(self._study, self._settings):
            announce(
                "this question concerns only the first attempt at talks; talks.meetings=1 answers it sooner"
            )
        _simulate_package_values(self._settings, negotiations, self._threads)

    def store(self, results: TalksResults) -> None:
        """Finish the locked folder with the answer of its negotiations."""
        from analysis.results.exports.answer_files import store_answer

        store_answer(self._folder, results, self._execution.figures)


def _checked_engine(engine: str | None) -> str:
    if engine is not None and engine not in [*TALKS.engines]:
        raise BadInput(
            "engine", engine, " or ".join(TALKS.engines), nearest=nearest(str(engine), TALKS.engines)
        )
    return engine or "compiled"


def _checked_study(study: Study) -> Study:
    """Return a study whose quantities have the names of the talks; raise `BadInput` if talks cannot run it."""
    from analysis.estimation.talks_quantities import ISSUES, talks_quantity

    if study.is_what_if:
        allowed = "a comparison of cease-fires; for talks, use ceasefire sweep with --vary"
        raise BadInput("--change" if study.changes else "--assumptions", "given", allowed)
    if study.precision:
        raise BadInput(
            "--precision", study.precision, "no value, because a study of talks has a fixed number of runs"
        )
    check_outcomes(study, OUTCOMES)
    if study.arms != ("full",):
        raise BadInput(
            "arms", list(study.arms), 'arms = ["full"]: talks have no other arms', where=study.name
        )
    changes: dict[str, Any] = {"quantity": study.quantity and talks_quantity(study.quantity)}
    if study.answer:
        changes["answer"] = study.answer.model_copy(
            update={"also": (*map(talks_quantity, study.answer.also),)}
        )
    study = study.model_copy(update=changes)
    for name in (study.quantity or "", *(study.answer.also if study.answer else ())):
        if name in ISSUES:
            refuse_added(version_number(study.model_version()), "quantity", ISSUES[name].name)
    return study


def _as_stored(study: Study, folder: Path) -> Study:
    """Return a study with the attempts of the folder that it resumes, and its baselines unless it needs others."""
    from analysis.estimation.estimate_table import UKRAINE_ALONE
    from experiments.designs.study import stored_study

    try:
        stored = stored_study(folder)
    except (OSError, CeasefireError):  # resuming starts a missing folder, and reports a damaged one
        return study
    study = with_attempts_of(stored, study)
    if study.baseline == UKRAINE_ALONE or study.framework != stored.framework:
        return study
    return study.model_copy(update={"ukraine_alone": stored.ukraine_alone})


def _has_needless_attempts(study: Study, settings: Sequence[Setting]) -> bool:
    """Return whether a study simulates later attempts at talks, although none of its quantities reads them."""
    return _has_several_attempts(settings) and not needs_later_attempts(study)


def _has_several_attempts(settings: Sequence[Setting]) -> bool:
    return any(int(setting.values["talks.meetings"]) > 1 for setting in settings)


def _simulate_package_values(settings: Sequence[Setting], negotiations: int, threads: int) -> None:
    """Announce the whole job, and simulate the package values that are missing. Workers read them from the cache."""
    missing: dict[str, tuple[Setting, Job]] = {}
    valuations = 0
    origins = set()
    for setting in settings:
        worth = worth_of(setting, threads)
        additions = {name: (setting, each) for name, each in worth.unvalued().items() if name not in missing}
        missing |= additions
        if additions and setting.guarantees:
            valuations += 1
        origins.add(worth.origin)
    parts = [part for _, part in missing.values()]
    runs, valuing_seconds = sum(part.runs for part in parts), sum(part.seconds for part in parts)
    seconds = NEGOTIATION_SECONDS if _has_several_attempts(settings) else ATTEMPT_SECONDS
    job = f"{counted(negotiations, 'negotiation')} ({_processor_time(negotiations * seconds)})"
    if missing:
        job = (
            f"{counted(max(valuations, 1), 'valuation')} of the packages ({runs:,} simulated cease-fires at this "
            f"worth.runs, {_processor_time(valuing_seconds)}), then {job}. A setting that changes "
            "what a cease-fire is worth needs a valuation for each value, which is kept for later sweeps"
        )
        later_talks = ("talks.truces", "talks.meetings")
        if any(all(int(setting.values[key]) > 1 for key in later_talks) for setting, _ in missing.values()):
            job += ". Talks after a failed cease-fire may need more; talks.truces=1 avoids them"
    origin = origins.pop() if len(origins) == 1 else "partly precomputed"
    announce(f"this sweep of talks consists of {job}. Opening package values are {origin}")
    with progress_bar():
        for number, part in enumerate(parts, 1):
            with working_on(Activity(VALUING, number, len(parts))):
                part.simulate()


def _processor_time(seconds: float) -> str:
    minutes = round(seconds / 60)
    return f"roughly {counted(minutes, 'minute')} of processor time" if minutes else "under a minute"


@contextmanager
def progress_bar() -> Iterator[ProgressCallback]:
    """Show progress on standard error if simulating package values takes time, and yield a callback that sets it."""
    with ExitStack() as stack:

        @cache
        def opened() -> Any:
            return stack.enter_context(bar(0, VALUING, "package", quiet=1.0))

        def update(done: int, of: int) -> None:
            shown = opened()  # where everything is stored, nothing is reported and no bar appears
            shown.total = of
            shown.update(done - shown.n)

        with listening(lambda activity: update(activity.number, activity.total)):
            yield update
