"""Test the rules for opportunities, background fire, detection, attribution, endings and slowly changing state.

Statistical tests isolate one mechanism and read the event log. They detect errors of about 5%, or 2% at the sizes
marked `verification` (four standard errors, or p < 1e-4, at fixed seeds). `theory_rates.py` checks the counts of
background fire and the hazards of collapse and direct war.
"""

from __future__ import annotations

import math
from collections import Counter
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import numpy as np
import pytest
from scipy import stats

from environment.data import tables
from environment.log import Event, Row
from environment.model import CeasefireModel
from environment.parameters import schema
from environment.rules.incidents import (
    background_mean,
    flares_up,
    ground_tempo,
    opportunity_rate,
    violence_rate,
)
from environment.rules.monitoring import (
    assessed_level,
    base_rate,
    bayes,
    detection_hazard,
    detection_wait,
    likelihood,
    mean_verification_delay,
    signal_accuracy,
    signal_category,
    verification_delay,
)
from environment.rules.slow import (
    attention,
    post_ending_violence,
    readiness_after_day,
    relapsed,
    restraint,
    tension_after_day,
)
from environment.rules.tiers import halting_wait, war_probability
from experiments.compose import compose
from experiments.settings.scenario import resolve
from tests.support.scripted_runs import own_parties
from tests.theory.theory_worlds import sizes

TINY = 1e-4
GRID = (np.arange(12_000) + 0.5) / 12_000
"""An even grid on (0, 1). The fraction of its points that give a result is that result's probability."""
HOUR = 3_600_000
DAY = 24 * HOUR

STILL: dict[str, Any] = {
    "rules.russia": "persist",
    "rules.ukraine": "persist",
    "background.russia_per_day": 0,
    "background.ukraine_per_day": 0,
    "opportunities.russia_per_day": 0,
    "opportunities.ukraine_per_day": 0,
    "false_alarm.per_year": 0,
    "truce.recommitments_per_year": 0,
    "us.changes_per_year": 0,
    "us.returns_per_year": 0,
    "readiness.initial": 1,
    "readiness.wear": 0,
    "tension.gain": 0,
    "truce.restraint": 0,
    "endings.review_days": 3650,
    "endings.collapse_hours": 8760,
    "halting.by_ukraine": 0,
    "halting.by_russia": 0,
    "war.per_exchange": 0,
    "reliability": 0,
    "reliability.ukraine": 0,
    "monitoring.level_error": 0,
    "framework.case.quiet_hours": 1,
}
"""Settings that switch off every source of events, so that a test can switch on just one."""


def runs(
    changes: dict[str, Any], size: int, days: float, framework: str = "observe-only"
) -> Iterator[CeasefireModel]:
    scenario = resolve(framework, settings=STILL | changes, days=days)
    for replication in range(size):
        run = compose(scenario, 51, replication)
        run.run()
        yield run


def rows_of(event: Event, changes: dict[str, Any], size: int, days: float) -> list[Row]:
    """Return the log rows of one event type from several runs."""
    return [row for run in runs(changes, size, days) for row in run.log if row.event == event]


FIRE: dict[str, Any] = {
    "background.records_per_event": 1,
    "line.length_km": 420,  # the length for which the rates were measured
    "background.flare_up_events": 400,
    "framework.breach.materiality": 1.0,
}
SEEN = sum(s.background_share * min(1.0, s.coverage) for s in tables.sectors())


def test_recorded_fire_has_the_mean_and_variance_of_a_poisson_count_and_two_days_are_unrelated():
    changes = FIRE | {"background.russia_per_day": 9.0, "background.ukraine_per_day": 6.5}
    found = np.array([row.x for row in rows_of(Event.BACKGROUND, changes, 3, 1000)])
    n, mean, series = len(found), 15.5 * SEEN, found - found.mean()
    assert n >= 3 * 999 and found.mean() == pytest.approx(mean, abs=4 * math.sqrt(mean / n))
    assert TINY < stats.chi2.cdf(series @ series / found.mean(), n - 1) < 1 - TINY
    assert abs(series[:-1] @ series[1:]) / (series @ series) < 4 / math.sqrt(n)


