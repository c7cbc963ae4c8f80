"""What ``ceasefire validate`` does: compare the model with the evidence, with theory, or with event data."""

from __future__ import annotations

import json
from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import batched
from pathlib import Path
from typing import Any

import pandas as pd

from analysis.documents.tables import Table, csv_text, json_rows, write_copies
from analysis.evidence.comparison import DRAWS, FRAMEWORK, RUNS, compare_events
from analysis.evidence.patterns import (
    Record,
    case_tasks,
    cases_table,
    effects_at,
    estimate_at_draw,
    patterns_table,
    record_set,
    tasks,
    wars_fit,
)
from analysis.evidence.signs import (
    PAIRS,
    WRONG,
    Task,
    judge_signs,
    load_signs,
    signs,
    signs_text,
    simulate_outcomes,
)
from commands.options import check_out
from commands.workers import shared
from environment.errors import BadInput, RunFailed
from environment.formatting import estimated
from experiments.cluster import CODE
from experiments.identity import SEMANTICS
from experiments.progress import bar, counted
from experiments.sampling import POSTERIOR, spaced_draws
from experiments.sampling import draws as posterior_draws
from experiments.warmup import warm

PATTERN_RUNS, PATTERN_DRAWS = 200, 40
LEAST_RUNS, LEAST_SCENARIOS = 8, 20
"""Behind one draw of the posterior, however few runs there are at the default point."""
BATCH = 100
"""Runs that a worker is given at once."""


