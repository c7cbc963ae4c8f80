"""The role cards of version 1, which its route still serves, with each party's gains from the drafts."""

from __future__ import annotations

from agents.talks.preferences import REFUSED
from ceasefire.game.exercise.earlier.facts import Facts
from ceasefire.game.exercise.screens import FIRM_RUSSIA, FLEXIBLE_RUSSIA, Part, stated_red_lines
from ceasefire.game.talks_game import ROUNDS, WEEKS_APART
from ceasefire.game.treaties import ISSUES
from environment.support.formatting import typeset
from environment.talks.packages import PARTIES

ROLES = {
    "Russia": (
        "Russia",
        "You sign only a draft that you prefer to more war, and you want as much as you can get.",
    ),
    "Ukraine": (
        "Ukraine",
        "You sign only a draft that you prefer to more war, and you want as much as you can get.",
    ),
    "US": (
        "United States",
        "You mediate and write the drafts. Later, you lead the response to major attacks.",
    ),
    "Europe": ("Europe", "You would supply any Western troops. Later, you help to choose the doctrine."),
}
POINTS = 100
"""Points on a card for one war-year, a party's cost of one more year of the war."""


def cards(facts: Facts, seed: int, firm: bool) -> Part:
    """Return a card for each party. Its table has a row for each line and deployment, and a column for the rest."""
    line, deployment, army, sanctions = ([term.short for term in issue.options] for issue in ISSUES.values())
    labels = [f"{first}, {second}" for first in line for second in deployment]
    heads = ["", *(f"{first}, {second}" for first in army for second in sanctions)]
    gains, found = facts.rounds(seed, firm)[0][1], []
    for party, name in enumerate(PARTIES):
        title, role = ROLES[name]
        own = gains[:, party].reshape(len(labels), -1).tolist()
        found.append(
            {
                "party": title,
                "role": role,
                "text": [
                    f"The table shows your gain from each whole draft, in points. More war is worth 0, and {POINTS} "
                    "points are your cost of one year of the war.",
                    "Keep this card to yourself. You may say anything about it.",
                ],
                "red_lines": stated_red_lines(name),
                "heads": heads,
                "rows": [[label, *map(_points, row)] for label, row in zip(labels, own, strict=True)],
                "note": "The values are the model's in round 1, and include the cost of crossing your red lines. "
                "They move slightly with the front, so a value near 0 may change its sign in a later round.",
            }
        )
    rules = [
        f"There are {ROUNDS} rounds, each {WEEKS_APART} weeks of war apart. A treaty needs Russia and Ukraine.",
        FIRM_RUSSIA if firm else FLEXIBLE_RUSSIA,
    ]
    return {"cards": found, "rules": rules}


def _points(gain: float) -> str:
    """Format a gain, rounded down so that a draft that is refused never reads as 0."""
    return "never" if gain <= REFUSED else typeset(round(POINTS * gain, 6) // 1, 0, signed=True)
