"""Numbers for the claims of the paper without a simulation: the plan helps, does harm, or nothing can be shown."""

from __future__ import annotations

import math

from analysis.wording.named_numbers import NamedEstimate, number
from ceasefire.publishing.paper.claims import NUMBERS, judge, load_claims
from ceasefire.publishing.paper.finding_tables import TEXTS, table_rows
from ceasefire.publishing.paper.plan import SOURCES
from ceasefire.publishing.paper.working_paper import Paper

KINDS = {"helps": (0.1, 0.2, 0.3), "harms": (-0.3, -0.2, -0.1), "unclear": (-0.1, 0.02, 0.14)}
KINDS |= {"unknown": (math.nan, 0.05, math.nan)}
"""By kind of result, the lower end, value and upper end of every difference."""
FALLS = (
    "attacks-change",
    "attacks-added",
    "attacks-relative",
    "fire-rise",
    "strikes-change",
    "incursions-change",
    "argued",
    "europe",
    "attacks",
)
"""Differences that are below 0 where the plan helps."""
LEVELS = (
    "holds",
    "holds-alone",
    "holds-ukraine-acts",
    "war",
    "whole-risk",
    "missed",
    "late",
    "no-attack",
    "guarantees",
    "validation",
    "strength",
)
"""Parts of the names of numbers that are no differences, and are never below 0."""
CLAIMS = load_claims(SOURCES)
"""All claims by name."""


def made_numbers(kind: str) -> dict[str, NamedEstimate]:
    """Every number that a claim or a table of the main result asks for, as it might be."""
    low, value, high = KINDS[kind]
    found = {}
    rows = [*table_rows(TEXTS["findings"][0]["table"]), *table_rows(TEXTS["main"]["cases"])]
    tabled = NUMBERS.findall(" ".join(map(" ".join, rows)))
    for name in (*tabled, *(name for claim in CLAIMS.values() for name in claim.numbers())):
        parts = name.split(".")
        ends = (low, value, high)
        if {*parts} & {*LEVELS} and "versus" not in parts:
            ends = (0.6, 0.65, 0.7) if kind != "unknown" else (math.nan, 0.65, math.nan)
        elif any(part in FALLS or "-attacks-" in part for part in parts):
            ends = (-high, -value, -low)
        found[name] = number(name, ends[1], low=ends[0], high=ends[2], what="something")
    counts = {"findings": 9, "stand": 4, "smaller": 1, "larger": 1, "unclear": 2, "reversed": 2, "depend": 1}
    for name, count in counts.items():
        found[f"earlier.{name}"] = number(f"earlier.{name}", count, digits=0)
    return found


def made_paper(kind: str, *studies: str) -> Paper:
    """The claims of a paper with such numbers; those of some studies alone, or of all."""
    numbers = {
        name: number
        for name, number in made_numbers(kind).items()
        if not studies or name.partition(".")[0] in studies
    }
    return Paper({}, {}, numbers, judge(CLAIMS, numbers), reduced=True)
