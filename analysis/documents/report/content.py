"""The text and the figures of a report in order, and the works that it cites: the same for page and PDF."""

from __future__ import annotations

import re
import tomllib
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import pandas as pd

from analysis.documents.effect_summary import WHO_EARLIER
from analysis.documents.rendering import Drawing
from analysis.documents.report.report_data import ComparedArms, K, ReportContext, typical_points
from analysis.documents.report.report_tables import GAIN, GUESSED
from analysis.effects.spread import draw_spread, notable_runs
from analysis.effects.study_tables import ceasefires_of
from analysis.estimate_table import MONITORING_ONLY, OWN, UKRAINE_ALONE
from analysis.figures.estimates import NAME, draw_estimates
from analysis.figures.maps import draw_study_maps
from analysis.figures.survival import draw_incidence
from analysis.figures.sweep import draw_study, marks_of
from analysis.figures.talks import draw_talks
from analysis.quantities import NO_RESIDUALS, describe_key, framework_title, has_residuals
from analysis.survival.curves import ending_curves
from analysis.tables import Table, own_name
from environment import frameworks
from environment.compiler.kernel import ROOT
from environment.errors import CeasefireError
from environment.framework_text import clauses
from environment.frameworks import Framework
from environment.platforms import shell_join
from experiments.identity import UKRAINE_APART, describe_model_version, is_reproducible
from experiments.storage.copied_files import original_bytes
from experiments.study import Study
from experiments.talks.setting import guarantees_of

TEXTS = tomllib.loads(Path(__file__).with_suffix(".toml").read_text("utf-8"))
MOST_VALUES = 12
"""Values of a parameter that are listed."""
FIELD = re.compile(r"^\s*(\w+) = \{(.*)\},?$", re.MULTILINE)
"""A field of an entry of references.bib."""

type Pairs = tuple[tuple[str, str], ...]


@dataclass(frozen=True)
class Content:
    """A report in order.

    Parameters
    ----------
    title, question, lead
        The study's, and the answer in at most three sentences.
    basis
        The kind and the number of the runs behind the answer; empty for talks and for sampled studies.
    warning
        What a reader must know first; empty where the sweep has ended and the tree was clean.
    design, provenance
        (label, text) pairs.
    frameworks
        (name, title, clauses) of every framework.
    again
        (what for, command) pairs.
    """

    title: str
    question: str
    lead: str
    basis: str
    warning: str
    design: Pairs
    tables: Sequence[Table]
    figures: Sequence[Drawing]
    frameworks: tuple[tuple[str, str, Pairs], ...]
    assumed: Sequence[str]
    not_for: Sequence[str]
    provenance: Pairs
    again: Pairs
    references: Sequence[str]


def content(data: ReportContext, tables: Sequence[Table], figures: Sequence[Drawing]) -> Content:
    """Put a report together from its parts."""
    study = data.study
    labels, references = " ".join(mark.label for mark in study.figure.marks), TEXTS["references"]
    works = [*references["always"], *(key for name, key in references["named"].items() if name in labels)]
    usual = figures[0].alt if figures and not data.stored.sampled else TEXTS["sampled"]
    lead, basis = usual, ""
    if data.has_estimates:
        lead, basis = (
            " ".join(data.results.answer().sentences),
            data.caption(interval=f"{data.results.wording.interval_name}s"),
        )
    return Content(
        title=study.title,
        question=study.question,
        lead=lead,
        basis=basis,
        warning=" ".join(_warnings(data)),
        design=tuple(_design(data)),
        tables=tables,
        figures=figures,
        frameworks=tuple(
            (law.name, law.title, tuple((clause.id, clause.sentence) for clause in clauses(law)))
            for name in framework_names(study)
            if (law := _framework(data, name)) is not None
        ),
        assumed=TEXTS["assumed"],
        not_for=TEXTS["not_for"],
        provenance=tuple(_provenance(data)),
        again=tuple(_again(data, tables)),
        references=[*map(reference, sorted(works))],
    )


def _warnings(data: ReportContext) -> Iterator[str]:
    provenance = data.stored.provenance
    yield from frameworks.caveats(framework_names(data.study))
    if data.stored.missing:
        yield f"This sweep has not ended: {data.stored.missing}. Every number here may change."
    if data.stored.changed:
        yield data.stored.describe_changed()
    if len(data.failures):
        yield f"{len(data.failures)} runs failed and are left out with their pairs."
    if data.talks is None and not has_residuals(data.runs):
        yield NO_RESIDUALS
    if (provenance.get("git") or {}).get("dirty"):
        yield "The code differed from its commit when this was swept."
    if not is_reproducible(provenance):
        yield describe_model_version(provenance)
        if "reliability" in data.study.varied() and int(provenance.get("semantics") or 0) < UKRAINE_APART:
            yield WHO_EARLIER
    elif data.commands.changed:
        yield "The scenarios cannot be resolved as they were swept: code, data or a file has changed since."


