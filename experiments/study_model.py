"""What a study is: its fields, the checks that involve several of them, and where a fault lies."""

from __future__ import annotations

import math
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from itertools import product
from typing import Annotated, Any, Literal

from pydantic import BaseModel, BeforeValidator, ConfigDict, Field, StringConstraints
from pydantic_core import PydanticCustomError

from environment.errors import BadInput, nearest
from environment.formatting import NAME
from environment.frameworks import caveats
from environment.parameters import expanded
from experiments.keys import BESIDE, LOSS, VIOLATORS
from experiments.sampling import ASSUMPTIONS, OVER_SETS, Sample, draw, within
from experiments.study_toml import MOST_RUNS

DEFAULT_SEED = 1
DEFAULT_RUNS = 400
"""Runs per design point and arm of a study that names no number: 100 parameter sets."""
LARGEST_SEED = 2**64 - 1
NESTED = ("opportunities", "reviews", "full")
"""The arms in which the ladder is weighed at opportunities only, at reviews as well, and in full."""
# Settings that cannot reach a cease-fire in which nobody is bound to act (see design.py).
FRAMEWORK_SETTINGS = ("reliability", "cohesion", "response")

LITERALS = (
    "opportunities", "reviews", "full", "same-monitoring", "shared", "observe-only", "ceasefire", "talks",
    "latin-hypercube", "sobol", "morris", "posterior", ASSUMPTIONS, *VIOLATORS,
)  # fmt: skip

NUMBERS: dict[str, type] = {"days": float, "runs": int, "seed": int, "precision": float}

type Value = bool | int | float | str
type Comparison = Literal["same-monitoring", "shared", "observe-only"]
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
    fixed_parameters
        Whether all runs use the default values of the calibrated parameters. Otherwise each block of four replications
        draws a parameter set (`experiments.parameter_sets`). Always true for talks and for sampled studies, whose
        design points state their parameters.
    precision
        Width of the 95% interval of every primary effect at which the sweep may stop.
    arms
        Nested arms of the framework. All three, `NESTED`, split the effect into general and immediate deterrence and
        denial, at three times the runs.
    comparison
        Which monitoring the baselines have. ``same-monitoring``: that of each point's framework, so that the effect is
        that of the response. ``shared``: one for all frameworks, which is their own if they agree and otherwise the
        plan's. ``observe-only``: that of the built-in framework of this name.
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
    runs: Annotated[int, Field(strict=True, ge=1, le=MOST_RUNS)] = DEFAULT_RUNS
    fixed_parameters: Annotated[bool, Field(strict=True)] = False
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

    def caveats(self) -> list[str]:
        """Return the notes that outputs must carry about the frameworks of the design points."""
        return caveats({self.settings_at(row)[0] for row in self.rows()})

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

    def sets_violator(self) -> bool:
        """Return whether the study sets or varies Russia's incentive to attack."""
        chosen = (
            *self.settings,
            *self.varied(),
            *(key for names in self.named.values() for own in names.values() for key in own),
            *(key for lists in self.together.values() for key in lists),
        )
        return any(key == "violator" or within(LOSS, [key]) for key in chosen)

    def further_violators(self) -> tuple[str, ...]:
        """Types of violator that are run beside the study's own; none where the study chooses the type itself."""
        return () if self.sample or self.sets_violator() else self.violators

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
        """The sampled points; what the study itself sets is left out of complete parameter sets."""
        assert self.sample is not None
        points = draw(self.sample).points
        if self.sample.method not in OVER_SETS:
            return points
        names = (*self.settings, *expanded(self.settings), *self.parameters)
        free = [key for key in points[0] if not within(key, names)]
        return (
            points if len(free) == len(points[0]) else [{key: point[key] for key in free} for point in points]
        )


# -- Checks that involve several fields of a study ---------------------------------------------

FIXED_COLUMNS = (
    "framework", "scenario", "arm", "point", "baseline", "replication", "seed", "status", "error", "command",
    "ending", "days_survived", "parameter_set",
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
    if sample.method == ASSUMPTIONS and (study.parameters or study.arms != ("full",)):
        allowed = "a study of one framework and setting, without 'parameters' and nested arms"
        raise BadInput("sample.method", sample.method, allowed, where=where)
    for key in sample.keys:
        if _overlapping([key], [other for other in sample.keys if other != key]):
            raise BadInput(f"sample.keys.{key}", key, "keys of which none is a part of another", where=where)
        if sample.method != ASSUMPTIONS and _overlapping([key], (*study.settings, *study.parameters)):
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