def patterns_command(
    runs: int | None, draws: int | None, workers: int | None, seed: int, out: str | None, form: str
) -> None:
    """Run what the patterns need and print the table; parameters as the options of ``ceasefire validate``.

    A draw of the posterior has a tenth of the runs, and a quarter of the scenarios.
    """
    folder, runs = check_out(out), runs or PATTERN_RUNS
    chosen = spaced_draws(PATTERN_DRAWS if draws is None else draws)
    needed = tasks(runs, seed) | case_tasks(posterior_draws(), runs, seed)
    parts = [(name, part) for name, group in needed.items() for part in batched(group, BATCH)]
    results: dict[str, list[Record]] = {name: [] for name in needed}
    share = (max(LEAST_RUNS, runs // 10), max(LEAST_SCENARIOS, runs // 4), seed)
    with shared("validate", workers) as crew:
        warm()
        with bar(sum(map(len, needed.values())), "runs") as progress:
            for (name, _), records in zip(parts, crew.map(record_set, parts), strict=True):
                results[name] += records
                progress.update(len(records))
        each = crew.map(estimate_at_draw, [(draw, *share) for draw in chosen])
        drawn = list(counted(each, len(chosen), "posterior", "draw"))
        patterns, others = patterns_table(results, drawn, seed), cases_table(results)
    about = {"runs": runs, "draws": len(chosen), "seed": seed}
    if folder is not None:
        _write(folder, patterns, others, about)
    effects = {"P5": effects_at(results), "P5_partners": effects_at(results, "partners")}
    if form == "json":
        tables = {"patterns": patterns, "others": others} | effects
        print(json.dumps(about | {name: json_rows(table) for name, table in tables.items()}, indent=2))
        return
    print(_patterns_text(patterns))
    print("\nOther cease-fires, held out: observed, and the posterior under the terms of each case")
    print(_others_text(others))
    print("\nP5  effect of multi-tier on violence at the reliabilities of the literature")
    print(_effects_text(*effects.values()))
    print(
        f"\n{runs} runs a set at the default point (95% intervals); {len(chosen)} draws of the posterior with "
        f"{share[0]} runs and {share[1]} scenarios each (90% intervals, Monte Carlo error included); seed {seed}."
        "\nTargets, errors and sources: analysis/evidence/patterns.toml."
    )


def _write(folder: Path, patterns: pd.DataFrame, others: pd.DataFrame, about: Mapping[str, int]) -> None:
    folder.mkdir(parents=True, exist_ok=True)
    patterns.to_csv(folder / "patterns.csv", index=False, float_format="%.6g", lineterminator="\n")
    (folder / "other-ceasefires.csv").write_text(csv_text(others), encoding="utf-8", newline="\n")
    write_copies(folder / f"{name}.csv" for name in ("patterns", "other-ceasefires"))
    options = " ".join(f"--{name} {value}" for name, value in about.items())
    provenance = {
        **about,
        "command": f"ceasefire validate {options}",
        "semantics": SEMANTICS,
        "code": CODE,
        "posterior": POSTERIOR.name,
    }
    (folder / "provenance.json").write_text(
        json.dumps(provenance, indent=2) + "\n", encoding="utf-8", newline="\n"
    )


def _patterns_text(table: pd.DataFrame) -> str:
    posterior = _intervals(table, "median", "post_low", "post_high")
    columns: dict[str, Iterable[str]] = {
        "": table["pattern"],
        "pattern": table["what"],
        "target": [
            f"{low:g} to {high:g} {unit}"
            for low, high, unit in table[["target_low", "target_high", "unit"]].itertuples(index=False)
        ],
        "default [95%]": _intervals(table, "ours", "low", "high"),
        "posterior [90%]": [text.replace("nan [nan, nan]", "") for text in posterior],
        "use": table["use"],
        "verdict": table["verdict"],
    }
    return Table.of(columns).text()


def _intervals(table: pd.DataFrame, *names: str) -> list[str]:
    """Three columns as estimates with their intervals."""
    rows = table[[*names]].itertuples(index=False)
    return [f"{value:.3g} [{low:.3g}, {high:.3g}]" for value, low, high in rows]


def _others_text(table: pd.DataFrame) -> str:
    observed = [
        f"{low:g}{f' to {high:g}' if high > low else ''} {unit}"
        for low, high, unit in table[["observed_low", "observed_high", "unit"]].itertuples(index=False)
    ]
    posterior = [text.replace("inf", "later") for text in _intervals(table, "ours", "low", "high")]
    columns: dict[str, Iterable[str]] = {
        "case": table["what"],
        "observed": observed,
        "posterior": posterior,
        "verdict": table["verdict"],
    }
    wars = "fit" if wars_fit(table) else "do not fit"
    return f"{Table.of(columns).text()}\nThe four wars {wars}: the rule allows one outside the central 95%."


def _effects_text(every: pd.DataFrame, partners: pd.DataFrame) -> str:
    columns = {"r": [f"{r:g}" for r in every["reliability"]]}
    for head, table in (
        ("every tier at r", every),
        ("partners' tiers at r, Ukraine's own at its default", partners),
    ):
        rows = table[["effect", "low", "high"]].itertuples(index=False)
        columns[head] = [estimated(effect, low, high, 3) for effect, low, high in rows]
    return Table.of(columns).text()


FILE = "signs.csv"


def signs_command(
    runs: int | None, workers: int | None, seed: int, out: str | None, form: str, file: str | None = None
) -> None:
    """Judge the predictions of a file, or the shipped ones; fail if an effect is significant in the wrong direction."""
    folder, pairs = check_out(out), runs or PAIRS
    chosen = load_signs(file) if file else signs()
    with shared("signs", workers) as crew:
        warm()

        def run(tasks: Sequence[Task]) -> Iterator[Mapping[str, Any]]:
            yield from counted(crew.map(simulate_outcomes, tasks, chunksize=4), len(tasks), "signs", "arm")

        table = judge_signs(chosen, pairs, seed, run)
    if folder is not None:
        folder.mkdir(parents=True, exist_ok=True)
        (folder / FILE).write_text(csv_text(table), encoding="utf-8", newline="\n")
        write_copies([folder / FILE])
    if form == "json":
        print(json.dumps({"pairs": pairs, "seed": seed, "signs": json_rows(table)}, indent=2))
    else:
        print(signs_text(table, pairs, seed, file))
        if folder is not None:
            print(f"Table: {folder / FILE}")
    wrong = table[table["verdict"] == WRONG]
    if len(wrong):
        names = [
            f"{name} ({kind or 'any'})" for name, kind in zip(wrong["name"], wrong["violator"], strict=True)
        ]
        effects = "1 effect is" if len(wrong) == 1 else f"{len(wrong)} effects are"
        raise RunFailed(f"{effects} significant in the wrong direction: {', '.join(names)}")


def events_command(
    file: str | None,
    start: str | None,
    end: str | None,
    country: Sequence[str],
    framework: str | None,
    scenario: str | None,
    settings: Mapping[str, str],
    signs: bool,
    runs: int | None,
    draws: int | None,
    workers: int | None,
    seed: int,
    out: str | None,
    form: str,
) -> None:
    """Compare a real cease-fire with simulated ones; parameters as the options of ``ceasefire validate``."""
    if file is None:
        allowed = "a file; --from, --to, --country, --framework, --scenario and --set need it"
        raise BadInput("--events", "nothing", allowed)
    if start is None:
        raise BadInput("--from", "nothing", "the first day of the cease-fire, e.g. --from 2025-06-12")
    if signs:
        raise BadInput("--signs", "--signs with --events", "one of them at a time")
    folder = check_out(out)
    with shared("events", workers) as crew:
        comparison = compare_events(
            file, start, end, framework or FRAMEWORK, scenario or "baseline", settings, country=country,
            runs=runs or RUNS, draws=DRAWS if draws is None else draws, seed=seed, mapped=crew.map,
        )  # fmt: skip
    if folder:
        comparison.save(folder)
    if form == "json":
        print(json.dumps(comparison.as_json(), indent=2))
    else:
        print(comparison)
        print(f"Figure and tables: {folder or 'add --out DIR'}")
