"""Processor seconds of each step of ``ceasefire findings --all`` in the checkout that Python is started in.

`benchmarks.renewal` runs this file in two checkouts, so it uses only what both have since commit 009cc38. It reads
names of steps from standard input, and prints the seconds and the simulated years of each. Runs are counted from the
designs, and a sample of them is timed.
"""

from __future__ import annotations  # noqa: I001 - ruff takes former module names for libraries

import json
import os
import pickle
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import replace
from importlib import import_module
from importlib.util import find_spec
from itertools import cycle
from pathlib import Path
from typing import Any, NamedTuple
from unittest.mock import patch

import numpy as np
import pandas as pd

from analysis.documents.briefing import cases, shipped
from analysis.documents.paper.plan import load_plan
from analysis.evidence import patterns, signs
from environment.frameworks import framework as frameworks
from environment import loop
from experiments import compiled, sampling
from experiments.design import build_design
from experiments.scenario import Scenario, resolve, without_response
from experiments.study import NESTED, SHIPPED, load_study, override
from experiments.sweep import design_of
from experiments.talks import engine
from experiments.talks.setting import resolve_talks
from experiments.talks.worth import Worth
from page.article import answers
from page.request import CeasefireRequest

SAMPLE, YEARS = 40, 16
"""Scenarios that are timed for a step, and years that are simulated of each."""
SET_UP = 5
"""Years that take about as long as preparing a scenario; it only weighs the sample."""
COURSES, WORTH_RUNS = 6, 4
"""Negotiations timed at each design point, and runs per package value."""
PLAN = load_plan()
CALIBRATED = find_spec("experiments.parameter_sets") is not None
"""Whether ordinary runs draw parameter sets. Before they did, the posterior had simulations of its own."""
likely: Any = None if CALIBRATED else import_module("analysis.likely")
THREE_ARMS = hasattr(likely, "three_arms")

type Cost = tuple[float, float]
"""Processor seconds and simulated years."""


class Work(NamedTuple):
    """A scenario, its number of runs, and the number of times that it must be set up."""

    scenario: Scenario
    runs: float
    prepared: float = 1
    calibrated: bool = False

    @property
    def years(self) -> float:
        """The simulated years if no cease-fire ends early."""
        return self.runs * float(self.scenario.values["scenario.days"]) / 365


def seconds(do: Callable[..., object], *arguments: Any) -> float:
    """Processor time of a call."""
    begun = time.process_time()
    do(*arguments)
    return time.process_time() - begun


def sampled(todo: Iterable[Work]) -> Cost:
    """Estimate the cost of a list of jobs from a systematic sample weighted by their size."""
    begun, every = time.process_time(), [*todo]
    designing = time.process_time() - begun
    sizes = np.array([each.years + SET_UP * each.prepared for each in every])
    places = np.searchsorted(sizes.cumsum(), (np.arange(SAMPLE) + 0.5) / SAMPLE * sizes.sum())
    rates = []
    for number, place in enumerate(places):
        work = every[place]
        scenario, count = (
            pickle.loads(pickle.dumps(work.scenario)),
            max(2, round(YEARS * work.runs / work.years)),
        )
        if work.calibrated:
            rates.append(_seconds_per_run(scenario, number, count) * work.runs / sizes[place])
            continue
        first, again = (seconds(compiled.packed, each) for each in (replace(scenario), scenario))
        call = seconds(loop.room, compiled.packed(scenario), compiled.AGENDA)
        own = seconds(compiled.results, scenario, 1, range(number * count, (number + 1) * count)) - call
        cost = first + call + (work.prepared - 1) * (again + call) + work.runs * own / count
        rates.append(cost / sizes[place])
    return designing + float(np.mean(rates) * sizes.sum()), sum(each.years for each in every)


