"""The page for analysts: settings compared, a framework checked, stored results, briefings, negotiations."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from functools import lru_cache
from itertools import zip_longest
from pathlib import Path
from typing import TYPE_CHECKING, Any

import numpy as np

from analysis.documents.briefing.briefing_files import page
from analysis.documents.briefing.shipped import load as stored_briefing
from analysis.effects.study_tables import rows_of_own_violator
from analysis.estimate_table import FIXED, MONITORING_ONLY, OWN
from analysis.estimators import Row, difference
from analysis.quantities import (
    HEADLINE,
    YEAR,
    Quantity,
    describe_period,
    format_quantity,
)
from analysis.results import Results
from environment import frameworks
from environment.errors import BadInput, CeasefireError
from environment.framework_text import clauses
from environment.log import lines
from environment.parameters import COMBINED, Spec, devices_last, schema
from environment.sentences import story
from environment.toml_files import read_text
from experiments.compiled import run, simulate_many
from experiments.design import OBSERVE_ONLY, run_again
from experiments.identity import SHORT
from experiments.keys import LOSS, VIOLATORS, violator_at
from experiments.parameter_sets import calibrated_digest, ordered_draws
from experiments.scenario import shipped, title_and_summary
from experiments.storage.folder import is_ours
from packaging_support.names import former_names
from page.estimates import RUNS, compared
from page.request import MOST_DAYS, PLAN, CeasefireRequest, baseline_request, own_framework

if not TYPE_CHECKING:
    __getattr__ = former_names(__name__)

MOST_PAIRS = 1000
"""Most years that a comparison simulates per arm."""
MOST_POINTS, MOST_FOLDERS = 500, 200
MAIN = (
    "violator", "reliability.coalition", "reliability.usa", "reliability.ukraine", "us.initial_stance",
    "verification.delay_hours", "verification.success", "monitoring.night", "opportunities.russia_per_day",
    "rules.russia", "rules.ukraine", "scenario.days",
)  # fmt: skip
"""Parameters that the form shows before anything is searched."""


# -- what can be set -------------------------------------------------------------------------------


def settings() -> dict[str, Any]:
    """Every parameter with its meaning, range, status and source; frameworks and scenarios by name."""
    known = schema()
    combined = {
        "violator": Spec(
            "violator", violator_at(float(known[LOSS].value)), "type", "assumed", known[LOSS].source,
            COMBINED["violator"].partition(":")[0], tuple(VIOLATORS),
        ),
        "reliability": replace(known["reliability.coalition"], key="reliability", meaning=COMBINED["reliability"]),
    }  # fmt: skip
    days = {"scenario.days": replace(known["scenario.days"], max=MOST_DAYS)}
    specs = [
        {
            "key": spec.key,
            "value": spec.value,
            "unit": spec.unit,
            "meaning": spec.meaning,
            "choices": list(spec.choices),
            "allowed": spec.allowed,
            "min": spec.min if np.isfinite(spec.min) else None,
            "max": spec.max if np.isfinite(spec.max) else None,
            "range": None if spec.low is None else [spec.low, spec.high],
            "source": f"{spec.status}; {spec.source}",
            "main": spec.key in MAIN,
            "calibrated": spec.key == "violator" or spec.key in ordered_draws()[0],
        }
        for spec in (combined | devices_last(known) | days).values()
    ]
    laws = {name: frameworks.load(name).title for name in frameworks.shipped()}
    return {
        "parameters": specs,
        "frameworks": laws,
        "caveats": {name: frameworks.caveats([name]) for name in laws},
        "scenarios": {name: title_and_summary(name)[0] for name in shipped()},
    }


def framework_text(data: Mapping[str, Any]) -> dict[str, Any]:
    """The text of a shipped framework under a name of its own, to be edited."""
    name = CeasefireRequest.parse(data).framework
    text = read_text(frameworks.DATA / "frameworks" / f"{name}.toml")
    return {"text": text.replace(f'name = "{name}"', f'name = "my-{name}"', 1)}


def check_framework(data: Mapping[str, Any]) -> dict[str, Any]:
    """What is wrong with a framework's text, or its clauses in English."""
    try:
        law = own_framework(str(data.get("text", "")))
    except BadInput as fault:
        return {"faults": fault.lines()}
    return {"faults": [], "title": law.title, "clauses": [clause.sentence for clause in clauses(law)]}


# -- two settings beside each other ----------------------------------------------------------------


