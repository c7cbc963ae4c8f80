"""Directional tests: check that each setting moves the model in the direction that theory expects.

Every prediction in ``signs.toml`` is screened on paired runs three times: at fixed parameters with a medium and with a
high Russian incentive to attack, and over the calibrated parameter sets, as a user's what-if is run. The last treats
the four runs of a set as independent, so its error rates are approximate.

A difference in the wrong direction with p < 0.05 is retested on new random numbers, with up to four times as
many pairs. It fails if it is significant again after Holm's (1979) correction for the number of retests. The two
samples are independent, so the family-wise error rate is at most 0.05, with nearly the power of a single test.

Both stages are group-sequential: the sample doubles until the test is decided. Each interim analysis (a "look") spends
a small part of the significance level, and the final analysis has the rest (Bonferroni). By default, the first stage
looks after 100, 200, 400 and 800 pairs. It stops early at a one-sided p < 0.001, and its last look needs p < 0.022.
"""

from __future__ import annotations

import math
from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import cache
from itertools import pairwise
from pathlib import Path
from typing import Any, NamedTuple

import numpy as np
import pandas as pd
from scipy import stats
from statsmodels.stats.multitest import multipletests

from analysis.estimation.arms import YEAR
from analysis.estimation.estimates import FEW, Estimate, Floats, Paired
from analysis.estimation.estimates import NOTHING as NONE
from environment.errors import BadInput, nearest
from environment.parameters import schema
from environment.support.toml_files import is_toml, read_toml
from environment.support.user_files import user_path
from experiments.engines import ENGINES, load_engine
from experiments.running.shards import engine_function
from experiments.settings.combining import refuse_two_names
from experiments.settings.plain_names import CALIBRATED, stored_settings
from experiments.settings.scenario import Scenario, resolve
from experiments.settings.table import SETS
from experiments.settings.violators import LOSS
from experiments.uncertainty.parameter_sets import calibrated_digest

FILE = Path(__file__).with_name("signs.toml")
TESTED_INCENTIVES = ("marginally", "strongly")
"""Values of the setting ``violator`` that are tested at fixed parameters: a medium and a high incentive."""
DIRECTIONS = {"rises": 1, "falls": -1, "none": 0}
DIRECTION_WORDS = {1: "rises", -1: "falls", 0: "no sign"}
PAIRS = 800
"""Default maximum number of paired runs in the first stage of a directional test."""
RETEST_MULTIPLE = 4
"""Maximum sample size of a retest, as a multiple of the first stage's."""
LEVEL = 0.05
FIRST_LOOK, EARLY_LOOKS = 100, 3
"""Smallest number of pairs at which a test may stop early, and the maximum number of interim analyses."""
INTERIM_SHARE = 0.04
"""Fraction of the significance level spent at each interim analysis: 4% of 0.025 gives p < 0.001."""
SIDES = ("from", "to")
FIELDS = {"framework", *SIDES, "outcome", "expected", "reason", "source", "disputed"}
FORM = "a table [NAME] for each prediction, with framework, from, to, outcome and expected"

# The possible verdicts of a directional test, as stored in signs.csv.
RIGHT = "as expected"
WRONG = "WRONG"
UNCLEAR = "no clear effect"
DIVIDED = "no sign expected"
NOTHING = "nothing to test"
ABSENT = "unknown setting"


class Ratio(NamedTuple):
    """Each run's numerator (`amount`) and denominator (`over`) of an outcome that is a ratio of sums."""

    amount: Floats
    over: Floats

    def linearised(self) -> Floats:
        """Return one delta-method value per run, whose mean is the ratio; zeros if the denominator is zero."""
        if not self.over.any():
            return np.zeros(len(self.over))
        ratio = Paired.ratio(self.amount, self.over)
        return np.asarray(ratio.value + ratio.influence)


def _annual_rate(runs: Mapping[str, Any], *names: str) -> Ratio:
    count = np.sum([runs[name] for name in names], axis=0, dtype=float)
    return Ratio(count, np.asarray(runs["days_survived"], float) / YEAR)


def _share(runs: Mapping[str, Any], part: str, whole: str) -> Ratio:
    nothing = np.zeros(len(runs["days_survived"]))
    return Ratio(*(np.asarray(runs.get(name, nothing), float) for name in (part, whole)))


