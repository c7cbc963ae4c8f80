"""The full text report of a search for better frameworks."""

from __future__ import annotations

import textwrap
from collections.abc import Mapping, Sequence

from analysis.wording.tables import text_table
from ceasefire.solvers.design.improve import SingleChange
from ceasefire.solvers.design.objectives import NAMES, Evaluation, format_objective, settings
from ceasefire.solvers.design.pipeline import SearchResult
from ceasefire.solvers.design.robustness import ALL
from ceasefire.solvers.design.wording import changed_clauses, describe_changes, gains
from environment.frameworks.text import describe
from environment.support.formatting import counted, estimated, filled, listed

NOTE = (
    "The results reflect the model's assumptions: promises are taken to be equally reliable however harsh they are. "
    "The search compares frameworks, and is not advice on forces or rules of engagement."
)
SHORT: Mapping[str, str] = {name: settings()["objectives"][name]["short"] for name in NAMES}


def sentence(result: SearchResult) -> str:
    """Return a description of the smallest improvement to the plan that was found, or say that there is none."""
    own, improvement, names = result.own, result.improvement, result.question.names
    if improvement is None:
        if result.interrupted in ("search", "changes of the plan"):
            return "The search was interrupted before all changes to the plan had been evaluated."
        all_of = listed([SHORT[name] for name in names])
        least = settings()["limits"]["worthwhile"]
        return (
            f"{len(result.everyone)} frameworks were evaluated. Among those that the search can propose, none is at "
            f"least as good as the plan in {all_of} and clearly better in one of them (by {least:.0%} of "
            "the range from the best framework found to the worst built-in one)."
        )
    better = [n for n in names if getattr(improvement.entry.objectives, n) < getattr(own.objectives, n)]
    same = [SHORT[n] for n in names if n not in better]
    unchanged = f", and leave {listed(same)} as {'they are' if len(same) > 1 else 'it is'}" if same else ""
    count = counted(len(improvement.changes), "change")
    text = (
        f"{count} would make the plan better in {listed([SHORT[n] for n in better])}{unchanged}: "
        f"{describe_changes(improvement.changes)}. "
        f"That changes {gains(NAMES, own.objectives, improvement.entry.objectives, SHORT)}."
    )
    return text + _robustness_sentence(result)


def _robustness_sentence(result: SearchResult) -> str:
    """Return a sentence on how many sampled parameter sets confirm the improvement; empty if none were sampled."""
    improvement = result.improvement
    who = (
        "best"
        if improvement is not None and improvement.entry.digest == result.best[0].digest
        else "improvement"
    )
    every = result.robustness.get(who, [])
    parts = [f"{each.better} of {each.draws} {each.source}" for each in every if each.name == ALL]
    return f" It dominates the plan in {listed(parts)}." if parts else ""


def beaten(result: SearchResult) -> str:
    """Return a sentence that says whether the genetic search beat a random search with the same budget."""
    search, random = result.volumes["search"], result.volumes["random"]
    counts = [len(run.entries(result.book)) for run in (result.search, result.random)]
    budget = f"{counts[0]} and {counts[1]} frameworks, seed {result.question.seed}"
    numbers = f"their normalised hypervolumes are {search:.3f} and {random:.3f} ({budget})"
    if counts[0] != counts[1]:
        return f"The genetic and random searches cannot be compared, because their budgets differ: {numbers}."
    if search > random:
        return f"The genetic search beat a random search with the same budget: {numbers}."
    return (
        f"The genetic search did NOT beat a random search with the same budget: {numbers}. Treat its results as "
        "a random sample, or increase the budget."
    )


def as_text(result: SearchResult, evaluated: str) -> str:
    """Return the full report of a search, starting with the text `evaluated` on how frameworks were evaluated."""
    parts = [evaluated, "", "Pareto front", _front(result), "", "Built-in frameworks", _shipped(result), ""]
    parts += [_filled(sentence(result))]
    if result.improvement is not None:
        for clause, ours, theirs in changed_clauses(result.own.framework, result.improvement.entry.framework):
            parts += [
                _filled(f"[{clause}] {theirs or 'left out.'}", "  "),
                _filled(f"in the plan: {ours or 'nothing'}", "    "),
            ]
    if result.singles:
        parts += ["", "Effect of single changes to the plan on each objective", _singles(result)]
    parts += ["", f"Proposed ({result.best[1]})", describe(result.proposed).rstrip()]
    if result.robustness:
        parts += [
            "",
            "Share of sampled parameter sets in which the framework is better than the plan (95% intervals)",
            _robustness(result),
        ]
    parts += ["", _filled(beaten(result)), _filled(NOTE)]
    if result.interrupted:
        parts += [_filled(f"Interrupted during: {result.interrupted}. These are the results so far.")]
    return "\n".join(parts)


def _row(entry: Evaluation) -> list[str]:
    return [
        entry.framework.name,
        *(format_objective(name, getattr(entry.objectives, name)) for name in NAMES),
    ]


def _front(result: SearchResult) -> str:
    most, every = int(settings()["printed"]["front"]), result.front
    step = max(1, -(-len(every) // most))
    rows = [[*_row(each), len(each.framework.tiers), each.origin] for each in every[::step]]
    more = f"\n{len(rows)} of {len(every)} shown, evenly spaced in the first objective" if step > 1 else ""
    return _table(rows, ["", *(SHORT[n] for n in NAMES), "tiers", "found by"]) + more


def _shipped(result: SearchResult) -> str:
    rows = []
    for each in result.positions:
        names = each.dominated_by
        by = "on the front" if each.on_front else f"{len(names)}, among them {names[0]}"
        rows.append([*_row(each.entry), by, f"{each.distance:.2f}"])
    text = _table(rows, ["", *(SHORT[n] for n in NAMES), "dominated by", "distance"])
    left = "; ".join(f"{name}: {why}" for name, why in result.left_out.items())
    return f"{text}\nNot used as starting points, because the search cannot represent them: {left}"


def _singles(result: SearchResult) -> str:
    most = int(settings()["printed"]["changes"])
    own = result.own.objectives
    picked: dict[str, SingleChange] = {}
    for name in NAMES:
        ranked = sorted(result.singles, key=lambda s: getattr(s.entry.objectives, name) - getattr(own, name))
        picked |= {s.change: s for s in ranked[:most]}
    rows = [
        [
            textwrap.fill(single.change, 60),
            *(f"{getattr(single.entry.objectives, n) - getattr(own, n):+.3g}" for n in NAMES),
        ]
        for single in picked.values()
    ]
    return _table(rows, ["best changes for each objective", *(SHORT[n] for n in NAMES)]) + (
        f"\n{len(rows)} of {len(result.singles)} changes"
    )


def _robustness(result: SearchResult) -> str:
    rows = []
    for who, every in result.robustness.items():
        for each in every:
            share = estimated(float(each.share), float(each.low), float(each.high), 2)
            rows.append([who, each.source, SHORT.get(each.name, each.name), share, each.equal, each.draws])
    return _table(rows, ["", "sample", "objective", "better", "ties", "sets"])


def _table(rows: Sequence[Sequence[object]], heads: Sequence[str]) -> str:
    return text_table(heads, "l", ([*map(str, row)] for row in rows)).text()


def _filled(text: str, indent: str = "") -> str:
    return filled(text, first=indent, rest=indent)
