"""What ``ceasefire predict`` does: state the test before the fact, make a new one, or compare events with it."""

from __future__ import annotations

import json
import math
from collections.abc import Mapping, Sequence
from datetime import date
from functools import partial
from pathlib import Path
from typing import Any

from analysis.evidence.comparison import date_text
from analysis.evidence.prediction import (
    FILE,
    FINDINGS,
    FRAMEWORKS,
    INTENTS,
    LOOKS,
    MEASURES,
    NEVER,
    SIZES,
    Observed,
    Prediction,
    case_of,
    stored,
)
from analysis.tables import text_table
from api.prediction import BATCHES_AT_ONCE, observe_file, simulate_prediction
from commands.options import check_out
from commands.workers import shared
from environment.errors import BadInput
from environment.formatting import listed
from environment.toml_files import user_path

PAGE_FILE = "prediction.md"


def predict_command(
    file: str | None,
    start: str | None,
    end: str | None,
    country: Sequence[str],
    made: str | None,
    out: str | None,
    runs: int,
    workers: int | None,
    seed: int,
) -> None:
    """Parameters as the options of ``ceasefire predict``."""
    if out is not None and (file or made):
        raise BadInput("--out", "--out with --events or --prediction", "one of them at a time")
    if file is None and (start or end or country):
        raise BadInput("--events", "nothing", "a file; --from, --to and --country need it")
    if folder := check_out(out):
        _make(folder, runs, workers, seed)
        return
    prediction = stored(user_path(made) if made else FILE)
    if file is None:
        print(page(prediction), end="")
        return
    if start is None:
        raise BadInput("--from", "nothing", "the first day of the cease-fire, e.g. --from 2027-03-01")
    print(comparison(prediction, *observe_file(file, start, end, country)))


def _make(folder: Path, runs: int, workers: int | None, seed: int) -> None:
    """Simulate and write a new prediction. An existing one is a record, and is never replaced."""
    if (folder / FILE.name).exists() or (folder / PAGE_FILE).exists():
        raise BadInput(
            "--out", str(folder), "a folder without a prediction, since one that was made must stay"
        )
    with shared("predict", workers) as pool:
        prediction = simulate_prediction(runs, seed, partial(pool.map, chunksize=BATCHES_AT_ONCE))
    folder.mkdir(parents=True, exist_ok=True)
    for name, text in ((FILE.name, json.dumps(prediction) + "\n"), (PAGE_FILE, page(prediction))):
        (folder / name).write_text(text, encoding="utf-8", newline="\n")
        print(folder / name)


# -- In words: the page that states it, and what a comparison with events prints ---------------------

MONITORS, PLAN = FRAMEWORKS
HELD, UNMEANT = INTENTS
ARRANGEMENTS = [(framework, intent) for intent in INTENTS for framework in FRAMEWORKS]
HEADS = [f"{intent}, {FRAMEWORKS[framework]}" for framework, intent in ARRANGEMENTS]
NONE = "-"

PAGE = """# A test before the fact

{answer}

Written on {date} by `ceasefire predict`, with model version {semantics} (rules `{rules}`). The ranges are stored in
`prediction.json`, whose digest is `{digest}`. Quote it wherever you cite the test.

The page says what would be seen under each arrangement. It does not say whether a government will sign a cease-fire,
or keep one.

## The ranges

Each cell has the median and, in brackets, the range of 95% of the simulated cease-fires that are still in force on
that day. *Taken hold*: Russia values the peace. *Not meant*: it signs for a pause, and reconsiders within the first
month; how it then acts is assumed, not fitted. A dash: too few last so long, or show the measure.
*None*: violence has not returned by that day.

{tables}

## What would count against the model

A measure outside its range is a miss. {chance}

The ranges are wide: a course in which nothing changes can lie within them. An early end is no miss, since the test
makes no claim about how long a cease-fire lasts.

## How to compare

    ceasefire predict --events events.csv --from 2027-03-01

`--from` is the first day of the cease-fire. If it has ended, give its last day as `--to`. The command takes the later
of days {looks} that the data reach. It reads [the same files](events.md#data) as `validate --events`, and simulates
nothing.

Ratios of few events move more by chance, so there are ranges for sources that note {sizes} violations in days 1 to
14. The tables have the last; the command takes the largest that yours reaches. To compare who is accused, add a
column `accused` with `Russia` or `Ukraine` on each incident that monitors have attributed; it takes {findings} from
day 15 on. The first two weeks have too few for a ratio.

## Method and limits

{runs:,} cease-fires an arrangement, over {draws} versions of the model that agree with the evidence; seed {seed}.
Violations are what the model's monitors record, of both sides, ordered or not. The level before the cease-fire is no
measure, since open war came before. The model was fitted to truces in Donbas, on a shorter line and with other
weapons. Its places are sectors of the line, yours are half-degree cells or regions. A source whose coverage changes
during these days shows a change that did not happen.
"""


