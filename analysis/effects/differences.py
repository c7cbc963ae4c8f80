"""Differences between two design points in holding, attacks and direct war, with interval and likely range."""

from __future__ import annotations

import json
from collections.abc import Mapping
from dataclasses import replace
from itertools import combinations, pairwise
from pathlib import Path
from typing import TYPE_CHECKING, Any

import pandas as pd

from analysis.documents.tables import cell
from analysis.effects.deterrence import arms_by_point
from analysis.estimates import NOTHING
from analysis.guesses import LEVELS, ArmDraws, Gain
from analysis.quantities import QUANTITIES, Arm, estimate_change
from experiments.design import FULL
from experiments.folder import LIKELY

if TYPE_CHECKING:
    from experiments.study import Study

MOST_POINTS = 12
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
    for point, other in pairwise(arms) if len(arms) > MOST_POINTS else combinations(arms, 2):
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
    """One row a design point and a key of `analysis.guesses.Gain.guesses`: best guess, likely range, and draws."""
    rows = [
        (point, key, draws.best(key), *draws.range(key), len(draws))
        for point, draws in ((point, gain.draws()) for point, gain in sorted(gains.items()))
        for key in draws.values
    ]
    return pd.DataFrame(rows, columns=["point", "quantity", "best", "likely_low", "likely_high", "draws"])
