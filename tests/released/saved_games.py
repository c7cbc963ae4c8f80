"""Save games, talks, exercises and links with a release, and what that release does when it continues them.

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
EXERCISES = {
    "exercise-precomputed": (26, False),
    "exercise-precomputed-firm": (26, True),
    "exercise-simulated": (2**40 + 1, False),
    "exercise-simulated-firm": (2, True),
}
"""The seed of each exercise, and whether Russia is firm. Each is saved after two and four choices, and at its end."""
GUARANTEED = {
    "talks-guarantee-decline": (21, False, ("current", "none", "600", "phased", "decline")),
    "talks-guarantee-support": (139, False, ("current", "none", "600", "lifted", "support")),
    "talks-guarantee-force": (29, True, ("withdrawal", "none", "800", "lifted", "force")),
    "talks-guarantee-unsigned": (7, False, None),
    "talks-lone-player": (139, False, ("current", "none", "600", "lifted", "support")),
}
"""The seed of each negotiation with a guarantee, whether Russia is firm, and the draft that is signed in round 2."""
OTHER_CEASEFIRE = {"talks-lone-player": {"ceasefire": 4}}
RESPONSES = ("decline", "support", "force")
DEBRIEF_RUNS = 8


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
    has_guarantee = "guarantee" in talks.record()["rounds"][-1]["draft"]
    if not talks.game:
        talks.propose(**DRAFTS[-1], **({"guarantee": "support"} if has_guarantee else {}))
    rounds = [each["objections"] for each in talks.record()["rounds"]]
    found = {"rounds": rounds, "game": talks.game and continued(talks.game)}
    if talks.game and has_guarantee:
        found["ceasefires"] = picked_ceasefires(talks)
    return found


def draft_of(talks, digits):
    """Return the options that a draft's digits in a link stand for."""
    return [options[int(digit)] for options, digit in zip(talks.issues.values(), digits, strict=True)]


def _stakes_path(talks):
    return f"{'firm' if talks.firm else 'flexible'}/{talks.seed}"


def exercise_steps(talks, exercise):
    """Play the exercise on from any point, and yield after each choice.

    The first two drafts are refused. The third is the first that both sides accept, if there is one.
    """
    from ceasefire.game import crises

    rounds = exercise.part(f"talks/{_stakes_path(talks)}")["rounds"]
    while talks.rounds_left and not (talks.replies and talks.replies[-1].agreed):
        number = len(talks.replies)
        accepted = [digits for digits, reply in rounds[number]["replies"].items() if reply["agreed"]]
        talks.propose(*draft_of(talks, accepted[0] if accepted and number > 1 else str(number % 2 * 2) * 4))
        yield
    if talks.replies[-1].agreed and not talks.game:
        talks.sign(lesser="support", major="force")
    while talks.game and crises.run_to_crisis(talks.game):
        talks.game.choose(RESPONSES[(len(crises.crises_decided(talks.game)) + 1) % 3])
        yield


def exercise_numbers(talks, exercise):
    """Return what a finished exercise has shown, whatever its wording. Margins may change with the estimators."""
    from ceasefire.game import crises
    from ceasefire.game.exercise.facts import draft_digits, response_digits

    stakes = exercise.part(f"talks/{_stakes_path(talks)}")
    drafts = [draft_digits(reply.treaty) for reply in talks.replies]
    replies = [
        {
            digits: [*reply["gains"], *(side["issue"] for side in reply["sides"])]
            for digits, reply in each["replies"].items()
        }
        for each in stakes["rounds"]
    ]
    found = {
        "replies": [[digits, *replies[number][digits]] for number, digits in enumerate(drafts)],
        "all_replies": hashlib.sha256(json.dumps(replies).encode()).hexdigest()[:16],
        "signable": stakes["zone"]["drafts"],
        "lost": round(talks.lost, 2),
    }
    if not talks.game:
        return found
    orders = response_digits(tuple(each.choice for each in crises.crises_decided(talks.game)))
    ceasefire = f"{talks.seed}/1/{drafts[-1]}/{response_digits(tuple(talks.doctrine))}"
    stories = [
        exercise.part(f"story/{ceasefire}/{orders[:count] or '-'}") for count in range(len(orders) + 1)
    ]
    debrief = exercise.part(f"debrief/{'firm' if talks.firm else 'flexible'}/{ceasefire}/{orders or '-'}")
    return found | {
        "replication": talks.game.replication,
        "orders": orders,
        "crises": [[each["day"], *(x["share"] for x in each["crisis"]["gauges"])] for each in stories[:-1]],
        "attacks": stories[-1]["attacks"],
        "game": continued(talks.game),
        "doctrine_survival": talks.doctrines(DEBRIEF_RUNS)["survival"].round(4).tolist(),
        "debrief": {
            section["key"]: sorted([cell["value"] for cell in row["cells"]] for row in section["rows"])
            for section in debrief["sections"][:2]
        },
    }


def continued_exercise(talks, exercise):
    """Play the exercise to its end, and return its `exercise_numbers`."""
    for _ in exercise_steps(talks, exercise):
        pass
    return exercise_numbers(talks, exercise)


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


def save_guaranteed(folder):
    """Save the `GUARANTEED` talks, and return what each must lead to."""
    import ceasefire

    expected = {}
    for name, (seed, firm, draft) in GUARANTEED.items():
        talks = ceasefire.TalksGame(seed, firm=firm, **OTHER_CEASEFIRE.get(name, {}))
        talks.propose(**DRAFTS[0], guarantee="force")
        if draft:
            talks.propose(*draft)
            talks.sign().choose("support")
        talks.save(folder / f"{name}.json")
        expected[name] = continued_talks(talks)
    return expected


def picked_ceasefires(talks):
    """Return the replication of each table's cease-fire under signed talks, since a link holds only its number."""
    from ceasefire.game.order_effects import CEASEFIRES, pick

    regime = talks.replies[-1].draft.regime
    return [pick(regime, talks.seed, number, talks.model_version).replication for number in CEASEFIRES]


def save_exercises(folder):
    """Save the `EXERCISES`, and return the numbers that each of their files must lead to."""
    import ceasefire
    from ceasefire.game.exercise.parts import Exercise

    exercise, expected = Exercise(runs=DEBRIEF_RUNS), {}
    for name, (seed, firm) in EXERCISES.items():
        talks = ceasefire.TalksGame(seed, firm=firm)
        for count, _ in enumerate(exercise_steps(talks, exercise), 1):
            if count == 2 or (count == 4 and talks.game):
                talks.save(folder / f"{name}-{'signed' if talks.game else 'unsigned'}.json")
        talks.save(folder / f"{name}-finished.json")
        expected[name] = exercise_numbers(talks, exercise)
    return expected


def _link(seat, way, given):
    from ceasefire.page.tools.seat import play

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
    others = (EXPECTED, *TALKS, *GUARANTEED, *EXERCISES)
    paths = sorted(path for path in folder.glob("*.json") if not path.name.startswith(others))
    expected = {
        "games": {path.stem: continued(ceasefire.Game.load(path)) for path in paths},
        "talks": {name: continued_talks(ceasefire.TalksGame.load(folder / f"{name}.json")) for name in TALKS}
        | save_guaranteed(folder),
        "links": {seat: _link(seat, *rest) for seat, rest in LINKS.items()},
        "exercises": save_exercises(folder),
    }
    (folder / EXPECTED).write_text(json.dumps(expected, indent=1) + "\n", "utf-8", newline="\n")


if __name__ == "__main__":
    main(Path(sys.argv[1]))
