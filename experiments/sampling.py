"""Points of a sampled study, drawn with SALib: the same from the same words every time.

A row of Sobol's matrices, a trajectory of Morris, a point of a hypercube or a draw of the posterior is
a *row* of the sample. All runs of one row share their random numbers and those of different rows never
do, so that rows are independent and what the model's own randomness adds can be told from what the
parameters do (`analysis.sensitivity`).
"""

from __future__ import annotations

import csv
import hashlib
import math
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from functools import lru_cache
from itertools import cycle, pairwise
from pathlib import Path
from typing import TYPE_CHECKING, Annotated, Any, Literal
from warnings import catch_warnings, filterwarnings

import numpy as np
from pydantic import BaseModel, ConfigDict, Field

from environment.errors import BadInput, nearest, notice
from environment.parameters import DATA, Spec, check, expanded, level_names
from experiments import what_ifs
from experiments.keys import schema
from experiments.priors import keys as calibrated_keys

# -- The stored posterior: draws of a scenario's parameters that the calibration left, one a line

POSTERIOR = DATA / "posterior.csv"


def draws(size: int | None = None, path: Path | None = None) -> list[dict[str, float]]:
    """The first draws of the posterior.

    Parameters
    ----------
    size
        How many; all by default.
    path
        The file: its first line holds dotted keys, every other one draw. The shipped one by default.

    Returns
    -------
    list
        A value by key for each draw.

    Raises
    ------
    BadInput
        If there is no such file, it is not what it should be, or it has fewer draws.
    """
    path = POSTERIOR if path is None else path
    try:
        lines = [line for line in csv.reader(path.read_text("utf-8").splitlines()) if line]
    except (OSError, UnicodeDecodeError, csv.Error):
        raise BadInput(
            "posterior", path.name, "a file of draws that can be read (calibrate makes it)"
        ) from None
    if len(lines) < 2:
        raise BadInput("posterior", path.name, "a line of keys and at least one draw", where=path.name)
    parsed = [
        _draw(lines[0], line, f"{path.name}, line {number}") for number, line in enumerate(lines[1:], 2)
    ]
    if size is not None and not 1 <= size <= len(parsed):
        raise BadInput("posterior", size, f"1 to {len(parsed)} draws, as many as {path.name} has")
    return parsed[:size]


