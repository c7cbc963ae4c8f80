"""What a study's file may hold: its tables, the files that it names, its checks, and where a fault lies.

A results folder then needs nothing else: it can be resumed after the files were moved, on another machine too.
"""

from __future__ import annotations

import os
import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from pathlib import Path
from typing import TYPE_CHECKING, Any

from environment import frameworks
from environment.errors import BadInput, nearest, notice
from environment.formatting import NAME, listed
from environment.toml_files import decimal_commas, is_toml, read_text, read_toml, user_path
from experiments.sampling import Sample, within

if TYPE_CHECKING:
    from experiments.study import Study


# -- The tables of a study's file as they stand there, and what its plain fields may be --------

MOST_RUNS = 10_000_000

ALLOWED = {
    "name": f"a text in quotes: {NAME}, at most 64",
    "title": "a text in quotes, up to 4,000 characters",
    "question": "a text in quotes, up to 4,000 characters",
    "days": "a number above 0 and up to 36,525 (d)",
    "runs": f"a whole number from 1 to {MOST_RUNS:,}",
    "seed": "a whole number from 0 to 2**64 - 1",
    "precision": "a number above 0 and up to 10",
}
"""Descriptions of the allowed values of a study's fields."""


def read_study_toml(path: Path, where: str) -> dict[str, Any]:
    """The tables of a study's file.

    Errors
    ------
    BadInput
        For a file that cannot be read. A number too long to read is refused with what its field may be.
    """
    try:
        return read_toml(path, where)
    except BadInput as fault:
        if fault.field not in ALLOWED:
            raise
        raise BadInput(fault.field, fault.received, ALLOWED[fault.field], where=fault.where) from None


@contextmanager
def commas_noticed(path: Path, where: str) -> Iterator[None]:
    """While a study is checked, explain how lists with decimal commas are read, or why they are rejected."""
    lists = decimal_commas(read_text(path, where))
    try:
        yield
    except BadInput as fault:
        for each in lists:
            key = each.key.removeprefix("parameters.").removeprefix("sample.keys.")
            if key and key in fault.field:
                allowed = f"numbers with a decimal point: write [{', '.join(each.meant)}]"
                raise BadInput(each.key, each.written, allowed, where=where) from None
        raise
    for each in lists:
        notice(
            f"{where}: {each.key or 'a list'} = {each.written} is read as {listed(each.read)}; "
            f"for {listed(each.meant)} write a decimal point: [{', '.join(each.meant)}]"
        )


# -- The files that a study names: looked up beside it, and stored whole with it ---------------

PARTY = re.compile(r"(.+\.py)(:\w+)|(.+\.npz)()", re.IGNORECASE)
"""A decision rule of the user's own: a class in a file, or a solved policy."""


def with_files(study: Study, base: Path) -> Study:
    """The study with every framework and scenario file that it names.

    A file that is missing is left out: where a folder is resumed, it may hold it (`with_stored_files`).

    Parameters
    ----------
    base
        The folder of the study; what is not there is looked up in the current folder.

    Errors
    ------
    BadInput
        For a file that cannot be used.
    """
    from experiments.scenario import read_patch

    files = dict(study.files)
    changes: dict[str, Any] = {}
    for law in _laws(study):
        path = _beside(law, base)
        if law not in files and is_toml(law) and path is not None:
            files[law] = frameworks.to_mapping(frameworks.load(path))
    path = _beside(study.scenario, base)
    if study.scenario not in files and is_toml(study.scenario) and path is not None:
        if study.kind == "talks":  # whose settings carry the scenario by name
            changes["scenario"] = str(path)
        else:
            name, values, _ = read_patch(str(path))
            files[study.scenario] = {"name": name, "set": values}
    changes["settings"] = {key: _party(value, base) for key, value in study.settings.items()}
    changes["parameters"] = {
        key: tuple(_party(value, base) for value in values) for key, values in study.parameters.items()
    }
    return study.model_copy(update={**changes, "files": files})


def with_stored_files(study: Study, folder: Path) -> Study:
    """The study with the files that a results folder holds, where they are no longer where the study names them."""
    try:
        stored = read_toml(folder / "study.toml").get("files", {})
    except BadInput:
        return study
    named = {*_laws(study), study.scenario} - set(study.files)
    files = {name: stored[name] for name in named if isinstance(stored, dict) and name in stored}
    return study.model_copy(update={"files": {**study.files, **files}}) if files else study


