"""A default name never replaces a file or shares a folder, and a file has the format that its suffix says."""

import re
from codecs import BOM_UTF8
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from zipfile import ZipFile

import pandas as pd
import pytest

from ceasefire import Results, Study, compare, sweep
from ceasefire.commands.sweep import compare_command, sweep_command
from environment.errors import BadInput
from environment.support import user_files
from environment.support.user_files import write_new_file
from experiments.designs.toml_text import study_toml
from experiments.storage.folder import new_folder
from experiments.sweep import compare_study, default_folder, run_sweep
from tests.support.command_line import ceasefire, printed

SMALL = {"runs": 4, "days": 2, "workers": 1, "progress": False}


@pytest.fixture(autouse=True)
def _in_an_empty_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def test_a_default_name_that_is_taken_gets_a_number():
    Path("memo.docx").write_bytes(b"edited")
    Path("memo-2.docx").mkdir()
    assert write_new_file("memo.docx", b"new") == Path("memo-3.docx")
    assert (Path("memo.docx").read_bytes(), Path("memo-3.docx").read_bytes()) == (b"edited", b"new")


def test_writers_that_all_find_a_name_unused_get_a_file_each(monkeypatch):
    monkeypatch.setattr(user_files.os.path, "lexists", lambda path: False)
    with ThreadPoolExecutor(4) as pool:
        paths = list(pool.map(lambda text: write_new_file("tidy.csv", text), "abcd"))
    assert [path.read_text("utf-8") for path in paths] == list("abcd")


def test_a_failed_write_under_a_default_name_leaves_no_file(monkeypatch):
    def full_disk(*_):
        raise OSError(28, "No space left on device")

    monkeypatch.setattr(user_files, "move", full_disk)
    with pytest.raises(BadInput, match="No space left"):
        write_new_file("memo.docx", b"new")
    assert not list(Path().iterdir())


@pytest.mark.slow
@pytest.mark.parametrize(
    ("option", "first", "second"),
    [("--tidy", "tidy.csv", "tidy-2.csv"), ("--memo", "memo.docx", "memo-2.docx")],
)
def test_a_second_extract_leaves_the_first_alone(option, first, second, stored_sweep):
    Path(first).write_bytes(b"edited")
    assert f"Wrote {second}." in printed("report", str(stored_sweep), option)
    assert Path(first).read_bytes() == b"edited"


@pytest.mark.slow
def test_a_tidy_table_has_the_format_of_its_suffix(stored_sweep):
    for name in ("table.XLSX", "table.dta", "table.txt"):
        printed("report", str(stored_sweep), "--tidy", name)
    expected = Results(stored_sweep).tidy()["estimate"].tolist()
    for table in (pd.read_stata("table.dta"), pd.read_csv("table.txt")):
        assert table["estimate"].tolist() == pytest.approx(expected, nan_ok=True)
    assert "xl/workbook.xml" in ZipFile("table.XLSX").namelist()


@pytest.mark.parametrize(
    ("command", "suffix"),
    [
        ("report . --tidy table.parquet", ".csv or .xlsx or .dta"),
        ("run --log events.csv", ".jsonl"),
        ("talks --log events.jsonl.gz", ".jsonl"),
        ("play --seat usa --save game.docx", ".json"),
        pytest.param("findings --stored --out findings.html", ".md", marks=pytest.mark.slow),
        ("paper --archive results.tar", ".zip"),
    ],
)
def test_the_suffix_of_another_format_is_refused(command, suffix):
    done = ceasefire(*command.split())
    assert done.exit_code == 2 and f"ends in {suffix}" in " ".join(done.stderr.split())
    assert not list(Path().iterdir())


def test_a_study_is_not_saved_under_the_suffix_of_another_format():
    with pytest.raises(BadInput, match=r"ends in \.toml"):
        Study(parameters={"reliability": [0.5]}).save("study.json")


def test_calls_that_overlap_get_a_folder_each():
    study = compare_study(["multi-tier"])
    with new_folder(study, 1) as first, new_folder(study, 1) as second:
        assert (first.name, second.name) == ("compare-seed1", "compare-seed1-2")
    assert not list(Path().iterdir())


