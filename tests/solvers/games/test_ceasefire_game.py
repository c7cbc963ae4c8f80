"""The cease-fire game: agreement with the simulated Russia (R19), its solutions and their descriptions."""

from __future__ import annotations

import dataclasses
import itertools
import json
import math
from functools import cache

import numpy as np
import pytest

from agents.reasoning.reliability import tier_probabilities
from ceasefire.solvers.games.backward import subgame_perfect
from ceasefire.solvers.games.ceasefire_game import BREAK, COALITION, HONOUR, VIOLATOR, ceasefire_game
from ceasefire.solvers.games.ceasefire_parameters import Stakes, case_parameters, shipped_stakes
from ceasefire.solvers.games.ceasefire_solution import (
    credible_from,
    honouring,
    in_doubt,
    solve_ceasefire,
    tier_of,
)
from ceasefire.solvers.games.ceasefire_text import as_sentences
from ceasefire.solvers.games.commitment import answered, best_announced
from ceasefire.solvers.games.flat import Flat, flatten
from ceasefire.solvers.games.profiles import action_values, best_response, expected, responding
from environment.engine.compiled_scenario import RUSSIA
from environment.errors import BadInput
from environment.parties import Situation
from environment.rules.incidents import opportunity_value
from experiments.compose import compose
from experiments.settings.reduced import ALL_FIGHT, EARLIER_RULE
from experiments.settings.scenario import Scenario, resolve
from tests.solvers.games.game_references import stakes_with
from tests.support.scripted_runs import ONE_TIER

FRAMEWORKS = ("multi-tier", "ad-hoc", "collective-defence", "forward-tripwire", "observe-only")
SURE = {"reliability": 1.0, "reliability.ukraine": 1.0}
"""Every state responds where the game's coalition honours a tier."""


@cache
def scenario(framework: str = "multi-tier", **settings: object) -> Scenario:
    """Return a scenario in which Russia has a high incentive to attack but can still be deterred."""
    given = {key.replace("__", "."): value for key, value in settings.items()}
    return resolve(
        framework,
        settings={
            "ladder.expanded_attack.loss": 2.0,
            "payoff.beside_attack": 0.0,
            "payoff.beside_incursion": 0.0,
            "reply.harm": 0.0,
            "response.severity": 0.0,  # the game has one chance for a tier, whatever the level
            "response.war_fear": 0.0,
            "beliefs.delay_discount": 0.0,
            "response.preagreed_mean_hours": 12.0,  # a pre-agreed response is sure to arrive in time
            "payoff.peace_russia": 44.0,
            "halting.by_ukraine": 0.037,  # calibrated values are pinned, so that a refit does not change the game
            "ladder.deep_strike.exposure": 12.7,
            "ladder.expanded_attack.resistance": 2.6,
            **ALL_FIGHT,
            **EARLIER_RULE,  # which the game keeps
            **given,
        },
    )


@cache
def flat_game(belief: float = 0.0, levels: tuple[int, ...] = (5,)) -> Flat:
    return flatten(ceasefire_game(case_parameters(scenario(), levels=levels), belief))


@cache
def clear() -> Stakes:
    """Return stakes with an audience cost so low that the partners clearly prefer to break their promises."""
    return stakes_with(broken_promise_irresolute=3.0)


@cache
def solved(framework: str = "multi-tier", levels: tuple[int, ...] = (5,)) -> dict[str, object]:
    return solve_ceasefire(scenario(framework), levels=levels, stakes=clear())


def ladder(found, value, odds, case):
    """Return the simulated rational Russia's expected utility of each level in sector 3 (R19, R30)."""
    russia = compose(found, keep_log=False).parties.leaderships[RUSSIA]
    for tier, arrives in enumerate(case.arrives):
        russia.kept[0, tier] = odds[tier] * arrives
        russia.failed[0, tier] = 1.0 - odds[tier] * arrives
    situation = Situation(0.0, 3, 0, value, 0.0, 0.0, False, (0, 0, 0, 0), 1.0, True, 1.0, 1.0, 0.0)
    return list(russia.prospects(situation))


def openings(case, odds, stakes):
    """Return the game's value of each first move when Russia best-responds to given response probabilities."""
    flat = flatten(ceasefire_game(case, 0.0, stakes))
    announced = honouring(flat, odds)
    reply = responding(flat, announced, best_response(flat, announced, VIOLATOR).choices)
    return action_values(flat, reply)[next(s for s in flat.sets if s.name == "opportunity").span]