def _last_tier(runs: Mapping[str, Any]) -> Ratio:
    last = sum(name.startswith("tier_") and name.endswith("_called") for name in runs)
    return _share(runs, f"tier_{last}_delivered", f"tier_{last}_called")


OUTCOMES: Mapping[str, tuple[str, Callable[[Mapping[str, Any]], Any]]] = {
    "violence": ("violence, line-days per year", lambda runs: runs["violence"]),
    "ended": ("cease-fires ended within the year", lambda runs: np.array(runs["ending"]) != "survived"),
    "violations_5": ("major attacks per year of cease-fire", lambda runs: _annual_rate(runs, "violations_5")),
    "violations_4": ("incursions per year of cease-fire", lambda runs: _annual_rate(runs, "violations_4")),
    "lesser": (
        "violations by Russia short of a major attack, per year of cease-fire",
        lambda runs: _annual_rate(runs, *(f"violations_{level}" for level in range(1, 5))),
    ),
    "war_risk": ("risk of direct war within the year", lambda runs: runs["war_risk"]),
    "last_tier": ("share of requests for the last tier that lead to a response", _last_tier),
    "kept": (
        "share of commitments kept",
        lambda runs: _share(runs, "commitments_kept", "commitments_called"),
    ),
    "violations_ordered": (
        "ordered violations per year of cease-fire",
        lambda runs: _annual_rate(runs, "violations_ordered"),
    ),
    "recorded_per_day": ("recorded violations per day", lambda runs: runs["recorded_per_day"]),
    "ukraine_graver": (
        "violations by Ukraine above harassing fire, per year of cease-fire",
        lambda runs: _annual_rate(runs, *(f"violations_{level}_ukraine" for level in range(2, 6))),
    ),
}
"""For each testable outcome, its label and a function that extracts one value per run, or a `Ratio`."""


@dataclass(frozen=True)
class Sign:
    """A theoretical prediction of the direction in which a change of settings moves an outcome.

    Parameters
    ----------
    name
        Its key in the file.
    before, after
        The framework and settings of the two arms that are compared.
    outcome
        One of `OUTCOMES`.
    expected
        1 if the outcome should rise, -1 if it should fall, 0 if no direction is expected.
    reason, source
        The theoretical argument and its citation.
    disputed
        A source that expects otherwise. It changes neither `expected` nor the verdict.
    """

    name: str
    before: tuple[str, Mapping[str, Any]]
    after: tuple[str, Mapping[str, Any]]
    outcome: str
    expected: int
    reason: str
    source: str
    disputed: str = ""

    @property
    def change(self) -> str:
        """A description of the settings that differ between the arms, such as ``reliability 0.22 to 0.745``."""
        (old_framework, old), (new_framework, new) = self.before, self.after
        parts = [] if old_framework == new_framework else [f"framework {old_framework} to {new_framework}"]
        keys = [key for key in dict.fromkeys((*old, *new)) if old.get(key) != new.get(key)]
        changes = [f"{key} {_word(old.get(key))} to {_word(new.get(key))}" for key in keys]
        if len(changes) > 2:
            changes[1:] = [f"and {len(changes) - 1} more"]
        return ", ".join(parts + changes)

    def unknown(self) -> list[str]:
        """Return the keys of the prediction's settings that this model version does not have."""
        keys = (key for _, side in (self.before, self.after) for key in side)
        known = (*schema(), *SETS)
        return [key for key in keys if not key.startswith("framework.") and key not in known]

    def violators(self) -> tuple[str, ...]:
        """Return the incentives to test; "" is the prediction's own, and `CALIBRATED` uses the parameter sets."""
        sets_incentive = {LOSS, "violator"} & {*self.before[1], *self.after[1]}
        return ("", CALIBRATED) if sets_incentive else (*TESTED_INCENTIVES, CALIBRATED)

    def scenarios(self, violator: str) -> tuple[Scenario, Scenario]:
        """Return the scenarios before and after the change, with Russia's incentive set to `violator`."""
        kind = {} if violator in ("", CALIBRATED) else {"violator": violator}
        (old_framework, old), (new_framework, new) = self.before, self.after
        return resolve(old_framework, settings={**kind, **old}), resolve(
            new_framework, settings={**kind, **new}
        )


