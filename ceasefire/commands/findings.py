"""``ceasefire findings``: write the findings page, and with ``--all`` regenerate every other published result.

Simulating and writing are separate. Each step's runs are reduced to small tables, and the documents are written from
those alone. Each step stores its runs, so repeating an interrupted command resumes it.
"""

from __future__ import annotations

import sys
import tempfile
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from dataclasses import replace
from pathlib import Path
from urllib.parse import quote

from analysis.formats.rendering import has_typst
from ceasefire.api.timing import announce_duration
from ceasefire.commands.options import check_out
from ceasefire.commands.regeneration import basis, main_steps, outdated_steps, remaining_steps, run_steps
from ceasefire.commands.step_folders import claim_folder, key_of_runs
from ceasefire.commands.stopping import FAILED, stoppable
from ceasefire.publishing.findings import (
    HEADLINE_BEGINS,
    HEADLINE_ENDS,
    findings_page,
    findings_pages,
    study_figures,
    with_headline,
    with_validation_figures,
)
from ceasefire.publishing.findings_downloads import (
    downloads,
    downloads_section,
    step_files,
    supplement,
)
from ceasefire.publishing.paper import committed
from ceasefire.publishing.paper.archive import write_paper
from ceasefire.publishing.paper.claims import refuse_unsupported
from ceasefire.publishing.paper.committed import CommittedEstimates
from ceasefire.publishing.paper.plan import STUDIES, VALIDATION, PaperResults, load_plan
from ceasefire.publishing.paper.treaty_figures import charts_of
from ceasefire.publishing.paper.working_paper import Paper, build_paper, build_parts
from environment.errors import BadInput, CeasefireError
from environment.support.extras import how_to_install
from environment.support.file_limits import DOCUMENT, limited
from environment.support.user_files import (
    check_files,
    check_suffix,
    output_file,
    same_file,
    write_file,
    write_files,
)
from experiments.running.progress import say
from experiments.running.warmup import warm
from experiments.storage.export_folder import ExportKind, export_to
from experiments.storage.kept_runs import describe_kept_runs
from experiments.sweep import design_of

FIGURE, PAPER = "reliability.png", "paper.pdf"
"""The two files that are written next to the findings page instead of into its subfolder."""
INDEX = "index.md"
"""A page of this name has its folder to itself, so the files beside it are not named after it."""
VALIDATION_PAGE = "explanation/validation.md"
"""The page that quotes the results of the validation, relative to the manual's folder."""
REGENERATE = "ceasefire findings --all --out docs/findings/index.md --readme README.md"

type Readme = tuple[Path, str]
"""The path and text of a README whose main result is to be updated."""


def findings_command(
    out: str | None,
    readme: str | None,
    results: str | None,
    everything: bool,
    runs: int,
    seed: int,
    workers: int | None,
    stored: bool = False,
    check: bool = False,
) -> None:
    """Write the findings page. The parameters are the options of ``ceasefire findings``."""
    plan = load_plan()
    full = plan.studies["frameworks"].runs
    published = CommittedEstimates(plan, committed.FOLDER)
    wanted = replace(published, runs=runs if runs < full else None, seed=seed)
    if stored or check:
        given = {"--results": results, "--runs": wanted.runs, "--seed": seed != published.seed}
        given |= {"--stored": stored, "--out": out, "--readme": readme} if check else {"--all": everything}
        if conflict := next((option for option, value in given.items() if value), None):
            raise BadInput("--check" if check else "--stored", conflict, "only one of these two options")
    if check:
        return _check(published)
    page, front = _page(out), _readme(readme)
    if stored:
        return _write_stored(published, page, front)
    warm()
    home = Path(results or f"results/findings-{min(runs, full)}-seed{seed}-{basis(plan)}")
    folders = PaperResults(plan, home, wanted.runs, seed)
    names = plan.steps if everything else STUDIES
    current = {}
    if everything and not results:
        earlier = [replace(wanted, home=page.parent / _subfolder(page))] if page else []
        current = _current_estimates(names, [*earlier, wanted])
    with stoppable(lambda: f"{describe_kept_runs(home)}; the same command resumes"):
        missing = [name for name in names if name not in current]
        _simulate(folders, missing, everything, workers, movable=not results)
        files = {path: data for name, source in current.items() for path, data in source.files(name).items()}
        for name in filter(folders.is_stored, missing):  # a reduced paper has only the sweeps
            files |= step_files(folders, name, key_of_runs(folders, name))
    with _holding(files, wanted) as estimates:
        paper = build_paper(estimates) if everything else build_parts(estimates, STUDIES, figures=False)
        if everything:
            write_paper(paper.files, home / "paper")
        publish(paper, estimates, _command(estimates, everything), page, front)
    unknown = [name for name in missing if folders.is_stored(name) and not key_of_runs(folders, name)]
    if everything and unknown:
        say(
            f"These results in {home} do not record how the model behaved, so their estimates count as outdated: "
            f"{', '.join(unknown)}. To simulate them again, leave out --results."
        )
    if page is not None and missing:
        print(f"Results folders: {home}")
    return None


