"""Pool the runs of a sampled study, so that each sampled point counts as a parameter set of one design point."""

from __future__ import annotations

import pandas as pd

from analysis.estimation.arms import BLOCK_COLUMN
from analysis.storage.results_folder import ResultsFolder, run_columns
from experiments.designs.design import OBSERVE_ONLY
from experiments.designs.study import Study
from experiments.uncertainty.parameter_sets import COLUMN as PARAMETER_SET


def pool_sample(stored: ResultsFolder, *more: str) -> tuple[Study, pd.DataFrame, pd.DataFrame | None]:
    """Return the study's grid without its sample, the runs of that grid, and the runs of Ukraine alone.

    The runs have the columns of `run_columns` and `more`.
    """
    grid = stored.study.model_copy(update={"sample": None, "violators": ()})
    size, runs = grid.grid_size(), stored.load(run_columns(grid, *more))
    own = runs[runs["arm"] != OBSERVE_ONLY].assign(point=lambda rows: rows["point"] % size)
    used = {point: tuple(sorted({*rows})) for point, rows in own.groupby("point")["baseline"]}
    numbers = {baselines: number for number, baselines in enumerate(dict.fromkeys(used.values()))}
    controls = runs[runs["arm"] == OBSERVE_ONLY]
    parts = [controls[controls["baseline"].isin(each)].assign(baseline=k) for each, k in numbers.items()]
    parts.append(
        own.assign(baseline=own["point"].map({point: numbers[each] for point, each in used.items()}))
    )
    ukraine_alone = stored.without_partners(*more)
    if ukraine_alone is not None:
        ukraine_alone["points"] = ukraine_alone["points"].map(
            lambda text: " ".join(str(int(k) % size) for k in text.split())
        )
        ukraine_alone = _by_draw(ukraine_alone, grid.runs)
    return grid, _by_draw(pd.concat(parts, ignore_index=True), grid.runs), ukraine_alone


def _by_draw(runs: pd.DataFrame, each: int) -> pd.DataFrame:
    draw = runs["replication"] // each
    return runs.assign(**{PARAMETER_SET: draw, BLOCK_COLUMN: draw})
