"""The figures of a report, each as SVG, PDF and PNG, with a caption and the words for who cannot see it."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

import pandas as pd

from analysis.documents.rendering import Drawing
from analysis.documents.report.report_data import ComparedArms, ReportData, typical_points
from analysis.documents.report.report_tables import place_words
from analysis.effects.spread import draw_spread, notable_runs
from analysis.figures.maps import draw_study_maps
from analysis.figures.survival import draw_incidence
from analysis.figures.sweep import MONITORS_ALONE, UKRAINE_ALONE, draw_study, marks_of
from analysis.figures.talks import draw_talks
from analysis.quantities import describe_key
from analysis.survival.curves import incidence
from experiments.folder import describe_damage


def drawings(data: ReportData) -> list[Drawing]:
    """All figures that suit a study, the main one first."""
    if data.stored.sampled:
        return list(_stored(data))
    if data.talks is not None:
        figures = [_talks(data, data.talks)]
    else:
        figures = [_map(data), _effect(data), *_single_points(data)]
    return [figure for figure in figures if figure.files]


def _stored(data: ReportData) -> Iterator[Drawing]:
    """The figures that a sampled sweep has drawn itself, as far as they are as the ledger has them."""
    figures: dict[str, dict[str, bytes]] = {}
    for name, entry in sorted(data.stored.entries.items()):
        path = data.stored.folder / name
        if name.startswith("figures/") and describe_damage(data.stored.folder, entry) is None:
            figures.setdefault(path.stem, {})[path.name] = path.read_bytes()
    for stem, files in figures.items():
        if f"{stem}.svg" in files:
            yield Drawing(stem, data.caption(), files)


def _effect(data: ReportData) -> Drawing:
    study, files = data.study, draw_study(data, data.caption(), data.theory)
    caption = (
        f"Outcome: {describe_key(study.outcomes[0])}. Effect = 1 - framework / observe-only, on the same draws; bands "
        "and bars are its interval."
    )
    return Drawing("effect", data.caption(caption), files)


def _map(data: ReportData) -> Drawing:
    files = draw_study_maps(data, data.caption(), data.theory)
    return Drawing(
        "map", data.caption("A cease-fire holds while it is in force; attacks may be halted."), files
    )


def _talks(data: ReportData, table: pd.DataFrame) -> Drawing:
    study = data.study
    caption = (
        "A party accepts a package that it prefers to the war. The worth of packages is simulated once a point; its "
        "own error is not in the intervals."
    )
    files = draw_talks(table, data.caption(), study.figure.x_label, marks_of(study))
    return Drawing("zone", data.caption(caption), files)


def _single_points(data: ReportData) -> Iterator[Drawing]:
    """How cease-fires end, and how the outcome is spread."""
    points = typical_points(data)
    if points:
        yield _incidence(data, points)
        yield _spread(data, points[-1])


def _incidence(data: ReportData, points: Sequence[ComparedArms]) -> Drawing:
    horizon = data.horizons[int(points[0].row["point"])]
    arms = {_label(data, points[0]): points[0].full, MONITORS_ALONE: points[0].control}
    acts = data.without_partners
    if acts is not None:
        point = str(points[0].row["point"])
        own = acts[acts["points"].isin([text for text in acts["points"].unique() if point in text.split()])]
        arms |= {UKRAINE_ALONE: own} if len(own) else {}
    arms |= {_label(data, point): point.full for point in points[1:]}
    curves = {
        label: incidence(runs["ending"].astype(str).to_list(), runs["days_survived"].to_numpy(float), horizon)
        for label, runs in arms.items()
    }
    caption = (
        "Share of cease-fires that have ended so, by day: Aalen-Johansen, every run followed to its ending or to the "
        "horizon, pointwise intervals. The largest effect, and the median of those against the same arm."
    )
    return Drawing("incidence", data.caption(caption), draw_incidence(curves, data.caption()))


def _spread(data: ReportData, point: ComparedArms) -> Drawing:
    outcome = data.study.outcomes[0]
    arms = [
        (label, runs[outcome].to_numpy(float))
        for label, runs in ((_label(data, point), point.full), (MONITORS_ALONE, point.control))
    ]
    marked = notable_runs(point.full, point.control, outcome)
    caption = "Share of runs with at most that, at the point of the median effect; "
    caption += "numbers are single runs, listed below."
    return Drawing(
        "spread", data.caption(caption), draw_spread(arms, marked, describe_key(outcome), data.caption())
    )


def _label(data: ReportData, point: ComparedArms) -> str:
    title = data.title_at(int(point.row["point"]))
    if data.study.varied() == ("framework",):
        return title
    place = place_words(data, point.row)
    return place if "framework" in data.study.varied() else f"{title}, {place}"
