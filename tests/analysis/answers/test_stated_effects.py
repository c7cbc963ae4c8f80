"""The sentences of the general answer are short, and agree with its tables, its chart and its exported effects."""

from __future__ import annotations

import random
import re
from itertools import chain

import pandas as pd
import pytest
from matplotlib.collections import PolyCollection
from matplotlib.figure import Figure

import ceasefire
from analysis.answers.exports.memo import MemoEntry, memo_content
from analysis.answers.reproduction import Reproduction
from analysis.estimation.reported import Estimate
from analysis.estimation.verdicts import Verdict
from analysis.estimation.vocabulary import vocabulary
from analysis.figures.change_rows import ChangeRow, Forest
from analysis.wording.notes import SURVIVORS, WHY_WITHHELD
from tests.shown_numbers.reading import memo_parts
from tests.support.toy_designs import toy_results

FACTORS = {
    "framework": ["multi-tier", "snapback", "ad-hoc"],
    "reliability": [0.1, 0.4, 0.9],
    "arrival_hours": [12, 48, 144],
    "rules.russia": ["rational", "prospect", "hawkish"],
    "bad_faith": [0, 0.25, 0.5],
}
GRID = {"parameters": {"reliability": [0.0, 1.0], "arrival_hours": [18, 72]}}
NUMBER = r"([-+<>]?\d+(?:\.\d+)?)"
PLACED_LEVEL = re.compile(rf"(?::|against|figure is) {NUMBER}")


def drawn_answer(seed):
    """Return an answer about random quantities, for factors with no, weak, strong or interacting effects."""
    rng = random.Random(seed)
    keys = rng.sample([*FACTORS], 1 + seed % 3)
    steps = {key: {x: rng.choice([0, 0, 0.2, -2, 4]) for x in FACTORS[key]} for key in keys}
    crossing = rng.choice([0, 0.4, -0.4])

    def mean(point):
        own = [steps[key][point[key]] for key in keys]
        return 18 + sum(own) + crossing * own[0] * own[-1]

    design = {"parameters": {key: rng.sample(FACTORS[key], rng.choice([2, 2, 3])) for key in keys}}
    results = toy_results(design, mean, 80, seed, calibrated=seed % 4 == 1, survival=rng.choice([0.8, 1, 1]))
    names = [name for name, selection in vocabulary().items() if not selection.arm]
    rng.shuffle(names)
    known = (name for name in names if results.tidy(name)["estimate"].notna().all())
    asked = rng.choice([[next(known)], [next(known)], ["cost"], ["survival"], ["incursions", next(known)]])
    return results.about(asked, rng.choice(["", "", "", "Ukraine alone"]))


@pytest.mark.slow_cases(5)
@pytest.mark.parametrize(
    "seed",
    [0, *(pytest.param(k, marks=pytest.mark.slow if k < 30 else pytest.mark.long) for k in range(1, 80))],
)
def test_the_claim_has_the_verdict_of_the_exported_effects_and_its_levels_are_in_the_table(seed):
    result = drawn_answer(seed)
    answer, first_sentence = result.answer(), result.sentences()[0]
    assert not answer.is_long and "Monte Carlo" not in answer.paragraph
    assert " ".join([*answer.sentences, *answer.notes]).count("only simulation error") == 1
    verdicts = {effect.verdict for effect in result.factorial.in_own_units.listed}
    if re.search(r"\b(more|fewer) cease-fires|\b(rises|falls|is (higher|lower)) ", first_sentence):
        assert Verdict.CHANGE in verdicts or "and then" in first_sentence, first_sentence
    if re.search("no clear|not clearly|little or no", first_sentence):
        assert Verdict.UNDECIDED in verdicts, first_sentence
    cells = [float(found[1].strip("<>")) for cell in chain(*answer.rows) if (found := re.match(NUMBER, cell))]
    for sentence in result.sentences()[:2]:
        subject = first_sentence if "the figure" in sentence else sentence
        sign = -1 if "the reduction in" in subject.lower() else 1
        for level in PLACED_LEVEL.findall(sentence):
            value, half_a_unit = sign * float(level.strip("<>")), 0.501 * 10 ** -len(level.partition(".")[2])
            assert min(abs(cell - value) for cell in cells) <= half_a_unit, answer.text()


def interacting(point):
    return 100 - point["reliability"] * (44 if point["arrival_hours"] == 18 else 22)


@pytest.mark.slow
def test_the_title_the_tables_and_the_chart_cover_the_exported_cases():
    about = toy_results(GRID, interacting, runs=200).about("cost")
    effects, (_, *rows) = about.main_effects(by_case=True), about.answer().effects
    assert "the partners' reliability matters more than the speed" in about.finding()
    assert effects["change"].tolist() == pytest.approx([-44, -22, 0, 22], abs=0.2)
    assert [float(row[2].split()[0]) for row in rows] == pytest.approx(effects["change"].tolist(), abs=0.05)
    _, forest = about.plot(Figure(layout="constrained").subplots()).figure.axes
    assert [line.get_xdata()[0] for line in forest.lines] == effects["change"].tolist()
    memo = memo_content([MemoEntry(about.answer(), about.plot, Reproduction({}), about.limits)])
    assert len(memo_parts(memo)[0][1]) == 5


