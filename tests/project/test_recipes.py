"""Apply the recipes of CONTRIBUTING.md to a copy of the repository, and check their commands' output."""

from __future__ import annotations

import json
import os
import re
import shlex
import shutil
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

import pytest

from docs._site.subpages import FOLDER, REFERENCE
from tests.support.command_line import ROOT, python
from tests.support.markdown import Fence, commands, fences, text
from tests.support.tiers import long_except

needs_git = pytest.mark.skipif(
    shutil.which("git") is None or not (ROOT / ".git").exists(), reason="needs Git to list the files to copy"
)


def recipe(number: int) -> list[Fence]:
    return [block for block in fences("CONTRIBUTING.md") if block.heading.startswith(f"{number}. ")]


def tree(into: Path) -> Path:
    """Copy all files that Git does not ignore into a folder, and return the folder."""
    listed = subprocess.run(
        ["git", "ls-files", "-co", "--exclude-standard", "-z"], cwd=ROOT, capture_output=True, check=True
    )
    for name in listed.stdout.decode().split("\0"):
        if name and (ROOT / name).is_file():
            (into / name).parent.mkdir(parents=True, exist_ok=True)
            shutil.copyfile(ROOT / name, into / name)
    subprocess.run(["git", "init", "-q", "."], cwd=into, check=True)
    return into


STEP = re.compile(
    r"""^-[ ](?:
        In[ ]`(?P<file>[^`]+)`,[ ](?:replace[ ]`(?P<old>[^`]+)`[ ]with[ ]`(?P<new>[^`]+)`
                                    |put[ ]`(?P<line>[^`]+)`[ ]below[ ]`(?P<above>[^`]+)`)
        |(?P<verb>Write|Add[ ]to)[ ]`(?P<target>[^`]+)`:\n\n```\w+\n(?P<body>.*?)```
    )""",
    re.MULTILINE | re.DOTALL | re.VERBOSE,
)


def apply(number: int, folder: Path) -> None:
    """Make the edits that a recipe describes."""
    start = text("CONTRIBUTING.md").split(f"\n### {number}. ")[1]
    section = re.split(r"\n##+ ", start)[0]
    steps = list(STEP.finditer(section))
    assert len(steps) == len(re.findall("^- ", section, re.MULTILINE)) > 0, (
        f"recipe {number} has steps to follow"
    )
    for step in steps:
        path = folder / (step["file"] or step["target"])
        if step["verb"]:
            before = f"{path.read_text('utf-8')}\n" if step["verb"] == "Add to" else ""
            path.write_text(before + step["body"], encoding="utf-8")
            continue
        before = path.read_text("utf-8")
        if step["old"]:
            after = before.replace(step["old"], step["new"])
        else:
            after = re.sub(
                rf"^( *){re.escape(step['above'])}.*\n",
                lambda found, line=step["line"]: f"{found[0]}{found[1]}{line}\n",
                before,
                count=1,
                flags=re.MULTILINE,
            )
        assert after != before, f"recipe {number}: {step[0]}"
        path.write_text(after, encoding="utf-8")


