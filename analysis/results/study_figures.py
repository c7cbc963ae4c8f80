"""The named figures of a study, and their captions."""

from __future__ import annotations

from typing import TYPE_CHECKING

from analysis.charts.picture import Picture
from analysis.estimation.deterrence import as_improvements
from analysis.estimation.estimates import CONFIDENCE
from analysis.estimation.outcome_estimates import OutcomeEstimates
from analysis.estimation.panel import MOST_JOINT
from analysis.formats.tables import caption_text
from analysis.results.study_analyses import StudyAnalyses
from analysis.wording.labels import (
    total_warning,
)
from environment.errors import BadInput, nearest

if TYPE_CHECKING:
    pass

FIGURES = ("estimates", "endings", "survival", "hazards", "front")
"""The names that `Results.figure` accepts."""


class StudyFigures(StudyAnalyses):
    """The part of `Results` that renders the figures of its analyses."""

    def figure(self, name: str, outcome: str | None = None) -> Picture:
        """Render one of the study's figures as SVG, PNG and PDF.

        Parameters
        ----------
        name : {"estimates", "endings", "survival", "hazards", "front"}
            The figure to render.
        outcome : str, optional
            The outcome of the figure "front", as for `effects`. The default is the study's primary outcome.

        Returns
        -------
        analysis.charts.picture.Picture
            A notebook displays it, and ``save(folder)`` writes its files. It has no files if there are too many
            arms to plot, nor has the front of cases with different periods.

        Raises
        ------
        BadInput
            If there is no figure of that name.

        Examples
        --------
        >>> results.figure("front")
        Picture(front.svg, front.png, front.pdf)
        """
        if name not in FIGURES:
            raise BadInput("figure", name, ", ".join(FIGURES), nearest=nearest(name, FIGURES))
        if name == "estimates":
            return Picture(self.figure_files())
        if name == "front":
            points = self.estimate_table.points.values()
            has_front = len(points) <= MOST_JOINT and len({point.days for point in points}) < 2
            return Picture(self._draw_front(outcome) if has_front else {})
        return Picture(self._survival.figure(name, self._effects_caption(self.outcome_estimates())))

    def _draw_front(self, outcome: str | None) -> dict[str, bytes]:
        from analysis.charts.front import draw_front

        estimates = self.outcome_estimates(outcome)
        table = as_improvements(self.front(outcome).assign(outcome=estimates.outcome))
        caption = self._effects_caption(estimates)
        if not self._has_direction(estimates):
            caption += " This outcome has no better direction; the figure assumes that less of it is wanted."
        if not self.parameters or list(self.parameters) == ["framework"]:
            return draw_front(table, caption, ", ".join(self.parameters), self.study)
        return draw_front(
            table.assign(label=self._survival.titles), self._survival.factors_note + caption, "design point"
        )

    def _effects_caption(self, estimates: OutcomeEstimates, latex: bool = False) -> str:
        panel, _ = self._panel(estimates.outcome)
        description = (
            f"{self.study.title}. {panel.size} runs per point {self.facts.basis_words}, "
            f"{CONFIDENCE:.0%} Monte Carlo intervals, seed {self.study.seed}; outcome: {estimates.outcome}."
        )
        with self._illustrating_usual_answer():
            return caption_text([description, total_warning(estimates.column)], latex)

    def caption(self, outcome: str | None = None, *, paired: bool = False, latex: bool = False) -> str:
        """Return the caption of ``plot(plain=True)`` or, for an outcome, of a figure of its effects.

        Parameters
        ----------
        outcome : str, optional
            As for `effects`.
        paired : bool, default False
            Whether the plot shows differences.
        latex : bool, default False
            Whether to escape the text for LaTeX, where a per cent sign would begin a comment.

        Returns
        -------
        str
            What is plotted, the number of runs, the kind of interval, the seed and any caveats.

        Examples
        --------
        >>> results.caption().split(". ")[0]
        "Simulated 60-day survival under the plan, by partners' reliability"
        """
        if outcome is None:
            return super().caption(paired=paired, latex=latex)
        return self._effects_caption(self.outcome_estimates(outcome), latex)
