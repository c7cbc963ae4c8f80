"""Say how far the effect of a what-if on survival can be trusted, given its runs under other assumptions."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from analysis.answers.exports.number_rows import PERCENT, POINTS, NumberRow
from analysis.estimation.over_assumptions import AtEnds, OverAssumptions
from analysis.estimation.reported import ONE_POINT, Estimate
from analysis.estimation.verdicts import is_change
from analysis.wording.notes import Note, Rank
from analysis.wording.phrases import CANNOT_TELL, capital
from analysis.wording.setting_words import setting_label, setting_name
from environment.support.formatting import exact, filled, format_percent, format_points

NOUNS = {1: "gain", -1: "loss"}
SHARE_STEP = 0.05
"""The share of sets with a sign is rough, so it is rounded to a multiple of this."""
RELIABLE_SHARE = 0.9
"""The rounded share from which a sign is said to hold."""
ENOUGH_SETS = 200
"""With half as many, the leading assumption was often missed."""
LABEL_LETTERS = 26
HEADS = (
    "assumption",
    "key and range",
    "change at the\nlow end, points",
    "change at the\nhigh end, points",
    "difference",
)


class AssumptionWords:
    """The sentences, table, notes and numbers on a change whose effect at the defaults is `at_defaults`."""

    def __init__(self, varied: OverAssumptions, at_defaults: Estimate) -> None:
        self._varied = varied
        self._at_defaults = at_defaults

    @property
    def _sign(self) -> int:
        """The sign at the defaults or, if the change has none there, the commoner one."""
        if is_change(self._at_defaults):
            return 1 if self._at_defaults.value > 0 else -1
        return max(NOUNS, key=lambda sign: self._varied.share(sign).value)

    @property
    def _rounded_share(self) -> float:
        return rounded_share(self._varied.share(self._sign).value)

    @property
    def _stays_small(self) -> bool:
        effect = self._varied.effect
        return not is_change(self._at_defaults) and max(-effect.p05, effect.p95) <= ONE_POINT

    def sentences(self) -> list[str]:
        """Return a sentence on the sign and range of the change, and one on the assumptions that decide it."""
        return [self._sign_sentence(), self._deciding_sentence()]

    def _sign_sentence(self) -> str:
        sets = f"{self._varied.sets:,} plausible sets"
        if self._stays_small:
            return f"The change is also less than one point in at least 90% of {sets} of assumptions."
        effect = self._varied.effect
        low, high = (format_points(end, signed=True) for end in (effect.p05, effect.p95))
        extent = f"is about {low}" if low == high else f"lies between about {low} and {high}"
        return (
            f"{self._verdict()}: the change is a {NOUNS[self._sign]} in {self._share_words()} of {sets}, "
            f"and {extent} points in 90% of them."
        )

    def _share_words(self) -> str:
        if self._rounded_share == 1:
            return "nearly all"
        if self._rounded_share == 0:
            return "almost none"
        return f"about {format_percent(self._rounded_share)}"

    def _verdict(self) -> str:
        noun = NOUNS[self._sign]
        is_reliable = self._rounded_share >= RELIABLE_SHARE
        if not is_change(self._at_defaults):
            if is_reliable:
                return "Other assumptions give it a consistent sign"
            return "Other assumptions give it no consistent sign"
        is_reversed = self._varied.occurs(-self._sign)
        if is_reliable and is_reversed:
            return f"This {noun} holds under most other assumptions, but is reversed under a few"
        if is_reliable:
            return f"This {noun} holds under most other assumptions"
        if is_reversed:
            return f"This {noun} is reversed under some other assumptions"
        return f"{capital(CANNOT_TELL)} whether this {noun} holds under other assumptions"

    def _deciding_sentence(self) -> str:
        if not self._varied.deciding:
            return "No single assumption stands out as deciding it."
        first, *others = self._varied.deciding
        clauses = [
            f"It depends most on {_name(first)}, going from {_signed(first.at_low.value)} points at the low end of "
            f"that assumption's range to {_signed(first.at_high.value)} at the high end"
        ]
        for ends in others:
            low, high = _signed(ends.at_low.value), _signed(ends.at_high.value)
            clauses.append(f"and next on {_name(ends)}, going from {low} to {high}")
        return f"{', '.join(clauses)}."

    def table(self) -> list[list[str]]:
        """Return the headings and a row for each assumption that was run at its ends; empty if there is none."""
        rows = []
        for ends in self._varied.tried:
            extent = " to ".join(map(exact, self._varied.ranges[ends.key]))
            label = filled(setting_label(ends.key), LABEL_LETTERS)
            entries = map(_entry, (ends.at_low, ends.at_high, ends.difference))
            rows.append([label, f"{ends.key}\nfrom {extent}", *entries])
        return [list(HEADS), *rows] if rows else []

    def notes(self) -> list[Note]:
        """Return what was varied, and any warning that the sets are few."""
        varied = self._varied
        method = f"Each set draws {varied.assumptions} assumptions evenly, from ranges not centred on the defaults."
        method += " The share of sets is rough, and can miss small reversals."
        limits = (
            "The rules, the period and the given settings stay the same, and the model is not calibrated again. "
            "Simulation noise can move the ends of the range by a few points."
        )
        notes = [Note(f"{method} {limits}", Rank.STANDING, brief=method)]
        if varied.tried:
            text = (
                "Only the assumptions that led in the sets were run at their ends, so others may matter too. "
                "Their differences have simultaneous intervals."
            )
            notes.append(Note(text, Rank.DEFINITION))
        if varied.sets < ENOUGH_SETS:
            text = f"With only {varied.sets} sets, a deciding assumption is easily missed; more runs give more sets."
            notes.append(Note(text, Rank.WARNING))
        return notes

    def numbers(self, case: Mapping[str, Any], noun: str) -> Iterator[NumberRow]:
        """Yield the rows of ``answer.csv``. `case` identifies the difference, and `noun` names survival."""
        varied = self._varied
        change = f"change in {noun}"
        yield NumberRow(case, f"{change}, over sets of assumptions", POINTS, varied.effect, is_change=True)
        for sign, name in NOUNS.items():
            quantity = f"share of sets of assumptions with a {name} in {noun}"
            yield NumberRow(case, quantity, PERCENT, varied.share(sign), is_change=True)
        for ends in varied.tried:
            low, high = varied.ranges[ends.key]
            assumption = {**case, "assumption": ends.key, "deciding": ends in varied.deciding}
            for value, estimate in ((low, ends.at_low), (high, ends.at_high)):
                end = {**assumption, "assumed_value": value}
                yield NumberRow(
                    end, f"{change}, at one end of an assumption", POINTS, estimate, is_change=True
                )
            quantity = f"{change}, at the high end minus at the low end"
            yield NumberRow(assumption, quantity, POINTS, ends.difference, is_change=True)


def rounded_share(share: float) -> float:
    """Return a share of the sets of assumptions, rounded to a multiple of `SHARE_STEP`."""
    return round(SHARE_STEP * round(share / SHARE_STEP), 2)


def _name(ends: AtEnds) -> str:
    return f"{setting_name(ends.key)} ({ends.key})"


def _signed(share: float) -> str:
    return format_points(share, 1, signed=True)


def _entry(estimate: Estimate) -> str:
    return f"{_signed(estimate.value)}\n[{_signed(estimate.low)} to {_signed(estimate.high)}]"
