"""article-5 stands for collective-defence. Outputs of earlier model versions say what their own file lacks."""

from __future__ import annotations

import html
import json
import re
from pathlib import Path

import pytest
from matplotlib.figure import Figure
from matplotlib.text import Text

import ceasefire
from analysis.charts import frame, heading
from ceasefire.api.briefings import briefing
from ceasefire.documents.briefing.annexes import annex_studies
from ceasefire.documents.briefing.cases import brief_study
from ceasefire.page.dashboard import pictures as mesa_pictures
from ceasefire.page.request import CeasefireRequest, playback
from ceasefire.page.tools import folders
from environment.frameworks import framework as frameworks
from environment.talks.packages import code_of
from experiments.settings.scenario import listed_frameworks
from experiments.talks.setting import resolve_talks
from experiments.talks.terms import ceasefire as treaty_scenario
from tests.support.command_line import printed
from tests.support.outputs import web_text

NAME = "article-5"
(CAVEAT,) = frameworks.caveats([NAME])
OF_13 = {"model_version": 13}
SHORT = ("--days", "10", "--set", "model_version=13")
OLD_TITLE = frameworks.load(NAME).title


def has_caveat(text: object) -> bool:
    """Return whether a text has the caveat, however its lines are broken."""
    return re.sub(r"\s", "", CAVEAT) in re.sub(r"\s", "", html.unescape(str(text)))


def texts_of(figure: Figure) -> str:
    """Return all texts that a figure displays."""
    return " ".join(text.get_text() for text in figure.findobj(Text))


@pytest.fixture
def figures(monkeypatch: pytest.MonkeyPatch) -> list[str]:
    """The texts of each figure that is rendered, with any exhibit right above it; laying them out is skipped."""
    shown: list[str] = []
    monkeypatch.setattr(
        frame, "_lay_out", lambda figure: shown.append(texts_of(figure) + heading._SAID_ABOVE.get())
    )
    return shown


def test_the_caveat_says_what_is_lacking_and_names_the_fair_framework():
    assert all(words in CAVEAT for words in ("local action", "deep strike", "collective-defence"))
    assert frameworks.caveats(set(frameworks.shipped()) - {NAME}) == []


def test_the_fair_framework_differs_from_the_plan_only_in_the_tiers_of_the_partners():
    plan, fair = (frameworks.leaves(frameworks.load(name)) for name in ("multi-tier", "collective-defence"))
    differing = {key for key in plan if key not in fair or plan[key].value != fair[key].value}
    assert {key.partition(".")[0] for key in differing} == {"tier_2", "tier_3"}
    assert fair["tier_2.trigger"].value == "expanded"


@pytest.mark.parametrize(
    "words", [("frameworks", "list"), ("list",), ("list", "frameworks", "--format", "json")]
)
def test_lists_leave_out_article_5(words):
    text = printed(*words)
    assert "collective-defence" in text and NAME not in text


def test_only_earlier_versions_list_article_5():
    assert {*frameworks.shipped()} - {*listed_frameworks()} == {NAME}
    assert listed_frameworks(13) == [*frameworks.shipped()]


def test_article_5_is_shown_loaded_and_copied_as_collective_defence(tmp_path):
    fair = ceasefire.Framework.load("collective-defence")
    assert ceasefire.Framework.load(NAME) == fair
    assert printed("frameworks", "show", NAME) == printed("frameworks", "show", fair.name)
    printed("frameworks", "new", "own", "--from", NAME, cwd=tmp_path)
    assert ceasefire.Framework.load(tmp_path / "own.toml").to_dict()["tier_2"] == fair.to_dict()["tier_2"]


def test_a_briefing_has_the_title_and_the_annexes_of_the_framework_that_is_meant():
    def cases(name, settings):
        return {key: study.named for key, study in annex_studies(name, settings, 8, 1).items()}

    assert brief_study(NAME, {}, 2, 1).title == frameworks.load("collective-defence").title
    assert brief_study(NAME, OF_13, 2, 1).title == OLD_TITLE
    assert cases(NAME, {}) == cases("collective-defence", {}) != cases(NAME, OF_13)


@pytest.mark.parametrize("terms", [{}, {"deployment": "rear"}, {"binding": "two-sided"}])
def test_the_terms_of_a_treaty_change_the_tiers_of_the_framework_that_is_meant(terms):
    def framework_of(guarantee, settings):
        code = code_of({"guarantee": guarantee, "term": "15"} | terms)
        return treaty_scenario(resolve_talks(settings=settings), code).framework

    assert framework_of(NAME, {}) == framework_of("collective-defence", {})
    assert len(framework_of(NAME, OF_13).tiers) == 1


@pytest.mark.slow
def test_no_file_of_a_current_comparison_describes_the_old_file(tmp_path, unrendered):
    folder = tmp_path / "runs"
    size = ("--runs", "4", "--workers", "1", "--days", "10")
    answer = printed("compare", "plan", NAME, *size, "--out", str(folder))
    assert f"collective defence ({NAME})" in answer
    for text in (answer, *((folder / name).read_text("utf-8") for name in ("answer.md", "runs.csv"))):
        assert OLD_TITLE not in text and not has_caveat(text)


@pytest.mark.quick_cases(2)
@pytest.mark.parametrize(
    "words",
    [
        ("run", "--framework", "{}", *SHORT),
        ("run", "--framework", "{}", "--events", *SHORT),
        ("run", "--framework", "{}", "--format", "json", *SHORT),
    ],
    ids=" ".join,
)
@pytest.mark.parametrize("name", [NAME, "collective-defence"])
def test_commands_print_the_caveat_only_for_article_5(words, name, tmp_path):
    assert has_caveat(printed(*(word.format(name) for word in words), cwd=tmp_path)) == (name == NAME)


def test_python_objects_have_the_caveat():
    run = ceasefire.run(NAME, days=10, **OF_13)
    figure = Figure()
    run.plot(figure.subplots())
    shown = [run.scenario.framework, run, run.text, run._repr_html_()]
    assert [has_caveat(each) for each in (*shown, texts_of(figure))] == [True] * 5


@pytest.mark.slow
def test_the_web_app_and_the_dashboard_have_the_caveat():
    asked = {"framework": NAME, "settings": {"scenario.days": 10} | OF_13}
    assert playback(CeasefireRequest.parse(asked))["caveats"] == [CAVEAT]
    assert has_caveat(mesa_pictures.everybody(ceasefire.build(NAME, days=10, **OF_13)))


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
        "web app": web_text(folders.stored_answer(tmp_path, {"folder": "stored"})),
    }
    printed("report", folder)
    outputs["report"] = (Path(folder) / "report" / "report.html").read_text("utf-8").partition("<figure")[0]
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
    result = briefing(brief_study(NAME, OF_13, 2, 1), {}, 1)
    page = result.files["brief.html"].decode().partition("<figure")[0]
    coarse = {"opportunities.value_points": 1, "readiness.initial": 1, "readiness.wear": 0}
    solved = ceasefire.solve(NAME, runs=0, settings=OF_13 | coarse | {"cohesion.fatigue_highest": 0})
    shown = (result, page, " ".join(result.to_dict()["notes"]), solved, solved.details())
    assert [has_caveat(each) for each in shown] == [True] * 5
