"""Read the precomputed briefings on the built-in frameworks, which the web app shows without simulating.

``python -m ceasefire.documents.briefing.shipped [FRAMEWORK ...]`` regenerates them (`api.precomputed_briefings`).
"""

from __future__ import annotations

import json
import math
import sys
from pathlib import Path
from typing import Any

from analysis.estimation.estimates import Estimate
from analysis.wording.named_numbers import round_significant
from ceasefire.documents.briefing.answers import Briefing
from ceasefire.documents.briefing.assessment_file import Assessment
from ceasefire.documents.briefing.cases import brief_study
from ceasefire.documents.briefing.measurements import Selection
from experiments.designs.study import DEFAULT_SEED, Study
from experiments.designs.study_model import HEADLINE_RUNS
from experiments.settings.scenario import listed_frameworks
from experiments.versioning.identity import CEASEFIRE_SEMANTICS
from experiments.versioning.outdated import Key, current_key, describe_study, read_precomputed
from packaging_support.names import load_module

FOLDER = Path(__file__).with_name("data")
RUNS = HEADLINE_RUNS
"""The runs per case of a precomputed briefing. It equals the default of ``ceasefire compare``, so the two agree."""
FIELDS = ("estimate", "low", "high", "p05", "p95", "mc_error")
"""The order in which a precomputed briefing's JSON file lists the fields of each estimate."""


def precomputed_study(name: str, runs: int, seed: int = DEFAULT_SEED) -> Study:
    """Return the study of a precomputed briefing. At the default size, the other incentives have fewer runs."""
    return brief_study(name, {}, None if runs == HEADLINE_RUNS else runs, seed)


def load(name: str) -> Briefing | None:
    """Return the precomputed briefing on a built-in framework; None if this model version has none."""
    path = FOLDER / f"{name}.json"
    if name not in listed_frameworks() or not path.is_file():
        return None
    data = json.loads(path.read_text("utf-8"))
    if data["semantics"] != CEASEFIRE_SEMANTICS:
        return None
    rows = {
        (quantity, violator, case): Estimate.from_row(dict(zip(FIELDS, values, strict=False)))
        for violator, quantities in data["numbers"].items()
        for quantity, cases in quantities.items()
        for case, values in cases.items()
    }
    study = precomputed_study(name, int(data["runs"]), int(data["seed"]))
    return Briefing(Selection(study, rows, precomputed=True), Assessment(data.get("loopholes")))


def text_of(briefing: Briefing) -> str:
    """Return the text of the file that stores a precomputed briefing."""
    selection = briefing.measured
    numbers: dict[str, dict[str, dict[str, list[float | None]]]] = {}
    for (quantity, violator, case), row in selection.rows.items():
        if row.is_known:
            values = map(row.as_row().__getitem__, FIELDS)
            stored = [None if math.isnan(x) else round_significant(x) for x in values]
            numbers.setdefault(violator, {}).setdefault(quantity, {})[case] = stored
    data: dict[str, Any] = {
        "semantics": CEASEFIRE_SEMANTICS,
        "key": _key(selection.study)._asdict(),
        "runs": selection.study.runs,
        "seed": selection.seed,
        "loopholes": briefing.assessment.loopholes,
        "numbers": numbers,
    }
    return json.dumps(data, separators=(",", ":")) + "\n"


def _key(study: Study) -> Key:
    seed = DEFAULT_SEED if study.seed is None else study.seed
    return current_key(study.declaration, describe_study(study), study.runs, seed)


def why_outdated(name: str) -> str:
    """Return why the precomputed briefing on a built-in framework is outdated; an empty string if it is current."""
    path = FOLDER / f"{name}.json"
    stored = read_precomputed(path)
    return _key(precomputed_study(name, RUNS)).why_outdated(stored.get("key"))


def stale() -> list[str]:
    """Return the built-in frameworks whose precomputed briefing is outdated."""
    return [*filter(why_outdated, listed_frameworks())]


if __name__ == "__main__":
    load_module("api.precomputed_briefings").main(*sys.argv[1:])
