"""What a paragraph claims in words agrees with its own levels and with the estimates. The runs are invented."""

import random
import re
from collections import Counter
from itertools import product

import pytest

from analysis.answers.changes import ChangeResults
from tests.support.invented_results import invented
from tests.support.stated_numbers import percentages
from tests.support.tiers import long_except
from tests.support.toy_designs import toy_results, with_outcomes

pytestmark = pytest.mark.slow

MEANINGS = {
    "little": (0, 0.25),
    "slightly": (0, 0.12),
    "about a tenth": (0.07, 0.14),
    "about a sixth": (0.11, 0.2),
    "about a fifth": (0.16, 0.25),
    "about a quarter": (0.2, 0.31),
    "about a third": (0.27, 0.4),
    "over a third": (1 / 3, 0.47),
    "nearly half": (0.4, 0.5),
    "about half": (0.44, 0.58),
    "over half": (0.5, 0.67),
    "about two-thirds": (0.58, 0.75),
    "about three-quarters": (0.68, 0.84),
    "nearly all": (0.75, 1),
    "all": (0.9, 100),
    "sharply": (0.75, 100),
}
"""The fractions that a reader would accept for some words."""
PLAN = {"frameworks": ["multi-tier"]}
SIZES = long_except([12, 150], 12)


def text_of(results, quantity="survival"):
    return " ".join(results.about(quantity).form().sentences)


def survival_grid(parameters, shares, seed=0, runs=1000):
    """Return a sweep with a survival for each combination of values, and what its table estimates for them."""
    design = {"parameters": parameters}
    results = with_outcomes(design, lambda x: (shares[*map(x.get, parameters)], 1, 0.05), runs, seed)
    return results, results.tidy("survival").set_index([*parameters])["estimate"]


@pytest.mark.parametrize("cases", SIZES)
def test_the_lost_part_of_the_benefit_is_that_of_the_quoted_levels(cases):
    draw, parts = random.Random(cases), set()
    for seed in range(cases):
        plan = draw.uniform(0.68, 0.95)
        before, after = (
            with_outcomes(PLAN, lambda _, share=share: (share, 1, 0.05), runs=1000, seed=seed)
            for share in (plan, draw.uniform(0.52, plan - 0.04))
        )
        text = text_of(ChangeResults(before, after.table, [{"state.DEU.takes_part": 0}]))
        if claim := re.search(r", ([^,]+) of the plan's benefit is lost", text):
            new, old = percentages(text)[:2]
            alone = int(re.search(r"(\d+)(?: to \d+)?% with Ukraine alone", text)[1])
            low, high = MEANINGS[claim[1]]
            assert low <= (old - new) / (old - alone) <= high, text
            parts.add(claim[1])
    assert len(parts) >= 4


@pytest.mark.parametrize("cases", SIZES)
def test_the_size_of_a_rise_or_fall_is_that_of_the_quoted_levels(cases):
    draw, sizes = random.Random(cases), set()
    for seed in range(cases):
        level = draw.uniform(12, 200)
        means = {12: level, 72: level * draw.uniform(0.15, 2)}
        design = {"parameters": {"arrival_hours": [*means]}}
        text = text_of(
            toy_results(design, lambda x, means=means: means[x["arrival_hours"]], seed=seed), "incursions"
        )
        if claim := re.search(
            r"(rises|falls) (?:by )?(.+?) as the partners .*?: (\d+) .*? and (\d+) if", text
        ):
            old, new = float(claim[3]), float(claim[4])
            low, high = MEANINGS[claim[2]]
            assert low <= abs(new - old) / old <= high and (new > old) == (claim[1] == "rises"), text
            sizes.add(claim[2])
    assert len(sizes) >= 4


