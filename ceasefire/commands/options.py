"""Options that several commands share, and checks of their values."""

from __future__ import annotations

import os
import re
import sys
from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import click
from click import Choice, FloatRange, IntRange, option

from environment.frameworks.names import PLAN
from environment.support.platforms import shell_join

SECTIONS = (
    "reach", "headline", "contrasts", "differences", "pairs", "parts", "same", "along", "interactions", "precision",
    "front", "survival", "hazards",
)  # fmt: skip
"""The section names that ``ceasefire effects --section`` accepts."""
ARGUMENTS = "ceasefire.arguments"
"""The key under which Click's context keeps the arguments as they were given."""

type Command = Callable[..., Any]


class PartOf(click.ParamType):  # type: ignore[type-arg]
    """The Click type of ``--part K/N``: part K of N, counted from 1."""

    name = "part"

    def convert(self, value: Any, param: Any, ctx: Any) -> tuple[int, int]:
        """Parse ``K/N`` and return the pair (K, N)."""
        match = re.fullmatch(r"(\d{1,6})/(\d{1,6})", str(value))
        if match is None or not 1 <= int(match[1]) <= int(match[2]):
            self.fail(f"{value!r} is not K/N with K from 1 to N, such as 3/40.", param, ctx)
        return int(match[1]), int(match[2])


class Seed(click.ParamType):  # type: ignore[type-arg]
    """The Click type of a random seed: a whole number from 0 to 2**64 - 1."""

    name = "seed"

    def convert(self, value: Any, param: Any, ctx: Any) -> int:
        """Parse a seed, or fail with a message that gives the allowed range."""
        try:
            number = int(str(value), 10)
        except ValueError:
            number = -1
        if not 0 <= number < 2**64:
            self.fail(f"got {value!r}; allowed: a whole number from 0 to 2**64 - 1", param, ctx)
        return number


def parse_settings(pairs: tuple[str, ...], where: str = "--set") -> dict[str, str]:
    """Parse ``--set KEY=VALUE`` options into a dictionary."""
    from environment.errors import BadInput, notice

    settings: dict[str, str] = {}
    for pair in pairs:
        key, sign, value = pair.partition("=")
        if not sign or not key.strip():
            raise BadInput(where, pair, "KEY=VALUE, e.g. reliability=0.5")
        key, value = key.strip(), expand_home(value.strip())
        if settings.get(key, value) != value:
            notice(f"{where} gives {key} twice; the later value, {value}, replaces {settings[key]}")
        settings[key] = value
    return settings


def offered(*words: object, settings: Mapping[str, Any], **options: object) -> str:
    """Return a shell command to suggest to the user, with their settings. Options that are None are omitted."""
    from experiments.settings.plain_names import with_plain_incentive

    settings = with_plain_incentive(settings)
    given = [word for name, value in options.items() if value is not None for word in (f"--{name}", value)]
    given += [word for key, value in settings.items() for word in ("--set", f"{key}={value}")]
    return shell_join(["ceasefire", *map(str, (*words, *given))])


def expand_home(text: str) -> str:
    """Expand a leading ``~``, which the shell leaves alone in ``--out=~/claims`` and between quotes."""
    return os.path.expanduser(text) if text.startswith("~") else text  # noqa: PTH111 - a string stays as typed


def quantity_names(given: str | Sequence[str] | None) -> list[str]:
    """Return the distinct values of ``--quantity``, which a program may also pass as a single name."""
    return [given] if isinstance(given, str) else [*dict.fromkeys(given or ())]


