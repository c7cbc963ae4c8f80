"""Why a cease-fire ended early: what was missing, what would have saved it, and how often cease-fires hold.

The same cease-fire is run again on the same random numbers with one thing changed at a time, then with two. The runs
diverge at the first event that differs, so a rerun may be saved by luck: `negligible_change` shows how often that
happens, and `chance_of_holding` what a change does to many cease-fires.
"""

from __future__ import annotations

import itertools
import math
from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import TYPE_CHECKING, Any, NamedTuple

from analysis.one_run.history import (
    CeasefireHistory,
    Engine,
    Violation,
    simulate_history,
)
from analysis.one_run.shortfall import shortfall
from analysis.quantities import HOLDS, QUANTITIES, format_quantity
from environment.compiler.kernel import PLAIN
from experiments.compiled import run, simulate_many
from experiments.engines import custom_parties
from experiments.scenario import Scenario, partner_tiers, resolve
from packaging_support.names import former_names

# -- What would have saved it ------------------------------------------------------------------------

RELIABLE = 0.9
"""Reliability of reliable partners."""
MANY, FEWEST, YEAR = 200, 20, 365.0
"""Cease-fires of up to a year behind a chance; longer ones are fewer, and too few give no chance."""


class Counterfactual(NamedTuple):
    """Something that could have been different.

    Parameters
    ----------
    words, given
        How it reads after "if", and after "with".
    settings, framework
        What makes it so: settings, and the shipped framework that takes the place of the scenario's, if any.
    """

    key: str
    words: str
    settings: Mapping[str, Any]
    given: str = ""
    framework: str = ""

    def applied(self, scenario: Scenario) -> Scenario:
        """The scenario with this change."""
        if self.framework:
            scenario = replace(scenario, framework=resolve(self.framework).framework)
        return with_settings(scenario, self.settings)

    def together_with(self, other: Counterfactual) -> Counterfactual:
        """Both changes as one."""
        return Counterfactual(
            f"{self.key}+{other.key}",
            f"{self.words} and {other.words}",
            {**self.settings, **other.settings},
            f"{self.given} and {other.given}",
            self.framework or other.framework,
        )


AGREED_PLAN = Counterfactual("plan", "there had been the agreed plan", {}, "the agreed plan", "multi-tier")
"""What a cease-fire lacks in which no partner is bound."""


