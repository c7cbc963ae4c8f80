"""A result reads only the runs that it opened, whatever happens to its folder or to the working directory."""

from __future__ import annotations

import pickle
import shutil
from collections.abc import Callable
from functools import partial
from pathlib import Path
from typing import Any

import pandas as pd
import pytest

import ceasefire
from environment.errors import CeasefireError
from experiments.storage.store import load
from tests.support.tiers import long_except

pytestmark = pytest.mark.slow

SMALL = {"days": 30, "workers": 1, "progress": False}
CHANGED = "the results in .* have changed"
RANGES = {"reliability": [0.2, 0.9], "verification.success": [0.5, 0.9]}
TALKS = {"talks.on_the_table": "deployment", "worth.runs": 8}


def sweep(study: Any, **options: Any) -> Any:
    return ceasefire.sweep(study, **{"runs": 8, "figures": False, **SMALL, **options})


KINDS: dict[str, Callable[..., Any]] = {
    "sweep": partial(sweep, {"reliability": [0.2, 0.8]}),
    "comparison": partial(ceasefire.compare, runs=8, **SMALL),
    "what-if": partial(ceasefire.compare, changes={"reliability": 0.9}, runs=8, **SMALL),
    "threshold": partial(ceasefire.threshold, "reliability", survival=0.9, runs=8, **SMALL),
    "talks": partial(
        sweep, ceasefire.Study(kind="talks", parameters={"talks.protocol": ["mediated"]}, settings=TALKS)
    ),
    "morris": partial(sweep, {"sample": {"method": "morris", "size": 4, "keys": RANGES}}),
    "posterior": partial(sweep, {"sample": {"method": "posterior", "size": 4}}),
}
GRIDS = ["sweep", "comparison", "what-if", "threshold", "talks"]


def readers(kind: str) -> dict[str, Callable[[Any], str]]:
    """Return the ways in which a kind of result reads its folder after it was opened."""
    ways: dict[str, Callable[[Any], str]] = {
        "text": str,
        "runs": lambda result: result.runs.to_csv(),
        "tidy": lambda result: result.tidy().to_csv(),
        "repeat": lambda result: str(result._reproduction().provenance["seed"]),
    }
    if kind != "talks":
        ways["about"] = lambda result: str(result.about("cost"))
        ways["further columns"] = lambda result: result.tidy("missed").to_csv()
    if kind not in ("talks", "morris"):
        ways["events"] = lambda result: result.events("violation", workers=1).to_csv()
    return ways


def read(kind: str, result: Any) -> dict[str, str]:
    return {name: way(result) for name, way in readers(kind).items()}


class Made:
    """A kind of result, with what it answers, its folder, and the folder of another seed."""

    def __init__(self, kind: str, place: Path) -> None:
        self.kind, self.own, self.other = kind, place / "own", place / "other"
        KINDS[kind](out=self.own)
        KINDS[kind](out=self.other, seed=2)
        self.right = read(kind, ceasefire.load(self.own))

    def opened(self) -> Any:
        shutil.copytree(self.own, "out")
        return ceasefire.load("out")


@pytest.fixture(scope="module", params=long_except(KINDS, "sweep"))
def made(request, tmp_path_factory):
    return Made(request.param, tmp_path_factory.mktemp("made"))


@pytest.fixture(autouse=True)
def _in_an_empty_folder(tmp_path, monkeypatch, unrendered):
    monkeypatch.chdir(tmp_path)


def test_a_result_follows_neither_the_working_directory_nor_a_link(made, tmp_path, monkeypatch):
    loaded = made.opened()
    Path("link").symlink_to("out")
    linked, pickled = ceasefire.load("link"), pickle.dumps(loaded)
    assert (loaded.folder, linked.folder) == (Path("out"), Path("link"))
    Path("link").unlink()
    Path("link").symlink_to(made.other)
    assert read(made.kind, linked) == made.right and linked.folder == tmp_path / "out"
    shutil.copytree(made.other, "elsewhere/out")
    monkeypatch.chdir("elsewhere")
    for result in (loaded, pickle.loads(pickled)):
        assert read(made.kind, result) == made.right and result.folder == tmp_path / "out"


