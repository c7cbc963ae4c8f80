"""A side's verdict on one package: whether it prefers the package to war and, if not, which term is in the way."""

from __future__ import annotations

from collections.abc import Collection
from typing import NamedTuple

import numpy as np

from agents.talks.preferences import REFUSED, Floats
from environment.talks.packages import PARTIES, RedLine, Space, issues, red_lines


class Verdict(NamedTuple):
    """A side's reply to a package.

    Attributes
    ----------
    side : str
        The party that replies.
    accepts : bool
        Whether it prefers the package to continued war.
    objection : str or None
        The issue that blocks its signature.
    close : bool
        Whether a change to that issue alone would win its signature.
    red_lines : tuple of str
        The issues on which the package crosses one of its stated red lines, whether or not it accepts.
    """

    side: str
    accepts: bool
    objection: str | None
    close: bool
    red_lines: tuple[str, ...]


def verdict(space: Space, gains: Floats, place: int, party: int, firm: Collection[RedLine] = ()) -> Verdict:
    """Return a party's verdict on the package at `place`, given its gain over war from every package.

    Its objection is the issue of the smallest single change that would win its signature. If no single change would,
    it is a red line that the party refuses to cross, or else the issue on which a change would help most.
    A red line that every package crosses is named only if it is among the `firm` ones.
    """
    lines = (line for line in red_lines() if line.party == PARTIES[party] and not line.only_if_negotiated)
    named = [line.when for line in lines if line in firm or not space.has(line.when).all()]
    crossed = tuple(dict.fromkeys(issue for when in named if space.has(when)[place] for issue in when))
    differs = space.choices != space.choices[place]
    neighbours = np.flatnonzero(differs.sum(axis=1) == 1)
    if gains[place] >= 0.0 or not len(neighbours):
        return Verdict(PARTIES[party], bool(gains[place] >= 0.0), None, False, crossed)
    ranked = neighbours[np.argsort(gains[neighbours], kind="stable")]
    enough = ranked[gains[ranked] >= 0.0]
    if not len(enough) and gains[place] <= REFUSED and crossed:
        return Verdict(PARTIES[party], False, crossed[0], False, crossed)
    change = enough[0] if len(enough) else ranked[-1]
    return Verdict(PARTIES[party], False, issues()[differs[change].argmax()].name, bool(len(enough)), crossed)
