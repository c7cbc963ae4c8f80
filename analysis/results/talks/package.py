"""The result of evaluating one package: who would sign it, and how its cease-fire would fare."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import TYPE_CHECKING

from agents.talks.verdicts import Verdict
from analysis.answers.exhibit import Exhibit
from analysis.charts.case_rows import Case
from analysis.charts.colours import BLACK, Colour
from analysis.estimation.estimates import Estimate
from analysis.results.result import EstimateRow, Result
from analysis.wording.notes import USUAL_LIMITS, Note, Rank
from analysis.wording.phrases import MONTE_CARLO, OVER_SETS
from environment.support.formatting import BARE, between, format_percent, format_points, listed
from environment.talks.packages import code_of, issue_of, options_of
from environment.talks.sentences import assumed_effects, package_sentence
from experiments.versioning.identity import SEMANTICS

if TYPE_CHECKING:
    import pandas as pd
    from matplotlib.axes import Axes

    from analysis.charts.axes import ChartAxes

FLEXIBLE_RUSSIA = "Russia, if flexible"
TOPICS = {
    "line": "the front line",
    "guarantee": "the guarantee",
    "term": "the guarantee's term",
    "deployment": "Western troops",
    "monitoring": "monitoring",
    "army": "the size of Ukraine's army",
    "reconstruction": "reconstruction",
    "sanctions": "sanctions",
    "sequence": "the timing of the settlement",
    "binding": "whom the guarantee binds",
}
"""Each issue in words that follow "a red line on" or "a change on"."""


@dataclass(frozen=True, repr=False)
class PackageResults(Result):
    """Who would sign a package, and what would follow. Printing it shows the answer.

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

    package: Mapping[str, str]
    verdicts: Mapping[str, Verdict]
    acceptance: Mapping[str, Estimate]
    refusals: Mapping[str, Sequence[str]]
    vetoes: Sequence[str]
    survival: Estimate
    war_risk: Estimate
    changed: str
    package_values: str = "simulated"
    model_version: int | None = None

    def _rows(self) -> dict[str, Estimate]:
        signing = {
            f"{side}, signs" if side == FLEXIBLE_RUSSIA else f"{side} signs": each
            for side, each in self.acceptance.items()
        }
        return signing | {"Lasts a year, if signed": self.survival, "Direct war per year": self.war_risk}

    def _blocking(self, side: str) -> str:
        """Return the terms that block a side's signature, in words; empty if it accepts."""
        objection = self.verdicts[side].objection
        return listed([TOPICS[issue] for issue in self.refusals[side] or filter(None, [objection])])

    def _verdict(self, side: str) -> str:
        """Return a side's verdict as the predicate of a sentence."""
        if self.verdicts[side].accepts:
            return "prefers it to continued war"
        if self.refusals[side]:
            lines = "lines" if len(self.refusals[side]) > 1 else "line"
            return f"rejects it because of its red {lines} on {self._blocking(side)}"
        if not self.verdicts[side].objection:
            return "rejects it"
        if self.verdicts[side].close:
            return f"rejects it, but would sign after a change on {self._blocking(side)} alone"
        return f"rejects it even after any single change; one on {self._blocking(side)} would help most"

    @property
    def _finding(self) -> str:
        refusing = [side for side in ("Russia", "Ukraine") if not self.verdicts[side].accepts]
        if len(refusing) > 1:
            return "Neither Russia nor Ukraine would sign this package"
        if refusing:
            return f"{refusing[0]} would not sign this package"
        if self.vetoes:
            return f"Russia and Ukraine would sign this package, but {listed(self.vetoes)} would veto it"
        return "Russia and Ukraine would sign this package"

    def answer(self) -> Exhibit:
        """Return the verdicts and the outlook in words, with a table.

        Returns
        -------
        Exhibit
        """
        interval_name = OVER_SETS if self._is_over_sets else MONTE_CARLO
        survival = self._with_interval(self.survival, 0, f"{interval_name} ")
        risk = self._with_interval(self.war_risk, 1)
        sentences = [
            f"{self._finding}, according to the model.",
            " ".join(f"{side} {self._verdict(side)}." for side in ("Russia", "Ukraine")),
            f"If it were signed, {survival} of cease-fires would last a year, "
            f"with a yearly risk of direct war of {risk}.",
        ]
        blocking = [self._blocking(side) or "none" for side in self.verdicts] + ["", ""]
        rows = [
            [label, text, terms] for (label, text), terms in zip(self._texts().items(), blocking, strict=True)
        ]
        return Exhibit(
            question="Would this package be signed, and would it last?",
            results=sentences,
            heads=["", "Chance", "Blocking term"],
            rows=rows,
        ).with_notes(self._notes())

    def _notes(self, marks: str = "Brackets") -> list[str]:
        package = f"The package: {package_sentence(self.package)}. {self._defaults()}"
        method = [
            f"The verdicts use each side's most likely stakes and {self.package_values} package values. "
            f"The chance of signing is the share of {self.acceptance['Russia'].runs} draws "
            "from their ranges, which are assumed (± is the 95% Monte Carlo margin)."
        ]
        if FLEXIBLE_RUSSIA in self.verdicts:
            method.append("Russia is assumed to be firm; a flexible Russia crosses its red lines at a price.")
        runs = self.survival.runs
        if self._is_over_sets:
            key = f"{marks}: {OVER_SETS}s."
            method.append(f"{marks} show {OVER_SETS}s over the calibrated parameters, from {runs} runs.")
        elif self.survival.low < self.survival.high:
            key = f"{marks}: {MONTE_CARLO}s, from {runs} runs."
            method.append(key)
        else:
            key = f"Survival and the risk of direct war are rough: {runs} runs are too few for an interval."
            method.append(key)
        brief = f"Stakes and red lines are assumed. ±: 95% Monte Carlo margin. {key}"
        if FLEXIBLE_RUSSIA in self.verdicts:
            brief += " A flexible Russia crosses red lines at a price."
        description = f"{package} {self.changed}" if self.changed else package
        effects = assumed_effects(self.model_version or SEMANTICS, options_of(code_of(self.package)))
        warnings = [Note(sentence, Rank.WARNING) for sentence in effects]
        return [*warnings, description, Note(" ".join(method), brief=brief)]

    def estimate_rows(self) -> Iterator[EstimateRow]:
        """Yield each side's ``acceptance``, and the ``survival`` and ``war_risk`` of the signed package."""
        for side, found in self.acceptance.items():
            yield EstimateRow({"case": side}, "acceptance", found)
        yield EstimateRow({"case": "if signed"}, "survival", self.survival)
        yield EstimateRow({"case": "if signed"}, "war_risk", self.war_risk)

    def _defaults(self) -> str:
        """Return a sentence on the options that `package_sentence` leaves out."""
        first = {
            "army": "an army of 800,000",
            "sanctions": "no sanctions relief",
            "sequence": "the cease-fire first",
        }
        unsaid = [
            first.get(name, issue_of(name).options[0].label)
            for name in ("deployment", "army", "sanctions", "sequence")
            if self.package[name] == issue_of(name).options[0].name
        ]
        return f"It also has {listed(unsaid)}." if unsaid else ""

    @property
    def _is_over_sets(self) -> bool:
        """Whether the runs give 90% intervals over parameter sets. If not, any Monte Carlo intervals are shown."""
        return self.survival.p05 < self.survival.p95

    def _with_interval(self, estimate: Estimate, digits: int, name: str = "") -> str:
        share = format_percent(estimate.value, digits)
        interval = between(*estimate.bounds(self._is_over_sets), digits, BARE, format_points)
        return f"{share} ({name}{interval})" if interval else share

    def _chance_of_signing(self, side: str) -> str:
        """Return a side's chance with the wider margin of its interval. A firm red line leaves no doubt."""
        chance = self.acceptance[side]
        if self.refusals[side]:
            return format_percent(chance.value)
        margin = max(chance.value - chance.low, chance.high - chance.value)
        return f"{format_percent(chance.value)} ±{format_points(margin)}"

    def _texts(self) -> dict[str, str]:
        shares = [self._chance_of_signing(side) for side in self.acceptance]
        texts = [*shares, self._with_interval(self.survival, 0), self._with_interval(self.war_risk, 1)]
        return dict(zip(self._rows(), texts, strict=True))

    def summary(self) -> pd.DataFrame:
        """Return the numbers of the printed table.

        Returns
        -------
        DataFrame
            ``estimate``, ``p05``, ``p95`` and ``mc_error`` for each row. The chances of signing have no 90% interval.
        """
        import pandas as pd

        table = pd.DataFrame({label: each.as_row() for label, each in self._rows().items()}).T
        return table[["estimate", "p05", "p95", "mc_error"]]

    def plot(self, ax: Axes | None = None) -> ChartAxes:
        """Plot the printed table: each side's chance of signing, survival and the risk of direct war.

        Parameters
        ----------
        ax : Axes, optional
            The default is a new figure.

        Returns
        -------
        Axes
        """
        from analysis.charts.case_chart import plot_cases

        sides = [Colour.UKRAINE if side == "Ukraine" else Colour.RUSSIA for side in self.acceptance]
        colours, texts = [*sides, Colour.PLAN, BLACK], self._texts()
        cases = [
            Case(
                label,
                found,
                interval=found.bounds(self._is_over_sets),
                text="",
                beside=[texts[label]],
                colour=colour,
            )
            for (label, found), colour in zip(self._rows().items(), colours, strict=True)
        ]
        survival = format_percent(self.survival.value)
        finding = f"{self._finding}; if signed, its chance of lasting a year is {survival}"
        return plot_cases(ax, cases, finding, "chance in the model", self._notes("Bars"), ["Chance"])
