"""A study: one question, the design that answers it and what is measured, as a TOML file.

`load_study` reads a shipped study by name or a user's file and `parse_study` checks it;
`experiments.plan` writes it back.
"""

from __future__ import annotations

import math
import re
from collections.abc import Mapping
from itertools import product
from pathlib import Path
from types import MappingProxyType
from typing import Annotated, Any, Literal

from pydantic import BaseModel, BeforeValidator, ConfigDict, Field, StringConstraints, ValidationError
from pydantic_core import ErrorDetails, PydanticCustomError

from environment.errors import BadInput, nearest
from environment.formatting import NAME, as_kind, as_name, meant
from environment.parameters import expanded
from environment.sourced import NOTHING
from environment.toml_files import is_toml, read_toml, user_path
from experiments.keys import BESIDE, LOSS, VIOLATORS, unquote_number
from experiments.sampling import Sample, draw, read_sample, within
from experiments.study_files import (
    ALLOWED,
    MOST_RUNS,
    check_study,
    commas_noticed,
    read_study_toml,
    with_files,
)

SHIPPED = Path(__file__).parent / "studies"
DEFAULT_SEED = 1
LARGEST_SEED = 2**64 - 1
NESTED = ("opportunities", "reviews", "full")
"""The arms in which the ladder is weighed at opportunities only, at reviews as well, and in full."""
# Settings that cannot reach a cease-fire in which nobody is bound to act (see design.py).
FRAMEWORK_SETTINGS = ("reliability", "cohesion", "response")

LITERALS = (
    "opportunities", "reviews", "full", "same-monitoring", "observe-only", "ceasefire", "talks",
    "latin-hypercube", "sobol", "morris", "posterior", *VIOLATORS,
)  # fmt: skip

NUMBERS: dict[str, type] = {"days": float, "runs": int, "seed": int, "precision": float}

type Value = bool | int | float | str
type Comparison = Literal["same-monitoring", "observe-only"]
type Arm = Literal["opportunities", "reviews", "full"]
type Kind = Literal["ceasefire", "talks"]
type Violator = Literal["hardly", "marginally", "strongly"]


def _scalar(value: Any) -> Any:
    finite = not isinstance(value, float) or math.isfinite(value)
    if isinstance(value, bool | int | float | str) and finite:
        return value
    raise PydanticCustomError("scalar", "Input should be a finite number, true, false or a text")


def _setting(value: Any) -> Any:
    return [_scalar(item) for item in value] if isinstance(value, list) else _scalar(value)


Scalar = Annotated[Any, BeforeValidator(_scalar)]
Setting = Annotated[Any, BeforeValidator(_setting)]
Values = Annotated[tuple[Scalar, ...], Field(min_length=1)]
Name = Annotated[str, StringConstraints(pattern=r"^[a-z0-9][a-z0-9-]{0,63}$")]
Label = Annotated[str, StringConstraints(pattern=r"^[a-z][a-z_]{0,31}$")]
ValueName = Annotated[str, StringConstraints(pattern=r"^[^\s,;\"][^,;\"\x00-\x1f]{0,63}$")]
PATTERNS = {
    "^[a-z0-9": f"{NAME}, at most 64",
    "^[a-z]": "lower-case letters and underscores, at most 32",
    "^[^": "a text without commas, semicolons and quotes, at most 64 characters",
}
"""Descriptions of the allowed texts, by the beginning of their pattern."""
Text = Annotated[str, StringConstraints(strict=True, min_length=1, max_length=4000)]


class _Strict(BaseModel):
    model_config = ConfigDict(extra="forbid", frozen=True)


class Mark(_Strict):
    """A value on the horizontal axis worth a labelled line, e.g. a measured reliability."""

    value: Annotated[float, Field(strict=True, allow_inf_nan=False)]
    label: Text


class Figure(_Strict):
    """Hints for the figure: the label of the horizontal axis and the marks on it."""

    x_label: str = ""
    marks: tuple[Mark, ...] = ()


