"""Estimate and test a study's effects: relative reductions compared with monitoring only."""

from __future__ import annotations

from functools import cached_property

import pandas as pd

from analysis.estimation.contrasts import CONTROL, KINDS, contrasts
from analysis.estimation.deterrence import effects_in
from analysis.estimation.front import pareto_front
from analysis.estimation.heterogeneity import (
    HypothesisTest,
    effect_slopes,
    homogeneity_test,
    interactions,
)
from analysis.estimation.outcome_estimates import OutcomeEstimates
from analysis.estimation.panel import outcomes_in
from analysis.estimation.point_columns import with_parameters
from analysis.estimation.precision import precision_table
from analysis.estimation.reach import ATTACKS, reach_table, response_curves
from analysis.estimation.study_tables import (
    append_columns,
    differences_view,
    effect_columns,
)
from analysis.estimation.vocabulary import column_of, vocabulary
from analysis.results.study.runs import StudyRuns
from analysis.wording.labels import effect_label
from environment.errors import BadInput, nearest
from environment.support.plain_values import plain_arguments


class EffectAnalyses(StudyRuns):
    """The methods of `Results` that estimate, test and compare effects."""

    @cached_property
    def primary(self) -> pd.DataFrame:
        """The effects on the primary outcome, one row per design point."""
        return effects_in(self.table, self.core_runs, self.outcomes[:1])

    def effects(self, outcome: str | None = None) -> pd.DataFrame:
        """Estimate the relative reduction in each outcome compared with monitoring only.

        All arms use the same random numbers, so the estimates are paired. A count is a total per run, and longer
        cease-fires hold more; `about` gives rates per year in force.

        Parameters
        ----------
        outcome : str, optional
            A numeric column of `runs`, or a quantity that has one, such as "incursions" for ``violations_4``.
            The default is all of the study's outcomes.

        Returns
        -------
        pandas.DataFrame
            One row per outcome and design point. ``effect`` is 1 minus the ratio of the means, with ``low`` and
            ``high``, and ``effect_label`` says so in words.
            ``general``, ``immediate`` and ``denial`` are its parts if the sweep used ``split``.
            ``direct_war_risk`` is the added risk of direct war. Three columns are signed so that positive is
            always better: ``improvement`` (framework against monitoring only), ``partners`` (framework against
            Ukraine alone) and ``ukraine_acts`` (Ukraine alone against monitoring only). An outcome of your own agent
            has no better direction, so its ``improvement`` is NaN and the other two are reductions.

        Raises
        ------
        BadInput
            If the runs have no such outcome.

        Examples
        --------
        Any numeric outcome can be analysed without new runs.

        >>> effects = results.effects("days_survived").set_index("reliability")
        >>> effects.loc[0.5, ["outcome", "runs"]].to_dict()
        {'outcome': 'days_survived', 'runs': 20}

        Longer survival is a negative reduction, so read ``improvement`` for this outcome.

        >>> effects.loc[0.5, "effect_label"]
        'relative reduction in days survived (negative is an increase, which is better)'
        >>> bool((effects["improvement"] == -effects["effect"]).all())
        True
        """
        outcomes = self.outcomes if outcome is None else (self._outcome(outcome),)
        runs, estimates = self._runs_with(outcomes[0])
        table = effects_in(estimates, runs, outcomes)
        more = effect_columns(table, estimates, self.reported_outcomes)
        labels = table["outcome"].map(effect_label)
        return append_columns(with_parameters(table, self.study), more).assign(effect_label=labels)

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

    def contrasts(self, kind: str = CONTROL, outcome: str | None = None) -> pd.DataFrame:
        """Test the effects, or their differences, with corrections for multiple comparisons.

        Parameters
        ----------
        kind : {"observe-only", "pairs"}, default "observe-only"
            Whether to compare each design point with monitoring only or with the other points.
        outcome : str, optional
            A numeric column of `runs`. The default is the study's primary outcome.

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
        table = contrasts(self.panel(outcome), self._estimates_of(outcome), kind)
        return with_parameters(table, self.study).assign(effect_label=effect_label(self._outcome(outcome)))

    def homogeneity_test(self, outcome: str | None = None) -> HypothesisTest:
        """Test whether the effect is equal at all design points.

        This is a permutation test, or a Wald test above 2,000 independent units.

        Parameters
        ----------
        outcome : str, optional
            A numeric column of `runs`. The default is the study's primary outcome.

        Returns
        -------
        analysis.estimation.heterogeneity.HypothesisTest
            The ``null`` hypothesis in words, the Wald ``statistic``, its number of ``restrictions`` and the
            p-value ``p``, which is NaN with too few runs.

        Raises
        ------
        BadInput
            If there are more than 500 design points.

        Examples
        --------
        >>> results.homogeneity_test().null
        'the effect on violence is the same at all 3 points'
        """
        return homogeneity_test(self.panel(outcome), self._outcome(outcome))

    def slopes(self, outcome: str | None = None) -> pd.DataFrame:
        """Regress the effect (a relative reduction) on each swept numeric parameter, holding the others fixed.

        Parameters
        ----------
        outcome : str, optional
            A numeric column of `runs`. The default is the study's primary outcome.

        Returns
        -------
        pandas.DataFrame
            One row per ``parameter``: the ``slope`` per unit with ``low`` and ``high``, and p-values for the
            hypotheses that the effect is constant (``p_same``) and that it is linear (``p_line``).

        Raises
        ------
        BadInput
            If there are more than 500 design points.

        Examples
        --------
        >>> results.slopes()["parameter"].tolist()
        ['reliability']
        """
        slopes = effect_slopes(self.panel(outcome), self._outcome(outcome))
        return slopes[slopes["parameter"].isin(self.study.scales())].reset_index(drop=True)

    def interactions(self, outcome: str | None = None) -> pd.DataFrame:
        """Estimate interactions between swept parameters as differences in differences of the effect.

        The effect is a relative reduction, also for an outcome such as days survived.

        Parameters
        ----------
        outcome : str, optional
            A numeric column of `runs`. The default is the study's primary outcome.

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
        return interactions(self.panel(outcome), self._estimates_of(outcome))

    @plain_arguments
    def reach(self, target: float = 0.5, outcome: str | None = None) -> pd.DataFrame:
        """Find the value of each swept numeric parameter at which an outcome improves by a target share.

        The value is interpolated linearly between design points, and its interval comes from a bootstrap.

        Parameters
        ----------
        target : float, default 0.5
            The improvement over monitoring only, above 0 and at most 1.
        outcome : str, optional
            As for `effects`, so a count is a total per run; `ceasefire.threshold` solves for a yearly rate.
            Only "major_attacks" is per year. The default is both that and the primary outcome.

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
        if outcome in ("survival", "contribution"):
            raise BadInput(
                "outcome", outcome, f"a column of runs; use ceasefire.threshold(SETTING, {outcome}=...)"
            )
        if outcome in (ATTACKS, "major_attacks"):
            outcome = ATTACKS
        elif outcome is not None:
            known = outcomes_in(self.runs, self.parameters)
            outcome = outcome if outcome in known else column_of(outcome)
            if outcome not in known and outcome in vocabulary():
                call = f'ceasefire.threshold(SETTING, quantity="{outcome}", at_most=...)'
                raise BadInput("outcome", outcome, f"a column of runs; use {call}, or at_least")
            if outcome not in known:
                raise BadInput("outcome", outcome, ", ".join(known), nearest=nearest(outcome, known))
        names = (ATTACKS, self.outcomes[0]) if outcome is None else (outcome,)
        runs = self.core_runs if outcome is None or outcome in self.outcomes else self.runs
        curves, scales = response_curves(runs, self.parameters, names, self.study.loss()), self.study.scales()
        return reach_table(
            ((labels, curve) for labels, curve in curves if labels["parameter"] in scales), target
        )

    @plain_arguments
    def precision(self, width: float = 0.05, outcome: str | None = None) -> pd.DataFrame:
        """Estimate how many runs each design point needs for a given precision.

        Parameters
        ----------
        width : float, default 0.05
            The desired full width of the effect's 95% Monte Carlo interval.
        outcome : str, optional
            A numeric column of `runs`. The default is the study's primary outcome.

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
        return with_parameters(
            precision_table(self.panel(outcome), self._estimates_of(outcome), width), self.study
        )

    def front(self, outcome: str | None = None) -> pd.DataFrame:
        """Find the Pareto front of the effect and the added risk of direct war.

        Parameters
        ----------
        outcome : str, optional
            A numeric column of `runs`. The default is the study's primary outcome.

        Returns
        -------
        pandas.DataFrame
            One row per design point: ``effect`` and ``risk`` with intervals, whether it is ``on_front``, the
            bootstrap ``chance`` of that, and the points that clearly dominate it (``beaten_by``). The effect is a
            reduction, as ``effect_label`` says, so a lower one is better for an outcome such as days survived.
            An outcome of your own agent has no better direction; the front is that of its reduction.

        Raises
        ------
        BadInput
            If there are more than 500 design points.

        Examples
        --------
        >>> results.front()["on_front"].any().item()
        True
        """
        front = pareto_front(self.panel(outcome), self._estimates_of(outcome))
        return with_parameters(front, self.study).assign(effect_label=effect_label(self._outcome(outcome)))

    def _estimates_of(self, outcome: str | None) -> OutcomeEstimates:
        name = self._outcome(outcome)
        _, table = self._runs_with(name)
        return OutcomeEstimates(table, name)
