"""Relations of the choice among options, on invented runs with a known truth."""

import pytest

from tests.api.test_design import TERMS, in_this_process, invented  # noqa: F401 - a fixture

pytestmark = pytest.mark.slow


def test_the_order_of_the_options_does_not_change_the_choice():
    def reordered(values):
        reference, *others = values.items()
        return dict([reference, *reversed(others)])

    terms = {name: reordered(values) for name, values in reversed(TERMS["named"].items())}
    assert invented({"named": terms}).settings == invented().settings


def test_a_limit_that_binds_nothing_gives_the_highest_survival():
    assert invented(limit={"war_risk": 0.5}).settings == {"reliability": 0.9, "arrival_hours": 9}
