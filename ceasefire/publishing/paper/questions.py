"""Answer the questions of ``paper.toml`` with `Results.about`, and keep the estimates as one small table per step.

Many of them replay runs. The documents read the table, so that they need no engine.
"""

from __future__ import annotations

import io
from collections.abc import Iterable, Iterator

import pandas as pd

from analysis.estimation.estimate_table import OWN
from analysis.estimation.estimates import Estimate
from analysis.estimation.estimators import difference
from analysis.estimation.event_counts import count
from analysis.formats.table_files import csv_text
from analysis.results.experiment_results import ExperimentResults
from analysis.results.opening import open_result
from analysis.results.quantity_results import QuantityResults
from analysis.results.question import Asked
from analysis.results.result import Result
from analysis.results.sampled_results import SampledResults
from analysis.wording.named_numbers import NamedEstimate, name_of, number
from ceasefire.publishing.paper.directions import direction_estimates
from ceasefire.publishing.paper.plan import PaperQuestion, PaperResults
from ceasefire.publishing.paper.screening import screened_arms
from experiments.storage.folder import store_file

CHANGE = "change"
"""Ends the name of a paired change from a factor's first level. Its interval allows for the number of changes."""


def answers_file(step: str) -> str:
    """Return the name of a step's table of answers, both in its results folder and among the committed estimates."""
    return f"{step}-answers.csv"


def unanswered(results: PaperResults) -> list[str]:
    """Return the stored steps whose folders lack the answers to the current questions."""
    return [step for step in filter(results.is_stored, results.plan.steps) if not _is_answered(results, step)]


def _is_answered(results: PaperResults, step: str) -> bool:
    file, questions = results.folder(step) / answers_file(step), results.plan.questions_of(step)
    stored = pd.read_csv(file).set_index("question")["arguments"].to_dict() if file.is_file() else {}
    return not questions or stored == {name: question.arguments for name, question in questions.items()}


def answers_csv(results: PaperResults, step: str, workers: int | None = 1) -> bytes:
    """Return a step's stored table of answers, or compute it from the runs if it lacks a current question."""
    if _is_answered(results, step):
        return (results.folder(step) / answers_file(step)).read_bytes()
    swept = open_result(results.folder(step))
    assert isinstance(swept, ExperimentResults)
    rows = []
    for name, question in results.plan.questions_of(step).items():
        for part, estimate in _estimates(swept, question, workers):
            place = {"question": name, "part": part}
            rows.append(place | estimate.as_row() | {"arguments": question.arguments})
    return csv_text(pd.DataFrame(rows)).encode()


def _estimates(
    swept: ExperimentResults, question: PaperQuestion, workers: int | None
) -> Iterable[tuple[object, Estimate]]:
    """Answer a question, and return each estimate with the part of its name that follows the question's."""
    if question.screen:
        assert isinstance(swept, SampledResults) and swept.pooled and isinstance(question.quantity, str)
        arms = screened_arms(swept.pooled.table.points[0].arms, *question.screen)
        return [("", difference(question.quantity, arms[OWN], arms[question.baseline]))]
    if question.directions:
        assert isinstance(swept, SampledResults) and swept.pooled
        own, baseline = (swept.pooled.table.points[0].arms[name] for name in (OWN, question.baseline))
        return [
            (name_of(key, part), estimate)
            for key in question.quantity
            for part, estimate in direction_estimates(key, own, baseline).items()
        ]
    options = question.model_dump(include={"baseline", "by", "same_days", "where"})
    return _parts(question, swept.about(_quantity(question), workers=workers, **options))


def _parts(question: PaperQuestion, answer: Result) -> Iterator[tuple[object, Estimate]]:
    """Yield each estimate of an answer with the part of its name that follows the question's."""
    if not question.across:
        for row in answer.estimate_rows():
            yield row.factors[question.by] if question.by else "", row.estimate
        return
    assert isinstance(answer, QuantityResults)
    for row in answer.estimate_rows():
        yield name_of(row.quantity, row.factors[question.across]), row.estimate
    for effect in answer.main_effects(by_case=True).to_dict("records"):
        change = Estimate(effect["change"], effect["low"], effect["high"], effect["mc_error"])
        yield name_of(effect.get("quantity", question.quantity), effect["end"], CHANGE), change


def _quantity(question: PaperQuestion) -> Asked | list[str]:
    if not question.conditions:
        return question.quantity
    assert isinstance(question.quantity, str)
    matching = count(question.quantity, **question.conditions)
    return matching / count(question.quantity) if question.as_share else matching


def store_answers(results: PaperResults, step: str, workers: int | None) -> None:
    """Add the table of answers to a step's results folder, if the paper has questions about it."""
    if results.plan.questions_of(step):
        store_file(results.folder(step), answers_file(step), answers_csv(results, step, workers))


def answer_numbers(results: PaperResults, step: str) -> Iterator[NamedEstimate]:
    """Yield the answers about a step with their Monte Carlo intervals, named ``QUESTION[.PART]``."""
    if not (questions := results.plan.questions_of(step)):
        return
    rows = pd.read_csv(io.BytesIO(answers_csv(results, step)), dtype={"part": str})
    for row in rows.to_dict("records"):
        name, question = row["question"], questions[row["question"]]
        factor = question.by or question.across or ("part" if question.directions else "")
        yield number(
            name_of(name, row["part"]) if factor else name,
            row["estimate"],
            low=row["low"],
            high=row["high"],
            digits=question.digits,
            what=f"{question.what}, {factor} {row['part']}" if factor else question.what,
            source=f"{answers_file(step)}: question={name}",
            replay=(results.at_default().command(step),),
        )
