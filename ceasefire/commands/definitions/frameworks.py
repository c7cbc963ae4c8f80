"""Define the command ``frameworks`` and its subcommands."""

from __future__ import annotations

from typing import Any

import click
from click import option

from ceasefire.commands.options import (
    setting,
)
from ceasefire.commands.stopping import guarded
from environment.frameworks.names import PLAN


@click.group(invoke_without_command=True)
@click.pass_context
def frameworks(context: click.Context) -> None:
    """List, show, create and check response frameworks.

    \b
    Examples:
      ceasefire frameworks show plan
      ceasefire frameworks new mine --from plan
      ceasefire frameworks check mine.toml
    """
    if context.invoked_subcommand is None:
        context.invoke(frameworks_list)


@frameworks.command("list")
@guarded
def frameworks_list() -> None:
    """List the built-in frameworks."""
    from ceasefire.commands.frameworks import list_command

    list_command()


@frameworks.command("show")
@click.argument("name")
@setting
@guarded
def frameworks_show(**options: Any) -> None:
    """Describe a framework clause by clause.

    NAME is a built-in framework or a TOML file.
    """
    from ceasefire.commands.frameworks import show_command

    show_command(**options)


@frameworks.command("check")
@click.argument("file")
@guarded
def frameworks_check(**options: Any) -> None:
    """Check a framework file for errors.

    Prints one line per error, and exits with code 2 if there is any.
    """
    from ceasefire.commands.frameworks import check_command

    check_command(**options)


@frameworks.command("new")
@click.argument("name")
@option(
    "--from",
    "source",
    help="Framework to copy as a starting point. [default: plan]",
    default=PLAN,
    show_default=False,
    metavar="NAME|FILE",
)
@guarded
def frameworks_new(**options: Any) -> None:
    """Create NAME.toml, a commented framework file, in the current folder."""
    from ceasefire.commands.frameworks import new_command

    new_command(**options)
