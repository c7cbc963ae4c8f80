"""What a paragraph claims in words agrees with its own levels and with the estimates. The runs are invented."""

import random
import re
from collections import Counter
from itertools import accumulate, product

import pytest

from analysis.answers.changes import ChangeResults
from analysis.answers.words.quantity_notes import AFTER_COLLAPSE
from analysis.wording.case_phrases import NUMBERS
from analysis.wording.notes import SURVIVORS
from experiments.settings.labels import label_of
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
    "about two-fifths": (0.35, 0.45),
    "nearly half": (0.4, 0.5),
    "about half": (0.44, 0.58),
    "over half": (0.5, 0.67),
    "about two-thirds": (0.58, 0.75),
    "about three-quarters": (0.68, 0.84),
    "about four-fifths": (0.74, 0.88),
    "hardly": (0.8, 1),
    "no longer": (0.9, 100),
    "sharply": (0.75, 100),
}
"""The fractions that a reader would accept for some words."""
RECOVERIES = {
    "can": (1, 100),
    "might": (0.6, 100),
    "would probably not": (-100, 0.6),
    "would not": (-100, 0.2),
}
"""The same for the fraction of a setback that a remedy makes up for."""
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
        if claim := re.search(r", (?:the plan )?([^,]+) (?:of the plan's benefit is lost|helps)", text):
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
        means = {36: level, 72: level * draw.uniform(0.15, 2)}
        design = {"parameters": {"arrival_hours": [*means]}}
        text = text_of(
            toy_results(design, lambda x, means=means: means[x["arrival_hours"]], seed=seed), "incursions"
        )
        if claim := re.search(
            r"(rises|falls) (?:by )?(.+?) if the response .*?: (\d+) a year, against (\d+) ", text
        ):
            new, old = float(claim[3]), float(claim[4])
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
            (36, 0.41): 0.7,
            (36, 0.9): 0.7 + gain,
            (168, 0.41): 0.7 - loss,
            (168, 0.9): 0.7 - loss + gain,
        }
        results, table = survival_grid({"arrival_hours": [36, 168], "reliability": [0.41, 0.9]}, shares, seed)
        text = text_of(results)
        verb, part = re.search(
            "more reliable partners (.+) make up (?:fully )?for (?:(.+) of the harm from )?a slower response",
            text,
        ).groups()
        plan, slow, remedied = table[36, 0.41], table[168, 0.41], table[168, 0.9]
        quoted = percentages(text)[:3]
        assert quoted == pytest.approx([100 * x for x in (plan, slow, remedied)], abs=0.51), text
        assert f"Despite a slower response, it is {quoted[2]:.0f}%" in text
        shortfall = results.about("survival").factorial.contrast([(1, 1)], [(0, 0)])
        recovered = (remedied - slow) / (plan - slow)
        low, high = MEANINGS.get(part, (0.8, 1)) if part else RECOVERIES[verb]
        assert low <= recovered <= high and (verb in ("can", "might") or remedied < plan), text
        is_firm = verb in ("would", "would not")
        assert not is_firm or shortfall.high < 0, text
        assert verb != "can" or shortfall.low > -0.03, text
        assert is_firm or remedied > plan - 0.06, text
        verbs[verb] += 1
    assert verbs["can"] and verbs["would"] and verbs["would not"]


@pytest.mark.parametrize(
    ("hours", "reliabilities", "shares"),
    [
        pytest.param(168, [0, 0.9], [0.55, 0.9, 0.55, 0.7], id="no harm without the remedy"),
        pytest.param(6, [0.41, 0.9], [0.7, 0.9, 0.6, 0.8], id="a faster response does the harm"),
    ],
)
def test_only_what_is_named_and_does_harm_is_a_setback(hours, reliabilities, shares):
    parameters = {"arrival_hours": [36, hours], "reliability": reliabilities}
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
        if figures := re.search(r" is (\d+)% .* becomes (\d+)% (.*), or (\d+)% .* it is (\d+)%", text):
            places = [(60_000, 0.2), (10_000, 0.9)][:: 1 if "60,000" in figures[3] else -1]
            levels = [100 * table[place] for place in [(10_000, 0.2), *places, (60_000, 0.9)]]
            assert [*map(int, figures.group(1, 2, 4, 5))] == pytest.approx(levels, abs=0.51), text
        assert figures or "matter" not in text, text
        gains = {topic: table[case] - table[10_000, 0.2] for topic, case in topics.items()}
        if ranked := re.search(r", ([^,]+) matters more than ([^.]+)", text):
            lead = results.about("survival").factorial.contrast([(1, 0)], [(0, 1)])
            assert gains[ranked[1]] > gains[ranked[2]] > 0 and lead.low * lead.high > 0, text
        elif "neither clearly matters more" in text:
            assert min(gains.values()) > 0 and max(gains.values()) - min(gains.values()) < 0.06, text
        else:
            joint_gain = table[60_000, 0.9] - table[10_000, 0.2]
            assert min(first, second) < 0 or joint_gain > 2 * sum(gains.values()), text
            assert round(100 * table[60_000, 0.9]) in percentages(text) or "makes" in text, text
        claims[bool(ranked), "neither clearly matters more" in text] += 1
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
    last_sentence = survival_grid(parameters, shares)[0].about("survival").form().rows[-1]
    assert "the United States" in last_sentence or "coalition state" in last_sentence


