"""``ceasefire paper``: build the working paper from stored results, and optionally simulate missing ones."""

from __future__ import annotations

import os
import subprocess
import sys
from collections.abc import Sequence
from dataclasses import replace
from pathlib import Path

from ceasefire.api.timing import format_cores, slowness
from ceasefire.commands.options import check_out
from ceasefire.commands.step_folders import claim_folder
from ceasefire.commands.stopping import FAILED, PART, stoppable
from ceasefire.publishing.paper.archive import check_archive, check_paper_folder, write_archive, write_paper
from ceasefire.publishing.paper.claims import ABSENT, HOLDS, UNSUPPORTED
from ceasefire.publishing.paper.plan import SIGNS, PaperResults, load_plan
from ceasefire.publishing.paper.questions import store_answers, unanswered
from ceasefire.publishing.paper.working_paper import Paper, build_paper
from environment.engine.sources import ROOT
from environment.errors import BadInput, RunFailed
from environment.support.formatting import format_duration
from environment.support.platforms import shell_split
from environment.support.user_files import check_suffix, output_file
from experiments.running.warmup import warm
from experiments.running.workers import processors
from packaging_support.names import PACKAGE, PREFIX


def paper_command(
    results: str | None,
    out: str | None,
    runs: int | None,
    make: bool,
    draft: bool,
    archive: str | None,
    workers: int | None,
) -> None:
    """Build the paper. The parameters are the options of ``ceasefire paper``."""
    stored = PaperResults(load_plan(), Path(), runs).at_default()
    stored = replace(stored, home=Path(results)) if results else stored
    folder = Path(out) if out else stored.folder("paper")
    if folder.resolve() in {stored.folder(name).resolve() for name in stored.plan.studies}:
        raise BadInput("--out", str(folder), "a separate folder (this one stores the results of a study)")
    check_out(str(folder))
    check_paper_folder(folder)
    if archive:
        check_suffix(archive, "--archive", ".zip")
        if Path(archive).parent.is_dir():  # otherwise it is created
            output_file(archive, "--archive")
        check_archive(Path(archive))
    with stoppable(lambda: f"Finished studies are kept in {stored.home}; the same command resumes"):
        if make:
            _make_missing(stored, workers)
        paper = build_paper(stored, draft=draft)
        write_paper(paper.files, folder)
        size = write_archive(stored, Path(archive)) if archive else 0
    print(_summary(paper, folder))
    if archive:
        print(f"Archive of the stored results: {archive} ({size / 1e6:.1f} MB)")


def _make_missing(results: PaperResults, workers: int | None) -> None:
    """Simulate each missing or interrupted study in a subprocess, with progress on standard error."""
    missing, plan = unmade(results), results.plan
    stored = sum(results.is_stored(name) for name in plan.steps if name not in missing)
    if not missing:
        print(f"All {stored} results are already stored, so nothing needs to be simulated.", file=sys.stderr)
        return
    warm()
    cores = workers or processors()
    seconds = sum(map(results.seconds, missing)) * slowness(plan.probe_ms) / cores
    print(
        f"{stored} of {stored + len(missing)} results are stored. The others ({', '.join(missing)}) take about "
        f"{format_duration(seconds)} on {format_cores(cores)}.",
        file=sys.stderr,
    )
    for name in missing:
        print(f"ceasefire paper: {results.command(name)}", file=sys.stderr)
        make_results(results, name, workers)


def unmade(results: PaperResults) -> list[str]:
    """Return the names of the paper's studies that are missing, were interrupted or lack their answers."""
    missing = [*results.missing(optional=True), *unanswered(results)]
    return [
        name for name in results.plan.steps if name in missing or _unfinished_marker(results, name).exists()
    ]


def _unfinished_marker(results: PaperResults, name: str) -> Path:
    """Return the path of the marker file that exists while a study's command has not finished."""
    return results.home / f".{name}.unfinished"


def make_results(results: PaperResults, name: str, workers: int | None) -> None:
    """Run the command that simulates one of the paper's studies. Raise `RunFailed` if it leaves no results."""
    command = results.command(name)
    words = shell_split(command)[1:]
    if words[1].endswith(".toml"):  # the path is relative to the repository's root
        words[1] = str(ROOT / words[1])
    claim_folder(results, name)
    results.home.mkdir(parents=True, exist_ok=True)
    _unfinished_marker(results, name).touch()
    code = run_part(words, workers)
    if code and not (code == FAILED and results.is_stored(name)):
        raise RunFailed(f"a study for the paper failed: {command} ended with exit code {code}")
    if not code or name == SIGNS:  # a wrong direction is a result; other failures are tried again next time
        store_answers(results, name, workers)
        _unfinished_marker(results, name).unlink()


def _summary(paper: Paper, folder: Path) -> str:
    """Return a few lines on how many claims the results support and where the paper was written."""
    verdicts = [each.verdict for each in paper.verdicts.values()]
    lines = [
        f"The results support {verdicts.count(HOLDS)} of {len(verdicts)} claims ({len(paper.numbers)} numbers)."
    ]
    lines += [
        f"  not supported by these runs: {each.name}"
        for each in paper.verdicts.values()
        if each.verdict == UNSUPPORTED
    ]
    if ABSENT in verdicts:
        lines.append(f"{verdicts.count(ABSENT)} claims are omitted because their studies have not been run.")
    if paper.reduced:
        lines.append("This is a reduced paper: some studies have fewer runs than the full paper requires.")
    return "\n".join([*lines, f"Paper: {folder / 'paper.pdf'}"])


def run_part(words: Sequence[str], workers: int | None = None) -> int:
    """Run a ``ceasefire`` subcommand in a child process that stops if this one does, and return its exit code."""
    program = [sys.executable, "-P", "-m", PACKAGE]
    environment = {**os.environ, PART: str(os.getpid())}
    if not PREFIX:  # this checkout may not be the installed one
        environment["PYTHONPATH"] = os.pathsep.join(filter(None, [str(ROOT), os.getenv("PYTHONPATH")]))
    shared = [] if workers is None else ["--workers", str(workers)]
    return subprocess.run(
        [*program, *words, *shared], stdout=sys.stderr, check=False, env=environment
    ).returncode
