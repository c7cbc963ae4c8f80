"""The dashboard's cards and tiles, the replay and a seat's news give one account of random runs: that of the engine."""

from __future__ import annotations

import random
import re
from collections import Counter

import pytest

from agents.doing import Snapshot
from analysis.wording.places import at
from ceasefire.game.core import Game
from ceasefire.page.dashboard import pictures
from ceasefire.page.dashboard.ending import explain_ending
from ceasefire.page.dashboard.tiles import state_tiles
from ceasefire.page.replay.playback import Playback
from ceasefire.page.replay.rows import rounded_hour
from ceasefire.page.tools.seat_screens import ending_screen, summary
from environment.data import tables
from environment.engine.compiled_scenario import SIDES
from environment.frameworks import framework as frameworks
from environment.log import FIRST_STATE, Event, record
from environment.model import CeasefireModel
from environment.parties import FORCE, SUPPORT
from environment.rules.draws import HOUR
from environment.state import ATTACK, WAITING
from experiments.settings.scenario import listed_frameworks, partner_tiers, resolve

CALLS = Event.TIER_OPENED, Event.TIER_CALLED_AGAIN
TILES = {"sends forces": "force", "supports": "support", "declines": "decline", "blocked": "blocked"}
CARDS = {
    "force": "sends? combat",
    "support": "supports? without",
    "decline": "declines?",
    "blocked": "(?:is|are) blocked",
}
NAMES = [state.name for state in tables.states()]


def random_settings(framework: str, dice: random.Random) -> dict:
    """Return the arguments of a short run with frequent attacks."""
    settings = {
        "framework": framework,
        "seed": dice.randrange(10**6),
        "days": dice.choice([20, 40]),
        "violator": dice.choice(["marginally", "strongly"]),
        "choice.precision_russia": dice.choice([0.0, 0.02, 0.3]),
        "endings.collapse_hours": dice.choice([20, 80, 120]),
        "opportunities.russia_per_day": dice.choice([0.035, 0.07]),
        "endings.review_days": dice.choice([10, 30]),
        "war.per_exchange": dice.choice([0.01, 1.0]),
    }
    if framework not in listed_frameworks():  # only earlier model versions have it
        settings["model_version"] = 13
    if partner_tiers(resolve(framework).framework):
        settings["reliability"] = dice.choice([0.2, 0.41, 0.8])
        settings["state.FRA.withdrawal_day"] = dice.randrange(1, 40)
    return settings


def play(settings: dict, dice: random.Random) -> tuple[Game, list[bool]]:
    """Play the built-in agent's choices in a random seat, and return the game and which of them the player made."""
    has_partners = partner_tiers(resolve(settings["framework"]).framework)
    seat = dice.choice(["russia", "ukraine", *(["coalition", "DEU"] if has_partners else [])])
    game, is_own = Game(seat, standing_orders=True, **settings), []
    while game.decision:
        is_own.append(dice.random() < 0.5)
        game.choose(game.course.asked[-1].default) if is_own[-1] else game.delegate()
    return game, is_own


