"""Commands fit their output to a narrow terminal, and spell out signs that its encoding lacks."""

from __future__ import annotations

import contextlib
import io
import re

import pytest
from click.testing import CliRunner

from ceasefire import main
from environment.support import platforms
from environment.support.formatting import aligned, filled, for_terminal

PLAY = ("play", "--seat", "russia", "--days", "10", "--runs", "2")


@pytest.fixture
def narrow(monkeypatch):
    """Make every stream that `CliRunner` provides a terminal of 80 columns."""
    monkeypatch.setenv("COLUMNS", "80")
    monkeypatch.setattr("click.testing._NamedTextIOWrapper.isatty", lambda _: True, raising=False)


def shown(folder, *words, charset="utf-8"):
    with contextlib.chdir(folder):
        return CliRunner(charset).invoke(main, words, "6\n" + "1\n" * 20, catch_exceptions=False).output


@pytest.mark.slow
@pytest.mark.parametrize(
    "words",
    [
        PLAY,
        ("list",),
        ("frameworks",),
        ("frameworks", "show", "multi-tier"),
        ("run", "--days", "30"),
        ("run", "--explain", "reliability"),
        ("run", "--set", "reliabilty=1"),
    ],
    ids=" ".join,
)
def test_only_commands_to_paste_are_wider_than_the_terminal(words, narrow, tmp_path):
    lines = shown(tmp_path, *words, charset="ascii").splitlines()
    assert len(lines) > 1 and [line for line in lines if len(line) > 80 and "ceasefire " not in line] == []


def test_output_to_a_file_does_not_depend_on_the_terminal(monkeypatch):
    monkeypatch.setenv("COLUMNS", "50")
    assert (
        max(map(len, filled("word " * 50).splitlines())) == 99 and for_terminal("word " * 50) == "word " * 50
    )


def test_a_wide_table_wraps_its_cells_and_loses_no_word(monkeypatch):
    monkeypatch.setattr("environment.support.formatting.terminal_width", lambda: 40)
    heads, rows = (
        ["Question", "Share that lasts"],
        [["What if the partners never come at all?", "75% (70 to 80)"]],
    )
    table = aligned(heads, rows)
    assert max(map(len, table.splitlines())) <= 40
    assert sorted(table.split()) == sorted(" ".join([*heads, *rows[0]]).split())


def test_an_ascii_debrief_spells_out_its_signs_and_keeps_its_columns(tmp_path):
    text = shown(tmp_path, *PLAY, charset="ascii")
    rows = [line for line in text.splitlines() if re.search(r"\d% \+/-", line)]
    assert "\\" not in text and len(rows) >= 6
    assert len({re.search(r"\d+\.\d% \+/-[\d.]+$", row).start() for row in rows}) == 1


def test_signs_and_accents_are_spelled_out_and_other_letters_escaped():
    encoded = "Türkiye’s “share” ≥ 5 ±2 Ї".encode("ascii", platforms.SPELL_OUT)
    assert encoded == b'Turkiye\'s "share" >= 5 +/-2 \\u0407'


@pytest.mark.parametrize(("encoding", "expected"), [("utf-8", True), ("ascii", False), ("cp1252", False)])
def test_json_is_escaped_unless_the_output_has_every_character(encoding, expected):
    with contextlib.redirect_stdout(io.TextIOWrapper(io.BytesIO(), encoding)):
        assert platforms.prints_unicode() is expected
