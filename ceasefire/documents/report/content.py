"""Assemble what surrounds the exhibits of a report: its design, frameworks, limits, provenance and references."""

from __future__ import annotations

import re
import tomllib
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from analysis.answers.reproduction import recorded_parameters
from analysis.estimation.study_tables import ceasefires_of
from analysis.storage.results_folder import ResultsFolder
from analysis.wording.labels import describe_value, framework_title
from analysis.wording.setting_words import setting_label, without_folder
from ceasefire.documents.replay import ReplayCommands
from environment.engine.compiler.kernel import ROOT
from environment.errors import CeasefireError
from environment.frameworks.framework import Framework, short_title
from environment.frameworks.text import clauses
from environment.support.platforms import shell_join
from environment.talks.packages import GIVEN_FRAMEWORK
from experiments.designs.study import Study
from experiments.settings.scenario import load_framework
from experiments.storage.old_formats import origin_of
from experiments.talks.study_cases import guarantees_of

TEXTS = tomllib.loads(Path(__file__).with_suffix(".toml").read_text("utf-8"))
MOST_VALUES = 12
"""The maximum number of a swept parameter's values that a report lists."""
FIELD = re.compile(r"^\s*(\w+) = \{(.*)\},?$", re.MULTILINE)
"""Matches one ``name = {value}`` field of a BibTeX entry."""

type Pairs = tuple[tuple[str, str], ...]


@dataclass(frozen=True)
class Content:
    """What the report templates display besides the sections.

    Attributes
    ----------
    title
        The study's title.
    warning
        Caveats on the folder as a whole, such as an unfinished sweep.
    design, provenance
        (label, text) pairs that describe the study and the software that ran it.
    frameworks
        The name, title and clauses of each framework.
    again
        (purpose, command) pairs for reproducing the results.
    """

    title: str
    warning: str
    design: Pairs
    frameworks: tuple[tuple[str, str, Pairs], ...]
    assumed: Sequence[str]
    not_for: Sequence[str]
    provenance: Pairs
    again: Pairs
    references: Sequence[str]


def content(stored: ResultsFolder, commands: ReplayCommands, example: str = "") -> Content:
    """Return the content of a folder's report. `example` is the name of one of its numbers."""
    study = stored.study
    labels, references = " ".join(mark.label for mark in study.figure.marks), TEXTS["references"]
    works = [*references["always"], *(key for name, key in references["named"].items() if name in labels)]
    return Content(
        title=study.title,
        warning=" ".join(_warnings(stored, commands)),
        design=tuple(_design(stored)),
        frameworks=tuple(
            (
                framework.name,
                short_title(framework),
                tuple((clause.id, clause.sentence) for clause in clauses(framework)),
            )
            for name in framework_names(study)
            if (framework := _framework(study, commands, name)) is not None
        ),
        assumed=TEXTS["assumed"],
        not_for=TEXTS["not_for"],
        provenance=tuple(_provenance(stored)),
        again=tuple(_reproduction_commands(commands, example)),
        references=[*map(reference, sorted(works))],
    )


def _warnings(stored: ResultsFolder, commands: ReplayCommands) -> Iterator[str]:
    if stored.missing:
        yield f"This sweep is unfinished: {stored.missing}. Every number here may change."
    if stored.changed:
        yield stored.describe_changed()
    if (stored.provenance.get("git") or {}).get("dirty"):
        yield "The code had uncommitted changes when this study was run."
    if commands.changed and not origin_of(stored.provenance).note:
        yield "The study's scenarios cannot be rebuilt, because code, data or an input file has changed since it ran."


def _design(stored: ResultsFolder) -> Iterator[tuple[str, str]]:
    study = stored.study
    yield "One run", TEXTS["runs"][study.declaration.run_noun]
    if study.declaration.draws_parameter_sets:
        yield "About", ceasefires_of(study, recorded_parameters(stored.provenance))
        if not stored.sampled:
            yield "Parameters", TEXTS["parameters"]["fixed" if study.fixed_parameters else "calibrated"]
    if names := framework_names(study):
        yield "Framework", "; ".join(_with_title(study, name) for name in names)
    if study.declaration.runs_both_baselines:
        yield "Compared with", TEXTS["comparisons"][study.comparison]
    yield "Scenario", without_folder(study.scenario)
    for key in study.varied():
        values = [study.own_name(str(row[key])) if key == "framework" else row[key] for row in study.rows()]
        yield f"Varied: {setting_label(key)}", _values(key, values, stored.sampled)
    for key, value in study.settings.items():
        yield f"Set: {setting_label(key)}", describe_value(key, value)
    yield "Seed", str(stored.seed)


