"""Build the working paper from stored results and typeset it with Typst."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import asdict, dataclass
from pathlib import Path
from typing import Any

from analysis.estimation.estimate_table import CALIBRATED
from analysis.estimation.estimates import CONFIDENCE
from analysis.evidence.closed_forms import ClosedForms, closed_forms
from analysis.formats.rendering import typeset
from analysis.formats.tables import Table, text_table
from analysis.results.study_results import Results
from analysis.wording.named_numbers import NamedEstimate, numbers_json, numbers_tex
from analysis.wording.setting_words import setting_label
from ceasefire.publishing.paper.archive import MANIFEST, Files, json_bytes, manifest
from ceasefire.publishing.paper.claims import (
    CLAIMS,
    INTERVAL,
    NUMBERS,
    UNSUPPORTED,
    Verdict,
    judge,
    load_claims,
    refuse_unsupported,
    sentence,
    studies_of,
    texts_of,
)
from ceasefire.publishing.paper.committed_study import CommittedStudy
from ceasefire.publishing.paper.exhibits import claims_table, paper_tables
from ceasefire.publishing.paper.figures import draw_figures
from ceasefire.publishing.paper.finding_tables import TEXTS
from ceasefire.publishing.paper.model_inputs import SOURCED, coalition, frameworks, parameters
from ceasefire.publishing.paper.paper_numbers import paper_numbers
from ceasefire.publishing.paper.plan import OTHERS, SOURCES, PaperResults, with_wording_of
from ceasefire.publishing.paper.selections import pairs_of, runs_of
from ceasefire.publishing.paper.step_keys import step_kind
from ceasefire.publishing.paper.treaty_figures import charts_of
from environment.engine.sources import ROOT
from environment.errors import BadInput, nearest
from environment.parameters import VIOLATORS
from experiments.designs.design import Design
from experiments.storage.folder import (
    read_provenance,
)
from experiments.storage.old_formats import origin_of
from experiments.sweep import design_of
from experiments.versioning.identity import SEMANTICS

MAIN, BIBLIOGRAPHY = "text/paper.typ", "references.bib"
NAME_PATTERNS = {
    "numbers": NUMBERS,
    "parameters": re.compile(r"#(?:p|prange|ppct|pstatus)\(\"([^\"]+)\""),
    "claims": re.compile(r"#claim\(\"([^\"]+)\""),
    "tables": re.compile(r"#tab(?:led)?\(\s*\"([^\"]+)\""),
    "figures": re.compile(r"#fig\(\s*\"([^\"]+)\""),
}
"""Patterns that find the names of numbers, parameters, claims, tables and figures in the paper's Typst source."""
SHORT = 12
"""The number of hexadecimal digits of a checksum that the paper prints."""


@dataclass(frozen=True)
class Paper:
    """A built paper, or only the numbers, claims and figures of some of its studies.

    Attributes
    ----------
    files
        The contents of each output file, by relative path.
    studies, numbers, verdicts
        The results, the citable numbers and the checked claims, each by name.
    reduced
        Whether any study has fewer runs than the full paper requires.
    """

    files: Files
    studies: Mapping[str, Results]
    numbers: Mapping[str, NamedEstimate]
    verdicts: Mapping[str, Verdict]
    reduced: bool

    def text(self, *claims: str) -> str:
        """Return the sentences of the named claims as one Markdown paragraph, skipping claims without results."""
        return " ".join(filter(None, (sentence(self.verdicts[name], self.numbers) for name in claims)))


