"""Name the numbers of an exhibit ``STUDY.QUANTITY.CASE``, from keys and values alone.

A difference adds ``.vs.`` and what tells the case from which it starts, as in ``reliability.survival.0.75.vs.0.1``.
"""

from __future__ import annotations

import hashlib
import math
from collections import Counter, defaultdict
from collections.abc import Iterator, Sequence
from string import ascii_lowercase
from typing import Any, NamedTuple
from unicodedata import normalize

from analysis.answers.number_rows import PERCENT, POINTS, Case, NumberRow
from analysis.estimation.vocabulary import BASELINES
from analysis.wording.named_numbers import VERSUS, NamedEstimate, Selector, macro, name_of, number, part_of
from analysis.wording.number_format import NumberFormat
from analysis.wording.phrases import OVER_SETS, monte_carlo
from environment.support.formatting import exact
from experiments.designs.study import Study

TABLES = "report/tables/"
"""The path of a report's tables within a results folder."""
LINE = "line"
"""What locates a number in its table: the line of the CSV file, where the headings are the first."""
MOST_NAMED = 2000
"""The number of rows of a table that are named."""
MARK_LETTERS = 5
LATIN = "a b v h g d e ie zh z y i i i k l m n o p r s t u f kh ts ch sh shch iu ia e y e".split()  # noqa: SIM905
ROMANISED = str.maketrans("", "", "ьъ") | {
    ord(letter): latin for letter, latin in zip("абвгґдеєжзиіїйклмнопрстуфхцчшщюяёыэ", LATIN, strict=True)
}
"""The Latin form of each Cyrillic letter, after Ukraine's official system."""


class NumberNames:
    """The names of a study's numbers."""

    def __init__(self, study: Study) -> None:
        self._study = study
        varied = study.varied()
        self._names_factors = len(varied) > 1
        self._shows_framework = "framework" in varied or not varied
        self._implied = {key for row, full in study.columns()[:1] for key in full if key not in row}
        self._labels = _parts_of_labels(study)

    def name(self, row: NumberRow) -> str:
        """Return the name of a number."""
        case = row.case if row.at is None else row.at
        parts = self._parts(case)
        if row.versus:
            start = {key: value for key, value in row.versus.items() if case.get(key) != value}
            parts += [VERSUS, *self._parts(start)]
        return name_of(self._study.name, row.key.replace(".", "-"), *parts)

    def _parts(self, case: Case) -> list[str]:
        """Return the parts of a name that identify a case. If several factors vary, each value follows its key."""
        values = {key: value for key, value in case.items() if value is not None and key not in self._implied}
        framework = values.pop("framework", None)
        parts = []
        for key, value in values.items():
            text = self._text(value)
            is_factor = key in self._study.varied()
            parts.append(f"{key}-{text}" if is_factor and self._names_factors else text)
        if framework in BASELINES:
            return [framework, *parts]
        if framework and (self._shows_framework or not parts):
            return [self._text(framework), *parts]
        return parts

    def _text(self, value: Any) -> str:
        if isinstance(value, float):
            return exact(value)
        return self._labels.get(str(value)) or part_of(value)


def _parts_of_labels(study: Study) -> dict[str, str]:
    """Return the part of a name for each label, which does not depend on the order of the cases.

    Labels that would give one macro, such as "< 24 h" and "> 24 h", or that of a baseline, end in their `_mark`.
    """
    labels = {value for row in study.grid() for value in row.values() if isinstance(value, str)}
    parts = {label: part_of(normalize("NFC", label).lower().translate(ROMANISED)) for label in labels}
    uses = Counter(_macro_of(part) for part in (*parts.values(), "", *BASELINES))
    return {
        label: part if uses[_macro_of(part)] == 1 else part_of(f"{part}-{_mark(label)}")
        for label, part in parts.items()
    }


def _macro_of(part: str) -> str:
    return macro(name_of("study", "quantity", part))


def _mark(label: str) -> str:
    """Return a few letters that follow from a label."""
    digest = hashlib.sha256(label.encode(errors="replace")).digest()
    return "".join(ascii_lowercase[byte % len(ascii_lowercase)] for byte in digest[:MARK_LETTERS])


class _Kind(NamedTuple):
    """What the numbers have in common that are given with the same decimals."""

    key: str
    is_change: bool
    is_share: bool

    @classmethod
    def of(cls, row: NumberRow) -> _Kind:
        return cls(row.key, row.is_change, row.unit in (PERCENT, POINTS))


def named_numbers(
    rows: Sequence[NumberRow], table: str, study: Study, replay: Sequence[str] = ()
) -> Iterator[NamedEstimate]:
    """Yield the numbers of a table's `rows` that have a value."""
    names = NumberNames(study)
    known = {line: row for line, row in enumerate(rows[:MOST_NAMED], 2) if math.isfinite(row.estimate.value)}
    alike: dict[_Kind, list[float]] = defaultdict(list)
    for row in known.values():
        alike[_Kind.of(row)].append(row.estimate.value)
    formats = {
        kind: NumberFormat.of(PERCENT if kind.is_share else "", values) for kind, values in alike.items()
    }
    for line, row in known.items():
        kind = _Kind.of(row)
        is_share, digits = kind.is_share, formats[kind].digits
        low, high, interval = _interval(row)
        yield number(
            names.name(row),
            row.estimate.value,
            low=low,
            high=high,
            digits=digits + 2 if is_share else digits,
            in_percent=is_share,
            unit="" if is_share or row.unit == "number" else row.unit,
            what=_description(row, interval),
            study=study.name,
            seed=study.seed,
            runs=row.estimate.runs or study.runs,
            source=str(Selector(f"{TABLES}{table}.csv", ((LINE, str(line)),), "estimate")),
            replay=tuple(replay),
        )


def _interval(row: NumberRow) -> tuple[float, float, str]:
    """Return the ends and the name of the 90% interval or, if there is none, of the Monte Carlo interval."""
    estimate = row.estimate.exported
    if estimate.p05 < estimate.p95:
        return estimate.p05, estimate.p95, OVER_SETS
    if math.isfinite(estimate.high - estimate.low):
        return estimate.low, estimate.high, monte_carlo(estimate)
    return math.nan, math.nan, ""


def _description(row: NumberRow, interval: str) -> str:
    case = "; ".join(f"{key}: {value}" for key, value in row.case.items() if value is not None)
    parts = [f"{row.quantity} ({case})" if case else row.quantity]
    if row.compared_with:
        parts.append(f"compared with {row.compared_with}")
    if interval:
        parts.append(f"with its {interval}")
    return ", ".join(parts)
