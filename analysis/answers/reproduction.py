"""Tell the reader of a memo how to repeat its runs, without relying on the author's files or folders."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import PureWindowsPath
from typing import Any

import tomli_w

from analysis.storage.results_folder import ResultsFolder
from analysis.wording.phrases import capital
from analysis.wording.setting_words import describe_settings, without_folder
from environment.frameworks import framework as frameworks
from environment.frameworks.framework import TIER_KEYS, Framework
from environment.frameworks.names import PLAN
from environment.frameworks.text import clauses
from environment.parameters import PARTNERS
from environment.support.formatting import format_percent, listed
from environment.support.platforms import shell_join
from environment.support.spellings import CLASS_REFERENCE, class_name
from environment.support.user_files import numbered
from experiments.designs.study import Study, parse_study
from experiments.designs.study_commands import FROM_FILE, as_options, command_with_options, compare_again
from experiments.designs.toml_text import study_toml
from experiments.running.plan import CLASSES
from experiments.settings.keys import rule_file
from experiments.settings.plain_names import ARRIVAL, UNDERLYING
from experiments.settings.scenario import read_patch, shipped
from experiments.settings.table import parameters_of
from experiments.storage.old_formats import origin_of
from experiments.versioning.identity import (
    version_provenance,
)
from packaging_support.names import VERSION

STUDY_FILE = "study.toml"
UNKNOWN = "The call that made this result was not recorded. Ask the author for it."


@dataclass
class Reproduction:
    """A command that repeats some runs, with the text of the files that it reads.

    The methods that take a user's framework, scenario or settings add the files, and return what the command calls
    them.

    Attributes
    ----------
    provenance
        The versions that made the runs, as a results folder records them; empty if they are unknown.
    files
        The text of each file, by name.
    frameworks
        For each framework of the user's own, a sentence on how it differs from the plan.
    agents
        The names of what a memo cannot hold: user-defined agents and event data.
    classes
        The names of the user's agent classes.
    remark
        A sentence that precedes the instructions.
    is_python
        Whether the command is Python code instead of a line for the shell.
    assumed
        A sentence on the main assumptions that the user left as they are.
    """

    provenance: Mapping[str, Any]
    command: str = ""
    files: dict[str, str] = field(default_factory=dict)
    frameworks: list[str] = field(default_factory=list)
    agents: list[str] = field(default_factory=list)
    remark: str = ""
    is_python: bool = False
    classes: list[str] = field(default_factory=list)
    assumed: str = ""

    @classmethod
    def of_new_runs(cls, model_version: int | None = None) -> Reproduction:
        """Return a reproduction without a command, for runs that this release has just made."""
        return cls({**version_provenance(model_version), "versions": {"ceasefire": VERSION}})

    @classmethod
    def of_folder(cls, stored: ResultsFolder) -> Reproduction:
        """Return the reproduction of a results folder."""
        return cls.of_study(stored.study, stored.provenance)

    @classmethod
    def of_study(
        cls,
        study: Study,
        provenance: Mapping[str, Any],
        change: Mapping[str, Any] | None = None,
        options: Sequence[str] = (),
    ) -> Reproduction:
        """Return the reproduction of a study that the versions in `provenance` ran, with a what-if's `change`."""
        change = change or {}
        reproduction = cls(provenance, assumed=_main_assumptions(study, provenance, change))
        study = reproduction.shared_study(study)
        change_options = as_options("--change", reproduction.settings(change))
        reproduction.command = compare_again(study, *change_options, *options)
        if reproduction.command == FROM_FILE and not (change or options):
            reproduction.command = command_with_options(study) or FROM_FILE
        if reproduction.command == FROM_FILE:
            reproduction.files = {STUDY_FILE: study_toml(study), **reproduction.files}
        return reproduction

    def set_command(self, name: str, options: Mapping[str, Any], settings: Mapping[str, Any]) -> None:
        """Set the command from its name, its options (None leaves one out) and the settings for ``--set``."""
        words = ["ceasefire", name]
        for option, value in options.items():
            if value is not None:
                words += [f"--{option}", str(value)]
        self.command = shell_join([*words, *as_options("--set", self.settings(settings))])

    def framework(self, source: str | Framework) -> str:
        """Return the name of a built-in framework, or that of the file that holds the user's own."""
        framework = source if isinstance(source, Framework) else frameworks.load(source)
        if framework.name in frameworks.shipped():
            return framework.name
        file = self.add_file(framework.name, _framework_tables(framework))
        sentence = _differences_from_plan(framework, file)
        if sentence not in self.frameworks:
            self.frameworks.append(sentence)
        return file

    def scenario(self, source: str, content: Mapping[str, Any] | None = None) -> str:
        """Return the name of a built-in scenario, or that of the file that holds the user's own.

        `content` is the copy that a study has of the file.
        """
        if source in shipped():
            return source
        name, settings, _ = read_patch(content or source)
        return self.add_file(PureWindowsPath(source).stem, {"name": name, "set": self.settings(settings)})

    def settings(self, settings: Mapping[str, Any]) -> dict[str, Any]:
        """Return settings in which the file of a user-defined agent has no folder."""
        return {key: self._shared_value(value, {}) for key, value in settings.items()}

    def instructions(self) -> str:
        """Return the sentences that tell a reader what to do. They end with the command, so that it is easy to copy."""
        origin = origin_of(self.provenance)
        if self.provenance and not origin.is_repeatable:
            return origin.note
        if not self.command:
            return UNKNOWN
        steps = []
        if self.agents:
            steps.append(f"ask the author for {listed(self.agents)}")
        if self.files:
            steps.append(f"save the text of the annex as {listed([*self.files])}")
        if self.is_python:
            steps.append("run in Python")
        elif steps:
            steps.append("run")
        if steps and self.remark:
            steps[0] = capital(steps[0])
        instructions = f"{listed(steps)}: {self.command}" if steps else self.command
        return f"{self.remark} {instructions}".strip()

    def describe_classes(self) -> str:
        """Return the sentences that name the user's agent classes, and say that they are uncalibrated."""
        digests = {class_name(rule): digest for rule, digest in self.provenance.get(CLASSES, {}).items()}
        names = [
            f"{name} (digest {digests[name]})" if name in digests else name
            for name in dict.fromkeys(self.classes)
        ]
        if len(names) == 1:
            sentence = f"These results need the author's Python class {names[0]}, which is uncalibrated."
        else:
            sentence = (
                f"These results need the author's Python classes {listed(names)}, which are uncalibrated."
            )
        return f"{sentence} The model was fitted to evidence with its built-in agents only."

    def shared_study(self, study: Study) -> Study:
        """Return a study that refers to the files of this reproduction, instead of those of its author."""
        names = {
            source: self.framework(frameworks.from_mapping(content))
            for source, content in study.files.items()
            if source != study.scenario
        }
        if study.scenario.lower().endswith(".toml"):
            names[study.scenario] = self.scenario(study.scenario, study.files.get(study.scenario))
        fields = study.model_dump(exclude={"files"}, exclude_none=True, mode="json")
        shared_fields = self._shared_value(fields, names)
        if shared_fields == fields and not study.files:
            return study
        return parse_study(shared_fields, STUDY_FILE)

    def _shared_value(self, value: Any, names: Mapping[str, str]) -> Any:
        """Return nested values in which the author's paths are replaced by the names that the reader uses.

        Any agent classes and agent files among the values are added to `classes` and `agents`.
        """
        if isinstance(value, Mapping):
            return {key: self._shared_value(item, names) for key, item in value.items()}
        if isinstance(value, list | tuple):
            return [self._shared_value(item, names) for item in value]
        if name := class_name(value):
            self.classes.append(name)
            if CLASS_REFERENCE.fullmatch(value):  # the reader gets the class as a file
                value = f"{name}.py:{name}"
        if file := rule_file(value):
            if without_folder(file) not in self.agents:
                self.agents.append(without_folder(file))
            return without_folder(value)
        return names.get(value, value) if isinstance(value, str) else value

    def add_file(self, stem: str, tables: Mapping[str, Any]) -> str:
        """Add a TOML file under a name that no other file has, and return that name."""
        text = tomli_w.dumps(tables)
        taken_names = {name for name, content in self.files.items() if content != text}
        taken_names.add(STUDY_FILE)
        name = next(path.name for path in numbered(stem, ".toml") if path.name not in taken_names)
        self.files[name] = text
        return name


