"""Click commands that suggest a sweep when they refuse a list of values, and that list their everyday options first."""

from __future__ import annotations

import re
from collections.abc import Sequence
from typing import Any

import click

EVERYDAY = (
    "--vary", "--change", "--assumptions", "--quantity", "--baseline", "--set", "--framework", "--scenario", "--days",
    "--runs", "--question", "--out", "--resume",
)  # fmt: skip
ADVICE = "ceasefire.advice"
"""The key under which a context keeps the line that follows a refusal."""
SWEEP = "To compare several values, use: ceasefire sweep --vary KEY=VALUE,VALUE,..."
SEVERAL = re.compile(r"\d[,:; ]\.?\d")
VARIED = re.compile(r"--vary[ =][^\s:;]+(?!\S)(?! \.?\d)")
"""Matches a list of values in its proper place and form."""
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
    """A command that says how to vary a setting when it refuses a line with a misplaced list of values."""

    def parse_args(self, ctx: click.Context, args: list[str]) -> list[str]:
        """Parse the command line, and add any advice to a usage error."""
        words = list(map(str, args))
        refuse_split_size(words, ctx)
        line = VARIED.sub("", " ".join(words)) if self.name == "sweep" else " ".join(words)
        ctx.meta[ADVICE] = SWEEP if SEVERAL.search(line) else ""
        try:
            return super().parse_args(ctx, args)
        except click.UsageError as error:
            if not ctx.meta[ADVICE]:
                raise
            raise click.UsageError(f"{error.format_message()}\n{ctx.meta[ADVICE]}", ctx) from None

    def invoke(self, ctx: click.Context) -> Any:
        """Run the command, and print any advice after the message about bad input."""
        try:
            return super().invoke(ctx)
        except SystemExit as stop:
            if stop.code == click.UsageError.exit_code and ctx.meta[ADVICE]:
                click.echo(ctx.meta[ADVICE], err=True)
            raise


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
