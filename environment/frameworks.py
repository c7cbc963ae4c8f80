"""Response frameworks as data: what ships, and how one is loaded, patched, checked and written back.

A framework is a TOML file in which every value is a table with value, unit, status and source. This
module is the door. Behind it: `sourced` (one value), `framework_parts` and `framework_schema` (what a
framework has), `framework_checks` (what must hold across values), `measures` (what tiers can name),
`toml_files`, `framework_patches` and `framework_faults` (from a file to tables, or to one message).
"""

import functools
import itertools
import json
import os
import re
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from pathlib import Path
from types import MappingProxyType
from typing import Annotated, Any, Literal, Self, get_args

from pydantic import BaseModel, Field, StringConstraints, ValidationError, ValidationInfo, model_validator
from pydantic_core import PydanticCustomError

from environment.errors import BadInput
from environment.parameters import DATA, Measure, load_measures
from environment.plain_values import plain
from environment.platforms import move
from environment.sourced import (
    NOTHING,
    YES_NO,
    Leaf,
    Line,
    Ranged,
    Sourced,
    Table,
    bad_input,
    closest,
    leaf_of,
    refusal,
    table_of,
    with_others,
)
from environment.spellings import as_name
from environment.tables import state_called, states
from environment.toml_files import is_toml, parse_toml, read_text, user_path

# -- The parts of a framework: its general clauses and its tiers, each value with the leaf that bounds it.
#
# The defaults of the general clauses are those of the agreed plan, so that a file of one's own can be short.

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
Trigger = Literal["breach", "persist", "expanded"]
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
CALLED = Leaf("states", tuple, says=f"{', '.join(GROUPS)} or three-letter codes of states, such as DEU")


class Monitoring(Table):
    """How densely the line is watched, as a multiple of the scenario's reference coverage."""

    coverage_multiplier: Annotated[Sourced[float], COVERAGE] = COVERAGE.default(1.0)


class Attribution(Table):
    """Who says who did it, and from which posterior probability on a finding may be acted upon."""

    by: Annotated[Sourced[By], _choice(By)] = _choice(By).default("commission")
    posterior_threshold: Annotated[Sourced[float], THRESHOLD] = THRESHOLD.default(0.7)


class Breach(Table):
    """What makes an event a breach: assessed severity over 24 h in a sector, any or only repeated ones."""

    materiality: Annotated[Sourced[float], MATERIALITY] = MATERIALITY.default(0.10)
    counts: Annotated[Sourced[Counts], _choice(Counts)] = _choice(Counts).default("any")
    repeated_count: Annotated[Sourced[int], REPEATED_COUNT] = REPEATED_COUNT.default(3)
    repeated_days: Annotated[Sourced[float], REPEATED_DAYS] = REPEATED_DAYS.default(7.0)


class Clock(Table):
    """From when the hours of the tiers are counted."""

    starts: Annotated[Sourced[Starts], _choice(Starts)] = _choice(Starts).default("breach")


class Case(Table):
    """What one case covers, which quiet hours close it, and whether its record outlives it."""

    scope: Annotated[Sourced[Scope], _choice(Scope)] = _choice(Scope).default("sector")
    quiet_hours: Annotated[Sourced[float], QUIET_HOURS] = QUIET_HOURS.default(48.0)
    record_survives: Annotated[Sourced[bool], YES_NO] = YES_NO.default(True)


class EntryIntoForce(Table):
    """When the framework starts to apply; days after the cease-fire, or the number of quiet days."""

    condition: Annotated[Sourced[Entry], _choice(Entry)] = _choice(Entry).default("cease-fire")
    days: Annotated[Sourced[float], ENTRY_DAYS] = ENTRY_DAYS.default(0.0)


class Deployment(Table):
    """How fast forces build up after the cease-fire (0 days: in place), and where they stand."""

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
    """One rung of the agreed response; its hours count from the start of the clock."""

    name: Line
    trigger: Annotated[Sourced[Trigger], _choice(Trigger)]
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


# -- Checks of a framework that need more than one value, each with the words of its refusal ---

GROUP_OF_STATE = {"USA": "usa", "UKR": "ukraine"}  # every other state is called as part of the coalition


