"""Follow a study's cease-fires over time: how long they last and how they end, as tables and figures."""

from __future__ import annotations

from functools import cached_property

import pandas as pd

from analysis.estimation.estimate_table import MONITORING_ONLY, OWN, Case, EstimateTable
from analysis.estimation.panel import Panel
from analysis.estimation.study_tables import append_columns, ending_estimates
from analysis.estimation.survival.curves import (
    COMPARISON_ARM,
    incidence_by_arm,
    incidence_table,
    named_arms,
    survival_by_arm,
    survival_table,
)
from analysis.estimation.survival.hazards import hazard_table
from analysis.wording.labels import describe_value, framework_title, labelled_value
from analysis.wording.setting_words import setting_name
from environment.support.formatting import listed
from experiments.designs.study import Study


class StudySurvival:
    """The runs of a study by arm, with the names that the `panel` gives its design points."""

    def __init__(self, study: Study, runs: pd.DataFrame, table: EstimateTable, panel: Panel) -> None:
        self._study, self._table, self._panel = study, table, panel
        self._horizon = float(runs["days_survived"].max())
        self._arms = named_arms(runs, dict(zip(panel.points, panel.labels, strict=True)))

    def summary(self) -> pd.DataFrame:
        """Return the endings and the duration in each arm."""
        durations = survival_table(self._arms, self._horizon)
        cases = self._cases_by_arm()
        levels = pd.DataFrame([self._levels_at_horizon(*cases[arm]) for arm in durations["arm"]])
        return append_columns(durations[["arm", "runs"]].join(levels), durations)

    def incidence(self) -> pd.DataFrame:
        """Return the cumulative incidence of each ending in each arm."""
        return incidence_table(incidence_by_arm(self._arms, self._horizon))

    @cached_property
    def hazards(self) -> pd.DataFrame:
        """The hazard ratios against monitoring only."""
        return hazard_table(self._arms, self._horizon)

    def figure(self, name: str, caption: str) -> dict[str, bytes]:
        """Return the files of the figure "endings", "survival" or "hazards"; none if it has too many arms."""
        from analysis.charts import survival as charts  # printing needs no Matplotlib

        most = {"endings": charts.MOST_PANELS, "survival": charts.MOST_CURVES, "hazards": charts.MOST_RATIOS}
        if len(self._panel) > most[name]:
            return {}
        caption = self.factors_note + caption
        if name == "hazards":
            return charts.draw_hazards(self._titled(self.hazards), caption)
        runs = self._titled(self._arms)
        if name == "endings":
            return charts.draw_endings(incidence_by_arm(runs, self._horizon), caption)
        return charts.draw_survival(survival_by_arm(runs), caption)

    @cached_property
    def titles(self) -> list[str]:
        """Each design point in words. Several factors are named once, in `factors_note`, to keep labels short."""
        describe = labelled_value if len(self._table.parameters) == 1 else describe_value
        return [
            ", ".join(
                framework_title(str(value), self._study) if key == "framework" else describe(key, value)
                for key, value in point.values.items()
            )
            for point in self._table.points.values()
        ]

    @property
    def factors_note(self) -> str:
        """The opening of a caption, which names the factors if the `titles` have only their values."""
        names = [*map(setting_name, self._table.parameters)]
        return f"Labels give {listed(names)}. " if len(names) > 1 else ""

    def _titled(self, table: pd.DataFrame) -> pd.DataFrame:
        """Return a table with arm names that explain themselves: ``partners' reliability = 50%`` instead of ``0.5``."""
        are_distinct = len({*self.titles}) == len(self.titles)  # arms of one name would be pooled
        by_label = dict(zip(self._panel.labels, self.titles, strict=True)) if are_distinct else {}

        def named(arm: str) -> str:
            return by_label.get(arm) or arm.replace(COMPARISON_ARM, "monitoring only")

        return table.assign(arm=table["arm"].map(named))

    def _cases_by_arm(self) -> dict[str, Case]:
        """Return the design point and the arm in the table of estimates for each label in `_arms`."""
        references = dict(zip(self._arms["arm"], self._arms["reference"], strict=True))
        cases = {}
        for point, label in zip(self._panel.points, self._panel.labels, strict=True):
            cases[label] = point, OWN
            cases[references[label]] = point, MONITORING_ONLY
        return cases

    def _levels_at_horizon(self, point: int, arm: str) -> dict[str, float]:
        shares = ending_estimates(self._table, point, arm)
        row = shares.pop("survived").columns("alive") | self._table.get(
            "days_in_force", point, arm=arm
        ).columns("days")
        for ending, share in shares.items():
            row |= share.columns(ending)
        return row
