"""The JSON record of a game: its versions, how it is read and checked, and its account in words."""

from __future__ import annotations

import hashlib
import json
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

from ceasefire.game import wording
from ceasefire.game.news import when
from ceasefire.game.orders import Order, checked_orders
from ceasefire.game.seats import Question
from environment.errors import BadInput
from environment.frameworks import framework as frameworks
from environment.outcomes import Outcome
from environment.rules.draws import HOUR
from environment.support.file_limits import DOCUMENT, read_json
from environment.support.formatting import listed
from environment.support.plain_values import plain_settings
from environment.support.spellings import same_value
from environment.support.user_files import check_suffix, user_path, write_file
from experiments.settings import scenario as scenarios
from experiments.settings.table import key_of
from experiments.versioning.identity import SELECTABLE, SEMANTICS

type Record = dict[str, Any]
type Source = Mapping[str, Any] | str | Path

FORMAT = "ceasefire-game"
MODELS = {1: 9, 2: 9, 3: 10, 4: 11, 5: 12, 6: 13, 7: 14, 8: 15, 9: 16}
"""The model version of each version of the game. Records and links that state no version are of version 1.

A game keeps its version when it is continued. A new model version, or a change to the questions that are asked, needs a
new entry.
"""
LATEST = {model: version for version, model in MODELS.items()}
"""The version of new games under each model version."""
VERSION = LATEST[SEMANTICS]
SWITCHES = ("standing_orders", "crisis", "fixed_parameters")
SETUP: dict[str, type | tuple[type, ...]] = {
    "seats": list,
    "framework": (str, dict),
    "scenario": (str, dict),
    "settings": dict,
    **dict.fromkeys(SWITCHES, bool),
}
FIELDS = SETUP | {"seed": int, "replication": int, "choices": list, "checksum": str}
"""The keys of every record besides ``format`` and ``model_version``, with their types."""
VERSIONED: dict[str, type | tuple[type, ...]] = {
    "version": int,
    "orders": list,
    "decisions": list,
    "ending": (dict, type(None)),
}
"""The further keys of a record that states its version."""
"""Maximum size of a saved game, in bytes."""
TOLERANCE = 0.02
"""Hours or days by which a replay may differ from its record, which rounds them to two decimals."""
DIGEST_OF_0_4_0 = "4268066b672b4275fc4151ff4d3bc0e55019ef75c1acad02028dc94c56f13003"
"""The digest of the default scenario in the release that wrote records without a version."""
TALKS_FORMAT = "ceasefire-talks"
OPENERS = {FORMAT: "Game", TALKS_FORMAT: "TalksGame"}
"""The class that saves and loads each format."""
EDITED = "that of the replay; the record was edited, or was made with other parameters or rules"


def course(asked: Sequence[Question], outcomes: Mapping[str, Outcome] | None) -> Record:
    """Return the part of a record that says what was asked and chosen, and how the cease-fire ended."""
    decisions = [
        {
            "seat": question.seat,
            "kind": question.kind,
            "hours": round(question.time / HOUR, 2),
            "text": wording.headline(question),
            "options": list(question.options),
            "choice": question.choice,
        }
        for question in asked
    ]
    if outcomes is None:
        return {"decisions": decisions, "ending": None}
    days, text = round(float(outcomes["days_survived"]), 2), wording.ending(dict(outcomes))
    return {"decisions": decisions, "ending": {"kind": outcomes["ending"], "days": days, "text": text}}


def checksum(record: Mapping[str, Any]) -> str:
    """Return the checksum of a record's own content. It does not depend on the release, or on the JSON's layout."""

    def number(text: str) -> float:
        value = float(text)
        return int(value) if value.is_integer() else value  # other programs write 40.0 as 40

    content = json.dumps({key: value for key, value in record.items() if key != "checksum"}, default=repr)
    return _short_digest(json.dumps(json.loads(content, parse_float=number), sort_keys=True))


def _short_digest(text: str) -> str:
    return hashlib.sha256(text.encode()).hexdigest()[:16]


def check_version(version: object, where: str | None = None) -> int:
    """Return a version of the game; raise `BadInput` if this release cannot play it."""
    playable = [number for number, model in MODELS.items() if model in (SEMANTICS, *SELECTABLE)]
    if type(version) is not int or version not in playable:
        allowed = f"{listed([*map(str, playable)], 'or')}; a later version of the game needs a later release"
        raise BadInput("version", version, allowed, where=where)
    return version


