"""Explain an effect: run its cases again without each of the model's mechanisms, as an ordinary stored study.

The mechanisms are listed in ``analysis/estimation/mechanisms.toml``. Storing a study with its answer needs
`Results`, so the method ``why`` loads this module at run time.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from pathlib import Path
from typing import Any, NamedTuple

from analysis.answers.asking.chosen_cases import with_cases
from analysis.answers.asking.leading_effect import CaseArm, LeadingEffect
from analysis.answers.reproduction import Reproduction
from analysis.answers.why_exhibit import SwitchedEffects, effect_exhibit, label_of_switch
from analysis.estimation.chosen_quantity import chosen_quantity, undeclared_outcomes
from analysis.estimation.event_counts import as_list
from analysis.estimation.mechanisms import DETERRENCE, NONE, Mechanism, mechanisms
from analysis.estimation.quantity_names import released_name
from analysis.results.changes import ChangeResults
from analysis.results.exports.answer_files import store_answer
from analysis.results.stored_explanation import PointsBySwitch, attributed, explanation_file
from analysis.results.study_results import Results
from analysis.results.why_results import WhyResults
from analysis.storage.replays import groups_of
from analysis.storage.results_folder import open_unchecked
from analysis.storage.stored_tables import first_failure
from analysis.wording.notes import Note
from environment.errors import CeasefireError, RunFailed
from environment.support.plain_values import plain, whole_number
from environment.support.platforms import shell_join
from experiments.designs.asked_question import checked_question, with_question
from experiments.designs.design import FRAMEWORK, OBSERVE_ONLY, Group
from experiments.designs.study import Study, baseline_named, parse_study
from experiments.designs.study_commands import baseline_option
from experiments.designs.study_model import DEFAULT_RUNS, HEADLINE_RUNS
from experiments.running.progress import say, showing_progress
from experiments.running.warmup import warm
from experiments.settings.combining import merged
from experiments.settings.keys import rule_file
from experiments.settings.plain_names import DAYS
from experiments.storage.explanation import WHY
from experiments.storage.folder import RESULTS, store_files
from experiments.storage.layout import EXPLANATION
from experiments.sweep import design_of, locked_sweep
from experiments.versioning.earlier_versions import KEY as VERSION_KEY

STANDARD_ERRORS = 8
"""The default number of runs is chosen so that the effect is about this many standard errors."""


class _WhyArguments(NamedTuple):
    """The arguments of ``why`` that are needed to repeat it."""

    quantity: str
    baseline: str
    where: Mapping[str, Any] | None
    runs: int | None


def explain(
    results: Results | ChangeResults,
    quantity: str | None,
    baseline: str | None,
    where: Mapping[str, Any] | None,
    runs: int | None,
    question: str | None,
    workers: int | None,
    progress: bool,
) -> WhyResults:
    """Return the answer of `analysis.results.study_results.Results.why`, which has the same arguments."""
    checked_question(question)
    if runs is not None:
        runs = whole_number("runs", runs, least=1)
    if workers is not None:
        workers = whole_number("workers", workers, least=1)
    study = results.study
    experiment = with_cases(results._experiment(), where)
    if not experiment.is_repeatable:
        raise CeasefireError(f"why cannot repeat these runs. {experiment.origin}")
    if quantity is None:
        quantity = chosen_quantity(study) or results._default_quantity
        if baseline is None:
            baseline = study.baseline
    baseline = baseline_named(baseline or "")

    # Find the effect to explain. Only a clear change needs further runs.
    effect = LeadingEffect.of(experiment, quantity, baseline)
    groups = _groups(results, effect)
    arguments = _WhyArguments(quantity=quantity, baseline=baseline, where=where, runs=runs)
    unexplained = WhyResults(
        effects=SwitchedEffects(effect.measure, effect.is_relative, effect.change),
        effect_exhibit=effect_exhibit(experiment, effect),
        reproduction=_reproduction(results, arguments),
        origin=experiment.origin,
    )
    if not effect.difference.is_change:
        return unexplained.titled(question)

    # Choose the mechanisms that can be switched off, and run the effect's cases without each.
    group_settings = [_settings_of(group) for group in groups.values()]
    tested_keys: list[str] = []
    notes: list[str] = []
    for key, mechanism in mechanisms().items():
        obstacle = mechanism.obstacle(effect.measure.quantity.key, group_settings)
        if key == DETERRENCE or not obstacle:
            tested_keys.append(key)
        else:
            notes.append(_untested_note(mechanism, obstacle, group_settings))
    switch_study = _switch_study(
        results,
        effect,
        groups,
        tested_keys,
        runs=runs or _enough_runs(effect),
        command=_command(results, arguments),
        title=unexplained.effect_exhibit.question,
    )
    explained_folder = _original(results).source.folder
    if RESULTS.resolve().is_relative_to(explained_folder.resolve()):
        raise CeasefireError(
            "why would store its runs inside the folder that it explains; call it from another one"
        )
    if progress:
        say(
            f"why: switching off {len(tested_keys)} mechanisms in turn, with {switch_study.runs:,} runs of each case"
        )
    with showing_progress(progress):
        warm()
        with locked_sweep(
            with_question(switch_study, question), workers=workers, progress=progress
        ) as folder:
            points = _points_by_switch(effect, groups, tested_keys)
            noted = replace(unexplained, effect_exhibit=unexplained.effect_exhibit.with_notes(notes))
            explanation = attributed(noted, points, _results_of(folder)).titled(question)
            store_files(folder, {EXPLANATION: explanation_file(explanation, points)})
            store_answer(folder, explanation)
    return explanation


def _untested_note(mechanism: Mechanism, obstacle: str, cases: Sequence[Mapping[str, Any]]) -> Note:
    """Return why a mechanism is not tested. Only the full form names the key with which its switch fails."""
    opening = f"The assumption that {mechanism.phrase} is not tested, because"
    setting = mechanism.defeated_by(cases)
    reason = "its switch does not work in these cases" if setting and setting in obstacle else obstacle
    return Note(f"{opening} {obstacle}.", brief=f"{opening} {reason}.")


def _points_by_switch(
    effect: LeadingEffect, groups: Mapping[CaseArm, Group], tested_keys: Sequence[str]
) -> PointsBySwitch:
    """Return the design points of `_switch_study`, which are ordered by switch and then by distinct scenario."""
    digests = list(dict.fromkeys(group.recipe.digest for group in groups.values()))
    scenarios = [[digests.index(groups[arm].recipe.digest) for arm in case] for case in effect.cases]
    return {
        key: [[switch * len(digests) + scenario for scenario in case] for case in scenarios]
        for switch, key in enumerate([NONE, *tested_keys])
    }


def _original(results: Results | ChangeResults) -> Results:
    """Return the results of the comparison or sweep, without the changes of any what-if."""
    return _parts(results)[0]


def _parts(results: Results | ChangeResults) -> list[Results]:
    """Return the studies behind some results: a comparison or a sweep, and then the changes of any what-if."""
    return list(results.stages) if isinstance(results, ChangeResults) else [results]


def _groups(results: Results | ChangeResults, effect: LeadingEffect) -> dict[CaseArm, Group]:
    """Return the group of runs behind each arm of an effect; raise `CeasefireError` if switches may not work."""
    designs = {part.table: design_of(part.study) for part in _parts(results)}
    groups: dict[CaseArm, Group] = {}
    for case in effect.cases:
        for case_arm in case:
            design = designs[case_arm.table]
            groups[case_arm] = groups_of(design, case_arm.point, case_arm.arm)[0]
    for group in groups.values():
        if group.recipe.classes or any(map(rule_file, group.scenario.values.values())):
            raise CeasefireError("why cannot explain your own agents, because they may ignore its switches")
    if len({group.scenario.model_version for group in groups.values()}) > 1:
        raise CeasefireError("why cannot explain a difference between model versions")
    return groups


def _settings_of(group: Group) -> dict[str, Any]:
    """Return the parameters and the clauses with which a group was run."""
    framework = group.scenario.canonical()["framework"]
    clauses = {FRAMEWORK + key: value for key, value in framework.items()}
    return {**group.scenario.values, **clauses}


def _enough_runs(effect: LeadingEffect) -> int:
    """Return the default number of runs: more for a less precise effect, but no more than the original had."""
    estimate = effect.change.effect
    _, arms_after = effect.cases
    original_runs = len(arms_after[0].runs(effect.measure))
    needed_runs = original_runs * (STANDARD_ERRORS * estimate.error / estimate.value) ** 2
    rounded_runs = DEFAULT_RUNS * round(needed_runs / DEFAULT_RUNS)
    capped_runs = min(rounded_runs, original_runs, HEADLINE_RUNS)
    return max(DEFAULT_RUNS, capped_runs)


def _distinct_groups(effect: LeadingEffect, groups: Mapping[CaseArm, Group]) -> list[tuple[str, Group]]:
    """Return a name, such as "before" or "after, Ukraine alone", and a group for each distinct scenario."""
    groups_by_digest: dict[str, tuple[str, Group]] = {}
    for stage, case in zip(("before", "after"), effect.cases, strict=True):
        for case_arm in case:
            name = f"{stage}, {case_arm.arm}" if case_arm.arm else stage
            group = groups[case_arm]
            groups_by_digest.setdefault(group.recipe.digest, (name, group))
    return list(groups_by_digest.values())


def _switch_study(
    results: Results | ChangeResults,
    effect: LeadingEffect,
    groups: Mapping[CaseArm, Group],
    tested_keys: Sequence[str],
    runs: int,
    command: str,
    title: str,
) -> Study:
    """Return the study that runs an effect's scenarios with all mechanisms, and then without each tested one.

    Its answer names `command` as the way to repeat the explanation.
    """
    named_groups = _distinct_groups(effect, groups)
    switches: dict[str, Mapping[str, float]] = {NONE: {}}
    for key in tested_keys:
        switches[key] = mechanisms()[key].off
    cases: dict[str, dict[str, Any]] = {}
    for key, switch_settings in switches.items():
        for name, group in named_groups:
            label = f"{name}: {label_of_switch(key)}"
            overrides = {DAYS: group.scenario.values[DAYS], **switch_settings}
            cases[label] = merged(group.settings, overrides) | {"framework": group.framework}
            cases[label].pop(VERSION_KEY, None)  # it is a setting of the whole study

    original = results.study
    # The baselines are cases of this study, so its quantity is a level and not a difference.
    quantity = released_name(effect.measure.quantity.key)
    fields = original.model_dump(include={"scenario", "seed", "fixed_parameters"})
    fields |= {
        "name": WHY,
        "question": title,
        "runs": runs,
        "named": {"case": cases},
        "quantity": quantity,
        "answer": {"note": f"To repeat the explanation, run `{command}`."},
    }
    if quantity in undeclared_outcomes(original):
        fields["outcomes"] = original.outcomes
    _, first_group = named_groups[0]
    if version := first_group.scenario.model_version:
        fields["settings"] = {VERSION_KEY: version}
    fields["files"] = {}
    for part in _parts(results):
        fields["files"].update(part.study.files)

    # Monitoring only is always run, although this answer does not need it. Listing the switches as settings of the
    # framework keeps them out of that baseline, so that the cases can share its runs.
    framework_settings = list(original.framework_settings)
    for switch_settings in switches.values():
        framework_settings.extend(switch_settings.keys())
    fields |= {"ukraine_alone": False, "comparison": OBSERVE_ONLY, "framework_settings": framework_settings}
    return parse_study(fields, WHY)


def _command(results: Results | ChangeResults, arguments: _WhyArguments) -> str:
    """Return the command that repeats an explanation. It is stored, and so has no absolute path."""
    folder = _original(results).source.folder
    if folder.is_relative_to(Path.cwd()):
        folder = folder.relative_to(Path.cwd())
    name = folder.name if folder.is_absolute() else folder.as_posix()
    words = ["ceasefire", "effects", name, "--why", "--quantity", arguments.quantity]
    if arguments.baseline:
        words += ["--baseline", baseline_option(arguments.baseline)]
    for key, values in (arguments.where or {}).items():
        for value in as_list(values):
            words += ["--where", f"{key}={value}"]
    if arguments.runs:
        words += ["--runs", str(arguments.runs)]
    return shell_join(words)


def _results_of(folder: Path) -> Results:
    """Return the results of a locked folder; raise `RunFailed` if runs failed."""
    results = Results.from_folder(open_unchecked(folder))
    if failed := results.failed:
        raise RunFailed(f"{failed} runs failed, so there is no explanation. {first_failure(folder)}")
    return results


def _reproduction(results: Results | ChangeResults, arguments: _WhyArguments) -> Reproduction:
    """Return how to repeat the original runs and their explanation."""
    changes = getattr(results, "changes", [None])  # only `ChangeResults` has changes
    ranks_assumptions = len(changes) > 1
    change = None if ranks_assumptions else changes[0]
    options = ["--assumptions"] if ranks_assumptions else []
    reproduction = Reproduction.of_study(results.study, _original(results)._provenance, change, options)
    keywords = [f"{name}={plain(value)!r}" for name, value in arguments._asdict().items() if value]
    call = f"why({', '.join(keywords)})"
    reproduction.remark = f"In Python, call {call} on the results of the following command."
    return reproduction
