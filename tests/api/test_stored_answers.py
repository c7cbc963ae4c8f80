"""Every kind of study has one answer: by command, in Python, reopened, pickled and in the files of its folder."""

from __future__ import annotations

import pickle
import re
import shlex
import shutil
from collections.abc import Iterator
from functools import partial
from pathlib import Path

import numpy as np
import pandas as pd
import pytest

import ceasefire
from analysis.answers.exhibit import Exhibit
from analysis.formats.answer_table import NUMBERS, RELATIVE
from ceasefire.api.thresholds import threshold_study
from experiments.designs.toml_text import study_toml
from experiments.storage.checksums import ledger_text, scan_ledger
from experiments.storage.finishing import mark_finished
from experiments.storage.layout import ANSWER_FILES
from tests.support import negotiators
from tests.support.command_line import printed
from tests.support.folder_checks import assert_has_runs_and_key
from tests.support.outputs import boxed_text, markdown_page
from tests.support.tiers import long_except

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("unrendered")]

QUIET = {"workers": 1, "progress": False, "figures": False}
TWO, VARY_TWO = {"reliability": [0.2, 0.8]}, "sweep --vary reliability=0.2,0.8"
GRID, VARY_GRID = TWO | {"arrival_hours": [18, 72]}, f"{VARY_TWO} --vary arrival_hours=18,72"
KEYS = {"size": 4, "keys": {"reliability": [0.2, 0.9], "verification.success": [0.5, 1.0]}}
ALONE = {"baseline": "Ukraine alone"}
TARGET = {"quantity": "major_attacks", "at_most": -0.5}
TALKS = {
    "kind": "talks",
    "parameters": {"talks.protocol": ["mediated", "alternating"]},
    "settings": {"talks.on_the_table": "deployment", "worth.runs": 8},
}
SMALL_TALKS = {"talks.on_the_table": "line", "talks.hypotheses": 8, "talks.truces": 1, "worth.runs": 8}
SET_SMALL_TALKS = " ".join(f"--set {key}={value}" for key, value in SMALL_TALKS.items())
STUBBORN = f"{negotiators.__file__}:Stubborn"
CASES = {"case": {"as now": {}, "=1+1 <b>é</b>": {"reliability": 0.9}, "slow": {"arrival_hours": 96}}}
FILE = "sweep study.toml"
KINDS = {  # the command, the same call in Python, and the options of both
    "comparison": ("compare plan ad-hoc", partial(ceasefire.compare, "plan", "ad-hoc"), {}),
    "what-if": (
        "compare plan --change bad_faith=0.3",
        partial(ceasefire.compare, changes={"bad_faith": 0.3}),
        {},
    ),
    "what-if about cost": (
        "compare plan --change reliability=0.9",
        partial(ceasefire.compare, changes={"reliability": 0.9}),
        {"quantity": "cost"},
    ),
    "assumptions": ("compare plan --assumptions", partial(ceasefire.compare, assumptions=True), {"runs": 8}),
    "ranges": (
        "compare plan --set reliability=0.1..0.7",
        partial(ceasefire.compare, reliability="0.1..0.7"),
        {"runs": 400, "days": 30, "quantity": "cost"},
    ),
    "three years": (VARY_TWO, partial(ceasefire.sweep, TWO), {"days": 1095}),
    "grid": (
        VARY_GRID,
        partial(ceasefire.sweep, GRID),
        {"framework": "collective-defence", "scenario": "minsk", "quantity": "cost"},
    ),
    "relative change": (VARY_GRID, partial(ceasefire.sweep, GRID), {"quantity": "attacks-change"} | ALONE),
    "further quantities": ("sweep monitoring", partial(ceasefire.sweep, "monitoring"), {"runs": 8}),
    "ranking": (FILE, partial(ceasefire.sweep, {"named": CASES, "figure": {"ranking": "gains"}}), {}),
    "threshold": (FILE, partial(ceasefire.threshold, "reliability", **TARGET), ALONE),
    "posterior": (VARY_TWO, partial(ceasefire.sweep, TWO), {"posterior": 4, "runs": 4}),
    "sobol": (
        FILE,
        partial(ceasefire.sweep, {"sample": KEYS | {"method": "sobol"}}),
        {"runs": 16, "quantity": "cost"} | ALONE,
    ),
    "morris": (FILE, partial(ceasefire.sweep, {"sample": KEYS | {"method": "morris"}}), {"runs": 4}),
    "hypercube": (
        FILE,
        partial(ceasefire.sweep, {"sample": KEYS | {"method": "latin-hypercube"}}),
        {"runs": 4},
    ),
    "all assumptions": (
        FILE,
        partial(ceasefire.sweep, {"sample": {"method": "assumptions", "size": 4}}),
        {"runs": 4},
    ),
    "talks": (FILE, partial(ceasefire.sweep, TALKS), {"runs": 4, "days": 60}),
    "typed talks": (
        f"{VARY_TWO} {SET_SMALL_TALKS}",
        partial(ceasefire.sweep, TWO, settings=SMALL_TALKS),
        {"runs": 4, "days": 200, "quantity": "talks_days"},
    ),
    "own negotiator": (
        f"sweep --vary {shlex.quote(f'talks.russia=conceder,{STUBBORN}')} {SET_SMALL_TALKS}",
        partial(ceasefire.sweep, {"talks.russia": ["conceder", STUBBORN]}, settings=SMALL_TALKS),
        {"runs": 4, "days": 200},
    ),
}
NUMBER = re.compile(r"(?<![<>\d.])[+-]?\d+(?:\.\d+)?")
"""Matches a printed number, unless it is only a bound, as in ">99%"."""


