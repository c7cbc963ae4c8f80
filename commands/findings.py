"""``ceasefire findings``: write the findings page, and with ``--all`` regenerate every other published result.

Each step stores its results, so repeating an interrupted command resumes it.
"""

from __future__ import annotations

import hashlib
import sys
import time
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from functools import partial
from pathlib import Path
from urllib.parse import quote

from analysis.documents.briefing import shipped
from analysis.documents.findings import (
    HEADLINE_BEGINS,
    HEADLINE_ENDS,
    STUDIES,
    findings_page,
    page_figures,
    with_headline,
)
from analysis.documents.findings_downloads import downloads, downloads_section
from analysis.documents.paper.archive import write_paper
from analysis.documents.paper.plan import (
    DRIVERS,
    TALKS,
    PaperPlan,
    PaperResults,
    load_plan,
    study_file,
    with_wording_of,
)
from analysis.documents.paper.working_paper import Paper, build_paper, build_parts
from analysis.results_folder import open_results
from api.sweeps import sweep
from commands.options import check_out
from commands.paper import make_results, unmade
from commands.stopping import stoppable
from commands.workers import announce, format_duration, slowness
from environment.errors import BadInput, CeasefireError
from environment.frameworks import shipped as frameworks
from environment.sources import APART, ROOT, files_digest, rules_digest
from experiments.identity import SEMANTICS
from experiments.running.warmup import warm
from experiments.running.workers import processors
from experiments.scenario import resolve
from experiments.study import NESTED, Study, override
from experiments.sweep import design_of

FIGURE, PAPER = "reliability.png", "paper.pdf"
"""The two files that are written next to the findings page instead of into its subfolder."""


def findings_command(
    out: str | None,
    readme: str | None,
    results: str | None,
    everything: bool,
    runs: int,
    seed: int,
    workers: int | None,
) -> None:
    """Write the findings page. The parameters are the options of ``ceasefire findings``."""
    page = _page(out)
    front = _readme(readme)
    plan = load_plan()
    full = plan.studies["frameworks"].runs
    runs = min(runs, full)  # so that all studies use the same parameter sets
    home = Path(results) if results else Path("results") / f"findings-{runs}-seed{seed}-{basis(plan)}"
    stored = PaperResults(plan, home, runs if runs < full else None)
    studies = {
        name: override(plan.studies[name].load(), "command line", runs=runs, seed=seed) for name in STUDIES
    }
    studies["reliability"] = override(studies["reliability"], "command line", arms=NESTED)
    studies = {name: study for name, study in studies.items() if not _is_simulated(stored, study)}
    sweeps = {
        name: partial(sweep, study, home / name, workers=workers, resume=True)
        for name, study in studies.items()
    }
    with stoppable(lambda: f"Finished runs are kept in {home}; the same command resumes"):
        warm()
        if everything:
            first = [
                Step(f"ceasefire sweep {plan.studies[name].source}", stored.seconds(name), sweeps.pop(name))
                for name in STUDIES
                if not stored.is_stored(name)
            ]
            run_steps([*first, *remaining_steps(stored, workers)], plan.probe_ms, workers)
        elif studies:
            announce([(design_of(study), home / name) for name, study in studies.items()], seed, workers)
        for simulate in sweeps.values():
            simulate()
    command = f"ceasefire findings{' --all' if everything else ''} --runs {runs} --seed {seed}"
    paper = build_paper(stored) if everything else build_parts(stored, STUDIES, figures=False)
    if everything:
        write_paper(paper.files, home / "paper")
    publish(paper, stored, command, page, front)
    if page is not None:
        print(f"Results folders: {home}")


def _is_simulated(results: PaperResults, study: Study) -> bool:
    """Return whether a study's results are stored complete and intact, ignoring changes to its wording."""
    if not results.is_stored(study.name):
        return False
    try:
        stored = open_results(results.folder(study.name), strict=True)
    except CeasefireError:  # resuming the sweep repairs the folder, or explains why it cannot
        return False
    return with_wording_of(study, stored.study) == study


def publish(
    paper: Paper, stored: PaperResults, command: str, page: Path | None, front: tuple[Path, str] | None
) -> None:
    """Write the findings page with its figures, CSV files and paper, or print the page if `page` is None.

    Parameters
    ----------
    front
        The path and text of a README whose main result is to be updated.
    """
    if page is None:
        print(findings_page(paper, command), end="")
    else:
        for name, data in _page_files(paper, stored, command, page).items():
            (page.parent / name).parent.mkdir(parents=True, exist_ok=True)
            (page.parent / name).write_bytes(data)
        print(f"Findings: {page}\nFigure: {page.parent / FIGURE}")
        if PAPER in paper.files:
            print(f"Paper: {page.parent / PAPER}")
    if front is not None:
        front[0].write_text(with_headline(front[1], paper, command), encoding="utf-8", newline="\n")
        print(f"Main result: {front[0]}", file=sys.stderr)


