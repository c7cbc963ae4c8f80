"""Every output that shows article-5 says what it lacks and names collective-defence."""

from __future__ import annotations

import html
import json
import re
from pathlib import Path

import pytest
from matplotlib.figure import Figure
from matplotlib.text import Text

import ceasefire
from analysis.documents.briefing.cases import brief_study
from analysis.figures import frame
from ceasefire.api.briefings import briefing
from ceasefire.page.dashboard import pictures as mesa_pictures
from ceasefire.page.request import CeasefireRequest, playback
from ceasefire.page.tools import analysts, folders
from environment.frameworks import framework as frameworks
from tests.support.command_line import printed

NAME = "article-5"
(CAVEAT,) = frameworks.caveats([NAME])
SHORT = ("--days", "10")


def has_caveat(text: object) -> bool:
    """Return whether a text has the caveat, however its lines are broken."""
    return re.sub(r"\s", "", CAVEAT) in re.sub(r"\s", "", html.unescape(str(text)))


def texts_of(figure: Figure) -> str:
    """Return all texts that a figure displays."""
    return " ".join(text.get_text() for text in figure.findobj(Text))


@pytest.fixture
def figures(monkeypatch: pytest.MonkeyPatch) -> list[str]:
    """The texts of each figure that is rendered; laying them out is skipped."""
    shown: list[str] = []
    monkeypatch.setattr(frame, "_lay_out", lambda figure: shown.append(texts_of(figure)))
    return shown


def test_the_caveat_says_what_is_lacking_and_names_the_fair_framework():
    assert all(words in CAVEAT for words in ("local action", "deep strike", "collective-defence"))
    assert frameworks.caveats(set(frameworks.shipped()) - {NAME}) == []


def test_the_fair_framework_differs_from_the_plan_only_in_the_tiers_of_the_partners():
    plan, fair = (frameworks.leaves(frameworks.load(name)) for name in ("multi-tier", "collective-defence"))
    differing = {key for key in plan if key not in fair or plan[key].value != fair[key].value}
    assert {key.partition(".")[0] for key in differing} == {"tier_2", "tier_3"}
    assert fair["tier_2.trigger"].value == "expanded"


@pytest.mark.quick_cases(4)
@pytest.mark.parametrize(
    "words",
    [
        ("frameworks", "show", "{}"),
        ("frameworks", "new", "own", "--from", "{}"),
        ("run", "--framework", "{}", *SHORT),
        ("run", "--framework", "{}", "--events", *SHORT),
        ("run", "--framework", "{}", "--format", "json", *SHORT),
    ],
    ids=" ".join,
)
@pytest.mark.parametrize("name", [NAME, "collective-defence"])
def test_commands_print_the_caveat_only_for_article_5(words, name, tmp_path):
    assert has_caveat(printed(*(word.format(name) for word in words), cwd=tmp_path)) == (name == NAME)


def test_the_list_of_frameworks_and_python_objects_have_the_caveat():
    run = ceasefire.run(NAME, days=10)
    figure = Figure()
    run.plot(figure.subplots())
    shown = [printed("frameworks", "list"), ceasefire.Framework.load(NAME), run, run.text, run._repr_html_()]
    assert [has_caveat(each) for each in (*shown, texts_of(figure))] == [True] * 6


@pytest.mark.slow
def test_the_web_app_and_the_dashboard_have_the_caveat():
    asked = {"framework": NAME, "settings": {"scenario.days": 10}}
    assert playback(CeasefireRequest.parse(asked))["caveats"] == [CAVEAT]
    assert analysts.settings()["caveats"][NAME] == [CAVEAT]
    assert has_caveat(mesa_pictures.everybody(ceasefire.build(NAME, days=10)))


@pytest.mark.long
def test_a_comparison_and_everything_read_from_its_folder_have_the_caveat(tmp_path, figures):
    folder, size = str(tmp_path / "stored"), ("--runs", "4", "--workers", "1", *SHORT)
    compare = ("compare", "multi-tier", NAME, *size, "--out", folder, "--resume")
    outputs = {
        "compare": printed(*compare),
        "compare as JSON": " ".join(json.loads(printed(*compare, "--format", "json"))["notes"]),
        "effects": printed("effects", folder, "--out", str(tmp_path / "tables")),
        "a section of effects": printed("effects", folder, "--section", "precision"),
        "effects as JSON": " ".join(json.loads(printed("effects", folder, "--format", "json"))["notes"]),
        "Results": ceasefire.Results(folder),
        "web app": " ".join(folders.stored_answer(tmp_path, {"folder": "stored"})["notes"]),
    }
    printed("report", folder)
    outputs["report"] = (Path(folder) / "report" / "report.html").read_text("utf-8").partition("<table")[0]
    assert [name for name, text in outputs.items() if not has_caveat(text)] == []
    assert len(figures) > 6 and [text[:200] for text in figures if not has_caveat(text)] == []


@pytest.mark.slow
def test_a_sweep_with_article_5_as_a_named_case_has_the_caveat(tmp_path, unrendered):
    study = 'name = "own"\ntitle = "Own"\nquestion = "Which?"\n[named.case]\nplan = {}\nother = { framework = "%s" }\n'
    (tmp_path / "own.toml").write_text(study % NAME, encoding="utf-8")
    assert has_caveat(printed("sweep", "own.toml", "--runs", "4", "--workers", "1", *SHORT, cwd=tmp_path))


@pytest.mark.long
def test_a_briefing_and_a_solution_have_the_caveat(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr("ceasefire.api.briefings.loopholes", lambda scenario: [])
    result = briefing(brief_study(NAME, {}, 2, 1), {}, 1)
    page = result.files["brief.html"].decode().partition("<table")[0]
    coarse = {"opportunities.value_points": 1, "readiness.initial": 1, "readiness.wear": 0}
    solved = ceasefire.solve(NAME, runs=0, settings=coarse | {"cohesion.fatigue_highest": 0})
    shown = (result, page, " ".join(result.to_dict()["notes"]), solved, solved.details())
    assert [has_caveat(each) for each in shown] == [True] * 5