@sizes((2, 3650), (4, 18000))
def test_opportunities_come_at_exponential_gaps_with_log_normal_values(size):
    count, days = size
    base = 0.06
    changes = {"opportunities.russia_per_day": base, "opportunities.floor": 0.3, "readiness.initial": 1}
    scaled: list[float] = []
    rates = [base * s.salience * math.sqrt(s.force_ratio) for s in tables.sectors()]
    assert max(rates) < 0.2, "no rate may touch the majorant here"
    values: list[float] = []
    for run in runs(changes, count, days):
        last = dict.fromkeys(range(len(rates)), 0)
        for row in run.log:
            if row.event == Event.OPPORTUNITY:
                scaled.append((row.time - last[row.sector]) / DAY * rates[row.sector])
                last[row.sector] = row.time
                sector = tables.sectors()[row.sector]
                values.append(math.log(row.x / sector.salience / math.sqrt(sector.force_ratio)))
    expected = sum(rates) * count * days
    assert len(scaled) == pytest.approx(expected, abs=4 * math.sqrt(expected))
    # The horizon censors the gaps, which is negligible in runs this long.
    assert stats.kstest(scaled, "expon").pvalue > TINY
    sigma = float(schema()["opportunities.value_sigma"].value)  # type: ignore[arg-type]
    assert stats.kstest((np.array(values) + sigma * sigma / 2) / sigma, "norm").pvalue > TINY


@pytest.mark.slow
def test_readiness_thins_opportunities_and_leaves_their_stream():
    base = {"opportunities.russia_per_day": 0.08, "readiness.recovery_days": 1e6, "opportunities.floor": 0.2}
    met = (rows_of(Event.OPPORTUNITY, base | {"readiness.initial": ready}, 1, 3000) for ready in (0.25, 1.0))
    few, many = ({(row.sector, row.time) for row in rows} for rows in met)
    assert few < many, "what is met at low readiness is met at high readiness too, at the same moment"
    share = 0.2 + 0.8 * 0.25
    assert stats.binomtest(len(few), len(many), share).pvalue > TINY


@pytest.mark.parametrize("night", [0.0, 0.4, 1.0])
def test_detection_wait_integrates_day_and_night(night):
    """Compare the waiting time with a numerical integration of the hazard."""
    rng = np.random.default_rng(6)
    steps = 24 * 600
    for _ in range(40):
        hazard, start, need = rng.uniform(0.01, 0.6), rng.uniform(0, 24), rng.exponential()
        window = 24 - start
        middle = start + (np.arange(steps) + 0.5) * window / steps
        rate = np.where((middle >= 6) & (middle < 18), hazard, hazard * night)
        gathered = np.cumsum(rate) * window / steps
        found = detection_wait(hazard, night, start, window, need)
        if gathered[-1] < need:
            assert found == pytest.approx(-1 - gathered[-1], abs=0.002)
        else:
            reached = (np.searchsorted(gathered, need) + 1) * window / steps
            assert found == pytest.approx(reached, abs=0.02)


def test_r07_detection_hazard_and_wait_at_extreme_values():
    assert detection_hazard(0.0, 1.0) == 0.0
    assert detection_hazard(0.5, 0.0) == 0.0
    assert detection_hazard(1.0, 0.5) == math.inf
    assert 1 - math.exp(-24 * detection_hazard(0.4, 1.0)) == pytest.approx(0.4)
    assert detection_wait(math.inf, 0.5, 3.0, 21.0, 1.7) == 0.0
    assert detection_wait(math.inf, 0.0, 3.0, 21.0, 1.7) == 3.0, "nobody watches at night: at dawn"


