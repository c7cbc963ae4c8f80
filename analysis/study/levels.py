"""Tabulate a study's main quantities in the layouts of its stored files."""

from __future__ import annotations

from functools import cached_property

import pandas as pd

from analysis.effects.study_tables import (
    append_columns,
    differences_view,
    headline_view,
    likely_view,
    partner_columns,
)
from analysis.estimation.estimate_table import CALIBRATED
from analysis.formats.point_columns import with_parameters
from analysis.storage.likely import Gain, gains_in, posterior_table
from analysis.study.runs import StudyRuns
from experiments.storage.layout import LIKELY


class LevelTables(StudyRuns):
    """The methods of `Results` that tabulate survival, major attacks and the risk of direct war."""

    @cached_property
    def gains(self) -> dict[int, Gain]:
        """The means per parameter set that model version 7 stored, by design point; empty for calibrated runs."""
        if self.basis == CALIBRATED:
            return {}
        return gains_in(self._stored.read(LIKELY)) if self._stored and self._stored.had_intact(LIKELY) else {}

    @cached_property
    def levels(self) -> pd.DataFrame:
        """Survival, major attacks, risk of direct war and violence, with one row per arm and incentive to attack."""
        return headline_view(self.tables)

    @cached_property
    def partners(self) -> pd.DataFrame:
        """Further columns for `levels`: Ukraine alone, and the partners' contribution."""
        return partner_columns(self.levels, self.study, self.table)

    @cached_property
    def who_earns(self) -> pd.DataFrame:
        """The columns of `levels` and `partners` in one table, which splits the gain between Ukraine and partners."""
        return append_columns(self.levels, self.partners)

    def headline(self) -> pd.DataFrame:
        """Return survival, major attacks, risk of direct war and violence by Russia's incentive to attack.

        Returns
        -------
        pandas.DataFrame
            One row per arm and incentive. ``violator`` is "hardly" (low incentive), "marginally" (calibrated
            or medium) or "strongly" (high). The quantities are named as in `estimates`, each with ``_low``
            and ``_high``.

        Examples
        --------
        >>> main = results.headline().query("violator == 'marginally'")
        >>> main["framework"].tolist()
        ['observe-only', 'multi-tier', 'multi-tier', 'multi-tier']
        """
        return append_columns(with_parameters(self.levels, self.study), self.partners)

    def likely(self) -> pd.DataFrame:
        """Return posterior means (``best``) with their 90% intervals, under the names of earlier releases.

        For calibrated runs these are rows of `estimates`. At fixed parameters the frame is empty, unless model version
        7 stored such means beside the runs.

        Returns
        -------
        pandas.DataFrame
            One row per design point and quantity: ``best``, ``likely_low``, ``likely_high`` and the number of
            parameter sets, ``draws``.

        Examples
        --------
        >>> results.likely()["quantity"].iloc[:3].tolist()
        ['holds', 'attacks', 'war']
        """
        rows = likely_view(self.table) if self.basis == CALIBRATED else posterior_table(self.gains)
        return with_parameters(rows, self.study)

    def differences(self) -> pd.DataFrame:
        """Estimate the differences between design points in survival, major attacks and risk of direct war.

        Returns
        -------
        pandas.DataFrame
            One row per pair of points and quantity. ``difference`` is ``first`` minus ``second``, with
            ``difference_low`` and ``difference_high``. ``likely_low`` and ``likely_high`` are its 90% interval
            over parameter sets. With more than 12 points, only consecutive ones are compared.

        Examples
        --------
        >>> results.differences()[["first", "second", "quantity"]].iloc[0].tolist()
        ['0', '0.5', 'holds']
        """
        return with_parameters(differences_view(self.table, self.study), self.study)
