"""What a report rests on: the stored runs, what is estimated from them, and the commands that reproduce them."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property
from typing import TYPE_CHECKING, Any

import pandas as pd

from analysis.documents.numbers import Number, Selector
from analysis.documents.report.measured_numbers import Naming, stored_text
from analysis.documents.tables import with_cells
from analysis.effects.study_tables import StudyTables, stored_gains, stored_without_partners
from analysis.effects.theory import ClosedForms, closed_forms
from analysis.estimates import CONFIDENCE
from analysis.likely import Gain
from analysis.quantities import complete_in_all
from analysis.talks.agreement import talks_rows
from environment.errors import CeasefireError, RunFailed
from environment.platforms import shell_join
from experiments.design import FULL, OBSERVE_ONLY, Design, build_design, replay, run_again, typed_arm
from experiments.folder import LIKELY, UKRAINE_ACTS_RUNS
from experiments.identity import is_reproducible
from experiments.study import Study, load_study, override, shipped_studies
from experiments.sweep import design_of
from experiments.talks.setting import resolve_talks

if TYPE_CHECKING:
    from analysis.results_folder import ResultsFolder


# -- The commands that simulate the runs again -------------------------------------------------------

MOST_RESOLVED = 1000
"""Scenarios up to which a design is resolved: each takes about ten milliseconds."""
FROM_FILE = "ceasefire sweep study.toml --out DIR"
"""The command for a study that does not come with the project; what follows it names the same folder."""
K = "K"
"""Stands for the number of a replication in a command."""


@dataclass(frozen=True)
class ReplayCommands:
    """The commands that reproduce results.

    Parameters
    ----------
    sweep, report
        Commands for all runs and for the report; `sweep` is empty where only another version of the model reproduces
        the runs.
    runs
        By group: the command of one run of it, up to the number of the replication.
    design
        The design, where its scenarios are still those that were swept; else None.
    changed
        Whether the scenarios are others today.
    """

    sweep: str
    report: str
    runs: Mapping[int, str]
    design: Design | None
    changed: bool = False

    def single_runs(self, groups: Iterable[int]) -> tuple[str, ...]:
        """The commands of some groups, ``K`` for the replication."""
        return tuple(f"{self.runs[group]} --replication {K}" for group in groups if group in self.runs)


def replay_commands(stored: ResultsFolder) -> ReplayCommands:
    """The commands of a results folder."""
    if not is_reproducible(stored.provenance):
        return ReplayCommands("", shell_join(["ceasefire", "report", "DIR"]), {}, None)
    few = len(stored.groups) <= MOST_RESOLVED and not stored.sampled
    design = _same_design(stored) if few else None
    if design is not None:
        runs = {group.index: replay(stored.study, group, stored.seed) for group in design.groups}
    else:
        runs = {} if stored.sampled else dict(_from_study(stored))
    sweep = sweep_again(stored.study)
    folder = "DIR" if sweep == FROM_FILE else f"results/{stored.study.name}-seed{stored.seed}"
    report = shell_join(["ceasefire", "report", folder])
    return ReplayCommands(sweep, report, runs, design, few and design is None)


def sweep_again(study: Study) -> str:
    """The command that sweeps a study again, by its shipped name where it is one, else from its study.toml."""
    if study.name not in shipped_studies():
        return FROM_FILE
    shipped = load_study(study.name)
    changes: dict[str, Any] = {"seed": study.seed, "precision": study.precision, "runs": study.runs}
    changes["violators"] = study.violators  # further types of violator change no other run
    more = {key: value for key, value in study.settings.items() if shipped.settings.get(key) != value}
    if override(shipped, "shipped study", **changes, settings=more) != study:
        return FROM_FILE
    words = ["ceasefire", "sweep", study.name, "--runs", str(study.runs), "--seed", str(study.seed)]
    words += ["--precision", f"{study.precision:g}"] if study.precision else []
    for key, value in more.items():
        words += ["--set", f"{key}={value}"]
    return shell_join(words)


def _same_design(stored: ResultsFolder) -> Design | None:
    """The design of the study today, if that gives the very scenarios that were swept."""
    study = stored.study
    try:
        design = build_design(study, resolve_talks) if study.kind == "talks" else design_of(study)  # type: ignore[arg-type]
        digests = [group.recipe.digest for group in design.groups]
    except (CeasefireError, OSError):  # a file of a framework may be gone, a key may have been renamed
        return None
    return design if digests == [group["digest"] for group in stored.groups] else None


def _from_study(stored: ResultsFolder) -> Iterator[tuple[int, str]]:
    """Commands of the framework's arms, from the study alone."""
    study, rows = stored.study, stored.study.rows()
    for group in stored.groups:
        if group["arm"].startswith(OBSERVE_ONLY) or group["point"] >= len(rows):
            continue
        framework, settings = study.settings_at(rows[group["point"]])
        arm, _, violator = group["arm"].partition("-")
        settings |= {"ladder.arm": arm} if arm != "full" else {}
        settings |= {"violator": violator} if violator else {}
        yield group["group"], run_again(study, framework, settings, stored.seed)


