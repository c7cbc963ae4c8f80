"""``ceasefire predict``: print a recorded prediction, make a new one, or compare event data with it."""

from __future__ import annotations

import json
from collections.abc import Sequence
from pathlib import Path

from analysis.evidence import prediction_text
from analysis.evidence.prediction import FILE, REGISTERED, Prediction, stored
from ceasefire.api.prediction import BATCHES_AT_ONCE, observe_file, simulate_prediction
from ceasefire.commands.options import check_out
from ceasefire.commands.resuming import resumable_map
from environment.errors import BadInput
from environment.support.user_files import user_path, write_files

PAGE_FILE = "prediction.md"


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
    """Print, make or test a prediction. The parameters are the options of ``ceasefire predict``."""
    if out is not None and (file or made):
        raise BadInput("--out", "--out with --events or --prediction", "one of them at a time")
    if file is None and (start or end or country):
        raise BadInput("--events", "nothing", "a file of events, which --from, --to and --country need")
    if folder := check_out(out, names=(FILE.name, PAGE_FILE)):
        _make(folder, runs, workers, seed)
        return
    predictions = _chosen(made)
    if file is None:
        print(prediction_text.page(predictions[-1], predictions[:-1]), end="")
        return
    if start is None:
        raise BadInput("--from", "nothing", "the first day of the cease-fire, e.g. --from 2027-03-01")
    print(prediction_text.report(*observe_file(file, start, end, country, predictions)))


def _chosen(choice: str | None) -> list[Prediction]:
    """Return the prediction that a model version or a path names; by default all built-in ones, oldest first."""
    built_in = {str(version): path for version, path in sorted(REGISTERED.items())}
    paths = [built_in.get(choice) or user_path(choice, "--prediction")] if choice else [*built_in.values()]
    return [stored(path) for path in paths]


def _make(folder: Path, runs: int, workers: int | None, seed: int) -> None:
    """Simulate a new prediction and write it into a folder, refusing to overwrite an existing one."""
    if (folder / FILE.name).exists() or (folder / PAGE_FILE).exists():
        raise BadInput(
            "--out", str(folder), "a folder without a prediction, because predictions are never overwritten"
        )
    with resumable_map("predict", workers, BATCHES_AT_ONCE) as parallel_map:
        prediction = simulate_prediction(runs, seed, parallel_map)
    files = {FILE.name: json.dumps(prediction) + "\n", PAGE_FILE: prediction_text.page(prediction)}
    write_files(folder, files, "--out")
    print(*(folder / name for name in files), sep="\n")