@cache
def signs() -> tuple[Sign, ...]:
    """Return the built-in predictions for the directional tests."""
    return read_signs(read_toml(FILE), FILE.name)


def load_signs(file: str) -> tuple[Sign, ...]:
    """Read and validate a user's file of predictions; framework files are looked up in the same folder.

    Raises
    ------
    BadInput
        If the file cannot be read, or has an invalid framework, key or value.
    """
    path = user_path(file, "file")

    def checked(name: str, framework: str, settings: Mapping[str, Any]) -> tuple[str, Mapping[str, Any]]:
        if is_toml(framework) and (path.parent / framework).is_file():
            framework = str(path.parent / framework)
        try:
            refuse_two_names(settings)
            resolve(framework, settings=settings)
        except BadInput as fault:
            where = f"{file}: {name}" + ("" if fault.where in (None, "--set") else f": {fault.where}")
            raise BadInput(
                fault.field, fault.received, fault.allowed, where=where, nearest=fault.nearest
            ) from None
        return framework, settings

    return tuple(
        replace(
            sign,
            before=checked(f"{sign.name}.from", *sign.before),
            after=checked(f"{sign.name}.to", *sign.after),
        )
        for sign in read_signs(read_toml(path, file), file)
    )


def read_signs(table: Mapping[str, Any], where: str) -> tuple[Sign, ...]:
    """Return the predictions in a parsed TOML table in the format of ``signs.toml``.

    Raises
    ------
    BadInput
        If the table is empty, has an unknown field, outcome or direction, or gives an arm no framework.
    """
    if not table:
        raise BadInput("file", "no prediction", FORM, where=where)
    return tuple(_sign(name, row, where) for name, row in table.items())


def _sign(name: str, row: Any, where: str) -> Sign:
    if not isinstance(row, Mapping):
        raise BadInput(name, row, FORM, where=where)
    for field, value in row.items():
        if field not in FIELDS:
            near = nearest(field, [*FIELDS])
            raise BadInput(f"{name}.{field}", value, ", ".join(sorted(FIELDS)), where=where, nearest=near)
        if field in SIDES and not isinstance(value, Mapping):
            raise BadInput(f"{name}.{field}", value, "settings like { reliability = 0.5 }", where=where)
    for field, known in (("outcome", [*OUTCOMES]), ("expected", [*DIRECTIONS])):
        value = row.get(field, "nothing")
        if value not in known:
            near = nearest(str(value).lower(), known) if field in row else None
            raise BadInput(f"{name}.{field}", value, ", ".join(known), where=where, nearest=near)
    texts = {field: row.get(field, "") for field in ("reason", "source", "disputed")}
    for field, value in texts.items():
        if not isinstance(value, str):
            allowed = f"{'a text' if field == 'reason' else 'a source'} in quotes"
            raise BadInput(f"{name}.{field}", value, allowed, where=where)
    sides = []
    for side in SIDES:
        settings = dict(_dotted(row.get(side, {})))
        framework = settings.pop("framework", row.get("framework"))
        if not isinstance(framework, str):
            allowed = 'a framework here or for the whole prediction, e.g. framework = "multi-tier"'
            raise BadInput(f"{name}.{side}", framework or "no framework", allowed, where=where)
        sides.append((framework, stored_settings(settings, where)))
    if sides[0] == sides[1]:
        raise BadInput(f"{name}.to", "the same as from", "another setting or framework", where=where)
    return Sign(name, sides[0], sides[1], row["outcome"], DIRECTIONS[row["expected"]], **texts)


def _dotted(table: Mapping[str, Any], prefix: str = "") -> Iterator[tuple[str, Any]]:
    """Flatten nested TOML tables, yielding each dotted key with its value."""
    for key, value in table.items():
        yield from (
            _dotted(value, f"{prefix}{key}.") if isinstance(value, Mapping) else [(prefix + key, value)]
        )


class Task(NamedTuple):
    """A batch of runs of one scenario, with consecutive replications from `first`."""

    scenario: Scenario
    seed: int
    first: int
    runs: int


