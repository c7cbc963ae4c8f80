"""Recorded predictions of how violations will change during a future cease-fire.

Measures are relative to days 1 to 14, because the model does not simulate the open war that precedes the cease-fire.
A comparison with event data only reads the recorded ranges, so later changes to the model cannot affect the test.
"""

from __future__ import annotations

import hashlib
import json
import math
from collections.abc import Iterable, Mapping, Sequence
from datetime import date, timedelta
from pathlib import Path
from typing import Any, NamedTuple

import numpy as np
import pandas as pd

from analysis.evidence.comparison import central_range
from analysis.evidence.events import Events, with_notes
from analysis.evidence.measures import FIRST_DAYS, WEEK, Tally, effective_places, longest_quiet
from analysis.evidence.simulated_events import written
from environment.engine.compiled_scenario import RUSSIA
from environment.engine.sources import rules_digest
from environment.errors import BadInput
from environment.frameworks.names import PLAN
from environment.log import Event
from environment.rules.draws import DAY
from environment.support.formatting import listed
from experiments.compiled import run
from experiments.settings.scenario import resolve
from experiments.versioning.identity import SEMANTICS

FILE = Path(__file__).with_name("prediction.json")
REGISTERED = {7: FILE, 9: FILE.with_name("prediction-9.json"), 10: FILE.with_name("prediction-10.json")}
"""The files of the recorded predictions by model version. They are never edited or replaced."""
LATEST = REGISTERED[max(REGISTERED)]
LOOKS = (21, 90)
"""Days on which the prediction is evaluated. A cease-fire signed in bad faith seldom lasts until the second."""
FRAMEWORKS = {"observe-only": "monitoring only", PLAN: "the plan"}
INTENTS = {"taken hold": 0.0, "not meant": 1.0}
"""The value of ``truce.unmeant`` for signing in good faith and in bad faith, keyed as in the prediction files."""
SIZES = (30, 100, 300)
"""Numbers of violations recorded in days 1 to 14 for which ranges are given; sparser data need wider ranges."""
RELAPSE_MULTIPLE, QUIET = 2.0, 0.5
"""Multiples of the level in days 1 to 14 that define the return of violence and a quiet day."""
FINDINGS, LEAST = 5, 40
"""Minimum numbers of attributed breaches needed for a share, and of simulated cease-fires needed for a range."""
MEASURES = {
    "level": "level: violations per day, as a multiple of the baseline",
    "return": "return of violence: the day on which the seven-day mean first reaches twice the baseline",
    "places": "spread: the effective number of places with violations, as a multiple of that in days 1 to 14",
    "quiet": "longest quiet spell: the most consecutive days at or below half the baseline",
    "accused": "attributed to Russia: the share of attributed breaches for which monitors name Russia",
}
NEVER = 999.0
"""Placeholder for the day on which violence returns, if it has not returned by the evaluation day."""

type Prediction = dict[str, Any]


def changes(tally: Tally, accused: Sequence[bool]) -> dict[str, float]:
    """Return the prediction's measures for one cease-fire's counts of violations; NaN where data are lacking.

    Parameters
    ----------
    accused
        For each breach attributed from day 15 on, whether it was attributed to Russia.
    """
    daily = tally.daily()[1]
    first, later = daily[:FIRST_DAYS].mean(), daily[FIRST_DAYS:]
    found = dict.fromkeys(MEASURES, math.nan)
    if len(accused) >= FINDINGS:
        found["accused"] = float(np.mean(accused))
    if first > 0:
        above = np.flatnonzero(
            np.convolve(later, np.ones(WEEK), "valid") >= RELAPSE_MULTIPLE * WEEK * first - 1e-9
        )
        early = (tally.day >= 0) & (tally.day < FIRST_DAYS)
        found |= {
            "level": float(later.mean() / first),
            "return": float(FIRST_DAYS + WEEK + above[0]) if len(above) else NEVER,
            "places": effective_places(tally, tally.day >= FIRST_DAYS) / effective_places(tally, early),
            "quiet": longest_quiet(later, QUIET * first),
        }
    return found


class Task(NamedTuple):
    """A batch of runs with one framework, one intent at signing and one posterior draw."""

    framework: str
    intent: str
    draw: Mapping[str, float]
    seed: int
    replications: range


def tasks(draws: Sequence[Mapping[str, float]], each: int, seed: int) -> list[Task]:
    """Return batches of `each` runs for every posterior draw, framework and intent, on common random numbers."""
    return [
        Task(framework, intent, draw, seed, range(number * each, (number + 1) * each))
        for number, draw in enumerate(draws)
        for framework in FRAMEWORKS
        for intent in INTENTS
    ]


def measured(task: Task) -> list[dict[str, Any]]:
    """Simulate a batch and return the measures for each run, evaluation day reached and size of data source."""
    settings = {**task.draw, "truce.unmeant": INTENTS[task.intent]}
    scenario, rows = resolve(task.framework, settings=settings, days=max(LOOKS) + 1), []
    for replication in task.replications:
        log, outcomes = run(scenario, task.seed, replication)
        rng = np.random.default_rng([task.seed, replication])
        for look in (look for look in LOOKS if float(outcomes["days_survived"]) > look):
            so_far = [row for row in log if row.time <= look * DAY]
            tally = Tally(*written(so_far, scenario, look, rng), 0, look)
            found = (row for row in so_far if row.event == Event.VERIFIED and row.time >= FIRST_DAYS * DAY)
            accused = [row.actor == RUSSIA for row in found]
            early = max(1.0, float(tally.daily()[1][:FIRST_DAYS].sum()))
            about = {"framework": task.framework, "intent": task.intent, "look": look}
            for size in SIZES:
                noted = tally.thinned(min(1.0, size / early), rng)
                rows.append(about | {"size": size} | changes(noted, accused))
    return rows


