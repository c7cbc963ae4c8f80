"""Read ``paper/paper.toml``, which lists the studies behind the paper, and locate their stored results."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import dataclass, replace
from hashlib import sha256
from io import BytesIO
from pathlib import Path
from typing import Annotated, Any

from pydantic import BaseModel, ConfigDict, Field, ValidationError

from analysis.estimation.deterrence import PARTS
from analysis.estimation.estimate_table import CHANGES
from analysis.results.study_results import Results
from ceasefire.publishing.paper.selections import EFFECT_COLUMNS, SELECTIONS, look_up, open_study
from ceasefire.publishing.paper.step_tables import computed_tables
from environment.engine.sources import ROOT
from environment.errors import BadInput
from environment.support.platforms import shell_join, shell_quote
from environment.support.toml_files import read_toml
from experiments.designs.option_studies import CHOICES
from experiments.designs.study import (
    DEFAULT_SEED,
    NESTED,
    SHIPPED,
    WITH_INCENTIVES,
    Study,
    Violator,
    load_study,
    override,
    with_other_incentives,
)
from experiments.storage.checksums import read_ledger, runs_digest
from experiments.storage.folder import read_provenance
from experiments.storage.integrity import is_finished

SOURCES = ROOT / "paper"
PLAN_FILE = "paper.toml"
RESULTS = "results/paper"
"""The default folder of the paper's results. A paper with fewer runs appends ``-RUNS``."""
VALIDATION, SIGNS, GUARANTEES = "validation", "signs", "guarantees"
ALL_ASSUMPTIONS, LEARNING = "all-assumptions", "learning"
PRESSURE = "pressure"
PRESSURE_CHECKS = ("pressure-second-seed", "pressure-halved", "pressure-ends")
"""The talks of `PRESSURE` with other random numbers, half the pressure, and both ends of ``forecast.final_share``."""
VARIED_TERMS = {case: f"varied-{case}" for case in ("more-troops", "line", "army", "few", "us-late")}
"""For each main case of the study "treaty", the step that repeats it under other assumptions."""
CONTRIBUTION_DRIVERS = "contribution-drivers"
JOINT_CASES = tuple(
    f"joint-{case}"
    for case in ("plan", "fast", "slow", "typical", "timely", "in-war", "empty", "underrated", "by-tier")
)
"""The steps that repeat the cases of the study "variants" with all other assumptions varied."""
VARIED_ASSUMPTIONS = (ALL_ASSUMPTIONS, "fast-partners", "fast-partners-same-motives", *JOINT_CASES)
"""The studies that vary all assumptions, or all but one or two."""
OTHERS = (
    VALIDATION,
    SIGNS,
    GUARANTEES,
    PRESSURE,
    *PRESSURE_CHECKS,
    *VARIED_TERMS.values(),
    CHOICES,
    CONTRIBUTION_DRIVERS,
    *VARIED_ASSUMPTIONS,
    LEARNING,
)
"""Results that the paper reads from CSV tables instead of estimating them from the runs."""
UNITED_STATES = "united-states"
STUDIES = ("frameworks", "reliability", "doubts", UNITED_STATES)
"""The studies that ``ceasefire findings`` runs without ``--all``."""


class _Strict(BaseModel):
    model_config = ConfigDict(extra="forbid", frozen=True)


class Contrast(_Strict):
    """A paired difference: a quantity at the design point `after` minus the same quantity at `before`."""

    quantity: str
    what: str
    violator: Violator | None = None
    after: dict[str, Any]
    before: dict[str, Any]


