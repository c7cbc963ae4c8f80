"""Select the numbers that ``findings.html.j2`` quotes from the committed estimates of the findings."""

from __future__ import annotations

import csv
from pathlib import Path
from typing import Any

from analysis.estimation.quantity_names import KEYS
from analysis.estimation.reported import ROW_COLUMNS, Estimate
from analysis.estimation.verdicts import SMALL_SHARE
from analysis.wording.phrases import trend
from ceasefire.page.article.texts import rate_clause
from environment.frameworks.names import PLAN, UKRAINE_ACTS

ALONE = "Ukraine alone"
SURVIVAL = KEYS["one_year_survival"]
VIOLATIONS = {
    "attacks": "major attacks",
    "lesser": "lesser violations",
    "incursions": "local incursions",
    "strikes": "deep strikes",
    "shelling": "fire and shelling",
}
TOTALS = {"attacks": "Major attacks", "lesser": "All lesser violations"}
"""The labels of the table's main rows. The other `VIOLATIONS` are parts of the second."""
MONITORING_CASES = ("US high-tech monitoring", "no monitors")
PARTS = {
    "The whole plan": ("on time", "as assumed"),
    "Only the timely response": ("on time", "almost none"),
    "Only help in an open war": ("after 20 days", "as assumed"),
}
"""The response to breaches and the help in an open war, as the study ``parts`` names them."""
GUARANTEES = {
    "ukraine-alone": ALONE,
    "snapback": "Snapback: sanctions and arms",
    "plan": "The plan",
    "collective-defence": "Collective defence",
}
VARIED_TALKS = ("none-final", "all-final", "bad-faith", "bare")
"""The cases of the study ``guarantees`` that change one assumption about the talks with a firm Russia."""


class CommittedTable:
    """A study's file in ``docs/findings``, read without the libraries that load after the first page is served."""

    def __init__(self, path: Path) -> None:
        with path.open(encoding="utf-8", newline="") as file:
            self.rows = [*csv.DictReader(file)]

    def levels(self, factor: str) -> list[str]:
        """Return the values of a numeric factor in ascending order, as the file spells them."""
        return sorted({row[factor] for row in self.rows}, key=float)

    def estimate(self, key: str, *, is_versus: bool = False, **columns: str) -> Estimate:
        """Return the estimate whose row has some `columns`; with `is_versus`, its change from the reference case."""
        wanted = {"incentive": "calibrated", "quantity_key": key, "under": "", "baseline": ""} | columns
        [row] = (
            each
            for each in self.rows
            if wanted.items() <= each.items() and bool(each["minus_point"]) == is_versus
        )
        return _estimate(row)

    def answer(self, question: str, part: str = "") -> Estimate:
        """Return the estimate that a file of answers has for a question, or for one part of it."""
        [row] = (each for each in self.rows if (each["question"], each["part"]) == (question, part))
        return _estimate(row)


def _estimate(row: dict[str, str]) -> Estimate:
    return Estimate.from_row({column: float(row[column]) for column in ROW_COLUMNS if row[column]})


def findings(folder: Path) -> dict[str, Any]:
    """Return the estimates of each finding, by the name of its subject."""
    violations, parts, help_in_war, monitoring, arming, treaty = (
        CommittedTable(folder / f"{name}.csv")
        for name in ("violations", "parts", "help-in-war", "monitoring", "arming", "treaty")
    )
    return {
        "varied": _varied(folder),
        "violations": {key: _violation(violations, key) for key in VIOLATIONS},
        "parts": {
            label: parts.estimate(
                SURVIVAL, baseline=ALONE, response_to_breaches=response, help_in_an_open_war=aid
            )
            for label, (response, aid) in PARTS.items()
        },
        "slow": [
            help_in_war.estimate(SURVIVAL, baseline=ALONE, case="slow", help=aid)
            for aid in ("with", "without")
        ],
        "committed": [
            help_in_war.estimate(SURVIVAL, is_versus=True, case="committed", help=aid)
            for aid in ("with", "without")
        ],
        "monitoring": [
            monitoring.estimate("intensity-change", is_versus=True, arrangement=name, assumptions="defaults")
            for name in MONITORING_CASES
        ],
        "monitored_survival": [_monitored_survival(monitoring, name) for name in MONITORING_CASES],
        "arming": _arming(arming),
        "line_in_place": {key: treaty.estimate(key, case="line-in-place") for key in (SURVIVAL, "war")},
        "talks": _talks(CommittedTable(folder / "guarantees-answers.csv")),
    }


def _talks(table: CommittedTable) -> dict[str, Any]:
    """Return how often a peace is signed and lasts under each guarantee, and the plan's figures in other cases."""

    def share(case: str, quantity: str, guarantee: str = "plan") -> Estimate:
        return table.answer(f"guarantees.{case}", f"{quantity}.{guarantee}")

    quantities = {"signed": "agreed", "lasting": "lasting_agreement", "ceded": "cedes_donetsk"}
    return {
        "firm": {
            label: {name: share("firm", quantity, guarantee) for name, quantity in quantities.items()}
            for guarantee, label in GUARANTEES.items()
        },
        "flexible": {
            quantity: share("flexible", quantity) for quantity in ("lasting_agreement", "leaves_donetsk")
        },
        "varied": sorted(share(case, "lasting_agreement").value for case in VARIED_TALKS),
    }


def _varied(folder: Path) -> dict[str, Estimate]:
    """Return the partners' contribution, the risk of war and the change in attacks with all assumptions varied."""
    over_sets = {
        row["quantity"]: _estimate_over_sets(row)
        for row in CommittedTable(folder / "all-assumptions.csv").rows
        if row["quantity"] in ("contribution", "war")
    }
    answers = CommittedTable(folder / "all-assumptions-answers.csv")
    return over_sets | {"attacks": answers.answer("all-assumptions.attacks-change")}


def _estimate_over_sets(row: dict[str, str]) -> Estimate:
    ends = {column: float(row[column]) for column in ("low", "high", "p05", "p95")}
    return Estimate.from_row({"estimate": float(row["mean"]), **ends})


def _violation(table: CommittedTable, key: str) -> dict[str, Any]:
    alone, added = (
        table.estimate(key, case="defaults", under=ALONE),
        table.estimate(key, case="defaults", baseline=ALONE),
    )
    return {
        "label": TOTALS.get(key, VIOLATIONS[key]),
        "alone": alone,
        "plan": table.estimate(key, case="defaults"),
        "added": added,
        "clause": rate_clause(VIOLATIONS[key], added, alone.value),
    }


def _monitored_survival(table: CommittedTable, arrangement: str) -> dict[str, Any]:
    """Return the change in survival if an arrangement replaces the plan's commission, and the verdict on it."""
    change = table.estimate(SURVIVAL, is_versus=True, arrangement=arrangement, assumptions="defaults")
    return {"change": change, "clause": trend("survival", change, SMALL_SHARE)}


def _arming(table: CommittedTable) -> dict[str, Any]:
    """Return the simulated values of ``war_denial`` around the break-even value, and survival at the higher one."""
    shares = table.levels("war_denial")
    alone, plan = (
        [table.estimate(SURVIVAL, framework=name, war_denial=share) for share in shares]
        for name in (UKRAINE_ACTS, PLAN)
    )
    first = next(k for k, each in enumerate(alone) if each.value >= plan[0].value)
    return {
        "below": float(shares[first - 1]),
        "above": float(shares[first]),
        "alone": alone[first],
        "plan": plan[first],
    }
