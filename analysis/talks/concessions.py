"""Say what the deals of some cases concede, and what is assumed about the land that they give up."""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from analysis.answers.patterns import Pattern
from analysis.estimation.arms import Arm
from analysis.estimation.talks_quantities import CEDING_LINES, TALKS_QUANTITIES, issue_key, option_key
from analysis.wording.notes import CONCESSIONS, Note, Rank
from environment.support.formatting import format_percent, listed
from environment.talks.packages import Option, issue_of

LEAVES_DONETSK, NO_TROOPS = "leaves all of Donetsk oblast", "hosts no Western troops"
"""The terms that Russia's red lines demand."""
KEY_TERMS = {
    LEAVES_DONETSK: ("line", CEDING_LINES),
    "keeps the part of Donetsk oblast that it holds": ("line", ("current",)),
    NO_TROOPS: ("deployment", ("none",)),
    "hosts Western troops": ("deployment", ("rear", "forward")),
}
"""What Ukraine does in a deal, with the issue and the options that mean so."""
NEARLY_ALL = 0.9
"""The share of all deals from which an answer states that they share a term."""
WITHOUT_ZONE = Note(
    "“Ceded outright” leaves out the deals in which Ukraine withdraws into a demilitarised zone."
)
LOSSES = {"zone": "withdrawing from it", "withdrawal": "ceding it"}
"""The ways in which Ukraine can lose the rest of Donetsk oblast, by option."""
HALTING = "halting.by_ukraine"


class Concessions:
    """The terms of all deals in some arms."""

    def __init__(self, arms: Sequence[Arm]) -> None:
        self._counts = {name: _deals_by_option(name, arms) for name, _ in KEY_TERMS.values()}
        self._shares: dict[str, float] = {}
        for words, (name, options) in KEY_TERMS.items():
            counts = self._counts[name]
            if deals := sum(counts.values()):
                self._shares[words] = sum(counts[option] for option in options) / deals

    @property
    def lines(self) -> list[Option]:
        """The options of the issue ``line`` that some deal has."""
        return [option for option in issue_of("line").options if self._counts["line"].get(option.name)]

    @property
    def land_sentence(self) -> str:
        """The sentence of a result that says that all deals, or nearly all, give up the land; otherwise empty."""
        if self._shares.get(LEAVES_DONETSK, 0) < NEARLY_ALL:
            return ""
        return Pattern.EVERY_DEAL.line(deals=self._deals([LEAVES_DONETSK]))

    def _deals(self, terms: Sequence[str]) -> str:
        return "every deal" if all(self._shares[words] == 1 for words in terms) else "nearly every deal"

    def shared_terms_note(self, is_firm: bool) -> Note | None:
        """Return a note on the `KEY_TERMS` that nearly all deals have, if any. `is_firm` describes Russia."""
        terms = [words for words, share in self._shares.items() if share >= NEARLY_ALL]
        if not terms:
            return None
        text = f"In {self._deals(terms)}, Ukraine {listed(terms)}."
        are_demands = {*terms} <= {LEAVES_DONETSK, NO_TROOPS}
        if is_firm and are_demands and all(self._shares[words] == 1 for words in terms):
            text = f"Russia is assumed to sign only if Ukraine {listed(terms)}."
        return Note(text, Rank.WARNING, topic=CONCESSIONS)

    @property
    def zone_notes(self) -> list[Note]:
        """A note on the deals that the table's column on land omits, unless the result mentions them."""
        return [WITHOUT_ZONE] if self._counts["line"].get("zone") and not self.land_sentence else []


def _deals_by_option(name: str, arms: Sequence[Arm]) -> dict[str, float]:
    """Count the deals with each option of an issue; empty if the runs did not record it."""
    issue = issue_of(name)
    if any(issue_key(issue) not in arm.runs for arm in arms):
        return {}
    quantities = {option.name: TALKS_QUANTITIES[option_key(issue, option)] for option in issue.options}
    return {name: sum(float(each.sums(arm)[0].sum()) for arm in arms) for name, each in quantities.items()}


def land_assumptions(options: Iterable[Option]) -> list[str]:
    """Return a sentence on the assumed effect of those options that give up fortified land, if any do."""
    losses = [
        f"{format_percent(1 - option.scale[HALTING])} more slowly after {LOSSES.get(option.name, 'losing it')}"
        for option in options
        if option.area_ukraine and HALTING in option.scale
    ]
    if not losses:
        return []
    return [
        f"The rest of Donetsk oblast is fortified, so Ukraine is assumed to halt violations {listed(losses)}."
    ]
