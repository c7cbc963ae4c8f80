"""Warn if single runs of a user's class cannot agree with the runs of a sweep.

A sweep copies the class and seeds the global generators for each run. A single run does neither, because programs
record into their own variables and set their own seeds.
"""

from __future__ import annotations

import pickle
import random
from collections.abc import Callable
from dataclasses import dataclass
from functools import partial
from weakref import WeakKeyDictionary

import numpy as np

from environment.mesa_support.model_warnings import warn
from experiments.settings.own_digest import ClassDigest

REMEDY = "Unless you intend this, reset the variable, or create it in __init__."


@dataclass
class _History:
    """The number of single runs of a class, and its digests around the latest one that was watched."""

    runs: int = 0
    before: str = ""
    after: str | None = ""  # None until that run ends
    is_reported: bool = False

    @property
    def has_changed(self) -> bool:
        return self.after not in (self.before, None)


_of_classes: WeakKeyDictionary[type, _History] = WeakKeyDictionary()
_of_rules: dict[
    str, _History
] = {}  # these classes are new in each run, but the modules that they import are not


def watch_run(own: type, rule: str | None) -> list[Callable[[], None]]:
    """Warn if an earlier run has changed a class, and return the checks to make at the end of the next one.

    Only runs 1, 2, 4, 8 and so on are watched, because a digest can take as long as a run.
    """
    history = _of_rules.setdefault(rule, _History()) if rule else _of_classes.setdefault(own, _History())
    history.runs += 1
    if history.has_changed and not history.is_reported:
        history.is_reported = True
        if _digest(own) == history.after:
            warn(
                f"An earlier run has changed {own.__name__} or a variable that it uses, and this run starts from "
                f"that state, unlike the runs of a sweep. {REMEDY}"
            )
    if history.runs.bit_count() > 1:
        return []
    checks: list[Callable[[], None]] = [partial(_check_generators, own, _generator_states())]
    if not history.has_changed:
        history.before, history.after = _digest(own), None
        checks.append(partial(_note_end, own, history))
    return checks


def warn_if_changed_by_trial(own: type, digest: str) -> None:
    """Warn if a sweep is about to copy a class in the state that a single run has left it in."""
    history = _of_classes.get(own)
    if history and history.before not in (history.after, digest):
        verb = "has changed" if history.has_changed else "may have changed"
        warn(
            f"An earlier run {verb} {own.__name__} or a variable that it uses, and every run will start from that "
            f"state. {REMEDY}"
        )


def _note_end(own: type, history: _History) -> None:
    history.after = _digest(own)


def _check_generators(own: type, at_start: bytes) -> None:
    if _generator_states() != at_start and (digest := _examined(own)) and digest.mentions_random:
        warn(
            f"The module random or numpy.random was used during this run. If {own.__name__} draws from it, the same "
            "replication of a sweep will differ. Use self.paired_random, self.random or self.rng instead."
        )


def _generator_states() -> bytes:
    return pickle.dumps((random.getstate(), np.random.get_state(legacy=False)))


def _digest(own: type) -> str:
    return digest.text if (digest := _examined(own)) else ""


def _examined(own: type) -> ClassDigest | None:
    try:
        return ClassDigest(own)
    except Exception:  # noqa: BLE001 - a single run may use any object
        return None
