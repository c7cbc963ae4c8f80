"""The games, talks and results in ``stored-0.5.0/`` give the values that release 0.5.0 wrote to ``expected.json``.

``tests/page/test_exercise_page.py`` opens the links in a browser.
"""

from __future__ import annotations

import csv
import json
import shutil
import tarfile
from pathlib import Path

import pytest
from click.testing import CliRunner

from ceasefire import Game, Results, TalksGame, load, main
from ceasefire.game import crises
from ceasefire.page.exercise import Parts
from tests.support.command_line import printed

FOLDER = Path(__file__).parent / "stored-0.5.0"
EXPECTED = json.loads((FOLDER / "expected.json").read_text("utf-8"))
OUTCOMES = ("ending", "days_survived", "violations_5", "violations_4")
ERRORS = ("p05", "p95", "mc_error", "change_low", "change_high", "clear")
"""Columns that must stay, but whose values may change when an estimator is corrected."""


def state_of(game):
    found = {"seats": list(game.seats), "replication": game.replication, "choices": list(game.choices)}
    if decision := game.decision:
        hours = round(decision.situation["hours"], 2)
        return found | {"pending": {"kind": decision.kind, "hours": hours, "options": list(decision.options)}}
    return found | {name: game.outcomes[name] for name in OUTCOMES}


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize("name", ["coalition-finished.json", "russia-unfinished.json"])
def test_a_game_replays_and_continues(name):
    game = Game.load(FOLDER / name)
    found = state_of(game)
    while game.decision:
        game.choose(game.decision.options[0])
    if "pending" in found:
        found["after_always_the_first_option"] = {key: game.outcomes[key] for key in OUTCOMES}
    assert found == EXPECTED[name]


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize("name", [name for name in EXPECTED if name.startswith(("talks", "exercise"))])
def test_talks_replay_and_can_be_read_without_replaying(name):
    talks = TalksGame.load(FOLDER / name)
    found = {
        "seed": talks.seed,
        "firm": talks.firm,
        "rounds_left": talks.rounds_left,
        "lost_km2": round(talks.lost, 2),
        "objections": [[each.objection for each in reply.verdicts] for reply in talks.replies],
        "doctrine": talks.doctrine and list(talks.doctrine),
    }
    if talks.game:
        found["game"] = state_of(talks.game) | {"choices": len(talks.game.choices)}
        found["crisis_orders"] = [each.choice for each in crises.crises_decided(talks.game)]
    assert found == EXPECTED[name]
    assert "Russia objects to the term" in " ".join(TalksGame.describe(FOLDER / name).split())


@pytest.mark.slow
def test_the_unfinished_exercise_continues_to_the_finished_one_in_the_terminal(tmp_path):
    path = shutil.copy(FOLDER / "exercise-unfinished.json", tmp_path)
    done = CliRunner().invoke(main, ["play", "--resume", str(path), "--runs", "8"], input="force\n")
    assert "Day 1023" in done.stdout and "What this game shows" in done.stdout
    assert TalksGame.load(path).record() == TalksGame.load(FOLDER / "exercise-finished.json").record()


@pytest.mark.long
def test_a_server_gives_the_numbers_of_the_exercise_links():
    parts = Parts()

    def part(path):
        return parts.simulated({"path": path, "model_version": 10})

    estimates = part("doctrine/1101")["doctrines"]["12"]
    shown = [estimates[name]["text"].split()[0] for name in ("survival", "war_risk", "cost")]
    assert shown == ["93%", "0.9%", "43"]
    assert part("story/26/1/1101/12/1")["crisis"]["step"] == "Day 1023"
    assert part("story/26/1/1101/12/12")["ending"]["kind"] == "survived"


def unpacked(name, into):
    """Unpack a results folder, check its checksums, and return its path."""
    with tarfile.open(FOLDER / f"{name}.tar.xz") as archive:
        archive.extractall(into, filter="data")
    printed("verify", str(into / name))
    return into / name


def check_rows(table, expected):
    """Check that a table has exactly one row with the values of each expected row."""
    rows = table.to_dict("records")
    for wanted in expected:
        assert wanted.keys() <= {*table.columns}
        values = {key: value for key, value in wanted.items() if key not in ERRORS}
        found = [row for row in rows if {key: row[key] for key in values} == pytest.approx(values, abs=1e-6)]
        assert len(found) == 1, wanted


@pytest.mark.slow
def test_a_sweep_opens(tmp_path):
    check_rows(Results(unpacked("semantics-10", tmp_path)).tidy(), EXPECTED["../semantics-10"]["tidy"])


@pytest.mark.slow
@pytest.mark.usefixtures("svg_only")
def test_a_what_if_opens_and_is_reported(tmp_path):
    folder, expected = unpacked("what-if", tmp_path), EXPECTED["what-if.tar.xz"]
    results = load(folder)
    assert list(results.changes) == expected["changes"]
    check_rows(results.tidy(), expected["tidy"])
    printed("report", str(folder))


@pytest.mark.slow
def test_a_comparison_with_ranges_opens_and_says_what_matters(tmp_path):
    results, expected = Results(unpacked("beliefs", tmp_path)), EXPECTED["beliefs.tar.xz"]
    check_rows(results.tidy(), expected["tidy"])
    check_rows(results.what_matters().summary().reset_index(), expected["what_matters"])


@pytest.mark.slow
@pytest.mark.usefixtures("unrendered")
def test_an_outlook_keeps_its_columns(tmp_path):
    printed("outlook", "--day", "30", "--days", "60", "--runs", "100", "--out", str(tmp_path / "new"))
    then, now = (
        next(csv.reader((folder / "outlook.csv").read_text("utf-8-sig").splitlines()))
        for folder in (FOLDER, tmp_path / "new")
    )
    assert [column for column in now if column in then] == then
