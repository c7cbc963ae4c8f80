"""The answer about any quantity: its exhibit, its chart, its tables and the ways to ask for it."""

from __future__ import annotations

import json
import random
import re

import numpy as np
import pandas as pd
import pytest
from docx import Document
from matplotlib.figure import Figure
from matplotlib.text import Text

import ceasefire
from analysis.answers.exhibit_notes import WIDENED
from analysis.estimation.vocabulary import Measure, vocabulary
from analysis.results.changes import ChangeResults
from analysis.wording.notes import SCALED_RISKS
from ceasefire.api.running import configured
from tests.support.command_line import printed
from tests.support.drawn_differences import assert_draws_table
from tests.support.toy_designs import toy_results

FACTORS = {
    "framework": ("framework", ["multi-tier", "snapback", "ad-hoc"]),
    "reliability": ("reliability", [0.1, 0.4, 0.9]),
    "arrival_hours": ("arrival time", [12, 48, 144]),
    "rules.russia": ("decision rule", ["rational", "prospect", "hawkish"]),
    "bad_faith": ("bad faith", [0, 0.25, 0.5]),
    "posture": ("posture", ["50% & $5", "_low", "[high]"]),
}
RELIABILITY = {"parameters": {"reliability": [0.2, 0.8]}}


def rising(values):
    return 20 + 10 * values["reliability"]


def drawn_case(seed):
    """Return toy results for one to four random factors, and a random quantity that they allow."""
    rng = random.Random(seed)
    keys = rng.sample([*FACTORS], 1 + seed % 4)
    values = {key: rng.sample(FACTORS[key][1], rng.choice([2, 2, 3])) for key in keys}
    design = {"parameters": values}
    if "posture" in values:
        design["named"] = {
            "posture": {x: {"measures.denial": k + 1} for k, x in enumerate(values["posture"])}
        }
    slopes = {key: rng.uniform(-1, 3) for key in keys}
    results = toy_results(
        design,
        lambda point: 18 + sum(slopes[key] * FACTORS[key][1].index(x) for key, x in point.items()),
        runs=80,
        seed=seed,
        calibrated=seed % 3 == 1,
        survival=0.7,
    )
    names = [name for name, selection in vocabulary().items() if not selection.arm]
    rng.shuffle(names)
    return results, next(name for name in names if results.tidy(name)["estimate"].notna().all())


def plotted(axes):
    """Return the values of all points of a chart. Curves have them on the y axis, and rows on the x axis."""
    lines = [
        line for panel in axes.child_axes or [axes] for line in panel.lines if line.get_marker() != "None"
    ]
    return sorted(x for line in lines for x in line.get_data()[line.get_linestyle() != "None"])


def flat(*texts):
    return " ".join(" ".join(texts).lower().replace("-\n", "-").split())


@pytest.mark.slow_cases(6)
@pytest.mark.parametrize("seed", [0, *(pytest.param(seed, marks=pytest.mark.slow) for seed in range(1, 16))])
def test_any_quantity_and_factors_are_named_shown_in_full_and_agree_with_tidy(seed):
    results, name = drawn_case(seed)
    about, tidy, measure = results.about(name), results.tidy(name), Measure.named(name)
    keys, answer, table = [*results.parameters], about.answer(), about.paper_table()
    axes = about.plot(Figure((3.4, 4)).subplots(), plain=True)
    lines, chart = flat(*answer.results), flat(*(text.get_text() for text in axes.findobj(Text)))
    assert flat(measure.noun) in lines
    assert flat(measure.axis) in flat(*table.heads)
    assert flat(measure.for_chart.axis.removesuffix(", %")) in flat(axes.get_xlabel(), axes.get_ylabel())
    for key, head in zip(keys, table.heads, strict=False):
        assert all(FACTORS[key][0] in text for text in (chart, flat(head), flat(*answer.heads), lines))

    own = about.tidy()
    assert own[tidy.columns].set_index(keys).sort_index().equals(tidy.set_index(keys).sort_index())
    assert plotted(axes) == pytest.approx(sorted(tidy["estimate"]), abs=1e-9)
    rows = table.body[-len(tidy) :]
    assert len({tuple(row[: len(keys)]) for row in rows}) == len(tidy)
    for row, value in zip(rows, own["estimate"], strict=True):
        shown = row[len(keys)].split()[0]
        assert abs(float(shown) - measure.scale * value) <= 0.51 / 10 ** len(shown.partition(".")[2])

    effects = about.main_effects()
    assert sorted(effects["factor"]) == sorted(keys)
    assert effects.query("clear")["change"].abs().is_monotonic_decreasing
    for effect in effects.itertuples():
        means = tidy.groupby(effect.factor)["estimate"].mean()
        assert effect.change == pytest.approx(means[effect.end] - means[effect.start], abs=1e-8)


