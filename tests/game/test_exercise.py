"""The exercise: its stored numbers equal the library's, and its lessons follow from the numbers."""

from __future__ import annotations

import json
import random
import re
from statistics import fmean

import pytest

from agents.talks.verdicts import Verdict
from analysis.wording.limits import BROKEN_PROMISE
from benchmarks.exercise import follow_objections
from ceasefire import BadInput, TalksGame
from ceasefire.game import crises
from ceasefire.game.exercise import lessons, precomputed, seeds
from ceasefire.game.exercise.comparisons import LASTS, replayed_orders
from ceasefire.game.exercise.facts import Facts, Figure, Play, draft_digits
from ceasefire.game.exercise.figures import with_rounds
from ceasefire.game.exercise.parts import Exercise
from ceasefire.game.exercise.story import order_caveat
from ceasefire.game.guarantees import DRAFT_ISSUES, DRAFTS, Draft
from ceasefire.game.order_effects import CEASEFIRES, seeks_decisive
from ceasefire.game.replies import Reply
from ceasefire.game.treaties import RESPONSES, TREATIES, measures
from environment.talks.packages import RUSSIA
from experiments.versioning.identity import SEMANTICS

STALE = "stale: run `python -m ceasefire.game.exercise.precomputed`"
SEED = precomputed.stakes()[0]
OFFERED = [*((seed, False) for seed in precomputed.stakes()), (precomputed.firm_seed(), True)]
MIDDLE = ("zone", "rear", "800", "phased", "support")


@pytest.fixture(scope="module")
def stored():
    assert not precomputed.why_outdated(), STALE
    return Exercise(precomputed.stored_facts())


@pytest.fixture(scope="module")
def released():
    return Exercise(precomputed.stored_facts(model_version=11), model_version=11)


def signed(facts, draft, play):
    """Negotiate until a signable treaty is accepted, and return its game."""
    talks = TalksGame(play.seed)
    while not talks.propose(**draft.terms).agreed:
        pass
    return talks.sign(replication=facts.replication(play))


@pytest.mark.slow
@pytest.mark.parametrize(("seed", "firm"), OFFERED)
def test_an_offered_seed_allows_the_deals_that_the_manual_describes(stored, seed, firm):
    zone = Facts({}).signable(seed, firm)
    assert zone == stored.facts.signable(seed, firm)
    assert 6 <= len(zone) <= 9
    assert {"force", "support"} <= {draft.guarantee for draft in zone}
    assert seeds.MIDDLE not in zone


@pytest.mark.slow
@pytest.mark.parametrize(("seed", "firm"), OFFERED)
def test_the_hints_lead_to_a_deal_from_the_middle_draft_and_from_most_openings(stored, seed, firm):
    assert seeds.deal_chance(stored.facts, seed, firm, [seeds.MIDDLE]) == 1.0
    assert seeds.deal_chance(stored.facts, seed, firm) >= 0.6


@pytest.mark.slow
@pytest.mark.parametrize(("seed", "firm"), OFFERED)
def test_a_player_who_follows_the_hints_signs_after_a_refusal_of_the_middle_draft(seed, firm):
    talks, chance = TalksGame(seed, firm=firm), random.Random(1)
    reply = talks.propose(*MIDDLE)
    assert not reply.agreed
    while talks.rounds_left and not reply.agreed:
        reply = talks.propose(**follow_objections(talks, chance).terms)
    assert reply.agreed


def test_a_hint_is_followed_in_the_direction_that_it_names():
    accepts = Verdict("Ukraine", True, None, False, ())
    objects = Verdict("Russia", False, "sanctions", True, ())
    for direction, option in {-1: "kept", 1: "lifted"}.items():
        reply = Reply(
            seeds.MIDDLE.treaty,
            (objects, accepts),
            "support",
            accepts._replace(side="Europe"),
            (direction, 0),
        )
        assert seeds.hinted_drafts(reply, [seeds.MIDDLE]) == [seeds.MIDDLE.with_term("sanctions", option)]


