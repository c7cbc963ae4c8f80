"""Repeating or resuming a command keeps the files that a user has put into its output."""

import os
from functools import partial
from pathlib import Path

import pytest

import ceasefire
from analysis.storage.results_folder import open_unchecked
from ceasefire.documents.report.report_files import place_report
from ceasefire.page import export
from experiments.running import warmup
from experiments.storage.folder import make_subfolders, store_file
from experiments.storage.integrity import inspect_folder
from experiments.storage.layout import SUBFOLDERS
from tests.support import command_line, small_sweep
from tests.support.tiers import long_except
from tests.support.toy_engines import simulate_at_once

OUT = Path("out")
SMALL = {"runs": 4, "days": 10, "workers": 1, "progress": False, "out": OUT, "resume": True}
RESUME = "--runs 4 --days 10 --workers 1 --out out --resume"


@pytest.fixture(autouse=True)
def in_a_new_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr("experiments.sweep.run_rounds", small_sweep.run_here)
    for module in ("report.report_files", "briefing.briefing_files"):  # Typst rejects unrendered figures
        monkeypatch.setattr(f"ceasefire.documents.{module}.has_typst", lambda: False)


def toy_sweep(runs=4, **options):
    return small_sweep.sweep(OUT, simulate=simulate_at_once, bare=True, resume=True, runs=runs, **options)


def command(words):
    return partial(command_line.printed, *words.split())


def add_file(path):
    """Write a file whose content no other file has, and return the content."""
    path.parent.mkdir(parents=True, exist_ok=True)
    content = f"my own {path}".encode()
    path.write_bytes(content)
    return content


def add_files_everywhere(root=Path()):
    """Add a file and a folder to every folder, and to those that a sweep may create; return the contents."""
    folders = {root, *filter(Path.is_dir, root.rglob("*"))}
    folders |= {ledger.parent / name for ledger in root.rglob("ledger") for name in SUBFOLDERS}
    return {add_file(folder / name) for folder in folders for name in ("notes.txt", "drafts/monday.csv")}


def contents(root=Path()):
    return {path.read_bytes() for path in root.rglob("*") if path.is_file()}


OUTPUTS = {
    "sweep": command(f"sweep --vary reliability=0.2,0.8 {RESUME}"),
    "comparison": command(f"compare plan ad-hoc {RESUME}"),
    "what-if": command(f"compare plan --change reliability=0.2 {RESUME}"),
    "threshold": lambda: ceasefire.threshold("reliability", survival=0.7, **SMALL),
    "sample": lambda: ceasefire.sweep(
        {"sample": {"method": "morris", "size": 2, "keys": {"reliability": [0, 1]}}}, **SMALL
    ),
    "sweep of talks": command("sweep --vary talks.pressure=0,1 --runs 2 --workers 1 --out out --resume"),
    "briefing": command("brief --runs 20 --workers 1 --out out"),
    "outlook": command("outlook --day 5 --days 10 --runs 100 --out out"),
    "validation": command("validate --runs 4 --draws 0 --workers 1 --out out"),
    "talks": command("talks --out out"),
}


@pytest.mark.slow
@pytest.mark.usefixtures("unrendered")
@pytest.mark.parametrize("kind", long_except(OUTPUTS, "what-if"))
def test_a_repeated_command_keeps_files_in_every_subfolder(kind):
    OUTPUTS[kind]()
    assert not list(Path().rglob("quarantine"))
    added = add_files_everywhere()
    OUTPUTS[kind]()
    assert added - contents() == set()


@pytest.mark.long
@pytest.mark.usefixtures("unrendered")
@pytest.mark.parametrize("words", ["report out", "effects out --out tables"])
def test_a_repeated_analysis_keeps_files_in_every_subfolder(words):
    OUTPUTS["sweep"]()
    command(words)()
    added = add_files_everywhere()
    command(words)()
    assert added - contents() == set()


@pytest.mark.long
@pytest.mark.usefixtures("unrendered")
def test_a_resumed_explanation_keeps_files_in_every_subfolder():
    results = ceasefire.sweep({"parameters": {"reliability": [0, 1]}}, **SMALL | {"runs": 200, "days": 180})
    folder = results.why(runs=80, workers=1, progress=False).folder
    added = add_files_everywhere(folder)
    command_line.printed("sweep", str(folder / "study.toml"), "--out", str(folder), "--resume")
    assert added - contents(folder) == set()


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize("runs", [4, 8])
def test_resuming_or_extending_moves_only_the_files_in_the_temporary_folder(runs):
    toy_sweep()
    added = add_files_everywhere()
    places = [path for path in OUT.rglob("notes.txt") if path.parent.name != ".tmp"]
    toy_sweep(runs)
    assert added - contents() == set()
    assert all(path.is_file() for path in places)
    assert {path.name for path in (OUT / "earlier").iterdir()} == {"notes.txt", "drafts"}
    assert inspect_folder(OUT).faults == []


