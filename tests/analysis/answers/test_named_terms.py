"""An answer says who acts in a tier, and what a war-year is."""

import pytest

from analysis.wording.tier_actors import tier_actors
from experiments.settings.scenario import resolve
from tests.support.toy_designs import toy_results


def test_a_tier_has_actors_only_if_the_frameworks_agree_on_them():
    plan = resolve().framework
    european = resolve("multi-tier-europe").framework
    shared = {"tier 1": "Ukraine", "tier 2": "the coalition"}
    assert tier_actors([plan]) == shared | {"tier 3": "led by the United States"}
    assert tier_actors([plan, european]) == shared


@pytest.mark.slow
@pytest.mark.parametrize(("framework", "is_named"), [("multi-tier", True), ("multi-tier-europe", False)])
def test_an_answer_on_the_72_hours_names_the_united_states_if_it_leads(framework, is_named):
    design = {"framework": framework, "parameters": {"framework.tier_3.opens_hours": [72, 168]}}
    answer = toy_results(design, lambda _: 20).about("cost").answer()
    for text in (answer.question, answer.paragraph):
        assert ("tier 3 (led by the United States)" in text) == is_named
