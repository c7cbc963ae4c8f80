"""Define the annexes of ``ceasefire brief --full``: long-term results, the value of each clause, and variants.

Each annex is a separate study, so it is stored, resumed and traced like the briefing itself.
"""

from __future__ import annotations

import math
import re
from collections.abc import Mapping
from typing import Any

from analysis.answers.caveats import study_warnings
from analysis.estimation.quantities import ONE_YEAR_SURVIVAL
from analysis.estimation.verdicts import SMALL_RISK, is_change
from analysis.wording import phrases
from analysis.wording.limits import COALITION_AS_MEASURE
from ceasefire.documents.briefing.answers import (
    BLANK,
    WORDS,
    NumberTable,
    effect_on_holding,
)
from ceasefire.documents.briefing.cases import AGREED, CASE, VARIATIONS, Cases, measures_of, study_of
from ceasefire.documents.briefing.measurements import CHANGE, SHARE, Selection
from ceasefire.documents.briefing.shapley_values import coalitions
from environment.forces import LAND_FORCE
from environment.frameworks import framework as frameworks
from environment.frameworks.framework import Framework
from environment.frameworks.measures import load_measures
from environment.frameworks.names import PLAN
from environment.parameters import schema
from experiments.designs.study import Study
from experiments.settings.scenario import load_framework, partner_tiers
from experiments.versioning.earlier_versions import selected_version

YEARS = (1, 5, 15, 50)
TROOPS = (10_000, 20_000, 30_000, 40_000, 50_000)
FIELDS = ("denial", "punishment", "cost", "war_weight")
"""The parameters of a response measure that are set to 0 to remove it."""
NO_DEADLINE = 720.0
"""A deadline in hours that is long enough to represent having no deadline."""
ANNEX_INCENTIVES = ("marginally", "strongly")
"""The levels of Russia's incentive to attack that the annexes show: calibrated and high."""
THOUSANDS = re.compile(r"(?<=\d) (?=\d{3}\b)")


def _term(framework: Framework) -> Cases:
    """Return the cases that follow a guarantee for up to 50 years, under each set of long-run assumptions."""

    def lasting(years: int) -> dict[str, Any]:
        return {"scenario.days": 365.0 * years, "guarantee_years": years}

    assumptions = VARIATIONS["term"].items()
    return {AGREED: lasting(YEARS[0])} | {
        f"{years} years: {name}": lasting(years) | settings
        for name, settings in assumptions
        for years in YEARS[1:]
    }


def _parts(framework: Framework) -> Cases:
    """Return the cases that remove each of a framework's tiers, measures, deadlines and clauses in turn."""
    cases: Cases = {AGREED: {}}
    for number in range(1, len(framework.tiers) + 1):
        cases[f"without tier {number}"] = {f"reliability.tier_{number}": 0.0}
    for name in measures_of(framework):
        without = {f"measures.{name}.{field}": 0.0 for field in FIELDS}
        cases[f"without {load_measures()[name].words}"] = without
    called = partner_tiers(framework)
    deadlines = {f"framework.tier_{number}.deadline_hours": NO_DEADLINE for number in called}
    last = f"framework.tier_{called[-1]}.deadline_hours"
    cases[f"tier {called[-1]} without a deadline"] = {last: NO_DEADLINE}
    if len(called) > 1:
        cases["without deadlines"] = deadlines
    for number in called:
        if framework.tiers[number - 1].preparation.value == "pre-agreed":
            later = {f"framework.tier_{number}.preparation": "ad-hoc"}
            cases[f"tier {number} agreed only after the breach"] = later
    return cases | _other_clauses(framework, "parts")


def _variants(framework: Framework) -> Cases:
    """Return the cases for publicly debated variants, including other sizes of any land force."""
    cases: Cases = {AGREED: {}}
    if framework == frameworks.load(PLAN):
        cases |= VARIATIONS["plan"]
    cases |= _other_clauses(framework, "variants")
    if LAND_FORCE in measures_of(framework):
        cases |= {f"{troops // 1000} 000 troops on land": {"troops": troops} for troops in TROOPS}
    return cases


def _other_clauses(framework: Framework, table: str) -> Cases:
    """Return the cases in a table of cases.toml that would actually change a clause of this framework."""
    cases = {}
    for name, settings in VARIATIONS[table].items():
        ((key, value),) = settings.items()
        _, part, clause = key.split(".")
        if getattr(getattr(framework, part), clause).value != value:
            cases[name] = settings
    return cases


