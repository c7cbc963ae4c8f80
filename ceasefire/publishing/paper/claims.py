"""Choose each sentence about a result by a condition on the numbers, so that text and results cannot disagree.

A claim has one or more *cases*, each with a condition and a sentence. The first case whose condition is true is
printed; an empty condition is always true. If no case applies, building the full paper fails, and a reduced paper
prints the first sentence with a warning. The findings page and the README print the same sentences as Markdown.

Conditions use a small expression language, which is parsed and never passed to ``eval``::

    low("reliability.effect.0.22") > high("reliability.effect.0.1") and value("reliability.effect.0.1") > 0
    contains("speed.deadline", 0) and abs(value("speed.deadline")) < 0.05

The functions take the name of a number: ``value``, ``known``, and for its interval ``low``, ``high``, ``width`` and
``contains(name, x)``. They can be combined with ``+ - * /``, comparisons, ``abs``, ``and`` and ``or``.

There is no ``not``. A comparison with a missing value is false, and negating it would support a claim without evidence.
"""

from __future__ import annotations

import ast
import math
import operator
import re
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Annotated, Any

from pydantic import BaseModel, ConfigDict, Field

from analysis.wording.named_numbers import NamedEstimate, printed
from ceasefire.publishing.paper.model_inputs import SOURCED, frameworks, parameters
from ceasefire.publishing.paper.plan import read_source
from ceasefire.publishing.paper.selections import look_up
from environment.errors import BadInput, CeasefireError
from environment.frameworks.names import PLAN
from environment.support.formatting import typeset

CLAIMS = "claims.toml"
HOLDS, UNSUPPORTED, ABSENT = "holds", "not supported", "no results"
INTERVAL = "90% interval"
FUNCTIONS: Mapping[str, Callable[..., float]] = {
    "value": lambda number: number.value,
    "low": lambda number: number.low,
    "high": lambda number: number.high,
    "width": lambda number: number.high - number.low,
    "known": lambda number: not math.isnan(number.value),
    "contains": lambda number, x: number.low <= x <= number.high,
}
OPERATORS: Mapping[type[ast.AST], Callable[..., Any]] = {
    ast.Gt: operator.gt, ast.GtE: operator.ge, ast.Lt: operator.lt, ast.LtE: operator.le, ast.Eq: operator.eq,
    ast.Add: operator.add, ast.Sub: operator.sub, ast.Mult: operator.mul,
    ast.Div: lambda one, two: one / two if two else math.nan, ast.And: all, ast.Or: any, ast.USub: operator.neg,
}  # fmt: skip
ALLOWED = f"a comparison that uses only {', '.join(FUNCTIONS)}, abs, `and`, `or` and + - * /"
FORMS: Mapping[str, str] = {
    "n": "{text}",
    "ci": "{text} {interval}",
    "pct": "{percent}%",
    "pctci": "{percent}% {percent_interval}",
    "pts": "{percent_points} {percent_interval}",
    "less-pct": "{less_percent}%",
    "signed": "{signed_text} {interval}",
    "change": "{signed_percent}% {percent_interval}",
    "more": "{signed_percent_points} {percent_interval}",
    "shift": "{signed_percent} {percent_interval}",
    "signed-pct": "{signed_percent}%",
    "points": "{whole_points}",
    "less-points": "{less_whole_points}",
    "signed-points": "{signed_whole_points}",
    "signed-whole": "{signed_whole}",
    "span": "{percent_low} to {percent_high}%",
    "hundred": "{percent}",
    "guess": "{percent} {percent_range}",
    "guesspct": "{percent}% {percent_range}",
    "guesspts": "{percent_points} {percent_range}",
    "interval": "{named_range}",
    "runs-from": "{extent}",
    "what": "{what}",
}
"""Markdown templates for the number-formatting functions of paper/lib.typ. `texts_of` supplies their fields."""
NUMBERS = re.compile(rf"#(?:{'|'.join(FORMS)})\(\"([^\"]+)\"")
"""Matches a call such as ``#pct("NAME")`` in the paper's text, and captures the number's name."""
CALL = re.compile(r"#([\w-]+)\(\"([^\"]+)\"(?:, \"([^\"]+)\")?\)")
RAW = re.compile(r"#raw\(what\((\"[^\"]+\")\)\)")
UNITS = {"d": "days", "h": "hours", "share": "", "probability": "", "log-odds": ""}


