"""Run the README's example and the guides' commands. The site's build runs all examples that show output.

A guide's commands run in order in one folder, at reduced size, so each can use the files written before it.
"""

from __future__ import annotations

import re
import shlex
import shutil
from functools import partial
from pathlib import Path

import click
import numpy as np
import pandas as pd
import pytest

from analysis.evidence.signs import signs
from analysis.results.changes import CANDIDATES
from ceasefire import compare, main, sweep
from environment.log import Event
from experiments.compose import compose
from experiments.designs.design import build_design
from experiments.designs.study import Study, load_study, shipped_studies
from experiments.settings.scenario import resolve
from experiments.sweep import design_of
from experiments.talks.setting import resolve_talks
from tests.support.command_line import ROOT, ceasefire, printed
from tests.support.markdown import DOCUMENTS, commands, fences, text
from tests.support.tiers import long_except

OWN_TESTS = "docs/how-to/(cluster|event-data|exercise|reports|take-a-seat|web-app)"
"""Matches the guides whose commands need a server, a player, data or an extra, and are run by other tests."""
GUIDES = [
    name
    for name in DOCUMENTS
    if re.match("docs/(gallery|tutorials|how-to|reference)", name)
    and not re.match(OWN_TESTS, name)
    and commands(fences(name))
]
EVERYDAY_GUIDES = [name for name in GUIDES if re.match("docs/(tutorials|how-to/results-folders)", name)]
SMALL_SOLUTION = (
    "--set opportunities.value_points=1 --set readiness.wear=0 --set readiness.initial=1 "
    "--set cohesion.fatigue_highest=0"
)
SMALL = {
    "run": "--days 5",
    "talks": "--days 200",
    "compare": "--days 5 --runs 4 --workers 1",
    "sweep": "--days 5 --runs 4 --workers 1",
    "outlook": "--day 2 --major-attacks 0 --days 5 --runs 120 --workers 1",
    "validate": "--runs 2 --workers 1",
    "solve": f"--runs 0 {SMALL_SOLUTION}",
    "design": "--days 5 --runs 40 --draws 0 --workers 1",
    "learn": "--generations 0 --runs 40 --workers 1 --set scenario.days=5",
}
"""Options that make each command cheap. They override the documented ones."""


def run_small(words: list[str]) -> None:
    """Run a documented command at reduced size, and assert that it succeeds and prints something."""
    options = SMALL.get(words[0], "").split()
    if "--package" in words:
        options = ["--runs", "4"]
    if words[0] == "sweep" and any(word.startswith("talks.") for word in words):
        # The default horizon has precomputed package values, and is long enough for talks to agree.
        options = ["--runs", "4", "--workers", "1"]
    elif "lasting_agreement" in words:
        options = ["--set", "worth.runs=2", "--runs", "40" if words[0] == "design" else "2", "--workers", "1"]
    elif words[0] == "sweep" and "agreed" in words:
        options = ["--days", "60", "--set", "worth.runs=2", "--runs", "2", "--workers", "1"]
    if {"--change", "--assumptions"} <= set(words):
        options += ["--runs", "200"]  # the fewest that it accepts
    if words[0] == "validate" and "--signs" not in words:
        options += ["--draws", "1"]
    done = ceasefire(*words, *options)
    assert done.exit_code == 0 and done.stdout.strip(), f"{shlex.join(words)}\n{done.output[-2000:]}"


def small_study(name: str) -> Study:
    """Load a study and cut its design to two values per parameter, or a sample of eight."""
    study = load_study(name)
    changes = {
        "parameters": {key: values[:2] for key, values in study.parameters.items()},
        "sample": study.sample and study.sample.model_copy(update={"size": 8}),
    }
    return study.model_copy(update=changes)


@pytest.fixture
def reader_folder(tmp_path, monkeypatch, unrendered) -> None:
    """Work in a folder that contains only the example programs, without rendering figures."""
    shutil.copytree(ROOT / "examples", tmp_path / "examples")
    monkeypatch.chdir(tmp_path)


@pytest.mark.slow
@pytest.mark.parametrize("name", long_except(GUIDES, *EVERYDAY_GUIDES))
def test_the_commands_of_a_guide_run(name: str, reader_folder, monkeypatch) -> None:
    monkeypatch.setattr("ceasefire.api.changes.CANDIDATES", dict(list(CANDIDATES.items())[:2]))
    monkeypatch.setattr("ceasefire.api.validate.signs", lambda: signs()[:2])
    monkeypatch.setattr("ceasefire.commands.typed_study.load_study", small_study)
    monkeypatch.setattr("ceasefire.api.outlook.ROUND", 400)
    monkeypatch.setattr("ceasefire.api.outlook.WANTED_MATCHES", 160)
    for block in fences(name):
        if block.language == "toml":
            Path(block.body.splitlines()[0].removeprefix("# ")).write_text(block.body, "utf-8")
        for words in commands([block]):
            run_small(words[1:])


@pytest.mark.slow
def test_the_commands_for_event_data_run(reader_folder) -> None:
    days = pd.date_range("2025-03-01", "2025-08-15")
    counts = np.random.default_rng(1).poisson(np.where(days < "2025-06-12", 40, 10))
    pd.DataFrame({"date": days, "count": counts, "country": "Ukraine"}).to_csv("events.csv", index=False)
    documented = commands(fences("docs/how-to/event-data.md"))
    assert documented
    for words in documented:
        run_small(words[1:])


