"""The package ``best`` is the most durable one that both sides would sign."""

import pytest

import ceasefire
from environment.errors import BadInput
from tests.support.command_line import ceasefire as command

SMALL = {"talks.on_the_table": "line deployment sanctions sequence", "russia_position": "flexible"}
VERSION_14 = {"model_version": 14}


def best(terms="", settings=SMALL, runs=40, **options):
    return ceasefire.evaluate_package(
        f"best {terms}", settings=settings, runs=runs, progress=False, **options
    )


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
    assert "Both sides would sign none of 972 packages." in text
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
    assert (result.search.signable, result.package["deployment"]) == (5, "none")
    assert (result.survival.value, result.search.both_sign.value) == pytest.approx((0.92, 0.32), abs=0.0051)
    troops = result.search.blocked[0]
    assert (troops.option, troops.blockers) == ("rear", ["Russia's red line"]) and troops.added.low > 0


@pytest.mark.long
def test_the_best_package_for_a_flexible_russia_has_troops_in_the_rear():
    result = best(settings=VERSION_14 | {"russia_position": "flexible"}, runs=8)
    assert (result.search.signable, result.package["deployment"]) == (362, "rear")