class UnsupportedClaim(CeasefireError):
    """The numbers do not support a claim of the paper."""


class ClaimCase(BaseModel):
    """One wording of a claim: the sentence `say`, which may be printed if the condition `when` is true or empty."""

    model_config = ConfigDict(extra="forbid", frozen=True)
    when: str = ""
    say: str


class Claim(BaseModel):
    """A statement about a result: its topic, and its alternative wordings in order of precedence."""

    model_config = ConfigDict(extra="forbid", frozen=True)
    about: str
    cases: Annotated[tuple[ClaimCase, ...], Field(min_length=1)]

    def numbers(self) -> list[str]:
        """Return the names of all numbers that the claim's conditions and sentences use."""
        names = (name for case in self.cases for name in (*NUMBERS.findall(case.say), *named(case.when)))
        return list(dict.fromkeys(names))


@dataclass(frozen=True)
class Verdict:
    """The result of checking one claim of the paper against the simulated numbers.

    Attributes
    ----------
    say, when
        The sentence and condition of the case that applies, or of the first case if none does.
    verdict
        `HOLDS`, `UNSUPPORTED`, or `ABSENT` if the study that the claim needs has not been run.
    case, cases
        The position of the chosen case, counted from 1, and the number of cases.
    looked_at
        The names of the numbers in the chosen condition.
    """

    name: str
    about: str
    say: str
    when: str
    verdict: str
    case: int
    cases: int
    looked_at: tuple[str, ...]


def load_claims(sources: Path) -> dict[str, Claim]:
    """Read ``claims.toml`` from a folder and return the claims by name. Raise `BadInput` if the file is invalid."""
    return read_source(
        sources / CLAIMS, lambda raw: {name: Claim.model_validate(table) for name, table in raw.items()}
    )


def studies_of(numbers: Mapping[str, NamedEstimate]) -> list[str]:
    """Return the names of the studies that the numbers come from, without duplicates."""
    return list(dict.fromkeys(name.partition(".")[0] for name in numbers))


def judge(claims: Mapping[str, Claim], numbers: Mapping[str, NamedEstimate]) -> dict[str, Verdict]:
    """Return a verdict for every claim. Raise `BadInput` for an invalid condition or an unknown number."""
    stored = {*studies_of(numbers)}

    def judged(name: str, claim: Claim) -> Verdict:
        chosen, verdict = 0, ABSENT
        if {asked.partition(".")[0] for asked in claim.numbers()} <= stored:
            # Evaluate every condition, so that a mistake in a later case is also reported.
            true = [k for k, case in enumerate(claim.cases) if is_true(case.when, numbers, f"claim {name}")]
            chosen, verdict = (true[0], HOLDS) if true else (0, UNSUPPORTED)
        case, size = claim.cases[chosen], len(claim.cases)
        when, asked = " ".join(case.when.split()), tuple(named(case.when))
        return Verdict(name, claim.about, case.say, when, verdict, chosen + 1, size, asked)

    return {name: judged(name, claim) for name, claim in claims.items()}


def refuse_unsupported(verdicts: Mapping[str, Verdict], numbers: Mapping[str, NamedEstimate]) -> None:
    """Raise `UnsupportedClaim`, listing the conditions and their numbers, if the results contradict any claim."""
    failed = [each for each in verdicts.values() if each.verdict == UNSUPPORTED]
    lines = []
    for each in failed:
        asked = ((name, numbers[name]) for name in each.looked_at)
        lines += [f"  {each.name}: {each.when}"]
        lines += [f"    {name} = {number.text} {number.interval}".rstrip() for name, number in asked]
    if failed:
        raise UnsupportedClaim(
            f"the results do not support {len(failed)} of the paper's {len(verdicts)} claims:\n{'\n'.join(lines)}\n"
            f"Change the sentence or its condition in paper/{CLAIMS}, or add --draft to mark these claims instead."
        )


