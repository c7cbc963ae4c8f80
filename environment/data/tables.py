"""Read the data tables of front-line sectors, deep-strike targets and responding states."""

from __future__ import annotations

import csv
import difflib
import re
import tomllib
from collections.abc import Mapping
from dataclasses import dataclass
from functools import cache
from unicodedata import normalize

from environment.parameters import DATA


@dataclass(frozen=True)
class Sector:
    """A stretch of the contact line."""

    name: str
    region: str
    length_km: float
    salience: float
    force_ratio: float
    coverage: float
    background_share: float
    halting_capacity: float
    lat: float
    lon: float


@dataclass(frozen=True)
class Target:
    """A group of infrastructure that deep strikes hit."""

    name: str
    region: str
    weight: float
    outage_hours: float
    km_from_line: float
    lat: float
    lon: float


@dataclass(frozen=True)
class State:
    """A state that can be asked to respond: a coalition member, the United States or Ukraine."""

    iso3: str
    name: str
    group: str
    europe: bool
    weight: int
    will: float
    exposure: float
    km_to_kyiv: float
    pledge: str
    pledge_status: str
    rules_out_troops: bool = False
    neutral: bool = False


def _rows(file: str) -> list[dict[str, str]]:
    with (DATA / file).open(encoding="utf-8", newline="") as handle:
        return list(csv.DictReader(handle))


MOST_SECTORS, MOST_STATES = 64, 254
"""Largest numbers of sectors and states that fit into random-number addresses and event sort keys."""


@cache
def sectors() -> tuple[Sector, ...]:
    """Return the sectors of the contact line, from south to north."""
    rows = _rows("sectors.csv")
    assert len(rows) <= MOST_SECTORS
    return tuple(Sector(r["name"], r["region"], *(float(r[k]) for k in list(r)[2:])) for r in rows)


@cache
def targets() -> tuple[Target, ...]:
    """Return the targets of deep strikes, whose weights sum to 1."""
    return tuple(
        Target(r["name"], r["region"], *(float(r[k]) for k in list(r)[2:])) for r in _rows("targets.csv")
    )


@cache
def states() -> tuple[State, ...]:
    """Return the coalition's states in decision order (UK and France first), then the United States and Ukraine."""
    rows = _rows("states.csv")
    assert len(rows) <= MOST_STATES
    return tuple(
        State(
            iso3=r["iso3"],
            name=r["name"],
            group=r["group"],
            europe=r["europe"] == "yes",
            weight=int(r["weight"]),
            will=float(r["will"]),
            exposure=float(r["exposure"]),
            km_to_kyiv=float(r["km_to_kyiv"]),
            pledge=r["pledge"],
            pledge_status=r["pledge_status"],
            rules_out_troops=r.get("rules_out_troops") == "yes",
            neutral=r.get("neutral") == "yes",
        )
        for r in rows
    )


OTHER_NAMES = {
    "uk": "GBR", "great britain": "GBR", "britain": "GBR", "england": "GBR", "us": "USA", "america": "USA",
    "united kingdom of great britain and northern ireland": "GBR", "united states of america": "USA",
    "turkey": "TUR", "czech republic": "CZE", "holland": "NLD", "deutschland": "DEU", "hellenic republic": "GRC",
}  # fmt: skip
"""ISO3 codes for common alternative names of states."""
TWO_LETTERS = {
    "gb": "GBR", "fr": "FRA", "dk": "DNK", "lt": "LTU", "ee": "EST", "no": "NOR", "se": "SWE", "lv": "LVA",
    "nl": "NLD", "ca": "CAN", "au": "AUS", "be": "BEL", "de": "DEU", "tr": "TUR", "es": "ESP", "pl": "POL",
    "fi": "FIN", "ro": "ROU", "pt": "PRT", "ie": "IRL", "lu": "LUX", "nz": "NZL", "it": "ITA", "cz": "CZE",
    "bg": "BGR", "al": "ALB", "si": "SVN", "gr": "GRC", "hr": "HRV", "is": "ISL", "me": "MNE", "jp": "JPN",
    "at": "AUT", "cy": "CYP", "mt": "MLT", "ua": "UKR",
}  # fmt: skip
"""ISO3 codes by two-letter ISO code."""
TITLE = re.compile(r"^(the )?((federal )?republic of |kingdom of )?(the )?")
ALIKE = 0.85
"""Minimum similarity for treating a name as a misspelling. It is high enough to tell Slovakia from Slovenia."""


def _folded(name: str) -> str:
    """Return the letters of a state's name without its title, accents, capitals, spaces and punctuation."""
    words = " ".join(re.sub("[-_]", " ", normalize("NFKD", name[:80]).casefold()).split())
    return "".join(filter(str.isalnum, TITLE.sub("", words)))


@cache
def _codes_by_name() -> dict[str, str]:
    names = {state.name: state.iso3 for state in states()} | OTHER_NAMES
    return {_folded(name): code for name, code in names.items()}


def state_code(name: str) -> str | None:
    """Return the ISO3 code for a state's code or for a usual spelling of its name; None if there is no such state.

    >>> state_code("U.S."), state_code("the Netherlands"), state_code("turkiye"), state_code("Hungary")
    ('USA', 'NLD', 'TUR', None)
    """
    folded, names = _folded(name), _codes_by_name()
    return folded.upper() if folded.upper() in names.values() else names.get(folded, TWO_LETTERS.get(folded))


def state_called(name: str) -> str | None:
    """Return the ISO3 code for a state's name, allowing for misspellings, or None if no state matches."""
    if code := state_code(name):
        return code
    folded, names = _folded(name), _codes_by_name()
    swapped = [each for each in names if len(each) > 4 and sorted(each) == sorted(folded)]
    matches = difflib.get_close_matches(folded, names, n=1, cutoff=ALIKE) or swapped
    return names[matches[0]] if matches else None


def members(called: tuple[str, ...]) -> tuple[int, ...]:
    """Return the indices of the named states and groups in decision order, with the United States first.

    Parameters
    ----------
    called
        ISO3 codes, or the groups ``coalition``, ``europe``, ``usa``, ``ukraine``.
    """
    wanted = set(called)
    table = states()
    indices = [
        i
        for i, s in enumerate(table)
        if s.iso3 in wanted
        or s.group in wanted
        or (s.europe and s.group == "coalition" and "europe" in wanted)
    ]
    return tuple(sorted(indices, key=lambda i: (table[i].group != "usa", i)))


@cache
def columns() -> Mapping[str, Mapping[str, Mapping[str, str]]]:
    """Return the unit, status and source of each column of the data tables."""
    with (DATA / "tables.toml").open("rb") as file:
        return tomllib.load(file)
