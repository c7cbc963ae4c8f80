"""Put any framework on the table as the guarantee of the talks.

Packages name only the built-in options of the issue ``guarantee``, so another framework takes the place of the option
that it resembles, and has that option's direct stakes. Only its clauses decide this, and never its name.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from functools import cache
from typing import Any, NamedTuple

from environment.errors import BadInput
from environment.frameworks import framework as frameworks
from environment.frameworks.framework import Framework
from environment.frameworks.names import OBSERVE_ONLY, PLAN
from environment.parameters import Value
from environment.support.formatting import listed
from environment.talks.packages import ALL, Option, issue_of, issues_in, number_of
from experiments.settings.scenario import KEPT_IN_COMPARISON, Scenario, load_framework, partner_tiers, shipped
from experiments.settings.table import CLAUSE
from experiments.versioning.earlier_versions import version_number

RESPONDING = tuple(
    option.name for option in issue_of("guarantee").options if frameworks.load(option.framework).tiers
)
"""Names of the guarantee options that bind at least one state to respond."""
WITHOUT_US = "multi-tier-europe"
TROOP_MEASURES = frozenset(issue_of("deployment").options[0].without)
"""The measures that need Western troops in Ukraine."""
MODIFIED = "(modified)"


@dataclass(frozen=True)
class Guarantee:
    """The framework that is settled before the talks.

    Parameters
    ----------
    framework
        Its clauses, with all the user's changes.
    option
        The option of the issue ``guarantee`` whose place it takes.
    title
        What sentences call it; empty if the option's own label does.
    is_own
        Whether its clauses differ from those of the option.
    model_version
        The earlier version of the model whose options it uses; None for the current one.
    """

    framework: Framework
    option: str
    title: str
    is_own: bool
    model_version: int | None = None

    @classmethod
    def of(cls, ceasefire: Scenario, source: object) -> Guarantee:
        """Return the guarantee of a cease-fire that was resolved from some name, file or mapping."""
        framework, version = ceasefire.framework, ceasefire.model_version
        option = _closest_option(framework, source, version)
        is_own = clauses_of(framework) != clauses_of(built_in(option, version))
        title = frameworks.short_title(framework)
        if is_own and _has_users_clauses(ceasefire):
            return cls(framework, option, f"“{title} {MODIFIED}”", is_own, version)
        is_named_by_option = source == option or framework.name == built_in(option, version).name
        return cls(framework, option, "" if is_named_by_option else f"“{title}”", is_own, version)

    @property
    def has_partners(self) -> bool:
        """Whether any partner is bound to act."""
        return self.option != OBSERVE_ONLY

    def monitoring_clauses(self) -> dict[str, Any]:
        """Return the clauses that differ from the plan's and also apply to monitoring only, by dotted key."""
        usual = clauses_of(built_in(PLAN))
        return {
            key: value
            for key, value in clauses_of(self.framework).items()
            if key.partition(".")[0] in KEPT_IN_COMPARISON and value != usual.get(key)
        }


class Narrowing(NamedTuple):
    """The `options` that a guarantee leaves of an issue. The `cause` follows its name in a sentence."""

    options: list[str]
    cause: str
    consequence: str


@cache
def built_in(name: str, model_version: int | None = None) -> Framework:
    """Return the built-in framework for which a name stands in a model version."""
    return load_framework(name, model_version)


def clauses_of(framework: Framework) -> dict[str, Any]:
    """Return the values of a framework by dotted key."""
    return {key: leaf.value for key, leaf in frameworks.leaves(framework).items()}


def without_clauses(settings: Mapping[str, Any]) -> dict[str, Any]:
    """Return the settings that do not change the framework."""
    return {key: value for key, value in settings.items() if not key.startswith(CLAUSE)}


def has_troops(framework: Framework) -> bool:
    """Return whether a framework stations Western troops in Ukraine."""
    measures = {measure for tier in framework.tiers for measure in tier.measures.Russia.value}
    return bool(framework.deployment.on_line.value or measures & TROOP_MEASURES)


