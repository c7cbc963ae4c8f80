"""The simulation of a sweep's posterior means in release 0.3.0; a sweep's own runs now give them."""

from __future__ import annotations

import os
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from functools import cached_property
from typing import Any

from analysis.documents.printed_sweep import wrapped
from analysis.estimation.arms import YEAR
from analysis.storage.likely import Gain
from ceasefire.api.changes import candidates
from ceasefire.commands.options import Options, offered
from ceasefire.commands.stopping import PART
from ceasefire.compat.likely import DRAWS, SHARING, STRONGLY, Simulator, three_arms
from ceasefire.compat.printed_answer import MOST_ROWS, Summary
from ceasefire.compat.printed_changes import Change, assumption_lines, change_lines, ranked
from ceasefire.compat.shown import guessed
from ceasefire.compat.study_tables import has_own_clauses
from environment.errors import BadInput
from environment.parameters import expanded
from experiments.designs.study import Study, override
from experiments.engines import custom_parties
from experiments.running.progress import above_bars
from experiments.settings.scenario import Scenario, is_left_to_ukraine, ukraine_acts_first
from experiments.sweep import scenario_at

FEWEST, USUAL_RUNS = 20, 100
"""Runs per design point below which no posterior draws are simulated, and from which all `DRAWS` are."""
SCREENED = 60
"""The number of posterior draws used to screen each assumption."""
OFFERED = 40
INDENT = "  "
"""The indentation of a suggested command."""


