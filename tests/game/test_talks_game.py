"""The seat at the talks: its replies follow the delegations' preferences, and it saves and replays."""

from __future__ import annotations

import json
from itertools import product

import numpy as np
import pytest

from ceasefire import BadInput, Game, TalksGame
from ceasefire.game import records
from ceasefire.game.exercise.earlier.facts import Facts
from ceasefire.game.replies import reply_to
from ceasefire.game.talks_game import ROUNDS, rounds_of
from ceasefire.game.treaties import TREATIES, Doctrine, Regime, setting_of, treaty_places
from experiments.talks.engine import course
from experiments.talks.one_package import calibrated_runs
from experiments.versioning.identity import SEMANTICS


def agreed_talks():
    """Return talks in which both sides have accepted the first draft, which has no troops."""
    for seed in range(1, 100):
        gains = rounds_of(seed, False, SEMANTICS)[0][1]
        for treaty in TREATIES:
            if treaty.deployment == "none" and reply_to(treaty, gains).agreed:
                talks = TalksGame(seed)
                talks.propose(*treaty)
                return talks
    pytest.fail("no seed allows a deal without troops")


@pytest.mark.slow
@pytest.mark.parametrize("firm", [False, True])
def test_the_stakes_are_those_of_the_simulated_delegations(firm):
    simulated = (
        course(setting_of(firm, SEMANTICS), 3, 0, "compiled", keep_log=False)
        .meetings[0]
        .gains[treaty_places()]
    )
    assert rounds_of(3, firm, SEMANTICS)[0][1] == pytest.approx(simulated, abs=0.001)


@pytest.mark.slow
@pytest.mark.parametrize("firm", [False, True])
def test_an_objection_is_close_exactly_if_a_change_on_that_issue_wins_the_signature(firm):
    stakes, seen = [rounds_of(seed, firm, SEMANTICS)[0][1] for seed in (1, 2, 3, 4)], set()
    for gains, (place, treaty) in product(stakes, enumerate(TREATIES)):
        for side, verdict in enumerate(reply_to(treaty, gains).verdicts):
            winning = {
                issue
                for other, gain in zip(TREATIES, gains[:, side], strict=True)
                for issue in treaty._fields
                if gain >= 0 and other == treaty._replace(**{issue: getattr(other, issue)})
            }
            assert verdict.accepts == (gains[place, side] >= 0) == (verdict.objection is None)
            assert verdict.accepts or verdict.close == bool(winning) == (verdict.objection in winning)
            seen.add((verdict.accepts, verdict.close))
    assert len(seen) == 3


def test_a_firm_russia_never_accepts_troops_or_the_current_line():
    signable = [treaty for seed in range(1, 40) for treaty in Facts({}).signable(seed, True)]
    assert not [treaty for treaty in signable if treaty.deployment != "none" or treaty.line == "current"]


def test_rounds_cost_ground_and_run_out_but_a_mistake_costs_none():
    talks, lost = TalksGame(1, firm=True), []
    with pytest.raises(BadInput, match="did you mean 'current'"):
        talks.propose("curent", "none", 800, "kept")
    for _ in range(ROUNDS):
        assert "Russia objects" in repr(talks.propose("current", "none", 800, "kept"))
        lost.append(talks.lost)
    assert lost[0] == 0 and (np.diff(lost) > 0).all()
    with pytest.raises(BadInput, match="the talks are over"):
        talks.propose("current", "none", 800, "kept")
    with pytest.raises(BadInput, match="both sides accepted"):
        talks.sign()


@pytest.mark.slow
def test_a_treaty_without_troops_rules_out_early_force():
    talks = agreed_talks()
    with pytest.raises(BadInput, match="no Western troops"):
        talks.sign("force", "force")
    table = talks.doctrines(runs=8)
    assert len(table) == 6 and talks.game is None
    assert table.loc[("decline", "decline"), "war_risk"] == 0
    assert table.loc[("support", "support"), "cost"] > table.loc[("decline", "decline"), "cost"]