def tiers_of_troops(framework: Framework) -> list[int]:
    """Return the numbers, from 1, of the tiers of which nothing is left without Western troops."""
    tiers = enumerate(framework.tiers, 1)
    return [number for number, tier in tiers if set() < {*tier.measures.Russia.value} <= TROOP_MEASURES]


def narrowed_issues(guarantee: Guarantee, values: Mapping[str, Value]) -> dict[str, str]:
    """Return the settings ``table.ISSUE`` that take those options off the table that would undo a guarantee's clause.

    Raises
    ------
    BadInput
        If the talks' `values` name such an option.
    """
    narrowed = {}
    for issue, (options, cause, _) in fitting_options(guarantee).items():
        key = f"table.{issue}"
        asked = options if values[key] == ALL else str(values[key]).split("|")
        if not {*asked} <= {*options}:
            allowed = f"{listed(options, 'or')}, because {guarantee.title or 'the guarantee'} {cause}"
            raise BadInput(key, values[key], allowed, where="--set")
        narrowed[key] = "|".join(asked)
    return narrowed


def fitting_options(guarantee: Guarantee) -> dict[str, Narrowing]:
    """Return the options that a guarantee leaves of each issue that it narrows."""
    if not guarantee.is_own:
        return {}
    framework, fitting = guarantee.framework, {}
    if guarantee.has_partners:
        if framework.deployment.on_line.value:
            fitting["deployment"] = Narrowing(
                ["none", "forward"], "has its troops on the line", "no deal has them behind it"
            )
        elif not has_troops(framework):
            fitting["deployment"] = Narrowing(["none"], "has no troops", "no deal has any")
        if framework.binds_ukraine:
            fitting["binding"] = Narrowing(["two-sided"], "binds Ukraine", "every deal binds both sides")
    own = {CLAUSE + key: value for key, value in clauses_of(framework).items()}
    usual = [clauses_of(built_in(each)) for each in (PLAN, guarantee.option)]

    def undoes(key: str, value: Value) -> bool:
        return own[key] not in (value, *(clauses[key.removeprefix(CLAUSE)] for clauses in usual))

    options = _options_in(guarantee.model_version, "monitoring")
    kept = [option.name for option in options if not any(undoes(*clause) for clause in option.set.items())]
    if len(kept) < len(options):
        fitting["monitoring"] = Narrowing(kept, "has its own clauses on monitoring", "no deal replaces them")
    return fitting


def _options_in(model_version: int | None, issue: str) -> tuple[Option, ...]:
    return issues_in(version_number(model_version))[number_of(issue)].options


def _closest_option(framework: Framework, source: object, model_version: int | None) -> str:
    """Return the option that promises the same measures, or else the plan with or without the United States."""
    if not (partner_tiers(framework) or framework.deployment.on_line.value):
        return OBSERVE_ONLY
    options = _options_in(model_version, "guarantee")
    named_only = [option.name for option in options if option.only_if_named]
    for option in (each.name for each in options if each.name in RESPONDING):
        is_candidate = option == source if source in named_only else option not in named_only
        if is_candidate and _promise(built_in(option, model_version)) == _promise(framework):
            return option
    return PLAN if _asks_us(framework) else WITHOUT_US


def _promise(framework: Framework) -> tuple[object, ...]:
    """Return what the parties' direct stakes in a guarantee depend on."""
    tiers = [({*tier.measures.Russia.value}, tier.preparation.value) for tier in framework.tiers]
    return _asks_us(framework), tiers


def _asks_us(framework: Framework) -> bool:
    is_called = any({"usa", "USA"} & {*tier.called.value} for tier in framework.tiers)
    return bool(framework.us.participates.value and is_called)


def _has_users_clauses(ceasefire: Scenario) -> bool:
    from_file = () if ceasefire.name in shipped() else ceasefire.file_settings
    return any(key.startswith(CLAUSE) for key in (*ceasefire.settings, *from_file))
