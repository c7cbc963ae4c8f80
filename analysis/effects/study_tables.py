"""The tables of a study from its runs: what is reported first, who earns the gain, and how points differ."""

from __future__ import annotations

import io
import json
import math
from collections.abc import Iterator, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from functools import cached_property
from itertools import batched, combinations, pairwise
from pathlib import Path
from typing import TYPE_CHECKING, Any

import numpy as np
import pandas as pd

from analysis.documents.tables import cell, place_cells
from analysis.effects.deterrence import arms_by_point, as_improvements, effect_on, effect_rows
from analysis.estimates import NOTHING
from analysis.likely import LEVELS, ArmDraws, Gain
from analysis.quantities import (
    HOLDS,
    QUANTITIES,
    UNMEANT,
    YEAR,
    Arm,
    complete_in_all,
    describe_ceasefires,
    estimate,
    estimate_change,
    headline_estimates,
    improvement_sign,
)
from environment.package_names import former_names
from experiments.design import FULL, OBSERVE_ONLY, typed_arm
from experiments.engines import CHUNK_RUNS, custom_parties
from experiments.folder import LIKELY, UKRAINE_ACTS_RUNS
from experiments.keys import LOSS, VIOLATORS, violator_at
from experiments.many import read_shard
from experiments.progress import if_long
from experiments.scenario import Scenario, is_left_to_ukraine, without_partners
from experiments.sweep import scenario_at
from experiments.workers import processors

if TYPE_CHECKING:
    from analysis.quantities import Runs
    from experiments.study import Study


# -- What is reported first, beside observe-only, by type of violator --------------------------------
#
# `analysis.quantities` says what they are. Old results folders give what their columns allow.

UNANSWERED = ("none", OBSERVE_ONLY)
"""Frameworks that bind nobody to answer."""


def headline_rows(
    runs: pd.DataFrame, parameters: Sequence[str], horizon: float | None = None, loss: float | None = None
) -> pd.DataFrame:
    """The measures of every design point and of its observe-only, by type of violator.

    Parameters
    ----------
    runs
        As `experiments.store.load` gives them.
    parameters
        The parameters varied.
    horizon
        Days for which cease-fires were followed, where no run says so (none of a point held).
    loss
        Value of `ladder.expanded_attack.loss` of the study, where it is not varied.

    Returns
    -------
    DataFrame
        One row an arm: ``violator, point, baseline, days, arm, framework``, each parameter, ``runs``, then each measure
        with ``_low`` and ``_high``. Observe-only stands before the points that it is paired with.
    """
    rows: list[dict[str, Any]] = []
    nowhere = place_cells(dict.fromkeys(parameters, ""))
    for violator, control, full in typed_arms(runs, loss):
        shown: set[int] = set()
        points = arms_by_point(runs, (full,), control).items()
        for point, arms in if_long(points, f"estimating outcomes ({violator} motivated)", "point"):
            treated, before = arms[full], arms[OBSERVE_ONLY]
            if not len(Arm(treated)):
                continue
            first = {key: treated[key][0] for key in ("baseline", "framework", *parameters)}
            baseline, framework = int(first["baseline"]), str(first["framework"])
            own = violator_at(float(first[LOSS])) if LOSS in parameters else violator
            own = str(first["violator"]) if "violator" in parameters else own
            days = _horizon([treated, before], horizon)
            place = {"violator": own, "point": point, "baseline": baseline, "days": days}
            if baseline not in shown and len(Arm(before)):
                shown.add(baseline)
                named = {"arm": OBSERVE_ONLY, "framework": OBSERVE_ONLY, **nowhere}
                rows.append(place | named | _estimates(Arm(before, days, ())))
            named = {
                "arm": FULL,
                "framework": framework,
                **place_cells({key: first[key] for key in parameters}),
            }
            bound = () if framework in UNANSWERED else None
            rows.append(place | named | _estimates(Arm(treated, days, bound)))
    table = pd.DataFrame(rows)
    if table.empty:
        return table
    order = {name: number for number, name in enumerate(VIOLATORS)}
    return table.sort_values("violator", key=lambda names: names.map(order), kind="stable").reset_index(
        drop=True
    )


