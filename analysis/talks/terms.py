"""Estimate which terms the talks of a study agree on, and how these change between its cases."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from functools import cached_property
from typing import NamedTuple

from analysis.answers.asking.experiment import Experiment
from analysis.answers.asking.shared_agreements import PointPair, SharedAgreements
from analysis.estimation.factorial import Effect, Factorial, Place, moved
from analysis.estimation.talks_quantities import AGREED, NO_DEAL, option_key, option_quantity
from analysis.talks.answer import standalone_label
from analysis.talks.guarantee_notes import NamedTalks
from environment.support.formatting import listed
from environment.talks.packages import PARTIES, RUSSIA, UKRAINE, Issue, Option, issues_in, refuse_added
from experiments.versioning.earlier_versions import version_number

GUARANTEE = "guarantee"


class OptionShare(NamedTuple):
    """An option of an issue, with the share of all talks that agree on it. Without an option, it is "no deal".

    An option `is_renamed` if its label is that of a given guarantee which takes its place.
    """

    issue: Issue
    option: Option | None
    factorial: Factorial
    is_renamed: bool = False

    @property
    def label(self) -> str:
        """The name of the option in sentences, tables and charts."""
        return standalone_label(self.option) if self.option else "no deal"

    @property
    def occurs(self) -> bool:
        """Whether any talks end with it."""
        return any(self.factorial.known.values())


class OptionChange(NamedTuple):
    """The paired change in an option's share."""

    share: OptionShare
    effect: Effect

    def strength(self) -> tuple[bool, float]:
        """Return a key that orders changes by whether they are clear, and then by size."""
        return self.effect.is_change, abs(self.effect.change.value)


def advantage_to_russia(option: Option) -> float:
    """Return a rank that grows with what an option gives Russia and takes from Ukraine, in land or default stakes."""
    russia, ukraine = (option.worth.get(PARTIES[side], (0.0, 0.0, 0.0))[1] for side in (RUSSIA, UKRAINE))
    return russia - ukraine + option.area_russia + option.area_ukraine


