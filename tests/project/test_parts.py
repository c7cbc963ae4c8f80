"""The parts of a long run have every test file exactly once."""

import re

import pytest

from tests.support.command_line import ROOT
from tests.support.parts import Part


def test_the_weekly_parts_have_every_file_once():
    workflow = (ROOT / ".github/workflows/checks.yml").read_text("utf-8")
    parts = [Part(text) for text in re.findall(r"long (\d+/\d+)", workflow)]
    for file in (ROOT / "tests").rglob("test_*.py"):
        assert [part.pytest_ignore_collect(file) for part in parts].count(None) == 1, file


@pytest.mark.parametrize("text", ["0/3", "4/3", "2", "a/b"])
def test_a_part_that_does_not_exist_is_refused(text):
    with pytest.raises(pytest.UsageError, match="must be like 2/3"):
        Part(text)
