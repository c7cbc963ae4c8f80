"""An answer says who acts in a tier, and what a war-year is."""

import pytest
from matplotlib.figure import Figure

import ceasefire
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
        assert ("the US-led response" in text) == is_named


@pytest.mark.slow
def test_a_sweep_of_pressure_defines_the_war_year_once(tmp_path, unrendered):
    settings = {"talks.on_the_table": "deployment", "worth.runs": 2}
    results = ceasefire.sweep(
        {"talks.pressure": [0, 1]}, settings=settings, runs=2, days=60, workers=1, out=tmp_path / "out"
    )
    chart = " ".join(text.get_text() for text in results.plot(Figure().subplots()).texts)
    for text in (str(results), chart, str(results.about(["agreed", "talks_days"]))):
        assert " ".join(text.split()).count("A war-year is") == 1
