"""No command or public function writes over a file that it reads, or writes two outputs to one file."""

import io
import os
import shutil
from pathlib import Path

import pandas as pd
import pytest

from analysis.charts.picture import Picture
from ceasefire import BadInput, Framework, Game, Results, Study, TalksResults, compare, compare_events
from ceasefire.solvers.learning.result import LearningResult
from environment.support.user_files import output_file, tracking_files, write_file, write_files
from experiments.storage.store import load
from tests.support.command_line import ceasefire, printed

COUNTS = pd.DataFrame({"date": pd.date_range("2025-06-01", periods=28), "count": [40] * 14 + [10] * 14})
AGENT = "import helper_of_agent\nfrom agents.russia import Russia\nclass Own(Russia): pass\n"


@pytest.fixture(autouse=True)
def in_a_new_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def contents():
    return {
        path: path.is_file() and path.read_bytes()
        for path in Path().rglob("*")
        if "__pycache__" not in path.parts
    }


def refused(command):
    """Return the message of a command that must stop before it prints or changes anything."""
    before, done = contents(), ceasefire(*command.split())
    assert (done.exit_code, done.stdout) == (2, ""), done.output
    assert contents() == before
    return done.stderr


def link(kind, target, name):
    try:
        kind(target, name)
    except OSError:
        pytest.skip("this system does not allow links")


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize("kind", [None, os.symlink, os.link])
def test_the_log_may_not_be_the_resumed_game_under_any_name(kind):
    Game("usa", days=5).save("game.json")
    Path("sub").mkdir()
    if kind:
        link(kind, "game.json", "log")
    message = refused(f"play --resume game.json --log {'log' if kind else 'sub/../game.json'}")
    assert "--log" in message and "the input game.json" in message


@pytest.mark.parametrize(
    "command",
    [
        "run --framework mine.toml --log mine.toml",
        "run --scenario world.toml --log ./world.toml",
        "run --set rules.russia=own.py:Own --log own.py",
        "run --scenario with-agent.toml --log own.py",
        "run --set rules.russia=policy.npz --log policy.npz",
        "talks --scenario world.toml --log world.toml",
        "play --seat usa --framework mine.toml --log mine.toml",
        "validate --events course.csv --from 2025-06-15 --out .",
    ],
)
def test_an_output_may_not_be_a_file_that_is_read(command):
    Framework.load("ad-hoc").save("mine.toml")
    Path("world.toml").write_bytes(b"set.reliability = 0.5\n")
    Path("with-agent.toml").write_bytes(b'set.rules.russia = "own.py:Own"\n')
    Path("own.py").write_bytes(AGENT.encode())
    Path("policy.npz").write_bytes(b"a policy")
    COUNTS.to_csv("course.csv", index=False)
    assert "overwrite the input" in refused(command)


@pytest.mark.slow
def test_the_log_may_not_be_a_module_that_an_agent_imports(tmp_path, monkeypatch):
    monkeypatch.syspath_prepend(tmp_path)
    Path("own.py").write_bytes(AGENT.encode())
    Path("helper_of_agent.py").write_bytes(b"CAUTION = 2\n")
    assert "overwrite the input" in refused("run --set rules.russia=own.py:Own --log helper_of_agent.py")


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize(
    "command",
    [
        "play --seat usa --days 60 --save new.json --log ./new.json",
        "play --seat usa --days 60 --log game-usa-1.json",
        "talks --log figure --out figure",
    ],
)
def test_two_outputs_may_not_share_a_path(command):
    assert "a separate path for each output" in refused(command)


def test_an_output_may_not_be_the_file_that_receives_standard_output(monkeypatch):
    with open("both.txt", "wb") as file, tracking_files():
        monkeypatch.setattr("environment.support.user_files.STANDARD_OUTPUT", file.fileno())
        with pytest.raises(BadInput, match="standard output"):
            output_file("both.txt", "--log")


@pytest.mark.parametrize("command", ["run", "talks", "play --seat usa"])
@pytest.mark.parametrize(
    ("log", "words"), [("missing/log", "a folder that exists"), (".", "this is a folder")]
)
def test_a_log_that_cannot_be_written_is_refused_before_the_work(command, log, words):
    assert words in refused(f"{command} --log {log}")


