"""Test the record of the model version, and the one rule that says whether a published result is outdated."""

from __future__ import annotations

import json
import shutil
from dataclasses import replace

import pytest

from experiments import compiled
from experiments.designs.kinds import CEASEFIRES, TALKS
from experiments.designs.study import load_study, override
from experiments.settings.scenario import resolve
from experiments.talks.setting import resolve_talks
from experiments.versioning import identity, model_record, outdated, probe
from experiments.versioning.model_record import departures
from experiments.versioning.outdated import current_key, describe, describe_study
from tests.support import model_version, regolden


@pytest.fixture(scope="module")
def outcomes():
    return probe.probe_outcomes()


@pytest.fixture
def record(outcomes, tmp_path, monkeypatch):
    """Return a function that replaces the version's record with an edited copy. The probe is not simulated again."""
    stored = json.loads(model_record.record_file().read_text("utf-8"))
    monkeypatch.setattr(model_record, "FOLDER", tmp_path)
    monkeypatch.setattr(probe, "probe_outcomes", lambda: outcomes)

    def write(**changes):
        for version in (identity.SEMANTICS, identity.CEASEFIRE_SEMANTICS):
            model_record.record_file(version).write_text(json.dumps(stored | changes), "utf-8")
        model_record._read.cache_clear()

    write.defaults = stored["defaults"]
    return write


def test_the_model_behaves_as_recorded_for_its_version(outcomes, monkeypatch):
    assert model_record.recorded().probe, "record the new version with `python -m tests.support.regolden`"
    monkeypatch.setattr(probe, "probe_outcomes", lambda: outcomes)
    assert model_version.changed_behaviour() == ""


@pytest.mark.slow
def test_the_probe_has_every_ending_and_talks_that_agree_and_fail(outcomes):
    """Only version 9's probe, which runs on the same engine, has a cease-fire that ends in direct war."""
    assert {ending for scenario in outcomes for ending in scenario["ending"]} >= {
        "survived",
        "collapse",
        "abrogation",
    }
    endings = {ending for scenario in probe.probe_outcomes(9) for ending in scenario["ending"]}
    assert endings >= {"survived", "collapse", "abrogation", "direct_war"}
    assert {scenario["agreed"][0] for scenario in outcomes if "agreed" in scenario} == {0.0, 1.0}


@pytest.mark.slow
def test_the_probe_ignores_last_digits_and_new_outcomes_but_not_a_small_change(outcomes):
    first, *others = outcomes

    def digest(**changes):
        return probe.outcomes_digest([first | changes, *others])

    assert digest(violence=first["violence"] * (1 + 1e-13)) == digest(worst_day=[1, 2, 3, 4]) == digest()
    assert digest(violence=first["violence"] * 1.0001) != digest()


def test_regolden_refuses_changed_behaviour_under_a_recorded_version(record, tmp_path, monkeypatch):
    monkeypatch.setattr(regolden, "FOLDER", tmp_path / "golden")
    record(probe="0" * 16)
    with pytest.raises(SystemExit, match=r"other outcomes.*increment SEMANTICS"):
        regolden.main()
    record(defaults=record.defaults | {"war.intensity": 1.0})
    with pytest.raises(SystemExit, match=r"default of war\.intensity was 1\.0 and is 2\.0"):
        regolden.main()
    assert not (tmp_path / "golden").exists()


def test_a_new_version_gets_its_own_record(record, monkeypatch):
    record()
    old = model_record.recorded()
    monkeypatch.setattr(identity, "SEMANTICS", identity.SEMANTICS + 1)
    assert model_version.changed_behaviour() == ""
    model_version.write_record()
    model_record._read.cache_clear()
    assert model_record.recorded().defaults == json.loads(json.dumps(model_record.current_defaults()))
    assert model_record.recorded().probe and {*model_record.recorded().outcomes} >= {*old.outcomes}


def test_only_a_probe_that_matches_the_record_is_remembered(outcomes, tmp_path, monkeypatch):
    monkeypatch.setattr(probe, "loop_store", lambda: type("Store", (), {"folder": tmp_path}))
    monkeypatch.setattr(probe, "probe_outcomes", lambda: outcomes[1:])
    assert probe.probe_digest.__wrapped__() != model_record.recorded().probe and not [*tmp_path.iterdir()]
    monkeypatch.setattr(probe, "probe_outcomes", lambda: outcomes)
    assert probe.probe_digest.__wrapped__() == model_record.recorded().probe
    monkeypatch.setattr(probe, "probe_outcomes", None)
    assert probe.probe_digest.__wrapped__() == model_record.recorded().probe


def test_a_scenario_is_described_by_its_departures_from_the_defaults():
    assert departures(resolve()) == departures(resolve_talks()) == {}
    assert departures(resolve(settings={"war.intensity": 3.0})) == {"war.intensity": 3.0}
    assert departures(resolve_talks(settings={"talks.rounds": 3})) == {"talks.rounds": 3}
    lacking = {key for key, value in departures(resolve("observe-only")).items() if value is None}
    assert lacking == {"framework.tier_1", "framework.tier_2", "framework.tier_3"}