def integrated(hazard: float, night: float, start: int, end: int) -> float:
    """Return the cumulative detection hazard between two times, allowing for day and night."""

    def daylight(ms: int) -> float:
        days, rest = divmod(ms / HOUR, 24.0)
        return days * 12 + min(max(rest - 6, 0.0), 12.0)

    light = daylight(end) - daylight(start)
    return hazard * (light + night * ((end - start) / HOUR - light))


@sizes(10, 150)
def test_engine_detects_by_the_integrated_hazard_of_day_and_night(folder, size):
    night, detectability, means = 0.35, 0.7, 0.3
    changes = {
        "rules.russia": f"{own_parties(folder, 1, 14)}:Striker",
        "opportunities.russia_per_day": 0.2,
        "monitoring.night": night,
        "monitoring.jamming_effect": 0,
        "monitoring.national_means": means,
        "ladder.harassing_fire.detectability": detectability,
        "framework.breach.materiality": 1.0,
    }
    needs: list[float] = []
    for run in runs(changes, size, 365):
        began: dict[int, int] = {}
        for row in run.log:
            if row.event == Event.VIOLATION_BEGINS:
                began[row.sector] = row.time
            elif row.event == Event.DETECTED:
                coverage = means + (1 - means) * tables.sectors()[row.sector].coverage
                hazard = -math.log(1 - detectability) / 24 * coverage
                start = began.pop(row.sector)
                if start < 350 * DAY:
                    needs.append(integrated(hazard, night, start, row.time))
    assert len(needs) > 90 * size
    # Undetected within 14 days: less than 2 in 10,000 even in the sector that is watched least.
    assert stats.kstest(needs, "expon").pvalue > TINY
    assert np.mean(needs) == pytest.approx(1.0, abs=4 / math.sqrt(len(needs)))


def test_jamming_reduces_only_the_monitors_share_of_detection():
    sector = tables.sectors()[3]
    world = resolve(
        "observe-only", settings={"monitoring.jamming_effect": 0.5, "monitoring.national_means": 0.2}
    ).world
    clear, jammed = world.hazard[3][1]
    assert jammed / clear == pytest.approx(
        (0.2 + 0.8 * 0.5 * sector.coverage) / (0.2 + 0.8 * sector.coverage)
    )


def test_a_major_attack_is_detected_immediately(tmp_path):
    changes = {
        "rules.russia": f"{own_parties(tmp_path, 5, 1)}:Striker",
        "opportunities.russia_per_day": 0.1,
        "framework.monitoring.coverage_multiplier": 0.01,
        "monitoring.national_means": 0.01,
        "monitoring.watch_delay_hours": 0,
    }
    for run in runs(changes, 1, 100):
        began = {(row.sector, row.time) for row in run.log if row.event == Event.VIOLATION_BEGINS}
        seen = {(row.sector, row.time) for row in run.log if row.event == Event.DETECTED}
        assert len(began) > 50
        assert began == seen


@pytest.mark.parametrize("key", ["monitoring.jamming_probability", "verification.success"])
@pytest.mark.parametrize("value", [0, 1])
@pytest.mark.filterwarnings("error::RuntimeWarning")
def test_expected_detection_is_not_nan_at_parameter_bounds(key, value):
    world = resolve("multi-tier", settings={key: value}).world
    assert np.isfinite(world.credence).all() and np.isfinite(world.known).all()
    assert not np.isnan(world.confirm_rate).any()


@pytest.mark.slow
def test_levels_are_misjudged_by_one_step_as_often_as_stated():
    for level in (2, 3, 4):
        found = np.array([assessed_level(level, 0.12, u, 5) for u in GRID])
        assert (found == level - 1).mean() == pytest.approx(0.06, abs=1e-4)
        assert (found == level + 1).mean() == pytest.approx(0.06, abs=1e-4)
    assert {assessed_level(5, 0.5, u, 5) for u in GRID} == {5}
    assert {assessed_level(1, 0.5, u, 5) for u in GRID} == {1, 2}