class Study(_Strict):
    """A study as `parse_study` leaves it: checked, every default filled in.

    Parameters
    ----------
    kind
        What a run is: one cease-fire, or a course of talks and the truces that follow.
    parameters, points
        The design: a grid (every combination of the values listed per dotted key) or a list of
        points. The key ``framework`` varies the framework itself.
    named
        Values that stand for several settings at once: parameter, name of the value, its settings (the
        framework may be among them). All names of a parameter are varied unless `parameters` lists some.
    together
        Parameters that move in step: name, and by dotted key as many values each. The name's own values are those of
        the first key.
    sample
        Points drawn over ranges, each crossed with the grid where there is one.
    runs
        Paired replications per design point; the most of them, where `precision` is given.
    precision
        Width of the 95% interval of every primary effect at which the sweep may stop.
    arms
        Nested arms of the framework. All three, `NESTED`, split the effect into general and immediate deterrence and
        denial, at three times the runs.
    comparison
        What the framework is compared with: nobody bound and its own monitoring and attribution
        (so that the effect is that of the response), or the framework observe-only as shipped.
    framework_settings
        Keys, or groups of keys, that the comparison arm (observe-only) does without.
    files
        What the framework and scenario files hold that the study names; filled in when it is read.
    violators
        Further types of violator for which the framework in full and observe-only are run as well: their results stand
        in `headline.csv`, the effects are those of the scenario's own violator.
    """

    name: Name = "study"
    title: Text
    question: Text
    kind: Kind = "ceasefire"
    framework: Text = "multi-tier"
    scenario: Text = "baseline"
    days: Annotated[float, Field(strict=True, gt=0, le=36525, allow_inf_nan=False)] | None = None
    runs: Annotated[int, Field(strict=True, ge=1, le=MOST_RUNS)] = 100
    seed: Annotated[int, Field(strict=True, ge=0, le=LARGEST_SEED)] | None = None
    precision: Annotated[float, Field(strict=True, gt=0, le=10, allow_inf_nan=False)] | None = None
    arms: Annotated[tuple[Arm, ...], Field(min_length=1)] = ("full",)
    outcomes: Annotated[tuple[Text, ...], Field(min_length=1)] = ("violence", "days_survived")
    comparison: Comparison = "same-monitoring"
    framework_settings: tuple[Text, ...] = FRAMEWORK_SETTINGS
    violators: tuple[Violator, ...] = ()
    settings: dict[str, Setting] = {}
    parameters: dict[str, Values] = {}
    points: tuple[dict[str, Scalar], ...] = ()
    named: dict[Label, Annotated[dict[ValueName, dict[str, Setting]], Field(min_length=1)]] = {}
    together: dict[Label, Annotated[dict[str, Values], Field(min_length=1)]] = {}
    sample: Sample | None = None
    figure: Figure = Figure()
    files: dict[str, dict[str, Any]] = {}

    def varied(self) -> tuple[str, ...]:
        """Names of the parameters varied: those that are drawn, then the grid's in the order of the file."""
        if self.points:
            return tuple(self.points[0])
        return (*self._sampled()[0], *self.parameters) if self.sample else tuple(self.parameters)

    def grid(self) -> list[dict[str, Value]]:
        """The combinations of the values listed; a single empty one where only a sample is taken."""
        if self.points:
            return [dict(point) for point in self.points]
        return [dict(zip(self.parameters, row, strict=True)) for row in product(*self.parameters.values())]

    def rows(self) -> list[dict[str, Value]]:
        """The design points, each a value per parameter; the last parameter varies fastest.

        Every sampled point stands with every combination of the grid, one after the other.
        """
        if self.sample is None:
            return self.grid()
        return [{**point, **values} for point in self._sampled() for values in self.grid()]

    def settings_at(self, values: Mapping[str, Value]) -> tuple[str, dict[str, Any]]:
        """Framework and settings of a design point, what has a name spelled out."""
        settings: dict[str, Any] = {"framework": self.framework, **self.settings}
        for key, value in values.items():
            settings |= self.meant(key, value)
        return str(settings.pop("framework")), settings

    def meant(self, key: str, value: Value) -> dict[str, Any]:
        """The settings that a value of a parameter stands for."""
        if key in self.named:
            return dict(self.named[key][str(value)])
        if key in self.together:
            lists = self.together[key]
            place = next(iter(lists.values())).index(value)
            return {own: each[place] for own, each in lists.items()}
        return {key: value}

    def columns(self) -> list[tuple[dict[str, Value], dict[str, Value]]]:
        """Every point of the grid: its values, and the same with those that move in step, each under its key."""
        return [
            (
                row,
                row
                | {
                    own: v
                    for key in self.together
                    if key in row
                    for own, v in self.meant(key, row[key]).items()
                },
            )
            for row in self.grid()
        ]

    def loss(self) -> float | None:
        """What an hour of expanded attack costs the violator, where the study sets it for all of its points."""
        usual = {key: value for key, value in self.settings.items() if key != BESIDE}
        loss = expanded(usual).get(LOSS)
        return float(loss) if isinstance(loss, int | float) else None

    def further_violators(self) -> tuple[str, ...]:
        """Types of violator that are run beside the study's own; none where the study chooses the type itself."""
        chosen = (
            *self.settings,
            *self.varied(),
            *(key for names in self.named.values() for own in names.values() for key in own),
            *(key for lists in self.together.values() for key in lists),
        )
        return (
            ()
            if self.sample or any(key == "violator" or within(LOSS, [key]) for key in chosen)
            else self.violators
        )

    def size(self) -> int:
        """Number of design points."""
        grid = len(self.points) or math.prod(len(values) for values in self.parameters.values())
        return grid if self.sample is None else grid * self.sample.points()

    def first_replication(self, point: int) -> int:
        """Number of the first replication of a design point: each row of a sample has numbers of its own."""
        if self.sample is None:
            return 0
        return point // (len(self.grid()) * self.sample.row_length()) * self.runs

    def _sampled(self) -> list[dict[str, Value]]:
        """The sampled points; what the study itself sets is left out of the posterior's."""
        assert self.sample is not None
        points = draw(self.sample).points
        if self.sample.method != "posterior":
            return points
        names = (*self.settings, *self.parameters)
        return [{key: value for key, value in point.items() if not within(key, names)} for point in points]


