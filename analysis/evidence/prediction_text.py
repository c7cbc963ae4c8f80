"""Format a recorded prediction as a Markdown page, and its comparison with event data as text."""

from __future__ import annotations

import math
import textwrap
from collections.abc import Mapping, Sequence
from datetime import date
from typing import Any

from analysis.evidence.comparison import date_text
from analysis.evidence.prediction import (
    FINDINGS,
    FRAMEWORKS,
    INTENTS,
    MEASURES,
    NEVER,
    SIZES,
    Baseline,
    Observed,
    Prediction,
    Trial,
    baseline_of,
    case_of,
)
from analysis.formats.tables import text_table
from environment.support.formatting import listed

GOOD_FAITH, BAD_FAITH = INTENTS
INTENT_LABELS = {GOOD_FAITH: "good faith", BAD_FAITH: "bad faith"}
CASES = [(framework, intent) for intent in INTENTS for framework in FRAMEWORKS]
HEADS = [f"{INTENT_LABELS[intent]}, {FRAMEWORKS[framework]}" for framework, intent in CASES]
LABELS = {name: text.partition(":")[0] for name, text in MEASURES.items()}
NONE = "-"
WIDTH = 116

PAGE = """# A recorded prediction

This page records what the model predicts about violations during a future cease-fire between Russia and Ukraine, so
that anyone can test it later. It does not predict whether a cease-fire will be signed or how long it will last.

{answer}

The prediction was made on {date} with model version {semantics}. When you cite it, quote its SHA-256 digest:

```text
{digest}
```

## Measures

The *baseline* is the mean daily number of violations in {baseline} of the cease-fire. Five measures describe the
days that follow:

{measures}

## Predicted ranges

Each cell gives the median and, in brackets, the central 95% range of the simulated cease-fires that are still in
force at the end of the period. "None" means that violence has not returned by then. A dash means that too few
of them have enough data for the measure.

A Russia that signs in *good faith* values the peace. One that signs in *bad faith* is assumed to reconsider within
the first month, and has columns only if enough of its cease-fires last.

{tables}

## What would count against the model

{chance}

The ranges are wide, and a cease-fire in which nothing changes can fall within them. An early end is not a miss.

## Compare it with event data

```sh
ceasefire predict --events events.csv --from 2027-03-01
```

The command reads [event data](../../how-to/event-data.md#data) from the cease-fire's first day; \
if it has ended, add `--to`. Sparse
data are noisier, so there are ranges for sources that record {sizes} violations in {baseline}. The
tables show the largest size. The command uses the largest size and the longest period that your data reach.

To compare attribution, add a column `accused` with `Russia` or `Ukraine` for each incident that monitors have
attributed. At least {findings} are needed from day {following} on. This measure has no baseline, because too few
breaches are attributed in two weeks.

## Method and limits

Each column is based on {runs:,} simulated cease-fires over {draws} calibrated parameter sets, with seed {seed}. The
digest of the model's rules at the time began with `{rules}`.

- Violations are those that the model's monitors record. They include both sides, and fire that nobody ordered.
- The days before the cease-fire are not used, because the model does not simulate open war.
- The model was calibrated to truces in Donbas, which had a shorter line of contact and different weapons.
- The model's places are sectors of the line, whereas places in event data are half-degree cells or regions.
- If a source's coverage changes during the period, the comparison mistakes this for a change in violence.
"""

EARLIER = """
## Earlier predictions

**The predictions whose baseline is days 1 to 14 [fail on both Minsk agreements](../validation.md#truces-in-donbas)**,
because open war was still winding down. We moved the baseline after seeing this, so Minsk is no blind test of it.

A recorded prediction is never edited or replaced. The command gives the verdict of each, and the table of the latest
that the data can test. `--prediction` selects one by its model version or file.

{table}
"""


def page(prediction: Prediction, earlier: Sequence[Prediction] = ()) -> str:
    """Return the Markdown page that states a prediction and lists the `earlier` ones."""
    baseline = baseline_of(prediction)
    looks = baseline.looks
    monitors, plan = (case_of(prediction, each, GOOD_FAITH, looks[-1], SIZES[-1]) for each in FRAMEWORKS)
    tables = []
    for look in reversed(looks):
        tables += [f"### Days {baseline.last + 1} to {look}", _ranges_table(prediction, look)]
    definitions = [text.format(baseline=baseline).split(": ") for text in MEASURES.values()]
    words = {
        "answer": textwrap.fill(_headline(monitors, plan, baseline), WIDTH, break_on_hyphens=False),
        "chance": textwrap.fill(_miss_rates(monitors, plan), WIDTH, break_on_hyphens=False),
        "date": _date(prediction),
        "rules": prediction["rules"][:16],
        "measures": text_table(["measure", "definition"], "l", definitions).text("pipe"),
        "tables": "\n\n".join(tables),
        "baseline": str(baseline),
        "following": baseline.last + 1,
        "sizes": listed([str(size) for size in SIZES]),
    }
    return PAGE.format(**prediction | words, findings=FINDINGS) + (
        _earlier_section(earlier) if earlier else ""
    )


def _ranges_table(prediction: Prediction, look: int) -> str:
    """Return the ranges for one evaluation day, without the cases of bad faith that have none."""
    every = zip(HEADS, (case_of(prediction, *each, look, SIZES[-1]) for each in CASES), strict=True)
    columns = {head: case for head, case in every if case["ranges"] or case["intent"] == GOOD_FAITH}
    cases = columns.values()
    rows = [[label, *(_range(name, case, True) for case in cases)] for name, label in LABELS.items()]
    rows.append(["simulated cease-fires in force", *(f"{case['lasted']:,}" for case in cases)])
    return text_table(["measure", *columns], "l", rows).text("pipe")


