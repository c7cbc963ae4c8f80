"""The setting ``model_version=12`` reproduces release 1.3.0, and what that release stored keeps its rules.

Release 1.3.0 gave every expected value here, and wrote ``model-12/`` and ``stored-1.3.0/``. ``checksums.json`` lists
the shards that it wrote when it resumed ``unfinished``, and extended ``treaty`` to 28 runs and ``talks`` to 14.
``tests/page/test_earlier_links.py`` opens the links in a browser.
"""

import json
import re
from pathlib import Path

import pytest

import ceasefire
from analysis.answers.caveats import study_warnings
from analysis.talks.answer import setting_warnings
from analysis.wording.limits import LATER_YEARS, SHARED_STRENGTH, scenario_warnings
from ceasefire import Game, TalksGame
from ceasefire.game.exercise import precomputed
from ceasefire.page.exercise import Parts
from experiments.designs.study import stored_study
from experiments.settings.scenario import resolve
from experiments.storage.folder import read_provenance
from experiments.talks.setting import resolve_talks
from tests.released.folders import SMALL, checksums, short_digest, unpack_here, words_of

FOLDER, STORED = (Path(__file__).parent / name for name in ("model-12", "stored-1.3.0"))
CHECKSUMS = json.loads((FOLDER / "checksums.json").read_text("utf-8"))
TWELVE = {"model_version": 12}


@pytest.fixture
def folders(tmp_path, monkeypatch, unrendered):
    unpack_here([*FOLDER.glob("*.tar.xz"), *STORED.glob("*.tar.xz")], tmp_path, monkeypatch)


@pytest.mark.slow
@pytest.mark.usefixtures("folders")
def test_the_unfinished_folder_resumes_to_the_bytes_of_the_release_and_replays_them():
    assert len(checksums("unfinished")) == 2
    results = ceasefire.sweep("unfinished/study.toml", "unfinished", resume=True, **SMALL)
    assert checksums("unfinished") == CHECKSUMS["unfinished"]
    assert read_provenance(Path("unfinished"))["semantics"] == 12
    survival = results.about("survival").tidy()["estimate"].tolist()
    assert survival == pytest.approx([0.844166, 0.945769, 0.996825], abs=1e-6)
    assert "Made by model version 12" in words_of(results) and SHARED_STRENGTH.brief in words_of(results)
    assert len(ceasefire.load("unfinished").events("violation", workers=1)) == 2116


@pytest.mark.slow
@pytest.mark.usefixtures("folders")
@pytest.mark.parametrize(("name", "runs"), [("treaty", 28), ("talks", 14)])
def test_a_folder_extends_to_the_bytes_of_the_release(name, runs):
    ceasefire.sweep(f"{name}/study.toml", name, runs=runs, resume=True, **SMALL)
    assert checksums(name) == CHECKSUMS[name]


@pytest.mark.slow
@pytest.mark.usefixtures("folders")
def test_why_runs_the_cases_that_the_release_ran():
    ceasefire.sweep("unfinished/study.toml", "unfinished", runs=200, resume=True, **SMALL)
    why = ceasefire.load("unfinished").why("major_attacks", runs=4, workers=1, progress=False)
    runs = ceasefire.load(why.folder).runs
    assert short_digest(" ".join(sorted(set(runs["scenario"])))) == "8f2d33d151c44518"
    assert runs["violence"].sum() == pytest.approx(93.1795584605944)
    assert "Made by model version 12" in words_of(why)


@pytest.mark.slow
@pytest.mark.usefixtures("folders")
def test_stored_answers_warn_only_where_the_rules_mislead():
    assert SHARED_STRENGTH.brief in ceasefire.load("what-if").answer().warnings
    assert LATER_YEARS.brief in ceasefire.load("talks").answer().warnings
    assert SHARED_STRENGTH not in study_warnings(stored_study(Path("sizes")))


def test_the_warnings_end_once_their_advice_is_followed():
    def advice(note):
        return dict(re.findall(r"set ([\w.]+)=(\d)", note))

    unreliable = TWELVE | {"reliability": 0.1}
    assert scenario_warnings(resolve(settings=unreliable)) == [SHARED_STRENGTH]
    assert scenario_warnings(resolve(settings=unreliable | advice(SHARED_STRENGTH))) == []
    assert setting_warnings(resolve_talks(settings=TWELVE).values) == [LATER_YEARS]
    assert setting_warnings(resolve_talks(settings=TWELVE | advice(LATER_YEARS)).values) == []


@pytest.mark.slow
@pytest.mark.parametrize(
    ("load", "name", "expected"),
    [
        (Game.load, "russia-unfinished.json", ["survived", 90, 1, 2]),
        (lambda path: TalksGame.load(path).game, "exercise-unfinished.json", ["survived", 1095, 3, 18]),
    ],
    ids=["game", "exercise"],
)
def test_an_unfinished_game_ends_as_in_the_release_if_the_rest_is_delegated(load, name, expected):
    game = load(STORED / name)
    while game.decision:
        game.delegate()
    outcomes = ("ending", "days_survived", "violations_5", "violations_4")
    assert [game.outcomes[key] for key in outcomes] == expected


@pytest.mark.slow
def test_a_server_answers_an_exercise_link_from_the_numbers_of_its_version():
    def part(path):
        return Parts().quick({"path": path, **TWELVE})  # None if it would have to be simulated

    outlook = part("2/draft/02221")
    assert [outlook[name]["text"] for name in ("survival", "cost")] == ["70% ±4", "39 ±3"]
    assert part("2/story/8/1/0222/11/0")["day"] == 1031
    assert precomputed.stored_seeds()[12]["flexible"][0] == 64
