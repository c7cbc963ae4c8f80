"""Check the event-data comparison on simulated cease-fires and real truces, and time reading large files.

``--export FILE`` takes a UCDP export for Ukraine that covers 2014 to 2020.
"""

from __future__ import annotations

import re
import subprocess
import sys
import tempfile
from collections.abc import Mapping, Sequence
from datetime import date, timedelta
from multiprocessing import get_context
from pathlib import Path
from typing import Any

import click
import numpy as np
import pandas as pd
from scipy import stats
from tabulate import tabulate

from analysis.evidence.comparison import INSIDE, NO, WHAT, compare_events, compare_tally, overall_verdict
from analysis.evidence.event_files import read_events_file
from analysis.evidence.events import interpret_events
from analysis.evidence.measures import Tally
from analysis.evidence.outlook import HORIZONS
from analysis.evidence.simulated_events import Batch, SimulatedCeasefire, simulate
from benchmarks import donbas
from benchmarks.common import Figures, finish, say_machine, timed
from environment.engine.compiler.kernel import ROOT
from experiments.running.warmup import warm
from experiments.uncertainty.posterior import draws

PAGE, HEADING = ROOT / "docs" / "explanation" / "validation.md", "Truces in Donbas"
"""Where the documentation shows the comparison with real truces."""
START = date(2025, 6, 12)
COLUMNS = ("truce", "measure", "observed", "model", "verdict")
SUBTYPES = (
    ("Battles", "Armed clash"),
    ("Explosions/Remote violence", "Shelling/artillery/missile attack"),
    ("Explosions/Remote violence", "Air/drone strike"),
    ("Battles", "Government regains territory"),
)
ACLED = [
    "event_id_cnty", "event_date", "year", "time_precision", "disorder_type", "event_type", "sub_event_type", "actor1",
    "assoc_actor_1", "inter1", "actor2", "assoc_actor_2", "inter2", "interaction", "civilian_targeting", "iso",
    "region", "country", "admin1", "admin2", "admin3", "location", "latitude", "longitude", "geo_precision", "source",
    "source_scale", "notes", "fatalities", "tags", "timestamp",
]  # fmt: skip
"""Columns of an ACLED export since March 2023."""
NOTE = 'Invented event; "both sides" fired near the line, as somebody said. '
LEVELS = (0.0, 0.25, 0.5, 0.75, 0.9, 1.01)
"""Bin edges for comparing estimated survival probabilities with outcomes."""
WHOLE = "all"
"""Key of the overall verdict among the verdicts by measure."""
MINSK_RUNS = 4
"""Multiple of ``--runs`` for the further tests on Minsk, whose ranges and shares the page prints."""


def acled(tally: Tally, start: date = START) -> pd.DataFrame:
    """Return event counts as an ACLED export for a fictional country, newest event first."""
    rows = np.repeat(np.arange(len(tally.day)), tally.number)[::-1]
    day = pd.Timestamp(start) + pd.to_timedelta(tally.day[rows], "D")
    kinds = np.array(SUBTYPES, object)[tally.kind[rows]]
    known = {
        "event_id_cnty": [f"VRN{number}" for number in range(len(rows), 0, -1)],
        "event_date": day.strftime("%d %B %Y"),
        "year": day.year,
        "time_precision": 1,
        "disorder_type": "Political violence",
        "event_type": kinds[:, 0],
        "sub_event_type": kinds[:, 1],
        "country": "Varnia",
        "admin1": [f"Region {place}" for place in tally.place[rows]],
        "latitude": 40.25,
        "longitude": tally.place[rows] * 0.5 - 34.75,
        "notes": NOTE,
        "fatalities": 0,
        "timestamp": 1752364800,
    }
    return pd.DataFrame(known, index=range(len(rows))).reindex(columns=ACLED)


