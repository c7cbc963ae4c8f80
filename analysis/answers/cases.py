"""Compare labelled cases on the same random numbers: which one leads, which are tied with it, and at what risk.

A case that is far behind is dismissed by a bound on the error, so a large study needs few differences.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import dataclass
from functools import cached_property
from typing import Literal

from analysis.charts.case_rows import Case
from analysis.estimation.reported import NORMAL_95, Estimate
from analysis.estimation.verdicts import SMALL_RATE, SMALL_RISK, SMALL_SHARE, SmallAmount, is_change
from analysis.wording import phrases
from environment.support.formatting import told_apart

RANKING_DECIMALS = 8
"""Estimates are rounded to this many decimals for ranking, so that floating-point noise does not break ties."""


@dataclass(frozen=True)
class Cases[Key]:
    """Labelled cases with their paired differences.

    Parameters
    ----------
    cases
        The cases by key, such as the number of a design point.
    difference
        Returns the paired estimate of one case minus another, given their keys, with its 95% Monte Carlo interval.
    war_difference
        The same for the risk of direct war, if that is to be compared.
    order
        Whether the highest or the lowest estimate leads, or the largest in size. For "largest", `difference` returns
        the difference in size.
    are_shares
        Whether the estimates are shares. A difference counts as small below one percentage point for shares, and
        otherwise below 5% of the leading estimate.
    small
        The size below which a difference counts as small, if the quantity declares its own.

    Examples
    --------
    >>> levels = {"a": Case("a", Estimate(0.74)), "b": Case("b", Estimate(0.73))}
    >>> cases = Cases(levels, lambda first, second: Estimate(0.01, -0.01, 0.03))
    >>> cases.best, cases.rivals
    (None, ['b'])
    """

    cases: Mapping[Key, Case]
    difference: Callable[[Key, Key], Estimate]
    war_difference: Callable[[Key, Key], Estimate] | None = None
    order: Literal["highest", "lowest", "largest"] = "highest"
    are_shares: bool = True
    small: SmallAmount | None = None

    @cached_property
    def ranked(self) -> list[Key]:
        """The keys of the cases, the leading one first. Equal cases keep their order."""
        return sorted(self.cases, key=self._score, reverse=True)

    def lead(self, first: Key, second: Key) -> Estimate:
        """Return how far one case is ahead of another, with an interval that allows for the number of cases."""
        if first == second:
            return Estimate(0.0, 0.0, 0.0, 0.0)
        difference = self.difference(first, second).corrected(self._comparisons)
        return difference.times(-1) if self.order == "lowest" else difference

    @property
    def _small(self) -> SmallAmount:
        if self.small:
            return self.small
        if self.are_shares:
            return SMALL_SHARE
        leader = self.cases[self.ranked[0]]
        return SMALL_RATE.of(leader.estimate.value)

    def leads(self, first: Key, second: Key) -> bool:
        """Return whether one case is ahead of another, by a difference that is neither small nor undecided."""
        return is_change(self.lead(first, second), self._small)

    def tie(self, first: Key, second: Key, both: str = "") -> str:
        """Return a clause saying that two cases are tied. `both` names the pair; the default joins their labels."""
        lead = self.lead(first, second)
        both = both or f"{self.cases[first].label} and {self.cases[second].label}"
        return phrases.tie(lead, both, small=self._small)

    @cached_property
    def best(self) -> Key | None:
        """The first of the ranking if it `leads` every other case; otherwise None."""
        if any(self._is_rival(key) for key in self.ranked[1:]):
            return None
        return self.ranked[0]

    @cached_property
    def rivals(self) -> list[Key]:
        """The cases that are tied with the first of the ranking, in their order."""
        return [key for key in self.ranked[1:] if self._is_rival(key)]

    def _is_rival(self, other: Key) -> bool:
        """Return whether a case is tied with the first of the ranking.

        The error of a difference is at most the sum of the two errors. Beyond the runner-up, a case that is behind even
        by that bound needs no paired estimate.
        """
        leader, runner_up = self.ranked[:2]
        leading_estimate = self.cases[leader].estimate
        largest_error = leading_estimate.error + self.cases[other].estimate.error
        gap = self._score(leader) - self._score(other)
        cautious_gap = Estimate.around(gap, NORMAL_95 * largest_error, leading_estimate.runs)
        if other != runner_up and cautious_gap.corrected(self._comparisons).low > self._small.size:
            return False
        return not self.leads(leader, other)

    def _score(self, key: Key) -> float:
        """Return the number by which a case is ranked; the highest leads."""
        value = round(self.cases[key].estimate.value, RANKING_DECIMALS)
        score_by_order = {"highest": value, "lowest": -value, "largest": abs(value)}
        return score_by_order[self.order]

    @cached_property
    def riskiest_and_safest(self) -> tuple[Key, ...]:
        """The tied leaders with the highest and the lowest risk of direct war; empty unless they clearly differ."""
        leaders = [self.ranked[0], *self.rivals]
        tied = [key for key in leaders if self.cases[key].war_risk.is_known]
        if self.war_difference is None or len(tied) < 2:
            return ()
        safest, *_, riskiest = sorted(tied, key=lambda key: self.cases[key].war_risk.value)
        difference = self.war_difference(riskiest, safest).corrected(self._comparisons)
        if is_change(difference, SMALL_RISK) and difference.value > 0:
            return riskiest, safest
        return ()

    def war_clause(self, period: str = "") -> str:
        """Return a clause on a clear difference in the risk of direct war among the tied leaders; empty if none.

        Risks are per year, unless a `period` such as " within five years" is given.
        """
        if not self.riskiest_and_safest:
            return ""
        riskiest, safest = (self.cases[key] for key in self.riskiest_and_safest)
        high, low = told_apart(riskiest.war_risk.value, safest.war_risk.value, 1)
        unit = "" if period else " a year"
        comparison = f"{riskiest.in_sentence} ({high}{unit}) than {safest.in_sentence} ({low})"
        return f"the risk of direct war{period} is clearly higher {comparison}"

    @property
    def _comparisons(self) -> int:
        """The number of comparisons of the leader with another case; at least one."""
        return max(len(self.cases) - 1, 1)
