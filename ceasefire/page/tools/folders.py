"""Answer from a results folder as `ceasefire.load` does, without writing to it or simulating."""

from __future__ import annotations

from collections.abc import Mapping
from contextlib import suppress
from functools import lru_cache
from pathlib import Path
from typing import Any

from analysis.estimation.arms import YEAR
from analysis.estimation.quantities import KEYS_BY_TOPIC, ONE_YEAR_SURVIVAL, SURVIVAL_TO_HORIZON
from analysis.estimation.quantity_names import name_of
from analysis.estimation.talks_quantities import TOPIC
from analysis.estimation.vocabulary import Measure
from analysis.results.experiment_results import ExperimentResults
from analysis.results.opening import open_result
from analysis.results.result import Result
from analysis.wording.labels import outcome_words
from analysis.wording.phrases import capital
from ceasefire.page.answer import answer_chart, answer_memo, answer_tables, answer_words
from ceasefire.page.tools.folder_list import MOST_FOLDERS, folder_of
from ceasefire.page.tools.folder_runs import replay_request, watchable_cases
from ceasefire.page.tools.setting_list import SURVIVAL_LABELS
from environment.errors import BadInput, CeasefireError, FolderInUse
from experiments.storage.finished_copy import finished_state
from experiments.storage.folder import read_provenance
from experiments.storage.integrity import is_finished

type Topics = dict[str, dict[str, str]]
"""The labels of quantities, by topic and name."""


def stored_answer(root: Path, data: Mapping[str, Any]) -> dict[str, Any]:
    """Return the answer of a ``folder``, or its answer ``about`` another quantity, and what else it offers.

    With ``memo`` in the request, return only the ``memo``. If the runs allow no answer about the quantity, or no
    chart, the result has the reason under ``refusal``. Every result has the `folder_state` from which it comes.
    """
    folder = folder_of(root, data.get("folder"))
    state = _state(folder)
    results, provenance = _opened(folder, state), _provenance(folder)
    quantities, about = _quantities(results, provenance), data.get("about")
    found: dict[str, Any] = {
        "state": state,
        "quantities": quantities,
        "cases": watchable_cases(results, provenance),
        "report": (folder / "report" / "report.html").is_file(),
    }
    try:
        result = _asked(results, about, quantities)
    except BadInput as fault:
        return found | {"refusal": f"This folder cannot answer about that. Choose {fault.allowed}."}
    if data.get("memo"):
        return {"state": state, "memo": answer_memo(result)}
    found |= answer_words(result) | answer_tables(result) | {"code": _python_code(folder, about)}
    try:
        return found | answer_chart(result)
    except CeasefireError as fault:
        return found | {"refusal": f"There is no chart: {fault}"}


def stored_question(root: Path, data: Mapping[str, Any]) -> dict[str, str]:
    """Return the ``question`` that a ``folder`` answers, or the ``obstacle`` to opening it, for the list of folders."""
    try:
        folder = folder_of(root, data.get("folder"))
    except CeasefireError:
        return {"obstacle": "Cannot be opened"}
    try:
        return {"question": _question(folder, _state(folder))}
    except FolderInUse:
        return {"obstacle": "Still being written"}
    except CeasefireError:
        return {"obstacle": "Cannot be opened" if is_finished(folder) else "Unfinished"}


def stored_run(root: Path, data: Mapping[str, Any]) -> dict[str, Any]:
    """Return the `replay_request` for a run of a ``folder``, with its `folder_state`."""
    folder = folder_of(root, data.get("folder"))
    state = _state(folder)
    return replay_request(_opened(folder, state), _provenance(folder), data) | {"state": state}


def folder_state(root: Path, data: Mapping[str, Any]) -> dict[str, str]:
    """Return the ``state`` of a ``folder``: a text that changes with its files, and is empty if it cannot be found."""
    try:
        return {"state": _state(folder_of(root, data.get("folder")))}
    except CeasefireError:
        return {"state": ""}


def _provenance(folder: Path) -> Mapping[str, Any]:
    return read_provenance(finished_state(folder)) or {}


def _state(folder: Path) -> str:
    latest = 0
    for path in (folder, *folder.rglob("*")):
        with suppress(FileNotFoundError):  # a running sweep renames its files
            latest = max(latest, path.stat().st_mtime_ns)
    return str(latest)  # JavaScript would round so large a number


@lru_cache(maxsize=3)
def _opened(folder: Path, state: str) -> ExperimentResults:
    try:
        return open_result(folder)
    except FolderInUse:
        raise FolderInUse(
            f"“{folder.name}” is still being written. Wait until its sweep has ended."
        ) from None


@lru_cache(maxsize=MOST_FOLDERS)
def _question(folder: Path, state: str) -> str:
    return open_result(folder).displayed().question


def _asked(results: ExperimentResults, about: str | None, quantities: Topics) -> Result:
    """Return the answer about one of the `quantities` or, without one, the folder's own."""
    if not about:
        return results
    if not any(about in labels for labels in quantities.values()):
        raise BadInput("quantity", about, "a quantity from the list")
    return results.about(about)


def _quantities(results: ExperimentResults, provenance: Mapping[str, Any]) -> Topics:
    """Return the quantities that a visitor may ask about. They come from stored columns, and need no replay."""
    if listed := results.study.declaration.reader().listed_quantities:
        return {TOPIC: {name: capital(quantity.words) for name, quantity in listed.items()}}
    days = results.study.days or YEAR
    topics = {
        topic: {
            name_of(key): _label(key, days)
            for key in keys
            if key not in (ONE_YEAR_SURVIVAL, SURVIVAL_TO_HORIZON)
        }
        for topic, keys in KEYS_BY_TOPIC.items()
    }
    if own := provenance.get("own_outcomes"):
        return {"Your own outcomes": {name: capital(outcome_words(name)) for name in own}, **topics}
    return topics


def _label(key: str, days: float) -> str:
    return capital(SURVIVAL_LABELS.get(key) or Measure.named(key, days=days).noun)


def _python_code(folder: Path, about: str | None) -> str:
    """Return a program that gives the same answer, table and memo."""
    path = folder.relative_to(Path.cwd()) if folder.is_relative_to(Path.cwd()) else folder
    call = f"ceasefire.load({path.as_posix()!r})"
    if about:
        call += f".about({about!r})"
    return f"import ceasefire\n\nresults = {call}\nprint(results)\ntable = results.tidy()\nresults.memo()\n"