class PaperQuestion(_Strict):
    """The arguments of `Results.about` for one case of a study, and how to print the estimate.

    Attributes
    ----------
    conditions
        If given, `quantity` is an event, of which only the matching ones are counted.
    as_share
        Whether to divide that count by the number of all such events.
    across
        A factor that `where` leaves open. The question then has an answer for each quantity and level, and for the
        change from the first level.
    screen
        For a study that varies all assumptions, a range of one-year survival with monitoring only. Only the
        parameter sets in that range count.
    directions
        For such a study, whether to give each quantity's spread over the sets and the share that keep its sign.
    """

    quantity: str | list[str]
    what: str
    digits: int = 2
    conditions: dict[str, Any] = {}
    as_share: bool = False
    baseline: str = ""
    by: str = ""
    same_days: bool = False
    where: dict[str, Any] | None = None
    across: str = ""
    screen: tuple[float, float] | None = None
    directions: bool = False

    @property
    def arguments(self) -> str:
        """The fields that decide the estimate, as JSON."""
        return self.model_dump_json(exclude={"what", "digits"}, exclude_defaults=True)


class PaperInput(_Strict):
    """A set of simulation results that the paper needs.

    Attributes
    ----------
    runs
        The value of ``--runs`` for the full paper.
    seconds
        The measured processor time at that size.
    """

    runs: Annotated[int, Field(ge=2)]
    seconds: Annotated[float, Field(gt=0)]


class Sweep(PaperInput):
    """A parameter sweep that the paper needs, and the estimates that its text may cite.

    Attributes
    ----------
    study
        The name of a built-in study, or of a TOML file in ``paper/``.
    quantities, by_type
        Estimates with Monte Carlo intervals: at Russia's main incentive to attack, and at every incentive.
    posterior
        Estimates with 90% intervals over parameter sets, at the main incentive.
    versus, reference
        Estimates that are compared, at every design point, with the point that has the values of `reference` instead.
        A relative change is then measured from that point; any other estimate becomes a paired difference.
    digits
        The decimals of the `quantities`, if not the usual ones.
    """

    study: str
    quantities: tuple[str, ...] = ()
    by_type: tuple[str, ...] = ()
    posterior: tuple[str, ...] = ()
    versus: tuple[str, ...] = ()
    reference: dict[str, Any] = {}
    digits: int | None = None

    @property
    def source(self) -> str:
        """The argument for ``ceasefire sweep``: a built-in study's name or a path from the repository's root."""
        return self.study if not self.study.endswith(".toml") else f"paper/{self.study}"

    def load(self) -> Study:
        """Read and return the study as its file defines it now."""
        study = load_study(study_file(self.study))
        return with_other_incentives(study) if self.by_type else study


def study_file(name: str) -> Path:
    """Return the path of a study that ``paper.toml`` names: a TOML file in ``paper/``, or a built-in study."""
    return SOURCES / name if name.endswith(".toml") else SHIPPED / f"{name}.toml"


def with_wording_of(current: Study, stored: Study) -> Study:
    """Return a stored study with the title, question and presentation of `current`. These affect no run."""
    return stored.model_copy(
        update={key: getattr(current, key) for key in ("title", "question", "answer", "figure")}
    )


class OtherResults(PaperInput):
    """Results that the paper reads as tables. `command` produces them, and `needed` makes them mandatory.

    The main table is `file`. Unless the command writes it, it is computed from the runs.
    """

    file: str
    command: str
    needed: bool = False


class PaperPlan(_Strict):
    """The contents of ``paper.toml``: the paper's title, studies, contrasts and questions.

    Attributes
    ----------
    probe_ms
        Milliseconds per simulated year on the machine where the studies were timed. It scales time estimates.
    other_results
        The file's ``[besides.NAME]`` tables.
    """

    title: str
    subtitle: str = ""
    authors: tuple[str, ...] = ()
    keywords: tuple[str, ...] = ()
    probe_ms: Annotated[float, Field(gt=0)] = 1.0
    studies: Annotated[dict[str, Sweep], Field(min_length=1)]
    contrasts: dict[str, Contrast] = {}
    questions: dict[str, PaperQuestion] = {}
    other_results: Annotated[dict[str, OtherResults], Field(alias="besides")] = {}

    @property
    def steps(self) -> tuple[str, ...]:
        """The names of the sweeps and of the other results."""
        return (*self.studies, *self.other_results)

    def contrasts_of(self, study: str) -> dict[str, Contrast]:
        """Return the contrasts between the design points of one study, by name."""
        return {name: each for name, each in self.contrasts.items() if name.startswith(f"{study}.")}

    def questions_of(self, step: str) -> dict[str, PaperQuestion]:
        """Return the questions about the runs of one step, by name."""
        return {name: each for name, each in self.questions.items() if name.startswith(f"{step}.")}


