"""Write a briefing on a framework: simulate the runs that are missing, find its loopholes, and render it."""

from __future__ import annotations

import hashlib
import json
from collections.abc import Mapping
from pathlib import Path
from typing import Any

from analysis.answers.without_effect import announce_unused_settings
from analysis.results.exports.call import records_call
from analysis.storage.results_folder import open_unchecked
from ceasefire.api.errors import names_arguments
from ceasefire.api.inputs import merged_settings, name_or_path
from ceasefire.documents.briefing import shipped
from ceasefire.documents.briefing.annexes import annex_studies
from ceasefire.documents.briefing.assessment_file import Assessment
from ceasefire.documents.briefing.briefing_files import write_briefing
from ceasefire.documents.briefing.cases import brief_study
from ceasefire.documents.briefing.measurements import scenario_of
from ceasefire.documents.briefing.result import BriefingResult
from environment.errors import BadInput, RunFailed
from environment.frameworks.names import PLAN
from environment.support.file_limits import limited
from environment.support.plain_values import plain_arguments, whole_number
from experiments.designs.study import DEFAULT_SEED, Study
from experiments.designs.toml_text import study_toml
from experiments.engines import DEFAULT_ENGINE, custom_parties, engine_path, engine_rules_digest
from experiments.running.progress import say
from experiments.running.warmup import warm
from experiments.settings.plain_names import stored_framework, stored_settings
from experiments.settings.scenario import Scenario
from experiments.storage.finishing import mark_finished
from experiments.storage.folder import store_file
from experiments.storage.kept_runs import describe_kept_runs
from experiments.storage.layout import ASSESSMENT
from experiments.sweep import locked_sweep
from experiments.versioning.identity import SEMANTICS

HOME = Path("results")
FEWEST_RUNS = 20
LOOPHOLE = "Loophole: "
"""The prefix that marks a loophole among the sentences that describe the optimal violator's policy."""


@names_arguments
@plain_arguments
@records_call
def brief(
    framework: str | Path = PLAN,
    *,
    runs: int | None = None,
    seed: int = DEFAULT_SEED,
    fixed_parameters: bool = False,
    full: bool = False,
    workers: int | None = None,
    progress: bool = True,
    settings: Mapping[str, Any] | None = None,
    **keywords: Any,
) -> BriefingResult:
    """Write a briefing for officials on one framework, as a web page and a PDF.

    The runs are stored in a folder under ``results/`` and reused by later calls. The headline equals that of
    `ceasefire.compare` with the same framework, settings, runs and seed.

    Parameters
    ----------
    framework : str or Path, default "plan"
        A built-in name or a TOML file.
    runs : int, optional
        Runs per case and per level of Russia's incentive to attack; at least 20. The default is 2,000, and 400 for
        the low and the high incentive.
    seed : int, default 1
        The seed of the random numbers.
    fixed_parameters : bool, default False
        Whether to use the default parameter values instead of the calibrated parameter sets.
    full : bool, default False
        Whether to add the annexes: the term of a guarantee, the value of each part, and debated variants.
    workers : int, optional
        The number of worker processes. By default it is chosen automatically.
    progress : bool, default True
        Whether to show progress on standard error.
    settings : mapping, optional
        Parameter values by key, such as ``{"verification.success": 0.9}``.
    **keywords
        Further settings, such as ``reliability=0.6``.

    Returns
    -------
    BriefingResult
        It prints the headline. Its attribute ``folder`` holds ``brief.html`` and ``brief.pdf``.

    Raises
    ------
    BadInput
        If a name, key or value cannot be used.
    RunFailed
        If runs failed.

    Examples
    --------
    >>> import ceasefire
    >>> briefing = ceasefire.brief("observe-only", runs=20, progress=False)
    >>> briefing.summary().index[0]
    'monitoring only'
    """
    name, given = name_or_path("framework", framework), merged_settings(settings, keywords)
    runs = None if runs is None else whole_number("runs", runs, least=FEWEST_RUNS)
    seed = whole_number("seed", seed, 64)
    workers = None if workers is None else whole_number("workers", workers, least=1)
    study, annexes = briefing_studies(name, given, runs, seed, fixed_parameters, full)
    return briefing(study, annexes, workers, progress)


