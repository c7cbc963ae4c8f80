"""One simulated negotiation for the web app: its outcome, its terms, and the value of each proposal to both sides."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Any

from agents.talks.preferences import REFUSED
from analysis.talks.answer import (
    answer_sentences,
    assumption_notes,
    first_agreement,
    terms_rows,
    without_given_guarantee,
)
from analysis.talks.negotiation import course_lines
from ceasefire.page.request import CeasefireRequest
from environment.frameworks.names import PLAN
from environment.log import Event
from environment.rules.draws import DAY
from environment.talks.packages import PARTIES, PRINCIPALS, Space
from experiments.talks.course import Course, Meeting
from experiments.talks.engine import course, prepare
from experiments.talks.setting import resolve_talks


def talks(data: Mapping[str, Any], progress: Callable[[int, int], None]) -> dict[str, Any]:
    """Simulate the negotiation that ``ceasefire talks`` gives for a request's scenario, seed and replication.

    Parameters
    ----------
    data
        The request.
    progress
        Called with the finished and total numbers of cease-fires, if the negotiators' values must be simulated first.

    Returns
    -------
    dict
        A ``title``, the ``answer`` and ``notes`` as sentences, the agreed ``terms``, and the ``proposals`` of the first
        ``attempt`` that succeeded (otherwise of the first attempt). ``lines`` is the full text report.
    """
    request = CeasefireRequest.parse(data)
    setting = resolve_talks(PLAN, request.scenario, {}, None)
    worth = prepare(setting, progress)
    negotiation = course(setting, request.seed, request.replication, "compiled")
    agreement = first_agreement(negotiation)
    shown = agreement or negotiation.meetings[0]
    return {
        "title": f"This negotiation ends {'in an' if agreement else 'without an'} agreement",
        "agreed": agreement is not None,
        "attempt": next(k for k, each in enumerate(negotiation.meetings, 1) if each is shown),
        "answer": answer_sentences(
            setting.space, negotiation, without_given_guarantee(setting, worth, negotiation)
        ),
        "notes": assumption_notes(setting, name_setting=False),
        "terms": terms_rows(setting.space, negotiation),
        "proposals": proposals(setting.space, negotiation, shown),
        "lines": "\n".join(course_lines(setting, worth, negotiation)).split("\n"),
    }


def proposals(space: Space, negotiation: Course, attempt: Meeting) -> list[dict[str, Any]]:
    """Return each proposal of an attempt with its round, its day, the sides that accept it and their gains over war.

    Gains are valued on the attempt's last day, so that they can be compared. A gain is None across a red line.
    """
    found: list[dict[str, Any]] = []
    places = {int(code): place for place, code in enumerate(space.codes)}
    for row in negotiation.rows:
        if not attempt.began <= row.time <= attempt.ended:
            continue
        if row.event in (Event.OFFER, Event.TEXT_TABLED):
            gains = attempt.final[places[int(row.x)]]
            values = {
                PARTIES[side]: round(float(gains[side]), 4) if gains[side] > REFUSED / 2 else None
                for side in PRINCIPALS
            }
            proposer = [PARTIES[row.actor]] if row.event == Event.OFFER else []
            found.append({"round": int(row.y), "day": row.time // DAY, "accepted": proposer, **values})
        elif row.event == Event.ANSWER and row.y:
            found[-1]["accepted"].append(PARTIES[row.actor])
    return found