@pytest.mark.slow
@pytest.mark.parametrize("framework", FRAMEWORKS)
@pytest.mark.parametrize(
    ("odds", "better"),
    [((0.9, 0.6, 0.3), 0.5), ((0.5,) * 3, 1.64), ((1.0,) * 3, 1.64), ((0.2, 0.9, 0.7), 1.64)],
)
def test_russias_best_response_has_the_value_that_its_agent_computes(framework, odds, better):
    """Every rule of the violator's side at once, the fear of direct war included."""
    found = scenario(
        framework, rules__russia="rational", planning__last_review_hours=72, payoff__peace_at_start=1, **SURE
    )
    stakes, world = stakes_with(opportunity=better), found.world
    case = case_parameters(found, stakes=stakes, sector=3, reviews=True)
    value = opportunity_value(
        world.salience[3], world.force[RUSSIA][3], world.p.opportunities_value_sigma, better
    )
    said = ladder(found, value, odds, case)
    assert openings(case, odds, stakes) == pytest.approx([said[i] for i in (0, 4, 5)], abs=1e-9)


@pytest.mark.slow
@pytest.mark.parametrize("framework", ["multi-tier", "article-5"])
def test_the_game_agrees_with_the_ladder_where_some_partners_do_not_fight(framework):
    choices = {"response.fights": 0.8, "response.fights_no_troops": 0.0, "response.fights_usa": 0.6}
    found = scenario(
        framework, rules__russia="rational", planning__last_review_hours=72, payoff__peace_at_start=1,
        **SURE | choices,
    )  # fmt: skip
    stakes, odds = stakes_with(opportunity=1.64), (0.9, 0.6, 0.8)
    case, world = case_parameters(found, stakes=stakes, sector=3, reviews=True), found.world
    value = opportunity_value(
        world.salience[3], world.force[RUSSIA][3], world.p.opportunities_value_sigma, 1.64
    )
    said = ladder(found, value, odds, case)
    assert openings(case, odds, stakes) == pytest.approx([said[i] for i in (0, 4, 5)], abs=1e-9)
    assert case.punishment[-1] < case_parameters(scenario(framework)).punishment[-1]


@pytest.mark.slow
def test_a_two_percent_error_in_any_game_parameter_is_detected():
    found = scenario(war__per_exchange=0.0, rules__russia="rational", planning__last_review_hours=72.0)
    case = case_parameters(found, sector=3, reviews=True)
    right = openings(case, (0.5,) * 3, shipped_stakes())
    for field in ("punishment", "denial", "flow", "known", "forgone", "resistance", "confirm_rate"):
        off = dataclasses.replace(case, **{field: tuple(1.02 * x for x in getattr(case, field))})
        assert np.abs(openings(off, (0.5,) * 3, shipped_stakes()) - right).max() > 1e-3, field


def test_a_tier_s_cost_time_and_risk_are_those_of_the_scenario():
    case, world = case_parameters(scenario(), levels=(5,)), scenario().world
    arrives = np.array(tier_probabilities(scenario(**SURE).world).strength)
    assert case.effort == pytest.approx(arrives * world.tiers.cost[RUSSIA][:3])
    assert case.due == (0, 1, 2) and case.times == (24, 24, 72)  # the first arrives, the others are called
    assert 0.4 * world.p.war_per_exchange < case.risk[2][5] < world.p.war_per_exchange


def test_a_tier_whose_lead_never_fights_has_no_combat_cost_and_no_risk():
    found = scenario(response__fights_usa=0.0)
    case, tiers = case_parameters(found, levels=(5,)), found.world.tiers
    arrives = tier_probabilities(scenario(**SURE).world).strength[2]
    assert case.effort[2] == pytest.approx(arrives * (tiers.cost[RUSSIA][2] - tiers.force_cost[RUSSIA][2]))
    assert case.risk[2][5] == 0.0 < case.risk[1][5]


