"""The rules that every answer follows, whatever its design and its route."""

import io
import pickle
import random
import re

import pytest
from docx import Document
from matplotlib.figure import Figure
from matplotlib.text import Text

import ceasefire
from analysis.answers.exhibit import Exhibit
from analysis.answers.exhibit_notes import SURVIVORS
from analysis.estimation.reported import Estimate
from analysis.formats.answer_table import answer_table
from analysis.results.exports.answer_files import answer_files
from analysis.wording.limits import EARLY_EXPIRY, FEW_STATES, POSTPONED_WAR
from analysis.wording.notes import ADJUSTED, Note, Rank
from experiments.designs.study import load_study
from tests.support.assumptions import assumption
from tests.support.invented_results import invented, simulated
from tests.support.toy_designs import with_outcomes

FACTORS = {
    "reliability": [0.0, 0.2, 0.41, 0.8],
    "arrival_hours": [6, 36, 72],
    "state.USA.withdrawal_day": [30, 90, 9000],
    "state.TUR.takes_part": [0, 1],
    "incentive": ["low", "medium", "high"],
    "framework": ["snapback", "multi-tier", "article-5"],
}
SETTINGS = [
    ({}, None),
    ({"framework.tier_1.called": "EST", "response.by_strength": 0, "response.by_measure": 0}, FEW_STATES),
    ({"entry.term_days": 20, "entry.partners_only": 0}, EARLY_EXPIRY),
    ({"entry.term_days": 800}, POSTPONED_WAR),
    ({"verification.delay_hours": 48}, assumption("monitors")),
]
"""Settings, each with the warning that it needs."""
ROUTES = {
    "usual": lambda results: results,
    "survival": lambda results: results.about("survival"),
    "contribution": lambda results: results.about("contribution"),
    "gain": lambda results: results.about("survival", "monitoring only"),
    "list": lambda results: results.about(["contribution", "major_attacks"]),
}


def drawn(seed):
    """Return the results of a random design, a random route to an answer, and the warning that applies."""
    draw = random.Random(seed)
    keys = draw.sample(sorted(FACTORS), draw.choice([0, 1, 1, 2]))
    parameters = {key: draw.sample(FACTORS[key], draw.randint(2, len(FACTORS[key]))) for key in keys}
    settings, warning = draw.choice(SETTINGS)
    design = {"parameters": parameters or {"framework": ["multi-tier"]}, "settings": settings}
    results = with_outcomes(
        design | {"days": draw.choice([365, 730])},
        lambda _: (draw.uniform(0.5, 0.9), draw.uniform(0.5, 2), draw.uniform(0.04, 0.06)),
        seed=seed,
    )
    return ROUTES[draw.choice(sorted(ROUTES))](results), warning


def squeezed(text):
    return "".join(text.replace("\\", "").split())


def check_outputs(result, warning):
    """Check that every output has each warning and each assumption, among which is the `warning`, if any."""
    exhibit = result.answer()
    lines = [*exhibit.warnings, *exhibit.rests_on]
    assert "not a forecast" in exhibit.source and not re.search(r"\d\d\.\d\d%", exhibit.text())
    assert not warning or warning.brief in lines
    memo = " ".join(Document(io.BytesIO(result.memo_content())).element.xpath("//w:t/text()"))
    texts = [exhibit.text(), exhibit.paragraph, answer_files(result, "")["answer.md"].decode(), memo]
    assert all(squeezed(line) in squeezed(text) for line in lines for text in texts)


@pytest.mark.slow_cases(2)
@pytest.mark.parametrize(
    "seed", [*range(3), *(pytest.param(k, marks=pytest.mark.long) for k in range(3, 120))]
)
@pytest.mark.slow
def test_a_random_answer_warns_in_every_output(seed):
    result, warning = drawn(seed)
    check_outputs(result, warning)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("changes", "warning"), [SETTINGS[2], pytest.param(*SETTINGS[4], marks=pytest.mark.long)]
)
def test_a_what_if_follows_the_same_rules(changes, warning, tmp_path, unrendered):
    options = {"runs": 80, "days": 60, "fixed_parameters": True, "workers": 1, "progress": False}
    what_if = ceasefire.compare(changes=changes, out=tmp_path / "runs", **options)
    check_outputs(what_if, warning)
    assert what_if.answer() == what_if.about("survival").answer()