def read_record(source: Source, *formats: str) -> Record:
    """Return a game's record, given as a mapping or as the path of a JSON file, without checking its fields.

    It must have one of the `formats`; by default, that of a `Game`.
    """
    record: Any = _read_json(source) if isinstance(source, str | Path) else source
    found, formats = str(record.get("format")) if isinstance(record, Mapping) else "", formats or (FORMAT,)
    if found not in formats:
        allowed = f"a game as saved by {OPENERS[formats[0]]}.save or `ceasefire play`"
        advice = f"; open this one with ceasefire.{OPENERS[found]}.load" if found in OPENERS else ""
        raise BadInput("record", source, allowed + advice)
    return dict(record)


def write_record(path: str | Path, record: Record) -> None:
    """Write a record as JSON. A name with the suffix of another format is refused, unless it holds a game already."""
    try:
        check_suffix(path, "path", ".json")
    except BadInput:
        if not _holds_a_game(path):
            raise
    write_file(path, json.dumps(record) + "\n")


def _holds_a_game(path: str | Path) -> bool:
    try:
        read_record(path, *OPENERS)
    except BadInput:
        return False
    return True


def _read_json(source: str | Path) -> Any:
    try:
        return read_json(user_path(source, "record"), DOCUMENT)
    except BadInput:
        raise
    except OSError as error:
        raise BadInput("record", str(source), f"a file that can be read ({error.strerror})") from None
    except ValueError:
        raise BadInput("record", str(source), "a saved game; this file is not complete JSON") from None


def check_fields(record: Record) -> int:
    """Return a record's version; raise `BadInput` if this release cannot play it or a field is damaged."""
    version = check_version(record.get("version", 1), "record")
    if record.get("model_version") != MODELS[version]:
        allowed = f"{MODELS[version]}; only the model version that recorded a game replays it"
        raise BadInput("model_version", record.get("model_version"), allowed, where="record")
    for key, kind in (FIELDS | VERSIONED if "version" in record else FIELDS).items():
        if key not in record or not isinstance(record[key], kind):
            raise damaged(key, record.get(key))
    for key, built_in in (("framework", frameworks.shipped()), ("scenario", scenarios.shipped())):
        if isinstance(record[key], str) and record[key] not in built_in:  # a record never refers to a file
            raise BadInput(key, record[key], f"one of {', '.join(built_in)}, or a table", where="record")
    return version


def damaged(key: str, value: object) -> BadInput:
    """Return the error for a field of a record that does not hold what was saved."""
    return BadInput(key, value, "the value that was saved; the record is damaged", where="record")


def read_setup(record: Record) -> Record:
    """Return the arguments of a record's setup. If release 0.4.0 saved a setting under two names, the later counts."""
    saved = plain_settings(record["settings"])
    last = {key_of(name): value for name, value in saved.items()}
    settings = {name: value for name, value in saved.items() if same_value(value, last[key_of(name)])}
    return {key: record[key] for key in SETUP} | {"settings": settings}


def read_orders(record: Record, seats: Sequence[str]) -> tuple[Order, ...]:
    """Return the standing orders of a record."""
    found: list[Order] = []
    for entry in record["orders"] if "version" in record else ():
        match entry:
            case {"after": int(after), "seat": str(seat), "order": order}:
                found += checked_orders({seat: order}, seats, after, "orders")
            case _:
                raise damaged("orders", entry)
    return tuple(found)


def read_delegated(record: Record) -> list[int]:
    """Return the numbers of the decisions that were left to the built-in agent. Before release 2.0, none was noted."""
    numbers = record.get("delegated", [])
    if not isinstance(numbers, list) or any(type(number) is not int for number in numbers):
        raise damaged("delegated", numbers)
    return numbers


def check_replay(
    record: Record,
    asked: Sequence[Question],
    outcomes: Mapping[str, Outcome] | None,
    scenario: scenarios.Scenario,
) -> None:
    """Raise `BadInput` if a record was edited, or if its replay has other decisions or another ending."""
    if "version" not in record:
        _check_unversioned(record, asked, scenario)
        return
    if checksum(record) != record["checksum"]:
        raise BadInput("checksum", record["checksum"], EDITED, where="record")
    replayed = course(asked, outcomes)
    pairs = zip(
        [*record["decisions"], record["ending"]], [*replayed["decisions"], replayed["ending"]], strict=False
    )
    for number, (saved, found) in enumerate(pairs, 1):
        if not _is_same(saved, found):
            field = f"decision {number}" if number <= len(record["decisions"]) else "ending"
            allowed = f"what the replay gives ({found}); the record was made with other parameters or rules"
            raise BadInput(field, saved, allowed, where="record")