def read_source[T](file: Path, check: Callable[[dict[str, Any]], T]) -> T:
    """Read a TOML file and return it as validated by `check`. Raise `BadInput` if it is unreadable or invalid."""
    where = f"{file.parent.name}/{file.name}"
    try:
        return check(read_toml(file, where))
    except ValidationError as error:
        first = error.errors(include_url=False)[0]
        raise BadInput(".".join(map(str, first["loc"])), first["input"], first["msg"], where=where) from None


def load_plan(sources: Path = SOURCES) -> PaperPlan:
    """Read and return ``paper.toml``. Raise `BadInput` for an unknown field, study, quantity or command."""
    plan, where = read_source(sources / PLAN_FILE, PaperPlan.model_validate), f"{sources.name}/{PLAN_FILE}"
    for name in plan.other_results:
        look_up("results", name, dict.fromkeys(OTHERS), where)
    contrasted = {name: row for name, row in SELECTIONS.items() if row.key not in CHANGES}
    for name, contrast in plan.contrasts.items():
        look_up("study", name.partition(".")[0], plan.studies, f"{where}: contrasts.{name}")
        look_up("quantity", contrast.quantity, contrasted, f"{where}: contrasts.{name}")
    for name in plan.questions:
        look_up("study", name.partition(".")[0], dict.fromkeys(plan.steps), f"{where}: questions.{name}")
    for name in plan.studies:
        for quantity in PaperResults(plan, sources).quantities_of(name):
            look_up("quantity", quantity, dict.fromkeys((*EFFECT_COLUMNS, *SELECTIONS)), f"{where}: {name}")
    return plan


def digest_of_runs(folder: Path) -> str:
    """Return one SHA-256 checksum for all runs in a results folder. It does not depend on the number of workers."""
    return runs_digest(read_ledger(folder))


