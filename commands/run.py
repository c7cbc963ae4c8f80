"""``ceasefire run``: one cease-fire on one screen with why it ended as it did, or event by event."""

from __future__ import annotations

import json
from collections.abc import Mapping, Sequence
from dataclasses import replace
from functools import partial
from typing import Any

from tabulate import tabulate

from analysis.one_run.explanation import chance_of_holding, explain_ending
from analysis.one_run.history import CeasefireHistory, Engine, simulate_history
from analysis.one_run.summary import summary_lines
from analysis.quantities import (
    HEADLINE,
    OUTCOME_LABELS,
    describe_period,
    format_outcome,
    format_quantity,
    single_run_values,
)
from commands.options import offered
from environment.log import Row, record, write
from environment.outcomes import Outcome
from environment.parameters import level_names, schema
from environment.sentences import story
from experiments.design import OBSERVE_ONLY
from experiments.engines import custom_parties, refuse_custom
from experiments.keys import describe_violator
from experiments.scenario import Scenario, resolve, without_response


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
) -> None:
    """Run one cease-fire and print it; parameters as the options of ``ceasefire run``."""
    if explain is not None:
        print(_explained(explain))
        return
    resolved = resolve(framework, scenario, settings, days)
    rows, outcomes = run_engine(resolved, seed, replication, engine)
    if log_file:
        write(rows, log_file)
    chances = offered(
        "compare", framework, settings=resolved.settings, scenario=None if scenario == "baseline" else scenario,
        engine="mesa" if custom_parties(resolved.values) else None,
    )  # fmt: skip
    if form == "text" and not (events or everything):
        ceasefire = CeasefireHistory(resolved, seed, replication, map(record, rows), outcomes)
        _print_summary(ceasefire, partial(run_engine, engine=engine))
        print(f"\nEvent by event: add --events. The chances, over many cease-fires: {chances}")
        return
    arms = {resolved.framework.name: outcomes}
    if resolved.framework.tiers:
        arms[OBSERVE_ONLY] = run_engine(without_response(resolved), seed, replication, engine)[1]
    if form == "json":
        as_json = summary(resolved, seed, replication, outcomes)
        first = {
            name: single_run_values(arm, float(resolved.values["scenario.days"]))
            for name, arm in arms.items()
        }
        print(json.dumps(as_json | {"headline": first}, indent=2))
        return
    print(f"{resolved.framework.title}, scenario {resolved.name}, seed {seed}, replication {replication}\n")
    for line in story(rows, everything):
        print(line)
    print("\n" + headline_lines(resolved, arms, chances) + "\n")
    print(outcome_lines(outcomes))


def _print_summary(ceasefire: CeasefireHistory, engine: Engine) -> None:
    """How it ended, its gravest cases, and why: from the same cease-fire with something changed."""
    scenario = ceasefire.scenario
    responds = bool(scenario.framework.tiers)
    compared = without_response(scenario) if responds else replace(scenario, framework=resolve().framework)
    other = simulate_history(compared, ceasefire.seed, ceasefire.replication, engine)
    explanation = explain_ending(ceasefire, engine)
    chance = chance_of_holding(ceasefire, explanation) if explanation else ""
    print(*summary_lines(ceasefire, other, explanation, chance), sep="\n")


def run_engine(
    scenario: Scenario, seed: int, replication: int, engine: str | None
) -> tuple[Sequence[Row], Mapping[str, Outcome]]:
    """The rows and outcomes of a run by either engine; without a choice, by the one that loads faster."""
    from experiments.warmup import warm

    warm()
    if engine == "mesa" or (engine is None and custom_parties(scenario.values)):
        from experiments.compose import compose

        model = compose(scenario, seed, replication)
        outcomes = model.run()
        return model.log, outcomes
    from experiments.compiled import run

    refuse_custom(scenario.values)
    return run(scenario, seed, replication)


def _explained(wanted: str) -> str:
    """A key of the scenario or the framework described, or those that a word is found in."""
    from environment.parameters import devices_last
    from experiments.keys import clauses, explain_parameters, meanings_of
    from experiments.scenario import explain

    meanings = devices_last(meanings_of(schema()) | dict(clauses()))
    return explain_parameters(wanted, meanings, explain, "ceasefire run --explain")


def headline_lines(scenario: Scenario, arms: Mapping[str, Mapping[str, Outcome]], chances: str) -> str:
    """The measures that are reported first, under the framework and under observe-only on the same random numbers.

    Parameters
    ----------
    arms
        Outcomes by the name of the framework.
    chances
        The command that gives them over many cease-fires.
    """
    days = float(scenario.values["scenario.days"])
    values = [single_run_values(outcomes, days) for outcomes in arms.values()]
    body = []
    for measure in HEADLINE:
        words = measure.words.format(year=describe_period(days)).replace(
            "the chance that the cease-fire holds", "it held"
        )
        cells = [format_quantity(measure, each[measure.key]) for each in values]
        if measure.key == "holds":
            cells = [
                _ended(outcomes, each["holds"] > 0)
                for each, outcomes in zip(values, arms.values(), strict=True)
            ]
        body.append(["  " + words, *cells])
    table = tabulate(body, ["", *arms], disable_numparse=True, tablefmt="plain")
    violator = describe_violator(scenario.values)
    return (
        f"What happened; the violator is {violator}\n{table}\n"
        f"  One cease-fire: chances with intervals, by type of violator, are given by `{chances}`."
    )


def _ended(outcomes: Mapping[str, Outcome], held: bool) -> str:
    if held:
        return "yes"
    return f"no: {str(outcomes['ending']).replace('_', ' ')} on day {float(outcomes['days_survived']):.0f}"


def summary(
    scenario: Scenario, seed: int, replication: int, outcomes: Mapping[str, Outcome]
) -> dict[str, Any]:
    """The outcome of a run as plain JSON values.

    Returns
    -------
    dict
        ``framework, scenario, seed, replication, days_survived, ending, violations`` (Russia's, by level),
        ``cases, tiers, deadlines`` (met, missed) and all ``outcomes``.
    """
    return {
        "framework": scenario.framework.name,
        "scenario": scenario.name,
        "seed": seed,
        "replication": replication,
        "days_survived": outcomes["days_survived"],
        "ending": outcomes["ending"],
        "violations": {str(level): outcomes[f"violations_{level}"] for level in range(1, 6)},
        "cases": outcomes["cases"],
        "tiers": outcomes["tiers_called"],
        "deadlines": {"met": outcomes["deadlines_met"], "missed": outcomes["deadlines_missed"]},
        "outcomes": dict(outcomes),
    }


WIDTH = 46


def outcome_lines(outcomes: Mapping[str, Outcome]) -> str:
    """The outcome of a run for a reader."""
    lines = ["Outcome"]
    for label in OUTCOME_LABELS:
        lines.append(f"  {label.name:<{WIDTH}} {format_outcome(outcomes[label.key])} {label.unit}".rstrip())
    for level, name in enumerate(level_names(), 1):
        lines.append(f"  {'Russia: ' + name.replace('_', ' '):<{WIDTH}} {outcomes[f'violations_{level}']}")
    return "\n".join(lines)
