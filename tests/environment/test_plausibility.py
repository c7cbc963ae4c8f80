"""Simulated cease-fires are credible when read one at a time (R03, R08, R10, R12, R13, R17, R18, R32)."""

from functools import cache

import pytest

from environment.log import Event, Row, record
from experiments import compiled
from experiments.settings.scenario import resolve, without_response
from tests.support.plausibility import CHECKS, attacks, find

CASES = {
    "the plan": ("multi-tier", {}),
    "only repeated incidents count": ("multi-tier", {"framework.breach.counts": "repeated"}),
    "reliable partners": ("multi-tier", {"reliability": 0.9}),
    "delegated command": ("delegated-command", {}),
    "monitoring only": ("multi-tier", None),
}
RUNS = 24
ROUTINE = [Event.BACKGROUND, Event.OPPORTUNITY, Event.RECORDED, Event.STRIKE, Event.VERIFICATION_BEGINS]


@cache
def logs(case, runs=RUNS, **changes):
    """Return the logs of cease-fires in which Russia has a high incentive to attack."""
    framework, settings = CASES[case]
    scenario = resolve(framework, settings={"violator": "strongly", **(settings or {}), **changes})
    if settings is None:
        scenario = without_response(scenario)
    found = []
    for replication in range(runs):
        rows, _ = compiled.run_to_array(scenario, 7, replication)
        found.append([record(Row(*row)) for row in rows.tolist() if row[1] not in ROUTINE])
    return found


def contradictions(check, all_logs):
    return [event for log in all_logs for event in check(log)]


@pytest.mark.slow_cases(1)
@pytest.mark.slow
@pytest.mark.parametrize("case", CASES)
def test_event_logs_pass_every_plausibility_check(case):
    assert sum(len(attacks(log)) for log in logs(case)) >= 20
    assert {
        check.__name__: found[:2] for check in CHECKS if (found := contradictions(check, logs(case)))
    } == {}


@pytest.mark.slow_cases(1)
@pytest.mark.slow
@pytest.mark.parametrize(
    ("setting", "value", "name"),
    [
        ("verification.continues", 0, "no_inquiry_into_a_major_attack_is_dropped"),
        ("halting.self_defence", 0, "ukraine_decides_on_self_defence_in_the_first_hour"),
        ("response.asks_again", 0, "partners_who_did_not_come_are_asked_about_a_major_attack"),
        ("response.fights_no_troops", 0.4, "states_keep_within_their_pledges"),
    ],
)
def test_a_check_fails_when_its_mechanism_is_switched_off(setting, value, name):
    check = next(each for each in CHECKS if each.__name__ == name)
    assert contradictions(check, logs("the plan", **{setting: value}))


@pytest.mark.slow
def test_attacks_grow_from_lesser_breaches_and_end_in_every_way():
    every = [attack for log in logs("the plan") for attack in attacks(log)]
    assert {attack.start["event"] for attack in every} == {"violation_begins", "violation_escalates"}
    assert {"halted", "violation_ends", "collapse"} <= {attack.end for attack in every}


@pytest.mark.slow
def test_partners_use_all_three_options():
    both = logs("the plan") + logs("reliable partners")
    chosen = [event for log in both for event in find(log, "option_chosen")]
    for is_usa in (True, False):
        options = {e["option"] for e in chosen if (e["actor"] == "United States") == is_usa}
        assert options == {"decline", "support", "force"}