def _design(data: ReportContext) -> Iterator[tuple[str, str]]:
    study = data.study
    talks = study.kind == "talks"
    yield "What a run is", "a course of talks and its truces" if talks else "one cease-fire"
    if not talks:
        first = data.stored.provenance.get("first_scenario") or {}
        yield "About", ceasefires_of(study, first.get("parameters") or {})
        if not data.stored.sampled:
            yield "Parameters", TEXTS["parameters"][data.results.basis]
        yield "Framework", "; ".join(_with_title(study, name) for name in framework_names(study))
    days = dict.fromkeys(f"{each:g}" for each in sorted(data.horizons))
    yield "Scenario", f"{study.scenario}, {' or '.join(days)} days"
    for key in study.varied():
        values = [own_name(str(row[key]), study) if key == "framework" else row[key] for row in study.rows()]
        yield f"Varied: {describe_key(key)}", _values(values, data.stored.sampled)
    for key, value in study.settings.items():
        yield f"Set: {describe_key(key)}", str(value)
    yield "Compared with", TEXTS["comparisons"]["talks" if talks else study.comparison]
    yield "Outcomes", ", ".join(map(describe_key, study.outcomes))
    yield "Seed", str(data.stored.seed)


def _with_title(study: Study, name: str) -> str:
    title = framework_title(name, study)
    return name if title == name else f"{title} ({own_name(name, study)})"


def _values(values: Sequence[Any], sampled: bool) -> str:
    """The values of a parameter; only the ends of many numbers, and of those that are drawn."""
    different = list(dict.fromkeys(values))
    numeric = all(isinstance(value, int | float) for value in different)
    if len(different) <= MOST_VALUES and not (sampled and numeric and len(different) > 1):
        return ", ".join(map(str, different))
    if numeric:
        return f"{len(different)} values from {min(different):g} to {max(different):g}"
    return f"{', '.join(map(str, different[:MOST_VALUES]))} and {len(different) - MOST_VALUES} more"


def framework_names(study: Study) -> list[str]:
    """The frameworks of a study, each once; for talks, the guarantees that are given or named as options."""
    if study.kind == "talks":
        return guarantees_of(study)
    return list(dict.fromkeys(study.settings_at(row)[0] for row in study.rows()))


def _framework(data: ReportContext, name: str) -> Framework | None:
    """A framework as it was swept at its first design point; as it is shipped, where that is not known."""
    design = data.commands.design
    if design is not None and data.talks is None:
        for point in design.points:
            if data.study.settings_at(point.values)[0] == name:
                return point.scenario.framework
    try:
        return frameworks.load(name)
    except (CeasefireError, OSError):
        return None


def _provenance(data: ReportContext) -> Iterator[tuple[str, str]]:
    provenance, unknown = data.stored.provenance, "not known"
    git, versions = provenance.get("git") or {}, provenance.get("versions") or {}
    machine = [str(value) for value in (provenance.get("machine") or {}).values() if value is not None]
    tree = {None: "", True: ", with changes", False: ", clean"}[git.get("dirty")]
    yield "Swept", str(provenance.get("created", unknown))
    yield "Engine", str(provenance.get("engine", unknown))
    yield "Commit", f"{git.get('commit') or unknown}{tree}"
    yield "Rules", f"SHA-256 {provenance.get('rules') or unknown}"
    yield "Compiled loop", f"SHA-256 {provenance['loop']}" if provenance.get("loop") else "none"
    yield "Model version", str(provenance.get("semantics", unknown))
    yield "Versions", ", ".join(f"{name} {version}" for name, version in versions.items())
    yield "Machine", ", ".join(machine) or unknown


def _again(data: ReportContext, tables: Sequence[Table]) -> Iterator[tuple[str, str]]:
    """The commands that reproduce runs and report, and those for the last number of the first table of both arms."""
    if data.commands.sweep:
        yield "The runs", data.commands.sweep
    yield "This report, from the stored runs", data.command
    yield (
        "A check of every file against its checksum",
        data.commands.report.replace(" report ", " verify ", 1),
    )
    tables = [table for table in tables if table.name not in (GUESSED, GAIN)]
    names = {cell.number for table in tables[:1] for row in table.rows[-1:] for cell in row}
    example = next((number for table in tables[:1] for number in table.numbers if number.name in names), None)
    if example is not None:
        trace = shell_join(["ceasefire", "trace", example.name])
        yield "Where a number comes from, and whether the runs reproduce it", trace
        single = [command for command in example.replay if command.endswith(f"--replication {K}")]
        if single:
            yield "A single run behind it (K: any replication below the number of pairs)", single[-1]