@pytest.mark.parametrize("level", [4, 5])
@pytest.mark.parametrize("kept", [0.0, 0.3, 1.0])
def test_payoffs_with_one_tier_match_a_direct_calculation(level, kept):
    """Russia never stops."""
    case, at = case_parameters(scenario(ONE_TIER), levels=(level,)), shipped_stakes()
    (hours,), severity = case.times, case.severity[level]
    slow, fast = case.base / case.resistance[level], (case.base + case.denial[0]) / case.resistance[level]
    confirmed = -math.expm1(-case.confirm_rate[level] * (hours - case.delay))
    war = case.risk[0][level]

    def stay(rate: float, span: float) -> tuple[float, float]:
        return math.exp(-rate * span), -math.expm1(-rate * span) / rate

    def rest(rate: float) -> tuple[float, float]:
        """Russia's and the coalition's payoff of the stage after the tier."""
        goes, spent = stay(rate, case.tail)
        lost = at.collapse.value if level == 5 else 0.0
        daily = war / 24.0 if rate == fast else 0.0  # an exchange of fire each day under the tier
        flow = case.flow[level] + daily * case.war
        harm = at.harm.value * severity + daily * at.direct_war.value
        return flow * spent + goes * case.final[level], -harm * spent - goes * lost

    goes, spent = stay(slow, hours)
    open_end, answered_end = rest(slow), rest(fast)
    struck = (
        -case.punishment[0] + goes * war * case.war,  # after a halt nobody is left to exchange fire with
        -case.effort[0] - goes * war * at.direct_war.value,
    )
    broken = (0.0, -at.broken_promise_irresolute.value)
    gained = case.flow[level] * spent - case.known[level] - case.forgone[level]
    first = (gained, -at.harm.value * severity * spent)
    said = [
        first[i]  # the tier answers the breach, so it falls due on a halt as well
        + confirmed * (kept * struck[i] + (1.0 - kept) * broken[i])
        + goes * (1.0 - confirmed * kept) * open_end[i]
        + goes * confirmed * kept * (1.0 - war) * answered_end[i]
        for i in (0, 1)
    ]
    flat = flatten(ceasefire_game(case, 0.0))
    on = {s.name: "persist" for s in flat.sets if s.player == VIOLATOR and "persist" in s.actions}
    begins = next(s for s in flat.sets if s.name == "opportunity").actions[1]
    behaviour = responding(flat, honouring(flat, (kept,)), on | {"opportunity": begins})
    assert expected(flat, behaviour) == pytest.approx(said, rel=1e-12)


def test_a_resolute_coalition_honours_every_tier_and_the_irresolute_breaks_the_last():
    resolute, irresolute = (subgame_perfect(flat_game(belief).game).choices for belief in (1.0, 0.0))
    assert {a for name, a in resolute.items() if "tier" in name.rpartition("|")[2]} == {HONOUR}
    assert {a for name, a in irresolute.items() if name.endswith("tier 3")} == {BREAK}
    assert HONOUR in {a for name, a in irresolute.items() if name.endswith("tier 1")}


def test_only_the_first_tier_is_triggered_after_a_halt():
    """The 24-hour tier answers a breach; coalition forces and the last tier come only if hostilities go on (R12)."""
    halted = [s.name for s in flat_game().sets if s.player == COALITION and "halted" in s.name]
    assert halted and {tier_of(name) for name in halted} == {0}


def test_the_last_tier_is_triggered_only_by_a_major_attack():
    called = [
        s.name for s in flat_game(0.0, (4, 5)).sets if s.player == COALITION and s.name.endswith("tier 3")
    ]
    assert called and all("escalates" in name or "expanded attack" in name for name in called)


def test_a_clock_from_verification_and_a_later_deadline_move_the_stages():
    settings = {"framework.clock.starts": "verification"}
    case, moved = case_parameters(scenario()), case_parameters(resolve("multi-tier", settings=settings))
    assert moved.times == pytest.approx([t + case.delay for t in case.times])
    later = case_parameters(resolve("multi-tier", settings={"framework.tier_2.opens_hours": 36.0}))
    assert later.times == pytest.approx((24.0, 36.0, 72.0))


def test_an_honoured_ad_hoc_response_can_arrive_too_late():
    late = case_parameters(scenario("ad-hoc", beliefs__force_that_counts=0.4)).arrives
    assert 0.5 < late[2] < 0.95, "argued after each breach, a few of the decided responses come too late"
    assert case_parameters(scenario()).arrives == (1.0, 1.0, 1.0)