def test_merging_parts_keeps_added_and_edited_files_and_says_where(capsys):
    part = toy_sweep(part=(1, 2))
    added = add_files_everywhere() | {add_file(min(part.glob("runs/*")))}
    toy_sweep()
    assert added - contents() == set()
    assert contents(OUT / "quarantine") <= added
    assert not part.exists()
    target = OUT / "quarantine" / "parts-1-of-2-notes.txt"
    assert f"{part / 'notes.txt'} was added or changed; moved to {target}" in capsys.readouterr().err


@pytest.mark.slow
def test_extending_keeps_the_edited_files_that_it_replaces():
    toy_sweep()
    study = (OUT / "study.toml").read_bytes().replace(b"runs = 4", b"runs = 8  # was 4")
    (OUT / "study.toml").write_bytes(study)
    edited = {study, add_file(min(OUT.glob("runs/*")))}
    toy_sweep(runs=8)
    assert contents(OUT / "quarantine") == edited
    assert inspect_folder(OUT).rows == 10 * 8  # three arms at three points, and one baseline


def test_files_that_only_have_the_names_of_a_sweeps_first_files_are_kept():
    added = {add_file(OUT / name) for name in ("ledger", "study.toml", "provenance.json")}
    toy_sweep()
    assert contents(OUT / "quarantine") == added


def test_storing_a_file_replaces_only_its_own_earlier_version():
    chart = OUT / "figures" / "effect.png"
    added = add_file(chart)
    store_file(OUT, "figures/effect.png", b"first")
    store_file(OUT, "figures/effect.png", b"second")
    chart.write_bytes(b"edited")
    store_file(OUT, "figures/effect.png", b"third")
    assert chart.read_bytes() == b"third"
    assert contents(OUT / "quarantine") == {added, b"edited"}


@pytest.mark.skipif(os.name != "posix", reason="Windows limits the length of a path")
def test_only_the_leftovers_of_a_command_are_deleted_from_the_temporary_folder():
    leftovers = [
        f"ledger.{'a' * 32}.part",
        "000001-full-00000000.parquet",
        "1-of-2/ledger",
        ".report-0123abcd/new/a",
    ]
    for name in leftovers:
        add_file(OUT / ".tmp" / name)
    added = {add_file(OUT / ".tmp" / name) for name in ("download.part", "n" * 255)}
    make_subfolders(OUT)
    assert contents() == contents(OUT / "quarantine") == added


@pytest.mark.parametrize("elsewhere", [None, Path("report")])
def test_a_new_report_keeps_added_and_edited_files(elsewhere):
    stored = open_unchecked(toy_sweep())
    report = elsewhere or OUT / "report"
    place_report(stored, {"report.html": b"first", "tables/main.tex": b"first"}, elsewhere)
    added = add_files_everywhere(report) | {add_file(report / "tables" / "main.tex")}
    for text in (b"second", b"third"):
        place_report(stored, {"report.html": text}, elsewhere)
    assert contents((elsewhere or OUT) / "quarantine") == added
    assert (report / "report.html").read_bytes() == b"third"


@pytest.mark.slow
def test_an_export_of_the_web_app_refuses_a_folder_with_added_files():
    add_file(OUT / "briefing" / "plan.html")
    (OUT / export.MARK).write_text(f"briefing/plan.html\n{export.MARK}\n", "utf-8")
    added = add_files_everywhere()
    with pytest.raises(ceasefire.BadInput, match="an unrelated file"):
        export.write_page(str(OUT))
    assert added - contents() == set()


def test_pruning_the_cache_of_compiled_code_spares_other_folders(monkeypatch):
    monkeypatch.setattr(warmup, "OLD_CACHES_KEPT", 0)
    current = "a" * 24
    for name in (current, "b" * 24, "my rules"):
        add_file(OUT / name / "file")
        os.utime(OUT / name, (0, 0))
    warmup._prune(OUT / current)
    assert {path.name for path in OUT.iterdir()} == {current, "my rules"}
