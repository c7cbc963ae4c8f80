"""A second export deletes only what it replaces, and moves the first one's outdated files to quarantine."""

import os
import random
from contextlib import suppress
from itertools import permutations
from pathlib import Path

import pytest

import ceasefire
from environment.errors import notice
from environment.support import user_files
from experiments.storage.export_folder import ExportKind, export_to
from experiments.storage.export_record import RECORD, read_record, record_text
from tests.commands.test_export_folders import files_in
from tests.support import command_line

NAMES = ("a.csv", "b.csv", "c.png", "figures/a.png", "figures/more/b (1).svg")
TABLES = ExportKind("tables")
needs_links = pytest.mark.skipif(os.name != "posix", reason="links need a privilege on Windows")


@pytest.fixture(autouse=True)
def in_a_new_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def visible_files(folder="out"):
    files = files_in(folder)
    return {name: files[name] for name in files if name != RECORD and not name.startswith("quarantine/")}


def export_with_interruption(files, kind, writes, monkeypatch):
    """Export files, but stop after some number of writes."""
    replace, remaining = user_files._replace, iter(range(writes))

    def interrupted(path, content):
        if next(remaining, None) is None:
            raise KeyboardInterrupt
        replace(path, content)

    with monkeypatch.context() as patch, suppress(KeyboardInterrupt):
        patch.setattr(user_files, "_replace", interrupted)
        export_to("out", files, kind=kind)


def assert_only_replaced_files_are_gone(before, written):
    """Check an export against the files that were visible before it. Quarantine takes no file that it replaces."""
    present, quarantined = set(files_in("out").values()), set(files_in("out/quarantine").values())
    assert {data for name, data in before.items() if name not in written} <= present
    assert all(
        data.startswith(b"mine") for name, data in before.items() if name in written and data in quarantined
    )


@pytest.mark.slow_cases(4)
@pytest.mark.slow
@pytest.mark.parametrize("seed", range(12))
def test_a_folder_has_the_answers_to_all_questions_since_its_runs_last_changed(seed):
    rng = random.Random(seed)
    expected, last_runs = {}, None
    for step in range(20):
        runs = rng.choice(["a1", "a1", "b2"])
        files = {name: f"{step} {name}".encode() for name in rng.sample(NAMES, rng.randint(1, 3))}
        before = visible_files()
        export_to("out", files, kind=TABLES._replace(runs=runs))
        expected = expected | files if runs == last_runs else files
        last_runs = runs
        assert visible_files() == expected
        assert_only_replaced_files_are_gone(before, files)


@pytest.mark.slow_cases(2)
@pytest.mark.slow
@pytest.mark.parametrize("seed", range(12))
def test_after_any_history_a_folder_has_the_last_export_of_each_kind_and_all_users_files(seed, monkeypatch):
    rng, latest, own_contents = random.Random(seed), {}, set()
    for step in range(30):
        kind = rng.choice(["first", "second"])
        names = [name.replace(".", f"-{kind}.") for name in rng.sample(NAMES, rng.randint(1, 4))]
        files = {name: f"{kind} {step} {name}".encode() for name in names}
        action = rng.choice(["export", "export", "interrupt", "edit"])
        before = visible_files()
        if action == "edit":
            path = Path("out", names[0])
            path.parent.mkdir(parents=True, exist_ok=True)
            own_contents.discard(path.read_bytes() if path.exists() else None)
            path.write_bytes(f"mine {step}".encode())
            own_contents.add(path.read_bytes())
            latest.get(kind, {}).pop(names[0], None)
        elif action == "interrupt":
            export_with_interruption(files, ExportKind(kind), rng.randint(0, len(files) + 1), monkeypatch)
            latest.pop(kind, None)
        else:
            export_to("out", files, kind=ExportKind(kind))
            latest[kind] = files
        assert own_contents <= set(files_in("out").values())
        if action != "edit":
            assert_only_replaced_files_are_gone(before, files)
        for each, expected in latest.items():
            found = {name: data for name, data in visible_files().items() if data.startswith(each.encode())}
            assert found == expected


def test_the_user_is_told_what_was_moved_and_what_was_kept(capsys):
    export_to("out", {"a.csv": "1", "b.csv": "1", "figures/a.png": "1"}, kind=TABLES)
    Path("out/b.csv").write_bytes(b"edited")
    notice.cache_clear()  # another test may have caused the same message
    export_to("out", {"a.csv": "2"}, kind=TABLES)
    assert visible_files() == {"a.csv": b"2", "b.csv": b"edited"}
    assert not Path("out/figures").exists()
    assert files_in("out/quarantine") == {"figures-a.png": b"1"}
    moved, kept = capsys.readouterr().err.splitlines()
    assert "quarantine" in moved and moved.endswith("a.png")
    assert "kept" in kept and kept.endswith("b.csv")