@pytest.mark.parametrize("cases", SIZES)
def test_a_remedy_makes_up_for_a_setback_only_if_the_table_says_so(cases):
    draw, verbs = random.Random(cases), Counter()
    for seed in range(cases):
        loss, gain = draw.uniform(0.06, 0.2), draw.choice([0, 1, 1, 2]) * draw.uniform(0, 0.15)
        shares = {
            (18, 0.41): 0.7,
            (18, 0.9): 0.7 + gain,
            (168, 0.41): 0.7 - loss,
            (168, 0.9): 0.7 - loss + gain,
        }
        results, table = survival_grid({"arrival_hours": [18, 168], "reliability": [0.41, 0.9]}, shares, seed)
        text = text_of(results)
        verb = re.search("more reliable partners (.+) make up for a slower response", text)[1]
        plan, slow, remedied = table[18, 0.41], table[168, 0.41], table[168, 0.9]
        quoted = [level for level in percentages(text.replace("a 90% rather than a 41%", "")) if level][:3]
        assert quoted == pytest.approx([100 * plan, 100 * slow, 100 * remedied], abs=0.51), text
        shortfall = results.about("survival").factorial.contrast([(1, 1)], [(0, 0)])
        assert (verb in ("can", "may")) == (remedied >= plan), text
        assert verb != "cannot" or shortfall.high < 0, text
        assert verb != "can" or shortfall.low > -0.03, text
        assert verb == "cannot" or remedied > plan - 0.06, text
        verbs[verb] += 1
    assert verbs["can"] and verbs["cannot"]


@pytest.mark.parametrize(
    ("hours", "reliabilities", "shares"),
    [
        pytest.param(168, [0, 0.9], [0.55, 0.9, 0.55, 0.7], id="no harm without the remedy"),
        pytest.param(6, [0.41, 0.9], [0.7, 0.9, 0.6, 0.8], id="a faster response does the harm"),
    ],
)
def test_only_what_is_named_and_does_harm_is_a_setback(hours, reliabilities, shares):
    parameters = {"arrival_hours": [18, hours], "reliability": reliabilities}
    results, _ = survival_grid(parameters, dict(zip(product(*parameters.values()), shares, strict=True)))
    assert "make up for" not in text_of(results)


@pytest.mark.parametrize("cases", SIZES)
def test_the_factor_that_matters_more_gains_more_from_the_worst_case(cases):
    draw, claims = random.Random(cases), Counter()
    topics = {"the size of the Western force": (60_000, 0.2), "the partners' reliability": (10_000, 0.9)}
    for seed in range(cases):
        first, second = (draw.choice([-0.03, 0.08, 0.08, 0.2, 0.2]) for _ in range(2))
        parameters = {"troops": [10_000, 60_000], "reliability": [0.2, 0.9]}
        shares = [0.58, 0.58 + second, 0.58 + first, 0.98]
        results, table = survival_grid(
            parameters, dict(zip(product(*parameters.values()), shares, strict=True)), seed
        )
        text = text_of(results)
        gains = {topic: table[case] - table[10_000, 0.2] for topic, case in topics.items()}
        if ranked := re.search(r", ([^,]+) matters more than ([^.]+)", text):
            lead = results.about("survival").factorial.contrast([(1, 0)], [(0, 1)])
            assert gains[ranked[1]] > gains[ranked[2]] > 0 and lead.low * lead.high > 0, text
        elif " matter." in text:
            assert min(gains.values()) > 0 and max(gains.values()) - min(gains.values()) < 0.06, text
        else:
            assert min(first, second) < 0, text
        claims[bool(ranked), " matter." in text] += 1
    assert len(claims) == 3


def test_the_direction_in_a_row_is_that_of_its_own_levels():
    """The first row goes against the mean effect, but is too noisy for a clear interaction."""
    design = {"parameters": {"bad_faith": [0, 0.3, 0.6], "troops": [10_000, 60_000]}}
    saved_and_lost = [(0, 0), (100, 104), (0, 80), (0, 52), (0, 160), (0, 132)]
    results = invented(design, *((saved, lost, 0.004) for saved, lost in saved_and_lost), runs=400)
    factorial = results.about("survival").factorial
    assert all(effect.is_change for effect in factorial.effects) and not factorial.interaction
    first, *_ = results.about("survival").form().sentences
    assert {50, 49} <= {*percentages(first)} and "no clear difference" in first, first


def test_two_factors_with_alike_short_phrases_are_told_apart():
    parameters = {"reliability.usa": [0.2, 0.8], "reliability.coalition": [0.3, 0.9]}
    shares = dict(zip(product(*parameters.values()), [0.7, 0.6, 0.6, 0.95], strict=True))
    last_sentence = survival_grid(parameters, shares)[0].about("survival").form().additions[-1]
    assert "the United States" in last_sentence or "coalition state" in last_sentence
