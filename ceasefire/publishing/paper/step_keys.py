"""Compute the key of each step behind the paper and the findings (`experiments.versioning.outdated`)."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Any

from analysis.estimation.goal import USUAL_LIMITS
from analysis.evidence import enforcers, other_ceasefires, pattern_runs, patterns, signs
from ceasefire.publishing.paper.plan import LEARNING, SIGNS, VALIDATION, PaperResults, study_file
from environment.support.platforms import shell_split
from environment.support.toml_files import read_toml
from experiments.designs.assumption_studies import assumption_ranges
from experiments.designs.kinds import CEASEFIRES, StudyKind
from experiments.designs.option_studies import USUAL_DRAWS, study_of_options
from experiments.designs.study import DEFAULT_SEED, Study, load_study
from experiments.settings.scenario import resolve, without_partners, without_response
from experiments.versioning.model_record import digest_of
from experiments.versioning.outdated import PROSE, Key, current_key, describe, describe_study


def step_kind(results: PaperResults, name: str) -> StudyKind:
    """Return the kind of a step's runs. A command without a study simulates cease-fires."""
    return _kind_of(_study_of(results, name))


def _kind_of(study: Study | None) -> StudyKind:
    return study.declaration if study else CEASEFIRES


def step_key(results: PaperResults, name: str, probes: bool = True) -> Key:
    """Return the key that a step's results would have if they were simulated now. `probes` is as in `current_key`."""
    study = _study_of(results, name)
    kind = _kind_of(study)
    if study and name in results.plan.studies:
        return current_key(kind, describe_study(study), study.runs, study.seed or 0, probes)
    subcommand = _arguments(results, name)[0]
    if study and subcommand == "design":
        scenarios = [describe_study(study_of_options(study)), USUAL_LIMITS, USUAL_DRAWS, assumption_ranges()]
    elif study:
        scenarios = describe_study(study)
    elif subcommand == "compare":
        scenarios = [describe(resolve()), assumption_ranges()]
    else:
        scenarios = SCENARIOS[name]()
    command = results.plan.other_results[name].command
    return current_key(kind, [command, scenarios], results.runs_of(name), DEFAULT_SEED, probes)


def _study_of(results: PaperResults, name: str) -> Study | None:
    if name in results.plan.studies:
        return results.study(name)
    subcommand, first, *_ = _arguments(results, name)
    return load_study(study_file(first.removeprefix("paper/"))) if subcommand in ("sweep", "design") else None


def _arguments(results: PaperResults, name: str) -> list[str]:
    return shell_split(results.at_default().command(name))[1:]


def cited_digest(results: PaperResults, name: str) -> str:
    """Return a digest of the quantities, contrasts and questions that ``paper.toml`` requests from a step."""
    questions = [[key, each.arguments] for key, each in results.plan.questions_of(name).items()]
    if name not in results.plan.studies:
        return digest_of(questions) if questions else ""
    sweep = results.plan.studies[name]
    quantities = sweep.model_dump(include={"quantities", "by_type", "posterior"})
    quantities |= sweep.model_dump(include={"versus", "reference"}, exclude_defaults=True)
    contrasts = [each.model_dump(exclude={"what"}) for each in results.plan.contrasts_of(name).values()]
    return digest_of([quantities, contrasts, *questions])


def _validation() -> Any:
    """Describe the targets, the record of enforcers and the scenarios that are compared with them."""
    targets = [
        {name: {field: row[field] for field in row if field not in PROSE} for name, row in table.items()}
        for table in (read_toml(patterns.FILE), other_ceasefires.cases())
    ]
    groups = pattern_runs.tasks(1, DEFAULT_SEED).items()
    return [targets, enforcers.coded_values(), {name: describe(runs[0][0]) for name, runs in groups}]


def _directional_tests() -> Any:
    return [
        [sign.name, sign.outcome, sign.expected, violator, *map(describe, sign.scenarios(violator))]
        for sign in signs.signs()
        for violator in sign.violators()
    ]


def _learning() -> Any:
    plan = resolve()
    return [*map(describe, (plan, without_response(plan), without_partners(plan)))]


SCENARIOS: Mapping[str, Callable[[], Any]] = {
    VALIDATION: _validation,
    SIGNS: _directional_tests,
    LEARNING: _learning,
}
"""For each step that is not a sweep, a comparison or a choice, a function that describes what it simulates."""
