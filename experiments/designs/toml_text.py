"""Write a study as TOML. The standard library can only read that format."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any

from experiments.designs.study import Study, asked_question

TABLES = ("settings", "parameters", "named", "together", "sample", "target", "answer", "figure", "files")
_BARE = re.compile(r"[A-Za-z0-9_-]+")


def study_toml(study: Study) -> str:
    """Serialise a study as TOML with all defaults explicit, so that it reads back as an equal study."""
    plain = study.model_dump(exclude_none=True, mode="json")
    plain["question"] = asked_question(study)
    for key in ("points", "named", "together", "files"):
        if not plain[key]:
            del plain[key]
    tables = {key: plain.pop(key) for key in TABLES if key in plain}
    lines = toml_lines(plain)
    for name, table in tables.items():
        lines += ["", f"[{name}]", *toml_lines(table)]
    return "\n".join(lines) + "\n"


def toml_lines(table: Mapping[str, Any]) -> list[str]:
    """Return one line of TOML for each key of a table."""
    return [f"{_key(key)} = {toml_value(value)}" for key, value in table.items()]


def _key(key: str) -> str:
    return key if _BARE.fullmatch(key) else _quoted(key)


def _quoted(text: str) -> str:
    escapes = {'"': '\\"', "\\": "\\\\", "\n": "\\n", "\r": "\\r", "\t": "\\t"}
    plain = (escapes.get(c, c if c.isprintable() else f"\\U{ord(c):08X}") for c in text)
    return '"' + "".join(plain) + '"'


def toml_value(value: Any) -> str:
    """Format a value as inline TOML."""
    if isinstance(value, bool):
        return "true" if value else "false"
    if isinstance(value, str):
        return _quoted(value)
    if isinstance(value, Mapping):
        return "{" + ", ".join(f"{_key(key)} = {toml_value(item)}" for key, item in value.items()) + "}"
    if isinstance(value, list | tuple):
        return "[" + ", ".join(toml_value(item) for item in value) + "]"
    return repr(value)