def cross_checks(
    bound: tuple[str, ...],
    entry: EntryIntoForce,
    rungs: Mapping[str, Tier | None],
    known: Collection[str] | None,
) -> Iterator[PydanticCustomError]:
    """Every fault that shows only across values.

    Parameters
    ----------
    bound
        The parties that the framework binds.
    entry
        Its entry into force.
    rungs
        What stands under each of the keys tier_1 to tier_4, in order.
    known
        Three-letter codes that may be called; None: any of the right shape.
    """
    numbered = list(rungs.items())
    last = max((i for i, (_, tier) in enumerate(numbered) if tier), default=0)
    for key, tier in numbered[:last]:
        if tier is None:
            yield refusal(key, NOTHING, "a table: tiers are numbered from tier_1 without a gap")
    tiers = [(key, tier) for key, tier in numbered if tier]
    yield from _check_entry(entry)
    if tiers and "Russia" not in bound:
        yield refusal("binds", list(bound), "a list with Russia in it, since there are tiers")
    if bound and not tiers:
        yield refusal("binds", list(bound), "an empty list, since there are no tiers")
    for key, tier in tiers:
        yield from _check_hours(key, tier)
        yield from _check_called(key, tier, known)
        yield from _check_decision(key, tier, known)
        yield from _check_measures(key, tier, bound)
    for (before, first), (after, second) in itertools.pairwise(tiers):
        yield from _check_order(before, first, after, second)


def _check_entry(entry: EntryIntoForce) -> Iterator[PydanticCustomError]:
    condition, days = entry.condition.value, entry.days.value
    if condition == "cease-fire" and days != 0:
        yield refusal("entry.days", days, "0 (d), since entry.condition is cease-fire")
    if condition == "quiet-days" and days == 0:
        allowed = f"a number above 0 and up to {ENTRY_DAYS.high:g} (d), since entry.condition is quiet-days"
        yield refusal("entry.days", days, allowed)


def _check_hours(key: str, tier: Tier) -> Iterator[PydanticCustomError]:
    opens, due = tier.opens_hours.value, tier.deadline_hours.value
    expected = tier.expected_hours.value
    if due < opens:
        allowed = f"at least {opens:g} (h), the hour at which {key} opens"
        yield refusal(f"{key}.deadline_hours", due, allowed)
    elif not opens <= expected <= due:
        allowed = f"from {opens:g} to {due:g} (h), between opening and deadline of {key}"
        yield refusal(f"{key}.expected_hours", expected, allowed)


def _check_order(before: str, first: Tier, after: str, second: Tier) -> Iterator[PydanticCustomError]:
    for field in ("opens_hours", "deadline_hours", "expected_hours"):
        earlier, later = getattr(first, field).value, getattr(second, field).value
        if later < earlier:
            allowed = f"at least {earlier:g} (h), the {field} of {before}: hours must not run backwards"
            yield refusal(f"{after}.{field}", later, allowed)


def _check_called(key: str, tier: Tier, known: Collection[str] | None) -> Iterator[PydanticCustomError]:
    field, called = f"{key}.called", tier.called.value
    if not called:
        yield refusal(field, [], "at least one state or group")
    if "RUS" in called:
        yield refusal(field, "RUS", "any state but Russia, against which tiers are agreed")
    for name in called:
        if name not in GROUPS and not _is_state(name, known):
            yield refusal(field, name, CALLED.words(), _meant(name, [*GROUPS, *(known or ())]))
    for name in called:
        group = GROUP_OF_STATE.get(name, "coalition")
        if name not in GROUPS and group in called:
            yield refusal(field, name, f"each state once; {name} is named twice, for {group} includes it")
    if "coalition" in called and "europe" in called:
        allowed = "each state once; the European states are named twice, for coalition includes europe"
        yield refusal(field, "europe", allowed)


def _meant(name: str, names: Collection[str]) -> str | None:
    """The group or code that somebody most likely means, who may have written the name of a state."""
    exact = {item.casefold(): item for item in names}.get(name.casefold())
    return exact or state_called(name) or closest(name, names)


def _is_state(name: str, known: Collection[str] | None) -> bool:
    shaped = re.fullmatch("[A-Z]{3}", name) is not None and name != "RUS"
    return shaped and (known is None or name in known)


