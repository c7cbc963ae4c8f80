"""Solve the cease-fire game under five assumptions about the coalition's ability to commit.

- Without commitment, an irresolute coalition responds only if that pays at the time (subgame-perfect equilibrium).
- As promised, every tier is carried out, and Russia knows it.
- With the best announcement, the coalition commits to its optimal, possibly mixed, strategy (Stackelberg equilibrium).
- With noisy observation, the coalition commits to the framework or keeps its discretion, and Russia may misread which.
  Russia's choice occasionally miscarries (a tremble), so even a promise that deters has a cost.
- In doubt, Russia has only a prior that the coalition is resolute. A logit equilibrium at high precision approximates
  the sequential equilibrium.
"""

from __future__ import annotations

import itertools
import math
from typing import Any, NamedTuple

import numpy as np

from ceasefire.solvers.games.backward import subgame_perfect
from ceasefire.solvers.games.bimatrix import equilibria
from ceasefire.solvers.games.ceasefire_game import COALITION, HONOUR, VIOLATOR, ceasefire_game
from ceasefire.solvers.games.ceasefire_parameters import (
    EXPANDED_LEVEL,
    CaseParameters,
    Stakes,
    case_parameters,
    shipped_stakes,
)
from ceasefire.solvers.games.commitment import Announced, answered, best_announced
from ceasefire.solvers.games.flat import Flat, Floats, flatten
from ceasefire.solvers.games.logit import logit_limit
from ceasefire.solvers.games.noisy_commitment import equilibria_observed
from ceasefire.solvers.games.profiles import action_values, best_response, expected, nash_conv, responding
from ceasefire.solvers.games.tree import Game
from environment.engine.compiled_scenario import RUSSIA
from environment.errors import BadInput
from experiments.settings.scenario import Scenario

NOISES = (0.01, 0.05, 0.2)
"""Probabilities of Russia misreading the coalition's commitment, for which the game is solved."""
LIMIT_PRECISION = 5.0
"""Precision (lambda) of the logit equilibrium that approximates the sequential equilibrium."""
COST_PARTS = 100
"""Resolution of the search for the audience cost that makes a tier credible, in steps per unit of effort."""
EXACT_SETS = 60
"""Maximum number of information sets for which the optimal commitment is exact; larger games use a grid search."""
MOST_SETS = 600
"""Maximum number of information sets in a game that is solved; this size takes about half a minute."""
FIFTHS = tuple(k / 5 for k in range(6))


class Plans(NamedTuple):
    """Payoff matrices for commitment (row 0) and discretion (row 1), against Russia's best response to each."""

    russia: Floats
    coalition: Floats


def honouring(flat: Flat, odds: tuple[float, ...]) -> Floats:
    """Return the strategy profile in which the coalition honours each tier with a fixed probability.

    Parameters
    ----------
    flat
        A cease-fire game.
    odds
        Probability by tier.
    """
    profile = flat.uniform()
    for each in flat.sets:
        if each.player == COALITION:
            p = odds[tier_of(each.name)]
            profile[each.span] = [p, 1.0 - p]
    return profile


def tier_of(name: str) -> int:
    """Return the zero-based tier named in one of the coalition's information sets."""
    return int(name.rpartition("tier ")[2]) - 1


def solve_ceasefire(
    scenario: Scenario,
    *,
    levels: tuple[int, ...] = (4, EXPANDED_LEVEL),
    belief: float | None = None,
    stakes: Stakes | None = None,
) -> dict[str, Any]:
    """Solve a scenario's game between Russia and the coalition, with and without commitment.

    Parameters
    ----------
    scenario, levels, stakes
        As for `case_parameters`.
    belief
        Russia's prior that the coalition is resolute; None takes the reliability of the state that leads the last tier.

    Returns
    -------
    dict
        Plain values (utility of Russia, effort of the coalition; 0 each if Russia complies and nobody acts);
        `as_sentences` describes them.

    Raises
    ------
    BadInput
        If the levels are invalid or make the game too large to solve.
    """
    stakes = stakes or shipped_stakes()
    case = case_parameters(scenario, stakes=stakes, levels=levels)
    game = ceasefire_game(case, 0.0, stakes)
    flat = flatten(game)
    if len(flat.sets) > MOST_SETS:
        raise BadInput(
            "levels",
            levels,
            f"fewer levels: the game has {len(flat.sets)} information sets, and the limit is {MOST_SETS}",
        )
    n = len(case.trigger)
    prior = belief if belief is not None else _promised_reliability(scenario) if n else 0.0
    spe, calls = _without_commitment(game, flat)
    promised, silent = (answered(flat, honouring(flat, (x,) * n), COALITION) for x in (1.0, 0.0))
    return {
        "framework": scenario.framework.name,
        "levels": list(levels),
        "opportunity": stakes.opportunity.value,
        "belief": prior,
        "audience_cost": stakes.broken_promise_irresolute.value,
        "tiers": [
            _tier(k, tier.name, case, stakes, calls) for k, tier in enumerate(scenario.framework.tiers)
        ],
        "unanswered": _outcome(flat, silent),
        "without_commitment": _outcome(flat, spe),
        "as_promised": _outcome(flat, promised),
        "best_announced": _best_announced(flat, n, spe),
        "in_doubt": in_doubt(case, prior, stakes),
        "seen": _observed_commitment(_plans(flat, spe, n), stakes.tremble.value) if n else None,
    }


