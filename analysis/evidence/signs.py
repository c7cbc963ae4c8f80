"""Does each setting move the model the way theory expects? Paired runs, a screening and a confirmation.

Every prediction of `signs.toml` is run for a marginally and for a strongly motivated violator. A difference in the
wrong direction with p < .05 is run again on fresh random numbers, with up to four times as many pairs. It counts as
wrong if it is significant there too, corrected by Holm (1979) for the number of differences that were run again. The
two share no draws, so the chance of any false alarm is at most .05 however many predictions there are, and a true fault
is found nearly as often as by a single test.

Most directions are plain after a few pairs, so both steps run in rounds that double, and a test stops once it is
decided. Every early look spends a small part of the test's level and the last look has the rest, so the looks together
err no more often than one would (Bonferroni).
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

from analysis.estimates import FEW, Estimate, Floats, Paired
from analysis.estimates import NOTHING as NONE
from analysis.quantities import YEAR
from analysis.tables import text_table
from environment.errors import BadInput, nearest
from environment.formatting import fixed
from environment.parameters import COMBINED, schema
from environment.toml_files import is_toml, read_toml, user_path
from experiments.engines import ENGINES, load_engine
from experiments.scenario import Scenario, resolve
from experiments.violators import LOSS

FILE = Path(__file__).with_name("signs.toml")
TESTED = ("marginally", "strongly")
"""Types of violator of which there is something to deter."""
DIRECTIONS = {"rises": 1, "falls": -1, "none": 0}
DIRECTION_WORDS = {1: "rises", -1: "falls", 0: "no sign"}
PAIRS = 800
"""Most pairs of a screening at full size."""
AGAIN = 4
"""How many times as many pairs a confirmation may have."""
LEVEL = 0.05
FIRST_LOOK, EARLY_LOOKS = 100, 3
"""Fewest pairs after which a test may stop, and how often it may before its last round."""
SPENT = 0.04
"""The part of a test's level that each early look spends: p < .001 of 2.5%."""
SIDES = ("from", "to")
FIELDS = {"framework", *SIDES, "outcome", "expected", "reason", "source", "disputed"}
FORM = "a table [NAME] for each prediction, with framework, from, to, outcome and expected"

RIGHT, WRONG, UNCLEAR, DIVIDED, NOTHING, ABSENT = (
    "as expected", "WRONG", "no clear effect", "no sign expected", "nothing to test", "unknown setting",
)  # fmt: skip
"""Verdicts."""


class Ratio(NamedTuple):
    """An outcome that is a ratio of two sums over runs: what each run adds to them."""

    amount: Floats
    over: Floats

    def linearised(self) -> Floats:
        """(n,): numbers whose mean is the ratio, and whose spread is that of the ratio; zero without a divisor."""
        if not self.over.any():
            return np.zeros(len(self.over))
        ratio = Paired.ratio(self.amount, self.over)
        return np.asarray(ratio.value + ratio.influence)


def yearly(runs: Mapping[str, Any], *names: str) -> Floats:
    """Counts a year in force, linearised: the mean is sum(count) / sum(days), the spread that of the ratio.

    A plain count stops with the cease-fire, so whatever ends it sooner would seem to prevent violations.
    """
    return _a_year(runs, *names).linearised()


def _a_year(runs: Mapping[str, Any], *names: str) -> Ratio:
    count = np.sum([runs[name] for name in names], axis=0, dtype=float)
    return Ratio(count, np.asarray(runs["days_survived"], float) / YEAR)


def _share(runs: Mapping[str, Any], part: str, whole: str) -> Ratio:
    nothing = np.zeros(len(runs["days_survived"]))
    return Ratio(*(np.asarray(runs.get(name, nothing), float) for name in (part, whole)))


def _last_tier(runs: Mapping[str, Any]) -> Ratio:
    last = sum(name.startswith("tier_") and name.endswith("_called") for name in runs)
    return _share(runs, f"tier_{last}_delivered", f"tier_{last}_called")