@pytest.mark.parametrize("truth", [0, 1, 2, 3])
@pytest.mark.parametrize("accuracy", [0.25, 0.6, 0.93])
def test_r08_signals_follow_the_confusion_matrix(truth, accuracy):
    shares = np.bincount([signal_category(truth, accuracy, u) for u in GRID]) / len(GRID)
    expected = [accuracy if c == truth else (1 - accuracy) / 3 for c in range(4)]
    assert expected == pytest.approx([likelihood(truth, c, accuracy) for c in range(4)])
    assert shares == pytest.approx(expected, abs=1e-4)


def test_a_perfect_signal_is_never_wrong():
    assert signal_accuracy(1.0, 1.0) == 1.0
    assert signal_accuracy(0.0, 1.0) == signal_accuracy(1.0, 0.0) == 0.25
    for truth in range(4):
        assert {signal_category(truth, 1.0, u) for u in np.linspace(0, 1 - 2**-53, 500)} == {truth}


def test_r09_bayes_rule_gives_the_theoretical_positive_predictive_value():
    """T14: base rate .3, detection .8, false alarm .05."""
    evidence = 0.3 * 0.8 + 0.7 * 0.05
    assert bayes(0.3, 0.8, evidence) == pytest.approx(0.8727, abs=1e-4)


def test_the_base_rate_is_a_running_mean():
    assert base_rate(0.4, 20.0, 0.0, 0.0) == 0.4
    assert base_rate(0.4, 20.0, 7.0, 10.0) == pytest.approx((8.0 + 7.0) / 30.0)


def test_verification_takes_40_to_160_percent_of_its_mean_delay():
    delays = [verification_delay(15.0, 0.6, u, False, 12.0) for u in np.linspace(0, 1, 1001)]
    assert (min(delays), max(delays), np.mean(delays)) == pytest.approx((6.0, 24.0, 15.0))
    assert verification_delay(15.0, 0.6, 0.5, True, 12.0) == 27.0
    assert mean_verification_delay(15.0, 0.25, 12.0) == 18.0


PRIOR = {"nothing": 0.2, "russia_ordered": 0.35, "russia_unauthorised": 0.3, "ukraine": 0.15}
QUALITY, SUCCESS, ATTRIBUTABILITY, STRENGTH = 0.8, 0.7, {1: 0.35, 2: 0.6}, 25.0


def test_an_accusation_never_leads_to_a_finding_against_the_accuser():
    """A Russian accusation never ends in a finding against Russia, although the base rates point to Russia."""
    changes = {"false_alarm.per_year": 50, "false_alarm.accusation": 1, "base_rate.strength": 10_000}
    changes["framework.breach.materiality"] = 0.01
    usual = (0.65 / 0.8, 0.2 / 0.35)  # share of violations by Russia and by Ukraine among those and nothing
    accuser: dict[tuple[int, int], int] = {}
    found: Counter[tuple[int, int]] = Counter()
    for number, run in enumerate(runs(changes, 4, 365)):
        for row in run.log:
            if row.event == Event.ACCUSATION:
                accuser[number, row.evidence] = row.actor
            elif row.event in (Event.VERIFIED, Event.DISMISSED):
                found[accuser[number, row.evidence], row.actor] += 1
                if row.event == Event.VERIFIED and row.z == 1:  # at the first attempt
                    assert row.x > usual[row.actor] + 0.01, "no evidence names the accused"
    assert found[0, 1] > 20 and found[1, 0] > 20 and found[0, -1] > 20
    assert found[0, 0] == found[1, 1] == 0


def posterior_after(prior: list[float], signal: int | None, accuracy: float) -> list[float]:
    """Return the posterior from Bayes' rule, or the prior if there is no signal."""
    if signal is None:
        return prior
    joint = [p * (accuracy if c == signal else (1 - accuracy) / 3) for c, p in enumerate(prior)]
    return [j / sum(joint) for j in joint]


