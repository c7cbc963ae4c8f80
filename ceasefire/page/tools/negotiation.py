"""One simulated negotiation for the web app: its outcome, its terms, and the demands that explain each reply."""

from __future__ import annotations

import csv
from collections.abc import Callable, Mapping
from typing import Any

from analysis.estimation.reported import ENDS
from analysis.talks.answer import (
    answer_sentences,
    assumption_notes,
    setting_warnings,
    terms_rows,
    without_given_guarantee,
)
from analysis.talks.demands import Demands, crosses_red_line, states_demand
from analysis.talks.negotiation import course_lines
from analysis.wording.notes import in_brief
from analysis.wording.phrases import MONTE_CARLO
from ceasefire.page.document import ESTIMATES
from ceasefire.page.request import CeasefireRequest
from environment.frameworks.names import PLAN
from environment.rules.draws import DAY
from environment.support.formatting import format_percent
from environment.talks.packages import PARTIES, PRINCIPALS
from experiments.talks.engine import course, prepare
from experiments.talks.setting import resolve_talks

DIGITS = 4
USUAL_CASE = "plan;firm;1"
"""The design point of the published talks that has the default guarantee, red lines and effects of terms."""


def talks(data: Mapping[str, Any], progress: Callable[[int, int], None]) -> dict[str, Any]:
    """Simulate the negotiation that ``ceasefire talks`` gives for a request's model, scenario, seed and replication.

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
        ``attempt`` that succeeded (otherwise of the first attempt). Its chart has a ``finding``, ``summaries`` by side,
        ``chart_notes`` and the ``circled`` rounds. ``usual`` says how often talks agree.
        ``lines`` is the full text report.
    """
    request = CeasefireRequest.parse(data)
    setting = resolve_talks(PLAN, request.scenario, request.model_setting, None)
    worth = prepare(setting, progress)
    negotiation = course(setting, request.seed, request.replication, "compiled")
    demands = Demands.of(setting.space, negotiation)
    control = without_given_guarantee(setting, worth, negotiation)
    return {
        "title": f"This negotiation ends {'in an' if demands.is_agreed else 'without an'} agreement",
        "agreed": demands.is_agreed,
        "attempt": demands.attempt,
        "answer": answer_sentences(setting, negotiation, control),
        "notes": [
            *in_brief(setting_warnings(setting.values)),
            *assumption_notes(setting, name_setting=False),
        ],
        "terms": terms_rows(setting.space, negotiation),
        "proposals": proposals(demands),
        "finding": demands.finding(),
        "summaries": {PARTIES[side]: demands.summary(side) for side in PRINCIPALS},
        "chart_notes": demands.notes(),
        "circled": demands.rounds_of_deal,
        "usual": usual_rate(),
        "lines": "\n".join(course_lines(setting, worth, negotiation)).split("\n"),
    }


def proposals(demands: Demands) -> list[dict[str, Any]]:
    """Return each proposal with its round, its day, the sides that accept it, and their gains and demands that day.

    A gain is None across a red line, and a demand is None if the side states none.
    """
    records = []
    for replies in zip(*map(demands.replies, PRINCIPALS), strict=True):
        by_side = dict(zip(PARTIES, replies, strict=False))
        record: dict[str, Any] = {"round": replies[0].round, "day": replies[0].time // DAY}
        record["accepted"] = [side for side, reply in by_side.items() if reply.accepts]
        for side, reply in by_side.items():
            record[side] = None if crosses_red_line(reply) else round(reply.gain, DIGITS)
            record[f"demand_{side}"] = round(reply.demand, DIGITS) if states_demand(reply) else None
        records.append(record)
    return records


def usual_rate() -> str:
    """Return a sentence on how often talks agree, from the published study of guarantees."""
    with (ESTIMATES / "guarantees.csv").open(encoding="utf-8", newline="") as file:
        [row] = (row for row in csv.DictReader(file) if row["value"] == USUAL_CASE)
    share, low, high = (format_percent(float(row[f"agreed{end}"])) for end in ENDS)
    return (
        f"In our published study of the plan with this firm Russia, {share} of first attempts "
        f"agree ({MONTE_CARLO} {low} to {high})."
    )
