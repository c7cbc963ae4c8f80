"""The further analyses of a study: effects, contrasts, slopes, sample sizes and survival."""

from __future__ import annotations

from functools import cached_property
from typing import TYPE_CHECKING

import pandas as pd

from analysis.estimation.contrasts import CONTROL, KINDS, contrasts
from analysis.estimation.deterrence import effects_in, effects_on
from analysis.estimation.estimate_table import (
    MONITORING_ONLY,
    EstimateTable,
)
from analysis.estimation.event_counts import Count, Ratio
from analysis.estimation.event_kinds import EVENTS
from analysis.estimation.front import pareto_front
from analysis.estimation.heterogeneity import (
    HypothesisTest,
    effect_slopes,
    homogeneity_test,
    interactions,
)
from analysis.estimation.outcome_estimates import OutcomeEstimates, outcome_of_column
from analysis.estimation.own_quantity import OwnQuantity
from analysis.estimation.panel import Panel, build_panel, outcomes_in
from analysis.estimation.point_columns import with_parameters
from analysis.estimation.precision import precision_table
from analysis.estimation.quantities import ATTACKS
from analysis.estimation.quantity_names import NAMES
from analysis.estimation.reach import reach_table, response_curves
from analysis.estimation.study_tables import (
    append_columns,
    differences_view,
    effect_columns,
)
from analysis.estimation.vocabulary import (
    Measure,
    vocabulary,
)
from analysis.results.question import Asked
from analysis.results.study_runs import StudyRuns
from analysis.results.study_survival import StudySurvival
from analysis.wording.effect_words import effect_label
from environment.errors import BadInput, RunFailed, nearest
from environment.support.plain_values import plain_arguments
from experiments.designs.design import FULL

if TYPE_CHECKING:
    pass


