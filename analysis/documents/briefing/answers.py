"""The text of a briefing: five questions that officials ask, answered from the numbers by the words of answers.toml.

Intervals decide which sentence is used, so other numbers give another sentence. A number in a text is a mark with its
name (`Measurements.mark`), which `analysis.documents.briefing.briefing_files` prints with its interval. Those are
of the default parameters; the first sentences and the first table have best guesses, as ``ceasefire compare`` has.
"""

from __future__ import annotations

import math
import re
import tomllib
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property
from pathlib import Path
from typing import Any

from analysis.documents.briefing.cases import AGREED, RELIABILITIES, changes_of, reliable
from analysis.documents.briefing.measurements import (
    CHANGE,
    GAINED,
    REACH,
    REACH_KEPT,
    SPARED,
    Assessment,
    Measurements,
    scenario_of,
)
from analysis.documents.shown import (
    LIKELY,
    WAR,
    Shown,
    added_sentence,
    instead,
    of_100,
    price_sentence,
    whole_sentence,
)
from analysis.estimates import Estimate
from analysis.likely import ACTS, ADDED, ALONE, PLAN, STRONGLY, fixed_keys, ordered_draws, stored_gain
from analysis.quantities import HOLDS, KEPT, QUANTITIES, YEARLY, describe_ceasefires
from environment.compiled_scenario import RUSSIA
from environment.formatting import listed
from environment.framework_text import STATES, clauses
from environment.frameworks import Tier
from environment.parameters import level_names, load_measures, schema
from experiments.design import OBSERVE_ONLY
from experiments.engines import custom_parties
from experiments.keys import LOSS, describe_violator
from experiments.scenario import UKRAINE_ACTS, Scenario, partner_tiers

WORDS: Mapping[str, Any] = tomllib.loads(Path(__file__).with_suffix(".toml").read_text("utf-8"))
ABOVE, BELOW, UNCLEAR, UNKNOWN = "above", "below", "unclear", "unknown"
"""Where an interval lies against a mark."""
NONE, IMPOSSIBLE = "none", "impossible"
"""An event that no run had, and one that no run can have."""
FIRE = "fire"
LEVELS = {1: "harassing fire", 2: "shelling", 3: "a deep strike", 4: "an incursion", 5: "an expanded attack"}
BLANK = re.compile(r"\{([^{}]+)\}")
CASES = {"alone": OBSERVE_ONLY, "half": "half", "few": reliable(RELIABILITIES[0]), "all": reliable(1.0)}
"""What may follow a quantity in a text, and the case that it stands for."""
MOST_CHANGES = 2
"""Most changes that an answer names."""
DECISIONS = {
    "automatic": "no further decision is needed",
    "each": "each state decides for itself",
    "quorum": "a share of the states must agree",
    "unanimity": "all states must agree",
    "lead": "{lead} decides",
}
"""Who decides that a tier acts."""


@dataclass(frozen=True)
class AnsweredQuestion:
    """One question with its answer.

    Parameters
    ----------
    key
        Names its anchor.
    question, answer
        The answer in a sentence or two, with its numbers.
    facts
        What the framework itself says, in sentences.
    depends
        On which kind of violator the conclusion depends.
    condition, change
        What it assumes; which change tried would move it most.
    rows
        The quantities that it rests on.
    """

    key: str
    question: str
    answer: str
    facts: Sequence[str]
    depends: str
    condition: str
    change: str
    rows: Sequence[str]


@dataclass(frozen=True)
class NumberTable:
    """A table of a briefing: a name in the first column, marks of numbers in the others; `texts` stand above it."""

    key: str
    title: str
    texts: Sequence[str]
    heads: Sequence[str]
    rows: Sequence[Sequence[str]]


def side(estimate: Estimate, mark: float) -> str:
    """Where an estimate lies against a mark, by its interval."""
    if math.isnan(estimate.value) or math.isnan(estimate.low):
        return UNKNOWN
    return ABOVE if estimate.low > mark else BELOW if estimate.high < mark else UNCLEAR