def test_a_parameter_added_since_the_record_changes_no_description(record):
    scenarios = resolve(), resolve("observe-only"), resolve(settings={"line.openings": 0.5})
    before = [*map(describe, scenarios)]
    new = ("line.openings", "framework.tier_2.quorum")
    record(defaults={key: value for key, value in record.defaults.items() if key not in new})
    assert [*map(describe, scenarios)] == before


def test_a_changed_default_changes_the_description_even_if_the_probe_misses_it(record):
    record(defaults=record.defaults | {"war.intensity": 1.0})
    assert departures(resolve()) == {"war.intensity": 2.0}


def test_fixing_a_calibrated_parameter_at_its_default_changes_the_description():
    key = "ladder.expanded_attack.loss"
    assert describe(resolve(settings={key: resolve().values[key]})) != describe(resolve())


def test_talks_are_described_with_their_issues_but_without_the_labels(tmp_path, monkeypatch):
    setting = resolve_talks(settings={"talks.on_the_table": "line"})
    before = describe(setting)
    monkeypatch.setattr(outdated, "DATA", shutil.copytree(outdated.DATA, tmp_path / "data"))
    file = outdated.DATA / "issues.toml"
    for old, new, is_same in (('label = "', 'label = "new ', True), ("shift = 1.2", "shift = 1.3", False)):
        file.write_text(file.read_text("utf-8").replace(old, new), "utf-8")
        assert (describe(setting) == before) == is_same


@pytest.mark.slow
def test_a_study_is_described_without_its_wording():
    study = load_study("first-month")
    assert describe_study(override(study, "test", title="Other", question="Why?")) == describe_study(study)
    assert describe_study(override(study, "test", settings={"war.intensity": 3.0})) != describe_study(study)


@pytest.mark.parametrize(
    ("part", "reason"),
    [
        ("model", "model version"), ("probe", "behaves differently"), ("estimator", "estimators"),
        ("scenarios", "scenarios"), ("runs", "number of runs"), ("seed", "seed"),
    ],
)  # fmt: skip
def test_each_part_of_the_key_gives_its_reason(part, reason):
    key = current_key(CEASEFIRES, ["anything"], 400, probes=False)
    stored = json.loads(json.dumps(key._asdict()))
    assert key.why_outdated(stored) == "" and key.why_outdated(None) == "it has no key"
    assert reason in key.why_outdated(stored | {part: 0})


def keys_by_kind():
    return [current_key(kind, ["anything"], 400) for kind in (CEASEFIRES, TALKS)]


@pytest.fixture
def unprobed(outcomes, tmp_path, monkeypatch):
    """Make every key read the probe's outcomes afresh, and return a copy of them that a test may edit."""
    edited = [*outcomes]
    monkeypatch.setattr(probe, "is_probed", lambda _: False)
    monkeypatch.setattr(probe, "probe_outcomes", lambda: edited)
    monkeypatch.setattr(probe, "ceasefire_outcomes", lambda: [x for x in edited if "agreed" not in x])
    for name in ("probe_digest", "ceasefire_probe_digest"):
        monkeypatch.setattr(probe, name, getattr(probe, name).__wrapped__)
    return edited


@pytest.mark.parametrize(
    ("change", "outdates"),
    [
        ("SEMANTICS", [False, True]),
        ("TALKS_ESTIMATOR", [False, True]),
        ("a negotiation", [False, True]),
        ("CEASEFIRE_ESTIMATOR", [True, False]),
        ("a cease-fire", [True, True]),
    ],
)
def test_a_change_outdates_only_the_kinds_of_study_that_it_affects(change, outdates, unprobed, monkeypatch):
    before = keys_by_kind()
    if hasattr(identity, change):
        monkeypatch.setattr(identity, change, getattr(identity, change) + 1)
    else:
        unprobed[0 if change == "a cease-fire" else -1] = {"violence": [0.5], "agreed": [1.0]}
    assert [old != new for old, new in zip(before, keys_by_kind(), strict=True)] == outdates


@pytest.mark.slow
def test_the_cease_fires_are_those_of_the_version_that_last_changed_them(outcomes):
    version = identity.CEASEFIRE_SEMANTICS
    now = [each for each in outcomes if "agreed" not in each]
    digests = {probe.outcomes_digest(each, version) for each in (now, probe.ceasefire_outcomes(version))}
    assert digests == {model_record.recorded(version).ceasefires}, "raise CEASEFIRE_SEMANTICS"
    assert departures(resolve()) == {}, "raise CEASEFIRE_SEMANTICS"


@pytest.mark.long
def test_the_probe_notices_a_payoff_that_is_halved_inside_the_engine(monkeypatch):
    packed = compiled.packed

    def halved(scenario, odds=None):
        values = {**scenario.values, "payoff.direct_war": scenario.values["payoff.direct_war"] / 2}
        return packed(replace(scenario, values=values), odds)

    monkeypatch.setattr(compiled, "packed", halved)
    assert "the probe's runs have other outcomes" in model_version.changed_behaviour()
