"""Every command that an answer, a report or the web app advises runs."""

import re
import shlex
from contextlib import chdir
from pathlib import Path

import pytest

from ceasefire.commands.cli import main
from ceasefire.documents.report.sections import Section
from ceasefire.page.ask import more as ask_more
from ceasefire.page.tools.folders import stored_answer
from tests.support.advice import commands_in, run_with_few_runs
from tests.support.command_line import printed
from tests.support.small_sweep import run_here
from tests.support.tiers import long_except

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("unrendered")]
GRID = "parameters.reliability = [0.4, 0.5]\n"
SAMPLE = 'sample = { method = "latin-hypercube", size = 4, keys = { reliability = [0.2, 0.9] } }'
KINDS = {
    "sweep": ("", "sweep --vary reliability=0.4,0.5"),
    "sweep of a file": ("named.case = { usual = {}, firm = { reliability = 0.5 } }", "sweep study.toml"),
    "what-if": ("", "compare plan --change reliability=0.5"),
    "threshold": (f"{GRID}target.survival = 0.9", "sweep study.toml"),
    "why": ("", "sweep --vary reliability=0,1 --quantity cost"),
    "sample": (SAMPLE, "sweep study.toml"),
    "posterior": ('sample = { method = "posterior", size = 4 }', "sweep study.toml"),
    "design": ("", "design --vary troops=10000,60000 --limit war_risk=50% --draws 0"),
    "talks": ("", "sweep --vary talks.pressure=0,0.1"),
}
"""For each kind of answer, its study file and its command. Most differences are too small to be decided."""


@pytest.fixture(autouse=True)
def quickly(tmp_path, monkeypatch):
    (tmp_path / "work").mkdir()
    monkeypatch.chdir(tmp_path / "work")
    monkeypatch.setattr("experiments.sweep.run_rounds", run_here)
    monkeypatch.setattr(Section, "chart", None)
    monkeypatch.setattr("ceasefire.documents.report.report_files.has_typst", lambda: False)


@pytest.mark.parametrize("kind", long_except(KINDS, "what-if"))
def test_the_commands_that_an_answer_advises_run(kind):
    study, command = KINDS[kind]
    Path("study.toml").write_text(study, "utf-8")
    size = ["--runs", "8"] if kind in ("talks", "sample", "posterior") else ["--runs", "40", "--days", "60"]
    texts, folder = [printed(*command.split(), *size, "--workers", "1", "--out", "runs")], Path("runs")
    if kind == "why":
        texts = [printed("effects", "runs", "--why", "--runs", "8", "--workers", "1")]
        [folder] = Path("results").iterdir()
    other = "days_to_agreement" if kind == "talks" else "major_attacks"
    texts += [
        printed("effects", str(folder)),
        printed("effects", str(folder), "--quantity", other),
        printed("report", str(folder)),
        (folder / "answer.md").read_text("utf-8"),
    ]
    screen = stored_answer(folder.resolve().parent, {"folder": folder.name, "about": other})
    texts += [f"{each['words']} {each['command']}" for each in screen["advice"]]

    advised = dict.fromkeys(command for text in texts for command in commands_in(text))
    assert len(advised) >= 2
    if kind == "design":
        advised["ceasefire sweep runs/choice.toml --vary troops=20000,40000"] = None
        assert any("study.toml" in command for command in advised)
    for command in sorted(advised, key=lambda command: "--resume" in command):  # more runs outdate the report
        with chdir(folder if " study.toml" in command and "--resume" in command else Path()):
            run_with_few_runs(command)


def test_the_command_that_ask_advises_runs(monkeypatch):
    monkeypatch.setattr(ask_more, "RUNS", 24)
    vary = {"setting": "reliability", "values": [0.4, 0.41]}
    question = {"settings": {"scenario.days": 31}, "vary": vary, "quantity": "major_attacks"}
    while "answer" not in (reply := ask_more.ask(question)):
        pass
    ask_more._question.cache_clear()
    [advice] = reply["answer"]["advice"]
    run_with_few_runs(advice["command"])


def test_every_command_in_the_scripts_of_the_web_app_has_only_options_that_exist():
    scripts = (Path(ask_more.__file__).parents[1] / "site").glob("*.js")
    pattern = re.compile(r"[`\"“ n]ceasefire ([a-z]+)([^`\"”\\]*)")
    found = [match.groups() for path in scripts for match in pattern.finditer(path.read_text("utf-8"))]
    assert len(found) > 10
    for name, rest in found:
        options = {option for parameter in main.commands[name].params for option in parameter.opts}
        assert {word for word in shlex.split(rest) if word.startswith("--")} <= options, name + rest