def _check_decision(key: str, tier: Tier, known: Collection[str] | None) -> Iterator[PydanticCustomError]:
    decision, called = tier.decision.value, tier.called.value
    for field, leaf in (("quorum", tier.quorum), ("lead", tier.lead)):
        if decision == field and leaf is None:
            yield refusal(f"{key}.{field}", NOTHING, f"a value, since {key}.decision is {field}")
        if decision != field and leaf is not None:
            yield refusal(f"{key}.{field}", leaf.value, f"nothing, since {key}.decision is {decision}")
    if tier.lead is not None:
        lead = tier.lead.value
        groups = {GROUP_OF_STATE[lead]} if lead in GROUP_OF_STATE else {"coalition", "europe"}
        if not _is_state(lead, known) or not ({lead} | groups) & set(called):
            allowed = f"the three-letter code of a state among those called: {', '.join(called)}"
            others = [state for state in known or GROUP_OF_STATE if state != lead]
            yield refusal(f"{key}.lead", lead, allowed, _meant(lead, others))


def _check_measures(key: str, tier: Tier, bound: tuple[str, ...]) -> Iterator[PydanticCustomError]:
    names = tuple(load_measures())
    for party in PARTIES:
        field, measures = f"{key}.measures.{party}", getattr(tier.measures, party).value
        for name in measures:
            if name not in names:
                yield refusal(field, name, f"one of {', '.join(names)}", closest(name, names))
        if party in bound and not measures:
            yield refusal(field, NOTHING, f"at least one measure, since the framework binds {party}")
        if party not in bound and measures:
            yield refusal(field, list(measures), f"no measure, since the framework does not bind {party}")


# -- The schema of response frameworks: the whole, its check, and every value that it can have by dotted key.

BOUND = Leaf("parties", tuple, choices=PARTIES)
Kebab = Annotated[str, StringConstraints(max_length=60, pattern=r"^[a-z0-9]+(-[a-z0-9]+)*$")]


