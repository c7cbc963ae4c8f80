"""Treat the design points of a study as options, and make the studies that run some of them."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from functools import cached_property
from typing import Any

from environment.errors import BadInput
from environment.frameworks.framework import Framework
from environment.support.platforms import shell_join
from experiments.designs.asked_question import CHOICE, CHOICE_QUESTION
from experiments.designs.assumption_studies import SEED_OFFSET, Stages, end_studies, open_ranges
from experiments.designs.attempts import with_needed_attempts
from experiments.designs.sampling import LARGEST_SEED as LARGEST_SAMPLE_SEED
from experiments.designs.sampling import ORDERED_FIELDS, Sample, Span, draw, uncertain
from experiments.designs.study import Study, default_question, load_study, parse_study, shipped_studies
from experiments.designs.study_commands import DESIGN, as_options
from experiments.designs.study_model import LARGEST_SEED, NO_BASELINE, Figure
from experiments.settings.table import parameters_of
from experiments.sweep import design_of
from experiments.uncertainty.assumption_sets import AssumptionSets
from experiments.uncertainty.priors import keys as calibrated_keys

CHOICES = "choices"
"""The built-in study of the terms that negotiators can write."""
USUAL_DRAWS = 250
ENGAGEMENT = {"measures.reassurance_force_air.engages": 5, "measures.reassurance_force_land.engages": 5}
"""The rules of engagement at their defaults. The built-in study names them, so that no set draws them."""
BELIEFS = re.compile(
    r"truce\.unmeant|beliefs\.|(state\.\w+\.)?reliability|russia_position|(forecast|weight|stakes|red_line)\."
)
"""Matches the assumptions that have no range of their own."""
REFERENCE = 0
"""The option with which the others are compared."""


def study_of_options(study: Study) -> Study:
    """Return a study without what only its own answer needs; raise `BadInput` if its points are no options."""
    obstacles = {
        "has a sample": study.sample,
        "has a target": study.target,
        "is a what-if": study.is_what_if,
    }
    for obstacle, applies in obstacles.items():
        if applies:
            allowed = f"a study that lists its options; this one {obstacle}"
            raise BadInput("study", study.name, allowed)
    unused = {"quantity", "answer", "precision", "incentive_runs", "ukraine_alone"}
    usual: dict[str, Any] = {
        name: Study.model_fields[name].default for name in ("arms", "violators", "outcomes")
    }
    if study.name in shipped_studies() and study.name != CHOICES and not study.own_question:
        usual["question"] = default_question(
            {"parameters": dict.fromkeys(study.varied())}
        )  # its own is no choice
    return study.model_copy(update={**dict.fromkeys(unused), **usual, "figure": Figure()})


def without_held_terms(study: Study) -> Study:
    """Return the built-in study without the `ENGAGEMENT`, for a search that draws no assumptions."""
    if study.name != CHOICES:
        return study
    settings = {key: value for key, value in study.settings.items() if (key, value) not in ENGAGEMENT.items()}
    return study.model_copy(update={"settings": settings})


def with_attempts_for(study: Study, quantities: Iterable[str]) -> Study:
    """Return a study of options with the attempts at talks that the quantities of a goal need."""
    asking = with_needed_attempts(study.model_copy(update={"outcomes": tuple(quantities)}))
    return asking.model_copy(update={"outcomes": study.outcomes})


class Options:
    """The distinct scenarios of a study. An option is the number of the first design point that has its scenario."""

    def __init__(self, study: Study) -> None:
        self.study, self._rows = study, study.rows()
        self.design = design_of(study.model_copy(update={"comparison": NO_BASELINE}))
        study.declaration.check_points(self.design.scenarios)
        first_points: dict[str, int] = {}
        self._by_values = {
            tuple(point.values.values()): first_points.setdefault(point.recipe.digest, point.index)
            for point in self.design.points
        }
        self.numbers = list(first_points.values())

    def undone(self, option: int) -> dict[str, int]:
        """Return, for each factor in which an option differs from the reference, the option without that term.

        A term is left out if the study does not list that combination, or if it changes nothing.
        """
        row, undone = self._rows[option], {}
        for factor, usual in self._rows[REFERENCE].items():
            other = self._by_values.get(tuple((row | {factor: usual}).values()), option)
            if other != option:
                undone[factor] = other
        return undone

    def study_of(self, options: Iterable[int], **fields: Any) -> Study:
        """Return the study of some options, with other `fields`."""
        points = tuple(self._rows[option] for option in options)
        return self.study.model_copy(update={"name": DESIGN, "parameters": {}, "points": points, **fields})

    def stage_seed(self, number: int) -> int:
        """Return the seed of a stage, counted from 1. It is neither the user's nor that of the sets of assumptions."""
        return ((self.study.seed or 0) + (number + 1) * SEED_OFFSET) % (LARGEST_SEED + 1)

    @cached_property
    def open_ranges(self) -> dict[str, Span]:
        """The range of every assumption that no option sets."""
        return open_ranges(self.design.scenarios)

    def assumption_sets(self, count: int, seed: int) -> AssumptionSets:
        """Return a Latin hypercube of the `open_ranges`. The runs draw the calibrated parameters as in any sweep."""
        seed %= LARGEST_SAMPLE_SEED + 1
        sample = Sample(method="latin-hypercube", size=count, keys=self.open_ranges, seed=seed)
        return draw(sample, self.design.points[0].recipe.model_version).points

    def study_at_ends(self, option: int, assumptions: Iterable[str]) -> Study | None:
        """Return a study of an option at both ends of the first few of some assumptions; None if there are none.

        Those that rise with the level of a violation are passed over, since a set's other levels could overtake them.
        """
        ordered = tuple(f".{field}" for field in ORDERED_FIELDS)
        free = (key for key in assumptions if not (key.startswith("ladder.") and key.endswith(ordered)))
        single = single_option(self.study, option)
        studies = end_studies(Stages(single, single), {key: self.open_ranges[key] for key in free})
        return studies.before if studies else None


