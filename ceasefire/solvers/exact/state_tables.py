"""Export the states and transitions of the violator's decision process as CSV tables."""

from __future__ import annotations

from collections.abc import Iterator

import pandas as pd

from agents.reasoning.policy import COMING, THERE
from ceasefire.solvers.exact.chain import Branch, CaseState, Review, UnitState
from ceasefire.solvers.exact.joint import Side
from environment.state import CONFIRMED, DROPPED, SEEN, VERIFYING

STATUS = {SEEN: "seen", VERIFYING: "under verification", CONFIRMED: "confirmed", DROPPED: "dismissed"}
STATES = (
    "number",
    "kind",
    "level",
    "ledger",
    "attack_ticks",
    "breach_ticks",
    "attempts_left",
    "clock",
    "quiet",
    "tiers",
)
MOVES = (
    "from",
    "kind",
    "answer",
    "chance",
    "calls_before",
    "calls_after",
    "wears",
    "utility",
    "no_war",
    "cost",
    "to",
)


def states_csv(side: Side) -> str:
    """Return a CSV table of the states and decision points of one case.

    Times are in days. ``quiet`` is the time until the case closes, or -1 while it is not quiet.
    """
    return _table(STATES, _states(side))


def moves_csv(side: Side) -> str:
    """Return a CSV table of the transitions of one case, with responses written as ``tier:level:outcome``.

    After a tick, a negative target ``-1 - n`` means state n, which has no violation. After a review it means collapse.
    """
    return _table(MOVES, _moves(side))


def _states(side: Side) -> Iterator[tuple[object, ...]]:
    for number, state in enumerate(side.space.states):
        yield (number, "state", *_state_cells(side, state))
    for number, node in enumerate(side.space.nodes):
        yield (number, "review", *_state_cells(side, node))


def _state_cells(side: Side, what: UnitState | Review) -> tuple[object, ...]:
    state = what.state if isinstance(what, Review) else what
    s = next((s for s in state.sectors if s.level), state.sectors[0])
    status = STATUS.get(s.status, "")
    ledger = f"{status}{'' if s.active or not status else ', over'}"
    case = state.case
    tiers = _tiers(side, case) if case else ""
    clock, quiet = (case.clock, case.quiet) if case else ("", "")
    return (s.level, ledger, s.attack, s.breach, s.left, clock, quiet, tiers)


def _tiers(side: Side, case: CaseState) -> str:
    parts = []
    for k, tier in enumerate(case.tiers):
        outcome = side.unit.outcomes[k][tier.outcome]
        if tier.stage == COMING:
            parts.append(f"{k + 1} coming in {tier.left}")
        elif tier.stage == THERE:
            parts.append(f"{k + 1} {'delivered' if outcome.delivered else 'failed'}")
    return "; ".join(parts)


def _moves(side: Side) -> Iterator[tuple[object, ...]]:
    for number, pair in enumerate(side.space.ticks):
        for answer, branches in zip(("", "halted"), pair, strict=True):
            yield from ((number, "tick", answer, *_cells(branch)) for branch in branches)
    for number, answers in enumerate(side.space.answers):
        for answer, branches in zip(("stop", "go on", "climb"), answers, strict=True):
            yield from ((number, "review", answer, *_cells(branch)) for branch in branches)


def _cells(branch: Branch[int]) -> tuple[object, ...]:
    calls = _calls(branch.before), _calls(branch.after)
    return branch.chance, *calls, branch.wears, branch.utility, branch.survives, branch.cost, branch.to


def _calls(calls: tuple[tuple[int, int, int], ...]) -> str:
    return " ".join(f"{k + 1}:{level}:{outcome}" for k, level, outcome in calls)


def _table(header: tuple[str, ...], rows: Iterator[tuple[object, ...]]) -> str:
    return pd.DataFrame(rows, columns=header, dtype=object).to_csv(index=False, lineterminator="\n")
