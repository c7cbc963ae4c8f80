"""Trace an error in a design point's scenario back to the field of the study that caused it."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from typing import Any

from environment.errors import BadInput
from experiments.designs.sampling import within
from experiments.designs.study_model import Study

OPTIONS = (None, "--set", "--days")
"""Origins in a scenario's error messages that are replaced by the name of the study."""
FIELDS = {"scenario.days": "days"}


@contextmanager
def locate_errors(study: Study, point: int, values: Mapping[str, Any]) -> Iterator[None]:
    """Rewrite a `BadInput` from resolving a design point so that it names the responsible field of the study."""
    try:
        yield
    except BadInput as fault:
        if study.sample is not None:  # sampled values do not appear in the study's file
            raise _moved(fault, fault.field, f"sampled point {point} of {study.name}") from None
        if (fault.where or "").startswith("scenario "):  # the scenario's own file is at fault
            raise
        place = next(
            (
                location
                for key in (fault.field, f"framework.{fault.field}")
                if (location := _place(study, values, key))
            ),
            None,
        )
        if place is None and fault.where not in OPTIONS:
            raise
        raise _moved(fault, place or FIELDS.get(fault.field, fault.field), study.name) from None


@contextmanager
def blamed(study: Study, source: str | None, typed: Mapping[str, Any]) -> Iterator[None]:
    """Rewrite a study's `BadInput` so that it names the user's file, or ``--set`` for a command-line setting.

    `source` is None for a comparison, whose study the user has not written.
    """
    try:
        yield
    except BadInput as fault:
        if fault.where != study.name:
            raise
        key = fault.field.removeprefix("settings.")
        if key in typed:
            raise _moved(fault, key, "--set") from None
        field = fault.field if source else fault.field.removeprefix("parameters.")
        raise _moved(fault, field, source) from None


def _place(study: Study, values: Mapping[str, Any], key: str) -> str | None:
    """Return the dotted path of the study field that sets a key, or None if no field does."""
    for varied in values:
        if varied in study.named:
            name = str(values[varied])
            if any(_sets(own, key) for own in study.named[varied].get(name, {})):
                return f"named.{varied}.{name}.{key}"
        elif varied in study.together:
            if any(_sets(own, key) for own in study.together[varied]):
                return f"together.{varied}.{key}"
        elif _sets(varied, key):
            return f"points.{varied}" if study.points else f"parameters.{varied}"
    return next((f"settings.{own}" for own in study.settings if within(key, [own])), None)


def _sets(own: str, key: str) -> bool:
    """Return whether a study's key sets a parameter. Naming a framework sets none of its clauses."""
    return key == own if own == "framework" else within(key, [own])


def _moved(fault: BadInput, field: str, where: str | None) -> BadInput:
    return BadInput(field, fault.received, fault.allowed, where=where, nearest=fault.nearest)