def check_out(
    out: str | None, results: Path | None = None, names: Collection[str] = (), option: str = "--out"
) -> Path | None:
    """Check that the ``--out`` folder can be written to and return its path, without creating it.

    Parameters
    ----------
    out
        The value of ``--out``; None if nothing is to be written.
    results
        The results folder that is read.
    names
        The files that will be written into the folder.
    option
        The option that named the folder, for messages.

    Raises
    ------
    BadInput
        If the path is a file, is not writable or lies inside a results folder, or if one of `names` is an input.
    """
    from environment.errors import BadInput
    from environment.support.user_files import note_input, output_folder
    from experiments.storage.folder import is_ours
    from experiments.storage.layout import LEDGER

    if out is None:
        return None
    folder = output_folder(out, option, names)
    resolved, source = folder.resolve(), results.resolve() if results else None
    for path in (resolved, *resolved.parents):
        if path == source or ((path / LEDGER).is_file() and is_ours(path)):
            raise BadInput(
                option, out, f"a folder outside the results of a sweep ({path} is a results folder)"
            )
    if results and names and folder.exists():  # it may hold links to the files of the results
        for path in results.rglob("*"):
            note_input(path)
    return folder


def table_names(*stems: str) -> list[str]:
    """Return the names of the CSV, Excel and Stata files of some tables, for `check_out`."""
    return [stem + ending for stem in stems for ending in (".csv", ".xlsx", ".dta")]


def figure_names(*stems: str) -> list[str]:
    """Return the names of the SVG, PNG and PDF files of some figures, for `check_out`."""
    return [stem + ending for stem in stems for ending in (".svg", ".png", ".pdf")]


def given_arguments() -> list[str]:
    """Return the arguments of the running command, which a program may have passed to ``ceasefire.main``."""
    context = click.get_current_context(silent=True)
    recorded = context.meta.get(ARGUMENTS) if context else None
    return sys.argv[1:] if recorded is None else list(recorded)


def check_installed(what: str, extra: str, *libraries: str) -> None:
    """Raise an error with installation advice if the running command lacks an optional library."""
    from ceasefire.api import extras
    from environment.support.extras import as_typed

    extras.check_installed(what, extra, *libraries, command=as_typed(given_arguments()))


setting = option(
    "--set",
    "pairs",
    help="Set a parameter, such as reliability=0.9 (may be repeated). `ceasefire run --explain` lists them.",
    multiple=True,
    metavar="KEY=VALUE",
)
seed_option = option("--seed", help="Random seed, from 0 to 2**64 - 1.", type=Seed(), default="1")
framework_option = option(
    "--framework",
    help="Response framework: a built-in name or a TOML file. [default: plan]",
    default=PLAN,
    show_default=False,
)
study_framework_option = option(
    "--framework",
    help="Response framework: a built-in name or a TOML file. [default: set by the study, otherwise plan]",
    metavar="NAME",
)
study_scenario_option = option(
    "--scenario",
    help="Scenario (a set of parameter values): a built-in name or a TOML file. [default: set by the study]",
    metavar="NAME",
)
country_option = option(
    "--country", help="Use only the events in this country (may be repeated).", multiple=True, metavar="NAME"
)
scenario_option = option(
    "--scenario",
    help="Scenario (a set of parameter values): a built-in name or a TOML file.",
    default="baseline",
)
posterior_option = option(
    "--posterior",
    help="Run the whole study at each of N posterior draws of the calibrated parameters.",
    type=IntRange(2, 100_000),
    metavar="N",
)
explain_option = option(
    "--explain",
    help="Describe a parameter, search parameters by word, or list all; then exit.",
    metavar="[KEY|WORD]",
    is_flag=False,
    flag_value="",
)
replication_option = option(
    "--replication",
    help="Replication number, to replay a run of a sweep.",
    type=IntRange(0, 2**32 - 1),
    default=0,
    show_default=False,
)
quantity_option = option(
    "--quantity",
    multiple=True,
    help="Answer about this quantity, such as major_attacks, war_risk or cost, instead of survival (may be repeated). "
    "`ceasefire list quantities` shows all.",
    metavar="NAME",
)
question_option = option("--question", help="Give the answer your own title.", metavar="TEXT")
baseline_option = option(
    "--baseline",
    help="Compare the quantity with ukraine-alone, which shows what the partners add, or with monitoring-only.",
    metavar="NAME",
)
fixed_parameters_option = option(
    "--fixed-parameters",
    help="Hold the calibrated parameters at their defaults instead of drawing them from the posterior.",
    is_flag=True,
)
log_option = option("--log", "log_file", help="Write the event log (JSON Lines).", metavar="FILE")
format_option = option(
    "--format", "form", help="Output format.", type=Choice(["text", "json"]), default="text"
)
workers_option = option("--workers", help="Number of processes. [default: all cores]", type=IntRange(1, 1024))
cluster_option = option(
    "--cluster",
    help="Dask scheduler to run on, tcp://HOST:PORT or tls://HOST:PORT (docs/how-to/cluster.md).",
    metavar="ADDRESS",
)


