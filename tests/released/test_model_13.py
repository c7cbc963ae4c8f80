"""What releases 1.4.0 and 1.5.0 stored keeps the rules of model version 13, although it names no version.

Release 1.4.0 wrote ``model-13/unfinished.tar.xz``, a sweep that was killed after two shards. `ESTIMATES` are those of
its uninterrupted sweep.
"""

import shutil
from pathlib import Path

import pytest

import ceasefire
from experiments.storage.folder import read_provenance
from experiments.versioning.identity import SEMANTICS
from tests.released.folders import SMALL, unpack_here, words_of
from tests.support.command_line import printed

pytestmark = pytest.mark.slow

ESTIMATES = {"survival": [0.824122, 0.831447, 0.907199], "major_attacks": [1.800475, 1.724673, 1.491202]}
TYPED = (
    "--vary",
    "reliability=0.2,0.5,0.8",
    "--set",
    "coalition_members=UK,France",
    "--days",
    "60",
    "--runs",
    "40",
)


@pytest.fixture(autouse=True)
def _unfinished(tmp_path, monkeypatch, unrendered):
    unpack_here([Path(__file__).parent / "model-13" / "unfinished.tar.xz"], tmp_path, monkeypatch)
    shutil.copy("unfinished/study.toml", "mine.toml")


def estimates_of(results, quantity):
    return results.about(quantity).tidy()["estimate"].tolist()


@pytest.mark.parametrize(
    "study", [("unfinished/study.toml",), ("mine.toml",), TYPED], ids=["stored", "own", "typed"]
)
def test_an_unfinished_sweep_finishes_with_its_own_runs(study):
    assert "model_version" not in Path("mine.toml").read_text("utf-8")
    printed("sweep", *study, "--out", "unfinished", "--resume", "--workers", "1")
    results = ceasefire.load("unfinished")
    for quantity, expected in ESTIMATES.items():
        assert estimates_of(results, quantity) == pytest.approx(expected, abs=1e-6)
    assert read_provenance(Path("unfinished"))["semantics"] == 13
    assert "Made by model version 13" in words_of(results)
    printed("verify", "unfinished")


def test_the_same_study_gets_the_current_rules_in_a_new_folder():
    results = ceasefire.sweep("mine.toml", "new", **SMALL)
    assert read_provenance(Path("new"))["semantics"] == SEMANTICS
    assert estimates_of(results, "survival") != pytest.approx(ESTIMATES["survival"], abs=1e-3)
