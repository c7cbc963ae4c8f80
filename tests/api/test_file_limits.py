"""Every kind of file that users supply is refused, in one line, if it is too large, too deep, endless or expands."""

import gzip
import io
import os
import pickle
import shutil
import threading
import zipfile
from collections.abc import Callable
from contextlib import contextmanager
from pathlib import Path
from typing import NamedTuple

import pandas as pd
import pytest
import xlsxwriter

import ceasefire
from analysis.evidence import prediction
from analysis.evidence.event_files import read_events_file
from analysis.wording.named_numbers import read_numbers
from ceasefire.publishing.paper import archive
from environment.errors import BadInput, CeasefireError
from environment.support import file_limits
from environment.support.file_limits import DATA, DOCUMENT, MOST_DEPTH, MOST_VALUES, SETTINGS, parse_json
from environment.support.toml_files import parse_toml
from experiments.designs.study import load_study, parse_study, stored_study
from experiments.designs.toml_text import study_toml
from experiments.settings.own_party import named_in_file
from experiments.settings.scenario import resolve
from experiments.storage.folder import read_provenance
from tests.support import small_sweep

TABLE = b"date,count\n2025-01-01,3\n"


class Kind(NamedTuple):
    """A kind of file: a name for it, its limit in bytes, and what reads it."""

    name: str
    most: int
    read: Callable[[Path], object]


KINDS = {
    "study": Kind("own.toml", DOCUMENT, ceasefire.Study.load),
    "framework": Kind("own.toml", SETTINGS, ceasefire.Framework.load),
    "scenario": Kind("own.toml", SETTINGS, lambda file: ceasefire.build(scenario=str(file))),
    "scenario of talks": Kind("own.toml", SETTINGS, lambda file: ceasefire.talks(scenario=str(file))),
    "directional tests": Kind("own.toml", SETTINGS, lambda file: ceasefire.validate("directions", file)),
    "game": Kind("own.json", DOCUMENT, lambda file: ceasefire.Game.load(file)),
    "talks": Kind("own.json", DOCUMENT, lambda file: ceasefire.TalksGame.load(file)),
    "prediction": Kind("own.json", DOCUMENT, prediction.stored),
    "numbers of a report": Kind("numbers.json", DATA, read_numbers),
    "events": Kind("own.json", DATA, read_events_file),
    "agent": Kind("own.py", DOCUMENT, lambda file: ceasefire.build(russia=f"{file}:Own")),
    "panel": Kind("own.py", DOCUMENT, lambda file: named_in_file("--panel", f"{file}:own", "NAME")),
    "policy": Kind(
        "own.npz", DATA, lambda file: resolve("multi-tier", "baseline", {"rules.russia": str(file)})
    ),
}
NESTING = {name: kind for name, kind in KINDS.items() if kind.name.endswith((".toml", ".json"))}
needs_posix = pytest.mark.skipif(os.name != "posix", reason="needs pipes and sparse files")


def refusal(read, file):
    """Return the one short line with which a file is refused."""
    with pytest.raises(CeasefireError) as caught:
        read(file)
    message = str(caught.value)
    assert "\n" not in message and len(message) < 600
    return message


@contextmanager
def fed_pipe(file):
    """Make a pipe that stays open, and check that nothing reads it. A reader that does is released after a while."""
    os.mkfifo(file)
    with open(file, "r+b", buffering=0) as feeder:
        feeder.write(b"[[[")
        os.set_blocking(feeder.fileno(), False)
        release = threading.Timer(30, feeder.close)
        release.start()
        try:
            yield file
        finally:
            release.cancel()
        assert feeder.read(3) == b"[[["


def zipped(content, name="events.csv"):
    file = io.BytesIO()
    with zipfile.ZipFile(file, "w", zipfile.ZIP_DEFLATED) as packed:
        packed.writestr(name, content)
    return file.getvalue()


def workbook(*cells):
    file = io.BytesIO()
    with xlsxwriter.Workbook(file, {"in_memory": True}) as book:
        sheet, bold = book.add_worksheet(), book.add_format({"bold": True})
        for cell, value in [("A1", "date"), ("B1", "count"), ("A2", "2025-01-01"), ("B2", 3), *cells]:
            sheet.write(cell, value, bold)
    return file.getvalue()


@needs_posix
@pytest.mark.quick_cases(2)
@pytest.mark.parametrize("kind", KINDS.values(), ids=KINDS)
def test_a_file_that_is_too_large_is_refused(kind, tmp_path):
    file = tmp_path / kind.name
    file.touch()
    os.truncate(file, kind.most + 1)
    message = refusal(kind.read, file)
    assert f"at most {kind.most // 10**6:,} MB" in message and kind.name in message


@needs_posix
@pytest.mark.quick_cases(2)
@pytest.mark.parametrize("kind", KINDS.values(), ids=KINDS)
def test_an_endless_file_is_not_read(kind, tmp_path):
    with fed_pipe(tmp_path / kind.name) as file:
        assert "a regular file" in refusal(kind.read, file)


@pytest.mark.quick_cases(2)
@pytest.mark.parametrize("depth", [MOST_DEPTH + 2, 100_000])
@pytest.mark.parametrize("kind", NESTING.values(), ids=NESTING)
def test_a_file_that_is_nested_too_deeply_is_refused(kind, depth, tmp_path):
    file, lists = tmp_path / kind.name, "[" * depth + "]" * depth
    file.write_text(f"a = {lists}" if file.suffix == ".toml" else lists, "utf-8")
    assert f"at most {MOST_DEPTH} levels" in refusal(kind.read, file)


