"""Simulate a recorded prediction, and measure a real cease-fire for comparison with it."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date

from analysis.evidence.comparison import date_of
from analysis.evidence.event_files import read_events_file
from analysis.evidence.events import interpret_events
from analysis.evidence.prediction import AFTER_WIND_DOWN, Prediction, Trial, measured, predict, tasks, trials
from experiments.running.pool import Workers, worker_map
from experiments.running.progress import counted
from experiments.running.warmup import warm
from experiments.uncertainty.posterior import spaced_draws

DRAWS = 250
BATCHES_AT_ONCE = 4


def simulate_prediction(runs: int, seed: int, workers: Workers = None) -> Prediction:
    """Simulate about `runs` cease-fires for each case over the posterior, and return their ranges, dated today."""
    draws = spaced_draws(min(DRAWS, runs))
    each = runs // len(draws)
    todo = tasks(draws, each, seed, AFTER_WIND_DOWN)
    with worker_map(workers, BATCHES_AT_ONCE) as mapped:
        warm()
        groups = counted(mapped(measured, todo), len(todo), "predicting", "batch")
        rows = [row for group in groups for row in group]
    return predict(rows, each * len(draws), len(draws), seed, date.today(), AFTER_WIND_DOWN)


def observe_file(
    file: str, start: str, end: str | None, country: Sequence[str], predictions: Sequence[Prediction]
) -> tuple[list[Trial], list[str]]:
    """Return each prediction with its measures of the cease-fire in a file, and notes on how the file was read."""
    first, last = date_of("first day", start), date_of("last day", end) if end else None
    events = interpret_events(read_events_file(file), first, country)
    notes = [f"{events.violations:,} violations from {events.first} to {events.last}", *events.notes]
    if last and last > events.last:
        notes.append("the days after the last event count as quiet")
    return trials(predictions, events, first, last), notes