def shipped_studies() -> list[str]:
    """Names of the studies that come with the project."""
    return sorted(path.stem for path in SHIPPED.glob("*.toml"))


def load_study(source: str | Path) -> Study:
    """Read a study by shipped name or from a TOML file, with the files that it names.

    Errors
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
    with commas_noticed(path, str(source)):
        study = parse_study(raw, str(source))
    return with_files(study, path.parent)


def stored_study(folder: Path) -> Study:
    """The study of a results folder; files that it names are not opened."""
    return parse_study(read_toml(folder / "study.toml", "study.toml"), "study.toml")


def name_of(path: Path) -> str:
    """The name of a study whose file gives none: that of the file, as far as a name may look like it."""
    return re.sub("[^a-z0-9]+", "-", path.stem.lower()).strip("-")[:64] or "study"


def parse_study(raw: Mapping[str, Any], where: str) -> Study:
    """Check a study of plain values and fill in its defaults.

    Parameters
    ----------
    raw
        What the TOML file holds. ``frameworks = [...]`` is short for a parameter ``framework``. Every key but
        the design (`parameters`, `points`, `named` or `sample`) may be left out.
    where
        File or option that the values came from, for the message.

    Errors
    ------
    BadInput
        The first fault, which carries the others.
    """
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
    fields["settings"] = {**study.settings, **flatten(fields.get("settings", {}))}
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
    return f"How does the deterrence effect depend on {names}?"[:4000]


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
