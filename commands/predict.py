"""What ``ceasefire predict`` does: state the test before the fact, make a new one, or compare events with it."""

from __future__ import annotations

import json
from collections.abc import Sequence
from datetime import date
from pathlib import Path

from analysis.documents.prediction_text import comparison, page
from analysis.evidence.comparison import date_of
from analysis.evidence.event_files import read_events_file
from analysis.evidence.events import interpret_events
from analysis.evidence.prediction import FILE, measured, observe, predict, stored, tasks
from commands.options import check_out
from commands.workers import shared
from environment.errors import BadInput
from environment.toml_files import user_path
from experiments.progress import counted
from experiments.sampling import spaced_draws
from experiments.warmup import warm

DRAWS, PAGE = 250, "prediction.md"


def predict_command(
    file: str | None,
    start: str | None,
    end: str | None,
    country: Sequence[str],
    made: str | None,
    out: str | None,
    runs: int,
    workers: int | None,
    seed: int,
) -> None:
    """Parameters as the options of ``ceasefire predict``."""
    if out is not None and (file or made):
        raise BadInput("--out", "--out with --events or --prediction", "one of them at a time")
    if file is None and (start or end or country):
        raise BadInput("--events", "nothing", "a file; --from, --to and --country need it")
    if folder := check_out(out):
        _make(folder, runs, workers, seed)
        return
    prediction = stored(user_path(made) if made else FILE)
    if file is None:
        print(page(prediction), end="")
        return
    if start is None:
        raise BadInput("--from", "nothing", "the first day of the cease-fire, e.g. --from 2027-03-01")
    first, last = date_of("first day", start), date_of("last day", end) if end else None
    events = interpret_events(read_events_file(file), first, country)
    notes = [f"{events.violations:,} violations from {events.first} to {events.last}", *events.notes]
    if last and last > events.last:
        notes.append("the days after the last event count as quiet")
    print(comparison(prediction, observe(events, first, last), notes))


def _make(folder: Path, runs: int, workers: int | None, seed: int) -> None:
    """Simulate a prediction of today. An earlier one is never replaced: it is the record."""
    if (folder / FILE.name).exists() or (folder / PAGE).exists():
        raise BadInput(
            "--out", str(folder), "a folder without a prediction, since one that was made must stay"
        )
    draws = spaced_draws(min(DRAWS, runs))
    each = runs // len(draws)
    todo = tasks(draws, each, seed)
    with shared("predict", workers) as crew:
        warm()
        groups = counted(crew.map(measured, todo, chunksize=4), len(todo), "predicting", "batch")
        rows = [row for group in groups for row in group]
    prediction = predict(rows, each * len(draws), len(draws), seed, date.today())
    folder.mkdir(parents=True, exist_ok=True)
    for name, text in ((FILE.name, json.dumps(prediction) + "\n"), (PAGE, page(prediction))):
        (folder / name).write_text(text, encoding="utf-8", newline="\n")
        print(folder / name)