class Rerun(NamedTuple):
    """What became of the cease-fire with a change, and of the violation that ended it."""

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
        The rerun that holds, if any: by a change that supplies what was missing, else by another, else by two.
    pairs_tried
        Whether two changes were tried together.
    """

    reason: str
    reruns: tuple[Rerun, ...]
    saved: Rerun | None = None
    pairs_tried: bool = False

    @property
    def pair(self) -> Rerun | None:
        """The rerun that holds, where it takes two changes."""
        return None if self.saved in self.reruns else self.saved

    @property
    def remedy(self) -> str:
        """What saves the cease-fire, or that nothing does."""
        if self.saved is None:
            return f"No single change saves it{', nor do any two together' if self.pairs_tried else ''}."
        given, fate = self.saved.change.given, self.saved.fate.replace("The ", "the ", 1)
        holds = f"it holds: {fate}" if fate else "it holds."
        return (
            f"No single change saves it; with both {given} {holds}" if self.pair else f"With {given} {holds}"
        )


def counterfactuals(scenario: Scenario) -> list[Counterfactual]:
    """Settings that are changed one at a time; none that a scenario has already, none of a party that is not bound."""
    delay = float(scenario.values["verification.delay_hours"])
    changes = [
        Counterfactual(
            "coalition",
            f"the reliability of each coalition state had been {RELIABLE:.0%}",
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
            "every inquiry had been conclusive and undisputed",
            {"verification.success": 1.0, "attribution.commission.dispute": 0.0},
            "conclusive, undisputed inquiries",
        ),
        Counterfactual(
            "speed",
            f"an undisputed inquiry had taken {delay / 2:g} hours on average, not {delay:g}",
            {"verification.delay_hours": delay / 2},
            "inquiries that take half the time",
        ),
        Counterfactual(
            "ukraine",
            "Ukraine had followed its cautious rules",
            {"rules.ukraine": "cautious"},
            "a cautious Ukraine",
        ),
    ]
    partners = bool(partner_tiers(scenario.framework))
    applies = {
        "coalition": partners and float(scenario.values["reliability.coalition"]) < RELIABLE,
        "us": partners and scenario.framework.us.participates.value,
        "forces": partners,
    }
    digest = scenario.digest()
    return [
        change
        for change in changes
        if applies.get(change.key, True) and change.applied(scenario).digest() != digest
    ]


def negligible_change(scenario: Scenario) -> Mapping[str, Any]:
    """A change too small to matter: whatever it saves was saved by luck."""
    return {"reliability.coalition": round(float(scenario.values["reliability.coalition"]) * 0.99, 6)}


def with_settings(scenario: Scenario, settings: Mapping[str, Any]) -> Scenario:
    """Return a scenario with some settings changed.

    A scenario from `experiments.parameter_sets.replication_scenario` keeps its parameter set, and one that was not
    drawn can still be drawn.
    """
    changed = resolve(
        scenario.framework, {"name": scenario.name, "set": dict(scenario.values)}, dict(settings)
    )
    return replace(
        scenario,
        framework=changed.framework,
        values=changed.values,
        settings={**scenario.settings, **settings},
    )


def explain_ending(ceasefire: CeasefireHistory, engine: Engine = run) -> Explanation | None:
    """Why a cease-fire ended early; None if it held.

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
    # Any change may save one cease-fire by luck: those that supply what was missing come first.
    order = [*missing.remedies, *(change.key for change in changes)]
    ranked = sorted(reruns, key=lambda rerun: order.index(rerun.change.key))
    saved = next((rerun for rerun in ranked if rerun.held), None)
    if saved or PLAIN:  # the pairs take a minute until the model is compiled
        return Explanation(missing.words, reruns, saved)
    pair = _saving_pair(ceasefire, [rerun.change for rerun in ranked], engine)
    return Explanation(missing.words, reruns, pair, pairs_tried=True)


def reason(ceasefire: CeasefireHistory) -> str:
    """What was missing when the cease-fire ended."""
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
    from analysis.estimates import proportion  # loads SciPy, which a cease-fire that holds does without

    def held(each: Scenario) -> str:
        endings = simulate_many(each, ceasefire.seed, range(runs))["ending"]
        share = proportion(sum(ending == "survived" for ending in endings), runs)
        return format_quantity(QUANTITIES[HOLDS], share.value, share.low, share.high)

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
    """The first two changes that save a cease-fire together."""
    pairs = list(itertools.combinations([each for each in changes if each is not AGREED_PLAN], 2))
    if AGREED_PLAN in changes:  # it binds partners, so changes to them apply too
        pairs[:0] = [(AGREED_PLAN, each) for each in counterfactuals(AGREED_PLAN.applied(ceasefire.scenario))]
    for first, second in pairs:
        both = first.together_with(second)
        # Reading a log takes longer than simulating it, so only the one that holds is read.
        _, outcomes = engine(both.applied(ceasefire.scenario), ceasefire.seed, ceasefire.replication)
        if outcomes["ending"] == "survived":
            return _rerun(ceasefire, both, engine)
    return None


def _fate(fatal: Violation, rerun: CeasefireHistory) -> str:
    """What became of the fatal violation in another run."""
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
        return f"{fatal.side} does not begin this attack."
    violation, hour = found
    if violation.end == math.inf:
        return "The attack is still under way at the end."
    how = "halted" if violation.halted else "called off" if violation.called_off else "over"
    return f"The attack is {how} after {violation.end - hour:.0f} hours."


if not TYPE_CHECKING:
    __getattr__ = former_names(__name__)