@pytest.mark.slow
@pytest.mark.parametrize("key", sorted(FACTORS))
def test_the_usual_answer_is_the_answer_about_survival(key):
    results = with_outcomes(
        {"parameters": {key: FACTORS[key]}}, lambda x: (0.6 + FACTORS[key].index(x[key]) / 10, 1, 0.05)
    )
    usual, general = results.answer(), results.about("survival").answer()
    assert usual == general
    assert SURVIVORS not in usual.warnings and SURVIVORS in results.about("major_attacks").answer().warnings


def test_notes_are_ranked_and_only_the_whole_answer_has_the_details():
    warning, detail = Note("A long warning.", Rank.WARNING, brief="Beware."), Note("A detail.", Rank.DETAIL)
    notes = [ADJUSTED, detail, "Plain.", warning.with_rank(Rank.CAVEAT), warning]
    answer = Exhibit(question="?", results=["Yes."]).with_notes(notes)
    assert answer.paragraph == "Yes. Warning: Beware." and answer.caveats == ["Plain."]
    assert answer.method == [ADJUSTED, detail, warning] and detail not in answer.text()
    assert pickle.loads(pickle.dumps(answer)).text() == answer.text()


def test_a_flag_and_not_the_number_of_runs_lifts_the_rule_of_three():
    rare = Estimate(0.002, 0.001, 0.003, runs=400)
    assert not rare.is_clear and rare.monte_carlo.times(-1).is_clear and rare.monte_carlo.runs == 400


@pytest.mark.slow
@pytest.mark.parametrize(
    ("after", "to_explain"),
    [
        ((0.8, 1.0, 0.06), "survival"),
        ((0.7, 0.4, 0.06), "major_attacks"),
        ((0.6, 1.0, 0.04), "survival"),
        ((0.8, 0.4, 0.04), ""),
        ((0.7, 1.0, 0.06), ""),
        ((0.8, 0.4, 0.05), ""),
    ],
)
def test_an_answer_says_when_outcomes_disagree(after, to_explain):
    design = {"parameters": {"arrival_hours": [36, 72]}, "settings": {"bad_faith": 0.1}}
    results = with_outcomes(
        design, lambda values: after if values["arrival_hours"] == 72 else (0.7, 1.0, 0.05), seed=3
    )
    routes = [results, *map(results.about, ("major_attacks", "fighting_intensity", ["cost", "survival"]))]
    for answer in (each.answer() for each in routes):
        assert answer.to_explain == to_explain
        if to_explain and "intensity" not in answer.question:
            [line] = [line for line in answer.also if "violence" in line]
            assert line.startswith("Worse" if after[2] > 0.05 else "Better"), line
            assert f"from 5.0% to {after[2]:.1%}" in line
    if to_explain:
        assert answer_table(results.answer())["quantity"].str.contains("intensity of fighting").any()


def test_a_ranking_says_when_the_outcomes_of_its_leader_disagree():
    design = {"parameters": {"arrival_hours": [36, 72]}, "figure": {"ranking": "gains"}}
    answer = with_outcomes(
        design, lambda x: (0.8, 1, 0.06) if x["arrival_hours"] == 72 else (0.7, 1, 0.05)
    ).answer()
    assert answer.to_explain == "survival"
    assert answer.also == ["Worse: violence as a share of open war, from 5.0% to 6.0% (72 hours)."]


@pytest.mark.slow
def test_a_value_without_effect_is_the_reference_and_is_called_what_it_means():
    key = "state.USA.withdrawal_day"
    results = with_outcomes({"parameters": {key: [90, 180, 400]}}, lambda x: (0.6 + x[key] / 2000, 1, 0.05))
    for each in (results, results.about("survival"), results.about("contribution")):
        answer = each.answer()
        assert "from never to day 90" in answer.results[0] and "400" not in answer.paragraph
        assert answer.rows[0][0] == "never (assumed)"
        assert each.tidy()[key].drop_duplicates().tolist() == [90, 180, 400]
    changes = answer_table(results.answer()).query("quantity == 'change in one-year survival'")
    assert {text.partition(": ")[2] for text in changes["compared_with"]} == {"the United States stays"}
    assert results.about("survival").main_effects().loc[0, ["start", "end"]].tolist() == [400, 90]