def _promised_reliability(scenario: Scenario) -> float:
    """Return the reliability of the last tier's leader, or of its first state if it has no leader."""
    world = scenario.world
    last = world.tiers.size - 1
    return world.reliability[last][world.tiers.called[RUSSIA][last][0]]


def _without_commitment(game: Game, flat: Flat) -> tuple[Announced, dict[str, str]]:
    """Return the subgame-perfect equilibrium and the coalition's actions in it, with ties in its favour."""
    equilibrium = subgame_perfect(game, favour=COALITION)
    behaviour = responding(flat, flat.uniform(), dict(equilibrium.choices))
    calls = {s.name: equilibrium.choices[s.name] for s in flat.sets if s.player == COALITION}
    return Announced(equilibrium.payoffs, behaviour), calls


def _tier(k: int, name: str, case: CaseParameters, stakes: Stakes, calls: dict[str, str]) -> dict[str, Any]:
    """Return a summary of a tier's credibility: how often the coalition honours it without being committed."""
    honoured = [action == HONOUR for called, action in calls.items() if tier_of(called) == k]
    always = bool(honoured) and all(honoured)
    return {
        "tier": k + 1,
        "name": name,
        "hours": case.due_hours(k),
        "calls": len(honoured),
        "honoured": sum(honoured),
        "credible": "always" if always else "sometimes" if any(honoured) else "never",
        "credible_from": stakes.broken_promise_irresolute.value if always else credible_from(case, stakes, k),
    }


def credible_from(case: CaseParameters, stakes: Stakes, tier: int) -> float | None:
    """Return the smallest audience cost of a broken promise at which the coalition always honours a tier.

    Parameters
    ----------
    tier
        Zero-based index of the tier. The audience cost applies to all tiers.

    Returns
    -------
    float or None
        The cost in units of effort, to two decimals. None if the tier is never triggered, or if even the highest cost
        of a resolute coalition is not enough.
    """

    def always(cost: float) -> bool:
        own = stakes.broken_promise_irresolute.model_copy(update={"value": cost})
        changed = stakes.model_copy(update={"broken_promise_irresolute": own})
        choices = subgame_perfect(ceasefire_game(case, 0.0, changed), favour=COALITION).choices
        honoured = [a == HONOUR for name, a in choices.items() if name.endswith(f"tier {tier + 1}")]
        return bool(honoured) and all(honoured)

    low, high = stakes.broken_promise_irresolute.value, stakes.broken_promise_resolute.high
    if not always(high):
        return None
    while high - low > 1 / COST_PARTS:
        middle = 0.5 * (low + high)
        low, high = (low, middle) if always(middle) else (middle, high)
    return math.ceil(high * COST_PARTS) / COST_PARTS


def _outcome(flat: Flat, announced: Announced) -> dict[str, Any]:
    first = flat.named(announced.behaviour)["opportunity"]
    opening = max(first, key=lambda action: first[action])
    return {
        "russia": announced.payoffs[VIOLATOR],
        "coalition": announced.payoffs[COALITION],
        "opening": opening,
    }


