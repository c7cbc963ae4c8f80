"""The one rule that says whether a published result is outdated: it is, if its key differs from the current key.

A key describes what the model does, and never its source text. The findings, the briefings, the web app's answers, the
package values and the exercise each store their key.
"""

from __future__ import annotations

import json
from collections.abc import Collection, Mapping
from pathlib import Path
from typing import Any, NamedTuple

from environment.parameters import DATA
from environment.support.toml_files import read_toml
from environment.talks.parameters import is_drawn
from environment.talks.parameters import schema as talks_schema
from experiments.designs.design import build_design
from experiments.designs.kinds import StudyKind
from experiments.designs.study import DEFAULT_SEED, Study
from experiments.settings.scenario import Scenario
from experiments.talks.setting import Setting
from experiments.talks.whole_deals.run_lists import StoredRuns
from experiments.talks.whole_deals.values import WholeDeals
from experiments.uncertainty.parameter_sets import fixed_keys, ordered_draws
from experiments.versioning.model_record import departures, digest_of, recorded

WORDING = {"title", "question", "own_question", "quantity", "answer", "figure"}
"""The fields of a study that affect no number."""
PROSE = {
    "assumed_points", "assumption", "disputed", "label", "meaning", "note", "reason", "said", "source", "status",
    "title", "what",
}  # fmt: skip
"""The fields of data files that affect no number."""
REASONS = {
    "model": "the model version has changed",
    "probe": "the model behaves differently",
    "estimator": "the estimators have changed",
    "scenarios": "its scenarios have changed",
    "runs": "it has another number of runs",
    "seed": "it has another seed",
}


class Key(NamedTuple):
    """Everything on which a published result depends.

    Attributes
    ----------
    model, estimator
        The versions in `experiments.versioning.identity` for the kind of study.
    probe
        The digest of `experiments.versioning.probe`.
    scenarios
        A digest of what is simulated, and of the calibrated parameter sets.
    """

    model: int
    probe: str
    estimator: int
    scenarios: str
    runs: int
    seed: int

    def why_outdated(self, stored: Any, ignored: Collection[str] = ()) -> str:
        """Return why a result with a stored key, as read from JSON, is outdated; an empty string if it is current.

        `ignored` names the fields on which the result does not depend.
        """
        if not isinstance(stored, Mapping):
            return "it has no key"
        changed = (name for name, now in self._asdict().items() if stored.get(name) != now)
        return next((REASONS[name] for name in changed if name not in ignored), "")


def read_precomputed(path: Path) -> dict[str, Any]:
    """Return the content of a precomputed JSON file, with its ``key``; empty if the file does not exist yet."""
    if not path.is_file():
        return {}
    content: dict[str, Any] = json.loads(path.read_text("utf-8"))
    return content


def current_key(
    kind: StudyKind, scenarios: Any, runs: int, seed: int = DEFAULT_SEED, probes: bool = True
) -> Key:
    """Return the key that a result would have if it were simulated now.

    Parameters
    ----------
    kind
        The kind of its runs. Each kind has its own versions and probe, so a change to the talks outdates no cease-fire.
    scenarios
        A JSON-compatible description of what is simulated, built with `describe` or `describe_study`.
    probes
        Whether the probe is simulated. Callers that must work without the engine take its recorded digest instead.
    """
    model, estimator = kind.versions()
    probe = kind.probe_digest() if probes else recorded(model).probe
    return Key(model, probe, estimator, digest_of([scenarios, ordered_draws()]), runs, seed)


def describe(scenario: Scenario | Setting) -> list[Any]:
    """Describe a scenario, or talks and the cease-fires of their packages, by departures from the defaults."""
    if isinstance(scenario, Scenario):
        return [departures(scenario), fixed_keys(scenario)]
    packages = [each.key for each in WholeDeals(scenario, StoredRuns()).run_lists()]
    return [departures(scenario), sorted(scenario.fixed), scenario.guarantees, packages, _describe_stakes()]


def _describe_stakes() -> list[Any]:
    """Describe the issues and red lines of the talks, and the ranges from which their parameters are drawn."""
    ranges = {key: [spec.low, spec.high] for key, spec in talks_schema().items() if is_drawn(key)}
    return [ranges, *(without_prose(read_toml(DATA / name)) for name in ("issues.toml", "red_lines.toml"))]


def without_prose(data: Any) -> Any:
    """Return the contents of a data file without its `PROSE`, keeping the order of its entries."""
    if isinstance(data, Mapping):
        return [[key, without_prose(value)] for key, value in data.items() if key not in PROSE]
    return [*map(without_prose, data)] if isinstance(data, list) else data


def describe_study(study: Study) -> list[Any]:
    """Describe a study's design and scenarios, without its wording, size and seed.

    A sample is described by its ranges, because resolving thousands of sampled points would take a minute.
    """
    kind = study.declaration
    grid = build_design(study.model_copy(update={"sample": None}), kind.resolver(), kind.without_response)
    left_out = {*WORDING, "runs", "seed", "monitoring_only"}  # the groups show the baselines
    fields = study.model_dump(mode="json", exclude=left_out, exclude_defaults=True)
    return [fields, [[group.arm, describe(group.scenario)] for group in grid.groups], study.grid()]
