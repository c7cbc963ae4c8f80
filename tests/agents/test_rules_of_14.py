"""The situations that model version 13 got wrong, and what Russia learns in version 14."""

import numpy as np
import pytest

import ceasefire
from agents.reasoning.beliefs import OWN
from agents.reasoning.choice import chance_between
from agents.reasoning.delivery import DOUBTS, WAR_ONCE_SIGNED
from agents.reasoning.forecast import _forecasters
from agents.reasoning.ladder import ATTACK
from agents.russia import Russia
from environment.engine.compiled_scenario import RUSSIA
from environment.rules.draws import DAY
from environment.rules.tiers import commitment_probability, is_delegated
from experiments.compiled import live_run, simulate_many, simulate_over_sets
from experiments.compose import compose
from experiments.settings.scenario import resolve

OF_14 = {"model_version": 14}
EMPTY_PROMISE = {"reliability": 0, "believed_reliability": 0.41}
STEADY = {"cohesion.fatigue": 0, "response.effort_fatigue": 0, "response.record": 0}
COALITION_TIER, LAST_TIER = 1, 2


def runs(settings, framework="multi-tier", count=200, version=14, seed=1):
    scenario = resolve(framework, settings=settings | {"model_version": version})
    return {name: np.asarray(x) for name, x in simulate_over_sets(scenario, seed, range(count)).items()}


def share(ending, *arguments, **keywords):
    return np.mean(runs(*arguments, **keywords)["ending"] == ending)


def risks_war_alone(version):
    study = ceasefire.Study(
        framework="ukraine-acts",
        settings={"model_version": version},
        sample={"method": "assumptions", "size": 8},
    )
    scenarios = (resolve("ukraine-acts", settings=study.settings_at(row)[1]) for row in study.rows())
    return any(simulate_many(each, 1, range(4))["war_risk"].any() for each in scenarios)


def fears_a_response_that_is_off(version):
    off, refused = (
        share("abrogation", settings, version=version)
        for settings in ({"response.to_war": 0}, {"response.open_war": 5})
    )
    return off < refused - 0.02


def misses_the_force_on_the_line(version):
    columns = runs({"framework.deployment.half_life_days": 0}, "forward-tripwire", version=version)
    return np.any((columns["abrogated_by"] == "Russia") & (columns["war_risk"] == 0))


def gives_one_treaty_two_results(version):
    treaty = {"signature_day": 90}
    one, other = (
        runs(each, count=60, version=version) for each in (treaty, treaty | {"us_signature_day": 90})
    )
    return np.any(one["days_survived"] != other["days_survived"])


def starts_a_worthless_war(version):
    alone = share("abrogation", {"war_denial": 1}, "ukraine-acts", version=version)
    late = share("abrogation", {"war_denial": 1, "reliability": 1, "signature_day": 90}, version=version)
    return late > alone + 0.03


def believes_after_years_of_refusals(version):
    five_years = EMPTY_PROMISE | {"scenario.days": 5 * 365}
    usual, slowest = (
        share("survived", settings, count=100, version=version)
        for settings in (five_years, five_years | {"beliefs.spillover": 0.3})
    )
    return usual > slowest + 0.01


def makes_a_disengaged_us_fight(version):
    settings = {
        "framework.tier_3.decision": "automatic",
        "schedule.vote.day": 0,
        "schedule.vote.us.stance": "disengaged",
    }
    columns = runs(settings, version=version)
    assert columns["us_decline"].any()
    return columns["us_force"].any()


def disarms_ukraine_under_article_5(version):
    named, fair = (runs({}, name, 20, version) for name in ("article-5", "collective-defence"))
    return np.any(named["violence"] != fair["violence"])


