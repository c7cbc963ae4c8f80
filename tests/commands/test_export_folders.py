"""No export into a folder replaces a file that Ceasefire did not write."""

import os
from pathlib import Path

import pandas as pd
import pytest

import ceasefire
from analysis.charts.picture import Picture
from analysis.evidence.prediction import FILE as PREDICTION
from ceasefire.commands.predict import PAGE_FILE
from ceasefire.page import export
from experiments.storage.export_folder import export_to, one_message
from experiments.storage.export_record import RECORD
from tests.support import command_line
from tests.support.tiers import long_except

SIGNS = """
[tiny]
framework = "multi-tier"
from = { reliability = 0.1, scenario.days = 10 }
to = { reliability = 0.9, scenario.days = 10 }
outcome = "violence"
expected = "none"
"""
SMALL_SOLUTION = (
    "--set opportunities.value_points=1 --set readiness.initial=1.0 --set readiness.wear=0.0 "
    "--set cohesion.fatigue_highest=0.0 --set us.changes_per_year=0.0"
)
EXPORTS = {
    "effects": "effects runs --out {}",
    "effects about a quantity": "effects runs --quantity cost --out {}",
    "effects with why": "effects runs --why --workers 1 --out {}",
    "brief": "brief plan ad-hoc --runs 20 --workers 1 --out {}",
    "outlook": "outlook --day 2 --days 5 --runs 100 --workers 1 --out {}",
    "talks": "talks --days 60 --out {}",
    "talks about a package": "talks --package line=zone --runs 4 --out {}",
    "validate": "validate --runs 4 --draws 0 --workers 1 --out {}",
    "validate directions": "validate --signs signs.toml --runs 2 --workers 1 --out {}",
    "validate events": "validate --events events.csv --from 2025-06-15 --runs 20 --draws 0 --workers 1 --out {}",
    "solve": f"solve --framework plan --framework ad-hoc --runs 2 {SMALL_SOLUTION} --out {{}}",
    "learn": "learn --generations 0 --runs 4 --set days=10 --workers 1 --out {}",
    "calibrate": "calibrate --sets 60 --unseen 20 --draws 50 --workers 1 --out {}",
    "findings": "findings --stored --out {}/page.md",
}
"""The commands that share a folder with the user, each with a place for that folder."""
REFUSALS = {
    "report": ("report runs --out mine", ["report.html", "manifest.json", "tables/effect.csv"]),
    "paper": ("paper --out mine", ["paper.pdf", "manifest.json"]),
    "predict": ("predict --out mine", [PREDICTION.name, PAGE_FILE]),
    "app": ("app --export mine", ["index.html", "paper.pdf", export.MARK]),
}
"""The commands that refuse a folder with a user's files, and some of the names that they write."""


@pytest.fixture(autouse=True)
def in_a_new_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def fill(names, folder="mine"):
    """Write a different file under each name, and return their contents."""
    for name in names:
        Path(folder, name).parent.mkdir(parents=True, exist_ok=True)
        Path(folder, name).write_text(f"my own {name}", "utf-8")
    return {f"my own {name}".encode() for name in names}


def files_in(folder):
    paths = filter(Path.is_file, Path(folder).rglob("*"))
    return {path.relative_to(folder).as_posix(): path.read_bytes() for path in paths}


def write_inputs(command):
    if " runs " in command:
        ceasefire.compare(runs=4, days=10, out="runs", workers=1, progress=False, figures=False)
    Path("signs.toml").write_text(SIGNS, "utf-8")
    pd.DataFrame({"date": pd.date_range("2025-06-01", periods=28), "count": 40}).to_csv(
        "events.csv", index=False
    )


def test_every_command_that_writes_into_a_folder_is_tested():
    commands = {
        name
        for name, command in ceasefire.main.commands.items()
        if any(option.name in ("out", "export") for option in command.params)
    }
    # tests/experiments/storage/test_users_files.py checks results folders; the stages of a design are sweeps.
    with_results_folders = {"compare", "sweep", "design"}
    assert (
        commands == {command.split()[0] for command in EXPORTS.values()} | {*REFUSALS} | with_results_folders
    )


@pytest.mark.slow
@pytest.mark.parametrize("kind", long_except(EXPORTS, "effects", "outlook"))
def test_a_users_files_under_all_the_names_of_an_export_are_found_again(kind, request):
    command = EXPORTS[kind]
    if kind not in ("brief", "findings"):  # Typst rejects unrendered figures
        request.getfixturevalue("unrendered")
    write_inputs(command)
    command_line.printed(*command.format("new").split())
    names = files_in("new").keys() - {"page.md"}  # the user names the page of the findings
    own_contents = fill(names)
    done = command_line.ceasefire(*command.format("mine").split())
    assert done.exit_code == 0, done.output
    found = files_in("mine")
    assert len(names) > 2 and names <= found.keys()
    assert {content for name, content in found.items() if "quarantine/" in name} == own_contents
    assert own_contents.isdisjoint(found[name] for name in names)
    assert done.stderr.count("quarantine") > 0 and done.stderr.count("moved to") == 1