SCALES = {
    "reliability": [0.1, 0.41, 0.9],
    "arrival_hours": [6, 36, 72],
    "troops": [10_000, 22_500, 60_000],
    "army": [600_000, 800_000, 1_000_000],
}
"""For some settings, a lower value, that of the plan as reported, and a higher one."""


def drawn_incursions(seed, factors, baseline=""):
    """Return the answer on incursions that move steadily along some scales, and its estimates by their values.

    All cases lie on one side of Ukraine alone, which has 15.
    """
    draw = random.Random(seed)
    keys = draw.sample(sorted(SCALES), factors)
    values = {key: sorted(draw.sample(SCALES[key], 3 if factors == 1 else 2)) for key in keys}
    steps = {key: draw.choice([-1, 1]) * draw.uniform(1.1, 1.5) for key in keys}
    level = draw.choice([8, 21])

    def mean(case):
        return level + sum(steps[key] * values[key].index(case[key]) for key in keys)

    about = toy_results({"parameters": values}, mean, seed=seed).about("incursions", baseline)
    return about, about.tidy()[[*keys, "estimate"]]


def in_reading_order(title, table):
    """Return the estimates by the values of the scale that a title follows, in the direction of its words."""
    for key in table.columns.drop("estimate"):
        label, means = label_of(key), table.groupby(key)["estimate"].mean()
        if f"as {label.decline}" in title:
            return means[::-1]
        if f"as {label.trend}" in title or f"as {label.phrase} goes from" in title:
            return means
    raise AssertionError(title)


@pytest.mark.parametrize("baseline", ["", "Ukraine alone"])
@pytest.mark.parametrize("factors", [1, 3])
def test_a_title_has_the_direction_and_the_levels_of_the_estimates(factors, baseline):
    verbs, signs = set(), set()
    for seed in range(10):
        about, table = drawn_incursions(seed, factors, baseline)
        title = about.finding()
        sign = -1 if "the reduction in" in title else 1
        first, *_, last = sign * in_reading_order(title, table)
        verb = re.search("rises|falls", title)[0]
        assert (verb == "rises") == (last > first), title
        if factors == 1:
            levels = re.search(r"\(from (\S+) to (\S+) a year\)$", title).groups()
            assert [*map(float, levels)] == pytest.approx([first, last], abs=0.5), title
        verbs.add(verb)
        signs.add(sign)
    assert len(verbs) == 2 and signs == ({-1, 1} if baseline else {1})


@pytest.mark.parametrize("key", ["reliability", "framework"])
def test_a_difference_is_a_reduction_exactly_if_it_is_negative_in_every_case(key):
    draw, names = random.Random(1), set()
    values = {"reliability": [0.1, 0.9], "framework": ["multi-tier", "snapback"]}[key]
    for seed in range(12):
        means = dict(zip(values, draw.sample([4, 8, 12, 18, 22, 26], 2), strict=True))
        results = toy_results({"parameters": {key: values}}, lambda x, means=means: means[x[key]], seed=seed)
        about = results.about("incursions", "Ukraine alone")
        gaps = about.tidy()["estimate"]
        name = "reduction" if gaps.max() < 0 else "increase" if gaps.min() > 0 else "difference"
        expected = sorted(-gaps if name == "reduction" else gaps)
        for text in (about.finding(), about.sentences()[0]):
            levels = re.findall(r"(?:: |is |against |and |from |to )(-?\d+(?:\.\d+)?)(?![\d%])", text)
            assert f"the {name} in" in text, text
            assert sorted(map(float, levels)) == pytest.approx(expected, abs=0.5), text
        names.add(name)
    assert len(names) == 3


@pytest.mark.parametrize("key", sorted(SCALES))
def test_a_scale_is_read_downwards_only_from_the_plan_as_reported(key):
    low, reported, high = SCALES[key]
    between = type(reported)((low + reported) / 2)
    for values in ([low, between, reported], [low, between], [low, reported, high], [low, between, high]):
        results = toy_results({"parameters": {key: values}}, lambda x: 20 + 20 * x[key] / reported)
        about, descends = results.about("incursions"), values[-1] == reported
        means = about.tidy().sort_values(key, ascending=not descends)["estimate"].tolist()
        assert (label_of(key).decline in about.finding()) == descends
        for text in (about.finding(), about.sentences()[0]):
            assert ("falls" in text) == descends, text
        levels = re.findall(r"(?:is |, |and )(\d+) ", about.sentences()[0])
        assert [*map(float, levels)] == pytest.approx(means, abs=0.5), about.sentences()[0]


