"""The same runs give the same estimates for as long as the version of their estimators stays the same.

Each kind of estimator is applied to fixed, invented runs. The digest of its estimates is a weighted sum that is
compared within a tolerance. Nothing is rounded, so a machine's last digits cannot tip it over a boundary.
"""

from dataclasses import replace

import numpy as np
import pandas as pd
import pytest

import ceasefire
from analysis.estimation.deterrence import PARTS, effect_rows
from analysis.estimation.estimate_table import FIRST_CASE, MONITORING_ONLY, OWN, UKRAINE_ALONE
from analysis.estimation.estimates import Estimate
from analysis.estimation.reach import find_threshold
from analysis.estimation.vocabulary import Measure
from analysis.evidence import patterns, signs
from analysis.evidence.pattern_estimators import MEASURES
from analysis.results.several_quantities import answer_about
from analysis.results.talks.experiment import talks_experiment
from analysis.results.talks.terms_results import TermsResults
from analysis.results.uncertainty import Uncertainty
from analysis.sensitivity.any_quantity import replicates
from analysis.sensitivity.indices import sobol_indices
from analysis.sensitivity.morris import elementary, screening
from analysis.sensitivity.outputs import relative
from analysis.storage.replays import Replays
from analysis.talks.agreement import talks_table
from experiments.versioning import identity
from tests.support.fixed_runs import (
    RELIABILITIES,
    arm_runs,
    fixed_log,
    fixed_study,
    fixed_sweep,
    fixed_talks,
    noise,
    uniform,
)

CEASEFIRE_DIGESTS = {
    5: {
        "levels": -5727.457032007,
        "differences": -4016.204472132,
        "relative_changes": -3017.906084515,
        "rare_events": -9931.070633345,
        "posterior_intervals": -291.084813552,
        "effects_and_thresholds": 7.861921151,
        "events": -1351.609577576,
        "sampled_assumptions": -124.114633686,
        "sensitivity_indices": 155.614851185,
        "validation": -1188.379597892,
    },
}
TALKS_DIGESTS = {6: {"talks": -3468.120592772}}
"""By version. A changed estimator needs a new version; edit an entry only if this test's own inputs change."""
TOLERANCE = 1e-7
GOLDEN_RATIO = (1 + 5**0.5) / 2

SHARES_OF_RUNS = (
    "holds", "lasts", "held", "ended", "quiet", "no-attack", "collapsed", "renounced", "prefers-war",
    "holds-prefers-peace", "holds-prefers-war",
)  # fmt: skip
RATES = (
    "attacks", "war", "war-by", "violence", "endings", "cost", "retaliations", "shelling", "strikes", "incursions",
    "lesser", "violations", "wrong_findings", "days_in_force",
)  # fmt: skip
SHARES_OF_EVENTS = (
    "intensity", "kept", "missed", "late", "tiers_on_time_share", "grown", "called-off", "decline", "support",
    "force", "us-decline", "us-support", "us-force",
)  # fmt: skip
QUANTITIES = (*SHARES_OF_RUNS, *RATES, *SHARES_OF_EVENTS)
CHANGES = (
    "attacks-change", "shelling-change", "strikes-change", "incursions-change", "lesser-change", "endings-change",
    "intensity-change",
)  # fmt: skip
RELATIVE = (*CHANGES, "prevented", "spared", "deterred", "halted", "deterred-share")
TALKS_MEANS = (
    "zone_with_response", "zone_without_response", "accepts_russia_with_response", "accepts_ukraine_with_response",
    "accepts_russia_without_response", "accepts_ukraine_without_response", "accepts_us_with_response",
    "accepts_europe_with_response", "room_with_response", "room_without_response", "admitted", "days_to_agreement",
    "gain_ukraine", "from_pareto", "from_nash", "from_kalai_smorodinsky", "from_egalitarian", "from_welfare",
    "days_survived",
)  # fmt: skip
MORE_THAN_ALL_SETS = 2200
"""A number of runs that uses every parameter set once, and some twice."""


def monte_carlo_table(size, **options):
    table = fixed_sweep(size, **options).table
    for point in table.points.values():  # the intervals over sets have a digest of their own
        point.arms.update({name: replace(arm, set_intervals=False) for name, arm in point.arms.items()})
    return table


def levels():
    for table in (monte_carlo_table(MORE_THAN_ALL_SETS), monte_carlo_table(120, days=1826.0)):
        for key in QUANTITIES:
            yield table.row(key, 1)
        yield table.row("war", 1, arm=UKRAINE_ALONE)


