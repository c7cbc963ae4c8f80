"""No sentence or title has two levels and a difference that contradicts them, whatever the estimates."""

import random

import pytest

from analysis.results.changes import ChangeResults
from ceasefire.documents.briefing.briefing_files import with_numbers
from ceasefire.page.ask.screen import wording
from tests.documents.test_briefing import briefing_of
from tests.page.test_ask import STORED
from tests.support.invented_results import invented
from tests.support.stated_numbers import contradictions
from tests.support.tiers import long_except

HOURS = {"parameters": {"arrival_hours": [12, 72]}}


@pytest.mark.parametrize(
    ("text", "found"),
    [
        ("from 74% to 68%, about 5 points", ["5 points"]),
        ("from 74% to 68% (-6 points; 95% Monte Carlo interval -7 to -4)", []),
        ("changes by less than one percentage point (74% and 75%)", ["less than one percentage point"]),
        ("changes by less than one point (74% and 75% after rounding)", []),
        ("changes by less than one point (74% and 76% after rounding)", ["less than one point"]),
        ("falls by 34%, from 1.4 to 0.9 a year", ["by 34%"]),
        ("74% and 68%; a loss of 3 to 8 points is possible", []),
    ],
)
def test_the_reader_of_sums_finds_a_contradiction(text, found):
    assert contradictions(text) == found


def random_change(draw):
    """Return a level, and a change in it with the ends of its interval. Half of the changes are about a point."""
    change = draw.choice([0.012, 0.2]) * draw.uniform(-1, 1)
    margin = draw.choice([0.001, 0.02])
    return draw.uniform(0.3, 0.7), [change, change - margin, change + margin]


def in_ask(draw):
    (level, change), (risk, risk_change) = random_change(draw), random_change(draw)
    risk, risk_change = risk / 10, [each / 10 for each in risk_change]
    default = STORED["plan"] | {"plan": [level, 0, 1], "war": [risk, 0, 1]}
    changed = default | {"plan": [level + change[0], 0, 1], "war": [risk + risk_change[0], 0, 1]}
    return wording(changed | {"survival_change": change, "war_change": risk_change}, default)["change"].split(
        "\n"
    )


def in_a_briefing(draw):
    gain = draw.uniform(0.02, 0.15) + 0.006  # Ukraine alone has 80%, which may have been rounded up
    holds = 0.8 + gain - 0.004
    briefing = briefing_of(holds=(holds, holds - 0.02, holds + 0.02), added=(gain, gain - 0.02, gain + 0.02))
    return [" ".join(with_numbers(briefing.lead[:2], briefing.measured.numbers))]


def random_cases(draw, count):
    return [(draw.choice([12, 400]) - draw.randrange(12), draw.randrange(12), 0.004) for _ in range(count)]


def in_results(draw):
    design = draw.choice(
        [HOURS, {"frameworks": ["multi-tier", "ad-hoc"]}, HOURS | {"figure": {"ranking": "gains"}}]
    )
    before, after = (
        invented({"frameworks": ["multi-tier"]}, case, runs=1300) for case in random_cases(draw, 2)
    )
    results = (
        invented(design, *random_cases(draw, 2), runs=1300),
        ChangeResults(before, after.table, [{"arrival_hours": 72}]),
    )
    return [text for each in results for text in each.answer().results]


@pytest.mark.slow
def test_the_web_apps_numbers_add_up():
    draw = random.Random(1)
    assert [text for _ in range(200) for text in in_ask(draw) if contradictions(text)] == []


@pytest.mark.slow
@pytest.mark.parametrize("cases", long_except([8, 60], 8))
@pytest.mark.parametrize("texts_of", [in_a_briefing, in_results])
def test_the_numbers_of_answers_add_up(texts_of, cases):
    draw = random.Random(cases)
    assert [text for _ in range(cases) for text in texts_of(draw) if contradictions(text)] == []
