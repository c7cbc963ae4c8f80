"""Run a command of Ceasefire, and kill it with its workers once it has stored some shards.

Usage: ``python -m tests.support.killed_command SHARDS WORD ...``, in a session of its own (`processes.start`).
"""

import os
import runpy
import signal
import sys
from itertools import count

from experiments import sweep


def main() -> None:
    shards, stored, enter_shard = int(sys.argv.pop(1)), count(1), sweep.enter_shard
    assert os.getpgrp() == os.getpid(), "the kill must reach no other program"

    def enter_and_die(*arguments: object) -> None:
        enter_shard(*arguments)
        if next(stored) == shards:
            os.killpg(os.getpid(), signal.SIGKILL)

    sweep.enter_shard = enter_and_die
    runpy.run_module("ceasefire", run_name="__main__")


if __name__ == "__main__":
    main()