def differences():
    table = monte_carlo_table(MORE_THAN_ALL_SETS)
    for key in QUANTITIES:
        yield table.row(key, 1, UKRAINE_ALONE)
    for key in ("holds", "attacks", "war", "kept"):
        yield table.between(key, 2, 0)
        yield table.between(key, 2, 0, UKRAINE_ALONE)
        yield table.row(key, 2, FIRST_CASE)
    yield fixed_sweep(60).about("cost").main_effects()


def relative_changes():
    for table in (monte_carlo_table(MORE_THAN_ALL_SETS), monte_carlo_table(60)):
        for key in RELATIVE:
            yield table.row(key, 2, UKRAINE_ALONE)
        for key in CHANGES:
            yield table.between(key, 2, 0)


def with_rare_events(runs_before, runs_after):
    """Return an edit that leaves attacks and incursions only in some runs of the baselines and of the other arms."""

    def edit(runs, deterrence):
        is_baseline = deterrence <= 0.1
        has_events = runs["replication"] % 4 == 0
        has_events &= runs["replication"] < 4 * (runs_before if is_baseline else runs_after)
        events = has_events * np.ceil(9 * uniform(f"rare at {deterrence}", len(runs)) ** 3)
        return runs.assign(
            violations_4=events,
            violations_5=events,
            attacks_residual=-1e-3 * uniform("expected attacks", len(runs)) * (1 - deterrence),
            war_risk=0.02 * events * deterrence,
            ending=np.where(has_events, "collapse", "survived"),
            commitments_kept=runs["commitments_called"],
            held_residual=0.0,
            year_residual=0.0,
        )

    return edit


def rare_events():
    for size, *counts in [(8, 2, 1), (80, 0, 0), (80, 3, 0), (80, 9, 20), (80, 10, 9), (240, 11, 60)]:
        table = monte_carlo_table(size, edit=with_rare_events(*counts))
        for key in ("holds", "attacks", "incursions", "war", "renounced", "kept"):
            yield table.row(key, 2)
            yield table.row(key, 2, UKRAINE_ALONE)
        for key in ("attacks-change", "incursions-change", "spared"):
            yield table.row(key, 2, UKRAINE_ALONE)


def posterior_intervals():
    table = fixed_sweep(400).table
    for key in ("holds", "attacks", "war", "intensity", "grown"):
        yield table.row(key, 2)
        yield table.row(key, 2, UKRAINE_ALONE)
    for key in ("holds", "cost"):
        yield table.row(key, 0, UKRAINE_ALONE)
    for key in ("prevented", "spared", "lesser-change"):
        yield table.row(key, 2, MONITORING_ONLY)


def effects_and_thresholds():
    results = fixed_sweep(120, nested=True)
    parts = [part + end for part in PARTS for end in ("", "_low", "_high")]
    effects = effect_rows(results.runs, ["reliability"], ["violence", "days_survived", "violations_5"])
    yield effects[["effect", "low", "high", "error", "runs", *parts]]
    gains = [results.table.row("holds", point, UKRAINE_ALONE) for point in range(len(RELIABILITIES))]
    surpluses = [Estimate(gain.value - 0.1, gain.low - 0.1, gain.high - 0.1) for gain in gains]
    yield find_threshold(RELIABILITIES, surpluses).estimate


def events():
    results = fixed_sweep(48)
    on_time_share = ceasefire.count("tier_opened", on_time="yes") / ceasefire.count("tier_opened")
    questions = [
        {"quantity": "attacks-change", "baseline": UKRAINE_ALONE, "same_days": True},
        {"quantity": "violations", "baseline": UKRAINE_ALONE, "by": "level"},
        {"quantity": "strikes", "by": "quarter"},
        {"quantity": on_time_share, "by": "tier"},
    ]

    def summaries(self, jobs, counts, workers):
        return [(case, job.summarise(fixed_log(job.runs))) for case, job in jobs.items()]

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(Replays, "summaries", summaries)
        for question in questions:
            answer = results.about(**question, where={"reliability": 0.8})
            yield from (row.estimate for row in answer.estimate_rows())


def talks():
    for size in (8, 100):
        runs = fixed_talks(size, TALKS_MEANS)
        yield talks_table(runs, ["talks.pressure"])
    experiment = talks_experiment(fixed_study("talks.pressure", [0.0, 0.2, 0.4], runs=size), runs)
    answers = [
        TermsResults(experiment, ["agreed", "agreed_line"]),
        answer_about(experiment, ["gain_russia", "zone_exists"], ""),
    ]
    for answer in answers:
        yield from (row.estimate for row in answer.estimate_rows())
        yield answer.main_effects()


def with_harm(runs, deterrence):
    """Return runs in blocks of 20, in every fifth of which Russia mostly renounces a cease-fire with partners."""
    sets = runs["replication"] // 20
    is_harmed = (sets % 5 == 0) & (uniform("harm", len(runs)) < 0.8) & (deterrence > 0.1)
    return runs.assign(
        parameter_set=sets,
        block=sets,
        ending=runs["ending"].mask(is_harmed, "abrogation"),
        days_survived=runs["days_survived"].mask(is_harmed, 30.0),
    )