# -- The runs and their estimates --------------------------------------------------------------------


class ReportData(StudyTables):
    """Runs of a results folder and what is calculated from them.

    Parameters
    ----------
    stored
        The results folder.
    runs
        All its runs, or those behind one design point.
    commands
        The commands that simulate them again.
    licence
        Under which the user publishes the report; empty where nothing is said.
    """

    def __init__(
        self, stored: ResultsFolder, runs: pd.DataFrame, commands: ReplayCommands, licence: str = ""
    ) -> None:
        super().__init__(stored.study, runs)
        self.stored, self.commands, self.licence = stored, commands, licence

    @property
    def command(self) -> str:
        """The command that makes the report again."""
        return f"{self.commands.report} --licence {self.licence}" if self.licence else self.commands.report

    @property
    def done(self) -> pd.DataFrame:
        """The complete runs."""
        return self.runs[self.runs["status"] == "done"]

    @cached_property
    def without_partners(self) -> pd.DataFrame | None:
        """The runs in which Ukraine acts alone, for the design points of `runs`; None where the folder has none."""
        acts = (
            stored_without_partners(self.stored.folder) if UKRAINE_ACTS_RUNS in self.stored.entries else None
        )
        if acts is None:
            return None
        here = {str(point) for point in self.done.loc[self.done["arm"] == FULL, "point"].astype(int).unique()}
        own = {text: " ".join(filter(here.__contains__, text.split())) for text in acts["points"].unique()}
        return acts.assign(points=acts["points"].map(own))

    @cached_property
    def gains(self) -> dict[int, Gain]:
        """By design point what draws of the posterior gave, as far as the folder has them."""
        return stored_gains(self.stored.folder) if self.stored.has_intact(LIKELY) else {}

    @cached_property
    def naming(self) -> Naming:
        """What makes its numbers."""
        sweep, baselines = (
            self.commands.sweep,
            sum(each["arm"] == OBSERVE_ONLY for each in self.stored.groups),
        )
        return Naming(
            self.study.name, self.study, self.stored.seed, len(self.runs), (sweep,) if sweep else (), baselines == 1,
            lambda point, violator: self.commands.single_runs(groups_of(self, point, violator)),
        )  # fmt: skip

    @property
    def distinct_names(self) -> Mapping[tuple[str, str], str]:
        """By parameter and value: values that would be equal in the names of numbers, each with a number at its end."""
        return self.naming.distinct

    @cached_property
    def primary(self) -> pd.DataFrame:
        """As of `StudyTables`; programs read this and the next tables by ``parameter`` and ``value``."""
        return with_cells(super().primary)

    @cached_property
    def effects(self) -> pd.DataFrame:
        """The effects on all outcomes."""
        return with_cells(super().effects)

    @cached_property
    def headline(self) -> pd.DataFrame:
        """What is reported first."""
        return with_cells(super().headline)

    @cached_property
    def talks(self) -> pd.DataFrame | None:
        """Rows as `analysis.talks.agreement.talks_rows` gives them, with `point`; None for a study of cease-fires."""
        if self.study.kind != "talks":
            return None
        table = with_cells(talks_rows(self.runs, self.study.varied()))
        points = self.done.loc[self.done["arm"] != OBSERVE_ONLY, "point"].dropna().astype(int)
        return table.assign(point=sorted(points.unique()), framework=self.study.framework)

    @cached_property
    def theory(self) -> ClosedForms | None:
        """The closed forms, where the scenarios are still those that were swept."""
        if self.commands.design is None or self.talks is not None or self.stored.sampled:
            return None
        return closed_forms(self.study, self.commands.design.scenarios, self.stored.folder)

    @cached_property
    def pairs(self) -> tuple[int, int]:
        """Fewest and most paired replications of a design point."""
        if self.stored.sampled:
            return self.study.runs, self.study.runs
        return int(self.primary["runs"].min()), int(self.primary["runs"].max())

    @cached_property
    def horizons(self) -> list[float]:
        """Days for which the runs of each design point are followed."""
        study = self.study
        key = "talks.horizon_days" if study.kind == "talks" else "scenario.days"
        first = self.stored.provenance.get("first_scenario") or {}
        usual = {**(first.get("parameters") or {}), **(first.get("talks") or {})}.get(key)
        if usual is None:
            usual = self.runs["days_survived"].max()
        own = (study.settings_at(row)[1].get(key, usual) for row in study.rows())
        return [float(days if study.days is None else study.days) for days in own]

    def caption(self, more: str = "") -> str:
        """What the reader of every table and figure must know: runs, interval, seed."""
        study = self.study
        unit = "courses" if study.kind == "talks" else "paired replications"
        least, most = self.pairs
        runs = str(most) if least == most else f"{least} to {most}"
        basis = "" if study.kind == "talks" or self.stored.sampled else " at the default parameters"
        text = f"Study {study.name}{basis}: {runs} {unit} a point, {CONFIDENCE:.0%} intervals, seed {self.stored.seed}."
        return f"{more} {text}".strip()

    def baseline(self, point: int) -> int:
        """Number of the observe-only arm that a design point is compared with."""
        return self._baselines[point]

    @cached_property
    def _baselines(self) -> dict[int, int]:
        first = self.runs[["point", "baseline"]].dropna().drop_duplicates("point").astype(int)
        return dict(zip(first["point"], first["baseline"], strict=True))

    def number(self, parts: Sequence[str], value: float, source: Selector, **fields: Any) -> Number:
        """A number of the report, as `naming` makes it."""
        return self.naming.number(parts, value, source, **fields)