class StudyAnalyses(StudyRuns):
    """The part of `Results` that returns the tables of ``ceasefire effects``."""

    @cached_property
    def primary(self) -> pd.DataFrame:
        """The effects on the primary outcome, one row per design point."""
        return effects_in(self.estimate_table, self.core_runs, self.outcomes[:1])

    def effects(self, outcome: Asked | None = None) -> pd.DataFrame:
        """Estimate the relative reduction in each outcome compared with monitoring only.

        All arms use the same random numbers, so the estimates are paired. A quantity that is already a comparison with
        a baseline, such as "contribution", is its own effect.

        Parameters
        ----------
        outcome : str, Count or OwnQuantity, optional
            A quantity as for `about`, such as "survival" or "incursions" (per year in force). Any other numeric column
            of `runs`, such as ``violations_4``, stands for its mean per run.
            The default is all of the study's outcomes.

        Returns
        -------
        pandas.DataFrame
            One row per outcome and design point. ``effect`` is 1 minus the ratio of the means, with ``low`` and
            ``high``, and ``effect_label`` says so in words.
            ``general``, ``immediate`` and ``denial`` are its parts if the sweep used ``split``.
            ``direct_war_risk`` is the added risk of direct war. Three columns are signed so that positive is
            always better: ``improvement`` (framework against monitoring only), ``partners`` (framework against
            Ukraine alone) and ``ukraine_acts`` (Ukraine alone against monitoring only). If neither direction is better,
            as for an outcome of your own agent, ``improvement`` is NaN and the other two are reductions.

        Raises
        ------
        BadInput
            If the runs have no such outcome.

        Examples
        --------
        Any quantity can be analysed without new runs.

        >>> effects = results.effects("days_survived").set_index("reliability")
        >>> effects.loc[0.5, ["outcome", "runs"]].to_dict()
        {'outcome': 'days_survived', 'runs': 20}

        Longer survival is a negative reduction, so read ``improvement`` for this outcome.

        >>> effects.loc[0.5, "effect_label"]
        'relative reduction in days survived (negative is an increase, which is better)'
        >>> bool((effects["improvement"] == -effects["effect"]).all())
        True
        """
        asked = [*map(outcome_of_column, self.outcomes)] if outcome is None else [outcome]
        outcomes = {each.outcome: each for each in map(self.outcome_estimates, asked)}
        runs, _ = self._runs_with(*(name for each in outcomes.values() for name in each.quantity.columns))
        table = effects_on(outcomes, runs)
        neutral = [name for name, each in outcomes.items() if not self._has_direction(each)]
        more = effect_columns(table, outcomes, neutral)
        labels = table["outcome"].map({name: effect_label(each) for name, each in outcomes.items()})
        return append_columns(with_parameters(table, self.study), more).assign(effect_label=labels)

    def differences(self, outcome: Asked | None = None) -> pd.DataFrame:
        """Estimate the differences between design points.

        Parameters
        ----------
        outcome : str, Count or OwnQuantity, optional
            As for `effects`. The default is one-year survival, major attacks and the risk of direct war.

        Returns
        -------
        pandas.DataFrame
            One row per pair of points and quantity. ``difference`` is ``first`` minus ``second``, with
            ``difference_low`` and ``difference_high``. ``likely_low`` and ``likely_high`` are its 90% interval
            over parameter sets. With more than 12 points, only consecutive ones are compared.
            Levels over different periods, such as survival to different horizons, have no difference.

        Examples
        --------
        >>> results.differences()[["first", "second", "quantity"]].iloc[0].tolist()
        ['0', '0.5', 'holds']
        """
        asked = self._reader.compared_quantities if outcome is None else [outcome]
        outcomes = [OutcomeEstimates(*self._table_for(each), set_intervals=True) for each in asked]
        return with_parameters(differences_view(outcomes, self.study), self.study)

    def contrasts(self, kind: str = CONTROL, outcome: Asked | None = None) -> pd.DataFrame:
        """Test the effects, or their differences, with corrections for multiple comparisons.

        Parameters
        ----------
        kind : {"observe-only", "pairs"}, default "observe-only"
            Whether to compare each design point with monitoring only or with the other points.
        outcome : str, Count or OwnQuantity, optional
            As for `effects`. The default is the study's primary outcome.

        Returns
        -------
        pandas.DataFrame
            One row per comparison: ``difference``, ``ratio`` and ``effect``, each with ``_low`` and ``_high``;
            ``effect_label``, which says that the effect is a reduction;
            a simultaneous interval (``all_low``, ``all_high``); and p-values that are uncorrected (``p``) or
            corrected by Holm (``p_holm``), Benjamini-Hochberg (``p_bh``) and Westfall-Young (``p_all``).

        Raises
        ------
        BadInput
            If `kind` or `outcome` is unknown.

        Examples
        --------
        >>> results.contrasts("pairs")[["first", "second"]].iloc[0].tolist()
        ['0', '0.5']
        """
        if kind not in KINDS:
            raise BadInput("kind", kind, " or ".join(KINDS), nearest=nearest(kind, KINDS))
        panel, estimates = self._panel(outcome)
        return with_parameters(contrasts(panel, estimates, kind), self.study).assign(
            effect_label=effect_label(estimates)
        )

    def homogeneity_test(self, outcome: Asked | None = None) -> HypothesisTest:
        """Test whether the effect is equal at all design points.

        This is a permutation test, or a Wald test above 2,000 independent units.

        Parameters
        ----------
        outcome : str, Count or OwnQuantity, optional
            As for `effects`. The default is the study's primary outcome.

        Returns
        -------
        analysis.estimation.heterogeneity.HypothesisTest
            The ``null`` hypothesis in words, the Wald ``statistic``, its number of ``restrictions`` and the
            p-value ``p``, which is NaN with too few runs.

        Raises
        ------
        BadInput
            If there are more than 500 design points, or the outcome covers different periods at them.

        Examples
        --------
        >>> results.homogeneity_test().null
        'the effect on violence is the same at all 3 points'
        """
        panel, estimates = self._panel(outcome)
        return homogeneity_test(panel, estimates.outcome)

    def slopes(self, outcome: Asked | None = None) -> pd.DataFrame:
        """Regress the effect (a relative reduction) on each swept numeric parameter, holding the others fixed.

        Parameters
        ----------
        outcome : str, Count or OwnQuantity, optional
            As for `effects`. The default is the study's primary outcome.

        Returns
        -------
        pandas.DataFrame
            One row per ``parameter``: the ``slope`` per unit with ``low`` and ``high``, and p-values for the
            hypotheses that the effect is constant (``p_same``) and that it is linear (``p_line``).
            A parameter that changes the period of an outcome such as survival has no row.

        Raises
        ------
        BadInput
            If there are more than 500 design points.

        Examples
        --------
        >>> results.slopes()["parameter"].tolist()
        ['reliability']
        """
        panel, _ = self._panel(outcome)
        slopes = effect_slopes(panel)
        return slopes[slopes["parameter"].isin(self.study.scales())].reset_index(drop=True)

    def interactions(self, outcome: Asked | None = None) -> pd.DataFrame:
        """Estimate interactions between swept parameters as differences in differences of the effect.

        The effect is a relative reduction, also for an outcome such as survival.

        Parameters
        ----------
        outcome : str, Count or OwnQuantity, optional
            As for `effects`. The default is the study's primary outcome.

        Returns
        -------
        pandas.DataFrame
            One row per pair of parameters and cell of their grid: ``interaction``, ``low``, ``high``, ``p``,
            ``p_holm`` and ``p_bh``. Empty if only one parameter was swept.

        Examples
        --------
        >>> len(results.interactions())  # one parameter has nothing to interact with
        0
        """
        return interactions(*self._panel(outcome))

    @plain_arguments
    def reach(self, target: float = 0.5, outcome: Asked | None = None) -> pd.DataFrame:
        """Find the value of each swept numeric parameter at which an outcome improves by a target share.

        The value is interpolated linearly between design points, and its interval comes from a bootstrap.

        Parameters
        ----------
        target : float, default 0.5
            The improvement over monitoring only, above 0 and at most 1.
        outcome : str, Count or OwnQuantity, optional
            As for `effects`, but no comparison with a baseline, for which `ceasefire.threshold` solves.
            The default is both major attacks and the primary outcome.

        Returns
        -------
        pandas.DataFrame
            One row per parameter, outcome and incentive to attack. ``status`` is "reached", "everywhere",
            "nowhere", "zero baseline" or "too few runs". If it is "reached", ``value``, ``low`` and ``high`` give the
            threshold.

        Raises
        ------
        BadInput
            If `target` is out of range or the runs have no such outcome.

        Examples
        --------
        >>> results.reach(0.3, "violence").loc[0, ["outcome", "parameter", "target"]].to_dict()
        {'outcome': 'violence', 'parameter': 'reliability', 'target': 0.3}
        """
        if not (isinstance(target, int | float) and 0 < target <= 1):
            raise BadInput("target", target, "a share above 0 and up to 1")
        estimates = self.outcome_estimates(outcome)
        if estimates.is_comparison:
            call = f'ceasefire.threshold(SETTING, quantity="{estimates.outcome}", at_least=...)'
            raise BadInput("outcome", outcome, f"a level, such as survival; for a comparison, use {call}")
        outcomes = [self.outcome_estimates(ATTACKS), estimates] if outcome is None else [estimates]
        main, *further = self.tables
        by_incentive = {main: outcomes}
        for incentive in () if estimates.is_replayed else further:
            by_incentive[incentive] = [
                OutcomeEstimates(*self._table_for(each.outcome, incentive)) for each in outcomes
            ]
        scales = [key for key in self.parameters if key in self.study.scales()]
        return reach_table(response_curves(by_incentive, scales), target)

    @plain_arguments
    def precision(self, width: float = 0.05, outcome: Asked | None = None) -> pd.DataFrame:
        """Estimate how many runs each design point needs for a given precision.

        Parameters
        ----------
        width : float, default 0.05
            The desired full width of the effect's 95% Monte Carlo interval.
        outcome : str, Count or OwnQuantity, optional
            As for `effects`. The default is the study's primary outcome.

        Returns
        -------
        pandas.DataFrame
            One row per design point: the current ``width``, the runs ``needed`` (with ``needed_low`` and
            ``needed_high``) and the smallest difference from the next point that is ``detectable`` now.

        Examples
        --------
        >>> rough, fine = (results.precision(width)["needed"].max() for width in (0.1, 0.001))
        >>> bool(fine > rough)
        True
        """
        return with_parameters(precision_table(*self._panel(outcome), width), self.study)

    def front(self, outcome: Asked | None = None) -> pd.DataFrame:
        """Find the Pareto front of the effect and the added risk of direct war.

        Parameters
        ----------
        outcome : str, Count or OwnQuantity, optional
            As for `effects`. The default is the study's primary outcome.

        Returns
        -------
        pandas.DataFrame
            One row per design point: ``effect`` and ``risk`` with intervals, whether it is ``on_front``, the
            bootstrap ``chance`` of that, and the points that clearly dominate it (``beaten_by``). The effect is a
            reduction, as ``effect_label`` says, so a lower one is better for an outcome such as survival.
            An outcome of your own agent has no better direction; the front is that of its reduction.

        Raises
        ------
        BadInput
            If there are more than 500 design points, or they have different periods.

        Examples
        --------
        >>> results.front()["on_front"].any().item()
        True
        """
        panel, estimates = self._panel(outcome)
        return with_parameters(pareto_front(panel, estimates), self.study).assign(
            effect_label=effect_label(estimates)
        )

    def outcome_estimates(self, outcome: Asked | None = None) -> OutcomeEstimates:
        """Return the estimates behind `effects` for one outcome, by default the primary one."""
        self.study.declaration.check("effects")
        if outcome is None:
            outcome = outcome_of_column(self.outcomes[0])
        if not isinstance(outcome, str):
            return OutcomeEstimates(*self._table_for(outcome))
        if outcome not in self._outcomes:
            self._outcomes[outcome] = OutcomeEstimates(*self._table_for(outcome))
        return self._outcomes[outcome]

    def _table_for(self, outcome: Asked, incentive: str = "") -> tuple[EstimateTable, str]:
        """Return a table whose runs have what an outcome needs, and the outcome's name; or raise `BadInput`."""
        table = self.tables[incentive] if incentive else self.estimate_table
        outcome = self._reader.checked_quantity(outcome)
        if isinstance(outcome, Count | Ratio | OwnQuantity):
            return self._replayed_table(outcome)
        if not isinstance(outcome, str):
            raise BadInput("outcome", outcome, "a single quantity, or a column of the runs")
        if outcome in vocabulary():
            if table.points and not incentive and Measure.of(table, outcome).selection.arm == MONITORING_ONLY:
                raise BadInput(
                    "outcome", outcome, "a quantity of a framework; effects are relative to monitoring only"
                )
            return table, outcome
        if outcome in (*self.outcomes, *table.defined) or outcome in outcomes_in(
            self.core_runs, self.parameters
        ):
            return table, outcome
        columns = outcomes_in(self.runs, self.parameters)
        if outcome in columns:
            runs, without_partners = self._runs_with(outcome)
            return self._table(without_partners, incentive, runs), outcome
        if outcome in EVENTS:
            return self._replayed_table(outcome)
        names = [*dict.fromkeys([*NAMES.values(), *columns])]
        allowed = (
            "a quantity that `ceasefire list` shows, or a numeric column of the runs such as days_survived"
        )
        raise BadInput("outcome", outcome, allowed, nearest=nearest(outcome, names))

    def _replayed_table(self, outcome: Asked) -> tuple[EstimateTable, str]:
        factorial = self.about(outcome).factorial
        cell, *_ = factorial.layout.cells.values()
        return cell.table, factorial.measure.name

    def _has_direction(self, estimates: OutcomeEstimates) -> bool:
        """Return whether more or less of an outcome is better."""
        if estimates.column:
            return estimates.column not in self.reported_outcomes
        return estimates.measure.better is not None

    def _panel(self, outcome: Asked | None = None) -> tuple[Panel, OutcomeEstimates]:
        """Return an outcome's paired runs and its estimates; raise `RunFailed` if no replication is complete."""
        estimates = self.outcome_estimates(outcome)
        if (
            len(self.estimate_table.points)
            == self.core_runs.loc[self.core_runs["arm"] == FULL, "point"].nunique()
        ):
            panel = build_panel(estimates)
            if panel.size:
                return panel, estimates
        raise RunFailed(
            f"{self.folder}: {self.failed} of {len(self.core_runs)} runs failed, so no replication is complete at "
            "every point and points cannot be compared; effects() has each point's own effect, and the rows of "
            "failed runs hold the error and the command that replays it"
        )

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
        return with_parameters(self._survival.summary(), self.study)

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
        return with_parameters(self._survival.incidence(), self.study)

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
        return with_parameters(self._survival.hazards, self.study)

    @cached_property
    def _survival(self) -> StudySurvival:
        self.study.declaration.check("survival")
        panel, _ = self._panel()
        return StudySurvival(self.study, self.core_runs, self.estimate_table, panel)
