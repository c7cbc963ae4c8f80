"""Check which findings of an earlier model version the current results reproduce."""

from __future__ import annotations

import math
import tomllib
from collections.abc import Iterator, Mapping
from typing import NamedTuple

from analysis.wording.named_numbers import NamedEstimate, number
from environment.engine.compiler.kernel import ROOT
from environment.support.formatting import between, typeset

EARLIER = "earlier"
FILE = ROOT / "paper" / "earlier.toml"
STANDS = "stands"
SMALLER = "stands, smaller"
LARGER = "stands, larger"
UNCLEAR = "no longer shown"
REVERSED = "reversed"
DEPENDS = "turns on an assumption"
VERDICT_GROUPS = {
    "stand": (STANDS, SMALLER, LARGER), "smaller": (SMALLER,), "larger": (LARGER,), "unclear": (UNCLEAR,),
    "reversed": (REVERSED,), "depend": (DEPENDS,),
}  # fmt: skip


class EarlierFinding(NamedTuple):
    """A finding of an earlier model version, with its old and current estimates and whether it is reproduced."""

    finding: str
    then: str
    now: str
    verdict: str


def compare_findings(numbers: Mapping[str, NamedEstimate]) -> list[EarlierFinding]:
    """Return each finding in ``paper/earlier.toml`` beside its current estimate, if that has been computed."""
    findings = []
    for each in tomllib.loads(FILE.read_text("utf-8"))["finding"]:
        if {*each["numbers"]} <= numbers.keys():
            now, unit = [numbers[name] for name in each["numbers"]], each["unit"]
            ends = {"low": each["low"], "high": each["high"]}
            then = number("earlier.then", each["value"], digits=now[0].digits, **ends)
            verdicts = {verdict(then, one) for one in now}
            agreed = STANDS if verdicts <= {*VERDICT_GROUPS["stand"]} else DEPENDS
            text = " or ".join(dict.fromkeys(_text(one, unit) for one in now))
            overall = verdicts.pop() if len(verdicts) == 1 else agreed
            findings.append(EarlierFinding(each["text"], _text(then, unit), text, overall))
    return findings


def verdict(then: NamedEstimate, now: NamedEstimate) -> str:
    """Classify an earlier effect as reproduced, smaller, larger, reversed or no longer significant."""
    if math.isnan(now.low) or now.low <= 0 <= now.high:
        return UNCLEAR
    if (now.value > 0) != (then.value > 0):
        return REVERSED
    if now.low <= then.high and then.low <= now.high:
        return STANDS
    return SMALLER if abs(now.value) < abs(then.value) else LARGER


def count_verdicts(numbers: Mapping[str, NamedEstimate]) -> Iterator[NamedEstimate]:
    """Yield the number of findings of the earlier model version, in total and by whether they are reproduced."""
    verdicts = [each.verdict for each in compare_findings(numbers)]
    for name, those in ({"findings": {*verdicts}} | VERDICT_GROUPS).items() if verdicts else ():
        count = sum(each in those for each in verdicts)
        yield number(f"{EARLIER}.{name}", count, digits=0, what=f"earlier findings: {name}", source=FILE.name)


def _text(one: NamedEstimate, unit: str) -> str:
    """Format a number with its sign and interval, multiplied by 100 if `unit` is per cent or percentage points."""
    scale, digits = (100, max(0, one.digits - 2)) if unit else (1, one.digits)
    interval = between(scale * one.low, scale * one.high, digits, style=typeset)
    return f"{typeset(scale * one.value, digits, signed=True)}{unit} {interval}".rstrip()
