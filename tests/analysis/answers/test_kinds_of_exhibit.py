"""Over random estimates, each kind's result lines have a pattern, and agree with its table and with answer.csv."""

import random
import re
from dataclasses import replace

import pytest

from analysis.answers.asking.experiment import Experiment
from analysis.answers.asking.leading_effect import LeadingEffect
from analysis.answers.asking.parts import _field_factor, _period_factor
from analysis.answers.exhibit_table import REFERENCE, SAME, UNCLEAR
from analysis.answers.patterns import Pattern
from analysis.answers.why_exhibit import SwitchedEffects, effect_exhibit, label_of_switch
from analysis.estimation.mechanisms import attribute, mechanisms
from analysis.formats.answer_table import answer_table
from analysis.results.breakdown import Breakdown
from analysis.results.why_results import WhyResults
from tests.analysis.results.test_range_results import small  # noqa: F401
from tests.analysis.talks.test_terms import CEDED, TRADED, ZONE, about_line
from tests.support.exhibits import NUMBER, number_in, statements
from tests.support.invented_results import invented, planted, with_target
from tests.support.toy_designs import toy_results

SEEDS = [
    0,
    *(pytest.param(seed, marks=pytest.mark.slow if seed < 12 else pytest.mark.long) for seed in range(1, 60)),
]
SCALE = [0.1, 0.3, 0.6, 0.9]
WORDS = {Pattern.SAME: SAME, Pattern.ALIKE: SAME, Pattern.UNCLEAR: UNCLEAR, Pattern.UNDECIDED: UNCLEAR}
SIGNS = {Pattern.RAISES: 1, Pattern.HIGHER: 1, Pattern.LOWERS: -1, Pattern.LOWER: -1}


def shown(text):
    return re.match(NUMBER, text)[0]


def word_of(cell):
    return next((word for word in (SAME, UNCLEAR) if cell.endswith(word)), "")


def checked(result):
    """Return an exhibit with its statements, having checked what holds for every kind."""
    exhibit = result.answer()
    text = exhibit.text()
    assert 1 <= len(exhibit.results) <= 4 and len(exhibit.heads) <= 5 and len(exhibit.also) <= 3, text
    assert exhibit.results[0] == result.finding() and "nan" not in text.split()
    found = [statement for line in exhibit.results for statement in statements(line)]
    numbers = {number for row in exhibit.rows for cell in row[1:] for number in re.findall(NUMBER, cell)}
    for pattern, gaps in found:
        assert {shown(gaps[name]) for name in ("before", "after", "level") if name in gaps} <= numbers, text
        if pattern in SIGNS:
            assert shown(gaps["before"]) != shown(gaps["after"]), text
            assert SIGNS[pattern] * (number_in(gaps["after"]) - number_in(gaps["before"])) >= 0, text
    return exhibit, found


def check_verdict(cell, row, goal=0.0):
    """Check a cell of differences against the row of answer.csv that it shows."""
    low, high = row["monte_carlo_low_95"] - goal, row["monte_carlo_high_95"] - goal
    if cell != SAME:
        decimals = len(shown(cell).partition(".")[2])
        assert number_in(cell) == pytest.approx(row["estimate"] - goal, abs=0.5001 * 10**-decimals), cell
    if word_of(cell) != SAME:
        assert (word_of(cell) == UNCLEAR) == (not (low > 0 or high < 0)), cell


def threshold(seed):
    draw = random.Random(seed)
    saved = [draw.randrange(300) for _ in SCALE]
    if draw.random() < 0.6:
        saved.sort(reverse=draw.random() < 0.5)
    results = invented(
        {"parameters": {"reliability": SCALE}}, *((count, 0, 0.004) for count in saved), runs=1000
    )
    return with_target(results, survival=round(draw.uniform(0.48, 0.82), 2))