def _best_announced(flat: Flat, tiers: int, spe: Announced) -> dict[str, Any]:
    """Return the outcome of the coalition's optimal commitment, and the method that found it."""
    if len(flat.sets) <= EXACT_SETS:
        return _outcome(flat, best_announced(flat, COALITION)) | {"found": "exactly", "odds": None}
    best: Announced = answered(flat, spe.behaviour, COALITION)
    odds: tuple[float, ...] | None = None
    for each in itertools.product(FIFTHS, repeat=tiers):
        candidate = answered(flat, honouring(flat, each), COALITION)
        if candidate.payoffs[COALITION] > best.payoffs[COALITION] + 1e-9:
            best, odds = candidate, each
    return _outcome(flat, best) | {"found": "among odds by tier", "odds": list(odds) if odds else None}


def in_doubt(
    case: CaseParameters, belief: float, stakes: Stakes, precision: float = LIMIT_PRECISION
) -> dict[str, Any]:
    """Solve the game in which Russia does not know whether the coalition is resolute.

    Parameters
    ----------
    belief
        Russia's prior probability that the coalition is resolute.
    precision
        Target precision of the logit equilibrium; numerical limits may stop the solver earlier.

    Returns
    -------
    dict
        The payoffs, the probability that Russia violates, the NashConv (``gap``) and the precision reached.
    """
    flat = flatten(ceasefire_game(case, belief, stakes))
    equilibrium = logit_limit(flat, precision)
    russia, coalition = map(float, expected(flat, equilibrium.behaviour))
    violates = 1.0 - flat.named(equilibrium.behaviour)["opportunity"]["comply"]
    gap = nash_conv(flat, equilibrium.behaviour)
    return {
        "russia": russia,
        "coalition": coalition,
        "violates": violates,
        "gap": gap,
        "precision": equilibrium.precision,
    }


def _plans(flat: Flat, spe: Announced, tiers: int) -> Plans:
    """Return the payoffs of commitment and of discretion, against Russia's best response to each."""
    plans = (honouring(flat, (1.0,) * tiers), spe.behaviour)
    replies = [_reply(flat, plan, other) for plan, other in (plans, plans[::-1])]
    worth = np.array([[expected(flat, responding(flat, plan, r)) for r in replies] for plan in plans])
    return Plans(worth[..., VIOLATOR], worth[..., COALITION])


def _reply(flat: Flat, plan: Floats, other: Floats) -> dict[str, str]:
    """Return Russia's best response to `plan`, switching to that against `other` wherever `plan` is ruled out."""
    own, surprised = (best_response(flat, each, VIOLATOR, favour=COALITION).choices for each in (plan, other))
    excluded = np.isnan(action_values(flat, plan))
    return {s.name: (surprised if excluded[s.first] else own)[s.name] for s in flat.sets if s.name in own}


def trembling(payoffs: Floats, chance: float) -> Floats:
    """Return the expected payoffs when the follower plays an unintended action with probability `chance`.

    Parameters
    ----------
    payoffs
        Shape (plans, replies), two replies or more.
    chance
        Probability of a tremble, spread evenly over the other actions.
    """
    others = (payoffs.sum(axis=1, keepdims=True) - payoffs) / (payoffs.shape[1] - 1)
    trembled: Floats = (1.0 - chance) * payoffs + chance * others
    return trembled


def _observed_commitment(plans: Plans, tremble: float) -> dict[str, Any]:
    """Return the value of commitment when Russia observes it perfectly, with noise, or not at all."""
    a, b = trembling(plans.coalition, tremble), trembling(plans.russia, tremble)
    blind = [(float(e.row[0]), *e.payoffs) for e in equilibria(a, b)]
    rows = []
    for noise in NOISES:
        outcomes = [(float(e.row[0]), *e.payoffs) for e in equilibria_observed(a, b, noise)]
        rows.append({"noise": noise} | _ranged(outcomes))
    perfect = max((float(a[i, i]), float(b[i, i]), i) for i in (0, 1))
    return {
        "tremble": tremble,
        "perfectly": {"coalition": perfect[0], "russia": perfect[1], "carried_out": 1.0 - perfect[2]},
        "through_noise": rows,
        "not_at_all": _ranged(blind),
    }


def _ranged(outcomes: list[tuple[float, float, float]]) -> dict[str, Any]:
    """Return the distinct equilibrium outcomes, with the coalition's best and worst payoffs among them."""
    unique = sorted({tuple(round(x, 9) + 0.0 for x in each) for each in outcomes})
    rows = [{"carried_out": p, "coalition": c, "russia": r} for p, c, r in unique]
    worths = [row["coalition"] for row in rows]
    return {"equilibria": rows, "best": max(worths), "worst": min(worths)}
