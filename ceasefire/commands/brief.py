"""``ceasefire brief``: write a briefing for officials on each framework, and print its headline."""

from __future__ import annotations

import sys
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

from ceasefire.api.briefings import briefing as briefing
from ceasefire.api.briefings import briefing_studies
from ceasefire.api.briefings import folder_of as folder_of
from ceasefire.api.briefings import simulated as simulated
from ceasefire.api.timing import announce_duration
from ceasefire.commands.options import check_out
from ceasefire.commands.output import print_json
from ceasefire.commands.report import announce_missing_pdf
from ceasefire.documents.briefing.briefing_files import HTML, PDF
from ceasefire.documents.briefing.measurements import FILE
from environment.errors import BadInput
from environment.frameworks.names import PLAN
from experiments.running.warmup import warm
from experiments.storage.export_folder import one_message
from experiments.sweep import design_of


def brief_command(
    names: Sequence[str],
    runs: int | None,
    seed: int,
    workers: int | None,
    settings: Mapping[str, Any],
    out: str | None,
    form: str,
    full: bool = False,
    fixed_parameters: bool = False,
    everything: bool = False,
) -> None:
    """Write a briefing for each framework. The parameters are the options of ``ceasefire brief``."""
    chosen = list(dict.fromkeys(names)) or [PLAN]
    jobs = [briefing_studies(name, settings, runs, seed, fixed_parameters, full) for name in chosen]
    if len({study.name for study, _ in jobs}) < len(jobs):
        raise BadInput("FRAMEWORK", ", ".join(chosen), "files with different names")
    own = [study.name.removeprefix("brief-") if len(jobs) > 1 else "" for study, _ in jobs]
    files = (HTML, PDF, "numbers.json", "numbers.csv")
    target = check_out(out, names=[str(Path(name, file)) for name in own for file in files])
    designs = [design_of(each) for study, annexes in jobs for each in (study, *annexes.values())]
    announce_missing_pdf()
    warm()
    if full:
        note = f"{len(designs)} studies, stored one by one. Stop with Ctrl-C; the same command resumes."
        print(note, file=sys.stderr)
    for design in designs:  # one by one, since their horizons differ
        announce_duration([(design, folder_of(design.study))], seed, workers)
    results = [briefing(study, annexes, workers) for study, annexes in jobs]
    places = [result.folder for result in results]
    if target:
        with one_message():
            places = [result.save(target / name) for result, name in zip(results, own, strict=True)]
    if form == "json":
        print_json(
            [result.to_dict() | {"folder": str(result.folder.parent)} for result in results], escaped=False
        )
        return
    for result, place in zip(results, places, strict=True):
        print(result, *([result.details()] if everything else []), sep="\n\n", end="\n\n")
        print(f"Page: {place / HTML}" + ("" if everything else " (--all prints its five answers)"))
        if PDF in result.files:
            print(f"For printing: {place / PDF}")
        print(f"All numbers: {place / ('numbers.csv' if target else FILE)}", end="\n\n")
