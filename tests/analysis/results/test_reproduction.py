"""A memo alone is enough to reproduce its table, and tells nothing about its author's machine."""

from __future__ import annotations

import re
import shlex
import tarfile
import tomllib
import zipfile
from pathlib import Path

import pytest
from docx import Document

import ceasefire
from analysis.answers.reproduction import Reproduction
from analysis.wording.setting_words import describe_settings
from environment.frameworks import framework as frameworks
from experiments.settings.keys import rule_file
from tests.shown_numbers.reading import flat, memo_parts
from tests.support.command_line import printed

pytestmark = pytest.mark.usefixtures("unrendered")
SMALL = {"runs": 8, "workers": 1, "progress": False}
PRIVATE = "private client"


def variant():
    plan = ceasefire.Framework.load("plan")
    return plan.replace(
        name="no-tier-3", tier_3=None, tier_2={"deadline_hours": 60}, us={"participates": False}
    )


def own_files(folder):
    (folder / "tense.toml").write_text('[set]\n"reliability" = 0.9\n', "utf-8")
    return variant().save(folder / "mine.toml"), folder / "tense.toml"


def comparison(folder):
    return ceasefire.compare("plan", "ad-hoc", reliability=0.7, seed=3, **SMALL)


def what_if(folder):
    framework, scenario = own_files(folder)
    return ceasefire.compare(framework, scenario=scenario, changes={"state.DEU.takes_part": 0}, **SMALL)


def sweep(folder):
    cases = {"eFP at $5bn": {"reliability": 0.9}, "our draft": {"framework": str(own_files(folder)[0])}}
    return ceasefire.sweep(ceasefire.Study(named={"option": cases}), **SMALL)


def typed_sweep(folder):
    framework, _ = own_files(folder)
    grid = {"reliability": [0.2, 0.8], "arrival_hours": [18, 72]}
    return ceasefire.sweep(
        grid, framework=framework, quantity="cost", baseline="Ukraine alone", seed=3, **SMALL
    )


def outlook(folder):
    return ceasefire.outlook(variant(), scenario=own_files(folder)[1], day=3, days=200, runs=120, workers=1)


def own_framework(folder):
    return ceasefire.compare("plan", variant(), **SMALL)


def older_folder(folder):
    with tarfile.open(Path(__file__).parents[2] / "released" / "results" / "semantics-9.tar.xz") as archive:
        archive.extractall(folder, filter="data")
    return ceasefire.Results(folder / "semantics-9")


@pytest.mark.slow_cases(1)
@pytest.mark.slow
@pytest.mark.parametrize(
    "make", [what_if, comparison, sweep, typed_sweep, outlook, own_framework, older_folder]
)
def test_a_memo_alone_reproduces_its_table_in_an_empty_folder(make, tmp_path, monkeypatch):
    author, reader = tmp_path / PRIVATE, tmp_path / "reader"
    author.mkdir(), reader.mkdir()
    monkeypatch.chdir(author)
    path = make(author).memo()
    assert PRIVATE not in zipfile.ZipFile(path).read("word/document.xml").decode()
    memo = Document(str(path))
    monkeypatch.chdir(reader)
    for name, text in zip(memo.paragraphs, memo.paragraphs[1:], strict=False):
        if text.style.name == "macro":
            (reader / name.text).write_text(text.text, "utf-8")
    [instructions] = [each.text for each in memo.paragraphs if each.text.startswith("To reproduce")]
    words = shlex.split(instructions.partition("ceasefire ")[2])
    lines = [" ".join(line.split()) for line in printed(*words, "--workers", "1").splitlines()]
    [[_, *rows]], _ = memo_parts((author / path).read_bytes())
    for row in rows:
        numbers = flat(" ".join(row[1:]))
        assert any(line.endswith(numbers) for line in lines), numbers


@pytest.mark.slow
def test_a_report_names_no_folder_of_its_author(tmp_path, monkeypatch):
    monkeypatch.setattr("ceasefire.documents.report.report_files.has_typst", lambda: False)
    (author := tmp_path / PRIVATE).mkdir()
    framework, scenario = own_files(author)
    changes = {"reliability": 0.2}
    ceasefire.compare("plan", framework, scenario=scenario, changes=changes, out=tmp_path / "runs", **SMALL)
    printed("report", str(tmp_path / "runs"))
    files = [each for each in (tmp_path / "runs" / "report").rglob("*") if each.is_file()]
    assert files and not [each.name for each in files if re.search(b"private.client", each.read_bytes())]


@pytest.mark.parametrize("name", frameworks.shipped())
def test_the_annex_holds_every_value_of_a_framework(name):
    framework, again = ceasefire.Framework.load(name).replace(name="mine"), Reproduction.of_new_runs()
    text = again.files[again.framework(framework)]
    assert frameworks.from_mapping(tomllib.loads(text)).to_dict() == framework.to_dict()


def test_the_changed_clauses_of_a_framework_are_stated():
    again = Reproduction.of_new_runs()
    again.framework(variant())
    [sentences] = again.frameworks
    for change in ({"framework.tier_2.deadline_hours": 60}, {"framework.us.participates": False}):
        assert describe_settings(change) in sentences


@pytest.mark.parametrize("rule", ["/home/me/secret/mine.py:Mine", r"C:\Users\me\secret\mine.py:Mine"])
def test_the_file_of_an_agent_is_named_without_its_folder(rule):
    again = Reproduction.of_new_runs()
    again.set_command("run", {}, {"rules.russia": rule})
    assert rule_file(rule)
    request, _, command = again.instructions().partition("ceasefire ")
    assert "mine.py" in request and "secret" not in request
    assert command.split() == ["run", "--set", "rules.russia=mine.py:Mine"]
