"""Trace an optimal policy forward to compute how its violations develop and which responses they meet."""

from __future__ import annotations

from collections import defaultdict
from dataclasses import dataclass, field
from typing import NamedTuple

import numpy as np

from agents.reasoning.policy import COMING, THERE
from ceasefire.solvers.exact.chain import Review
from ceasefire.solvers.exact.solution import Solution
from environment.parties import ESCALATE, STOP
from environment.rules.tiers import PERSIST as GOES_ON
from environment.state import CONFIRMED, DROPPED, SEEN, VERIFYING, WAITING

QUIET = 0
"""Index of the initial state, in which no incident is recorded and no case is open."""
LONGEST = 120  # ticks for which a violation is followed
ENOUGH = 1e-6  # tracing stops when the remaining probability is below this

UNSEEN, BELOW, VERIFIED = "not seen", "seen, below the threshold", "under verification"
DISMISSED, OPEN = "dismissed", "confirmed"


class ReviewSituation(NamedTuple):
    """What the violator knows at a daily decision: its level, the evidence, and the pending and delivered tiers."""

    level: int
    evidence: str
    coming: tuple[tuple[int, int], ...]  # pending tiers, each with the hours until it opens or arrives
    delivered: tuple[int, ...]  # tiers that were delivered


@dataclass
class ViolationCourse:
    """The expected duration of a violation under the policy, and the probabilities of its decisions and endings."""

    place: int  # of the opportunity: 0 or 1
    value: int  # index of the opportunity's value
    level: int  # ordered, 0 for compliance
    hours: float = 0.0  # expected length
    answers: dict[tuple[ReviewSituation, int], float] = field(default_factory=lambda: defaultdict(float))
    delivered: dict[int, float] = field(default_factory=lambda: defaultdict(float))  # by tier
    peak: dict[int, float] = field(default_factory=lambda: defaultdict(float))  # by level reached last
    after: dict[int, float] = field(
        default_factory=lambda: defaultdict(float)
    )  # by the state after the violation ends
    stopped: float = 0.0
    halted: float = 0.0
    collapsed: float = 0.0
    war: float = 0.0


