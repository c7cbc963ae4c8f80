"""Describe every setting and quantity for the web app's forms."""

from __future__ import annotations

import math
from dataclasses import replace
from typing import Any

from analysis.estimation.quantities import KEYS_BY_TOPIC, ONE_YEAR_SURVIVAL, SURVIVAL_TO_HORIZON
from analysis.estimation.quantity_names import name_of, released_name
from analysis.estimation.vocabulary import Measure
from analysis.wording.labels import framework_title
from analysis.wording.phrases import capital
from analysis.wording.setting_words import setting_label, value_words
from ceasefire.page.ask.labels import with_labels
from ceasefire.page.ask.talks_controls import SEARCHED
from ceasefire.page.request import MOST_DAYS
from environment.data import tables
from environment.frameworks import framework as frameworks
from environment.frameworks.names import RENAMED
from environment.parameters import Spec
from experiments.designs.targets import MOST_VALUES
from experiments.settings import search
from experiments.settings.labels import label_of
from experiments.settings.omissions import OMISSIONS, Omission
from experiments.settings.plain_names import ARRIVAL, UNDERLYING, expanded
from experiments.settings.scenario import listed_frameworks, read_patch, shipped, title_and_summary
from experiments.settings.table import CLAUSE, SETS, Setting, all_settings
from experiments.settings.what_ifs import PARTNER_RULES
from experiments.uncertainty.parameter_sets import ordered_draws

MAIN = (
    "violator",
    "arrival_hours",
    "reliability.coalition",
    "reliability.usa",
    "reliability.ukraine",
    "us.initial_stance",
    "verification.delay_hours",
    "verification.success",
    "monitoring.night",
    "opportunities.russia_per_day",
    "rules.russia",
    "rules.ukraine",
    "scenario.days",
)
"""Parameters that the form shows before anything is searched."""
MAIN_QUANTITIES = ("survival", "contribution", "war_risk", "major_attacks", "violations", "outages", "cost")
SURVIVAL_LABELS = {
    "survival": "the share of cease-fires that last",
    "contribution": "the partners' contribution to survival",
    "gain": "the gain in survival over monitoring only",
}
"""Labels that hold for any period."""
STEP_NAMES = {"ukraine": "Ukraine's step", "coalition": "the coalition's step", "europe": "Europe's step"}
"""What the web app calls a tier that asks only one group."""


def settings() -> dict[str, Any]:
    """Return every setting's label, range and source, and the titles of built-in frameworks and scenarios."""
    rows = [row for row in all_settings() if _fits_a_form(row)]
    specs = {row.key: row.spec for row in rows if row.has_default}
    specs["scenario.days"] = replace(specs["scenario.days"], max=MOST_DAYS)
    quantities = [
        _quantity(key)
        for keys in KEYS_BY_TOPIC.values()
        for key in keys
        if key not in (ONE_YEAR_SURVIVAL, SURVIVAL_TO_HORIZON)
    ]
    titles = {name: framework_title(name) for name in listed_frameworks()}
    scenarios = {name: title_and_summary(name)[0] for name in shipped()}
    return {
        "parameters": [_described(spec) for spec in specs.values()],
        "optional": [_without_default(row) for row in rows if not row.has_default],
        "quantities": quantities,
        "states": _partners(),
        "search": _search(quantities, {"framework": titles, "scenario": scenarios}),
        "other_labels": {row.key: capital(row.label) for row in all_settings() if not _fits_a_form(row)},
        "most_values": MOST_VALUES,
        "clauses": {name: _clauses(name) for name in frameworks.shipped()},
        "steps": {name: _steps(name) for name in frameworks.shipped()},
        "scenario_values": {name: _scenario_values(name) for name in shipped()},
        "frameworks": titles,
        "renamed": [*RENAMED],
        "scenarios": scenarios,
    }


def _search(quantities: list[dict[str, Any]], menus: dict[str, dict[str, str]]) -> dict[str, Any]:
    """Return what ``search.js`` needs to find settings, quantities, and menus by the titles of their options."""
    index = search.index_of(search.all_meanings())
    options = {key: " ".join(titles.values()) for key, titles in menus.items()}
    index |= search.index_of(options, labels=dict.fromkeys(menus, ""))
    labels = {each["key"]: each["label"] for each in quantities}
    index |= search.index_of({each["key"]: each["meaning"] for each in quantities}, labels)
    rules = {
        "fillers": search.FILLERS,
        "ending": search.ENDING,
        "whole": search.WHOLE,
        "begun": search.BEGINNING,
        "amount": search.AMOUNT,
        "omissions": [_omission(omission) for omission in OMISSIONS],
        "talks": SEARCHED,
    }
    return {"index": index, **search.vocabulary(), **rules}


