"""The search's finding uses the same three verdicts as every other answer."""

import pytest

from ceasefire.solvers.design.finding import describe_proposal
from ceasefire.solvers.design.objectives import NAMES, Objectives

PLAN = Objectives(exploitability=100.0, violence=20.0, war=0.004, cost=10.0)
"""The small amounts are 5, 1, 0.001 and 0.5."""


@pytest.mark.parametrize(
    ("proposal", "words"),
    [
        (Objectives(94.0, 19.1, 0.0049, 10.4), "has lower exploitability than the plan"),
        (
            Objectives(96.0, 18.9, 0.0051, 10.0),
            "has lower violence than the plan, but higher risk of direct war",
        ),
        (Objectives(100.0, 20.0, 0.004, 10.6), "has higher cost than the plan"),
        (
            Objectives(96.0, 20.9, 0.0031, 10.0),
            "differs from the plan by less than 5% in exploitability, violence and cost, "
            "and by less than 0.1 percentage points in risk of direct war",
        ),
    ],
)
def test_a_solved_difference_is_named_only_if_it_is_not_small(proposal, words):
    assert describe_proposal(PLAN, proposal, NAMES, is_exact=True) == f"the proposed one {words}"


def test_simulated_values_without_intervals_decide_nothing():
    halved = Objectives(50.0, 10.0, 0.002, 5.0)
    assert describe_proposal(PLAN, halved, NAMES, is_exact=False).startswith("these runs cannot tell")