def printed_cells(answer: Exhibit) -> Iterator[list[str]]:
    """Yield the numbers in each cell of an answer's tables, apart from those that name a case."""
    for heads, *rows in answer.tables:
        labels = heads.index("case") + 1 if "case" in heads else 1
        for cell in (cell for row in rows for cell in row[labels:]):
            entry = cell.rpartition(": ")[2].replace(",", "")
            if not entry[:1].isalpha() and (numbers := NUMBER.findall(entry)):
                yield numbers


def is_in_one_row(numbers: list[str], table: pd.DataFrame) -> bool:
    """Return whether one row of answer.csv rounds to all the numbers of a printed cell."""
    values = table[[*NUMBERS, RELATIVE]].to_numpy(float)
    matches = [
        (abs(values - float(number)) <= 0.5001 * 10.0 ** -len(number.partition(".")[2])).any(axis=1)
        for number in numbers
    ]
    return bool(np.all(matches, axis=0).any())


def assert_files_hold(folder: Path, answer: Exhibit) -> None:
    words = (folder / "answer.md").read_text("utf-8")
    assert markdown_page(words).text.startswith(boxed_text(answer))
    table, cells = pd.read_csv(folder / "answer.csv"), [*printed_cells(answer)]
    assert cells and [cell for cell in cells if not is_in_one_row(cell, table)] == []
    assert table["unit"].notna().all()
    assert "<b>" not in words and b",=1" not in (folder / "answer.csv").read_bytes()


@pytest.mark.slow_cases(1)
@pytest.mark.parametrize("kind", long_except(KINDS, "three years", "relative change", "morris"))
def test_every_route_gives_the_same_answer_and_the_folder_holds_it(kind, tmp_path):
    command, call, options = KINDS[kind]
    options = {"runs": 80, "days": 120} | options
    if kind == "threshold":
        study = threshold_study("reliability", TARGET, None, "plan")
        (tmp_path / "study.toml").write_text(study_toml(study), "utf-8")
    elif command == FILE:
        ceasefire.Study(**call.args[0]).save(tmp_path / "study.toml")
    flags = [word for name, value in options.items() for word in (f"--{name}", str(value))]
    typed, called = tmp_path / "typed", tmp_path / "called"

    output = printed(*shlex.split(command), *flags, "--workers", "1", "--out", "typed", cwd=tmp_path)
    result = call(out=called, **options, **QUIET)
    unused = pickle.loads(pickle.dumps(ceasefire.load(typed)))

    assert output.split()[: len(str(result).split())] == str(result).split()
    for other in (unused, ceasefire.load(called), pickle.loads(pickle.dumps(result))):
        assert type(other) is type(result) and str(other) == str(result)
    assert (typed / "answer.csv").read_bytes() == (called / "answer.csv").read_bytes()
    for folder in (typed, called):
        assert_files_hold(folder, result.displayed())
    place, _, chart = output.splitlines()[-2].rpartition(" and ")
    tables = "answer.csv, runs.csv" if hasattr(result, "run_table") else "answer.csv"
    assert place == f"Saved in typed: answer.md, {tables}" and (typed / chart).is_file()
    assert_has_runs_and_key(typed, result)
    assert chart in (typed / "answer.md").read_text("utf-8")
    assert not any(called.rglob("*.png")) and ".png" not in (called / "answer.md").read_text("utf-8")
    if "baseline" in options:
        assert "Ukraine alone" in {*pd.read_csv(called / "answer.csv")["compared_with"].head(2)}
    if kind == "threshold":
        assert "major_attacks_vs_ukraine_alone" in {*result.tidy()["quantity"]}
    printed("verify", str(typed))


