"""Read settings that are given as 90% ranges, such as ``0.15..0.6``, and draw their values.

A range is text, so studies, files and replay commands store it like any other setting. The ranges of a scenario form a
Latin hypercube of `DRAWS` points, and each calibrated parameter set uses one of them.

Each draw is a scenario of its own, because Russia's expectations depend on it. Preparing one costs as much as dozens of
runs, which is why the sets share their draws. `resolve` refuses a range, so that no code silently runs the median;
callers that draw parameter sets use `resolve_with_ranges`.
"""

from __future__ import annotations

import hashlib
import math
import re
from collections.abc import Mapping
from functools import lru_cache
from statistics import NormalDist
from typing import Any

from environment.errors import BadInput
from environment.support.formatting import exact
from environment.support.plain_values import plain_arguments
from environment.support.readings import readings
from experiments.settings import what_if_keys
from experiments.settings.combining import merged
from experiments.settings.headcounts import HEADCOUNTS, round_drawn
from experiments.settings.keys import DAYS, ceasefire_domain
from experiments.settings.plain_names import main_key
from experiments.settings.table import bounds_of

DRAWS, STRATA = 100, 20
"""Number of values of a range, and of the strata that every 20 draws cover."""
SCORES = tuple(NormalDist().inv_cdf((rank + 0.5) / DRAWS) for rank in range(DRAWS))
END_SCORE = NormalDist().inv_cdf(0.95)
"""The standard normal score of a range's high end."""
NUMBER = r"\s*([-+]?(?:\d+(?:\.\d+)?|\.\d+)(?:[eE][-+]?\d+)?)\s*"
RANGE = re.compile(rf"{NUMBER}\.\.(?!\.){NUMBER}")
LOOSE_END = r"(-?(?:\d+(?:[.,'’ ]\d+)*|\.\d+) ?(?:%|k|thousand|m|mn|million)?)"
LOOSE_RANGE = re.compile(
    rf"(?:between|from)?[\s(\[]*{LOOSE_END}\s*(?:to|and|, |\.\.+|[-:;\u2010-\u2015\u2212\u2026])\s*{LOOSE_END}[\s)\]]*"
)
"""Matches other ways of writing a range: ``0.15-0.6``, ``15 to 60%``, ``[0.15, 0.6]``."""


@plain_arguments
def between(low: float, high: float) -> str:
    """Return a setting that lies between two values with 90% probability.

    `compare`, `sweep` and `outlook` then draw the setting along with the calibrated parameters, so their intervals
    include your uncertainty. The distribution is logit-normal within the setting's bounds, which is nearly log-normal
    for a duration. Ranges are independent of each other.

    Parameters
    ----------
    low, high : float
        The 5th and 95th percentiles. Both must lie strictly inside the setting's bounds.

    Returns
    -------
    str
        The range as it is written in options and files.

    Raises
    ------
    BadInput
        Unless both are finite numbers and `low` is the smaller one.

    Examples
    --------
    >>> import ceasefire
    >>> ceasefire.between(0.15, 0.6)
    '0.15..0.6'
    """
    if not ({type(low), type(high)} <= {int, float} and -1e300 < low < high < 1e300):
        raise BadInput("between", [low, high], "two numbers, the smaller one first, as in between(0.15, 0.6)")
    return f"{exact(low)}..{exact(high)}"


def is_range(key: str, value: object) -> bool:
    """Return whether a value is meant as a range. Only numeric settings count, since a path may contain two dots."""
    return isinstance(value, str) and ".." in value and bounds_of(key) is not None


def ends_of(value: object) -> tuple[float, float] | None:
    """Return the low and the high end of a range, or None for any other value."""
    match = RANGE.fullmatch(value) if isinstance(value, str) else None
    return (float(match[1]), float(match[2])) if match else None


def ranges_in(settings: Mapping[str, Any], from_file: Mapping[str, Any] | None = None) -> dict[str, str]:
    """Return the ranges among some settings, and those of a scenario file that the settings do not replace."""
    combined = merged(from_file, settings) if from_file and ranges_in(from_file) else settings
    return {key: value for key, value in combined.items() if is_range(key, value)}