def findings(folder: Path, truth: int, size: int) -> tuple[np.ndarray, int]:
    """Infer the signal behind each finding; return the counts by level and signal, and the number without a signal.

    Each incident gets one attempt. Its logged posterior must follow by Bayes' rule from the running base rate and
    exactly one of the four signals, or from no signal. A finding without a signal must not name a perpetrator.
    """
    changes: dict[str, Any] = {
        "opportunities.russia_per_day": 0.2 if truth == 1 else 0,
        "opportunities.ukraine_per_day": 0.08 if truth == 3 else 0,
        "false_alarm.per_year": 40 if truth == 0 else 0,
        "false_alarm.accusation": 0,
        "rules.russia": f"{own_parties(folder, 2, 3)}:Striker",
        "rules.ukraine": f"{own_parties(folder, 2, 3)}:Raider",
        "opportunities.ukraine_top_level": 5,
        "ladder.harassing_fire.attributability": ATTRIBUTABILITY[1],
        "ladder.sustained_shelling.attributability": ATTRIBUTABILITY[2],
        "verification.attempts": 1,
        "verification.delay_hours": 1,
        "verification.quality": QUALITY,
        "verification.success": SUCCESS,
        "base_rate.strength": STRENGTH,
        "framework.attribution.by": "commission",
        "framework.attribution.posterior_threshold": 0.7,
        "framework.breach.materiality": 0.01,
        "attribution.commission.success": 1,
        "attribution.commission.dispute": 0,
    } | {f"base_rate.{k}": v for k, v in PRIOR.items()}
    counts, silent = np.zeros((3, 4), np.int64), 0
    for run in runs(changes, size, 365):
        tally, number = np.zeros(4), 0
        prior_of: dict[int, list[float]] = {}
        for row in run.log:
            if row.event in (Event.DETECTED, Event.FALSE_ALARM, Event.ACCUSATION):
                start = np.array(list(PRIOR.values()))
                prior_of[row.evidence] = list((start * STRENGTH + tally) / (STRENGTH + number))
            if row.event not in (Event.VERIFIED, Event.DISMISSED):
                continue
            assert row.z == 1
            prior = prior_of[row.evidence]
            accuracy = 0.25 + 0.75 * ATTRIBUTABILITY[row.level] * QUALITY
            fits = []
            for signal in (None, 0, 1, 2, 3):
                found = posterior_after(prior, signal, accuracy)
                printed = found[3] if row.actor == 1 else found[1] + found[2]
                if abs(printed - row.x) < 1e-9 and abs(found[1] - row.y) < 1e-9:
                    fits.append((signal, found))
            assert len(fits) == 1, (row, prior)
            signal, found = fits[0]
            sure = signal is not None and (found[1] + found[2] >= 0.7 or found[3] >= 0.7)
            assert (row.event == Event.VERIFIED) == sure
            if signal is None:
                silent += 1
            else:  # only an incident with a signal moves the base rates
                counts[row.level, signal] += 1
                tally, number = tally + np.array(found), number + 1
    return counts, silent


@pytest.fixture(scope="module")
def folder(tmp_path_factory):
    return tmp_path_factory.mktemp("parties")


@sizes(9, 60)
@pytest.mark.parametrize("truth", [0, 1, 3])
def test_simulated_findings_follow_bayes_rule_and_the_confusion_matrix(folder, truth, size):
    counts, silent = findings(folder, truth, size)
    assert counts.sum() > 60 * size
    assert stats.binomtest(silent, int(silent + counts.sum()), 1 - SUCCESS).pvalue > TINY
    for level in (1, 2):
        if counts[level].sum() < 50:
            continue
        accuracy = 0.25 + 0.75 * ATTRIBUTABILITY[level] * QUALITY
        expected = np.array([accuracy if c == truth else (1 - accuracy) / 3 for c in range(4)])
        assert stats.chisquare(counts[level], expected * counts[level].sum()).pvalue > TINY


