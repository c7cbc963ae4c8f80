"""Settings under two names, states as people write them, and messages that name the argument given."""

import itertools
import re
import unicodedata
from pathlib import Path

import pytest

from ceasefire import (
    BadInput,
    CeasefireModel,
    Framework,
    Game,
    Study,
    brief,
    build,
    compare,
    compare_events,
    run,
    solve,
    sweep,
    talks,
)
from ceasefire.api.inputs import merged_settings
from ceasefire.api.running import configured
from ceasefire.page.request import CeasefireRequest
from environment.data import tables
from experiments.designs.study import load_study, override, shipped_studies, stored_study
from experiments.settings.scenario import resolve
from experiments.sweep import scenario_at
from tests.support.command_line import ceasefire

UK, GBR = "state.UK.reliability", "state.GBR.reliability"
BOTH = {UK: 0.1, GBR: 0.9}
TWICE = "same setting|two names of one setting|also given as"


@pytest.fixture(autouse=True)
def in_a_new_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


@pytest.mark.parametrize(
    "call",
    [
        lambda: run(**BOTH),
        lambda: build(settings={UK: 0.1}, **{GBR: 0.9}),
        lambda: run(settings={"scenario.days": 3}, days=4),
        lambda: run(**{"rules.russia": "prospect"}, russia="rational"),
        lambda: run(**{f"schedule.a.{key}": value for key, value in BOTH.items()}),
        lambda: CeasefireModel(days=4, **{"scenario.days": 3}),
        lambda: CeasefireModel(seed=3, rng=4),
        lambda: Game("usa", **BOTH),
        lambda: compare(**BOTH),
        lambda: compare(changes=BOTH),
        lambda: compare(days=4, **{"scenario.days": 3}),
        lambda: compare(settings={"verification.success": 0.5}, verification={"success": 0.6}),
        lambda: sweep({UK: [0, 1], GBR: [0.2, 0.5]}),
        lambda: sweep({UK: [0, 1]}, **{GBR: 0.5}),
        lambda: sweep({"scenario.days": [3, 4]}, days=4),
        lambda: Study(points=[BOTH]),
        lambda: Study(parameters={UK: [0, 1]}, named={"case": {"a": {GBR: 0.5}}}),
        lambda: Study(named={"case": {"a": BOTH}}),
        lambda: Study(together={"both": {UK: [0, 1], GBR: [1, 0]}}),
        lambda: brief(settings={"scenario.days": 3}, days=4),
        lambda: solve(**{"rules.ukraine": "prospect"}, ukraine="rational"),
        lambda: talks(settings={"talks.horizon_days": 30}, days=40),
        lambda: Framework.load("multi-tier").replace(
            {"tier_2.deadline_hours": 48}, tier_2={"deadline_hours": 60}
        ),
        lambda: CeasefireRequest.parse({"settings": BOTH}),
    ],
)
def test_one_setting_with_two_values_is_refused(call):
    with pytest.raises(BadInput, match=TWICE):
        call()
    assert not list(Path().iterdir())


@pytest.mark.parametrize(
    "command",
    [
        f"run --set {UK}=0.1 --set {GBR}=0.9",
        "run --days 3 --set scenario.days=4",
        "play --seat usa --days 3 --set scenario.days=4",
        "talks --days 30 --set talks.horizon_days=40",
        "sweep reliability --days 3 --set scenario.days=4",
        "run --scenario states.toml",
        "run --scenario quoted.toml",
        "sweep study.toml",
    ],
)
def test_commands_and_files_refuse_one_setting_with_two_values(command):
    Path("states.toml").write_bytes(f"[set]\n{UK} = 0.1\n{GBR} = 0.9".encode())
    Path("quoted.toml").write_bytes(f'[set]\n"{UK}" = 0.1\n{UK} = 0.9'.encode())
    Path("study.toml").write_bytes(f"parameters.{UK} = [0, 1]\nsettings.{GBR} = 0.9".encode())
    done = ceasefire(*command.split())
    assert done.exit_code == 2 and re.search(TWICE, done.stderr)


def test_two_names_may_agree_and_rng_may_be_none():
    model = CeasefireModel(days=3, seed=5, rng=None, **{UK: 0.5, GBR: "0.5", "scenario.days": "3"})
    assert model.world.values[GBR] == 0.5 and model.live.seed == 5


def test_the_keyword_for_a_party_replaces_its_rule_in_the_settings():
    given = {"settings": {"rules.russia": "prospect"}, "russia": "cautious"}
    assert build(days=3, **given).world.values["rules.russia"] == "cautious"
    assert Game("usa", days=3, **given).record()["settings"]["rules.russia"] == "cautious"
    assert merged_settings(given["settings"], {"russia": "cautious"}) == {"rules.russia": "cautious"}


def test_a_key_that_is_set_twice_gets_a_notice():
    done = ceasefire(
        "frameworks", "show", "ad-hoc", *["--set", "breach.count=41", "--set", "breach.count=42"]
    )
    assert "the later value, 42, replaces 41" in done.stderr


def test_an_option_replaces_a_files_setting_under_its_other_name():
    study = Study(parameters={"verification.success": [0.5]}, settings={UK: 0.1}, days=100)
    changed = configured(override(study, "--set", settings={GBR: 0.9, "scenario.days": 30}))
    values = scenario_at(changed, 0).values
    assert (values[GBR], values["scenario.days"]) == (0.9, 30) and UK not in changed.settings
    assert configured(changed, days=50).settings == {GBR: 0.9}


