"""Commands and functions take one route, which simulates only what is asked for and only while it is called."""

from __future__ import annotations

import random
import re
from functools import partial
from pathlib import Path

import pytest

import ceasefire
from ceasefire.api.run_study import run_study
from ceasefire.api.running import Execution, configured
from ceasefire.api.sweeps import comparison
from environment.errors import BadInput
from experiments.designs.study import load_study, stored_study, without_what_if
from experiments.designs.toml_text import study_toml
from experiments.storage.checksums import read_ledger
from experiments.storage.folder import store_file
from experiments.storage.integrity import inspect_folder
from experiments.storage.lock import is_locked
from tests.support.command_line import printed
from tests.support.small_sweep import run_here

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("unrendered")]

SMALL = {"runs": 4, "days": 10, "progress": False}
WORDS = ["--runs", "4", "--days", "10"]
CHANGES = {
    "army": ["600k", 400_000],
    "reliability": [0.1, "0.9"],
    "incentive": ["high", "low"],
    "arrival_hours": [12, 96],
    "coalition_members": ["UK,France"],
    "framework.tier_2.deadline_hours": [48],
}


@pytest.fixture(autouse=True)
def in_this_process(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr("experiments.sweep.run_rounds", run_here)
    monkeypatch.setattr("experiments.running.workers.load_ahead", lambda engine: False)


def checksums(folder):
    """Return the checksums of a folder and of its what-if, except those of the files that record a time."""
    places = [place for place in (Path(folder), Path(folder, "changed")) if place.is_dir()]
    return [
        {name: entry for name, entry in read_ledger(place).items() if name != "provenance.json"}
        for place in places
    ]


def incentives(folder):
    return {*ceasefire.load(folder).tables} - {"marginally"}


@pytest.mark.parametrize(
    ("words", "call"),
    [
        (["compare", "plan"], partial(ceasefire.compare, "plan")),
        (
            ["compare", "--change", "army=600k"],
            partial(ceasefire.compare, changes={"army": 600_000}),
        ),
        (
            ["sweep", "--vary", "reliability=0.2,0.8"],
            partial(ceasefire.sweep, {"reliability": [0.2, 0.8]}),
        ),
    ],
)
def test_a_command_and_its_function_store_and_print_the_same(words, call):
    text = printed(*words, *WORDS, "--out", "command")
    result = call(out="function", **SMALL)
    assert checksums("command") == checksums("function")
    assert text.startswith(str(result))


@pytest.mark.parametrize("changes", [None, {"reliability": 0.9}])
def test_no_attribute_simulates_or_writes(changes, monkeypatch):
    result = ceasefire.compare(changes=changes, **SMALL)
    before = {path: path.read_bytes() for path in Path().rglob("*") if path.is_file()}
    for route in ("experiments.sweep.run_rounds", "experiments.compiled.simulate_many"):
        monkeypatch.setattr(route, lambda *_, **__: pytest.fail("an attribute simulated"))
    for holder in (result, result.results) if changes else (result,):
        for name in dir(holder):
            if not name.startswith("_"):
                getattr(holder, name)
    assert {path: path.read_bytes() for path in Path().rglob("*") if path.is_file()} == before
    assert inspect_folder(result.folder).complete


@pytest.mark.parametrize(("error", "is_finished"), [(BrokenPipeError, True), (KeyboardInterrupt, False)])
def test_an_answer_that_cannot_be_shown_is_stored_unless_the_user_interrupts(error, is_finished):
    study, folder = configured(comparison((), {}), runs=4, days=10), Path("out")
    with pytest.raises(error), run_study(study, Execution(folder, progress=False)):
        assert is_locked(folder)
        raise error
    assert not is_locked(folder)
    assert inspect_folder(folder).finished == (folder / "answer.md").is_file() == is_finished


def test_other_incentives_are_simulated_on_request_and_change_no_answer():
    printed("compare", *WORDS, "--out", "plain")
    assert not incentives("plain")
    answer = str(ceasefire.load("plain"))
    hint = 'violators = ["low", "high"]'
    assert hint in printed("effects", "plain", "--section", "headline")
    study = Path("plain/study.toml").read_text("utf-8").replace("violators = []", hint)
    Path("copy.toml").write_text(study, "utf-8")
    assert incentives(ceasefire.sweep("copy.toml", progress=False).folder) == {"hardly", "strongly"}
    tables = printed("compare", *WORDS, "--out", "all", "--all")
    assert re.search(r"(?m)^high ", tables) and hint not in tables
    assert incentives("all") == {"hardly", "strongly"} and str(ceasefire.load("all")) == answer
    printed("compare", *WORDS, "--out", "plain", "--all", "--resume")
    assert checksums("plain") == checksums("all")
    ceasefire.compare(out="all", resume=True, **SMALL | {"runs": 8})
    assert incentives("all") == {"hardly", "strongly"}


def test_built_in_studies_ask_for_no_other_incentives():
    assert not [name for name in ("reliability", "frameworks") if load_study(name).violators]


def test_the_parts_of_a_job_array_keep_their_incentives_when_they_are_joined():
    printed("compare", *WORDS, "--out", "parts", "--part", "1/2", "--all")
    printed("compare", *WORDS, "--out", "parts", "--resume")
    assert incentives("parts") == {"hardly", "strongly"}


def as_before_release_2(folder):
    """Remove the what-if from a folder's study.toml, where earlier releases did not store it."""
    store_file(folder, "study.toml", study_toml(stored_study(folder)).encode())


@pytest.mark.parametrize("is_old", [False, True])
@pytest.mark.parametrize("seed", range(2))
def test_a_what_if_keeps_its_change_when_it_is_repeated_or_extended(seed, is_old):
    rng = random.Random(seed)
    changes = {key: rng.choice(CHANGES[key]) for key in rng.sample(sorted(CHANGES), 1 + seed % 2)}
    first = ceasefire.compare(changes=changes, out="first", **SMALL)
    larger = ceasefire.compare(changes=changes, out="larger", **SMALL | {"runs": 8})
    if is_old:
        as_before_release_2(Path("first"))
    assert str(ceasefire.sweep("first/study.toml", out="again", progress=False)) == str(first)
    printed("sweep", "first/study.toml", "--out", "first", "--resume", "--runs", "8")
    assert checksums("first") == checksums("larger")
    comparison_alone = ceasefire.compare(out="again", resume=True, **SMALL | {"runs": 8})
    assert str(comparison_alone) == str(larger.results)
    assert checksums("again") == checksums("larger")


def test_a_ranking_of_assumptions_is_kept(monkeypatch):
    monkeypatch.setattr("ceasefire.api.changes.CANDIDATES", {"reliability": (0.22, 0.745)})
    ranking = ceasefire.compare(assumptions=True, out="first", **SMALL)
    assert load_study("first/study.toml").assumptions
    as_before_release_2(Path("first"))
    assert str(ceasefire.sweep("first/study.toml", progress=False)) == str(ranking)


def test_another_change_replaces_the_stored_one_and_each_resumes_its_own_default_folder():
    first, second = (ceasefire.compare(changes={"army": size}, **SMALL) for size in ("600k", "400k"))
    assert ceasefire.compare(changes={"army": 600_000}, resume=True, **SMALL).folder == first.folder
    ceasefire.compare(changes={"reliability": 0.9}, out=second.folder, resume=True, **SMALL)
    study = load_study(second.folder / "study.toml")
    assert study.changes == {"reliability": 0.9} and without_what_if(study) == first.study


def test_only_a_comparison_of_frameworks_can_have_changes():
    with pytest.raises(BadInput, match=r"changes.*compares frameworks"):
        ceasefire.Study(parameters={"reliability": [0.2, 0.8]}, changes={"army": "600k"})
