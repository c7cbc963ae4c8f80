"""Translate a list of the coalition's members into the settings that leave the other states out."""

from __future__ import annotations

from typing import Any

from environment.data import tables
from environment.engine.what_ifs import STATE
from environment.parameters import Value
from experiments.settings.what_if_keys import partner_code
from experiments.settings.what_ifs import MEMBERS

MEMBER_GROUPS = ("coalition", "europe")
"""The groups that may stand in a list of members."""


def _takes_part_key(code: str) -> str:
    return f"{STATE}{code}.takes_part"


TAKES_PART = tuple(_takes_part_key(state.iso3) for state in tables.states() if state.group == "coalition")
"""The settings for which `MEMBERS` stands."""


def absent_states(members: Any, where: str | None = None) -> dict[str, Value]:
    """Return the settings that leave out every coalition state but some `members`; raise `BadInput` for a wrong name.

    >>> len(absent_states("UK,France")), [*absent_states(["europe", "Canada", "Japan"])]
    (33, ['state.AUS.takes_part', 'state.NZL.takes_part'])
    """
    entries = members_text(members).split(",")
    groups_and_codes = tuple(_group_or_code(entry, where) for entry in entries)
    present_states = [tables.states()[index] for index in tables.members(groups_and_codes)]
    present_keys = {_takes_part_key(state.iso3) for state in present_states}
    return {key: 0 for key in TAKES_PART if key not in present_keys}


def _group_or_code(entry: str, where: str | None) -> str:
    """Return the group or the partner's code for an entry of the list, which may be in brackets or quotation marks."""
    name = entry.strip("[]\"' ")
    if name.lower() in MEMBER_GROUPS:
        return name.lower()
    return partner_code(MEMBERS, name, where)


def members_text(members: Any) -> str:
    """Return a value of `MEMBERS` as it is typed after ``--set``, which is also how a study stores it."""
    if isinstance(members, set | frozenset):
        return ",".join(sorted(map(str, members)))
    if isinstance(members, list | tuple):
        return ",".join(map(str, members))
    return str(members)
