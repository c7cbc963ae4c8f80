"""Run Ceasefire's commands from tests, in this process or in a separate one."""

from __future__ import annotations

import contextlib
import os
import re
import subprocess
import sys
from pathlib import Path

from click.testing import CliRunner, Result

from ceasefire import main

ROOT = Path(__file__).resolve().parents[2]


def ceasefire(*words: str, cwd: Path | None = None) -> Result:
    """Run a command in this process, a hundred times faster; an error that it does not handle is raised."""
    with contextlib.chdir(cwd or Path()):
        return CliRunner().invoke(main, words, prog_name="ceasefire", catch_exceptions=False)


def in_a_process(*words: str, cwd: Path = ROOT) -> subprocess.CompletedProcess[str]:
    """Run a command in a process of its own, as a shell does."""
    program = [sys.executable, "-m", "ceasefire", *words]
    return subprocess.run(program, cwd=cwd, capture_output=True, encoding="utf-8", timeout=300, check=False)


def printed(*words: str, cwd: Path | None = None) -> str:
    """Run a command that must succeed and return its standard output."""
    done = ceasefire(*words, cwd=cwd)
    assert done.exit_code == 0, done.output
    return done.stdout


def python(
    *words: str | Path, cwd: Path = ROOT, check: bool = True, **variables: str
) -> subprocess.CompletedProcess[str]:
    """Run Python in a process of its own, with some more environment variables."""
    done = subprocess.run(
        [sys.executable, *words],
        cwd=cwd,
        env=os.environ | {"PYTHONIOENCODING": "utf-8"} | variables,
        capture_output=True,
        encoding="utf-8",
        check=False,
    )
    assert done.returncode == 0 or not check, done.stdout[-4000:] + done.stderr[-4000:]
    return done


def table_in(text: str, first_heading: str) -> dict[str, dict[str, str]]:
    """Parse a printed table with two header lines into ``{first cell: {heading: cell}}``."""
    heading = first_heading.replace(" ", r"(?: |  .*\n)")  # it may continue on the second line
    block = next(block for block in text.split("\n\n") if re.match(rf"{heading}  ", block))
    lines = block.splitlines()
    starts = [found.start() for found in re.finditer(r"(?:^|(?<=  ))\S", lines[0])]
    spans = list(zip(starts, [*starts[1:], None], strict=True))
    upper, lower, *body = ([line[start:end].strip() for start, end in spans] for line in lines)
    rows: list[list[str]] = []
    for cells in body:
        if not rows or all(cells[:2]):
            rows.append(cells)
        else:  # wrapped cells continue
            rows[-1] = [f"{start} {rest}".strip() for start, rest in zip(rows[-1], cells, strict=True)]
    headings = [f"{one} {other}".strip() for one, other in zip(upper, lower, strict=True)]
    return {row[0]: dict(zip(headings, row, strict=True)) for row in rows}
