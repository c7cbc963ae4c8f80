"""Check what every new results folder has beside its answer."""

from __future__ import annotations

from pathlib import Path

import pandas as pd

from analysis.results.talks.run_table import ISSUES


def assert_has_runs_and_key(folder: Path, result) -> None:
    """Check runs.csv against the result, and that the key in answer.md names every file."""
    if hasattr(result, "run_table"):
        expected = result.run_table().replace(r"^=", "'=", regex=True)  # a label must not become a formula
        stored = pd.read_csv(
            folder / "runs.csv", dtype=dict.fromkeys(ISSUES, "str")
        )  # an option may be "800"
        pd.testing.assert_frame_equal(stored, expected, check_dtype=False)
    else:
        assert not (folder / "runs.csv").exists()
    key = (folder / "answer.md").read_text("utf-8").partition("\n## Files\n")[2]
    paths = [*folder.iterdir(), *folder.glob("figures/*.png")]
    names = {path.relative_to(folder).as_posix() for path in paths if path.is_file() or any(path.iterdir())}
    assert [name for name in names - {"answer.md", "figures"} if name not in key] == []
