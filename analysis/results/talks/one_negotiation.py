"""The result of one negotiation."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from functools import cached_property
from typing import TYPE_CHECKING, Any

import numpy as np
import pandas as pd

from analysis.answers.exhibit import Exhibit
from analysis.answers.without_effect import unused_sentence
from analysis.charts.axes import ChartAxes, axes_or_new
from analysis.results.result import EstimateRow, Result
from analysis.talks.answer import (
    PRESSURE_FROM,
    acceptance,
    agreement_facts,
    assumption_notes,
    effects_of_terms,
    first_agreement,
    guarantee_groups,
    outcome_sentences,
    pressure_notes,
    setting_warnings,
    terms_rows,
    troop_groups,
    without_given_guarantee,
)
from analysis.talks.guarantee_notes import NamedTalks, guarantee_notes
from analysis.talks.negotiation import course_lines, zone_error
from analysis.wording.notes import ADVICE, Note, basis
from analysis.wording.rests_on import rests_on
from analysis.wording.setting_words import setup_lines, without_folder
from environment.frameworks.names import PLAN
from environment.log import record
from environment.outcomes import Outcome
from environment.talks.parameters import FLEXIBLE, POSITION, schema
from experiments.talks.course import Course, Meeting
from experiments.talks.outcomes import course_outcomes
from experiments.talks.setting import Setting
from experiments.talks.unused import unused_because
from experiments.talks.worth import PackageValues

if TYPE_CHECKING:
    from matplotlib.axes import Axes


SWEEP = "ceasefire sweep --vary russia_position=firm,flexible"
HOW_OFTEN = Note(f"To find how often talks agree, run a sweep: {SWEEP}", topic=ADVICE, command=SWEEP)


@dataclass(frozen=True, repr=False, eq=False)
class Negotiation(Result):
    """One simulated negotiation and the cease-fires that follow it. Printing it shows whether and on what it agrees.

    `ceasefire.talks` returns this class.

    Attributes
    ----------
    setting : Setting
        The packages on the table and the parameters of the talks.
    worth : Worth
        The value of every package.
    course : Course
        The meetings, the cease-fires and the event log.
    seed, replication : int
        They identify the random numbers.
    package_values : {"precomputed", "partly precomputed", "simulated"}
        Where the package values at the start of the talks come from.

    Examples
    --------
    >>> import ceasefire
    >>> small = {"talks.on_the_table": "deployment", "worth.runs": 8}
    >>> negotiation = ceasefire.talks(settings=small, days=60, progress=False)
    >>> negotiation.terms.columns.tolist()
    ['issue', 'gave_way', 'agreed']
    """

    file_stem = "negotiation"
    limits = (
        "This is one negotiation with one set of random numbers, so it does not show how likely an agreement is. "
        "The parties' stakes and red lines are assumptions, not evidence of what any government would sign."
    )

    setting: Setting
    worth: PackageValues
    course: Course
    seed: int
    replication: int
    package_values: str

    @cached_property
    def outcomes(self) -> Mapping[str, Outcome]:
        """Every outcome by name, such as ``agreed``, as a study of talks stores them."""
        return course_outcomes(self.setting, self.worth, self.course)

    @cached_property
    def _control(self) -> Meeting | None:
        return without_given_guarantee(self.setting, self.worth, self.course)

    @property
    def terms(self) -> pd.DataFrame:
        """The first agreement by ``issue``: who ``gave_way`` and what was ``agreed``. Empty without an agreement."""
        return pd.DataFrame(
            terms_rows(self.setting.space, self.course), columns=["issue", "gave_way", "agreed"]
        )

    @property
    def log(self) -> pd.DataFrame:
        """The event log with one row per event."""
        return pd.DataFrame([record(row) for row in self.course.rows])

    @property
    def identity(self) -> str:
        """The scenario, seed and replication, in words."""
        return (
            f"scenario {without_folder(self.setting.name)}, seed {self.seed}, replication {self.replication}"
        )

    @property
    def basis(self) -> str:
        """A sentence on where the package values come from."""
        parameters = "calibrated parameter sets" if self.setting.is_calibrated else "fixed parameters"
        return f"Opening package values are {self.package_values}. All cease-fires use {parameters}."

    def rounds(self, everything: bool = False) -> str:
        """Return the answer, every round and the bargaining solutions as text.

        Parameters
        ----------
        everything : bool, default False
            Whether to include all events of the cease-fires.

        Returns
        -------
        str
            The text that ``ceasefire talks --rounds`` prints.
        """
        heading = f"Talks, {self.identity}\n{self.basis}"
        return "\n".join(course_lines(self.setting, self.worth, self.course, everything, heading))

    def _further_facts(self) -> dict[str, Any]:
        return agreement_facts(self.setting.space, self.course, self._control) | {"outcomes": self.outcomes}

    def summary(self) -> pd.DataFrame:
        """Return the shares of packages that each side prefers to war when the talks begin.

        Returns
        -------
        pandas.DataFrame
            The columns ``Russia``, ``Ukraine`` and ``both``, the last excluding vetoed packages. The rows are all
            packages; those with the guarantee and with monitoring only, on the same other terms; and those with
            and without Western troops.
        """
        return pd.DataFrame.from_dict(self._shares(), orient="index").rename_axis("packages")

    def estimate_rows(self) -> Iterator[EstimateRow]:
        """Yield the shares of `summary` as ``acceptance``. Only that of all packages and both sides has an error."""
        from analysis.estimation.estimates import Estimate  # printing a negotiation needs no SciPy

        errors = {("all", "both"): zone_error(self.setting, self.worth, self.course.values)}
        for packages, shares in self._shares().items():
            for side, share in shares.items():
                estimate = Estimate(share, error=errors.get((packages, side), np.nan))
                yield EstimateRow({"packages": packages, "side": side}, "acceptance", estimate)

    def _shares(self) -> dict[str, dict[str, float]]:
        """Return the rows of `summary`. The answer reads them here, so that printing it needs no pandas."""
        first, space = self.course.meetings[0], self.setting.space
        subject = (
            "the plan"
            if space.has({"guarantee": (PLAN,)}).any() and not space.guarantee_title
            else "the guarantee"
        )
        comparisons = {
            (f"with {subject}", "with monitoring only"): guarantee_groups(space, first, self._control),
            ("with Western troops", "with a guarantee but no troops"): troop_groups(space, first),
        }
        shares = {"all": acceptance(first, np.ones(space.size, np.bool_))}
        for names, groups in comparisons.items():
            shares |= {name: acceptance(*group) for name, group in zip(names, groups or (), strict=False)}
        return shares

    def answer(self) -> Exhibit:
        """Return the outcome with the agreed terms or, without an agreement, with the table of `summary`."""
        table = self._shares()
        rows: list[tuple[str, ...]] = [*terms_rows(self.setting.space, self.course)]
        heads = ["issue", "gave way", "agreed"]
        if not rows:
            heads = ["packages preferred to war", "by Russia", "by Ukraine", "by both, no veto"]
            rows = [(name, *(f"{share:.1%}" for share in row.values())) for name, row in table.items()]
        error = zone_error(self.setting, self.worth, self.course.values)
        given = {
            **self.setting.settings,
            **{key: self.setting.values[key] for key in sorted(self.setting.fixed)},
        }
        if given.get(POSITION) == "flexible":
            given = {key: x for key, x in given.items() if key not in FLEXIBLE}
        if self.setting.fixed == schema().keys():  # no parameter is drawn, but the user set only some
            given = {key: x for key, x in given.items() if key not in schema() or x != schema()[key].value}
        unused = {key: reason for key in given if (reason := unused_because(key, self.setting))}
        used = {key: value for key, value in given.items() if key not in unused}
        talks = first_agreement(self.course)
        exhibit = Exhibit(
            question="Do Russia and Ukraine agree on a cease-fire, and on what terms?",
            results=outcome_sentences(self.setting.space, self.course, self._control),
            heads=heads,
            rows=rows,
            given=setup_lines({key: x for key, x in used.items() if key != PRESSURE_FROM}, self.setting.name),
            source=f"One simulated negotiation ({self.identity}), not a forecast. {self.basis}",
        )
        return exhibit.with_notes(
            [
                *(unused_sentence({key: [given[key]]}, reason) for key, reason in unused.items()),
                *setting_warnings(self.setting.values),
                *guarantee_notes([NamedTalks.of(self.setting)]),
                *map(basis, assumption_notes(self.setting)),
                *map(basis, effects_of_terms(self.setting, talks.agreed) if talks else ()),
                *pressure_notes(used, self.setting.values),
                *rests_on(used),
                f"{table['all']['both']:.1%} of {self.setting.space.size:,} packages suit both sides "
                f"(Monte Carlo error {100 * error:.1f} percentage points).",
                HOW_OFTEN,
            ],
        )

    def plot(self, ax: Axes | None = None) -> ChartAxes:
        """Plot every package by both sides' gains over war, with the offers of the first talks.

        Parameters
        ----------
        ax : matplotlib.axes.Axes, optional
            The axes to plot on. The default is a new figure.

        Returns
        -------
        matplotlib.axes.Axes
            The axes with the plot.
        """
        from analysis.talks.space_chart import plot_talks_space, talks_space

        return plot_talks_space(axes_or_new(ax, (7.4, 6.6)), talks_space(self.setting, self.course))
