"""``ceasefire brief`` from end to end: files, numbers that trace to their runs, other settings, other sentences."""

from __future__ import annotations

import html
import json
import re
from pathlib import Path

import pytest

from analysis.documents.briefing.annexes import ANNEXES, annex_studies
from analysis.documents.briefing.cases import brief_study
from analysis.documents.briefing.shipped import simulate
from analysis.quantities import partner_tiers
from environment.frameworks import load, shipped
from experiments.folder import ASSESSMENT, store_file
from experiments.sweep import design_of
from tests.command_line import ceasefire

FRAMEWORKS = Path(__file__).parents[1] / "environment" / "data" / "frameworks"


@pytest.fixture(autouse=True)
def _solved(monkeypatch):
    """Solving a framework takes a minute, and has tests of its own."""
    monkeypatch.setattr(
        "analysis.documents.briefing.shipped.loopholes", lambda _: ["Stay below the threshold."]
    )


@pytest.fixture(scope="module")
def place(tmp_path_factory):
    return tmp_path_factory.mktemp("briefing")


def test_a_briefing_is_written_traced_and_reused(place, monkeypatch):
    monkeypatch.chdir(place)
    first = ceasefire("brief", "--runs", "20", "--out", "out", "--format", "json")
    assert first.exit_code == 0, first.output
    assert "Simulating" in first.stderr
    (said,) = json.loads(first.stdout)
    assert said["loopholes"] and "sets of values" in said["likely"]
    page = (place / "out" / "brief.html").read_text("utf-8")
    assert all(answer["question"] in page for answer in said["answers"])
    assert (
        "http" not in page.replace("http-equiv", "").replace("http://www.w3.org", "")
        and "<script" not in page
    )
    assert (place / "out" / "brief.pdf").read_bytes().startswith(b"%PDF")
    assert set(json.loads((place / "out" / "numbers.json").read_text())) == set(said["numbers"])
    assert (place / "out" / "numbers.csv").read_text().count("\n") == len(said["numbers"]) + 1

    names = [
        name
        for name in said["numbers"]
        if name.endswith(".as-agreed") or "reach" in name or "change-war" in name
    ]
    for name in (names[0], next(each for each in names if "change" in each), names[-1]):
        traced = ceasefire("trace", name)
        assert traced.exit_code == 0 and "EQUAL" in traced.output.upper(), traced.output
        assert "NOT EQUAL" not in traced.output
    assert ceasefire("verify", said["folder"]).exit_code == 0

    earlier = {"draws": {"holds": {"values": [0.5, 0.9], "error": 0.01}}, "loopholes": ["Known before."]}
    store_file(Path(said["folder"]), ASSESSMENT, json.dumps(earlier).encode())
    again = ceasefire("brief", "--runs", "20")
    assert again.exit_code == 0 and "Simulating" not in again.stderr
    assert f"make {round(100 * said['best_guesses']['added']['best'])} more of 100" in " ".join(
        again.stdout.split()
    )
    assert "Known before." in again.stdout and ceasefire("verify", said["folder"]).exit_code == 0


def test_a_simulation_that_stores_nothing_gives_the_same_numbers(place, monkeypatch):
    monkeypatch.chdir(place)
    (said,) = json.loads(ceasefire("brief", "observe-only", "--runs", "20", "--format", "json").stdout)
    made = simulate(brief_study("observe-only", {}, 20, 1)).numbers
    simulated = {name: number.as_json() for name, number in made.items()}
    assert simulated == {name: number | {"replay": []} for name, number in said["numbers"].items()}


def test_another_setting_gives_another_answer(place, monkeypatch):
    monkeypatch.chdir(place)
    kept = ceasefire("brief", "--runs", "20", "--set", "reliability=0.95").stdout
    broken = ceasefire("brief", "--runs", "20", "--set", "reliability=0.1").stdout
    assert "More often than not: partners answer" in kept
    assert "Not reliably: partners answer only" in broken
    assert "over 20 sets of values" in " ".join(kept.split())


@pytest.mark.parametrize(
    ("words", "expected"),
    [
        (("multi-teir",), "multi-tier"),
        (("--set", "reliabilty=0.5"), "reliability"),
        (("--set", "scenario.days=30"), "a year"),
        (("--runs", "5"), "20"),
        ((".",), "`ceasefire report` reads a results folder"),
    ],
)
def test_bad_input_fails_with_one_sentence_before_anything_runs(words, expected, place, monkeypatch):
    monkeypatch.chdir(place)
    done = ceasefire("brief", *words)
    assert done.exit_code == 2 and expected in done.output and "Simulating" not in done.output


@pytest.mark.parametrize("name", [name for name in shipped() if partner_tiers(load(name))])
def test_annexes_of_every_framework_can_be_simulated(name):
    studies = annex_studies(name, {"reliability": 0.6}, 100, 1)
    assert list(studies) == [*ANNEXES]
    for key in ("parts", "variants"):
        assert len(design_of(studies[key]).points) == len(studies[key].named["case"]) > 5


def test_a_full_briefing_has_annexes_whose_numbers_trace(place, monkeypatch):
    monkeypatch.chdir(place)
    done = ceasefire("brief", "article-5", "--full", "--runs", "20", "--out", "full", "--format", "json")
    assert done.exit_code == 0, done.output
    assert "the same command resumes" in done.stderr
    (said,) = json.loads(done.stdout)
    assert [table["key"] for table in said["annexes"]] == [*ANNEXES]
    page = (place / "full" / "brief.html").read_text("utf-8")
    assert "an unknown number" not in page + done.stdout
    assert all(table["title"] in html.unescape(page) for table in said["annexes"])
    names = [
        name
        for name in said["numbers"]
        if name.startswith(("brief-article-5-term", "brief-article-5-shares"))
    ]
    for name in (names[0], names[-1]):
        traced = ceasefire("trace", name)
        assert traced.exit_code == 0 and "NOT EQUAL" not in traced.output.upper(), traced.output


def test_text_of_a_users_file_stays_text(place, monkeypatch):
    monkeypatch.chdir(place)
    title = "<script>alert(1)</script> #strong[x] {holds} $x$"
    law = (FRAMEWORKS / "observe-only.toml").read_text("utf-8")
    law = re.sub(
        "(?m)^title = .*$", lambda _: f'title = "{title}"', law.replace('"observe-only"', '"mine"', 1)
    )
    (place / "mine.toml").write_text(law, "utf-8")
    done = ceasefire("brief", "mine.toml", "--runs", "20", "--out", "mine")
    assert done.exit_code == 0 and done.stdout.startswith(title), done.output
    page = (place / "mine" / "brief.html").read_text("utf-8")
    assert "&lt;script&gt;" in page and "<script" not in page
