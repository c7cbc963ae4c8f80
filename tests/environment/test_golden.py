"""Compare one event log of each built-in framework with a stored (golden) transcript.

Logs are byte-identical only on one machine with the same library versions. They are rounded to six digits, and
the comparison allows a difference of one unit in the last digit. After an intended change to a rule or a default,
regenerate the files with ``python -m tests.support.regolden``.
"""

from __future__ import annotations

import json
import math
from pathlib import Path
from typing import Any

import pytest

from environment.frameworks import framework as frameworks
from tests.support import fingerprints
from tests.support.configurations import WITH_DEFAULT_RULES
from tests.support.scripted_runs import simulate

FOLDER = Path(__file__).parents[1] / "golden"
SEED, DAYS = 7, 45
SETTINGS: dict[str, Any] = {
    "scenario.days": DAYS,
    "reliability": 0.8,
    "reliability.ukraine": 0.8,
    "framework.deployment.half_life_days": 10.0,
    "opportunities.russia_per_day": 0.02,
    "ladder.expanded_attack.gain": 2.5,
    "ladder.expanded_attack.loss": 1.0,
    "opportunities.ukraine_per_day": 0.015,
    "choice.precision_russia": 0.02,
    "choice.precision_ukraine": 0.02,
    "halting.by_ukraine": 0.015,
    "background.russia_per_day": 8.0,
    "background.ukraine_per_day": 6.0,
    "endings.collapse_hours": 240.0,
    "war.per_exchange": 0.005,
    "false_alarm.per_year": 1.0,
    "us.changes_per_year": 12.0,
    "truce.recommitments_per_year": 12.0,
    "truce.restraint": 0.0,
    "truce.attention": 0.0,
    "response.backing": 0.0,
}
"""Settings under which tiers are called often: nearly random choices, many opportunities and few halts."""
LAST_DIGIT = 1.5e-6


def shipped() -> tuple[str, ...]:
    """Return the names of the built-in frameworks."""
    return tuple(sorted(path.stem for path in (frameworks.DATA / "frameworks").glob("*.toml")))


def path_of(framework: str) -> Path:
    """Return the path of a framework's golden transcript."""
    return FOLDER / f"{framework}.txt"


def transcript(framework: str) -> list[str]:
    """Simulate a framework and return the lines of its event log."""
    return simulate(framework, SETTINGS, seed=SEED).text


def same(one: str, other: str) -> bool:
    """Return whether two log lines are equal, up to one unit in the last digit of each number."""
    if one == other:
        return True
    a, b = json.loads(one), json.loads(other)
    return list(a) == list(b) and all(_close(a[key], b[key]) for key in a)


def _close(a: Any, b: Any) -> bool:
    numbers = all(isinstance(x, int | float) and not isinstance(x, bool) for x in (a, b))
    if numbers and (isinstance(a, float) or isinstance(b, float)):
        return math.isclose(a, b, rel_tol=0.0, abs_tol=LAST_DIGIT)
    return bool(a == b)


def difference(golden: list[str], now: list[str]) -> str:
    """Describe the first difference between two transcripts; return an empty string if there is none."""
    for number, (one, other) in enumerate(zip(golden, now, strict=False), 1):
        if not same(one, other):
            before = "\n".join(f"      {line}" for line in golden[max(0, number - 4) : number - 1])
            a, b = json.loads(one), json.loads(other)
            fields = ", ".join(k for k in dict.fromkeys([*a, *b]) if not _close(a.get(k), b.get(k)))
            return f"line {number} differs in {fields}\n{before}\n  was {one}\n  now {other}"
    if len(golden) != len(now):
        number = min(len(golden), len(now))
        more, line = ("is", golden[number]) if len(golden) > len(now) else ("was not", now[number])
        return f"line {number + 1} {more} in the golden file only:\n      {line}" if more == "is" else (
            f"line {number + 1} {more} in the golden file:\n      {line}"
        )  # fmt: skip
    return ""


@pytest.mark.parametrize("framework", shipped())
def test_the_event_log_matches_the_golden_transcript(framework):
    golden = path_of(framework).read_text(encoding="utf-8").splitlines()
    found = difference(golden, transcript(framework))
    if found:
        pytest.fail(
            f"{framework}: {found}\nif this is meant: python -m tests.support.regolden", pytrace=False
        )


@pytest.mark.parametrize(
    "numbers",
    [
        range(40),
        WITH_DEFAULT_RULES[:40],
        pytest.param(fingerprints.NUMBERS[40:160], marks=pytest.mark.slow),
        pytest.param(fingerprints.NUMBERS[40:], marks=pytest.mark.long),
    ],
)
def test_random_configurations_match_their_stored_fingerprints(numbers):
    written = {n: text for n, text in fingerprints.written().items() if n in numbers}
    assert fingerprints.found(numbers) == written, "if this is meant: python -m tests.support.regolden"


def test_transcripts_and_built_in_frameworks_correspond_one_to_one():
    assert sorted(path.stem for path in FOLDER.glob("*.txt")) == list(shipped())


@pytest.mark.parametrize("framework", shipped())
def test_each_transcript_covers_the_main_events(framework):
    logged = [json.loads(line) for line in path_of(framework).read_text(encoding="utf-8").splitlines()]
    events = {event["event"] for event in logged}
    assert events >= {
        "opportunity",
        "violation_begins",
        "detected",
        "verified",
        "review",
        "case_opened",
        "ending",
    }
    if framework not in ("none", "observe-only"):
        assert events >= {"tier_opened", "response_decided", "response_arrived", "tier_delivered"}
        assert len({event["tier"] for event in logged} - {None}) >= min(
            2, len(frameworks.load(framework).tiers)
        )


def test_a_difference_is_named_by_its_line_and_field():
    one = ['{"t": 0, "event": "a"}', '{"t": 1.5, "event": "b"}']
    assert difference(one, one) == ""
    assert difference(one, [one[0], '{"t": 1.500001, "event": "b"}']) == ""
    assert difference(one, [one[0], '{"t": 1.50001, "event": "b"}']).startswith("line 2 differs in t")
    assert difference(one, [one[0], '{"t": 1.5, "event": "c"}']).startswith("line 2 differs in event")
    assert difference(one, one[:1]).startswith("line 2 is in the golden file only")
    assert difference(one[:1], one).startswith("line 2 was not in the golden file")
    assert difference(['{"t": 1}'], ['{"t": 2}']).startswith("line 1 differs in t")
