"""Validate the values in framework and measure files, each of which has a unit, a status and a source.

`Sourced` holds such a value. The `Leaf` annotation of its field defines the allowed values once, for validation,
command-line settings and error messages.
"""

import json
import numbers
import re
from collections.abc import Collection, Mapping
from dataclasses import dataclass
from typing import Annotated, Any, Literal, NamedTuple, Self, get_args
from unicodedata import normalize

from pydantic import (
    BaseModel,
    ConfigDict,
    Field,
    FiniteFloat,
    GetCoreSchemaHandler,
    StringConstraints,
    ValidationError,
    model_validator,
)
from pydantic.fields import FieldInfo
from pydantic_core import CoreSchema, ErrorDetails, PydanticCustomError, core_schema

from environment.errors import BadInput, nearest
from environment.support.readings import Domain, only_reading
from environment.support.spellings import NAME, as_kind, as_name

MAX_ITEMS = 64  # names in one list

Line = Annotated[
    str,
    StringConstraints(
        strip_whitespace=True, min_length=1, max_length=600, pattern=r"^[^\p{Cc}\x{FFFE}\x{FFFF}]*$"
    ),
]


class _Nothing:
    """Placeholder that error messages show as the received value when a required value is missing."""

    def __repr__(self) -> str:
        return "nothing"


NOTHING = _Nothing()


def refusal(key: str, received: Any, allowed: str, near: str | None = None) -> PydanticCustomError:
    """Return a pydantic error with a relative key, the received value, the allowed values and a suggestion."""
    context = {"key": key, "received": received, "allowed": allowed, "nearest": near}
    return PydanticCustomError("refused", "refused", context)


def with_others(first: PydanticCustomError, others: list[PydanticCustomError]) -> PydanticCustomError:
    """Combine several validation errors into one, because a validator can raise only one."""
    context = dict(first.context or {}) | {"others": [fault.context for fault in others]}
    return PydanticCustomError("refused", "refused", context)


def closest(name: Any, names: Collection[str]) -> str | None:
    """Return the valid name nearest to `name`, ignoring case, or None if none is close."""
    if not isinstance(name, str) or not 0 < len(name) <= 80:
        return None
    plain, typed = {item.casefold(): item for item in names}, normalize("NFKC", name)
    return plain.get(typed.casefold()) or nearest(typed, names)


class Table(BaseModel):
    """Base class of the tables in data files. They are immutable and reject unknown keys."""

    model_config = ConfigDict(frozen=True, extra="forbid")


class Sourced[T](BaseModel):
    """A value together with its unit, status, source and an optional note.

    The status is ``stated`` (by the source), ``inferred`` (from the source) or ``assumed`` (judgement).
    """

    model_config = ConfigDict(frozen=True, extra="forbid", strict=True)

    value: T
    unit: str
    status: Literal["stated", "inferred", "assumed"]
    source: Line
    note: Line | None = None


class Ranged(Sourced[float]):
    """A sourced number with a plausible range for sensitivity analysis: low <= value <= high."""

    low: FiniteFloat
    high: FiniteFloat

    @model_validator(mode="after")
    def _inside(self) -> Self:
        _check_range(self.value, self.low, self.high)
        return self


class RangedLevel(Sourced[int]):
    """A sourced violation level with a plausible range: low <= value <= high."""

    low: int
    high: int

    @model_validator(mode="after")
    def _inside(self) -> Self:
        _check_range(self.value, self.low, self.high)
        return self


def _check_range(value: float, low: float, high: float) -> None:
    if not low <= value <= high:
        raise refusal("value", value, f"a number from low = {low:g} to high = {high:g}")


