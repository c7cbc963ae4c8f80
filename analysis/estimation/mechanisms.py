"""The model's mechanisms, and how much of an effect disappears when each of them is switched off."""

from __future__ import annotations

import math
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from fnmatch import filter as matching
from functools import cache
from itertools import chain
from pathlib import Path
from statistics import NormalDist
from typing import Any, NamedTuple

import numpy as np

from analysis.estimation.arms import Arm, common_arms
from analysis.estimation.differences import absolute_difference, relative_difference, with_width
from analysis.estimation.estimate_table import CHANGES, SHARES
from analysis.estimation.estimates import CONFIDENCE, NOTHING, Estimate, Floats, Paired
from analysis.estimation.estimators import relative_contrast
from analysis.estimation.runs_needed import deciding_multiple
from analysis.estimation.vocabulary import Measure
from environment.parameters import RULES_OF_14
from environment.support.toml_files import read_toml

DETERRENCE = "deterrence"
"""The key of the mechanism that is always reported."""
NONE = "none"
"""The key of the runs in which nothing is switched off."""
SUBSTANTIAL = 1 / 3
"""The share of an effect that a switch must remove for its mechanism to be named."""
MOST = 2 / 3
"""If several switches remove at least this share of an effect, the most specific mechanism is named."""
STABLE = 0.8
"""The share of simulated repetitions of the experiment that must name the same mechanism."""
DRAWS = 2000
"""The number of those repetitions."""
MORE_RUNS = (2, 4, 8, 16)
"""The multiples of the number of runs that are tried when estimating how many would give a clear result."""
NO_LEADER = -1
"""The index that stands for no leading mechanism."""

type ComparedArms = Sequence[Sequence[Arm]]
"""The two cases of an effect. Each has its own runs, and then those of any baseline that the quantity subtracts."""


class Mechanism(NamedTuple):
    """A rule of the model, with the settings that switch it off. ``mechanisms.toml`` describes the fields."""

    phrase: str
    label: str
    off: Mapping[str, float]
    removes: str
    counts: Sequence[str] = ()
    fails_at: Mapping[str, float | str] = {}
    also_failed_at: Mapping[str, float | str] = {}

    def obstacle(self, quantity: str, cases: Sequence[Mapping[str, Any]]) -> str:
        """Return why it cannot be tested in some cases, given their parameters and clauses; empty if it can."""
        if quantity in self.counts:
            return "that would remove what is counted"
        if all(self._is_off(case) for case in cases):
            return "that is already switched off"
        if setting := self.defeated_by(cases):
            return f"its switch does not work with {setting}"
        return ""

    def _is_off(self, case: Mapping[str, Any]) -> bool:
        return all(case[key] == value for key, value in self.off.items())

    def defeated_by(self, cases: Sequence[Mapping[str, Any]]) -> str:
        """Return a setting of some cases with which the switch does not work, as KEY=VALUE; empty if there is none."""
        for case in cases:
            limits = self.fails_at if case[RULES_OF_14] else {**self.fails_at, **self.also_failed_at}
            for pattern, limit in limits.items():
                for key in matching(case, pattern):
                    if _reaches(case[key], limit):
                        return f"{key}={case[key]}"
        return ""


def _reaches(value: Any, limit: float | str) -> bool:
    """Return whether a value equals a limit given as text, or is at least a numeric one."""
    if isinstance(limit, str):
        return bool(value == limit)
    return bool(value >= limit)


@cache
def mechanisms() -> dict[str, Mechanism]:
    """Return the mechanisms by key: deterrence, and then the others from specific to broad."""
    definitions = read_toml(Path(__file__).with_suffix(".toml"))
    return {key: Mechanism(**fields) for key, fields in definitions.items()}


class MeasuredEffect(NamedTuple):
    """A quantity in two cases, the paired `effect`, and the `share` of the whole effect that a switch removes."""

    before: Estimate
    after: Estimate
    effect: Estimate
    share: Estimate = NOTHING


