"""Reads a study: one question, the design that answers it and what is measured, as a TOML file.

`load_study` reads a shipped study by name or a user's file and `parse_study` checks it;
`experiments.plan` writes it back.
"""

from __future__ import annotations

import os
import re
from collections.abc import Iterator, Mapping
from pathlib import Path
from types import MappingProxyType
from typing import TYPE_CHECKING, Any

from pydantic import ValidationError
from pydantic_core import ErrorDetails

from environment import frameworks
from environment.errors import BadInput, nearest, notice
from environment.formatting import as_kind, as_name, meant
from environment.plain_values import plain_arguments, plain_settings
from environment.sourced import NOTHING
from environment.toml_files import is_toml, read_toml, user_path
from experiments.keys import unquote_number
from experiments.sampling import Sample, read_sample
from experiments.study_model import (
    DEFAULT_SEED,
    FRAMEWORK_SETTINGS,
    LITERALS,
    NESTED,
    NUMBERS,
    PATTERNS,
    Figure,
    Mark,
    Study,
    Value,
    Violator,
    check_study,
)
from experiments.study_toml import ALLOWED, commas_noticed, read_study_toml
from packaging_support.names import former_names

if not TYPE_CHECKING:
    __getattr__ = former_names(__name__)

__all__ = [
    "DEFAULT_SEED",
    "FRAMEWORK_SETTINGS",
    "NESTED",
    "Study",
    "Value",
    "Violator",
    "load_study",
    "override",
    "parse_study",
]

SHIPPED = Path(__file__).parent / "studies"
SPELLED_OUT = {
    "kind",
    "scenario",
    "runs",
    "seed",
    "arms",
    "outcomes",
    "comparison",
    "framework_settings",
    "settings",
}
"""Keys by which the study.toml of a results folder is recognised: it spells out every default."""


def shipped_studies() -> list[str]:
    """Names of the studies that come with the project."""
    return sorted(path.stem for path in SHIPPED.glob("*.toml"))


def load_study(source: str | Path) -> Study:
    """Read a study by shipped name or from a TOML file, with the files that it names.

    Raises
    ------
    BadInput
        For an unknown name, an unreadable file or any fault inside it.
    """
    if str(source) in shipped_studies():
        return parse_study(read_toml(SHIPPED / f"{source}.toml"), str(source))
    path = user_path(source)
    if not is_toml(path):
        allowed = f"a TOML file or one of {', '.join(shipped_studies())}"
        raise BadInput("study", str(source), allowed, nearest=nearest(str(source), shipped_studies()))
    raw = {"name": name_of(path), **read_study_toml(path, str(source))}
    if raw.keys() >= SPELLED_OUT and "fixed_parameters" not in raw:
        notice(
            f"{source} was stored by model version 7 or earlier, so it is run with fixed_parameters = true"
        )
        raw["fixed_parameters"] = True
    with commas_noticed(path, str(source)):
        study = parse_study(raw, str(source))
    return with_files(study, path.parent)


def stored_study(folder: Path) -> Study:
    """Read the study of a results folder, without opening the files that it names."""
    earlier = {"fixed_parameters": True}  # model version 7 and earlier had no other kind of run
    return parse_study(earlier | read_toml(folder / "study.toml", "study.toml"), "study.toml")


def name_of(path: Path) -> str:
    """The name of a study whose file gives none: that of the file, as far as a name may look like it."""
    return re.sub("[^a-z0-9]+", "-", path.stem.lower()).strip("-")[:64] or "study"


