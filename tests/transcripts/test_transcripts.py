"""Whole answers read as they did when their transcripts were last reviewed."""

from difflib import unified_diff

import pytest

from tests.transcripts.cases import TRANSCRIPTS
from tests.transcripts.recording import FOLDER, path_of, transcript

QUICK = ("settings", "ties")


@pytest.mark.parametrize(
    "name", [name if name in QUICK else pytest.param(name, marks=pytest.mark.slow) for name in TRANSCRIPTS]
)
def test_answers_match_their_transcript(name):
    recorded, current = path_of(name).read_text("utf-8"), transcript(TRANSCRIPTS[name]())
    if current != recorded:
        diff = unified_diff(recorded.splitlines(), current.splitlines(), "recorded", "current", lineterm="")
        advice = f"If this change is intended, run: python -m tests.transcripts {name}"
        pytest.fail("\n".join([*diff, advice]), pytrace=False)


def test_every_transcript_is_checked():
    assert {path.stem for path in FOLDER.glob("*.txt")} == {*TRANSCRIPTS}
