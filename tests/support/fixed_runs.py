"""Invented runs that never change, so that a change in their estimates is a change in an estimator.

Every column has its own stream of `RandomState`, which NumPy has frozen. A new column therefore moves no other.
"""

from zlib import crc32

import numpy as np
import pandas as pd

from analysis.results.study_results import Results
from environment.log import HOUR_MS, Event, Row
from experiments.designs.study import parse_study

MODEL_VERSION = 12
"""An error depends on the order of the parameter sets, which belongs to a model version."""
SETS, BLOCK = 500, 4
RELIABILITIES = [0.2, 0.5, 0.8]
YEARLY_COUNTS = {
    "violations_1": 20, "violations_2": 9, "violations_3": 6, "violations_4": 3, "violations_5": 1.5,
    "violations_retaliation": 4, "commitments_called": 12, "verified": 15, "dismissed": 5, "tiers_called": 14,
    "choices_decline": 6, "choices_support": 9, "choices_force": 3, "us_decline": 1, "us_support": 2, "us_force": 1,
    "responder_cost": 30, "outage_hours": 50, "ground_km2": 8, "violence_before": 25,
}  # fmt: skip
PARTS_OF_COUNTS = {
    "commitments_kept": "commitments_called", "wrong_attributions": "verified", "attacks_grown": "violations_5",
    "attacks_called_off": "violations_5", "deadlines_met": "tiers_called", "deadlines_missed": "tiers_called",
    "deadlines_late": "deadlines_missed",
}  # fmt: skip


def uniform(name, shape):
    """Return the fixed numbers from 0 to 1 that belong to a name."""
    return np.random.RandomState(crc32(name.encode())).random_sample(shape)


def noise(name, shape):
    return uniform(name, shape) - 0.5