class Framework(Table):
    """An agreed response to violations: who is bound to act, when, and with which measures.

    A framework is immutable and always valid. Build one from plain values, or `load` one and `replace` some of its
    values. It is accepted wherever the name of a framework is.

    Parameters
    ----------
    name : str
        Lower-case letters, digits and hyphens.
    title, summary : str, optional
        One line each. Both default to the name.
    tiers : sequence of dict, optional
        Up to four tiers, in order. Each has ``trigger``, ``opens_hours``, ``expected_hours``, ``deadline_hours``,
        ``called``, ``decision``, ``preparation``, ``required_strength`` and ``measures`` (a list for Russia, or lists
        by party). It may have a ``name``, and needs a ``quorum`` or ``lead`` if that is its decision rule.
    **clauses
        Other keys of a framework file, such as ``deployment={"half_life_days": 30}``. Clauses that are omitted
        have the values of the plan.

    Raises
    ------
    BadInput
        If a value is missing or not allowed. The message names its key.

    Examples
    --------
    >>> import ceasefire
    >>> tier = {
    ...     "trigger": "breach", "opens_hours": 0, "expected_hours": 24, "deadline_hours": 48,
    ...     "called": ["GBR", "FRA"], "decision": "each", "preparation": "pre-agreed",
    ...     "required_strength": 0.5, "measures": ["military_support"],
    ... }
    >>> pact = ceasefire.Framework("two-powers", tiers=[tier])
    >>> pact.replace(tier_1={"deadline_hours": 36})
    Framework 'two-powers': Two powers
      tier_1 (Tier 1): trigger breach; hours 0 to 36; calls GBR, FRA; decision each
    >>> ceasefire.run(pact, days=5).scenario.framework.name
    'two-powers'
    """

    name: Kebab
    title: Line
    summary: Line
    binds: Annotated[Sourced[tuple[str, ...]], BOUND] = BOUND.default(["Russia"])
    monitoring: Monitoring = Field(default_factory=Monitoring)
    attribution: Attribution = Field(default_factory=Attribution)
    breach: Breach = Field(default_factory=Breach)
    clock: Clock = Field(default_factory=Clock)
    case: Case = Field(default_factory=Case)
    entry: EntryIntoForce = Field(default_factory=EntryIntoForce)
    deployment: Deployment = Field(default_factory=Deployment)
    ukraine: UkraineClause = Field(default_factory=UkraineClause)
    us: UsClause = Field(default_factory=UsClause)
    tier_1: Tier | None = None
    tier_2: Tier | None = None
    tier_3: Tier | None = None
    tier_4: Tier | None = None

    def __init__(self, /, name: str, **values: Any) -> None:
        if isinstance(name, str) and name in shipped() and "title" not in values:
            raise BadInput(
                "name", name, f"a name of your own; Framework.load({name!r}) gives the built-in one"
            )
        title = str(name).replace("-", " ").capitalize()
        built = _edited({"title": title, "summary": title}, {"name": name, **values})
        self.__setstate__(built.__getstate__())

    # Without this mark pydantic would send its own validation through the constructor above.
    __init__.__pydantic_base_init__ = True  # type: ignore[attr-defined]

    @staticmethod
    def load(source: str | os.PathLike[str]) -> "Framework":
        """Return a built-in framework by its name, or the framework in a TOML file.

        Examples
        --------
        >>> len(Framework.load("multi-tier").tiers)
        3
        """
        if not isinstance(source, str | os.PathLike):
            raise BadInput("source", source, f"one of {', '.join(shipped())}, or the path of a .toml file")
        return load(source, known_states=_state_codes())

    def replace(self, changes: Mapping[str, Any] | None = None, /, **keywords: Any) -> "Framework":
        """Return a new framework with some values changed. All other values keep their sources.

        Parameters
        ----------
        changes : mapping, optional
            Values by dotted key, such as ``{"tier_2.deadline_hours": 48}``.
        **keywords
            Arguments of `Framework`. A dictionary changes only the keys that it has, ``tier_3=None`` removes a tier,
            and ``tiers`` replaces all of them. Without a new ``name``, a changed built-in framework is called
            ``NAME-modified``, so that its results cannot be mistaken for those of the original.

        Raises
        ------
        BadInput
            If a key is unknown or the result is not a valid framework.

        Examples
        --------
        >>> faster = Framework.load("multi-tier").replace(tier_2={"deadline_hours": 48})
        >>> faster.name, faster.to_dict()["tier_2"]["deadline_hours"]
        ('multi-tier-modified', 48.0)
        """
        given = plain({} if changes is None else changes)
        if not isinstance(given, dict):
            raise BadInput("changes", changes, "values by key, such as {'tier_2.deadline_hours': 48}")
        given |= keywords
        if given.get("name") in shipped():
            raise BadInput("name", given["name"], "a name that no built-in framework has")
        if self.name in shipped() and given.keys() - {"name", "title", "summary"}:
            marked = {"title": f"{self.title} (modified)", "summary": f"A modified form of {self.name}."}
            given = {"name": f"{self.name}-modified", **marked} | given
        return _edited(to_mapping(self), given)

    def to_dict(self) -> dict[str, Any]:
        """Return the values as nested dictionaries, without units and sources. `Framework` takes them as keywords."""
        tables = to_mapping(self)
        for key, leaf in leaves(self).items():
            _put(tables, key.split("."), list(leaf.value) if isinstance(leaf.value, tuple) else leaf.value)
        return tables

    def save(self, path: str | os.PathLike[str], *, overwrite: bool = False) -> Path:
        """Write the framework with its sources to a TOML file, and return the path.

        A file cannot have the name of a built-in framework, so a built-in one is saved under the name of the file.

        Raises
        ------
        BadInput
            If the path does not end in ``.toml``, its folder is missing, or it exists and `overwrite` is false.
        """
        if not isinstance(path, str | os.PathLike) or not is_toml(path):
            raise BadInput("path", plain(path), "a file name that ends in .toml")
        target = user_path(path)
        if not target.parent.is_dir() or target.is_dir():
            raise BadInput("path", str(path), "a file in a folder that exists")
        if target.exists() and not overwrite:
            raise BadInput("path", str(path), "a new file, or overwrite=True")
        tables = to_mapping(self)
        if self.name in shipped():
            own = as_name(target.stem)
            tables["name"] = own if own and own not in shipped() else f"{self.name}-copy"
        aside = target.with_name(f".{target.name}.{os.getpid()}.tmp")
        try:
            aside.write_text("\n".join(_toml_lines(tables)) + "\n", encoding="utf-8", newline="\n")
            move(aside, target)
        finally:
            aside.unlink(missing_ok=True)
        return target

    def __repr__(self) -> str:
        lines = [
            f"  {key} ({tier.name}): trigger {tier.trigger.value}; "
            f"hours {tier.opens_hours.value:g} to {tier.deadline_hours.value:g}; "
            f"calls {', '.join(tier.called.value)}; decision {tier.decision.value}"
            for key, tier in zip(TIER_KEYS, self.tiers, strict=False)
        ]
        heading = f"Framework {self.name!r}: {self.title}"
        return "\n".join([heading, *(lines or ["  no agreed response"]), *caveats([self.name])])

    __str__ = __repr__

    def __reduce__(self) -> tuple[Any, ...]:
        return from_mapping, (to_mapping(self),)  # generic pydantic models cannot be pickled by name

    @property
    def tiers(self) -> tuple[Tier, ...]:
        """The tiers in order; empty where nobody is bound to act."""
        return tuple(tier for tier in (self.tier_1, self.tier_2, self.tier_3, self.tier_4) if tier)

    @model_validator(mode="before")
    @classmethod
    def _binds_nobody_without_tiers(cls, raw: Any) -> Any:
        given = isinstance(raw, Mapping) and ("binds" in raw or not {*TIER_KEYS}.isdisjoint(raw))
        return raw if given or not isinstance(raw, Mapping) else {**raw, "binds": []}

    @model_validator(mode="after")
    def _consistent(self, info: ValidationInfo) -> Self:
        known = (info.context or {}).get("known_states")
        rungs = {key: getattr(self, key) for key in TIER_KEYS}
        faults = list(cross_checks(self.binds.value, self.entry, rungs, known))
        if faults:
            raise with_others(faults[0], faults[1:])
        return self