def _framework_tables(framework: Framework) -> dict[str, Any]:
    """Return the values of a framework. Apart from the tiers, tables that have only defaults are left out."""
    defaults = Framework("usual", tiers=frameworks.load(PLAN).tiers).to_dict()
    return {
        key: value
        for key, value in framework.to_dict().items()
        if key in TIER_KEYS or not isinstance(value, Mapping) or value != defaults[key]
    }


def parameter_keys(settings: Iterable[str]) -> set[str]:
    """Return the keys of all parameters that some settings set."""
    return {key for name in settings for key in parameters_of(name)}


def recorded_parameters(provenance: Mapping[str, Any]) -> Mapping[str, Any]:
    """Return the parameters of the first cease-fire that a provenance describes. Talks record it within their own."""
    first_scenario = provenance.get("first_scenario") or {}
    return first_scenario.get("ceasefire", first_scenario).get("parameters") or {}


def _untouched_parameters(
    study: Study, provenance: Mapping[str, Any], change: Mapping[str, Any]
) -> dict[str, Any]:
    """Return the recorded values of the parameters that neither a study nor a change to it sets or scales."""
    setting_names = set(change)
    for row in study.grid():
        _, settings = study.settings_at(row)
        setting_names.update(settings)
    set_keys = parameter_keys(setting_names)
    scaled_prefixes = tuple(
        name.removeprefix("scale.") for name in setting_names if name.startswith("scale.")
    )
    parameters = recorded_parameters(provenance)
    return {
        key: value
        for key, value in parameters.items()
        if key not in set_keys and not key.startswith(scaled_prefixes)
    }


