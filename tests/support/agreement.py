"""Check that the Mesa engine and the compiled engine write identical event logs for random configurations.

``python -m tests.support.agreement --first 0 --count 100000 --workers 2`` exits with 1 if any log differs, and
``--show N`` shows where configuration N diverges.
"""

from __future__ import annotations

import argparse
import hashlib
import json
import multiprocessing
import signal
import sys
import time
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from typing import Any, NamedTuple

import numpy as np

from environment.errors import BadInput
from environment.log import ENDINGS, Event, Row, lines
from environment.talks.sentences import TALKS_DESCRIPTIONS
from experiments.compose import compose
from tests.support.configurations import Configuration, configuration, scenario_of

type Engine = Callable[[Configuration], bytes]
type Told = tuple[Sequence[Row], Mapping[str, Any]]

LIMIT = 120
"""Seconds after which a run counts as endless."""
ENOUGH = 2000
"""The number of configurations within which every event type and ending must occur."""
CHUNK = 200
"""Configurations that a worker takes at a time."""


class Difference(NamedTuple):
    """The first line at which the two engines' logs of a configuration differ."""

    number: int
    line: int  # from 1
    before: tuple[str, ...]  # the lines before it, the same in both
    mesa: str
    compiled: str

    def __str__(self) -> str:
        head = f"configuration {self.number}, line {self.line}"
        same = "".join(f"\n    {text[:300]}" for text in self.before)
        return f"{head}{same}\n  mesa  {self.mesa[:600]}\n  compiled  {self.compiled[:600]}"


class Report(NamedTuple):
    """The result of comparing a batch of configurations."""

    differences: list[Difference]
    rejected: list[int]
    crashed: list[tuple[int, str]]  # runs of the Mesa engine that raised
    seen: frozenset[str]  # events and endings


def mesa_told(given: Configuration) -> Told:
    """Run a configuration with the Mesa engine and return its log rows and outcomes."""
    model = compose(scenario_of(given), given.seed, given.replication)
    outcomes = model.run()
    return model.log, outcomes


def compiled_told(given: Configuration) -> Told:
    """Run a configuration with the compiled engine and return its log rows and outcomes."""
    from experiments import compiled as engine

    return engine.run(scenario_of(given), given.seed, given.replication)


def as_bytes(told: Told) -> bytes:
    """Serialise a run: its event log, its exact outcomes and a digest of the numbers that the log rounds."""
    rows = [row if isinstance(row, Row) else Row._make(row) for row in told[0]]
    numbers = np.array([row[10:] for row in rows], dtype=np.float64) + 0.0  # turns -0.0 into 0.0
    rest = [json.dumps(dict(told[1])), hashlib.sha256(numbers.tobytes()).hexdigest()]
    return "\n".join([*lines(rows), *rest]).encode()


def run_mesa(given: Configuration) -> bytes:
    """Run a configuration with the Mesa engine and serialise it as text."""
    return as_bytes(mesa_told(given))


def run_compiled(given: Configuration) -> bytes:
    """Run a configuration with the compiled engine and serialise it as text."""
    return as_bytes(compiled_told(given))


def as_numbers(told: Told) -> bytes:
    """Serialise a run as a digest of its numeric rows, which is twice as fast as formatting its log."""
    numbers = np.array([tuple(row) for row in told[0]], dtype=np.float64) + 0.0  # turns -0.0 into 0.0
    happened = " ".join(sorted({f'"event": "{Event(int(code)).name.lower()}"' for code in numbers[:, 1]}))
    ending = f'"ending": "{ENDINGS[int(numbers[-1, 10])]}"'
    return "\n".join(
        [happened, ending, json.dumps(dict(told[1])), hashlib.sha256(numbers.tobytes()).hexdigest()]
    ).encode()


def numbers_of_mesa(given: Configuration) -> bytes:
    """Run a configuration with the Mesa engine and serialise it with `as_numbers`."""
    return as_numbers(mesa_told(given))


def numbers_of_compiled(given: Configuration) -> bytes:
    """Run a configuration with the compiled engine and serialise it with `as_numbers`."""
    return as_numbers(compiled_told(given))


def difference(number: int, mesa: bytes, compiled: bytes) -> Difference | None:
    """Return the first difference between two serialised runs, or None."""
    if mesa == compiled:
        return None
    ours, theirs = mesa.decode().split("\n"), compiled.decode().split("\n")
    at = next((i for i, (a, b) in enumerate(zip(ours, theirs, strict=False)) if a != b), None)
    at = min(len(ours), len(theirs)) if at is None else at
    one, other = (text[at] if at < len(text) else "(nothing)" for text in (ours, theirs))
    return Difference(number, at + 1, tuple(ours[max(0, at - 3) : at]), one, other)


def compare(
    numbers: Iterable[int],
    mesa: Engine = run_mesa,
    compiled: Engine = run_compiled,
    seen: set[str] | None = None,
) -> list[Difference]:
    """Return the differences between two engines, and add the events that occurred to `seen`."""
    return checked(numbers, mesa, compiled, set() if seen is None else seen).differences


def checked(numbers: Iterable[int], mesa: Engine, compiled: Engine, seen: set[str]) -> Report:
    """Compare two engines: differences, configurations rejected as bad input, runs that raised."""
    report = Report([], [], [], frozenset())
    warm(mesa)
    warm(compiled)
    for number in numbers:
        given = configuration(number)
        try:
            scenario_of(given)
        except BadInput:
            report.rejected.append(number)
            continue
        one, other = guarded(mesa, given), guarded(compiled, given)
        if one.startswith(b"raised"):
            report.crashed.append((number, one.decode()))
        _mark(one, seen)
        found = difference(number, one, other)
        if found:
            report.differences.append(found)
    return report._replace(seen=frozenset(seen))