def sampled_assumptions():
    results = fixed_sweep(800, edit=with_harm)
    parameters = pd.DataFrame(uniform("parameters", (40, 3)), columns=[*"abc"])
    uncertainty = Uncertainty(results.facts, parameters)
    yield uncertainty.table
    yield uncertainty.endings
    yield uncertainty.markers


def sensitivity_indices():
    keys = [*"abc"]
    first, second = uniform("sample", (2, 16, len(keys)))
    crossed = [np.where(np.arange(len(keys)) == index, second, first) for index in range(len(keys))]
    a, b, c = np.stack([first, *crossed, second], axis=1).reshape(-1, len(keys)).T
    outputs = (3 * a + b * c)[:, None] + noise("outputs", (len(a), 4))
    yield sobol_indices(outputs, keys).table
    yield sobol_indices(relative(outputs + 1, 6 + noise("control", outputs.shape)), keys).table
    steps = ["start", "+a", "-b", "+c"] * 20
    yield screening(elementary(outputs, steps, keys, levels=4), keys)
    arms = fixed_sweep(8).table.points[2].arms
    for name in ("survival", "cost"):
        measure = Measure.named(name, UKRAINE_ALONE)
        yield pd.DataFrame(replicates(measure, [arms[OWN], arms[UKRAINE_ALONE]]))


def validation():
    groups = [arm_runs("full", deterrence, 40).to_dict("records") for deterrence in (0.8, 0.0)]
    for name in ("forces", "alive_182", "lifetime", "ground_median"):
        estimator, group_names = MEASURES[name]
        runs = groups[-len(group_names) :]
        interval = patterns.bootstrap_interval(estimator, runs, np.random.default_rng(1))
        yield Estimate(estimator(*runs), *interval)
    yield Estimate(MEASURES["shape"][0](groups[1]))
    gaps = noise("gaps", 200) + 0.05
    for size in (100, 200):
        yield Estimate(signs.corrected_p(gaps[:size], -1, [100, 200]))


QUICK_KINDS = [posterior_intervals, sampled_assumptions, sensitivity_indices, validation]
SLOW_KINDS = [levels, differences, relative_changes, rare_events, effects_and_thresholds, events, talks]
KINDS = [*QUICK_KINDS, *(pytest.param(kind, marks=pytest.mark.slow) for kind in SLOW_KINDS)]


def numbers_of(estimates):
    """Return all numbers of some estimates and tables, with their intervals and errors."""
    numbers = []
    for estimate in estimates:
        if isinstance(estimate, Estimate):
            numbers += estimate.as_row().values()
        else:
            numbers += estimate.select_dtypes("number").to_numpy(float).ravel().tolist()
    return np.array(numbers, float)


def digest(numbers):
    """Return a sum in which each place has its own weight, and a missing or infinite number has its own value."""
    sizes = np.nan_to_num(np.arcsinh(numbers), nan=-30.0, posinf=40.0, neginf=-50.0)
    weights = 1 + np.arange(len(numbers)) * GOLDEN_RATIO % 1
    return float(weights @ sizes)


@pytest.mark.parametrize("kind", KINDS)
def test_the_same_runs_give_the_same_estimates_under_one_estimator_version(kind):
    found = digest(numbers_of(kind()))
    name, digests = (
        ("TALKS_ESTIMATOR", TALKS_DIGESTS) if kind is talks else ("CEASEFIRE_ESTIMATOR", CEASEFIRE_DIGESTS)
    )
    version = getattr(identity, name)
    recorded = digests.get(version, {}).get(kind.__name__, np.nan)
    assert found == pytest.approx(recorded, rel=0, abs=TOLERANCE), (
        f"Version {version} of the estimators has no such digest. If the change is intended, raise {name} in "
        f'experiments/versioning/identity.py, and record under the new version: "{kind.__name__}": {found:.9f}'
    )


def test_the_digest_notices_a_change_in_any_number_but_not_in_its_last_digits():
    numbers = np.array([0.3, 0.2, 0.4, 365.0, 0.0, -1.0, 2000.0])
    assert abs(digest(numbers * (1 + 1e-12)) - digest(numbers)) < TOLERANCE / 100
    for place, number in enumerate(numbers):
        for other in (number + 1e-5 * max(1, abs(number)), np.nan, np.inf, numbers[place - 1]):
            changed = np.where(np.arange(len(numbers)) == place, other, numbers)
            assert abs(digest(changed) - digest(numbers)) > TOLERANCE
    assert abs(digest(numbers[[0, 2, 1]]) - digest(numbers[:3])) > TOLERANCE