class PolicyReader:
    """Traces an optimal policy in one sector, with the other quiet and readiness, fatigue and US stance fixed.

    Parameters
    ----------
    solution
        The solved decision problem.
    slow
        Index of the combination of readiness, fatigue and US stance; by default the initial one.
    """

    def __init__(self, solution: Solution, slow: int | None = None) -> None:
        self.solution, self.joint = solution, solution.joint
        self.slow = self.joint.slow.first if slow is None else slow
        self.policy = solution.result.policy

    def order(self, place: int, value: int, first: int = QUIET, second: int = QUIET) -> int:
        """Return the violation level that the policy orders at an opportunity, or 0 if it complies."""
        row = self.joint.index[first, second]
        return int(self.policy.orders[row, place, value, self.slow]) if row >= 0 else 0

    def answer(self, unit: int, node: int, value: int, other: int = QUIET) -> int:
        """Return whether the policy stops, continues or escalates at a decision point."""
        row = self.joint.seen[unit][node, other]
        return int(self.policy.answers[unit][row, value, self.slow]) if row >= 0 else STOP

    def situation(self, unit: int, node: Review) -> ReviewSituation:
        """Return a summary of what the violator knows at a decision point."""
        state = node.state
        s = state.sectors[state.active]
        evidence_by_status = {SEEN: BELOW, VERIFYING: VERIFIED, DROPPED: DISMISSED, CONFIRMED: OPEN}
        evidence = evidence_by_status.get(s.status, UNSEEN) if s.active else UNSEEN
        parts = self.joint.sides[unit].unit
        coming, delivered = [], []
        for k, tier in enumerate(state.case.tiers if state.case and evidence == OPEN else ()):
            if tier.stage == COMING:
                coming.append((k, tier.left * 24))
            elif tier.stage == THERE and parts.outcomes[k][tier.outcome].delivered:
                delivered.append(k)
            elif tier.stage == WAITING and state.case and parts.tiers.trigger[k] == GOES_ON:
                coming.append((k, max(0, parts.opens[k] - state.case.clock) * 24))
        return ReviewSituation(s.level, evidence, tuple(coming), tuple(delivered))

    def courses(self) -> list[ViolationCourse]:
        """Return the expected development of a violation for each sector and opportunity value."""
        joint = self.joint
        places = zip(joint.opportunity_sides.tolist(), joint.opportunity_sectors.tolist(), strict=True)
        return [
            self._course(place, unit, sector, value)
            for place, (unit, sector) in enumerate(places)
            for value in range(joint.points)
        ]

    def days(self, place: int, value: int, days: int) -> list[dict[tuple[ReviewSituation, int], float]]:
        """Return the probability of each situation and decision on each day of a violation."""
        unit = int(self.joint.opportunity_sides[place])
        sector = int(self.joint.opportunity_sectors[place])
        level = self.order(place, value)
        if level == 0:
            return [{} for _ in range(days)]
        _, survives, begun = self.joint.sides[unit].space.begins[QUIET][sector * 5 + level - 1]
        now, by_day = {begun: survives}, []
        for _ in range(days):
            today = ViolationCourse(place, value, level)
            now = self._day(today, unit, now)
            by_day.append(dict(today.answers))
        return by_day

    def _course(self, place: int, unit: int, sector: int, value: int) -> ViolationCourse:
        course = ViolationCourse(place, value, self.order(place, value))
        if course.level == 0:
            return course
        side = self.joint.sides[unit]
        _, survives, begun = side.space.begins[QUIET][sector * 5 + course.level - 1]
        course.war += 1.0 - survives
        now = {begun: survives}
        for _ in range(LONGEST):
            now = self._day(course, unit, now)
            if sum(now.values()) < ENOUGH:
                break
        return course

    def _day(self, course: ViolationCourse, unit: int, now: dict[int, float]) -> dict[int, float]:
        side = self.joint.sides[unit]
        following: dict[int, float] = defaultdict(float)
        for state, weight in now.items():
            course.hours += 24.0 * weight
            for branches in side.space.ticks[state]:
                for b in branches:
                    chance = weight * b.chance * self._called(b.before) * self._called(b.after)
                    if chance <= 0.0:
                        continue
                    course.war += chance * (1.0 - b.survives)
                    chance *= b.survives
                    if b.to < 0:
                        course.halted += chance
                        course.after[-1 - b.to] += chance
                        course.peak[max(s.level for s in side.space.states[state].sectors)] += chance
                        continue
                    node = side.space.nodes[b.to]
                    for k in node.fresh:
                        course.delivered[k] += chance
                    answer = self.answer(unit, b.to, course.value)
                    course.answers[self.situation(unit, node), answer] += chance
                    self._reviewed(course, unit, b.to, answer, chance, following)
        return following

    def _reviewed(
        self,
        course: ViolationCourse,
        unit: int,
        node: int,
        answer: int,
        chance: float,
        following: dict[int, float],
    ) -> None:
        side = self.joint.sides[unit]
        level = max(s.level for s in side.space.nodes[node].state.sectors)
        if answer == STOP:
            course.stopped += chance
            course.peak[level] += chance
            for c in side.space.answers[node][STOP]:
                course.after[c.to] += chance * self._called(c.after)
            return
        for c in side.space.answers[node][answer]:
            odds = chance * self._called(c.after)
            course.war += odds * (1.0 - c.survives)
            if c.to < 0:
                course.collapsed += odds * c.survives
                course.peak[level + (answer == ESCALATE)] += odds * c.survives
            else:
                following[c.to] += odds * c.survives

    def _called(self, calls: tuple[tuple[int, int, int], ...]) -> float:
        """Return the probability of a combination of responses, at the fixed fatigue and US stance."""
        if not calls:
            return 1.0
        return float(self.joint.combos[self.joint.calls[tuple(sorted(calls))], self.slow])

    def taken_after(self, course: ViolationCourse, place: int) -> tuple[float, float, float]:
        """Return how often the policy takes an opportunity while the case of its previous violation is still open.

        Returns
        -------
        tuple of float
            The share of opportunities taken with the case open, the share taken when the line is quiet, and the
            probability that the violation leaves a case open.
        """
        units = self.joint.opportunity_sides
        total, taken = 0.0, 0.0
        states = self.joint.sides[units[course.place]].space.states
        left = {state: weight for state, weight in course.after.items() if states[state].case is not None}
        for state, weight in left.items():
            pair = (state, QUIET) if units[course.place] == 0 else (QUIET, state)
            for value in range(self.joint.points):
                total += weight
                taken += weight * (self.order(place, value, *pair) > 0)
        quiet = float(np.mean([self.order(place, value) > 0 for value in range(self.joint.points)]))
        return (taken / total if total else quiet), quiet, sum(left.values())

    def odds(self, place: int) -> float:
        """Return the daily probability that the policy starts a violation in a quiet sector."""
        taken = np.mean([self.order(place, value) > 0 for value in range(self.joint.points)])
        return float(self.joint.odds[place, self.slow] * taken)
