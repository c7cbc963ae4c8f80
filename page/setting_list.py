"""Describe every setting for the web app's forms."""

from __future__ import annotations

import math
from collections.abc import Iterator
from dataclasses import replace
from typing import Any

from analysis.answers.labels import framework_title
from analysis.answers.setting_words import setting_label, value_words
from environment import frameworks, tables
from environment.framework_text import describe_key
from environment.parameters import COMBINED, VIOLATORS, Spec, devices_last, schema
from experiments.settings.explaining import RELATED
from experiments.settings.plain_names import plain_specs
from experiments.settings.scenario import shipped, title_and_summary
from experiments.settings.violators import LOSS, violator_at
from experiments.settings.what_ifs import PATTERNS
from experiments.uncertainty.parameter_sets import ordered_draws
from page.request import MOST_DAYS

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


def settings() -> dict[str, Any]:
    """Return every setting's label, range and source, and the titles of built-in frameworks and scenarios."""
    known = schema()
    combined = {
        "violator": Spec(
            "violator",
            violator_at(float(known[LOSS].value)),
            "type",
            "assumed",
            known[LOSS].source,
            COMBINED["violator"].partition(":")[0],
            tuple(VIOLATORS),
        ),
        "reliability": replace(
            known["reliability.coalition"], key="reliability", meaning=COMBINED["reliability"]
        ),
    }
    days = {"scenario.days": replace(known["scenario.days"], max=MOST_DAYS)}
    specs = combined | dict(plain_specs()) | devices_last(known) | days
    titles = {name: framework_title(name) for name in frameworks.shipped()}
    return {
        "parameters": [_described(spec) for spec in specs.values()],
        "optional": [*_optional_settings()],
        "states": _partners(),
        "related": RELATED,
        "frameworks": titles,
        "caveats": {name: frameworks.caveats([name]) for name in titles},
        "scenarios": {name: title_and_summary(name)[0] for name in shipped()},
    }


def _described(spec: Spec) -> dict[str, Any]:
    return {
        "key": spec.key,
        "label": setting_label(spec.key),
        "choice_labels": {choice: value_words(spec.key, choice) for choice in spec.choices},
        "value": spec.value,
        "unit": spec.unit,
        "meaning": spec.meaning,
        "choices": list(spec.choices),
        "allowed": spec.allowed,
        "min": spec.min if math.isfinite(spec.min) else None,
        "max": spec.max if math.isfinite(spec.max) else None,
        "range": None if spec.low is None else [spec.low, spec.high],
        "source": f"{spec.status}; {spec.source}",
        "main": spec.key in MAIN,
        "calibrated": spec.key == "violator" or spec.key in ordered_draws()[0],
    }


def _partners() -> dict[str, str]:
    """Return the names of Ukraine's partners by their codes, in alphabetical order."""
    states = sorted(tables.states(), key=lambda state: state.name)
    return {state.iso3: state.name for state in states if state.group != "ukraine"}


def _optional_settings() -> Iterator[dict[str, Any]]:
    """Yield the settings without a default: those of single states, of one scheduled change, and of a framework."""
    for pattern, spec in PATTERNS.items():
        if pattern.startswith("rules."):  # these name files
            continue
        for code in _partners() if "STATE" in pattern else [""]:
            key = pattern.replace("STATE", code).replace("NAME", "later")
            meaning = spec.meaning.replace("changes called NAME", "scheduled changes")
            yield _described(replace(spec, key=key, meaning=meaning)) | {"value": None}
    for key, leaf in frameworks.schema().items():
        choices = (True, False) if leaf.kind is bool else leaf.choices
        if leaf.kind is tuple or (
            leaf.kind is str and not choices
        ):  # lists and states need the framework editor
            continue
        spec = Spec(f"framework.{key}", leaf.kind(), leaf.unit, "assumed", "the framework", describe_key(key))
        yield _described(replace(spec, min=leaf.low, max=leaf.high, choices=leaf.choices)) | {
            "value": None,
            "choices": choices,
        }
