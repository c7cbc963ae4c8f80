"""The command line: every command with its options. What a command does is loaded when it is called."""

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
from packaging_support.names import VERSION

COMMANDS = {
    "Everyday commands": ("compare", "run", "sweep", "play", "talks", "app", "frameworks"),
    "Analyse and report": ("effects", "report", "brief", "trace", "verify"),
    "Solve and test the model": ("solve", "learn", "design", "validate", "predict"),
    "For maintainers": ("calibrate", "findings", "paper", "compile"),
}
YOUNG_OBJECTS = 20_000
"""New objects between two collections of garbage."""


class Sections(click.Group):
    """A group whose help lists its commands in sections; a command in none of them stands last."""

    def main(self, args: Sequence[str] | None = None, *more: Any, **options: Any) -> Any:
        """Run a command; as the whole program, with settings that a program which calls it may not want."""
        if args is None:
            gc.set_threshold(YOUNG_OBJECTS)  # collecting slows loading and ending by seconds
            atexit.register(gc.freeze)
            os.environ.setdefault("ARROW_DEFAULT_MEMORY_POOL", "system")  # Arrow's own keeps what was freed
        return super().main(args, *more, **options)

    def format_commands(self, ctx: click.Context, formatter: click.HelpFormatter) -> None:
        """Write the sections."""
        listed = {name for names in COMMANDS.values() for name in names}
        others = tuple(name for name in self.commands if name not in listed)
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
      ceasefire compare multi-tier     How many cease-fires last a year under the plan?
      ceasefire sweep reliability      How reliable must Ukraine's partners be?
      ceasefire run                    Simulate one cease-fire and explain how it ended.
      ceasefire app                    Explore the model in a browser.

    `ceasefire COMMAND --help` describes a command.
    """


@main.command()
@option("--framework", help="Shipped name or a TOML file.", default="multi-tier")
@scenario_option
@setting
@seed_option
@replication_option
@fixed_parameters_option
@option(
    "--engine",
    help="Both engines give byte-identical logs. [default: compiled; mesa for a party written in Python]",
    type=Choice(["mesa", "compiled"]),
)
@option("--days", help="Horizon in days. [default: the scenario's]", type=float)
@log_option
@option("--events", help="Print the events hour by hour, then all outcomes.", is_flag=True)
@option("--all", "everything", help="The same with daily counts and declined opportunities.", is_flag=True)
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
    help="russia, ukraine, usa, coalition, or one state such as Germany. Repeat it for several players.",
    multiple=True,
    metavar="NAME",
)
@option(
    "--start",
    help="Start on day 0, or at the first crisis of a cease-fire that has one. [default: crisis for usa alone]",
    type=Choice(["beginning", "crisis"]),
)
@option(
    "--every-decision", help="Play without standing orders, which delegate routine decisions.", is_flag=True
)
@option("--save", help="Where to save after each choice. [default: game-SEAT-N.json]", metavar="FILE")
@option("--resume", help="Continue a saved game, or repeat its debrief.", metavar="FILE")
@option("--runs", help="Simulations of each option in the debrief.", type=IntRange(2, 100_000), default=400)
@option("--framework", help="Built-in name or a TOML file.", default="multi-tier")
@scenario_option
@setting
@seed_option
@replication_option
@fixed_parameters_option
@option("--days", help="Horizon in days. [default: the scenario's]", type=float)
@log_option
@guarded
def play(**options: Any) -> None:
    """Take one party's decisions in a simulated cease-fire.

    This is a table-top exercise without a score. It ends with a debrief that estimates what each of your options
    offered, given what you could know at the time.

    \b
    Examples:
      ceasefire play --seat usa
      ceasefire play --seat coalition --seed 7 --set reliability.usa=0.3
      ceasefire play --resume game-usa-1.json
    """
    from commands.play import play_command

    play_command(**options)


@main.command("compile")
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
      ceasefire frameworks show multi-tier
      ceasefire frameworks new mine --from multi-tier
      ceasefire frameworks check mine.toml
    """
    if context.invoked_subcommand is None:
        context.invoke(frameworks_list)


@frameworks.command("list")
@guarded
def frameworks_list() -> None:
    """List the shipped frameworks."""
    from commands.frameworks import list_command

    list_command()


@frameworks.command("show")
@click.argument("name")
@setting
@guarded
def frameworks_show(**options: Any) -> None:
    """Show a framework in plain English, clause by clause. NAME is a shipped framework or a TOML file."""
    from commands.frameworks import show_command

    show_command(**options)


@frameworks.command("check")
@click.argument("file")
@guarded
def frameworks_check(**options: Any) -> None:
    """Check a framework file. Each fault is printed on its own line; the exit code is then 2."""
    from commands.frameworks import check_command

    check_command(**options)


