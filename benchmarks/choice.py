"""Check the choice of the default search on fresh sets of assumptions.

    ceasefire design --out FOLDER
    python -m benchmarks.choice FOLDER [--sets N] [--rivals N]

The rivals are the distinct options that did best in the search's first two rounds, among those whose risk there was at
most 1.2 times the limit. All run on the sets of `--assumptions`, which the search does not use, with four runs a set.
The benchmark fails if the choice is over the limit, or if a rival within the limit beats it by over 1.5 points.
"""

from __future__ import annotations

import argparse
import time
from dataclasses import replace
from pathlib import Path

import numpy as np

from analysis.estimation.arms import YEAR
from analysis.estimation.choice import Stage
from analysis.estimation.estimates import Floats, Paired
from analysis.estimation.goal import OPTION, Goal
from analysis.estimation.search_over_sets import pooled
from benchmarks.common import Figures, finish, say_machine
from experiments.compiled import simulate_many
from experiments.designs.option_studies import Options
from experiments.designs.sampling import ASSUMPTIONS, Sample, draw
from experiments.storage.search_folder import VARIED, SearchFolder
from experiments.uncertainty.parameter_sets import BLOCK

SEED = 777
NEAR_LIMIT, LARGEST_LEAD = 1.2, 0.015


def rivals_of(choice: int, rounds: Stage, count: int) -> list[int]:
    """Return the best other options of the first rounds that may keep the limit."""
    [risk] = rounds.risks
    is_near = dict(zip(rounds.options, risk.estimates.value <= NEAR_LIMIT * risk.limit, strict=True))
    return [option for option in rounds.ranked() if is_near[option] and option != choice][:count]


def on_fresh_sets(options: Options, compared: list[int], count: int) -> tuple[Floats, Floats, Floats]:
    """Return survival, the probability of direct war and the years in force, each by set and option."""
    sets = draw(Sample(method=ASSUMPTIONS, size=count, keys=options.open_ranges, seed=SEED)).points
    survival, war, years = np.zeros((3, count, len(compared)))
    for number, values in enumerate(sets):
        for place, option in enumerate(compared):
            scenario = options.design.scenarios[option]
            varied = replace(scenario, values={**scenario.values, **values})
            runs = simulate_many(varied, SEED, range(BLOCK * number, BLOCK * (number + 1)))
            survival[number, place] = np.mean(
                (np.array(runs["ending"]) == "survived") - runs["year_residual"]
            )
            war[number, place], years[number, place] = (
                np.sum(runs["war_risk"]),
                np.sum(runs["days_survived"]) / YEAR,
            )
    return survival, war, years


def main() -> Figures:
    """Print each option's lead over the choice and its risk, with 95% margins."""
    parser = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter
    )
    parser.add_argument("folder", type=Path)
    parser.add_argument("--sets", type=int, default=1000)
    parser.add_argument("--rivals", type=int, default=20)
    asked = parser.parse_args()
    say_machine()

    search = SearchFolder(asked.folder)
    request, options = search.request(), Options(search.study())
    goal = Goal.read(request.quantity, request.limits, YEAR)
    if (chosen := search.outcome().choice) is None:
        raise SystemExit(f"{asked.folder} has no choice")
    choice = int(search.stage(VARIED)[OPTION].unique()[chosen])
    rounds = pooled([goal.stage(search.stage(name)) for name in ("search-1", "search-2")])
    compared = [choice, *rivals_of(choice, rounds, asked.rivals)]

    began = time.process_time()
    survival, war, years = on_fresh_sets(options, compared, asked.sets)
    milliseconds = 1000 * (time.process_time() - began) / survival.size
    leads, risks = Paired.mean(survival - survival[:, :1]), Paired.ratio(war, years)
    for place, option in enumerate(compared):
        lead, risk = leads[place], risks[place]
        print(
            f"{100 * lead.value:+.1f} ± {196 * lead.error:.1f} points; "
            f"risk {risk.value:.2%} ± {1.96 * risk.error:.2%}: "
            f"{'; '.join(map(str, options.study.row(option).values()))}"
        )
    is_within = risks.value <= goal.limits[0].value
    largest_lead = leads.value[is_within].max(initial=0.0)
    figures = finish(
        {
            "risk": risks.value[0],
            "rivals within the limit": int(is_within[1:].sum()),
            "largest lead": largest_lead,
            "milliseconds for a set with its runs": milliseconds,
        }
    )
    if not is_within[0] or largest_lead > LARGEST_LEAD:
        raise SystemExit("the choice is over the limit, or a rival within it is clearly better")
    return figures


if __name__ == "__main__":
    main()