def true_statuses(model: CeasefireModel, slot: int, k: int) -> dict[str, str]:
    """Return what each partner does at a tier, from the forces that the engine has sent and the logged refusals."""
    state, world = model.live.state, model.world
    if not state["c_serial"][slot] or state["c_status"][slot, k] == WAITING:
        return {}
    call = Event.OPTION_CHOSEN, state["c_serial"][slot], k + 1
    chosen = {row.actor - FIRST_STATE: row.x for row in model.log if (row.event, row.case, row.tier) == call}
    return {
        NAMES[i]: {FORCE: "force", SUPPORT: "support"}.get(state["sent"][slot, k, i])
        or ("decline" if chosen.get(i) == 0 else "blocked")
        for i in world.tiers.called[slot // (world.sectors + 1)][k]
        if i != world.ukraine_state and state["members"][i]["takes_part"]
    }


def counted_on(card: str) -> Counter:
    """Return how many states a card says to have each status."""
    counts = Counter()
    for status, verb in CARDS.items():
        counts[status] += sum(map(int, re.findall(rf"(\d+) {verb}", card)))
        counts[status] += len(re.findall(rf"United \w+ {verb}", card))
    return +counts


def on_tiles(model: CeasefireModel) -> dict[str, str]:
    """Return the status on the tile of each state that has been called."""
    html = state_tiles(model, Snapshot(model), model.time)
    tiles = re.findall(
        r'<span>([^<*]+)\*?</span> <(?:b|span class="blocked")>(.*?)(?: ✓| at tier .)?</', html
    )
    return {name: TILES[words] for name, words in tiles if words != "not asked"}


def replay_hour(hour: float) -> float:
    """Return an exact hour as the replay has it, which reads the log's hours with 6 decimals."""
    return rounded_hour(round(hour, 6))


def check_dashboard(model: CeasefireModel, captions: list[dict], seen: Counter) -> None:
    """Check the cards and the tiles against the engine's state, and the replay's caption of any call at this time."""
    html, state, world = pictures.tiers(model), model.live.state, model.world
    head = re.search(r'class="quiet">(.*?)</p>', html)[1]
    sector = next((k for k, each in enumerate(tables.sectors()) if at(each.name) in head), None)
    if sector is None:
        assert not state["c_serial"].any() or not world.tiers.size or model.outcomes()["abrogated_by"]
        assert not on_tiles(model)
        return
    side = SIDES.index(re.search("Russia|Ukraine", head)[0])
    slot, is_under_way = (
        side * (world.sectors + 1) + sector,
        state["v_level"][side * world.sectors + sector] > 0,
    )
    has_ended = " at hour " in head and "The case" not in head
    assert is_under_way == ("ago" in head), head
    seen["ended"] += has_ended
    seen["joined"] += "part of a case" in head
    strongest = {}
    for k, (css_class, card) in enumerate(re.findall(r'class="tier (\w*)".*?<p>(.*?)</p>', html, re.DOTALL)):
        statuses = true_statuses(model, slot, k)
        counts = Counter(statuses.values())
        assert counted_on(card) == counts, card
        assert (css_class == "blocked") == ("blocked" in counts), card
        assert not (has_ended and re.search("hours left|So far|Can be called|prepares", card)), card
        seen.update(set(counts))
        for name, status in statuses.items():
            strongest[name] = min(status, strongest.get(name, status), key=[*CARDS].index)
        called = list(world.tiers.called[side][k])
        if (share := re.search(r"So far, (\S+) of", card)) and state["members"]["takes_part"][called].all():
            percent = 100 * state["c_arrived"][slot, k] / sum(world.weight[i] for i in called)
            assert float(share[1].strip("%<>").replace("none", "0")) == pytest.approx(percent, abs=1)
            seen["share"] += bool(percent)
        if len(statuses) > 1 and state["c_opened_at"][slot, k] == model.now:
            [caption] = (each["text"] for each in captions if each["t"] == replay_hour(model.now / HOUR))
            told = re.search(
                rf"Tier {k + 1} is called (?:again )?{at(tables.sectors()[sector].name)}: (.*?)\.(?: |$)",
                caption,
            )[1]
            responding = counts["force"] + counts["support"]
            expected = (
                f"blocks {counts['blocked']} "
                if counts["blocked"]
                else f"{responding or 'none'} of {len(statuses)} "
            )
            assert expected in told, (told, card)
    assert on_tiles(model) == strongest


def check_war(model: CeasefireModel, seen: Counter) -> None:
    """Check that cards and tiles show the logged choices about the war, and nobody as blocked if help arrives."""
    cards = re.findall(r'class="tier .*?<p>(.*?)</p>', pictures.tiers(model), re.DOTALL)
    final, sent = [record(row) for row in model.log if row.time == model.now and row.case < 0], set()
    for answer in (event for event in final if event["event"] == "war_answered"):
        choices = [e for e in final if e["event"] == "option_chosen" and e["tier"] == answer["tier"]]
        counts = counted_on(cards[answer["tier"] - 1].partition("In the war:")[2])
        if counts["blocked"]:
            assert not answer["strength"] and counts.keys() <= {"blocked", "decline"}
        else:
            assert counts == Counter(choice["option"] for choice in choices)
            sent |= {choice["actor"] for choice in choices if choice["option"] != "decline"}
        seen["war"] += bool(choices)
    if any(event["event"] == "option_chosen" for event in final):
        assert {name for name, status in on_tiles(model).items() if status in ("force", "support")} == sent


def check_calls(game: Game, story: dict, seen: Counter) -> None:
    """Check that the replay shows every call with its tier and sector, and that the seat's news agree with it."""
    captions = {each["t"]: each["text"] for each in story["moments"]}
    in_rows = {
        (breach["sector"], note.hour, note.text[:6])
        for breach in story["breaches"]
        for row in breach["rows"]
        for note in row["notes"]
        if note.is_call
    }
    for event in (record(row) for row in game.rows if row.event in CALLS):
        hour, tier, again = (
            rounded_hour(event["t"]),
            event["tier"],
            "again " * (event["event"] != "tier_opened"),
        )
        assert f"Tier {tier} is called {again}{at(event['sector'])}: " in captions[hour]
        assert (event["sector"], hour, f"Tier {tier}") in in_rows
    for news in (each for decision in game.earlier_decisions for each in decision.events if each["sector"]):
        told = re.fullmatch(r"(?:At tier \d,|An earlier.*result:) (.*)\.", news["text"])
        if told and not re.search("before you|too weak|^the United States", told[1]):
            assert told[1] in captions[replay_hour(news["hours"])], news
            seen["news"] += 1
        if told := re.search(
            r"wait for tier \d is over: ([\d.]+)% .* and ([\d.]+)% is required", news["text"]
        ):
            assert float(told[1]) <= float(told[2]), news


def check_choices(game: Game, is_own: list[bool], screen: dict, seen: Counter) -> str:
    """Check that only the player's choices are called theirs, in a saved game too. Return the terminal's debrief."""
    assert [each["by"] == "You" for each in screen["decisions"]] == is_own
    described = " ".join(Game.describe(game.record()).split())
    assert [not by for by in re.findall("Chosen( by the model)?:", described)] == is_own
    debrief = " ".join(str(game.debrief(2, [1] if is_own else [])).split())
    assert debrief.count("your choice") == sum(is_own[:1])
    seen.update("own" if each else "delegated" for each in is_own)
    return debrief


def true_cause(model: CeasefireModel) -> str:
    """Return a pattern for what ended a cease-fire, from the engine's state."""
    outcomes, state = model.outcomes(), model.live.state
    if outcomes["ending"] == "abrogation":
        return f"{outcomes['abrogated_by']} (renounces|chose war)"
    if outcomes["ending"] == "direct_war":
        exchange = next(record(row) for row in reversed(model.log) if row.event == Event.EXCHANGE)
        return f"by Russia {at(exchange['sector'])}, the partners’ forces .* exchanged fire"
    began, slot = min(
        (state["v_reached"][k, ATTACK], k) for k, level in enumerate(state["v_level"]) if level == ATTACK
    )
    side, sector = divmod(slot, model.world.sectors)
    return f"{SIDES[side]}’s major attack {at(tables.sectors()[sector].name)} began on day {began // (24 * HOUR)} "


def check_run(framework: str, number: int, seen: Counter) -> None:
    dice = random.Random(f"{framework} {number}")
    settings = random_settings(framework, dice)
    game, is_own = play(settings, dice)
    model, rows = CeasefireModel(**settings), game.rows
    story = Playback(map(record, rows), model.world).as_json()
    check_calls(game, story, seen)
    ukraine = FIRST_STATE + model.world.ukraine_state
    calls = {row.time for row in rows if row.event == Event.OPTION_CHOSEN}
    arrivals = {row.time for row in rows if row.event == Event.RESPONSE_ARRIVED and row.actor != ukraine}
    halts = {row.time for row in rows if row.event == Event.HALTED and row.case > 0}
    stops = {t for times in (calls, arrivals, halts) for t in dice.sample(sorted(times), min(2, len(times)))}
    for time in sorted(stops - {rows[-1].time}):
        model.run_until(time / HOUR)
        check_dashboard(model, story["moments"], seen)
    model.run()
    assert model.log == rows
    if any(row.event == Event.WAR_ANSWERED for row in rows):
        check_war(model, seen)
    else:
        check_dashboard(model, story["moments"], seen)
    screen = ending_screen(game, summary(game))
    debrief = check_choices(game, is_own, screen, seen)
    seen[screen["kind"]] += 1
    if screen["kind"] != "survived":
        for text in (story["moments"][-1]["text"], explain_ending(model), screen["cause"], debrief):
            assert re.search(true_cause(model), text), text


def check_runs(framework: str, runs: int) -> Counter:
    seen = Counter()
    for number in range(runs):
        try:
            check_run(framework, number, seen)
        except AssertionError as error:
            error.add_note(f"in run {number} of {framework}")
            raise
    return +seen


@pytest.mark.slow
def test_a_few_random_runs_have_no_contradiction():
    seen = sum((check_runs(name, 5) for name in ("multi-tier", "collective-defence", "two-sided")), Counter())
    assert seen.keys() >= {*CARDS, "ended", "joined", "share", "news", "war", "own", "delegated", "collapse"}


@pytest.mark.long
@pytest.mark.parametrize("framework", frameworks.shipped())
def test_200_random_runs_of_every_framework_have_no_contradiction(framework):
    seen = check_runs(framework, 200)
    assert seen.keys() >= {"own", "delegated", "survived", "collapse", "abrogation"}
