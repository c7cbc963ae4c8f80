"""The result of evaluating one package: who would sign it, and how its cease-fire would fare."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass
from typing import TYPE_CHECKING

from analysis.answers.exhibit import Exhibit
from analysis.charts.case_rows import Case
from analysis.charts.colours import BLACK, Colour
from analysis.results.result import EstimateRow, Result
from analysis.talks.package_exhibit import FLEXIBLE_RUSSIA, PackageExhibit, PackageFacts
from analysis.wording.notes import USUAL_LIMITS
from environment.support.formatting import format_percent

if TYPE_CHECKING:
    import pandas as pd
    from matplotlib.axes import Axes

    from analysis.charts.axes import ChartAxes
    from analysis.estimation.estimates import Estimate


@dataclass(frozen=True, repr=False)
class PackageResults(PackageFacts, Result):
    """Who would sign a package, and what would follow. Printing it shows the exhibit.

    Attributes
    ----------
    package : dict
        The option of every issue, including those that were left at their defaults.
    verdicts : dict of Verdict
        By side, at its most likely stakes: ``accepts``, the issue of its ``objection``, whether a change to that issue
        alone would do (``close``), and the issues on which the package crosses its ``red_lines``. A firm Russia is
        followed by ``"Russia, if flexible"``.
    acceptance : dict of Estimate
        By side, the share of stakes drawn from their assumed ranges under which it prefers the package to war.
    refusals : dict
        By side, the issues on which the package crosses a red line that the side never crosses.
    vetoes : list of str
        Those of the United States and Europe that would withhold what the package needs of them.
    survival, war_risk : Estimate
        The chances that the cease-fire lasts a year, and of direct war within that year, if the package is signed.
    changed : str
        The settings that differ from the defaults, in words.
    package_values : {"precomputed", "partly precomputed", "simulated"}
        Where the sides' values of the packages come from.
    search : Search or None
        For ``best``: the number of ``packages``, how many are ``signable`` with a fair chance, whether this one
        ``qualifies``, the chance that ``both_sign`` it, and the ``blocked`` terms that would lengthen the peace.

    Examples
    --------
    >>> import ceasefire
    >>> result = ceasefire.evaluate_package("line=zone, deployment=rear, sequence=comprehensive", runs=8)
    >>> result.package["line"]
    'zone'
    """

    file_stem = "package"
    limits = (
        "The parties' stakes and red lines are assumptions, not evidence of what any government would sign. "
        f"{USUAL_LIMITS}"
    )

    def _rows(self) -> dict[str, Estimate]:
        signing = {
            f"{side}, signs" if side == FLEXIBLE_RUSSIA else f"{side} signs": each
            for side, each in self.acceptance.items()
        }
        if self.search:
            signing["Both sign"] = self.search.both_sign
        return signing | {"Lasts a year, if signed": self.survival, "Direct war per year": self.war_risk}

    def answer(self) -> Exhibit:
        """Return the verdicts and the outlook, with tables of the terms and of the chances.

        Returns
        -------
        Exhibit
        """
        return PackageExhibit(self).exhibit()

    def estimate_rows(self) -> Iterator[EstimateRow]:
        """Yield each side's ``acceptance``, and the ``survival`` and ``war_risk`` of the signed package.

        For ``best``, the ``acceptance`` by both follows, and the ``survival_added`` by each blocked term.
        """
        for side, found in self.acceptance.items():
            yield EstimateRow({"case": side}, "acceptance", found)
        yield EstimateRow({"case": "if signed"}, "survival", self.survival)
        yield EstimateRow({"case": "if signed"}, "war_risk", self.war_risk)
        if self.search:
            yield EstimateRow({"case": "both"}, "acceptance", self.search.both_sign)
            for term in self.search.blocked:
                yield EstimateRow({"case": f"{term.issue}={term.option}"}, "survival_added", term.added)

    def summary(self) -> pd.DataFrame:
        """Return the chances of signing, survival and the risk of direct war.

        Returns
        -------
        DataFrame
            ``estimate``, ``p05``, ``p95`` and ``mc_error`` for each row. The chances of signing have no 90% interval.
        """
        import pandas as pd

        table = pd.DataFrame({label: each.as_row() for label, each in self._rows().items()}).T
        return table[["estimate", "p05", "p95", "mc_error"]]

    def plot(self, ax: Axes | None = None) -> ChartAxes:
        """Plot each side's chance of signing, survival and the risk of direct war.

        Parameters
        ----------
        ax : Axes, optional
            The default is a new figure.

        Returns
        -------
        Axes
        """
        from analysis.charts.case_chart import plot_cases

        words = PackageExhibit(self)
        sides: list[str] = [
            Colour.UKRAINE if side == "Ukraine" else Colour.RUSSIA for side in self.acceptance
        ]
        texts = [*map(words.chance_of_signing, self.acceptance)]
        if self.search:
            sides.append(BLACK)
            texts.append(words.both_sign)
        colours, texts = [*sides, Colour.PLAN, BLACK], [*texts, words.survival, words.war_risk]
        cases = [
            Case(
                label,
                found,
                interval=found.bounds(found.p05 < found.p95),
                text="",
                beside=[text],
                colour=colour,
            )
            for (label, found), colour, text in zip(self._rows().items(), colours, texts, strict=True)
        ]
        survival = format_percent(self.survival.value)
        finding = f"{words.finding}; if signed, its chance of lasting a year is {survival}"
        return plot_cases(ax, cases, finding, "chance in the model", words.chart_notes(), ["Chance"])