@pytest.mark.slow_cases(10)
@pytest.mark.slow
@pytest.mark.parametrize("name", shipped_studies())
@pytest.mark.parametrize("is_whole", long_except([False, True], False))
def test_a_built_in_study_has_a_valid_design(name: str, is_whole: bool) -> None:
    study = load_study(name)
    if study.sample and not is_whole:
        study = study.model_copy(update={"sample": study.sample.model_copy(update={"size": 2})})
    design = build_design(study, resolve_talks) if study.kind == "talks" else design_of(study)
    assert design.size() > 0


@pytest.mark.long
@pytest.mark.parametrize("name", shipped_studies())
def test_a_built_in_study_runs_with_its_full_design(name: str, reader_folder) -> None:
    cheap = "worth.runs=2" if load_study(name).kind == "talks" else "scenario.days=5"
    assert printed("sweep", name, "--set", cheap, "--runs", "2", "--workers", "1")


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize("name", [name for name in DOCUMENTS if name.startswith(("docs/", "README"))])
def test_documented_commands_have_valid_options(name: str) -> None:
    """Also covers pages whose commands need a server, a cluster or a PDF, and are run by other tests."""
    for program, command, *words in (each for each in commands(fences(name)) if len(each) > 1):
        if program == "ceasefire" and not command.startswith("-"):
            main.commands[command].make_context(command, words, click.Context(main))


@pytest.mark.parametrize("line", ["run --framwork none", "sweep reliabilty", "verify missing-folder"])
def test_a_wrong_command_in_a_guide_would_fail(line: str, reader_folder) -> None:
    with pytest.raises(AssertionError, match=line):
        run_small(line.split())


def test_the_first_screen_of_the_readme_has_the_question_a_chart_and_the_two_commands() -> None:
    screen = "\n".join(text("README.md").splitlines()[:18])
    assert "?**" in screen and screen.count("![") == 1
    assert re.findall(r"(?m)^\./run (.+?)  ", screen) == ["ceasefire sweep reliability", "pytest"]


@pytest.mark.long
def test_the_exhibit_of_the_readme_is_from_its_first_command(reader_folder) -> None:
    (exhibit,) = (block.body for block in fences("README.md") if block.language == "text")
    remaining = iter(printed("sweep", "reliability").splitlines())
    assert [line for line in exhibit.splitlines() if line not in remaining] == []


def test_the_help_recommends_the_first_steps_of_the_readme() -> None:
    first_screen = [block for block in fences("README.md") if block.heading == "Run it"]
    steps = [shlex.join(words) for words in commands(first_screen) if words[0] == "ceasefire"]
    assert re.findall(r"(?m)^ +(ceasefire .+?)  ", main.help) == steps


RUN_ELSEWHERE = [
    "ceasefire sweep reliability",
    "pytest",
    "ceasefire compare plan --change army=600k --assumptions",
    "ceasefire design --limit war_risk=1%",
    "ceasefire app --dashboard",
    "ceasefire app",
    "ceasefire play --exercise",
    "ceasefire play --seat usa",
]
"""The README's commands that `.ci/run` or the tests of the guides, the web app and the games run."""


@pytest.mark.slow
def test_the_commands_of_the_readme_run(reader_folder) -> None:
    documented = [shlex.join(words) for words in commands(fences("README.md"))]
    assert set(RUN_ELSEWHERE) < set(documented)
    for line in documented:
        if line not in RUN_ELSEWHERE:
            run_small(shlex.split(line)[1:])
    assert list(Path("results").glob("*/answer.csv"))


def at_small_size(function, *arguments, **options):
    """Call `compare` or `sweep` with eight short runs, whatever size the example asks for."""
    if options.get("quantity") == "lasting_agreement":
        return function(*arguments, **options | {"runs": 8, "settings": {"worth.runs": 2}, "workers": 1})
    return function(*arguments, **options | {"runs": 8, "days": 100, "workers": 1})


@pytest.mark.slow
@pytest.mark.filterwarnings("error")
@pytest.mark.parametrize("name", ["README.md", "docs/reference/parameters.md"])
def test_a_python_example_without_stored_output_runs(name: str, reader_folder, monkeypatch, capsys) -> None:
    for function in (compare, sweep):
        monkeypatch.setattr(f"ceasefire.api.sweeps.{function.__name__}", partial(at_small_size, function))
    blocks = [block.body for block in fences(name) if block.language == "python"]
    assert blocks
    variables = {"__name__": "__main__"}
    for code in blocks:
        exec(code, variables)
        answer = " ".join(capsys.readouterr().out.split())
        if "CeasefireModel" in code:
            assert answer.isdigit(), "the number of major attacks"
        else:
            assert "8 runs" in answer and "failed" not in answer


EXAMPLE = "examples/cautious_neighbour.py"


def test_the_command_in_the_custom_agent_example_runs(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(ROOT)
    (line,) = re.findall(r"^ +ceasefire (.*)$", text(EXAMPLE), re.MULTILINE)
    done = ceasefire(*shlex.split(line))
    assert done.exit_code == 0, done.output
    assert done.stdout.startswith("In this simulation the cease-fire ")


def test_the_cautious_neighbour_commits_only_short_minor_violations() -> None:
    party = f"{ROOT / EXAMPLE}:CautiousNeighbour"
    run = compose(resolve("multi-tier", settings={"rules.russia": party}, days=120), 1, 0)
    run.run()
    ordered = [row.level for row in run.log if row.event == Event.OPPORTUNITY and row.actor == 0]
    assert set(ordered) == {0, 1, 2}
    assert not any(row.event == Event.VIOLATION_ESCALATES and row.actor == 0 for row in run.log)
    lasted = [row.x for row in run.log if row.event == Event.VIOLATION_ENDS and row.actor == 0]
    assert lasted
    assert max(lasted) <= 48.0
    assert not any(row.event == Event.STRATEGIC_REVIEW and row.actor == 0 and row.x for row in run.log)
