"""Word the precomputed estimates of the screen *Ask*, so that the browser only has to show them."""

from __future__ import annotations

import json
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

from analysis.estimation.reported import Estimate
from analysis.wording import phrases
from environment.support.formatting import format_points, told_apart
from experiments.settings.plain_names import PLAIN_LEVELS
from page.article.explainer import survival_text
from page.article.first_section import ARM_LABELS
from page.article.texts import paired_change, risk
from page.ask.controls import combinations

ESTIMATES = Path(__file__).with_name("estimates.json")

type Numbers = Mapping[str, Sequence[Any]]
"""The result of `page.ask.estimates.estimates_of`."""


def screen_data(presets: Mapping[str, Any]) -> dict[str, Any]:
    """Return what *Ask* shows for each combination of its controls and for each of the `presets`.

    Returns
    -------
    dict
        The number of ``runs``, the plain ``levels`` of the incentive, and by key the ``rows`` of the ``fields``.
    """
    stored = json.loads(ESTIMATES.read_text("utf-8"))
    estimates, runs = stored["estimates"], stored["key"]["runs"]
    asked = {key: preset["asked"] for key, preset in presets.items()} | combinations()
    rows = {key: {"asked": asked[key], **wording(estimates[key], estimates["plan"], runs)} for key in asked}
    return {
        "runs": runs,
        "levels": PLAIN_LEVELS,
        "fields": [*rows["plan"]],
        "rows": {key: [*row.values()] for key, row in rows.items()},
    }


def wording(numbers: Numbers, default: Numbers, runs: int) -> dict[str, Any]:
    """Return the texts for one question, the filled ``squares`` of each case, and the ``data`` to download."""
    added, low, high = (None if each is None else format_points(each) for each in numbers["added"])
    return {
        **{arm: survival_text(numbers[arm]) for arm in ARM_LABELS},
        "squares": [int(format_points(numbers[arm][0])) for arm in ARM_LABELS],
        "data": [numbers[key] for key in (*ARM_LABELS, "war")],
        "war": risk(numbers["war"]),
        "added": added if low == high else f"{added} ({low} to {high})",
        "change": "" if numbers == default else _change(numbers, default, runs),
    }


def _change(numbers: Numbers, default: Numbers, runs: int) -> str:
    """Return the sentences on how survival and the risk of direct war differ from those with the defaults."""
    survival, war = (
        Estimate.from_row({"estimate": value, "low": low, "high": high, "runs": runs})
        for value, low, high in (numbers["survival_change"], numbers["war_change"])
    )
    lasting = phrases.change("Survival", default["plan"][0], numbers["plan"][0], survival)
    if survival.is_substantial:
        lasting = f"{lasting}, a change of {paired_change(survival, 1)}"
    if not war.monte_carlo.is_clear:
        return f"{lasting}. The risk of direct war shows {phrases.NO_CLEAR_DIFFERENCE}."
    before, after = told_apart(default["war"][0], numbers["war"][0], 1)
    return f"{lasting}. The risk of direct war {phrases.direction(war)} from {before} to {after} a year."