def ruled_out(scenario: Scenario) -> set[str]:
    """Return which of exchanges of fire (`FIRE`) and direct war (`WAR`) no run of a scenario can have."""
    world = scenario.world
    armed = bool(world.tiers.war_weight[RUSSIA].any())
    on_line = scenario.framework.deployment.on_line.value
    if not armed and not on_line:
        return {FIRE, WAR}
    risky = armed or float(scenario.values["tripwire.war_weight"]) > 0
    return set() if risky and float(scenario.values["war.per_exchange"]) > 0 else {WAR}


def effect_on_holding(measured: Measurements, violator: str, case: str) -> str:
    """What a change does to the chance that the cease-fire holds, as a clause."""
    quantity, what = f"{CHANGE}-{HOLDS}", "the chance that the cease-fire holds"
    where = side(measured.get(quantity, violator, case), 0.0)
    if where == UNKNOWN:
        return f"the effect on {what} cannot be estimated from these runs"
    verb = {ABOVE: "rises", BELOW: "falls"}.get(where)
    if verb is None:
        return f"the effect on {what} lies within sampling error"
    return f"{what} {verb} by {measured.mark(quantity, violator, case)}"


class Briefing:
    """A briefing on a framework; its sentences are about one type of violator, the `main` one.

    Parameters
    ----------
    measured
        Its numbers.
    assessment
        Its best guesses, and which loopholes the framework leaves.
    """

    def __init__(self, measured: Measurements, assessment: Assessment | None = None) -> None:
        self.measured, self.assessment = measured, assessment or Assessment()
        self.scenario = scenario_of(measured.study)
        self.framework = self.scenario.framework
        self.violators = measured.violators
        self.main = "marginally" if "marginally" in self.violators else self.violators[0]
        self.partners = partner_tiers(self.framework)
        self.guesses = self.assessment.guesses
        self.ruled_out = ruled_out(self.scenario)

    @cached_property
    def lead(self) -> list[str]:
        """What partners add, what the framework achieves, what it risks and what that rests on."""
        if self.partners:
            last = self.filled(WORDS["lead"]["rests"][self.needed_reliability()])
        else:
            last = f"What would change it: at the default parameters, {self.largest_changes(HOLDS)}"
        *achieves, risks = self._best_guesses() if self.guesses else self._at_defaults()
        if self.partners and WAR in self.ruled_out:
            risks = WORDS["lead"]["no_risk"]
        elif not self.partners and FIRE not in self.ruled_out:  # forces on the line, which no tier calls
            risks = self.filled(WORDS["lead"]["risks"])
        return [*achieves, risks, last]

    def _at_defaults(self) -> list[str]:
        """The first sentences from the stored runs, where there are no best guesses."""
        words = WORDS["lead"]
        texts = [words["without"]["achieves"], words["without"]["risks"]]
        if self.partners:
            texts = [words["holds"][side(self.measured.get(GAINED, self.main), 0.0)], words["risks"]]
        return [*map(self.filled, texts)]

    def _best_guesses(self) -> list[str]:
        """The first sentences, in the words of ``ceasefire compare``."""
        guesses, words = self.guesses, WORDS["lead"]["best"]
        of = f" of 100 {describe_ceasefires(self.scenario.values)} last a year"
        if self.partners:
            subject = "the plan" if self.framework.name == PLAN else "this framework"
            often = (
                None
                if LOSS in fixed_keys(self.scenario)
                else stored_gain(scenario_of(self.measured.study, STRONGLY))
            )
            return [
                words["added"]
                + added_sentence(self.scenario, guesses, of, subject, "the partners' promises", often),
                words["whole"] + whole_sentence(guesses, subject),
                words["price"] + price_sentence(guesses),
            ]
        blanks = {
            "both": instead(guesses[HOLDS], guesses[HOLDS + ALONE]),
            "attacks": guesses["attacks"].cell("attacks"),
            "gained": guesses[GAINED].more(of, LIKELY),
            "holds": f"{of_100(guesses[HOLDS].value)}{of}{guesses[HOLDS].doubt(name=LIKELY)}",
        }
        return [
            words[key].format(**blanks)
            for key in ("alone" if guesses[GAINED].value else "watched", "unanswered")
        ]

    @property
    def sure(self) -> str:
        """What the best guesses are over, and what is not varied in them."""
        words, draws = WORDS["sure"], self.assessment.draws
        if draws is None or not self.guesses:
            return str(words["custom" if custom_parties(self.scenario.values) else "unknown"])
        fixed = fixed_keys(self.scenario)
        tempted = words["set" if LOSS in fixed else "open"].format(describe_violator(self.scenario.values))
        texts = [
            words["varied"].format(
                draws=len(draws), keys=len(ordered_draws()[0]) - len(fixed), tempted=tempted
            )
        ]
        if any(math.isnan(self.guesses[key].likely[0]) for key in (ADDED, GAINED, HOLDS, WAR)):
            texts.append(words["noise"])
        return " ".join([*texts, *([words["sharing"]] if self.partners else [])])

    def needed_reliability(self) -> str:
        """What is known of the reliability that halves attacks: the key of its sentence."""
        reached = self.measured.get(REACH, self.main, "half")
        if not math.isnan(reached.value):
            counted = self._is_known(REACH_KEPT, "half") and self._is_known(KEPT)
            return "perhaps" if not reached.high < 1 else "kept" if counted else "reached"
        least, most = (
            side(self.measured.get(SPARED, self.main, CASES[case]), 0.5) for case in ("few", "all")
        )
        if most != UNKNOWN and self.measured.get(SPARED, self.main, CASES["all"]).value < 0:
            return "worse"
        return "everywhere" if least == ABOVE else most

    def _is_known(self, quantity: str, case: str = AGREED) -> bool:
        return not math.isnan(self.measured.get(quantity, self.main, case).value)

    @cached_property
    def answers(self) -> list[AnsweredQuestion]:
        """The answer to every question."""
        return [self._answer(question) for question in WORDS["question"]]

    def _answer(self, question: Mapping[str, Any]) -> AnsweredQuestion:
        key, text, quantity = (str(question[name]) for name in ("key", "question", "quantity"))
        exposed = quantity in (FIRE, WAR) and FIRE not in self.ruled_out
        if "without" in question and not self.partners and not exposed:
            return self._answer_without_partners(question)
        mark = float(question["mark"])
        return AnsweredQuestion(
            key, text, self._verdict(question), [fact for name in question["facts"] for fact in self.facts(name)],
            self.dependence(quantity, mark, question["depends"]), self.filled(question["condition"]),
            self.largest_changes(quantity), tuple(question["rows"]),
        )  # fmt: skip

    def _verdict(self, question: Mapping[str, Any]) -> str:
        """Return the sentences that answer a question, claiming no more than the runs show."""
        quantity, says = question["quantity"], question["says"]
        estimate = self.measured.get(quantity, self.main)
        if quantity in self.ruled_out:
            text = says[IMPOSSIBLE]
        elif "peaceful" in question and not self.armed_measures():
            text = question["peaceful"]
        elif NONE in says and estimate.value == 0 and not math.isnan(estimate.high):
            text = says[NONE]
        else:
            text = says[side(estimate, float(question["mark"]))]
        more = [words for name, words in question.get("also", {}).items() if self._is_known(name)]
        return self.filled(" ".join([text, *more]))

    def _answer_without_partners(self, question: Mapping[str, Any]) -> AnsweredQuestion:
        """The answer for a framework that calls no partner: how the cease-fire goes without them."""
        quantity = str(question["instead"])
        text = str(WORDS["instead"][quantity])
        others = [
            f"for a {violator} motivated one {self.filled(text, violator)}"
            for violator in self.violators
            if violator != self.main
        ]
        own = "acts to halt violations" if self.framework.tiers else "defends itself as before the cease-fire"
        depends = f"{'; '.join(others)}." if others else "Only one kind was simulated."
        return AnsweredQuestion(
            question["key"],
            question["question"],
            f"{question['without']} At the default parameters {self.filled(text)}.",
            [],
            depends[0].upper() + depends[1:],
            f"Ukraine {own}, and nobody else is bound to act.",
            self.largest_changes(quantity),
            (),
        )

    def filled(self, text: str, violator: str = "") -> str:
        """A text of answers.toml with its blanks filled."""
        main = violator or self.main
        known = {"violator": main, "ceasefires": describe_ceasefires(self.scenario.values)}

        def fill(blank: re.Match[str]) -> str:
            name, _, more = blank[1].partition(":")
            if name in known:
                return known[name]
            if name == "times":
                return self.frequency(more)
            return self.measured.mark(name, main, CASES.get(more, AGREED))

        return BLANK.sub(fill, text)

    def frequency(self, key: str) -> str:
        """A probability of the scenario as a frequency, with the range of the evidence."""
        spec, value = schema()[key], float(self.scenario.values[key])
        assert spec.low is not None and spec.high is not None  # every probability has a range
        by = f"attribution.{self.framework.attribution.by.value}.success"
        scale = 100 * (float(self.scenario.values[by]) if key == "verification.success" else 1.0)
        return f"{scale * value:.3g} times in 100 (range {scale * spec.low:.3g} to {scale * spec.high:.3g})"

    def dependence(self, quantity: str, mark: float, words: Mapping[str, str]) -> str:
        """On which kind of violator a conclusion depends: types agree whose intervals lie on the same side."""
        if len(self.violators) == 1:
            return f"Only a {self.main} motivated violator was simulated."
        sides: dict[str, list[str]] = {}
        for violator in self.violators:
            where = (
                IMPOSSIBLE
                if quantity in self.ruled_out
                else side(self.measured.get(quantity, violator), mark)
            )
            sides.setdefault(where, []).append(violator)
        if len(sides) == 1:
            return f"The conclusion is the same for all kinds of violator: {words[next(iter(sides))]}."
        parts = [
            f"{words[each]} if Russia is {listed(types, 'or')} motivated" for each, types in sides.items()
        ]
        start = (
            "The conclusion depends on the violator"
            if {ABOVE, BELOW} <= sides.keys()
            else "By kind of violator"
        )
        return f"{start}: {'; '.join(parts)}."

    def largest_changes(self, quantity: str) -> str:
        """The changes tried that surely move a quantity most, each with what it does to the cease-fire."""
        tried, subject = changes_of(self.framework), QUANTITIES[quantity].words.format(year="a year")
        moved = {case: self.measured.get(f"{CHANGE}-{quantity}", self.main, case) for case in tried}
        sure = [case for case, each in moved.items() if side(each, 0.0) in (ABOVE, BELOW)]
        if quantity not in self.ruled_out and all(side(each, 0.0) == UNKNOWN for each in moved.values()):
            return f"these runs are too few to tell whether any of the {len(tried)} changes tried moves {subject}."
        if not sure:
            return f"none of the {len(tried)} changes tried moves {subject} beyond sampling error."
        largest = sorted(sure, key=lambda case: -abs(moved[case].value))[:MOST_CHANGES]
        these = "these have the largest effects" if len(largest) > 1 else "only this one has an effect"
        texts = [f"of {len(tried)} changes tried, {these} beyond sampling error."]
        for case in largest:
            verb = "rises" if moved[case].value > 0 else "falls"
            by = self.measured.mark(f"{CHANGE}-{quantity}", self.main, case)
            texts.append(f"If {tried[case].words}, {subject} {verb} by {by}{self._price(quantity, case)}.")
            subject = "it"
        return " ".join(texts)

    def _price(self, quantity: str, case: str) -> str:
        """What a change does to the cease-fire, as the end of a sentence on another quantity."""
        if quantity == HOLDS:
            return ""
        clause = effect_on_holding(self.measured, self.main, case)
        return f"; {clause}" if clause.startswith("the effect") else f", and {clause}"

    # -- what the framework says ---------------------------------------------------------------------

    def facts(self, name: str) -> list[str]:
        """Sentences about the framework."""
        tiers = list(enumerate(self.framework.tiers, 1))
        if name == "measures":
            return [f"Tier {number}, {tier.name}: {listed(_measures(tier))}." for number, tier in tiers]
        if name == "authority":
            return [_authority(number, tier) for number, tier in tiers if number in self.partners]
        if name == "engagement":
            return self.engagement()
        if name in ("breach", "attribution"):
            clause = next(clause.sentence for clause in clauses(self.framework) if clause.id == name)
            return [clause, *([self.breach_threshold()] if name == "breach" else [])]
        half = self.framework.deployment.half_life_days.value
        strengths = {
            number: f"{100 * tier.required_strength.value:g}% (tier {number})" for number, tier in tiers
        }
        slowly = f"half of what is missing arrives every {half:g} days"
        blanks = {
            "strength": listed([strengths[number] for number in self.partners]),
            "build-up": slowly if half else "all are there on the first day",
        }
        return [BLANK.sub(lambda blank: blanks[blank[1]], WORDS["facts"][name])]

    def breach_threshold(self) -> str:
        """Which violations reach the threshold of a breach."""
        mark, values = self.framework.breach.materiality.value, self.scenario.values
        severities = [float(values[f"ladder.{name}.severity"]) for name in level_names()]
        least = next((level for level, severity in enumerate(severities, 1) if severity >= mark), None)
        if least is None:
            return "No single violation reaches that mark."
        below = [LEVELS[level] for level in LEVELS if level < least]
        less = f"; {listed(below, 'or')} alone is recorded and opens no case" if below else ""
        return f"A day of {_or_worse(least)} reaches that mark{less}."

    def armed_measures(self) -> dict[str, int]:
        """Measures that exchange fire, by the lowest level of violation that they answer so."""
        spectrum, levels = load_measures(), dict[str, int]()
        for tier in self.framework.tiers:
            least = max(LEVELS) if tier.trigger.value == "expanded" else 1
            for name in tier.measures.Russia.value:
                if spectrum[name].kinetic.value:
                    level = max(least, int(self.scenario.values[f"measures.{name}.engages"]))
                    levels[spectrum[name].words] = min(level, levels.get(spectrum[name].words, level))
        return levels

    def engagement(self) -> list[str]:
        """Which measures may fire on which violations."""
        measures = self.armed_measures()
        return [
            f"Fire may be exchanged in answer to {_or_worse(level)} by: "
            f"{listed([name for name, own in measures.items() if own == level])}."
            for level in sorted({*measures.values()}, reverse=True)
        ]

    # -- the numbers in a table ----------------------------------------------------------------------

    def best_table(self) -> NumberTable | None:
        """Monitors alone, Ukraine acting alone and the framework, as best guesses; None without them."""
        if not self.guesses:
            return None
        ends = {"monitors alone": ALONE, "Ukraine acts": ACTS}
        name = self.framework.name
        if name not in (OBSERVE_ONLY, UKRAINE_ACTS) or self.guesses[GAINED].value * self.guesses[ADDED].value:
            ends["the plan" if name == PLAN else "this framework"] = ""
        keys = {
            HOLDS: "holds a year",
            ADDED: "partners add",
            "attacks": "attacks a year",
            WAR: "direct war a year",
        }
        if not self.partners:
            del keys[ADDED]
        rows = [
            [label, *(self.guesses.get(key + end, Shown()).cell(key) for key in keys)]
            for label, end in ends.items()
        ]
        return NumberTable(
            "best", "Who earns the gain", [], ["best guess (likely range)", *keys.values()], rows
        )

    def table(self) -> NumberTable:
        """What is measured, a row a quantity and a column a type of violator; unknown quantities are left out."""
        rows = []
        for name in YEARLY:
            head = QUANTITIES[name].head.format(year="a year")
            for case, text in ((AGREED, head), (OBSERVE_ONLY, f"{head}, monitors alone")):
                cells = [
                    "-"
                    if math.isnan(self.measured.get(name, violator, case).value)
                    else self.measured.mark(name, violator, case, "=")
                    for violator in self.violators
                ]
                if name in self.ruled_out and self.partners and case == AGREED:
                    cells = ["0"] * len(cells)  # exactly, so without an interval
                if {*cells} != {"-"} and (
                    case == AGREED or self.framework.tiers
                ):  # else it is its own control
                    rows.append([text, *cells])
        heads = ["an attack tempts Russia", *self.violators]
        return NumberTable("types", "At the default parameters", [], heads, rows)


def _measures(tier: Tier) -> list[str]:
    return [load_measures()[name].words for name in tier.measures.Russia.value]


def _or_worse(level: int) -> str:
    return LEVELS[level] + ("" if level == max(LEVELS) else " or worse")


def _authority(number: int, tier: Tier) -> str:
    """Who decides that a tier acts."""
    lead = STATES.get(tier.lead.value, tier.lead.value) if tier.lead else ""
    decision = DECISIONS[tier.decision.value].format(lead=lead)
    return f"Tier {number}: {decision}, from hour {tier.opens_hours.value:g} after the breach."
