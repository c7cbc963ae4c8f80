"""The words of the exercise, which are inferred from stored numbers, agree with its simulated cease-fires."""

from __future__ import annotations

import random
import re
from collections import Counter
from functools import lru_cache
from itertools import batched
from typing import NamedTuple

import numpy as np
import pytest

from agents.reasoning.belief_view import expected_answer
from agents.reasoning.beliefs import OWN
from analysis.one_run.history import EXPANDED_ATTACK, History
from ceasefire.game.crises import LEARNING_DAYS, MOST_CRISES
from ceasefire.game.exercise import precomputed
from ceasefire.game.exercise.comparisons import LASTS
from ceasefire.game.exercise.debrief import orders_section
from ceasefire.game.exercise.expectations import REASONS
from ceasefire.game.exercise.facts import Facts, Play, draft_digits, responses_of
from ceasefire.game.exercise.story import ORDERS_GIVEN, story
from ceasefire.game.guarantees import DRAFTS
from ceasefire.game.order_effects import CEASEFIRES, seeks_decisive
from ceasefire.game.orders import is_crisis
from ceasefire.game.seated_run import SeatedRun
from ceasefire.game.treaties import RESPONSES
from environment.data import tables
from environment.log import RUSSIA, STANCES, Event, Reason, Row, record
from environment.parties import MAJOR
from environment.rules.draws import DAY, HOUR
from experiments.uncertainty.parameter_sets import replication_scenario
from experiments.versioning.identity import SEMANTICS

pytestmark = pytest.mark.slow

TIER = 2
"""The index of the player's tier."""
VIOLENCE = [Event.VIOLATION_BEGINS, Event.VIOLATION_ESCALATES, Event.VIOLATION_ENDS, Event.HALTED]
ENDING = [Event.EXCHANGE, Event.STRATEGIC_REVIEW, Event.ENDING]


@lru_cache
def stored(version):
    return Facts(precomputed.stored_facts(model_version=version), model_version=version)


@lru_cache(maxsize=1)
def started(regime, seed, replication, version):
    scenario = replication_scenario(regime.scenario(version), seed, replication)
    run = SeatedRun(scenario, seed, replication, ["usa"])
    return run, run.save()


@lru_cache(maxsize=10_000)
def event_of(row):
    return record(Row._make(row))


class Reading(NamedTuple):
    """What Russia expects at some time, and what it has seen by then."""

    expects: tuple[float, float]
    doubts_us: bool
    timely: float
    timely_at_tier: float
    fighting_seen: tuple[float, float]
    place: int

    @classmethod
    def of(cls, run, time, place):
        russia, stance = run.leaders[RUSSIA], run.look()[-1]
        return cls(
            expected_answer(russia, TIER, True, time / HOUR, stance),
            STANCES[stance] == "disengaged",
            float(run.record["t_partners_came"]),
            float(russia["came"][OWN, TIER]),
            (float(russia["force_seen"][MAJOR, TIER]), float(russia["responses_seen"][MAJOR, TIER])),
            place,
        )


class Replay:
    """A play's run up to its next crisis or its ending, with readings at its last order and a week later."""

    def __init__(self, facts, play):
        self.run, start = started(play.regime, play.seed, facts.replication(play), facts.model_version)
        self.calls, self._orders = [], play.orders
        self.run.restore(start)
        self.run.advance(self._decide)
        if play.orders:
            self._read_after()
        if self.run.record["ending"] < 0 and len(self.calls) == len(play.orders):
            self.run.advance(self._decide)

    def _decide(self, question):
        if not is_crisis(question) or len(self.calls) == MOST_CRISES:
            return None
        self.calls.append(question)
        if len(self.calls) == len(self._orders):
            self.before = Reading.of(self.run, question.time, question.place)
        if len(self.calls) >= len(self._orders):
            self.run.pause()
        return dict(enumerate(self._orders, 1)).get(len(self.calls))

    def _read_after(self):
        run, ordered = self.run, self.calls[-1].time
        time = ordered + LEARNING_DAYS * DAY
        if run.record["ending"] < 0 and (run.advance(self._decide, time + 1) or run.record["ending"] >= 0):
            time = int(run.record["now"])
        self.after = Reading.of(run, time, len(run.rows))
        self.saw_broken = run.leaders[RUSSIA]["discredited_at"] >= ordered / HOUR
        self.saw_forces = run.leaders[RUSSIA]["responses_since"][MAJOR, TIER] >= ordered / HOUR

    def history(self, rows):
        rows = rows[np.isin(rows["event"], VIOLENCE + ENDING)]
        return History(map(event_of, rows.tolist()), self.run.scenario.world)

    def reported_attack(self, number):
        """Return the major attack that is under way where and when a crisis reports one, or None."""
        call = self.calls[number]
        rows = self.run.rows[: call.place]
        rows = rows[rows["sector"] == call.seen["sector"]]
        found = self.history(rows).under_way.get(("Russia", tables.sectors()[call.seen["sector"]].name))
        return found if found and found.level == EXPANDED_ATTACK else None


