"""Briefings whose runs are not stored: simulated in this process, or part of the package, for a page to show at once.

``python -m analysis.documents.briefing.shipped [FRAMEWORK ...]`` simulates and writes those of the package, all of them
without a name.
"""

from __future__ import annotations

import hashlib
import json
import math
import sys
from collections.abc import MutableMapping
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

import pandas as pd

from analysis.documents.briefing.answers import Briefing
from analysis.documents.briefing.cases import AGREED, CASE, RELIABLE, brief_study
from analysis.documents.briefing.measurements import (
    Assessment,
    Estimates,
    Measurements,
    estimates_of,
    known_draws,
    loopholes,
    posterior_draws,
    scenario_of,
)
from analysis.documents.numbers import round_significant
from analysis.estimates import Estimate
from analysis.likely import DRAWS
from environment import frameworks
from experiments.compiled import simulate_many
from experiments.design import OBSERVE_ONLY, Group
from experiments.identity import SEMANTICS
from experiments.journal import journal, write_whole
from experiments.scenario import Scenario
from experiments.study import DEFAULT_SEED, Study
from experiments.sweep import design_of
from experiments.workers import processors

FOLDER = Path(__file__).with_name("data")
RUNS = 300
"""Cease-fires behind each case and type of violator."""


def simulate(study: Study, known: MutableMapping[str, Any] | None = None) -> Measurements:
    """Simulate a briefing; its numbers equal those of ``ceasefire brief`` with as many runs.

    Parameters
    ----------
    study
        From `analysis.documents.briefing.cases.brief_study`.
    known
        Runs that are not simulated again, as those with monitors alone that briefings share; filled.

    Errors
    ------
    BadInput
        For a party written in plain Python.
    RunFailed
        For a run that cannot be completed.
    """
    design = design_of(study)
    compared = [point for point in design.points if point.values[CASE] in (AGREED, *RELIABLE)]
    groups = [
        group for group in design.groups if not group.arm.startswith(OBSERVE_ONLY) or group.serves(compared)
    ]

    seed, known = DEFAULT_SEED if study.seed is None else study.seed, {} if known is None else known
    named = [(f"{group.recipe.digest} {seed} {study.runs}", group) for group in groups]
    missing = {name: group.scenario for name, group in named if name not in known}
    crew = ThreadPoolExecutor(processors(), "brief")  # the compiled engine releases Python's lock
    try:
        made = crew.map(lambda scenario: simulate_many(scenario, seed, range(study.runs)), missing.values())
        known.update(zip(missing, made, strict=True))
    finally:
        crew.shutdown(cancel_futures=True)

    def runs_of(name: str, group: Group) -> pd.DataFrame:
        about = {"arm": group.arm, "baseline": group.baseline, CASE: str(group.values.get(CASE, ""))}
        return pd.DataFrame({**about, "replication": range(study.runs), **known[name]})

    runs = pd.concat([runs_of(*each) for each in named], ignore_index=True)
    return Measurements(study, estimates_of(study, runs))


def load(name: str) -> Briefing | None:
    """The briefing on a shipped framework; None where this version of the model has none."""
    path = FOLDER / f"{name}.json"
    if name not in frameworks.shipped() or not path.is_file():
        return None
    data = json.loads(path.read_text("utf-8"))
    if data["semantics"] != SEMANTICS:
        return None
    estimates: Estimates = {}
    for violator, quantities in data["numbers"].items():
        for quantity, cases in quantities.items():
            for case, ends in cases.items():
                value, low, high = (math.nan if end is None else float(end) for end in ends)
                estimates[quantity, violator, case] = Estimate(value, low, high, math.nan)
    study = brief_study(name, {}, int(data["runs"]), int(data["seed"]))
    assessment = Assessment(known_draws(scenario_of(study)), data.get("loopholes"))
    return Briefing(Measurements(study, estimates), assessment)


def assessed(scenario: Scenario, draws: int = DRAWS) -> Assessment:
    """Best guesses and loopholes: known for shipped frameworks as agreed, else found now, in up to a minute.

    Parameters
    ----------
    draws
        Of the posterior, where they are not stored.
    """
    shipped = load(scenario.framework.name)
    same = shipped and shipped.scenario.digest() == scenario.digest()
    known = shipped.assessment.loopholes if shipped and same else None
    return Assessment(posterior_draws(scenario, draws), loopholes(scenario) if known is None else known)


def text_of(briefing: Briefing) -> str:
    """The numbers of a briefing as the text of its file."""
    measured = briefing.measured
    numbers: dict[str, dict[str, dict[str, list[float | None]]]] = {}
    for (quantity, violator, case), each in measured.estimates.items():
        ends = [
            None if math.isnan(end) else round_significant(end) for end in (each.value, each.low, each.high)
        ]
        numbers.setdefault(violator, {}).setdefault(quantity, {})[case] = ends
    data: dict[str, Any] = {
        "semantics": SEMANTICS,
        "scenarios": scenarios_digest(measured.study),
        "runs": measured.study.runs,
        "seed": measured.seed,
        "loopholes": briefing.assessment.loopholes,
        "numbers": numbers,
    }
    return json.dumps(data, separators=(",", ":")) + "\n"


def scenarios_digest(study: Study) -> str:
    """SHA-256 of every scenario of a study: another clause, parameter or case has another."""
    digests = "".join(group.scenario.digest() for group in design_of(study).groups)
    return hashlib.sha256(digests.encode()).hexdigest()


def stale() -> list[str]:
    """Shipped frameworks without numbers of this model: a clause, a parameter or a case may have changed too."""
    return [name for name in frameworks.shipped() if not _is_current(name)]


def _is_current(name: str) -> bool:
    briefing = load(name)
    if briefing is None or briefing.assessment.loopholes is None:
        return False
    data = json.loads((FOLDER / f"{name}.json").read_text("utf-8"))
    return bool(data["scenarios"] == scenarios_digest(briefing.measured.study))


def main(*names: str) -> None:
    """Simulate and write the numbers of these shipped frameworks, or of all; after a stop, finished runs are kept."""
    from experiments.warmup import warm

    warm()
    FOLDER.mkdir(exist_ok=True)
    with journal("briefings") as kept:
        for name in names or frameworks.shipped():
            study = brief_study(name, {}, RUNS, DEFAULT_SEED)
            briefing = Briefing(simulate(study, kept), Assessment(None, loopholes(scenario_of(study))))
            write_whole(FOLDER / f"{name}.json", text_of(briefing))
            print(FOLDER / f"{name}.json", flush=True)


if __name__ == "__main__":
    main(*sys.argv[1:])
