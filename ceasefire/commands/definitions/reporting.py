"""Define the commands that analyse, report on and verify results."""

from __future__ import annotations

from typing import Any

import click
from click import Choice, FloatRange, IntRange, option

from ceasefire.commands.options import (
    SECTIONS,
    baseline_option,
    fixed_parameters_option,
    format_option,
    quantity_option,
    question_option,
    seed_option,
    setting,
    workers_option,
)
from ceasefire.commands.stopping import guarded


@click.command()
@click.argument("folder", metavar="DIR")
@quantity_option
@baseline_option
@question_option
@option(
    "--by",
    help="Break a count down by week, month, quarter or year, or by tier, actor, sector or level. Replays the runs.",
    metavar="FIELD",
)
@option(
    "--same-days",
    help="Count only the days on which all the compared cease-fires are in force. Replays the runs.",
    is_flag=True,
)
@option(
    "--why",
    help="Explain the effect by switching off each of the model's mechanisms. Simulates about 28 cases.",
    is_flag=True,
)
@option(
    "--where",
    help="Answer only about the cases with this value of a factor (may be repeated).",
    multiple=True,
    metavar="KEY=VALUE",
)
@option(
    "--runs",
    help="Answer from only the first runs of each case, for a quick look. With --why, the number of further runs.",
    type=IntRange(1),
    metavar="N",
)
@workers_option
@option(
    "--outcome",
    help="Quantity or column of the runs that the sections analyse, such as survival. Alone, it prints the section "
    "contrasts. [default: the study's primary outcome]",
    metavar="NAME",
)
@option(
    "--contrast",
    help="Compare design points with monitoring only (observe-only), with each other (pairs), or both.",
    type=Choice(["observe-only", "pairs", "both"]),
    default="both",
)
@option(
    "--precision",
    help="Report how many runs are needed for 95% intervals of this width.",
    type=FloatRange(0, 10, min_open=True),
    default=0.05,
    metavar="W",
)
@option(
    "--reach",
    help="Report the parameter values at which outcomes improve by this share; 0.5 means by half.",
    type=FloatRange(0, 1, min_open=True),
    metavar="SHARE",
)
@option(
    "--save",
    "answer_paths",
    help="Write only the answer: its chart (.png, .svg, .pdf), its numbers (.xlsx, .csv, .json) or its text "
    "(.docx, .md, .txt, .tex). May be repeated.",
    multiple=True,
    metavar="FILE",
)
@option(
    "--out",
    help="Write the answer, tables (CSV, Excel, Stata) and figures (SVG, PNG) into this folder. "
    "In Excel, open the .xlsx files.",
    metavar="DIR",
)
@option(
    "--section",
    "named",
    multiple=True,
    metavar="NAME",
    type=Choice(SECTIONS),
    help=f"Print a section instead of the answer (may be repeated): {', '.join(SECTIONS)}.",
)
@option("--all", "everything", help="Print the answer with its method, and every section.", is_flag=True)
@format_option
@guarded
def effects(**options: Any) -> None:
    """Analyse a results folder: effects, comparisons and survival.

    DIR is a folder written by `sweep` or `compare`. Prints the answer that they printed. Sections on request have
    contrasts corrected for multiple comparisons, tests for equal effects (same), slopes (along), the runs needed for a
    given precision, the Pareto front of deterrence and risk of direct war, survival and hazard ratios.
    The sections same, along and front allow at most 500 design points.

    With --quantity, it answers another question from the same runs. With --save, it writes that answer into one file.
    """
    from ceasefire.commands.effects import effects_command

    effects_command(**options)


@click.command()
@click.argument("folders", metavar="DIR ...", nargs=-1, required=True)
@option("--out", help="Folder for the report. [default: report/ in the results folder]", metavar="DIR")
@option(
    "--memo",
    help="Write a Word memo instead of the report, with a page for each DIR. "
    "[default FILE: memo.docx, numbered if it exists]",
    metavar="[FILE]",
    is_flag=False,
    flag_value="",
)
@option("--question", help="Give the memo your own title.", metavar="TEXT")
@option(
    "--tidy",
    help="Write the estimates as a tidy table (.csv, .xlsx or .dta) instead of the report. "
    "For Excel, choose .xlsx, because it misreads Cyrillic and accented letters in the CSV file. "
    "[default FILE: tidy.csv, numbered if it exists]",
    metavar="[FILE]",
    is_flag=False,
    flag_value="",
)
@option("--partial", help="Report an unfinished sweep from the runs available.", is_flag=True)
@option(
    "--licence",
    help="Licence to state in your report, such as CC-BY-4.0. [default: none]",
    metavar="NAME",
    default="",
    show_default=False,
)
@format_option
@guarded
def report(**options: Any) -> None:
    """Write a report of a results folder, or a memo of several.

    DIR is a folder written by `sweep` or `compare`. The report, in HTML and PDF, comes with its figures, tables for
    LaTeX, Word and spreadsheets, and a LaTeX macro for every number.
    """
    from ceasefire.commands.report import report_command

    report_command(**options)


@click.command()
@click.argument("names", nargs=-1, metavar="[FRAMEWORK ...]")
@option(
    "--runs",
    help="Number of runs per case and incentive to attack. With equal runs, the headline matches `compare`. "
    "[default: 2,000, and 400 for Russia's other incentives]",
    type=IntRange(20, 10_000_000),
)
@option(
    "--full",
    help="Add results over several years, the contribution of each part of the framework, and debated variants.",
    is_flag=True,
)
@fixed_parameters_option
@option(
    "--all",
    "everything",
    help="Also print the five answers, results by Russia's incentive to attack, and the framework's loopholes.",
    is_flag=True,
)
@option("--out", help="Copy the briefing into this folder too.", metavar="DIR")
@workers_option
@setting
@seed_option
@format_option
@guarded
def brief(**options: Any) -> None:
    """Write a briefing that answers what officials ask.

    Will anyone respond, what is a breach, what may forces do, what does it cost, could it become war?
    FRAMEWORK is a built-in name or a TOML file; the default is the plan. Runs are stored and reused.
    """
    from ceasefire.commands.brief import brief_command

    brief_command(**options)


@click.command()
@click.argument("number")
@option(
    "--report",
    help="Report or results folder to search. [default: all reports under results/]",
    metavar="DIR",
)
@format_option
@guarded
def trace(**options: Any) -> None:
    """Trace a reported number to its runs and recalculate it.

    NUMBER is the number's name in the report, its LaTeX macro or its printed value.
    """
    from ceasefire.commands.trace import trace_command

    trace_command(**options)


@click.command()
@click.argument("folder", metavar="DIR")
@format_option
@guarded
def verify(**options: Any) -> None:
    """Check the files of a results folder against their checksums.

    The exit code is 1 if a file is damaged or missing.
    """
    from ceasefire.commands.verify import verify_command

    verify_command(**options)