def test_a_paired_plain_chart_has_differences_and_no_heading():
    results = toy_results(RELIABILITY | {"quantity": "cost"}, rising)
    axes = results.plot(Figure().subplots(), plain=True, paired=True)
    assert plotted(axes) == pytest.approx([0, 6], abs=0.3) and not axes.get_title("left")
    assert "48 runs" in results.caption(paired=True) and "outcome: violence" in results.caption("violence")


def test_a_what_if_is_stated_for_each_framework():
    design = {"frameworks": ["multi-tier", "snapback"]}
    before = toy_results(design, lambda values: 20)
    after = toy_results(design, lambda values: 21 if values["framework"] == "snapback" else 28)
    effects = ChangeResults(before, after.table, [{"reliability": 0.9}]).about("cost").main_effects()
    changes = effects.query("factor == 'case'").set_index("where")["change"].to_dict()
    assert changes == pytest.approx({"under the plan": 8, "under snapback": 1})


def test_an_own_outcome_may_be_negative_and_exist_only_after_a_change():
    design = {"frameworks": ["multi-tier"]}
    before, after = toy_results(design, lambda _: 20), toy_results(design, lambda _: -30, own=["mood"])
    about = ChangeResults(before, after.table, [{"reliability": 0.9}]).about("mood")
    assert about.tidy()["estimate"].tolist() == pytest.approx([np.nan, -30], abs=1, nan_ok=True)
    assert about.main_effects().empty and re.search(r"to -(29\.\d|30)", about.answer().results[0])


@pytest.mark.parametrize(("name", "is_sum"), [("coalition_aid", True), ("usa_aid", False)])
def test_only_an_outcome_of_the_coalition_is_called_a_sum(name, is_sum):
    about = toy_results(RELIABILITY, rising, own=[name]).about(name)
    texts = about.answer().results[0], about.paper_table().heads[1], about.caption()
    assert ["summed" in text for text in texts] == [is_sum] * 3


@pytest.mark.parametrize("name", ["cost", "war_risk"])
def test_the_horizon_is_stated_and_a_yearly_number_is_called_scaled_once(name):
    about = toy_results({"parameters": {"arrival_hours": [12, 48]}, "days": 120}, lambda _: 20).about(name)
    for text in (about.answer().text(), about.caption()):
        assert "120 days" in text and text.count(SCALED_RISKS) == 1


def test_no_level_for_a_paper_is_rounded_to_an_end_of_its_interval():
    rows = toy_results(RELIABILITY, lambda _: 30, runs=400).about("cost").paper_table().body
    entries = [cell for row in rows for cell in row if " to " in cell]
    assert len(entries) == 5
    for entry in entries:
        value, low, high = map(float, re.findall(r"-?[\d.]+", entry))
        assert low < value < high


@pytest.mark.slow
def test_an_own_outcome_has_an_effect_but_no_improvement():
    results = toy_results(RELIABILITY | {"outcomes": ["violence", "usa_aid"]}, rising, own=["usa_aid"])
    assert results.effects()["effect"].notna().all()
    assert results.effects().filter(like="improvement").count(axis=1).tolist() == [3, 3, 0, 0]


@pytest.mark.slow
def test_a_quantity_with_one_column_stands_for_it_among_the_outcomes_of_a_study():
    results = toy_results(RELIABILITY, rising)
    study = results.study.model_copy(update={"outcomes": ("cost", "war_risk", "responder_cost")})
    assert configured(study).outcomes == ("responder_cost", "war_risk")


def test_tables_list_a_baseline_by_the_factor_on_which_it_depends():
    toy = toy_results({"parameters": {"reliability": [0.2, 0.8], "bad_faith": [0, 0.5]}}, rising)
    first = toy.without_partners.assign(points="0 2")
    second = first.assign(point=1, points="1 3", responder_cost=first["responder_cost"] + 30)
    alone = pd.concat([first, second], ignore_index=True)
    about = ceasefire.Results.from_runs(toy.study, toy.runs, alone).about("cost")
    down = {row[1]: float(row[2].split()[0]) for row in about.paper_table().body if row[0] == "Ukraine alone"}
    assert down == pytest.approx({"0%": 15, "50%": 45}, abs=1)
    exhibit = about.answer()
    assert (
        exhibit.rows[-2][0] == "Ukraine alone (20%, 0%)"
        and "With Ukraine alone, it is" not in exhibit.paragraph
    )
    assert any(re.match(r"With Ukraine alone: cost .*, from 15 to 45 .*: 50%", note) for note in exhibit.also)


