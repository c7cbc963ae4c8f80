"""Answer a question on the talks that is not precomputed, piece by piece as `page.ask.more` does."""

from __future__ import annotations

import json
from collections.abc import Mapping
from functools import lru_cache
from typing import Any, cast

from ceasefire.page.answer import answer_memo
from ceasefire.page.ask.labels import refusing
from ceasefire.page.ask.talks_question import TalksQuestion
from ceasefire.page.ask.talks_runs import has_all, recall
from ceasefire.page.estimates import SHARDS
from environment.support.formatting import counted, format_duration
from experiments.designs.design import Design
from experiments.running.in_memory import missing_runs, simulate_piece
from experiments.running.workers import processors
from experiments.talks.engine import worth_of
from experiments.talks.setting import Setting
from experiments.talks.valuations import ATTEMPT_SECONDS
from experiments.talks.worth import Job

MODES = ("forecast", "memo")
"""The fields of a request that are not part of its question."""


@refusing()
def ask_talks(data: Mapping[str, Any]) -> dict[str, Any]:
    """Simulate a further piece of a question, or answer it if all its runs are done.

    Returns
    -------
    dict
        The negotiations that are ``done``, ``of`` how many, and a ``status`` in words; or else the ``answer``.
        With ``forecast`` in the request, nothing is simulated, and the status says how long the answer would take.
        With ``memo``, the answer is a Word file in Base64.
    """
    question = _question(json.dumps({key: value for key, value in data.items() if key not in MODES}))
    design = question.design
    recall(design, SHARDS)
    if data.get("forecast"):
        return _progress(design, _forecast(design))
    if missing_runs(design, SHARDS):
        _simulate_piece(design)
        return _progress(design, _status(design))
    if data.get("memo"):
        return {"answer": answer_memo(question.result(SHARDS))}
    return {"answer": question.answer(SHARDS, is_precomputed=has_all(design))}


@lru_cache(maxsize=32)
def _question(data: str) -> TalksQuestion:
    return TalksQuestion.parse(json.loads(data))


def _valuations(design: Design) -> list[Job]:
    """Return the cease-fires that must still be simulated before the sides can value the packages."""
    jobs: dict[str, Job] = {}
    for group in design.groups:
        setting = cast(Setting, group.scenario)
        jobs |= worth_of(setting, processors()).unvalued()
    return [*jobs.values()]


def _simulate_piece(design: Design) -> None:
    if jobs := _valuations(design):
        jobs[0].simulate()
    else:
        simulate_piece([design], SHARDS)


def _progress(design: Design, status: str) -> dict[str, Any]:
    return {"done": design.size() - missing_runs(design, SHARDS), "of": design.size(), "status": status}


def _time_left(design: Design) -> str:
    valuing_seconds = sum(job.seconds for job in _valuations(design))
    return format_duration(valuing_seconds + ATTEMPT_SECONDS * missing_runs(design, SHARDS))


def _forecast(design: Design) -> str:
    """Return how long the rest of a design takes, and why."""
    opening = f"This answer is not precomputed. It takes about {_time_left(design)}"
    negotiations = counted(missing_runs(design, SHARDS), "negotiation")
    if ceasefires := sum(job.runs for job in _valuations(design)):
        return f"{opening}: {ceasefires:,} cease-fires to value the possible deals, and then {negotiations}."
    return f"{opening}, for {negotiations}."


def _status(design: Design) -> str:
    """Return what is being simulated, and how much is left."""
    ending = f"About {_time_left(design)} left …"
    if ceasefires := sum(job.runs for job in _valuations(design)):
        return f"Valuing the possible deals: {ceasefires:,} cease-fires to go. {ending}"
    return f"Simulating the talks: {counted(missing_runs(design, SHARDS), 'negotiation')} to go. {ending}"
