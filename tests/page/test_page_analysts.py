"""The endpoints behind the web app's tools for analysts, tested without a browser."""

from __future__ import annotations

import pytest

from ceasefire.api.in_memory import results_in_memory
from ceasefire.api.running import configured
from ceasefire.api.single import run
from ceasefire.api.sweeps import comparison
from ceasefire.page.request import CeasefireRequest, alone, explanation, next_replication, playback
from ceasefire.page.tools import analysts
from environment.errors import BadInput
from environment.support.formatting import format_percent
from experiments.settings.scenario import resolve, without_response
from experiments.uncertainty.parameter_sets import ordered_draws, set_index


def test_the_monitoring_only_request_resolves_to_the_baseline_scenario() -> None:
    for choice in (
        {},
        {"scenario": "minsk"},
        {"framework": "article-5", "settings": {"scenario.days": 30.0}},
    ):
        asked = CeasefireRequest.parse(choice)
        assert alone(asked).resolved.digest() == without_response(asked.resolved).digest()


@pytest.mark.slow
def test_a_comparison_reports_the_first_differing_event() -> None:
    usual = CeasefireRequest.parse({"settings": {"scenario.days": 90.0}}).as_json()
    found = analysts.compare({"a": None, "b": usual, "runs": 60})
    assert [row["name"] for row in found["rows"]] and found["runs"] == 60
    one, other = found["parting"]
    assert one != other and found["apart"] > 0
    again = analysts.compare({"a": usual, "b": usual, "runs": 20})
    assert again["apart"] == 0 and again["example"] is None and again["parting"] is None


@pytest.mark.slow
def test_a_framework_of_ones_own_is_checked_and_compared() -> None:
    text = analysts.framework_text({"framework": "multi-tier"})["text"]
    assert analysts.check_framework({"text": text})["clauses"]
    faults = analysts.check_framework({"text": text.replace("posterior_threshold", "posterior_treshold")})[
        "faults"
    ]
    assert any("posterior_threshold" in fault for fault in faults)
    own = CeasefireRequest.parse({"text": text, "settings": {"scenario.days": 30.0}}).as_json()
    assert analysts.compare({"b": own, "runs": 10})["runs"] == 10


@pytest.mark.slow
def test_the_type_of_violator_is_among_the_settings() -> None:
    spec = next(each for each in analysts.settings()["parameters"] if each["key"] == "violator")
    asked = [CeasefireRequest.parse({"settings": {"violator": kind}}) for kind in spec["choices"]]
    digests = dict(zip(spec["choices"], (each.undrawn.digest() for each in asked), strict=True))
    assert (
        len({*digests.values()}) == 3
        and digests[spec["value"]] == CeasefireRequest.parse({}).undrawn.digest()
    )


@pytest.mark.slow
def test_two_settings_have_the_numbers_of_compare() -> None:
    settings = {"violator": "strongly", "scenario.days": 90.0}
    found = analysts.compare({"b": {"settings": settings, "seed": 2}, "runs": 12})["rows"][0]
    results = results_in_memory(configured(comparison((), settings), runs=12, seed=2))
    monitors, _, plan = results.answer().rows
    shares = [float(found[side].partition("%")[0]) / 100 for side in "ab"]
    assert [*map(format_percent, shares)] == [monitors[1], plan[1]]


@pytest.mark.slow
@pytest.mark.parametrize("fixed", [False, True])
def test_seed_and_replication_identify_the_cease_fire_of_run(fixed: bool) -> None:
    asked = {"seed": 4, "settings": {"violator": "strongly"}, "fixed_parameters": fixed}
    asked |= next_replication(CeasefireRequest.parse(asked), "lost")
    request = CeasefireRequest.parse(asked)
    story, k = playback(request), request.replication
    outcomes = run(seed=4, replication=k, violator="strongly", fixed_parameters=fixed).outcomes
    assert story["days"] == round(outcomes["days_survived"], 2) < 365
    assert story["parameter_set"] == (None if fixed else set_index(4, k))


@pytest.mark.long
def test_a_rerun_that_is_watched_ends_as_the_explanation_says() -> None:
    settings = {"violator": "strongly", "scenario.days": 90}
    asked = {
        "settings": settings,
        **next_replication(CeasefireRequest.parse({"settings": settings}), "collapse"),
    }
    for rerun in explanation(CeasefireRequest.parse(asked))["reruns"]:
        assert (
            not rerun["settings"].keys() & ordered_draws()[0].keys()
        )  # these would move the other parameters
        story = playback(CeasefireRequest.parse({**asked, "settings": settings | rerun["settings"]}))
        assert (story["ending"] == "survived") == rerun["held"]


def test_a_link_that_names_a_parameter_set_keeps_it() -> None:
    request = CeasefireRequest.parse({"version": 2, "replication": 16, "settings": {"scenario.days": 5}})
    assert request.resolved.values == resolve(settings=ordered_draws()[2], days=5).values
    assert playback(request)["parameter_set"] == 2
    with pytest.raises(BadInput, match="true or false"):
        CeasefireRequest.parse({"fixed_parameters": "no"})
