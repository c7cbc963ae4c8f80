"""A setting that cannot have an effect is named, with the reason."""

import pytest

import ceasefire
from analysis.answers.without_effect import scenario_notes, study_notes
from analysis.wording.setting_words import setting_name
from environment.errors import notice
from experiments.designs.study import load_study, parse_study, shipped_studies
from experiments.settings.scenario import resolve, resolve_with_ranges
from experiments.sweep import compare_study
from tests.support.stated_numbers import percentages

TWO_POWERS = ceasefire.Framework(
    "two-powers",
    tiers=[
        {
            "trigger": "breach",
            "opens_hours": 0,
            "expected_hours": 24,
            "deadline_hours": 48,
            "called": ["GBR", "FRA"],
            "decision": "each",
            "preparation": "pre-agreed",
            "required_strength": 0.5,
            "measures": ["military_support"],
        }
    ],
)
UNUSED = [
    ("multi-tier", {"state.USA.withdrawal_day": 60}),
    ("multi-tier", {"schedule.vote.day": 90, "schedule.vote.reliability": 0}),
    ("multi-tier", {"schedule.vote.day": 9}),
    ("multi-tier", {"reliability.tier_4": 0.9}),
    ("multi-tier", {"attribution.parties.dispute": 0.1}),
    ("multi-tier", {"tripwire.cost": 20}),
    ("multi-tier", {"entry.signature_day": 30}),
    ("observe-only", {"reliability": 0.9}),
    ("ukraine-acts", {"cohesion.solidarity": 0}),
    ("ukraine-acts", {"schedule.vote.day": 9, "schedule.vote.reliability": 0}),
    (TWO_POWERS, {"state.Germany.takes_part": 0}),
    (TWO_POWERS, {"state.POL.strength": 200}),
    (TWO_POWERS, {"reliability.usa": 1}),
    (TWO_POWERS, {"state.USA.strength": 1}),
    (TWO_POWERS, {"measures.direct_intervention.denial": 0}),
]
"""Frameworks with settings that cannot matter in 60 days. The transcript `settings` has the reason for each."""


@pytest.mark.parametrize(("framework", "settings"), UNUSED)
def test_a_setting_without_effect_gets_one_sentence(framework, settings):
    assert len(scenario_notes(resolve(framework, settings=settings, days=60))) == 1


@pytest.mark.slow
@pytest.mark.parametrize(("framework", "settings"), UNUSED)
def test_a_setting_that_is_said_to_have_no_effect_changes_no_run(framework, settings):
    from experiments import compiled

    scenarios = [resolve(framework, settings={"incentive": "high", **own}, days=60) for own in ({}, settings)]
    for replication in range(6):
        before, after = (compiled.run(scenario, 1, replication)[1] for scenario in scenarios)
        assert repr(before) == repr(after)


@pytest.mark.parametrize(
    ("framework", "settings"),
    [
        ("multi-tier", {"state.USA.withdrawal_day": 59, "reliability.tier_3": 0.9, "state.DEU.strength": 9}),
        ("multi-tier", {"state.USA.withdrawal_day": "30..400"}),
        ("observe-only", {"state.USA.takes_part": 0, "attribution.parties.dispute": 0.1}),
        (TWO_POWERS, {"state.UK.strength": 9, "measures.military_support.denial": 0}),
    ],
)
def test_settings_that_can_have_an_effect_get_no_note(framework, settings):
    assert scenario_notes(resolve_with_ranges(framework, settings=settings, days=60)) == []


def test_a_scenario_file_is_checked_like_other_settings(tmp_path):
    (tmp_path / "mine.toml").write_bytes(b"set.state.Germany.withdrawal_day = 540\n")
    [note] = scenario_notes(resolve(scenario=tmp_path / "mine.toml"))
    assert [note] == scenario_notes(resolve(settings={"state.Germany.withdrawal_day": 540}))


def test_a_sweep_names_only_the_values_without_effect():
    study = parse_study({"parameters": {"state.USA.withdrawal_day": [90, 400, 540]}}, "test")
    [note] = study_notes(study)
    assert "400" in note and "540" in note and "90" not in note


def test_a_setting_that_matters_to_one_of_the_compared_frameworks_gets_a_note_on_the_other():
    (note,) = study_notes(compare_study(["multi-tier", "observe-only"], {"reliability": 0.9}))
    assert ceasefire.Framework.load("observe-only").title in note


def test_a_change_to_the_present_value_is_named():
    study = compare_study(["multi-tier"], {"reliability": 0.6})
    changes = {"reliability": "0.6", "state.DEU.takes_part": 1, "verification.delay_hours": 6}
    [note] = study_notes(study, changes)
    assert percentages(note) == [60] and "Germany" in note
    assert (
        setting_name("verification.delay_hours") not in note
        and study_notes(study, {"reliability": 0.41}) == []
    )


def test_fixing_a_calibrated_parameter_at_its_default_is_a_change_unless_parameters_are_fixed():
    study, change = compare_study(["multi-tier"]), {"truce.restraint": resolve().values["truce.restraint"]}
    assert study_notes(study, change) == []
    assert study_notes(study.model_copy(update={"fixed_parameters": True}), change)


@pytest.mark.slow
def test_no_built_in_study_has_a_setting_without_effect():
    names = {*shipped_studies()} - {"screening", "all-assumptions"}  # these vary every parameter, used or not
    notes = {(name, note) for name in names for note in study_notes(load_study(name))}
    assert {name for name, _ in notes} == {
        "choices"
    }  # which varies the clauses of tier 3, and removes it too
    assert all(note.endswith("where there is no tier 3.") for _, note in notes)


def test_a_single_run_says_so_on_standard_error(capsys):
    notice.cache_clear()
    late = {"state.USA.withdrawal_day": 540}
    ceasefire.run(days=1, settings=late)
    [note] = scenario_notes(resolve(days=1, settings=late))
    assert note in " ".join(capsys.readouterr().err.split())


def test_a_fixed_setting_is_named_beside_a_varied_one_that_has_no_effect_either():
    scenarios = [
        resolve("ukraine-acts", settings={"reliability": x, "arrival_hours": 36}) for x in (0.2, 0.8)
    ]
    [note] = scenario_notes(*scenarios)
    assert percentages(note) == [20, 80] and "36" in note


@pytest.mark.parametrize(("patience", "notes"), [(3, 1), (9, 0)])
def test_a_change_to_an_own_parameter_is_already_assumed_only_at_the_same_value(patience, notes):
    study = compare_study(["multi-tier"], {"rules.russia": "mine.py:Mine", "russia.patience": 3})
    assert len(study_notes(study, {"russia.patience": patience})) == notes