def test_a_multiple_is_that_of_the_quoted_levels():
    draw, multiples = random.Random(1), set()
    meanings = {f"about {word} times": (count - 0.6, count + 0.6) for count, word in enumerate(NUMBERS, 1)}
    meanings |= {"about twice": (1.7, 2.45), "over twice": (2, 3)}
    for seed in range(25):
        level, ratio = draw.uniform(8, 40), 2 ** draw.uniform(-1, 3.6)
        means = {"multi-tier": level, "snapback": level * ratio}
        results = toy_results(
            {"frameworks": [*means]}, lambda x, means=means: means[x["framework"]], seed=seed
        )
        text = results.about("incursions").sentences()[0]
        if claim := re.search(r" is ([^,]+) as high .*: (\S+) a year, against (\S+) ", text):
            low, high = meanings[claim[1]]
            assert low < float(claim[2]) / float(claim[3]) < high, text
            multiples.add(claim[1])
        else:
            assert not 2 < ratio < 9, text
    assert len(multiples) >= 5


@pytest.mark.parametrize("quantity", ["major_attacks", ["cost", "major_attacks"]])
def test_an_answer_rests_on_the_counting_of_a_rate_exactly_if_the_rate_moves_as_survival_does(quantity):
    for seed, (survival, attacks) in enumerate(product([-1, 0, 1], repeat=2)):
        outcomes = {36: (0.7, 2, 0.05), 72: (0.7 + 0.15 * survival, 2 + attacks, 0.05)}
        design = {"parameters": {"arrival_hours": [*outcomes]}}
        results = with_outcomes(design, lambda x, outcomes=outcomes: outcomes[x["arrival_hours"]], seed=seed)
        answer = results.about(quantity).answer()
        assert (AFTER_COLLAPSE in answer.paragraph) == (survival * attacks > 0), answer.paragraph
        assert (SURVIVORS in answer.notes) == bool(survival)
        assert not survival or re.search(
            "Rates count only|if a cease-fire collapses", " ".join(answer.text().split())
        )


@pytest.mark.parametrize("cases", SIZES)
def test_the_range_after_a_named_case_covers_all_other_cases(cases):
    draw, count = random.Random(cases), 0
    for seed in range(cases):
        means = {f"option {letter}": draw.uniform(10, 40) for letter in "ABCDEFGH"[: draw.randint(3, 8)]}
        named = {"option": {label: {"reliability": k / 10} for k, label in enumerate(means)}}
        results = toy_results({"named": named}, lambda x, means=means: means[x["option"]], seed=seed)
        about = results.about("incursions")
        claim, _, levels = about.finding().partition(": ")
        if extent := re.search(r"against (\S+) to (\S+) otherwise", levels):
            others = [row.estimate for row in about.tidy().itertuples() if row.option not in claim]
            assert [*map(float, extent.groups())] == pytest.approx([min(others), max(others)], abs=0.5), (
                levels
            )
            count += 1
    assert count >= cases / 2


@pytest.mark.parametrize("cases", SIZES)
def test_a_scale_is_said_to_rise_or_fall_only_if_no_step_goes_markedly_the_other_way(cases):
    draw, verdicts = random.Random(cases), set()
    for seed in range(cases):
        values = [0.1, 0.3, 0.6, 0.9]
        means = dict(zip(values, accumulate(draw.choice([-4, 5, 8]) for _ in values), strict=True))
        design = {"parameters": {"reliability": values}}
        about = toy_results(design, lambda x, means=means: 30 + means[x["reliability"]], seed=seed).about(
            "incursions"
        )
        is_trend = bool(re.search(r"(?<!then )(rises|falls)( \w+)? as ", about.finding()))
        steps = about.tidy().sort_values("reliability")["estimate"].diff().dropna()
        assert is_trend == (steps.min() * steps.max() > 0), about.finding()
        verdicts.add(is_trend)
    assert len(verdicts) == 2