@functools.cache
def schema() -> Mapping[str, Leaf]:
    """Every value that a framework can have: dotted key to what it may be, in the order of the schema."""
    return MappingProxyType(dict(_leaf_fields(Framework)))


def leaves(framework: Framework) -> dict[str, Sourced[Any]]:
    """The values a framework has, by dotted key, in the order of the schema."""
    found: dict[str, Sourced[Any]] = {}
    for key in schema():
        item: Any = framework
        for part in key.split("."):
            item = getattr(item, part, None)
        if item is not None:
            found[key] = item
    return found


def _leaf_fields(model: type[BaseModel], prefix: str = "") -> Iterator[tuple[str, Leaf]]:
    for name, field in model.model_fields.items():
        leaf, table = leaf_of(field), table_of(field)
        if leaf is not None:
            yield prefix + name, leaf
        elif table is not None:
            yield from _leaf_fields(table, f"{prefix}{name}.")


# -- Single values of a framework set by dotted key, before the whole is checked ---------------


def patched(raw: Mapping[str, Any], settings: Mapping[str, Any], where: str) -> dict[str, Any]:
    """A copy of a framework's tables with settings by dotted key; BadInput for a key that it has not."""
    tables = dict(raw)
    for key, value in settings.items():
        leaf = _leaf_to_patch(key, value, raw, where)
        if not isinstance(value, Mapping):
            value = leaf.assumed(leaf.read(value), "set by the user")
        _put(tables, key.split("."), value)
        tier, _, last = key.rpartition(".")
        if last == "decision":  # the old rule's quorum or lead goes with the old rule
            for other in ("quorum", "lead"):
                if other != value.get("value") and f"{tier}.{other}" not in settings:
                    tables[tier].pop(other, None)
    return tables


def _leaf_to_patch(key: str, value: Any, raw: Mapping[str, Any], where: str) -> Leaf:
    tiers = [name for name in TIER_KEYS if name in raw]
    keys = [name for name in schema() if not name.startswith("tier_") or name.split(".")[0] in tiers]
    if key in keys:
        return schema()[key]
    first = str(key).split(".")[0]
    if first in TIER_KEYS and first not in tiers:
        allowed = f"a key of {', '.join(tiers)}" if tiers else "keys outside tiers: this framework has none"
        raise BadInput(str(key), value, allowed, where=where)
    siblings = [name for name in keys if name.startswith(f"{first}.")]
    allowed = ", ".join(siblings or dict.fromkeys(name.split(".")[0] for name in keys))
    raise BadInput(str(key), value, f"a key out of {allowed}", where=where, nearest=closest(key, keys))


