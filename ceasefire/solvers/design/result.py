"""The result of `ceasefire.design`: whether the search found a better framework than the plan."""

from __future__ import annotations

import json
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import TYPE_CHECKING, Any

import pandas as pd

from analysis.answers.answer import Answer
from analysis.charts.axes import ChartAxes, axes_or_new
from analysis.charts.colours import GREEN, GREY, Colour
from analysis.estimation.estimates import Estimate
from analysis.results.result import EstimateRow, Result
from analysis.wording.limits import scenario_warnings
from analysis.wording.notes import in_brief
from analysis.wording.rests_on import labelled
from analysis.wording.setting_words import describe_setup
from analysis.wording.table_files import with_copies
from ceasefire.solvers.design import files
from ceasefire.solvers.design.design_text import SHORT, as_text
from ceasefire.solvers.design.evaluation import ExactEvaluation, SimulatedEvaluation
from ceasefire.solvers.design.finding import describe_proposal
from ceasefire.solvers.design.objectives import NAMES, Evaluation, format_objective, matrix, settings
from ceasefire.solvers.design.pipeline import Question, SearchResult
from ceasefire.solvers.design.robustness import POSTERIOR
from ceasefire.solvers.design.wording import describe_changes
from environment.frameworks.framework import Framework
from environment.support.formatting import counted, filled
from environment.support.platforms import shell_join
from experiments.settings.scenario import resolve
from experiments.storage.export_folder import ExportKind, export_to

if TYPE_CHECKING:
    from matplotlib.axes import Axes

MOST_CHANGES = 3
"""The short answer spells out the changes to the plan if there are no more than this."""
EXPORT = ExportKind("design")