@pytest.mark.slow
def test_good_drafts_are_not_offered_if_the_hints_seldom_lead_to_them():
    facts = Facts({}, model_version=13)
    assert seeds.has_good_drafts(facts.signable(139, False))
    assert not seeds.is_worth_offering(facts, 139, False)


@pytest.mark.slow
def test_the_chance_of_a_deal_is_that_of_played_games(stored):
    """A game from each opening detects an error of 0.1, which is over three standard errors."""
    chance, deals = random.Random(1), 0
    for opening in DRAFTS:
        talks = TalksGame(SEED)
        reply = talks.propose(**opening.terms)
        while talks.rounds_left and not reply.agreed:
            reply = talks.propose(**follow_objections(talks, chance).terms)
        deals += reply.agreed
    assert deals / len(DRAFTS) == pytest.approx(seeds.deal_chance(stored.facts, SEED, False), abs=0.1)


@pytest.mark.long
def test_the_stored_seeds_are_those_that_the_rule_chooses():
    assert precomputed.chosen_seeds() == (precomputed.stakes(), precomputed.firm_seed())


@pytest.mark.slow
def test_an_earlier_model_keeps_the_seeds_of_its_release():
    assert precomputed.stored_seeds()[15] == {
        "flexible": [1181, 235, 139, 64, 21, 7, 78, 27, 161, 8],
        "firm": 29,
        "tables": [1181, 139],
    }


def test_seed_8_has_the_same_game_in_versions_11_and_12(released):
    stored = Exercise(precomputed.stored_facts(model_version=12), model_version=12)
    assert TalksGame(8, model_version=12).propose(*MIDDLE).agreed
    for draft in released.facts.signable(8, False):
        play = Play(8, precomputed.lone_ceasefire(8), draft.regime)
        assert stored.is_stored(f"2/story/{play.path}")
        assert stored.facts.pick(play) == released.facts.pick(play)


def test_good_drafts_are_few_and_have_force_and_a_choice_but_not_the_middle_draft():
    def are_good(*drafts):
        return seeds.has_good_drafts({each: [1, 2, 3, 4] for each in DRAFTS if draft_digits(each) in drafts})

    with_force, others = "12010", ("02202", "02212", "02221")
    assert are_good(with_force, *others)
    assert not are_good(*others)
    assert not are_good(with_force, "12000", "12020")
    assert not are_good(with_force, "11111", *others)
    assert not are_good(with_force, others[0])
    assert not are_good(*map(draft_digits, DRAFTS[:10]))


@pytest.mark.long
def test_stored_branches_equal_those_of_a_game(stored):
    chance, decided = random.Random(1), 0
    for seed in precomputed.stakes():
        for ceasefire in chance.sample(CEASEFIRES, 4):
            draft = chance.choice(list(stored.facts.signable(seed, False)))
            play = Play(seed, ceasefire, draft.regime)
            game = signed(stored.facts, draft, play)
            while crises.run_to_crisis(game):
                assert stored.is_stored(f"2/story/{play.path}")
                story = stored.part(f"2/story/{play.path}")
                assert story["crisis"] and story["day"] == game.decision.situation["hours"] // 24
                play = play.then(chance.choice(RESPONSES))
                game.choose(play.orders[-1])
            story, decided = stored.part(f"2/story/{play.path}"), decided + len(play.orders)
            assert len(play.orders) <= 3 and stored.is_stored(f"2/debrief/flexible/{play.path}")
            assert (story["ending"]["kind"], story["day"]) == (
                game.outcomes["ending"],
                int(game.outcomes["days_survived"]),
            )
            assert len(story["attacks"]) == game.outcomes["violations_5"]
    assert decided >= 20