def report_data(stored: ResultsFolder, point: int | None = None, licence: str = "") -> ReportData:
    """Load what is stored, all of it or what one design point needs.

    Errors
    ------
    RunFailed
        If no run of the frameworks is complete.
    """
    data = ReportData(stored, stored.runs(point), replay_commands(stored), licence)
    if not (data.done["arm"] != OBSERVE_ONLY).any():
        raise RunFailed(f"{stored.folder}: no run under a framework is complete, so nothing can be reported")
    return data


def groups_of(data: ReportData, point: int, violator: str = "") -> list[int]:
    """Numbers of the scenarios behind a design point: its comparison arm and the full arm.

    Parameters
    ----------
    violator
        A further type of violator; empty for the study's own.
    """
    groups, rows, baseline = data.stored.groups, data.runs, data.baseline(point)
    if not violator:
        controls = [group["group"] for group in groups if group["arm"] == OBSERVE_ONLY]
        full = [group["group"] for group in groups if group["point"] == point and group["arm"] == "full"]
        return [controls[baseline], *full]
    control = typed_arm(OBSERVE_ONLY, violator)
    shared = rows[(rows["arm"] == control) & (rows["baseline"] == baseline)]["point"].unique()
    arms = {(control, int(each)) for each in shared} | {(typed_arm("full", violator), point)}
    return [group["group"] for group in groups if (group["arm"], group["point"]) in arms]


def point_of(stored: ResultsFolder, row: Mapping[str, str]) -> int | None:
    """The design point that the row of a selector is about; None if that is not one."""
    if stored.sampled:
        return None
    points = []
    for point, values in enumerate(stored.study.rows()):
        texts = {key: stored_text(value) for key, value in values.items()}
        if all(row.get(key) == text for key, text in texts.items() if key in row or key != "framework"):
            points.append(point)
    return points[0] if len(points) == 1 else None


# -- single design points --------------------------------------------------------------------------


@dataclass(frozen=True)
class ComparedArms:
    """The complete runs of a design point and those of its comparison arm, of the same replications."""

    row: Mapping[Any, Any]
    full: pd.DataFrame
    control: pd.DataFrame


def typical_points(data: ReportData) -> list[ComparedArms]:
    """The design point with the largest effect and the one with the median effect, on the same comparison arm."""
    known = data.primary.dropna(subset=["effect"])
    rows = known.sort_values(["effect", "point"], kind="stable").to_dict("records")
    if not rows:
        return []
    largest = rows[-1]
    baseline = data.baseline(int(largest["point"]))
    same = [row for row in rows if data.baseline(int(row["point"])) == baseline]
    median = same[(len(same) - 1) // 2]
    chosen = [largest, median] if median["point"] != largest["point"] else [largest]
    own = next(iter(data.arms.values()))
    compared = (ComparedArms(row, *map(pd.DataFrame, complete_in_all(own[row["point"]]))) for row in chosen)
    return [arms for arms in compared if len(arms.full)]
