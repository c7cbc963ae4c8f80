"""One negotiation in words and as JSON: whether the parties agreed and on what, its course, and why it ended."""

from __future__ import annotations

import math
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass, replace
from typing import Any

import numpy as np
from numpy.typing import NDArray

from agents.talks.bargaining import solve, zone
from agents.talks.preferences import REFUSED, Preferences
from analysis.named_numbers import finite
from environment.frameworks import caveats
from environment.log import TALKS_ENDINGS, Event, Row
from environment.parameters import Value
from environment.rules.draws import DAY
from environment.sentences import TOLD_TALKS, package_sentence, story
from environment.talks.model import AGREED
from environment.talks.packages import (
    ALL,
    GIVEN_ISSUES,
    OPEN,
    PARTIES,
    PRINCIPALS,
    READING,
    RUSSIA,
    TROOPS,
    UKRAINE,
    Space,
    is_given,
    issue_of,
    issues,
    package_words,
    red_lines,
)
from experiments.talks.course import Course, Meeting
from experiments.talks.engine import admitted, course_outcomes, in_zone, room, share, zone_outcomes
from experiments.talks.setting import RESPONDING, WITHOUT_GUARANTEE, Setting
from experiments.talks.worth import Worth
from packaging_support.names import former_names

# -- The answer: what was agreed, who gave up what, and what the plan changes ------------------------

type Bools = NDArray[np.bool_]
type Group = tuple[Meeting, Bools]
"""Talks, and (P,) some of their packages."""