@pytest.mark.parametrize("seed", SEEDS)
def test_a_threshold_lies_between_the_rows_that_miss_and_meet_its_target(seed):
    result = threshold(seed)
    exhibit, [(pattern, gaps)] = checked(result)
    goal, found = 100 * result.study.target.survival, result.summary().iloc[0]
    tested = [row for row in exhibit.rows if re.fullmatch(r"\d+%", row[0])]
    levels = answer_table(exhibit).query("quantity == 'one-year survival' and reliability > 0")
    for row, listed in zip(tested, levels.to_dict("records"), strict=True):
        check_verdict(row[2], listed, goal)
    [reference] = [row for row in exhibit.rows if row[2] == REFERENCE]
    assert number_in(reference[1]) == number_in(gaps["goal"]) == pytest.approx(goal)
    assert (pattern is Pattern.THRESHOLD) == (found["status"] == "reached")
    if pattern is Pattern.THRESHOLD:
        assert reference[0] == f"{gaps['value'].split()[0]} (threshold)"
        assert number_in(gaps["value"]) == pytest.approx(100 * found["estimate"], abs=0.51)
        assert gaps["value"].endswith("more" if found["met"] == "above" else "less")
        values = [number_in(row[0]) for row in exhibit.rows if row[0][0].isdigit()]
        assert values == sorted(values)
    else:
        met = (levels["estimate"] >= goal - 1e-9).sum()
        assert gaps["count"] == f"{met or 'none'} of the 4"
        is_doubtful = any(word_of(row[2]) == UNCLEAR for row in tested)
        assert bool(exhibit.warnings) == (is_doubtful or 0 < met < 4), exhibit.text()


def explanation(seed):
    """Return an effect on a rate, of which each switch leaves a random part."""
    draw = random.Random(seed)
    whole = draw.choice([0, -6, -6, 8])

    def leading(change):
        design = {"parameters": {"reliability": [0.2, 0.9]}}
        results = toy_results(design, lambda case: 20 + change * (case["reliability"] > 0.5), seed=seed)
        experiment = Experiment.of(results.facts)
        return experiment, LeadingEffect.of(experiment, "major_attacks", "")

    experiment, effect = leading(whole)
    effects = SwitchedEffects(effect.measure, effect.is_relative, effect.change)
    if effect.difference.is_change:
        left = {"none": 1} | {
            key: draw.choice([1, 1, 0.5, 0, -0.3]) for key in ("deterrence", "wear", "growth")
        }
        cases = {key: leading(whole * part)[1].cases for key, part in left.items()}
        runs = {
            key: [[arm.runs(effect.measure) for arm in case] for case in each] for key, each in cases.items()
        }
        effects = replace(effects, attribution=attribute(effect.measure, runs, effect.is_relative), runs=48)
    return WhyResults(effects, effect_exhibit(experiment, effect), reproduction=None)


@pytest.mark.parametrize("seed", SEEDS)
def test_an_explanation_states_deterrence_and_the_named_mechanism_as_its_table_has_them(seed):
    why = explanation(seed)
    exhibit, (effect, *switches) = checked(why)
    rows, listed = {row[0]: row for row in exhibit.rows}, answer_table(exhibit)
    assert bool(switches) == (effect.pattern in SIGNS)
    named = [label_of_switch(key) for key in ("deterrence", why.mechanism) if key and switches]
    assert [gaps["switch"] for _, gaps in switches] == named
    for pattern, gaps in switches:
        _, difference, share, _ = rows[gaps["switch"]]
        assert difference == SAME or shown(gaps["after"]) == shown(difference)
        assert (pattern is Pattern.SWITCH_UNCLEAR) == (word_of(share) == UNCLEAR)
        assert pattern is Pattern.SWITCH_UNCLEAR or share.startswith(gaps["share"])
    for label, row in rows.items():
        own = listed[listed["mechanisms"] == label]
        check_verdict(row[1], own[own["quantity"].str.startswith("change")].iloc[0])
        for _, share in own[own["quantity"].str.startswith("share")].iterrows():
            check_verdict(row[2], share)
    measured = [line.lower() for line in exhibit.rests_on if "(measured" in line]
    assert [key for key, each in mechanisms().items() if each.phrase.lower() in "".join(measured)] == (
        [why.mechanism] if why.mechanism else []
    )


def ranges(results, seed):
    draw, ranking = random.Random(seed), results.what_matters()
    ranking.effects = planted(draw.choice([0, 0.2, -0.3]), draw.choice([0, 0.2, -0.05]), seed, runs=400)
    return ranking


