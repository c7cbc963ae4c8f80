"""Measure what each guarantee does to signing, survival, risk and cost, and whether the talks reward reasoning."""

from __future__ import annotations

import argparse
import random
from collections import Counter
from collections.abc import Callable, Sequence

import numpy as np

from benchmarks.common import Figures, finish, say_machine
from ceasefire.game.exercise import precomputed
from ceasefire.game.exercise.facts import Facts
from ceasefire.game.exercise.seeds import MIDDLE, hinted_drafts
from ceasefire.game.guarantees import DRAFTS, GUARANTEES, Draft
from ceasefire.game.talks_game import ROUNDS, TalksGame
from ceasefire.game.treaties import RUNS
from environment.talks.packages import RUSSIA, UKRAINE

type Strategy = Callable[[TalksGame, random.Random], Draft]

FIRST_SEED = 10_001
"""The seeds from here on played no part in choosing the precomputed ones."""


def follow_objections(talks: TalksGame, chance: random.Random) -> Draft:
    """Open with the middle options, then concede one step on each objection, or try the nearest untried draft."""
    if not talks.replies:
        return MIDDLE
    return chance.choice(hinted_drafts(talks.replies[-1], {each.draft for each in talks.replies}))


def at_random(talks: TalksGame, chance: random.Random) -> Draft:
    """Propose any draft with equal probability."""
    return chance.choice(DRAFTS)


def signs(strategy: Strategy, seed: int) -> bool:
    """Return whether a strategy reaches a deal with the flexible Russia."""
    talks, chance = TalksGame(seed), random.Random(seed)
    return any(talks.propose(**strategy(talks, chance).terms).agreed for _ in range(ROUNDS))


def undominated(merits: list[list[float]]) -> int:
    """Count the rows that no other row equals or beats in every column, and beats in one."""
    rows = np.array(merits)
    return sum(not ((rows >= row).all(axis=1) & (rows > row).any(axis=1)).any() for row in rows)


def mean_and_margin(values: Sequence[float]) -> list[float]:
    """Return the mean over seeds and its 95% margin."""
    return [round(float(np.mean(values)), 4), round(float(1.96 * np.std(values) / np.sqrt(len(values))), 4)]


def of_guarantee(facts: Facts, seeds: range, guarantee: str) -> Figures:
    """Return how often a guarantee can be signed, and the mean estimates of a seed's signable drafts that have it.

    The drafts share their random numbers, so the margin of an estimate is their mean margin plus that over seeds.
    """
    flexible, firm = (
        [[draft for draft in facts.signable(seed, is_firm) if draft.guarantee == guarantee] for seed in seeds]
        for is_firm in (False, True)
    )
    places = [draft.guarantee == guarantee for draft in DRAFTS]
    accepted = [(facts.rounds(seed, False)[0][1][places] >= 0).sum(axis=0) for seed in seeds]
    figures: Figures = {
        "deal_exists": mean_and_margin([*map(bool, flexible)]),
        "deal_exists_firm": mean_and_margin([*map(bool, firm)]),
        "ukraine_accepts": mean_and_margin([each[UKRAINE] for each in accepted]),
        "russia_accepts": mean_and_margin([each[RUSSIA] for each in accepted]),
    }
    for name in ("survival", "war_risk", "cost") if any(flexible) else ():
        by_seed = [
            np.mean([facts.measures(each.regime)[name] for each in zone], axis=0) for zone in flexible if zone
        ]
        values, margins = zip(*by_seed, strict=True)
        mean, margin = mean_and_margin(values)
        figures[name] = [mean, round(margin + float(np.mean(margins)), 4)]
    return figures


def benchmark(seeds: int = 400, runs: int = RUNS) -> Figures:
    """Play the talks with `seeds` fresh seeds, and print and return the figures. The usual `runs` are precomputed."""
    say_machine()
    facts = Facts(precomputed.stored_facts() if runs == RUNS else {}, runs)
    numbers = range(FIRST_SEED, FIRST_SEED + seeds)
    zones = [facts.signable(seed, False) for seed in numbers]
    merits = []
    for draft, count in Counter(draft for zone in zones for draft in zone).items():
        found = facts.measures(draft.regime)
        merits.append([count, found["survival"].value, -found["war_risk"].value, -found["cost"].value])
    figures: Figures = {
        "deal_exists": sum(map(bool, zones)),
        "deal_exists_firm": sum(bool(facts.signable(seed, True)) for seed in numbers),
        "median_signable": float(np.median([len(zone) for zone in zones])),
        "signed_by_reasoning": sum(signs(follow_objections, seed) for seed in numbers),
        "signed_at_random": sum(signs(at_random, seed) for seed in numbers),
        "precomputed_signed_by_reasoning": [
            seed for seed in precomputed.stakes() if signs(follow_objections, seed)
        ],
        "treaties": len(merits),
        "undominated_treaties": undominated(merits),
    }
    return finish(figures | {guarantee: of_guarantee(facts, numbers, guarantee) for guarantee in GUARANTEES})


if __name__ == "__main__":
    parser = argparse.ArgumentParser(prog="python -m benchmarks.exercise", description=__doc__)
    parser.add_argument("--seeds", type=int, default=400)
    parser.add_argument("--runs", type=int, default=RUNS)
    benchmark(**vars(parser.parse_args()))
