"""The endpoints behind the web app's tools for analysts, tested without a browser."""

from __future__ import annotations

import pytest

from ceasefire.api.single import run
from ceasefire.page.request import CeasefireRequest, explanation, next_replication, playback
from ceasefire.page.tools import analysts
from environment.errors import BadInput
from experiments.settings.scenario import resolve
from experiments.uncertainty.parameter_sets import ordered_draws, set_index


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
