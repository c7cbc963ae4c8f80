"""Say which of the sampled parameters a quantity depends on most."""

from __future__ import annotations

import textwrap
from collections.abc import Iterator, Sequence
from functools import cached_property
from typing import TYPE_CHECKING

import pandas as pd

from analysis.answers.answer import Answer
from analysis.answers.caveats import study_caveats
from analysis.answers.exports.number_rows import NumberRow
from analysis.answers.reproduction import Reproduction
from analysis.answers.result import EstimateRow, Result
from analysis.answers.without_effect import as_simulated, study_notes
from analysis.effects.factorial import Factor
from analysis.estimation.estimates import Estimate
from analysis.estimation.vocabulary import Measure
from analysis.figures.factor_chart import FactorChart
from analysis.formats.tables import Table, caption_text, text_table
from analysis.sensitivity.any_quantity import ParameterRanking, Status, stored_rankings
from analysis.sensitivity.drivers import WIDEST_INTERVAL
from analysis.storage.results_folder import ResultsFolder
from analysis.wording.assumptions import assuming, assuming_briefly
from analysis.wording.labels import framework_subject
from analysis.wording.limits import failure_notes
from analysis.wording.notes import NO_FORECAST, definitions, quantity_notes
from analysis.wording.phrases import capital
from analysis.wording.setting_words import describe_study, setting_label, setting_name, value_words
from environment.support.formatting import BARE, PARENTHESES, between, counted, fixed, listed
from experiments.storage.old_formats import origin_of

if TYPE_CHECKING:
    from matplotlib.axes import Axes

    from analysis.figures.axes import ChartAxes

MOST_PARAMETERS, MOST_CASES = 10, 4
"""The parameters that are printed and plotted, and the values of a grid that get a sentence."""
STACKED_LETTERS = 18
INDICES = {
    "sobol": {"total": "total index", "first": "first order"},
    "morris": {"strength": "strength", "mu": "mean effect"},
}
"""The columns that each method reports, with their names. The first ranks the parameters."""
DEFINITIONS = {
    "sobol": "A first-order Sobol' index is the share of the variance that a parameter explains alone, and a total "
    "index includes its interactions.",
    "morris": "An elementary effect (Morris) is the change over a parameter's whole range, and strength is the root "
    "mean square of these effects.",
}


