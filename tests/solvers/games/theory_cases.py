"""Textbook game-theory results, each as a formula (`closed`) and as a computation with our solvers (`solved`).

The two must agree at every listed point, and must disagree if only the solver's input is changed by 2%.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass

import numpy as np
from scipy.optimize import brentq

from ceasefire.solvers.games.backward import subgame_perfect
from ceasefire.solvers.games.bimatrix import equilibria
from ceasefire.solvers.games.commitment import best_announced
from ceasefire.solvers.games.flat import Flat, flatten
from ceasefire.solvers.games.noisy_commitment import equilibria_observed
from ceasefire.solvers.games.profiles import action_values, best_response, responding
from ceasefire.solvers.games.tree import Game, Node, Number, end, move, nature
from tests.solvers.games import game_trees as trees
from tests.solvers.games.game_normal_form import normal_form
from tests.solvers.games.game_references import stackelberg
from tests.solvers.games.game_zero_sum import zero_sum
from tests.support.logit import logit_equilibrium

type Point = Mapping[str, float]
type Numbers = Sequence[float]


@dataclass(frozen=True)
class ClosedForm:
    """A textbook result with its test points, its solver and formula, and the inputs that are perturbed."""

    id: str
    sentence: str
    points: tuple[Point, ...]
    solved: Callable[..., Numbers]
    closed: Callable[..., Numbers]
    tested: tuple[str, ...]
    tolerance: float = 1e-6


def switch(holds: Callable[[float], bool], low: float, high: float, steps: int = 40) -> float:
    """Find by bisection the point between `low` and `high` at which `holds` turns from true to false."""
    assert holds(low) and not holds(high), "the decision does not change in this range"
    for _ in range(steps):
        middle = 0.5 * (low + high)
        low, high = (middle, high) if holds(middle) else (low, middle)
    return 0.5 * (low + high)


def replies(flat: Flat, order: Sequence[int]) -> dict[str, str]:
    """Return the players' best responses, computed in the given order starting from uniform play."""
    behaviour, found = flat.uniform(), dict[str, str]()
    for player in order:
        choices = best_response(flat, behaviour, player).choices
        behaviour = responding(flat, behaviour, choices)
        found |= choices
    return found


def inspection_equilibrium(**point: float) -> Numbers:
    form = normal_form(flatten(trees.inspection(**point)))
    (only,) = equilibria(form.a, form.b)
    return [only.row[0], only.column[0]]


def inspection_closed(
    g: float, c: float, b: float, a: float, f: float, k: float, missed: float, met: float
) -> Numbers:
    return [g / ((1 - b) * (g + c) - a * f), k / ((1 - b) * (missed - met))]


def least_detection(g: float, c: float, a: float, f: float) -> Numbers:
    """Smallest probability of detection at which sure inspection stops the violator, who sees it announced."""

    def violates(detection: float) -> bool:
        game = trees.inspection(g, c, 1.0 - detection, a, f, 0.0, 1.0, 0.0, announced=True)
        return subgame_perfect(game).choices["violator True"] == "violate"

    return [switch(violates, 0.0, 1.0)]


def announced_inspection(**point: float) -> Numbers:
    """Return the Stackelberg rates of inspection and violation, from the normal form and from the tree."""
    flat = flatten(trees.inspection(**point))
    form = normal_form(flat)
    found = stackelberg(form.a, form.b)
    tree = flat.named(best_announced(flat, 0).behaviour)
    return [found.row[0], float(found.answer == 0), tree["inspector"]["inspect"], tree["violator"]["violate"]]


def announced_closed(**point: float) -> Numbers:
    rate = inspection_closed(**point)[0]
    return [rate, 0.0, rate, 0.0]


def tsebelis(g: float, c: float, **rest: float) -> Numbers:
    """Return the violation rates at a penalty and its double, without and with commitment, and the inspection ratio."""
    found = [inspection_equilibrium(g=g, c=each, **rest)[1] for each in (c, 2 * c)]
    announced = [announced_inspection(g=g, c=each, **rest) for each in (c, 2 * c)]
    return [*found, announced[0][1], announced[1][1], announced[0][0] / announced[1][0]]


