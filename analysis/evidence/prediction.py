"""Recorded predictions of how violations will change during a future cease-fire.

Measures are relative to two weeks of the cease-fire, because the model does not simulate the open war that precedes it.
A comparison with event data only reads the recorded ranges, so later changes to the model cannot affect the test.

To add a prediction, run ``ceasefire predict --out DIR``, list its file in `REGISTERED`, move the current page to
``prediction-N.md`` in ``docs/explanation/predictions/``, and write the output of ``ceasefire predict`` to
``prediction.md`` there.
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
from analysis.evidence.measures import WEEK, Floats, Tally, effective_places, longest_quiet
from analysis.evidence.simulated_events import written
from environment.engine.compiled_scenario import RUSSIA
from environment.engine.sources import rules_digest
from environment.errors import BadInput
from environment.frameworks.names import PLAN
from environment.log import Event
from environment.rules.draws import DAY
from environment.support.file_limits import DOCUMENT, read_json
from environment.support.formatting import listed
from experiments.compiled import run
from experiments.settings.scenario import resolve
from experiments.versioning.identity import SEMANTICS

FILE = Path(__file__).with_name("prediction.json")
REGISTERED = {
    7: FILE,
    9: FILE.with_name("prediction-9.json"),
    10: FILE.with_name("prediction-10.json"),
    13: FILE.with_name("prediction-13.json"),
}
"""The files of the recorded predictions by model version. They are never edited or replaced."""
LATEST = REGISTERED[max(REGISTERED)]
PERIODS = (7, 76)
"""Numbers of days after the baseline on which a prediction is evaluated."""
FRAMEWORKS = {"observe-only": "monitoring only", PLAN: "the plan"}
INTENTS = {"taken hold": 0.0, "not meant": 1.0}
"""The value of ``truce.unmeant`` for signing in good faith and in bad faith, keyed as in the prediction files."""
SIZES = (30, 100, 300)
"""Numbers of violations recorded in the baseline for which ranges are given; sparser data need wider ranges."""
RELAPSE_MULTIPLE, QUIET = 2.0, 0.5
"""Multiples of the baseline that define the return of violence and a quiet day."""
FINDINGS, LEAST = 5, 40
"""Minimum numbers of attributed breaches needed for a share, and of simulated cease-fires needed for a range."""
MEASURES = {
    "level": "level: violations per day, as a multiple of the baseline",
    "return": "return of violence: the day on which the seven-day mean first reaches twice the baseline",
    "places": "spread: the effective number of places with violations, as a multiple of that in {baseline}",
    "quiet": "longest quiet spell: the most consecutive days at or below half the baseline",
    "accused": "attributed to Russia: the share of attributed breaches for which monitors name Russia",
}
NEVER = 999.0
"""Placeholder for the day on which violence returns, if it has not returned by the evaluation day."""

type Prediction = dict[str, Any]


class Baseline(NamedTuple):
    """The first and last day to which a prediction's measures are relative; the cease-fire starts on day 1."""

    first: int
    last: int

    def __str__(self) -> str:
        return f"days {self.first} to {self.last}"

    @property
    def looks(self) -> list[int]:
        """The days on which the prediction is evaluated."""
        return [self.last + days for days in PERIODS]

    def counts(self, tally: Tally) -> Floats:
        """Return the number of violations on each day of the baseline."""
        return tally.daily()[1][self.first - 1 : self.last]


FIRST_WEEKS = Baseline(1, 14)
"""The baseline of predictions whose files name none."""
AFTER_WIND_DOWN = Baseline(15, 28)
"""The baseline of new predictions. It omits the first days, in which open war winds down."""


def baseline_of(prediction: Prediction) -> Baseline:
    """Return the baseline of a prediction."""
    return Baseline(*prediction.get("baseline", FIRST_WEEKS))


