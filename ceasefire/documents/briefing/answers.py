"""Write a briefing's answers to five policy questions, using the sentence templates in answers.toml.

An answer begins with its estimate. A number in a text is a placeholder with its name (`Selection.mark`), which
`ceasefire.documents.briefing.briefing_files` prints with its interval. All numbers come from one study's runs.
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

from analysis.answers.caveats import scenario_assumptions, study_caveats
from analysis.estimation.estimate_table import WAR
from analysis.estimation.estimates import Estimate
from analysis.estimation.estimators import FEWEST_RUNS, FEWEST_SETS
from analysis.estimation.quantities import (
    COMMITMENTS_KEPT,
    MAJOR_ATTACKS_PREVENTED,
    ONE_YEAR_SURVIVAL,
    QUANTITIES,
    YEARLY,
)
from analysis.estimation.quantity_text import UNMEANT
from analysis.estimation.verdicts import SmallAmount, Verdict, is_change, verdict_of
from analysis.wording import phrases
from analysis.wording.rests_on import labelled
from ceasefire.documents.briefing.assessment_file import Assessment
from ceasefire.documents.briefing.cases import AGREED, CASE, CHANGES, RELIABILITIES, changes_of, reliable
from ceasefire.documents.briefing.measurements import (
    BASELINES,
    CHANGE,
    CONTRIBUTION_KEY,
    GAIN_KEY,
    REACH,
    REACH_KEPT,
    Selection,
    scenario_of,
)
from environment.engine.compiled_scenario import RUSSIA
from environment.frameworks.framework import Tier
from environment.frameworks.measures import load_measures
from environment.frameworks.names import PLAN
from environment.frameworks.text import STATES, clauses
from environment.parameters import level_names, schema
from environment.support.formatting import format_points, listed
from experiments.designs.design import OBSERVE_ONLY
from experiments.settings.plain_names import ARRIVAL, UNDERLYING
from experiments.settings.scenario import UKRAINE_ACTS, Scenario, partner_tiers
from experiments.settings.violators import LOSS
from experiments.uncertainty.parameter_sets import BLOCK, fixed_keys, ordered_draws

WORDS: Mapping[str, Any] = tomllib.loads(Path(__file__).with_suffix(".toml").read_text("utf-8"))
ABOVE, BELOW, UNCLEAR, UNKNOWN = "above", "below", "unclear", "unknown"
"""The position of an interval relative to a threshold: above it, below it, containing it, or unavailable."""
NONE, IMPOSSIBLE = "none", "impossible"
"""Sentence keys for an event that did not occur in any run, and for one that the framework makes impossible."""
FIRE = "fire"
TOO_FEW_RUNS = "(too few runs for an interval)"
LEVELS = {1: "harassing fire", 2: "shelling", 3: "a deep strike", 4: "an incursion", 5: "a major attack"}
BLANK = re.compile(r"\{([^{}]+)\}")
CASES = {
    "alone": OBSERVE_ONLY, "ukraine": UKRAINE_ACTS, "half": "half", "few": reliable(RELIABILITIES[0]),
    "all": reliable(1.0),
}  # fmt: skip
"""Maps the CASE in a ``{quantity:CASE}`` placeholder to the name of the simulated case."""
FORMS = {"value": "v", "interval": "i"}
"""Maps the FORM in a ``{quantity:FORM}`` placeholder to the form that `Selection.mark` takes."""
MOST_CHANGES = 2
"""The maximum number of changes listed under "What would change it"."""
DECISIONS = {
    "automatic": "no further decision is needed",
    "each": "each state decides for itself",
    "quorum": "a share of the states must agree",
    "unanimity": "all states must agree",
    "lead": "{lead} decides",
}
"""A description of each procedure by which states decide to launch a response tier."""


@dataclass(frozen=True)
class AnsweredQuestion:
    """One of a briefing's five questions, with its answer.

    Attributes
    ----------
    key
        The id of its section in the HTML page.
    question, answer
        The question, and the answer in one or two sentences.
    facts
        Sentences on the relevant clauses of the framework.
    depends
        A sentence with the estimate at the other levels of Russia's incentive to attack.
    condition, change
        What the answer assumes, and which of the tested changes affect it most.
    rows
        The quantities that the answer uses.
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
    """A briefing's table. Each row has a label and placeholders for numbers, and `texts` introduce the table."""

    key: str
    title: str
    texts: Sequence[str]
    heads: Sequence[str]
    rows: Sequence[Sequence[str]]


