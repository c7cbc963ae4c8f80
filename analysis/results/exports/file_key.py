"""The key to a results folder's files, with which its answer.md ends."""

from __future__ import annotations

from collections.abc import Collection, Iterable

from environment.support.formatting import listed
from experiments.storage.layout import (
    ANSWER_NUMBERS,
    LEDGER,
    RUNS_TABLE,
)

DESCRIPTIONS = {ANSWER_NUMBERS: "the numbers of this answer", RUNS_TABLE: "one row for each run"}
ABOUT_RUNS = (
    "Group the runs by `case`: they include any cases that the answer leaves out. Where a column also has a form that "
    "ends in `_adjusted`, the answer uses that form, which subtracts noise that averages zero."
)


def main_files(names: Collection[str]) -> list[str]:
    """Return a link to the numbers of an answer and, if it is among the `names`, to its table of runs."""
    present = [name for name in DESCRIPTIONS if name == ANSWER_NUMBERS or name in names]
    return [f"[{name}]({name}) ({DESCRIPTIONS[name]})" for name in present]


def file_key(records: Collection[str], tables: Collection[str], chart: str) -> str:
    """Return a list in Markdown of the files to read, and of the runs and `records` to keep."""
    to_read = main_files(tables)
    if chart:
        to_read.append(f"`{chart}` (its chart)")
    to_keep = sorted({LEDGER, *map(_top_level, records)})
    lines = [f"- **To read:** {listed(to_read)}."]
    if RUNS_TABLE in tables:
        lines.append(f"  {ABOUT_RUNS}")
    lines.append(
        f"- **To keep:** {_code_list(to_keep)}. Ceasefire needs them to reopen, check and extend the runs."
    )
    return "\n".join(lines)


def _top_level(path: str) -> str:
    """Return a file's name or, if it is in a subfolder, that of the subfolder."""
    name, slash, _ = path.partition("/")
    return name + slash


def _code_list(names: Iterable[str]) -> str:
    return listed([f"`{name}`" for name in names])
