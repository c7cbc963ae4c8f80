"""The setting ``model_version=11`` reproduces release 1.2.0, and that release's folders keep their rules.

Release 1.2.0 gave every expected value here, and wrote ``model-11/``. The folders in ``folders.tar.xz`` have Europe's
lead, a short term or a small coalition, whose rules version 12 corrects. ``checksums.json`` lists the shards that the
release wrote for ``europe`` with 16 runs, and for ``talks`` with 22.
"""

import json
import shlex
import shutil
from pathlib import Path

import pytest

import ceasefire
from analysis.answers.caveats import study_assumptions, study_caveats
from analysis.storage.results_folder import open_unchecked
from analysis.wording.limits import EARLY_EXPIRY, FEW_STATES
from ceasefire.documents.replay import replay_commands
from ceasefire.page.tools.folder_runs import replay_request
from experiments.designs.study import load_study, override, parse_study, stored_study
from experiments.designs.study_commands import sweep_again
from experiments.designs.toml_text import study_toml
from experiments.storage.folder import read_provenance
from experiments.storage.stated_version import stated_version
from experiments.sweep import default_folder
from experiments.talks.earlier import shipped
from experiments.talks.earlier.added_effects import AddedEffects
from experiments.talks.run_cache import cache_name
from experiments.talks.setting import resolve_talks
from experiments.versioning.identity import SEMANTICS
from tests.released.folders import SMALL, checksums, short_digest, unpack_here
from tests.support import command_line
from tests.support.assumptions import assumption
from tests.support.command_line import printed

FOLDER = Path(__file__).parent / "model-11"
CHECKSUMS = json.loads((FOLDER / "checksums.json").read_text("utf-8"))
ELEVEN = {"model_version": 11}
EUROPE = {"framework": "multi-tier-europe", "incentive": "high", "days": 40, **SMALL}
TERM = {"entry.term_days": 20}
IN_PARTS = shlex.split(
    "sweep --vary reliability=0.2,0.8 --set incentive=high --set coalition_members=UK,France --days 40 --runs 8 "
    "--out parts"
)


@pytest.fixture
def folders(tmp_path, monkeypatch, unrendered):
    unpack_here([FOLDER / "folders.tar.xz"], tmp_path, monkeypatch)


def interrupt(name, shards):
    """Leave a folder as a sweep does that is killed after some shards."""
    folder = Path(name)
    lines = (folder / "ledger").read_bytes().splitlines(keepends=True)
    kept = 2 + shards
    (folder / "ledger").write_bytes(b"".join(lines[:kept]))
    for line in lines[kept:]:
        (folder / json.loads(line)["name"]).unlink(missing_ok=True)


@pytest.mark.usefixtures("folders")
def test_a_stored_study_selects_the_version_of_its_folder_but_a_copy_does_not(capsys):
    assert stored_study(Path("europe")).model_version() == 11
    assert load_study("europe/study.toml").model_version() == 11
    assert "was run with model version 11" in capsys.readouterr().err
    assert load_study(shutil.copy("europe/study.toml", ".")).model_version() is None


@pytest.mark.usefixtures("folders")
def test_a_folder_without_provenance_has_the_version_of_its_parts_or_shards():
    Path("europe/provenance.json").write_bytes(b"{")
    assert [stated_version(Path(name)) for name in ("europe", "parts", "absent")] == [11, 11, None]


@pytest.mark.parametrize(
    ("settings", "warning"),
    [
        ({"framework.tier_2.called": ["EST"]}, FEW_STATES),
        ({"entry.term_days": 30}, EARLY_EXPIRY),
        ({"framework.entry.condition": "signature", "entry.signature_day": 180}, EARLY_EXPIRY),
        ({"doctrine.broken_penalty": 0.5}, assumption("broken_promise")),
    ],
)
def test_only_a_folder_of_version_11_warns_about_the_old_rules(settings, warning, tmp_path):
    study = parse_study({"parameters": {"reliability": [0.5]}, "settings": settings}, "test")
    (tmp_path / "study.toml").write_text(study_toml(study), "utf-8")
    for version in (11, SEMANTICS):
        (tmp_path / "provenance.json").write_text(json.dumps({"semantics": version}), "utf-8")
        stored = stored_study(tmp_path)
        assert (warning in [*study_caveats(stored), *study_assumptions(stored)]) == (version == 11)


def test_a_built_in_study_is_repeated_by_name_although_its_reference_lines_have_changed():
    marks = [{"value": 0.5, "label": "all alliances honoured"}]
    study = load_study("reliability")
    study = override(study, "test", settings=ELEVEN, seed=1, figure={**dict(study.figure), "marks": marks})
    assert sweep_again(study) == "ceasefire sweep reliability --seed 1 --set model_version=11"


@pytest.mark.slow
@pytest.mark.usefixtures("folders")
@pytest.mark.parametrize("settings", [{}, ELEVEN])
def test_an_unfinished_folder_resumes_to_the_bytes_of_the_release(settings):
    whole = checksums("europe")
    interrupt("europe", shards=2)
    assert len(checksums("europe")) < len(whole)
    results = ceasefire.compare(runs=8, out="europe", resume=True, **EUROPE, **settings)
    assert checksums("europe") == whole
    assert "Made by model version 11" in " ".join(repr(results).split())


@pytest.mark.slow
@pytest.mark.usefixtures("folders")
def test_a_what_if_extends_to_the_bytes_of_the_release_and_keeps_its_warning():
    for runs in (12, 16):  # the second call finds a folder that this release has rewritten
        results = ceasefire.compare(runs=runs, changes=TERM, out="europe", resume=True, **EUROPE)
    assert checksums("europe") == CHECKSUMS["europe"]
    set_aside = {path.name for path in Path("europe/quarantine").iterdir()}
    assert set_aside <= {"effect.csv", "headline.csv", "likely.json", "ukraine-acts.parquet"}  # now outdated
    for answer in (results, ceasefire.load("europe")):
        text = " ".join(repr(answer).split())
        assert " to 20 days " in answer.finding()
        assert "Ukraine's own action" in " ".join(answer.answer().warnings)
        assert "--set model_version=11 --change entry.term_days=20" in text


