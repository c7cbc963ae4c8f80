"""Find the runs of a results folder that the web app can replay."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from analysis.estimation.estimate_table import FIXED
from analysis.results.changes import ChangeResults
from analysis.results.experiment_results import ExperimentResults
from analysis.results.study_results import Results
from analysis.wording.labels import framework_title
from analysis.wording.phrases import capital
from analysis.wording.setting_words import describe_settings
from ceasefire.page.request import MOST_DAYS, CeasefireRequest
from environment.errors import BadInput
from experiments.compiled import simulate_many
from experiments.designs.study import Study
from experiments.running.plan import CLASSES
from experiments.storage.old_formats import origin_of
from experiments.uncertainty.parameter_sets import calibrated_digest
from experiments.versioning.identity import SHORT

MOST_POINTS = 500


def watchable_cases(results: ExperimentResults, provenance: Mapping[str, Any]) -> list[dict[str, Any]]:
    """Return the ``point`` and the ``label`` of each case that can be replayed, and whether it is a ``changed`` one.

    A replay cannot have sampled points, ranges, files, own classes, or a model that this release lacks.
    The ``preselected`` case shares the most values with the plan as reported. Of several, it is the middle one.
    """
    cases = []
    departures = []
    for is_changed, part in _parts(results).items():
        study = part.study
        if not origin_of(provenance).is_repeatable or part.source.provenance.get(CLASSES):
            continue
        ranges = study.ranges()
        for point, values in enumerate(study.rows()[:MOST_POINTS]):
            if point not in ranges and _is_playable(_choice(study, values)):
                framework, settings = study.settings_at(values)
                own = {key: x for key, x in settings.items() if results.study.settings.get(key) != x}
                label = [capital(framework_title(framework, study)), describe_settings(own)]
                cases.append({"point": point, "changed": is_changed, "label": ": ".join(filter(None, label))})
                departures.append(int(is_changed) + _departures(part, values))
    nearest = [case for case, count in zip(cases, departures, strict=True) if count == min(departures)]
    return [case | {"preselected": case is nearest[len(nearest) // 2]} for case in cases]


def _departures(results: Results, values: Mapping[str, Any]) -> int:
    """Count the varied settings of a case that differ from the plan as reported."""
    varied = values.keys() & {"framework", *results.study.varied()}
    return sum(not results.facts.is_as_reported(key, values[key]) for key in varied)


def replay_request(
    results: ExperimentResults, provenance: Mapping[str, Any], data: Mapping[str, Any]
) -> dict[str, Any]:
    """Return the request that replays a case's first stored run or, with the ``ending`` "lost", its first failure.

    The request uses calibrated or fixed parameters, as the folder did. If the run cannot be reproduced, the result is
    a message under the key ``words``.
    """
    point, is_changed = int(data.get("point", 0)), bool(data.get("changed"))
    playable = [(case["point"], case["changed"]) for case in watchable_cases(results, provenance)]
    if (point, is_changed) not in playable:
        return {"words": "The web app cannot replay the runs of this case."}
    part = _parts(results)[is_changed]
    rows = part.runs[(part.runs["point"] == point) & (part.runs["arm"] == "full")]
    rows = rows[rows["status"] == "done"].sort_values("replication")
    if data.get("ending") == "lost":
        rows = rows[rows["ending"] != "survived"]
    if not len(rows):
        return {"words": "This case has no stored run with that ending."}
    row, study = rows.iloc[0], part.study
    choice = _choice(study, study.rows()[point])
    choice |= {"seed": str(row["seed"]), "replication": str(row["replication"])}
    choice["fixed_parameters"] = part.basis == FIXED
    request = CeasefireRequest.parse(choice)
    scenario, k = request.resolved, request.replication
    digest = calibrated_digest(request.undrawn) if request.draws else scenario.digest()
    if (
        digest[:SHORT] != row["scenario"]
        or simulate_many(scenario, request.seed, range(k, k + 1))["days_survived"][0] != row["days_survived"]
    ):
        return {"words": "The model has changed since this run was stored, so it cannot be replayed."}
    return choice


def _parts(results: ExperimentResults) -> dict[bool, Results]:
    """Return the grids of cease-fires in a folder, by whether they have the change of a what-if."""
    if not results.study.declaration.allows("events"):
        return {}
    if isinstance(results, ChangeResults):
        return {False: results.results} | ({True: results.changed} if results.changed else {})
    return {False: results} if isinstance(results, Results) else {}


def _choice(study: Study, values: Mapping[str, Any]) -> dict[str, Any]:
    framework, settings = study.settings_at(values)
    days = {} if study.days is None else {"scenario.days": study.days}
    return {"framework": framework, "scenario": study.scenario, "settings": {**settings, **days}}


def _is_playable(choice: Mapping[str, Any]) -> bool:
    try:
        CeasefireRequest.parse(choice)
    except BadInput:
        return False
    return bool(choice["settings"].get("scenario.days", 0) <= MOST_DAYS)