def build_paper(results: PaperResults, sources: Path = SOURCES, draft: bool = False) -> Paper:
    """Build the paper in memory and return it with all its files.

    Parameters
    ----------
    sources
        The folder with the paper's text and claims.
    draft
        Whether to mark unsupported claims instead of raising an error.

    Raises
    ------
    BadInput
        If results are missing or come from another model version, or if the text uses an unknown name.
    UnsupportedClaim
        If full-size results do not support a claim.
    """
    results.refuse_missing()
    studies = read_studies(results, results.plan.studies)
    reduced = _reduced(results, studies)
    for name in results.stored():
        refuse_other_model(results, name, design_of(studies[name].study) if name in studies else None)
    theory = theory_beside(studies["reliability"])
    numbers = paper_numbers(results, studies, theory)
    verdicts = judge(load_claims(sources), numbers)
    if not (reduced or draft):
        refuse_unsupported(verdicts, numbers)
    tables = paper_tables(results, studies, numbers)
    tables |= {"claims": claims_table(verdicts, numbers), "studies": _studies(results, studies)}
    tables["notes"] = _supplement_notes(verdicts, numbers)
    figures = draw_figures(studies)
    for chart in charts_of(numbers):
        figures |= chart.paper_files(numbers)
    text = {
        path.relative_to(sources).as_posix(): path.read_bytes() for path in sorted(sources.rglob("*.typ"))
    }
    provenance = results.provenance(next(iter(studies)))
    data: dict[str, Any] = {  # everything that the Typst source can cite
        "model": SEMANTICS,
        "plan": results.plan.model_dump(mode="json", include={"title", "subtitle", "authors", "keywords"}),
        "numbers": {name: texts_of(number) for name, number in numbers.items()},
        "claims": {name: asdict(each) | {"number": k} for k, (name, each) in enumerate(verdicts.items(), 1)},
        "tables": {name: table.plain() for name, table in tables.items()},
        "figures": list(dict.fromkeys(name.partition(".")[0] for name in figures)),
        "frameworks": frameworks(),
        "parameters": parameters(),
        "sourced": SOURCED,
        "counts": {name: f"{count:,}" for name, count in coalition().items()},
        "violators": {name: f"{loss:g}" for name, loss in VIOLATORS.items()},
        "there": studies_of(numbers),
        "nested": TEXTS["nested"],
        "closed": theory.sentence,
        "reduced": reduced,
        "unsupported": [each.name for each in verdicts.values() if each.verdict == UNSUPPORTED],
        "confidence": f"{CONFIDENCE:.0%}",
        "interval": INTERVAL,
        "rules": str(provenance.get("rules", ""))[:SHORT],
    }
    _check_names(text, data)
    files = {f"text/{name}": content for name, content in text.items()}
    files |= {"text/data.json": json_bytes(data)}
    files |= {f"text/{BIBLIOGRAPHY}": (ROOT / "docs" / BIBLIOGRAPHY).read_bytes()}
    files |= {f"figures/{name}": figure for name, figure in figures.items()}
    for name, table in tables.items():
        forms = {"csv": table.csv(), "tex": table.tabular(), "md": table.markdown()}
        files |= {f"tables/{name}.{form}": content.encode() for form, content in forms.items()}
    files |= {
        "numbers.json": numbers_json(numbers).encode(),
        "numbers.tex": numbers_tex(numbers, "paper").encode(),
    }
    files["paper.pdf"] = typeset(files, MAIN, standards=[])[0]
    files[MANIFEST] = json_bytes(manifest(files, results))
    return Paper(files, studies, numbers, verdicts, reduced)


def build_parts(
    results: PaperResults, names: Sequence[str], sources: Path = SOURCES, *, figures: bool = True
) -> Paper:
    """Return the numbers, claims and figures of some studies, without a PDF. `names` must include "reliability"."""
    studies = read_studies(results, names)
    for name, stored in studies.items():
        refuse_other_model(results, name, design_of(stored.study))
    numbers = paper_numbers(results, studies, theory_beside(studies["reliability"]))
    drawn = draw_figures(studies) if figures else {}
    files = {f"figures/{name}": figure for name, figure in drawn.items()}
    return Paper(files, studies, numbers, judge(load_claims(sources), numbers), reduced=True)


def read_studies(results: PaperResults, names: Iterable[str]) -> dict[str, Results]:
    """Open stored studies by name. Runs at fixed parameters are refused, because the text describes calibrated ones."""
    studies = {name: results.open(name) for name in names}
    for name, stored in studies.items():
        if (stored.study.name, stored.basis) != (name, CALIBRATED):
            found = f"runs of {stored.study.name} {stored.facts.basis_words}"
            allowed = f"calibrated runs of {name}; move this folder away and run {results.command(name)}"
            raise BadInput(name, found, allowed, where=str(results.folder(name)))
        stored.study = with_wording_of(results.plan.studies[name].load(), stored.study)
    return studies


