"""Answers about rates that rest on few runs, and about violations that take the place of major attacks."""

import math
import re

import numpy as np
import pandas as pd
import pytest

from analysis.answers.asking.leading_effect import LeadingEffect
from analysis.answers.exhibit_notes import POORLY_KNOWN
from analysis.estimation.quantities import QUANTITIES, columns_needed
from analysis.formats.answer_table import answer_table
from analysis.results.study_results import Results
from experiments.designs.study import parse_study

RUNS = 80
INCURSIONS, STRIKES, ATTACKS = "violations_4", "violations_3", "violations_5"


def having(count, each=1):
    """Return the events of runs among which the first `count` have `each`, and the others none."""
    return each * (np.arange(RUNS) < count)


def around(mean):
    return mean + (-1) ** np.arange(RUNS)


def counted(*cases, alone=None):
    """Return a sweep of cease-fires that all last a year, in which each case gives some columns of its runs."""
    values = [0.2, 0.8][: len(cases)]
    design = {"parameters": {"reliability": values}} if len(cases) > 1 else {"frameworks": ["plan"]}
    study = parse_study(design | {"seed": 1, "runs": RUNS, "fixed_parameters": True}, "test")
    shared = dict.fromkeys(columns_needed(QUANTITIES), 1.0) | {
        "framework": "multi-tier", "reliability": 0.2, "baseline": 0, "point": 0, "replication": np.arange(RUNS),
        "status": "done", "ending": "survived", "days_survived": 365.0, "war_risk": 0.0,
    }  # fmt: skip
    baseline = pd.DataFrame(shared | (alone or {}))
    frames = [baseline.assign(arm="observe-only", point=np.nan)]
    for point, (value, columns) in enumerate(zip(values, cases, strict=True)):
        frames.append(pd.DataFrame(shared | columns | {"arm": "full", "point": point, "reliability": value}))
    without_partners = baseline.assign(arm="ukraine-acts", points=" ".join(map(str, range(len(cases)))))
    return Results.from_runs(study, pd.concat(frames, ignore_index=True), without_partners)


@pytest.mark.parametrize(
    ("count", "flag"), [(0, "none of 80 runs had any"), (9, "only 9 of 80 runs had any"), (10, "")]
)
def test_a_claim_says_when_fewer_than_ten_runs_had_an_event(count, flag):
    about = counted({INCURSIONS: around(4)}, {INCURSIONS: having(count)}).about("incursions")
    assert "lowers" in about.finding()
    flags = re.findall(r"(?:none|only \d+) of \d+ runs had any", " ".join(about.answer().warnings))
    assert flags == ([flag] if flag else [])


def test_a_change_between_two_rare_cases_names_the_rarer():
    about = counted({INCURSIONS: having(9, each=5)}, {INCURSIONS: having(2)}).about("incursions")
    assert about.factorial.stated[0][0].change.few_runs == (2, RUNS)


def test_an_undecided_change_claims_nothing():
    text = counted({INCURSIONS: having(5)}, {INCURSIONS: having(6)}).about("incursions").answer().paragraph
    assert "no clear difference" in text and "only 5 of 80" in text


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize("cases", [1, 2])
@pytest.mark.parametrize("baseline", ["", "Ukraine alone"])
def test_a_difference_from_a_baseline_has_the_flag(cases, baseline):
    rare = [{INCURSIONS: having(6)}, {INCURSIONS: around(2)}][:cases]
    answer = counted(*rare, alone={INCURSIONS: around(4)}).about("incursions", baseline).answer()
    assert "only 6 of 80 runs had any" in answer.paragraph


def test_a_baseline_that_cancels_does_not_flag_a_change():
    results = counted({INCURSIONS: around(4)}, {INCURSIONS: around(2)}, alone={INCURSIONS: having(3)})
    factorial = results.about("incursions", "Ukraine alone").factorial
    assert factorial.estimates[0,].few_runs == (3, RUNS)
    assert factorial.stated[0][0].change.few_runs is None


def test_a_baseline_without_partners_is_known_to_have_no_exchange_of_fire():
    answer = counted({"exchanges": around(2)}, alone={"exchanges": 0}).about("fire", "Ukraine alone").answer()
    assert "from 0.0 to 2.0 a year" in answer.paragraph and "had any" not in answer.paragraph


