"""Regenerate the precomputed briefings that the web app shows."""

from __future__ import annotations

from collections.abc import Iterator, MutableMapping

from analysis.results.study_results import Results
from analysis.storage.results_folder import ukraine_alone_frame
from ceasefire.api.briefings import loopholes
from ceasefire.documents.briefing import shipped
from ceasefire.documents.briefing.answers import Briefing
from ceasefire.documents.briefing.assessment_file import Assessment
from ceasefire.documents.briefing.cases import AGREED, CASE, RELIABLE
from ceasefire.documents.briefing.measurements import Selection, scenario_of
from environment.frameworks.names import UKRAINE_ACTS
from environment.support.user_files import write_file
from experiments.designs.design import FULL, Design, Group
from experiments.designs.study import Study
from experiments.running.in_memory import group_records, simulate_groups
from experiments.running.progress import say
from experiments.settings.scenario import listed_frameworks
from experiments.storage.journal import journal
from experiments.sweep import design_of


def cited_groups(design: Design) -> Iterator[Group]:
    """Yield the scenarios whose results appear in a briefing, so that the others need not be simulated.

    Changes are cited only at Russia's main incentive, and Ukraine alone only for the unchanged framework.
    """
    agreed = design.groups_for(point for point in design.points if point.values[CASE] == AGREED)
    compared = design.groups_for(
        point for point in design.points if point.values[CASE] in (AGREED, *RELIABLE)
    )
    for group in design.groups:
        if group.arm == FULL or group in (agreed if group.arm == UKRAINE_ACTS else compared):
            yield group


def simulate(study: Study, known: MutableMapping[str, bytes] | None = None) -> Selection:
    """Simulate the arms that a briefing cites, in this process and without storing them.

    Parameters
    ----------
    study : Study
        From `ceasefire.documents.briefing.cases.brief_study`.
    known : mapping, optional
        Shards that were simulated before, such as the baselines that briefings share. New ones are added.

    Returns
    -------
    Selection
        Its numbers equal those of ``ceasefire brief`` with the same runs and seed.

    Raises
    ------
    RunFailed
        If a run fails.
    """
    design = design_of(study)
    runs = simulate_groups(design, [*cited_groups(design)], known)
    is_ukraine_alone = runs["arm"] == UKRAINE_ACTS
    ukraine_alone = ukraine_alone_frame(runs[is_ukraine_alone], study, group_records(design))
    return Selection.from_results(
        Results.from_runs(study, runs[~is_ukraine_alone].reset_index(drop=True), ukraine_alone)
    )


def main(*names: str) -> None:
    """Regenerate the briefings on some built-in frameworks, or on all. An interrupted call keeps its finished runs."""
    shipped.FOLDER.mkdir(exist_ok=True)
    with journal("briefings") as kept:
        for name in names or listed_frameworks():
            study = shipped.precomputed_study(name, shipped.RUNS)
            briefing = Briefing(simulate(study, kept), Assessment(loopholes(scenario_of(study))))
            write_file(shipped.FOLDER / f"{name}.json", shipped.text_of(briefing))
            say(f"Wrote {shipped.FOLDER / name}.json")