def tsebelis_closed(
    g: float, c: float, b: float, a: float, f: float, k: float, missed: float, met: float
) -> Numbers:
    q = k / ((1 - b) * (missed - met))
    ratio = ((1 - b) * (g + 2 * c) - a * f) / ((1 - b) * (g + c) - a * f)
    return [q, q, 0.0, 0.0, ratio]


INSPECTIONS = (
    dict(trees.INSPECTION),
    {"g": 1.0, "c": 4.0, "b": 0.3, "a": 0.1, "f": 2.0, "k": 0.4, "missed": 3.0, "met": 0.5},
    {"g": 3.0, "c": 5.0, "b": 0.1, "a": 0.05, "f": 1.0, "k": 0.2, "missed": 5.0, "met": 2.0},
)


def dresher_value(n: float, m: float, gain: float, caught: float) -> Numbers:
    return [zero_sum(flatten(trees.dresher(int(n), int(m), gain, caught))).value]


def dresher_closed(n: float, m: float, **_: float) -> Numbers:
    return [math.comb(int(n) - 1, int(m)) / sum(math.comb(int(n), i) for i in range(int(m) + 1))]


def asymmetric(p: float, sq: float, dc: float, dd: float) -> Game:
    """A challenger does not know whether the defender is hard (prefers to resist) or soft."""

    def met(hard: bool) -> Node:
        faced = {"concede": end(dc, -1.0), "resist": end(dd, -0.5 if hard else -2.0)}
        return move(
            0, "challenger", {"status quo": end(sq, 0.0), "challenge": move(1, f"defender {hard}", faced)}
        )

    types = {"hard": (p, met(True)), "soft": (1.0 - p, met(False))}
    return Game("Deterrence", ("Challenger", "Defender"), nature("type", types))


def deterring_belief(sq: float, dc: float, dd: float) -> Numbers:
    """The least probability of a hard defender at which the challenger keeps the status quo."""

    def challenges(p: float) -> bool:
        return replies(flatten(asymmetric(p, sq, dc, dd)), (1, 0))["challenger"] == "challenge"

    return [switch(challenges, 0.0, 1.0)]


def critical_risk(v: float, loss: float) -> Numbers:
    """The largest risk of disaster at which pressing on pays."""

    def presses(risk: float) -> bool:
        on = nature("disaster", {"yes": (risk, end(-loss)), "no": (1.0 - risk, end(v))})
        found = subgame_perfect(move(0, "crisis", {"back down": end(0.0), "press on": on}))
        return found.choices["crisis"] == "press on"

    return [switch(presses, 0.0, 1.0)]


KINDS = 500
"""Number of defender types that approximate a uniform distribution of costs."""


def audience(v: float, a: float, g: float, c: float, top: float) -> Game:
    """A defender of unknown cost, uniform to `top`, resists a challenge or backs down and pays a."""
    kinds: dict[str, tuple[Number, Node]] = {}
    for i in range(KINDS):
        cost = top * (i + 0.5) / KINDS
        faced = move(1, f"defender {i}", {"back down": end(g, -a), "resist": end(-c, v - cost)})
        kinds[f"{i}"] = (1.0 / KINDS, move(0, "challenger", {"wait": end(0.0, 0.0), "challenge": faced}))
    return Game("Audience", ("Challenger", "Defender"), nature("cost", kinds))


def response_rate(v: float, a: float, top: float) -> Numbers:
    choices = replies(flatten(audience(v, a, 1.0, 1.0, top)), (1,))
    return [sum(action == "resist" for action in choices.values()) / KINDS]


def least_audience_cost(v: float, g: float, c: float, top: float) -> Numbers:
    def challenges(a: float) -> bool:
        return replies(flatten(audience(v, a, g, c, top)), (1, 0))["challenger"] == "challenge"

    return [switch(challenges, 0.0, top, steps=14)]


def crisis_logit(lam: float, **payoffs: float) -> Numbers:
    flat = flatten(trees.signorino(**payoffs))
    found = flat.named(logit_equilibrium(flat, lam).behaviour)
    return [found["B"]["war"], found["A"]["attack"]]


def crisis_closed(lam: float, sq: float, cap: float, war: float, b_cap: float, b_war: float) -> Numbers:
    p_r = 1 / (1 + math.exp(-lam * (b_war - b_cap)))
    return [p_r, 1 / (1 + math.exp(-lam * (p_r * war + (1 - p_r) * cap - sq)))]