def spaced_draws(count: int) -> list[dict[str, float]]:
    """So many draws of the shipped posterior, evenly spaced; all of them if it has fewer."""
    every = draws()
    count = min(count, len(every))
    return [every[i * len(every) // count] for i in range(count)]


def _draw(keys: list[str], line: list[str], where: str) -> dict[str, float]:
    if len(line) != len(keys) or len(set(keys)) < len(keys):
        raise BadInput("draw", f"{len(line)} values", f"one for each of {len(set(keys))} keys", where=where)
    draw = {}
    for key, text in zip(keys, line, strict=True):
        value = check(key, text, where)
        if isinstance(value, str) or not math.isfinite(value):
            raise BadInput(key, text, "a number", where=where)
        draw[key] = float(value)
    return draw


# -- The sample of a study: method, size, keys and their ranges --------------------------------
#
# `read_sample` fills in the ranges of the evidence, so that a stored study contains all of them;
# `experiments.sampling` draws the points.

MOST_SAMPLED = 100_000
LARGEST_SEED = 2**32 - 1
EVIDENCE = "evidence"
ASSUMPTIONS = "assumptions"
"""The method that varies everything: a posterior draw joined with a Latin hypercube over the other ranges."""
OVER_SETS = ("posterior", ASSUMPTIONS)
"""The methods whose points are complete parameter sets, so that their runs are pooled like those of any sweep."""
ORDERED_FIELDS = ("gain", "loss", "severity")
"""Fields of the violation ladder that keep their order by level however they are drawn."""
SETTING = {"scenario.days", "entry.term_days", "entry.signature_day", "script.level", "truce.unmeant"}
"""What is chosen, not uncertain."""

type Method = Literal["latin-hypercube", "sobol", "morris", "posterior", "assumptions"]
type Span = tuple[Any, ...]
"""Two numbers are the ends of a range; texts or switches are choices, each as likely."""


class Sample(BaseModel):
    """The table ``[sample]`` of a study, as `read_sample` leaves it.

    Parameters
    ----------
    method
        How points are drawn.
    size
        Points of a Latin hypercube; rows of the two base matrices of Sobol; trajectories of Morris;
        draws of the posterior; parameter sets with all assumptions varied.
    keys
        The keys that are drawn, each with its range or its choices; empty for the posterior. For
        `ASSUMPTIONS` the default is every parameter that has a range and is not calibrated.
    second_order
        Sobol: whether pairs are looked at too, for twice the points.
    levels
        Morris: levels of the grid, an even number.
    digest
        SHA-256 of the points that these words gave when the study was run; empty before.
    """

    model_config = ConfigDict(extra="forbid", frozen=True)

    method: Method
    size: Annotated[int, Field(strict=True, ge=1, le=MOST_SAMPLED)]
    keys: dict[str, Span] = {}
    seed: Annotated[int, Field(strict=True, ge=0, le=LARGEST_SEED)] = 1
    second_order: Annotated[bool, Field(strict=True)] = False
    levels: Annotated[int, Field(strict=True, ge=2, le=64, multiple_of=2)] = 4
    digest: Annotated[str, Field(pattern=r"^([0-9a-f]{64})?$")] = ""

    def row_length(self) -> int:
        """Points that belong together: of one row of Sobol's matrices, of one trajectory, else one."""
        if self.method == "sobol":
            return 2 * len(self.keys) + 2 if self.second_order else len(self.keys) + 2
        return len(self.keys) + 1 if self.method == "morris" else 1

    def points(self) -> int:
        """How many points there are."""
        return self.size * self.row_length()


def is_range(span: Span) -> bool:
    """Whether it is the two ends of a range, and not choices."""
    return len(span) == 2 and all(isinstance(x, int | float) and not isinstance(x, bool) for x in span)


def uncertain() -> list[str]:
    """Keys of all numbers for which the evidence has a range, what is chosen left out."""
    return [key for key, spec in schema().items() if _has_range(spec) and key not in SETTING]


def _has_range(spec: Spec) -> bool:
    number = isinstance(spec.value, int | float) and not isinstance(spec.value, bool)
    return number and spec.low is not None and spec.high is not None and spec.low < spec.high


def read_sample(raw: Mapping[str, Any], where: str) -> dict[str, Any]:
    """The table with the ranges of the evidence filled in, its keys checked.

    Parameters
    ----------
    raw
        As it stands in the file. ``keys`` is ``"evidence"`` (every uncertain number), a list of keys
        (each over the range of the evidence), or a table of ``[low, high]``, of choices, or of
        ``"evidence"``.

    Raises
    ------
    BadInput
        For a key or a range that cannot be used.
    """
    ranges = raw.get("keys", {})
    if raw.get("method") == ASSUMPTIONS and not ranges:
        ranges = [key for key in uncertain() if key not in calibrated_keys()]
    if ranges == EVIDENCE:
        ranges = dict.fromkeys(uncertain(), EVIDENCE)
    elif isinstance(ranges, list) and all(isinstance(key, str) for key in ranges):
        ranges = dict.fromkeys(ranges, EVIDENCE)
    if not isinstance(ranges, Mapping):
        raise BadInput("sample.keys", ranges, '"evidence", a list of keys or a table of ranges', where=where)
    spans = {str(key): _span(str(key), span, where) for key, span in ranges.items()}
    if bool(spans) == (raw.get("method") == "posterior"):
        allowed = "at least one key; none for the posterior, which brings its own"
        raise BadInput("sample.keys", [*spans], allowed, where=where)
    if "ladder.arm" in spans or "framework" in spans:
        raise BadInput("sample.keys", "ladder.arm, framework", "keys of a scenario's values", where=where)
    _refuse_disorder(spans, where)
    return {**raw, "keys": spans}


def _span(key: str, span: Any, where: str) -> Span:
    """The range or the choices of one key, within what the key allows."""
    specs, field = schema(), f"sample.keys.{key}"
    if span == EVIDENCE:
        if key not in specs or not _has_range(specs[key]):
            names = uncertain()
            allowed = f"a range, or one of the {len(names)} keys for which the evidence has one"
            raise BadInput(field, span, allowed, where=where, nearest=nearest(key, names))
        span = [specs[key].low, specs[key].high]
    if not isinstance(span, list | tuple) or len(span) < 2:
        raise BadInput(field, span, 'a range [low, high], two or more choices, or "evidence"', where=where)
    values = tuple(span)
    if not all(isinstance(x, bool | int | float | str) for x in values):
        raise BadInput(field, span, "numbers, texts or switches", where=where)
    kinds = {type(x) if isinstance(x, bool | str) else float for x in values}
    if len(kinds) > 1 or len(set(values)) < len(values) or not kinds <= {bool, str, float}:
        raise BadInput(field, span, "a range of two numbers, or different texts or switches", where=where)
    if kinds == {float} and not (is_range(values) and values[0] < values[1]):
        raise BadInput(field, span, "a range [low, high] with low below high", where=where)
    for value in values if not key.startswith("framework.") else ():
        for each, meant in expanded({key: value}).items():
            if what_ifs.is_what_if(each):
                what_ifs.checked({each: meant}, where)
            else:
                check(each, meant, where)
    return values


def _refuse_disorder(spans: Mapping[str, Span], where: str) -> None:
    """Refuse a field of the ladder whose range passes a neighbouring level that is not drawn.

    Levels that are drawn are put in order; one that is fixed cannot be.
    """
    for field in ORDERED_FIELDS:
        keys = [f"ladder.{level}.{field}" for level in level_names()]
        ends = [_ends(key, spans) for key in keys]
        for (key, mine), (other, following) in pairwise(zip(keys, ends, strict=True)):
            if (key in spans) != (other in spans) and mine[1] > following[0]:
                drawn, fixed = (key, other) if key in spans else (other, key)
                allowed = f"a range that does not pass {fixed} = {schema()[fixed].value}; or draw both"
                raise BadInput(f"sample.keys.{drawn}", list(spans[drawn]), allowed, where=where)


def _ends(key: str, spans: Mapping[str, Span]) -> tuple[float, float]:
    low, high = spans[key] if key in spans else (schema()[key].value,) * 2
    return float(low), float(high)


APART = ("reliability", "reliability.ukraine")
"""``reliability`` is that of the partners: Ukraine has its own."""


def within(key: str, names: Iterable[str]) -> bool:
    """Whether a key is one of the names, or of a group that one of them sets."""
    return any(key == name or (key.startswith(name + ".") and (name, key) != APART) for name in names)


# -- Points of a sampled study, drawn with SALib: the same from the same words every time ------

if TYPE_CHECKING:
    from numpy.typing import NDArray

    type Floats = NDArray[np.float64]

DRAW, START = "draw", "start"
"""What a point is that is a row of its own, and the first point of a trajectory."""


@dataclass(frozen=True)
class Drawn:
    """The points of a sample, in order.

    Parameters
    ----------
    points
        A value by key.
    rows
        The row of the sample that each belongs to.
    moved
        What each is in its row: ``A``, ``B``, ``AB:key``, ``BA:key`` of Sobol; ``start``, ``+key``,
        ``-key`` of Morris; ``draw``.
    """

    points: list[dict[str, Any]]
    rows: list[int]
    moved: list[str]

    def digest(self) -> str:
        """SHA-256 of the points."""
        return hashlib.sha256(repr([[*point.items()] for point in self.points]).encode()).hexdigest()


def draw(sample: Sample) -> Drawn:
    """The points of a sample.

    Raises
    ------
    BadInput
        If the posterior cannot be read or has too few draws.
    """
    return _drawn(sample.model_dump_json(exclude={"digest"}))


def check_digest(sample: Sample) -> None:
    """Make sure that the points are those with which a stored study was run.

    Raises
    ------
    BadInput
        If other points are drawn now: another version of the library, or another posterior.
    """
    digest = draw(sample).digest()
    if sample.digest not in ("", digest):
        allowed = f"{sample.digest[:12]}..., as the study was run; points.csv of its folder has those points"
        raise BadInput("sample.digest", f"{digest[:12]}... (points drawn now)", allowed)


def signed(sample: Sample) -> Sample:
    """The sample with the digest of its points; an existing digest stays, and the design checks it."""
    return sample if sample.digest else sample.model_copy(update={"digest": draw(sample).digest()})


@lru_cache(maxsize=8)
def _drawn(text: str) -> Drawn:
    sample = Sample.model_validate_json(text)
    if sample.method == "posterior":
        points: list[dict[str, Any]] = [dict(each) for each in draws(sample.size)]
        return Drawn(points, [*range(len(points))], [DRAW] * len(points))
    unit = unit_points(sample)
    rows = [index // sample.row_length() for index in range(len(unit))]
    points = scaled(unit, sample.keys)
    if sample.method == ASSUMPTIONS:
        points = [fitted | point for fitted, point in zip(cycle(spaced_draws(sample.size)), points)]
    return Drawn(points, rows, _moved(sample, unit))


def unit_points(sample: Sample) -> Floats:
    """The points in the unit cube, (points, keys), in SALib's order."""
    from SALib.sample import latin, sobol
    from SALib.sample.morris import sample as trajectories

    names = list(sample.keys)
    problem = {"num_vars": len(names), "names": names, "bounds": [[0.0, 1.0]] * len(names)}
    rng = np.random.default_rng(sample.seed)  # a generator: SALib takes the number 0 for no seed
    if sample.method == "sobol":
        power = 1 << sample.size.bit_length()
        if sample.size & (sample.size - 1):
            notice(
                f"sample.size is {sample.size}: points are evenly spread for powers of 2 alone, such as {power // 2} "
                f"or {power}, so indices are less precise"
            )
        with catch_warnings():
            filterwarnings("ignore", "The balance properties")  # SciPy's words for it
            unit = sobol.sample(problem, sample.size, calc_second_order=sample.second_order, seed=rng)
    elif sample.method == "morris":
        unit = trajectories(problem, sample.size, num_levels=sample.levels, seed=rng)
    else:
        unit = latin.sample(problem, sample.size, seed=rng)
    return np.asarray(unit, float)


def prior_draws(size: int, seed: int, keys: Iterable[str] | None = None) -> list[dict[str, Any]]:
    """Settings drawn uniformly from the ranges of the evidence, a Latin hypercube.

    Parameters
    ----------
    keys
        Those that are drawn; every uncertain number by default.
    """
    specs = schema()
    spans = {key: (specs[key].low, specs[key].high) for key in keys or uncertain()}
    return draw(Sample(method="latin-hypercube", size=size, keys=spans, seed=seed % 2**32)).points


def scaled(unit: Floats, spans: Mapping[str, Span]) -> list[dict[str, Any]]:
    """Points of the unit cube as values: uniform over each range or choices, levels of the ladder in order."""
    points = [
        {key: _value(key, span, float(u)) for (key, span), u in zip(spans.items(), row, strict=True)}
        for row in unit
    ]
    groups = [
        [key for key in (f"ladder.{level}.{field}" for level in level_names()) if key in spans]
        for field in ORDERED_FIELDS
    ]
    for point in points:
        for keys in groups:
            point |= zip(keys, sorted(point[key] for key in keys), strict=True)
    return points


def _value(key: str, span: Span, u: float) -> Any:
    if not is_range(span):
        return span[min(int(u * len(span)), len(span) - 1)]
    low, high = span
    spec = schema().get(key) or what_ifs.spec_of(key)
    if spec is not None and isinstance(spec.value, int):
        first, last = math.ceil(low), math.floor(high)
        return min(first + int(u * (last - first + 1)), last)
    return float(low + u * (high - low))


def _moved(sample: Sample, unit: Floats) -> list[str]:
    keys = list(sample.keys)
    if sample.method == "sobol":
        pairs = [f"BA:{key}" for key in keys] if sample.second_order else []
        return ["A", *(f"AB:{key}" for key in keys), *pairs, "B"] * sample.size
    if sample.method != "morris":
        return [DRAW] * len(unit)
    steps = np.diff(unit.reshape(sample.size, -1, len(keys)), axis=1)
    return [move for each in steps for move in (START, *_steps(each, keys))]


def _steps(steps: Floats, keys: Sequence[str]) -> list[str]:
    """The key that each step of a trajectory moves, with the sign of the move."""
    which = np.argmax(np.abs(steps), axis=1)
    return [("+" if step[k] > 0 else "-") + keys[k] for step, k in zip(steps, which, strict=True)]
