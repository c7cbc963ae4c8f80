"""Assemble the command ``ceasefire`` from the commands in `commands.definitions`."""

from __future__ import annotations

import atexit
import gc
import os
from collections.abc import Sequence
from itertools import chain
from typing import Any

import click

from ceasefire.commands.definitions.everyday import (
    app,
    compare,
    list_built_ins,
    outlook,
    play,
    run,
    sweep,
    talks,
)
from ceasefire.commands.definitions.frameworks import (
    frameworks,
)
from ceasefire.commands.definitions.maintenance import calibrate, compile_model, findings, paper
from ceasefire.commands.definitions.reporting import brief, effects, report, trace, verify
from ceasefire.commands.definitions.solving import design, learn, predict, solve, validate
from ceasefire.commands.options import ARGUMENTS
from packaging_support.names import VERSION

HEADINGS = {
    "Everyday commands": (compare, run, sweep, outlook, play, talks, app, list_built_ins, frameworks),
    "Analyse and report": (effects, report, brief, trace, verify),
    "Solve and test the model": (solve, learn, design, validate, predict),
}
HIDDEN = (compile_model, calibrate, findings, paper)
COMMANDS = {heading: tuple(str(each.name) for each in commands) for heading, commands in HEADINGS.items()}
"""The names of the commands under each heading of the help text."""
YOUNG_OBJECTS = 200_000
"""Number of allocations that triggers a garbage collection while a command runs."""


class Sections(click.Group):
    """A Click group whose help lists its commands under the headings of `COMMANDS`."""

    def main(self, args: Sequence[str] | None = None, *more: Any, **options: Any) -> Any:
        """Run a command. When Ceasefire is the main program, also tune memory management for a fast start."""
        if args is None:
            gc.set_threshold(YOUNG_OBJECTS)  # frequent collections add seconds to start-up and exit
            atexit.register(gc.freeze)
            os.environ.setdefault("ARROW_DEFAULT_MEMORY_POOL", "system")  # Arrow's pool keeps freed memory
        return super().main(args, *more, **options)

    def parse_args(self, ctx: click.Context, args: list[str]) -> list[str]:
        """Parse the arguments, and keep them for any advice on how to repeat the command."""
        ctx.meta[ARGUMENTS] = list(map(str, args))
        return super().parse_args(ctx, args)

    def format_commands(self, ctx: click.Context, formatter: click.HelpFormatter) -> None:
        """Write the list of commands in the help text, section by section."""
        listed = {name for names in COMMANDS.values() for name in names}
        others = tuple(
            name for name, command in self.commands.items() if name not in listed and not command.hidden
        )
        width = formatter.width - 6 - max(map(len, self.commands))
        for head, names in {**COMMANDS, "Other": others}.items():
            rows = [(name, self.commands[name].get_short_help_str(width)) for name in names]
            if rows:
                with formatter.section(head):
                    formatter.write_dl(rows)


CONTEXT = {"help_option_names": ["-h", "--help"], "max_content_width": 110, "show_default": True}


@click.group(cls=Sections, context_settings=CONTEXT, commands=[*chain(*HEADINGS.values()), *HIDDEN])
@click.version_option(VERSION, prog_name="ceasefire")
def main() -> None:
    """Simulate cease-fires and measure whether an agreed response to violations deters them.

    \b
    First steps:
      ceasefire sweep reliability      How reliable must Ukraine's partners be?
      ceasefire run                    Simulate one cease-fire and explain how it ended.
      ceasefire app --dashboard        Watch the agents decide, in a browser (needs the extra "app").

    A framework is a set of rules for responding to violations. "The plan" is the three-tier response that Ukraine
    and its partners are reported to have agreed. `ceasefire list` names the built-in studies, scenarios and frameworks,
    and `ceasefire COMMAND --help` describes a command.
    \f

    Examples
    --------
    From Python, ``ceasefire.main`` takes the command-line arguments as a list.

    >>> import ceasefire
    >>> ceasefire.main(["list", "scenarios"], standalone_mode=False)  # doctest: +ELLIPSIS
    Scenarios (ceasefire run --scenario NAME):
      baseline ...
    """
