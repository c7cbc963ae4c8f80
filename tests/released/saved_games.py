"""Save games, talks and web links with a release, and what that release does when it replays and continues them.

    cd CHECKOUT_OF_THE_RELEASE && python PATH/saved_games.py PATH/games/VERSION

Games that the folder already holds are kept and described too. `test_saved_games.py` compares the code with the result.
"""

from __future__ import annotations

import hashlib
import json
import sys
import tempfile
from pathlib import Path

EXPECTED = "expected.json"
BUSY = {"days": 60, "choice.precision_russia": 0.05}
ORDERS = {"standing_orders": True}
CRISIS = ORDERS | {"crisis": True}
FRAMEWORK = """
name = "two-days"
title = "One tier of the coalition within two days"
summary = "A warning and support within two days of any breach, if half of the coalition agrees."
binds = ["Russia"]

[tier_1]
name = "Support within two days"
trigger = "breach"
opens_hours = 0
deadline_hours = 48
expected_hours = 36
called = ["coalition"]
decision = "quorum"
quorum = 0.5
preparation = "pre-agreed"
required_strength = 0.3
measures.Russia = ["formal_warning", "intelligence_sharing", "military_support"]
"""
FILES = {"two-days.toml": FRAMEWORK, "case.toml": '[set]\nreliability = 0.9\nviolator = "strongly"\n'}
GAMES = {
    "russia": ("russia", "mixed", ORDERS | {"seed": 2}),
    "russia-attacks": ("russia", "last", ORDERS | {"seed": 3}),
    "russia-complies": ("russia", "first", ORDERS | {"seed": 4, "violator": "strongly"}),
    "russia-crisis": ("russia", "second", CRISIS | {"seed": 5}),
    "russia-every-decision": ("russia", "mixed", {"days": 20, "fixed_parameters": True}),
    "ukraine": ("ukraine", "mixed", ORDERS | {"seed": 6}),
    "ukraine-crisis": ("ukraine", "second", CRISIS | {"seed": 7, "fixed_parameters": True}),
    "coalition-crisis": ("coalition", "mixed", CRISIS | {"seed": 2**40}),
    "coalition-framework": ("coalition", "mixed", ORDERS | BUSY | {"framework": "two-days.toml"}),
    "usa-crisis": ("usa", "mixed", CRISIS | BUSY | {"fixed_parameters": True}),
    "usa-scenario": ("usa", "last", CRISIS | {"scenario": "case.toml", "days": 730, "seed": 9}),
    "germany": ("Germany", "mixed", ORDERS | {"framework": "multi-tier-europe", "reliability": 0.5}),
    "poland-crisis": ("POL", "mixed", CRISIS | {"state.FRA.withdrawal_day": 9, "seed": 10}),
    "table": (["russia", "ukraine", "coalition", "usa"], "mixed", ORDERS | BUSY | {"seed": 11}),
}
"""Seats, way of choosing and arguments of each game. Each is saved halfway and at its end."""
LINKS = {
    "russia": ("last", {"seed": 3}),
    "ukraine": ("mixed", {"seed": 1, "replication": 2}),
    "coalition": ("mixed", {"seed": 1, "settings": {"violator": "strongly"}}),
    "usa": ("first", {"seed": 1, "replication": 9}),
    "DEU": ("second", {"seed": 2}),
}
"""For each seat of the web app, a way of choosing and the rest of its request."""
TALKS = {"talks-unsigned": (26, False), "talks-firm": (1, True), "talks-signed": (1, False)}
"""The seed of each saved negotiation, and whether Russia is firm."""
DRAFTS = [
    {"line": "current", "deployment": "forward", "army": "uncapped", "sanctions": "kept"},
    {"line": "current", "deployment": "none", "army": "600", "sanctions": "lifted"},
]


def pick(way, options, number):
    """Return the option that a way of choosing takes at a decision. It never renounces the cease-fire."""
    options = [option for option in options if option != "renounce"]
    return options[{"first": 0, "second": 1, "last": -1, "mixed": number}[way] % len(options)]


