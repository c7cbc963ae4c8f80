"""A game gives the ordinary run for the built-in choices, hides what a seat cannot know, and replays exactly."""

from __future__ import annotations

import copy
import io
import json
import pickle
import re
import runpy
from pathlib import Path
from typing import Any

import numpy as np
import pytest

import ceasefire
from agents.russia import Russia
from ceasefire import BadInput, Game
from ceasefire.game import orders, records
from ceasefire.game.news import known_events
from ceasefire.game.seated_run import SeatedRun
from environment.data import tables
from environment.engine import live
from environment.engine.layout import ROW
from environment.log import Event, Row, lines, record
from experiments.settings import scenario as scenarios
from experiments.versioning.identity import SEMANTICS
from tests.support.command_line import ROOT
from tests.support.configurations import configuration, scenario_of
from tests.support.corrections import CORRECTED

ATTACK: dict[str, Any] = {
    "days": 12, "fixed_parameters": True, "script.level": 5, "script.window_hours": 1, "russia": "persist",
    "halting.protected_hours": 110, "verification.success": 1, "verification.quality": 1, "us.changes_per_year": 0,
}  # fmt: skip
"""A major attack on the first day that lasts until every tier has been called."""
BUSY: dict[str, Any] = {"days": 40, "choice.precision_russia": 0.05, "endings.collapse_hours": 2000}


def delegated(game: Game) -> Game:
    while game.decision:
        game.delegate()
    return game


def played(game: Game, wanted: str) -> Game:
    while game.decision:
        game.choose(wanted) if wanted in game.decision.options else game.delegate()
    return game


def events(game: Game, name: str) -> list[dict[str, Any]]:
    return [event for event in map(record, game.rows or ()) if event["event"] == name]


def assert_is_the_ordinary_run(game: Game, **arguments: Any) -> None:
    ordinary = ceasefire.run(seed=game.seed, replication=game.replication, **arguments)
    assert list(lines(game.rows or ())) == list(lines(ordinary.rows))
    assert game.rows == list(ordinary.rows) and game.outcomes == ordinary.outcomes


def replay_drawn(numbers: range) -> set[tuple[str, str]]:
    """Play the built-in choices in every seat of drawn scenarios, and return the kinds and options that occurred."""
    met = set()
    for number in numbers:
        given = configuration(number)
        scenario = scenario_of(given)
        if given.days > 60:
            continue
        arguments = {"framework": scenario.framework, "scenario": given.scenario, "days": given.days}
        arguments |= {"settings": given.settings, "fixed_parameters": number % 2 == 0}
        world = scenario.world
        called = {
            i for side in (0, 1) if world.binds[side] for tier in world.tiers.called[side] for i in tier
        }
        codes = [tables.states()[i].iso3 for i in sorted(called - {world.ukraine_state}) if world.weight[i]]
        as_one = ["coalition", *{"USA"} & {*codes}] if {*codes} - {"USA"} else []
        for partners in (codes, as_one):
            seats = ["russia", "ukraine", *partners]
            game = Game(seats, seed=given.seed, replication=given.replication, **arguments)
            while decision := game.decision:
                assert set(decision.labels) == set(decision.options) and decision.text
                met.add((decision.kind, game.delegate()))
            assert_is_the_ordinary_run(game, **arguments)
    return met


@pytest.mark.slow
def test_built_in_choices_give_the_ordinary_log_in_drawn_scenarios() -> None:
    assert len(replay_drawn(range(1, 30, 5))) >= 4


@pytest.mark.slow
@pytest.mark.parametrize(
    "clauses", [{"coalition_members": "UK,France"}, {"entry.term_days": 1}], ids=["few", "expired"]
)
def test_the_seats_play_under_the_corrected_rules(clauses) -> None:
    arguments = BUSY | CORRECTED | clauses
    game = delegated(Game(["russia", "ukraine", "coalition"], **arguments))
    assert_is_the_ordinary_run(game, **arguments)
    assert any(event["tier"] == 1 and event["t"] > 48 for event in events(game, "tier_opened"))