@pytest.mark.parametrize(("count", "is_percentage"), [(9, False), (10, True)])
def test_a_change_from_a_poorly_known_level_is_no_percentage(count, is_percentage):
    before = having(count, each=8)
    results = counted({INCURSIONS: before}, {INCURSIONS: before + 1})
    about = results.about("incursions")
    assert about.finding().endswith(f"from {count / 10:.1f} to {count / 10 + 1:.1f} a year.")
    assert LeadingEffect.of(about._experiment, "incursions", "").is_relative == is_percentage
    rise = results.estimate("incursions-change", 1, versus=0)
    assert rise.value == pytest.approx(10 / count)
    assert math.isnan(rise.low) != is_percentage


def test_a_percentage_of_a_poorly_known_baseline_keeps_its_row_but_is_stated_in_its_own_units():
    about = counted({ATTACKS: around(3)}, alone={ATTACKS: having(2)}).about("major_attacks_change")
    answer = about.answer()
    assert re.search(r"to 3\.0 a year.*only 2 of 80", answer.paragraph)
    assert "11900" not in answer.paragraph and POORLY_KNOWN in answer.notes
    rows = answer_table(answer).query("compared_with == 'monitoring only' and quantity.str.contains('major')")
    rows = rows.set_index("unit")
    assert rows["estimate"].to_dict() == pytest.approx({"%": 100 * (3 / 0.025 - 1), "per year": 2.975})
    assert rows["monte_carlo_low_95"].isna().to_dict() == {"%": True, "per year": False}


def test_two_percentages_of_a_poorly_known_baseline_are_compared_in_their_own_units():
    results = counted({ATTACKS: around(3)}, {ATTACKS: around(2)}, alone={ATTACKS: having(2)})
    about = results.about("major_attacks_change")
    assert math.isnan(about.main_effects()["low"].item())
    assert re.search(r"lowers the difference in .* from 3\.0 to 2\.0 a year", about.finding())


FEWER_ATTACKS = {ATTACKS: around(2), INCURSIONS: around(12), STRIKES: around(15)}
MORE_ATTACKS = {ATTACKS: around(3), INCURSIONS: around(10), STRIKES: around(20)}
RISE = "Worse: local incursions, from 10 to 12 a year"


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize("quantity", ["major_attacks", "survival", ["cost", "major_attacks"]])
def test_a_rise_in_incursions_is_stated_beside_a_fall_in_attacks(quantity):
    answer = counted(MORE_ATTACKS, FEWER_ATTACKS).about(quantity).answer()
    text = answer.paragraph
    assert re.search(r"3\.0.*2\.0", answer.text(), re.DOTALL)
    assert RISE in text and "strikes" not in text
    changes = answer_table(answer).set_index("quantity")["estimate"]
    assert changes["change in the number of Russia's local incursions"] == pytest.approx(2)


@pytest.mark.slow
@pytest.mark.parametrize("quantity", ["major_attacks", "survival", ["cost", "major_attacks"]])
def test_a_slight_rise_in_incursions_is_stated_too(quantity):
    answer = counted(MORE_ATTACKS, FEWER_ATTACKS | {INCURSIONS: around(11)}).about(quantity).answer()
    assert answer.also == ["Worse: local incursions, from 10 to 11 a year (at 80%)."]


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize("cases", [1, 2])
@pytest.mark.parametrize("quantity", ["major_attacks", "major_attacks_change", "spared"])
def test_a_rise_in_incursions_is_stated_against_a_baseline(cases, quantity):
    results = counted(*[FEWER_ATTACKS] * cases, alone=MORE_ATTACKS)
    assert RISE in results.about(quantity, "Ukraine alone").answer().paragraph


def test_incursions_are_named_if_violence_rises_too():
    results = counted(MORE_ATTACKS | {"violence_before": around(10)}, FEWER_ATTACKS | {"violence_before": 15})
    answer = results.about("major_attacks").answer()
    assert RISE in answer.paragraph and "Worse: violence" in answer.paragraph


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize(
    "after", [FEWER_ATTACKS | {INCURSIONS: around(10)[::-1]}, FEWER_ATTACKS | {ATTACKS: around(4)}]
)
def test_incursions_are_left_out_unless_they_rise_while_attacks_fall(after):
    assert "incursions" not in counted(MORE_ATTACKS, after).about("major_attacks").answer().paragraph
