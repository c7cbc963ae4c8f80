"""Test whole runs of talks: agreement between engines, memory between cease-fires, and consistent outcomes."""

from __future__ import annotations

import math
from functools import cache
from typing import Any

import numpy as np
import pytest

from agents.talks.preferences import Preferences
from environment.log import Event, lines
from environment.outcomes import Outcome
from environment.rules import draws
from environment.rules.draws import DAY, exponential, uniforms
from environment.rules.talks import believed_delivery
from environment.talks.model import AGREED, EXHAUSTION
from environment.talks.packages import code_of
from experiments import compiled as engine
from experiments.talks.course import Course, unfold
from experiments.talks.engine import TRUCES, course, outcome_types, simulate, simulate_mesa, worth_of
from experiments.talks.memory import Memory
from experiments.talks.outcomes import OUTCOMES, course_outcome_types, course_outcomes
from experiments.talks.run_cache import with_own_set
from experiments.talks.setting import Setting, resolve_talks
from experiments.talks.terms import ceasefire
from experiments.talks.worth import promised_mean
from tests.support.talks_tables import GIVES_WAY, talks_keys
from tests.support.tiers import long_except

STRATEGIES = ("boulware", "linear", "conceder", "tit-for-tat", "bayesian", "best-response")
SHORT: dict[str, Any] = {
    **GIVES_WAY,
    "talks.on_the_table": "line guarantee",
    "table.line": "current|zone",
    "talks.russia": "conceder",
    "talks.ukraine": "conceder",
    "talks.breakdown_per_year": 0.0,
    "talks.hypotheses": 8,
    "talks.truces": 4,
    "talks.meetings": 8,
    "talks.pause_days": 14.0,
    "talks.deadline_days": 60.0,
    "worth.runs": 8,
    "forecast.tempo": 5.4,
    "red_line.no-western-forces": 0.0,
    "red_line.no-cession": 0.0,
    "red_line.no-quid-pro-quo": 0.0,
}
"""Talks that agree soon, over twelve packages."""
BRITTLE = SHORT | {
    "table.guarantee": "observe-only|multi-tier",
    "reliability": 0.3,
    "abrogation.peace_russia": 11.0,
    "abrogation.war_value": 18.0,
    "forecast.shift": 0.0,
}
"""Truces that do not last."""
DISTRUST = SHORT | {
    "table.guarantee": "article-5",
    "table.deployment": "rear",
    "reliability": 0.5,
    "beliefs.strength": 1.0,
    "beliefs.half_life_days": 2000.0,
    "abrogation.peace_russia": 11.0,
    "abrogation.war_value": 18.0,
    "forecast.shift": 0.1,
}
"""Promises that are broken are remembered."""
DANGER = SHORT | {
    "table.guarantee": "article-5",
    "reliability": 1.0,
    "war.per_exchange": 0.3,
    "response.war_fear": 0.0,
    "opportunities.russia_per_day": 0.2,
    "abrogation.peace_russia": 40.0,
    **{f"weight.{party}.direct_war": 0.01 for party in ("russia", "ukraine", "us", "europe")},
}
"""Responses that end in a direct war."""


def random_settings(seed: int) -> dict[str, Any]:
    """Return random settings for talks over a small set of packages."""
    rng = np.random.default_rng(seed)

    def one(*values: Any) -> Any:
        return values[int(rng.integers(len(values)))]

    protocol = one("mediated", "alternating")
    strategies = STRATEGIES if protocol == "alternating" else STRATEGIES[:3]
    return {
        "talks.on_the_table": one(
            "line guarantee", "guarantee sequence", "guarantee deployment sanctions", "guarantee binding"
        ),
        "table.guarantee": one("observe-only|multi-tier", "multi-tier|article-5", "observe-only|ad-hoc", "all"),
        "talks.protocol": protocol,
        "talks.russia": one(*strategies),
        "talks.ukraine": one(*strategies),
        "talks.red_lines": one("cost", "cost", "absolute"),
        "talks.breakdown_per_year": one(0.0, 0.4),
        "talks.truces": one(1, 2, 4),
        "talks.meetings": one(1, 3, 6),
        "talks.pause_days": one(0.0, 10.0, 60.0),
        "talks.deadline_days": one(40.0, 100.0),
        "talks.hypotheses": 8,
        "talks.horizon_days": one(400.0, 1095.0),
        "worth.runs": 8,
        "forecast.years": one(0.7, 2.0, 5.0),
        "forecast.shift": one(0.0, 0.3),
        "red_line.no-western-forces": 0.1,
        "red_line.no-cession": 0.1,
        "reliability": one(0.1, 0.4, 0.8),
        "abrogation.peace_russia": one(10.0, 16.0),
        "war.per_exchange": one(0.002, 0.05),
    }  # fmt: skip


