"""The same questions work in the same way for cease-fires and for talks."""

import html
import re
import signal
import sys
from pathlib import Path
from typing import NamedTuple
from zipfile import ZipFile

import pytest

import ceasefire
from ceasefire.api import margin
from ceasefire.page.tools.folders import stored_answer
from environment.errors import notice
from environment.support.platforms import shell_split
from experiments.talks import engine, run_cache
from tests.support.command_line import ceasefire as command
from tests.support.command_line import printed
from tests.support.processes import ROOT, environment, finish


class Kind(NamedTuple):
    """What a user types to ask about one kind of study."""

    quantity: str
    risk: str
    setting: str
    values: tuple[float, float]
    options: str


KINDS = {
    "cease-fires": Kind("survival", "war_risk", "reliability", (0.1, 0.9), "--days 120"),
    "talks": Kind(
        "lasting_agreement",
        "talks_war_risk",
        "talks.pressure",
        (0, 0.8),
        "--set talks.on_the_table=line --set russia_position=flexible --set worth.runs=2",
    ),
}
QUESTIONS = {
    "sweep": "sweep --vary {setting}={low},{high} --quantity {quantity}",
    "what-if": "compare plan --change {setting}={high} --quantity {quantity}",
    "threshold": "sweep threshold.toml",
    "design": "design --vary framework=plan,snapback --quantity {quantity} --limit {risk}=5% --draws 0",
    "views": "design --vary framework=plan,snapback --quantity {quantity} --limit {risk}=5% --views views.csv",
    "sets": "design --vary framework=plan,snapback --quantity {quantity} --limit {risk}=20% --draws 10",
}
THRESHOLD = """
parameters = {{ "{setting}" = [{low}, {high}] }}
target = {{ quantity = "{quantity}", at_least = 0.5 }}
"""
NUMBER = r"\d+(?:\.\d+)?"


@pytest.fixture(autouse=True)
def in_empty_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def typed(kind, question, runs=12):
    """Return the words of a question, and write any file that they name."""
    quantity, risk, setting, (low, high), options = KINDS[kind]
    gaps = {"quantity": quantity, "risk": risk, "setting": setting, "low": low, "high": high}
    Path("threshold.toml").write_text(THRESHOLD.format(**gaps), encoding="utf-8")
    Path("views.csv").write_text(f"setting,Low,High\n{setting},{low},{high}\n", encoding="utf-8")
    return f"{QUESTIONS[question].format(**gaps)} {options} --runs {runs} --workers 1".split()


def stored(folder):
    """Return the runs and the numbers of a results folder, by file."""
    files = [*Path(folder).rglob("*.parquet"), Path(folder, "answer.csv")]
    return {file.relative_to(folder): file.read_bytes() for file in files}


def numbers(text):
    return " ".join(["", *re.findall(NUMBER, text), ""])


def without_tags(markup):
    return html.unescape(re.sub("<[^>]*>", " ", re.sub(r"</?w:[rt]\b[^>]*>", "", markup)))


def cases(routine):
    pairs = [
        (kind, question) for kind in KINDS for question in QUESTIONS if (kind, question) != ("talks", "sets")
    ]
    return [
        pytest.param(*pair, marks=pytest.mark.slow if pair == routine else pytest.mark.long) for pair in pairs
    ]


