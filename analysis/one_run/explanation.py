"""Explain why a cease-fire ended early, by rerunning it with counterfactual changes.

The cease-fire is rerun on the same random numbers with one change at a time, and then with two. Runs diverge at the
first event that differs, so a rerun may survive by coincidence. `negligible_change` serves to measure how often that
happens, and `chance_of_holding` estimates a change's effect over many runs.
"""

from __future__ import annotations

import itertools
import math
from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any, NamedTuple

from analysis.estimation.quantities import ONE_YEAR_SURVIVAL, QUANTITIES
from analysis.estimation.quantity_text import format_quantity
from analysis.one_run.history import (
    CeasefireHistory,
    Engine,
    Violation,
    simulate_history,
)
from analysis.one_run.shortfall import shortfall
from environment.engine.compiler.kernel import PLAIN
from environment.frameworks.names import PLAN
from environment.frameworks.text import deploys_forces
from experiments.compiled import run, simulate_many
from experiments.engines import custom_parties
from experiments.settings.combining import merged
from experiments.settings.scenario import Scenario, partner_tiers, resolve

RELIABLE = 0.9
"""The reliability of coalition states in the counterfactual with reliable partners."""
MANY, FEWEST, YEAR = 200, 20, 365.0
"""A survival estimate uses `MANY` runs, proportionally fewer beyond one year, and is omitted below `FEWEST`."""


class Counterfactual(NamedTuple):
    """A change to a scenario with which a cease-fire is rerun.

    Parameters
    ----------
    words, given
        Its description, phrased to follow "if" and to follow "with".
    settings, framework
        The changed settings, and the built-in framework that replaces the scenario's, if any.
    """

    key: str
    words: str
    settings: Mapping[str, Any]
    given: str = ""
    framework: str = ""

    def applied(self, scenario: Scenario) -> Scenario:
        """Return the scenario with this change applied."""
        if self.framework:
            scenario = replace(scenario, framework=resolve(self.framework).framework)
        return with_settings(scenario, self.settings)

    def together_with(self, other: Counterfactual) -> Counterfactual:
        """Combine this change with another."""
        return Counterfactual(
            f"{self.key}+{other.key}",
            f"{self.words} and {other.words}",
            {**self.settings, **other.settings},
            f"{self.given} and {other.given}",
            self.framework or other.framework,
        )


AGREED_PLAN = Counterfactual("plan", "the agreed plan had been in force", {}, "the agreed plan", PLAN)
"""The counterfactual that introduces the plan, for frameworks that bind no partner."""


class Rerun(NamedTuple):
    """The result of a counterfactual rerun: its ending, its duration and the fate of the original final attack."""

    change: Counterfactual
    ending: str
    days: float
    fate: str

    @property
    def held(self) -> bool:
        """Whether the change saves the cease-fire."""
        return self.ending == "survived"


class Explanation(NamedTuple):
    """Why a cease-fire ended early.

    Parameters
    ----------
    reason
        What was missing, in sentences.
    reruns
        The cease-fire with one thing changed at a time.
    saved
        A rerun that lasts, if any. Changes that address the diagnosed cause are preferred, then other single changes,
        then pairs.
    pairs_tried
        Whether two changes were tried together.
    """

    reason: str
    reruns: tuple[Rerun, ...]
    saved: Rerun | None = None
    pairs_tried: bool = False

    @property
    def pair(self) -> Rerun | None:
        """The rerun that saves the cease-fire if this takes two changes; otherwise None."""
        return None if self.saved in self.reruns else self.saved

    @property
    def remedy(self) -> str:
        """A sentence on which change saves the cease-fire, or that none does."""
        none = f"None of the {len(self.reruns)} changes tried would have saved it"
        if self.saved is None:
            return f"{none}{', nor would any two of them together' if self.pairs_tried else ''}."
        how = (
            f"{none} alone, but it would have lasted with two together:"
            if self.pair
            else "It would have lasted with"
        )
        return f"{how} {self.saved.change.given}. {self.saved.fate}".rstrip()


