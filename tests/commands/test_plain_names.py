"""Test that readers see "the plan" and the incentive, while data keep the names that programs rely on."""

from __future__ import annotations

import re

import pytest
from docx import Document
from matplotlib.figure import Figure
from matplotlib.text import Text

import ceasefire
from analysis.estimation.reach import TOO_FEW
from analysis.results.sections.reach_text import reach_sentence
from ceasefire.commands.cli import main
from tests.support.command_line import printed
from tests.support.effect_tables import headline_of

STORED = re.compile(
    r"multi-tier(?!-europe)|(?<!optimal )(?<!the )violator|hardly|strongly|preagreed|24 h / 72 h"
)


@pytest.mark.parametrize("command", ["", *main.commands])
def test_help_has_plain_names(command):
    assert not STORED.findall(printed(*command.split(), "--help"))


@pytest.mark.parametrize("options", [(), ("--events",)])
def test_a_run_has_plain_names(options):
    text = printed("run", "--days", "5", "--set", "violator=strongly", *options)
    assert "the plan" in text and "incentive=high" in text and not STORED.findall(text)


@pytest.mark.parametrize("command", ["list", "frameworks"])
def test_the_list_of_frameworks_has_plain_titles(command):
    text = printed(command)
    assert "The plan with Europe replacing the United States" in text and "24 h / 72 h" not in text


@pytest.mark.slow
def test_readers_get_plain_names_and_programs_get_stored_ones(tmp_path, unrendered):
    results = ceasefire.compare(
        "plan",
        "snapback",
        incentive="high",
        arrival_hours=36,
        runs=8,
        days=20,
        out=tmp_path / "out",
        workers=1,
    )
    memo = Document(str(results.memo(tmp_path / "memo.docx")))
    texts = [
        str(results),
        printed("effects", str(results.folder), "--all"),
        " ".join(text.get_text() for text in results.plot(Figure().subplots()).findobj(Text)),
        " ".join(
            part.text for part in (memo.paragraphs[1], memo.paragraphs[-1], *memo.tables[0].columns[0].cells)
        ),
    ]
    for text in texts:
        assert "the plan" in text and not STORED.findall(text)
    assert "multi-tier" in results.summary().index and {*headline_of(results)["violator"]} == {"strongly"}
    for table in (results.tidy(), results.runs):
        assert "multi-tier" in {*table["framework"]}
    assert "multi-tier" in {row["framework"] for row in results.to_dict()["tidy"]}
    assert "multi-tier" in set(results.runs["framework"])


def test_a_framework_is_shown_with_its_plain_title():
    plan = ceasefire.Framework.load("plan")
    assert printed("frameworks", "show", "plan").startswith("multi-tier: The plan\n")
    assert repr(plan).startswith("Framework 'multi-tier': The plan\n")
    assert plan.replace({"tier_2.deadline_hours": 48}).title == "The plan (modified)"
    assert plan.to_dict()["title"] == "The 24 h / 72 h plan"


def test_a_users_framework_keeps_its_title():
    own = ceasefire.Framework.load("plan").replace(name="mine", title="The 24 h / 72 h plan, as I read it")
    assert "The 24 h / 72 h plan, as I read it" in repr(own)


def test_the_parts_of_the_arrival_time_have_plain_labels():
    row = {"outcome": "days_survived", "target": 0.5, "at": "", "status": TOO_FEW}
    subjects = {"days_survived": "days in force"}
    for part in ("mean", "minimum"):
        sentence = reach_sentence(subjects, row | {"parameter": f"response.preagreed_{part}_hours"})
        assert "delay of a pre-agreed response" in sentence and not STORED.findall(sentence)
