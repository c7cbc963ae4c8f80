"""Export the result of a framework search as CSV and JSON, and the proposed framework as TOML."""

from __future__ import annotations

from dataclasses import asdict
from typing import Any

import pandas as pd
import tomli_w

from ceasefire.solvers.design.design_text import NOTE, beaten, sentence
from ceasefire.solvers.design.objectives import NAMES, Evaluation, settings
from ceasefire.solvers.design.pipeline import SearchResult
from ceasefire.solvers.design.space import plain_values
from ceasefire.solvers.design.wording import changed_clauses
from environment.frameworks import framework as frameworks
from environment.frameworks.framework import Framework
from environment.frameworks.text import differences

DIGITS = ".10g"


def framework_toml(framework: Framework, comment: str) -> str:
    """Return a framework as the text of a TOML file that starts with `comment`."""
    heading = "".join(f"# {line}\n" for line in comment.splitlines())
    return heading + tomli_w.dumps(frameworks.to_mapping(framework))


def front_csv(result: SearchResult) -> str:
    """Return a CSV table of all evaluated frameworks, their objectives and whether they are on the Pareto front."""
    own = {each.digest for each in result.front}
    rows = []
    for each in result.everyone:
        values = [format(getattr(each.objectives, name), DIGITS) for name in NAMES]
        on_front = "yes" if each.digest in own else "no"
        rows.append(
            [each.framework.name, each.digest, each.origin, len(each.framework.tiers), *values, on_front]
        )
    return _csv(["name", "digest", "found_by", "tiers", *NAMES, "on_front"], rows)


def changes_csv(result: SearchResult) -> str:
    """Return a CSV table of single changes to the plan and their effect on each objective."""
    own = result.own.objectives
    rows = [
        [
            each.change,
            each.clause,
            *(format(getattr(each.entry.objectives, n) - getattr(own, n), DIGITS) for n in NAMES),
            each.entry.digest,
        ]
        for each in result.singles
    ]
    return _csv(["change", "clause", *NAMES, "digest"], rows)


def _csv(heads: list[str], rows: list[list[Any]]) -> str:
    return pd.DataFrame(rows, columns=heads).to_csv(index=False, lineterminator="\n")


def summary(result: SearchResult, evaluated: str) -> dict[str, Any]:
    """Return the result of a search as JSON-compatible values; `evaluated` describes the evaluation method."""
    q = result.question
    units = settings()["objectives"]
    return {
        "seed": q.seed,
        "budget": q.budget,
        "settings": dict(q.fixed),
        "tiers": list(result.space.by_name["tiers"].options),
        "without": list(q.without),
        "evaluated": len(result.everyone),
        "evaluated_by": evaluated,
        "interrupted": result.interrupted or None,
        "objectives": {name: units[name] | {"chosen": name in q.names} for name in NAMES},
        "front": [_entry(result, each) for each in result.front],
        "plan": _entry(result, result.own),
        "shipped": {
            each.entry.framework.name: _entry(result, each.entry)
            | {"on_front": each.on_front, "dominated_by": list(each.dominated_by), "distance": each.distance}
            for each in result.positions
        },
        "not_expressed": result.left_out,
        "best": _entry(result, result.best[0]) | {"chosen_as": result.best[1]},
        "improvement": _improvement(result),
        "sentence": sentence(result),
        "note": NOTE,
        "changes": [
            {"change": each.change, "clause": each.clause, "objectives": asdict(each.entry.objectives)}
            for each in result.singles
        ],
        "robustness": {
            who: [asdict(each) | {"share": each.share} for each in every]
            for who, every in result.robustness.items()
        },
        "hypervolume": _volumes(result),
    }


def _improvement(result: SearchResult) -> dict[str, Any] | None:
    improvement, own = result.improvement, result.own.framework
    if improvement is None:
        return None
    clauses = changed_clauses(own, improvement.entry.framework)
    return _entry(result, improvement.entry) | {
        "changes": [{"clause": each.clause, "words": each.description} for each in improvement.changes],
        "clauses": [{"clause": name, "plan": ours, "improved": theirs} for name, ours, theirs in clauses],
    }


def _volumes(result: SearchResult) -> dict[str, Any]:
    measured, names = result.objective_range, result.question.names
    return result.volumes | {
        "ideal": dict(zip(names, measured.ideal.tolist(), strict=True)),
        "reference": dict(zip(names, measured.worst.tolist(), strict=True)),
        "sentence": beaten(result),
    }


def _entry(result: SearchResult, entry: Evaluation) -> dict[str, Any]:
    return {
        "name": entry.framework.name,
        "digest": entry.digest,
        "found_by": entry.origin,
        "objectives": asdict(entry.objectives),
        "framework": plain_values(entry.framework),
        "differences": differences(result.own.framework, entry.framework),
    }
