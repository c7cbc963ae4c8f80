"""The setting ``model_version=12`` reproduces release 1.3.0, and what that release stored keeps its rules.

Release 1.3.0 gave every expected value here, and wrote ``model-12/`` and ``stored-1.3.0/``. ``checksums.json`` lists
the shards that it wrote when it resumed ``unfinished``, and extended ``treaty`` to 28 runs and ``talks`` to 14.
``tests/page/test_earlier_links.py`` opens the links in a browser.
"""

import json
import re
import tarfile
from pathlib import Path

import pytest

import ceasefire
from analysis.answers.caveats import study_warnings
from analysis.talks.answer import setting_warnings
from analysis.wording.limits import LATER_YEARS, SHARED_STRENGTH, scenario_warnings
from ceasefire import Game, TalksGame
from ceasefire.game.exercise import precomputed
from ceasefire.page.exercise import Parts
from experiments.designs.sampling import draw
from experiments.designs.study import load_study, override, stored_study
from experiments.settings.scenario import resolve
from experiments.storage.folder import read_provenance
from experiments.sweep import design_of
from experiments.talks import shipped
from experiments.talks.setting import resolve_talks
from experiments.talks.worth import PackageValues
from experiments.uncertainty.parameter_sets import replication_scenario
from experiments.versioning import probe
from tests.released.folders import SMALL, checksums, short_digest
from tests.released.saved_links import KINDS
from tests.support.small_sweep import run_here

FOLDER, STORED = (Path(__file__).parent / name for name in ("model-12", "stored-1.3.0"))
CHECKSUMS = json.loads((FOLDER / "checksums.json").read_text("utf-8"))
LINKS = json.loads((STORED / "links.json").read_text("utf-8"))
TWELVE = {"model_version": 12}
DRAWN = [
    ("baseline", {}, "6c373ae58d7e9552"),
    ("minsk", {}, "e46d4d8b9312daa3"),
    ("reduced", {}, "6f6d1df1c930ad45"),
    ("baseline", {"violator": "hardly"}, "c404bcdd972169bb"),
    ("baseline", {"payoff.beside_attack": 0.5}, "7f2c03b535a0e64b"),
]
DESIGNS = {"reliability": "888fff9490748171", "pressure": "dcba8800475eca3d"}


@pytest.fixture
def folders(tmp_path, monkeypatch, unrendered):
    """Unpack the release's folders into the working directory, and run sweeps in this process."""
    for path in (*FOLDER.glob("*.tar.xz"), *STORED.glob("*.tar.xz")):
        with tarfile.open(path) as archive:
            archive.extractall(tmp_path, filter="data")
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr("experiments.sweep.run_rounds", run_here)


def words_of(results):
    return " ".join(repr(results).split())


def test_scenarios_and_talks_have_the_digests_of_release_1_3_0():
    assert resolve(settings=TWELVE).digest()[:16] == "3f2d91c577dbafd3"
    assert resolve_talks(settings=TWELVE).digest()[:16] == "9d8f55d98cec4f61"


@pytest.mark.parametrize(("name", "settings", "digest"), DRAWN)
def test_a_run_has_its_parameter_set(name, settings, digest):
    scenario = resolve(scenario=name, settings=settings | TWELVE)
    assert replication_scenario(scenario, 3, 9).digest()[:16] == digest


@pytest.mark.slow
def test_the_probe_has_its_digest():
    assert probe.outcomes_digest(probe.probe_outcomes(12), 12) == "e4aaeb75a0dbc614"


@pytest.mark.slow
@pytest.mark.parametrize("name", DESIGNS)
def test_a_built_in_study_has_its_scenarios_and_baselines(name):
    design = design_of(override(load_study(name), "test", settings=TWELVE, violators=()))
    groups = [(group.arm, group.point, group.recipe.digest) for group in design.groups]
    assert short_digest(repr(groups)) == DESIGNS[name]


@pytest.mark.slow
def test_the_study_of_all_assumptions_has_its_points():
    study = override(load_study("all-assumptions"), "test", settings=TWELVE)
    assert draw(study.sample, 12).digest()[:16] == "88ac4f8b4b2a932d"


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
    assert SHARED_STRENGTH in ceasefire.load("what-if").answer().notes
    assert LATER_YEARS in ceasefire.load("talks").answer().notes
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
def test_the_package_values_stay_precomputed():
    assert PackageValues(resolve_talks(settings=TWELVE), None, shipped.lookup(12)).origin == "precomputed"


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
@pytest.mark.parametrize("kind", KINDS)
def test_a_server_answers_a_link_as_the_release_did(kind):
    assert KINDS[kind](TWELVE) == LINKS[kind]


@pytest.mark.slow
def test_a_server_answers_an_exercise_link_from_the_numbers_of_its_version():
    def part(path):
        return Parts().quick({"path": path, **TWELVE})  # None if it would have to be simulated

    outlook = part("2/draft/02221")
    assert [outlook[name]["text"] for name in ("survival", "cost")] == ["70% ±4", "39 ±3"]
    assert part("2/story/8/1/0222/11/0")["day"] == 1031
    assert precomputed.released_stakes()[12][0] == 64