def reference(key: str) -> str:
    """A work of references.bib in a line: authors, year, title and where it was published."""
    entry = (ROOT / "references.bib").read_text("utf-8").partition(f"{{{key},\n")[2].partition("\n}")[0]
    work = {name: re.sub(r"[{}]|\\(?=&)", "", text) for name, text in FIELD.findall(entry)}
    volume = f"{work['volume']} ({work['number']})" if "volume" in work else ""
    publisher = work.get("journal") or work.get("booktitle") or work.get("publisher")
    place = ", ".join(filter(None, (publisher, volume, work.get("pages", "").replace("--", "-"))))
    head = f"{work['author'].replace(' and ', '; ')} ({work['year']})"
    return ". ".join(filter(None, (head, work["title"], place))) + "."


# -- The figures, each with a caption and words for who cannot see it --------------------------------


def drawings(data: ReportContext) -> list[Drawing]:
    """All figures that suit a study, the main one first."""
    if data.stored.sampled:
        return list(_stored(data))
    if data.talks is not None:
        figures = [_talks(data, data.talks)]
    else:
        figures = [*_estimates(data), _map(data), _effect(data), *_single_points(data)]
    return [figure for figure in figures if figure.files]


def _stored(data: ReportContext) -> Iterator[Drawing]:
    """The figures that a sampled sweep has drawn itself, as far as they are as the ledger has them."""
    figures: dict[str, dict[str, bytes]] = {}
    for name, entry in sorted(data.stored.entries.items()):
        path = data.stored.folder / name
        if name.startswith("figures/") and data.stored.has_intact(name):
            drawn = original_bytes(name, path.read_bytes(), entry["sha256"])
            figures.setdefault(path.stem, {})[path.name] = drawn or b""
    for stem, files in figures.items():
        if f"{stem}.svg" in files:
            yield Drawing(stem, data.caption(), files)


def _estimates(data: ReportContext) -> Iterator[Drawing]:
    """Yield the main figure of the sweep, which plots the main table."""
    if data.has_estimates:
        wording = data.results.wording
        yield Drawing(NAME, data.caption(interval=f"{wording.interval_name}s"), draw_estimates(wording))


def _effect(data: ReportContext) -> Drawing:
    study, files = data.study, draw_study(data.results, data.caption(), data.theory)
    caption = (
        f"Outcome: {describe_key(study.outcomes[0])}. Effect = 1 - framework / monitoring only, on the same "
        "random numbers."
    )
    return Drawing("effect", data.caption(caption), files)


def _map(data: ReportContext) -> Drawing:
    files = draw_study_maps(data.results, data.caption(), data.theory)
    return Drawing(
        "map",
        data.caption("A cease-fire lasts as long as it is in force, even if attacks occur and are halted."),
        files,
    )


def _talks(data: ReportContext, table: pd.DataFrame) -> Drawing:
    study = data.study
    caption = (
        "A party accepts a package that it prefers to the war. The worth of packages is simulated once a point; its "
        "own error is not in the intervals."
    )
    files = draw_talks(table, data.caption(), study.figure.x_label, marks_of(study))
    return Drawing("zone", data.caption(caption), files)


def _single_points(data: ReportContext) -> Iterator[Drawing]:
    """How cease-fires end, and how the outcome is spread."""
    points = typical_points(data)
    if points:
        yield _incidence(data, points)
        yield _spread(data, points[-1])


def _incidence(data: ReportContext, points: Sequence[ComparedArms]) -> Drawing:
    horizon = data.horizons[int(points[0].row["point"])]
    own, *others = (data.results.table.points[int(point.row["point"])].arms for point in points)
    arms = {_label(data, points[0]): own[OWN]}
    arms |= {name: own[name] for name in (MONITORING_ONLY, UKRAINE_ALONE) if name in own}
    arms |= {_label(data, point): other[OWN] for point, other in zip(points[1:], others, strict=True)}
    curves = {label: ending_curves(arm.runs, horizon) for label, arm in arms.items()}
    caption = "Cumulative incidence of each ending, with pointwise intervals."
    if others:
        caption += " The design points are those with the largest and the median effect."
    return Drawing("incidence", data.caption(caption), draw_incidence(curves, data.caption()))


def _spread(data: ReportContext, point: ComparedArms) -> Drawing:
    outcome = data.study.outcomes[0]
    arms = [
        (label, runs[outcome].to_numpy(float))
        for label, runs in ((_label(data, point), point.full), (MONITORING_ONLY, point.control))
    ]
    marked = notable_runs(point.full, point.control, outcome)
    caption = "Cumulative distribution over runs, at the design point with the median effect; "
    caption += "numbers are single runs, listed below."
    return Drawing(
        "spread", data.caption(caption), draw_spread(arms, marked, describe_key(outcome), data.caption())
    )


def _label(data: ReportContext, point: ComparedArms) -> str:
    title = data.naming.title_at(int(point.row["point"]))
    if data.study.varied() == ("framework",):
        return title
    place = data.naming.place_words(point.row)
    return place if "framework" in data.study.varied() else f"{title}, {place}"