@pytest.mark.slow
@pytest.mark.parametrize("count", [3, 5, 9])
def test_the_highest_risk_on_a_scale_is_quoted_with_its_case(count):
    draw = random.Random(count)
    reliabilities = [(level + 1) / 10 for level in range(count)]
    for _ in range(3):
        peak = draw.randrange(1, count)
        risks = [0.001, *[0.003] * (count - 1)]
        risks[peak] = 0.009
        cases = [(400 * level // count, 0, risk) for level, risk in enumerate(risks)]
        paragraph = invented({"parameters": {"reliability": reliabilities}}, *cases).answer().paragraph
        assert f"direct war, from 0.1% to 0.9% (at {reliabilities[peak]:.0%})" in paragraph, paragraph


@pytest.mark.slow
@pytest.mark.parametrize("saved", [(0, 300), (300, 0), (0, 0)])
@pytest.mark.parametrize("risks", [(0.005, 0.04), (0.04, 0.005)])
def test_two_frameworks_have_their_risks_whichever_lasts_longer(saved, risks):
    design = {"frameworks": ["multi-tier", "collective-defence"]}
    cases = [(count, 0, risk) for count, risk in zip(saved, risks, strict=True)]
    exhibit = invented(design, *cases).answer()
    assert [row[-1] for row in exhibit.rows[:2]] == [f"{risk:.1%}" for risk in risks]
    assert ("Worse: yearly risk of direct war, from 0.5% to 4.0%" in exhibit.paragraph) == (
        risks[1] > risks[0]
    )


def test_long_periods_are_named_in_years():
    design = {"parameters": {"entry.term_days": [7300, 10950]}, "days": 7300}
    answer = with_outcomes(design, lambda _: (0.7, 1, 0.05)).answer()
    assert "20-year survival" in answer.paragraph and "7,300" not in answer.text()
    assert [row[0] for row in answer.rows[:2]] == ["20 years", "30 years"]
    assert "20-year survival" in {*answer_table(answer)["quantity"]}


@pytest.mark.slow
def test_the_main_chart_names_its_reference_values():
    study = load_study("reliability").model_dump(
        include={"parameters", "figure"}, exclude_none=True, mode="json"
    )
    results = with_outcomes(study, lambda x: (0.55 + x["reliability"] / 3, 1, 0.05))
    survival = results.plot(Figure((7.4, 4.6), layout="constrained").subplots())
    texts = {each.get_gid() or each.get_text(): each.get_text() for each in survival.figure.findobj(Text)}
    assert {text for text in texts if "honoured" in text} == {
        "22%: alliances honoured since 1945",
        "74.5%: alliances honoured before 1945",
    }
    assert "Berkemeier & Fuhrmann (22%); Leeds et al. (74.5%)" in " ".join(texts["notes"].split())
    assert texts["notes"].strip().count("\n") <= 3


@pytest.mark.slow_cases(1)
@pytest.mark.slow
@pytest.mark.parametrize(
    "parameters",
    [
        {"reliability": [0, 0.2, 0.4, 0.6, 1]},
        {"reliability": [0, 1], "arrival_hours": [6, 72], "bad_faith": [0, 0.1]},
        pytest.param({"framework": ["plan", "snapback"]}, marks=pytest.mark.long),
    ],
    ids=["curve", "panels", "frameworks"],
)
def test_a_figure_can_be_pickled(parameters):
    results = simulated(runs=4, days=5, parameters=parameters)
    for each in (results, results.about(["cost", "survival"])):
        figure = each.plot(Figure(layout="constrained").subplots()).figure
        copy = pickle.loads(pickle.dumps(figure))
        copy.savefig(io.BytesIO(), format="svg")
        assert len(copy.axes) == len(figure.axes)
