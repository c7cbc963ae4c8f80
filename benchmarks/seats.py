"""Measure the processor time of the web app's seats against another checkout.

Both checkouts play the same cease-fires in turn, each in a process of its own, through the server's request handlers.
"""

from __future__ import annotations

import argparse
import json
import subprocess
import tempfile
from collections.abc import Sequence
from contextlib import ExitStack
from pathlib import Path

from benchmarks.against import Checkout, checked_out, in_turn, python, usual_cache
from benchmarks.common import Figures, finish, say_machine
from environment.engine.sources import ROOT
from game.records import VERSION

ROUNDS = 5
SEATS = ("usa", "coalition", "DEU", "ukraine", "russia")
VISITOR = """
import json, sys, time
from page import seat

def timed(handler, request):
    start = time.process_time()
    return handler(request), 1000 * (time.process_time() - start)

def visit(request):
    screen, *waits = timed(seat.play, request)
    request |= {"replication": screen["game"].split("-")[1]}
    while "decision" in screen:
        choices = [*screen["choices"], screen["decision"]["options"][0]["key"]]
        screen, wait = timed(seat.play, request | {"choices": choices})
        waits.append(wait)
    _, first = timed(seat.debrief, request | {"preview": True})
    _, rest = timed(seat.debrief, request)
    return {"decision_ms": sum(waits) / len(waits), "first_estimates_ms": first, "all_estimates_ms": first + rest}

for line in sys.stdin:
    request, seat.RUNS = json.loads(line)
    print(json.dumps(visit(request)))
"""
"""A visitor who takes the first option of every decision, and then opens the first decision in the debrief."""


def benchmark(other: str, rounds: int = ROUNDS, runs: int = 200, seats: Sequence[str] = SEATS) -> Figures:
    """Play each seat once a round, with a new seed so that no answer is cached. Print and return the figures."""
    say_machine()
    with tempfile.TemporaryDirectory() as scratch, ExitStack() as ending:
        folders = ROOT, checked_out(other, Path(scratch))
        both = [Checkout(folder, usual_cache(), runs, ending) for folder in folders]
        visitors = {
            id(each): ending.enter_context(
                python(["-c", VISITOR], each.folder, each.cache, stdin=subprocess.PIPE)
            )
            for each in both
        }
        seeds = dict.fromkeys(visitors, 0)

        def play(checkout: Checkout, count: int = runs) -> Figures:
            visitor, found = visitors[id(checkout)], {}
            assert visitor.stdin and visitor.stdout
            for seat in seats:
                seeds[id(checkout)] += 1
                request = {"seat": seat, "seed": seeds[id(checkout)], "game_version": VERSION}
                print(json.dumps([request, count]), file=visitor.stdin, flush=True)
                found[seat] = json.loads(visitor.stdout.readline())
            means = {
                name: sum(each[name] for each in found.values()) / len(seats) for name in found[seats[0]]
            }
            return means | {f"{seat}_{name}": found[seat][name] for seat in seats for name in means}

        for each in both:
            play(each, 2)  # loads the compiled code
        figures = in_turn(play, both, rounds)
    for name, figure in figures.items():
        line = "{ratio:.2f} ({least:.2f} to {most:.2f}): {this:.4g} here, {other:.4g} there"
        print(f"{name:30}", line.format(**figure))
    return finish(figures)


if __name__ == "__main__":
    parser = argparse.ArgumentParser(prog="python -m benchmarks.seats", description=__doc__)
    parser.add_argument("other", help="the folder of another checkout, or a commit")
    parser.add_argument("--rounds", type=int, default=ROUNDS)
    given = parser.parse_args()
    benchmark(given.other, max(given.rounds, 1))
