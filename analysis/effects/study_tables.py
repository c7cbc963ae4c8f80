"""The tables of a study from its runs: sweep, `Results`, report and paper all read these."""

from __future__ import annotations

from collections.abc import Mapping
from functools import cached_property
from typing import TYPE_CHECKING

import pandas as pd

from analysis.effects.deterrence import arms_by_point, estimate_effects
from analysis.effects.differences import difference_table
from analysis.effects.headline import study_headline, typed_arms
from analysis.effects.partners import beside, effect_columns, headline_columns
from analysis.guesses import Gain
from experiments.design import OBSERVE_ONLY

if TYPE_CHECKING:
    from analysis.quantities import Runs
    from experiments.study import Study


class StudyTables:
    """What the runs of a study show; each table is computed once, when it is first needed.

    Parameters
    ----------
    runs
        One row a run, as `experiments.store.load` gives them: all, or those behind some design points.
    without_partners
        The same cease-fires where Ukraine acts alone, if there are any.
    """

    def __init__(
        self, study: Study, runs: pd.DataFrame, without_partners: pd.DataFrame | None = None
    ) -> None:
        self.study, self.runs, self._without_partners = study, runs, without_partners

    @cached_property
    def without_partners(self) -> pd.DataFrame | None:
        """The runs in which Ukraine acts alone; a subclass may read or simulate them when they are needed."""
        return self._without_partners

    @cached_property
    def failed(self) -> int:
        """Number of failed runs."""
        return int((self.runs["status"] == "failed").sum())

    @cached_property
    def arms(self) -> dict[str, dict[int, list[Runs]]]:
        """Completed runs under the framework and under observe-only: by violator, the study's own first, and point."""
        return {
            violator: {
                point: [own[full], own[OBSERVE_ONLY]]
                for point, own in arms_by_point(self.runs, [full], control).items()
            }
            for violator, control, full in typed_arms(self.runs, self.study.loss())
        }

    @cached_property
    def primary(self) -> pd.DataFrame:
        """The effects on the primary outcome, one row a design point."""
        return estimate_effects(self.runs, self.study.varied(), self.study.outcomes[:1])

    @cached_property
    def effects(self) -> pd.DataFrame:
        """The effects on all outcomes."""
        outcomes = self.study.outcomes
        return estimate_effects(self.runs, self.study.varied(), outcomes) if outcomes[1:] else self.primary

    @cached_property
    def headline(self) -> pd.DataFrame:
        """What is reported first, one row an arm and type of violator."""
        return study_headline(self.runs, self.study)

    @cached_property
    def partners(self) -> pd.DataFrame:
        """Further columns of `headline`: where Ukraine acts alone, and what partners add."""
        return headline_columns(self.headline, self.study, self.runs, self.without_partners)

    @cached_property
    def who_earns(self) -> pd.DataFrame:
        """`headline` with `partners`."""
        return beside(self.headline, self.partners)

    @cached_property
    def drawn(self) -> pd.DataFrame:
        """`primary` with the effects against, and of, Ukraine acting alone."""
        return beside(self.primary, effect_columns(self.primary, self.runs, self.without_partners))

    def differences(self, gains: Mapping[int, Gain] | None = None) -> pd.DataFrame:
        """Every two design points; with best guesses where both have their draws in `gains`."""
        return difference_table(self.runs, self.study, self.headline, gains or {})
