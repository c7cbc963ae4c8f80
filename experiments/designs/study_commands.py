"""Derive the shell command that repeats a study."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from itertools import chain
from typing import Any

from environment.frameworks.names import PLAN
from environment.support.platforms import shell_join
from environment.support.spellings import class_name
from experiments.designs.attempts import without_implied_attempts
from experiments.designs.design import option_value
from experiments.designs.study import (
    DEFAULT_SEED,
    NESTED,
    Study,
    answer_title,
    load_study,
    override,
    shipped_studies,
    with_implied_kind,
)
from experiments.designs.study_files import files_of
from experiments.designs.study_model import AnswerOptions
from experiments.settings.coalition_members import members_text
from experiments.settings.keys import rule_file
from experiments.settings.plain_names import TALKS_PREFIXES, plain_framework, with_plain_incentive
from experiments.settings.what_ifs import MEMBERS
from experiments.sweep import compare_study

DESIGN = "design"
"""The name of the study of the options that a design reports, and so of its default folder."""
FROM_FILE = "ceasefire sweep study.toml --out DIR"
"""The command that repeats a user's own study from its stored file."""
TYPED_FIELDS = {
    "kind",
    "parameters",
    "settings",
    "framework",
    "scenario",
    "days",
    "runs",
    "seed",
    "fixed_parameters",
}
"""The fields of a study that the options of ``ceasefire sweep`` give."""
INCIDENTAL_FIELDS = {
    "name", "title", "question", "own_question", "figure", "outcomes", "arms", "violators", "ukraine_alone",
    "merge_baselines", "monitoring_only",
}  # fmt: skip
"""The fields that do not affect the estimates in an answer."""


def sweep_again(study: Study) -> str:
    """Return the command that repeats a study: by name if it is built in, otherwise from its ``study.toml``."""
    if study.name not in shipped_studies():
        return FROM_FILE
    shipped = load_study(study.name)
    changes: dict[str, Any] = {"seed": study.seed, "precision": study.precision, "quantity": study.quantity}
    changes["runs"] = None if study.incentive_runs else study.runs
    changes["ukraine_alone"] = study.ukraine_alone  # --quantity adds these runs if they are needed
    changes["merge_baselines"] = study.merge_baselines
    changes["violators"] = study.violators  # additional incentives do not affect the other runs
    changes["figure"] = shipped.figure.model_copy(
        update={"marks": study.figure.marks}
    )  # releases differ in these
    changes |= {"days": study.days, "fixed_parameters": study.fixed_parameters or None}
    if study.own_question:
        changes |= {"question": study.question, "own_question": True}
    more = {key: value for key, value in study.settings.items() if shipped.settings.get(key) != value}
    if override(shipped, "shipped study", **changes, settings=more) != study:
        return FROM_FILE
    words = ["ceasefire", "sweep", study.name, *_runs_option(study), "--seed", str(study.seed)]
    words += ["--precision", f"{study.precision:g}"] if study.precision else []
    words += ["--days", repr(study.days).removesuffix(".0")] if study.days != shipped.days else []
    words += ["--quantity", study.quantity] if study.quantity else []
    words += ["--fixed-parameters"] if study.fixed_parameters != shipped.fixed_parameters else []
    return shell_join([*words, *as_options("--set", with_plain_incentive(more))])


def compare_again(study: Study, *more: str) -> str:
    """Return the command ``compare`` that repeats a study, followed by `more`; `sweep_again` if there is none."""
    return _compare_again(study, study.quantity or _quantity_of_kind(study), more) or sweep_again(study)


def _quantity_of_kind(study: Study) -> str:
    """Return the quantity that a command must name to get a study's kind; empty if its settings do that."""
    keys = (*without_implied_attempts(study).settings, *study.parameters)
    return "" if any(key.startswith(TALKS_PREFIXES) for key in keys) else study.declaration.default_quantity


def _compare_again(study: Study, quantity: str = "", more: Sequence[str] = ()) -> str:
    """Return the command ``compare`` that repeats a study with a main quantity; an empty text if there is none."""
    if tuple(study.parameters) != ("framework",):
        return ""
    study, kind = without_implied_attempts(study), study.declaration
    names = study.parameters["framework"]
    usual = with_implied_kind(compare_study(names, study.settings, study.scenario), kind.default_quantity)
    free = {"seed", "days", "precision", "fixed_parameters", "arms", "files", "violators", "quantity"}
    if not kind.runs_both_baselines and study.ukraine_alone:
        free |= {"ukraine_alone", "monitoring_only"}
    options = study.answer or AnswerOptions()
    free |= set() if options.reference or options.note else {"answer"}
    if study.own_question or not answer_title(study):
        free |= {"question", "own_question"}
    free |= set() if study.incentive_runs else {"runs", "incentive_runs"}
    if usual.model_dump(exclude=free) != study.model_dump(exclude=free):
        return ""
    words = [
        "ceasefire",
        "compare",
        *map(plain_framework, names),
        *_runs_option(study),
        "--seed",
        str(study.seed),
    ]
    if study.scenario != "baseline":
        words += ["--scenario", study.scenario]
    if study.precision:
        words += ["--precision", f"{study.precision:g}"]
    if study.days:
        words += ["--days", repr(study.days).removesuffix(".0")]
    for name in filter(None, [quantity, *options.also]):
        words += ["--quantity", name]
    if options.baseline:
        words += ["--baseline", baseline_option(options.baseline)]
    if study.fixed_parameters and kind.draws_parameter_sets:
        words.append("--fixed-parameters")
    if study.arms == NESTED:
        words.append("--split")
    return shell_join([*words, *as_options("--set", with_plain_incentive(study.settings)), *more])


