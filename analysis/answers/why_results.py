"""Say how much of an effect is deterrence, and which of the model's other mechanisms it rests on."""

from __future__ import annotations

import math
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from typing import TYPE_CHECKING

from analysis.answers.answer import Answer
from analysis.answers.effect_words import MONTE_CARLO
from analysis.answers.reproduction import Reproduction
from analysis.answers.result import EstimateRow, Result
from analysis.effects.mechanisms import (
    DETERRENCE,
    MORE_RUNS,
    NONE,
    SUBSTANTIAL,
    Attribution,
    Change,
    mechanisms,
)
from analysis.estimation.reported import Estimate
from analysis.estimation.vocabulary import POINTS, Measure
from analysis.figures.case_rows import Case
from analysis.figures.colours import GREY, Colour
from analysis.wording.assumptions import assuming_briefly
from analysis.wording.limits import WARNINGS, briefly
from analysis.wording.phrases import capital
from environment.support.formatting import MISSING, fixed

if TYPE_CHECKING:
    from pathlib import Path

    from matplotlib.axes import Axes

    from analysis.figures.axes import ChartAxes

ORIGINAL = "original"
"""The key of the effect in the runs that are explained."""
LABELS = {ORIGINAL: "original runs", NONE: "all mechanisms on"}
NEARLY_ALL = 0.9
OF_THE_MODEL = (
    "This explains the model, not the world, and tests only the listed mechanisms. They overlap, so their shares do "
    "not add up."
)


