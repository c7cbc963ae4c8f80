"""Estimate a small study without storing its runs."""

from __future__ import annotations

from collections.abc import MutableMapping

from analysis.results.study_results import Results
from analysis.storage.results_folder import ukraine_alone_frame
from environment.frameworks.names import UKRAINE_ACTS
from experiments.designs.study import DEFAULT_SEED, Study
from experiments.running.in_memory import group_records, provenance_of, simulate_groups
from experiments.sweep import design_of


def results_in_memory(study: Study, known: MutableMapping[str, bytes] | None = None) -> Results:
    """Simulate a study over a grid in this process and return the results that a stored sweep would give.

    Parameters
    ----------
    known
        A cache of simulated runs (see `experiments.running.in_memory.simulate_groups`). Pass the same mapping to share
        baselines between studies.
    """
    study = study.model_copy(update={"seed": DEFAULT_SEED if study.seed is None else study.seed})
    design = design_of(study)
    runs = simulate_groups(design, design.groups, known)
    is_ukraine_alone = runs["arm"] == UKRAINE_ACTS
    ukraine_alone = (
        ukraine_alone_frame(runs[is_ukraine_alone], study, group_records(design))
        if is_ukraine_alone.any()
        else None
    )
    other_runs = runs[~is_ukraine_alone].reset_index(drop=True)
    results_class: type[Results] = study.declaration.results_class()
    return results_class.from_runs(study, other_runs, ukraine_alone, provenance=provenance_of(design))
