"""The exercise's stored numbers, with which it can be played without a server.

``python -m game.exercise.precomputed [RUNS [STAKES]]`` regenerates the file; smaller numbers make a quick trial. An
interrupted call resumes. The file holds no sentences, so a change of wording outdates nothing.
"""

from __future__ import annotations

import json
import sys
from collections import Counter
from collections.abc import Iterator
from itertools import count as counting
from itertools import islice
from pathlib import Path
from typing import Any

from experiments.running.progress import bar
from experiments.storage.journal import journal, write_whole
from experiments.versioning.identity import SEMANTICS
from experiments.versioning.outdated import Key, current_key, describe
from game.crises import MOST_CRISES, TRIED
from game.exercise.facts import Facts
from game.exercise.parts import CEASEFIRES, RUSSIAS, Exercise
from game.talks_game import ROUNDS, WEEKS_APART
from game.treaties import MEASURES, RUNS, Treaty, setting_of

FILE = Path(__file__).with_name("precomputed.json")
STAKES = 6
FEWEST_SIGNABLE, MOST_SIGNABLE = 3, 6
MOST_SHARED = 3
"""The largest number of the stored stakes under which any one draft may be signable."""


def _read(path: Path) -> dict[str, Any]:
    found: dict[str, Any] = json.loads(path.read_text("utf-8")) if path.is_file() else {}
    return found


def stakes(path: Path = FILE) -> list[int]:
    """Return the seeds of the stored stakes."""
    return list(_read(path).get("stakes", ()))


def stored_facts(path: Path = FILE, model_version: int = SEMANTICS) -> dict[str, Any]:
    """Return the stored numbers for `Exercise`, or none if they are outdated or of another model version."""
    if model_version != SEMANTICS:
        return {}
    stored = _read(path)
    return {} if _key(RUNS, STAKES).why_outdated(stored.get("key")) else dict(stored["facts"])


def why_outdated(path: Path = FILE) -> str:
    """Return why the stored numbers are outdated; an empty string if they are current."""
    return _key(RUNS, STAKES).why_outdated(_read(path).get("key"))


def _key(runs: int, count: int) -> Key:
    design = [
        count,
        FEWEST_SIGNABLE,
        MOST_SIGNABLE,
        MOST_SHARED,
        ROUNDS,
        WEEKS_APART,
        MOST_CRISES,
        CEASEFIRES,
    ]
    talks = [describe(setting_of(firm, SEMANTICS)) for firm in RUSSIAS.values()]
    ceasefires = [describe(regime.scenario(SEMANTICS)) for regime in TRIED]
    return current_key([design, MEASURES, talks, ceasefires], runs)


def suitable_seeds() -> Iterator[int]:
    """Yield the seeds, from 1, under whose stakes a few drafts are signable, and no draft that earlier ones overuse.

    One of the drafts must have Western troops, so that the sides have something to trade and every doctrine is open.
    """
    uses = Counter[Treaty]()
    for seed in counting(1):
        facts = Facts({})
        signable = {treaty for firm in RUSSIAS.values() for treaty in facts.signable(seed, firm)}
        is_varied = all(uses[treaty] < MOST_SHARED for treaty in signable)
        has_troops = any(treaty.deployment != "none" for treaty in facts.signable(seed, False))
        if FEWEST_SIGNABLE <= len(signable) <= MOST_SIGNABLE and has_troops and is_varied:
            uses.update(signable)
            yield seed


def renew(path: Path = FILE, runs: int = RUNS, count: int = STAKES) -> None:
    """Simulate everything that a play with one of `count` stakes can show, and replace the file."""
    seeds = [*islice(suitable_seeds(), count)]
    with journal(f"exercise-{runs}-{count}") as facts, bar(count, "simulating the exercise", "seed") as shown:
        exercise = Exercise(facts, runs)
        for seed in seeds:
            for each in exercise.paths(seed):
                exercise.part(each)
            shown.update()
        head = json.dumps({"key": _key(runs, count)._asdict(), "stakes": seeds})[:-1]
        entries = ",\n".join(f"{json.dumps(name)}:{_compact(facts[name])}" for name in sorted(facts))
        write_whole(path, f'{head}, "facts": {{\n{entries}\n}}}}\n')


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

    paths = dict.fromkeys(["opening", *(each for seed in stored["stakes"] for each in exercise.paths(seed))])
    parts = {each: shared(exercise.part(each)) for each in paths}
    return {"stakes": stored["stakes"], "parts": parts, "values": values}


if __name__ == "__main__":
    renew(FILE, *map(int, sys.argv[1:3]))
    print(FILE)