def _with_title(study: Study, name: str) -> str:
    title = framework_title(name, study)
    return name if title == name else f"{title} ({study.own_name(name)})"


def _values(key: str, values: Sequence[Any], sampled: bool) -> str:
    """Format a parameter's values as a list, or as a range if they are many or randomly sampled."""
    different = list(dict.fromkeys(values))
    numeric = all(isinstance(value, int | float) for value in different)
    first = ", ".join(describe_value(key, value) for value in different[:MOST_VALUES])
    if len(different) <= MOST_VALUES and not (sampled and numeric and len(different) > 1):
        return first
    if numeric:
        low, high = describe_value(key, min(different)), describe_value(key, max(different))
        return f"{len(different)} values from {low} to {high}"
    return f"{first} and {len(different) - MOST_VALUES} more"


def framework_names(study: Study) -> list[str]:
    """Return the distinct frameworks that a study uses, including any that its packages name as guarantees."""
    if study.declaration.has_packages:
        return guarantees_of(study)
    return list(dict.fromkeys(study.settings_at(row)[0] for row in study.rows()))


def _framework(study: Study, commands: ReplayCommands, name: str) -> Framework | None:
    """Return a framework with the study's settings applied if possible, else unmodified, or None if it is missing."""
    if commands.design is not None:
        for point in commands.design.points:
            framework, settings = study.settings_at(point.values)
            if settings.get(GIVEN_FRAMEWORK, framework) == name:
                return study.declaration.ceasefire_of(point.scenario).framework
    try:
        return load_framework(name, study.model_version())
    except (CeasefireError, OSError):
        return None


def _provenance(stored: ResultsFolder) -> Iterator[tuple[str, str]]:
    provenance, unknown = stored.provenance, "not known"
    git, versions = provenance.get("git") or {}, provenance.get("versions") or {}
    machine = [str(value) for value in (provenance.get("machine") or {}).values() if value is not None]
    tree = {None: "", True: ", with uncommitted changes", False: ", clean"}[git.get("dirty")]
    yield "Simulated", str(provenance.get("created", unknown))
    yield "Engine", str(provenance.get("engine", unknown))
    yield "Commit", f"{git.get('commit') or unknown}{tree}"
    yield "Rules", f"SHA-256 {provenance.get('rules') or unknown}"
    yield "Compiled loop", f"SHA-256 {provenance['loop']}" if provenance.get("loop") else "none"
    yield "Model version", str(origin_of(provenance).model_version)
    yield "Versions", ", ".join(f"{name} {version}" for name, version in versions.items())
    yield "Machine", ", ".join(machine) or unknown


def _reproduction_commands(commands: ReplayCommands, example: str) -> Iterator[tuple[str, str]]:
    """Yield (purpose, command) pairs that reproduce the runs and the report, and that trace a number."""
    if commands.sweep:
        yield "Simulate the runs again", commands.sweep
    yield "Rebuild this report from the stored runs", commands.report
    yield "Check every file against its checksum", shell_join(["ceasefire", "verify", commands.folder])
    if example:
        trace = shell_join(["ceasefire", "trace", example, "--report", commands.folder])
        yield "Show where a number comes from and recalculate it", trace


def reference(key: str) -> str:
    """Format an entry of references.bib as one line with authors, year, title and publication."""
    bibliography = (ROOT / "docs" / "references.bib").read_text("utf-8")
    entry = bibliography.partition(f"{{{key},\n")[2].partition("\n}")[0]
    work = {name: re.sub(r"[{}]|\\(?=&)", "", text) for name, text in FIELD.findall(entry)}
    volume = f"{work['volume']} ({work['number']})" if "volume" in work else ""
    publisher = work.get("journal") or work.get("booktitle") or work.get("publisher")
    place = ", ".join(filter(None, (publisher, volume, work.get("pages", "").replace("--", "-"))))
    head = f"{work['author'].replace(' and ', '; ')} ({work['year']})"
    return ". ".join(filter(None, (head, work["title"], place))) + "."
