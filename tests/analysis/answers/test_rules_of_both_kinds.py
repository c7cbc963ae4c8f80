"""Answers on talks have the rules and the notes of those on cease-fires. The runs are invented."""

import random

import numpy as np
import pandas as pd
import pytest

from analysis.answers.patterns import Pattern
from analysis.results.study_results import Results
from environment.errors import BadInput, CeasefireError
from experiments.designs.study import parse_study
from tests.support.exhibits import statements

RUNS = 60
FRAMEWORKS = ["multi-tier", "snapback", "collective-defence", "ad-hoc"]
QUANTITIES = {"ceasefire": "survival", "talks": "agreed"}


def arm(successes, terms):
    """Return runs that serve both kinds: the cease-fire lasts exactly where the talks agree."""
    deals = {"agreed_line": "withdrawal", "agreed_guarantee": "multi-tier", "agreed_army": "800", **terms}
    return pd.DataFrame(
        {
            "replication": np.arange(RUNS),
            "status": "done",
            "baseline": 0,
            "ending": np.where(successes, "survived", "collapse"),
            "days_survived": np.where(successes, 365.0, 100.0),
            "agreed": successes,
            "truces": successes * 1.0,
            "war_ended": 0.0,
            **{issue: np.where(successes, option, "") for issue, option in deals.items()},
        }
    )


def results_of(kind, values, key="framework", settings=None, seed=0, terms=None):
    """Return a sweep of one setting whose successes depend only on the seed. `terms` are those of each case's deals."""
    draw = np.random.default_rng(seed)
    luck = draw.random(RUNS)

    def successes(chance):
        return np.where(draw.random(RUNS) < 0.7, luck, draw.random(RUNS)) < chance

    frames = []
    for point, value in enumerate(values):
        columns = {"framework": "multi-tier", "arm": "full", "point": point, key: value}
        frames.append(arm(successes(draw.uniform(0.4, 0.7)), terms[point] if terms else {}).assign(**columns))
    alone = arm(successes(0.35), {}).assign(points=" ".join(map(str, range(len(values)))))
    design = {"parameters": {key: list(values)}, "settings": settings or {}, "ukraine_alone": True}
    study = parse_study(design | {"kind": kind, "fixed_parameters": True, "runs": RUNS, "seed": 1}, "test")
    return Results.from_runs(study, pd.concat(frames, ignore_index=True), alone)


def answers(*arguments, **options):
    return [results_of(kind, *arguments, **options).about(name) for kind, name in QUANTITIES.items()]


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(6))
def test_the_same_runs_give_the_same_intervals_and_verdicts_in_both_kinds(seed):
    count = random.Random(seed).randint(2, 4)
    key, values = ("framework", FRAMEWORKS) if seed % 2 else ("reliability", [0.2, 0.41, 0.6, 0.9])
    ceasefires, talks = answers(values[:count], key, seed=seed)
    pd.testing.assert_frame_equal(ceasefires.main_effects(by_case=True), talks.main_effects(by_case=True))
    if key == "reliability":
        cells = [[row.difference for row in each.comparison.table.cases] for each in (ceasefires, talks)]
        assert [each and each.verdict for each in cells[0]] == [each and each.verdict for each in cells[1]]
        patterns = [
            [each.pattern for each in statements(" ".join(x.comparison.results))] for x in (ceasefires, talks)
        ]
        assert patterns[0] == patterns[1]


@pytest.mark.slow
@pytest.mark.parametrize("count", [2, 4])
def test_guarantees_against_ukraine_alone_are_widened_for_their_number(count):
    ceasefires, talks = (results_of(kind, FRAMEWORKS[:count]) for kind in QUANTITIES)
    answer = talks.about("agreed")
    reference, *rows = answer.comparison.table.cases
    assert reference.label == "Ukraine alone" and len(rows) == count
    for row in rows:
        single = ceasefires.estimate("survival", row.label, "Ukraine alone")
        shown, widened = row.difference.estimate, single.corrected(count)
        assert (shown.low, shown.high) == pytest.approx((widened.low, widened.high))
        assert shown.low < single.low
    exported = [row.estimate for row in answer.numbers() if row.compared_with == "Ukraine alone"]
    assert [estimate.comparisons for estimate in exported] == [count] * count