def _put(table: dict[str, Any], parts: list[str], value: Any) -> None:
    """Set a nested value in fresh copies of the tables on the way, so that the caller's stay as they are."""
    for part in parts[:-1]:
        inner = table.get(part, {})
        if not isinstance(inner, Mapping):
            return  # validation names this fault better than a patch could
        table[part] = inner = dict(inner)
        table = inner
    table[parts[-1]] = value


# -- Frameworks that are built, changed and saved in Python ------------------------------------


def _state_codes() -> tuple[str, ...]:
    return tuple(state.iso3 for state in states())


def _edited(original: Mapping[str, Any], changes: Mapping[str, Any]) -> Framework:
    """Return the framework that results from applying the arguments of `Framework` to some tables."""
    tables, given = dict(original), plain(changes)
    if "tiers" in given:
        tiers = given.pop("tiers")
        if not isinstance(tiers, Sequence) or isinstance(tiers, str) or len(tiers) > len(TIER_KEYS):
            raise BadInput("tiers", tiers, f"a list of at most {len(TIER_KEYS)} dictionaries")
        tables = {key: table for key, table in tables.items() if key not in TIER_KEYS}
        for key, tier in zip(TIER_KEYS, tiers, strict=False):
            tables[key] = _new_tier(key, tier)
    settings: dict[str, Any] = {}
    for key, value in given.items():
        if key in TIER_KEYS and value is None:
            tables.pop(key, None)
        elif key in TIER_KEYS and (key not in tables or isinstance(value, Tier)):
            tables[key] = _new_tier(key, value)
        else:
            settings |= _dotted(str(key), value)
    if original.keys().isdisjoint(TIER_KEYS) != tables.keys().isdisjoint(TIER_KEYS):
        tables.pop("binds", None)  # its default depends on whether there are tiers
    for key in ("name", "title", "summary", *(f"{tier}.name" for tier in TIER_KEYS if tier in tables)):
        if key in settings:
            _put(tables, key.split("."), settings.pop(key))
    return from_mapping(patched(tables, settings, "Framework"), "Framework", known_states=_state_codes())


def _new_tier(key: str, tier: Any) -> Any:
    """Return a tier with a default name; a bare list of measures applies to Russia."""
    if not isinstance(tier, Mapping):
        return tier.model_dump(mode="json", exclude_none=True) if isinstance(tier, Tier) else tier
    table = {"name": key.replace("_", " ").capitalize(), **tier}
    if isinstance(table.get("measures"), list | tuple):
        table["measures"] = {"Russia": table["measures"]}
    return table


def _dotted(key: str, value: Any) -> dict[str, Any]:
    """Return nested values by dotted key."""
    if isinstance(value, BaseModel):
        value = value.model_dump(mode="json", exclude_none=True)
    if key.endswith(".measures") and isinstance(value, list | tuple):
        return {f"{key}.Russia": value}
    if key in schema() or not isinstance(value, Mapping):
        return {key: value}
    return {k: v for part, inner in value.items() for k, v in _dotted(f"{key}.{part}", inner).items()}


def _toml_lines(tables: Mapping[str, Any], prefix: str = "") -> Iterator[str]:
    """Yield the result of `to_mapping` as TOML, with one line per value. Its values precede its tables."""
    for key, value in tables.items():
        if not isinstance(value, Mapping):
            yield f"{key} = {json.dumps(value, ensure_ascii=False)}"
        elif prefix + key in schema():
            yield f"{key} = {{ {', '.join(_toml_lines(value))} }}"
        else:
            yield f"\n[{prefix}{key}]"
            yield from _toml_lines(value, f"{prefix}{key}.")


# -- Response frameworks as data: what ships, and how one is loaded, patched, checked and written back.

