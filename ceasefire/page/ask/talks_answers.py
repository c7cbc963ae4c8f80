"""Precompute the answers of *Ask* on the talks: the main guarantees, for each position of Russia and each pressure.

``python -m ceasefire.page.ask.talks_answers`` regenerates them, as does ``ceasefire findings --all``. It simulates only
if the stored runs are outdated.
"""

from __future__ import annotations

import json
import sys

from ceasefire.page.ask import talks_runs
from ceasefire.page.ask.talks_controls import GUARANTEE, MAIN_GUARANTEES, SIDE_BY_SIDE, TALKS_CONTROLS
from ceasefire.page.ask.talks_question import TalksQuestion
from ceasefire.page.document import TALKS_ANSWERS
from environment.support.user_files import write_file
from experiments.storage.journal import journal
from experiments.versioning.outdated import read_precomputed

FILE = TALKS_ANSWERS


def questions() -> dict[str, dict[str, str]]:
    """Return the values of the controls for each precomputed answer. Its key joins them with spaces."""
    usual = {name: control.usual for name, control in TALKS_CONTROLS.items()}
    asked = [
        {GUARANTEE: guarantee, **usual, **situation}
        for situation in talks_runs.situations()
        for guarantee in (SIDE_BY_SIDE, *MAIN_GUARANTEES)
    ]
    return {" ".join(values.values()): values for values in asked}


def why_outdated() -> str:
    """Return why the precomputed answers or their runs are outdated; an empty string if they are current."""
    return talks_runs.why_outdated() or talks_runs.key().why_outdated(read_precomputed(FILE).get("key"))


def renew() -> None:
    """Word the answers again and replace their file, after replacing any outdated runs. An interrupted call resumes."""
    with journal("ask-talks") as known:
        answers, asked = {}, questions()
        for number, (name, values) in enumerate(asked.items(), 1):
            print(f"ceasefire: talks of Ask: {number} of {len(asked)}", file=sys.stderr, flush=True)
            question = TalksQuestion.parse(values)
            talks_runs.recall(question.design, known)
            answers[name] = question.answer(known, is_precomputed=True)
        if talks_runs.why_outdated():
            talks_runs.store(known)
        content = {"key": talks_runs.key()._asdict(), "answers": answers}
        write_file(FILE, json.dumps(content, separators=(",", ":")) + "\n")


if __name__ == "__main__":
    renew()
