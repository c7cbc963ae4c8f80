"""`ceasefire list` names every built-in study, scenario, framework and quantity."""

import json
import re

import pytest

from analysis.estimation import quantity_names
from analysis.estimation.event_kinds import EVENTS
from analysis.estimation.talks_quantities import LISTED_QUANTITIES
from experiments.designs import study
from experiments.settings import scenario
from tests.support.command_line import ceasefire, printed

NAMES = {
    "studies": [*study.shipped_studies()],
    "scenarios": [*scenario.shipped()],
    "frameworks": scenario.listed_frameworks(),
    "quantities": [*quantity_names.NAMES.values(), *LISTED_QUANTITIES],
    "events": [*EVENTS],
}


def names_in(text):
    return re.findall(r"^  (\S+)", text, re.MULTILINE)


def test_the_list_has_every_name_that_the_other_commands_accept():
    text = printed("list")
    assert names_in(text) == [name for names in NAMES.values() for name in names]
    assert max(map(len, text.splitlines())) <= 100
    reliability = study.load_study("reliability")
    assert reliability.title in text and reliability.question not in text


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize("kind", NAMES)
def test_one_kind_is_listed_with_the_same_descriptions_in_text_and_json(kind):
    text, values = printed("list", kind), json.loads(printed("list", kind, "--format", "json"))
    assert [*values] == [kind]
    assert (
        names_in(text)
        == [entry.get("preferred_name", entry["name"]) for entry in values[kind]]
        == NAMES[kind]
    )
    for entry in values[kind]:
        assert entry["description"].strip()
        assert " ".join(entry["description"].split()) in " ".join(text.split())


def test_quantities_are_listed_by_topic_and_keep_their_released_names_in_json():
    assert re.findall(r"^ (\S.*)", printed("list", "quantities"), re.MULTILINE) == [
        *quantity_names.TOPICS,
        "Negotiations",
    ]
    entries = json.loads(printed("list", "quantities", "--format", "json"))["quantities"]
    assert {"strikes", "war-by", "spared", "gain", "major_attacks"} <= {entry["name"] for entry in entries}


def test_an_unknown_kind_is_refused_with_the_valid_ones():
    done = ceasefire("list", "study")
    assert done.exit_code == 2 and done.stdout == ""
    assert all(kind in done.stderr for kind in NAMES)