def theory_beside(stored: Results) -> ClosedForms:
    """Return the closed-form results for a stored study's scenarios, at fixed parameters."""
    if isinstance(stored, CommittedStudy) and stored.closed_forms:
        return stored.closed_forms
    return closed_forms(stored.study, [point.scenario for point in design_of(stored.study).points])


def _reduced(results: PaperResults, studies: Mapping[str, Results]) -> bool:
    """Return whether any study has too few runs for the full paper. Raise `BadInput` if the full one was requested."""
    plan = results.plan.studies
    few = [(name, pairs_of(each)) for name, each in studies.items() if pairs_of(each) < plan[name].runs]
    if few and results.runs is None:
        name, pairs = few[0]
        raise BadInput(
            name,
            f"{pairs} runs per design point",
            f"at least {plan[name].runs} for the full paper. Add --runs "
            f"{pairs} to build a reduced paper, or simulate the full study: {results.command(name)}",
            where=str(results.folder(name)),
        )
    return bool(few)


def _studies(results: PaperResults, studies: Mapping[str, Results]) -> Table:
    """Return a table of the paper's studies with their size, seed and the checksum of their runs."""
    rows = [
        (
            name,
            "; ".join(map(setting_label, each.study.varied())),
            str(len(each.study.rows())),
            f"{pairs_of(each):,}",
            f"{runs_of(each):,}",
            str(each.study.seed),
            results.checksum(name)[:SHORT],
        )
        for name, each in studies.items()
    ]
    return text_table(
        ("study", "varied", "points", "pairs", "runs", "seed", "digest of the runs"), "lprrrrl", rows
    )


def _supplement_notes(verdicts: Mapping[str, Verdict], numbers: Mapping[str, NamedEstimate]) -> Table:
    """Return the paragraphs that discuss tables of the supplement, leaving out those without results."""
    rows = []
    for table, note in TEXTS["notes"].items():
        sentences = [sentence(verdicts[name], numbers) for name in note["claims"]]
        if all(sentences):
            rows.append((table, " ".join([note["context"], *sentences])))
    return text_table(("table", "note"), "lp", rows)


def _check_names(text: Files, data: Mapping[str, Any]) -> None:
    """Raise `BadInput` if the paper's text cites an unknown name, unless it belongs to missing optional results."""
    every = {name: content.decode() for name, content in text.items()}
    every |= {f"{CLAIMS}: {name}": claim["say"] for name, claim in data["claims"].items()}
    optional = {*OTHERS} - {*data["there"]}
    for kind, pattern in NAME_PATTERNS.items():
        for file, content in every.items():
            for name in pattern.findall(content):
                if name not in data[kind] and name.partition(".")[0] not in optional:
                    what, guess = kind.removesuffix("s"), nearest(name, data[kind])
                    raise BadInput(what, name, f"a {what} of the paper", where=file, nearest=guess)


def refuse_other_model(results: PaperResults, name: str, design: Design | None = None) -> None:
    """Raise `BadInput` if a stored sweep comes from another model version or from other parameter values.

    As for any results folder, the model version decides whether runs are current. The checksum of the source code does
    not, because it also changes when a comment is edited.

    Parameters
    ----------
    design
        The stored study, resolved with the current data files. If given, its scenarios must match the stored ones.
    """
    provenance = read_provenance(results.folder(name))
    if provenance is None:
        return
    then = [group["digest"] for group in provenance["scenarios"]]
    now = [group.recipe.digest for group in design.groups] if design else then
    differing = abs(len(then) - len(now)) + sum(one != other for one, other in zip(then, now, strict=False))
    oldest = step_kind(results, name).versions().model
    if differing or origin_of(provenance).model_version not in range(oldest, SEMANTICS + 1):
        received = "runs from another model version"
        if differing:
            received = f"{differing} of {len(now)} scenarios that were simulated with other values"
        allowed = f"results of the current model; move this folder away and run {results.command(name)}"
        raise BadInput(name, received, allowed, where=str(results.folder(name)))