def side(estimate: Estimate, mark: float) -> str:
    """Return whether an estimate's interval is above the threshold `mark`, below it, contains it or is missing."""
    if math.isnan(estimate.value) or math.isnan(estimate.low):
        return UNKNOWN
    return ABOVE if estimate.low > mark else BELOW if estimate.high < mark else UNCLEAR


def widest(row: Estimate) -> Estimate:
    """Return an estimate whose interval covers both the Monte Carlo interval and the one over parameter sets."""
    if math.isnan(row.p05) or math.isnan(row.low):
        return row.bare
    return Estimate(row.value, min(row.low, row.p05), max(row.high, row.p95), row.error)


def ruled_out(scenario: Scenario) -> set[str]:
    """Return which of exchanges of fire (`FIRE`) and direct war (`WAR`) no run of a scenario can have."""
    world = scenario.world
    armed = bool(world.tiers.war_weight[RUSSIA].any())
    on_line = scenario.framework.deployment.on_line.value
    if not armed and not on_line:
        return {FIRE, WAR}
    risky = armed or float(scenario.values["tripwire.war_weight"]) > 0
    return set() if risky and float(scenario.values["war.per_exchange"]) > 0 else {WAR}


def effect_on_holding(measured: Selection, violator: str, case: str, caveat: bool = True) -> str:
    """Return the effect of a change on one-year survival, as a clause. With `caveat`, it says if runs are too few."""
    change, subject = measured.change(ONE_YEAR_SURVIVAL, violator, case), _subject(ONE_YEAR_SURVIVAL)
    if not change.is_known:
        return f"the effect on {subject} was not estimated"
    clause = _effect(measured, ONE_YEAR_SURVIVAL, violator, case, subject)
    return f"{clause} {TOO_FEW_RUNS}" if caveat and math.isnan(change.low) else clause


def _effect(measured: Selection, quantity: str, violator: str, case: str, subject: str) -> str:
    """Return a clause on how a case changes a quantity, which `subject` names."""
    change, name = measured.change(quantity, violator, case), f"{CHANGE}-{quantity}"
    signed = measured.mark(name, violator, case, "s")
    if math.isnan(change.low):
        return f"the estimated change in {subject} is {signed}"
    small = _small_amount(measured, quantity, violator)
    clause = phrases.trend(subject, change, small)
    return f"{clause} by {measured.mark(name, violator, case)}" if is_change(change, small) else clause


def _small_amount(measured: Selection, quantity: str, violator: str) -> SmallAmount:
    """Return what is small for a change from the agreed framework."""
    return QUANTITIES[quantity].small_amount(measured.get(quantity, violator).value)


def _subject(quantity: str) -> str:
    """Return a quantity's name as the subject of a sentence."""
    return (
        "one-year survival"
        if quantity == ONE_YEAR_SURVIVAL
        else QUANTITIES[quantity].words.format(year="a year")
    )


