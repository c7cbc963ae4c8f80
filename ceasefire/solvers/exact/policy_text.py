"""Describe an optimal violator's policy, and the loopholes that it uses, in sentences."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Sequence

from ceasefire.solvers.exact.chain import HIGHEST
from ceasefire.solvers.exact.policy_trace import (
    BELOW,
    DISMISSED,
    OPEN,
    UNSEEN,
    VERIFIED,
    PolicyReader,
    ReviewSituation,
    ViolationCourse,
)
from ceasefire.solvers.exact.solution import Solution
from environment.data import tables
from environment.frameworks.triggers import MAJOR_ATTACK
from environment.parameters import level_names
from environment.parties import ESCALATE, PERSIST, STOP
from environment.support.formatting import listed

RARE = 0.02  # situations that make up a smaller share of the decisions are not described
MOST = 0.5
FEW = 0.1
VERBS = {STOP: "stop", PERSIST: "continue", ESCALATE: "escalate by one level"}


def level_name(level: int) -> str:
    """Return the name of a violation level for use in a sentence, such as "a deep strike"."""
    name = level_names()[level - 1].replace("expanded", "major").replace("_", " ")
    return name if name.endswith(("fire", "ing")) else f"{'an' if name[0] in 'aeiou' else 'a'} {name}"


def policy_sentences(solution: Solution) -> list[str]:
    """Return sentences that describe the optimal policy, the responses that it meets and the loopholes that it uses."""
    reader = PolicyReader(solution)
    courses = reader.courses()
    begun = [course for course in courses if course.level]
    if not begun:
        return ["Comply: no opportunity is worth a violation while all is quiet."]
    return [
        *_orders(solution, courses),
        *_other_slow_states(solution),
        *_reviews(solution, begun),
        *_durations(solution, reader, begun),
        *_loopholes(solution, reader, begun),
    ]


def _places(solution: Solution) -> list[str]:
    first = solution.joint.world.p.opportunities_first_sector - 1
    return [tables.sectors()[first + i].name for i in range(len(solution.joint.opportunity_sides))]


def _other_slow_states(solution: Solution) -> list[str]:
    """Return a sentence on how often the policy differs at other readiness, fatigue or US stance, if it does."""
    joint = solution.joint
    orders = solution.result.policy.orders[joint.index[0, 0]]
    same = (orders == orders[..., [joint.slow.first]]).all(axis=(0, 1))
    count = int((~same).sum())
    return (
        [
            f"The orders differ in {count} of {joint.slow.size} combinations of readiness, fatigue and US stance."
        ]
        if count
        else []
    )


def _value(solution: Solution, course: ViolationCourse) -> float:
    joint = solution.joint
    side = joint.sides[joint.opportunity_sides[course.place]]
    return float(side.values[joint.opportunity_sectors[course.place], course.value])


def _orders(solution: Solution, courses: Sequence[ViolationCourse]) -> list[str]:
    """Return sentences on which opportunities the policy takes and which violation it orders."""
    by_level: dict[int, list[str]] = defaultdict(list)
    names = _places(solution)
    for course in courses:
        by_level[course.level].append(f"{names[course.place]} at a value of {_value(solution, course):.2g}")
    sentences = []
    for level in sorted(by_level, reverse=True):
        where = by_level[level]
        if level == 0:
            sentences.append(f"Ignore opportunities in {listed(where)}.")
        elif len(where) == len(courses):
            sentences.append(f"When the line is quiet, take every opportunity: order {level_name(level)}.")
        else:
            sentences.append(
                f"When the line is quiet, order {level_name(level)} at an opportunity in {listed(where)}."
            )
    return sentences


def _situation(seen: ReviewSituation) -> str:
    """Return a phrase that describes the evidence and the responses that the violator faces at a decision."""
    if seen.evidence != OPEN:
        return {
            UNSEEN: "while the violation is undetected",
            BELOW: "while the violation is detected but is too minor to be a breach",
            VERIFIED: "while the violation is being verified",
            DISMISSED: "once verification has failed",
        }[seen.evidence]
    parts = [
        f"with tier {k + 1} due in {hours} h" if hours else f"with tier {k + 1} due"
        for k, hours in seen.coming
    ]
    if seen.delivered:
        numbers = listed([str(k + 1) for k in seen.delivered])
        parts.append(f"with tier{'s' if len(seen.delivered) > 1 else ''} {numbers} delivered")
    return "once the breach is confirmed" + (f", {listed(parts)}" if parts else ", with no tier left to come")


def _reviews(solution: Solution, begun: Iterable[ViolationCourse]) -> list[str]:
    """Return sentences on when the policy continues, escalates or stops a violation."""
    weights: dict[tuple[str, int], dict[int, float]] = defaultdict(lambda: defaultdict(float))
    for course in begun:
        total = sum(course.answers.values())
        for (seen, answer), weight in course.answers.items():
            if weight >= RARE * total:
                weights[_situation(seen), answer][seen.level] += weight
    sentences = []
    every = {level for levels in weights.values() for level in levels}
    for answer in (PERSIST, ESCALATE, STOP):
        cases: dict[tuple[int, ...], list[tuple[float, str]]] = defaultdict(list)
        for (when, a), levels in weights.items():
            if a == answer:
                other = {n for (w, b), ns in weights.items() if w == when and b != answer for n in ns}
                part = " (depending on the sector and the opportunity)" if other & set(levels) else ""
                cases[tuple(sorted(levels))].append((sum(levels.values()), when + part))
        for which, clauses in sorted(cases.items(), key=lambda case: -sum(weight for weight, _ in case[1])):
            situations = [when for _, when in sorted(clauses, reverse=True)]
            at = "" if set(which) == every else f"During {listed([level_name(n) for n in which], 'or')}, "
            verb = VERBS[answer] if at else VERBS[answer].capitalize()
            sentences.append(f"{at}{verb} {'; '.join(situations)}.")
    return sentences


def _durations(solution: Solution, reader: PolicyReader, begun: Sequence[ViolationCourse]) -> list[str]:
    """Return sentences on how long violations last, how they end, and when the next one starts."""
    hours = sum(s.hours for s in begun) / len(begun)
    stops = sum(s.stopped for s in begun) / len(begun)
    halts = sum(s.halted for s in begun) / len(begun)
    sentences = [
        f"A violation lasts {hours:.0f} h on average; {stops:.0%} end by an order to stop, {halts:.0%} are halted."
    ]
    quiet = solution.joint.world.framework.case.quiet_hours.value
    own = [reader.taken_after(s, s.place) for s in begun]
    other = [reader.taken_after(s, p) for s in begun for p in range(len(_places(solution))) if p != s.place]
    if _share(own, 2) > RARE:
        advice = f": wait out the {quiet:g} quiet hours" if _ratio(own) <= FEW else ""
        sentences.append(f"While a sector's case is open, {_taken(own)}{advice}.")
    if _share(other, 2) > RARE:
        advice = ": move on to it" if _ratio(other) > FEW else ""
        sentences.append(f"In the other sector meanwhile, {_taken(other)}{advice}.")
    return sentences


def _ratio(shares: Sequence[tuple[float, float, float]]) -> float:
    """Return how often opportunities are taken while a case is open, relative to when the line is quiet."""
    weight = sum(w for _, _, w in shares)
    from_quiet = sum(q * w for _, q, w in shares)
    return sum(t * w for t, _, w in shares) / from_quiet if weight and from_quiet else 1.0


def _taken(shares: Sequence[tuple[float, float, float]]) -> str:
    ratio = _ratio(shares)
    if ratio >= 1.0 - FEW:
        return "opportunities are taken as often as when the line is quiet"
    return f"opportunities are taken {ratio:.0%} as often as when the line is quiet"


def _share(shares: Sequence[tuple[float, float, float]], which: int) -> float:
    return sum(row[which] for row in shares) / len(shares) if shares else 0.0


def _loopholes(solution: Solution, reader: PolicyReader, begun: Sequence[ViolationCourse]) -> list[str]:
    """Return sentences on the framework's loopholes that the optimal policy exploits."""
    world = solution.joint.world
    tiers = world.framework.tiers
    if not tiers:
        return ["Nobody is obliged to respond, so there are no loopholes to exploit."]
    sentences = []
    expanded = sum(s.peak[HIGHEST] for s in begun) / len(begun)
    reached = max((level for s in begun for level, share in s.peak.items() if share > 0.0), default=0)
    material = solution.joint.sides[0].unit.material
    breaches = [s for s in begun if material(s.level)]
    for k, tier in enumerate(tiers):
        if tier.responds_from == MAJOR_ATTACK and expanded < RARE:
            sentences.append(
                f"Loophole: stop short of a major attack (at most {level_name(reached)}); "
                f"tier {k + 1} is then not triggered."
            )
        elif breaches and tier.responds_from < MAJOR_ATTACK:
            sentences.append(_answered(breaches, k, tier.opens_hours.value))
    below = sorted({s.level for s in begun if not material(s.level)})
    if below:
        names = listed([level_name(level) for level in below])
        sentences.append(
            f"Loophole: {names} is below the threshold of a breach: no case opens, however long it goes on."
        )
    quiet = world.framework.case.quiet_hours.value
    odds = max(reader.odds(s.place) for s in begun)
    closed = (1.0 - odds) ** (quiet / 24.0)
    if closed > MOST:
        sentences.append(
            f"Loophole: after {quiet:g} quiet hours the case closes, in {closed:.0%} of cases before the "
            f"next violation in the sector ({1.0 / odds:.1f} days later on average): a new clock starts."
        )
    return sentences


def _answered(breaches: Sequence[ViolationCourse], k: int, hours: float) -> str:
    """Return a sentence on the share of breaches that a tier responds to before they end."""
    share = sum(s.delivered[k] for s in breaches) / len(breaches)
    stopped = sum(s.stopped for s in breaches) / len(breaches)
    halted = sum(s.halted for s in breaches) / len(breaches)
    prefix = "Loophole: " if share < MOST and stopped > halted else ""
    text = f"tier {k + 1}, which opens at {hours:g} h, responds to {share:.0%} of breaches while they last"
    return f"{prefix}{text if prefix else text.capitalize()} ({stopped:.0%} end by choice, {halted:.0%} are halted)."