def _omission(omission: Omission) -> dict[str, Any]:
    """Describe a topic that no setting covers. Its command is given only if the form has no field for it."""
    ending = "." if omission.keys else f", with the command: {omission.command}"
    text = f"{omission.limit} {omission.advice}{ending}"
    return {"pattern": omission.pattern, "text": text, "keys": omission.keys}


def _clauses(framework: str) -> dict[str, Any]:
    return {CLAUSE + key: leaf.value for key, leaf in frameworks.leaves(frameworks.load(framework)).items()}


def _steps(framework: str) -> list[str]:
    """Return the web app's name for each tier of a framework; an empty string if it has none."""
    return [
        "the US step"
        if tier.lead and tier.lead.value == "USA"
        else STEP_NAMES.get(" ".join(tier.called.value), "")
        for tier in frameworks.load(framework).tiers
    ]


def _scenario_values(scenario: str) -> dict[str, Any]:
    """Return the values that a scenario gives to parameters and to their shorthands."""
    _, given, _ = read_patch(scenario)
    values = given | expanded(given)
    if values.keys() >= {*UNDERLYING[ARRIVAL]}:
        values[ARRIVAL] = sum(values[key] for key in UNDERLYING[ARRIVAL])
    return values


def _description(spec: Spec) -> str:
    """Return a setting's meaning for a visitor, without keys and without what a form cannot take."""
    meaning = spec.meaning.removesuffix(", or FILE.py:CLASS").partition("; sets ")[0].partition("; -1: ")[0]
    return f"{capital(with_labels(meaning))}."


def _described(spec: Spec) -> dict[str, Any]:
    return {
        "key": spec.key,
        "label": setting_label(spec.key),
        "choice_labels": {choice: value_words(spec.key, choice) for choice in spec.choices},
        "value": spec.value,
        "unit": spec.unit,
        "display_unit": label_of(spec.key).unit,
        "meaning": spec.meaning,
        "description": _description(spec),
        "unset": spec.unset,
        "shorthand": next((name for name, keys in SETS.items() if spec.key in keys), None),
        "choices": list(spec.choices),
        "allowed": spec.allowed,
        "min": spec.min if math.isfinite(spec.min) else None,
        "max": spec.max if math.isfinite(spec.max) else None,
        "range": None if spec.low is None else [spec.low, spec.high],
        "source": f"{spec.status}; {spec.source}",
        "main": spec.key in MAIN,
        "calibrated": spec.key == "violator" or spec.key in ordered_draws()[0],
    }


def _quantity(key: str) -> dict[str, Any]:
    name = released_name(key)
    measure = Measure.named(name)
    least, most = (end if math.isfinite(end) else None for end in measure.bounds)
    return {
        "key": name,
        "name": name_of(key),
        "label": SURVIVAL_LABELS.get(name, measure.noun),
        "meaning": measure.axis,
        "unit": measure.unit.strip(),
        "scale": measure.scale,
        "min": least,
        "max": most,
        "better": measure.better,
        "main": name in MAIN_QUANTITIES,
    }


def _partners() -> dict[str, str]:
    """Return the names of Ukraine's partners by their codes, in alphabetical order."""
    states = sorted(tables.states(), key=lambda state: state.name)
    return {state.iso3: state.name for state in states if state.group != "ukraine"}


def _fits_a_form(row: Setting) -> bool:
    """Return whether the form offers a setting. Lists and states need the framework editor, and classes need files."""
    if row.key in (*PARTNER_RULES.values(), "model_version") or row.kind is tuple:
        return False
    return row.has_default or row.kind is not str or bool(row.choices)


def _without_default(row: Setting) -> dict[str, Any]:
    """Describe a setting of a single state, of the form's one scheduled change, or of a framework."""
    meaning = row.spec.meaning.replace("changes called NAME", "scheduled changes")
    return _described(replace(row.spec, meaning=meaning)) | {"value": None, "choices": [*row.choices]}