SMALL = QUIET | {"runs": 8, "days": 60}


@pytest.fixture(scope="module")
def swept(tmp_path_factory) -> Path:
    return ceasefire.sweep(TWO, out=tmp_path_factory.mktemp("swept"), **SMALL).folder


@pytest.fixture
def folder(swept, tmp_path) -> Path:
    return shutil.copytree(swept, tmp_path / "copy")


def test_resuming_adds_a_value_and_a_baseline_and_keeps_edited_files(folder):
    edited = [*ANSWER_FILES, "runs.csv"]
    for name in edited:
        (folder / name).write_text("my notes", "utf-8")
    words = f"{VARY_TWO},0.5 --runs 8 --days 60 --workers 1 --quantity major_attacks --baseline ukraine-alone"
    printed(*words.split(), "--resume", "--out", str(folder))
    assert [(folder / "quarantine" / name).read_text("utf-8") for name in edited] == ["my notes"] * 3
    table = pd.read_csv(folder / "answer.csv")
    table = table[table["quantity"].str.contains("major attacks")]
    differences = table.query("compared_with == 'Ukraine alone'").set_index("reliability")["estimate"]
    levels = table[table["compared_with"].isna()].set_index("framework")["estimate"]
    assert differences.index.tolist() == [0.2, 0.5, 0.8] and "monitoring only" in levels
    implied = (levels["Ukraine alone"] + differences).clip(lower=0)  # an estimated rate is never negative
    assert implied.tolist() == pytest.approx(levels["plan"].tolist())
    tidy = ceasefire.load(folder).tidy().sort_values("reliability").set_index("quantity")["estimate"]
    assert tidy["major_attacks"].tolist() == pytest.approx(levels["plan"].tolist())
    assert tidy["major_attacks_vs_ukraine_alone"].tolist() == pytest.approx(differences.tolist())
    printed("verify", str(folder))


def test_a_folder_without_an_answer_verifies_and_gains_one_beside_the_users_own(folder, swept):
    entries = scan_ledger(folder).entries
    for name in ANSWER_FILES:
        (folder / entries.pop(name)["name"]).unlink()
    (folder / "ledger").write_bytes(ledger_text(entries.values()))
    mark_finished(folder)
    printed("verify", str(folder))
    (folder / "answer.md").write_text("my draft", "utf-8")
    ceasefire.sweep(TWO, out=folder, resume=True, **SMALL)
    assert [path.read_text("utf-8") for path in (folder / "quarantine").iterdir()] == ["my draft"]
    assert (folder / "answer.md").read_bytes() == (swept / "answer.md").read_bytes()


def test_a_what_if_keeps_its_answer_when_its_folder_is_completed(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    what_if = ceasefire.compare(changes={"reliability": 0.9}, **SMALL)
    assert_files_hold(what_if.results.folder, what_if.displayed())


def test_effects_exports_the_answer_that_it_prints_and_loses_no_file(swept, tmp_path):
    (tmp_path / "answer.md").write_text("my draft", "utf-8")
    asked = shlex.split('--quantity violations --baseline "Ukraine alone" --by month --same-days --workers 1')
    output = printed("effects", str(swept), *asked, "--out", str(tmp_path))
    expected = ceasefire.load(swept).about(
        "violations", "Ukraine alone", by="month", same_days=True, workers=1
    )
    assert " ".join(str(expected).split()) in " ".join(output.split())
    assert "answer.csv" in output.splitlines()[-1]
    assert_files_hold(tmp_path, expected.displayed())
    assert (tmp_path / "quarantine" / "answer.md").read_text("utf-8") == "my draft"
