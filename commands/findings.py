"""``ceasefire findings``: the page of current results, and with ``--all`` everything else that is published.

Each step leaves its results where the next renewal finds them, so that the same command resumes after a cut.
"""

from __future__ import annotations

import hashlib
import sys
import time
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from functools import partial
from pathlib import Path

from analysis.documents.briefing import shipped
from analysis.documents.findings import (
    HEADLINE_BEGINS,
    HEADLINE_ENDS,
    PICTURE,
    STUDIES,
    TEXTS,
    findings_page,
    headline_figure,
    sections,
    with_headline,
)
from analysis.documents.paper.plan import DRIVERS, SOURCES, TALKS, PaperPlan, PaperResults, load_plan
from analysis.documents.paper.working_paper import Paper, build_paper, build_parts, write_paper
from api.sweeps import sweep
from commands.options import check_out
from commands.paper import make_results, unmade
from commands.stopping import stoppable
from commands.workers import announce, format_duration, slowness
from environment.errors import BadInput
from environment.frameworks import shipped as frameworks
from environment.sources import APART, ROOT, files_digest, rules_digest
from experiments.identity import SEMANTICS
from experiments.running.warmup import warm
from experiments.running.workers import processors
from experiments.scenario import resolve
from experiments.study import NESTED, SHIPPED, load_study, override
from experiments.sweep import design_of

FIGURE, PAPER = "reliability.png", "paper.pdf"
"""Written beside the page."""


def findings_command(
    out: str | None,
    readme: str | None,
    results: str | None,
    everything: bool,
    runs: int,
    seed: int,
    workers: int | None,
) -> None:
    """Write the page; parameters as the options of ``ceasefire findings``."""
    page = _page(out)
    front = _readme(readme)
    plan = load_plan()
    full = plan.studies["frameworks"].runs
    runs = min(runs, full)  # so that all studies use the same parameter sets
    home = Path(results) if results else Path("results") / f"findings-{runs}-seed{seed}-{basis(plan)}"
    stored = PaperResults(plan, home, runs if runs < full else None)
    studies = {
        name: override(load_study(_file(plan.studies[name].study)), "command line", runs=runs, seed=seed)
        for name in STUDIES
    }
    studies["reliability"] = override(studies["reliability"], "command line", arms=NESTED)
    sweeps = {
        name: partial(sweep, study, home / name, workers=workers, resume=True)
        for name, study in studies.items()
    }
    with stoppable(lambda: f"What was finished is kept in {home}; the same command resumes"):
        warm()
        if everything:
            first = [
                Step(f"ceasefire sweep {plan.studies[name].source}", stored.seconds(name), sweeps.pop(name))
                for name in STUDIES
                if not stored.is_stored(name)
            ]
            run_steps([*first, *remaining_steps(stored, workers)], plan.probe_ms, workers)
        else:
            announce([(design_of(study), home / name) for name, study in studies.items()], seed, workers)
        for simulate in sweeps.values():
            simulate()
    command = f"ceasefire findings{' --all' if everything else ''} --runs {runs} --seed {seed}"
    paper = build_paper(stored) if everything else build_parts(stored, STUDIES)
    if everything:
        write_paper(paper.files, home / "paper")
    publish(paper, stored if everything else None, command, page, front)
    if page is not None:
        print(f"Results folders: {home}")


def publish(
    paper: Paper, stored: PaperResults | None, command: str, page: Path | None, front: tuple[Path, str] | None
) -> None:
    """Write the page with its figures, or print it if `page` is None, and put the headline into a README.

    Parameters
    ----------
    stored
        The results behind a whole paper, which is then written beside the page; None if `paper` has only its parts.
    front
        The path and the text of the README.
    """
    figures = {} if page is None else _figures(page, paper)
    paths = {name: path for name, (path, _) in figures.items()}
    more = sections(stored, {TALKS: "\n\n".join(map(paper.text, TALKS_CLAIMS))}) if stored else []
    text = findings_page(paper, command, paths, more)
    if front is not None:
        front[0].write_text(with_headline(front[1], paper, command), encoding="utf-8", newline="\n")
        print(f"Headline figures: {front[0]}", file=sys.stderr)
    if page is None:
        print(text, end="")
        return
    page.parent.mkdir(parents=True, exist_ok=True)
    for path, data in figures.values():
        (page.parent / path).parent.mkdir(exist_ok=True)
        (page.parent / path).write_bytes(data)
    page.write_text(text, encoding="utf-8", newline="\n")
    print(f"Findings: {page}\nFigure: {page.parent / FIGURE}")
    if stored:
        (page.parent / PAPER).write_bytes(paper.files[PAPER])
        print(f"Paper: {page.parent / PAPER}")


def _file(study: str) -> Path:
    """Return the file of a study as the paper's plan names it."""
    return SOURCES / study if study.endswith(".toml") else SHIPPED / f"{study}.toml"


def _figures(page: Path, paper: Paper) -> dict[str, tuple[str, bytes]]:
    """Return the path and the bytes of each figure of the page. All but `FIGURE` go into a folder named as the page."""
    files = {**paper.files, f"figures/{PICTURE}.png": headline_figure(paper.studies["frameworks"])}
    names = (PICTURE, *(finding["figure"] for finding in TEXTS["findings"] if "figure" in finding))
    return {
        name: (FIGURE if f"{name}.png" == FIGURE else f"{page.stem}/{name}.png", files[f"figures/{name}.png"])
        for name in names
        if f"figures/{name}.png" in files
    }


def _page(out: str | None) -> Path | None:
    if out is None:
        return None
    page = Path(out)
    if page.is_dir():
        raise BadInput("--out", out, f"a file, for instance {page / 'findings.md'}")
    check_out(str(page.parent))
    return page


def _readme(name: str | None) -> tuple[Path, str] | None:
    """The file that takes the headline figures, and its text; refused before the work if it has no place for them."""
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


TALKS_CLAIMS = ("talks", "talks-red-lines", "talks-agreement", "talks-troops")
TALKS_DATA = ("issues", "red_lines", "talks")
"""Files of `environment/data/` that decide how talks go."""
TRUSTED = 60.0
"""Seconds of planned work after which the time that steps really took counts more than the first forecast."""


@dataclass(frozen=True)
class Step:
    """A step of the renewal that is still to be done.

    Parameters
    ----------
    command
        As a reader would type it.
    seconds
        Processor time on the machine of the paper's plan.
    do
        Does it.
    """

    command: str
    seconds: float
    do: Callable[[], object]


def basis(plan: PaperPlan) -> str:
    """Eight digits for all that published numbers rest on: with another model they are others."""
    names = [*(each.study for each in plan.studies.values()), f"{TALKS}.toml", DRIVERS]
    files = [*map(_file, names)]
    files += [path for folder in APART for path in sorted((ROOT / folder).rglob("*.py"))]
    files += [ROOT / "environment" / "data" / f"{name}.toml" for name in TALKS_DATA]
    files += sorted((ROOT / "analysis" / "evidence").glob("*.toml"))
    parts = [str(SEMANTICS), rules_digest(), files_digest(files)]
    parts += [resolve(name).digest() for name in frameworks()]
    return hashlib.sha256(" ".join(parts).encode()).hexdigest()[:8]


def remaining_steps(results: PaperResults, workers: int | None) -> Iterator[Step]:
    """What remains to be done after the studies of the page; stored results are left out."""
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
    """Do steps in their order; before each, print how long the rest takes.

    Parameters
    ----------
    usual
        Time of a cease-fire on the machine of the plan, in ms.
    """
    if not todo:
        print("Everything is simulated already.", file=sys.stderr)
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
