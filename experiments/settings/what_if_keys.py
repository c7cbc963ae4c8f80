"""Read the key of a what-if setting: find its form, and the partner that it names."""

from __future__ import annotations

import re
from dataclasses import replace
from typing import Any, NamedTuple

from environment.data import tables
from environment.engine.what_ifs import PREFIXES, SCHEDULE
from environment.errors import BadInput, nearest
from environment.parameters import Spec
from experiments.settings.what_ifs import MEMBERS, PATTERNS, is_what_if

NAME = re.compile(r"[A-Za-z0-9_-]{1,32}")
"""The form of a scheduled change's label."""
GROUP_NAMES = ("coalition", "europe", "eu", "european union", "nato", "partners")
"""Names that users may give in place of one state."""
LEGEND = "STATE is the code or name of a partner, such as DEU or Germany. NAME is any label."


class ParsedKey(NamedTuple):
    """A key with the state's code in place of its name, and the specification of its form."""

    key: str
    spec: Spec


def parse_key(key: str, given: Any = None, where: str | None = None) -> ParsedKey:
    """Read a what-if key; raise `BadInput`, which quotes the `given` value, if its form, label or state is wrong."""
    parts = _parts_of(key)
    spec = PATTERNS.get(_form_of(parts))
    if spec is None:
        raise _unknown_form(parts, given, where)
    if key.startswith(SCHEDULE) and not NAME.fullmatch(parts[1]):
        allowed = "a label of up to 32 letters, digits, hyphens and underscores"
        raise BadInput(key, parts[1], allowed, where=where)
    state_index = _state_index(parts)
    if state_index is not None:
        parts[state_index] = partner_code(key, parts[state_index], where)
    return ParsedKey(".".join(parts), spec)


def _parts_of(key: str) -> list[str]:
    """Split a key at its full stops, except those within the name of a state, such as U.S."""
    parts = key.split(".")
    state_index = _state_index(parts)
    if state_index is None:
        return parts
    state_name = ".".join(parts[state_index:-1])
    if "." in state_name and tables.state_code(state_name):
        parts[state_index:-1] = [state_name]
    return parts


def _state_index(parts: list[str]) -> int | None:
    """Return the index of the part of a key that names a state; None if the key names none."""
    if len(parts) > 1 and parts[0] == "state":  # state.DEU.reliability
        return 1
    if len(parts) > 3 and parts[2] == "state":  # schedule.NAME.state.DEU.reliability
        return 3
    return None


def _form_of(parts: list[str]) -> str:
    """Return a key with the placeholders of `PATTERNS` for its label and its state."""
    form = list(parts)
    if len(parts) > 1 and parts[0] == "schedule":
        form[1] = "NAME"
    state_index = _state_index(parts)
    if state_index is not None:
        form[state_index] = "STATE"
    return ".".join(form)


def _unknown_form(parts: list[str], given: Any, where: str | None) -> BadInput:
    """Return the error for a key that fits no pattern, with the nearest key for the same label and state."""
    key = ".".join(parts)
    state_index = _state_index(parts)
    state = "DEU" if state_index is None else parts[state_index]
    forms = [form for form in PATTERNS if form.startswith(parts[0])]
    candidates = [form.replace("NAME", parts[1]).replace("STATE", state) for form in forms]
    guess = nearest(key, candidates) if len(parts) > 2 else None
    return BadInput(key, given, f"a key of the form {', '.join(forms)}", where=where, nearest=guess)


def partner_code(key: str, name: str, where: str | None) -> str:
    """Return the code of a partner that a setting names by its code or its name; raise `BadInput` for any other."""
    code = tables.state_code(name)
    if code is None or code == "UKR":
        raise _not_a_partner(key, name, where)
    return code


def _not_a_partner(key: str, name: str, where: str | None) -> BadInput:
    """Return the error for Ukraine, a group or an unknown state, with what the setting allows instead."""
    partner_names = {state.iso3: state.name for state in tables.states() if state.group != "ukraine"}
    partner_codes = ", ".join(partner_names)
    guess = partner_names.get(tables.state_called(name) or "")
    is_group = name.casefold() in GROUP_NAMES
    if tables.state_code(name) == "UKR":
        allowed = "one of Ukraine's partners; for its own forces set reliability.ukraine"
    elif is_group and key == MEMBERS:
        allowed = (
            "the group europe (all European partners) or coalition, or a list of states such as UK,France"
        )
        guess = None
    elif is_group:
        allowed = "one state, not a group; for the whole coalition there is reliability.coalition"
    elif guess or not name:
        allowed = f"the name or code of a partner: {partner_codes}"
    else:
        reason = f"{name[:80]} is not one of Ukraine's partners in the model"
        allowed = f"the name or code of a partner ({reason}): {partner_codes}"
    return BadInput(key, name, allowed, where=where, nearest=guess)


def field_of(key: str) -> str:
    """Return what follows the state or the label in a key, such as ``us.stance`` in ``schedule.NAME.us.stance``."""
    return key.split(".", 2)[-1]


def unscheduled(key: str) -> str:
    """Return the setting that a scheduled change concerns; return any other key unchanged."""
    return field_of(key) if key.startswith(SCHEDULE) else key


def label_in(key: str) -> str:
    """Return the label of a scheduled change's key."""
    return key.split(".")[1]


def schedule_key(label: str, field: str) -> str:
    """Return the key of one field of a scheduled change."""
    return f"{SCHEDULE}{label}.{field}"


def spec_of(key: str) -> Spec | None:
    """Return the type and bounds of a what-if setting, or None if `key` is not a valid one."""
    if not is_what_if(key):
        return None
    try:
        spec = parse_key(key).spec
    except BadInput:
        return None
    return replace(spec, key=key)


def with_code(key: str) -> str:
    """Return a what-if key with the state's code in place of its name; return any other key unchanged."""
    if not key.startswith(PREFIXES):
        return key
    try:
        return parse_key(key).key
    except BadInput:
        return key


def explain(key: str) -> str:
    """Describe a what-if setting, or all forms of key that begin as `key` does."""
    own_spec = PATTERNS.get(key) or spec_of(key)
    if own_spec:
        specs = [own_spec]
    else:
        first_part = key.split(".")[0]
        specs = [spec for spec in PATTERNS.values() if spec.key.startswith(first_part)]
    paragraphs = [f"{spec.key} ({spec.unit})\n  {spec.meaning}\n  allowed: {spec.allowed}" for spec in specs]
    has_placeholder = "STATE" in key or "NAME" in key
    if has_placeholder or not own_spec:
        paragraphs.append(LEGEND)
    return "\n".join(paragraphs)