def _command(estimates: CommittedEstimates, everything: bool = True) -> str:
    """Return the command that simulates the estimates, as the documents cite it."""
    size = f"--runs {estimates.runs_of(STUDIES[0])} --seed {estimates.seed}"
    return f"ceasefire findings --all {size}" if everything else f"ceasefire findings {size}"


def _check(published: CommittedEstimates) -> None:
    """Print the outdated steps with their reasons, and exit with code 1 if there are any."""
    warm()
    outdated = outdated_steps(published)
    if not outdated:
        print("All published results are current.")
        return
    print("\n".join(f"{name}: {reason}" for name, reason in outdated.items()))
    print(f"\n{len(outdated)} outdated. To regenerate only these, run:\n  {REGENERATE}")
    sys.exit(FAILED)


def _write_stored(published: CommittedEstimates, page: Path | None, front: Readme | None) -> None:
    """Write the documents from the committed estimates. Only ``--check`` simulates the probe; here it is trusted."""
    for name in published.plan.steps:
        if reason := published.why_outdated(name, probes=False):
            raise CeasefireError(
                f"the estimates of {name} are outdated, because {reason}. Run:\n  {REGENERATE}"
            )
    if page is not None and has_typst():
        paper = build_paper(published)
    else:
        paper = build_parts(published, [*published.plan.studies], figures=False)
        refuse_unsupported(paper.verdicts, paper.numbers)
    publish(paper, published, _command(published), page, front)
    if page is not None and PAPER not in paper.files:
        print(
            f"The paper was not written, because it needs Typst: {how_to_install('report')}", file=sys.stderr
        )


def _current_estimates(
    names: Sequence[str], sources: Sequence[CommittedEstimates]
) -> dict[str, CommittedEstimates]:
    """Return, for each step that any of the sources has current estimates of, the first such source."""
    found = {name: next((each for each in sources if not each.why_outdated(name)), None) for name in names}
    return {name: source for name, source in found.items() if source is not None}


def _simulate(
    folders: PaperResults, names: Sequence[str], everything: bool, workers: int | None, movable: bool
) -> None:
    """Simulate the runs that some steps lack and, with `everything`, the package's outdated precomputed files."""
    for name in names:
        claim_folder(folders, name, movable)
    main = main_steps(folders, workers, names)
    if everything:
        run_steps([*main.values(), *remaining_steps(folders, workers, names)], folders.plan.probe_ms, workers)
    elif main:
        announce_duration(
            [(design_of(folders.study(name)), folders.folder(name)) for name in main], folders.seed, workers
        )
        for step in main.values():
            step.do()


@contextmanager
def _holding(files: dict[str, bytes], like: CommittedEstimates) -> Iterator[CommittedEstimates]:
    """Yield the estimates that some files hold, so that nothing is published before all documents are built."""
    with tempfile.TemporaryDirectory(prefix="ceasefire-") as folder:
        yield replace(like, home=write_files(folder, files))


