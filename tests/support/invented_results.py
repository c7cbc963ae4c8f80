"""Cheap results for the tests of answers, most of them with invented runs."""

from functools import partial

import numpy as np
import pandas as pd

from analysis.answers.cases import Cases
from analysis.charts.case_rows import Case
from analysis.estimation.arms import Arm
from analysis.estimation.estimate_table import OWN, UKRAINE_ALONE
from analysis.estimation.quantities import ONE_YEAR_SURVIVAL
from analysis.estimation.range_effects import range_effects
from analysis.results.study_results import Results
from ceasefire.api.in_memory import results_in_memory
from ceasefire.api.studies import Study
from experiments.designs.study import parse_study
from experiments.designs.study_model import Target
from experiments.settings.ranges import END_SCORE, draw_scores
from experiments.uncertainty.parameter_sets import range_draw, set_index

RANGED_KEYS = ["reliability", "verification.delay_hours"]


def invented(design, *cases, failed=(), runs=4000):
    """Return results in which each case gives the runs that it saves, the runs that it loses and its hazard of war."""
    study = parse_study({**design, "seed": 1, "fixed_parameters": True}, "test")
    number, frames = np.arange(runs), []
    for point, (row, (saved, lost, hazard)) in enumerate(zip(study.grid(), cases, strict=True)):
        lasts = (lost <= number) & (number < runs // 2 + saved)
        columns = {
            "framework": "multi-tier",
            **row,
            "point": point,
            "arm": "full",
            "baseline": 0,
            "replication": number,
            "status": "failed" if point in failed else "done",
            "ending": np.where(lasts, "survived", "collapse"),
            "days_survived": np.where(lasts, 365.0, 100.0),
            "war_risk": hazard * np.where(lasts, 1.0, 100 / 365) * (1 + 0.5 * (-1) ** number),
        }
        frames.append(pd.DataFrame(columns))
    return Results.from_runs(study, pd.concat([frames[0].assign(arm="observe-only", status="done"), *frames]))


def ranked(order: str, cases: dict[str, tuple[int, int, float]], runs: int = 400) -> Results:
    """Return invented results. A case gives the runs that it saves, the runs that it loses and its yearly cost."""
    cases = {"as agreed": (0, 0, 30.0), **cases}
    named = {"option": {label: {"reliability": k / 100} for k, label in enumerate(cases)}}
    study = parse_study({"named": named, "figure": {"ranking": order}, "seed": 1}, "test")
    number, frames = np.arange(runs), []
    for point, (label, (saved, lost, cost)) in enumerate(cases.items()):
        lasts = (lost <= number) & (number < runs // 2 + saved)
        days = np.where(lasts, 365.0, 100.0)
        columns = {
            "point": point, "option": label, "arm": "full", "framework": "multi-tier", "baseline": 0,
            "replication": number, "status": "done", "ending": np.where(lasts, "survived", "collapse"),
            "days_survived": days, "war_risk": 0.01, "responder_cost": cost * days / 365 + (-1) ** number,
        }  # fmt: skip
        frames.append(pd.DataFrame(columns))
    return Results.from_runs(study, pd.concat([frames[0].assign(arm="observe-only"), *frames]))


def exact_sweep(*chances, runs=10_000):
    """Return a 30-day sweep of reliability whose runs all last, each with the given chance of doing so."""

    def arm(name, point, chance):
        residual = 1 - chance + np.resize([1e-9, -1e-9], runs)
        return pd.DataFrame({
            "framework": "multi-tier", "arm": name, "point": point, "baseline": 0, "replication": np.arange(runs),
            "status": "done", "ending": "survived", "days_survived": 30.0, "held_residual": residual,
            "year_residual": residual, "violence_residual": 0.0, "days_residual": 0.0, "attacks_residual": 0.0,
            "violence": 1.0, "war_risk": 0.0,
        })  # fmt: skip

    values = np.linspace(0, 1, len(chances)).tolist()
    arms = [arm("full", k, chance).assign(reliability=values[k]) for k, chance in enumerate(chances)]
    study = parse_study({"parameters": {"reliability": values}, "seed": 1, "days": 30}, "test")
    return Results.from_runs(study, pd.concat([arm("observe-only", np.nan, 0.9), *arms], ignore_index=True))


def planted(own, shared, seed=1, runs=2000, **options):
    """Estimate known changes in survival. That of the second range also applies to Ukraine alone."""
    random, draws = np.random.default_rng(seed), [*map(range_draw, range(runs))]
    first, second = (np.array(draw_scores(key, seed))[draws] / (2 * END_SCORE) for key in RANGED_KEYS)
    alone = 0.5 + shared * second + random.normal(0, 0.2, runs)
    survival = {OWN: alone + 0.1 + own * first + random.normal(0, 0.05, runs), UKRAINE_ALONE: alone}
    frame = pd.DataFrame({"replication": range(runs), "ending": "survived", "days_survived": 365.0})
    frame["parameter_set"] = [set_index(seed, k) for k in range(runs)]
    arms = {name: Arm(frame.assign(year_residual=1 - values)) for name, values in survival.items()}
    return range_effects(arms, ONE_YEAR_SURVIVAL, RANGED_KEYS, RANGED_KEYS[1:], seed, **options)


def with_target(results, **target):
    """Return the runs of a sweep as the search for a threshold."""
    study = results.study.model_copy(update={"target": Target(**target)})
    return Results.from_runs(study, results.core_runs, results.without_partners)


def simulated(runs=40, days=60, fixed_parameters=True, **fields):
    """Simulate a small study, by default at fixed parameters: preparing a parameter set costs more than its runs."""
    return results_in_memory(Study(runs=runs, days=days, fixed_parameters=fixed_parameters, **fields))


def ranking_of(results):
    """Return the design points of a comparison, ranked by survival."""
    facts, table = results.facts, results.table
    cases = {
        point: Case(
            facts.subject(point), table.row(table.survival, point), war_risk=table.get(facts.risk_key, point)
        )
        for point in table.points
    }
    return Cases(cases, partial(table.between, table.survival), partial(table.between, facts.risk_key))
