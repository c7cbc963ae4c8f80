"""Run any design on a toy engine whose effects are known, without a results folder."""

from __future__ import annotations

import numpy as np
import pandas as pd

from analysis.estimation.quantities import QUANTITIES, columns_needed
from analysis.results.study_results import Results
from experiments.designs.study import parse_study
from experiments.versioning.identity import SEMANTICS


def toy_results(design, mean, runs=48, seed=0, noise=0.5, calibrated=False, survival=1.0, own=()):
    """Return results in which every count has the expectation ``mean(values of the design point)``.

    The baselines have 20 (monitoring only) and 15 (Ukraine alone). All cases share noise with a standard deviation of
    2, and each adds its own `noise`. A mean of 0 gives counts of exactly 0, and None makes the point fail.
    """
    study = parse_study({"seed": 1, "runs": runs, "fixed_parameters": not calibrated} | design, "test")
    rng, names = np.random.default_rng(seed), [*columns_needed(QUANTITIES), *own]
    shared = rng.normal(0, 2, (len(names), runs))

    def case(arm, point, expected, values):
        counts = (expected + shared + rng.normal(0, noise, shared.shape)) if expected else 0 * shared
        lasts = rng.random(runs) < survival
        columns = dict(zip(names, counts, strict=True)) | {
            "framework": "multi-tier",
            **values,
            "arm": arm,
            "point": point,
            "baseline": 0,
            "replication": np.arange(runs),
            "status": "failed" if expected is None else "done",
            "ending": np.where(lasts, "survived", "collapse"),
            "days_survived": np.where(lasts, study.days or 365.0, 100.0),
            "war_risk": counts[0] / 2000 * (arm == "full"),
            "prefers_war": np.arange(runs) % 2,
        }
        return pd.DataFrame(columns | ({"parameter_set": np.arange(runs) // 4} if calibrated else {}))

    grid = study.grid()
    cases = [case("full", point, mean(values), values) for point, values in enumerate(grid)]
    alone = case("ukraine-acts", 0, 15, {}).assign(points=" ".join(map(str, range(len(grid)))))
    table = pd.concat([case("observe-only", np.nan, 20, grid[0]), *cases], ignore_index=True)
    return Results.from_runs(study, table, alone, provenance={"own_outcomes": own} if own else None)


def with_outcomes(design, outcomes, runs=400, seed=0):
    """Return results in which ``outcomes(values)`` gives each case's survival, major attacks and violence."""
    study = parse_study({"seed": 1, "runs": runs, "fixed_parameters": True} | design, "test")
    generator, days = np.random.default_rng(seed), study.days or 365.0
    shared = generator.random(runs)

    def case(arm, point, values, survival, attacks, violence):
        lasts = np.where(generator.random(runs) < 0.9, shared, generator.random(runs)) < survival
        in_force = np.where(lasts, days, days / 2)
        columns = dict.fromkeys(columns_needed(QUANTITIES), in_force / days) | {
            "framework": "multi-tier", **values, "arm": arm, "point": point, "baseline": 0, "status": "done",
            "replication": np.arange(runs), "ending": np.where(lasts, "survived", "collapse"),
            "days_survived": in_force,
            "violations_5": generator.poisson(attacks * in_force / 365), "war_risk": 0.004 * (arm == "full"),
            "violence_before": violence * in_force * generator.uniform(0.9, 1.1, runs),
        }  # fmt: skip
        return pd.DataFrame(columns)

    grid = study.grid()
    cases = [case("full", point, values, *outcomes(values)) for point, values in enumerate(grid)]
    alone = case("ukraine-acts", 0, {}, 0.55, 2, 0.05).assign(points=" ".join(map(str, range(len(grid)))))
    table = pd.concat([case("observe-only", np.nan, grid[0], 0.45, 2.5, 0.05), *cases], ignore_index=True)
    return Results.from_runs(study, table, alone, provenance={"versions": {}, "semantics": SEMANTICS})