@pytest.mark.slow
@pytest.mark.parametrize(
    "has_fault",
    [
        risks_war_alone,
        fears_a_response_that_is_off,
        misses_the_force_on_the_line,
        gives_one_treaty_two_results,
        starts_a_worthless_war,
        believes_after_years_of_refusals,
        makes_a_disengaged_us_fight,
        disarms_ukraine_under_article_5,
    ],
)
def test_version_14_mends_a_fault_that_version_13_keeps(has_fault):
    assert has_fault(13)
    assert not has_fault(14)


def test_r13_an_automatic_tier_delegates_a_war_only_in_earlier_versions():
    assert is_delegated(True, False, True) and is_delegated(True, True, False)
    assert not is_delegated(True, True, True) and not is_delegated(False, False, True)


@pytest.mark.parametrize("middle_place", [0.3, 0.5])
def test_r21_interpolation_is_exact_for_a_shift_in_log_odds(middle_place):
    def chance(place):
        return commitment_probability(0.2, -3.0 * place)

    for place in (0.0, 0.1, middle_place, 0.8, 1.0):
        found = chance_between(chance(0.0), chance(middle_place), chance(1.0), middle_place, place)
        assert found == pytest.approx(chance(place))


@pytest.mark.parametrize("known", [(0.0, 0.0, 0.0), (1.0, 0.5, 0.0), (0.9, 0.9, 0.001), (0.4, 0.4, 0.4)])
def test_r21_an_interpolated_chance_never_rises_with_doubt(known):
    chances = [chance_between(*known, 0.5, place) for place in np.linspace(0, 1, 21)]
    assert chances == sorted(chances, reverse=True)
    assert (chances[0], chances[10], chances[20]) == pytest.approx(known)


@pytest.mark.slow
@pytest.mark.parametrize("framework", ["multi-tier", "ad-hoc", "collective-defence"])
def test_what_is_due_is_within_three_points_of_the_exact_chance(framework):
    world = resolve(framework, settings=OF_14).world
    most_doubt = 1.0 - world.p.response_posterior_to_act
    for tier in _forecasters(world, RUSSIA, credibility=1.0)[1:]:
        for stance, by_level in enumerate(tier.due()[:3]):
            for level in range(1, ATTACK + 1):
                exact = [tier.substantial_chance(level, stance, doubt * most_doubt) for doubt in DOUBTS]
                assert by_level[level] == pytest.approx(exact, abs=0.03)


def reputation_after_refusal(**seen):
    russia = compose(resolve(settings=OF_14), 1, 0).parties.leaderships[0]
    for field, value in seen.items():
        russia.record[field] = value
    russia.learns(COALITION_TIER, False, 0.0)
    return 1.0 / (1.0 + russia.record["reputation_due"][OWN, LAST_TIER])


def test_a_refusal_costs_more_reputation_the_graver_and_the_surer_the_breach():
    grave = reputation_after_refusal(level_seen=ATTACK)
    mild = reputation_after_refusal(level_seen=1)
    doubtful = reputation_after_refusal(level_seen=1, doubt_seen=0.8)
    assert grave < mild < doubtful < reputation_after_refusal(level_seen=ATTACK, doubt_seen=np.inf) == 1.0


def came_over_due(settings, seeds, count):
    batches = [runs(settings, count=count, seed=seed) for seed in seeds]
    came, due = (sum(batch[name].sum() for batch in batches) for name in ("partners_came", "partners_due"))
    return came / due


@pytest.mark.parametrize(
    ("settings", "count"),
    [
        pytest.param({}, 100, marks=pytest.mark.slow),
        *(
            pytest.param(settings, 600, marks=pytest.mark.long)
            for settings in ({}, {"reliability": 0.22}, {"us.initial_stance": "committed"})
        ),
    ],
)
def test_steady_partners_deliver_what_is_due_within_5_per_cent(settings, count):
    """The standard error is below 0.02. Version 13, which judges every call as the reference case, gives 0.8."""
    assert came_over_due(STEADY | settings, range(101, 106), count) == pytest.approx(1.0, abs=0.05)