@pytest.fixture(scope="module")
def changed(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Return a copy of the repository with every recipe applied, except those that need a copy of their own."""
    folder = tree(tmp_path_factory.mktemp("tree"))
    for number in RECIPES:
        if number not in OWN_COPIES:
            apply(number, folder)
    return folder


@pytest.fixture(scope="module")
def with_parameter(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Return a copy with only the parameter added, because it must keep the digests that other recipes change."""
    folder = tree(tmp_path_factory.mktemp("tree"))
    apply(WITH_PARAMETER, folder)
    return folder


@pytest.fixture(scope="module")
def with_issue(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Return a copy with only the issue added, because that raises the model version."""
    folder = tree(tmp_path_factory.mktemp("tree"))
    apply(WITH_ISSUE, folder)
    return folder


def remove_output(folder: Path) -> None:
    """Undo what an earlier recipe's commands wrote, because recipes share their copy."""
    lists = (REFERENCE / FOLDER).relative_to(ROOT)
    shutil.rmtree(folder / "results", ignore_errors=True)
    shutil.copytree(ROOT / lists, folder / lists, dirs_exist_ok=True)


def follow(number: int, folder: Path, compiled: bool) -> Iterator[str]:
    """Run a recipe's commands in the edited copy, compiled or as plain Python, and yield their output."""
    env = os.environ | {
        "CEASEFIRE_CACHE": str(folder.parent / "cache"),
        "CEASEFIRE_PLAIN": "0" if compiled else "1",
        "PYTHONPATH": "",
        "PYTEST_ADDOPTS": "-n 0",
    }
    remove_output(folder)
    for words in commands(recipe(number), "ceasefire|pytest|python"):
        arguments = words[1:] if words[0] == "python" else ["-m", *words]
        done = subprocess.run(
            [sys.executable, *arguments],
            cwd=folder,
            env=env,
            capture_output=True,
            text=True,
            timeout=300,
            check=False,
            encoding="utf-8",
        )
        assert done.returncode == 0, f"{shlex.join(words)}\n{done.stdout[-2000:]}{done.stderr[-2000:]}"
        yield done.stdout


def check_rule(printed: list[str]) -> None:
    _, listed, *runs, tested = printed
    assert "Wrote docs" in listed
    assert re.search(r"\b\d+ passed", tested), tested
    new_rule, default, frozen = (json.loads(each)["outcomes"] for each in runs)
    assert new_rule != default
    for outcomes, words in zip((default, frozen), commands(recipe(1), "ceasefire")[1:], strict=True):
        unedited = python("-m", *words, CEASEFIRE_PLAIN="1")
        assert outcomes == json.loads(unedited.stdout)["outcomes"], words


def check_framework(printed: list[str]) -> None:
    said, story = printed
    assert "valid" in said
    assert "two-days" in said
    assert "One tier of the coalition within two days" in story
    assert "tier 1 opens" in story


def check_decision_rule(printed: list[str]) -> None:
    story, tested = printed
    assert story.startswith("In this simulation the cease-fire")
    assert re.search(r"\b1 passed", tested), tested


def check_outcome(printed: list[str]) -> None:
    outcomes = json.loads(printed[0])["outcomes"]
    assert outcomes["worst_day"] >= outcomes["recorded_per_day"] > 0


def check_party(printed: list[str]) -> None:
    compiled, without, in_python = (json.loads(each)["outcomes"] for each in printed)
    assert compiled == in_python
    assert compiled["recorded_per_day"] < without["recorded_per_day"]


def check_quantity(printed: list[str]) -> None:
    results, tested = printed
    rows = [row for row in json.loads(results)["tidy"] if row["quantity"].startswith("cases")]
    assert "cases" in {row["quantity"] for row in rows}
    assert all(row["estimate"] >= 0 for row in rows) and any(row["estimate"] > 0 for row in rows)
    assert re.search(r"\b1 passed", tested), tested


def check_issue(printed: list[str]) -> None:
    one, compared = map(json.loads, printed)
    assert one["outcomes"]["agreed_prisoners"] == "exchanged"
    shares = {row["quantity"]: row["estimate"] for row in compared["tidy"]}
    assert shares["agreed_prisoners_exchanged"] > shares["agreed_prisoners_held"]


WITH_PARAMETER, WITH_ISSUE = 1, 7
OWN_COPIES = {WITH_PARAMETER: "with_parameter", WITH_ISSUE: "with_issue"}
RECIPES = {
    1: check_rule,
    2: check_framework,
    3: check_decision_rule,
    4: check_outcome,
    5: check_party,
    6: check_quantity,
    7: check_issue,
}


@pytest.mark.slow
@needs_git
@pytest.mark.parametrize("number", long_except(RECIPES, 2))
@pytest.mark.parametrize("compiled", [False, pytest.param(True, marks=pytest.mark.long)])
def test_a_recipe_has_its_documented_effect(
    number: int, compiled: bool, request: pytest.FixtureRequest
) -> None:
    folder = request.getfixturevalue(OWN_COPIES.get(number, "changed"))
    RECIPES[number](list(follow(number, folder, compiled)))


def test_every_recipe_is_tested() -> None:
    numbers = re.findall(r"^### (\d+)\. ", text("CONTRIBUTING.md"), re.MULTILINE)
    assert [int(number) for number in numbers] == list(RECIPES)
