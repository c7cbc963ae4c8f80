"""``ceasefire design``: search for better frameworks, in text, JSON and files."""

from __future__ import annotations

import json
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import TYPE_CHECKING

from analysis.solvers.design.evaluation import ExactEvaluation, SimulatedEvaluation
from analysis.solvers.design.objectives import NAMES, Evaluations, parse_objectives
from commands.options import check_installed, check_out
from commands.stopping import stoppable
from commands.workers import shared
from environment.errors import BadInput
from environment.frameworks import TIER_KEYS
from environment.platforms import shell_join
from experiments.progress import stage
from experiments.warmup import warm

if TYPE_CHECKING:
    from analysis.solvers.design.pipeline import Question, SearchResult

LAW = "framework."


def design_command(
    budget: int,
    draws: int,
    runs: int,
    tiers: str | None,
    objectives: str | None,
    without: str | None,
    settings: Mapping[str, str],
    simulated: bool,
    scenario: str,
    out: str | None,
    workers: int | None,
    seed: int,
    form: str,
) -> None:
    """Search and print what was found; parameters as the options of ``ceasefire design``."""
    from analysis.solvers.design.pipeline import Question, search_frameworks
    from analysis.solvers.design.space import parse_excluded
    from experiments.scenario import resolve

    check_installed("the search of designs needs pymoo", "design", "pymoo")
    question = Question(
        parse_objectives(objectives),
        counts_of(tiers),
        budget,
        draws,
        seed,
        _parameters(settings),
        parse_excluded(without),
    )
    folder = check_out(out)
    resolve("multi-tier", scenario, question.fixed)  # what cannot be used is refused before the work
    evaluate: SimulatedEvaluation | ExactEvaluation
    with stoppable(lambda: "Nothing was evaluated yet; the same command starts again"):
        if simulated:
            evaluate = SimulatedEvaluation(runs, seed, scenario, question.fixed)
            warm()
            evaluate.check()
        else:
            evaluate = ExactEvaluation(question.fixed)
            evaluate.check(scenario)
    with shared("design", workers) as crew:
        result = search_frameworks(question, Evaluations(evaluate, crew.map), stage)
        if folder is not None:
            _write(folder, result, evaluate.describe(), again(question, evaluate.options()))
        if result.interrupted:
            there = f", those so far in {out}" if out else ""
            raise KeyboardInterrupt(
                f"{len(result.everyone)} frameworks had been evaluated and are kept{there}; the same command resumes"
            )
    _print(result, evaluate.describe(), form, out)


def counts_of(text: str | None) -> tuple[int, ...]:
    """Numbers of tiers out of ``3``, ``1-4`` or ``2,4``; empty where nothing is given."""

    if text is None:
        return ()
    counts: set[int] = set()
    for part in text.split(","):
        low, dash, high = part.strip().partition("-")
        ends = (low, high if dash else low)
        if not all(end.strip().isdecimal() and 1 <= int(end) <= len(TIER_KEYS) for end in ends):
            raise BadInput("--tiers", text, f"numbers from 1 to {len(TIER_KEYS)}, e.g. 3, 1-4 or 2,4")
        counts |= set(range(int(ends[0]), int(ends[1]) + 1))
    if not counts:
        raise BadInput("--tiers", text, "a range that runs upwards, e.g. 1-4")
    return tuple(sorted(counts))


def _parameters(settings: Mapping[str, str]) -> dict[str, str]:
    for key, value in settings.items():
        if key.startswith(LAW):
            raise BadInput(
                "--set", f"{key}={value}", "parameters of the scenario: clauses are what is searched"
            )
    return dict(settings)


def again(question: Question, options: Sequence[str]) -> str:
    """The command that finds the same framework.

    Parameters
    ----------
    question
        What was asked.
    options
        Those of the evaluation.
    """

    q = question
    words = ["ceasefire", "design", "--budget", str(q.budget), "--seed", str(q.seed)]
    if q.counts:
        words += ["--tiers", ",".join(map(str, q.counts))]
    if q.names != NAMES:
        words += ["--objectives", ",".join(q.names)]
    if q.without:
        words += ["--without", ",".join(q.without)]
    for key, value in q.fixed.items():
        words += ["--set", f"{key}={value}"]
    return shell_join([*words, *options])


def _write(folder: Path, result: SearchResult, evaluated: str, command: str) -> None:
    from analysis.documents.tables import write_copies
    from analysis.solvers.design import figure, files

    (folder / "figures").mkdir(parents=True, exist_ok=True)
    stopped = f", stopped during: {result.interrupted}" if result.interrupted else ""
    comment = f"Found by `{command}`{stopped}.\n{evaluated}"
    texts = {
        "front.csv": files.front_csv(result),
        "changes.csv": files.changes_csv(result),
        "design.json": json.dumps(files.summary(result, evaluated), indent=2, ensure_ascii=False) + "\n",
        "best.toml": files.framework_toml(result.proposed, comment),
    }
    for name, text in texts.items():
        (folder / name).write_text(text, encoding="utf-8", newline="\n")
    if result.interrupted:  # whoever pressed Ctrl-C does not wait for figures
        return
    for name, content in figure.draw(result, evaluated).items():
        (folder / "figures" / name).write_bytes(content)
    write_copies(folder / name for name in texts if name.endswith(".csv"))


def _print(result: SearchResult, evaluated: str, form: str, out: str | None) -> None:
    from analysis.solvers.design import files
    from analysis.solvers.design.design_text import as_text

    if form == "json":
        print(json.dumps(files.summary(result, evaluated), indent=2, ensure_ascii=False))
        return
    print(as_text(result, evaluated))
    print(
        f"\n{len(result.everyone)} frameworks evaluated, seed {result.question.seed}."
        + (f" Files in {out}." if out else "")
    )
