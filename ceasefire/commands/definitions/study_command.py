"""Click commands that suggest a sweep for a refused guess, and that list their everyday options first."""

from __future__ import annotations

import re
from collections.abc import Sequence
from typing import Any

import click

EVERYDAY = (
    "--vary", "--change", "--assumptions", "--quantity", "--baseline", "--set", "--framework", "--scenario", "--days",
    "--runs", "--out", "--resume",
)  # fmt: skip
TYPED = "ceasefire.typed"
"""The key under which a context keeps the words that followed the command."""
SPLIT_NUMBER = re.compile(r"\b(\w+)=(?:\S*[,.])?\d{1,3}(?:\n\d{3}\b\S*)+")
"""Matches a setting whose number continues in the next words, in a text with one word on each line."""


def refuse_split_size(words: Sequence[str], ctx: click.Context) -> None:
    """Raise a usage error if the shell has split a number of soldiers at its spaces, as in ``army=600 000``."""
    for found in SPLIT_NUMBER.finditer("\n".join(words)):
        from experiments.settings.headcounts import HEADCOUNTS

        if found[1] in HEADCOUNTS:
            parts = found[0].split()
            typed, joined = " ".join(parts), "".join(parts)
            message = f"{typed} was read as several words. If the spaces mark thousands, write {joined}"
            raise click.UsageError(message, ctx)


class SuggestingCommand(click.Command):
    """A command that adds the line that works when it refuses a guess at varying a setting."""

    def parse_args(self, ctx: click.Context, args: list[str]) -> list[str]:
        """Parse the command line, and add any suggestion to a usage error."""
        ctx.meta[TYPED] = [*args]
        refuse_split_size(list(map(str, args)), ctx)
        try:
            return super().parse_args(ctx, args)
        except click.UsageError as error:
            raise self._with_suggestion(error, ctx) from None

    def invoke(self, ctx: click.Context) -> Any:
        """Run the command, and print any suggestion after the message about bad input."""
        try:
            return super().invoke(ctx)
        except click.UsageError as error:
            raise self._with_suggestion(error, ctx) from None
        except SystemExit as stop:
            # An unreadable file is no guess, and looking for a suggestion would load the model's settings.
            is_unreadable = getattr(stop.__context__, "field", "") == "file"
            if (
                stop.code == click.UsageError.exit_code
                and not is_unreadable
                and (suggestion := self._suggestion(ctx))
            ):
                click.echo(suggestion, err=True)
            raise

    def _with_suggestion(self, error: click.UsageError, ctx: click.Context) -> click.UsageError:
        suggestion = self._suggestion(ctx)
        return click.UsageError(f"{error.format_message()}\n{suggestion}", ctx) if suggestion else error

    def _suggestion(self, ctx: click.Context) -> str:
        from ceasefire.commands.guesses import intended_sweep

        group = ctx.find_root().command
        sweep = group.commands.get("sweep", self) if isinstance(group, click.Group) else self
        line = intended_sweep(ctx.meta[TYPED], self, sweep)
        return f"To compare several values, use:\n  {line}" if line else ""


class StudyCommand(SuggestingCommand):
    """A command that runs a study. Its help begins with the `EVERYDAY` options."""

    def format_options(self, ctx: click.Context, formatter: click.HelpFormatter) -> None:
        """Write the options in two sections."""
        options = [each for each in self.get_params(ctx) if isinstance(each, click.Option)]
        records = {each.opts[0]: record for each in options if (record := each.get_help_record(ctx))}
        with formatter.section("Everyday options"):
            formatter.write_dl([records[flag] for flag in EVERYDAY if flag in records])
        with formatter.section("Further options"):
            formatter.write_dl([record for flag, record in records.items() if flag not in EVERYDAY])