def command_with_runs(
    study: Study, runs: int, quantity: str = "", baseline: str = "", change: Mapping[str, Any] | None = None
) -> str:
    """Return a command that answers about a study from another number of runs, and that works in any folder.

    Return an empty text if the study needs a file or a class of the user's.

    Parameters
    ----------
    quantity, baseline
        What the answer is about, in place of the study's own choice.
    change
        The settings of a what-if.
    """
    change = dict(change or {})
    if MEMBERS in change:  # Python takes a list, and the command a text
        change[MEMBERS] = members_text(change[MEMBERS])
    if study.files or _names_own_agent([study.model_dump(), change]):
        return ""
    fields: dict[str, Any] = {"runs": runs, "incentive_runs": None, "precision": None, "quantity": None}
    if study.answer and not (study.answer.reference or study.answer.note):
        fields["answer"] = None
    larger_study = study.model_copy(update=fields)
    command = _compare_again(larger_study) or sweep_again(larger_study)
    if command == FROM_FILE:
        command = "" if change else _vary_again(larger_study)
    if not command:
        return ""
    options = [*as_options("--change", change), *_question_options(quantity, baseline)]
    return f"{command} {shell_join(options)}".rstrip()


def command_with_options(study: Study) -> str:
    """Return the command ``sweep --vary`` that gives a study's answer; an empty text if it needs a study file."""
    options = study.answer or AnswerOptions()
    has_usual_outcomes = study.outcomes == Study.model_fields["outcomes"].default
    has_usual_outcomes |= bool(study.declaration.default_quantity)  # then they do not choose the answer
    if options.reference or options.note or study.ukraine_alone is False or not has_usual_outcomes:
        return ""
    command = _vary_again(study.model_copy(update={"quantity": None, "answer": None}))
    words = _question_options(study.quantity or _quantity_of_kind(study), study.baseline)
    for quantity in options.also:
        words += ["--quantity", quantity]
    return command and f"{command} {shell_join(words)}".rstrip()


def command_in_folder(study: Study, runs: int, quantity: str = "", baseline: str = "") -> str:
    """Return the command that adds runs to a study, if it is typed in the study's results folder.

    Return an empty text if the study needs a class of the user's, or if its ``precision`` would stop it earlier.
    """
    if study.precision or _names_own_agent(study.model_dump()):
        return ""
    out = f"../{DESIGN}-{runs}-runs" if study.name == DESIGN else "."  # a sweep must not replace a choice
    words = ["ceasefire", "sweep", "study.toml", "--out", out, "--resume", "--runs", str(runs)]
    return shell_join([*words, *_question_options(quantity, baseline)])


def _names_own_agent(value: Any) -> bool:
    """Return whether a value, or any value nested in it, names an agent class of the user's."""
    if isinstance(value, Mapping):
        return any(map(_names_own_agent, value.values()))
    if isinstance(value, list | tuple):
        return any(map(_names_own_agent, value))
    return bool(class_name(value) or rule_file(value))


def _question_options(quantity: str, baseline: str) -> list[str]:
    """Return the options that choose a quantity and a baseline, leaving out any that is empty."""
    options = []
    if quantity:
        options += ["--quantity", quantity]
    if baseline:
        options += ["--baseline", baseline_option(baseline)]
    return options


def _vary_again(study: Study) -> str:
    """Return the command ``sweep --vary`` that repeats a study; an empty text if options cannot describe it."""
    study = without_implied_attempts(study)
    departures = study.model_dump(exclude_defaults=True).keys() - TYPED_FIELDS - INCIDENTAL_FIELDS
    grid = {key: [*map(option_value, values)] for key, values in study.parameters.items()}
    has_commas = any("," in value for value in chain(*grid.values()))
    if departures or has_commas or study.figure.ranking or not grid:
        return ""
    words = ["ceasefire", "sweep"]
    for key, values in grid.items():
        words += ["--vary", f"{key}={','.join(values)}"]
    words += ["--runs", str(study.runs)]
    if study.seed not in (None, DEFAULT_SEED):
        words += ["--seed", str(study.seed)]
    if study.framework != PLAN:
        words += ["--framework", plain_framework(study.framework)]
    if study.scenario != "baseline":
        words += ["--scenario", study.scenario]
    if study.days:
        words += ["--days", repr(study.days).removesuffix(".0")]
    if study.fixed_parameters and study.declaration.draws_parameter_sets:
        words.append("--fixed-parameters")
    return shell_join([*words, *as_options("--set", with_plain_incentive(study.settings))])


def baseline_option(baseline: str) -> str:
    """Return a baseline's name as ``--baseline`` spells it."""
    return baseline.lower().replace(" ", "-")


def _runs_option(study: Study) -> list[str]:
    """Return the option that gives a study's runs; none if it limits the other incentives, which ``--runs`` undoes."""
    return [] if study.incentive_runs else ["--runs", str(study.runs)]


def without_folders(command: str, study: Study) -> str:
    """Return a command in which the study's absolute paths are mere file names, for a document that others read."""
    for file in files_of(study):
        if file.is_absolute():
            command = command.replace(str(file), file.name)
    return command


def as_options(option: str, settings: Mapping[str, Any]) -> list[str]:
    """Return the words that give each setting to a repeated option."""
    return [word for key, value in settings.items() for word in (option, f"{key}={option_value(value)}")]
