"""What the part for analysts asks the model, without a browser."""

from __future__ import annotations

from pathlib import Path

import pytest

from environment.errors import BadInput
from experiments.scenario import without_response
from page import analysts
from page.request import CeasefireRequest, alone


def test_monitors_alone_are_settings_that_the_command_line_takes() -> None:
    for choice in (
        {},
        {"scenario": "minsk"},
        {"framework": "article-5", "settings": {"scenario.days": 30.0}},
    ):
        asked = CeasefireRequest.parse(choice)
        assert alone(asked).resolved.digest() == without_response(asked.resolved).digest()


def test_a_comparison_says_where_two_courses_part() -> None:
    usual = CeasefireRequest.parse({"settings": {"scenario.days": 90.0}}).as_json()
    found = analysts.compare({"a": None, "b": usual, "runs": 60})
    assert [row["name"] for row in found["rows"]] and found["runs"] == 60
    one, other = found["parting"]
    assert one != other and found["apart"] > 0
    again = analysts.compare({"a": usual, "b": usual, "runs": 20})
    assert again["apart"] == 0 and again["example"] is None and again["parting"] is None


def test_a_framework_of_ones_own_is_checked_and_compared() -> None:
    text = analysts.framework_text({"framework": "multi-tier"})["text"]
    assert analysts.check_framework({"text": text})["clauses"]
    faults = analysts.check_framework({"text": text.replace("posterior_threshold", "posterior_treshold")})[
        "faults"
    ]
    assert any("posterior_threshold" in fault for fault in faults)
    own = CeasefireRequest.parse({"text": text, "settings": {"scenario.days": 30.0}}).as_json()
    assert analysts.compare({"b": own, "runs": 10})["runs"] == 10


def test_a_stored_run_can_be_watched(stored_sweep: Path) -> None:
    root, name = stored_sweep.parent, stored_sweep.name
    assert name in analysts.folders(root)
    found = analysts.stored(root, {"folder": name})
    assert found["points"] and found["runs"]
    run = analysts.stored_run(root, {"folder": name, "point": 0})
    assert "words" not in run and CeasefireRequest.parse(run).resolved
    with pytest.raises(BadInput, match="one of the list"):
        analysts.stored(root, {"folder": "../" + name})


def test_the_type_of_violator_is_among_the_settings() -> None:
    spec = next(each for each in analysts.settings()["parameters"] if each["key"] == "violator")
    asked = [CeasefireRequest.parse({"settings": {"violator": kind}}) for kind in spec["choices"]]
    digests = dict(zip(spec["choices"], (each.resolved.digest() for each in asked), strict=True))
    assert (
        len({*digests.values()}) == 3
        and digests[spec["value"]] == CeasefireRequest.parse({}).resolved.digest()
    )
