"""The cases behind a briefing: as agreed, over reliabilities, one change at a time, and sets of measures."""

from __future__ import annotations

import math
import re
import tomllib
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import numpy as np

from analysis.estimates import NOTHING, Blocks, Estimate, Floats, Paired, t_estimate
from environment import frameworks
from environment.errors import BadInput
from environment.frameworks import Framework
from experiments.scenario import partner_tiers
from experiments.study import FRAMEWORK_SETTINGS, Study, name_of, parse_study
from experiments.study_files import with_files

CASE = "case"
"""The parameter that names a case."""
AGREED = "as agreed"
PLAN = "multi-tier"
RELIABILITIES = (0.05, 0.15, 0.3, 0.45, 0.6, 0.8, 1.0)
FURTHER = ("hardly", "strongly")
"""Types of violator beside the scenario's own, whose incentive to attack is calibrated."""
HORIZON = "scenario.days"
ONLY_RESPONDERS = ("measures", "us", "war", "beliefs.credibility")
"""Settings that cannot reach a cease-fire in which nobody responds, so that cases share their observe-only."""
VARIATIONS = tomllib.loads(Path(__file__).with_suffix(".toml").read_text("utf-8"))
"""The cases of cases.toml, by table."""

type Cases = dict[str, dict[str, Any]]
"""Settings by dotted key, by name of the case."""


@dataclass(frozen=True)
class Change:
    """One assumption or clause replaced by another that the evidence or the reports allow.

    Parameters
    ----------
    words
        What happens, as it follows "if".
    settings
        By dotted key.
    frameworks
        ``with tiers``, ``without tiers`` or ``all``; only tiers that call partners count.
    """

    words: str
    settings: Mapping[str, Any]
    frameworks: str


CHANGES = {name: Change(**change) for name, change in VARIATIONS["changes"].items()}


def reliable(value: float) -> str:
    """Name of the case in which everybody keeps commitments with this probability."""
    return f"reliability {value:g}"


RELIABLE = {reliable(value): value for value in RELIABILITIES}
"""These cases, each with its probability."""


def changes_of(framework: Framework) -> Mapping[str, Change]:
    """The changes that a briefing on a framework tries."""
    kinds = ("all", "with tiers" if partner_tiers(framework) else "without tiers")
    return {name: change for name, change in CHANGES.items() if change.frameworks in kinds}


def measures_of(framework: Framework) -> list[str]:
    """The measures that a framework names against Russia, each once."""
    return list(dict.fromkeys(name for tier in framework.tiers for name in tier.measures.Russia.value))


def brief_study(
    framework: str, settings: Mapping[str, Any], runs: int, seed: int, fixed_parameters: bool = False
) -> Study:
    """Return the study behind a briefing. Its first case has the runs and the baselines of ``ceasefire compare``.

    Parameters
    ----------
    framework
        A built-in name or a TOML file.
    settings
        By dotted key; they apply in every case that does not change them.

    Raises
    ------
    BadInput
        For a framework or a setting that cannot be used.
    """
    if HORIZON in settings:
        allowed = "no other horizon than a year, which the sentences are about"
        raise BadInput(HORIZON, settings[HORIZON], allowed)
    law = frameworks.load(framework)
    cases: Cases = {AGREED: {}}
    if partner_tiers(law):
        cases |= {case: {"reliability": value} for case, value in RELIABLE.items()}
    cases |= {name: dict(change.settings) for name, change in changes_of(law).items()}
    return study_of("", law.title, framework, cases, settings, runs, seed, FURTHER, fixed_parameters)


def study_of(
    part: str,
    title: str,
    framework: str,
    cases: Cases,
    settings: Mapping[str, Any],
    runs: int,
    seed: int,
    violators: Sequence[str] = FURTHER,
    fixed_parameters: bool = False,
) -> Study:
    """A study of named cases of a framework, ``brief-FRAMEWORK`` or ``brief-FRAMEWORK-PART``.

    A setting that some case changes is made in the other cases, since a study may set a key in one place only.
    """
    name = framework if framework in frameworks.shipped() else name_of(Path(framework))
    changed = {key for case in cases.values() for key in case}
    moved = {key: value for key, value in settings.items() if _overlaps(key, changed)}
    named = {
        name: {key: value for key, value in moved.items() if not _overlaps(key, case)} | case
        for name, case in cases.items()
    }
    raw = {
        "name": "-".join(filter(None, ("brief", name[:50].rstrip("-"), part))),
        "title": title,
        "question": "What does the agreement achieve, what does it risk, and what does that rest on?",
        "framework": framework,
        "runs": runs,
        "seed": seed,
        "fixed_parameters": fixed_parameters,
        # As in `compare`, a framework without tiers is compared with the plan's monitoring.
        "comparison": "same-monitoring" if frameworks.load(framework).tiers else "shared",
        "violators": list(violators),
        "framework_settings": [*FRAMEWORK_SETTINGS, *ONLY_RESPONDERS],
        "settings": {key: value for key, value in settings.items() if key not in moved},
        "named": {CASE: named},
    }
    return with_files(parse_study(raw, "command line"), Path())