OUTCOMES: Mapping[str, tuple[str, Callable[[Mapping[str, Any]], Any]]] = {
    "violence": ("violence, line-days a year", lambda runs: runs["violence"]),
    "ended": ("cease-fires ended within the year", lambda runs: np.array(runs["ending"]) != "survived"),
    "violations_5": ("expanded attacks a year in force", lambda runs: _a_year(runs, "violations_5")),
    "violations_4": ("incursions a year in force", lambda runs: _a_year(runs, "violations_4")),
    "lesser": (
        "violations by Russia below an expanded attack, a year in force",
        lambda runs: _a_year(runs, *(f"violations_{level}" for level in range(1, 5))),
    ),
    "war_risk": ("risk of direct war within the year", lambda runs: runs["war_risk"]),
    "last_tier": ("share of calls of the last tier that are delivered", _last_tier),
    "kept": (
        "share of commitments kept",
        lambda runs: _share(runs, "commitments_kept", "commitments_called"),
    ),
    "violations_ordered": (
        "ordered violations a year in force",
        lambda runs: _a_year(runs, "violations_ordered"),
    ),
    "recorded_per_day": ("recorded violations a day", lambda runs: runs["recorded_per_day"]),
    "ukraine_graver": (
        "violations by Ukraine above harassing fire, a year in force",
        lambda runs: _a_year(runs, *(f"violations_{level}_ukraine" for level in range(2, 6))),
    ),
}
"""Words for each outcome, and how it is read from columns of runs: a number a run, or a `Ratio`."""


@dataclass(frozen=True)
class Sign:
    """One prediction.

    Parameters
    ----------
    name
        Its key in the file.
    before, after
        Framework and settings of both sides.
    outcome
        One of `OUTCOMES`.
    expected
        1: it rises, -1: it falls, 0: theory is divided.
    reason, source
        Why, and who says so.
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
        """What is changed, in words: ``reliability 0.22 to 0.745``."""
        (old_law, old), (new_law, new) = self.before, self.after
        parts = [] if old_law == new_law else [f"framework {old_law} to {new_law}"]
        keys = [key for key in dict.fromkeys((*old, *new)) if old.get(key) != new.get(key)]
        changes = [f"{key} {_word(old.get(key))} to {_word(new.get(key))}" for key in keys]
        if len(changes) > 2:
            changes[1:] = [f"and {len(changes) - 1} more"]
        return ", ".join(parts + changes)

    def unknown(self) -> list[str]:
        """Settings that this version of the model does not have."""
        keys = (key for _, side in (self.before, self.after) for key in side)
        known = (*schema(), *COMBINED)
        return [key for key in keys if not key.startswith("framework.") and key not in known]

    def violators(self) -> tuple[str, ...]:
        """Types of violator for which it is run; one, unnamed, where the prediction sets the type itself."""
        return ("",) if {LOSS, "violator"} & {*self.before[1], *self.after[1]} else TESTED

    def scenarios(self, violator: str) -> tuple[Scenario, Scenario]:
        """Both sides with a type of violator."""
        kind = {"violator": violator} if violator else {}
        (old_law, old), (new_law, new) = self.before, self.after
        return resolve(old_law, settings={**kind, **old}), resolve(new_law, settings={**kind, **new})


@cache
def signs() -> tuple[Sign, ...]:
    """The predictions that come with the project."""
    return read_signs(read_toml(FILE), FILE.name)


def load_signs(file: str) -> tuple[Sign, ...]:
    """The predictions of a user's file, each checked before any is run; files of frameworks may lie beside it.

    Raises
    ------
    BadInput
        For a file that cannot be read, and for a framework, key or value that cannot be used.
    """
    path = user_path(file)

    def checked(name: str, framework: str, settings: Mapping[str, Any]) -> tuple[str, Mapping[str, Any]]:
        if is_toml(framework) and (path.parent / framework).is_file():
            framework = str(path.parent / framework)
        try:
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
    """Predictions from a table as in `signs.toml`.

    Raises
    ------
    BadInput
        For no prediction, an unknown field, outcome or direction, and for a side without a framework.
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
            allowed = 'a framework here or for both sides, e.g. framework = "multi-tier"'
            raise BadInput(f"{name}.{side}", framework or "no framework", allowed, where=where)
        sides.append((framework, settings))
    if sides[0] == sides[1]:
        raise BadInput(f"{name}.to", "the same as from", "another setting or framework", where=where)
    return Sign(name, sides[0], sides[1], row["outcome"], DIRECTIONS[row["expected"]], **texts)