def _main_assumptions(study: Study, provenance: Mapping[str, Any], change: Mapping[str, Any]) -> str:
    """Return a sentence on the recorded reliability and arrival time, leaving out what a study sets or varies."""
    if study.sample or study.scenario != "baseline":
        return ""
    parameters = _untouched_parameters(study, provenance, change)
    assumptions = []
    if all(key in parameters for key in PARTNERS):
        reliabilities = [parameters[key] for key in PARTNERS]
        if len(set(reliabilities)) == 1:
            assumptions.append(f"the partners' reliability is {format_percent(reliabilities[0])}")
    delay_keys = UNDERLYING[ARRIVAL]
    if all(key in parameters for key in delay_keys):
        hours = sum(parameters[key] for key in delay_keys)
        assumptions.append(f"a pre-agreed response arrives on average {hours:g} hours after the decision")
    if not assumptions:
        return ""
    return f"Unless stated otherwise, {', and '.join(assumptions)}."


def _differences_from_plan(framework: Framework, file: str) -> str:
    """Return sentences that state the clauses in which the framework in a file of the annex differs from the plan."""
    plan = frameworks.load(PLAN)
    subject = f"“{framework.title}” ({file})"
    plan_values = {key: leaf.value for key, leaf in frameworks.leaves(plan).items()}
    added_tiers = TIER_KEYS[len(plan.tiers) : len(framework.tiers)]
    removed_tiers = [key.replace("_", " ") for key in TIER_KEYS[len(framework.tiers) : len(plan.tiers)]]
    changed_clauses = {
        f"framework.{key}": leaf.value
        for key, leaf in frameworks.leaves(framework).items()
        if leaf.value != plan_values.get(key) and not key.startswith(added_tiers)
    }
    sentences = []
    if changed_clauses:
        sentences.append(f"{subject} differs from the plan in that {describe_settings(changed_clauses)}.")
        subject = "It"
    if removed_tiers:
        sentences.append(f"{subject} lacks the plan's {listed(removed_tiers)}.")
        subject = "It"
    if added_tiers:
        sentences.append(f"{subject} adds a tier to the plan.")
        sentences += [clause.sentence for clause in clauses(framework) if clause.id in added_tiers]
    return " ".join(sentences) or f"{subject} has the clauses of the plan."
