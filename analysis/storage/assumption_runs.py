"""Read the runs that repeat a what-if under other assumptions."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path

import pandas as pd

from analysis.estimation.estimates import Floats
from analysis.estimation.over_assumptions import OverAssumptions, by_influence, varies
from analysis.estimation.residuals import ENDING, RESIDUAL_COLUMNS, adjusted_survival
from analysis.storage.stored_tables import first_failure
from environment.errors import RunFailed, notice
from experiments.designs.assumption_studies import Stages, set_count, tried_ranges, unmet_need
from experiments.designs.sampling import Span
from experiments.designs.study import Study, stored_study
from experiments.storage.integrity import inspect_folder, is_inner_folder
from experiments.storage.layout import END_FOLDERS, SET_FOLDERS
from experiments.storage.store import load
from experiments.uncertainty.parameter_sets import BLOCK

COLUMNS = ("point", "replication", "status", ENDING, *RESIDUAL_COLUMNS)


def paired_effects(folder: Path, stages: Sequence[str]) -> Floats:
    """Return survival after a change minus before it, with a row for each design point and a column for each run."""
    before, after = (_survival(folder / stage) for stage in stages)
    return after - before


def _survival(folder: Path) -> Floats:
    runs = load(folder, COLUMNS).sort_values(["point", "replication"])
    if failed := int((runs["status"] != "done").sum()):
        raise RunFailed(f"{failed} runs with other assumptions failed. {first_failure(folder)}")
    return adjusted_survival(runs).reshape(runs["point"].nunique(), -1)


def leading_ranges(sets: Study, set_effects: Floats) -> dict[str, Span]:
    """Return the ranges that a study of sets draws, in the order of their apparent influence on the effect."""
    assert sets.sample
    ranges = sets.sample.keys
    points = pd.DataFrame(sets.sampled_points(), columns=list(ranges))
    return {key: ranges[key] for key in by_influence(points, set_effects)}


def read_assumptions(folder: Path, set_effects: Floats, has_ends: bool) -> OverAssumptions:
    """Return the effect over the assumptions, given the folder of a what-if and the effects in its sets."""
    sample = stored_study(folder / SET_FOLDERS[0]).sample
    assert sample
    if not has_ends:
        return OverAssumptions(len(sample.keys), set_effects, end_effects={}, ranges={})
    ranges = tried_ranges(stored_study(folder / END_FOLDERS[0]))
    block_means = paired_effects(folder, END_FOLDERS).reshape(len(ranges), 2, -1, BLOCK).mean(axis=3)
    end_effects = dict(zip(ranges, block_means, strict=True))
    return OverAssumptions(len(sample.keys), set_effects, end_effects, ranges)


def stored_assumptions(folder: Path, what_if: Stages) -> OverAssumptions | None:
    """Return the effect over the assumptions if the folder of a what-if has it for its present studies."""
    if not is_inner_folder(folder / SET_FOLDERS[0]):
        return None
    if need := unmet_need(what_if):
        notice(
            f"the runs with other assumptions in {folder} are left out: they need a comparison with {need}"
        )
        return None
    if _are_complete(folder, SET_FOLDERS):
        set_effects = paired_effects(folder, SET_FOLDERS)
        has_ends = _are_complete(folder, END_FOLDERS)
        if len(set_effects) == set_count(what_if.before.runs) and has_ends == varies(set_effects):
            return read_assumptions(folder, set_effects, has_ends)
    notice(
        f"the runs with other assumptions in {folder} are unfinished, damaged or outdated, so they are left out; "
        "repeat the what-if with --assumptions --resume"
    )
    return None


def _are_complete(folder: Path, stages: Sequence[str]) -> bool:
    return all(
        is_inner_folder(folder / stage) and inspect_folder(folder / stage).complete for stage in stages
    )