class Terms:
    """The shares of the options of some `asked` issues at each design point, and their paired changes.

    Each point is compared with the first level of each factor, or only of the study's reference. Nothing is averaged
    over factors, so that every change is between the same talks. `talks` has those of each design point, if known.
    """

    def __init__(
        self, experiment: Experiment, asked: Sequence[Issue], talks: Mapping[Place, NamedTalks]
    ) -> None:
        self._talks = talks
        version = version_number(experiment.facts.study.model_version())
        for issue in asked:
            refuse_added(version, "quantity", issue.name)
        by_name = {issue.name: issue for issue in issues_in(version)}
        self.asked = [by_name[issue.name] for issue in asked]
        self.other_issues = [issue for issue in by_name.values() if issue not in self.asked]
        self.layout = experiment.layout
        self.agreement = experiment.factorial(AGREED)
        no_deal = experiment.factorial(NO_DEAL)
        self._shares: dict[str, list[OptionShare]] = {}
        for issue in by_name.values():
            options = sorted(issue.options, key=advantage_to_russia, reverse=True)
            shares = [self._share(experiment, issue, option) for option in options]
            self._shares[issue.name] = [*shares, OptionShare(issue, None, no_deal)]
        self._shared: dict[PointPair, SharedAgreements] = {}

    def _share(self, experiment: Experiment, issue: Issue, option: Option) -> OptionShare:
        """Return the share of an option. One whose place a given guarantee takes gets the name of that guarantee."""
        factorial = experiment.factorial(option_key(issue, option))
        guarantees = [
            (name, setting.guarantee) for setting, name in self._talks.values() if issue.name == GUARANTEE
        ]
        holders = {name.strip("“”"): each for name, each in guarantees if each and each.option == option.name}
        if not any(each.is_own for each in holders.values()):
            return OptionShare(issue, option, factorial)
        option = replace(option, label=listed([*holders], "or"))
        measure = replace(factorial.measure, quantity=option_quantity(issue, option))
        return OptionShare(issue, option, Factorial(factorial.layout, measure), is_renamed=True)

    def _is_given(self, issue: Issue, place: Place) -> bool:
        """Return whether the talks of a design point have only one option of an issue on the table."""
        if place not in self._talks:
            return False
        space = self._talks[place].setting.space
        return any(space.has({issue.name: (option.name,)}).all() for option in issue.options)

    def shares(self, issue: Issue) -> list[OptionShare]:
        """Return an issue's options from the best for Russia to the best for Ukraine, and then "no deal"."""
        return self._shares[issue.name]

    def agreed_options(self, issue: Issue) -> list[OptionShare]:
        """Return the options of an issue on which any talks agree."""
        return [share for share in self.shares(issue) if share.option and share.occurs]

    def shown_shares(self, issue: Issue) -> list[OptionShare]:
        """Return the `agreed_options` and "no deal", which add up to all talks."""
        return [*self.agreed_options(issue), self.shares(issue)[-1]]

    @cached_property
    def pairs(self) -> list[PointPair]:
        """The pairs of design points that are compared, in the order of the design."""
        factors = self.agreement.compared_factors or range(len(self.layout.factors))
        pairs = []
        for factor in factors:
            first_level = self.agreement.first_known(factor)
            for end in self.agreement.known:
                start = moved(end, {factor: first_level})
                if start != end and start in self.agreement.known:
                    pairs.append(PointPair(factor, start, end))
        return pairs

    @cached_property
    def comparisons(self) -> int:
        """The number of changes for which their intervals allow: each pair, by each agreed option and agreement."""
        option_count = sum(len(self.agreed_options(issue)) for issue in self.asked)
        return len(self.pairs) * (option_count + 1)

    def effect(self, factorial: Factorial, pair: PointPair) -> Effect:
        """Estimate the change in a share of all talks."""
        return pair.effect(factorial, self.comparisons)

    def changes(self, pair: PointPair) -> list[OptionChange]:
        """Return the changes in the agreed options of the asked issues, the clear and large ones first."""
        shares = [share for issue in self.asked for share in self.agreed_options(issue)]
        changes = [OptionChange(share, self.effect(share.factorial, pair)) for share in shares]
        return sorted(changes, key=OptionChange.strength, reverse=True)

    @cached_property
    def leading_pair(self) -> PointPair | None:
        """The pair with the largest clear change or, in a study with a reference, the first with any clear change."""

        def priority(pair: PointPair) -> tuple[bool, float]:
            is_clear, size = max((change.strength() for change in self.changes(pair)), default=(False, 0.0))
            keeps_order = self.layout.factors[pair.factor].keeps_order
            return is_clear, 0.0 if keeps_order else size

        return max(self.pairs, key=priority, default=None)

    def shared(self, pair: PointPair) -> SharedAgreements:
        """Return the talks that agree at both points of a pair."""
        if pair not in self._shared:
            self._shared[pair] = SharedAgreements(self.layout, pair)
        return self._shared[pair]

    @cached_property
    def _open_issues(self) -> list[list[OptionShare]]:
        """The agreed options of each other issue on which the talks differ."""
        other_issues = [self.agreed_options(issue) for issue in self.other_issues]
        return [shares for shares in other_issues if len(shares) > 1]

    @property
    def trade_comparisons(self) -> int:
        """The number of changes in other issues for which their intervals allow."""
        return max(1, len(self.pairs) * sum(map(len, self._open_issues)))

    @cached_property
    def trades(self) -> dict[PointPair, list[OptionChange]]:
        """For each pair, the other issues that clearly move, each with its clear change that is most upward.

        These changes are among the talks that agree in both cases. Among all talks, every issue would seem to move
        whenever more talks agree.
        """
        return {pair: self._trades_in(pair) for pair in self.pairs}

    def _trades_in(self, pair: PointPair) -> list[OptionChange]:
        shared = self.shared(pair)
        if not shared.with_other_terms:
            return []
        trades = []
        for shares in self._open_issues:
            if self._is_given(shares[0].issue, pair.end):  # a line on it would only restate the case
                continue
            changes = [
                OptionChange(share, pair.effect(shared.restricted(share.factorial), self.trade_comparisons))
                for share in shares
            ]
            if any(change.effect.is_change for change in changes):
                trades.append(
                    max(changes, key=lambda change: (change.effect.is_change, change.effect.change.value))
                )
        return sorted(trades, key=OptionChange.strength, reverse=True)

    @cached_property
    def traded_issues(self) -> list[Issue]:
        """The other issues that clearly move in any pair, beginning with those of the `leading_pair`."""
        pairs = sorted(self.pairs, key=lambda pair: pair != self.leading_pair)
        traded = {trade.share.issue.name: trade.share.issue for pair in pairs for trade in self.trades[pair]}
        return list(traded.values())