def play_on(game, way):
    """Play a game to its end, and return each decision as seat, kind, minute, options and choice."""
    taken = []
    while decision := game.decision:
        choice = pick(way, decision.options, decision.number)
        minute = round(60 * decision.situation["hours"])
        taken.append(f"{decision.seat} {decision.kind} {minute} {'/'.join(decision.options)} {choice}")
        game.choose(choice)
    return taken


def continued(game):
    """Continue a game, and return its decisions, its ending and a digest of its event log.

    The digest leaves out fractions and rounds times to minutes, because their last digits differ between machines.
    """
    decisions = play_on(game, "mixed")
    events = [(round(r.time / 60_000), int(r.event), r.actor, r.sector, r.level, r.tier) for r in game.rows]
    return {
        "decisions": decisions,
        "ending": game.outcomes["ending"],
        "days": round(game.outcomes["days_survived"], 2),
        "events": len(events),
        "log": hashlib.sha256(json.dumps(events).encode()).hexdigest()[:16],
    }


def continued_talks(talks):
    """Propose the last draft if no treaty is signed, and return each round's objections and the cease-fire's course."""
    if not talks.game:
        talks.propose(**DRAFTS[-1])
    rounds = [each["objections"] for each in talks.record()["rounds"]]
    return {"rounds": rounds, "game": talks.game and continued(talks.game)}


def outline(screen):
    """Return what identifies a screen of the web app, whatever its wording."""
    if decision := screen.get("decision"):
        return [screen["game"], decision["when"], *(option["key"] for option in decision["options"])]
    return [screen["game"], screen["ending"]["kind"], round(screen["ending"]["hours"], 1)]


def _save_games(folder):
    import ceasefire

    with tempfile.TemporaryDirectory() as scratch:
        for name, text in FILES.items():
            Path(scratch, name).write_text(text, "utf-8")
        for name, (seats, way, given) in GAMES.items():
            arguments = {
                key: Path(scratch, value) if value in FILES else value for key, value in given.items()
            }
            game = ceasefire.Game(seats, **arguments)
            halfway = game.copy()
            play_on(game, way)
            for choice in game.choices[: len(game.choices) // 2]:
                halfway.choose(choice)
            game.save(folder / f"{name}-finished.json")
            halfway.save(folder / f"{name}-unfinished.json")


def _save_talks(folder):
    import ceasefire

    for name, (seed, firm) in TALKS.items():
        talks = ceasefire.TalksGame(seed, firm=firm)
        talks.propose(**DRAFTS[0])
        if name == "talks-signed":
            talks.propose(**DRAFTS[1])
            talks.sign(lesser="support", major="force").choose("support")
        talks.save(folder / f"{name}.json")


def _link(seat, way, given):
    from page.seat import play

    request, screens = {"seat": seat, "choices": [], **given}, []
    while True:
        screen = play(request)
        screens.append(outline(screen))
        if "ending" in screen:
            return {"request": request, "screens": screens}
        options = [option["key"] for option in screen["decision"]["options"]]
        request["choices"].append(pick(way, options, len(screens)))


def main(folder):
    """Write the games and `EXPECTED` into a folder."""
    sys.path.insert(0, str(Path.cwd()))
    import ceasefire

    folder.mkdir(parents=True, exist_ok=True)
    _save_games(folder)
    _save_talks(folder)
    paths = sorted(path for path in folder.glob("*.json") if path.name != EXPECTED and path.stem not in TALKS)
    expected = {
        "games": {path.stem: continued(ceasefire.Game.load(path)) for path in paths},
        "talks": {name: continued_talks(ceasefire.TalksGame.load(folder / f"{name}.json")) for name in TALKS},
        "links": {seat: _link(seat, *rest) for seat, rest in LINKS.items()},
    }
    (folder / EXPECTED).write_text(json.dumps(expected, indent=1) + "\n", "utf-8", newline="\n")


if __name__ == "__main__":
    main(Path(sys.argv[1]))
