"""Define the commands that ``--help`` omits: they compile and calibrate the model, and publish its results."""

from __future__ import annotations

from typing import Any

import click
from click import IntRange, option

from ceasefire.commands.options import (
    format_option,
    seed_option,
    workers_option,
)
from ceasefire.commands.stopping import guarded


@click.command("compile", hidden=True)
@guarded
def compile_model() -> None:
    """Compile the model ahead of its first use."""
    from experiments.running.warmup import compile_decisions, warm

    warm()
    compile_decisions()


@click.command(hidden=True)
@option(
    "--out",
    help="Write the posterior draws, diagnostics, tables (CSV, Excel, Stata) and figures into this folder.",
    metavar="DIR",
)
@option("--draws", help="Number of posterior draws.", type=IntRange(50, 20_000), default=200)
@option(
    "--sets",
    help="Number of parameter sets simulated to train the surrogate model.",
    type=IntRange(60, 100_000),
    default=500,
)
@option(
    "--unseen",
    help="Number of further parameter sets on which the surrogate model is tested.",
    type=IntRange(20, 10_000),
    default=120,
)
@workers_option
@seed_option
@option("--all", "everything", help="Also print the fitted patterns and the diagnostics.", is_flag=True)
@format_option
@guarded
def calibrate(**options: Any) -> None:
    """Fit uncertain parameters to evidence from past cease-fires.

    The fitting method is checked by simulation-based calibration, in which it must recover known parameter values.
    """
    from ceasefire.commands.calibrate import calibrate_command

    calibrate_command(**options)


@click.command(hidden=True)
@option(
    "--out",
    help="Write the page to FILE and its figure, reliability.png, beside it. [default: print]",
    metavar="FILE",
)
@option(
    "--all",
    "everything",
    help="Regenerate everything that is published: the page with all its tables, the working paper (paper.pdf) "
    "and the precomputed numbers in the package. Only outdated steps are simulated.",
    is_flag=True,
)
@option(
    "--stored",
    help="Write the whole page and the paper from the precomputed estimates, without simulating.",
    is_flag=True,
)
@option(
    "--check",
    help="List the published results that are outdated; exit with 1 if there are any.",
    is_flag=True,
)
@option("--readme", help="Also update the marked block of headline figures in FILE.", metavar="FILE")
@option(
    "--results",
    help="Folder of the runs from which to estimate every step, outdated or not; missing runs are simulated. "
    "[default: results/findings-RUNS-seedSEED-MODEL]",
    metavar="DIR",
)
@option(
    "--runs",
    help="Maximum number of runs per design point. No study uses more than the 2,000 of the published results.",
    type=IntRange(2, 10_000_000),
    default=2000,
)
@workers_option
@seed_option
@guarded
def findings(**options: Any) -> None:
    """Regenerate the page of current results, docs/findings/index.md.

    By default, the four main studies are simulated and their findings are printed.
    """
    from ceasefire.commands.findings import findings_command

    findings_command(**options)


@click.command(hidden=True)
@option(
    "--results",
    help="Parent of the results folders. [default: results/paper, or results/paper-N with --runs N]",
    metavar="DIR",
)
@option("--out", help="Folder of the paper. [default: paper/ inside --results]", metavar="DIR")
@option(
    "--runs",
    help="Number of runs per design point, to build a quicker, less precise paper.",
    type=IntRange(2, 10_000_000),
)
@option("--make", help="First run the studies whose results are missing.", is_flag=True)
@option("--draft", help="Mark claims that the results do not support, instead of stopping.", is_flag=True)
@option(
    "--archive",
    help="Also write the stored results behind the paper into a zip file, from which others can rebuild it.",
    metavar="FILE",
)
@workers_option
@guarded
def paper(**options: Any) -> None:
    """Build the working paper from results folders.

    Every number is computed from the stored runs, and every claim is checked against those numbers.
    """
    from ceasefire.commands.paper import paper_command

    paper_command(**options)
