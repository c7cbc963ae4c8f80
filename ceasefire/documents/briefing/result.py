"""The result object that `ceasefire.brief` returns."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path
from typing import TYPE_CHECKING

import pandas as pd

from analysis.answers.caveats import scenario_assumptions, study_warnings
from analysis.answers.exhibit import Exhibit
from analysis.answers.without_effect import simulated_settings
from analysis.charts.axes import ChartAxes, axes_or_new
from analysis.charts.frame import mark_as_model
from analysis.estimation.estimate_table import ATTACKS, WAR
from analysis.estimation.quantities import ONE_YEAR_SURVIVAL
from analysis.formats.tables import text_table
from analysis.formats.terminal import wrapped
from analysis.results.result import EstimateRow, Result
from analysis.wording.named_numbers import JSON, numbers_json
from analysis.wording.notes import NO_FORECAST
from analysis.wording.phrases import capital
from analysis.wording.setting_words import setup_lines
from ceasefire.documents.briefing.answers import WORDS, NumberTable
from ceasefire.documents.briefing.briefing_files import (
    HTML,
    PDF,
    BriefingFiles,
    plot_reliability,
    with_numbers,
)
from ceasefire.documents.briefing.measurements import (
    CONTRIBUTION_KEY,
    brief_csv,
)
from environment.frameworks.framework import short_title
from experiments.storage.export_folder import ExportKind, export_to

if TYPE_CHECKING:
    from matplotlib.axes import Axes

QUANTITY_KEYS = {
    "survival": ONE_YEAR_SURVIVAL,
    "contribution": CONTRIBUTION_KEY,
    "major_attacks": ATTACKS,
    "war_risk": WAR,
}
"""The quantities of the printed table, by their names in the tidy table."""


class BriefingResult(Result, BriefingFiles):
    """A briefing that was written. Print the object for its headline.

    Attributes
    ----------
    folder : Path
        The folder with ``brief.html`` and ``brief.pdf``. Its parent holds the runs.
    numbers : dict
        Every number of the briefing and its annexes, by name.

    Examples
    --------
    >>> import ceasefire
    >>> briefing = ceasefire.brief("observe-only", runs=20, progress=False)
    >>> (briefing.folder / "brief.html").is_file()
    True
    """

    file_stem = "briefing"

    def answer(self) -> Exhibit:
        """Return the briefing's opening sentences and summary table.

        Returns
        -------
        Exhibit
            The question, result, table and notes that ``print`` shows.

        Examples
        --------
        >>> briefing.answer().heads[0]
        'framework'
        """
        briefing, table, study = self.briefing, self.briefing.best_table(), self.briefing.measured.study
        sentences = [*map(capital, briefing.lead_clauses.values())][:-1]
        return Exhibit(
            question=f"{short_title(briefing.framework)}: what does it achieve, and what does it risk?",
            results=with_numbers(sentences, self.numbers),
            heads=table.heads,
            rows=with_numbers(table.rows, self.numbers),
            rests_on=[briefing.faith],
            given=setup_lines(simulated_settings(briefing.scenario, briefing.scenario.settings)),
            source=" ".join(filter(None, [briefing.basis_note, briefing.error_note, NO_FORECAST])),
        ).with_notes(
            [*study_warnings(study), *study.caveats(), *scenario_assumptions(briefing.scenario)],
            with_remedies=True,
        )

    def summary(self) -> pd.DataFrame:
        """Return the briefing's main estimates for the framework and its baselines.

        Returns
        -------
        pandas.DataFrame
            One-year ``survival`` with its interval, the partners' ``contribution``, major ``attacks`` per year and
            the yearly risk of direct ``war``. The interval is ``p05`` to ``p95`` over parameter sets, or the Monte
            Carlo interval ``low`` to ``high`` at fixed parameters.

        Examples
        --------
        >>> briefing.summary().columns.tolist()
        ['survival', 'p05', 'p95', 'contribution', 'attacks', 'war']
        """
        briefing, rows = self.briefing, {}
        for label, case in briefing.arms.items():
            survival, contribution, attacks, war = (
                briefing.measured.row(name, briefing.main, case) for name in QUANTITY_KEYS.values()
            )
            ends = ("p05", "p95") if briefing.calibrated else ("low", "high")
            rows[label] = {"survival": survival.value, **{end: getattr(survival, end) for end in ends}}
            rows[label] |= {"contribution": contribution.value, ATTACKS: attacks.value, WAR: war.value}
        return pd.DataFrame.from_dict(rows, orient="index")

    def estimate_rows(self) -> Iterator[EstimateRow]:
        """Yield the quantities of the printed table for the framework and its baselines."""
        briefing = self.briefing
        for label, case in briefing.arms.items():
            for quantity, key in QUANTITY_KEYS.items():
                yield EstimateRow(
                    {"framework": label}, quantity, briefing.measured.row(key, briefing.main, case)
                )

    def _memo_answer(self) -> Exhibit:
        answer = self.answer()
        if not self.briefing.partners:
            return answer
        chart = (
            "The chart shows the share of major attacks that are prevented, compared with monitoring only, "
            "for each level of Russia's incentive to attack."
        )
        return answer.with_notes([chart])

    def plot(self, ax: Axes | None = None) -> ChartAxes:
        """Plot the attacks prevented against the partners' reliability, or survival if there are no partners.

        Parameters
        ----------
        ax : matplotlib.axes.Axes, optional
            The axes to plot on. By default a new figure is created.

        Returns
        -------
        matplotlib.axes.Axes
            The axes with the plot.

        Examples
        --------
        >>> briefing.plot().get_xlabel()
        'One-year survival of the cease-fire (%)'
        """
        axes = mark_as_model(axes_or_new(ax))
        if self.briefing.partners:
            plot_reliability(self.briefing, axes)
            return axes
        survival, low, high = 100 * self.summary().iloc[:, :3].to_numpy().T
        labels = [*self.briefing.arms]
        axes.hlines(labels, low, high, lw=5, alpha=0.3)
        axes.plot(survival, labels, "o")
        axes.set(
            xlim=(0, 100), xlabel="One-year survival of the cease-fire (%)", ylim=(len(labels) - 0.5, -0.5)
        )
        axes.set_title(f"{survival[-1]:.0f}% of cease-fires last a year with {labels[-1]}")
        return axes

    def details(self) -> str:
        """Return the part of the briefing that follows its headline.

        Returns
        -------
        str
            The table by Russia's incentive to attack, the five answers and the loopholes.

        Examples
        --------
        >>> "Could it become war with Russia?" in briefing.details()
        True
        """
        briefing, table = self.briefing, self.briefing.table()
        lines = [briefing.lead[-1], briefing.sure, "", f"{table.title}:"]
        text = [*self._wrapped(lines), *self._table(table)]
        for answer in briefing.answers:
            text += self._wrapped(["", answer.question, f"  {answer.answer}"])
        if found := briefing.assessment.loopholes:
            head = f"Which loopholes are left? {WORDS['page']['loopholes']}"
            text += self._wrapped(["", head, *(f"  {each}" for each in found)])
        return "\n".join(text)

    def _wrapped(self, lines: list[str]) -> list[str]:
        return [piece for line in lines for piece in wrapped(with_numbers(line, self.numbers))]

    def _table(self, table: NumberTable) -> list[str]:
        return text_table(table.heads, "l", with_numbers(table.rows, self.numbers)).text("plain").splitlines()

    def save(self, folder: str | Path) -> Path:
        """Copy the briefing's web page, PDF and numbers into a folder.

        Parameters
        ----------
        folder : str or Path
            The destination, which is created if necessary. Files in the way move to its ``quarantine/``.

        Returns
        -------
        pathlib.Path
            The folder.

        Raises
        ------
        OSError
            If the folder cannot be written.

        Examples
        --------
        >>> (briefing.save("results/my-briefing") / "numbers.csv").is_file()
        True
        """
        files = {name: self.files[name] for name in (HTML, PDF) if name in self.files}
        files |= {JSON: numbers_json(self.numbers).encode(), "numbers.csv": brief_csv(self.numbers).encode()}
        return export_to(folder, files, kind=ExportKind("briefing"))
