"""Print the further tables of a sampled study."""

from __future__ import annotations

import math
from collections.abc import Mapping
from dataclasses import replace
from typing import TYPE_CHECKING, Any

from analysis.results.sections.effect_sections import parts_section
from analysis.results.sections.printed_details import detail_tables, harm_tables
from analysis.sensitivity.over_draws import MOSTLY_NOISE

if TYPE_CHECKING:
    from analysis.results.sampled_results import SampledResults


def band_line(row: Mapping[Any, Any]) -> str:
    """Return a sentence on how the effect varies between sampled parameter sets, from a row of over-sample.csv."""
    at = f"{row['parameter']} {row['value']}: " if row["value"] != "" else ""
    if row["spread"] == 0 and math.isnan(row["noise_share"]):
        return (
            f"{at}nothing varies between the draws: the effect is {row['band_median']:.2f} at each of them."
        )
    if math.isnan(row["noise_share"]):
        return f"{at}too few runs are complete to show how effects differ between the draws."
    band = f"{row['band_low']:.2f} to {row['band_high']:.2f} (median {row['band_median']:.2f})"
    noise = (
        f"{row['noise_share']:.0%} of the variance of their estimates is Monte Carlo error, which was removed"
    )
    if row["noise_share"] >= MOSTLY_NOISE:
        return f"{at}how effects differ between draws is unknown: {noise}. More runs would show it."
    return f"{at}95% of the draws have effects within {band}, a conservative range; {noise}."


def print_sampled(results: SampledResults) -> None:
    """Print every table of a sampled study."""
    texts = [*harm_tables(results.uncertainty)] if results.uncertainty else []
    for text in (*texts, *(detail_tables(results.pooled.facts) if results.pooled else ())):
        print(text, "", sep="\n")
    concluded = results.concluded
    study = concluded.study
    print(study.title, "", "\n".join(concluded.lines), sep="\n")
    section = parts_section(concluded.table, study.outcomes[0])
    print(replace(section, title="Effect over all draws, which count as clusters").text(), end="\n\n")
    for row in concluded.over.to_dict("records"):
        print(band_line(row))
    print("", f"Seed {study.seed}, {study.runs} paired runs per point.", sep="\n")
