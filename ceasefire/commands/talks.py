"""``ceasefire talks``: simulate one negotiation, or evaluate one package."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from experiments.storage.export_folder import ExportKind
from packaging_support.deferred import deferred

DEFERRED_MODULES = (
    "pandas", "scipy.special", "mesa.space", "mesa.discrete_space", "mesa.experimental.continuous_space",
)  # fmt: skip
"""Modules that take two seconds to import, and that printing a negotiation does not need."""

with deferred(*DEFERRED_MODULES):
    import mesa  # noqa: F401 - first, since it searches all modules that are loaded

    from analysis.talks.answer import assumption_notes, setting_warnings
    from analysis.talks.negotiation import about
    from ceasefire.api.talks import Negotiation, talks
    from ceasefire.commands.options import figure_names, parse_limits
    from ceasefire.commands.output import Output
    from ceasefire.commands.stopping import stoppable
    from environment.errors import BadInput
    from environment.log import write
    from environment.talks.parameters import schema
    from experiments.settings.explaining import explain_parameters, meanings_of
    from experiments.talks.setting import explained


def talks_command(
    framework: str,
    scenario: str,
    settings: Mapping[str, Any],
    seed: int,
    replication: int,
    engine: str,
    without_guarantees: bool,
    days: float | None,
    log_file: str | None,
    everything: bool,
    explain: str | None,
    out: str | None,
    form: str,
    rounds: bool = False,
    package: str | None = None,
    runs: int | None = None,
    limits: Sequence[str] = (),
) -> None:
    """Simulate one negotiation and print it. The arguments are the options of ``ceasefire talks``."""
    if explain is not None:
        print(_explained(explain))
        return
    if package is not None:
        others = {
            "--replication": replication,
            "--engine": engine != "compiled",
            "--without-guarantees": without_guarantees,
            "--days": days is not None,
            "--log": log_file,
            "--all": everything,
            "--rounds": rounds,
        }
        for flag in filter(others.get, others):
            raise BadInput(flag, "given", "nothing with --package, which simulates no negotiation")
        options = {"framework": framework, "limit": parse_limits(limits), "seed": seed}
        _print_package(package, scenario, settings, out, form, **options, **{"runs": runs} if runs else {})
        return
    if limits:
        raise BadInput("--limit", limits[0], "--limit only with --package best")
    if runs is not None:
        raise BadInput(
            "--runs", runs, "--runs only with --package; for many negotiations, use ceasefire sweep"
        )
    output = Output(form, out, figure_names("space", "demands"))
    with stoppable(lambda: "Cease-fires simulated so far are kept; the same command resumes"):
        result = talks(
            scenario,
            settings,
            framework=framework,
            without_guarantees=without_guarantees,
            days=days,
            seed=seed,
            replication=replication,
            engine=engine,
        )
    if log_file:
        write(result.course.rows, log_file)
    output.write(lambda: _figure_files(result), ExportKind("negotiation"))
    place = "" if output.folder is None else f"The figures are in {output.folder}. "
    hint = f"{place}Add --rounds to print every round, or --all to print every event."
    output.show(
        result.to_dict, lambda: result.rounds(everything) if rounds or everything else f"{result}\n\n{hint}"
    )


def _print_package(
    package: str, scenario: str, settings: Mapping[str, Any], out: str | None, form: str, **options: Any
) -> None:
    from ceasefire.api.packages import evaluate_package

    output = Output(form, out, figure_names("package"))
    with stoppable(lambda: "Cease-fires simulated so far are kept; the same command resumes"):
        result = evaluate_package(package, scenario, settings, **options)
    output.write(result.figure_files, ExportKind("package"))
    place = f"The figure is in {output.folder}." if output.folder else "Add --out DIR to write a figure."
    output.show(result.to_dict, lambda: f"{result}\n\n{place}")


def _figure_files(result: Negotiation) -> dict[str, bytes]:
    from analysis.talks.demands import Demands
    from analysis.talks.demands_chart import draw_demands
    from analysis.talks.space_chart import draw_talks_space, talks_space

    caption = " ".join(
        [
            f"First talks of {result.identity}. {about(result.setting)}.",
            *assumption_notes(result.setting),
            *setting_warnings(result.setting.values),
        ]
    )
    space = draw_talks_space(talks_space(result.setting, result.course), caption)
    notes = [f"One simulated negotiation: {result.identity}.", *setting_warnings(result.setting.values)]
    return space | draw_demands(Demands.of(result.setting.space, result.course), notes)


def _explained(word: str) -> str:
    """Return the ``--explain`` text: the description of a negotiation parameter, or those that match a word."""
    return explain_parameters(word, meanings_of(schema()), explained, "ceasefire talks --explain")
