"""The guarantee as a term: who objects to it, what it binds, and what orders do under it."""

from __future__ import annotations

from itertools import product

import numpy as np
import pytest

from ceasefire import BadInput, TalksGame
from ceasefire.game import crises, order_effects, records
from ceasefire.game.guarantees import (
    DRAFT_ISSUES,
    DRAFTS,
    PLACES,
    Draft,
    guarantee_values,
    simulated_values,
    wanted_change,
)
from ceasefire.game.replies import STAKES_MOVED, WISHES, reply_in_round, reply_to, reply_with_guarantee
from ceasefire.game.talks_game import guarantee_rounds, rounds_of
from ceasefire.game.treaties import RESPONSES, TREATIES, Treaty
from environment.talks.packages import EUROPE, RUSSIA, UKRAINE
from experiments.versioning.identity import SEMANTICS

TREATY = Treaty("zone", "rear", "800", "phased")
FORCE = Draft(TREATY, "force")


def first_gains(seed, firm=False):
    return guarantee_rounds(seed, firm, SEMANTICS)[0][1]


def accepted_drafts(model_version):
    """Return how many drafts each party accepts over 20 seeds: with force, with support and without a guarantee."""
    tables = (guarantee_rounds(seed, False, model_version)[0][1] for seed in range(1, 21))
    return sum((gains >= 0).reshape(81, 3, -1).sum(axis=0) for gains in tables)


def test_a_stronger_guarantee_wins_ukraine_and_changes_russias_consent_less():
    force, support, decline = accepted = accepted_drafts(SEMANTICS)
    assert force[UKRAINE] > support[UKRAINE] > decline[UKRAINE]
    assert force[RUSSIA] < support[RUSSIA]
    assert np.ptp(accepted[:, RUSSIA]) < np.ptp(accepted[:, UKRAINE]) / 4


def test_a_stronger_guarantee_wins_ukraine_and_loses_russia_in_version_15():
    force, support, decline = accepted_drafts(15)
    assert force[UKRAINE] > support[UKRAINE] > decline[UKRAINE]
    assert force[RUSSIA] < support[RUSSIA] < decline[RUSSIA]


@pytest.mark.long
def test_the_stored_values_are_those_of_the_model():
    assert guarantee_values(SEMANTICS)[2] == pytest.approx(simulated_values("decline", SEMANTICS), rel=1e-4)


@pytest.mark.parametrize("firm", [False, True])
def test_an_objection_is_close_exactly_if_a_change_on_that_issue_wins_the_signature(firm):
    gains, directions = first_gains(112, firm), set()
    for draft in DRAFTS:
        reply = reply_with_guarantee(draft, gains)
        for side, said in enumerate(reply.verdicts):
            winning = [
                (key, term.name)
                for key, issue in DRAFT_ISSUES.items()
                for term in issue.options
                if gains[PLACES[draft.with_term(key, term.name)], side] >= 0
            ]
            assert said.accepts == (gains[PLACES[draft], side] >= 0)
            assert said.accepts or said.close == bool(winning) == (said.objection in dict(winning))
            if said.objection == "guarantee" and said.close:
                is_stronger = RESPONSES.index(dict(winning)["guarantee"]) > RESPONSES.index(draft.guarantee)
                assert ("stronger" if is_stronger else "weaker") in reply.words[side]
                directions.add(is_stronger)
    assert directions == {True, False}


@pytest.mark.parametrize("firm", [False, True])
@pytest.mark.parametrize("drafts", [DRAFTS, TREATIES], ids=["with a guarantee", "without"])
def test_an_objection_points_to_an_option_that_wins_the_signature_or_helps_most(drafts, firm):
    rounds, reply_at = (guarantee_rounds, reply_with_guarantee) if drafts is DRAFTS else (rounds_of, reply_to)
    gains = rounds(7, firm, SEMANTICS)[0][1]
    for draft in drafts[::2]:
        reply = reply_at(draft, gains)
        for side, (said, step) in enumerate(zip(reply.verdicts, reply.directions, strict=True)):
            assert said.accepts == (step == 0)
            if said.accepts:
                continue
            names = [term.name for term in DRAFT_ISSUES[said.objection].options]
            own = names.index(draft.terms[said.objection])
            gain = [gains[drafts.index(draft.with_term(said.objection, name)), side] for name in names]
            that_way = max(each for k, each in enumerate(gain) if (k - own) * step > 0)
            assert that_way >= 0 if said.close else that_way == max(np.delete(gain, own))
            assert f"It wants {WISHES[said.objection][step > 0]}." in reply.words[side]


