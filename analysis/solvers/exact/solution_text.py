"""Report the optimal violator's solution as text and JSON."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from typing import Any

from analysis.estimates import Estimate
from analysis.solvers.exact.chain import HIGHEST
from analysis.solvers.exact.policy_trace import (
    BELOW,
    DISMISSED,
    OPEN,
    UNSEEN,
    VERIFIED,
    PolicyReader,
    ReviewSituation,
    ViolationCourse,
)
from analysis.solvers.exact.responses import shared_reliability
from analysis.solvers.exact.solution import Solution
from environment import tables
from environment.formatting import listed
from environment.frameworks import caveats
from environment.parameters import level_names
from environment.parties import ESCALATE, PERSIST, STOP
from experiments.reduced import SELF_DEFENCE


@dataclass(frozen=True)
class SimulationCheck:
    """Simulated checks of a solution, in units of utility a year (of effort, for responders)."""

    runs: int  # runs of each built-in rule
    checked: int  # runs of the optimal policy
    seed: int
    solved: Estimate
    cut: float  # largest value that can lie beyond the horizon
    regret: dict[str, Estimate]  # each built-in rule's paired shortfall against the optimal policy
    responders: dict[str, Estimate]  # by alternative rule of the responders: their gain from it
    elsewhere: dict[str, Estimate]  # by simplification removed: value of the policy without it
    violence: Estimate  # line-days in a year, including those after the cease-fire ends
    war: Estimate  # chance of direct war within a year
    cost: Estimate  # units of effort in the first year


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
        sentences.append(f"While a sector's case is open, {_taken(own)}" + (
            f": wait out the {quiet:g} quiet hours." if _ratio(own) <= FEW else "."
        ))  # fmt: skip
    if _share(other, 2) > RARE:
        sentences.append(
            f"In the other sector meanwhile, {_taken(other)}"
            + (": move on to it." if _ratio(other) > FEW else ".")
        )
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
        if tier.trigger.value == "expanded" and expanded < RARE:
            sentences.append(
                f"Loophole: stop short of a major attack (at most {level_name(reached)}); "
                f"tier {k + 1} is then not triggered."
            )
        elif breaches and tier.trigger.value != "expanded":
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
    text = f"tier {k + 1}, which opens at {hours:g} h, responds to {share:.0%} of breaches before they end"
    return f"{prefix}{text if prefix else text.capitalize()} ({stopped:.0%} are ended by Russia, {halted:.0%} are halted)."


ROUNDED = 0.005


@dataclass(frozen=True)
class SolvedFramework:
    """The optimal violator under a framework and with monitoring only, with any simulated checks."""

    framework: str
    solution: Solution
    observed: Solution  # observe-only, monitoring as it is in the framework
    reliability: tuple[float, ...]  # R_k by tier, in the full scenario
    simulated: SimulationCheck | None
    game: dict[str, Any] | None  # the game with strategic responders
    game_sentences: list[str]
    digest: str
    game_tree: str = ""  # that game in Gambit's format


def as_json(solved: SolvedFramework) -> dict[str, Any]:
    """Return a solved framework as JSON-compatible values."""
    low, high = solved.solution.bound
    joint, result = solved.solution.joint, solved.solution.result
    body: dict[str, Any] = {
        "framework": solved.framework,
        "exploitability": solved.solution.exploitability,
        "low": low,
        "high": high,
        "unit": "utility a year",
        "observe_only": solved.observed.exploitability,
        "share_of_observe_only": solved.solution.exploitability / solved.observed.exploitability,
        "policy": policy_sentences(solved.solution),
        "regret": {},
        "reduced": {
            "sectors": _sectors(solved.solution),
            "tick_hours": joint.world.p.time_tick_hours,
            "states": joint.size,
            "slow_states": joint.slow.size,
            "ticks_of_iteration": result.ticks,
            "discount_per_year": solved.solution.rate,
            "payoff_collapse": joint.world.p.payoff_collapse,
            "payoff_direct_war": joint.world.p.payoff_direct_war,
            "delivery": list(solved.reliability),
            "scenario": solved.digest,
            "switches": {key: value for key, (value, _) in _switches(solved.solution).items()},
        },
    }
    if solved.simulated is not None:
        body |= _simulated(solved.simulated)
    if solved.game is not None:
        body["responders_who_think"] = solved.game
    return body


def _simulated(s: SimulationCheck) -> dict[str, Any]:
    return {
        "regret": {name: _interval(e) for name, e in s.regret.items()},
        "simulated": {
            **_interval(s.solved),
            "runs": s.checked,
            "seed": s.seed,
            "beyond_horizon_at_most": s.cut,
        },
        "responders_regret": {name: _interval(e) for name, e in s.responders.items()},
        "elsewhere": {name: _interval(e) for name, e in s.elsewhere.items()},
        "violence": _interval(s.violence),
        "war": _interval(s.war),
        "cost": _interval(s.cost),
    }


def _interval(e: Estimate) -> dict[str, float]:
    return {"value": e.value, "low": e.low, "high": e.high}


def _sectors(solution: Solution) -> list[str]:
    p = solution.joint.world.p
    first = p.opportunities_first_sector - 1
    return [tables.sectors()[first + i].name for i in range(p.opportunities_sectors)]


def as_text(solved: SolvedFramework) -> str:
    """Return the full text report on a solved framework: its value, policy, checks and assumptions."""
    solution = solved.solution
    joint, (low, high) = solution.joint, solution.bound
    p = joint.world.p
    away = 1.0 - solution.exploitability / solved.observed.exploitability
    odds = (
        ", ".join(_odds(k, r, shared_reliability(joint.world, k)) for k, r in enumerate(solved.reliability))
        or "no tiers"
    )
    lines = [
        f"{solved.framework}: {solution.exploitability:.1f} [{low:.1f}, {high:.1f}] units of utility a year "
        f"for the optimal violator (solver's bounds in brackets)",
        f"  This is {away:.0%} less than the {solved.observed.exploitability:.1f} with monitoring only.",
        *caveats([solved.framework]),
        "",
        f"Policy of the optimal violator in the initial state ({_start(solution)})",
        *(f"  {sentence}" for sentence in policy_sentences(solved.solution)),
    ]
    if solved.simulated is not None:
        lines += _simulated_lines(solved.simulated, solution)
    if solved.game_sentences:
        lines += [
            "",
            "Strategic responders (an extensive-form game of one breach)",
            *(f"  {s}" for s in solved.game_sentences),
        ]
    lines += [
        "",
        "Assumptions of the reduced scenario (ceasefire run --scenario reduced)",
        f"  {' and '.join(_sectors(solution))}, steps of {p.time_tick_hours:g} h, {_values(joint.points)} of an "
        f"opportunity, one violation at a time; {joint.size:,} states, "
        f"{solution.result.ticks} rounds of value iteration",
        f"  probability that a substantial force arrives in time: {odds}; the states decide together",
        f"  discount rate {solution.rate:g} per year; a collapse pays {p.payoff_collapse:g} times the opportunity's "
        f"value, and direct war {p.payoff_direct_war:g}",
        "  no renunciation, no unauthorised fire and no false attribution",
        *(f"  {text} ({key}={value:g})" for key, (value, text) in _switches(solution).items()),
        "  These have no effect here: the attribution threshold, who attributes (except for the success rate), past",
        "  breaches, gradual deployment, deadlines, required strengths and expected hours.",
        "  This violator sees all evidence, commitments and arrival times, so no other can gain more in this scenario.",
    ]
    return "\n".join(lines)


SWITCHES = {
    "response.fights": "every coalition state that responds uses force",
    "response.fights_no_troops": "states whose pledges rule out troops also use force",
    "response.fights_usa": "the United States uses force whenever it responds",
    "response.asks_again": "each tier is asked only once per case",
    "verification.continues": "inquiries into incursions and major attacks can fail",
    "opportunities.opening": "an incursion that meets no response gains no value",
    "opportunities.surprise": "a major attack is worth what Russia expected",
}
"""Settings that the reduced scenario fixes, each with a description of the resulting assumption."""


def _switches(solution: Solution) -> dict[str, tuple[float, str]]:
    """Return the value and the description of each switch under which a solution holds."""
    world, texts = solution.joint.world, dict(SWITCHES)
    if not world.values[SELF_DEFENCE]:
        texts[SELF_DEFENCE] = "Ukraine's local action waits for the inquiry, even against a major attack"
    return {key: (float(world.values[key]), text) for key, text in texts.items()}


def _odds(k: int, computed: float, used: float) -> str:
    text = f"tier {k + 1} {used:.2f}"
    return text if abs(computed - used) < ROUNDED else f"{text} (computed {computed:.2f})"


def _start(solution: Solution) -> str:
    stance, fatigue, ready = solution.joint.slow.states()[solution.joint.slow.first]
    stances = ("disengaged", "conditional", "committed")
    return f"readiness {ready:.0%}, fatigue {fatigue:g}, the US {stances[stance]}, the other sector quiet"


def _values(points: int) -> str:
    return f"{points} value{'s' if points > 1 else ''}"


def _row(name: str, e: Estimate, form: str = ".1f") -> str:
    return f"  {name:<44} {e.value:>9{form}} [{e.low:{form}}, {e.high:{form}}]"


def _simulated_lines(s: SimulationCheck, solution: Solution) -> list[str]:
    low, high = solution.bound
    error = s.solved.error
    apart = max(0.0, s.solved.value - high, low - s.cut - s.solved.value) / error if error else 0.0
    lines = [
        "",
        f"Simulated (seed {s.seed}; {s.runs:,} cease-fires unless stated otherwise; 95% intervals)",
        _row(f"yearly gain of the policy ({s.checked:,} runs)", s.solved),
        f"  {apart:.1f} standard errors outside the solver's bounds, allowing {s.cut:.1f} for gains after the horizon",
        _row("violence, line-days in a year", s.violence, ".2f"),
        _row("direct war within a year", s.war, ".3f"),
        _row("cost to responders, effort in a year", s.cost),
        "",
        "Regret: how much less each built-in rule gains per year than the optimal violator",
        *(_row(name, e) for name, e in sorted(s.regret.items(), key=lambda item: item[1].value)),
    ]
    if s.responders:
        best = max(s.responders.items(), key=lambda item: item[1].value)
        lines += [
            "",
            "Responders' yearly gain from another rule, with the violator's policy unchanged (units of effort)",
        ]
        lines += [_row(name, e) for name, e in s.responders.items()]
        if best[1].low > 0.0:
            lines.append(
                f"  the largest gain is {best[1].value:.1f} [{best[1].low:.1f}, {best[1].high:.1f}] ({best[0]})"
            )
        else:
            lines.append("  none of these rules gives a significant gain")
    if s.elsewhere:
        lines += ["", "Yearly gain of the policy when one simplification of the reduced scenario is removed"]
        lines += [_row(name, e) for name, e in s.elsewhere.items()]
    return lines
