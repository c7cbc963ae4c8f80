"""Games and web links that a release saved replay and continue as they did in that release."""

from __future__ import annotations

import json
from functools import cache
from pathlib import Path

import pytest

from ceasefire import BadInput, Game, TalksGame
from ceasefire.game import guarantees, records
from ceasefire.game.exercise.parts import Exercise
from ceasefire.game.treaties import values_file
from ceasefire.page.tools import seat
from experiments.settings.scenario import Scenario
from experiments.versioning.identity import SELECTABLE, SEMANTICS
from tests.released.saved_games import (
    DEBRIEF_RUNS,
    EXPECTED,
    continued,
    continued_exercise,
    continued_talks,
    outline,
    pick,
)

FOLDERS = sorted((Path(__file__).parent / "games").iterdir())
LATEST = [folder for folder in FOLDERS if folder.name[0].isdigit()][-1]
QUICK = {
    "coalition-finished",
    "usa-unfinished",
    "russia-attacks-unfinished",
    "coalition-framework-unfinished",
}
COSTLY = {
    "exercise-simulated",
    "exercise-simulated-firm",
    "talks-guarantee-decline",
    "talks-guarantee-support",
}
"""Variants of other saved games. `.ci/run` plays only those of the latest release."""


def tier_of(folder, name, quick):
    if name in quick:
        return ()
    return pytest.mark.long if name in COSTLY and folder != LATEST else pytest.mark.slow


def cases(kind, quick=()):
    return [
        pytest.param(folder / f"{name}.json", expected, id=name, marks=tier_of(folder, name, quick))
        for folder in FOLDERS
        for name, expected in json.loads((folder / EXPECTED).read_text("utf-8")).get(kind, {}).items()
    ]


@pytest.mark.quick_cases(2)
@pytest.mark.parametrize(("path", "expected"), cases("games", QUICK))
def test_a_saved_game_replays_and_continues_as_in_its_release(path, expected):
    game = Game.load(path)
    assert list(game.choices) == json.loads(path.read_text("utf-8"))["choices"]
    assert continued(game) == expected


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize(("path", "expected"), cases("talks", {"talks-signed"}))
def test_saved_talks_replay_and_continue_as_in_their_release(path, expected):
    assert continued_talks(TalksGame.load(path)) == expected


@cache
def exercise_of(model_version):
    return Exercise(runs=DEBRIEF_RUNS, model_version=model_version)


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize(("path", "expected"), cases("exercises", {"exercise-precomputed-firm"}))
def test_a_saved_exercise_continues_from_any_stage_to_the_numbers_of_its_release(path, expected):
    stages = [path.with_stem(f"{path.stem}-{stage}") for stage in ("unsigned", "signed", "finished")]
    for saved in stages if "game" in expected else stages[::2]:
        talks = TalksGame.load(TalksGame.load(saved).record())
        assert continued_exercise(talks, exercise_of(talks.model_version)) == expected, saved.name


def test_every_released_model_version_keeps_its_package_values():
    saved = [
        json.loads(path.read_text("utf-8")) for folder in FOLDERS for path in folder.glob("talks-*.json")
    ]
    for version in {*SELECTABLE, *(record["model_version"] for record in saved)}:
        assert values_file(version).is_file(), (
            "store them with that version: python -m ceasefire.game.treaties"
        )
        if version >= guarantees.FIRST_MODEL:
            assert guarantees.values_file(version).is_file(), (
                "store them: python -m ceasefire.game.guarantees"
            )


@pytest.mark.slow
@pytest.mark.parametrize("name", ["russia-attacks-unfinished", "coalition-framework-finished"])
def test_a_saved_game_survives_new_parameters_and_being_saved_again(name, monkeypatch):
    path = FOLDERS[0] / f"{name}.json"
    expected = json.loads((FOLDERS[0] / EXPECTED).read_text("utf-8"))["games"][name]
    game = Game.load(path)
    if decision := game.decision:
        game.choose(pick("mixed", decision.options, decision.number))
    saved_again, canonical, digest = game.record(), Scenario.canonical, game.course.run.scenario.digest()
    monkeypatch.setattr(Scenario, "canonical", lambda self: canonical(self) | {"a.new_parameter": 1})
    assert game.course.run.scenario.digest() != digest and saved_again["version"] == 1
    assert continued(Game.load(path)) == expected
    assert continued(Game.load(saved_again)) == expected | {"decisions": expected["decisions"][1:]}


@pytest.mark.parametrize(("_", "expected"), cases("links", {"usa"}))
def test_a_link_without_a_version_shows_the_screens_of_its_release(_, expected):
    request = expected["request"]
    for count, screen in enumerate(expected["screens"]):
        assert outline(seat.play(request | {"choices": request["choices"][:count]})) == screen


def test_an_edited_record_without_a_version_is_refused_while_its_checksum_can_be_computed():
    record = json.loads((FOLDERS[0] / "usa-unfinished.json").read_text("utf-8"))
    with pytest.raises(BadInput, match="the record was edited"):
        Game.load(record | {"choices": ["force"]})
    assert "Choices: force, force." in Game.describe(record)


def test_new_games_use_the_current_model():
    assert records.MODELS[records.VERSION] == SEMANTICS, "add a version of the game for the new model"
