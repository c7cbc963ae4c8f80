"""Answers about the agreed terms and about gains, on invented talks whose numbers can be counted by hand."""

import random
import re

import numpy as np
import pandas as pd
import pytest
from matplotlib.figure import Figure

from analysis.estimation.talks_quantities import LISTED_QUANTITIES, talks_quantity
from analysis.formats.answer_table import answer_table
from analysis.results.several_quantities import answer_about
from analysis.results.talks.experiment import talks_experiment
from analysis.results.talks.terms_results import TermsResults
from analysis.talks.agreement import talks_table
from analysis.talks.answer import WAIVER, assumption_notes
from analysis.wording.setting_words import value_name
from environment.talks.packages import issue_of, red_lines
from experiments.designs.study import parse_study
from experiments.talks.outcomes import OUTCOMES
from experiments.talks.setting import resolve_talks
from tests.support.exhibits import statements

RUNS = 100
CEDED = {"agreed_line": "withdrawal", "agreed_army": "800", "gain_russia": 0.6}
ZONE = {"agreed_line": "zone", "agreed_army": "800", "gain_russia": 0.2}
TRADED = ZONE | {"agreed_army": "600", "gain_russia": 0.4}
FAILED = {"agreed_line": "", "agreed_army": "", "gain_russia": np.nan}


def runs_of(*cases, key="talks.pressure", size=RUNS):
    """Return paired talks. Each case lists its agreements, and its other talks fail."""
    frames = []
    for point, deals in enumerate(cases):
        frame = pd.DataFrame([*deals, *[FAILED] * (size - len(deals))])
        columns = {
            "framework": "talks",
            "arm": "full",
            "point": point,
            "baseline": 0,
            "status": "done",
            key: point,
        }
        columns |= {"replication": np.arange(size), "days_survived": 0.0, "ending": "no_truce"}
        frames.append(frame.assign(**columns, agreed=frame["gain_russia"].notna()))
    return pd.concat([frames[0].assign(arm="observe-only"), *frames], ignore_index=True)


def experiment_of(*cases, key="talks.pressure", size=RUNS, **settings):
    fields = {"parameters": {key: list(range(len(cases)))}, "runs": size, "seed": 1, "settings": settings}
    return talks_experiment(parse_study(fields, "test"), runs_of(*cases, key=key, size=size))


def about_line(*cases, **options):
    return TermsResults(experiment_of(*cases, **options), ["agreed_line"])


def test_each_option_is_a_share_of_all_talks_beside_no_deal():
    tidy = about_line([CEDED] * 30 + [ZONE] * 10, [ZONE] * 70).tidy()
    assert tidy.groupby("quantity")["estimate"].apply(list).to_dict() == {
        "agreed_line_withdrawal": [0.3, 0.0],
        "agreed_line_zone": [0.1, 0.7],
        "agreed_line_current": [0.0, 0.0],
        "no_agreement": [0.6, 0.3],
    }
    assert (tidy["low"] < tidy["high"]).all()


def test_the_result_names_the_options_and_agreement_and_also_the_issue_that_is_traded():
    answer = about_line([CEDED] * 30 + [ZONE] * 10, [TRADED] * 30 + [ZONE] * 40).answer()
    cession, zone, agreement = answer.results
    assert cession.endswith("lowers the chance of the cession of Donetsk oblast from 30% to 0%.")
    assert zone.endswith("a demilitarised Donetsk zone from 10% to 70%.")
    assert agreement.endswith("raises the chance of an agreement from 40% to 70%.")
    [trade] = answer.also
    assert trade.startswith("“Size of Ukraine's armed forces: 600,000”, from 0% to 75% of the 40 talks")
    assert "The terms differ in 30 of the 40 talks that agree in both cases." in answer.caveats