def refuse_ranges(settings: Mapping[str, Any], where: str) -> None:
    """Raise `BadInput` if a setting is a range."""
    for key, text in ranges_in(settings).items():
        allowed = (
            "one number here; ranges work in compare, sweep, run and outlook, "
            "except with fixed parameters, in a sampled study or in talks"
        )
        raise BadInput(key, text, allowed, where=where)


def refuse_misspelt_ranges(settings: Mapping[str, Any], where: str) -> None:
    """Raise `BadInput`, suggesting the form LOW..HIGH, if a numeric setting is a range in another notation."""
    for key, value in settings.items():
        if key == DAYS or not isinstance(value, str | list | tuple) or ends_of(value):
            continue
        match = LOOSE_RANGE.fullmatch(" ".join(str(value).lower().split()))
        if match and bounds_of(key):
            allowed = "one number, or a 90% range LOW..HIGH of two plain numbers"
            raise BadInput(key, value, allowed, where=where, nearest=_intended_range(key, match[1], match[2]))


def _intended_range(key: str, first: str, second: str) -> str | None:
    """Return the valid range that two ends, in either order, stand for; None unless there is exactly one."""
    domain, bounds = ceasefire_domain(key), bounds_of(key)
    assert domain is not None and bounds is not None
    usual_suffix = "k" if key in HEADCOUNTS else "%" if bounds.most == 1 else ""
    for suffix in ("", usual_suffix):  # as in 10-60 for troops
        ends = [end + suffix if end.strip().isdecimal() else end for end in (first, second)]
        for low, high in (ends, reversed(ends)):
            if found := readings(f"{low}..{high}", domain):
                return found[0] if len(found) == 1 else None
    return None


def with_values(settings: Mapping[str, Any], where: str, scores: Mapping[str, float]) -> dict[str, Any]:
    """Return settings with each range replaced by its value at a normal score, or by its median if it has none."""
    ranges = ranges_in(settings)
    return {
        **settings,
        **{key: _value(key, text, scores.get(key, 0.0), where) for key, text in ranges.items()},
    }


def _value(key: str, text: str, score: float, where: str) -> float:
    bounds, ends = bounds_of(key), ends_of(text)
    assert bounds is not None
    least, most, whole = bounds
    if key == DAYS:
        raise BadInput(key, text, "one number, because survival refers to this period", where=where)
    if ends is None or not ends[0] < ends[1]:
        raise BadInput(
            key, text, "a range LOW..HIGH of two plain numbers, the smaller one first", where=where
        )
    if not least < ends[0] < ends[1] < most:
        allowed = (
            f"ends above {exact(least)} and below {exact(most)}, because 5% of a range lies beyond each end"
        )
        if most == 1 < ends[0] and ends[1] < 100:
            allowed = f"shares instead of percentages: {ends[0] / 100:g}..{ends[1] / 100:g}"
        raise BadInput(key, text, allowed, where=where)
    low, high = (math.log(end - least) - math.log(most - end) for end in ends)
    log_odds = (low + high) / 2 + (high - low) / 2 * score / END_SCORE
    value = least + (most - least) / (1 + math.exp(min(-log_odds, 700.0)))
    return (
        round_drawn(key, value) if whole else float(f"{value:.6g}")
    )  # later digits may differ between machines


@lru_cache(maxsize=64)
def draw_scores(key: str, seed: int) -> tuple[float, ...]:
    """Return the normal score of a range in each draw.

    The order depends only on the setting and the seed, so all cases agree, even a baseline that lacks other ranges.
    """
    name, size = what_if_keys.with_code(main_key(key)), DRAWS // STRATA

    def shuffled(ranks: range | tuple[int, ...], purpose: str) -> list[int]:
        return sorted(
            ranks, key=lambda rank: hashlib.sha256(f"{name} {seed} {purpose} {rank}".encode()).digest()
        )

    strata = [shuffled(range(first, first + size), "stratum") for first in range(0, DRAWS, size)]
    return tuple(SCORES[rank] for group in zip(*strata, strict=True) for rank in shuffled(group, "group"))


def drawn_values(key: str, text: str, seed: int) -> list[float]:
    """Return the value of a range in each draw."""
    return [_value(key, text, score, key) for score in draw_scores(key, seed)]