ANNEXES = {
    "term": (_term, 0.3),
    "parts": (_parts, 1.0),
    "variants": (_variants, 1.0),
    "shares": (lambda framework: coalitions(measures_of(framework), FIELDS), 0.45),
}
"""For each annex, the function that builds its cases and its number of runs as a fraction of the briefing's."""


def annex_studies(
    framework: str, settings: Mapping[str, Any], runs: int, seed: int, fixed_parameters: bool = False
) -> dict[str, Study]:
    """Return the studies of the annexes by key; none for a framework that calls no partner."""
    loaded = load_framework(framework, selected_version(settings, "--set"))
    if not partner_tiers(loaded):
        return {}
    return {
        key: study_of(
            key,
            f"{loaded.title}: {WORDS['annex'][key]['title']}",
            framework,
            cases(loaded),
            settings,
            max(20, round(share * runs)),
            seed,
            ("strongly",),
            fixed_parameters,
        )
        for key, (cases, share) in ANNEXES.items()
    }


def annex_table(key: str, measured: Selection) -> NumberTable:
    """Return the table of one annex, with its introductory text from answers.toml."""
    words, study = WORDS["annex"][key], measured.study
    columns: Mapping[str, str] = words["columns"]
    shown = [
        violator for violator in ANNEX_INCENTIVES if violator in measured.violators
    ] or measured.violators
    heads = [
        words["first"],
        *(f"{name}, {measured.incentive(kind)}" for kind in shown for name in columns.values()),
    ]
    if key == "shares":
        measures = dict.fromkeys(case for quantity, _, case in measured.rows if quantity.startswith(SHARE))
        names = {measure: load_measures()[measure].words for measure in measures}
    else:
        names = {case: THOUSANDS.sub(",", case) for case in study.named[CASE]}
    if key == "term":
        del names[AGREED]  # the briefing itself gives the first year, from more runs

    def cell(quantity: str, violator: str, case: str) -> str:
        changed = key in ("parts", "variants") and case != AGREED
        quantity = f"{CHANGE}-{quantity}" if changed else quantity
        known = not math.isnan(measured.get(quantity, violator, case).low)
        return measured.mark(quantity, violator, case, "+" if changed else "=") if known else "-"

    rows = [
        [name, *(cell(quantity, violator, case) for violator in shown for quantity in columns)]
        for case, name in names.items()
    ]
    settings = study.settings_at({CASE: AGREED})[1]
    texts = [
        BLANK.sub(lambda blank: f"{settings.get(blank[1], schema()[blank[1]].value):g}", text)
        for text in words["texts"]
    ]
    if key in ("parts", "variants"):
        texts.insert(0, largest_effects(measured, shown[0], names))
    if key == "variants" and COALITION_AS_MEASURE in study_warnings(study):
        texts.append(COALITION_AS_MEASURE.brief)
    runs = f"Each row is based on {study.runs:,} runs for each incentive."
    dash = (
        " A dash means that the runs are too few for an interval." if any("-" in row for row in rows) else ""
    )
    return NumberTable(key, words["title"], [*texts, runs + dash], heads, rows)


def largest_effects(measured: Selection, violator: str, names: Mapping[str, str]) -> str:
    """Return sentences on the largest clear effect on survival, and on the largest clear fall in the risk of war."""
    survival, war = (
        {case: measured.change(quantity, violator, case) for case in names if case != AGREED}
        for quantity in (ONE_YEAR_SURVIVAL, "war")
    )
    clear = [case for case, each in survival.items() if is_change(each)]
    lower = [case for case, each in war.items() if is_change(each, SMALL_RISK) and each.value < 0]
    incentive = measured.incentive(violator)
    no_effect = phrases.none_of(survival.values(), "change", "affects one-year survival")
    first = f"With the {incentive}, {no_effect}."
    if clear:
        most = max(clear, key=lambda case: abs(survival[case].value))
        effect = effect_on_holding(measured, violator, most)
        first = (
            f"With the {incentive}, the largest clear effect is that of the case “{names[most]}”: {effect}."
        )
    no_fall = phrases.none_of(war.values(), "change", "lowers the risk of direct war", SMALL_RISK)
    second = f"{phrases.capital(no_fall)}."
    if lower:
        least = min(lower, key=lambda case: war[case].value)
        by, effect = (
            measured.mark(f"{CHANGE}-war", violator, least),
            effect_on_holding(measured, violator, least),
        )
        second = f"The largest clear fall in the risk of direct war is {by}, in the case “{names[least]}”; {effect}."
    return f"{first} {second}"