@dataclass(frozen=True)
class Attribution:
    """An effect with all mechanisms and without each, and the mechanism that it rests on.

    Attributes
    ----------
    changes
        The effect under `NONE`, and under the key of each mechanism that was switched off.
    named
        The key of the mechanism to name, apart from deterrence; empty if there is none.
    needed
        If the evidence is too weak, the multiple of the runs that would probably decide, or infinity. Otherwise 1.
    """

    changes: Mapping[str, MeasuredEffect]
    named: str = ""
    needed: float = 1


def estimate_effect(measure: Measure, cases: ComparedArms, is_relative: bool) -> MeasuredEffect:
    """Estimate the change from the first case to the second, as a share of the first if it `is_relative`."""
    cases = _paired([cases])[0]
    old_case, new_case = cases
    old_arm, *old_baselines = old_case
    new_arm, *new_baselines = new_case
    if is_relative:
        effect = relative_difference(measure.quantity, new_arm, old_arm)
    elif measure.is_relative:
        effect = relative_contrast(measure.selection.key, [new_case], [old_case])
    else:
        # (new - new baseline) - (old - old baseline) = (new + old baseline) - (old + new baseline)
        effect = absolute_difference(measure.quantity, [new_arm, *old_baselines], [old_arm, *new_baselines])
    # The rule of three needs the number of runs to bound a difference of shares without any event.
    runs = len(old_arm) if measure.quantity.share and not is_relative else 0
    return MeasuredEffect(
        before=_estimate_level(measure, old_case),
        after=_estimate_level(measure, new_case),
        effect=replace(effect, runs=runs),
    )


def _estimate_level(measure: Measure, case: Sequence[Arm]) -> Estimate:
    arm, *baselines = case
    level = _level(measure, case)
    found = arm.to_estimate(level)
    widened = with_width(found, level, measure.quantity, [arm], baselines, scale=_scale(measure, case))
    return found if widened is found else widened.within(*measure.bounds)


def _estimate_share(
    measure: Measure, share: Paired, with_all: ComparedArms, without_one: ComparedArms
) -> Estimate:
    """Estimate the share of an effect that a switch removes."""
    old_case, new_case = with_all
    whole = abs(_level(measure, new_case).value - _level(measure, old_case).value)
    return with_width(
        old_case[0].to_estimate(share),
        share,
        measure.quantity,
        added=list(chain(*with_all)),
        subtracted=list(chain(*without_one)),
        scale=_scale(measure, new_case) / whole,
    )


def _scale(measure: Measure, case: Sequence[Arm]) -> float:
    """Return how far a measure moves in a case if its quantity moves by 1."""
    if not measure.is_relative:
        return 1.0
    _arm, baseline = case
    return 1 / float(Paired.ratio(*measure.quantity.sums(baseline)).value)


def attribute(measure: Measure, switched: Mapping[str, ComparedArms], is_relative: bool) -> Attribution:
    """Estimate how much of an effect each switch removes, and choose the mechanism to name."""
    paired_cases = _paired(list(switched.values()))
    switched = dict(zip(switched, paired_cases, strict=True))
    changes = {key: estimate_effect(measure, cases, is_relative) for key, cases in switched.items()}
    total = changes[NONE].effect
    if not total.is_clear:
        return Attribution(changes, needed=deciding_multiple(total, small=0, multiples=MORE_RUNS))
    first_case, _ = switched[NONE]
    arm = first_case[0]
    sign = math.copysign(1, total.value)  # makes the whole effect positive
    effects = {}
    for key, cases in switched.items():
        before, after = (_level(measure, case) for case in cases)
        effect = (after - before) / before if is_relative else after - before
        effects[key] = sign * effect
    whole = effects.pop(NONE)
    removed = {key: whole - effect for key, effect in effects.items()}
    for key, part in removed.items():
        share = _estimate_share(measure, part / whole, switched[NONE], switched[key])
        changes[key] = changes[key]._replace(share=share)
    candidates = {key: part for key, part in removed.items() if key != DETERRENCE and np.isfinite(part.value)}
    mechanism, run_multiple = _choose_mechanism(whole, candidates, arm)
    return Attribution(changes, named=mechanism, needed=run_multiple)


