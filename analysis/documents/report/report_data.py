"""Load the stored runs and estimates that a report is built from."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property
from pathlib import Path
from typing import Any

import pandas as pd

from analysis.answers.caveats import study_caveats
from analysis.documents.report.measured_numbers import Naming, stored_text
from analysis.documents.report.replay import ReplayCommands, replay_commands
from analysis.estimation.arms import common_replications
from analysis.estimation.estimate_table import MONITORING_ONLY, OWN
from analysis.estimation.estimates import CONFIDENCE
from analysis.estimation.point_columns import with_cells
from analysis.evidence.closed_forms import ClosedForms, closed_forms
from analysis.results.result import Result
from analysis.results.sampled_results import SampledResults
from analysis.results.study_results import Results
from analysis.storage.results_folder import ResultsFolder, group_of, run_columns, ukraine_alone_frame
from analysis.talks.agreement import talks_table
from analysis.wording.named_numbers import NamedEstimate, Selector
from environment.errors import RunFailed
from experiments.designs.design import OBSERVE_ONLY, typed_arm
from experiments.storage.layout import BASELINES
from experiments.uncertainty.parameter_sets import COLUMN as PARAMETER_SET


class ReportContext:
    """The inputs of a report: a results folder, its loaded runs and the estimates computed from them.

    Parameters
    ----------
    stored
        The results folder.
    runs
        All its runs, or those behind one design point.
    commands
        The commands that simulate them again.
    licence
        The licence under which the user publishes the report; empty if none is given.
    baselines
        The shards of Ukraine alone to read, as `baseline_shards` names them; all by default.
    """

    def __init__(
        self,
        stored: ResultsFolder,
        runs: pd.DataFrame,
        commands: ReplayCommands,
        licence: str = "",
        baselines: Collection[str] | None = None,
    ) -> None:
        self.stored, self.study, self.runs = stored, stored.study, runs
        self.commands, self.licence = commands, licence
        self.baseline_shards = baseline_shards(stored) if baselines is None else baselines

    @cached_property
    def results(self) -> Results:
        """The `Results` computed from the loaded runs."""
        ukraine_alone = None
        if self.baseline_runs is not None:
            ukraine_alone = ukraine_alone_frame(self.baseline_runs, self.study, self.stored.groups)
        return Results.from_runs(self.study, self.runs, ukraine_alone, self.stored)

    @cached_property
    def sample(self) -> SampledResults | None:
        """The results of a sampled study; None for any other study, and until all of its runs are stored."""
        is_whole_sample = self.stored.sampled and not self.stored.missing
        return SampledResults.from_folder(self.stored) if is_whole_sample else None

    @cached_property
    def answered(self) -> Result | None:
        """The result whose answer and chart open the report; None if the runs allow none."""
        if self.study.kind == "talks":
            from analysis.results.talks.study_results import TalksResults  # loads Mesa

            return TalksResults.from_folder(self.stored)
        return self.results if self.has_estimates else self.sample

    @cached_property
    def baseline_runs(self) -> pd.DataFrame | None:
        """The runs of the baseline "Ukraine alone", including failed ones, or None if none were loaded."""
        if not self.baseline_shards:
            return None
        shards = {Path(name).stem for name in self.baseline_shards}
        return self.stored.load(run_columns(self.study, "error", "command"), shards, within=BASELINES)

    @property
    def calibrated(self) -> bool:
        """Whether the runs drew calibrated parameter sets."""
        return PARAMETER_SET in self.runs

    @property
    def has_estimates(self) -> bool:
        """Whether the study has a main table: it is a grid of cease-fires, and some point has completed runs."""
        return self.study.kind != "talks" and not self.stored.sampled and bool(self.results.table.points)

    @property
    def simulated(self) -> int:
        """The number of runs in all arms."""
        return len(self.runs) + sum(int(self.stored.entries[name]["rows"]) for name in self.baseline_shards)

    @cached_property
    def failures(self) -> pd.DataFrame:
        """The failed runs of all arms."""
        parts = [
            runs[runs["status"] == "failed"] for runs in (self.runs, self.baseline_runs) if runs is not None
        ]
        return pd.concat([part for part in parts if len(part)] or parts[:1], ignore_index=True)

    @property
    def command(self) -> str:
        """The command that makes the report again."""
        return f"{self.commands.report} --licence {self.licence}" if self.licence else self.commands.report

    @property
    def done(self) -> pd.DataFrame:
        """The runs that finished without an error."""
        return self.runs[self.runs["status"] == "done"]

    @cached_property
    def naming(self) -> Naming:
        """The factory that gives this report's numbers their names."""
        sweep, baselines = (
            self.commands.sweep,
            sum(each["arm"] == OBSERVE_ONLY for each in self.stored.groups),
        )
        return Naming(
            self.study.name,
            self.study,
            self.stored.seed,
            len(self.runs),
            (sweep,) if sweep else (),
            baselines == 1,
            lambda point, violator: self.commands.single_runs(groups_of(self, point, violator)),
        )

    @cached_property
    def talks(self) -> pd.DataFrame | None:
        """The estimates of a study of talks, one row per design point, or None for a study of cease-fires."""
        if self.study.kind != "talks":
            return None
        table = with_cells(talks_table(self.runs, self.study.varied()))
        points = self.done.loc[self.done["arm"] != OBSERVE_ONLY, "point"].dropna().astype(int)
        return table.assign(point=sorted(points.unique()), framework=self.study.framework)

    @cached_property
    def theory(self) -> ClosedForms | None:
        """The closed-form results, or None unless the study used fixed parameters and its scenarios are unchanged."""
        if self.calibrated or self.commands.design is None or self.talks is not None or self.stored.sampled:
            return None
        return closed_forms(self.study, self.commands.design.scenarios)

    @cached_property
    def pairs(self) -> tuple[int, int]:
        """The minimum and maximum number of paired replications per design point."""
        if self.stored.sampled:
            return self.study.runs, self.study.runs
        runs = self.results.primary["runs"]
        return int(runs.min()), int(runs.max())

    @cached_property
    def horizons(self) -> list[float]:
        """The number of days simulated at each design point."""
        study = self.study
        key = "talks.horizon_days" if study.kind == "talks" else "scenario.days"
        first = self.stored.provenance.get("first_scenario") or {}
        usual = {**(first.get("parameters") or {}), **(first.get("talks") or {})}.get(key)
        if usual is None:
            usual = self.runs["days_survived"].max()
        own = (study.settings_at(row)[1].get(key, usual) for row in study.rows())
        return [float(days if study.days is None else study.days) for days in own]

    def caption(self, more: str = "", interval: str = "") -> str:
        """Return `more` followed by the number and kind of the runs, the kind of interval and the seed."""
        study = self.study
        unit = "runs of the talks" if study.kind == "talks" else "paired replications"
        least, most = self.pairs
        runs = str(most) if least == most else f"{least} to {most}"
        basis = "" if study.kind == "talks" or self.stored.sampled else f" {self.results.wording.basis_words}"
        interval = interval or f"{CONFIDENCE:.0%} Monte Carlo intervals"
        text = f"Study {study.name}: {runs} {unit} per point{basis}, {interval}, seed {self.stored.seed}."
        return " ".join([more, text, *self._caveats]).strip()

    @cached_property
    def _caveats(self) -> list[str]:
        return study_caveats(self.study)

    def baseline(self, point: int) -> int:
        """Return the index of the monitoring-only baseline that a design point is compared with."""
        return self._baselines[point]

    @cached_property
    def _baselines(self) -> dict[int, int]:
        first = self.runs[["point", "baseline"]].dropna().drop_duplicates("point").astype(int)
        return dict(zip(first["point"], first["baseline"], strict=True))

    def number(self, parts: Sequence[str], value: float, source: Selector, **fields: Any) -> NamedEstimate:
        """Return a `NamedEstimate` whose name joins the study's name and `parts`."""
        return self.naming.number(parts, value, source, **fields)