def test_the_stored_study_of_a_sweep_with_two_names_still_opens():
    Path("study.toml").write_bytes(f"[parameters]\n{UK} = [0, 1]\n{GBR} = [0.2, 0.5]".encode())
    assert stored_study(Path()).size() == 4


@pytest.mark.slow
def test_a_game_that_was_saved_with_two_names_still_opens():
    saved_by_0_4_0 = {
        "format": "ceasefire-game", "model_version": 9, "seed": 1, "replication": 0, "seats": ["usa"],
        "framework": "multi-tier", "scenario": "baseline", "settings": BOTH | {"scenario.days": 2},
        "standing_orders": False, "crisis": False, "fixed_parameters": False, "choices": [],
        "checksum": "4d0cda8370107e8b",
    }  # fmt: skip
    assert Game.load(saved_by_0_4_0).record()["settings"] == {GBR: 0.9, "scenario.days": 2}


@pytest.mark.slow
def test_no_built_in_study_names_a_setting_twice():
    assert all(configured(load_study(name)).name for name in shipped_studies())


@pytest.mark.parametrize(
    ("name", "code"),
    [
        ("U.S.", "USA"), ("U.S.A", "USA"), ("u.k.", "GBR"), ("UNITED_KINGDOM", "GBR"), ("the Netherlands", "NLD"),
        ("Republic of Poland", "POL"), ("DE", "DEU"), ("NewZealand", "NZL"), ("TÜRKİYE", "TUR"),
        (unicodedata.normalize("NFD", "Türkiye"), "TUR"),
    ],
)  # fmt: skip
def test_usual_spellings_of_a_state_are_accepted(name, code):
    settings = {f"state.{name}.strength": 7, "schedule.a.day": 1, f"schedule.a.state.{name}.reliability": 0.1}
    values = resolve(settings=settings).values
    assert values[f"state.{code}.strength"] == 7 and values[f"schedule.a.state.{code}.reliability"] == 0.1


def test_every_state_has_a_two_letter_code():
    assert {*tables.TWO_LETTERS.values(), tables.state_code("US")} == {
        state.iso3 for state in tables.states()
    }


@pytest.mark.parametrize(
    "name", ["Russia", "RUS", "Hungary", "HUN", "Slovakia", "SVK", "Armenia", "Iran", "China"]
)
def test_a_country_that_is_no_partner_is_not_offered_another(name):
    with pytest.raises(BadInput, match=f"{name} is not one of Ukraine's partners") as setting:
        resolve(settings={f"state.{name}.reliability": 0.1})
    with pytest.raises(BadInput) as called:
        resolve(settings={"framework.tier_2.called": [name]})
    assert setting.value.nearest is None and called.value.nearest is None


@pytest.mark.parametrize(
    ("key", "advice"),
    [
        ("state.coalition.reliability", "not a group.*reliability.coalition$"),
        ("state.Frnace.reliability", "did you mean 'France'"),
        ("reliability.Germany", "did you mean 'state.Germany.reliability'"),
    ],
)
def test_a_group_or_a_misspelt_state_gets_advice(key, advice):
    with pytest.raises(BadInput, match=advice):
        resolve(settings={key: 0.1})


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize(
    ("call", "field", "suggestion"),
    [
        (lambda: compare(frameworks=["ad-hoc"]), "frameworks", "framework"),
        (lambda: compare("multi-tier", framework="ad-hoc"), "framework", None),
        (lambda: compare(change={"reliability": 0.5}), "change", "changes"),
        (lambda: compare(changes="reliability=0.5"), "changes", None),
        (lambda: compare(output="here"), "output", "out"),
        (lambda: compare(scenario="nowhere"), "scenario", None),
        (lambda: compare("multitier"), "framework", "multi-tier"),
        (lambda: compare(**{"framework.tier_2.deadline_hours": -1}), "framework.tier_2.deadline_hours", None),
        (lambda: sweep("reliability", scenario="nowhere"), "scenario", None),
        (lambda: sweep({"state.USA.withdrawal_day": range(10**9)}), "state.USA.withdrawal_day", None),
        (lambda: sweep({"state.USA.withdrawal_day": itertools.count()}), "state.USA.withdrawal_day", None),
        (lambda: run(runs=10), "runs", None),
        (lambda: run(verification_success=1), "verification_success", "verification.success"),
        (lambda: brief(scenario="minsk"), "scenario", None),
        (lambda: talks(framework="adhoc"), "framework", "ad-hoc"),
        (lambda: Game("usa", framework="multitier"), "framework", "multi-tier"),
        (lambda: CeasefireModel(hours_per_step=0), "hours_per_step", None),
        (lambda: compare_events("a.csv", "2025-06-15", workers=2, mapped=list), "mapped", None),
    ],
)
def test_a_message_names_the_argument_that_was_given(call, field, suggestion):
    with pytest.raises(BadInput) as caught:
        call()
    assert (caught.value.where, caught.value.field, caught.value.nearest) == (None, field, suggestion)


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize(
    ("options", "start"),
    [
        ("--scenario nowhere", "scenario: got 'nowhere'"),
        ("--scenario bad.toml", "scenario bad: reliabilty: "),
        ("--set reliability=7", "--set: reliability: "),
    ],
)
def test_the_command_compare_names_the_option_or_file_at_fault(options, start):
    Path("bad.toml").write_bytes(b"set.reliabilty = 0.5")
    assert ceasefire("compare", "multi-tier", *options.split()).stderr.startswith(f"ceasefire: {start}")


@pytest.mark.slow
def test_compare_takes_a_framework_as_a_keyword():
    results = compare(framework="ad-hoc", runs=2, days=2, workers=1, progress=False)
    assert results.summary().index[-1] == "ad-hoc"
