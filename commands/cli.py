"""Define every command and its options. A command's implementation is imported only when it runs."""

from __future__ import annotations

import atexit
import gc
import os
from collections.abc import Sequence
from typing import Any

import click
from click import Choice, FloatRange, IntRange, option

from commands.options import (
    SECTIONS,
    explain_option,
    fixed_parameters_option,
    format_option,
    log_option,
    parse_settings,
    posterior_option,
    replication_option,
    scenario_option,
    seed_option,
    setting,
    sweep_options,
    workers_option,
)
from commands.stopping import guarded
from environment.framework_names import PLAN
from packaging_support.names import VERSION

COMMANDS = {
    "Everyday commands": ("compare", "run", "sweep", "outlook", "play", "talks", "app", "list", "frameworks"),
    "Analyse and report": ("effects", "report", "brief", "trace", "verify"),
    "Solve and test the model": ("solve", "learn", "design", "validate", "predict"),
}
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


@click.group(cls=Sections, context_settings=CONTEXT)
@click.version_option(VERSION, prog_name="ceasefire")
def main() -> None:
    """Simulate cease-fires and measure whether an agreed response to violations deters them.

    \b
    First steps:
      ceasefire compare plan           How many cease-fires last a year under the plan?
      ceasefire sweep reliability      How reliable must Ukraine's partners be?
      ceasefire run                    Simulate one cease-fire and explain how it ended.
      ceasefire app                    Explore the model in a browser.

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


@main.command()
@option(
    "--framework",
    help="Response framework: a built-in name or a TOML file. [default: plan]",
    default=PLAN,
    show_default=False,
)
@scenario_option
@setting
@seed_option
@replication_option
@fixed_parameters_option
@option(
    "--engine",
    help="Simulation engine. Both give identical results. [default: compiled; mesa for a party written in Python]",
    type=Choice(["mesa", "compiled"]),
)
@option("--days", help="Number of days to simulate. [default: set by the scenario]", type=float)
@log_option
@option("--events", help="Print the events hour by hour, then all outcomes.", is_flag=True)
@option(
    "--all",
    "everything",
    help="Like --events, but also print daily counts and the opportunities to attack that were not taken.",
    is_flag=True,
)
@explain_option
@format_option
@guarded
def run(**options: Any) -> None:
    """Simulate one cease-fire, and say how it ended and why.

    The seed and the replication choose the random numbers and the calibrated parameter set, as in a sweep.

    \b
    Examples:
      ceasefire run --framework observe-only --seed 7
      ceasefire run --set reliability=0.9 --log events.jsonl
      ceasefire run --explain delay          parameters whose description mentions "delay"
    """
    from experiments.running.warmup import plain_until_compiled

    if options["explain"] is None:
        plain_until_compiled()
    from commands.run import run_command

    run_command(**options)


@main.command()
@option(
    "--seat",
    "seats",
    help="Party to play: russia, ukraine, usa, coalition, or a state such as Germany. Repeat for several players.",
    multiple=True,
    metavar="NAME",
)
@option(
    "--start",
    help="Start on day 0 or at the first crisis. [default: crisis if usa is the only seat, otherwise beginning]",
    type=Choice(["beginning", "crisis"]),
)
@option(
    "--every-decision",
    help="Take routine decisions yourself too, instead of giving standing orders.",
    is_flag=True,
)
@option(
    "--standing-order",
    help="How your routine decisions are answered: comply is for russia and ukraine, and decline, support and "
    "force are for partners. [default: model]",
    type=Choice(["model", "comply", "decline", "support", "force"]),
)
@option(
    "--save",
    help="File in which the game is saved after each choice. [default: game-SEAT-N.json]",
    metavar="FILE",
)
@option(
    "--exercise",
    help="Mediate a treaty and its guarantee, and live with both for three years, instead of taking a seat.",
    is_flag=True,
)
@option("--firm", help="In the exercise, face a Russia that never crosses its red lines.", is_flag=True)
@option("--resume", help="Continue a saved game, or repeat its debrief.", metavar="FILE")
@option(
    "--runs",
    help="Number of simulations with which the debrief evaluates each option.",
    type=IntRange(2, 100_000),
    default=400,
)
@option(
    "--framework",
    help="Response framework: a built-in name or a TOML file. [default: plan]",
    default=PLAN,
    show_default=False,
)
@scenario_option
@setting
@seed_option
@replication_option
@fixed_parameters_option
@option("--days", help="Number of days to simulate. [default: set by the scenario]", type=float)
@log_option
@guarded
def play(**options: Any) -> None:
    """Negotiate a cease-fire, or take one party's decisions in it.

    This is a table-top exercise without a score. It ends with a debrief that estimates what each of your options
    offered, given what you could know at the time.

    \b
    Examples:
      ceasefire play --exercise
      ceasefire play --seat usa
      ceasefire play --seat coalition --seed 7 --set reliability.usa=0.3
      ceasefire play --resume game-usa-1.json
    """
    from commands.play import play_command

    play_command(**options)


@main.command("list")
@click.argument("kind", required=False, type=Choice(["studies", "scenarios", "frameworks"]))
@format_option
@guarded
def list_built_ins(**options: Any) -> None:
    """List the built-in studies, scenarios and frameworks.

    A study is a question with the design that answers it. A scenario is a set of parameter values. A framework is a
    set of rules for responding to violations. Name one kind to see a description of each entry.

    \b
    Examples:
      ceasefire list
      ceasefire list studies
      ceasefire list frameworks --format json
    """
    from commands.listing import list_command

    list_command(**options)


@main.command("compile", hidden=True)
@guarded
def compile_model() -> None:
    """Compile the model ahead of its first use."""
    from experiments.running.warmup import compile_decisions, warm

    warm()
    compile_decisions()


@main.group(invoke_without_command=True)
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
    from commands.frameworks import list_command

    list_command()


@frameworks.command("show")
@click.argument("name")
@setting
@guarded
def frameworks_show(**options: Any) -> None:
    """Describe a framework clause by clause.

    NAME is a built-in framework or a TOML file.
    """
    from commands.frameworks import show_command

    show_command(**options)


@frameworks.command("check")
@click.argument("file")
@guarded
def frameworks_check(**options: Any) -> None:
    """Check a framework file for errors.

    Prints one line per error, and exits with code 2 if there is any.
    """
    from commands.frameworks import check_command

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
    from commands.frameworks import new_command

    new_command(**options)


@main.command()
@click.argument("study")
@option("--out", help="Results folder. [default: results/<study>-seed<seed>]", metavar="DIR")
@option(
    "--runs",
    help="Number of runs per arm and design point. [default: set by the study, otherwise 400]",
    type=IntRange(2, 10_000_000),
)
@posterior_option
@sweep_options
@guarded
def sweep(**options: Any) -> None:
    """Run a study over combinations of parameter values.

    STUDY is a built-in study (see `ceasefire list studies`) or a TOML file. Each combination of values is a design
    point. It is run in three arms on the same random numbers: with the framework, with Ukraine alone and with
    monitoring only. Runs, tables and figures are stored in a results folder.

    \b
    Examples:
      ceasefire sweep reliability --runs 200
      ceasefire sweep my-study.toml --out results/mine
      ceasefire sweep reliability --resume --runs 4000       add runs to a finished sweep
    """
    from commands.sweep import sweep_command

    sweep_command(**options)


@main.command()
@click.argument("names", nargs=-1, required=True, metavar="NAME [NAME ...]")
@option("--out", help="Results folder. [default: results/compare-...]", metavar="DIR")
@scenario_option
@option(
    "--runs",
    help="Number of runs per framework and baseline. [default: 2,000, and 400 for Russia's other incentives]",
    type=IntRange(2, 10_000_000),
)
@option(
    "--change",
    "changes",
    help="Estimate how the result changes if a parameter has this value. Repeat to change several at once.",
    metavar="KEY=VALUE",
    multiple=True,
)
@option(
    "--assumptions",
    help="List the five assumptions that change the result most. Takes about a minute.",
    is_flag=True,
)
@posterior_option
@sweep_options
@guarded
def compare(**options: Any) -> None:
    """Compare frameworks on the same random numbers.

    Prints how many cease-fires last under each framework, with monitoring only and with Ukraine alone. NAME is a
    built-in framework or a TOML file.

    \b
    Examples:
      ceasefire compare plan multi-tier-europe
      ceasefire compare plan --days 1825
      ceasefire compare plan collective-defence my-framework.toml
      ceasefire compare plan --change arrival_hours=42
    """
    from commands.sweep import compare_command

    compare_command(**options | {"changes": parse_settings(options["changes"], "--change")})


@main.command()
@option(
    "--package",
    help="Evaluate these terms instead of negotiating: who would sign, which term blocks, and whether the "
    "cease-fire lasts. Omitted issues keep their defaults.",
    metavar="ISSUE=OPTION,...",
)
@option("--runs", help="Number of simulations for --package. [default: 400]", type=IntRange(4, 1_000_000))
@scenario_option
@setting
@seed_option
@replication_option
@option(
    "--engine",
    help="Simulation engine for the cease-fires. Both give identical results.",
    type=Choice(["compiled", "mesa"]),
    default="compiled",
)
@option("--without-guarantees", help="Negotiate without any security guarantee for Ukraine.", is_flag=True)
@option(
    "--days", help="Number of days to simulate, including talks and cease-fires. [default: 1095]", type=float
)
@log_option
@option("--rounds", help="Also print every round and the bargaining solutions.", is_flag=True)
@option(
    "--all", "everything", help="Like --rounds, but also print all events of the cease-fires.", is_flag=True
)
@explain_option
@option("--out", help="Write a figure of all packages and the offers into this folder.", metavar="DIR")
@format_option
@guarded
def talks(**options: Any) -> None:
    """Simulate one negotiation and the cease-fires that follow.

    Russia and Ukraine bargain over packages of terms, which they value by simulated cease-fires. Prints whether they
    agree, on which terms, and who made concessions.

    \b
    Examples:
      ceasefire talks --seed 3
      ceasefire talks --package line=zone,deployment=rear,sanctions=phased
    """
    from commands.talks import talks_command

    talks_command(**options)


@main.command()
@click.argument("folder", metavar="DIR")
@format_option
@guarded
def verify(**options: Any) -> None:
    """Check the files of a results folder against their checksums.

    The exit code is 1 if a file is damaged or missing.
    """
    from commands.verify import verify_command

    verify_command(**options)


@main.command()
@click.argument("folder", metavar="DIR")
@option(
    "--outcome",
    help="Outcome to analyse, such as days_survived. [default: the study's primary outcome]",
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
    "--out", help="Write tables (CSV, Excel, Stata) and figures (SVG, PNG) into this folder.", metavar="DIR"
)
@option(
    "--section",
    "named",
    multiple=True,
    metavar="NAME",
    type=Choice(SECTIONS),
    help=f"Print a section instead of the summary (may be repeated): {', '.join(SECTIONS)}.",
)
@option("--all", "everything", help="Print every section.", is_flag=True)
@format_option
@guarded
def effects(**options: Any) -> None:
    """Analyse a results folder: effects, comparisons and survival.

    DIR is a folder written by `sweep` or `compare`. Prints a summary. Further sections have contrasts corrected for
    multiple comparisons, tests for equal effects (same), slopes (along), the runs needed for a given precision, the
    Pareto front of deterrence and risk of direct war, survival and hazard ratios.
    """
    from commands.effects import effects_command

    effects_command(**options)


@main.command(hidden=True)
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
    """Regenerate the page of current results, docs/findings.md.

    By default, the four main studies are simulated and their findings are printed.
    """
    from commands.findings import findings_command

    findings_command(**options)


@main.command()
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
    from commands.brief import brief_command

    brief_command(**options)


@main.command()
@click.argument("folder", metavar="DIR")
@option("--out", help="Folder for the report. [default: report/ in the results folder]", metavar="DIR")
@option(
    "--memo",
    help="Write a one-page Word memo instead of the report. [default FILE: memo.docx, numbered if it exists]",
    metavar="[FILE]",
    is_flag=False,
    flag_value="",
)
@option(
    "--tidy",
    help="Write the estimates as a tidy table (.csv, .xlsx or .dta) instead of the report. "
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
    """Write an HTML and PDF report of a results folder.

    DIR is a folder written by `sweep` or `compare`. The report comes with its figures, tables for LaTeX, Word and
    spreadsheets, and a LaTeX macro for every number.
    """
    from commands.report import report_command

    report_command(**options)


@main.command()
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
    from commands.trace import trace_command

    trace_command(**options)


@main.command(hidden=True)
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
    from commands.calibrate import calibrate_command

    calibrate_command(**options)


@main.command()
@option(
    "--signs",
    help="Run directional tests: does each effect have the sign that theory predicts? FILE may list your own tests.",
    is_flag=False,
    flag_value="",
    metavar="[FILE]",
)
@option(
    "--events",
    "file",
    help="Compare the model with event data on a real cease-fire: ACLED, UCDP GED or daily counts (docs/events.md).",
    metavar="FILE",
)
@option("--from", "start", help="First day of the real cease-fire, such as 2025-06-12.", metavar="DATE")
@option("--to", "end", help="Last day to compare. [default: last day of the data]", metavar="DATE")
@option(
    "--country", help="Use only the events in this country (may be repeated).", multiple=True, metavar="NAME"
)
@option("--framework", help="Framework to simulate for --events. [default: observe-only]")
@option("--scenario", help="Scenario to simulate for --events. [default: baseline]")
@option(
    "--runs",
    help="Runs per pattern, or maximum per directional test. [default: 200; with --signs 800; with --events 1000]",
    type=IntRange(2, 100_000),
)
@option(
    "--draws",
    help="Number of posterior draws to simulate; 0 for none. [default: 40; with --events all]",
    type=IntRange(0, 10_000),
)
@option(
    "--out",
    help="Write the tables (CSV, Excel, Stata), their provenance and the figure of --events into this folder.",
    metavar="DIR",
)
@setting
@workers_option
@seed_option
@option("--all", "everything", help="Print every table and note.", is_flag=True)
@format_option
@guarded
def validate(**options: Any) -> None:
    """Compare the model with evidence and theory.

    Prints each pattern observed in past cease-fires with its target, the model's result and a verdict. With --signs,
    runs directional tests and exits with code 1 if an effect is significant in the wrong direction. With --events,
    compares a cease-fire in your data with simulated ones and estimates how long it may last.

    \b
    Examples:
      ceasefire validate --events events.csv --from 2025-06-12
      ceasefire validate --events events.csv --from 2025-06-12 --to 2025-07-31 --framework plan --out compared
    """
    from commands.validate import events_command, patterns_command, signs_command

    signs = options.pop("signs")
    names = ("file", "start", "end", "country", "framework", "scenario", "settings")
    events = {name: options.pop(name) for name in names}
    if any(events.values()):
        events_command(signs=signs is not None, **events, **options)
    elif signs is not None:
        options.pop("draws")
        signs_command(file=signs, **options)
    else:
        patterns_command(**options)


@main.command()
@option(
    "--events",
    "file",
    help="Test the prediction against event data on a real cease-fire: ACLED, UCDP GED or daily counts.",
    metavar="FILE",
)
@option("--from", "start", help="First day of the real cease-fire, such as 2027-03-01.", metavar="DATE")
@option(
    "--to",
    "end",
    help="Last day on which the cease-fire was in force. [default: last day of the data]",
    metavar="DATE",
)
@option(
    "--country", help="Use only the events in this country (may be repeated).", multiple=True, metavar="NAME"
)
@option(
    "--prediction",
    "made",
    help="Model version of a built-in prediction, such as 7, or a prediction.json. [default: the latest]",
    metavar="VERSION|FILE",
)
@option("--out", help="Simulate a new prediction with today's date into this folder.", metavar="DIR")
@option(
    "--runs",
    help="Number of runs per framework for a new prediction (with --out).",
    type=IntRange(1, 100_000),
    default=1000,
)
@workers_option
@seed_option
@guarded
def predict(**options: Any) -> None:
    """Show or test the pre-registered prediction.

    Prints the predicted ranges for how violations change in a future cease-fire, and the date on which they were
    recorded. With --events, compares a real cease-fire with these ranges.

    \b
    Examples:
      ceasefire predict
      ceasefire predict --events events.csv --from 2027-03-01
    """
    from commands.predict import predict_command

    predict_command(**options)


@main.command()
@option(
    "--framework",
    "names",
    help="Framework to solve (may be repeated). [default: plan]",
    metavar="NAME|FILE",
    multiple=True,
)
@option("--all", "everything", help="Solve every built-in framework.", is_flag=True)
@option(
    "--runs",
    help="Number of runs per decision rule to compare with the solution: at least 2, or 0 to skip simulation.",
    type=IntRange(0, 1_000_000),
    default=500,
)
@option(
    "--tolerance",
    help="Largest error allowed in the optimal policy's value, in utility. [default: a small share of the value]",
    type=FloatRange(1e-6, 1e6),
)
@option(
    "--elsewhere",
    help="Also simulate the optimal policy with the reduced scenario's simplifications removed one at a time.",
    is_flag=True,
)
@option(
    "--game",
    help="Also solve a game about a single breach, in which the partners choose strategically too.",
    is_flag=True,
)
@option("--out", help="Write policies, results and figures/ into this folder.", metavar="DIR")
@setting
@seed_option
@option(
    "--details",
    help="Print the policy, its loopholes and all checks. Implied by --game and --elsewhere.",
    is_flag=True,
)
@format_option
@guarded
def solve(**options: Any) -> None:
    """Compute Russia's optimal policy against a framework.

    Solves a reduced scenario exactly, and prints what Russia gains from violations under the framework and with
    monitoring only.
    """
    from commands.solve import solve_command

    solve_command(**options)


@main.command()
@option(
    "--framework",
    help="Response framework: a built-in name or a TOML file. [default: plan]",
    default=PLAN,
    show_default=False,
)
@option(
    "--generations",
    help="Number of generations in each of the six policy searches. A generation simulates 768 cease-fires.",
    type=IntRange(0, 100_000),
    default=36,
)
@option(
    "--runs",
    help="Number of runs, not used in training, on which each policy is evaluated.",
    type=IntRange(2, 1_000_000),
    default=2000,
)
@option("--out", help="Write learning.csv and policies.csv into this folder.", metavar="DIR")
@scenario_option
@setting
@workers_option
@seed_option
@format_option
@guarded
def learn(**options: Any) -> None:
    """Test a framework against a Russia that learns.

    Optimises Russia's policy against monitoring only, Ukraine alone and the framework, and evaluates it on fresh runs.
    The defaults take about five processor-minutes; after an interruption the same command resumes.
    """
    from commands.learn import learn_command

    learn_command(**options)


@main.command()
@option("--day", help="Number of days for which the cease-fire has lasted.", type=int, required=True)
@option("--major-attacks", help="Number of major attacks by Russia so far. [default: unknown]", type=int)
@option("--days", help="Number of days to look ahead.", type=int, default=365)
@option(
    "--framework",
    help="Response framework: a built-in name or a TOML file. [default: plan]",
    default=PLAN,
    show_default=False,
)
@scenario_option
@setting
@option("--runs", help="Number of histories. [default: 2,000 to 40,000, so that about 1,000 match]", type=int)
@option("--out", help="Write outlook.csv and the chart into this folder.", metavar="DIR")
@workers_option
@seed_option
@format_option
@guarded
def outlook(**options: Any) -> None:
    """Estimate the odds of a cease-fire that has lasted so far.

    Follows the simulated cease-fires that match the news, and prints their survival and risk of direct war beside the
    odds without the news. Example: ceasefire outlook --day 90 --major-attacks 1
    """
    from commands.outlook import outlook_command

    outlook_command(**options)


@main.command()
@option(
    "--budget",
    help="Number of frameworks that the search evaluates. A random search of the same size is the benchmark.",
    type=IntRange(2, 1_000_000),
    default=60,
)
@option(
    "--tiers", help="Number, or range, of tiers that a framework may have.", metavar="N|N-M", default="1-3"
)
@option(
    "--objectives",
    help="Comma-separated objectives to minimise: two or more of exploitability,violence,war,cost. [default: all]",
    metavar="NAMES",
)
@option(
    "--without",
    help="Response measures to exclude, separated by commas, such as direct_intervention.",
    metavar="MEASURES",
)
@option(
    "--draws",
    help="Number of parameter sets on which the best framework is compared with the plan; 0 for none.",
    type=IntRange(0, 100_000),
    default=10,
)
@option(
    "--runs",
    help="Number of runs per framework (with --simulated).",
    type=IntRange(2, 1_000_000),
    default=300,
)
@option(
    "--out",
    help="Write front.csv, changes.csv, design.json, best.toml and figures/ into this folder.",
    metavar="DIR",
)
@option(
    "--simulated",
    help="Evaluate frameworks by simulation instead of solving for Russia's optimal policy.",
    is_flag=True,
)
@scenario_option
@setting
@workers_option
@seed_option
@option(
    "--all",
    "everything",
    help="Print the Pareto front, the effect of each single change to the plan, and the proposed clauses.",
    is_flag=True,
)
@format_option
@guarded
def design(**options: Any) -> None:
    """Search for better response frameworks.

    Runs a multi-objective search (NSGA-II) over the clauses of a framework, and prints how the plan could be improved.
    """
    from commands.design import design_command

    design_command(**options)


@main.command(hidden=True)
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
    from commands.paper import paper_command

    paper_command(**options)


@main.command()
@option("--host", help="Address to listen on.", default="127.0.0.1")
@option("--port", help="Port to listen on. [default: 8765, or the next free one]", type=IntRange(0, 65535))
@option("--results", help="Folder that contains your results folders.", default="results", metavar="DIR")
@option("--open/--no-open", "show", help="Open a browser. [default: if there is a display]", default=None)
@option(
    "--allow-host",
    "names",
    help="Additional host name of this server (may be repeated).",
    multiple=True,
    metavar="NAME",
)
@option("--sessions", help="Maximum number of visitors at once.", type=IntRange(1, 1000), default=32)
@option(
    "--keep",
    help="Time after which an idle visitor's session is released.",
    type=FloatRange(1, 86400),
    default=60,
    metavar="SECONDS",
)
@option("--dashboard", help="Serve the Mesa dashboard, with the web app at /page/.", is_flag=True)
@option(
    "--panel",
    "panels",
    help="Show a function or Solara component of the model as a panel (may be repeated).",
    multiple=True,
    metavar="FILE.py:NAME",
)
@option("--export", help="Export the web app as static files instead of serving it.", metavar="FOLDER")
@option("--url", help="Public address of the exported folder, for link previews.", metavar="ADDRESS")
@guarded
def app(**options: Any) -> None:
    """Open the web app in a browser.

    See how many cease-fires last, change an assumption, and replay one cease-fire to see why it ended.
    """
    from commands.app import app_command

    app_command(**options)
