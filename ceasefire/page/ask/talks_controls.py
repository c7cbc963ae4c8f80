"""The controls of the question on the talks in *Ask*, and the words by which a search finds it."""

from __future__ import annotations

from ceasefire.page.article.first_section import Control, Option
from ceasefire.page.ask.controls import CONTROLS, HINTS

GUARANTEE, SIDE_BY_SIDE = "offered", "all"
"""The name of the guarantee in the address, and its usual value, which compares the `MAIN_GUARANTEES`."""
MAIN_GUARANTEES = tuple(option.value for option in CONTROLS["response"].options)
TALKS_CONTROLS = {
    "russia": Control("Russia’s position", "firm", (
        Option("firm", "firm"),
        Option("flexible", "flexible", {"russia_position": "flexible"}),
    )),
    "pressure": Control("Pressure from the mediator", "0.1", (
        Option("0", "none", {"talks.pressure": 0}),
        Option("0.1", "as assumed"),
        Option("0.4", "four times as much", {"talks.pressure": 0.4}),
    )),
    "reliability": CONTROLS["partners"],
}  # fmt: skip
"""The other controls, by their names in the address."""
TALKS_HINTS = {
    GUARANTEE: f"Every table compares it with Ukraine alone. {HINTS['response']}",
    "russia": "A firm Russia refuses Western troops, and signs only if Ukraine leaves the rest of Donetsk oblast. "
    "A flexible one would trade on both.",
    "pressure": "What it costs a side to reject the United States’ final proposal. Ukraine is pressed harder.",
    "reliability": HINTS["partners"],
}
SEARCHED = {
    "pattern": r"\b(sign(s|ed|ing|atures?)?|deals?|talks?|negot\w*|bargain\w*|diplom\w*|mediat\w*|pressure|peace"
    r"|agree\w*|treaty|treaties|settlements?|compromis\w*|concessions?|red lines?|firm|flexible"
    r"|lands?|territor\w*|donetsk|donbass?|ced(e|es|ed|ing))\b",
    "words": "Ask about the talks: how often is a peace deal signed, does it last, and what does it cost in land?",
    "address": "#topic=talks",
}
"""The regular expression of the queries that concern the talks, and the link that a search shows for them."""
