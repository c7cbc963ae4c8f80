"""Explain an effect: run its cases again without each of the model's mechanisms, as an ordinary stored study.

The mechanisms are listed in ``effects/mechanisms.toml``. Storing a study with its tables and its answer needs
`Results`, so the method ``why`` loads this module at run time.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from pathlib import Path
from typing import Any

from analysis.answers.advice import advice_notes
from analysis.answers.asking.chosen_cases import with_cases
from analysis.answers.asking.leading_effect import CaseArm, LeadingEffect
from analysis.answers.changes import ChangeResults
from analysis.answers.quantity_results import QuantityResults
from analysis.answers.reproduction import Reproduction
from analysis.answers.why_results import WhyResults, label_of_switch
from analysis.conclusions.grid import Draft, write_outputs
from analysis.documents.stored_answer.answer_files import store_answer
from analysis.effects.mechanisms import DETERRENCE, NONE, attribute, mechanisms
from analysis.estimation.chosen_quantity import chosen_quantity, undeclared_outcomes
from analysis.estimation.estimate_table import OWN, EstimateTable
from analysis.estimation.event_counts import as_list
from analysis.estimation.quantity_names import released_name
from analysis.estimation.verdicts import Verdict
from analysis.results import Results
from analysis.storage.replays import groups_of
from analysis.storage.stored_tables import first_failure
from environment.errors import CeasefireError, RunFailed
from environment.support.plain_values import plain, whole_number
from environment.support.platforms import shell_join
from experiments.designs.design import FRAMEWORK, OBSERVE_ONLY, Group
from experiments.designs.study import Study, baseline_named, parse_study
from experiments.designs.study_model import DEFAULT_RUNS, HEADLINE_RUNS
from experiments.running.progress import say, showing_progress
from experiments.running.warmup import warm
from experiments.settings.combining import merged
from experiments.settings.keys import rule_file
from experiments.settings.plain_names import DAYS
from experiments.storage.explanation import WHY
from experiments.storage.folder import RESULTS
from experiments.sweep import design_of, run_sweep

STANDARD_ERRORS = 8
"""The size of the effect, in standard errors, at which the default number of runs aims."""


def explain(
    results: Results | ChangeResults,
    quantity: str | None,
    baseline: str | None,
    where: Mapping[str, Any] | None,
    runs: int | None,
    workers: int | None,
    progress: bool,
) -> WhyResults:
    """Return the answer of `analysis.results.Results.why`, which has the same arguments."""
    runs = None if runs is None else whole_number("runs", runs, least=1)
    workers = None if workers is None else whole_number("workers", workers, least=1)
    study, experiment = results.study, with_cases(results._experiment(), where)
    if experiment.origin or study.model_version():
        raise CeasefireError(
            "why explains only runs of the current model version; run the study again with it"
        )
    if quantity is None:
        quantity = chosen_quantity(study) or results._default_quantity
        baseline = study.baseline if baseline is None else baseline
    baseline = baseline_named(baseline or "")
    warnings = QuantityResults(experiment, quantity, baseline).warnings()
    effect = LeadingEffect.of(experiment, quantity, baseline)
    groups = _groups(results, effect)
    arguments = {"quantity": quantity, "baseline": baseline, "where": where, "runs": runs}
    unexplained = WhyResults(
        effect.measure,
        effect.is_relative,
        effect.change,
        effect.question,
        effect.sentence(experiment.facts.opening),
        effect.other_changes(experiment),
        warnings,
        experiment.settings,
        _reproduction(results, arguments),
    )
    if effect.verdict is not Verdict.CHANGE:
        advice = advice_notes(experiment, effect.judged, effect.small, effect.measure)
        return replace(unexplained, verdict_clause=effect.finding, notes=[*advice, *warnings])

    values = [_values(group) for group in groups.values()]
    obstacles = {
        key: each.obstacle(effect.measure.quantity.key, values) for key, each in mechanisms().items()
    }
    tested = [key for key, obstacle in obstacles.items() if key == DETERRENCE or not obstacle]
    notes = [
        f"The assumption that {mechanisms()[key].phrase} is not tested, because {obstacle}."
        for key, obstacle in obstacles.items()
        if key not in tested
    ]
    untestable = [each.phrase for each in mechanisms().values() if each.defeated_by(values)]
    unexplained = replace(unexplained, untestable=untestable)
    further = _study(
        results,
        effect,
        groups,
        tested,
        runs=runs or _enough_runs(effect),
        command=_command(results, arguments),
    )
    distinct = [*dict.fromkeys(group.recipe.digest for group in groups.values())]

    def answer(table: EstimateTable, folder: Path) -> WhyResults:
        def arm(switch: int, side: CaseArm) -> Any:
            point = switch * len(distinct) + distinct.index(groups[side].recipe.digest)
            return CaseArm(table, point, OWN).runs(effect.measure)

        switched = {
            key: [[arm(number, side) for side in case] for case in effect.cases]
            for number, key in enumerate([NONE, *tested])
        }
        found = attribute(effect.measure, switched, effect.is_relative)
        return replace(
            unexplained, attribution=found, runs=further.runs, folder=folder, notes=notes + warnings
        )

    if RESULTS.resolve().is_relative_to(_parts(results)[0].source.folder.resolve()):
        raise CeasefireError(
            "why would store its runs inside the folder that it explains; call it from another one"
        )
    if progress:
        say(f"why: switching off {len(tested)} mechanisms in turn, with {further.runs:,} runs of each case")
    return _run(further, answer, workers, progress)


def _parts(results: Results | ChangeResults) -> list[Results]:
    """Return the studies behind some results: a comparison or a sweep, and then the changes of any what-if."""
    return [results.results, results._changed_results] if isinstance(results, ChangeResults) else [results]


def _groups(results: Results | ChangeResults, effect: LeadingEffect) -> dict[CaseArm, Group]:
    """Return how each side of an effect was run; raise `CeasefireError` if the switches do not apply to it."""
    designs = {part.table: design_of(part.study) for part in _parts(results)}
    groups = {x: groups_of(designs[x.table], x.point, x.arm)[0] for case in effect.cases for x in case}
    for group in groups.values():
        if group.recipe.classes or any(map(rule_file, group.scenario.values.values())):
            raise CeasefireError("why cannot explain your own agents, because they may ignore its switches")
        if group.scenario.model_version:
            raise CeasefireError("why explains only runs of the current model version")
    return groups


def _values(group: Group) -> dict[str, Any]:
    """Return the parameters and the clauses with which a group was run."""
    form = group.scenario.canonical()
    return {**form["parameters"], **{FRAMEWORK + key: value for key, value in form["framework"].items()}}


def _enough_runs(effect: LeadingEffect) -> int:
    """Return the default number of runs: more for a less precise effect, but no more than the original had."""
    estimate, stored = effect.change.effect, len(effect.cases[1][0].runs(effect.measure))
    needed = stored * (STANDARD_ERRORS * estimate.error / estimate.value) ** 2
    return max(DEFAULT_RUNS, min(DEFAULT_RUNS * round(needed / DEFAULT_RUNS), stored, HEADLINE_RUNS))


def _study(
    results: Results | ChangeResults,
    effect: LeadingEffect,
    groups: Mapping[CaseArm, Group],
    tested: Sequence[str],
    runs: int,
    command: str,
) -> Study:
    """Return the study of every distinct side with all mechanisms, and then without each. `command` repeats it."""
    sides: dict[str, tuple[str, Group]] = {}
    for stage, case in zip(("before", "after"), effect.cases, strict=True):
        for side in case:
            name = f"{stage}, {side.arm}" if side.arm else stage
            sides.setdefault(groups[side].recipe.digest, (name, groups[side]))
    switches: dict[str, Mapping[str, float]] = {NONE: {}, **{key: mechanisms()[key].off for key in tested}}
    cases = {
        f"{name}: {label_of_switch(key)}": merged(group.settings, {DAYS: group.scenario.values[DAYS], **off})
        | {"framework": group.framework}
        for key, off in switches.items()
        for name, group in sides.values()
    }
    original = results.study
    fields = original.model_dump(include={"scenario", "seed", "fixed_parameters"})
    fields |= {"name": WHY, "question": effect.question, "runs": runs, "named": {"case": cases}}
    fields["quantity"] = released_name(effect.measure.quantity.key)  # a level, since baselines are cases here
    fields["answer"] = {"note": f"To repeat the explanation, run: {command}"}
    if fields["quantity"] in undeclared_outcomes(original):
        fields["outcomes"] = original.outcomes
    fields["files"] = {name: file for part in _parts(results) for name, file in part.study.files.items()}
    # The answer needs no baseline. Monitoring only is always run, so the cases share it as far as they can.
    unshared = [*original.framework_settings, *(key for off in switches.values() for key in off)]
    fields |= {"ukraine_alone": False, "comparison": OBSERVE_ONLY, "framework_settings": unshared}
    return parse_study(fields, WHY)


def _command(results: Results | ChangeResults, arguments: Mapping[str, Any]) -> str:
    """Return the command that repeats an explanation. It is stored, and so has no absolute path."""
    folder = _parts(results)[0].source.folder
    if folder.is_relative_to(Path.cwd()):
        folder = folder.relative_to(Path.cwd())
    name = folder.name if folder.is_absolute() else folder.as_posix()
    words = ["ceasefire", "effects", name, "--why", "--quantity", arguments["quantity"]]
    if arguments["baseline"]:
        words += ["--baseline", arguments["baseline"].lower().replace(" ", "-")]
    for key, values in (arguments["where"] or {}).items():
        for value in as_list(values):
            words += ["--where", f"{key}={value}"]
    if arguments["runs"]:
        words += ["--runs", str(arguments["runs"])]
    return shell_join(words)


def _run(
    study: Study, answer: Callable[[EstimateTable, Path], WhyResults], workers: int | None, progress: bool
) -> WhyResults:
    """Run a study into a new default folder, and store its tables and the `answer` there."""
    answers: list[WhyResults] = []

    def finish(folder: Path) -> None:
        draft = Draft(folder, figures=False)
        write_outputs(folder, early=draft)
        if failed := draft.results.failed:
            raise RunFailed(f"{failed} runs failed, so there is no explanation. {first_failure(folder)}")
        answers.append(answer(draft.results.table, folder))
        store_answer(folder, answers[0])

    with showing_progress(progress):
        warm()
        run_sweep(study, workers=workers, progress=progress, finish=finish)
    return answers[0]


def _reproduction(results: Results | ChangeResults, arguments: Mapping[str, Any]) -> Reproduction:
    """Return how to repeat the original runs and their explanation, without completing a deferred comparison."""
    changes, options = getattr(results, "changes", [None]), []
    if len(changes) > 1:
        changes, options = [None], ["--assumptions"]
    again = Reproduction.of_study(results.study, _parts(results)[0]._provenance, changes[0], options)
    given = ", ".join(f"{name}={plain(value)!r}" for name, value in arguments.items() if value)
    again.remark = f"In Python, call why({given}) on the results of the following command."
    return again