@pytest.mark.skipif(sys.platform == "win32", reason="needs POSIX signals")
@pytest.mark.parametrize(("kind", "question"), cases(routine=("talks", "what-if")))
def test_a_killed_question_resumes_reopens_verifies_and_gives_equal_documents(kind, question, tmp_path):
    words = typed(
        kind, question, runs=40 if QUESTIONS[question].startswith("design") else 12
    )  # 40 is its least
    answer = printed(*words, "--out", "out")
    Path("out").rename("whole")

    # The kill leaves one shard to do, which in a what-if is one after the change.
    shards = len([*Path("whole").rglob("*.parquet")]) - 1
    env = environment(tmp_path / "cache") | {"PYTHONPATH": str(ROOT)}
    killed = finish(
        [sys.executable, "-m", "tests.support.killed_command", str(shards), *words, "--out", "out"], env
    )
    assert killed.returncode == -signal.SIGKILL, killed.stderr
    assert command("verify", "out").exit_code == 1
    resumed = printed(*words, "--out", "out", "--resume")
    assert stored("out") == stored("whole")

    reopened = ceasefire.load("out")
    assert answer.startswith(str(reopened)) and resumed.startswith(str(reopened))
    assert printed("effects", "out").startswith(str(reopened))

    printed("report", "out")
    printed("report", "out", "--memo", "memo.docx")
    assert command("verify", "out").exit_code == 0
    report = Path("out/report/report.html").read_text("utf-8")
    memo = ZipFile("memo.docx").read("word/document.xml").decode()
    exhibit = reopened.answer()
    table = " ".join(cell for row in exhibit.rows for cell in row)
    assert len(numbers(table).split()) > 5
    in_browser = stored_answer(tmp_path, {"folder": "out"})
    assert "refusal" not in in_browser and numbers(exhibit.results[0]) in numbers(str(in_browser))
    for document in (report, memo):
        for shown in (table, *exhibit.results):
            assert numbers(shown) in numbers(without_tags(document)), shown


@pytest.mark.long
@pytest.mark.parametrize("kind", KINDS)
@pytest.mark.parametrize("question", ["sweep", "what-if"])
def test_the_command_in_a_memo_repeats_the_numbers(kind, question):
    printed(*typed(kind, question), "--out", "first")
    _, *words = shell_split(ceasefire.load("first").memo_entry().reproduction.command)
    assert "study.toml" not in words and "talks.meetings=1" not in words
    printed(*words, "--workers", "1", "--out", "again")
    assert stored("again") == stored("first")


@pytest.mark.long
@pytest.mark.parametrize("kind", KINDS)
def test_the_parts_of_a_job_array_join_to_the_whole(kind):
    words = typed(kind, "sweep")
    printed(*words, "--out", "whole")
    for part in ("2/2", "1/2"):
        printed(*words, "--out", "out", "--part", part)
    joined = command(*words, "--out", "out", "--resume")
    assert "consists of" not in joined.stderr and stored("out") == stored("whole")
    assert "are identical" in command(*words, "--out", "out", "--recheck").stderr


@pytest.mark.long
@pytest.mark.parametrize("kind", KINDS)
@pytest.mark.parametrize("question", ["sweep", "what-if", "threshold"])
def test_a_margin_adds_runs_until_it_is_met_or_says_that_it_is_not(kind, question, monkeypatch):
    notice.cache_clear()
    monkeypatch.setattr(margin, "DEFAULT_RUNS", 8)
    monkeypatch.setattr(margin, "ROUNDING", 4)
    short = command(*typed(kind, question, runs=16), "--margin", "1", "--out", "short")
    assert "at the limit of 16 runs" in short.stderr and ("worth.runs does" in short.stderr) == (
        kind == "talks"
    )
    printed(*typed(kind, question, runs=16), "--out", "fixed")
    assert stored("short") == stored("fixed")

    words = [word.replace("worth.runs=2", "worth.runs=200") for word in typed(kind, question, runs=400)]
    printed(*words, "--margin", "30", "--out", "met")
    results = ceasefire.load("met")
    estimate = results.tidy(KINDS[kind].quantity).iloc[-1]
    assert 8 < results.study.runs < 400 and 1.96 * estimate["mc_error"] <= 0.3


@pytest.mark.slow
def test_a_what_if_of_talks_announces_the_valuations_of_both_stages_at_once(tmp_path, monkeypatch):
    monkeypatch.setattr(run_cache, "folder", lambda: tmp_path / "cache")
    monkeypatch.setattr(run_cache, "_MEMORY", {})
    monkeypatch.setattr(engine, "_WORTHS", {})
    words = [
        "compare",
        "--change",
        "reliability=0.37",
        "--set",
        "reliability=0.36",
        "--quantity",
        "agreed",
        *KINDS["talks"].options.split(),
    ]
    first, *later = command(*words, "--runs", "2", "--workers", "1").stderr.splitlines()
    assert re.search(r"2 valuations of the packages .* then 8 negotiations", first), first
    assert not any("consists of" in line for line in later)
