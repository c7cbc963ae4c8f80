"""A refusal names its reason, and the mediator stays within the red lines that have been stated."""

from functools import cache

import numpy as np
import pytest

import ceasefire
from agents.talks.mediation import joint_objection, objection
from analysis.talks.negotiation import talks_story
from environment.talks.packages import Space, red_lines

LINES = {line.name: line for line in red_lines()}
SHORT = {"talks.deadline_days": 40.0, "talks.breakdown_per_year": 0.0, "forecast.years": 30.0}


@cache
def negotiation(switch=1, **settings):
    given = SHORT | {"talks.states_reasons": switch} | {f"talks.{k}": v for k, v in settings.items()}
    return ceasefire.talks(settings=given, days=240, progress=False)


def events(talks, *names):
    return [e for e in talks.log.to_dict("records") if e["event"] in names]


def crosses(package, name):
    return all(package[issue] in options for issue, options in LINES[name].when.items())


def unexplained(talks):
    return [
        e for e in events(talks, "answer") if e["accepts"] == "no" and not isinstance(e["objects_to"], str)
    ]


@pytest.mark.slow
@pytest.mark.parametrize("protocol", ["mediated", "alternating"])
def test_every_refusal_names_an_issue(protocol):
    assert unexplained(negotiation(0, protocol=protocol))
    assert events(negotiation(protocol=protocol), "answer") and not unexplained(
        negotiation(protocol=protocol)
    )


@pytest.mark.slow
@pytest.mark.parametrize("treatment", ["russia", "absolute"])
def test_a_red_line_is_stated_once_and_never_crossed_again(treatment):
    stated, text = [], None
    for event in events(negotiation(red_lines=treatment), "text_tabled", "red_line_stated"):
        if event["event"] == "text_tabled":
            text = event["package"]
            assert not any(crosses(text, name) for name in stated)
        else:
            assert crosses(text, event["red_line"]) and LINES[event["red_line"]].party == event["actor"]
            stated.append(event["red_line"])
    assert stated and len(set(stated)) == len(stated)


@pytest.mark.slow
def test_a_stated_red_line_is_told_in_its_own_words():
    talks = negotiation()
    first = events(talks, "red_line_stated")[0]
    story = "\n".join(talks_story(talks.course.rows))
    assert f"Russia states a red line: {LINES[first['red_line']].said}" in story


@pytest.mark.slow
def test_red_lines_that_are_only_costs_rule_nothing_out():
    assert not events(negotiation(red_lines="cost"), "red_line_stated")


@pytest.mark.slow
def test_only_the_final_text_may_repeat_one_of_its_session():
    sessions = []
    for event in events(negotiation(meetings=1), "session_opens", "text_tabled")[:-1]:
        if event["event"] == "session_opens":
            sessions.append([])
        else:
            assert event["package"] not in sessions[-1]
            sessions[-1].append(event["package"])
    assert len(sessions[0]) == 4


@pytest.mark.slow
def test_a_declined_text_does_not_return_while_it_has_no_chance():
    def early(switch):
        return [tuple(e["package"].values()) for e in events(negotiation(switch), "text_tabled")[:6]]

    assert len(set(early(0))) < len(set(early(1))) == 6


def test_a_party_names_an_issue_if_only_two_changes_together_would_help():
    space = Space(np.array([[0, 0, 0], [1, 0, 0], [0, 1, 0], [0, 0, 1], [0, 1, 1], [1, 1, 1]]))
    gains = np.array([0.0, -1.0, -1.0, -1.0, 1.0, 2.0])
    assert objection(gains, 0, space) == -1
    assert joint_objection(gains, 0, space) == 1
    assert joint_objection(gains, 5, space) == -1