def _seconds_per_run(scenario: Scenario, number: int, count: int) -> float:
    """Time whole blocks of calibrated runs, including the set-up of their parameter sets."""
    from experiments.parameter_sets import BLOCK, over_sets

    count = BLOCK * max(1, count // BLOCK)
    seconds(over_sets, compiled.simulate_many, scenario, 2, range(1))  # what is prepared only once a scenario
    return (
        seconds(over_sets, compiled.simulate_many, scenario, 1, range(number * count, (number + 1) * count))
        / count
    )


def commands() -> Cost:
    """Estimate the cost of starting commands and writing their outputs, from one tiny sweep."""
    before = os.times()
    with tempfile.TemporaryDirectory() as out:
        words = ["sweep", "paper/deadlines.toml", "--runs", "4", "--workers", "1", "--out", f"{out}/results"]
        subprocess.run([sys.executable, "ceasefire.py", *words], check=True, capture_output=True)
    took = sum(os.times()[2:4]) - sum(before[2:4])
    return took * (len(PLAN.studies) + len(PLAN.other_results)), 0


def studies() -> Cost:
    """Estimate the cost of the paper's studies."""

    def every() -> Iterator[Work]:
        for name, sweep in PLAN.studies.items():
            study = override(load_study(sweep.source), "benchmark", runs=sweep.runs)
            study = override(study, "benchmark", arms=NESTED) if name == "reliability" else study
            design = design_of(study)
            yield from (Work(group.scenario, sweep.runs, calibrated=CALIBRATED) for group in design.groups)
            if THREE_ARMS:
                yield from _without_partners([point.scenario for point in design.points], sweep.runs)

    return sampled(every())


def _without_partners(scenarios: Sequence[Scenario], runs: int) -> list[Work]:
    """Return the Ukraine-alone runs that earlier versions simulated outside a sweep's design."""
    from experiments.scenario import without_partners

    most = import_module("analysis.effects.study_tables").MOST_RUNS
    arms = {arm.digest(): arm for arm in map(without_partners, scenarios)}
    return [Work(arm, min(runs, most // len(arms))) for arm in arms.values()]


def drivers() -> Cost:
    """Estimate the cost of the Sobol' study from 1/32 of its design."""
    with tempfile.TemporaryDirectory() as folder:
        file = Path(folder, "drivers.toml")
        file.write_text((SHIPPED / file.name).read_text("utf-8").replace("size = 128", "size = 4"), "utf-8")
        small = load_study(str(file))
    times, runs = load_study("drivers").size() / small.size(), PLAN.other_results["drivers"].runs
    took, years = sampled(
        Work(group.scenario, runs) for study in [small] for group in design_of(study).groups
    )
    return took * times, years * times


def sign_tests() -> Cost:
    """Estimate the cost of the directional tests, with the sample sizes in ``signs.csv`` if it was given."""
    most = PLAN.other_results["signs"].runs
    table = pd.read_csv(sys.argv[1], keep_default_na=False).to_dict("records") if sys.argv[1:] else []
    rows, others = {(row["name"], row["violator"]): row for row in table}, cycle(table)

    def every() -> Iterator[Work]:
        found: dict[tuple[str, int], Work] = {}
        for sign in signs.signs():
            for violator in sign.violators():
                row = rows.get((sign.name, violator)) or next(others, {"pairs": most, "verdict": ""})
                confirmed = row["verdict"] == signs.WRONG or row["pairs"] > most
                # By first replication. The screening before a confirmation is not recorded, and counts in full.
                for first, runs in {0: most, most if confirmed else 0: row["pairs"]}.items():
                    rounds = 1 + np.log2(runs / (first or signs.FIRST_LOOK)) if table else 1
                    for scenario in sign.scenarios(violator):
                        key = scenario.digest(), first
                        if key not in found or found[key].runs < runs:
                            found[key] = Work(scenario, runs, max(1, rounds))
        yield from found.values()

    return sampled(every())


def validation() -> Cost:
    """Estimate the cost of validation from 1/30 of its default runs and two reduced posterior draws."""
    runs, draws = PLAN.other_results["validation"].runs, sampling.draws()

    def default_point() -> None:
        from commands.validate import case_tasks  # type: ignore[attr-defined]

        for name, group in (patterns.tasks(runs // 30, 1) | case_tasks(draws, runs // 30, 1)).items():
            years.append(sum(Work(task[0], 30).years for task in group))
            if hasattr(patterns, "record_set"):
                patterns.record_set((name, group))
            else:
                [*map(patterns.record_run, group)]

    from commands.validate import PATTERN_DRAWS  # type: ignore[attr-defined]

    years = [PATTERN_DRAWS * 3.0 * (runs // 10 + runs // 4)]
    took = 30 * seconds(default_point)
    first, later = (
        5 * seconds(patterns.estimate_at_draw, (at, runs // 50, runs // 20, 1)) for at in draws[:2]
    )
    return took + first + (PATTERN_DRAWS - 1) * later, sum(years)


def commitment() -> Cost:
    """Estimate the cost of the negotiation study, including uncached package values at the initial trust."""
    source = PLAN.other_results["commitment"].command.split()[2]
    study, full = load_study(source), int(resolve_talks().values["worth.runs"])
    small = study.model_copy(update={"settings": {**study.settings, "worth.runs": WORTH_RUNS}})
    took, worth, table = [], list[Work](), Worth._at

    def not_counted(*arguments: Any) -> Any:
        """Exclude the table of package values from the timing, since a design point builds it only once."""
        took.append(-seconds(table, *arguments))
        return table(*arguments)

    for number, group in enumerate(build_design(small, resolve_talks).groups):  # type: ignore[arg-type]
        setting: Any = group.scenario
        with patch.object(compiled, "results", wraps=compiled.results) as simulated:
            engine.prepare(setting).prior(1.0, 0.0)
        worth += [
            Work(call.args[0], full) for call in simulated.mock_calls if len(call.args[2]) == WORTH_RUNS
        ]
        with patch.object(Worth, "_at", not_counted):
            for course in range(number * COURSES, (number + 1) * COURSES):
                took.append(seconds(engine.simulate, setting, 1, course))
    more, years = sampled(worth)
    return more + sum(took) * PLAN.other_results["commitment"].runs / COURSES, years


def _drawn(scenarios: Iterable[Scenario], size: int) -> dict[str, Work]:
    """Return the distinct arms that are simulated over posterior draws for some scenarios."""
    if THREE_ARMS:
        arms = {likely.arm_name(arm): arm for each in scenarios for arm in likely.three_arms(each)}
    else:
        alone = vars(likely)["_alone"]
        both = ((each, alone(each)) if each.framework.tiers else (alone(each),) for each in scenarios)
        arms = {arm.digest(): arm for pair in both for arm in pair}
    return {name: Work(arm, size * likely.RUNS, size) for name, arm in arms.items()}


def draws() -> Cost:
    """Estimate the cost of the precomputed posterior draws, if the checkout has them."""
    if CALIBRATED:
        return 0, 0
    return sampled(_drawn(likely.cases().values(), likely.DRAWS).values())


def briefings() -> Cost:
    """Estimate the cost of the precomputed briefings, without the search for loopholes."""

    def every() -> Iterator[Work]:
        found = {}
        for name in frameworks.shipped():
            design = design_of(cases.brief_study(name, {}, shipped.RUNS, 1))
            compared = [
                at for at in design.points if at.values[cases.CASE] in (cases.AGREED, *cases.RELIABLE)
            ]
            cited = [g for g in design.groups if not g.arm.startswith("observe-only") or g.serves(compared)]
            if CALIBRATED:
                cited = list(import_module("api.precomputed_briefings").cited_groups(design))
            for group in cited:
                key = group.scenario.digest() if find_spec("experiments.journal") else (name, group.index)
                found[key] = Work(group.scenario, shipped.RUNS, calibrated=CALIBRATED)
        yield from found.values()

    return sampled(every())


def page() -> Cost:
    """Estimate the cost of the web app's precomputed answers, without its example runs."""
    if CALIBRATED:  # a tenth of the runs, whose years are not counted
        return 10 * seconds(answers.answers, answers.RUNS // 10), 0
    asked = [CeasefireRequest.parse(each).resolved for each in answers.questions().values()]
    tempted = [resolve(settings={"violator": kind}) for kind in answers.TEMPTED]
    if not THREE_ARMS:
        todo = [
            Work(arm, answers.RUNS) for each in (*asked, *tempted) for arm in (each, without_response(each))
        ]
        return sampled([*todo, *_drawn(asked[1:], vars(likely)["FEWER"]).values()])
    from page.article import grid

    placed, stored = [each.resolved for each in grid.positions().values()], _drawn(likely.cases().values(), 1)
    todo = [
        work for name, work in _drawn([*asked, *tempted, *placed], likely.DRAWS).items() if name not in stored
    ]
    todo += {
        arm.digest(): Work(arm, answers.RUNS) for each in asked for arm in likely.three_arms(each)
    }.values()
    for arm in (work.scenario for work in _drawn(placed, 1).values()):
        long = replace(arm, values={**arm.values, "scenario.days": float(grid.DAYS[-1])})  # type: ignore[attr-defined]
        todo.append(Work(long, likely.DRAWS * (1 if "violator" in arm.settings else 2), likely.DRAWS))
    lines = json.loads(Path("page/site/data/answers.json").read_text("utf-8"))["grid"]["versions"]
    stages = [runs for line in lines for runs in grid.STAGES if runs <= line["runs"]]
    return sampled([*todo, *(Work(arm, sum(stages), len(stages)) for arm in likely.three_arms(asked[0]))])


def packages() -> Cost:
    """Estimate the cost of the precomputed package values, if the checkout has them."""
    if not find_spec("experiments.talks.shipped"):
        return 0, 0
    from experiments.talks.shipped import TRUSTS

    worth, runs = engine.worth_of(resolve_talks()), int(resolve_talks().values["worth.runs"])
    every = (worth.scenario(code, trust) for code in worth.codes for trust in TRUSTS)
    return sampled(Work(each, runs if each.framework.tiers else runs / len(TRUSTS)) for each in every)


STEPS = {
    "commands": commands, "studies": studies, "validation": validation, "signs": sign_tests, "commitment": commitment,
    "drivers": drivers, "draws": draws, "briefings": briefings, "page": page, "packages": packages,
}  # fmt: skip

if __name__ == "__main__":
    compiled.simulate_many(resolve(), 1, range(1))  # loads the compiled code
    for line in sys.stdin:
        print(json.dumps(STEPS[line.strip()]()))
