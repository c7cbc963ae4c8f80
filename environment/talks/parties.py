"""The interfaces of the participants in the talks, and the information that they receive on each turn."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import NamedTuple, Protocol, runtime_checkable

import numpy as np
from numpy.typing import NDArray

from environment.talks.packages import RedLine

type Mask = NDArray[np.bool_]


def progress_at_next_turn(progress: float, turns_left: int) -> float:
    """Return the share of the time to the deadline that has passed one turn later, if turns are evenly spaced."""
    return progress + (1.0 - progress) / max(1, turns_left)


class Turn(NamedTuple):
    """The state of the negotiation that a delegation sees on its turn.

    Parameters
    ----------
    open
        Mask of the packages that neither the United States nor Europe has vetoed.
    progress
        Share of the time to the deadline that has passed, 0 to 1.
    left
        Number of remaining turns, including this one.
    years
        Mean time to the next turn.
    breakdown
        Probability that the talks break down before the next turn.
    opening, last
        Whether this is the first turn of a session, and whether it is the last before the deadline.
    ruled_out
        Mask of the packages that cross a red line which a side has stated; None if refusals state no reasons.
    """

    open: Mask
    progress: float
    left: int
    years: float
    breakdown: float
    opening: bool
    last: bool
    ruled_out: Mask | None = None


class Delegation(Protocol):
    """The interface of Russia's or Ukraine's delegation. An agreement needs the consent of both."""

    def informed(self, donetsk_km2: float) -> None:
        """Recompute the gain from each package, given the area of Donetsk oblast that Ukraine still holds."""

    def stays(self, open_packages: Mask) -> bool:
        """Return whether any package without a veto is at least as good for this side as continued war."""

    def proposes(self, turn: Turn) -> int:
        """Return the index of the package to offer, or -1 to make no offer."""

    def answers(self, turn: Turn, package: int) -> bool:
        """Return whether this side accepts a proposed package."""

    def hears(self, turn: Turn, package: int) -> None:
        """Observe an offer from the other side."""

    def objects(self, package: int) -> int:
        """Return the index of the issue in a proposed package to which this side objects most."""


@runtime_checkable
class HasRedLines(Protocol):
    """The optional interface of a delegation that can state red lines."""

    def red_lines(self) -> list[RedLine]:
        """Return the red lines that this side refuses to cross at any price in the current session."""


class Consulted(Protocol):
    """The interface of a third party that can veto packages involving its own forces or guarantees."""

    def informed(self, donetsk_km2: float) -> None:
        """Recompute the gain from each package, given the area of Donetsk oblast that Ukraine still holds."""

    def admits(self) -> Mask:
        """Return a mask of the packages that this party does not veto."""


class Mediator(Consulted, Protocol):
    """The interface of a mediator, which proposes packages and can veto those that involve its own guarantee."""

    def tables(self, turn: Turn, text: int, objections: Mapping[int, int], refused: frozenset[int]) -> int:
        """Return the next package to propose, given the last one (`text`) and the objections; -1 means none."""

    def hears(self, turn: Turn, side: int, text: int, accepted: bool) -> None:
        """Observe whether one side accepted the mediator's proposal."""


@dataclass(frozen=True)
class Table:
    """The participants in the talks: the delegations of Russia and Ukraine (in that order), the mediator and Europe."""

    principals: tuple[Delegation, Delegation]
    mediator: Mediator
    europe: Consulted