@cache
def _setting(framework: str, pairs: tuple[tuple[str, Any], ...]) -> Setting:
    return resolve_talks(framework, settings=dict(pairs))


def setting_of(settings: dict[str, Any], framework: str = "multi-tier") -> Setting:
    return _setting(framework, tuple(settings.items()))


def simulate_run(settings, seed, replication, logged=True, ran=None):
    """Simulate a run of talks, optionally without the slow cease-fire logs. `ran` collects their scenarios."""

    def run(scenario, seed, number, _):
        if ran is not None:
            ran.append(scenario)
        return TRUCES["compiled"](scenario, seed, number, logged)

    setting = setting_of(settings)
    return unfold(setting, worth_of(setting), run, seed, replication)


def courses(settings, seed, count):
    """Simulate `count` runs: the first with both engines, and the others without cease-fire logs."""
    return [
        both(setting_of(settings), seed, 0),
        *(simulate_run(settings, seed, r, False) for r in range(1, count)),
    ]


def outcomes_of(settings, found):
    return course_outcomes(setting_of(settings), worth_of(setting_of(settings)), found)


def rows_of(found, *events):
    return [row for row in found.rows if row.event in events]


def both(setting: Setting, seed: int, replication: int) -> Course:
    """Simulate a run with both engines, with and without a log, check that all agree, and return it."""
    mesa, compiled = (course(setting, seed, replication, how) for how in ("mesa", "compiled"))
    assert list(lines(mesa.rows)) == list(lines(compiled.rows)) and mesa.rows == compiled.rows
    outcomes = course_outcomes(setting, worth_of(setting), compiled)
    stored, stored_by_mesa = (how(setting, seed, replication) for how in (simulate, simulate_mesa))
    np.testing.assert_equal(list(stored.items()), list(stored_by_mesa.items()))
    assert stored.keys() == outcome_types().keys()
    for other in (course_outcomes(setting, worth_of(setting), mesa), {key: stored[key] for key in outcomes}):
        np.testing.assert_equal(list(other.items()), list(outcomes.items()))
    audit(compiled, outcomes)
    return compiled


@pytest.mark.slow_cases(1)
@pytest.mark.slow
@pytest.mark.parametrize("seed", long_except(range(12), 0, 1, 5))
def test_both_engines_give_identical_runs(seed):
    """Compare runs with and without a log, and check their outcomes against the log."""
    setting = setting_of(random_settings(seed), "observe-only" if seed == 5 else "multi-tier")
    for replication in range(2):
        found = both(setting, 2**40 * seed + seed, replication)
        agreed = [meeting.agreed for meeting in found.meetings if meeting.agreed >= 0]
        assert seed != 5 or not worth_of(setting).responds[agreed].any()


@pytest.mark.long
@pytest.mark.parametrize("seed", range(100, 130))
def test_both_engines_give_identical_runs_for_many_settings(seed):
    for replication in range(4):
        both(setting_of(random_settings(seed)), seed, replication)


@pytest.mark.long
@pytest.mark.parametrize("settings", [BRITTLE, DISTRUST, DANGER], ids=["brittle", "distrust", "danger"])
def test_both_engines_agree_where_truces_break(settings):
    for replication in range(4):
        both(setting_of(settings), 3, replication)


def _search(settings: dict[str, Any], wanted: Any, most: int = 80) -> Course:
    for replication in range(most):
        found = simulate_run(settings, 1, replication)
        if wanted(found):
            both(setting_of(settings), 1, replication)
            return found
    raise AssertionError(f"none of {most} courses is of this kind")


