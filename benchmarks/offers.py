"""Time one offer and its reply in our talks and in NegMAS, which the dependency group ``oracle`` installs.

Two Boulware negotiators alternate offers, with the same gains from the default packages and the same number of turns.
Only the negotiation is timed, with any preparation that it does at its first step. Ours also moves the front, and
updates gains and vetoes at each session. NegMAS reads gains from a fixed table, and sorts it once.

With model version 11 on a busy 2 GHz Intel Xeon, one offer and its reply took 0.6 ms of processor time, and 1.1 ms in
NegMAS 0.16. These are means over 20 negotiations on 2,916 packages:

    ./run --isolated --group oracle python -m benchmarks.offers
"""

from __future__ import annotations

import argparse
import time
from collections.abc import Sequence
from typing import NamedTuple
from unittest.mock import patch

from agents.talks.bargaining import Floats
from benchmarks.common import Figures, finish, say_machine
from environment.talks.model import TalksModel
from environment.talks.packages import RUSSIA, UKRAINE
from experiments.talks.engine import course
from experiments.talks.setting import resolve_talks

SETTINGS = {
    "talks.protocol": "alternating",
    "talks.russia": "boulware",
    "talks.ukraine": "boulware",
    "talks.red_lines": "cost",
    "talks.meetings": 1,
}
RUNS = 20


class Timing(NamedTuple):
    """The processor time of a negotiation, its number of offers, and the most turns that it could have had."""

    seconds: float
    offers: int
    turns: int


def time_ours(replication: int) -> tuple[Timing, Floats]:
    """Return the timing of one of our negotiations, and the parties' gains at its start."""
    timings = []
    run = TalksModel.run

    def timed_run(model: TalksModel) -> None:
        start = time.process_time()
        run(model)
        timings.append(Timing(time.process_time() - start, model.progress.rounds, model.rounds_in_all))

    with patch.object(TalksModel, "run", timed_run):
        record = course(resolve_talks(settings=SETTINGS), 1, replication, "compiled", keep_log=False)
    return timings[0], record.meetings[0].gains


def time_negmas(gains: Floats, turns: int) -> Timing:
    """Return the timing of a negotiation over the same gains in NegMAS."""
    from negmas import AspirationNegotiator, MappingUtilityFunction, SAOMechanism, make_issue

    issues = [make_issue(len(gains), name="package")]
    mechanism = SAOMechanism(issues=issues, n_steps=turns // 2)  # both sides offer in each step
    for side in (RUSSIA, UKRAINE):
        table = {(package,): gain for package, gain in enumerate(gains[:, side].tolist())}
        utility = MappingUtilityFunction(table, issues=issues, reserved_value=0.0)
        mechanism.add(AspirationNegotiator(aspiration_type="boulware"), ufun=utility)
    start = time.process_time()
    mechanism.run()
    return Timing(time.process_time() - start, len(mechanism.trace), turns)


def benchmark(runs: int = RUNS) -> Figures:
    """Alternate between the two libraries, then print and return their milliseconds per offer."""
    say_machine()
    timings: dict[str, list[Timing]] = {"ceasefire": [], "negmas": []}
    for replication in range(runs + 1):
        timing, gains = time_ours(replication)
        timings["ceasefire"].append(timing)
        timings["negmas"].append(time_negmas(gains, timing.turns))
    figures: Figures = {}
    for library, (_, *warm_timings) in timings.items():
        offers = sum(timing.offers for timing in warm_timings)
        seconds = sum(timing.seconds for timing in warm_timings)
        figures[library] = {"offers": offers, "offer_ms_cpu": 1000 * seconds / offers}
    return finish(figures)


def main(arguments: Sequence[str] | None = None) -> None:
    parser = argparse.ArgumentParser(prog="python -m benchmarks.offers", description=__doc__)
    parser.add_argument("--runs", type=int, default=RUNS)
    benchmark(parser.parse_args(arguments).runs)


if __name__ == "__main__":
    main()