def check_gauges(shown, replay, play):
    """Check that every reason holds in the run, and that every gauge which moves has one; return the reasons."""
    before, after = replay.before, replay.after
    rows = replay.run.rows[before.place : after.place]
    came = after.timely > before.timely or after.timely_at_tier > before.timely_at_tier
    failed = ((rows["event"] == Event.RESPONSE_FAILED) & (rows["tier"] > 1)).any()
    promise, order = play.regime.doctrine.major, play.orders[-1]
    fought, responses = after.fighting_seen
    holds = {
        "standing_lost": after.doubts_us,
        "standing_regained": before.doubts_us and not after.doubts_us,
        "came": came,
        "came_otherwise": came and order == "decline",
        "war": (rows["event"] == Event.WAR_ANSWERED).any(),
        "support_counts": (promise, order) == ("force", "support"),
        "fell_short": replay.saw_broken or failed,
        "waits": order == "decline" != promise,
        "late": failed,
        "more_force": replay.saw_forces and fought > 0,
        "less_force": replay.saw_forces and fought < responses,
        "force_withheld": (replay.saw_broken or replay.saw_forces) and promise == "force" != order,
        "uncapped": replay.saw_broken,
        "unmoved": np.allclose(before.expects, after.expects, rtol=0, atol=0.02),
    }
    reasons = [name for name, words in REASONS.items() if words in shown["note"]]
    assert reasons and all(holds[name] for name in reasons), (reasons, holds)
    ups = ({"came", "came_otherwise", "standing_regained"}, {"more_force", "uncapped", "standing_regained"})
    downs = ({"fell_short", "late", "standing_lost"}, {"less_force", "force_withheld", "standing_lost"})
    for gauge, old, new, up, down in zip(
        shown["gauges"], before.expects, after.expects, ups, downs, strict=True
    ):
        assert gauge["share"] == round(new, 2)
        if gauge["value"].startswith("Up"):
            assert new > old and up & {*reasons} and not down & {*reasons}
        elif gauge["value"].startswith("Down"):
            assert new < old and down & {*reasons} and not up & {*reasons}
        else:
            assert abs(new - old) < 0.02 and (up | down) & {*reasons} <= {"standing_lost"}
    return reasons


def check_crisis(shown, replay):
    """Check that a crisis claims no more than the monitors report, and gives the partners' true reason."""
    call, text = replay.calls[-1], " ".join(shown["crisis"]["text"])
    attacks = [
        each
        for each in replay.history(replay.run.rows[: call.place]).violations
        if each.level == EXPANDED_ATTACK
    ]
    is_real = replay.reported_attack(-1) is not None
    assert len(shown["attacks"]) == len(attacks) - is_real
    assert shown["tally"].startswith(f"{len(attacks) - is_real or 'no'} other")
    assert "collapses" not in text or "If they are right" in text
    if "too weak for them to act" in text:
        rows = replay.run.rows[: call.place]
        case = replay.run.rows[call.place - 1 :]["case"][0]
        choices = rows[(rows["event"] == Event.OPTION_CHOSEN) & (rows["case"] == case) & (rows["tier"] == 2)]
        assert choices["z"][-1] == Reason.WEAK_EVIDENCE
    return ["real attack" if is_real else "false alarm"]


