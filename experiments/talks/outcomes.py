"""Measure a run of talks: the zone of agreement, the agreed terms, their efficiency, and the violence afterwards."""

from __future__ import annotations

import math

import numpy as np
from numpy.typing import NDArray

from agents.talks.bargaining import RULES, distances, zone
from agents.talks.preferences import REFUSED, admitted_by_europe, admitted_by_us
from environment.log import TALKS_ENDINGS
from environment.outcomes import Outcome
from environment.rules.draws import DAY
from environment.talks.model import AGREED
from environment.talks.packages import EUROPE, PRINCIPALS, RUSSIA, UKRAINE, US, is_given, issues, options_of
from experiments.talks.course import Course, Meeting
from experiments.talks.setting import Setting
from experiments.talks.worth import PackageValues

type Floats = NDArray[np.float64]
type Bools = NDArray[np.bool_]

WAR, DIRECT_WAR = 1.0, "direct_war"
SOLUTIONS = ("pareto", *RULES)
"""The bargaining solutions with which agreements are compared; ``pareto`` is the nearest efficient package."""


def share(part: Bools, whole: Bools) -> float:
    """Return the fraction of the packages in mask `whole` that are also in mask `part`; NaN if `whole` is empty."""
    size = int(np.count_nonzero(whole))
    return int(np.count_nonzero(part & whole)) / size if size else math.nan


def room(gains: Floats, among: Bools) -> float:
    """Return the largest gain that Russia and Ukraine can both obtain; negative if no agreement is possible."""
    if not among.any():
        return math.nan
    best = float(np.minimum(gains[:, RUSSIA], gains[:, UKRAINE])[among].max())
    return best if best > REFUSED / 2.0 else math.nan  # every package crosses a red line that is a refusal


def admitted(setting: Setting, gains: Floats) -> Bools:
    """Return a mask of the packages that neither the United States nor Europe vetoes."""
    space, given = setting.space, is_given(setting.values)
    by_us = admitted_by_us(space, gains[:, US], setting.values["talks.conditionality"], given)
    return np.asarray(by_us & admitted_by_europe(space, gains[:, EUROPE], given))


def in_zone(setting: Setting, gains: Floats) -> Bools:
    """Return a mask of the zone of agreement: packages that both sides prefer to war and that nobody vetoes."""
    return np.asarray(admitted(setting, gains) & zone(gains[:, PRINCIPALS]))


def zone_outcomes(meeting: Meeting, responds: Bools) -> dict[str, Outcome]:
    """Return measures of the zone of agreement at the start of a negotiation.

    Parameters
    ----------
    meeting
        The record of the negotiation.
    responds
        Mask of the packages that include a guaranteed response.

    Returns
    -------
    dict
        ``zone`` is the share of packages that both sides prefer to war and that nobody vetoes. Other entries give this
        share with and without a guarantee, the zone's depth, and the share that each party accepts.
    """
    accepts = meeting.gains >= 0.0
    on_offer = np.ones(len(accepts), np.bool_)
    both = zone(meeting.gains[:, PRINCIPALS]) & meeting.open
    with_response, without = on_offer & responds, on_offer & ~responds
    return {
        "zone": share(both, on_offer),
        "zone_exists": float(both.any()),
        "zone_with_response": share(both, with_response),
        "zone_without_response": share(both, without),
        "room": room(meeting.gains, meeting.open),
        "room_with_response": room(meeting.gains, meeting.open & responds),
        "room_without_response": room(meeting.gains, meeting.open & ~responds),
        "accepts_russia": share(accepts[:, RUSSIA], on_offer),
        "accepts_ukraine": share(accepts[:, UKRAINE], on_offer),
        "accepts_russia_with_response": share(accepts[:, RUSSIA], with_response),
        "accepts_ukraine_with_response": share(accepts[:, UKRAINE], with_response),
        "accepts_russia_without_response": share(accepts[:, RUSSIA], without),
        "accepts_ukraine_without_response": share(accepts[:, UKRAINE], without),
        "admitted": share(meeting.open, on_offer),
        "accepts_us_with_response": share(accepts[:, US], with_response),
        "accepts_europe_with_response": share(accepts[:, EUROPE], with_response),
    }


