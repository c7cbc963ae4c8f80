"""Build the exhibit of one package: its terms, who would sign it, and what a blocked term would add."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import NamedTuple

from agents.talks.verdicts import Verdict
from analysis.answers.exhibit import Exhibit
from analysis.answers.exhibit_table import Bracket, ExhibitTable, Row
from analysis.answers.patterns import Pattern
from analysis.estimation.estimates import Estimate
from analysis.estimation.verdicts import Difference
from analysis.wording.notes import Note, Rank, basis
from analysis.wording.number_format import PERCENT, NumberFormat
from environment.support.formatting import MISSING, counted, listed
from environment.talks.packages import issues
from environment.talks.sentences import option_label, option_phrase, package_sentence
from experiments.settings.labels import part_words

type Table = list[list[str]]

FLEXIBLE_RUSSIA = "Russia, if flexible"
SIDES = ("Russia", "Ukraine")
TOPICS = {
    "line": "the front line",
    "guarantee": "the guarantee",
    "term": "the guarantee's term",
    "deployment": "Western troops",
    "monitoring": "monitoring",
    "army": "the size of Ukraine's army",
    "reconstruction": "reconstruction",
    "sanctions": "sanctions",
    "sequence": "the timing of the settlement",
    "binding": "whom the guarantee binds",
}
"""Each issue in words that follow "a red line on" or "a change on"."""
SHARES, RISKS = NumberFormat(PERCENT, 0), NumberFormat(PERCENT, 1)
FIRM = basis("Russia is firm. A flexible Russia crosses its red lines at a price.")
LIMITED = (
    "A package qualifies if its 95% interval is within the limit. Only packages that promised to qualify were "
    "simulated, so one that just qualifies can be missed."
)
STAKES = basis("Stakes and red lines are assumed.")
FAIR_SHARE = 0.5
"""A package has a fair chance of being signed if it has this share of the likeliest package's chance."""
HARDLY_ANY = 0.05
"""The share of drawn stakes that must allow some package, or else none has a fair chance."""
SIGNABLE = (
    f"A package is signable if its chance of being signed is at least {SHARES.level(FAIR_SHARE)} of the likeliest "
    "package's. The stated chances come from fresh draws of the stakes."
)
DOUBTFUL = 0.25
"""The share of drawn stakes that must reverse a side's verdict for a note to say so."""


class BlockedTerm(NamedTuple):
    """An `option` of an `issue`, the one-year survival that it would have `added`, and its `blockers`."""

    issue: str
    option: str
    added: Estimate
    blockers: Sequence[str]


class Search(NamedTuple):
    """How a package was chosen as the best.

    Attributes
    ----------
    packages, signable
        The number of packages with the options that the user fixed, and of those with a fair chance of being signed.
    qualifies
        Whether the package is signable and within the limits. If none is, it is only the most durable.
    limits
        The limits in words; empty if there are none.
    both_sign
        The share of drawn stakes under which both sides sign it, and nobody vetoes it.
    """

    packages: int
    signable: int
    qualifies: bool
    limits: str
    both_sign: Estimate
    blocked: Sequence[BlockedTerm]


@dataclass(frozen=True, repr=False)
class PackageFacts:
    """What is known about a package; `analysis.results.talks.package.PackageResults` describes most fields.

    `guarantee_title` is that of `environment.talks.packages.Space`. `given` and `notes` enter the exhibit.
    """

    package: Mapping[str, str]
    verdicts: Mapping[str, Verdict]
    acceptance: Mapping[str, Estimate]
    refusals: Mapping[str, Sequence[str]]
    vetoes: Sequence[str]
    survival: Estimate
    war_risk: Estimate
    changed: str
    package_values: str = "simulated"
    seed: int = 1
    guarantee_title: str = ""
    given: Sequence[str] = ()
    notes: Sequence[str] = ()
    search: Search | None = None