@dataclass(frozen=True, repr=False)
class DesignResult(Result):
    """The outcome of a search for better frameworks.

    Attributes
    ----------
    search : SearchResult
        Every evaluated framework, the Pareto front, and the changes to the plan that were tried.
    evaluation : ExactEvaluation or SimulatedEvaluation
        How the frameworks were evaluated.

    See Also
    --------
    ceasefire.design : Runs the search.

    Examples
    --------
    >>> import ceasefire
    >>> small = dict(budget=2, draws=0, simulated=True, runs=2, days=30, workers=1)
    >>> result = ceasefire.design(tiers=2, objectives=["violence", "cost"], **small)
    >>> len(result.proposed.tiers)
    2
    """

    file_stem = "objectives"
    limits = (
        "The search tried only some frameworks, so better ones may exist, and it may exploit the model's "
        "assumptions. The values have no intervals, and the proposal was selected on them, so they may overstate "
        "its advantage."
    )

    search: SearchResult
    evaluation: ExactEvaluation | SimulatedEvaluation

    @property
    def proposed(self) -> Framework:
        """The framework that the search proposes, which `save` writes as ``best.toml``."""
        return self.search.proposed

    def summary(self) -> pd.DataFrame:
        """Return one row for each objective of the search; lower values are better.

        ``plan`` and ``proposed`` are the objective's values at fixed parameters. ``better_in`` counts the calibrated
        parameter sets, out of ``sets``, in which the proposed framework is better.

        Returns
        -------
        pandas.DataFrame
            The columns ``objective``, ``plan``, ``proposed``, ``better_in`` and ``sets``.
        """
        search = self.search
        shares = {each.name: each for each in search.robustness.get("best", ()) if each.source == POSTERIOR}
        rows = [
            (
                name,
                *(getattr(each.objectives, name) for each in (search.own, search.best[0])),
                *((shares[name].better, shares[name].draws) if shares else (0, 0)),
            )
            for name in search.question.names
        ]
        return pd.DataFrame(rows, columns=["objective", "plan", "proposed", "better_in", "sets"])

    def estimate_rows(self) -> Iterator[EstimateRow]:
        """Yield each objective of the plan and of the proposal. The search keeps no intervals."""
        objectives = self.summary().to_dict("records")
        for framework in ("plan", "proposed"):
            for row in objectives:
                yield EstimateRow({"framework": framework}, row["objective"], Estimate(row[framework]))

    def answer(self) -> Answer:
        """Return the proposed framework's objectives beside those of the plan.

        Returns
        -------
        Answer
            The question, sentences, table and notes that ``print(result)`` shows.
        """
        search, table = self.search, self.summary()
        checked = bool(table["sets"].any())
        heads = ["Objective\n(lower is better)", "The plan", "Proposed", "Change"]
        rows = [
            [
                _label(name),
                format_objective(name, plan),
                format_objective(name, proposed),
                f"{(proposed - plan) / abs(plan):+z.0%}" if plan else "",
                *([f"{better} of {sets}"] if checked else []),
            ]
            for name, plan, proposed, better, sets in table.itertuples(index=False)
        ]
        if isinstance(self.evaluation, SimulatedEvaluation):
            basis = (
                f"Values are means of {self.evaluation.runs:,} runs at fixed parameters, and have no intervals. "
                "To test the proposal, save it and run `ceasefire compare plan best.toml` with the same settings."
            )
        else:
            basis = (
                "Values are solved for an optimal violator, in a reduced scenario at fixed parameters. There, all who "
                "respond send combat forces, and deadlines have no effect."
            )
        notes = [
            f"{basis} Seed {search.question.seed}.",
            "Promises are assumed to be equally reliable however harsh they are. This is not military advice.",
        ]
        notes += self._warnings()
        if search.interrupted:
            notes.append(
                f"These results are incomplete: the work was interrupted during the {search.interrupted}."
            )
        return Answer(
            "Is there a better framework than the plan?",
            [f"{self._finding()}.", *self._smallest_change()],
            [*heads, *(["Better in calibrated\nparameter sets"] if checked else [])],
            rows,
            notes,
            describe_setup(search.question.fixed),
        )

    def _warnings(self) -> list[str]:
        """Return the warnings about the proposal and about the smallest improvement."""
        search = self.search
        scenario = (
            self.evaluation.scenario if isinstance(self.evaluation, SimulatedEvaluation) else "baseline"
        )
        found = [search.proposed, *([search.improvement.entry.framework] if search.improvement else [])]
        return labelled(
            scenario_warnings(*(resolve(each, scenario, search.question.fixed) for each in found))
        )

    def plot(self, ax: Axes | None = None) -> ChartAxes:
        """Plot two objectives of every evaluated framework, marking the plan and the proposal; return the axes.

        Parameters
        ----------
        ax : matplotlib.axes.Axes, optional
            The axes to plot on. By default a new figure is created.

        Returns
        -------
        matplotlib.axes.Axes
            The axes with the plot.
        """
        from analysis.charts.result_axes import finish

        search, axes = self.search, axes_or_new(ax)
        up, *others = search.question.names
        varied = [n for n in others if len({getattr(each.objectives, n) for each in search.everyone}) > 1]
        across = "war" if "war" in varied else (varied or others)[0]

        def places(entries: Sequence[Evaluation]) -> Any:
            return matrix([each.objectives for each in entries], [across, up]).T

        axes.plot(*places(search.everyone), ".", color=GREY, alpha=0.3)
        axes.plot(*places(search.front), "o", color=GREY, mfc="none")
        for entry, label, colour, rise in (
            (search.own, "the plan", Colour.PLAN, 7),
            (search.best[0], "proposed", GREEN, -14),
        ):
            x, y = places([entry])[:, 0]
            axes.plot(x, y, "o", color=colour, ms=8)
            axes.annotate(
                label, (x, y), (6, rise), textcoords="offset points", color=colour, fontweight="bold"
            )
        axes.margins(0.1)
        axes.set_ylabel(_label(up), fontsize=9)
        legend = "Each dot is a framework; rings mark the Pareto front of all objectives. Fixed parameters."
        return finish(
            axes, self._finding(), " ".join([f"{_label(across)}.", legend, *in_brief(self._warnings())])
        )

    def details(self) -> str:
        """Return the full report: the front, the built-in frameworks, single changes and the proposal's clauses.

        Returns
        -------
        str
            The report that ``ceasefire design`` prints with ``--all``.
        """
        return "\n".join([as_text(self.search, self.evaluation.describe()), *map(filled, self._warnings())])

    def _search_record(self) -> dict[str, Any]:
        return files.summary(self.search, self.evaluation.describe())

    def save(self, folder: str | Path) -> None:
        """Write ``front.csv``, ``changes.csv``, ``design.json``, ``best.toml`` and ``figures/`` into `folder`.

        Parameters
        ----------
        folder : str or path
            The folder, which is created if necessary. Files in the way move to its ``quarantine/``.

        Raises
        ------
        OSError
            If the folder cannot be written.
        """
        from ceasefire.solvers.design import figure

        search, evaluated = self.search, self.evaluation.describe()
        stopped = f", stopped during: {search.interrupted}" if search.interrupted else ""
        comment = (
            f"Found by `{search_command(search.question, self.evaluation.options())}`{stopped}.\n{evaluated}"
        )
        texts = {
            "front.csv": files.front_csv(search),
            "changes.csv": files.changes_csv(search),
            "design.json": json.dumps(self._search_record(), indent=2, ensure_ascii=False) + "\n",
            "best.toml": files.framework_toml(search.proposed, comment),
        }
        if search.interrupted:  # a user who pressed Ctrl-C should not wait for figures
            export_to(folder, texts, kind=EXPORT)
            return
        figures = {f"figures/{name}": content for name, content in figure.draw(search, evaluated).items()}
        export_to(folder, with_copies(texts) | figures, kind=EXPORT)

    def _finding(self) -> str:
        search = self.search
        clause = describe_proposal(
            plan=search.own.objectives,
            proposal=search.best[0].objectives,
            names=search.question.names,
            is_exact=not isinstance(self.evaluation, SimulatedEvaluation),
        )
        return f"The search tried {len(search.everyone):,} frameworks, and {clause}"

    def _smallest_change(self) -> list[str]:
        """Return a sentence on the fewest changes that improve the plan."""
        if self.search.improvement is None:
            return (
                []
                if self.search.interrupted
                else ["The search found no change that clearly improves the plan."]
            )
        changes = self.search.improvement.changes
        words = f": {describe_changes(changes)}" if len(changes) <= MOST_CHANGES else ""
        return [f"The smallest improvement found makes {counted(len(changes), 'change')} to the plan{words}."]


def _label(objective: str) -> str:
    return f"{SHORT[objective].capitalize()} ({settings()['objectives'][objective]['unit']})"


def search_command(question: Question, options: Sequence[str]) -> str:
    """Return the command that repeats a search; `options` are the flags that choose its evaluation."""
    q = question
    words = ["ceasefire", "design", "--budget", str(q.budget), "--seed", str(q.seed)]
    if q.counts:
        words += ["--tiers", ",".join(map(str, q.counts))]
    if q.names != NAMES:
        words += ["--objectives", ",".join(q.names)]
    if q.without:
        words += ["--without", ",".join(q.without)]
    for key, value in q.fixed.items():
        words += ["--set", f"{key}={value}"]
    return shell_join([*words, *options])
