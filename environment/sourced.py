"""One value of a data file: where it comes from, what it may be, and how a wrong one is refused.

In a framework or a measure every value is a table with value, unit, status and source (`Sourced`). What
the value may be is written once, in the `Leaf` beside its field; validation, command-line patches and the
words of every error come from there.
"""

import json
import numbers
import re
from collections.abc import Collection, Mapping
from dataclasses import dataclass
from typing import Annotated, Any, Literal, Self, get_args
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
from environment.formatting import NAME, as_kind, as_name, meant

MAX_ITEMS = 64  # names in one list

Line = Annotated[
    str, StringConstraints(strip_whitespace=True, min_length=1, max_length=600, pattern=r"^[^\p{Cc}]*$")
]


class _Nothing:
    """What is shown as received where something required was not given."""

    def __repr__(self) -> str:
        return "nothing"


NOTHING = _Nothing()


def refusal(key: str, received: Any, allowed: str, near: str | None = None) -> PydanticCustomError:
    """What a validator raises: a dotted key (relative to the value), what came, what may, what is near."""
    context = {"key": key, "received": received, "allowed": allowed, "nearest": near}
    return PydanticCustomError("refused", "refused", context)


def with_others(first: PydanticCustomError, others: list[PydanticCustomError]) -> PydanticCustomError:
    """One refusal that carries others: a validator can raise only one."""
    context = dict(first.context or {}) | {"others": [fault.context for fault in others]}
    return PydanticCustomError("refused", "refused", context)


def closest(name: Any, names: Collection[str]) -> str | None:
    """The valid name nearest to `name`, capitals aside; None where nothing is near."""
    if not isinstance(name, str) or not 0 < len(name) <= 80:
        return None
    plain, typed = {item.casefold(): item for item in names}, normalize("NFKC", name)
    return plain.get(typed.casefold()) or nearest(typed, names)


class Table(BaseModel):
    """A table of named values and nothing else; the base of everything read from a file."""

    model_config = ConfigDict(frozen=True, extra="forbid")


class Sourced[T](BaseModel):
    """One value of a framework with where it comes from.

    Attributes: `value`; `unit` (the schema's); `status`: stated (in the source), inferred (read out of
    it) or assumed (judgement); `source`; `note` (a range, a reason), or None.
    """

    model_config = ConfigDict(frozen=True, extra="forbid", strict=True)

    value: T
    unit: str
    status: Literal["stated", "inferred", "assumed"]
    source: Line
    note: Line | None = None


class Ranged(Sourced[float]):
    """A number with the range, in the same unit, over which it is swept: low <= value <= high."""

    low: FiniteFloat
    high: FiniteFloat

    @model_validator(mode="after")
    def _inside(self) -> Self:
        _check_range(self.value, self.low, self.high)
        return self