@pytest.mark.long
def test_the_numbers_of_a_stored_debrief_equal_those_of_the_library(stored):
    seed = precomputed.stakes()[0]
    regime = next(iter(stored.facts.signable(seed, False))).regime
    play = stored.facts.finished(Play(seed, 1, regime))
    found = measures(regime, stored.facts.runs, SEMANTICS)
    for section in stored.part(f"2/debrief/flexible/{play.path}")["sections"][2:]:
        [row] = [row for row in section["rows"] if row["mine"]]
        for cell, name in zip(row["cells"], ("survival", "war_risk", "cost"), strict=True):
            assert (cell["value"], cell["margin"]) == pytest.approx(
                (found[name].value, 1.96 * found[name].error), abs=1e-4
            )


def test_a_debrief_names_the_assumed_effects_of_the_terms_on_its_table(stored):
    seed = precomputed.stakes()[0]
    regime = next(iter(stored.facts.signable(seed, False))).regime
    play = stored.facts.finished(Play(seed, 1, regime))
    note = stored.part(f"2/debrief/flexible/{play.path}")["note"]
    assert "By assumption, phased sanctions relief" in note
    assert "settlement" not in note


@pytest.mark.long
def test_the_export_is_complete_without_simulating_and_below_half_a_megabyte_per_seed(stored, monkeypatch):
    for name in ("measures", "failures", "guarantee_rounds", "order_effects.Replays", "_first_game"):
        monkeypatch.setattr(f"ceasefire.game.exercise.facts.{name}", None)
    export = precomputed.exported()

    def unpacked(place):
        value = export["values"][place]
        if isinstance(value, dict):
            return {key: unpacked(item) for key, item in value.items()}
        return [*map(unpacked, value)] if isinstance(value, list) else value

    for path in random.Random(1).sample([*export["parts"]], 40):
        assert unpacked(export["parts"][path]) == stored.part(path)
    size = len(json.dumps(export, ensure_ascii=False, separators=(",", ":")).encode())
    exported_seeds = {*export["stakes"], precomputed.firm_seed()}
    assert size < 0.5e6 * len(exported_seeds)


@pytest.mark.parametrize(
    "path",
    [
        "2/",
        "2/draft/0000",
        "2/doctrine/0000",
        f"2/story/{SEED}/7/1201/12/-",
        f"2/story/{SEED}/1/1201/02/-",
        f"2/story/{SEED}/1/0000/12/-",
        f"2/debrief/flexible/{SEED}/1/1201/12/-",
        f"2/debrief/firm/{SEED}/1/1201/12/2",
    ],
)
def test_a_path_that_no_play_reaches_is_refused(stored, path):
    with pytest.raises(BadInput):
        stored.part(path)


def has_decisive_order(facts, play):
    """Return whether one changed order changes whether a cease-fire lasts, by its stored branches."""
    endings = set()
    while "crisis" in facts.situation(play):
        endings |= {facts.situation(facts.finished(play.then(order)))["ending"][0] for order in RESPONSES}
        play = play.then(play.regime.doctrine.major)
    return "survived" in endings and len(endings) > 1


@pytest.mark.slow
def test_each_draft_has_six_cease_fires_of_which_three_are_picked_for_a_decisive_order(stored):
    facts, by_chance = stored.facts, []
    for seed in precomputed.stakes():
        for draft in facts.signable(seed, False):
            plays = [Play(seed, number, draft.regime) for number in CEASEFIRES]
            picked = [play for play in plays if facts.pick(play).is_decisive]
            assert len({*map(facts.replication, plays)}) == 6 and len(picked) == 3
            assert all("crisis" in facts.situation(play) for play in plays)
            assert all(has_decisive_order(facts, play) for play in picked)
            by_chance += [has_decisive_order(facts, play) for play in plays if play not in picked]
            for play in plays[:2]:
                orders = stored.part(f"2/debrief/flexible/{facts.finished(play).path}")["sections"][0]
                assert ("without looking at its ending" in orders["text"][1]) == (play not in picked)
    assert 0 < sum(by_chance) < len(by_chance) / 3


