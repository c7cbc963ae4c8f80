"""What the sides believe of the partners, and how the partners' conduct changes it (R21)."""

import numpy as np

from agents.reasoning.belief_view import expected_answer
from environment.rules.draws import DAY
from experiments.compiled import live_run
from experiments.compose import compose
from tests.relations.designs import FIXED_STANCE, TIRELESS, scenario
from tests.relations.test_same_runs import RUNS, SEED, differing_runs
from tests.support.dice import Dice

REPUTATIONS = 62
"""What an address of the dice is for."""
ROUNDING = 1e-9
STEADY_US = FIXED_STANCE | {"us.initial_stance": "committed"}


def dice_of(design):
    return Dice(REPUTATIONS, design.number)


def any_learning(dice):
    """Return a spillover, which may be off, and sometimes a doctrine or a late US signature."""
    context = dice.pick(
        [{}, {"doctrine.major": "force", "doctrine.broken_penalty": 0.5}, {"us_signature_day": 40}]
    )
    return {"beliefs.spillover": dice.pick([0, 0.3, 1.5])} | context


def partner_tiers(case):
    return [tier for tier in range(case.world.tiers.size) if case.world.tiers.partners[tier]]


def test_a_believed_reliability_equals_a_hidden_change_on_day_0(designs):
    for design in designs:
        dice = dice_of(design)
        belief = design.settings["reliability"]
        truth = dice.pick([0.0, dice.share(), 1.0])
        settings = design.settings | any_learning(dice)
        believed = settings | {"reliability": truth, "believed_reliability": belief}
        hidden = settings | {"schedule.a.day": 0, "schedule.a.public": 0, "schedule.a.reliability": truth}
        assert differing_runs(believed, hidden) == 0, design.number


def test_believing_the_truth_changes_nothing(designs):
    for design in designs:
        settings = design.settings | any_learning(dice_of(design))
        believed = settings | {"believed_reliability": settings["reliability"]}
        assert differing_runs(believed, settings) == 0, design.number


def test_announcing_what_was_first_believed_changes_nothing(designs):
    for design in designs:
        settings = design.settings | {"beliefs.spillover": 1}
        announcement = {"schedule.a.day": 60, "schedule.a.reliability": settings["reliability"]}
        assert differing_runs(settings | announcement, settings) == 0, design.number


def test_more_spillover_never_raises_trust_after_refusals_alone(designs):
    for design in designs:
        dice = dice_of(design)
        settings = design.settings | STEADY_US | {"beliefs.credibility": 0.5 + dice.share() / 2}
        tiers = partner_tiers(scenario(settings))
        refusals = [dice.pick(tiers) for _ in range(dice.whole(0, 20))]
        refusals.append(tiers[-1])  # an earlier tier may be too weak for any substantial force to be due
        beliefs = []
        for spillover in (0, 0.3, 1.5, 100):
            russia = compose(scenario(settings | {"beliefs.spillover": spillover}), 1, 0).parties.leaderships[
                0
            ]
            for day, tier in enumerate(refusals):
                russia.learns(tier, False, 24.0 * day)
            beliefs.append([expected_answer(russia.record, tier, True, 1000.0)[0] for tier in tiers])
        assert (np.diff(beliefs, axis=0) <= ROUNDING).all(), design.number
        assert (np.array(beliefs[-1]) < beliefs[0]).any(), design.number


def beliefs_of(live, tiers, day):
    """Return Russia's chances that some tiers respond to a lesser breach and to a major attack."""
    russia = live.state["leaders"][0]
    return np.array(
        [expected_answer(russia, tier, major, 24.0 * day)[0] for tier in tiers for major in (0, 1)]
    )


def first_beliefs(settings):
    case = scenario(settings)
    return beliefs_of(live_run(case, SEED, 0, keep_log=False), partner_tiers(case), day=0)


def mean_belief_after_a_year(settings):
    """Its standard error is about 1 point, and the smallest true change in any design about 3."""
    case = scenario(settings)
    beliefs = []
    for replication in range(120):
        live = live_run(case, SEED, replication, keep_log=False)
        live.go(365 * DAY)
        beliefs.append(beliefs_of(live, partner_tiers(case), day=365))
    return np.mean(beliefs)


def test_the_belief_moves_towards_what_is_delivered(designs):
    """Fatigue is off, because reliable partners who tire can deliver fewer substantial forces than were due."""
    for design in designs:
        settings = design.settings | STEADY_US | TIRELESS | {"beliefs.spillover": 1}
        overrated = settings | {"believed_reliability": 0.7, "reliability": 0.05}
        underrated = settings | {"believed_reliability": 0.2, "reliability": 1.0}
        assert mean_belief_after_a_year(overrated) < first_beliefs(overrated).mean(), design.number
        assert mean_belief_after_a_year(underrated) > first_beliefs(underrated).mean(), design.number


def test_after_an_announcement_the_belief_lies_between_the_earlier_one_and_the_announced_one(designs):
    day = 45
    for design in designs:
        dice = dice_of(design)
        belief, truth = dice.some([0.05, 0.4, 0.9], 2)
        settings = design.settings | STEADY_US | {"beliefs.credibility": dice.pick([0.6, 1.0])}
        learning = {
            "believed_reliability": belief,
            "reliability": truth,
            "beliefs.spillover": dice.pick([0.3, 5]),
        }
        for reliability in (truth, dice.share()):
            announced = first_beliefs(settings | {"reliability": reliability})
            case = scenario(
                settings | learning | {"schedule.a.day": day, "schedule.a.reliability": reliability}
            )
            tiers = partner_tiers(case)
            checked_runs = 0
            for replication in range(RUNS):
                live = live_run(case, SEED, replication, keep_log=False)
                live.go(day * DAY)
                earlier = beliefs_of(live, tiers, day)
                live.go(day * DAY + 1)
                later = beliefs_of(live, tiers, day)
                checked_runs += int(live.state["period"])
                assert (later >= np.minimum(earlier, announced) - ROUNDING).all(), design.number
                assert (later <= np.maximum(earlier, announced) + ROUNDING).all(), design.number
            assert checked_runs > 0
