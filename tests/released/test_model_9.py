"""The setting ``model_version=9`` reproduces release 0.4.0, which wrote the files in ``model-9/``."""

from __future__ import annotations

import json
import shlex
import tarfile
from pathlib import Path

import pyarrow.parquet as pq
import pytest

from analysis.storage.results_folder import open_unchecked
from ceasefire import BadInput, Game, Results, TalksGame
from ceasefire.documents.replay import replay_commands
from ceasefire.game.exercise.parts import Exercise
from ceasefire.game.treaties import package_values, setting_of
from ceasefire.page.exercise import Parts
from environment.parameters import defaults
from experiments.designs.sampling import draw
from experiments.designs.study import load_study, override, parse_study
from experiments.settings.scenario import resolve
from experiments.sweep import design_of
from experiments.talks.engine import worth_of
from experiments.talks.setting import resolve_talks
from experiments.uncertainty.parameter_sets import calibrated_digest, replication_scenario
from experiments.versioning import identity, model_record, probe
from experiments.versioning.earlier_versions import earlier_version
from tests.environment.test_golden import difference
from tests.support.command_line import printed
from tests.support.model_version import unlisted_parameters
from tests.support.scripted_runs import simulate

FOLDER = Path(__file__).parent / "model-9"
EXPECTED = json.loads((FOLDER / "digests.json").read_text("utf-8"))
NINE = {"model_version": 9}

pytestmark = pytest.mark.skipif(identity.SEMANTICS == 9, reason="version 9 is the current model")


def test_every_later_parameter_has_a_value_for_version_9():
    nine = earlier_version(9)
    later = {*model_record.current_defaults(), *defaults()} - nine.defaults.keys()
    assert later == nine.later.keys(), unlisted_parameters()


@pytest.mark.slow
def test_the_probe_has_its_digest():
    assert probe.outcomes_digest(probe.probe_outcomes(9), 9) == "dd1df1f1058efdaf"


@pytest.mark.slow
def test_the_event_logs_match_the_golden_transcripts():
    golden = EXPECTED["golden"]
    with tarfile.open(FOLDER / "golden.tar.xz") as archive:
        logs = {Path(each.name).stem: archive.extractfile(each).read().decode() for each in archive}
    assert len(logs) == 11
    for framework, log in logs.items():
        now = simulate(framework, golden["settings"] | NINE, seed=golden["seed"]).text
        assert difference(log.splitlines(), now) == "", framework


@pytest.mark.slow
def test_scenarios_presets_and_parameter_sets_have_their_digests():
    for framework, name, settings, *digests in EXPECTED["scenarios"]:
        scenario = resolve(framework, name, settings | NINE)
        found = scenario.digest(), calibrated_digest(scenario), replication_scenario(scenario, 3, 9).digest()
        assert [digest[:16] for digest in found] == digests, (framework, name, settings)
    for settings, digest in EXPECTED["talks"]:
        assert resolve_talks(settings=settings | NINE).digest()[:16] == digest


@pytest.mark.slow_cases(4)
@pytest.mark.slow
@pytest.mark.parametrize("name", EXPECTED["samples"])
def test_a_sampled_study_has_its_points(name):
    study = override(load_study(name), "test", settings=NINE)
    assert draw(study.sample, study.model_version()).digest()[:16] == EXPECTED["samples"][name]


def test_a_later_parameter_that_the_user_sets_counts_in_the_digest():
    key = "response.by_strength"
    off = earlier_version(9).later[key]
    digests = [
        resolve(settings=NINE | own).digest() for own in ({}, {key: off}, {key: resolve().values[key]})
    ]
    assert digests[0] == digests[1] != digests[2]


def test_a_scenario_file_selects_the_version_and_a_setting_overrides_it(tmp_path):
    (tmp_path / "old.toml").write_text("[set]\nmodel_version = 9\n", "utf-8")
    assert resolve(scenario=tmp_path / "old.toml").digest() == resolve(settings=NINE).digest()
    current = {"model_version": identity.SEMANTICS}
    assert resolve(scenario=tmp_path / "old.toml", settings=current).digest() == resolve().digest()


