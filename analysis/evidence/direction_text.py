"""The full text report of the directional tests."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

import numpy as np
import pandas as pd

from analysis.evidence.signs import (
    ABSENT,
    DIVIDED,
    INTERIM_SHARE,
    LEVEL,
    NOTHING,
    OUTCOMES,
    RETEST_MULTIPLE,
    RIGHT,
    TESTED_INCENTIVES,
    UNCLEAR,
    WRONG,
)
from analysis.formats.tables import text_table
from environment.support.formatting import estimated
from experiments.settings.plain_names import CALIBRATED


def signs_text(table: pd.DataFrame, pairs: int, seed: int, file: str | None = None) -> str:
    """Format the results of the directional tests, one row per prediction; `file` names the user's predictions."""
    body, disputes = [], []
    for name, rows in table.groupby("name", sort=False):
        first = rows.iloc[0]
        cells = dict(zip(rows["violator"], map(_sign_cell, rows.to_dict("records")), strict=True))
        if "" in cells:  # one result covers both columns at fixed parameters
            same = "(the prediction sets the incentive)" if first["verdict"] != ABSENT else ABSENT
            cells |= dict(zip(TESTED_INCENTIVES, (cells[""], same), strict=True))
        outcome = OUTCOMES[first["outcome"]][0]
        kinds = [cells.get(violator, "") for violator in (*TESTED_INCENTIVES, CALIBRATED)]
        expected = first["expected"]
        if first.get("disputed"):
            expected += " (disputed)"
            disputes.append(f"{name} is disputed: {first['disputed']}")
        body.append([name, first["framework"], outcome, expected, *kinds])
    heads = [
        "prediction",
        "framework",
        "outcome",
        "expected",
        "medium incentive",
        "high incentive",
        "calibrated",
    ]
    counts = table["verdict"].value_counts()
    verdicts = (f"{counts.get(word, 0)} {word}" for word in (RIGHT, UNCLEAR, NOTHING, DIVIDED, ABSENT, WRONG))
    lines = [
        "Does each setting move the model in the direction that theory expects? Mean paired difference [95% interval].",
        "",
        text_table(heads, "l", body).text(widths=[None, None, 24, None, None, None, None]),
        "",
        f"{', '.join(verdicts)}.",
        *disputes,
        f"Up to {pairs} paired runs, seed {seed}. An apparent failure is retested on up to "
        f"{RETEST_MULTIPLE * pairs:,} new pairs and is confirmed at p < {LEVEL:g} after Holm's correction.",
        *_stopped_early(table, pairs),
        f'"{NOTHING.capitalize()}" means that fewer than ten pairs are informative, because the outcome is rare.',
        f"Settings, reasons and sources: {file or 'analysis/evidence/signs.toml'}, or --format json.",
    ]
    return "\n".join(lines)


def _stopped_early(table: pd.DataFrame, pairs: int) -> Iterator[str]:
    """Yield a note on how many tests stopped at an interim analysis, if any did."""
    most = np.where(table["verdict"] == WRONG, RETEST_MULTIPLE * pairs, pairs)
    if early := int(((table["pairs"] > 0) & (table["pairs"] < most)).sum()):
        yield (
            f"{early} of {len(table)} tests stopped early, at p < {INTERIM_SHARE * LEVEL / 2:g} in the first stage. "
            "Verdicts are corrected for early stopping. Differences and intervals are not, and may overstate an effect."
        )


def _sign_cell(row: Mapping[Any, Any]) -> str:
    if row["verdict"] == ABSENT:
        return ABSENT
    digits = 2 if abs(row["difference"]) < 100 else 0
    return f"{estimated(row['difference'], row['low'], row['high'], digits)} {row['verdict']}"
