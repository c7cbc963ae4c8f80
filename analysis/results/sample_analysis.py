"""Analyse a sampled study: what drives the effect, where it fails, and how it varies."""

from __future__ import annotations

import math
from collections.abc import Sequence
from dataclasses import dataclass, field
from typing import TYPE_CHECKING, NamedTuple

import pandas as pd

from analysis.estimation.chosen_quantity import chosen_quantity
from analysis.estimation.deterrence import effect_file
from analysis.estimation.point_columns import with_cells, with_parameters
from analysis.results.quantity_results import QuantityResults
from analysis.results.sensitivity_results import INDICES, SensitivityResults
from analysis.results.study_results import Results
from analysis.sensitivity.drivers import (
    interactions_table,
    main_quantity,
    ranks_text,
    sensitivities,
    sensitivity_table,
)
from analysis.sensitivity.outputs import WAR, outputs
from analysis.sensitivity.over_draws import band_rows, pooled_rows
from analysis.sensitivity.regions import chance_sentence, region_sentence, regions, regions_table
from analysis.sensitivity.reversals import LEVEL, reversal_lines, reversals, reversals_table
from analysis.storage.results_folder import ResultsFolder, run_columns
from analysis.storage.stored_tables import stored_runs
from analysis.wording.labels import total_warning
from environment.errors import BadInput, notice
from experiments.designs.sampling import ASSUMPTIONS, OVER_SETS
from experiments.designs.study import Study

if TYPE_CHECKING:
    from analysis.sensitivity.outputs import Outputs
    from experiments.designs.sampling import Sample


@dataclass(frozen=True)
class Concluded:
    """A sampled study's pooled effects (`table`), their spread (`over`), its count of failed runs and its text."""

    study: Study
    table: pd.DataFrame
    over: pd.DataFrame
    failed: int
    lines: list[str]
    quantity_answer: SensitivityResults | QuantityResults | None = None
    """The answer about the quantity that the study names, unless its points are complete parameter sets."""
    tables: dict[str, pd.DataFrame] = field(default_factory=dict)
    """The tables of the analyses, by name."""


class _Analysis(NamedTuple):
    """The text to print, and the tables by name."""

    lines: list[str]
    tables: dict[str, pd.DataFrame]


def analyse_sample(stored: ResultsFolder) -> Concluded:
    """Analyse the stored runs of a sampled study.

    Every study gets the tables ``effect`` and ``over-sample``, with the pooled effect at each grid value. Sobol' and
    Morris designs add ``sensitivity`` and, with second-order indices, ``interactions``. A Latin hypercube adds
    ``regions`` or ``reversals``.
    """
    study = stored.study
    assert study.sample is not None
    points, grid, keys = stored.points()[["row", "moved"]], study.grid(), list(study.parameters)
    drawn = [key for key in study.varied() if key not in keys]
    # There can be hundreds, and these two analyses do not use their values.
    unread = {*drawn} if study.sample.method in (ASSUMPTIONS, "morris") else set()
    drawn = [key for key in drawn if key not in unread]
    runs, failed = stored_runs(stored, [name for name in run_columns(study) if name not in unread])
    failed += stored.failed_baselines
    results = outputs(runs, points, grid, drawn, study.outcomes[0])
    table = pooled_rows(runs, points, len(grid), keys, study.outcomes, study.runs)
    over = band_rows(results, table, study.outcomes[0])
    lines, tables = _by_method(study.sample, results)
    lines += filter(None, [total_warning(study.outcomes[0])])
    tables["effect"] = with_parameters(effect_file(table), study)
    tables["over-sample"] = with_parameters(over, study)
    return Concluded(
        study, with_cells(table), with_cells(over), failed, lines, _quantity_answer(stored), tables
    )


def sampled_answer(
    stored: ResultsFolder, quantity: str | Sequence[str], baseline: str = ""
) -> SensitivityResults | QuantityResults:
    """Return a quantity's sensitivity for a Sobol' or Morris study, and its level over any other sample."""
    assert stored.study.sample is not None
    if stored.study.sample.method in INDICES:
        if not isinstance(quantity, str):
            raise BadInput("quantity", quantity, "one name at a time for a Sobol' or Morris design")
        return SensitivityResults(stored, quantity, baseline)
    return Results.from_sample(stored).about(quantity, baseline)


def _quantity_answer(stored: ResultsFolder) -> SensitivityResults | QuantityResults | None:
    """Return the answer about the quantity that a study names, unless its points are complete parameter sets."""
    assert stored.study.sample is not None
    quantity = chosen_quantity(stored.study)
    if not quantity or stored.study.sample.method in OVER_SETS:
        return None
    try:
        return sampled_answer(stored, quantity, stored.study.baseline)
    except BadInput as fault:  # the runs and their usual answer are still of use
        notice(str(fault))
        return None


def _by_method(sample: Sample, results: list[Outputs]) -> _Analysis:
    """Return the analysis that belongs to a sampling method. It is empty for complete parameter sets."""
    if sample.method in INDICES:
        return _drivers(sample, results)
    return _regions(results) if sample.method == "latin-hypercube" else _Analysis([], {})


def _drivers(sample: Sample, results: list[Outputs]) -> _Analysis:
    """Rank the parameters of a Sobol' or Morris design."""
    known = sensitivities(results, sample)
    if not known:
        return _Analysis(["Too few rows of the sample are complete to estimate what drives the effect."], {})
    tables = {"sensitivity": sensitivity_table(known)}
    if sample.second_order:
        tables["interactions"] = interactions_table(known)
    shown = (main_quantity(tables["sensitivity"]), WAR)
    lines = [text for each in known if each.quantity in shown for text in (ranks_text(each), "")]
    return _Analysis(lines, tables)


def _regions(results: list[Outputs]) -> _Analysis:
    """Find the parameter regions where deterrence fails or an improvement backfires."""
    steps = reversals(results)
    if not steps:  # with a numeric grid, the steps between its values are tested instead
        known = [each for outputs in results for each in regions(outputs)]
        lines = [*map(region_sentence, known), *map(chance_sentence, results), ""]
        return _Analysis(lines, {"regions": regions_table(known)})
    tests = sum(not math.isnan(p) for each in steps for p in (each.p, each.worst_p))
    lines = [
        "Does raising a parameter ever increase violence? Each step is tested over all points and in the worst region.",
        f"Holm's correction over all {tests} one-sided tests keeps their joint level at {LEVEL:.1%}. "
        "Intervals are not corrected.",
        *(line for each in steps for line in reversal_lines(each)),
    ]
    if not any(each.weakens for each in steps):
        lines.append("No significant increase was found, either over all points or in any region.")
    return _Analysis([*lines, ""], {"reversals": reversals_table(steps)})
