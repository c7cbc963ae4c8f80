"""One run of talks as the web app and the Mesa dashboard both show it: the same attempt, in the same words."""

from __future__ import annotations

from dataclasses import replace

from analysis.talks.answer import (
    assumption_notes,
    effects_of_terms,
    outcome_sentences,
    setting_warnings,
    terms_rows,
    without_given_guarantee,
)
from analysis.talks.demands import Demands
from analysis.talks.guarantee_notes import NamedTalks, guarantee_notes
from analysis.wording.notes import basis, in_brief
from ceasefire.page.request import CeasefireRequest
from environment.frameworks import framework as frameworks
from experiments.talks.engine import course, prepare
from experiments.talks.setting import resolve_talks
from experiments.talks.worth import ProgressCallback

TERMS_HEADS = ("Issue", "Who conceded", "Agreed")


class ShownTalks:
    """The run that ``ceasefire talks`` gives for a request's guarantee, scenario, settings, seed and replication.

    Attributes
    ----------
    attempt : int
        The attempt that is shown, counted from 1: the first that agrees, or else the first of all.
    demands : Demands
        Its proposals and replies. Their notes leave the attempt to `subject`.
    """

    def __init__(self, request: CeasefireRequest, progress: ProgressCallback | None = None) -> None:
        self.request = request
        self.setting = resolve_talks(request.framework, request.scenario, request.settings)
        self.worth = prepare(self.setting, progress)
        self.course = course(self.setting, request.seed, request.replication, "compiled")
        demands = Demands.of(self.setting.space, self.course)
        self.attempt, self.demands = demands.attempt, replace(demands, attempt=1)

    def guarantee(self) -> str:
        """Return a sentence that names the guarantee."""
        return f"Guarantee: {frameworks.short_title(frameworks.load(self.request.framework))}."

    def subject(self) -> str:
        """Return sentences on the guarantee and on the attempt that is shown. They do not give its ending away."""
        if self.attempt == 1:
            return f"{self.guarantee()} The chart shows the first attempt at talks."
        earlier = "The first" if self.attempt == 2 else "The earlier ones"
        return f"{self.guarantee()} The chart shows attempt {self.attempt} at talks. {earlier} failed."

    def answer(self) -> tuple[list[str], list[str]]:
        """Return the sentences on how the talks end and what follows, and then the notes on them."""
        control = without_given_guarantee(self.setting, self.worth, self.course)
        outcome, distance, effect = outcome_sentences(self.setting.space, self.course, control)
        notes = [effect, *in_brief(self._assumptions())]
        if self.demands.is_agreed:  # the demands' summaries have the concessions
            return [outcome], notes
        if len(self.course.meetings) == 1:
            return [f"{outcome} No further attempt follows.", distance], notes
        return [outcome, distance], notes

    def _assumptions(self) -> list[str]:
        setting, demands = self.setting, self.demands
        effects = effects_of_terms(setting, demands.meeting.agreed) if demands.is_agreed else []
        return [
            *setting_warnings(setting.values),
            *guarantee_notes([NamedTalks.of(setting)]),
            *map(basis, [*assumption_notes(setting, name_setting=False), *effects]),
        ]

    def terms(self) -> list[tuple[str, str, str]]:
        """Return the rows of the agreed terms under `TERMS_HEADS`; none without an agreement."""
        return terms_rows(self.setting.space, self.course)