def counterfactuals(scenario: Scenario) -> list[Counterfactual]:
    """Return the single changes to try, omitting those already in force or about a party that is not bound."""
    delay = float(scenario.values["verification.delay_hours"])
    changes = [
        Counterfactual(
            "coalition",
            f"each coalition state had been {RELIABLE:.0%} reliable",
            {"reliability.coalition": RELIABLE},
            f"coalition states that are {RELIABLE:.0%} reliable",
        ),
        Counterfactual(
            "us",
            "the United States had been committed from the start",
            {"us.initial_stance": "committed"},
            "the United States committed from the start",
        ),
        Counterfactual(
            "forces",
            "coalition forces had been deployed from the start",
            {"framework.deployment.half_life_days": 0},
            "coalition forces deployed from the start",
        ),
        Counterfactual(
            "proof",
            "every inquiry into who fired had been clear and undisputed",
            {"verification.success": 1.0, "attribution.commission.dispute": 0.0},
            "conclusive, undisputed inquiries",
        ),
        Counterfactual(
            "speed",
            f"an undisputed inquiry into who fired had taken {delay / 2:g} hours on average, not {delay:g}",
            {"verification.delay_hours": delay / 2},
            "inquiries that take half the time",
        ),
        Counterfactual(
            "ukraine",
            "Ukraine had been more cautious about breaking the cease-fire",
            {"rules.ukraine": "cautious"},
            "a cautious Ukraine",
        ),
    ]
    partners = bool(partner_tiers(scenario.framework))
    applies = {
        "coalition": partners and float(scenario.values["reliability.coalition"]) < RELIABLE,
        "us": partners and scenario.framework.us.participates.value,
        "forces": partners and deploys_forces(scenario.framework),
    }
    digest = scenario.digest()
    return [
        change
        for change in changes
        if applies.get(change.key, True) and change.applied(scenario).digest() != digest
    ]


def negligible_change(scenario: Scenario) -> Mapping[str, Any]:
    """Return a placebo change, 1% lower reliability, which can save a cease-fire only by coincidence."""
    return {"reliability.coalition": round(float(scenario.values["reliability.coalition"]) * 0.99, 6)}


def with_settings(scenario: Scenario, settings: Mapping[str, Any]) -> Scenario:
    """Return a scenario with some settings changed.

    A scenario from `experiments.uncertainty.parameter_sets.replication_scenario` keeps its parameter set, and one that
    was not drawn can still be drawn.
    """
    version = {"model_version": scenario.model_version} if scenario.model_version else {}
    parameters = {**scenario.canonical()["parameters"], **version}
    changed = resolve(scenario.framework, {"name": scenario.name, "set": parameters}, dict(settings))
    return replace(
        scenario,
        framework=changed.framework,
        values=changed.values,
        settings=merged(scenario.settings, settings),
    )


def explain_ending(ceasefire: CeasefireHistory, engine: Engine = run) -> Explanation | None:
    """Diagnose why a cease-fire ended early and search for changes that save it; None if it lasted.

    Parameters
    ----------
    engine
        Simulates the reruns.

    Raises
    ------
    BadInput
        For a party written in plain Python.
    """
    if ceasefire.ending == "survived":
        return None
    scenario, missing = ceasefire.scenario, shortfall(ceasefire)
    changes = [*([] if partner_tiers(scenario.framework) else [AGREED_PLAN]), *counterfactuals(scenario)]
    reruns = tuple(_rerun(ceasefire, change, engine) for change in changes)
    # Any change may save one cease-fire by coincidence, so those that address the cause come first.
    order = [*missing.remedies, *(change.key for change in changes)]
    ranked = sorted(reruns, key=lambda rerun: order.index(rerun.change.key))
    saved = next((rerun for rerun in ranked if rerun.held), None)
    if saved or PLAIN:  # the pairs take a minute until the model is compiled
        return Explanation(missing.words, reruns, saved)
    pair = _saving_pair(ceasefire, [rerun.change for rerun in ranked], engine)
    return Explanation(missing.words, reruns, pair, pairs_tried=True)


