"""The runs that Ask derives for a chance of bad faith are those that a simulation gives."""

import pytest

from ceasefire.page.ask.bad_faith import derive_runs
from ceasefire.page.estimates import compared
from ceasefire.page.request import CeasefireRequest


@pytest.mark.slow
@pytest.mark.parametrize(("framework", "chance"), [("multi-tier", 0.25), ("snapback", 0.5)])
def test_derived_runs_have_the_same_bytes_as_simulated_ones(framework, chance):
    settings = {"bad_faith": chance, "violator": "strongly", "scenario.days": 90}
    question, derived, simulated = {"framework": framework, "settings": settings}, {}, {}
    derive_runs(question, 24, derived)
    compared(CeasefireRequest.parse(question), 24, simulated)
    assert len(simulated) == 3 and simulated.items() <= derived.items()