COSTS = 500
"""Number of opponent types that approximate a uniform distribution of the costs of war."""


def accepted_range(p: float, c_a: float, c_b: float) -> Numbers:
    """Lowest and highest division (A's share) that both sides take rather than war, among a thousand."""
    agreed = []
    war = end(p - c_a, 1 - p - c_b)
    for share in np.linspace(0.0, 1.0, 1001):
        second = move(1, "B", {"accept": end(share, 1 - share), "fight": war})
        found = subgame_perfect(move(0, "A", {"accept": second, "fight": war})).choices
        if found["A"] == found["B"] == "accept":
            agreed.append(float(share))
    return [min(agreed), max(agreed)]


def demand(p: float, c_a: float, top: float, shares: Sequence[float]) -> tuple[int, float]:
    """Return the index of the best demand and its risk of war, if the opponent's cost is uniform up to `top`."""

    def faced(share: float, kind: int) -> Node:
        cost = top * (kind + 0.5) / COSTS
        return move(
            1, f"{share!r} {kind}", {"accept": end(share, 1 - share), "fight": end(p - c_a, 1 - p - cost)}
        )

    def drawn(share: float) -> Node:
        return nature("cost", {f"{k}": (1.0 / COSTS, faced(share, k)) for k in range(COSTS)})

    found = subgame_perfect(move(0, "demand", {f"{i}": drawn(x) for i, x in enumerate(shares)})).choices
    best = int(found["demand"])
    fights = sum(found[f"{shares[best]!r} {k}"] == "fight" for k in range(COSTS))
    return best, fights / COSTS