@pytest.mark.long
def test_built_in_choices_give_the_ordinary_log_for_every_kind_of_choice() -> None:
    met = replay_drawn(range(32, 400, 7))
    wanted = {
        "decline",
        "support",
        "force",
        "each",
        "stop",
        "persist",
        "escalate",
        "hold",
        "retaliate",
        "renounce",
    }
    assert {option for _, option in met} >= wanted | {"comply", "keep", "expanded_attack"}


@pytest.mark.slow
@pytest.mark.parametrize("seat", ["russia", "ukraine", "coalition", "usa", "Poland"])
def test_a_crisis_with_standing_orders_and_what_ifs_is_the_ordinary_run_of_its_replication(seat: str) -> None:
    settings = BUSY | {"state.FRA.withdrawal_day": 9, "schedule.x.day": 15, "schedule.x.reliability": 0.9}
    game = Game(seat, crisis=True, standing_orders=True, **settings)
    assert game.decision and "was picked" in game.briefing
    assert (
        game.decision.situation.get("level", 5) == 5 and game.decision.situation.get("assessed_level", 4) >= 4
    )
    assert_is_the_ordinary_run(delegated(game), **settings)


def test_a_game_survives_the_growth_of_the_agenda_and_the_log(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(live, "EVENTS", 32)
    game = Game("coalition", **ATTACK)
    game._run._rows = game._run._rows[: game._asked[0].place + 1].copy()
    room = len(game._run._rows)
    assert delegated(game)._run._room.heap.shape[1] > 32 and len(game.rows or ()) > room
    assert_is_the_ordinary_run(game, **ATTACK)


@pytest.mark.slow
def test_a_checkpoint_holds_everything_that_changes() -> None:
    for settings in ({}, {"schedule.x.day": 5, "schedule.x.reliability": 0.1}):
        run = SeatedRun(scenarios.resolve(settings=settings, days=60), 1, 0, ())
        before, checkpoint = run.states.copy(), run.save()
        run.advance(lambda _: None)
        run.restore(checkpoint)
        changed = [name for name in before.dtype.names if (before[name] != run.states[name]).any()]
        assert set(changed) <= {"adds", "rows"}


def test_a_side_does_what_its_player_chooses() -> None:
    orders_given = events(played(Game("russia", days=60), "comply"), "opportunity")
    assert {event["level"] for event in orders_given if event["actor"] == "Russia"} == {0}
    game = played(Game("ukraine", days=60), "renounce")
    renounced = game.outcomes
    assert renounced and renounced["abrogated_by"] == "Ukraine"
    assert renounced["days_survived"] == pytest.approx(game.earlier_decisions[-1].situation["hours"] / 24)
    assert 30 <= renounced["days_survived"] < 60


@pytest.mark.parametrize("option", ["decline", "support", "force"])
def test_the_others_follow_the_united_states_no_further_than_it_goes(option: str) -> None:
    game = Game(["usa", "coalition"], **ATTACK)
    offered = []
    while decision := game.decision:
        if decision.seat == "coalition" and decision.situation["tier"] == 2:
            offered.append(decision.options)
        game.choose(option if decision.seat == "usa" else decision.options[-2])
    expected = {"decline": [], "support": [("decline", "support", "each")]}
    assert offered == expected.get(option, [("decline", "support", "force", "each")])
    chosen = {event["option"] for event in events(game, "option_chosen") if event["tier"] == 3}
    assert chosen == ({"support", "force"} if option == "force" else {option})


def test_the_coalition_decides_once_per_call_and_each_state_keeps_to_its_pledge() -> None:
    game = played(Game("coalition", **ATTACK, **{"reliability.usa": 0}), "force")
    assert game.choices == ("force",)
    chosen = {
        event["actor"]: event["option"] for event in events(game, "option_chosen") if event["tier"] == 2
    }
    coalition = [state for state in tables.states() if state.group == "coalition"]
    assert chosen == {
        state.name: "support" if state.rules_out_troops or state.neutral else "force" for state in coalition
    }


def test_force_is_offered_only_within_a_pledge() -> None:
    options = {seat: Game(seat, **ATTACK).decision.options for seat in ("Germany", "fra")}
    assert options == {"Germany": ("decline", "support"), "fra": ("decline", "support", "force")}


def disturb(run: SeatedRun, seat: str) -> None:
    """Change everything that a seat cannot know, in the middle of an event."""
    state, sectors = run.record, run.scenario.world.sectors
    others = {"russia": slice(sectors, None), "ukraine": slice(sectors)}.get(seat, slice(None))
    for name in ("v_need", "v_detect_need", "v_ground", "war_need", "key0", "background", "true_events"):
        state[name] += 1
    state["v_value"][others] += 3.0
    state["v_source"][others] = 1
    state["v_level"][others] = (state["v_level"][others] + 2) % 5
    state["i_truth"] = (state["i_truth"] + 1) % 4
    state["members"]["mood"] += 1.0
    state["members"]["reliability"] *= 0.5
    for shown in ("situation", "reply", "outlook", "call"):
        state[shown]["u"] = 1.0 - state[shown]["u"]
    for rows in (run.rows, state["rows"]):
        hidden = np.isin(
            rows["event"], [Event.VIOLATION_BEGINS, Event.VIOLATION_ESCALATES, Event.OPPORTUNITY]
        )
        rows["level"][hidden & (rows["actor"] != {"russia": 0, "ukraine": 1}.get(seat, -1))] = 1
        rows["y"][rows["event"] == Event.VERIFICATION_BEGINS] += 5.0  # when the finding is due
        rows["y"][rows["event"] == Event.OPTION_CHOSEN] = 0.5  # the built-in rule's probability
        rows["event"][rows["event"] == Event.DETECTED] = Event.FALSE_ALARM


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize("seat", ["russia", "ukraine", "coalition", "usa", "FRA"])
def test_hidden_state_changes_no_observation(seat: str, monkeypatch: pytest.MonkeyPatch) -> None:
    game = Game(seat, crisis=True, **BUSY)
    time, answer = game._asked[-1].time, SeatedRun.answer
    place, disturbed = game._asked[-1].place, []

    def answer_after_disturbing(run: SeatedRun, *question: Any) -> float:
        state = run.record
        if state["now"] == time and state["logged"] + state["noted"] == place and not disturbed:
            disturbed.append(disturb(run, seat))
        return answer(run, *question)

    monkeypatch.setattr(SeatedRun, "answer", answer_after_disturbing)
    twin = game.copy()
    assert disturbed and game.decision and twin.decision and game.decision.events
    assert twin.decision.to_dict() == game.decision.to_dict() and str(twin.decision) == str(game.decision)
    assert "u" not in game.decision.situation and game.rows is None and game.outcomes is None


def test_news_tells_a_side_of_its_own_violations_only_and_hides_secret_changes() -> None:
    log = [
        Row(1, Event.VIOLATION_BEGINS, 0, 3, 4),
        Row(2, Event.HALTED, 0, 3, 4),
        Row(3, Event.RELIABILITY_CHANGES, x=0.1, y=0.0),
        Row(4, Event.RELIABILITY_CHANGES, x=0.9, y=1.0),
    ]
    told = {
        seat: [e["text"] for e in known_events(np.array(log, ROW), scenarios.resolve().world, seat)]
        for seat in ("russia", "ukraine", "usa")
    }
    public = ["The reliability of the coalition states is now 90%."]
    assert told["ukraine"] == told["usa"] == public
    assert told["russia"] == [
        "Your forces begin a local incursion (a delegated decision).",
        "Your forces are halted.",
        *public,
    ]


@pytest.mark.parametrize(
    ("restraint", "text"), [(0, "Your forces begin harassing fire."), (1, "not carried out")]
)
def test_a_player_learns_whether_an_order_was_carried_out(restraint: int, text: str) -> None:
    game = Game("russia", days=20, **{"truce.restraint": restraint, "truce.restraint_half_life_days": 365})
    game.choose("harassing_fire")
    assert text in game.decision.events[0]["text"]


def test_a_single_state_is_told_of_the_answers_before_and_after_its_own() -> None:
    game = Game("Germany", **ATTACK, **{"reliability.usa": 0})
    assert re.search(r"before your turn, \d+ of 12 states respond", game.decision.news[-1])
    game.choose("support")
    assert "of 35 states respond" in game.closing_news[1]


def test_decisions_are_plain_data_without_a_score_or_the_built_in_reasons() -> None:
    game = Game(["russia", "ukraine", "coalition", "usa"], **BUSY, standing_orders=True)
    while decision := game.decision:
        data = decision.to_dict()
        assert json.loads(json.dumps(data, allow_nan=False)) == data
        assert not any(word in str(decision) for word in ("fears", "fatigued", "utility", "score", "target"))
        game.delegate()


@pytest.mark.slow
@pytest.mark.parametrize("seat", ["russia", "ukraine", "coalition"])
def test_standing_orders_leave_five_to_fifteen_decisions_in_a_typical_year(seat: str) -> None:
    counts = [len(delegated(Game(seat, seed=seed, standing_orders=True)).choices) for seed in range(1, 6)]
    assert 5 <= np.median(counts) <= 15


def test_standing_orders_never_launch_a_major_attack_in_the_players_name() -> None:
    game = Game("russia", standing_orders=True, **BUSY | {"days": 200, "choice.precision_russia": 0})
    while game.decision:
        game.choose(game.decision.options[0])
    assert len(game.choices) > orders.MOST and game.outcomes and game.outcomes["violations_4"] > 0
    assert game.outcomes["violations_5"] == 0 and game.outcomes["abrogated_by"] != "Russia"


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize("option", ["force", "suport", 0, None, True, ["support"], ""])
def test_an_illegal_choice_is_named_and_loses_nothing(option: Any) -> None:
    game = Game("Germany", **ATTACK)
    before = game.decision
    with pytest.raises(BadInput, match="allowed: decline or support"):
        game.choose(option)
    assert game.decision is before and game.choices == ()
    assert_is_the_ordinary_run(delegated(game), **ATTACK)
    with pytest.raises(BadInput, match="the cease-fire is over"):
        game.choose("support")


def test_an_interrupted_choice_loses_nothing(monkeypatch: pytest.MonkeyPatch) -> None:
    game, question = Game("russia", days=30), SeatedRun._question
    before, calls = game.record(), iter([True, False])

    def interrupted(run: SeatedRun, *arguments: Any) -> Any:
        if not next(calls):
            raise KeyboardInterrupt
        return question(run, *arguments)

    with monkeypatch.context() as patch, pytest.raises(KeyboardInterrupt):
        patch.setattr(SeatedRun, "_question", interrupted)
        game.choose("expanded_attack")
    assert game.record() == before
    assert_is_the_ordinary_run(delegated(game), days=30)


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize(
    ("seats", "settings", "message"),
    [
        ("rusia", {}, "did you mean 'russia'"),
        ([], {}, "one or more seats"),
        ([3], {}, "a coalition state by name or code"),
        (["coalition", "DEU"], {}, "each party once"),
        (["usa", "United States"], {}, "each party once"),
        ("usa", {"framework": "multi-tier-europe"}, "multi-tier-europe asks to respond"),
        ("DEU", {"state.DEU.takes_part": 0}, "takes part"),
        ("usa", {"russia": Russia}, "give it a seat"),
        ("usa", {"russia": "mine.py:Mine"}, "give it a seat"),
        ("usa", {"reliabilty": 1}, "did you mean 'reliability'"),
        ("usa", {"seed": -1}, "a whole number"),
        ("usa", {"crisis": "no"}, "True or False"),
    ],
)
def test_bad_arguments_get_one_clear_message(seats: Any, settings: dict[str, Any], message: str) -> None:
    with pytest.raises(BadInput, match=message):
        Game(seats, **settings)


def test_the_search_for_a_crisis_ends(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("ceasefire.game.core.SEARCHED", 4)
    with pytest.raises(BadInput, match="faces a crisis; none does in 4"):
        Game("usa", crisis=True, days=1)


def under_way(**settings: Any) -> Game:
    game = Game(["russia", "coalition"], seed=5, replication=2, days=40, **settings)
    for option in ("local_incursion", *[None] * 5):
        game.choose(option or game.decision.options[1])
    return game


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize(
    "duplicate", [Game.copy, copy.copy, copy.deepcopy, lambda game: pickle.loads(pickle.dumps(game))]
)
def test_a_copy_is_the_same_game_and_independent(duplicate: Any) -> None:
    game = under_way()
    before, twin, other = game.record(), duplicate(game), duplicate(game)
    played(other, "expanded_attack")
    assert game.record() == twin.record() == before
    assert delegated(twin).rows == delegated(game).rows != other.rows


@pytest.mark.slow
def test_a_saved_game_is_small_and_replays_exactly(tmp_path: Path) -> None:
    game, path = under_way(reliability=np.float64(0.8)), tmp_path / "game.json"
    game.save(path)
    again = Game.load(path)
    assert path.stat().st_size < 2500 and [*tmp_path.iterdir()] == [path]
    assert again.decision.to_dict() == game.decision.to_dict()
    assert delegated(again).rows == Game.load(delegated(game).record()).rows == game.rows
    with pytest.raises(BadInput, match="a folder that exists"):
        game.save(tmp_path / "missing" / "game.json")


def test_a_record_includes_the_files_that_it_was_played_with(tmp_path: Path) -> None:
    framework, scenario = tmp_path / "mine.toml", tmp_path / "case.toml"
    europe = next(ROOT.glob("environment/**/multi-tier-europe.toml")).read_text("utf-8")
    framework.write_text(europe.replace('name = "multi-tier-europe"', 'name = "mine"'), "utf-8")
    scenario.write_text("[set]\nreliability = 0.9\n", "utf-8")
    game = under_way(framework=framework, scenario=scenario, **{"framework.case.quiet_hours": 24})
    saved = json.dumps(game.record())
    framework.unlink()
    scenario.unlink()
    assert tmp_path.name not in saved and delegated(Game.load(json.loads(saved))).rows == delegated(game).rows


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize(
    ("change", "message"),
    [
        ({"format": "other"}, "a game as saved"),
        ({"model_version": SEMANTICS - 1}, "only the model version that recorded"),
        ({"version": max(records.MODELS) + 1}, "needs a later release"),
        ({"version": 1}, "only the model version that recorded"),
        ({"version": 1, "model_version": 9}, "choice|checksum"),
        ({"orders": [{"seat": "russia"}]}, "damaged"),
        ({"orders": [{"after": 0, "seat": "russia", "order": "force"}]}, "model or comply"),
        ({"decisions": None}, "damaged"),
        ({"delegated": ["1"]}, "damaged"),
        ({"ending": {"kind": "survived"}}, "checksum"),
        ({"choices": None}, "damaged"),
        ({"seed": "5"}, "damaged"),
        ({"seed": True}, "a whole number"),
        ({"seed": 6}, "choice|checksum"),
        ({"choices": ["force"]}, "choice 1: got 'force'"),
        ({"choices": [{}]}, "choice 1"),
        ({"choices": ["comply"]}, "checksum"),
        ({"settings": {"scenario.days": 40, "war.per_exchange": 0.01}}, "other parameters"),
        ({"settings": {"scenario.days": 1}}, "choice"),
        ({"settings": {"rules.russia": "mine.py:Mine"}}, "built-in decision rule"),
        ({"settings": {"reliability": [1]}}, "reliability"),
        ({"framework": "mine.toml"}, "or a table"),
        ({"framework": {"tier_1": 3}}, "framework"),
        ({"scenario": {"name": "x"}}, "scenario"),
        ({"scenario": {"name": "x", "set": 3}}, "settings"),
        ({"seats": ["russia", None]}, "seat"),
    ],
)
def test_a_damaged_or_foreign_record_is_refused(change: dict[str, Any], message: str) -> None:
    with pytest.raises(BadInput, match=message):
        Game.load(under_way().record() | change)


def test_copies_and_records_remember_which_decisions_were_delegated() -> None:
    game = Game("russia", days=20)
    game.choose("comply")
    game.delegate()
    game.choose(game.decision.options[0])
    assert game.delegated == game.copy().delegated == Game.load(game.record()).delegated == (2,)
    earlier = {key: value for key, value in game.record().items() if key != "delegated"}
    assert Game.load(earlier | {"checksum": records.checksum(earlier)}).choices == game.choices


def test_a_record_tells_its_game_even_to_a_release_that_cannot_replay_it() -> None:
    game = delegated(Game("ukraine", days=40, **{"endings.review_phase": 0}))
    later = game.record() | {"version": 99, "model_version": 99, "settings": {"new.parameter": 1}}
    told = " ".join(Game.describe(later).split())
    assert told.count("Chosen by the model:") == len(game.choices) and told.endswith(
        "The cease-fire lasted all 40 days."
    )
    assert "Options: keep, renounce. Chosen by the model: keep." in told and "new.parameter = 1" in told
    assert "Not yet decided" in " ".join(Game.describe(under_way().record()).split())
    with pytest.raises(BadInput, match="damaged"):
        Game.describe(later | {"decisions": [3]})


def test_a_checksum_ignores_the_scenarios_digest_and_the_layout_of_the_json(monkeypatch) -> None:
    saved = under_way().record()
    monkeypatch.setattr(scenarios.Scenario, "digest", lambda _: "that of a release with more parameters")
    rewritten = json.dumps(saved, sort_keys=True, indent=2).replace('days": 40.0', 'days": 40')
    assert Game.load(json.loads(rewritten)).record() == saved


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize("part", ["decision 2", "ending"])
def test_a_record_that_replays_differently_is_refused(part: str) -> None:
    saved = delegated(under_way()).record()
    changed, key = (saved["ending"], "days") if part == "ending" else (saved["decisions"][1], "hours")
    changed["text"] = "as another release words it"
    Game.load(saved | {"checksum": records.checksum(saved)})
    changed[key] += 1
    with pytest.raises(BadInput, match=f"(?s){part}.*other parameters or rules"):
        Game.load(saved | {"checksum": records.checksum(saved)})


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize("path", [None, io.StringIO(), ".", "", 3])
def test_saving_to_what_is_no_file_writes_nothing(path: Any, tmp_path: Path, monkeypatch) -> None:
    monkeypatch.chdir(tmp_path)
    with pytest.raises(BadInput, match="path: got"):
        Game("russia", days=2).save(path)
    assert not [*tmp_path.iterdir()]


@pytest.mark.parametrize(
    "content", [b"", b'{"format": "ceasefire-ga', b"[1]", b"\xff\xfe\x00", None], ids=range(5)
)
def test_a_file_that_is_no_record_is_refused(content: bytes | None, tmp_path: Path) -> None:
    if content is not None:
        (tmp_path / "game.json").write_bytes(content)
    with pytest.raises(BadInput, match="record: got"):
        Game.load(tmp_path / "game.json")


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize(
    "bad",
    [
        "I would support.",
        '{"option": "support"}',
        '{"reason": "", "option": "force"}',
        '{"reason": "", "option": []}',
        None,
    ],
)
def test_the_text_player_asks_again_once_and_never_guesses(bad: Any) -> None:
    example = runpy.run_path(str(ROOT / "examples" / "text_player.py"))
    replies = iter([bad, '{"reason": "No.", "option": "decline"}', bad, bad])
    game = Game("Germany", **ATTACK, **{"reliability.usa": 1})
    transcript = example["play"](game, lambda _: next(replies))
    assert game.choices == ("decline",) and game.decision is not None
    assert [(entry["decision"], bool(entry["error"])) for entry in transcript] == [
        (1, True),
        (1, False),
        (2, True),
        (2, True),
    ]
    assert "could not be used" in transcript[1]["prompt"] and transcript[0]["reply"] == bad
    example["play"](game, example["cautious"])
    assert game.decision is None
