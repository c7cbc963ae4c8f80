"""Derive the runs for a chance of bad faith from those in which Russia always or never signs in bad faith.

The chance decides only one draw at the start of a run, and no agent knows it. Each run is therefore identical to the
same replication at a chance of 0 or 1. Copying these nearly halves the time that the table of *Ask* takes.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from analysis.wording.limits import is_faith_uncertain
from ceasefire.page.estimates import Known
from ceasefire.page.request import CeasefireRequest
from environment.engine.compiled_scenario import RUSSIA
from environment.rules.draws import SINCERITY, uniforms
from environment.rules.slow import means_it
from experiments.designs.design import Design
from experiments.designs.study import DEFAULT_SEED, override
from experiments.running.in_memory import copy_runs
from experiments.settings.plain_names import BAD_FAITH
from experiments.sweep import design_of


def derive_runs(question: Mapping[str, Any], runs: int, known: Known) -> None:
    """Add a question's runs with the default seed to `known`, if its chance of bad faith is between 0 and 1."""
    settings = dict(question.get("settings", {}))
    chance = settings.pop(BAD_FAITH, 0)
    if not is_faith_uncertain(chance):
        return

    def design(faith: Mapping[str, float]) -> Design:
        request = CeasefireRequest.parse({**question, "settings": {**settings, **faith}})
        return design_of(override(request.study(), "the web app", runs=runs, seed=DEFAULT_SEED))

    draws = (uniforms(DEFAULT_SEED, 0, replication, SINCERITY, RUSSIA, 0)[0] for replication in range(runs))
    source_of_run = [0 if means_it(draw, chance) else 1 for draw in draws]
    copy_runs(design({BAD_FAITH: chance}), [design({}), design({BAD_FAITH: 1})], source_of_run, known)