def _laws(study: Study) -> Iterator[str]:
    """Every framework that a study names."""
    yield study.framework
    for lists in (study.parameters, *study.together.values()):
        yield from map(str, lists.get("framework", ()))
    for values in study.points:
        yield str(values.get("framework", study.framework))
    for names in study.named.values():
        for values in names.values():
            yield str(values.get("framework", study.framework))


def _beside(name: str, base: Path) -> Path | None:
    """The file that a study means; None where there is none."""
    path = user_path(name)
    return next((place for place in (base / path, path) if place.is_file()), None)


def _party(value: Any, base: Path) -> Any:
    """The text of a setting, with the file of a decision rule looked up as a framework's is."""
    rule = PARTY.fullmatch(value) if isinstance(value, str) else None
    if rule is None:
        return value
    file, name = (rule[1], rule[2]) if rule[1] else (rule[3], "")
    path = user_path(file)
    if path.is_file() or not (base / path).is_file():
        return value
    try:
        return os.path.relpath(base / path) + name
    except ValueError:  # on another drive of Windows
        return f"{(base / path).absolute()}{name}"


# -- Checks that involve several fields of a study ---------------------------------------------

FIXED_COLUMNS = (
    "framework", "scenario", "arm", "point", "baseline", "replication", "seed", "status", "error", "command",
    "ending", "days_survived",
)  # fmt: skip
MOST_POINTS = 100_000
MOST_REPLICATIONS = 2**32  # a replication is half of a counter of the random numbers


def check_study(study: Study, where: str) -> None:
    """Check that the fields of a study are consistent with each other."""
    if study.sample:
        check_sampled(study, study.sample, where)
    elif bool(study.parameters) == bool(study.points):
        raise BadInput("parameters", [*study.parameters], "either 'parameters' or 'points'", where=where)
    check_named(study, where)
    if study.size() > MOST_POINTS:
        raise BadInput("parameters", f"{study.size()} design points", f"at most {MOST_POINTS}", where=where)
    for number, point in enumerate(study.points):
        if tuple(point) != study.varied() or not point:
            raise BadInput(
                f"points.{number}", [*point], f"the keys {[*study.varied()]}, in order", where=where
            )
    rows = [tuple(map(repr, row.values())) for row in study.grid()]
    twice = next((row for row in rows if rows.count(row) > 1), None) if len(set(rows)) < len(rows) else None
    if twice:
        raise BadInput(", ".join(study.varied()), ", ".join(twice), "each design point once", where=where)
    for field in ("arms", "outcomes"):
        listed = getattr(study, field)
        if len(set(listed)) < len(listed):
            raise BadInput(field, [*listed], "each name once", where=where)
    if "full" not in study.arms:
        raise BadInput("arms", [*study.arms], "a list that contains 'full'", where=where)
    varied = (*study.parameters, *(study.points[0] if study.points else ()))
    for key in study.settings:
        if key in varied or key in ("ladder.arm", "framework"):
            allowed = "a key that the study does not itself set; it varies " + ", ".join(varied)
            raise BadInput(f"settings.{key}", study.settings[key], allowed, where=where)


def check_named(study: Study, where: str) -> None:
    """That values which stand for several settings are known, and that no setting is made twice."""
    _check_together(study, where)
    sources = {
        key: ("named", [*names], {setting for settings in names.values() for setting in settings})
        for key, names in study.named.items()
    }
    sources |= {
        key: ("together", [*next(iter(lists.values()))], {*lists}) for key, lists in study.together.items()
    }
    others = {key for key in (*study.parameters, *study.settings) if key not in sources}
    drawn = tuple(study.sample.keys) if study.sample else ()
    for key, (table, values, own) in sources.items():
        if key in (*FIXED_COLUMNS, *study.outcomes):
            allowed = "a name that no column of the runs has: not " + ", ".join(FIXED_COLUMNS)
            raise BadInput(table, key, allowed, where=where)
        listed = (*study.parameters.get(key, ()), *(point[key] for point in study.points if key in point))
        for number, value in enumerate(listed):
            if value not in values:
                known = ", ".join(map(str, values))
                guess = nearest(str(value), [*map(str, values)])
                raise BadInput(
                    f"parameters.{key}.{number}", value, f"one of {known}", where=where, nearest=guess
                )
        twice = sorted(own & others) or _overlapping(own, drawn)
        if twice:
            allowed = "a key that is set in one place only"
            raise BadInput(f"{table}.{key}", twice[0], allowed, where=where)
        others |= own