def is_true(condition: str, numbers: Mapping[str, NamedEstimate], where: str) -> bool:
    """Evaluate a claim's condition on the numbers and return the result. An empty condition is true.

    Raises
    ------
    BadInput
        If the condition uses unsupported syntax or an unknown number.
    """

    def evaluate(node: ast.expr) -> Any:
        match node:
            case ast.BoolOp(op=op, values=parts):  # no short circuit, so that every mistake is reported
                return OPERATORS[type(op)]([evaluate(part) for part in parts])
            case ast.Compare(left=left, ops=ops, comparators=others):
                values = [evaluate(part) for part in (left, *others)]
                pairs = zip(ops, values, values[1:], strict=False)
                return all(OPERATORS[type(op)](one, two) for op, one, two in pairs)
            case ast.BinOp(left=left, op=op, right=right):
                return OPERATORS[type(op)](evaluate(left), evaluate(right))
            case ast.UnaryOp(op=op, operand=inner):
                return OPERATORS[type(op)](evaluate(inner))
            case ast.Constant(value=int() | float() as constant) if not isinstance(constant, bool):
                return constant
            case ast.Call(func=ast.Name(id="abs"), args=[inner], keywords=[]):
                return abs(evaluate(inner))
            case ast.Call(
                func=ast.Name(id=name), args=[ast.Constant(value=str() as key), *more], keywords=[]
            ):
                return FUNCTIONS[name](look_up("number", key, numbers, where), *map(evaluate, more))
        raise KeyError(node)

    try:
        return not condition or bool(evaluate(_parsed(condition).body))
    except (SyntaxError, KeyError, TypeError, RecursionError, MemoryError, ValueError):
        raise BadInput("when", condition, ALLOWED, where=where) from None


def named(condition: str) -> list[str]:
    """Return the distinct names of the numbers in a condition, or an empty list if it cannot be parsed."""
    try:
        nodes = [*ast.walk(_parsed(condition or "0"))]
    except (SyntaxError, ValueError):
        return []
    calls = (node for node in nodes if isinstance(node, ast.Call))
    names = (arg.value for call in calls for arg in call.args[:1] if isinstance(arg, ast.Constant))
    return list(dict.fromkeys(name for name in names if isinstance(name, str)))


def _parsed(condition: str) -> ast.Expression:
    return ast.parse(" ".join(condition.split()), mode="eval")


def sentence(verdict: Verdict, numbers: Mapping[str, NamedEstimate]) -> str:
    """Return a claim's chosen sentence as Markdown, or an empty string if its study has not been run."""
    return "" if verdict.verdict == ABSENT else as_markdown(verdict.say, numbers)


def as_markdown(text: str, numbers: Mapping[str, NamedEstimate]) -> str:
    """Return a text with each Typst call, such as ``#pct("NAME")``, replaced by the formatted value."""

    def replaced(call: re.Match[str]) -> str:
        function, name, end = call.groups()
        return _number(FORMS[function], numbers[name]) if function in FORMS else _input(function, name, end)

    return CALL.sub(replaced, RAW.sub(r"`#what(\1)`", text)).replace("\\;", ";")


def texts_of(number: NamedEstimate) -> dict[str, str]:
    """Return every printed form of a number by key, including its interval as ``(1 to 5)``."""
    texts = printed(number) | {
        "whole": typeset(100 * number.value, 0),
        "less_whole": typeset(-100 * number.value, 0),
        "signed_whole": typeset(100 * number.value, 0, signed=True),
    }
    if math.isnan(number.low):
        return texts | {
            "percent_range": "",
            "named_range": "(too few runs for an interval)",
            "extent": "needs more runs for an interval",
        }
    ends = "{percent_low} to {percent_high}".format_map(texts)
    return texts | {
        "percent_range": f"({ends})",
        "named_range": f"({INTERVAL} {ends})",
        "extent": f"runs from {ends} ({INTERVAL})",
    }


def _number(form: str, number: NamedEstimate) -> str:
    texts = texts_of(number)
    for key in ("percent", "signed_percent", "whole", "less_whole", "signed_whole"):
        texts[f"{key}_points"] = f"{texts[key]} point{'' if texts[key].strip('+−') == '1' else 's'}"
    return form.format(**texts).rstrip()


def _input(function: str, name: str, end: str) -> str:
    """Format a parameter, a source's value, a framework's title or a tier's timing as paper/lib.typ does."""
    if function == "sourced":
        return SOURCED[name]
    if function == "fw":
        return str(frameworks()[name]["title"])
    if function == "hours":
        return f"{frameworks()[PLAN][name][end]} hours"
    parameter = parameters()[name]
    with_unit = f"{parameter['value']} {UNITS.get(parameter['unit'], parameter['unit'])}".rstrip()
    return {"p": with_unit, "ppct": f"{parameter['percent']}%", "prange": parameter["range"]}[function]