def check_ending(shown, replay, play):
    """Check that an ending names what the log gives as its cause."""
    history, text = replay.history(replay.run.rows), shown["ending"]["text"]
    assert shown["ending"]["kind"] == history.ending
    assert ("becomes a direct war" in text) == bool(replay.run.record["t_war_after"])
    assert history.ending != "survived" or "cease-fire ended" not in shown["aftermath"]
    if history.ending == "abrogation":
        assert text.startswith(history.renouncer)
    if history.ending not in ("collapse", "direct_war"):
        return [history.ending]
    fatal, reported = history.fatal, replay.reported_attack(-1)
    is_same = reported is not None and (fatal.sector, fatal.steps[-1]) == (
        reported.sector,
        reported.steps[-1],
    )
    if history.ending == "direct_war":
        goes_on = reported is not None and any(
            each.steps == reported.steps for each in history.under_way.values()
        )
        assert fatal.side == "Russia" and "exchanged fire" in text
        assert ("While the attack went on" in text) == goes_on
        assert "another" not in text or not is_same
    else:
        assert f"began on day {int(fatal.steps[-1][0] // 24)}" in text and fatal.level == EXPANDED_ATTACK
        assert (f"in the {fatal.sector} sector" in text) == is_same != ("separate" in text)
        is_later = fatal.steps[-1][0] > replay.calls[-1].time / HOUR
        assert is_later or not ("come before you" in text or "no new call" in text)
        assert "at most" not in text or len(play.orders) == MOST_CRISES
    return [f"{history.ending} in {'the same' if is_same else 'another'} violation"]


