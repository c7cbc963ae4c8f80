"""``ceasefire play`` in the terminal: it asks until an answer is legal, and no way of stopping loses a choice."""

from __future__ import annotations

import contextlib
import json
import signal
import subprocess
import sys
from pathlib import Path

import pytest
from click.testing import CliRunner, Result

from ceasefire import Game, TalksGame, main
from ceasefire.game.exercise import precomputed
from ceasefire.game.exercise.parts import Exercise
from environment.log import lines

RUSSIA = ("--seat", "russia", "--days", "20", "--every-decision", "--runs", "2")


def play(folder: Path, typed: str, *words: str) -> Result:
    with contextlib.chdir(folder):
        return CliRunner().invoke(
            main, ["play", *words], typed, prog_name="ceasefire", catch_exceptions=False
        )


def choices(path: Path) -> list[str]:
    return json.loads(path.read_text("utf-8"))["choices"]


@pytest.mark.slow
def test_the_united_states_starts_at_a_crisis_and_ends_with_a_debrief(tmp_path: Path) -> None:
    done = play(
        tmp_path, "9\n\nattack\n Support \n" + "1\n" * 15, "--seat", "US", "--runs", "5", "--log", "log.jsonl"
    )
    text, game = " ".join(done.stdout.split()), Game.load(tmp_path / "game-usa-1.json")
    assert done.exit_code == 0 and text.count("not one of the options") == 3 and game.choices[0] == "support"
    assert "there is no score" in text and "was picked" in text and str(game.debrief(5)) in done.stdout
    assert (tmp_path / "log.jsonl").read_text("utf-8").splitlines() == list(lines(game.rows))


def test_a_game_is_resumed_where_it_stopped_and_no_other_is_overwritten(tmp_path: Path) -> None:
    assert "--resume game-russia-1.json" in play(tmp_path, "1\nquit\n", *RUSSIA).stdout
    play(tmp_path, "", *RUSSIA)
    resumed = play(tmp_path, "delegate\n", "--resume", "game-russia-1.json").stdout
    assert "Decision 2 " in resumed and "Decision 1 " not in resumed
    assert [len(choices(path)) for path in sorted(tmp_path.iterdir())] == [2, 0]


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize(
    ("words", "message"),
    [
        ((), "--seat: got 'nothing'"),
        (("--seat", "germny", "--seat", "coalition"), "each party once"),
        (("--seat", "usa", "--set", "reliabilty=1"), "did you mean 'reliability'"),
        (("--exercise", "--seat", "usa"), "nothing with --exercise"),
        (("--firm", "--seat", "usa"), "only with --exercise"),
        ((*RUSSIA, "--save", "notes.txt"), "a new file"),
        ((*RUSSIA, "--save", "missing/game.json"), "a folder that exists"),
        (("--seat", "usa", "--standing-order", "comply"), "--standing-order: got 'comply'"),
        ((*RUSSIA, "--standing-order", "comply"), "nothing with --every-decision"),
        (("--resume", "notes.txt"), "not complete JSON"),
        (("--resume", "notes.txt", "--seed", "2"), "--seed: got 2; allowed: nothing with --resume"),
    ],
)
def test_bad_options_get_one_message(words: tuple[str, ...], message: str, tmp_path: Path) -> None:
    (tmp_path / "notes.txt").write_text("mine", "utf-8")
    done = play(tmp_path, "", *words)
    assert done.exit_code == 2 and message in done.stderr and len(done.stderr.splitlines()) == 1
    assert [path.read_text("utf-8") for path in tmp_path.iterdir()] == ["mine"]


@pytest.mark.slow
def test_a_standing_order_is_given_at_the_start_and_changed_later(tmp_path: Path) -> None:
    typed = "1\norder force\norder model\nquit\n"
    done = play(tmp_path, typed, "--seat", "russia", "--days", "200", "--standing-order", "comply")
    text, game = " ".join(done.stdout.split()), Game.load(tmp_path / "game-russia-1.json")
    assert "your forces began no violation" in text and "That order cannot be given" in text
    assert [(each["after"], each["order"]) for each in game.record()["orders"]] == [
        (0, "comply"),
        (2, "model"),
    ]


def test_a_game_of_a_later_release_is_told_although_it_cannot_be_resumed(tmp_path: Path) -> None:
    saved = json.dumps(Game("usa", days=2).record() | {"version": 99})
    (tmp_path / "later.json").write_text(saved, "utf-8")
    done = play(tmp_path, "", "--resume", "later.json")
    assert done.exit_code == 2 and "lasted all 2 days" in done.stdout and "a later release" in done.stderr
    assert (tmp_path / "later.json").read_text("utf-8") == saved


def test_closed_input_gets_one_message_and_leaves_no_file(tmp_path: Path, monkeypatch, capsys) -> None:
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(sys, "stdin", None)  # as Python starts when the descriptor is closed
    with pytest.raises(SystemExit, match="2"):
        main(["play", *RUSSIA])
    assert "standard input: got 'closed'" in capsys.readouterr().err and not [*tmp_path.iterdir()]