def course_outcomes(setting: Setting, worth: PackageValues, course: Course) -> dict[str, Outcome]:
    """Return the outcomes of a run of talks and cease-fires.

    Returns
    -------
    dict
        Outcomes by name. The first is ``violence``, in which one day of open war counts as 1.
    """
    first = course.meetings[0]
    peace = sum(truce.days for truce in course.truces)
    fought = _fought(course)
    agreed = float(first.outcome == AGREED)
    last = course.truces[-1].outcomes if course.truces else {}
    return {
        "violence": fought + sum(float(t.outcomes["violence_before"]) for t in course.truces),
        "agreed": agreed,
        "agreed_with_response": float(agreed > 0.0 and bool(worth.responds[first.agreed])),
        "agreements": sum(m.outcome == AGREED for m in course.meetings),
        "truces": len(course.truces),
        "days_to_agreement": (first.ended - first.began) / DAY if agreed else math.nan,
        "talks_days": (first.ended - first.began) / DAY,
        "rounds": first.rounds,
        "talks_ending": TALKS_ENDINGS[first.outcome],
        **zone_outcomes(first, worth.responds),
        **_bargain(first, agreed > 0.0),
        **_terms(setting, first),
        **_first_ceasefire(course),
        "days_survived": peace,
        "days_at_war": course.fought / DAY,
        "war_ended": float(course.exhausted),
        "ending": str(last.get("ending", "no_truce")),
        "collapses": sum(t.outcomes["ending"] in ("collapse", "abrogation") for t in course.truces),
        "direct_war": float(last.get("ending") == DIRECT_WAR),
        "talks_war_risk": float(course.truces[0].outcomes["war_risk"]) if agreed and course.truces else 0.0,
        "broken_off_by": {-1: "", RUSSIA: "Russia", UKRAINE: "Ukraine"}[course.broken_off_by],
        "trust": course.trusts[-1] if course.trusts else math.nan,
        "ground_km2": course.front.taken,
        "responder_cost": sum(float(t.outcomes["responder_cost"]) for t in course.truces),
    }


def _first_ceasefire(course: Course) -> dict[str, Outcome]:
    """Return how long the first agreed cease-fire lasted, how long it could have lasted, and how it ended."""
    if not course.truces:
        return {"first_truce_days": math.nan, "first_truce_horizon": math.nan, "first_truce_ending": ""}
    truce = course.truces[0]
    return {
        "first_truce_days": truce.days,
        "first_truce_horizon": (course.ended - truce.began) / DAY,
        "first_truce_ending": str(truce.outcomes["ending"]),
    }


def _fought(course: Course) -> float:
    """Return the violence outside cease-fires, in days of open war, including any direct war at its intensity."""
    days = course.fought / DAY * WAR
    if course.truces and course.truces[-1].outcomes["ending"] == DIRECT_WAR:
        days += float(course.truces[-1].outcomes["violence_after"])
    return days


def _bargain(meeting: Meeting, agreed: bool) -> dict[str, Outcome]:
    """Return each side's gain from the agreement and its distance from each bargaining solution, or NaNs."""
    if not agreed:
        return dict.fromkeys(
            ("gain_russia", "gain_ukraine", *(f"from_{name}" for name in SOLUTIONS)), math.nan
        )
    gains = meeting.final[:, PRINCIPALS]
    matters = meeting.left & zone(gains)
    matters[meeting.agreed] = True  # pressure can bring about an agreement outside the zone
    places = np.flatnonzero(matters)
    found = distances(gains[places], int(np.searchsorted(places, meeting.agreed)))
    return {
        "gain_russia": float(gains[meeting.agreed, 0]),
        "gain_ukraine": float(gains[meeting.agreed, 1]),
        **{f"from_{name}": float(found[name]) for name in SOLUTIONS},
    }


def _terms(setting: Setting, meeting: Meeting) -> dict[str, Outcome]:
    """Return the agreed option of each issue, or empty strings if the negotiation failed."""
    options = options_of(int(setting.space.codes[meeting.agreed])) if meeting.outcome == AGREED else None
    return {
        f"agreed_{issue.name}": options[number].name if options else ""
        for number, issue in enumerate(issues())
    }


OUTCOMES = (
    "violence",
    "agreed",
    "agreed_with_response",
    "agreements",
    "truces",
    "days_to_agreement",
    "talks_days",
    "rounds",
    "zone",
    "zone_exists",
    "zone_with_response",
    "zone_without_response",
    "room",
    "room_with_response",
    "room_without_response",
    "accepts_russia",
    "accepts_ukraine",
    "accepts_russia_with_response",
    "accepts_ukraine_with_response",
    "accepts_russia_without_response",
    "accepts_ukraine_without_response",
    "admitted",
    "accepts_us_with_response",
    "accepts_europe_with_response",
    "gain_russia",
    "gain_ukraine",
    *(f"from_{name}" for name in SOLUTIONS),
    "first_truce_days",
    "first_truce_horizon",
    "days_survived",
    "days_at_war",
    "war_ended",
    "collapses",
    "direct_war",
    "trust",
    "ground_km2",
    "responder_cost",
    "talks_war_risk",
)
"""The numeric outcomes of talks. Those that describe an agreement are NaN if none was reached."""


def course_outcome_types() -> dict[str, type]:
    """Return the type (`float` or `str`) of every outcome of a run of talks."""
    terms = (f"agreed_{issue.name}" for issue in issues())
    texts = ("talks_ending", "first_truce_ending", "ending", "broken_off_by", *terms)
    return dict.fromkeys(OUTCOMES, float) | dict.fromkeys(texts, str)