@plain_arguments
def parse_study(raw: Mapping[str, Any], where: str) -> Study:
    """Check a study and fill in its defaults.

    Parameters
    ----------
    raw
        What the TOML file holds. ``frameworks = [...]`` is short for a parameter ``framework``. Every key but
        the design (`parameters`, `points`, `named` or `sample`) may be left out. Arrays and Series may stand for
        lists, and a DataFrame for `points`.
    where
        File or option that the values came from, for the message.

    Raises
    ------
    BadInput
        The first fault, which carries the others.
    """
    _check_keys(raw, (), where)
    plain = dict(raw)
    for key in ("settings", "parameters"):
        if isinstance(plain.get(key), Mapping):
            plain[key] = flatten(plain[key])
    if isinstance(plain.get("named"), Mapping):
        _spell_out(plain)
    if isinstance(plain.get("together"), Mapping):
        _list_first(plain)
    if isinstance(plain.get("sample"), Mapping):
        table = dict(plain["sample"])
        if isinstance(table.get("keys"), Mapping):
            table["keys"] = flatten(table["keys"])
        plain["sample"] = read_sample(table, where)
    if isinstance(plain.get("points"), list):
        plain["points"] = [flatten(p) if isinstance(p, Mapping) else p for p in plain["points"]]
    if "frameworks" in plain:
        if "framework" in plain:
            raise BadInput("frameworks", plain["frameworks"], "not together with 'framework'", where=where)
        others = plain.get("parameters", {})
        if isinstance(others, Mapping):
            plain["parameters"] = {"framework": plain.pop("frameworks"), **others}
    plain = _without_quotes(plain)
    plain.setdefault("title", plain.get("name", "study"))
    plain.setdefault("question", _question(plain))
    try:
        study = Study.model_validate(plain)
    except ValidationError as error:
        raise _faults(error, where) from None
    check_study(study, where)
    if study.sample or study.kind == "talks":
        return study.model_copy(update={"fixed_parameters": True})
    return study


def override(study: Study, where: str, **changes: Any) -> Study:
    """The study with some fields replaced and checked again; settings are added to its own.

    Parameters
    ----------
    where
        Where the changes came from, for the message, e.g. ``command line``.
    changes
        Fields by name; None leaves a field as it is. A number of runs, and a sample, replace the study's precision.
    """
    fields = {key: value for key, value in changes.items() if value is not None}
    fields["settings"] = {**study.settings, **flatten(plain_settings(fields.get("settings")))}
    own = study.model_dump(exclude_none=True, mode="json")
    if {"runs", "sample"} & fields.keys():
        own.pop("precision", None)
    return parse_study({**own, **fields}, where)


def flatten(table: Mapping[str, Any], prefix: str = "") -> dict[str, Any]:
    """Nested tables as one table of dotted keys (TOML nests a dotted key that is not quoted)."""
    flat: dict[str, Any] = {}
    for key, value in table.items():
        if isinstance(value, Mapping):
            flat.update(flatten(value, f"{prefix}{key}."))
        else:
            flat[f"{prefix}{key}"] = value
    return flat


def _check_keys(values: Any, path: tuple[str, ...], where: str) -> None:
    """That no key has a line break: later messages name keys as they are."""
    listed = enumerate(values) if isinstance(values, list) else ()
    for key, inner in values.items() if isinstance(values, Mapping) else listed:
        if {"\n", "\r"} & {*str(key)}:
            raise BadInput(".".join(path) or "study", key, "a key without a line break", where=where)
        _check_keys(inner, (*path, str(key)), where)


def _spell_out(plain: dict[str, Any]) -> None:
    """Named values with flat settings; a parameter whose names are not listed takes all of them."""
    named = {
        key: {name: flatten(kept) if isinstance(kept, Mapping) else kept for name, kept in names.items()}
        if isinstance(names, Mapping)
        else names
        for key, names in plain["named"].items()
    }
    listed = plain.get("parameters", {})
    if isinstance(listed, Mapping) and not plain.get("points"):
        every = {k: list(names) for k, names in named.items() if isinstance(names, Mapping) and names}
        plain["parameters"] = {**listed, **{k: names for k, names in every.items() if k not in listed}}
    plain["named"] = named


def _list_first(plain: dict[str, Any]) -> None:
    """Parameters that move in step, with flat keys; one that is not listed takes every value of its first key."""
    plain["together"] = together = {
        name: flatten(lists) if isinstance(lists, Mapping) else lists
        for name, lists in plain["together"].items()
    }
    listed = plain.get("parameters", {})
    if isinstance(listed, Mapping) and not plain.get("points"):
        every = {k: next(iter(v.values())) for k, v in together.items() if isinstance(v, Mapping) and v}
        plain["parameters"] = {
            **listed,
            **{key: values for key, values in every.items() if key not in listed},
        }


