"""The setting ``model_version``, which selects an earlier version of the model.

There is one engine. A rule that changes gets a parameter, and one value of that parameter gives the earlier rule. An
earlier version is therefore data, in ``model_versions/``: its defaults (``N.json``), its posterior draws (``N.csv``),
its presets and ranges, with its values of the later parameters (``N.toml``), and the values of the exercise's treaties
(``N.npy``, see `game.treaties.package_values`). Its issues and options are in ``environment/data/frozen_issues.toml``.
"""

from __future__ import annotations

import json
from collections.abc import Mapping
from dataclasses import dataclass
from functools import cache
from pathlib import Path
from typing import Any

from environment.errors import BadInput
from environment.parameters import ATTACK_LOSS, BESIDE, Value
from environment.support.formatting import listed
from environment.support.toml_files import read_toml
from experiments.versioning import identity

FOLDER = Path(__file__).parents[1] / "model_versions"
KEY = "model_version"


@dataclass(frozen=True, eq=False)
class EarlierVersion:
    """What distinguishes an earlier version of the model. The comments in ``N.toml`` explain the fields."""

    number: int
    defaults: Mapping[str, Value]
    later: Mapping[str, Value]
    first_set: int
    order: list[int]
    violators: Mapping[str, list[float]]
    calibrated: Mapping[str, str]
    ranges: Mapping[str, list[float]]
    scenarios: Mapping[str, Mapping[str, Any]]

    @property
    def posterior(self) -> Path:
        """The file of the version's posterior draws."""
        return FOLDER / f"{self.number}.csv"

    def instead_of(self, defaults: Mapping[str, Value]) -> dict[str, Value]:
        """Return this version's defaults in place of the current ones."""
        return {key: self.later.get(key, self.defaults.get(key, now)) for key, now in defaults.items()}

    def attack_loss(self, base: Mapping[str, Value], changes: Mapping[str, Any], beside: float) -> Value:
        """Return Russia's loss in a major attack after changes to its level of incentive or to `BESIDE`."""

        def losses(share: float) -> dict[str, float]:
            return {
                name: (1.0 - share) * apart + share * loss for name, (apart, loss) in self.violators.items()
            }

        before = (name for name, loss in losses(float(base[BESIDE])).items() if loss == base[ATTACK_LOSS])
        name = changes.get("violator") or next(before, None)
        return base[ATTACK_LOSS] if name is None else losses(beside)[name]


@cache
def earlier_version(number: int) -> EarlierVersion:
    """Read a version of the model other than the current one."""
    defaults = json.loads((FOLDER / f"{number}.json").read_text("utf-8"))["defaults"]
    tables = read_toml(FOLDER / f"{number}.toml") | {"later": later_parameters(number)}
    return EarlierVersion(number, defaults, **tables)


@cache
def later_parameters(number: int) -> Mapping[str, Value]:
    """Return the parameters that were added after a model version, with the values that give its behaviour.

    A version inherits the ``[later]`` tables of all the versions after it, so each parameter is listed only once.
    """
    file = FOLDER / f"{number}.toml"
    if not file.is_file():
        return {}
    return {**later_parameters(number + 1), **read_toml(file)["later"]}


def without_later(number: int | None, values: Mapping[str, Value]) -> dict[str, Value]:
    """Return parameter values without those that a model version lacks, unless the user has changed them.

    None stands for the current version, which lacks the parameters of rules that were added switched off.
    """
    later = later_parameters(version_number(number))
    return {key: value for key, value in values.items() if later.get(key) != value}


def version_number(number: int | None) -> int:
    """Return the number of a model version, where None stands for the current one."""
    return number or identity.SEMANTICS


def version_defaults(number: int | None, defaults: Mapping[str, Value]) -> dict[str, Value]:
    """Return the defaults of a model version, given the current ones. None stands for the current version."""
    return earlier_version(number).instead_of(defaults) if number else dict(defaults)


def selected_version(settings: Mapping[str, Any], where: str | None = None) -> int | None:
    """Return the earlier model version that settings select, or None if they leave the current one.

    Raises
    ------
    BadInput
        If this release does not include the version.
    """
    if KEY not in settings:
        return None
    for number in included():
        if str(settings[KEY]).removesuffix(".0") == str(number):
            return None if number == identity.SEMANTICS else number
    raise BadInput(KEY, settings[KEY], _allowed(), where=where)


def checked_version(given: object, where: str | None = None) -> int:
    """Return the number of a current or earlier model version; raise `BadInput` if this release does not include it."""
    return selected_version({KEY: given}, where) or identity.SEMANTICS


def explain() -> str:
    """Describe the setting."""
    return (
        f"{KEY} = {identity.SEMANTICS}\n  version of the model; an earlier one brings its own rules, defaults, "
        f"presets and calibrated parameter sets\n  allowed: {_allowed()}"
    )


def included() -> list[int]:
    """Return the model versions that this release can run, oldest first."""
    return sorted({*identity.SELECTABLE, identity.SEMANTICS})


def _allowed() -> str:
    return f"{listed([*map(str, included())], 'or')}; other versions of the model need another release"
