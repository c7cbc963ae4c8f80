"""Results folders in the web app: the library's own answers, other quantities, the list, and replays."""

from __future__ import annotations

import io
import json
import runpy
import shutil
import tarfile
from contextlib import chdir
from pathlib import Path
from urllib.parse import unquote

import pytest
from PIL import Image

import ceasefire
from analysis.wording.notes import Note
from ceasefire.page.request import CeasefireRequest, playback
from ceasefire.page.tools import folder_list, folder_runs, folders
from environment.errors import BadInput, CeasefireError
from experiments.storage.folder import discard_file, read_provenance
from experiments.storage.lock import FolderLock
from tests.support.browsers import downloaded, open_page
from tests.support.outputs import box_texts, boxed_text, one_line, read_memo, web_text
from tests.support.page_server import ROOT
from tests.support.stored_sweeps import build_once, rendering_nothing
from tests.support.tiers import long_except

pytestmark = pytest.mark.slow

ARCHIVES = {
    "what-if": "stored-0.5.0/what-if",
    "sampled": "stored-0.7.0/sobol",
    "talks": "stored-1.0.0/talks",
    "old": "results/semantics-3",
    "own-class": "stored-0.7.0/own-class",
    "ranges": "stored-0.5.0/beliefs",
}
MARKUP = "<img src=x onerror=alert(1)>"
BRITTLE = """
import ceasefire
open({trace!r}, "wb").close()

class Brittle(ceasefire.Russia):
    def at_opportunity(self, situation):
        if situation.u < 0.05:
            raise ValueError("planted")
        return 2
"""
SMALL = {"runs": 8, "days": 20, "workers": 1, "figures": False}


def build(root: Path) -> None:
    """Unpack folders of earlier releases, and add one with failed runs and then a sweep of cost."""
    for name, archive in ARCHIVES.items():
        with tarfile.open(ROOT / "tests" / "released" / f"{archive}.tar.xz") as packed:
            packed.extractall(root / "unpacked", filter="data")
        [folder] = (root / "unpacked").iterdir()
        folder.rename(root / name)
    (root / "brittle.py").write_text(BRITTLE.format(trace=str(root / "imported")), "utf-8")
    with chdir(root), rendering_nothing():
        with pytest.raises(CeasefireError, match="failed"):
            study = {"question": f"Does {MARKUP} last?", "parameters": {"reliability": [0.2, 0.8]}}
            ceasefire.sweep(study, russia=f"{root / 'brittle.py'}:Brittle", out="failed", **SMALL)
        ceasefire.sweep({"reliability": [0.2, 0.8]}, quantity="cost", out="sweep", **SMALL)
    (root / "imported").unlink()


@pytest.fixture(scope="session")
def root(tmp_path_factory):
    return build_once(tmp_path_factory, "results-folders", build)


@pytest.fixture(scope="module")
def server(root, served):
    """The shared server, which has the folders while these tests run."""
    results = shutil.copytree(root, served.folder / "results", dirs_exist_ok=True)
    yield served
    shutil.rmtree(results)
    results.mkdir()


def snapshot(root):
    return {path: path.stat().st_mtime_ns for path in root.rglob("*")}


def check_shows(page, result):
    """Check that the page has a chart, and the exhibit and the commands that Python prints for a result."""
    page.wait_for_selector("#folder-answer img")
    answer = result.displayed()
    assert one_line(page.inner_text("#folder-answer .exhibit")) == boxed_text(answer)
    commands = [Note.of(line).command for line in answer.advice]
    assert page.locator("#folder-answer code").all_text_contents() == [*filter(None, commands)]


@pytest.mark.parametrize(
    "name", long_except(["sweep", "what-if", "sampled", "talks", "old", "failed"], "failed")
)
def test_a_folder_shows_what_python_prints_and_is_not_changed(context, server, root, name):
    before = snapshot(server.folder / "results")
    page = open_page(context.new_page(), f"{server.address}#folder={name}")
    page.set_viewport_size({"width": 1280, "height": 800})
    check_shows(page, ceasefire.load(root / name))
    result = page.locator("#folder-answer .lead").bounding_box()
    assert result["y"] + result["height"] <= 800
    assert page.evaluate("() => document.documentElement.scrollWidth") <= 1280
    assert snapshot(server.folder / "results") == before


