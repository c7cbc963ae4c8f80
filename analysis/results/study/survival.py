"""Analyse how long a study's cease-fires last, and how they end."""

from __future__ import annotations

from collections.abc import Iterable
from functools import cached_property

import pandas as pd

from analysis.estimation.estimate_table import MONITORING_ONLY, OWN, Case
from analysis.estimation.point_columns import with_parameters
from analysis.estimation.study_tables import append_columns, ending_estimates
from analysis.estimation.survival.curves import (
    COMPARISON_ARM,
    incidence_by_arm,
    incidence_table,
    named_arms,
    survival_table,
)
from analysis.estimation.survival.hazards import hazard_table
from analysis.results.study.runs import StudyRuns
from analysis.wording.labels import describe_value, framework_title, labelled_value
from analysis.wording.setting_words import setting_name
from environment.support.formatting import listed


class SurvivalAnalyses(StudyRuns):
    """The methods of `Results` that follow cease-fires over time."""

    @cached_property
    def _arms(self) -> pd.DataFrame:
        panel = self.panel()
        return named_arms(self.core_runs, dict(zip(panel.points, panel.labels, strict=True)))

    @cached_property
    def _hazards(self) -> pd.DataFrame:
        return hazard_table(self._arms, self.horizon)

    def _titled(self, table: pd.DataFrame) -> pd.DataFrame:
        """Return a table with arm names that explain themselves: ``partners' reliability = 50%`` instead of ``0.5``."""
        panel = self.panel()
        titles = [self._title(values) for values in panel.values.itertuples(index=False)]
        are_distinct = len({*titles}) == len(titles)  # arms of one name would be pooled
        by_label = dict(zip(panel.labels, titles, strict=True)) if are_distinct else {}

        def named(arm: str) -> str:
            return by_label.get(arm) or arm.replace(COMPARISON_ARM, "monitoring only")

        return table.assign(arm=table["arm"].map(named))

    def _title(self, values: Iterable[object]) -> str:
        """Return a design point in words. Several factors are named once, in `_arms_note`, to keep labels short."""
        describe = labelled_value if len(self.parameters) == 1 else describe_value
        return ", ".join(
            framework_title(str(value), self.study) if key == "framework" else describe(key, value)
            for key, value in zip(self.parameters, values, strict=True)
        )

    @property
    def _arms_note(self) -> str:
        """The opening of a caption, which names the factors if `_titled` has only their values."""
        names = [*map(setting_name, self.parameters)]
        return f"Labels give {listed(names)}. " if len(names) > 1 else ""

    def survival(self) -> pd.DataFrame:
        """Summarise how long cease-fires last in each arm, and how they end.

        Returns
        -------
        pandas.DataFrame
            One row per arm: the shares ``alive``, ``collapse``, ``abrogation`` and ``direct_war`` at the
            horizon, restricted mean survival (``days``), median survival (``half``) and the Weibull ``shape``,
            each with ``_low`` and ``_high``. The shares are rows of `estimates`, and add up to 1 only within Monte
            Carlo error.

        Examples
        --------
        >>> results.survival()["arm"].iloc[0]
        'comparison: observe-only'
        """
        durations = survival_table(self._arms, self.horizon)
        cases = self._cases_by_arm()
        levels = pd.DataFrame([self._levels_at_horizon(*cases[arm]) for arm in durations["arm"]])
        table = append_columns(durations[["arm", "runs"]].join(levels), durations)
        return with_parameters(table, self.study)

    def _cases_by_arm(self) -> dict[str, Case]:
        """Return the design point and the arm in the table of estimates for each label in `_arms`."""
        panel = self.panel()
        references = dict(zip(self._arms["arm"], self._arms["reference"], strict=True))
        cases = {}
        for point, label in zip(panel.points, panel.labels, strict=True):
            cases[label] = point, OWN
            cases[references[label]] = point, MONITORING_ONLY
        return cases

    def _levels_at_horizon(self, point: int, arm: str) -> dict[str, float]:
        shares = ending_estimates(self.table, point, arm)
        row = shares.pop("survived").columns("alive") | self.table.get(
            "days_in_force", point, arm=arm
        ).columns("days")
        for ending, share in shares.items():
            row |= share.columns(ending)
        return row

    def incidence(self) -> pd.DataFrame:
        """Estimate the cumulative incidence of collapse, abrogation and direct war over time.

        Returns
        -------
        pandas.DataFrame
            One row per ``arm``, ``ending`` and time in ``days``, with ``share``, ``low`` and ``high``.

        Examples
        --------
        >>> sorted(results.incidence()["ending"].unique())
        ['abrogation', 'collapse', 'direct_war']
        """
        return with_parameters(incidence_table(incidence_by_arm(self._arms, self.horizon)), self.study)

    def hazards(self) -> pd.DataFrame:
        """Estimate hazard ratios against monitoring only by Cox regression with clustered errors.

        Returns
        -------
        pandas.DataFrame
            One row per ``arm``, ``cause`` of ending and ``kind`` (cause-specific or subdistribution): ``ratio``,
            ``low``, ``high``, ``p``, and the p-value of a test of proportional hazards (``p_proportional``).

        Examples
        --------
        >>> results.hazards()["reference"].iloc[0]
        'comparison: observe-only'
        """
        return with_parameters(self._hazards, self.study)