@pytest.mark.slow
@pytest.mark.parametrize("doctrine", [Doctrine("decline", "decline"), Doctrine("support", "force")])
def test_a_game_that_keeps_its_word_is_a_run_behind_the_estimates(doctrine):
    talks = agreed_talks()
    game = talks.sign(*doctrine)
    assert game.decision.options == ("decline", "support", "force")
    while game.decision:
        game.delegate()
    runs = calibrated_runs(
        Regime(talks.replies[-1].treaty, doctrine).scenario(SEMANTICS), game.seed, game.replication + 1
    )
    assert set(game.choices) == {doctrine.major}
    for name in ("ending", "days_survived", "responder_cost", "war_risk"):
        assert game.outcomes[name] == runs[name][-1]


@pytest.mark.slow
def test_saved_talks_replay_with_their_cease_fire(tmp_path):
    talks = agreed_talks()
    assert TalksGame.load(talks.record()).replies == talks.replies
    talks.sign("support", "force").choose("decline")
    talks.save(tmp_path / "talks.json")
    again = TalksGame.load(tmp_path / "talks.json")
    assert again.record() == talks.record() and again.game.choices == ("decline",) and again.rounds_left == 0
    with pytest.raises(BadInput, match=r"open this one with ceasefire\.TalksGame\.load"):
        Game.load(tmp_path / "talks.json")
    with pytest.raises(BadInput, match=r"open this one with ceasefire\.Game\.load"):
        TalksGame.load(talks.game.record())


@pytest.mark.parametrize("start", [TalksGame, lambda: Game("usa", days=2)], ids=["talks", "game"])
def test_the_suffix_of_another_format_is_refused_unless_the_file_is_a_saved_game(start, tmp_path):
    played, path = start(), tmp_path / "notes.csv"
    path.write_text("a,b\n", "utf-8")
    with pytest.raises(BadInput, match="another format"):
        played.save(path)
    assert path.read_text("utf-8") == "a,b\n"
    path.write_text(json.dumps(TalksGame(2).record()), "utf-8")
    played.save(path)
    assert type(played).load(path).record() == played.record()


@pytest.mark.slow
def test_a_record_that_cannot_be_replayed_still_tells_the_replies_and_the_endings():
    talks = agreed_talks()
    assert talks.record()["ending"] is None
    game = talks.sign()
    while game.decision:
        game.delegate()
    told = " ".join(TalksGame.describe(talks.record() | {"version": 99, "model_version": 99}).split())
    assert all(words in told for words in talks.replies[0].words) and "signed in round 1" in told
    assert told.endswith(f"The cease-fire {game.record()['ending']['text']}.")
    with pytest.raises(BadInput, match="the record is damaged"):
        TalksGame.describe(talks.record() | {"rounds": [{"draft": 3}]})


def test_talks_end_without_a_deal_only_after_the_last_round_and_their_wording_may_change():
    talks = TalksGame(1, firm=True)
    for _ in range(ROUNDS):
        assert talks.record()["ending"] is None
        talks.propose(*TREATIES[0])
    record = talks.record()
    assert record["ending"]["kind"] == "no_deal"
    record["rounds"][0]["replies"] = ["Other words.", "Other words."]
    assert TalksGame.load(record | {"checksum": records.checksum(record)}).replies == talks.replies


@pytest.mark.parametrize(
    ("change", "signed", "message"),
    [
        ({"seed": 99}, False, "checksum"),
        ({"model_version": 3}, True, "model_version"),
        ({"model_version": None}, True, "model_version"),
        ({"version": 99}, True, "needs a later release"),
        ({"rounds": "none"}, True, "damaged"),
        ({"rounds": [{"draft": 3}]}, True, "damaged"),
        ({"rounds": [{"draft": TREATIES[0]._asdict(), "objections": {}}]}, True, "round 1"),
        ({"game": {}}, True, "both sides accepted"),
    ],
)
def test_a_damaged_record_is_refused(change, signed, message):
    record = json.loads(json.dumps(TalksGame(1).record() | change))
    with pytest.raises(BadInput, match=message):
        TalksGame.load(record | {"checksum": records.checksum(record)} if signed else record)