@pytest.mark.parametrize(
    ("ceding", "deals"), [(50, "Russia is assumed to sign only if"), (46, "In nearly every deal,"), (44, "")]
)
def test_an_answer_says_what_nearly_all_deals_concede(ceding, deals):
    case = [CEDED, ZONE] * (ceding // 2) + [ZONE | {"agreed_line": "current"}] * (50 - ceding)
    paragraph = answer_about(experiment_of(case, case), "agreed", "").answer().paragraph
    assert ("Ukraine gives up the rest of Donetsk oblast" in paragraph) == bool(deals)
    assert ("Ukraine leaves" in paragraph) == bool(deals)
    assert (f"{deals} Ukraine leaves all of Donetsk oblast" in paragraph) == bool(deals)
    assert "red lines" in " ".join(answer_about(experiment_of(case, case), "agreed", "").answer().notes)


def exhibit_with_baseline(unguaranteed):
    study = parse_study({"parameters": {"talks.pressure": [0, 1]}, "runs": RUNS, "seed": 1}, "test")
    full, baselines = (
        runs_of(*([ZONE] * count for count in counts)).query("arm == 'full'")
        for counts in ((20, 60), unguaranteed)
    )
    runs = pd.concat([baselines.assign(arm="observe-only"), full], ignore_index=True)
    runs["baseline"] = runs["point"]
    return answer_about(talks_experiment(study, runs), "agreed", "").answer()


@pytest.mark.parametrize(("unguaranteed", "moves"), [((40, 5), True), ((5, 40), True), ((5, 5), False)])
def test_an_answer_says_if_agreement_also_moves_without_a_guarantee(unguaranteed, moves):
    quoted = exhibit_with_baseline(unguaranteed).paragraph
    levels = re.findall(r"With monitoring only: [^.]* from (\d+)\S* to (\d+)", quoted)
    assert levels == [tuple(map(str, unguaranteed))] * moves


@pytest.mark.parametrize("unguaranteed", [(5, 5), (30, 30), (5, 30)])
def test_talks_are_set_against_monitoring_only_exactly_if_that_is_the_same_in_every_case(unguaranteed):
    paragraph = exhibit_with_baseline(unguaranteed).paragraph
    is_steady = len({*unguaranteed}) == 1
    assert re.findall(r"With monitoring only, it is (\d+)%", paragraph) == [str(unguaranteed[0])] * is_steady


def test_a_term_on_troops_counts_by_itself_and_red_lines_are_named_only_if_they_are_firm():
    deals = [
        ZONE | {"agreed_deployment": "rear"},
        ZONE | {"agreed_line": "current", "agreed_deployment": "forward"},
    ]
    experiment = experiment_of(deals * 20, deals * 30, **{"talks.red_lines": "cost"})
    assert (
        " In every deal, Ukraine hosts Western troops."
        in answer_about(experiment, "agreed", "").answer().paragraph
    )


@pytest.mark.slow
def test_the_intervals_of_terms_allow_for_every_pair_of_cases():
    def comparisons(*cases):
        return max(row.estimate.comparisons for row in about_line(*cases).numbers())

    first, second, third = [CEDED] * 30 + [ZONE] * 10, [ZONE] * 70, [ZONE] * 80
    assert comparisons(first, second, third) == 2 * comparisons(first, second)


def test_an_issue_does_not_count_as_moved_merely_because_more_talks_agree():
    answer = about_line([CEDED] * 20 + [TRADED] * 20, [CEDED] * 20 + [TRADED] * 60).answer()
    assert "The terms are the same in the 40 talks that agree in both cases." in answer.caveats
    assert "armed forces" not in answer.text()


def test_an_issue_that_moves_only_in_another_comparison_is_named_with_that_comparison():
    answer = about_line([CEDED] * 60, [ZONE] * 60, [TRADED] * 30 + [CEDED] * 30).answer()
    [trade] = answer.also
    assert "armed forces" in trade and answer.rows[2][1] in trade and answer.rows[1][1] in answer.results[0]


def test_talks_always_end_in_an_option_exactly_if_no_deal_has_another():
    draw, verdicts = random.Random(1), set()
    for _ in range(8):
        counts = [draw.choice([0, 0, 1, 20]) for _ in range(2)]
        cases = ([ZONE] * draw.randint(10, 60) + [CEDED] * count for count in counts)
        is_constant = any(note.startswith("Every deal has") for note in about_line(*cases).answer().caveats)
        assert is_constant == (not any(counts)), counts
        verdicts.add(is_constant)
    assert len(verdicts) == 2


def test_few_talks_decide_nothing_and_have_no_interval_of_zero_width():
    answer = about_line([CEDED] * 2, [CEDED] * 2, size=4).answer()
    assert all("no clear difference" in line for line in answer.results)
    numbers = answer_table(answer)
    assert not (numbers["monte_carlo_low_95"] == numbers["monte_carlo_high_95"]).any()


@pytest.mark.slow
@pytest.mark.parametrize(
    "cases", [([], []), ([ZONE] * 5,), ([], [ZONE] * 20), [[ZONE] * k for k in range(30)]]
)
def test_no_agreements_one_case_and_many_cases_have_an_answer_and_a_chart(cases):
    result = about_line(*cases)
    assert "nan" not in str(result).lower() and len(result.answer().rows) <= 40
    axes = result.plot(Figure(layout="constrained").subplots())
    widths = pd.Series({k: bar.get_width() for k, bar in enumerate(axes.patches)})
    assert widths.groupby([bar.get_y() for bar in axes.patches]).sum().to_numpy() == pytest.approx(1)


def test_a_setting_with_named_values_has_these_names_in_the_result():
    study = parse_study(
        {"parameters": {"talks.red_lines": ["cost", "russia"]}, "runs": RUNS, "seed": 1}, "test"
    )
    runs = runs_of([ZONE] * 60, [CEDED] * 20, key="talks.red_lines")
    runs["talks.red_lines"] = runs["talks.red_lines"].map({0: "cost", 1: "russia"})
    finding = TermsResults(talks_experiment(study, runs), ["agreed_line"]).finding()
    [(_, gaps)] = statements(finding)
    names = [value_name("talks.red_lines", value) for value in ("russia", "cost")]  # the default comes first
    assert [gaps["start"].strip("“”"), gaps["end"].strip("“”")] == names


def test_lists_show_the_issues_and_an_option_can_still_be_named():
    assert "agreed_line" in LISTED_QUANTITIES and "agreed_line_zone" not in LISTED_QUANTITIES
    assert talks_quantity("agreed_line_zone") == "agreed_line_zone"


def test_the_expected_gain_counts_failed_talks_as_zero():
    result = answer_about(experiment_of([CEDED] * 50, [CEDED] * 50 + [ZONE] * 25), "expected_gain_russia", "")
    assert result.tidy()["estimate"].tolist() == pytest.approx([0.3, 0.35])


@pytest.mark.parametrize("quantities", [["gain_russia"], ["agreed", "gain_russia"]])
def test_a_mean_gain_that_falls_only_through_further_agreements_is_said_to_be_unchanged(quantities):
    result = answer_about(experiment_of([CEDED] * 30, [CEDED] * 30 + [ZONE] * 30), quantities, "")
    exhibit = result.answer()
    first = next(line for line in exhibit.results if "gain" in line)
    assert "the 30 that agree in both cases" in first and " lowers " not in first
    assert "The terms are the same in the 30 talks that agree in both cases." in exhibit.caveats
    assert any("not have the same agreements" in warning for warning in exhibit.warnings)


def test_an_answer_about_gains_leads_with_the_change_in_the_same_talks():
    """Half of the 40 shared agreements lose 0.2, while 40 new ones keep the mean over all agreements at 0.55."""
    before = [CEDED] * 40
    after = [TRADED] * 20 + [CEDED] * 60
    answer = answer_about(experiment_of(before, after), "gain_russia", "").answer()
    assert "the 40 that agree in both cases" in answer.results[0]
    assert re.search("lowers .* from 0.60* to 0.50*", answer.results[0])
    changes = (
        answer_table(answer)
        .query("quantity.str.startswith('change in') and framework != 'monitoring only'")
        .set_index("quantity")["estimate"]
    )
    name = "change in Russia's gain from an agreement"
    assert changes[name] == pytest.approx(-0.05)
    assert changes[f"{name}, in the talks that agree in both cases"] == pytest.approx(-0.1)


def test_cases_with_the_same_agreements_get_the_usual_answer_about_gains():
    answer = answer_about(
        experiment_of([CEDED] * 40, [TRADED] * 20 + [CEDED] * 20), "gain_russia", ""
    ).answer()
    assert "in both cases" not in answer.paragraph


@pytest.mark.parametrize(
    ("settings", "used", "other"),
    [
        ({}, "acts only on the mediator's final proposal", "start"),
        ({"talks.pressure_from": "start"}, "from the first round", "final"),
    ],
)
def test_an_answer_about_pressure_names_both_rules_and_the_assumption_once(settings, used, other):
    answer = answer_about(experiment_of([ZONE] * 20, [ZONE] * 50, **settings), "agreed", "").answer()
    assert used in answer.paragraph
    assert f"talks.pressure_from={other}" in " ".join(answer.method)
    assert not re.search(r"[a-z]\.[a-z]", answer.paragraph)  # a reader is told no keys
    text = " ".join(answer.text().split())
    assert text.count("always believed") == text.count(used) == 1


def test_an_answer_about_something_else_says_nothing_of_pressure():
    assert "pressure" not in str(about_line([ZONE] * 20, [ZONE] * 50, key="reliability"))


def test_the_table_of_a_few_equal_talks_has_no_interval_of_zero_width():
    runs = runs_of([ZONE] * 6, size=12)
    runs = runs.assign(**{name: 0.0 for name in OUTCOMES if name not in runs}, agreed_deployment="")
    [row] = talks_table(runs, ["talks.pressure"]).to_dict("records")
    [few] = talks_table(runs[runs["replication"] < 4], ["talks.pressure"]).to_dict("records")
    assert not [name for name in few if name.endswith("_low") and few[name] == few[f"{name[:-4]}_high"]]
    assert (row["agreed_more_low"], row["agreed_more_high"]) == (-0.25, 0.25)  # three of twelve talks


@pytest.mark.slow
def test_an_answer_says_that_russia_bargains_exactly_if_the_model_waives_a_red_line():
    draw, outcomes = random.Random(1), set()
    for _ in range(20):
        settings = {"talks.red_lines": draw.choice(["russia", "russia", "russia", "absolute"])}
        settings["model_version"] = draw.choice(
            [14, 15]
        )  # only version 14 waives a term that the user insists on
        for name in draw.sample(["line", "deployment", "sequence", "army"], 2):
            options = [option.name for option in issue_of(name).options]
            settings[f"table.{name}"] = "|".join(draw.sample(options, draw.randint(1, 2)))
        setting = resolve_talks(settings=settings)
        preferences = setting.preferences()
        is_waived = not all(preferences.refuses(line) for line in red_lines() if line.party == "Russia")
        experiment = experiment_of([ZONE] * 30, [ZONE] * 60, **settings)
        paragraph = answer_about(experiment, "agreed", "").answer().paragraph
        assert (WAIVER in paragraph) == (WAIVER in " ".join(assumption_notes(setting))) == is_waived, settings
        assert ("sign only if" in paragraph) != is_waived, paragraph
        outcomes.add(is_waived)
    assert outcomes == {True, False}


@pytest.mark.slow
def test_the_table_of_an_option_on_a_scale_has_its_peak():
    exhibit = about_line([CEDED] * 2 + [ZONE] * 75, [CEDED] * 55 + [ZONE] * 30, [CEDED] * 22).answer()
    assert [row[2] for row in exhibit.rows[:3]] == ["2%", "55%", "22%"]
