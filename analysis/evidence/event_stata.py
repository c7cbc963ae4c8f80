"""Read events from a Stata file, using value labels for names and the stored codes for numbers."""

from __future__ import annotations

import io
import math
import re
from collections.abc import Mapping
from string import ascii_lowercase
from typing import IO, Any

import pandas as pd

from analysis.evidence.event_cells import encoding_of, parse_counts
from analysis.evidence.event_columns import OTHER, cell_text, known_columns, plain_name, read_frames
from environment.support.formatting import listed

NUMERIC = {"id", "stamp", "precision", "violence", "latitude", "longitude"}
"""Columns other than counts whose meaning is in their codes."""
VIOLENCE = {"statebased": "1", "nonstate": "2", "onesided": "3"}
"""UCDP's codes by label. Stata's ``encode`` numbers these labels alphabetically instead."""
NOT_OBSERVED = re.compile(
    r"\b(not|un|non)[ -]?(observ|monitor|record|report|avail|applic|know|count|collect)|missing|refused|censored"
    r"|\bno (data|obs|report|record|access|info|patrol|monitor)|don.t know|^n/?a$"
    r"|невідом|неизвест|нема\w* даних|нет данных|\bне (спостер|наблюд)",
    re.IGNORECASE,
)
"""Labels which say that a code is not a count."""
MISSING_CODE = re.compile(r"-\d+|9+[6-9]|77+|88+")
"""Codes that conventionally stand for a missing value when they have a label."""
MISSING_KEYS = {f".{letter}": key for key, letter in enumerate(ascii_lowercase, 2_147_483_622)}
"""The keys under which Stata stores the labels of the missing values ``.a`` to ``.z``."""
MOST_EXAMPLES = 3
UNICODE = re.compile(rb"<stata_dta><header><release>1(1[89]|2)")
"""The start of a file in UTF-8. Earlier formats state no encoding, and pandas reads them as Latin-1."""


def read_stata(file: IO[bytes], where: str) -> pd.DataFrame:
    """Read a Stata file as columns of text.

    A count whose label shows that it is not a count is replaced by the label, so that it is refused later.
    """
    content = file.read()
    reader: Any  # pandas' type stubs lack most of StataReader
    with pd.read_stata(io.BytesIO(content), convert_categoricals=False, iterator=True) as reader:
        frame = reader.read()
        label_sets = reader.value_labels()
        # pandas has no public way to find a variable's label set, and its own conversion rejects repeated labels.
        set_names = reader._lbllist
    if not UNICODE.match(content):
        _decode(frame, label_sets)
    notes = []
    for role, place in known_columns(list(frame.columns)).items():
        name, labels = frame.columns[place], label_sets.get(set_names[place])
        if not labels or frame[name].dtype.kind not in "iuf":
            continue
        codes = frame[name].dropna().unique().tolist()
        used = {code: labels[code] for code in codes if code in labels}
        is_category = len(used) == len(codes) and (role.startswith(OTHER) or _is_encoded(used))
        if role in NUMERIC:
            texts = {code: _code_text(code, label, role) for code, label in used.items()}
        elif (role == "number" or role.startswith(OTHER)) and not is_category:
            texts = {code: label for code, label in used.items() if not _is_count(code, label)}
            if by_code := [f"{code:g} = {used[code]!r}" for code in sorted(used.keys() - texts.keys())]:
                examples = listed(by_code[:MOST_EXAMPLES])
                notes.append(f"read the labelled values of {name!r} by their codes ({examples})")
        else:
            texts = used
        cells = {code: texts.get(code, cell_text(code)) for code in codes}
        frame[name] = frame[name].map(cells).astype(object)
        if role == "number" and labels.keys() & set(MISSING_KEYS.values()):
            frame[name] = frame[name].fillna(_missing_labels(content, name, labels))
    table = read_frames([frame], where)
    table.attrs["notes"] = notes
    return table


def _decode(frame: pd.DataFrame, label_sets: Mapping[str, dict[Any, str]]) -> None:
    """Decode again, in place, the cells and labels that were read as Latin-1."""
    names = [name for name in frame.columns if pd.api.types.is_string_dtype(frame[name])]
    texts = {name: frame[name].unique() for name in names}
    columns = [*texts.items(), *((name, labels.values()) for name, labels in label_sets.items())]
    encoding = encoding_of(f"{name},{text}\n".encode("latin-1") for name, cells in columns for text in cells)

    def decoded(text: str) -> str:
        return text.encode("latin-1").decode(
            encoding, "replace"
        )  # Stata cuts long texts, even within a letter

    for name in names:
        frame[name] = frame[name].map(decoded)
    for labels in label_sets.values():
        labels.update({code: decoded(label) for code, label in labels.items()})


def _is_encoded(labels: Mapping[float, str]) -> bool:
    """Return whether a label is a number other than its code, as when ``encode`` is applied to counts in text."""
    numbers = parse_counts([*labels.values()])
    return any(
        not math.isnan(number) and number != code for code, number in zip(labels, numbers, strict=True)
    )


def _code_text(code: float, label: str, role: str) -> str:
    """Return the code, unless the label shows that ``encode`` made the column from text."""
    if role == "violence":
        return next((own for word, own in VIOLENCE.items() if word in plain_name(label)), cell_text(code))
    return cell_text(code) if math.isnan(parse_counts([label])[0]) else label


def _is_count(code: float, label: str) -> bool:
    """Return whether a labelled code is itself the count, rather than a missing value or a class such as 6-10."""
    if NOT_OBSERVED.search(label):
        return False
    if numbers := re.findall(r"\d+", label):
        return numbers == [cell_text(code)]
    return not MISSING_CODE.fullmatch(cell_text(code))


def _missing_labels(content: bytes, name: str, labels: Mapping[Any, str]) -> pd.Series[Any]:
    """Return the label of each labelled missing value in a column."""
    column = pd.read_stata(
        io.BytesIO(content), columns=[name], convert_categoricals=False, convert_missing=True
    )
    texts = {text: f"{text} ({labels[key]})" for text, key in MISSING_KEYS.items() if key in labels}
    return column[name].map(str).map(texts)