def test_points_that_form_no_grid_keep_a_column_for_each_factor():
    points = [{"reliability": 0.2, "bad_faith": 0.1}, {"reliability": 0.8, "bad_faith": 0.3}]
    table = toy_results({"points": points}, rising).about("cost").paper_table()
    assert [row[:2] for row in table.body[-2:]] == [["20%", "10%"], ["80%", "30%"]]


def test_labels_stay_text_in_latex_and_markdown():
    named = {"posture": {"50% & $5": {"reliability": 0.1}, "*a|b": {"reliability": 0.2}}}
    results = toy_results({"named": named}, lambda values: 20)
    assert r"50\% \& \$5 & " in results.to_latex() and r"{}*a\textbar{}b & " in results.to_latex()
    assert r"\*a\|b" in results.to_markdown() and r"95\%" in results.caption(latex=True)


@pytest.mark.parametrize(
    ("outcomes", "quantity"),
    [
        (["responder_cost"], "cost"),
        (["verified"], "verified"),
        (["violence"], None),
        (["verified", "violence"], None),
    ],
)
def test_a_study_of_one_outcome_answers_about_it(outcomes, quantity):
    chosen = toy_results(RELIABILITY | {"outcomes": outcomes}, rising).quantity_answer
    assert (chosen and chosen.tidy()["quantity"][0]) == quantity


def test_a_quantity_that_turns_out_undefined_leaves_the_usual_answer():
    results = toy_results(RELIABILITY | {"quantity": "grown"}, lambda values: 0)
    assert results.answer().rows == results.usual_answer().rows and "grown" in results.answer().warnings[0]
    with pytest.raises(ceasefire.BadInput, match="denominator"):
        results.about("grown")


def test_the_usual_answer_compares_violations_with_ukraine_alone():
    results = toy_results({"frameworks": ["multi-tier"]}, lambda values: 11)
    names = ("major_attacks_ukraine_alone", "major_attacks", "lesser_ukraine_alone", "lesser")
    answer, values = results.answer(), results.tidy(*names)["estimate"]
    rows = [row.estimate.value for row in answer.numbers() if not row.is_change]
    assert all(pytest.approx(value) in rows for value in values)
    assert [row[3] for row in answer.rows[:2]] == [f"{values[1]:.0f}", f"{values[0]:.0f}"]


@pytest.mark.slow
def test_an_unknown_quantity_is_refused_before_any_run(tmp_path):
    with pytest.raises(ceasefire.BadInput, match="incursions"):
        ceasefire.compare(quantity="incursoins", out=tmp_path / "runs")
    assert not (tmp_path / "runs").exists()


@pytest.mark.slow
def test_a_folder_resumes_under_another_quantity(tmp_path, unrendered):
    folder = tmp_path / "runs"
    options = {"runs": 8, "days": 30, "workers": 1, "out": folder}
    first = ceasefire.compare(quantity="cost", **options)
    cost, runs = first.answer(), first.runs
    second = ceasefire.compare(quantity="outages", resume=True, **options)
    assert type(second) is ceasefire.Results and second.runs.equals(runs)
    assert second.answer() == second.about("outages").answer() and second.about("cost").answer() == cost
    assert "outages" in second.tidy()["quantity"].tolist()
    assert printed("effects", str(folder), "--quantity", "cost").split() == cost.text().split()
    said = json.loads(printed("effects", str(folder), "--quantity", "cost", "--format", "json"))
    assert said["tidy"][0]["quantity"] == "cost"
    memo = " ".join(
        each.text for each in Document(str(second.about("cost").memo(tmp_path / "a.docx"))).paragraphs
    )
    assert "--quantity cost" in memo and "outages" not in memo


@pytest.mark.slow
@pytest.mark.parametrize("baseline", ["", "Ukraine alone"])
def test_a_list_has_the_numbers_of_each_quantity(baseline):
    results, names = toy_results(RELIABILITY, rising), ["cost", "violations"]
    both = results.about(names, baseline)
    axes = both.plot(Figure().subplots())
    panels = axes.child_axes
    for name, panel in zip(names, panels, strict=True):
        single = results.about(name, baseline)
        assert both.tidy(name).equals(single.tidy())
        assert single.finding() in both.answer().results
        assert all(row[:3] in [joint[1:] for joint in both.answer().rows] for row in single.answer().rows)
        assert plotted(panel) == pytest.approx(sorted(single.tidy()["estimate"]))
    assert both.main_effects()["quantity"].tolist() == names
    axes.set_ylim(0, 77)
    assert {panel.get_ylim() for panel in panels} == {(0, 77)}


