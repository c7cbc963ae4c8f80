"""The clauses and tiers of a response framework, with the type and allowed range of each value.

The clauses default to the values of the multi-tier plan, so a user's framework file can be short.
"""

from typing import Annotated, Any, Literal, get_args

from environment.frameworks.sourced import YES_NO, Leaf, Line, Sourced, Table
from environment.frameworks.triggers import MAJOR_ATTACK, MILDEST, TRIGGER_TYPES, TriggerType

GROUPS: tuple[str, ...] = ("coalition", "europe", "usa", "ukraine")
PARTIES: tuple[str, ...] = ("Russia", "Ukraine")
TIER_KEYS: tuple[str, ...] = ("tier_1", "tier_2", "tier_3", "tier_4")
YEAR_HOURS = 8760.0

By = Literal["commission", "parties", "us"]
Counts = Literal["any", "repeated"]
Starts = Literal["breach", "verification"]
Scope = Literal["sector", "line"]
Entry = Literal["cease-fire", "signature", "peace-deal", "quiet-days"]
Action = Literal["as-of-right", "if-needed"]
Decision = Literal["automatic", "each", "quorum", "unanimity", "lead"]
Preparation = Literal["pre-agreed", "ad-hoc"]


def _choice(options: Any) -> Leaf:
    return Leaf("choice", str, choices=get_args(options))


COVERAGE = Leaf("ratio", high=1.5)
HOURS = Leaf("h", high=YEAR_HOURS)
SHARE = Leaf("share of called weight")
MEASURE_NAMES = Leaf("measures", tuple, says="measures")
THRESHOLD = Leaf("probability", low=0.25, high=0.999)
MATERIALITY = Leaf("severity")
REPEATED_COUNT = Leaf("incidents", int, low=2, high=8)
REPEATED_DAYS = Leaf("d", low=1.0, high=365.0)
QUIET_HOURS = Leaf("h", low=1.0, high=YEAR_HOURS)
ENTRY_DAYS = Leaf("d", high=18_250.0)
HALF_LIFE = Leaf("d", high=3_650.0)
TRIGGER = Leaf("choice", str, choices=tuple(TRIGGER_TYPES))
LEVEL = Leaf("level", int, low=MILDEST, high=MAJOR_ATTACK)
CALLED = Leaf("states", tuple, says=f"{', '.join(GROUPS)} or three-letter codes of states, such as DEU")


class Monitoring(Table):
    """The framework's monitoring coverage, as a multiple of the scenario's reference coverage."""

    coverage_multiplier: Annotated[Sourced[float], COVERAGE] = COVERAGE.default(1.0)


class Attribution(Table):
    """The body that attributes violations, and the posterior probability that it needs to confirm a breach."""

    by: Annotated[Sourced[By], _choice(By)] = _choice(By).default("commission")
    posterior_threshold: Annotated[Sourced[float], THRESHOLD] = THRESHOLD.default(0.7)


class Breach(Table):
    """The definition of a breach: the minimum severity over 24 hours, and whether incidents must be repeated."""

    materiality: Annotated[Sourced[float], MATERIALITY] = MATERIALITY.default(0.10)
    counts: Annotated[Sourced[Counts], _choice(Counts)] = _choice(Counts).default("any")
    repeated_count: Annotated[Sourced[int], REPEATED_COUNT] = REPEATED_COUNT.default(3)
    repeated_days: Annotated[Sourced[float], REPEATED_DAYS] = REPEATED_DAYS.default(7.0)


class Clock(Table):
    """Whether the tiers' opening times and deadlines count from the breach or from its verification."""

    starts: Annotated[Sourced[Starts], _choice(Starts)] = _choice(Starts).default("breach")


class Case(Table):
    """The area that a case covers, the quiet period that closes it, and whether its breaches still count afterwards."""

    scope: Annotated[Sourced[Scope], _choice(Scope)] = _choice(Scope).default("sector")
    quiet_hours: Annotated[Sourced[float], QUIET_HOURS] = QUIET_HOURS.default(48.0)
    record_survives: Annotated[Sourced[bool], YES_NO] = YES_NO.default(True)


class EntryIntoForce(Table):
    """The condition on which the framework takes effect, with its delay or required quiet period in days."""

    condition: Annotated[Sourced[Entry], _choice(Entry)] = _choice(Entry).default("cease-fire")
    days: Annotated[Sourced[float], ENTRY_DAYS] = ENTRY_DAYS.default(0.0)


class Deployment(Table):
    """How fast the partners' forces deploy (a half-life of 0 is immediate), and whether they stand on the line."""

    half_life_days: Annotated[Sourced[float], HALF_LIFE] = HALF_LIFE.default(90.0)
    on_line: Annotated[Sourced[bool], YES_NO] = YES_NO.default(False)


class UkraineClause(Table):
    """Whether Ukraine may act to halt a violation as of right or only where it is needed."""

    action: Annotated[Sourced[Action], _choice(Action)] = _choice(Action).default("as-of-right")


class UsClause(Table):
    """Whether the United States backs the response with intelligence and logistics."""

    participates: Annotated[Sourced[bool], YES_NO] = YES_NO.default(True)


class PartyMeasures(Table):
    """The measures of one tier against each bound party (none against a party that is not bound)."""

    Russia: Annotated[Sourced[tuple[str, ...]], MEASURE_NAMES] = MEASURE_NAMES.default([])
    Ukraine: Annotated[Sourced[tuple[str, ...]], MEASURE_NAMES] = MEASURE_NAMES.default([])


class Tier(Table):
    """One tier of the agreed response: its trigger, timing, participating states, decision rule and measures."""

    name: Line
    trigger: Annotated[Sourced[str], TRIGGER]
    lowest_level: Annotated[Sourced[int] | None, LEVEL] = None
    opens_hours: Annotated[Sourced[float], HOURS]
    deadline_hours: Annotated[Sourced[float], Leaf("h", high=YEAR_HOURS, above=True)]
    expected_hours: Annotated[Sourced[float], HOURS]
    called: Annotated[Sourced[tuple[str, ...]], CALLED]
    decision: Annotated[Sourced[Decision], _choice(Decision)]
    quorum: Annotated[Sourced[float] | None, SHARE] = None
    lead: Annotated[Sourced[str] | None, Leaf("state", str, says="the three-letter code of a state")] = None
    preparation: Annotated[Sourced[Preparation], _choice(Preparation)]
    required_strength: Annotated[Sourced[float], Leaf("share of called weight", above=True)]
    measures: PartyMeasures

    @property
    def trigger_type(self) -> TriggerType:
        """The declaration of the tier's trigger."""
        return TRIGGER_TYPES[self.trigger.value]

    @property
    def responds_from(self) -> int:
        """The lowest level of violation that opens the tier, by its trigger and its own ``lowest_level``."""
        return max(self.trigger_type.lowest_level, self.lowest_level.value if self.lowest_level else MILDEST)

    @property
    def is_selective(self) -> bool:
        """Whether ``lowest_level`` excludes violations that the trigger alone would include."""
        return self.responds_from > self.trigger_type.lowest_level