def _without_quotes(plain: dict[str, Any]) -> dict[str, Any]:
    """Numbers that stand in quotes, as from a command line or a spreadsheet, as numbers."""
    fields = {key: as_kind(NUMBERS[key], value) if key in NUMBERS else value for key, value in plain.items()}
    if isinstance(plain.get("settings"), Mapping):
        fields["settings"] = {key: unquote_number(key, value) for key, value in plain["settings"].items()}
    if isinstance(plain.get("parameters"), Mapping):
        first = {
            name: next(iter(lists), name)
            for name, lists in (plain.get("together") or {}).items()
            if isinstance(lists, Mapping)
        }
        fields["parameters"] = _numbers(plain["parameters"], first)
    if isinstance(plain.get("together"), Mapping):
        fields["together"] = {
            name: _numbers(lists) if isinstance(lists, Mapping) else lists
            for name, lists in plain["together"].items()
        }
    if isinstance(plain.get("points"), list | tuple):
        fields["points"] = [
            {key: unquote_number(key, value) for key, value in point.items()}
            if isinstance(point, Mapping)
            else point
            for point in plain["points"]
        ]
    return fields


def _numbers(lists: Mapping[str, Any], known: Mapping[str, str] = MappingProxyType({})) -> dict[str, Any]:
    """Lists of values by key; `known` has the keys that other names stand for."""
    return {
        key: [unquote_number(known.get(key, key), value) for value in values]
        if isinstance(values, list | tuple)
        else values
        for key, values in lists.items()
    }


def _question(plain: Mapping[str, Any]) -> str:
    """The question of a study that states none, from what it varies."""
    listed, points = plain.get("parameters"), plain.get("points")
    varied = listed or (points[0] if isinstance(points, list) and points else None)
    names = ", ".join(map(str, varied)) if isinstance(varied, Mapping) else "the sampled parameters"
    what = (
        "the deterrence effect"
        if plain.get("sample") or plain.get("kind") == "talks"
        else "cease-fire survival"
    )
    return f"How does {what} depend on {names}?"[:4000]


def _faults(error: ValidationError, where: str) -> BadInput:
    """The first fault that pydantic found, which carries the others."""
    first, *others = [_fault(each, where) for each in error.errors(include_url=False)]
    return BadInput(
        first.field, first.received, first.allowed, where=where, nearest=first.nearest, others=others
    )


def _fault(fault: ErrorDetails, where: str) -> BadInput:
    field = ".".join(str(part) for part in fault["loc"] if part != "[key]") or "study"
    received = fault["input"]
    allowed = ALLOWED.get(field) or fault["msg"].removeprefix("Input should be ")
    guess = None
    if fault["type"] == "extra_forbidden":
        names = _names(fault)
        received, allowed = fault["loc"][-1], "a key among " + ", ".join(names)
        guess = nearest(str(received), names)
    elif fault["type"] == "missing":
        received, allowed = NOTHING, "a value (the field is required)"
    elif fault["type"] == "tuple_type":
        allowed = "a list in square brackets, such as [0.22, 0.5]"
    elif field in NUMBERS:
        guess = meant(received, "d" if field == "days" else "")
    elif fault["type"] == "literal_error":
        guess = nearest(str(received), LITERALS)
    elif fault["type"] == "string_pattern_mismatch":
        pattern = fault["ctx"]["pattern"]
        allowed = next(text for begin, text in PATTERNS.items() if pattern.startswith(begin))
        guess = as_name(received) if field == "name" else None
    return BadInput(field, received, allowed, where=where, nearest=guess)


def _names(fault: ErrorDetails) -> list[str]:
    inner = fault["loc"][0] if len(fault["loc"]) > 1 else ""
    if inner == "sample":
        return list(Sample.model_fields)
    if inner == "figure":
        return list(Mark.model_fields if "marks" in fault["loc"][:-1] else Figure.model_fields)
    return [*Study.model_fields, "frameworks"]


# -- The file itself ---------------------------------------------------------------------------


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

    Raises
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
