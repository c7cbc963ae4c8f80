"""From model version 15, a firm Russia refuses a term that the user has put into every package."""

import pytest

import ceasefire
from analysis.talks.guarantee_notes import refused_lines
from experiments.talks import engine
from experiments.talks.setting import resolve_talks

SMALL = {"talks.on_the_table": "line deployment sequence", "talks.hypotheses": 8, "worth.runs": 8}
SHORT = SMALL | {"talks.meetings": 1, "talks.horizon_days": 200}
INSISTED = [
    ("deployment", "rear"),
    ("deployment", "forward"),
    ("sequence", "cease-fire"),
    ("line", "current"),
]


def refused(**settings):
    return {issue for line in refused_lines(resolve_talks(settings=settings)) for issue in line.when}


@pytest.mark.parametrize(("issue", "option"), INSISTED)
def test_a_term_in_every_package_was_only_a_cost_up_to_version_14(issue, option):
    assert issue not in refused(**{f"table.{issue}": option, "model_version": 14})


def test_an_issue_that_is_off_the_table_is_no_refusal():
    assert refused(**{"talks.on_the_table": "line deployment"}) == {"line", "deployment"}


@pytest.mark.slow
@pytest.mark.parametrize(("issue", "option"), INSISTED)
def test_talks_that_insist_on_a_package_that_is_ruled_out_never_agree(issue, option):
    ruled_out = ceasefire.evaluate_package({issue: option}, settings=SMALL, runs=4, progress=False)
    assert issue in ruled_out.refusals["Russia"]
    insisting = SHORT | {f"table.{issue}": option}
    assert not any(engine.simulate(resolve_talks(settings=insisting), 1, run)["agreed"] for run in range(12))
    [warning] = [
        line
        for line in ceasefire.talks(settings=insisting, progress=False).answer().warnings
        if "red line" in line
    ]
    assert warning.startswith("Russia refuses every package, because each crosses its red line “no ")
    assert (
        issue in ceasefire.evaluate_package("", settings=insisting, runs=4, progress=False).refusals["Russia"]
    )