@pytest.mark.slow
def test_a_lone_player_gets_a_decisive_cease_fire_under_every_stored_treaty(stored):
    assert [*map(precomputed.lone_ceasefire, (8, 7, 1000, 1001))] == [6, 5, 2, 1]
    for seed, firm in OFFERED:
        for draft in stored.facts.signable(seed, firm):
            assert has_decisive_order(
                stored.facts, Play(seed, precomputed.lone_ceasefire(seed), draft.regime)
            )


def test_only_the_odd_tables_of_a_class_can_agree_on_troops_and_half_have_a_decisive_order(stored):
    by_table = dict(zip(CEASEFIRES, 3 * precomputed.stored_seeds()[SEMANTICS]["tables"], strict=True))
    for table, seed in by_table.items():
        deployments = {draft.treaty.deployment for draft in stored.facts.signable(seed, False)}
        assert deployments and (deployments != {"none"}) == (table % 2 == 1)
    assert sum(seeks_decisive(seed, table) for table, seed in by_table.items()) == 3


def test_the_stored_numbers_support_the_answer_key(stored):
    def mean_survival(issue, option):
        drafts = [draft for draft in DRAFTS if draft.terms[issue] == option]
        return fmean(stored.facts.measures(draft.regime)["survival"].value for draft in drafts)

    means = {
        key: {term.name: mean_survival(key, term.name) for term in issue.options}
        for key, issue in DRAFT_ISSUES.items()
    }
    gaps = {key: max(each.values()) - min(each.values()) for key, each in means.items()}
    assert max(gaps, key=gaps.get) == "guarantee"
    for key, best in {
        "guarantee": "force",
        "sanctions": "phased",
        "line": "current",
        "army": "uncapped",
    }.items():
        assert max(means[key], key=means[key].get) == best


def test_saved_talks_keep_their_cease_fire():
    assert TalksGame.load(TalksGame(8, ceasefire=6).record()).ceasefire == 6
    assert "ceasefire" not in TalksGame(8).record() and TalksGame.load(TalksGame(8).record()).ceasefire == 1
    with pytest.raises(BadInput):
        TalksGame(8, ceasefire=7)


def test_a_debrief_names_a_day_exactly_if_a_replayed_order_changes_whether_the_cease_fire_lasts(stored):
    facts, kinds = stored.facts, set()
    for draft in facts.signable(SEED, False):
        for play in facts.branches(Play(SEED, 6, draft.regime)):
            if "ending" in facts.situation(play):
                section = replayed_orders(facts, play)
                fates = {row["cells"][0]["text"].startswith(LASTS) for row in section["rows"]}
                kinds.add((len(fates), " on day " in section["title"]))
    assert (2, True) in kinds and kinds <= {(1, False), (2, True)}


def test_the_first_table_of_a_debrief_has_the_odds_that_each_order_showed_in_its_crisis(stored):
    for draft in {each.guarantee: each for each in stored.facts.signable(SEED, False)}.values():
        start = Play(SEED, 2, draft.regime)
        options = stored.part(f"2/story/{start.path}")["crisis"]["options"]
        odds = {each["label"].lower(): [effect["value"] for effect in each["effects"]] for each in options}
        table = stored.part(f"2/debrief/flexible/{stored.facts.finished(start).path}")["sections"][0]
        assert table["rows"] and table["heads"][-1].startswith("Risk of direct war")
        for row in table["rows"]:
            assert [each["text"] for each in row["cells"][1:]] == odds[row["label"].partition(": ")[2]]


@pytest.mark.slow
def test_a_firm_russia_is_offered_with_a_deal_and_otherwise_comes_with_a_warning(stored):
    offered, other = (stored.part(f"2/talks/firm/{seed}") for seed in (precomputed.firm_seed(), SEED))
    assert offered["zone"]["drafts"] and not offered["warning"]
    assert not other["zone"]["drafts"] and "no deal exists" in other["warning"]


def test_russia_believes_less_after_a_broken_promise_than_after_a_kept_one(stored):
    def belief(order, gauge):
        stories = [stored.part(f"2/story/{SEED}/{number}/1201/12/{order}") for number in CEASEFIRES]
        return sum(each["belief"]["gauges"][gauge]["share"] for each in stories)

    response, force = 0, 1
    assert belief(0, response) < belief(1, response) <= belief(2, response)
    assert max(belief(0, force), belief(1, force)) < belief(2, force)