@frameworks.command("new")
@click.argument("name")
@option(
    "--from",
    "source",
    help="Framework whose values it begins with.",
    default="multi-tier",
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
    help="Runs per arm and design point. [default: the study's, else 400]",
    type=IntRange(2, 10_000_000),
)
@posterior_option
@sweep_options
@guarded
def sweep(**options: Any) -> None:
    """Run a study: many paired simulations at every design point.

    STUDY is a shipped study or a TOML file. Runs are stored in a results folder.

    \b
    Examples:
      ceasefire sweep reliability --runs 200
      ceasefire sweep my-study.toml --out results/mine
      ceasefire sweep reliability --resume --runs 2000       add runs to a finished sweep
    """
    from commands.sweep import sweep_command

    sweep_command(**options)


@main.command()
@click.argument("names", nargs=-1, required=True, metavar="NAME [NAME ...]")
@option("--out", help="Results folder. [default: results/compare-...]", metavar="DIR")
@scenario_option
@option("--runs", help="Runs per arm. [default: 400]", type=IntRange(2, 10_000_000))
@option(
    "--change",
    "changes",
    help="Say what a changed assumption does to the answer; keys as for --set. Several change together.",
    metavar="KEY=VALUE",
    multiple=True,
)
@option(
    "--assumptions",
    help="List the five assumptions that move the answer most; takes about a minute.",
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
      ceasefire compare multi-tier multi-tier-europe
      ceasefire compare multi-tier --days 1825
      ceasefire compare multi-tier collective-defence my-framework.toml
      ceasefire compare multi-tier --change response.preagreed_mean_hours=36
    """
    from commands.sweep import compare_command

    compare_command(**options | {"changes": parse_settings(options["changes"], "--change")})


@main.command()
@scenario_option
@setting
@seed_option
@replication_option
@option(
    "--engine",
    help="Engine that runs the truces; both give the same log, byte for byte.",
    type=Choice(["compiled", "mesa"]),
    default="compiled",
)
@option("--without-guarantees", help="Take every guarantee with a response off the table.", is_flag=True)
@option("--days", help="Length of the course in days. [default: 1095]", type=float)
@log_option
@option("--rounds", help="Also print every round and the bargaining solutions.", is_flag=True)
@option("--all", "everything", help="The same with all events of the cease-fires.", is_flag=True)
@explain_option
@option("--out", help="Write a figure of all packages and the offers into this folder.", metavar="DIR")
@format_option
@guarded
def talks(**options: Any) -> None:
    """Simulate one negotiation and the cease-fires that follow."""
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
@option("--outcome", help="A column of the runs. [default: the study's primary outcome]", metavar="NAME")
@option(
    "--contrast",
    help="Compare points with observe-only, with each other, or both.",
    type=Choice(["observe-only", "pairs", "both"]),
    default="both",
)
@option(
    "--precision",
    help="Width of interval for which the number of runs needed is reported.",
    type=FloatRange(0, 10, min_open=True),
    default=0.05,
    metavar="W",
)
@option(
    "--reach",
    help="Report from which value of each parameter on outcomes improve by this share, e.g. 0.5.",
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
    """Analyse a stored sweep: effects, comparisons, survival.

    Prints a summary. Sections have contrasts corrected for multiple comparisons, tests of heterogeneity, the runs
    needed for a given precision, the Pareto front of deterrence and risk of war, survival and hazard ratios.
    """
    from commands.effects import effects_command

    effects_command(**options)


@main.command()
@option(
    "--out",
    help="Write the page to FILE and its figure, reliability.png, beside it. [default: print]",
    metavar="FILE",
)
@option(
    "--all",
    "everything",
    help="Renew everything that is published: the page with all its tables, the working paper, paper.pdf, beside it, "
    "and the numbers that are part of the package.",
    is_flag=True,
)
@option("--readme", help="Also write the headline figures into FILE, between its marks.", metavar="FILE")
@option(
    "--results",
    help="Folder of the stored runs; missing ones are simulated. [default: results/findings-RUNS-seedSEED-MODEL]",
    metavar="DIR",
)
@option(
    "--runs",
    help="Most runs per design point. Each study stops at the 400 runs of the published results.",
    type=IntRange(2, 10_000_000),
    default=1000,
)
@workers_option
@seed_option
@guarded
def findings(**options: Any) -> None:
    """Write the page of current results, docs/findings.md."""
    from commands.findings import findings_command

    findings_command(**options)


@main.command()
@click.argument("names", nargs=-1, metavar="[FRAMEWORK ...]")
@option(
    "--runs",
    help="Runs for each case and incentive. The headline equals that of `compare` with as many runs.",
    type=IntRange(20, 10_000_000),
    default=400,
)
@option(
    "--full",
    help="Add the years of a guarantee's term, the worth of each part, and debated variants. Says how long it takes.",
    is_flag=True,
)
@fixed_parameters_option
@option(
    "--all",
    "everything",
    help="Also print the five answers, every incentive and the loopholes.",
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
@option("--out", help="Where to write. [default: report/ in the results folder]", metavar="DIR")
@option("--partial", help="Report an unfinished sweep from the runs available.", is_flag=True)
@option(
    "--licence",
    help="Licence of your report, e.g. CC-BY-4.0. [default: none]",
    metavar="NAME",
    default="",
    show_default=False,
)
@format_option
@guarded
def report(**options: Any) -> None:
    """Write an HTML and PDF report of a stored sweep.

    The report folder also holds the figures, tables for LaTeX, Word and spreadsheets, and every number by name.
    """
    from commands.report import report_command

    report_command(**options)


@main.command()
@click.argument("number")
@option(
    "--report", help="The report or its results folder. [default: every one under results/]", metavar="DIR"
)
@format_option
@guarded
def trace(**options: Any) -> None:
    """Trace a reported number to its runs and recalculate it.

    NUMBER is its name, its LaTeX macro or its printed value.
    """
    from commands.verify import trace_command

    trace_command(**options)


@main.command()
@option(
    "--out",
    help="Write posterior, ranks, tables (CSV, Excel, Stata) and figures into this folder.",
    metavar="DIR",
)
@option("--draws", help="Draws of the posterior.", type=IntRange(50, 20_000), default=200)
@option("--sets", help="Parameter sets simulated.", type=IntRange(60, 100_000), default=500)
@option("--unseen", help="Additional sets, to check the surrogate.", type=IntRange(20, 10_000), default=120)
@workers_option
@seed_option
@option("--all", "everything", help="Also print the fitted patterns and the diagnostics.", is_flag=True)
@format_option
@guarded
def calibrate(**options: Any) -> None:
    """Fit uncertain parameters to evidence.

    The fit is checked by simulation-based calibration (ranks of true values).
    """
    from commands.calibrate import calibrate_command

    calibrate_command(**options)


@main.command()
@option(
    "--signs",
    help="Test the directions that theory expects instead: the shipped predictions, or those in FILE.",
    is_flag=False,
    flag_value="",
    metavar="[FILE]",
)
@option(
    "--events",
    "file",
    help="Compare with a real cease-fire instead: ACLED, UCDP GED or daily counts (docs/events.md).",
    metavar="FILE",
)
@option("--from", "start", help="First day of that cease-fire, e.g. 2025-06-12.", metavar="DATE")
@option("--to", "end", help="Last day to compare. [default: last day of the data]", metavar="DATE")
@option("--country", help="Country that counts, if FILE has several.", multiple=True, metavar="NAME")
@option("--framework", help="Framework to compare with --events. [default: observe-only]")
@option("--scenario", help="Scenario to compare with --events. [default: baseline]")
@option(
    "--runs",
    help="Runs per pattern, or most pairs per sign. [default: 200; with --signs 800; with --events 1000]",
    type=IntRange(2, 100_000),
)
@option(
    "--draws",
    help="Draws of the shipped posterior that are simulated; 0 for none. [default: 40; with --events all]",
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

    Prints each pattern of the evidence with its target, result and verdict. With --signs, tests the direction of every
    prediction of theory; the exit code is 1 if an effect is significant in the wrong direction. With --events, compares
    a cease-fire in your data with simulated ones and estimates how long it may hold.

    \b
    Examples:
      ceasefire validate --events events.csv --from 2025-06-12
      ceasefire validate --events events.csv --from 2025-06-12 --to 2025-07-31 --framework multi-tier --out compared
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
    help="Compare a real cease-fire with it: ACLED, UCDP GED or daily counts.",
    metavar="FILE",
)
@option("--from", "start", help="First day of that cease-fire, e.g. 2027-03-01.", metavar="DATE")
@option(
    "--to", "end", help="Last day on which it was in force. [default: last day of the data]", metavar="DATE"
)
@option("--country", help="Country that counts, if FILE has several.", multiple=True, metavar="NAME")
@option(
    "--prediction", "made", help="A prediction.json of your own instead of the shipped one.", metavar="FILE"
)
@option("--out", help="Simulate a new prediction with today's date into this folder.", metavar="DIR")
@option("--runs", help="Cease-fires an arrangement, with --out.", type=IntRange(1, 100_000), default=1000)
@workers_option
@seed_option
@guarded
def predict(**options: Any) -> None:
    """Test the model on a cease-fire that is still to come.

    Prints how violations should change within a cease-fire, as ranges that were stored with their date. With --events,
    compares a real cease-fire with them.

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
    help="Framework that is solved; may be repeated. [default: multi-tier]",
    metavar="NAME|FILE",
    multiple=True,
)
@option("--all", "everything", help="Solve every shipped framework.", is_flag=True)
@option(
    "--runs",
    help="Cease-fires simulated for each rule of choice, at least 2; 0 for none.",
    type=IntRange(0, 1_000_000),
    default=500,
)
@option(
    "--tolerance",
    help="Half the width of the bound on the value, in utility. [default: a small share of it]",
    type=FloatRange(1e-6, 1e6),
)
@option(
    "--elsewhere",
    help="Also run the policy outside the reduced scenario, one simplification removed at a time.",
    is_flag=True,
)
@option("--game", help="Also solve the game of one case in which the responders choose.", is_flag=True)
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
    """Compute the optimal violator of a framework.

    Prints what that violator gains under the framework and under monitoring only.
    """
    from commands.solve import solve_command

    solve_command(**options)