def _is_same(saved: object, found: Record | None) -> bool:
    """Return whether a decision or an ending replays as it was saved. Its wording may differ."""
    if found is None or not isinstance(saved, dict):
        return saved is found
    return all(
        isinstance(saved.get(key), int | float) and abs(saved[key] - value) <= TOLERANCE
        if isinstance(value, float)
        else key == "text" or saved.get(key) == value
        for key, value in found.items()
    )


def _check_unversioned(record: Record, asked: Sequence[Question], scenario: scenarios.Scenario) -> None:
    """Check the checksum of a record of release 0.4.0, if that is possible.

    It covers the scenario's digest, which changes if a user adds a party with parameters. Such a record is then
    accepted if its choices are legal, and saving it again gives it a checksum that lasts.
    """
    if scenarios.resolve(settings={"model_version": MODELS[1]}).digest() != DIGEST_OF_0_4_0:
        return
    times = [(question.seat, question.kind, question.time) for question in asked]
    text = json.dumps([scenario.digest(), record["seed"], record["replication"], times, record["choices"]])
    if _short_digest(text) != record["checksum"]:
        raise BadInput("checksum", record["checksum"], EDITED, where="record")


def account(record: Record) -> list[str]:
    """Return the lines that tell a saved game or saved talks from the record alone, whatever its version."""
    try:
        return _talks_account(record) if record["format"] == TALKS_FORMAT else _account(record)
    except (AttributeError, LookupError, TypeError, ValueError, OverflowError):
        raise BadInput("record", "incomplete", "a game as it was saved; the record is damaged") from None


def _talks_account(record: Record) -> list[str]:
    russia = "firm" if record["firm"] else "flexible"
    lines = [
        f"Talks with a {russia} Russia, with seed {record['seed']} of model version {record['model_version']}."
    ]
    for number, entry in enumerate(record["rounds"], 1):
        terms = ", ".join(f"{issue} = {option}" for issue, option in entry["draft"].items())
        replies = entry.get("replies") or [
            f"{side} objects to the term on {issue}." if issue else f"{side} accepts."
            for side, issue in entry["objections"].items()
        ]
        lines.append(f"  Round {number}: {terms}. {' '.join(replies)}")
    if record.get("ending"):
        lines.append(record["ending"]["text"])
    elif not record["game"]:  # version 1 does not say whether unsigned talks are over
        lines.append("The talks are not finished." if "ending" in record else "No treaty was signed.")
    if record["game"]:
        lesser, major = record["doctrine"]["lesser"], record["doctrine"]["major"]
        lines.append(f"Promised response to a lesser violation: {lesser}; to a major attack: {major}.")
        lines += _account(record["game"])
    return lines


def _account(record: Record) -> list[str]:
    framework = record["framework"]
    name = framework if isinstance(framework, str) else framework["name"]
    settings = listed([f"{key} = {value}" for key, value in record["settings"].items()] or ["the defaults"])
    lines = [
        f"A game for {listed(record['seats'])} under the framework {name}, with seed {record['seed']} and replication "
        f"{record['replication']} of model version {record['model_version']}. Settings: {settings}."
    ]
    if "decisions" not in record:
        choices = ", ".join(record["choices"]) or "none"
        return [*lines, f"Choices: {choices}. This record does not say what was asked or how the game ended."]
    entries = [
        (each["after"], 1, f"  Standing order of {each['seat']}: {each['order']}.")
        for each in record["orders"]
    ]
    for number, each in enumerate(record["decisions"], 1):
        asked = f"{number}. On {when(each['hours'])}, {each['seat']}: {each['text']}."
        how = "Chosen by the model" if number in record.get("delegated", ()) else "Chosen"
        chosen = f"{how}: {each['choice']}." if each["choice"] else "Not yet decided."
        entries.append((number, 0, f"  {asked} Options: {', '.join(each['options'])}. {chosen}"))
    ending = (
        f"The cease-fire {record['ending']['text']}." if record["ending"] else "The game is not finished."
    )
    return [*lines, *(line for *_, line in sorted(entries)), ending]
