"""A sweep over sampled points: what drives the effect, where it fails, and how it differs between draws."""

from __future__ import annotations

import json
import math
from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import TYPE_CHECKING, Any

import pandas as pd

from analysis.documents.printed_answer import Summary
from analysis.documents.printed_sweep import effect_table
from analysis.documents.tables import csv_text, json_rows, with_cells
from analysis.effects.deterrence import effect_file
from analysis.effects.study_tables import guess_table
from analysis.figures.sweep import marks_of
from analysis.results_folder import run_columns
from analysis.sensitivity.drivers import (
    draw_drivers,
    draw_screening,
    interactions_table,
    main_quantity,
    ranks_text,
    sensitivities,
    sensitivity_table,
)
from analysis.sensitivity.outputs import WAR, outputs
from analysis.sensitivity.over_draws import MOSTLY_NOISE, band_rows, draw_over_sample, pooled_rows
from analysis.sensitivity.regions import (
    LEVEL,
    chance_sentence,
    region_sentence,
    regions,
    regions_table,
    reversal_lines,
    reversals,
    reversals_table,
)
from commands.sweep_results import first_failure, store_table, stored_runs
from experiments.folder import store_file
from experiments.plan import read_points
from experiments.study import Study, stored_study

if TYPE_CHECKING:
    from analysis.sensitivity.outputs import Outputs
    from commands.sweep_likely import Guesser
    from experiments.sampling import Sample


@dataclass(frozen=True)
class Concluded:
    """The results of a sampled study: its effect rows, those over the sample, failed runs, and lines to print."""

    study: Study
    table: pd.DataFrame
    over: pd.DataFrame
    failed: int
    lines: list[str]


def conclude_sampled(folder: Path) -> Concluded:
    """Write the tables and figures of a sampled study from its stored runs.

    effect.csv and over-sample.csv always (the effect over all draws, one row a grid value); sensitivity.csv and, for
    pairs, interactions.csv of Sobol and Morris; regions.csv and reversals.csv of a hypercube.
    """
    study = stored_study(folder)
    assert study.sample is not None
    runs, failed = stored_runs(folder, run_columns(study))
    points, grid, keys = pd.DataFrame(read_points(folder)), study.grid(), list(study.parameters)
    drawn = [key for key in study.varied() if key not in keys]
    results = outputs(runs, points, grid, drawn, study.outcomes[0])
    table = pooled_rows(runs, points, len(grid), keys, study.outcomes, study.runs)
    over = band_rows(results, table, study.outcomes[0])
    store_table(folder, "effect.csv", effect_file(table), study)
    store_table(folder, "over-sample.csv", over, study)
    caption = _caption(study, study.sample)
    _draw(folder, draw_over_sample(over, results, caption, study.figure.x_label, marks_of(study)))
    lines: list[str] = []
    if study.sample.method in ("sobol", "morris"):
        lines = _drivers(folder, study.sample, results, caption)
    elif study.sample.method == "latin-hypercube":
        lines = _regions(folder, results)
    return Concluded(study, with_cells(table), with_cells(over), failed, lines)


def _write(folder: Path, name: str, table: pd.DataFrame) -> None:
    store_file(folder, name, csv_text(table).encode())


def _draw(folder: Path, figures: Mapping[str, bytes]) -> None:
    for name, data in figures.items():
        store_file(folder, f"figures/{name}", data)


def _caption(study: Study, sample: Sample) -> str:
    size = (
        f"{sample.points():,} points"
        if sample.method != "posterior"
        else f"{sample.size} draws of the posterior"
    )
    return (
        f"{study.title}: {study.question} Outcome: {study.outcomes[0]}; {sample.method} sample of {size}, {study.runs} "
        f"paired replications a point; seed {study.seed}."
    )