def test_a_course_may_end_in_a_direct_war():
    found = _search(DANGER, lambda c: c.truces and c.truces[-1].outcomes["ending"] == "direct_war")
    assert len(found.meetings) == len(found.truces) and not found.trusts
    outcomes = outcomes_of(DANGER, found)
    assert outcomes["direct_war"] == 1.0 and outcomes["ending"] == "direct_war"
    last = found.truces[-1]
    after = (found.ended - last.began) / DAY - last.days
    before = last.began / DAY
    war = ceasefire(setting_of(DANGER), 0).values["war.intensity"]
    expected = before + float(last.outcomes["violence_before"]) + war * after
    assert len(found.truces) == 1 and outcomes["violence"] == pytest.approx(expected)


@pytest.mark.long
def test_a_side_that_loses_trust_refuses_further_talks():
    """Ukraine accepts a permanent cost only while it trusts the guarantee."""
    settings = DISTRUST | {
        "table.line": "current", "talks.uncertainty": "none", "forecast.shift": 0.0, "worth.runs": 128,
        "table.guarantee": "multi-tier", "payoff.later_war": 0.0,  # or no guarantee deters this Russia
        "stakes.line.current.russia": 1.0, "stakes.line.current.ukraine": 0.0, "talks.parameter_sets": 0,
    }  # fmt: skip
    free = setting_of(settings)
    gain = Preferences(free.space, free.values, worth_of(free).table()).gains(5500.0)[0, 1]
    settings["stakes.line.current.ukraine"] = 0.03 - float(gain)  # just worth it at full trust
    found = _search(settings, lambda c: c.broken_off_by == 1 and c.trusts[-1] < 1.0)
    setting = setting_of(settings)
    believed, trusting = (
        Preferences(setting.space, found.values, worth_of(setting).table(trust), found.front.shift)
        for trust in (found.trusts[-1], 1.0)
    )
    gains = [each.gains(found.front.donetsk)[:, 1].max() for each in (believed, trusting)]
    assert gains[0] < 0.0 < gains[1]
    considered = rows_of(found, Event.RETURN_CONSIDERED)
    assert [row.actor for row in considered[-2:]] == [0, 1] and considered[-1].y == found.trusts[-1] < 1.0
    refusing = [row.actor for row in considered[-2:] if row.x == 0.0]
    assert found.broken_off_by == refusing[0]
    assert all(row.x == 1.0 for row in considered[:-2])
    last = found.rows[-1]
    assert last.event == (Event.WAR_ENDS if found.exhausted else Event.WAR_GOES_ON)
    assert found.ended == 1095 * DAY and (last.time == found.ended or found.exhausted)


@pytest.mark.long
def test_a_run_can_have_several_cease_fires_up_to_the_limit():
    found = _search(BRITTLE, lambda c: len(c.truces) >= 3)
    assert [row.x for row in rows_of(found, Event.TALKS_BEGIN)] == [k + 1 for k in range(len(found.meetings))]
    assert len(found.truces) <= min(4, len(found.meetings))
    assert max(len(each.truces) for each in courses(BRITTLE | {"talks.truces": 2}, 1, 12)) == 2


REMEMBERING = DISTRUST | {
    "reliability": 0.7,
    "talks.breakdown_per_year": 4.0,
    "talks.russia": "linear",
    "talks.ukraine": "linear",
    "forecast.shift": 0.0,
    "beliefs.half_life_days": 120.0,
}
COUNTING = REMEMBERING | {"model_version": 13}
"""In model version 13 the sides carry counts for each tier, which fade, and article-5 has a single tier."""


@pytest.mark.long
def test_observed_responses_decay_and_carry_over_to_the_next_cease_fire():
    """Through the pause and through the talks: to the day on which the next cease-fire takes effect."""
    checked = longer = 0
    for replication in range(200):
        if checked >= 5 and longer >= 2 and replication >= 40:
            break
        found = simulate_run(COUNTING, 1, replication, False, scenarios := [])
        assert len(scenarios) == len(found.truces)
        for before, after, scenario in zip(found.truces, found.truces[1:], scenarios[1:], strict=False):
            days = after.began / DAY - (before.began / DAY + before.days)
            assert days >= 14.0
            faded = 0.5 ** (days / 120.0)
            for side in ("", "_ukraine"):
                prefix = "carried.against_ukraine." if side else "carried."
                for what in ("kept", "failed"):
                    value = float(before.outcomes.get(f"remembered_{what}_1{side}", 0.0))
                    assert scenario.values[f"{prefix}{what}.tier_1"] == pytest.approx(value * faded, rel=1e-6)
                    checked += value > 0.0
                    longer += value > 0.0 and days > 14.5
            stance = ("disengaged", "conditional", "committed")[int(before.outcomes["stance_at_end"])]
            assert scenario.values["us.initial_stance"] == stance
        if scenarios:
            assert not any(v for k, v in scenarios[0].values.items() if k.startswith("carried."))
    assert checked >= 5 and longer >= 2


