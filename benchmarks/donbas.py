"""Compare the model with five truces in Donbas, and write that section of the validation page.

``python -m benchmarks.events --export FILE --write`` stores the figures in ``donbas.json``, from which the section is
written. The export must be UCDP's Georeferenced Event Dataset for Ukraine (Uppsala University, CC BY 4.0).

The level of violence is compared with days 1 to 14, as in the recorded prediction of model version 10, and with days
15 to 28. For the second comparison, simulated violations are thinned to the number of events in those days.
"""

from __future__ import annotations

import json
import math
from collections.abc import Iterator, Mapping, Sequence
from datetime import date, timedelta
from pathlib import Path
from typing import Any

import numpy as np
from tabulate import tabulate

from analysis.evidence.comparison import FRAMEWORK, Comparison, central_range
from analysis.evidence.measures import Tally
from analysis.evidence.prediction import (
    AFTER_WIND_DOWN,
    FIRST_WEEKS,
    REGISTERED,
    SIZES,
    Baseline,
    case_of,
    changes,
    stored,
    thinned_to,
)
from analysis.evidence.prediction_text import GOOD_FAITH
from analysis.evidence.simulated_events import YEAR, written
from environment.rules.draws import DAY
from experiments.compiled import run, simulate_many
from experiments.settings.scenario import Scenario, resolve
from experiments.uncertainty.posterior import spaced_draws
from experiments.versioning.identity import CEASEFIRE_SEMANTICS

type Record = dict[str, Any]

FILE = Path(__file__).with_suffix(".json")
PROTOCOL, MINSK_II = "Minsk Protocol 2014", "Minsk II 2015"
MINSK = (PROTOCOL, MINSK_II)
TRUCES = {
    PROTOCOL: (date(2014, 9, 5), date(2014, 12, 31)),
    MINSK_II: (date(2015, 2, 15), date(2015, 8, 31)),
    "school truce 2017": (date(2017, 8, 25), date(2017, 10, 14)),
    "harvest truce 2018": (date(2018, 7, 1), date(2018, 8, 31)),
    "additional measures 2020": (date(2020, 7, 27), date(2020, 11, 30)),
}
"""First and last day compared for each truce, ending before it collapsed or the next one began."""
PROTOCOL_DAYS = 140
"""Upper bound on the duration of the Minsk Protocol, which collapsed in January 2015."""
MINSK_II_YEARS = 7
"""Time from Minsk II to the invasion of February 2022."""
EARLY_PREDICTION = 10
"""Model version of the last recorded prediction whose baseline is days 1 to 14."""
LAST_DAY = AFTER_WIND_DOWN.looks[-1]
DRAWS = 250

SECTION = """Five truces are compared with simulated cease-fires with monitoring only: the two Minsk agreements, and the three later truces for which monitors published a fall in violations.
The data count only events in which someone died, so the later truces have small counts and wide ranges.

{verdicts}

**Violence fell further after both Minsk agreements than in the model.** Both followed open war, whereas the model's pre-truce period has none. That does not explain the miss in 2020.

**The [recorded prediction of 28 December 2026](predictions/prediction-{version}.md) fails on both agreements**, because its baseline, days 1 to 14, includes the last days of open war.
In the next two weeks, fatal events fell by {falls[0]:.0%} and {falls[1]:.0%}, whereas the model's violations rise by a median of {rise:.0%}.
In hindsight, the misses disappear if the baseline starts on day {starts[0]} and on day {starts[1]}, respectively.
Two fairer tests, a later baseline and the duration, were declared after the first miss:

{tests}

Brackets give the model's 95% range. Both agreements pass the fairer tests, but these are weak and not blind. Days 15 to 28 have only {events[0]} and {events[1]} events,
Minsk II was violated from its first day, and the model was calibrated to monitors' counts from its later years. The [prediction of 4 January 2027](predictions/prediction.md) uses the later baseline.

**The model cannot test whether Minsk failed for lack of enforcement**, because it assumes that enforcement deters.

These results are for model version {semantics}, from `python -m benchmarks.events --export FILE --write`, which also prints each [measure](../how-to/event-data.md#measures).
Data: Georeferenced Event Dataset, [Uppsala Conflict Data Program](https://ucdp.uu.se), Uppsala University, CC BY 4.0."""  # noqa: E501


def measure(comparisons: Mapping[str, Comparison], runs: int, seed: int = 1) -> Record:
    """Return the verdict on each truce, the daily events of the Minsk agreements, and the model's figures."""
    truces = {
        name: {"events_before": round(float(each.tally.daily()[0].mean()), 3), "finding": each.finding}
        for name, each in comparisons.items()
    }
    daily = {name: _daily_events(comparisons[name]) for name in MINSK}
    model = model_figures([baseline_events(daily[name], AFTER_WIND_DOWN) for name in MINSK], runs, seed)
    return {"semantics": CEASEFIRE_SEMANTICS, "truces": truces, "daily": daily, "model": model}


def _daily_events(comparison: Comparison) -> list[int]:
    tally = comparison.events.tally(comparison.start, comparison.start + timedelta(LAST_DAY - 1))
    return [int(count) for count in tally.daily()[1]]