def _drivers(folder: Path, sample: Sample, results: list[Outputs], caption: str) -> list[str]:
    """Indices or screening measures: files, figure, and the tables that are printed."""
    known = sensitivities(results, sample)
    if not known:
        return ["Too few rows of the sample are whole to say what drives the effect."]
    table = sensitivity_table(known)
    _write(folder, "sensitivity.csv", table)
    if sample.second_order:
        _write(folder, "interactions.csv", interactions_table(known))
    _draw(folder, (draw_drivers if sample.method == "sobol" else draw_screening)(known, caption))
    shown = (main_quantity(table), WAR)
    return [text for each in known if each.quantity in shown for text in (ranks_text(each), "")]


def _regions(folder: Path, results: list[Outputs]) -> list[str]:
    """Where deterrence fails, where war is likelier, where better is worse."""
    steps = reversals(results)
    if not steps:  # of a grid the steps are tested, not each of its values
        known = [each for outputs in results for each in regions(outputs)]
        _write(folder, "regions.csv", regions_table(known))
        return [*map(region_sentence, known), *map(chance_sentence, results), ""]
    _write(folder, "reversals.csv", reversals_table(steps))
    tests = sum(not math.isnan(p) for each in steps for p in (each.p, each.worst_p))
    lines = [
        "Does more of it ever make things worse? (Two one-sided tests a step, over all points and in the worst part;",
        f"Holm's correction over all {tests} of them, {LEVEL:.1%} together. Intervals are of each alone.)",
        *(line for each in steps for line in reversal_lines(each)),
    ]
    if not any(each.weakens for each in steps):
        lines.append(
            "Nowhere: neither over all points nor in a part of the space that the held-out half confirms."
        )
    return [*lines, ""]


def band_line(row: Mapping[Any, Any]) -> str:
    """How effects differ between the draws at one grid value, in a sentence: a row of over-sample.csv."""
    at = f"{row['parameter']} {row['value']}: " if row["value"] != "" else ""
    if row["band_low"] == row["band_high"] and math.isnan(row["noise_share"]):
        return (
            f"{at}nothing varies between the draws: the effect is {row['band_median']:.2f} at each of them."
        )
    if math.isnan(row["noise_share"]):
        return f"{at}too few runs are complete to show how effects differ between the draws."
    band = f"{row['band_low']:.2f} to {row['band_high']:.2f} (median {row['band_median']:.2f})"
    noise = f"{row['noise_share']:.0%} of the variance of their estimates is Monte-Carlo error and taken out"
    if row["noise_share"] >= MOSTLY_NOISE:
        return f"{at}how effects differ between draws is unknown: {noise}. More runs would show it."
    return f"{at}95% of the draws have effects within {band}, ends on the safe side; {noise}."


def print_sampled(
    concluded: Concluded, folder: Path, form: str, guesser: Guesser | None = None, everything: bool = False
) -> None:
    """Print what a sampled study gave, as text or as JSON.

    Parameters
    ----------
    guesser
        Of a study that ``--posterior`` crossed with draws: its answer is printed as that of any sweep, and the effects
        of the stored runs only with `everything`.
    """
    study, table = concluded.study, concluded.table
    if guesser:
        guesser.guess_all()
    if form == "json":
        head = {"study": study.name, "folder": str(folder), "seed": study.seed, "runs": study.runs}
        results = {"failed": concluded.failed, "told": concluded.lines, "rows": json_rows(concluded.over)}
        guessed = {"likely": json_rows(guess_table(guesser.gains)), **guesser.asked_json()} if guesser else {}
        print(json.dumps(head | results | guessed, indent=2))
        return
    if concluded.failed:
        print(first_failure(folder), "", sep="\n")
    if guesser and guesser.gains:
        guesser.answer(Summary(guesser.study, gains=guesser.gains))
        if not everything:
            print(f"Effects over {study.sample and study.sample.size} draws (--all prints them): {folder}")
            return
    print(study.title, study.question, "", sep="\n")
    print("\n".join(concluded.lines))
    print("Over all draws (intervals count draws as clusters):", "", effect_table(table), "", sep="\n")
    for row in concluded.over.to_dict("records"):
        print(band_line(row))
    print("", f"Seed {study.seed}, {study.runs} pairs a point.", f"Results folder: {folder}", sep="\n")