def report_context(
    stored: ResultsFolder, point: int | None = None, licence: str = "", *, baselines: bool = True
) -> ReportContext:
    """Load the stored runs: all of them, or those of one design point.

    Parameters
    ----------
    baselines
        Whether to read the shards of Ukraine alone.

    Raises
    ------
    RunFailed
        If no run under a framework is complete.
    """
    shards = baseline_shards(stored, point) if baselines else []
    data = ReportContext(stored, stored.runs(point), replay_commands(stored), licence, shards)
    if not (data.done["arm"] != OBSERVE_ONLY).any():
        raise RunFailed(f"{stored.folder} has no completed run of a framework, so there is nothing to report")
    return data


def ukraine_alone_groups(stored: ResultsFolder, point: int) -> list[int]:
    """Return the number of the scenario of Ukraine alone that a design point is compared with, if it has one."""
    return [group["group"] for group in stored.groups if point in group.get("points", ())]


def baseline_shards(stored: ResultsFolder, point: int | None = None) -> list[str]:
    """Return the files in ``baselines/`` behind one design point, or all of them."""
    names = sorted(name for name in stored.entries if name.startswith(BASELINES + "/"))
    if point is None:
        return names
    groups = ukraine_alone_groups(stored, point)
    return [name for name in names if group_of(name) in groups]


def groups_of(data: ReportContext, point: int, violator: str = "") -> list[int]:
    """Return the scenario numbers of a design point's monitoring-only baseline and of its framework.

    Parameters
    ----------
    violator
        The level of Russia's incentive, or empty for the study's main level.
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
    """Return the design point with the parameter values in `row`, or None unless exactly one matches."""
    if stored.sampled:
        return None
    points = []
    for point, values in enumerate(stored.study.rows()):
        texts = {key: stored_text(value) for key, value in values.items()}
        if all(row.get(key) == text for key, text in texts.items() if key in row or key != "framework"):
            points.append(point)
    return points[0] if len(points) == 1 else None


@dataclass(frozen=True)
class ComparedArms:
    """A design point's estimates, with its paired runs under the framework (`full`) and monitoring only (`control`)."""

    row: Mapping[Any, Any]
    full: pd.DataFrame
    control: pd.DataFrame


def typical_points(data: ReportContext) -> list[ComparedArms]:
    """Return the design point with the largest effect, and the median one among those that share its baseline."""
    known = data.results.primary.dropna(subset=["effect"])
    rows = known.sort_values(["effect", "point"], kind="stable").to_dict("records")
    if not rows:
        return []
    largest = rows[-1]
    baseline = data.baseline(int(largest["point"]))
    same = [row for row in rows if data.baseline(int(row["point"])) == baseline]
    median = same[(len(same) - 1) // 2]
    chosen = [largest, median] if median["point"] != largest["point"] else [largest]
    compared = []
    for row in chosen:
        arms = data.results.table.points[row["point"]].arms
        paired = common_replications([arms[OWN].runs, arms[MONITORING_ONLY].runs])
        compared.append(ComparedArms(row, *map(pd.DataFrame, paired)))
    return [arms for arms in compared if len(arms.full)]