def _overlaps(key: str, others: Iterable[str]) -> bool:
    """Whether a key is one of the others, a part of one, or a group that one belongs to."""
    return any(f"{key}.".startswith(f"{other}.") or f"{other}.".startswith(f"{key}.") for other in others)


# -- Each measure's share: Shapley values over sampled orders of adding them -------------------------
#
# A coalition of measures is a case of a study, in which the other measures have no effect. The Shapley value of a
# measure is the mean change when it is added to those before it, over all orders. Orders are drawn in pairs, each
# with its reverse, which lowers the error, and every coalition meets the same random events. Intervals contain the
# error of the orders drawn and that of the runs.

PAIRS = 6
"""Pairs of orders that are drawn."""
SEED = 1
COALITION = re.compile("measures ([01]+)")
"""Name of a coalition: 1 for each measure that works."""


def orders(measures: int) -> list[list[int]]:
    """Orders of adding measures, each followed by its reverse."""
    random = np.random.default_rng(SEED)
    drawn = [random.permutation(measures).tolist() for _ in range(PAIRS)]
    return [order for one in drawn for order in (one, one[::-1])]


def coalition(members: Sequence[int], measures: int) -> str:
    """Name of the case in which some measures work; `AGREED` for all."""
    if len(members) == measures:
        return AGREED
    return "measures " + "".join("1" if place in members else "0" for place in range(measures))


def coalitions(names: Sequence[str], fields: Sequence[str]) -> Cases:
    """The cases that the orders pass through, each with its settings.

    Parameters
    ----------
    names
        The framework's measures.
    fields
        What is set to 0 in a measure that does not work.
    """
    cases: Cases = {AGREED: {}}
    for order in orders(len(names)):
        for size in range(len(names)):
            members = order[:size]
            off = [name for place, name in enumerate(names) if place not in members]
            cases[coalition(members, len(names))] = {
                f"measures.{name}.{field}": 0.0 for name in off for field in fields
            }
    return cases


def shapley(
    outcomes: Mapping[str, Floats], measures: int, relative: bool, blocks: Blocks = None
) -> Iterator[Estimate]:
    """Yield the Shapley value of every measure, in order.

    Parameters
    ----------
    outcomes
        By case: (n,) of the same replications.
    relative
        Whether values are falls relative to the mean without any measure, or plain rises.
    blocks
        (n,): the block of each replication, by which errors are clustered; None at fixed parameters.
    """
    none = Paired.mean(outcomes[coalition((), measures)]).by_block(blocks)
    steps: dict[int, list[Floats]] = {place: [] for place in range(measures)}
    for order in orders(measures):
        for size, place in enumerate(order):
            after, before = (outcomes[coalition(order[:k], measures)] for k in (size + 1, size))
            steps[place].append(after - before)
    for place in range(measures):
        added = np.array(steps[place])
        share = Paired.mean(added.mean(axis=0)).by_block(blocks)
        pairs = added.mean(axis=1).reshape(PAIRS, 2).mean(axis=1)
        if not relative:
            yield _with_interval(share, pairs)
        else:
            yield _with_interval(-1 * share / none, pairs / none.value) if none.value > 0 else NOTHING


def _with_interval(share: Paired, pairs: Floats) -> Estimate:
    """Both errors added up, with the degrees of freedom of Welch and Satterthwaite."""
    value = float(share.value)
    if share.too_few_blocks:
        return Estimate(value, math.nan, math.nan, math.nan)
    parts = [(float(np.var(each, ddof=1)) / len(each), len(each) - 1) for each in (share.influence, pairs)]
    variance = sum(part for part, _ in parts)
    if not variance > 0:
        return Estimate(value, value, value, 0.0)
    freedom = variance**2 / sum(part**2 / number for part, number in parts)
    return t_estimate(value, math.sqrt(variance), freedom)
