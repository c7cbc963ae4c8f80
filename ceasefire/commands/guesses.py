"""Find the sweep that a refused command line was meant to be."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import dataclass, field
from decimal import Decimal
from itertools import pairwise, takewhile

import click

from ceasefire.commands.typed_study import VARY, typed_study
from environment.errors import BadInput
from environment.support.platforms import shell_join
from experiments.designs.study import shipped_studies
from experiments.designs.targets import values_to_try
from experiments.settings.plain_names import INCENTIVE, PLAIN_LEVELS
from experiments.settings.table import setting

SEPARATORS = re.compile(r"[\s,;=\[\]]+")
ASSIGNMENTS = ("--set", "--change", VARY)
SPAN = re.compile(
    r"(?:--(?:from|min|start) )?(\d*\.?\d+)(?:[:-]|\.\.| --(?:to|max|stop) | to )(\d*\.?\d+)"
    r"(?:(?::|\.\.| (?:--)?(?:step|by) )(\d*\.?\d+))?\b.*"
)
"""Matches two ends and any step in place of a list of values, as in "0:1:0.1" and "--from 0 --to 1"."""
MOST_STEPS = 100
NUMBER = re.compile(r"\[?\.?\d")


@dataclass
class Guess:
    """A refused command line, sorted into the parts of a sweep.

    Attributes
    ----------
    names
        The words before the first setting, which may be a study or frameworks.
    factors
        The words that follow each setting, unless ``--vary`` gave them correctly.
    options
        The words that a sweep can keep.
    """

    names: list[str] = field(default_factory=list)
    factors: dict[str, list[str]] = field(default_factory=dict)
    options: list[str] = field(default_factory=list)

    def add(self, text: str) -> None:
        """Add the settings, values and names in a text."""
        for word in filter(None, SEPARATORS.split(text)):
            if setting(key := word.removeprefix("--").replace("-", "_")) or key == "framework":
                self.factors[key] = self.factors.pop(key, [])
            elif self.factors:
                [*self.factors.values()][-1].append(word)
            elif not word.startswith("--"):
                self.names.append(word)


def intended_sweep(words: Sequence[str], command: click.Command, sweep: click.Command) -> str:
    """Return a command line with ``--vary`` for the words that a command refused; empty if none would be valid."""
    guess = _sorted(words, command, sweep)
    source = next((name for name in guess.names if command is sweep and _is_study(name)), None)
    compared = [name for name in guess.names if name != source]
    typed = [value for flag, value in pairwise(guess.options) if flag == VARY]
    if not guess.factors and not (typed and (compared or command is not sweep)):
        return ""
    try:
        grid = {key: _values(key, texts) for key, texts in guess.factors.items()}
        if any(len(values) < 2 for values in grid.values()):
            return ""
        varied = [f"{key}={','.join(values)}" for key, values in grid.items()]
        frameworks = [f"framework={','.join(compared)}"] if compared else []
        _check(source, [*frameworks, *varied, *typed])
    except BadInput:
        return ""
    if len(compared) == 1:
        guess.options += ["--framework", *compared]
    else:
        varied = [*frameworks, *varied]
    factors = [word for pair in varied for word in (VARY, pair)]
    return shell_join(["ceasefire", "sweep", *filter(None, [source]), *factors, *guess.options])


def _sorted(words: Sequence[str], command: click.Command, sweep: click.Command) -> Guess:
    of_sweep, guess = _options(sweep), Guess()
    known = _options(command) | of_sweep
    rest = [part for word in words for part in (word.split("=", 1) if word.startswith("--") else [word])]
    while rest:
        word = rest.pop(0)
        values = [rest.pop(0)] if rest and word in known and not known[word].is_flag else []
        unclaimed = takewhile(lambda later: later not in known, rest)
        numbers_follow = any(NUMBER.match(later) for later in unclaimed)
        if _is_study(word) and not (setting(word) and numbers_follow):
            guess.names.append(word)
        elif word not in known:
            guess.add(word)
        elif values and _lists_values(word, values[0], numbers_follow):
            guess.add(values[0] if word in ASSIGNMENTS else f"{word}={values[0]}")
        elif word in of_sweep:
            guess.options += [word, *values]
    return guess


def _options(command: click.Command) -> dict[str, click.Option]:
    return {flag: each for each in command.params if isinstance(each, click.Option) for flag in each.opts}


def _lists_values(flag: str, text: str, numbers_follow: bool) -> bool:
    """Return whether an option gives a setting several values in a way that does not work."""
    if flag not in ASSIGNMENTS:
        return flag in ("--days", "--framework") and ("," in text or numbers_follow)
    key, _, value = text.partition("=")
    if not (row := setting(key)) or row.kind is tuple:
        return False
    if numbers_follow:
        return True
    if SPAN.fullmatch(value):  # a range with dots is a valid value of a setting, or in a list
        return ".." not in value or (flag == VARY and "," not in value)
    if flag == VARY:
        return not value or any(mark.strip() != "," for mark in SEPARATORS.findall(value))
    return bool(SEPARATORS.search(value))


def _is_study(name: str) -> bool:
    return name in shipped_studies() or name.endswith(".toml")


def _values(key: str, texts: Sequence[str]) -> list[str]:
    """Return the values that some words list or span, or else the usual values of a setting."""
    if span := SPAN.fullmatch(" ".join(texts)):
        if span[3]:
            return _steps(*map(Decimal, span.groups()))
        return [f"{value:g}" for value in values_to_try(key, [float(span[1]), float(span[2])])]
    if listed := [text for text in texts if not text.startswith("--")]:
        return listed
    if key == INCENTIVE:
        return [*PLAIN_LEVELS.values()]
    if (row := setting(key)) and row.choices:
        return [str(choice).lower() for choice in row.choices]
    return [f"{value:g}" for value in values_to_try(key)]


def _steps(start: Decimal, stop: Decimal, step: Decimal) -> list[str]:
    """Return evenly spaced values up to and including `stop`; empty if there would be too many."""
    if step > stop:  # MATLAB and Julia put the step in the middle
        stop, step = step, stop
    if abs(stop - start) >= MOST_STEPS * step:
        return []
    return [f"{(start + number * step).normalize():f}" for number in range(int((stop - start) / step) + 1)]


def _check(source: str | None, varied: Sequence[str]) -> None:
    """Raise `BadInput` unless every value of a sweep can be simulated."""
    from experiments.sweep import scenario_of_row

    study = typed_study(source, varied)
    first = {key: values[0] for key, values in study.parameters.items()}
    for key, values in study.parameters.items():
        for value in values:
            scenario_of_row(study, first | {key: value})
