"""Word the question that a study's file states if the user gave none.

In memory, such a study has its *usual* question, and each answer words its own. The file instead names the quantity
that was asked about. Reading the file restores the usual question, so that the stored one is never taken for the
user's own and attached to another quantity.
"""

from __future__ import annotations

import unicodedata
from typing import TYPE_CHECKING

from environment.errors import NOT_XML, BadInput
from environment.support.formatting import listed

if TYPE_CHECKING:
    from experiments.designs.study_model import Study

COMPARE, COMPARE_QUESTION = (
    "compare",
    "How many cease-fires last under each framework, and at what risk of direct war?",
)
CHOICE, CHOICE_QUESTION = "choice", "How does the chosen option fare?"
"""The name and the question of the study that a design writes for its choice."""
LONGEST_QUESTION = 4000


def checked_question(question: object) -> str:
    """Return a user's title as one line, or an empty text for None; raise `BadInput` if it cannot be one.

    >>> checked_question(" Is the army   large enough? ")
    'Is the army large enough?'
    """
    if question is None:
        return ""
    line = " ".join(question.split()) if isinstance(question, str) else ""
    has_controls = any(unicodedata.category(letter) in ("Cc", "Cs") for letter in line)
    if not line or has_controls or NOT_XML.search(line) or len(line) > LONGEST_QUESTION:
        allowed = f"a text of at most {LONGEST_QUESTION:,} characters, without control characters"
        raise BadInput("question", question, allowed)
    return line


def with_question(study: Study, question: object) -> Study:
    """Return a study whose answer has the user's own title; None keeps the study's question."""
    if title := checked_question(question):
        return study.model_copy(update={"question": title, "own_question": True})
    return study


def quantity_question(study: Study) -> str:
    """Return a question about a study's quantities. It uses only keys, so that later releases can recognise it."""
    keys = study.points[0] if study.points and not study.target else study.parameters
    factors = ["the framework" if key == "framework" else key for key in keys]
    if study.sample:
        factors.append("the sampled parameters")
    further_quantities = study.answer.also if study.answer else ()
    names = listed([name.replace("_", " ") for name in (_main_quantity(study), *further_quantities)])
    if study.baseline:
        names += f", compared with {study.baseline}"
    if study.target:
        return f"Which values of {listed(factors)} meet the target for {names}?"[:LONGEST_QUESTION]
    return f"What is the effect of {listed(factors)} on {names}?"[:LONGEST_QUESTION]


def without_quantity(study: Study) -> Study:
    """Return a study that asks only for the usual answer."""
    return study.model_copy(
        update={"quantity": None, "answer": None, "target": None, "outcomes": ("violence",)}
    )


def _main_quantity(study: Study) -> str:
    if study.target:
        return study.target.measured
    if study.quantity:
        return study.quantity
    if study.declaration.default_quantity:
        return study.declaration.default_words
    if len(study.outcomes) == 1 and study.outcomes[0] != "violence":
        return study.outcomes[0]
    return "violence" if study.sample else "survival"