def test_a_fresh_result_keeps_its_runs_in_another_working_directory(made, monkeypatch):
    fresh = KINDS[made.kind](out="out")
    shutil.copytree(made.other, "elsewhere/out")
    monkeypatch.chdir("elsewhere")
    assert read(made.kind, fresh) == made.right


@pytest.mark.parametrize("is_replaced", [False, True])
def test_a_result_without_its_runs_gives_its_own_numbers_or_refuses(made, is_replaced):
    pickled, used = pickle.dumps(made.opened()), ceasefire.load("out")
    read(made.kind, used)
    Path("out").rename("moved")
    if is_replaced:
        shutil.copytree(made.other, "out")
    for name, way in readers(made.kind).items():
        if made.kind != "morris" or name not in ("about", "further columns"):  # these keep no runs in memory
            assert way(used) == made.right[name]
    refused = set()
    for name, way in readers(made.kind).items():
        try:
            assert way(pickle.loads(pickled)) == made.right[name]
        except CeasefireError as error:
            assert str(error).startswith("the results in out") and "have changed" in str(error)
            refused.add(name)
    assert "runs" in refused


def test_a_printed_result_keeps_its_answer_without_its_folder(made):
    result = made.opened()
    summary, text = result.summary(), str(result)
    shutil.rmtree("out")
    assert str(result) == text and result.summary().equals(summary) and result._repr_html_()


def test_an_identical_rerun_answers_even_after_a_refusal(made):
    result = made.opened()
    shutil.rmtree("out")
    with pytest.raises(CeasefireError, match=CHANGED):
        read(made.kind, result)
    KINDS[made.kind](out="out")
    assert read(made.kind, result) == made.right


def test_a_result_ignores_the_runs_that_resuming_adds(made):
    result = made.opened()
    more = {"runs": 12} if made.kind in GRIDS else {"quantity": "contribution"}
    KINDS[made.kind](out="out", resume=True, **more)
    assert read(made.kind, result) == made.right


@pytest.mark.long
def test_a_result_ignores_values_that_resuming_puts_before_its_own():
    first = sweep({"reliability": [0.2, 0.8], "bad_faith": [0.1]}, out="out")
    right = read("sweep", ceasefire.load("out"))
    loaded = pickle.dumps(ceasefire.load("out"))
    sweep({"reliability": [0.1, 0.2, 0.5, 0.8], "bad_faith": [0, 0.1]}, out="out", resume=True, runs=12)
    assert read("sweep", first) == read("sweep", pickle.loads(loaded)) == right


@pytest.mark.long
def test_a_result_ignores_the_outcomes_of_a_class_that_resuming_adds():
    class Counting(ceasefire.Russia):
        reported_outcomes = ("probes",)
        probes = 1.0

    class Idle(ceasefire.Russia):
        def at_opportunity(self, situation: Any) -> int:
            return 0

    first, right = sweep({"russia": [Idle]}, out="out"), ceasefire.load("out").runs
    sweep({"russia": [Counting, Idle]}, out="out", resume=True)
    pd.testing.assert_frame_equal(first.runs, right)


def test_a_result_refuses_other_settings_with_the_same_seed():
    result = sweep({"reliability": [0.2, 0.8]}, out="out")
    shutil.rmtree("out")
    sweep({"reliability": [0.2, 0.8]}, out="out", arrival_hours=170)
    for ask in (result.tidy, result.about):
        with pytest.raises(CeasefireError, match=CHANGED):
            ask("missed")


def test_a_pickled_result_finds_a_folder_that_moved_with_its_project(monkeypatch, tmp_path):
    Path("project").mkdir()
    monkeypatch.chdir("project")
    pickled, right = pickle.dumps(KINDS["sweep"](out="out")), load("out")
    monkeypatch.chdir(tmp_path)
    monkeypatch.chdir(Path("project").rename("renamed"))
    assert pickle.loads(pickled).runs["violence"].equals(right["violence"])


def test_the_further_runs_of_model_version_7_are_not_dropped_silently():
    archive = Path(__file__).parents[2] / "released" / "results" / "semantics-7.tar.xz"
    shutil.unpack_archive(archive, ".", filter="data")
    result = ceasefire.load("semantics-7")
    assert len(result.core_runs)
    shutil.rmtree("semantics-7")
    assert len(result.without_partners)  # they were read on opening
    with pytest.raises(CeasefireError, match=CHANGED):
        result.source.means_of_other_runs()