def notes_on_a_promise_of_support(exercise, seed):
    """Return the note on Russia's belief after each first order, and the debrief's note on bluffs."""
    beliefs = [exercise.part(f"2/story/{seed}/1/0222/11/{order}")["belief"]["note"] for order in range(3)]
    draft = next(each for each in DRAFTS if draft_digits(each) == "02221")
    play = exercise.facts.finished(Play(seed, 1, draft.regime))
    sections = exercise.part(f"2/debrief/flexible/{play.path}")["sections"]
    return beliefs, next(each["note"] for each in sections if each["key"] == "habits")


def test_more_expected_force_is_called_a_limit_after_a_broken_promise_in_version_11(released):
    beliefs, bluffs = notes_on_a_promise_of_support(released, seed=8)
    assert [BROKEN_PROMISE in note for note in beliefs] == [True, False, False] and BROKEN_PROMISE in bluffs


def test_a_broken_promise_raises_no_expectation_of_force_in_the_current_version(stored):
    beliefs, bluffs = notes_on_a_promise_of_support(stored, seed=SEED)
    assert not any(BROKEN_PROMISE in note for note in [*beliefs, bluffs])
    assert "The share rose" not in beliefs[0] and "The share rose" in beliefs[2]


@pytest.mark.parametrize(("version", "hours"), [(12, 18), (13, 18), (14, 36), (15, 36)])
def test_the_notes_describe_the_model_version_of_their_game(version, hours):
    exercise = Exercise(precomputed.stored_facts(model_version=version), model_version=version)
    starts = [Play(8, 2, draft.regime) for draft in exercise.facts.signable(8, False)]
    play = exercise.facts.finished(starts[0])
    assert f"arrive in {hours} hours" in exercise.part(f"2/debrief/flexible/{play.path}")["note"]
    assert ("too small to clash" in order_caveat(exercise.facts, "decline")) == (version < 13)
    plays = [start.then(order) for start in starts for order in RESPONSES]
    beliefs = " ".join(exercise.part(f"2/story/{each.path}")["belief"]["note"] for each in plays)
    assert ("memory fades" in beliefs, "does not fade" in beliefs) == (version < 14, version >= 14)


def test_the_cards_rank_the_options_by_the_gains_of_their_party(stored):
    russia, ukraine = (
        {row[0]: row[2:] for row in card["ranking"]}
        for card in stored.part(f"2/cards/flexible/{SEED}")["cards"][:2]
    )
    assert ukraine["Guarantee"] == ["Force", "Support", "Stay out"]
    _, gains = stored.facts.rounds(SEED, False)[0]
    by_guarantee = dict(zip(ukraine["Guarantee"], gains[:, RUSSIA].reshape(-1, 3).mean(axis=0), strict=True))
    assert russia["Guarantee"] == sorted(by_guarantee, key=by_guarantee.get, reverse=True)
    assert russia["Front line"] == ukraine["Front line"][::-1]


class Invented(Facts):
    """Facts in which each step of the promise and of the conduct adds to survival, with a margin of 2 points."""

    def __init__(self, by_promise, by_conduct):
        super().__init__({})
        self.by_promise, self.by_conduct = by_promise, by_conduct

    def measures(self, regime, baseline=None):
        def survival(each):
            promise, conduct = map(
                RESPONSES.index, (each.doctrine.major, each.conduct or each.doctrine.major)
            )
            return 0.4 + self.by_promise * promise + self.by_conduct * conduct

        value = survival(regime) - (survival(baseline) if baseline else 0)
        return {"survival": Figure(value, 0.02), "war_risk": Figure(0, 0), "cost": Figure(0, 0)}