@dataclass(frozen=True, repr=False)
class WhyResults(Result):
    """An effect, estimated again without each of the model's mechanisms. `Results.why` returns it.

    In `tidy`, the column ``without`` has the key of the mechanism that is switched off, "none" for the same runs with
    all mechanisms, and "original" for the runs that are explained. The quantities are the levels ``before`` and
    ``after``, their ``change`` or ``relative_change``, and the ``share_removed`` of the effect.

    Attributes
    ----------
    mechanism : str
        The key of the mechanism that the answer names; empty if it names none.
    deterrence : Estimate
        The share of the effect that disappears if nobody expects a response.
    folder : Path or None
        The results folder of the further runs; None if there was no clear effect to explain.
    runs : int
        The number of further runs of each case.

    Examples
    --------
    >>> import ceasefire
    >>> why = ceasefire.compare(runs=8, days=30, workers=1).why("major_attacks")
    >>> why.mechanism, why.folder
    ('', None)
    """

    file_stem = "why"
    has_bounds = True

    measure: Measure
    is_relative: bool
    original: Change
    question: str
    effect_sentence: str
    other_changes: str
    notes: Sequence[str]
    settings: str
    reproduction: Reproduction
    attribution: Attribution = Attribution({})  # noqa: RUF009 - it is frozen
    runs: int = 0
    folder: Path | None = None

    @property
    def mechanism(self) -> str:
        """The key of the mechanism that the answer names; empty if it names none."""
        return self.attribution.named

    @property
    def deterrence(self) -> Estimate:
        """The share of the effect that disappears if nobody expects a response."""
        return self.attribution.changes.get(DETERRENCE, self.original).share

    @property
    def changes(self) -> dict[str, Change]:
        """The effect in each row: the original, with all mechanisms, without deterrence, and then by share removed."""
        tested = {ORIGINAL: self.original, **self.attribution.changes}
        others = [key for key in tested if key not in (*LABELS, DETERRENCE)]
        others.sort(key=lambda key: -tested[key].share.value if tested[key].share.is_known else math.inf)
        return {key: tested[key] for key in (*LABELS, DETERRENCE, *others) if key in tested}

    @property
    def _noun(self) -> str:
        return _noun(self.original.effect)

    @property
    def _unit(self) -> str:
        return "%" if self.is_relative else POINTS if self.measure.scale > 1 else self.measure.unit

    def _numbers(self, effect: Estimate, signed: bool = True) -> list[str]:
        """Return an effect and the ends of its interval, with two digits of the original effect."""
        scale = 100 if self.is_relative else self.measure.scale
        size = scale * abs(self.original.effect.value)
        digits = max(0, 1 - math.floor(math.log10(size))) if size > 1e-12 else 0
        return [fixed(scale * part, digits, signed) for part in (effect.value, effect.low, effect.high)]

    def _remainder(self, key: str) -> str:
        """Return a clause on what is left of the effect without a mechanism."""
        effect, share = self.attribution.changes[key][2:]
        if not effect.is_clear:
            return f"no clear {self._noun} remains"
        size, low, high = self._numbers(effect.times(math.copysign(1, effect.value)), signed=False)
        amount = f"{size}{self._unit} ({MONTE_CARLO} {low} to {high})"
        if share.value > 1:
            return f"it turns into a {_noun(effect)} of {amount}"
        return f"the {self._noun} {'is only' if share.value > 0 else 'grows to'} {amount}"

    def _deterrence_sentence(self) -> str:
        share, effect = self.deterrence, f"this {self._noun}"
        if not share.is_known:
            return f"These runs cannot tell how much of {effect} is due to deterrence."
        value, low, high = _percentages(share)
        interval = f" ({MONTE_CARLO} {low} to {high}%)" if share.low < share.high else ""
        if not share.is_clear:
            return (
                f"No clear part of {effect} is due to deterrence: the share that disappears if nobody expects a "
                f"response is {value}%{interval}."
            )
        if 0 < share.value < NEARLY_ALL:
            return (
                f"About {value}% of {effect}{interval} is due to deterrence, since that part disappears if nobody "
                "expects a response."
            )
        extent = "None" if share.value < 0 else "All" if share.value >= 1 else "Nearly all"
        remainder = self._remainder(DETERRENCE)
        return f"{extent} of {effect} is due to deterrence: if nobody expects a response, {remainder}."

    def finding(self, effect: str = "") -> str:
        """Return the clause on the named mechanism, which is the title of the chart. `effect` is a shorter subject."""
        effect, needed = effect or f"the {self._noun} in {self.measure.noun}", self.attribution.needed
        if not self.folder:
            return f"there is no clear change in {self.measure.noun} to explain"
        if self.mechanism:
            extent = "mostly" if self.attribution.changes[self.mechanism].share.value > 0.5 else "partly"
            return f"{effect} rests {extent} on the assumption that {mechanisms()[self.mechanism].phrase}"
        if needed == 1:
            return f"apart from deterrence, none of the tested mechanisms accounts for a third of {effect}"
        shares = [x.share for key, x in self.attribution.changes.items() if key not in (NONE, DETERRENCE)]
        if sum(x.value >= SUBSTANTIAL and x.corrected(len(shares)).is_clear for x in shares) > 1:
            return f"several mechanisms each account for much of {effect}, and none clearly leads"
        return f"these runs are too few to single out a mechanism behind {effect}"

    def _mechanism_sentence(self) -> str:
        finding, needed = capital(self.finding(f"this {self._noun}")), self.attribution.needed
        if self.mechanism:
            return f"{finding}: without it, {self._remainder(self.mechanism)}."
        if needed == 1:
            return f"{finding}."
        if math.isinf(needed):
            return f"{finding}, and even {MORE_RUNS[-1] * self.runs:,} runs of each case might not decide."
        return f"{finding}; about {int(needed) * self.runs:,} runs of each case would probably decide."

    def estimate_rows(self) -> Iterator[EstimateRow]:
        """Yield both levels, the effect and the share of it that is removed, for each row of the table."""
        names = ("before", "after", "relative_change" if self.is_relative else "change", "share_removed")
        for key, change in self.changes.items():
            for name, estimate in zip(names, change, strict=True):
                yield EstimateRow({"without": key}, name, estimate)

    def _shown(self) -> dict[str, Change]:
        """Return the rows of the table and the chart. The original is left out if the further runs repeat it."""
        changes = self.changes
        if NONE in changes and math.isclose(changes[NONE].effect.value, self.original.effect.value):
            del changes[ORIGINAL]
        return changes

    def answer(self) -> Answer:
        """Return the effect and its reasons, with a table of the effect without each mechanism."""
        rows, digits = [], self.measure.digits(each.value for each in self.original[:2])
        for key, (before, after, effect, share) in self._shown().items():
            levels = " to ".join(self.measure.number(each.value, digits) for each in (before, after))
            cells = _cell(effect, self._numbers(effect)), _cell(share, _percentages(share))
            rows.append([label_of_switch(key), levels, *cells])
        unit = self._unit.replace(POINTS, "points").strip()
        heads = [
            "case",
            "before and after",
            f"change, {unit}" if unit else "change",
            "share of the effect\nremoved, %",
        ]
        sentences, notes = [self.effect_sentence], [f"Levels: {self.measure.axis}. Brackets: {MONTE_CARLO}s."]
        if self.folder:
            sentences += [self._deterrence_sentence(), self._mechanism_sentence(), self.other_changes]
            notes = [f"{notes[0]} Each case with a switch has {self.runs:,} runs.", OF_THE_MODEL]
        return Answer(self.question, sentences, heads, rows, [*notes, *self.notes], self.settings)

    def plot(self, ax: Axes | None = None) -> ChartAxes:
        """Plot the effect without each mechanism, against a line for the whole effect, and return the axes."""
        from analysis.figures.case_chart import plot_cases  # printing needs no Matplotlib

        cases = []
        for key, change in self._shown().items():
            is_stated = key in (DETERRENCE, self.mechanism)
            colour, is_hollow = Colour.PLAN if is_stated else GREY, not (is_stated or key in LABELS)
            cases.append(Case(label_of_switch(key), change.effect, text="", colour=colour, hollow=is_hollow))
        switches = "Each row switches one of the model's mechanisms off; the dashed line is the whole effect."
        notes = [self.question, *assuming_briefly(self.settings), switches if self.folder else ""]
        notes += [f"Bars: {MONTE_CARLO}s.", *(briefly(note) for note in self.notes if note in WARNINGS)]
        label = f"change in {self.measure.axis.removesuffix(', %').removesuffix(', points')}"
        if self.is_relative or self.measure.scale > 1:
            axes = plot_cases(
                ax, cases, self.finding(), f"{label}, {self._unit.strip()}", notes, scale="change"
            )
        else:
            axes = plot_cases(ax, cases, self.finding(), label, notes, scale="amount")
        if self.folder:
            axes.axvline(self.changes[NONE].effect.value, color=GREY, lw=1, ls="--", zorder=1)
        return axes

    def _reproduction(self) -> Reproduction:
        return self.reproduction


def label_of_switch(key: str) -> str:
    """Return the label of a row, given the key of the mechanism that is switched off."""
    return LABELS.get(key) or mechanisms()[key].label


def _noun(effect: Estimate) -> str:
    return "rise" if effect.value > 0 else "fall"


def _percentages(share: Estimate) -> list[str]:
    return [fixed(100 * part, 0) for part in (share.value, share.low, share.high)]


def _cell(estimate: Estimate, numbers: Sequence[str]) -> str:
    if not estimate.is_known:
        return MISSING
    return "{} ({} to {})".format(*numbers) if estimate.low < estimate.high else numbers[0]