class CalibratedTask(Task):
    """A batch of runs over the calibrated parameter sets."""


type Run = Callable[[Sequence[Task]], Iterable[Mapping[str, Floats]]]
"""A function that simulates batches of runs and yields their outcomes in order."""


def simulate_outcomes(task: Task) -> dict[str, Floats]:
    """Simulate a batch of runs and return each outcome per run, with the numerators and denominators of ratios."""
    simulate = engine_function(load_engine(ENGINES["compiled"]), calibrated=isinstance(task, CalibratedTask))
    runs = simulate(task.scenario, task.seed, range(task.first, task.first + task.runs))
    outcomes: dict[str, Floats] = {}
    for name, (_, read) in OUTCOMES.items():
        values = read(runs)
        if isinstance(values, Ratio):
            outcomes |= {f"{name}_{part}": each for part, each in values._asdict().items()}
            values = values.linearised()
        outcomes[name] = np.asarray(values, float)
    return outcomes


def _joined(rounds: Sequence[Mapping[str, Floats]], outcome: str) -> Floats:
    """Return one outcome per run for several batches of a scenario, as if they had been a single batch."""
    parts = [f"{outcome}_{part}" for part in Ratio._fields]
    if parts[0] in rounds[0]:
        return Ratio(*(np.concatenate([each[part] for each in rounds]) for part in parts)).linearised()
    return np.concatenate([each[outcome] for each in rounds])


def looks(most: int, least: int = FIRST_LOOK) -> list[int]:
    """Return the sample sizes at which a sequential test is analysed, doubling from at least `least` to `most`."""
    early = (most >> halvings for halvings in range(EARLY_LOOKS, 0, -1))
    return [*(size for size in early if size >= max(least, FIRST_LOOK)), most]


def corrected_p(gap: Floats, expected: int, sizes: Sequence[int]) -> float:
    """Return the p-value of `opposite_p`, adjusted for repeated analyses at the sample sizes `sizes`."""
    if len(gap) == sizes[-1]:
        return min(1.0, opposite_p(gap, expected) / (1 - INTERIM_SHARE * (len(sizes) - 1)))
    return min(1.0, opposite_p(gap, expected) / INTERIM_SHARE) if _informative_pairs(gap) >= FEW else 1.0


def judge_signs(chosen: Sequence[Sign], pairs: int, seed: int, run: Run) -> pd.DataFrame:
    """Run the directional tests, retest apparent failures on new runs, and return the table of verdicts.

    Parameters
    ----------
    pairs
        Maximum number of paired runs in the first stage, for each Russian incentive.
    run
        Function that simulates batches of runs.

    Returns
    -------
    DataFrame
        One row per prediction and incentive, as in ``signs.csv``. `difference` is the mean paired difference, `low` and
        `high` its 95% interval, and `deciding` the effective number of informative pairs among the `pairs`.
    """
    able = [sign for sign in chosen if not sign.unknown()]
    cases = [(sign, violator) for sign in able for violator in sign.violators()]
    first, second = looks(pairs), looks(RETEST_MULTIPLE * pairs, pairs)

    def is_decided(sign: Sign, gap: Floats) -> bool:
        return min(corrected_p(gap, way, first) for way in (sign.expected, -sign.expected)) < LEVEL / 2

    gaps = _paired_differences(cases, seed, 0, first, run, is_decided)
    rows = [_judge(*case, gap, first) for case, gap in zip(cases, gaps, strict=True)]
    suspects = {
        place: case
        for place, (case, gap) in enumerate(zip(cases, gaps, strict=True))
        if opposite_p(gap, case[0].expected) < LEVEL
    }

    def fails_anyway(sign: Sign, gap: Floats) -> bool:
        """Return whether the p-value is below Holm's strictest threshold, so that the retest can stop."""
        return corrected_p(gap, sign.expected, second) < LEVEL / len(suspects)

    if suspects:
        again = _paired_differences([*suspects.values()], seed, pairs, second, run, fails_anyway)
        signed = zip(suspects.values(), again, strict=True)
        p = [corrected_p(gap, sign.expected, second) for (sign, _), gap in signed]
        for place, gap, fails in zip(suspects, again, multipletests(p, LEVEL, "holm")[0], strict=True):
            rows[place] = _judge(*cases[place], gap, second, wrong=bool(fails))
    absent = [_row(sign, "", NONE, 0, 0.0, ABSENT) for sign in chosen if sign.unknown()]
    return pd.DataFrame(rows + absent)


