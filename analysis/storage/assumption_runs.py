"""Read the runs that repeat a what-if under other assumptions."""

from __future__ import annotations

from collections.abc import Sequence
from contextlib import suppress
from functools import partial
from pathlib import Path
from typing import NamedTuple

import numpy as np
import pandas as pd

from analysis.estimation.chosen_quantity import chosen_quantity
from analysis.estimation.contributions import contributions
from analysis.estimation.estimate_table import EstimateTable, NotRecorded
from analysis.estimation.estimates import Floats
from analysis.estimation.over_assumptions import OverAssumptions, by_influence, varies
from analysis.estimation.verdicts import SmallAmount
from analysis.estimation.vocabulary import Measure
from analysis.storage.results_folder import ResultsFolder, open_unchecked, run_columns, tiers_of_partners
from analysis.storage.stored_tables import first_failure
from environment.errors import RunFailed, notice
from experiments.designs.assumption_studies import Stages, set_count, tried_ranges, unmet_need
from experiments.designs.sampling import Span
from experiments.designs.study import Study, stored_study
from experiments.designs.study_model import NO_BASELINE
from experiments.settings.plain_names import DAYS
from experiments.storage.integrity import inspect_folder, is_inner_folder
from experiments.storage.layout import END_FOLDERS, SET_FOLDERS
from experiments.uncertainty.parameter_sets import BLOCK

FEWEST_SETS = 10
"""The sets with a defined quantity that an answer about them needs."""


class VariedQuantity(NamedTuple):
    """The quantity of a what-if, the size below which its change is `small`, and the user's `own_outcomes`."""

    measure: Measure
    small: SmallAmount
    own_outcomes: Sequence[str]

    @classmethod
    def of(cls, study: Study, before: EstimateTable) -> VariedQuantity:
        """Return the quantity that a comparison is about; raise `BadInput` if its runs do not have it."""
        measure = Measure.of(before, chosen_quantity(study) or "survival", study.baseline)
        level = before.get(measure.quantity.key, point=0).value
        return cls(measure, measure.small_amount(level), before.own_outcomes)


def paired_effects(folder: Path, stages: Sequence[str], quantity: VariedQuantity) -> Floats:
    """Return a quantity after a change minus before it, with a row for each design point and a column for each run."""
    before, after = (_amounts(folder / stage, quantity) for stage in stages)
    return after - before


def _amounts(folder: Path, quantity: VariedQuantity) -> Floats:
    stored = open_unchecked(folder)
    if stored.failed:
        raise RunFailed(f"{stored.failed} runs with other assumptions failed. {first_failure(folder)}")
    table = step_table(stored, [quantity.measure], quantity.own_outcomes)
    return np.array([contributions(quantity.measure, table, point) for point in sorted(table.points)])


def step_table(
    stored: ResultsFolder, measures: Sequence[Measure], own_outcomes: Sequence[str]
) -> EstimateTable:
    """Return the estimates of some quantities from a sweep that is only a step, and has no answer of its own."""
    needed = [column for measure in measures for column in measure.quantity.columns]
    varied = {*stored.study.varied()} - {"framework"}  # hundreds in a sampled study
    columns = [name for name in run_columns(stored.study, *needed) if name not in varied]
    return EstimateTable(
        stored.load(columns, categories=True),
        parameters=[],
        without_partners=stored.without_partners(*needed),
        horizon=stored.provenance["first_scenario"]["parameters"][DAYS],
        partner_tiers=partial(tiers_of_partners, stored.study, stored.provenance),
        own_outcomes=own_outcomes,
    )


def leading_ranges(sets: Study, set_effects: Floats) -> dict[str, Span]:
    """Return the ranges that a study of sets draws, in the order of their apparent influence on the effect."""
    assert sets.sample
    ranges = sets.sample.keys
    points = pd.DataFrame(sets.sampled_points(), columns=list(ranges))
    return {key: ranges[key] for key in by_influence(points, set_effects)}


def read_assumptions(
    folder: Path, quantity: VariedQuantity, set_effects: Floats, has_ends: bool
) -> OverAssumptions | None:
    """Return the effect over the assumptions, given the folder of a what-if and the effects in its sets.

    Return None, and say why, if the quantity has a value in too few sets.
    """
    sample, measure = stored_study(folder / SET_FOLDERS[0]).sample, quantity.measure
    assert sample
    defined_effects = set_effects[np.isfinite(set_effects).all(axis=1)]
    if len(defined_effects) < FEWEST_SETS:
        notice(f"the runs with other assumptions are left out: {measure.name} has a value in too few sets")
        return None
    ranges, end_effects = {}, {}
    if has_ends:
        ranges = tried_ranges(stored_study(folder / END_FOLDERS[0]))
        by_run = paired_effects(folder, END_FOLDERS, quantity)
        block_means = by_run.reshape(len(ranges), 2, -1, BLOCK).mean(axis=3)
        end_effects = {key: x for key, x in zip(ranges, block_means, strict=True) if np.isfinite(x).all()}
    return OverAssumptions(
        len(sample.keys),
        defined_effects,
        end_effects,
        ranges,
        small=quantity.small,
        event=measure.quantity.most,
        gain_sign=-1 if measure.better == "lower" else 1,
        undefined_sets=len(set_effects) - len(defined_effects),
    )


def stored_assumptions(folder: Path, what_if: Stages, before: EstimateTable) -> OverAssumptions | None:
    """Return the effect over the assumptions if the folder of a what-if has it for its present studies.

    `before` has the estimates of the unchanged comparison.
    """
    if not is_inner_folder(folder / SET_FOLDERS[0]):
        return None
    if need := unmet_need(what_if):
        notice(
            f"the runs with other assumptions in {folder} are left out: they need a comparison with {need}"
        )
        return None
    with suppress(NotRecorded):  # the sets were run for another quantity
        quantity = VariedQuantity.of(what_if.before, before)
        if _are_complete(folder, SET_FOLDERS) and _have_baselines(folder, quantity.measure):
            set_effects = paired_effects(folder, SET_FOLDERS, quantity)
            has_ends = varies(set_effects)
            has_all_sets = len(set_effects) == set_count(what_if.before.runs)
            if has_all_sets and (not has_ends or _are_complete(folder, END_FOLDERS)):
                return read_assumptions(folder, quantity, set_effects, has_ends)
    notice(
        f"the runs with other assumptions in {folder} are unfinished, damaged or outdated, so they are left out; "
        "repeat the what-if with --assumptions --resume"
    )
    return None


def _have_baselines(folder: Path, measure: Measure) -> bool:
    """Return whether the sets were run with any baselines that a quantity needs."""
    return not measure.needs_baselines or stored_study(folder / SET_FOLDERS[0]).comparison != NO_BASELINE


def _are_complete(folder: Path, stages: Sequence[str]) -> bool:
    return all(
        is_inner_folder(folder / stage) and inspect_folder(folder / stage).complete for stage in stages
    )
