"""The answer of one negotiation: whether the parties agreed, on what, who gave up what, and what the plan changed."""

from __future__ import annotations

import math
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from typing import Any

import numpy as np
from numpy.typing import NDArray

from agents.talks.bargaining import zone
from environment.log import TALKS_ENDINGS
from environment.rules.draws import DAY
from environment.talks.model import AGREED
from environment.talks.packages import (
    PARTIES,
    PRINCIPALS,
    RUSSIA,
    UKRAINE,
    Space,
    issue_of,
    issues,
    package_words,
)
from experiments.talks.course import Course, Meeting
from experiments.talks.engine import share
from experiments.talks.setting import RESPONDING, WITHOUT_GUARANTEE

type Bools = NDArray[np.bool_]

PLAN = "multi-tier"
REASONS = {
    "deadline": "the deadline passed before the parties had conceded far enough",
    "walkout": "a party saw nothing on the table that was better than the war",
    "breakdown": "the talks broke down for reasons outside them",
    "horizon": "the time looked at was over",
    "exhaustion": "the war ended of exhaustion before they had",
}
"""Why there was no agreement, by the ending of the talks."""
NO_ZONE = "no package on the table is better than war for both"
VETOED = "what both prefer to war is vetoed by those who would have to underwrite it"
ENDINGS = {"collapse": "collapses", "abrogation": "is abrogated", "direct_war": "ends in direct war"}
NEGLIGIBLE = 1e-9
"""War-years; a smaller loss is a tie between options."""


@dataclass(frozen=True)
class Concession:
    """An issue on which the agreement differs from a side's best package.

    Parameters
    ----------
    wanted, agreed
        Options of the issue: in that package, and in the agreement.
    cost
        War-years by which the side's best package with the agreed option falls short of its best of all.
    """

    issue: str
    wanted: str
    agreed: str
    cost: float


def settled(course: Course) -> Meeting | None:
    """The first talks of a course that ended in an agreement."""
    return next((talks for talks in course.meetings if talks.outcome == AGREED), None)


def obstacle(talks: Meeting) -> str | None:
    """Why talks had no zone of agreement; None if they had one."""
    both = zone(talks.gains[:, PRINCIPALS])
    if not both.any():
        return NO_ZONE
    return None if (both & talks.open).any() else VETOED


def concessions(space: Space, talks: Meeting, side: int) -> list[Concession]:
    """What a side gave up in an agreement, the costliest first, by its gains on the day of the agreement.

    An option that only follows from another, as a term follows from a guarantee, is left out.
    """
    gains = np.where(talks.left, talks.final[:, side], -np.inf)
    wanted, agreed = (package_words(int(space.codes[place])) for place in (gains.argmax(), talks.agreed))
    found = []
    for issue in issues():
        option = issue.options[issue.place(agreed[issue.name])]
        follows = any(wanted[other] not in allowed for other, allowed in option.needs.items())
        cost = float(gains.max() - gains[space.has({issue.name: (option.name,)})].max())
        lost = issue.options[issue.place(wanted[issue.name])]
        follows |= any(agreed[other] not in allowed for other, allowed in lost.needs.items())
        if cost > NEGLIGIBLE and not follows:
            found.append(Concession(issue.name, lost.name, option.name, cost))
    return sorted(found, key=lambda each: -each.cost)


def same_terms(space: Space) -> tuple[Bools, Bools]:
    """(P,) twice: packages with the plan and with monitors only, of those whose other terms occur with both.

    A Western force needs a guarantee, so a comparison of all packages would count its effect as the plan's.
    """
    others = [k for k, issue in enumerate(issues()) if issue.name not in ("guarantee", "term")]
    terms = np.ravel_multi_index(
        tuple(space.choices[:, k] for k in others), [len(issues()[k].options) for k in others]
    )
    plan, monitors = (space.has({"guarantee": (name,)}) for name in (PLAN, WITHOUT_GUARANTEE))
    return plan & np.isin(terms, terms[monitors]), monitors & np.isin(terms, terms[plan])


def acceptance(talks: Meeting, among: Bools) -> dict[str, float]:
    """Shares of some packages that each side prefers to war when talks begin, and both without a veto."""
    sides = {PARTIES[side]: share(talks.gains[:, side] >= 0.0, among) for side in PRINCIPALS}
    return sides | {"both": share(zone(talks.gains[:, PRINCIPALS]) & talks.open, among)}


def answer_sentences(space: Space, course: Course) -> list[str]:
    """Three sentences: the ending, the concessions (or how far apart the sides were), and the plan's effect."""
    talks, first = settled(course), course.meetings[0]
    if talks is None:
        return [_failure(course), _distance(first), _plan_effect(space, first)]
    return [_agreement(space, course, talks), _concessions(space, talks), _plan_effect(space, first)]


def terms_table(space: Space, course: Course) -> Iterator[str]:
    """The agreement issue by issue, with who gave way; nothing without an agreement."""
    talks = settled(course)
    if talks is None:
        return
    agreed = package_words(int(space.codes[talks.agreed]))
    given = {side: {each.issue for each in concessions(space, talks, side)} for side in PRINCIPALS}
    rows = [("issue", "gave way", "agreed")]
    for number, issue in enumerate(issues()):
        if np.ptp(space.choices[:, number]):
            sides = [PARTIES[side] for side in PRINCIPALS if issue.name in given[side]]
            who = "both" if len(sides) > 1 else "".join(sides) or "-"
            rows.append((issue.title, who, _label(issue.name, agreed[issue.name])))
    if len(rows) > 1:
        width = max(len(row[0]) for row in rows)
        yield ""
        yield from (f"  {title:<{width}}  {who:<8}  {label}" for title, who, label in rows)