@pytest.mark.long
@pytest.mark.skipif(sys.platform == "win32", reason="sends SIGINT")
def test_ctrl_c_and_the_end_of_input_lose_nothing_in_a_real_process(tmp_path: Path) -> None:
    command, pipe = [sys.executable, "-m", "ceasefire", "play"], subprocess.PIPE
    streams = {"cwd": tmp_path, "stdout": pipe, "stderr": pipe, "encoding": "utf-8"}
    with subprocess.Popen([*command, *RUSSIA], stdin=pipe, **streams) as process:
        process.stdin.write("1\n")
        process.stdin.flush()
        assert any(line.startswith("Decision 2 ") for line in process.stdout)
        process.send_signal(signal.SIGINT)
        assert (
            process.wait(60) == 130 and "ceasefire play --resume game-russia-1.json" in process.stderr.read()
        )
    assert choices(tmp_path / "game-russia-1.json") == ["comply"]
    done = subprocess.run(
        [*command, "--resume", "game-russia-1.json"], input="2\n", timeout=300, check=True, **streams
    )
    assert "The game is saved" in done.stdout and len(choices(tmp_path / "game-russia-1.json")) == 2


@pytest.mark.slow
def test_the_exercise_is_resumed_at_any_point_and_ends_with_lessons(tmp_path: Path) -> None:
    seed = precomputed.stakes()[0]
    replies = Exercise().part(f"2/talks/flexible/{seed}")["rounds"][1]["replies"]
    with_support = next(key for key in replies if replies[key]["agreed"] and key.endswith("1"))
    draft = "".join(f"{int(digit) + 1}\n" for digit in with_support)
    first = play(tmp_path, "7\n1\n1\n1\n1\n1\nquit\n", "--exercise").stdout
    assert (
        "not one of the options" in first
        and "Russia objects" in first
        and "of 100 cease-fires last" in first
        and "assumes a flexible Russia" in first
    )
    resume = ("--resume", "game-exercise-1.json")
    assert "Do you keep your word?" in play(tmp_path, f"{draft}sign\n", *resume).stdout
    last = " ".join(play(tmp_path, "decline\n" * 3, *resume, "--log", "log.jsonl").stdout.split())
    talks = TalksGame.load(tmp_path / resume[1])
    assert talks.ceasefire == precomputed.lone_ceasefire(seed) and "without looking at its ending" not in last
    assert "Your cease-fire was picked" in last
    assert talks.game.choices[0] == "decline" and talks.game.outcomes and (tmp_path / "log.jsonl").exists()
    assert (
        "You promised support, and in a crisis you stayed out" in last
        and f"--seed {precomputed.firm_seed()} --firm" in last
    )


@pytest.mark.slow
def test_an_order_that_the_model_gave_is_not_told_as_the_players(tmp_path: Path) -> None:
    talks = TalksGame(21, ceasefire=4, model_version=15)
    talks.propose("current", "none", "600", "lifted", guarantee="support")
    game = talks.sign()
    talks.save(tmp_path / "signed.json")
    assert "Do you keep your word?" in play(tmp_path, "", "--resume", "signed.json").stdout
    game.delegate()
    talks.save(tmp_path / "delegated.json")
    done = play(tmp_path, "", "--resume", "delegated.json")
    assert "You sent" not in done.stdout and "continue this one in Python" in done.stderr


@pytest.mark.slow
def test_talks_without_a_deal_end_with_a_debrief(tmp_path: Path) -> None:
    done = play(tmp_path, "1\n" * 5 + "\n" * 15, "--exercise", "--firm", "--seed", "5")
    assert done.exit_code == 0 and "The talks end without agreement" in done.stdout
    assert TalksGame.load(tmp_path / "game-exercise-1.json").rounds_left == 0


@pytest.mark.slow
def test_an_exercise_of_an_earlier_model_is_resumed_under_it(tmp_path: Path) -> None:
    talks = TalksGame(26, model_version=9)
    talks.propose("zone", "rear", "uncapped", "phased")  # which both sides accept under version 10
    talks.save(tmp_path / "old.json")
    shown = play(tmp_path, "\n" * 12, "--resume", "old.json").stdout
    assert "model version 9" in shown and "would have signed 3 of the 81" in shown
    assert "precomputed" not in shown and TalksGame.load(tmp_path / "old.json").model_version == 9


def test_an_exercise_of_a_later_release_is_told_before_it_is_refused(tmp_path: Path) -> None:
    talks = TalksGame(1, firm=True)
    talks.propose("current", "rear", "800", "kept")
    (tmp_path / "new.json").write_text(json.dumps(talks.record() | {"version": 99}), "utf-8")
    done = play(tmp_path, "", "--resume", "new.json")
    assert done.exit_code == 2 and "Russia objects" in done.stdout and "a later release" in done.stderr