def compare(data: Mapping[str, Any]) -> dict[str, Any]:
    """Compare two settings on the same replications: each quantity, its change, and a run that ends differently.

    The estimates are those of ``ceasefire compare`` with B's seed. Without an A, B is compared with monitoring only.
    """
    b = replace(CeasefireRequest.parse(data["b"]), fixed_parameters=False)
    a = (
        replace(CeasefireRequest.parse(data["a"]), seed=b.seed, fixed_parameters=False)
        if data.get("a")
        else None
    )
    days = [float(each.undrawn.values["scenario.days"]) for each in (a or b, b)]
    count = max(2, int(min(int(data.get("runs", RUNS)), MOST_PAIRS * min(1.0, YEAR / max(days)))))

    known: dict[str, bytes] = {}
    second = compared(b, count, known, seed=b.seed)
    first, arm = (compared(a, count, known, seed=b.seed), OWN) if a else (second, MONITORING_ONLY)
    before, after = first.points[0].arms[arm], second.points[0].arms[OWN]
    rows = [
        {
            "name": quantity.words.format(year=describe_period(min(*days, YEAR))),
            "a": _written(quantity, first.row(quantity.key, 0, arm=arm)),
            "b": _written(quantity, second.row(quantity.key, 0)),
            "change": _written(quantity, difference(quantity.key, after, before)),
        }
        for quantity in HEADLINE
    ]
    different = np.flatnonzero(np.asarray(before.runs["ending"]) != np.asarray(after.runs["ending"]))
    both = (a or baseline_request(b, OBSERVE_ONLY), b)
    return {
        "runs": count,
        "basis": second.basis,
        "rows": rows,
        "apart": len(different),
        "example": str(different[0]) if len(different) else None,
        "parting": _first_difference(both, int(different[0])) if len(different) else None,
    }


def _first_difference(requests: Sequence[CeasefireRequest], replication: int) -> Sequence[str]:
    """Return the first events in which a replication differs between two settings, one event of each."""
    both = (
        story(run(replace(each, replication=replication).resolved, each.seed, replication)[0])
        for each in requests
    )
    return next(pair for pair in zip_longest(*both, fillvalue="nothing more") if pair[0] != pair[1])


def _written(quantity: Quantity, row: Row) -> str:
    return format_quantity(quantity, row.estimate, row.low, row.high)


def log(data: Mapping[str, Any]) -> str:
    """The whole event log of a cease-fire, byte for byte as ``ceasefire run --log`` writes it."""
    request = CeasefireRequest.parse(data)
    rows, _ = run(request.resolved, request.seed, request.replication)
    return "".join(f"{line}\n" for line in lines(rows))


# -- stored results --------------------------------------------------------------------------------


def folders(root: Path) -> list[str]:
    """Names of the results folders that may be opened: folders of ours, and no links."""
    try:
        children = sorted(root.iterdir())
    except OSError:
        return []
    return [path.name for path in children if not path.is_symlink() and path.is_dir() and _ours(path)][
        :MOST_FOLDERS
    ]


def _ours(path: Path) -> bool:
    try:
        return is_ours(path)
    except (OSError, CeasefireError):
        return False


def folder_of(root: Path, name: object) -> Path:
    """A results folder of the list.

    Raises
    ------
    BadInput
        For any other name, and for a folder in which something is a link: it could lead anywhere.
    """
    if name not in folders(root):
        raise BadInput("results folder", name, "one of the list")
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
    """A results folder: its question, its design points with what was measured, and its report if there is one."""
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
        "caveats": results.study.caveats(),
        "path": str(folder.relative_to(Path.cwd()) if folder.is_relative_to(Path.cwd()) else folder),
        "varied": ", ".join(results.parameters),
        "runs": len(results.runs),
        "basis": results.basis,
        "heads": heads,
        "points": points,
        "report": (folder / "report" / "report.html").is_file(),
    }


def stored_run(root: Path, data: Mapping[str, Any]) -> dict[str, Any]:
    """The request for the first stored run of a design point, or of those that end early.

    The request has the folder's kind of run. If the model has changed since, the command that shows the
    run with the version that stored it is returned instead.
    """
    results = _opened(folder_of(root, data.get("folder")))
    runs, study, point = results.runs, results.study, int(data.get("point", 0))
    rows = runs[(runs["point"] == point) & (runs["arm"] == "full")]
    if not len(rows):
        raise BadInput("design point", point, "one of the table")
    rows = rows[rows["status"] == "done"].sort_values("replication")
    if data.get("ending") == "lost":
        rows = rows[rows["ending"] != "survived"]
    if not len(rows):
        return {"words": "No further run of this point ends so."}
    row = rows.iloc[0]
    framework, settings = study.settings_at(study.rows()[point])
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
        return {"words": "The model has changed since, so this run would take another course. With the version that "
                f"stored it, this command shows it: {command}"}  # fmt: skip
    return choice


# -- briefing and talks ----------------------------------------------------------------------------


@lru_cache(maxsize=16)
def briefing(name: str) -> str:
    """The briefing on a shipped framework as a page, from numbers that are part of the package.

    Raises
    ------
    BadInput
        If this version of the model has none.
    """
    made = stored_briefing(name)
    if made is None:
        raise BadInput("briefing", name, f"a shipped framework; `ceasefire brief {PLAN}` simulates one")
    return page(made, command=f"ceasefire brief {name}")


def talks(data: Mapping[str, Any], progress: Callable[[int, int], None]) -> dict[str, Any]:
    """One negotiation, round by round, as ``ceasefire talks`` prints it.

    Parameters
    ----------
    progress
        Called with the number of cease-fires simulated for the negotiators, which takes a while the first time.
    """
    from analysis.talks.negotiation import course_lines
    from experiments.talks.engine import course, prepare
    from experiments.talks.setting import resolve_talks

    request = CeasefireRequest.parse(data)
    setting = resolve_talks(PLAN, request.scenario, {}, None)
    worth = prepare(setting, progress)
    negotiation = course(setting, request.seed, request.replication, "compiled")
    return {"lines": "\n".join(course_lines(setting, worth, negotiation)).split("\n")}
