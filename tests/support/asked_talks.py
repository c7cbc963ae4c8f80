"""Answer the web app's questions on the talks in this process, from a few negotiations."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import pytest

from ceasefire.page.ask import talks, talks_question
from environment.support.platforms import shell_split
from experiments.designs.kinds import TALKS
from experiments.running import in_memory
from tests.support.command_line import printed

RUNS = 6


@contextmanager
def few_negotiations() -> Iterator[None]:
    """Answer with `RUNS` negotiations for each guarantee, of which a piece simulates four at most."""
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(talks_question, "RUNS", RUNS)
        patch.setattr(talks, "SHARDS", in_memory.RecentShards())
        patch.setattr(TALKS, "step_runs", 4)
        patch.setattr(in_memory, "PIECE_SECONDS", 0)
        yield
    talks._question.cache_clear()


def answered(question: Mapping[str, Any]) -> dict[str, Any]:
    """Repeat a request until it is answered, and return the answer."""
    while "answer" not in (reply := talks.ask_talks(question)):
        pass
    return reply["answer"]


def in_terminal(answer: Mapping[str, Any], folder: Path) -> str:
    """Run the command that an answer offers, and return its ``answer.csv``."""
    _, *words = shell_split(answer["advice"][0]["command"])
    printed(*words, "--workers", "1", "--out", "same", cwd=folder)
    return (folder / "same" / "answer.csv").read_bytes().decode()
