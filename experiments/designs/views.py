"""Check the views of people who disagree, and cross a study's options with them. A view is a named set of settings."""

from __future__ import annotations

import csv
import io
import re
from collections.abc import Mapping, Sequence
from contextlib import suppress
from typing import Any, NamedTuple

from environment.errors import NOT_XML, BadInput
from environment.support.readings import only_reading
from environment.support.spellings import as_kind
from experiments.designs.study import Study, answer_title, parse_study
from experiments.designs.study_model import NO_BASELINE
from experiments.settings.keys import ceasefire_domain
from experiments.settings.plain_names import DAYS, TALKS_DAYS
from experiments.settings.table import key_of, parameters_of
from experiments.sweep import design_of
from experiments.talks.domains import talks_domain
from experiments.versioning.earlier_versions import KEY as MODEL_VERSION

OPTION, VIEW, VIEWS_FILE = "--views", "view", "views.csv"
"""The option, the factor that numbers the views in a study, and the file in which a folder keeps them."""
NAME = re.compile(r'[^\s;"][^;"\x00-\x1f]{0,63}')
NO_BELIEFS = ("framework", "scenario", DAYS, TALKS_DAYS, MODEL_VERSION)
"""The settings that all views must share."""

type Views = Mapping[str, Mapping[str, Any]]
"""The settings of each view, by its name."""


class Belief(NamedTuple):
    """One value of a view as it was given, with the places of its `key` and its `value` for a message."""

    key: str
    value: Any
    key_place: str
    value_place: str


class GivenView(NamedTuple):
    """A view as it was given, with the `place` of its name."""

    name: str
    place: str
    beliefs: Sequence[Belief]


def checked_views(given: Sequence[GivenView], study: Study) -> dict[str, dict[str, Any]]:
    """Return views with their values as a study keeps them; raise `BadInput` with the place of the first fault."""
    if VIEW in study.varied():
        raise BadInput("study", study.name, f"with {OPTION}, options without a factor called {VIEW}")
    views: dict[str, dict[str, Any]] = {}
    for view in given:
        if view.name in views or not NAME.fullmatch(view.name) or NOT_XML.search(view.name):
            allowed = (
                "a name of its own for each view, without semicolons and quotes, of at most 64 characters"
            )
            raise BadInput(VIEW, view.name, allowed, where=view.place)
        views[view.name] = _checked_settings(view, study)
    if len(views) < 2:
        allowed = "at least two views, each in a column of its own; give a single one with --set"
        raise BadInput("views", [*views], allowed, where=given[0].place if given else None)
    if not any(views.values()):
        raise BadInput(
            "views", [*views], "at least one value below the names of the views", where=given[0].place
        )
    return views


def _checked_settings(view: GivenView, study: Study) -> dict[str, Any]:
    settings: dict[str, Any] = {}
    varied = {key for table in study.grid_tables() for name in table for key in parameters_of(name)}
    for belief in view.beliefs:
        key = key_of(belief.key)
        if key in NO_BELIEFS:
            allowed = "a belief, such as reliability; give this setting for all views, or vary it"
            raise BadInput("setting", belief.key, allowed, where=belief.key_place)
        if not parameters_of(key).isdisjoint(varied):
            raise BadInput(
                "setting", belief.key, "a setting that the options do not vary", where=belief.key_place
            )
        if key in map(key_of, settings):
            raise BadInput("setting", belief.key, "each setting once", where=belief.key_place)
        settings[belief.key] = _plain_value(belief.key, belief.value)
        try:
            _resolved(study, {belief.key: settings[belief.key]}, study.rows()[:1])
        except BadInput as fault:
            has_key = ceasefire_domain(belief.key) or talks_domain(belief.key)
            raise _placed(fault, belief.value_place if has_key else belief.key_place) from None
    try:
        return _resolved(study, settings, study.rows())
    except BadInput as fault:
        raise _placed(fault, view.place) from None


def _plain_value(key: str, value: Any) -> Any:
    """Return a cell as the kind of value that its setting takes. "30%" and "0,3" count if they have one reading."""
    domain = ceasefire_domain(key) or talks_domain(key)
    if domain is None or isinstance(value, list):
        return value
    if domain.kind is str:
        return str(value)
    if not isinstance(value, str):
        return value
    if domain.kind is bool:
        return as_kind(bool, value)
    for text in filter(None, (value, only_reading(value, domain))):
        with suppress(ValueError):
            number = float(text)
            return int(number) if number.is_integer() else number
    return value


def _resolved(study: Study, settings: Mapping[str, Any], rows: Sequence[Mapping[str, Any]]) -> dict[str, Any]:
    """Resolve some options under one view, and return its settings as a study keeps them."""
    crossed = under_views(study, rows, {VIEW: settings})
    design = design_of(crossed.model_copy(update={"comparison": NO_BASELINE}))
    crossed.declaration.check_points(design.scenarios)
    return crossed.named[VIEW][VIEW]


def _placed(fault: BadInput, place: str) -> BadInput:
    field = fault.field.removeprefix(f"named.{VIEW}.{VIEW}.")
    return BadInput(field, fault.received, fault.allowed, where=place, nearest=fault.nearest)


def under_views(study: Study, rows: Sequence[Mapping[str, Any]], views: Views) -> Study:
    """Return a study of some `rows` of options under every view. The views vary fastest."""
    fields = study.model_dump(exclude={"parameters"}, exclude_none=True, mode="json")
    fields["named"] = {**study.named, VIEW: {name: dict(settings) for name, settings in views.items()}}
    fields["points"] = [{**row, VIEW: name} for row in rows for name in views]
    if not answer_title(study):
        del fields["question"]  # it names the factors
    return parse_study(fields, OPTION)


def without_views(study: Study) -> Study:
    """Return the options of a study that `under_views` has made."""
    rows = study.rows()[:: len(study.named[VIEW])]
    points = tuple({key: value for key, value in row.items() if key != VIEW} for row in rows)
    named = {key: bundles for key, bundles in study.named.items() if key != VIEW}
    return study.model_copy(update={"points": points, "named": named})


def views_csv(views: Views) -> str:
    """Return views as the text of a file that ``--views`` reads.

    >>> print(views_csv({"Hawk": {"bad_faith": 0.3}, "Dove": {"reliability": 0.6}}), end="")
    setting,Hawk,Dove
    bad_faith,0.3,
    reliability,,0.6
    """
    text = io.StringIO()
    writer = csv.writer(text, lineterminator="\n")
    writer.writerow(["setting", *views])
    for key in dict.fromkeys(key for settings in views.values() for key in settings):
        values = (settings.get(key, "") for settings in views.values())
        writer.writerow(
            [key, *(",".join(each) if isinstance(each, list) else unambiguous(each) for each in values)]
        )
    return text.getvalue()


def unambiguous(value: object) -> str:
    """Return a value as text in which no decimal point could mark thousands.

    >>> unambiguous(1.125), unambiguous(0.125), unambiguous(1125)
    ('1.1250', '0.125', '1125')
    """
    return f"{value}0" if re.fullmatch(r"[1-9]\d{0,2}\.\d{3}", str(value)) else str(value)
