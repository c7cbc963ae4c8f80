"""``ceasefire brief``: what officials ask of a framework, answered from stored runs; missing ones are simulated."""

from __future__ import annotations

import hashlib
import json
import sys
from collections.abc import Mapping, Sequence
from dataclasses import replace
from pathlib import Path
from typing import Any

from analysis.documents.briefing.annexes import annex_studies
from analysis.documents.briefing.answers import NumberTable
from analysis.documents.briefing.briefing_files import HTML, PDF, BriefingFiles, with_numbers, write_briefing
from analysis.documents.briefing.cases import PLAN, brief_study
from analysis.documents.briefing.measurements import Assessment, brief_csv, posterior_draws, scenario_of
from analysis.documents.briefing.shipped import assessed
from analysis.documents.numbers import JSON, finite, numbers_json
from analysis.documents.tables import text_table
from analysis.effects.deterrence import effect_csv, effect_rows
from analysis.estimates import CONFIDENCE
from analysis.likely import DRAWS
from analysis.one_run.summary import wrapped
from analysis.results_folder import run_columns
from commands.options import check_out
from commands.report import announce_missing_pdf
from commands.sweep_likely import FEWEST, USUAL_RUNS
from commands.workers import announce
from environment.errors import BadInput, RunFailed
from experiments.engines import DEFAULT_ENGINE, engine_path, engine_rules_digest
from experiments.folder import ASSESSMENT, store_file
from experiments.identity import SEMANTICS
from experiments.plan import study_toml
from experiments.store import load
from experiments.study import Study
from experiments.sweep import design_of, run_sweep
from experiments.warmup import warm

HOME = Path("results")


def brief_command(
    names: Sequence[str],
    runs: int,
    seed: int,
    workers: int | None,
    settings: Mapping[str, Any],
    out: str | None,
    form: str,
    full: bool = False,
) -> None:
    """Write a briefing for each framework; parameters as the options of ``ceasefire brief``."""
    for name in names:
        if Path(name).is_dir():
            raise BadInput("FRAMEWORK", name, "a framework; `ceasefire report` reads a results folder")
    announce_missing_pdf()
    target = check_out(out)
    chosen = list(dict.fromkeys(names)) or [PLAN]
    studies = [brief_study(name, settings, runs, seed) for name in chosen]
    if len({study.name for study in studies}) < len(studies):
        raise BadInput("FRAMEWORK", ", ".join(chosen), "files with different names")
    annexes = [annex_studies(name, settings, runs, seed) if full else {} for name in chosen]
    every = [study for first, more in zip(studies, annexes, strict=True) for study in (first, *more.values())]
    designs = [(design_of(study), folder_of(study)) for study in every]
    warm()
    if full:
        print(
            f"{len(every)} studies, stored one by one. Stop with Ctrl-C; the same command resumes.",
            file=sys.stderr,
        )
    for design in designs:  # one by one, since years take longer than months
        announce([design], seed, workers)
    briefings = [briefing(study, more, workers) for study, more in zip(studies, annexes, strict=True)]
    places = [_copy(each, target, len(briefings) > 1) if target else each.folder for each in briefings]
    if form == "json":
        print(json.dumps([*map(_as_json, briefings)], indent=2, ensure_ascii=False))
        return
    for each, place_of in zip(briefings, places, strict=True):
        pdf = [f"For printing: {place_of / PDF}"] if PDF in each.files else []
        files = [f"Page: {place_of / HTML}", *pdf, f"All numbers: {place_of / 'numbers.csv'}"]
        print(*_lines(each), "", *files, "", sep="\n")


def folder_of(study: Study) -> Path:
    """Where the runs of a briefing are stored: another study or version of the model has another folder."""
    rules = engine_rules_digest(engine_path(DEFAULT_ENGINE))
    basis = f"{study_toml(study)}{SEMANTICS}{rules}"
    return HOME / f"{study.name}-{hashlib.sha256(basis.encode()).hexdigest()[:8]}"