@dataclass(frozen=True)
class Leaf:
    """The specification of one value in a data file: its unit, its type, and its bounds or choices.

    If `above` is true, `low` itself is excluded. `says` describes the allowed names if they are validated elsewhere.
    """

    unit: str
    kind: type = float
    low: float = 0.0
    high: float = 1.0
    above: bool = False
    choices: tuple[str, ...] = ()
    says: str = ""

    def words(self) -> str:
        """Describe the allowed values, for help and error messages."""
        if self.kind is tuple:
            return f"a list without repetition of {self.says or ', '.join(self.choices)}"
        if self.kind is bool:
            return "true or false"
        if self.choices:
            return f"one of {', '.join(self.choices)}"
        if self.says:
            return self.says
        number = "a whole number" if self.kind is int else "a number"
        bounds = f"above {self.low:g} and up to" if self.above else f"from {self.low:g} to"
        return f"{number} {bounds} {self.high:g} ({self.unit})"

    def read(self, value: Any) -> Any:
        """Convert command-line text to this value's type. Invalid text is returned unchanged for `check` to reject."""
        if not isinstance(value, str):
            return value
        text = value.strip()
        if self.kind is tuple:
            return [part.strip().strip("\"'") for part in text.strip("[]").split(",") if part.strip()]
        return text if self.kind is str else as_kind(self.kind, value)

    def check(self, value: Any) -> Any:
        """Validate a value and return it in the specified type; raise PydanticCustomError if it is invalid."""
        if self.kind is tuple:
            return self._check_list(value)
        if not self._fits(value):
            near = closest(value, self.choices) if self.kind is str else only_reading(value, self.domain())
            raise refusal("", value, self.words(), near)
        return self.kind(as_kind(self.kind, value))

    def domain(self) -> Domain:
        """Return the valid values, for advice on a refused number."""
        return Domain(self.kind, self.unit, self._fits)

    def _fits(self, value: Any) -> bool:
        found = as_kind(self.kind, value)
        if self.kind in (float, int):
            wanted = numbers.Real if self.kind is float else numbers.Integral
            return isinstance(found, wanted) and not isinstance(found, bool) and self._in_bounds(found)
        if self.kind is bool:
            return isinstance(found, bool)
        return isinstance(value, str) and (not self.choices or value in self.choices)

    def expand(self, raw: Any) -> Any:
        """Validate a raw entry and return it as a full table. A bare value is marked as an unsourced assumption."""
        if isinstance(raw, Sourced):
            return raw.model_dump(exclude_none=True)
        if not isinstance(raw, Mapping):
            return self.assumed(self.check(raw), "given without a source")
        table = dict(raw)
        if "unit" in table and table["unit"] != self.unit:
            raise refusal("unit", table["unit"], f"the unit of this value, {self.unit!r}")
        if "value" in table:
            table["value"] = self.check(table["value"])
        return table

    def assumed(self, value: Any, source: str) -> dict[str, Any]:
        """Return the full table for a value with the status ``assumed``."""
        return {"value": value, "unit": self.unit, "status": "assumed", "source": source}

    def default(self, value: Any) -> Any:
        """Return a pydantic field whose default is `value`, marked as an assumption."""
        table = self.assumed(value, "default of the schema")
        return Field(default_factory=lambda: dict(table), validate_default=True)

    def __get_pydantic_core_schema__(self, source: Any, handler: GetCoreSchemaHandler) -> CoreSchema:
        return core_schema.no_info_before_validator_function(self.expand, handler(source))

    def _in_bounds(self, value: Any) -> bool:
        # NaN and infinity fail this comparison, as intended.
        return bool(self.low <= value <= self.high and not (self.above and value == self.low))

    def _check_list(self, value: Any) -> tuple[str, ...]:
        if isinstance(value, str):
            listed = json.dumps(self.read(value), ensure_ascii=False)
            raise refusal("", value, f"{self.words()}; write it in brackets: {listed}")
        if not isinstance(value, list | tuple) or not all(isinstance(item, str) for item in value):
            raise refusal("", value, self.words())
        if len(value) > MAX_ITEMS:
            raise refusal("", f"{len(value)} names", f"{self.words()}, at most {MAX_ITEMS} names")
        for place, item in enumerate(value):
            if item in value[:place]:
                raise refusal("", item, f"{self.words()}; this one is named twice")
            if self.choices and item not in self.choices:
                raise refusal("", item, self.words(), closest(item, self.choices))
        return tuple(value)


YES_NO = Leaf("yes/no", bool)


def leaf_of(field: FieldInfo) -> Leaf | None:
    """Return the `Leaf` annotation of a pydantic field, or None for a nested table or plain text."""
    return next((item for item in field.metadata if isinstance(item, Leaf)), None)


