"""The first lines of `ceasefire talks`: the ending, who gave up what, and what the plan changed."""

from __future__ import annotations

import json
import re
from types import SimpleNamespace

import numpy as np
import pytest

from agents.talks.bargaining import solve
from analysis.talks.answer import agreement_facts, concessions, outcome_sentences, terms_table
from analysis.talks.negotiation import _solution_lines, _table_share, talks_story
from environment.log import TALKS_ENDINGS, Event, Row
from environment.rules.draws import DAY
from environment.talks.model import AGREED
from environment.talks.packages import RUSSIA, UKRAINE, code_of, package_words, space
from experiments.talks.course import Course, Meeting, Truce
from tests.commands.test_talks_command import talks

TABLE = space(
    "line guarantee term deployment sanctions",
    (("guarantee", "observe-only|multi-tier"), ("term", "15|50"), ("deployment", "none|rear")),
)
STAKES = {
    RUSSIA: {"zone": 1.0, "withdrawal": 1.2, "multi-tier": -0.6, "50": -0.1, "rear": -9.0, "lifted": 0.3},
    UKRAINE: {"zone": -0.8, "withdrawal": -2.0, "multi-tier": 1.0, "50": 0.1, "rear": 0.3, "lifted": -0.1},
}
DEAL = {"line": "zone", "guarantee": "multi-tier", "term": "50", "sanctions": "lifted"}


def meeting(deal=None, table=TABLE, ending="deadline", base=-0.05, rounds=7):
    """Talks in which a side's gain is the sum of its `STAKES`."""
    gains = np.ones((table.size, 4))
    for side, stakes in STAKES.items():
        packages = (package_words(int(code)).values() for code in table.codes)
        gains[:, side] = [base + sum(stakes.get(option, 0.0) for option in each) for each in packages]
    outcome, place = (AGREED, table.place(code_of(deal))) if deal else (TALKS_ENDINGS.index(ending), -1)
    mask = np.ones(table.size, np.bool_)
    return Meeting(outcome, rounds, 0, 30 * DAY, place, mask, gains, mask.copy(), gains.copy())


def truce(ending, days):
    return Truce(code_of(DEAL), 0, days, {"ending": ending}, None, 1)


def given_up(talks, side):
    return [(each.issue, each.wanted, round(each.cost, 6)) for each in concessions(TABLE, talks, side)]


def test_an_agreement_is_answered_in_three_sentences():
    course = Course(meetings=[meeting(DEAL)], truces=[truce("survived", 400.0)])
    assert outcome_sentences(TABLE, course) == [
        "In this simulated negotiation Russia and Ukraine agree after 7 rounds on withdrawal from the rest of Donetsk "
        "oblast into a demilitarised zone, with the plan for 50 years; the cease-fire lasts for the "
        "remaining 400 days.",
        'Ukraine gives up most on "Line and Donbas" (it wanted: the line of contact) and "Western deployment"; '
        'Russia gives up most on "Guarantee" (it wanted: monitors only) and "Line and Donbas".',
        "With the plan instead of monitoring only and the other terms unchanged, Ukraine prefers 67% of "
        "the packages to war instead of 0%, and Russia 67% instead of 78%.",
    ]
    assert [line.split("  ")[1] for line in terms_table(TABLE, course) if " both " in line] == [
        "Line and Donbas"
    ]


def test_concessions_are_ranked_by_cost_and_omit_what_follows_from_the_guarantee():
    assert given_up(meeting(DEAL), RUSSIA) == [
        ("guarantee", "observe-only", 0.6),
        ("line", "withdrawal", 0.2),
    ]
    assert given_up(meeting(DEAL), UKRAINE) == [
        ("line", "current", 0.8),
        ("deployment", "rear", 0.3),
        ("sanctions", "kept", 0.1),
    ]
    assert given_up(meeting({"line": "current"}), UKRAINE) == [("guarantee", "multi-tier", 1.4)]


def test_a_vetoed_package_is_no_first_choice():
    talks = meeting(DEAL)
    talks.left = ~TABLE.has({"deployment": ("rear",)})
    assert [issue for issue, *_ in given_up(talks, UKRAINE)] == ["line", "sanctions"]


def test_a_side_that_concedes_nothing_gets_its_first_choice():
    course = Course(meetings=[meeting({"line": "withdrawal", "sanctions": "lifted"})], exhausted=True)
    first, second, _ = outcome_sentences(TABLE, course)
    assert first.endswith(
        "with monitors only; the war ends of exhaustion before the cease-fire takes effect."
    )
    assert second.endswith("; Russia gets its first choice.")


def test_an_agreement_in_later_talks_is_the_answer():
    course = Course(
        meetings=[meeting(), meeting(DEAL, rounds=3), meeting(DEAL)],
        truces=[truce("collapse", 1.2), truce("survived", 9.0)],
    )
    found = json.loads(json.dumps(agreement_facts(TABLE, course), allow_nan=False))
    sentence = outcome_sentences(TABLE, course)[0]
    assert "agree after 10 rounds in 2 attempts" in sentence
    assert sentence.endswith("the cease-fire collapses after 1 day, and a second is agreed later.")
    assert (found["agreement"]["talks"], found["agreement"]["package"]["term"]) == (2, "50")


