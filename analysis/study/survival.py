"""Analyse how long a study's cease-fires last, and how they end."""

from __future__ import annotations

from collections.abc import Iterable
from functools import cached_property

import pandas as pd

from analysis.estimation.estimate_table import FIXED
from analysis.formats.point_columns import with_parameters
from analysis.study.runs import StudyRuns
from analysis.survival.curves import (
    COMPARISON_ARM,
    incidence_by_arm,
    incidence_table,
    named_arms,
    survival_table,
)
from analysis.survival.hazards import hazard_table
from analysis.survival.restraint import Restraint, restraint_from_logs
from analysis.wording.labels import describe_value, framework_title, labelled_value
from analysis.wording.setting_words import setting_name
from environment.errors import BadInput, CeasefireError
from environment.support.formatting import listed
from environment.support.plain_values import whole_number
from experiments.designs.study import as_run
from experiments.sweep import scenario_at


class SurvivalAnalyses(StudyRuns):
    """The methods of `Results` that follow cease-fires over time."""

    @cached_property
    def _arms(self) -> pd.DataFrame:
        panel = self.panel()
        return named_arms(self.core_runs, dict(zip(panel.points, panel.labels, strict=True)))

    @cached_property
    def _titled_arms(self) -> pd.DataFrame:
        """The runs with self-explanatory arm names for figures: ``partners' reliability = 50%`` instead of ``0.5``."""
        panel = self.panel()
        titles = [self._title(values) for values in panel.values.itertuples(index=False)]
        are_distinct = len({*titles}) == len(titles)  # arms of one name would be pooled
        by_label = dict(zip(panel.labels, titles, strict=True)) if are_distinct else {}

        def named(arm: str) -> str:
            return by_label.get(arm) or arm.replace(COMPARISON_ARM, "monitoring only")

        return self._arms.assign(**{name: self._arms[name].map(named) for name in ("arm", "reference")})

    def _title(self, values: Iterable[object]) -> str:
        """Return a design point in words. Several factors are named once, in `_arms_note`, to keep labels short."""
        describe = labelled_value if len(self.parameters) == 1 else describe_value
        return ", ".join(
            framework_title(str(value), self.study) if key == "framework" else describe(key, value)
            for key, value in zip(self.parameters, values, strict=True)
        )

    @property
    def _arms_note(self) -> str:
        """The opening of a caption, which names the factors if `_titled_arms` has only their values."""
        names = [*map(setting_name, self.parameters)]
        return f"Labels give {listed(names)}. " if len(names) > 1 else ""

    def survival(self) -> pd.DataFrame:
        """Summarise how long cease-fires last in each arm, and how they end.

        Returns
        -------
        pandas.DataFrame
            One row per arm: the shares ``alive``, ``collapse``, ``abrogation`` and ``direct_war`` at the
            horizon, restricted mean survival (``days``), median survival (``half``) and the Weibull ``shape``,
            each with ``_low`` and ``_high``.

        Examples
        --------
        >>> results.survival()["arm"].iloc[0]
        'comparison: observe-only'
        """
        return with_parameters(survival_table(self._arms, self.horizon), self.study)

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
        return with_parameters(hazard_table(self._arms, self.horizon), self.study)

    def restraint(self, point: int = 0, runs: int = 40) -> Restraint:
        """Estimate the share of daily fire that a cease-fire suppresses at first, and how fast this fades.

        The folder holds no event logs, so the first runs of the design point are simulated again, each with and
        without restraint on the same random numbers.

        Parameters
        ----------
        point : int, default 0
            The number of the design point, counted from 0.
        runs : int, default 40
            The number of cease-fires to simulate. An estimate needs at least 2.

        Returns
        -------
        analysis.survival.restraint.Restraint
            Its ``share`` and ``half_life`` (in days) are estimates with bootstrap intervals.

        Raises
        ------
        CeasefireError
            If this release lacks the model version that made the folder.

        Examples
        --------
        >>> bool(results.restraint(point=1, runs=10).share.value > 0)
        True
        """
        if (study := as_run(self.study, self._provenance)) is None:
            raise CeasefireError(
                f"{self.folder}: cannot repeat these runs to estimate restraint. {self.made_by}"
            )
        point, runs = whole_number("point", point), whole_number("runs", runs)
        if point not in range(self.study.size()):
            raise BadInput("point", point, f"0 to {self.study.size() - 1}")
        from experiments.direct_runs.restraint_runs import restraint_logs  # loads the engine

        scenario, seed = scenario_at(study, point), self.study.seed or 0
        return restraint_from_logs(
            *restraint_logs(scenario, seed, runs, fixed_parameters=self.basis == FIXED)
        )