def table_of(field: FieldInfo) -> type[BaseModel] | None:
    """Return the model class of a required or optional pydantic field, or None for plain text."""
    for option in (field.annotation, *get_args(field.annotation)):
        if isinstance(option, type) and issubclass(option, BaseModel):
            return option
    return None


def bad_input(fault: ValidationError, root: type[BaseModel], where: str) -> BadInput:
    """Convert a pydantic error for the model `root` into one `BadInput` that lists all the problems."""
    # Report unknown keys first, because a misspelled key also causes a "missing" error.
    errors = sorted(fault.errors(include_url=False), key=lambda error: error["type"] != "extra_forbidden")
    first, *others = [
        BadInput(problem.field, problem.received, problem.allowed, where=where, nearest=problem.nearest)
        for error in errors
        for problem in (_explained(error, root), *_further(error))
    ]
    return BadInput(
        first.field, first.received, first.allowed, where=where, nearest=first.nearest, others=others
    )


class _Problem(NamedTuple):
    field: str
    received: Any
    allowed: str
    nearest: str | None = None


def _further(error: ErrorDetails) -> list[_Problem]:
    """Return the additional errors that `with_others` attached to a validation error."""
    others = error.get("ctx", {}).get("others", ())
    return [_Problem(other["key"], other["received"], other["allowed"], other["nearest"]) for other in others]


def _explained(error: ErrorDetails, root: type[BaseModel]) -> _Problem:
    """Return the field, received value, allowed values and suggested correction for one pydantic error."""
    parts = [str(part) for part in error["loc"]]
    context, kind = error.get("ctx", {}), error["type"]
    if kind == "refused":
        key = ".".join([*map(_printable, parts), *([context["key"]] if context["key"] else [])])
        return _Problem(key, context["received"], context["allowed"], context["nearest"])
    field = ".".join(map(_printable, parts)) or "file"
    if kind == "extra_forbidden":
        keys = _keys_at(root, parts[:-1])
        return _Problem(field, parts[-1], f"the keys {', '.join(keys)}", closest(parts[-1], keys))
    if kind == "missing":
        return _Problem(field, NOTHING, f"a value (the field is required): {_allowed_at(root, parts)}")
    if kind == "literal_error":
        options = re.findall(r"'([^']*)'", context["expected"])
        return _Problem(
            field, error["input"], f"one of {', '.join(options)}", closest(error["input"], options)
        )
    if kind == "string_pattern_mismatch" and parts == ["name"]:
        return _Problem(field, error["input"], f"{NAME}, such as my-framework", as_name(error["input"]))
    return _Problem(field, error["input"], _ALLOWED.get(kind) or _allowed_at(root, parts))


_ALLOWED = {
    "string_pattern_mismatch": "one line of plain text",
    "string_too_short": "text that is not empty",
    "string_too_long": "shorter text (a name up to 60 characters, a line up to 600)",
    "string_type": "text in quotes",
    "float_type": "a number",
    "finite_number": "a finite number",
}


def _printable(part: str) -> str:
    short = part if len(part) <= 60 else part[:57] + "..."
    return short if short.isprintable() else repr(short)


def _at(root: type[BaseModel], parts: list[str]) -> tuple[Leaf | None, type[BaseModel] | None]:
    """Return the `Leaf` and the model class of the field at a path within `root`; either may be None."""
    leaf: Leaf | None = None
    table: type[BaseModel] | None = root
    for part in parts:
        field = table.model_fields.get(part) if table is not None else None
        leaf, table = (leaf_of(field), table_of(field)) if field is not None else (None, None)
    return leaf, table


def _keys_at(root: type[BaseModel], parts: list[str]) -> tuple[str, ...]:
    _, table = _at(root, parts)
    return tuple(table.model_fields) if table is not None else ()


def _allowed_at(root: type[BaseModel], parts: list[str]) -> str:
    leaf, table = _at(root, parts)
    above, _ = _at(root, parts[:-1])
    if above is not None:
        of_value = {"value": above.words(), "unit": f"the unit of this value, {above.unit!r}"}
        return of_value.get(parts[-1], "text")
    if leaf is not None:
        return leaf.words()
    return f"a table with the keys {', '.join(table.model_fields)}" if table is not None else "text"