@pytest.mark.parametrize(("names", "nearest"), [([], None), (["cost", "deaths"], "violence")])
def test_a_bad_list_is_refused(names, nearest):
    with pytest.raises(ceasefire.BadInput) as caught:
        toy_results(RELIABILITY, rising).about(names)
    assert caught.value.nearest == nearest


@pytest.mark.parametrize("count", [2, 3])
def test_a_widened_interval_has_a_note(count):
    rules = FACTORS["rules.russia"][1][:count]
    results = toy_results({"parameters": {"rules.russia": rules}}, lambda x: len(x["rules.russia"]))
    assert (WIDENED in results.about("cost").caption()) == (count > 2)


@pytest.mark.slow
def test_a_quiet_sampled_sweep_shows_no_bars_and_takes_a_list(tmp_path, monkeypatch, capsys):
    monkeypatch.setattr("experiments.running.progress.SOON", 0)
    monkeypatch.setattr("experiments.running.progress.if_long.__defaults__", (1,))
    sample = {"method": "latin-hypercube", "size": 4, "keys": {"reliability": [0.2, 0.9]}}
    results = ceasefire.sweep(
        {"sample": sample}, runs=4, days=30, workers=1, progress=False, out=tmp_path / "out"
    )
    assert "%" not in capsys.readouterr().err
    both = results.about(["cost", "violations"])
    assert both.tidy()["quantity"].tolist() == ["cost", "violations"]
    assert not both._reproduction().assumed


@pytest.mark.slow
@pytest.mark.parametrize("slope", [0, 3])
def test_the_table_and_the_chart_have_the_interval_that_decides_the_sentence(slope):
    design = {"parameters": {"rules.russia": FACTORS["rules.russia"][1]}}
    results = toy_results(design, lambda x: 20 + slope * len(x["rules.russia"]), runs=80, calibrated=True)
    about = results.about("cost")
    effect, answer = next(about.main_effects(by_case=True).itertuples()), about.answer()
    entries = [re.search(r"\(([-+\d.]+) to ([-+\d.]+)\)", row[-1]) for row in about.paper_table().body]
    intervals = [(float(entry[1]), float(entry[2])) for entry in entries if entry]
    assert pytest.approx((effect.low, effect.high), abs=0.06) in intervals
    assert effect.clear == bool(slope) == bool(re.search("raises|lowers", answer.results[0]))
    _, changes = about.plot(Figure(layout="constrained").subplots()).figure.axes
    assert_draws_table(changes, answer)


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize("third", [{}, {"arrival_hours": [12, 48]}])
def test_opposite_effects_under_two_frameworks_are_not_averaged(third):
    slopes = {"multi-tier": 10, "snapback": -10}
    design = {"parameters": {"framework": [*slopes], "reliability": [0.2, 0.8], **third}}
    about = toy_results(design, lambda x: 20 + slopes[x["framework"]] * x["reliability"]).about("cost")
    stated = about.main_effects(by_case=True).query("factor == 'reliability'").set_index("where")
    assert stated["change"].to_dict() == pytest.approx({"under the plan": 6, "under snapback": -6}, abs=0.4)


@pytest.mark.slow
def test_limits_reach_all_panels_and_a_users_figure_keeps_its_size():
    design = {"parameters": {"reliability": [0.2, 0.8], "arrival_hours": [12, 48], "bad_faith": [0, 1]}}
    axes = toy_results(design, rising).about("cost").plot(Figure((4, 3)).subplots())
    axes.set_ylim(0, 77)
    assert {panel.get_ylim() for panel in axes.child_axes} == {(0, 77)}
    assert axes.figure.axes == [axes] and axes.figure.get_figheight() == 3


@pytest.mark.slow
def test_a_heat_map_is_drawn_only_on_request_and_has_every_estimate():
    design = {"parameters": {"reliability": [0.2, 0.4, 0.6, 0.8], "arrival_hours": [6, 12, 48, 144]}}
    about = toy_results(design, rising, runs=80, calibrated=True).about("cost")
    axes = about.plot(Figure(layout="constrained").subplots(), kind="heatmap")
    expected = about.tidy().pivot_table("estimate", "arrival_hours", "reliability")
    assert np.allclose(axes.collections[0].get_array(), expected)
    assert [int(label.get_text()) for label in axes.get_yticklabels()] == [*expected.index]
    assert len(plotted(about.plot(Figure(layout="constrained").subplots()))) == 16


@pytest.mark.parametrize(
    ("names", "kind"), [("cost", "pie"), ("cost", "heatmap"), (["cost", "lesser"], "heatmap")]
)
def test_an_impossible_kind_of_chart_is_refused(names, kind):
    with pytest.raises(ceasefire.BadInput, match=r"^kind"):
        toy_results(RELIABILITY, rising).about(names).plot(kind=kind)
