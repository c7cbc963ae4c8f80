"""The plan designer's form: a framework's clauses as sentences, with the choices for each blank.

A blank is written ``{key}``, with a key of the framework file. ``designer.js`` turns it into a drop-down.
"""

from __future__ import annotations

from typing import Any

from environment.frameworks import framework as frameworks
from environment.frameworks.names import PLAN
from environment.frameworks.triggers import TRIGGER_TYPES

HOURS = (0, 6, 12, 24, 36, 48, 72, 96, 120, 168)
STEP = (
    "If {trigger}, ask {called} to respond from {opens_hours} and no later than {deadline_hours}.",
    "They act {decision}.",
    "Their measures: {measures.Russia}",
)
GENERAL = (
    "The plan has {steps}, and hours are counted from {clock.starts}.",
    "The coalition’s force is stationed {deployment.on_line} and is {deployment.half_life_days}.",
    "The United States {us.participates} intelligence and logistics.",
)
CHOICES: dict[str, list[tuple[Any, str]]] = {
    "steps": [(1, "one step"), (2, "two steps"), (3, "three steps")],
    "clock.starts": [("breach", "the violation"), ("verification", "its verification")],
    "deployment.on_line": [(False, "behind the line"), (True, "on the line")],
    "deployment.half_life_days": [
        (0, "in place from the start"),
        *((days, f"half deployed after {days} days") for days in (30, 90, 180)),
    ],
    "us.participates": [(True, "provides"), (False, "does not provide")],
    "trigger": [(name, each.choice) for name, each in TRIGGER_TYPES.items()],
    "called": [
        (["ukraine"], "Ukraine"),
        (["GBR", "FRA"], "Britain and France"),
        (["europe"], "the European states"),
        (["coalition"], "the coalition"),
        (["usa"], "the United States"),
        (["usa", "coalition"], "the US and the coalition"),
    ],
    "opens_hours": [(hour, f"hour {hour}") for hour in HOURS],
    "deadline_hours": [(hour, f"hour {hour}") for hour in HOURS[1:]],
    "decision": [
        ("automatic", "automatically"),
        ("each", "as each state decides"),
        ("unanimity", "only if all agree"),
        ("lead", "if the US leads"),
    ],
}
NAMES = {
    "steps": "Number of steps",
    "clock.starts": "Start of the clock",
    "deployment.on_line": "Position of the force",
    "deployment.half_life_days": "Speed of deployment",
    "us.participates": "US intelligence and logistics",
    "trigger": "trigger",
    "called": "who is asked",
    "opens_hours": "first hour",
    "deadline_hours": "deadline",
    "decision": "decision rule",
    "measures.Russia": "measures",
}
"""Accessible name of each drop-down."""
AGAINST_UKRAINE = "support_suspension"
"""The one measure that cannot be taken against Russia."""


def design_form() -> dict[str, Any]:
    """Return the sentences and choices of the form, and the plan's values with their sources, by dotted key."""
    leaves = frameworks.leaves(frameworks.load(PLAN))
    measures = [
        (name, each.words) for name, each in frameworks.load_measures().items() if name != AGAINST_UKRAINE
    ]
    return {
        "step": STEP,
        "general": GENERAL,
        "choices": CHOICES | {"measures.Russia": measures},
        "names": NAMES,
        "plan": {key: leaf.model_dump(mode="json", exclude_none=True) for key, leaf in leaves.items()},
    }
