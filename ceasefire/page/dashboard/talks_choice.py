"""What a visitor of the Mesa dashboard can choose about the talks: its controls, its address, and the run."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import asdict, dataclass, fields
from typing import Any
from urllib.parse import urlencode

from mesa.visualization import Slider

from ceasefire.page.dashboard.curves import ASSUMED_RELIABILITY
from ceasefire.page.dashboard.model import MODEL_LOCK
from ceasefire.page.request import BASELINE, CeasefireRequest
from ceasefire.page.tools.shown_talks import ShownTalks
from environment.errors import BadInput
from environment.frameworks.names import PLAN
from environment.talks.parameters import FLEXIBLE, schema
from experiments.settings.plain_names import plain_framework, stored_framework
from experiments.settings.scenario import listed_frameworks
from experiments.versioning.earlier_versions import KEY as MODEL_VERSION

RELIABILITIES = [0.0, 0.1, 0.2, 0.3, ASSUMED_RELIABILITY, 0.5, 0.6, 0.7, 0.8, 0.9, 1.0]
"""Reliabilities at which the plan's package values are precomputed. Any other would take minutes."""
RED_LINES: dict[str, dict[str, Any]] = {"firm": {}, "flexible": dict(FLEXIBLE)}
PRESSURE_FROM = {"the final proposal": "final", "the first round": "start"}
GUARANTEES = [*map(plain_framework, listed_frameworks())]
OPTIONS: dict[str, list[Any]] = {
    "guarantee": GUARANTEES,
    "reliability": RELIABILITIES,
    "pressure_from": [*PRESSURE_FROM],
    "red_lines": [*RED_LINES],
}


@dataclass(frozen=True)
class TalksChoice:
    """The plain values that select one run of talks. The last three come only from links of the web app."""

    guarantee: str = plain_framework(PLAN)
    reliability: float = ASSUMED_RELIABILITY
    pressure: float = float(schema()["talks.pressure"].value)
    pressure_on_russia: float = float(schema()["talks.pressure_on_russia"].value)
    pressure_from: str = "the final proposal"
    red_lines: str = "firm"
    replication: int = 0
    seed: int = 1
    scenario: str = BASELINE
    model_version: int = 0  # the current one

    def __post_init__(self) -> None:
        for name, options in OPTIONS.items():
            if getattr(self, name) not in options:
                raise BadInput(name, getattr(self, name), ", ".join(map(str, options)))
        if stored_framework(self.guarantee) != PLAN and self.reliability != ASSUMED_RELIABILITY:
            allowed = (
                f"{ASSUMED_RELIABILITY} with this guarantee, because others are precomputed only for the plan"
            )
            raise BadInput("reliability", self.reliability, allowed)

    @classmethod
    def of_query(cls, query: Mapping[str, str]) -> TalksChoice:
        """Return the choice in the query of an address, or raise `BadInput`."""
        values = {}
        for each in fields(cls):
            kind: Any = type(each.default)
            try:
                values[each.name] = kind(query.get(each.name, each.default))
            except ValueError:
                allowed = "a whole number" if kind is int else "a number"
                raise BadInput(each.name, query[each.name], allowed) from None
        return cls(**values)

    def address(self, view: str) -> str:
        """Return the dashboard's relative address for a view of this run. It leaves out the defaults."""
        changes = {key: value for key, value in asdict(self).items() if value != getattr(TalksChoice, key)}
        return f"?{urlencode({'view': view, **changes})}"

    def simulated(self) -> ShownTalks:
        """Simulate the whole run, and return it."""
        chosen = {
            "reliability": ("reliability", self.reliability),
            "pressure": ("talks.pressure", self.pressure),
            "pressure_on_russia": ("talks.pressure_on_russia", self.pressure_on_russia),
            "pressure_from": ("talks.pressure_from", PRESSURE_FROM[self.pressure_from]),
            "model_version": (MODEL_VERSION, self.model_version),
        }
        # Even at its default, a setting would replace the value of a scenario or an earlier model version.
        settings = dict(
            setting for name, setting in chosen.items() if getattr(self, name) != getattr(TalksChoice, name)
        )
        run = {"scenario": self.scenario, "seed": self.seed, "replication": self.replication}
        request = {"framework": self.guarantee, "settings": settings | RED_LINES[self.red_lines], **run}
        with MODEL_LOCK:  # visitors share the cached package values
            return ShownTalks(CeasefireRequest.parse(request))


def _select(name: str, label: str) -> dict[str, Any]:
    return {"type": "Select", "label": label, "value": getattr(TalksChoice, name), "values": OPTIONS[name]}


CONTROLS: dict[str, Any] = {
    "guarantee": _select("guarantee", "Guarantee"),
    "reliability": _select("reliability", "Partners' reliability"),
    "pressure": Slider("Pressure on Ukraine", TalksChoice.pressure, 0.0, 1.0, 0.05),
    "pressure_on_russia": Slider("Share on Russia", TalksChoice.pressure_on_russia, 0.0, 2.0, 0.25),
    "pressure_from": _select("pressure_from", "Pressure acts from"),
    "red_lines": _select("red_lines", "Russia's red lines"),
    "replication": Slider("Replication", 0, 0, 99, 1),
}
"""The inputs of the page for the talks, as Mesa's ``model_params``. Reset applies them."""