def model_figures(sizes: Sequence[int], runs: int, seed: int) -> Record:
    """Simulate about `runs` cease-fires with monitoring only over the posterior, and return the model's figures.

    ``rise`` is the median change from days 1 to 14 to days 15 to 28, and ``levels`` has the 95% range of the later
    level for each of the `sizes` of its baseline. Both describe cease-fires that are in force on the last day compared.
    ``ended_early`` and ``lasted_long`` are the shares of runs as short as the Minsk Protocol and as long as Minsk II.
    """
    draws = spaced_draws(min(DRAWS, runs))
    each, horizon = runs // len(draws), MINSK_II_YEARS * YEAR
    rng = np.random.default_rng(seed)
    days, tallies = [], []
    for number, draw in enumerate(draws):
        replications = range(number * each, (number + 1) * each)
        outcomes = simulate_many(resolve(FRAMEWORK, settings=draw, days=horizon), seed, replications)
        days += [*outcomes["days_survived"]]
        tallies += _tallies(resolve(FRAMEWORK, settings=draw, days=LAST_DAY + 1), seed, replications, rng)
    return {
        "runs": len(days),
        "seed": seed,
        "rise": round(float(np.median([early_change(tally.daily()[1].tolist()) for tally in tallies])), 3),
        "levels": [_level_range(tallies, size, rng) for size in sizes],
        "ended_early": float(np.mean(np.array(days) < PROTOCOL_DAYS)),
        "lasted_long": float(np.mean(np.array(days) >= horizon)),
    }


def _tallies(scenario: Scenario, seed: int, replications: range, rng: np.random.Generator) -> Iterator[Tally]:
    """Yield the recorded violations of each run that is still in force on the last day compared."""
    for replication in replications:
        log, outcomes = run(scenario, seed, replication)
        if float(outcomes["days_survived"]) > LAST_DAY:
            so_far = [row for row in log if row.time <= LAST_DAY * DAY]
            yield Tally(*written(so_far, scenario, LAST_DAY, rng), 0, LAST_DAY)


def _level_range(tallies: Sequence[Tally], size: int, rng: np.random.Generator) -> list[float]:
    thinned = (thinned_to(size, tally, AFTER_WIND_DOWN, rng) for tally in tallies)
    levels = np.array([changes(tally, [], AFTER_WIND_DOWN)["level"] for tally in thinned])
    low, _, high = central_range(levels[~np.isnan(levels)])
    return [math.floor(100 * low) / 100, math.ceil(100 * high) / 100]


def baseline_events(daily: Sequence[int], baseline: Baseline) -> int:
    """Return the number of events in a baseline."""
    return sum(daily[baseline.first - 1 : baseline.last])


def early_change(daily: Sequence[int]) -> float:
    """Return the relative change in events from days 1 to 14 to days 15 to 28."""
    return baseline_events(daily, AFTER_WIND_DOWN) / baseline_events(daily, FIRST_WEEKS) - 1


def level(daily: Sequence[int], baseline: Baseline) -> float:
    """Return the mean daily events from the end of a baseline to its last evaluation day, as a multiple of it."""
    later = daily[baseline.last : baseline.looks[-1]]
    return float(np.mean(later) / np.mean(daily[baseline.first - 1 : baseline.last]))


def predicted_range(daily: Sequence[int]) -> list[float]:
    """Return the 95% range of the level by `EARLY_PREDICTION`, for a source as sparse as these daily events."""
    size = max(size for size in SIZES if size <= baseline_events(daily, FIRST_WEEKS))
    case = case_of(stored(REGISTERED[EARLY_PREDICTION]), FRAMEWORK, GOOD_FAITH, FIRST_WEEKS.looks[-1], size)
    low, _, high = case["ranges"]["level"]
    return [low, high]


def first_fitting_start(daily: Sequence[int]) -> int:
    """Return the earliest start of `EARLY_PREDICTION`'s baseline at which the level is inside its range."""
    low, high = predicted_range(daily)
    starts = range(FIRST_WEEKS.first, FIRST_WEEKS.last + 1)
    return next(day for day in starts if low <= level(daily, Baseline(day, FIRST_WEEKS.last)) <= high)


def section(record: Record) -> str:
    """Format the figures as the text of the validation page's section."""
    daily = [record["daily"][name] for name in MINSK]
    verdicts = [
        (name, f"{each['events_before']:.1f}", each["finding"].removeprefix("This cease-fire lies "))
        for name, each in record["truces"].items()
    ]
    heads = ("truce", "fatal events a day before it", "verdict")
    return SECTION.format(
        verdicts=tabulate(verdicts, heads, "github", disable_numparse=True),
        version=EARLY_PREDICTION,
        falls=[-early_change(each) for each in daily],
        starts=[first_fitting_start(each) for each in daily],
        rise=record["model"]["rise"],
        tests=_tests_table(daily, record["model"]),
        events=[baseline_events(each, AFTER_WIND_DOWN) for each in daily],
        semantics=record["semantics"],
    )


def _tests_table(daily: Sequence[Sequence[int]], model: Record) -> str:
    rows = [
        _level_row("as predicted", FIRST_WEEKS, daily, [predicted_range(each) for each in daily]),
        _level_row("later baseline", AFTER_WIND_DOWN, daily, model["levels"]),
        [
            "duration",
            f"under {PROTOCOL_DAYS} days, like {model['ended_early']:.0%} of runs",
            f"{MINSK_II_YEARS} years, which {model['lasted_long']:.0%} of runs reach",
        ],
    ]
    return tabulate(rows, ("test", *MINSK), "github")


def _level_row(
    name: str, baseline: Baseline, daily: Sequence[Sequence[int]], ranges: Sequence[Sequence[float]]
) -> list[str]:
    cells = [f"{name}: daily events in days {baseline.last + 1} to {baseline.looks[-1]} over {baseline}"]
    for each, (low, high) in zip(daily, ranges, strict=True):
        observed = level(each, baseline)
        cell = f"{observed:.2f} ({low:.2f} to {high:.2f})"
        cells.append(cell if low <= observed <= high else f"{cell}, **a miss**")
    return cells


def save(record: Record) -> None:
    """Store the figures beside this module."""
    FILE.write_text(json.dumps(record) + "\n", "utf-8", newline="\n")
