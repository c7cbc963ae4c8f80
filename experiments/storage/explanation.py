"""Recognise the folder of ``why``. Its answer also rests on the runs that it explains, so no sweep can restore it."""

from __future__ import annotations

from pathlib import Path

from environment.support.file_limits import limited
from experiments.designs.study import Study
from experiments.storage.layout import ANSWER_NUMBERS, ANSWER_WORDS, CHART, EXPLANATION

WHY = "why"
ALL_MECHANISMS = "all mechanisms on"
MARKS = {ANSWER_WORDS: f"\n| {ALL_MECHANISMS}", ANSWER_NUMBERS: f"\n{ALL_MECHANISMS},"}
"""The start of a row that only an explanation has, by file."""


def is_explanation(study: Study) -> bool:
    """Return whether ``why`` designed a study."""
    return study.name == WHY and any(case.endswith(ALL_MECHANISMS) for case in study.named.get("case", ()))


def explanation_files(folder: Path, study: Study) -> list[str]:
    """Return the names of the answer files in a study's folder that hold an explanation."""
    if not is_explanation(study):
        return []
    present = [name for name in MARKS if (folder / name).is_file()]
    explaining = [name for name in present if MARKS[name].encode() in limited(folder / name).read_bytes()]
    return [*explaining, CHART, EXPLANATION] if explaining else []
