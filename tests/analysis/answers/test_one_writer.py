"""The rules that every answer follows, whatever its design and its route."""

import io
import pickle
import random
import re
import textwrap
from dataclasses import replace

import pytest
from docx import Document
from matplotlib.figure import Figure
from matplotlib.text import Text

import ceasefire
from analysis.answers.answer import Answer
from analysis.documents.stored_answer.answer_files import answer_files
from analysis.documents.stored_answer.answer_table import answer_table
from analysis.estimation.reported import Estimate
from analysis.wording.limits import EARLY_EXPIRY, FEW_STATES, POSTPONED_WAR
from analysis.wording.notes import ADJUSTED, NO_FORECAST, SURVIVORS, Note, Rank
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
LEVEL = re.compile(r"^[<>]?(-?\d+(?:\.\d+)?)")
STATED_LEVEL = re.compile(
    r"(?:: |, |against |and |is )[<>]?(\d+(?:\.\d+)?)%(?! reliability)(?= (?:of|at|if|under|with|other|either)|[,;.])"
)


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


def survival_levels(answer):
    """Return the printed levels of survival or of a difference in it, each with half of its last decimal place."""
    is_grid = any(note.startswith("Cells") for note in answer.notes)
    is_level = [is_grid or bool(re.search("survival|contribution", head)) for head in answer.heads]
    cells = (cell for row in answer.rows for cell, is_own in zip(row, is_level, strict=True) if is_own)
    numbers = [found[1] for cell in cells if (found := LEVEL.match(cell))]
    return [(float(number), 0.5 * 10 ** -len(number.partition(".")[2])) for number in numbers]


def check_levels(answer):
    """Check that the table has every level of survival that the first sentence states, and return their number."""
    stated = STATED_LEVEL.findall(re.sub(r"\bif (it|[^,:;]*) is [\d.]+%", "if", answer.sentences[0]))
    for number in stated:
        rounding = 0.5 * 10 ** -len(number.partition(".")[2])
        assert any(
            abs(level - float(number)) <= max(rounding, own) + 1e-9 for level, own in survival_levels(answer)
        ), f"{number} in\n{answer.text()}"
    return len(stated)


def squeezed(text):
    return "".join(text.replace("\\", "").split())


def check_outputs(result, warning):
    answer = result.answer()
    if answer.is_long:  # the user's settings must stay, even after all that may go has gone
        assert not replace(answer, settings="").is_long and not any(
            x.rank == Rank.BASIS for x in answer.notes
        )
    assert len(textwrap.wrap(answer.footnotes()[-1], 100)) <= 2 and NO_FORECAST in answer.footnotes()[-1]
    assert not re.search(r"\d\d\.\d\d%", answer.text())
    warnings = [note for note in answer.notes if note.rank == Rank.WARNING or note == warning]
    assert not warning or warning in warnings
    if warnings:
        memo = " ".join(each.text for each in Document(io.BytesIO(result.memo_content())).paragraphs)
        texts = [answer.text(), answer_files(result, "")["answer.md"].decode(), result.caption(), memo]
        # A note does not repeat a sentence that the answer has already.
        sentences = [sentence for note in warnings for sentence in re.split(r"(?<=\.) ", note)]
        assert all(squeezed(sentence) in squeezed(text) for sentence in sentences for text in texts)


@pytest.mark.slow_cases(2)
@pytest.mark.parametrize(
    "seed", [*range(3), *(pytest.param(k, marks=pytest.mark.long) for k in range(3, 120))]
)
@pytest.mark.slow
def test_a_random_answer_states_its_levels_and_warns_in_every_output(seed):
    result, warning = drawn(seed)
    check_levels(result.answer())
    check_outputs(result, warning)


@pytest.mark.slow
def test_every_stated_level_is_printed():
    assert sum(check_levels(drawn(seed)[0].answer()) for seed in range(25)) > 20


def test_the_check_of_levels_detects_a_baseline_that_is_not_printed():
    rows = [["monitoring only", "49%"], ["the plan", "74%"]]
    with pytest.raises(AssertionError):
        check_levels(
            Answer(
                "?",
                ["Survival is 74% under the plan, against 60% with Ukraine alone."],
                ["case", "survival"],
                rows,
            )
        )


@pytest.mark.slow
@pytest.mark.parametrize(
    ("changes", "warning"), [SETTINGS[2], pytest.param(*SETTINGS[4], marks=pytest.mark.long)]
)
def test_a_what_if_follows_the_same_rules(changes, warning, tmp_path, unrendered):
    options = {"runs": 80, "days": 60, "fixed_parameters": True, "workers": 1, "progress": False}
    what_if = ceasefire.compare(changes=changes, out=tmp_path / "runs", **options)
    check_levels(what_if.answer())
    check_outputs(what_if, warning)
    assert what_if.answer().sentences == what_if.about("survival").answer().sentences


@pytest.mark.slow
@pytest.mark.parametrize("key", sorted(FACTORS))
def test_the_usual_answer_is_the_answer_about_survival(key):
    results = with_outcomes(
        {"parameters": {key: FACTORS[key]}}, lambda x: (0.6 + FACTORS[key].index(x[key]) / 10, 1, 0.05)
    )
    usual, general = results.answer(), results.about("survival").answer()
    assert usual.sentences == general.sentences
    assert SURVIVORS in usual.notes and SURVIVORS in results.about("major_attacks").answer().notes


