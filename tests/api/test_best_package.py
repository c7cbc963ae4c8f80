"""The package ``best`` is the most durable one with a fair chance of being signed."""

import numpy as np
import pytest

import ceasefire
from agents.talks.preferences import FEATURES, PEACE
from analysis.talks.package_exhibit import PackageExhibit
from ceasefire.api.best_package import CHOOSING_DRAWS, Packages, with_fair_chance
from environment.errors import BadInput
from environment.talks.packages import RUSSIA
from experiments.talks.setting import resolve_talks
from tests.support.command_line import ceasefire as command

SMALL = {"talks.on_the_table": "line deployment sanctions sequence", "russia_position": "flexible"}
VERSION_14 = {"model_version": 14}


def best(terms="", settings=SMALL, runs=40, **options):
    return ceasefire.evaluate_package(
        f"best {terms}", settings=settings, runs=runs, progress=False, **options
    )


def signed_in(*draws):
    """Return which of 100 draws allow each package, given the range of draws for each."""
    return np.column_stack([np.isin(np.arange(100), each) for each in draws])


@pytest.mark.parametrize(
    ("signed", "fair"),
    [
        (signed_in(range(40), range(20), range(19)), [True, True, False]),
        (signed_in(range(3), range(3, 6), range(0)), [True, True, False]),
        (signed_in(range(4), range(4), range(0)), [False, False, False]),
    ],
    ids=["half the best chance", "rare packages that add up", "hardly any draws"],
)
def test_a_fair_chance_is_half_that_of_the_likeliest_package(signed, fair):
    assert with_fair_chance(signed).tolist() == fair


def test_no_number_of_runs_reaches_the_draws_that_choose_the_package():
    with pytest.raises(BadInput, match="runs"):
        best(runs=CHOOSING_DRAWS.start)


def test_a_package_that_the_most_likely_stakes_rule_out_can_be_signable(monkeypatch):
    """A lasting peace without incidents, in which Russia's likeliest gain from either package is just below 0."""
    monkeypatch.setattr("ceasefire.api.best_package.CHOOSING_DRAWS", CHOOSING_DRAWS[:20])
    settings = {"talks.on_the_table": "binding", "russia_position": "flexible"}
    setting = resolve_talks(settings=settings)
    table = np.zeros((4, setting.space.size + 1, len(FEATURES)))
    table[..., PEACE] = 1.0
    gain = Packages(setting, table, 1, 4).likely_gains[:, RUSSIA].max()
    setting = resolve_talks(settings=settings | {"stakes.line.current.russia": -gain - 0.01})
    packages = Packages(setting, table, 1, 4)
    assert (packages.likely_gains[:, RUSSIA] < 0.0).all()
    assert packages.signable(np.array([True, True])).all()
    assert packages.signable(np.array([False, True])).tolist() == [False, True]


@pytest.mark.slow
def test_under_collective_defence_the_best_package_has_a_fair_chance():
    """In model version 15, the most likely stakes allow no package, but half of the drawn ones do."""
    result = best(settings={"model_version": 15}, framework="collective-defence")
    assert result.search.qualifies and result.search.both_sign.value > 0.1
    assert "Both sides sign it in" in result.answer().results[0]
    assert PackageExhibit(result).finding.startswith("Both sides sign this package in")
    terms = {issue: option for issue, option in result.package.items() if issue != "guarantee"}
    named = ceasefire.evaluate_package(
        terms, framework="collective-defence", settings={"model_version": 15}, runs=40, progress=False
    )
    assert named.acceptance == result.acceptance
    assert any("is reversed in" in note for note in named.answer().notes)


@pytest.mark.slow
def test_the_best_package_is_signed_and_has_the_options_that_were_fixed():
    result = best("sanctions=lifted")
    assert result.package["sanctions"] == "lifted" and result.search.qualifies
    assert all(verdict.accepts for verdict in result.verdicts.values()) and not result.vetoes
    assert all(term.issue != "sanctions" and term.blockers for term in result.search.blocked)
    named = ceasefire.evaluate_package(result.package, settings=SMALL, runs=40, progress=False)
    assert named.survival == result.survival and named.search is None


@pytest.mark.long
def test_a_limit_on_the_risk_of_war_removes_the_troops():
    settings = VERSION_14 | {"russia_position": "flexible"}
    result = best(settings=settings, runs=400, limit={"war_risk": "0.3%"})
    assert (
        result.search.qualifies and result.package["deployment"] == "none" and result.war_risk.high <= 0.003
    )
    assert (
        result.answer()
        .results[0]
        .startswith("With the yearly risk of direct war at most 0.3%, the most durable")
    )


@pytest.mark.slow
def test_a_limit_that_no_package_meets_is_reported():
    result = best(limit={"war_risk": 0})
    assert not result.search.qualifies and "is shown to qualify" in result.answer().results[0]


@pytest.mark.slow
def test_if_no_package_is_signable_the_answer_names_who_refuses():
    done = command("talks", "--package", "best,deployment=forward", "--runs", "8")
    text = " ".join(done.stdout.split())
    assert "In over 95% of cases, both sides would sign none of 972 packages." in text
    assert "Russia rejects it because of its red line" in text and "on Western troops" in text.replace(
        "line, ", ""
    )


@pytest.mark.parametrize(
    ("package", "limit", "message"),
    [
        ("line=zone", {"war_risk": 0.01}, "only for the package best"),
        ("best", {"contribution": 0.1}, "needs no baseline"),
        ("best", {"war_risk": "low"}, "a number for war_risk"),
    ],
)
def test_a_limit_that_cannot_apply_is_refused(package, limit, message):
    with pytest.raises(BadInput, match=message):
        ceasefire.evaluate_package(package, limit=limit)


@pytest.mark.long
def test_the_best_package_for_a_firm_russia_has_no_troops():
    """With seed 1 and 2,000 runs. The figures are rounded, so an error of one point fails."""
    result = best(settings=VERSION_14, runs=2000)
    assert (result.search.signable, result.package["deployment"]) == (72, "none")
    assert (result.survival.value, result.search.both_sign.value) == pytest.approx((0.92, 0.32), abs=0.0051)
    troops = result.search.blocked[0]
    assert (troops.option, troops.blockers) == ("rear", ["Russia's red line"]) and troops.added.low > 0


@pytest.mark.long
def test_the_best_package_for_a_flexible_russia_has_troops_in_the_rear():
    result = best(settings=VERSION_14 | {"russia_position": "flexible"}, runs=8)
    assert (result.search.signable, result.package["deployment"]) == (367, "rear")