@pytest.mark.slow
@pytest.mark.parametrize("kind", REFUSALS)
def test_the_other_commands_refuse_such_a_folder(kind):
    command, names = REFUSALS[kind]
    write_inputs(command)
    fill(names)
    before = files_in("mine")
    assert command_line.ceasefire(*command.split()).exit_code == 2
    assert files_in("mine") == before


def test_our_own_files_are_replaced_silently_also_after_another_export(capsys):
    export_to("out", {"a.csv": "first\n", "figures/a.png": b"first"})
    export_to("out", {"b.csv": "other"})
    Path("out/a.csv").write_bytes(b"first\r\n")  # as Git may check it out
    export_to("out", {"a.csv": "second", "figures/a.png": b"second"})
    assert files_in("out").keys() == {"a.csv", "b.csv", "figures/a.png", RECORD}
    assert Path("out/a.csv").read_bytes() == b"second" and not capsys.readouterr().err


def test_each_edited_version_is_kept_under_a_name_with_its_suffix(capsys):
    for edit in (b"monday", b"tuesday"):
        Picture({"front.png": b"ours"}).save("out")
        Path("out/front.png").write_bytes(edit)
    Picture({"front.png": b"ours"}).save("out")
    assert files_in("out/quarantine") == {"front.png": b"monday", "front-2.png": b"tuesday"}
    assert f"moved to {Path('out/quarantine/front-2.png')}" in capsys.readouterr().err


def test_an_export_without_checksums_is_moved_once_with_one_message(capsys):
    names = [f"table-{number}.csv" for number in range(9)]
    fill(names, "out")
    Path("out/same.csv").write_bytes(b"same")
    for version in ("second", "third"):
        with one_message():
            export_to("out", dict.fromkeys(names[:5], version))
            export_to("out", dict.fromkeys(names[5:], version) | {"same.csv": "same"})
    assert sorted(files_in("out/quarantine")) == names
    [message] = capsys.readouterr().err.splitlines()
    assert "9 existing files" in message and message.endswith("table-3.csv and 5 more")


def test_a_file_called_quarantine_is_no_obstacle():
    own_contents = fill(["quarantine", "a.csv"])
    export_to("mine", {"a.csv": "ours"})
    assert own_contents == {
        Path("mine/quarantine").read_bytes(),
        Path("mine/quarantine-2/a.csv").read_bytes(),
    }


@pytest.mark.skipif(os.name != "posix", reason="links need a privilege on Windows")
def test_the_file_behind_a_users_link_stays_as_it_is():
    fill(["thesis.csv"], "elsewhere")
    Path("out").mkdir()
    Path("out/a.csv").symlink_to(Path("elsewhere/thesis.csv").resolve())
    export_to("out", {"a.csv": "ours"})
    assert Path("elsewhere/thesis.csv").read_bytes() == b"my own thesis.csv"
    assert Path("out/a.csv").read_bytes() == b"ours"


def test_nothing_moves_if_one_file_cannot_be_written():
    fill(["a.csv", "b.csv/notes.txt"])
    before = files_in("mine")
    with pytest.raises(ceasefire.BadInput, match="this is a folder"):
        export_to("mine", {"a.csv": "1", "b.csv": "2"})
    assert files_in("mine") == before


@pytest.mark.slow
def test_a_folder_whose_exported_files_were_deleted_counts_as_empty():
    export_to("out", {"a.csv": "1"})
    Path("out/a.csv").unlink()
    ceasefire.compare(runs=4, days=10, out="out", workers=1, progress=False, figures=False)
    assert Path("out/answer.md").is_file()


def test_a_new_export_of_the_web_app_keeps_only_the_edited_files(capsys):
    site = Path("site")
    export._replace_export(site, {"index.html": b"first", "data/old.json": b"1", "paper.pdf": b"1"}, [])
    own_contents = fill(["index.html", "data/old.json"], "site")
    for version in (b"second", b"third"):
        names = (site / export.MARK).read_text("utf-8").splitlines()
        export._replace_export(site, {"index.html": version, "paper.pdf": version}, names)
    assert set(files_in("site/quarantine").values()) == own_contents
    assert (site / "index.html").read_bytes() == b"third" and capsys.readouterr().err.count("moved to") == 1