def _dotted(table: Mapping[str, Any], prefix: str = "") -> Iterator[tuple[str, Any]]:
    """Settings by dotted key: TOML nests a key that has no quotes."""
    for key, value in table.items():
        yield from (
            _dotted(value, f"{prefix}{key}.") if isinstance(value, Mapping) else [(prefix + key, value)]
        )


# -- running ---------------------------------------------------------------------------------------

type Task = tuple[Scenario, int, int, int]
"""Scenario, seed, first replication, number of runs."""
type Run = Callable[[Sequence[Task]], Iterable[Mapping[str, Floats]]]
"""Runs tasks in order, on one core or many."""


def simulate_outcomes(task: Task) -> dict[str, Floats]:
    """Every outcome of `OUTCOMES` of consecutive runs of one scenario; of a ratio also its parts, to join rounds."""
    scenario, seed, first, count = task
    runs = load_engine(ENGINES["compiled"]).run(scenario, seed, range(first, first + count))
    outcomes: dict[str, Floats] = {}
    for name, (_, read) in OUTCOMES.items():
        values = read(runs)
        if isinstance(values, Ratio):
            outcomes |= {f"{name}_{part}": each for part, each in values._asdict().items()}
            values = values.linearised()
        outcomes[name] = np.asarray(values, float)
    return outcomes


def _joined(rounds: Sequence[Mapping[str, Floats]], outcome: str) -> Floats:
    """An outcome over the rounds of one scenario, the same as if they had been one."""
    parts = [f"{outcome}_{part}" for part in Ratio._fields]
    if parts[0] in rounds[0]:
        return Ratio(*(np.concatenate([each[part] for each in rounds]) for part in parts)).linearised()
    return np.concatenate([each[outcome] for each in rounds])


def looks(most: int, least: int = FIRST_LOOK) -> list[int]:
    """Pairs after which a test is looked at: each twice the one before, none of the early ones below `least`."""
    early = (most >> halvings for halvings in range(EARLY_LOOKS, 0, -1))
    return [*(size for size in early if size >= max(least, FIRST_LOOK)), most]


def corrected_p(gap: Floats, expected: int, sizes: Sequence[int]) -> float:
    """`opposite_p` at one of the looks after `sizes` pairs, divided by the part of the level that this look has."""
    if len(gap) == sizes[-1]:
        return min(1.0, opposite_p(gap, expected) / (1 - SPENT * (len(sizes) - 1)))
    return min(1.0, opposite_p(gap, expected) / SPENT) if _deciding(gap) >= FEW else 1.0