def reputation_around(change):
    """Return Russia's count of responses that came, just before and after a change on day 100."""
    surprising = {"believed_reliability": 0.2, "reliability": 0.9, "abrogation.war_value": 0}
    live = live_run(resolve(settings=OF_14 | surprising | change), 1, 0, keep_log=False)
    counts = []
    for moment in (100 * DAY - 1, 100 * DAY + 1):
        live.go(moment)
        counts.append(float(live.state["leaders"][0]["reputation_came"][OWN, LAST_TIER]))
    assert counts[0] > 0 and live.state["ending"] < 0
    return counts


@pytest.mark.slow
def test_only_an_announced_reliability_revises_a_reputation():
    for change in ({"state.GBR.withdrawal_day": 100}, {"us_signature_day": 100}):
        before, after = reputation_around(change)
        assert after == before
    before, after = reputation_around({"schedule.a.day": 100, "schedule.a.reliability": 0.9})
    assert after < before


@pytest.mark.slow
@pytest.mark.parametrize("signature_day", [70, 100])
def test_assignments_change_what_russia_expects_of_a_us_signature_as_their_schedule_does(signature_day):
    late = OF_14 | {"us_signature_day": signature_day, "days": 80, "abrogation.war_value": 0}
    late |= {"schedule.z.day": 60, "schedule.z.reliability.usa": 0.6}
    changes = [(10, "USA", 0.9), (20, "DEU", 0.1), (30, "USA", 0.41)]
    schedule = {}
    for day, code, value in changes:
        schedule |= {f"schedule.d{day}.day": day, f"schedule.d{day}.state.{code}.reliability": value}
    assigned, scheduled = ceasefire.CeasefireModel(**late), ceasefire.CeasefireModel(**late, **schedule)
    states = {state.iso3: state for state in assigned.parties.responders}
    expected = []
    for day, code, value in changes:
        assigned.run_before(day * DAY)
        states[code].reliability = value
        for model in (assigned, scheduled):
            model.run_before((day + 1) * DAY)
        one, other = (model.parties.leaderships[0].record for model in (assigned, scheduled))
        assert one.tobytes() == other.tobytes() and one["us_signs_day"] == signature_day
        expected.append(float(one["forecast_chance"][OWN, -1, LAST_TIER, WAR_ONCE_SIGNED]))
    assert expected[0] > expected[2] > 0
    assert assigned.run() == scheduled.run()


def test_a_carried_reputation_is_the_one_that_the_same_refusals_would_leave():
    taught = compose(resolve(settings=OF_14), 1, 0).parties.leaderships[0]
    taught.learns(COALITION_TIER, False, 0.0)
    due = float(taught.record["reputation_due"][OWN, LAST_TIER])
    told = compose(resolve(settings=OF_14 | {"carried.due": due}), 1, 0).parties
    assert told.leaderships[0].beliefs.mean(LAST_TIER, 0.0) == taught.beliefs.mean(LAST_TIER, 0.0)
    assert told.leaderships[0].beliefs.mean(LAST_TIER, 0.0) < taught.beliefs.promised.full[LAST_TIER]


class Watchful(Russia):
    """A Russia that learns and decides through Python, by the built-in rules."""

    def learns(self, *arguments):
        super().learns(*arguments)

    def gives_up(self, outlook):
        return super().gives_up(outlook)


@pytest.mark.slow
def test_own_agents_and_both_engines_learn_alike():
    settings = OF_14 | EMPTY_PROMISE | {"us_signature_day": 200}
    stored = runs(settings, count=6)
    assert stored["partners_due"].sum() > 5 and not stored["partners_came"].any()
    for replication in range(6):
        for classes in ({}, {"russia": Watchful}):
            outcomes = ceasefire.CeasefireModel(replication=replication, **settings, **classes).run()
            assert outcomes.items() >= {name: column[replication] for name, column in stored.items()}.items()