class SensitivityResults(Result):
    """Sobol' indices or Morris measures of one quantity. `SampledResults.about` returns it.

    Parameters
    ----------
    stored : ResultsFolder
        The open folder of a Sobol' or Morris study.
    quantity, baseline : str
        As for `SampledResults.about`.

    Examples
    --------
    >>> import ceasefire
    >>> sample = {"method": "sobol", "size": 4, "keys": {"reliability": [0.2, 0.9], "verification.success": [0.5, 1.0]}}
    >>> results = ceasefire.sweep({"sample": sample}, runs=4, days=30, workers=1)
    >>> results.about("cost").statuses
    ['too few runs']
    """

    file_stem = "indices"
    has_bounds = True

    def __init__(self, stored: ResultsFolder, quantity: str, baseline: str = "") -> None:
        assert stored.study.sample is not None
        self._stored, self._study, self._sample = stored, stored.study, stored.study.sample
        self._measure, self._rankings = stored_rankings(stored, quantity, baseline)
        self._baseline, self._grid = baseline, stored.study.grid()
        self._is_sobol, self._indices = self._sample.method == "sobol", INDICES[self._sample.method]
        self._main = next(iter(self._indices))

    @property
    def statuses(self) -> list[Status]:
        """For each value of the study's grid: "clear", "tied", "too few runs", "constant" or "undefined"."""
        return [ranking.status for ranking in self._rankings]

    def estimate_rows(self) -> Iterator[EstimateRow]:
        """Yield each ``index`` of every parameter at each value of the grid, the strongest parameter first."""
        baseline = self._measure.selection.baseline
        for values, ranking in zip(self._grid, self._rankings, strict=True):
            case = {**values, "baseline": baseline} if baseline else values
            for key in self._keys:
                for index in self._indices:
                    factors = {**case, "parameter": key, "index": index}
                    yield EstimateRow(factors, self._measure.name, ranking.estimate(key, index))
            for first, second, *share in ranking.pairs.itertuples(index=False):
                factors = {**case, "parameter": f"{first} with {second}", "index": "second"}
                yield EstimateRow(factors, self._measure.name, Estimate(*share).from_sample())

    def summary(self) -> pd.DataFrame:
        """Return each parameter's total Sobol' index, or the strength of its elementary effects.

        Returns
        -------
        pandas.DataFrame
            The ``estimate`` and its 95% Monte Carlo interval (``low``, ``high``), by the values of any grid and by
            parameter. `tidy` also has the indices of "first" and any "second" order, or the mean effect ("mu").
        """
        rows = self.tidy().set_index([*self._study.parameters, "parameter"])
        return rows.loc[rows["index"] == self._main, ["estimate", "low", "high"]]

    def answer(self) -> Answer:
        """Return the strongest parameter at each value of the grid, or why the runs cannot name it."""
        first, *others = (
            self._finding(case, with_size=True) for case in range(min(len(self._grid), MOST_CASES))
        )
        opening = f"In the model and over the sampled ranges, {first}"
        sentences = [f"{opening if self.statuses[0] in ('clear', 'tied') else capital(first)}."]
        sentences += [f"{capital(finding)}." for finding in others]
        if len(self._grid) > MOST_CASES:
            sentences.append(f"The table has all {len(self._grid)} cases.")
        if "too few runs" in self.statuses or self._is_rough:
            sentences += ["The runs are too few for precise indices."] if self._is_rough else []
            sentences.append("A larger sample, with more runs at each point, would narrow the intervals.")
        table = self._table(self._keys[:MOST_PARAMETERS])
        question = f"Which parameters does {self._measure.noun} depend on most?"
        return Answer(
            question,
            sentences,
            table.heads,
            table.body,
            self._notes("Brackets"),
            self._settings,
            numbers=self._numbers,
        )

    def _numbers(self) -> Iterator[NumberRow]:
        """Yield every index of each parameter."""
        measure, names = self._measure, {"second": "second order", **self._indices}
        for factors, _, estimate in self.estimate_rows():
            case = {key: value for key, value in factors.items() if key != "baseline"}
            row = NumberRow.change(
                case | {"index": names[case["index"]]}, measure, estimate, measure.selection.baseline
            )
            unit = "share of variance" if self._is_sobol else row.unit
            yield row._replace(quantity=f"sensitivity of {measure.noun}", unit=unit)

    def plot(self, ax: Axes | None = None, *, plain: bool = False, paired: bool = False) -> ChartAxes:
        """Plot the indices of the strongest parameters with their intervals.

        Parameters
        ----------
        ax : matplotlib.axes.Axes, optional
            The axes to plot on. The default is a new figure.
        plain : bool, default False
            Whether to leave the headline and the notes to `caption`. A new figure is then 3.4 inches wide.
        paired : bool, default False
            It changes nothing here, because every index already rests on paired differences.

        Returns
        -------
        matplotlib.axes.Axes
            The axes with the plot.
        """
        from analysis.figures.factor_drawing import plot_chart  # printing needs no Matplotlib

        if plain:
            return plot_chart(self._chart, ax)
        notes = [*assuming_briefly(self._settings), *self._notes("Bars"), *self._chart.notes()]
        return plot_chart(self._chart, ax, self._finding(0), notes)

    def caption(self, *, paired: bool = False, latex: bool = False) -> str:
        """Return the caption of ``plot(plain=True)``.

        Parameters
        ----------
        paired : bool, default False
            As for `plot`.
        latex : bool, default False
            Whether to escape the text for LaTeX.

        Returns
        -------
        str
            The finding, the assumptions, the meaning of the indices, the number of runs and the seed.
        """
        opening = [f"Simulated sensitivity of {self._measure.noun}.", f"{capital(self._finding(0))}."]
        notes = [*assuming(self._settings), *self._notes("Bars"), *self._chart.notes()]
        return caption_text(opening + notes, latex)

    def paper_table(self) -> Table:
        """Return the indices of every parameter, with a column for each factor of the grid."""
        return self._table(self._keys, stacked=True)

    @cached_property
    def _keys(self) -> list[str]:
        """The sampled parameters, ordered by their best rank at any value of the grid."""
        orders = [[*each.table.index] for each in self._rankings if not each.table.empty]
        return sorted(self._sample.keys, key=lambda key: sorted(order.index(key) for order in orders))

    def _labels(self, case: int) -> dict[str, str]:
        """Return the values of the grid in words, by key."""
        return {
            key: framework_subject(str(value), self._study) if key == "framework" else value_words(key, value)
            for key, value in self._grid[case].items()
        }

    def _subject(self, case: int) -> str:
        subject, framework = self._measure.noun, self._study.settings_at(self._grid[case])[0]
        if not self._measure.selection.arm:
            subject += f" under {framework_subject(framework, self._study)}"
        values = [
            f"{setting_label(key)}: {text}" for key, text in self._labels(case).items() if key != "framework"
        ]
        return f"{subject} ({'; '.join(values)})" if values else subject

    def _finding(self, case: int, with_size: bool = False) -> str:
        """Return the finding at one value of the grid as a clause."""
        ranking, subject = self._rankings[case], self._subject(case)
        if ranking.status == "undefined":
            rows = f"{ranking.rows} of the sample's {self._sample.size} rows"
            return f"the parameters cannot be ranked, because {subject} is defined in only {rows}"
        if ranking.status == "constant":
            return f"no sampled parameter changes {subject} in these runs"
        if ranking.status == "too few runs":
            return f"these runs are too few to show what {subject} depends on most"
        first, *others = ranking.table.index
        leader = setting_name(first) + (self._size(ranking.estimate(first, self._main)) if with_size else "")
        if ranking.status == "clear":
            return f"{subject} depends most on {leader}"
        rivals = [setting_name(key) for key in others if ranking.table["rank_low"][key] == 1]
        named = listed(rivals, "or") if 0 < len(rivals) <= 2 else "the next parameters"
        return f"{subject} depends on {leader}, whose effect is not clearly larger than that of {named}"

    @property
    def _is_rough(self) -> bool:
        """Whether a Sobol' index that a sentence states has an interval that says little."""
        named = [each for each in self._rankings if each.status in ("clear", "tied")]
        leaders = [each.estimate(each.table.index[0], self._main) for each in named]
        return self._is_sobol and any(each.high - each.low > WIDEST_INTERVAL for each in leaders)

    def _shown(self, found: Estimate) -> Estimate:
        """Return an index in the displayed unit."""
        return found if self._is_sobol else found.times(self._measure.scale)

    @cached_property
    def _digits(self) -> int:
        return (
            2 if self._is_sobol else self._measure.digits(row.estimate.value for row in self.estimate_rows())
        )

    @property
    def _unit(self) -> str:
        if self._is_sobol:
            return ""
        return self._measure.unit if self._measure.kind == "amount" else " percentage points"

    def _size(self, index: Estimate) -> str:
        found = self._shown(index)
        value, interval = fixed(found.value, self._digits), between(found.low, found.high, self._digits, BARE)
        size = f"{self._indices[self._main]} {value}{self._unit}"
        return f" ({size}; 95% interval {interval})" if interval else f" ({size})"

    def _entry(self, ranking: ParameterRanking, key: str, index: str, stacked: bool) -> str:
        found = self._shown(ranking.estimate(key, index))
        interval = between(found.low, found.high, self._digits, PARENTHESES)
        return ("\n" if stacked else " ").join([fixed(found.value, self._digits), interval]).strip()

    def _table(self, keys: Sequence[str], stacked: bool = False) -> Table:
        """Return the indices of some parameters. A `stacked` table has narrow cells of several lines."""
        heads = [*map(setting_label, self._study.parameters), "parameter"]
        rows = [
            [
                *self._labels(case).values(),
                textwrap.fill(setting_label(key), STACKED_LETTERS) if stacked else setting_label(key),
                *(self._entry(ranking, key, index, stacked) for index in self._indices),
            ]
            for case, ranking in enumerate(self._rankings)
            for key in keys
        ]
        return text_table([*heads, *self._indices.values()], "l" * len(heads) + "r", rows)

    def _axis(self, measure: Measure) -> str:
        if self._is_sobol:
            return f"share of the variance in {measure.noun}"
        if measure.kind == "amount":
            return f"change in {measure.axis}"
        return f"change in {measure.noun}, percentage points"

    @cached_property
    def _chart(self) -> FactorChart:
        keys, cases = self._keys[:MOST_PARAMETERS], range(len(self._grid))
        factors = [
            Factor.of_cases("parameter", [*map(setting_label, keys)]),
            Factor.of_cases("measure", [*self._indices.values()]),
            Factor.of_cases(
                ", ".join(map(setting_label, self._study.parameters)),
                [", ".join(self._labels(case).values()) for case in cases],
            ),
        ]
        estimates: dict[tuple[int, ...], Estimate] = {
            (row, colour, case): self._shown(self._rankings[case].estimate(key, index))
            for row, key in enumerate(keys)
            for colour, index in enumerate(self._indices)
            for case in cases
        }
        return FactorChart(
            factors,
            (0, 1, 2),
            estimates,
            self._axis(self._measure.for_chart),
            None,
            over_sets=False,
            is_difference=True,
        )

    @property
    def _settings(self) -> str:
        return describe_study(as_simulated(self._study))

    def _notes(self, marks: str) -> list[str]:
        sample, study = self._sample, self._study
        method = [DEFINITIONS[sample.method]]
        if not self._is_sobol:
            method.append(f"Values: {self._axis(self._measure)}.")
        noise = (
            "Simulation noise is removed." if study.runs > 1 else "One run cannot tell an effect from noise."
        )
        basis = (
            f"{marks}: 95% Monte Carlo intervals ({sample.points():,} sampled points, "
            f"{counted(study.runs, 'run')} each, seed {study.seed}). {noise}"
        )
        scope = [*quantity_notes(self._measure), "Parameters that are not sampled are fixed."]
        if len(self._keys) > MOST_PARAMETERS:
            scope.append(f"The strongest {MOST_PARAMETERS} of {len(self._keys)} parameters are shown.")
        fewest = min((each.rows for each in self._rankings if not each.table.empty), default=sample.size)
        if fewest < sample.size:
            scope.append(
                f"Some indices rest on only {fewest} of the sample's {sample.size} rows, and may be biased: "
                "in the other rows a run failed or the quantity is undefined."
            )
        caveats = [*failure_notes(self._stored.failed), *study_notes(study), *study_caveats(study)]
        return [*definitions([*method, basis, *scope]), *caveats, NO_FORECAST]

    def _reproduction(self) -> Reproduction:
        quantity = (
            "contribution" if self._baseline and self._measure.needs_ukraine_alone else self._measure.name
        )
        study = self._study.model_copy(update={"quantity": quantity})
        reproduction = Reproduction.of_study(study, self._stored.provenance)
        if self._baseline:
            call = f"about({self._measure.name!r}, baseline={self._baseline!r})"
            reproduction.remark = f"In Python, call {call} on the results of this sweep."
        return reproduction

    @property
    def _origin_note(self) -> str:
        return origin_of(self._stored.provenance).note