@pytest.mark.parametrize(
    ("by_promise", "by_conduct", "bluff", "more", "guarantee"),
    [
        (0.1, 0.1, "still pays in this model", "less than promising it", "could not be agreed"),
        (0.0, 0.1, "less than a kept promise", "helps the cease-fire last", "could not be agreed"),
        (
            0.0,
            0.0,
            "cannot tell whether this bluff lowers survival",
            "does not clearly help",
            "clearly lasts longest",
        ),
        (
            -0.1,
            0.0,
            "cannot tell whether this bluff lowers survival",
            "does not clearly help",
            "longest with no guarantee",
        ),
    ],
)
def test_the_numbers_select_the_lessons(by_promise, by_conduct, bluff, more, guarantee):
    facts, draft = Invented(by_promise, by_conduct), Draft(TREATIES[-1], "support")
    first, second = lessons.conduct_lessons(facts, draft, Play(1, 1, draft.regime, ("force", "decline")))
    assert first.title.endswith(bluff) and "you stayed out" in first.text
    assert second.title.endswith(more) and "you used force" in second.text
    assert lessons.guarantee_lesson(facts, draft, {draft: [1]}).title.endswith(guarantee)
    treaty = lessons.treaty_lesson(facts, draft, {draft: [1], draft.with_term("guarantee", "force"): [2, 3]})
    assert treaty.title.startswith("A more durable") == (by_promise + by_conduct > 0)
    assert "force (only in rounds 2 and 3)." in treaty.text or by_promise + by_conduct <= 0


@pytest.mark.slow
def test_the_treaty_lesson_names_the_safest_treaty_that_lasts_about_as_often():
    facts, titles = Facts(precomputed.stored_facts()), set()

    def level(draft, name):
        return facts.measures(draft.regime)[name].value

    for seed in precomputed.stakes():
        signable = facts.signable(seed, False)
        for own in signable:
            title, text = lessons.treaty_lesson(facts, own, signable)
            titles.add(title)
            similar = [
                x for x in signable if x != own and level(x, "survival") >= level(own, "survival") - 0.03
            ]
            named = [x for x in signable if f": {with_rounds(x.words, signable[x])}." in text]
            assert set(named) <= set(similar)
            if "the safest was" in text:
                safest = next(
                    x for x in named if f"the safest was: {with_rounds(x.words, signable[x])}." in text
                )
                assert level(safest, "war_risk") < level(own, "war_risk")
            least_risk = min((level(x, "war_risk") for x in similar), default=1.0)
            if level(own, "war_risk") - least_risk >= 0.01:
                assert min(level(x, "war_risk") for x in named) <= least_risk + 0.001
            elif least_risk >= level(own, "war_risk"):
                assert "safer" not in title
    assert len(titles) > 1


@pytest.mark.slow
def test_a_debrief_does_not_depend_on_those_that_came_before_it():
    known = precomputed.stored_facts()
    exercise = Exercise(known)
    paths = [path for path in exercise.paths(precomputed.stakes()[0], "flexible") if "/debrief/" in path]
    chosen = paths[:: len(paths) // 100]
    in_a_row = [exercise.part(path) for path in chosen]
    assert in_a_row == [Exercise(known).part(path) for path in chosen]


@pytest.mark.slow
@pytest.mark.parametrize("version", ["", "2/"])
def test_the_draft_that_failed_talks_recommend_is_accepted_in_the_rounds_that_they_name(version):
    exercise = Exercise(precomputed.stored_facts())
    drafts = DRAFTS if version else TREATIES
    for seed in precomputed.stakes():
        talks = exercise.part(f"{version}talks/flexible/{seed}")
        if not talks["zone"]["drafts"]:
            continue
        [text] = talks["no_deal"]["text"]
        [draft] = (each for each in drafts if re.search(rf": {each.words}( \(.*)?\.$", text))
        named = re.findall(r"\d", text.partition("(only in")[2]) or "1234"
        replies = [each["replies"][draft_digits(draft)] for each in talks["rounds"]]
        assert [*named] == [str(k) for k, reply in enumerate(replies, 1) if reply["agreed"]]