@pytest.mark.parametrize("seed", SEEDS)
def test_a_range_leads_only_with_the_largest_clear_difference_of_its_table(small, seed):  # noqa: F811
    exhibit, (ranking, *changes) = checked(ranges(small, seed))
    listed = answer_table(exhibit).dropna(subset="monte_carlo_low_95").set_index("end_of_range")
    high_ends = exhibit.rows[1::2]
    for label, _, cell in high_ends:
        check_verdict(cell, listed.loc[label])
    clear = [row for row in high_ends if not word_of(row[2])]
    assert [shown(gaps["after"]) for pattern, gaps in changes if pattern in SIGNS] == [
        shown(row[1]) for row in clear
    ]
    if ranking.pattern is Pattern.LEADER:
        assert clear[0] is high_ends[0] and ranking.gaps["setting"].endswith(clear[0][0].partition(":")[0])


def breakdown(seed):
    """Return a quantity whose last factor stands for periods or for tiers."""
    draw = random.Random(seed)
    reliabilities = SCALE[: draw.choice([1, 2, 4])]
    means = {(x, hours): draw.choice([20, 20, 20.1, 24, 12]) for x in SCALE for hours in (1, 2, 3)}
    design = {"parameters": {"reliability": reliabilities, "arrival_hours": [1, 2, 3]}}
    results = toy_results(design, lambda case: means[case["reliability"], case["arrival_hours"]], seed=seed)
    experiment = Experiment.of(results.facts)
    parts, _ = _period_factor("month", 90) if draw.random() < 0.6 else _field_factor("tier", [1, 2, 3])
    layout = experiment.layout._replace(factors=[*experiment.layout.factors[:-1], parts])
    return Breakdown(experiment._replace(layout=layout), "major_attacks", "")


@pytest.mark.parametrize("seed", SEEDS)
def test_a_breakdown_compares_parts_within_its_main_case(seed):
    exhibit, ((pattern, gaps), *others) = checked(breakdown(seed))
    listed = answer_table(exhibit)
    changes = listed[listed["quantity"] == "change in the number of major attacks"]
    if main_case := re.search(r"at (\d+)%", " ".join(exhibit.heads[1].split())):
        changes = changes[changes["reliability"] == int(main_case[1]) / 100]
    assert exhibit.rows[0][2] == REFERENCE
    for row, change in zip(exhibit.rows[1:], changes.to_dict("records"), strict=True):
        check_verdict(row[2], change)
    if exhibit.heads[0] == "month":
        assert (gaps["start"], gaps["end"]) == ("month 1", "in month 3")
        assert word_of(exhibit.rows[-1][2]) == WORDS.get(pattern, "")
    for peak in (gaps for pattern, gaps in others if pattern is Pattern.PEAKS):
        assert number_in(peak["level"]) == max(number_in(row[1]) for row in exhibit.rows)


def terms(seed):
    draw = random.Random(seed)
    counts = [[draw.choice([0, 10, 12, 30]) for _ in range(3)] for _ in range(draw.choice([1, 2, 2, 3]))]
    return about_line(
        *([CEDED] * ceded + [ZONE] * zones + [TRADED] * traded for ceded, zones, traded in counts)
    )


@pytest.mark.parametrize("seed", SEEDS)
def test_the_terms_of_talks_end_with_agreement_as_the_table_has_it(seed):
    exhibit, found = checked(terms(seed))
    pattern, gaps = found[-1]
    assert gaps["quantity"] == "the chance of an agreement"
    first = [row[0] for row in exhibit.rows].index("any deal")
    if pattern is not Pattern.LEVEL:
        listed = answer_table(exhibit).query("quantity == 'change in the chance of an agreement'")
        cells = {row[1]: row[3] for row in exhibit.rows[first + 1 :]}
        for cell, change in zip(cells.values(), listed.to_dict("records"), strict=True):
            check_verdict(cell, change)
        assert word_of(cells[gaps["end"]]) == WORDS.get(pattern, "")


@pytest.mark.slow
def test_the_random_estimates_reach_every_pattern_of_these_kinds(small):  # noqa: F811
    results = [make(seed) for make in (threshold, explanation, breakdown) for seed in range(12)]
    results += [ranges(small, seed) for seed in range(12)]
    patterns = {
        found.pattern for each in results for line in each.answer().results for found in statements(line)
    }
    names = "THRESHOLD TARGET_MET SWITCH SWITCH_UNCLEAR LEADER NO_LEADER HIGHER LOWER ALIKE PEAKS"
    assert patterns >= {Pattern[name] for name in names.split()}