def test_a_log_may_replace_an_earlier_one_or_go_to_a_device():
    Path("log").write_bytes(b"earlier")
    for log in ("log", os.devnull):
        printed("run", "--days", "1", "--format", "json", "--log", log)
    assert b"ceasefire_begins" in Path("log").read_bytes()


@pytest.mark.slow
def test_effects_does_not_write_through_a_link_into_its_results(stored_sweep):
    shutil.copytree(stored_sweep, "results")
    Path("out").mkdir()
    link(os.symlink, Path("results/answer.csv").absolute(), "out/contrasts.csv")
    assert "overwrite the input" in refused("effects results --out out")


@pytest.mark.usefixtures("unrendered")
@pytest.mark.slow
def test_a_comparison_is_saved_beside_its_events_but_not_over_them():
    for name in ("events.csv", "course.csv"):
        COUNTS.to_csv(name, index=False)
    before = contents()
    with pytest.raises(BadInput, match="overwrite the input"):
        compare_events("course.csv", "2025-06-15", runs=20, draws=0).save(".")
    assert contents() == before
    command = "validate --events events.csv --from 2025-06-15 --runs 20 --draws 0 --workers 1 --out ."
    printed(*command.split())
    written = {path.name for path in Path().glob("[!.]*.*")} - {"events.csv"}
    for name in written:  # each was announced in advance
        Path(name).unlink()
        link(os.link, "events.csv", name)
        assert "overwrite the input" in refused(command)
        Path(name).unlink()


def test_a_study_is_not_saved_over_its_framework():
    Framework.load("ad-hoc").save("mine.toml")
    before = contents()
    with pytest.raises(BadInput, match="overwrite the input"):
        Study(frameworks=["mine.toml", "multi-tier"]).save("./mine.toml")
    assert contents() == before


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize(
    "given", [None, 3, io.StringIO(), "a\0b.toml"], ids=["None", "number", "open file", "null"]
)
@pytest.mark.parametrize(
    ("call", "argument"),
    [
        (lambda path: Study(parameters={"reliability": [0]}).save(path), "path"),
        (lambda path: Framework.load("ad-hoc").save(path), "path"),
        (lambda path: Game("usa", days=1).save(path), "path"),
        (lambda path: Picture({"a.svg": b""}).save(path), "folder"),
        (lambda path: compare(out=path or 0.5), "out"),
        (lambda path: compare_events(path, "2025-06-15"), "frame|file"),
        (Study.load, "source|study"),
        (Framework.load, "source|framework"),
        (Results, "folder"),
        (LearningResult.load, "folder"),
        (TalksResults, "folder"),
        (load, "folder"),
    ],
)
def test_a_value_that_is_no_path_gets_one_error_and_makes_no_file(call, argument, given):
    with pytest.raises(BadInput, match=f"^({argument}): "):
        call(given)
    assert not contents()


def test_a_missing_results_folder_is_named_as_the_caller_named_it():
    with pytest.raises(BadInput, match=r"^folder: "):
        Results("missing")
    assert "DIR: " in refused("effects missing")


def test_no_file_is_written_if_one_of_them_cannot_be():
    Path("out/second.csv").mkdir(parents=True)
    with pytest.raises(BadInput, match="this is a folder"):
        write_files("out", {"first.csv": "1", "second.csv": "2"})
    assert not Path("out/first.csv").exists()


def test_a_failed_write_keeps_the_earlier_file(monkeypatch):
    def full(*_):
        raise OSError(28, "No space left on device")

    write_file("kept", "earlier")
    monkeypatch.setattr("environment.support.user_files.move", full)
    with pytest.raises(BadInput, match="No space left"):
        write_file("kept", "later")
    assert contents() == {Path("kept"): b"earlier"}


def test_a_file_is_written_through_a_symbolic_link():
    write_file("real", "earlier")
    link(os.symlink, "real", "alias")
    write_file("alias", "later")
    assert Path("alias").is_symlink() and Path("real").read_bytes() == b"later"


def test_a_finished_game_is_shown_without_writing_its_file():
    Game("usa", days=2).save("over.json")
    saved = Path("over.json").read_bytes() + b"\n"
    Path("over.json").write_bytes(saved)
    done = ceasefire("play", "--resume", "over.json")
    assert done.exit_code == 0 and "lasted all 2 days" in done.stdout
    assert Path("over.json").read_bytes() == saved