def _page_files(paper: Paper, stored: PaperResults, command: str, page: Path) -> dict[str, bytes]:
    """Return the findings page and every file that goes with it, by path relative to the page's folder."""
    folder = page.stem if page.suffix else f"{page.name}-files"
    figures = page_figures(paper)
    files = {f"{name}.png": data for name, data in figures.items()} | downloads(paper, stored)
    files |= {PAPER: paper.files[PAPER]} if PAPER in paper.files else {}
    paths = {name: name if name in (FIGURE, PAPER) else f"{folder}/{name}" for name in files}
    links = {name: quote(path) for name, path in paths.items()}
    images = {name: links[f"{name}.png"] for name in figures}
    text = findings_page(paper, command, images, [downloads_section(paper, stored, links)])
    return {paths[name]: data for name, data in files.items()} | {page.name: text.encode()}


def _page(out: str | None) -> Path | None:
    if out is None:
        return None
    page = Path(out)
    if page.is_dir():
        raise BadInput("--out", out, f"a file, for instance {page / 'findings.md'}")
    check_out(str(page.parent))
    return page


def _readme(name: str | None) -> tuple[Path, str] | None:
    """Return the path and text of the README to update. Raise `BadInput` if it lacks the two marker comments."""
    if name is None:
        return None
    path = Path(name)
    try:
        text = path.read_text("utf-8")
    except (OSError, UnicodeDecodeError):
        raise BadInput("--readme", name, "a text file that exists") from None
    if not 0 <= text.find(HEADLINE_BEGINS) < text.find(HEADLINE_ENDS):
        raise BadInput("--readme", name, f"a file with the lines {HEADLINE_BEGINS} and {HEADLINE_ENDS}")
    return path, text


TALKS_DATA = ("issues", "red_lines", "talks")
"""The files in ``environment/data/`` that affect the results of talks."""
TRUSTED = 60.0
"""The weight of the initial speed estimate, in seconds of work. After that much work, measured times dominate."""


@dataclass(frozen=True)
class Step:
    """One pending step in regenerating the published results.

    Attributes
    ----------
    command
        The equivalent shell command, shown to the user.
    seconds
        The expected processor time on the machine where the studies were timed.
    do
        A function that performs the step.
    """

    command: str
    seconds: float
    do: Callable[[], object]


def basis(plan: PaperPlan) -> str:
    """Return an eight-digit checksum of the model and studies, which gives each version its own results folder."""
    names = [*(each.study for each in plan.studies.values()), f"{TALKS}.toml", DRIVERS]
    files = [*map(study_file, names)]
    files += [path for folder in APART for path in sorted((ROOT / folder).rglob("*.py"))]
    files += [ROOT / "environment" / "data" / f"{name}.toml" for name in TALKS_DATA]
    files += sorted((ROOT / "analysis" / "evidence").glob("*.toml"))
    parts = [str(SEMANTICS), rules_digest(), files_digest(files)]
    parts += [resolve(name).digest() for name in frameworks()]
    return hashlib.sha256(" ".join(parts).encode()).hexdigest()[:8]


def remaining_steps(results: PaperResults, workers: int | None) -> Iterator[Step]:
    """Yield the steps that ``--all`` adds: outdated precomputed files and the paper's missing studies."""
    from experiments.talks import shipped as worth
    from page import answers

    if names := shipped.stale():  # in one step, since they share runs
        command = f"python -m analysis.documents.briefing.shipped {' '.join(names)}"
        yield Step(command, 50 * len(names), partial(shipped.main, *names))
    if answers.stale():
        yield Step("python -m page.answers", 240, answers.renew)
    if worth.stale():
        yield Step("python -m experiments.talks.shipped", 160, partial(worth.renew, workers))
    for name in unmade(results):
        if name not in STUDIES:
            do = partial(make_results, results, name, workers)
            yield Step(results.command(name), results.seconds(name), do)


def run_steps(todo: Sequence[Step], usual: float, workers: int | None) -> None:
    """Run the steps in order, printing the estimated remaining time before each.

    Parameters
    ----------
    usual
        Milliseconds per simulated year on the machine where the steps were timed.
    """
    if not todo:
        print("All studies are already stored, so nothing needs to be simulated.", file=sys.stderr)
        return
    workers = workers or processors()
    planned, taken = TRUSTED, TRUSTED * slowness(usual) / workers
    left = sum(step.seconds for step in todo)
    for number, step in enumerate(todo, start=1):
        rest = format_duration(left * taken / planned)
        print(f"\n{number} of {len(todo)}, about {rest} left: {step.command}", file=sys.stderr, flush=True)
        begun = time.monotonic()
        step.do()
        taken += time.monotonic() - begun
        planned += step.seconds
        left -= step.seconds
