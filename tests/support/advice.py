"""Find the commands that a text advises, and run them with few runs."""

import re
import shlex
from unittest.mock import patch

from tests.support.command_line import ceasefire

COMMAND = re.compile(r"`(ceasefire [^`]+)`|(?:^ *|: +)(ceasefire .+)$", re.MULTILINE)
SIMULATING = ("sweep", "compare", "design", "brief")
FEW_RUNS = "44"
"""More than the folders of the tests have, so that a command can add runs to them."""


def commands_in(text: str) -> list[str]:
    """Return the commands that stand between backticks, or that end a line."""
    return [" ".join((quoted or bare).split()) for quoted, bare in COMMAND.findall(text)]


def run_with_few_runs(command: str) -> None:
    """Run a command, whose number of runs is overridden, and assert that it succeeds. ``app`` is only parsed."""
    _, *words = shlex.split(command)
    if words[0] in SIMULATING or "--why" in words:
        adds_runs = "--resume" in words or words[0] == "brief"
        words += ["--runs", FEW_RUNS if adds_runs else "2", "--workers", "1"]
    with patch("ceasefire.commands.app.app_command", lambda *_, **__: print("A server would start.")):
        done = ceasefire(*words)
    assert done.exit_code == 0 and done.stdout.strip(), f"{command}\n{done.output[-2000:]}"
