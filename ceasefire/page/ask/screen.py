"""Word the precomputed estimates of the screen *Ask*, so that the browser only has to show them."""

from __future__ import annotations

import json
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

from analysis.estimation.reported import Estimate
from analysis.estimation.verdicts import SMALL_RISK, SMALL_SHARE
from analysis.wording import phrases
from analysis.wording.lead_states import lead_notes
from analysis.wording.notes import in_brief
from analysis.wording.phrases import capital, trend
from analysis.wording.rests_on import rests_on
from analysis.wording.rounding import change_digits
from ceasefire.page.article.explainer import survival_text
from ceasefire.page.article.first_section import ARM_LABELS
from ceasefire.page.article.texts import (
    DECIMAL_BELOW,
    MEANING,
    minsk_note,
    rate_clause,
    risk,
    stored_difference,
)
from ceasefire.page.ask.controls import (
    FURTHER_QUESTIONS,
    KEYS,
    PRESETS,
    combinations,
    earlier_defaults,
    overrides,
)
from environment.frameworks.framework import load
from environment.frameworks.names import PLAN
from environment.support.formatting import between, fixed, format_points
from experiments.settings.plain_names import PLAIN_LEVELS

ESTIMATES = Path(__file__).with_name("estimates.json")
DIGITS = {"attacks": 1, "lesser": 0}
"""The decimals of each yearly rate."""
RARE = 0.5
"""The yearly rate below which a change needs three decimals to show whether it is small."""
RATE_NAMES = {"attacks": "major attacks", "lesser": "lesser violations"}
MINSK_LIMIT = "Both Minsk agreements lie outside the model's range."
DOWNLOADED = {
    **{arm: (arm, "survival") for arm in ARM_LABELS},
    "war": ("plan", "war_risk"),
    **{f"attacks_{arm}": (arm, "major_attacks") for arm in ARM_LABELS},
    **{f"lesser_{arm}": (arm, "lesser") for arm in ARM_LABELS},
}
"""The case and the quantity of each row of the data file, by its stored column."""

type Numbers = Mapping[str, Sequence[Any]]
"""The result of `page.ask.estimates.estimates_of`."""


def screen_data(answers: Mapping[str, Any]) -> dict[str, Any]:
    """Return what *Ask* shows, given the stored `answers` to `page.article.answers.questions`.

    Returns
    -------
    dict
        The ``rows`` of the ``fields`` by the key of a preset or a combination, and what describes all of them.
    """
    stored = json.loads(ESTIMATES.read_text("utf-8"))
    estimates, runs = stored["estimates"], stored["key"]["runs"]
    asked = {key: answer["asked"] for key, answer in answers.items()} | FURTHER_QUESTIONS | combinations()
    rows = {key: {"asked": asked[key], **wording(estimates[key], estimates["plan"])} for key in asked}
    return {
        "runs": runs,
        "levels": PLAIN_LEVELS,
        "overrides": overrides(),
        "earlier": earlier_defaults(),
        "presets": {
            key: preset._asdict() | {"meaning": _meaning(key, asked[key], answers.get(key, {}))}
            for key, preset in PRESETS.items()
        },
        "downloaded": [*DOWNLOADED.values()],
        "fields": [*rows["plan"]],
        "rows": {key: [*row.values()] for key, row in rows.items()},
    }


def _meaning(key: str, asked: Mapping[str, Any], answer: Mapping[str, Any]) -> str:
    """Return what a preset assumes, and the limits that apply to it."""
    history = [minsk_note(answer["lasting"]), MINSK_LIMIT] if "lasting" in answer else []
    settings = asked.get("settings", ())
    single_settings = [name for name in settings if name not in KEYS["partners"]]  # not those of all partners
    on_leads = lead_notes(single_settings, [load(asked.get("framework", PLAN))])
    return " ".join([MEANING.get(key, ""), *history, *in_brief([*on_leads, *rests_on(single_settings)])])


