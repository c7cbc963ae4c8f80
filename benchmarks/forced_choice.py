"""Compare what Russia expects from its major attacks with what they pay it.

    python -m benchmarks.forced_choice [--runs N] [--seed N] [--steady]

Wherever the built-in Russia orders a major attack, the cease-fire is continued twice on the same random numbers: with
the attack, and with Russia forced to comply at that one opportunity. The difference is the realised gain.

With model version 12 and 2,000 cease-fires per response, the mean gains were (with 95% Monte Carlo intervals):

    response          expected by Russia   realised in its payoff   difference       realised in utility_russia
    monitoring only   169 [161, 176]       148 [134, 160]           -22 [-33, -11]   67 [51, 81]
    Ukraine alone     142 [135, 148]       131 [120, 142]           -11 [-19, -2]    102 [91, 112]
    the plan          145 [138, 152]       144 [132, 156]           -1 [-10, 8]      122 [109, 136]

Russia ignores that an attack wears down its readiness. The credit after an ending also has one rate, although
violations pay more once readiness has recovered and attention has faded. ``--steady`` keeps readiness, attention and an
attack's value constant. The difference is then -2 [-8, 6] with Ukraine alone, and +11 [2, 21] with monitoring only.
"""

from __future__ import annotations

import argparse
from collections.abc import Iterator

import numpy as np

from agents.russia import Russia
from analysis.estimation.estimates import Paired
from benchmarks.common import Figures, finish, say_machine
from ceasefire.game.seated_run import SeatedRun
from ceasefire.game.seats import Question
from environment.engine import questions
from environment.engine.compiled_scenario import RUSSIA
from environment.log import Event
from environment.rules.draws import DAY
from environment.state import ATTACK
from environment.support.formatting import estimated
from experiments.compiled import run_to_array
from experiments.direct_runs.payoffs import Floats, built_in_rates, payoffs
from experiments.settings.scenario import Scenario, resolve, without_partners, without_response
from experiments.uncertainty.parameter_sets import BLOCK, replication_scenario

WEEK = 7 * DAY
"""Time within which an attack has been halted or has ended the cease-fire. Attacks in the last week are left out."""
RATE_RUNS = 16
GAINS = ("expected", "first_week", "payoff", "utility")
"""The gain that Russia expects; that in its payoff after a week and at the horizon; and that in ``utility_russia``."""
STEADY = {"opportunities.surprise": 0, "readiness.wear": 0, "readiness.initial": 1, "truce.attention": 0}
"""Settings that remove the changes over time which Russia does not foresee."""


def forced(run: SeatedRun, level: int, time: int, rates: Floats) -> Floats:
    """Make Russia choose a level at the opportunity that comes at `time`, and return the values behind `GAINS`."""
    state, values = run.record, []

    def decide(question: Question) -> str | None:
        if question.kind != "opportunity":
            return None
        Russia.weighs_levels.compiled(run.leaders[RUSSIA], state["situation"][0])
        values.append(float(run.leaders[RUSSIA]["options"][level]))
        run.pause()
        return question.options[level]

    state["own"][RUSSIA] = questions.SEATED
    run.advance(decide)
    run.hand_over({})
    for until in (time + WEEK, None):
        run.advance(decide, until)
        values.append(payoffs(run.scenario, state, rates)[RUSSIA])
    return np.array([*values, state["t_utility"][RUSSIA]])


def attack_gains(scenario: Scenario, seed: int, replication: int) -> Iterator[Floats]:
    """Yield the `GAINS` of each major attack that Russia orders in one cease-fire."""
    log, _ = run_to_array(scenario, seed, replication)
    orders = log[(log["event"] == Event.OPPORTUNITY) & (log["actor"] == RUSSIA) & (log["level"] == ATTACK)]
    run = SeatedRun(scenario, seed, replication, ["russia"])
    run.hand_over({})
    for time in orders["time"][orders["time"] + WEEK < scenario.world.horizon].tolist():
        run.advance(lambda _: None, time)
        before, rates, values = run.save(), built_in_rates(scenario, RATE_RUNS), {}
        for level in (0, ATTACK):
            values[level] = forced(run, level, time, rates)
            run.restore(before)
        yield values[ATTACK] - values[0]


def experiment(scenario: Scenario, runs: int, seed: int = 1) -> tuple[int, dict[str, Paired]]:
    """Return the number of attacks in some runs and their mean `GAINS`, with errors clustered by parameter set."""
    attacks, totals = np.zeros(runs), np.zeros((len(GAINS), runs))
    for replication in range(runs):
        for gains in attack_gains(replication_scenario(scenario, seed, replication), seed, replication):
            attacks[replication] += 1
            totals[:, replication] += gains
    means = (Paired.ratio(total, attacks).by_block(np.arange(runs) // BLOCK) for total in totals)
    return int(attacks.sum()), dict(zip(GAINS, means, strict=True))


def benchmark(runs: int = 2000, seed: int = 1, steady: bool = False) -> Figures:
    """Print the mean gains under the plan and its baselines with their 95% intervals, and return them."""
    say_machine()
    plan = resolve(settings=STEADY if steady else {})
    scenarios = {
        "monitoring_only": without_response(plan),
        "ukraine_alone": without_partners(plan),
        "plan": plan,
    }
    figures: Figures = {}
    for name, scenario in scenarios.items():
        attacks, means = experiment(scenario, runs, seed)
        means["difference"] = means["payoff"] - means["expected"]
        found = {key: mean.to_estimate() for key, mean in means.items()}
        texts = (f"{key} {estimated(each.value, each.low, each.high, 0)}" for key, each in found.items())
        print(f"{name}: {attacks} attacks; {'; '.join(texts)}")
        figures[name] = {
            "attacks": attacks,
            **{key: [each.value, each.low, each.high] for key, each in found.items()},
        }
    return finish(figures)


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--runs", type=int, default=2000, help="cease-fires under each response")
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument(
        "--steady", action="store_true", help="keep readiness, attention and an attack's value constant"
    )
    benchmark(**vars(parser.parse_args()))
