"""``ceasefire talks``, which prints one negotiation, and what ``ceasefire sweep`` does with a study of them."""

from __future__ import annotations

import json
from collections.abc import Iterator, Mapping, Sequence
from contextlib import ExitStack, contextmanager
from functools import cache, partial
from pathlib import Path
from typing import TYPE_CHECKING, Any

import mesa  # noqa: F401 - first, since it searches all modules that are loaded

from analysis.documents.tables import json_rows, with_cells
from analysis.effects.deterrence import effect_file, effect_rows, replications
from analysis.stored_tables import first_failure, store_table, stored_runs
from analysis.talks.agreement import format_talks, talks_rows
from analysis.talks.negotiation import about, course_json, course_lines
from api.running import check_outcomes
from api.sweeps import check_complete
from commands.options import Options, check_out
from commands.stopping import stoppable, sweep_and_conclude
from environment.errors import BadInput, RunFailed
from environment.log import write
from environment.talks.packages import schema
from experiments.design import OBSERVE_ONLY, build_design
from experiments.folder import store_file
from experiments.keys import explain_parameters, meanings_of
from experiments.progress import bar
from experiments.study import Study, stored_study
from experiments.sweep import default_folder, run_sweep
from experiments.talks.engine import ENGINES, OUTCOMES, course, prepare
from experiments.talks.setting import WITHOUT_GUARANTEE, Setting, explained, resolve_talks
from experiments.talks.worth import Told
from experiments.warmup import warm

if TYPE_CHECKING:
    import pandas as pd


def talks_command(
    scenario: str,
    settings: Mapping[str, Any],
    seed: int,
    replication: int,
    engine: str,
    without_guarantees: bool,
    days: float | None,
    log_file: str | None,
    everything: bool,
    explain: str | None,
    out: str | None,
    form: str,
) -> None:
    """Simulate one negotiation and print it; parameters as the options of ``ceasefire talks``."""
    if explain is not None:
        print(_explained(explain))
        return
    folder = check_out(out)
    with stoppable(lambda: "Cease-fires simulated so far are kept; the same command resumes"):
        framework = WITHOUT_GUARANTEE if without_guarantees else "multi-tier"
        setting = resolve_talks(framework, scenario, settings, days)
        warm()
        with progress_bar() as progress:
            worth = prepare(setting, progress)
        negotiation = course(setting, seed, replication, engine)
    if log_file:
        write(negotiation.rows, log_file)
    if folder is not None:
        from analysis.figures.talks import draw_talks_space, talks_space

        folder.mkdir(parents=True, exist_ok=True)
        caption = f"First talks of scenario {setting.name}, seed {seed}, replication {replication}. {about(setting)}."
        for name, content in draw_talks_space(talks_space(setting, negotiation), caption).items():
            (folder / name).write_bytes(content)
    if form == "json":
        print(json.dumps(course_json(setting, worth, negotiation, seed, replication), indent=2))
        return
    heading = f"Talks, scenario {setting.name}, seed {seed}, replication {replication}"
    print("\n".join(course_lines(setting, worth, negotiation, everything, heading)))


def _explained(word: str) -> str:
    """A key of the talks described, or those that a word is found in."""
    return explain_parameters(word, meanings_of(schema()), explained, "ceasefire talks --explain")


@contextmanager
def progress_bar() -> Iterator[Told]:
    """A progress bar for the worth of packages, on standard error and only if it takes time."""
    with ExitStack() as stack:

        @cache
        def opened() -> Any:
            return stack.enter_context(bar(0, "simulating what packages are worth", "cease-fire", quiet=1.0))

        def update(done: int, of: int) -> None:
            shown = opened()  # where everything is stored, nothing is reported and no bar appears
            shown.total = of
            shown.update(done - shown.n)

        yield update


# -- A study of negotiations -------------------------------------------------------------------------


