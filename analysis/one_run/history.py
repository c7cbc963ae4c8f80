"""The history of one cease-fire, read from its event log: violations, and cases with the response to them.

Hours count from the beginning of the cease-fire.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass, field, replace
from typing import NamedTuple

from environment.engine.compiled_scenario import World
from environment.log import Row, record
from environment.narration.responses import Event, Responses, TierResponse
from environment.outcomes import Outcome
from environment.rules.slow import FIRST_MONTH
from experiments.compiled import run
from experiments.settings.scenario import Scenario, resolve, without_response

type Engine = Callable[[Scenario, int, int], tuple[Iterable[Row], Mapping[str, Outcome]]]

DEEP_STRIKES, INCURSION, EXPANDED_ATTACK = 3, 4, 5
"""The numbers of the three most severe levels of violation."""
LEVEL_PHRASES = (
    "",
    "harassing fire",
    "sustained shelling",
    "deep strikes",
    "a local incursion",
    "a major attack",
)
"""A phrase for each level of violation, to complete "Russia begins ..."."""
TOLERANCE = 1e-3
"""Difference in hours below which two logged times count as equal."""
CONFIRMED, FALSE_REPORT, WRONG_PARTY, STRAY_FIRE = "confirmed", "false report", "wrong party", "stray fire"
"""The true basis of a case: a real violation, a false report, a wrong attribution or unauthorised stray fire."""
OPPONENT = {"Russia": "Ukraine", "Ukraine": "Russia"}


class Revaluation(NamedTuple):
    """A change in what an incursion or a major attack is worth to Russia, at an hour and a level."""

    hour: float
    level: int
    rises: bool


@dataclass(eq=False)
class Violation:
    """Violence by one side in one sector without a break.

    Parameters
    ----------
    source
        Why it began: ordered, unauthorised or retaliation.
    steps
        Hour and level of its beginning and of each escalation.
    end
        Infinity while it is under way.
    halted
        Whether the other side's forces ended it.
    defended
        Whether Ukraine countered it at once when it became a major attack; None if the question did not arise.
    revaluations
        Changes in its value to Russia, in order.
    case
        The latest case that it has caused, or that was open against its side there while it went on.
    """

    side: str
    sector: str
    source: str
    steps: list[tuple[float, int]]
    end: float = math.inf
    halted: bool = False
    defended: bool | None = None
    revaluations: list[Revaluation] = field(default_factory=list)
    case: CaseHistory | None = field(default=None, repr=False)

    @property
    def start(self) -> float:
        """The hour at which the violation began."""
        return self.steps[0][0]

    @property
    def level(self) -> int:
        """The highest level that the violation reached, which is also its last."""
        return self.steps[-1][1]

    @property
    def grown(self) -> bool:
        """Whether it is a major attack that began as a lesser violation."""
        return self.level == EXPANDED_ATTACK and len(self.steps) > 1

    @property
    def called_off(self) -> bool:
        """Whether it is a major attack that the attacker ended by choice."""
        return self.level == EXPANDED_ATTACK and self.end < math.inf and not self.halted


@dataclass(eq=False)
class CaseHistory:
    """A case from the breach to its closure, with the response by tier.

    Parameters
    ----------
    basis
        `CONFIRMED`, `FALSE_REPORT`, `WRONG_PARTY` or `STRAY_FIRE`.
    cause
        The violation by the accused that began or escalated at the hour of the breach, if any.
    violations, retaliation
        Violence of the accused while the case was open, and the first retaliation; known from a complete log alone.
    """

    accused: str
    sector: str
    breach: float
    opened: float
    basis: str = CONFIRMED
    cause: Violation | None = None
    closed: float = math.inf
    tiers: dict[int, TierResponse] = field(default_factory=dict)
    violations: list[Violation] = field(default_factory=list)
    retaliation: Violation | None = None

    @property
    def level(self) -> int:
        """The highest level of its violations; 0 for a false report."""
        return max((violation.level for violation in self.violations), default=0)

    def delivered(self, tiers: Iterable[int]) -> bool:
        """Return whether any of the given tiers delivered the required strength."""
        return any(self.tiers[k].delivered < math.inf for k in tiers if k in self.tiers)


class History:
    """Violations, cases and the ending of a cease-fire.

    Parameters
    ----------
    events
        The event log, or its beginning.
    world
        The scenario that was simulated.

    Attributes
    ----------
    ending : str
        "survived", "collapse", "abrogation" or "direct_war"; empty until then.
    renouncer : str
        The side that has renounced the cease-fire, if one has.
    fatal_exchange : Event or None
        The exchange of fire that has become direct war, if one has.
    """

    def __init__(self, events: Iterable[Event], world: World) -> None:
        self.world, self.responses = world, Responses((), world)
        self.events: list[Event] = []
        self.violations: list[Violation] = []
        self.under_way: dict[tuple[str, str], Violation] = {}
        self.numbered_cases: dict[int, CaseHistory] = {}
        self.ending = self.renouncer = ""
        self.fatal_exchange: Event | None = None
        self._false_reports: set[int] = set()
        for event in events:
            self.add(event)

    @property
    def end(self) -> float:
        """Hour of the last event."""
        return float(self.events[-1]["t"]) if self.events else 0.0

    @property
    def cases(self) -> list[CaseHistory]:
        """All cases, in the order in which they opened."""
        return list(self.numbered_cases.values())

    @property
    def fatal(self) -> Violation | None:
        """The violation that ended the cease-fire (R18, R28). After a renunciation, the most severe one under way."""
        if self.ending in ("", "survived"):
            return None
        if exchange := self.fatal_exchange:
            return self.under_way.get((exchange["actor"], exchange["sector"]))
        return max(self.under_way.values(), key=lambda each: (each.level, -self._due(each)), default=None)

    def _due(self, attack: Violation) -> float:
        """Return the hour at which a major attack ends the cease-fire if it goes on."""
        p = self.world.p
        return float(
            max(attack.steps[-1][0] + p.endings_collapse_hours, attack.start + p.halting_protected_hours)
        )

    def add(self, event: Event) -> Violation | CaseHistory | None:
        """Process the next logged event, and return the violation or case that it concerns, if any."""
        self.events.append(event)
        self.responses.add(event)
        hour, place = event["t"], (event["actor"], event["sector"])
        case = self.numbered_cases.get(event["case"])
        match event["event"]:
            case "violation_begins":
                violation = Violation(*place, event["source"], [(hour, event["level"])], case=case)
                self.violations.append(violation)
                self.under_way[place] = violation
                return violation
            case "violation_escalates" if place in self.under_way:
                self.under_way[place].steps.append((hour, event["level"]))
                return self.under_way[place]
            case "halted" | "violation_ends" as kind if place in self.under_way:
                violation = self.under_way.pop(place)
                violation.end, violation.halted = hour, kind == "halted"
                return violation
            case "self_defence" if attack := self.under_way.get(("Russia", event["sector"])):
                attack.defended = event["acts"] == "yes"
            case "revalued" if place in self.under_way:
                change = Revaluation(hour, event["level"], event["value"] > event["before"])
                self.under_way[place].revaluations.append(change)
            case "false_alarm" | "accusation":
                self._false_reports.add(event["evidence"])
            case "case_opened":
                case = self.numbered_cases[event["case"]] = self._open_case(event)
            case "case_closed" if case:
                case.closed = hour
            case "strategic_review" if event["abrogates"] == "yes":
                self.renouncer = event["actor"]
            case "exchange" if event["war"] == "yes":
                self.fatal_exchange = event
            case "ending":
                self.ending = event["ending"]
        return case

    def _open_case(self, event: Event) -> CaseHistory:
        """Create a case, and find its true basis by matching the start of its clock to a violation."""
        accused, sector, hour = event["actor"], event["sector"], event["t"]
        breach = hour - event["clock"]
        causes = {
            violation.side: violation
            for violation in reversed(self.violations)
            if violation.sector == sector
            and any(abs(began - breach) < TOLERANCE for began, _ in violation.steps)
        }
        if event["evidence"] in self._false_reports:
            basis = FALSE_REPORT
        elif not causes:
            basis = STRAY_FIRE
        else:
            basis = CONFIRMED if accused in causes else WRONG_PARTY
        tiers = self.responses.by_case[event["case"]]
        case = CaseHistory(accused, sector, breach, hour, basis, causes.get(accused), tiers=tiers)
        for violation in filter(None, (case.cause, *self.under_way.values())):
            if violation.side == accused and (violation.sector == sector or self.world.line_scope):
                violation.case = case
        return case


class CeasefireHistory(History):
    """The complete history of one simulated cease-fire, with its scenario, random numbers and outcomes."""

    def __init__(
        self,
        scenario: Scenario,
        seed: int,
        replication: int,
        events: Iterable[Event],
        outcomes: Mapping[str, Outcome],
    ) -> None:
        super().__init__(events, scenario.world)
        self.ending = str(outcomes["ending"])
        self.scenario, self.seed, self.replication, self.outcomes = scenario, seed, replication, outcomes
        for case in self.cases:
            if case.basis == CONFIRMED:
                self._add_violence(case)

    def _add_violence(self, case: CaseHistory) -> None:
        """Find the violence that a case is about, and the first retaliation."""
        near = [
            violation
            for violation in self.violations
            if violation.sector == case.sector
            and violation.end > case.breach
            and violation.start < case.closed
        ]
        others = [other.breach for other in self.cases if other is not case and other.sector == case.sector]
        case.violations = [
            violation
            for violation in near
            if violation.side == case.accused
            and all(abs(violation.start - breach) > TOLERANCE for breach in others)
        ]
        replies = (each for each in near if each.source == "retaliation" and each.start > case.breach)
        case.retaliation = next(replies, None)

    @property
    def days(self) -> float:
        """The days until the cease-fire ended or reached the horizon."""
        return float(self.outcomes["days_survived"])

    @property
    def shows_bad_faith(self) -> bool:
        """Whether the cease-fire was renounced before a side that signed in good faith would reconsider it."""
        first_review = min(FIRST_MONTH, float(self.scenario.values["endings.review_days"]))
        return self.ending == "abrogation" and self.days < first_review

    def expanded_attacks(self, side: str = "Russia") -> list[Violation]:
        """Return the major attacks by a side."""
        return [each for each in self.violations if each.side == side and each.level == EXPANDED_ATTACK]


def simulate_history(
    scenario: Scenario, seed: int, replication: int, engine: Engine = run
) -> CeasefireHistory:
    """Run one cease-fire with the parameters of `scenario` as given, and read its log.

    To replay a calibrated run, pass the result of `experiments.uncertainty.parameter_sets.replication_scenario`.
    Comparisons and reruns that are derived from the history then keep its parameter set.

    Parameters
    ----------
    engine
        Gives the event log and the outcomes; the compiled engine by default.
    """
    rows, outcomes = engine(scenario, seed, replication)
    return CeasefireHistory(scenario, seed, replication, map(record, rows), outcomes)


def simulate_comparison(ceasefire: CeasefireHistory, engine: Engine = run) -> CeasefireHistory:
    """Return the same cease-fire with monitoring only, or under the plan if this one has no agreed response."""
    scenario = ceasefire.scenario
    other = (
        without_response(scenario)
        if scenario.framework.tiers
        else replace(scenario, framework=resolve().framework)
    )
    return simulate_history(other, ceasefire.seed, ceasefire.replication, engine)
