"""The sample of a study: method, size, keys and their ranges.

`read_sample` fills in the ranges of the evidence, so that a stored study contains all of them;
`experiments.sampling` draws the points.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from itertools import pairwise
from typing import Annotated, Any, Literal

from pydantic import BaseModel, ConfigDict, Field

from environment.errors import BadInput, nearest
from environment.parameters import Spec, check, expanded, level_names, schema

MOST_SAMPLED = 100_000
LARGEST_SEED = 2**32 - 1
EVIDENCE = "evidence"
ORDERED_FIELDS = ("gain", "loss", "severity")
"""Fields of the violation ladder that keep their order by level however they are drawn."""
SETTING = {"scenario.days", "entry.term_days", "entry.signature_day", "script.level", "truce.unmeant"}
"""What is chosen, not uncertain."""

type Method = Literal["latin-hypercube", "sobol", "morris", "posterior"]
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
        draws of the posterior.
    keys
        The keys that are drawn, each with its range or its choices; empty for the posterior.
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

    Errors
    ------
    BadInput
        For a key or a range that cannot be used.
    """
    ranges = raw.get("keys", {})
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
