"""``coalition_members`` is a plain name for leaving the other coalition states out."""

import numpy as np
import pandas as pd
import pytest

import ceasefire
from analysis.wording.limits import (
    UNITED_STATES_STAYS,
    scenario_warnings,
)
from environment.data import tables
from environment.errors import BadInput
from environment.parameters import schema
from experiments.settings.combining import merged
from experiments.settings.scenario import resolve
from tests.support.command_line import ceasefire as command
from tests.support.command_line import printed

KEY = "coalition_members"
OTHERS = [x.iso3 for x in tables.states() if x.group == "coalition" and x.iso3 not in ("GBR", "FRA")]
BY_HAND = {f"state.{code}.takes_part": 0 for code in OTHERS}
SMALL = {"runs": 4, "days": 40, "workers": 1, "progress": False}


@pytest.mark.parametrize(
    "members",
    [
        "UK,France",
        " france , Britain ",
        "[GBR,FRA]",
        "UK,France,US",
        ["UK", "France"],
        ("France", "United Kingdom", "UK"),
        {"UK", "France"},
        np.array(["UK", "France"]),
    ],
    ids=lambda members: type(members).__name__,
)
def test_every_spelling_gives_the_scenario_that_is_set_by_hand(members):
    assert resolve(settings={KEY: members}).digest() == resolve(settings=BY_HAND).digest()


def test_it_is_no_parameter_and_the_whole_coalition_changes_nothing():
    assert KEY not in schema() and KEY not in resolve(settings={KEY: "UK"}).values
    assert resolve(settings={KEY: "coalition"}).digest() == resolve().digest()


@pytest.mark.parametrize(
    ("settings", "message"),
    [
        ({KEY: "UK,Frnce"}, "did you mean 'France'"),
        ({KEY: ["Hungary"]}, "not one of Ukraine's partners"),
        ({KEY: "Ukraine"}, "one of Ukraine's partners"),
        ({KEY: "EU"}, "the group europe .* or coalition, or a list of states"),
        ({KEY: []}, "name or code of a partner"),
        ({KEY: 2}, "name or code of a partner"),
        ({KEY: "UK", "state.Germany.takes_part": 1}, "either coalition_members or state.Germany.takes_part"),
    ],
)
def test_bad_members_are_refused(settings, message):
    with pytest.raises(BadInput, match=message):
        resolve(settings=settings)


def test_a_later_source_wins():
    without_france = {"name": "own", "set": {"state.FRA.takes_part": 0}}
    assert (
        resolve(scenario=without_france, settings={KEY: "UK,France"}).values
        == resolve(settings=BY_HAND).values
    )
    assert merged({"state.FRA.takes_part": 0}, {KEY: "UK,France"}) == {KEY: "UK,France"}
    rejoined = merged({KEY: "UK,France"}, {"state.DEU.takes_part": 1})
    assert rejoined == BY_HAND | {"state.DEU.takes_part": 1}


def test_a_warning_gives_the_members_strength_and_who_never_fights():
    northern = {KEY: "DNK,FIN,ISL,NOR,SWE,EST,LVA,LTU,POL"}  # 26 of 232 points
    warning = scenario_warnings(resolve(settings=northern))[0].brief
    assert "has 11% of the full one's strength" in warning
    assert (
        "Finland" in warning
        and "Poland are assumed never to send combat forces" in warning
        and "Sweden" not in warning
    )
    stronger = resolve(settings={KEY: "UK", "state.UK.strength": 103})  # the others have 206
    fighting = resolve(settings=northern | {"response.fights_no_troops": 0.4})
    warning = scenario_warnings(stronger, fighting)[0]
    assert warning.startswith("This smaller coalition has 11% to 33% of the full one's strength")
    assert "combat forces" not in warning


def test_the_united_states_is_said_to_take_part_only_if_it_does():
    assert scenario_warnings(resolve(settings={KEY: "UK"}))[1:] == [UNITED_STATES_STAYS]
    [warning] = scenario_warnings(resolve(settings={KEY: "UK", "state.USA.takes_part": 0}))
    assert "United States" not in warning
    assert scenario_warnings(resolve(settings={KEY: "UK,US"}))[1:] == []
    assert scenario_warnings(resolve("multi-tier-europe", settings={KEY: "UK"}))[1:] == []


@pytest.mark.parametrize("words", [("talks", "--set"), ("solve", "--set"), ("sweep", "--vary")])
def test_commands_that_cannot_use_it_name_it(words):
    done = command(*words, f"{KEY}=UK,France")
    assert done.exit_code == 2 and f"{KEY}: got 'UK,France'" in done.stderr


@pytest.mark.slow
def test_the_command_and_python_have_the_runs_that_are_set_by_hand(tmp_path, unrendered):
    size = ("--runs", "4", "--days", "40", "--workers", "1")
    text = printed("compare", "--change", f"{KEY}=UK,France", *size, "--out", str(tmp_path / "typed"))
    called = ceasefire.compare(changes={KEY: ["UK", "France"]}, out=tmp_path / "called", **SMALL)
    by_hand = ceasefire.compare(changes=BY_HAND, out=tmp_path / "hand", **SMALL)
    for result in (called, ceasefire.load(tmp_path / "typed")):
        pd.testing.assert_frame_equal(result.runs, by_hand.runs)
        assert text.startswith(str(result)) and UNITED_STATES_STAYS.brief in " ".join(text.split())
        assert "acts alongside the United States." in result.answer().paragraph
    assert " to the United Kingdom and France " in called.finding()


@pytest.mark.slow
def test_python_sweeps_lists_of_members(tmp_path, unrendered):
    results = ceasefire.sweep({KEY: [["UK", "France"], ["europe"]]}, out=tmp_path, **SMALL)
    assert ceasefire.load(tmp_path).tidy("survival")[KEY].tolist() == ["UK,France", "europe"]
    assert "the United Kingdom and France" in str(results)
