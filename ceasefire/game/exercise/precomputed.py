"""The exercise's stored numbers, with which it can be played without a server.

``python -m ceasefire.game.exercise.precomputed [RUNS [STAKES]]`` regenerates the file; smaller numbers make a quick
trial. An interrupted call resumes. The file holds no sentences, so a change of wording outdates nothing.
An earlier model version keeps its seeds and their numbers in a `released_file`.
"""

from __future__ import annotations

import gzip
import json
import sys
from collections.abc import Collection, Iterator
from functools import cache
from pathlib import Path
from typing import Any, TypedDict

from ceasefire.game.crises import LEARNING_DAYS, MOST_CRISES
from ceasefire.game.exercise import seeds
from ceasefire.game.exercise.facts import RUSSIAS, Facts, Play, draft_digits
from ceasefire.game.exercise.parts import VERSION, Exercise
from ceasefire.game.guarantees import DRAFTS, GUARANTEES, Draft, guarantee_values, values_file
from ceasefire.game.order_effects import (
    CEASEFIRES,
    DECISIVE_IF_ODD,
    ORDERS_PROMISE_FROM,
    REAL_ATTACKS_FROM,
    SEARCHED,
    seeks_decisive,
)
from ceasefire.game.talks_game import ROUNDS, WEEKS_APART
from ceasefire.game.treaties import MEASURES, RUNS, TREATIES, setting_of
from environment.support.user_files import write_file
from experiments.designs.kinds import TALKS
from experiments.running.progress import bar
from experiments.storage.journal import journal
from experiments.versioning import earlier_versions
from experiments.versioning.identity import SELECTABLE, SEMANTICS
from experiments.versioning.outdated import Key, current_key, describe

FILE = Path(__file__).with_name("precomputed.json")


class StoredSeeds(TypedDict):
    """A model version's `stakes` and `firm_seed`, and the default seeds of a class's odd and even tables."""

    flexible: list[int]
    firm: int
    tables: list[int]


def released_file(model_version: int) -> Path:
    """Return the path of the compressed copy of `FILE` that an earlier model version keeps."""
    return earlier_versions.FOLDER / f"{model_version}-exercise.json.gz"


def _read(path: Path) -> dict[str, Any]:
    if not path.is_file():
        return {}
    content = path.read_bytes()
    found: dict[str, Any] = json.loads(gzip.decompress(content) if path.suffix == ".gz" else content)
    return found


def _files() -> dict[int, Path]:
    """Return the file of each model version that has stored numbers, oldest first."""
    files = {version: released_file(version) for version in SELECTABLE} | {SEMANTICS: FILE}
    return {version: path for version, path in files.items() if path.is_file()}


def stakes(path: Path = FILE) -> list[int]:
    """Return the seeds of the stored stakes. A new player gets the first."""
    return list(_read(path).get("stakes", ()))


def firm_seed(path: Path = FILE) -> int:
    """Return the stored seed under which a firm Russia can sign."""
    return int(_read(path)["firm_seed"])


def _table_seeds(stored: dict[str, Any]) -> list[int]:
    """Return the default seeds of a class's odd and even tables, given the content of a model version's file.

    The odd tables get a new player's seed. The even ones get the next with the same parity, so that three of six tables
    have a decisive order. A seed that rules out force takes precedence.
    """
    facts = Facts(stored["facts"], model_version=stored["key"]["model"])
    first, *others = stored["stakes"]
    alike = [seed for seed in others if seed % 2 == first % 2]
    second = min(alike, key=lambda seed: seeds.allows_force(facts.signable(seed, False)), default=first)
    return [first, second]


@cache
def stored_seeds() -> dict[int, StoredSeeds]:
    """Return the seeds of each model version that has stored numbers, from that version's own file."""
    found: dict[int, StoredSeeds] = {}
    for version, path in _files().items():
        stored = _read(path)
        found[version] = StoredSeeds(
            flexible=stored["stakes"], firm=stored["firm_seed"], tables=_table_seeds(stored)
        )
    return found


def chosen_seeds() -> tuple[list[int], int]:
    """Return the `stakes` and the `firm_seed` that `renew` stores, by the rules of `game.exercise.seeds`."""
    facts = Facts({})
    return seeds.flexible_seeds(facts), seeds.firm_seed(facts)


def _earliest_decisive(seed: int, drafts: Collection[Draft], facts: Facts) -> int:
    """Return the cease-fire with a decisive order whose first crisis comes earliest on average over some drafts."""
    days = {
        number: sum(facts.situation(Play(seed, number, draft.regime))["day"] for draft in drafts)
        for number in CEASEFIRES
        if seeks_decisive(seed, number)
    }
    return min(days, key=lambda number: days[number])