def test_the_menu_leads_to_the_newest_folder_another_quantity_and_its_chart(context, server, root):
    from axe_playwright_python.sync_playwright import Axe

    page = open_page(context.new_page(), server.address)
    page.click("nav a[href='#folders']")
    check_shows(page, ceasefire.load(root / "sweep"))
    assert page.get_by_role("button", name="CSV").first.inner_text() == "This answer (CSV)"
    assert downloaded(page, "This answer (CSV)") == (root / "sweep" / "answer.csv").read_bytes()
    page.get_by_label("What to measure").select_option("violations")
    violations = ceasefire.load(root / "sweep").about("violations")
    check_shows(page, violations)
    assert page.url.endswith("#folder=sweep&about=violations")
    assert downloaded(page, "Chart (SVG)") == violations.figure_files(["svg"])[f"{violations.file_stem}.svg"]
    picture = Image.open(io.BytesIO(downloaded(page, "Chart (PNG)")))
    assert picture.format == "PNG" and picture.width > 1200
    assert picture.convert("L").getextrema() == (0, 255)  # it is not blank
    first_words = " ".join(page.get_attribute("#folder-answer img", "alt").split()[:5])
    drawn_title = f"<!-- {first_words}"  # Matplotlib writes each line of text as a comment
    assert drawn_title in downloaded(page, "Chart (SVG)").decode()
    assert drawn_title not in unquote(page.get_attribute("#folder-answer img", "src"))
    assert "80%" in page.locator("#folder-runs option:checked").inner_text()
    page.set_viewport_size({"width": 390, "height": 844})
    assert page.evaluate("() => document.documentElement.scrollWidth") <= 390
    assert page.locator("#folder-answer .lead").bounding_box()["width"] > 300
    assert not Axe().run(page).response["violations"]


def test_sharing_offers_a_folders_memo_and_elsewhere_the_page_without_backticks(context, server, root):
    page = open_page(context.new_page(), f"{server.address}#folder=sweep")
    exhibit = one_line(page.inner_text("#folder-answer .exhibit"))
    page.click("nav [data-share]")
    assert not page.is_visible("#send")
    assert box_texts(read_memo(downloaded(page, "Download the memo"))) == [exhibit]
    page.get_by_role("link", name="Article", exact=True).click()
    page.click("nav [data-share]")
    assert page.is_visible("#send") and not page.is_visible("#send-memo")
    assert page.inner_text("#sharing code") == "ceasefire app --export FOLDER"
    assert "`" not in page.inner_text("#sharing")


@pytest.mark.parametrize(("levels", "expected"), [([0, 0.2, 0.41], "41%"), ([0, 0.5, 1], "50%")])
def test_the_case_to_watch_starts_at_the_plan_as_reported_or_else_in_the_middle(tmp_path, levels, expected):
    results = ceasefire.sweep({"reliability": levels}, tmp_path / "own", **SMALL)
    cases = folder_runs.watchable_cases(results, read_provenance(results.folder))
    [label] = [case["label"] for case in cases if case["preselected"]]
    assert label.endswith(expected)


@pytest.mark.long
def test_a_link_gives_downloads_the_questions_of_all_folders_and_a_replay(context, server, root):
    page = open_page(context.new_page(), f"{server.address}#folder=sweep&about=violations")
    violations = ceasefire.load(root / "sweep").about("violations")
    assert downloaded(page, "Tidy data (CSV)") == violations.export_files()[f"{violations.file_stem}.csv"]
    assert box_texts(read_memo(downloaded(page, "Memo (Word)"))) == [boxed_text(violations.displayed())]
    page.wait_for_selector("#folder :last-child[data-named]", state="attached")
    assert ceasefire.load(root / "sweep").displayed().question in page.inner_text("#folder :first-child")
    assert MARKUP in page.inner_text("#folder [value=failed]")
    page.select_option("#folder-runs select", index=0)
    page.get_by_role("button", name="a run", exact=True).click()
    page.wait_for_selector("#which:has-text('20%')")
    page.go_back()
    check_shows(page, violations)


@pytest.mark.long
def test_a_link_to_a_missing_folder_or_quantity_says_so_and_leaves_a_way_on(context, watched, server, root):
    page = open_page(context.new_page(), f"{server.address}#folder=sweep&about=nothing")
    page.wait_for_selector("#folder-status .error")
    page.get_by_label("What to measure").select_option("")
    check_shows(page, ceasefire.load(root / "sweep"))
    page.goto(f"{server.address}#folder=gone")
    page.wait_for_selector("#folder-status .error:has-text('gone')")
    page.get_by_label("Results folder").select_option("old")
    check_shows(page, ceasefire.load(root / "old"))
    watched.errors.clear()  # the browser logs the refused request


def test_the_list_and_the_answer_follow_a_folder_that_is_written_moved_or_unfinished(
    context, watched, server, root
):
    results, newest = server.folder / "results", server.folder / "results" / "newest"
    page = open_page(context.new_page(), f"{server.address}#folder=sweep")
    page.wait_for_selector("#folder-answer img")
    provenance = read_provenance(shutil.copytree(root / "sweep", newest))
    original = (newest / "provenance.json").read_bytes()
    (newest / "provenance.json").write_text(json.dumps(provenance | {"created": "2999-01-01"}), "utf-8")
    with FolderLock(newest):
        page.click("nav a[href='#folders']")
        page.wait_for_selector("#folder option:checked:has-text('Still being written')", state="attached")
        assert page.url.endswith("#folder=newest") and "--" not in page.inner_text("#folder-status")
    (newest / "provenance.json").write_bytes(original)
    page.get_by_role("button", name="Try again").click()
    page.wait_for_selector("#folder-answer img")

    discard_file(newest, f"runs/{min((newest / 'runs').iterdir()).name}")  # as if its sweep had been killed
    newest.rename(results / "moved")
    page.get_by_label("What to measure").select_option("violations")
    page.wait_for_selector("#folder-status .error:has-text('moved or renamed')")
    assert page.url.endswith("#folder=newest&about=violations")

    page.get_by_label("Results folder").select_option("moved")
    page.wait_for_selector("#folder option:checked:has-text('Unfinished')", state="attached")
    assert page.inner_text("#folder-status code").endswith("--resume")
    shutil.rmtree(results / "moved")
    watched.errors.clear()  # the browser logs the refused requests