def reason(ceasefire: CeasefireHistory) -> str:
    """Return sentences on what the response lacked when a cease-fire ended early."""
    return shortfall(ceasefire).words


def chance_of_holding(ceasefire: CeasefireHistory, explanation: Explanation) -> str:
    """Return a sentence on how many cease-fires with the same parameters last, without and with the saving change.

    The shares are conditional on the run's parameter set, or on the fixed parameters, and the sentence says so. It is
    empty where it would take long: for a model or a party in plain Python, and for horizons over ten years.
    """
    scenario, saved = ceasefire.scenario, explanation.saved
    days = float(scenario.values["scenario.days"])
    runs = min(MANY, round(MANY * YEAR / days))
    if PLAIN or custom_parties(scenario.values) or runs < FEWEST:
        return ""
    from analysis.estimation.estimates import (
        proportion,  # loads SciPy, which is not needed if the cease-fire lasts
    )

    def held(each: Scenario) -> str:
        endings = simulate_many(each, ceasefire.seed, range(runs))["ending"]
        share = proportion(sum(ending == "survived" for ending in endings), runs)
        return format_quantity(QUANTITIES[ONE_YEAR_SURVIVAL], share.value, share.low, share.high)

    index = scenario.parameter_set
    given = "the fixed parameters" if index is None else f"parameter set {index} alone"
    words = f"Given {given}, {held(scenario)} of {runs} cease-fires last {days:g} days"
    if saved:
        change = "both changes" if explanation.pair else "that change"
        words += f", and {held(saved.change.applied(scenario))} with {change}"
    return f"{words} (95% interval{'s' if saved else ''}). Other parameter sets give other shares."


def _rerun(ceasefire: CeasefireHistory, change: Counterfactual, engine: Engine) -> Rerun:
    fatal = None if ceasefire.ending == "abrogation" else ceasefire.fatal  # no attack ended a renounced one
    rerun = simulate_history(
        change.applied(ceasefire.scenario), ceasefire.seed, ceasefire.replication, engine
    )
    return Rerun(change, rerun.ending, rerun.days, _fate(fatal, rerun) if fatal else "")


def _saving_pair(
    ceasefire: CeasefireHistory, changes: Sequence[Counterfactual], engine: Engine
) -> Rerun | None:
    """Return the rerun of the first pair of changes that saves a cease-fire; None if no pair does."""
    pairs = list(itertools.combinations([each for each in changes if each is not AGREED_PLAN], 2))
    if AGREED_PLAN in changes:  # it binds partners, so changes to them apply too
        pairs[:0] = [(AGREED_PLAN, each) for each in counterfactuals(AGREED_PLAN.applied(ceasefire.scenario))]
    for first, second in pairs:
        both = first.together_with(second)
        # Reading a log takes longer than simulating it, so only the one that lasts is read.
        _, outcomes = engine(both.applied(ceasefire.scenario), ceasefire.seed, ceasefire.replication)
        if outcomes["ending"] == "survived":
            return _rerun(ceasefire, both, engine)
    return None


def _fate(fatal: Violation, rerun: CeasefireHistory) -> str:
    """Return a sentence on what would have happened, with a change, to the attack that ended the cease-fire."""
    last, level = fatal.steps[-1]
    found = next(
        (
            (violation, hour)
            for violation in rerun.violations
            for hour, reached in violation.steps
            if (violation.side, violation.sector) == (fatal.side, fatal.sector)
            and reached >= level
            and abs(hour - last) < 1
        ),
        None,
    )
    if found is None:
        return f"{fatal.side} would not have begun this attack."
    violation, hour = found
    if violation.end == math.inf:
        end = "the simulation" if rerun.ending == "survived" else "the cease-fire"
        return f"The attack would have gone on until {end} ended."
    how = "halted" if violation.halted else "called off" if violation.called_off else "over"
    return f"The attack would have been {how} after {violation.end - hour:.0f} hours."