__all__ = [
    "DATA",
    "GROUPS",
    "PARTIES",
    "TIER_KEYS",
    "Framework",
    "Leaf",
    "Measure",
    "Ranged",
    "Sourced",
    "Tier",
    "caveats",
    "from_mapping",
    "from_text",
    "leaves",
    "load",
    "load_measures",
    "schema",
    "shipped",
    "to_mapping",
]


CAVEATS: Mapping[str, str] = MappingProxyType(
    {
        "article-5": (
            "article-5 lacks Ukraine's local action and answers any deep strike with strikes. "
            "For a fair comparison with the plan, use collective-defence."
        )
    }
)


def caveats(names: Iterable[object]) -> list[str]:
    """Return the notes that every output must carry if it shows frameworks with these names.

    The notes depend only on the names, so they also apply to results stored by earlier versions.

    Examples
    --------
    >>> caveats(["multi-tier", "collective-defence"])
    []
    >>> len(caveats(["multi-tier", "article-5"]))
    1
    """
    shown = {str(name) for name in names}
    return [note for name, note in CAVEATS.items() if name in shown]


@functools.cache
def shipped() -> tuple[str, ...]:
    """Names of the frameworks that come with the project: the files in data/frameworks, sorted; looked up once."""
    return tuple(sorted(path.stem for path in (DATA / "frameworks").glob("*.toml")))


def load(
    name_or_path: str | os.PathLike[str],
    settings: Mapping[str, Any] | None = None,
    known_states: Collection[str] | None = None,
) -> Framework:
    """Read one framework by its shipped name or from a .toml file, and check it.

    Parameters
    ----------
    name_or_path
        A name in `shipped()`, or the path of a file that ends in .toml.
    settings
        Patches by dotted key, in the schema's units: ``{"tier_2.deadline_hours": 48}``. Text, as it
        comes from a command line, is read as the type of the value (``"true"``, ``"USA,GBR"``).
    known_states
        Three-letter codes that may be called; without them only the shape of a code is checked.

    Raises
    ------
    BadInput
        Whatever is wrong: the first fault, with the number of further ones.
    """
    names = shipped()
    text = os.fspath(name_or_path)
    if text in names:
        return from_mapping(_shipped_tables(text), f"framework {text}", settings, known_states)
    if not is_toml(text):
        allowed = f"one of {', '.join(names)}, or the path of a .toml file"
        raise BadInput("framework", text, allowed, nearest=closest(text, names))
    path = user_path(text)
    framework = from_text(read_text(path, text), text, settings, known_states)
    if framework.name in names and path.resolve().parent != (DATA / "frameworks").resolve():
        raise BadInput("name", framework.name, "a name that no shipped framework has", where=text)
    return framework


@functools.cache
def _shipped_tables(name: str) -> Mapping[str, Any]:
    """The file of a shipped framework, parsed once; patches change a copy."""
    return parse_toml(read_text(DATA / "frameworks" / f"{name}.toml"), f"framework {name}")


def from_text(
    text: str,
    where: str = "framework",
    settings: Mapping[str, Any] | None = None,
    known_states: Collection[str] | None = None,
) -> Framework:
    """Read one framework from TOML text; parameters and errors as for `load`, `where` heads messages."""
    return from_mapping(parse_toml(text, where), where, settings, known_states)


def from_mapping(
    raw: Mapping[str, Any],
    where: str = "framework",
    settings: Mapping[str, Any] | None = None,
    known_states: Collection[str] | None = None,
) -> Framework:
    """Check one framework given as nested tables; the inverse of `to_mapping`."""
    if settings:
        raw, where = patched(raw, settings, where), f"{where} with settings"
    tiers = sum(key.startswith("tier_") and key.removeprefix("tier_").isdigit() for key in raw)
    if tiers > len(TIER_KEYS):
        allowed = f"at most {len(TIER_KEYS)} tiers, {TIER_KEYS[0]} to {TIER_KEYS[-1]}"
        raise BadInput("tiers", tiers, allowed, where=where)
    try:
        return Framework.model_validate(dict(raw), context={"known_states": known_states})
    except ValidationError as fault:
        raise bad_input(fault, Framework, where) from None


def to_mapping(framework: Framework) -> dict[str, Any]:
    """A framework as nested tables of plain values, fit for a file or a digest."""
    return framework.model_dump(mode="json", exclude_none=True)
