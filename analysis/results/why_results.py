"""Say how much of an effect is deterrence, and which of the model's other mechanisms it rests on."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from analysis.answers.exhibit import Exhibit
from analysis.answers.number_rows import PERCENT, NumberRow
from analysis.answers.reproduction import Reproduction
from analysis.answers.why_exhibit import LABELS, SwitchedEffects, label_of_switch
from analysis.charts.case_rows import Case
from analysis.charts.colours import BLACK, GREY, Colour
from analysis.estimation.mechanisms import (
    DETERRENCE,
    NONE,
    MeasuredEffect,
)
from analysis.estimation.reported import NOTHING, Estimate
from analysis.results.result import EstimateRow, Result
from analysis.wording.phrases import capital

if TYPE_CHECKING:
    from pathlib import Path

    from matplotlib.axes import Axes

    from analysis.charts.axes import ChartAxes

CHART_KEY = (
    "The less of the effect remains, the more the mechanism explains. "
    "Blue: deterrence and any named assumption."
)


@dataclass(frozen=True, repr=False)
class WhyResults(Result):
    """An effect, estimated again without each of the model's mechanisms. `Results.why` returns it.

    In `tidy`, the column ``without`` has the key of the mechanism that is switched off, "none" for the same runs with
    all mechanisms, and "original" for the runs that are explained. The quantities are the levels ``before`` and
    ``after``, their ``change`` or ``relative_change``, and the ``share_removed`` of the effect. An effect from a
    rare level has both changes, the relative one without an interval.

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

    effects: SwitchedEffects
    effect_exhibit: Exhibit  # that of the effect alone, with its notes
    reproduction: Reproduction
    folder: Path | None = None
    origin: str = ""  # a note on an earlier model version

    @property
    def _origin_note(self) -> str:
        return self.origin

    @property
    def mechanism(self) -> str:
        """The key of the mechanism that the answer names; empty if it names none."""
        return self.effects.attribution.named

    @property
    def deterrence(self) -> Estimate:
        """The share of the effect that disappears if nobody expects a response."""
        return self.changes.get(DETERRENCE, self.effects.original).share

    @property
    def runs(self) -> int:
        """The number of further runs of each case."""
        return self.effects.runs

    @property
    def changes(self) -> dict[str, MeasuredEffect]:
        """The effect in each row, by the key of the mechanism that is switched off."""
        return self.effects.changes

    def finding(self) -> str:
        """Return the first line of the result, which states the effect."""
        return self.effect_exhibit.results[0]

    def answer(self) -> Exhibit:
        """Return the effect and its reasons, with a table of the effect without each mechanism."""
        return replace(self.effects.added_to(self.effect_exhibit), numbers=self._rows)

    def estimate_rows(self) -> Iterator[EstimateRow]:
        """Yield both levels, the effect and the share of it that is removed, for each row of the table."""
        change_name = "relative_change" if self.effects.is_relative else "change"
        names = ("before", "after", change_name, "share_removed")
        for key, change in self.changes.items():
            for name, estimate in zip(names, change, strict=True):
                yield EstimateRow({"without": key}, name, estimate)
            if self._starts_from_rare_level:
                yield EstimateRow({"without": key}, "relative_change", _rough_ratio(change))

    @property
    def _starts_from_rare_level(self) -> bool:
        """Whether the change would be in per cent, if its starting level did not rest on few runs."""
        measure, original = self.effects.measure, self.effects.original
        is_amount = not measure.is_survival and measure.bounds[0] >= 0
        return is_amount and original.before.low > 0 and not self.effects.is_relative

    def _rows(self) -> Iterator[NumberRow]:
        """Yield both levels, their change and the share of the effect that is removed, for each row of the table."""
        measure = self.effects.measure
        start, end = {"case": "before"}, {"case": "after"}
        for key, measured in self.changes.items():
            before, after, effect, share = measured
            switch, at = {"mechanisms": label_of_switch(key)}, {"without": key}
            for case, level in ((start, before), (end, after)):
                yield NumberRow.level(switch | case, measure, level)._replace(at=at | case)
            change = NumberRow.change(switch | end, measure, effect, "before", start)._replace(at=at | end)
            relative = change._replace(unit=PERCENT, key=f"{change.key}_relative_change")
            yield relative if self.effects.is_relative else change
            if self._starts_from_rare_level:
                yield relative._replace(estimate=_rough_ratio(measured))
            if share.is_known:
                words = "share of the effect that is removed"
                yield NumberRow(switch, words, PERCENT, share, key="share_removed", at=at)

    def plot(self, ax: Axes | None = None) -> ChartAxes:
        """Plot the effect without each mechanism, against a line for the whole effect, and return the axes."""
        from analysis.charts.case_chart import plot_cases  # printing needs no Matplotlib

        effects = self.effects
        differences = effects.table.plotted
        rows = zip(effects.shown, differences.cases, strict=False)  # there may be no differences
        axes = plot_cases(
            ax,
            [self._case(key, case) for key, case in rows],
            finding=self.finding(),
            axis_label=f"{effects.measure.for_chart.label}: {differences.head}",
            notes=[CHART_KEY if self.folder else "", *differences.notes],
            heads=[capital(differences.head.replace(" (", "\n("))],
            scale=differences.scale,
        )
        if self.folder:
            whole_effect = self.changes[NONE].effect.value
            axes.axvline(whole_effect, color=GREY, lw=1, ls="--", zorder=1)
            axes.annotate(
                "Whole effect",
                xy=(whole_effect, 1),
                xytext=(3, -1),
                xycoords=axes.get_xaxis_transform(),
                textcoords="offset points",
                va="top",
                size=8,
            )
        return axes

    def _case(self, key: str, case: Case) -> Case:
        """Return a row of the chart: black with all mechanisms, blue if the answer cites it, and otherwise grey."""
        colour = GREY
        if key in LABELS:
            colour = BLACK
        elif key in (DETERRENCE, self.mechanism):
            colour = Colour.PLAN
        label = LABELS.get(key) or f"effect left if {label_of_switch(key)}"
        return replace(case, label=label, text="", beside=[case.text or ""], colour=colour)

    def _reproduction(self) -> Reproduction:
        return self.reproduction


def _rough_ratio(change: MeasuredEffect) -> Estimate:
    """Return an absolute change as a share of its starting level, without an interval."""
    return Estimate(change.effect.value / change.before.value) if change.before.value > 0 else NOTHING