def ceasefires_of(study: Study, first: Mapping[str, Any]) -> str:
    """Which cease-fires a study is about, given the values of its first scenario."""
    unmeant = {study.settings_at(row)[1].get(UNMEANT) for row in study.rows()}
    return (
        describe_ceasefires(first) if len(unmeant) == 1 else "cease-fires that Russia means or does not mean"
    )


def read_headline(file: Path) -> pd.DataFrame:
    """The stored table: texts as texts (a framework may be called ``none``), an empty number as nan."""
    texts = ("violator", "arm", "framework", "parameter", "value")
    numbers = [name for name in pd.read_csv(file, nrows=0).columns if name not in texts]
    return pd.read_csv(
        file,
        dtype=dict.fromkeys(texts, str),
        keep_default_na=False,
        na_values={name: [""] for name in numbers},
    )


def own_violator(loss: float | None) -> str:
    """The type of violator of a study; `loss` as `Study.loss` gives it."""
    return violator_at(VIOLATORS["marginally"] if loss is None else loss)


def rows_of_own_violator(table: pd.DataFrame, study: Study) -> pd.DataFrame:
    """The rows of `headline_rows` about the study's own violator; all where the study varies the violator itself."""
    if table["violator"].nunique() == 1 or {"violator", LOSS} & {*study.varied()}:
        return table
    return table[table["violator"] == own_violator(study.loss())]


def typed_arms(runs: pd.DataFrame, loss: float | None) -> Iterator[tuple[str, str, str]]:
    """Type of violator, arm of its observe-only and arm of the framework; the study's own type first."""
    own = own_violator(loss)
    yield own, OBSERVE_ONLY, FULL
    names = set(runs["arm"].unique())
    for name in VIOLATORS:
        if typed_arm(FULL, name) in names:
            yield name, typed_arm(OBSERVE_ONLY, name), typed_arm(FULL, name)


def _horizon(arms: Sequence[Runs], default: float | None) -> float:
    """Days that runs were followed: what those that held lasted."""
    held = np.concatenate([part["days_survived"][part["ending"] == "survived"] for part in arms])
    return float(held.max()) if len(held) else default or YEAR


def _estimates(arm: Arm) -> dict[str, float]:
    row: dict[str, float] = {"runs": len(arm)}
    for key, found in headline_estimates(arm).items():
        row |= found.columns(key)
    return row


# -- Who earns the gain: every point beside Ukraine acting alone -------------------------------------
#
# Their runs have a file of their own in a results folder, so that the table of runs keeps its arms. They have the
# seed, the replications and the violator of the study; ``points`` lists the design points that a run is paired with.

MOST_POINTS, MOST_RUNS = 400, 20_000
"""Design points of a study that has this comparison at most, and cease-fires that are simulated for it in all."""
ACTS, ADDED = "_ukraine_acts", "_added"
"""End the columns of a measure where Ukraine acts alone, and of what a design point adds to that."""
PAIRS = "runs_ukraine_acts"
"""The column with the number of cease-fires behind these."""
COMPARED = (HOLDS, "attacks")
NOT_OUTCOMES = ("framework", "arm", "point", "baseline", "status")


def has_own_clauses(study: Study, scenarios: Sequence[Scenario]) -> bool:
    """Whether Ukraine acts alone by each framework's clauses; whole frameworks that differ there share the plan's."""
    if study.comparison != OBSERVE_ONLY:
        return True
    laws = [without_partners(each).canonical()["framework"] for each in scenarios if each.framework.tiers]
    return bool(laws) and len(laws) == len(scenarios) and all(law == laws[0] for law in laws)