PLAN = "multi-tier"
REASONS = {
    "deadline": "the deadline passed before the parties had conceded far enough",
    "walkout": "a party later preferred the war to every package that was not vetoed",
    "breakdown": "the talks broke down for reasons outside them",
    "horizon": "the time looked at was over",
    "exhaustion": "the war ended of exhaustion first",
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
    """Return why talks had no zone of agreement, or None if they had one at their start or their end."""
    first, last = (zone(gains[:, PRINCIPALS]) for gains in (talks.gains, talks.final))
    if not (first | last).any():
        return NO_ZONE
    return None if (first & talks.open).any() or (last & talks.left).any() else VETOED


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


def without_given_guarantee(setting: Setting, worth: Worth, course: Course) -> Meeting | None:
    """Return the start of the first talks as it would be with monitoring only; None if no guarantee is given."""
    if not is_given(setting.values) or not worth.responds.any():
        return None
    other = worth.without_guarantees
    values = replace(setting, values=course.values).without_guarantees().values
    gains = Preferences(other.setting.space, values, other.table()).gains(
        float(values["forecast.donetsk_km2"])
    )
    unvetoed = admitted(other.setting, gains)
    return replace(course.meetings[0], agreed=-1, gains=gains, final=gains, open=unvetoed, left=unvetoed)


def guarantee_groups(
    space: Space, first: Meeting, control: Meeting | None = None
) -> tuple[Group, Group] | None:
    """Return the packages with the guarantee and with monitoring only, on the same other terms; None if there are none.

    Parameters
    ----------
    control
        The result of `without_given_guarantee`. Without it, the plan is compared within the same talks.
    """
    if control is None:
        plan, monitors = same_terms(space)
    else:
        plan = ~space.has(TROOPS) & space.has({"binding": ("one-sided",)})
        monitors = np.ones(len(control.open), np.bool_)
    return ((first, plan), (control or first, monitors)) if plan.any() else None


def troop_groups(space: Space, first: Meeting) -> tuple[Group, Group] | None:
    """Return the packages with a guarantee that have Western troops and that have none; None unless there are both."""
    troops = space.has(TROOPS)
    none = space.has({"guarantee": RESPONDING}) & ~troops
    return ((first, troops), (first, none)) if troops.any() and none.any() else None


def assumption_notes(setting: Setting) -> list[str]:
    """Return one note on what is assumed rather than found, or nothing: Russia's refusals and a framework's caveat."""
    space = setting.space
    preferences = Preferences(space, setting.values, np.empty(0))
    crossed = [line for line in red_lines() if line.party == PARTIES[RUSSIA] and space.has(line.when).any()]
    refused = [line for line in crossed if preferences.refuses(line)]
    notes = caveats(guarantees_on(space))
    if refused:
        ruled_out = np.any([space.has(line.when) for line in refused], axis=0)
        notes.insert(
            0,
            f"Russia's red lines rule out {_percent(float(ruled_out.mean()))} of the packages by assumption; "
            "talks.red_lines=cost makes them negotiable.",
        )
    return [" ".join(notes)] if notes else []


def guarantees_on(space: Space) -> list[str]:
    """Return the names of the guarantees that occur in some package."""
    names = (option.name for option in issue_of("guarantee").options)
    return [name for name in names if space.has({"guarantee": (name,)}).any()]


def acceptance(talks: Meeting, among: Bools) -> dict[str, float]:
    """Shares of some packages that each side prefers to war when talks begin, and both without a veto."""
    sides = {PARTIES[side]: share(talks.gains[:, side] >= 0.0, among) for side in PRINCIPALS}
    return sides | {"both": share(zone(talks.gains[:, PRINCIPALS]) & talks.open, among)}


def answer_sentences(space: Space, course: Course, control: Meeting | None = None) -> list[str]:
    """Return three sentences: the ending, the concessions (or the distance), and the guarantee's effect.

    Where a guarantee is given, `control` is the result of `without_given_guarantee`.
    """
    talks, first = settled(course), course.meetings[0]
    effect = _plan_effect(space, first) if control is None else _given_effect(space, first, control)
    if talks is None:
        return [_failure(course), _distance(first), effect]
    return [_agreement(space, course, talks, control is not None), _concessions(space, talks), effect]


def terms_rows(space: Space, course: Course) -> list[tuple[str, str, str]]:
    """Return each open issue of the first agreement with who gave way and the agreed option; empty without one."""
    talks = settled(course)
    if talks is None:
        return []
    agreed = package_words(int(space.codes[talks.agreed]))
    given = {side: {each.issue for each in concessions(space, talks, side)} for side in PRINCIPALS}
    rows = []
    for number, issue in enumerate(issues()):
        if np.ptp(space.choices[:, number]):
            sides = [PARTIES[side] for side in PRINCIPALS if issue.name in given[side]]
            who = "both" if len(sides) > 1 else "".join(sides) or "-"
            rows.append((issue.title, who, _label(issue.name, agreed[issue.name])))
    return rows


def terms_table(space: Space, course: Course) -> Iterator[str]:
    """Yield the lines of a table of `terms_rows`; nothing without an agreement."""
    rows = [("issue", "gave way", "agreed"), *terms_rows(space, course)]
    if len(rows) > 1:
        width = max(len(row[0]) for row in rows)
        yield ""
        yield from (f"  {title:<{width}}  {who:<8}  {label}" for title, who, label in rows)


def answer_json(space: Space, course: Course, control: Meeting | None = None) -> dict[str, Any]:
    """The answer as plain JSON values.

    Returns
    -------
    dict
        ``answer`` (the sentences), ``agreement`` (of the first talks that agreed, or null: ``talks``, counted from 1,
        ``day``, ``package``, ``concessions`` by side), ``acceptance_on_same_terms`` (``plan``, which is the given
        guarantee if there is one, and ``monitors_only``) and ``acceptance_by_troops`` (``troops`` and ``none``).
        Shares are those of `acceptance`, and a comparison that the talks do not allow is null.
    """
    talks, first = settled(course), course.meetings[0]

    def shares(groups: tuple[Group, Group] | None, *names: str) -> dict[str, dict[str, float]] | None:
        return groups and {name: acceptance(*group) for name, group in zip(names, groups, strict=True)}

    return {
        "answer": answer_sentences(space, course, control),
        "agreement": talks
        and {
            "talks": _number(course, talks),
            "day": talks.ended / DAY,
            "package": package_words(int(space.codes[talks.agreed])),
            "concessions": {
                PARTIES[side]: [vars(each) for each in concessions(space, talks, side)] for side in PRINCIPALS
            },
        },
        "acceptance_on_same_terms": shares(guarantee_groups(space, first, control), "plan", "monitors_only"),
        "acceptance_by_troops": shares(troop_groups(space, first), "troops", "none"),
    }


def _guarantee(words: Mapping[str, str]) -> str:
    term = f" for {_label('term', words['term'])}" if words["guarantee"] in RESPONDING else ""
    return _label("guarantee", words["guarantee"]) + term


def _agreement(space: Space, course: Course, talks: Meeting, given: bool) -> str:
    words = package_words(int(space.codes[talks.agreed]))
    security = _label("deployment", words["deployment"]) if given else _guarantee(words)
    number = _number(course, talks)
    rounds = _count(sum(each.rounds for each in course.meetings[:number]), "round")
    again = f" in {number} attempts" if number > 1 else ""
    return (
        f"In this simulated negotiation Russia and Ukraine agree after {rounds}{again} on "
        f"{_label('line', words['line'])}, with {security}; {_sequel(course)}."
    )


def _sequel(course: Course) -> str:
    if not course.truces:
        cause = "the war ends of exhaustion" if course.exhausted else "the simulation ends"
        return f"{cause} before the cease-fire takes effect"
    truce, more = course.truces[0], len(course.truces) - 1
    ending, days = str(truce.outcomes["ending"]), _duration(truce.days)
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
        elif talks.final[:, side].max() - talks.final[talks.agreed, side] <= NEGLIGIBLE:
            parts.append(f"{PARTIES[side]} gets its first choice")
        elif talks.final[talks.left, side].max() - talks.final[talks.agreed, side] <= NEGLIGIBLE:
            parts.append(f"{PARTIES[side]} gets its first choice among the packages that are not vetoed")
        else:
            parts.append(f"{PARTIES[side]} gives way on a combination of issues rather than on any one")
    return "; ".join(parts) + "."


def _failure(course: Course) -> str:
    first, attempts = course.meetings[0], len(course.meetings)
    total = sum(each.rounds for each in course.meetings)
    rounds = f" in {_count(total, 'round')}" if total else ""
    reason = (
        obstacle(first)
        or f"some packages were better than war for both, but {REASONS[TALKS_ENDINGS[first.outcome]]}"
    )
    again = f" over {attempts} attempts: in the first," if attempts > 1 else ":"
    return f"In this simulated negotiation Russia and Ukraine do not agree{rounds}{again} {reason}."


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


def _given_effect(space: Space, talks: Meeting, control: Meeting) -> str:
    given = f"Ukraine and its partners have already agreed {_guarantee(package_words(int(space.codes[0])))}"
    groups = guarantee_groups(space, talks, control)
    if groups is None:
        return f"{given}."
    lead = f"{given}; compared with monitoring only on the same terms"
    return _comparison(lead, acceptance(*groups[0]), acceptance(*groups[1]))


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


def _duration(days: float) -> str:
    return _count(round(days), "day") if days >= 1 else "less than a day"


def _table_share(part: float) -> str:
    """Format a share with one decimal, without rounding it to none or all; a dash if it is undefined."""
    if math.isnan(part):
        return "-"
    text = f"{part:.1%}"
    return {"0.0%": "<0.1%", "100.0%": ">99.9%"}.get(text, text) if 0.0 < part < 1.0 else text


def _label(issue: str, option: str) -> str:
    found = issue_of(issue)
    return found.options[found.place(option)].label


# -- The course, the zone of agreement and the solutions ---------------------------------------------

POINTS = {
    "nash": "Nash",
    "kalai_smorodinsky": "Kalai-Smorodinsky",
    "egalitarian": "egalitarian",
    "welfare": "greatest welfare",
}
PROTOCOLS = {
    "mediated": "the United States tables a text, the parties answer",
    "alternating": "alternating offers",
}
ALWAYS = {"ceasefire_begins", "ending"}
"""What is reported of a truce even where only the talks are of interest."""


def talks_story(rows: Iterable[Row], everything: bool = False) -> Iterator[str]:
    """The story of a course: the talks in full, the truces too if all is asked for, else their beginning and ending."""
    kept = (row for row in rows if everything or Event(row.event).name.lower() in ALWAYS | TOLD_TALKS.keys())
    return story(list(kept), everything)


def course_lines(
    setting: Setting, worth: Worth, course: Course, everything: bool = False, heading: str = ""
) -> Iterator[str]:
    """The answer, then the course round by round and its analysis; the page in the browser shows the same lines.

    Parameters
    ----------
    heading
        A line between the answer and the rounds.
    """
    yield from answer_sentences(setting.space, course, without_given_guarantee(setting, worth, course))
    yield from terms_table(setting.space, course)
    yield ""
    if heading:
        yield heading
    yield about(setting)
    yield from assumption_notes(setting)
    yield ""
    yield from talks_story(course.rows, everything)
    yield ""
    yield from _conclusion(setting, worth, course)


def _conclusion(setting: Setting, worth: Worth, course: Course) -> Iterator[str]:
    """Why it came to an agreement or not: the zone, the solutions, the distance, and what followed."""
    yield from _zone_lines(setting, worth, course)
    yield ""
    yield from _solution_lines(setting, course)
    yield ""
    for number, talks in enumerate(course.meetings, 1):
        yield (f"Talks {number}. " if len(course.meetings) > 1 else "") + agreement_reason(talks)
    for number, truce in enumerate(course.truces, 1):
        ending = str(truce.outcomes["ending"]).replace("_", " ")
        yield f"Truce {number}: from day {truce.began // DAY}, {_duration(truce.days)}, ending: {ending}"


def _zone_lines(setting: Setting, worth: Worth, course: Course) -> Iterator[str]:
    outcomes = zone_outcomes(course.meetings[0], worth.responds)
    error = zone_error(setting, worth, course.values)
    yield "Zone of agreement when the talks begin (share of the packages on the table that each prefers to war)"
    yield f"  {'':<36}{'Russia':>9}{'Ukraine':>9}{'both, no veto':>15}{'room':>8}"
    yield _zone_line("with a response to breaches", outcomes, "_with_response")
    if not worth.responds.all():
        yield _zone_line("without one", outcomes, "_without_response")
    yield _zone_line(
        "with a response, red lines absolute",
        with_absolute_red_lines(setting, worth, course),
        "_with_response",
    )
    yield from _group_lines(setting, worth, course)
    yield (
        f"  whole zone {_table_share(float(outcomes['zone']))} (Monte-Carlo error {error:.1%}, "
        f"{setting.values['worth.runs']} simulated runs a cease-fire)"
    )
    yield "  room: the greatest gain over war that both can have at once, in war-years; below 0 there is no zone"


def _group_lines(setting: Setting, worth: Worth, course: Course) -> Iterator[str]:
    """Yield the rows that compare the guarantee with monitoring only, and Western troops with none."""
    first, control = course.meetings[0], without_given_guarantee(setting, worth, course)
    subject = "the plan" if control is None else "the guarantee"
    comparisons = {
        (f"{subject}, other terms the same", "monitors only, the same terms"): guarantee_groups(
            setting.space, first, control
        ),
        ("with Western troops", "with a response but no troops"): troop_groups(setting.space, first),
    }
    for names, groups in comparisons.items():
        for name, (talks, among) in zip(names, groups or (), strict=False):
            shares = acceptance(talks, among)
            cells = {
                "accepts_russia": shares["Russia"],
                "accepts_ukraine": shares["Ukraine"],
                "zone": shares["both"],
            }
            yield _zone_line(name, cells | {"room": room(talks.gains, talks.open & among)}, "")


def _zone_line(name: str, outcomes: Mapping[str, Any], key: str) -> str:
    cells = [outcomes[f"accepts_russia{key}"], outcomes[f"accepts_ukraine{key}"], outcomes[f"zone{key}"]]
    shown = "".join(f"{_table_share(cell):>{width}}" for cell, width in zip(cells, (9, 9, 15), strict=True))
    return f"  {name:<36}{shown}{_room(outcomes[f'room{key}'])}"


def _room(value: float) -> str:
    return f"{'-':>8}" if math.isnan(value) or value <= REFUSED / 2.0 else f"{value:>8.2f}"


def _solution_lines(setting: Setting, course: Course) -> Iterator[str]:
    """Yield the bargaining solutions and the agreement, all valued on the same day so that they can be compared."""
    first, talks = course.meetings[0], settled(course)
    yield "Solutions when the talks begin (gains over war in war-years: Russia, Ukraine)"
    for name, solution in solutions(setting, first).items():
        if solution is None:
            yield f"  {POINTS[name]:<20} none: there is no zone of agreement"
        else:
            gains = solution["gains"]
            yield _solution(POINTS[name], gains["Russia"], gains["Ukraine"], solution["package"])
    if talks is not None:
        gains = first.gains[talks.agreed]
        words = package_words(int(setting.space.codes[talks.agreed]))
        yield _solution("agreed", float(gains[RUSSIA]), float(gains[UKRAINE]), words)
        if min(gains[RUSSIA], gains[UKRAINE]) < 0.0:
            yield "  below 0: that party preferred the war at first, and accepted later or under pressure"


def _solution(name: str, russia: float, ukraine: float, package: Mapping[str, str]) -> str:
    return f"  {name:<20} {russia:5.2f} {ukraine:5.2f}  {package_sentence(package)}"


def about(setting: Setting) -> str:
    """What is on the table and how the parties bargain over it, in one line."""
    values = setting.values
    return (
        f"{setting.space.size} packages of {open_issues(setting)} issues; {PROTOCOLS[str(values['talks.protocol'])]}; "
        f"Russia {values['talks.russia']}, Ukraine {values['talks.ukraine']}"
    )


def open_issues(setting: Setting) -> int:
    """How many issues are named as open; one that merely follows another is not."""
    named = str(setting.values[OPEN])
    given = len(GIVEN_ISSUES) if is_given(setting.values) else 0
    return len(issues()) - given if named == ALL else len(set(named.split()))


def agreement_reason(talks: Meeting) -> str:
    """In one sentence, why there was an agreement or none."""
    if talks.outcome == AGREED:
        return f"Agreement after {talks.rounds} round{'' if talks.rounds == 1 else 's'}."
    if reason := obstacle(talks):
        return f"No agreement: {reason}."
    return f"No agreement although there was a zone: {REASONS[TALKS_ENDINGS[talks.outcome]]}."


def course_json(
    setting: Setting, worth: Worth, course: Course, seed: int, replication: int
) -> dict[str, Any]:
    """A course as plain JSON values.

    Returns
    -------
    dict
        ``agreed, package`` (option by issue, or null), ``rounds, zone`` (``size``: packages in it, ``share`` of those
        on the table, with and without a response), ``solutions`` (package and gains), ``distances``, ``truces``
        and all ``outcomes``; ``guarantee`` (``given`` or ``negotiated``) and ``notes``; then the keys of `answer_json`.
    """
    first = course.meetings[0]
    outcomes = course_outcomes(setting, worth, course)
    agreed = first.outcome == AGREED
    code = int(setting.space.codes[first.agreed]) if agreed else None
    return {
        "scenario": setting.name,
        "seed": seed,
        "replication": replication,
        "agreed": agreed,
        "package": None if code is None else package_words(code),
        "rounds": first.rounds,
        "ending": TALKS_ENDINGS[first.outcome],
        "zone": zone_sizes(first, worth, outcomes),
        "solutions": solutions(setting, first),
        "distances": {n: finite(outcomes[f"from_{n}"]) for n in ("pareto", *POINTS)},
        "truces": [
            {
                "package": package_words(truce.code),
                "began_day": truce.began / DAY,
                "days": truce.days,
                "ending": truce.outcomes["ending"],
            }
            for truce in course.truces
        ],
        "outcomes": {key: finite(value) for key, value in outcomes.items()},
        "guarantee": setting.values[READING],
        "notes": assumption_notes(setting),
        **answer_json(setting.space, course, without_given_guarantee(setting, worth, course)),
    }


def zone_sizes(first: Meeting, worth: Worth, outcomes: Mapping[str, Any]) -> dict[str, Any]:
    """Size and share of the zone: of all packages, and of those with and without a response."""
    both = zone(first.gains[:, PRINCIPALS]) & first.open

    def size(packages: NDArray[np.bool_], outcome: str) -> dict[str, Any]:
        return {"size": int((both & packages).sum()), "share": finite(outcomes[outcome])}

    return {
        **size(both, "zone"),
        "packages": len(both),
        "with_response": size(worth.responds, "zone_with_response"),
        "without_response": size(~worth.responds, "zone_without_response"),
    }


def solutions(setting: Setting, first: Meeting) -> dict[str, Any]:
    """The solutions over the packages without a veto: package and gains of Russia and Ukraine (null: none)."""
    places = np.flatnonzero(first.open)
    if not len(places):
        return dict.fromkeys(POINTS)
    gains = first.gains[places][:, PRINCIPALS]
    solved = solve(gains)
    return {
        name: None
        if (place := getattr(solved, name)) < 0
        else {
            "package": package_words(int(setting.space.codes[places[place]])),
            "gains": {"Russia": float(gains[place, 0]), "Ukraine": float(gains[place, 1])},
        }
        for name in POINTS
    }


def with_absolute_red_lines(setting: Setting, worth: Worth, course: Course) -> Mapping[str, Any]:
    """The zone if red lines were refusals rather than costs."""
    values = {**course.values, "talks.red_lines": "absolute"}
    gains = Preferences(setting.space, values, worth.table()).gains(float(values["forecast.donetsk_km2"]))
    first = replace(course.meetings[0], gains=gains, open=admitted(setting, gains))
    return zone_outcomes(first, worth.responds)


def zone_error(setting: Setting, worth: Worth, values: Mapping[str, Value]) -> float:
    """Monte-Carlo standard error of the zone's share: a jackknife over batches of the simulated runs.

    Parameters
    ----------
    values
        Parameters of the talks as drawn.
    """
    shares = []
    for table in worth.jackknife():
        preferences = Preferences(setting.space, values, table)
        shares.append(in_zone(setting, preferences.gains(float(values["forecast.donetsk_km2"]))).mean())
    return math.sqrt((len(shares) - 1) * float(np.var(shares)))


__getattr__ = former_names(__name__)