def briefing_studies(
    framework: str,
    settings: Mapping[str, Any],
    runs: int | None,
    seed: int,
    fixed_parameters: bool,
    full: bool,
) -> tuple[Study, dict[str, Study]]:
    """Check the arguments of `brief`, and return the briefing's study and those of its annexes by key."""
    framework, settings = stored_framework(framework), stored_settings(settings, "--set")
    if Path(framework).is_dir():
        raise BadInput("FRAMEWORK", framework, "a framework; `ceasefire report` reads a results folder")
    study = brief_study(framework, settings, runs, seed, fixed_parameters)
    scenario = scenario_of(study)
    for key, rule in custom_parties(scenario.values).items():
        raise BadInput(key, rule, "a built-in decision rule, since a briefing runs on the compiled engine")
    announce_unused_settings(scenario)
    return study, annex_studies(
        framework, settings, study.further_runs(), seed, fixed_parameters
    ) if full else {}


def briefing(
    study: Study, annexes: Mapping[str, Study], workers: int | None = None, progress: bool = True
) -> BriefingResult:
    """Simulate the missing runs of a briefing and its annexes, and write its files."""
    warm()
    folder = simulated(study, workers, progress)
    if (folder / ASSESSMENT).is_file():
        found = Assessment.read(limited(folder / ASSESSMENT).read_text("utf-8")).loopholes
    else:
        found = known_loopholes(scenario := scenario_of(study))
        if found is None and progress:
            say("Finding loopholes: up to a minute")
        found = loopholes(scenario) if found is None else found
    store_file(folder, ASSESSMENT, json.dumps(Assessment(found).as_json()).encode())
    places = {key: simulated(annex, workers, progress) for key, annex in annexes.items()}
    return BriefingResult(**vars(write_briefing(folder, places)))


def folder_of(study: Study) -> Path:
    """Return the results folder of a briefing's study. Another study or model version has another folder."""
    rules = engine_rules_digest(engine_path(DEFAULT_ENGINE))
    basis = f"{study_toml(study)}{SEMANTICS}{rules}"
    return HOME / f"{study.name}-{hashlib.sha256(basis.encode()).hexdigest()[:8]}"


def simulated(study: Study, workers: int | None = None, progress: bool = True) -> Path:
    """Simulate the runs of a study that are not stored yet, and return its results folder."""
    folder = folder_of(study)
    try:
        with locked_sweep(study, folder, workers=workers, progress=progress, resume=True):
            mark_finished(folder)
            if failed := open_unchecked(folder).failed:
                raise RunFailed(f"{failed} runs failed; `ceasefire effects {folder}` reports the others")
    except KeyboardInterrupt:
        raise KeyboardInterrupt(f"{describe_kept_runs(folder)}; the same command resumes") from None
    return folder


def known_loopholes(scenario: Scenario) -> list[str] | None:
    """Return the precomputed loopholes of an unchanged built-in framework; None for any other scenario."""
    known = shipped.load(scenario.framework.name)
    if known is None or known.assessment.loopholes is None or known.scenario.digest() != scenario.digest():
        return None
    return [*known.assessment.loopholes]


def loopholes(scenario: Scenario) -> list[str] | None:
    """Return how an optimal violator evades a framework at fixed parameters; None if it cannot be solved exactly."""
    from ceasefire.solvers.exact.iteration import NotSolved
    from ceasefire.solvers.exact.policy_text import policy_sentences
    from ceasefire.solvers.exact.solution import solve
    from experiments.compose import compose
    from experiments.settings.reduced import reduced

    settings = {key: value for key, value in scenario.settings.items() if not key.startswith("framework.")}
    try:
        small = reduced(scenario.framework, settings)
        solution = solve(small.world, compose(small, keep_log=False).parties.responders, coarse=True)
        texts = policy_sentences(solution)
    except (BadInput, NotSolved):
        return None
    ways = [text.removeprefix(LOOPHOLE) for text in texts if text.startswith(LOOPHOLE)]
    return [way[0].upper() + way[1:] for way in ways]
