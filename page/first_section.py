"""The first section of the page in words: its controls, and what it says at each of their positions."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any, NamedTuple

from environment.formatting import fixed

SQUARES = 100
TIMES = {
    30: "30 days", 91: "three months", 182: "half a year", 365: "a year", 730: "two years", 1095: "three years",
    1460: "four years", 1825: "five years",
}  # fmt: skip
DAYS, YEAR = tuple(TIMES), 365


@dataclass(frozen=True)
class Option:
    """A position of a control: its value in the address, its words, and what it changes."""

    value: str
    words: str
    settings: Mapping[str, Any] = field(default_factory=dict)
    framework: str = ""


class Control(NamedTuple):
    """Something that nobody knows."""

    question: str
    usual: str
    options: Sequence[Option]


CONTROLS = {
    "tempted": Control("How often does an attack pay for Russia?", "open", (
        Option("hardly", "hardly ever", {"violator": "hardly"}),
        Option("open", "leave it open"),
        Option("strongly", "often", {"violator": "strongly"}),
    )),
    "partners": Control("How reliable are the partners?", "0.41", (
        Option("0.2", "20%", {"reliability": 0.2}),
        Option("0.41", "as in past pacts"),
        Option("0.6", "60%", {"reliability": 0.6}),
        Option("0.9", "90%", {"reliability": 0.9}),
    )),
    "us": Control("Does the United States take part?", "agreed", (
        Option("agreed", "as agreed"),
        Option("without", "without the United States", framework="multi-tier-europe"),
    )),
}  # fmt: skip
USUAL = " ".join(control.usual for control in CONTROLS.values())
"""The position that the page opens with; a position is named by the values of its controls."""
KINDS = ("anyway", "ukraine", "partners", "worse", "ends")
"""Kinds of squares in the order of the picture. The first three hold with the plan; the first two and the fourth hold
where Ukraine acts alone."""

type Stored = Mapping[str, Any]


class Square(NamedTuple):
    """One cease-fire at some day: whether it holds with the plan, where Ukraine acts alone, and with monitors alone."""

    plan: bool
    acts: bool
    monitors: bool

    @property
    def kind(self) -> str:
        """One of `KINDS`."""
        if not self.plan:
            return "worse" if self.acts else "ends"
        return "partners" if not self.acts else "anyway" if self.monitors else "ukraine"

    @property
    def dotted(self) -> bool:
        """Whether it holds with monitors alone although its kind does not say so."""
        return self.monitors and self.kind != "anyway"


def squares(position: Stored, day: int = YEAR) -> list[Square]:
    """The squares of a position at a day, in the order of the picture."""
    found = (Square(*(days >= day for days in square[2::2])) for square in position["squares"])
    return sorted(found, key=lambda square: (KINDS.index(square.kind), not square.dotted))


def scene(position: Stored, day: int = YEAR) -> dict[str, Any]:
    """The numbers and sentences beside the picture, by the name of their place. Every count is one of its squares."""
    shown, k = squares(position, day), DAYS.index(day)
    count = {arm: sum(getattr(square, arm) for square in shown) for arm in Square._fields}
    count |= {kind: sum(square.kind == kind for square in shown) for kind in KINDS}
    count["dotted"] = sum(square.dotted for square in shown)
    exact = {arm: SQUARES * shares[k] for arm, shares in position["shares"].items()}
    likely, asked = position["likely"], position["asked"]["plan"]

    def gain(over: str, likely_range: str) -> str:
        """Return a gain, with a decimal where the rounded counts do not differ by the rounded gain."""
        more = exact["plan"] - exact[over]
        size = fixed(abs(more), int(round(more) != count["plan"] - count[over]))
        interval = f" (90% interval {likely_range})" if day == YEAR and likely_range else ""
        return f"{size} {'fewer' if more < 0 and float(size) else 'more'}{interval}"

    ranges = ", ".join(likely[arm] or "not known" for arm in reversed(Square._fields))
    return count | {
        "time": TIMES[day],
        "added": gain("acts", likely["added"]),
        "gained": gain("monitors", likely["gained"]),
        "war": position["war"],
        "kept": fixed(SQUARES * position["kept"], 0),
        "unrounded": ", ".join(fixed(exact[arm], 1) for arm in reversed(Square._fields)),
        "ranges": f"Their 90% intervals over parameter sets are {ranges}."
        if day == YEAR
        else "The 90% intervals over parameter sets are given for one year only.",
        "chance": max(1, position["chance"][k]),
        "chance_added": max(1, position["chance_added"][k]),
        "reversed": position["reversed"][k],
        "followed": position["followed"],
        "runs": f"{position['runs']:,}",
        "command": " ".join(
            [
                "ceasefire compare",
                asked["framework"],
                *(f"--set {key}={value}" for key, value in asked["settings"].items()),
            ]
        ),
    }


def verdict(versions: Sequence[Stored], called: str = " parameter sets") -> str:
    """Return a sentence on the range of one-year survival over the parameter sets, with and without the plan."""

    def span(arm: str) -> str:
        return " to ".join(fixed(SQUARES * end(each[arm] for each in versions), 0) for end in (min, max))

    return (
        f"Across the {len(versions)}{called}, {span('monitors')} of 100 cease-fires lasted a year with monitoring "
        f"only, and {span('plan')} with the plan."
    )