def test_notes_are_ranked_and_only_the_whole_answer_has_the_details():
    warning, detail = Note("A long warning.", Rank.WARNING, brief="Beware."), Note("A detail.", Rank.DETAIL)
    answer = Answer(
        "?", ["Yes."], notes=[ADJUSTED, detail, "Plain.", warning.with_rank(Rank.CAVEAT), warning]
    )
    assert answer.notes == [warning, "Plain.", ADJUSTED, detail] and answer.paragraph == "Yes. Beware."
    assert answer.footnotes() == [warning, "Plain."]
    assert answer.footnotes(everything=True) == [warning, "Plain.", f"{ADJUSTED} {detail}"]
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
        words = " ".join([answer.paragraph, *answer.footnotes()])
        directions = {*re.findall(r"during the cease-fire (?:is )?(more|less|rises|falls)", words)}
        assert bool(directions) == bool(to_explain), words
        assert directions <= ({"more", "rises"} if after[2] > 0.05 else {"less", "falls"}), words
    if to_explain:
        size = re.search(
            r"violence during the cease-fire (rises|falls) by (\d+)%",
            " ".join(results.answer().footnotes(everything=True)),
        )
        assert size[1] == ("rises" if after[2] > 0.05 else "falls") and abs(int(size[2]) - 20) <= 1
        assert answer_table(results.answer())["quantity"].str.contains("intensity of fighting").any()


def test_a_ranking_says_when_the_outcomes_of_its_leader_disagree():
    design = {"parameters": {"arrival_hours": [36, 72]}, "figure": {"ranking": "gains"}}
    answer = with_outcomes(
        design, lambda x: (0.8, 1, 0.06) if x["arrival_hours"] == 72 else (0.7, 1, 0.05)
    ).answer()
    assert (
        answer.to_explain == "survival"
        and "violence during the cease-fire rises by 20%" in answer.sentences[1]
    )


@pytest.mark.slow
def test_a_value_without_effect_is_the_reference_and_is_called_what_it_means():
    key = "state.USA.withdrawal_day"
    results = with_outcomes({"parameters": {key: [90, 180, 400]}}, lambda x: (0.6 + x[key] / 2000, 1, 0.05))
    for each in (results, results.about("survival"), results.about("contribution")):
        answer = each.answer()
        assert "if the United States stays" in answer.sentences[0] and "400" not in answer.paragraph
        assert "the United States stays" in [row[0] for row in answer.rows]
        assert each.tidy()[key].drop_duplicates().tolist() == [90, 180, 400]
    changes = answer_table(results.answer()).query("quantity == 'change in one-year survival'")
    assert {text.partition(": ")[2] for text in changes["compared_with"]} == {"the United States stays"}
    assert results.about("survival").main_effects().loc[0, ["start", "end"]].tolist() == [400, 90]


@pytest.mark.slow
def test_changes_are_listed_from_the_plan_as_reported():
    results = with_outcomes(
        {"parameters": {"arrival_hours": [6, 36, 72]}}, lambda x: (0.7, x["arrival_hours"] / 20, 0.05)
    )
    rows = results.about("major_attacks").answer().rows
    assert [row[0] for row in rows if row[-1] == "reference"] == ["36 hours"]
    rivals = with_outcomes(
        {"frameworks": ["snapback", "multi-tier"]}, lambda x: (0.7, len(x["framework"]) / 3, 0.05)
    )
    assert re.search(
        "lower with a snapback of sanctions.*, against .* under the plan",
        rivals.about("major_attacks").sentences()[0],
    )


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
        assert f"0.9% if they respond {reliabilities[peak]:.0%} of the time" in paragraph, paragraph


@pytest.mark.slow
@pytest.mark.parametrize("saved", [(0, 300), (300, 0), (0, 0)])
@pytest.mark.parametrize("risks", [(0.005, 0.04), (0.04, 0.005)])
def test_two_frameworks_have_their_risks_whichever_lasts_longer(saved, risks):
    design = {"frameworks": ["multi-tier", "collective-defence"]}
    cases = [(count, 0, risk) for count, risk in zip(saved, risks, strict=True)]
    paragraph = invented(design, *cases).answer().paragraph
    assert f"{risks[0]:.1%} under the plan and {risks[1]:.1%} under collective defence" in paragraph


def test_long_periods_are_named_in_years():
    design = {"parameters": {"entry.term_days": [7300, 10950]}, "days": 7300}
    answer = with_outcomes(design, lambda _: (0.7, 1, 0.05)).answer()
    assert "last 20 years" in answer.paragraph and "7,300" not in answer.text()
    assert [row[0] for row in answer.rows][-2:] == ["20 years", "30 years"]
    assert "20-year survival" in {*answer_table(answer)["quantity"]}


@pytest.mark.slow
def test_the_main_chart_shows_the_contribution_and_names_its_reference_values():
    study = load_study("reliability").model_dump(
        include={"parameters", "figure"}, exclude_none=True, mode="json"
    )
    results = with_outcomes(study, lambda x: (0.55 + x["reliability"] / 3, 1, 0.05))
    survival, contribution = results.plot(Figure((7.4, 4.6), layout="constrained").subplots()).figure.axes
    assert contribution.lines[0].get_ydata() == pytest.approx(results.tidy("contribution")["estimate"])
    assert contribution.collections and contribution.get_position().x0 > survival.get_position().x1
    texts = {each.get_gid() or each.get_text(): each.get_text() for each in survival.figure.findobj(Text)}
    assert {text for text in texts if "honoured" in text} == {
        "22%: alliances honoured since 1945",
        "74.5%: alliances honoured before 1945",
    }
    assert "Berkemeier & Fuhrmann (22%); Leeds et al. (74.5%)" in " ".join(texts["notes"].split())
    assert texts["notes"].strip().count("\n") <= 2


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