def page(prediction: Prediction) -> str:
    """The prediction as Markdown."""
    monitors, plan = (case_of(prediction, framework, HELD, LOOKS[-1], SIZES[-1]) for framework in FRAMEWORKS)
    tables = []
    for look in reversed(LOOKS):
        cases = [case_of(prediction, *arrangement, look, SIZES[-1]) for arrangement in ARRANGEMENTS]
        rows = [[what, *(_range(name, case, True) for case in cases)] for name, what in MEASURES.items()]
        rows.append(["simulated cease-fires behind it", *(f"{case['lasted']:,}" for case in cases)])
        tables += [f"**Days 15 to {look}**", text_table(["", *HEADS], "l", rows).text("pipe")]
    words = {
        "answer": _answer(monitors, plan),
        "chance": _chance(monitors, plan),
        "date": date_text(date.fromisoformat(prediction["date"])),
        "rules": prediction["rules"][:16],
        "tables": "\n\n".join(tables),
        "looks": listed([str(look) for look in LOOKS]),
        "sizes": listed([str(size) for size in SIZES]),
    }
    return PAGE.format(**prediction | words, findings=FINDINGS)


def _answer(monitors: Mapping[str, Any], plan: Mapping[str, Any]) -> str:
    if "level" not in monitors["ranges"] or "level" not in plan["ranges"]:
        return "Too few cease-fires were simulated for a range."
    (low, median, high), with_plan = monitors["ranges"]["level"], plan["ranges"]["level"]
    return (
        f"If a cease-fire between Russia and Ukraine takes hold, the model expects days 15 to {LOOKS[-1]} to have "
        f"{median:.1f} times the daily violations of the\nfirst two weeks with monitors alone ({low:.1f} to "
        f"{high:.1f}), and {with_plan[1]:.1f} times with the plan ({with_plan[0]:.1f} to {with_plan[2]:.1f})."
    )


def _chance(monitors: Mapping[str, Any], plan: Mapping[str, Any]) -> str:
    own, other = monitors["own_outside"], monitors["other_outside"]
    if own is None or other is None:
        return ""
    reverse = plan["other_outside"]
    apart = "So these measures test the model; one cease-fire says little by them of whether the plan works."
    return (
        f"By day {LOOKS[-1]}, {own:.0%} of the model's own cease-fires with monitors alone miss one or more, and "
        f"{plan['own_outside']:.0%} of those\nwith the plan, so one narrow miss is weak evidence. Compared with the "
        f"ranges of the other arrangement, {reverse:.0%} of those with monitors alone\nmiss one, and {other:.0%} of "
        "those with the plan." + (f" {apart}" if max(other, reverse) < 0.5 else "")
    )


def comparison(prediction: Prediction, observed: Observed, notes: list[str]) -> str:
    """What a real cease-fire makes of the prediction; `notes` say how its data were read."""
    cases = [case_of(prediction, *each, observed.look, observed.size) for each in ARRANGEMENTS]
    misses = [observed.misses(case) for case in cases]
    fitting = [f'"{head}"' for head, missed in zip(HEADS, misses, strict=True) if missed == []]
    rows = [
        [what.partition(":")[0], _value(name, observed.measures[name])]
        + [
            _range(name, case, False) + (" MISS" if name in (missed or ()) else "")
            for case, missed in zip(cases, misses, strict=True)
        ]
        for name, what in MEASURES.items()
    ]
    heads = ["measure", "observed", *(head.replace(", ", ",\n") for head in HEADS)]
    made, own = date.fromisoformat(prediction["date"]), cases[0]["own_outside"]
    waiting = f"Days {observed.look + 1} to {observed.days} were not compared: the next ranges are for day {LOOKS[-1]}."
    lines = [
        f"Up to day {observed.look} this cease-fire lies within the ranges "
        + (
            f"predicted for {listed(fitting)}."
            if fitting
            else "of no arrangement: each has a miss, or no range."
        ),
        *([waiting] if observed.look < observed.days < LOOKS[-1] else []),
        *(
            [f"It began before the prediction of {date_text(made)}, so it is no test of it."]
            * (observed.start <= made)
        ),
        "",
        text_table(heads, "l", rows).text(),
        "",
        f"Days 15 to {observed.look} against days 1 to 14. Ranges of 95% of simulated cease-fires, for a source that "
        f"notes {observed.size} violations in the first two weeks.",
        *(
            [f"By chance alone {own:.0%} of the model's own cease-fires have a miss."]
            if own is not None
            else []
        ),
        f"Prediction of {date_text(made)}, digest {prediction['digest'][:16]}.",
        *([f"Data: {'; '.join(notes)}."] if notes else []),
    ]
    return "\n".join(lines)


def _range(name: str, case: Mapping[str, Any], with_median: bool) -> str:
    if name not in case["ranges"]:
        return NONE
    low, median, high = (_value(name, value) for value in case["ranges"][name])
    span = low if low == high else f"{low} to {high}"
    return f"{median} ({span})" if with_median and low != high else span


def _value(name: str, value: float) -> str:
    if math.isnan(value):
        return NONE
    if name == "return" and value == NEVER:
        return "none"
    return format(value, {"level": ".2f", "places": ".2f", "accused": ".0%"}.get(name, ".0f"))