def check_debrief(section, replay, play):
    """Check that the debrief credits the player with the orders given, and says one thing about decisive ones."""
    deeds, picked, *_ = section["text"]
    days = [str(call.time // DAY) for call in replay.calls]
    for order in RESPONSES:
        told = re.findall(r"day (\d+)", "".join(re.findall(rf"{ORDERS_GIVEN[order]} on [^.]*", deeds)))
        assert told == [day for day, given in zip(days, play.orders, strict=True) if given == order]
    own_rows = [row["label"] for row in section["rows"] if row["mine"]]
    assert [re.findall(r"\d+", label)[0] for label in own_rows] == days
    false_alarms = [day for number, day in enumerate(days) if replay.reported_attack(number) is None]
    assert re.findall(r"day (\d+)", deeds.partition("No major attack")[2]) == false_alarms
    mattered = len({row["cells"][0]["text"].startswith(LASTS) for row in section["rows"]}) > 1
    assert section["title"].startswith("Your choice" if mattered else "No single order")
    assert mattered or "can decide" not in picked
    return ["decisive order missed"] if "another course" in picked else []


def checked(facts, starts):
    """Check every screen to which some cease-fires can lead, and count the kinds of statement."""
    kinds = Counter()
    for play in (play for start in starts for play in facts.branches(start)):
        shown, replay = story(facts, play), Replay(facts, play)
        try:
            if play.orders:
                kinds.update(check_gauges(shown["belief"], replay, play))
                is_false = replay.reported_attack(len(play.orders) - 1) is None
                assert ("No major attack was in fact under way" in shown["aftermath"]) == is_false
            if shown["crisis"]:
                kinds.update(check_crisis(shown, replay))
            else:
                kinds.update(check_ending(shown, replay, play))
                kinds.update(check_debrief(orders_section(facts, play), replay, play))
        except AssertionError as error:
            error.add_note(f"{play.path} under model version {facts.model_version}: {shown}")
            raise
    return kinds


def stored_starts(facts):
    for name in [name for name in facts.known if name.startswith("pick ")]:
        seed, number, treaty, doctrine = name.removeprefix("pick ").split("/")
        yield Play(int(seed), int(number), regime_of(treaty, doctrine))


def regime_of(treaty, doctrine):
    guarantee = responses_of(doctrine)[-1]
    return next(x for x in DRAFTS if draft_digits(x.treaty) == treaty and x.guarantee == guarantee).regime


def other_starts(facts, count):
    """Yield cease-fires of random seeds under the stored treaties, of the kind that needs no long search."""
    chance, regimes = random.Random(1), [start.regime for start in stored_starts(facts)]
    for _ in range(count):
        seed = chance.randrange(10_000, 2**32)
        number = chance.choice([each for each in CEASEFIRES if not seeks_decisive(seed, each)])
        yield Play(seed, number, chance.choice(regimes))


@pytest.mark.parametrize(
    ("version", "path", "kinds"),
    [
        (11, "27/3/2201/12", {"force_withheld"}),
        (13, "235/5/1201/12", {"standing_lost"}),
        (13, "21/4/0222/11", {"war", "abrogation"}),
        (13, "7/6/0210/00", {"collapse in another violation"}),
        (13, "235/1/0212/00", {"decisive order missed"}),
        (14, "21/4/0222/11", {"came_otherwise", "war"}),
        (14, "235/4/1200/12", {"collapse in another violation"}),
        (14, "1181/1/1202/12", {"false alarm", "late", "direct_war in the same violation"}),
    ],
)
def test_cease_fires_that_are_hard_to_tell_are_told_truthfully(version, path, kinds):
    seed, number, *regime = path.split("/")
    facts, start = stored(version), Play(int(seed), int(number), regime_of(*regime))
    assert kinds <= {*checked(facts, [start])}
    picks = {name: pick for name, pick in facts.known.items() if name.startswith("pick ")}
    for play in list(facts.branches(start))[:5]:
        assert Facts(dict(picks), model_version=version).situation(play) == facts.situation(play)


@pytest.mark.long
@pytest.mark.parametrize("version", precomputed.stored_seeds())
def test_every_stored_screen_agrees_with_its_run(version):
    kinds = checked(stored(version), [*stored_starts(stored(version))])
    assert {"came", "fell_short", "more_force", "force_withheld", "false alarm", "abrogation"} <= {*kinds}


@pytest.mark.parametrize("count", [3, pytest.param(150, marks=pytest.mark.long)])
def test_the_screens_of_other_seeds_agree_with_their_runs(count):
    facts = Facts(precomputed.stored_facts())
    assert checked(facts, [*other_starts(facts, count)])["real attack"]


def test_a_cease_fire_that_is_picked_for_a_decisive_order_has_only_real_attacks_if_promises_are_kept():
    facts = stored(SEMANTICS)
    decisive = [start for start in stored_starts(facts) if facts.pick(start).is_decisive]
    assert len(decisive) > 50
    for start in decisive:
        assert not any(facts.is_false_alarm(crisis) for crisis, _ in facts.finished(start).crises), start.path


def test_a_replay_names_the_later_order_that_turns_staying_out_into_direct_war():
    facts = stored(14)
    play = facts.finished(Play(1181, 1, regime_of("1202", "12")))
    named = 0
    for (crisis, _), rows in zip(play.crises, batched(orders_section(facts, play)["rows"], 3), strict=True):
        for order, row in zip(RESPONSES, rows, strict=True):
            replay = facts.finished(crisis.then(order))
            ending = facts.situation(replay)["ending"][0]
            deciding_days = [
                facts.situation(later)["day"]
                for later, _ in replay.crises[len(crisis.orders) + 1 :]
                if any(
                    facts.situation(facts.finished(later.then(x)))["ending"][0] != ending for x in RESPONSES
                )
            ]
            told = re.findall(r"later order: force on day (\d+)", row["cells"][0]["text"])
            assert told == [str(day) for day in deciding_days[-1:]]
            named += len(told)
    assert named


def test_a_gauge_starts_where_the_last_ended_or_says_how_it_moved():
    facts, moved = stored(SEMANTICS), Counter()
    for start in list(stored_starts(facts))[::10]:
        for play in (each for each in facts.branches(start) if len(each.orders) > 1):
            ended = story(facts, play.before)["belief"]["gauges"][0]["share"]
            starts = facts.situation(play.before)["belief"][0]
            says_so = (
                f"the chance went from {ended:.0%} to {starts:.0%}" in story(facts, play)["belief"]["note"]
            )
            assert says_so == (ended != starts), play.path
            moved[says_so] += 1
    assert moved[True]