class RangedLevel(Sourced[int]):
    """A level of the violation ladder with its range: low <= value <= high."""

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
    """What one value may be: its unit, its type, and its bounds, choices or description.

    `low` and `high` are in `unit`; `above` excludes `low` itself; `says` describes lists whose names are
    checked elsewhere.
    """

    unit: str
    kind: type = float
    low: float = 0.0
    high: float = 1.0
    above: bool = False
    choices: tuple[str, ...] = ()
    says: str = ""

    def words(self) -> str:
        """What is allowed, in words."""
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
        """A value typed on a command line as the type of this leaf; unreadable text is left for `check`."""
        if not isinstance(value, str):
            return value
        text = value.strip()
        if self.kind is tuple:
            return [part.strip().strip("\"'") for part in text.strip("[]").split(",") if part.strip()]
        return text if self.kind is str else as_kind(self.kind, value)

    def check(self, value: Any) -> Any:
        """The value in the type of this leaf.

        Raises PydanticCustomError with what was received, what is allowed and the nearest choice.
        """
        if self.kind is tuple:
            return self._check_list(value)
        found = as_kind(self.kind, value)
        if self.kind in (float, int):
            wanted = numbers.Real if self.kind is float else numbers.Integral
            fits = isinstance(found, wanted) and not isinstance(found, bool) and self._in_bounds(found)
        elif self.kind is bool:
            fits = isinstance(found, bool)
        else:
            fits = isinstance(value, str) and (not self.choices or value in self.choices)
        if not fits:
            near = closest(value, self.choices) if self.kind is str else meant(value, self.unit)
            raise refusal("", value, self.words(), near)
        return self.kind(found)

    def expand(self, raw: Any) -> Any:
        """A raw leaf as a full table with its value and unit checked; a bare value becomes an assumption."""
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
        """A full leaf table for a value that nobody has sourced."""
        return {"value": value, "unit": self.unit, "status": "assumed", "source": source}

    def default(self, value: Any) -> Any:
        """A pydantic default for a field with this leaf."""
        table = self.assumed(value, "default of the schema")
        return Field(default_factory=lambda: dict(table), validate_default=True)

    def __get_pydantic_core_schema__(self, source: Any, handler: GetCoreSchemaHandler) -> CoreSchema:
        return core_schema.no_info_before_validator_function(self.expand, handler(source))

    def _in_bounds(self, value: Any) -> bool:
        # not a number and infinity fail the comparison, as they should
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
    """The leaf beside a field; None for a table of further fields and for plain text."""
    return next((item for item in field.metadata if isinstance(item, Leaf)), None)


def table_of(field: FieldInfo) -> type[BaseModel] | None:
    """The table that a field holds, be it optional; None for plain text."""
    for option in (field.annotation, *get_args(field.annotation)):
        if isinstance(option, type) and issubclass(option, BaseModel):
            return option
    return None


# -- What pydantic found wrong, as one message: the field, what was received, what is allowed, what is near.


def bad_input(fault: ValidationError, root: type[BaseModel], where: str) -> BadInput:
    """What pydantic found in a table of type `root`: the first fault, which carries the others."""
    # An unknown key comes first: the "missing" beside it is usually the same slip of the pen.
    errors = sorted(fault.errors(include_url=False), key=lambda error: error["type"] != "extra_forbidden")
    first, *others = [
        BadInput(field, received, allowed, where=where, nearest=near)
        for error in errors
        for field, received, allowed, near in (_explained(error, root), *_further(error))
    ]
    return BadInput(
        first.field, first.received, first.allowed, where=where, nearest=first.nearest, others=others
    )


def _further(error: ErrorDetails) -> list[tuple[str, Any, str, str | None]]:
    """The other faults that a check across values found beside the one it raised."""
    others = error.get("ctx", {}).get("others", ())
    return [(other["key"], other["received"], other["allowed"], other["nearest"]) for other in others]


def _explained(error: ErrorDetails, root: type[BaseModel]) -> tuple[str, Any, str, str | None]:
    """Field, received, allowed and nearest name of one error of pydantic."""
    parts = [str(part) for part in error["loc"]]
    context, kind = error.get("ctx", {}), error["type"]
    if kind == "refused":
        key = ".".join([*map(_printable, parts), *([context["key"]] if context["key"] else [])])
        return key, context["received"], context["allowed"], context["nearest"]
    field = ".".join(map(_printable, parts)) or "file"
    if kind == "extra_forbidden":
        keys = _keys_at(root, parts[:-1])
        return field, parts[-1], f"the keys {', '.join(keys)}", closest(parts[-1], keys)
    if kind == "missing":
        return field, NOTHING, f"a value, for it is required: {_allowed_at(root, parts)}", None
    if kind == "literal_error":
        options = re.findall(r"'([^']*)'", context["expected"])
        return field, error["input"], f"one of {', '.join(options)}", closest(error["input"], options)
    if kind == "string_pattern_mismatch" and parts == ["name"]:
        return field, error["input"], f"{NAME}, such as my-framework", as_name(error["input"])
    return field, error["input"], _ALLOWED.get(kind) or _allowed_at(root, parts), None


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
    """The leaf and the table at a place of `root`; a value has both, plain text neither."""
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
