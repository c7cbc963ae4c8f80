"""Textbook games as trees, for testing the solvers against closed forms and Gambit."""

from __future__ import annotations

import itertools
from collections.abc import Mapping
from fractions import Fraction

from ceasefire.solvers.games.tree import Game, Node, Number, end, move, nature

INSPECTION: Mapping[str, float] = {
    "g": 2.0, "c": 3.0, "b": 0.2, "a": 0.0, "f": 0.0, "k": 0.25, "missed": 4.0, "met": 1.0,
}  # fmt: skip


def inspection(
    g: float,
    c: float,
    b: float,
    a: float,
    f: float,
    k: float,
    missed: float,
    met: float,
    announced: bool = False,
) -> Game:
    """An inspector (player 0) inspects or not; the violator (player 1), not knowing which, violates or complies."""

    def choice(inspected: bool) -> Node:
        if inspected:
            violate = nature("found", {"yes": (1.0 - b, end(-k - met, -c)), "no": (b, end(-k - missed, g))})
            comply = nature("false alarm", {"yes": (a, end(-k, -f)), "no": (1.0 - a, end(-k, 0.0))})
        else:
            violate, comply = end(-missed, g), end(0.0, 0.0)
        return move(
            1, f"violator {inspected}" if announced else "violator", {"violate": violate, "comply": comply}
        )

    root = move(0, "inspector", {"inspect": choice(True), "wait": choice(False)})
    return Game("Inspection", ("Inspector", "Violator"), root)


def dresher(n: int, m: int, gain: float, caught: float) -> Game:
    """Return Dresher's zero-sum inspection game with `n` periods and `m` inspections."""

    def period(left: int, checks: int, told: str) -> Node:
        if left == 0:
            return end(0.0, 0.0)

        def act(checked: bool) -> Node:
            after = period(left - 1, checks - checked, told + ("i" if checked else "w"))
            violated = end(-caught, caught) if checked else end(gain, -gain)
            return move(0, f"violator {told}", {"violate": violated, "legal": after})

        options = {"wait": act(False)} | ({"inspect": act(True)} if checks else {})
        return move(1, f"inspector {told}", options)

    return Game(f"Recursive inspection ({n}, {m})", ("Violator", "Inspector"), period(n, m, ""))


def signorino(sq: float, cap: float, war: float, b_cap: float, b_war: float) -> Game:
    """Return Signorino's crisis game, in which A may attack and B then capitulates or fights."""
    fight = move(1, "B", {"capitulate": end(cap, b_cap), "war": end(war, b_war)})
    return Game("Crisis", ("A", "B"), move(0, "A", {"status quo": end(sq, 0.0), "attack": fight}))


def kuhn(bet: float = 1.0) -> Game:
    """Kuhn's poker with three cards: ante 1, one bet."""

    def shown(mine: int, other: int, pot: float) -> Node:
        return end(pot, -pot) if mine > other else end(-pot, pot)

    def deal(mine: int, other: int) -> Node:
        won, lost, called = end(1.0, -1.0), end(-1.0, 1.0), shown(mine, other, 1.0 + bet)
        raised = move(0, f"first {mine} after bet", {"fold": lost, "call": called})
        check = move(1, f"second {other} after check", {"check": shown(mine, other, 1.0), "bet": raised})
        faced = move(1, f"second {other} after bet", {"fold": won, "call": called})
        return move(0, f"first {mine}", {"check": check, "bet": faced})

    pairs = itertools.permutations(range(3), 2)
    cards: dict[str, tuple[Number, Node]] = {f"{i}{j}": (Fraction(1, 6), deal(i, j)) for i, j in pairs}
    return Game("Kuhn's poker", ("First", "Second"), nature("deal", cards))


def leduc(small: float = 2.0, large: float = 4.0) -> Game:
    """Leduc hold'em: six cards in three ranks, two rounds of bets, at most two raises a round."""
    deck = (0, 0, 1, 1, 2, 2)

    def won(mine: int, other: int, board: int) -> int:
        rank = [10 * (card == board) + card for card in (mine, other)]
        return (rank[0] > rank[1]) - (rank[0] < rank[1])

    def bets(
        cards: tuple[int, int], board: int | None, paid: tuple[float, float], who: int, told: str
    ) -> Node:
        """Return a betting round. In the history `told`, r is a raise, c a check or call, and / a new round."""
        here = told.rpartition("/")[2]
        size = small if board is None else large
        raises, facing = here.count("r"), paid[0] != paid[1]
        name = f"{who}: {cards[who]} {'' if board is None else board} {told}"
        options: dict[str, Node] = {}
        if facing:
            options["fold"] = end(paid[1], -paid[1]) if who else end(-paid[0], paid[0])
        level = (max(paid), max(paid))
        if facing or here == "c":
            options["call"] = over(cards, board, level, told + "c")
        else:
            options["call"] = bets(cards, board, level, 1 - who, told + "c")
        if raises < 2:
            more = max(paid) + size
            raised = (more, paid[1]) if who == 0 else (paid[0], more)
            options["raise"] = bets(cards, board, raised, 1 - who, told + "r")
        return move(who, name, options)

    def over(cards: tuple[int, int], board: int | None, paid: tuple[float, float], told: str) -> Node:
        if board is not None:
            gain = won(*cards, board) * paid[0]
            return end(gain, -gain)
        left = list(deck)
        for card in cards:
            left.remove(card)
        branches: dict[str, tuple[Number, Node]] = {}
        for card in sorted(set(left)):
            odds = Fraction(left.count(card), len(left))
            branches[str(card)] = (odds, bets(cards, card, paid, 0, f"{told}/"))
        return nature("board", branches)

    deals: dict[str, tuple[Number, Node]] = {}
    for i, j in itertools.product(range(3), repeat=2):
        odds = Fraction(2 * (2 - (i == j)), 30)
        deals[f"{i}{j}"] = (odds, bets((i, j), None, (1.0, 1.0), 0, ""))
    return Game("Leduc hold'em", ("First", "Second"), nature("deal", deals))