def simulated(number: int, first: int, seed: int, after: int) -> list[SimulatedCeasefire]:
    """Simulate at least `number` cease-fires at every second posterior draw, starting at index `first`."""
    chosen = draws()[first::2][:number]
    each = -(-number // len(chosen))
    batches = [
        Batch(i, draw, "observe-only", "baseline", {}, seed, range(i * each, (i + 1) * each), 14, after)
        for i, draw in enumerate(chosen)
    ]
    with get_context("spawn").Pool() as pool:
        return [one for group in pool.imap(simulate, batches) for one in group]


def read_back(one: SimulatedCeasefire, folder: Path) -> Tally:
    """Write a cease-fire as an ACLED export, and return the counts read from it."""
    path = folder / "export.csv"
    acled(one.tally).to_csv(path, index=False)
    return interpret_events(read_events_file(path), START).tally(
        START, START + timedelta(one.tally.after - 1)
    )


def itself(cases: int, against: int, after: int) -> tuple[dict[str, Any], list[dict[str, Any]]]:
    """Return the coverage of the model's ranges, and estimated and actual survival, on simulated data."""
    pool = simulated(against, 0, 1, after)
    inside: dict[str, list[bool]] = {name: [] for name in (WHOLE, *WHAT)}
    said = []
    with tempfile.TemporaryDirectory() as folder:
        for one in simulated(cases, 1, 2, after):
            table, standing, _ = compare_tally(read_back(one, Path(folder)), pool)
            verdicts = dict(zip(table["name"], table["verdict"], strict=True))
            for measure, verdict in (verdicts | {WHOLE: overall_verdict(table)}).items():
                inside[measure] += [verdict == INSIDE] if verdict != NO else []
            said += [(each.days, each.chance, one.lasted >= each.days) for each in standing.held]
    shares = {name: _share(values) for name, values in inside.items() if values}
    table = pd.DataFrame(said, columns=["days", "chance", "held"])
    groups = table.groupby(["days", pd.cut(table["chance"], LEVELS, right=False)], observed=True)
    held = [
        {"days": days, "cases": len(rows), "stated": rows["chance"].mean(), **_share(rows["held"])}
        for (days, _), rows in groups
    ]
    return shares, held


def _share(values: Sequence[bool]) -> dict[str, float]:
    test = stats.binomtest(int(sum(values)), len(values))
    low, high = test.proportion_ci(method="wilson")
    return {"share": test.statistic, "low": low, "high": high, "of": len(values)}


def truces(export: str, runs: int, write: bool) -> list[dict[str, str]]:
    """Print the comparisons with real truces, and return each measure's observed value, model range and verdict."""
    comparisons = {name: compare_events(export, *days, runs=runs) for name, days in donbas.TRUCES.items()}
    rows = [
        dict(zip(COLUMNS, (name, what, seen, span, verdict), strict=True), finding=comparison.finding)
        for name, comparison in comparisons.items()
        for what, seen, span, verdict in comparison.rows
        if seen != "-" and what != WHAT["a_day"][0]
    ]
    record = donbas.measure(comparisons, MINSK_RUNS * runs)
    section = donbas.section(record)
    measures = [[row[column] for column in COLUMNS] for row in rows]
    print(f"\n{section}\n\n{tabulate(measures, COLUMNS, 'github')}")
    if write:
        donbas.save(record)
        PAGE.write_text(published(PAGE.read_text("utf-8"), HEADING, section), "utf-8")
    return rows


def size(events: int) -> Mapping[str, float]:
    """Return the processor time and memory that a new process needs to read `events` rows."""
    rng = np.random.default_rng(1)
    columns = rng.integers((-300, 0, 0), (65, 4, 12), (events, 3)).T
    order = np.argsort(columns[0])
    tally = Tally(*(column[order] for column in columns), np.ones(events, np.int64), 300, 65)
    with tempfile.TemporaryDirectory() as folder:
        path = Path(folder) / "export.csv"
        acled(tally).assign(notes=NOTE * 4).to_csv(path, index=False)
        words = [sys.executable, "-m", "benchmarks.events", "--read", str(path)]
        done = subprocess.run(words, capture_output=True, text=True, check=True)
        seconds, before, peak = map(float, done.stdout.split())
        return {
            "events": events,
            "file_mb": path.stat().st_size / 1e6,
            "seconds_cpu": seconds,
            "mb": peak - before,
        }


def _read(path: str) -> None:
    def peak() -> float:
        found = re.search(r"VmHWM:\s+(\d+) kB", Path("/proc/self/status").read_text(encoding="utf-8"))
        return int(found[1]) / 1e3 if found else 0.0

    before = peak()
    took = timed(lambda: interpret_events(read_events_file(path), START))
    print(took.cpu, before, peak())


def report(found: Mapping[str, Any]) -> str:
    """Format the checks on simulated data as Markdown."""
    names = {WHOLE: "**all measures together**"} | {name: what for name, (what, _) in WHAT.items()}
    inside = [(names[name], *each.values()) for name, each in found["inside"].items()]
    held = [
        (HORIZONS[each["days"]], *(each[key] for key in ("stated", "share", "low", "high", "cases")))
        for each in found["held"]
    ]
    parts = [
        f"**Coverage.** {found['cases']} cease-fires were simulated at separate posterior draws. Their first "
        f"{found['after']} days were exported in ACLED's format and read back. The table gives the share that fell "
        "inside the model's range, with its 95% interval.",
        tabulate(inside, ("measure", "inside", "low", "high", "cases"), "github", ".2f"),
        "**Accuracy of the survival estimates.** The same cease-fires are grouped by their estimated probability of "
        "lasting. The table compares the mean estimate with the share that lasted, and gives its 95% interval.",
        tabulate(held, ("horizon", "estimated", "lasted", "low", "high", "cases"), "github", ".2f"),
        "**Large files.** Reading an export takes the following processor time and memory.",
        tabulate(
            [each.values() for each in found["sizes"]],
            ("events", "file (MB)", "seconds", "memory (MB)"),
            "github",
            ".0f",
        ),
    ]
    return "\n\n".join(parts)


def published(page: str, heading: str, text: str) -> str:
    """Return a Markdown page with the section under `heading` replaced by `text`."""
    before, _, rest = page.partition(f"\n## {heading}\n")
    _, following, after = rest.partition("\n## ")
    return f"{before}\n## {heading}\n\n{text}\n{following}{after}"


def benchmark(
    export: str | None, cases: int, runs: int, after: int, events: int, write: bool = False
) -> Figures:
    """Print the tables and return the figures; with `write`, also update the documentation."""
    say_machine()
    warm()
    inside, held = itself(cases, runs, after)
    found = {
        "cases": cases,
        "after": after,
        "inside": inside,
        "held": held,
        "sizes": [size(number) for number in (events // 10, events)],
    }
    print(report(found))
    found["truces"] = truces(export, runs, write) if export else []
    return finish(found)


@click.command()
@click.option("--export", help="A real export, for truces in Donbas.")
@click.option("--cases", default=200, help="Simulated cease-fires that are written and read back.")
@click.option("--runs", default=500, help="Simulated cease-fires that they are compared with.")
@click.option("--after", default=28, help="Days since the beginning that are known of them.")
@click.option("--events", default=1_000_000, help="Events of the large export.")
@click.option(
    "--write", is_flag=True, help="Write the verdicts on the real truces into docs/explanation/validation.md."
)
@click.option("--read", hidden=True)
def main(read: str | None, **options: Any) -> None:
    """Check the comparison with event data."""
    if read:
        _read(read)
    else:
        benchmark(**options)


if __name__ == "__main__":
    main()