def run_talks(study: Study, options: Options) -> Path:
    """Run a study of the talks, store it, print its table or JSON; returns the results folder.

    Parameters
    ----------
    study
        Of kind ``talks``, with its seed.
    options
        The options of ``ceasefire sweep``.
    """
    _check_study(study)
    design = build_design(study, resolve_talks)  # type: ignore[arg-type]
    engine = options.engine or "compiled"
    warm()
    _simulate_worth([point.scenario for point in design.points])  # type: ignore[misc]
    folder = Path(options.out) if options.out else default_folder(study, options.resume)
    run = partial(
        run_sweep,
        study,
        folder,
        workers=options.workers,
        resume=options.resume,
        simulate=ENGINES[engine],
        resolve=resolve_talks,  # type: ignore[arg-type]
        cluster=options.cluster,
    )
    used, table, failed = sweep_and_conclude(run, folder, conclude_talks)
    _print_sweep(used, table, failed, folder, options.form)
    return check_complete(folder, failed)


def _check_study(study: Study) -> None:
    if study.precision:
        raise BadInput(
            "--precision", study.precision, "nothing: a study of the talks has a fixed number of runs"
        )
    check_outcomes(study, OUTCOMES)
    if study.arms != ("full",):
        raise BadInput("arms", list(study.arms), 'arms = ["full"]: talks have no other', where=study.name)


def _simulate_worth(settings: Sequence[Setting]) -> None:
    """Simulate what packages are worth, point by point, with all cores; workers then read it from disk."""
    with progress_bar() as progress:
        total = len(settings)
        for number, setting in enumerate(settings):
            prepare(setting, lambda done, of, number=number: progress(number * of + done, total * of))  # type: ignore[misc]


def conclude_talks(folder: Path) -> tuple[Study, pd.DataFrame, int]:
    """Write talks.csv, effect.csv and the figures of a results folder from its stored courses.

    Returns
    -------
    tuple
        The study, its rows (`analysis.talks.agreement.talks_rows`) and the number of failed runs.
    """
    from analysis.figures.sweep import marks_of
    from analysis.figures.talks import draw_talks

    study = stored_study(folder)
    runs, failed = stored_runs(folder, None)
    treated = runs["arm"] != OBSERVE_ONLY
    if not (runs.loc[treated, "status"] == "done").any():
        raise RunFailed(f"every course with guarantees on the table failed. {first_failure(folder)}")
    effect = effect_rows(runs, study.varied(), study.outcomes)
    store_table(folder, "effect.csv", effect_file(effect), study)
    table = talks_rows(runs, study.varied())
    store_table(folder, "talks.csv", table, study)
    caption = (
        f"{study.title}. {replications(study, effect)} courses a point, the same draws at every point; 95% intervals; "
        f"seed {study.seed}. A party accepts a package that it prefers to the war. The worth of packages is simulated "
        f"once a point ({_worth_runs(study)} runs a cease-fire); its own error is not in the intervals."
    )
    for name, data in draw_talks(table, caption, study.figure.x_label, marks_of(study)).items():
        store_file(folder, f"figures/{name}", data)
    return study, with_cells(table), failed


def _worth_runs(study: Study) -> str:
    if "worth.runs" in study.varied():
        return "a varied number of"
    return str(study.settings.get("worth.runs", schema()["worth.runs"].value))


def _print_sweep(study: Study, table: pd.DataFrame, failed: int, folder: Path, form: str) -> None:
    if form == "json":
        head = {"study": study.name, "folder": str(folder), "seed": study.seed, "runs": study.runs}
        print(json.dumps(head | {"failed": failed, "rows": json_rows(table)}, indent=2))
        return
    if failed:
        print(first_failure(folder), "", sep="\n")
    print(study.title, study.question, "", format_talks(table), "", sep="\n")
    print(f"Seed {study.seed}, {study.runs} courses a row.", f"Results folder: {folder}", sep="\n")