def briefing(study: Study, annexes: Mapping[str, Study], workers: int | None = None) -> BriefingFiles:
    """Simulate what is missing of a briefing and its annexes, and write it."""
    folder = simulated(study, workers)
    file, scenario = folder / ASSESSMENT, scenario_of(study)
    draws = DRAWS if study.runs >= USUAL_RUNS else max(FEWEST, study.runs)
    if file.is_file():
        assessment = Assessment.read(file.read_text("utf-8"))
    else:
        print("Finding loopholes, and how sure the answer is: up to a minute", file=sys.stderr)
        assessment = assessed(scenario, draws)
    if not assessment.guesses:  # stored by an earlier version
        assessment = replace(assessment, draws=posterior_draws(scenario, draws))
    store_file(folder, ASSESSMENT, json.dumps(assessment.as_json()).encode())
    return write_briefing(folder, {key: simulated(annex, workers) for key, annex in annexes.items()})


def simulated(study: Study, workers: int | None = None) -> Path:
    """The results folder of a study; missing runs are simulated."""
    folder = folder_of(study)

    def finish(folder: Path) -> None:
        stored = load(folder, run_columns(study), categories=True)
        failed = int((stored["status"] == "failed").sum())
        if failed:
            raise RunFailed(f"{failed} runs failed; `ceasefire effects {folder}` reports the others")
        store_file(
            folder,
            "effect.csv",
            effect_csv(effect_rows(stored, study.varied(), study.outcomes)).encode(),
        )

    try:
        run_sweep(study, folder, workers=workers, resume=True, finish=finish)
    except KeyboardInterrupt:
        raise KeyboardInterrupt("Finished runs are kept; the same command resumes") from None
    return folder


def _copy(written: BriefingFiles, target: Path, several: bool) -> Path:
    """Copy the files that a reader opens; a folder for each of several briefings."""
    folder = target / written.briefing.measured.study.name.removeprefix("brief-") if several else target
    folder.mkdir(parents=True, exist_ok=True)
    files = {name: written.files[name] for name in (HTML, PDF) if name in written.files}
    files |= {
        JSON: numbers_json(written.numbers).encode(),
        "numbers.csv": brief_csv(written.numbers).encode(),
    }
    for name, data in files.items():
        (folder / name).write_bytes(data)
    return folder


def _lines(written: BriefingFiles) -> list[str]:
    """The briefing in short: the answer, how sure it is, the numbers, and each question with its answer."""
    briefing = written.briefing
    first, *more = (text.partition(": ")[2] for text in briefing.lead)
    lines = [f"{briefing.framework.title}: {first}", *(text[0].upper() + text[1:] for text in more)]
    best, table = briefing.best_table(), briefing.table()
    lines += [briefing.sure, "", *([*_table(best, written), ""] if best else [])]
    lines += [f"{table.title}, here and below [{CONFIDENCE:.0%} interval]:", *_table(table, written)]
    for answer in briefing.answers:
        lines += ["", answer.question, f"  {answer.answer}"]
    if briefing.assessment.loopholes:
        lines += ["", "Which loopholes are left?", *(f"  {text}" for text in briefing.assessment.loopholes)]
    return [piece for line in lines for piece in wrapped(with_numbers(line, written.numbers))]


def _table(table: NumberTable, written: BriefingFiles) -> list[str]:
    rows = with_numbers(table.rows, written.numbers)
    return text_table(table.heads, "l", rows).text("plain").splitlines()


def _as_json(written: BriefingFiles) -> dict[str, Any]:
    briefing = written.briefing
    texts = {
        "framework": briefing.measured.study.framework,
        "folder": str(written.folder.parent),
        "lead": briefing.lead,
        "likely": briefing.sure,
        "loopholes": briefing.assessment.loopholes,
        "answers": [vars(answer) for answer in briefing.answers],
        "annexes": [vars(table) for table in written.annexes],
    }
    numbers = {name: number.as_json() for name, number in written.numbers.items()}
    guesses = {
        key: dict(
            zip(("best", "likely_low", "likely_high"), map(finite, (each.value, *each.likely)), strict=True)
        )
        for key, each in briefing.guesses.items()
    }
    return {**with_numbers(texts, written.numbers), "numbers": numbers, "best_guesses": guesses}
