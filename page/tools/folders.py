"""List and read results folders for the web app, and find stored runs to replay."""

from __future__ import annotations

from collections.abc import Mapping
from functools import lru_cache
from pathlib import Path
from typing import Any

from analysis.answers.caveats import study_caveats
from analysis.answers.without_effect import as_simulated
from analysis.effects.study_tables import rows_of_own_violator
from analysis.estimation.estimate_table import FIXED
from analysis.estimation.quantities import (
    HEADLINE,
    describe_period,
    format_quantity,
)
from analysis.results import Results
from analysis.wording.assumptions import assuming
from analysis.wording.setting_words import describe_study
from environment.errors import BadInput, CeasefireError
from experiments.compiled import simulate_many
from experiments.designs.design import run_again
from experiments.storage.folder import is_ours
from experiments.uncertainty.parameter_sets import calibrated_digest
from experiments.versioning.identity import SHORT
from page.request import CeasefireRequest

MOST_POINTS, MOST_FOLDERS = 500, 200


def folders(root: Path) -> list[str]:
    """Return the names of the results folders in `root`, leaving out symbolic links."""
    try:
        children = sorted(root.iterdir())
    except OSError:
        return []
    return [
        path.name for path in children if not path.is_symlink() and path.is_dir() and _is_results_folder(path)
    ][:MOST_FOLDERS]


def _is_results_folder(path: Path) -> bool:
    try:
        return is_ours(path)
    except (OSError, CeasefireError):
        return False


def folder_of(root: Path, name: object) -> Path:
    """Return the path of the results folder with this name in `root`.

    Raises
    ------
    BadInput
        If `folders` does not list the name, or the folder contains a symbolic link, which could point anywhere.
    """
    if name not in folders(root):
        raise BadInput("results folder", name, "one of the listed folders")
    folder = root / str(name)
    linked = next((path.name for path in (*folder.iterdir(), *folder.glob("*/*")) if path.is_symlink()), None)
    if linked:
        raise BadInput("results folder", name, f"a folder without links ({linked} is a link)")
    return folder


@lru_cache(maxsize=2)
def _results(folder: Path, changed: int) -> Results:
    return Results(folder)


def _opened(folder: Path) -> Results:
    return _results(folder, max(path.stat().st_mtime_ns for path in folder.iterdir()))


def stored(root: Path, data: Mapping[str, Any]) -> dict[str, Any]:
    """Return a results folder's question, the estimates at each design point, and whether it has a report."""
    folder = folder_of(root, data.get("folder"))
    results = _opened(folder)
    table = rows_of_own_violator(results.headline(), results.study)
    own = table[table["arm"] == "full"]
    points = [
        {
            "point": int(row["point"]),
            "values": ", ".join(map(str, results.study.rows()[int(row["point"])].values())),
            **{
                quantity.key: format_quantity(
                    quantity, *(row[quantity.key + end] for end in ("", "_low", "_high"))
                )
                for quantity in HEADLINE
                if quantity.key in row
            },
        }
        for row in own.head(MOST_POINTS).to_dict("records")
    ]
    heads = {
        quantity.key: quantity.head.format(year=describe_period(results.horizon)) for quantity in HEADLINE
    }
    return {
        "title": results.study.title,
        "question": results.study.question,
        "made": str(results.made_by),
        "caveats": study_caveats(results.study),
        "settings": " ".join(assuming(describe_study(as_simulated(results.study)))),
        "what_if": results.what_if_note,
        "path": str(folder.relative_to(Path.cwd()) if folder.is_relative_to(Path.cwd()) else folder),
        "varied": ", ".join(results.parameters),
        "runs": len(results.runs),
        "basis": results.basis,
        "heads": heads,
        "points": points,
        "report": (folder / "report" / "report.html").is_file(),
    }


def stored_run(root: Path, data: Mapping[str, Any]) -> dict[str, Any]:
    """Return the request that replays a design point's first stored run, or its first run that ends early.

    The request uses calibrated or fixed parameters, as the folder did. If the run cannot be reproduced, the result is
    a message under the key ``words``.
    """
    results = _opened(folder_of(root, data.get("folder")))
    runs, study, point = results.runs, results.study, int(data.get("point", 0))
    rows = runs[(runs["point"] == point) & (runs["arm"] == "full")]
    if not len(rows):
        raise BadInput("design point", point, "a design point in the table")
    rows = rows[rows["status"] == "done"].sort_values("replication")
    if data.get("ending") == "lost":
        rows = rows[rows["ending"] != "survived"]
    if not len(rows):
        return {"words": "This design point has no stored run with that ending."}
    row = rows.iloc[0]
    framework, settings = study.settings_at(study.rows()[point])
    if point in study.ranges():
        command = (
            f"{run_again(study, framework, settings, int(row['seed']))} --replication {row['replication']}"
        )
        return {"words": f"The web app cannot replay a run with ranges. Use this command: {command}"}
    days = {} if study.days is None else {"scenario.days": study.days}
    choice: dict[str, Any] = {
        "framework": framework,
        "scenario": study.scenario,
        "settings": {**settings, **days},
    }
    choice |= {"seed": str(row["seed"]), "replication": str(row["replication"])}
    choice["fixed_parameters"] = results.basis == FIXED
    request = CeasefireRequest.parse(choice)
    scenario, k = request.resolved, request.replication
    digest = calibrated_digest(request.undrawn) if request.draws else scenario.digest()
    if (
        digest[:SHORT] != row["scenario"]
        or simulate_many(scenario, request.seed, range(k, k + 1))["days_survived"][0] != row["days_survived"]
    ):
        command = f"{run_again(study, framework, settings, request.seed)} --replication {k}"
        return {
            "words": "The model has changed since this run was stored, so it cannot be replayed here. "
            f"Run this command with the version that stored it: {command}"
        }
    return choice