def test_json_and_toml_may_be_nested_equally_deeply():
    lists = "[" * MOST_DEPTH + "]" * MOST_DEPTH
    assert parse_json(f'{{"a": {lists}}}', "own") == parse_toml(f"a = {lists}", "own")
    with pytest.raises(BadInput) as caught:
        parse_json(f'{{"a": [{lists}]}}', "own")
    assert str(pickle.loads(pickle.dumps(caught.value))) == str(caught.value)


def test_a_study_with_too_many_values_is_refused(tmp_path):
    (tmp_path / "own.toml").write_text("a = [" + "1," * (MOST_VALUES + 1) + "]", "utf-8")
    assert "at most 2,000,000 lines and values" in refusal(load_study, tmp_path / "own.toml")


PACKINGS = {
    "gzip": gzip.compress,
    "zip": zipped,
    "gzip twice": lambda content: gzip.compress(gzip.compress(content)),
    "zip in gzip": lambda content: gzip.compress(zipped(content)),
    "workbook": lambda content: zipped(content, "[Content_Types].xml"),
    "parquet": lambda content: pd.DataFrame({"date": [content]}).to_parquet(compression="zstd"),
}


@pytest.mark.parametrize("pack", PACKINGS.values(), ids=PACKINGS)
def test_event_data_that_expand_too_much_are_refused(pack, tmp_path, monkeypatch):
    monkeypatch.setattr(file_limits, "DOCUMENT", 10**6)
    (tmp_path / "events").write_bytes(pack(TABLE + b"\n" * 10**6))
    assert "expands to at most 1 MB" in refusal(read_events_file, tmp_path / "events")


def test_a_policy_that_expands_too_much_is_refused(tmp_path, monkeypatch):
    monkeypatch.setattr(file_limits, "DATA", 10**6)
    (tmp_path / "own.npz").write_bytes(zipped(bytes(10**6 + 1), "orders.npy"))
    assert "expands to at most 1 MB" in refusal(KINDS["policy"].read, tmp_path / "own.npz")


@needs_posix
def test_only_a_new_file_or_an_earlier_archive_can_be_a_papers_archive(tmp_path):
    file = tmp_path / "all.zip"
    archive.check_archive(file)
    file.write_bytes(zipped(archive.README, "README.txt"))
    archive.check_archive(file)
    file.write_bytes(zipped("Somebody else's", "README.txt"))
    assert "earlier archive" in refusal(archive.check_archive, file)
    with fed_pipe(tmp_path / "pipe.zip") as pipe:
        assert "earlier archive" in refusal(archive.check_archive, pipe)


def test_compression_may_have_three_levels(tmp_path):
    packed = gzip.compress(zipped(workbook(), "events.xlsx"))
    (tmp_path / "events").write_bytes(packed)
    assert len(read_events_file(tmp_path / "events")) == 1
    (tmp_path / "events").write_bytes(gzip.compress(packed))
    assert "at most 3 compressed files" in refusal(read_events_file, tmp_path / "events")


def test_a_stray_cell_in_a_far_corner_is_named_unless_it_is_empty(tmp_path):
    (tmp_path / "events.xlsx").write_bytes(workbook(("XFD5000", None), ("BZ2", "a note")))
    assert len(read_events_file(tmp_path / "events.xlsx")) == 1
    (tmp_path / "events.xlsx").write_bytes(workbook(("XFD5000", "stray")))
    assert "cells up to XFD5000" in refusal(read_events_file, tmp_path / "events.xlsx")


@needs_posix
@pytest.mark.slow
def test_no_file_of_a_results_folder_is_read_beyond_the_limits(tmp_path):
    whole = small_sweep.sweep(tmp_path / "whole", workers=1, bare=True)
    shard = next(whole.glob("runs/*")).relative_to(whole)
    for number, name in enumerate(["study.toml", "provenance.json", "ledger", shard]):
        folder = shutil.copytree(whole, tmp_path / str(number))
        os.truncate(folder / name, DATA + 1)
        assert " MB" in refusal(ceasefire.load, folder)
        (folder / name).unlink()
        with fed_pipe(folder / name):
            assert Path(name).name in refusal(ceasefire.load, folder)
    (whole / "provenance.json").write_text("[" * 100_000, "utf-8")
    assert "provenance.json" in refusal(ceasefire.load, whole) and read_provenance(whole) is None


@pytest.mark.slow
def test_a_study_of_10_000_listed_points_can_be_saved_and_read(tmp_path):
    keys = ["reliability", "arrival_hours", "verification.delay_hours", "believed_reliability"]
    points = [dict.fromkeys(keys, number / 10_007) for number in range(10_000)]
    study = parse_study({"name": "large", "points": points}, "test")
    assert (tmp_path / "study.toml").write_text(study_toml(study), "utf-8") > SETTINGS
    assert stored_study(tmp_path).points == study.points


@pytest.mark.slow
def test_a_study_whose_folder_could_not_be_opened_is_refused_before_it_runs(tmp_path, monkeypatch):
    monkeypatch.setattr("experiments.running.plan.DOCUMENT", 100)
    with pytest.raises(BadInput, match="study: size"):
        small_sweep.sweep(tmp_path / "out", workers=1)
    assert not [*tmp_path.rglob("*.parquet")]
