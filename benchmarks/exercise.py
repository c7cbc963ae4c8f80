"""Measure whether the exercise rewards reasoning, and whether any treaty or doctrine is best in every respect."""

from __future__ import annotations

import argparse
import random
from collections.abc import Callable

import numpy as np

from benchmarks.common import Figures, finish, say_machine
from game.exercise.facts import Facts, draft_digits
from game.exercise.screens import cell, doctrine_label
from game.talks_game import ROUNDS, TalksGame
from game.treaties import ISSUES, TREATIES, Doctrine, Regime, Treaty

type Strategy = Callable[[TalksGame, random.Random], Treaty]

USUAL = Doctrine("support", "force")
"""The doctrine under which treaties are compared: the firmest that they all allow."""
POSITIONS = np.array([[*map(int, draft_digits(treaty))] for treaty in TREATIES])


def follow_objections(talks: TalksGame, chance: random.Random) -> Treaty:
    """Open with the middle options, then concede one step on each objection, or try the nearest untried draft."""
    wanted = np.ones(len(ISSUES), int)
    if talks.replies:
        wanted = POSITIONS[TREATIES.index(talks.replies[-1].treaty)].copy()
        for step, verdict in zip((1, -1), talks.replies[-1].verdicts, strict=True):
            if verdict.objection:
                wanted[[*ISSUES].index(verdict.objection)] += step
    untried = [
        k for k, treaty in enumerate(TREATIES) if treaty not in {each.treaty for each in talks.replies}
    ]
    chance.shuffle(untried)
    return TREATIES[min(untried, key=lambda k: np.abs(POSITIONS[k] - wanted).sum())]


def at_random(talks: TalksGame, chance: random.Random) -> Treaty:
    """Propose any draft with equal probability."""
    return chance.choice(TREATIES)


def signs(strategy: Strategy, seed: int) -> bool:
    """Return whether a strategy reaches a deal with the flexible Russia."""
    talks, chance = TalksGame(seed), random.Random(seed)
    return any(talks.propose(*strategy(talks, chance)).agreed for _ in range(ROUNDS))


def undominated(merits: list[list[float]]) -> int:
    """Count the rows that no other row equals or beats in every column, and beats in one."""
    rows = np.array(merits)
    return sum(not ((rows >= row).all(axis=1) & (rows > row).any(axis=1)).any() for row in rows)


def benchmark(seeds: int = 100, runs: int = 200) -> Figures:
    """Play the talks with `seeds` hidden stakes and compare treaties and doctrines; print and return the figures."""
    say_machine()
    facts, numbers = Facts({}, runs), range(1, seeds + 1)
    zones = [facts.signable(seed, False) for seed in numbers]
    suits = {treaty: count for treaty in TREATIES if (count := sum(treaty in zone for zone in zones))}

    def merits(regime: Regime, label: str) -> list[float]:
        found = facts.measures(regime)
        print(f"{label:80}", *(f"{name} {cell(name, figure)['text']:12}" for name, figure in found.items()))
        return [found["survival"].value, -found["war_risk"].value, -found["cost"].value]

    treaties = {
        treaty: [count, *merits(Regime(treaty, USUAL), f"{count:3} seeds: {treaty.words}")]
        for treaty, count in suits.items()
    }
    figures: Figures = {
        "deal_exists": sum(map(bool, zones)),
        "deal_exists_firm": sum(bool(facts.signable(seed, True)) for seed in numbers),
        "median_signable": float(np.median([len(zone) for zone in zones])),
        "signed_by_reasoning": sum(signs(follow_objections, seed) for seed in numbers),
        "signed_at_random": sum(signs(at_random, seed) for seed in numbers),
        "treaties": len(treaties),
        "undominated_treaties": undominated([*treaties.values()]),
    }
    for name, column in (("easiest", 0), ("most_durable", 1)):
        treaty = max(treaties, key=lambda each: treaties[each][column])
        print(f"{name}: {treaty.words}")
        doctrines = [merits(Regime(treaty, each), doctrine_label(each)) for each in treaty.doctrines]
        figures[name] = {
            "seeds": suits[treaty],
            "survival": treaties[treaty][1],
            "doctrines": len(doctrines),
            "undominated_doctrines": undominated(doctrines),
        }
    return finish(figures)


if __name__ == "__main__":
    parser = argparse.ArgumentParser(prog="python -m benchmarks.exercise", description=__doc__)
    parser.add_argument("--seeds", type=int, default=100)
    parser.add_argument("--runs", type=int, default=200)
    benchmark(**vars(parser.parse_args()))