_WARM: set[Engine] = set()


def warm(engine: Engine) -> None:
    """Run an engine once, ignoring errors, so that compiling does not count towards the time limit."""
    if engine not in _WARM:
        with suppress(Exception):
            engine(configuration(0))
        _WARM.add(engine)


def guarded(engine: Engine, given: Configuration) -> bytes:
    """Return an engine's serialised run, or the text of the error that it raised."""
    try:
        with limited():
            return engine(given)
    except ModuleNotFoundError:
        raise
    except Exception as error:  # noqa: BLE001 - a crash is a finding, and the engines must agree on it
        return f"raised {type(error).__name__}: {error}".encode()


@contextmanager
def limited() -> Iterator[None]:
    """Raise TimeoutError after `LIMIT` seconds, if the system supports alarms. Compiled code is not interrupted."""
    if not hasattr(signal, "SIGALRM"):
        yield
        return

    def stop(signum: int, frame: Any) -> None:
        raise TimeoutError(f"more than {LIMIT} s")

    before = signal.signal(signal.SIGALRM, stop)
    signal.alarm(LIMIT)
    try:
        yield
    finally:
        signal.alarm(0)
        signal.signal(signal.SIGALRM, before)


OF_A_CEASEFIRE = [e for e in Event if e.name.lower() not in TALKS_DESCRIPTIONS]
WORDS = {f"event {e.name.lower()}": f'"event": "{e.name.lower()}"'.encode() for e in OF_A_CEASEFIRE} | {
    f"ending {name}": f'"ending": "{name}"'.encode() for name in ENDINGS
}
WANTED = frozenset(WORDS)
"""The event types and endings that must each occur in at least one configuration."""


def _mark(account: bytes, seen: set[str]) -> None:
    seen.update([what for what, word in WORDS.items() if what not in seen and word in account])


PAIRS: dict[str, tuple[Engine, Engine]] = {
    "text": (run_mesa, run_compiled),
    "numbers": (numbers_of_mesa, numbers_of_compiled),
    "alone": (run_mesa, run_mesa),
}
"""The available comparisons: logs as text, logs as numbers, or the Mesa engine with itself."""


def _chunk(task: tuple[range, str]) -> tuple[int, Report]:
    numbers, what = task
    return len(numbers), checked(numbers, *PAIRS[what], set())


def _show(number: int) -> None:
    given = configuration(number)
    mesa, compiled = mesa_told(given), compiled_told(given)
    print(given)
    for row, (one, other) in enumerate(zip(mesa[0], compiled[0], strict=False)):
        if tuple(one) != tuple(other):
            print(f"row {row}\n  mesa {tuple(one)}\n  compiled {tuple(other)}")
            break
    print(f"{len(mesa[0])} and {len(compiled[0])} rows")
    for name in mesa[1].keys() | compiled[1].keys():
        if mesa[1].get(name) != compiled[1].get(name):
            print(f"{name}: mesa {mesa[1].get(name)!r}, compiled {compiled[1].get(name)!r}")


def checked_in_parallel(first: int, count: int, workers: int, what: str = "text") -> Report:
    """Compare many configurations in several processes, print the progress, and return the combined report."""
    start, done, seen, totals = time.monotonic(), 0, set[str](), Report([], [], [], frozenset())
    tasks = [(range(n, min(n + CHUNK, first + count)), what) for n in range(first, first + count, CHUNK)]
    with multiprocessing.get_context("spawn").Pool(workers) as pool:
        for size, report in pool.imap_unordered(_chunk, tasks):
            done += size
            seen |= report.seen
            for whole, part in zip(totals[:3], report[:3], strict=True):
                whole.extend(part)  # type: ignore[arg-type]
            for what in (*report.differences, *report.crashed):
                print(what, flush=True)
            rate = done / (time.monotonic() - start)
            differing, rejected, crashed = (len(part) for part in totals[:3])
            print(
                f"{done}/{count}, {rate:.0f} a second: {differing} differ, {rejected} rejected,"
                f" {crashed} raised, {len(seen & WANTED)} of {len(WANTED)} reached",
                flush=True,
            )
    return totals._replace(seen=frozenset(seen))


def drive(first: int, count: int, workers: int, what: str) -> bool:
    """Compare many configurations, and return whether all agree."""
    totals = checked_in_parallel(first, count, workers, what)
    print("not reached:", ", ".join(sorted(WANTED - totals.seen)) or "nothing")
    whole = totals.seen >= WANTED or count < ENOUGH
    return not totals.differences and not totals.crashed and len(totals.rejected) <= count // 20 and whole


def main() -> None:
    parser = argparse.ArgumentParser(description="Compare the Mesa engine with the compiled one.")
    parser.add_argument("--first", type=int, default=0)
    parser.add_argument("--count", type=int, default=2000)
    parser.add_argument("--workers", type=int, default=1)
    parser.add_argument("--what", choices=sorted(PAIRS), default="text", help="what is compared")
    parser.add_argument("--show", type=int, metavar="N", help="where the engines part in configuration N")
    given = parser.parse_args()
    if given.show is not None:
        _show(given.show)
        return
    sys.exit(0 if drive(given.first, given.count, given.workers, given.what) else 1)


if __name__ == "__main__":
    main()
