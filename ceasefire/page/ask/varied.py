"""The setting that a visitor varies: its values, an optional target, and the library's study for them."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

from ceasefire.api.studies import study_from_fields
from ceasefire.api.thresholds import threshold_study
from ceasefire.page.request import CeasefireRequest
from environment.errors import BadInput
from environment.frameworks.framework import Framework
from experiments.designs.study import Study
from experiments.designs.targets import GOALS, MOST_VALUES, values_to_try
from experiments.settings.scenario import Scenario
from experiments.settings.table import key_of

SURVIVAL = "survival"
BOUNDS = ("at_least", "at_most")


@dataclass(frozen=True)
class Varied:
    """A numeric setting and the values to simulate.

    Attributes
    ----------
    within
        The two ends from which the values were chosen; None for the usual range, or if the visitor listed them.
    target
        The arguments of `ceasefire.threshold` that state a target; empty if there is none.
    """

    setting: str
    values: list[float]
    is_listed: bool
    within: Any
    target: Mapping[str, Any]

    @classmethod
    def parse(cls, data: Mapping[str, Any], quantity: str) -> Varied:
        """Validate the JSON of a varied setting and return it; raise `BadInput` if it cannot be simulated."""
        arguments = ["setting", "within", "values", *GOALS, *BOUNDS]
        if data.keys() - arguments:
            raise BadInput("target", [*data], ", ".join(arguments))
        if "matches" in data:
            CeasefireRequest.parse({"framework": data["matches"]})
        target = {key: value for key, value in data.items() if key in (*GOALS, *BOUNDS)}
        if target.keys() & BOUNDS or (target and quantity != SURVIVAL):
            target["quantity"] = quantity
        setting, within = key_of(data["setting"]), data.get("within")
        if "values" in data:
            return cls(setting, _listed_values(setting, data["values"]), True, None, target)
        return cls(setting, values_to_try(setting, within), False, within, target)

    def study(self, framework: str | Framework) -> Study:
        """Return the study that `call` runs."""
        if self.target and not self.is_listed:
            return threshold_study(self.setting, self.target, self.within, framework)
        return study_from_fields(self._fields(framework))

    def call(self, framework: str) -> tuple[str, dict[str, Any]]:
        """Return the name and the arguments of the public function that varies the setting."""
        if self.target and not self.is_listed:
            ends = {"within": self.within} if self.within else {}
            return "threshold", {"setting": self.setting, **ends, **self.target, "framework": framework}
        return "sweep", {"study": self._fields(framework)}

    def check_applies(self, scenario: Scenario) -> None:
        """Raise `BadInput` if the scenario of one of the values has no use for the setting."""
        for each in scenario.adjustments:
            if each.key == self.setting and each.dropped_because:
                raise BadInput("setting", self.setting, f"another setting, because {each.dropped_because}")

    def _fields(self, framework: str | Framework) -> dict[str, Any]:
        fields: dict[str, Any] = {"framework": framework, "parameters": {self.setting: self.values}}
        return fields | {"target": self.target} if self.target else fields


def _listed_values(setting: str, values: Any) -> list[float]:
    """Return a visitor's values in order. A list may cost no more runs than two ends do."""
    are_numbers = isinstance(values, list) and all(type(value) in (int, float) for value in values)
    if not (are_numbers and 2 <= len({*values}) <= MOST_VALUES):
        raise BadInput("values", values, f"from 2 to {MOST_VALUES} different numbers")
    # This refuses the horizon, and settings that are not numbers.
    values_to_try(setting, [min(values), max(values)])
    return sorted({*values})
