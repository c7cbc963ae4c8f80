"""Simulate one cease-fire, or build it as a Mesa model."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from functools import cached_property, partial
from typing import TYPE_CHECKING, Any, NamedTuple

from analysis.answers.exhibit import Exhibit
from analysis.answers.without_effect import announce_unused_settings, simulated_settings
from analysis.charts.axes import ChartAxes, axes_or_new
from analysis.formats.terminal import story_text
from analysis.one_run.explanation import Explanation, explain_ending
from analysis.one_run.history import CeasefireHistory, Engine, simulate_comparison
from analysis.one_run.summary import (
    comparison_name,
    ending_sentence,
    ends,
    identify_run,
    outcome_lines,
    story_lines,
    why_sentences,
)
from analysis.results.exports.call import records_call
from analysis.results.result import EstimateRow, Result
from analysis.wording.limits import announce_warnings, scenario_caveats
from analysis.wording.setting_words import setup_lines
from ceasefire.api.errors import names_arguments
from environment.errors import BadInput, nearest
from environment.frameworks.names import PLAN
from environment.log import Row, record
from environment.narration.sentences import main_events
from environment.outcomes import Outcome
from environment.support.plain_values import plain_arguments, whole_number
from experiments.engines import custom_parties, refuse_custom
from experiments.settings.combining import call_settings
from experiments.settings.keywords import split_keywords
from experiments.settings.scenario import Scenario, resolve, resolve_with_ranges
from experiments.uncertainty.parameter_sets import replication_scenario

if TYPE_CHECKING:
    from pathlib import Path

    import pandas as pd
    from matplotlib.axes import Axes

    from environment.frameworks.framework import Framework
    from environment.model import CeasefireModel

ENGINES = ("compiled", "mesa")


class _Variant(NamedTuple):
    """The name and the outcome of a run or of one of its reruns."""

    run: str
    ending: str
    days_survived: float


@dataclass(frozen=True, repr=False)
class Run(Result):
    """One simulated cease-fire. Printing it shows how it ended and why.

    The explanation repeats the run with one thing changed, on the same parameter set and random numbers. These reruns
    are made when they are first needed.

    `ceasefire.run` returns this class.

    Attributes
    ----------
    scenario : Scenario
        The framework and the value of every parameter, including those of the parameter set.
    outcomes : mapping
        Every outcome by name, such as ``lasted`` (to the horizon), ``major_attacks`` and ``lesser_violations``.
    rows : sequence
        The event log as the model keeps it; `log` has it as a data frame.
    seed, replication : int
        They identify the random numbers and the parameter set.
    engine : callable
        Simulates the reruns.

    Examples
    --------
    >>> import ceasefire
    >>> one = ceasefire.run(scenario="certain", days=30, fixed_parameters=True)
    >>> one.outcomes["ending"]
    'survived'
    >>> one.log.query("event == 'tier_opened'")["tier"].astype(int).tolist()
    [1, 2, 3]
    """

    file_stem = "run"
    limits = (
        "This is one cease-fire with one set of parameters and random numbers, so it does not show how likely any "
        "ending is. The partners' reliability and speed, the effect of their forces and the risk of escalation are "
        "assumed."
    )

    scenario: Scenario
    outcomes: Mapping[str, Outcome]
    rows: Sequence[Row]
    seed: int = 1
    replication: int = 0
    engine: Engine = field(default_factory=lambda: partial(run_engine, engine=None), compare=False)

    @property
    def parameter_set(self) -> int | None:
        """Index of the calibrated parameter set, as in the column of stored runs; None at fixed parameters."""
        return self.scenario.parameter_set

    @property
    def log(self) -> pd.DataFrame:
        """The event log with one row per event. Its columns are the keys of ``ceasefire run --log``."""
        import pandas as pd

        return pd.DataFrame([record(row) for row in self.rows])

    @property
    def text(self) -> str:
        """The events in plain English, followed by the outcomes."""
        notes = scenario_caveats(self.scenario)
        lines = [line for _, line in main_events(self.rows, self.scenario.world)]
        return "\n".join([*lines, "", outcome_lines(self.outcomes), *notes])

    @cached_property
    def history(self) -> CeasefireHistory:
        """The violations and cases of the cease-fire, read from its event log."""
        events = map(record, self.rows)
        return CeasefireHistory(self.scenario, self.seed, self.replication, events, self.outcomes)

    @cached_property
    def comparison(self) -> CeasefireHistory:
        """The same cease-fire with monitoring only, or under the plan if this one has no agreed response."""
        return simulate_comparison(self.history, self.engine)

    @cached_property
    def explanation(self) -> Explanation | None:
        """Why the cease-fire ended early and which change would have saved it; None if it lasted."""
        return explain_ending(self.history, self.engine)

    @property
    def story(self) -> str:
        """The account that ``ceasefire run`` prints: the ending and its cause, the most severe cases, and totals."""
        return story_text(story_lines(self.history, self.comparison, self.explanation))

    def _variants(self) -> list[_Variant]:
        """Return this run and each rerun."""
        own, other = self.history, self.comparison
        reruns = self.explanation.reruns if self.explanation else ()
        return [
            _Variant("as simulated", own.ending, own.days),
            _Variant(f"with {comparison_name(other)}", other.ending, other.days),
            *(
                _Variant(f"with {rerun.change.given}", rerun.ending, rerun.days)
                for rerun in reruns
                if not rerun.change.framework  # the plan is the comparison
            ),
        ]

    def answer(self) -> Exhibit:
        """Return how the cease-fire ended and why, with the endings of its reruns.

        Returns
        -------
        Exhibit
            The result, table and notes that are printed.
        """
        return Exhibit(
            question="How did this simulated cease-fire end, and why?",
            results=[
                f"The {ending_sentence(self.history)}",
                *why_sentences(self.comparison, self.explanation),
            ],
            heads=["Run", "The cease-fire"],
            rows=[(name, ends(ending, days)) for name, ending, days in self._variants()],
            given=setup_lines(simulated_settings(self.scenario, self.scenario.settings)),
            source=f"{identify_run(self.history)} All rows share parameters and random numbers.",
            advice=["Use `ceasefire.compare` to estimate probabilities."],
        ).with_notes(scenario_caveats(self.scenario), with_remedies=True)

    def estimate_rows(self) -> Iterator[EstimateRow]:
        """Yield the ``days_survived`` of this run and of each rerun. A single run has no interval."""
        from analysis.estimation.estimates import Estimate  # printing a run needs no SciPy

        for name, ending, days in self._variants():
            yield EstimateRow({"run": name, "ending": ending}, "days_survived", Estimate(days))

    def _further_facts(self) -> dict[str, Any]:
        return {"parameter_set": self.parameter_set, "outcomes": self.outcomes}

    def summary(self) -> pd.DataFrame:
        """Return the ending of this run and of each counterfactual rerun.

        Returns
        -------
        pandas.DataFrame
            The columns ``run``, ``ending`` and ``days_survived``.

        Examples
        --------
        >>> one.summary()["run"].tolist()
        ['as simulated', 'with monitoring only']
        """
        import pandas as pd

        return pd.DataFrame(self._variants())

    def plot(self, ax: Axes | None = None) -> ChartAxes:
        """Plot both sides' violations by level over time.

        Parameters
        ----------
        ax : matplotlib.axes.Axes, optional
            The axes to plot on. The default is a new figure.

        Returns
        -------
        matplotlib.axes.Axes
            The axes with the plot.

        Examples
        --------
        >>> one.plot().get_xlabel()
        'Days since the cease-fire took effect'
        """
        from analysis.one_run.chart import plot_violations

        return plot_violations(axes_or_new(ax), self.history, f"The {ending_sentence(self.history)}")


@names_arguments
@plain_arguments
@records_call
def run(
    framework: str | Path | Framework = PLAN,
    scenario: str | Path = "baseline",
    settings: Mapping[str, Any] | pd.Series[Any] | None = None,
    *,
    days: float | None = None,
    seed: int = 1,
    replication: int = 0,
    engine: str | None = None,
    fixed_parameters: bool = False,
    **keywords: Any,
) -> Run:
    """Simulate one cease-fire and return it with its outcomes and event log.

    The seed, the replication and the settings identify the same cease-fire here, in `build`, in `CeasefireModel`, in
    ``ceasefire run`` and in a stored sweep.

    Parameters
    ----------
    framework : str, path or Framework
        The name of a built-in framework, a TOML file or a `Framework`.
    scenario : str or path
        The name of a built-in scenario or a TOML file.
    settings : mapping, optional
        Parameter values by key, such as ``{"verification.delay_hours": 6}``, or a row of a data frame.
    days : float, optional
        Horizon in days. The default is the scenario's.
    seed, replication : int
        They choose the random numbers and the calibrated parameter set, whatever the framework and the settings.
    engine : {"compiled", "mesa"}, optional
        Both give the same result. The default is ``"compiled"``, unless a party is written in Python.
    fixed_parameters : bool
        Hold the calibrated parameters at their defaults instead of drawing a set.
    **keywords
        Further settings, such as ``reliability=0.9``; they take precedence over `settings`. ``russia`` and
        ``ukraine`` take the name of a decision rule or an agent class. ``coalition`` and ``usa`` take an agent class.

    Returns
    -------
    Run
        The cease-fire. Print it to see how it ended and why.

    Raises
    ------
    BadInput
        If a name, key or value cannot be used. The message suggests the nearest valid one.

    Examples
    --------
    >>> import ceasefire
    >>> one = ceasefire.run(scenario="certain", days=30, fixed_parameters=True)
    >>> one.outcomes["ending"], one.outcomes["deadlines_met"]
    ('survived', 3)
    >>> one.log["event"].iloc[0]
    'ceasefire_begins'
    >>> ceasefire.run(reliability=0.9, days=30).summary().columns.tolist()
    ['run', 'ending', 'days_survived']
    """
    if engine is not None and engine not in ENGINES:
        raise BadInput("engine", engine, " or ".join(ENGINES), nearest=nearest(str(engine), ENGINES))
    given, classes = split_keywords(call_settings(settings, keywords), days)
    if classes and engine == "compiled":
        raise BadInput("engine", engine, "mesa, which runs agent classes written in Python")
    resolved = (resolve if fixed_parameters else resolve_with_ranges)(framework, scenario, given, days)
    seed, replication = whole_number("seed", seed, 64), whole_number("replication", replication)
    announce_unused_settings(resolved)
    if not fixed_parameters:
        resolved = replication_scenario(resolved, seed, replication)
    simulate = partial(run_engine, engine=engine, classes=classes)
    rows, outcomes = simulate(resolved, seed, replication)
    return Run(resolved, outcomes, rows, seed, replication, simulate)


@names_arguments
@plain_arguments
def build(
    framework: str | Path | Framework = PLAN,
    scenario: str | Path = "baseline",
    settings: Mapping[str, Any] | pd.Series[Any] | None = None,
    *,
    days: float | None = None,
    seed: int = 1,
    replication: int = 0,
    fixed_parameters: bool = False,
    **keywords: Any,
) -> CeasefireModel:
    """Return one cease-fire as a Mesa model that has not started.

    Parameters
    ----------
    framework, scenario, settings, days, seed, replication, fixed_parameters, **keywords
        As for `run`.

    Returns
    -------
    CeasefireModel
        The model at hour 0. Call ``run()`` to simulate it to the end.

    Raises
    ------
    BadInput
        If a name, key or value cannot be used.

    Examples
    --------
    >>> import ceasefire
    >>> model = ceasefire.build(reliability=0.9, days=30)
    >>> model.run() == ceasefire.run(reliability=0.9, days=30).outcomes
    True
    """
    from environment.model import CeasefireModel
    from experiments.compose import Composition

    given, classes = split_keywords(call_settings(settings, keywords), days)
    resolved = (resolve if fixed_parameters else resolve_with_ranges)(framework, scenario, given, days)
    announce_unused_settings(resolved)
    announce_warnings(resolved)
    composition = Composition(resolved, classes, not fixed_parameters)
    return CeasefireModel(composition, "", whole_number("seed", seed, 64), replication)


def run_engine(
    scenario: Scenario,
    seed: int,
    replication: int,
    engine: str | None,
    classes: Mapping[int | str, type] | None = None,
) -> tuple[Sequence[Row], Mapping[str, Outcome]]:
    """Run the parameters of `scenario` as given, and return the event log and the outcomes.

    Without a choice of `engine`, the compiled one is used unless a party is written in Python.
    """
    from experiments.running.warmup import warm

    warm()
    if engine == "mesa" or classes or (engine is None and custom_parties(scenario.values)):
        from environment.model import CeasefireModel
        from experiments.compose import Composition

        model = CeasefireModel(Composition(scenario, classes or {}), "", seed, replication)
        outcomes = model.run()
        return model.log, outcomes
    from experiments import compiled

    refuse_custom(scenario.values)
    return compiled.run(scenario, seed, replication)
