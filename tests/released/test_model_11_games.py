"""Games and links of model version 11 keep their numbers. ``tests/page/test_earlier_links.py`` opens the links."""

from __future__ import annotations

import json
import shutil
from pathlib import Path

import pytest
from click.testing import CliRunner

from ceasefire import Game, TalksGame, main
from ceasefire.game import records
from ceasefire.game.exercise import precomputed
from ceasefire.game.exercise.facts import Facts, Play
from ceasefire.game.guarantees import Draft
from ceasefire.game.treaties import Treaty
from ceasefire.page.exercise import Parts
from experiments.versioning.identity import SEMANTICS
from tests.released.saved_games import EXPECTED, continued, pick
from tests.released.saved_links import EUROPE, KINDS

HERE = Path(__file__).parent
LINKS = json.loads((HERE / "stored-1.2.0" / "links.json").read_text("utf-8"))
ELEVEN = {"model_version": 11}


@pytest.mark.slow_cases(1)
@pytest.mark.slow
@pytest.mark.parametrize("kind", ["replays", "varied"])
def test_the_current_model_answers_otherwise(kind):
    assert KINDS[kind]({}) != LINKS[kind]


def test_a_server_answers_an_exercise_link_from_the_numbers_of_its_version():
    def part(path):
        return Parts().quick({"path": path, **ELEVEN})  # None if it would have to be simulated

    outlook = part("2/draft/02221")
    assert [outlook[name]["text"].split()[0] for name in ("survival", "cost")] == ["70%", "39"]
    assert part("2/story/8/1/0222/11/0")["day"] == 1031
    assert precomputed.stored_facts(model_version=10) == {}


@pytest.mark.slow
def test_a_broken_promise_is_simulated_as_version_11_stored_it():
    draft = Draft(Treaty("current", "none", "600", "lifted"), "support")
    play = Play(8, 1, draft.regime, ("decline",))
    stored = Facts(precomputed.stored_facts(model_version=11), model_version=11).situation(play)
    assert Facts({}, model_version=11).situation(play) == stored != Facts({}).situation(play)


@pytest.mark.slow
def test_an_exercise_with_a_broken_promise_continues_in_the_terminal(tmp_path):
    path = shutil.copy(HERE / "stored-0.6.0" / "exercise-unfinished.json", tmp_path)
    done = CliRunner().invoke(main, ["play", "--resume", str(path)], input="force\n")
    shown = " ".join(done.stdout.split())
    assert "model version 11" in shown and "Day 1031" in shown and "expects more force than before" in shown
    assert "simulating" not in done.stderr
    finished = TalksGame.load(HERE / "stored-0.6.0" / "exercise-finished.json")
    assert TalksGame.load(path).record() == finished.record()


def saved_game():
    """Return the arguments and the choices of a game under Europe's lead, and how release 1.2.0 continued it."""
    folder = HERE / "games" / "1.2.0"
    arguments = {"framework": EUROPE, "reliability": 0.5, "standing_orders": True, **ELEVEN}
    choices = json.loads((folder / "germany-finished.json").read_text("utf-8"))["choices"]
    return arguments, choices, json.loads((folder / EXPECTED).read_text("utf-8"))["games"]["germany-finished"]


@pytest.mark.slow
def test_a_new_game_under_version_11_is_that_of_release_1_2():
    arguments, choices, expected = saved_game()
    game = Game("Germany", **arguments)
    assert continued(game)["log"] == expected["log"] and list(game.choices) == choices
    assert continued(Game("Germany", **arguments | {"model_version": SEMANTICS}))["log"] != expected["log"]


@pytest.mark.slow
def test_the_pettingzoo_environment_plays_under_version_11():
    pytest.importorskip("pettingzoo")
    from ceasefire.game import env

    arguments, _, expected = saved_game()
    table = env("Germany", **arguments)
    table.reset(seed=1)
    while decision := table.unwrapped.game.decision:
        choice = pick("mixed", decision.options, decision.number)
        table.step(["decline", "support", "force"].index(choice))
    assert continued(table.unwrapped.game) == expected


@pytest.mark.slow
@pytest.mark.parametrize(
    ("options", "versions"), [([], (records.VERSION, SEMANTICS)), (["--set", "model_version=11"], (4, 11))]
)
def test_the_command_saves_the_version_that_it_plays(tmp_path, options, versions):
    path = tmp_path / "game.json"
    CliRunner().invoke(main, ["play", "--seat", "russia", "--save", str(path), *options], input="1\nquit\n")
    record = Game.load(path).record()
    assert (record["version"], record["model_version"]) == versions and record["choices"]