@pytest.mark.parametrize(
    ("base", "vetoed", "reason"),
    [
        (-5.0, False, "no package on the table is better than war for both."),
        (-0.05, True, "is vetoed by those who would have to underwrite it."),
        (-0.05, False, "but the deadline passed before the parties had conceded far enough."),
    ],
)
def test_failed_talks_give_the_reason_and_no_terms(base, vetoed, reason):
    course = Course(meetings=[meeting(base=base)])
    course.meetings[0].open[:] = course.meetings[0].left[:] = not vetoed
    first, second, _ = outcome_sentences(TABLE, course)
    assert "do not agree in 7 rounds: " in first and first.endswith(reason)
    assert (", and 0% suit both" in second) == ("deadline" not in reason)
    assert list(terms_table(TABLE, course)) == [] and agreement_facts(TABLE, course)["agreement"] is None


@pytest.mark.parametrize(
    ("guarantees", "start"),
    [
        ("observe-only|none", "No package on the table has a response"),
        ("multi-tier|article-5", "Every package on the table has a response"),
        ("observe-only|article-5", "With a response to violations instead of none, Ukraine prefers"),
    ],
)
def test_without_plan_and_monitors_on_the_table_no_effect_of_the_plan_is_claimed(guarantees, start):
    table = space("line guarantee", (("guarantee", guarantees),))
    course = Course(meetings=[meeting(table=table)])
    assert outcome_sentences(table, course)[2].startswith(start)
    assert agreement_facts(table, course)["acceptance_on_same_terms"] is None


@pytest.mark.slow
def test_the_command_prints_the_answer_before_the_rounds():
    lines = talks("--seed", "1", "--rounds").stdout.splitlines()
    found = json.loads(talks("--seed", "1", "--format", "json").stdout)
    assert lines[0] in found["answer"] and f"agree after {found['outcomes']['rounds']} round" in lines[0]
    assert found["agreement"]["package"] == found["package"]
    assert lines[4].split() == ["issue", "gave", "way", "agreed"]
    assert lines[lines.index("", 4) + 1] == "Talks, scenario baseline, seed 1, replication 0"
    row = next(line for line in lines if line.startswith("  the plan, other terms the same"))
    shares = found["acceptance_on_same_terms"]["plan"]
    assert row.split()[-4:-1] == [f"{shares[who]:.1%}" for who in ("Russia", "Ukraine", "both")]


def test_a_package_has_one_score_although_gains_change_during_the_talks():
    talks = meeting(DEAL)
    talks.agreed = int(solve(talks.gains[:, :2]).nash)
    talks.final = talks.gains + 0.1
    text = "\n".join(_solution_lines(SimpleNamespace(space=TABLE), Course(meetings=[talks])))
    nash, agreed = re.findall(r"^  (?:Nash|agreed) +(.+)", text, re.MULTILINE)
    assert nash == agreed


def test_times_in_a_later_ceasefire_count_from_its_own_start():
    def row(day, event, x=0.0, y=0.0):
        return Row(day * DAY, event, -1, -1, -1, -1, -1, -1, -1, 1, x, y, 0.0)

    first = [row(10, Event.CEASEFIRE_BEGINS), row(20, Event.ENDING, x=1.0)]
    second = [
        row(100, Event.CEASEFIRE_BEGINS),
        row(101, Event.VERIFICATION_BEGINS, y=30.0),
        row(130, Event.ENDING),
    ]
    *_, verification, ending = talks_story(first + second, everything=True)
    assert verification.endswith("due at hour 2430.0") and ending.endswith("has lasted all 30 days")


def test_a_zone_that_opens_during_the_talks_is_not_denied():
    talks = meeting(base=-5.0)
    talks.final = meeting().final
    assert "but the deadline passed" in outcome_sentences(TABLE, Course(meetings=[talks]))[0]


def test_a_side_whose_best_package_is_vetoed_does_not_simply_get_its_first_choice():
    talks = meeting({"line": "zone", "sanctions": "lifted"})
    talks.left = ~TABLE.has({"line": ("withdrawal",)})
    second = outcome_sentences(TABLE, Course(meetings=[talks]))[1]
    assert second.endswith("Russia gets its first choice among the packages that are not vetoed.")


def test_small_numbers_are_not_rounded_to_zero():
    course = Course(meetings=[meeting(DEAL)], truces=[truce("collapse", 0.3)])
    assert outcome_sentences(TABLE, course)[0].endswith("collapses after less than a day.")
    assert [*map(_table_share, (0.0, 1e-4, 0.9999, 1.0))] == ["0.0%", "<0.1%", ">99.9%", "100.0%"]


@pytest.mark.slow
def test_the_last_lines_give_the_ending_of_each_attempt():
    lines = talks("--seed", "1", "--rounds", "--set", "talks.breakdown_per_year=50").stdout
    attempts = lines.count("the talks end after")
    assert attempts > 1 and f"\nTalks {attempts}. " in lines
    assert f" over {attempts} attempts: in the first, " in lines.splitlines()[0]