def arm_runs(arm, deterrence, size, days=365.0):
    """Return calibrated runs. All arms share most of their random numbers, and more `deterrence` lowers every count."""
    replications = np.arange(size)
    sets = (37 + replications // BLOCK) % SETS
    hostility = 0.4 + 1.2 * uniform("hostility", SETS)[sets]
    pressure = hostility * (1 - 0.6 * deterrence)

    def own_draws(name):
        return 0.8 * uniform(name, size) + 0.2 * uniform(f"{name} at {deterrence}", size)

    has_ended = own_draws("end") < 0.45 * pressure
    failures = np.select(
        [own_draws("how") < 0.55, own_draws("how") < 0.8], ["collapse", "abrogation"], "direct_war"
    )
    runs = {
        "framework": "multi-tier",
        "arm": arm,
        "baseline": 0,
        "status": "done",
        "replication": replications,
        "parameter_set": sets,
        "ending": np.where(has_ended, failures, "survived"),
        "abrogated_by": np.where(own_draws("side") < 0.7, "Russia", "Ukraine"),
        "days_survived": np.where(has_ended, days * own_draws("day"), days),
        "prefers_war": uniform("preference", size) < 0.3 * hostility,
        "war_risk": 0.04 * deterrence * own_draws("war") ** 3,
    }
    years = runs["days_survived"] / 365
    for name, rate in YEARLY_COUNTS.items():
        runs[name] = np.floor(3 * rate * pressure * years * own_draws(name) ** 2)
    runs["violations_5"] += runs["ending"] == "collapse"
    for part, whole in PARTS_OF_COUNTS.items():
        runs[part] = np.floor(runs[whole] * own_draws(part) + deterrence / 2)
    runs["violence"] = runs["violence_before"] + (days - runs["days_survived"]) * own_draws("war violence")
    runs["held_residual"] = 0.5 * (has_ended.mean() - has_ended) + 0.2 * noise("held", size)
    runs["year_residual"] = runs["held_residual"] * 365 / days
    runs["violence_residual"] = runs["violence"] * noise("violence", size)
    runs["days_residual"] = 40 * noise("days", size)
    runs["attacks_residual"] = 0.5 * noise("attacks", size)
    return pd.DataFrame(runs)


def fixed_sweep(size, days=365.0, edit=lambda runs, deterrence: runs, nested=False):
    """Return a sweep of `RELIABILITIES` with both baselines. `edit` may change the runs of each arm."""

    def edited_runs(arm, deterrence):
        return edit(arm_runs(arm, deterrence, size, days), deterrence)

    frames = [edited_runs("observe-only", 0.0).assign(point=np.nan)]
    shares_of_effect = {"opportunities": 0.5, "reviews": 0.7, "full": 1.0} if nested else {"full": 1.0}
    for point, reliability in enumerate(RELIABILITIES):
        for arm, share in shares_of_effect.items():
            frames.append(edited_runs(arm, share * reliability).assign(point=point, reliability=reliability))
    ukraine_alone = edited_runs("ukraine-acts", 0.1).assign(points="0 1 2", war_risk=0.0)
    study = fixed_study("reliability", RELIABILITIES, runs=size, days=days)
    return Results.from_runs(study, pd.concat(frames, ignore_index=True), ukraine_alone)


def fixed_study(key, values, **fields):
    design = {"parameters": {key: values}, "settings": {"model_version": MODEL_VERSION}, "seed": 1}
    return parse_study(design | fields, "test")


def fixed_log(runs):
    """Return a log with the stored violations of some runs. Each of level 3 or more opens a tier."""
    rows = []
    for run in runs.to_dict("records"):
        levels = np.repeat(range(1, 6), [int(run[f"violations_{level}"]) for level in range(1, 6)])
        draws = uniform(f"log {run['replication']}", (len(levels), 2))
        events = []
        for case, (level, (moment, outcome)) in enumerate(zip(levels, draws, strict=True)):
            time = int(moment * run["days_survived"] * 24 * HOUR_MS)
            events.append(Row(time, Event.VIOLATION_BEGINS, actor=0, sector=0, level=level))
            if level >= 3:
                events.append(Row(time, Event.CASE_OPENED, actor=0, sector=0, level=level, case=case))
                events.append(Row(time, Event.TIER_OPENED, sector=0, level=level, case=case, tier=level - 2))
                result = Event.TIER_DELIVERED if outcome < 0.6 else Event.DEADLINE_MISSED
                events.append(Row(time, result, case=case, tier=level - 2))
        events.sort(key=lambda row: row.time)
        events.append(Row(int(run["days_survived"] * 24 * HOUR_MS), Event.ENDING))
        rows += [(*row, run["replication"]) for row in events]
    return pd.DataFrame(rows, columns=[*Row._fields, "replication"])


def fixed_talks(size, columns):
    """Return paired negotiations at three levels of pressure, with a value in each of some `columns`."""
    frames = []
    for point, pressure in enumerate([0.0, 0.2, 0.4]):
        agreed = uniform("agreed", size) + 0.3 * noise(f"agreed at {point}", size) < 0.2 + pressure
        line = np.where(uniform("line", size) < 0.1 + pressure, "withdrawal", "zone")
        runs = {name: uniform(name, size) ** (2 - pressure) for name in columns}
        runs |= {
            "framework": "talks",
            "arm": "full",
            "baseline": 0,
            "status": "done",
            "point": point,
            "talks.pressure": pressure,
            "replication": np.arange(size),
            "ending": "no_truce",
            "agreed": agreed,
            "agreed_with_response": agreed & (uniform("response", size) < 0.7),
            "agreed_line": np.where(agreed, line, ""),
            "agreed_deployment": "",
            "zone_exists": True,
            "direct_war": False,
            "gain_russia": np.where(agreed, noise("gain", size) + pressure * uniform("more", size), np.nan),
        }
        frames.append(pd.DataFrame(runs))
    without_guarantees = frames[0].assign(arm="observe-only", agreed=uniform("agreed", size) < 0.1)
    return pd.concat([without_guarantees, *frames], ignore_index=True)
