"""Carry out the scheduled changes of a scenario.

What a change implies is computed before the run (`environment.engine.layout`), as a list of steps. Most steps overwrite
one number in a party's record with the value that it has in a scenario with that change from the start.
"""

from __future__ import annotations

import numpy as np

from environment.engine.array_types import Array1
from environment.engine.compiler.kernel import compiled
from environment.engine.log_rows import log_event
from environment.engine.questions import revise_expectations
from environment.engine.record_types import StateRecord, StepRecord, WorldRecord
from environment.log import FIRST_STATE, Event

STEP = np.dtype(
    [(name, "i8") for name in ("time", "action", "place", "word", "before")] + [("x", "f8"), ("y", "f8")]
)
"""One step of a scheduled change. `time` is in ms; the other fields depend on the action."""
WRITE, LOG, FIX_STANCE, REVISE = 0, 1, 2, 3
"""Actions: replace `before` by `word` at `place` in the state; log the event `word` of the actor `place` with `x` and
`y`; keep the United States at the stance `word`; let the leaderships revise their expectations (last on each day)."""
NO_CHANGES = np.array([(np.iinfo(np.int64).max, REVISE, 0, 0, 0, 0.0, 0.0)], STEP)
"""Sentinel that ends every list of scheduled changes. Its time is never reached."""
STANCE_CHANGES = int(Event.STANCE_CHANGES)


@compiled
def on_changes(world: WorldRecord, state: StateRecord, raw: Array1[int], steps: Array1[StepRecord]) -> None:
    """Apply all scheduled changes of the next day that has any. `raw` is a view of the state as 64-bit integers."""
    state.now = steps[state.next_step].time
    while steps[state.next_step].time == state.now:
        step = steps[state.next_step]
        state.next_step += 1
        if step.action == WRITE:
            raw[step.place] = step.word
        elif step.action == LOG:
            log_event(state, step.word, actor=step.place, x=step.x, y=step.y)
        elif step.action == FIX_STANCE:
            if state.stance != step.word:
                log_event(state, STANCE_CHANGES, actor=FIRST_STATE + world.usa, x=float(step.word))
            state.stance, state.stance_fixed = step.word, 1
        else:
            state.period += 1
            revise_expectations(state)


@compiled
def undo_changes(state: StateRecord, raw: Array1[int], steps: Array1[StepRecord]) -> None:
    """Revert the scheduled changes to the parties' records, which the next run of a batch reuses."""
    for i in range(state.next_step - 1, -1, -1):
        if steps[i].action == WRITE:
            raw[steps[i].place] = steps[i].before