def judge_signs(chosen: Sequence[Sign], pairs: int, seed: int, run: Run) -> pd.DataFrame:
    """signs.csv: run predictions, confirm what looks wrong on fresh pairs, and judge.

    Parameters
    ----------
    pairs
        Most pairs of the screening, for each type of violator.
    run
        Runs the tasks.

    Returns
    -------
    DataFrame
        A row for each prediction and type of violator: `difference` is the mean of the paired differences, with its 95%
        interval `low` and `high`; it rests on `deciding` of the `pairs` (`analysis.estimates`).
    """
    able = [sign for sign in chosen if not sign.unknown()]
    cases = [(sign, violator) for sign in able for violator in sign.violators()]
    first, second = looks(pairs), looks(AGAIN * pairs, pairs)

    def is_plain(sign: Sign, gap: Floats) -> bool:
        return min(corrected_p(gap, way, first) for way in (sign.expected, -sign.expected)) < LEVEL / 2

    gaps = _gaps(cases, seed, 0, first, run, is_plain)
    rows = [_judge(*case, gap, first) for case, gap in zip(cases, gaps, strict=True)]
    suspects = {
        place: case
        for place, (case, gap) in enumerate(zip(cases, gaps, strict=True))
        if opposite_p(gap, case[0].expected) < LEVEL
    }

    def fails_anyway(sign: Sign, gap: Floats) -> bool:
        """Below Holm's strictest step, whatever the others give."""
        return corrected_p(gap, sign.expected, second) < LEVEL / len(suspects)

    if suspects:
        again = _gaps([*suspects.values()], seed, pairs, second, run, fails_anyway)
        signed = zip(suspects.values(), again, strict=True)
        p = [corrected_p(gap, sign.expected, second) for (sign, _), gap in signed]
        for place, gap, fails in zip(suspects, again, multipletests(p, LEVEL, "holm")[0], strict=True):
            rows[place] = _judge(*cases[place], gap, second, wrong=bool(fails))
    absent = [_row(sign, "", NONE, 0, 0.0, ABSENT) for sign in chosen if sign.unknown()]
    return pd.DataFrame(rows + absent)


def _judge(
    sign: Sign, violator: str, gap: Floats, sizes: Sequence[int], wrong: bool = False
) -> dict[str, Any]:
    """The verdict on paired differences.

    Parameters
    ----------
    gap
        Outcome after less outcome before, a pair each.
    sizes
        The `looks` of the test.
    wrong
        Whether a confirmation found them significant in the wrong direction.
    """
    difference, deciding = Paired.mean(gap), _deciding(gap)
    if sign.expected == 0:
        verdict = DIVIDED
    elif deciding < FEW:
        verdict = NOTHING
    elif wrong:
        verdict = WRONG
    else:
        verdict = RIGHT if corrected_p(gap, -sign.expected, sizes) < LEVEL / 2 else UNCLEAR
    return _row(sign, violator, difference.to_estimate(few=0), len(gap), deciding, verdict)


def _deciding(gap: Floats) -> float:
    return float(Paired.mean(gap).deciding) if np.ptp(gap) > 0 else 0.0


def _row(
    sign: Sign, violator: str, difference: Estimate, pairs: int, deciding: float, verdict: str
) -> dict[str, Any]:
    return {
        "name": sign.name, "change": sign.change, "framework": sign.before[0], "outcome": sign.outcome,
        "expected": DIRECTION_WORDS[sign.expected], "violator": violator, "difference": difference.value,
        "low": difference.low, "high": difference.high, "pairs": pairs, "deciding": deciding, "verdict": verdict,
        "reason": sign.reason, "source": sign.source, "disputed": sign.disputed,
    }  # fmt: skip


def opposite_p(gap: Floats, expected: int) -> float:
    """One-sided p-value of differences opposite to the expected direction; 1 if none is expected or nothing differs."""
    if expected == 0 or not np.ptp(gap) > 0:
        return 1.0
    p = float(stats.t.sf(-expected * Paired.mean(gap).statistic, len(gap) - 1))
    return 1.0 if math.isnan(p) else p