class PackageExhibit:
    """The parts of the exhibit about a package, some of which its chart shares."""

    def __init__(self, facts: PackageFacts) -> None:
        self._facts = facts
        self.has_ranges = facts.survival.p05 < facts.survival.p95
        self._bracket = Bracket.RANGE if self.has_ranges else Bracket.NOISE
        self.survival = self._with_bracket(facts.survival, SHARES)
        self.war_risk = self._with_bracket(facts.war_risk, RISKS)

    def _with_bracket(self, estimate: Estimate, numbers: NumberFormat, name: str = "") -> str:
        low, high = estimate.bounds(self.has_ranges)
        level = numbers.level(estimate.value)
        return f"{level} ({name}{numbers.span(low, high)})" if low < high else level

    def _chance(self, chance: Estimate, sides: Sequence[str]) -> str:
        """Return the chance that some sides sign, with its interval. A firm red line leaves no doubt."""
        is_ruled_out = any(self._facts.refusals[side] for side in sides)
        return SHARES.level(chance.value) if is_ruled_out else SHARES.with_interval(chance)

    def chance_of_signing(self, side: str) -> str:
        """Return a side's chance of signing with its interval."""
        return self._chance(self._facts.acceptance[side], [side])

    @property
    def both_sign(self) -> str:
        """The chance that both sides sign the best package, with its interval."""
        assert self._facts.search
        return self._chance(self._facts.search.both_sign, SIDES)

    def _blocking(self, side: str) -> str:
        """Return the terms that block a side's signature, in words; empty if it accepts."""
        objection = self._facts.verdicts[side].objection
        return listed([TOPICS[issue] for issue in self._facts.refusals[side] or filter(None, [objection])])

    def _reply(self, side: str) -> str:
        """Return a side's verdict as a sentence."""
        verdict, refusals = self._facts.verdicts[side], self._facts.refusals[side]
        if verdict.accepts:
            return f"{side} prefers it to continued war."
        if refusals:
            lines = "lines" if len(refusals) > 1 else "line"
            return f"{side} rejects it because of its red {lines} on {self._blocking(side)}."
        if not verdict.objection:
            return f"{side} rejects it."
        if verdict.close:
            return f"{side} rejects it, but would sign after a change on {self._blocking(side)} alone."
        return (
            f"{side} rejects it even after any single change; one on {self._blocking(side)} would help most."
        )

    @property
    def verdict(self) -> str:
        """Who would sign the package, without a full stop."""
        refusing = [side for side in SIDES if not self._facts.verdicts[side].accepts]
        if len(refusing) > 1:
            return "Neither Russia nor Ukraine would sign this package"
        if refusing:
            return f"{refusing[0]} would not sign this package"
        if self._facts.vetoes:
            return (
                f"Russia and Ukraine would sign this package, but {listed(self._facts.vetoes)} would veto it"
            )
        return "Russia and Ukraine would sign this package"

    @property
    def finding(self) -> str:
        """The verdict, or for a signable best package its chance, without a full stop."""
        search = self._facts.search
        return _both_sign(search, "this package") if search and search.signable else self.verdict

    def _doubts(self) -> Iterator[str]:
        """Yield a note on each side whose verdict is often reversed under other stakes."""
        for side in SIDES:
            chance = self._facts.acceptance[side].value
            reversed_share = 1.0 - chance if self._facts.verdicts[side].accepts else chance
            if reversed_share >= DOUBTFUL:
                yield (
                    f"{side}'s verdict is for its most likely stakes, and is reversed in "
                    f"{SHARES.level(reversed_share)} of cases."
                )

    def _verdict_lines(self) -> list[str]:
        return [f"{self.verdict}.", *map(self._reply, SIDES)]

    def _search_lines(self, search: Search) -> list[str]:
        facts = self._facts
        survival = SHARES.level(facts.survival.value)
        signable = counted(search.signable, "signable package")
        both = f"{_both_sign(search, 'it')}."
        if not search.signable:
            packages = counted(search.packages, "package")
            none = f"In over {SHARES.level(1.0 - HARDLY_ANY)} of cases, both sides would sign none of {packages}."
            return [
                f"{none} The most durable would last a year in {survival} of runs.",
                *self._verdict_lines(),
            ]
        if not search.qualifies:
            none = Pattern.NO_CHOICE.line(limits=search.limits, options=signable)
            return [none, f"The most durable of them lasts a year in {survival} of runs. {both}"]
        opening = f"With {search.limits}, the" if search.limits else "The"
        return [f"{opening} most durable of {signable} lasts a year in {survival} of runs. {both}"]

    def _terms(self) -> Table:
        facts = self._facts
        rows = [
            [issue.title, option_label(issue.name, facts.package[issue.name], facts.guarantee_title)]
            for issue in issues()
            if issue.name in facts.package
        ]
        return [["issue", "term"], *rows]

    def _signing(self) -> Table:
        heads = ["side", f"chance of signing\n({Bracket.NOISE.value})", "blocked by"]
        sides = self._facts.verdicts
        rows = [[side, self.chance_of_signing(side), self._blocking(side) or MISSING] for side in sides]
        if self._facts.search:
            rows.append(["both, without a veto", self.both_sign, MISSING])
        return [heads, *rows]

    def _outlook(self) -> Table:
        has_bracket = self.has_ranges or self._facts.survival.low < self._facts.survival.high
        heads = ["if it is signed", f"chance\n({self._bracket.value})" if has_bracket else "chance"]
        return [heads, ["lasts a year", self.survival], ["direct war within a year", self.war_risk]]

    def _blocked(self) -> Table:
        """Return what each further term would add to survival, and who blocks it; empty if there is none."""
        blocked = self._facts.search.blocked if self._facts.search else ()
        rows = [
            Row(_name_of(term), term.added.value, Difference(term.added.corrected(len(blocked))))
            for term in blocked
        ]
        table = ExhibitTable(
            case_head="a further term",
            level_head="",
            numbers=RISKS,
            cases=rows,
            has_ranges=False,
            difference_head="would add, points",
        )
        cells = [[*row, listed(term.blockers)] for row, term in zip(table.rows, blocked, strict=True)]
        return [[*table.heads, "blocked by"], *cells] if blocked else []

    def _notes(self) -> Iterator[str]:
        facts = self._facts
        yield from facts.notes
        if facts.search and facts.search.signable:
            yield SIGNABLE
        else:
            yield from self._doubts()
        if FLEXIBLE_RUSSIA in facts.verdicts:
            yield FIRM
        yield STAKES
        if not facts.survival.low < facts.survival.high:
            yield Note(f"{facts.survival.runs} runs are too few for an interval of survival.", Rank.WARNING)
        yield Note(
            "The verdicts use each side's most likely stakes. A chance of signing is the share of stakes, drawn from "
            "their ranges, under which the side prefers the package to war.",
            Rank.METHOD,
        )
        if facts.search:
            yield "Packages are ranked by the length of the expected peace, which also counts the later years."
        if facts.search and facts.search.limits:
            yield LIMITED

    @property
    def _source(self) -> str:
        facts = self._facts
        size = f"{facts.survival.runs:,} runs and draws of the stakes, seed {facts.seed}"
        ranges = " The ranges hold most assumptions fixed." if self.has_ranges else ""
        return (
            f"Simulation ({size}), not a forecast. The sides' package values are {facts.package_values}. "
            f"The intervals cover only simulation noise.{ranges}"
        )

    def exhibit(self) -> Exhibit:
        """Return the exhibit."""
        search = self._facts.search
        heads, *rows = self._terms()
        if search:
            question = "Which package lasts longest, of those with a fair chance of being signed?"
            results = self._search_lines(search)
        else:
            question = "Would this package be signed, and would it last?"
            survival, risk = SHARES.level(self._facts.survival.value), RISKS.level(self._facts.war_risk.value)
            outlook = f"If signed, it lasts a year in {survival} of runs, with a yearly risk of direct war of {risk}."
            results = [*self._verdict_lines(), outlook]
        exhibit = Exhibit(
            question=question,
            results=results,
            heads=heads,
            rows=rows,
            further_tables=[table for table in (self._blocked(), self._signing(), self._outlook()) if table],
            given=self._facts.given,
            source=self._source,
        )
        return exhibit.with_notes(self._notes())

    def chart_notes(self) -> list[str]:
        """Return the package, and what the bars mean."""
        facts = self._facts
        bars = f"Bars: {Bracket.NOISE.value}s of simulation noise"
        if self.has_ranges:
            bars += f" for signing, and otherwise {Bracket.RANGE.value}s"
        package = f"The package: {package_sentence(facts.package, facts.guarantee_title)}."
        return [package, f"{bars} ({facts.survival.runs:,} runs)."]


def _both_sign(search: Search, package: str) -> str:
    return f"Both sides sign {package} in {SHARES.level(search.both_sign.value)} of cases"


def _name_of(term: BlockedTerm) -> str:
    return part_words("option", f"{term.issue}.{term.option}") or option_phrase(term.issue, term.option)
