"""``ceasefire run``: simulate one cease-fire and print a one-screen explanation or its events."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from analysis.estimation.quantities import HEADLINE, ONE_YEAR_SURVIVAL
from analysis.estimation.quantity_text import describe_period, format_quantity
from analysis.estimation.single_run import single_run_values
from analysis.one_run.summary import describe_parameters, outcome_lines
from analysis.wording.labels import describe_value
from analysis.wording.limits import possible_warnings, scenario_caveats
from ceasefire.api.single import run
from ceasefire.commands.options import offered
from ceasefire.commands.output import print_result
from environment.frameworks.framework import short_title
from environment.log import write
from environment.narration.sentences import every_event, main_events
from environment.outcomes import Outcome
from environment.support.formatting import aligned, for_terminal
from experiments.designs.design import OBSERVE_ONLY
from experiments.engines import custom_parties
from experiments.settings.plain_names import plain_framework
from experiments.settings.scenario import Scenario


def run_command(
    framework: str,
    scenario: str,
    settings: Mapping[str, Any],
    seed: int,
    replication: int,
    engine: str | None,
    days: float | None,
    log_file: str | None,
    events: bool,
    everything: bool,
    explain: str | None,
    form: str,
    fixed_parameters: bool = False,
) -> None:
    """Simulate one cease-fire and print it. The arguments are the options of ``ceasefire run``."""
    if explain is not None:
        print(for_terminal(_explained(explain)))
        return
    result = run(
        framework,
        scenario,
        settings,
        days=days,
        seed=seed,
        replication=replication,
        engine=engine,
        fixed_parameters=fixed_parameters,
    )
    resolved, rows, outcomes = result.scenario, result.rows, result.outcomes
    if log_file:
        write(rows, log_file)
    if form == "json":
        print_result(result)
        return
    chances = offered(
        "compare",
        plain_framework(framework),
        *(["--fixed-parameters"] if fixed_parameters else []),
        settings=resolved.settings,
        scenario=None if scenario == "baseline" else scenario,
        engine="mesa" if custom_parties(resolved.values) else None,
    )
    if not (events or everything):
        print(result.story)
        print(f"\nEvent by event: add --events. Estimates over many cease-fires: {chances}")
        return
    arms = {resolved.framework.name: outcomes}
    if resolved.framework.tiers:
        arms[OBSERVE_ONLY] = result.comparison.outcomes
    heading = (
        f"{short_title(resolved.framework)}, scenario {resolved.name}, seed {seed}, replication {replication}"
    )
    print(heading, *scenario_caveats(resolved), "", sep="\n")
    for _, line in every_event(rows) if everything else main_events(rows, resolved.world):
        print(line)
    print("\n" + headline_lines(resolved, arms, chances) + "\n")
    print(outcome_lines(outcomes))


def _explained(wanted: str) -> str:
    """Return the ``--explain`` text: the description of a parameter, or the parameters that match a word."""
    from experiments.settings.explaining import explain_parameters
    from experiments.settings.scenario import explain
    from experiments.settings.search import all_meanings

    return explain_parameters(wanted, all_meanings(), explain, "ceasefire run --explain", possible_warnings)


def headline_lines(scenario: Scenario, arms: Mapping[str, Mapping[str, Outcome]], chances: str) -> str:
    """Return a text table of one run's main quantities under the framework and with monitoring only.

    Parameters
    ----------
    arms
        Outcomes by the name of the framework.
    chances
        The command to suggest for estimates over many runs.
    """
    days = float(scenario.values["scenario.days"])
    values = [single_run_values(outcomes, days) for outcomes in arms.values()]
    body = []
    for measure in HEADLINE:
        if measure.key == ONE_YEAR_SURVIVAL:
            words = f"it lasted {describe_period(days)}"
            cells = [
                _ended(outcomes, each[ONE_YEAR_SURVIVAL] > 0)
                for each, outcomes in zip(values, arms.values(), strict=True)
            ]
        else:
            words = measure.words.format(year=describe_period(days))
            cells = [format_quantity(measure, each[measure.key]) for each in values]
        body.append(["  " + words, *cells])
    table = aligned(["", *(describe_value("framework", name) for name in arms)], body)
    return (
        f"What happened, with {describe_parameters(scenario)}\n{table}\n"
        f"  This is a single cease-fire. For probabilities with intervals, run `{chances}`."
    )


def _ended(outcomes: Mapping[str, Outcome], held: bool) -> str:
    if held:
        return "yes"
    return f"no: {str(outcomes['ending']).replace('_', ' ')} on day {float(outcomes['days_survived']):.0f}"