@pytest.mark.slow
def test_each_cease_fire_starts_with_the_reputation_of_the_earlier_ones():
    settings = REMEMBERING | {"table.guarantee": "multi-tier"}
    found = _search(settings, lambda c: len(c.truces) > 1 and c.truces[0].outcomes["partners_due"] > 0)
    for number, truce in enumerate(found.truces):
        for count in ("came", "due"):
            earlier = sum(each.outcomes[f"partners_{count}"] for each in found.truces[:number])
            assert truce.scenario.values[f"carried.{count}"] == pytest.approx(earlier)
    first = found.truces[0].outcomes
    assert (found.trusts[0] > 1.0) == (first["partners_came"] > first["partners_due"])


@pytest.mark.long
def test_trust_follows_from_the_memory_when_new_talks_are_considered():
    """Also after talks that failed, when more has faded; it is the factor under which promises are as believed."""
    settings = COUNTING | {"talks.breakdown_per_year": 12.0}  # some talks must fail after a truce
    worth = worth_of(setting_of(settings))
    checked = after_failure = 0
    for replication in range(600):
        if checked >= 5 and after_failure >= 1:
            break
        found = simulate_run(settings, 1, replication, False, scenarios := [])
        asked = [row for row in found.rows if row.event == Event.RETURN_CONSIDERED and row.actor == 0]
        assert [row.y for row in asked] == found.trusts
        for row in asked:
            ended = [k for k, t in enumerate(found.truces) if t.began + t.days * DAY <= row.time + 1]
            if not ended:
                assert row.y == 1.0
                continue
            truce, scenario = found.truces[ended[-1]], scenarios[ended[-1]]
            days = (row.time - truce.began) / DAY - truce.days
            assert days >= 14.0 - 1e-6
            kept, failed = (
                truce.outcomes[f"remembered_{w}_1"] * 0.5 ** (days / 120) for w in ("kept", "failed")
            )
            stance = str(scenario.values["us.initial_stance"])
            due = engine.delivery_probabilities(scenario)[0].full[0] * (kept + failed)
            believed = promised_mean(scenario) * (1.0 + kept) / (1.0 + due)  # the prior has a weight of one
            assert row.y == pytest.approx(worth.trust_of(truce.code, believed, stance), rel=1e-6)
            if 0.0 < row.y < 2.0:
                found_again = promised_mean(worth.scenario(truce.code, row.y, {"us.initial_stance": stance}))
                assert found_again == pytest.approx(believed, abs=0.03)
            checked += kept + failed > 0.0
            after_failure += days > 14.5
    assert checked >= 5 and after_failure >= 1


