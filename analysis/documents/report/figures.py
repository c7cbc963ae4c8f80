"""Draw a report's figures, each with a caption and alternative text."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from analysis.answers.ranking import Ranking
from analysis.charts.spread import draw_spread
from analysis.charts.survival import draw_incidence
from analysis.documents.report.report_data import ComparedArms, ReportContext, typical_points
from analysis.estimation.distinct_labels import distinct_labels
from analysis.estimation.estimate_table import MONITORING_ONLY, OWN, UKRAINE_ALONE
from analysis.estimation.spread import notable_runs
from analysis.estimation.survival.curves import ending_curves
from analysis.formats.rendering import Drawing
from analysis.results.plots.estimates_chart import NAME
from analysis.results.range_results import main_ranking
from analysis.results.talks.experiment import talks_experiment, zone_figure
from analysis.wording.labels import outcome_name, total_warning
from analysis.wording.notes import NO_FORECAST
from analysis.wording.phrases import MONTE_CARLO


def drawings(data: ReportContext) -> list[Drawing]:
    """Draw and return all figures of a report, with the chart of the answer first."""
    if data.stored.sampled:
        figures = [*_answer_chart(data)]
    elif data.talks is not None:
        figures = [*_answer_chart(data), _talks(data)]
    else:
        figures = [*_estimates(data), *_single_points(data)]
    return [figure for figure in figures if figure.files]


def _answer_chart(data: ReportContext) -> Iterator[Drawing]:
    """Yield the chart of the answer of talks or of a sampled study."""
    if result := data.answered:
        yield Drawing(result.file_stem, data.caption(), result.figure_files())


def _estimates(data: ReportContext) -> Iterator[Drawing]:
    """Yield the main figure of the sweep, which plots the main table, and that of the user's ranges."""
    if data.has_estimates:
        wording = data.results.wording
        interval = MONTE_CARLO if isinstance(wording, Ranking) else wording.interval_name
        yield Drawing(NAME, data.caption(interval=f"{interval}s"), data.results.figure_files())
        if ranking := main_ranking(wording):
            yield Drawing("ranges", ranking.finding(), ranking.figure_files())


def _chart_note(data: ReportContext, opening: str = "") -> str:
    """Return the text below a chart, which may be passed on without the report."""
    return f"{data.caption(opening)} {NO_FORECAST}"


def _talks(data: ReportContext) -> Drawing:
    caption = "A party accepts a package of terms if it prefers the package to continued war."
    files = zone_figure(talks_experiment(data.study, data.runs, len(data.failures)))
    return Drawing("zone", data.caption(caption), files)


def _single_points(data: ReportContext) -> Iterator[Drawing]:
    """Yield the figures of how cease-fires end and how the outcome varies between runs, for typical design points."""
    points = typical_points(data)
    if points:
        yield _incidence(data, points)
        yield _spread(data, points[-1])


def _incidence(data: ReportContext, points: Sequence[ComparedArms]) -> Drawing:
    horizon = data.horizons[int(points[0].row["point"])]
    own, *others = (data.results.table.points[int(point.row["point"])].arms for point in points)
    first_label, *labels = distinct_labels(_label(data, point) for point in points)
    arms = {first_label: own[OWN]}
    arms |= {name: own[name] for name in (MONITORING_ONLY, UKRAINE_ALONE) if name in own}
    arms |= {label: other[OWN] for label, other in zip(labels, others, strict=True)}
    curves = {label: ending_curves(arm.runs, horizon) for label, arm in arms.items()}
    caption = "Cumulative incidence of each ending, with pointwise intervals."
    if others:
        caption += " The design points are those with the largest and the median effect."
    return Drawing("incidence", data.caption(caption), draw_incidence(curves, _chart_note(data)))


def _spread(data: ReportContext, point: ComparedArms) -> Drawing:
    outcome = data.study.outcomes[0]
    arms = [
        (label, runs[outcome].to_numpy(float))
        for label, runs in ((_label(data, point), point.full), (MONITORING_ONLY, point.control))
    ]
    marked = notable_runs(point.full, point.control, outcome)
    caption = "Cumulative distribution over runs, at the design point with the median effect; "
    caption += "numbered markers are the single runs listed below."
    return Drawing(
        "spread",
        data.caption(caption),
        draw_spread(arms, marked, outcome_name(outcome), _chart_note(data, total_warning(outcome))),
    )


def _label(data: ReportContext, point: ComparedArms) -> str:
    title = data.naming.title_at(int(point.row["point"]))
    if data.study.varied() == ("framework",):
        return title
    place = data.naming.place_words(point.row)
    return place if "framework" in data.study.varied() else f"{title}, {place}"