def test_a_single_case_is_compared_with_each_baseline_in_the_direction_of_its_levels():
    draw, comparatives = random.Random(1), set()
    for seed in range(16):
        mean, runs = draw.choice([4, 15, 17.5, 20, 45]), draw.choice([1, 48, 48])
        text = text_of(toy_results(PLAN, lambda _, mean=mean: mean, runs=runs, seed=seed), "incursions")
        level = float(re.search(r" is (\S+) a year", text)[1])
        comparisons = re.findall(r"(lower|higher|high|same) (?:than|as) with [\w ]+ \((\S+)\)", text)
        assert len(comparisons) + text.count("against") == 2, text
        for comparative, baseline in comparisons:
            low, high = {"lower": (0, 1), "same": (0.87, 1.15)}.get(comparative, (1, 10))
            assert low < level / float(baseline) < high, text
            comparatives.add(comparative)
    assert comparatives >= {"lower", "higher", "same"}


@pytest.mark.parametrize("key", ["monitoring.us_share", "endings.collapse_hours", "response.without_us"])
def test_figures_and_values_that_share_a_clause_have_the_same_order(key):
    draw = random.Random(key)
    values = [60, 120, 240] if key.endswith("hours") else [0.2, 0.5, 0.8]
    shares = dict(zip(values, sorted([0.6, 0.75, 0.9], reverse=draw.random() < 0.5), strict=True))
    results = with_outcomes({"parameters": {key: values}}, lambda x: (shares[x[key]], 1, 0.05))
    figures, cases = text_of(results).rpartition(" is ")[2].split(", respectively, ")
    estimates = results.tidy("survival").sort_values(key)["estimate"]
    assert percentages(figures) == pytest.approx(100 * estimates, abs=0.51)
    numbers = [*map(int, re.findall(r"\d+", cases))][:3]
    assert numbers == [value if value > 1 else round(100 * value) for value in values]


@pytest.mark.parametrize("cases", SIZES)
def test_a_scale_loses_part_of_the_benefit_only_from_its_first_level(cases):
    draw, verdicts = random.Random(cases), set()
    for seed in range(cases):
        hours = draw.choice([[6, 36, 72], [36, 72, 168]])
        shares = dict(
            zip(hours, accumulate([0.9, *(-draw.uniform(0.03, 0.1) for _ in range(2))]), strict=True)
        )
        results, table = survival_grid({"arrival_hours": hours}, {(x,): shares[x] for x in hours}, seed)
        text = text_of(results)
        if claim := re.search(r", ([^,]+) of the plan's benefit is lost [^.]+ rather than ", text):
            alone = int(re.search(r"(\d+)% with Ukraine alone", text)[1]) / 100
            low, high = MEANINGS[claim[1]]
            assert low <= (table.iloc[0] - table.iloc[-1]) / (table.iloc[0] - alone) <= high, text
        verdicts.add((hours[0], bool(claim)))
    assert verdicts == {(6, False), (36, True)}


@pytest.mark.parametrize("cases", SIZES)
def test_cases_share_the_lead_only_if_they_are_alike(cases):
    draw, verdicts = random.Random(cases), set()
    for seed in range(cases):
        lead = draw.choice([0, 0.04])
        shares = {("snapback",): 0.6, ("ad-hoc",): 0.8, ("collective-defence",): 0.8 + lead}
        design = {"frameworks": [name for (name,) in shares]}
        results = with_outcomes(
            design, lambda x, shares=shares: (shares[x["framework"],], 1, 0.05), 200, seed
        )
        span = re.search(r"most likely .*?: (\d+)(?: to (\d+))?%", text_of(results))
        assert not span or int(span[2] or span[1]) - int(span[1]) <= 3, text_of(results)
        verdicts.add(bool(span))
    assert len(verdicts) == 2


def test_two_factors_are_weighed_only_if_neither_works_against_its_name():
    parameters = {"arrival_hours": [6, 96], "reliability": [0.3, 0.8]}
    for seed, (slowness, reliability) in enumerate(product([-0.1, 0.1], repeat=2)):
        shares = [0.75, 0.75 + reliability, 0.75 + slowness, 0.75 + slowness + reliability]
        results, _ = survival_grid(
            parameters, dict(zip(product(*parameters.values()), shares, strict=True)), seed
        )
        text = text_of(results)
        assert ("matter" in text) == (slowness < 0 < reliability), text
        assert "with Ukraine alone" in results.about("survival").answer().paragraph


def test_a_rise_or_fall_in_any_row_shows_in_its_levels():
    """One row has far fewer attacks than the other, and so needs more decimals."""
    parameters = {"reliability": [0.1, 0.41], "incentive": ["low", "high"]}
    for seed in range(4):
        draw = random.Random(seed)
        rates = {"low": draw.uniform(0.06, 0.1), "high": draw.uniform(2, 4)}
        results = with_outcomes(
            {"parameters": parameters},
            lambda x, rates=rates: (0.99, rates[x["incentive"]] * (1.5 - x["reliability"]), 0.05),
            runs=20_000,
            seed=seed,
        )
        [row] = results.about("major_attacks").form().rows
        assert len({*re.findall(r"\d\.\d+", row)}) == 2, row
