"""List the steps behind the published results that are outdated, and run them."""

from __future__ import annotations

import sys
import time
from collections.abc import Callable, Collection, Iterator, Sequence
from dataclasses import dataclass
from functools import partial

from analysis.storage.results_folder import open_results
from ceasefire.api.sweeps import sweep
from ceasefire.api.timing import slowness
from ceasefire.commands.paper import make_results, unmade
from ceasefire.commands.step_folders import key_of_runs, record_key
from ceasefire.documents.briefing import shipped as briefings
from ceasefire.game.exercise import precomputed as exercise
from ceasefire.page.article import answers
from ceasefire.page.ask import estimates as ask_estimates
from ceasefire.page.ask import talks_answers
from ceasefire.page.dashboard import precomputed as dashboard
from ceasefire.publishing.paper.committed import CommittedEstimates
from ceasefire.publishing.paper.plan import STUDIES, PaperPlan, PaperResults, with_wording_of
from environment.errors import CeasefireError
from environment.support.formatting import format_duration
from experiments.designs.kinds import TALKS
from experiments.running.workers import processors
from experiments.settings.scenario import listed_frameworks
from experiments.talks.whole_deals import precomputed as whole_deals
from experiments.versioning.model_record import digest_of
from experiments.versioning.outdated import current_key

PRIOR_SECONDS = 60.0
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
    """Return a short digest of the model's version and behaviour, which names the default results folder."""
    return digest_of(current_key(TALKS, None, 0)._replace(estimator=0))[:8]


def outdated_steps(estimates: CommittedEstimates) -> dict[str, str]:
    """Return why each outdated step is outdated, by name: the estimates, then the package's precomputed files."""
    reasons = {name: estimates.why_outdated(name) for name in estimates.plan.steps}
    reasons |= {f"briefing on {name}": briefings.why_outdated(name) for name in listed_frameworks()}
    reasons |= {"web answers": answers.why_outdated(), "package values": whole_deals.why_outdated()}
    reasons["estimates of Ask"] = ask_estimates.why_outdated()
    reasons["talks of Ask"] = talks_answers.why_outdated()
    reasons["curves of the dashboard"] = dashboard.why_outdated()
    reasons["exercise"] = exercise.why_outdated()
    return {name: reason for name, reason in reasons.items() if reason}


def main_steps(results: PaperResults, workers: int | None, names: Collection[str]) -> dict[str, Step]:
    """Return a step for each of the main `STUDIES` among `names` whose runs are missing, incomplete or damaged."""

    def simulate(name: str) -> None:
        sweep(results.study(name), results.folder(name), workers=workers, resume=True)
        if key_of_runs(results, name):
            record_key(results, name)

    commands = {name: f"ceasefire sweep {results.plan.studies[name].source}" for name in STUDIES}
    return {
        name: Step(command, results.seconds(name), partial(simulate, name))
        for name, command in commands.items()
        if name in names and not _is_simulated(results, name)
    }


def _is_simulated(results: PaperResults, name: str) -> bool:
    """Return whether a study's results are stored complete and intact, ignoring changes to its wording."""
    if not results.is_stored(name):
        return False
    try:
        stored = open_results(results.folder(name), strict=True)
    except CeasefireError:  # resuming the sweep repairs the folder, or explains why it cannot
        return False
    study = results.study(name).model_copy(update={"merge_baselines": stored.study.merge_baselines})
    return with_wording_of(study, stored.study) == study


def remaining_steps(
    results: PaperResults, workers: int | None, names: Collection[str] | None = None
) -> Iterator[Step]:
    """Yield the steps that ``--all`` adds: outdated precomputed files, and missing studies among `names`."""
    if whole_deals.why_outdated():  # first, since the other steps use them
        yield Step(
            "python -m experiments.talks.whole_deals.precomputed", 5200, partial(whole_deals.renew, workers)
        )
    if outdated := briefings.stale():  # in one step, since they share runs
        from ceasefire.api import precomputed_briefings

        command = f"python -m ceasefire.documents.briefing.shipped {' '.join(outdated)}"
        yield Step(command, 50 * len(outdated), partial(precomputed_briefings.main, *outdated))
    if answers.stale():
        yield Step("python -m ceasefire.page.article.answers", 240, answers.renew)
    if ask_estimates.why_outdated():
        yield Step("python -m ceasefire.page.ask.estimates", 2700, ask_estimates.renew)
    if talks_answers.why_outdated():
        yield Step("python -m ceasefire.page.ask.talks_answers", 900, talks_answers.renew)
    if dashboard.why_outdated():
        yield Step("python -m ceasefire.page.dashboard.precomputed", 500, dashboard.renew)
    if exercise.why_outdated():
        yield Step("python -m ceasefire.game.exercise.precomputed", 1500, exercise.renew)
    for name in unmade(results):
        if name not in STUDIES and (names is None or name in names):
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
        print("All results are current, so nothing needs to be simulated.", file=sys.stderr)
        return
    workers = workers or processors()
    planned, taken = PRIOR_SECONDS, PRIOR_SECONDS * slowness(usual) / workers
    left = sum(step.seconds for step in todo)
    for number, step in enumerate(todo, start=1):
        rest = format_duration(left * taken / planned)
        print(f"\n{number} of {len(todo)}, about {rest} left: {step.command}", file=sys.stderr, flush=True)
        begun = time.monotonic()
        step.do()
        taken += time.monotonic() - begun
        planned += step.seconds
        left -= step.seconds
