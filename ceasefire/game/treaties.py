"""The treaties and doctrines that a mediator can choose, and the cease-fires that follow from them.

``python -m ceasefire.game.treaties`` stores the current model version's `package_values`, before its first release.
"""

from __future__ import annotations

from functools import cache, lru_cache
from itertools import product
from pathlib import Path
from typing import NamedTuple

import numpy as np

from agents.talks.preferences import Floats
from analysis.estimation.arms import Arm
from analysis.estimation.estimates import Estimate
from analysis.estimation.quantities import ATTACKS, QUANTITIES, SURVIVAL_TO_HORIZON, columns_needed
from analysis.estimation.quantity_estimates import estimate, estimate_change
from analysis.estimation.residuals import RESIDUAL_COLUMNS
from environment.errors import BadInput, nearest
from environment.support.formatting import listed
from environment.talks.packages import Space, code_of, issue_of
from environment.talks.parameters import FLEXIBLE
from experiments.designs.study import DEFAULT_SEED
from experiments.settings.scenario import Scenario
from experiments.talks import terms
from experiments.talks.engine import worth_of
from experiments.talks.one_package import calibrated_runs
from experiments.talks.setting import Setting, resolve_talks
from experiments.uncertainty.parameter_sets import COLUMN
from experiments.versioning import earlier_versions
from experiments.versioning.identity import SEMANTICS


class Term(NamedTuple):
    """An option of an issue: its name in the model, its label beside the issue, and words that stand alone."""

    name: str
    label: str
    short: str


class OpenIssue(NamedTuple):
    """An issue on the mediator's table. Its options run from Ukraine's position to Russia's."""

    name: str
    topic: str
    hint: str
    options: tuple[Term, ...]


ISSUES = {
    "line": OpenIssue(
        "Front line", "the front line",
        "A zone or a cession removes Ukraine's army from the rest of Donetsk oblast and weakens its defence.",
        (
            Term("current", "Current line", "current line"),
            Term("zone", "Demilitarised zone", "demilitarised zone"),
            Term("withdrawal", "Cession to Russia", "land ceded"),
        ),
    ),
    "deployment": OpenIssue(
        "Western troops", "Western troops", "They can fight an attack early, and can be drawn into a war.",
        (
            Term("forward", "On the line", "troops on the line"),
            Term("rear", "Behind the line", "troops in the rear"),
            Term("none", "None", "no troops"),
        ),
    ),
    "army": OpenIssue(
        "Ukraine's army", "the size of Ukraine's army", "A smaller army weakens Ukraine's defence.",
        (
            Term("uncapped", "No ceiling", "no army limit"),
            Term("800", "At most 800,000", "army of 800,000"),
            Term("600", "At most 600,000", "army of 600,000"),
        ),
    ),
    "sanctions": OpenIssue(
        "Sanctions on Russia", "sanctions", "Relief that can be withdrawn gives Russia something to lose.",
        (
            Term("kept", "Kept", "sanctions kept"),
            Term("phased", "Lifted in steps", "phased relief"),
            Term("lifted", "Lifted at once", "sanctions lifted"),
        ),
    ),
}  # fmt: skip
OPTIONS_ON_TABLE = tuple(option for name in ISSUES for option in issue_of(name).options)
RESPONSES = ("decline", "support", "force")
DAYS = 1095
RUNS = 400
MEASURES = {
    "survival": SURVIVAL_TO_HORIZON,
    "war_risk": "war-by",
    "cost": "cost",
    "attacks": ATTACKS,
    "lesser_violations": "lesser",
}
"""The quantity behind each measure: survival and direct war over three years; the others per year."""
FAILURES = ("renounced", "collapsed")
"""The quantities that say how cease-fires end without direct war."""


class Treaty(NamedTuple):
    """The name of one option for each of the `ISSUES`. The framework is always the plan, for 15 years."""

    line: str
    deployment: str
    army: str
    sanctions: str

    @property
    def code(self) -> int:
        """The code of the treaty's package in the model of talks."""
        return code_of({"guarantee": "multi-tier", "term": "15", **self._asdict()})

    @property
    def terms(self) -> dict[str, str]:
        """The option of each of the `ISSUES`."""
        return self._asdict()

    def with_term(self, issue: str, option: str) -> Treaty:
        """Return the treaty with another option on one issue."""
        return self._replace(**{issue: option})

    @property
    def words(self) -> str:
        """The four terms in a few words each."""
        chosen = zip(ISSUES.values(), self, strict=True)
        return ", ".join(term.short for issue, name in chosen for term in issue.options if term.name == name)

    @property
    def doctrines(self) -> list[Doctrine]:
        """The doctrines that the treaty allows. Force against a lesser violation needs troops in Ukraine."""
        lesser = RESPONSES[:2] if self.deployment == "none" else RESPONSES
        return [Doctrine(*pair) for pair in product(lesser, RESPONSES)]


