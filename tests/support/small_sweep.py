"""A sweep that takes a moment, for tests that kill it: run as a program, or imported for its parts.

The command line: FOLDER WORKERS [resume] [many] [bare]. Scenarios and runs are toys, and figures are not drawn;
everything else is real.
"""

from __future__ import annotations

import sys
from pathlib import Path
from typing import Any
from unittest.mock import patch

ROOT = Path(__file__).resolve().parents[2]
if __name__ == "__main__":
    sys.path[:0] = [str(ROOT)]

from environment.errors import CeasefireError  # noqa: E402
from experiments.designs.study import NESTED, parse_study  # noqa: E402
from experiments.running.shards import run_shard  # noqa: E402
from experiments.storage.folder import write_atomically  # noqa: E402
from experiments.storage.layout import run_file  # noqa: E402
from experiments.sweep import locked_sweep  # noqa: E402
from tests.support.toy_engines import resolve, simulate  # noqa: E402

SEED = 3

STUDY = parse_study(
    {
        "name": "small",
        "title": "Small",
        "question": "Does it last?",
        "runs": 40,
        "arms": NESTED,
        "parameters": {"reliability": [0, 0.5, 1]},
    },
    "test",
)


def sweep(folder: Path, **options: Any) -> Path:
    """Run the small study into a folder, with its answer."""
    settings: dict[str, Any] = {
        "simulate": simulate, "resolve": resolve, "seed": SEED, "progress": False, "workers": 2, **options,
    }  # fmt: skip
    study = settings.pop("study", STUDY)
    is_bare = settings.pop("bare", False) or settings.get("part")
    with locked_sweep(study, folder, **settings) as stored:
        if not is_bare:
            _conclude(stored)
    return stored


def run_here(engine: str, rounds: Any, deliver: Any, **_: Any) -> int:
    """Replace `run_rounds` with a version that runs in this process, since workers take seconds to start."""
    for tasks in rounds:
        for task in tasks:
            receipt, data = run_shard(task)
            write_atomically(Path(task.folder), run_file(task.name), data)
            deliver(receipt)
    return 0


def _conclude(folder: Path) -> None:
    """Store the answer, with a few bytes in place of the chart, which would take longer to draw than all runs."""
    from analysis.results.exports.answer_files import store_answer
    from analysis.results.study_results import Results
    from analysis.storage.results_folder import open_unchecked

    with patch.object(Results, "figure_files", return_value={"estimates.png": b"a chart"}):
        store_answer(folder, Results.from_folder(open_unchecked(folder)))


def main() -> None:
    """Run the sweep from the command line, with the exit codes of the real command."""
    folder, workers, *words = sys.argv[1:]
    engine = (
        "tests.support.toy_engines:simulate_many" if "many" in words else "tests.support.toy_engines:simulate"
    )
    try:
        sweep(
            Path(folder),
            workers=int(workers),
            resume="resume" in words,
            simulate=engine,
            bare="bare" in words,
        )
    except CeasefireError as error:
        print(error, file=sys.stderr)
        sys.exit(error.exit_code)
    except OSError as error:
        print(f"{error.strerror}: {error.filename}", file=sys.stderr)
        sys.exit(1)


if __name__ == "__main__":
    main()
