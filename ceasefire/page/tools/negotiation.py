"""One simulated negotiation for the web app: its outcome, its terms, and the demands that explain each reply."""

from __future__ import annotations

import csv
from collections.abc import Callable, Mapping
from dataclasses import replace
from typing import Any
from urllib.parse import urlencode

from analysis.estimation.reported import ENDS
from analysis.talks.demands import Demands, crosses_red_line, states_demand
from analysis.talks.negotiation import course_lines
from analysis.wording.phrases import MONTE_CARLO
from ceasefire.page.document import ESTIMATES
from ceasefire.page.request import CeasefireRequest
from ceasefire.page.tools.shown_talks import TERMS_HEADS, ShownTalks
from environment.frameworks.names import PLAN
from environment.rules.draws import DAY
from environment.support.formatting import format_percent
from environment.talks.packages import PARTIES, PRINCIPALS
from experiments.settings.plain_names import plain_framework

DIGITS = 4
PUBLISHED = {
    PLAN: "plan",
    "snapback": "snapback",
    "collective-defence": "collective-defence",
    "ukraine-acts": "ukraine-alone",
}
"""The built-in guarantees of the published study of talks, and the names of their cases."""
DEAL_VIEW, OPEN_DEAL = "deal", "Watch the cease-fire that followed"
"""The Mesa dashboard's view of the cease-fire that follows a deal, and the words of the links to it."""


def talks(data: Mapping[str, Any], progress: Callable[[int, int], None]) -> dict[str, Any]:
    """Simulate the negotiation of ``ceasefire talks`` for a request's framework, model, scenario and random numbers.

    Parameters
    ----------
    data
        The request.
    progress
        Called with the finished and total numbers of cease-fires, if the negotiators' values must be simulated first.

    Returns
    -------
    dict
        A ``title``, the ``subject``, ``answer`` and ``notes`` as sentences, the agreed ``terms`` with their ``heads``,
        and the ``proposals`` of the ``attempt`` that `ShownTalks` selects. Its chart has a ``finding``, ``summaries``
        by side, ``chart_notes`` and the ``circled`` rounds. ``usual`` says how often talks agree. ``sequel`` is the
        dashboard's link to the cease-fire that followed, if any. ``lines`` is the full text report.
    """
    request = CeasefireRequest.parse(data)
    shown = ShownTalks(replace(request, settings=request.model_setting), progress)
    demands = shown.demands
    answer, notes = shown.answer()
    return {
        "title": f"This negotiation ends {'in an' if demands.is_agreed else 'without an'} agreement",
        "agreed": demands.is_agreed,
        "attempt": shown.attempt,
        "subject": shown.subject(),
        "answer": answer,
        "notes": notes,
        "heads": TERMS_HEADS,
        "terms": shown.terms(),
        "proposals": proposals(demands),
        "finding": demands.finding(),
        "summaries": {PARTIES[side]: demands.summary(side) for side in PRINCIPALS},
        "chart_notes": demands.notes(),
        "circled": demands.rounds_of_deal,
        "usual": usual_rate(request.framework),
        "sequel": _sequel(shown.request) if shown.course.truces else None,
        "lines": "\n".join(course_lines(shown.setting, shown.worth, shown.course)).split("\n"),
    }


def _sequel(request: CeasefireRequest) -> dict[str, str]:
    """Return the words and the query of the link to the cease-fire that followed a request's talks."""
    run = {"scenario": request.scenario, "seed": request.seed, "replication": request.replication}
    query = {"view": DEAL_VIEW, "guarantee": plain_framework(request.framework), **run, **request.settings}
    return {"words": OPEN_DEAL, "query": urlencode(query)}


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


def usual_rate(framework: str) -> str:
    """Return a sentence on how often talks agree under a guarantee; empty unless the published study has it."""
    if framework not in PUBLISHED:
        return ""
    case = f"{PUBLISHED[framework]};firm"
    with (ESTIMATES / "guarantees.csv").open(encoding="utf-8", newline="") as file:
        [row] = (row for row in csv.DictReader(file) if row["value"] == case)
    share, low, high = (format_percent(float(row[f"agreed{end}"])) for end in ENDS)
    return (
        f"In our published study of this guarantee with this firm Russia, {share} of first attempts "
        f"agree ({MONTE_CARLO} {low} to {high})."
    )