def wording(numbers: Numbers, default: Numbers) -> dict[str, Any]:
    """Return the texts for one question, the filled ``squares`` of each case, and the ``data`` to download."""
    rates = {f"{name}_{arm}": digits for name, digits in DIGITS.items() for arm in ARM_LABELS}
    return {
        **{arm: survival_text(numbers[arm]) for arm in ARM_LABELS},
        **{column: _rate(numbers[column], digits) for column, digits in rates.items()},
        "squares": [int(format_points(numbers[arm][0])) for arm in ARM_LABELS],
        "data": [numbers[column] for column in DOWNLOADED],
        "war": risk(numbers["war"]),
        "withheld": numbers["plan"][1] is None,
        "effect": _effect(numbers),
        "change": "" if numbers == default else _change(numbers, default),
    }


def _rate(estimate: Sequence[Any], digits: int) -> str:
    """Format a yearly rate with its 90% interval on a second line. Small rates get two decimals."""
    digits = 2 if estimate[0] < 1 else digits
    value = fixed(estimate[0], 2 if estimate[0] < 10 else digits)
    low, high = (None if each is None else fixed(each, digits) for each in estimate[1:])
    return value if low == high else f"{value}\n({low} to {high})"


def _monte_carlo(difference: Estimate, digits: int) -> str:
    """Return the Monte Carlo interval of a difference of shares in square brackets; empty if there is none."""
    ends = between(difference.low, difference.high, change_digits(difference, digits), style=format_points)
    return f" {ends}" if difference.low < difference.high else ""


def _size(change: Estimate, digits: int) -> str:
    """Return a change in a share with its Monte Carlo interval: "+12.8 points [11.5, 14.1]"."""
    return f"{format_points(change.value, digits, signed=True)} points{_monte_carlo(change, digits)}"


def _violations(numbers: Numbers, kind: str, before: Numbers, arm: str) -> str:
    """Return a line on each stored difference of a `kind`, relative to the rates of an `arm` in `before`.

    The interval is that of the difference. One for the ratio would need a covariance that is not stored.
    """
    lines = []
    for name, noun in RATE_NAMES.items():
        change = stored_difference(numbers[f"{name}_{kind}"])
        level = before[f"{name}_{arm}"][0]
        least = 3 if level < RARE else DIGITS[name] + 1
        digits = change_digits(change.times(0.01), least)  # it expects a share
        interval = f" {between(change.low, change.high, digits)}" if change.low < change.high else ""
        clause = rate_clause(noun, change, level)
        lines.append(f"{capital(clause)}: {fixed(change.value, digits, signed=True)} a year{interval}.")
    return "\n".join(lines)


def _effect(numbers: Numbers) -> str:
    """Return the sentences on how survival and violations differ from those with Ukraine alone."""
    survival = stored_difference(numbers["survival_effect"])
    clause = capital(trend("survival", survival, SMALL_SHARE))
    size = _size(survival, change_digits(survival, 1))
    digits = int(abs(survival.value) < DECIMAL_BELOW)
    low, high = (None if end is None else format_points(end, digits) for end in numbers["added"][1:])
    over_sets = "" if low == high else f" The 90% interval over parameter sets is {low} to {high}."
    return f"{clause}: {size}.{over_sets}\n{_violations(numbers, 'effect', numbers, 'acts')}"


def _change(numbers: Numbers, default: Numbers) -> str:
    """Return the sentences on how survival, violations and the risk of direct war differ from the default's."""
    survival, war = (stored_difference(numbers[key]) for key in ("survival_change", "war_change"))
    survival_clause = phrases.change("survival", default["plan"][0], numbers["plan"][0], survival)
    war_clause = phrases.change(
        "the yearly risk of direct war", default["war"][0], numbers["war"][0], war, digits=1, small=SMALL_RISK
    )
    violations = _violations(numbers, "change", default, "plan")
    return f"{capital(survival_clause)}.\n{violations}\n{capital(war_clause)}."
