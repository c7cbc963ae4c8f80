"""A text that Word, Excel or SVG cannot hold is refused where it enters."""

import pytest

import ceasefire
from experiments.designs.asked_question import checked_question

VALUES = {"reliability": [0.2, 0.8]}
ENTRIES = {
    "framework": lambda text: ceasefire.Framework.load("plan").replace(name="own", title=text),
    "question": checked_question,
    "title": lambda text: ceasefire.Study(parameters=VALUES, title=text),
    "axis": lambda text: ceasefire.Study(parameters=VALUES, figure={"x_label": text}),
    "case": lambda text: ceasefire.Study(named={"option": {text: {"reliability": 0.5}}}),
    "quantity": lambda text: ceasefire.quantity(text, "violence"),
}


@pytest.mark.parametrize("enter", ENTRIES.values(), ids=ENTRIES)
def test_a_noncharacter_is_refused(enter):
    assert enter("Мій план")
    for letter in "\ufffe\uffff":
        with pytest.raises(ceasefire.BadInput):
            enter(f"My plan {letter}")