def runs_without_partners(study: Study, runs: pd.DataFrame) -> pd.DataFrame | None:
    """The runs in which Ukraine acts alone; None for a study that is too large, or has a party in plain Python.

    A design point that is such a scenario, as reliability 0 is, gives its runs. Others are simulated here.
    """
    if study.size() > MOST_POINTS:
        return None
    full = {point: arms[FULL] for point, arms in arms_by_point(runs).items()}
    scenarios = {point: scenario_at(study, point) for point in full}
    own = has_own_clauses(study, [*scenarios.values()])
    served: dict[str, tuple[Scenario, list[int]]] = {}
    for point, scenario in scenarios.items():
        acts = without_partners(scenario, own)
        served.setdefault(acts.digest(), (acts, []))[1].append(point)
    known = {
        without_partners(each).digest(): full[point]
        for point, each in scenarios.items()
        if is_left_to_ukraine(each)
    }
    columns = [name for name in runs.columns if name not in (*NOT_OUTCOMES, *study.varied())]
    parts = []
    for digest, (acts, points) in if_long(served.items(), "simulating without partners", "scenario"):
        wanted = max(int(np.max(full[point]["replication"], initial=-1)) + 1 for point in points)
        made = known.get(digest)
        if made is None or len(made["replication"]) < wanted:
            if custom_parties(acts.values) or not wanted:
                continue
            made = _simulated(acts, study.seed or 0, min(wanted, MOST_RUNS // len(served)))
        part = pd.DataFrame({name: np.asarray(made[name]) for name in columns if name in made})
        parts.append(part.assign(scenario=digest, points=" ".join(map(str, points))))
    return pd.concat(parts, ignore_index=True) if parts else None


def _simulated(scenario: Scenario, seed: int, runs: int) -> dict[str, Any]:
    from experiments.compiled import packed, simulate_many

    packed(scenario)
    with ThreadPoolExecutor(processors()) as crew:
        chunks = (range(each[0], each[-1] + 1) for each in batched(range(runs), CHUNK_RUNS // 5))
        parts = [*crew.map(lambda numbers: simulate_many(scenario, seed, numbers), chunks)]
    return {name: np.concatenate([part[name] for part in parts]) for name in parts[0]} | {
        "replication": np.arange(runs)
    }


def as_parquet(acts: pd.DataFrame) -> bytes:
    """The bytes of their file."""
    import pyarrow as pa
    import pyarrow.parquet as pq

    file = io.BytesIO()
    table = pa.Table.from_pandas(acts, preserve_index=False, nthreads=1).replace_schema_metadata(None)
    pq.write_table(table, file, compression="zstd", write_page_checksum=True)
    return file.getvalue()


def stored_without_partners(folder: Path) -> pd.DataFrame | None:
    """Those of a results folder that was checked; None where it has none."""
    file = folder / UKRAINE_ACTS_RUNS
    return read_shard(file).to_pandas(use_threads=False) if file.is_file() else None


def _paired(runs: pd.DataFrame, acts: pd.DataFrame | None) -> Iterator[tuple[int, list[Runs]]]:
    """Design points with their runs in full, with Ukraine acting alone and with monitors alone."""
    if acts is None:
        return
    arms = arms_by_point(runs)
    for points, rows in acts.groupby("points", sort=False):
        own = {str(name): rows[name].to_numpy() for name in rows}
        for point in map(int, str(points).split()):
            yield point, complete_in_all([arms[point][FULL], own, arms[point][OBSERVE_ONLY]])


def effect_columns(effects: pd.DataFrame, runs: pd.DataFrame, acts: pd.DataFrame | None) -> pd.DataFrame:
    """Further columns for the rows of `analysis.effects.deterrence.effect_rows`; in each, above 0 is better.

    ``improvement`` is the effect, ``partners`` the effect against Ukraine acting alone, and ``ukraine_acts`` that of
    Ukraine acting alone against monitors alone; each has ``_low`` and ``_high``.
    """
    paired, rows = dict(_paired(runs, acts)), []
    for point, outcome in zip(effects["point"], effects["outcome"], strict=True):
        found = dict.fromkeys(("partners", "ukraine_acts"), NOTHING)
        if point in paired and all(outcome in arm for arm in paired[point]):
            full, own, alone = paired[point]
            found = {
                "partners": effect_on(outcome, full, own),
                "ukraine_acts": effect_on(outcome, own, alone),
            }
        sign = improvement_sign(outcome)
        rows.append(
            {
                column: x
                for name, each in found.items()
                for column, x in each.times(sign).columns(name).items()
            }
        )
    names = {"effect": "improvement", "low": "improvement_low", "high": "improvement_high"}
    better = as_improvements(effects)[[*names]].rename(columns=names)
    return better.join(pd.DataFrame(rows, index=effects.index)) + 0.0  # no negative zero


def headline_columns(
    headline: pd.DataFrame, study: Study, runs: pd.DataFrame, acts: pd.DataFrame | None
) -> pd.DataFrame:
    """Further columns for `headline_rows`: `COMPARED` with `ACTS` and `ADDED`."""
    names = [column for key in COMPARED for end in (ACTS, ADDED) for column in NOTHING.columns(key + end)]
    names.append(PAIRS)
    paired, rows = dict(_paired(runs, acts)), {}
    own = headline if headline.empty else rows_of_own_violator(headline, study)
    for place, row in own.to_dict("index").items():
        if row["arm"] == FULL and row["point"] in paired:
            full, before = (Arm(each, row["days"]) for each in paired[row["point"]][:2])
            rows[place] = {
                column: value
                for key in COMPARED
                for column, value in (
                    estimate(QUANTITIES[key], before).columns(key + ACTS)
                    | estimate_change(QUANTITIES[key], full, before).columns(key + ADDED)
                ).items()
            } | {PAIRS: len(full)}
    empty = dict.fromkeys(names, math.nan)
    return pd.DataFrame([rows.get(place, empty) for place in headline.index], headline.index, names)


def beside(table: pd.DataFrame, more: pd.DataFrame) -> pd.DataFrame:
    """A table with further columns after all of its own; a parameter of the same name keeps its column."""
    return pd.concat(
        [table, more[more.columns.difference(table.columns, sort=False)].set_axis(table.index)], axis=1
    )


# -- Differences between two points in holding, attacks and direct war -------------------------------

MOST_COMPARED = 12
"""Of more design points only each and the next are compared."""
COLUMNS = (
    "first", "second", "point", "other", "quantity", "difference", "difference_low", "difference_high",
    "best", "best_low", "best_high", "likely_low", "likely_high",
)  # fmt: skip


def difference_table(
    runs: pd.DataFrame, study: Study, headline: pd.DataFrame, gains: Mapping[int, Gain]
) -> pd.DataFrame:
    """One row a pair of design points and a quantity: the first less the second.

    ``difference`` is that of the stored runs, at the default parameters. Where both points were simulated over draws
    of the posterior, ``best`` is the best guess with its interval of sampling, and ``likely_low`` to ``likely_high``
    the likely range.
    """
    days = dict(zip(headline["point"], headline["days"], strict=True)) if len(headline) else {}
    arms = {point: Arm(own[FULL], days[point]) for point, own in arms_by_point(runs).items() if point in days}
    labels = [", ".join(map(cell, row.values())) for row in study.rows()]
    rows = []
    for point, other in pairwise(arms) if len(arms) > MOST_COMPARED else combinations(arms, 2):
        for key in LEVELS:
            known = all(name in runs for name in QUANTITIES[key].columns)
            found = estimate_change(QUANTITIES[key], arms[point], arms[other]) if known else NOTHING
            if known and not any(QUANTITIES[key].amount(arms[each]).any() for each in (point, other)):
                found = replace(NOTHING, value=found.value)  # how rare it is, runs without any cannot say
            row: dict[str, Any] = {
                "first": labels[point],
                "second": labels[other],
                "point": point,
                "other": other,
            }
            row |= {"quantity": key, **found.columns("difference")}
            if point in gains and other in gains:
                guess = gains[point].full.guess(key) - gains[other].full.guess(key)
                row |= guess.interval.columns("best") | dict(zip(COLUMNS[-2:], guess.range(), strict=True))
            rows.append(row)
    return pd.DataFrame(rows, columns=COLUMNS)


def gains_json(gains: Mapping[int, Gain]) -> bytes:
    """The file of a results folder with the draws of some design points; an arm that they share stands once."""
    arms: dict[str, int] = {}
    points = {
        point: [
            arms.setdefault(_text(arm.as_json()), len(arms)) for arm in (gain.full, gain.acts, gain.alone)
        ]
        for point, gain in sorted(gains.items())
    }
    return (_text({"points": points, "arms": [*map(json.loads, arms)]}) + "\n").encode()


def _text(values: object) -> str:
    return json.dumps(values, separators=(",", ":"))


def stored_gains(folder: Path) -> dict[int, Gain]:
    """Those of a results folder that was checked; none where it has no such file."""
    if not (folder / LIKELY).is_file():
        return {}
    data = json.loads((folder / LIKELY).read_text("utf-8"))
    arms = [*map(ArmDraws.read, data["arms"])]
    return {int(point): Gain(*(arms[k] for k in own)) for point, own in data["points"].items()}


def guess_table(gains: Mapping[int, Gain]) -> pd.DataFrame:
    """One row a design point and a key of `analysis.likely.Gain.guesses`: best guess, likely range, and draws."""
    rows = [
        (point, key, draws.best(key), *draws.range(key), len(draws))
        for point, draws in ((point, gain.draws()) for point, gain in sorted(gains.items()))
        for key in draws.values
    ]
    return pd.DataFrame(rows, columns=["point", "quantity", "best", "likely_low", "likely_high", "draws"])


# -- All of them, each computed once -----------------------------------------------------------------


class StudyTables:
    """What the runs of a study show; each table is computed once, when it is first needed.

    Parameters
    ----------
    runs
        One row a run, as `experiments.store.load` gives them: all, or those behind some design points.
    without_partners
        The same cease-fires where Ukraine acts alone, if there are any.
    """

    def __init__(
        self, study: Study, runs: pd.DataFrame, without_partners: pd.DataFrame | None = None
    ) -> None:
        self.study, self.runs, self._without_partners = study, runs, without_partners

    @cached_property
    def without_partners(self) -> pd.DataFrame | None:
        """The runs in which Ukraine acts alone; a subclass may read or simulate them when they are needed."""
        return self._without_partners

    @cached_property
    def failed(self) -> int:
        """Number of failed runs."""
        return int((self.runs["status"] == "failed").sum())

    @cached_property
    def arms(self) -> dict[str, dict[int, list[Runs]]]:
        """Completed runs under the framework and under observe-only: by violator, the study's own first, and point."""
        return {
            violator: {
                point: [own[full], own[OBSERVE_ONLY]]
                for point, own in arms_by_point(self.runs, [full], control).items()
            }
            for violator, control, full in typed_arms(self.runs, self.study.loss())
        }

    @cached_property
    def primary(self) -> pd.DataFrame:
        """The effects on the primary outcome, one row a design point."""
        return effect_rows(self.runs, self.study.varied(), self.study.outcomes[:1])

    @cached_property
    def effects(self) -> pd.DataFrame:
        """The effects on all outcomes."""
        outcomes = self.study.outcomes
        return effect_rows(self.runs, self.study.varied(), outcomes) if outcomes[1:] else self.primary

    @cached_property
    def headline(self) -> pd.DataFrame:
        """What is reported first, one row an arm and type of violator."""
        study = self.study
        return headline_rows(
            self.runs, study.varied(), study.days or study.settings.get("scenario.days"), study.loss()
        )

    @cached_property
    def partners(self) -> pd.DataFrame:
        """Further columns of `headline`: where Ukraine acts alone, and what partners add."""
        return headline_columns(self.headline, self.study, self.runs, self.without_partners)

    @cached_property
    def who_earns(self) -> pd.DataFrame:
        """`headline` with `partners`."""
        return beside(self.headline, self.partners)

    @cached_property
    def drawn(self) -> pd.DataFrame:
        """`primary` with the effects against, and of, Ukraine acting alone."""
        return beside(self.primary, effect_columns(self.primary, self.runs, self.without_partners))

    def differences(self, gains: Mapping[int, Gain] | None = None) -> pd.DataFrame:
        """Every two design points; with best guesses where both have their draws in `gains`."""
        return difference_table(self.runs, self.study, self.headline, gains or {})


if not TYPE_CHECKING:
    __getattr__ = former_names(__name__)
