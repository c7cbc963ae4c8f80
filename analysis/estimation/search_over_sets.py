"""Choose the best of many options within limits on their risks, averaged over sets of assumptions.

A few sets carry much of a risk, so a round with few sets misjudges the risks of all options alike, and by a lot. The
rounds therefore pool their runs, and keep the best options for a whole range of errors. Only new runs admit an option.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace

import numpy as np

from analysis.estimation.choice import Places, Risk, Selection, Simulate, Stage
from analysis.estimation.estimates import Floats, Paired
from experiments.uncertainty.parameter_sets import BLOCK

FINALISTS = 6
CUT = 4
"""The factor by which a round reduces the options."""
ROUND_SIZE, FEWEST_SETS, LARGEST_SHARE = 12, 8, 0.4
"""A round divides the sets of this many finalists among its options. Each gets from so many sets to such a share."""
SHARE_FOR_AN_OPTION = 1 / 60
"""Limits that share in a round of few options, which drops only the worst."""
ERRORS = (0.0, 1.0, 2.0, -1.0)
"""By how many standard errors a round may have underestimated the risks, in the order in which it allows for them."""
MOST_DOUBTFUL, DOUBT_FACTOR = 2, 4
"""The options that get a second chance, and their sets as a multiple of a finalist's."""
ENOUGH_SETS = 50
"""With fewer sets for a finalist, the choice broke its limit in over 5% of some invented problems."""
UNSEEN_SETS = 4
"""A bound allows for so many further sets like the worst. A sample that lacks the worst sets also seems precise."""


def rounds(count: int, sets: int) -> Iterator[tuple[int, int, int]]:
    """Yield, for each round before the finalists, its number of options, the sets of each, and how many it keeps."""
    while count > FINALISTS:
        each = max(
            FEWEST_SETS, int(sets * min(ROUND_SIZE / count, LARGEST_SHARE, SHARE_FOR_AN_OPTION * count))
        )
        kept = count // CUT if count // CUT > 2 * FINALISTS else FINALISTS
        yield count, each, kept
        count = kept


def most_search_sets(count: int, sets: int) -> int:
    """Return the most blocks of runs that `search_over_sets` needs. Each has one option and one set."""
    halving = sum(options * each for options, each, _ in rounds(count, sets))
    return halving + sets * (min(count, FINALISTS) + DOUBT_FACTOR * min(count, MOST_DOUBTFUL))


def search_over_sets(options: Places, simulate: Simulate, sets: int) -> Selection:
    """Choose among options. `simulate` takes the name of a stage, its options and the runs of each.

    Each finalist gets `sets`. Options that beat the choice but are too close to a limit get a second chance. The
    frontier is that of the last round, which has more options than the finalists.
    """
    stages: list[Stage] = []
    frontier = None
    for number, (_, each, kept) in enumerate(rounds(len(options), sets), start=1):
        stages.append(simulate(f"search-{number}", options, each * BLOCK))
        frontier = pooled(stages)
        options = promising(frontier, kept)
    finalists = simulate("finalists", options, sets * BLOCK)
    stages.append(finalists)
    so_far = pooled(stages)
    choice = _admitted(finalists, so_far)

    ranked = so_far.ranked()
    better = ranked if choice is None else ranked[: ranked.index(choice)]
    doubtful = [option for option in so_far.seem_within() if option in better][:MOST_DOUBTFUL]
    if doubtful:
        stages.append(simulate("doubtful", np.array(doubtful), DOUBT_FACTOR * sets * BLOCK))
        second_choice = _admitted(stages[-1], pooled(stages))
        if second_choice is not None:
            choice = second_choice
    return Selection(choice, so_far, frontier or so_far)


def _admitted(fresh: Stage, so_far: Stage) -> int | None:
    """Return the best option `so_far` that a `fresh` stage shows to be within the limits, despite `UNSEEN_SETS`."""
    risks = []
    for estimates, limit in fresh.risks:
        unseen = UNSEEN_SETS * estimates.influence.max(axis=0) / len(estimates.influence)
        risks.append(Risk(replace(estimates, value=estimates.value + unseen), limit))
    return Stage(fresh.options, so_far.gain, risks).best()


def pooled(stages: list[Stage]) -> Stage:
    """Return the estimates of the last stage's options from the sets of all stages."""
    last = stages[-1]
    places = [[list(stage.options).index(option) for option in last.options] for stage in stages]

    def joined(parts: list[Paired]) -> Paired:
        amounts = [_by_set(part)[:, own] for part, own in zip(parts, places, strict=True)]
        return Paired.mean(np.vstack(amounts))

    risks = [
        Risk(joined([stage.risks[number].estimates for stage in stages]), risk.limit)
        for number, risk in enumerate(last.risks)
    ]
    return Stage(last.options, joined([stage.gain for stage in stages]), risks)


def promising(stage: Stage, count: int) -> Places:
    """Return options to go on: in turn the best within the limits for each of the `ERRORS`, and near the frontier.

    Options whose runs are identical take one place.
    """
    amounts = np.vstack([_by_set(stage.gain), *(_by_set(risk.estimates) for risk in stage.risks)])
    distinct = stage.of(np.sort(np.unique(amounts, axis=1, return_index=True)[1]))
    return distinct.promising(count, ERRORS)


def _by_set(estimates: Paired) -> Floats:
    """Return the amounts whose means are some estimates, with a row for each set."""
    amounts: Floats = estimates.value + estimates.influence
    return amounts