@pytest.mark.parametrize(
    ("issue", "option", "objection"),
    [
        ("deployment", "none", "deployment"),
        ("guarantee", "support", "guarantee"),
        ("guarantee", "decline", None),
        ("deployment", "forward", None),
        ("sanctions", "kept", None),
    ],
)
def test_europe_objects_only_if_it_prefers_no_troops_or_support(issue, option, objection):
    gains = np.ones((len(DRAFTS), 4))
    gains[:, EUROPE] = -2
    gains[PLACES[FORCE.with_term(issue, option)], EUROPE] = -1
    reply = reply_with_guarantee(FORCE, gains)
    assert (reply.europe.objection, reply.agreed, len(reply.verdicts)) == (objection, not objection, 2)


@pytest.mark.slow
def test_signing_uses_the_agreed_guarantee_and_refuses_another():
    talks = TalksGame(12)
    assert talks.propose(*TREATY).europe is None
    assert talks.propose(*TREATY, guarantee="support").agreed
    for conflict in ({"major": "force"}, {"lesser": "decline"}):
        with pytest.raises(BadInput, match="the agreed guarantee is support"):
            talks.sign(**conflict)
    assert crises.run_to_crisis(talks.sign(lesser="support")) and talks.doctrine == ("support", "support")
    record = talks.record()
    assert record["version"] == 3 and TalksGame.load(record).replies == talks.replies
    assert "Europe accepts" in " ".join(TalksGame.describe(record).split())
    record["doctrine"]["major"] = "force"
    with pytest.raises(BadInput, match="the agreed guarantee"):
        TalksGame.load(record | {"checksum": records.checksum(record)})


@pytest.mark.parametrize(
    ("model", "guarantee", "words"),
    [(SEMANTICS, "forse", "did you mean 'force'"), (10, "force", "11 or later")],
)
def test_a_guarantee_that_cannot_be_proposed_uses_no_round(model, guarantee, words):
    talks = TalksGame(model_version=model)
    with pytest.raises(BadInput, match=words):
        talks.propose(*TREATY, guarantee=guarantee)
    assert talks.rounds_left == 4


@pytest.mark.long
def test_a_survey_gives_the_means_of_games_that_are_played_with_each_order(monkeypatch):
    def finished(game):
        while crises.run_to_crisis(game):
            game.choose("force")
        return game.outcomes["ending"] == "survived", game.outcomes["war_risk"]

    played = []
    for replication in range(12):
        game = crises.start(FORCE.regime, 1, replication, SEMANTICS)
        while crises.run_to_crisis(game):
            played.append([finished(game.replayed((*game.choices, order))) for order in RESPONSES])
            game.choose("force")
    monkeypatch.setattr(order_effects, "FEWEST_SURVEYED", 0)
    survey, means = order_effects.survey(FORCE.regime, 12, SEMANTICS), np.mean(played, axis=0)
    assert survey["crises"] == len(played) and 0 < means[0, 0] < 1 and means[0, 1] < means[2, 1]
    for order, (survival, risk) in zip(RESPONSES, means, strict=True):
        assert survey["levels"][order]["survival"][0] == pytest.approx(survival, abs=1e-4)
        assert survey["changes"][order]["war_risk"][0] == pytest.approx(risk - means[2, 1], abs=1e-4)


@pytest.mark.slow
def test_a_side_that_refuses_the_change_which_it_hinted_at_says_that_the_stakes_have_moved():
    broken_hints = 0
    for seed in range(1, 13):
        rounds = guarantee_rounds(seed, False, SEMANTICS)
        for index, draft in product(range(len(rounds) - 1), DRAFTS):
            gains = rounds[index][1]
            for side, said in enumerate(reply_with_guarantee(draft, gains).verdicts):
                if said.close and not said.accepts:
                    hinted = DRAFTS[wanted_change(draft, gains, side).place]
                    reply = reply_in_round(reply_with_guarantee, hinted, rounds, index + 1)
                    assert (STAKES_MOVED in reply.words[side]) == (not reply.verdicts[side].accepts)
                    broken_hints += not reply.verdicts[side].accepts
    assert broken_hints
