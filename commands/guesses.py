"""Find the sweep that a refused command line was meant to be."""

from __future__ import annotations

import re
from collections.abc import Sequence

import click

from commands.typed_study import VARY, typed_study
from environment.errors import BadInput
from environment.frameworks import framework as frameworks
from environment.support.platforms import shell_join
from experiments.designs.study import shipped_studies
from experiments.designs.targets import values_to_try
from experiments.settings.plain_names import INCENTIVE, PLAIN_LEVELS, stored_framework
from experiments.settings.table import setting

SEPARATORS = re.compile(r"[\s,;=\[\]]+")
ASSIGNMENTS = ("--set", "--change", VARY)
SPAN = re.compile(r"(?:--(?:from|min|start) )?(\d*\.?\d+)(?:[:-]| --(?:to|max|stop) | to )(\d*\.?\d+)\b.*")
"""Matches two ends in place of a list of values, as in "0:1:0.1" and "--from 0 --to 1"."""
NUMBERS = re.compile(r"[\d.]+(,[\d.]+)+")


def intended_sweep(words: Sequence[str], command: click.Command, sweep: click.Command) -> str:
    """Return a command line with ``--vary`` for the words that a command refused; empty if none would be valid."""
    loose, options = _loose_words(words, command, sweep)
    names: list[str] = []
    given: dict[str, list[str]] = {}
    current = names
    for word in loose:
        if setting(key := word.removeprefix("--").replace("-", "_")) or key == "framework":
            current = given.setdefault(key, [])
        else:
            current.append(word)
    names = [name for name in names if not name.startswith("--")]
    source = next((name for name in names if command is sweep and _is_study(name)), None)
    compared = [name for name in names if name != source]
    if not all(stored_framework(name) in frameworks.shipped() or name.endswith(".toml") for name in compared):
        return ""
    if command is sweep and not any(given.values()) and all(map(_is_study, given)):
        return ""  # it names a study, and was refused for another reason
    try:
        grid = {key: _values(key, texts) for key, texts in given.items()}
        varied = [f"{key}={','.join(values)}" for key, values in grid.items() if len(values) > 1]
        if not varied or (command is sweep and not compared and _are_typed(varied, words)):
            return ""
        options += [
            word
            for key, values in grid.items()
            if len(values) == 1
            for word in ("--set", f"{key}={values[0]}")
        ]
        if len(compared) > 1:
            varied.insert(0, f"framework={','.join(compared)}")
        elif compared:
            options += ["--framework", *compared]
        _check(source, varied)
    except BadInput:
        return ""
    factors = [word for pair in varied for word in (VARY, pair)]
    return shell_join(["ceasefire", "sweep", *filter(None, [source]), *factors, *options])


def _loose_words(
    words: Sequence[str], command: click.Command, sweep: click.Command
) -> tuple[list[str], list[str]]:
    """Split a command line into the names and values that it may vary, and the options that a sweep can keep."""
    of_sweep = _options(sweep)
    known = _options(command) | of_sweep
    loose: list[str] = []
    kept: list[str] = []
    rest = [part for word in words for part in (word.split("=", 1) if word.startswith("--") else [word])]
    while rest:
        word = rest.pop(0)
        if word not in known:
            loose += [word] if word.endswith(".toml") else SEPARATORS.split(word)
            continue
        values = [rest.pop(0)] if rest and not known[word].is_flag else []
        value = "".join(values)
        if word == "--days" and NUMBERS.fullmatch(value):
            loose += [word, *value.split(",")]
        elif word == "--set" and not _may_be_varied(value, rest):
            kept += [word, *values]
        elif word in ASSIGNMENTS:
            loose += SEPARATORS.split(value)
        elif word in of_sweep:
            kept += [word, *values]
    return [*filter(None, loose)], kept


def _options(command: click.Command) -> dict[str, click.Option]:
    return {flag: each for each in command.params if isinstance(each, click.Option) for flag in each.opts}


def _may_be_varied(pair: str, following: Sequence[str]) -> bool:
    """Return whether ``--set`` gives several values to a setting that takes one."""
    key, _, value = pair.partition("=")
    row = setting(key)
    continues = bool(following) and following[0][:1].isdecimal()
    has_several = bool(SEPARATORS.search(value) or SPAN.fullmatch(value)) or continues
    return has_several and row is not None and row.kind is not tuple


def _is_study(name: str) -> bool:
    return name in shipped_studies() or name.endswith(".toml")


def _are_typed(varied: Sequence[str], words: Sequence[str]) -> bool:
    """Return whether a command line already gives each of these factors to ``--vary``."""
    line = " ".join([*words, ""]).replace(f"{VARY}=", f"{VARY} ")
    return all(f"{VARY} {pair} " in line for pair in varied)


def _values(key: str, texts: Sequence[str]) -> list[str]:
    """Return the values that some words list or span, or else the usual values of a setting."""
    if span := SPAN.fullmatch(" ".join(texts)):
        return [f"{value:g}" for value in values_to_try(key, [*map(float, span.groups())])]
    if listed := [text for text in texts if not text.startswith("--")]:
        return listed
    if key == INCENTIVE:
        return [*PLAIN_LEVELS.values()]
    if (row := setting(key)) and row.choices:
        return [str(choice).lower() for choice in row.choices]
    return [f"{value:g}" for value in values_to_try(key)]


def _check(source: str | None, varied: Sequence[str]) -> None:
    """Raise `BadInput` unless every value of a sweep can be simulated."""
    from experiments.sweep import scenario_of_row

    study = typed_study(source, varied)
    first = {key: values[0] for key, values in study.parameters.items()}
    for key, values in study.parameters.items():
        for value in values:
            scenario_of_row(study, first | {key: value})
