"""Carry out the scheduled changes of a scenario.

What a change implies is computed before the run (`environment.layout`), as a list of steps. Most steps overwrite one
number in a party's record with the value that it has in a scenario with that change from the start.
"""

from __future__ import annotations

from typing import Any

import numpy as np

from environment.basics import note
from environment.compiler.kernel import compiled
from environment.log import FIRST_STATE, Event
from environment.questions import revise_expectations

STEP = np.dtype(
    [(name, "i8") for name in ("time", "action", "place", "word", "before")] + [("x", "f8"), ("y", "f8")]
)
"""One step of a scheduled change. `time` is in ms; the other fields depend on the action."""
WRITE, LOG, FIX_STANCE, REVISE = 0, 1, 2, 3
"""Actions: replace `before` by `word` at `place` in the state; log the event `word` of the actor `place` with `x` and
`y`; keep the United States at the stance `word`; let the leaderships revise their expectations (last on each day)."""
NO_CHANGES = np.array([(np.iinfo(np.int64).max, REVISE, 0, 0, 0, 0.0, 0.0)], STEP)
"""The step that ends every list. It is never due."""
STANCE_CHANGES = int(Event.STANCE_CHANGES)


@compiled
def on_changes(world: Any, state: Any, raw: Any, steps: Any) -> None:
    """Take the steps of the next day of changes. `raw` is the state as whole numbers."""
    state.now = steps[state.next_step].time
    while steps[state.next_step].time == state.now:
        step = steps[state.next_step]
        state.next_step += 1
        if step.action == WRITE:
            raw[step.place] = step.word
        elif step.action == LOG:
            note(state, step.word, step.place, -1, -1, -1, -1, -1, -1, -1, step.x, step.y, 0.0)
        elif step.action == FIX_STANCE:
            if state.stance != step.word:
                who = FIRST_STATE + world.usa
                note(state, STANCE_CHANGES, who, -1, -1, -1, -1, -1, -1, -1, float(step.word), 0.0, 0.0)
            state.stance, state.stance_fixed = step.word, 1
        else:
            state.period += 1
            revise_expectations(state)


@compiled
def undo_changes(state: Any, raw: Any, steps: Any) -> None:
    """Restore the parties' records after a run, because the next run of a batch does not copy them anew."""
    for i in range(state.next_step - 1, -1, -1):
        if steps[i].action == WRITE:
            raw[steps[i].place] = steps[i].before