def _judge(
    sign: Sign, violator: str, gap: Floats, sizes: Sequence[int], wrong: bool = False
) -> dict[str, Any]:
    """Return the table row of one directional test, with its estimate and verdict.

    Parameters
    ----------
    gap
        For each pair of runs, the outcome after the change minus the outcome before it.
    sizes
        The sample sizes at which the test is analysed.
    wrong
        Whether a retest found the difference significant in the wrong direction.
    """
    difference, deciding = Paired.mean(gap).as_difference(), _informative_pairs(gap)
    if sign.expected == 0:
        verdict = DIVIDED
    elif deciding < FEW:
        verdict = NOTHING
    elif wrong:
        verdict = WRONG
    else:
        verdict = RIGHT if corrected_p(gap, -sign.expected, sizes) < LEVEL / 2 else UNCLEAR
    return _row(sign, violator, difference.to_estimate(few=0), len(gap), deciding, verdict)


def _informative_pairs(gap: Floats) -> float:
    return float(Paired.mean(gap).deciding) if np.ptp(gap) > 0 else 0.0


def _row(
    sign: Sign, violator: str, difference: Estimate, pairs: int, deciding: float, verdict: str
) -> dict[str, Any]:
    return {
        "name": sign.name,
        "change": sign.change,
        "framework": sign.before[0],
        "outcome": sign.outcome,
        "expected": DIRECTION_WORDS[sign.expected],
        "violator": violator,
        "difference": difference.value,
        "low": difference.low,
        "high": difference.high,
        "pairs": pairs,
        "deciding": deciding,
        "verdict": verdict,
        "reason": sign.reason,
        "source": sign.source,
        "disputed": sign.disputed,
    }


def opposite_p(gap: Floats, expected: int) -> float:
    """Return the one-sided p-value for an effect opposite to `expected`; 1 if there is nothing to test."""
    if expected == 0 or not np.ptp(gap) > 0:
        return 1.0
    p = float(stats.t.sf(-expected * Paired.mean(gap).as_difference().statistic, len(gap) - 1))
    return 1.0 if math.isnan(p) else p


def _paired_differences(
    cases: Sequence[tuple[Sign, str]],
    seed: int,
    first: int,
    sizes: Sequence[int],
    run: Run,
    decided: Callable[[Sign, Floats], bool],
) -> list[Floats]:
    """Simulate each test until it is decided and return its paired differences; shared scenarios run only once."""
    sides = [_arms(sign, violator) for sign, violator in cases]
    rounds: dict[str, list[Mapping[str, Floats]]] = defaultdict(list)
    gaps: dict[int, Floats] = {}
    undecided = [*range(len(cases))]
    for done, size in pairwise([0, *sizes]):
        needed = {digest: each for place in undecided for digest, each in sides[place].items()}
        results = run([kind(scenario, seed, first + done, size - done) for scenario, kind in needed.values()])
        for digest, outcomes in zip(needed, results, strict=True):
            rounds[digest].append(outcomes)
        for place in undecided:
            arms = [_joined(rounds[digest], cases[place][0].outcome) for digest in sides[place]]
            gaps[place] = arms[-1] - arms[0]
        undecided = [place for place in undecided if not decided(cases[place][0], gaps[place])]
        if not undecided:
            break
    return [*gaps.values()]


def _arms(sign: Sign, violator: str) -> dict[str, tuple[Scenario, type[Task]]]:
    """Return both scenarios of a test by the digest of their runs, each with its kind of task."""
    if violator == CALIBRATED:
        return {calibrated_digest(each): (each, CalibratedTask) for each in sign.scenarios(violator)}
    return {each.digest(): (each, Task) for each in sign.scenarios(violator)}


def _word(value: Any) -> str:
    if value is None:
        return "default"
    return ", ".join(map(str, value)) if isinstance(value, list) else str(value)