def changes(tally: Tally, accused: Sequence[bool], baseline: Baseline = FIRST_WEEKS) -> dict[str, float]:
    """Return the prediction's measures for one cease-fire's counts of violations; NaN where data are lacking.

    Parameters
    ----------
    accused
        For each breach attributed after the baseline, whether it was attributed to Russia.
    """
    first, later = baseline.counts(tally).mean(), tally.daily()[1][baseline.last :]
    found = dict.fromkeys(MEASURES, math.nan)
    if len(accused) >= FINDINGS:
        found["accused"] = float(np.mean(accused))
    if first > 0:
        above = np.flatnonzero(
            np.convolve(later, np.ones(WEEK), "valid") >= RELAPSE_MULTIPLE * WEEK * first - 1e-9
        )
        early = (tally.day >= baseline.first - 1) & (tally.day < baseline.last)
        found |= {
            "level": float(later.mean() / first),
            "return": float(baseline.last + WEEK + above[0]) if len(above) else NEVER,
            "places": effective_places(tally, tally.day >= baseline.last) / effective_places(tally, early),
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
    baseline: Baseline = FIRST_WEEKS


def tasks(
    draws: Sequence[Mapping[str, float]], each: int, seed: int, baseline: Baseline = FIRST_WEEKS
) -> list[Task]:
    """Return batches of `each` runs for every posterior draw, framework and intent, on common random numbers."""
    return [
        Task(framework, intent, draw, seed, range(number * each, (number + 1) * each), baseline)
        for number, draw in enumerate(draws)
        for framework in FRAMEWORKS
        for intent in INTENTS
    ]


def measured(task: Task) -> list[dict[str, Any]]:
    """Simulate a batch and return the measures for each run, evaluation day reached and size of data source."""
    settings = {**task.draw, "truce.unmeant": INTENTS[task.intent]}
    baseline, rows = task.baseline, []
    scenario = resolve(task.framework, settings=settings, days=max(baseline.looks) + 1)
    for replication in task.replications:
        log, outcomes = run(scenario, task.seed, replication)
        rng = np.random.default_rng([task.seed, replication])
        for look in (look for look in baseline.looks if float(outcomes["days_survived"]) > look):
            so_far = [row for row in log if row.time <= look * DAY]
            tally = Tally(*written(so_far, scenario, look, rng), 0, look)
            found = (row for row in so_far if row.event == Event.VERIFIED and row.time >= baseline.last * DAY)
            accused = [row.actor == RUSSIA for row in found]
            about = {"framework": task.framework, "intent": task.intent, "look": look}
            for size in SIZES:
                noted = thinned_to(size, tally, baseline, rng)
                rows.append(about | {"size": size} | changes(noted, accused, baseline))
    return rows


def thinned_to(size: int, tally: Tally, baseline: Baseline, rng: np.random.Generator) -> Tally:
    """Return a random subsample of violations, as from a source that records about `size` in the baseline."""
    recorded = max(1.0, float(baseline.counts(tally).sum()))
    return tally.thinned(min(1.0, size / recorded), rng)


def predict(
    rows: Iterable[Mapping[str, Any]],
    runs: int,
    draws: int,
    seed: int,
    day: date,
    baseline: Baseline = FIRST_WEEKS,
) -> Prediction:
    """Return a prediction record: the ranges of the simulated measures, with date, model version and checksum."""
    table = pd.DataFrame([*rows], columns=["framework", "intent", "look", "size", *MEASURES])
    cases = []
    for look, size in ((look, size) for look in baseline.looks for size in SIZES):
        alike = table[(table["look"] == look) & (table["size"] == size)]
        for intent, framework in ((intent, framework) for intent in INTENTS for framework in FRAMEWORKS):
            same = alike[alike["intent"] == intent]
            own, other = same[same["framework"] == framework], same[same["framework"] != framework]
            ranges = {name: found for name in MEASURES if (found := _range(own[name], len(own)))}
            about = {"framework": framework, "intent": intent, "look": look, "size": size, "lasted": len(own)}
            outside = {"own_outside": _outside(own, ranges), "other_outside": _outside(other, ranges)}
            cases.append(about | {"ranges": ranges} | outside)
    made = {"date": str(day), "semantics": SEMANTICS, "rules": rules_digest()}
    made_of = made | {"runs": runs, "draws": draws, "seed": seed, "baseline": [*baseline], "cases": cases}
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
        prediction: Prediction = read_json(path, DOCUMENT)
        if prediction["digest"] == digest(prediction):
            return prediction
    except BadInput:
        raise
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


def observe(
    events: Events, start: date, end: date | None = None, baseline: Baseline = FIRST_WEEKS
) -> Observed:
    """Return the prediction's measures for a real cease-fire from `start` to `end` (by default the data's last day).

    Raises
    ------
    BadInput
        If the counts are weekly, cover too few days, or have too few violations in the baseline.
    """
    if events.weekly:
        raise BadInput("events", "weekly counts", "a row for each day or event")
    last = end or events.last
    days = events.tally(start, last).after
    if days < baseline.looks[0]:
        allowed = with_notes(f"at least {baseline.looks[0]} days", events.notes)
        raise BadInput("events", f"{days} days from {start} to {last}", allowed)
    look = max(look for look in baseline.looks if look <= days)
    tally = events.tally(start, start + timedelta(look - 1))
    early = int(baseline.counts(tally).sum())
    if early < SIZES[0]:
        allowed = with_notes(f"at least {SIZES[0]}, because these days are the baseline", events.notes)
        raise BadInput("events", f"{early} violations in {baseline}", allowed)
    day = (events.table["day"] - pd.Timestamp(start)).dt.days
    named = events.table[(day >= baseline.last) & (day < look) & (events.table["accused"] >= 0)]
    accused = np.repeat(named["accused"].to_numpy() == RUSSIA, named["number"].to_numpy()).tolist()
    size = max(size for size in SIZES if size <= early)
    return Observed(start, look, size, changes(tally, accused, baseline), days)


class Trial(NamedTuple):
    """A prediction with a real cease-fire's measures, which are None if the data cannot test it."""

    prediction: Prediction
    observed: Observed | None


def trials(predictions: Sequence[Prediction], events: Events, start: date, end: date | None) -> list[Trial]:
    """Measure a real cease-fire against the baseline of each prediction.

    Raises
    ------
    BadInput
        If the data can test none of the predictions. It gives the reason for the first.
    """
    found, errors = [], []
    for prediction in predictions:
        try:
            observed = observe(events, start, end, baseline_of(prediction))
        except BadInput as error:
            observed = None
            errors.append(error)
        found.append(Trial(prediction, observed))
    if len(errors) == len(found):
        raise errors[0]
    return found