def test_the_list_is_sorted_by_date_and_names_the_question_of_each_answer(root):
    answer = ceasefire.load(root / "sweep").displayed()
    assert folders.stored_question(root, {"folder": "sweep"}) == {"question": answer.question}
    created = {
        path.parent.name: json.loads(path.read_bytes())["created"] for path in root.glob("*/provenance.json")
    }
    assert [created[name] for name in folder_list.dated_folders(root)] == sorted(
        created.values(), reverse=True
    )


def test_opening_a_folder_neither_simulates_nor_runs_its_authors_code(root, monkeypatch):
    monkeypatch.setattr("ceasefire.page.tools.folder_runs.simulate_many", None)
    monkeypatch.setattr("analysis.storage.replays.replay", None)
    assert ceasefire.load(root / "failed").failed
    for more in ({}, {"about": "violations"}, {"memo": True}):
        assert "refusal" not in folders.stored_answer(root, {"folder": "failed", **more})
    assert "words" in folders.stored_run(root, {"folder": "failed"})
    assert not (root / "imported").exists()
    assert folders.stored_answer(root, {"folder": "sweep", "about": "tier_opened"})[
        "refusal"
    ]  # a count of events


def test_the_downloaded_program_gives_the_same_answer(root, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    found = folders.stored_answer(root, {"folder": "own-class", "about": "russia_probes"})
    Path("program.py").write_text(found["code"], "utf-8")
    assert boxed_text(runpy.run_path("program.py")["results"].displayed()) == web_text(found)


@pytest.mark.parametrize("about", ["", "violations"])
def test_an_old_folder_names_its_model_version_once_and_where_python_does(root, about, monkeypatch):
    monkeypatch.setattr(folders, "answer_chart", lambda result: {})
    results = ceasefire.load(root / "old")
    text = web_text(folders.stored_answer(root, {"folder": "old", "about": about}))
    assert text.count("Made by model version 3") == 1
    assert text == boxed_text((results.about(about) if about else results).displayed())


def test_a_quantity_that_the_runs_lack_is_refused_with_the_librarys_reason(root):
    with pytest.raises(BadInput) as fault:
        ceasefire.load(root / "old").about("contribution")
    found = folders.stored_answer(root, {"folder": "old", "about": "contribution"})
    assert fault.value.allowed in found["refusal"] and found["quantities"]


def test_a_folder_is_refused_if_it_is_elsewhere_damaged_or_has_a_link(root, tmp_path):
    with pytest.raises(CeasefireError, match="no results folder"):
        folders.stored_answer(root, {"folder": f"../{root.name}/sweep"})
    shard = next(shutil.copytree(root / "what-if", tmp_path / "copy").glob("changed/runs/*"))
    assert "question" in folders.stored_question(tmp_path, {"folder": "copy"})
    shard.unlink()
    assert folders.stored_question(tmp_path, {"folder": "copy"}) == {"obstacle": "Cannot be opened"}
    shard.symlink_to(root / "what-if" / "changed" / "runs" / shard.name)
    with pytest.raises(BadInput, match="without links"):
        folders.stored_answer(tmp_path, {"folder": "copy"})


@pytest.mark.parametrize(
    "name", long_except(["own-class", "ranges", "sampled", "talks", "old"], "own-class", "old")
)
def test_runs_that_cannot_be_replayed_are_not_offered(root, name, monkeypatch):
    monkeypatch.setattr(folders, "answer_chart", lambda result: {})
    assert folders.stored_answer(root, {"folder": name})["cases"] == []
    assert "cannot replay" in folders.stored_run(root, {"folder": name})["words"]


def test_both_sides_of_a_what_if_replay_under_the_model_that_made_them(root):
    before, after = (
        folders.stored_run(root, {"folder": "what-if", **case})["settings"]
        for case in folders.stored_answer(root, {"folder": "what-if"})["cases"]
    )
    assert after == before | ceasefire.load(root / "what-if").changes[0] and before["model_version"] == 10


@pytest.mark.usefixtures("unrendered")
@pytest.mark.parametrize("fixed", long_except([False, True], False))
def test_a_stored_row_replays_with_its_folders_kind_of_run(tmp_path, fixed):
    options = {"runs": 12, "seed": 3, "violator": "strongly", "fixed_parameters": fixed, "workers": 1}
    results = ceasefire.sweep({"reliability": [0.1]}, tmp_path / "own", **options)
    asked = folders.stored_run(tmp_path, {"folder": "own", "ending": "lost"})
    story = playback(CeasefireRequest.parse(asked))
    row = results.runs.query(f"arm == 'full' and replication == {story['replication']}").iloc[0]
    assert story["days"] == round(row["days_survived"], 2) < 365
    assert story["parameter_set"] == row.get("parameter_set")