@pytest.mark.slow
def test_no_two_attempts_at_an_incident_share_their_draws():
    changes: dict[str, Any] = {
        "rules.russia": "hawkish",
        "opportunities.russia_per_day": 0.2,
        "verification.success": 0.9,
        "verification.delay_hours": 10,
        "verification.attempts": 1,
        "verification.quality": 0.3,
        "framework.breach.materiality": 0.01,
        "monitoring.watch_delay_hours": 0,
        "choice.precision_russia": 0.05,
        "attribution.parties.dispute": 0,
    }
    waits: dict[tuple[int, int], list[float]] = {}
    again = 0
    for number, run in enumerate(runs(changes, 3, 365)):
        for row in run.log:
            if row.event == Event.VERIFICATION_BEGINS:
                seen = waits.setdefault((number, row.evidence), [])
                again += bool(seen)
                seen.append(round(row.y - row.time / HOUR, 5))
    assert again > 0, "some incident must have been looked at again"
    assert all(len(set(w)) == len(w) for w in waits.values())


def test_base_rates_are_normalised():
    changes = {
        "base_rate.russia_ordered": 1.0,
        "base_rate.russia_unauthorised": 1.0,
        "verification.success": 1e-9,
    }
    changes |= {"background.russia_per_day": 40, "background.flare_up_events": 3}
    rows = rows_of(Event.DISMISSED, changes | {"framework.breach.materiality": 0.01}, 1, 60)
    assert rows and all(0 <= row.x <= 1 for row in rows)