@cache
def lone_ceasefires() -> dict[str, int]:
    """Return the cease-fire of a lone player's new game for each stored seed, and for any other "even" or "odd" one.

    Of those that are picked for a decisive order, a stored seed gets the one whose first crisis comes earliest on
    average over its treaties, under the first model version that stored it. Any other seed gets the first, because
    comparing them would take minutes.
    """
    found = {"even": _earliest_decisive(0, (), Facts({})), "odd": _earliest_decisive(1, (), Facts({}))}
    for stored in map(_read, _files().values()):
        facts = Facts(stored["facts"], model_version=stored["key"]["model"])
        is_firm = dict.fromkeys(stored["stakes"], False) | {stored["firm_seed"]: True}
        for seed, firm in is_firm.items():
            found.setdefault(str(seed), _earliest_decisive(seed, facts.signable(seed, firm), facts))
    return found


def lone_ceasefire(seed: int) -> int:
    """Return a seed's entry in `lone_ceasefires`."""
    return lone_ceasefires().get(str(seed)) or lone_ceasefires()["odd" if seed % 2 else "even"]


def stored_facts(path: Path = FILE, model_version: int = SEMANTICS) -> dict[str, Any]:
    """Return a model version's stored numbers for `Exercise`, or none if it has none or they are outdated."""
    if model_version != SEMANTICS:
        return dict(_read(released_file(model_version)).get("facts", {}))
    return {} if why_outdated(path) else dict(_read(path)["facts"])


def why_outdated(path: Path = FILE) -> str:
    """Return why the stored numbers are outdated; an empty string if they are current."""
    return _key(RUNS, None).why_outdated(_read(path).get("key"))


def _key(runs: int, count: int | None) -> Key:
    conditions = [seeds.FEWEST_SIGNABLE, seeds.MOST_SIGNABLE, seeds.LOWEST_DEAL_CHANCE]
    choice = [count, seeds.FLEXIBLE_SEEDS, *conditions]
    picking = [CEASEFIRES, DECISIVE_IF_ODD, SEARCHED, ORDERS_PROMISE_FROM, REAL_ATTACKS_FROM]
    rules = [VERSION, ROUNDS, WEEKS_APART, MOST_CRISES, LEARNING_DAYS, *picking]
    talks = [describe(setting_of(firm, SEMANTICS)) for firm in RUSSIAS.values()]
    values = values_file(SEMANTICS).is_file() and guarantee_values(SEMANTICS).round(6).tolist()
    ceasefires = [describe(Draft(TREATIES[0], each).regime.scenario(SEMANTICS)) for each in GUARANTEES]
    return current_key(TALKS, [choice, rules, MEASURES, talks, values, ceasefires], runs)


def _paths(exercise: Exercise, flexible: list[int], firm: int) -> Iterator[str]:
    """Yield every path of the precomputed games. A seed that a firm Russia cannot sign still has its replies."""
    yield from (f"{VERSION}/draft/{draft_digits(draft)}" for draft in DRAFTS)
    for seed in flexible:
        for russia in RUSSIAS:
            yield from exercise.paths(seed, russia)
    yield from exercise.paths(firm, "firm")


def renew(path: Path = FILE, runs: int = RUNS, count: int | None = None) -> None:
    """Simulate all that a play with the `chosen_seeds`, or the first `count`, can show, and replace the file."""
    flexible, firm = chosen_seeds()
    flexible = flexible[:count]
    with journal(f"exercise-{runs}-{len(flexible)}") as facts:
        exercise = Exercise(facts, runs)
        with bar(len(DRAFTS) + len(RUSSIAS) * len(flexible) + 1, "simulating the exercise", "step") as shown:
            for each in _paths(exercise, flexible, firm):
                exercise.part(each)
                if each.split("/")[1] in ("draft", "key"):  # a seed's key is its last part
                    shown.update()
        head = json.dumps({"key": _key(runs, count)._asdict(), "stakes": flexible, "firm_seed": firm})[:-1]
        entries = ",\n".join(f"{json.dumps(name)}:{_compact(facts[name])}" for name in sorted(facts))
        write_file(path, f'{head}, "facts": {{\n{entries}\n}}}}\n')


def _compact(value: Any) -> str:
    return json.dumps(value, separators=(",", ":"), allow_nan=False)


def exported(path: Path = FILE) -> dict[str, Any]:
    """Return every part that the stored stakes can reach, with equal values shared, without simulating.

    Returns
    -------
    dict
        ``stakes`` are the seeds, and ``parts`` maps each path to an index of ``values``. A list or mapping in
        ``values`` holds the indices of its items.
    """
    stored = _read(path)
    exercise, places, values = Exercise(stored["facts"], stored["key"]["runs"]), dict[str, int](), list[Any]()

    def shared(value: Any) -> int:
        if isinstance(value, dict):
            value = {key: shared(item) for key, item in value.items()}
        elif isinstance(value, list):
            value = [*map(shared, value)]
        if places.setdefault(text := repr(value), len(values)) == len(values):
            values.append(value)
        return places[text]

    paths = _paths(exercise, stored["stakes"], stored["firm_seed"])
    parts = {each: shared(exercise.part(each)) for each in paths}
    return {"stakes": stored["stakes"], "parts": parts, "values": values}


if __name__ == "__main__":
    renew(FILE, *map(int, sys.argv[1:3]))
    print(FILE)