@main.command()
@option("--framework", help="Shipped name or a TOML file.", default="multi-tier")
@option(
    "--generations",
    help="Generations of each of the six searches; one simulates 768 cease-fires.",
    type=IntRange(0, 100_000),
    default=36,
)
@option(
    "--runs",
    help="Fresh cease-fires on which each policy is evaluated.",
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
@option(
    "--budget",
    help="Frameworks evaluated by the search, and as many by random search.",
    type=IntRange(2, 1_000_000),
    default=60,
)
@option("--tiers", help="Number of tiers to search.", metavar="N|N-M", default="1-3")
@option(
    "--objectives",
    help="At least two of exploitability,violence,war,cost, separated by commas. [default: all]",
    metavar="NAMES",
)
@option(
    "--without",
    help="Measures to exclude, separated by commas, e.g. direct_intervention.",
    metavar="MEASURES",
)
@option(
    "--draws",
    help="Parameter draws on which the best framework is compared with the plan; 0 for none.",
    type=IntRange(0, 100_000),
    default=10,
)
@option(
    "--runs",
    help="Cease-fires simulated for each framework, with --simulated.",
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
    help="Evaluate by simulation with the scenario's own violator instead of exactly with the optimal one.",
    is_flag=True,
)
@scenario_option
@setting
@workers_option
@seed_option
@option(
    "--all",
    "everything",
    help="Print the Pareto front, single changes and the proposed clauses.",
    is_flag=True,
)
@format_option
@guarded
def design(**options: Any) -> None:
    """Search for better response frameworks.

    Multi-objective search (NSGA-II); also prints how the agreed plan could be improved.
    """
    from commands.design import design_command

    design_command(**options)


@main.command()
@option(
    "--results",
    help="Folder with a results folder for each study. [default: results/paper, or results/paper-N with --runs N]",
    metavar="DIR",
)
@option("--out", help="Folder of the paper. [default: paper/ inside --results]", metavar="DIR")
@option(
    "--runs", help="Paired replications per design point, for a reduced paper.", type=IntRange(2, 10_000_000)
)
@option("--make", help="First run missing sweeps.", is_flag=True)
@option("--draft", help="Mark claims that do not hold instead of stopping.", is_flag=True)
@option(
    "--archive",
    help="Also write the stored results behind the paper into a zip file, from which others can rebuild it.",
    metavar="FILE",
)
@workers_option
@guarded
def paper(**options: Any) -> None:
    """Build the working paper from stored results.

    Every number is computed and every claim is checked.
    """
    from commands.paper import paper_command

    paper_command(**options)


@main.command()
@option("--host", help="Address to listen on.", default="127.0.0.1")
@option("--port", help="Port. [default: 8765, or the next free one]", type=IntRange(0, 65535))
@option("--results", help="Folder of results folders.", default="results", metavar="DIR")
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
    help="Time for which the place of a visitor who asks nothing is kept.",
    type=FloatRange(1, 86400),
    default=60,
    metavar="SECONDS",
)
@option(
    "--panel",
    "panels",
    help="Show a function or Solara component of the model as a panel (may be repeated).",
    multiple=True,
    metavar="FILE.py:NAME",
)
@option("--export", help="Write the page as files for any web host instead of serving it.", metavar="FOLDER")
@option("--url", help="Where the exported folder will be on the web, for link previews.", metavar="ADDRESS")
@guarded
def app(**options: Any) -> None:
    """Open the model in a browser.

    See how often cease-fires hold, watch one, and ask why it ended and what a change does.
    """
    from commands.app import app_command

    app_command(**options)
