"""The guarantee as a fifth term of a draft: what it promises, how the parties value it, and who objects to it.

It is a doctrine under the plan, and not the issue ``guarantee`` of ``ceasefire talks``, which chooses a framework.
``python -m ceasefire.game.guarantees`` stores the current model version's `guarantee_values`, before its first release.
"""

from __future__ import annotations

from functools import cache
from pathlib import Path
from typing import NamedTuple

import numpy as np

from agents.talks.preferences import REFUSED, Floats
from agents.talks.verdicts import Verdict, verdict
from ceasefire.game.treaties import ISSUES, TREATIES, Doctrine, OpenIssue, Regime, Term, Treaty, treaty_space
from environment.errors import BadInput
from environment.talks.packages import EUROPE
from experiments.talks.engine import worth_of
from experiments.talks.setting import resolve_talks
from experiments.versioning import earlier_versions
from experiments.versioning.identity import SEMANTICS

GUARANTEES = {
    "force": Doctrine("support", "force"),
    "support": Doctrine("support", "support"),
    "decline": Doctrine("decline", "decline"),
}
"""The doctrine that each guarantee promises, from the strongest to the weakest."""
GUARANTEE = OpenIssue(
    "Your guarantee",
    "the guarantee",
    "What you and your partners promise to do if Russia breaks the cease-fire. Ukraine always defends itself.",
    (
        Term("force", "Force", "guarantee of force"),
        Term("support", "Support", "guarantee of support"),
        Term("decline", "Stay out", "no guarantee"),
    ),
)
DRAFT_ISSUES = ISSUES | {"guarantee": GUARANTEE}
FIRST_MODEL = 11
"""The first model version under which the guarantee can be negotiated."""
VALUE_RUNS = 1000


class Draft(NamedTuple):
    """A treaty with one of the `GUARANTEES`."""

    treaty: Treaty
    guarantee: str

    @property
    def terms(self) -> dict[str, str]:
        """The option of each of the `DRAFT_ISSUES`."""
        return self.treaty.terms | {"guarantee": self.guarantee}

    @property
    def words(self) -> str:
        """The five terms in a few words each."""
        return f"{self.treaty.words}, {guarantee_words(self.guarantee)}"

    @property
    def regime(self) -> Regime:
        """The treaty under the doctrine that the guarantee promises."""
        return Regime(self.treaty, GUARANTEES[self.guarantee])

    def with_term(self, issue: str, option: str) -> Draft:
        """Return the draft with another option on one issue."""
        if issue == "guarantee":
            return Draft(self.treaty, option)
        return Draft(self.treaty.with_term(issue, option), self.guarantee)


DRAFTS = tuple(Draft(treaty, guarantee) for treaty in TREATIES for guarantee in GUARANTEES)
PLACES = {draft: place for place, draft in enumerate(DRAFTS)}


class Change(NamedTuple):
    """A change of one term of a draft, with the place of the result among the `DRAFTS`."""

    issue: str
    option: str
    place: int


def guarantee_words(guarantee: str) -> str:
    """Return a guarantee in words that stand alone."""
    return next(term.short for term in GUARANTEE.options if term.name == guarantee)


def values_file(model_version: int) -> Path:
    """Return the path of a model version's stored `guarantee_values`."""
    return earlier_versions.FOLDER / f"{model_version}-guarantees.npy"


@cache
def guarantee_values(model_version: int) -> Floats:
    """Return a table like `game.treaties.package_values` for each of the `GUARANTEES`, as if it will be kept."""
    if model_version < FIRST_MODEL:
        raise BadInput("model_version", model_version, f"{FIRST_MODEL} or later for a draft with a guarantee")
    if values_file(model_version).is_file():
        return np.asarray(np.load(values_file(model_version), allow_pickle=False))
    return np.array([simulated_values(guarantee, model_version) for guarantee in GUARANTEES])


def simulated_values(guarantee: str, model_version: int) -> Floats:
    """Simulate the table of package values under one guarantee, over the calibrated parameter sets."""
    settings = {
        "talks.on_the_table": " ".join(ISSUES),
        earlier_versions.KEY: model_version,
        "worth.runs": VALUE_RUNS,
        **GUARANTEES[guarantee].settings,
    }
    return worth_of(resolve_talks(settings=settings)).table()


@cache
def _changes(draft: Draft) -> list[Change]:
    return [
        Change(key, term.name, PLACES[draft.with_term(key, term.name)])
        for key, issue in DRAFT_ISSUES.items()
        for term in issue.options
        if term.name != draft.terms[key]
    ]


def wanted_change(draft: Draft, gains: Floats, side: int) -> Change:
    """Return the smallest single change that would win a side's signature, or else the one that helps most."""
    ranked = sorted(_changes(draft), key=lambda change: gains[change.place, side])
    return next((change for change in ranked if gains[change.place, side] >= 0.0), ranked[-1])


@cache
def _acceptance(treaty: Treaty, side: int) -> Verdict:
    """Return the verdict of a side that accepts a treaty, which names the red lines that the treaty crosses."""
    return verdict(treaty_space(), np.zeros(len(TREATIES)), TREATIES.index(treaty), side)


def side_verdict(draft: Draft, gains: Floats, side: int) -> Verdict:
    """Return Russia's or Ukraine's verdict by the rule of `agents.talks.verdicts.verdict`, over all five terms.

    `gains` are the parties' gains from the `DRAFTS`, with shape (243, parties).
    """
    accepted, gain = _acceptance(draft.treaty, side), gains[PLACES[draft], side]
    if gain >= 0.0:
        return accepted
    change = wanted_change(draft, gains, side)
    is_close = bool(gains[change.place, side] >= 0.0)
    issue = accepted.red_lines[0] if gain <= REFUSED and not is_close else change.issue
    return accepted._replace(accepts=False, objection=issue, close=is_close)


def europe_objections(draft: Draft, gains: Floats) -> dict[str, Draft]:
    """Return, by issue, the drafts that Europe prefers: the same without troops, or with support instead of force."""
    others = {"deployment": draft.with_term("deployment", "none")}
    if draft.guarantee == "force":
        others["guarantee"] = draft.with_term("guarantee", "support")
    own = gains[PLACES[draft], EUROPE]
    return {issue: other for issue, other in others.items() if gains[PLACES[other], EUROPE] > own}


def europe_verdict(draft: Draft, gains: Floats) -> Verdict:
    """Return Europe's verdict. Of two objections, it names one that would be enough to meet, if there is one."""
    preferred = europe_objections(draft, gains)
    enough = [issue for issue, other in preferred.items() if not europe_objections(other, gains)]
    return Verdict("Europe", not preferred, next(iter(enough or preferred), None), bool(enough), ())


if __name__ == "__main__":
    np.save(values_file(SEMANTICS), guarantee_values(SEMANTICS))
    print(values_file(SEMANTICS))