@sizes(150, 1500)
def test_abrogation_is_geometric_in_reviews(size):
    """With daily reviews, the day of renunciation is geometric. Russia decides first, which determines its share."""
    precision, war_value, peace_russia, peace_ukraine = 0.5, 4.0, 9.0, 6.5
    changes = {
        "rules.russia": "quantal",
        "rules.ukraine": "quantal",
        "endings.review_days": 1,
        "abrogation.precision": precision,
        "abrogation.war_value": war_value,
        "abrogation.peace_russia": peace_russia,
        "abrogation.peace_ukraine": peace_ukraine,
        "payoff.peace_at_start": 1,
    }
    russia = 1 / (1 + math.exp(-precision * (war_value - peace_russia)))
    ukraine = 1 / (1 + math.exp(precision * peace_ukraine))
    either = 1 - (1 - russia) * (1 - ukraine)
    days, first = [], 0
    for run in runs(changes, size, 3000, "none"):
        row = run.outcomes()
        assert row["ending"] == "abrogation"
        days.append(run.now // DAY)
        first += row["abrogated_by"] == "Russia"
    assert np.mean(days) == pytest.approx(
        1 / either, abs=4 * math.sqrt(1 - either) / either / math.sqrt(size)
    )
    cuts = np.unique(np.quantile(days, np.linspace(0.1, 0.9, 9)).astype(int))
    expected = np.diff([0.0, *stats.geom.cdf(cuts, either), 1.0]) * size
    observed = np.histogram(days, bins=[0.5, *(cuts + 0.5), 1e9])[0]
    assert stats.chisquare(observed, expected).pvalue > TINY
    assert stats.binomtest(first, size, russia / either).pvalue > TINY


@pytest.mark.slow
def test_halting_times_are_exponential(folder):
    halting, resistance = 0.2, 1.5
    changes = {
        "rules.russia": f"{own_parties(folder, 2, 30)}:Striker",
        "opportunities.russia_per_day": 0.2,
        "halting.by_ukraine": halting,
        "ladder.sustained_shelling.resistance": resistance,
    }
    capacity = [sector.halting_capacity for sector in tables.sectors()]
    found = [r.x * halting * capacity[r.sector] / resistance for r in rows_of(Event.HALTED, changes, 5, 365)]
    assert len(found) > 2000
    assert stats.kstest(found, "expon").pvalue > TINY
    assert np.mean(found) == pytest.approx(1.0, abs=4 / math.sqrt(len(found)))


def test_r17_r18_halting_wait_and_war_probability_match_hand_calculations():
    assert halting_wait(1.0, 0.2, 0.0) == math.inf
    assert halting_wait(1.0, 1.5, 2.0) == 0.0
    assert halting_wait(1.0, 0.2, 0.4) == pytest.approx(2.0)
    assert war_probability(0.036, 1.0, 0.5, 0.6) == pytest.approx(0.0108)
    assert war_probability(0.5, 10.0, 1.0, 1.0) == 1.0


@sizes(500, 5000)
def test_pattern_p6_ground_taken_in_72_unopposed_hours_is_log_normal(size):
    """The median is 24 km2 and the 95th percentile is 78 km2."""
    median, sigma = (schema()[key].value for key in ("ladder.expanded_attack.ground", "ground.sigma"))
    assert 72 * ground_tempo(median, sigma, 0.0) == pytest.approx(24.0, rel=0.02)
    assert 72 * ground_tempo(median, sigma, stats.norm.ppf(0.95)) == pytest.approx(78.0, rel=0.02)
    attacks = runs({"script.level": 5, "script.window_hours": 1}, size, 3, "none")
    found = np.log([run.outcomes()["ground_km2"] / (72 * median) for run in attacks]) / sigma
    assert stats.kstest(found, "norm").pvalue > TINY and abs(found.mean()) < 4 / math.sqrt(size)


def test_r24_restraint_and_attention_decay_with_their_half_lives():
    assert restraint(0.8, 10.0, 0.0) == 0.8
    assert restraint(0.8, 10.0, 10.0) == pytest.approx(0.4)
    assert attention(2.0, 10.0, 0.0) == 3.0
    assert attention(2.0, 10.0, 20.0) == pytest.approx(1.5)
    assert relapsed(81.0, 100.0, 0.8)
    assert not relapsed(80.0, 100.0, 0.8)
    assert not relapsed(5.0, 0.0, 0.8), "without a former level there is no relapse"


def test_r22_readiness_recovers_with_its_half_life_and_falls_in_combat():
    quiet = 0.2
    for _ in range(30):
        quiet = readiness_after_day(quiet, 30.0, 0.05, 0.0)
    assert quiet == pytest.approx(0.6)
    assert readiness_after_day(1.0, 30.0, 0.05, 2.0) == pytest.approx(0.9)
    assert readiness_after_day(0.1, 30.0, 10.0, 2.0) == 0.0


def test_r23_tension_reverts_to_one_and_is_bounded():
    tension = 3.0
    for _ in range(10):
        tension = tension_after_day(tension, 10.0, 1.5, 0.0, 3.0)
    assert tension == pytest.approx(2.0)
    assert tension_after_day(1.0, 10.0, 1.5, 0.2, 3.0) == pytest.approx(1.3)
    assert tension_after_day(3.0, 10.0, 1.5, 1.0, 3.0) == 3.0


def test_r04_r05_r06_background_fire_flare_ups_and_violence_match_hand_calculations():
    assert background_mean(14.0, 0.2, 1.5, 0.5) == pytest.approx(2.1)
    assert [flares_up(n, 9) for n in (8, 9, 10)] == [False, True, True]
    assert violence_rate(0.1, 0.2, 0.3, 0.05) == pytest.approx(0.055)
    assert violence_rate(0.1, 1.0, 0.6, 0.2) == 0.1


def test_r02_opportunity_rate_matches_a_hand_calculation_and_is_capped():
    assert opportunity_rate(0.05, 2.0, 1.5, 0.25, 0.2, 1.0) == pytest.approx(0.06)
    assert opportunity_rate(0.05, 2.0, 1.5, 1.0, 0.2, 0.1) == 0.1


def test_r28_violence_after_an_ending_is_its_intensity_times_the_remaining_days():
    assert post_ending_violence(0.5, 300.0) == 150.0
