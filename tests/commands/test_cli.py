"""The command line: exit codes, error messages for bad input, and help that loads no heavy library."""

from __future__ import annotations

import json

import pytest
from click.testing import CliRunner

from ceasefire import main
from ceasefire.commands.options import parse_settings
from environment.frameworks import framework as frameworks
from tests.support.command_line import ceasefire, in_a_process, printed, python

BAD = [
    (("run", "--framework", "multitier"), ("framework", "multitier", "did you mean 'multi-tier'")),
    (("run", "--scenario", "minks"), ("scenario", "minks", "did you mean 'minsk'")),
    (("run", "--set", "reliabilty=0.5"), ("reliabilty", "did you mean 'reliability'")),
    (("run", "--set", "reliability=1.5"), ("reliability", "1.5", "0 to 1")),
    (("run", "--set", "reliability=high"), ("reliability", "high", "0 to 1")),
    (("run", "--set", "reliability=nan"), ("reliability", "nan", "0 to 1")),
    (("run", "--set", "us.initial_stance=commited"), ("us.initial_stance", "did you mean 'committed'")),
    (
        ("run", "--set", "framework.tier_2.deadline_hours=10", "--set", "framework.tier_2.opens_hours=24"),
        ("tier_2.deadline_hours", "10", "24"),
    ),
    (("run", "--set", "framework.tier_9.deadline_hours=10"), ("tier_9",)),
    (("run", "--set", "novalue"), ("--set", "novalue", "KEY=VALUE")),
    (("run", "--days", "-5"), ("scenario.days", "-5")),
    (("run", "--seed", "18446744073709551616"), ("18446744073709551616", "2**64 - 1")),
    (("run", "--set", "rules.russia=nowhere.py:Dove"), ("rules.russia", "nowhere.py:Dove")),
    (("run", "--explain", "reliability.tier_22"), ("reliability.tier_22", "did you mean")),
    (("frameworks", "show", "article5"), ("article5", "did you mean 'article-5'")),
    (("frameworks", "check", "no-such-file.toml"), ("no-such-file.toml",)),
    (("sweep", "reliabilty"), ("reliabilty", "did you mean 'reliability'")),
    (("sweep", "reliability", "--runs", "-3"), ("--runs", "-3")),
    (("compare", "multi-tier", "nato"), ("nato",)),
    (("sweep", "reliability", "--precision", "0"), ("--precision", "0")),
    (("sweep", "reliability", "--engine", "numpy"), ("--engine", "numpy", "compiled", "mesa")),
    (("verify", "nowhere"), ("nowhere", "a results folder")),
]


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize(("words", "said"), BAD, ids=[" ".join(w) for w, _ in BAD])
def test_bad_input_gives_one_message_and_exit_code_2(words, said, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    done = ceasefire(*words)
    assert done.exit_code == 2
    assert done.stdout == "" and "Traceback" not in done.stderr
    for part in said:
        assert part in done.stderr, done.stderr
    assert list(tmp_path.iterdir()) == []


def test_sweep_leaves_a_folder_with_other_files_untouched(tmp_path):
    (tmp_path / "thesis.txt").write_text("mine", "utf-8")
    done = ceasefire("sweep", "reliability", "--runs", "2", "--out", str(tmp_path))
    assert done.exit_code == 2 and "nothing was written" in done.stderr
    assert [p.name for p in tmp_path.iterdir()] == ["thesis.txt"]


@pytest.mark.slow
def test_run_writes_json_and_an_event_log(tmp_path):
    log = tmp_path / "events.jsonl"
    done = in_a_process("run", "--scenario", "certain", "--days", "30", "--format", "json", "--log", str(log))
    assert done.returncode == 0
    said = json.loads(done.stdout)
    assert {*said} == {"question", "answer", "notes", "tidy", "parameter_set", "outcomes"}
    outcomes = said["outcomes"]
    assert [outcomes[f"violations_{level}"] for level in range(1, 6)] == [0, 0, 0, 0, 1]
    assert (outcomes["deadlines_met"], outcomes["deadlines_missed"]) == (3, 0)
    events = [json.loads(line) for line in log.read_text("utf-8").splitlines()]
    first = {
        name: next(e for e in events if e["event"] == name)
        for name in ("violation_begins", "warning_delivered")
    }
    began = first["violation_begins"]["t"]
    assert first["warning_delivered"]["t"] - began <= 24
    opened = {e["tier"]: e["t"] - began for e in events if e["event"] == "tier_opened"}
    assert opened == {1: 0, 2: 24, 3: 72}
    assert list(events[0])[:10] == [
        "t", "event", "actor", "sector", "level", "case", "clock", "tier", "clause", "evidence",
    ]  # fmt: skip


def test_run_prints_events_and_then_the_outcome():
    text = printed("run", "--events", "--days", "20", "--seed", str(2**64 - 1))
    assert text.index("the cease-fire takes effect") < text.index("Outcome") and "\x1b" not in text


HELP = """
import sys
from ceasefire import main
for words in [(), ("frameworks", "show"), *((name,) for name in main.commands)]:
    assert main([*words, "--help"], standalone_mode=False) == 0
    heavy = {"numba", "mesa", "numpy", "pandas", "scipy", "matplotlib", "pydantic"} & set(sys.modules)
    assert not heavy, (words, heavy)
"""


@pytest.mark.slow
def test_no_help_loads_a_heavy_library():
    assert python("-c", HELP).stdout.count("Usage:") == 2 + len(main.commands)


def test_help_lists_every_command_for_users_in_a_section_with_a_whole_sentence():
    listed = ceasefire("--help").output.partition("Everyday commands:")[2]
    rows = [line for line in listed.splitlines() if line.startswith("  ")]
    names = [row.split()[0] for row in rows]
    assert sorted([*names, "calibrate", "findings", "paper", "compile"]) == sorted(main.commands)
    assert names[:3] == ["compare", "run", "sweep"]
    assert "Other:" not in listed
    assert [row for row in rows if not row.endswith(".") or row.endswith("..")] == []


@pytest.mark.slow
def test_parameters_are_listed_and_found_by_a_word():
    every, night = ceasefire("run", "--explain"), ceasefire("run", "--explain", "Night")
    assert every.exit_code == night.exit_code == 0
    assert "monitoring.night" in night.stdout and "monitoring.night" in every.stdout
    assert "framework.tier_1.deadline_hours" in every.stdout
    assert len(night.stdout.splitlines()) < 12 < 200 < len(every.stdout.splitlines())
    assert ceasefire("run", "--explain", "reliability.tier_1").stdout.startswith("reliability.tier_1 = ")
    unknown = ceasefire("run", "--explain", "xyzzy")
    assert unknown.exit_code == 2 and "--explain: got 'xyzzy'; allowed: a key, or a word" in unknown.stderr
    assert "talks.protocol" in ceasefire("talks", "--explain", "protocol").stdout


def test_a_tilde_is_expanded_to_the_home_folder(tmp_path, monkeypatch):
    monkeypatch.setenv("HOME", str(tmp_path))
    monkeypatch.setenv("USERPROFILE", str(tmp_path))
    assert ceasefire("frameworks", "new", "~/mine.toml").exit_code == 0
    assert (tmp_path / "mine.toml").is_file()
    assert ceasefire("frameworks", "check", "~/mine.toml").exit_code == 0
    assert frameworks.load("~/mine.toml").name == "mine"
    assert str(tmp_path / "nothing") in ceasefire("verify", "~/nothing").stderr
    assert parse_settings(("rules.russia=~/dove.py:Dove",)) == {"rules.russia": f"{tmp_path}/dove.py:Dove"}


def test_characters_that_the_terminal_lacks_are_escaped(tmp_path):
    text = (frameworks.DATA / "frameworks" / "article-5.toml").read_text("utf-8")
    (tmp_path / "mine.toml").write_text(
        text.replace('"article-5"', '"mine"').replace('title = "', 'title = "Łódź '), "utf-8"
    )
    done = CliRunner(charset="ascii").invoke(main, ["frameworks", "check", str(tmp_path / "mine.toml")])
    assert done.exit_code == 0 and "\\u0141" in done.stdout


def test_no_summary_of_a_command_is_cut_off():
    commands = ceasefire("--help").stdout.partition("Everyday commands:")[2]
    assert "quantities and events." in commands and "..." not in commands