class Briefing:
    """The text and tables of a briefing on one framework.

    Sentences refer to one level of Russia's incentive to attack, which the attribute ``main`` names.

    Parameters
    ----------
    measured
        The estimates to cite.
    assessment
        The framework's loopholes.
    """

    def __init__(self, measured: Selection, assessment: Assessment | None = None) -> None:
        self.measured, self.assessment = measured, assessment or Assessment()
        self.scenario = scenario_of(measured.study)
        self.framework = self.scenario.framework
        self.violators = measured.violators
        self.main = "marginally" if "marginally" in self.violators else self.violators[0]
        self.partners = partner_tiers(self.framework)
        self.calibrated = not measured.study.fixed_parameters
        self.subject = "the plan" if self.framework.name == PLAN else "this framework"
        self.ruled_out = ruled_out(self.scenario)

    @property
    def lead(self) -> list[str]:
        """The `lead_clauses`, each after its heading."""
        return [f"{heading}: {clause}" for heading, clause in self.lead_clauses.items()]

    @cached_property
    def lead_clauses(self) -> dict[str, str]:
        """The opening statements on survival, the partners' contribution, risk and required reliability, by heading."""
        words, both = WORDS["lead"], self._is_known(ONE_YEAR_SURVIVAL, UKRAINE_ACTS)
        if self.partners:
            clauses = {
                "What it achieves": words["achieves" if both else "achieves_one_baseline"],
                "What partners add": words["added"] if both else "",
                "What it risks": words["no_risk" if WAR in self.ruled_out else "risks"],
                "What it requires": words["rests"][self.needed_reliability()],
            }
            return {heading: self.filled(clause) for heading, clause in clauses.items() if clause}
        same = abs(self.measured.row(GAIN_KEY, self.main).value) < 0.005  # the sentence has whole percentages
        first = words["without"]["watched" if same and self.framework.name == OBSERVE_ONLY else "achieves"]
        risks = words["without"]["risks"] if FIRE in self.ruled_out else words["risks"]  # forces on the line
        return {
            "What it achieves": self.filled(first),
            "What it risks": self.filled(risks),
            "What would change it": self.largest_changes(ONE_YEAR_SURVIVAL),
        }

    def _is_baseline(self, case: str) -> bool:
        """Return whether the framework is itself one of the two baselines."""
        gain = self.measured.row(GAIN_KEY if case == OBSERVE_ONLY else CONTRIBUTION_KEY, self.main)
        return self.framework.name == case and gain.value == 0

    @property
    def basis_note(self) -> str:
        """A sentence on the kind and the number of runs, and on what the brackets mean."""
        study, words = self.measured.study, WORDS["sure"]
        sets = min(math.ceil(study.runs / BLOCK), len(ordered_draws()))
        kind = "fixed" if not self.calibrated else "sets" if study.runs // BLOCK >= FEWEST_SETS else "few"
        size = f"{study.runs:,} runs each, seed {self.measured.seed}"
        if self.measured.precomputed:
            size = f"precomputed, {size}"
        note: str = words[kind].format(sets=sets, size=size, fewest=FEWEST_RUNS)
        rows = (
            self.measured.row(name, self.main, case)
            for case in self.arms.values()
            for name in WORDS["first_table"]
        )
        has_square_brackets = self.calibrated and any(
            math.isnan(row.p05) and row.value != 0 and row.low < row.high for row in rows
        )
        if has_square_brackets:
            note += words["square"]
        return note

    @property
    def error_note(self) -> str:
        """A sentence on the Monte Carlo errors of the first table. At fixed parameters its brackets show them."""
        errors = [self.measured.row(ONE_YEAR_SURVIVAL, self.main, case).error for case in self.arms.values()]
        positive_errors = [error for error in errors if error > 0]
        contribution = self.measured.row(CONTRIBUTION_KEY, self.main).error
        if not self.calibrated or not positive_errors:
            return ""
        more = (
            f" and {format_points(contribution, 1)} in the partners' contribution"
            if self.partners and contribution > 0
            else ""
        )
        largest = format_points(max(positive_errors), 1)
        return f"Monte Carlo standard error: up to {largest} points in survival{more}."

    @property
    def sure(self) -> str:
        """A paragraph on uncertainty: what the intervals mean, and which parameters were varied."""
        words, fixed = WORDS["sure"], fixed_keys(self.scenario)
        texts = ["Uncertainty:", self.basis_note[0].lower() + self.basis_note[1:], self.error_note]
        if self.calibrated:
            texts[1] = texts[1].removesuffix(words["square"]) + words["square"]
            incentive = words["set" if LOSS in fixed else "open"].format(self.measured.incentive(self.main))
            texts.append(
                words["varied"].format(keys=len(ordered_draws()[0]) - len(fixed), incentive=incentive)
            )
        return " ".join(filter(None, [*texts, words["sharing"] if self.partners else ""]))

    @property
    def faith(self) -> str:
        """A sentence that says whether Russia is assumed to value the peace."""
        words: dict[str, str] = WORDS["sure"]["faith"]
        return words.get(f"{float(self.scenario.values[UNMEANT]):g}", words["other"])

    @property
    def assumptions(self) -> str:
        """The standing notes."""
        return f"{self.faith} This is not a forecast."

    @property
    def caveats(self) -> list[str]:
        """The warnings about the framework, and the assumptions behind the user's settings."""
        return [*study_caveats(self.measured.study), *labelled(scenario_assumptions(self.scenario))]

    def needed_reliability(self) -> str:
        """Choose the sentence on how reliable partners must be to halve attacks, and return its key in answers.toml."""
        reached = self.measured.get(REACH, self.main, "half")
        if not math.isnan(reached.value):
            counted = self._is_known(REACH_KEPT, "half") and self._is_known(COMMITMENTS_KEPT)
            return "perhaps" if not reached.high < 1 else "kept" if counted else "reached"
        least, most = (
            side(self.measured.get(MAJOR_ATTACKS_PREVENTED, self.main, CASES[case]), 0.5)
            for case in ("few", "all")
        )
        if self.measured.get(MAJOR_ATTACKS_PREVENTED, self.main, CASES["all"]).value < 0:
            return "worse"
        if most == UNKNOWN and self._is_known(MAJOR_ATTACKS_PREVENTED, CASES["all"]):
            return "rough"
        if (least, most) == (UNCLEAR, ABOVE) and self.measured.get(
            MAJOR_ATTACKS_PREVENTED, self.main, CASES["few"]
        ).value >= 0.5:
            return "borderline"
        return "everywhere" if least == ABOVE else most

    def _is_known(self, quantity: str, case: str = AGREED) -> bool:
        return not math.isnan(self.measured.get(quantity, self.main, case).value)

    @cached_property
    def answers(self) -> list[AnsweredQuestion]:
        """The briefing's five questions with their answers."""
        return [self._answer(question) for question in WORDS["question"]]

    def _answer(self, question: Mapping[str, Any]) -> AnsweredQuestion:
        key, text, quantity = (str(question[name]) for name in ("key", "question", "quantity"))
        exposed = quantity in (FIRE, WAR) and FIRE not in self.ruled_out
        if "without" in question and not self.partners and not exposed:
            return self._answer_without_partners(question)
        return AnsweredQuestion(
            key,
            text,
            self._verdict(question),
            [fact for name in question["facts"] for fact in self.facts(name)],
            self.dependence(quantity),
            self.filled(question["condition"]),
            self.largest_changes(quantity),
            tuple(question["rows"]),
        )

    def _verdict(self, question: Mapping[str, Any]) -> str:
        """Return the sentences that answer a question. The first gives the estimate and its interval."""
        quantity, says = question["quantity"], question["says"]
        estimate = widest(self.measured.row(quantity, self.main))
        if quantity in self.ruled_out:
            text = says[IMPOSSIBLE]
        elif not estimate.is_known:
            text = says.get("missing", "These runs give no estimate.")
        elif "peaceful" in question and not self.armed_measures():
            text = question["peaceful"]
        elif NONE in says and estimate.value == 0:
            text = says[NONE]
        else:
            text = says.get(side(estimate, question.get("mark", math.nan)), says["estimate"])
        more = [words for name, words in question.get("also", {}).items() if self._is_known(name)]
        return self.filled(" ".join([text, *more]))

    def _answer_without_partners(self, question: Mapping[str, Any]) -> AnsweredQuestion:
        """Answer a question about partners for a framework that has none, by reporting survival or attacks instead."""
        quantity = str(question["instead"])
        own = "acts to halt violations" if self.framework.tiers else "defends itself as before the cease-fire"
        return AnsweredQuestion(
            question["key"],
            question["question"],
            f"{question['without']} {self.filled(WORDS['instead'][quantity])}",
            [],
            self.dependence(quantity),
            f"Ukraine {own}, and nobody else is bound to act.",
            self.largest_changes(quantity),
            (),
        )

    def filled(self, text: str, violator: str = "") -> str:
        """Fill in a sentence template from answers.toml, and return it with placeholders for its named numbers."""
        phrases = {
            "subject": self.subject,
            "model": "the model" if self.calibrated else "the model at fixed parameters",
        }

        def fill(blank: re.Match[str]) -> str:
            name, _, more = blank[1].partition(":")
            if name in phrases:
                return phrases[name]
            if name == "times":
                return self.frequency(more)
            return self.measured.mark(
                name, violator or self.main, CASES.get(more, AGREED), FORMS.get(more, "")
            )

        return BLANK.sub(fill, text)

    def frequency(self, key: str) -> str:
        """Format a probability parameter as "41 times in 100", followed by its plausible range."""
        spec, value = schema()[key], float(self.scenario.values[key])
        assert spec.low is not None and spec.high is not None  # every probability has a range
        by = f"attribution.{self.framework.attribution.by.value}.success"
        scale = 100 * (float(self.scenario.values[by]) if key == "verification.success" else 1.0)
        return f"{scale * value:.3g} times in 100 (range {scale * spec.low:.3g} to {scale * spec.high:.3g})"

    def dependence(self, quantity: str) -> str:
        """Return a sentence with a quantity's estimates at the other levels of Russia's incentive to attack."""
        if len(self.violators) == 1:
            return f"Only the {self.measured.incentive(self.main)} was simulated."
        others = [
            f"{self.measured.mark(quantity, violator)} with a {self.measured.incentive(violator)}"
            for violator in self.violators
            if violator != self.main and self.measured.row(quantity, violator).is_known
        ]
        if quantity in self.ruled_out or not (others or self._is_known(quantity)):
            return "The answer is the same for every incentive to attack."
        if not others:
            return f"Only the runs with the {self.measured.incentive(self.main)} give an estimate."
        return f"{phrases.capital(_subject(quantity))} is {listed(others)}."

    def largest_changes(self, quantity: str) -> str:
        """Return sentences on the tested changes that have the largest clear effects on a quantity."""
        tried = [case for case in changes_of(self.framework) if case in self.measured.study.named[CASE]]
        subject = _subject(quantity)
        moved = {case: self.measured.change(quantity, self.main, case) for case in tried}
        small = _small_amount(self.measured, quantity, self.main)
        if all(verdict_of(each, small) is Verdict.SMALL for each in moved.values()):
            return f"each of the {len(tried)} changes tried moves {subject} by less than {small.words}."
        clear = [case for case, each in moved.items() if is_change(each, small)]
        rough = [case for case, each in moved.items() if math.isnan(each.low) and abs(each.value) > 0]
        if not clear and (not rough or any(each.low < each.high for each in moved.values())):
            return f"{phrases.CANNOT_TELL} whether any of the {len(tried)} changes tried affects {subject}."
        largest = sorted(clear or rough, key=lambda case: -abs(moved[case].value))[:MOST_CHANGES]
        if not clear:
            texts = [
                f"these runs are too few to show whether any of the {len(tried)} changes tried has an effect."
            ]
        elif len(clear) == 1:
            texts = [f"of {len(tried)} changes tried, only this one has a clear effect."]
        else:
            texts = [f"of {len(tried)} changes tried, these have the largest clear effects."]
        for case in largest:
            effects = [_effect(self.measured, quantity, self.main, case, subject)]
            if quantity != ONE_YEAR_SURVIVAL:
                effects.append(effect_on_holding(self.measured, self.main, case, caveat=bool(clear)))
            texts.append(f"If {self._change_words(case)}, {', and '.join(effects)}.")
            subject = "it" if clear else subject
        return " ".join(texts)

    def _change_words(self, case: str) -> str:
        """Return the clause that describes a change, with the arrival time that the study simulated."""
        study = self.measured.study
        values = {**self.scenario.values, **study.named[CASE][case]}
        hours = sum(float(values[key]) for key in UNDERLYING[ARRIVAL])
        return CHANGES[case].words.format(hours=hours)

    def facts(self, name: str) -> list[str]:
        """Return sentences that describe one aspect of the framework, such as its "measures" or "authority"."""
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
        """Return a sentence on which violations are severe enough to count as a breach."""
        mark, values = self.framework.breach.materiality.value, self.scenario.values
        severities = [float(values[f"ladder.{name}.severity"]) for name in level_names()]
        least = next((level for level, severity in enumerate(severities, 1) if severity >= mark), None)
        if least is None:
            return "No single violation is severe enough to count as a breach."
        below = [LEVELS[level] for level in LEVELS if level < least]
        less = f"; {listed(below, 'or')} alone is recorded but triggers no response" if below else ""
        return f"A day of {_or_worse(least)} counts as a breach{less}."

    def armed_measures(self) -> dict[str, int]:
        """Return each combat measure with the lowest level of violation against which it may open fire."""
        spectrum, levels = load_measures(), dict[str, int]()
        for tier in self.framework.tiers:
            for name in tier.measures.Russia.value:
                if spectrum[name].kinetic.value:
                    level = max(tier.responds_from, int(self.scenario.values[f"measures.{name}.engages"]))
                    levels[spectrum[name].words] = min(level, levels.get(spectrum[name].words, level))
        return levels

    def engagement(self) -> list[str]:
        """Return sentences on the rules of engagement: which measures may open fire against which violations."""
        measures = self.armed_measures()
        return [
            f"Measures that may open fire in response to {_or_worse(level)}: "
            f"{listed([name for name, own in measures.items() if own == level])}."
            for level in sorted({*measures.values()}, reverse=True)
        ]

    @cached_property
    def arms(self) -> dict[str, str]:
        """Maps the row labels of the summary table to simulated cases: the baselines, then the framework."""
        cases = {label: case for case, label in BASELINES.items() if self._is_known(ONE_YEAR_SURVIVAL, case)}
        return cases if any(map(self._is_baseline, BASELINES)) else cases | {self.subject: AGREED}

    def best_table(self) -> NumberTable:
        """Return the summary table of survival and risk with monitoring only, Ukraine alone and the framework."""
        heads = dict(WORDS["first_table"])
        if not self.partners or not self._is_known(CONTRIBUTION_KEY):
            del heads[CONTRIBUTION_KEY]
        rows = [
            [label, *(self._cell(name, self.main, case) for name in heads)]
            for label, case in self.arms.items()
        ]
        return NumberTable("best", "Survival and risk", [], ["framework", *heads.values()], rows)

    def _cell(self, quantity: str, violator: str, case: str) -> str:
        row = self.measured.row(quantity, violator, case)
        if not row.is_known or (quantity == WAR and case != AGREED and row.value == 0):
            return "-"
        if quantity in self.ruled_out and case == AGREED:
            return "0"  # exactly, so without an interval
        return self.measured.mark(quantity, violator, case, "+" if quantity == CONTRIBUTION_KEY else "=")

    def table(self) -> NumberTable:
        """Return a table with one row per estimated quantity and one column per level of Russia's incentive."""
        rows = []
        for name in YEARLY:
            head = WORDS["first_table"].get(name, QUANTITIES[name].head).replace("\n", " ")
            for case, text in ((AGREED, head), (OBSERVE_ONLY, f"{head}, monitoring only")):
                cells = [self._cell(name, violator, case) for violator in self.violators]
                if {*cells} != {"-"} and (case == AGREED or self.framework.tiers):
                    rows.append([text, *cells])
        heads = ["quantity", *map(self.measured.incentive, self.violators)]
        return NumberTable("types", "By Russia's incentive to attack", [], heads, rows)


def _measures(tier: Tier) -> list[str]:
    return [load_measures()[name].words for name in tier.measures.Russia.value]


def _or_worse(level: int) -> str:
    return LEVELS[level] + ("" if level == max(LEVELS) else " or worse")


def _authority(number: int, tier: Tier) -> str:
    """Return a sentence on who decides to launch a response tier, and from which hour."""
    lead = STATES.get(tier.lead.value, tier.lead.value) if tier.lead else ""
    decision = DECISIONS[tier.decision.value].format(lead=lead)
    return f"Tier {number}: {decision}, from hour {tier.opens_hours.value:g} after the breach."