def chain_store(stages: int, prior: float, b: float, peace: float = 2.0) -> Game:
    """Kreps and Wilson 1982: an enforcer, hard with some prior, meets one entrant after another.

    An entrant gets b if yielded to, b - 1 if fought, 0 if it stays out. A soft enforcer gets `peace` where
    the entrant stays out, 0 where it yields, -1 where it fights; a hard one always fights.
    """

    def stage(t: int, hard: bool, told: str, got: tuple[float, ...]) -> Node:
        if t == stages:
            return end(*got)

        def after(word: str, mine: float, theirs: float) -> Node:
            paid = list(got)
            paid[0] += mine
            paid[1 + t] += theirs
            return stage(t + 1, hard, told + word, tuple(paid))

        fought = after("f", -1.0, b - 1.0)
        entered = (
            fought if hard else move(0, f"enforcer {told}", {"yield": after("y", 0.0, b), "fight": fought})
        )
        return move(1 + t, f"entrant {t + 1} {told}", {"out": after("o", peace, 0.0), "enter": entered})

    nothing = (0.0,) * (stages + 1)
    types = {
        "hard": (prior, stage(0, True, "", nothing)),
        "soft": (1.0 - prior, stage(0, False, "", nothing)),
    }
    names = ("Enforcer", *(f"Entrant {t + 1}" for t in range(stages)))
    return Game("Reputation", names, nature("type", types))


def volunteers(n: int, benefit: float, cost: float) -> Game:
    """Return the volunteer's dilemma for `n` players who choose simultaneously."""

    def choose(i: int, done: tuple[bool, ...]) -> Node:
        if i == n:
            return end(*((benefit if any(done) else 0.0) - (cost if mine else 0.0) for mine in done))
        return move(
            i, f"player {i}", {"act": choose(i + 1, (*done, True)), "wait": choose(i + 1, (*done, False))}
        )

    return Game("Volunteers", tuple(f"Player {i}" for i in range(n)), choose(0, ()))


def attribution(
    gains: tuple[float, ...],
    wishes: tuple[float, ...],
    chances: tuple[float, ...],
    odds: Mapping[str, Mapping[str, float]],
) -> Game:
    """Return the game of deterrence with imperfect attribution (Baliga, Bueno de Mesquita and Wolitzky 2020).

    At most one attacker has an opportunity (`chances`); it gets a gain drawn from `gains` (uniformly) if it
    attacks, and loses 1 if it is hit. The defender sees a signal: nothing (0), or an attacker's number; `odds`
    gives the odds of each by what happened ("0": no attack). It gets w for hitting who attacked and w - 1
    for hitting who did not, w drawn from `wishes` (uniformly) and known to itself alone.
    """
    count = len(chances)

    def hit(signal: str, wish: float, attacker: int, gain: float) -> Node:
        leaves: dict[str, Node] = {}
        for target in range(count + 1):
            paid = [0.0] * count
            if attacker:
                paid[attacker - 1] += gain
            if target:
                paid[target - 1] -= 1.0
            right = wish if target == attacker else wish - 1.0
            leaves["wait" if not target else f"hit {target}"] = end(right if target else 0.0, *paid)
        return move(0, f"defender {signal} {wish:g}", leaves)

    def seen(attacker: int, gain: float) -> Node:
        def wished(signal: str) -> Node:
            return nature(
                "wish", {f"{w:g}": (1.0 / len(wishes), hit(signal, w, attacker, gain)) for w in wishes}
            )

        return nature("signal", {s: (p, wished(s)) for s, p in odds[str(attacker)].items() if p > 0.0})

    quiet = seen(0, 0.0)
    who: dict[str, tuple[Number, Node]] = {"nobody": (1.0 - sum(chances), quiet)}
    for i, chance in enumerate(chances, 1):
        each = {
            f"{x:g}": (
                1.0 / len(gains),
                move(i, f"attacker {i} {x:g}", {"refrain": seen(0, 0.0), "attack": seen(i, x)}),
            )
            for x in gains
        }
        who[f"attacker {i}"] = (chance, nature("gain", each))
    return Game(
        "Attribution", ("Defender", *(f"Attacker {i + 1}" for i in range(count))), nature("opportunity", who)
    )