@pytest.mark.parametrize("version", [8, 99, 9.5, "nine", True, None])
def test_a_version_that_is_not_included_is_refused(version):
    with pytest.raises(
        BadInput, match=rf"model_version.*allowed: 9.* {identity.SEMANTICS}.*; other versions"
    ):
        resolve(settings={"model_version": version})


def test_a_study_cannot_vary_the_version():
    study = parse_study({"name": "both", "parameters": {"model_version": [9, identity.SEMANTICS]}}, "test")
    with pytest.raises(BadInput, match="holds runs of one model version"):
        design_of(study)


def test_a_new_game_with_the_option_is_saved_as_a_game_of_that_model():
    game = Game("russia", days=30, **NINE)
    game.delegate()
    record = game.record()
    assert (record["version"], record["model_version"]) == (2, 9)
    assert Game.load(record).rows == game.rows


@pytest.mark.slow
def test_a_server_replies_to_drafts_with_the_gains_of_the_version_that_is_asked_for():
    """``gains.json`` has the gains of Russia and Ukraine with seed 26, whose current gains are precomputed."""
    expected, parts = json.loads((FOLDER / "gains.json").read_text("utf-8")), Parts()
    request = {"path": "talks/flexible/26"}
    current, nine = (parts.quick(request | own)["rounds"][0]["replies"] for own in ({}, NINE))
    for draft, gains in expected.items():
        assert nine[draft]["gains"] == pytest.approx(gains, abs=0.0011)
    assert nine != current and parts.quick(request)["rounds"][0]["replies"] == current


@pytest.mark.long
def test_the_stored_package_values_are_those_that_the_version_simulates():
    assert worth_of(setting_of(True, 9)).table() == pytest.approx(package_values(9), rel=1e-9)


@pytest.mark.slow
def test_saved_talks_keep_the_version_through_their_replies_cease_fire_and_estimates():
    draft = ("zone", "rear", "uncapped", "phased")
    talks, later = TalksGame(26, **NINE), TalksGame(26, model_version=10)
    assert later.propose(*draft).agreed and not talks.propose(*draft).agreed
    talks = TalksGame.load(talks.record())
    for each in (talks, later):
        assert each.propose("current", "none", "600", "lifted").agreed
    survival = talks.doctrines(runs=8)["survival"]
    assert not survival.equals(later.doctrines(runs=8)["survival"])
    shown = Exercise(runs=8, **NINE).part("doctrine/0222")["doctrines"].values()
    assert [each["survival"]["value"] for each in shown] == pytest.approx([*survival], abs=1e-4)
    talks.sign()
    record = TalksGame.load(talks.record()).record()
    assert record["model_version"] == record["game"]["model_version"] == 9
    story = Exercise(**NINE).part("story/26/1/0222/12/-")
    assert story["day"] == talks.game.decision.situation["hours"] // 24


@pytest.mark.slow
@pytest.mark.usefixtures("unrendered")
def test_a_stored_study_gives_the_same_runs_and_its_folder_says_how(tmp_path):
    with tarfile.open(FOLDER.parent / "results" / "semantics-9.tar.xz") as archive:
        archive.extractall(tmp_path, filter="data")
    old, new = tmp_path / "semantics-9", tmp_path / "new"
    assert "whose rules the folder keeps" in Results(old).made_by
    words = "sweep", str(old / "study.toml"), "--out", str(new), "--workers", "1"
    assert "Made by model version 9" in printed(*words)
    then, now = Results(old).runs, Results(new).runs
    columns = ["scenario", "replication", "ending"]
    assert now[columns].equals(then[columns])
    assert [*now["violence"]] == pytest.approx([*then["violence"]], rel=1e-9)
    assert "which the study selects" in printed("verify", str(new))

    shard = next((new / "runs").glob("*.parquet"))
    stored = shard.read_bytes()
    assert pq.read_schema(shard).metadata[b"semantics"] == b"9"
    shard.unlink()
    printed(*words, "--resume")
    assert shard.read_bytes() == stored

    commands = replay_commands(open_unchecked(new)).runs
    replayed = printed(*shlex.split(commands[0])[1:], "--replication", "3", "--format", "json")
    assert json.loads(replayed)["outcomes"]["violence"] == pytest.approx(now["violence"].iloc[3], rel=1e-5)