TALKS = Study(kind="talks", parameters={"talks.protocol": ["alternating"]})
ROUTES = {
    "compare": lambda: compare(**SMALL),
    "sweep": lambda: sweep({"reliability": [0.5]}, **SMALL),
    "talks": lambda: sweep(TALKS),
    "runner": lambda: run_sweep(compare_study(["multi-tier"]), runs=4, workers=1),
    "command": lambda: compare_command(["multi-tier"], runs=4, workers=1),
    "command for talks": lambda: sweep_command(varied=["talks.protocol=alternating"]),
}


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize("route", ROUTES)
def test_a_default_folder_is_claimed_before_it_is_locked_and_goes_if_it_stays_empty(route, monkeypatch):
    def refuse(folder):
        raise BadInput("claimed", folder.is_dir(), "")

    monkeypatch.setattr("experiments.sweep.FolderLock", refuse)
    with pytest.raises(BadInput, match="claimed: got True"):
        ROUTES[route]()
    assert not list(Path().iterdir())


def default_folder_of(study):
    """Create a default folder with only the file of a study."""
    folder = default_folder(study)
    folder.mkdir(parents=True)
    (folder / "study.toml").write_text(study_toml(study), "utf-8")
    return folder


GRID = {"parameters": {"reliability": [0.2, 0.8]}}
LONGER = {"parameters": {"reliability": [0.2, 0.5, 0.8]}}
FEW, MANY = {"few": {"reliability": 0.2}}, {"many": {"reliability": 0.8}}


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize(
    ("own", "later", "requested"),
    [
        (GRID, {"parameters": {"bad_faith": [0, 0.3]}}, LONGER),
        (GRID, {"parameters": {"reliability": [0.2, 0.9]}}, LONGER),
        (GRID, LONGER | {"days": 30}, LONGER),
        (GRID, LONGER | {"framework": "snapback"}, LONGER),
        (GRID, LONGER | {"runs": 1000}, LONGER),
        (GRID, {"sample": {"method": "assumptions", "size": 2}}, LONGER),
        (LONGER, GRID, LONGER),
        ({"frameworks": ["plan"]}, {"frameworks": ["snapback"]}, {"frameworks": ["plan", "ad-hoc"]}),
        (
            {"named": {"x": FEW}},
            {"named": {"x": {"few": {"reliability": 0.1}}}},
            {"named": {"x": FEW | MANY}},
        ),
    ],
)
def test_resuming_finds_its_own_folder_after_another_sweep(own, later, requested):
    folder, _ = (default_folder_of(Study(**fields)) for fields in (own, later))
    assert default_folder(Study(**requested), resume=True) == folder


def test_resuming_finds_the_latest_of_equal_folders_after_an_earlier_one_was_deleted():
    first, _, last = (default_folder_of(Study(**GRID)) for _ in range(3))
    first.rename("elsewhere")
    assert default_folder(Study(**GRID), resume=True) == last


def test_resuming_prefers_a_folder_that_was_just_begun_to_that_of_another_sweep():
    begun = default_folder(Study(**GRID))
    begun.mkdir(parents=True)
    default_folder_of(Study(parameters={"bad_faith": [0, 0.3]}))
    assert default_folder(Study(**GRID), resume=True) == begun


@pytest.mark.usefixtures("unrendered")
@pytest.mark.slow
def test_a_longer_list_is_added_to_its_own_folder_after_another_grid():
    first = sweep({"reliability": [0.2, 0.8]}, figures=False, **SMALL)
    sweep({"bad_faith": [0, 0.3]}, figures=False, **SMALL)
    printed(
        *[
            "sweep",
            "--vary",
            "reliability=0.2,0.5,0.8",
            "--runs",
            "4",
            "--days",
            "2",
            "--workers",
            "1",
            "--resume",
        ]
    )
    assert Results(first.folder).study.size() == 3


@pytest.mark.slow
def test_ukrainian_labels_reach_excel_and_the_released_table_keeps_its_bytes():
    folder = sweep({"named": {"forces": {"мало": {"reliability": 0.2}}}}, figures=False, **SMALL).folder
    for name in ("tidy.csv", "tidy.xlsx"):
        printed("report", str(folder), "--tidy", name)
    assert (folder / "answer.csv").read_bytes().startswith(BOM_UTF8)
    assert not Path("tidy.csv").read_bytes().startswith(BOM_UTF8)
    with ZipFile("tidy.xlsx") as book:
        assert "мало" in book.read("xl/sharedStrings.xml").decode()


@pytest.mark.parametrize("command", ["report", "effects"])
def test_the_help_sends_users_of_excel_to_its_own_format(command):
    assert re.search(r"Excel, \w+ (the )?\.xlsx", " ".join(printed(command, "--help").split()))