def _earlier_section(predictions: Sequence[Prediction]) -> str:
    rows = [
        [
            "[model version {semantics}](prediction-{semantics}.md)".format_map(each),
            _date(each),
            str(baseline_of(each)),
            f"`{each['digest'][:16]}`",
        ]
        for each in predictions
    ]
    heads = ["original text", "date", "baseline", "digest begins with"]
    return EARLIER.format(table=text_table(heads, "l", rows).text("pipe"))


def _headline(monitors: Mapping[str, Any], plan: Mapping[str, Any], baseline: Baseline) -> str:
    if "level" not in monitors["ranges"] or "level" not in plan["ranges"]:
        return "Too few cease-fires were simulated to give a range."
    (low, median, high), with_plan = monitors["ranges"]["level"], plan["ranges"]["level"]
    return (
        f"With monitoring only, the model predicts {median:.1f} times as many violations per day in days "
        f"{baseline.last + 1} to {plan['look']} as in {baseline} (95% range {low:.1f} to {high:.1f}). Under the plan, "
        f"an agreed multi-tier response to violations, it predicts {with_plan[1]:.1f} times as many "
        f"({with_plan[0]:.1f} to {with_plan[2]:.1f}). This assumes that Russia does not sign merely to gain a pause."
    )


def _miss_rates(monitors: Mapping[str, Any], plan: Mapping[str, Any]) -> str:
    """Return a paragraph on how often simulated cease-fires miss their own and the other framework's ranges."""
    text = "A measure outside its range is a *miss*."
    own, other, reverse = monitors["own_outside"], monitors["other_outside"], plan["other_outside"]
    if own is None or other is None:
        return text
    text += (
        f" One narrow miss is weak evidence: by day {plan['look']}, {own:.0%} of the model's own cease-fires with "
        f"monitoring only have at least one, as do {plan['own_outside']:.0%} of those under the plan. If each is "
        f"compared with the other framework's ranges instead, the shares are {reverse:.0%} and {other:.0%}."
    )
    if max(other, reverse) < 0.5:
        text += " One cease-fire can therefore test the model, but says little about whether the plan works."
    return text


def report(trials: Sequence[Trial], notes: list[str]) -> str:
    """Return the comparison with the last prediction that the data can test, and the verdicts of the others."""
    *_, (shown, observed) = ((each, observed) for each, observed in trials if observed)
    paragraphs = [comparison(shown, observed, notes)]
    paragraphs += [_other_verdict(trial) for trial in trials if trial.prediction is not shown]
    return "\n\n".join(paragraphs)


def _other_verdict(trial: Trial) -> str:
    prediction, observed = trial
    baseline = baseline_of(prediction)
    heading = f"Prediction of {_citation(prediction)}, relative to {baseline}:"
    if observed:
        return "\n".join([heading, *_verdict(prediction, observed)])
    needed = f"at least {baseline.looks[0]} days, and at least {SIZES[0]} violations in {baseline}"
    return f"{heading}\nThe data cannot test it. It needs {needed}."


def comparison(prediction: Prediction, observed: Observed, notes: list[str]) -> str:
    """Return a text that compares a real cease-fire with a prediction; `notes` say how the event data were read."""
    cases, baseline = _cases(prediction, observed), baseline_of(prediction)
    last_look = baseline.looks[-1]

    def marked_range(name: str, case: Mapping[str, Any]) -> str:
        text = _range(name, case, False)
        missed = observed.misses(case) or ()
        return f"{text} MISS" if name in missed else text

    rows = [
        [label, _value(name, observed.measures[name]), *(marked_range(name, case) for case in cases)]
        for name, label in LABELS.items()
    ]
    heads = ["measure", "observed", *(head.replace(", ", ",\n") for head in HEADS)]
    lines = _verdict(prediction, observed)
    if observed.look < observed.days < last_look:
        lines.append(
            f"Days {observed.look + 1} to {observed.days} were not compared: the next ranges are for day {last_look}."
        )
    lines += [
        "",
        text_table(heads, "l", rows).text(),
        "",
        f"Days {baseline.last + 1} to {observed.look} are compared with {baseline}. The ranges cover 95% of "
        f"simulated cease-fires, for a source that records {observed.size} violations in {baseline}.",
    ]
    if (own := cases[0]["own_outside"]) is not None:
        lines.append(f"By chance alone, {own:.0%} of the model's own cease-fires miss at least one range.")
    lines.append(f"Prediction of {_citation(prediction)}.")
    if notes:
        lines.append(f"Data: {'; '.join(notes)}.")
    return "\n".join(lines)


def _cases(prediction: Prediction, observed: Observed) -> list[dict[str, Any]]:
    return [case_of(prediction, *each, observed.look, observed.size) for each in CASES]


def _verdict(prediction: Prediction, observed: Observed) -> list[str]:
    """Return sentences that say which predicted cases a cease-fire matches, and whether it predates the prediction."""
    cases = zip(HEADS, _cases(prediction, observed), strict=True)
    if matching := [f'"{head}"' for head, case in cases if observed.misses(case) == []]:
        result = f"lies within the ranges predicted for {listed(matching)}"
    else:
        result = "matches none of the predicted cases for which there are ranges"
    lines = [f"Up to day {observed.look} this cease-fire {result}."]
    if observed.start <= date.fromisoformat(prediction["date"]):
        lines.append(f"It had already begun on {_date(prediction)}, so this is not a blind test.")
    return lines


def _date(prediction: Prediction) -> str:
    return date_text(date.fromisoformat(prediction["date"]))


def _citation(prediction: Prediction) -> str:
    return (
        f"{_date(prediction)} (model version {prediction['semantics']}, digest {prediction['digest'][:16]})"
    )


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