@pytest.mark.slow
@pytest.mark.parametrize("framework", ["multi-tier", "article-5", "forward-tripwire"])
def test_the_best_announced_strategy_beats_the_promise_and_beats_having_no_commitment(framework):
    found = solved(framework)
    best, kept, without = (
        found[k]["coalition"] for k in ("best_announced", "as_promised", "without_commitment")
    )
    assert best >= max(kept, without) - 1e-6


@pytest.mark.slow
def test_commitment_deters_the_attack_that_discretion_does_not():
    found = solved()
    assert found["without_commitment"]["opening"] == "expanded attack"
    assert found["as_promised"] == {"russia": 0.0, "coalition": 0.0, "opening": "comply"}
    assert found["without_commitment"]["coalition"] < -5.0
    assert [t["credible"] for t in found["tiers"]] == ["always", "never", "never"]


def test_a_promise_becomes_credible_at_the_audience_cost_that_pays_for_it():
    """The threshold (a* in T6) must cover the effort and the risk of war of the last tier."""
    case, stakes = case_parameters(scenario(), levels=(5,)), clear()
    found = credible_from(case, stakes, 2)
    assert found is not None and solved()["tiers"][2]["credible_from"] == found
    for cost, credible in ((found - 0.02, False), (found + 0.02, True)):
        changed = stakes_with(broken_promise_irresolute=cost)
        choices = subgame_perfect(ceasefire_game(case, 0.0, changed)).choices
        assert all(a == HONOUR for name, a in choices.items() if name.endswith("tier 3")) is credible
    # Honouring costs effort, an exchange of fire at the delivery, and one for each day on which Russia goes on.
    exchange = case.risk[2][5] * stakes.direct_war.value
    days = case.tail / 24.0
    assert case.effort[2] + exchange <= found <= case.effort[2] + exchange * (1.0 + days)
    assert credible_from(case, stakes_with(direct_war=1e5), 2) is None


@pytest.mark.slow
def test_the_exact_commitment_is_at_least_as_good_as_a_grid_search():
    """At an opportunity that even the whole plan does not deter, a finer announcement is worth more."""
    stakes = stakes_with(opportunity=1.9)
    flat = flatten(ceasefire_game(case_parameters(scenario(), stakes=stakes, levels=(5,)), 0.0, stakes))
    exact = best_announced(flat, COALITION).payoffs[COALITION]
    tried = [
        answered(flat, honouring(flat, odds), COALITION).payoffs[COALITION]
        for odds in np.ndindex(5, 5, 5)
        for odds in (tuple(x / 4 for x in odds),)
    ]
    assert exact >= max(tried) - 1e-6
    assert exact > answered(flat, honouring(flat, (1.0, 1.0, 1.0)), COALITION).payoffs[COALITION] + 1.0


def test_noisy_observation_gives_bagwells_three_equilibria():
    """One equilibrium has no commitment, one has almost none, and one has almost full commitment."""
    seen = solved()["seen"]
    t, kept = seen["tremble"], seen["perfectly"]["coalition"]
    left, other = (x * solved()["without_commitment"]["coalition"] for x in (t, 1.0 - t))
    attacked = kept * (1.0 - t) / t
    for row in seen["through_noise"]:
        carried, e = [e["carried_out"] for e in row["equilibria"]], row["noise"]
        assert len(carried) == 3 and carried[0] == 0.0
        assert row["worst"] == pytest.approx(seen["not_at_all"]["best"])
        # Near commitment, Russia attacks just so often when it sees the other plan that the two are worth the same.
        attacks = (left - kept) / ((1.0 - e) * (left - other) - e * (kept - attacked))
        assert row["best"] == pytest.approx(kept - e * attacks * (kept - attacked), abs=1e-6)
    first, last = seen["through_noise"][0], seen["through_noise"][-1]
    assert first["equilibria"][2]["carried_out"] > last["equilibria"][2]["carried_out"] > 0.0
    assert len(seen["not_at_all"]["equilibria"]) == 1


def test_a_promise_kept_against_expectation_tells_russia_which_plan_it_faces():
    """After a tremble, the committed coalition gets the same payoff as against an undeterred attack."""
    found = solved()["seen"]
    stakes = stakes_with(broken_promise_irresolute=3.0, opportunity=1.9)
    flat = flatten(ceasefire_game(case_parameters(scenario(), stakes=stakes, levels=(5,)), 0.0, stakes))
    attacked = answered(flat, honouring(flat, (1.0, 1.0, 1.0)), COALITION).payoffs[COALITION]
    assert attacked < -10.0
    assert found["perfectly"]["coalition"] == pytest.approx(found["tremble"] * attacked)