@pytest.mark.slow
@pytest.mark.parametrize(
    ("key", "values", "settings"),
    [
        ("framework", FRAMEWORKS[:2], {}),
        ("reliability", [0.2, 0.8], {"bad_faith": 0.3}),
        ("bad_faith", [0.0, 1.0], {"reliability.tier_4": 0.9}),
        ("framework.tier_3.decision", ["lead", "each"], {"reliability.usa": 0.2}),
        ("arrival_hours", [12, 72], {"model_version": 12, "reliability.usa": 0.2}),
    ],
)
def test_talks_have_every_assumption_and_warning_of_cease_fires(key, values, settings):
    ceasefires, talks = (each.answer() for each in answers(values, key, settings))
    assert any("faith" in line for line in talks.rests_on)
    for part in ("warnings", "rests_on", "caveats"):
        expected = {line for line in getattr(ceasefires, part) if "fixed parameters" not in line}
        assert expected <= {*getattr(talks, part)}


@pytest.mark.slow
@pytest.mark.parametrize(("line", "is_said"), [("withdrawal", True), ("zone", True), ("current", False)])
def test_the_table_shows_cessions_and_the_result_says_if_every_deal_gives_up_the_land(line, is_said):
    talks = results_of("talks", FRAMEWORKS[:2], terms=[{}, {"agreed_line": line}])
    exhibit = talks.about("agreed").answer()
    column = [" ".join(head.split()) for head in exhibit.heads].index("Donetsk ceded outright")
    _, plan, snapback = exhibit.rows
    assert plan[column] == plan[1]
    assert snapback[column] == (snapback[1] if line == "withdrawal" else "0%")
    assert (statements(exhibit.results[-1])[-1].pattern is Pattern.EVERY_DEAL) == is_said


@pytest.mark.slow
def test_a_higher_price_is_listed_under_also():
    terms = [{"agreed_line": "current"}, {}]
    exhibit = results_of("talks", [0.0, 0.4], "talks.pressure", terms=terms).about("agreed").answer()
    assert exhibit.also[0].startswith("Worse: Donetsk ceded outright, from 0% to")


@pytest.mark.slow
def test_the_agreed_guarantee_has_the_name_of_the_given_one():
    talks = results_of("talks", [0.2, 0.8], "reliability", {"talks.given_term": "15"})
    assert "Every deal has “the plan”." in talks.about("agreed_guarantee").answer().caveats
    study = talks.study.model_copy(update={"framework": "snapback"})
    answer = Results.from_runs(study, talks.runs, talks.without_partners).about("agreed_guarantee")
    assert "Every deal has “snapback”." in answer.answer().caveats
    named = {row.quantity for row in answer.numbers() if row.key == "agreed_guarantee_multi_tier"}
    assert named and all("Guarantee: snapback" in quantity for quantity in named)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("key", "values", "issue", "option", "is_listed"),
    [
        ("framework", ["multi-tier", "collective-defence"], "agreed_guarantee", "collective-defence", False),
        ("table.army", ["800", "600"], "agreed_army", "600", False),
        ("talks.pressure", [0.0, 0.4], "agreed_army", "600", True),
    ],
)
def test_no_line_on_other_terms_restates_the_factor(key, values, issue, option, is_listed):
    talks = results_of("talks", values, key, terms=[{}, {issue: option}])
    assert bool(talks.about("agreed_line").answer().also) == is_listed


@pytest.mark.slow
@pytest.mark.parametrize("uncertainty", [{}, {"talks.uncertainty": "none"}])
def test_a_borrowed_stake_is_named_until_the_user_sets_it(uncertainty):
    key = "stakes.guarantee.multi-tier.russia"
    borrowed, given = (
        results_of("talks", FRAMEWORKS[:2], settings=uncertainty | stake).about("agreed").answer()
        for stake in ({}, {key: -0.7})
    )
    assert "like the plan" in borrowed.paragraph and key in " ".join(borrowed.advice)
    assert "like the plan" not in given.text() and "the given one for Russia," in given.paragraph


@pytest.mark.slow
def test_talks_share_the_methods_of_results_or_say_what_to_use():
    talks = results_of("talks", FRAMEWORKS[:2])
    agreed = talks.runs.groupby("framework")["agreed"].mean()
    difference = talks.estimate("agreed", "snapback", versus="the plan")
    assert difference.value == pytest.approx(agreed["snapback"] - agreed["multi-tier"])
    assert talks.differences("agreed")["difference"].tolist() == pytest.approx([-difference.value])
    levels = talks.estimates.query("quantity == 'agreed' and baseline == ''").set_index("framework")
    assert levels["estimate"][agreed.index].tolist() == pytest.approx(agreed.tolist())
    assert "holds" not in {*talks.estimates["quantity"]}
    with pytest.raises(BadInput, match="a quantity of the talks"):
        talks.estimate("major_attacks")
    for method in ("effects", "contrasts", "front", "survival", "hazards", "typical", "plot_survival", "why"):
        with pytest.raises(CeasefireError, match=r"(?i)\buse\b"):
            getattr(talks, method)()
