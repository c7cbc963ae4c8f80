"""The search declines what the model leaves out, and names the nearest question."""

import doctest
import shlex

import pytest

import ceasefire
from analysis.estimation.vocabulary import Measure, vocabulary
from ceasefire.api.packages import _checked_package
from ceasefire.commands.typed_study import parse_grid
from environment.errors import BadInput
from environment.talks.packages import issue_of
from experiments.settings import omissions
from experiments.settings.omissions import OMISSIONS, omissions_in
from experiments.settings.scenario import resolve
from experiments.settings.search import all_meanings
from tests.support.command_line import printed


def test_docstring_examples_run():
    failed, attempted = doctest.testmod(omissions)
    assert attempted and not failed


@pytest.mark.slow_cases(4)
@pytest.mark.slow
@pytest.mark.parametrize(
    ("query", "limit", "nearest"),
    [
        ("winter", "no seasons", "ladder.deep_strike.gain"),
        ("civilian casualties", "no casualties", "--quantity violence"),
        ("energy truce", "no energy, air or sea truce", "--quantity outages"),
        ("naval cease-fire", "no energy, air or sea truce", "--quantity outages"),
        ("free-riding", "no free-riding", "state.Germany.reliability"),
        ("Russia's veto", "has no veto", "reliability=0"),
        ("Budapest", "no assurances", "ad-hoc"),
        ("US backstop", "not one setting", "state.USA.takes_part=0"),
        ("fortress belt", "no terrain or fortifications", "scale.halting.by_ukraine=0.85"),
        ("NATO membership", "no membership", "collective-defence"),
        ("demilitarised zone", "a term of the talks", "--package line=zone"),
        ("buffer zone", "no buffer zone", "withdraws from the rest of Donetsk oblast"),
        ("DMZ", "no buffer zone", "withdraws from the rest of Donetsk oblast"),
        ("territory", "a term of the talks", "withdraws from the rest of Donetsk oblast"),
    ],
)
def test_explain_states_the_limit_first(query, limit, nearest):
    first = " ".join(printed("run", "--explain", query).split("\n\n")[0].split())
    assert limit in first and nearest in first


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize(
    "call",
    [
        lambda: resolve(settings={"winter": 1}),
        lambda: resolve(settings={"framework.winter_pause": 1}),
        lambda: resolve(scenario="winter"),
        lambda: ceasefire.compare("winter-plan"),
        lambda: ceasefire.sweep("winter"),
        lambda: ceasefire.compare(winter=True),
        lambda: ceasefire.compare(changes={"season": "winter"}),
        lambda: ceasefire.sweep({"season": ["winter", "summer"]}),
        lambda: ceasefire.threshold("winter", survival=0.8),
        lambda: ceasefire.CeasefireModel(winter=1),
    ],
)
def test_a_refusal_states_the_limit_in_place_of_a_suggestion(call):
    with pytest.raises(BadInput, match=r"no seasons.*`ceasefire compare plan --change ladder") as refusal:
        call()
    assert refusal.value.nearest is None


def test_the_cost_of_losing_fortifications_is_that_of_the_talks():
    [cession] = [option for option in issue_of("line").options if option.name == "withdrawal"]
    [omission] = omissions_in("fortifications")
    assert omission.command.endswith(f"={dict(cession.scale)['halting.by_ukraine']}")


def test_a_missing_file_is_no_topic():
    with pytest.raises(BadInput) as refusal:
        resolve("winter.toml")
    assert "seasons" not in str(refusal.value)


def test_no_setting_is_taken_for_an_omission():
    assert [key for key in all_meanings() if omissions_in(key)] == []


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize("omission", OMISSIONS, ids=lambda omission: omission.words[:12])
def test_the_nearest_question_can_be_asked(omission):
    assert {*omission.keys} <= {*all_meanings(), *vocabulary(), "framework"}
    _, name, *words = shlex.split(omission.command)
    options = ceasefire.main.get_command(None, name).make_context(name, words).params
    changes = dict(pair.split("=") for pair in options.get("changes", ()))
    for framework in (word for word in words[:2] if word[0] != "-" and name == "compare"):
        resolve(framework, settings=changes)
    for key, values in parse_grid(options.get("varied", ())).items():
        assert len({resolve(settings={key: value}).digest() for value in values}) > 1
    for quantity in options.get("quantity") or ():
        Measure.named(quantity)
    _checked_package(options.get("package") or {})