def risk_return(p: float, c_a: float, top: float) -> Numbers:
    """Return the best demand and its risk of war, found by successively finer grids."""
    low, high, step = 0, COSTS, COSTS // 10
    while True:
        kinds = list(range(low, high + 1, step))
        shares = [p + top * k / COSTS for k in kinds]
        best, war = demand(p, c_a, top, shares)
        if step == 1:
            return [shares[best], war]
        low, high, step = max(kinds[best] - step, 0), min(kinds[best] + step, COSTS), max(step // 7, 1)


def tempting_shift(p: float, d: float, dl: float) -> Numbers:
    """Return the smallest shift in power at which the declining side fights whatever it is offered."""

    def waits(shift: float) -> bool:
        later = (p - shift) * (1 - d) / (1 - dl)
        now = p * (1 - d) / (1 - dl)
        offers: dict[str, Node] = {}
        for share in (0.0, 0.5, 1.0):
            taken = end(
                1.0 / (1 - dl) - share - dl * later, share + dl * later
            )  # then it is held to its war value
            offers[f"{share}"] = move(1, f"offered {share}", {"accept": taken, "fight": end(0.0, now)})
        found = subgame_perfect(move(0, "offer", offers)).choices
        return found[f"offered {found['offer']}"] == "accept"

    return [switch(waits, 0.0, p)]


def first_mover_share(delta: float, periods: float = 40) -> Numbers:
    """Return the first proposer's share in a long alternating-offers game, to three decimals."""
    after: Node = end(0.0, 0.0)
    count = int(periods)
    for t in reversed(range(count)):
        who, worth = t % 2, delta**t
        offers: dict[str, Node] = {}
        for mine in range(300, 1001):
            kept = worth * mine / 1000
            split = (kept, worth - kept) if who == 0 else (worth - kept, kept)
            offers[f"{mine}"] = move(1 - who, f"{t} {mine}", {"accept": end(*split), "reject": after})
        after = move(who, f"{t}", offers)
    return [subgame_perfect(after).payoffs[0]]


def best_probe(c: float) -> Numbers:
    """Return the optimal size and value of a violation when the response threshold is uniform on 0 to 1."""
    sizes = [k / 4000 for k in range(4001)]
    tried = {f"{x!r}": nature("answered", {"yes": (x, end(-c)), "no": (1.0 - x, end(x))}) for x in sizes}
    found = subgame_perfect(move(0, "size", tried))
    return [float(found.choices["size"]), found.payoffs[0]]


def smallest_run(a: float, b: float, g: float, c: float) -> Numbers:
    """Return how many violations must go unpunished before violating pays, given a Beta prior."""
    for n in range(1000):
        answered = a / (a + b + n)
        tried = nature("answered", {"yes": (answered, end(-c)), "no": (1.0 - answered, end(g))})
        found = subgame_perfect(move(0, "violator", {"comply": end(0.0), "violate": tried}))
        if found.choices["violator"] == "violate":
            return [float(n)]
    return [math.nan]


def race(tau: float, mu: float, lam: float) -> Numbers:
    """Return the probability that an attacker takes its objective before the response arrives."""
    node: Node = end(0.0)
    both = -math.expm1(-(mu + lam))
    for _ in range(4000):
        taken = both * mu / (mu + lam)
        node = nature(
            "hour",
            {"taken": (taken, end(1.0)), "answered": (both - taken, end(0.0)), "goes on": (1 - both, node)},
        )
    alone = math.exp(-mu * tau)
    start = nature("before", {"taken": (1.0 - alone, end(1.0)), "goes on": (alone, node)})
    return [subgame_perfect(move(0, "attacker", {"wait": end(0.0), "race": start})).payoffs[0]]


SHARP = 400.0
"""Precision at which the logit equilibrium of the chain-store game approximates the sequential one."""


def deterring_reputation(n: float, b: float) -> Numbers:
    """The prior at which the first of n entrants is indifferent."""

    def entering(prior: float) -> float:
        flat = flatten(trees.chain_store(int(n), prior, b))
        worth = action_values(flat, logit_equilibrium(flat, SHARP).behaviour)
        first = next(s for s in flat.sets if s.name == "entrant 1 ")
        out, enter = worth[first.span]
        return float(enter - out)

    return [brentq(entering, 0.6 * b**n, min(1.6 * b**n, 0.98), xtol=1e-5)]


def bluff(n: float, p: float, b: float) -> Numbers:
    """How often a soft enforcer fights the first entrant, and the belief that it is hard after a fight."""
    flat = flatten(trees.chain_store(int(n), p, b))
    fights = flat.named(logit_equilibrium(flat, SHARP).behaviour)["enforcer "]["fight"]
    return [fights, p / (p + (1 - p) * fights)]


def bluff_closed(n: float, p: float, b: float) -> Numbers:
    left = b ** (n - 1)
    return [(1 - left) * p / ((1 - p) * left), left]


def patience(temptation: float, reward: float, punishment: float, d: float, a: float) -> Numbers:
    """The least discount factor at which one cooperates against grim trigger; d and a are the odds of a bad signal.

    Discounting is modelled as a probability of continuing, with a payoff only in the last period.
    """

    def defects(discount: float) -> bool:
        node: Node = end(reward)
        for period in range(60):
            choices = {}
            for action, now, bad in (("cooperate", reward, a), ("defect", temptation, d)):
                signal = nature("signal", {"bad": (bad, end(punishment)), "good": (1.0 - bad, node)})
                choices[action] = nature("on", {"no": (1.0 - discount, end(now)), "yes": (discount, signal)})
            node = move(0, f"{period}", choices)
        return subgame_perfect(node).choices["59"] == "defect"

    return [switch(defects, 0.1, 0.9, steps=24)]


def patience_closed(temptation: float, reward: float, punishment: float, d: float, a: float) -> Numbers:
    t, r = temptation - reward, reward - punishment
    return [t / ((1 - a) * t + (d - a) * r)]


def nobody_volunteers(n: float, benefit: float, cost: float) -> Numbers:
    flat = flatten(trees.volunteers(int(n), benefit, cost))
    found = logit_equilibrium(flat, 3000.0).behaviour
    return [math.prod(float(found[s.first + 1]) for s in flat.sets)]


def one_sanction(cost: float, penalty: float) -> Numbers:
    """Equilibria of two who may shirk when only one can be punished: how many, and each one's rate of compliance."""
    alone, both = -penalty, -penalty / 2
    a = np.array([[-cost, -cost], [alone, both]])
    found = equilibria(a, a.T)
    return [len(found), *sorted(float(e.row[0]) for e in found)]


LEADER, FOLLOWER = np.array([[5.0, 3.0], [6.0, 4.0]]), np.array([[2.0, 1.0], [3.0, 4.0]])
"""Bagwell's example: rows and columns S and C."""


def bagwell(noise: float) -> Numbers:
    """Return the number of equilibria of Bagwell's game and both players' mixing probabilities in each."""
    found = equilibria_observed(LEADER, FOLLOWER, noise)
    rows = sorted((float(e.row[0]), *map(float, e.column)) for e in found)
    # answers to (signal S, signal C): SS, SC, CS, CC
    return [len(rows), rows[0][0], rows[0][4], rows[1][0], rows[1][4], rows[2][0], rows[2][1]]


def bagwell_closed(noise: float) -> Numbers:
    mixed = (1 - 4 * noise) / (2 * (1 - 2 * noise))
    return [3, 0.0, 1.0, noise, mixed, 1 - noise, mixed]


GAINS, WISHES = (0.1, 0.3, 0.5, 0.7, 0.9), (0.1, 0.3, 0.5, 0.7, 0.9)


def attack_rate(chances: tuple[float, ...], odds: Mapping[str, Mapping[str, float]], lam: float) -> float:
    """Probability of an attack in the logit equilibrium of the attribution game."""
    flat = flatten(trees.attribution(GAINS, WISHES, chances, odds))
    found = flat.named(logit_equilibrium(flat, lam).behaviour)
    return sum(
        chance * sum(found[f"attacker {i} {x:g}"]["attack"] for x in GAINS) / len(GAINS)
        for i, chance in enumerate(chances, 1)
    )


def attributed(chance: float, d: float, a: float, lam: float) -> Numbers:
    odds = {"0": {"0": 1 - a, "1": a}, "1": {"0": 1 - d, "1": d}}
    return [attack_rate((chance,), odds, lam)]


def attributed_closed(chance: float, d: float, a: float, lam: float) -> Numbers:
    """Return the attack rate by damped fixed-point iteration of the attribution game's equations."""
    gains, wishes = np.array(GAINS), np.array(WISHES)
    rate = np.full(len(gains), 0.5)
    for _ in range(4000):
        attacks = chance * rate.mean()
        seen, missed = attacks * d, attacks * (1 - d)
        beliefs = (seen / (seen + (1 - attacks) * a), missed / (missed + (1 - attacks) * (1 - a)))
        hits = [float((1 / (1 + np.exp(-lam * (wishes - (1 - belief))))).mean()) for belief in beliefs]
        risk = (d - a) * (hits[0] - hits[1])
        rate = 0.5 * rate + 0.5 / (1 + np.exp(-lam * (gains - risk)))
    return [chance * float(rate.mean())]


CASES: tuple[ClosedForm, ...] = (
    ClosedForm(
        "T3a", "inspection: both mix so that the other is indifferent", INSPECTIONS, inspection_equilibrium,
        inspection_closed, ("g", "c", "k", "missed"),
    ),
    ClosedForm(
        "T3b", "inspection: below a detection of (g + a f)/(g + c) no rate deters",
        ({"g": 2.0, "c": 3.0, "a": 0.0, "f": 0.0}, {"g": 1.0, "c": 2.0, "a": 0.2, "f": 1.5}), least_detection,
        lambda g, c, a, f: [(g + a * f) / (g + c)], ("g", "c"),
    ),
    ClosedForm(
        "T3c", "inspection: announced at the critical rate, it is never violated", INSPECTIONS,
        announced_inspection, announced_closed, ("g", "c"),
    ),
    ClosedForm(
        "T3d", "Tsebelis: a heavier penalty leaves the rate of violation as it is, unless inspection is announced",
        INSPECTIONS, tsebelis, tsebelis_closed, ("k", "missed"),
    ),
    ClosedForm(
        "T4", "recursive inspection: v(n, m) of Dresher",
        tuple({"n": n, "m": m, "gain": 1.0, "caught": 1.0} for n, m in ((2, 1), (4, 1), (5, 2), (6, 3), (7, 2))),
        dresher_value, dresher_closed, ("gain", "caught"),
    ),
    ClosedForm(
        "T5a", "asymmetric deterrence: deterred from P(hard) = (DC - SQ)/(DC - DD) on",
        ({"sq": 0.4, "dc": 1.0, "dd": -0.5}, {"sq": 0.1, "dc": 2.0, "dd": -1.0}, {"sq": -0.2, "dc": 0.5, "dd": -3.0}),
        deterring_belief, lambda sq, dc, dd: [(dc - sq) / (dc - dd)], ("sq", "dc", "dd"),
    ),
    ClosedForm(
        "T5b", "brinkmanship: press on up to a risk of v/(v + D)",
        ({"v": 1.0, "loss": 9.0}, {"v": 2.0, "loss": 3.0}), critical_risk, lambda v, loss: [v / (v + loss)],
        ("v", "loss"),
    ),
    ClosedForm(
        "T6a", "audience cost: responds with probability (v + a)/K",
        ({"v": 0.2, "a": 0.3, "top": 1.0}, {"v": 0.5, "a": 0.7, "top": 2.0}, {"v": 0.3, "a": 0.3, "top": 1.0}),
        response_rate, lambda v, a, top: [(v + a) / top], ("v", "a", "top"), 0.002,
    ),
    ClosedForm(
        "T6b", "audience cost: the smallest that deters is K g/(g + c) - v",
        ({"v": 0.2, "g": 2.0, "c": 3.0, "top": 1.0}, {"v": 0.25, "g": 1.0, "c": 1.0, "top": 1.0}),
        least_audience_cost, lambda v, g, c, top: [top * g / (g + c) - v], ("v", "g", "c", "top"), 0.0022,
    ),
    ClosedForm(
        "T7", "Signorino: logit probabilities of attack and resistance",
        (
            {"lam": 2.0, "sq": 0.0, "cap": 1.0, "war": -1.0, "b_cap": -1.0, "b_war": 0.0},
            {"lam": 0.5, "sq": 0.2, "cap": 1.5, "war": -0.7, "b_cap": -0.4, "b_war": -0.9},
            {"lam": 6.0, "sq": 0.1, "cap": 0.6, "war": -0.5, "b_cap": -1.0, "b_war": -0.9},
        ),
        crisis_logit, crisis_closed, ("lam", "cap", "war"),
    ),
    ClosedForm(
        "T8a", "bargaining: what both prefer to war lies from p - c_A to p + c_B",
        ({"p": 0.5, "c_a": 0.2, "c_b": 0.3}, {"p": 0.4, "c_a": 0.3, "c_b": 0.1}), accepted_range,
        lambda p, c_a, c_b: [p - c_a, p + c_b], ("p", "c_a"), 0.002,
    ),
    ClosedForm(
        "T8b", "risk and return: demand p + (C - c_A)/2, war with probability 1/2 - c_A/(2C)",
        ({"p": 0.5, "c_a": 0.3, "top": 0.5}, {"p": 0.4, "c_a": 0.25, "top": 0.4}), risk_return,
        lambda p, c_a, top: [p + (top - c_a) / 2, 0.5 - c_a / (2 * top)], ("p", "c_a", "top"), 0.0022,
    ),
    ClosedForm(
        "T8c", "commitment problem: fights now iff the shift exceeds (1 - dl)(1 - p(1 - d))/(dl(1 - d))",
        ({"p": 0.6, "d": 0.2, "dl": 0.9}, {"p": 0.7, "d": 0.1, "dl": 0.85}), tempting_shift,
        lambda p, d, dl: [(1 - dl) * (1 - p * (1 - d)) / (dl * (1 - d))], ("p", "d", "dl"),
    ),
    ClosedForm(
        "T8d", "alternating offers: the first mover's share is 1/(1 + delta)",
        ({"delta": 0.5, "periods": 24}, {"delta": 0.7, "periods": 36}), first_mover_share,
        lambda delta, periods: [1 / (1 + delta)], ("delta",), 0.003,
    ),
    ClosedForm(
        "T9", "salami: the best probe of an unknown threshold is (1 - c)/2, worth (1 - c)^2/4",
        ({"c": 0.2}, {"c": 0.5}, {"c": 0.35}), best_probe, lambda c: [(1 - c) / 2, (1 - c) ** 2 / 4], ("c",), 3e-4,
    ),
    ClosedForm(
        "T10a", "reputation: the first of n entrants stays out iff the prior exceeds b^n",
        ({"n": 1, "b": 0.4}, {"n": 2, "b": 0.5}, {"n": 3, "b": 0.6}), deterring_reputation,
        lambda n, b: [b**n], ("b",), 0.003,
    ),
    ClosedForm(
        "T10b", "reputation: a soft enforcer fights with the mixing probability; then it is believed at b^(n-1)",
        ({"n": 2, "p": 0.1, "b": 0.5}, {"n": 3, "p": 0.1, "b": 0.5}, {"n": 3, "p": 0.3, "b": 0.6}), bluff, bluff_closed,
        ("p", "b"), 0.0012,
    ),
    ClosedForm(
        "T11", "repeated game: grim trigger holds from dl* on; worse monitoring raises it",
        (
            {"temptation": 5.0, "reward": 3.0, "punishment": 1.0, "d": 1.0, "a": 0.0},
            {"temptation": 5.0, "reward": 3.0, "punishment": 1.0, "d": 0.5, "a": 0.0},
            {"temptation": 5.0, "reward": 3.0, "punishment": 1.0, "d": 0.6, "a": 0.1},
            {"temptation": 4.0, "reward": 3.0, "punishment": 0.5, "d": 0.8, "a": 0.05},
        ),
        patience, patience_closed, ("temptation", "reward"),
    ),
    ClosedForm(
        "T12", "belief in response: n = floor(A/p* - A - B) + 1 unanswered violations break deterrence",
        (
            {"a": 3.0, "b": 1.0, "g": 3.0, "c": 3.0}, {"a": 4.0, "b": 1.0, "g": 2.0, "c": 6.0},
            {"a": 2.0, "b": 2.0, "g": 1.0, "c": 3.0},
        ),
        smallest_run, lambda a, b, g, c: [math.floor(a * (g + c) / g - a - b + 1e-9) + 1], ("g",),
    ),
    ClosedForm(
        "T13", "volunteer's dilemma: nobody acts with probability (c/b)^(n/(n-1))",
        (
            {"n": 2, "benefit": 1.0, "cost": 0.3}, {"n": 3, "benefit": 1.0, "cost": 0.3},
            {"n": 4, "benefit": 2.0, "cost": 1.0},
        ),
        nobody_volunteers, lambda n, benefit, cost: [(cost / benefit) ** (n / (n - 1))], ("benefit", "cost"), 5e-4,
    ),
    ClosedForm(
        "T17", "race: taken before the answer with probability 1 - exp(-mu tau) lam/(lam + mu)",
        (
            {"tau": 72.0, "mu": 1 / 48, "lam": 1 / 24}, {"tau": 24.0, "mu": 1 / 48, "lam": 1 / 24},
            {"tau": 48.0, "mu": 1 / 100, "lam": 1 / 12},
        ),
        race, lambda tau, mu, lam: [1 - math.exp(-mu * tau) * lam / (lam + mu)], ("tau", "mu", "lam"),
    ),
    ClosedForm(
        "KK", "one sanction for two (Kleiman and Kilmer): all comply, none does, or each with probability (2C - P)/P",
        ({"cost": 1.0, "penalty": 1.5}, {"cost": 2.0, "penalty": 2.5}), one_sanction,
        lambda cost, penalty: [3, 0.0, (2 * cost - penalty) / penalty, 1.0], ("cost", "penalty"),
    ),
    ClosedForm(
        "BA", "Bagwell: a commitment seen through noise e has three equilibria, the leader's rates 0, e and 1 - e",
        ({"noise": 0.01}, {"noise": 0.05}, {"noise": 0.1}), bagwell, bagwell_closed, ("noise",),
    ),
    ClosedForm(
        "BMW", "deterrence under imperfect attribution: the attack rate solves the model's own equations",
        ({"chance": 0.5, "d": 0.7, "a": 0.1, "lam": 4.0}, {"chance": 0.8, "d": 0.5, "a": 0.2, "lam": 6.0}),
        attributed, attributed_closed, ("chance", "d", "lam"), 1e-7,
    ),
    ClosedForm(
        "K1", "Kuhn's poker: -1/18 to the first player", ({"bet": 1.0},),
        lambda bet: [zero_sum(flatten(trees.kuhn(bet))).value], lambda bet: [-1 / 18], ("bet",),
    ),
    ClosedForm(
        "L1", "Leduc hold'em: -0.085606 to the first player", ({"small": 2.0, "large": 4.0},),
        lambda small, large: [zero_sum(flatten(trees.leduc(small, large))).value], lambda small, large: [-0.0856064],
        ("small", "large"),
    ),
)  # fmt: skip