class Doctrine(NamedTuple):
    """The promised `RESPONSES` to a lesser violation and to a major attack."""

    lesser: str
    major: str

    @property
    def settings(self) -> dict[str, str | int]:
        """The settings under which the partners announce and follow the doctrine."""
        return {
            "us.changes_per_year": 0,  # the player is the United States, whose stance is therefore not random
            "doctrine.lesser": self.lesser,
            "doctrine.major": self.major,
        }


TREATIES = tuple(
    Treaty(*(term.name for term in chosen)) for chosen in product(*(each.options for each in ISSUES.values()))
)


class Regime(NamedTuple):
    """A treaty with a doctrine. `conduct` is the actual response to major attacks, if it breaks the promise."""

    treaty: Treaty
    doctrine: Doctrine
    conduct: str | None = None

    def scenario(self, model_version: int) -> Scenario:
        """Return the scenario of the regime's cease-fires under a model version."""
        settings = {"scenario.days": DAYS, **self.doctrine.settings}
        broken = {"conduct.major": self.conduct} if self.conduct else {}
        return terms.ceasefire(setting_of(True, model_version), self.treaty.code, settings | broken)


def checked_treaty(*options: object) -> Treaty:
    """Return the treaty with these options, in the order of the `ISSUES`; raise `BadInput` for an unknown one."""
    pairs = zip(ISSUES.items(), options, strict=True)
    return Treaty(
        *(one_of(key, given, [term.name for term in issue.options]) for (key, issue), given in pairs)
    )


def checked_doctrine(treaty: Treaty, lesser: object, major: object) -> Doctrine:
    """Return a doctrine; raise `BadInput` if a response is unknown or the treaty rules it out."""
    doctrine = Doctrine(one_of("lesser", lesser, RESPONSES), one_of("major", major, RESPONSES))
    if doctrine not in treaty.doctrines:
        raise BadInput("lesser", lesser, "decline or support, because the treaty allows no Western troops")
    return doctrine


def one_of(field: str, given: object, names: list[str] | tuple[str, ...]) -> str:
    """Return a given name; raise `BadInput` if it is not among the allowed ones."""
    if str(given) not in names:
        raise BadInput(field, given, listed(names, "or"), nearest=nearest(str(given), names))
    return str(given)


@cache
def setting_of(firm: bool, model_version: int) -> Setting:
    """Return the talks over the `ISSUES` under a model version, with a firm or a flexible Russia."""
    settings = {"talks.on_the_table": " ".join(ISSUES), earlier_versions.KEY: model_version}
    return resolve_talks(settings=settings if firm else {**settings, **FLEXIBLE})


def values_file(model_version: int) -> Path:
    """Return the path of a model version's stored `package_values`."""
    return earlier_versions.FOLDER / f"{model_version}.npy"


@cache
def package_values(model_version: int) -> Floats:
    """Return the table of package values by which the sides judge drafts, in the order of `setting_of`.

    A released model version keeps its table, so that its talks replay however later releases value packages.
    """
    if values_file(model_version).is_file():
        return np.asarray(np.load(values_file(model_version), allow_pickle=False))
    return worth_of(setting_of(True, model_version)).table()


@cache
def treaty_places() -> list[int]:
    """Return the index of each of the `TREATIES` among the packages of `setting_of`."""
    space = setting_of(True, SEMANTICS).space
    return [space.place(treaty.code) for treaty in TREATIES]


@cache
def treaty_space() -> Space:
    """Return the packages of the `TREATIES`, in their order."""
    return Space(setting_of(True, SEMANTICS).space.choices[treaty_places()])


def measures(
    regime: Regime, runs: int, model_version: int, baseline: Regime | None = None
) -> dict[str, Estimate]:
    """Estimate the `MEASURES` of a regime, or its paired differences from a baseline, with Monte Carlo errors."""
    arm = _arm(regime, runs, model_version)
    return {
        name: estimate_change(QUANTITIES[key], arm, _arm(baseline, runs, model_version))
        if baseline
        else estimate(QUANTITIES[key], arm)
        for name, key in MEASURES.items()
    }


def failures(regime: Regime, runs: int, model_version: int) -> dict[str, Estimate]:
    """Estimate the shares of a regime's cease-fires that end in each of the `FAILURES`."""
    return {key: estimate(QUANTITIES[key], _arm(regime, runs, model_version)) for key in FAILURES}


@lru_cache(maxsize=512)
def _arm(regime: Regime, runs: int, model_version: int) -> Arm:
    """Simulate a regime. All regimes share their parameter sets and random numbers, whatever the seed of the talks."""
    columns = calibrated_runs(regime.scenario(model_version), DEFAULT_SEED, runs)
    needed = {*columns_needed([*MEASURES.values(), *FAILURES]), *RESIDUAL_COLUMNS, "replication", COLUMN}
    return Arm({name: columns[name] for name in needed}, DAYS)


if __name__ == "__main__":
    np.save(values_file(SEMANTICS), package_values(SEMANTICS))
    print(values_file(SEMANTICS))