def _gaps(
    cases: Sequence[tuple[Sign, str]],
    seed: int,
    first: int,
    sizes: Sequence[int],
    run: Run,
    decided: Callable[[Sign, Floats], bool],
) -> list[Floats]:
    """Paired differences of every case, up to the look that decides it; a scenario that cases share is run once."""
    sides = [{each.digest(): each for each in sign.scenarios(violator)} for sign, violator in cases]
    rounds: dict[str, list[Mapping[str, Floats]]] = defaultdict(list)
    gaps: dict[int, Floats] = {}
    undecided = [*range(len(cases))]
    for done, size in pairwise([0, *sizes]):
        needed = {digest: each for place in undecided for digest, each in sides[place].items()}
        results = run([(scenario, seed, first + done, size - done) for scenario in needed.values()])
        for digest, outcomes in zip(needed, results, strict=True):
            rounds[digest].append(outcomes)
        for place in undecided:
            arms = [_joined(rounds[digest], cases[place][0].outcome) for digest in sides[place]]
            gaps[place] = arms[-1] - arms[0]
        undecided = [place for place in undecided if not decided(cases[place][0], gaps[place])]
        if not undecided:
            break
    return [*gaps.values()]


def _word(value: Any) -> str:
    if value is None:
        return "default"
    return ", ".join(map(str, value)) if isinstance(value, list) else str(value)


def signs_text(table: pd.DataFrame, pairs: int, seed: int, file: str | None = None) -> str:
    """The table of `judge_signs` as text, a line for each prediction; `file` names a user's list."""
    body, disputes = [], []
    for name, rows in table.groupby("name", sort=False):
        first = rows.iloc[0]
        cells = dict(zip(rows["violator"], map(_sign_cell, rows.to_dict("records")), strict=True))
        if "" in cells:  # one row for both types
            same = "the same: it sets the type" if first["verdict"] != ABSENT else ABSENT
            cells = dict(zip(TESTED, (cells[""], same), strict=True))
        outcome = OUTCOMES[first["outcome"]][0]
        kinds = [cells.get(violator, "") for violator in TESTED]
        expected = first["expected"]
        if first.get("disputed"):
            expected += " (disputed)"
            disputes.append(f"{name} is disputed: {first['disputed']}")
        body.append([name, first["framework"], outcome, expected, *kinds])
    heads = ["prediction", "framework", "outcome", "expected", *(f"{each} motivated" for each in TESTED)]
    counts = table["verdict"].value_counts()
    verdicts = (f"{counts.get(word, 0)} {word}" for word in (RIGHT, UNCLEAR, NOTHING, DIVIDED, ABSENT, WRONG))
    lines = [
        "Does each setting move the model the way theory expects? Mean paired difference [95%].",
        "",
        text_table(heads, "l", body).text(widths=[None, None, 24, None, None, None]),
        "",
        f"{', '.join(verdicts)}.",
        *disputes,
        f"Up to {pairs} pairs, seed {seed}. What looked wrong was run again with up to {AGAIN * pairs:,} fresh pairs "
        f"and fails at p < {LEVEL:g}, corrected by Holm.",
        *_stopped_early(table, pairs),
        f"{NOTHING[0].upper()}{NOTHING[1:]}: fewer than ten pairs decide, because hardly anything is left to deter.",
        f"Settings, reasons and sources: {file or 'analysis/evidence/signs.toml'}, or --format json.",
    ]
    return "\n".join(lines)


def _stopped_early(table: pd.DataFrame, pairs: int) -> Iterator[str]:
    """How many tests were decided before their last round, if any."""
    most = np.where(table["verdict"] == WRONG, AGAIN * pairs, pairs)
    if early := int(((table["pairs"] > 0) & (table["pairs"] < most)).sum()):
        yield (
            f"{early} of {len(table)} tests stopped early, at p < {SPENT * LEVEL / 2:g} in the screening. "
            "Verdicts allow for the repeated looks; differences and intervals do not, and may overstate an effect."
        )


def _sign_cell(row: Mapping[Any, Any]) -> str:
    if row["verdict"] == ABSENT:
        return ABSENT
    digits = 2 if abs(row["difference"]) < 100 else 0
    value, low, high = (fixed(row[name], digits) for name in ("difference", "low", "high"))
    return f"{value} [{low}, {high}] {row['verdict']}"