def _paired(switched: Sequence[ComparedArms]) -> list[ComparedArms]:
    """Return the cases of several effects with only the replications that all their arms have."""
    all_cases = chain.from_iterable(switched)
    all_arms = chain.from_iterable(all_cases)
    paired_arms = iter(common_arms(list(all_arms)))
    paired_effects: list[ComparedArms] = []
    for cases in switched:  # visits the arms in the order of `paired_arms`
        paired_cases = []
        for case in cases:
            paired_cases.append([next(paired_arms) for _ in case])
        paired_effects.append(paired_cases)
    return paired_effects


def _level(measure: Measure, case: Sequence[Arm]) -> Paired:
    """Return the quantity in one case, compared with its baseline if it has one."""
    level, *baselines = (Paired.ratio(*measure.quantity.sums(arm)) for arm in case)
    if not baselines:
        return level
    baseline = baselines[0]
    if measure.selection.key in SHARES:
        return 1 - level / baseline
    if measure.selection.key in CHANGES:
        return (level - baseline) / baseline
    return level - baseline


def _choose_mechanism(whole: Paired, removed: Mapping[str, Paired], arm: Arm) -> tuple[str, float]:
    """Return the key of the mechanism to name, if any, and the multiple of the runs needed to decide.

    `removed` has the part of the `whole` effect that each switch removes. The leading mechanism is named only if its
    part is clear, and if most repetitions with other seeds would also choose it. These repetitions are simulated by
    drawing all parts from their joint sampling distribution.
    """
    parts = [whole, *removed.values()]
    values = np.array([part.value for part in parts])
    estimates = [arm.to_estimate(part) for part in parts]
    if not removed:
        return "", 1
    leader = int(_leaders(values[None], margins=0)[0])
    if leader == NO_LEADER:
        return "", 1
    influence = np.column_stack([part.by_block(arm.blocks).influence for part in parts])
    errors = np.array([estimate.error for estimate in estimates])
    noise = _sampling_noise(influence, errors)
    tail = (1 - CONFIDENCE) / 2 / len(removed)  # Bonferroni's correction
    margins = -NormalDist().inv_cdf(tail) * errors[1:]

    def is_stable(multiple: int) -> bool:
        error_scale = 1 / math.sqrt(multiple)
        leaders = _leaders(values + error_scale * noise, error_scale * margins)
        return bool(np.mean(leaders == leader) >= STABLE)

    leading_part = estimates[leader + 1]  # the whole effect comes first
    if is_stable(1) and leading_part.corrected(len(removed)).is_clear:
        return list(removed)[leader], 1
    for multiple in MORE_RUNS:
        if is_stable(multiple):
            return "", multiple
    return "", math.inf


def _sampling_noise(influence: Floats, errors: Floats) -> Floats:
    """Draw `DRAWS` rows of normal noise with the given standard errors, correlated like the columns of `influence`."""
    norms = np.linalg.norm(influence, axis=0)
    scales = np.divide(errors, norms, out=np.zeros_like(norms), where=norms > 0)
    normal = np.random.default_rng(0).standard_normal((DRAWS, len(influence)))
    noise: Floats = (normal @ influence) * scales
    return noise


def _leaders(draws: Floats, margins: Floats | float) -> Any:
    """Return the index of the leading mechanism in each row of `draws`, or `NO_LEADER`.

    A row has the whole effect, and then the part that each switch removes. A part must exceed its margin of error.
    """
    whole = draws[:, :1]
    parts = draws[:, 1:]
    shares = parts / whole
    qualifies = (shares >= SUBSTANTIAL) & (parts > margins)
    scores = np.where(qualifies, np.minimum(shares, MOST), 0)  # ties go to the first, the most specific
    return np.where(scores.any(axis=1), scores.argmax(axis=1), NO_LEADER)