def answer_json(space: Space, course: Course) -> dict[str, Any]:
    """The answer as plain JSON values.

    Returns
    -------
    dict
        ``answer`` (the sentences), ``agreement`` (of the first talks that agreed, or null: ``talks``, counted from 1,
        ``day``, ``package``, ``concessions`` by side) and ``acceptance_on_same_terms``
        (``plan`` and ``monitors_only``, each as of `acceptance`; null unless both are on the table).
    """
    talks, (plan, monitors) = settled(course), same_terms(space)
    first = course.meetings[0]
    return {
        "answer": answer_sentences(space, course),
        "agreement": talks
        and {
            "talks": _number(course, talks),
            "day": talks.ended / DAY,
            "package": package_words(int(space.codes[talks.agreed])),
            "concessions": {
                PARTIES[side]: [vars(each) for each in concessions(space, talks, side)] for side in PRINCIPALS
            },
        },
        "acceptance_on_same_terms": (
            {"plan": acceptance(first, plan), "monitors_only": acceptance(first, monitors)}
            if plan.any()
            else None
        ),
    }


def _agreement(space: Space, course: Course, talks: Meeting) -> str:
    words = package_words(int(space.codes[talks.agreed]))
    guarantee = _label("guarantee", words["guarantee"])
    if words["guarantee"] in RESPONDING:
        guarantee += f" for {_label('term', words['term'])}"
    number = _number(course, talks)
    rounds = _count(sum(each.rounds for each in course.meetings[:number]), "round")
    again = f" in {number} attempts" if number > 1 else ""
    return (
        f"In this simulated negotiation Russia and Ukraine agree after {rounds}{again} on "
        f"{_label('line', words['line'])}, with {guarantee}; {_sequel(course)}."
    )


def _sequel(course: Course) -> str:
    if not course.truces:
        cause = "the war ends of exhaustion" if course.exhausted else "the simulation ends"
        return f"{cause} before the cease-fire takes effect"
    truce, more = course.truces[0], len(course.truces) - 1
    ending, days = str(truce.outcomes["ending"]), _count(round(truce.days), "day")
    if ending == "survived":
        return f"the cease-fire holds for the remaining {days}"
    later = f", and {more} more follow{'s' if more == 1 else ''}" if more else ""
    return f"the cease-fire {ENDINGS[ending]} after {days}{later}"


def _concessions(space: Space, talks: Meeting) -> str:
    parts = []
    for side in (UKRAINE, RUSSIA):
        given = concessions(space, talks, side)
        if given:
            titles = [f'"{issue_of(each.issue).title}"' for each in given[:2]]
            titles[0] += f" (it wanted: {_label(given[0].issue, given[0].wanted)})"
            parts.append(f"{PARTIES[side]} gives up most on {' and '.join(titles)}")
        else:
            parts.append(f"{PARTIES[side]} gets its first choice")
    return "; ".join(parts) + "."


def _failure(course: Course) -> str:
    first, attempts = course.meetings[0], len(course.meetings)
    total = sum(each.rounds for each in course.meetings)
    rounds = f" in {_count(total, 'round')}" if total else ""
    reason = obstacle(first) or f"some packages were better than war for both, but {_ending(first)}"
    again = f" over {attempts} attempts: in the first," if attempts > 1 else ":"
    return f"In this simulated negotiation Russia and Ukraine do not agree{rounds}{again} {reason}."


def _ending(talks: Meeting) -> str:
    ending = TALKS_ENDINGS[talks.outcome]
    return "the war ended of exhaustion first" if ending == "exhaustion" else REASONS[ending]


def _distance(talks: Meeting) -> str:
    whole = acceptance(talks, np.ones(len(talks.open), np.bool_))
    return (
        f"Neither side gives up anything: at the start Ukraine prefers {_percent(whole['Ukraine'])} of all packages to "
        f"war and Russia {_percent(whole['Russia'])}, and {_percent(whole['both'])} suit both and meet no veto."
    )


def _plan_effect(space: Space, talks: Meeting) -> str:
    plan, monitors = same_terms(space)
    if plan.any():
        lead = f"With {_label('guarantee', PLAN)} instead of monitors only and the other terms unchanged"
        return _comparison(lead, acceptance(talks, plan), acceptance(talks, monitors))
    responds = space.has({"guarantee": RESPONDING})
    if responds.all() or not responds.any():
        which = "Every" if responds.all() else "No"
        return f"{which} package on the table has a response to violations, so these talks cannot show its effect."
    lead = "With a response to violations instead of none"
    return _comparison(lead, acceptance(talks, responds), acceptance(talks, ~responds))


def _comparison(lead: str, after: Mapping[str, float], before: Mapping[str, float]) -> str:
    def change(side: str, of: str = "") -> str:
        new, old = _percent(after[side]), _percent(before[side])
        return f"{new}{of} either way" if new == old else f"{new}{of} instead of {old}"

    return f"{lead}, Ukraine prefers {change('Ukraine', ' of the packages to war')}, and Russia {change('Russia')}."


def _percent(part: float) -> str:
    """A share that is neither none nor all never reads as 0% or 100%."""
    gap = min(part, 1.0 - part)
    digits = 0 if gap == 0.0 or gap >= 0.01 else -math.floor(math.log10(100.0 * gap))
    return f"{part:.{digits}%}"


def _number(course: Course, talks: Meeting) -> int:
    return next(number for number, each in enumerate(course.meetings, 1) if each is talks)


def _count(number: int, noun: str) -> str:
    return f"{number} {noun}{'' if number == 1 else 's'}"


def _label(issue: str, option: str) -> str:
    found = issue_of(issue)
    return found.options[found.place(option)].label