def predict(rows: Iterable[Mapping[str, Any]], runs: int, draws: int, seed: int, day: date) -> Prediction:
    """Return a prediction record: the ranges of the simulated measures, with date, model version and checksum."""
    table = pd.DataFrame([*rows], columns=["framework", "intent", "look", "size", *MEASURES])
    cases = []
    for look, size in ((look, size) for look in LOOKS for size in SIZES):
        alike = table[(table["look"] == look) & (table["size"] == size)]
        for intent, framework in ((intent, framework) for intent in INTENTS for framework in FRAMEWORKS):
            same = alike[alike["intent"] == intent]
            own, other = same[same["framework"] == framework], same[same["framework"] != framework]
            ranges = {name: found for name in MEASURES if (found := _range(own[name], len(own)))}
            about = {"framework": framework, "intent": intent, "look": look, "size": size, "lasted": len(own)}
            outside = {"own_outside": _outside(own, ranges), "other_outside": _outside(other, ranges)}
            cases.append(about | {"ranges": ranges} | outside)
    made = {"date": str(day), "semantics": SEMANTICS, "rules": rules_digest()}
    made_of = made | {"runs": runs, "draws": draws, "seed": seed, "cases": cases}
    return made_of | {"digest": digest(made_of)}


def _range(values: pd.Series[float], lasted: int) -> list[float]:
    """Return the 2.5th, 50th and 97.5th percentiles, rounded outwards; empty if too few runs have a value."""
    known = np.asarray(values.dropna(), np.float64)
    if len(known) < max(LEAST, lasted / 4):
        return []
    low, median, high = central_range(known)
    return [math.floor(100 * low) / 100, round(median, 2), math.ceil(100 * high) / 100]


def _outside(runs: pd.DataFrame, ranges: Mapping[str, Sequence[float]]) -> float | None:
    """Return the share of cease-fires with at least one measure outside its range, or None if there are too few."""
    if len(runs) < LEAST or not ranges:
        return None
    misses = [(runs[name] < low) | (runs[name] > high) for name, (low, _, high) in ranges.items()]
    return round(float(np.any(misses, axis=0).mean()), 3)


def digest(prediction: Mapping[str, Any]) -> str:
    """Return the SHA-256 checksum of a prediction's content, excluding its own ``digest`` field."""
    said = {key: value for key, value in prediction.items() if key != "digest"}
    return hashlib.sha256(json.dumps(said, sort_keys=True).encode()).hexdigest()


def stored(path: Path = LATEST) -> Prediction:
    """Read a prediction file, by default the latest recorded one, and verify its checksum.

    Raises
    ------
    BadInput
        If the file is not a prediction or has been edited.
    """
    try:
        prediction: Prediction = json.loads(path.read_text("utf-8-sig"))
        if prediction["digest"] == digest(prediction):
            return prediction
    except (OSError, ValueError, KeyError, TypeError):
        pass
    versions = listed([*map(str, REGISTERED)], "or")
    allowed = (
        f"a model version ({versions}), or a file from `ceasefire predict --out` whose digest still matches"
    )
    raise BadInput("prediction", str(path), allowed)


def case_of(prediction: Prediction, framework: str, intent: str, look: int, size: int) -> dict[str, Any]:
    """Return the predicted ranges for one framework, intent at signing, evaluation day and size of data source."""
    wanted = {"framework": framework, "intent": intent, "look": look, "size": size}
    return next(case for case in prediction["cases"] if wanted.items() <= case.items())


class Observed(NamedTuple):
    """The measures of a real cease-fire, with the evaluation day (`look`) and source size whose ranges apply."""

    start: date
    look: int
    size: int
    measures: dict[str, float]
    days: int = 0  # number of days that the data cover

    def misses(self, case: Mapping[str, Any]) -> list[str] | None:
        """Return the names of the measures outside their predicted ranges, or None if none can be compared."""
        known = {name: ends for name, ends in case["ranges"].items() if not math.isnan(self.measures[name])}
        outside = [name for name, (low, _, high) in known.items() if not low <= self.measures[name] <= high]
        return outside if known else None


def observe(events: Events, start: date, end: date | None = None) -> Observed:
    """Return the prediction's measures for a real cease-fire from `start` to `end` (by default the data's last day).

    Raises
    ------
    BadInput
        If the counts are weekly, cover too few days, or have too few violations in the first two weeks.
    """
    if events.weekly:
        raise BadInput("events", "weekly counts", "a row for each day or event")
    last = end or events.last
    days = events.tally(start, last).after
    if days < LOOKS[0]:
        allowed = with_notes(f"at least {LOOKS[0]} days", events.notes)
        raise BadInput("events", f"{days} days from {start} to {last}", allowed)
    look = max(look for look in LOOKS if look <= days)
    tally = events.tally(start, start + timedelta(look - 1))
    early = int(tally.daily()[1][:FIRST_DAYS].sum())
    if early < SIZES[0]:
        allowed = with_notes(f"at least {SIZES[0]}, because these days are the baseline", events.notes)
        raise BadInput("events", f"{early} violations in the first {FIRST_DAYS} days", allowed)
    day = (events.table["day"] - pd.Timestamp(start)).dt.days
    named = events.table[(day >= FIRST_DAYS) & (day < look) & (events.table["accused"] >= 0)]
    accused = np.repeat(named["accused"].to_numpy() == RUSSIA, named["number"].to_numpy()).tolist()
    return Observed(start, look, max(size for size in SIZES if size <= early), changes(tally, accused), days)