def test_a_record_cannot_name_a_file_outside_its_folder():
    export_to("out", {"a.csv": "1"}, kind=TABLES)
    Path("thesis.csv").write_bytes(b"1")
    [entry] = read_record(Path("out"))
    outside = [entry._replace(name=name) for name in ("../thesis.csv", str(Path("thesis.csv").resolve()))]
    Path("out", RECORD).write_bytes(record_text(outside))
    export_to("out", {"b.csv": "2"}, kind=TABLES)
    assert Path("thesis.csv").exists()


@needs_links
@pytest.mark.parametrize(
    ("name", "second_name"), [("a.csv", "a.csv"), ("a.csv", "b.csv"), ("figures", "b.csv"), (RECORD, "a.csv")]
)
def test_what_the_user_moved_elsewhere_and_linked_back_stays_as_it_is(name, second_name):
    export_to("out", {"a.csv": "1", "figures/a.png": "1"}, kind=TABLES)
    Path("thesis").mkdir()
    Path("out", name).symlink_to(Path("out", name).rename(Path("thesis", name)).resolve())
    before = files_in("thesis")
    export_to("out", {second_name: "2"}, kind=TABLES)
    assert files_in("thesis") == before
    assert Path("out", second_name).read_bytes() == b"2"


@needs_links
def test_nothing_is_written_through_a_broken_link():
    Path("out").mkdir()
    Path("out/a.csv").symlink_to(Path("missing.csv").resolve())
    Path("out/figures").symlink_to(Path("missing").resolve())
    with pytest.raises(ceasefire.BadInput, match="broken link"):
        export_to("out", {"figures/a.png": "1"})
    export_to("out", {"a.csv": "1"})
    assert [path.name for path in Path().iterdir()] == ["out"]


@needs_links
def test_the_folder_itself_may_be_a_link():
    export_to("real", {"a.csv": "1"}, kind=TABLES)
    Path("out").symlink_to("real")
    export_to("out", {"b.csv": "2"}, kind=TABLES)
    assert visible_files("real") == {"b.csv": b"2"}


@pytest.mark.slow
@pytest.mark.usefixtures("unrendered")
def test_an_export_of_other_runs_moves_what_is_left_of_the_first_to_quarantine():
    ceasefire.compare(runs=4, days=5, out="runs", workers=1, figures=False, progress=False)
    command_line.printed("effects", "runs", "--quantity", "war_risk", "--out", "out")
    assert {"quantity.csv", "contrasts.dta"} <= visible_files().keys()
    for name in visible_files():
        os.utime(Path("out", name), (0, 0))
    ceasefire.compare(runs=4, days=6, out="others", workers=1, figures=False, progress=False)
    command_line.printed("effects", "others", "--contrast", "pairs", "--out", "out")
    assert [name for name in visible_files() if Path("out", name).stat().st_mtime == 0] == []
    assert "headline.csv" in visible_files()
    assert Path("out/quarantine/quantity.csv").exists()


@pytest.mark.slow
@pytest.mark.usefixtures("unrendered")
def test_an_explanation_leaves_the_tables_of_the_same_runs():
    options = {"runs": 4, "days": 5, "out": "runs", "workers": 1, "figures": False, "progress": False}
    ceasefire.compare(**options)
    command_line.printed("effects", "runs", "--out", "out")
    tables = {name for name in visible_files() if not name.startswith("estimates.")}
    ceasefire.compare(quantity="war_risk", resume=True, **options)
    command_line.printed("effects", "runs", "--why", "--workers", "1", "--out", "out")
    assert visible_files().keys() >= {*tables, "why.csv"}
    assert {name.partition(".")[0] for name in files_in("out/quarantine")} == {"estimates"}


QUESTIONS = ("--quantity war_risk", "--quantity cost", "", "--quantity cost --baseline ukraine-alone")


@pytest.mark.slow_cases(2)
@pytest.mark.slow
@pytest.mark.usefixtures("unrendered")
@pytest.mark.parametrize(("first", "second"), [*permutations(QUESTIONS, 2)])
def test_another_question_says_that_it_replaces_the_answer_and_leaves_nothing_of_it(
    first, second, monkeypatch
):
    monkeypatch.setattr("ceasefire.commands.effects.FIGURES", ())  # they are the same for every question
    ceasefire.compare(runs=4, days=5, out="runs", workers=1, figures=False, progress=False)
    command_line.printed("effects", "runs", *first.split(), "--out", "out")
    notice.cache_clear()
    done = command_line.ceasefire("effects", "runs", *second.split(), "--out", "out")
    assert "replaced an earlier export in out: answer.csv, answer.md" in done.stderr
    notice.cache_clear()
    for _ in range(2):
        assert not command_line.ceasefire("effects", "runs", *second.split(), "--out", "fresh").stderr
    assert visible_files("out") == visible_files("fresh")