def publish(
    paper: Paper, estimates: CommittedEstimates, command: str, page: Path | None, front: Readme | None
) -> None:
    """Write the findings page with its figures, estimates and paper, or print the page if `page` is None."""
    if page is None:
        print(findings_page(paper, command), end="")
    else:
        _write_page(page, _page_files(paper, estimates, command, page))
        if _is_published(page) and estimates.is_stored(VALIDATION):
            _update_validation(committed.FOLDER.parents[1] / VALIDATION_PAGE, paper)
        print(f"Findings: {page}\nFigure: {page.parent / FIGURE}")
        if PAPER in paper.files:
            print(f"Paper: {page.parent / PAPER}")
    if front is not None:
        write_file(front[0], with_headline(front[1], paper, command), "--readme")
        print(f"Main result: {front[0]}", file=sys.stderr)


def _write_page(page: Path, files: dict[str, bytes]) -> None:
    """Write the page and the files beside it. These are our own only where the project publishes its findings."""
    if _is_published(page):
        write_files(page.parent, files, "--out")
        return
    check_files(page.parent, files, "--out")
    subfolder = _subfolder(page)
    kind = ExportKind(f"findings in {subfolder}/")
    export_to(page.parent, {name: data for name, data in files.items() if name != page.name}, "--out", kind)
    write_file(page, files[page.name], "--out")  # the user has named it, so it may be replaced


def _is_published(page: Path) -> bool:
    return same_file(page.parent / _subfolder(page), committed.FOLDER)


def _update_validation(page: Path, paper: Paper) -> None:
    if page.is_file():  # an installed package has the findings, but no manual
        write_file(page, with_validation_figures(page.read_text("utf-8"), paper), "--out")


def _subfolder(page: Path) -> str:
    """Return the name of the folder, beside the page, that has its figures and estimates."""
    if page.name == INDEX:
        return "estimates"
    return page.stem if page.suffix else f"{page.name}-files"


def _further_page(page: Path) -> str:
    """Return the name of the page of further findings, beside the page."""
    return "further.md" if page.name == INDEX else f"{page.stem}-further.md"


def _page_files(paper: Paper, estimates: CommittedEstimates, command: str, page: Path) -> dict[str, bytes]:
    """Return the findings page and every file that goes with it, by path relative to the page's folder."""
    figures = study_figures(paper.studies)
    figures |= {chart.name: chart.picture(paper.numbers) for chart in charts_of(paper.numbers)}
    files = {f"{name}.png": data for name, data in figures.items()} | downloads(paper, estimates)
    files |= {PAPER: paper.files[PAPER]} if PAPER in paper.files else {}
    paths = {name: name if name in (FIGURE, PAPER) else f"{_subfolder(page)}/{name}" for name in files}
    links = {name: quote(path) for name, path in paths.items()}
    images = {name: links[f"{name}.png"] for name in figures}
    further_page = _further_page(page)
    addresses = quote(page.name), quote(further_page)
    main, further = findings_pages(paper, command, addresses, images, downloads_section(links))
    pages = {further_page: further.encode(), page.name: main.encode()}
    return {paths[name]: data for name, data in files.items()} | supplement(paper) | pages


def _page(out: str | None) -> Path | None:
    if out is None:
        return None
    page = check_suffix(out, "--out", ".md")
    if page.is_dir():
        raise BadInput("--out", out, f"a file, for instance {page / 'findings.md'}")
    names = (page.name, _further_page(page), FIGURE, PAPER, f"{_subfolder(page)}/numbers.csv")
    check_out(str(page.parent), names=names)
    return page


def _readme(name: str | None) -> Readme | None:
    """Return the path and text of the README to update. Raise `BadInput` if it lacks the two marker comments."""
    if name is None:
        return None
    path = Path(name)
    try:
        text = limited(path, DOCUMENT).read_text("utf-8")
    except BadInput:
        raise
    except (OSError, UnicodeDecodeError):
        raise BadInput("--readme", name, "a text file that exists") from None
    if not 0 <= text.find(HEADLINE_BEGINS) < text.find(HEADLINE_ENDS):
        raise BadInput("--readme", name, f"a file with the lines {HEADLINE_BEGINS} and {HEADLINE_ENDS}")
    return output_file(path, "--readme"), text
