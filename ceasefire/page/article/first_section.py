"""The assumptions that a visitor can change, and the headline numbers for each combination of them."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any, NamedTuple

from environment.support.formatting import fixed
from experiments.settings.plain_names import plain_framework, with_plain_incentive

SQUARES = 100
TIMES = {
    30: "30 days",
    91: "three months",
    182: "half a year",
    365: "a year",
    730: "two years",
    1095: "three years",
    1460: "four years",
    1825: "five years",
}
DAYS, YEAR = tuple(TIMES), 365


@dataclass(frozen=True)
class Option:
    """One choice in a drop-down: its value in the URL, its label, and the settings or framework that it selects."""

    value: str
    words: str
    settings: Mapping[str, Any] = field(default_factory=dict)
    framework: str = ""


class Control(NamedTuple):
    """An assumption that the visitor can change: its label, its default value and its options."""

    question: str
    usual: str
    options: Sequence[Option]


CONTROLS = {
    "tempted": Control("Russia’s incentive to attack", "open", (
        Option("hardly", "low", {"violator": "hardly"}),
        Option("open", "calibrated"),
        Option("strongly", "high", {"violator": "strongly"}),
    )),
    "partners": Control("Reliability of the partners", "0.41", (
        Option("0.2", "20%", {"reliability": 0.2}),
        Option("0.41", "41%"),
        Option("0.6", "60%", {"reliability": 0.6}),
        Option("0.9", "90%", {"reliability": 0.9}),
    )),
    "us": Control("Role of the United States", "agreed", (
        Option("agreed", "takes part"),
        Option("without", "replaced by Europe", framework="multi-tier-europe"),
    )),
}  # fmt: skip
USUAL = " ".join(control.usual for control in CONTROLS.values())
"""Key of the default assumptions. A key joins the values of the three controls with spaces."""
ARM_LABELS = {"monitors": "Monitoring only", "acts": "Ukraine alone", "plan": "The plan"}
DURATION = {"monitors": 6, "acts": 4, "plan": 2}
"""Index of each arm's duration in days within a precomputed square."""

type Stored = Mapping[str, Any]


def headline(position: Stored, day: int = YEAR) -> dict[str, Any]:
    """Return the numbers and phrases around the blocks of squares, for one set of assumptions and one of `DAYS`."""
    k = DAYS.index(day)
    count = {arm: sum(square[at] >= day for square in position["squares"]) for arm, at in DURATION.items()}
    exact = {arm: SQUARES * shares[k] for arm, shares in position["shares"].items()}
    likely, asked = position["likely"], position["asked"]["plan"]

    def gain(over: str, likely_range: str) -> str:
        """Return a gain, with a decimal where the rounded counts do not differ by the rounded gain."""
        more = exact["plan"] - exact[over]
        size = fixed(abs(more), int(round(more) != count["plan"] - count[over]))
        interval = f" (90% interval {likely_range})" if day == YEAR and likely_range else ""
        return f"{size} {'fewer' if more < 0 and float(size) else 'more'}{interval}"

    ranges = ", ".join(likely[arm] or "not known" for arm in ARM_LABELS)
    return count | {
        "time": TIMES[day],
        "added": gain("acts", likely["added"]),
        "added_interval": likely["added"],
        "gained": gain("monitors", likely["gained"]),
        "war": position["war"],
        "kept": fixed(SQUARES * position["kept"], 0),
        "unrounded": ", ".join(fixed(exact[arm], 1) for arm in ARM_LABELS),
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
                plain_framework(asked["framework"]),
                *(f"--set {key}={value}" for key, value in with_plain_incentive(asked["settings"]).items()),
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