class Guesser:
    """Simulate over posterior draws those design points that the printed answer needs.

    Parameters
    ----------
    typed
        The command with its arguments, as the user named them.

    Raises
    ------
    BadInput
        For a change that cannot be made, before anything is simulated.
    """

    def __init__(self, study: Study, options: Options, typed: Sequence[str]) -> None:
        self.study = study.model_copy(update={"sample": None})
        self.gains: dict[int, Gain] = {}
        self._options, self._typed = options, typed
        self._asked = bool(options.changes or options.assumptions)
        self._changes: list[Change] = []
        if options.changes and options.assumptions:
            raise BadInput("--assumptions", "given", "either --assumptions or --change")
        if self._asked and (parties := custom_parties(self._scenarios[0].values)):
            name, rule = next(iter(parties.items()))
            raise BadInput(name, rule, "one of the shipped decision rules with --change and --assumptions")
        if options.changes:
            try:
                self._with(options.changes)
            except BadInput as fault:
                raise BadInput(
                    fault.field, fault.received, fault.allowed, where="--change", nearest=fault.nearest
                ) from None

    @cached_property
    def _scenarios(self) -> list[Scenario]:
        """The scenarios of all design points if all are shown or requested, and otherwise only the first."""
        size = self.study.size()
        every = size <= MOST_ROWS or self._asked or self._options.posterior
        return [scenario_at(self.study, point) for point in range(size if every else 1)]

    @cached_property
    def _own(self) -> bool:
        return has_own_clauses(self.study, self._scenarios)

    @cached_property
    def _simulator(self) -> Simulator:
        """The simulator of posterior draws; it uses fewer draws for a study with few or long runs."""
        usual = Simulator(max(DRAWS, self._options.posterior or 0))
        if all(usual.knows(each, self._own) for each in self._scenarios):
            return usual
        years = max(1.0, *(float(each.values["scenario.days"]) / YEAR for each in self._scenarios))
        size = (DRAWS if self.study.runs >= USUAL_RUNS else self.study.runs) / years
        return Simulator(max(FEWEST, int(size), self._options.posterior or 0))

    def _with(self, settings: Mapping[str, Any]) -> list[Scenario]:
        """Return the study's scenarios with additional settings, which override the study's own."""
        replaced = expanded(settings)
        own = {key: value for key, value in self.study.settings.items() if key not in replaced}
        study = override(self.study.model_copy(update={"settings": own}), "--change", settings=settings)
        return [scenario_at(study, point) for point in range(len(self._scenarios))]

    def _simulates(self, scenario: Scenario) -> bool:
        wanted = self.study.runs >= FEWEST or self._asked or bool(self._options.posterior)
        return wanted and not custom_parties(scenario.values)

    def _gains(self, scenarios: Sequence[Scenario]) -> dict[int, Gain]:
        self._simulator.simulate(arm for each in scenarios for arm in three_arms(each, self._own))
        return {point: self._simulator.gain(each, self._own) for point, each in enumerate(scenarios)}

    def guess_all(self) -> None:
        """Simulate posterior draws for all design points, if frameworks are compared or the user asked for them."""
        scenarios, study = self._scenarios, self.study
        if len(scenarios) < study.size() or self.gains:
            return
        wanted = study.varied() == ("framework",) or study.size() == 1 or self._options.posterior
        if all(
            self._simulator.knows(each, self._own) or (wanted and self._simulates(each)) for each in scenarios
        ):
            self.gains = self._gains(scenarios)

    def answer(self, summary: Summary, prints: bool = True) -> None:
        """Simulate the posterior draws that the summary needs, and print the summary."""
        for lines in self.screens(summary):
            if prints:
                with above_bars():
                    print(*lines, "", sep="\n", flush=True)

    def screens(self, summary: Summary) -> Iterator[list[str]]:
        """Yield the output in blocks of lines, beginning with those that need no further simulation."""
        if not summary.numbers:
            yield summary.lines()
        elif self._options.assumptions:
            yield self._assumptions(summary)
        elif self._options.changes:
            changes = self._options.changes
            scenarios = self._with(changes)
            after = self._gains(scenarios)
            self._changes = [
                Change(changes, {point: (gain.full, gain.acts) for point, gain in after.items()})
            ]
            yield change_lines(replace(summary, further=scenarios), self._changes[0], after)
        elif summary.is_guessed:
            yield [*replace(summary, strongly=self._strongly()).lines(), *self._sharing(summary)]
        else:
            yield summary.lines()
            # No page of the renewal reads these draws, which take longer than many studies.
            if PART not in os.environ:
                yield self._afterwards(summary)

    def _strongly(self) -> dict[int, Gain]:
        """Return the cached results for a high incentive to attack, by design point."""
        if self.study.loss() is not None or self.study.varied() != ("framework",):
            return {}
        scenarios = enumerate(self._with(STRONGLY))
        return {
            k: self._simulator.gain(each, self._own)
            for k, each in scenarios
            if self._simulator.knows(each, self._own)
        }

    def _sharing(self, summary: Summary) -> list[str]:
        """Return a note on the assumption that most affects the partners' share of the gain."""
        settings, scenario = self._options.settings or {}, summary.scenario(summary.named)
        shared = ukraine_acts_first(scenario.framework) and not is_left_to_ukraine(scenario)
        if SHARING in self.study.settings or not shared:
            return []
        said = f"The partners' share of the gain rests on {SHARING}, which nobody has measured"
        if self._typed[0] != "compare":
            return wrapped(f"{said}.")
        command = offered(
            *self._typed,
            settings=settings,
            runs=self._options.runs,
            posterior=self._options.posterior,
            change=f"{SHARING}=1",
        )
        return [*wrapped(f"{said}:"), INDENT + command]

    def _afterwards(self, summary: Summary) -> list[str]:
        """Return lines with the posterior estimate of the main design point, or a command that computes it."""
        point, options = summary.named, self._options
        scenario = summary.scenario(point)
        if not self._simulator.knows(scenario, self._own) and not self._simulates(scenario):
            kept = {name: getattr(options, name) for name in ("runs", "seed", "engine")}
            command = offered(*self._typed, settings=options.settings or {}, **kept, posterior=OFFERED)
            why = (
                "A party in plain Python"
                if custom_parties(scenario.values)
                else f"A study of fewer than {FEWEST} runs"
            )
            return [f"{why} gets no likely range by itself. This simulates the posterior:", INDENT + command]
        self.gains[point] = self._simulator.gain(scenario, self._own)
        first, *rest = summary.gain(point, guessed(self.gains[point]))
        lines = [f"As a best guess, {first}", *rest, replace(summary, gains=self.gains).varied(point)]
        return [piece for line in lines for piece in wrapped(line)]

    def _assumptions(self, summary: Summary) -> list[str]:
        """Simulate each candidate assumption at both ends of its range and return the lines to print."""
        points, tried = summary.points if summary.is_pair else [summary.named], []
        for settings in candidates(summary.scenario(points[0])):
            scenarios = self._with(settings)
            tried.append((settings, {point: three_arms(scenarios[point], self._own)[:2] for point in points}))
        simulator = Simulator(
            min(SCREENED, self._simulator.size, max(FEWEST, self.study.runs)), arms=self._simulator.arms
        )
        simulator.simulate(arm for _, arms in tried for pair in arms.values() for arm in pair)
        changes = [
            Change(settings, {point: tuple(simulator.simulate(pair)) for point, pair in arms.items()})
            for settings, arms in tried
        ]
        self._changes = ranked(summary, changes)
        options = self._options
        change = "{}={}".format(*next(iter(self._changes[0].settings.items())))
        command = offered(
            *self._typed,
            settings=options.settings or {},
            runs=options.runs,
            posterior=options.posterior,
            change=change,
        )
        return [
            *assumption_lines(summary, self._changes),
            "One of them, with its likely range:",
            INDENT + command,
        ]

    def asked_json(self) -> dict[str, Any]:
        """Return the results of ``--change`` or ``--assumptions`` as JSON data."""
        if not self._asked:
            return {}
        summary = Summary(self.study, gains=self.gains)
        if not self._changes:
            self.answer(summary, prints=False)
        return {"changes": [row for change in self._changes for row in change.rows(summary)]}