def _check_together(study: Study, where: str) -> None:
    """That parameters which move in step have as many values each, the first every value once."""
    for name, lists in study.together.items():
        if name in study.named:
            raise BadInput("together", name, "a name that `named` does not have", where=where)
        (first, values), *others = lists.items()
        if len(set(map(repr, values))) < len(values):
            raise BadInput(f"together.{name}.{first}", [*values], "each value once", where=where)
        for key, own in others:
            if len(own) != len(values):
                allowed = f"{len(values)} values, as many as {first} has"
                raise BadInput(f"together.{name}.{key}", f"{len(own)} values", allowed, where=where)


def _overlapping(keys: Iterable[str], others: Sequence[str]) -> list[str]:
    """Keys of which another one is a part, or that are a part of another."""
    return sorted(
        key for key in keys if any(within(key, [other]) or within(other, [key]) for other in others)
    )


def check_sampled(study: Study, sample: Sample, where: str) -> None:
    """That a sample fits the rest of its study."""
    if study.kind != "ceasefire" or study.points or study.precision is not None:
        allowed = "a study of cease-fires with a fixed number of runs, without 'points' and 'precision'"
        raise BadInput("sample", sample.method, allowed, where=where)
    if sample.size * study.runs > MOST_REPLICATIONS:
        allowed = f"at most {MOST_REPLICATIONS:,} replications, each row of the sample with its own"
        raise BadInput("sample.size", sample.size, allowed, where=where)
    for key in sample.keys:
        if _overlapping([key], [other for other in sample.keys if other != key]):
            raise BadInput(f"sample.keys.{key}", key, "keys of which none is a part of another", where=where)
        if within(key, (*study.settings, *study.parameters)) or any(
            within(other, [key]) for other in (*study.settings, *study.parameters)
        ):
            raise BadInput(f"sample.keys.{key}", key, "a key that the study does not itself set", where=where)


# -- Where in a study a fault lies that shows only when its scenarios are resolved -------------

OPTIONS = (None, "--set", "--days")
"""What a scenario names as the origin of its settings; for a study that is the study itself."""
FIELDS = {"scenario.days": "days"}


@contextmanager
def named(study: Study, point: int, values: Mapping[str, Any]) -> Iterator[None]:
    """Blame a value that cannot be used on the place in the study where it stands."""
    try:
        yield
    except BadInput as fault:
        if study.sample is not None:  # nobody wrote the values of a sampled point down
            raise _moved(fault, fault.field, f"sampled point {point} of {study.name}") from None
        place = next(
            (
                location
                for key in (fault.field, f"framework.{fault.field}")
                if (location := _place(study, values, key))
            ),
            None,
        )
        if place is None and fault.where not in OPTIONS:
            raise
        raise _moved(fault, place or FIELDS.get(fault.field, fault.field), study.name) from None


@contextmanager
def blamed(study: Study, source: str, typed: Mapping[str, Any]) -> Iterator[None]:
    """Name the file that a person gave, or ``--set`` where a setting was typed, in place of the study's name."""
    try:
        yield
    except BadInput as fault:
        if fault.where != study.name:
            raise
        key = fault.field.removeprefix("settings.")
        if key in typed:
            raise _moved(fault, key, "--set") from None
        raise _moved(fault, fault.field, source) from None


def _place(study: Study, values: Mapping[str, Any], key: str) -> str | None:
    """Where a study sets a key, or the group that it is of."""
    for varied in values:
        if varied in study.named:
            name = str(values[varied])
            if any(within(key, [own]) for own in study.named[varied].get(name, {})):
                return f"named.{varied}.{name}.{key}"
        elif varied in study.together:
            if any(within(key, [own]) for own in study.together[varied]):
                return f"together.{varied}.{key}"
        elif within(key, [varied]):
            return f"points.{varied}" if study.points else f"parameters.{varied}"
    return next((f"settings.{own}" for own in study.settings if within(key, [own])), None)


def _moved(fault: BadInput, field: str, where: str) -> BadInput:
    return BadInput(field, fault.received, fault.allowed, where=where, nearest=fault.nearest)