@pytest.mark.slow
@pytest.mark.usefixtures("folders")
def test_a_job_array_is_finished_under_the_version_of_its_first_part():
    printed(*IN_PARTS, "--part", "2/2")
    printed(*IN_PARTS, "--resume")
    joined = ceasefire.load("parts")
    assert joined.study.model_version() == 11
    assert joined.runs["violence"].sum() == pytest.approx(11.1768748067)


@pytest.mark.slow
@pytest.mark.usefixtures("folders")
def test_a_folder_that_was_interrupted_before_its_first_shard_keeps_its_version():
    whole = ceasefire.Results("europe").runs
    interrupt("europe", shards=0)
    again = ceasefire.compare(runs=8, out="europe", resume=True, **EUROPE).runs
    assert again[whole.columns].equals(whole)  # without a shard, it gains the outcomes that were added since


@pytest.mark.slow
@pytest.mark.usefixtures("folders")
def test_the_current_version_is_refused_in_the_folder_and_gives_other_runs_in_a_new_one():
    before = checksums("europe")
    words = "sweep", "europe/study.toml", "--set", f"model_version={SEMANTICS}"
    refused = command_line.ceasefire(*words, "--out", "europe", "--resume")
    assert refused.exit_code == 2 and "11, as in europe" in refused.stderr
    assert checksums("europe") == before
    stored = ceasefire.Results("europe/changed").runs["violence"]
    repeated = ceasefire.sweep("europe/changed/study.toml", "repeated", **SMALL)
    current = ceasefire.sweep("europe/changed/study.toml", "new", model_version=SEMANTICS, **SMALL)
    assert read_provenance(Path("new"))["semantics"] == SEMANTICS
    assert repeated.runs["violence"].equals(stored)
    assert not current.runs["violence"].equals(stored)


@pytest.mark.slow
@pytest.mark.usefixtures("folders")
def test_default_folders_of_two_versions_share_no_runs_and_are_resumed_apart(capsys):
    first, second, third = (Path(f"results/compare-seed1{suffix}") for suffix in ("", "-2", "-3"))
    shutil.copytree("europe", first)
    study = load_study(shutil.copy("europe/study.toml", "mine.toml"))
    assert default_folder(study, resume=True) == first
    for settings in ({}, ELEVEN):
        ceasefire.sweep(study, settings=settings, **SMALL)
    assert "copied" not in capsys.readouterr().err
    assert [stated_version(folder) for folder in (first, second, third)] == [11, SEMANTICS, 11]
    assert default_folder(study, resume=True) == second
    assert default_folder(override(study, "test", settings=ELEVEN), resume=True) == third
    ceasefire.sweep(study, settings=ELEVEN, **SMALL)
    assert f"from {third}" in capsys.readouterr().err


@pytest.mark.slow
@pytest.mark.usefixtures("folders")
def test_a_resumed_what_if_does_not_inherit_the_version_of_the_one_that_it_replaces():
    ceasefire.compare(runs=4, changes=TERM | ELEVEN, out="new", **EUROPE)
    ceasefire.compare(runs=4, changes=TERM, out="new", resume=True, **EUROPE)
    assert stated_version(Path("new/changed")) == SEMANTICS


@pytest.mark.slow
@pytest.mark.usefixtures("folders")
def test_a_folder_replays_its_runs_under_its_own_rules():
    results, stored = ceasefire.Results("incentive"), open_unchecked(Path("incentive"))
    assert len(results.events("violation", workers=1)) == 3701
    request = replay_request(results, stored.provenance, {"point": 0})
    assert request["settings"]["model_version"] == 11
    commands = replay_commands(stored)
    assert len(commands.runs) == 3
    assert all("--set model_version=11" in command for command in commands.runs.values())


@pytest.mark.slow
@pytest.mark.usefixtures("folders")
def test_why_runs_the_cases_that_the_release_ran():
    why = ceasefire.load("incentive").why("major_attacks", runs=4, workers=1, progress=False)
    runs = ceasefire.load(why.folder).runs
    assert short_digest(" ".join(sorted(set(runs["scenario"])))) == "6586fe41d3d95098"
    assert runs["violence"].sum() == pytest.approx(193.00312222621)
    assert "Made by model version 11" in " ".join(repr(why).split())


@pytest.mark.slow
def test_package_values_of_two_versions_are_never_mixed():
    settings = [
        resolve_talks(settings=version) for version in ({"model_version": 10}, ELEVEN, {"model_version": 15})
    ]
    ten, eleven, current = (AddedEffects(each, None, shipped.lookup(each.model_version)) for each in settings)
    assert (ten.origin, eleven.origin) == ("simulated", "precomputed")
    code = current.codes[0]
    assert len({cache_name(1, 8, True, worth.scenario(code)) for worth in (ten, eleven, current)}) == 3


@pytest.mark.slow
@pytest.mark.usefixtures("folders")
def test_talks_extend_to_the_bytes_of_the_release():
    settings = {"talks.meetings": 1, "talks.truces": 1}
    grid, question = {"reliability": [0.1, 0.9]}, {"quantity": "agreed", "days": 365}
    results = ceasefire.sweep(grid, "talks", settings, runs=22, resume=True, **question, **SMALL)
    assert checksums("talks") == CHECKSUMS["talks"]
    assert "Made by model version 11" in " ".join(repr(results).split())