def sweep_options(command: Command) -> Command:
    """Add the options that sweep and compare share."""
    for add in reversed(SWEEP):
        command = add(command)
    return command


SWEEP = (
    option(
        "--days",
        help="Number of days to simulate. Survival is reported up to this day. [default: 365; three years in talks]",
        type=float,
    ),
    fixed_parameters_option,
    workers_option,
    option(
        "--engine",
        help="Simulation engine. Both give identical results. [default: compiled; mesa for a party in Python]",
        type=Choice(["compiled", "mesa"]),
    ),
    cluster_option,
    option(
        "--resume",
        help="Resume an interrupted sweep, or add runs or design points to a finished one. "
        "Without --out, it finds the sweep's default folder.",
        is_flag=True,
    ),
    option(
        "--recheck",
        help="Like --resume, but first check that simulating the stored runs again gives the same results.",
        is_flag=True,
    ),
    option(
        "--part",
        help="Simulate part K of N into --out, as in a job array; --resume then joins the parts.",
        type=PartOf(),
        metavar="K/N",
    ),
    option(
        "--split",
        help="Also split the effect into general deterrence, immediate deterrence and denial (three times the runs).",
        is_flag=True,
    ),
    option(
        "--precision",
        help="Add runs until every 95% interval of the effect on the primary outcome is at most W wide, up to --runs.",
        type=FloatRange(0, 10, min_open=True),
        metavar="W",
    ),
    option(
        "--margin",
        help="Add runs until the printed survival (in talks, the quantity), or its change, has a 95% Monte Carlo "
        "margin of at most this many percentage points, up to --runs.",
        type=float,
        metavar="POINTS",
    ),
    quantity_option,
    question_option,
    setting,
    option(
        "--seed",
        type=Seed(),
        help="Random seed, from 0 to 2**64 - 1. [default: set by the study, otherwise 1]",
    ),
    option(
        "--all",
        "everything",
        help="Also print the method, and tables on attacks, violence and the parts of the effect. A comparison, and "
        "the studies reliability and frameworks, then also simulate a low and a high incentive to attack.",
        is_flag=True,
    ),
    format_option,
)


@dataclass(frozen=True)
class Options:
    """The options that ``sweep`` and ``compare`` share. None selects the study's value or the default."""

    out: str | Path | None = None
    runs: int | None = None
    workers: int | None = None
    seed: int | None = None
    settings: Mapping[str, Any] | None = None
    form: str = "text"
    engine: str | None = None
    resume: bool = False
    recheck: bool = False
    part: tuple[int, int] | None = None
    precision: float | None = None
    cluster: str | None = None
    posterior: int | None = None
    split: bool = False
    everything: bool = False
    changes: Mapping[str, Any] | None = None
    assumptions: bool = False
    days: float | None = None
    fixed_parameters: bool = False
    margin: float | None = None
    quantity: str | Sequence[str] | None = None
    baseline: str | None = None
    question: str | None = None


def parse_limits(pairs: Sequence[str]) -> dict[str, str] | None:
    """Return the values of ``--limit`` by quantity; None if there are none."""
    from environment.errors import BadInput

    limits: dict[str, str] = {}
    for pair in pairs:
        name, equals, value = pair.partition("=")
        if not equals or name.endswith(("<", ">")) or name.strip() in limits:
            raise BadInput("--limit", pair, "QUANTITY=VALUE, once for each quantity, such as war_risk=1%")
        limits[name.strip()] = value
    return limits or None
