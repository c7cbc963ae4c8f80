"""A test before the fact: how violations change within a cease-fire, stored once and compared with events later.

Days 1 to 14 are the yardstick, since open war came before and the model has none. A comparison reads the stored ranges
and simulates nothing, so no later change of the model can move the test.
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
from analysis.evidence.measures import FIRST_DAYS, WEEK, Tally, effective_places, longest_quiet, written
from environment.compiled_scenario import RUSSIA
from environment.errors import BadInput
from environment.log import Event
from environment.rules.draws import DAY
from environment.sources import rules_digest
from experiments.compiled import run
from experiments.identity import SEMANTICS
from experiments.scenario import resolve

FILE = Path(__file__).with_name("prediction.json")
LOOKS = (21, 90)
"""Days on which a cease-fire is looked at. One that was not meant seldom lasts to the second."""
FRAMEWORKS = {"observe-only": "monitors alone", "multi-tier": "the plan"}
INTENTS = {"taken hold": 0.0, "not meant": 1.0}
"""Values of ``truce.unmeant``."""
SIZES = (30, 100, 300)
"""Violations that a source may note in days 1 to 14: the fewer, the more chance moves every ratio."""
RETURNED, QUIET = 2.0, 0.5
"""Times the level of days 1 to 14 at which violence has returned, and up to which a day is quiet."""
FINDINGS, LEAST = 5, 40
"""Attributed breaches that make a share, and simulated cease-fires that make a range."""
MEASURES = {
    "level": "level: violations a day, times those of days 1 to 14",
    "return": "return: first day on which a week has twice that level",
    "places": "spread: effective number of places, times that of days 1 to 14",
    "quiet": "longest quiet: days in a row at half that level or less",
    "accused": "who is accused: share of attributed breaches that name Russia",
}
NEVER = 999.0
"""Stands for a return that has not come by the day looked at."""

type Prediction = dict[str, Any]


def changes(tally: Tally, accused: Sequence[bool]) -> dict[str, float]:
    """`MEASURES` of a tally that begins with the cease-fire; nan for what it does not say.

    Parameters
    ----------
    accused
        For each breach that was attributed from day 15 on: whether to Russia.
    """
    daily = tally.daily()[1]
    first, later = daily[:FIRST_DAYS].mean(), daily[FIRST_DAYS:]
    found = dict.fromkeys(MEASURES, math.nan)
    if len(accused) >= FINDINGS:
        found["accused"] = float(np.mean(accused))
    if first > 0:
        above = np.flatnonzero(np.convolve(later, np.ones(WEEK), "valid") >= RETURNED * WEEK * first - 1e-9)
        early = (tally.day >= 0) & (tally.day < FIRST_DAYS)
        found |= {
            "level": float(later.mean() / first),
            "return": float(FIRST_DAYS + WEEK + above[0]) if len(above) else NEVER,
            "places": effective_places(tally, tally.day >= FIRST_DAYS) / effective_places(tally, early),
            "quiet": longest_quiet(later, QUIET * first),
        }
    return found


# -- predicting ------------------------------------------------------------------------------------


class Task(NamedTuple):
    """Cease-fires of one arrangement at one draw of the posterior."""

    framework: str
    intent: str
    draw: Mapping[str, float]
    seed: int
    replications: range


def tasks(draws: Sequence[Mapping[str, float]], each: int, seed: int) -> list[Task]:
    """`each` cease-fires at every draw, with the same random numbers under every arrangement."""
    return [
        Task(framework, intent, draw, seed, range(number * each, (number + 1) * each))
        for number, draw in enumerate(draws)
        for framework in FRAMEWORKS
        for intent in INTENTS
    ]


def measured(task: Task) -> list[dict[str, Any]]:
    """A row for each cease-fire, each look that it lives to see, and each size of a source."""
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
    """The ranges of `measured` rows, with when and by which model they were made."""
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
    """The central range, rounded outwards; none if most cease-fires do not show the measure."""
    known = np.asarray(values.dropna(), np.float64)
    if len(known) < max(LEAST, lasted / 4):
        return []
    low, median, high = central_range(known)
    return [math.floor(100 * low) / 100, round(median, 2), math.ceil(100 * high) / 100]


def _outside(runs: pd.DataFrame, ranges: Mapping[str, Sequence[float]]) -> float | None:
    """Share of cease-fires with a measure outside its range."""
    if len(runs) < LEAST or not ranges:
        return None
    misses = [(runs[name] < low) | (runs[name] > high) for name, (low, _, high) in ranges.items()]
    return round(float(np.any(misses, axis=0).mean()), 3)


def digest(prediction: Mapping[str, Any]) -> str:
    """SHA-256 of all that a prediction says."""
    said = {key: value for key, value in prediction.items() if key != "digest"}
    return hashlib.sha256(json.dumps(said, sort_keys=True).encode()).hexdigest()


def stored(path: Path = FILE) -> Prediction:
    """A prediction as it was written.

    Raises
    ------
    BadInput
        If the file is none, or was changed since.
    """
    try:
        prediction: Prediction = json.loads(path.read_text("utf-8-sig"))
        if prediction["digest"] == digest(prediction):
            return prediction
    except (OSError, ValueError, KeyError, TypeError):
        pass
    raise BadInput(
        "prediction", str(path), "a file as `ceasefire predict --out` wrote it, with its own digest"
    )


def case_of(prediction: Prediction, framework: str, intent: str, look: int, size: int) -> dict[str, Any]:
    """What is predicted for one arrangement."""
    wanted = {"framework": framework, "intent": intent, "look": look, "size": size}
    return next(case for case in prediction["cases"] if wanted.items() <= case.items())


# -- comparing -------------------------------------------------------------------------------------


class Observed(NamedTuple):
    """A real cease-fire on the last look that its data reach, and the size of source whose ranges hold for it."""

    start: date
    look: int
    size: int
    measures: dict[str, float]
    days: int = 0  # that the data cover

    def misses(self, case: Mapping[str, Any]) -> list[str] | None:
        """The measures that lie outside what was predicted; None if none can be compared."""
        known = {name: ends for name, ends in case["ranges"].items() if not math.isnan(self.measures[name])}
        outside = [name for name, (low, _, high) in known.items() if not low <= self.measures[name] <= high]
        return outside if known else None


def observe(events: Events, start: date, end: date | None = None) -> Observed:
    """Measure a real cease-fire up to `end`, the last day on which it was in force; by default that of the data.

    Raises
    ------
    BadInput
        For weekly counts, too few days, or too few violations in the first two weeks.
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
        allowed = with_notes(f"at least {SIZES[0]}, since every measure is relative to them", events.notes)
        raise BadInput("events", f"{early} violations in the first {FIRST_DAYS} days", allowed)
    day = (events.table["day"] - pd.Timestamp(start)).dt.days
    named = events.table[(day >= FIRST_DAYS) & (day < look) & (events.table["accused"] >= 0)]
    accused = np.repeat(named["accused"].to_numpy() == RUSSIA, named["number"].to_numpy()).tolist()
    return Observed(start, look, max(size for size in SIZES if size <= early), changes(tally, accused), days)