@pytest.mark.slow
def test_a_certain_prior_gives_the_perfect_information_equilibrium():
    case, stakes = case_parameters(scenario(), levels=(5,)), clear()
    for belief in (0.0, 1.0):
        sure = subgame_perfect(ceasefire_game(case, belief, stakes)).payoffs
        doubt = in_doubt(case, belief, stakes)
        assert (doubt["russia"], doubt["coalition"]) == pytest.approx(sure, abs=0.15)


@pytest.mark.slow
def test_violations_fall_with_the_belief_that_the_coalition_is_resolute():
    case, stakes = case_parameters(scenario(), levels=(5,)), shipped_stakes()
    violates = [in_doubt(case, belief, stakes)["violates"] for belief in (0.0, 0.02, 0.9, 1.0)]
    assert violates[0] > 0.99 and violates[-1] < 0.01 and violates[-2] < 0.01
    assert all(b <= a + 1e-6 for a, b in itertools.pairwise(violates))


@pytest.mark.slow
def test_the_reported_precision_is_the_one_reached():
    case = case_parameters(scenario(ONE_TIER), levels=(5,))
    assert in_doubt(case, 0.5, shipped_stakes(), 1.0)["precision"] == 1.0
    assert 5.0 < in_doubt(case, 0.5, shipped_stakes(), 1e6)["precision"] < 1e6


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize("framework", FRAMEWORKS)
def test_the_solution_is_json_compatible_and_described_in_sentences(framework):
    found = solved(framework)
    assert json.loads(json.dumps(found)) == found
    lines = as_sentences(found)
    assert all(line.rstrip(")").endswith(".") for line in lines) and framework in lines[0]
    if framework == "multi-tier":
        text = " ".join(lines)
        assert "is not credible: the coalition always prefers to break its promise" in text
        worth = found["as_promised"]["coalition"] - found["without_commitment"]["coalition"]
        assert f"changes the coalition's payoff by +{worth:.2f}." in text
        assert "(depending on the equilibrium) if Russia misreads it" in text
        seen = found["seen"]["perfectly"]["coalition"]
        assert "Suppose that the coalition can commit" in text
        assert f"is then {seen:.2f} if Russia sees the commitment perfectly" in text
    assert "units of effort" in lines[1] and "units of utility" in lines[1]


@pytest.mark.long
@pytest.mark.parametrize("belief", [0.0, 0.45])
def test_a_game_with_two_levels_uses_grid_search_and_says_so(belief):
    found = solve_ceasefire(scenario(), levels=(4, 5), belief=belief, stakes=clear())
    assert found["in_doubt"]["violates"] > 0.99 and found["in_doubt"]["gap"] < 0.1
    assert found["without_commitment"]["opening"] == "local incursion"
    assert found["best_announced"]["found"] == "among odds by tier"
    assert found["best_announced"]["coalition"] >= found["without_commitment"]["coalition"] - 1e-9
    assert any("grid search" in line for line in as_sentences(found))


def test_invalid_game_parameters_are_refused():
    with pytest.raises(BadInput, match="levels"):
        case_parameters(scenario(), levels=(3, 5))
    with pytest.raises(BadInput, match="as one player"):
        case_parameters(scenario(state__DEU__reliability=0.9))
    with pytest.raises(BadInput, match="belief"):
        ceasefire_game(case_parameters(scenario(), levels=(5,)), 1.5)
    with pytest.raises(BadInput, match="information sets"):
        solve_ceasefire(scenario(), levels=(1, 2, 3, 4, 5))
    with pytest.raises(BadInput, match="stakes"):
        stakes_with(harmony=1.0)
    with pytest.raises(BadInput, match="tremble"):
        stakes_with(tremble=0.9)


def test_every_stake_has_a_unit_a_source_and_a_range():
    for name in Stakes.model_fields:
        stake = getattr(shipped_stakes(), name)
        assert stake.unit and stake.source and stake.status == "assumed" and stake.note, name
        assert stake.low <= stake.value <= stake.high and stake.low < stake.high, name