def test_no_effect_is_averaged_across_either_of_two_interactions():
    design = {"parameters": GRID["parameters"] | {"bad_faith": [0, 1]}}
    about = toy_results(design, lambda x: interacting(x) + 5 * x["bad_faith"] * x["reliability"]).about(
        "cost"
    )
    changes = about.main_effects(by_case=True).query("factor == 'reliability'")["change"]
    assert changes.tolist() == pytest.approx([-44, -39, -22, -17], abs=0.4)


@pytest.mark.slow
def test_a_relative_change_has_one_panel_of_monte_carlo_bands_and_says_why():
    about = toy_results(GRID, interacting, runs=80, calibrated=True).about("attacks-change", "Ukraine alone")
    [axes] = about.plot(Figure(layout="constrained").subplots()).figure.axes
    ends = {y for band in axes.findobj(PolyCollection) for _, y in band.get_paths()[0].vertices}
    assert sorted(ends) == pytest.approx(sorted(about.tidy()[["low", "high"]].to_numpy().flat))
    assert WHY_WITHHELD in " ".join(about.answer().notes) and WHY_WITHHELD in about.caption()


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize(
    ("name", "ended", "warns"), [("cost", 40, True), ("cost", 0, False), ("missed", 40, False)]
)
def test_only_a_rate_between_cases_of_different_survival_has_a_warning(name, ended, warns):
    toy = toy_results({"parameters": {"reliability": [0.2, 0.8]}}, lambda _: 20, runs=80)
    runs = pd.DataFrame(toy.runs, copy=True)
    runs.loc[(runs["point"] == 0) & (runs["replication"] < ended), ["ending", "days_survived"]] = (
        "collapse",
        100,
    )
    notes = ceasefire.Results.from_runs(toy.study, runs, toy.without_partners).about(name).answer().notes
    assert (SURVIVORS in " ".join(notes)) == warns


def test_a_sweep_of_one_factor_says_how_large_an_undetected_change_could_be():
    results = toy_results({"parameters": {"reliability": [0.2, 0.8]}}, lambda _: 20, runs=200, survival=0.6)
    [effect] = results.about("survival").main_effects().itertuples()
    size = float(re.search(rf"up to {NUMBER} percentage points", results.answer().paragraph)[1])
    assert size == pytest.approx(100 * max(-effect.low, effect.high), abs=0.5)


@pytest.mark.slow
def test_a_risk_that_the_paragraph_omits_is_in_the_table():
    about = toy_results(GRID, interacting, runs=80, survival=0.6).about("survival")
    answer = type(about)(about._experiment._replace(settings="Poland stays out"), "survival").answer()
    assert not answer.is_long
    assert "direct war" in " ".join(" ".join([*answer.sentences, *chain(*answer.effects)]).split())


def test_a_title_does_not_deny_a_clear_change_within_the_scale():
    results = toy_results({"parameters": {"reliability": [0, 0.5, 1]}}, lambda x: 20, runs=80)
    runs = pd.DataFrame(results.runs, copy=True)
    runs["responder_cost"] = 20.0 + (runs["point"] == 1) * (1 + runs["replication"] % 2)
    runs["responder_cost"] += (runs["point"] == 2) * (runs["replication"] % 2 * 30 - 14)
    about = ceasefire.Results.from_runs(results.study, runs, results.without_partners).about("cost")
    assert about.main_effects(by_case=True)["clear"].tolist() == [False, True]
    assert re.search(r"higher .* 50% of the time: 22 shipments.* a year, against 20 to 21 ", about.finding())
    assert not re.search("no clear|no difference|barely", about.answer().paragraph)
    assert re.search(
        "higher .* 50% of the time: 22 .*, against 20 .* never respond", about.answer().paragraph
    )


@pytest.mark.parametrize(
    ("change", "is_drawn"), [(Estimate(0.01), False), (Estimate(0.01, -0.005, 0.02), True)]
)
def test_a_chart_draws_the_interval_of_a_change_or_says_that_the_runs_are_too_few(change, is_drawn):
    row = ChangeRow("", change, "+1", "", Verdict.UNDECIDED)
    axes = Figure().subplots()
    assert ("too few runs" in row.size) != is_drawn
    Forest({"heading": [row]}, lambda text, _: text, 3).draw(axes, 8, 0, 0)
    assert (axes.dataLim.xmax == 0.02) == is_drawn


def test_nearly_equal_values_have_distinct_labels():
    about = toy_results({"parameters": {"reliability": [0.99999, 1]}}, lambda _: 20).about("cost")
    ticks = [each.get_text() for each in about.plot(Figure().subplots()).get_xticklabels()]
    assert [row[0] for row in about.answer().rows[-2:]] == ticks == ["99.999%", "100%"]
    assert re.search("always.* respond 99.999% of the time", about.answer().paragraph)