def test_memories_of_absent_tiers_decay_but_are_not_erased():
    terms = (("multi-tier", "15"), ("article-5", "15"), ("observe-only", "0"))
    setting = setting_of(
        SHORT | {"model_version": 12}
    )  # whose beliefs have a closed form in the counts alone
    plan, one, bare = (ceasefire(setting, code_of({"guarantee": g, "term": t})) for g, t in terms)
    memory, seen = Memory(), {"stance_at_end": 1}
    half = round(plan.values["beliefs.half_life_days"] * DAY)
    memory.learn(
        plan, seen | {f"remembered_{w}_{k}": 1.0 + k for w in ("kept", "failed") for k in (1, 2, 3)}, 1, 0
    )
    (second, third), strength = memory.promised, memory.strength  # the first tier is Ukraine's own
    for now in (half // 3, half // 3):
        memory.fade(now)
    memory.learn(bare, seen, 2, half)
    assert memory.settings()["carried.kept.tier_3"] == pytest.approx(2.0) and memory.code == 1
    expected = believed_delivery(strength, second, 1.5, 1.5) + believed_delivery(strength, third, 2.0, 2.0)
    assert memory.believed() == pytest.approx(expected / 2)
    memory.learn(one, seen | {"remembered_kept_1": 9.0, "remembered_failed_1": 0.0}, 3, 2 * half)
    assert [memory.settings()[f"carried.kept.tier_{k}"] for k in (1, 3)] == pytest.approx([9.0, 1.0])
    assert memory.believed() == pytest.approx(believed_delivery(strength, memory.promised[0], 9.0, 0.0))
    assert memory.code == 3


def test_remembered_delays_of_either_sign_fade_and_reach_the_next_truce():
    setting, code = (
        setting_of(SHORT),
        code_of({"guarantee": "multi-tier", "term": "15", "binding": "two-sided"}),
    )
    first = ceasefire(setting, code)
    delays = {"remembered_delay_2": 40.0, "remembered_delay_3": -12.0, "remembered_delay_2_ukraine": 6.0}
    memory = Memory()
    memory.learn(first, {"stance_at_end": 1, "partners_came": 0.0, "partners_due": 0.0, **delays}, code, 0)
    memory.fade(round(first.values["beliefs.half_life_days"] * DAY))
    second = ceasefire(setting, code, memory.settings())
    expected = np.array([[0.0, 20.0, -6.0], [0.0, 3.0, 0.0]])
    assert np.asarray(second.world.carried_delay)[:, :3] == pytest.approx(expected)


def test_the_delays_that_a_simulated_truce_ends_with_are_remembered():
    code = code_of({"guarantee": "multi-tier", "term": "15", "deployment": "rear"})
    truce = ceasefire(setting_of(SHORT), code, {"scenario.days": 30.0, "carried.delay.tier_3": 50.0})
    _, outcomes = TRUCES["compiled"](truce, 1, 0, False)
    memory = Memory()
    memory.learn(truce, outcomes, code, 30 * DAY)
    assert 0.0 < memory.settings()["carried.delay.tier_3"] == outcomes["remembered_delay_3"] < 50.0


@pytest.mark.long
@pytest.mark.parametrize(("line", "left"), [("zone", 0.5), ("withdrawal", 0.0)])
def test_land_is_ceded_once(line, left):
    """At later talks, the disputed area excludes ceded and captured land."""
    settings = BRITTLE | {
        "table.line": line,
        "stakes.line.withdrawal.ukraine": 3.0,
        "stakes.line.zone.ukraine": 3.0,
    }
    again = 0
    for found in courses(settings, 4, 36):
        area, moves = found.values["forecast.donetsk_km2"], rows_of(found, Event.FRONT_MOVES)
        limits = [left ** sum(truce.began < row.time for truce in found.truces) for row in moves]
        assert all(0.0 <= row.y <= area * limit for row, limit in zip(moves, limits, strict=True))
        assert found.front.donetsk <= area * left ** len(found.truces)
        assert found.truces or found.front.donetsk > 0.5 * area
        again += any(limit < 1.0 for limit in limits)
    assert again >= 3


@pytest.mark.long
@pytest.mark.parametrize(("army", "factor"), [("800", 1.0), ("600", 1.4)])
def test_a_truce_leaves_a_shift_of_power_that_grows_with_its_length(army, factor):
    """Several cease-fires shift power as much as one of their combined length."""
    settings = BRITTLE | {
        "talks.on_the_table": "guarantee army", "table.army": army, "forecast.shift": 0.1,
        "forecast.regrouping_days": 100.0, "stakes.guarantee.multi-tier.ukraine": 20.0, "abrogation.peace_russia": 15.0,
    }  # fmt: skip
    lengths, several = set(), 0
    for found in (simulate_run(settings, 4, replication, False) for replication in range(32)):
        quiet = sum(truce.days for truce in found.truces)
        assert found.front.shift == pytest.approx(0.1 * factor * (1.0 - 0.5 ** (quiet / 100.0)))
        lengths |= {round(truce.days) for truce in found.truces}
        several += len(found.truces) > 1
    assert len(lengths) >= 4 and several >= 1


STUBBORN = talks_keys(protocol="alternating", russia="boulware", ukraine="boulware", boulware=0.01)


@pytest.mark.long
@pytest.mark.parametrize("strategies", [{}, STUBBORN], ids=["agree", "stubborn"])
def test_the_war_ends_in_exhaustion_at_the_sampled_time(strategies):
    """Between talks, in the pause after a truce, or while they talk."""
    settings = BRITTLE | {"forecast.years": 2.0, "talks.deadline_days": 200.0} | strategies
    every = courses(settings, 8, 40)
    for replication, found in enumerate(every):
        years = exponential(uniforms(8, 0, replication, draws.EXHAUSTION, 0, 0)[0]) * 2.0
        assert outcomes_of(settings, found)["war_ended"] == found.exhausted
        if found.exhausted:
            assert found.fought / DAY == pytest.approx(years * 365.0, abs=1e-6)
            (end,) = rows_of(found, Event.WAR_ENDS, Event.WAR_GOES_ON)
            assert end is found.rows[-1] and (end.event, end.x) == (Event.WAR_ENDS, pytest.approx(years))
        else:
            assert found.fought / DAY < years * 365.0 and not rows_of(found, Event.WAR_ENDS)
    assert 5 <= sum(found.exhausted for found in every) <= 37
    assert not strategies or any(found.meetings[-1].outcome == EXHAUSTION for found in every)


@pytest.mark.long
def test_failed_talks_resume_after_a_pause_up_to_the_limit():
    settings = talks_keys(
        protocol="mediated", pressure=0.0, meetings=3, deadline_days=30.0, breakdown_per_year=3.0
    )
    failed = 0
    for found in courses(SHORT | STUBBORN | settings, 5, 18):
        assert 1 <= len(found.meetings) <= 3
        for before, after in zip(found.meetings, found.meetings[1:], strict=False):
            if before.outcome != AGREED:
                assert after.began - before.ended == 14 * DAY
                failed += 1
        asked = rows_of(found, Event.RETURN_CONSIDERED)
        assert len(asked) == 2 * len(found.trusts) and len(found.trusts) >= len(found.meetings) - 1
        if not found.truces:
            assert set(found.trusts) <= {1.0} and found.front.shift == 0.0
            full = len(found.meetings) == 3
            assert full or found.exhausted or found.broken_off_by >= 0
    assert failed >= 6


@pytest.mark.slow
def test_the_first_cease_fire_equals_a_standalone_run():
    agreed = {r: found for r in range(6) if (found := simulate_run(BRITTLE, 9, r)).truces}
    assert len(agreed) >= 3
    for replication, found in agreed.items():
        first = found.truces[0]
        alone = ceasefire(
            setting_of(BRITTLE), first.code, {"scenario.days": (1095 * DAY - first.began) / DAY}
        )
        rows, outcomes = engine.run(with_own_set(alone, 9, replication), 9, replication)
        rest = found.rows[found.rows.index(rows_of(found, Event.CEASEFIRE_BEGINS)[0]) :]
        assert rest[: len(rows)] == [row._replace(time=row.time + first.began) for row in rows]
        assert first.outcomes == outcomes and first.days == outcomes["days_survived"]


@pytest.mark.slow
def test_a_comprehensive_settlement_delays_the_cease_fire():
    table = {"talks.on_the_table": "sequence", "table.sequence": "comprehensive", "table.line": "current"}
    settings = SHORT | table | {"forecast.shift": 0.0, "abrogation.peace_russia": 40.0}
    found = next(each for r in range(20) if (each := simulate_run(settings, 2, r, False)).truces)
    assert found.truces[0].began - found.meetings[0].ended == 90 * DAY


@pytest.mark.slow
def test_courses_at_different_points_of_a_design_share_their_draws():
    drawn = simulate_run(BRITTLE, 6, 1).values
    assert simulate_run(BRITTLE | {"reliability": 0.9}, 6, 1).values == drawn
    assert simulate_run(BRITTLE | {"forecast.years": 3.0}, 6, 1).values == drawn | {"forecast.years": 3.0}
    assert course(setting_of(BRITTLE, "observe-only"), 6, 1, "compiled").values == drawn
    assert simulate_run(BRITTLE, 6, 0).values != drawn != simulate_run(BRITTLE, 7, 1).values


@pytest.mark.slow
def test_without_uncertainty_a_course_has_the_likeliest_values():
    settings = BRITTLE | {"talks.uncertainty": "none"}
    assert simulate_run(settings, 1, 2, False).values == setting_of(settings).values


def audit(found: Course, outcomes: dict[str, Outcome]) -> None:
    """Check that the outcomes of a run agree with its event log."""
    rows = found.rows
    assert [row.time for row in rows] == sorted(row.time for row in rows)
    begins = [row.time for row in rows if row.event == Event.CEASEFIRE_BEGINS]
    ends = [row.time for row in rows if row.event == Event.ENDING]
    assert len(begins) == len(ends) == len(found.truces) == outcomes["truces"]
    peace = sum(end - begin for begin, end in zip(begins, ends, strict=True)) / DAY
    assert outcomes["days_survived"] == pytest.approx(peace, abs=1e-6)
    over = found.ended  # of war and peace together: the horizon, the war's own end, or direct war
    if found.exhausted:
        (over,) = (row.time for row in rows if row.event == Event.WAR_ENDS)
        assert over == rows[-1].time
    elif found.truces and found.truces[-1].outcomes["ending"] == "direct_war":
        over = ends[-1]
    assert outcomes["days_at_war"] == pytest.approx(over / DAY - peace, abs=1e-6)
    assert outcomes["days_at_war"] == found.fought / DAY and outcomes["war_ended"] == float(found.exhausted)
    talks = [row for row in rows if row.event == Event.TALKS_END]
    agreed = [row for row in talks if row.x == AGREED]
    assert outcomes["agreements"] == len(agreed) and outcomes["agreed"] == float(talks[0].x == AGREED)
    assert outcomes["rounds"] == talks[0].y
    if talks[0].x == AGREED:
        assert outcomes["days_to_agreement"] == pytest.approx(talks[0].time / DAY)
        assert outcomes["gain_russia"] >= -0.1 - 1e-9 and outcomes["gain_ukraine"] >= -0.1 - 1e-9
    else:
        assert math.isnan(outcomes["days_to_agreement"]) and math.isnan(outcomes["from_nash"])
    ground = sum(row.x for row in rows if row.event in (Event.FRONT_MOVES, Event.WAR_GOES_ON))
    ground += sum(float(truce.outcomes["ground_km2"]) for truce in found.truces)
    assert outcomes["ground_km2"] == pytest.approx(ground)
    violence = outcomes["days_at_war"] + sum(truce.outcomes["violence_before"] for truce in found.truces)
    if outcomes["direct_war"] == 0.0:
        assert outcomes["violence"] == pytest.approx(violence, abs=1e-6)
    endings = [truce.outcomes["ending"] for truce in found.truces]
    assert outcomes["collapses"] == endings.count("collapse") + endings.count("abrogation")
    assert all(isinstance(outcomes[name], int | float) for name in OUTCOMES)
    assert {
        name: str if isinstance(value, str) else float for name, value in outcomes.items()
    } == course_outcome_types()
    for name in ("zone", "zone_exists", "admitted", "accepts_russia"):
        assert 0.0 <= outcomes[name] <= 1.0
    share = outcomes["accepts_ukraine_with_response"]
    assert 0.0 <= share <= 1.0 or math.isnan(share)  # of no such packages


@pytest.mark.long
def test_excluded_guarantees_do_not_influence_the_talks():
    """Unavailable packages affect neither the mediator's proposals nor the sides' demands."""
    table = (
        GIVES_WAY
        | talks_keys(on_the_table="line guarantee army sanctions", hypotheses=20)
        | {"worth.runs": 8}
    )
    without = resolve_talks("observe-only", settings=table | {"table.guarantee": "observe-only|multi-tier"})
    alone = resolve_talks(settings=table | {"table.guarantee": "observe-only"})
    agreed = 0
    for replication in range(12):
        here, there = (course(setting, 5, replication, "compiled") for setting in (without, alone))
        assert list(lines(here.rows)) == list(lines(there.rows))
        agreed += here.meetings[0].agreed >= 0
    assert agreed >= 1
