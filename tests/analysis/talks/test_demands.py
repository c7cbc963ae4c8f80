"""The picture of one negotiation says why each proposal was accepted or refused."""

import math

import numpy as np
import pytest

from agents.talks.delegations import Reply
from agents.talks.preferences import REFUSED
from analysis.talks.demands import Demands
from analysis.talks.demands_chart import demands_figure
from environment.talks.model import AGREED, DEADLINE
from environment.talks.packages import RUSSIA, UKRAINE, space
from environment.talks.parameters import values
from experiments.talks.course import Meeting
from tests.support.command_line import ceasefire

SPACE = space("line")
GAINS = np.array([[0.1, 1.0, 1, 1], [0.5, 0.6, 1, 1], [1.0, -0.1, 1, 1]])
"""The gains from the line of contact, the zone and the cession."""


def demands_of(packages, russia, ukraine, outcome=AGREED, **last):
    """Return an attempt with these proposals and demands. `last` changes both replies to the last proposal."""
    replies = []
    for number, (package, *demands) in enumerate(zip(packages, russia, ukraine, strict=True), 1):
        gains = GAINS[package]
        both = [Reply(number, 0, package, gains[k], x, not gains[k] < x) for k, x in enumerate(demands)]
        replies.append([reply._replace(**last) if number == len(packages) else reply for reply in both])
    agreed = packages[-1] if outcome == AGREED else -1
    everything = np.ones(3, bool)
    meeting = Meeting(outcome, len(packages), 0, 0, agreed, everything, GAINS, everything, GAINS, replies)
    return Demands(SPACE, meeting, values({}))


def test_the_words_say_why_the_deal_was_accepted_and_who_conceded_what():
    demands = demands_of([1, 0, 1], [0.9, 0.7, 0.4], [0.8, 0.7, 0.5])
    assert demands.finding() == (
        "Both sides lower their demands as the deadline nears, "
        "until in round 3 Russia and Ukraine accept terms that were refused in round 1"
    )
    assert demands.summary(RUSSIA).startswith("Russia's demand falls from 0.90 to 0.40 war-years.")
    assert "it wanted “Ukraine's cession of the rest of Donetsk oblast”" in demands.summary(RUSSIA)
    assert "it wanted “the line of contact”" in demands.summary(UKRAINE)


@pytest.mark.parametrize(("package", "reason"), [(1, "better for both than more war"), (2, "a US penalty")])
def test_a_final_proposal_is_accepted_for_its_own_reason(package, reason):
    assert reason in demands_of([0, package], [0.9, 0.0], [0.8, -0.4], is_final=True).finding()


def test_failed_and_unfinished_talks_claim_no_deal():
    failed, unfinished = (demands_of([0, 0], [0.9, 0.7], [0.8, 0.7], outcome) for outcome in (DEADLINE, -1))
    assert failed.finding().startswith("There is no deal after 2 rounds: the deadline passed")
    assert unfinished.finding() == "In round 2, Russia refuses and Ukraine accepts"
    assert not failed.rounds_of_deal and "concedes" not in failed.summary(RUSSIA)


@pytest.mark.slow
def test_a_negotiator_without_a_demand_gets_only_its_dots():
    demands = demands_of([0, 1], [math.nan, 0.0], [0.8, -0.4], is_final=True)
    russia, ukraine = demands_figure(demands).axes
    assert not russia.patches and "demand" not in russia.get_title("left")
    assert ukraine.patches[-1].get_data().values.tolist() == [0.8, -0.4]
    [dots] = [line for line in russia.lines if line.get_label() == "Russia accepts"]
    assert dots.get_xydata().tolist() == [[1, 0.1], [2, 0.5]]


@pytest.mark.slow
def test_a_red_line_does_not_stretch_the_axis_and_no_proposal_is_no_error():
    crossing = demands_of([0, 1], [0.9, 0.7], [0.8, 0.7], DEADLINE, gain=REFUSED, accepts=False)
    assert demands_figure(crossing).axes[0].get_ylim()[0] > -1
    assert demands_figure(demands_of([], [], [], DEADLINE)).axes


@pytest.mark.slow
def test_the_command_writes_the_picture_beside_that_of_the_packages(tmp_path):
    done = ceasefire("talks", "--days", "200", "--out", "figures", cwd=tmp_path)
    assert done.exit_code == 0 and (tmp_path / "figures" / "space.png").is_file()
    assert "refused in round 19" in (tmp_path / "figures" / "demands.svg").read_text("utf-8")