def single_option(study: Study, point: int) -> Study:
    """Return a study of one design point that has its values as settings, so that other settings can be varied."""
    framework, settings = study.settings_at(study.row(point))
    kept = {"kind", "first_attempt_only", "scenario", "days", "runs", "seed", "fixed_parameters", "files"}
    fields = study.model_dump(include=kept, exclude_none=True, mode="json")
    fields |= {"name": CHOICE, "question": CHOICE_QUESTION}
    return parse_study(fields | {"frameworks": [framework], "settings": settings}, study.name)


def framework_of(option: Study) -> Framework | None:
    """Return the clauses of a `single_option`; None for talks in which no guarantee is given."""
    [point] = design_of(option.model_copy(update={"comparison": NO_BASELINE})).scenarios
    framework: Framework | None = option.declaration.framework_of(point)
    return framework


def is_belief(name: str) -> bool:
    """Return whether a setting is an assumption about the world, as opposed to a term or a policy.

    >>> [is_belief(name) for name in ("bad_faith", "reliability", "russia_position", "troops", "talks.pressure")]
    [True, True, True, False, False]
    """
    assumptions = {*uncertain(), *calibrated_keys()} - ENGAGEMENT.keys()
    parameters = parameters_of(name)
    return not assumptions.isdisjoint(parameters) or any(BELIEFS.match(key) for key in parameters)


def design_again(
    study: Study,
    quantity: str,
    limits: Mapping[str, float],
    draws: int,
    file: str = "study.toml",
    views: str = "",
) -> tuple[str, bool]:
    """Return the command that repeats a choice among a study's options, and whether it reads them from `file`."""
    words = ["--quantity", quantity, *as_options("--limit", limits), "--runs", str(study.runs)]
    words += ["--views", views] if views else ["--draws", str(draws)]
    words += ["--seed", str(study.seed)]
    if study.name in shipped_studies():
        built_in = study_of_options(load_study(study.name))
        built_in = built_in if draws else without_held_terms(built_in)
        free = {"runs", "seed", "question", "own_question"}
        if built_in.model_dump(exclude=free) == study.model_dump(exclude=free):
            return shell_join(["ceasefire", "design", study.name, *words]), False
    return shell_join(["ceasefire", "design", file, *words]), True