@dataclass(frozen=True)
class PaperResults:
    """The location of the paper's results, and the commands that simulate any missing ones.

    Attributes
    ----------
    home
        The folder that contains one results folder per study.
    runs
        The limit on runs per design point for a reduced paper, or None for the full paper.
    seed
        The seed of the four main `STUDIES`. Any other has the seed of its file, or the default seed.
    """

    plan: PaperPlan
    home: Path
    runs: int | None = None
    seed: int = DEFAULT_SEED

    def folder(self, name: str) -> Path:
        """Return the results folder of a study."""
        return self.home / name

    def file(self, name: str) -> Path:
        """Return the path of the main table of other results. It need not exist; see `table`."""
        return self.folder(name) / self.plan.other_results[name].file

    def table(self, name: str, file: str = "") -> BytesIO:
        """Return the main table of other results, or else their `file`, as stored or as computed from the runs."""
        path = self.folder(name) / file if file else self.file(name)
        if path.is_file():
            return BytesIO(path.read_bytes())
        return BytesIO(computed_tables(self.folder(name))[path.name])

    def study(self, name: str) -> Study:
        """Return a sweep's study as it is to be simulated."""
        study = self.plan.studies[name].load()
        own_seed = DEFAULT_SEED if study.seed is None else study.seed
        seed = self.seed if name in STUDIES else own_seed
        arms = NESTED if self._is_split(name) else None
        return override(study, "command line", runs=self.runs_of(name), seed=seed, arms=arms)

    def open(self, name: str) -> Results:
        """Return the stored results of a sweep."""
        return open_study(self.folder(name), self.quantities_of(name))

    def provenance(self, name: str) -> Mapping[str, Any]:
        """Return what a study's results record about their origin, if anything."""
        return read_provenance(self.folder(name)) or {}

    def checksum(self, name: str) -> str:
        """Return the SHA-256 checksum of a sweep's runs, or of the main table of other results."""
        if name in self.plan.studies:
            return digest_of_runs(self.folder(name))
        return sha256(self.table(name).read()).hexdigest()

    def runs_of(self, name: str) -> int:
        """Return the number of runs that a study needs at this size of paper."""
        return min(self._input(name).runs, self.runs or self._input(name).runs)

    def quantities_of(self, name: str) -> list[str]:
        """Return the quantities that ``paper.toml`` requests from a study, including those of its contrasts."""
        sweep, contrasts = self.plan.studies[name], self.plan.contrasts_of(name).values()
        listed = (*sweep.quantities, *sweep.by_type, *sweep.posterior, *sweep.versus)
        return list(dict.fromkeys((*listed, *(each.quantity for each in contrasts))))

    def seconds(self, name: str) -> float:
        """Return a study's expected processor seconds on the machine where the studies were timed."""
        return self._input(name).seconds * self.runs_of(name) / self._input(name).runs

    def is_stored(self, name: str) -> bool:
        """Return whether a study's results exist on disk."""
        if name in self.plan.other_results and self.file(name).is_file():
            return True
        return name in self._inputs and is_finished(self.folder(name))

    def stored(self) -> list[str]:
        """Return the names of all the paper's sweeps, and of the other results that exist on disk."""
        return [*self.plan.studies, *filter(self.is_stored, OTHERS)]

    def missing(self, optional: bool = False) -> list[str]:
        """Return the names of required results that are not stored; with `optional`, also of optional ones.

        A reduced paper needs only the sweeps.
        """
        others = self.plan.other_results.items() if self.runs is None else ()
        needed = [*self.plan.studies, *(name for name, each in others if optional or each.needed)]
        return [name for name in needed if not self.is_stored(name)]

    def at_default(self) -> PaperResults:
        """Return a copy that points to the default folder, so that published commands contain no local path."""
        return replace(self, home=Path(RESULTS if self.runs is None else f"{RESULTS}-{self.runs}"))

    def command(self, name: str) -> str:
        """Return the shell command that simulates a study into its folder."""
        own, folder, runs = self._input(name), (self.home / name).as_posix(), self.runs_of(name)
        if isinstance(own, OtherResults):
            return own.command.format(folder=shell_quote(folder), runs=runs)
        assert isinstance(own, Sweep)
        split = ["--split"] if self._is_split(name) else []
        incentives = ["--all"] if own.by_type and own.study in WITH_INCENTIVES else []
        words = ["ceasefire", "sweep", own.source, "--runs", str(runs), "--out", folder, "--resume"]
        return shell_join([*words, *split, *incentives])

    def refuse_missing(self) -> None:
        """Raise `BadInput`, listing the commands to run, if any required results are missing."""
        if missing := self.missing():
            size = "" if self.runs is None else f" --runs {self.runs}"
            commands = "\n".join(f"  {self.command(name)}" for name in missing)
            allowed = (
                f"a folder with the results of every study in {PLAN_FILE}; simulate them all with\n"
                f"  ceasefire paper{size} --results {shell_quote(self.home.as_posix())} --make\nor one by one with\n"
                f"{commands}"
            )
            raise BadInput("--results", f"{self.home} without {', '.join(missing)}", allowed)

    def _is_split(self, name: str) -> bool:
        return bool({*PARTS} & {*self.quantities_of(name)})

    @property
    def _inputs(self) -> dict[str, PaperInput]:
        return {**self.plan.studies, **self.plan.other_results}

    def _input(self, name: str) -> PaperInput:
        return self._inputs[name]
