"""``ceasefire validate``: print and write comparisons of the model with evidence, theory or event data."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from pathlib import Path

from analysis.evidence.comparison import DRAWS, FRAMEWORK, RUNS, Comparison
from analysis.evidence.direction_result import FILE, INCENTIVES, DirectionValidation
from analysis.evidence.pattern_result import PatternValidation
from ceasefire.api.events import compare_events
from ceasefire.api.validate import ARMS_AT_ONCE, validate
from ceasefire.commands.options import figure_names, table_names
from ceasefire.commands.output import Output
from ceasefire.commands.resuming import resumable_map
from environment.errors import BadInput, RunFailed


def patterns_command(
    runs: int | None,
    draws: int | None,
    workers: int | None,
    seed: int,
    out: str | None,
    form: str,
    everything: bool = False,
) -> None:
    """Compare the model with the patterns. The parameters are the options of ``ceasefire validate``."""
    output = Output(form, out, [*table_names("patterns", "other-ceasefires", "enforcers"), "provenance.json"])
    with resumable_map("validate", workers) as parallel_map:
        result = validate(runs=runs, draws=draws, seed=seed, workers=parallel_map)
    rest = "the posterior intervals and the other cease-fires"
    _report(result, output, everything, rest, f"Tables: {output.folder}" if output.folder else "")


def signs_command(
    runs: int | None,
    workers: int | None,
    seed: int,
    out: str | None,
    form: str,
    file: str | None = None,
    everything: bool = False,
) -> None:
    """Run the directional tests of a file, or the built-in ones; fail if an effect has the wrong direction."""
    output = Output(form, out, table_names(Path(FILE).stem))
    with resumable_map("signs", workers, ARMS_AT_ONCE) as parallel_map:
        result = validate("directions", file, runs=runs, seed=seed, workers=parallel_map)
    files = f"Table: {output.folder / FILE}" if output.folder else ""
    _report(result, output, everything, "every test with its outcome", files)
    wrong = result.failures.to_dict("records")
    if names := [f"{row['name']} (incentive: {INCENTIVES[row['violator']]})" for row in wrong]:
        effects = "1 effect is" if len(names) == 1 else f"{len(names)} effects are"
        raise RunFailed(f"{effects} significant in the wrong direction: {', '.join(names)}")


def _report(
    result: PatternValidation | DirectionValidation | Comparison,
    output: Output,
    everything: bool,
    rest: str,
    files: str,
) -> None:
    """Save and print a result. `rest` says what ``--all`` adds, and `files` says where the files are."""

    def text() -> str:
        answer = result.details() if everything else f"{result}\n\nAdd --all for {rest}."
        return f"{answer}\n{files}" if files else answer

    output.save(result.save)
    output.show(result.to_dict, text)


def events_command(
    file: str | None,
    start: str | None,
    end: str | None,
    country: Sequence[str],
    framework: str | None,
    scenario: str | None,
    settings: Mapping[str, str],
    signs: bool,
    runs: int | None,
    draws: int | None,
    workers: int | None,
    seed: int,
    out: str | None,
    form: str,
    everything: bool = False,
) -> None:
    """Compare a real cease-fire with simulated ones. The parameters are the options of ``ceasefire validate``."""
    if file is None:
        allowed = "a file of events, which --from, --to, --country, --framework, --scenario and --set need"
        raise BadInput("--events", "nothing", allowed)
    if start is None:
        raise BadInput("--from", "nothing", "the first day of the cease-fire, e.g. --from 2025-06-12")
    if signs:
        raise BadInput("--signs", "--signs with --events", "one of them at a time")
    output = Output(
        form, out, [*table_names("measures", "course"), *figure_names("course"), "comparison.json"]
    )
    with resumable_map("events", workers) as parallel_map:
        comparison = compare_events(
            file,
            start,
            end,
            framework or FRAMEWORK,
            scenario or "baseline",
            settings,
            country=country,
            runs=runs or RUNS,
            draws=DRAWS if draws is None else draws,
            seed=seed,
            workers=parallel_map,
        )
    files = f"Figure and tables: {output.folder or 'add --out DIR'}"
    _report(comparison, output, everything, "every measure and all notes", files)
